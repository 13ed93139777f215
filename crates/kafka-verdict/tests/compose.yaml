# Two brokers with ZooKeeper and Schema Registry, without mistakes. `conflicting_settings.rs` changes one thing at a time.
services:
  zookeeper:
    image: confluentinc/cp-zookeeper:7.9.2
    environment:
      ZOOKEEPER_CLIENT_PORT: 2181
      ZOOKEEPER_MAX_SESSION_TIMEOUT: 60000
  east:
    image: confluentinc/cp-kafka:7.9.2
    ports: ["9094:9094"]
    volumes: ["east:/var/lib/kafka/data"]
    healthcheck: { test: "nc -z localhost 9092 2>&1" }
    environment: &broker
      KAFKA_BROKER_ID: 1
      KAFKA_BROKER_RACK: east
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 25000
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 2
      KAFKA_LISTENERS: INSIDE://:9092,OUTSIDE://:9094
      KAFKA_ADVERTISED_LISTENERS: INSIDE://east:9092,OUTSIDE://localhost:9094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:SASL_PLAINTEXT,OUTSIDE:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
      KAFKA_LISTENER_NAME_INSIDE_PLAIN_SASL_JAAS_CONFIG: >-
        org.apache.kafka.common.security.plain.PlainLoginModule required username="node" password="oak"
        user_node="oak" user_schemas="elm";
  west:
    image: confluentinc/cp-kafka:7.9.2
    volumes: ["west:/var/lib/kafka/data"]
    environment:
      <<: *broker
      KAFKA_BROKER_ID: 2
      KAFKA_BROKER_RACK: west
      KAFKA_LISTENERS: INSIDE://:9092
      KAFKA_ADVERTISED_LISTENERS: INSIDE://west:9092
  registry:
    image: confluentinc/cp-schema-registry:7.9.2
    depends_on: { east: { condition: service_healthy }, west: { condition: service_started } }
    environment:
      SCHEMA_REGISTRY_HOST_NAME: registry
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: east:9092
      SCHEMA_REGISTRY_KAFKASTORE_SECURITY_PROTOCOL: SASL_PLAINTEXT
      SCHEMA_REGISTRY_KAFKASTORE_SASL_MECHANISM: PLAIN
      SCHEMA_REGISTRY_KAFKASTORE_SASL_JAAS_CONFIG: >-
        org.apache.kafka.common.security.plain.PlainLoginModule required username="schemas" password="elm";
