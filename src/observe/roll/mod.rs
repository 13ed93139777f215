//! The pods of a roll, their disruption budgets, and the platform as the [`crate::roller`] sees it.

mod hazards;
pub mod hold;
mod nodes;
pub mod parking;
mod partitions;
pub mod quorums;
pub mod state_topics;
pub mod stopped;

use kube_verdict::admission::selected;
use serde_json::Value;

use super::read::surroundings::BUDGET;
use super::rollout::pods_of;
use super::{Fact, Observation, pod};
use crate::model::resolved::{BATCH_ANNOTATION, CLOSING_ANNOTATION};
pub use hazards::terminating;
pub use nodes::{has_settled, is_foreign_zookeeper, platform};
pub(super) use partitions::{contradiction, controller_count};

/// Returns the servers that a word names: a pod, a workload, or a component. Without a word, all.
pub fn chosen<'o>(observation: &'o Observation, word: Option<&str>) -> Vec<&'o Value> {
    // The values spell `schemaRegistry`, and labels `schema-registry`.
    let is_component =
        |word: &str, pod: &Value| pod::component(pod).replace('-', "").eq_ignore_ascii_case(&word.replace('-', ""));
    let is_named = |pod: &&Value| {
        word.is_none_or(|word| {
            let word = word.strip_prefix("pod/").unwrap_or(word);
            pod::name(pod) == word
                || is_component(word, pod)
                || workload_of(observation, pod).is_some_and(|set| pod::name(set) == word)
        })
    };
    observation.servers().filter(|pod| workload_of(observation, pod).is_some()).filter(is_named).collect()
}

pub fn workload_of<'o>(observation: &'o Observation, pod: &Value) -> Option<&'o Value> {
    observation.workloads().find(|workload| !pods_of(workload, std::slice::from_ref(pod)).is_empty())
}

/// True for brokers, controllers and ZooKeeper.
pub fn is_node(pod: &Value) -> bool {
    pod::is_kafka_node(pod) || pod::component(pod) == "zookeeper"
}

/// Returns `kafka.rollout.batch` of a workload.
pub fn batch_size(workload: &Value) -> usize {
    workload["metadata"]["annotations"][BATCH_ANNOTATION].as_str().and_then(|size| size.parse().ok()).unwrap_or(1)
}

/// True if a workload has `kafka.rollGate.closeBudget`.
pub fn closes_budget(workload: &Value) -> bool {
    workload["metadata"]["annotations"][CLOSING_ANNOTATION].is_string()
}

/// Returns all disruption budgets of the namespace.
pub fn budgets(observation: &Observation) -> Fact<Vec<Value>> {
    observation.surroundings.as_ref().map(|around| around.of_kind(BUDGET).clone()).unwrap_or_default()
}

/// Returns why the budgets do not let so many pods of a workload stop together. The platform's own budget is for drains.
pub fn batch_obstacle(observation: &Observation, workload: &Value, size: usize) -> Option<String> {
    let budgets = match budgets(observation) {
        Fact::Known(budgets) => budgets,
        Fact::Unknown(reason) => return Some(format!("the disruption budgets cannot be read: {reason}")),
    };
    let forbids = |budget: &&Value| {
        let count = |field: &str| budget["status"][field].as_u64().unwrap_or(0);
        !observation.owns(budget) && count("expectedPods") < count("desiredHealthy") + size as u64
    };
    let budget = covering(&budgets, &workload["spec"]["template"]).find(forbids)?;
    Some(format!("PodDisruptionBudget {} does not allow {size}", pod::name(budget)))
}

/// Returns the name of a budget that somebody else has put on a pod, and that allows no eviction now.
pub fn spent_foreign_budget(observation: &Observation, pod: &Value) -> Option<String> {
    let budgets = budgets(observation);
    let budgets = budgets.known().filter(|budgets| !is_never_evicted(pod, budgets))?;
    let is_in_the_way = |budget: &&Value| !observation.owns(budget) && budget["status"]["disruptionsAllowed"] == 0;
    covering(budgets, pod).find(is_in_the_way).map(|budget| pod::name(budget).to_owned())
}

/// True if no eviction of a pod can succeed: it has several disruption budgets, or one that needs all its pods.
pub fn is_never_evicted(pod: &Value, budgets: &[Value]) -> bool {
    match Vec::from_iter(covering(budgets, pod))[..] {
        [] => false,
        [only] => only["status"]["desiredHealthy"].as_u64() >= only["status"]["expectedPods"].as_u64().max(Some(1)),
        _ => true,
    }
}

/// Iterates over the disruption budgets of a pod.
pub fn covering<'b>(budgets: &'b [Value], pod: &Value) -> impl Iterator<Item = &'b Value> {
    let selector = |budget: &'b Value| &budget["spec"]["selector"];
    budgets
        .iter()
        .filter(move |budget| selector(budget).is_object() && selected(selector(budget), &pod["metadata"]["labels"]))
}
