//! Single failures, with what the user reads.

use super::*;
use crate::apply::lab::{start_pod, start_watcher, wanted};
use crate::support::binary::project;
use crate::support::memory::{End, Manager};
use crate::support::sweep;

const SET: &str = "statefulset.apps/orders-kafka";
const ALL_WAIVERS: &str = "--accept needed-pod,unchecked-stop";

/// Runs a command that has to stop exactly these pods. Returns what it has said, and the harm that it has done.
#[track_caller]
fn harmful(lab: &Lab, world: &mut World, line: &str, code: u8, stopped: &str) -> (String, Vec<Harm>) {
    world.truth().stopped.clear();
    let said = lab.ends(world, line, code, &[]).said;
    assert_eq!(world.truth().stopped.join(" ").replace("orders-", ""), stopped, "{line}:\n{said}");
    (said, world.truth().harms.drain(..).map(|(_, harm)| harm).collect())
}

/// The same for a command that must do no harm, and has to say these words.
#[track_caller]
fn run(lab: &Lab, world: &mut World, line: &str, code: u8, stopped: &str, words: &str) -> String {
    let (said, harms) = harmful(lab, world, line, code, stopped);
    assert!(harms.is_empty() && said.contains(words), "{line}: {harms:?}, expected `{words}`:\n{said}");
    said
}

/// Returns the command with which new brokers get a condition.
fn breaking(fault: &str) -> String {
    format!("-f old.yaml --set kafka.podAnnotations.fault={fault}")
}

/// Returns the flag that adds the key for a risk to the values.
fn key(risk: &str, subject: &str) -> String {
    use sha2::{Digest, Sha256};
    format!("--set accept.{risk}-{:.8x}=reviewed", Sha256::digest(format!("{risk}\n{subject}\n0")))
}

#[test]
fn no_broker_stops_while_its_quorum_has_no_leader() {
    for (layout, fault) in [(Layout::Separate, Frozen), (Layout::Separate, Lost), (Layout::Zookeeper, Crashing)] {
        let (lab, mut world) = platform(layout, Shape::Usual);
        world.fail(&[(3, fault), (4, fault)]);
        assert_eq!(wanted(&run(&lab, &mut world, "-f brokers.yaml", 1, "", "has no leader")), None);
        world.fail(&[(3, Healthy), (4, Healthy)]);
        run(&lab, &mut world, "-f brokers.yaml", 0, "kafka-2 kafka-1 kafka-0", "complete");
    }
}

#[test]
fn the_accepted_loss_of_one_topic_covers_no_other() {
    let topics =
        json!({ "topics": { "scratch": { "partitions": 1, "replicas": 1, "config": { "min.insync.replicas": 1 } } } });
    let (lab, mut start) = platform_with(Layout::Separate, Shape::Ephemeral, &topics);
    start.truth().add_partition("scratch", &[2], 1);
    start.settle();
    let sentence = "brokers with an ephemeral disk restart, 1 at a time, and topic `scratch` has 1 replica: messages on these disks are lost";
    let line = format!("-f brokers.yaml {}", key("only-copy", &format!("{SET}: {sentence}")));
    assert_eq!(
        harmful(&lab, &mut start.clone(), &line, 0, "kafka-2 kafka-1 kafka-0").1,
        [Harm::LostRecords("scratch")]
    );

    let mut world = start.clone();
    world.fail(&[(0, Crashing), (1, Crashing), (2, Crashing)]);
    run(
        &lab,
        &mut world,
        &line,
        1,
        "",
        "risk[only-copy]: orders-kafka-0 has an ephemeral disk that may have the only copy",
    );

    start.truth().add_partition("by-hand", &[2], 1);
    start.settle();
    run(&lab, &mut start, &line, 1, "", "only copy of partitions of by-hand,");
}

#[test]
fn the_key_for_a_live_only_copy_names_its_topics_and_that_of_0_5_still_accepts() {
    let (lab, mut world) = platform(Layout::Separate, Shape::Ephemeral);
    let accepting = |content: &str| {
        let sentence =
            format!("orders-kafka-2 has an ephemeral disk with the only copy of {content}, which a restart erases");
        format!("-f brokers.yaml {}", key("only-copy", &sentence))
    };
    world.truth().add_partition("logs", &[2], 1);
    world.settle();
    for content in ["some partitions", "partitions of logs"] {
        harmful(&lab, &mut world.clone(), &accepting(content), 0, "kafka-2 kafka-1 kafka-0");
    }
    world.truth().add_partition("payments", &[2], 1);
    world.settle();
    run(&lab, &mut world, &accepting("partitions of logs"), 1, "", "payments-0");
}

#[test]
fn ephemeral_voters_are_not_erased_together() {
    for layout in [Layout::Separate, Layout::Zookeeper] {
        let (lab, mut world) = platform(layout, Shape::Ephemeral);
        world.fail(&[(3, Crashing), (4, Crashing), (5, Crashing)]);
        run(&lab, &mut world, "-f voters.yaml", 1, "", "may have the only copy of the metadata");
    }
}

#[test]
fn the_only_copy_of_the_schemas_stays() {
    let values = json!({ "schemaRegistry": { "enabled": true }, "provisioning": { "watcher": { "always": true } } });
    let (lab, mut start) = platform_with(Layout::Separate, Shape::Usual, &values);
    start_watcher(&mut start);
    start_pod(&mut start, "orders-schema-registry");
    let line = "-f old.yaml --set schemaRegistry.env.A=b";
    run(&lab, &mut start.clone(), line, 0, "", "complete");

    let mut world = start.clone();
    let found = json!({ "kind": "state-missing", "type": "schema-registry", "name": "_schemas", "text": "" });
    world.kafka.as_mut().unwrap().found.push(found);
    for line in [line, "restart schemaRegistry --accept unhealthy"] {
        assert_eq!(lab.ends(&mut world, line, 1, &["risk[only-copy]", "_schemas"]).writes, 0);
    }
    run(&lab, &mut world.clone(), "-f brokers.yaml", 0, "kafka-2 kafka-1 kafka-0", "complete");
    run(&lab, &mut world, &format!("{line} --accept only-copy"), 0, "", "complete");

    // If the watcher is silent, the brokers have to show the topic.
    start.kafka.as_mut().unwrap().closed = Some("orders-provisioning-watcher-a");
    run(&lab, &mut start, line, 1, "", "risk[unchecked-stop]");
    start.truth().add_partition("_schemas", &[0, 1, 2], 2);
    start.settle();
    run(&lab, &mut start, line, 0, "", "complete");
}

#[test]
fn a_pod_that_the_change_has_broken_blocks_the_others_until_it_is_replaced() {
    const FAULTS: [&str; 3] = ["starting", "crashing", "pending"];
    for (layout, sampled_fault) in LAYOUTS.into_iter().zip(FAULTS) {
        let (lab, start) = platform(layout, Shape::Usual);
        for fault in sweep::one_or_all(sampled_fault, FAULTS) {
            let (mut world, line) = (start.clone(), breaking(fault));
            let restart = format!("restart orders-kafka-1 {ALL_WAIVERS},unhealthy");
            for (line, stopped) in
                [(&line, "kafka-2"), (&line, ""), (&format!("{line} {ALL_WAIVERS}"), ""), (&restart, "")]
            {
                let said = run(&lab, &mut world, line, 1, stopped, "orders-kafka-2 worked before this change");
                assert!(wanted(&said).is_none() && said.lines().last().unwrap().contains("to go back"), "{said}");
                assert!(!said.contains("log recovery") && !said.contains("recovers its logs"), "{said}");
            }
            let other_mistake = format!("{line} --set kafka.podAnnotations.again=b {ALL_WAIVERS}");
            run(&lab, &mut world.clone(), &other_mistake, 1, "kafka-2", "worked before this change");
            for (line, end, stopped) in
                [("rollback", "old", "kafka-2"), ("-f brokers.yaml", "brokers", "kafka-2 kafka-1 kafka-0")]
            {
                let mut world = world.clone();
                run(&lab, &mut world, line, 0, stopped, "complete");
                lab.assert_complete(&world, end, line);
                assert!(!world.get(SET).unwrap().to_string().contains("stopped-pods"));
            }
        }
    }
}

#[test]
fn a_kill_at_any_write_does_not_let_a_bad_change_spread() {
    let (lab, start) = platform(Layout::Combined, Shape::Usual);
    let line = format!("{} {ALL_WAIVERS}", breaking("starting"));
    for writes in sweep::sample(1..=lab.run(&mut start.clone(), &line, End::Never).writes, 5, 2) {
        let mut world = start.clone();
        lab.run(&mut world, &line, End::AfterWrites(writes));
        lab.ends(&mut world, &line, 1, &["worked before this change"]);
        assert_eq!(world.truth().stopped, ["orders-kafka-2"]);
    }
}

#[test]
fn a_rollback_replaces_the_broken_pod_while_the_quorum_has_no_leader() {
    let (lab, mut world) = platform(Layout::Combined, Shape::Usual);
    run(&lab, &mut world, &breaking("starting"), 1, "kafka-2", "");
    world.fail(&[(0, Frozen)]);
    assert!(!world.truth().has_leader());
    run(&lab, &mut world, "rollback", 0, "kafka-2", "complete");
    assert!(world.truth().has_leader());

    // This broker has registered, and has not become Ready.
    let (lab, mut world) = platform(Layout::Separate, Shape::Usual);
    lab.interrupt(&mut world, "-f brokers.yaml", "stopping orders-kafka-2");
    world.step();
    world.fail(&[(3, Frozen), (4, Frozen)]);
    assert_eq!(harmful(&lab, &mut world, "rollback", 1, "kafka-2").1, [Harm::NoReturn]);
    world.fail(&[(3, Healthy), (4, Healthy)]);
    run(&lab, &mut world, "rollback", 0, "", "complete");
}

#[test]
fn a_repeated_roll_fails_for_the_same_reason() {
    let (lab, mut world) = platform(Layout::Separate, Shape::Usual);
    let line = breaking("lagging@orders-kafka-0");
    for stopped in ["kafka-2 kafka-1 kafka-0", ""] {
        run(&lab, &mut world, &line, 1, stopped, "orders-kafka-0 has not rejoined the ISR");
    }
    run(&lab, &mut world.clone(), "rollback", 0, "kafka-0 kafka-2 kafka-1", "complete");
    world.fail(&[(0, Healthy)]);
    run(&lab, &mut world, &line, 0, "", "complete");
}

#[test]
fn a_pod_that_was_broken_before_blocks_only_what_kafka_cannot_spare() {
    let (lab, mut world) = platform(Layout::Separate, Shape::FiveVoters);
    world.truth().do_faults_last = true;
    world.fail(&[(4, Crashing)]);
    let said = run(&lab, &mut world, "-f voters.yaml", 1, "kraft-1 kraft-4 kraft-3 kraft-2 kraft-0", "orders-kraft-1");
    assert!(!said.contains("worked before"), "{said}");
}

#[test]
fn a_hold_of_0_5_continues() {
    let (lab, start) = platform(Layout::Separate, Shape::Usual);
    for (fault, code, stopped) in [("none", 0, "kafka-1 kafka-0"), ("crashing", 1, "")] {
        let (mut world, line) = (start.clone(), breaking(fault));
        lab.interrupt(&mut world, &line, "stopping orders-kafka-2");
        world.settle();
        world.edit(SET, |set| {
            json_patch::merge(set, &json!({ "metadata": { "annotations": { "cpgen.dev/stopped-pods": null } } }))
        });
        run(&lab, &mut world.clone(), "rollback", 0, "kafka-2", "complete");
        assert_eq!(wanted(&run(&lab, &mut world, &line, code, stopped, "")), None);
        if code == 1 {
            run(&lab, &mut world, &line, 1, "", "If the change is the cause");
            harmful(&lab, &mut world, &format!("{line} --accept needed-pod"), 1, "kafka-1");
        }
    }
}

#[test]
fn voters_and_brokers_without_a_pod_count() {
    for (layout, shape, pod, words) in [
        (Layout::Separate, Shape::ScaledByHand, "kraft-1", "the quorum needs orders-kraft-1"),
        (Layout::Zookeeper, Shape::ScaledByHand, "zookeeper-1", "ZooKeeper needs orders-zookeeper-1"),
        (Layout::Separate, Shape::OutsideBrokers, "kafka-0", "below min ISR, such as shared-0"),
    ] {
        let (lab, mut world) = platform(layout, shape);
        run(&lab, &mut world, &format!("restart orders-{pod} --accept unhealthy"), 1, "", words);
    }
}

#[test]
fn a_needed_pod_is_offered_only_if_no_foreign_budget_keeps_it() {
    let (lab, mut world) = platform(Layout::Separate, Shape::Usual);
    world.fail(&[(0, Pending)]);
    let line = "restart orders-kafka-1 --accept unhealthy";
    run(&lab, &mut world, line, 1, "", "pass --accept needed-pod");
    harmful(&lab, &mut world.clone(), &format!("{line},needed-pod"), 0, "kafka-1");

    world.edit("poddisruptionbudget.policy/orders-kafka", |budget| budget["metadata"]["labels"] = json!({}));
    assert_eq!(wanted(&run(&lab, &mut world, line, 1, "", "PodDisruptionBudget orders-kafka")), None);
    run(&lab, &mut world, &format!("{line},needed-pod"), 1, "", "allows no eviction");
}

#[test]
fn tools_back_off_during_a_wait_and_a_healthy_roll_needs_none() {
    let (lab, mut world) = platform(Layout::Separate, Shape::Usual);
    run(&lab, &mut world, "-f brokers.yaml", 0, "kafka-2 kafka-1 kafka-0", "complete");
    assert_eq!(world.truth().tool_starts, 0);
    world.fail(&[(0, Pending)]);
    for (timeout, most) in [("30s", 5), ("20m", 16)] {
        world.truth().tool_starts = 0;
        run(
            &lab,
            &mut world,
            &format!("restart orders-kafka-1 --accept unhealthy --timeout {timeout}"),
            1,
            "",
            "below min ISR",
        );
        assert!(world.truth().tool_starts <= most, "{timeout}: {}", world.truth().tool_starts);
    }
}

#[test]
fn a_log_recovery_ends_only_with_its_own_acceptance() {
    let (lab, mut start) = platform(Layout::Separate, Shape::Usual);
    start.fail(&[(1, Recovering)]);
    let line = "restart orders-kafka-1 --accept unhealthy";
    for (rights, risk) in [(&[][..], "stalled-recovery"), (&["pods/exec", "pods/log"], "unchecked-stop")] {
        let mut world = start.clone();
        world.forbidden = rights;
        assert_eq!(wanted(&run(&lab, &mut world, &format!("{line},needed-pod"), 1, "", "recover")), Some(risk));
        assert!(
            harmful(&lab, &mut world, &format!("{line},{risk}"), 0, "kafka-1").0.contains(&format!("risk[{risk}]"))
        );
    }
}

#[test]
fn an_acceptance_and_an_unknown_fact_wait_three_minutes_or_half_the_timeout() {
    let (lab, mut start) = platform(Layout::Separate, Shape::Usual);
    let line = "restart orders-kafka-1 --accept unhealthy";
    for (fault, flags, code, minutes) in [
        (Pending, ",needed-pod --timeout 20m", 0, 3..5),
        (Pending, ",needed-pod --timeout 2m", 0, 1..2),
        (Mute, " --timeout 20m", 1, 3..5),
    ] {
        let mut world = start.clone();
        world.fail(&[(0, fault)]);
        let time = lab.ends(&mut world, &format!("{line}{flags}"), code, &[]).time;
        assert!(minutes.contains(&(time.as_secs() / 60)), "{flags}: {time:?}");
    }
    start.fail(&[(0, Mute)]);
    run(&lab, &mut start, &format!("{line},unchecked-stop"), 0, "kafka-1", "risk[unchecked-stop]");
}

#[test]
fn an_external_quorum_is_not_checked() {
    for (layout, title) in [(Layout::Separate, "the quorum"), (Layout::Zookeeper, "ZooKeeper")] {
        let (lab, mut world) = platform(layout, Shape::Usual);
        // While its Service exists, it is a quorum whose StatefulSet somebody has deleted.
        world.objects.retain(|name, _| !name.name.contains(layout.voters()) || name.kind == "service");
        run(&lab, &mut world, "restart orders-kafka-1 --accept unhealthy", 1, "", "has no leader");
        world.objects.retain(|name, _| !name.name.contains(layout.voters()));
        run(
            &lab,
            &mut world,
            "restart orders-kafka-1",
            0,
            "kafka-1",
            &format!("not checked: whether {title} has a leader"),
        );
    }
}

#[test]
fn only_a_server_that_would_ignore_sigterm_gets_a_short_grace_period() {
    let (lab, start) = platform(Layout::Combined, Shape::Usual);
    for (fault, is_short) in [(Starting, true), (Frozen, true), (Mute, false), (Lagging, false)] {
        let mut world = start.clone();
        world.fail(&[(1, fault)]);
        run(&lab, &mut world, "-f all.yaml", 0, "kafka-1 kafka-2 kafka-0", "complete");
        assert_eq!(world.truth().graces, Vec::from_iter(is_short.then(|| ("orders-kafka-1".to_owned(), 30))));
    }
}

#[test]
fn a_repair_gets_through_a_closed_budget_and_no_broker_that_closes_it_counts_as_idle() {
    let (lab, mut start) = platform(Layout::Separate, Shape::ClosingBudget);
    start.fail(&[(1, Lagging)]);
    run(&lab, &mut start.clone(), "-f brokers.yaml", 0, "kafka-1 kafka-2 kafka-0", "complete");
    run(&lab, &mut start.clone(), "restart orders-kafka-1 --accept unhealthy", 0, "kafka-1", "1 of 1 restarted");

    let mut world = start.clone();
    lab.run(&mut world, "-f old.yaml --set kafka.networkPolicy.enabled=true", End::Never);
    assert!(world.of_kind("NetworkPolicy").next().is_some() && world.truth().stopped.is_empty());

    start.fail(&[(2, Lagging)]);
    start.forbidden = &["pods/exec"];
    run(&lab, &mut start, "-f brokers.yaml", 1, "", "is not Ready");
}

#[test]
fn a_platform_of_0_5_that_kubectl_has_applied_rolls_by_the_same_facts() {
    let release = project("tests/releases/a1f136af").display().to_string();
    let manifests = crate::support::recorded::objects("a1f136af", "zookeeper");
    let (lab, mut world) = (Lab::new(&[]), World::answering());
    world.apply_all(&manifests, Manager::ClientSide);
    world.settle();
    world.truth = Some(Truth::of_pods(&world));
    world.truth().add_partition("orders", &[0, 1, 2], 2);
    world.settle();
    let line = format!("-f {release}/values/zookeeper.yaml --set kafka.podAnnotations.a=b");
    world.fail(&[(1, Lagging)]);
    world.fail(&[(3, Frozen), (4, Frozen)]);
    // ZooKeeper gets a new start script, so its frozen servers go first, and no broker stops before it has a leader.
    let order = "legacy-zookeeper-1 legacy-zookeeper-0 legacy-kafka-1 legacy-zookeeper-2 legacy-kafka-2 legacy-kafka-0";
    run(&lab, &mut world, &line, 0, order, "has no leader");
}
