//! Turns an observation into the [`Platform`] that the roller judges.

use std::borrow::Cow;

use kube_verdict::pod::items;
use serde_json::Value;

use super::{hazards, partitions};
use crate::model::component::zookeeper::CLIENT_PORT;
use crate::observe::health::kafka::{RECOVERY, RUNNING, STATE};
use crate::observe::limits::{CONTROLLER_LAG_RECORDS, CONTROLLER_LAG_SECONDS};
use crate::observe::live::{Pod, Workload, uid};
use crate::observe::metrics::{
    APPLY_LAG, IS_ACTIVE, IS_OBSERVER, IS_ZOOKEEPER_LEADER, Metrics, RAFT_OFFSET, ZOOKEEPER_OFFSET,
};
use crate::observe::read::{CLOSED, LATE, NO_AGENT, REFUSAL};
use crate::observe::rollout::pods_of;
use crate::observe::{Fact, Observation, cause, health, pod};
use crate::roller::{Node, Platform, Process, Quorum, Vote};

/// How far the clock of a Kubernetes node may be behind this machine's.
const CLOCK_MARGIN_SECONDS: i64 = 60;

/// A pod, or the template of one that is missing.
struct Seat<'o> {
    pod: Cow<'o, Value>,
    workload: &'o Value,
    is_settled: bool,
}

/// True for a chart's pod that is a server of ZooKeeper.
pub fn is_foreign_zookeeper(pod: &Value) -> bool {
    let is_server = |container: &Value| items(container, "ports").any(|port| port["containerPort"] == CLIENT_PORT);
    pod::component(pod).is_empty() && items(&pod["spec"], "containers").any(is_server)
}

/// True if all Ready pods have been so for `minReadySeconds`.
///
/// The workload's count can be many minutes old: while pods lack a new volume, each sync of their StatefulSet fails, and its
/// controller backs off. So the pods' own conditions count too, with a margin because they come from other clocks.
fn is_settled(workload: &Value, pods: &[&Value], now: i64) -> bool {
    let ready = Vec::from_iter(pods.iter().filter(|pod| pod::is_ready(pod)));
    let least_seconds = workload["spec"]["minReadySeconds"].as_i64().unwrap_or(0) + CLOCK_MARGIN_SECONDS;
    Workload(workload).available_replicas() >= ready.len() as u64
        || ready.iter().all(|pod| pod::is_ready_longer_than(pod, least_seconds, now))
}

fn seats(observation: &Observation) -> Vec<Seat<'_>> {
    let mut seats = Vec::new();
    for workload in observation.workloads() {
        let mut pods = pods_of(workload, &observation.pods);
        pods.retain(|pod| pod::is_server(pod));
        let is_settled = is_settled(workload, &pods, observation.time);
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
        seats.extend(pods.into_iter().map(|pod| Seat { pod, workload, is_settled }));
    }
    seats
}

pub fn platform(observation: &Observation) -> Platform {
    let seats = seats(observation);
    let mut nodes = Vec::from_iter(seats.iter().map(|seat| node(observation, seat)));
    for (workload, hazard) in health::endangered(observation) {
        nodes.iter_mut().filter(|node| node.workload == workload).for_each(|node| node.hazards.push(hazard.clone()));
    }
    let readings = Vec::from_iter(seats.iter().map(|seat| observation.reading(&seat.pod)));
    add_kraft_votes(&mut nodes, &readings);

    let may_control =
        |(node, seat): &(&Node, &Seat)| node.quorum == Some(Quorum::Kraft) || pod::uses_zookeeper(&seat.pod);
    let controllers = Vec::from_iter(nodes.iter().zip(&seats).filter(may_control).map(|(node, _)| node));
    let is_inactive = |node: &&Node| !node.is_leader && matches!(node.process, Process::Down | Process::Answers { .. });
    let lacks_controller = !controllers.is_empty()
        && controllers.iter().all(is_inactive)
        && !nodes.iter().any(|node| node.is_broker && node.is_unasked());

    let brokers = partitions::Brokers { nodes: &nodes, readings: &readings };
    let ids = Vec::from_iter(seats.iter().map(|seat| pod::node_id(&seat.pod)));
    let (partitions, under_replicated) =
        (brokers.partitions(&ids, &observation.assignments), brokers.under_replicated());
    let (fenced, has_controller) = (brokers.fenced(&partitions), brokers.controller().is_some());
    for (node, is_confirmed) in nodes.iter_mut().zip(fenced) {
        let Process::Silent { reason, is_fenced, .. } = &mut node.process else { continue };
        *is_fenced = is_confirmed;
        // A firewall can close a port too, so the controller has to agree if it can.
        if reason == CLOSED && !node.is_ready && (is_confirmed || !node.is_broker || !has_controller) {
            node.process = Process::Down;
        }
    }
    Platform { nodes, partitions, under_replicated, lacks_controller }
}

fn node(observation: &Observation, Seat { pod, workload, is_settled }: &Seat) -> Node {
    let count = |series| observation.reading(pod)?.count(series);
    let is_zookeeper = pod::component(pod) == "zookeeper" || is_foreign_zookeeper(pod);
    // The pods of cp-helm-charts name no component, and a pool may have only the role of a controller.
    let is_of_chart = pod::component(pod).is_empty() && workload["kind"] == "StatefulSet" && !is_zookeeper;
    let only_controls = count(STATE).is_none() && count(IS_ACTIVE).is_some();
    let is_broker = is_of_chart || pod::component(pod) == "kafka" && !only_controls;
    let quorum = if is_zookeeper { Some(Quorum::ZooKeeper) } else { pod::is_controller(pod).then_some(Quorum::Kraft) };
    let is_ready = Pod(pod).reports_ready();
    let logs_recovery = || cause::recovers_logs(pod, &observation.evidence, observation.time);
    Node {
        name: pod::name(pod).to_owned(),
        uid: uid(pod).to_owned(),
        workload: pod::name(workload).to_owned(),
        is_broker,
        quorum,
        is_leader: count(IS_ACTIVE).or(count(IS_ZOOKEEPER_LEADER)) == Some(1),
        process: process(observation, pod, is_broker || quorum.is_some()),
        is_ready,
        is_settled: *is_settled,
        is_stopping: pod::is_stopping(pod),
        recovers_logs: count(STATE).map_or_else(
            || !is_ready && logs_recovery(),
            |state| state == RECOVERY || state < RUNNING && logs_recovery(),
        ),
        has_ephemeral_data: pod::has_started(pod) && pod::disks(pod).iter().any(|disk| disk.claim.is_none()),
        hazards: hazards::in_claims(observation, pod),
    }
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
        Some(Fact::Unknown(reason)) if reason.starts_with(REFUSAL) && !is_foreign_zookeeper(pod) => {
            Process::Unasked(reason.clone())
        }
        Some(Fact::Unknown(reason)) if has_role && reason != NO_AGENT => {
            let has_timed_out = reason == LATE || observation.frozen.contains(pod::name(pod));
            Process::Silent { reason: reason.clone(), has_timed_out, is_fenced: false }
        }
        _ => without_jolokia(),
    }
}

fn add_kraft_votes(nodes: &mut [Node], readings: &[Option<&Metrics>]) {
    let is_member = |node: &Node| node.quorum == Some(Quorum::Kraft);
    let leaders = nodes.iter().zip(readings).filter(|(node, _)| is_member(node) && node.is_leader);
    let leader_offset = leaders.filter_map(|(_, reading)| Some((*reading)?.count(RAFT_OFFSET))).max();
    let may_lead_unseen = nodes
        .iter()
        .any(|node| is_member(node) && matches!(node.process, Process::Silent { .. } | Process::Unasked(_)));
    for (node, reading) in nodes.iter_mut().zip(readings).filter(|(node, _)| is_member(node)) {
        let (Process::Answers { vote, .. }, Some(reading)) = (&mut node.process, reading) else { continue };
        // Even an idle leader writes two records a second.
        let hears_nothing = reading.count(APPLY_LAG) > Some(CONTROLLER_LAG_SECONDS * 1000);
        let reach = reading.count(RAFT_OFFSET).map(|offset| offset + CONTROLLER_LAG_RECORDS);
        *vote = match leader_offset {
            _ if reading.count(IS_ACTIVE).is_none() => Vote::None,
            _ if reading.count(IS_OBSERVER) == Some(1) => Vote::Observer,
            Some(offset) if reach >= offset => Vote::CaughtUp,
            None if hears_nothing || !may_lead_unseen => Vote::Leaderless,
            _ => Vote::Behind,
        };
    }
}
