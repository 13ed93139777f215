//! Executes steps. It decides nothing.

use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::fields::{Manifests, handed_over};
use super::session::Session;
use super::steps::{Step, has_ended};
use super::{Result, listed, shortened};
use crate::cluster::{ApplyMode, Cascade, ErrorKind, ObjectRef, Patch};
use crate::manifest::json::text;

impl Session<'_> {
    /// Executes a step that changes or watches the cluster. The steps that write the record are the loop's.
    pub(super) fn execute(&mut self, step: &Step, mode: &ApplyMode) -> Result<()> {
        self.hold()?;
        self.aftermath = aftermath(step).or(self.aftermath.take());
        let (kubectl, namespace) = (self.kubectl, self.namespace);
        match step {
            Step::HandOver(name, manifests) => self.hand_over(name, *manifests, mode),
            Step::Rehearse(applied, created) => {
                kubectl.apply(namespace, &Vec::from_iter(applied), &ApplyMode { is_dry_run: true, ..mode.clone() })?;
                // The server validates and admits an object before it finds that the name is taken.
                created.iter().try_for_each(|object| match kubectl.create(namespace, &[object], true) {
                    Err(error) if error.kind != ErrorKind::Conflict => Err(error.into()),
                    _ => Ok(()),
                })
            }
            Step::RunJob(job, objects) => {
                let job = std::slice::from_ref(job);
                // One that still runs is that of a run that was killed.
                if kubectl.get(namespace, job)?.iter().any(|live| has_ended(live) || is_deleted(live)) {
                    self.remove(job, Cascade::Background)?;
                }
                kubectl.apply(namespace, &Vec::from_iter(objects), mode)?;
                self.wait(job, true)
            }
            Step::PatchPvcs(names, patch) => self.patch_pvcs(names, patch),
            Step::Remove(names, _) if names.is_empty() => Ok(()),
            Step::Remove(names, cascade) => {
                match cascade {
                    Cascade::Orphan => names
                        .iter()
                        .for_each(|name| self.console.say(format!("  recreating {name}; its pods go on running"))),
                    Cascade::Background => self.console.say(format!("  deleting {}", listed(names))),
                }
                self.remove(names, *cascade)
            }
            Step::Prune(names) => Ok(kubectl.delete(namespace, names, Cascade::Background)?),
            Step::Create(objects) => {
                objects.iter().for_each(|object| self.console.say(format!("  creating {}", ObjectRef::of(object))));
                Ok(kubectl.create(namespace, objects, false)?)
            }
            Step::Apply(objects) => Ok(kubectl.apply(namespace, &Vec::from_iter(objects), mode)?),
            Step::ReplacePods(set) => self.replace_pods(set),
            Step::Wait(names, needs_all) => self.wait(names, *needs_all),
            Step::Remember(_) | Step::Begin(_) | Step::Arrive | Step::CancelMoves(_) => Ok(()),
        }
    }

    /// Deletes objects, and waits until they are gone.
    pub(super) fn remove(&mut self, names: &[ObjectRef], cascade: Cascade) -> Result<()> {
        self.hold()?;
        self.kubectl.delete(self.namespace, names, cascade)?;
        self.wait_until_gone(names)
    }

    fn hand_over(&self, name: &ObjectRef, manifests: Manifests, mode: &ApplyMode) -> Result<()> {
        // A controller may write the status between the read and the patch.
        let mut tries_left = 5;
        loop {
            let Some(live) = self.kubectl.get(self.namespace, std::slice::from_ref(name))?.pop() else { return Ok(()) };
            let Some(entries) = handed_over(&live, manifests, mode.manager()) else { return Ok(()) };
            let patch = json!([
                { "op": "replace", "path": "/metadata/managedFields", "value": entries },
                { "op": "replace", "path": "/metadata/resourceVersion", "value": live["metadata"]["resourceVersion"] },
            ]);
            match self.kubectl.patch(self.namespace, name, &Patch::Json(patch)) {
                Err(error) if error.kind == ErrorKind::Conflict && tries_left > 0 => tries_left -= 1,
                result => return Ok(result?),
            }
        }
    }

    fn patch_pvcs(&mut self, names: &[ObjectRef], patch: &Value) -> Result<()> {
        let size = |claim: &Value| Quantity::parse(text(claim, "/spec/resources/requests/storage"));
        for claim in self.kubectl.get(self.namespace, names)? {
            let mut own = patch.clone();
            // Somebody may have grown it further by hand.
            if let Some(fields) = own.as_object_mut().filter(|_| size(&claim) >= size(patch)) {
                fields.shift_remove("spec");
            }
            self.kubectl.patch(self.namespace, &ObjectRef::of(&claim), &Patch::Merge(own))?;
        }
        self.wait_for_pvcs(names)
    }
}

pub fn is_deleted(object: &Value) -> bool {
    object["metadata"]["deletionTimestamp"].is_string()
}

/// Says what holds in the cluster if the run ends during a step. `None` if that is as for the step before.
fn aftermath(step: &Step) -> Option<String> {
    match step {
        Step::RunJob(job, _) => Some(format!("{job} goes on in the cluster, but no later step will start")),
        Step::Wait(names, _) if !names.is_empty() => {
            Some(format!("Kubernetes goes on with {}, but no later step will start", shortened(names)))
        }
        Step::Remove(names, Cascade::Orphan) if !names.is_empty() => Some(format!(
            "{} may already be deleted; its pods keep running, but Kubernetes will not replace a pod that is lost",
            listed(names)
        )),
        Step::ReplacePods(set) => {
            Some(format!("some pods of {set} have not been replaced yet, and Kubernetes will not replace them"))
        }
        Step::PatchPvcs(..) => Some("Kubernetes continues to expand the PVCs".to_owned()),
        Step::Apply(_) | Step::Create(_) => {
            Some("Kubernetes rolls out the objects that have been applied so far".to_owned())
        }
        _ => None,
    }
}
