# Clusters of both operators, without mistakes. `java_and_pods.rs` changes one thing at a time.
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: shop, namespace: shop }
spec:
  entityOperator: { topicOperator: {}, userOperator: {} }
  kafka:
    version: 4.0.0
    jvmOptions: { -Xmx: 2g }
    authorization: { type: simple }
    config: { default.replication.factor: 3, min.insync.replicas: 2 }
    listeners: [{ name: apps, port: 9093, type: internal, tls: true, authentication: { type: tls } }]
    # cluster
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: nodes, namespace: shop, labels: { strimzi.io/cluster: shop } }
spec:
  replicas: 3
  roles: [broker, controller]
  resources: { limits: { memory: 4Gi } }
  storage: { type: jbod, volumes: [{ id: 0, type: persistent-claim, size: 100Gi }] }
  # pool
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: { name: cdc.public.orders, namespace: shop, labels: { strimzi.io/cluster: shop } }
spec: { partitions: 6, replicas: 3, config: {} }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: { name: app, namespace: shop, labels: { strimzi.io/cluster: shop } }
spec:
  authorization:
    type: simple
    acls:
    - { resource: { type: topic, name: cdc.public.orders }, operations: [Read] }
    - { resource: { type: group, name: app }, operations: [Read] }
  # user
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: { name: workers, namespace: shop, annotations: { strimzi.io/use-connector-resources: "true" } }
spec:
  image: registry.example.com/connect:1.0
  bootstrapServers: shop-kafka-bootstrap:9093
  tls: { trustedCertificates: [{ secretName: shop-cluster-ca-cert }] }
  authentication: { type: tls, certificateAndKey: {} }
  config: { value.converter: org.apache.kafka.connect.json.JsonConverter }
  # workers
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata: { name: cdc, namespace: shop, labels: { strimzi.io/cluster: workers } }
spec:
  class: io.debezium.connector.postgresql.PostgresConnector
  config:
    database.hostname: db
    database.dbname: shop
    topic.prefix: cdc
    # source
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata: { name: archive, namespace: shop, labels: { strimzi.io/cluster: workers } }
spec:
  class: io.confluent.connect.http.HttpSinkConnector
  config:
    topics: cdc.public.orders
    # sink
---
apiVersion: platform.confluent.io/v1beta1
kind: KRaftController
metadata: { name: quorum, namespace: bank }
spec: { replicas: 3, image: {}, listeners: { controller: {} } }
---
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: { name: kafka, namespace: bank }
spec:
  replicas: 3
  image: { application: "confluentinc/cp-server:7.9.2" }
  tls: { secretRef: certificates }
  listeners: { internal: { tls: { enabled: true } } }
  dependencies: { kRaftController: { clusterRef: { name: quorum } } }
  # brokers
---
apiVersion: platform.confluent.io/v1beta1
kind: SchemaRegistry
metadata: { name: registry, namespace: bank }
spec:
  image: {}
  dependencies:
    kafka: { bootstrapEndpoint: "kafka.bank.svc:9071", tls: { enabled: true } }
---
apiVersion: platform.confluent.io/v1beta1
kind: KsqlDB
metadata: { name: ksql, namespace: bank }
spec:
  image: {}
  dependencies: { schemaRegistry: { url: "http://registry:8081" } }
