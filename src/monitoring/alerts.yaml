# The alerts. `expr` is PromQL with placeholders for the platform, such as `${KAFKA}`:
#   KAFKA, KRAFT, CONNECT, ...   selects the pods of this component; an alert for a missing component is left out
#   CONTROLLERS                  selects the pods that control the cluster: those of KRaft, or brokers with ZooKeeper
#   PODS                         selects all pods with metrics; with `each`, those of one component after the other
#   CLAIMS, NAMESPACE            selects the disks of the platform, and its namespace
#   PROBE                        selects the pod that tests the brokers, if it does
#   LEVELS                       selects what is recorded of service levels
#   REPLICAS, QUEUE              numbers from the values
#   BEHIND                       the threshold of the alert KafkaConsumersBehind
#   CLIENT_ERRORS                selects the errors that errors.tsv does not call normal
#   FALLBACK                     selects the error with which a broker asks for an older request
#   THRESHOLD                    `threshold`, which `monitoring.alerts.thresholds` overrides
# docs/alerts.md says for each alert what to do.

- alert: KafkaPartitionsOffline
  severity: critical
  for: 2m
  expr: max(kafka_controller_kafkacontroller_offlinepartitionscount{${CONTROLLERS}}) > 0
  summary: Clients can neither write to nor read from {{ $value }} partitions.

- alert: KafkaNoController
  severity: critical
  for: 3m
  expr: (sum(kafka_controller_kafkacontroller_activecontrollercount{${CONTROLLERS}}) or vector(0)) != 1
  summary: "{{ $value }} active controllers instead of 1: no topic can change, and no broker that fails is replaced."

- alert: KafkaPodsMissing
  each: true
  severity: warning
  for: 15m
  expr: (count(process_start_time_seconds{${PODS}}) or vector(0)) < ${REPLICAS}
  summary: Only {{ $value }} of ${REPLICAS} pods of {{ $labels.component }} run.

- alert: KafkaBelowMinInsyncReplicas
  severity: critical
  for: 2m
  expr: sum(kafka_server_replicamanager_underminisrpartitioncount{${KAFKA}}) > 0
  summary: Producers with acks=all cannot write to {{ $value }} partitions.

- alert: KafkaReplicasBehind
  severity: warning
  for: 15m
  expr: sum(kafka_server_replicamanager_underreplicatedpartitions{${KAFKA}}) > 0
  summary: "{{ $value }} partitions are under-replicated."

- alert: KafkaDiskFailed
  severity: critical
  for: 1m
  expr: kafka_log_logmanager_offlinelogdirectorycount{${KAFKA}} > 0
  summary: Broker {{ $labels.pod }} does not use {{ $value }} of its disks any more, because they failed.

- alert: KafkaMessagesLost
  severity: critical
  expr: sum(increase(kafka_controller_controllerstats_uncleanleaderelectionspersec{${CONTROLLERS}}[15m])) > 0
  summary: An out-of-sync replica became leader. Messages are lost.

- alert: KafkaBrokerFenced
  severity: warning
  for: 10m
  expr: max(kafka_controller_kafkacontroller_fencedbrokercount{${KRAFT}}) > 0
  summary: "{{ $value }} brokers do not reach the controllers, so that clients do not use them."

- alert: KafkaMetadataErrors
  severity: critical
  for: 5m
  expr: >-
    kafka_controller_kafkacontroller_metadataerrorcount{${KRAFT}} > 0
    or kafka_server_broker_metadata_metrics_metadata_apply_error_count{${KAFKA}} > 0
    or kafka_server_broker_metadata_metrics_metadata_load_error_count{${KAFKA}} > 0
  summary: "{{ $labels.pod }} could not read or apply changes of the metadata."

- alert: KafkaControllerBehind
  severity: warning
  for: 10m
  threshold: 30000
  # Without the records of an idle quorum, the last one of each controller gets old.
  expr: >-
    kafka_controller_kafkacontroller_lastappliedrecordlagms{${KRAFT}} > ${THRESHOLD}
    unless kafka_controller_kafkacontroller_lastappliedrecordoffset{${KRAFT}}
    >= on () group_left max(kafka_controller_kafkacontroller_lastappliedrecordoffset{${KRAFT}})
  summary: Controller {{ $labels.pod }} is {{ $value }} ms behind the active one.

- alert: KafkaRequestHandlersBusy
  severity: warning
  for: 15m
  threshold: 0.3
  expr: kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_oneminuterate{${KAFKA}} < ${THRESHOLD}
  summary: Broker {{ $labels.pod }} is overloaded. Its request handlers are idle only {{ $value | humanizePercentage }} of the time.

- alert: KafkaNetworkThreadsBusy
  severity: warning
  for: 15m
  threshold: 0.3
  expr: kafka_network_socketserver_networkprocessoravgidlepercent{${KAFKA}} < ${THRESHOLD}
  summary: Broker {{ $labels.pod }} is overloaded. Its network threads are idle only {{ $value | humanizePercentage }} of the time.

- alert: KafkaRequestQueueFull
  severity: warning
  for: 5m
  threshold: 0.8
  expr: kafka_network_requestchannel_requestqueuesize{${KAFKA}} > ${THRESHOLD} * ${QUEUE}
  summary: "{{ $value }} requests wait at broker {{ $labels.pod }}. It soon reads no more from its clients."

- alert: KafkaWritesSlow
  severity: warning
  for: 15m
  threshold: 1000
  # The quantiles of a broker without requests keep their last value.
  expr: >-
    kafka_network_requestmetrics_totaltimems{${KAFKA},request="Produce",quantile="0.99"} > ${THRESHOLD}
    and on (pod) sum by (pod) (rate(kafka_network_requestmetrics_requestspersec{${KAFKA},request="Produce"}[5m])) > 0
  summary: One of 100 writes to broker {{ $labels.pod }} takes longer than {{ $value }} ms.

- alert: KafkaClientErrors
  severity: warning
  for: 15m
  threshold: 0
  # A long roll causes errors for just as long.
  expr: >-
    sum by (request, error) (rate(kafka_network_requestmetrics_errorspersec{${KAFKA},${CLIENT_ERRORS}}[5m])
    unless kafka_network_requestmetrics_errorspersec{${KAFKA},${FALLBACK}}) > ${THRESHOLD}
    unless on () sum(max_over_time(kafka_server_replicamanager_underreplicatedpartitions{${KAFKA}}[5m])) > 0
    unless on () sum(max_over_time(kafka_server_replicamanager_reassigningpartitions{${KAFKA}}[5m])) > 0
  summary: Brokers keep answering {{ $labels.request }} requests with {{ $labels.error }}.

- alert: KafkaLoginsFail
  severity: warning
  for: 15m
  threshold: 0
  expr: sum by (listener) (avg_over_time(kafka_server_socketservermetrics_failed_authentication_rate{${KAFKA}}[5m])) > ${THRESHOLD}
  summary: Logins or TLS handshakes keep failing on the listener {{ $labels.listener }}.

- alert: KafkaClientsThrottled
  severity: warning
  for: 15m
  threshold: 100
  expr: >-
    max by (request) (kafka_network_requestmetrics_throttletimems{${KAFKA},request=~"Produce|FetchConsumer",quantile="0.999"} > ${THRESHOLD}
    and on (pod, request) sum by (pod, request) (rate(kafka_network_requestmetrics_requestspersec{${KAFKA}}[5m])) > 0)
  summary: Quotas delay {{ $labels.request }} requests by up to {{ $value }} ms.

- alert: KafkaCompactionStopped
  severity: warning
  for: 15m
  expr: kafka_log_logcleaner_deadthreadcount{${KAFKA}} > 0 or kafka_log_logcleanermanager_uncleanable_partitions_count{${KAFKA}} > 0
  summary: Broker {{ $labels.pod }} does not compact all topics any more. They grow without limit.

- alert: KafkaDiskFullSoon
  severity: warning
  for: 1h
  threshold: 0.4
  expr: >-
    predict_linear(kubelet_volume_stats_available_bytes{${CLAIMS}}[6h], 86400) < 0
    and kubelet_volume_stats_available_bytes{${CLAIMS}} / kubelet_volume_stats_capacity_bytes{${CLAIMS}} < ${THRESHOLD}
  summary: The PVC {{ $labels.persistentvolumeclaim }} will be full within a day.

- alert: KafkaDiskNearlyFull
  severity: critical
  for: 5m
  threshold: 0.1
  expr: kubelet_volume_stats_available_bytes{${CLAIMS}} / kubelet_volume_stats_capacity_bytes{${CLAIMS}} < ${THRESHOLD}
  summary: Only {{ $value | humanizePercentage }} of the PVC {{ $labels.persistentvolumeclaim }} are free. A full disk stops its pod.

- alert: KafkaHeapFull
  severity: warning
  for: 15m
  threshold: 0.9
  expr: >-
    jvm_memory_pool_collection_used_bytes{${PODS},pool=~".*(Old|Tenured) Gen"}
    / (jvm_memory_pool_collection_max_bytes{${PODS},pool=~".*(Old|Tenured) Gen"} > 0) > ${THRESHOLD}
  summary: The Java heap of {{ $labels.pod }} stays {{ $value | humanizePercentage }} full after a garbage collection.

- alert: KafkaCertificateExpires
  severity: warning
  for: 1h
  threshold: 14
  expr: >-
    (certmanager_certificate_expiration_timestamp_seconds{${NAMESPACE}} - time()) / 86400 < ${THRESHOLD}
    or (certmanager_certificate_expiration_timestamp_seconds{${EXPORTED_NAMESPACE}} - time()) / 86400 < ${THRESHOLD}
  summary: The certificate {{ $labels.name }} expires in {{ $value | humanize }} days, and was not renewed.

- alert: KafkaServedCertificateExpires
  severity: warning
  for: 1h
  threshold: 14
  expr: (kafka_server_certificatemetrics_notafter{${PODS}} - time()) / 86400 < ${THRESHOLD}
  summary: '{{ $labels.pod }} serves a certificate on {{ $labels.listener }} that expires in {{ $value | humanize }} days.'

- alert: ZookeeperSlow
  severity: warning
  for: 5m
  threshold: 10
  expr: zookeeper_outstandingrequests{${ZOOKEEPER}} > ${THRESHOLD}
  summary: "{{ $value }} requests wait at {{ $labels.pod }}. Brokers may lose their sessions."

- alert: ConnectConnectorFailed
  severity: critical
  for: 5m
  expr: max by (connector) (kafka_connect_connector_metrics{${CONNECT},status="failed"}) > 0
  summary: The connector {{ $labels.connector }} failed and copies nothing.

- alert: ConnectTaskFailed
  severity: critical
  for: 5m
  expr: sum by (connector) (kafka_connect_connect_worker_metrics_connector_failed_task_count{${CONNECT}}) > 0
  summary: "{{ $value }} tasks of the connector {{ $labels.connector }} failed. Their part of the data is not copied."

- alert: ConnectRecordsSkipped
  severity: warning
  expr: sum by (connector) (increase(kafka_connect_task_error_metrics_total_records_skipped{${CONNECT}}[15m])) > 0
  summary: The connector {{ $labels.connector }} left out {{ $value | humanize }} records within 15 minutes because of errors.

- alert: SchemaRegistryNoLeader
  severity: critical
  for: 5m
  expr: (sum(kafka_schema_registry_master_slave_role{${SCHEMA_REGISTRY}}) or vector(0)) != 1
  summary: "{{ $value }} leaders instead of 1: nobody can register a schema."

- alert: KsqlQueryFailed
  severity: critical
  for: 5m
  # A query that fails is restarted, at most 15 minutes apart, and stays RUNNING. Each restart resets its error status.
  expr: >-
    count(count by (ksql_query) (ksql_ksql_metrics_ksql_queries_error_status{${KSQL},status!="NO_ERROR"}
    or changes(ksql_ksql_metrics_ksql_queries_query_restart{${KSQL}}[1h]) > 2
    and changes(ksql_ksql_metrics_ksql_queries_query_restart{${KSQL}}[20m]) > 0))
    or max(ksql_ksql_engine_query_stats_error_queries{${KSQL}}) > 0
  summary: "{{ $value }} queries of ksqlDB fail."

- alert: KafkaProbeFails
  severity: critical
  for: 3m
  expr: (sum(increase(kminion_end_to_end_messages_received_total{${PROBE}}[2m])) or vector(0)) == 0
  summary: No test message comes back from any broker. Clients can probably neither write nor read.

- alert: KafkaConsumersBehind
  severity: warning
  for: 5m
  threshold: 600
  expr: max by (group_id, topic_name) (cpgen_consumer_group_topic_lag_seconds{${MONITORING}}) > ${THRESHOLD}
  summary: >-
    The consumer group {{ $labels.group_id }} is {{ $value | humanizeDuration }} behind in the topic {{ $labels.topic_name }}.

- alert: KafkaRecordsMissed
  severity: critical
  expr: max by (group_id, topic_name) (max_over_time(cpgen_consumer_group_topic_deleted_records{${MONITORING}}[10m])) > 0
  summary: >-
    {{ $value }} records of the topic {{ $labels.topic_name }} were deleted before the consumer group
    {{ $labels.group_id }} has read them.

- alert: KafkaLagUnknown
  severity: warning
  for: 15m
  expr: (max(kminion_exporter_up{${MONITORING}}) or vector(0)) == 0
  summary: Consumer lag is not measured.

- alert: KafkaErrorBudgetBurnsFast
  severity: critical
  for: 2m
  threshold: 14.4
  expr: >-
    avg_over_time(cpgen:error_budget:burn_rate5m{${LEVELS}}[1h]) > ${THRESHOLD}
    and avg_over_time(cpgen:error_budget:burn_rate5m{${LEVELS}}[5m]) > ${THRESHOLD}
  summary: >-
    There are {{ $value | humanize }} times as many errors as the SLO for {{ $labels.objective }} allows. Soon it cannot
    be reached this month.

- alert: KafkaErrorBudgetBurnsSlowly
  severity: warning
  for: 15m
  threshold: 6
  expr: >-
    avg_over_time(cpgen:error_budget:burn_rate5m{${LEVELS}}[6h]) > ${THRESHOLD}
    and avg_over_time(cpgen:error_budget:burn_rate5m{${LEVELS}}[30m]) > ${THRESHOLD}
  summary: >-
    For hours, there have been {{ $value | humanize }} times as many errors as the SLO for {{ $labels.objective }} allows.

- alert: MirrorCopyBehind
  severity: critical
  for: 1m
  expr: >-
    max by (mirror, topic) (cpgen_mirror_copy_age_seconds{${MIRRORING}})
    > on (mirror) group_left max by (mirror) (cpgen_mirror_rpo_seconds{${MIRRORING}})
  summary: >-
    Records of the topic {{ $labels.topic }} have had no copy for {{ $value | humanizeDuration }}. A failover of the mirror
    {{ $labels.mirror }} would miss its RPO.

- alert: MirrorCheckpointsBehind
  severity: warning
  for: 1m
  expr: >-
    max by (mirror, group) (cpgen_mirror_checkpoint_age_seconds{${MIRRORING}})
    > on (mirror) group_left max by (mirror) (cpgen_mirror_rpo_seconds{${MIRRORING}})
  summary: >-
    The offsets of the consumer group {{ $labels.group }} are {{ $value | humanizeDuration }} old in the mirror {{ $labels.mirror }}.

- alert: MirrorUnreachable
  severity: critical
  for: 3m
  expr: max by (mirror) (cpgen_mirror_up{${MIRRORING}}) == 0
  summary: The source or the target of the mirror {{ $labels.mirror }} does not answer, so the age of the copy is unknown.
