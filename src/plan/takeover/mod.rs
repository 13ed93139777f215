//! A release of another chart becomes a platform, with its PVCs and addresses.
//!
//! The first stage deletes the release's workloads without their pods, applies cpgen's with `OnDelete`, and replaces one pod after
//! another. The second one gives the StatefulSets rolling updates, and removes what is left of the chart.

pub(crate) mod bitnami;
pub(crate) mod chart_objects;
pub(crate) mod cp_helm_charts;
mod settings;

use std::collections::BTreeMap;

use serde_json::Value;

use super::Side;
use super::draft::State;
use super::format::Action;
use super::step::{Actions, Step};
use crate::manifest::{Object, ObjectRef, is_kept};
use crate::model::Metadata;

const BUDGET: &str = "poddisruptionbudget";
/// Helm 4 applies on the server, which refuses to overwrite the fields that cpgen has set.
const HELM_4: &str = "With Helm 4, add `--server-side=false`.";
const TITLE: &str = "Take over a release";
const START: &str = "The release before the first stage. Its manifests are Helm's, so this folder has none.";

/// Returns the values while old and new pods run side by side.
fn careful(target: &State) -> Side {
    let mut careful = Side::clone(&target.side);
    // The old pods lack the label by which a NetworkPolicy knows the platform.
    careful.set(&["security", "networkPolicies"], false);
    let quorum = if target.platform.metadata == Metadata::Zookeeper { "zookeeper" } else { "kraft" };
    for section in ["kafka", quorum] {
        careful.set(&[section, "rollout", "strategy"], "OnDelete");
        careful.set(&[section, "networkPolicy", "enabled"], false);
    }
    careful
}

/// Returns the names of the release's objects that are among `rendered`, and those of the others.
fn overlap(release: &[Value], rendered: &[Object]) -> (Vec<ObjectRef>, Vec<ObjectRef>) {
    let ours: Vec<ObjectRef> = rendered.iter().map(|object| ObjectRef::of(&object.value)).collect();
    release.iter().map(ObjectRef::of).partition(|name| ours.contains(name))
}

/// Returns the actions that make objects of the release the platform's.
fn adopt(objects: Vec<ObjectRef>, revisions: BTreeMap<ObjectRef, String>) -> Vec<Action> {
    // An apply keeps the chart's fields, and the API server refuses `minAvailable` beside `maxUnavailable`.
    let budgets: Vec<ObjectRef> = objects.iter().filter(|name| name.kind == BUDGET).cloned().collect();
    let replace = (!budgets.is_empty()).then_some(Action::Delete { objects: budgets });
    [Action::TakeOver { objects, revisions }].into_iter().chain(replace).collect()
}

/// Returns the last stage. It adopts the objects that are `untaken`, and deletes the `unused` ones without a keep annotation.
fn finish(release: &str, here: &str, untaken: Vec<ObjectRef>, unused: Vec<&Value>) -> Step {
    let deleted = unused.into_iter().filter(|object| !is_kept(object)).map(ObjectRef::of).collect();
    let about = format!(
        "The StatefulSets get rolling updates, and the NetworkPolicies and the disruption budget are cpgen's. **Then make Helm \
         forget the release**, because `helm uninstall` would delete the brokers: `kubectl delete secret{here} -l owner=helm,name={release}`"
    );
    let (before, after) = (adopt(untaken, BTreeMap::new()), vec![Action::Delete { objects: deleted }]);
    Step { actions: Actions::Derived { before, after }, is_kept: true, ..Step::new("finish", "Finish", about) }
}

/// A pod with two disruption budgets cannot be evicted, and the old policies close the ports of agents.
fn is_in_the_way(name: &ObjectRef) -> bool {
    name.kind == BUDGET || name.kind == "networkpolicy"
}
