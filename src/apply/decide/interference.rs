//! Whether somebody else has changed the cluster so that a task would do more than it has shown.
//!
//! A run keeps the snapshot from which it has decided, and updates it with what the API server answers to its own writes. The
//! *effects* of a task on a snapshot are the fields that it changes, the UIDs that it deletes, and its risks. The task may go on
//! if it has no effect on a fresh snapshot that it does not have on the expected one. So whatever cpgen leaves alone may change,
//! and so may what an admission webhook rewrites in each apply.

use std::collections::BTreeSet;

use kube_verdict::diff::Status;
use serde_json::Value;

use super::route::{StageRun, Task};
use super::{Inputs, Standing, restart, uninstall};
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::{Inventory, Ownership, carried, is_deleted, is_node_set, label, values_of};
use crate::cluster::ObjectRef;
use crate::manifest::json::text;
use crate::model::resolved::STAGE_LABEL;
use crate::plan::of_id;

/// An object or a risk, and what the task does about it.
pub type Effect = (String, String);

pub fn deletion(object: &Value) -> Effect {
    (ObjectRef::of(object).to_string(), text(object, "/metadata/uid").to_owned())
}

/// Returns what has changed, if the task has a new effect on the snapshot of `inputs`.
pub fn interference(task: &Task, standing: &Standing, expected: &Snapshot, inputs: Inputs) -> Option<String> {
    let effects = |snapshot: &Snapshot| match task {
        Task::Stage(stage) => stage_effects(stage, &standing.ownership, snapshot),
        Task::Restart(word) => restart::effects(word.as_deref(), snapshot),
        Task::ReplaceDisks(named) => restart::effects(Some(&named.pod), snapshot),
        Task::Uninstall { deletes_pvcs } => uninstall::effects(*deletes_pvcs, standing, snapshot),
        Task::Drill(_) | Task::CancelMoves | Task::FinishDisks => BTreeSet::new(),
    };
    if task.stage().is_some() && expected.has_same_objects(inputs.snapshot) {
        return None;
    }
    let mut names =
        BTreeSet::from_iter(effects(inputs.snapshot).difference(&effects(expected)).map(|(name, _)| name.clone()));
    if let Some(stage) = task.stage()
        && !names.is_empty()
    {
        // If an apply has lost its answer, the run has not seen what admission has made of the manifest.
        let inventory = Inventory::new(inputs.snapshot, &standing.ownership, stage.wanted());
        let is_suspect = |name: &ObjectRef| names.contains(&name.to_string());
        for name in inventory.only_rewritten(stage.previous(), stage.wanted(), &is_suspect) {
            names.remove(&name.to_string());
        }
    }
    names.pop_first()
}

fn stage_effects(stage: &StageRun, ownership: &Ownership, snapshot: &Snapshot) -> BTreeSet<Effect> {
    // What another program has just rendered is not in the record.
    let inventory = Inventory::new(snapshot, &Ownership { trusts_labels: true, ..ownership.clone() }, stage.wanted());
    let diff = inventory.predict(stage.previous(), stage.wanted()).diff;
    let mut effects = BTreeSet::new();
    for outcome in &diff.outcomes {
        let name = of_id(&outcome.id);
        let Some(new) = outcome.new.as_ref().map(|new| &new.stored) else {
            effects.extend(inventory.get(&name).filter(|live| !is_deleted(live)).map(deletion));
            continue;
        };
        // Jobs expire, and the user may edit the throttle of a stage.
        if name.is_job() || label(new, STAGE_LABEL).is_some() {
            continue;
        }
        // An autoscaler may own the replicas of a server.
        let changes =
            outcome.changes.iter().filter(|change| is_node_set(new) || change.path.to_string() != "spec.replicas");
        let addition = (outcome.status == Status::Added).then(String::new);
        effects
            .extend(changes.map(|change| format!("{change:?}")).chain(addition).map(|what| (name.to_string(), what)));
    }
    effects.extend(diff.risks.iter().map(|risk| (of_id(&risk.object).to_string(), risk.sentence.clone())));
    // No diff shows the carried values.
    if let Some(wanted) = carried(values_of(stage.wanted())) {
        let live = snapshot.carried().map_or(&Value::Null, |live| &live["data"]["values.yaml"]);
        effects.extend(
            (*live != wanted["data"]["values.yaml"]).then(|| (ObjectRef::of(wanted).to_string(), live.to_string())),
        );
    }
    effects
}
