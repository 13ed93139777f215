//! `cpgen uninstall`.
//!
//! 1. Observe the platform, all PVCs of the namespace, and the owners of its Secrets. Refuse if one would go unasked.
//! 2. Delete one [`Wave`] after another, each when the pods of the one before are gone. The nodes of a wave first learn that all of
//!    them stop, so that their preStop hooks do not wait for each other.
//! 3. Delete the PVCs if the user has asked for it, and then the history and the record.
//!
//! The record goes last, and each step can be repeated, so the same command continues after a kill.

use std::collections::BTreeSet;
use std::time::Duration;

use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::inventory::Inventory;
use super::record::Record;
use super::removal::{Wave, add_secrets, casualties, is_own_claim, is_scale_guard};
use super::risks::{DELETE_PVC, Objection, UNCHECKED_REQUIREMENT};
use super::session::Session;
use super::{Error, Result, listed, preflight, shortened};
use crate::cluster::{Cascade, ErrorKind, ObjectRef, Outline, Patch, Query};
use crate::manifest::is_runner;
use crate::manifest::json::text;
use crate::observe::rollout::pods_of;
use crate::observe::{self, history, pod};

/// The time for the kubelets to fetch a ConfigMap.
const NOTICE: Duration = Duration::from_secs(12);
/// Combined nodes stop after so many seconds. By then the calls of kubectl and the notice are over, and all preStop hooks run.
const LEAD_SECONDS: i64 = 40;
/// If the run is killed before it stops the nodes, their hooks protect them again after so many seconds.
const STOP_SECONDS: i64 = 120;

fn references(objects: &[&Value]) -> Vec<ObjectRef> {
    objects.iter().map(|object| ObjectRef::of(object)).collect()
}

fn is_orphan(pod: &Value) -> bool {
    !pod::label(pod, "statefulset.kubernetes.io/pod-name").is_empty() && pod::creator(pod).0.is_empty()
}

impl Session<'_> {
    pub(super) fn uninstall(&mut self, deletes_pvcs: bool) -> Result<()> {
        // The record lacks what another program has applied since.
        self.terms.trusts_labels = true;
        let mut observation = self.observe(&[], &[])?;
        // This finds the pods of a takeover too, which lack the label.
        let running = observe::read(self.kubectl, self.namespace, self.platform)?;
        observation.pods = running.map_or(observation.pods, |running| running.pods);
        let inventory = Inventory::new(&observation, &self.terms, &[]);
        let of_runner = observation.objects.iter().filter(|object| is_runner(object));
        let objects: Vec<&Value> = inventory.own().chain(of_runner).collect();
        let is_ours = |pod: &&Value| {
            let is_selected = |object: &&Value| !pods_of(object, std::slice::from_ref(*pod)).is_empty();
            // A killed run may have left pods without their StatefulSet.
            pod::is_stopping(pod)
                || is_orphan(pod)
                || objects.iter().filter(|object| object["spec"]["template"].is_object()).any(is_selected)
        };
        let pods: Vec<&Value> = observation.pods.iter().filter(is_ours).collect();
        let claims = self.kubectl.list(&Query::new(Some(self.namespace), &["persistentvolumeclaim"]))?.complete()?;
        let (own_claims, other_claims): (Vec<&Value>, Vec<&Value>) =
            claims.iter().partition(|claim| is_own_claim(claim, self.platform, &objects));
        let revisions = history::read(self.kubectl, self.namespace, self.platform)?;
        let mut memory: Vec<ObjectRef> = revisions.iter().map(|revision| revision.reference(self.platform)).collect();
        memory.extend(self.has_record().then(|| Record::reference(self.platform)));
        if objects.is_empty() && pods.is_empty() && own_claims.is_empty() && memory.is_empty() {
            return Err(self.absence());
        }

        let mut used = BTreeSet::new();
        objects.iter().for_each(|object| add_secrets(&object["spec"], &mut used));
        let secrets = self.secrets(&used)?;
        // A generic ephemeral volume is made to go with its pod.
        let is_ephemeral = |claim: &Value| {
            let names = |pod: &&Value| {
                let volumes = items(&pod["spec"], "volumes").filter(|volume| volume["ephemeral"].is_object());
                Vec::from_iter(volumes.map(|volume| format!("{}-{}", pod::name(pod), text(volume, "/name"))))
            };
            pods.iter().flat_map(names).any(|name| name == pod::name(claim))
        };
        let staying = other_claims.iter().chain(own_claims.iter().filter(|_| !deletes_pvcs));
        let staying: Vec<&Value> = staying.copied().filter(|claim| !is_ephemeral(claim)).collect();
        let lost = casualties(&[&objects[..], &pods].concat(), &staying, &secrets, self.platform);
        if !lost.is_empty() {
            lost.iter().for_each(|sentence| self.console.say(format!("  {sentence}")));
            return Err(Error::Stopped(
                "Kubernetes would delete PVCs or Secrets with the platform, so nothing is removed".to_owned(),
            ));
        }

        self.console.object(preflight::owners(&inventory));
        let claim_names = listed(&Vec::from_iter(own_claims.iter().map(|claim| pod::name(claim))));
        if deletes_pvcs && !own_claims.is_empty() {
            self.console
                .object([Objection::new(DELETE_PVC, format!("these PVCs are deleted with their data: {claim_names}"))]);
        }
        let forbidden =
            observation.unread.iter().filter(|(_, reason)| reason.contains("(Forbidden)")).map(|(kind, _)| kind);
        let unseen: Vec<&String> = forbidden.collect();
        let has_policy = objects.iter().any(|object| object["kind"] == "ValidatingAdmissionPolicy");
        let kept_secrets = secrets.iter().map(|secret| secret.name.as_str()).filter(|name| used.contains(name));
        let lines = [
            ("delete", listed(&[references(&objects), memory.clone()].concat())),
            ("left alone, because cpgen has not applied them", shortened(&inventory.strangers)),
            ("left alone, because you may not list them", listed(&unseen)),
            ("these PVCs stay", if deletes_pvcs { String::new() } else { claim_names }),
            ("these Secrets stay", listed(&Vec::from_iter(kept_secrets))),
        ];
        for (heading, names) in lines.iter().filter(|(_, names)| !names.is_empty()) {
            self.console.say(format!("  {heading}: {names}"));
        }
        if !has_policy && objects.iter().any(|object| is_scale_guard(object)) {
            self.console
                .say("  the cluster-wide policy of the scale guard stays, and has no effect without its ConfigMap");
        }
        self.console.settle()?;
        if self.options.is_dry_run {
            return self.conclude();
        }
        self.console.confirm(&format!("Remove {} from namespace {}?", self.platform, self.namespace))?;
        self.aftermath = Some("a part of the platform is deleted, and the rest still runs".to_owned());
        for wave in Wave::ALL {
            let [objects, pods] = [&objects, &pods]
                .map(|all| Vec::from_iter(all.iter().copied().filter(|object| Wave::of(object) == wave)));
            self.remove_wave(wave, &objects, &pods)?;
        }
        if deletes_pvcs {
            self.remove(&references(&own_claims), Cascade::Background)?;
        }
        self.remove(&memory, Cascade::Background)?;
        self.conclude()
    }

    /// Returns all Secrets of the namespace, or else those that the platform uses.
    fn secrets(&mut self, used: &BTreeSet<&str>) -> Result<Vec<Outline>> {
        let read = |names: &[&str]| self.kubectl.outlines(self.namespace, "secret", names);
        let read = read(&[]).or_else(|error| match error.kind {
            ErrorKind::Forbidden if used.is_empty() => Ok(Vec::new()),
            ErrorKind::Forbidden => read(&Vec::from_iter(used.iter().copied())),
            _ => Err(error),
        });
        match read {
            Err(error) if error.kind == ErrorKind::Forbidden => {
                let text =
                    "you may not get Secrets, so cpgen cannot tell whether one belongs to an object that it deletes";
                self.console.object([Objection::new(UNCHECKED_REQUIREMENT, text)]);
                Ok(Vec::new())
            }
            read => Ok(read?),
        }
    }

    fn remove_wave(&mut self, wave: Wave, objects: &[&Value], pods: &[&Value]) -> Result<()> {
        let running: Vec<&Value> = pods.iter().copied().filter(|pod| !pod::is_stopping(pod)).collect();
        if wave != Wave::Clients && !running.is_empty() {
            self.announce_stop(&running)?;
        }
        if !pods.is_empty() {
            self.console
                .say(format!("  stopping {}", shortened(&Vec::from_iter(pods.iter().map(|pod| pod::name(pod))))));
        }
        let orphans = running.iter().copied().filter(|pod| is_orphan(pod));
        self.remove(&references(&Vec::from_iter(objects.iter().copied().chain(orphans))), Cascade::Background)?;
        self.wait_until_gone(&references(pods))
    }

    /// Writes the files that stopping.sh reads. A changed pod makes its kubelet fetch the ConfigMap at once.
    fn announce_stop(&self, pods: &[&Value]) -> Result<()> {
        self.hold()?;
        let volumes =
            pods.iter().flat_map(|pod| items(&pod["spec"], "volumes")).filter(|volume| volume["name"] == "live");
        let maps: BTreeSet<&str> = volumes.filter_map(|volume| volume["configMap"]["name"].as_str()).collect();
        let second = self.host.unix_time() + LEAD_SECONDS;
        let files =
            json!({ "data": { "stop-at": second.to_string(), "stop-until": (second + STOP_SECONDS).to_string() } });
        let mark = json!({ "metadata": { "annotations": { "cpgen.dev/stop-at": second.to_string() } } });
        let maps = maps.into_iter().map(|name| (ObjectRef::new("", "ConfigMap", name), &files));
        for (name, patch) in maps.chain(pods.iter().map(|pod| (ObjectRef::of(pod), &mark))) {
            match self.kubectl.patch(self.namespace, &name, &Patch::Merge(patch.clone())) {
                // The hooks then wait until their time limit.
                Err(error) if [ErrorKind::NotFound, ErrorKind::Forbidden].contains(&error.kind) => {}
                result => result?,
            }
        }
        self.host.sleep(NOTICE);
        Ok(())
    }
}
