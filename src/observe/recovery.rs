//! Whether a broker recovers its logs.
//!
//! Its state does not settle that: with KRaft, a broker can recover its logs while it is STARTING, and stays in RECOVERY until a
//! controller unfences it. So its log decides, and the state counts only where the log says nothing.

use serde_json::Value;

use super::health::kafka::{RECOVERY, RUNNING, STATE};
use super::live::Pod;
use super::log::{self, Log};
use super::{Fact, Observation, cause, pod};

/// True if a broker runs, and is not known to have finished its start.
pub fn is_possible(observation: &Observation, broker: &Value) -> bool {
    // On a lost Kubernetes node, only the pod turns not Ready.
    let has_passed_probe =
        Pod(broker).reports_ready() || Pod(broker).main_container().is_some_and(|one| one.is_ready());
    let is_starting = |state| state == RECOVERY || state < RUNNING && !has_passed_probe;
    pod::component(broker) == "kafka"
        && pod::is_running(broker)
        && state(observation, broker).map_or(!has_passed_probe, is_starting)
}

fn state(observation: &Observation, broker: &Value) -> Option<u64> {
    observation.reading(broker)?.count(STATE)
}

/// Returns the log of the running server, unless nobody has tried to read it.
pub fn current_log<'o>(observation: &'o Observation, broker: &Value) -> Option<&'o Fact<Log>> {
    let is_current = cause::log_source(broker, observation.time)
        .is_some_and(|source| !source.is_previous && pod::main(broker)["name"] == source.container);
    let (evidence, name) = (&observation.evidence, pod::name(broker));
    evidence.logs.get(name).filter(|_| is_current).or(evidence.start_logs.get(name))
}

pub fn of(observation: &Observation, broker: &Value) -> Fact<bool> {
    let says_so = state(observation, broker) == Some(RECOVERY);
    match current_log(observation, broker) {
        _ if !is_possible(observation, broker) => Fact::Known(false),
        Some(Fact::Known(log)) => Fact::Known(log::recovery(log).is_some() || says_so && !log::has_loaded_logs(log)),
        _ if says_so => Fact::Known(true),
        Some(Fact::Unknown(reason)) => Fact::Unknown(reason.clone()),
        None => Fact::failed("its log has not been read"),
    }
}
