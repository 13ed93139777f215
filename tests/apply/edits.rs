//! Edits that replace no PVC, and restart pods once or not at all.

use serde_json::{Value, json};

use super::lab::Lab;
use super::syncing::{Site, acceptance};
use crate::support::memory::{Manager, World, text};
use crate::support::platform::{Objects, at, merged};

fn uids(world: &World) -> Vec<String> {
    let of_nodes = world.of_kind("Pod").filter(|pod| pod["metadata"]["ownerReferences"][0]["kind"] == "StatefulSet");
    of_nodes
        .chain(world.of_kind("PersistentVolumeClaim"))
        .map(|object| text(object, "/metadata/uid").to_owned())
        .collect()
}

fn voters(disk: Value) -> Value {
    at("kraft.storage.metadata", disk)
}

#[test]
fn a_class_can_be_dropped_and_named_as_the_pvcs_have_it() {
    let lab = Lab::new(&[
        ("named", voters(json!({ "class": "standard" }))),
        ("unnamed", json!({})),
        ("other", voters(json!({ "class": "fast" }))),
    ]);
    let mut world = lab.running("named", Manager::ClientSide);
    let before = uids(&world);
    lab.ends(&mut world, "-f unnamed.yaml", 0, &[]);
    for line in ["-f other.yaml --dry-run", "-f other.yaml"] {
        lab.ends(&mut world, line, 1, &["risk[replace-disk]: pvc/metadata-orders-kraft-0"]);
    }
    lab.assert_complete(&world, "unnamed", "");
    lab.ends(&mut world, "-f named.yaml", 0, &[]);
    lab.assert_complete(&world, "named", "");
    assert_eq!(uids(&world), before);
}

#[test]
fn pvcs_take_an_attributes_class_and_keep_it_without_the_key() {
    let with = |class: &'static str| (class, voters(json!({ "attributesClass": class })));
    let lab = Lab::new(&[("none", json!({})), with("silver"), with("gold"), with("infeasible")]);
    let mut world = lab.installed("none");
    let before = uids(&world);
    for (values, code, class) in [
        ("silver", 0, "silver"),
        ("infeasible", 1, "infeasible"),
        ("silver", 0, "silver"),
        ("gold", 0, "gold"),
        ("none", 0, "gold"),
    ] {
        let said = lab.ends(&mut world, &format!("-f {values}.yaml"), code, &[]).said;
        let claim = world.get("persistentvolumeclaim/metadata-orders-kraft-0").unwrap();
        assert_eq!(claim["spec"]["volumeAttributesClassName"], class, "{said}");
    }
    assert_eq!(uids(&world), before);
}

#[test]
fn the_runner_cuts_clients_off_only_with_the_key_of_that_risk() {
    let expose = json!({ "loadBalancer": { "host": "b{id}.example.com" } });
    let mut site = Site::new("flux");
    let data = json!({ "ca.crt": "", "tls.crt": "", "tls.key": "" });
    site.world.apply_all(
        &[json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "own" }, "data": data })],
        Manager::ClientSide,
    );
    site.amend(
        "open",
        "old",
        &at("kafka.listeners.outside", json!({ "port": 9095, "tls": { "secret": "own" }, "expose": expose })),
    );
    site.syncs("open", &[]);
    site.amend("mutual", "open", &at("kafka.listeners.outside.tls.clientAuth", json!("required")));
    let line = site.stops("mutual", &["client-login-"]);
    site.amend("guessed", "mutual", &at("accept.client-login-00000000", json!("any")));
    site.stops("guessed", &["risk[client-login]"]);
    site.amend("accepted", "mutual", &acceptance(&line));
    site.syncs("accepted", &[]);
}

#[test]
fn only_generated_logging_of_nodes_from_8_0_on_changes_without_a_restart() {
    let own_file = |level: &str| json!({ "log4j": format!("monitorInterval=5\nrootLogger.level={level}\n") });
    let levels = json!({ "level": "WARN", "loggers": { "kafka": "DEBUG" } });
    for (version, old, new, restarts) in [
        ("8.0.0", json!({}), &levels, false),
        ("7.9.2", json!({}), &levels, true),
        ("8.0.0", own_file("INFO"), &own_file("WARN"), true),
    ] {
        let platform = at("platform", json!({ "version": version, "metadata": "kraft" }));
        let [old, new] =
            [&old, new].map(|logging| Objects::of(&merged(&platform, &at("defaults.logging", logging.clone()))));
        let differs = |name: &str| old.workload(name) != new.workload(name);
        assert_eq!(["cp-kafka", "cp-kraft", "cp-connect"].map(differs), [restarts, restarts, true], "{version}");
    }
}

#[test]
fn diff_names_no_pod_for_a_log_level() {
    let lab = Lab::new(&[("old", json!({})), ("new", at("kafka.logging.level", json!("DEBUG")))]);
    let report = lab.cpgen("diff old.yaml new.yaml --fail-on risk");
    assert!(report.contains("rootLogger.level=DEBUG") && !report.contains("StatefulSet"), "{report}");
}
