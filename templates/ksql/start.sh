#!/usr/bin/env bash
# Starts one KSQL server. SIGTERM must end the script while it is still the container's first process.
trap 'exit 143' TERM
set -eu
. /etc/cpgen/config/functions.sh

configure ksql-server.properties
[ ! -e "$config/truststore.sh" ] || bash "$config/truststore.sh" >>/tmp/ksql-server.properties
for file in /etc/cpgen/connect-login/*/*/*; do
  [ -f "$file" ] || continue
  login=$(<"$file") # name:password
  is_utf8 "$login" || { echo "the login for Connect must be UTF-8 text" >&2 && exit 1; }
  (
    end_on_failure
    umask 077
    name=$(escaped "${login%%:*}")
    password=$(escaped "${login#*:}")
    printf 'username=%s\npassword=%s\n' "$name" "$password" >/tmp/connect-login.properties
  )
done
await_brokers
mkdir -p /var/lib/kafka-streams/state
attach KSQL
exec ksql-server-start /tmp/ksql-server.properties
