//! Admission, sidecars and storage that refuses. All other histories run under the same profile, unless they ask for a bare cluster.

use serde_json::{Value, json};

use super::lab::Lab;
use crate::support::memory::admission::{Webhook, main_container};
use crate::support::memory::{Manager, World};

fn memory(limit: &str) -> Value {
    json!({ "kafka": { "resources": { "limits": { "memory": limit } } }, "kraft": { "resources": { "limits": { "memory": "1Gi" } } } })
}

/// Checks that a command stops at the risk `refused-pod` before any write.
#[track_caller]
fn is_refused(lab: &Lab, world: &World, line: &str, texts: &[&str]) {
    let outcome = lab.ends(&mut world.clone(), line, 1, &[texts, &["--accept refused-pod"]].concat());
    assert_eq!(outcome.writes, 0, "{}", outcome.said);
}

#[test]
fn what_admission_rewrites_is_no_change() {
    let lab =
        Lab::new(&[("one", json!({ "topics": { "a": {} } })), ("two", json!({ "topics": { "a": {}, "b": {} } }))]);
    for mode in ["", " --server-side"] {
        let mut world = World::default();
        lab.ends(&mut world, &format!("-f one.yaml{mode}"), 0, &[]);
        world.sent.clear();
        let again = lab.ends(&mut world, "-f one.yaml", 0, &[]);
        assert!(
            again.writes == 0 && world.sent.is_empty() && !again.said.contains("change:"),
            "{:?} {}",
            world.sent,
            again.said
        );
        let said = lab.ends(&mut world, "-f two.yaml", 0, &[]).said;
        assert!(["restart", "no record", "undo"].iter().all(|word| !said.contains(word)), "{said}");
    }
}

#[test]
fn a_restart_that_only_a_new_policy_causes_is_announced() {
    let labelled = json!({ "topics": { "a": {} }, "kafka": { "minReadySeconds": 41 } });
    let lab = Lab::new(&[("old", json!({ "topics": { "a": {} } })), ("new", labelled)]);
    let mut world = World::bare();
    lab.ends(&mut world, "-f old.yaml", 0, &[]);
    assert!(!lab.ends(&mut world.clone(), "-f new.yaml", 0, &[]).said.contains("restart orders-kafka"));
    world.admission.rewrites = true;
    lab.ends(&mut world, "-f new.yaml", 0, &["restart orders-kafka: 3 pods"]);
}

#[test]
fn no_broker_stops_for_a_pod_that_a_limit_range_or_pod_security_refuses() {
    let (mut upgrade, mut escalating) = (memory("3Gi"), memory("2Gi"));
    upgrade["platform"] = json!({ "version": "8.3.2" });
    escalating["kafka"]["containerSecurityContext"] = json!({ "allowPrivilegeEscalation": true });
    let lab =
        Lab::new(&[("old", memory("2Gi")), ("large", memory("3Gi")), ("upgrade", upgrade), ("escalating", escalating)]);
    let mut world = lab.answering("old");
    world.admission.most_memory = Some("2Gi");
    is_refused(&lab, &world, "-f large.yaml", &["orders-kafka", "maximum memory usage per Container is 2Gi"]);
    is_refused(&lab, &world, "-f upgrade.yaml", &["01-new-controllers"]);
    is_refused(&lab, &world, "-f escalating.yaml", &["violates PodSecurity"]);

    world.forbidden = &["pods/create"];
    is_refused(
        &lab,
        &world,
        "-f large.yaml",
        &["LimitRange company refuses container kafka", "you may not create pods"],
    );
    is_refused(&lab, &world, "-f escalating.yaml", &["violates PodSecurity"]);

    world.forbidden = &["pods/create", "limitrange", "resourcequota", "namespace"];
    lab.ends(
        &mut world,
        "-f large.yaml",
        1,
        &["not checked: whether new pods are admitted, because", "are not admitted: "],
    );
    world.forbidden = &[];
    lab.ends(&mut world.clone(), "-f old.yaml", 0, &[]);
    lab.ends(&mut world, "rollback", 0, &[]);
    lab.assert_complete(&world, "old", "");
    world.settle();
    world.admission.most_memory = Some("1Gi");
    is_refused(&lab, &world, "restart kafka", &[]);
}

#[test]
fn a_quota_counts_all_new_pods_with_their_sidecars_and_what_the_old_ones_free() {
    let lab = Lab::new(&[("old", memory("2Gi")), ("new", memory("3Gi"))]);
    let mut world = lab.installed("old");
    // Three brokers of 3Gi, a controller of 1Gi and four sidecars of 64Mi take 10496Mi.
    for forbidden in [&[][..], &["pods/create"]] {
        world.forbidden = forbidden;
        world.admission.memory_quota = Some("10495Mi");
        is_refused(&lab, &world, "-f new.yaml", &["resourcequota/company", "limits.memory"]);
        world.admission.memory_quota = Some("10496Mi");
        lab.ends(&mut world.clone(), "-f new.yaml", 0, &[]);
    }
    // The refusal of the dry run has the numbers too.
    world.forbidden = &["resourcequota"];
    lab.ends(&mut world.clone(), "-f new.yaml", 0, &[]);
    world.admission.memory_quota = Some("10495Mi");
    is_refused(&lab, &world, "-f new.yaml", &["resourcequota/company"]);
}

#[test]
fn no_broker_stops_for_a_disk_that_would_be_refused() {
    let disk = json!({ "kafka": { "storage": { "disk1": { "size": "10Gi", "class": "fast" } } } });
    let lab = Lab::new(&[("old", json!({})), ("new", disk)]);
    let start = lab.installed("old");
    let with = |kind: &str, spec: Value, status: Value| {
        let mut world = start.clone();
        world.store(json!({ "apiVersion": "v1", "kind": kind, "metadata": { "name": "disks" }, "spec": spec, "status": status }));
        world
    };
    let quota = |name: &str, hard: &str| {
        with("ResourceQuota", json!({}), json!({ "hard": { name: hard }, "used": { name: "1Gi" } }))
    };
    for name in ["requests.storage", "fast.storageclass.storage.k8s.io/requests.storage"] {
        is_refused(&lab, &quota(name, "30Gi"), "-f new.yaml", &[name]);
        lab.ends(&mut quota(name, "31Gi"), "-f new.yaml --dry-run", 0, &[]);
    }
    let limits = json!({ "limits": [{ "type": "PersistentVolumeClaim", "min": { "storage": "20Gi" } }] });
    is_refused(&lab, &with("LimitRange", limits, json!({})), "-f new.yaml", &["refuses 10Gi for their PVC disk1"]);
}

#[test]
fn a_policy_counts_only_if_it_minds_the_pod_and_not_its_sender() {
    fn has_limit(pod: &Value, end: &str) -> bool {
        main_container(pod)["resources"]["limits"]["memory"].as_str().is_some_and(|limit| limit.ends_with(end))
    }
    let lab = Lab::new(&[("old", memory("2Gi")), ("new", memory("3Gi"))]);
    let mut world = lab.installed("old");
    let of_new_pod: Webhook = |pod, _| has_limit(pod, "3Gi").then_some("too large");
    let of_both_pods: Webhook = |pod, _| has_limit(pod, "Gi").then_some("too large");
    for webhook in [of_new_pod, of_both_pods] {
        world.admission.webhook = Some(webhook);
        is_refused(&lab, &world, "-f new.yaml", &["denied the request: too large"]);
    }
    world.admission.webhook = Some(|_, is_of_person| is_of_person.then_some("no pods by hand"));
    lab.ends(&mut world, "-f new.yaml", 0, &["not checked: whether new pods are admitted", "no pods by hand"]);
}

#[test]
fn on_openshift_a_trial_counts_only_with_an_scc_that_the_service_account_is_known_to_have() {
    let lab = Lab::new(&[("old", memory("2Gi")), ("new", memory("3Gi"))]);
    let mut start = lab.installed("old");
    start.edit("pod/orders-kafka-0", |pod| {
        pod["metadata"]["annotations"]["openshift.io/scc"] = "nonroot-v2".into();
        pod["spec"]["serviceAccountName"] = "orders-kafka".into();
    });
    start.admission.injects_sidecar = false;
    for (scc, is_checked) in [("restricted-v2", true), ("nonroot-v2", true), ("privileged", false)] {
        let mut world = start.clone();
        world.admission.scc = Some(scc);
        let said = lab.ends(&mut world, "-f new.yaml", 0, &[]).said;
        assert_eq!(!said.contains("not checked: whether new pods are admitted"), is_checked, "{said}");
    }
}

#[test]
fn a_job_with_a_sidecar_ends_with_its_own_container() {
    let lab = Lab::new(&[("old", json!({ "topics": { "a": {} } }))]);
    let has_job_pod = |world: &World| world.of_kind("Pod").any(|pod| pod["spec"]["restartPolicy"] == "Never");
    let mut world = lab.running("old", Manager::ClientSide);
    assert!(has_job_pod(&world));
    lab.ends(&mut world, "-f old.yaml", 0, &[]);
    world.settle();
    assert!(!has_job_pod(&world));

    let mut world = World::default();
    world.failing = Some("");
    let failed = lab.ends(&mut world, "-f old.yaml", 1, &["has failed"]);
    assert_eq!(failed.deleted.iter().filter(|name| name.kind == "pod").count(), 6, "each try of `backoffLimit`");
    world.failing = None;
    lab.ends(&mut world, "-f old.yaml", 0, &[]);
    lab.assert_complete(&world, "old", "");
}

#[test]
fn a_size_that_the_storage_refuses_ends_the_wait_and_can_be_corrected() {
    let disk = |size: &str| json!({ "kafka": { "storage": { "disk0": { "size": size } } } });
    let mut moved = disk("3Gi");
    moved["kafka"]["pools"] =
        json!({ "b": { "replicas": 3, "nodeIds": { "first": 100 }, "storage": { "disk0": { "size": "1Ti" } } } });
    moved["kafka"]["replicas"] = 0.into();
    let lab = Lab::new(&[("moved", moved), ("old", disk("3Gi")), ("huge", disk("40Ti")), ("new", disk("4Gi"))]);
    let mut world = lab.installed("old");
    world.largest_volume = Some("1Ti");
    let refused =
        lab.ends(&mut world, "-f huge.yaml", 1, &["stays at 3Gi of 40Ti: too large", "Apply a size above 3Gi"]);
    assert!(refused.time.as_secs() < 10);
    lab.ends(&mut world.clone(), "-f moved.yaml", 0, &["drain"]);
    let mut rolled_back = world.clone();
    lab.ends(&mut rolled_back, "rollback", 0, &[]);
    for world in [&mut world, &mut rolled_back] {
        lab.ends(world, "-f new.yaml", 0, &[]);
        assert_eq!(
            world.get("persistentvolumeclaim/disk0-orders-kafka-2").unwrap()["status"]["capacity"]["storage"],
            "4Gi"
        );
        lab.assert_complete(world, "new", "");
    }
}

#[test]
fn the_way_out_for_volumes_that_grow_only_offline_works() {
    let lab =
        Lab::new(&[("old", json!({})), ("new", json!({ "kafka": { "storage": { "disk0": { "size": "500Gi" } } } }))]);
    let mut world = lab.installed("old");
    world.is_resize_blocked = true;
    assert!(lab.ends(&mut world, "-f new.yaml", 1, &["scale the StatefulSet to 0"]).time.as_secs() < 60);
    world.edit("statefulset.apps/orders-kafka", |set| set["spec"]["replicas"] = 0.into());
    world.settle();
    world.is_resize_blocked = false;
    for ordinal in 0..3 {
        world.edit(&format!("persistentvolumeclaim/disk0-orders-kafka-{ordinal}"), |claim| claim["status"] = json!({}));
    }
    let said = lab.ends(&mut world, "-f new.yaml", 0, &[]).said;
    lab.assert_complete(&world, "new", &said);
}

#[test]
fn an_older_server_gets_its_own_findings_and_the_same_manifests() {
    let zoned = json!({ "kubernetes": { "version": "1.37" }, "kafka": { "placement": { "zones": "required" } } });
    let lab = Lab::new(&[("zoned", zoned), ("plain", json!({ "kubernetes": { "version": "1.37" } }))]);
    let mut world = World::default();
    lab.ends(&mut world, "-f zoned.yaml", 0, &["warning[no-rack]: the cluster runs Kubernetes 1.34"]);
    lab.assert_complete(&world, "zoned", "");
    assert!(!lab.ends(&mut World::default(), "-f plain.yaml", 0, &[]).said.contains("the cluster runs"));
}
