//! How far a broker is behind the other replicas of its partitions.

use std::collections::HashMap;

use kube_verdict::source::counted;
use serde_json::Value;

use super::health::kafka::LOG_SIZE;
use super::metrics::Sample;
use super::source::span;
use super::{Observation, pod};
use crate::overview::bytes;

pub struct Backlog {
    pub bytes: u64,
    /// The number of its partitions, and of all partitions.
    pub partitions: usize,
    all_partitions: usize,
}

/// Like [`bytes`], with a unit also for a few bytes.
pub fn amount(count: u64) -> String {
    if count < 1 << 10 { counted(count, "byte") } else { bytes(count) }
}

fn key(log: &Sample) -> (&str, &str) {
    (log.label("topic"), log.label("partition"))
}

fn is_replicated(log: &&Sample) -> bool {
    log.label("topic") != "__cluster_metadata"
}

/// Returns the bytes of the largest replica of each partition, by its topic and its number.
pub fn largest_replicas(observation: &Observation) -> HashMap<(&str, &str), f64> {
    let mut largest: HashMap<(&str, &str), f64> = HashMap::new();
    let readings = observation.readings.values().filter_map(|reading| reading.known());
    for log in readings.flat_map(|reading| reading.samples(LOG_SIZE)).filter(is_replicated) {
        let size = largest.entry(key(log)).or_default();
        *size = size.max(log.value);
    }
    largest
}

impl Backlog {
    /// Compares each partition of a broker with its largest replica.
    pub fn of(observation: &Observation, broker: &Value) -> Option<Backlog> {
        let own = Vec::from_iter(observation.reading(broker)?.samples(LOG_SIZE).iter().filter(is_replicated));
        let largest = largest_replicas(observation);
        let bytes = own.iter().filter_map(|log| Some(largest.get(&key(log))? - log.value)).sum::<f64>() as u64;
        Some(Backlog { bytes, partitions: own.len(), all_partitions: largest.len() })
    }

    /// Returns the bytes per second by which it has gained in the last minute. New records are taken to spread evenly.
    pub fn gain(&self, observation: &Observation, broker: &Value) -> Option<f64> {
        let others = observation.brokers().filter(|other| pod::name(other) != pod::name(broker));
        let written: f64 = others.filter_map(|other| observation.rate(other, "BytesIn")).sum();
        let share = self.partitions as f64 / self.all_partitions.max(1) as f64;
        Some(observation.rate(broker, "ReplicationBytesIn")? - written * share)
    }

    /// Returns a clause with the bytes that are left, and with an estimate if the gain is known.
    pub fn describe(&self, name: &str, gain: Option<f64>) -> String {
        let left = amount(self.bytes);
        match gain {
            Some(gain @ 1.0..) => {
                format!(
                    "{name} catches up, and is {left} behind, about {} left",
                    span((self.bytes as f64 / gain).ceil() as u64)
                )
            }
            Some(_) => format!("{name} is {left} behind, and has not gained in the last minute"),
            None => format!("{name} is {left} behind"),
        }
    }
}
