//! May the disks of this node be erased? Unlike a restart, that has no exemption, and no probe stands in for an answer.
//!
//! 1. A controller is active. Each of its partitions has an ISR without it, whose brokers all serve and keep their PVCs. The leader is one of them.
//! 2. If it is a voter, another one leads, and the others that have caught up are a majority.

use super::leadership::Leadership;
use super::platform::{Danger, Node, Partition, Partitions, Platform, Vote};

#[derive(Clone, Debug, PartialEq)]
pub enum Erasure {
    Safe,
    /// These partitions have no complete copy elsewhere.
    Loses(Vec<String>),
    /// Why it is not known to be safe.
    Unproven(String),
}

/// `is_erased` says whether a partition of the node may be on the disks in question.
pub fn may_erase(node: usize, is_erased: &dyn Fn(&Partition) -> bool, platform: &Platform) -> Erasure {
    match (partitions(node, is_erased, platform), lacking_majority(&platform.nodes[node], platform)) {
        (Erasure::Safe | Erasure::Unproven(_), Some(reason)) => Erasure::Unproven(reason),
        (answer, _) => answer,
    }
}

fn keeps_its_data(node: &Node) -> bool {
    let loses_pvc =
        node.hazards.iter().any(|hazard| [Danger::TerminatingPvc, Danger::MissingPvc].contains(&hazard.danger));
    !node.is_stopping && !loses_pvc
}

fn partitions(node: usize, is_erased: &dyn Fn(&Partition) -> bool, platform: &Platform) -> Erasure {
    let unproven = |reason: &str| Erasure::Unproven(reason.to_owned());
    if !platform.nodes[node].is_broker {
        return Erasure::Safe;
    }
    if platform.nodes.iter().filter(|other| other.is_broker).count() == 1 {
        return unproven("no other broker has a copy of any partition");
    }
    if let Leadership::Lacking(reason) | Leadership::Unknown(reason) | Leadership::Unasked(reason) =
        platform.controller(platform.nodes[node].metadata())
    {
        return Erasure::Unproven(format!("{reason}, so the ISRs may be outdated"));
    }
    let listed = match &platform.partitions {
        Partitions::Listed(listed) => listed,
        Partitions::Unknown(reason) => return unproven(reason),
        Partitions::Unasked => return unproven(platform.unasked().unwrap_or("the brokers cannot be asked")),
        Partitions::AllInSync => return unproven("the brokers do not name all their partitions"),
    };
    let erased = listed.iter().filter(|partition| partition.replicas.contains(&node) && is_erased(partition));
    let lost = erased.clone().filter(|partition| partition.in_sync.iter().all(|replica| *replica == node));
    let lost = Vec::from_iter(lost.map(|partition| partition.name.clone()));
    if !lost.is_empty() {
        return Erasure::Loses(lost);
    }
    for partition in erased {
        for &replica in &partition.in_sync {
            let doubt = match platform.nodes.get(replica) {
                _ if replica == node => "still has this broker",
                Some(other) if other.serves_partitions() && keeps_its_data(other) => continue,
                Some(other) => &format!("has {}, which does not serve or may lose its data too", other.name),
                None => "has a broker without a pod",
            };
            return Erasure::Unproven(format!("the ISR of {} {doubt}", partition.name));
        }
    }
    Erasure::Safe
}

fn lacking_majority(node: &Node, platform: &Platform) -> Option<String> {
    let quorum = node.quorum?;
    let has_copy =
        |other: &&Node| other.name != node.name && other.vote() == Some(Vote::CaughtUp) && keeps_its_data(other);
    let (copies, needed) = (Vec::from_iter(platform.voters(quorum).filter(has_copy)), platform.majority(quorum));
    if copies.len() < needed {
        return Some(format!("the quorum needs {needed} other voters that have caught up, and has {}", copies.len()));
    }
    copies.iter().all(|other| !other.is_leader).then(|| "no other voter leads the quorum".to_owned())
}
