//! The history, `cpgen rollback`, `cpgen restart`, `cpgen uninstall` and `kubernetes.cluster`.

use std::os::unix::fs::PermissionsExt;

use serde_json::{Value, json};

use super::histories::killed_everywhere;
use super::lab::{Lab, of_flux};
use crate::support::binary::{Run, finish};
use crate::support::memory::{End, Kafka, Manager, World};

fn noted(text: &str) -> Value {
    json!({ "kafka": { "podAnnotations": { "note": text } } })
}

/// Runs a command that only reads, with a kubectl that lists the ConfigMaps of `world`.
fn read(lab: &Lab, world: &World, line: &str) -> Run {
    let list = |is_wanted: &dyn Fn(&Value) -> bool| {
        json!({ "kind": "List", "items": Vec::from_iter(world.of_kind("ConfigMap").filter(|map| is_wanted(map))) })
            .to_string()
    };
    lab.folder.write("revisions.json", list(&|map| map["metadata"]["labels"]["cpgen.dev/history"] == "orders"));
    lab.folder.write("all.json", list(&|_| true));
    let kubectl = "#!/bin/sh
        case $1 in get | config | version) ;; *) echo \"it has called: kubectl $*\" >&2; exit 1 ;; esac
        case $* in *history*) cat revisions.json ;; *) cat all.json ;; esac";
    lab.folder.write("bin/kubectl", kubectl);
    std::fs::set_permissions(lab.folder.0.join("bin/kubectl"), PermissionsExt::from_mode(0o755)).unwrap();
    let mut command =
        lab.folder.command(&Vec::from_iter(line.split(' ').chain(["--name", "orders", "-n", "streaming"])));
    command.env("PATH", format!("{}/bin:/usr/bin:/bin", lab.folder.0.display()));
    finish(command, b"")
}

/// Returns the number and the result of each revision.
fn history(lab: &Lab, world: &World) -> String {
    let table = read(lab, world, "history").stdout;
    let results = ["complete", "found", "stopped", "unfinished"];
    let row = |line: &str| {
        let result = line.split(' ').find(|word| results.contains(word)).unwrap();
        format!("{} {result}", line.split(' ').next().unwrap())
    };
    Vec::from_iter(table.lines().skip(1).map(row)).join(", ")
}

#[test]
fn a_b_b_and_a_rollback_end_in_a() {
    let lab = Lab::new(&[("a", noted("a")), ("b", noted("b"))]);
    let mut world = lab.installed("a");
    lab.ends(&mut world, "rollback", 1, &["no earlier revision"]);
    lab.ends(&mut world, "-f b.yaml", 0, &["complete"]);
    lab.ends(&mut world, "-f b.yaml", 0, &["complete"]);
    assert_eq!(history(&lab, &world), "1 complete, 2 complete");
    assert_eq!(lab.ends(&mut world, "rollback --dry-run", 0, &["revision 1", "nothing has been changed"]).writes, 0);
    lab.ends(&mut world, "rollback 7", 2, &["the history has revisions 1 to 2"]);
    lab.ends(&mut world, "rollback", 0, &["restart orders-kafka"]);
    lab.assert_complete(&world, "a", "after the rollback");
    let table = read(&lab, &world, "history").stdout;
    assert!(
        table.contains("installed") && table.contains("rollback to 1; kafka.podAnnotations.note: b -> a"),
        "{table}"
    );
    for (flags, name) in [("", "a"), (" --revision 2", "b")] {
        let file = format!("live-{name}");
        lab.folder.write(&format!("{file}.yaml"), read(&lab, &world, &format!("show values --live{flags}")).stdout);
        assert!(lab.manifests(&file) == lab.manifests(name), "{name}");
    }
}

#[test]
fn live_values_come_with_their_files() {
    let lab =
        Lab::new(&[("a", json!({ "schemaRegistry": { "enabled": true }, "schemas": { "s": { "file": "s.avsc" } } }))]);
    lab.folder.write("s.avsc", r#"{"type": "string"}"#);
    let (world, manifests) = (lab.installed("a"), lab.manifests("a"));
    lab.folder.write("s.avsc", "edited since");
    assert_eq!(read(&lab, &world, "show values --live --output-dir live").code, 0);
    assert!(lab.manifests("live/values") == manifests);
    assert!(read(&lab, &world, "show values --live --output-dir live").stderr.contains("name a new folder"));
    let applied = lab.running("a", Manager::ClientSide);
    assert!(read(&lab, &applied, "show values --live").stdout.starts_with("# INCOMPLETE"));
}

#[test]
fn ten_revisions_stay() {
    let files = ["a", "b"].map(|name| (name, json!({ "topics": { name: {} } })));
    let (lab, mut world) = (Lab::new(&files), World::default());
    for name in ["a", "b"].repeat(6) {
        lab.ends(&mut world, &format!("-f {name}.yaml"), 0, &["complete"]);
    }
    assert_eq!(history(&lab, &world), Vec::from_iter((3..=12).map(|number| format!("{number} complete"))).join(", "));
}

#[test]
fn live_values_say_if_kubectl_has_applied_other_topics() {
    let lab = Lab::new(&["a", "b"].map(|name| (name, json!({ "topics": { name: {} } }))));
    let mut world = lab.installed("a");
    assert!(!read(&lab, &world, "show values --live").stdout.starts_with('#'));
    world.apply_all(&lab.manifests("b"), Manager::ClientSide);
    assert!(read(&lab, &world, "show values --live").stdout.starts_with("# OUTDATED"));
}

#[test]
fn a_record_without_a_history_is_the_first_revision() {
    let lab = Lab::new(&[("a", noted("a")), ("b", noted("b"))]);
    let mut world = lab.installed("a");
    world.objects.retain(|name, _| !name.name.contains("-revision-"));
    lab.ends(&mut world, "-f b.yaml", 0, &["complete"]);
    assert_eq!(history(&lab, &world), "1 found, 2 complete");
    lab.ends(&mut world, "rollback", 0, &["complete"]);
    lab.assert_complete(&world, "a", "after the rollback");
}

#[test]
fn a_rollback_returns_to_what_kubectl_has_applied_and_skips_what_has_failed() {
    let crash = json!({ "kafka": { "podAnnotations": { "crash": "yes" } } });
    let lab = Lab::new(&[("a", noted("a")), ("b", noted("b")), ("crash", crash)]);
    let mut world = lab.running("a", Manager::ClientSide);
    lab.ends(&mut world, "-f crash.yaml", 1, &["no progress"]);
    assert_eq!(history(&lab, &world), "1 found, 2 stopped");
    lab.ends(&mut world, "rollback", 0, &["revision 1"]);
    lab.assert_complete(&world, "a", "after the crash");
    world.apply_all(&of_flux(&lab.manifests("b")), Manager::ClientSide);
    world.settle();
    lab.ends(&mut world, "rollback", 1, &["revision 3", "--accept other-owner"]);
}

#[test]
fn a_killed_rollback_continues_and_drains() {
    let lab = Lab::new(&[("three", json!({})), ("four", json!({ "kafka": { "replicas": 4 } }))]);
    let mut world = lab.installed("three");
    lab.ends(&mut world, "-f four.yaml", 0, &["complete"]);
    let end = killed_everywhere(&lab, &world, "rollback", &[], "three");
    assert_eq!(history(&lab, &end), "1 complete, 2 complete, 3 complete");
}

#[test]
fn a_rollback_does_not_cross_a_point_of_no_return() {
    let old = json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } });
    let raised = json!({ "kraft": { "metadataVersion": "newest" } });
    let lab = Lab::new(&[("old", old), ("new", json!({})), ("raised", raised)]);
    let mut world = lab.answering("old");
    lab.ends(&mut world, "-f raised.yaml", 1, &["--accept metadata"]);
    let mut before = world.clone();
    lab.ends(&mut before, "rollback", 0, &["complete"]);
    lab.assert_complete(&before, "old", "before the point of no return");
    lab.ends(&mut world, "-f raised.yaml --accept metadata", 0, &["complete"]);
    // These values no longer say that the metadata version has been raised.
    lab.ends(&mut world, "-f new.yaml", 0, &["complete"]);
    assert_eq!(lab.ends(&mut world, "rollback 1 --accept metadata", 1, &["`metadata` in revision 2"]).writes, 0);
}

#[test]
fn only_a_point_of_no_return_needs_the_history() {
    let old = json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } });
    let lab = Lab::new(&[("old", old), ("raised", json!({ "kraft": { "metadataVersion": "newest" } }))]);
    let mut world = lab.installed("old");
    world.refused = Some("orders-revision-");
    let texts = ["the history lacks this run", "02-new-brokers: ", "stopped before the point of no return `metadata`"];
    lab.ends(&mut world, "-f raised.yaml --accept metadata", 1, &texts);
    assert!(!world.trail.iter().any(|event| event.contains("metadata")), "{:?}", world.trail);
    world.refused = None;
    lab.ends(&mut world, "-f raised.yaml --accept metadata", 0, &["complete"]);
    lab.ends(&mut world, "rollback 1", 1, &["before a point of no return: `metadata`"]);
}

#[test]
fn a_rollback_names_revoked_users_and_newer_topics() {
    let [present, absent] =
        [json!({ "acls": [{ "topic": "t", "operations": ["Write"] }] }), json!({ "state": "absent" })];
    let of = |user: &Value, topic: &Value| {
        let (off, external) = (json!({ "enabled": false }), json!({ "kafka": { "bootstrap": "k:9092" } }));
        json!({ "external": external, "kafka": off, "kraft": null, "users": { "shop": user }, "topics": { "t": topic } })
    };
    let lab = Lab::new(&[("a", of(&present, &absent)), ("b", of(&absent, &json!({})))]);
    let mut world = World::default();
    lab.ends(&mut world, "-f a.yaml --accept topic-removed", 0, &["complete"]);
    lab.ends(&mut world, "-f b.yaml", 0, &["complete"]);
    assert_eq!(lab.ends(&mut world, "rollback", 1, &["risk[revived-user]", "risk[topic-removed]"]).writes, 0);
}

#[test]
fn a_rollback_does_not_drop_templates() {
    let lab = Lab::new(&[("a", noted("a")), ("b", noted("b"))]);
    lab.folder.write("own/notes/configmap.yaml", "{ apiVersion: v1, kind: ConfigMap, metadata: { name: notes } }");
    let mut world = World::default();
    lab.ends(&mut world, "-f a.yaml --templates own", 0, &["complete"]);
    lab.ends(&mut world, "-f b.yaml --templates own", 0, &["complete"]);
    lab.ends(&mut world, "rollback", 2, &["--templates"]);
}

/// Returns three controllers, three brokers and a pool, whose nodes answer.
fn answering() -> (Lab, World) {
    let pool = json!({ "b": { "replicas": 1, "nodeIds": { "first": 100 } } });
    let lab = Lab::new(&[("a", json!({ "kraft": { "replicas": 3 }, "kafka": { "pools": pool } }))]);
    let mut world = World::default();
    world.kafka = Some(Kafka { leader: "orders-kraft-1".to_owned(), ..Kafka::default() });
    lab.ends(&mut world, "-f a.yaml", 0, &["complete"]);
    (lab, world)
}

fn stopped(world: &World) -> String {
    world.kafka.as_ref().unwrap().stopped.join(" ").replace("orders-", "")
}

#[test]
fn a_restart_waits_for_the_isrs_and_takes_the_leader_last() {
    let (lab, start) = answering();
    for (word, pods) in [
        ("", "kraft-0 kraft-2 kraft-1 kafka-0 kafka-1 kafka-2 kafka-b-0"),
        (" kafka", "kafka-0 kafka-1 kafka-2 kafka-b-0"),
        (" orders-kafka-b", "kafka-b-0"),
        (" orders-kraft-2", "kraft-2"),
        (" --dry-run", ""),
    ] {
        let mut world = start.clone();
        lab.ends(&mut world, &format!("restart{word}"), 0, &["health: healthy"]);
        assert_eq!(stopped(&world), pods);
        assert!(world.kafka.unwrap().behind.is_empty());
    }
    lab.ends(&mut start.clone(), "restart kafak", 2, &["one of: kafka, kraft"]);
}

#[test]
fn a_restart_stops_if_health_does_not_return() {
    let (lab, mut world) = answering();
    world.kafka.as_mut().unwrap().slow = Some("orders-kafka-1");
    lab.ends(&mut world, "restart kafka", 1, &["no further pod stops", "orders-kafka-1 has not rejoined the ISR"]);
    lab.ends(&mut world, "restart kafka", 1, &["--accept unhealthy"]);
    lab.ends(&mut world, "restart kafka --accept unhealthy", 1, &["no further pod stops"]);
    // Only the broker that is out of sync can be spared.
    assert_eq!(stopped(&world), "kafka-0 kafka-1 kafka-1");
    // A broker that runs without being Ready may have the only complete replica.
    let mut pod = world.get("pod/orders-kafka-2").unwrap().clone();
    pod["status"]["conditions"][0]["status"] = "False".into();
    world.store(pod);
    world.kafka.as_mut().unwrap().unready_in_sync = Some("orders-kafka-2");
    let line = "restart orders-kafka-2 --accept unhealthy";
    assert_eq!(
        lab.ends(&mut world, line, 1, &["without orders-kafka-2, 1 partition would fall below min ISR"]).writes,
        0
    );
    // What cannot be read is no reason to stop a pod.
    let mut silent = answering().1;
    silent.kafka = None;
    assert_eq!(lab.ends(&mut silent, "restart --accept unhealthy", 1, &["unknown"]).writes, 0);
}

#[test]
fn an_uninstall_keeps_pvcs_and_continues_after_each_kill() {
    let (lab, _) = answering();
    for mut world in [lab.installed("a"), lab.running("a", Manager::ClientSide)] {
        let labels = json!({ "cpgen.dev/platform": "orders" });
        world.store(json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "own", "labels": labels } }));
        let is_kept = |object: &&Value| object["kind"] == "PersistentVolumeClaim" || object["kind"] == "Secret";
        let kept: Vec<Value> = world.objects.values().filter(is_kept).cloned().collect();
        assert_eq!(lab.ends(&mut world, "uninstall orders --dry-run", 0, &["these PVCs stay: disk0-"]).writes, 0);
        assert!((0..200).any(|_| lab.run(&mut world, "uninstall orders", End::AtNewWrite).code == Some(0)));
        assert_eq!(Vec::from_iter(world.objects.values().cloned()), kept);
        let mut again = world.clone();
        lab.ends(&mut again, "-f a.yaml", 0, &["complete"]);
        assert_eq!(Vec::from_iter(again.objects.values().filter(is_kept).cloned()), kept);
        assert_eq!(lab.ends(&mut world, "uninstall orders --accept delete-pvc", 0, &["PVCs stay"]).writes, 0);
        lab.ends(&mut world, "uninstall orders --delete-pvcs", 1, &["--accept delete-pvc"]);
        lab.ends(&mut world, "uninstall orders --delete-pvcs --accept delete-pvc", 0, &["complete"]);
        assert_eq!(Vec::from_iter(world.objects.keys().map(ToString::to_string)), ["secret/own"]);
        lab.ends(&mut world, "uninstall orders", 1, &["there is no platform orders"]);
    }
}

#[test]
fn an_uninstall_refuses_if_data_would_go_with_it() {
    let lab = Lab::new(&[("a", json!({}))]);
    let start = lab.installed("a");
    let owned_by = |name: &str| json!({ "metadata": { "ownerReferences": [{ "uid": start.get(name).unwrap()["metadata"]["uid"] }] } });
    let secret = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "tls" } });
    let policy = json!({ "spec": { "persistentVolumeClaimRetentionPolicy": { "whenDeleted": "Delete" } } });
    for (name, patch, reason) in [
        ("statefulset.apps/orders-kafka", policy, "`whenDeleted: Delete`"),
        ("persistentvolumeclaim/disk0-orders-kafka-1", owned_by("pod/orders-kafka-1"), "belongs to pod/orders-kafka-1"),
        ("secret/tls", owned_by("service/orders-kafka"), "secret/tls belongs to service/orders-kafka"),
    ] {
        let (mut world, mut object) = (start.clone(), start.get(name).unwrap_or(&secret).clone());
        json_patch::merge(&mut object, &patch);
        world.store(object);
        assert_eq!(lab.ends(&mut world, "uninstall orders --accept delete-pvc", 1, &[reason]).writes, 0);
    }
    let mut owned = World::default();
    owned.apply_all(&of_flux(&lab.manifests("a")), Manager::ServerSide("kustomize-controller"));
    owned.settle();
    assert_eq!(lab.ends(&mut owned, "uninstall orders", 1, &["--accept other-owner"]).writes, 0);
}

#[test]
fn values_that_name_their_cluster_reach_no_other() {
    const UID: &str = "0a1b2c3d-0000-4000-8000-000000000001";
    let bound = |cluster: &str| json!({ "kubernetes": { "cluster": cluster } });
    let other = bound(&UID.replace("0001", "0002"));
    let lab = Lab::new(&[
        ("uid", bound(UID)),
        ("url", bound("https://memory.test/")),
        ("other", other),
        ("prod", bound("https://prod.test")),
    ]);
    lab.cpgen("render -f prod.yaml --output-dir rendered");
    let mut world = World::default();
    lab.ends(&mut world, "-f uid.yaml", 1, &["--accept unchecked-requirement"]);
    world.store(json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": "kube-system", "uid": UID } }));
    for line in ["-f other.yaml", "-f prod.yaml --accept unchecked-requirement", "rendered"] {
        assert_eq!(lab.ends(&mut world, line, 1, &["the wrong cluster"]).writes, 0);
    }
    for line in ["-f uid.yaml", "-f url.yaml"] {
        lab.ends(&mut world, line, 0, &["complete"]);
    }
}
