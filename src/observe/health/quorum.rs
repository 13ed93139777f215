//! Who leads the controllers and ZooKeeper, and how far the others are behind.

use serde::Serialize;
use serde_json::Value;

use super::{Findings, Kind, Problem, listed};
use crate::observe::limits::CONTROLLER_LAG_SECONDS;
use crate::observe::metrics::{APPLY_LAG, IS_ACTIVE, IS_ZOOKEEPER_LEADER, RAFT_OFFSET, ZOOKEEPER_OFFSET};
use crate::observe::read::POD;
use crate::observe::rollout::pods_of;
use crate::observe::{Fact, Observation, pod};

#[derive(Debug, Serialize)]
pub struct Quorum {
    /// The pod that leads.
    pub leader: Option<String>,
    /// The members that run.
    pub running: usize,
    pub members: usize,
    /// The number of records that the slowest member is behind the leader. `None` if the leader's metadata is in ZooKeeper.
    pub lag: Option<u64>,
}

/// One kind of quorum.
struct Electorate {
    subject: &'static str,
    members: &'static str,
    is_member: fn(&Value) -> bool,
    is_leader: &'static str,
    offset: &'static str,
    /// False if one member is enough to lead.
    needs_majority: bool,
}

pub fn of_zookeeper(observation: &Observation, findings: &mut Findings) -> Option<Fact<Quorum>> {
    let ensemble = Electorate {
        subject: "ZooKeeper",
        members: "servers",
        is_member: |pod| pod::component(pod) == "zookeeper",
        is_leader: IS_ZOOKEEPER_LEADER,
        offset: ZOOKEEPER_OFFSET,
        needs_majority: true,
    };
    has_pods(observation, ensemble.is_member).then(|| elect(observation, &ensemble, 0, findings))
}

/// Returns the KRaft quorum, or the broker that is the controller of a cluster with ZooKeeper.
pub fn of_controllers(observation: &Observation, findings: &mut Findings) -> Option<Fact<Quorum>> {
    let kraft = Electorate {
        subject: "quorum",
        members: "controllers",
        is_member: pod::is_controller,
        is_leader: IS_ACTIVE,
        offset: RAFT_OFFSET,
        needs_majority: true,
    };
    // During a migration, either side may have the controller.
    let is_active = |pod: &Value| observation.reading(pod).and_then(|reading| reading.count(IS_ACTIVE)) == Some(1);
    let is_led_by_kraft = observation.servers().any(|pod| pod::is_controller(pod) && is_active(pod));
    if has_pods(observation, pod::uses_zookeeper) && !is_led_by_kraft {
        let is_member = pod::uses_zookeeper;
        let brokers =
            Electorate { subject: "controller", members: "brokers", is_member, needs_majority: false, ..kraft };
        return Some(elect(observation, &brokers, 0, findings));
    }
    for pod in observation.servers().filter(|pod| pod::is_controller(pod) && is_led_by_kraft) {
        let lag = observation.reading(pod).and_then(|reading| reading.count(APPLY_LAG));
        if let Some(lag) =
            lag.filter(|lag| *lag > CONTROLLER_LAG_SECONDS * 1000 && pod::is_ready(pod) && !is_active(pod))
        {
            // Without new records, as before metadata version 3.3, the age of the last one says nothing.
            let offset = |pod: &Value| observation.reading(pod).and_then(|reading| reading.count(RAFT_OFFSET));
            if observation.servers().filter(|pod| is_active(pod)).any(|leader| offset(leader) > offset(pod)) {
                let text = format!("{} s behind the leader of the quorum", lag / 1000);
                findings.problem(
                    Problem::new(Kind::ControllerBehind, pod::name(pod), text).runbook("KafkaControllerBehind"),
                );
            }
        }
    }
    has_pods(observation, pod::is_kafka_node)
        .then(|| elect(observation, &kraft, observation.voters.unwrap_or(0), findings))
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
pub(super) fn silence(observation: &Observation, pod: &Value) -> String {
    match observation.readings.get(pod::name(pod)) {
        Some(Fact::Unknown(reason)) => reason.clone(),
        Some(Fact::Known(_)) => "its exporter does not serve the metrics that cpgen's rules define".to_owned(),
        None => "its exporter is off".to_owned(),
    }
}

fn elect(
    observation: &Observation,
    electorate: &Electorate,
    configured: usize,
    findings: &mut Findings,
) -> Fact<Quorum> {
    if let Some(reason) = observation.unread.get(POD) {
        return Fact::Unknown(reason.clone());
    }
    let workloads = || observation.workloads().filter(|workload| (electorate.is_member)(template(workload)));
    // During a takeover, a workload has pods of the chart too.
    let is_taken_over = |pod: &Value| {
        pod::component(pod).is_empty()
            && workloads().any(|workload| !pods_of(workload, std::slice::from_ref(pod)).is_empty())
    };
    let pods: Vec<&Value> =
        observation.servers().filter(|pod| (electorate.is_member)(pod) || is_taken_over(pod)).collect();
    let replicas: u64 = workloads().filter_map(|workload| workload["spec"]["replicas"].as_u64()).sum();
    let members = pods.len().max(replicas as usize).max(configured);
    let count = |pod: &Value, series| observation.reading(pod)?.count(series);
    let (answering, silent): (Vec<&Value>, Vec<&Value>) =
        pods.iter().partition(|pod| count(pod, electorate.is_leader).is_some());
    let (unknown, down): (Vec<&Value>, Vec<&Value>) = silent.iter().partition(|pod| observation.is_up(pod));
    for pod in &unknown {
        findings.gap(pod::name(pod), &silence(observation, pod));
    }
    let leaders = answering.iter().filter(|pod| count(pod, electorate.is_leader) == Some(1));
    let leader = leaders.max_by_key(|pod| count(pod, electorate.offset));
    let running = answering.len() + unknown.len();
    let needed = if electorate.needs_majority { members / 2 + 1 } else { 1 };
    if let (None, Some(pod), true) = (leader, unknown.first(), running >= needed) {
        return Fact::Unknown(silence(observation, pod));
    }
    let lag = leader.and_then(|leader| {
        let slowest = answering.iter().filter_map(|pod| count(pod, electorate.offset)).min()?;
        Some(count(leader, electorate.offset)? - slowest)
    });
    let absent: Vec<String> = down.iter().map(|pod| pod::name(pod).to_owned()).collect();
    let are_running = format!("{running} of {members} {} run", electorate.members);
    if leader.is_none() {
        let problem =
            Problem::new(Kind::QuorumLost, electorate.subject, "no leader, so topics and leaders cannot change");
        let problem = match (running >= needed, absent.is_empty()) {
            (true, _) => problem.cause(&format!("{are_running}, but they have not elected a leader")),
            (false, true) => problem
                .cause(&format!("{are_running}, but the quorum needs {needed}; the others have no pod"))
                .fix("Apply the values again."),
            (false, false) => problem
                .cause(&format!("{are_running}, but the quorum needs {needed}; down: {}", listed(&absent)))
                .fix("Bring these pods back. Do not delete their PVCs, which hold the metadata."),
        };
        findings.problem(problem.runbook("KafkaNoController"));
    } else if pods.len().max(replicas as usize) < members {
        let problem = Problem::new(Kind::MissingPods, electorate.subject, are_running);
        findings.problem(
            problem
                .cause("the nodes are configured with more controllers than there are pods")
                .fix("Apply the values again.")
                .runbook("KafkaPodsMissing"),
        );
    }
    Fact::Known(Quorum { leader: leader.map(|pod| pod::name(pod).to_owned()), running, members, lag })
}
