//! `apply`, `rollback` and `restart` stop a pod only when Kafka can spare it.

use cpgen::cluster::Cascade;
use serde_json::{Value, json};

use super::lab::Lab;
use crate::support::memory::{End, Event, Kafka, Manager, Moment, World};
use crate::support::platform::merged;

const SET: &str = "statefulset.apps/orders-kafka";
const COMMANDS: [&str; 2] = ["-f new.yaml", "restart kafka --accept unhealthy"];

/// Installs the values `old`. `new` restarts the brokers, and with `bad` they crash.
fn lab(old: Value) -> (Lab, World) {
    let annotated = |key: &str| merged(&old, &json!({ "kafka": { "podAnnotations": { key: "yes" } } }));
    let lab = Lab::new(&[("new", annotated("new")), ("bad", annotated("crash")), ("old", old)]);
    let world = lab.answering("old");
    (lab, world)
}

fn kafka(world: &mut World) -> &mut Kafka {
    world.kafka.as_mut().unwrap()
}

/// Returns the ordinals of the brokers that cpgen has stopped, in order.
fn stopped(world: &mut World) -> String {
    kafka(world).stopped.concat().replace("orders-kafka-", "")
}

fn updated(world: &mut World) -> u64 {
    world.settle();
    world.get(SET).unwrap()["status"]["updatedReplicas"].as_u64().unwrap()
}

fn is_held(world: &World) -> bool {
    world.get(SET).unwrap()["metadata"]["annotations"]["cpgen.dev/held-roll"].is_string()
}

fn make_pending(world: &mut World, pods: &'static [&'static str]) {
    world.pending = pods;
    world.objects.retain(|name, _| name.kind != "pod" || !pods.contains(&&*name.name));
    world.settle();
}

#[test]
fn a_pending_broker_holds_the_roll_until_it_is_back_or_the_outage_is_accepted() {
    let (lab, mut world) = lab(json!({}));
    make_pending(&mut world, &["orders-kafka-0"]);
    lab.ends(&mut world, "-f new.yaml", 1, &["no further pod stops: orders-kafka-0", "pass --accept needed-pod"]);
    assert_eq!((stopped(&mut world), updated(&mut world), is_held(&world)), ("0".to_owned(), 1, true));

    let mut accepted = world.clone();
    let said = accepted.run_with(&*lab.command("-f new.yaml --yes --accept needed-pod"), End::Never).said;
    assert!(said.contains("risk[needed-pod]: orders-kafka-2") && stopped(&mut accepted) == "021", "{said}");

    world.pending = &[];
    world.remove(&"pod/orders-kafka-0".parse().unwrap(), Cascade::Orphan);
    lab.ends(&mut world, "-f new.yaml", 0, &["nodes: 3 of 3 updated"]);
    lab.assert_complete(&world, "new", "after the repair");
    assert!(!is_held(&world));
}

#[test]
fn a_stale_count_of_available_pods_holds_a_roll_only_while_a_pod_is_young() {
    for (ready_since, code, words, order) in [
        ("2001-01-01T00:00:00Z", 0, "nodes: 3 of 3 updated", "210"),
        ("2101-01-01T00:00:00Z", 1, "waits for `minReadySeconds`", "2"),
    ] {
        let (lab, mut world) = lab(json!({}));
        world.uncounted_since = Some(ready_since);
        for pod in world.objects.values_mut().filter(|object| object["kind"] == "Pod") {
            if let Some(ready) = pod.pointer_mut("/status/conditions/0") {
                ready["lastTransitionTime"] = json!("2001-01-01T00:00:00Z");
            }
        }
        let outcome = lab.ends(&mut world, "-f new.yaml", code, &[words]);
        assert_eq!(outcome.time.as_secs() < 60, code == 0, "{:?} in the model", outcome.time);
        assert_eq!(stopped(&mut world), order);
    }
}

#[test]
fn a_bad_setting_stops_only_the_broker_that_is_out_of_sync() {
    let (lab, mut world) = lab(json!({}));
    kafka(&mut world).behind.insert("orders-kafka-0".to_owned(), 1);
    kafka(&mut world).slow = Some("orders-kafka-0");
    lab.ends(&mut world, "-f bad.yaml --accept needed-pod", 1, &["keeps crashing; to go back", "no further pod stops"]);
    assert_eq!(stopped(&mut world), "0");
    kafka(&mut world).slow = None;
    let said = lab.ends(&mut world, "rollback", 0, &["complete"]).said;
    assert!(stopped(&mut world) == "00" && !said.contains("refuse writes"), "{said}");
    lab.assert_complete(&world, "old", "after the rollback");
}

#[test]
fn after_a_kill_no_pod_stops_until_any_tool_applies() {
    for (flag, manager) in [("", Manager::ClientSide), (" --server-side", Manager::ServerSide("kustomize-controller"))]
    {
        let (lab, mut start) = lab(json!({}));
        let line = format!("-f new.yaml{flag}");
        assert!(lab.interrupt(&mut start, &line, "stopping orders-kafka-2").contains("is held"));
        assert_eq!(updated(&mut start), 1);
        assert!(lab.ends(&mut start, &format!("{line} --dry-run"), 0, &[]).said.contains("continue the held roll"));
        for (line, end, order) in [(&*line, "new", "210"), ("rollback", "old", "22"), ("-f old.yaml", "old", "22")] {
            let mut world = start.clone();
            lab.ends(&mut world, line, 0, &["complete"]);
            lab.assert_complete(&world, end, line);
            assert_eq!((&*stopped(&mut world), is_held(&world)), (order, false));
        }
        start.apply_all(&lab.manifests("new"), manager);
        assert_eq!(updated(&mut start), 3);
    }
}

#[test]
fn hung_brokers_go_first_but_silence_alone_proves_nothing() {
    let (lab, start) = lab(json!({}));
    for line in COMMANDS {
        let mut world = start.clone();
        kafka(&mut world).hung = vec!["orders-kafka-0", "orders-kafka-1"];
        lab.ends(&mut world, line, 0, &["complete"]);
        assert!(stopped(&mut world).ends_with('2'));

        let mut world = start.clone();
        kafka(&mut world).mute = vec!["orders-kafka-0", "orders-kafka-1"];
        lab.ends(&mut world, line, 1, &["is unknown", "pass --accept unchecked-stop"]);
        assert_eq!(stopped(&mut world), "");
        let said = world.run_with(&*lab.command(&format!("{line} --yes --accept unchecked-stop")), End::Never).said;
        assert!(said.contains("risk[unchecked-stop]") && stopped(&mut world).len() == 3, "{said}");
    }
}

#[test]
fn a_broker_that_recovers_its_logs_stays_whatever_else_is_accepted() {
    let (lab, mut start) = lab(json!({}));
    kafka(&mut start).recovering = Some("orders-kafka-1");
    for line in COMMANDS {
        let mut world = start.clone();
        lab.ends(
            &mut world,
            &format!("{line} --accept needed-pod,unchecked-stop"),
            1,
            &["orders-kafka-1 recovers its logs"],
        );
        assert_eq!(stopped(&mut world), "");
    }
}

#[test]
fn a_pvc_that_is_gone_or_lost_stops_every_command_but_no_repair() {
    let (lab, mut start) = lab(json!({}));
    lab.ends(&mut start, "-f new.yaml", 0, &[]);
    let claim = "persistentvolumeclaim/disk0-orders-kafka-1".parse().unwrap();
    let (mut gone, mut lost) = (start.clone(), start);
    gone.objects.remove(&claim);
    lost.objects.get_mut(&claim).unwrap()["status"]["phase"] = "Lost".into();
    for mut world in [gone, lost] {
        for line in ["restart kafka --accept unhealthy", "-f old.yaml", "rollback"] {
            assert_eq!(lab.ends(&mut world, line, 1, &["risk[missing-pvc]", "disk0-orders-kafka-1"]).writes, 0);
        }
        lab.ends(&mut world, "restart orders-kafka-0", 0, &["complete"]);
        lab.ends(&mut world.clone(), "rollback --accept missing-pvc", 0, &["complete"]);
        make_pending(&mut world, &["orders-kafka-1"]);
        world.pending = &[];
        lab.ends(&mut world, "restart orders-kafka-1 --accept unhealthy", 0, &["complete"]);
    }
}

#[test]
fn a_quota_that_shrinks_in_the_middle_stops_the_roll() {
    let (lab, start) = lab(json!({}));
    let status = json!({ "hard": { "pods": "2" }, "used": { "pods": "4" } });
    let quota =
        json!({ "apiVersion": "v1", "kind": "ResourceQuota", "metadata": { "name": "tight" }, "status": status });
    for line in COMMANDS {
        let mut world = start.clone();
        let outcome = disturbed_at_first_stop(&lab, &mut world, line, Event::Apply(vec![quota.clone()]));
        assert!(
            outcome.contains("risk[refused-pod]: ResourceQuota tight") && stopped(&mut world).len() == 1,
            "{outcome}"
        );
    }
}

fn disturbed_at_first_stop(lab: &Lab, world: &mut World, line: &str, event: Event) -> String {
    let moments = lab.run(&mut world.clone(), line, End::InterruptedAt("stopping")).moments;
    let eviction = moments.iter().rposition(|moment| *moment == Moment::Write).unwrap();
    world.run_disturbed(&lab.command(&format!("{line} --yes")), eviction, event).said
}

#[test]
fn an_only_copy_is_a_risk_also_if_its_holder_is_silent_or_down() {
    let (lab, mut start) = lab(json!({ "kafka": { "storage": { "disk0": { "ephemeral": true } } } }));
    kafka(&mut start).topics = &[("logs", &["orders-kafka-2"], 1)];
    let mut worlds = [start.clone(), start.clone(), start];
    kafka(&mut worlds[0]).mute = vec!["orders-kafka-2"];
    kafka(&mut worlds[1]).mute = vec!["orders-kafka-0", "orders-kafka-1", "orders-kafka-2"];
    worlds[2].edit("pod/orders-kafka-2", |pod| pod["status"] = json!({ "phase": "Running" }));
    for world in &mut worlds {
        for line in COMMANDS {
            assert_eq!(lab.ends(world, line, 1, &["risk[only-copy]: orders-kafka-2"]).writes, 0);
        }
    }
}

#[test]
fn two_brokers_that_are_down_do_not_keep_a_disk_from_being_added() {
    let lab =
        Lab::new(&[("one", json!({})), ("two", json!({ "kafka": { "storage": { "disk1": { "size": "10Gi" } } } }))]);
    let mut world = lab.answering("one");
    make_pending(&mut world, &["orders-kafka-0", "orders-kafka-1"]);
    world.pending = &[];
    lab.ends(&mut world, "-f two.yaml", 0, &["complete"]);
    assert_eq!(stopped(&mut world), "012");
}

#[test]
fn a_small_role_loses_only_the_checks_that_it_rules_out() {
    let (lab, start) = lab(json!({}));
    for line in ["-f new.yaml", "restart kafka"] {
        let mut world = start.clone();
        world.forbidden = &["pods/exec"];
        let outcome = world.clone().run_with(&*lab.command(&format!("{line} --yes")), End::Never);
        assert!(
            outcome.code == Some(0) && outcome.said.contains("not checked: whether Kafka can spare"),
            "{}",
            outcome.said
        );
        world.delete_pvc("disk0-orders-kafka-1");
        lab.ends(&mut world, line, 1, &["risk[terminating-pvc]"]);
    }
    let mut world = start;
    world.forbidden = &["pods/delete", "pods/eviction"];
    kafka(&mut world).behind.insert("orders-kafka-0".to_owned(), 1);
    kafka(&mut world).slow = Some("orders-kafka-0");
    lab.ends(&mut world, "-f new.yaml", 1, &["you may not delete pods", "orders-kafka-0 is out of sync"]);
    kafka(&mut world).slow = None;
    assert_eq!(updated(&mut world), 0);
    lab.ends(&mut world, "-f new.yaml", 0, &["nodes: 3 of 3 updated"]);
    lab.assert_complete(&world, "new", "without the right to delete");
}

#[test]
fn the_strategy_and_partition_of_the_user_keep_their_meaning() {
    for (rollout, count) in [(json!({ "partition": 1 }), 2), (json!({ "strategy": "OnDelete" }), 0)] {
        let (lab, mut world) = lab(json!({ "kafka": { "rollout": rollout } }));
        let strategy = world.get(SET).unwrap()["spec"]["updateStrategy"].clone();
        lab.ends(&mut world, "-f new.yaml", 0, &["complete"]);
        assert_eq!((updated(&mut world), &world.get(SET).unwrap()["spec"]["updateStrategy"]), (count, &strategy));
        let line = "-f new.yaml --set kafka.rollout.partition=0 --set kafka.rollout.strategy=RollingUpdate";
        lab.ends(&mut world, line, 0, &["stopping orders-kafka-0", "nodes: 3 of 3 updated"]);
    }
}

#[test]
fn a_spent_budget_holds_a_restart_back_and_no_apply_even_if_a_webhook_denies_evictions() {
    let (lab, start) = lab(json!({}));
    let (mut spent, mut denied) = (start.clone(), start);
    (spent.is_budget_spent, denied.refused) = (true, Some("eviction"));
    denied.edit("poddisruptionbudget.policy/orders-kafka", |budget| {
        budget["status"] = json!({ "disruptionsAllowed": 0 })
    });
    for mut world in [spent, denied] {
        let annotations = world.get(SET).unwrap()["metadata"]["annotations"].clone();
        lab.ends(&mut world, "restart kafka", 1, &["allows no eviction now"]);
        assert_eq!((&*stopped(&mut world), &world.get(SET).unwrap()["metadata"]["annotations"]), ("", &annotations));
        lab.ends(&mut world, "-f new.yaml", 0, &["nodes: 3 of 3 updated"]);
    }
}

#[test]
fn batches_follow_the_replica_lists_and_the_budgets_of_others() {
    let (lab, mut start) =
        lab(json!({ "kafka": { "replicas": 6, "rollout": { "batch": 2 }, "disruptionBudget": { "enabled": false } } }));
    kafka(&mut start).topics = &[
        ("a", &["orders-kafka-0", "orders-kafka-1", "orders-kafka-2"], 2),
        ("b", &["orders-kafka-3", "orders-kafka-4", "orders-kafka-5"], 2),
    ];
    let spec = json!({ "selector": { "matchLabels": { "app.kubernetes.io/name": "kafka" } } });
    let status = json!({ "expectedPods": 6, "desiredHealthy": 5 });
    let budget = json!({ "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": { "name": "theirs" }, "spec": spec, "status": status });
    for line in COMMANDS {
        let mut world = start.clone();
        let said = lab.ends(&mut world, line, 0, &["batch 4", "min left", "the preferred leaders are elected"]).said;
        assert!(!said.contains("batch 5") && !kafka(&mut world).has_displaced_leaders, "{said}");

        let mut world = start.clone();
        world.store(budget.clone());
        kafka(&mut world).started_with = "auto.leader.rebalance.enable=false\n";
        lab.ends(&mut world, line, 0, &["one at a time, because PodDisruptionBudget theirs", "batch 6"]);
        assert!(kafka(&mut world).has_displaced_leaders);
    }
    start.forbidden = &["poddisruptionbudget.policy"];
    lab.ends(&mut start, "restart kafka", 0, &["the disruption budgets cannot be read", "batch 6"]);
}

#[test]
fn a_drain_beside_the_roll_takes_no_second_replica() {
    let (lab, mut start) = lab(json!({}));
    kafka(&mut start).topics = &[("lax", &["orders-kafka-0", "orders-kafka-1", "orders-kafka-2"], 1)];
    start.edit("pod/orders-kafka-1", |pod| pod["metadata"]["deletionTimestamp"] = "2027-01-15T08:00:00Z".into());
    for line in ["-f new.yaml", "restart orders-kafka-0 --accept unhealthy"] {
        let mut world = start.clone();
        lab.ends(&mut world, line, 1, &["orders-kafka-1 is stopping"]);
        assert_eq!(stopped(&mut world), "");
    }
}
