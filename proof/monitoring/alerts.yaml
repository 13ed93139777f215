# For each alert: series that make it fire, and series with which it stays silent. `after` is the minute at which Prometheus is
# asked. Values are written as promtool reads them. All series get the label namespace="streaming". With ZooKeeper, brokers take
# the place of controllers.

KafkaPartitionsOffline:
  after: 5
  fires: { 'kafka_controller_kafkacontroller_offlinepartitionscount{pod="orders-kraft-0"}': 2x10 }
  silent: { 'kafka_controller_kafkacontroller_offlinepartitionscount{pod="orders-kraft-0"}': 0 0 2 0x10 }
KafkaNoController:
  after: 5
  fires: { 'kafka_controller_kafkacontroller_activecontrollercount{pod="orders-kraft-0"}': "0x10" }
  # Another controller takes over.
  silent:
    'kafka_controller_kafkacontroller_activecontrollercount{pod="orders-kraft-0"}': 1 1 0x10
    'kafka_controller_kafkacontroller_activecontrollercount{pod="orders-kraft-1"}': 0 0 0 1x10
KafkaPodsMissing:
  after: 20
  labels: { component: kafka }
  fires: { 'process_start_time_seconds{pod="orders-kafka-0"}': 1x30 }
  # Each broker is gone for some minutes while they are updated.
  silent:
    'process_start_time_seconds{pod="orders-kafka-0"}': 1x5 _ _ _ 1x30
    'process_start_time_seconds{pod="orders-kafka-1"}': 1x10 _ _ _ 1x30
    'process_start_time_seconds{pod="orders-kafka-2"}': 1x15 _ _ _ 1x30
KafkaBelowMinInsyncReplicas:
  after: 5
  fires: { 'kafka_server_replicamanager_underminisrpartitioncount{pod="orders-kafka-1"}': 3x10 }
  silent: { 'kafka_server_replicamanager_underminisrpartitioncount{pod="orders-kafka-1"}': "0x10" }
KafkaReplicasBehind:
  after: 20
  fires: { 'kafka_server_replicamanager_underreplicatedpartitions{pod="orders-kafka-1"}': 3x30 }
  silent: { 'kafka_server_replicamanager_underreplicatedpartitions{pod="orders-kafka-1"}': 3x5 0 3x5 0 3x30 }
KafkaDiskFailed:
  after: 3
  fires: { 'kafka_log_logmanager_offlinelogdirectorycount{pod="orders-kafka-1"}': 1x10 }
  silent: { 'kafka_log_logmanager_offlinelogdirectorycount{pod="orders-kafka-1"}': "0x10" }
KafkaMessagesLost:
  after: 10
  fires: { 'kafka_controller_controllerstats_uncleanleaderelectionspersec{pod="orders-kraft-0"}': 0x5 1x10 }
  # A controller restarts, and counts from zero.
  silent: { 'kafka_controller_controllerstats_uncleanleaderelectionspersec{pod="orders-kraft-0"}': 1x5 0x10 }
KafkaBrokerFenced:
  after: 15
  fires: { 'kafka_controller_kafkacontroller_fencedbrokercount{pod="orders-kraft-0"}': 1x20 }
  silent: { 'kafka_controller_kafkacontroller_fencedbrokercount{pod="orders-kraft-0"}': 1x5 0 1x20 }
KafkaMetadataErrors:
  after: 10
  fires: { 'kafka_server_broker_metadata_metrics_metadata_apply_error_count{pod="orders-kafka-0"}': 1x20 }
  silent: { 'kafka_controller_kafkacontroller_metadataerrorcount{pod="orders-kraft-0"}': "0x20" }
KafkaControllerBehind:
  after: 15
  fires:
    'kafka_controller_kafkacontroller_lastappliedrecordlagms{pod="orders-kraft-0"}': 60000x20
    'kafka_controller_kafkacontroller_lastappliedrecordoffset{pod="orders-kraft-0"}': 70x20
    'kafka_controller_kafkacontroller_lastappliedrecordoffset{pod="orders-kraft-1"}': 70+120x20
  # A quorum that writes no records while it is idle.
  silent:
    'kafka_controller_kafkacontroller_lastappliedrecordlagms{pod="orders-kraft-0"}': 500x20
    'kafka_controller_kafkacontroller_lastappliedrecordlagms{pod="orders-kraft-1"}': 60000x20
    'kafka_controller_kafkacontroller_lastappliedrecordoffset{pod="orders-kraft-0"}': 70x20
    'kafka_controller_kafkacontroller_lastappliedrecordoffset{pod="orders-kraft-1"}': 70x20
KafkaRequestHandlersBusy:
  after: 20
  fires: { 'kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_oneminuterate{pod="orders-kafka-0"}': 0.1x30 }
  silent: { 'kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_oneminuterate{pod="orders-kafka-0"}': 0 0.2 0.5x30 }
KafkaNetworkThreadsBusy:
  after: 20
  fires: { 'kafka_network_socketserver_networkprocessoravgidlepercent{pod="orders-kafka-0"}': 0.1x30 }
  silent: { 'kafka_network_socketserver_networkprocessoravgidlepercent{pod="orders-kafka-0"}': 0.9x30 }
KafkaRequestQueueFull:
  after: 10
  fires: { 'kafka_network_requestchannel_requestqueuesize{pod="orders-kafka-0"}': 450x20 }
  silent: { 'kafka_network_requestchannel_requestqueuesize{pod="orders-kafka-0"}': 350x20 }
KafkaWritesSlow:
  after: 25
  fires:
    'kafka_network_requestmetrics_totaltimems{pod="orders-kafka-0",request="Produce",quantile="0.99"}': 1500x40
    'kafka_network_requestmetrics_requestspersec{pod="orders-kafka-0",request="Produce"}': 0+100x40
  # The last requests were slow, but there are no new ones.
  silent:
    'kafka_network_requestmetrics_totaltimems{pod="orders-kafka-0",request="Produce",quantile="0.99"}': 1500x40
    'kafka_network_requestmetrics_requestspersec{pod="orders-kafka-0",request="Produce"}': 100x40
KafkaClientErrors:
  after: 25
  fires: { 'kafka_network_requestmetrics_errorspersec{pod="orders-kafka-0",request="Produce",error="MESSAGE_TOO_LARGE"}': 0+5x40 }
  # Rebalances, newer clients, and a roll of 15 minutes.
  silent:
    'kafka_network_requestmetrics_errorspersec{pod="orders-kafka-0",request="Heartbeat",error="REBALANCE_IN_PROGRESS"}': 0+5x40
    'kafka_network_requestmetrics_errorspersec{pod="orders-kafka-0",request="ApiVersions",error="UNSUPPORTED_VERSION"}': 0+5x40
    'kafka_network_requestmetrics_errorspersec{pod="orders-kafka-0",request="ConsumerGroupDescribe",error="UNSUPPORTED_VERSION"}': 0+5x40
    'kafka_network_requestmetrics_errorspersec{pod="orders-kafka-0",request="Produce",error="NOT_LEADER_OR_FOLLOWER"}': 0+5x15 75x25
KafkaLoginsFail:
  after: 25
  fires: { 'kafka_server_socketservermetrics_failed_authentication_rate{pod="orders-kafka-0",listener="APPS"}': 0.2x40 }
  silent: { 'kafka_server_socketservermetrics_failed_authentication_rate{pod="orders-kafka-0",listener="APPS"}': 0x20 1 0x20 }
KafkaClientsThrottled:
  after: 25
  fires:
    'kafka_network_requestmetrics_throttletimems{pod="orders-kafka-0",request="Produce",quantile="0.999"}': 1500x40
    'kafka_network_requestmetrics_requestspersec{pod="orders-kafka-0",request="Produce"}': 0+100x40
  silent:
    'kafka_network_requestmetrics_throttletimems{pod="orders-kafka-0",request="Produce",quantile="0.999"}': 1500x40
    'kafka_network_requestmetrics_requestspersec{pod="orders-kafka-0",request="Produce"}': 100x40
KafkaCompactionStopped:
  after: 20
  fires: { 'kafka_log_logcleaner_deadthreadcount{pod="orders-kafka-0"}': 1x30 }
  silent: { 'kafka_log_logcleaner_deadthreadcount{pod="orders-kafka-0"}': "0x30" }
KafkaDiskFullSoon:
  after: 480
  fires:
    'kubelet_volume_stats_available_bytes{persistentvolumeclaim="disk0-orders-kafka-0"}': 300000-200x500
    'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="disk0-orders-kafka-0"}': 1000000x500
  # It fills as fast, but is nearly empty: retention deletes messages long before it is full.
  silent:
    'kubelet_volume_stats_available_bytes{persistentvolumeclaim="disk0-orders-kafka-0"}': 600000-200x500
    'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="disk0-orders-kafka-0"}': 1000000x500
KafkaDiskNearlyFull:
  after: 10
  fires:
    'kubelet_volume_stats_available_bytes{persistentvolumeclaim="disk0-orders-kafka-0"}': 5x20
    'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="disk0-orders-kafka-0"}': 100x20
  # The disk of another platform.
  silent:
    'kubelet_volume_stats_available_bytes{persistentvolumeclaim="disk0-clicks-kafka-0"}': 5x20
    'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="disk0-clicks-kafka-0"}': 100x20
KafkaHeapFull:
  after: 20
  fires:
    'jvm_memory_pool_collection_used_bytes{pod="orders-kafka-0",pool="G1 Old Gen"}': 95x30
    'jvm_memory_pool_collection_max_bytes{pod="orders-kafka-0",pool="G1 Old Gen"}': 100x30
  silent:
    'jvm_memory_pool_collection_used_bytes{pod="orders-kafka-0",pool="G1 Old Gen"}': "0x30"
    'jvm_memory_pool_collection_max_bytes{pod="orders-kafka-0",pool="G1 Old Gen"}': -1x30
KafkaCertificateExpires:
  after: 90
  fires: { 'certmanager_certificate_expiration_timestamp_seconds{name="orders"}': 864000x100 }
  silent: { 'certmanager_certificate_expiration_timestamp_seconds{name="orders"}': 8640000x100 }
KafkaServedCertificateExpires:
  after: 90
  fires: { 'kafka_server_certificatemetrics_notafter{pod="orders-kafka-0",listener="INTERNAL"}': 864000x100 }
  silent: { 'kafka_server_certificatemetrics_notafter{pod="orders-kafka-0",listener="INTERNAL"}': 8640000x100 }
ZookeeperSlow:
  after: 10
  fires: { 'zookeeper_outstandingrequests{pod="orders-zookeeper-0"}': 20x20 }
  silent: { 'zookeeper_outstandingrequests{pod="orders-zookeeper-0"}': 2x20 }
ConnectConnectorFailed:
  after: 10
  fires: { 'kafka_connect_connector_metrics{pod="orders-connect-7c9d-x2x5p",connector="pg",status="failed"}': 1x20 }
  silent: { 'kafka_connect_connector_metrics{pod="orders-connect-7c9d-x2x5p",connector="pg",status="running"}': 1x20 }
ConnectTaskFailed:
  after: 10
  fires: { 'kafka_connect_connect_worker_metrics_connector_failed_task_count{pod="orders-connect-7c9d-x2x5p",connector="pg"}': 1x20 }
  silent: { 'kafka_connect_connect_worker_metrics_connector_failed_task_count{pod="orders-connect-7c9d-x2x5p",connector="pg"}': "0x20" }
ConnectRecordsSkipped:
  after: 10
  fires: { 'kafka_connect_task_error_metrics_total_records_skipped{pod="orders-connect-7c9d-x2x5p",connector="pg",task="0"}': 0x5 4x20 }
  silent: { 'kafka_connect_task_error_metrics_total_records_skipped{pod="orders-connect-7c9d-x2x5p",connector="pg",task="0"}': 4x20 }
SchemaRegistryNoLeader:
  after: 10
  fires: { 'kafka_schema_registry_master_slave_role{pod="orders-schema-registry-7c9d-x2x5p"}': "0x20" }
  silent: { 'kafka_schema_registry_master_slave_role{pod="orders-schema-registry-7c9d-x2x5p"}': 1x20 }
KsqlQueryFailed:
  after: 10
  # The source topic is gone: the query restarts again and again, and never reaches the state ERROR.
  fires:
    'ksql_ksql_engine_query_stats_error_queries{pod="orders-ksql-0"}': "0x20"
    'ksql_ksql_metrics_ksql_queries_error_status{pod="orders-ksql-0",ksql_query="a",status="USER"}': 1x6 stale
    'ksql_ksql_metrics_ksql_queries_query_restart{pod="orders-ksql-0",ksql_query="a"}': 1 2 3x4 4x13
  # One error that passes.
  silent:
    'ksql_ksql_engine_query_stats_error_queries{pod="orders-ksql-0"}': "0x20"
    'ksql_ksql_metrics_ksql_queries_error_status{pod="orders-ksql-0",ksql_query="a",status="NO_ERROR"}': 1x20
    'ksql_ksql_metrics_ksql_queries_query_restart{pod="orders-ksql-0",ksql_query="a"}': 0 1x19
KafkaProbeFails:
  after: 10
  fires: { 'kminion_end_to_end_messages_received_total{pod="orders-monitoring-7d4b9-x2x5p",partition_id="0"}': 0+60x3 180x20 }
  # One broker is away.
  silent:
    'kminion_end_to_end_messages_received_total{pod="orders-monitoring-7d4b9-x2x5p",partition_id="0"}': 0+60x3 180x20
    'kminion_end_to_end_messages_received_total{pod="orders-monitoring-7d4b9-x2x5p",partition_id="1"}': 0+60x20
KafkaConsumersBehind:
  after: 15
  fires: { 'cpgen_consumer_group_topic_lag_seconds{pod="orders-monitoring-7d4b9-x2x5p",group_id="shop",topic_name="carts"}': 0+120x20 }
  # The group catches up.
  silent: { 'cpgen_consumer_group_topic_lag_seconds{pod="orders-monitoring-7d4b9-x2x5p",group_id="shop",topic_name="carts"}': 0+120x9 0x20 }
KafkaRecordsMissed:
  after: 5
  fires: { 'cpgen_consumer_group_topic_deleted_records{pod="orders-monitoring-7d4b9-x2x5p",group_id="shop",topic_name="carts"}': 0 17 0x10 }
  silent: { 'cpgen_consumer_group_topic_deleted_records{pod="orders-monitoring-7d4b9-x2x5p",group_id="shop",topic_name="carts"}': "0x10" }
KafkaLagUnknown:
  after: 20
  fires: { 'kminion_exporter_up{pod="orders-monitoring-7d4b9-x2x5p"}': "0x30" }
  # Brokers are updated.
  silent: { 'kminion_exporter_up{pod="orders-monitoring-7d4b9-x2x5p"}': 1 0 0 1 0 0 1x30 }
KafkaErrorBudgetBurnsFast:
  after: 60
  labels: { objective: writes }
  fires:
    'kminion_end_to_end_messages_produced_total{pod="orders-monitoring-7d4b9-x2x5p"}': 0+60x90
    'kminion_end_to_end_messages_produced_failed_total{pod="orders-monitoring-7d4b9-x2x5p"}': 0+1x90
  # Many errors, but they are over.
  silent:
    'kminion_end_to_end_messages_produced_total{pod="orders-monitoring-7d4b9-x2x5p"}': 0+60x90
    'kminion_end_to_end_messages_produced_failed_total{pod="orders-monitoring-7d4b9-x2x5p"}': 0+30x20 600x70
KafkaErrorBudgetBurnsSlowly:
  after: 120
  labels: { objective: reads }
  fires:
    'kminion_end_to_end_messages_received_total{pod="orders-monitoring-7d4b9-x2x5p"}': 0+99x150
    'kminion_end_to_end_messages_lost_total{pod="orders-monitoring-7d4b9-x2x5p"}': 0+1x150
  # As many errors as the objective allows.
  silent:
    'kminion_end_to_end_messages_received_total{pod="orders-monitoring-7d4b9-x2x5p"}': 0+999x150
    'kminion_end_to_end_messages_lost_total{pod="orders-monitoring-7d4b9-x2x5p"}': 0+1x150
MirrorCopyBehind:
  after: 8
  fires:
    'cpgen_mirror_copy_age_seconds{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old",topic="a"}': 0+60x10
    'cpgen_mirror_rpo_seconds{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old"}': 300x10
  silent:
    'cpgen_mirror_copy_age_seconds{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old",topic="a"}': 0+60x10
    'cpgen_mirror_rpo_seconds{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old"}': 900x10
MirrorCheckpointsBehind:
  after: 8
  fires:
    'cpgen_mirror_checkpoint_age_seconds{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old",group="a"}': 0+60x10
    'cpgen_mirror_rpo_seconds{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old"}': 300x10
  silent:
    'cpgen_mirror_checkpoint_age_seconds{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old",group="a"}': 15x10
    'cpgen_mirror_rpo_seconds{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old"}': 300x10
MirrorUnreachable:
  after: 5
  fires: { 'cpgen_mirror_up{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old"}': "0x10" }
  silent: { 'cpgen_mirror_up{pod="orders-mirroring-old-7d4b9-x2x5p",mirror="old"}': 1 1 1 0 1x10 }
