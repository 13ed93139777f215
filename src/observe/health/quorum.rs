//! Who leads the controllers and ZooKeeper, and how far the others are behind.

use serde::Serialize;
use serde_json::Value;

use super::{Findings, Kind, Problem, Remedy, listed};
use crate::observe::limits::CONTROLLER_LAG_SECONDS;
use crate::observe::metrics::{APPLY_LAG, RAFT_OFFSET, ZOOKEEPER_OFFSET};
use crate::observe::read::POD;
use crate::observe::{Fact, Observation, Reason};
use crate::roller::Quorum::{Kraft, ZooKeeper};
use crate::roller::{Leadership, Node, Platform, Pulse, Vote};

#[derive(Debug, Serialize)]
pub struct QuorumState {
    /// The pod that leads.
    pub leader: Option<String>,
    /// The members that run.
    pub running: usize,
    pub members: usize,
    /// The number of records that the slowest member is behind the leader. `None` if the leader's metadata is in ZooKeeper.
    pub lag: Option<u64>,
}

/// The nodes that can lead, and how `cpgen status` calls them.
struct Electorate<'p> {
    subject: &'static str,
    noun: &'static str,
    members: Vec<&'p Node>,
    leadership: Leadership,
    /// So many members have to run.
    needed: usize,
}

fn count(observation: &Observation, node: &Node, series: &str) -> Option<u64> {
    observation.readings.get(&node.name)?.known()?.count(series)
}

pub fn of_zookeeper(
    observation: &Observation,
    platform: &Platform,
    findings: &mut Findings,
) -> Option<Fact<QuorumState>> {
    let ensemble = Electorate {
        subject: "ZooKeeper",
        noun: "servers",
        members: platform.members(ZooKeeper).collect(),
        leadership: platform.leadership(ZooKeeper),
        needed: platform.majority(ZooKeeper),
    };
    (!ensemble.members.is_empty()).then(|| describe(observation, platform, &ensemble, findings))
}

/// Returns the KRaft quorum, or the broker that is the controller of a cluster with ZooKeeper.
pub fn of_controllers(
    observation: &Observation,
    platform: &Platform,
    findings: &mut Findings,
) -> Option<Fact<QuorumState>> {
    let kraft = Electorate {
        subject: "quorum",
        noun: "controllers",
        members: platform.members(Kraft).collect(),
        leadership: platform.leadership(Kraft),
        needed: platform.majority(Kraft),
    };
    // During a migration, either side may have the controller.
    let members = Vec::from_iter(platform.nodes.iter().filter(|node| node.uses_zookeeper));
    if !members.is_empty() && !kraft.leadership.is_seen() {
        let leadership = platform.controller(ZooKeeper);
        let brokers = Electorate { subject: "controller", noun: "brokers", members, leadership, needed: 1 };
        return Some(describe(observation, platform, &brokers, findings));
    }
    let should_vote = |node: &Node| node.is_up() || node.may_close_budget && !node.is_stopping;
    for node in
        kraft.members.iter().filter(|node| kraft.leadership.is_seen() && should_vote(node) && node.is_out_of_quorum())
    {
        if let Some(lag) = count(observation, node, APPLY_LAG).filter(|lag| *lag > CONTROLLER_LAG_SECONDS * 1000) {
            let text = format!("{} s behind the leader of the quorum", lag / 1000);
            findings.problem(Problem::new(Kind::ControllerBehind, &node.name, text).runbook("KafkaControllerBehind"));
        }
    }
    let has_kafka = !kraft.members.is_empty() || platform.nodes.iter().any(|node| node.is_broker);
    has_kafka.then(|| describe(observation, platform, &kraft, findings))
}

/// Returns a workload's template as a pod.
pub(super) fn template(workload: &Value) -> &Value {
    &workload["spec"]["template"]
}

/// True if the platform has such pods, or a workload for them.
pub(super) fn has_pods(observation: &Observation, is_wanted: fn(&Value) -> bool) -> bool {
    observation.servers().chain(observation.workloads().map(template)).any(is_wanted)
}

/// Returns why a running pod has not reported a series.
pub(super) fn silence(observation: &Observation, pod: &str) -> Reason {
    match observation.readings.get(pod) {
        Some(Fact::Unknown(reason)) => reason.clone(),
        Some(Fact::Known(_)) => {
            Reason::RuledOut("its exporter does not serve the metrics that cpgen's rules define".to_owned())
        }
        None => Reason::RuledOut("its exporter is off".to_owned()),
    }
}

fn describe(
    observation: &Observation,
    platform: &Platform,
    electorate: &Electorate,
    findings: &mut Findings,
) -> Fact<QuorumState> {
    const EXTERNAL: &str = "it is outside the platform";
    if let Some(reason) = observation.unread.get(POD) {
        return Fact::Unknown(reason.clone());
    }
    let Electorate { subject, noun, members, leadership, needed } = electorate;
    let has_answered = |node: &Node| node.vote().is_some_and(|vote| vote != Vote::None || node.uses_zookeeper);
    let may_run = |node: &Node| node.pulse == Pulse::Beats || !observation.frozen.contains(&node.name);
    let (running, down): (Vec<&Node>, Vec<&Node>) =
        members.iter().partition(|node| has_answered(node) || node.is_up() && may_run(node));
    let unknown = Vec::from_iter(running.iter().filter(|node| !has_answered(node)));
    unknown.iter().for_each(|node| findings.gap(&node.name, &silence(observation, &node.name)));
    let are_running = format!("{} of {} {noun} run", running.len(), members.len());
    let leader = match (leadership, unknown.first()) {
        (Leadership::Claimed(leader) | Leadership::Witnessed(Some(leader)), _) => Some(&platform.nodes[*leader]),
        (Leadership::Lacking(_), _) => None,
        (Leadership::External, _) => {
            findings.skip(&format!("the {subject}"), EXTERNAL);
            return Fact::Unknown(Reason::RuledOut(EXTERNAL.to_owned()));
        }
        (_, Some(node)) => return Fact::Unknown(silence(observation, &node.name)),
        (Leadership::Unknown(reason) | Leadership::Unasked(reason), None) => {
            return findings.needed(subject, Fact::failed(reason));
        }
        (Leadership::Witnessed(None), None) => {
            return findings.needed(subject, Fact::failed("its leader does not answer"));
        }
    };
    if leader.is_none() {
        let has_pod = |name: &String| observation.servers().any(|pod| pod["metadata"]["name"] == *name);
        let absent = Vec::from_iter(down.iter().map(|node| node.name.clone()).filter(has_pod));
        let problem = Problem::new(Kind::QuorumLost, subject, "no leader, so topics and leaders cannot change");
        let problem = match (running.len() >= *needed, absent.is_empty()) {
            (true, _) => problem.cause(&format!("{are_running}, but they have not elected a leader")),
            (false, true) => problem
                .cause(&format!("{are_running}, but the quorum needs {needed}; the others have no pod"))
                .remedy(observation, Remedy::Reapply),
            (false, false) => problem
                .cause(&format!("{are_running}, but the quorum needs {needed}; down: {}", listed(&absent)))
                .fix("Bring these pods back. Do not delete their PVCs, which hold the metadata."),
        };
        findings.problem(problem.runbook("KafkaNoController"));
    } else if members.iter().any(|node| node.workload.is_empty()) {
        findings.problem(
            Problem::new(Kind::MissingPods, subject, are_running)
                .cause(&format!("the nodes are configured with more {noun} than there are pods"))
                .remedy(observation, Remedy::Reapply)
                .runbook("KafkaPodsMissing"),
        );
    }
    let offset = |node: &Node| count(observation, node, RAFT_OFFSET).or(count(observation, node, ZOOKEEPER_OFFSET));
    let slowest = running.iter().filter_map(|node| offset(node)).min();
    let lag = leader.and_then(offset).zip(slowest).map(|(newest, slowest)| newest.saturating_sub(slowest));
    Fact::Known(QuorumState {
        leader: leader.map(|node| node.name.clone()),
        running: running.len(),
        members: members.len(),
        lag,
    })
}
