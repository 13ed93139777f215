//! Platforms that are right, although they look unusual, have no findings. With one change, some have.

use kafka_verdict::lint::examine;
use kube_verdict::Source;
use kube_verdict::verdict::Exceptions;

use crate::changes::{changed, replace};

/// Three nodes that are brokers and controllers.
const NODES: &str = r#"
apiVersion: v1
kind: Service
metadata: { name: kafka }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: kafka }
  ports: [{ name: kafka, port: 9092 }, { name: controller, port: 9093 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: kafka }
spec:
  serviceName: kafka
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: kafka } }
  template:
    metadata: { labels: { app: kafka } }
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext: { fsGroup: 1000 }
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:7.6.0
        command: [bash, -c, "export KAFKA_NODE_ID=${HOSTNAME##*-}; exec /etc/confluent/docker/run"]
        env:
        - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
        - { name: HOST_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
        - { name: CLUSTER_ID, value: MkU3OEVBNTcwNTJENDM2Qg }
        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
        - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093" }
        - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER }
        - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
        - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD_NAME).kafka:9092" }
        - { name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT" }
        - { name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs }
        resources: { limits: { memory: 4Gi } }
        startupProbe: { tcpSocket: { port: 9092 }, failureThreshold: 180 }
        livenessProbe: { tcpSocket: { port: 9092 } }
        readinessProbe: { tcpSocket: { port: 9092 } }
        volumeMounts: [{ name: data, mountPath: /var/lib/kafka/data }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
"#;

/// Returns the rules that a file breaks.
fn broken(name: &str, text: &str) -> Vec<String> {
    let examined = examine(&[Source::new(name, text)], &Exceptions::new("cpgen"));
    let found = examined[0].outcomes.iter().flat_map(|outcome| &outcome.found).map(|found| &found.finding);
    found.map(|finding| format!("{}: {}", finding.rule, finding.sentence)).collect()
}

#[test]
fn nodes_with_unusual_settings() {
    let variable = |name: &str, value: &str| {
        let last = "        resources: {";
        (last.to_owned(), format!("        - {{ name: {name}, value: \"{value}\" }}\n{last}"))
    };
    let one = || {
        vec![
            replace("replicas: 3", "replicas: 1"),
            replace(",1@kafka-1.kafka:9093,2@kafka-2.kafka:9093", ""),
            variable("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "1"),
        ]
    };
    let ephemeral = "      volumes: [{ name: data, emptyDir: {} }]\n";
    let cases = [
        ("as usual", vec![]),
        ("one node on a laptop", one()),
        (
            "one node without a disk",
            [one(), vec![replace("  volumeClaimTemplates:", &format!("{ephemeral}  x:"))]].concat(),
        ),
        ("one node that wants two copies, which newer versions ignore", {
            let version = replace("cp-kafka:7.6.0", "cp-kafka:7.9.2");
            [one(), vec![version, variable("KAFKA_MIN_INSYNC_REPLICAS", "2")]].concat()
        }),
        ("two copies, and one confirmation is enough", vec![variable("KAFKA_DEFAULT_REPLICATION_FACTOR", "2")]),
        ("messages for ever", vec![variable("KAFKA_LOG_RETENTION_MS", "-1")]),
        ("names of a plugin", vec![variable("KAFKA_EXAMPLE_REPORTER_URL", "http://reporter")]),
        (
            "options of Java for memory and logs",
            vec![variable("KAFKA_OPTS", "-XX:+UseG1GC -Xlog:gc -XX:+PrintGCDetails")],
        ),
        (
            "a password in a file",
            vec![
                variable("KAFKA_CONFIG_PROVIDERS", "file"),
                variable(
                    "KAFKA_CONFIG_PROVIDERS_FILE_CLASS",
                    "org.apache.kafka.common.config.provider.FileConfigProvider",
                ),
                variable("KAFKA_SSL_KEY_PASSWORD", "${file:/secrets/kafka:key}"),
            ],
        ),
        ("compacted topics", vec![variable("KAFKA_LOG_CLEANUP_POLICY", "compact,delete")]),
        ("a small heap, because the rest is a cache", vec![replace("memory: 4Gi", "memory: 64Gi")]),
        ("a share of the memory", vec![variable("KAFKA_HEAP_OPTS", "-XX:MaxRAMPercentage=50")]),
        ("long names of voters", vec![replace(".kafka:9093", ".kafka.default.svc.cluster.local:9093")]),
        (
            "a port of the node",
            vec![
                replace("PLAINTEXT://:9092,", "PLAINTEXT://:9092,OUTSIDE://:9094,"),
                replace("$(POD_NAME).kafka:9092", "$(POD_NAME).kafka:9092,OUTSIDE://$(HOST_IP):30094"),
                replace("CONTROLLER:PLAINTEXT,", "CONTROLLER:PLAINTEXT,OUTSIDE:PLAINTEXT,"),
            ],
        ),
    ];
    for (title, changes) in cases {
        let text = changed(NODES, &changes);
        assert_eq!(broken("kafka.yaml", &text), [""; 0], "{title}");
    }
}

/// Clients outside reach the only broker at port 30094 of a node.
const OUTSIDE: &str = r#"
apiVersion: v1
kind: Service
metadata: { name: kafka-outside }
spec: { type: NodePort, selector: { app: kafka }, ports: [{ port: 9094, nodePort: 30094 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: kafka }
spec:
  serviceName: kafka
  template:
    metadata: { labels: { app: kafka } }
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        env:
        - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,OUTSIDE://:9094" }
        - { name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT" }
        - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.kafka:9092,OUTSIDE://node.example.com:30094" }
        - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1" }
"#;

/// Schema Registry with TLS.
const REGISTRY: &str = r#"
apiVersion: apps/v1
kind: Deployment
metadata: { name: registry }
spec:
  template:
    spec:
      containers:
      - name: registry
        image: company/schema-registry:1.0
        env:
        - { name: SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS, value: "kafka.example.com:9092" }
        - { name: SCHEMA_REGISTRY_LISTENERS, value: "https://0.0.0.0:8081" }
        readinessProbe: { httpGet: { path: /, port: 8081, scheme: HTTPS } }
"#;

/// The controllers of a cluster of Strimzi.
const POOL: &str = r#"
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: { name: controllers, labels: { strimzi.io/cluster: orders } }
spec: { replicas: 3, roles: [controller] }
"#;

#[test]
fn one_change_is_a_mistake() {
    for (right, from, to, rule) in [
        (OUTSIDE, "com:30094", "com:30092", "advertised-node-port"),
        (OUTSIDE, "OUTSIDE://node.example.com", "OUTSIDE://kafka.shop.svc", "advertised-inside"),
        (REGISTRY, ", scheme: HTTPS", "", "probe-protocol"),
        (REGISTRY, "https:", "http:", "probe-protocol"),
        (POOL, "replicas: 3", "replicas: 2", "even-quorum"),
    ] {
        assert_eq!(broken("kafka.yaml", right), [""; 0]);
        let found = broken("kafka.yaml", &right.replace(from, to));
        assert!(matches!(&found[..], [one] if one.starts_with(rule)), "{to}: {found:?}");
    }
}

#[test]
fn properties_files() {
    let node =
        "process.roles=broker\nnode.id=1\ncontroller.quorum.voters=100@c:9093\ncontroller.listener.names=CONTROLLER\n";
    for (title, text) in [
        (
            "the first steps with Kafka",
            "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.bootstrap.servers=localhost:9093\n\
             listeners=PLAINTEXT://:9092,CONTROLLER://:9093\ninter.broker.listener.name=PLAINTEXT\n\
             advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093\n\
             controller.listener.names=CONTROLLER\nlog.dirs=/tmp/kraft-combined-logs\n\
             listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL\n",
        ),
        (
            "disks, a rack and certificates",
            "broker.id=3\nbroker.rack=eu-1a\nzookeeper.connect=zk1:2181,zk2:2181/kafka/prod\nlisteners=SSL://:9093\n\
             advertised.listeners=SSL://10.0.0.5:9093\nsecurity.inter.broker.protocol=SSL\nssl.keystore.type=PEM\n\
             ssl.keystore.location=/etc/kafka/tls.pem\nssl.client.auth=required\nlog.dirs=/disk1/kafka,/disk2/kafka\n\
             ssl.truststore.type=PEM\nssl.truststore.location=/etc/kafka/ca.pem\n",
        ),
        (
            "everybody is an administrator of a cluster without logins",
            &format!(
                "{node}listeners=PLAINTEXT://:9092\nsuper.users=User:ANONYMOUS\n\
                 authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"
            ),
        ),
        (
            "other logins for clients than for brokers",
            &format!(
                "{node}listeners=INSIDE://:9092,OUTSIDE://:9094\ninter.broker.listener.name=INSIDE\n\
                 listener.security.protocol.map=CONTROLLER:PLAINTEXT,INSIDE:SASL_PLAINTEXT,OUTSIDE:SASL_SSL\n\
                 sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN\nsasl.mechanism.inter.broker.protocol=PLAIN\n\
                 listener.name.outside.ssl.keystore.location=/certificates/kafka.p12\n"
            ),
        ),
    ] {
        assert_eq!(broken("server.properties", text), [""; 0], "{title}");
    }
}

#[test]
fn platforms_of_others() {
    for (title, text) in [
        (
            "a worker with Kafka elsewhere",
            r#"
services:
  connect:
    image: company/connect:1.4
    environment:
      CONNECT_BOOTSTRAP_SERVERS: pkc-1.eu.example.com:9092
      CONNECT_GROUP_ID: connect
      CONNECT_CONFIG_STORAGE_TOPIC: connect-configs
      CONNECT_SECURITY_PROTOCOL: SASL_SSL
"#,
        ),
        (
            "one listener for containers, one for the machine",
            r#"
services:
  broker:
    image: confluentinc/cp-kafka:7.6.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker:29092,PLAINTEXT_HOST://localhost:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:29093
      KAFKA_LISTENERS: PLAINTEXT://broker:29092,CONTROLLER://broker:29093,PLAINTEXT_HOST://0.0.0.0:9092
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qk
  registry:
    image: confluentinc/cp-schema-registry:7.6.0
    environment:
      SCHEMA_REGISTRY_HOST_NAME: registry
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: broker:29092
"#,
        ),
        (
            "brokers in two pools",
            r#"
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: { name: controllers, labels: { strimzi.io/cluster: orders } }
spec: { replicas: 3, roles: [controller] }
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: { name: a, labels: { strimzi.io/cluster: orders } }
spec: { replicas: 2, roles: [broker] }
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: { name: b, labels: { strimzi.io/cluster: orders } }
spec: { replicas: 1, roles: [broker] }
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: { name: orders, annotations: { strimzi.io/node-pools: enabled, strimzi.io/kraft: enabled } }
spec:
  kafka:
    version: 3.9.0
    listeners: [{ name: plain, port: 9092, type: internal, tls: false }]
    config: { default.replication.factor: 3, min.insync.replicas: 2 }
"#,
        ),
        (
            "a program that only uses Kafka",
            r#"
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  template:
    spec:
      containers:
      - name: shop
        image: shop:1.27
        env: [{ name: KAFKA_BROKERS, value: "kafka:9092" }, { name: KAFKA_TOPIC, value: orders }]
"#,
        ),
    ] {
        assert_eq!(broken("compose.yaml", text), [""; 0], "{title}");
    }
}
