title: Brokers
component: ${KAFKA}
panels:
  - row: Are the replicas in sync?
  - graph: Under-replicated partitions
    queries: { "{{pod}}": "kafka_server_replicamanager_underreplicatedpartitions{${KAFKA}}" }
  - graph: Largest lag of a replica
    queries: { "{{pod}}": "kafka_server_replicafetchermanager_maxlag{${KAFKA},clientid=\"Replica\"}" }
  - row: Are the brokers overloaded?
  - graph: Request handlers idle
    unit: percentunit
    alert: KafkaRequestHandlersBusy
    queries: { "{{pod}}": "kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_oneminuterate{${KAFKA}}" }
  - graph: Network threads idle
    unit: percentunit
    alert: KafkaNetworkThreadsBusy
    queries: { "{{pod}}": "kafka_network_socketserver_networkprocessoravgidlepercent{${KAFKA}}" }
  - graph: Requests that wait
    queries: { "{{pod}}": "kafka_network_requestchannel_requestqueuesize{${KAFKA}}" }
  - row: Where does the time of a request go?
  - graph: Produce latency (p99), by step
    unit: ms
    queries:
      waits for a handler: max(kafka_network_requestmetrics_requestqueuetimems{${KAFKA},request="Produce",quantile="0.99"})
      writes to the log: max(kafka_network_requestmetrics_localtimems{${KAFKA},request="Produce",quantile="0.99"})
      waits for replicas: max(kafka_network_requestmetrics_remotetimems{${KAFKA},request="Produce",quantile="0.99"})
      waits for the network: max(kafka_network_requestmetrics_responsequeuetimems{${KAFKA},request="Produce",quantile="0.99"})
      sends the answer: max(kafka_network_requestmetrics_responsesendtimems{${KAFKA},request="Produce",quantile="0.99"})
  # Consumers also wait for new messages, which is no problem.
  - graph: Fetch latency (p99), by step
    unit: ms
    queries:
      waits for a handler: max(kafka_network_requestmetrics_requestqueuetimems{${KAFKA},request="FetchConsumer",quantile="0.99"})
      reads the log: max(kafka_network_requestmetrics_localtimems{${KAFKA},request="FetchConsumer",quantile="0.99"})
      waits for the network: max(kafka_network_requestmetrics_responsequeuetimems{${KAFKA},request="FetchConsumer",quantile="0.99"})
      sends the answer: max(kafka_network_requestmetrics_responsesendtimems{${KAFKA},request="FetchConsumer",quantile="0.99"})
  - row: What do clients do?
  - graph: Requests
    unit: reqps
    top: 10
    queries: { "{{request}}": "sum by (request) (rate(kafka_network_requestmetrics_requestspersec{${KAFKA}}[$__rate_interval]))" }
  - graph: Errors in answers
    unit: reqps
    top: 10
    queries:
      all: sum(rate(kafka_network_requestmetrics_errorspersec{${KAFKA},error!="NONE"}[$__rate_interval])) or vector(0)
      "{{request}}: {{error}}": sum by (request, error) (rate(kafka_network_requestmetrics_errorspersec{${KAFKA},error!="NONE"}[$__rate_interval]))
  - graph: Connections
    queries: { "{{listener}}": "sum by (listener) (kafka_server_socketservermetrics_connection_count{${KAFKA}})" }
  - graph: Failed authentications per second
    queries: { "{{listener}}": "sum by (listener) (kafka_server_socketservermetrics_failed_authentication_rate{${KAFKA}})" }
  - graph: Errors that applications feel
    unit: reqps
    top: 10
    queries:
      all: sum(rate(kafka_network_requestmetrics_errorspersec{${KAFKA},${CLIENT_ERRORS}}[$__rate_interval]) unless kafka_network_requestmetrics_errorspersec{${KAFKA},${FALLBACK}}) or vector(0)
      "{{request}}: {{error}}": sum by (request, error) (rate(kafka_network_requestmetrics_errorspersec{${KAFKA},${CLIENT_ERRORS}}[$__rate_interval]) unless kafka_network_requestmetrics_errorspersec{${KAFKA},${FALLBACK}})
  - graph: Delay by quotas (p99.9)
    unit: ms
    alert: KafkaClientsThrottled
    queries:
      "{{request}}": max by (request) (kafka_network_requestmetrics_throttletimems{${KAFKA},request=~"Produce|FetchConsumer",quantile="0.999"})
  - row: Is the load balanced?
  - graph: Partitions that a broker leads
    queries: { "{{pod}}": "kafka_server_replicamanager_leadercount{${KAFKA}}" }
  - graph: Replicas
    queries: { "{{pod}}": "kafka_server_replicamanager_partitioncount{${KAFKA}}" }
  - graph: Bytes on each broker
    unit: bytes
    queries: { "{{pod}}": "sum by (pod) (kafka_log_log_size{${KAFKA}})" }
  # How far the farthest broker is from the mean, as a share of the mean. `>= 0` drops the NaN of an empty cluster.
  - graph: Skew
    unit: percentunit
    queries:
      # A broker without partitions reports no sizes, and counts as 0.
      bytes: >-
        max(abs((sum by (pod) (kafka_log_log_size{${KAFKA}}) or 0 * sum by (pod) (kafka_server_replicamanager_partitioncount{${KAFKA}}))
        / scalar(sum(kafka_log_log_size{${KAFKA}}) / count(kafka_server_replicamanager_partitioncount{${KAFKA}})) - 1) >= 0)
      replicas: >-
        max(abs(kafka_server_replicamanager_partitioncount{${KAFKA}}
        / scalar(avg(kafka_server_replicamanager_partitioncount{${KAFKA}})) - 1) >= 0)
      leaders: >-
        max(abs(kafka_server_replicamanager_leadercount{${KAFKA}}
        / scalar(avg(kafka_server_replicamanager_leadercount{${KAFKA}})) - 1) >= 0)
  - graph: Partitions that move
    queries: { "{{pod}}": "kafka_server_replicamanager_reassigningpartitions{${KAFKA}}" }
