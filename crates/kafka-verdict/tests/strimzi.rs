//! What Strimzi takes and refuses. Each case is one change.

use crate::changes::{Change, OPERATORS, check_in, replace};

const RULE: &str = "operator-resource";

const MIRROR: &str = "
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker2
metadata: { name: mirror, namespace: shop }
spec:
  connectCluster: new
  clusters:
  - { alias: old, bootstrapServers: 'old.example.com:9092' }
  - { alias: new, bootstrapServers: 'shop-kafka-bootstrap:9093' }
  - { alias: workers, bootstrapServers: 'shop-kafka-bootstrap:9093' }
  mirrors:
  - sourceCluster: old
    targetCluster: new
    topicsPattern: '.*'
    sourceConnector: { config: { replication.factor: 3 } }
    checkpointConnector: { config: {} }
";

fn config(property: &str) -> Change {
    replace("config: { default.", &format!("config: {{ {property}, default."))
}

#[test]
fn properties_that_users_may_set() {
    check_in(
        OPERATORS,
        [
            ("operator-property", &[config("broker.rack: a")]),
            ("", &[config("broker.session.timeout.ms: 18000, broker.heartbeat.interval.ms: 3000")]),
            ("", &[config("controller.socket.timeout.ms: 60000")]),
            ("operator-property", &[config("listener.name.apps-9093.ssl.client.auth: none")]),
            ("", &[config("listener.name.apps-9093.max.connections: 1000")]),
        ],
    );
}

#[test]
fn a_listener_without_authentication_takes_clients_with_certificates() {
    let open = || replace("listeners: [{", "listeners: [{ name: open, port: 9094, type: internal, tls: true }, {");
    let port = || replace("bootstrap:9093", "bootstrap:9094");
    let password = replace("type: tls, certificateAndKey: {}", "type: scram-sha-512");
    check_in(OPERATORS, [("", &[open(), port()]), (RULE, &[open(), port(), password])]);
}

#[test]
fn mirrors() {
    let policy = "replication.policy.class: org.apache.kafka.connect.mirror.IdentityReplicationPolicy";
    let of_source = || replace("{ replication.factor: 3 }", &format!("{{ {policy} }}"));
    let of_checkpoints =
        replace("checkpointConnector: { config: {}", &format!("checkpointConnector: {{ config: {{ {policy} }}"));
    check_in(
        &format!("{OPERATORS}---{MIRROR}"),
        [
            ("", &[]),
            (RULE, &[replace("connectCluster: new", "connectCluster: old")]),
            ("", &[replace("connectCluster: new", "connectCluster: workers")]),
            (RULE, &[replace("'.*'", "'*'")]),
            (RULE, &[of_source()]),
            ("", &[of_source(), of_checkpoints]),
            (RULE, &[replace("{ replication.factor: 3 }", "{ replication.factor: 4 }")]),
        ],
    );
}

#[test]
fn two_connect_clusters_need_their_own_group_and_topics() {
    let connect = |namespace: &str, servers: &str, identity: &str| {
        let object = format!(
            "{{ apiVersion: kafka.strimzi.io/v1, kind: KafkaConnect, metadata: {{ name: {namespace}, namespace: {namespace} }}, \
             spec: {{ bootstrapServers: '{servers}', {identity} }} }}"
        );
        replace("# objects", &format!("---\n{object}\n# objects"))
    };
    let config = "config: { group.id: g, config.storage.topic: c, offset.storage.topic: o, status.storage.topic: s }";
    let fields = "groupId: g, configStorageTopic: c, offsetStorageTopic: o, statusStorageTopic: s";
    let first = |identity| connect("a", "bus:9092", identity);
    let second = |identity| connect("b", "bus.a.svc:9093", identity);
    check_in(
        "# objects",
        [
            ("connect-group", &[first(config), second(config)]),
            ("connect-group", &[first(config), second(fields)]),
            ("connect-group", &[first(""), second("config: { group.id: connect-cluster }")]),
            (RULE, &[first(""), second("config: { group.id: other }")]),
            ("", &[first(""), second(fields)]),
            ("", &[first(config), connect("b", "bus:9092", config)]),
        ],
    );
}

#[test]
fn values_of_properties_are_scalars() {
    check_in(
        &format!("{OPERATORS}---{MIRROR}"),
        [
            (RULE, &[replace("# source", "topic.namespace.map: { shop.orders: orders }")]),
            ("", &[replace("# source", "topic.namespace.map: '{ \"shop.orders\": \"orders\" }'")]),
            (RULE, &[config("ssl.enabled.protocols: [TLSv1.3]")]),
            (RULE, &[replace("{ replication.factor: 3 }", "{ replication: { factor: 3 } }")]),
            ("", &[replace("replicas: 3, config: {}", "replicas: 3, config: { cleanup.policy: [delete] }")]),
        ],
    );
}
