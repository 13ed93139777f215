//! Measures the disks of a node, so that [`first_overflow`] can judge their room.

use std::collections::BTreeSet;

use kube_verdict::text::Quantity;
use serde_json::Value;

use crate::apply::decide::replacement::DiskSwap;
use crate::apply::session::Session;
use crate::observe::backlog::largest_replicas;
use crate::observe::live::Pvc;
use crate::observe::pod::Disk;
use crate::observe::{self, DiskUsage, Fact, Sight, pod};
use crate::overview::bytes;
use crate::roller::room::{DiskFate, DiskLoad, first_overflow};
use crate::roller::{FULLEST_PERCENT, Refusal, Shortage};

/// A disk of the node, as it is before the replacement.
struct Measured<'s> {
    name: &'s str,
    is_replaced: bool,
    fate: DiskFate,
    /// Its size afterwards. Empty if it is ephemeral.
    size: &'s str,
    usage: Fact<DiskUsage>,
}

/// Fails unless each disk of a node has room for what it gets.
pub fn check(swap: &DiskSwap, node: usize, pod: &Value, sight: &Sight, session: &Session) -> Result<(), Refusal> {
    let is_broker = sight.platform.nodes[node].is_broker;
    let mut disks = Vec::new();
    for disk in pod::disks(pod) {
        let mut measured = describe(&disk, swap, sight);
        // A voter gets back what it had.
        if is_broker || measured.fate == DiskFate::Edited {
            if pod::is_running(pod) {
                measured.usage = observe::disk_usage(session.cluster.kubectl, sight, pod, disk.path);
            }
            disks.push(measured);
        }
    }

    let unread = disks.iter().find_map(|disk| Some((disk.name, disk.usage.reason()?)));
    if let Some((name, reason)) = unread.filter(|_| !is_broker && pod::is_ready(pod)) {
        return Err(Refusal::Unchecked(format!("the size of the data on {name} is unknown: {reason}")));
    }

    // Without its other disks, nobody knows which replicas the broker loses.
    let is_known = |disk: &Measured| disk.is_replaced || disk.usage.known().is_some();
    let knows_all = disks.iter().all(is_known);
    if !knows_all {
        session.console.say(format!("not checked: the room on the other disks of {}, which cannot be read", swap.pod));
        disks.retain(is_known);
    }

    let held = sight.platform.listed().iter().filter(|partition| partition.replicas.contains(&node));
    let partitions = BTreeSet::from_iter(held.map(|partition| partition.name.as_str()));
    let mut lost =
        Vec::from_iter(disks.iter().filter(|disk| disk.is_replaced).flat_map(|disk| disk.replicas(&partitions)));
    if knows_all {
        lost.extend(unseen_replicas(&disks, &partitions, sight));
    }

    let loads = Vec::from_iter(disks.iter().map(|disk| disk.load(&partitions)));
    let Some((position, needed)) = first_overflow(&loads, lost) else { return Ok(()) };
    Err(Refusal::NoRoom(Shortage {
        disk: disks[position].name.to_owned(),
        needed: bytes(needed),
        size: disks[position].size.to_owned(),
        least_gibibytes: (needed.saturating_mul(100) / FULLEST_PERCENT).div_ceil(1 << 30),
        is_shared_out: is_broker && disks.len() > 1,
    }))
}

fn describe<'s>(disk: &Disk<'s>, swap: &'s DiskSwap, sight: &'s Sight) -> Measured<'s> {
    let is_its_claim = |claim: &Value| Some(pod::name(claim)) == disk.claim;
    let (name, usage) = (disk.name, Fact::failed("its server does not run"));
    let Some((old, new)) = swap.templates().find(|(old, _)| is_its_claim(old)).map(|(old, new)| (Pvc(old), Pvc(new)))
    else {
        let size =
            sight.observation.claims.iter().find(|claim| is_its_claim(claim)).map_or("", |claim| Pvc(claim).capacity());
        return Measured { name, is_replaced: false, fate: DiskFate::Same, size, usage };
    };

    let has_other_class = new.storage_class().is_some_and(|class| old.storage_class() != Some(class));
    let is_smaller = Quantity::parse(new.requested_size()) < Quantity::parse(old.requested_size());
    let fate = if has_other_class || is_smaller { DiskFate::Edited } else { DiskFate::Same };
    Measured { name, is_replaced: true, fate, size: new.requested_size(), usage }
}

/// Returns the sizes of the replicas that no readable disk has, as the other brokers report them.
fn unseen_replicas(disks: &[Measured], partitions: &BTreeSet<&str>, sight: &Sight) -> Vec<u64> {
    let largest = largest_replicas(&sight.observation);
    let is_seen =
        |name: &str| disks.iter().filter_map(|disk| disk.usage.known()).any(|usage| usage.folders.contains_key(name));
    let size = |name: &&str| name.rsplit_once('-').and_then(|key| largest.get(&key)).map_or(0, |bytes| *bytes as u64);
    partitions.iter().filter(|name| !is_seen(name)).map(size).collect()
}

impl Measured<'_> {
    /// Returns the sizes of its replicas.
    fn replicas(&self, partitions: &BTreeSet<&str>) -> Vec<u64> {
        let folders = self.usage.known().into_iter().flat_map(|usage| &usage.folders);
        folders.filter(|(name, _)| partitions.contains(name.as_str())).map(|(_, bytes)| *bytes).collect()
    }

    fn load(&self, partitions: &BTreeSet<&str>) -> DiskLoad {
        let (replicas, bytes_today) = (self.replicas(partitions), self.usage.known().map(|usage| usage.bytes));
        let all_files = bytes_today.unwrap_or(0);
        let (partitions, bytes) = match self.is_replaced {
            true => (0, all_files.saturating_sub(replicas.iter().sum())),
            false => (replicas.len(), all_files),
        };
        DiskLoad {
            size: Quantity::parse(self.size).map(|size| size.units()),
            fate: self.fate,
            partitions,
            bytes,
            bytes_today,
        }
    }
}
