//! Properties that count only when a topic is created, and that no Job carries to the topics that exist.

use std::collections::BTreeSet;

use kube_verdict::diff::{Risk, Stake};

use super::Pair;
use super::internal_topics::internal_topics;
use super::number::number;
use super::words::quoted;
use crate::platform::process::Process;

const RULE: &str = "creation-only";

pub fn risks(pair: &Pair) -> Vec<Risk> {
    [of_internal_topics(pair), of_other_topics(pair)].concat()
}

fn of_internal_topics(Pair { old, new, .. }: &Pair) -> Vec<Risk> {
    let properties: BTreeSet<&str> = old.properties.keys().chain(new.properties.keys()).map(String::as_str).collect();
    let changed: Vec<&str> = properties.into_iter().filter(|name| old.get(name) != new.get(name)).collect();
    let existing: Vec<Vec<String>> = internal_topics(old).map(|(_, names)| names).collect();
    let mut risks = Vec::new();
    for (row, names) in internal_topics(new).filter(|(_, names)| existing.contains(names)) {
        for (property, default) in changed.iter().filter_map(|name| Some((*name, row.fixed_default(name)?))) {
            let value = |server: &Process| server.get(property).map(str::to_owned).or(default.map(|n| n.to_string()));
            if value(old) == value(new) {
                continue;
            }
            let sentence = format!(
                "{} counts only when {} is created: a topic that exists does not change",
                quoted(property),
                quoted(&names[0])
            );
            let instead = match property.ends_with("partitions") {
                true => {
                    "keep the old number: the server finds its records by their partition, so add none to the topic"
                }
                false => "also set it on the topic, with `kafka-configs --alter --entity-type topics`",
            };
            risks.push(new.risk(Stake::Service, RULE, sentence, instead));
        }
    }
    risks
}

fn of_other_topics(Pair { old, new, before, after }: &Pair) -> Vec<Risk> {
    let risk = |(property, key): (&str, &str)| {
        let (was, is) = (number(old, property)?, number(new, property)?);
        let sentence =
            format!("`{property}` changes from {was} to {is} only for new topics: those that exist keep their {key}");
        let instead = format!("to change a topic that exists, list it with `{key}` in `topics` of cpgen's values");
        (was != is).then(|| new.risk(Stake::Service, RULE, sentence, instead))
    };
    // A default that follows the number of brokers is no wish for the topics that exist.
    let replicas = (before.brokers(old) == after.brokers(new)).then_some(("default.replication.factor", "replicas"));
    let defaults = replicas.into_iter().chain([("num.partitions", "partitions")]);
    defaults.filter(|_| old.is_broker() && new.is_broker()).filter_map(risk).collect()
}
