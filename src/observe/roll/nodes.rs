//! Turns an observation into the [`Platform`] that the roller judges.

use std::borrow::Cow;
use std::collections::BTreeSet;

use kube_verdict::pod::items;
use serde_json::Value;

use super::{hazards, partitions, quorums, state_topics};
use crate::model::component::zookeeper::CLIENT_PORT;
use crate::observe::dial::Attempt;
use crate::observe::health::kafka::{RUNNING, STATE};
use crate::observe::live::{Pod, Workload, uid};
use crate::observe::metrics::{IS_ACTIVE, IS_ZOOKEEPER_LEADER, RAFT_OFFSET, ZOOKEEPER_EPOCH, ZOOKEEPER_OFFSET};
use crate::observe::rollout::pods_of;
use crate::observe::{Fact, Observation, Reason, health, pod, recovery};
use crate::roller::{Node, Partitions, Platform, Process, Pulse, Quorum, Vote};

/// How far the clock of a Kubernetes node may be behind this machine's.
const CLOCK_MARGIN_SECONDS: i64 = 60;

/// A pod, or the template of one that is missing.
struct Seat<'o> {
    pod: Cow<'o, Value>,
    /// Null if the StatefulSet has been deleted without its pods.
    workload: &'o Value,
    is_settled: bool,
}

/// True for a chart's pod that is a server of ZooKeeper.
pub fn is_foreign_zookeeper(pod: &Value) -> bool {
    let is_server = |container: &Value| items(container, "ports").any(|port| port["containerPort"] == CLIENT_PORT);
    pod::component(pod).is_empty() && items(&pod["spec"], "containers").any(is_server)
}

/// True if a pod's own condition shows that it has been Ready for `minReadySeconds`, with a margin for the clock of its node.
///
/// The workload's count of available pods can be many minutes old: while pods lack a new volume, each sync of their StatefulSet
/// fails, and its controller backs off.
pub fn has_settled(workload: &Value, pod: &Value, now: i64) -> bool {
    pod::is_ready_longer_than(
        pod,
        workload["spec"]["minReadySeconds"].as_i64().unwrap_or(0) + CLOCK_MARGIN_SECONDS,
        now,
    )
}

fn seats(observation: &Observation) -> Vec<Seat<'_>> {
    let mut seats = Vec::new();
    for workload in observation.workloads() {
        let mut pods = pods_of(workload, &observation.pods);
        pods.retain(|pod| pod::is_server(pod));
        // Those that Kubernetes counts as available have been Ready for the longest time.
        let mut ready_since =
            Vec::from_iter(pods.iter().filter(|pod| pod::is_ready(pod)).map(|pod| pod::readiness_changed(pod)));
        ready_since.sort_unstable();
        let first_unsettled = ready_since.get(Workload(workload).available_replicas() as usize).copied();
        let is_settled = |pod: &Value| {
            let is_older = |first| pod::readiness_changed(pod).is_some_and(|since| Some(since) < first);
            first_unsettled.is_none_or(is_older) || has_settled(workload, pod, observation.time)
        };
        let mut pods = Vec::from_iter(pods.into_iter().map(Cow::Borrowed));
        let first_missing = if workload["kind"] == "StatefulSet" { 0 } else { pods.len() as u64 };
        for ordinal in first_missing..Workload(workload).wanted_replicas() {
            let name = format!("{}-{ordinal}", pod::name(workload));
            if pods.iter().all(|pod| pod::name(pod) != name) {
                let mut missing = workload["spec"]["template"].clone();
                missing["metadata"]["name"] = name.into();
                pods.push(Cow::Owned(missing));
            }
        }
        pods.sort_by_key(|pod| pod::ordinal(pod));
        seats.extend(pods.into_iter().map(|pod| Seat { is_settled: is_settled(&pod), pod, workload }));
    }
    let seated = BTreeSet::from_iter(seats.iter().map(|seat| pod::name(&seat.pod).to_owned()));
    let orphans = observation.servers().filter(|pod| super::is_node(pod) && !seated.contains(pod::name(pod)));
    seats.extend(orphans.map(|pod| Seat { pod: Cow::Borrowed(pod), workload: &Value::Null, is_settled: true }));
    seats
}

/// Derives the nodes from their own answers, then the leaders, then the partitions, and last what these say about silent nodes.
pub fn platform(observation: &Observation) -> Platform {
    let seats = seats(observation);
    let mut nodes = Vec::from_iter(seats.iter().map(|seat| node(observation, seat)));
    for (workload, hazard) in health::endangered(observation) {
        nodes.iter_mut().filter(|node| node.workload == workload).for_each(|node| node.hazards.push(hazard.clone()));
    }
    let readings = Vec::from_iter(seats.iter().map(|seat| observation.reading(&seat.pod)));
    let mut ids =
        Vec::from_iter(seats.iter().map(|seat| pod::node_id(&seat.pod).filter(|_| pod::is_kafka_node(&seat.pod))));
    quorums::add_kraft_votes(&mut nodes, &readings, &ids);
    nodes.extend(quorums::absent_members(observation, &nodes));
    ids.resize(nodes.len(), None);

    let mut platform =
        Platform { nodes, partitions: Partitions::Unasked, under_replicated: 0, lacks_controller: false };
    let brokers = partitions::Brokers { observation, platform: &platform };
    let partitions = brokers.partitions(&ids);
    let (fenced, has_controller) = (brokers.fenced(&partitions), platform.active_controller().is_seen());
    (platform.under_replicated, platform.partitions) = (brokers.under_replicated(), partitions);
    for (node, is_confirmed) in platform.nodes.iter_mut().zip(fenced) {
        let Process::Silent { is_fenced, .. } = &mut node.process else { continue };
        *is_fenced = is_confirmed;
        // A firewall can close a port too, so the controller has to agree if it can.
        let is_closed = observation.readings.get(&node.name).and_then(Fact::why) == Some(&Reason::Closed);
        if is_closed && node.is_out_of_order() && (is_confirmed || !node.is_broker || !has_controller) {
            node.process = Process::Down;
        }
    }
    for assignment in observation.assignments.known().into_iter().flatten() {
        let arriving = assignment.adding.iter().filter(|id| !assignment.in_sync.contains(id));
        let brokers = arriving.filter_map(|id| ids.iter().position(|known| *known == Some(*id)));
        brokers.for_each(|broker| platform.nodes[broker].adding_replicas += 1);
    }
    platform.lacks_controller = lacks_controller(&platform);
    platform
}

fn lacks_controller(platform: &Platform) -> bool {
    let mut candidates =
        platform.nodes.iter().filter(|node| node.quorum == Some(Quorum::Kraft) || node.uses_zookeeper).peekable();
    let is_inactive = |node: &Node| {
        node.process == Process::Down || node.is_out_of_order() || node.vote().is_some() && !node.is_leader
    };
    // With ZooKeeper, a broker outside the platform can be the controller too.
    let mut in_sync = platform.listed().iter().flat_map(|partition| &partition.in_sync);
    candidates.peek().is_some() && candidates.all(is_inactive) && in_sync.all(|broker| *broker < platform.nodes.len())
}

fn node(observation: &Observation, Seat { pod, workload, is_settled }: &Seat) -> Node {
    let (quorum, count) = (quorums::of(pod), |series| observation.reading(pod)?.count(series));
    // The pods of cp-helm-charts name no component, and a pool may have only the role of a controller.
    let is_of_chart = pod::component(pod).is_empty() && workload["kind"] == "StatefulSet" && quorum.is_none();
    let only_controls = count(STATE).is_none() && count(IS_ACTIVE).is_some();
    let is_broker = is_of_chart || pod::component(pod) == "kafka" && !only_controls;
    let (disks, recovery) = (pod::disks(pod), recovery::of(observation, pod));
    let next_revision = Workload(workload).update_revision().unwrap_or_default();
    let revision = if uid(pod).is_empty() { next_revision } else { pod::label(pod, "controller-revision-hash") };
    Node {
        name: pod::name(pod).to_owned(),
        uid: uid(pod).to_owned(),
        workload: if workload.is_null() { pod::stem(pod) } else { pod::name(workload) }.to_owned(),
        revision: revision.to_owned(),
        next_revision: next_revision.to_owned(),
        is_broker,
        uses_zookeeper: is_of_chart || is_broker && pod::uses_zookeeper(pod),
        quorum,
        is_leader: count(IS_ACTIVE).or(count(IS_ZOOKEEPER_LEADER)) == Some(1),
        log_end: count(RAFT_OFFSET).or_else(|| Some(count(ZOOKEEPER_EPOCH)? << 32 | count(ZOOKEEPER_OFFSET)?)),
        process: process(observation, pod, is_broker || quorum.is_some()),
        pulse: pulse(observation, pod),
        is_cut_off: quorum.is_none() && is_cut_off(observation, pod),
        is_ready: Pod(pod).reports_ready(),
        may_close_budget: super::closes_budget(workload) && pod::is_kafka_node(pod) && has_opened_port(pod),
        is_settled: *is_settled,
        is_stopping: pod::is_stopping(pod),
        recovers_logs: recovery == Fact::Known(true),
        unknown_recovery: recovery.reason().map(str::to_owned),
        has_ephemeral_data: pod::has_started(pod) && disks.iter().any(|disk| disk.claim.is_none()),
        // A combined node keeps the metadata on its first disk.
        has_durable_metadata: is_broker && disks.first().is_some_and(|disk| disk.claim.is_some()),
        hazards: [hazards::in_claims(observation, pod), state_topics::hazards(observation, pod)].concat(),
        ..Node::default()
    }
}

fn has_opened_port(pod: &Value) -> bool {
    Pod(pod).main_container().is_some_and(|one| one.has_passed_startup_probe())
}

fn pulse(observation: &Observation, pod: &Value) -> Pulse {
    let entry = observation.interiors.get(pod::name(pod)).and_then(Fact::why);
    if observation.dials.has_reached(pod) {
        Pulse::Beats
    } else if observation.is_late(pod) && observation.frozen.contains(pod::name(pod)) {
        Pulse::Flat
    } else if entry.is_some_and(|reason| !reason.is_ruled_out()) && !Pod(pod).reports_ready() {
        Pulse::Lost
    } else {
        Pulse::Unmeasured
    }
}

fn is_cut_off(observation: &Observation, broker: &Value) -> bool {
    let dialled = observation.servers().filter_map(|other| Some((other, observation.dials.get(broker, other)?)));
    let of_voters = dialled.filter(|(other, attempt)| !attempt.ports.is_empty() && quorums::of(other).is_some());
    let attempts = Vec::from_iter(of_voters.map(|(_, attempt)| attempt));
    !attempts.is_empty() && !attempts.into_iter().any(Attempt::has_succeeded)
}

fn process(observation: &Observation, pod: &Value, has_role: bool) -> Process {
    let is_ready = Pod(pod).reports_ready();
    let without_jolokia = || Process::Unasked(format!("{} has no Jolokia", pod::name(pod)));
    match observation.readings.get(pod::name(pod)) {
        _ if !is_ready && !pod::is_running(pod) => Process::Down,
        Some(Fact::Known(reading)) if has_role => match reading.count(IS_ZOOKEEPER_LEADER) {
            Some(_) => {
                let vote = if reading.count(ZOOKEEPER_OFFSET).is_some() { Vote::CaughtUp } else { Vote::Leaderless };
                Process::Answers { serves_partitions: false, vote }
            }
            // An exporter with the user's own rules has answered.
            None if is_ready && reading.count(STATE).or(reading.count(IS_ACTIVE)).is_none() => without_jolokia(),
            None => Process::Answers { serves_partitions: reading.count(STATE) == Some(RUNNING), vote: Vote::None },
        },
        // The ZooKeeper of cp-helm-charts has neither a probe nor a hook to fall back on.
        Some(Fact::Unknown(Reason::Forbidden(reason))) if !is_foreign_zookeeper(pod) => {
            Process::Unasked(reason.clone())
        }
        Some(Fact::Unknown(Reason::RuledOut(_))) => without_jolokia(),
        Some(Fact::Unknown(reason)) if has_role => {
            let has_timed_out = *reason == Reason::Late || observation.frozen.contains(pod::name(pod));
            Process::Silent { reason: reason.to_string(), has_timed_out, is_fenced: false }
        }
        _ => without_jolokia(),
    }
}
