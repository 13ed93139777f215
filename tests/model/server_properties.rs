//! Properties and credentials without which a server does not start, or ignores what the values say.

use serde_json::{Value, json};

use crate::support::platform::{Objects, cpgen, merged, refused};

fn https() -> Value {
    json!({ "tls": { "secret": "http", "password": { "secret": "store", "key": "password" } } })
}

/// True if a workload mounts a key of a Secret at a path with this ending.
fn mounts(objects: &Objects, workload: &str, path: &str) -> bool {
    assert!(objects.pod(workload).is_object(), "there is no {workload}");
    objects.pod(workload)["volumes"].to_string().contains(&format!("{path}\""))
}

fn warnings(values: &Value) -> String {
    let run = cpgen(&["render", "-f", "-"], &values.to_string());
    assert_eq!(run.code, 0, "{}", run.messages);
    run.messages
}

#[test]
fn registry_and_proxy_get_the_trust_store_password() {
    let password = "store/password/ssl.truststore.password";
    let objects = Objects::of(&json!({ "schemaRegistry": https(), "restProxy": https(), "ksql": https() }));
    assert!(mounts(&objects, "cp-schema-registry", password) && mounts(&objects, "cp-rest-proxy", password));
    assert!(!mounts(&objects, "cp-ksql", password), "its Kafka clients would inherit it");
    let own = json!({ "configFromSecrets": { "ssl.truststore.location": { "secret": "own", "key": "jks" } } });
    let objects = Objects::of(&json!({ "restProxy": merged(&https(), &own), "ksql": merged(&https(), &own) }));
    assert!(!mounts(&objects, "cp-rest-proxy", password));
    assert_eq!(objects.file("cp-ksql-config", "truststore.sh"), "");
}

#[test]
fn clients_of_ksqldb_without_a_ca_keep_those_of_java() {
    let objects = Objects::of(&json!({
        "ksql": https(),
        "connect": https(),
        "schemaRegistry": { "enabled": false },
        "external": { "schemaRegistry": { "url": "https://registry.example.com" } },
    }));
    assert_eq!(objects.file("cp-ksql-config", "default-ca-clients"), "ksql.schema.registry.\n");
}

#[test]
fn the_job_authenticates_to_ksqldb() {
    let queries = json!({ "inline": "CREATE STREAM a (id INT) WITH (KAFKA_TOPIC='a', VALUE_FORMAT='JSON');" });
    let mut values = json!({ "ksql": { "authentication": { "secret": "users" }, "queries": queries } });
    assert!(warnings(&values).contains("warning[ksql-credentials]"));
    values["ksql"]["authentication"]["clients"] = "job".into();
    let objects = Objects::of(&values);
    assert!(mounts(&objects, "cp-provisioning", "users/job"));
    assert!(objects.of_kind("ConfigMap").any(|map| map["data"].to_string().contains("loginFile")));
    let proxy = json!({ "restProxy": { "authentication": values["ksql"]["authentication"] } });
    assert!(refused(&proxy).contains("no component is a client of REST Proxy"));
}

#[test]
fn queries_of_ksqldb_8_report_to_jmx() {
    let objects = Objects::of(&json!({ "ksql": { "config": { "metric.reporters": "com.example.Own" } } }));
    let line = "\nksql.streams.metric.reporters=com.example.Own,org.apache.kafka.common.metrics.JmxReporter\n";
    assert!(objects.file("cp-ksql-config", "ksql-server.properties").contains(line));
}

fn controller_file(values: &Value) -> String {
    Objects::of(values).file("cp-kraft-config", "controller.properties").to_owned()
}

#[test]
fn controllers_get_the_properties_that_they_enforce() {
    let values = json!({
        "kafka": {
            "config": {
                "delete.topic.enable": false,
                "auto.leader.rebalance.enable": false,
                "group.consumer.max.session.timeout.ms": 90000,
                "group.consumer.assignors": "com.example.Assignor",
                "log.retention.hours": 720,
            },
            "configFromSecrets": { "delegation.token.secret.key": { "secret": "tokens", "key": "key" } },
        },
        "kraft": { "config": { "auto.leader.rebalance.enable": true } },
    });
    let file = controller_file(&values);
    for line in ["delete.topic.enable=false", "auto.leader.rebalance.enable=true", "max.session.timeout.ms=90000"] {
        assert!(file.contains(line), "{line}: {file}");
    }
    assert!(!file.contains("com.example") && !file.contains("log.retention"), "{file}");
    assert!(mounts(&Objects::of(&values), "cp-kraft", "tokens/key/delegation.token.secret.key"));
}

#[test]
fn controllers_accept_tiered_topics() {
    let mut values = json!({ "topics": { "audit": { "config": { "remote.storage.enable": true } } } });
    assert!(warnings(&values).contains("warning[tiered-topic]"));
    values["kafka"] = json!({ "config": {
        "remote.log.storage.system.enable": true,
        "remote.log.storage.manager.class.name": "com.example.Tier",
        "remote.log.storage.manager.class.path": "/opt/tier/*",
        "remote.log.metadata.manager.listener.name": "REPLICATION",
        "log.retention.hours": 720,
    } });
    assert!(!warnings(&values).contains("warning["));
    assert!(controller_file(&values).ends_with("remote.log.storage.system.enable=true\nlog.retention.hours=720\n"));
}

#[test]
fn what_controllers_cannot_inherit_is_a_warning() {
    let provided = json!({
        "delegation.token.secret.key": "${env:EXAMPLE}",
        "config.providers": "env",
        "config.providers.env.class": "org.apache.kafka.common.config.provider.EnvVarConfigProvider",
    });
    for config in [json!({ "alter.config.policy.class.name": "com.EXAMPLE.Policy" }), provided] {
        let values = json!({ "kafka": { "config": config } });
        assert!(warnings(&values).contains("warning[controller-property]"), "{values}");
        assert!(!controller_file(&values).contains("EXAMPLE"), "{values}");
    }
    let external = json!({
        "kafka": { "config": { "delete.topic.enable": false } },
        "kraft": { "enabled": false, "clusterId": "eojffXEiJXlsuG6QB6v77w" },
        "external": { "kraft": { "voters": "100@controller.example.com:9093" } },
    });
    assert!(warnings(&external).contains("set it on the external controllers too"));
}

#[test]
fn nodes_have_what_a_migration_needs() {
    let objects = Objects::of(&json!({
        "platform": { "version": "7.9.2", "edition": "enterprise", "metadata": "migration-copy" },
        "kraft": { "clusterId": "eojffXEiJXlsuG6QB6v77w" },
        "kafka": {
            "listeners": { "replication": { "tls": { "secret": "tls" } } },
            "config": { "ssl.endpoint.identification.algorithm": "" },
            "configFromSecrets": { "password.encoder.secret": { "secret": "encoder", "key": "key" } },
        },
    }));
    for (map, file) in [("cp-kafka-config", "server.properties"), ("cp-kraft-config", "controller.properties")] {
        for line in ["confluent.cluster.link.metadata.topic.enable=true", "ssl.endpoint.identification.algorithm="] {
            assert!(objects.file(map, file).lines().any(|own| own == line), "{file} lacks {line}");
        }
    }
    assert!(mounts(&objects, "cp-kraft", "encoder/key/password.encoder.secret"));
}

#[test]
fn sasl_sessions_end() {
    let file = |values: &Value| Objects::of(values).file("cp-kafka-config", "server.properties").to_owned();
    assert!(!file(&json!({})).contains("reauth"));
    let listener = json!({ "port": 9094, "authentication": { "scramSha512": {} } });
    let mut values = json!({ "kafka": { "listeners": { "apps": listener } } });
    assert!(file(&values).contains("\nconnections.max.reauth.ms=600000\n"));
    values["kafka"]["config"] = json!({ "connections.max.reauth.ms": 0 });
    assert!(file(&values).contains("\nconnections.max.reauth.ms=0\n"));
}

/// Returns the `spec` of the sample Certificate for a Secret.
fn certificate(values: &Value, secret: &str) -> Value {
    let run = cpgen(&["show", "requirements", "-o", "yaml", "-f", "-"], &values.to_string());
    let mut samples = run.text.split("---\n").map(|text| serde_yaml::from_str::<Value>(text).unwrap());
    samples.find(|sample| sample["spec"]["secretName"] == secret).expect(&run.messages)["spec"].clone()
}

#[test]
fn the_sample_certificate_lets_brokers_in() {
    for (users, field, expected) in [
        (["admin", "CN=brokers"], "commonName", "brokers"),
        (["admin", "CN=brokers,O=shop"], "literalSubject", "CN=brokers,O=shop"),
        (["CN=admin", "CN=brokers"], "commonName", "CHANGE-ME"),
    ] {
        let listeners = json!({
            "replication": { "tls": { "secret": "tls", "clientAuth": "required" } },
            "internal": { "tls": { "secret": "tls" }, "authentication": { "plain": { "secret": "users" } } },
        });
        let values = json!({ "kafka": { "listeners": listeners, "authorization": { "superUsers": users } } });
        let spec = certificate(&values, "tls");
        assert_eq!(spec[field], expected);
        assert_eq!(spec["usages"], json!(["digital signature", "key encipherment", "server auth", "client auth"]));
    }
}

#[test]
fn the_sample_certificate_of_connect_has_localhost_and_its_own_password() {
    let other = json!({ "tls": { "secret": "other", "password": { "secret": "a", "key": "b" } } });
    let spec = certificate(&json!({ "connect": https(), "schemaRegistry": other }), "http");
    assert!(spec["dnsNames"].as_array().unwrap().contains(&json!("localhost")));
    assert_eq!(spec["keystores"]["jks"]["passwordSecretRef"]["name"], "store");
}

#[test]
fn flux_substitutes_nothing_in_scripts_and_dashboards() {
    let objects = Objects::of(&json!({ "monitoring": { "enabled": true }, "topics": { "orders": {} } }));
    let is_protected =
        |object: &Value| object["metadata"]["annotations"]["kustomize.toolkit.fluxcd.io/substitute"] == "disabled";
    assert!(is_protected(objects.get("ConfigMap", "cp-kafka-config")));
    // The carried values are the user's text, and always opt out.
    for object in objects.0.iter().filter(|object| object["metadata"]["name"] != "cp-rendered-values") {
        assert_eq!(is_protected(object), object.to_string().contains("${"), "{}", object["metadata"]["name"]);
    }
}
