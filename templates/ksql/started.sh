#!/usr/bin/env bash
# Started: this server runs its queries. One that has failed or is paused does not count, and after the time in the file
# `started` none does: users must be able to reach the server to repair it.
set -u
read -r seconds port </etc/cpgen/live/started
waits() { echo "$1" && exit 1; }

[ -z "$port" ] || : 2>/dev/null <>"/dev/tcp/127.0.0.1/$port" || waits "the port is closed"
read -ra process </proc/1/stat
read -r uptime _ </proc/uptime
[[ $((${uptime%.*} - process[21] / 100)) -lt $seconds && ! -e /tmp/without-exporter ]] || exit 0
# ksqlDB starts this thread when it has read its command topic. No metric says so, and bash speaks no TLS.
[[ -z $port || $(cat /proc/[0-9]*/task/*/comm 2>/dev/null) == *CommandRunner* ]] || waits "the server reads its command topic"

page=$(timeout 4 bash -c '
  exec 3<>"/dev/tcp/127.0.0.1/$1" && printf "GET /metrics HTTP/1.0\r\nHost: localhost\r\n\r\n" >&3 && cat <&3' \
  - "$CPGEN_EXPORTER_PORT" 2>/dev/null) || waits "the exporter does not answer"
declare -A states=()
series='^ksql_ksql_metrics_ksql_queries_([a-z_]+)\{ksql_query="([^"]+)",status="([A-Z_]+)"'
while read -r line; do
  [[ ! $line =~ $series ]] || states[${BASH_REMATCH[2]}]+=" ${BASH_REMATCH[1]}=${BASH_REMATCH[3]}"
done <<<"$page"
[[ -n $port || ${states[*]} == *" query_status="* ]] || waits "no query has started"
for query in "${!states[@]}"; do
  state=${states[$query]}
  [[ ! $state =~ =(CREATED|REBALANCING) || $state == *=PAUSED* || $state != *=NO_ERROR* ]] || waits "$query does not run yet"
done
