//! Mirrors whose copies differ from the original. `proof/mirror` runs the documented one.

use serde_json::{Value, json};

use crate::support::mirror::recipes;
use crate::support::platform::cpgen;

#[test]
fn the_documented_mirrors_are_exact() {
    for more in [&[][..], &["-f", "backup.yaml"]] {
        let run = recipes().run(&[&["render", "-f", "mirror.yaml"], more].concat());
        assert_eq!((run.code, run.stderr.as_str()), (0, ""));
        assert!(run.stdout.contains("MirrorSourceConnector"));
    }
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
