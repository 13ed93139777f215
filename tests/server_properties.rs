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
