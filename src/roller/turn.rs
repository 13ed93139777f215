//! The order of a roll. Each turn gets a fresh look at the platform, and does the first of these that applies.
//!
//! 1. Stop the pods that serve nothing, without waiting for each other. One whose process runs must have been so for [`IDLE`],
//!    because an election or a start looks the same for a moment.
//! 2. Replace a pod that an earlier change has broken.
//! 3. Wait for the replaced pods, until they are Ready and have rejoined their ISRs and their quorum. What ends that wait otherwise
//!    depends on the [`Blame`]: nothing if the change has broken the pod, an acceptance if that is unclear, and time if the pod was
//!    broken before. So a bad setting stops one pod.
//! 4. Stop the first pod for which [`may_stop`] says yes: those that are sick, then ZooKeeper, controllers, brokers and Kafka's
//!    clients, each with their leader last. After one healthy broker has come back, further brokers may join it in a batch.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::batch;
use super::comeback::{Blame, Shortfall, StoppedPod};
use super::platform::{Hazard, Node, Platform, Process, Pulse, Quorum, Vote};
use super::verdict::{Verdict, Waivers, may_stop};

const IDLE: Duration = Duration::from_secs(15);
/// The same for a pod that cannot be asked. The probe of a broker that serves can take 30 seconds to say so.
pub(super) const UNREADY: Duration = Duration::from_secs(60);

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
    /// True if the roll has made no progress for minutes.
    pub is_overdue: bool,
    /// True if the user can roll the change back.
    pub has_way_back: bool,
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
    /// This pod recovers its logs.
    Recovery(usize),
    /// None would, because the change has broken this pod.
    Broken(usize),
}

/// A replaced pod that is not back.
struct Absence<'p> {
    pod: usize,
    node: &'p Node,
    pause: Pause,
    blame: Blame,
}

#[derive(Clone, Default)]
pub struct Roll {
    /// The brokers and voters that this run or an earlier one has stopped, and that are not back yet, by name.
    pub(crate) away: BTreeMap<String, StoppedPod>,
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
            // The correction of a bad change has to bring back what the pod had before that change.
            if node.has_role() && self.blame(*pod, platform) != Blame::Change {
                self.away.insert(node.name.clone(), StoppedPod::new(*pod, platform));
            }
            if node.has_role() && !platform.serves_nothing(node) {
                self.tried_workloads.insert(node.workload.clone());
            }
        }
    }

    fn blame(&self, pod: usize, platform: &Platform) -> Blame {
        self.away.get(&platform.nodes[pod].name).map_or(Blame::Unclear, |stopped| stopped.blame(pod, platform))
    }

    /// True for a pod that a change has kept from becoming Ready, and whose correction must not wait for a controller.
    pub(crate) fn is_written_off(&self, node: &Node, platform: &Platform) -> bool {
        !node.is_ready
            && platform.find(&node.name).is_some_and(|pod| self.blame(pod, platform) == Blame::Change)
            && platform.controller(node.metadata()).is_lacking()
    }

    pub fn turn(&mut self, platform: &Platform, goal: &Goal, waivers: Waivers, now: Duration) -> Turn {
        let node = |pod: &usize| &platform.nodes[*pod];
        let (corrections, absences): (Vec<Absence>, Vec<Absence>) = self
            .absences(platform, goal, waivers)
            .into_iter()
            .partition(|absence| goal.outdated.contains(&absence.pod));
        let is_corrected = |pod: &usize| corrections.iter().any(|one| one.pause.obstacle == Obstacle::Broken(*pod));
        let broken = absences.iter().find(|absence| absence.blame == Blame::Change);
        let candidates = goal.outdated.iter().copied().filter(|pod| !goal.deferred.contains(pod));
        let (all_idle, mut serving): (Vec<usize>, Vec<usize>) =
            candidates.partition(|pod| platform.serves_nothing(node(pod)));
        let (survivors, idle): (Vec<usize>, Vec<usize>) = all_idle.iter().partition(|pod| {
            !is_corrected(pod)
                && (broken.is_some() || !goal.is_overdue)
                && is_survivor(node(pod), &all_idle, &absences, platform)
        });
        let since = |pod: &usize| (node(pod).uid.clone(), *self.idle_since.get(&node(pod).uid).unwrap_or(&now));
        self.idle_since = idle.iter().filter(|pod| node(pod).process != Process::Down).map(since).collect();

        let repair = self.repair(&idle, platform, waivers, now);
        if let Some(Absence { node, pause, .. }) = broken {
            // A new pod that runs may be waiting for the pods that need a repair.
            let runs = node.process != Process::Down && !self.has_stopped(node);
            return repair.filter(|turn| runs && matches!(turn, Turn::Stop(_))).unwrap_or(Turn::Wait(pause.clone()));
        }
        if let Some(turn) = repair {
            return turn;
        }
        if serving.iter().any(is_corrected) {
            serving.retain(is_corrected);
        }
        let election = survivors.first().map(|pod| firm(format!("{} waits for the other voters", node(pod).name)));
        let wait = absences.first().map(|absence| Turn::Wait(absence.pause.clone())).or(election);
        self.next_serving(&serving, &absences, platform, goal, waivers).or(wait).unwrap_or(Turn::Complete)
    }

    /// Returns the turn for the pods that serve, if there are any.
    fn next_serving(
        &self,
        serving: &[usize],
        absences: &[Absence],
        platform: &Platform,
        goal: &Goal,
        accepted: Waivers,
    ) -> Option<Turn> {
        // In a roll with voters, a needed pod is accepted in order to restore their quorum, which no other broker can do.
        let has_voters = goal.outdated.iter().chain(&goal.renewed).any(|pod| platform.nodes[*pod].quorum.is_some());
        let need = |node: &Node| {
            (accepted.need)(node) && !(has_voters && platform.would_strand(node)) || self.is_written_off(node, platform)
        };
        let (waivers, mut refusals) = (Waivers { need: &need, ..accepted }, Vec::new());
        for pod in first_in_order(serving, platform) {
            let absence = absences.iter().find_map(|absence| absence.hindrance(pod, platform, goal));
            let absence = absence.filter(|_| !need(&platform.nodes[pod])).map(Turn::Wait);
            match absence.or_else(|| refused(pod, platform, waivers)) {
                // The pod that is away explains best why this one is needed.
                Some(Turn::Wait(pause)) if matches!(pause.obstacle, Obstacle::Need(_)) => {
                    let awaited = pause.awaited.or(absences.first().map(|absence| absence.pod));
                    refusals.push(Turn::Wait(Pause { awaited, ..pause }));
                }
                Some(turn) => refusals.push(turn),
                None if absences.is_empty() => {
                    return Some(Turn::Stop(self.batch(pod, serving, platform, goal, waivers)));
                }
                None => return Some(Turn::Stop(vec![pod])),
            }
        }
        refusals.into_iter().min_by_key(|turn| matches!(turn, Turn::Wait(Pause { obstacle: Obstacle::Firm, .. })))
    }

    /// Returns the turn for the pods that serve nothing, if there are any.
    fn repair(&self, idle: &[usize], platform: &Platform, waivers: Waivers, now: Duration) -> Option<Turn> {
        let refusal = |pod: &usize| {
            let node = &platform.nodes[*pod];
            let least = if node.is_unasked() { UNREADY } else { IDLE };
            let is_recent = self.idle_since.get(&node.uid).is_some_and(|since| now < *since + least);
            let doubt = is_recent.then(|| firm(format!("{} serves nothing, and goes first if that lasts", node.name)));
            refused(*pod, platform, waivers).or(doubt)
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

    /// Returns the replaced pods that are not back, and forgets the others.
    fn absences<'p>(&mut self, platform: &'p Platform, goal: &Goal, waivers: Waivers) -> Vec<Absence<'p>> {
        let mut absences = Vec::new();
        for (pod, node) in platform.nodes.iter().enumerate() {
            let is_renewed = goal.renewed.contains(&pod);
            if !is_renewed && !self.away.contains_key(&node.name) {
                continue;
            }
            // A restart beside a held roll would give its pods the same bad revision.
            let would_spread = |other: &usize| {
                let other = &platform.nodes[*other];
                other.next_revision == node.revision && other.revision != node.revision
            };
            match self.absence(pod, platform, goal.needs_settling && is_renewed, waivers) {
                Some(absence) if is_renewed || goal.outdated.contains(&pod) => absences.push(absence),
                Some(absence) if goal.outdated.iter().any(would_spread) => absences.push(absence),
                Some(_) => {}
                None => drop(self.away.remove(&node.name)),
            }
        }
        absences
    }

    fn absence<'p>(
        &self,
        pod: usize,
        platform: &'p Platform,
        needs_settling: bool,
        waivers: Waivers,
    ) -> Option<Absence<'p>> {
        let (node, blame) = (&platform.nodes[pod], self.blame(pod, platform));
        let state = |text: &str| format!("{} {text}", node.name);
        let fault = if blame == Blame::Change && !node.recovers_logs { Obstacle::Broken(pod) } else { Obstacle::Firm };
        let shortfall = self.away.get(&node.name).and_then(|stopped| stopped.shortfall(pod, platform, waivers.unknown));
        let (reason, obstacle, blame) = match shortfall {
            _ if self.has_stopped(node) => (state("is being replaced"), Obstacle::Firm, blame),
            _ if node.is_stopping => (state("is stopping"), Obstacle::Firm, blame),
            _ if !node.is_ready => (state("is not Ready"), fault, blame),
            Some(Shortfall::Seen(text)) => (state(&text), fault, blame),
            Some(Shortfall::Unknown(reason)) => (reason, Obstacle::Unknown, blame),
            None if needs_settling && !node.is_settled => {
                (state("is Ready, and its workload waits for `minReadySeconds`"), Obstacle::Firm, Blame::Unclear)
            }
            None => return None,
        };
        Some(Absence { pod, node, pause: Pause { reason, obstacle, awaited: Some(pod) }, blame })
    }
}

impl Absence<'_> {
    /// Returns the pause if this absence keeps another pod from stopping.
    fn hindrance(&self, pod: usize, platform: &Platform, goal: &Goal) -> Option<Pause> {
        let (absent, next) = (self.node, &platform.nodes[pod]);
        if rank(absent) > rank(next) && absent.workload != next.workload
            || self.blame == Blame::OlderFault && goal.is_overdue
        {
            return None;
        }
        let may_wait_for_next = next.quorum.is_some_and(|quorum| platform.commitment(quorum).is_lacking());
        let may_be_broken =
            self.blame == Blame::Unclear && !absent.uid.is_empty() && !absent.is_stopping && !may_wait_for_next;
        let obstacle = match self.pause.obstacle {
            Obstacle::Unknown => Obstacle::Unknown,
            _ if may_be_broken && goal.has_way_back => Obstacle::Firm,
            _ => need_of(pod, platform),
        };
        Some(Pause { obstacle, ..self.pause.clone() })
    }
}

/// True for a voter that may only lack the other voters, while some of those are about to be replaced, or on their way back.
fn is_survivor(node: &Node, idle: &[usize], absences: &[Absence], platform: &Platform) -> bool {
    let dead = idle.iter().map(|pod| &platform.nodes[*pod]).filter(|other| other.vote().is_none());
    let mut awaited = dead.chain(absences.iter().map(|absence| absence.node));
    node.vote() == Some(Vote::Leaderless) && awaited.any(|other| other.quorum == node.quorum)
}

/// Returns the pods that may be next, the best first: the sick ones, and the healthy ones that come first in the order.
fn first_in_order(pods: &[usize], platform: &Platform) -> Vec<usize> {
    let mut out_of_sync = BTreeSet::<usize>::new();
    for partition in platform.listed() {
        out_of_sync.extend(partition.replicas.iter().filter(|replica| !partition.in_sync.contains(replica)));
    }
    let is_sick = |pod: &usize| {
        let node = &platform.nodes[*pod];
        !node.is_ready
            || node.has_timed_out()
            || node.is_cut_off
            || node.is_out_of_quorum()
            || out_of_sync.contains(pod)
    };
    let place = |pod: &usize| {
        let node = &platform.nodes[*pod];
        (rank(node), node.quorum.is_none(), node.is_leader)
    };
    let (mut sick, healthy): (Vec<usize>, Vec<usize>) = pods.iter().copied().partition(is_sick);
    // A pod that is not Ready spends the disruption budget of the others.
    sick.sort_by_key(|pod| (rank(&platform.nodes[*pod]), platform.nodes[*pod].is_ready, place(pod)));
    let first_place = healthy.iter().map(place).min();
    sick.into_iter().chain(healthy.into_iter().filter(|pod| Some(place(pod)) == first_place)).collect()
}

fn firm(reason: String) -> Turn {
    Turn::Wait(Pause { reason, obstacle: Obstacle::Firm, awaited: None })
}

/// The stop of a needed pod leads on only if the pod can come back.
fn need_of(pod: usize, platform: &Platform) -> Obstacle {
    let node = &platform.nodes[pod];
    if node.pulse == Pulse::Lost || platform.would_strand(node) { Obstacle::Firm } else { Obstacle::Need(pod) }
}

/// Returns the turn if a pod may not stop.
fn refused(pod: usize, platform: &Platform, waivers: Waivers) -> Option<Turn> {
    let node = &platform.nodes[pod];
    let (reason, obstacle, awaited) = match may_stop(&[pod], platform, waivers) {
        Verdict::Yes => return None,
        Verdict::Risk(hazards) => return Some(Turn::Risk(hazards)),
        Verdict::Wait(reason) if node.recovers_logs && !(waivers.recovery)(node) => {
            (reason, Obstacle::Recovery(pod), Some(pod))
        }
        Verdict::Wait(reason) => (reason, need_of(pod, platform), None),
        Verdict::Unknown(reason) => (reason, Obstacle::Unknown, None),
    };
    Some(Turn::Wait(Pause { reason, obstacle, awaited }))
}
