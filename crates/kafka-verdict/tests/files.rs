//! Configuration is recognised by its content, and read as its server reads it.

use kafka_verdict::lint::examine;
use kube_verdict::Source;
use kube_verdict::source::Severity;
use kube_verdict::verdict::Exceptions;

/// Returns the findings in a file, or else whether it is valid, skipped or of no concern.
fn result(name: &str, text: &str) -> String {
    let examined = examine(&[Source::new(name, text)], &Exceptions::new("cpgen")).remove(0);
    let found = examined.outcomes.iter().flat_map(|outcome| &outcome.found).map(|found| &found.finding);
    let level = |severity| if severity == Severity::Error { "error" } else { "warning" };
    let found: Vec<String> = found.map(|one| format!("{}[{}]", level(one.severity), one.rule)).collect();
    match (examined.valid, examined.skipped) {
        _ if !found.is_empty() => found.join(" "),
        (_, 1..) => "skipped".to_owned(),
        (1.., _) => "valid".to_owned(),
        _ => "other".to_owned(),
    }
}

fn compose(head: &str, more: &str) -> String {
    format!(
        "services:\n  kafka:\n    {head}\n    environment:\n      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181\n      \
         KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092\n      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n      {more}\n"
    )
}

#[test]
fn variables_show_a_broker_in_any_image() {
    for head in [
        "image: confluentinc/cp-enterprise-kafka:6.2.0",
        "image: confluentinc/cp-kafka:5.5.3",
        "image: quay.io/debezium/kafka:3.0",
        "image: wurstmeister/kafka:2.13-2.8.1",
        "image: registry.example.com:5000/our-kafka:1",
        "image: bitnami/kafka:3.7",
        "build: .",
        "restart: always",
    ] {
        assert_eq!(result("compose.yml", &compose(head, "")), "valid", "{head}");
        let wrong = compose(head, "KAFKA_LOG_RETENTION_HOURS: 7d");
        assert_eq!(result("compose.yml", &wrong), "error[property-type]", "{head}");
    }
    let nested = compose("image: confluentinc/cp-kafka:7.9.2", "KAFKA_LOG_RETENTION_MS: ${A:-${B:-7d}}");
    assert_eq!(result("compose.yml", &nested), "error[property-type]");
    let default = compose("image: confluentinc/cp-kafka:7.9.2", "KAFKA_LOG_RETENTION_MS: ${KEEP:-7d}");
    assert_eq!(result("compose.yml", &default), "error[property-type]");
}

#[test]
fn the_version_is_that_of_the_tag() {
    const OLD: &str = "KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.auth.SimpleAclAuthorizer";
    for (image, expected) in [
        ("confluentinc/cp-kafka:5.5.3", "valid"),
        ("confluentinc/cp-kafka:4.1.0", "valid"),
        ("confluentinc/cp-kafka:${TAG:-6.2.0}", "valid"),
        ("wurstmeister/kafka", "valid"),
        ("confluentinc/cp-kafka:${TAG}", "warning[removed-class]"),
        ("confluentinc/cp-kafka:7.0.0", "error[removed-class]"),
    ] {
        assert_eq!(result("compose.yml", &compose(&format!("image: {image}"), OLD)), expected, "{image}");
    }
    let file = "zookeeper.connect=zk:2181\nauthorizer.class.name=kafka.security.auth.SimpleAclAuthorizer\n";
    let examined = examine(&[Source::new("server.properties", file)], &Exceptions::new("cpgen"));
    assert_eq!(result("server.properties", file), "warning[removed-class]");
    assert_eq!(examined[0].outcomes[0].found[0].finding.fix, "write `kafka.security.authorizer.AclAuthorizer`");
}

#[test]
fn only_cp_server_stores_a_license() {
    for (image, expected) in [("cp-enterprise-kafka", "valid"), ("cp-server", "warning[too-few-brokers]")] {
        let text = compose(&format!("image: confluentinc/{image}:6.2.0"), "").replace("zk.example.com", "zk");
        assert_eq!(result("compose.yml", &(text + "  zk: { image: zookeeper }\n")), expected);
    }
}

#[test]
fn values_of_variables_are_read_as_properties() {
    let login = |end: &str| {
        let value = format!("|\n        \\\n        a.PlainLoginModule required \\\n        user_a=\"b\"{end}");
        compose("image: confluentinc/cp-kafka:7.9.2", &format!("KAFKA_SASL_JAAS_CONFIG: {value}"))
    };
    assert_eq!(result("compose.yml", &login(";")), "valid");
    assert_eq!(result("compose.yml", &login("")), "error[login-form]");
}

#[test]
fn bitnami_reads_some_older_names() {
    let with = |variable| result("compose.yml", &compose("image: bitnami/kafka:3.7", variable));
    assert_eq!(with("KAFKA_NUM_PARTITIONS: 3"), "valid");
    assert_eq!(with("KAFKA_MIN_INSYNC_REPLICAS: 1"), "warning[variable-prefix]");
}

#[test]
fn content_counts_more_than_the_name() {
    const KSQL: &str = "bootstrap.servers=k:9092\nksql.service.id=shop_\nlisteners=http://0.0.0.0:8090\n";
    for (name, text, expected) in [
        ("server.properties", KSQL, "valid"),
        ("server.properties", "kafkastore.bootstrap.servers=k:9092\nlisteners=http://0.0.0.0:8081\n", "valid"),
        ("server.properties", "port=80\nname=shop\n", "other"),
        ("proxy.properties", "bootstrap.servers=k:9092\nlisteners=http://0.0.0.0:8082\n", "valid"),
        (
            "proxy.properties",
            "bootstrap.servers=k:9092\nlisteners=http://:8082\nadvertised.listeners=http://a:8082\n",
            "valid",
        ),
        ("more.properties", "num.partitions=x\nnum.io.threads=8\n", "error[property-type]"),
        ("topic.properties", "cleanup.policy=compact\nretention.ms=7d\n", "error[property-type]"),
        ("tls.properties", "ssl.truststore.location=/a.jks\nssl.truststore.type=JKS\n", "valid"),
        ("sink.config", r#"{"connector.class": "FileStreamSink", "topics": "a"}"#, "valid"),
        (".env", "KAFKA_LOG_SEGMENT_BYTES=1G\n", "error[property-type]"),
        (".env", "KAFKA_ADVERTISED_HOST=a\nKAFKA_PORT=9092\n", "other"),
        ("admin.properties", "bootstrap.servers=k:9092\nsecurity.protocol=SASL-SSL\n", "error[property-choice]"),
        ("app.config", "bootstrap.servers=k:9092\nlinger.ms=5s\n", "error[property-type]"),
        ("app.properties", "bootstrap.servers=<address>\nlinger.ms=<time>\n", "valid"),
        (
            "app.properties",
            "bootstrap.servers=k:9092\napplication.id=a\nnum.stream.threads=a\n",
            "error[property-type]",
        ),
        ("stdin", "# a broker\nbroker.id=1\nlog.retention.ms=7d\n", "error[property-type]"),
        ("sink.properties", "name=a\nconnector.class=FileStreamSink\n", "warning[connector-topics]"),
        ("sink.json", r#"{"connector.class": "FileStreamSink", "topics": "a"}"#, "valid"),
    ] {
        assert_eq!(result(name, text), expected, "{name}: {text}");
    }
}

#[test]
fn env_files_are_read_as_compose_reads_them() {
    for (line, expected) in [
        ("KAFKA_NUM_PARTITIONS=3 # one for each broker", "valid"),
        ("KAFKA_NUM_PARTITIONS=\"3\" # one for each broker", "valid"),
        ("KAFKA_NUM_PARTITIONS='3 # three'", "error[property-type]"),
        ("export KAFKA_NUM_PARTITIONS=three", "error[property-type]"),
        ("KAFKA_NUM_PARTITIONS: three", "error[property-type]"),
        ("NOTE=\"a\nKAFKA_NUM_PARTITIONS=three\"", "valid"),
        ("KAFKA_ADVERTISED_LISTENERS=INSIDE://kafka:9092", "valid"),
    ] {
        assert_eq!(result(".env.prod", &format!("\u{feff}export KAFKA_NODE_ID=1\r\n{line}\r\n")), expected, "{line}");
    }
}

#[test]
fn what_java_misreads() {
    const FIRST: &str = "zookeeper.connect=zk:2181\n";
    let wide: Vec<u8> = "\u{feff}".encode_utf16().chain(FIRST.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let variables: String = "KAFKA_NODE_ID=1\n".chars().flat_map(|c| [c, '\0']).collect();
    assert_eq!(result(".env", &variables), "error[file-encoding]");
    for (text, expected) in [
        (String::from_utf8_lossy(&wide).into_owned(), "error[file-encoding]"),
        (format!("\u{feff}{FIRST}"), "warning[file-encoding]"),
        (format!("\u{feff}# größer\n{FIRST}"), "valid"),
        (format!("{FIRST}num.partitions=\u{a0}3\n"), "error[file-encoding]"),
        (format!("{FIRST}log.dirs=C:\\kafka\\logs\n"), "warning[misread-line]"),
        (format!("{FIRST}log.dirs=C:\\\\kafka\n"), "valid"),
        (format!("{FIRST}log.dirs=/a,\\ \n"), "warning[misread-line]"),
        (format!("{FIRST}num.partitions=3 # three\n"), "error[misread-line]"),
        (format!("{FIRST}ssl.key.password=a # b\n"), "valid"),
        (format!("{FIRST}num.partitions=3\n").replace('\n', "\r"), "valid"),
    ] {
        assert_eq!(result("node.properties", &text), expected, "{text:?}");
    }
}

#[test]
fn what_cannot_be_judged_is_skipped() {
    for (name, text, expected) in [
        ("app.yaml", "ids: [${KAFKA_IDS}]\nname: {a", "other"),
        ("kafka.yaml", "{{- if .on }}\nimage: confluentinc/cp-kafka:7.9.2\n{{- end }}\n", "skipped"),
        ("kafka.yaml", "image: confluentinc/cp-kafka:7.9.2\n  env: [\n", "error[yaml-syntax]"),
        ("compose.yaml", "services:\n  a: { image: company/kafka, environment: { MODE: fast } }\n", "skipped"),
        ("compose.yaml", "services:\n  a: { image: \"apache/kafka:4.1.0\", env_file: a.env }\n", "skipped"),
        ("application.conf", "streams {\n  bootstrap.servers=\"k:9092\" # ours\n}\n", "skipped"),
        ("python.properties", "bootstrap.servers=k:9092\nsasl.mechanisms=PLAIN\n", "skipped"),
        ("list.conf", "broker.id=1\nlog.roll.ms=null\nlog.dirs=null\nbroker.rack=null\nlisteners=null\n", "skipped"),
        ("application.properties", "spring.kafka.bootstrap-servers=k:9092\n", "skipped"),
    ] {
        assert_eq!(result(name, text), expected, "{text}");
    }
}

#[test]
fn an_own_key_beats_a_merged_one_in_compose() {
    let services = "x-env: &env
  KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
  KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://a:9092
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  KAFKA_BROKER_ID: 1
services:
  a: { image: 'confluentinc/cp-kafka:7.9.2', environment: *env }
  b:
    image: confluentinc/cp-kafka:7.9.2
    environment:
      KAFKA_BROKER_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://b:9092
      <<: *env
";
    assert_eq!(result("compose.yml", services), "valid");
    assert!(result("compose.yml", &services.replace("      KAFKA_BROKER_ID: 2\n", "")).contains("[same-node-id]"));
}

#[test]
fn a_file_with_only_a_login_is_a_part_of_a_configuration() {
    let login = "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" \
                 password=\"${env:PASSWORD}\";\n";
    assert!(!result("plain-jaas.conf", login).contains("warning"));
    assert_eq!(result("client.properties", &format!("bootstrap.servers=k:9092\n{login}")), "warning[void-property]");
}

#[test]
fn the_source_user_of_mirror_maker_needs_no_group() {
    let user = |first: &str| {
        let acl = |name: &str, operations: &str| {
            format!("{{ resource: {{ type: topic, name: '{name}' }}, operations: [{operations}] }}")
        };
        format!(
            "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaUser\nmetadata: {{ name: a, labels: {{ strimzi.io/cluster: k }} }}\n\
             spec: {{ authentication: {{ type: tls }}, authorization: {{ type: simple, acls: [{}, {}] }} }}\n",
            acl("*", first),
            acl("mm2-offset-syncs.b.internal", "Read")
        )
    };
    assert!(!result("user.yaml", &user("Read, DescribeConfigs")).contains("warning"));
    assert_eq!(result("user.yaml", &user("Read")), "warning[user-rights]");
}

#[test]
fn schema_registry_7_has_no_zookeeper() {
    let registry = |tag: &str| {
        format!(
            "services:\n  registry:\n    image: confluentinc/cp-schema-registry:{tag}\n    environment:\n      \
             SCHEMA_REGISTRY_HOST_NAME: registry\n      SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL: zk.example.com:2181\n"
        )
    };
    assert_eq!(result("compose.yml", &registry("6.2.0")), "valid");
    assert_eq!(result("compose.yml", &registry("7.0.0")), "warning[missing-property]");
}
