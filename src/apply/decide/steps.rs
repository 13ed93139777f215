//! The steps that a run executes, and those of the actions of a stage, with what the cluster has already left out.
//!
//! Each step can be repeated, so a run that is killed anywhere starts its task again.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

use kube_verdict::diff::Status;
use serde_json::{Value, json};

use super::objections::{Situation, jobs_without_return};
use super::replacement::DiskSwaps;
use super::rolling::{Targets, holds, lacks_claim};
use crate::apply::look::fields::{Manifests, is_applied, owned_by_helm, prepared, successor};
use crate::apply::look::inventory::{is_deleted, is_node_set, is_protected, is_workload, label, values_of};
use crate::apply::store::record::Record;
use crate::apply::{Error, Result, listed};
use crate::cluster::{Cascade, ObjectRef};
use crate::manifest::json::text;
use crate::manifest::{Object, is_carried_values, keep_marks};
use crate::model::resolved::STAGE_LABEL;
use crate::observe::live::{Job, Workload};
use crate::observe::roll::hold;
use crate::observe::rollout::pods_of;
use crate::observe::sidecar;
use crate::plan::format::{Action, Check};
use crate::plan::{of_id, stage_of};

/// A step that deletes names objects of the snapshot. It deletes each only if that still has the same UID.
pub enum Step {
    Say(String),
    /// Adds the objects of a check to the stored record, and leaves the rest of it as it is.
    Remember(BTreeSet<ObjectRef>),
    SaveRecord(Box<Record>),
    /// Adds the run to the history, with the points of no return that the stage passes.
    BeginRevision {
        is_installation: bool,
        passed: Vec<String>,
    },
    CompleteRevision,
    /// Makes the rendered fields of an object those of this run's field manager, and releases replicas to an autoscaler.
    HandOver {
        before: Option<Value>,
        after: Value,
    },
    /// Asks the API server if it would apply and create these objects.
    Rehearse {
        applied: Vec<Value>,
        created: Vec<Value>,
    },
    /// Runs a Job anew, unless it still runs, and waits for it. The objects are the Job and what it needs.
    RunJob(ObjectRef, Vec<Value>),
    /// Like [`Step::RunJob`]. The Job runs again if its result is old when the StatefulSets are about to change.
    CheckPrecondition(ObjectRef, Vec<Value>),
    /// Runs a Job that is no part of the platform, and removes its objects again.
    RunAside(ObjectRef, Vec<Value>),
    PatchPvcs(Vec<ObjectRef>, Value),
    /// Merges a patch into each object, if the user may.
    Mark(Vec<(ObjectRef, Value)>),
    /// Deletes objects, and waits until they are gone.
    Remove(Vec<ObjectRef>, Cascade),
    /// Deletes objects, and sees that Kubernetes has begun with it.
    Prune(Vec<ObjectRef>),
    Create(Vec<Value>),
    /// Creates a deleted StatefulSet again, with the owners of its fields.
    Recreate(Value),
    Apply(Vec<Value>),
    /// Merges the patch of a hold into each StatefulSet.
    Hold(Vec<(ObjectRef, Value)>),
    /// Stops pods as the roller decides. `job` is a [`Step::RunJob`] that has to pass before each pod that serves.
    Roll {
        targets: Targets,
        job: Option<Box<Step>>,
    },
    /// Runs the Job of the throttle with these objects, if the topic with its record lacks replicas.
    ReplicateRecord(Vec<Value>),
    /// Sees that each node can do without its PVCs, would get new ones, and has room there.
    TryDisks(DiskSwaps),
    /// Applies StatefulSets without their hold.
    Release(Vec<Value>),
    /// Tells these nodes that all of them stop, so that their preStop hooks do not wait for each other.
    AnnounceStop(Vec<Value>),
    /// Waits for workloads and Jobs. With `needs_all_pods`, also for pods that the update strategy leaves to the user.
    Wait {
        names: Vec<ObjectRef>,
        needs_all_pods: bool,
    },
    WaitUntilGone(Vec<Value>),
    /// Looks whether the cluster is still as the task has left it.
    Verify,
}

impl Step {
    pub fn is_empty(&self) -> bool {
        match self {
            Step::Remove(names, _) | Step::Prune(names) | Step::PatchPvcs(names, _) | Step::Wait { names, .. } => {
                names.is_empty()
            }
            Step::Apply(objects)
            | Step::Create(objects)
            | Step::Release(objects)
            | Step::ReplicateRecord(objects)
            | Step::AnnounceStop(objects)
            | Step::WaitUntilGone(objects) => objects.is_empty(),
            Step::TryDisks(swaps) | Step::Roll { targets: Targets::Disks(swaps), .. } => swaps.nodes.is_empty(),
            Step::Mark(patches) | Step::Hold(patches) => patches.is_empty(),
            Step::Roll { targets: Targets::Held(sets), .. } => sets.is_empty(),
            _ => false,
        }
    }
}

/// Returns the Job with this label among `objects`, and all objects with that label.
fn job(objects: &[Object], stage: &str) -> Option<(ObjectRef, Vec<Value>)> {
    let labelled: Vec<&Object> = objects.iter().filter(|object| stage_of(object) == Some(stage)).collect();
    let job = labelled.iter().find(|object| object.kind() == "Job")?;
    Some((ObjectRef::of(&job.value), labelled.iter().map(|object| object.value.clone()).collect()))
}

pub fn aside(objects: &[Object], stage: &str) -> Result<Step> {
    let lacks_job = || Error::Usage("the folder lacks its Job; write the plan again".to_owned());
    job(objects, stage).map(|(job, objects)| Step::RunAside(job, objects)).ok_or_else(lacks_job)
}

/// Returns the Jobs in the cluster that move partitions for a plan.
pub fn moving_jobs<'v>(objects: impl Iterator<Item = &'v Value>) -> Vec<ObjectRef> {
    let moves = |job: &&Value| {
        job["kind"] == "Job" && matches!(label(job, STAGE_LABEL), Some("balance" | "drain" | "replicas"))
    };
    objects.filter(moves).map(ObjectRef::of).collect()
}

fn job_of(action: &Action, situation: &Situation) -> Result<Step> {
    objects_of_job(action, situation).map(|(job, objects)| Step::RunJob(job, objects))
}

pub fn objects_of_job(action: &Action, situation: &Situation) -> Result<(ObjectRef, Vec<Value>)> {
    let (folder, stage) = match action {
        Action::RunJob { folder, stage, .. } => (folder.as_str(), stage.as_str()),
        _ => ("", ""),
    };
    let lacks_job = || Error::Usage(format!("the folder {folder} lacks its Job; write the plan again"));
    job(situation.stage.folder(folder), stage).ok_or_else(lacks_job)
}

/// Returns the steps for the Jobs that are [`postponed`].
pub fn postponed_jobs(situation: &Situation) -> Vec<Step> {
    let jobs = postponed(situation).into_iter().filter_map(|name| job(situation.stage.wanted(), name));
    jobs.map(|(job, objects)| Step::RunJob(job, objects)).collect()
}

/// Says what is deleted, and deletes it.
fn removal(names: Vec<ObjectRef>, cascade: Cascade) -> Vec<Step> {
    let lines = match cascade {
        Cascade::Orphan => names.iter().map(|name| format!("  recreating {name}; its pods go on running")).collect(),
        Cascade::Background => Vec::from_iter(names.first().map(|_| format!("  deleting {}", listed(&names)))),
    };
    lines.into_iter().map(Step::Say).chain([Step::Remove(names, cascade)]).collect()
}

/// True if an earlier run has changed all StatefulSets. Pods may be down for it, so that the checks would never pass.
pub fn is_past_checks(situation: &Situation) -> bool {
    let mut sets = situation.transition.diff.outcomes.iter().filter(|outcome| outcome.id.kind == "StatefulSet");
    let is_through = |status| matches!(status, Status::Unchanged | Status::Added);
    situation.stage.has_begun && sets.all(|outcome| is_through(outcome.status))
}

/// Returns a manifest as it is applied.
pub fn with_marks(object: &Value, situation: &Situation) -> Value {
    let (name, mut manifest) = (ObjectRef::of(object), situation.inventory.as_applied(object));
    if !situation.inventory.is_foreign(&name)
        && let Some(live) = situation.inventory.get(&name)
    {
        keep_marks(live, &mut manifest);
    }
    manifest
}

/// Iterates over the manifests that differ from the cluster.
fn changing<'s>(situation: &Situation<'s>) -> impl Iterator<Item = (ObjectRef, &'s Value)> {
    let outcomes = situation.transition.diff.outcomes.iter();
    let same: BTreeSet<ObjectRef> =
        outcomes.filter(|outcome| outcome.status == Status::Unchanged).map(|outcome| of_id(&outcome.id)).collect();
    let carried = situation.inventory.snapshot.carried().map(|live| &live["data"]);
    let named = values_of(situation.stage.wanted()).map(|object| (ObjectRef::of(object), object));
    named.filter(move |(name, object)| {
        !(same.contains(name) || is_carried_values(object) && carried == Some(&object["data"]))
    })
}

/// Returns the objects that an apply would leave as they are. The stage itself may delete a Job that has not succeeded, and
/// whatever belongs to a stage.
pub fn settled(situation: &Situation) -> BTreeSet<ObjectRef> {
    let (inventory, changing) = (situation.inventory, BTreeSet::from_iter(changing(situation).map(|(name, _)| name)));
    let is_settled = |name: &ObjectRef, manifest: &Value| {
        let stays = !changing.contains(name)
            && !situation.replacements.contains(name)
            && !inventory.snapshot.held.contains(name)
            && label(manifest, STAGE_LABEL).is_none();
        stays
            && inventory.get(name).is_some_and(|live| {
                let is_at_rest =
                    !is_deleted(live) && (!name.is_job() || Job(live).has_succeeded() && !sidecar::is_held(live));
                is_at_rest && is_applied(live, &with_marks(manifest, situation), &inventory.mode)
            })
    };
    let named = values_of(situation.stage.wanted()).map(|manifest| (ObjectRef::of(manifest), manifest));
    named.filter(|(name, manifest)| is_settled(name, manifest)).map(|(name, _)| name).collect()
}

pub fn handovers(situation: &Situation) -> Vec<Step> {
    let Situation { stage, inventory, replacements, .. } = situation;
    let before = inventory.rendered_before(stage.previous(), stage.wanted());
    let handover = |(name, after): (ObjectRef, &Value)| {
        if inventory.is_foreign(&name) || replacements.contains(&name) {
            return None;
        }
        let after = &inventory.as_applied(after);
        let manifests = Manifests { before: before.get(&name).copied(), after };
        prepared(inventory.get(&name)?, manifests, &inventory.mode)?;
        Some(Step::HandOver { before: manifests.before.cloned(), after: after.clone() })
    };
    // Releasing replicas changes nothing else, so it can be due for an unchanged workload.
    let named = values_of(stage.wanted()).map(|manifest| (ObjectRef::of(manifest), manifest));
    let autoscaled = named.filter(|(name, manifest)| {
        inventory.autoscaled.contains(name) || name.is_workload() && manifest["spec"].get("replicas").is_none()
    });
    BTreeMap::from_iter(changing(situation).chain(autoscaled)).into_iter().filter_map(handover).collect()
}

/// Returns the step that ends the rollback of a takeover. Helm 4 refuses to change a field that another manager owns.
pub fn return_to_helm(Situation { stage, inventory, .. }: &Situation) -> Option<Step> {
    let returned = stage.returned();
    let patch = |manifest: &&Value| {
        let name = ObjectRef::of(manifest);
        let patch = owned_by_helm(inventory.get(&name).unwrap_or(manifest), manifest, &inventory.mode);
        (name, patch)
    };
    (returned.len() == stage.wanted().len()).then(|| Step::Mark(returned.iter().map(patch).collect()))
}

/// The objects of a chart that an [`Action::Delete`] finds.
pub struct Leftovers {
    pub deleted: Vec<ObjectRef>,
    /// They have a keep annotation, and the stage renders no successor.
    pub kept: Vec<ObjectRef>,
}

pub fn leftovers(names: &[ObjectRef], Situation { inventory, replacements, .. }: &Situation) -> Leftovers {
    // An earlier run may have made cpgen's own object of that name.
    let is_left = |name: &&ObjectRef| {
        inventory.snapshot.find(name).is_some() && (inventory.is_foreign(name) || inventory.get(name).is_none())
    };
    let is_kept =
        |name: &ObjectRef| inventory.snapshot.find(name).is_some_and(is_protected) && !replacements.contains(name);
    let (kept, deleted) = names.iter().filter(is_left).cloned().partition(is_kept);
    Leftovers { deleted, kept }
}

/// Returns the StatefulSets that the stage creates again. `recorded` has those that a killed run may have deleted already.
pub fn recreated(situation: &Situation, recorded: &[Value]) -> Vec<Value> {
    let Situation { stage, inventory, replacements, .. } = situation;
    let keeps_owner = |name: &&ObjectRef| !inventory.is_foreign(name) && !stage.hands_back(name);
    let live = replacements.orphaned.iter().filter(keeps_owner).filter_map(|name| inventory.get(name));
    let deleted = recorded.iter().filter(|old| inventory.get(&ObjectRef::of(old)).is_none());
    let without_status = |set: &Value| {
        let mut set = set.clone();
        json_patch::merge(&mut set, &json!({ "status": null, "metadata": { "resourceVersion": null } }));
        set
    };
    live.chain(deleted).map(without_status).collect()
}

/// Returns the object that is created in place of a manifest, if that is one of the `recreated` StatefulSets.
fn successor_for(manifest: &Value, situation: &Situation, recreated: &[Value]) -> Option<Value> {
    let (Situation { stage, inventory, .. }, name) = (situation, ObjectRef::of(manifest));
    let old = recreated.iter().find(|old| ObjectRef::of(old) == name)?;
    let before = inventory.rendered_before(stage.previous(), stage.wanted()).remove(&name);
    let mut after = manifest.clone();
    keep_marks(old, &mut after);
    let mut set = successor(old, Manifests { before, after: &after }, &inventory.mode);
    // The server refuses `OnDelete` beside the defaults of the old strategy.
    if hold::is_held(manifest) {
        set["spec"]["updateStrategy"] = manifest["spec"]["updateStrategy"].clone();
    }
    Some(set)
}

/// Applies manifests in their order. A `recreated` StatefulSet is created in its turn, when its ConfigMaps are in place.
fn application(manifests: impl Iterator<Item = Value>, situation: &Situation, recreated: &[Value]) -> Vec<Step> {
    let (mut steps, mut batch) = (Vec::new(), Vec::new());
    for manifest in manifests {
        match successor_for(&manifest, situation, recreated) {
            Some(set) => steps.extend([Step::Apply(take(&mut batch)), Step::Recreate(set)]),
            None => batch.push(manifest),
        }
    }
    steps.push(Step::Apply(batch));
    steps
}

pub fn rehearsal(situation: &Situation, recreated: &[Value]) -> Step {
    // The server looks up the Role of a RoleBinding, which a dry run does not create.
    let is_missing =
        |role: &str| situation.inventory.get(&ObjectRef::new("rbac.authorization.k8s.io", "Role", role)).is_none();
    let (mut applied, mut created) = (Vec::new(), Vec::new());
    for (name, object) in changing(situation) {
        if object["kind"] != "RoleBinding" || !is_missing(text(object, "/roleRef/name")) {
            let manifest = with_marks(object, situation);
            match successor_for(&manifest, situation, recreated) {
                Some(set) => created.push(set),
                None if situation.replacements.contains(&name) => created.push(manifest),
                None => applied.push(manifest),
            }
        }
    }
    Step::Rehearse { applied, created }
}

/// Waits for nodes that still roll for a change of another tool or plan, unless this stage changes them again.
pub fn earlier_rollouts(situation: &Situation) -> Option<Step> {
    let is_rolling = |set: &Value| {
        !Workload(set).is_observed() || Workload(set).updated_replicas() < Workload(set).existing_replicas()
    };
    let unchanged = situation.transition.diff.outcomes.iter().filter(|outcome| outcome.status == Status::Unchanged);
    let sets = unchanged.filter_map(|outcome| situation.inventory.get(&of_id(&outcome.id)));
    let rolling = sets.filter(|set| is_node_set(set) && is_rolling(set)).map(ObjectRef::of);
    let rolling = Vec::from_iter(rolling.filter(|name| !situation.inventory.snapshot.held.contains(name)));
    let stage = situation.stage;
    // Larger or new PVCs may be what a stuck rollout needs.
    let changes_pods = !stage.edge.restarts.is_empty() && stage.edge.disk_changes().next().is_none();
    let is_ordered = stage.is_staged && !stage.is_rollback && !stage.has_begun && changes_pods;
    (is_ordered && !rolling.is_empty()).then_some(Step::Wait { names: rolling, needs_all_pods: false })
}

/// Returns the labels of the Jobs without return that the cluster lacks, although the plan takes them for done. They wait for the
/// rollouts too.
fn postponed(situation: &Situation) -> Vec<&'static str> {
    let is_planned = |label: &str| {
        situation
            .stage
            .edge
            .actions
            .iter()
            .any(|action| matches!(action, Action::RunJob { stage, .. } if stage == label))
    };
    let absent =
        jobs_without_return(situation.stage).filter(|(job, _)| situation.inventory.get(&ObjectRef::of(job)).is_none());
    absent.map(|(_, (stage, ..))| stage).filter(|stage| !is_planned(stage)).collect()
}

/// `known` are the objects that may be pruned, and the last two are the results of [`settled`] and [`recreated`].
pub fn for_action(
    action: &Action,
    situation: &Situation,
    known: &BTreeSet<ObjectRef>,
    settled: &BTreeSet<ObjectRef>,
    recreated: &[Value],
) -> Result<Vec<Step>> {
    let Situation { stage, inventory, replacements, .. } = situation;
    let pvcs = |names: &[String]| Vec::from_iter(names.iter().map(|name| ObjectRef::pvc(name)));
    let orphan = |names: &[ObjectRef]| {
        removal(names.iter().filter(|name| replacements.orphaned.contains(name)).cloned().collect(), Cascade::Orphan)
    };
    let (postponed, holds) = (postponed(situation), holds(situation));
    // All held StatefulSets are one roll.
    let unless_held =
        |set: ObjectRef, job| (!holds.contains_key(&set)).then_some(Step::Roll { targets: Targets::Stuck(set), job });
    let has_label =
        |object: &Value, stages: &[&str]| label(object, STAGE_LABEL).is_some_and(|stage| stages.contains(&stage));
    Ok(match action {
        Action::RunJob { .. } => vec![job_of(action, situation)?],
        Action::OrphanStatefulSet { name } => orphan(&[ObjectRef::stateful_set(name)]),
        Action::TakeOver { objects, .. } => orphan(objects),
        Action::Delete { objects } => removal(leftovers(objects, situation).deleted, Cascade::Background),
        Action::Apply { .. } if situation.is_job_in_charge() => Vec::new(),
        Action::Apply { except } => {
            let later: Vec<&str> = except.iter().map(String::as_str).chain(postponed).collect();
            let now = || values_of(stage.wanted()).filter(|object| !has_label(object, &later));
            // Kubernetes would not run them again.
            let has_failed =
                |name: &ObjectRef| name.is_job() && inventory.get(name).is_some_and(|job| Job(job).has_failed());
            let mut steps = removal(now().map(ObjectRef::of).filter(has_failed).collect(), Cascade::Background);
            let differing = now().filter(|object| !settled.contains(&ObjectRef::of(object)));
            // An apply cannot remove the fields of a strategy that have another owner, or none.
            let staying = holds.iter().filter(|(set, _)| !replacements.contains(set));
            let patches = staying.filter_map(|(set, hold)| Some((set.clone(), hold.patch(inventory.get(set)?))));
            steps.push(Step::Hold(patches.collect()));
            let as_applied = |object: &Value| {
                let mut manifest = with_marks(object, situation);
                if let Some(hold) = holds.get(&ObjectRef::of(object)) {
                    hold.put_on(&mut manifest);
                }
                manifest
            };
            steps.extend(application(differing.map(as_applied), situation, recreated));
            steps
        }
        Action::Prune { .. } => {
            let stays = values_of(stage.wanted()).chain(inventory.staying(stage.wanted())).map(ObjectRef::of).collect();
            vec![Step::Prune(known.difference(&stays).cloned().collect())]
        }
        Action::ReplacePods { stateful_set, check, .. } => {
            let job = match check {
                Some(Check::Job { job }) => Some(Box::new(job_of(job, situation)?)),
                // The roller always asks ZooKeeper.
                Some(Check::Ensemble) | None => None,
            };
            Vec::from_iter(unless_held(ObjectRef::stateful_set(stateful_set), job))
        }
        Action::Wait { objects } => {
            // A run that was killed just after it had made a StatefulSet again has left no diff that asks for this.
            let is_planned = |set: &Value| {
                let replaces = |action: &Action| matches!(action, Action::ReplacePods { stateful_set, .. } if set["metadata"]["name"] == **stateful_set);
                stage.edge.actions.iter().any(replaces)
            };
            let has_old_pods = |set: &&Value| {
                set["kind"] == "StatefulSet"
                    && !is_planned(set)
                    && pods_of(set, &inventory.snapshot.pods).iter().any(|pod| lacks_claim(set, pod))
            };
            let replace =
                values_of(stage.wanted()).filter(has_old_pods).filter_map(|set| unless_held(ObjectRef::of(set), None));
            let has_hold = |name: ObjectRef| {
                holds.contains_key(&name) || inventory.snapshot.held.contains(&name) && !stage.stops_all()
            };
            let held = values_of(stage.wanted()).filter(|set| has_hold(ObjectRef::of(set)));
            let roll = [
                Step::Roll { targets: Targets::Held(holds.keys().cloned().collect()), job: None },
                Step::Release(held.map(|set| with_marks(set, situation)).collect()),
            ];
            let later: Vec<ObjectRef> =
                values_of(stage.wanted()).filter(|job| has_label(job, &postponed)).map(ObjectRef::of).collect();
            // A Job that has succeeded may expire at any moment.
            let is_open = |name: &&ObjectRef| !(later.contains(name) || name.is_job() && settled.contains(name));
            let mut names: Vec<ObjectRef> = objects.iter().filter(is_open).cloned().collect();
            let following = stage.edge.actions.iter().skip_while(|other| !std::ptr::eq(*other, action));
            let later_sets = Vec::from_iter(following.filter_map(|other| match other {
                Action::ReplacePods { stateful_set, .. } => Some(ObjectRef::stateful_set(stateful_set)),
                _ => None,
            }));
            let is_replaced_later = |name: &ObjectRef| later_sets.contains(name);
            // The cluster may differ from the folder before, so that more workloads change than the plan has seen.
            names.extend(
                changing(situation)
                    .filter(|(_, object)| is_workload(object))
                    .map(|(name, _)| name)
                    .filter(|name| !objects.contains(name) && !is_replaced_later(name)),
            );
            roll.into_iter().chain(replace).chain([Step::Wait { names, needs_all_pods: stage.is_staged }]).collect()
        }
        Action::RestorePvcs { objects, .. } => {
            let absent = objects.iter().filter(|object| inventory.snapshot.find(&ObjectRef::of(object)).is_none());
            let lines = absent.clone().map(|object| Step::Say(format!("  creating {}", ObjectRef::of(object))));
            lines.chain([Step::Create(absent.cloned().collect())]).collect()
        }
        // `disks` has their steps.
        Action::PatchPvcs { .. } | Action::ReplacePvcs(_) => Vec::new(),
        Action::DeletePvcs { names } => {
            let is_kept = |name: &ObjectRef| inventory.snapshot.find(name).is_some_and(is_protected);
            let (kept, names): (Vec<ObjectRef>, _) = pvcs(names).into_iter().partition(is_kept);
            kept_line(&kept).map(Step::Say).into_iter().chain(removal(names, Cascade::Background)).collect()
        }
    })
}

/// Names the objects that stay because of their keep annotation.
pub fn kept_line(kept: &[ObjectRef]) -> Option<String> {
    (!kept.is_empty()).then(|| format!("  kept, because they are marked not to be deleted: {}", listed(kept)))
}
