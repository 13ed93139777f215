//! The steps of a leg: its actions, with what the cluster has already left out.
//!
//! 1. The Jobs at the start of the edge check a precondition. They change nothing, and run again until the apply is through.
//! 2. The API server rehearses each object that changes. An apply is not atomic, so nothing is deleted or stopped before this.
//! 3. The record says that the leg has begun, and lists all objects that it may create, so that any later run can prune them.
//! 4. The other actions run in their order. The record takes the new values when all pods have them.
//!
//! Each step can be repeated, so a run that is killed anywhere starts the leg again.

use std::collections::BTreeSet;

use kube_verdict::diff::Status;
use kube_verdict::pod::items;
use serde_json::Value;

use super::fields::{Manifests, handed_over};
use super::inventory::{is_node_set, label, values_of};
use super::preflight::{Situation, found, jobs_without_return};
use super::{Error, Result};
use crate::cluster::{Cascade, ObjectRef};
use crate::manifest::json::text;
use crate::manifest::{Object, is_carried_values, keep_marks};
use crate::model::resolved::STAGE_LABEL;
use crate::observe::rollout::{has, is_observed, pods_of};
use crate::plan::format::Action;
use crate::plan::{of_id, stage_of};

pub enum Step<'p> {
    /// Adds the objects of a check to the stored record, and leaves the rest of it as it is.
    Remember(BTreeSet<ObjectRef>),
    /// Makes the rendered fields of an object those of this run's field manager.
    HandOver(ObjectRef, Manifests<'p>),
    /// Asks the API server if it would apply the first objects, and create the second.
    Rehearse(Vec<Value>, Vec<Value>),
    /// Writes the record with the progress of the leg, and with all objects that it may have to prune.
    Begin(BTreeSet<ObjectRef>),
    /// Cancels the moves of an abandoned plan, whose Jobs these are.
    CancelMoves(Vec<ObjectRef>),
    /// Runs a Job anew, unless it still runs, and waits for it. The objects are the Job and what it needs.
    RunJob(ObjectRef, Vec<Value>),
    PatchPvcs(Vec<ObjectRef>, &'p Value),
    /// Deletes objects, and waits until they are gone.
    Remove(Vec<ObjectRef>, Cascade),
    /// Starts to delete objects.
    Prune(Vec<ObjectRef>),
    Create(Vec<&'p Value>),
    Apply(Vec<Value>),
    ReplacePods(ObjectRef),
    /// Waits for workloads and Jobs. With `true`, also for pods that the update strategy leaves to the user.
    Wait(Vec<ObjectRef>, bool),
    /// Writes the record with the values of the leg.
    Arrive,
}

pub fn has_ended(job: &Value) -> bool {
    has(job, "Complete") || has(job, "Failed")
}

/// True if a pod has no volume for one of the claim templates of its StatefulSet.
pub fn lacks_claim(set: &Value, pod: &Value) -> bool {
    let has_volume = |claim: &Value| {
        items(&pod["spec"], "volumes")
            .any(|volume| volume["name"] == claim["metadata"]["name"] && volume["persistentVolumeClaim"].is_object())
    };
    !items(&set["spec"], "volumeClaimTemplates").all(has_volume)
}

/// Returns the step that runs the Job with this label among `objects`.
pub fn run_job<'p>(objects: &[Object], stage: &str) -> Option<Step<'p>> {
    let own: Vec<&Object> = objects.iter().filter(|object| stage_of(object) == Some(stage)).collect();
    let job = own.iter().find(|object| object.kind() == "Job")?;
    Some(Step::RunJob(ObjectRef::of(&job.value), own.iter().map(|object| object.value.clone()).collect()))
}

/// Returns the Jobs in the cluster that move partitions for a plan.
pub fn moving_jobs<'v>(objects: impl Iterator<Item = &'v Value>) -> Vec<ObjectRef> {
    let moves = |job: &&Value| {
        job["kind"] == "Job" && matches!(label(job, STAGE_LABEL), Some("balance" | "drain" | "replicas"))
    };
    objects.filter(moves).map(ObjectRef::of).collect()
}

/// Returns all steps of a leg. With `has_leftover_moves`, it cancels these if Kafka can answer.
pub fn steps<'s>(situation: &Situation<'s>, has_leftover_moves: bool) -> Result<Vec<Step<'s>>> {
    let Situation { leg, inventory, .. } = situation;
    let actions = &leg.edge.actions;
    let (checks, changes) =
        actions.split_at(actions.iter().take_while(|action| matches!(action, Action::RunJob { .. })).count());
    let checks = checks.iter().map(|check| job_of(check, situation)).collect::<Result<Vec<Step>>>()?;
    let of_checks = checks.iter().flat_map(|step| if let Step::RunJob(_, objects) = step { &objects[..] } else { &[] });
    let of_checks: BTreeSet<ObjectRef> = of_checks.map(ObjectRef::of).collect();
    let mut known: BTreeSet<ObjectRef> = inventory.own().chain(values_of(leg.wanted())).map(ObjectRef::of).collect();
    known.extend(of_checks.iter().cloned());
    let mut steps = Vec::new();
    if !checks.is_empty() && !is_past_checks(situation) {
        steps.push(Step::Remember(of_checks));
        steps.extend(checks);
    }
    steps.extend(handovers(situation));
    steps.extend([rehearsal(situation), Step::Begin(known.clone())]);
    // A repair comes first: the Job needs Kafka.
    let is_up = |set: &Value| {
        set["status"]["readyReplicas"].as_u64().unwrap_or(0) >= set["spec"]["replicas"].as_u64().unwrap_or(1)
    };
    if has_leftover_moves && inventory.own().filter(|object| is_node_set(object)).all(is_up) {
        steps.push(Step::CancelMoves(moving_jobs(inventory.own())));
    }
    steps.extend(earlier_rollouts(situation));
    // A PVC that cannot grow must not leave another StatefulSet deleted.
    let is_patch = |action: &&Action| matches!(action, Action::PatchPvcs { .. });
    for action in changes.iter().filter(is_patch).chain(changes.iter().filter(|action| !is_patch(action))) {
        steps.extend(of_action(action, situation, &known)?);
    }
    for stage in postponed(situation) {
        steps.extend(run_job(leg.wanted(), stage));
    }
    Ok(steps)
}

fn job_of<'s>(action: &Action, situation: &Situation) -> Result<Step<'s>> {
    let (folder, stage) = match action {
        Action::RunJob { folder, stage, .. } => (folder.as_str(), stage.as_str()),
        _ => ("", ""),
    };
    run_job(situation.leg.folder(folder), stage)
        .ok_or_else(|| Error::Usage(format!("the folder {folder} lacks its Job; write the plan again")))
}

/// True if an earlier run has changed all StatefulSets. Pods may be down for it, so that the checks would never pass.
fn is_past_checks(situation: &Situation) -> bool {
    let mut sets = situation.transition.diff.outcomes.iter().filter(|outcome| outcome.id.kind == "StatefulSet");
    let is_through = |status| matches!(status, Status::Unchanged | Status::Added);
    situation.leg.has_begun && sets.all(|outcome| is_through(outcome.status))
}

/// Returns a manifest as it is applied.
fn with_marks(object: &Value, situation: &Situation) -> Value {
    let (name, mut manifest) = (ObjectRef::of(object), object.clone());
    if let Some(live) = situation.inventory.get(&name).filter(|_| !situation.inventory.is_foreign(&name)) {
        keep_marks(live, &mut manifest);
    }
    manifest
}

/// Iterates over the manifests that differ from the cluster.
fn changing<'s>(situation: &Situation<'s>) -> impl Iterator<Item = (ObjectRef, &'s Value)> {
    let outcomes = situation.transition.diff.outcomes.iter();
    let same: BTreeSet<ObjectRef> =
        outcomes.filter(|outcome| outcome.status == Status::Unchanged).map(|outcome| of_id(&outcome.id)).collect();
    let carried = situation.inventory.carried().map(|live| &live["data"]);
    let named = values_of(situation.leg.wanted()).map(|object| (ObjectRef::of(object), object));
    named.filter(move |(name, object)| {
        !(same.contains(name) || is_carried_values(object) && carried == Some(&object["data"]))
    })
}

fn handovers<'s>(situation: &Situation<'s>) -> Vec<Step<'s>> {
    let Situation { leg, inventory, replacements, .. } = situation;
    let before = inventory.rendered_before(leg.previous(), leg.wanted());
    let handover = |(name, after): (ObjectRef, &'s Value)| {
        let manifests = Manifests { before: before.get(&name).copied(), after };
        let live = inventory.get(&name).filter(|_| !inventory.is_foreign(&name) && !replacements.contains(&name))?;
        handed_over(live, manifests, inventory.mode.manager()).map(|_| Step::HandOver(name, manifests))
    };
    changing(situation).filter(|_| inventory.mode.is_server_side).filter_map(handover).collect()
}

fn rehearsal<'s>(situation: &Situation<'s>) -> Step<'s> {
    // The server looks up the Role of a RoleBinding, which a dry run does not create.
    let is_missing =
        |role: &str| situation.inventory.get(&ObjectRef::new("rbac.authorization.k8s.io", "Role", role)).is_none();
    let (mut applied, mut created) = (Vec::new(), Vec::new());
    for (name, object) in changing(situation) {
        if object["kind"] != "RoleBinding" || !is_missing(text(object, "/roleRef/name")) {
            if situation.replacements.contains(&name) { &mut created } else { &mut applied }
                .push(with_marks(object, situation));
        }
    }
    Step::Rehearse(applied, created)
}

/// Waits for nodes that still roll for a change of another tool or plan, unless this leg changes them again.
fn earlier_rollouts<'s>(situation: &Situation<'s>) -> Option<Step<'s>> {
    let is_rolling = |set: &Value| {
        !is_observed(set)
            || set["status"]["updatedReplicas"].as_u64().unwrap_or(0) < set["status"]["replicas"].as_u64().unwrap_or(0)
    };
    let unchanged = situation.transition.diff.outcomes.iter().filter(|outcome| outcome.status == Status::Unchanged);
    let sets = unchanged.filter_map(|outcome| situation.inventory.get(&of_id(&outcome.id)));
    let rolling: Vec<ObjectRef> = sets.filter(|set| is_node_set(set) && is_rolling(set)).map(ObjectRef::of).collect();
    let leg = situation.leg;
    // Larger PVCs restart no pod, and may be what a stuck rollout needs.
    let is_ordered = leg.is_staged && !leg.is_rollback && !leg.has_begun && !leg.edge.restarts.is_empty();
    (is_ordered && !rolling.is_empty()).then_some(Step::Wait(rolling, false))
}

/// Returns the labels of the Jobs without return that the cluster lacks, although the plan takes them for done. They wait for the
/// rollouts too.
fn postponed(situation: &Situation) -> Vec<&'static str> {
    let is_planned = |label: &str| {
        situation.leg.edge.actions.iter().any(|action| matches!(action, Action::RunJob { stage, .. } if stage == label))
    };
    let absent =
        jobs_without_return(situation.leg).filter(|(job, _)| situation.inventory.get(&ObjectRef::of(job)).is_none());
    absent.map(|(_, (stage, ..))| stage).filter(|stage| !is_planned(stage)).collect()
}

fn of_action<'s>(action: &'s Action, situation: &Situation<'s>, known: &BTreeSet<ObjectRef>) -> Result<Vec<Step<'s>>> {
    let Situation { leg, inventory, replacements, .. } = situation;
    let pvcs = |names: &[String]| names.iter().map(|name| ObjectRef::pvc(name)).collect();
    let orphan = |names: &[ObjectRef]| {
        Step::Remove(
            names.iter().filter(|name| replacements.orphaned.contains(name)).cloned().collect(),
            Cascade::Orphan,
        )
    };
    let postponed = postponed(situation);
    let has_label =
        |object: &Value, stages: &[&str]| label(object, STAGE_LABEL).is_some_and(|stage| stages.contains(&stage));
    Ok(match action {
        Action::RunJob { .. } => vec![job_of(action, situation)?],
        Action::PatchPvcs { names, patch } => vec![Step::PatchPvcs(pvcs(names), patch)],
        Action::OrphanStatefulSet { name } => vec![orphan(&[ObjectRef::stateful_set(name)])],
        Action::TakeOver { objects, .. } => vec![orphan(objects)],
        Action::Delete { objects } => {
            // An earlier run may have made cpgen's own object of that name.
            let is_left = |name: &&ObjectRef| {
                found(inventory, name).is_some() && (inventory.is_foreign(name) || inventory.get(name).is_none())
            };
            vec![Step::Remove(objects.iter().filter(is_left).cloned().collect(), Cascade::Background)]
        }
        Action::Apply { .. } if situation.is_job_in_charge() => Vec::new(),
        Action::Apply { except } => {
            let later: Vec<&str> = except.iter().map(String::as_str).chain(postponed).collect();
            let now = || values_of(leg.wanted()).filter(|object| !has_label(object, &later));
            // Kubernetes would not run them again.
            let has_failed =
                |name: &ObjectRef| name.is_job() && inventory.get(name).is_some_and(|job| has(job, "Failed"));
            let failed = now().map(ObjectRef::of).filter(has_failed).collect();
            vec![
                Step::Remove(failed, Cascade::Background),
                Step::Apply(now().map(|object| with_marks(object, situation)).collect()),
            ]
        }
        Action::Prune { .. } => {
            let wanted: BTreeSet<ObjectRef> = values_of(leg.wanted()).map(ObjectRef::of).collect();
            vec![Step::Prune(known.difference(&wanted).cloned().collect())]
        }
        Action::ReplacePods { stateful_set, .. } => vec![Step::ReplacePods(ObjectRef::stateful_set(stateful_set))],
        Action::Wait { objects } => {
            // A run that was killed just after it had made a StatefulSet again has left no diff that asks for this.
            let is_planned = |set: &Value| {
                let replaces = |action: &Action| matches!(action, Action::ReplacePods { stateful_set, .. } if set["metadata"]["name"] == **stateful_set);
                leg.edge.actions.iter().any(replaces)
            };
            let has_old_pods = |set: &&Value| {
                set["kind"] == "StatefulSet"
                    && !is_planned(set)
                    && pods_of(set, &inventory.observation.pods).iter().any(|pod| lacks_claim(set, pod))
            };
            let replace = values_of(leg.wanted()).filter(has_old_pods).map(|set| Step::ReplacePods(ObjectRef::of(set)));
            let later: Vec<ObjectRef> =
                values_of(leg.wanted()).filter(|job| has_label(job, &postponed)).map(ObjectRef::of).collect();
            // The cluster may differ from the folder before, so that more workloads change than the plan has seen.
            let is_workload =
                |(_, object): &(ObjectRef, &Value)| ["StatefulSet", "Deployment"].contains(&text(object, "/kind"));
            let mut names: Vec<ObjectRef> = objects.iter().filter(|name| !later.contains(name)).cloned().collect();
            names.extend(
                changing(situation).filter(is_workload).map(|(name, _)| name).filter(|name| !objects.contains(name)),
            );
            replace.chain([Step::Wait(names, leg.is_staged), Step::Arrive]).collect()
        }
        Action::RestorePvcs { objects, .. } => {
            vec![Step::Create(
                objects.iter().filter(|object| found(inventory, &ObjectRef::of(object)).is_none()).collect(),
            )]
        }
        Action::DeletePvcs { names } => vec![Step::Remove(pvcs(names), Cascade::Background)],
    })
}
