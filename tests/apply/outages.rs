//! The API server is away for a while, from any call on. `real::connection::faults_*` does the same with a real one.

use std::time::Duration;

use serde_json::{Value, json};

use super::lab::Lab;
use crate::support::memory::{End, Event, Moment, Outage, Outcome, World};
use crate::support::sweep;

const MINUTE: Duration = Duration::from_secs(60);
const APPLY: &str = "-f new.yaml --yes";

/// A command, and its run without an outage.
struct Trial {
    lab: Lab,
    line: &'static str,
    start: World,
    calm: Outcome,
    end: World,
}

impl Trial {
    fn new(old: Value, new: Value, line: &'static str) -> Trial {
        let lab = Lab::new(&[("old", old), ("new", new)]);
        let start = lab.answering("old");
        let mut end = start.clone();
        let calm = end.run_with(&*lab.command(line), End::Never);
        assert_eq!(calm.code, Some(0), "{}", calm.said);
        Trial { lab, line, start, calm, end }
    }

    fn writes(&self) -> Vec<usize> {
        let writes = Vec::from_iter((0..self.calm.moments.len()).filter(|at| self.calm.moments[*at] == Moment::Write));
        assert!(!writes.is_empty());
        writes
    }

    fn run(&self, moment: usize, outage: Outage) -> (Outcome, World) {
        let mut world = self.start.clone();
        let outcome = world.run_disturbed(&self.lab.command(self.line), moment, Event::Outage(outage));
        assert_eq!(world.violations, Vec::<String>::new(), "at {moment}:\n{}", outcome.said);
        (outcome, world)
    }

    /// An outage from each write on, and from some other calls on, changes nothing about the result.
    fn outlasts_a_minute(&self) {
        let count = self.calm.moments.len();
        // The first and the last calls are about the lock and the record.
        let others = (1..count).filter(|at: &usize| at.is_multiple_of(11) || *at < 4 || at + 5 > count);
        let is_call = |at: &usize| self.calm.moments[*at] == Moment::Bookkeeping || at.is_multiple_of(11);
        let others = others.filter(is_call).map(|at| (at, true));
        let of_writes = self.writes().into_iter().flat_map(|at| [(at, false), (at, true)]);
        // The strides are odd, so that they take writes with and without an effect.
        for (moment, has_effect) in sweep::sample(of_writes.chain(others), 23, 11) {
            let (outcome, world) = self.run(moment, Outage { length: MINUTE, has_effect, meanwhile: None });
            let story = format!("at {moment}, {has_effect}:\n{}", outcome.said);
            assert!(outcome.code == Some(0) && outcome.said.contains("retrying for up to"), "{story}");
            assert_eq!(deletions(&outcome), deletions(&self.calm), "{story}");
            // One check may be repeated.
            assert!((self.end.jobs_started..=self.end.jobs_started + 1).contains(&world.jobs_started), "{story}");
            assert!(world.objects.keys().eq(self.end.objects.keys()), "{story}");
            self.lab.assert_complete(&world, "new", &story);
        }
    }
}

fn deletions(outcome: &Outcome) -> Vec<String> {
    let mut names = Vec::from_iter(outcome.deleted.iter().map(ToString::to_string));
    names.sort();
    names.dedup_by(|one, other| one == other && one.starts_with("job."));
    names
}

fn larger_disks() -> Value {
    json!({ "kafka": { "storage": { "disk0": { "size": "500Gi" } } } })
}

#[test]
fn larger_pvcs_and_a_drain_outlast_a_minute() {
    Trial::new(json!({ "kafka": { "replicas": 4 } }), larger_disks(), APPLY).outlasts_a_minute();
}

#[test]
fn no_pod_is_stopped_twice() {
    Trial::new(json!({}), json!({}), "restart kafka --yes -n streaming --name orders").outlasts_a_minute();
    Trial::new(json!({}), json!({ "kafka": { "storage": { "disk1": {} } } }), APPLY).outlasts_a_minute();
}

#[test]
fn what_has_happened_meanwhile_stops_the_write() {
    let roll = json!({ "kafka": { "podAnnotations": { "a": "b" } } });
    let restart = "restart orders-kafka-1 --yes";
    // A restart first notes the pod on its StatefulSet, and then evicts it.
    for (new, line, number) in [(roll, APPLY, 0), (json!({}), restart, 0), (json!({}), restart, 1)] {
        let trial = Trial::new(json!({}), new, line);
        let write = trial.writes()[number];
        for (event, reason) in [(Event::LoseLease, "lost its lock"), (Event::DeletePvc, "disk0-orders-kafka-1")] {
            // The outage begins at the write, or within the look before it.
            for moment in write - 2..=write {
                let outage = Outage { length: MINUTE, has_effect: false, meanwhile: Some(event.clone().into()) };
                let (outcome, world) = trial.run(moment, outage);
                assert!(outcome.code == Some(1) && outcome.said.contains(reason), "at {moment}: {}", outcome.said);
                let of_set = if line == APPLY { "" } else { "/spec" };
                for (name, part) in [("statefulset.apps/orders-kafka", of_set), ("pod/orders-kafka-1", "")] {
                    let [after, before] = [&world, &trial.start].map(|world| world.get(name).unwrap().pointer(part));
                    assert_eq!(after, before, "{}", outcome.said);
                }
            }
        }
    }
}

#[test]
fn a_run_that_gives_up_says_what_is_half_done() {
    let trial = Trial::new(json!({}), larger_disks(), APPLY);
    let [.., creation, _managers, _release, _annotation] = trial.writes()[..] else { panic!("too few writes") };
    let (outcome, mut world) = trial.run(creation, Outage { length: 60 * MINUTE, has_effect: false, meanwhile: None });
    assert!(outcome.code == Some(3) && outcome.time < 2 * MINUTE, "{:?}: {}", outcome.time, outcome.said);
    assert!(world.get("statefulset.apps/orders-kafka").is_none());
    assert!(outcome.said.contains("midway: statefulset.apps/orders-kafka may already be deleted"), "{}", outcome.said);
    trial.lab.ends(&mut world, "-f new.yaml", 0, &["complete"]);
    trial.lab.assert_complete(&world, "new", "");
}

#[test]
fn the_first_call_fails_at_once() {
    let trial = Trial::new(json!({}), json!({}), APPLY);
    let (outcome, _) = trial.run(0, Outage { length: MINUTE, has_effect: false, meanwhile: None });
    assert_eq!((outcome.code, outcome.calls, outcome.time), (Some(3), 1, Duration::ZERO));
}

#[test]
fn a_rollback_that_loses_its_last_answers_is_complete() {
    let lab = Lab::new(&[("old", json!({})), ("new", json!({ "kafka": { "podAnnotations": { "a": "b" } } }))]);
    let mut start = lab.answering("old");
    lab.ends(&mut start, "-f new.yaml", 0, &[]);
    let command = lab.command("-f new.yaml --rollback --yes");
    let calls = start.clone().run_with(&*command, End::Never).moments.len();
    for moment in calls - 5..calls {
        let outcome = start.clone().run_disturbed(&command, moment, Event::FailAfter);
        assert_eq!(outcome.code, Some(0), "at {moment}: {}", outcome.said);
    }
}

#[test]
fn a_look_with_a_late_answer_is_repeated() {
    let trial = Trial::new(json!({}), json!({}), "restart orders-kafka-1 --yes");
    let [note, eviction, ..] = trial.writes()[..] else { panic!("too few writes") };
    let lag = Box::new(Event::Edit(|world| {
        let kafka = world.kafka.as_mut().unwrap();
        kafka.behind.insert("orders-kafka-0".to_owned(), 1);
        kafka.slow = Some("orders-kafka-0");
    }));
    // Kafka has answered before the note, and its pods stay Ready.
    for moment in sweep::sample(note..eviction, 3, 1) {
        for event in [Event::Delay(MINUTE / 6, lag.clone()), Event::Sleep(MINUTE / 6, lag.clone())] {
            let outcome = trial.start.clone().run_disturbed(&trial.lab.command(trial.line), moment, event);
            assert!(outcome.code == Some(1) && outcome.deleted.is_empty(), "at {moment}: {}", outcome.said);
        }
    }
}

#[test]
fn an_api_server_that_is_always_slow_stops_no_run() {
    let new = json!({ "kafka": { "podAnnotations": { "a": "b" } } });
    let lab = Lab::new(&[("old", json!({ "kafka": { "replicas": 4 } })), ("new", new)]);
    let mut world = World::answering();
    world.latency = Duration::from_secs(6);
    lab.ends(&mut world, "-f old.yaml --timeout=30m", 0, &["complete"]);
    let said = lab.ends(&mut world, "-f new.yaml --timeout=30m", 0, &["complete"]).said;
    lab.assert_complete(&world, "new", &said);
}

#[test]
fn a_broker_that_gets_a_partition_during_an_outage_is_drained_again() {
    let trial = Trial::new(json!({ "kafka": { "replicas": 4 } }), json!({}), APPLY);
    let mut repetitions = 0;
    for moment in sweep::sample(trial.writes().into_iter().flat_map(|write| [write - 1, write]), 5, 3) {
        let new_topic = Event::Edit(|world| world.drained.clear());
        let (outcome, world) =
            trial.run(moment, Outage { length: MINUTE, has_effect: false, meanwhile: Some(new_topic.into()) });
        trial.lab.assert_complete(&world, "new", &outcome.said);
        repetitions += outcome.said.matches("runs again, because its result").count();
    }
    assert!(repetitions > 0);
}

/// After a login prompt, the heartbeat of the lock may return just before the call that has waited all the time.
#[test]
fn calls_that_wait_side_by_side_lose_each_moment_once() {
    let mut lost = cpgen::unstable::LostTime::default();
    for (start, end, total) in [(0, 1, 1), (10, 12, 3), (28, 30, 5), (5, 30, 26), (20, 31, 27)] {
        lost.add(Duration::from_secs(start)..Duration::from_secs(end));
        assert_eq!(lost.total().as_secs(), total);
    }
}
