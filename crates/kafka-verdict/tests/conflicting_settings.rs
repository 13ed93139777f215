//! Settings that are right by themselves, and wrong together. Each case is one change of `platform.yaml`.

use kafka_verdict::lint::examine;
use kube_verdict::Source;
use kube_verdict::verdict::Exceptions;

use crate::changes::{COMPOSE, check, check_in, kafka, options, pod, replace, set};

#[test]
fn the_command_line_of_java() {
    let heap = |value: &str| replace("-Xms2g -Xmx2g", value);
    check([
        ("", &[]),
        ("", &[options("-XX:+UnlockExperimentalVMOptions -XX:G1NewSizePercent=20 --add-opens java.base/a=ALL")]),
        ("", &[set("kafka", "KAFKA_JVM_PERFORMANCE_OPTS", "-XX:+UseZGC")]),
        ("", &[heap("-XX:MaxRAMPercentage=60")]),
        ("java-collector", &[options("-XX:+UseParallelGC")]),
        ("java-collector", &[set("connect", "JAVA_TOOL_OPTIONS", "-XX:+UseZGC")]),
        ("java-flag", &[options("-XX:G1NewSizePercent=20")]),
        ("java-flag", &[options("-XX:+ExitOnOutOfMemoryErorr")]),
        ("java-flag", &[options("-XX:ExitOnOutOfMemoryError")]),
        ("java-flag", &[options("-Dname=a b")]),
        ("java-flag", &[options("-Xss64k")]),
        ("java-flag", &[heap("-Xmx2048")]),
        ("java-flag", &[options("-agentlib:jdwp=transport=dt_socket,server=y,suspend=y")]),
        ("heap-size", &[options("-Xmx6g")]),
        ("heap-size", &[options("-Xmx1g")]),
        ("heap-size", &[heap("-Xmx3900m")]),
        ("heap-size", &[heap("-XX:MaxRAMPercentage=95")]),
        ("heap-size", &[heap("-Xmx128m")]),
        ("heap-size", &[heap("-Xmx3300m")]),
        ("", &[heap("-Xmx3g")]),
        ("heap-size", &[options("-XX:MaxMetaspaceSize=16m")]),
        ("heap-size", &[options("-XX:MaxDirectMemorySize=3g")]),
        ("heap-size", &[replace("limits: { memory: 4Gi }", "requests: { memory: 1Gi }")]),
        ("heap-size", &[set("connect", "CONNECT_PRODUCER_BUFFER_MEMORY", "4000000000")]),
        ("ignored-option", &[options("-XX:MaxRAMPercentage=50")]),
        ("ignored-option", &[set("kafka", "KAFKA_LOG4J_OPTS", "-Dlog4j2.configurationFile=/a.yaml")]),
        ("busy-port", &[options("-javaagent:/usr/share/a.jar=9092:/usr/share/a.yaml")]),
    ]);
}

#[test]
fn time_to_start_and_to_stop() {
    let hook = |action: &str| replace("# container of kafka", &format!("lifecycle: {{ preStop: {action} }}"));
    check([
        ("", &[hook("{ sleep: { seconds: 20 } }")]),
        ("short-grace", &[hook("{ sleep: { seconds: 120 } }")]),
        ("short-grace", &[hook("{ exec: { command: [sh, -c, sleep 3m] } }")]),
        ("short-grace", &[replace("Seconds: 60", "Seconds: 5")]),
        ("short-grace", &[replace("GracePeriodSeconds: 120", "GracePeriodSeconds: 30"), replace("100Gi", "2Ti")]),
        ("short-grace", &[set("connect", "CONNECT_TASK_SHUTDOWN_GRACEFUL_TIMEOUT_MS", "90000")]),
        ("lost-signal", &[replace("; exec ", "; ")]),
        ("impatient-probe", &[replace("failureThreshold: 180", "failureThreshold: 3")]),
        ("impatient-probe", &[replace(", initialDelaySeconds: 120", "")]),
        ("impatient-probe", &[replace("initialDelaySeconds: 120", "initialDelaySeconds: 120, failureThreshold: 1")]),
        ("impatient-probe", &[replace("/info", "/healthcheck")]),
        ("probe-path", &[replace("connect:7.9.2", "connect:7.6.0")]),
        ("closed-port", &[replace("port: 8083", "port: 8080")]),
        ("missing-tool", &[hook("{ exec: { command: [kafka-topics.sh] } }")]),
    ]);
}

#[test]
fn retention_and_durability() {
    check([
        ("", &[kafka("LOG_RETENTION_BYTES", "5000000000"), kafka("NUM_PARTITIONS", "6")]),
        ("disk-space", &[kafka("LOG_RETENTION_BYTES", "100000000000")]),
        ("disk-space", &[kafka("LOG_RETENTION_BYTES", "20000000000"), kafka("NUM_PARTITIONS", "12")]),
        ("short-offsets", &[kafka("OFFSETS_RETENTION_MINUTES", "1440")]),
        ("", &[kafka("OFFSETS_RETENTION_MINUTES", "1440"), kafka("LOG_RETENTION_HOURS", "12")]),
        ("no-cleanup", &[kafka("LOG_CLEANER_ENABLE", "false")]),
        ("retention-order", &[kafka("LOG_RETENTION_HOURS", "1"), kafka("LOG_RETENTION_CHECK_INTERVAL_MS", "86400000")]),
        ("retention-order", &[kafka("LOG_RETENTION_MS", "3600000"), kafka("LOG_LOCAL_RETENTION_MS", "7200000")]),
        ("message-size", &[kafka("MESSAGE_MAX_BYTES", "10000000"), kafka("REPLICA_FETCH_MAX_BYTES", "1048576")]),
        ("single-replica", &[replace("REPLICAS, value: \"2\"", "REPLICAS, value: \"1\"")]),
        ("single-replica", &[set("connect", "CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR", "1")]),
        ("single-replica", &[set("registry", "SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR", "1")]),
        ("single-replica", &[replace("- { name: KSQL_KSQL_INTERNAL", "# ")]),
        ("insync-replicas", &[kafka("OFFSETS_TOPIC_REPLICATION_FACTOR", "2")]),
        ("insync-replicas", &[set("connect", "CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR", "2")]),
        ("disk-root", &[replace("data/logs", "data")]),
        (
            "",
            &[
                replace("data/logs", "data"),
                replace("spec: { accessModes", "spec: { storageClassName: xfs, accessModes"),
            ],
        ),
        ("data-on-no-volume", &[replace("value: /state", "value: /tmp/state")]),
        ("data-on-no-volume", &[replace("volumeMounts: [{ name: data,", "x: [{ name: data,")]),
    ]);
}

#[test]
fn servers_against_each_other() {
    let large = || set("connect", "CONNECT_PRODUCER_MAX_REQUEST_SIZE", "1048589");
    let from_elsewhere = |name: &str| {
        let source = "valueFrom: { configMapKeyRef: { name: limits, key: a } }";
        replace("# variables of kafka", &format!("- {{ name: {name}, {source} }}"))
    };
    check([
        ("registry-address", &[replace("http://registry", "https://registry")]),
        ("registry-address closed-port", &[set("registry", "SCHEMA_REGISTRY_LISTENERS", "http://0.0.0.0:8085")]),
        ("client-credentials", &[replace("KSQL_SASL_MECHANISM, value: PLAIN", "KSQL_SASL_MECHANISM, value: GSSAPI")]),
        ("client-credentials", &[replace("- { name: KSQL_SASL_JAAS", "# ")]),
        ("bootstrap-address", &[replace("kafka.shop.svc:9092", "kafka-0.kafka-pods:9093")]),
        ("bootstrap-address", &[replace("name: ksql, namespace: shop", "name: ksql, namespace: apps")]),
        ("bootstrap-address", &[replace("kafka.shop.svc", "kafak.shop.svc")]),
        ("other-namespace", &[replace("namespace: shop", "namespace: other")]),
        ("session-limit", &[set("connect", "CONNECT_CONSUMER_SESSION_TIMEOUT_MS", "3600000")]),
        ("session-limit", &[set("ksql", "KSQL_KSQL_STREAMS_PRODUCER_TRANSACTION_TIMEOUT_MS", "3600000")]),
        ("message-size", &[large()]),
        ("", &[set("connect", "CONNECT_PRODUCER_MAX_REQUEST_SIZE", "1048588")]),
        ("", &[large(), set("kafka", "KAFKA_MESSAGE_MAX_BYTES", "1048589")]),
        ("", &[large(), from_elsewhere("KAFKA_MESSAGE_MAX_BYTES")]),
        (
            "",
            &[
                set("connect", "CONNECT_CONSUMER_SESSION_TIMEOUT_MS", "3600000"),
                from_elsewhere("KAFKA_GROUP_MAX_SESSION_TIMEOUT_MS"),
            ],
        ),
        ("too-few-brokers", &[set("connect", "CONNECT_CUB_KAFKA_MIN_BROKERS", "5")]),
        ("closed-port", &[set("connect", "CONNECT_REST_ADVERTISED_PORT", "8084")]),
        ("topic-name", &[replace("value: configs", "value: my configs")]),
        ("listener-setting", &[set("kafka", "KAFKA_LISTENER_NAME_PLAINTEXT_SASL_ENABLED_MECHANISMS", "PLAIN")]),
        ("listener-setting", &[set("kafka", "KAFKA_LISTENER_NAME_APP_MAX_CONNECTIONS", "5")]),
    ]);
}

#[test]
fn selectors_placement_and_order() {
    let wait = |host: &str| {
        pod(&format!("initContainers: [{{ name: a, command: [sh, -c, 'until nc -z {host} 80; do :; done'] }}]"))
    };
    let later = [
        replace("  replicas: 3\n", "  replicas: 3\n  ordinals: { start: 1 }\n"),
        replace("0@kafka-0.kafka-pods:9093,", "3@kafka-3.kafka-pods:9093,"),
    ];
    check([
        ("", &later),
        ("missing-controller quorum-member", &later[..1]),
        ("service-selector", &[replace("selector: { app: registry }", "selector: { app: schemas }")]),
        ("service-selector", &[replace("selector: { tier: data, app: kafka }", "selector: { tier: data }")]),
        ("closed-port registry-address", &[replace("targetPort: 8081", "targetPort: 8080")]),
        ("pod-address", &[replace("clusterIP: None, ", "")]),
        (
            "eviction-budget",
            &[replace("1, selector: { matchLabels: { app: kafka", "1, selector: { matchLabels: { app: a")],
        ),
        (
            "eviction-budget",
            &[replace(
                "  replicas: 3\n",
                "  replicas: 3\n  updateStrategy: { rollingUpdate: { maxUnavailable: 2 } }\n",
            )],
        ),
        ("unschedulable", &[pod("nodeSelector: { kubernetes.io/hostname: one }")]),
        ("", &[pod("nodeSelector: { topology.kubernetes.io/zone: a }")]),
        ("anti-affinity", &[replace("kubernetes.io/hostname", "kubernetes.io/zone")]),
        ("anti-affinity", &[pod("topologySpreadConstraints: [{ labelSelector: { matchLabels: { app: a } } }]")]),
        ("start-order", &[wait("registry")]),
        ("", &[wait("vault")]),
        ("user-number", &[pod("initContainers: [{ name: a, securityContext: { runAsUser: 0 } }]")]),
        ("", &[pod("initContainers: [{ name: a, securityContext: { runAsUser: 0, runAsNonRoot: false } }]")]),
    ]);
}

#[test]
fn what_an_image_reads() {
    let oauth = |image: &str| {
        let of = |name: &str, value| set("kafka", &format!("KAFKA_LISTENER_NAME_APPS_{name}"), value);
        const HANDLER: &str = "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler";
        [
            replace("cp-kafka:7.9.2", image),
            replace("MECHANISMS, value: PLAIN", "MECHANISMS, value: 'PLAIN,OAUTHBEARER'"),
            of("OAUTHBEARER_SASL_JAAS_CONFIG", "a.Module required;"),
            of("OAUTHBEARER_SASL_SERVER_CALLBACK_HANDLER_CLASS", HANDLER),
            of("SASL_OAUTHBEARER_JWKS_ENDPOINT_URL", "file:/keys"),
            of("SASL_OAUTHBEARER_EXPECTED_ISSUER", "a"),
            of("SASL_OAUTHBEARER_EXPECTED_AUDIENCE", "b"),
        ]
    };
    check([
        ("ignored-variable", &[set("ksql", "KSQL_SERVICE_ID", "shop_")]),
        ("ignored-variable", &[set("registry", "KAFKA_OPTS", "-XX:+ExitOnOutOfMemoryError")]),
        ("ignored-variable", &[set("connect", "OFFSET_FLUSH_INTERVAL_MS", "1000")]),
        (
            "missing-file",
            &[replace("cp-kafka:7.9.2", "cp-kafka:8.1.0"), options("-javaagent:/usr/share/java/cp-base-new/a.jar")],
        ),
        ("image-variable", &[replace("cp-kafka:7.9.2", "cp-kafka:7.3.0")]),
        ("token-validation", &oauth("cp-kafka:8.1.1")),
        ("", &oauth("cp-kafka:8.1.2")),
        ("token-validation", &oauth("cp-kafka:7.9.2")[..3]),
    ]);
}

/// A broker and its controller in Compose, with the broker's list of voters and its published port.
#[test]
fn nodes_in_compose() {
    for (voters, ports, expected) in [
        ("1@controller:9093", "19092:9092", &[][..]),
        ("1@controller:9094", "19092:9092", &["controller-port"]),
        ("3@controller:9093", "19092:9092", &["controller-port"]),
        ("1@controller:9093", "9092:9092", &["advertised-node-port"]),
    ] {
        let text = format!(
            "services:
  controller:
    environment:
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
  broker:
    ports: ['{ports}']
    environment:
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}
      KAFKA_LISTENERS: PLAINTEXT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:19092
"
        );
        let examined = examine(&[Source::new("compose.yaml", text)], &Exceptions::new("cpgen"));
        let found = examined[0].outcomes.iter().flat_map(|outcome| &outcome.found);
        assert_eq!(found.map(|found| found.finding.rule).collect::<Vec<_>>(), expected, "{voters} {ports}");
    }
}

#[test]
fn controllers_and_their_brokers() {
    let first = |script: &str| replace("\"export KAFKA_NODE_ID", &format!("\"{script}; export KAFKA_NODE_ID"));
    check([
        ("session-limit", &[kafka("BROKER_HEARTBEAT_INTERVAL_MS", "10000")]),
        ("session-limit", &[kafka("BROKER_SESSION_TIMEOUT_MS", "1500")]),
        ("", &[kafka("BROKER_HEARTBEAT_INTERVAL_MS", "10000"), kafka("BROKER_SESSION_TIMEOUT_MS", "40000")]),
        ("controller-port", &[replace("0@kafka-0", "1@kafka-0"), replace("1@kafka-1", "0@kafka-1")]),
        ("cluster-id-differs", &[first("export CLUSTER_ID=$(kafka-storage random-uuid)")]),
        ("", &[first("test -f /id || kafka-storage random-uuid > /id")]),
    ]);
}

#[test]
fn limits_that_cannot_be_met() {
    let ready = |port: &str| {
        let probe = format!("readinessProbe: {{ exec: {{ command: [bash, -c, ': </dev/tcp/127.0.0.1/{port}'] }} }}");
        replace("readinessProbe: { tcpSocket: { port: 9092 } }", &probe)
    };
    let topic = |time: &str| {
        let head = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n\
                    metadata: { name: bills, labels: { strimzi.io/cluster: bank } }";
        replace("# A platform", &format!("{head}\nspec: {{ config: {{ retention.ms: {time} }} }}\n---\n# A platform"))
    };
    let small =
        [kafka("LOG_RETENTION_BYTES", "200000000"), kafka("LOG_SEGMENT_BYTES", "2000000000"), replace("100Gi", "2Gi")];
    check([
        ("", &[ready("9094")]),
        ("closed-port", &[ready("9095")]),
        // The worker names this port as that of Schema Registry.
        ("closed-port", &[replace("port: 8083", "port: 8081")]),
        ("retention-unit", &[topic("30")]),
        ("", &[topic("100")]),
        ("segment-size", &small[..2]),
        ("segment-size disk-space", &small),
        ("old-tls", &[set("connect", "CONNECT_PRODUCER_SSL_ENABLED_PROTOCOLS", "TLSv1.1")]),
        ("", &[kafka("SSL_ENABLED_PROTOCOLS", "TLSv1.1,TLSv1.2")]),
    ]);
}

#[test]
fn services_in_compose() {
    let volume = |text: &str| replace("\"west:/var/lib/kafka/data\"", text);
    let part = "{ source: east, target: /var/lib/kafka/data, volume: { subpath: west } }";
    check_in(
        COMPOSE,
        [
            ("", &[]),
            ("closed-port", &[replace("localhost 9092", "localhost 9093")]),
            ("start-order", &[replace("service_started", "service_healthy")]),
            ("listener-address", &[replace("OUTSIDE://:9094", "OUTSIDE://localhost:9094")]),
            ("shared-disk", &[volume("\"east:/var/lib/kafka/data\"")]),
            ("", &[volume(part)]),
            ("data-on-no-volume", &[volume("\"west:/kafka/data\"")]),
            ("missing-rack", &[replace("      KAFKA_BROKER_RACK: east\n", "")]),
            ("session-limit", &[replace("TIMEOUT: 60000", "TIMEOUT: 20000")]),
            ("broker-login", &[replace("user_node=\"oak\"", "user_node=\"ash\"")]),
            ("broker-login", &[replace("user_node=", "user_nodes=")]),
            ("client-credentials", &[replace("password=\"elm\"", "password=\"ash\"")]),
            ("client-credentials", &[replace("username=\"schemas\"", "username=\"registry\"")]),
            ("", &[replace("user_schemas=\"elm\"", "user_schemas=\"${PASSWORD}\"")]),
        ],
    );
}
