//! Whose field is this, and which values ran: hand edits, autoscalers, restores and other tools.

use serde_json::{Value, json};

use super::lab::{Lab, annotate};
use crate::support::memory::{End, Manager, World};
use crate::support::sweep;

const BROKERS: &str = "statefulset.apps/orders-kafka";
const CONNECT: &str = "deployment.apps/orders-connect";
const MODES: [&str; 2] = ["", " --server-side"];

fn installed(lab: &Lab, mode: &str) -> World {
    let mut world = World::default();
    lab.ends(&mut world, &format!("-f old.yaml{mode}"), 0, &[]);
    world
}

/// Sets fields of a workload as this manager.
fn set(world: &mut World, manager: &str, name: &str, spec: Value) {
    let live = world.get(name).unwrap();
    let edit = json!({ "apiVersion": "apps/v1", "kind": live["kind"], "metadata": { "name": live["metadata"]["name"] }, "spec": spec });
    world.apply_all(&[edit], Manager::Update(manager));
    world.settle();
}

fn with_topic(bytes: u32, level: &str) -> Value {
    json!({ "connect": { "enabled": true, "env": { "LEVEL": level } }, "topics": { "a": { "config": { "segment.bytes": bytes << 20 } } } })
}

#[test]
fn a_hand_edit_is_named_and_the_rollback_after_it_is_whole() {
    let lab = Lab::new(&[("old", with_topic(200, "a")), ("new", with_topic(100, "b"))]);
    for mode in MODES {
        let mut world = installed(&lab, mode);
        let container = json!({ "name": "connect", "resources": { "limits": { "memory": "9Gi" } } });
        set(&mut world, "kubectl-set", CONNECT, json!({ "template": { "spec": { "containers": [container] } } }));
        world.edit(CONNECT, |live| drop(live["spec"].as_object_mut().unwrap().shift_remove("minReadySeconds")));
        let by_manager = format!(
            "undo an edit by kubectl-set: {CONNECT} spec.template.spec.containers[connect].resources.limits[memory]"
        );
        let said = lab
            .ends(
                &mut world,
                "-f new.yaml",
                0,
                &[&by_manager, &format!("undo an edit: {CONNECT} spec.minReadySeconds")],
            )
            .said;
        assert_eq!(said.matches("undo an edit").count(), 2, "{said}");
        lab.ends(&mut world, "rollback", 0, &["rolling back to revision 1"]);
        lab.assert_complete(&world, "old", &said);
    }
}

#[test]
fn a_deleted_object_does_not_erase_the_record() {
    let lab = Lab::new(&[("old", with_topic(200, "a")), ("new", with_topic(100, "b"))]);
    let start = installed(&lab, "");
    for name in ["service/orders-connect", "configmap/orders-rendered-values", "configmap/orders-provisioning-state-0"]
    {
        let mut world = start.clone();
        world.objects.remove(&name.parse().unwrap()).unwrap();
        let said = lab.ends(&mut world, "-f new.yaml", 0, &[]).said;
        assert!(!said.contains("record"), "{said}");
        lab.ends(&mut world, "rollback", 0, &["rolling back to revision 1"]);
        lab.assert_complete(&world, "old", &said);
    }
}

#[test]
fn what_another_tool_has_applied_is_a_revision_only_as_a_whole() {
    let files = [
        ("old", with_topic(200, "a")),
        ("level", with_topic(200, "b")),
        ("topic", with_topic(300, "a")),
        ("new", with_topic(100, "c")),
    ];
    let lab = Lab::new(&files);
    let start = installed(&lab, "");
    let after = |other: &str| {
        let mut world = start.clone();
        world.apply_all(&lab.manifests(other), Manager::ClientSide);
        world.settle();
        lab.ends(&mut world, "-f new.yaml", 0, &["planning from the values in the applied manifests"]);
        world
    };
    // The record has the topics that the manifests do not carry.
    let mut world = after("level");
    let mut of_older_cpgen = world.clone();
    assert!(!lab.ends(&mut world, "rollback", 0, &["rolling back to revision 2"]).said.contains("older cpgen"));
    lab.assert_complete(&world, "level", "");
    of_older_cpgen.edit("configmap/orders-revision-2", |map| {
        map["data"]["revision.json"] =
            map["data"]["revision.json"].as_str().unwrap().replace(",\"isConfirmed\":true", "").into();
    });
    lab.ends(&mut of_older_cpgen, "rollback", 0, &["warning: an older cpgen found this revision"]);

    // Nothing has these topics.
    let mut world = after("topic");
    assert_eq!(lab.ends(&mut world, "rollback", 1, &["another program applied revision 2"]).writes, 0);
    lab.ends(&mut world.clone(), "-f new.yaml --rollback", 0, &["so the new ones stay"]);
    lab.ends(&mut world, "rollback 1", 0, &[]);
    lab.assert_complete(&world, "old", "");
}

#[test]
fn a_stateful_set_that_is_created_again_keeps_what_others_have_added_whenever_the_run_is_killed() {
    let disk = |size: &str, env: Value| json!({ "kafka": { "storage": { "disk0": { "size": size } }, "env": env } });
    let lab = Lab::new(&[
        ("old", disk("3Gi", json!({ "A": "1" }))),
        ("new", disk("4Gi", json!({ "A": "1" }))),
        ("later", disk("4Gi", json!({}))),
    ]);
    let pods = |world: &World| Vec::from_iter(world.of_kind("Pod").map(|pod| pod["metadata"]["uid"].clone()));
    for mode in MODES {
        let mut start = installed(&lab, mode);
        annotate(&mut start);
        start.settle();
        for end in [End::Never, End::AtEveryNthNewWrite(sweep::pick(3, 1, 1))] {
            let mut world = start.clone();
            let last = (0..50)
                .map(|_| lab.run(&mut world, "-f new.yaml", end))
                .find(|outcome| outcome.code.is_some())
                .unwrap();
            assert!(last.code == Some(0) && !last.said.contains("restart"), "{}", last.said);
            assert_eq!(pods(&world), pods(&start));
            lab.ends(&mut world, "-f later.yaml", 0, &[]);
            lab.assert_complete(&world, "later", mode);
            assert_eq!(
                world.get(BROKERS).unwrap()["spec"]["template"]["metadata"]["annotations"]["example.com/other"],
                "stays"
            );
        }
    }
}

#[test]
fn a_stateful_set_is_not_deleted_if_its_additions_would_be_refused() {
    let lab =
        Lab::new(&[("old", json!({})), ("new", json!({ "kafka": { "storage": { "disk0": { "size": "1Ti" } } } }))]);
    let mut world = installed(&lab, "");
    annotate(&mut world);
    world.settle();
    world.refused = Some("example.com/other");
    assert_eq!(lab.ends(&mut world, "-f new.yaml", 3, &["denied by a policy"]).writes, 0);
}

#[test]
fn a_dropped_setting_goes_after_a_restore_has_lost_the_managers() {
    let env = |env: Value| json!({ "kafka": { "env": env }, "connect": { "enabled": true, "env": env } });
    let lab = Lab::new(&[("old", env(json!({ "FOO": "1" }))), ("new", env(json!({})))]);
    let mut world = installed(&lab, " --server-side");
    annotate(&mut world);
    world.settle();
    world
        .objects
        .values_mut()
        .for_each(|object| drop(object["metadata"].as_object_mut().unwrap().shift_remove("managedFields")));
    let said = lab.ends(&mut world, "-f new.yaml", 0, &[]).said;
    lab.assert_complete(&world, "new", &said);
    assert!(world.get(BROKERS).unwrap()["spec"].to_string().contains("example.com/other"));
}

#[test]
fn replicas_are_left_to_an_autoscaler_unless_they_have_data() {
    let connect = |more: Value| {
        crate::support::platform::merged(
            &json!({ "connect": { "enabled": true, "replicas": 1 } }),
            &json!({ "connect": more }),
        )
    };
    let lab = Lab::new(&[
        ("old", connect(json!({}))),
        ("new", connect(json!({ "env": { "A": "1" } }))),
        ("auto", connect(json!({ "autoscaling": {} }))),
    ]);
    let autoscaler = |kind: &str, name: &str| {
        let spec = json!({ "scaleTargetRef": { "kind": kind, "name": name }, "maxReplicas": 9 });
        json!({ "apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": { "name": format!("of-{name}") }, "spec": spec })
    };
    let workers = |world: &World| world.get(CONNECT).unwrap()["spec"]["replicas"].clone();
    for mode in MODES {
        let mut world = installed(&lab, mode);
        set(&mut world, "kubectl-scale", CONNECT, json!({ "replicas": 3 }));
        lab.ends(
            &mut world.clone(),
            "-f old.yaml",
            0,
            &["undo an edit by kubectl-scale", "stop: 2 of the 3 pods of orders-connect"],
        );
        let mut handed_over = world.clone();
        lab.ends(&mut handed_over, "-f auto.yaml", 0, &[]);
        assert_eq!(workers(&handed_over), 3);

        world.store(autoscaler("Deployment", "orders-connect"));
        for line in ["-f old.yaml", "-f new.yaml", "rollback"] {
            let said = lab.ends(&mut world, line, 0, &["an autoscaler keeps its replicas"]).said;
            assert!(workers(&world) == 3 && !said.contains("stop:"), "{said}");
        }
        assert_eq!(lab.ends(&mut world, "-f old.yaml", 0, &[]).writes, 0);
        world.store(autoscaler("StatefulSet", "orders-kafka"));
        set(&mut world, "kube-controller-manager", BROKERS, json!({ "replicas": 4 }));
        lab.ends(&mut world, "-f old.yaml", 1, &["risk[fewer-brokers]", "stop: orders-kafka-3"]);
    }
}

#[test]
fn brokers_that_were_scaled_to_zero_start_again() {
    let lab = Lab::new(&[("old", json!({})), ("new", json!({ "platform": { "version": "8.3.2" } }))]);
    for mut start in [installed(&lab, ""), installed(&lab, " --server-side"), lab.running("old", Manager::ClientSide)] {
        set(&mut start, "kubectl-scale", BROKERS, json!({ "replicas": 0 }));
        for name in ["old", "new"] {
            let mut world = start.clone();
            let said = lab
                .ends(
                    &mut world,
                    &format!("-f {name}.yaml"),
                    0,
                    &[&format!("by kubectl-scale: {BROKERS} spec.replicas")],
                )
                .said;
            lab.assert_complete(&world, name, &said);
        }
    }
}

/// Returns the cluster in which `line` was killed as soon as the record had the stage `remove`.
fn killed_before_removal(lab: &Lab, line: &str) -> World {
    let mut world = installed(lab, "");
    while !world.get("configmap/orders-apply").unwrap()["data"]["stage"].as_str().unwrap().contains("remove") {
        let outcome = lab.run(&mut world, line, End::AtNewWrite);
        assert_eq!(outcome.code, None, "{}", outcome.said);
    }
    world
}

#[test]
fn a_resumed_plan_stops_only_the_brokers_that_it_has_named() {
    let lab = Lab::new(&[("old", json!({ "kafka": { "replicas": 5 } })), ("new", json!({}))]);
    lab.cpgen("plan change old.yaml new.yaml --output-dir plan");
    for line in sweep::one_or_all("-f new.yaml", ["-f new.yaml", "plan"]) {
        let mut world = killed_before_removal(&lab, line);
        for replicas in [4, 5] {
            let mut world = world.clone();
            set(&mut world, "kubectl-scale", BROKERS, json!({ "replicas": replicas }));
            lab.ends(&mut world, line, 0, &["complete"]);
        }
        set(&mut world, "kubectl-scale", BROKERS, json!({ "replicas": 6 }));
        lab.ends(&mut world, line, 1, &["brokers 3 to 5 stop", "pass --accept fewer-brokers"]);
        assert_eq!(world.get(BROKERS).unwrap()["spec"]["replicas"], 6);
    }
}

#[test]
fn a_resumed_plan_removes_only_the_disks_that_it_has_named() {
    let disks = |storage: Value| json!({ "kafka": { "storage": storage } });
    let more = disks(json!({ "disk1": {}, "disk2": {} }));
    let lab = Lab::new(&[("old", disks(json!({ "disk1": {} }))), ("new", json!({})), ("more", more)]);
    let mut world = killed_before_removal(&lab, "-f new.yaml");
    lab.ends(&mut world.clone(), "-f new.yaml", 0, &["complete"]);
    let edited = lab.installed("more");
    for (name, part) in [(BROKERS, "spec"), ("configmap/orders-kafka-config", "data")] {
        world.edit(name, |object| object[part] = edited.get(name).unwrap()[part].clone());
    }
    let said = lab.ends(&mut world, "-f new.yaml", 1, &["risk[log-dirs]", "no longer read disk `disk2`"]).said;
    assert!(!said.contains("no longer read disk `disk1`"), "{said}");
}
