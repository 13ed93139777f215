//! Which step fails between a node and its own listeners, or another node: the name lookup, the connection, or the answer.

use std::collections::BTreeMap;

use kube_verdict::admission::selected;
use kube_verdict::source::counted;
use serde_json::Value;

use super::network::closing;
use super::workloads::logs;
use super::{Findings, Kind, Problem, listed, rolls};
use crate::observe::dial::{Attempt, Failure, Sockets};
use crate::observe::live::Pod;
use crate::observe::read::surroundings::{POLICY, Surroundings};
use crate::observe::{Observation, Reason, pod};

pub const SOURCE: &str = "test connections from the pods";

/// Iterates over what a pod has found of the pods that should answer. The tries of a pod without CPU time out whatever the network does.
fn attempts<'o>(observation: &'o Observation, from: &'o Value) -> impl Iterator<Item = (&'o Value, &'o Attempt)> {
    let targets = if observation.is_throttled(from) { &[] } else { &observation.pods[..] };
    let tried = targets.iter().filter_map(|to| Some((to, observation.dials.get(from, to)?)));
    tried.filter(|(to, _)| observation.serves(to))
}

/// Returns the first step that fails from a node to other nodes.
pub fn failing_step(observation: &Observation, from: &Value) -> Option<String> {
    failed_lookups(observation, from).or_else(|| failed_connections(observation, from, &|_, _| true))
}

fn failed_lookups(observation: &Observation, from: &Value) -> Option<String> {
    let failed = attempts(observation, from)
        .filter_map(|(to, attempt)| Some((pod::name(to).to_owned(), attempt.lookup.clone()?.err()?)));
    let (names, errors): (Vec<String>, Vec<String>) = failed.unzip();
    Some(format!("the name lookup of {} fails: {}", listed(&names), errors.first()?))
}

fn failed_connections(observation: &Observation, from: &Value, counts: &dyn Fn(&Value, u64) -> bool) -> Option<String> {
    let mut targets: BTreeMap<(u64, &Failure), Vec<String>> = BTreeMap::new();
    for (to, attempt) in attempts(observation, from).filter(|(to, _)| pod::name(to) != pod::name(from)) {
        for (&port, result) in &attempt.ports {
            if let Err(failure) = result
                && attempt.needed.contains(&port)
                && counts(to, port)
            {
                targets.entry((port, failure)).or_default().push(pod::name(to).to_owned());
            }
        }
    }
    let steps =
        targets.iter().map(|((port, failure), pods)| failure.describe(&format!("port {port} of {}", listed(pods))));
    (!targets.is_empty()).then(|| Vec::from_iter(steps).join("; "))
}

pub fn judge(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    let dials = &observation.dials;
    let nodes = Vec::from_iter(observation.servers().filter(|pod| dials.has_dialled(pod)));
    // Without the headless Service, the names do not exist.
    if !findings.problems.iter().any(|problem| [Kind::ServiceMissing, Kind::ServiceBroken].contains(&problem.kind)) {
        nodes.iter().for_each(|node| lookups(observation, around, node, &nodes, findings));
    }
    for node in observation.servers().filter(|pod| observation.serves(pod) && pod::is_kafka_node(pod)) {
        match dials.get(node, node) {
            Some(attempt) => listeners(observation, around, node, attempt, findings),
            None if dials.has_failed_to_reach(node) => {
                findings.miss(
                    "some listeners",
                    &Reason::Failed("other brokers do not reach them; `--all-disks` enters all brokers".to_owned()),
                );
            }
            None => {}
        }
    }
    let works_locally =
        |to: &Value, port| !matches!(dials.get(to, to).and_then(|local| local.ports.get(&port)), Some(Err(_)));
    let mut cut_off = Vec::from_iter(
        nodes.iter().filter_map(|node| Some((*node, failed_connections(observation, node, &works_locally)?))),
    );
    // If one node is cut off in both directions, the others miss only that one.
    cut_off.sort_by_key(|(node, _)| {
        attempts(observation, node).filter(|(_, attempt)| attempt.ports.values().all(Result::is_ok)).count()
    });
    for (node, cause) in cut_off {
        findings.problem(unreachable_peers(observation, around, node).cause(&cause));
    }
}

fn lookups(observation: &Observation, around: &Surroundings, node: &Value, nodes: &[&Value], findings: &mut Findings) {
    let Some(cause) = failed_lookups(observation, node) else { return };
    let resolves = |from: &Value| attempts(observation, from).any(|(_, attempt)| attempt.lookup == Some(Ok(())));
    let finding = Problem::new(Kind::Dns, pod::name(node), "cannot resolve names").cause(&cause);
    let finding = match closing(around.all(POLICY), node, "egress", ("dns", 53)) {
        Some(policies) => finding
            .fix(&format!(
                "NetworkPolicy {} has no rule for DNS. Let the pods reach port 53 of the cluster's DNS.",
                listed(&policies)
            ))
            .next(format!("kubectl describe -n {} networkpolicy {}", observation.namespace, policies.join(" "))),
        None if !resolves(node) && nodes.iter().any(|other| resolves(other)) => {
            let fix = "Other pods resolve names, so look at the network of this pod and of its Kubernetes node. A restart gives the pod a new network.";
            rolls::with_restart(observation, node, finding.fix(fix))
        }
        None => finding
            .fix("Clients and replicas cannot open new connections. Look at the cluster's DNS.")
            .next("kubectl get pods -n kube-system -o wide"),
    };
    // A resolver remembers for a while that the name of a new pod did not exist.
    findings.add(!resolves(node), finding);
}

fn listeners(
    observation: &Observation,
    around: &Surroundings,
    node: &Value,
    attempt: &Attempt,
    findings: &mut Findings,
) {
    for (port, result) in &attempt.ports {
        let Err(failure) = result else { continue };
        let sockets = observation.dials.sockets(node, *port);
        let waiting = sockets.as_ref().and_then(|sockets| sockets.waiting);
        let problem = |kind, text: String| {
            Problem::new(kind, pod::name(node), text).next(logs(observation, node, pod::component(node), false))
        };
        if matches!(failure, Failure::Refused(_)) && waiting.is_none() {
            // A broker that starts opens its ports last.
            if pod::is_ready(node) {
                let closed = problem(Kind::ListenerClosed, format!("Ready, but nothing listens on port {port}"));
                findings.problem(closed.fix("Its log says why. A dynamic `listeners` overrides the values."));
            }
            continue;
        }
        let fix = match (failure, waiting) {
            _ if observation.is_throttled(node) => rolls::MORE_CPU,
            (Failure::Closed, _) => {
                "Kafka does this above `max.connections.per.ip`, and so does a proxy without its server."
            }
            (_, Some(1..)) => {
                "Kafka accepts no connection above `max.connections` or its rate limit. Let the client with the most connections close them, or raise the limit."
            }
            (Failure::NoAnswer, _) => "Kafka's threads are busy or blocked. Look at its log, its CPU and its disk.",
            _ => "The connection does not reach Kafka. Look at the firewall rules of this pod, and at its sidecars.",
        };
        let mut facts = vec![failure.describe(&format!("port {port}"))];
        facts.extend(observation.is_throttled(node).then(|| rolls::THROTTLED.to_owned()));
        facts.extend(sockets.map(|sockets| connections(observation, &sockets)));
        facts.extend(dynamic_limits(around, node));
        let silent = problem(Kind::ListenerSilent, format!("port {port} serves no new connection"));
        // Clients have other addresses than the broker.
        findings.add(*failure != Failure::Closed, silent.cause(&facts.join("; ")).fix(fix));
    }
}

fn connections(observation: &Observation, Sockets { waiting, open }: &Sockets) -> String {
    let mut text = format!("it has {}", counted(open.values().sum::<u64>(), "connection"));
    if let Some((address, count)) = open.iter().max_by_key(|(_, count)| **count) {
        let address = address.to_string();
        let client = observation.servers().find(|pod| Pod(pod).ip() == address).map_or(&*address, pod::name);
        text.push_str(&format!(", {count} of them from {client}"));
    }
    if let Some(waiting @ 1..) = waiting {
        text.push_str(&format!(", and has not accepted {waiting}"));
    }
    text
}

fn dynamic_limits(around: &Surroundings, node: &Value) -> Vec<String> {
    let found = around
        .inspections
        .values()
        .filter_map(|inspection| inspection.known())
        .flat_map(|inspection| &inspection.found);
    let limits = found.filter(|found| found.r#type == "broker" && found.text.contains("max.connection"));
    let of_node = limits.filter(|found| found.name == "*" || found.name.parse().ok() == pod::node_id(node));
    of_node.map(|found| format!("the watcher has found {}", found.text)).collect()
}

fn unreachable_peers(observation: &Observation, around: &Surroundings, node: &Value) -> Problem {
    let applies = |policy: &&Value| {
        !observation.owns(policy)
            && attempts(observation, node)
                .map(|(to, _)| to)
                .chain([node])
                .any(|pod| selected(&policy["spec"]["podSelector"], &pod["metadata"]["labels"]))
    };
    let policies = Vec::from_iter(around.all(POLICY).iter().filter(applies).map(|policy| pod::name(policy).to_owned()));
    let mut results = attempts(observation, node).flat_map(|(_, attempt)| attempt.ports.values());
    let drops_large_packets = results.any(|result| *result == Err(Failure::DropsLargePackets));
    let fix = match drops_large_packets {
        true => {
            "The network drops large packets. Compare the MTU of these pods with that of their Kubernetes nodes and of the network between them."
        }
        false => "Look at the network between these pods: firewalls, sidecars, and the CNI of their Kubernetes nodes.",
    };
    let problem = Problem::new(Kind::PeerUnreachable, pod::name(node), "cannot reach other nodes").fix(fix);
    if policies.is_empty() || drops_large_packets {
        return problem.next(format!("kubectl get pods -n {} -o wide", observation.namespace));
    }
    problem.also(&format!("NetworkPolicy {} applies to them.", listed(&policies))).next(format!(
        "kubectl describe -n {} networkpolicy {}",
        observation.namespace,
        policies.join(" ")
    ))
}
