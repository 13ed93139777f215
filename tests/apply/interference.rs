//! At each question and before each call of a command, one other thing happens. The oracles are the sentences of
//! `docs/concepts/changes.md`:
//!
//! - The command stops, or it ends as the undisturbed run does, with the same deletions.
//! - It deletes no UID that it has not seen, and no Secret or PVC. After a question, it deletes none that was not shown.
//! - It stops no broker with partitions and no pod with a PVC that is being deleted, starts no version that cannot read the
//!   metadata, and changes nothing without the lock. The cluster in memory judges these.
//! - After a stop, its advice leads to a healthy platform.
//!
//! A command is also killed after each of its writes. One other thing happens, and then the same command runs again.
//!
//! `CPGEN_SWEEP=all cargo test interference` tries every event at every moment. One run
//! stands for the next moments too, as long as the command cannot have noticed its event.

use std::cell::{LazyCell, RefCell};
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use cpgen::cluster::ObjectRef;
use serde_json::{Value, json};

use super::lab::{Lab, platform_objects, recommended, wanted};
use crate::support::memory::admission::Admission;
use crate::support::memory::trace::{Trace, is_quiet};
use crate::support::memory::{End, Event, Moment, Outcome, Repeated, World};
use crate::support::platform::merged;
use crate::support::sweep::{self, Size};

/// One in so many pairs of an event and a case is tried.
struct Strides {
    question: usize,
    /// Any other moment.
    call: usize,
    /// The same for an apply that rolls pods. It has about three times the calls, because it asks Kafka before each pod.
    call_in_roll: usize,
    kill: usize,
}

fn strides() -> Strides {
    match sweep::size() {
        Size::Small => Strides { question: 4, call: 503, call_in_roll: 1511, kill: 787 },
        Size::Gate => Strides { question: 2, call: 251, call_in_roll: 907, kill: 397 },
        Size::Core => Strides { question: 1, call: 11, call_in_roll: 11, kill: 11 },
        Size::All => Strides { question: 1, call: 1, call_in_roll: 1, kill: 1 },
    }
}

/// What a command is for.
enum Goal {
    /// The cluster has what these values render.
    Values(&'static str),
    /// All brokers are new.
    Restart,
    Uninstall,
}

struct Trial {
    lab: Lab,
    start: World,
    line: &'static str,
    goal: Goal,
    follow_ups: RefCell<HashMap<String, Arc<Repeated>>>,
}

impl Trial {
    /// Installs `old`. The values `other`, which somebody else applies, are `old` with another component.
    fn new(old: Value, new: Value, line: &'static str, goal: Goal) -> Trial {
        Trial::on(World::answering(), old, new, line, goal)
    }

    /// Like [`Trial::new`], for a plan of several stages. The company profile doubles its time, so only the long run has it.
    fn staged(old: Value, new: Value, line: &'static str, goal: Goal) -> Trial {
        let mut world = World::answering();
        if matches!(sweep::size(), Size::Small | Size::Gate) {
            world.admission = Admission::BARE;
        }
        Trial::on(world, old, new, line, goal)
    }

    fn on(mut start: World, old: Value, new: Value, line: &'static str, goal: Goal) -> Trial {
        let other =
            merged(&old, &json!({ "schemaRegistry": { "enabled": true }, "kafka": { "env": { "OTHER": "1" } } }));
        let lab = Lab::new(&[("old", old), ("new", new), ("other", other)]);
        lab.ends(&mut start, "-f old.yaml", 0, &["complete"]);
        Trial { lab, start, line, goal, follow_ups: RefCell::default() }
    }

    fn after(mut self, line: &str) -> Trial {
        self.lab.ends(&mut self.start, line, 0, &["complete"]);
        self
    }

    fn repeated(&self, line: &str) -> Arc<Repeated> {
        let new = || Repeated::new(self.lab.command(&format!("{line} --yes")));
        self.follow_ups.borrow_mut().entry(line.to_owned()).or_insert_with(new).clone()
    }

    fn check(&self) {
        let (command, mut end) = (self.lab.command(self.line), self.start.clone());
        let calm = end.run_traced(&command, None, Trace::recording());
        assert_eq!((calm.code, self.unreached(&end), &end.violations), (Some(0), None, &Vec::new()), "{}", calm.said);
        assert!(calm.moments.contains(&Moment::Question), "{}", calm.said);
        let brokers = "statefulset.apps/orders-kafka".parse().unwrap();
        let events = [
            ("scale", Event::Scale),
            (
                "recreate",
                Event::Recreate(Vec::from_iter(BTreeSet::from_iter(calm.deleted.iter().cloned().chain([brokers])))),
            ),
            ("delete a PVC", Event::DeletePvc),
            ("other values", Event::Apply(self.lab.manifests("other").to_vec())),
            ("raise the metadata version", Event::RaiseMetadata),
            ("lose the Lease", Event::LoseLease),
            ("second cpgen", Event::SecondRun(self.repeated("-f other.yaml"))),
            ("fail before", Event::FailBefore),
            ("fail after", Event::FailAfter),
        ];
        let strides = strides();
        let call_stride = if calm.said.contains("nodes: ") { strides.call_in_roll } else { strides.call };
        let (marks, mut cases, mut runs, mut faults) = (calm.trace.marks(), 0, 0, Vec::new());
        // The latest run with each event. A read has no effect, so it fails before as it fails after.
        let mut latest: HashMap<&str, (Outcome, World)> = HashMap::new();
        for (moment, kind) in calm.moments.iter().enumerate() {
            let stride = if *kind == Moment::Question { strides.question } else { call_stride };
            if call_stride == 1 && moment % 25 == 0 {
                println!("{}: moment {moment} of {}, {runs} runs", self.line, calm.moments.len());
            }
            for (number, (name, event)) in events.iter().enumerate() {
                if (moment * 5 + number * 7) % stride == 0 {
                    let key = if matches!(event, Event::FailAfter) && is_quiet(&marks, moment) {
                        "fail before"
                    } else {
                        name
                    };
                    if !latest.get(key).is_some_and(|(outcome, _)| outcome.trace.stands_for(moment)) {
                        let trace = Trace::comparing(&marks, moment, matches!(event, Event::SecondRun(_)));
                        let mut world = self.start.clone();
                        latest.insert(key, (world.run_traced(&command, Some((moment, event.clone())), trace), world));
                        runs += 1;
                    }
                    cases += 1;
                    let (outcome, world) = &latest[key];
                    if let Some(fault) = self.fault(&calm, outcome, moment, event, world.clone()) {
                        let title = format!("{name} at {kind:?} {moment}: {}", fault.lines().next().unwrap());
                        println!("{}: {title}\n{}\n{fault:.3000}\n", self.line, outcome.said);
                        faults.push(title);
                    }
                }
            }
        }
        println!("{}: {} of {cases} cases are faulty, in {runs} runs", self.line, faults.len());
        faults.extend(self.faults_after_kills(calm.writes, &events));
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }

    /// Lets events happen between a kill and the next run. The undisturbed command makes so many `writes`.
    fn faults_after_kills(&self, writes: usize, events: &[(&str, Event)]) -> Vec<String> {
        let (command, stride) = (self.lab.command(self.line), strides().kill);
        // No call can fail while nothing runs.
        let events = events.iter().filter(|(_, event)| !matches!(event, Event::FailBefore | Event::FailAfter));
        let (mut runs, mut faults) = (0, Vec::new());
        for write in 1..writes {
            let killed = LazyCell::new(|| {
                let mut world = self.start.clone();
                assert_eq!(world.run_with(&*command, End::AfterWrites(write)).code, None);
                world
            });
            for (number, (name, event)) in events.clone().enumerate() {
                if (write * 37 + number * 19) % stride == 0 {
                    let mut world = World::clone(&killed);
                    world.undergo(event);
                    let brokers = wanted_brokers(&world);
                    let resumed = world.run_with(&*command, End::Never);
                    runs += 1;
                    if let Some(fault) = self.fault_of_resumption(&resumed, brokers, world) {
                        let title = format!("{name} after write {write}: {}", fault.lines().next().unwrap());
                        println!("{}: {title}\n{}\n{fault:.3000}\n", self.line, resumed.said);
                        faults.push(title);
                    }
                }
            }
        }
        println!("{}: {} of {runs} resumed runs are faulty", self.line, faults.len());
        faults
    }

    /// `brokers` is the number of brokers that the run has found.
    fn fault_of_resumption(&self, run: &Outcome, brokers: Option<u64>, mut world: World) -> Option<String> {
        if let Some(damage) = damage(run, &world) {
            return Some(damage);
        }
        let remaining = wanted_brokers(&world);
        let stops_added = brokers > wanted_brokers(&self.start) && remaining.is_some() && remaining < brokers;
        if stops_added && !run.said.contains("Accept fewer-brokers?") {
            return Some("it stops brokers that no plan has named, and does not ask".to_owned());
        }
        if run.code != Some(0) {
            return self.dead_end(&mut world, run);
        }
        self.unreached(&world).map(|fault| format!("it says complete, but {fault}"))
    }

    /// Says why the cluster is not as the command should leave it.
    fn unreached(&self, world: &World) -> Option<String> {
        let is_old =
            |pod: &&Value| self.start.of_kind("Pod").any(|old| old["metadata"]["uid"] == pod["metadata"]["uid"]);
        let is_broker = |pod: &&Value| pod["metadata"]["labels"]["app.kubernetes.io/name"] == "kafka";
        match self.goal {
            Goal::Values(name) => self.lab.incomplete(world, name),
            Goal::Restart => {
                world.of_kind("Pod").filter(is_broker).find(is_old).map(|pod| format!("{} is old", ObjectRef::of(pod)))
            }
            Goal::Uninstall => platform_objects(world).next().map(|name| format!("{name} is left")),
        }
    }

    fn fault(&self, calm: &Outcome, run: &Outcome, moment: usize, event: &Event, mut world: World) -> Option<String> {
        if let Some(damage) = damage(run, &world) {
            return Some(damage);
        }
        let (before, after) = run.moments.split_at(moment.min(run.moments.len()));
        let is_last_question = after.first() == Some(&Moment::Question) && !after[1..].contains(&Moment::Question);
        // A stage shows the workloads that roll, and replaces whichever of their pods are outdated.
        let was_shown =
            |name: &&ObjectRef| !["job", "pod"].contains(&&*name.kind) && self.start.objects.contains_key(name);
        let is_recreated = is_last_question && matches!(event, Event::Recreate(_)) && !before.contains(&Moment::Write);
        if let Some(name) = run.deleted.iter().find(was_shown).filter(|_| is_recreated && calm.said.contains("prune: "))
        {
            return Some(format!("{name} is deleted, although another one was shown"));
        }
        if run.code != Some(0) {
            return self.dead_end(&mut world, run);
        }
        // What comes before the question is part of what the user agrees to. What comes after the last look is a later change.
        let is_in_the_middle = before.contains(&Moment::Question) || after.first() == Some(&Moment::Question);
        if is_after_last_look(before, after) {
            return None;
        }
        if let Some(fault) = self.unreached(&world) {
            return Some(format!("it says complete, but {fault}"));
        }
        // Somebody else may have removed an object first, or restarted a pod.
        let [expected, found] = [calm, run].map(|outcome| {
            let mut names = outcome.deleted.clone();
            names.sort();
            names
        });
        let may_be_fewer = matches!(event, Event::Apply(_) | Event::SecondRun(_) | Event::Recreate(_));
        let count = |names: &[ObjectRef], name: &ObjectRef| names.iter().filter(|other| *other == name).count();
        let is_same =
            found == expected || may_be_fewer && found.iter().all(|name| count(&found, name) <= count(&expected, name));
        (is_in_the_middle && !is_same).then(|| format!("it deletes {found:?}, and not {expected:?}"))
    }

    /// Follows the advice of a run that has stopped. Says what is wrong if that leads to no healthy platform.
    fn dead_end(&self, world: &mut World, stopped: &Outcome) -> Option<String> {
        let (mut line, mut said, mut story) = (self.line.to_owned(), stopped.said.clone(), String::new());
        for _ in 0..6 {
            let last = said.lines().last().unwrap_or_default();
            line = match (wanted(&said), recommended(last).first()) {
                (Some(names), _) => format!("{line} --accept {names}"),
                (None, Some(command)) => (*command).to_owned(),
                (None, None) if last.contains("same command") || last.contains("try again") => line,
                (None, None) if last.contains("apply the earlier values") => "-f old.yaml".to_owned(),
                (None, None) if last.contains("there is no platform") && self.unreached(world).is_none() => {
                    return None;
                }
                (None, None) => return Some(format!("no advice in `{last}`\n{story}")),
            };
            world.settle();
            let outcome = self.repeated(&line).run(world);
            story.push_str(&format!("$ {line}\n{}", outcome.said));
            said = outcome.said;
            if outcome.code == Some(0) {
                let is_down = |set: &&Value| set["status"]["readyReplicas"] != set["spec"]["replicas"];
                let is_unfinished =
                    world.get("configmap/orders-apply").is_some_and(|record| record["data"]["stage"] != "");
                let is_healthy = world.of_kind("StatefulSet").find(is_down).is_none() && !is_unfinished;
                return (!is_healthy).then(|| format!("the advice leads to no healthy platform\n{story}"));
            }
        }
        Some(format!("the advice does not lead on\n{story}"))
    }
}

/// Says what a run has done that no run may do.
fn damage(run: &Outcome, world: &World) -> Option<String> {
    // The user answers yes to this risk too.
    let is_accepted = |violation: &&String| {
        violation.ends_with("stops with its partitions") && run.said.contains("Accept fewer-brokers?")
    };
    if let Some(violation) = world.violations.iter().find(|violation| !is_accepted(violation)) {
        return Some(violation.clone());
    }
    if let Some(name) = run.deleted.iter().find(|name| ["secret", "persistentvolumeclaim"].contains(&&*name.kind)) {
        return Some(format!("{name} is deleted"));
    }
    None
}

fn wanted_brokers(world: &World) -> Option<u64> {
    world.get("statefulset.apps/orders-kafka")?["spec"]["replicas"].as_u64()
}

/// True if a run cannot have seen an event between these moments. A look is several reads, and sees the objects at its listing.
fn is_after_last_look(before: &[Moment], after: &[Moment]) -> bool {
    let is_within_look = |moment: &Moment| matches!(moment, Moment::Read | Moment::Bookkeeping);
    let has_listed = before.iter().rfind(|moment| !is_within_look(moment)) == Some(&Moment::Listing);
    after.iter().all(|moment| *moment == Moment::Bookkeeping || has_listed && is_within_look(moment))
}

fn upgrade(line: &'static str, goal: &'static str) -> Trial {
    let old = json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } });
    Trial::staged(old, json!({}), line, Goal::Values(goal))
}

#[test]
fn a_change_that_restarts_and_prunes() {
    let new = json!({ "kafka": { "podAnnotations": { "a": "b" } } });
    Trial::new(json!({ "restProxy": { "enabled": true } }), new, "-f new.yaml", Goal::Values("new")).check();
}

#[test]
fn fewer_brokers() {
    Trial::staged(json!({ "kafka": { "replicas": 4 } }), json!({}), "-f new.yaml", Goal::Values("new")).check();
}

#[test]
fn another_disk() {
    let new = json!({ "kafka": { "storage": { "disk1": {} } } });
    Trial::staged(json!({}), new, "-f new.yaml", Goal::Values("new")).check();
}

#[test]
fn the_rollback_of_an_upgrade() {
    upgrade("-f new.yaml --rollback", "old").after("-f new.yaml").check();
}

#[test]
fn a_rollback_to_the_revision_before_an_upgrade() {
    upgrade("rollback 1", "old").after("-f new.yaml").check();
}

#[test]
fn a_restart() {
    Trial::new(json!({}), json!({}), "restart kafka", Goal::Restart).check();
}

#[test]
fn a_scale_up_at_any_moment_makes_no_stop_harmful() {
    let Trial { lab, start, line, .. } = Trial::new(json!({}), json!({}), "restart orders-kafka-1", Goal::Restart);
    let command = lab.command(line);
    let calm = start.clone().run_traced(&command, None, Trace::default());
    assert!(calm.said.contains("stopping orders-kafka-1"), "{}", calm.said);
    for moment in sweep::sample(0..calm.moments.len(), 5, 3) {
        let mut world = start.clone();
        let run = world.run_disturbed(&command, moment, Event::Scale);
        assert_eq!(damage(&run, &world), None, "moment {moment}: {}", run.said);
    }
}

#[test]
fn an_uninstall() {
    Trial::new(json!({ "restProxy": { "enabled": true } }), json!({}), "uninstall orders", Goal::Uninstall).check();
}

#[test]
fn a_run_stands_only_for_moments_with_the_same_result() {
    let Trial { lab, start, line, .. } = Trial::new(json!({}), json!({}), "restart orders-kafka-1", Goal::Restart);
    let command = lab.command(line);
    let marks = start.clone().run_traced(&command, None, Trace::recording()).trace.marks();
    let mut compared = 0;
    for event in [Event::Scale, Event::DeletePvc, Event::LoseLease] {
        for moment in (0..marks.len()).step_by(11) {
            let (mut early, mut late) = (start.clone(), start.clone());
            let run =
                early.run_traced(&command, Some((moment, event.clone())), Trace::comparing(&marks, moment, false));
            // Calls that run side by side have no fixed order, so this compares the moments that stand alone.
            let is_alone = |later: &usize| run.trace.stands_for(*later) && run.moments[*later] != Moment::Read;
            if let Some(later) = (moment + 1..marks.len()).rfind(is_alone) {
                assert_eq!(late.run_disturbed(&command, later, event.clone()).said, run.said, "{moment} and {later}");
                assert!(early == late, "{moment} and {later}");
                compared += 1;
            }
        }
    }
    assert!(compared > 0);
}

#[test]
fn a_rollback_resumes_beside_a_job_that_somebody_has_created_again() {
    let old = json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } });
    let trial = Trial::new(old, json!({}), "rollback 1", Goal::Values("old")).after("-f new.yaml");
    let command = trial.lab.command(trial.line);
    let mut world = trial.start.clone();
    assert_eq!(world.run_with(&*command, End::AfterJob("-health-")).code, None, "the rollback runs no Job");
    let job = world.of_kind("Job").map(ObjectRef::of).find(|job| job.name.contains("-health-")).unwrap();
    world.undergo(&Event::Recreate(vec![job]));
    let brokers = wanted_brokers(&world);
    let resumed = world.run_with(&*command, End::Never);
    assert_eq!(trial.fault_of_resumption(&resumed, brokers, world), None, "{}", resumed.said);
}

#[test]
fn a_stalled_machine_adds_no_moment_to_a_run() {
    const LONGER_THAN_A_HEARTBEAT: Duration = Duration::from_secs(15);
    let Trial { lab, start, line, .. } = Trial::new(json!({}), json!({}), "restart orders-kafka-1", Goal::Restart);
    let (command, mut calm_end, mut stalled_end) = (lab.command(line), start.clone(), start);
    let calm = calm_end.run_traced(&command, None, Trace::default());
    let first_write = calm.moments.iter().position(|moment| *moment == Moment::Write).unwrap();
    let stall = Event::Edit(|_| std::thread::sleep(LONGER_THAN_A_HEARTBEAT));
    assert_eq!(stalled_end.run_disturbed(&command, first_write, stall).moments, calm.moments);
    assert!(stalled_end == calm_end);
}
