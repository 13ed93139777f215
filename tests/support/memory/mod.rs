//! A cluster in memory for `cpgen apply`: an API server ([`server`], [`fields`]), controllers and a little of Kafka
//! ([`controllers`]). Somebody else can act in the middle of a run ([`interference`]). Its clock never waits.
//! It has a company's [`admission`], unless it is [`World::bare`].
//! `real::applying::model` runs histories here and on a real API server, and compares.

pub mod admission;
mod controllers;
pub mod fields;
mod interference;
mod kafka;
mod server;
pub mod trace;
pub mod truth;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::Receiver;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use cpgen::cluster::{Kubectl, ObjectRef};
use cpgen::commands::{Failure, Host};
use serde_json::Value;

#[allow(unused_imports, reason = "the proofs share this module, and do not interfere")]
pub use interference::{Event, Moment, Outage, Repeated};
#[allow(unused_imports, reason = "the proofs have no slow pods")]
pub use kafka::{Kafka, SlowStart};
pub use server::Manager;

pub const NAMESPACE: &str = "streaming";

/// A command line that has been read.
pub type Command = Arc<dyn Fn(&dyn Kubectl, &dyn Host) -> Result<u8, Failure> + Send + Sync>;

/// Everything that outlives a run.
#[derive(Clone, Default, PartialEq)]
pub struct World {
    versions: u64,
    pub objects: BTreeMap<ObjectRef, Value>,
    pub admission: admission::Admission,
    /// True while volumes do not grow, because pods use them.
    pub is_resize_blocked: bool,
    /// The storage refuses for good to grow a volume beyond this size.
    pub largest_volume: Option<&'static str>,
    /// The pods of brokers that have no partitions.
    pub drained: BTreeSet<String>,
    /// True while Kafka has moves, throttles or cordons of a plan.
    pub has_moves: bool,
    /// The number of Jobs of stages that have been created.
    pub jobs_started: usize,
    /// What has happened, each at its first time. What cpgen starts begins with `start`, and its end with `end`.
    pub trail: Vec<String>,
    /// What must never happen, and has.
    pub violations: Vec<String>,
    /// The API server refuses manifests with this text in their name or `spec`.
    pub refused: Option<&'static str>,
    /// Jobs with this label `cpgen.dev/stage` fail.
    pub failing: Option<&'static str>,
    /// Two pods of the Jobs with this label `cpgen.dev/stage` fail at once, long after the start. The third succeeds.
    pub retried: Option<&'static str>,
    /// The log of every pod that has none in its status.
    pub log: &'static str,
    /// With it, the nodes answer what `cpgen status` asks.
    pub kafka: Option<Kafka>,
    /// With it, the nodes fail and answer as real ones do, and `kafka` serves only the watcher.
    pub truth: Option<truth::Truth>,
    /// The level of `metadata.version`. The first node that starts sets it.
    pub metadata_level: Option<u64>,
    /// The user may not read these kinds, or use these subresources: `secret`, `pods/exec`, `pods/eviction`, `pods/create`,
    /// `pods/delete`.
    pub forbidden: &'static [&'static str],
    /// A deletion of this kind reports success, and has no effect.
    pub undeletable: Option<&'static str>,
    /// True while the disruption budgets allow no eviction.
    pub is_budget_spent: bool,
    /// With it, each Job is deleted as it ends, and kept here.
    pub cleaned_jobs: Option<Vec<Value>>,
    /// New pods with these names are not scheduled.
    pub pending: &'static [&'static str],
    /// If set, new pods say that they are Ready since this time, and no pod counts as available during a roll.
    pub uncounted_since: Option<&'static str>,
    /// The time that each call takes. A listing takes a tenth more for each object.
    pub latency: Duration,
    /// These Secrets do not exist.
    pub missing_secrets: &'static [&'static str],
    /// The objects that runs have applied, whether or not that has changed them.
    pub sent: BTreeSet<String>,
    /// The UIDs of the Jobs whose program has ended well.
    worked: BTreeSet<String>,
    /// The writes at which runs have ended with [`End::AtNewWrite`].
    known_writes: BTreeSet<String>,
}

/// When a run ends early.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum End {
    #[default]
    Never,
    /// It is killed after this many changes of objects. An apply of several objects is several changes.
    AfterWrites(usize),
    /// It is killed after the first call with a change that no such run has made before, or within it after a StatefulSet.
    AtNewWrite,
    /// Like [`End::AtNewWrite`], but only at every nth such change.
    AtEveryNthNewWrite(usize),
    /// It is killed when it has created a Job with this text in its name.
    AfterJob(&'static str),
    /// It is killed after this many applies of manifests that are no dry run.
    AfterApplies(usize),
    /// The user presses Ctrl-C when it has printed this text.
    InterruptedAt(&'static str),
}

/// What a run has done.
#[derive(Clone)]
pub struct Outcome {
    /// `None` if it was killed.
    pub code: Option<u8>,
    pub said: String,
    /// The number of calls, and of changes among them. The Lease does not count as a change.
    pub calls: usize,
    pub writes: usize,
    pub time: Duration,
    /// Its calls and questions.
    pub moments: Vec<Moment>,
    /// The objects that it has deleted, without the Lease.
    pub deleted: Vec<ObjectRef>,
    pub trace: trace::Trace,
}

#[derive(Default)]
struct State {
    world: World,
    end: End,
    has_new_write: bool,
    is_dead: bool,
    said: String,
    calls: usize,
    writes: usize,
    applies: usize,
    time: Duration,
    /// The name of this run in the Lease.
    holder: String,
    witness: interference::Witness,
}

/// The cluster and the machine of one run.
struct Memory(Mutex<State>);

impl Memory {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }
}

impl World {
    /// Returns an empty cluster whose nodes will answer.
    pub fn answering() -> World {
        World { kafka: Some(Kafka::default()), ..World::default() }
    }

    pub fn run_with(&mut self, command: impl Fn(&dyn Kubectl, &dyn Host) -> Result<u8, Failure>, end: End) -> Outcome {
        self.run_in(command, State { end, ..State::default() })
    }

    fn run_in(&mut self, command: impl Fn(&dyn Kubectl, &dyn Host) -> Result<u8, Failure>, state: State) -> Outcome {
        let holder = format!("run {}", self.versions);
        let memory = Memory(Mutex::new(State { holder, world: std::mem::take(self), ..state }));
        let result = command(&memory, &memory);
        let State { world, is_dead, mut said, calls, writes, time, witness, .. } = memory.0.into_inner().unwrap();
        *self = world;
        let code = result.unwrap_or_else(|failure| {
            said.push_str(&match &failure {
                Failure::Findings(findings) => cpgen::terminal::report(&findings.clone().sorted(), false),
                Failure::Usage(message) => message.clone(),
                Failure::Io(error) => error.to_string(),
            });
            failure.exit_code()
        });
        Outcome {
            code: (!is_dead).then_some(code),
            said,
            calls,
            writes,
            time,
            moments: witness.moments,
            deleted: witness.deleted,
            trace: witness.trace,
        }
    }

    pub fn get(&self, name: &str) -> Option<&Value> {
        self.objects.get(&name.parse().unwrap())
    }

    pub fn of_kind(&self, kind: &str) -> impl Iterator<Item = &Value> {
        self.objects.values().filter(move |object| object["kind"] == kind)
    }

    fn note(&mut self, event: String) {
        if !self.trail.contains(&event) {
            self.trail.push(event);
        }
    }
}

impl Host for Memory {
    fn now(&self) -> Duration {
        self.state().time
    }

    fn unix_time(&self) -> i64 {
        let mut state = self.state();
        state.witness.trace.note_clock_reading();
        1_800_000_000 + (state.time + state.witness.slept).as_secs() as i64
    }

    /// The controllers stand still, so that the next run finds the cluster as the killed one has left it.
    fn sleep(&self, time: Duration) {
        let mut state = self.state();
        state.time += time;
        state.witness.end_look();
    }

    /// The Lease gets no heartbeat, because its call would come at another moment in each run.
    fn wait_in_background(&self, _: Duration, end: &Receiver<()>) -> bool {
        end.recv().is_ok()
    }

    fn is_interrupted(&self) -> bool {
        let state = self.state();
        matches!(state.end, End::InterruptedAt(text) if state.said.contains(text))
    }

    fn holder(&self) -> String {
        self.state().holder.clone()
    }

    fn print(&self, text: &str) {
        self.state().said.push_str(text);
    }

    fn has_screen(&self) -> bool {
        false
    }

    /// The user agrees to everything, after a while.
    fn answer(&self) -> Option<String> {
        let mut state = self.state();
        state.begin(Moment::Question);
        state.world.settle();
        state.witness.end_look();
        Some("y".to_owned())
    }
}

pub fn text<'v>(object: &'v Value, pointer: &str) -> &'v str {
    object.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

pub fn label<'v>(object: &'v Value, key: &str) -> &'v str {
    object["metadata"]["labels"][key].as_str().unwrap_or_default()
}

fn checksum(value: &Value) -> String {
    use std::hash::{DefaultHasher, Hash, Hasher};
    let mut hasher = DefaultHasher::new();
    // The hash of a map does not depend on its order.
    value.hash(&mut hasher);
    format!("{:08x}", hasher.finish() as u32)
}
