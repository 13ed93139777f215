//! The section `mirrors`, and MirrorMaker's connectors in `connectors`. `proof/mirror` runs the documented mirror.

use serde_json::{Value, json};

use crate::support::mirror::{recipes, state};
use crate::support::platform::{Objects, cpgen, merged, mistaken};

const OLD: &str = "mirrors:\n  old:\n    source: { bootstrap: 'old:9092' }\n";

fn values(own: Value) -> Value {
    merged(&json!({ "mirrors": { "old": { "source": { "bootstrap": "old:9092" } } } }), &own)
}

#[test]
fn the_documented_mirror_has_no_findings_and_no_secrets() {
    let folder = recipes();
    assert_eq!(folder.run(&["render", "-f", "standby.yaml"]).stderr, "");
    let state = state(&folder, &["--set", "security.mode=strict"]);
    for kind in ["source", "checkpoint", "heartbeat"] {
        let config = &state["connectors"][format!("mirror-orders-{kind}")]["config"];
        let secret = |property: &str| {
            config[property].as_str().unwrap().trim_start_matches("${cpgen:/etc/cpgen/connector-secrets/")
        };
        assert_eq!(secret("source.cluster.ssl.truststore.certificates"), "orders-login:ca.crt}");
        assert_eq!(secret("source.cluster.sasl.jaas.config"), "orders-login:clients}");
        assert_eq!(secret("target.cluster.sasl.jaas.config"), "standby-logins:connect}");
        assert_eq!(config["replication.factor"], "3");
    }
}

#[test]
fn each_key_reaches_the_connectors() {
    let own = json!({
        "state": "stopped", "topics": ["a", "b[.].*"], "excludedTopics": ["b[.]x"], "groups": ["g"], "excludedGroups": ["h"],
        "schemas": false, "syncTopicConfigs": false, "tasks": 7, "connect": "copy", "config": { "refresh.topics.interval.seconds": 5 },
    });
    let objects = Objects::of(&values(
        json!({ "mirrors": { "old": own }, "connect": { "clusters": { "copy": { "groupId": "a.b" } } } }),
    ));
    let state: Value = serde_json::from_str(objects.file("cp-provisioning-state-0", "state-0.json")).unwrap();
    let connector = &state["connectors"]["mirror-old-source"];
    assert_eq!([&connector["state"], &connector["server"]], ["stopped", "copy"]);
    for (property, end) in [
        ("topics", "a,b[.].*"),
        ("topics.exclude", r"b[.]x,a\.b-(configs|offsets|status),_schemas"),
        ("groups", "g"),
        ("groups.exclude", ",h"),
        ("sync.topic.configs.enabled", "false"),
        ("tasks.max", "7"),
        ("refresh.topics.interval.seconds", "5"),
    ] {
        assert!(
            connector["config"][property].as_str().unwrap().ends_with(end),
            "{property}: {}",
            connector["config"][property]
        );
    }
}

#[test]
fn only_a_running_mirror_makes_the_registry_read_only_and_is_measured() {
    for (state, is_running) in [("running", true), ("stopped", false), ("absent", false)] {
        let own =
            json!({ "mirrors": { "old": { "state": state, "rpoSeconds": 77 } }, "monitoring": { "enabled": true } });
        let objects = Objects::of(&values(own));
        let registry = objects.file("cp-schema-registry-config", "schema-registry.properties");
        assert_eq!(registry.contains("leader.eligibility=false"), is_running);
        assert_eq!(objects.get("PrometheusRule", "cp").to_string().contains("MirrorCopyBehind"), is_running);
        assert!(!is_running || objects.file("cp-mirroring-old-config", "mirror.json").contains(r#""rpoSeconds":77"#));
    }
}

#[test]
fn the_watcher_restarts_a_mirror_on_request() {
    let folder = recipes();
    let restarts =
        |flags: &[&str]| state(&folder, flags)["connectors"]["mirror-orders-source"]["restartOnFailure"].take();
    assert_eq!(
        [restarts(&[]), restarts(&["--set", "mirrors.orders.restartOnFailure=false"])],
        [json!(true), Value::Null]
    );
    let alone = json!({ "mirrors": { "old": { "restartOnFailure": true } }, "provisioning": { "watcher": { "enabled": false } } });
    assert_eq!(helps(alone), ["remove `provisioning.watcher.enabled: false`"]);
    let measured = Objects::of(&values(json!({ "monitoring": { "enabled": true } })));
    assert!(measured.file("cp-mirroring-old-config", "mirror.json").contains(r#""connect":{"url":"http://cp-connect"#));
}

#[test]
fn a_standby_registers_no_schemas() {
    let folder = recipes();
    folder.write("a.avsc", r#""string""#);
    let registered =
        |more: &str| state(&folder, &["--set", &format!("schemas.a.file=a.avsc{more}")])["schemas"].is_object();
    assert!(
        !registered("") && registered(",mirrors.orders.state=stopped") && registered(",mirrors.orders.schemas=false")
    );
}

#[test]
fn mistakes_have_a_place_and_a_fix() {
    for own in ["cp-kafka:9092", "CP-kafka.ns.svc:9092", "a:1, cp-kafka-1.cp-kafka-headless.ns.svc.cluster.local.:9094"]
    {
        mistaken(
            &format!("namespace: ns\nmirrors: {{ old: {{ source: {{ bootstrap: '{own}' }} }} }}"),
            &format!("'{own}"),
            "mirror-loop",
        );
    }
    let other =
        json!({ "namespace": "ns", "mirrors": { "old": { "source": { "bootstrap": "cp-kafka.n.svc:9092" } } } });
    Objects::of(&other);
    mistaken(&format!("{OLD}    topics: [a, '*']"), "'*'", "mirror-pattern");
    mistaken(&format!("{OLD}    groups: ['a,b']"), "'a,b'", "mirror-pattern");
    mistaken(&format!("{OLD}    config: {{ transforms: a }}"), "a }", "derived-property");
    mistaken(&format!("{OLD}    connect: other"), "other", "unknown-connect");
    mistaken(&format!("{OLD}topics: {{ orders: {{}} }}"), "orders", "two-owners");
    mistaken(&format!("{OLD}teams: {{ a: {{ owns: [a.], topics: {{ a.b: {{}} }} }} }}"), "a.b", "two-owners");
    mistaken(
        &format!("{OLD}  new: {{ source: {{ bootstrap: 'new:9092' }}, topics: ['a[.].*'], schemas: false }}"),
        "new",
        "two-owners",
    );
    mistaken(
        "connect: { enabled: false }\nmirrors: { old: { source: { bootstrap: 'old:9092' } } }",
        "old",
        "missing-connect",
    );
    mistaken("mirrors: { old: {} }", "old", "bad-address");
    Objects::of(&values(json!({ "topics": { "orders": {} }, "mirrors": { "old": { "syncTopicConfigs": false } } })));
}

fn source_connector(own: Value) -> Value {
    let objects = Objects::of(&values(own));
    let mut state: Value = serde_json::from_str(objects.file("cp-provisioning-state-0", "state-0.json")).unwrap();
    state["connectors"]["mirror-old-source"]["config"].take()
}

#[test]
fn the_producer_of_the_copies_compresses_and_takes_large_records() {
    let producer = |own: Value| {
        let config = source_connector(own);
        ["max.request.size", "buffer.memory", "compression.type"]
            .map(|key| config[format!("producer.override.{key}")].as_str().unwrap_or("-").to_owned())
    };
    assert_eq!(producer(json!({})), ["33554432", "-", "zstd"]);
    let brokers = json!({ "message.max.bytes": 50_000_000, "replica.fetch.max.bytes": 50_000_000 });
    assert_eq!(producer(json!({ "kafka": { "config": brokers } })), ["50000000", "50000000", "zstd"]);
    let own = json!({ "producer.override.max.request.size": 40_000_000, "producer.override.compression.type": "gzip" });
    assert_eq!(producer(json!({ "mirrors": { "old": { "config": own } } })), ["40000000", "40000000", "gzip"]);
    assert_eq!(producer(json!({ "connect": { "config": { "producer.compression.type": "lz4" } } }))[2], "-");
}

/// Returns the help of each finding.
fn helps(own: Value) -> Vec<String> {
    let run = cpgen(&["render", "-f", "-"], &values(own).to_string());
    assert_eq!(run.code, 0, "{}", run.messages);
    run.messages.lines().filter_map(|line| line.strip_prefix("help: ")).map(str::to_owned).collect()
}

#[test]
fn a_client_setting_that_misses_its_client_gets_the_name_that_reaches_it() {
    let of = |property: &str| helps(json!({ "mirrors": { "old": { "config": { property: 10_485_760 } } } }));
    for prefix in
        ["target.cluster.producer.", "target.producer.", "producer.", "target.producer.override.", "target.", ""]
    {
        assert_eq!(
            of(&format!("{prefix}max.request.size")),
            ["write `producer.override.max.request.size`"],
            "{prefix}"
        );
    }
    for prefix in ["source.cluster.consumer.", "consumer.override."] {
        assert_eq!(of(&format!("{prefix}fetch.max.bytes")), ["write `source.consumer.fetch.max.bytes`"], "{prefix}");
    }
    for right in ["producer.override.max.request.size", "source.consumer.fetch.max.bytes", "consumer.fetch.max.bytes"] {
        assert_eq!(of(right), [""; 0], "{right}");
    }
    let config = json!({ "connector.class": "MirrorSource", "target.producer.max.request.size": 10_485_760 });
    let of_connector = helps(json!({ "connectors": { "copy": { "config": config } } }));
    assert!(of_connector.contains(&"write `producer.override.max.request.size`".to_owned()), "{of_connector:?}");
    assert!(!of_connector.concat().contains("message.max.bytes"), "{of_connector:?}");
}

#[test]
fn workers_that_refuse_overrides_get_none_and_a_warning() {
    let own = json!({ "connect": { "config": { "connector.client.config.override.policy": "None" } } });
    let run = cpgen(&["render", "-f", "-"], &values(own.clone()).to_string());
    assert!(run.messages.contains("mirror-client") && !run.messages.contains("the worker refuses"), "{}", run.messages);
    assert!(helps(own).concat().contains("`producer.max.request.size`"));
}

#[test]
fn a_property_that_keeps_retention_from_the_copies_gets_a_warning() {
    for (property, value) in
        [("forwarding.admin.class", "com.example.Admin"), ("config.properties.exclude", "retention.ms")]
    {
        let helps = helps(json!({ "mirrors": { "old": { "config": { property: value } } } }));
        assert!(helps.len() == 1 && helps[0].contains("retention"), "{helps:?}");
    }
}

#[test]
fn the_values_own_only_the_properties_that_they_name_for_a_copy() {
    let own = json!({
        "mirrors": { "old": { "syncTopicConfigs": false, "excludedTopics": ["local"] } },
        "topics": { "a": { "config": { "retention.ms": 86_400_000, "segment.ms": 3_600_000 } }, "local": { "config": { "retention.ms": -1 } } },
    });
    assert_eq!(source_connector(own.clone())["source.admin.cpgen.listed"], "a:retention.ms");
    let objects = Objects::of(&values(own));
    let state: Value = serde_json::from_str(objects.file("cp-provisioning-state-0", "state-0.json")).unwrap();
    assert_eq!([&state["topics"]["a"]["copy"], &state["topics"]["local"]["copy"]], [&json!(true), &Value::Null]);
    assert!(objects.get("Deployment", "cp-connect").to_string().contains("/etc/cpgen/mirror-admin"));
}

#[test]
fn a_declared_limit_on_timestamps_wins_with_a_warning() {
    let with = |state: &str, kind: &str| {
        json!({
            "mirrors": { "old": { "syncTopicConfigs": false, "state": state } },
            "topics": { "a": { "config": { "message.timestamp.type": kind } } },
        })
    };
    assert_eq!(
        source_connector(with("running", "CreateTime"))["source.admin.cpgen.listed"],
        "a:message.timestamp.type"
    );
    let cases = [("running", "LogAppendTime"), ("running", "CreateTime"), ("stopped", "LogAppendTime")];
    assert_eq!(cases.map(|(state, kind)| helps(with(state, kind)).len()), [1, 0, 0]);
}

#[test]
fn shortening_copies_is_a_risk_once() {
    let folder = recipes();
    folder.write("keeps.yaml", OLD);
    folder.write("shortens.yaml", format!("{OLD}    shortenCopies: true\n"));
    folder.write("later.yaml", format!("{OLD}    shortenCopies: true\n    tasks: 5\n"));
    let diff = |old: &str, new: &str| folder.run(&["diff", old, new, "--fail-on", "risk"]);
    let run = diff("keeps.yaml", "shortens.yaml");
    assert!(run.code == 1 && run.stdout.contains("shorter-retention"), "{}", run.stdout);
    assert_eq!([diff("shortens.yaml", "later.yaml").code, diff("shortens.yaml", "keeps.yaml").code], [0, 0]);
}

/// Returns the properties that the warnings ask for.
fn missing(class: &str, mut config: Value, workers: &Value) -> Vec<String> {
    config["connector.class"] = class.into();
    let values = json!({ "connect": { "config": workers }, "connectors": { "copy": { "config": config } } });
    let run = cpgen(&["render", "-f", "-"], &values.to_string());
    assert_eq!(run.code, 0, "{}", run.messages);
    let fixes = run.messages.lines().filter_map(|line| line.strip_prefix("help: set `")?.split(':').next());
    fixes.map(str::to_owned).collect()
}

#[test]
fn an_inexact_mirror_gets_a_warning_for_each_property() {
    const LEVEL: &str = "source.consumer.isolation.level";
    let (none, bytes) = (json!({}), "org.apache.kafka.connect.converters.ByteArrayConverter");
    let two = json!({ "key.converter": bytes, "value.converter": "ByteArray" });
    let all = json!({ "key.converter": bytes, "value.converter": bytes, "header.converter": bytes });
    assert_eq!(
        missing("org.apache.kafka.connect.mirror.MirrorSourceConnector", two, &none),
        ["header.converter", LEVEL]
    );
    assert_eq!(missing("MirrorCheckpointConnector", json!({}), &none), ["key.converter", "value.converter"]);
    assert!(missing("FileStreamSource", json!({}), &none).is_empty());
    let mut config = json!({ "consumer.isolation.level": "read_committed" });
    assert!(missing("MirrorSource", config.clone(), &all).is_empty());
    config["value.converter"] = "StringConverter".into();
    config[LEVEL] = "read_uncommitted".into();
    assert_eq!(missing("MirrorSource", config, &all), ["value.converter", LEVEL]);
}
