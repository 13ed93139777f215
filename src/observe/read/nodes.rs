//! Two questions to Kafka's nodes that come before a change: the metadata version, and which partitions need every broker.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::survey::{ask, question};
use crate::cluster::Kubectl;
use crate::manifest::json::text;
use crate::observe::health::kafka::LOG_SIZE;
use crate::observe::metrics::Sample;
use crate::observe::{Fact, Observation, pod};

const METADATA_LEVEL: &str = "kafka_server_metadataloader_currentmetadataversion";
const AT_MIN_ISR: &str = "kafka_cluster_partition_atminisr";
const AT_MIN_ISR_COUNT: &str = "kafka_server_replicamanager_atminisrpartitioncount";

/// So many nodes ask themselves if the first one has got no answer from anybody.
const MOST_TRIES: usize = 2;

/// What the nodes say about the finalized feature `metadata.version`.
pub(crate) enum MetadataLevel {
    Known(u64),
    /// The user may not ask, or the nodes run and do not publish it. The text says which.
    Unreadable(String),
    /// No node answers, for this reason.
    Unanswered(String),
}

/// The partitions that cannot spare a broker. Each is named `TOPIC-NUMBER`.
#[derive(Default)]
pub(crate) struct Partitions {
    /// Those with one replica, by the pod that has it.
    pub single: BTreeMap<String, Vec<String>>,
    /// Those with several replicas, whose ISR is as small as `min.insync.replicas`.
    pub at_min_isr: Vec<String>,
    /// The number of further such partitions. A restricted Jolokia of cpgen 0.3 only counts them.
    pub unnamed: u64,
}

fn of_namespace(namespace: &str) -> Observation {
    Observation { namespace: namespace.to_owned(), ..Observation::default() }
}

/// Asks the nodes that are Ready. One that has not loaded the metadata yet would report the lowest level.
pub(crate) fn metadata_level(kubectl: &dyn Kubectl, namespace: &str, pods: &[Value]) -> MetadataLevel {
    let nodes: Vec<&Value> = pods.iter().filter(|pod| pod::is_kafka_node(pod) && pod::is_ready(pod)).collect();
    let of_all = nodes.iter().filter_map(|node| question(node, text(node, "/status/podIP"), false)).collect();
    let of_itself = |node: &&Value| Vec::from_iter(question(node, "127.0.0.1", true));
    let rounds = nodes.first().map(|first| (first, of_all)).into_iter();
    let rounds = rounds.chain(nodes.iter().rev().take(MOST_TRIES).map(|node| (node, of_itself(node))));
    let mut result = MetadataLevel::Unanswered("no broker or controller is Ready".to_owned());
    for (node, tasks) in rounds {
        let mut answers = of_namespace(namespace);
        let has_tasks = !tasks.is_empty();
        if has_tasks && !ask(kubectl, &mut answers, node, tasks) {
            return MetadataLevel::Unreadable("you may not use pods/exec".to_owned());
        }
        let readings = || answers.readings.values().filter_map(Fact::known);
        if let Some(level) = readings().filter_map(|reading| reading.count(METADATA_LEVEL)).max() {
            return MetadataLevel::Known(level);
        }
        match (&result, answers.readings.values().find_map(Fact::reason)) {
            (MetadataLevel::Unanswered(_), Some(reason)) if readings().next().is_none() => {
                result = MetadataLevel::Unanswered(format!("no node answers: {reason}"));
            }
            _ => result = MetadataLevel::Unreadable("the nodes do not publish it".to_owned()),
        }
    }
    result
}

/// Lets one broker ask all that are Ready.
pub(crate) fn partitions(kubectl: &dyn Kubectl, namespace: &str, pods: &[Value]) -> Fact<Partitions> {
    let brokers: Vec<&Value> = pods.iter().filter(|pod| pod::component(pod) == "kafka" && pod::is_ready(pod)).collect();
    let task = |broker: &&Value| {
        Some(format!(
            "partitions {} {} {}",
            pod::name(broker),
            text(broker, "/status/podIP"),
            pod::port(broker, "jolokia")?
        ))
    };
    let (Some(first), Some(tasks)) = (brokers.first(), brokers.iter().map(task).collect()) else {
        return Fact::Unknown("no broker with Jolokia is Ready".to_owned());
    };
    let mut answers = of_namespace(namespace);
    ask(kubectl, &mut answers, first, tasks);
    let name = |sample: &Sample| format!("{}-{}", sample.label("topic"), sample.label("partition"));
    let (mut holders, mut at_min_isr, mut count) = (BTreeMap::<String, Vec<&String>>::new(), BTreeSet::new(), 0);
    for (broker, reading) in &answers.readings {
        let reading = match reading {
            Fact::Known(reading) => reading,
            Fact::Unknown(reason) => return Fact::Unknown(reason.clone()),
        };
        for log in reading.samples(LOG_SIZE).iter().filter(|log| log.label("topic") != "__cluster_metadata") {
            holders.entry(name(log)).or_default().push(broker);
        }
        at_min_isr.extend(reading.samples(AT_MIN_ISR).iter().filter(|sample| sample.value > 0.0).map(name));
        count += reading.count(AT_MIN_ISR_COUNT).unwrap_or(0);
    }
    let mut partitions = Partitions::default();
    for (partition, brokers) in holders {
        match brokers[..] {
            [only] => partitions.single.entry(only.clone()).or_default().push(partition),
            _ => partitions.at_min_isr.extend(at_min_isr.take(&partition)),
        }
    }
    let named = partitions.single.values().map(Vec::len).sum::<usize>() + partitions.at_min_isr.len();
    partitions.unnamed = count.saturating_sub(named as u64);
    Fact::Known(partitions)
}
