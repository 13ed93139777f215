//! May these pods stop now? The question is whether the *others* can do without them.
//!
//! 1. Each pod would come back with its PVCs, and could start.
//! 2. None of them recovers its logs, or may do so.
//! 3. Unless a pod serves nothing: no other node is stopping, each quorum keeps its majority, brokers have a controller, and each
//!    partition keeps its `min.insync.replicas`. One that has no node to spare needs all its other nodes instead. Where nodes cannot
//!    be asked, their probes stand in.
//! 4. No stop erases the only complete copy of something.

use kube_verdict::source::counted;

use super::leadership::Leadership;
use super::losses::hazards;
use super::platform::{Danger, Hazard, Node, Partition, Partitions, Platform, Process, Quorum, Vote};

#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    Yes,
    /// Kafka needs one of the pods, for this reason.
    Wait(String),
    Risk(Vec<Hazard>),
    Unknown(String),
}

/// What the user has accepted.
#[derive(Clone, Copy)]
pub struct Waivers<'w> {
    pub hazard: &'w dyn Fn(&Hazard) -> bool,
    /// True if probes may stand in for facts that are unknown.
    pub unknown: bool,
    /// Says whether a pod may stop although Kafka needs it.
    pub need: &'w dyn Fn(&Node) -> bool,
    /// Says whether a pod may stop although it recovers its logs.
    pub recovery: &'w dyn Fn(&Node) -> bool,
}

impl Waivers<'_> {
    pub const NONE: Waivers<'static> =
        Waivers { hazard: &|_| false, unknown: false, need: &|_| false, recovery: &|_| false };
}

/// `pods` are indexes of nodes.
pub fn may_stop(pods: &[usize], platform: &Platform, waivers: Waivers) -> Verdict {
    let mut open = hazards(pods, platform);
    open.retain(|hazard| !(waivers.hazard)(hazard));
    // An only copy can get its replicas back, so that comes after the waits.
    if open.iter().any(|hazard| hazard.danger != Danger::OnlyCopy) {
        return Verdict::Risk(open);
    }
    let nodes = || pods.iter().map(|pod| &platform.nodes[*pod]);
    if let Some(node) = nodes().find(|node| node.recovers_logs && !(waivers.recovery)(node)) {
        return Verdict::Wait(format!("{} recovers its logs", node.name));
    }
    if let Some((name, reason)) = nodes().find_map(|node| Some((&node.name, node.unknown_recovery.as_ref()?)))
        && !waivers.unknown
    {
        return Verdict::Unknown(format!("it is unknown whether {name} recovers its logs: {reason}"));
    }
    let is_needed = |node: &Node| !platform.serves_nothing(node) && !(waivers.need)(node);
    let serving = Vec::from_iter(pods.iter().copied().filter(|pod| is_needed(&platform.nodes[*pod])));
    match (SpareCheck { pods: &serving, platform, trusts_probes: waivers.unknown }).answer() {
        Verdict::Yes if !open.is_empty() => Verdict::Risk(open),
        verdict => verdict,
    }
}

/// Whether the others can do without pods that serve.
struct SpareCheck<'q> {
    pods: &'q [usize],
    platform: &'q Platform,
    trusts_probes: bool,
}

impl SpareCheck<'_> {
    fn answer(&self) -> Verdict {
        let verdicts = [
            self.drains(),
            self.quorum(Quorum::ZooKeeper),
            self.quorum(Quorum::Kraft),
            self.handover(),
            self.partitions(),
            self.clients(),
        ];
        let precedence = |verdict: &Verdict| (*verdict == Verdict::Yes, matches!(verdict, Verdict::Unknown(_)));
        verdicts.into_iter().min_by_key(precedence).unwrap_or(Verdict::Yes)
    }

    fn stopping(&self) -> impl Iterator<Item = &Node> {
        self.pods.iter().map(|pod| &self.platform.nodes[*pod])
    }

    fn others(&self) -> impl Iterator<Item = &Node> + Clone {
        self.platform.nodes.iter().enumerate().filter(|(index, _)| !self.pods.contains(index)).map(|(_, node)| node)
    }

    /// What Kubernetes would do: all other pods of a kind are Ready.
    fn by_probes(&self, is_peer: impl Fn(&Node) -> bool) -> Verdict {
        match self.others().find(|other| is_peer(other) && !other.is_up()) {
            Some(other) => Verdict::Wait(format!("{} is not Ready", other.name)),
            None => Verdict::Yes,
        }
    }

    fn clients(&self) -> Verdict {
        self.by_probes(|other| self.stopping().any(|node| !node.has_role() && node.workload == other.workload))
    }

    fn drains(&self) -> Verdict {
        // The hook of the other node may be waiting for one that hangs.
        let loses_work = self.stopping().any(|node| node.has_role() && !self.platform.hangs(node));
        match self.others().find(|other| other.has_role() && other.is_stopping && other.is_ready) {
            Some(other) if loses_work => Verdict::Wait(format!("{} is stopping, as during a drain", other.name)),
            _ => Verdict::Yes,
        }
    }

    fn quorum(&self, quorum: Quorum) -> Verdict {
        let is_member = |node: &Node| node.quorum == Some(quorum);
        let is_voter = |node: &&Node| is_member(node) && node.vote() != Some(Vote::Observer);
        let voter = match Vec::from_iter(self.stopping().filter(is_voter))[..] {
            [] => return Verdict::Yes,
            [voter] => voter,
            [first, second, ..] => return Verdict::Wait(format!("{} and {} are both voters", first.name, second.name)),
        };
        let (members, leadership) = (self.platform.members(quorum), self.platform.leadership(quorum));
        let is_unseen = |node: &Node| node.is_unasked() || self.trusts_probes && node.silence().is_some();
        let absent = Vec::from_iter(self.others().filter(|other| is_member(other) && !other.is_voting()));
        let others = members.clone().count() - 1;
        let has_spare = others - absent.len() >= others.min(self.platform.majority(quorum));
        if leadership.is_seen() && has_spare && !members.clone().any(Node::is_unasked) {
            return Verdict::Yes;
        }
        if members.clone().any(is_unseen) {
            // Without the leader's offset, a follower may only seem to be behind.
            let knows_offset = matches!(leadership, Leadership::Claimed(_));
            let is_out = |other: &&&Node| !is_unseen(other) && (knows_offset || other.vote() != Some(Vote::Behind));
            return match absent.iter().find(is_out) {
                Some(other) => match other.silence() {
                    Some(reason) => Verdict::Unknown(reason),
                    None => Verdict::Wait(format!("{} is not in the quorum", other.name)),
                },
                None => self.by_probes(is_member),
            };
        }
        let (title, has_leader) = (quorum.title(), leadership.is_seen());
        let silence = absent.iter().find_map(|other| other.silence());
        match (silence.or(if has_leader { None } else { voter.silence() }), absent.first()) {
            (Some(reason), _) => Verdict::Unknown(reason),
            (None, Some(other)) if has_leader => {
                Verdict::Wait(format!("{title} needs {}, because {} is not in the quorum", voter.name, other.name))
            }
            (None, _) => Verdict::Wait(format!("{title} has no leader")),
        }
    }

    /// Without a controller, a broker can neither hand over its partitions nor start again.
    fn handover(&self) -> Verdict {
        let refusal = |broker: &Node| match self.platform.controller(broker.metadata()) {
            Leadership::Lacking(reason) => {
                Some(Verdict::Wait(format!("{reason}, so no partition could get a new leader")))
            }
            Leadership::Unknown(reason) if !self.trusts_probes => Some(Verdict::Unknown(reason)),
            _ => None,
        };
        self.stopping().filter(|node| node.may_serve_partitions()).find_map(refusal).unwrap_or(Verdict::Yes)
    }

    fn partitions(&self) -> Verdict {
        let brokers = Vec::from_iter(self.stopping().filter(|node| node.may_serve_partitions()));
        if brokers.is_empty() {
            return Verdict::Yes;
        }
        let verdict = match &self.platform.partitions {
            Partitions::Listed(partitions) => self.in_sync_replicas(partitions),
            _ if brokers.len() > 1 => Verdict::Wait("a batch needs the replica lists".to_owned()),
            Partitions::AllInSync => Verdict::Yes,
            Partitions::Unasked => self.brokers_by_probes(),
            Partitions::Unknown(reason) => Verdict::Unknown(reason.clone()),
        };
        match verdict {
            Verdict::Unknown(_) if self.trusts_probes && brokers.len() == 1 => self.brokers_by_probes(),
            verdict => verdict,
        }
    }

    fn brokers_by_probes(&self) -> Verdict {
        match self.platform.under_replicated {
            0 => self.by_probes(|other| other.is_broker),
            count => Verdict::Wait(format!("the brokers report {}", counted(count, "under-replicated partition"))),
        }
    }

    fn in_sync_replicas(&self, partitions: &[Partition]) -> Verdict {
        let node = |index: &usize| self.platform.nodes.get(*index);
        let (mut endangered, mut silence) = (Vec::new(), None);
        for partition in partitions {
            let mut lost = partition.replicas.iter().filter(|replica| self.pods.contains(replica));
            let Some(pod) = lost.next() else { continue };
            if lost.next().is_some() {
                return Verdict::Wait(format!("{} would lose two replicas", partition.name));
            }
            let needed = partition.min_in_sync.max(1).min(partition.replicas.len() - 1);
            let left = self.platform.remaining(partition, self.pods);
            if !partition.in_sync.contains(pod) || left >= needed {
                continue;
            }
            let others = partition.in_sync.iter().filter(|replica| *replica != pod).filter_map(node);
            let silent = Vec::from_iter(others.filter(|other| matches!(other.process, Process::Silent { .. })));
            if left + silent.len() >= needed {
                silence = silence.or_else(|| silent[0].silence());
            } else {
                endangered.push((partition, pod));
            }
        }
        let Some((first, pod)) = endangered.first() else { return silence.map_or(Verdict::Yes, Verdict::Unknown) };
        let is_out = |replica: &&usize| {
            !first.in_sync.contains(replica) || node(replica).is_some_and(|other| !other.serves_partitions())
        };
        let missing = first.replicas.iter().filter(|replica| replica != pod).find(is_out).and_then(node);
        Verdict::Wait(format!(
            "without {}, {} would fall below min ISR, such as {}, where {} is out of sync",
            self.platform.nodes[**pod].name,
            counted(endangered.len(), "partition"),
            first.name,
            missing.map_or("another broker", |other| &other.name)
        ))
    }
}
