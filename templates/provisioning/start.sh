#!/usr/bin/env bash
# Makes topics, users, connectors and schemas as the values want them. Its arguments are those of the program.
# SIGTERM must end the script while it is still the container's first process.
trap 'exit 143' TERM
set -eu
. /etc/cpgen/config/functions.sh

# login_properties FILE: prints the properties of a client where users log in. That listener may want a certificate too.
login_properties() {
  local line
  while IFS= read -r line; do
    if [[ $line == ssl.truststore.password.file=* && -f ${line#*=} ]]; then
      line=ssl.truststore.password=$(escaped "$(<"${line#*=}")")
    fi
    printf '%s\n' "$line"
  done <"$1"
  while IFS= read -r line; do
    [[ $line != ssl.keystore.* ]] || printf '%s\n' "$line"
  done </tmp/client.properties
}

# The watcher's container keeps this folder when it restarts.
rm -f /tmp/ready
configure client.properties
for file in "$config"/login-*.properties; do
  [ ! -e "$file" ] || (umask 077 && login_properties "$file" >"/tmp/${file##*/}")
done
export CLASSPATH=/etc/cpgen/program/cpgen.jar
# The program mostly waits. The second compiler, and a GC thread for each core, would take the room beside its heap.
export KAFKA_OPTS="-XX:TieredStopAtLevel=1 -XX:ParallelGCThreads=2 ${KAFKA_OPTS:-}"
attach KAFKA
exec kafka-run-class dev.cpgen.Provision --state /etc/cpgen/state --client /tmp/client.properties "$@"
