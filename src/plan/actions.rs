//! Derives the actions of an edge from its diff.

use kube_verdict::diff::{self, Outcome, Status};
use kube_verdict::pod::items;
use kube_verdict::source::Findings;
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::NO_WAY_IN_PLACE;
use super::edge::{Transition, impossible, of_id};
use super::edit::overlay;
use super::format::{Action, DiskChange};
use crate::manifest::Object;
use crate::manifest::json::text;
use crate::model::resolved::STAGE_LABEL;

pub(super) fn derive(transition: &Transition, folder: &str, waits_for_all: bool) -> Result<Vec<Action>, Findings> {
    let outcomes = &transition.diff.outcomes;
    let (mut actions, mut replacements, mut disk_changes) = (Vec::new(), Vec::new(), Vec::new());
    for outcome in outcomes.iter().filter(|outcome| !outcome.refusals.is_empty()) {
        let (Some(old), Some(new), "StatefulSet") = (&outcome.old, &outcome.new, outcome.id.kind.as_str()) else {
            return Err(refused(outcome));
        };
        let after = transition.recreated(old, new);
        if let Some(still) = after.outcomes.iter().find(|one| !one.refusals.is_empty()) {
            return Err(refused(still));
        }
        // The pods that go on running.
        let pods = [old, new].map(|set| set.stored["spec"]["replicas"].as_u64().unwrap_or(1));
        let pods: Vec<String> = (0..pods[0].min(pods[1])).map(|ordinal| format!("{}-{ordinal}", new.id.name)).collect();
        let mut has_new_claim = false;
        for claim in items(&new.stored["spec"], "volumeClaimTemplates").filter(|_| !pods.is_empty()) {
            let name = &claim["metadata"]["name"];
            match items(&old.stored["spec"], "volumeClaimTemplates").find(|one| one["metadata"]["name"] == *name) {
                Some(before) if transition.replaces_pvcs => {
                    disk_changes.extend(disk_change(new, before, claim, &pods)?)
                }
                Some(before) => actions.extend(patch(new, before, claim, &pods)?),
                None => has_new_claim = true,
            }
        }
        actions.push(Action::OrphanStatefulSet { name: new.id.name.clone() });
        if has_new_claim {
            replacements.push(Action::ReplacePods { stateful_set: new.id.name.clone(), pods, check: None });
        }
    }
    let is_added = |job: &Object| {
        outcomes.iter().any(|one| one.status == Status::Added && one.id.kind == "Job" && one.id.name == job.name())
    };
    let jobs = run_jobs(folder, transition.objects, is_added);
    let except =
        jobs.iter().filter_map(|job| if let Action::RunJob { stage, .. } = job { Some(stage.clone()) } else { None });
    actions.push(Action::Apply { except: except.collect() });
    actions.extend(disk_changes.into_iter().map(Action::ReplacePvcs));
    let removed = outcomes.iter().filter(|one| one.status == Status::Removed && is_prunable(&one.id.kind));
    actions.push(Action::Prune { objects: removed.map(|one| of_id(&one.id)).collect() });
    actions.extend(replacements);
    let is_awaited = |outcome: &&Outcome| {
        let Some(new) = &outcome.new else { return false };
        let has_changed = waits_for_all || outcome.status != Status::Unchanged;
        match outcome.id.kind.as_str() {
            "StatefulSet" | "Deployment" => has_changed,
            "Job" if new.stored["metadata"]["labels"][STAGE_LABEL].is_string() => outcome.status != Status::Added,
            "Job" => has_changed,
            _ => false,
        }
    };
    let mut awaited: Vec<_> = outcomes.iter().filter(is_awaited).map(|one| of_id(&one.id)).collect();
    // Nodes first, because the others wait for them.
    awaited.sort_by_key(|name| ["statefulset", "deployment", "job"].iter().position(|kind| name.kind == *kind));
    actions.push(Action::Wait { objects: awaited });
    actions.extend(jobs);
    Ok(actions)
}

/// Returns the stage to whose Job an object belongs.
pub(crate) fn stage_of(object: &Object) -> Option<&str> {
    object.value["metadata"]["labels"][STAGE_LABEL].as_str()
}

/// False for the kinds that hold data or credentials, whoever has made them.
pub(crate) fn is_prunable(kind: &str) -> bool {
    !["PersistentVolumeClaim", "PersistentVolume", "Secret", "Namespace", "CustomResourceDefinition"].contains(&kind)
}

/// Returns the actions that run those Jobs of stages in a folder that are `wanted`.
pub(super) fn run_jobs(folder: &str, objects: &[Object], wanted: impl Fn(&Object) -> bool) -> Vec<Action> {
    let action = |job: &Object| {
        let stage = stage_of(job)?.to_owned();
        Some(Action::RunJob { folder: folder.to_owned(), path: job.component().to_owned(), stage })
    };
    objects.iter().filter(|object| object.kind() == "Job" && wanted(object)).filter_map(action).collect()
}

fn refused(outcome: &Outcome) -> Findings {
    let refusal = &outcome.refusals[0];
    let sentence =
        format!("the API server refuses it, and no plan has a way around: {}: {}", refusal.path, refusal.sentence);
    impossible(&outcome.id, sentence, format!("keep the old setting, or {}", refusal.instead))
}

/// Returns the action that lets the PVCs of `pods` follow their template, if they have to.
fn patch(set: &diff::Object, old: &Value, new: &Value, pods: &[String]) -> Result<Option<Action>, Findings> {
    let claim = new["metadata"]["name"].as_str().unwrap_or_default();
    let patch = pvc_patch(old, new).map_err(|sentence| impossible(&set.id, sentence, NO_WAY_IN_PLACE))?;
    Ok(patch.map(|patch| Action::PatchPvcs { names: pods.iter().map(|pod| format!("{claim}-{pod}")).collect(), patch }))
}

/// Returns how a claim template changes, if it does.
fn disk_change(set: &diff::Object, old: &Value, new: &Value, pods: &[String]) -> Result<Option<DiskChange>, Findings> {
    const SIZE: &str = "/spec/resources/requests/storage";
    let class = new["spec"]["storageClassName"].as_str().filter(|class| old["spec"]["storageClassName"] != *class);
    let size = Some(text(new, SIZE)).filter(|size| Quantity::parse(size) < Quantity::parse(text(old, SIZE)));
    let mut staying = old.clone();
    staying["spec"]["storageClassName"] = new["spec"]["storageClassName"].clone();
    staying["spec"]["resources"]["requests"]["storage"] = size.unwrap_or(text(old, SIZE)).into();
    let patch = pvc_patch(&staying, new).map_err(|sentence| impossible(&set.id, sentence, NO_WAY_IN_PLACE))?;
    Ok((old != new).then(|| DiskChange {
        stateful_set: set.id.name.clone(),
        disk: text(new, "/metadata/name").to_owned(),
        pods: pods.to_vec(),
        class: class.map(str::to_owned),
        size: size.map(str::to_owned),
        patch,
        instead: None,
    }))
}

/// Returns the patch that takes PVCs from one claim template to another, or why there is none.
///
/// Only the cluster knows the class of PVCs whose template has named none. The API server takes the patch with that name only if
/// it changes nothing.
pub(super) fn pvc_patch(old: &Value, new: &Value) -> Result<Option<Value>, String> {
    const CLASS: &str = "storageClassName";
    const ATTRIBUTES_CLASS: &str = "volumeAttributesClassName";
    let refusal =
        |what: &str| format!("the PVCs `{}` exist, and {what}", new["metadata"]["name"].as_str().unwrap_or_default());
    let size = |claim: &Value| Quantity::parse(claim["spec"]["resources"]["requests"]["storage"].as_str()?);
    if size(new) < size(old) {
        return Err(refusal("Kubernetes cannot shrink them"));
    }
    let parts = |claim: &Value| {
        let of = |key: &str| Some(claim["metadata"][key].clone()).filter(Value::is_object).unwrap_or(json!({}));
        let mut spec = claim["spec"].as_object().cloned().unwrap_or_default();
        // PVCs keep a class that their template no longer names.
        spec.retain(|field, _| ![CLASS, ATTRIBUTES_CLASS].contains(&field.as_str()) || new["spec"][field].is_string());
        json!({ "metadata": { "labels": of("labels"), "annotations": of("annotations") }, "spec": spec })
    };
    let patch = overlay(&parts(old), &parts(new));
    let may_differ = |field: &str| {
        ["resources", ATTRIBUTES_CLASS].contains(&field) || field == CLASS && old["spec"][CLASS].is_null()
    };
    match patch.as_ref().and_then(|patch| patch["spec"].as_object()?.keys().find(|field| !may_differ(field))) {
        Some(field) => Err(refusal(&format!("their `{field}` is immutable"))),
        None => Ok(patch),
    }
}
