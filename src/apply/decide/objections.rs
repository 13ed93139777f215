//! The objections to a stage. Each is measured in the cluster just before the stage, because other tools and people act too.
//!
//! The cluster must look like the folder before, and the change must have no risk that the plan does not know. An action can add
//! preconditions of its own, and can take over objects that would otherwise be refused: see [`ReplacedObjects`] and [`action_objections`].

use std::collections::BTreeSet;

use kube_verdict::diff::Risk;
use kube_verdict::pod::items;
use serde_json::Value;

use super::downgrade::is_decided_by_kafka;
use super::route::StageRun;
use super::staging::JOBS_WITHOUT_RETURN;
use super::{disks, pvcs};
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::{Inventory, is_node_set, label, values_of};
use crate::apply::store::record::Record;
use crate::apply::{Error, Result, listed, shortened};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::manifest::json::text;
use crate::model::resolved::{PLATFORM_LABEL, STAGE_LABEL};
use crate::observe::live::Job;
use crate::observe::owner;
use crate::plan::format::{self, Action, RESTORED_FROM, Restart, fingerprint, revision};
use crate::plan::{Transition, of_id};

/// A stage, and the cluster just before it.
pub struct Situation<'s> {
    pub stage: &'s StageRun,
    pub inventory: &'s Inventory<'s>,
    /// What applying the folder of the stage would do.
    pub transition: Transition<'s>,
    pub replacements: ReplacedObjects,
}

/// What the actions before `Apply` do to objects that the folder has too.
#[derive(Default)]
pub struct ReplacedObjects {
    /// Objects of another program that belong to the platform afterwards.
    pub adopted: BTreeSet<ObjectRef>,
    /// Workloads that are deleted without their pods, and made again.
    pub orphaned: BTreeSet<ObjectRef>,
    /// Other objects that are deleted and made again.
    pub deleted: BTreeSet<ObjectRef>,
}

impl ReplacedObjects {
    pub fn contains(&self, name: &ObjectRef) -> bool {
        self.orphaned.contains(name) || self.deleted.contains(name)
    }
}

impl<'s> Situation<'s> {
    pub fn new(stage: &'s StageRun, inventory: &'s Inventory) -> Situation<'s> {
        let transition = inventory.compare(stage.previous(), stage.wanted());
        let refused: BTreeSet<ObjectRef> = refused(&transition).collect();
        let mut replacements = ReplacedObjects::default();
        // An earlier run may have replaced them already.
        let is_foreign = |name: &&ObjectRef| inventory.is_foreign(name);
        for action in stage.edge.actions.iter().take_while(|action| !matches!(action, Action::Apply { .. })) {
            match action {
                Action::OrphanStatefulSet { name } => {
                    replacements.orphaned.extend(refused.get(&ObjectRef::stateful_set(name)).cloned());
                }
                Action::TakeOver { objects, .. } => {
                    replacements.adopted.extend(objects.iter().filter(is_foreign).cloned());
                    let changes_hands =
                        |name: &&ObjectRef| inventory.get(name).is_some() && is_foreign(name) != stage.hands_back(name);
                    replacements
                        .orphaned
                        .extend(objects.iter().filter(|name| name.is_workload()).filter(changes_hands).cloned());
                }
                Action::Delete { objects } => replacements.deleted.extend(objects.iter().filter(is_foreign).cloned()),
                _ => {}
            }
        }
        Situation { stage, inventory, transition, replacements }
    }

    /// True if an earlier run has applied the folder, and with it a Job that still runs. The Job of a backup has scaled the
    /// StatefulSets to 0 then, and nothing else may start them.
    pub fn is_job_in_charge(&self) -> bool {
        let is_applied = |name: &str| {
            let applies = |action: &Action| matches!(action, Action::Apply { except } if !except.iter().any(|later| later == name));
            self.stage.edge.actions.iter().any(applies)
                && !values_of(self.stage.previous()).any(|object| label(object, STAGE_LABEL) == Some(name))
        };
        let jobs = values_of(self.stage.wanted()).filter(|job| label(job, STAGE_LABEL).is_some_and(is_applied));
        let mut live =
            jobs.filter(|job| job["kind"] == "Job").filter_map(|job| self.inventory.get(&ObjectRef::of(job)));
        self.stage.has_begun && live.any(|job| !Job(job).has_ended())
    }

    /// Returns the pods that restart or stop. The server decides, unless the stage stops pods itself or has no workload to update.
    pub fn restarts(&self) -> Vec<Restart> {
        let stops_pods = self.stage.stops_all()
            || self.stage.edge.actions.iter().any(|action| matches!(action, Action::TakeOver { .. }));
        let is_planned = |restart: &&Restart| {
            let replaces = |action: &Action| matches!(action, Action::ReplacePods { stateful_set, .. } if *stateful_set == restart.workload);
            let exists = self.inventory.objects.keys().any(|name| name.is_workload() && name.name == restart.workload);
            stops_pods || !exists || self.stage.edge.actions.iter().any(replaces)
        };
        let planned = Vec::from_iter(self.stage.edge.restarts.iter().filter(is_planned).cloned());
        let mut restarts = self.transition.restarts();
        restarts.retain(|restart| planned.iter().all(|known| known.workload != restart.workload));
        [planned, restarts].concat()
    }

    /// Returns an object that the API server would refuse, and for which the stage has no action.
    pub fn refused_object(&self) -> Option<ObjectRef> {
        refused(&self.transition).find(|name| !self.replacements.contains(name))
    }

    /// Returns the risks of the change that the plan does not know.
    pub fn surprises(&self) -> impl Iterator<Item = &Risk> {
        let is_job_in_charge = self.is_job_in_charge();
        let planned = Vec::from_iter(self.stage.edge.risks.iter().map(to_planned_risk));
        self.transition.diff.risks.iter().filter(move |risk| {
            let name = of_id(&risk.object);
            let found = to_found_risk(risk);
            let is_known = planned.iter().any(|known| known.includes(&found));
            // The scripts of a chart hide its settings from `diff`. The plan has compared them.
            let is_compared = name.is_stateful_set() && self.replacements.adopted.contains(&name);
            let counts = is_own_risk(&found.risk, &name.to_string(), self.stage, self.inventory.snapshot);
            !is_known && !is_compared && !is_job_in_charge && counts
        })
    }
}

/// Returns the objection to a risk that a comparison has found.
pub fn to_found_risk(risk: &Risk) -> Objection {
    let objection = Objection::about(RiskName::new(risk.rule), &of_id(&risk.object).to_string(), &risk.sentence);
    objection.with_advice(format!("instead: {}", risk.instead))
}

/// Returns the objection to a risk that a plan has stored.
pub fn to_planned_risk(risk: &format::Risk) -> Objection {
    Objection::about(RiskName::new(&risk.rule), &risk.object, &risk.sentence)
}

fn refused<'t>(transition: &'t Transition) -> impl Iterator<Item = ObjectRef> + 't {
    transition.diff.outcomes.iter().filter(|outcome| !outcome.refusals.is_empty()).map(|outcome| of_id(&outcome.id))
}

/// False for a risk of `cpgen diff` that is none here: cpgen prunes the Jobs that `kubectl apply` leaves, it asks about
/// each PVC that it replaces, and it asks Kafka about an older version.
fn is_own_risk(risk: &RiskName, object: &str, stage: &StageRun, snapshot: &Snapshot) -> bool {
    ![RiskName::LEFTOVER_JOB, RiskName::REPLACE_DISK].contains(risk)
        && !is_decided_by_kafka(risk, object, stage.wanted(), snapshot)
}

/// Returns the objections that the plan knows, so that the user hears of them before the first stage.
pub fn planned(stage: &StageRun, snapshot: &Snapshot) -> Vec<Objection> {
    let edge = &stage.edge;
    let open = edge.risks.iter().filter(|risk| !risk.handled);
    let risks =
        open.filter(|risk| is_own_risk(&RiskName::new(&risk.rule), &risk.object, stage, snapshot)).map(to_planned_risk);
    let deletions = edge.actions.iter().filter_map(|action| match action {
        Action::DeletePvcs { names } => {
            Some(Objection::new(RiskName::DELETE_PVC, format!("{} are deleted with their data", listed(names))))
        }
        _ => None,
    });
    risks.chain(deletions).chain(disks::objections(stage, snapshot)).collect()
}

/// Returns an objection for each tool that would undo the run, except for the one that is `waiting` for it.
pub fn owners(snapshot: &Snapshot, waiting: Option<owner::Tool>) -> Vec<Objection> {
    let objection = |owner| {
        let text = format!(
            "{owner} owns this platform, and its next sync or upgrade undoes this run, even in the middle of a stage; make the \
             change through that tool, or suspend the tool until it has the same values"
        );
        Objection::new(RiskName::OTHER_OWNER, text)
    };
    owner::of(snapshot.workloads()).into_iter().filter(|owner| Some(owner.tool) != waiting).map(objection).collect()
}

/// Returns the objects outside the platform that [`objections`] needs to see.
pub fn needs(stage: &StageRun) -> Vec<ObjectRef> {
    let mut names = disks::needs(stage);
    for action in &stage.edge.actions {
        match action {
            Action::RestorePvcs { objects, snapshots } => {
                names.extend(objects.iter().map(ObjectRef::of).chain(snapshots.keys().map(|name| snapshot(name))));
            }
            Action::Delete { objects } => names.extend(objects.iter().cloned()),
            _ => {}
        }
    }
    if jobs_without_return(stage).next().is_some() {
        names.extend(first_pvcs(stage));
    }
    names
}

/// Returns the objections to a stage, or an error if accepting would not help.
pub fn objections(situation: &Situation, record: &Record) -> Result<Vec<Objection>> {
    let Situation { stage, inventory, replacements, .. } = situation;
    let mut objections = points_of_no_return(situation, record);
    objections.extend(disks::objections(stage, inventory.snapshot));
    objections.extend(pvcs::orphaned(inventory.snapshot, stage.wanted()));
    let differences = if stage.expects_from { inventory.differences(stage.previous()) } else { Vec::new() };
    if !differences.is_empty() {
        let text = format!(
            "the cluster differs from {}, so this stage would also change {}; somebody may have applied other values, \
             edited these objects, or used another version of cpgen",
            stage.from,
            shortened(&differences)
        );
        objections.push(Objection::new(RiskName::UNEXPECTED_STATE, text));
    }
    let is_given =
        |name: &ObjectRef| replacements.adopted.contains(name) || replacements.contains(name) || stage.hands_back(name);
    let foreign: Vec<_> =
        inventory.objects.keys().filter(|name| inventory.is_foreign(name) && !is_given(name)).collect();
    if !foreign.is_empty() {
        let text = format!(
            "the run would overwrite these objects, which do not belong to this platform: {}",
            shortened(&foreign)
        );
        objections.push(Objection::new(RiskName::FOREIGN_OBJECT, text));
    }
    for action in &stage.edge.actions {
        objections.extend(action_objections(action, situation)?);
    }
    objections.extend(situation.surprises().map(to_found_risk));
    match situation.refused_object() {
        Some(name) => Err(Error::Stopped(format!(
            "the API server would refuse {name}; to see why, pipe the live objects into `cpgen diff`"
        ))),
        None => Ok(objections),
    }
}

/// Iterates over the Jobs of the folder that cannot be undone, each with its entry in [`JOBS_WITHOUT_RETURN`].
pub fn jobs_without_return<'p>(
    stage: &'p StageRun,
) -> impl Iterator<Item = (&'p Value, (&'static str, &'static str, &'static str))> {
    let entry = |job: &'p Value| {
        Some((job, JOBS_WITHOUT_RETURN.into_iter().find(|entry| label(job, STAGE_LABEL) == Some(entry.0))?))
    };
    values_of(stage.wanted()).filter(|object| object["kind"] == "Job").filter_map(entry)
}

/// Returns the first PVC of each StatefulSet of nodes.
fn first_pvcs(stage: &StageRun) -> Vec<ObjectRef> {
    let pvc = |set: &Value| {
        let claim = set.pointer("/spec/volumeClaimTemplates/0/metadata/name")?.as_str()?;
        Some(ObjectRef::pvc(&format!("{claim}-{}-0", text(set, "/metadata/name"))))
    };
    values_of(stage.wanted()).filter(|object| is_node_set(object)).filter_map(pvc).collect()
}

fn points_of_no_return(situation: &Situation, record: &Record) -> Vec<Objection> {
    let Situation { stage, inventory, .. } = situation;
    let mut objections = Vec::new();
    if !stage.has_begun
        && let Some(last) = &stage.no_return
    {
        let text = format!("{} is a point of no return. {}", last.edge.folder, last.rollback.note());
        objections.push(Objection::new(RiskName::new(last.name()), text));
    }
    // A new cluster is formatted as the Job would leave it.
    let is_new = !inventory.snapshot.workloads().any(is_node_set)
        && first_pvcs(stage).iter().all(|name| inventory.snapshot.find(name).is_none());
    if is_new || stage.is_rollback {
        return objections;
    }
    for (job, (job_label, name, effect)) in jobs_without_return(stage) {
        // The Job expires, and its ConfigMap stays. If either is there for this version, somebody has started it before.
        let version = label(job, "app.kubernetes.io/version");
        let is_same = |live: &Value| {
            label(live, STAGE_LABEL) == Some(job_label) && label(live, "app.kubernetes.io/version") == version
        };
        let is_passed = inventory.labelled().any(is_same) || record.objects.contains(&ObjectRef::of(job));
        if !is_passed && !objections.iter().any(|objection| objection.risk == *name) {
            objections.push(Objection::new(
                RiskName::new(name),
                format!("{} is a point of no return: it {effect}", ObjectRef::of(job)),
            ));
        }
    }
    objections
}

fn snapshot(name: &str) -> ObjectRef {
    ObjectRef::new("snapshot.storage.k8s.io", "VolumeSnapshot", name)
}

/// Returns a chart's workload with the images of its manifest, if admission turns these into the live ones.
fn with_planned_images(live: &Value, situation: &Situation) -> Value {
    let (name, mut workload) = (ObjectRef::of(live), live.clone());
    // The folders of the rollback have the chart's manifests.
    let mut manifests = situation.stage.folders.values().flat_map(|folder| folder.objects());
    let of_chart =
        manifests.find(|object| label(&object.value, PLATFORM_LABEL).is_none() && ObjectRef::of(&object.value) == name);
    let diff = situation.inventory.changes(&[], of_chart.map_or(&[], std::slice::from_ref), &|other| *other == name);
    let Some(planned) = diff.outcomes.first().and_then(|outcome| outcome.new.as_ref()) else { return workload };
    let containers = workload.pointer_mut("/spec/template/spec/containers").and_then(Value::as_array_mut);
    for container in containers.into_iter().flatten() {
        let image = |object: &Value| {
            let mut all = items(&object["spec"]["template"]["spec"], "containers");
            all.find(|other| other["name"] == container["name"]).map(|other| other["image"].clone())
        };
        if let Some((written, stored)) = image(&planned.written).zip(image(&planned.stored))
            && stored == container["image"]
        {
            container["image"] = written;
        }
    }
    workload
}

/// Checks the preconditions of one action.
fn action_objections(action: &Action, situation: &Situation) -> Result<Vec<Objection>> {
    let Situation { stage, inventory, replacements, .. } = situation;
    match action {
        Action::PatchPvcs { names, patch } => pvcs::check_class(names, patch, inventory.snapshot).map(|()| Vec::new()),
        Action::TakeOver { objects, revisions } => {
            let has_changed = |name: &&ObjectRef| {
                let is_same = |live: &Value| {
                    [revision(live), fingerprint(live)].iter().any(|current| revisions.get(*name) == Some(current))
                };
                let is_as_planned = |live: &Value| is_same(live) || is_same(&with_planned_images(live, situation));
                !stage.hands_back(name) && !inventory.get(name).is_some_and(is_as_planned)
            };
            let sets = objects.iter().filter(|name| name.is_workload() && replacements.adopted.contains(name));
            let text =
                |name| format!("{name} has changed since the plan has read it; run the import and the plan again");
            Ok(sets.filter(has_changed).map(|name| Objection::new(RiskName::UNEXPECTED_STATE, text(name))).collect())
        }
        Action::RestorePvcs { objects, snapshots } => {
            let origin = |object: &Value| object["metadata"]["annotations"][RESTORED_FROM].clone();
            for object in objects {
                let (name, may_exist) =
                    (ObjectRef::of(object), stage.has_begun || object["kind"] != "PersistentVolumeClaim");
                if inventory.snapshot.find(&name).is_some_and(|live| !may_exist || origin(live) != origin(object)) {
                    return Err(Error::Stopped(format!(
                        "{name} exists, and a restore overwrites nothing; restore into another namespace first. Some storage \
                         keeps snapshots inside their volume: before you delete the PVCs here, set \
                         `persistentVolumeReclaimPolicy: Retain` on their PVs, until the restore has succeeded"
                    )));
                }
            }
            for (name, uid) in snapshots {
                let is_ready =
                    |live: &Value| text(live, "/metadata/uid") == uid && live["status"]["readyToUse"] == true;
                if !inventory.snapshot.find(&snapshot(name)).is_some_and(is_ready) {
                    return Err(Error::Stopped(format!(
                        "the VolumeSnapshot {name} is gone or not ready; if the storage still has it, plan with --copy-snapshots"
                    )));
                }
            }
            Ok(Vec::new())
        }
        _ => Ok(Vec::new()),
    }
}
