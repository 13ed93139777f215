//! How far a workload or Job is.

use serde_json::Value;

use crate::manifest::json::text;
use crate::manifest::selects;
use crate::observe::live::{Job, Workload};

#[derive(Clone, Default, PartialEq)]
pub struct Rollout {
    pub done: u64,
    pub total: u64,
    pub text: String,
    pub is_complete: bool,
    pub has_failed: bool,
}

/// With `needs_all`, pods that the update strategy leaves old keep a StatefulSet incomplete.
pub fn of(object: &Value, needs_all: bool) -> Rollout {
    if object["kind"] == "Job" {
        let (is_complete, has_failed) = (Job(object).has_succeeded(), Job(object).has_failed());
        let text = match () {
            () if is_complete => "complete".to_owned(),
            () if has_failed => "failed".to_owned(),
            () if Job(object).failed_pods() > 0 => format!("running, after {} failed tries", Job(object).failed_pods()),
            () => "running".to_owned(),
        };
        return Rollout { done: u64::from(is_complete), total: 1, text, is_complete, has_failed };
    }
    let workload = Workload(object);
    let total = workload.wanted_replicas();
    if !workload.is_observed() {
        return Rollout { total, text: "starting".to_owned(), ..Rollout::default() };
    }
    let (left, existing) = (workload.held_back_replicas(), workload.existing_replicas());
    let (updated, available) = (workload.updated_replicas(), workload.available_replicas());
    let is_updated = updated + if needs_all { 0 } else { left } >= total;
    let mut text = format!("{updated} of {total} updated, {available} available");
    if existing > total {
        text.push_str(&format!(", {} to stop", existing - total));
    } else if !is_updated && updated + left >= total {
        text.push_str("; the update strategy does not replace the other pods, so delete them yourself");
    }
    let is_complete = is_updated && available == total && existing == total;
    Rollout {
        done: (updated + available).saturating_sub(existing.max(total)),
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
