# The metrics that alerts and dashboards use. `bean` is the MBean from which the exporter reads a metric; the others come from the
# exporter itself, from the pod of `monitoring.lag`, from Kubernetes or from cert-manager. `means` is also the description of the panels in Grafana.

- title: Brokers
  metrics:
    kafka_server_replicamanager_underreplicatedpartitions:
      bean: kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions
      means: Under-replicated partitions that this broker leads
    kafka_server_replicamanager_underminisrpartitioncount:
      bean: kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount
      means: Partitions led by this broker that refuse writes with acks=all, because their ISR is too small
    kafka_server_replicamanager_leadercount:
      bean: kafka.server:type=ReplicaManager,name=LeaderCount
      means: Partitions that this broker leads, which means that clients write to it
    kafka_server_replicamanager_partitioncount:
      bean: kafka.server:type=ReplicaManager,name=PartitionCount
      means: Replicas on this broker
    kafka_server_replicamanager_reassigningpartitions:
      bean: kafka.server:type=ReplicaManager,name=ReassigningPartitions
      means: Partitions led by this broker whose replicas are moving to other brokers
    kafka_server_certificatemetrics_notafter:
      bean: kafka.server:type=CertificateMetrics,name=NotAfter,listener=INTERNAL
      means: When the certificate expires that a listener with `tls.reload` serves, in seconds since 1970
    kafka_server_replicafetchermanager_maxlag:
      bean: kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica
      means: Messages that the slowest replica on this broker still has to fetch
    kafka_server_brokertopicmetrics_bytesinpersec:
      bean: kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec
      means: Bytes that clients wrote since the broker started. Without the label topic, of all topics
    kafka_server_brokertopicmetrics_bytesoutpersec:
      bean: kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec
      means: Bytes that clients read since the broker started. Without the label topic, of all topics
    kafka_server_brokertopicmetrics_messagesinpersec:
      bean: kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec
      means: Messages that clients wrote since the broker started
    kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_oneminuterate:
      bean: kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent
      means: "Share of time in which the threads that read and write messages had nothing to do: 1 is idle, 0 is overloaded"
    kafka_server_socketservermetrics_connection_count:
      bean: kafka.server:type=socket-server-metrics
      means: Open connections
    kafka_server_socketservermetrics_failed_authentication_rate:
      bean: kafka.server:type=socket-server-metrics
      means: Connections per second whose authentication failed
    kafka_server_broker_metadata_metrics_last_applied_record_lag_ms:
      bean: kafka.server:type=broker-metadata-metrics
      means: How far the broker is behind the controllers
    kafka_server_broker_metadata_metrics_metadata_apply_error_count:
      bean: kafka.server:type=broker-metadata-metrics
      means: Changes of the metadata that the broker could not apply
    kafka_server_broker_metadata_metrics_metadata_load_error_count:
      bean: kafka.server:type=broker-metadata-metrics
      means: Changes of the metadata that the broker could not read
    kafka_network_requestchannel_requestqueuesize:
      bean: kafka.network:type=RequestChannel,name=RequestQueueSize
      means: Requests that wait for a thread
    kafka_network_requestmetrics_requestspersec:
      bean: kafka.network:type=RequestMetrics,name=RequestsPerSec
      means: Requests since the broker started, by kind
    kafka_network_requestmetrics_errorspersec:
      bean: kafka.network:type=RequestMetrics,name=ErrorsPerSec
      means: Answers with an error since the broker started, by kind of request and error
    kafka_network_requestmetrics_totaltimems:
      bean: kafka.network:type=RequestMetrics,name=TotalTimeMs
      means: Time from a request to its answer
    kafka_network_requestmetrics_throttletimems:
      bean: kafka.network:type=RequestMetrics,name=ThrottleTimeMs
      means: Time for which a quota delays a client
    kafka_network_requestmetrics_requestqueuetimems:
      bean: kafka.network:type=RequestMetrics,name=RequestQueueTimeMs
      means: Time that a request waits for a thread
    kafka_network_requestmetrics_localtimems:
      bean: kafka.network:type=RequestMetrics,name=LocalTimeMs
      means: Time that the leader needs for its own disk
    kafka_network_requestmetrics_remotetimems:
      bean: kafka.network:type=RequestMetrics,name=RemoteTimeMs
      means: Time that a request waits for other brokers, or for new messages
    kafka_network_requestmetrics_responsequeuetimems:
      bean: kafka.network:type=RequestMetrics,name=ResponseQueueTimeMs
      means: Time that an answer waits for a network thread
    kafka_network_requestmetrics_responsesendtimems:
      bean: kafka.network:type=RequestMetrics,name=ResponseSendTimeMs
      means: Time that it takes to send an answer
    kafka_network_socketserver_networkprocessoravgidlepercent:
      bean: kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent
      means: "Share of time in which the threads that talk to clients had nothing to do: 1 is idle, 0 is overloaded"
    kafka_log_log_size:
      bean: kafka.log:type=Log,name=Size
      means: Bytes on disk of one replica
    kafka_log_logmanager_offlinelogdirectorycount:
      bean: kafka.log:type=LogManager,name=OfflineLogDirectoryCount
      means: Disks that the broker does not use any more, because they failed
    kafka_log_logcleaner_deadthreadcount:
      bean: kafka.log:type=LogCleaner,name=DeadThreadCount
      means: Threads that stopped compacting topics
    kafka_log_logcleanermanager_uncleanable_partitions_count:
      bean: kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count
      means: Partitions that cannot be compacted
    kafka_coordinator_group_groupmetadatamanager_numgroupspreparingrebalance:
      bean: kafka.coordinator.group:type=GroupMetadataManager,name=NumGroupsPreparingRebalance
      means: Consumer groups that wait for their members
    kafka_coordinator_group_groupmetadatamanager_numgroupscompletingrebalance:
      bean: kafka.coordinator.group:type=GroupMetadataManager,name=NumGroupsCompletingRebalance
      means: Consumer groups whose members wait for their partitions

- title: Controllers
  metrics:
    kafka_controller_kafkacontroller_activecontrollercount:
      bean: kafka.controller:type=KafkaController,name=ActiveControllerCount
      means: 1 for the active controller, 0 for the others
    kafka_controller_kafkacontroller_activebrokercount:
      bean: kafka.controller:type=KafkaController,name=ActiveBrokerCount
      means: Brokers that the controllers hear from
    kafka_controller_kafkacontroller_fencedbrokercount:
      bean: kafka.controller:type=KafkaController,name=FencedBrokerCount
      means: Registered brokers that the controllers do not hear from
    kafka_controller_kafkacontroller_offlinepartitionscount:
      bean: kafka.controller:type=KafkaController,name=OfflinePartitionsCount
      means: Partitions without a leader, which nobody can read or write
    kafka_controller_kafkacontroller_globaltopiccount:
      bean: kafka.controller:type=KafkaController,name=GlobalTopicCount
      means: Topics of the cluster
    kafka_controller_kafkacontroller_globalpartitioncount:
      bean: kafka.controller:type=KafkaController,name=GlobalPartitionCount
      means: Partitions of the cluster
    kafka_controller_kafkacontroller_lastappliedrecordoffset:
      bean: kafka.controller:type=KafkaController,name=LastAppliedRecordOffset
      means: The offset of the last record of the metadata that a controller has applied
    kafka_controller_kafkacontroller_lastappliedrecordlagms:
      bean: kafka.controller:type=KafkaController,name=LastAppliedRecordLagMs
      means: How far a controller is behind the active one
    kafka_controller_kafkacontroller_metadataerrorcount:
      bean: kafka.controller:type=KafkaController,name=MetadataErrorCount
      means: Changes of the metadata that the controller could not read or apply
    kafka_controller_controllerstats_uncleanleaderelectionspersec:
      bean: kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec
      means: How often an out-of-sync replica became the leader, which loses messages
    kafka_controller_controllereventmanager_eventqueueprocessingtimems:
      bean: kafka.controller:type=ControllerEventManager,name=EventQueueProcessingTimeMs
      means: Time that the controller needs for a change
    kafka_server_raft_metrics_commit_latency_avg:
      bean: kafka.server:type=raft-metrics
      means: Time until most controllers have a change
    kafka_server_raft_metrics_current_epoch:
      bean: kafka.server:type=raft-metrics
      means: Number of the election in which the active controller was chosen

- title: ZooKeeper
  metrics:
    zookeeper_outstandingrequests:
      bean: org.apache.ZooKeeperService
      means: Requests that wait
    zookeeper_avgrequestlatency:
      bean: org.apache.ZooKeeperService
      means: Average time of a request since the server started
    zookeeper_numaliveconnections:
      bean: org.apache.ZooKeeperService
      means: Open connections
    zookeeper_inmemorydatatree_nodecount:
      bean: org.apache.ZooKeeperService
      means: Nodes in the tree

- title: Connect
  metrics:
    kafka_connect_connector_metrics:
      bean: kafka.connect:type=connector-metrics
      means: The state of a connector, in the label status
    kafka_connect_connect_worker_metrics_connector_failed_task_count:
      bean: kafka.connect:type=connect-worker-metrics
      means: Tasks of a connector that stopped with an error
    kafka_connect_connect_worker_metrics_connector_running_task_count:
      bean: kafka.connect:type=connect-worker-metrics
      means: Tasks of a connector that run on this worker
    kafka_connect_connect_worker_metrics_task_count:
      bean: kafka.connect:type=connect-worker-metrics
      means: Tasks of all connectors on this worker
    kafka_connect_connect_worker_rebalance_metrics_time_since_last_rebalance_ms:
      bean: kafka.connect:type=connect-worker-rebalance-metrics
      means: Time since the workers last shared out the tasks
    kafka_connect_source_task_metrics_source_record_write_rate:
      bean: kafka.connect:type=source-task-metrics
      means: Records per second that a task writes to Kafka
    kafka_connect_sink_task_metrics_sink_record_send_rate:
      bean: kafka.connect:type=sink-task-metrics
      means: Records per second that a task writes to another system
    kafka_connect_task_error_metrics_total_record_errors:
      bean: kafka.connect:type=task-error-metrics
      means: Records with an error since the task started
    kafka_connect_task_error_metrics_total_records_skipped:
      bean: kafka.connect:type=task-error-metrics
      means: Records that a task left out because of errors, since it started

- title: Schema Registry
  metrics:
    kafka_schema_registry_master_slave_role:
      bean: kafka.schema.registry:type=master-slave-role
      means: 1 for the server that registers schemas, 0 for the others
    kafka_schema_registry_registered_count:
      bean: kafka.schema.registry:type=registered-count
      means: Schemas that this server registered
    kafka_schema_registry_jersey_metrics_request_rate:
      bean: kafka.schema.registry:type=jersey-metrics
      means: Requests per second
    kafka_schema_registry_jersey_metrics_request_error_rate:
      bean: kafka.schema.registry:type=jersey-metrics
      means: Requests per second that failed, by HTTP status
    kafka_schema_registry_jersey_metrics_request_latency_99:
      bean: kafka.schema.registry:type=jersey-metrics
      means: Time that 99 % of the requests stay below

- title: REST Proxy
  metrics:
    kafka_rest_jersey_metrics_request_rate:
      bean: kafka.rest:type=jersey-metrics
      means: Requests per second
    kafka_rest_jersey_metrics_request_error_rate:
      bean: kafka.rest:type=jersey-metrics
      means: Requests per second that failed, by HTTP status
    kafka_rest_jersey_metrics_request_latency_99:
      bean: kafka.rest:type=jersey-metrics
      means: Time that 99 % of the requests stay below
    kafka_rest_jetty_metrics_connections_active:
      bean: kafka.rest:type=jetty-metrics
      means: Open connections

- title: ksqlDB
  metrics:
    ksql_ksql_engine_query_stats_running_queries:
      bean: io.confluent.ksql.metrics:type=_confluent-ksql-engine-query-stats
      means: Queries that run
    ksql_ksql_engine_query_stats_error_queries:
      bean: io.confluent.ksql.metrics:type=_confluent-ksql-engine-query-stats
      means: Queries that stopped with an error
    ksql_ksql_metrics_ksql_queries_error_status:
      bean: io.confluent.ksql.metrics:type=ksql-queries
      means: 1 for each query. The label `status` is the kind of its error, or `NO_ERROR`
    ksql_ksql_metrics_ksql_queries_query_restart:
      bean: io.confluent.ksql.metrics:type=ksql-queries
      means: Restarts of a query after an error
    ksql_ksql_engine_query_stats_messages_consumed_per_sec:
      bean: io.confluent.ksql.metrics:type=_confluent-ksql-engine-query-stats
      means: Messages per second that queries read
    ksql_ksql_engine_query_stats_messages_produced_per_sec:
      bean: io.confluent.ksql.metrics:type=_confluent-ksql-engine-query-stats
      means: Messages per second that queries write
    kafka_consumer_consumer_fetch_manager_metrics_records_lag_max:
      bean: kafka.consumer:type=consumer-fetch-manager-metrics
      means: Messages that a consumer inside this process still has to read, in the partition where it is furthest behind

- title: Consumer groups
  metrics:
    cpgen_consumer_group_topic_lag_seconds:
      means: For how long the oldest record that a consumer group has not read has been there
    cpgen_consumer_group_topic_deleted_records:
      means: Records that were deleted before a consumer group has read them
    kminion_kafka_consumer_group_topic_lag:
      means: Consumer lag of a group in a topic, in records
    kminion_kafka_consumer_group_topic_partition_lag:
      means: Consumer lag of a group in a partition, in records
    kminion_kafka_consumer_group_members:
      means: Members of a consumer group
    kminion_exporter_up:
      means: 1 if all consumer groups could be measured

- title: Test messages
  metrics:
    kminion_end_to_end_messages_produced_total:
      means: Test messages that were written, or could not be within 10 seconds
    kminion_end_to_end_messages_produced_failed_total:
      means: Test messages that could not be written
    kminion_end_to_end_messages_received_total:
      means: Test messages that came back
    kminion_end_to_end_messages_lost_total:
      means: Test messages that were written and did not come back within 20 seconds
    kminion_end_to_end_produce_latency_seconds_bucket:
      means: Time until a test message is written to all replicas
    kminion_end_to_end_roundtrip_latency_seconds_bucket:
      means: Time until a test message comes back
    kminion_end_to_end_roundtrip_latency_seconds_count:
      means: Test messages that came back

- title: Mirrors
  metrics:
    cpgen_mirror_copy_age_seconds:
      means: For how long the oldest record of a topic that has no copy has been in the source
    cpgen_mirror_checkpoint_age_seconds:
      means: For how long a consumer group has gone on reading the source while its offsets here have stood still
    cpgen_mirror_rpo_seconds:
      means: The recovery point objective from the values
    cpgen_mirror_up:
      means: 1 if the last round has measured source and target

- title: Recorded service levels
  metrics:
    cpgen:service_level:ratio5m:
      means: The share of the last five minutes that was as promised, by objective
    cpgen:error_budget:burn_rate5m:
      means: Errors of the last five minutes as a multiple of what the objective allows

- title: Every Java process
  metrics:
    process_start_time_seconds:
      means: When the process started
    process_cpu_seconds_total:
      means: CPU time since the process started
    jvm_memory_bytes_used:
      means: Memory that Java uses
    jvm_memory_bytes_max:
      means: Memory that Java may use
    jvm_memory_used_bytes:
      means: The same as jvm_memory_bytes_used, from version 1 of the exporter on
    jvm_memory_max_bytes:
      means: The same as jvm_memory_bytes_max, from version 1 of the exporter on
    jvm_memory_pool_collection_used_bytes:
      means: Memory that was still in use after the last garbage collection
    jvm_memory_pool_collection_max_bytes:
      means: Memory that may be in use after a garbage collection

- title: Kubernetes and cert-manager
  metrics:
    kubelet_volume_stats_available_bytes:
      means: Free space of a PVC
    kubelet_volume_stats_capacity_bytes:
      means: Size of a PVC
    certmanager_certificate_expiration_timestamp_seconds:
      means: When a certificate expires
