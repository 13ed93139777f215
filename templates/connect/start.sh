#!/usr/bin/env bash
# Starts one Connect worker. SIGTERM must end the script while it is still the container's first process.
trap 'exit 143' TERM
set -eu
. /etc/cpgen/config/functions.sh

configure connect-distributed.properties
# Connect puts these into the JAAS lines of mirrors as they are.
for file in /etc/cpgen/mirror-passwords/*/{,.[!.]}*; do
  [ -f "$file" ] || continue
  quoted=/tmp/mirror-passwords/${file#*/mirror-passwords/}
  (umask 077 && mkdir -p "${quoted%/*}" && jaas_text "$(<"$file")" >"$quoted")
done
await_brokers
export EXTRA_ARGS='-name connectDistributed'
# The volume of Confluent's images for JDBC drivers and the like.
export CLASSPATH="${CLASSPATH:-/etc/kafka-connect/jars/*}"
[ ! -e /etc/cpgen/mirror-admin/cpgen.jar ] || CLASSPATH+=:/etc/cpgen/mirror-admin/cpgen.jar
attach KAFKA
exec connect-distributed /tmp/connect-distributed.properties
