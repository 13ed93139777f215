//! The racks over which Kafka spreads replicas.

use crate::change::words::quoted;
use crate::judge::pods::placement::{ZONE, allowed};
use crate::judge::{Fault, found, is_unknown, when};
use crate::platform::Platform;
use crate::platform::process::Process;

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if !process.is_broker() {
        return Vec::new();
    }
    found([
        selector_without_rack(process),
        super::broker_count(process, platform).and_then(|_| rackless(process, platform)),
        when(process.has_pods(), || same_rack(process, platform)),
    ])
}

fn selector_without_rack<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const SELECTOR: &str = "replica.selector.class";
    let selects = process.get(SELECTOR).is_some_and(|class| class.ends_with("RackAwareReplicaSelector"));
    (selects && process.is_broker() && process.get("broker.rack").is_none() && process.is_complete).then(|| {
        let sentence = "consumers read from replicas in their own rack, and the brokers have no rack";
        process.harms("missing-rack", SELECTOR, sentence, "set `broker.rack` to the zone of each broker")
    })
}

/// Finds a broker without a rack among brokers that have one.
fn rackless<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const RACK: &str = "broker.rack";
    process.quorum().filter(|_| process.knows_variables && process.is_complete && process.get(RACK).is_none())?;
    let other = platform.cluster(process).take(1000).find(|one| one.is_broker() && one.get(RACK).is_some())?;
    let sentence = format!(
        "{} has a rack, and this broker has none: Kafka cannot tell which replicas fail together",
        other.id.name
    );
    Some(process.harms("missing-rack", RACK, sentence, "set `broker.rack` for all brokers, or for none"))
}

/// Finds one rack for brokers that are spread over zones.
fn same_rack<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const RACK: &str = "broker.rack";
    let rack = process.get(RACK).filter(|rack| !is_unknown(rack) && process.replicas > 1 && process.is_broker())?;
    // A StatefulSet for each zone has one rack on purpose.
    if platform.cluster(process).take(1000).any(|other| other.is_broker() && other.id != process.id) {
        return None;
    }
    let is_placed =
        process.pod.get("nodeSelector").is_some() || process.pod.pointer("/affinity/nodeAffinity").is_some();
    (!is_placed || allowed(process, ZONE).is_some_and(|zones| zones.len() > 1)).then(|| {
        let sentence = format!("all {} brokers claim rack {}, wherever they run", process.replicas, quoted(rack));
        process.harms("same-rack", RACK, sentence, "take it from the zone of the pod, or keep these pods in one zone")
    })
}
