//! What belongs to others stays: their objects, and their lock.

use serde_json::{Value, json};

use super::lab::{Lab, platform_objects};
use crate::support::memory::World;
use crate::support::platform::{Objects, profiles};

fn lab() -> Lab {
    Lab::new(&[("proxy", json!({ "restProxy": { "enabled": true } })), ("plain", json!({}))])
}

fn object(version: &str, kind: &str, name: &str, labels: &Value) -> Value {
    json!({ "apiVersion": version, "kind": kind, "metadata": { "name": name, "labels": labels } })
}

#[test]
fn the_labels_of_a_platform_get_nothing_deleted() {
    let lab = lab();
    let mut world = lab.installed("proxy");
    let labels = world.get("service/orders-rest-proxy").unwrap()["metadata"]["labels"].clone();
    let others = [
        ("v1", "Service", "exposed"),
        ("v1", "Secret", "login"),
        ("v1", "Namespace", "streaming"),
        ("v1", "PersistentVolume", "volume"),
        ("snapshot.storage.k8s.io/v1", "VolumeSnapshot", "backup"),
    ];
    for (version, kind, name) in others {
        world.store(object(version, kind, name, &labels));
    }
    for line in ["-f plain.yaml", "uninstall orders --delete-pvcs --accept delete-pvc"] {
        let said = lab.ends(&mut world, line, 0, &["complete"]).said;
        assert!(world.get("service/orders-rest-proxy").is_none(), "{said}");
        for (_, kind, name) in others {
            assert!(world.of_kind(kind).any(|object| object["metadata"]["name"] == name), "{kind} is gone: {said}");
        }
    }
}

#[test]
fn an_object_of_the_same_name_is_overwritten_only_if_that_is_accepted() {
    let (lab, mut world) = (lab(), World::default());
    world.store(object("v1", "ConfigMap", "orders-kafka-config", &json!({ "team": "other" })));
    let theirs = world.get("configmap/orders-kafka-config").cloned();
    lab.ends(&mut world, "-f plain.yaml", 1, &["risk[foreign-object]", "configmap/orders-kafka-config"]);
    assert_eq!(world.get("configmap/orders-kafka-config"), theirs.as_ref());
    assert_eq!(platform_objects(&world).count(), 0);
    lab.ends(&mut world, "-f plain.yaml --accept foreign-object", 0, &["complete"]);
    assert_ne!(world.get("configmap/orders-kafka-config"), theirs.as_ref());
}

#[test]
fn the_lock_of_a_killed_run_is_taken_over_after_its_time() {
    let lab = lab();
    let mut world = lab.installed("plain");
    let mut lease = object("coordination.k8s.io/v1", "Lease", "orders-apply", &json!({}));
    lease["spec"] = json!({ "holderIdentity": "a killed run", "leaseDurationSeconds": 30 });
    world.store(lease);
    let run = lab.ends(&mut world, "-f proxy.yaml", 0, &["a killed run has the lock", "complete"]);
    assert!(run.time.as_secs() >= 30, "{:?}", run.time);
    assert!(world.of_kind("Lease").next().is_none());
}

#[test]
fn no_preset_has_a_cluster_wide_object() {
    for profile in profiles() {
        let values = format!("values/{profile}.yaml");
        let objects = Objects::by(&["render", "-f", &values, "-n", "own", "-o", "json"], "").0;
        assert!(objects.len() > 5, "{profile}");
        for object in objects {
            let kind = object["kind"].as_str().unwrap();
            let is_wide = kind.starts_with("Cluster") || kind == "CustomResourceDefinition";
            assert!(!is_wide && object["metadata"]["namespace"] == "own", "{profile}: {kind}");
        }
    }
}

#[test]
fn a_batch_and_a_notice_restart_no_pod() {
    let kafka = json!({ "rollout": { "batch": 2 }, "shutdownNoticeSeconds": 30 });
    let lab =
        Lab::new(&[("old", json!({})), ("new", json!({ "kafka": kafka, "kraft": { "shutdownNoticeSeconds": 30 } }))]);
    let mut world = lab.installed("old");
    let pods = Vec::from_iter(world.of_kind("Pod").cloned());
    let said = lab.ends(&mut world, "-f new.yaml", 0, &["complete"]).said;
    lab.assert_complete(&world, "new", &said);
    assert!(world.of_kind("Pod").eq(&pods) && !said.contains("stages"), "{said}");
}
