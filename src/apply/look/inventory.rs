//! Which objects of a snapshot are cpgen's, and how they differ from manifests.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::diff::{Diff, Outcome, Status};
use kube_verdict::pod::items;
use serde_json::Value;

use super::Snapshot;
use super::fields::{self, LAST_APPLIED, Manifests, is_applied_on_server};
use crate::cluster::{ApplyMode, ObjectRef};
pub(crate) use crate::manifest::is_workload;
use crate::manifest::json::text;
use crate::manifest::{Object, config_checksum, drop_marks, is_carried_values, is_kept, is_runner, runs_on_change};
use crate::model::resolved::{PLATFORM_LABEL, STAGE_LABEL};
use crate::observe::autoscaling::is_autoscaled;
use crate::observe::live::Workload;
use crate::plan::{Transition, is_prunable, of_id, predict};

/// A client-side apply copies each object into an annotation of at most this size.
const ANNOTATION_BYTES: usize = 255 << 10;

/// Which objects are cpgen's to change and to prune, and how it applies them.
#[derive(Clone)]
pub struct Ownership {
    /// What the flags ask for.
    pub mode: ApplyMode,
    /// The objects that cpgen is known to have rendered for this platform.
    pub rendered: BTreeSet<ObjectRef>,
    /// True if that list may lack some, so that their labels and names have to tell.
    pub trusts_labels: bool,
    /// False if the manifests are only a part of the platform.
    pub prunes: bool,
    /// True if the run starts from exactly the manifests that cpgen has applied last.
    pub knows_previous: bool,
}

/// The cluster, as the manifests `wanted` find it.
pub struct Inventory<'o> {
    pub snapshot: &'o Snapshot,
    /// The objects of cpgen, and others that have the name of one that is wanted.
    pub objects: BTreeMap<ObjectRef, &'o Value>,
    /// The objects with the platform's label that are somebody else's.
    pub strangers: Vec<ObjectRef>,
    /// How the manifests are applied.
    pub mode: ApplyMode,
    /// The workloads whose replicas are left to somebody else's autoscaler.
    pub autoscaled: BTreeSet<ObjectRef>,
    /// See [`Ownership::knows_previous`].
    pub knows_previous: bool,
    prunes: bool,
}

/// Returns the ConfigMap with the values that manifests carry.
pub fn carried<'v>(objects: impl IntoIterator<Item = &'v Value>) -> Option<&'v Value> {
    objects.into_iter().find(|object| is_carried_values(object))
}

pub fn values_of(objects: &[Object]) -> impl Iterator<Item = &Value> {
    objects.iter().map(|object| &object.value)
}

pub fn label<'v>(object: &'v Value, key: &str) -> Option<&'v str> {
    object["metadata"]["labels"][key].as_str()
}

/// True if all pods of a workload are Ready.
pub fn is_up(workload: &Value) -> bool {
    Workload(workload).ready_replicas() >= Workload(workload).wanted_replicas()
}

pub fn is_deleted(object: &Value) -> bool {
    object["metadata"]["deletionTimestamp"].is_string()
}

/// True if the user has marked an object as one that must not be deleted. The Jobs of plans go all the same.
pub fn is_protected(object: &Value) -> bool {
    is_kept(object) && label(object, STAGE_LABEL).is_none()
}

/// True for the StatefulSets of brokers, controllers and ZooKeeper.
pub fn is_node_set(object: &Value) -> bool {
    object["kind"] == "StatefulSet" && is_of_nodes(object)
}

/// True for any object of brokers, controllers and ZooKeeper.
pub fn is_of_nodes(object: &Value) -> bool {
    matches!(label(object, "app.kubernetes.io/name"), Some("kafka" | "kraft" | "zookeeper"))
}

/// Returns each pod of a StatefulSet with its PVCs. The pods of a Deployment are one entry, with its name.
pub fn claims_by_pod(workload: &Value) -> Vec<(String, Vec<String>)> {
    let (name, spec) = (text(workload, "/metadata/name"), &workload["spec"]);
    let volumes = items(&spec["template"]["spec"], "volumes");
    let shared = Vec::from_iter(
        volumes.filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str()).map(str::to_owned),
    );
    if workload["kind"] != "StatefulSet" {
        return vec![(name.to_owned(), shared)];
    }
    let first = spec["ordinals"]["start"].as_u64().unwrap_or(0);
    let of_pod = |ordinal: u64| {
        let templated = items(spec, "volumeClaimTemplates")
            .map(|claim| format!("{}-{name}-{ordinal}", text(claim, "/metadata/name")));
        (format!("{name}-{ordinal}"), templated.chain(shared.iter().cloned()).collect())
    };
    (first..first.saturating_add(spec["replicas"].as_u64().unwrap_or(1))).map(of_pod).collect()
}

impl<'o> Inventory<'o> {
    pub fn new(snapshot: &'o Snapshot, ownership: &Ownership, wanted: &[Object]) -> Inventory<'o> {
        let names: BTreeSet<ObjectRef> = values_of(wanted).map(ObjectRef::of).collect();
        let (mut objects, mut strangers) = (BTreeMap::new(), Vec::new());
        let platform = snapshot.platform.as_str();
        for object in snapshot.objects.iter().filter(|object| !is_runner(object)) {
            let name = ObjectRef::of(object);
            let has_owner = items(&object["metadata"], "ownerReferences").next().is_some();
            let is_labelled = label(object, PLATFORM_LABEL) == Some(platform) && !has_owner;
            let is_rendered =
                ownership.rendered.contains(&name) || ownership.trusts_labels && looks_rendered(object, platform);
            if names.contains(&name) || is_labelled && is_rendered && is_prunable(text(object, "/kind")) {
                objects.insert(name, object);
            } else if is_labelled && object["metadata"]["namespace"].is_string() {
                strangers.push(name);
            }
        }
        let mut inventory = Inventory {
            snapshot,
            objects,
            strangers,
            mode: ownership.mode.clone(),
            prunes: ownership.prunes,
            knows_previous: ownership.knows_previous,
            autoscaled: BTreeSet::new(),
        };
        inventory.autoscaled = inventory.find_autoscaled(wanted);
        // Helm leaves no annotation from which a client-side apply would know what to remove.
        let needs_server =
            |live: &Value| is_applied_on_server(live) || live["metadata"]["annotations"][LAST_APPLIED].is_null();
        inventory.mode.is_server_side |= inventory.labelled().any(needs_server)
            || values_of(wanted).any(|object| object.to_string().len() > ANNOTATION_BYTES);
        inventory
    }

    pub fn get(&self, name: &ObjectRef) -> Option<&'o Value> {
        self.objects.get(name).copied()
    }

    fn has_label(&self, object: &Value) -> bool {
        label(object, PLATFORM_LABEL) == Some(&self.snapshot.platform)
    }

    /// Iterates over the objects that have the label of the platform.
    pub fn labelled(&self) -> impl Iterator<Item = &'o Value> {
        self.objects.values().copied().filter(|object| self.has_label(object))
    }

    /// True if an object of this name exists, and lacks the label of the platform.
    pub fn is_foreign(&self, name: &ObjectRef) -> bool {
        self.get(name).is_some_and(|object| !self.has_label(object))
    }

    /// Iterates over the objects of cpgen that `wanted` lacks, and that are not pruned.
    pub fn staying(&self, wanted: &[Object]) -> impl Iterator<Item = &'o Value> {
        let names: BTreeSet<ObjectRef> = values_of(wanted).map(ObjectRef::of).collect();
        self.labelled()
            .filter(move |object| (!self.prunes || is_protected(object)) && !names.contains(&ObjectRef::of(object)))
    }

    /// Returns those of `previous` that are certain to be what cpgen has rendered for the live objects. The carried values have
    /// no topics, users and connectors, so they prove nothing about provisioning and Connect.
    pub fn rendered_before<'p>(&self, previous: &'p [Object], wanted: &[Object]) -> BTreeMap<ObjectRef, &'p Value> {
        let is_live = |objects: &[Object]| {
            let pair = carried(values_of(objects)).zip(self.snapshot.carried());
            pair.is_some_and(|(rendered, live)| rendered["data"]["values.yaml"] == live["data"]["values.yaml"])
        };
        // An earlier run may have applied the ConfigMap of `wanted` already.
        let is_known = is_live(previous) || is_live(wanted);
        let is_certain = |object: &&Value| {
            let has_entries = matches!(label(object, "app.kubernetes.io/name"), Some("provisioning" | "connect"));
            is_known && (self.knows_previous || !has_entries)
        };
        // Another version of cpgen renders other scripts, and so another checksum.
        let named = values_of(previous).filter(is_certain).map(|object| (ObjectRef::of(object), object));
        named
            .filter(|(name, object)| {
                self.get(name).is_some_and(|live| config_checksum(live) == config_checksum(object))
            })
            .collect()
    }

    /// Returns a manifest without the replicas that an autoscaler manages.
    pub fn as_applied(&self, manifest: &Value) -> Value {
        let mut manifest = manifest.clone();
        if self.autoscaled.contains(&ObjectRef::of(&manifest)) {
            manifest["spec"].as_object_mut().map(|spec| spec.shift_remove("replicas"));
        }
        manifest
    }

    /// Returns what applying `wanted` does, by the server's dry runs. `previous` are the manifests that the cluster is thought to have.
    pub fn compare<'w>(&self, previous: &[Object], wanted: &'w [Object]) -> Transition<'w> {
        self.assessed(self.changes(previous, wanted, &|_| true), wanted)
    }

    /// Like [`Inventory::compare`], without asking the server.
    pub fn predict<'w>(&self, previous: &[Object], wanted: &'w [Object]) -> Transition<'w> {
        self.assessed(self.prediction(previous, wanted, &|_| true), wanted)
    }

    /// Like [`Inventory::compare`], for some of the objects, and without risks.
    pub fn changes(&self, previous: &[Object], wanted: &[Object], is_compared: &dyn Fn(&ObjectRef) -> bool) -> Diff {
        self.snapshot.dry_runs.corrected(self.prediction(previous, wanted, is_compared), self.snapshot.minor)
    }

    /// Returns those of the compared objects that seem to change, but that the server would store as they are.
    pub fn only_rewritten(
        &self,
        previous: &[Object],
        wanted: &[Object],
        is_compared: &dyn Fn(&ObjectRef) -> bool,
    ) -> Vec<ObjectRef> {
        let mut prediction = self.prediction(previous, wanted, is_compared);
        prediction.outcomes.retain(|outcome| outcome.status == Status::Changed);
        let outcomes = self.snapshot.dry_runs.corrected(prediction, self.snapshot.minor).outcomes;
        outcomes
            .iter()
            .filter(|outcome| outcome.status == Status::Unchanged)
            .map(|outcome| of_id(&outcome.id))
            .collect()
    }

    fn assessed<'w>(&self, diff: Diff, wanted: &'w [Object]) -> Transition<'w> {
        Transition::assessed(diff, wanted, &self.staying(wanted).map(ObjectRef::of).collect(), self.snapshot.minor)
    }

    fn prediction(&self, previous: &[Object], wanted: &[Object], is_compared: &dyn Fn(&ObjectRef) -> bool) -> Diff {
        let before = self.rendered_before(previous, wanted);
        let named =
            wanted.iter().map(|object| (ObjectRef::of(&object.value), object)).filter(|(name, _)| is_compared(name));
        let as_applied =
            |object: &Object| Object { template: object.template.clone(), value: self.as_applied(&object.value) };
        let after = BTreeMap::from_iter(named.map(|(name, object)| (name, as_applied(object))));
        let as_rendered = |(name, live): (&ObjectRef, &&Value)| match after.get(name) {
            Some(Object { value: after, .. }) if self.has_label(live) => {
                let mut live =
                    fields::as_prepared(live, Manifests { before: before.get(name).copied(), after }, &self.mode);
                drop_marks(&mut live, after);
                // The name proves that the Job was created from this spec, whatever admission has made of it.
                if runs_on_change(after) {
                    json_patch::merge(&mut live["spec"], &after["spec"]);
                }
                live
            }
            _ => (*live).clone(),
        };
        let old = Vec::from_iter(self.objects.iter().filter(|(name, _)| is_compared(name)).map(as_rendered));
        let staying = self.staying(wanted).filter(|live| is_compared(&ObjectRef::of(live)));
        let staying = staying.map(|live| Object { template: "the cluster".to_owned(), value: live.clone() });
        predict(old.into_iter(), after.into_values().chain(staying), &self.snapshot.namespace, self.snapshot.minor)
    }

    /// Returns how the cluster differs from a folder.
    pub fn drift(&self, objects: &[Object]) -> Diff {
        let names = BTreeSet::from_iter(values_of(objects).map(ObjectRef::of));
        self.changes(objects, objects, &|name| names.contains(name) && !name.is_job())
    }

    /// Returns the objects of a folder that the cluster lacks or has otherwise.
    pub fn differences(&self, objects: &[Object]) -> Vec<ObjectRef> {
        differences(&self.drift(objects))
    }

    /// A manifest with 0 replicas stops a workload all the same.
    fn find_autoscaled(&self, wanted: &[Object]) -> BTreeSet<ObjectRef> {
        // The values say themselves whether cpgen's own autoscalers go on.
        let is_foreign = |autoscaler: &&Value| self.get(&ObjectRef::of(autoscaler)).is_none();
        let autoscalers =
            self.snapshot.autoscalers.as_ref().map(|all| Vec::from_iter(all.iter().filter(is_foreign).cloned()));
        let with_replicas = values_of(wanted).filter(|manifest| manifest["spec"]["replicas"].as_u64() > Some(0));
        let is_managed = |name: &ObjectRef| {
            self.get(name).is_some_and(|live| self.has_label(live) && is_autoscaled(live, autoscalers.as_deref()))
        };
        with_replicas.map(ObjectRef::of).filter(is_managed).collect()
    }
}

/// Jobs expire, and the throttle of a stage may be edited, so these do not count.
pub fn differences(diff: &Diff) -> Vec<ObjectRef> {
    let differs = |outcome: &&Outcome| match (outcome.status, &outcome.new) {
        _ if outcome.id.kind == "Job" => false,
        (Status::Changed, Some(new)) => label(&new.stored, STAGE_LABEL).is_none(),
        (status, _) => status == Status::Added,
    };
    diff.outcomes.iter().filter(differs).map(|outcome| of_id(&outcome.id)).collect()
}

/// True if an object has been applied with the labels and the name that cpgen gives. `kubectl expose` copies labels too.
fn looks_rendered(object: &Value, platform: &str) -> bool {
    let name = text(object, "/metadata/name");
    let component = label(object, "app.kubernetes.io/name").unwrap_or("monitoring");
    let is_named = name.starts_with(&format!("{platform}-{component}"))
        || component == "monitoring" && name.starts_with(platform)
        || label(object, "app").is_some_and(|chart| name.contains(chart));
    let annotations = &object["metadata"]["annotations"];
    let is_applied = match label(object, "app.kubernetes.io/managed-by") {
        Some("cpgen") => annotations[LAST_APPLIED].is_string() || is_applied_on_server(object),
        Some("Helm") => annotations["meta.helm.sh/release-name"].is_string(),
        _ => false,
    };
    label(object, "app.kubernetes.io/part-of") == Some("confluent-platform")
        && object["metadata"]["namespace"].is_string()
        && is_named
        && is_applied
}
