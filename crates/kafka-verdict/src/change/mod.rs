//! Finds changes of manifests that Kubernetes accepts, and that harm Kafka's data or clients.
//!
//! [`side::Side`] reads the processes of Kafka's platform from the objects of one side: from the properties files that
//! pods mount, and from the environment variables of the images. [`risks`] pairs the processes of both sides by workload,
//! and gives each pair to the rules.

mod brokers;
mod clients;
mod creation;
mod erased;
mod exposed;
mod internal_topics;
mod metadata;
mod number;
mod queries;
mod query_names;
mod replication;
mod retention;
mod security;
mod side;
mod storage;
mod topics;
mod versions;
pub(crate) mod words;
mod workers;
mod writes;

use std::collections::HashSet;

use kube_verdict::diff::{Object, Risk};

use crate::platform::process::{Origin, Process};
#[doc(hidden)]
pub use replication::{Count, Replication, Setting};
pub use side::Provisioned;
use side::Side;

/// A workload that runs the same program on both sides.
struct Pair<'a> {
    old: &'a Process<'a>,
    new: &'a Process<'a>,
    before: &'a Side<'a>,
    after: &'a Side<'a>,
}

type Check = fn(&Pair) -> Vec<Risk>;

const CHECKS: [Check; 13] = [
    metadata::risks,
    versions::risks,
    storage::risks,
    brokers::risks,
    clients::risks,
    exposed::risks,
    security::risks,
    retention::risks,
    writes::risks,
    workers::risks,
    queries::risks,
    creation::risks,
    erased::risks,
];

/// The checks of properties that an operator passes on. It protects disks, nodes and versions itself.
const OF_OPERATORS: [Check; 3] = [retention::risks, writes::risks, workers::risks];

/// Returns what is at risk if the new objects are applied over the old ones, the worst first. `topics` are those of the old
/// and of the new state.
pub fn risks<'o>(
    old: impl Iterator<Item = &'o Object>,
    new: impl Iterator<Item = &'o Object>,
    topics: [Provisioned<'o>; 2],
) -> Vec<Risk> {
    let [of_old, of_new] = topics;
    let (before, after) = (Side::read(old, of_old), Side::read(new, of_new));
    let mut risks = topics::risks(&before, &after);
    for old in &before.processes {
        risks.extend(metadata::leaving(old, &before, &after));
        match after.process(old) {
            Some(new) => {
                let pair = Pair { old, new, before: &before, after: &after };
                let checks = if old.origin == Origin::Operator { &OF_OPERATORS[..] } else { &CHECKS };
                risks.extend(checks.iter().flat_map(|check| check(&pair)));
            }
            None if !after.has(old.id) => {
                risks.extend(
                    brokers::removed(old, &before, &after).into_iter().chain(metadata::removed(old, &before, &after)),
                );
            }
            None => {}
        }
    }
    risks.sort();
    // Brokers and controllers share many settings.
    let mut known = HashSet::new();
    risks.retain(|risk| known.insert((risk.rule, risk.object.namespace.clone(), risk.sentence.clone())));
    risks
}
