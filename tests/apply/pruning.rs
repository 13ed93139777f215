//! What cpgen deletes, and what stays.

use serde_json::{Value, json};

use super::lab::{Lab, platform_objects};
use crate::support::binary::project;
use crate::support::memory::{End, Event, Manager, Repeated, World};
use crate::support::platform::merged;
use crate::support::{recorded, sweep};

const PROXY: &str = "deployment.apps/orders-rest-proxy";

fn lab() -> Lab {
    let brokers = |count: u32| json!({ "kafka": { "replicas": count } });
    Lab::new(&[("proxy", json!({ "restProxy": { "enabled": true } })), ("three", brokers(3)), ("five", brokers(5))])
}

fn mark(world: &mut World, name: &str, (map, key, value): (&str, &str, &str)) {
    world.edit(name, |object: &mut Value| object["metadata"][map][key] = value.into());
}

#[test]
fn an_object_with_a_keep_annotation_stays_and_is_named() {
    let lab = lab();
    let start = lab.installed("proxy");
    for keep in [
        ("annotations", "helm.sh/resource-policy", "keep"),
        ("annotations", "argocd.argoproj.io/sync-options", "Validate=false,Prune=false"),
        ("labels", "kustomize.toolkit.fluxcd.io/prune", "disabled"),
    ] {
        let mut world = start.clone();
        mark(&mut world, PROXY, keep);
        let kept = format!("kept, because they are marked not to be deleted: {PROXY}");
        lab.ends(&mut world, "-f three.yaml --accept pruned-in-use", 0, &[&kept, "complete"]);
        assert!(world.get(PROXY).is_some() && world.get("service/orders-rest-proxy").is_none());
        let mut removed = world.clone();
        mark(&mut removed, "persistentvolumeclaim/disk0-orders-kafka-1", keep);
        lab.ends(&mut removed, "uninstall orders --delete-pvcs --accept delete-pvc", 0, &[&kept]);
        let left = Vec::from_iter(removed.objects.keys().map(ToString::to_string));
        assert_eq!(left, [PROXY, "persistentvolumeclaim/disk0-orders-kafka-1"]);
        // Without the mark, it goes.
        mark(&mut world, PROXY, (keep.0, keep.1, ""));
        lab.ends(&mut world, "-f three.yaml", 0, &["prune: "]);
        lab.assert_complete(&world, "three", "");
    }
}

#[test]
fn a_deletion_counts_when_it_is_seen() {
    let lab = lab();
    let mut world = lab.installed("proxy");
    world.undeletable = Some("deployment");
    lab.ends(&mut world, "-f three.yaml", 1, &[&format!("{PROXY} is not being deleted")]);
    world.undeletable = None;
    let said = lab.ends(&mut world, "-f three.yaml", 0, &[&format!("prune: {PROXY}")]).said;
    lab.assert_complete(&world, "three", &said);
}

#[test]
fn a_reinstall_that_leaves_pvcs_without_a_node_is_a_risk() {
    let lab = lab();
    let mut world = lab.installed("five");
    let mut drained = world.clone();
    lab.ends(&mut world, "uninstall orders", 0, &["complete"]);
    lab.ends(&mut world, "-f three.yaml", 1, &["risk[orphaned-pvc]", "disk0-orders-kafka-3, disk0-orders-kafka-4"]);
    assert_eq!(platform_objects(&world).count(), 0);
    lab.ends(&mut world, "-f five.yaml", 0, &["complete"]);

    // The PVCs of drained brokers have no partitions, until these brokers come back.
    for line in ["-f three.yaml", "uninstall orders", "-f three.yaml", "-f five.yaml", "uninstall orders"] {
        lab.ends(&mut drained, line, 0, &["complete"]);
    }
    lab.ends(&mut drained, "-f three.yaml", 1, &["risk[orphaned-pvc]"]);
}

fn with_extra_object() -> Value {
    let object =
        json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "mine" }, "data": { "a": "b" } });
    json!({ "extraObjects": [object] })
}

#[test]
fn an_extra_object_goes_with_its_entry_whoever_has_applied_it() {
    let lab = Lab::new(&[("with", with_extra_object()), ("without", json!({}))]);
    for mut world in [lab.installed("with"), lab.running("with", Manager::ClientSide)] {
        assert!(world.get("configmap/mine").is_some());
        lab.ends(&mut world, "-f without.yaml", 0, &["prune: configmap/mine", "complete"]);
        assert_eq!(world.get("configmap/mine"), None);
    }
}

#[test]
fn the_removal_of_an_extra_object_survives_a_kill_a_second_run_and_a_rollback() {
    let lab = Lab::new(&[("with", with_extra_object()), ("without", json!({}))]);
    let start = lab.installed("with");
    let line = "-f without.yaml";
    let command = lab.command(&format!("{line} --yes"));
    let mut world = start.clone();
    let calm = world.run_with(&*command, End::Never);

    for writes in 1..calm.writes {
        let mut killed = start.clone();
        assert_eq!(lab.run(&mut killed, line, End::AfterWrites(writes)).code, None);
        let said = lab.ends(&mut killed, line, 0, &[]).said;
        lab.assert_complete(&killed, "without", &said);
        assert_eq!(killed.get("configmap/mine"), None, "{said}");
    }

    for moment in (1..calm.moments.len()).step_by(sweep::pick(23, 11, 1)) {
        let mut shared = start.clone();
        let first = shared.run_disturbed(&command, moment, Event::SecondRun(Repeated::new(command.clone()))).said;
        let said = first + &lab.ends(&mut shared, line, 0, &[]).said;
        lab.assert_complete(&shared, "without", &said);
        assert_eq!(shared.get("configmap/mine"), None, "{said}");
    }

    let said = lab.ends(&mut world, "rollback", 0, &["rolling back to revision 1"]).said;
    lab.assert_complete(&world, "with", &said);
    assert_eq!(world.get("configmap/mine").unwrap()["data"]["a"], "b");
}

#[test]
fn a_platform_of_the_last_release_gets_and_loses_an_extra_object_without_a_restart() {
    let released = |name: &str| std::fs::read_to_string(project("tests/releases/5ec1098d/values").join(name)).unwrap();
    let values: Value = serde_yaml::from_str(&released("zookeeper.yaml")).unwrap();
    let lab = Lab::new(&[]);
    lab.folder.write("order.avsc", released("order.avsc"));
    lab.folder.write("without.yaml", values.to_string());
    lab.folder.write("with.yaml", merged(&values, &with_extra_object()).to_string());

    let mut world = World::default();
    world.apply_all(&recorded::objects("5ec1098d", "zookeeper"), Manager::ClientSide);
    world.settle();

    let pod_uids = |world: &World| {
        let pods = ["kafka", "zookeeper"].iter().flat_map(|set| (0..3).map(move |id| format!("pod/legacy-{set}-{id}")));
        Vec::from_iter(pods.map(|pod| world.get(&pod).expect(&pod)["metadata"]["uid"].as_str().unwrap().to_owned()))
    };
    let before = pod_uids(&world);

    for (name, has_object) in [("with", true), ("without", false)] {
        let said = lab.ends(&mut world, &format!("-f {name}.yaml"), 0, &["complete"]).said;
        assert_eq!(world.get("configmap/mine").is_some(), has_object, "{said}");
        assert_eq!(pod_uids(&world), before, "{said}");
    }
}
