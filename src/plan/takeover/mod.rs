//! A release of another chart becomes a platform, with its PVCs and addresses.
//!
//! The first stage deletes the release's workloads without their pods, applies cpgen's with `OnDelete`, and replaces one pod after
//! another. The second one gives the StatefulSets rolling updates, and removes what is left of the chart.

pub(crate) mod bitnami;
pub(crate) mod cp_helm_charts;
mod settings;

use std::collections::BTreeMap;

use serde_json::Value;

use super::Side;
use super::format::Action;
use super::step::{Actions, Step};
use crate::manifest::{Object, ObjectRef};

const BUDGET: &str = "poddisruptionbudget";
const TITLE: &str = "Take over a release";
const START: &str = "The release before the first stage. Its manifests are Helm's, so this folder has none.";

/// Returns the values while old and new pods run side by side.
fn careful(new: &Side) -> Side {
    let mut careful = new.clone();
    // The old pods lack the label by which a NetworkPolicy knows the platform.
    careful.set(&["security", "networkPolicies"], false);
    for section in ["kafka", "kraft", "zookeeper"].into_iter().filter(|section| is_used(new, section)) {
        careful.set(&[section, "rollout", "strategy"], "OnDelete");
        careful.set(&[section, "networkPolicy", "enabled"], false);
    }
    careful
}

/// A platform has either controllers or ZooKeeper.
fn is_used(side: &Side, section: &str) -> bool {
    let has_zookeeper = side.tree.get(&["platform", "metadata"]).is_some_and(|store| store.to_json() == "zookeeper");
    section == "kafka" || has_zookeeper == (section == "zookeeper")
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

/// Returns the last stage. It adopts the objects that are `untaken`, and deletes those in `deleted`.
fn finish(release: &str, here: &str, untaken: Vec<ObjectRef>, deleted: Vec<ObjectRef>) -> Step {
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
