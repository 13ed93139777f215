//! Why partitions lack replicas: which broker is out of sync, and which step fails for it.

use std::collections::BTreeSet;

use serde_json::Value;

use super::storage::has_failed_disk;
use super::{Findings, Problem, Remedy, comeback, declared, dials, listed, pods};
use crate::observe::backlog::Backlog;
use crate::observe::cause;
use crate::observe::live::Workload;
use crate::observe::log::failure;
use crate::observe::read::tools::Assignment;
use crate::observe::rollout::pods_of;
use crate::observe::source::Source;
use crate::observe::{Observation, pod};

const SHORTAGES: [&str; 3] = [
    super::kafka::UNDER_REPLICATED,
    "kafka_server_replicamanager_underminisrpartitioncount",
    "kafka_controller_kafkacontroller_offlinepartitionscount",
];

/// Returns the brokers that do not serve, if there are any.
fn outage(observation: &Observation) -> Option<String> {
    let down = observation.brokers().filter(|pod| !observation.serves(pod));
    let down = Vec::from_iter(down.map(|pod| pod::name(pod).to_owned()));
    // A pod may be missing, or still be that of a chart.
    let lacks_pods = |set: &&Value| {
        let serving = pods_of(set, &observation.pods).into_iter().filter(|pod| observation.serves(pod)).count();
        pod::component(set) == "kafka" && (serving as u64) < Workload(set).wanted_replicas()
    };
    if down.is_empty() {
        observation.workloads().find(lacks_pods).map(|set| format!("not all pods of {} run", pod::name(set)))
    } else {
        Some(format!("down: {}", listed(&down)))
    }
}

/// True if a cause or an advice depends on the ISRs. Reading them starts a JVM, which a broker that is just down does not justify.
pub fn are_needed(observation: &Observation) -> bool {
    let mut readings = observation.readings.values().filter_map(|reading| reading.known());
    let is_short = readings.any(|reading| SHORTAGES.iter().any(|series| reading.count(series) > Some(0)));
    if observation.brokers().any(|pod| has_failed_disk(observation, pod)) {
        return true;
    }
    if outage(observation).is_none() {
        return is_short;
    }
    let mut findings = Findings::default();
    pods::judge(observation, &mut findings);
    observation.surroundings.iter().for_each(|around| comeback::claims(observation, around, &mut findings));
    findings.needs_isrs
}

/// Returns the ids of the brokers that some ISR lacks.
fn out_of_sync(assignments: &[Assignment]) -> BTreeSet<u64> {
    assignments.iter().flat_map(|one| one.replicas.iter().filter(|id| !one.in_sync.contains(id))).copied().collect()
}

/// Returns the serving brokers that are out of sync, or have lost a disk.
pub fn suspects(observation: &Observation) -> Vec<&Value> {
    let ids = observation.assignments.known().map(|all| out_of_sync(all)).unwrap_or_default();
    let is_suspect =
        |pod: &Value| pod::node_id(pod).is_some_and(|id| ids.contains(&id)) || has_failed_disk(observation, pod);
    observation.brokers().filter(|pod| observation.serves(pod) && is_suspect(pod)).collect()
}

/// Adds the cause to a problem about partitions.
pub fn explained(observation: &Observation, problem: Problem) -> Problem {
    if let Some(outage) = outage(observation) {
        return problem.cause(&outage);
    }
    let suspects = suspects(observation);
    let candidates =
        if observation.assignments.known().is_some() { suspects.clone() } else { observation.brokers().collect() };
    if let Some(broker) = candidates.iter().find(|pod| has_failed_disk(observation, pod)) {
        return problem.cause(&format!("{} has stopped using a disk", pod::name(broker)));
    }
    if let Some((broker, step)) =
        candidates.iter().find_map(|pod| Some((pod::name(pod), dials::failing_step(observation, pod)?)))
    {
        return problem.cause(&format!("from {broker}, {step}")).seen(Source::current(dials::SOURCE));
    }
    let Some(assignments) = observation.assignments.known() else {
        let reason = observation.assignments.reason().unwrap_or_default();
        return problem.unexplained(&format!("all brokers run, and the ISRs could not be read: {reason}"));
    };
    let problem = problem.seen(Source::current("the ISRs"));
    let ids = BTreeSet::from_iter(observation.brokers().filter_map(pod::node_id));
    let has_all_ids =
        observation.brokers().count() == ids.len() && observation.servers().all(|pod| !pod::component(pod).is_empty());
    if has_all_ids && let Some(id) = out_of_sync(assignments).difference(&ids).next() {
        let fix = "Start that broker again with its disk. To remove a broker, lower `replicas`.";
        return problem
            .cause(&format!("broker {id} has replicas, but no pod"))
            .fix(fix)
            .remedy(observation, Remedy::StagedChange);
    }
    match assignments.iter().find(|one| one.replicas.len() < one.min_in_sync) {
        _ if !suspects.is_empty() => lagging(observation, &suspects, problem),
        Some(Assignment { name, replicas, min_in_sync, .. }) => problem
            .cause(&format!(
                "{name} has min.insync.replicas={min_in_sync}, but a replication factor of {}",
                replicas.len()
            ))
            .fix("Raise the replication factor of the topic, or lower its `min.insync.replicas`."),
        None => problem.unexplained("a moment later, all replicas were in sync"),
    }
}

/// Explains brokers that reach the others, and are out of sync.
fn lagging(observation: &Observation, brokers: &[&Value], problem: Problem) -> Problem {
    let names = listed(&Vec::from_iter(brokers.iter().map(|pod| pod::name(pod).to_owned())));
    let is_measured = brokers.iter().all(|pod| observation.dials.has_dialled(pod));
    let steps =
        if is_measured { "name lookups, connections and answers work" } else { "not all connections were measured" };
    let backlogs = brokers.iter().filter_map(|broker| Some((*broker, Backlog::of(observation, broker)?)));
    let largest = backlogs.filter(|(_, backlog)| backlog.bytes > 0).max_by_key(|(_, backlog)| backlog.bytes);
    let gain = largest.as_ref().and_then(|(broker, backlog)| backlog.gain(observation, broker));
    let progress = largest.map(|(broker, backlog)| format!("; {}", backlog.describe(pod::name(broker), gain)));
    let known = format!("out of sync: {names}; {steps}{}", progress.unwrap_or_default());
    let is_gaining = gain >= Some(1.0);
    for broker in brokers.iter().filter(|_| !is_gaining) {
        if let Some(error) =
            observation.evidence.log(broker).and_then(|log| failure::fetcher_complaint(log, observation.time))
        {
            let cause = format!("{known}; {} logs: {}", pod::name(broker), error.text);
            return problem.cause(&cause).seen(cause::log_of(broker, error.time, observation.time));
        }
    }
    let mut settings = observation.settings.known().into_iter().flatten();
    match settings.find(|((_, property), _)| property.ends_with("replication.throttled.rate")) {
        Some(((_, property), rate)) => problem
            .cause(&format!("{known}; replication is throttled: {property}={rate}"))
            .seen(declared::source_of_settings(observation))
            .fix("Wait, or raise or remove the throttle with `kafka-configs --alter`."),
        None if is_gaining => problem.cause(&known).fix("Wait."),
        None => problem.unexplained(&known).fix("A broker that has just started needs time to catch up."),
    }
}
