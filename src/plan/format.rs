//! `plan.json`: the stages and actions of a plan. Format 1 was a folder without this file, format 2 had no drill and no
//! restore, format 3 has no [`Check`] between pods, and format 4 replaces no PVC.

use std::collections::BTreeMap;

use kafka_verdict::properties::of_variable;
use kube_verdict::pod::items;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::manifest::ObjectRef;
use crate::manifest::json::text;
use crate::passwords::{looks_secret, scrub};

/// The annotation of what a restore creates, with the uid of the VolumeSnapshot in the backup.
pub const RESTORED_FROM: &str = "cpgen.dev/restored-from";

pub const FORMAT: u32 = 5;

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Plan {
    pub format: u32,
    /// The checksum of all manifests. A cluster records how far it has come under it.
    pub id: String,
    pub title: String,
    pub platform: String,
    pub namespace: Option<String>,
    /// The folder with the platform before the first stage.
    pub start: String,
    pub stages: Vec<Stage>,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Stage {
    pub title: String,
    /// What happens, and what the user has to do meanwhile.
    pub about: String,
    /// The values that differ from the stage before. Null removes one.
    pub values: Value,
    /// True if it leaves moves, throttles or cordons behind when the plan is abandoned.
    pub moves_data: bool,
    /// True if it only runs a Job that changes nothing. Alone, it can run at any time.
    #[serde(default)]
    pub is_drill: bool,
    /// The way here from the stage before.
    #[serde(flatten)]
    pub edge: Edge,
    pub rollback: Rollback,
}

/// The way from one folder to another.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Edge {
    /// The folder that it leads to.
    pub folder: String,
    pub actions: Vec<Action>,
    pub restarts: Vec<Restart>,
    pub risks: Vec<Risk>,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Restart {
    /// The name of a StatefulSet or Deployment.
    pub workload: String,
    /// Which pods restart or stop, and in which order.
    pub course: String,
}

/// A risk that `cpgen diff` reports for an edge.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Risk {
    pub rule: String,
    /// `statefulset.apps/orders-kafka`.
    pub object: String,
    pub sentence: String,
    /// True if earlier actions have removed the danger. Otherwise the user has to accept it.
    pub handled: bool,
}

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase")]
pub enum Rollback {
    /// These edges lead back. The last one ends at an earlier stage, or at the start.
    Edges { edges: Vec<Edge>, note: String },
    /// Only a new plan leads back.
    Replan { note: String },
    /// The stage stays in effect, which does no harm.
    Stays { note: String },
    /// A point of no return.
    None { note: String },
}

/// One step in the cluster. Each can be repeated.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(tag = "action", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Action {
    /// Merges a patch into PVCs.
    PatchPvcs { names: Vec<String>, patch: Value },
    /// Deletes a StatefulSet whose immutable fields change. Its pods go on.
    OrphanStatefulSet { name: String },
    /// These objects change hands between another program and the platform. Workloads are deleted, and their pods go on.
    /// `revisions` has the [`revision`] or the [`fingerprint`] of each workload whose settings the plan has compared.
    TakeOver {
        objects: Vec<ObjectRef>,
        #[serde(default)]
        revisions: BTreeMap<ObjectRef, String>,
    },
    /// Deletes objects of another program that would get in the way.
    Delete { objects: Vec<ObjectRef> },
    /// Applies the folder of the edge, without the objects that have one of these values of `cpgen.dev/stage`.
    Apply { except: Vec<String> },
    /// Deletes what is no longer rendered.
    Prune { objects: Vec<ObjectRef> },
    /// Deletes these pods one after another. A StatefulSet does not replace pods that lack one of its PVCs, and with `OnDelete` none.
    ReplacePods {
        stateful_set: String,
        pods: Vec<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        check: Option<Check>,
    },
    /// Waits until workloads have rolled out and Jobs are complete.
    Wait { objects: Vec<ObjectRef> },
    /// Runs the Job with this value of `cpgen.dev/stage` anew. Its objects are in `path` below `folder`.
    RunJob { folder: String, path: String, stage: String },
    /// Gives nodes new PVCs, one after another.
    ReplacePvcs(DiskChange),
    /// Deletes PVCs with their data.
    DeletePvcs { names: Vec<String> },
    /// Creates PVCs, and any VolumeSnapshots for them. None of the PVCs may exist. `snapshots` must, with these uids.
    RestorePvcs { objects: Vec<Value>, snapshots: BTreeMap<String, String> },
}

/// An edit of a claim template that its PVCs may be unable to take. Only the cluster knows which of them differ.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DiskChange {
    pub stateful_set: String,
    pub disk: String,
    pub pods: Vec<String>,
    /// The StorageClass, if the edit names a new one.
    pub class: Option<String>,
    /// The size, if the edit lowers it.
    pub size: Option<String>,
    /// The rest of the edit, for the PVCs that stay.
    pub patch: Option<Value>,
    /// A way that deletes no PVC.
    pub instead: Option<String>,
}

impl Edge {
    pub fn disk_changes(&self) -> impl Iterator<Item = &DiskChange> {
        self.actions
            .iter()
            .filter_map(|action| if let Action::ReplacePvcs(change) = action { Some(change) } else { None })
    }
}

/// What has to pass before a pod stops that is Ready, because the probes of the others say nothing.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase")]
pub enum Check {
    /// All other servers of ZooKeeper are in the quorum.
    Ensemble,
    /// The Job of this [`Action::RunJob`] succeeds.
    Job { job: Box<Action> },
}

/// Returns the oldest format that has all that these stages need, so that an older cpgen reads what it can carry out.
pub(super) fn oldest_for(stages: &[Stage]) -> u32 {
    let edges = stages.iter().flat_map(|stage| std::iter::once(&stage.edge).chain(stage.rollback.edges()));
    let since = |action: &Action| match action {
        Action::ReplacePvcs(_) => 5,
        Action::ReplacePods { check: Some(_), .. } => 4,
        Action::TakeOver { revisions, .. } if revisions.keys().any(|name| !name.is_stateful_set()) => 4,
        _ => 3,
    };
    edges.flat_map(|edge| &edge.actions).map(since).max().unwrap_or(3)
}

impl Plan {
    /// Returns the position of a stage.
    pub fn position(&self, folder: &str) -> Option<usize> {
        self.stages.iter().position(|stage| stage.edge.folder == folder)
    }

    /// Returns the folder before the stage at `position`.
    pub fn before(&self, position: usize) -> &str {
        position.checked_sub(1).and_then(|earlier| self.stages.get(earlier)).map_or(&self.start, |one| &one.edge.folder)
    }

    /// False if applying the new manifests at once does all that the plan does.
    pub fn has_stages(&self) -> bool {
        let is_plain =
            |action: &Action| matches!(action, Action::Apply { .. } | Action::Prune { .. } | Action::Wait { .. });
        self.stages.len() > 1 || !self.stages.iter().flat_map(|stage| &stage.edge.actions).all(is_plain)
    }

    /// Iterates over the edges of stages and rollbacks.
    pub fn edges(&self) -> impl Iterator<Item = &Edge> {
        self.stages.iter().flat_map(|stage| std::iter::once(&stage.edge).chain(stage.rollback.edges()))
    }
}

/// Returns a text that changes with the spec of a live object.
pub fn revision(object: &Value) -> String {
    format!("{}/{}", object["metadata"]["uid"].as_str().unwrap_or_default(), object["metadata"]["generation"])
}

/// Returns a text that changes with the replicas, images, commands, variables and mounts of a workload, and is the same for its
/// manifest and for the live object. Passwords do not count.
pub fn fingerprint(workload: &Value) -> String {
    let mut sum = Sha256::new();
    // An autoscaler may own the replicas of a Deployment.
    if workload["kind"] == "StatefulSet" {
        sum.update(workload["spec"]["replicas"].as_u64().unwrap_or(1).to_le_bytes());
    }
    for container in items(&workload["spec"]["template"]["spec"], "containers") {
        let variables = items(container, "env").map(|variable| [text(variable, "/name"), text(variable, "/value")]);
        let plain = variables.filter(|[name, value]| !looks_secret(&of_variable(name), value));
        let mounts =
            items(container, "volumeMounts").flat_map(|mount| [text(mount, "/name"), text(mount, "/mountPath")]);
        let mut add = |word: &str| sum.update(format!("{word}\0"));
        plain.flatten().chain(mounts).chain([text(container, "/image")]).for_each(&mut add);
        let command = items(container, "command").chain(items(container, "args")).filter_map(Value::as_str);
        command.for_each(|word| add(&scrub(word)));
    }
    format!("{:.16x}", sum.finalize())
}

impl Restart {
    /// True if pods only stop, because there are fewer replicas.
    pub fn only_stops(&self) -> bool {
        self.course.contains("they stop")
    }
}

impl Stage {
    /// Returns its folder without the number: `metadata`.
    pub fn name(&self) -> &str {
        self.edge.folder.split_once('-').map_or(&self.edge.folder, |(_, name)| name)
    }
}

impl Rollback {
    pub fn edges(&self) -> &[Edge] {
        match self {
            Rollback::Edges { edges, .. } => edges,
            Rollback::Replan { .. } | Rollback::Stays { .. } | Rollback::None { .. } => &[],
        }
    }

    pub fn note(&self) -> &str {
        let (Rollback::Edges { note, .. }
        | Rollback::Replan { note }
        | Rollback::Stays { note }
        | Rollback::None { note }) = self;
        note
    }
}
