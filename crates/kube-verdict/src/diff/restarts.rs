use serde_json::Value;

use super::keys::plain;
use super::ordinals::Ordinals;
use super::outcome::Outcome;
use super::{Change, Id, Status, What};
use crate::pod::pod_template_path;
use crate::schema::Minor;

/// Running pods that are replaced or stop.
#[derive(Clone, Debug)]
pub struct Restart {
    /// The workload that the pods belong to.
    pub workload: Id,
    /// The pods.
    pub pods: Pods,
    /// The course of the restart, without a subject: `one at a time, each when the one before is ready`.
    pub course: String,
    /// The paths of the changes that cause the restart.
    pub because: Vec<String>,
}

/// The maximum number of pods that are listed by name.
const MOST: i64 = 1000;

/// Pods of one workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pods {
    /// The names of the pods, in the order in which they restart or stop. At most [`MOST`].
    Named(Vec<String>),
    /// The number of pods.
    Count(i64),
    /// One pod on every node that the workload selects.
    EveryNode,
}

/// Returns the running pods that restart or stop if the object is applied.
pub fn restarts(outcome: &Outcome, minor: Minor) -> Vec<Restart> {
    let Some(old) = &outcome.old else { return Vec::new() };
    let replicas = replicas(&old.stored);
    let id = &outcome.id;
    let restart = |pods: Pods, course: &str, because: Vec<String>| Restart {
        workload: id.clone(),
        pods,
        course: course.to_owned(),
        because,
    };
    let Some(new) = outcome.new.as_ref().filter(|_| outcome.status != Status::Removed) else {
        let pods = match id.kind.as_str() {
            "StatefulSet" => of_set(id, Ordinals::of(&old.stored)),
            "Deployment" | "ReplicaSet" | "ReplicationController" => Pods::Count(replicas),
            "DaemonSet" => Pods::EveryNode,
            "Pod" => Pods::Named(vec![id.name.clone()]),
            _ => return Vec::new(),
        };
        return vec![restart(pods, "they stop once the object is deleted or pruned", Vec::new())];
    };
    if !outcome.refusals.is_empty() {
        return Vec::new();
    }
    let because = causes(&id.kind, &outcome.changes);
    let mut all = Vec::new();
    match id.kind.as_str() {
        "StatefulSet" => {
            let (before, after) = (Ordinals::of(&old.stored), Ordinals::of(&new.stored));
            let stopped = Ordinals { first: before.first.max(after.end), end: before.end };
            if stopped.count() > 0 {
                let course = "they stop, because there are fewer replicas";
                all.push(restart(of_set(id, stopped), course, vec!["spec.replicas".to_owned()]));
            }
            if !because.is_empty() {
                let running = before.count().min(after.count());
                let (pods, mut course) =
                    stateful(&new.stored, Ordinals { end: after.first.saturating_add(running), ..after });
                if let Some(count) = unavailable(&old.written, &new.stored, minor) {
                    course = format!("at once the {count} that are not available now, and the others {course}");
                }
                all.push(restart(of_set(id, pods), &course, because));
            }
        }
        "Deployment" if !because.is_empty() => {
            let course = deployment(&new.stored);
            all.push(restart(Pods::Count(replicas.min(self::replicas(&new.stored))), &course, because));
        }
        "DaemonSet" if !because.is_empty() => all.push(restart(Pods::EveryNode, &daemon_set(&new.stored), because)),
        "Pod" if !because.is_empty() => {
            let images: Vec<String> = because.into_iter().filter(|path| path.ends_with(".image")).collect();
            if !images.is_empty() {
                let course = "its containers restart in place";
                all.push(restart(Pods::Named(vec![id.name.clone()]), course, images));
            }
        }
        _ => {}
    }
    all
}

/// Returns the paths of the changes that controllers regard as a new pod template. StatefulSets and DaemonSets compare
/// its written form (`getPatch`), Deployments its meaning (`EqualIgnoreHash`).
fn causes(kind: &str, changes: &[Change]) -> Vec<String> {
    let Some(template) = pod_template_path(kind) else { return Vec::new() };
    let as_written = matches!(kind, "StatefulSet" | "DaemonSet");
    let in_template = |change: &&Change| {
        let fields: Vec<&str> = change.path.fields().take(template.len()).collect();
        fields == template && (as_written || !matches!(change.what, What::Respelled(..)))
    };
    changes.iter().filter(in_template).map(|change| change.path.to_string()).collect()
}

fn replicas(object: &Value) -> i64 {
    object.pointer("/spec/replicas").and_then(Value::as_i64).unwrap_or(1)
}

/// Pods of a StatefulSet, the last one first.
fn of_set(id: &Id, pods: Ordinals) -> Pods {
    match pods.count() {
        0..=MOST => Pods::Named((pods.first..pods.end).rev().map(|pod| format!("{}-{pod}", id.name)).collect()),
        count => Pods::Count(count),
    }
}

/// Returns the number of pods that an update replaces at the same time, because they are not available anyway. That
/// includes pods that have been ready for less than `minReadySeconds`. Kubernetes does so from 1.37 on, if pods are managed
/// in parallel. Only an object from a cluster knows how many pods are available.
fn unavailable(old: &Value, new: &Value, minor: Minor) -> Option<i64> {
    let status = |field: &str| old.get("status")?.get(field)?.as_i64();
    let is_parallel = new.pointer("/spec/podManagementPolicy").and_then(Value::as_str) == Some("Parallel");
    let is_rolling = new.pointer("/spec/updateStrategy/type").and_then(Value::as_str) != Some("OnDelete");
    let count = status("replicas")?.saturating_sub(status("availableReplicas").unwrap_or(0));
    (minor.number() >= 37 && is_parallel && is_rolling && count > 1).then_some(count)
}

/// Returns the running pods of a StatefulSet that are replaced, and the course of the update.
fn stateful(new: &Value, running: Ordinals) -> (Ordinals, String) {
    let field = |pointer: &str| new.pointer(pointer);
    let partition = field("/spec/updateStrategy/rollingUpdate/partition").and_then(Value::as_i64).unwrap_or(0);
    // The partition is counted from the first ordinal of the set.
    let partition = Ordinals::of(new).first.saturating_add(partition);
    let pods = Ordinals { first: running.first.max(partition), ..running };
    if field("/spec/updateStrategy/type").and_then(Value::as_str) == Some("OnDelete") {
        return (pods, "each when somebody deletes it (updateStrategy OnDelete)".to_owned());
    }
    let at_once = field("/spec/updateStrategy/rollingUpdate/maxUnavailable");
    let course = match at_once {
        Some(Value::Number(number)) if number.as_i64() == Some(1) => None,
        Some(amount) => Some(format!("up to {} at a time", plain(amount))),
        None => None,
    };
    let mut course = course.unwrap_or_else(|| "one at a time, each when the one before is ready".to_owned());
    if partition > running.first {
        course.push_str(&format!("; those below {partition} stay as they are (partition)"));
    }
    (pods, course)
}

fn deployment(new: &Value) -> String {
    let field = |pointer: &str| new.pointer(pointer);
    if field("/spec/paused") == Some(&Value::Bool(true)) {
        return "when the Deployment is no longer paused".to_owned();
    }
    if field("/spec/strategy/type").and_then(Value::as_str) == Some("Recreate") {
        return "all of them stop before the first new one starts (strategy Recreate)".to_owned();
    }
    let amount = |name: &str| field(&format!("/spec/strategy/rollingUpdate/{name}")).map(plain).unwrap_or_default();
    format!("rolling: up to {} more, up to {} fewer than wanted", amount("maxSurge"), amount("maxUnavailable"))
}

fn daemon_set(new: &Value) -> String {
    if new.pointer("/spec/updateStrategy/type").and_then(Value::as_str) == Some("OnDelete") {
        return "each when somebody deletes it (updateStrategy OnDelete)".to_owned();
    }
    let amount =
        |name: &str| new.pointer(&format!("/spec/updateStrategy/rollingUpdate/{name}")).map(plain).unwrap_or_default();
    match amount("maxSurge").as_str() {
        "" | "0" | "0%" => format!("rolling: up to {} at a time", amount("maxUnavailable")),
        surge => format!("rolling: up to {surge} new ones beside the old at a time"),
    }
}
