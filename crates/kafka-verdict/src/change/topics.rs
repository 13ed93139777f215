//! Topics that operators and the Job of cpgen manage. They change or delete the real topic as soon as its description
//! changes.

use kube_verdict::diff::{Id, Risk, Stake};

use super::number::number;
use super::side::Side;
use super::words::{duration, quoted};
use crate::platform::Topic;
use crate::platform::process::Process;

/// How long a topic keeps its messages, if it says so. -1 means for ever.
fn retention(topic: &Topic) -> Option<i64> {
    let time: i64 = topic.config.get("retention.ms")?.trim().parse().ok()?;
    Some(if time < 0 { i64::MAX } else { time })
}

fn policy(topic: &Topic) -> &str {
    topic.config.get("cleanup.policy").map_or("delete", |policy| policy.trim())
}

pub fn risks(before: &Side, after: &Side) -> Vec<Risk> {
    let of_operators = before.topics.iter().flat_map(|(id, old)| match after.topics.get(id) {
        Some(new) => changed(id, old, new, after),
        None => vec![removed(id, old)],
    });
    let of_job = after.provisioned.iter().flat_map(|(key, (id, new))| {
        let removed = |condition: &str| {
            let sentence = format!("topic {} is deleted with all its messages{condition}", quoted(key.1));
            vec![risk(id, "topic-removed", sentence, "first copy what somebody still needs")]
        };
        match (before.provisioned.get(key).map(|(_, old)| old), new) {
            (Some(Some(old)), Some(new)) => changed(id, old, new, after),
            (Some(Some(_)), None) => removed(""),
            (None, None) => removed(", if it exists"),
            (Some(None), _) | (None, Some(_)) => Vec::new(),
        }
    });
    of_operators.chain(of_job).collect()
}

fn risk(id: &Id, rule: &'static str, sentence: String, instead: impl Into<String>) -> Risk {
    Risk { stake: Stake::Data, object: id.clone(), rule, sentence, instead: instead.into() }
}

fn removed(id: &Id, old: &Topic) -> Risk {
    let sentence =
        format!("the operator deletes topic {} with all its messages when this object is deleted", quoted(&old.name));
    let instead = match old.owner.as_str() {
        "confluent" => "keep the object as long as anybody needs the topic",
        _ => "first take the topic from the operator with the annotation `strimzi.io/managed: \"false\"`",
    };
    risk(id, "topic-removed", sentence, instead)
}

fn changed(id: &Id, old: &Topic, new: &Topic, after: &Side) -> Vec<Risk> {
    let mut risks = Vec::new();
    // A topic without a time of its own has that of the brokers.
    let is_own = |one: &&Process| one.is_broker() && one.namespace() == id.namespace && one.owner == new.owner;
    let broker = after.processes.iter().find(is_own);
    let usual = broker.map(super::retention::retention);
    let is_set = retention(old).or(retention(new)).is_some();
    if let (Some(before), Some(after)) = (retention(old).or(usual), retention(new).or(usual))
        && is_set
        && after < before
        && policy(new).contains("delete")
    {
        let until = if before == i64::MAX { "for ever".to_owned() } else { duration(before) };
        let sentence = format!(
            "messages of topic {} that are older than {} are deleted within minutes; until now they were kept {until}",
            quoted(&new.name),
            duration(after)
        );
        risks.push(risk(id, "shorter-retention", sentence, "first copy what somebody still needs"));
    }
    risks.extend(limits(id, old, new, broker));
    let added = policy(new).split(',').map(str::trim).find(|one| !policy(old).contains(one));
    if let Some(added) = added {
        let effect = match added {
            "compact" => "only the newest message of each key is kept, and messages without a key are refused",
            _ => "old messages are deleted, also the last one of a key",
        };
        let sentence = format!(
            "topic {} changes from {} to {}: {effect}",
            quoted(&new.name),
            quoted(policy(old)),
            quoted(policy(new))
        );
        risks.push(risk(id, "cleanup-policy", sentence, "create another topic with the new policy"));
    }
    if let (Some(before), Some(after)) = (old.partitions, new.partitions)
        && after < before
    {
        let sentence =
            format!("Kafka cannot take partitions from topic {}, so that this change fails", quoted(&new.name));
        let instead = format!("keep {before} partitions, or copy the messages to a new topic");
        let fewer = risk(id, "fewer-partitions", sentence, instead);
        risks.push(Risk { stake: Stake::Service, ..fewer });
    }
    if old.replicas.is_some_and(|before| before > 1) && new.replicas == Some(1) {
        let sentence =
            format!("topic {} keeps a single copy of its messages, which one disk can lose", quoted(&new.name));
        risks.push(risk(id, "single-copy", sentence, "keep 2 replicas or more"));
    }
    risks
}

/// Returns a risk for each other property whose change deletes messages, and for limits that fall back to an unknown default.
fn limits(id: &Id, old: &Topic, new: &Topic, broker: Option<&Process>) -> Vec<Risk> {
    const TIERED: &str = "remote.storage.enable";
    let unlimited = |limit: i64| if limit < 0 { i64::MAX } else { limit };
    let own = |topic: &Topic, name: &str| Some(unlimited(topic.config.get(name)?.trim().parse().ok()?));
    let mut changes = Vec::new();
    // The property of the topic, the policy under which it counts, and that of the brokers.
    for (name, counts, of_brokers) in [
        ("retention.ms", "delete", None),
        ("retention.bytes", "delete", Some("log.retention.bytes")),
        ("delete.retention.ms", "compact", Some("log.cleaner.delete.retention.ms")),
        ("min.compaction.lag.ms", "compact", Some("log.cleaner.min.compaction.lag.ms")),
    ] {
        let usual = broker.zip(of_brokers).and_then(|(broker, name)| number(broker, name)).map(unlimited);
        let is_dropped = own(old, name).is_some() && !new.config.contains_key(name);
        let is_lower = own(old, name).or(usual).zip(own(new, name).or(usual)).is_some_and(|(old, new)| new < old);
        if !policy(new).contains(counts) {
            continue;
        } else if is_dropped && broker.is_none() {
            changes.push(format!("`{name}` falls back to the default of the brokers, which may be lower"));
        } else if is_lower && of_brokers.is_some() {
            changes.push(format!("`{name}` gets lower"));
        }
    }
    let is_tiered = |topic: &Topic| topic.config.get(TIERED).is_some_and(|on| on.trim().eq_ignore_ascii_case("true"));
    if is_tiered(old) && !is_tiered(new) {
        changes.push(format!("without `{TIERED}`, only local disks count"));
    }
    let one = |change| {
        let sentence = format!("topic {} can lose messages: {change}", quoted(&new.name));
        risk(id, "shorter-retention", sentence, "keep the old value, or first copy what somebody still needs")
    };
    changes.into_iter().map(one).collect()
}
