//! What a PVC does to its server, and what Jobs do to replicas. These StorageClasses pass a trial, and then fail:
//!
//! | class | its server |
//! |---|---|
//! | `crashing` | crashes, unless its pod has the annotation `fixed` |
//! | `scarce` | stays Pending, because no further volume comes |
//! | `far` | lands in the zone of its neighbour |

use cpgen::cluster::ObjectRef;
use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::Value;

use super::super::{World, text};
use super::Condition::{self, *};
use super::Truth;

const RECORD_TOPIC: &str = "__cpgen-operations";

impl World {
    fn claims_of<'w>(&'w self, pod: &'w Value) -> impl Iterator<Item = &'w Value> {
        let names = items(&pod["spec"], "volumes").map(|volume| text(volume, "/persistentVolumeClaim/claimName"));
        names.filter_map(|name| self.objects.get(&ObjectRef::new("", "PersistentVolumeClaim", name)))
    }

    /// Returns the condition into which its PVCs force the server of a pod.
    pub(super) fn disk_fault(&self, pod: &Value) -> Option<Condition> {
        let needed_bytes = self.truth.as_ref()?.needed_bytes;
        self.claims_of(pod).find_map(|claim| {
            let Some(capacity) = Quantity::parse(text(claim, "/status/capacity/storage")) else { return Some(Pending) };
            let is_unfit =
                claim["spec"]["storageClassName"] == "crashing" && pod["metadata"]["annotations"]["fixed"].is_null();
            (is_unfit || capacity.units() < needed_bytes).then_some(Crashing)
        })
    }

    /// Each of three neighbours has a zone of its own.
    pub(super) fn zone_of(&self, pod: &Value) -> String {
        let ordinal: usize = text(pod, "/metadata/name").rsplit('-').next().unwrap().parse().unwrap();
        let is_far = self.claims_of(pod).any(|claim| claim["spec"]["storageClassName"] == "far");
        format!("zone-{}", if is_far && ordinal == 0 { 1 } else { ordinal % 3 })
    }

    /// Gives the topics the replication factors of the provisioning state.
    pub(in super::super) fn replicate_topics(&mut self) {
        let files = self.of_kind("ConfigMap").filter_map(|map| map["data"].as_object()).flatten();
        let states = Vec::from_iter(files.filter_map(|(_, text)| text.as_str()?.parse::<Value>().ok()));
        let Some(truth) = &mut self.truth else { return };
        for (topic, wanted) in states.iter().filter_map(|state| state["topics"].as_object()).flatten() {
            truth.grow(topic, wanted["replicas"].as_u64().unwrap_or(0) as usize);
        }
    }

    /// The Job of a throttle creates its topic as it starts, on the brokers that serve, and gives it all replicas before it ends.
    pub(in super::super) fn keep_record(&mut self, is_ending: bool) {
        let Some(truth) = &mut self.truth else { return };
        let serving =
            Vec::from_iter((0..truth.servers.len()).filter(|index| truth.servers[*index].replicates()).take(3));
        if truth.partitions.iter().all(|partition| partition.topic != RECORD_TOPIC) && !serving.is_empty() {
            truth.add_partition(RECORD_TOPIC, &serving, serving.len().max(2) - 1);
        }
        if is_ending {
            truth.grow(RECORD_TOPIC, 3);
        }
    }
}

impl Truth {
    /// Follows the PVCs of a server whose pod exists.
    pub(super) fn follow_disks(&mut self, index: usize, fault: Option<Condition>) {
        let server = &mut self.servers[index];
        match fault {
            Some(fault) if !server.has_bad_disk => (server.condition, server.is_broken_by_change) = (fault, true),
            None if server.has_bad_disk => (server.condition, server.is_broken_by_change) = (Healthy, false),
            _ => return,
        }
        server.has_bad_disk = fault.is_some();
        self.end_process(index, false);
    }

    fn grow(&mut self, topic: &str, replicas: usize) {
        let brokers = Vec::from_iter((0..self.servers.len()).filter(|index| self.servers[*index].is_broker));
        for partition in self.partitions.iter_mut().filter(|partition| partition.topic == topic) {
            let others = Vec::from_iter(brokers.iter().copied().filter(|broker| !partition.replicas.contains(broker)));
            partition.replicas.extend(others.into_iter().take(replicas.saturating_sub(partition.replicas.len())));
        }
    }

    pub(super) fn note_erasure(&mut self, claim: &str) {
        self.erased.push(claim.to_owned());
        if let Some(topic) = self.topic_after_erasure.take() {
            let serving = Vec::from_iter((0..self.servers.len()).filter(|index| self.servers[*index].replicates()));
            serving.into_iter().for_each(|broker| self.add_partition(topic, &[broker], 1));
        }
    }

    /// Returns the disk and the bytes of each replica of a topic.
    pub(super) fn placement(&self, topic: &str) -> (&'static str, u64) {
        let known = self.placements.iter().find(|(name, ..)| *name == topic);
        known.map_or(("disk0", 1 << 20), |(_, disk, bytes)| (disk, *bytes))
    }

    /// Returns what `du` prints for a disk of a server.
    pub(super) fn du(&self, server: usize, path: &str) -> String {
        let (mut lines, mut total) = (String::new(), self.used_bytes);
        for partition in self.partitions.iter().filter(|partition| partition.replicas.contains(&server)) {
            let (disk, bytes) = self.placement(partition.topic);
            if path.ends_with(disk) {
                lines.push_str(&format!("{bytes}\t{path}/logs/{}-{}\n", partition.topic, partition.number));
                total += bytes;
            }
        }
        format!("{lines}{total}\t{path}/logs\n{total}\t{path}\n")
    }
}
