//! Do the disks of a node have room for its data after some of them are replaced?
//!
//! Kafka does not put a lost replica back where it was. It creates each one in the log directory with the fewest partitions, in an
//! order that nobody can predict. So the number of replicas for each disk is known, and each disk has to take the largest ones.

use std::cmp::Reverse;

use super::refusal::FULLEST_PERCENT;

/// One disk of a node.
#[derive(Clone, Debug)]
pub struct DiskLoad {
    /// The size that it has after the replacement, in bytes. `None` if it has no limit.
    pub size: Option<u64>,
    pub fate: DiskFate,
    /// The number of its partitions, and the bytes of all its files, without the replicas that it loses.
    pub partitions: usize,
    pub bytes: u64,
    /// What it holds before the replacement. `None` if it cannot be read.
    pub bytes_today: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum DiskFate {
    /// It stays, or its successor has the same class and size.
    Same,
    /// Its successor has another class or size.
    Edited,
}

/// Returns the position of the first disk that may get too full, and the bytes that it could get. `lost` has the size of each
/// replica on the disks that are replaced.
pub fn first_overflow(disks: &[DiskLoad], mut lost: Vec<u64>) -> Option<(usize, u64)> {
    lost.sort_unstable_by_key(|bytes| Reverse(*bytes));

    let shares = largest_shares(disks, lost.len());
    disks.iter().zip(shares).enumerate().find_map(|(position, (disk, share))| {
        let needed = lost[..share].iter().fold(disk.bytes, |sum, bytes| sum.saturating_add(*bytes));
        (needed > disk.limit()?).then_some((position, needed))
    })
}

/// Returns how many of the lost replicas each disk gets at most. Among disks with equal counts, any may be next.
fn largest_shares(disks: &[DiskLoad], lost: usize) -> Vec<usize> {
    let share = |winner: usize| {
        let mut counts = Vec::from_iter(disks.iter().map(|disk| disk.partitions));
        for _ in 0..lost {
            let emptiest = (0..counts.len()).min_by_key(|disk| (counts[*disk], *disk != winner));
            counts[emptiest.unwrap_or(winner)] += 1;
        }
        counts[winner] - disks[winner].partitions
    };
    (0..disks.len()).map(share).collect()
}

impl DiskLoad {
    /// A disk that nobody has edited may also get as full as it is today.
    fn limit(&self) -> Option<u64> {
        let size = self.size?;
        let usual = size / 100 * FULLEST_PERCENT;
        Some(match self.fate {
            DiskFate::Edited => usual,
            DiskFate::Same => usual.max(self.bytes_today.unwrap_or(size)),
        })
    }
}
