//! Brokers that go, and the replicas that need them.

use kube_verdict::diff::{Risk, Stake};

use super::Pair;
use super::number::number;
use super::side::Side;
use super::words::{quoted, range};
use crate::platform::process::{Process, Program};

const FEWER: &str = "fewer-brokers";

pub fn risks(pair: &Pair) -> Vec<Risk> {
    let Pair { old, new, .. } = pair;
    if old.program != Program::Kafka || !old.is_broker() || old.replicas <= new.replicas {
        return Vec::new();
    }
    if new.replicas == 0 && pair.after.brokers(new) == 0 {
        let sentence = "all brokers stop, and no client can read or write until they are back".to_owned();
        return vec![new.risk(
            Stake::Service,
            FEWER,
            sentence,
            "keep the brokers running, or tell the owners of all clients",
        )];
    }
    [fewer(old, new.replicas)].into_iter().chain(replication(pair)).collect()
}

fn fewer(old: &Process, remaining: i64) -> Risk {
    let count = old.replicas - remaining;
    let ids = old.first_id.map(|first| (first.saturating_add(remaining), count));
    let (brokers, list) = match ids {
        Some((first, 1)) => (format!("broker {first} stops"), first.to_string()),
        Some((first, count)) => {
            let all: Vec<String> = (0..count.min(20)).map(|at| first.saturating_add(at).to_string()).collect();
            (format!("brokers {} stop", range(first, count)), all.join(","))
        }
        None => (format!("{count} of {} brokers stop", old.replicas), "IDS".to_owned()),
    };
    let sentence =
        format!("{brokers}: partitions with all their replicas there are lost to clients, others have fewer replicas");
    let unregister = if old.is_kraft() { ", and then `kafka-cluster unregister --id ID` for each" } else { "" };
    let instead = format!(
        "first move their partitions to the brokers that stay with `kafka-reassign-partitions`, until `kafka-log-dirs \
         --bootstrap-server HOST:9092 --describe --broker-list {list}` shows none; then reduce the replicas{unregister}"
    );
    old.risk(Stake::Data, FEWER, sentence, instead)
}

/// Properties that say how many replicas the topics have that exist now.
const REPLICATION: [&str; 3] =
    ["default.replication.factor", "offsets.topic.replication.factor", "transaction.state.log.replication.factor"];

fn replication(pair: &Pair) -> Option<Risk> {
    let Pair { old, new, before, after } = pair;
    let (had, remain) = (before.brokers(old), after.brokers(new));
    let factor = |property: &'static str| {
        let factor = number(old, property)?;
        // Topics with more replicas than brokers were never created.
        (factor > remain && factor <= had).then_some((property, factor))
    };
    let (property, factor) = REPLICATION.into_iter().find_map(factor)?;
    let brokers = if remain == 1 { "1 broker remains".to_owned() } else { format!("{remain} brokers remain") };
    let sentence = format!(
        "{brokers}, but topics have {factor} replicas ({}): some replicas have no place, and writes stop where fewer than \
         `min.insync.replicas` are left",
        quoted(property)
    );
    let instead = format!(
        "keep {factor} brokers, or first give all topics {remain} or fewer with `kafka-reassign-partitions`, and lower \
         `min.insync.replicas`"
    );
    Some(new.risk(Stake::Service, FEWER, sentence, instead))
}

/// Returns the risk of a workload that the new side does not have.
pub fn removed(old: &Process, before: &Side, after: &Side) -> Option<Risk> {
    (old.program == Program::Kafka && old.is_broker() && old.replicas > 0).then(|| {
        // It was one of several pools.
        if before.cluster(old).any(|one| one.is_broker() && after.has(one.id)) {
            return fewer(old, 0);
        }
        let sentence = format!(
            "all brokers of this {} go with their partitions, and one with another name starts with empty disks",
            old.id.kind
        );
        let instead = "keep the names of objects (in cpgen's values: `name`, `namespace` and `naming`), or first copy the topics \
                       to the new platform";
        old.risk(Stake::Data, FEWER, sentence, instead)
    })
}
