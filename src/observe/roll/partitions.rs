//! The replica lists and ISRs. While all replicas are in sync, the logs that each broker has are its part of these lists.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde_json::Value;

use crate::observe::health::kafka::{LEADERS, LOG_SIZE};
use crate::observe::metrics::{Metrics, Sample};
use crate::observe::read::tools::Assignment;
use crate::observe::{Fact, Observation, pod};
use crate::roller::{Partition, Partitions, Platform, Pulse, Quorum};

const AT_MIN_ISR: &str = "kafka_cluster_partition_atminisr";

/// The brokers of a platform whose partitions are still to be filled in.
pub(super) struct Brokers<'b> {
    pub observation: &'b Observation,
    pub platform: &'b Platform,
}

/// Returns a metric of the active controller.
pub fn controller_count(observation: &Observation, platform: &Platform, name: &str) -> Option<u64> {
    let controller = &platform.nodes[platform.active_controller().leader()?];
    observation.readings.get(&controller.name)?.known()?.count(&format!("kafka_controller_kafkacontroller_{name}"))
}

/// Returns how a listing of `kafka-topics` looks better than the metrics. The tool asks any broker, also one that is cut off from
/// its controller. Replicas catch up between the two readings, so it compares only whether there is a shortage, and not its size.
pub fn contradiction(listing: &[Assignment], observation: &Observation, platform: &Platform) -> Option<String> {
    let of_controller = |name| controller_count(observation, platform, name);
    let expected = of_controller("globalpartitioncount").unwrap_or_else(|| Brokers { observation, platform }.led());
    if (listing.len() as u64) < expected {
        return Some("kafka-topics does not list all partitions".to_owned());
    }
    let mut by_leader: HashMap<Option<u64>, Vec<&Assignment>> = HashMap::new();
    listing.iter().for_each(|partition| by_leader.entry(partition.leader).or_default().push(partition));
    let in_sync = BTreeSet::from_iter(listing.iter().flat_map(|partition| &partition.in_sync));
    let disagrees = |broker: &Value| {
        // A broker that is in no ISR may be the one with old metadata.
        let (reading, id) = (observation.reading(broker)?, pod::node_id(broker).filter(|id| in_sync.contains(id))?);
        let led = by_leader.get(&Some(id)).map_or(&[][..], Vec::as_slice);
        let hides = |series, is_short: fn(&&Assignment) -> bool| {
            replica_count(reading, series) > Some(0) && !led.iter().any(is_short)
        };
        (hides("underreplicatedpartitions", |one| one.in_sync.len() < one.replicas.len())
            || hides("underminisrpartitioncount", |one| one.in_sync.len() < one.min_in_sync))
        .then(|| pod::name(broker).to_owned())
    };
    let hides_offline = of_controller("offlinepartitionscount") > Some(0) && !by_leader.contains_key(&None);
    let hides_fenced = of_controller("activebrokercount").is_some_and(|active| active < in_sync.len() as u64);
    let is_migrating =
        platform.nodes.iter().any(|node| node.uses_zookeeper) && platform.members(Quorum::Kraft).next().is_some();
    let of_controller = (hides_offline || hides_fenced && !is_migrating).then(|| "the controller".to_owned());
    Some(format!(
        "kafka-topics lists more in-sync replicas than {} reports",
        observation.servers().find_map(disagrees).or(of_controller)?
    ))
}

fn name(sample: &Sample) -> String {
    format!("{}-{}", sample.label("topic"), sample.label("partition"))
}

fn replica_count(reading: &Metrics, name: &str) -> Option<u64> {
    reading.count(&format!("kafka_server_replicamanager_{name}"))
}

impl Brokers<'_> {
    fn serving(&self) -> impl Iterator<Item = (usize, &Metrics)> {
        let serving = self.platform.nodes.iter().enumerate().filter(|(_, node)| node.serves_partitions());
        serving.filter_map(|(index, node)| Some((index, self.observation.readings.get(&node.name)?.known()?)))
    }

    fn controller_count(&self, name: &str) -> Option<u64> {
        controller_count(self.observation, self.platform, name)
    }

    pub fn under_replicated(&self) -> u64 {
        self.serving().filter_map(|(_, reading)| replica_count(reading, "underreplicatedpartitions")).sum()
    }

    fn led(&self) -> u64 {
        self.serving().filter_map(|(_, reading)| reading.count(LEADERS)).sum()
    }

    /// `ids` are the node ids, by index.
    pub fn partitions(&self, ids: &[Option<u64>]) -> Partitions {
        let brokers = || self.platform.nodes.iter().zip(ids).filter(|(node, _)| node.is_broker);
        let is_at_rest = |reading: &Metrics| {
            replica_count(reading, "underreplicatedpartitions") == Some(0)
                && replica_count(reading, "reassigningpartitions").unwrap_or(0) == 0
        };
        if brokers().any(|(node, _)| node.is_unasked()) {
            return Partitions::Unasked;
        }
        if brokers().all(|(node, _)| node.serves_partitions())
            && self.serving().all(|(_, reading)| is_at_rest(reading))
            && self.controller_count("offlinepartitionscount").unwrap_or(0) == 0
        {
            let by_logs = self.by_logs();
            // The metrics say nothing about a partition whose leader is outside the platform.
            let has_other_brokers = self.controller_count("activebrokercount") > Some(brokers().count() as u64)
                || by_logs.as_ref().is_some_and(|held| held.len() as u64 > self.led());
            if !has_other_brokers {
                return by_logs.map_or(Partitions::AllInSync, Partitions::Listed);
            }
        }
        let unknown = |reason: &str| Partitions::Unknown(format!("the ISRs are unknown: {reason}"));
        match &self.observation.assignments {
            Fact::Unknown(reason) => unknown(reason),
            Fact::Known(_) if brokers().any(|(_, id)| id.is_none()) => unknown("a broker's pod does not name its id"),
            Fact::Known(all) => Partitions::Listed(by_assignments(all, ids)),
        }
    }

    /// `None` if a broker does not name all its logs, as the restricted Jolokia of an early cpgen.
    fn by_logs(&self) -> Option<Vec<Partition>> {
        let (mut holders, mut at_min_isr) = (BTreeMap::<String, Vec<usize>>::new(), BTreeSet::new());
        for (broker, reading) in self.serving() {
            let logs = reading.samples(LOG_SIZE).iter().filter(|log| log.label("topic") != "__cluster_metadata");
            let logs = BTreeSet::from_iter(logs.map(name));
            if replica_count(reading, "partitioncount") != Some(logs.len() as u64) {
                return None;
            }
            logs.into_iter().for_each(|log| holders.entry(log).or_default().push(broker));
            at_min_isr.extend(reading.samples(AT_MIN_ISR).iter().filter(|sample| sample.value > 0.0).map(name));
        }
        let partition = |(name, replicas): (String, Vec<usize>)| {
            // A partition never loses two replicas, so the highest possible minimum is as good as the true one.
            let min_in_sync = replicas.len() - usize::from(!at_min_isr.contains(&name));
            Partition { name, in_sync: replicas.clone(), replicas, min_in_sync }
        };
        Some(holders.into_iter().map(partition).collect())
    }

    /// Says for each node that does not serve whether the others confirm that: by the controller's counts, or by the ISRs.
    pub fn fenced(&self, partitions: &Partitions) -> Vec<bool> {
        let offline = self.controller_count("offlinepartitionscount").unwrap_or(0);
        let only_serving_are_active = self.controller_count("activebrokercount") == Some(self.serving().count() as u64)
            && self.controller_count("globalpartitioncount") == Some(self.led() + offline);
        let listed = if let Partitions::Listed(all) = partitions { &all[..] } else { &[] };
        let assigned = BTreeSet::from_iter(listed.iter().flat_map(|partition| &partition.replicas));
        let in_sync = BTreeSet::from_iter(listed.iter().flat_map(|partition| &partition.in_sync));
        let is_fenced = |index: usize| {
            let node = &self.platform.nodes[index];
            // The counts also add up if a broker that is cut off believes that it serves, and this one really does.
            node.is_broker
                && !in_sync.contains(&index)
                && (only_serving_are_active && node.pulse != Pulse::Beats || assigned.contains(&index))
        };
        (0..self.platform.nodes.len()).map(is_fenced).collect()
    }
}

fn by_assignments(assignments: &[Assignment], ids: &[Option<u64>]) -> Vec<Partition> {
    let indexes: HashMap<u64, usize> = ids.iter().enumerate().filter_map(|(index, id)| Some(((*id)?, index))).collect();
    let index = |id: &u64| indexes.get(id).copied().unwrap_or(ids.len().saturating_add(*id as usize));
    let partition = |assignment: &Assignment| Partition {
        name: assignment.name.clone(),
        replicas: assignment.replicas.iter().map(index).collect(),
        in_sync: assignment.in_sync.iter().map(index).collect(),
        min_in_sync: assignment.min_in_sync,
    };
    assignments.iter().map(partition).collect()
}
