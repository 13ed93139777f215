//! Why a node keeps its disk, and what the user can do about it.

use std::fmt;

use super::platform::Quorum;

#[derive(Clone, Debug, PartialEq)]
pub enum Refusal {
    /// A node lags, starts or is silent. Waiting may end that.
    NotYet(String),
    /// The quorum has fewer than three voters.
    TooFewVoters(Quorum),
    /// The partition has no other replica.
    OnlyReplica(String),
    /// The partition needs all its replicas for its `min.insync.replicas`.
    NoSpareReplica(String),
    /// The next pod could not start, for this reason.
    NoStart(String),
    /// The quorum is dynamic, and this version of Kafka does not add an empty controller to it.
    LosesVote,
    /// A disk would get more data than it may hold.
    NoRoom(Shortage),
    /// A fact that a check needs cannot be read.
    Unchecked(String),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Shortage {
    pub disk: String,
    /// What it could get, and its size, as the user reads them.
    pub needed: String,
    pub size: String,
    /// The smallest size that has room.
    pub least_gibibytes: u64,
    /// True if replicas of the broker's other disks may land on it.
    pub is_shared_out: bool,
}

/// The share of a disk that its data may take after a replacement.
pub const FULLEST_PERCENT: u64 = 80;

impl Refusal {
    /// Returns the partition that needs another replica.
    pub fn partition(&self) -> Option<&str> {
        match self {
            Refusal::OnlyReplica(name) | Refusal::NoSpareReplica(name) => Some(name),
            _ => None,
        }
    }

    fn cause(&self) -> String {
        match self {
            Refusal::NotYet(reason) | Refusal::NoStart(reason) | Refusal::Unchecked(reason) => reason.clone(),
            Refusal::TooFewVoters(quorum) => format!("{} has no majority without this voter", quorum.title()),
            Refusal::OnlyReplica(partition) => format!("{partition} has no replica in sync elsewhere"),
            Refusal::NoSpareReplica(partition) => format!("{partition} would be below min ISR during the copy"),
            Refusal::LosesVote => {
                "the quorum has `kraft.version` 1, and before 8.2 an empty controller does not get its vote back".into()
            }
            Refusal::NoRoom(Shortage { disk, needed, size, is_shared_out, .. }) => {
                let why =
                    if *is_shared_out { ", because Kafka spreads lost replicas over all disks by count" } else { "" };
                format!("{disk} could get {needed}, which is more than {FULLEST_PERCENT} % of {size}{why}")
            }
        }
    }

    fn remedy(&self) -> Option<String> {
        match self {
            Refusal::NotYet(_) | Refusal::NoStart(_) | Refusal::Unchecked(_) => None,
            Refusal::TooFewVoters(_) => Some("grow it to three voters first".to_owned()),
            Refusal::OnlyReplica(partition) | Refusal::NoSpareReplica(partition) => {
                let topic = partition.rsplit_once('-').map_or(partition.as_str(), |(topic, _)| topic);
                Some(format!("raise its replication factor, with `replicas` of `{topic}` in `topics`"))
            }
            Refusal::LosesVote => Some("upgrade the controllers to 8.2.1 or later first".to_owned()),
            Refusal::NoRoom(Shortage { disk, least_gibibytes, is_shared_out, .. }) => {
                let other_way = ", or add a disk in place of the old one, to which a plan moves the replicas";
                Some(format!(
                    "ask for at least {least_gibibytes}Gi for {disk}{}",
                    if *is_shared_out { other_way } else { "" }
                ))
            }
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        match self.remedy() {
            Some(remedy) => write!(formatter, "{}; {remedy}", self.cause()),
            None => formatter.write_str(&self.cause()),
        }
    }
}
