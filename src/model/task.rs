//! Work on a running cluster that a plan adds to a platform. Values describe a lasting state, so they cannot name it.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use serde::Serialize;

pub(crate) use super::replication::{Replication, TopicGoal, Transit};

/// What the Job of a stage does.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Task {
    /// Waits until all nodes serve and all replicas are in sync.
    Health,
    /// Like [`Task::Health`]. Then it compares the settings of the running brokers with those of their new pods.
    Compare(Comparison),
    /// Waits until these listeners have no clients.
    Idle(Vec<String>),
    /// Prints what [`Task::Balance`] would move.
    DryRun,
    /// Evens out bytes, replicas and leaders.
    Balance,
    /// Cordons brokers and disks, and moves all replicas off them.
    Drain(Leaving),
    /// Waits until they are gone, checks them again, and unregisters the brokers.
    Release(Leaving),
    /// Cancels moves, and removes throttles and cordons.
    Cancel,
    /// Throttles the copy to an empty disk, until all replicas are in sync.
    Refill,
    /// Carries replication factors and values of `min.insync.replicas` to what exists.
    Replicate(Replication),
    /// Stops all pods with PVCs, takes VolumeSnapshots of this class, and starts the pods again.
    Backup(Option<String>),
    /// A step in the failover of the mirror with this name.
    Mirror(String, MirrorStep),
}

/// What the Job of a takeover compares. The program gets it as JSON.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Comparison {
    pub groups: Vec<BrokerSettings>,
    /// The names of the risks with which the Job passes.
    pub accepted: Vec<String>,
}

/// Brokers that have the same settings.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct BrokerSettings {
    pub brokers: Vec<u32>,
    pub settings: Vec<Setting>,
}

/// A setting of a node, before and after a takeover. An empty value is unset.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Setting {
    /// The name of the risk if it changes.
    pub risk: &'static str,
    /// The properties that can set it, each with the factor of its unit. The first one with a value counts.
    pub properties: IndexMap<String, u64>,
    pub old: String,
    pub wanted: String,
    /// True if case and order matter.
    pub exact: bool,
}

/// What a Job does for a mirror. The program gets it as JSON.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "step", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub(crate) enum MirrorStep {
    /// Says if a failover would work now.
    Drill { is_source_lost: bool },
    /// Waits until the source has no clients, and all its records have a copy.
    CatchUp,
    /// Waits until the connectors have stopped.
    Stop { is_source_lost: bool },
    /// Sets the offsets of groups, and fences the mirror.
    Promote { is_source_lost: bool },
    /// Says what [`MirrorStep::Empty`] would delete.
    DrillBack(Waiver),
    /// Empties the topics that the mirror will copy, and makes it forget its offsets.
    Empty(Waiver),
}

/// The records that a failback may delete although the other platform lacks them.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Waiver {
    /// All of them.
    pub discards_uncopied: bool,
    /// Ranges as the drill prints them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub discards: Vec<String>,
}

impl Waiver {
    /// True for `TOPIC/PARTITION/FIRST-LAST/ID`, which `Waiver.java` reads.
    pub fn is_range(text: &str) -> bool {
        let [topic, partition, offsets, id] = text.split('/').collect::<Vec<_>>()[..] else { return false };
        let number = |text: &str| text.parse::<u64>().ok().filter(|_| text.len() <= 18 && !text.starts_with('+'));
        let offsets = offsets.split_once('-').and_then(|(first, last)| number(first).zip(number(last)));
        !topic.is_empty()
            && topic.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
            && number(partition).is_some()
            && offsets.is_some_and(|(first, last)| first <= last)
            && id.len() == 8
            && id.chars().all(|c| matches!(c, '0'..='9' | 'a'..='f'))
    }
}

/// The brokers and disks that a change removes.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Leaving {
    /// The ids of the brokers.
    pub brokers: BTreeSet<u32>,
    /// The log directories of brokers that stay, by id.
    pub disks: BTreeMap<u32, Vec<String>>,
    /// The number of brokers that each shrinking StatefulSet keeps.
    pub remaining: BTreeMap<String, u32>,
}

impl Task {
    /// Its name in objects and in the label `cpgen.dev/stage`.
    pub fn name(&self) -> &'static str {
        match self {
            Task::Health => "health",
            Task::Compare(_) => "compare",
            Task::Idle(_) => "idle",
            Task::DryRun => "dry-run",
            Task::Balance => "balance",
            Task::Drain(_) => "drain",
            Task::Release(_) => "release",
            Task::Cancel => "cancel",
            Task::Refill => "refill",
            Task::Replicate(_) => "replicas",
            Task::Backup(_) => "backup",
            Task::Mirror(_, MirrorStep::Drill { .. } | MirrorStep::DrillBack(_)) => "drill",
            Task::Mirror(_, MirrorStep::CatchUp) => "catch-up",
            Task::Mirror(_, MirrorStep::Stop { .. }) => "stop",
            Task::Mirror(_, MirrorStep::Promote { .. }) => "promote",
            Task::Mirror(_, MirrorStep::Empty(_)) => "empty",
        }
    }

    /// True if it only says whether the later stages would work.
    pub fn is_drill(&self) -> bool {
        matches!(self, Task::Mirror(_, MirrorStep::Drill { .. } | MirrorStep::DrillBack(_)))
    }

    /// True if it changes nothing, so that a deadline may end it at any moment. The others stop by themselves.
    pub fn only_checks(&self) -> bool {
        match self {
            Task::Health | Task::Compare(_) | Task::Idle(_) | Task::DryRun => true,
            Task::Mirror(_, step) => !matches!(step, MirrorStep::Promote { .. } | MirrorStep::Empty(_)),
            Task::Balance
            | Task::Drain(_)
            | Task::Release(_)
            | Task::Cancel
            | Task::Refill
            | Task::Replicate(_)
            | Task::Backup(_) => false,
        }
    }

    /// True if it takes as long as there are records to read. It ends by itself when nothing moves.
    pub fn reads_all_records(&self) -> bool {
        matches!(self, Task::Mirror(_, MirrorStep::DrillBack(_) | MirrorStep::Empty(_)))
    }

    /// True if it leaves moves, throttles or cordons behind when the plan is abandoned.
    pub fn moves_data(&self) -> bool {
        matches!(self, Task::Balance | Task::Drain(_))
            || matches!(self, Task::Replicate(goal) if !goal.replicas.is_empty())
    }
}

/// What a plan adds to the platform of one stage.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Planned<'a> {
    /// The name of the stage. It gives equal Jobs of different stages different names.
    pub stage: &'a str,
    /// Its Job.
    pub task: Option<&'a Task>,
}
