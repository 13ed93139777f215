//! Whether the pods of Schema Registry or Connect have the only copy of their state, because its topic is gone.

use serde_json::Value;

use crate::model::component::provisioning::STATE_TOPICS;
use crate::model::component::{connect, schema_registry};
use crate::observe::health::kafka::LOG_SIZE;
use crate::observe::read::watcher::{Found, Inspection};
use crate::observe::{Fact, Observation, Reason, pod};
use crate::roller::{Danger, Hazard};

pub const EXPORT: &str =
    "The pods that run have the only copy. Export it through their REST API before any of them restarts.";

/// An inspection may have listed the topics so long before its end.
const INSPECTION_SECONDS: i64 = 30;

pub fn keeps_state(object: &Value) -> bool {
    [schema_registry::COMPONENT.name, connect::COMPONENT.name].contains(&pod::component(object))
}

/// True if a watcher misses the topic of a component that was Ready before the inspection. Until then, nobody has created it.
pub fn is_lost(observation: &Observation, found: &Found, inspection: &Inspection) -> bool {
    let begin = inspection.time.saturating_sub(INSPECTION_SECONDS);
    let mut ready = observation.servers().filter(|pod| pod::component(pod) == found.r#type && pod::is_ready(pod));
    found.kind == "state-missing" && ready.any(|pod| pod::readiness_changed(pod).is_none_or(|since| since <= begin))
}

/// Returns the topics of a component that are gone. If the watcher is silent, the logs of the brokers can still show that none is.
pub fn lost<'o>(observation: &'o Observation, component: &str) -> Fact<Vec<&'o str>> {
    let pairs = observation.workloads().find_map(|workload| pod::env(&workload["spec"]["template"], STATE_TOPICS));
    let (Some(pairs), Some(around)) = (pairs, &observation.surroundings) else {
        return Fact::Unknown(Reason::RuledOut("no provisioning watcher runs".to_owned()));
    };
    if !observation.workloads().any(pod::is_kafka_node) {
        return Fact::Unknown(Reason::RuledOut(
            "the watcher inspects only declared topics of an external Kafka".to_owned(),
        ));
    }
    let watcher = observation.servers().find(|pod| pod::env(pod, STATE_TOPICS).is_some());
    let reason = match watcher.and_then(|watcher| around.inspections.get(pod::name(watcher))) {
        Some(Fact::Known(inspection)) => match inspection.why_topics_are_unchecked() {
            Some(reason) => Reason::Failed(reason.to_owned()),
            None => {
                let found = inspection.found.iter().filter(|found| found.r#type == component);
                let lost = found.filter(|found| is_lost(observation, found, inspection));
                return Fact::Known(lost.map(|found| found.name.as_str()).collect());
            }
        },
        Some(Fact::Unknown(reason)) => reason.clone(),
        None => Reason::Failed("the watcher has no pod".to_owned()),
    };
    let logs = || observation.readings.values().filter_map(Fact::known).flat_map(|reading| reading.samples(LOG_SIZE));
    let mut topics = pairs.split(' ').filter_map(|pair| pair.strip_prefix(component)?.strip_prefix('='));
    let are_all_seen = topics.all(|topic| logs().any(|log| log.label("topic") == topic));
    if are_all_seen { Fact::Known(Vec::new()) } else { Fact::Unknown(reason) }
}

/// Only a pod that is Ready has loaded its state.
pub(super) fn hazards(observation: &Observation, server: &Value) -> Vec<Hazard> {
    if !keeps_state(server) || !pod::is_ready(server) {
        return Vec::new();
    }
    let component = pod::component(server);
    let hazard = |danger, text: String, advice: &str| Hazard { danger, text, advice: advice.to_owned(), loss: None };
    let only_copy = |topic: &str| {
        let text = format!("topic {topic} is missing, so a restart of {component} erases the state that it kept there");
        hazard(Danger::OnlyCopy, text, EXPORT)
    };
    match lost(observation, component) {
        Fact::Known(topics) => topics.into_iter().map(only_copy).collect(),
        Fact::Unknown(reason) if reason.is_ruled_out() => Vec::new(),
        Fact::Unknown(reason) => {
            let text = format!("{component} would restart although it is unknown whether Kafka still has its state");
            vec![hazard(Danger::UncheckedCopy, text, &reason)]
        }
    }
}
