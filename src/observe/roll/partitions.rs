//! The replica lists and ISRs. While all replicas are in sync, the logs that each broker has are its part of these lists.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::observe::Fact;
use crate::observe::health::kafka::{LEADERS, LOG_SIZE};
use crate::observe::metrics::{IS_ACTIVE, Metrics, Sample};
use crate::observe::read::tools::Assignment;
use crate::roller::{Node, Partition, Partitions};

const AT_MIN_ISR: &str = "kafka_cluster_partition_atminisr";

/// The nodes of a platform, and at the same index what each has reported.
pub(super) struct Brokers<'b> {
    pub nodes: &'b [Node],
    pub readings: &'b [Option<&'b Metrics>],
}

fn name(sample: &Sample) -> String {
    format!("{}-{}", sample.label("topic"), sample.label("partition"))
}

fn replica_count(reading: &Metrics, name: &str) -> Option<u64> {
    reading.count(&format!("kafka_server_replicamanager_{name}"))
}

impl Brokers<'_> {
    fn serving(&self) -> impl Iterator<Item = (usize, &Metrics)> {
        let indexes = (0..self.nodes.len()).filter(|index| self.nodes[*index].serves_partitions());
        indexes.filter_map(|index| Some((index, self.readings[index]?)))
    }

    pub fn controller(&self) -> Option<&Metrics> {
        self.readings.iter().flatten().copied().find(|reading| reading.count(IS_ACTIVE) == Some(1))
    }

    fn controller_count(&self, name: &str) -> Option<u64> {
        self.controller()?.count(&format!("kafka_controller_kafkacontroller_{name}"))
    }

    pub fn under_replicated(&self) -> u64 {
        self.serving().filter_map(|(_, reading)| replica_count(reading, "underreplicatedpartitions")).sum()
    }

    fn led(&self) -> u64 {
        self.serving().filter_map(|(_, reading)| reading.count(LEADERS)).sum()
    }

    /// `ids` are the node ids, by index.
    pub fn partitions(&self, ids: &[Option<u64>], assignments: &Fact<Vec<Assignment>>) -> Partitions {
        let brokers = || self.nodes.iter().zip(ids).filter(|(node, _)| node.is_broker);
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
            return self.by_logs().map_or(Partitions::AllInSync, Partitions::Listed);
        }
        let unknown = |reason: &str| Partitions::Unknown(format!("the ISRs are unknown: {reason}"));
        let expected = self.controller_count("globalpartitioncount").unwrap_or_else(|| self.led());
        match assignments {
            Fact::Unknown(reason) => unknown(reason),
            Fact::Known(_) if brokers().any(|(_, id)| id.is_none()) => unknown("a broker's pod does not name its id"),
            Fact::Known(all) if (all.len() as u64) < expected => unknown("kafka-topics does not list all partitions"),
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
            self.nodes[index].is_broker
                && !in_sync.contains(&index)
                && (only_serving_are_active || assigned.contains(&index))
        };
        (0..self.nodes.len()).map(is_fenced).collect()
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
