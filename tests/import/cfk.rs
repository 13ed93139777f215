//! `cpgen import cfk`.

use serde_json::json;

use super::platform::{New, refused, source};

fn resource(kind: &str, spec: &str) -> String {
    let name = kind.to_lowercase();
    format!(
        "---\n{{ apiVersion: platform.confluent.io/v1beta1, kind: {kind}, metadata: {{ name: {name} }}, spec: {{ {spec} }} }}\n"
    )
}

#[test]
fn brokers_are_equal() {
    let new = New::of("cfk", &source("cfk"), &[]);
    assert_eq!([new.nodes("yard-cp-kafka"), new.nodes("yard-cp-kraft")], ["5: 300Gi fast", "3: 6Gi"]);
    let image = &new.workload("yard-cp-kafka")["template"]["spec"]["containers"][0]["image"];
    assert_eq!(image, "mirror.example.com/confluentinc/cp-server:8.1.0");
    new.runs_with(
        "yard-cp-kafka",
        &[
            "listener.security.protocol.map=REPLICATION:SASL_SSL,INTERNAL:SASL_SSL,EXTERNAL:SSL,DEPOT:SASL_PLAINTEXT,CONTROLLER:SSL",
            "listener.name.internal.sasl.enabled.mechanisms=PLAIN",
            "listener.name.external.ssl.client.auth=required",
            "listener.name.external.ssl.principal.mapping.rules=RULE:^CN=([a-z]+).*$/$1/,DEFAULT",
            "super.users=User:cpgen-node;User:yard-cp-kafka;User:dispatcher",
            "log.retention.hours=11",
        ],
    );
    let listeners = &new.values["kafka"]["listeners"];
    let balancer = json!({ "host": "track{id}.rail.example.com", "bootstrap": "yard.rail.example.com" });
    assert_eq!(listeners["external"]["expose"]["loadBalancer"], balancer);
    let ports = json!({ "first": 30501, "bootstrap": 30500, "advertise": { "host": "nodes.example.com" } });
    assert_eq!(listeners["depot"]["expose"]["nodePort"], ports);
    new.is_open("[0].authentication.type", "SCRAM-SHA-512");
}

#[test]
fn components_keep_their_ids_and_stay_closed() {
    let new = New::of("cfk", &source("cfk"), &[]);
    new.runs_with("yard-cp-schema-registry", &["kafkastore.topic=_schemas_plans_rail", "authentication.method=BASIC"]);
    let json = "value.converter=org.apache.kafka.connect.json.JsonConverter";
    new.runs_with("yard-cp-connect", &["group.id=rail.freight", "offset.storage.topic=rail.freight-offsets", json]);
    new.runs_with("yard-cp-ksql", &["ksql.service.id=rail.board_"]);
    assert_eq!(new.nodes("yard-cp-ksql"), "2: 4Gi");
    assert_eq!([&new.values["controlCenter"]["enabled"], &new.values["restProxy"]["enabled"]], [false, false]);
    new.is_open("tower.spec.authentication", "disabled");
    new.is_open("plans.spec.authentication", "only HTTP Basic");
}

#[test]
fn topics_connectors_and_schemas_are_equal() {
    let values = New::of("cfk", &source("cfk"), &["--folder", "avro"]).values;
    assert_eq!(
        values["topics"]["wagons"],
        json!({ "partitions": 8, "replicas": 4, "config": { "retention.ms": "86400000" } })
    );
    assert_eq!(values["schemas"]["wagons-value"], json!({ "file": "avro/wagons-value.avsc", "compatibility": "FULL" }));
    assert_eq!(
        values["connectors"]["ledger"]["config"]["ledger.password"],
        "${file:/mnt/secrets/ledger/login:password}"
    );
    assert_eq!(values["connect"]["volumes"]["mounted-ledger"]["mountPath"], "/mnt/secrets/ledger");
}

#[test]
fn security_in_overrides_counts() {
    let server = "['listener.security.protocol.map=INTERNAL:SASL_SSL', sasl.enabled.mechanisms=GSSAPI]";
    let spec = format!(
        "replicas: 3, image: {{ application: 'confluentinc/cp-server:7.6.1' }}, configOverrides: {{ server: {server} }}"
    );
    let new = New::of("cfk", &(resource("Kafka", &spec) + &resource("KRaftController", "replicas: 1")), &[]);
    new.runs_with("cp-kafka", &["listener.name.internal.sasl.enabled.mechanisms=SCRAM-SHA-512"]);
    new.is_open("image.application", "The new platform has 7.9.11");
}

#[test]
fn ksql_with_tls_gets_a_listener_without_mtls() {
    let internal = "internal: { tls: { enabled: true }, authentication: { type: mtls } }";
    let text =
        resource("Kafka", &format!("listeners: {{ {internal} }}")) + &resource("KsqlDB", "tls: { secretRef: a }");
    let new = New::of("cfk", &text, &[]);
    new.runs_with("cp-kafka", &["listener.name.internal.ssl.client.auth=required"]);
    new.runs_with("cp-ksql", &["ksql.streams.security.protocol=SASL_SSL"]);
}

#[test]
fn components_alone_keep_their_kafka() {
    let kafka = "bootstrapEndpoint: 'far.example.com:9092', tls: { enabled: true }, authentication: { type: plain }";
    let spec = format!(
        "image: {{ application: 'confluentinc/cp-server-connect:8.0.0' }}, dependencies: {{ kafka: {{ {kafka} }} }}"
    );
    let new = New::of("cfk", &resource("Connect", &spec), &["-n", "rail"]);
    new.runs_with("cp-connect", &["bootstrap.servers=far.example.com:9092", "security.protocol=SASL_SSL"]);
    assert!(refused("cfk", &resource("KafkaTopic", "replicas: 1"), &[]).contains("no Kafka of Confluent's operators"));
}

#[test]
fn values_of_the_first_operator_are_equal() {
    let new = New::of("cfk", &source("operator"), &["-n", "rail"]);
    assert_eq!([new.nodes("yard-cp-kafka"), new.nodes("yard-cp-zookeeper")], ["4: 80Gi slow", "5: 3Gi slow, 2Gi slow"]);
    assert_eq!([&new.values["platform"]["version"], &new.values["kafka"]["heap"]], ["6.1.2", "6Gi"]);
    let protocols =
        "listener.security.protocol.map=REPLICATION:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,EXTERNAL:SASL_SSL";
    new.runs_with("yard-cp-kafka", &[protocols, "super.users=User:yard-cp-kafka;User:guard"]);
    assert_eq!(new.workload("yard-cp-connect")["replicas"], 3);
    assert_eq!([&new.values["ksql"]["enabled"], &new.values["controlCenter"]["enabled"]], [false, false]);
}

#[test]
fn resources_of_the_first_operator_get_a_supported_version() {
    let spec = "image: 'confluentinc/cp-server-operator:5.4.1.0', replicas: 6, options: { acl: true }, \
                resources: { requests: { cpu: 2, storage: [{ name: data0, capacity: 40Gi }] } }";
    let text =
        resource("KafkaCluster", spec).replace("platform.confluent.io/v1beta1", "cluster.confluent.com/v1alpha1");
    let new = New::of("cfk", &text, &[]);
    assert_eq!(new.nodes("kafkacluster-cp-kafka"), "6: 40Gi");
    new.runs_with("kafkacluster-cp-kafka", &["authorizer.class.name=kafka.security.authorizer.AclAuthorizer"]);
    new.is_open("spec.image", "5.4.1, and cpgen begins with 6.0");
}

#[test]
fn a_topic_with_one_replica_stays_writable() {
    let new = New::of("cfk", &(resource("Kafka", "replicas: 3") + &resource("KafkaTopic", "replicas: 1")), &[]);
    let topic = &new.values["topics"]["kafkatopic"];
    assert_eq!([&topic["replicas"], &topic["config"]["min.insync.replicas"]], [&json!(1), &json!("1")]);
}

#[test]
fn an_agent_gets_all_of_its_annotations_or_none() {
    let vault = "vault.hashicorp.com/agent-inject";
    let annotations =
        format!("{vault}: 'true', {vault}-secret-a.jks: kv/a, {vault}-secret-b.jks: kv/b, example.com/team: a");
    let text = resource("Kafka", &format!("replicas: 3, podTemplate: {{ annotations: {{ {annotations} }} }}"));
    let new = New::of("cfk", &text, &[]);
    assert_eq!(new.values["kafka"]["podAnnotations"], json!({ "example.com/team": "a" }));
    assert_eq!(new.report.to_string().matches("all annotations of `vault.hashicorp.com`").count(), 1);
}

#[test]
fn a_proxy_with_tls_on_both_sides_renders_without_a_clash() {
    let tls = "tls: { autoGeneratedCerts: true }";
    let kafka =
        resource("Kafka", &format!("replicas: 3, {tls}, listeners: {{ internal: {{ tls: {{ enabled: true }} }} }}"));
    let to_kafka = "dependencies: { kafka: { bootstrapEndpoint: 'kafka:9071', tls: { enabled: true } } }";
    let (folder, run) =
        super::platform::run("cfk", &(kafka + &resource("KafkaRestProxy", &format!("{tls}, {to_kafka}"))), &[]);
    assert!(run.stdout.contains("restproxy-tls") || run.stdout.contains("rest-proxy-tls"), "{}", run.stdout);
    folder.write("new.yaml", &run.stdout);
    let rendered = folder.run(&["render", "-f", "new.yaml"]);
    assert!(rendered.code == 0 && !rendered.stderr.contains("clashing"), "{}", rendered.stderr);
}
