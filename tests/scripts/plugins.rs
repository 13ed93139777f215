//! Where Connect looks for plugins.

use serde_json::{Value, json};

use super::shared::Running;
use crate::support::platform::Objects;

/// Returns the entries of the first folder of `plugin.path`, in an image with these jars below `/usr/share/java`.
fn scanned(connect: Value, jars: &str) -> String {
    let objects = Objects::of(&json!({ "connect": connect }));
    let running = Running::new(objects.workload("cp-connect"));
    running.mount(&objects);
    jars.split(' ').for_each(|jar| running.pod.0.write(&format!("share/{jar}"), ""));
    let properties = running.run("config/start.sh").unwrap();
    assert_eq!(running.run("config/start.sh").as_ref(), Ok(&properties), "the container has restarted");
    let path = properties.lines().filter_map(|line| line.strip_prefix("plugin.path=")).next_back().unwrap();
    let (first, others) = path.split_once(',').unwrap();
    assert!(others.starts_with("/usr/share/confluent-hub-components"), "{path}");
    running.pod.say(&format!("echo -n $(ls -AL {first})"), &[])
}

#[test]
fn connect_skips_only_folders_whose_scan_would_find_nothing_more() {
    let jars = "kafka/a.jar kafka-serde-tools/a.jar rest-utils/a.jar own/a.jar own.jar .hidden/a.jar";
    assert_eq!(scanned(json!({}), jars), ".hidden kafka-serde-tools own own.jar");
    assert_eq!(scanned(json!({}), "kafka/own/a.jar"), "kafka");
    let jars = "kafka/a.jar rest-utils/own.jar";
    assert_eq!(scanned(json!({ "image": { "repository": "example.com/connect" } }), jars), "cp-base-new rest-utils");
    let config = json!({ "plugin.path": "/usr/share/java,/usr/share/confluent-hub-components" });
    assert_eq!(scanned(json!({ "config": config }), jars), "cp-base-new kafka rest-utils");
}
