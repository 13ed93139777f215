# Source: cpgen/ksql/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: cp-ksql-exporter
  labels:
    app.kubernetes.io/name: ksql
    app.kubernetes.io/component: server
    cpgen.dev/platform: cp
    cpgen.dev/cluster: main
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a ksqlDB server: its queries by state, the thread that runs commands, the memory of RocksDB,
    # the state of each Kafka Streams application, and how far consumers lag. Totals lose the suffix _total, since newer
    # agents cut it off and older ones do not.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - io.confluent.ksql.metrics:type=_confluent-ksql-engine-query-stats,*
      - io.confluent.ksql.metrics:type=_confluent-ksql-rest-app-command-runner,*
      - io.confluent.ksql.metrics:type=*ksql-rocksdb-aggregates,*
      - io.confluent.ksql.metrics:type=ksql-queries,*
      - kafka.streams:type=stream-metrics,*
      - kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*
    rules:
      - pattern: '^io\.confluent\.ksql\.metrics<type=_confluent-ksql-engine-query-stats.*\bksql_service_id="?([^",>]+)"?.*><>([\w-]+?)(?:-total)?:'
        name: ksql_ksql_engine_query_stats_$2
        labels: { ksql_service_id: $1 }
      - pattern: '^io\.confluent\.ksql\.metrics<type=_?ksql-rocksdb-aggregates.*><>([\w-]+?)(?:-total)?: [-.\dEN]'
        name: ksql_ksql_rocksdb_aggregates_$1
      # States are text: the value is 1, the label says which. Agents of 0.18 cannot read that of Kafka Streams.
      - pattern: '^io\.confluent\.ksql\.metrics<type=_confluent-ksql-rest-app-command-runner.*><>status: (\w+)'
        name: ksql_ksql_rest_app_command_runner
        value: 1
        labels: { status: $1 }
      - pattern: '^io\.confluent\.ksql\.metrics<type=ksql-queries.*\bstatus="?([^",>]+)"?.*><>(query-status|ksql-query-status|error-status): ([\w-]+)'
        name: ksql_ksql_metrics_ksql_queries_$2
        value: 1
        labels: { ksql_query: $1, status: $3 }
      - pattern: '^io\.confluent\.ksql\.metrics<type=ksql-queries.*\bstatus="?([^",>]+)"?.*><>query-restart-total:'
        name: ksql_ksql_metrics_ksql_queries_query_restart
        labels: { ksql_query: $1 }
      - pattern: '^kafka\.streams<type=stream-metrics, client-id="?([^",>]+)"?.*><>state: (\w+)'
        name: kafka_streams_stream_metrics
        value: 1
        labels: { client_id: $1, state: $2 }
      - pattern: '^kafka\.streams<type=stream-metrics, client-id="?([^",>]+)"?><>(alive-stream-threads|failed-stream-threads):'
        name: kafka_streams_stream_metrics_$2
        labels: { client_id: $1 }
      - pattern: '^kafka\.consumer<type=consumer-fetch-manager-metrics, client-id="?([^",>]+)"?><>(records-lag-max|records-consumed-rate|bytes-consumed-rate):'
        name: kafka_consumer_consumer_fetch_manager_metrics_$2
        labels: { client_id: $1 }
