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
  brokers: |
    tweets-kafka-0.tweets-kafka-headless.tweets.svc.cluster.local:9092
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
