//! The order of a roll. Each turn gets a fresh look at the platform, and does the first of these that applies.
//!
//! 1. Stop the pods that serve nothing, without waiting for each other. One whose process runs must have been so for [`IDLE`],
//!    because an election or a start looks the same for a moment.
//! 2. Wait for the replaced pods, until they are Ready and have rejoined the ISRs that they left.
//! 3. Stop the first pod for which [`may_stop`] says yes: those that are sick, then ZooKeeper, controllers, brokers and Kafka's
//!    clients, each with their leader last. After one healthy broker has come back, further brokers may join it in a batch.
//!
//! While a pod that served before this roll stays down, nothing stops, whatever is accepted. So a bad setting stops one pod.
//! A roll stores nothing: after a kill, the readiness probe stands in for step 2.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kube_verdict::source::counted;

use super::batch;
use super::platform::{Hazard, Node, Partitions, Platform, Process, Quorum, Vote};
use super::verdict::{Verdict, Waivers, may_stop};

const IDLE: Duration = Duration::from_secs(15);
/// The same for a pod that cannot be asked. The probe of a broker that serves can take 30 seconds to say so.
const UNREADY: Duration = Duration::from_secs(60);

/// What is left to do, in indexes of nodes.
#[derive(Clone, Debug, Default)]
pub struct Goal {
    /// The pods that have to stop, in the order that decides among equals.
    pub outdated: Vec<usize>,
    /// Those of them that Kubernetes could not replace before the others.
    pub deferred: BTreeSet<usize>,
    /// The pods that are new or on their way, and have to become Ready.
    pub renewed: Vec<usize>,
    /// The most brokers that stop together.
    pub batch: usize,
    /// True if a new pod must also have been Ready for `minReadySeconds`.
    pub needs_settling: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Turn {
    Stop(Vec<usize>),
    Wait(Pause),
    Risk(Vec<Hazard>),
    Complete,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Pause {
    pub reason: String,
    pub obstacle: Obstacle,
    /// The replaced pod that is not back yet.
    pub awaited: Option<usize>,
}

/// Which of the [`Waivers`] would end a pause.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Obstacle {
    /// The platform needs this pod.
    Need(usize),
    Unknown,
    /// None would.
    Firm,
}

#[derive(Default)]
pub struct Roll {
    /// The pods that served when they stopped and are not back yet, each with the partitions whose ISR it has left.
    away: BTreeMap<String, BTreeSet<String>>,
    stopped_uids: BTreeSet<String>,
    /// Since when running pods have served nothing, by UID.
    idle_since: BTreeMap<String, Duration>,
    /// The workloads of which a pod that served has been replaced.
    tried_workloads: BTreeSet<String>,
    pub batches: usize,
}

/// Servers come before those that depend on them.
fn rank(node: &Node) -> u8 {
    match (node.is_broker, node.quorum) {
        (false, Some(Quorum::ZooKeeper)) => 0,
        (false, Some(Quorum::Kraft)) => 1,
        (true, _) => 2,
        (false, None) => 3,
    }
}

impl Roll {
    pub fn has_stopped(&self, node: &Node) -> bool {
        self.stopped_uids.contains(&node.uid)
    }

    /// True if a further look may find that a running pod serves nothing.
    pub fn has_suspects(&self) -> bool {
        !self.idle_since.is_empty()
    }

    /// Notes that these pods of a [`Turn::Stop`] have been told to stop.
    pub fn note_stop(&mut self, pods: &[usize], platform: &Platform) {
        self.batches += 1;
        for pod in pods {
            let node = &platform.nodes[*pod];
            self.stopped_uids.insert(node.uid.clone());
            if node.has_role() && !platform.serves_nothing(node) {
                let left = platform.listed().iter().filter(|partition| partition.in_sync.contains(pod));
                self.away.insert(node.name.clone(), left.map(|partition| partition.name.clone()).collect());
                self.tried_workloads.insert(node.workload.clone());
            }
        }
    }

    pub fn turn(&mut self, platform: &Platform, goal: &Goal, waivers: Waivers, now: Duration) -> Turn {
        let node = |pod: &usize| &platform.nodes[*pod];
        let mut absences = Vec::new();
        for pod in &goal.renewed {
            match self.absence(*pod, platform, goal, waivers) {
                Some(pause) => absences.push((node(pod), pause)),
                None => drop(self.away.remove(&node(pod).name)),
            }
        }
        let candidates = goal.outdated.iter().copied().filter(|pod| !goal.deferred.contains(pod));
        let (idle, serving): (Vec<usize>, Vec<usize>) = candidates.partition(|pod| platform.serves_nothing(node(pod)));
        let since = |pod: &usize| (node(pod).uid.clone(), *self.idle_since.get(&node(pod).uid).unwrap_or(&now));
        self.idle_since = idle.iter().filter(|pod| node(pod).process != Process::Down).map(since).collect();

        let is_down = |node: &Node| node.process == Process::Down || self.has_stopped(node);
        if let Some((_, pause)) = absences.iter().find(|(node, _)| self.away.contains_key(&node.name) && is_down(node))
        {
            return Turn::Wait(pause.clone());
        }
        if let Some(turn) = self.repair(&idle, platform, waivers, now) {
            return turn;
        }
        let mut refusal = None;
        for pod in first_in_order(&serving, platform) {
            let blocks = |other: &Node| rank(other) <= rank(node(&pod)) || other.workload == node(&pod).workload;
            let absence = absences.iter().find(|(other, _)| blocks(other) && !(waivers.need)(node(&pod)));
            let turn = match (absence, may_stop(&[pod], platform, waivers)) {
                (Some((_, pause)), _) if pause.obstacle == Obstacle::Unknown => Turn::Wait(pause.clone()),
                (Some((_, pause)), _) => Turn::Wait(Pause { obstacle: Obstacle::Need(pod), ..pause.clone() }),
                (None, verdict) => match refused(pod, platform, verdict) {
                    Some(turn) => turn,
                    None if absences.is_empty() => {
                        return Turn::Stop(self.batch(pod, &serving, platform, goal, waivers));
                    }
                    None => return Turn::Stop(vec![pod]),
                },
            };
            refusal.get_or_insert(turn);
        }
        refusal.or(absences.into_iter().next().map(|(_, pause)| Turn::Wait(pause))).unwrap_or(Turn::Complete)
    }

    /// Returns the turn for the pods that serve nothing, if there are any.
    fn repair(&self, idle: &[usize], platform: &Platform, waivers: Waivers, now: Duration) -> Option<Turn> {
        let refusal = |pod: &usize| {
            let node = &platform.nodes[*pod];
            let least = if node.is_unasked() { UNREADY } else { IDLE };
            let is_recent = self.idle_since.get(&node.uid).is_some_and(|since| now < *since + least);
            let reason = format!("{} serves nothing, and goes first if that lasts", node.name);
            let doubt = is_recent.then_some(Turn::Wait(Pause { reason, obstacle: Obstacle::Firm, awaited: None }));
            refused(*pod, platform, may_stop(&[*pod], platform, waivers)).or(doubt)
        };
        let due = Vec::from_iter(idle.iter().copied().filter(|pod| refusal(pod).is_none()));
        if due.is_empty() { idle.iter().find_map(refusal) } else { Some(Turn::Stop(due)) }
    }

    fn batch(&self, first: usize, serving: &[usize], platform: &Platform, goal: &Goal, waivers: Waivers) -> Vec<usize> {
        // Each pool has settings of its own.
        let may_join = |pod: &usize| {
            let node = &platform.nodes[*pod];
            node.serves_partitions() && self.tried_workloads.contains(&node.workload)
        };
        if goal.batch < 2 || !may_join(&first) {
            return vec![first];
        }
        let is_voter = |pod: &usize| platform.nodes[*pod].quorum.is_some();
        let has_followers = serving.iter().any(|pod| is_voter(pod) && !platform.nodes[*pod].is_leader);
        let is_early_leader = |pod: &usize| platform.nodes[*pod].is_leader && has_followers;
        let candidates = serving.iter().copied().filter(|pod| may_join(pod) && !is_early_leader(pod)).collect();
        let strict = Waivers { hazard: waivers.hazard, ..Waivers::NONE };
        batch::grown(first, candidates, goal.batch, platform, &|pods| may_stop(pods, platform, strict) == Verdict::Yes)
    }

    /// Returns why a replaced pod is not back yet.
    fn absence(&self, pod: usize, platform: &Platform, goal: &Goal, waivers: Waivers) -> Option<Pause> {
        let node = &platform.nodes[pod];
        let pause = |reason: String, obstacle| Some(Pause { reason, obstacle, awaited: Some(pod) });
        let state = |text: &str| pause(format!("{} {text}", node.name), Obstacle::Firm);
        if self.has_stopped(node) {
            return state("is being replaced");
        }
        if node.is_stopping {
            return state("is stopping");
        }
        if !node.is_ready {
            return state("is not Ready");
        }
        if goal.needs_settling && !node.is_settled {
            return state("is Ready, and its workload waits for `minReadySeconds`");
        }
        let left = self.away.get(&node.name)?;
        let unknown = match &platform.partitions {
            Partitions::Unknown(reason) if node.is_broker => Some(reason.clone()),
            _ => node.silence(),
        };
        if let (Some(reason), false) = (unknown, waivers.unknown) {
            return pause(reason, Obstacle::Unknown);
        }
        let is_led = node.quorum.is_some_and(|quorum| platform.members(quorum).any(|member| member.is_leader));
        if platform.serves_nothing(node) || is_led && node.vote() == Some(Vote::Behind) {
            return state(if node.quorum.is_some() { "is not in the quorum" } else { "is Ready, but does not serve" });
        }
        let lacking = platform.listed().iter().filter(|partition| {
            partition.replicas.contains(&pod) && !partition.in_sync.contains(&pod) && left.contains(&partition.name)
        });
        match lacking.count() {
            0 => None,
            count => state(&format!("has not rejoined the ISR of {}", counted(count, "partition"))),
        }
    }
}

/// Returns the pods that may be next, the best first: the sick ones, and the healthy ones that come first in the order.
fn first_in_order(pods: &[usize], platform: &Platform) -> Vec<usize> {
    let mut out_of_sync = BTreeSet::<usize>::new();
    for partition in platform.listed() {
        out_of_sync.extend(partition.replicas.iter().filter(|replica| !partition.in_sync.contains(replica)));
    }
    let is_sick = |pod: &usize| {
        let node = &platform.nodes[*pod];
        !node.is_ready || node.has_timed_out() || node.vote() == Some(Vote::Behind) || out_of_sync.contains(pod)
    };
    let place = |pod: &usize| {
        let node = &platform.nodes[*pod];
        (rank(node), node.quorum.is_none(), node.is_leader)
    };
    let (mut sick, healthy): (Vec<usize>, Vec<usize>) = pods.iter().copied().partition(is_sick);
    sick.sort_by_key(place);
    let first_place = healthy.iter().map(place).min();
    sick.into_iter().chain(healthy.into_iter().filter(|pod| Some(place(pod)) == first_place)).collect()
}

/// Returns the turn for a verdict other than yes.
fn refused(pod: usize, platform: &Platform, verdict: Verdict) -> Option<Turn> {
    let (reason, obstacle) = match verdict {
        Verdict::Yes => return None,
        Verdict::Risk(hazards) => return Some(Turn::Risk(hazards)),
        Verdict::Wait(reason) if platform.nodes[pod].recovers_logs => {
            return Some(Turn::Wait(Pause { reason, obstacle: Obstacle::Firm, awaited: Some(pod) }));
        }
        Verdict::Wait(reason) => (reason, Obstacle::Need(pod)),
        Verdict::Unknown(reason) => (reason, Obstacle::Unknown),
    };
    Some(Turn::Wait(Pause { reason, obstacle, awaited: None }))
}
