//! `cpgen import bitnami`.

use serde_json::json;

use super::platform::{New, refused, source};

fn import(values: &str) -> New {
    New::of("bitnami", values, &[])
}

#[test]
fn the_defaults_of_the_chart_count() {
    let new = import("{}");
    assert_eq!(new.nodes("cp-kafka"), "3: 8Gi");
    let protocols = "listener.security.protocol.map=INTERNAL:SASL_PLAINTEXT,CLIENT:SASL_PLAINTEXT,CONTROLLER:SSL";
    new.runs_with("cp-kafka", &["process.roles=broker,controller", protocols, "auto.create.topics.enable=true"]);
    let old = import("replicaCount: 2");
    assert_eq!([old.nodes("cp-kafka"), old.nodes("cp-zookeeper")], ["2: 8Gi", "1: 8Gi, 8Gi"]);
    let protocols = "listener.security.protocol.map=INTERNAL:PLAINTEXT,CLIENT:PLAINTEXT";
    old.runs_with("cp-kafka", &[protocols, "log.retention.bytes=1073741824", "delete.topic.enable=false"]);
}

#[test]
fn new_values_are_equal() {
    let new = import(
        "global: { defaultStorageClass: slow }
image: { tag: 3.9.0-debian-12-r1 }
controller: { controllerOnly: true, replicaCount: 5, persistence: { size: 2Gi } }
broker:
  replicaCount: 4
  persistence: { size: 60Gi, storageClass: fast }
  extraConfig: num.partitions=6
listeners: { client: { protocol: SASL_SSL }, interbroker: { protocol: SSL }, external: { protocol: SSL } }
sasl: { enabledMechanisms: SCRAM-SHA-512, client: { users: [miller], passwords: [hunter2] } }
extraConfig: |
  authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
  super.users=User:owner
externalAccess: { enabled: true, broker: { service: { type: NodePort, nodePorts: [30100, 30101], domain: mill.example.com } } }
provisioning: { enabled: true, replicationFactor: 3, topics: [{ name: sacks, partitions: 5 }] }
",
    );
    assert_eq!([new.nodes("cp-kafka"), new.nodes("cp-kraft")], ["4: 60Gi fast", "5: 2Gi slow"]);
    new.runs_with(
        "cp-kafka",
        &[
            "listener.security.protocol.map=INTERNAL:SSL,CLIENT:SASL_SSL,EXTERNAL:SSL,CONTROLLER:SSL",
            "listener.name.external.ssl.client.auth=required",
            "listener.name.client.ssl.client.auth=none",
            "listener.name.client.sasl.enabled.mechanisms=SCRAM-SHA-512",
            "super.users=User:cpgen-node;User:CN=cp-kafka;User:owner",
            "num.partitions=6",
        ],
    );
    let ports = json!({ "first": 30100, "advertise": { "host": "mill.example.com" } });
    assert_eq!(new.values["kafka"]["listeners"]["external"]["expose"]["nodePort"], ports);
    assert_eq!(new.values["users"]["miller"]["authentication"]["scramSha512"]["secret"], "cp-user-miller");
    assert_eq!(new.values["topics"]["sacks"], json!({ "partitions": 5, "replicas": 3 }));
}

#[test]
fn combined_nodes_and_brokers_become_pools() {
    let new = import(
        "{ controller: { persistence: { size: 3Gi } }, broker: { replicaCount: 2, extraConfig: num.io.threads=3 } }",
    );
    assert_eq!([new.nodes("cp-kafka-combined"), new.nodes("cp-kafka-brokers")], ["3: 3Gi", "2: 8Gi"]);
    new.runs_with("cp-kafka-brokers", &["process.roles=broker", "num.io.threads=3"]);
}

#[test]
fn old_values_are_equal() {
    let new = import(
        "replicaCount: 3
image: { tag: 2.8.1-debian-10-r2 }
persistence: { enabled: false }
maxMessageBytes: _5000000
authorizerClassName: kafka.security.authorizer.AclAuthorizer
auth: { clientProtocol: mtls, interBrokerProtocol: sasl_tls, tls: { password: hunter2 } }
zookeeper: { replicaCount: 3, persistence: { size: 1Gi }, auth: { client: { enabled: true, clientPassword: hunter2 } } }
",
    );
    assert_eq!([new.nodes("cp-kafka"), new.nodes("cp-zookeeper")], ["3: ", "3: 1Gi, 1Gi"]);
    assert_eq!(new.values["platform"]["version"], "6.2.0");
    new.runs_with(
        "cp-kafka",
        &[
            "listener.security.protocol.map=INTERNAL:SASL_SSL,CLIENT:SSL",
            "listener.name.client.ssl.client.auth=required",
            "allow.everyone.if.no.acl.found=true",
            "super.users=User:cp-kafka;User:admin",
            "message.max.bytes=5000000",
        ],
    );
    new.is_open("zookeeper.auth", "ZooKeeper has no TLS");
}

#[test]
fn the_version_of_the_chart_decides_about_mixed_keys() {
    let mixed = "{ replicaCount: 2, controller: { replicaCount: 5 } }";
    let guessed = import(mixed);
    assert_eq!(guessed.nodes("cp-kafka"), "5: 8Gi");
    guessed.is_open("replicaCount", "--chart-version");
    assert_eq!(New::of("bitnami", mixed, &["--chart-version", "20.0.6"]).nodes("cp-kafka"), "2: 8Gi");
    let source = format!("{{ chart: kafka, targetRevision: 20.0.6, helm: {{ valuesObject: {mixed} }} }}");
    let application = format!(
        "{{ apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {{ name: mill }}, spec: {{ source: {source} }} }}"
    );
    assert_eq!(import(&application).nodes("mill-cp-kafka"), "2: 8Gi");
}

#[test]
fn a_parent_chart_and_own_listeners_are_read() {
    let values =
        "shop: { replicaCount: 9 }\nkafka: { replicaCount: 2, listeners: ['PLAINTEXT://:9092', 'VAULT://:9099'] }";
    let (_, run) = super::platform::run("bitnami", values, &[]);
    let kafka = &super::documents(&run.stdout)[0]["kafka"];
    assert_eq!((run.code, &kafka["replicas"], &kafka["interBrokerListener"]), (0, &json!(2), &json!("plaintext")));
    assert!(
        kafka["listeners"]["vault"]["tls"].is_object() && run.stderr.contains("no such protocol"),
        "{}",
        run.stderr
    );
}

#[test]
fn live_objects_are_equal() {
    let text = source("bitnami-live");
    let new = import(&text);
    assert_eq!(new.nodes("mill-cp-kafka"), "5: 33Gi fast");
    assert_eq!([&new.values["platform"]["version"], &new.values["kafka"]["heap"]], ["8.0.0", "700Mi"]);
    new.runs_with(
        "mill-cp-kafka",
        &[
            "process.roles=broker,controller",
            "listener.security.protocol.map=INTERNAL:SASL_PLAINTEXT,CLIENT:SASL_SSL,CONTROLLER:SSL",
            "listener.name.client.sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256",
            "log.retention.hours=5",
            "num.partitions=7",
        ],
    );
    new.is_open("Service/mill-outside", "set `expose`");
    assert!(refused("bitnami", text.split("---").next().unwrap(), &[]).contains("ConfigMap that is not in the input"));
}

#[test]
fn values_of_another_chart_are_refused() {
    for values in ["{ replicaCount: 2, image: { repository: nginx } }", "colour: green", ""] {
        assert!(refused("bitnami", values, &[]).contains("error[nothing-to-import]"), "{values}");
    }
}

#[test]
fn extra_deploy_is_converted_unless_it_has_template_code_or_data_of_a_secret() {
    let values = "controller: { replicaCount: 3 }
extraDeploy:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: as-map } }
  - \"apiVersion: v1\\nkind: ConfigMap\\nmetadata: { name: as-text }\"
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: '{{ .Release.Name }}' } }
  - { apiVersion: v1, kind: Secret, metadata: { name: a }, stringData: { a: MARKED } }
";
    let folder = crate::support::binary::Folder::new();
    let run = folder.feed(&["import", "bitnami", "-"], values.as_bytes());
    let new: serde_json::Value = serde_yaml::from_str(&run.stdout).expect(&run.stderr);

    let names = Vec::from_iter(new["extraObjects"].as_array().unwrap().iter().map(|one| &one["metadata"]["name"]));
    assert_eq!(names, ["as-map", "as-text"]);
    assert!(
        run.stderr.contains("it has template code") && run.stderr.contains("this Secret has data"),
        "{}",
        run.stderr
    );
    assert!(!(run.stdout + &run.stderr).contains("MARKED"));
}
