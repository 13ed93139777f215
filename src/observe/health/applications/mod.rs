//! What do applications get? The metrics of the last minute say what is refused or slow, logs say for whom, and the
//! declarations say which key governs it. Any stranger can cause these findings, so all are warnings.

mod delays;
mod errors;
mod logins;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use serde::Serialize;
use serde_json::Value;

use super::kafka::STATE;
use super::workloads::{logs, open_jobs};
use super::{Findings, Kind, Problem, listed};
use crate::observe::live::{Job, Pod};
use crate::observe::log::clients::ClientEvent;
use crate::observe::source::Source;
use crate::observe::traffic::Occurrences;
use crate::observe::{Fact, Observation, Reason, pod, roll};

const CHECK: &str = "what clients get";
const NO_AGENT: &str =
    "brokers of cpgen 0.5 or older, or without `kafka.rollGate` or `kafka.trafficAgent`, do not report it";
/// A stranger can cause any number of different warnings.
const MOST_WARNINGS_OF_KIND: usize = 20;

/// The last minute, of the brokers that report it.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Traffic {
    pub bytes_in_per_second: u64,
    pub bytes_out_per_second: u64,
    pub records_in_per_second: u64,
    pub errors: Vec<errors::ErrorCount>,
    /// How many of them have a warning. Clients retry the others, as after an election.
    pub reported_errors: u64,
    pub failed_logins: u64,
    pub throttled_clients: usize,
    /// Of the slowest broker. `None` without writes.
    pub writes: Option<delays::WriteTime>,
}

/// What the three parts share.
struct Scene<'o> {
    observation: &'o Observation,
    /// False while nodes restart, partitions move or provisioning runs, and for as long as the metrics still show that.
    is_steady: bool,
}

/// `None` if no broker reports its clients.
pub fn judge(observation: &Observation, findings: &mut Findings) -> Option<Traffic> {
    let has_agent = |broker: &Value| observation.rate(broker, "Seconds").is_some();
    for broker in observation.brokers().filter(|broker| observation.is_up(broker) && !has_agent(broker)) {
        match observation.readings.get(pod::name(broker)) {
            // A pool may have only the role of a controller.
            Some(Fact::Known(reading)) if reading.count(STATE).is_none() => {}
            // A silent broker is unknown already.
            Some(Fact::Unknown(reason)) if !reason.is_ruled_out() => {}
            Some(Fact::Unknown(reason)) => findings.miss(CHECK, reason),
            _ if has_twin_with_agent(observation, broker) => {
                findings.miss(CHECK, &Reason::Failed(format!("the agent in {} reports nothing", pod::name(broker))));
            }
            _ => findings.skip(CHECK, NO_AGENT),
        }
    }
    observation.brokers().find(|broker| has_agent(broker))?;
    observation.evidence.unread_client_log.iter().for_each(|reason| findings.miss("who is refused", reason));
    let scene = &Scene { observation, is_steady: is_steady(observation, findings) };
    let (of_errors, reported_errors) = errors::warnings(scene);
    for warnings in [logins::warnings(scene), of_errors, delays::throttles(scene), delays::slow_writes(scene)] {
        warnings.into_iter().for_each(|warning| findings.warning(warning));
    }
    let rate =
        |series| observation.brokers().filter_map(|broker| observation.rate(broker, series)).sum::<f64>().ceil() as u64;
    Some(Traffic {
        bytes_in_per_second: rate("BytesIn"),
        bytes_out_per_second: rate("BytesOut"),
        records_in_per_second: rate("MessagesIn"),
        errors: errors::counts(observation),
        reported_errors,
        failed_logins: Occurrences::of(observation.windows("FailedLogins")).map_or(0, |failures| failures.count),
        throttled_clients: delays::throttled(observation).len(),
        writes: delays::write_times(observation).into_iter().next().map(|(_, time)| time),
    })
}

/// True if another broker of the same revision has the agent.
fn has_twin_with_agent(observation: &Observation, broker: &Value) -> bool {
    let is_twin =
        |other: &&Value| pod::stem(other) == pod::stem(broker) && pod::revision(other) == pod::revision(broker);
    observation.brokers().filter(is_twin).any(|other| observation.rate(other, "Seconds").is_some())
}

/// True for a pod of one of cpgen's own programs that try logins, topics and rights.
fn is_own_program(pod: &Value) -> bool {
    ["provisioning", "operations"].contains(&pod::component(pod))
}

fn is_steady(observation: &Observation, findings: &Findings) -> bool {
    let disturbs = |pod: &Value| {
        let is_away = roll::is_node(pod) && pod::is_server(pod) && !observation.is_up(pod);
        is_away || (roll::is_node(pod) || is_own_program(pod)) && observation.has_just_changed(pod)
    };
    let moves = |broker| observation.reading(broker)?.count("kafka_server_replicamanager_reassigningpartitions");
    !observation.pods.iter().any(disturbs)
        && !observation.brokers().any(|broker| moves(broker) > Some(0))
        && !open_jobs(observation).into_iter().any(|job| is_own_program(job) && !Job(job).has_failed())
        && !findings.problems.iter().any(|problem| [Kind::Waiting, Kind::MissingPods].contains(&problem.kind))
}

/// Returns the brokers whose logs may name refused clients, the most telling first.
pub fn witnesses(observation: &Observation) -> Vec<&Value> {
    /// No metric counts a client with the wrong protocol, but it reconnects at least so often in a minute.
    const RECONNECTS: u64 = 6;
    let count = |broker, series| Occurrences::of(observation.windows_of(broker, series)).map_or(0, |all| all.count);
    let kinds =
        |broker| errors::abnormal(observation, broker).count() + observation.windows_of(broker, "FailedLogins").count();
    let mut brokers = Vec::from_iter(observation.brokers().filter(|broker| kinds(broker) > 0));
    brokers.sort_by_cached_key(|broker| Reverse(kinds(broker)));
    let busiest = observation.brokers().max_by_key(|broker| count(broker, "ClosedConnections"));
    brokers.extend(busiest.filter(|broker| kinds(broker) == 0 && count(broker, "ClosedConnections") >= RECONNECTS));
    brokers
}

/// True if a warning may need the declarations.
pub fn have_trouble(observation: &Observation) -> bool {
    let mut others = observation.windows("Throttled").chain(observation.windows("FailedLogins"));
    others.next().is_some()
        || observation.brokers().any(|broker| errors::abnormal(observation, broker).next().is_some())
}

fn of_metrics(age_seconds: u64) -> Source {
    Source { name: "the metrics of the brokers".to_owned(), age_seconds: Some(age_seconds) }
}

impl<'o> Scene<'o> {
    /// Returns the pod of the platform that has had the address of an event. The pod of an ended Job keeps its address on paper.
    fn sender(&self, event: &ClientEvent) -> Option<&'o Value> {
        let address = event.address?;
        let has_run = |pod: &Value| pod::is_running(pod) || pod::readiness_changed(pod) >= event.time;
        self.observation.pods.iter().find(|pod| Pod(pod).ip().parse() == Ok(address) && has_run(pod))
    }

    /// True if cpgen's own checks have caused an event, or a server that has waited for its user and ACLs.
    fn is_own(&self, event: &ClientEvent) -> bool {
        let was_starting = |pod: &Value| !pod::is_ready(pod) || pod::readiness_changed(pod) >= event.time;
        self.sender(event).is_some_and(|pod| is_own_program(pod) || was_starting(pod))
    }

    /// Adds the addresses of the clients to the cause, and lets `next` find the first one.
    fn with_clients(&self, warning: Problem, events: &[&ClientEvent]) -> Problem {
        let name = |event: &&ClientEvent| {
            Some(self.sender(event).map_or(event.address?.to_string(), |pod| pod::name(pod).to_owned()))
        };
        let names = Vec::from_iter(BTreeSet::from_iter(events.iter().filter_map(name)));
        let last = events.iter().filter_map(|event| event.time).max();
        let warning = warning.seen(Source::at("the logs of the brokers", last, self.observation.time));
        let Some(address) = events.iter().find_map(|event| event.address) else {
            return warning.next(self.log_command());
        };
        let cause = format!("{}; from {}", warning.cause, listed(&names));
        warning.cause(&cause).next(format!("kubectl get pods -A --field-selector status.podIP={address}"))
    }

    fn log_command(&self) -> String {
        let broker = witnesses(self.observation).into_iter().chain(self.observation.brokers()).next();
        broker
            .map(|broker| logs(self.observation, broker, pod::component(broker), false) + " --since=2m")
            .unwrap_or_default()
    }
}
