# Source: cpgen/ksql/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: cp-ksql-live
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: cp
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  started: |
    560 8088
  brokers: |
    cp-kafka-0.cp-kafka-headless:9092
    cp-kafka-1.cp-kafka-headless:9092
    cp-kafka-2.cp-kafka-headless:9092
  degraded: "7777 \n"
  started.sh: |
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
  degraded.sh: |
    #!/usr/bin/env bash
    # Succeeds if a client of Kafka may start while one broker is down. Its argument is the seconds that the client has waited.
    # A new platform waits for all brokers, because internal topics get their replicas only once.
    set -u
    . /etc/cpgen/live/jolokia.sh

    # The topic is one that its server would create with too few replicas, and that must exist therefore.
    # shellcheck disable=SC2034 # jolokia.sh reads the port
    read -r CPGEN_JOLOKIA_PORT topic </etc/cpgen/live/degraded
    is_known=
    while read -r peer; do
      value "${peer%:*}" kafka.server:type=KafkaServer,name=BrokerState >/dev/null || continue
      is_known=1
      logs=$(answer "${peer%:*}" "kafka.log:type=Log,name=Size,topic=${topic:-__consumer_offsets},partition=*")
      [[ $logs =~ \"Value\":[0-9] ]] && exit 0
    done </etc/cpgen/live/brokers
    [[ -z $topic || -z $is_known ]] && [ "$1" -ge 60 ]
  jolokia.sh: |
    # Functions that read the MBeans of a Kafka node through Jolokia.

    # answer HOST MBEAN [ATTRIBUTE]: prints what the process there replies, as JSON.
    answer() {
      timeout 4 bash -c '
        exec 3<>"/dev/tcp/$1/$2" || exit 1
        printf "GET /jolokia/read/%s/%s HTTP/1.0\r\nHost: localhost\r\n\r\n" "$3" "$4" >&3
        cat <&3' - "$1" "$CPGEN_JOLOKIA_PORT" "$2" "${3:-Value}" 2>/dev/null
    }

    # value HOST MBEAN [ATTRIBUTE]: prints the number that the process there gives for it, cut to a whole one.
    value() {
      local reply
      reply=$(answer "$@")
      [[ $reply =~ \"value\":(-?[0-9]+) ]] && echo "${BASH_REMATCH[1]}"
    }
