//! The decision about `cpgen restart`: which pods stop, and what speaks against it.

use std::collections::BTreeSet;

use serde_json::Value;

use super::checks::StoppingPod;
use super::interference::{Effect, deletion};
use super::rolling::{Targets, hazard_objection};
use super::{Checks, Decision, Inputs, PodSet, Standing, Step};
use crate::apply::look::inventory::{Inventory, Ownership};
use crate::apply::look::{Snapshot, absence};
use crate::apply::{Error, Result, listed};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::manifest::Object;
use crate::observe::{self, pod, roll};
use crate::overview::referenced;
use crate::plan::{Transition, of_id};

/// `word` names a component, a workload or a pod. Without it, all pods restart.
pub fn decide(word: Option<&str>, standing: &Standing, inputs: Inputs) -> Result<Decision> {
    let snapshot = inputs.snapshot;
    let observation = snapshot.health.as_deref().ok_or_else(|| absence(snapshot))?;
    let (health, pods) = (observe::diagnose(observation), roll::chosen(observation, word));
    if pods.is_empty() {
        let components: BTreeSet<&str> = roll::chosen(observation, None).into_iter().map(pod::component).collect();
        let (word, components) = (word.unwrap_or("any component"), listed(&Vec::from_iter(components)));
        return Err(Error::Usage(format!("no pod of {word} runs; name a pod, or one of: {components}")));
    }
    let mut decision = Decision { heading: vec![health.summary()], ..Decision::empty(standing) };
    if health.advises_against_restart() {
        let text = "the platform is not healthy, and a restart can make that worse; if you accept, brokers and controllers still wait for the ISRs and the quorum";
        decision.objections.push(Objection::new(RiskName::UNHEALTHY, text));
    }

    let workloads =
        BTreeSet::from_iter(pods.iter().filter_map(|pod| roll::workload_of(observation, pod)).map(ObjectRef::of));
    let endangered =
        health.findings.endangered.iter().filter(|(name, _)| workloads.iter().any(|one| one.name == *name));
    decision.objections.extend(endangered.map(|(_, hazard)| hazard_objection(hazard)));
    let (checks, losses) = losses(&workloads, &pods, &standing.ownership, snapshot);
    decision.objections.extend(losses);

    decision.description.push(format!("  restart: {}", listed(&Vec::from_iter(pods.iter().map(|pod| pod::name(pod))))));
    let has_one_broker = roll::chosen(observation, Some("kafka")).len() == 1;
    let is_alone = |pod: &&&Value| match pod::component(pod) {
        "kafka" => has_one_broker,
        _ => roll::workload_of(observation, pod).is_some_and(|set| set["spec"]["replicas"] == 1),
    };
    let single: Vec<&str> = pods.iter().filter(is_alone).map(|pod| pod::name(pod)).collect();
    if !single.is_empty() {
        let line =
            format!("  clients will see an outage, because these pods have no second replica: {}", listed(&single));
        decision.description.push(line);
    }
    let steps = vec![Step::Roll { targets: Targets::Pods(pods.into_iter().cloned().collect()), job: None }];
    Ok(Decision { checks, steps, question: Some("Go on?".to_owned()), ..decision })
}

/// Returns the checks for these pods of these workloads, and what `cpgen diff` finds erased by a change that restarts them.
pub fn losses(
    workloads: &BTreeSet<ObjectRef>,
    pods: &[&Value],
    ownership: &Ownership,
    snapshot: &Snapshot,
) -> (Checks, Vec<Objection>) {
    let inventory = Inventory::new(snapshot, &Ownership { trusts_labels: true, ..ownership.clone() }, &[]);
    let restarts = |object: &Value| workloads.contains(&ObjectRef::of(object));
    let manifest = |live: &Value| {
        let mut value = live.clone();
        if restarts(live) {
            value["spec"]["template"]["metadata"]["annotations"]["restart"] = "now".into();
        }
        Object { template: format!("{}/", pod::component(live)), value }
    };
    let live: Vec<&Value> = inventory
        .labelled()
        .filter(|object| !restarts(object))
        .chain(snapshot.workloads().filter(|one| restarts(one)))
        .collect();
    let changed: Vec<Object> = live.iter().map(|object| manifest(object)).collect();
    let diff = Transition::new(live.into_iter().cloned(), &changed, &snapshot.namespace, snapshot.minor).diff;
    let erased = diff.risks.iter().filter(|risk| RiskName::ONLY_COPY == *risk.rule);
    let objections =
        erased.map(|risk| Objection::about(RiskName::ONLY_COPY, &of_id(&risk.object).to_string(), &risk.sentence));

    // A restart creates nothing, so the platform's own ConfigMaps have to exist too.
    let restarted: Vec<Object> = changed.iter().filter(|object| restarts(&object.value)).cloned().collect();
    let external = Vec::from_iter(referenced(&restarted));
    let stopping = restarted.iter().flat_map(|workload| StoppingPod::all(&workload.value, Some(workload), &external));
    let stopping = stopping.filter(|stopping| pods.iter().any(|pod| stopping.is(pod))).collect();
    let sets = snapshot.workloads().filter(|live| restarts(live)).map(|live| PodSet::restarted(live, snapshot));
    let mut checks = Checks::before_stopping(stopping, &diff);
    checks.pod_sets.push(sets.collect());
    (checks, objections.collect())
}

pub fn effects(word: Option<&str>, snapshot: &Snapshot) -> BTreeSet<Effect> {
    snapshot.health.iter().flat_map(|observation| roll::chosen(observation, word)).map(deletion).collect()
}
