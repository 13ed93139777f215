//! The plans for failover, backup and restore. `failover` and `backup` in `proof/real/cases/` run them.

use serde_json::{Value, json};

use crate::plan::change::below;
use crate::support::binary::{Folder, Run};

const BASE: &str = "\
name: orders
namespace: streaming
kraft: { clusterId: eojffXEiJXlsuG6QB6v77w }
kafka: { storage: { disk0: { size: 10Gi } } }
restProxy: { enabled: false }
ksql: { enabled: false }
";

const MIRROR: [&str; 2] = ["--set", "mirrors.old.source.bootstrap=old:9092"];

fn plan(folder: &Folder, arguments: &[&str]) -> Run {
    folder.write("values.yaml", BASE);
    folder.run(&[&["plan"], arguments, &["-f", "values.yaml"]].concat())
}

fn stages(folder: &Folder, arguments: &[&str]) -> Vec<Value> {
    let run = plan(folder, arguments);
    assert_eq!(run.code, 0, "{}", run.stderr);
    serde_json::from_str::<Value>(&folder.read("plan/plan.json")).unwrap()["stages"].as_array().unwrap().clone()
}

fn refusal(arguments: &[&str], folder: &Folder) -> String {
    let run = plan(folder, arguments);
    assert!(run.code == 2 && run.stderr.contains("help: ") && !folder.has("plan"), "{}", run.stderr);
    run.stderr
}

#[test]
fn each_failover_begins_with_a_drill_and_ends_at_the_new_values() {
    let stopped = ["--set", "mirrors.old.state=stopped"];
    for (flags, names, end) in [
        (&[][..], "01-drill 02-catch-up 03-stop 04-promote 05-finish", &stopped[..]),
        (&["--source-lost"], "01-drill 02-stop 03-promote 04-finish", &stopped),
        (&["--back", stopped[0], stopped[1]], "01-drill 02-empty 03-mirror", &["--set", "mirrors.old.state=running"]),
    ] {
        let folder = Folder::new();
        let stages = stages(&folder, &[&["failover"], &MIRROR[..], flags].concat());
        let folders: Vec<&str> = stages.iter().map(|stage| stage["folder"].as_str().unwrap()).collect();
        assert_eq!(folders.join(" "), names);
        assert!(stages[0]["isDrill"] == true && stages[0]["values"].is_null() && stages[1]["isDrill"] == false);
        assert_eq!(stages.iter().filter(|stage| stage["rollback"]["kind"] == "none").count(), 1);
        for stage in &stages {
            assert!(stage["risks"].as_array().unwrap().iter().all(|risk| risk["handled"] == true), "{stage}");
            // The registry stays read-only until the mirror has stopped.
            let restarts = stage["restarts"].to_string().contains("schema-registry");
            assert_eq!(
                restarts,
                ["promote", "mirror"].iter().any(|name| stage["folder"].as_str().unwrap().ends_with(name)),
                "{stage}"
            );
        }
        assert_eq!(
            folder.run(&[&["render", "-f", "values.yaml", "--output-dir", "end"], &MIRROR[..], end].concat()).code,
            0
        );
        assert!(below(&folder, "end/") == below(&folder, &format!("plan/{}/", folders[folders.len() - 1])));
    }
}

#[test]
fn a_failover_needs_one_mirror_in_the_right_state() {
    let folder = Folder::new();
    assert!(refusal(&["failover"], &folder).contains("no running mirror"));
    assert!(refusal(&[&["failover", "--back"], &MIRROR[..]].concat(), &folder).contains("no stopped mirror"));
    let two = r#"mirrors={"a": {"source": {"bootstrap": "a:1"}, "topics": ["a"]}, "b": {"source": {"bootstrap": "b:1"}, "topics": ["b"], "schemas": false}}"#;
    assert!(refusal(&["failover", "--set-json", two], &folder).contains("--mirror with one of a, b"));
    assert_eq!(
        stages(&folder, &["failover", "--mirror", "b", "--set-json", two])[2]["values"],
        json!({ "mirrors": { "b": { "state": "stopped" } } })
    );
}

#[test]
fn both_jobs_of_a_failback_get_the_waiver_and_no_deadline() {
    let back = [&["failover", "--back", "--set", "mirrors.old.state=stopped"], &MIRROR[..]].concat();
    let ranges = ["a.b/0/5-9/0123abcd", "c-1/12/0-0/ffffffff"];
    let folder = Folder::new();
    stages(&folder, &[&back[..], &["--discard", &ranges.join(",")]].concat());
    for job in ["01-drill/mirroring-drill", "02-empty/mirroring-empty"] {
        let config: Value = serde_yaml::from_str(&folder.read(&format!("plan/{job}/configmap.yaml"))).unwrap();
        let work: Value = serde_json::from_str(config["data"]["mirror.json"].as_str().unwrap()).unwrap();
        assert_eq!([&work["discards"], &work["discardsUncopied"]], [&json!(ranges), &json!(false)]);
        assert!(!folder.read(&format!("plan/{job}/job.yaml")).contains("activeDeadlineSeconds"));
    }
    for wrong in ["a", "a/0/5-9", "a/0/9-5/0123abcd", "a/x/5-9/0123abcd", "a/0/5-+9/0123abcd", "a/0/5-9/0123ABCD"] {
        let message = refusal(&[&back[..], &["--discard", wrong]].concat(), &Folder::new());
        assert!(message.contains("is no range"), "{message}");
    }
}

/// Returns what the Job of a backup reads.
fn backup(flags: &[&str]) -> Value {
    let folder = Folder::new();
    stages(&folder, &[&["backup"], flags].concat());
    let config: Value = serde_yaml::from_str(&folder.read("plan/01-backup/operations-backup/configmap.yaml")).unwrap();
    serde_json::from_str::<Value>(config["data"]["operation.json"].as_str().unwrap()).unwrap()["backup"].take()
}

#[test]
fn a_backup_stops_clients_first_and_the_quorum_last() {
    for (version, quorum) in [("8.3.0", "orders-kraft"), ("7.9.2", "orders-zookeeper")] {
        let set = format!("platform.version={version},ksql.enabled=true,kafka.pools.b.nodeIds.first=100");
        let backup = backup(&["--set", &set, "--snapshot-class", "daily"]);
        let names = |wave: &Value| wave.as_array().unwrap().iter().map(|set| set["name"].clone()).collect::<Value>();
        let waves: Value = backup["waves"].as_array().unwrap().iter().map(names).collect();
        assert_eq!(waves, json!([["orders-ksql"], ["orders-kafka-b", "orders-kafka"], [quorum]]));
        assert_eq!(backup["snapshotClass"], "daily");
    }
    assert!(
        refusal(&["backup", "--set", "kafka.storage.disk0.ephemeral=true"], &Folder::new()).contains("ephemeral disk")
    );
}

/// Returns the VolumeSnapshots that the Job of a backup leaves, and then their contents.
fn snapshots(flags: &[&str]) -> Vec<Value> {
    let mut backup = backup(flags);
    backup["description"]["clusterId"] = "eojffXEiJXlsuG6QB6v77w".into();
    let pvcs = backup["pvcs"].as_array().unwrap().iter().map(|pvc| pvc.as_str().unwrap());
    let snapshot = |pvc: &str| {
        let metadata = json!({
            "name": format!("{pvc}-1"), "namespace": "streaming", "uid": format!("uid-{pvc}"),
            "labels": { "cpgen.dev/backup": "1", "cpgen.dev/backup-of": "orders" },
            "annotations": { "cpgen.dev/backup": backup["description"].to_string() },
        });
        let status = json!({ "readyToUse": true, "restoreSize": "12Gi", "boundVolumeSnapshotContentName": pvc });
        json!({ "kind": "VolumeSnapshot", "metadata": metadata, "spec": { "source": { "persistentVolumeClaimName": pvc } }, "status": status })
    };
    let content = |pvc: &str| json!({ "kind": "VolumeSnapshotContent", "metadata": { "name": pvc }, "spec": { "driver": "d" }, "status": { "snapshotHandle": pvc } });
    pvcs.clone().map(snapshot).chain(pvcs.map(content)).collect()
}

fn saved(objects: &[Value]) -> Folder {
    Folder::with(&[("saved.json", &json!({ "kind": "List", "items": objects }).to_string())])
}

#[test]
fn a_restore_makes_the_pvcs_first() {
    let folder = saved(&snapshots(&[]));
    let action = stages(&folder, &["restore", "saved.json"]).remove(0)["actions"][0].take();
    assert_eq!(action["snapshots"]["disk0-orders-kafka-0-1"], "uid-disk0-orders-kafka-0");
    let pvcs = action["objects"].as_array().unwrap();
    let broker = pvcs.iter().find(|pvc| pvc["metadata"]["name"] == "disk0-orders-kafka-0").unwrap();
    assert_eq!((pvcs.len(), &broker["metadata"]["labels"]["cpgen.dev/platform"]), (6, &json!("orders")));
    assert_eq!(
        [&broker["spec"]["dataSource"]["name"], &broker["spec"]["resources"]["requests"]["storage"]],
        ["disk0-orders-kafka-0-1", "12Gi"]
    );
    assert!(folder.read("plan/01-restore/kafka/configmap-live.yaml").contains("never-format"));

    let action = stages(&folder, &["restore", "saved.json", "-n", "other"]).remove(0)["actions"][0].take();
    assert_eq!((action["objects"].as_array().unwrap().len(), &action["snapshots"]), (18, &json!({})));
    assert_eq!(
        [&action["objects"][0]["spec"]["deletionPolicy"], &action["objects"][1]["metadata"]["namespace"]],
        ["Retain", "other"]
    );
}

#[test]
fn a_restore_refuses_what_would_not_be_the_backup() {
    let all = snapshots(&[]);
    let changed = |pointer: &str, value: Value| {
        let mut own = all.clone();
        *own[1].pointer_mut(pointer).unwrap() = value;
        own
    };
    let dynamic = "kraft.quorum=dynamic";
    for (objects, set, said) in [
        (all[1..].to_vec(), "", "it has 5 of 6 snapshots"),
        (Vec::new(), "", "no such backup"),
        (changed("/status/readyToUse", false.into()), "", "is not ready to use"),
        (changed("/metadata/annotations", json!({})), "", "has not confirmed"),
        (changed("/metadata/annotations/cpgen.dev~1backup", r#"{"format": 2}"#.into()), "", "a newer cpgen"),
        (changed("/metadata/labels/cpgen.dev~1backup", "2".into()), "", "several backups: 1, 2"),
        (all.clone(), "kraft.clusterId=AAAAAAAAAAAAAAAAAAAAAQ", "the backup has eojffXEiJXlsuG6QB6v77w"),
        (all.clone(), "name=other", "of the platform `orders`"),
        (all.clone(), "kafka.replicas=4", "the backup has 6 PVCs"),
        (all.clone(), "kraft.nodeIds.first=50", "first node ids"),
        (all.clone(), "platform.version=8.1.0", "is of version 8.3.0"),
        (all.clone(), dynamic, "other kind of quorum"),
        (all[..6].to_vec(), "namespace=other", "lacks the content"),
        (snapshots(&["--set", dynamic]), "kraft.quorum=dynamic,namespace=other", "would dial"),
    ] {
        let set = if set.is_empty() { "name=orders" } else { set };
        let message = refusal(&["restore", "saved.json", "--set", set], &saved(&objects));
        assert!(message.contains("error[cannot-restore]") && message.contains(said), "{said}: {message}");
    }
}

#[test]
fn a_backup_refuses_statefulsets_that_delete_their_pvcs() {
    let patch = r#"patches=[{"target": {"kind": "StatefulSet"}, "merge": {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}}]"#;
    assert!(refusal(&["backup", "--set-json", patch], &Folder::new()).contains("would delete its PVCs"));
}

#[test]
fn the_pod_of_a_backup_is_replaced_when_its_node_dies() {
    let folder = Folder::new();
    stages(&folder, &["backup"]);
    let read = |file: &str| folder.read(&format!("plan/01-backup/{file}"));
    let job: Value = serde_yaml::from_str(&read("operations-backup/job.yaml")).unwrap();
    assert!(job["spec"]["podFailurePolicy"].is_null() && job["spec"]["backoffLimit"] == 3);
    assert_eq!(job["spec"]["template"]["spec"]["tolerations"][1]["tolerationSeconds"], 30);
    assert!(read("README.md").contains("kubectl scale statefulset/orders-kafka -n streaming --replicas=3"));
    let notes = backup(&[])["notes"].take();
    assert!(read("operations-backup/configmap-live.yaml").contains(&format!("name: {}\n", notes.as_str().unwrap())));
}

/// Returns the snapshots with the hosts that the Job has found in the metadata log.
fn measured(flags: &[&str], hosts: &[String]) -> Vec<Value> {
    let mut all = snapshots(flags);
    for said in all.iter_mut().filter_map(|object| object.pointer_mut("/metadata/annotations/cpgen.dev~1backup")) {
        let mut description: Value = serde_json::from_str(said.as_str().unwrap()).unwrap();
        description["hostsOnDisk"] = json!(hosts);
        *said = description.to_string().into();
    }
    all
}

/// Returns the rules of the risks that a restore needs accepted.
fn restore_risks(objects: &[Value], flags: &[&str]) -> Vec<String> {
    let stage = stages(&saved(objects), &[&["restore", "saved.json"], flags].concat()).remove(0);
    stage["risks"].as_array().unwrap().iter().map(|risk| risk["rule"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn a_restored_platform_cannot_dial_the_original_controllers() {
    let hosts = |count, end: &str| -> Vec<String> {
        (0..count).map(|ordinal| format!("orders-kraft-{ordinal}.orders-kraft-headless{end}")).collect()
    };
    let full = ".streaming.svc.cluster.local";
    for (objects, set) in [
        (measured(&[], &hosts(3, full)), "kraft.quorum=static"),
        (measured(&["--set", "kraft.replicas=1"], &hosts(1, full)), "kraft.replicas=1"),
        (snapshots(&["--set", "kraft.quorum=upgrade"]), "kraft.quorum=upgrade"),
    ] {
        assert!(
            refusal(&["restore", "saved.json", "-n", "other", "--set", set], &saved(&objects)).contains("would dial")
        );
        assert!(restore_risks(&objects, &["--set", set]).is_empty());
    }
    assert!(restore_risks(&measured(&[], &hosts(3, full)), &["--set", "kraft.quorum=dynamic"]).is_empty());
    for harmless in [Vec::new(), hosts(3, "")] {
        assert!(restore_risks(&measured(&[], &harmless), &["-n", "other"]).is_empty());
    }
    assert_eq!(restore_risks(&snapshots(&[]), &["-n", "other"]), ["unknown-quorum"]);
}

#[test]
fn a_restored_platform_cannot_delete_the_original_segments() {
    let objects = measured(&[], &[]);
    for section in ["kafka", "kafka.brokers.1"] {
        let tiered = format!(
            r#"{section}.config={{"remote.log.storage.system.enable": true, "remote.log.storage.manager.class.name": "a.Store"}}"#
        );
        let flags = ["--set-json", &tiered];
        assert!(plan(&Folder::new(), &[&["backup"], &flags[..]].concat()).stderr.contains("warning[tiered-backup]"));
        let elsewhere = [&["restore", "saved.json", "-n", "other"], &flags[..]].concat();
        assert!(refusal(&elsewhere, &saved(&objects)).contains("would delete the original's segments"));
        assert_eq!(restore_risks(&objects, &[&["--copy-snapshots"], &flags[..]].concat()), ["tiered-backup"]);
        assert!(restore_risks(&objects, &flags).is_empty());
    }
}

#[test]
fn a_restore_repairs_racks_that_come_from_zones() {
    for (from, names) in [("topologyLabel", "01-restore 02-rebalance 03-finish"), ("none", "01-restore 02-finish")] {
        let flags = ["restore", "saved.json", "--kube-version", "1.35", "--set", &format!("kafka.rack.from={from}")];
        let stages = stages(&saved(&snapshots(&[])), &flags);
        assert_eq!(stages.iter().map(|stage| stage["folder"].as_str().unwrap()).collect::<Vec<_>>().join(" "), names);
    }
}
