//! An import puts into force only what was in force: what the operator or the chart ignores is left out, and named.

use serde_json::{Value, json};

use super::platform::New;

/// Returns a cluster of Strimzi in the namespace `shop`, with more keys in `spec.kafka`.
pub fn strimzi(kafka: &str) -> String {
    let listeners = "listeners: [{ name: tls, port: 9093, type: internal, tls: true, authentication: { type: tls } }],";
    format!(
        "apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {{ name: k, namespace: shop }}
spec:
  kafka: {{ version: 3.9.0, replicas: 3, authorization: {{ type: simple }}, {} {kafka} }}
  zookeeper: {{ replicas: 3 }}
  entityOperator: {{ userOperator: {{}}, topicOperator: {{}} }}
",
        if kafka.contains("listeners:") { "" } else { listeners }
    )
}

fn resource(group: &str, kind: &str, metadata: &str, spec: &str) -> String {
    format!("---\n{{ apiVersion: {group}, kind: {kind}, metadata: {{ {metadata} }}, spec: {{ {spec} }} }}\n")
}

fn of_strimzi(kind: &str, metadata: &str, spec: &str) -> String {
    resource("kafka.strimzi.io/v1beta2", kind, metadata, spec)
}

pub fn of_cfk(kind: &str, metadata: &str, spec: &str) -> String {
    resource("platform.confluent.io/v1beta1", kind, metadata, spec)
}

const MEMBER: &str = "name: a, namespace: shop, labels: { strimzi.io/cluster: k }";
const ALL_RIGHTS: &str = "authentication: { type: tls }, \
                          authorization: { type: simple, acls: [{ resource: { type: topic, name: '*' }, operations: [All] }] }";

#[test]
fn users_and_topics_that_strimzi_does_not_apply_are_left_out() {
    for (kind, section, spec, operator) in [
        ("KafkaUser", "users", ALL_RIGHTS, "userOperator"),
        ("KafkaTopic", "topics", "partitions: 1, replicas: 3, config: { retention.ms: 3600000 }", "topicOperator"),
    ] {
        let import = |cluster: &str, metadata: &str| {
            New::of("strimzi", &format!("{cluster}{}", of_strimzi(kind, metadata, spec)), &[])
        };
        let (cluster, elsewhere) = (strimzi(""), MEMBER.replace("shop", "staging"));
        let on = format!("{operator}: {{}}");
        let watching = cluster.replace(&on, &format!("{operator}: {{ watchedNamespace: staging }}"));
        for (cluster, metadata) in [(&cluster, MEMBER), (&watching, &elsewhere)] {
            assert_eq!(import(cluster, metadata).values[section].as_object().unwrap().len(), 1, "{cluster}");
        }
        let paused = format!("{MEMBER}, annotations: {{ strimzi.io/pause-reconciliation: 'true' }}");
        for (cluster, metadata, reason) in [
            (&cluster, elsewhere.as_str(), "namespace"),
            (&watching, MEMBER, "namespace"),
            (&cluster, "name: a, namespace: shop", "without the label"),
            (&cluster, &MEMBER.replace(": k", ": other"), "another cluster"),
            (&cluster, &paused, "paused"),
            (&cluster.replace(&on, "template: {}"), MEMBER, operator),
        ] {
            let new = import(cluster, metadata);
            assert_eq!(new.values[section], Value::Null, "{metadata}");
            new.is_open(&format!("{kind}/a"), reason);
        }
    }
}

#[test]
fn connectors_that_strimzi_does_not_run_are_left_out() {
    let import = |workers: &str, connector: &str| {
        let connect = of_strimzi("KafkaConnect", workers, "bootstrapServers: 'k-kafka-bootstrap:9093'");
        let connector = of_strimzi("KafkaConnector", connector, "class: a.Source, config: { topic: a }");
        New::of("strimzi", &(strimzi("") + &connect + &connector), &[])
    };
    let workers = "name: k, namespace: shop, annotations: { strimzi.io/use-connector-resources: 'true' }";
    assert!(import(workers, MEMBER).values["connectors"]["a"].is_object());
    let staging = |metadata: &str| metadata.replace("shop", "staging");
    for (workers, connector, reason) in [
        ("name: k, namespace: shop", MEMBER, "use-connector-resources"),
        (workers, &staging(MEMBER), "namespace"),
        (&staging(workers), &staging(MEMBER), "not in the input"),
    ] {
        let new = import(workers, connector);
        assert_eq!(new.values["connectors"], Value::Null, "{workers} {connector}");
        new.is_open("KafkaConnector/a", reason);
    }
}

#[test]
fn properties_that_strimzi_forbids_are_left_out() {
    let config = "config: { ssl.principal.mapping.rules: 'RULE:^CN=(.*)$/$1/', ssl.enabled.protocols: TLSv1.3, \
                  sasl.mechanism.inter.broker.protocol: PLAIN }";
    let new = New::of("strimzi", &strimzi(config), &[]);
    let config = &new.values["kafka"]["config"];
    assert_eq!(config["ssl.enabled.protocols"], "TLSv1.3");
    assert!(!new.values.to_string().contains("RULE:") && !config.to_string().contains("sasl."), "{config}");
    new.is_open("\"ssl.principal.mapping.rules\"", "Strimzi ignores");
}

#[test]
fn a_class_that_the_new_image_lacks_is_open() {
    let config =
        "config: { metric.reporters: com.linkedin.kafka.Reporter, create.topic.policy.class.name: com.example.Policy }";
    let new = New::of("strimzi", &strimzi(config), &[]);
    assert_eq!(new.values["kafka"]["config"]["metric.reporters"], Value::Null);
    new.is_open("\"metric.reporters\"", "has no class");
    // Without the policy, the new brokers would allow more.
    assert_eq!(new.values["kafka"]["config"]["create.topic.policy.class.name"], "com.example.Policy");
    new.is_open("\"create.topic.policy.class.name\"", "has no class");
}

#[test]
fn topics_that_cfk_sends_elsewhere_are_left_out() {
    let import = |metadata: &str, spec: &str, more: &str| {
        let kafka = of_cfk("Kafka", "name: kafka, namespace: shop", "replicas: 3");
        let topic = of_cfk("KafkaTopic", &format!("name: a, {metadata}"), &format!("replicas: 3, {spec}"));
        New::of("cfk", &(kafka + &topic + more), &[])
    };
    for (metadata, spec) in [
        ("namespace: shop", ""),
        ("namespace: team", "kafkaClusterRef: { name: kafka, namespace: shop }"),
        ("namespace: team", "kafkaRest: { endpoint: 'http://kafka.shop.svc.cluster.local:8090' }"),
    ] {
        assert!(import(metadata, spec, "").values["topics"]["a"].is_object(), "{metadata} {spec}");
    }
    let cloud = "kafkaRest: { endpoint: 'https://pkc.cloud.example.com' }";
    let class = of_cfk("KafkaRestClass", "name: cloud, namespace: shop", cloud);
    for (metadata, spec, more) in [
        ("namespace: shop", "kafkaClusterRef: { name: kafka, namespace: staging }", ""),
        ("namespace: shop", cloud, ""),
        ("namespace: shop", "kafkaRestClassRef: { name: cloud }", &class),
        ("namespace: staging", "", ""),
    ] {
        let new = import(metadata, spec, more);
        assert_eq!(new.values["topics"], Value::Null, "{metadata} {spec}");
        new.is_open("KafkaTopic/a", "not imported");
    }
    import("namespace: shop", "kafkaRestClassRef: { name: cloud }", "")
        .is_open("KafkaTopic/a", "KafkaRestClass is not");
}

#[test]
fn users_of_bitnami_keep_a_login_for_scram() {
    let import = |sasl: &str| {
        let values = format!("image: {{ tag: 4.0.0-debian-12-r10 }}\nsasl: {{ client: {{ users: [shop] }}, {sasl} }}");
        New::of("bitnami", &values, &[])
    };
    for sasl in ["", "enabledMechanisms: 'SCRAM-SHA-256,SCRAM-SHA-512'"] {
        let new = import(sasl);
        assert_eq!(new.values["users"]["shop"]["authentication"]["scramSha256"]["secret"], "cp-user-shop");
        new.is_open("sasl.client.users", "lose SCRAM-SHA-512");
    }
    import("").is_open("sasl.client.users", "PLAIN");
    assert_eq!(import("enabledMechanisms: PLAIN").values["users"], Value::Null);
}

#[test]
fn properties_that_bitnami_ignores_are_left_out() {
    for (values, flags, reason) in [
        ("existingConfigmap: mine\nextraConfig: num.partitions=7", &[][..], "existingConfigmap"),
        ("config: num.io.threads=9\nextraConfig: num.partitions=7", &[], "beside `config`"),
        ("extraConfig: num.partitions=7", &["--chart-version", "32.0.0"], "version 32"),
    ] {
        let new = New::of("bitnami", &format!("controller: {{ replicaCount: 3 }}\n{values}"), flags);
        assert_ne!(new.values["kafka"]["config"]["num.partitions"], json!("7"), "{values}");
        new.is_open("extraConfig", reason);
    }
}

#[test]
fn variables_of_bitnami_count_only_without_a_mounted_file() {
    let variable = "extraEnvVars: [{ name: KAFKA_CFG_LOG_RETENTION_MS, value: '1000' }]";
    let import = |chart, values: &str| New::of("bitnami", values, &["--chart-version", chart]);
    assert_eq!(import("20.0.0", variable).values["kafka"]["config"]["log.retention.ms"], "1000");
    for new in [
        import("26.0.0", variable),
        import("26.0.0", &format!("controller: {{ {variable} }}")),
        import("20.0.0", &format!("{variable}\nlogRetentionHours: 1\nconfig: num.partitions=2")),
    ] {
        assert!(!new.values.to_string().contains("log.retention"), "{}", new.values);
        new.is_open("extraEnvVars[0]", "mounts server.properties");
    }
    New::of("bitnami", &super::platform::source("bitnami-live"), &[]).is_open("env[1]", "running broker");
}

#[test]
fn another_authorizer_does_not_become_one_that_allows_everything() {
    const ALLOWS: &str = "allow.everyone.if.no.acl.found";
    let simple = strimzi(&format!("config: {{ {ALLOWS}: true }}"));
    assert_eq!(New::of("strimzi", &simple, &[]).values["kafka"]["authorization"]["allowIfNoAcl"], true);
    let rbac = format!("replicas: 3, authorization: {{ type: rbac }}, configOverrides: {{ server: [{ALLOWS}=true] }}");
    for (importer, text) in [
        ("strimzi", simple.replace("simple", "opa")),
        ("cfk", of_cfk("Kafka", "name: kafka", &rbac)),
        ("bitnami", format!("extraConfig: |\n  authorizer.class.name=com.example.Rules\n  {ALLOWS}=true\n")),
    ] {
        let new = New::of(importer, &text, &[]);
        assert_eq!(new.values["kafka"]["authorization"]["allowIfNoAcl"], Value::Null, "{importer}");
        new.is_open("acl.found\"", "everything to everybody");
    }
}

#[test]
fn users_of_strimzi_gain_no_rights() {
    let new = New::of("strimzi", &strimzi("").replace("simple", "simple, superUsers: ['User:admin', owner]"), &[]);
    assert_eq!(new.values["kafka"]["authorization"]["superUsers"], json!(["CN=k-cp-kafka", "owner"]));
    new.is_open("superUsers", "matches nobody");
    let denial = "[All] }, { type: deny, host: '${OFFICE}', resource: { type: topic, name: a }, operations: [Read] }";
    let user = of_strimzi("KafkaUser", MEMBER, &ALL_RIGHTS.replace("[All] }", denial));
    assert_eq!(New::of("strimzi", &(strimzi("") + &user), &[]).values["users"]["CN=a"]["acls"], Value::Null);
}
