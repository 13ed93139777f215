//! The properties of cp-server that follow Confluent's installers.

use serde_json::{Value, json};

use crate::support::platform::{Objects, cpgen, merged};

fn enterprise(values: &Value) -> Value {
    merged(&json!({ "platform": { "edition": "enterprise" } }), values)
}

#[test]
fn controllers_can_log_in_to_the_brokers_only_for_self_balancing() {
    let of_controllers = |config: Value| {
        let objects =
            Objects::of(&enterprise(&json!({ "security": { "mode": "strict" }, "kafka": { "config": config } })));
        format!("{}{}", objects.file("cp-kraft-config", "controller.properties"), objects.pod("cp-kraft")["volumes"])
    };
    let settings = of_controllers(json!({ "ssl.enabled.protocols": "TLSv1.3", "ssl.keystore.type": "JKS" }));
    for expected in [
        "\ninter.broker.listener.name=REPLICATION\n",
        "REPLICATION:SSL",
        "\nlistener.name.replication.ssl.enabled.protocols=TLSv1.3\n",
        "/listener.name.replication.ssl.keystore.",
    ] {
        assert!(settings.contains(expected), "{expected}: {settings}");
    }
    assert!(!settings.contains("\nssl.") && !settings.contains("JKS"), "{settings}");
    assert!(!of_controllers(json!({ "confluent.balancer.enable": false })).contains("REPLICATION"));
}

#[test]
fn the_admin_api_is_off_in_strict_mode_unless_the_values_want_it_and_is_never_open_in_silence() {
    let strict = |config: Value| json!({ "security": { "mode": "strict" }, "kafka": { "config": config } });
    let logins = json!({ "kafka": { "listeners": { "apps": { "port": 9095, "tls": { "secret": "tls", "clientAuth": "required" } } } } });
    let center =
        json!({ "enabled": true, "config": { "confluent.controlcenter.streams.cprest.url": "http://a:8090" } });
    for (values, is_off, warns) in [
        (json!({}), false, false),
        (logins, false, true),
        (strict(json!({})), true, false),
        (strict(json!({ "kafka.rest.enable": true })), false, false),
        (strict(json!({ "kafka.rest.authentication.method": "BASIC" })), false, false),
        (strict(json!({ "kafka.rest.authentication.method": "NONE" })), false, true),
        (strict(json!({ "confluent.http.server.listeners": "http://0.0.0.0:8091" })), false, true),
        (merged(&strict(json!({})), &json!({ "controlCenter": center })), false, true),
    ] {
        let run = cpgen(&["render", "-f", "-", "-o", "json"], &enterprise(&values).to_string());
        let objects = Objects::listed(&run.text);
        let turns_off = |map: &str, file: &str| objects.file(map, file).contains("\nkafka.rest.enable=false\n");
        assert!(turns_off("cp-kraft-config", "controller.properties"));
        assert_eq!(
            (turns_off("cp-kafka-config", "server.properties"), run.messages.contains("open-admin-api")),
            (is_off, warns),
            "{values}"
        );
    }
}
