//! The PVCs of nodes that no pod uses.
//!
//! After an uninstall, nothing shows which PVCs had partitions. So each stage marks those that the running platform does without,
//! and a new installation objects to the other PVCs that it would leave behind.

use std::collections::BTreeSet;

use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::Step;
use crate::apply::listed;
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::{is_node_set, is_of_nodes, is_workload, label, values_of};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::manifest::Object;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::pod;

const UNUSED: &str = "cpgen.dev/unused";

/// Returns each pod of a StatefulSet with its PVCs. The pods of a Deployment are one entry, with its name.
pub fn by_pod(workload: &Value) -> Vec<(String, Vec<String>)> {
    let (name, spec) = (pod::name(workload), &workload["spec"]);
    let volumes = items(&spec["template"]["spec"], "volumes");
    let shared = Vec::from_iter(
        volumes.filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str()).map(str::to_owned),
    );
    if workload["kind"] != "StatefulSet" {
        return vec![(name.to_owned(), shared)];
    }
    let first = spec["ordinals"]["start"].as_u64().unwrap_or(0);
    let of_pod = |ordinal: u64| {
        let own = items(spec, "volumeClaimTemplates").map(|claim| format!("{}-{name}-{ordinal}", pod::name(claim)));
        (format!("{name}-{ordinal}"), own.chain(shared.iter().cloned()).collect())
    };
    (first..first.saturating_add(spec["replicas"].as_u64().unwrap_or(1))).map(of_pod).collect()
}

/// Iterates over the PVCs of the platform's nodes, each with whether a pod of `objects` uses it.
fn of_nodes<'s, 'v>(snapshot: &'s Snapshot, objects: impl Iterator<Item = &'v Value>) -> Vec<(&'s Value, bool)> {
    let pods = objects.filter(|object| is_workload(object)).flat_map(by_pod);
    let used: BTreeSet<String> = pods.flat_map(|(_, claims)| claims).collect();
    // One with an owner goes with it.
    let is_own = |claim: &&Value| {
        label(claim, PLATFORM_LABEL) == Some(&snapshot.platform)
            && is_of_nodes(claim)
            && pod::creator(claim).0.is_empty()
    };
    snapshot.claims.iter().filter(is_own).map(|claim| (claim, used.contains(pod::name(claim)))).collect()
}

fn is_marked(claim: &Value) -> bool {
    claim["metadata"]["annotations"][UNUSED].is_string()
}

fn step<'v>(claims: impl Iterator<Item = (&'v Value, bool)>) -> Step {
    let patch = |(claim, is_used): (&Value, bool)| {
        (ObjectRef::of(claim), json!({ "metadata": { "annotations": { UNUSED: (!is_used).then_some("true") } } }))
    };
    Step::MarkPvcs(claims.filter(|(claim, is_used)| is_marked(claim) == *is_used).map(patch).collect())
}

/// Returns the step that marks exactly the PVCs that `objects` do not use.
pub fn marks<'v>(snapshot: &Snapshot, objects: impl Iterator<Item = &'v Value>) -> Step {
    step(of_nodes(snapshot, objects).into_iter())
}

/// Returns the step that takes the mark from PVCs that another program has put to use again.
pub fn stale_marks(snapshot: &Snapshot) -> Step {
    step(of_nodes(snapshot, snapshot.workloads()).into_iter().filter(|(_, is_used)| *is_used))
}

/// Objects if `wanted` install nodes beside PVCs that an earlier installation has left, and that no pod would use.
pub fn orphaned(snapshot: &Snapshot, wanted: &[Object]) -> Option<Objection> {
    let installs_nodes = values_of(wanted).any(is_node_set) && !snapshot.workloads().any(is_node_set);
    let left =
        of_nodes(snapshot, values_of(wanted)).into_iter().filter(|(claim, is_used)| !is_used && !is_marked(claim));
    let names: Vec<&str> = left.map(|(claim, _)| pod::name(claim)).collect();
    (installs_nodes && !names.is_empty()).then(|| {
        let text = format!(
            "no node would use these PVCs of an earlier installation, so the partitions and the metadata on them stay offline: {}",
            listed(&names)
        );
        let advice = "instead: install with the numbers of nodes and the disks that ran before, and then apply these values";
        Objection::new(RiskName::ORPHANED_PVC, text).with_advice(advice)
    })
}
