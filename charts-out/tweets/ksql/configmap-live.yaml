# Source: cpgen/ksql/configmap-live.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: tweets-ksql-live
  namespace: tweets
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: tweets
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "8.3.0"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  started: |
    560
  brokers: |
    tweets-kafka-0.tweets-kafka-headless.tweets.svc.cluster.local:9092
  degraded: "7777 \n"
  startup: |
    file=/tmp/ksql-server.properties
    prefix=ksql.streams.
    acls=false
    topics=tweets,tweets-about-kafka,tweets-by-author
  ready.sh: |
    #!/usr/bin/env bash
    # Ready: this headless server runs queries, as its exporter says. Without cpgen's exporter only time can tell: a server
    # whose queries are wrong ends within half a minute.
    set -u

    running=$'\n''ksql_ksql_engine_query_stats_num_active_queries[^'$'\n'']* ([0-9]+)'
    if [ -n "${CPGEN_QUERIES_PORT:-}" ] && [ ! -e /tmp/without-exporter ]; then
      page=$(timeout 4 bash -c '
        exec 3<>"/dev/tcp/127.0.0.1/$1" || exit 1
        printf "GET /metrics HTTP/1.0\r\nHost: localhost\r\n\r\n" >&3
        cat <&3' - "$CPGEN_QUERIES_PORT" 2>/dev/null)
      [[ $page =~ $running && ${BASH_REMATCH[1]} -gt 0 ]] && exit 0
      echo "no query runs yet"
      exit 1
    fi
    read -ra process </proc/1/stat
    read -r uptime _ </proc/uptime
    [ $((${uptime%.*} - process[21] / 100)) -ge 60 ] || { echo "started less than a minute ago"; exit 1; }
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
