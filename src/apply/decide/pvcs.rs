//! Which PVCs belong to a platform, and which of them no pod uses.
//!
//! The StatefulSets of a chart keep their selectors, so their PVCs lack the platform's label. Each run adds it, and the rollback of a
//! takeover removes it.
//!
//! After an uninstall, nothing shows which PVCs had partitions. So each stage marks those that the running platform does without,
//! and a new installation objects to the other PVCs that it would leave behind.

use std::collections::BTreeSet;

use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::Step;
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::{claims_by_pod, is_node_set, is_of_nodes, is_workload, label, values_of};
use crate::apply::{Error, Result, listed};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::manifest::{Object, labels_at, selects};
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::live::Pvc;
use crate::observe::pod;
use crate::observe::rollout::pods_of;

const UNUSED: &str = "cpgen.dev/unused";

/// True if a PVC has a name that this StatefulSet gives. Somebody else's can have it too.
pub fn is_named_by(claim: &Value, set: &Value) -> bool {
    let Some((stem, ordinal)) = pod::name(claim).rsplit_once('-') else { return false };
    let mut templates = items(&set["spec"], "volumeClaimTemplates");
    ordinal.parse::<u32>().is_ok()
        && templates.any(|template| stem == format!("{}-{}", pod::name(template), pod::name(set)))
}

/// Returns the platform's StatefulSet that has created a PVC without the label, or whose pod mounts it.
pub fn stateful_set_of<'s>(claim: &Value, snapshot: &'s Snapshot) -> Option<&'s Value> {
    let has_created = |set: &Value| {
        labels_at(set, "/spec/selector/matchLabels")
            .is_some_and(|selector| selects(selector, labels_at(claim, "/metadata/labels")))
    };
    let mounts = |set: &Value| {
        pods_of(set, &snapshot.pods).into_iter().flat_map(pod::claims).any(|name| name == pod::name(claim))
    };
    snapshot.workloads().find(|set| is_named_by(claim, set) && (has_created(set) || mounts(set)))
}

/// Returns the step that labels the platform's PVCs, and takes the label from those of the workloads that go back to a chart.
pub fn labels(snapshot: &Snapshot, returned: &[&Value]) -> Step {
    const COMPONENT: &str = "app.kubernetes.io/name";
    let patch = |claim: &Value| {
        let is_returned = returned.iter().any(|set| is_named_by(claim, set));
        let labels = match label(claim, PLATFORM_LABEL) {
            Some(platform) if is_returned && platform == snapshot.platform => json!({ PLATFORM_LABEL: null }),
            None if !is_returned => {
                let component = label(stateful_set_of(claim, snapshot)?, COMPONENT);
                json!({ PLATFORM_LABEL: snapshot.platform, COMPONENT: label(claim, COMPONENT).or(component) })
            }
            _ => return None,
        };
        Some((ObjectRef::of(claim), json!({ "metadata": { "labels": labels } })))
    };
    Step::Mark(snapshot.claims.iter().filter_map(patch).collect())
}

/// A PVC of one of the platform's nodes.
struct NodePvc<'s> {
    claim: &'s Value,
    is_used: bool,
}

/// Returns the PVCs of the platform's nodes. One is used if a pod of `objects` mounts it.
fn node_pvcs<'s, 'v>(snapshot: &'s Snapshot, objects: impl Iterator<Item = &'v Value>) -> Vec<NodePvc<'s>> {
    let pods = objects.filter(|object| is_workload(object)).flat_map(claims_by_pod);
    let used: BTreeSet<String> = pods.flat_map(|(_, claims)| claims).collect();
    // One with an owner goes with it.
    let is_node_pvc = |claim: &&Value| {
        label(claim, PLATFORM_LABEL) == Some(&snapshot.platform)
            && is_of_nodes(claim)
            && pod::creator(claim).0.is_empty()
    };
    snapshot
        .claims
        .iter()
        .filter(is_node_pvc)
        .map(|claim| NodePvc { claim, is_used: used.contains(pod::name(claim)) })
        .collect()
}

fn is_marked(claim: &Value) -> bool {
    claim["metadata"]["annotations"][UNUSED].is_string()
}

fn step<'v>(claims: impl Iterator<Item = NodePvc<'v>>) -> Step {
    let patch = |NodePvc { claim, is_used }: NodePvc| {
        (ObjectRef::of(claim), json!({ "metadata": { "annotations": { UNUSED: (!is_used).then_some("true") } } }))
    };
    Step::Mark(claims.filter(|pvc| is_marked(pvc.claim) == pvc.is_used).map(patch).collect())
}

/// Returns the step that marks exactly the PVCs that `objects` do not use.
pub fn marks<'v>(snapshot: &Snapshot, objects: impl Iterator<Item = &'v Value>) -> Step {
    step(node_pvcs(snapshot, objects).into_iter())
}

/// Returns the step that takes the mark from PVCs that another program has put to use again.
pub fn stale_marks(snapshot: &Snapshot) -> Step {
    step(node_pvcs(snapshot, snapshot.workloads()).into_iter().filter(|pvc| pvc.is_used))
}

/// Objects if `wanted` install nodes beside PVCs that an earlier installation has left, and that no pod would use.
pub fn orphaned(snapshot: &Snapshot, wanted: &[Object]) -> Option<Objection> {
    let installs_nodes = values_of(wanted).any(is_node_set) && !snapshot.workloads().any(is_node_set);
    let left = node_pvcs(snapshot, values_of(wanted)).into_iter().filter(|pvc| !pvc.is_used && !is_marked(pvc.claim));
    let names: Vec<&str> = left.map(|pvc| pod::name(pvc.claim)).collect();
    (installs_nodes && !names.is_empty()).then(|| {
        let text = format!(
            "no node would use these PVCs of an earlier installation, so the partitions and the metadata on them stay offline: {}",
            listed(&names)
        );
        let advice = "instead: install with the numbers of nodes and the disks that ran before, and then apply these values";
        Objection::new(RiskName::ORPHANED_PVC, text).with_advice(advice)
    })
}

/// Fails if a patch names another StorageClass than one of these PVCs has.
pub fn check_class(names: &[String], patch: &Value, snapshot: &Snapshot) -> Result<()> {
    let Some(wanted) = Pvc(patch).storage_class() else { return Ok(()) };
    let patched = snapshot.claims.iter().filter(|claim| names.iter().any(|name| name == pod::name(claim)));
    let mut classes = patched.map(|claim| (pod::name(claim), Pvc(claim).storage_class().unwrap_or_default()));
    let Some((name, class)) = classes.find(|(_, class)| *class != wanted) else { return Ok(()) };
    let class = if class.is_empty() { "-" } else { class };
    Err(Error::Stopped(format!(
        "pvc/{name} has the StorageClass `{class}`, which cannot change; name that class or none. Only a plan from values \
         replaces PVCs, and only those of brokers, controllers and ZooKeeper"
    )))
}
