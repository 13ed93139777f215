//! The kinds of changes. `KINDS` has their order.

pub mod authorization;
pub mod certificates;
pub mod controller_listener;
pub mod images;
pub mod listeners;
pub mod migration;
pub mod quorum;
pub mod released;
pub mod replication;
pub mod rest;
pub mod scaling;
pub mod storage;
pub mod upgrade;

use std::ops::Range;

use super::draft::State;
use crate::model::component::{provisioning, servers};
use crate::model::part::format::in_namespace;

/// Returns the sections of the components that are clients of Kafka, and last that of the Job.
fn clients() -> impl Iterator<Item = &'static str> {
    servers().chain([&provisioning::COMPONENT]).map(|component| component.key)
}

/// Returns the names of the PVCs that some pods of a StatefulSet have.
fn claims(state: &State, stateful_set: &str, ordinals: Range<u32>) -> Vec<String> {
    let sets = state.platform.instances.iter().filter(|instance| instance.name == stateful_set);
    let of_pods =
        |claim: &str| ordinals.clone().map(|ordinal| format!("{claim}-{stateful_set}-{ordinal}")).collect::<Vec<_>>();
    sets.flat_map(|set| &set.storage.claims).flat_map(|claim| of_pods(&claim.name)).collect()
}

/// Returns the text that says how to delete PVCs that a stage leaves.
fn leftovers(state: &State, claims: &[String]) -> String {
    if claims.is_empty() {
        return String::new();
    }
    let namespace = in_namespace(state.platform.namespace.as_deref());
    format!(
        "The PVCs stay. This deletes them with their data:\n\n```text\nkubectl delete pvc{namespace} {}\n```",
        claims.join(" ")
    )
}
