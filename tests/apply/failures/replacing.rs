//! `cpgen restart POD --replace-disk`. The model fails a test if a PVC is deleted while its server may run.

use std::time::Duration;

use super::*;
use crate::apply::lab::wanted;
use crate::support::memory::{End, Event, Moment, Repeated, text};
use crate::support::sweep;

/// A broker and a leading voter of each layout, with the PVCs that go.
const NODES: [(Layout, &str, &str); 5] = [
    (Layout::Separate, "orders-kafka-0 --replace-disk", "disk0-orders-kafka-0"),
    (Layout::Separate, "orders-kraft-0 --replace-disk", "metadata-orders-kraft-0"),
    (Layout::Combined, "orders-kafka-0 --replace-disk", "disk0-orders-kafka-0"),
    (Layout::Zookeeper, "orders-kafka-0 --replace-disk", "disk0-orders-kafka-0"),
    (Layout::Zookeeper, "orders-zookeeper-0 --replace-disk=data", "log-orders-zookeeper-0 data-orders-zookeeper-0"),
];

/// Returns the command with the keys that it asks for.
#[track_caller]
pub fn accepted(lab: &Lab, world: &mut World, words: &str) -> String {
    let outcome =
        lab.ends(world, &format!("restart {words} --accept replace-disk,delete-pvc"), 1, &["risk[replace-disk]"]);
    assert_eq!(outcome.writes, 0);
    format!("restart {words} --accept {}", wanted(&outcome.said).unwrap())
}

/// Checks that exactly these PVCs have gone, that no harm is done, and that no pod is left parked.
#[track_caller]
pub fn assert_erased(world: &mut World, claims: &str, said: &str) {
    world.settle();
    assert!(world.of_kind("Pod").all(|pod| text(pod, "/metadata/finalizers/0").is_empty()), "{said}");
    let truth = world.truth();
    let (mut erased, mut expected) = (truth.erased.clone(), Vec::from_iter(claims.split_whitespace()));
    // The roll chooses the order of the nodes. That of a node's PVCs is fixed.
    erased.sort_by_key(|claim| claim.chars().last());
    expected.sort_by_key(|claim| claim.chars().last());
    assert_eq!((erased.join(" "), &truth.harms[..]), (expected.join(" "), &[][..]), "{said}");
}

/// Returns the number of the write with which a run brings something about.
pub fn writes_until(lab: &Lab, start: &World, line: &str, has_happened: fn(&mut World) -> bool) -> usize {
    let is_after = |writes: &usize| {
        let mut world = start.clone();
        lab.run(&mut world, line, End::AfterWrites(*writes));
        has_happened(&mut world)
    };
    Vec::from_iter(0..128).partition_point(|writes| *writes == 0 || !is_after(writes))
}

#[test]
fn a_disk_goes_once_wherever_the_run_is_killed() {
    for (layout, words, claims) in NODES {
        let (lab, mut start) = platform(layout, Shape::Usual);
        let line = accepted(&lab, &mut start, words);
        let mut world = start.clone();
        let whole = lab.ends(&mut world, &line, 0, &["has all its data back"]);
        assert!(world.truth().partitions.iter().all(|partition| partition.in_sync.len() == 3), "{}", whole.said);
        assert_erased(&mut world, claims, &whole.said);
        for writes in sweep::sample(1..=whole.writes, 5, 3) {
            let mut world = start.clone();
            assert_eq!(lab.run(&mut world, &line, End::AfterWrites(writes)).code, None);
            world.settle();
            let is_parked = world.of_kind("Pod").any(|pod| pod["metadata"]["finalizers"][0].is_string());
            let is_spent = !is_parked && !world.truth().erased.is_empty();
            let said = lab.ends(&mut world, &line, is_spent.into(), &[]).said;
            assert_erased(&mut world, claims, &said);
            assert_eq!(world.truth().stopped.len(), 1, "{said}");
        }
    }
}

#[test]
fn ctrl_c_and_any_other_run_let_the_node_start_on_its_old_disk() {
    let (lab, mut start) = platform(Layout::Separate, Shape::Usual);
    let line = accepted(&lab, &mut start, NODES[0].1);
    let mut world = start.clone();
    let said = lab.interrupt(&mut world, &line, "  stopping orders-kafka-0");
    assert_erased(&mut world, "", &said);

    let stop = writes_until(&lab, &start, &line, |world| !world.truth().stopped.is_empty());
    lab.run(&mut start, &line, End::AfterWrites(stop));
    start.settle();
    start.objects.retain(|name, _| name.kind != "lease");
    assert_eq!(lab.ends(&mut start, "-f old.yaml --dry-run", 0, &["orders-kafka-0"]).writes, 0);
    for other in ["-f old.yaml", "-f brokers.yaml"] {
        let mut world = start.clone();
        let said = lab.ends(&mut world, other, 0, &["releasing orders-kafka-0"]).said;
        assert_erased(&mut world, "", &said);
    }
}

#[test]
fn no_pvc_goes_if_a_peer_fails_at_the_stop_or_the_node_falls_silent() {
    for (layout, words, claims) in sweep::sample(NODES, 3, 2) {
        let (lab, mut start) = platform(layout, Shape::Usual);
        let line = accepted(&lab, &mut start, words);
        let own = start.truth().find(words.split(' ').next().unwrap()).unwrap();
        let of_peer =
            small_failures(start.truth()).into_iter().filter(|faults| faults.len() == 1 && faults[0].0 == own + 2);
        for faults in of_peer.chain([vec![(own, Lost)]]) {
            let mut world = start.clone();
            world.truth().faults_at_stop.clone_from(&faults);
            let said = lab
                .ends(&mut world, &format!("{line},needed-pod,unchecked-stop --timeout=20s"), 1, &["keeps its disk"])
                .said;
            assert_erased(&mut world, "", &format!("{faults:?}: {said}"));
            if faults[0].1 == Frozen {
                world.fail(&[(own + 2, Healthy)]);
                world.settle();
                let said = lab.ends(&mut world, &line, 0, &[]).said;
                assert_erased(&mut world, claims, &said);
            }
        }
    }
}

#[test]
fn a_sound_voter_needs_all_others_at_the_commit_and_a_damaged_one_a_majority() {
    for (layout, words, claims) in [NODES[1], NODES[4]] {
        let (lab, mut world) = platform(layout, Shape::FiveVoters);
        let line = accepted(&lab, &mut world, words);
        world.truth().trailing_voter = Some(world.truth().servers[7].id);
        let said = lab.ends(&mut world, &line, 1, &["-4 is not seen to have all"]).said;
        assert_erased(&mut world, "", &said);
        world.fail(&[(7, Pending)]);
        assert_eq!(lab.ends(&mut world, &line, 1, &["an empty voter needs all others"]).writes, 0);
        world.fail(&[(3, Crashing)]);
        let said = lab.ends(&mut world, &line, 0, &[]).said;
        assert_erased(&mut world, claims, &said);
    }
}

#[test]
fn only_the_named_disk_goes() {
    let (lab, mut world) =
        platform_with(Layout::Separate, Shape::Usual, &json!({ "kafka": { "storage": { "disk1": {} } } }));
    for words in ["orders-kafka-0 --replace-disk", "orders-kafka-0 --replace-disk=disk2", "kafka --replace-disk=disk1"]
    {
        lab.ends(&mut world, &format!("restart {words}"), 2, &["--replace-disk"]);
    }
    let line = accepted(&lab, &mut world, "orders-kafka-0 --replace-disk=disk1");
    lab.ends(&mut world, &line.replace("=disk1", "=disk0"), 1, &["pass --accept"]);
    let said = lab.ends(&mut world, &line, 0, &[]).said;
    assert_erased(&mut world, "disk1-orders-kafka-0", &said);
}

#[test]
fn a_refusal_names_its_cause_and_stops_no_pod() {
    const CLAIM: &str = "persistentvolumeclaim/disk0-orders-kafka-0";
    type Change = fn(&mut World);
    let (lab, mut start) = platform(Layout::Separate, Shape::OneVoter);
    lab.ends(&mut start, "restart orders-kraft-0 --replace-disk", 1, &["grow it to three voters"]);
    let line = accepted(&lab, &mut start, NODES[0].1);
    let changes: [(&str, Change); 7] = [
        ("single-0 has no replica in sync elsewhere", |world| world.truth().add_partition("single", &[0], 1)),
        ("pair-0 would be below min ISR", |world| world.truth().add_partition("pair", &[0, 1], 2)),
        ("keeps its disk", |world| world.forbidden = &["pods/exec"]),
        ("disruption budget", |world| world.is_budget_spent = true),
        ("marked not to be deleted", |world| {
            world.edit(CLAIM, |claim| claim["metadata"]["annotations"]["helm.sh/resource-policy"] = "keep".into())
        }),
        ("apply the larger size", |world| {
            world.edit(CLAIM, |claim| claim["spec"]["resources"]["requests"]["storage"] = "9Ti".into())
        }),
        ("formatDisks", |world| {
            world.edit("configmap/orders-kafka-live", |map| map["data"]["never-format"] = "".into())
        }),
    ];
    for (words, change) in changes {
        let mut world = start.clone();
        change(&mut world);
        world.settle();
        let said = lab.ends(&mut world, &line, 1, &[words]).said;
        assert_erased(&mut world, "", &said);
        assert!(world.truth().stopped.is_empty(), "{said}");
    }
}

#[test]
fn no_pvc_goes_on_the_strength_of_a_late_look() {
    let (lab, mut start) = platform(Layout::Separate, Shape::Usual);
    let line = accepted(&lab, &mut start, NODES[0].1);
    let writes = writes_until(&lab, &start, &line, |world| !world.truth().erased.is_empty());
    let moments = lab.run(&mut start.clone(), &line, End::AfterWrites(writes)).moments;
    let deletion = moments.iter().rposition(|moment| *moment == Moment::Write).unwrap();
    let command = lab.command(&format!("{line} --yes"));
    // The last two calls before it confirm the lock and read the pod. Without a delay, no run could see the failure.
    for (before, seconds, claims) in [(1, 0, NODES[0].2), (1, 10, ""), (2, 10, "")] {
        let mut world = start.clone();
        let failure = Event::Edit(|world| world.fail(&[(1, Crashing)]));
        let event = Event::Delay(Duration::from_secs(seconds), failure.into());
        let said = world.run_disturbed(&command, deletion - before, event).said;
        assert_eq!(world.truth().erased.join(" "), claims, "{said}");
    }
}

#[test]
fn the_throttle_starts_without_a_wait_after_the_deletion() {
    let (lab, mut start) = platform(Layout::Separate, Shape::Usual);
    let line = accepted(&lab, &mut start, NODES[0].1);
    let jobs_and_time_after = |writes: usize| {
        let mut world = start.clone();
        let time = lab.run(&mut world, &line, End::AfterWrites(writes)).time;
        (world.jobs_started, time)
    };

    let deletion = writes_until(&lab, &start, &line, |world| !world.truth().erased.is_empty());
    let (earlier_jobs, deleted_at) = jobs_and_time_after(deletion);
    let throttle = (deletion..deletion + 16).map(jobs_and_time_after).find(|(jobs, _)| *jobs > earlier_jobs);

    // A killed run notices that at its next call, which follows the wait at the end of the same turn.
    let end_of_turn = deleted_at + Duration::from_secs(3);
    assert_eq!(throttle, Some((earlier_jobs + 1, end_of_turn)));
}

#[test]
fn a_second_run_in_the_middle_erases_no_second_disk() {
    let (lab, mut start) = platform(Layout::Separate, Shape::Usual);
    let line = accepted(&lab, &mut start, NODES[0].1);
    let command = lab.command(&format!("{line} --yes"));
    let (moments, second) = (start.clone().run_with(&*command, End::Never).moments, Repeated::new(command.clone()));
    let writes = (0..moments.len()).filter(|at| moments[*at] == Moment::Write);
    for write in sweep::sample(writes, 4, 1) {
        for moment in write - 1..=write + 1 {
            let mut world = start.clone();
            let said = world.run_disturbed(&command, moment, Event::SecondRun(second.clone())).said;
            assert_erased(&mut world, NODES[0].2, &format!("at {moment}: {said}"));
        }
    }
}

#[test]
fn a_broker_that_may_recover_its_logs_keeps_its_disk_until_it_crashes() {
    let (lab, mut world) = platform(Layout::Separate, Shape::Usual);
    let line = accepted(&lab, &mut world, NODES[0].1);
    world.fail(&[(0, Recovering)]);
    let mut patient = world.clone();
    let waited = lab.ends(&mut patient, &line, 1, &["recovers its logs"]);
    assert_erased(&mut patient, "", &waited.said);
    let crash = Event::Edit(|world| world.fail(&[(0, Crashing)]));
    let said = world.run_disturbed(&lab.command(&format!("{line} --yes")), waited.moments.len() / 2, crash).said;
    assert_erased(&mut world, NODES[0].2, &said);
}

#[test]
fn a_node_that_serves_keeps_its_disk_unless_a_trial_gets_a_new_one() {
    let (lab, mut world) = platform(Layout::Separate, Shape::Usual);
    let line = accepted(&lab, &mut world, NODES[0].1);
    world.failing = Some("volume-trial");
    let said = lab.ends(&mut world, &line, 1, &["the trial of its new volume"]).said;
    assert!(world.truth().stopped.is_empty(), "{said}");

    world.fail(&[(0, Crashing)]);
    let said = lab.ends(&mut world, &line, 0, &[]).said;
    assert_erased(&mut world, NODES[0].2, &said);
}

#[test]
fn no_finalizer_stays_on_a_running_pod_while_a_budget_refuses() {
    let (lab, mut world) = platform(Layout::Separate, Shape::Usual);
    let line = accepted(&lab, &mut world, NODES[0].1);
    world.is_budget_spent = true;
    let is_parked_after = |writes: usize| {
        let mut killed = world.clone();
        lab.run(&mut killed, &line, End::AfterWrites(writes));
        killed.of_kind("Pod").any(|pod| pod["metadata"]["finalizers"][0].is_string())
    };

    // The refused eviction may count as a write.
    let parking = (1..60).find(|writes| is_parked_after(*writes)).unwrap();
    assert!(!is_parked_after(parking + 1) || !is_parked_after(parking + 2));
}

#[test]
fn each_disk_of_a_broker_needs_room_for_its_share_by_count() {
    let disks = json!({ "kafka": { "storage": { "disk0": { "size": "1Ti" }, "disk1": { "size": "100Gi" } } } });
    let (lab, mut start) = platform_with(Layout::Separate, Shape::Usual, &disks);
    let line = accepted(&lab, &mut start, "orders-kafka-0 --replace-disk=disk0");
    start.truth().placements = vec![("large", "disk0", 60 << 30), ("small", "disk1", 1 << 30)];
    (0..9).for_each(|_| start.truth().add_partition("large", &[0, 1, 2], 2));

    // With twenty partitions on disk1, Kafka puts all thirteen back on disk0.
    for (on_second_disk, code, text) in [(2, 1, "disk1 could get 362Gi"), (20, 0, "has all its data back")] {
        let mut world = start.clone();
        (0..on_second_disk).for_each(|_| world.truth().add_partition("small", &[0, 1, 2], 2));
        world.settle();
        let said = lab.ends(&mut world, &line, code, &[text]).said;
        assert_erased(&mut world, if code == 0 { NODES[0].2 } else { "" }, &said);
    }
}

#[test]
fn the_other_replicas_tell_what_a_disk_that_cannot_be_read_gets_back() {
    let disk = json!({ "kafka": { "storage": { "disk0": { "size": "10Gi" } } } });
    let (lab, mut world) = platform_with(Layout::Separate, Shape::Usual, &disk);
    let line = accepted(&lab, &mut world, NODES[0].1);
    world.truth().placements = vec![("orders", "disk0", 4 << 30)];
    world.fail(&[(0, Crashing)]);
    let said = lab.ends(&mut world, &line, 1, &["disk0 could get 12Gi", "ask for at least 15Gi"]).said;
    assert_erased(&mut world, "", &said);
}

#[test]
fn a_controller_keeps_its_disk_if_it_would_not_get_its_vote_back() {
    let (lab, mut start) =
        platform_with(Layout::Separate, Shape::Usual, &json!({ "platform": { "version": "8.1.0" } }));
    let line = accepted(&lab, &mut start, NODES[1].1);
    for (level, code, claims, text) in [(1, 1, "", "upgrade the controllers to 8.2.1"), (0, 0, NODES[1].2, "complete")]
    {
        let mut world = start.clone();
        world.truth().kraft_version = level;
        let said = lab.ends(&mut world, &line, code, &[text]).said;
        assert_erased(&mut world, claims, &said);
    }
}

#[test]
fn the_topic_of_the_throttle_gets_its_replicas_before_the_stop() {
    let (lab, mut start) = platform(Layout::Separate, Shape::Usual);
    let line = accepted(&lab, &mut start, NODES[0].1);
    for earlier_replicas in [None, Some(&[0])] {
        let mut world = start.clone();
        earlier_replicas.inspect(|replicas| world.truth().add_partition("__cpgen-operations", *replicas, 1));
        world.settle();
        lab.interrupt(&mut world, &line, "  stopping orders-kafka-0");
        assert_eq!(world.truth().partitions.last().unwrap().replicas, [0, 1, 2]);
    }
}
