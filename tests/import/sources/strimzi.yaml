apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: harbor, namespace: port }
spec:
  kafka:
    version: 4.1.0
    resources: { requests: { memory: 6Gi }, limits: { cpu: 500m } }
    jvmOptions: { -Xmx: 3g, javaSystemProperties: [{ name: trust.password, value: hunter2 }] }
    listeners:
      - { name: cranes, port: 9092, type: internal, tls: true, authentication: { type: scram-sha-512 } }
      - name: ships
        port: 9094
        type: ingress
        tls: true
        authentication: { type: tls }
        configuration:
          class: edge
          bootstrap: { host: kafka.port1.example.com }
          brokers: [{ broker: 0, host: k0.port1.example.com }, { broker: 1, host: k1.port1.example.com }]
    authorization: { type: simple, superUsers: [CN=pilot] }
    config: { min.insync.replicas: 2, default.replication.factor: 3, log.retention.hours: 36 }
    logging: { type: inline, loggers: { rootLogger.level: WARN, logger.a.name: kafka.log, logger.a.level: DEBUG } }
  entityOperator: { topicOperator: {}, userOperator: {} }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: quay, labels: { strimzi.io/cluster: harbor } }
spec:
  replicas: 4
  roles: [broker]
  storage:
    type: jbod
    volumes:
      - { id: 0, type: persistent-claim, size: 70Gi, class: fast, deleteClaim: true }
      - { id: 5, type: persistent-claim, size: 900Gi }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: tower, labels: { strimzi.io/cluster: harbor } }
spec:
  replicas: 5
  roles: [controller]
  storage: { type: persistent-claim, size: 7Gi }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: { name: arrivals, labels: { strimzi.io/cluster: harbor } }
spec: { topicName: Ship_Arrivals, partitions: 9, replicas: 3, config: { cleanup.policy: compact } }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: { name: customs, labels: { strimzi.io/cluster: harbor } }
spec:
  authentication: { type: tls }
  authorization:
    type: simple
    acls:
      - { resource: { type: topic, name: Ship_, patternType: prefix }, operations: [Read, Describe] }
      - { resource: { type: group, name: audit }, operation: Read, type: deny, host: 192.0.2.7 }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: { name: crane, labels: { strimzi.io/cluster: harbor } }
spec:
  authentication: { type: scram-sha-512 }
  quotas: { producerByteRate: 4096 }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: { name: ferry, annotations: { strimzi.io/use-connector-resources: "true" } }
spec:
  replicas: 2
  bootstrapServers: harbor-kafka-bootstrap:9092
  config:
    group.id: ferries
    config.providers: secrets
    config.providers.secrets.class: io.strimzi.kafka.KubernetesSecretConfigProvider
  template: { connectContainer: { env: [{ name: LEDGER_TOKEN, value: hunter2 }] } }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata: { name: ledger, labels: { strimzi.io/cluster: ferry } }
spec:
  class: com.example.LedgerSink
  tasksMax: 4
  pause: true
  config:
    topics: Ship_Arrivals
    ledger.user: ${secrets:port/ledger:user}
    ledger.password: hunter2
    ledger.catalog.credential: hunter2
    ledger.token.value: hunter2
    ledger.url: postgres://clerk:hunter2@ledger/ships
