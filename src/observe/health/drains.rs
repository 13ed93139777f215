//! What a node drain would meet: a disruption budget that is closed, or open although Kafka needs a pod, and a hook that gives up.

use serde_json::Value;

use super::{Findings, Kind, Problem, listed, rolls};
use crate::observe::source::span;
use crate::observe::{Observation, pod, roll};
use crate::roller::{Platform, Verdict, Waivers, may_stop};

/// Returns why Kafka needs a node. What its next pod would lack is no matter of a budget or a hook.
fn need(node: usize, platform: &Platform) -> Option<String> {
    match may_stop(&[node], platform, Waivers { hazard: &|_| true, ..Waivers::NONE }) {
        Verdict::Wait(reason) => Some(reason),
        _ => None,
    }
}

/// Judges the budgets of the nodes that have `closeBudget`.
pub fn judge(observation: &Observation, platform: &Platform, findings: &mut Findings) {
    let (budgets, namespace) = (roll::budgets(observation), &observation.namespace);
    // The roller waits for every stopping node, also for one that takes nothing from this budget's pods.
    let is_any_stopping = platform.nodes.iter().any(|node| node.has_role() && node.is_stopping);
    for budget in budgets.known().into_iter().flatten().filter(|budget| observation.owns(budget)) {
        let is_covered = |set: &&Value| {
            roll::closes_budget(set)
                && roll::covering(std::slice::from_ref(budget), &set["spec"]["template"]).next().is_some()
        };
        let sets = Vec::from_iter(observation.workloads().filter(is_covered).map(pod::name));
        let nodes = (0..platform.nodes.len()).filter(|node| sets.contains(&platform.nodes[*node].workload.as_str()));
        let (ready, unready): (Vec<usize>, Vec<usize>) = nodes.partition(|node| platform.nodes[*node].is_up());
        if unready.is_empty() && findings.problems.is_empty() {
            continue;
        }
        let (name, reason) = (pod::name(budget), ready.iter().find_map(|node| need(*node, platform)));
        let is_closed = budget["status"]["disruptionsAllowed"] == 0;
        let is_rolled = |node: &usize| {
            let mut pods = observation.servers().filter(|pod| pod::name(pod) == platform.nodes[*node].name);
            pods.all(|pod| rolls::is_rolled(observation, pod)) && observation.lock_holder().is_some()
        };
        let warning = match reason {
            // Each roll spends the budget.
            _ if !unready.is_empty() && unready.iter().all(is_rolled) => continue,
            _ if is_closed && !unready.is_empty() && !ready.is_empty() => {
                let names = Vec::from_iter(unready.iter().map(|node| platform.nodes[*node].name.clone()));
                let harm = reason.map(|reason| format!("; {reason}")).unwrap_or_default();
                Problem::new(Kind::DrainWaits, name, "this disruption budget is closed, so node drains wait")
                    .cause(&format!("not Ready: {}{harm}", listed(&names)))
                    .fix(
                        "It opens when these pods are Ready. To override it and risk an outage, delete the pod that the \
                         drain waits for, or drain with `--disable-eviction`.",
                    )
            }
            Some(reason) if !is_closed && !findings.problems.is_empty() && !is_any_stopping => {
                Problem::new(Kind::DrainUnguarded, name, "this disruption budget is open, but Kafka cannot spare a pod")
                    .cause(&reason)
                    .fix("Pause node drains and node upgrades until the platform is healthy.")
            }
            _ => continue,
        };
        findings.warning(warning.next(format!("kubectl describe -n {namespace} pdb {name}")));
    }
}

/// Returns the sentences about the end of a preStop hook that waits.
pub fn end_of_hook(observation: &Observation, server: &Value) -> Option<String> {
    let seconds = *observation.evidence.hook_seconds.get(pod::name(server))?;
    let (platform, when) = (roll::platform(observation), format!("Its hook gives up in {}", span(seconds)));
    let Some((node, reason)) = platform.find(pod::name(server)).and_then(|node| Some((node, need(node, &platform)?)))
    else {
        return Some(format!("{when}."));
    };
    let outage = match platform.nodes[node].is_broker {
        true => "writes with `acks=all` can fail",
        false => "the election of leaders can stop",
    };
    Some(format!("{when}, and then {outage} until it is back: {reason}."))
}
