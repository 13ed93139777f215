//! Reporters and clients that run inside a server.

use serde_json::{Value, json};

use crate::support::platform::{Objects, cpgen, merged};

/// Expects `unwired-client` with these words, and none after the correction.
#[track_caller]
fn is_unwired(values: &Value, words: &str, correction: &Value) {
    let [wrong, right] =
        [values, &merged(values, correction)].map(|values| cpgen(&["render", "-f", "-"], &values.to_string()));
    assert!(
        wrong.code == 0 && wrong.messages.contains("[unwired-client]") && wrong.messages.contains(words),
        "{}",
        wrong.messages
    );
    assert!(right.code == 0 && !right.messages.contains("unwired-client"), "{}", right.messages);
}

#[test]
fn a_list_of_reporters_keeps_jmx() {
    const BOTH: &str = "a.Reporter,org.apache.kafka.common.metrics.JmxReporter";
    for (version, listed, expected) in
        [("8.3.0", "a.Reporter", BOTH), ("8.3.0", BOTH, BOTH), ("7.9.2", "a.Reporter", "a.Reporter")]
    {
        let section = json!({ "config": { "metric.reporters": listed } });
        let kafka = merged(&section, &json!({ "brokers": { "1": section } }));
        let platform = json!({ "version": version, "metadata": "kraft" });
        let objects =
            Objects::of(&json!({ "platform": platform, "kafka": kafka, "kraft": section, "connect": section }));
        let files = objects.of_kind("ConfigMap").filter_map(|map| map["data"].as_object()).flatten();
        let lines = files.flat_map(|(_, text)| text.as_str().unwrap().lines());
        assert_eq!(lines.filter_map(|line| line.strip_prefix("metric.reporters=")).collect::<Vec<_>>(), [expected; 4]);
    }
}

#[test]
fn tiered_storage_needs_a_listener_and_its_credentials() {
    let on = |listener: &str| {
        json!({ "kafka": { "config": {
            "remote.log.storage.system.enable": true,
            "remote.log.storage.manager.class.name": "com.example.Store",
            "remote.log.metadata.manager.listener.name": listener,
        } } })
    };
    is_unwired(&on("PLAINTEXT"), "write `REPLICATION`", &on("REPLICATION"));
    for (listener, missing) in [
        ("INTERNAL", "ssl.truststore.location, sasl.mechanism, sasl.jaas.config"),
        ("REPLICATION", "ssl.truststore.location, ssl.keystore.key"),
    ] {
        let entry = |name| {
            (
                format!("rlmm.config.remote.log.metadata.common.client.{name}"),
                json!({ "secret": "tiering", "key": name }),
            )
        };
        let correction = json!({ "kafka": { "configFromSecrets": missing.split(", ").map(entry).collect::<Value>() } });
        is_unwired(&merged(&on(listener), &json!({ "security": { "mode": "strict" } })), missing, &correction);
    }
}

#[test]
fn a_converter_of_a_connector_needs_the_ca_of_the_registry() {
    const STORE: &str = "/tmp/stores/value.converter.schema.registry.truststore.jks";
    let with = |config: Value| json!({ "namespace": "s", "security": { "mode": "strict" }, "connectors": { "out": { "config": config } } });
    let values = with(json!({
        "connector.class": "FileStreamSink",
        "topics": "a",
        "value.converter": "io.confluent.connect.avro.AvroConverter",
        "value.converter.schema.registry.url": "https://cp-schema-registry.s.svc.cluster.local:8081",
    }));
    is_unwired(&values, STORE, &with(json!({ "value.converter.schema.registry.ssl.truststore.location": STORE })));
    is_unwired(&values, STORE, &with(json!({ "value.converter.schema.registry.url": "https://sr.example.com" })));
}

#[test]
fn a_login_of_the_worker_does_not_reach_its_connectors() {
    let login = |prefix: &str| {
        let config = json!({ format!("{prefix}security.protocol"): "SASL_SSL", format!("{prefix}sasl.mechanism"): "AWS_MSK_IAM" });
        json!({ "connect": { "groupId": "shop", "config": config } })
    };
    let external = json!({ "kafka": { "bootstrap": "msk.example.com:9098", "tls": {} } });
    let values = json!({ "kafka": { "enabled": false }, "ksql": { "enabled": false }, "external": external });
    let only_protocol = json!({ "connect": { "config": { "consumer.security.protocol": "SASL_SSL" } } });
    let mut values = merged(&values, &login(""));
    for (words, correction) in [
        ("its connectors with `SSL`", login("producer.")),
        ("its sink connectors with `SSL`", only_protocol),
        ("without its `sasl.mechanism`", login("consumer.")),
    ] {
        let run = cpgen(&["render", "-f", "-"], &values.to_string());
        assert!(run.code == 0 && run.messages.contains(words), "{}", run.messages);
        values = merged(&values, &correction);
    }
    assert!(!cpgen(&["render", "-f", "-"], &values.to_string()).messages.contains("connector-login"));
}
