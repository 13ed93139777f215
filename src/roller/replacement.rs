//! May a node get an empty disk? The question comes before its stop, and again after it, when it can acknowledge nothing more.
//!
//! For a damaged disk, [`may_erase`] decides. A sound one can wait, so the others must hold more:
//!
//! 1. Each of its partitions keeps its `min.insync.replicas`.
//! 2. All other voters have caught up. An empty voter can vote, so it could elect one that lacks what it has acknowledged before.
//!    So after the stop, each of them also has to reach the end that the leader's log had then.
//!
//! No metric says on which disk a partition is, so all partitions of the node count.

use super::erasure::{Erasure, may_erase};
use super::platform::{Node, Partitions, Platform, Quorum, Vote};
use super::refusal::Refusal;
use super::verdict::{Verdict, Waivers, may_stop};

/// No acceptance waives a check of a replacement. Only the loss of the PVCs is no hazard, because it is the purpose.
pub(crate) const WAIVERS: Waivers<'static> =
    Waivers { hazard: &|hazard| !hazard.danger.is_at_start(), ..Waivers::NONE };

/// The replacement of the disks of one node.
#[derive(Clone, Debug)]
pub struct Replacement {
    name: String,
    is_damaged: bool,
    /// The end of the leader's log, at the first look after the stop that has shown a leader.
    commit_mark: Option<u64>,
}

impl Replacement {
    /// A disk counts as damaged if its node serves nothing, although nobody stops it.
    pub fn of(index: usize, platform: &Platform) -> Replacement {
        let node = &platform.nodes[index];
        let is_damaged = !node.is_stopping && platform.serves_nothing(node);
        Replacement { name: node.name.clone(), is_damaged, commit_mark: None }
    }

    /// For a disk that goes only because of an edit. It counts as sound, whatever its node does.
    pub fn of_edit(name: &str) -> Replacement {
        Replacement { name: name.to_owned(), is_damaged: false, commit_mark: None }
    }

    pub(super) fn is_damaged(&self) -> bool {
        self.is_damaged
    }

    /// Fails if the node must not stop for it.
    pub fn check_before_stop(&self, platform: &Platform) -> Result<(), Refusal> {
        let index = self.index(platform)?;
        self.check_copies(index, &after_handover(index, platform))?;

        match may_stop(&[index], platform, WAIVERS) {
            Verdict::Yes => Ok(()),
            Verdict::Wait(reason) | Verdict::Unknown(reason) => Err(Refusal::NotYet(reason)),
            Verdict::Risk(hazards) => Err(Refusal::NoStart(hazards[0].text.clone())),
        }
    }

    /// Fails if the disks must stay. All of `platform` has been read after the server has ended.
    pub fn check_after_stop(&mut self, platform: &Platform) -> Result<(), Refusal> {
        let index = self.index(platform)?;
        self.check_copies(index, platform)?;

        let voters = self.needed_voters(index, platform);
        self.commit_mark = self.commit_mark.or_else(|| voters.iter().find(|voter| voter.is_leader)?.log_end);
        match voters.iter().find(|voter| !self.commit_mark.is_some_and(|mark| has_reached(voter, mark))) {
            Some(lagging) => Err(Refusal::NotYet(format!(
                "{} is not seen to have all that the quorum had committed at the stop",
                lagging.name
            ))),
            None => Ok(()),
        }
    }

    /// Returns what a node still lacks with its new disks.
    pub fn arrears(name: &str, platform: &Platform) -> Option<String> {
        let Some(index) = platform.find(name).filter(|index| platform.nodes[*index].is_up()) else {
            return Some("it is not Ready".to_owned());
        };
        let node = &platform.nodes[index];
        let mut own = platform.listed().iter().filter(|partition| partition.replicas.contains(&index));
        match &platform.partitions {
            _ if node.quorum.is_some() && node.vote() != Some(Vote::CaughtUp) => {
                Some("it is not in the quorum".to_owned())
            }
            _ if !node.is_broker => None,
            Partitions::Listed(_) | Partitions::AllInSync if node.serves_partitions() => own
                .find(|partition| !partition.in_sync.contains(&index))
                .map(|partition| format!("it is not in the ISR of {}", partition.name)),
            Partitions::Unknown(reason) => Some(reason.clone()),
            _ => Some("it is not seen to serve its partitions".to_owned()),
        }
    }

    fn index(&self, platform: &Platform) -> Result<usize, Refusal> {
        platform.find(&self.name).ok_or_else(|| Refusal::NotYet(format!("{} is gone", self.name)))
    }

    /// Fails unless the other nodes hold all that this one has.
    fn check_copies(&self, index: usize, platform: &Platform) -> Result<(), Refusal> {
        self.check_spares(index, platform)?;

        match may_erase(index, &|_| true, platform) {
            Erasure::Safe => {}
            Erasure::Unproven(reason) => return Err(Refusal::NotYet(reason)),
            Erasure::Loses(names) => {
                let reason = format!("{} has no replica in sync elsewhere; bring its other replicas back", names[0]);
                return Err(Refusal::NotYet(reason));
            }
        }

        let mut own =
            platform.listed().iter().filter(|partition| !self.is_damaged && partition.replicas.contains(&index));
        if let Some(partition) = own.find(|partition| platform.remaining(partition, &[index]) < partition.min_in_sync) {
            return Err(Refusal::NotYet(format!(
                "{} would be below min ISR during the copy; it needs one more replica in sync",
                partition.name
            )));
        }

        let is_absent = |voter: &&Node| voter.is_stopping || voter.vote() != Some(Vote::CaughtUp);
        match self.needed_voters(index, platform).into_iter().find(is_absent) {
            Some(absent) => {
                Err(Refusal::NotYet(format!("{} has not caught up, and an empty voter needs all others", absent.name)))
            }
            None => Ok(()),
        }
    }

    /// Fails if the platform has too few voters or replicas, which no waiting changes.
    fn check_spares(&self, index: usize, platform: &Platform) -> Result<(), Refusal> {
        if let Some(quorum) = platform.nodes[index].quorum.filter(|quorum| platform.members(*quorum).count() < 3) {
            return Err(Refusal::TooFewVoters(quorum));
        }

        for partition in platform.listed().iter().filter(|partition| partition.replicas.contains(&index)) {
            if partition.replicas.len() == 1 {
                return Err(Refusal::OnlyReplica(partition.name.clone()));
            }
            if partition.has_no_spare() && !self.is_damaged {
                return Err(Refusal::NoSpareReplica(partition.name.clone()));
            }
        }
        Ok(())
    }

    /// Returns the other voters, unless a majority of them is enough.
    fn needed_voters<'p>(&self, index: usize, platform: &'p Platform) -> Vec<&'p Node> {
        let quorum = platform.nodes[index].quorum.filter(|_| !self.is_damaged);
        quorum.into_iter().flat_map(|quorum| platform.members(quorum)).filter(|voter| voter.name != self.name).collect()
    }
}

/// Returns the platform as it will be when a node has left its ISRs, and has given up the lead of its quorum.
fn after_handover(index: usize, platform: &Platform) -> Platform {
    let (mut after, node) = (platform.clone(), &platform.nodes[index]);
    if let Partitions::Listed(partitions) = &mut after.partitions {
        partitions.iter_mut().for_each(|partition| partition.in_sync.retain(|replica| *replica != index));
    }
    let is_heir =
        |other: &Node| !other.is_leader && other.quorum == node.quorum && other.vote() == Some(Vote::CaughtUp);
    if let Some(heir) = platform.nodes.iter().position(is_heir).filter(|_| node.is_leader) {
        (after.nodes[heir].is_leader, after.nodes[heir].commits) = (true, node.commits);
        (after.nodes[index].is_leader, after.nodes[index].commits) = (false, false);
    }
    after
}

fn has_reached(voter: &Node, mark: u64) -> bool {
    // Before the first write of an epoch, only ZooKeeper's leader has its zxid. The others serve only after they have synced.
    let is_unwritten_epoch = voter.quorum == Some(Quorum::ZooKeeper) && mark.trailing_zeros() >= 32;
    voter.log_end.is_some_and(|end| end >= mark || is_unwritten_epoch)
}
