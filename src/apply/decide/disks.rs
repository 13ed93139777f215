//! Which PVCs a stage replaces: those that differ from their template in what its edit changes.
//!
//! A new PVC is as its template says, so a second run finds only those that are left. If other values take the place of an unfinished
//! replacement, the record keeps its [`EditedDisk`]s. The other edits then come first, and [`finish`] follows them.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::objections::Situation;
use super::replacement::{DiskSwap, DiskSwaps, running_values, with_dependents};
use super::route::{Route, StageRun};
use super::{Decision, Inputs, Standing, Step, restart, steps};
use crate::apply::Result;
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::{is_deleted, is_node_set, is_up, values_of};
use crate::apply::store::record::{EditedDisk, Record, State};
use crate::change::accept::Objection;
use crate::cluster::ObjectRef;
use crate::manifest::Object;
use crate::model::component::provisioning;
use crate::observe::live::{Pvc, Workload};
use crate::observe::pod;
use crate::plan::format::{Action, DiskChange};
use crate::plan::{self, REPLACING_STAGE, Request, Saved};

fn claim_name(disk: &str, pod: &str) -> ObjectRef {
    ObjectRef::pvc(&format!("{disk}-{pod}"))
}

fn claim<'s>(disk: &str, pod: &str, snapshot: &'s Snapshot) -> Option<&'s Value> {
    snapshot.find(&claim_name(disk, pod)).filter(|claim| !is_deleted(claim))
}

fn template<'s>(set: &'s Value, disk: &str) -> Option<&'s Value> {
    items(&set["spec"], "volumeClaimTemplates").find(|template| pod::name(template) == disk)
}

fn pods_of(set: &Value) -> Vec<String> {
    (0..Workload(set).wanted_replicas()).map(|ordinal| format!("{}-{ordinal}", pod::name(set))).collect()
}

fn stateful_sets(objects: &[Object]) -> impl Iterator<Item = &Value> {
    values_of(objects).filter(|object| object["kind"] == "StatefulSet")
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
    stateful_sets(stage.wanted()).filter_map(|set| {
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
        || change.patch.as_ref().is_some_and(|patch| refuses(pvc, patch))
}

/// True if a PVC cannot take a patch. The API server changes the VolumeAttributesClass and the size only of one that is bound.
fn refuses(pvc: Pvc, patch: &Value) -> bool {
    let has_other_class = Pvc(patch).attributes_class().is_some_and(|class| pvc.attributes_class() != Some(class));
    let has_other_size = Quantity::parse(Pvc(patch).requested_size()) > Quantity::parse(pvc.requested_size());
    pvc.is_blank() && (has_other_class || has_other_size)
}

/// Returns a swap for each pod of a StatefulSet, with those of its PVCs that have to go.
fn swaps_of(set: &Value, changes: &[&DiskChange], snapshot: &Snapshot) -> Vec<DiskSwap> {
    let swap = |pod: &String| {
        let differs = |change: &&&DiskChange| {
            claim(&change.disk, pod, snapshot).is_some_and(|claim| has_to_go(Pvc(claim), change))
        };
        let mut disks = Vec::from_iter(changes.iter().filter(differs).map(|change| &*change.disk));
        if disks.iter().filter_map(|disk| claim(disk, pod, snapshot)).any(|claim| !Pvc(claim).is_blank()) {
            disks = with_dependents(set, &disks);
        }
        let claims = disks.iter().filter_map(|disk| claim(disk, pod, snapshot).cloned()).collect();
        DiskSwap { pod: pod.clone(), claims, set: set.clone() }
    };
    changes[0].pods.iter().map(swap).collect()
}

/// Returns the swaps for the PVCs of nodes that refuse the patches of a stage.
fn unpatchable(stage: &StageRun, snapshot: &Snapshot) -> Vec<DiskSwap> {
    let is_refusing = |claim: &&Value| {
        stage.edge.actions.iter().any(|action| match action {
            Action::PatchPvcs { names, patch } => {
                names.iter().any(|name| name == pod::name(claim)) && refuses(Pvc(claim), patch)
            }
            _ => false,
        })
    };

    let mut swaps = Vec::new();
    for set in stateful_sets(stage.wanted()).filter(|set| is_node_set(set)) {
        for pod in pods_of(set) {
            let disks = items(&set["spec"], "volumeClaimTemplates").map(pod::name);
            let claims =
                Vec::from_iter(disks.filter_map(|disk| claim(disk, &pod, snapshot)).filter(is_refusing).cloned());
            swaps.extend((!claims.is_empty()).then(|| DiskSwap { pod, claims, set: set.clone() }));
        }
    }
    swaps
}

/// Returns the nodes whose disks a stage edits, also those that lose no PVC.
fn edited_nodes(stage: &StageRun, snapshot: &Snapshot) -> Vec<DiskSwap> {
    let edited = by_set(stage).flat_map(|(set, changes)| swaps_of(set, &changes, snapshot));
    edited.chain(unpatchable(stage, snapshot)).collect()
}

/// Returns the nodes that lose PVCs.
pub fn nodes(stage: &StageRun, snapshot: &Snapshot) -> Vec<DiskSwap> {
    edited_nodes(stage, snapshot).into_iter().filter(|swap| !swap.claims.is_empty()).collect()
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

/// Returns the steps that patch the PVCs that stay.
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

    let going =
        BTreeSet::from_iter(unpatchable(stage, snapshot).iter().flat_map(|swap| &swap.claims).map(ObjectRef::of));
    for action in &stage.edge.actions {
        if let Action::PatchPvcs { names, patch } = action {
            let staying = names.iter().map(|name| ObjectRef::pvc(name)).filter(|name| !going.contains(name));
            steps.push(Step::PatchPvcs(staying.collect(), patch.clone()));
        }
    }
    steps
}

/// Returns all that a stage has to replace or to wait for. `is_unfinished` is true if an earlier run may have replaced disks.
pub fn swaps(situation: &Situation, route: &Route, is_unfinished: bool, inputs: Inputs) -> Result<DiskSwaps> {
    let (stage, snapshot) = (situation.stage, situation.inventory.snapshot);
    let nodes = edited_nodes(stage, snapshot);
    if nodes.is_empty() || !is_unfinished && nodes.iter().all(|swap| swap.claims.is_empty()) {
        return Ok(DiskSwaps::default());
    }

    let running = stage.values_after.as_ref().and_then(Saved::open);
    let swaps = DiskSwaps::new(nodes, running, route.target.as_deref(), inputs);
    swaps.outdated().try_for_each(|swap| swap.check(snapshot))?;
    Ok(swaps)
}

/// Returns the steps that provision the topics of a stage before its disks are checked, because they may bring the replicas that
/// the checks ask for. The Jobs need all nodes, so a repair does not wait for them.
pub fn topics_first(situation: &Situation, settled: &BTreeSet<ObjectRef>) -> Vec<Step> {
    let Situation { stage, inventory, .. } = situation;
    let is_due = |object: &&Value| {
        let name = ObjectRef::of(object);
        pod::component(object) == provisioning::COMPONENT.name && !name.is_workload() && !settled.contains(&name)
    };
    let due =
        Vec::from_iter(values_of(stage.wanted()).filter(is_due).map(|object| steps::with_marks(object, situation)));
    let jobs = Vec::from_iter(due.iter().map(ObjectRef::of).filter(ObjectRef::is_job));
    if jobs.is_empty() || !inventory.labelled().filter(|object| is_node_set(object)).all(is_up) {
        return Vec::new();
    }

    let mut steps = vec![Step::Remember(due.iter().map(ObjectRef::of).collect())];
    let (manifests, files): (Vec<Value>, Vec<Value>) = due.into_iter().partition(|object| object["kind"] == "Job");
    steps.push(Step::Apply(files));
    steps.extend(jobs.into_iter().zip(manifests).map(|(job, manifest)| Step::RunJob(job, vec![manifest])));
    steps
}

/// Returns the disks that the plan of a record edits, if it has stopped in the stage that replaces them, or in its rollback.
pub fn unfinished(record: &Record, rendering: &Request) -> Option<Vec<EditedDisk>> {
    let is_within = |state: State| matches!(state, State::Running | State::RollingBack(_));
    let progress = record.unfinished().filter(|one| one.folder.ends_with(REPLACING_STAGE) && is_within(one.state))?;
    let render = |values: &Option<Saved>| plan::State::plain(values.as_ref()?.open()?, rendering).ok();
    let (origin, target) = (render(&progress.origin)?, render(&progress.target)?);
    let earlier = BTreeMap::from_iter(stateful_sets(origin.objects()).map(|set| (pod::name(set), set)));

    let mut edited = Vec::new();
    for set in stateful_sets(target.objects()).filter(|set| is_node_set(set)) {
        for new in items(&set["spec"], "volumeClaimTemplates") {
            let Some(old) = earlier.get(pod::name(set)).and_then(|old| template(old, pod::name(new))) else { continue };
            let sizes = [old, new].map(|one| Pvc(one).requested_size());
            let is_smaller = Quantity::parse(sizes[1]) < Quantity::parse(sizes[0]);
            let has_other_class = Pvc(old).storage_class() != Pvc(new).storage_class();
            if is_smaller || has_other_class {
                edited.push(EditedDisk {
                    stateful_set: pod::name(set).to_owned(),
                    disk: pod::name(new).to_owned(),
                    has_other_class,
                    shrinks_from: is_smaller.then(|| sizes[0].to_owned()),
                });
            }
        }
    }
    Some(edited)
}

/// True if the StatefulSets in the cluster have these disks as `objects` have them.
pub fn has_templates(edited: &BTreeSet<EditedDisk>, objects: &[Object], snapshot: &Snapshot) -> bool {
    edited.iter().all(|EditedDisk { stateful_set, disk, .. }| {
        let rendered = stateful_sets(objects).find(|set| pod::name(set) == stateful_set);
        let [rendered, live] = [rendered, snapshot.find(&ObjectRef::stateful_set(stateful_set))].map(|set| {
            let claim = Pvc(template(set?, disk)?);
            Some((claim.storage_class(), Quantity::parse(claim.requested_size())))
        });
        live.is_some() && rendered == live
    })
}

/// Returns what is left of an edit, for a StatefulSet as it is now.
fn remaining_change(edited: &EditedDisk, set: &Value) -> Option<DiskChange> {
    let template = Pvc(template(set, &edited.disk).filter(|_| pod::name(set) == edited.stateful_set)?);
    let size = template.requested_size();
    let is_smaller = edited.shrinks_from.as_deref().is_some_and(|old| Quantity::parse(size) < Quantity::parse(old));
    Some(DiskChange {
        stateful_set: edited.stateful_set.clone(),
        disk: edited.disk.clone(),
        pods: pods_of(set),
        class: template.storage_class().filter(|_| edited.has_other_class).map(str::to_owned),
        size: is_smaller.then(|| size.to_owned()),
        patch: None,
        instead: None,
    })
}

/// Decides about the PVCs that an unfinished replacement has left, after all stages of a run.
pub fn finish(route: &Route, standing: &Standing, inputs: Inputs) -> Result<Decision> {
    let snapshot = inputs.snapshot;
    let mut nodes = Vec::new();
    for set in snapshot.workloads() {
        let changes = Vec::from_iter(standing.record.edited_disks.iter().filter_map(|one| remaining_change(one, set)));
        if !changes.is_empty() {
            nodes.extend(swaps_of(set, &Vec::from_iter(&changes), snapshot));
        }
    }
    let swaps = DiskSwaps::new(nodes, running_values(standing, snapshot), route.target.as_deref(), inputs);

    let mut decision = Decision::empty(standing);
    let pods =
        Vec::from_iter(snapshot.pods.iter().filter(|pod| swaps.outdated().any(|swap| swap.pod == pod::name(pod))));
    if !pods.is_empty() {
        let sets = BTreeSet::from_iter(swaps.outdated().map(|swap| ObjectRef::of(&swap.set)));
        (decision.checks, decision.objections) = restart::losses(&sets, &pods, &standing.ownership, snapshot);
        decision.heading.push("\nan earlier run has left disks to replace".to_owned());
    }
    for swap in swaps.outdated() {
        swap.check(snapshot)?;
        decision.objections.extend(swap.objections());
        decision.description.push(swap.description());
    }

    decision.standing.record.edited_disks.clear();
    decision.steps = swaps.preparation(false);
    decision.steps.extend([swaps.roll(), Step::SaveRecord(Box::new(decision.standing.record.clone()))]);
    let way_back = if inputs.options.is_runner { "merge" } else { "apply" };
    Ok(Decision { way_back: Some(format!("{way_back} the earlier `class` and `size`")), ..decision })
}
