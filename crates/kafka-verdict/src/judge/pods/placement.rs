//! What the affinities and selectors of a pod mean. Other rules ask this.

use kube_verdict::pod::items;
use serde_json::Value;

use crate::platform::process::{Origin, Process};
use crate::platform::texts;

pub const HOST: &str = "kubernetes.io/hostname";
pub const ZONE: &str = "topology.kubernetes.io/zone";
pub const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// The field of the pods, the sentence and the fix.
pub type Wrong = (&'static str, String, String);

/// True if the `labelSelector` of a term selects the pods of a process.
pub fn selects(selector: &Value, process: &Process) -> bool {
    if process.origin == Origin::Operator {
        return may_select(selector, process);
    }
    let label = |key: &str| process.label(key);
    let of_expression = |one: &Value| {
        let value = label(one["key"].as_str().unwrap_or_default());
        let is_in = value.is_some_and(|value| items(one, "values").any(|one| one == value));
        match one["operator"].as_str() {
            Some("In") => is_in,
            Some("NotIn") => !is_in,
            Some("Exists") => value.is_some(),
            _ => value.is_none(),
        }
    };
    selector.is_object()
        && texts(selector.get("matchLabels")).all(|(key, value)| label(key) == Some(value))
        && items(selector, "matchExpressions").all(of_expression)
}

/// An operator gives its pods many labels. Only those with the name of the resource are known.
fn may_select(selector: &Value, process: &Process) -> bool {
    let cluster = if process.owner.is_empty() { &process.id.name } else { &process.owner };
    let fits = |key: &str, value: &str| match key {
        "strimzi.io/cluster" => value == cluster,
        "strimzi.io/name" => value.strip_prefix(cluster.as_str()).is_some_and(|rest| rest.starts_with('-')),
        "strimzi.io/pool-name" if process.id.kind == "KafkaNodePool" => value == process.id.name,
        _ => true,
    };
    let of_expression = |one: &Value| {
        let key = one["key"].as_str().unwrap_or_default();
        one["operator"] != "In" || items(one, "values").filter_map(Value::as_str).any(|value| fits(key, value))
    };
    texts(selector.get("matchLabels")).all(|(key, value)| fits(key, value))
        && items(selector, "matchExpressions").all(of_expression)
}

/// Returns the terms of `podAffinity` or `podAntiAffinity`: the required ones, then the preferred ones.
pub fn terms<'o>(process: &Process<'o>, field: &str) -> [Vec<&'o Value>; 2] {
    let rules = &process.pod["affinity"][field];
    let preferred = items(rules, "preferredDuringSchedulingIgnoredDuringExecution");
    [items(rules, REQUIRED).collect(), preferred.filter_map(|one| one.get("podAffinityTerm")).collect()]
}

/// Returns the topology keys of the required terms that select the pods themselves.
pub fn required<'o>(process: &Process<'o>, field: &str) -> Vec<&'o str> {
    let [required, _] = terms(process, field);
    // Of the pods of an operator, only a term with the name of the resource is certain.
    let is_certain = |term: &Value| {
        let selector = term["labelSelector"].to_string();
        let names_pods =
            ["strimzi.io/cluster", "strimzi.io/pool-name", "-kafka\"", &format!("\"{}\"", process.id.name)];
        process.origin != Origin::Operator || names_pods.iter().any(|part| selector.contains(part))
    };
    let own = required.into_iter().filter(|term| selects(&term["labelSelector"], process) && is_certain(term));
    own.filter_map(|term| term["topologyKey"].as_str()).take(100).collect()
}

/// Returns the values that a label of the pods' nodes can have. `None` if any will do.
pub fn allowed<'o>(process: &Process<'o>, key: &str) -> Option<Vec<&'o str>> {
    let named = process.pod["nodeName"].as_str().filter(|_| key == HOST);
    let selected = process.pod["nodeSelector"][key].as_str().or(named);
    let of_term = |term: &'o Value| {
        let own = items(term, "matchExpressions").find(|one| one["key"] == key && one["operator"] == "In")?;
        Some(items(own, "values").filter_map(Value::as_str).collect::<Vec<_>>())
    };
    // One of the terms is enough.
    let terms = items(&process.pod["affinity"]["nodeAffinity"][REQUIRED], "nodeSelectorTerms");
    let listed = terms.map(of_term).collect::<Option<Vec<_>>>().filter(|lists| !lists.is_empty());
    let Some(mut listed) = listed.map(|lists| lists.concat()) else { return selected.map(|one| vec![one]) };
    listed.retain(|one| selected.is_none_or(|selected| selected == *one));
    listed.sort_unstable();
    listed.dedup();
    Some(listed)
}

pub fn constraints<'o>(process: &Process<'o>) -> impl Iterator<Item = &'o Value> + use<'o> {
    items(process.pod, "topologySpreadConstraints").filter(|one| one["whenUnsatisfiable"] == "DoNotSchedule").take(100)
}
