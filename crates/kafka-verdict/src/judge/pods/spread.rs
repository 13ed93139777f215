//! Pods that should survive the loss of a node or a zone, and do not.

use kube_verdict::pod::items;
use serde_json::Value;

use super::placement::{HOST, REQUIRED, Wrong, ZONE, allowed, constraints, required, selects, terms};
use super::unschedulable;
use crate::change::words::quoted;
use crate::judge::storage::disks::keeps_data;
use crate::judge::{At, Fault, found, when};
use crate::platform::process::{Process, Program};
use crate::platform::{Platform, texts};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let of_hosts = || others(process).or_else(|| key(process)).or_else(|| together(process));
    let of_zones = one_zone(process, platform).or_else(|| two_zones(process));
    found([
        when(
            process.has_pods()
                && unschedulable::too_few_places(process, unschedulable::pod_count(process, platform)).is_none(),
            of_hosts,
        ),
        of_zones.map(|(field, sentence, fix)| process.warns("anti-affinity", At::Pod(field), sentence, fix)),
    ])
}

/// Finds rules that should keep pods apart, and select others.
fn others<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_own = |term: &&Value| selects(&term["labelSelector"], process);
    let is_wrong = |terms: Vec<&Value>| !terms.is_empty() && !terms.iter().any(is_own);
    let (field, what, place) = if is_wrong(terms(process, "podAntiAffinity").concat()) && keeps_data(process) {
        ("affinity", "the anti-affinity", "on one node")
    } else if is_wrong(items(process.pod, "topologySpreadConstraints").collect()) {
        ("topologySpreadConstraints", "the spread constraint", "in one place")
    } else {
        return None;
    };
    let sentence = format!("{what} selects other pods than these, so that all of them may run {place}");
    let fix = "write the labels of the pod template into `labelSelector`";
    // With node pools, the resource of Strimzi has no number.
    (process.replicas != 1).then(|| process.warns("anti-affinity", At::Pod(field), sentence, fix))
}

/// Finds a label that nodes do not have.
fn key<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let terms = terms(process, "podAntiAffinity").concat();
    let all = terms.into_iter().chain(items(process.pod, "topologySpreadConstraints"));
    let keys = all.filter_map(|term| term["topologyKey"].as_str());
    let meant = |key: &str| {
        let is_like = |known: &&str| {
            let end = known.rsplit('/').next().unwrap_or_default();
            let is_standard = key == end || key.ends_with(&format!("kubernetes.io/{end}")) && !key.contains("beta");
            is_standard || key.len().abs_diff(known.len()) <= 2 && strsim::osa_distance(key, known) <= 2
        };
        [HOST, ZONE].into_iter().filter(|_| key != HOST && key != ZONE && key != "zone").find(is_like)
    };
    let of_nodes = items(&process.pod["affinity"]["nodeAffinity"][REQUIRED], "nodeSelectorTerms");
    let of_nodes = of_nodes.flat_map(|term| items(term, "matchExpressions")).map(|one| &one["key"]);
    let others = of_nodes.chain(process.value.pointer("/spec/kafka/rack/topologyKey")).filter_map(Value::as_str);
    let selected = texts(process.pod.get("nodeSelector")).map(|(key, _)| key).chain(others);
    let (key, meant) = keys.chain(selected).find_map(|key| Some((key, meant(key)?)))?;
    let sentence = format!("Kubernetes gives nodes no label {}", quoted(key));
    Some(process.warns("anti-affinity", At::Pod("topologyKey"), sentence, format!("write `{meant}`")))
}

/// Finds copies of the data that must all be on one node.
fn together<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_pinned = allowed(process, HOST).is_some_and(|nodes| nodes.len() == 1);
    let is_wrong = is_pinned || required(process, "podAffinity").contains(&HOST);
    (is_wrong && process.replicas > 1 && keeps_data(process)).then(|| {
        let sentence = format!("all {} pods must run on one node, and fail with it", process.replicas);
        let at = At::Pod(if is_pinned { "nodeSelector" } else { "podAffinity" });
        process.warns("anti-affinity", at, sentence, "keep them apart with `podAntiAffinity`")
    })
}

/// Finds pods that should be in several zones, and may run in one.
fn one_zone(process: &Process, platform: &Platform) -> Option<Wrong> {
    let has_rack = process.get("broker.rack") == Some("{zone}") || process.value.pointer("/spec/kafka/rack").is_some();
    let is_spread = has_rack || constraints(process).any(|one| one["topologyKey"] == ZONE);
    let [zone] = allowed(process, ZONE).filter(|_| is_spread && process.replicas != 1)?[..] else { return None };
    // A pool for each zone is on purpose.
    let is_pool = |other: &Process| other.id != process.id && other.is_broker() == process.is_broker();
    let sentence = format!("the pods should be spread over zones, and may run only in {}", quoted(zone));
    (!platform.cluster(process).take(1000).any(is_pool))
        .then(|| ("nodeSelector", sentence, "allow three zones".to_owned()))
}

/// Of two zones, one has the majority of a quorum.
fn two_zones(process: &Process) -> Option<Wrong> {
    let is_quorum = process.is_controller() || process.program == Program::ZooKeeper;
    allowed(process, ZONE).filter(|zones| zones.len() == 2 && is_quorum && process.replicas > 2)?;
    Some((
        "affinity",
        "the members may run in two zones, and the quorum fails with one of them".to_owned(),
        "allow three zones".to_owned(),
    ))
}
