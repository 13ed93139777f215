//! A parked pod has cpgen's finalizer. When it stops, it keeps its name, so that its StatefulSet cannot start a successor on its disks.
//!
//! No GitOps tool manages pods, so self-heal does not end that.

use kube_verdict::pod::items;
use serde_json::{Value, json};

pub const FINALIZER: &str = "cpgen.dev/replace-disk-v1";

pub fn is_parked(pod: &Value) -> bool {
    items(&pod["metadata"], "finalizers").any(|finalizer| finalizer == FINALIZER)
}

/// Returns the merge patch that parks or releases a pod. It replaces the whole list, so it fails if the pod has changed.
pub fn patch(pod: &Value, parks: bool) -> Value {
    let others = items(&pod["metadata"], "finalizers").filter(|finalizer| *finalizer != FINALIZER).cloned();
    let finalizers = Vec::from_iter(others.chain(parks.then(|| FINALIZER.into())));
    json!({ "metadata": { "finalizers": finalizers, "resourceVersion": pod["metadata"]["resourceVersion"] } })
}

/// Returns the command with which a user releases a pod.
pub fn release_command(namespace: &str, pod: &str) -> String {
    let patch = json!({ "metadata": { "$deleteFromPrimitiveList/finalizers": [FINALIZER] } });
    format!("kubectl patch pod -n {namespace} {pod} -p '{patch}'")
}
