//! Which PVCs a stage replaces: those that differ from their template in what its edit changes.
//!
//! A new PVC is as its template says, so a second run finds only those that are left.

use std::collections::BTreeSet;

use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::objections::Situation;
use super::replacement::{self, DiskSwap, DiskSwaps, with_dependents};
use super::route::{Route, StageRun};
use super::{Inputs, Step};
use crate::apply::Result;
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::{is_deleted, label, values_of};
use crate::change::accept::Objection;
use crate::cluster::ObjectRef;
use crate::manifest::component_label;
use crate::model::resolved::STAGE_LABEL;
use crate::model::task::Task;
use crate::observe::live::Pvc;
use crate::observe::pod;
use crate::plan::format::DiskChange;

fn claim_name(disk: &str, pod: &str) -> ObjectRef {
    ObjectRef::pvc(&format!("{disk}-{pod}"))
}

fn claim<'s>(disk: &str, pod: &str, snapshot: &'s Snapshot) -> Option<&'s Value> {
    snapshot.find(&claim_name(disk, pod)).filter(|claim| !is_deleted(claim))
}

/// Returns the PVCs that the snapshot must have, also if the user may not list them.
pub fn needs(stage: &StageRun) -> Vec<ObjectRef> {
    let mut names = Vec::new();
    for (set, changes) in by_set(stage) {
        for disk in with_dependents(set, &Vec::from_iter(changes.iter().map(|change| &*change.disk))) {
            names.extend(changes[0].pods.iter().map(|pod| claim_name(disk, pod)));
        }
    }
    names
}

/// Iterates over the StatefulSets that have changes, as the stage applies them.
fn by_set(stage: &StageRun) -> impl Iterator<Item = (&Value, Vec<&DiskChange>)> {
    values_of(stage.wanted()).filter(|object| object["kind"] == "StatefulSet").filter_map(|set| {
        let changes = Vec::from_iter(stage.edge.disk_changes().filter(|change| change.stateful_set == pod::name(set)));
        (!changes.is_empty()).then_some((set, changes))
    })
}

fn has_to_go(pvc: Pvc, change: &DiskChange) -> bool {
    // The volume of a refused request is smaller, and a static one can be larger.
    let exceeds = |size: &str| {
        let mut sizes = [pvc.requested_size(), pvc.capacity()].into_iter().filter(|own| !own.is_empty());
        sizes.all(|own| Quantity::parse(own) > Quantity::parse(size))
    };
    change.class.as_deref().is_some_and(|class| pvc.storage_class().unwrap_or_default() != class)
        || change.size.as_deref().is_some_and(exceeds)
}

/// Returns the nodes that lose PVCs. One that waits for a volume comes first, because no other may stop before it is back.
pub fn nodes(stage: &StageRun, snapshot: &Snapshot) -> Vec<DiskSwap> {
    let mut swaps = Vec::new();
    for (set, changes) in by_set(stage) {
        for pod in &changes[0].pods {
            let differs = |change: &&&DiskChange| {
                claim(&change.disk, pod, snapshot).is_some_and(|claim| has_to_go(Pvc(claim), change))
            };
            let disks =
                with_dependents(set, &Vec::from_iter(changes.iter().filter(differs).map(|change| &*change.disk)));
            let claims = Vec::from_iter(disks.iter().filter_map(|disk| claim(disk, pod, snapshot).cloned()));
            if !claims.is_empty() {
                let needs_trial = claims.iter().all(|claim| !Pvc(claim).capacity().is_empty());
                swaps.push(DiskSwap { pod: pod.clone(), claims, set: set.clone(), needs_trial });
            }
        }
    }
    swaps.sort_by_key(|swap| swap.needs_trial);
    swaps
}

/// The first objection for a StatefulSet offers the way without a deletion.
pub fn objections(stage: &StageRun, snapshot: &Snapshot) -> Vec<Objection> {
    let (mut all, mut advised) = (Vec::new(), BTreeSet::new());
    for swap in nodes(stage, snapshot) {
        let (set, mut own) = (pod::name(&swap.set), swap.objections());
        if advised.insert(set.to_owned()) {
            let offers = stage
                .edge
                .disk_changes()
                .filter(|change| change.stateful_set == set)
                .filter_map(|change| change.instead.as_ref());
            own[0].advice = Vec::from_iter(offers.map(|offer| format!("instead: {offer}"))).join("\n  ");
        }
        all.extend(own);
    }
    all
}

/// Returns the steps that give the PVCs that stay the rest of the edit.
pub fn patches(stage: &StageRun, snapshot: &Snapshot) -> Vec<Step> {
    let mut steps = Vec::new();
    for change in stage.edge.disk_changes() {
        let claims = change.pods.iter().filter_map(|pod| claim(&change.disk, pod, snapshot));
        let staying = Vec::from_iter(claims.filter(|claim| !has_to_go(Pvc(claim), change)));
        if let Some(size) = &change.size {
            // Kubernetes lowers a request only to more than the capacity.
            let smaller = staying.iter().filter(|claim| {
                Pvc(claim).is_resizing() && Quantity::parse(Pvc(claim).capacity()) < Quantity::parse(size)
            });
            let request = json!({ "spec": { "resources": { "requests": { "storage": size } } } });
            steps.push(Step::PatchPvcs(smaller.map(|claim| ObjectRef::of(claim)).collect(), request));
        }
        steps.extend(
            change.patch.clone().map(|patch| Step::PatchPvcs(staying.into_iter().map(ObjectRef::of).collect(), patch)),
        );
    }
    steps
}

/// Returns all that a stage has to replace or to wait for.
pub fn swaps(Situation { stage, inventory, .. }: &Situation, route: &Route, inputs: Inputs) -> Result<DiskSwaps> {
    let snapshot = inventory.snapshot;
    let nodes = nodes(stage, snapshot);
    nodes.iter().try_for_each(|swap| swap.check(snapshot))?;
    let is_copying = snapshot.objects.iter().any(|object| label(object, STAGE_LABEL) == Some(Task::Refill.name()));
    if nodes.is_empty() && !is_copying {
        return Ok(DiskSwaps::default());
    }
    let has_volume = |pod: &String| nodes.iter().all(|swap| swap.needs_trial || swap.pod != *pod);
    let peers = stage.edge.disk_changes().flat_map(|change| change.pods.clone()).filter(has_volume).collect();
    let has_brokers = by_set(stage).any(|(set, _)| component_label(set) == "kafka");
    let running = stage.values_after.as_ref().filter(|_| has_brokers).and_then(|saved| saved.open());
    Ok(DiskSwaps { nodes, peers, refill: replacement::refill(running, route.target.as_deref(), inputs) })
}
