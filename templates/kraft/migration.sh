#!/usr/bin/env bash
# Waits until one stage of the migration from ZooKeeper to KRaft is complete, as operation.json says. SIGTERM must end the
# script while it is still the container's first process.
trap 'exit 143' TERM
set -eu
. /etc/cpgen/config/functions.sh

configure login.properties
export CLASSPATH=/etc/cpgen/program/cpgen.jar
# The port is that of the nodes. This pod needs no Jolokia.
unset CPGEN_JOLOKIA_PORT
attach KAFKA
exec kafka-run-class dev.cpgen.Operate run "$config/operation.json" /tmp/login.properties /dev/null
