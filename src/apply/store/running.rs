//! Finds the values that a platform runs with, from which its next change is planned.
//!
//! | source | has | counts if |
//! |---|---|---|
//! | the record | all values | they render what the cluster has, or a plan from them is unfinished |
//! | the applied manifests | the values that shape the workloads | the nodes have the versions, numbers and settings that they render |
//!
//! Without either, the start is unknown, and a change that needs stages stops.

use std::sync::Arc;

use kube_verdict::diff::Status;
use kube_verdict::source::{Findings, Severity};
use serde_json::Value;

use super::inventory::{Inventory, Terms, differences, is_node_set, values_of};
use super::record::Record;
use crate::change::needs_stages;
use crate::cluster::ObjectRef;
use crate::manifest::Object;
use crate::observe::Observation;
use crate::pipeline::carried;
use crate::plan::{self, Request, Side, stage_of};

/// Values that the cluster runs with.
pub struct Start {
    pub side: Side,
    pub objects: Vec<Object>,
    /// False if they come from the manifests.
    pub is_recorded: bool,
    /// True if the cluster has other StatefulSets than they render, so that the first stage would restart more than it says.
    pub has_drifted: bool,
}

/// Returns the possible starts, the most likely first, or why there is none.
pub fn candidates(
    observation: &Observation,
    terms: &Terms,
    record: &Record,
    new: &Side,
    request: &Request,
) -> Result<Vec<Start>, String> {
    let unfinished = record.unfinished();
    let recorded = record.values.as_ref().and_then(|saved| saved.open()).and_then(|side| {
        let objects = plan::render(&side, request).ok()?.objects().to_vec();
        let is_current =
            unfinished.is_some() || Inventory::new(observation, terms, &objects).differences(&objects).is_empty();
        is_current.then_some(Start { side, objects, is_recorded: true, has_drifted: false })
    });
    let Some(progress) = unfinished else {
        return recorded.map_or_else(|| of_manifests(observation, terms, new, request), Ok).map(|start| vec![start]);
    };
    let mut starts = match (recorded, of_manifests(observation, terms, new, request)) {
        (None, Err(reason)) => return Err(reason),
        (recorded, applied) => Vec::from_iter(recorded.into_iter().chain(applied)),
    };
    // From the values before it, the unfinished stage runs again. But those are no way back if it has no rollback.
    if !progress.can_roll_back {
        starts.reverse();
    }
    Ok(starts)
}

/// Returns the values that the applied manifests carry. What these leave out is taken from `new`.
pub fn carried_side(observation: &Observation, new: &Side) -> Result<Side, String> {
    let config_map = super::inventory::carried(&observation.objects)
        .ok_or("the manifests come from an older cpgen, which did not store the values in them")?;
    side_of(config_map, new)
}

/// Like [`carried_side`], for one such ConfigMap.
pub fn side_of(config_map: &Value, new: &Side) -> Result<Side, String> {
    Ok(Side { tree: carried::open(config_map, &new.tree)?, files: Arc::clone(&new.files) })
}

/// Says why the carried values are no start, if they render with these errors.
pub fn unrenderable(findings: Findings) -> String {
    let errors = findings.into_iter().filter(|finding| finding.severity == Severity::Error);
    let reason = errors.map(|finding| finding.sentence).next().unwrap_or_default();
    format!(
        "the values in the applied manifests conflict with the new topics, users, connectors or schemas ({reason}); if the \
         rest of the change needs stages, apply it first, and these sections afterwards"
    )
}

fn of_manifests(observation: &Observation, terms: &Terms, new: &Side, request: &Request) -> Result<Start, String> {
    let side = carried_side(observation, new)?;
    let objects = plan::render(&side, request).map_err(unrenderable)?;
    let objects = objects.objects().to_vec();
    // Jobs expire, so that an absent one says nothing.
    let lasting: Vec<Object> = objects.iter().filter(|object| stage_of(object).is_none()).cloned().collect();
    let inventory = Inventory::new(observation, terms, &lasting);
    let transition = inventory.compare(&objects, &lasting);
    let has_other_nodes = transition.diff.outcomes.iter().any(|outcome| {
        let replicas = [&outcome.old, &outcome.new].map(|set| set.as_ref().map(|set| &set.stored["spec"]["replicas"]));
        let is_node = [&outcome.old, &outcome.new].into_iter().flatten().any(|set| is_node_set(&set.stored));
        // kubectl prunes nothing, so ZooKeeper may still run.
        is_node && outcome.status != Status::Removed && (replicas[0] != replicas[1] || !outcome.refusals.is_empty())
    });
    if has_other_nodes || needs_stages(&transition.diff) {
        return Err("the running nodes differ from the values in the applied manifests".to_owned());
    }
    let sets: Vec<ObjectRef> = values_of(&objects).filter(|set| is_node_set(set)).map(ObjectRef::of).collect();
    let has_drifted = differences(&transition).iter().any(|name| sets.contains(name));
    Ok(Start { side, objects, is_recorded: false, has_drifted })
}
