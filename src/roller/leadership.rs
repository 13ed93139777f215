//! Who leads a quorum, and whether brokers have a controller. `cpgen status`, stops and erasures all ask here.
//!
//! A claim alone proves nothing: a leader that has lost its followers repeats it for seconds, and before Kafka 3.7 for ever.

use super::platform::{Node, Platform, Process, Pulse, Quorum, Vote};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Leadership {
    /// This node claims it, and a majority or its latest commit confirms that.
    Claimed(usize),
    /// The leader is silent, and the other nodes show that it works. They may not say who it is.
    Witnessed(Option<usize>),
    /// With the sentence that says so.
    Lacking(String),
    /// Nodes that could settle it have been asked in vain.
    Unknown(String),
    /// The Role, a policy or the values rule the question out.
    Unasked(String),
    /// The leader is no pod of this platform.
    External,
}

impl Leadership {
    pub fn leader(&self) -> Option<usize> {
        match *self {
            Leadership::Claimed(node) => Some(node),
            Leadership::Witnessed(node) => node,
            _ => None,
        }
    }

    pub fn is_seen(&self) -> bool {
        matches!(self, Leadership::Claimed(_) | Leadership::Witnessed(_))
    }

    pub fn is_lacking(&self) -> bool {
        matches!(self, Leadership::Lacking(_))
    }
}

impl Quorum {
    pub(crate) fn title(self) -> &'static str {
        if self == Quorum::Kraft { "the quorum" } else { "ZooKeeper" }
    }
}

impl Node {
    /// True if it is silent, and something beside that silence says that it does not work.
    pub(crate) fn is_out_of_order(&self) -> bool {
        matches!(self.process, Process::Silent { .. })
            && match self.pulse {
                Pulse::Flat | Pulse::Lost => true,
                Pulse::Unmeasured => !self.is_ready,
                Pulse::Beats => false,
            }
    }

    pub(crate) fn is_out_of_quorum(&self) -> bool {
        matches!(self.vote(), Some(Vote::Behind | Vote::Leaderless))
    }

    /// True if it has all that the leader has, and keeps running. Where it cannot be asked, its probe stands in.
    pub(super) fn is_voting(&self) -> bool {
        !self.is_stopping && (self.vote() == Some(Vote::CaughtUp) || self.is_unasked() && self.is_ready)
    }
}

impl Platform {
    /// Iterates over the members that count, also those without a pod.
    pub(crate) fn voters(&self, quorum: Quorum) -> impl Iterator<Item = &Node> + Clone {
        self.members(quorum).filter(|member| member.vote() != Some(Vote::Observer))
    }

    pub(crate) fn majority(&self, quorum: Quorum) -> usize {
        self.voters(quorum).count() / 2 + 1
    }

    pub(crate) fn leadership(&self, quorum: Quorum) -> Leadership {
        self.supported(quorum, &[Vote::CaughtUp, Vote::Behind], "has no leader")
    }

    /// Looks for a leader with a majority of these votes. `lack` ends the sentence if there is none.
    fn supported(&self, quorum: Quorum, votes: &[Vote], lack: &str) -> Leadership {
        if self.members(quorum).next().is_none() {
            return Leadership::External;
        }
        let (voters, majority) = (self.voters(quorum), self.majority(quorum));
        let count = |votes: &[Vote]| voters.clone().filter_map(Node::vote).filter(|vote| votes.contains(vote)).count();
        let leader = self.nodes.iter().position(|node| node.quorum == Some(quorum) && node.is_leader);
        let claimant = leader.filter(|leader| self.nodes[*leader].vote().is_some());
        let supporters = count(votes);
        let has_unseen_voter = voters.clone().any(|voter| voter.is_unasked() || voter.silence().is_some());
        match claimant {
            Some(leader) if supporters >= majority || self.nodes[leader].commits => return Leadership::Claimed(leader),
            None if has_unseen_voter && count(&[Vote::CaughtUp]) >= majority => return Leadership::Witnessed(leader),
            _ => {}
        }
        let unasked = Vec::from_iter(voters.clone().filter(|voter| voter.is_ready).filter_map(Node::why_unasked));
        let is_missed = self.is_leaderless_by_all_answers(quorum);
        let may_work = |voter: &&Node| voter.pulse == Pulse::Beats || !voter.is_out_of_order() && !is_missed;
        let silent = Vec::from_iter(voters.filter(may_work).filter_map(Node::silence));
        match (unasked.first(), silent.first()) {
            (Some(reason), _) if supporters + unasked.len() >= majority => Leadership::Unasked((*reason).to_owned()),
            (_, Some(reason)) if supporters + unasked.len() + silent.len() >= majority => {
                Leadership::Unknown(reason.clone())
            }
            _ => Leadership::Lacking(format!("{} {lack}", quorum.title())),
        }
    }

    /// True if some members answer, and none of them has a leader.
    pub(super) fn is_leaderless_by_all_answers(&self, quorum: Quorum) -> bool {
        let mut votes = self.members(quorum).filter_map(Node::vote).filter(|vote| *vote != Vote::None).peekable();
        votes.peek().is_some() && votes.all(|vote| vote == Vote::Leaderless)
    }

    /// Says whether a quorum can commit a change, without which no broker can start.
    pub(crate) fn commitment(&self, quorum: Quorum) -> Leadership {
        match self.leadership(quorum) {
            Leadership::Claimed(_) => self.supported(quorum, &[Vote::CaughtUp], "has no majority that has caught up"),
            other => other,
        }
    }

    /// Returns the controller of the brokers whose metadata is in this quorum.
    pub(crate) fn controller(&self, metadata: Quorum) -> Leadership {
        match self.commitment(metadata) {
            doubt @ (Leadership::Lacking(_) | Leadership::Unknown(_)) => doubt,
            _ if self.lacks_controller => Leadership::Lacking("no controller is active".to_owned()),
            _ if metadata == Quorum::ZooKeeper => self.controller_in_zookeeper(),
            leadership => leadership,
        }
    }

    /// Returns the controller whose counts describe the cluster. During a migration, some brokers still use ZooKeeper.
    pub(crate) fn active_controller(&self) -> Leadership {
        match self.nodes.iter().any(|node| node.uses_zookeeper) {
            true => self.controller(Quorum::ZooKeeper),
            false => self.controller(Quorum::Kraft),
        }
    }

    /// ZooKeeper gives the role to one of the brokers that have a session, or during a migration to the leader of KRaft.
    fn controller_in_zookeeper(&self) -> Leadership {
        let (of_kraft, brokers) =
            (self.commitment(Quorum::Kraft), self.nodes.iter().filter(|node| node.uses_zookeeper));
        let is_confirmed = |node: &Node| node.uses_zookeeper && node.is_leader && !node.is_cut_off;
        let mut silent = brokers.clone().filter(|broker| broker.silence().is_some() && !broker.is_out_of_order());
        if of_kraft.is_seen() {
            of_kraft
        } else if let Some(broker) = self.nodes.iter().position(is_confirmed) {
            Leadership::Claimed(broker)
        } else if let Some(reason) = brokers.clone().find_map(Node::why_unasked) {
            Leadership::Unasked(reason.to_owned())
        } else if silent.clone().any(|broker| broker.pulse == Pulse::Beats && !broker.is_cut_off) {
            Leadership::Witnessed(None)
        } else if let Some(Node { name, .. }) = brokers.clone().find(|broker| broker.is_leader) {
            Leadership::Unknown(format!("{name} claims to be the controller, but reaches no ZooKeeper server"))
        } else {
            silent.find_map(Node::silence).map_or(of_kraft, Leadership::Unknown)
        }
    }

    /// True for a broker that serves, and could not start again until other pods have restored its quorum.
    pub(super) fn would_strand(&self, node: &Node) -> bool {
        node.is_broker && node.quorum.is_none() && self.commitment(node.metadata()).is_lacking()
    }
}
