//! The memory of a roll: an annotation on each StatefulSet names its pods that have been stopped, and are not back yet.
//!
//! It is written before a pod stops. The hold has an annotation of its own, so that cpgen 0.5 can still continue a held roll.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::hold;
use crate::observe::Sight;
use crate::observe::live::Workload;
use crate::roller::StoppedPod;

pub const ANNOTATION: &str = "cpgen.dev/stopped-pods";
const FORMAT: u64 = 1;

/// By name.
pub type StoppedPods = BTreeMap<String, StoppedPod>;

#[derive(Deserialize, Serialize)]
struct Note {
    format: u64,
    pods: StoppedPods,
}

/// An annotation that cannot be read counts as none. The roll then takes no pod that is down for one that was broken before.
pub fn of_set(set: &Value) -> StoppedPods {
    let note =
        set["metadata"]["annotations"][ANNOTATION].as_str().and_then(|text| serde_json::from_str::<Note>(text).ok());
    note.filter(|note| note.format == FORMAT).map(|note| note.pods).unwrap_or_default()
}

/// Returns the merge patch after which a StatefulSet names exactly these pods.
pub fn patch(pods: StoppedPods) -> Value {
    let note = (!pods.is_empty()).then(|| json!(Note { format: FORMAT, pods }).to_string());
    json!({ "metadata": { "annotations": { ANNOTATION: note } } })
}

/// Returns what earlier runs have noted, without the stops that have not happened, and those of a roll that another tool has taken over.
pub fn recalled(sight: &Sight) -> StoppedPods {
    let mut recalled = StoppedPods::new();
    for set in sight.observation.workloads() {
        let is_unfinished = hold::is_held(set) || Workload(set).updates_on_delete();
        recalled.extend(of_set(set).into_iter().filter(|(name, stopped)| {
            sight.platform.find(name).map(|index| &sight.platform.nodes[index]).is_some_and(|node| {
                (node.uid != stopped.uid || node.is_stopping) && (is_unfinished || node.revision == stopped.revision)
            })
        }));
    }
    recalled
}
