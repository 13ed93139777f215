//! A deleted pod with a finalizer stops and stays, and its deleted PVCs stay with it.

use cpgen::cluster::ObjectRef;
use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::super::{World, text};
use super::Condition::Missing;

fn has_finalizer(pod: &Value) -> bool {
    pod["kind"] == "Pod" && items(&pod["metadata"], "finalizers").next().is_some()
}

fn is_deleted(object: &Value) -> bool {
    object["metadata"]["deletionTimestamp"].is_string()
}

impl World {
    pub(in super::super) fn is_finalized_later(&self, object: &Value) -> bool {
        has_finalizer(object) || self.holder_of(object).is_some()
    }

    /// Returns the name of the pod with a finalizer that mounts a PVC.
    fn holder_of(&self, claim: &Value) -> Option<String> {
        let name = Some(text(claim, "/metadata/name")).filter(|_| claim["kind"] == "PersistentVolumeClaim")?;
        let mounts = |pod: &Value| {
            items(&pod["spec"], "volumes").any(|volume| volume["persistentVolumeClaim"]["claimName"] == name)
        };
        self.of_kind("Pod")
            .find(|pod| has_finalizer(pod) && mounts(pod))
            .map(|pod| text(pod, "/metadata/name").to_owned())
    }

    pub(in super::super) fn follow_finalizers(&mut self, old: Option<&Value>, new: Option<&Value>) {
        let Some((old, new)) = old.zip(new).filter(|(_, new)| is_deleted(new) && self.truth.is_some()) else { return };
        let name = text(new, "/metadata/name");
        if has_finalizer(new) && !is_deleted(old) {
            let faults = std::mem::take(&mut self.truth().faults_at_stop);
            let index = self.truth().find(name).unwrap();
            let (own, others): (Vec<_>, Vec<_>) = faults.into_iter().partition(|(victim, _)| *victim == index);
            own.iter().for_each(|(_, condition)| self.truth().servers[index].condition = *condition);
            self.stop_server(name);
            if !others.is_empty() {
                self.fail(&others);
            }
        } else if has_finalizer(old) && !has_finalizer(new) && !self.is_lost(name) {
            self.objects.remove(&ObjectRef::of(new));
        } else if let Some(pod) = self.holder_of(new).filter(|_| !is_deleted(old)) {
            let truth = self.truth();
            let index = truth.find(&pod).unwrap();
            assert_eq!(truth.servers[index].condition, Missing, "{name} is deleted while its server may run");
            truth.harms.extend(truth.harms_of_erasure(index).into_iter().map(|harm| (pod.clone(), harm)));
            truth.end_process(index, true);
            truth.note_erasure(name);
        }
    }

    /// Returns the status of a pod that has ended, and that only its finalizer keeps.
    pub(super) fn final_status(&self, pod: &Value, container: &str) -> Option<Value> {
        (has_finalizer(pod) && is_deleted(pod) && !self.is_lost(text(pod, "/metadata/name"))).then(|| {
            let container = json!({ "name": container, "ready": false, "state": { "terminated": { "exitCode": 143 } } });
            json!({ "phase": "Failed", "conditions": [{ "type": "Ready", "status": "False" }], "containerStatuses": [container] })
        })
    }
}
