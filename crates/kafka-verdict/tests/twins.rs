//! Checks that share their rule with others. Each case has a part of the sentence, a mistake, and its right twin.

use crate::changes::{COMPOSE, Change, OPERATORS, PLATFORM, findings, kafka, pod, replace, set};

/// A part of the sentence, the changes that make the mistake, and those that then correct it.
type Case<'c> = (&'c str, &'c [Change], &'c [Change]);

fn check<const N: usize>(platform: &str, cases: [Case; N]) {
    let mut wrong = Vec::new();
    for (part, mistake, correction) in cases {
        let (bad, good) = (findings(platform, mistake), findings(platform, &[mistake, correction].concat()));
        if !bad.iter().any(|(_, sentence)| sentence.contains(part)) || !good.is_empty() {
            wrong.push(format!("{part}: bad {bad:?}, good {good:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Adds a field at a mark in `operators.yaml`, and keeps the mark.
fn at(mark: &str, field: &str) -> Change {
    let indent = if ["workers", "pool"].contains(&mark) { "  " } else { "    " };
    replace(&format!("# {mark}\n"), &format!("{field}\n{indent}# {mark}\n"))
}

#[test]
fn brokers() {
    check(
        PLATFORM,
        [
            (
                "go on to themselves",
                &[replace("://$(POD).kafka-pods:", "://localhost:")],
                &[replace("://localhost:", "://$(POD).kafka-pods:")],
            ),
            (
                "there is no Service",
                &[replace("serviceName: kafka-pods", "serviceName: nodes"), replace(".kafka-pods:", ".nodes:")],
                &[replace("name: kafka-pods", "name: nodes")],
            ),
            (
                "finds no class",
                &[kafka("METRIC_REPORTERS", "JmxReporter")],
                &[replace("Jmx", "org.apache.kafka.common.metrics.Jmx")],
            ),
            (
                "there is no class",
                &[kafka("METRIC_REPORTERS", "org.apache.kafka.common.metric.JmxReporter")],
                &[replace("metric.Jmx", "metrics.Jmx")],
            ),
            (
                "`__consumer_offsets` may grow",
                &[kafka("OFFSETS_TOPIC_SEGMENT_BYTES", "1073741824"), replace("100Gi", "40Gi")],
                &[replace("40Gi", "100Gi")],
            ),
            ("is the port of a listener", &[kafka("JMX_PORT", "9094")], &[replace("'9094'", "'9999'")]),
            ("there is no port", &[replace("APPS://:9094", "APPS://:90940")], &[replace("90940", "9094")]),
            ("transactions need all 3", &[kafka("TRANSACTION_STATE_LOG_MIN_ISR", "3")], &[replace("'3'", "'2'")]),
            ("does not hand over", &[kafka("CONTROLLED_SHUTDOWN_ENABLE", "false")], &[replace("'false'", "'true'")]),
            ("the image cannot read", &[kafka("LOG4J_LOGGERS", "kafka.controller:WARN")], &[replace(":WARN", "=WARN")]),
            (
                "may not join the cluster",
                &[
                    kafka("AUTHORIZER_CLASS_NAME", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                    kafka("SUPER_USERS", "User:admin"),
                ],
                &[replace("User:admin", "User:admin;User:ANONYMOUS")],
            ),
        ],
    );
}

#[test]
fn pods() {
    let probe =
        "readinessProbe: { exec: { command: [kafka-topics, --bootstrap-server, 'kafka:9092'] }, timeoutSeconds: 15 }";
    let sidecar = "      - { name: agent, image: 'agent:1.0', ports: [{ containerPort: 9094 }] }
  volumeClaimTemplates:
  - metadata: { name: data }";
    let class = "apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast }
provisioner: ebs.csi.aws.com
volumeBindingMode: Immediate
---
# A platform";
    let zones = "topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone, maxSkew: 1, \
        whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: kafka } } }]";
    let secret = [
        replace(
            "terminationGracePeriodSeconds: 60",
            "terminationGracePeriodSeconds: 60
      volumes: [{ name: keys, secret: { secretName: keys, defaultMode: 256 } }]",
        ),
        replace("# variables of connect", "volumeMounts: [{ name: keys, mountPath: /keys }]"),
    ];
    check(
        PLATFORM,
        [
            (
                "leads to no pod before",
                &[replace("readinessProbe: { tcpSocket: { port: 9092 } }", probe)],
                &[replace("'kafka:9092'", "'localhost:9092'")],
            ),
            (
                "must run on one node",
                &[replace("podAntiAffinity", "podAffinity")],
                &[replace("podAffinity", "podAntiAffinity")],
            ),
            (
                "takes port 9094 too",
                &[replace("  volumeClaimTemplates:\n  - metadata: { name: data }", sidecar)],
                &[replace("containerPort: 9094", "containerPort: 9404")],
            ),
            ("only root may read", &secret, &[replace("defaultMode: 256", "defaultMode: 292")]),
            (
                "makes disks in any zone",
                &[
                    replace("# A platform", class),
                    pod(zones),
                    replace("100Gi } }", "100Gi } }, storageClassName: fast"),
                ],
                &[replace("Immediate", "WaitForFirstConsumer")],
            ),
            (
                "cannot write its data",
                &[replace("/kafka/data }", "/kafka/data, readOnly: true }")],
                &[replace("readOnly: true", "readOnly: false")],
            ),
        ],
    );
}

#[test]
fn servers_beside_the_brokers() {
    let interceptor = "io.confluent.monitoring.clients.interceptor.MonitoringProducerInterceptor";
    let install = "cp-kafka-connect:7.9.2
        command: [bash, -c, 'confluent-hub install a/b:1.0 && exec /etc/confluent/docker/run']";
    let basic = set(
        "connect",
        "CONNECT_REST_EXTENSION_CLASSES",
        "org.apache.kafka.connect.rest.basic.auth.extension.BasicAuthSecurityRestExtension",
    );
    let users = [
        set("connect", "KAFKA_OPTS", "-Djava.security.auth.login.config=/users/jaas.conf"),
        replace(
            "terminationGracePeriodSeconds: 60",
            "terminationGracePeriodSeconds: 60\n      volumes: [{ name: users, secret: { secretName: users } }]",
        ),
        replace("# variables of connect", "volumeMounts: [{ name: users, mountPath: /users }]"),
        replace("httpGet: { path: /health, port: 8083 }", "tcpSocket: { port: 8083 }"),
    ];
    check(
        PLATFORM,
        [
            (
                "from 8.0 on",
                &[
                    set("connect", "CONNECT_PRODUCER_INTERCEPTOR_CLASSES", interceptor),
                    replace("connect:7.9.2", "connect:8.0.0"),
                ],
                &[replace("connect:8.0.0", "connect:7.9.2")],
            ),
            (
                "ignores addresses with",
                &[replace("\"kafka:9092\"", "SSL://kafka:9092")],
                &[replace("SSL://", "PLAINTEXT://")],
            ),
            (
                "a group of workers has 3 members",
                &[kafka("GROUP_MAX_SIZE", "2"), replace("replicas: 2", "replicas: 3")],
                &[replace("'2'", "'4'")],
            ),
            (
                "where Connect does not look",
                &[replace("cp-kafka-connect:7.9.2", install), set("connect", "CONNECT_PLUGIN_PATH", "/usr/share/java")],
                &[replace("/usr/share/java", "/usr/share/java,/usr/share/confluent-hub-components")],
            ),
            ("has no file with users", &[basic], &users),
        ],
    );
}

#[test]
fn containers_of_compose() {
    let more = |line: &str| replace("KAFKA_BROKER_RACK: east", &format!("KAFKA_BROKER_RACK: east\n      {line}"));
    let second = "  second:
    image: confluentinc/cp-schema-registry:7.9.2
    depends_on: { east: { condition: service_healthy }, west: { condition: service_started } }
    environment: { <<: *registry, SCHEMA_REGISTRY_HOST_NAME: localhost }";
    let registries = [
        replace("environment:\n      SCHEMA_REGISTRY_HOST", "environment: &registry\n      SCHEMA_REGISTRY_HOST"),
        replace("password=\"elm\";", &format!("password=\"elm\";\n{second}")),
    ];
    let ksql = "services:
  ksql:
    image: confluentinc/cp-ksqldb-server:7.9.2
    depends_on: [east]
    environment: { KSQL_BOOTSTRAP_SERVERS: 'west:9095' }";
    let transactions = [
        replace("services:", ksql),
        replace("INSIDE://:9092\n", "INSIDE://:9092,OUTSIDE://:9095\n"),
        replace("INSIDE://west:9092", "INSIDE://west:9092,OUTSIDE://west:9095"),
    ];
    check(
        COMPOSE,
        [
            ("has the id 1 too", &[replace("BROKER_ID: 2", "BROKER_ID: 01")], &[replace("ID: 01", "ID: 2")]),
            ("ZOOKEEPER_MAX_SESION_TIMEOUT", &[replace("MAX_SESSION", "MAX_SESION")], &[replace("SESION", "SESSION")]),
            (
                "password for the user of the brokers",
                &[replace("password=\"oak\"", "password=\"ash\"")],
                &[replace("node=\"oak\"", "node=\"ash\"")],
            ),
            (
                "their own listener is not published",
                &[replace("9094:9094", "9092:9092")],
                &[replace("9092:9092", "9094:9094")],
            ),
            (
                "another path in the same ZooKeeper",
                &[replace("RACK: west", "RACK: west\n      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181/shop")],
                &[replace("2181\n      KAFKA_ZOO", "2181/shop\n      KAFKA_ZOO")],
            ),
            ("passes requests for this server on", &registries, &[replace("NAME: localhost", "NAME: second")]),
            (
                "transactions need 3 brokers",
                &transactions,
                &[
                    more("KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 2"),
                    more("KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1"),
                ],
            ),
        ],
    );
}

#[test]
fn connectors() {
    let worker = |property: &str| replace("config: { value.", &format!("config: {{ {property}, value."));
    let provider = worker(
        "config.providers: env, \
        config.providers.env.class: org.apache.kafka.common.config.provider.EnvVarConfigProvider",
    );
    let variable = at("workers", "template: { connectContainer: { env: [{ name: DB_USER, value: shop }] } }");
    let image = [
        provider,
        replace("image: registry.example.com/connect:1.0", "build: {}"),
        at("source", "database.user: ${env:DB_USER}"),
    ];
    check(
        OPERATORS,
        [
            (
                "creates no topics without",
                &[at("source", "topic.creation.default.partitions: 3")],
                &[at("source", "topic.creation.default.replication.factor: 3")],
            ),
            (
                "does not get",
                &[at("sink", "consumer.max.poll.records: 100")],
                &[replace("consumer.max", "consumer.override.max")],
            ),
            (
                "takes the converter of the worker",
                &[at("sink", "value.converter.schemas.enable: true")],
                &[at("sink", "value.converter: org.apache.kafka.connect.json.JsonConverter")],
            ),
            (
                "policy for overrides",
                &[
                    worker("connector.client.config.override.policy: None"),
                    at("sink", "consumer.override.max.poll.records: 100"),
                ],
                &[replace("None", "All")],
            ),
            (
                "which is that of the workers",
                &[worker("group.id: connect-archive")],
                &[at("sink", "consumer.override.group.id: archive")],
            ),
            ("has no variable", &image, &[variable]),
        ],
    );
}

#[test]
fn a_connector_with_a_client_of_its_own() {
    let connector = "apiVersion: platform.confluent.io/v1beta1
kind: Connector
metadata: { name: archive, namespace: shop }
spec:
  class: io.confluent.connect.http.HttpSinkConnector
  connectClusterRef: { name: workers }
  configs: { topics: orders, confluent.topic.bootstrap.servers: 'kafka:9092' }
---
apiVersion: platform.confluent.io/v1beta1
kind: Connect
metadata: { name: workers, namespace: shop }
spec:
  image: { application: 'registry.example.com/connect:1.0' }
  dependencies: { kafka: { bootstrapEndpoint: 'kafka:9092' } }
";
    let bare = replace("registry.example.com/connect:1.0", "confluentinc/cp-server-connect:7.9.2");
    let login = replace("topics: orders", "topics: orders, confluent.topic.security.protocol: SASL_PLAINTEXT");
    check(
        &format!("{PLATFORM}---\n{connector}"),
        [
            ("the connector's own client", &[replace("servers: 'kafka:9092'", "servers: 'kafka:9094'")], &[login]),
            (
                "the image of workers has no",
                &[bare],
                &[replace("  image: { app", "  build: { type: onDemand }\n  image: { app")],
            ),
        ],
    );
}

#[test]
fn topics_and_clusters_of_operators() {
    let topic = |config: &str| replace("config: {} }", &format!("config: {{ {config} }} }}"));
    let brokers = |config: &str| replace("config: { default.", &format!("config: {{ {config}, default."));
    let twice = "apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: { name: more, namespace: shop, labels: { strimzi.io/cluster: shop } }
spec: { topicName: cdc.public.orders }
---
# Clusters";
    let zookeeper = replace(
        "kRaftController: { clusterRef: { name: quorum } }",
        "zookeeper: { endpoint: 'zookeeper.example.com:2181' }",
    );
    check(
        OPERATORS,
        [
            (
                "only compacted",
                &[topic("cleanup.policy: compact, retention.ms: 86400000")],
                &[replace("compact,", "'compact,delete',")],
            ),
            (
                "each partition may grow",
                &[topic("retention.bytes: 200000000000")],
                &[replace("200000000000", "2000000000")],
            ),
            (
                "loses its offsets",
                &[
                    brokers("offsets.retention.minutes: 2880, log.retention.hours: 24"),
                    topic("retention.ms: 604800000"),
                ],
                &[replace("2880", "20160")],
            ),
            (
                "another resource describes",
                &[replace("# Clusters", twice)],
                &[replace("topicName: cdc.public.orders", "topicName: bills")],
            ),
            (
                "has no internal listener on port",
                &[replace("bootstrap:9093", "bootstrap:9092")],
                &[replace("port: 9093", "port: 9092")],
            ),
            (
                "and this client does not",
                &[replace("  tls: { trusted", "  # { trusted")],
                &[replace("  # { trusted", "  tls: { trusted")],
            ),
            (
                "8.0 has no ZooKeeper",
                &[zookeeper, replace("server:7.9.2", "server:8.0.0")],
                &[replace("server:8.0.0", "server:7.9.2")],
            ),
        ],
    );
}

#[test]
fn a_broker_without_a_stateful_set() {
    let broker = "apiVersion: apps/v1
kind: Deployment
metadata: { name: broker }
spec:
  selector: { matchLabels: { app: broker } }
  template:
    metadata: { labels: { app: broker } }
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        env:
        - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
        - { name: KAFKA_NODE_ID, value: '2' }
        - { name: KAFKA_PROCESS_ROLES, value: broker }
        - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@quorum.example.com:9093' }
        - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER }
        - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: '1' }
        - { name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092' }
        - { name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://broker.example.com:9092' }
";
    let scratch = [
        replace(
            "      containers:",
            "      volumes: [{ name: data, emptyDir: { sizeLimit: 20Gi } }]\n      containers:",
        ),
        replace("        env:", "        volumeMounts: [{ name: data, mountPath: /data }]\n        env:"),
        replace("        env:", "        resources: { limits: { ephemeral-storage: 2Gi } }\n        env:"),
        replace("        env:", "        env:\n        - { name: KAFKA_LOG_DIRS, value: /data/logs }"),
    ];
    let is_evicted = |changes: &[Change]| findings(broker, changes).iter().any(|(_, one)| one.contains("is evicted"));
    assert!(is_evicted(&scratch));
    assert!(!is_evicted(&[&scratch[..], &[replace("storage: 2Gi", "storage: 25Gi")]].concat()));
    check(
        broker,
        [
            (
                "in its own container",
                &[replace("quorum.example.com", "localhost")],
                &[replace("localhost", "quorum.example.com")],
            ),
            (
                "pods of a Deployment",
                &[replace("broker.example.com", "$(POD)")],
                &[replace("metadata.name", "status.podIP")],
            ),
        ],
    );
}
