//! Lets one other thing happen in the middle of a run, and judges what the run does to the cluster.
//!
//! No program can look and write in one instant. So a write is excused if the event has come during the reads just before it,
//! with no question, wait or other write in between. A deletion is never excused, because it can name a UID.

use std::collections::{BTreeSet, VecDeque};
use std::fmt::Debug;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use cpgen::cluster::{Cascade, Error, ErrorKind, ObjectRef, Result};
use serde_json::{Value, json};

use super::kafka::newest_level;
use super::trace::Trace;
use super::{Command, End, Manager, Outcome, State, World, text};

/// A point in a run at which something else can happen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Moment {
    Question,
    /// The read with which a look at the platform begins.
    Listing,
    Read,
    Write,
    /// A call about the lock, the record or the history.
    Bookkeeping,
}

#[derive(Clone)]
pub enum Event {
    /// `kubectl scale` adds two brokers.
    Scale,
    /// Those of the objects that exist are deleted, and made again with other UIDs.
    Recreate(Vec<ObjectRef>),
    /// `kubectl delete pvc --wait=false` for the disk of a broker.
    DeletePvc,
    /// `kubectl apply`.
    Apply(Vec<Value>),
    RaiseMetadata,
    /// Somebody deletes the Lease, and another run makes its own.
    LoseLease,
    /// The laptop sleeps, and this command runs elsewhere. Only the wall clock goes on.
    SecondRun(Arc<Repeated>),
    /// The call fails without an effect.
    FailBefore,
    /// The call has its effect, and its answer is lost.
    FailAfter,
    Outage(Outage),
    /// The call succeeds after this time, as with throttling or a login prompt. The other event happens meanwhile.
    Delay(Duration, Box<Event>),
    /// Like a delay, but the laptop sleeps.
    Sleep(Duration, Box<Event>),
    /// Any other change.
    Edit(fn(&mut World)),
}

/// A command that often meets the same world, because most calls change nothing. It then has the same result.
pub struct Repeated {
    command: Command,
    /// The world before and after each of the latest runs.
    runs: Mutex<VecDeque<(World, World, Outcome)>>,
}

impl Repeated {
    pub fn new(command: Command) -> Arc<Repeated> {
        Arc::new(Repeated { command, runs: Mutex::default() })
    }

    pub fn run(&self, world: &mut World) -> Outcome {
        const MOST_RUNS: usize = 24;
        let mut runs = self.runs.lock().unwrap();
        if let Some((_, after, outcome)) = runs.iter().find(|(before, ..)| before == world) {
            world.clone_from(after);
            return outcome.clone();
        }
        let (before, outcome) = (world.clone(), world.run_with(&*self.command, End::Never));
        runs.truncate(MOST_RUNS - 1);
        runs.push_front((before, world.clone(), outcome.clone()));
        outcome
    }
}

/// All calls fail for a while.
#[derive(Clone)]
pub struct Outage {
    pub length: Duration,
    /// True if the first of them has its effect.
    pub has_effect: bool,
    /// What somebody else does during it.
    pub meanwhile: Option<Box<Event>>,
}

/// What a run has seen and done.
#[derive(Default)]
pub(super) struct Witness {
    pub moments: Vec<Moment>,
    pub deleted: Vec<ObjectRef>,
    pub slept: Duration,
    pub trace: Trace,
    /// The number of a moment, and what happens then.
    event: Option<(usize, Event)>,
    /// The UIDs of the objects that the run has read or made.
    seen: BTreeSet<String>,
    /// True while the event may have come after the run's last look.
    is_excused: bool,
    /// True after a [`Event::LoseLease`], which nothing shows until the next call about the Lease.
    is_robbed: bool,
    /// The end of an [`Outage`].
    outage_end: Duration,
}

fn is_bookkeeping(name: &ObjectRef) -> bool {
    name.name.ends_with("-apply") || name.name.contains("-revision-") || name.name.contains("-stored-")
}

impl Moment {
    /// Returns `usual`, unless the call is only about what cpgen keeps for itself.
    pub(super) fn of<'n>(names: impl IntoIterator<Item = &'n ObjectRef>, usual: Moment) -> Moment {
        if names.into_iter().all(is_bookkeeping) { Moment::Bookkeeping } else { usual }
    }

    pub(super) fn of_manifests(objects: &[&Value], is_dry_run: bool) -> Moment {
        let names: Vec<ObjectRef> = objects.iter().map(|object| ObjectRef::of(object)).collect();
        Moment::of(&names, if is_dry_run { Moment::Read } else { Moment::Write })
    }
}

impl Witness {
    pub fn see(&mut self, objects: Vec<Value>) -> Vec<Value> {
        self.seen.extend(objects.iter().map(|object| text(object, "/metadata/uid").to_owned()));
        objects
    }

    /// From now on, the run could have seen what has happened so far.
    pub fn end_look(&mut self) {
        self.is_excused = false;
        self.trace.note_change();
    }
}

impl World {
    /// Runs a command, and lets `event` happen at the moment with this number.
    pub fn run_disturbed(&mut self, command: &Command, moment: usize, event: Event) -> Outcome {
        self.run_traced(command, Some((moment, event)), Trace::default())
    }

    pub fn run_traced(&mut self, command: &Command, event: Option<(usize, Event)>, trace: Trace) -> Outcome {
        let witness = Witness { event, trace, ..Witness::default() };
        self.run_in(&**command, State { witness, ..State::default() })
    }

    /// Lets `event` happen while no command runs.
    pub fn undergo(&mut self, event: &Event) {
        let mut state = State { world: std::mem::take(self), ..State::default() };
        state.let_happen(event);
        *self = state.world;
    }

    /// Changes an object as somebody else would. Nothing that they do counts as a violation.
    pub fn edit(&mut self, name: &str, edit: impl FnOnce(&mut Value)) {
        let (Some(mut object), violations) = (self.get(name).cloned(), self.violations.clone()) else { return };
        edit(&mut object);
        self.store(object);
        self.violations = violations;
    }

    pub fn delete_pvc(&mut self, name: &str) {
        let delete = |pvc: &mut Value| pvc["metadata"]["deletionTimestamp"] = "2027-01-15T08:00:00Z".into();
        self.edit(&format!("persistentvolumeclaim/{name}"), delete);
    }
}

impl State {
    /// Notes a moment, and lets the event happen if it is due. Returns the event.
    pub(super) fn begin(&mut self, moment: Moment) -> Option<Event> {
        let number = self.witness.moments.len();
        self.witness.moments.push(moment);
        self.witness.trace.note_moment();
        let (_, event) = self.witness.event.take_if(|(due, _)| *due == number)?;
        self.let_happen(&event);
        self.witness.is_excused = true;
        Some(event)
    }

    fn let_happen(&mut self, event: &Event) {
        let world = &mut self.world;
        match event {
            Event::Scale => {
                let name = "statefulset.apps/orders-kafka";
                if let Some(replicas) = world.get(name).map(|set| set["spec"]["replicas"].as_u64().unwrap()) {
                    let added = replicas..replicas + 2;
                    world.edit(name, |set| set["spec"]["replicas"] = added.end.into());
                    if let Some(kafka) = &mut world.kafka {
                        kafka.newcomers.extend(added.map(|ordinal| format!("orders-kafka-{ordinal}")));
                    }
                }
            }
            Event::Recreate(names) => {
                for name in names {
                    let Some(old) = world.objects.get(name).map(|object| object["metadata"]["uid"].clone()) else {
                        continue;
                    };
                    let new = json!(format!("{}-recreated", old.as_str().unwrap()));
                    // The new StatefulSet adopts the pods, and the selector of a new Job has its new UID.
                    world.objects.values_mut().for_each(|object| replace(object, &old, &new));
                }
            }
            Event::DeletePvc => world.delete_pvc("disk0-orders-kafka-1"),
            Event::Apply(manifests) => world.apply_what_is_valid(manifests, Manager::ClientSide),
            Event::RaiseMetadata => world.raise_metadata(),
            Event::LoseLease => {
                let steal = |lease: &mut Value| lease["spec"]["holderIdentity"] = "somebody else".into();
                world.edit("lease.coordination.k8s.io/orders-apply", steal);
                self.witness.is_robbed = true;
            }
            Event::SecondRun(command) => {
                self.witness.slept = command.run(world).time + Duration::from_secs(60);
            }
            Event::FailBefore | Event::FailAfter => {}
            Event::Delay(time, meanwhile) => {
                self.time += *time;
                self.let_happen(meanwhile);
            }
            Event::Sleep(time, meanwhile) => {
                self.witness.slept += *time;
                self.let_happen(meanwhile);
            }
            Event::Edit(edit) => edit(world),
            Event::Outage(outage) => {
                self.witness.outage_end = self.time + outage.length;
                outage.meanwhile.iter().for_each(|event| self.let_happen(event));
            }
        }
    }

    /// Answers a call, with the event that is due at it.
    pub(super) fn disturbed<T: Debug>(
        &mut self,
        moment: Moment,
        answer: impl FnOnce(&mut State) -> Result<T>,
    ) -> Result<T> {
        let lost = Err(Error::new(ErrorKind::Unavailable, "Unable to connect to the server: EOF"));
        let (known, writes) = (self.world.violations.len(), self.writes);
        self.time += self.world.latency;
        let result = match self.begin(moment) {
            Some(Event::FailBefore) => lost,
            Some(Event::FailAfter | Event::Outage(Outage { has_effect: true, .. })) => answer(self).and(lost),
            _ if self.time < self.witness.outage_end => lost,
            _ => answer(self),
        };
        self.witness.trace.note_answer(self.witness.moments.len() - 1, &result);
        if self.witness.is_excused {
            let new = self.world.violations.split_off(known);
            self.world.violations.extend(new.into_iter().filter(|violation| violation.contains("UID")));
        }
        if moment == Moment::Write || self.writes > writes {
            self.witness.end_look();
        }
        result
    }

    /// Notes what is wrong with a write that is about to happen. `new` is `None` for a deletion.
    pub(super) fn judge_write(&mut self, name: &ObjectRef, new: Option<&Value>, cascade: Cascade) {
        let (world, mut faults) = (&self.world, Vec::new());
        let old = world.objects.get(name);
        // The Job by which Argo CD sees a plan is no part of the platform.
        if old == new || name.kind == "lease" || name.name.ends_with("-runner-plan") {
            return;
        }
        let has_lock = world.of_kind("Lease").any(|lease| lease["spec"]["holderIdentity"] == *self.holder);
        if !(has_lock || self.witness.is_robbed && is_bookkeeping(name)) {
            faults.push(format!("{name} changes without the lock"));
        }
        if let (Some(old), None) = (old, new) {
            self.witness.deleted.push(name.clone());
            let uid = text(old, "/metadata/uid");
            if uid.starts_with("recreated") && !self.witness.seen.contains(uid) {
                faults.push(format!("{name} is deleted, although its UID was never seen"));
            }
        }
        let stops_pods = match (old, new) {
            (Some(old), Some(new)) => old["spec"]["template"] != new["spec"]["template"],
            (Some(_), None) => cascade == Cascade::Background,
            (None, _) => false,
        };
        let is_its_pod = |pod: &&Value| {
            let (own, owner) = (text(pod, "/metadata/name"), text(pod, "/metadata/ownerReferences/0/name"));
            name.name == if name.kind == "pod" { own } else { owner }
        };
        let pods = world.of_kind("Pod").filter(|_| stops_pods && ["pod", "statefulset"].contains(&&*name.kind));
        let volumes = pods.filter(is_its_pod).flat_map(|pod| pod["spec"]["volumes"].as_array().into_iter().flatten());
        for pvc in volumes.map(|volume| text(volume, "/persistentVolumeClaim/claimName")).filter(|pvc| !pvc.is_empty())
        {
            let claim = world.get(&format!("persistentvolumeclaim/{pvc}"));
            if claim.is_some_and(|claim| !claim["metadata"]["deletionTimestamp"].is_null()) && !self.said.contains(pvc)
            {
                faults.push(format!("{name} stops a pod whose PVC is being deleted, and does not say so"));
            }
        }
        let level = new.filter(|_| stops_pods).and_then(|set| newest_level(&set["spec"]["template"]));
        if level.is_some() && level < world.metadata_level {
            faults.push(format!("{name} gets a version that cannot read the metadata"));
        }
        self.world.violations.extend(faults);
    }
}

fn replace(value: &mut Value, old: &Value, new: &Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| replace(item, old, new)),
        Value::Object(fields) => fields.values_mut().for_each(|field| replace(field, old, new)),
        _ if value == old => value.clone_from(new),
        _ => {}
    }
}
