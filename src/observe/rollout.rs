//! How far a workload or Job is.

use kube_verdict::pod::items;
use serde_json::Value;

use crate::manifest::json::text;
use crate::manifest::selects;

#[derive(Clone, Default, PartialEq)]
pub struct Rollout {
    pub done: u64,
    pub total: u64,
    pub text: String,
    pub is_complete: bool,
    pub has_failed: bool,
}

pub fn has(object: &Value, condition: &str) -> bool {
    items(&object["status"], "conditions").any(|entry| entry["type"] == condition && entry["status"] == "True")
}

/// True if a pod has done the work of a Job. The Job is `Complete` only when its other pods are gone too, and a pod on a lost
/// node stays.
pub fn has_succeeded(job: &Value) -> bool {
    has(job, "Complete")
        || job["status"]["succeeded"].as_u64() >= Some(job["spec"]["completions"].as_u64().unwrap_or(1))
}

/// True if Kubernetes has ended a Job after its `activeDeadlineSeconds`.
pub fn has_passed_deadline(job: &Value) -> bool {
    has(job, "Failed") && items(&job["status"], "conditions").any(|condition| condition["reason"] == "DeadlineExceeded")
}

/// True if the status is that of the current spec.
pub fn is_observed(object: &Value) -> bool {
    object["status"]["observedGeneration"].as_u64() >= object["metadata"]["generation"].as_u64()
}

/// With `needs_all`, pods that the update strategy leaves old keep a StatefulSet incomplete.
pub fn of(object: &Value, needs_all: bool) -> Rollout {
    let count = |field: &str| object["status"][field].as_u64().unwrap_or(0);
    if object["kind"] == "Job" {
        let (is_complete, has_failed) = (has_succeeded(object), has(object, "Failed"));
        let text = match () {
            () if is_complete => "complete".to_owned(),
            () if has_failed => "failed".to_owned(),
            () if count("failed") > 0 => format!("running, after {} failed tries", count("failed")),
            () => "running".to_owned(),
        };
        return Rollout { done: u64::from(is_complete), total: 1, text, is_complete, has_failed };
    }
    let total = object["spec"]["replicas"].as_u64().unwrap_or(1);
    if !is_observed(object) {
        return Rollout { total, text: "starting".to_owned(), ..Rollout::default() };
    }
    let strategy = &object["spec"]["updateStrategy"];
    let left = if strategy["type"] == "OnDelete" {
        total
    } else {
        strategy["rollingUpdate"]["partition"].as_u64().unwrap_or(0)
    };
    let (updated, available) = (count("updatedReplicas"), count("availableReplicas"));
    let is_updated = updated + if needs_all { 0 } else { left } >= total;
    let mut text = format!("{updated} of {total} updated, {available} available");
    if count("replicas") > total {
        text.push_str(&format!(", {} to stop", count("replicas") - total));
    } else if !is_updated && updated + left >= total {
        text.push_str("; the update strategy does not replace the other pods, so delete them yourself");
    }
    let is_complete = is_updated && available == total && count("replicas") == total;
    Rollout {
        done: (updated + available).saturating_sub(count("replicas").max(total)),
        total,
        text,
        is_complete,
        has_failed: false,
    }
}

/// Returns the pods of a workload or Job, the oldest first.
pub fn pods_of<'v>(object: &Value, pods: &'v [Value]) -> Vec<&'v Value> {
    let selector = object["spec"]["selector"]["matchLabels"].as_object();
    let is_own =
        |pod: &&Value| selector.is_some_and(|selector| selects(selector, pod["metadata"]["labels"].as_object()));
    let mut own: Vec<&Value> = pods.iter().filter(is_own).collect();
    own.sort_by_key(|pod| text(pod, "/metadata/creationTimestamp"));
    own
}
