//! Large platforms: values in several ConfigMaps, an apply of only what differs, and waits that see slow progress.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::histories::Dice;
use super::lab::Lab;
use crate::support::memory::{End, Event, Kafka, Manager, Moment, Repeated, SlowStart, World, label, text};
use crate::support::platform::merged;
use crate::support::sweep;

/// Returns values that no compression lets fit into one ConfigMap.
pub fn bulk() -> Value {
    let mut dice = Dice(7);
    let mut noise = || String::from_iter((0..700_000).map(|_| char::from(b'a' + dice.below(26) as u8)));
    json!({ "extra": { "a": noise(), "b": noise(), "c": noise() } })
}

fn parts(world: &World) -> BTreeSet<String> {
    let own = world.of_kind("ConfigMap").filter(|map| label(map, "cpgen.dev/stored") == "orders");
    own.map(|map| text(map, "/metadata/name").to_owned()).collect()
}

fn format(world: &World) -> &str {
    text(world.get("configmap/orders-apply").unwrap(), "/data/format")
}

fn large() -> Lab {
    let with = |value: &str| merged(&bulk(), &json!({ "kafka": { "env": { "A": value } } }));
    Lab::new(&[("small", json!({})), ("old", with("a")), ("new", with("b"))])
}

#[test]
fn large_values_are_spread_and_roll_back() {
    let lab = large();
    let mut world = lab.installed("small");
    assert_eq!((format(&world), parts(&world).len()), ("1", 0));
    lab.ends(&mut world, "-f old.yaml", 0, &["complete"]);
    // The large values take two parts, and the small ones at the start of the plan take one.
    assert_eq!((format(&world), parts(&world).len()), ("2", 3));
    // A kill between the two parts of the new values.
    assert_eq!(lab.run(&mut world, "-f new.yaml", End::AfterWrites(1)).code, None);
    assert_eq!(parts(&world).len(), 4);
    let kept = lab.ends(&mut world.clone(), "-f old.yaml", 0, &["complete"]).deleted;
    assert_eq!(kept.len(), 1, "the part that nothing names goes");
    let said = lab.ends(&mut world, "-f new.yaml", 0, &["`kafka.env.A` changes from a to b"]).said;
    assert!(!said.contains("note:") && !said.contains("warning:"), "{said}");
    lab.ends(&mut world, "rollback", 0, &["rolling back to revision 2"]);
    lab.assert_complete(&world, "old", "after the rollback");

    let mut damaged = world.clone();
    damaged.objects.retain(|name, _| !name.name.contains("-stored-") || name.name.ends_with("-1"));
    lab.ends(&mut damaged, "-f old.yaml", 0, &["orders-stored-* is missing or broken", "complete"]);
    let said = lab.ends(&mut damaged, "-f old.yaml", 0, &["complete"]).said;
    assert!(!said.contains("missing or broken"), "{said}");

    lab.ends(&mut world, "uninstall orders", 0, &["complete"]);
    assert_eq!(parts(&world).len(), 0);
}

#[test]
fn an_apply_sends_only_what_differs_and_repairs_drift() {
    let lab =
        Lab::new(&[("old", json!({ "topics": { "a": {} } })), ("new", json!({ "topics": { "a": {}, "b": {} } }))]);
    for flag in ["", " --server-side"] {
        let mut world = World::default();
        lab.ends(&mut world, &format!("-f old.yaml{flag}"), 0, &["complete"]);
        world.sent.clear();
        let said = lab.ends(&mut world, "-f new.yaml", 0, &["what changes:\n  topic `b` is added\n"]).said;
        let mut others = world.sent.iter().filter(|name| name.contains("-kafka") || name.contains("-kraft"));
        assert_eq!(others.next(), None, "{said}");
        world.sent.clear();
        world.edit("configmap/orders-kafka-config", |map| {
            map["data"]["server.properties"] =
                format!("{}num.io.threads=3\n", text(map, "/data/server.properties")).into();
        });
        world
            .edit("statefulset.apps/orders-kafka", |set| set["metadata"]["annotations"]["cpgen.dev/size"] = "0".into());
        lab.ends(&mut world, "-f new.yaml", 0, &["complete"]);
        world.sent.retain(|name| !name.ends_with("-apply") && !name.contains("-revision-"));
        assert_eq!(Vec::from_iter(&world.sent), ["configmap/orders-kafka-config", "statefulset.apps/orders-kafka"]);
        lab.assert_complete(&world, "new", "after the repair");
    }
}

#[test]
fn a_field_that_somebody_has_set_first_goes_when_the_values_drop_it() {
    let lab = Lab::new(&[("old", json!({})), ("new", json!({ "kafka": { "labels": { "team": "a" } } }))]);
    let mut world = lab.running("old", Manager::ClientSide);
    world.edit("statefulset.apps/orders-kafka", |set| set["metadata"]["labels"]["team"] = "a".into());
    for name in ["new", "old"] {
        lab.ends(&mut world, &format!("-f {name}.yaml"), 0, &["complete"]);
    }
    assert_eq!(label(world.get("statefulset.apps/orders-kafka").unwrap(), "team"), "");
}

#[test]
fn a_wait_goes_on_while_a_pod_advances_and_ends_when_it_stalls() {
    let lab = Lab::new(&[
        ("old", json!({})),
        ("rolled", json!({ "kafka": { "env": { "A": "b" } } })),
        ("topic", json!({ "topics": { "a": {} } })),
    ]);
    let installed = lab.answering("old");
    for (line, start, words) in [
        ("-f rolled.yaml", SlowStart::Loading, "of 1000 logs in /data, about 2 min left"),
        ("-f rolled.yaml", SlowStart::CatchingUp, "orders-kafka-2 catches up, and is "),
        ("restart orders-kafka-2", SlowStart::Loading, "orders-kafka-2 has loaded "),
        ("-f topic.yaml", SlowStart::Provisioning, ": created"),
    ] {
        let line = format!("{line} --timeout=1m");
        let slow = |stalls_at| {
            let mut world = installed.clone();
            world.kafka = Some(Kafka { slow_start: Some((start, 200, stalls_at)), ..Kafka::default() });
            world
        };
        assert!(lab.ends(&mut slow(0), &line, 0, &[words, "complete"]).time.as_secs() > 180);
        let stalled = lab.ends(&mut slow(100), &line, 1, &["no progress for 60 s"]);
        assert!((150..260).contains(&stalled.time.as_secs()), "{line}: {:?}", stalled.time);
    }
}

#[test]
fn a_job_that_still_advances_at_its_deadline_runs_again() {
    let topic = json!({ "topics": { "a": {} }, "provisioning": { "deadlineSeconds": 200 } });
    let lab = Lab::new(&[("old", json!({})), ("topic", topic)]);
    let installed = lab.answering("old");
    // The steps that are left when it stalls, the exit code, and how often it runs again.
    for (stalls_at, code, repeats) in [(0, 0, 2), (500, 1, 0), (350, 1, 1)] {
        let mut world = installed.clone();
        world.kafka = Some(Kafka { slow_start: Some((SlowStart::Provisioning, 500, stalls_at)), ..Kafka::default() });
        let said = lab
            .ends(&mut world, "-f topic.yaml --timeout=10m", code, &[["complete", "has failed"][usize::from(code)]])
            .said;
        assert_eq!(said.matches("so it runs again").count(), repeats, "{said}");
    }
}

/// Returns a platform on which the Job of `topic.yaml` passes its deadline once.
fn slow_provisioning() -> (Lab, World) {
    let topic = json!({ "topics": { "a": {} }, "provisioning": { "deadlineSeconds": 200 } });
    let lab = Lab::new(&[("old", json!({})), ("topic", topic)]);
    let mut start = lab.answering("old");
    start.kafka = Some(Kafka { slow_start: Some((SlowStart::Provisioning, 260, 0)), ..Kafka::default() });
    (lab, start)
}

#[test]
fn a_job_does_not_run_again_after_somebody_has_reverted_its_change() {
    let (lab, start) = slow_provisioning();
    let command = lab.command("-f topic.yaml --timeout=10m --yes");
    let moments = start.clone().run_with(&*command, End::Never).moments;
    let writes = Vec::from_iter((0..moments.len()).filter(|number| moments[*number] == Moment::Write));
    let [.., applied, deleted, _applied_again, _suspended] = writes[..] else { panic!("{moments:?}") };
    let second_run = lab.command("-f old.yaml --timeout=10m --accept topic-removed --yes");
    for revert in [Event::Apply(lab.manifests("old").to_vec()), Event::SecondRun(Repeated::new(second_run))] {
        let mut world = start.clone();
        let run = world.run_disturbed(&command, applied.midpoint(deleted), revert);
        assert!(run.code == Some(1) && run.deleted.is_empty() && !run.said.contains("runs again"), "{}", run.said);
        assert_eq!(world.violations, Vec::<String>::new());
    }
}

#[test]
fn a_run_that_is_killed_around_the_deadline_of_its_job_goes_on_or_back() {
    let (lab, start) = slow_provisioning();
    let line = "-f topic.yaml --timeout=10m";
    let writes = lab.ends(&mut start.clone(), line, 0, &["so it runs again"]).writes;
    for last in sweep::sample(1..writes, 11, 5) {
        let mut killed = start.clone();
        lab.run(&mut killed, line, End::AfterWrites(last));
        let mut resumed = killed.clone();
        let said = lab.ends(&mut resumed, line, 0, &[]).said;
        let jobs =
            Vec::from_iter(resumed.of_kind("Job").filter(|job| label(job, "app.kubernetes.io/name") == "provisioning"));
        assert!(jobs.len() == 1 && resumed.has_succeeded(jobs[0]), "after {last} writes: {said}");
        let said = lab.ends(&mut killed, "-f old.yaml --timeout=10m --accept topic-removed", 0, &[]).said;
        lab.assert_complete(&killed, "old", &said);
    }
}
