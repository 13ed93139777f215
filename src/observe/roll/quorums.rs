//! The members of the quorums, and what each says about its leader.

use serde_json::Value;

use super::is_foreign_zookeeper;
use crate::observe::limits::{CONTROLLER_LAG_RECORDS, CONTROLLER_LAG_SECONDS};
use crate::observe::metrics::{APPLY_LAG, IS_ACTIVE, Metrics, RAFT_LEADER, RAFT_OFFSET, RAFT_STATE};
use crate::observe::read::surroundings::SERVICE;
use crate::observe::{Observation, pod};
use crate::roller::{Node, Process, Pulse, Quorum, Vote};

/// Even an idle leader writes two records a second. A voter that is cut off goes on calling itself a follower, so only the age of
/// its last record shows that it hears nothing.
const FRESH_MILLIS: u64 = 5000;
const COMMITTED_OFFSET: &str = "kafka_controller_kafkacontroller_lastcommittedrecordoffset";
const APPLIED_OFFSET: &str = "kafka_controller_kafkacontroller_lastappliedrecordoffset";

/// Returns the quorum in which a pod is a member.
pub fn of(pod: &Value) -> Option<Quorum> {
    let is_zookeeper = pod::component(pod) == "zookeeper" || is_foreign_zookeeper(pod);
    if is_zookeeper { Some(Quorum::ZooKeeper) } else { pod::is_controller(pod).then_some(Quorum::Kraft) }
}

/// Returns a node for each member that the servers are configured with, and that has no place in a workload.
pub(super) fn absent_members(observation: &Observation, nodes: &[Node]) -> Vec<Node> {
    let mut absent = Vec::new();
    for (quorum, component, configured) in
        [(Quorum::Kraft, "kraft", observation.voters), (Quorum::ZooKeeper, "zookeeper", observation.ensemble)]
    {
        let present = nodes.iter().filter(|node| node.quorum == Some(quorum)).count();
        // The Service outlasts a deleted StatefulSet. An external quorum has neither.
        let services = observation.surroundings.iter().flat_map(|around| around.all(SERVICE));
        let mut objects = observation.workloads().chain(services.filter(|service| observation.owns(service)));
        if present > 0 || objects.any(|object| pod::component(object) == component) {
            let member = Node { name: "a voter without a pod".to_owned(), quorum: Some(quorum), ..Node::default() };
            absent.extend(std::iter::repeat_n(member, configured.unwrap_or(1).saturating_sub(present)));
        }
    }
    absent
}

fn is_fresh(reading: &Metrics) -> bool {
    reading.count(APPLY_LAG).is_some_and(|age| age <= FRESH_MILLIS)
}

fn state(reading: &Metrics) -> Option<&str> {
    Some(reading.samples(RAFT_STATE).first()?.label("state"))
}

/// False if a controller says that it has no leader, or another one than the node with this id.
fn may_follow(reading: &Metrics, leader: Option<u64>) -> bool {
    let named = reading.samples(RAFT_LEADER).first().map(|sample| sample.value);
    state(reading).is_none_or(|state| state == "follower")
        && named.zip(leader).is_none_or(|(named, id)| named == id as f64)
}

/// Finds the leader that most controllers name, and the vote of each. `readings` and `ids` are by the index of the node.
pub(super) fn add_kraft_votes(nodes: &mut [Node], readings: &[Option<&Metrics>], ids: &[Option<u64>]) {
    let members = Vec::from_iter((0..nodes.len()).filter(|index| nodes[*index].quorum == Some(Quorum::Kraft)));
    let offset = |index: usize| readings[index]?.count(RAFT_OFFSET);
    // A leader that answers names itself.
    let own_id = |index: usize| readings[index]?.count(RAFT_LEADER);
    let id = |leader: usize| own_id(leader).or(ids[leader]);
    let followers = |leader: usize| {
        let others = members.iter().filter(|index| !nodes[**index].is_leader).filter_map(|index| readings[*index]);
        others.filter(|reading| may_follow(reading, id(leader))).count()
    };
    let is_unseen = |index: usize| matches!(nodes[index].process, Process::Silent { .. } | Process::Unasked(_));
    let candidates =
        members.iter().copied().filter(|index| nodes[*index].is_leader || is_unseen(*index) && followers(*index) > 0);
    let leader = candidates.max_by_key(|index| {
        (readings[*index].is_some_and(commits), followers(*index), nodes[*index].is_leader, offset(*index))
    });
    let is_leader_alive = leader.is_some_and(|leader| nodes[leader].pulse == Pulse::Beats);
    for &index in &members {
        let node = &mut nodes[index];
        node.is_leader = leader == Some(index);
        let (Process::Answers { vote, .. }, Some(reading)) = (&mut node.process, readings[index]) else { continue };
        node.commits = node.is_leader && commits(reading);
        *vote = match leader {
            _ if reading.count(IS_ACTIVE).is_none() => Vote::None,
            _ if state(reading) == Some("observer") => Vote::Observer,
            _ if node.is_leader => Vote::CaughtUp,
            Some(leader) if may_follow(reading, id(leader)) => {
                vote_of_follower(reading, readings[leader], is_leader_alive)
            }
            // Somebody sends it records.
            _ if may_follow(reading, None) && is_fresh(reading) => Vote::Behind,
            _ => Vote::Leaderless,
        };
    }
}

/// An active controller applies a record as it writes it, and the commit follows when a majority has it.
fn commits(reading: &Metrics) -> bool {
    let offsets = reading.count(COMMITTED_OFFSET).zip(reading.count(APPLIED_OFFSET));
    is_fresh(reading) && offsets.is_some_and(|(committed, applied)| committed + 1 >= applied)
}

fn vote_of_follower(follower: &Metrics, leader: Option<&Metrics>, is_leader_alive: bool) -> Vote {
    let (offset, age) = (follower.count(RAFT_OFFSET), follower.count(APPLY_LAG));
    // The nodes answer at different moments, so a follower that gets records may seem to lack some.
    let tolerance = if age > Some(FRESH_MILLIS) { 0 } else { CONTROLLER_LAG_RECORDS };
    match leader {
        Some(leader) if offset.map(|offset| offset + tolerance) >= leader.count(RAFT_OFFSET) => Vote::CaughtUp,
        None if is_fresh(follower) => Vote::CaughtUp,
        None if !is_leader_alive && age > Some(CONTROLLER_LAG_SECONDS * 1000) => Vote::Leaderless,
        // It has heard nothing since its start, and has the id of its leader from its disk.
        _ if follower.samples(APPLIED_OFFSET).iter().any(|applied| applied.value < 0.0) => Vote::Leaderless,
        _ => Vote::Behind,
    }
}
