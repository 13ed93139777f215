//! `cpgen import strimzi`.

use serde_json::json;

use super::platform::{New, refused, source};

fn resource(kind: &str, name: &str, spec: &str) -> String {
    let label = if kind == "KafkaUser" { ", labels: { strimzi.io/cluster: dock }" } else { "" };
    let spec = if kind == "Kafka" { &format!("{spec}, entityOperator: {{ userOperator: {{}} }}") } else { spec };
    format!(
        "---\n{{ apiVersion: kafka.strimzi.io/v1beta2, kind: {kind}, metadata: {{ name: {name}{label} }}, spec: {{ {spec} }} }}\n"
    )
}

fn pool(name: &str, roles: &str, more: &str) -> String {
    resource(
        "KafkaNodePool",
        name,
        &format!("replicas: 3, roles: [{roles}], storage: {{ type: persistent-claim, {more} }}"),
    )
}

fn combined(kafka: &str) -> String {
    resource("Kafka", "dock", &format!("kafka: {{ {kafka} }}")) + &pool("all", "controller, broker", "size: 9Gi")
}

#[test]
fn nodes_listeners_and_properties_are_equal() {
    let new = New::of("strimzi", &source("strimzi"), &[]);
    assert_eq!(new.nodes("harbor-cp-kafka"), "4: 70Gi fast, 900Gi");
    assert_eq!(new.nodes("harbor-cp-kraft"), "5: 7Gi");
    assert_eq!(new.values["platform"]["version"], "8.1.0");
    for section in ["kafka", "kraft"] {
        assert_eq!(new.values[section]["heap"], "3Gi");
        assert_eq!(new.values[section]["resources"]["requests"], json!({ "memory": "6Gi", "cpu": "500m" }));
    }
    new.runs_with(
        "harbor-cp-kafka",
        &[
            "listener.security.protocol.map=REPLICATION:SSL,CRANES:SASL_SSL,SHIPS:SSL,CONTROLLER:SSL",
            "listener.name.replication.ssl.client.auth=required",
            "listener.name.ships.ssl.client.auth=required",
            "listener.name.cranes.sasl.enabled.mechanisms=SCRAM-SHA-512",
            "super.users=User:cpgen-node;User:CN=harbor-cp-kafka;User:CN=pilot",
            "log.retention.hours=36",
            "auto.create.topics.enable=true",
        ],
    );
    let ingress = &new.values["kafka"]["listeners"]["ships"]["expose"]["ingress"];
    assert_eq!([&ingress["host"], &ingress["class"]], ["k{id}.port1.example.com", "edge"]);
    assert_eq!(new.values["kafka"]["logging"], json!({ "level": "WARN", "loggers": { "kafka.log": "DEBUG" } }));
    new.is_open("deleteClaim", "deletes the old PVCs");
}

#[test]
fn topics_users_and_connectors_are_equal() {
    let new = New::of("strimzi", &source("strimzi"), &[]);
    let topic = json!({ "partitions": 9, "replicas": 3, "config": { "cleanup.policy": "compact" } });
    assert_eq!(new.values["topics"], json!({ "Ship_Arrivals": topic }));
    let acls = json!([
        { "topicPrefix": "Ship_", "operations": ["Read", "Describe"] },
        { "group": "audit", "operations": ["Read"], "host": "192.0.2.7", "type": "deny" },
    ]);
    assert_eq!(new.values["users"]["CN=customs"]["acls"], acls);
    assert_eq!(new.values["users"]["crane"]["quotas"]["producerByteRate"], 4096);
    new.is_open("crane.spec.authentication.type", "harbor-cp-user-crane");
    new.runs_with("harbor-cp-connect", &["group.id=ferries", "offset.storage.topic=connect-cluster-offsets"]);
    let ledger = &new.values["connectors"]["ledger"];
    assert_eq!([&ledger["state"], &ledger["config"]["tasks.max"]], ["paused", "4"]);
    assert_eq!(ledger["configFromSecrets"]["ledger.user"], json!({ "secret": "ledger", "key": "user" }));
    new.is_open("\"ledger.url\"", "from a Secret");
}

#[test]
fn old_resources_keep_zookeeper_or_leave_it_on_request() {
    let kafka = "version: 2.5.0, replicas: 2, storage: { type: ephemeral }, listeners: { plain: {}, tls: {} }";
    let zookeeper = "replicas: 5, storage: { type: persistent-claim, size: 3Gi }";
    let text = resource("Kafka", "dock", &format!("kafka: {{ {kafka} }}, zookeeper: {{ {zookeeper} }}"));
    let new = New::of("strimzi", &text, &[]);
    assert_eq!([new.nodes("dock-cp-kafka"), new.nodes("dock-cp-zookeeper")], ["2: ", "5: 3Gi, 3Gi"]);
    new.runs_with("dock-cp-kafka", &["listener.security.protocol.map=REPLICATION:SSL,PLAIN:PLAINTEXT,TLS:SSL"]);
    new.is_open("version", "The new platform has 7.9.11");
    assert_eq!(New::of("strimzi", &text, &["--upgrade-to", "8.3.0"]).nodes("dock-cp-kraft"), "3: 10Gi");
}

#[test]
fn combined_nodes_need_a_newer_version_and_their_port() {
    let new = New::of("strimzi", &combined("version: 3.7.1, listeners: [{ name: tls, port: 9093, tls: true }]"), &[]);
    new.runs_with("dock-cp-kafka", &["process.roles=broker,controller"]);
    new.is_open("version", "from 7.9");
    new.is_open("(port)", "point clients to 9094");
}

#[test]
fn pools_and_connect_clusters_do_not_inherit_from_each_other() {
    let bootstrap = "bootstrapServers: 'dock-kafka-bootstrap:9092'";
    let text = combined("version: 4.0.0")
        + &pool("wide", "broker", "size: 2Ti, class: slow")
        + &resource(
            "KafkaConnect",
            "a",
            &format!(
                "{bootstrap}, resources: {{ limits: {{ memory: 9Gi }} }}, config: {{ offset.flush.interval.ms: 7 }}"
            ),
        )
        + &resource(
            "KafkaConnect",
            "b",
            &format!("{bootstrap}, groupId: b, configStorageTopic: c, offsetStorageTopic: o, statusStorageTopic: s"),
        );
    let new = New::of("strimzi", &text, &[]);
    assert_eq!([new.nodes("dock-cp-kafka-all"), new.nodes("dock-cp-kafka-wide")], ["3: 9Gi", "3: 2Ti slow"]);
    let limit = |name| &new.workload(name)["template"]["spec"]["containers"][0]["resources"]["limits"]["memory"];
    assert_eq!([limit("dock-cp-connect"), limit("dock-cp-connect-b")], ["9Gi", "2Gi"]);
    let config = super::object(&new.objects, "ConfigMap", "dock-cp-connect-b-config").to_string();
    assert!(!config.contains("offset.flush.interval.ms"), "{config}");
}

#[test]
fn security_that_cpgen_lacks_closes_the_listener() {
    let listeners = "[{ name: sso, port: 9092, authentication: { type: oauth } }, { name: open, port: 9095 }]";
    let acls =
        "[{ resource: { type: topic, name: '*' }, operations: [All] }, { resource: { type: topik }, type: deny }]";
    let text = combined(&format!(
        "version: 4.0.0, listeners: {listeners}, authorization: {{ type: custom, supportsAdminApi: true }}"
    )) + &resource("KafkaUser", "u", &format!("authorization: {{ type: simple, acls: {acls} }}"));
    let new = New::of("strimzi", &text, &[]);
    let protocols = "listener.security.protocol.map=REPLICATION:SSL,SSO:SASL_PLAINTEXT,OPEN:PLAINTEXT,CONTROLLER:SSL";
    new.runs_with("dock-cp-kafka", &[protocols, "listener.name.sso.sasl.enabled.mechanisms=SCRAM-SHA-512"]);
    new.is_open("[0].authentication", "SCRAM-SHA-512");
    new.is_open("kafka.authorization", "refuse everybody else");
    new.is_open("acls", "no ACLs yet");
    assert_eq!(new.values["users"]["u"], json!({}));
}

#[test]
fn one_cluster_is_converted() {
    let text =
        combined("version: 4.0.0") + &resource("Kafka", "pier", "kafka: { replicas: 2 }, zookeeper: { replicas: 1 }");
    assert!(refused("strimzi", &text, &[]).contains("--cluster: `dock`, `pier`"));
    assert_eq!(New::of("strimzi", &text, &["--cluster", "dock", "--name", "x"]).nodes("x-kafka"), "3: 9Gi");
    assert!(refused("strimzi", &resource("Kafka", "dock", "kafka: {}"), &[]).contains("no KafkaNodePool"));
}

#[test]
fn connect_alone_keeps_its_kafka() {
    let spec = "version: 3.9.0, bootstrapServers: 'far.example.com:9093', tls: {}, authentication: { type: plain }";
    let new = New::of("strimzi", &resource("KafkaConnect", "ferry", spec), &[]);
    new.runs_with("ferry-cp-connect", &["bootstrap.servers=far.example.com:9093", "security.protocol=SASL_SSL"]);
}

#[test]
fn what_had_no_effect_gets_none() {
    let kafka = "version: 2.6.0, replicas: 3, authorization: { type: simple, superUsers: ['CN=a, O=b'] }, \
                 listeners: [{ name: tls, port: 9093, authentication: { type: tls } }, { name: open, port: 9092 }]";
    let acls = "[{ resource: { type: group, name: g }, operations: [Write, Read] }, \
                { resource: { type: topic, name: 'a*' }, operations: [All] }]";
    let text = resource("Kafka", "dock", &format!("kafka: {{ {kafka} }}, zookeeper: {{ replicas: 1 }}"))
        + &resource("KafkaUser", "u", &format!("authentication: {{ type: tls }}, authorization: {{ acls: {acls} }}"));
    let new = New::of("strimzi", &text, &[]);
    assert_eq!(new.values["users"]["CN=u"]["acls"], json!([{ "group": "g", "operations": ["Read"] }]));
    assert_eq!(new.values["platform"]["version"], "6.1.0");
    new.runs_with("dock-cp-kafka", &["super.users=User:CN=dock-cp-kafka"]);
    new.is_open("acls", "no effect");
}

#[test]
fn a_damaged_kind_gives_no_other_platform() {
    let text = source("strimzi").replace("kind: Kafka\n", "kind: kafka\n");
    assert!(refused("strimzi", &text, &[]).contains("no valid `kind`"));
}

#[test]
fn connect_does_not_lose_tls_in_silence() {
    let text = combined("listeners: [{ name: open, port: 9092 }, { name: closed, port: 9095, tls: true }]")
        + &resource("KafkaConnect", "a", "bootstrapServers: 'dock-kafka-bootstrap:9095', tls: {}");
    New::of("strimzi", &text, &[]).is_open("spec.tls", "kafka.clientListener");
}
