//! Reporters and clients that run inside a server.

use serde_json::{Value, json};

use crate::model::provisioning::parts;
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

fn strict(more: Value) -> Value {
    merged(&json!({ "name": "orders", "namespace": "s", "security": { "mode": "strict" } }), &more)
}

#[test]
fn tiered_storage_connects_as_brokers_do_unless_the_user_wires_it() {
    const CLIENT: &str = "rlmm.config.remote.log.metadata.common.client.";
    let on = |listener: &str| {
        strict(json!({ "kafka": { "config": {
            "remote.log.storage.system.enable": true,
            "remote.log.storage.manager.class.name": "com.example.Store",
            "remote.log.metadata.manager.listener.name": listener,
        } } }))
    };
    for listener in ["PLAINTEXT", "INTERNAL"] {
        is_unwired(&on(listener), "uses `REPLICATION`", &on("REPLICATION"));
        let objects = Objects::of(&on(listener));
        let file = |name| objects.file("orders-kafka-config", name);
        assert!(file("server.properties").contains("manager.listener.name=REPLICATION\n"));
        assert!(file("server.properties").contains(&format!("\n{CLIENT}security.protocol=SSL\n")));
        assert!(file("log4j2.properties").contains("TopicBasedRemoteLogMetadataManager"));
        assert!(
            objects
                .pod("orders-kafka")
                .to_string()
                .contains(&format!("orders-node-tls/tls.key/{CLIENT}ssl.keystore.key"))
        );
    }
    let from_secrets = |names: &str| {
        let entry = |name| (format!("{CLIENT}{name}"), json!({ "secret": "tiering", "key": name }));
        json!({ "kafka": { "configFromSecrets": names.split(", ").map(entry).collect::<Value>() } })
    };
    for (listener, missing) in [("INTERNAL", "sasl.mechanism, sasl.jaas.config"), ("REPLICATION", "ssl.keystore.key")] {
        let half = merged(&on(listener), &from_secrets("ssl.truststore.location"));
        is_unwired(&half, missing, &from_secrets(missing));
        assert!(!Objects::of(&half).file("orders-kafka-config", "server.properties").contains(CLIENT));
    }
}

#[test]
fn a_reporter_needs_the_protocol_of_its_listener() {
    let config = |name: &str, value: &str| json!({ "kafka": { "config": { name: value } } });
    is_unwired(
        &strict(config("own.bootstrap.servers", "localhost:9092")),
        "SASL_SSL",
        &config("own.security.protocol", "SASL_SSL"),
    );
    let listed = strict(config("metric.reporters", "com.linkedin.CruiseControlMetricsReporter"));
    is_unwired(&listed, "cruise.control", &config("cruise.control.metrics.reporter.security.protocol", "SSL"));
}

#[test]
fn a_converter_of_a_connector_gets_the_ca_and_login_of_only_the_platforms_registry() {
    const URL: &str = "value.converter.schema.registry.url";
    let own = json!({ "connector.class": "FileStreamSink", "topics": "a", "value.converter": "io.confluent.connect.avro.AvroConverter" });
    let rendered = |more: &Value| {
        let objects = Objects::of(&strict(json!({ "connectors": { "out": { "config": merged(&own, more) } } })));
        let has_login = objects.pod("orders-connect").to_string().contains("/etc/cpgen/connector-secrets");
        (parts(&objects)[0]["connectors"]["out"]["config"].clone(), has_login)
    };
    let wiring = json!({
        URL: "https://orders-schema-registry.s.svc.cluster.local:8081",
        "value.converter.schema.registry.ssl.truststore.location": "/tmp/stores/value.converter.schema.registry.truststore.jks",
        "value.converter.basic.auth.credentials.source": "USER_INFO",
        "value.converter.basic.auth.user.info": "${cpgen:/etc/cpgen/connector-secrets/orders-schema-registry-users:clients}",
    });
    for more in [json!({}), json!({ URL: wiring[URL] }), json!({ URL: "http://orders-schema-registry:8081" })] {
        assert_eq!(rendered(&more), (merged(&own, &wiring), true), "{more}");
    }
    for more in [
        json!({ URL: "https://orders-schema-registry.example.com" }),
        json!({ "value.converter": "org.apache.kafka.connect.json.JsonConverter" }),
        merged(&wiring, &json!({ "value.converter.basic.auth.user.info": "${file:/own:login}" })),
    ] {
        assert_eq!(rendered(&more), (merged(&own, &more), false), "{more}");
    }
}

const TOKENS: &str = "https://login.example.com/token";

fn external(more: Value) -> Value {
    let kafka = json!({ "bootstrap": "kafka.example.com:9098", "tls": {} });
    merged(
        &json!({ "external": { "kafka": kafka }, "connect": { "groupId": "g" }, "ksql": { "serviceId": "s" }, "topics": { "a": {} } }),
        &more,
    )
}

fn oauth() -> Value {
    json!({ "authentication": { "custom": { "mechanism": "OAUTHBEARER", "secret": "oauth", "tokenUrl": TOKENS } } })
}

#[test]
fn every_client_may_call_its_token_url() {
    let option = format!("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={TOKENS}");
    let allows = |workload: &Value| workload["spec"].to_string().contains(&option);
    let values = external(json!({ "external": { "kafka": oauth() } }));
    let objects = Objects::of(&values);
    assert!(objects.workloads().chain(objects.of_kind("Job")).all(allows));
    assert!(
        objects
            .file("cp-connect-config", "connect-distributed.properties")
            .contains(&format!("\nproducer.sasl.oauthbearer.token.endpoint.url={TOKENS}\n"))
    );
    // There a list would forbid the URLs of connectors.
    assert!(!Objects::of(&merged(&values, &json!({ "platform": { "version": "7.9.2" } }))).workloads().any(allows));

    let source = merged(&oauth(), &json!({ "bootstrap": "east.example.com:9093", "tls": {} }));
    assert!(allows(Objects::of(&json!({ "mirrors": { "east": { "source": source } } })).workload("cp-connect")));
    let by_hand = external(json!({ "provisioning": { "config": { "sasl.oauthbearer.token.endpoint.url": TOKENS } } }));
    assert!(Objects::of(&by_hand).of_kind("Job").any(allows));
    let config = json!({ "connector.class": "a.B", "producer.override.sasl.oauthbearer.token.endpoint.url": TOKENS });
    is_unwired(
        &json!({ "connectors": { "a": { "config": config } } }),
        &option,
        &json!({ "connect": { "jvmOptions": [option] } }),
    );
}

#[test]
fn a_login_of_one_component_does_not_reach_the_others() {
    let values = external(
        json!({ "connect": { "config": { "security.protocol": "SASL_SSL", "sasl.mechanism": "OAUTHBEARER" } } }),
    );
    is_unwired(&values, "ksql, provisioning, restProxy, schemaRegistry", &json!({ "external": { "kafka": oauth() } }));
}

#[test]
fn a_consumer_of_one_rest_proxy_gets_the_host_that_it_asked() {
    assert_eq!(Objects::of(&strict(json!({}))).file("orders-rest-proxy-config", "pod.properties"), "id={pod}\n");
    let several = cpgen(&["render", "-f", "-"], &strict(json!({ "restProxy": { "replicas": 2 } })).to_string());
    assert!(several.code == 0 && several.messages.contains("[exposed-consumers]"), "{}", several.messages);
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
        ("its admin clients with `SSL`", login("admin.")),
    ] {
        let run = cpgen(&["render", "-f", "-"], &values.to_string());
        assert!(run.code == 0 && run.messages.contains(words), "{}", run.messages);
        values = merged(&values, &correction);
    }
    assert!(!cpgen(&["render", "-f", "-"], &values.to_string()).messages.contains("connector-login"));
}
