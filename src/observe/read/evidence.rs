//! Reads the events and logs that explain problems.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{at_once, both, now, survey, tools, why};
use crate::cluster::{Kubectl, Logs, Query};
use crate::manifest::json::text;
use crate::observe::cause::{self, LogSource, Trouble};
use crate::observe::health::{applications, clients, replicas, workloads};
use crate::observe::live::{Job, Workload};
use crate::observe::log::Log;
use crate::observe::log::failure::LEAD_SECONDS;
use crate::observe::rollout;
use crate::observe::traffic::WINDOW_SECONDS;
use crate::observe::{Evidence, Fact, Observation, log, pod, recovery};
use crate::passwords::scrub_messages;

/// A broker with many partitions logs thousands of lines between its fatal error and its end.
const TAIL_LINES: usize = 5000;
/// If these do not reach back to the beginning of the failure. The kubelet usually keeps no more.
const LONG_TAIL_LINES: usize = 60_000;
/// The pods of one workload usually fail for the same reason.
const MOST_LOGS_OF_WORKLOAD: usize = 3;
const MOST_LOGS: usize = 16;
/// For so long, a run does not quote the complaints of a container that is still in its first start.
const QUIET_START_SECONDS: i64 = 120;

/// Adds events and logs, if something is wrong.
pub fn add(kubectl: &dyn Kubectl, observation: &mut Observation) {
    let unready = observation.servers().filter(|pod| !pod::is_ready(pod));
    let open_jobs = workloads::open_jobs(observation);
    let of_jobs = open_jobs.iter().filter_map(|job| cause::suspects(job, &observation.pods).into_iter().next());
    let suspects: Vec<&Value> = unready.chain(of_jobs).collect();
    let lacks_pods = |object: &Value| workloads::lacks_pods(object, &observation.pods);
    let needs_events = !suspects.is_empty() || observation.workloads().chain(open_jobs).any(lacks_pods);

    let of_failed_work = clients::pods_with_failures(observation).into_iter().filter(|pod| pod::is_ready(pod));
    let mut counts: BTreeMap<(&str, &str), usize> = BTreeMap::new();
    let mut sources: Vec<_> =
        suspects.iter().filter_map(|pod| Some((*pod, cause::log_source(pod, observation.time)?))).collect();
    // Pods that crash explain more than those that wait for them.
    sources.sort_by_key(|(pod, source)| pod::is_running(pod) && !source.is_previous);
    sources.retain(|(pod, _)| {
        let count = counts.entry(pod::creator(pod)).or_default();
        *count += 1;
        *count <= MOST_LOGS_OF_WORKLOAD
    });
    sources.extend(of_failed_work.map(running_log));
    sources.truncate(MOST_LOGS);

    let namespace = &observation.namespace;
    let events = || needs_events.then(|| kubectl.list(&warnings(namespace)).and_then(|listing| listing.complete()));
    let (logs, events) = both(|| logs(kubectl, namespace, &sources), events);
    observation.evidence.logs = logs;
    match events {
        Some(Ok(events)) => observation.evidence.events = scrubbed(events),
        Some(Err(error)) => drop(observation.unread.insert("event".to_owned(), why(&error))),
        None => {}
    }
}

fn running_log(pod: &Value) -> (&Value, LogSource<'_>) {
    (pod, LogSource { container: text(pod::main(pod), "/name"), is_previous: false })
}

/// Reads the current log of each broker that may recover its logs. [`add`] reads only a few, and prefers that of a crash.
pub fn add_start_logs(kubectl: &dyn Kubectl, observation: &mut Observation) {
    let is_open =
        |pod: &&Value| recovery::is_possible(observation, pod) && recovery::current_log(observation, pod).is_none();
    let sources = Vec::from_iter(observation.servers().filter(is_open).map(running_log));
    observation.evidence.start_logs = logs(kubectl, &observation.namespace, &sources);
}

/// Adds the ISRs if advice depends on them. The brokers that are out of sync then try to reach the others, and their logs are read.
pub fn add_replicas(kubectl: &dyn Kubectl, observation: &mut Observation) {
    if !replicas::are_needed(observation) {
        return;
    }
    observation.assignments = tools::assignments(kubectl, observation);
    let suspects = Vec::from_iter(replicas::suspects(observation).into_iter().take(MOST_LOGS_OF_WORKLOAD).cloned());
    survey::dial_from(kubectl, observation, &suspects);
    let sources = Vec::from_iter(suspects.iter().filter(|pod| pod::is_ready(pod)).map(running_log));
    observation.evidence.logs.extend(logs(kubectl, &observation.namespace, &sources));
}

/// Reads who is refused, from the few brokers that have refused most.
pub fn add_client_events(kubectl: &dyn Kubectl, observation: &mut Observation) {
    const LINES: usize = 2000;
    let brokers = Vec::from_iter(applications::witnesses(observation).into_iter().take(MOST_LOGS_OF_WORKLOAD));
    let logs = at_once(&brokers, |broker| {
        let (namespace, pod, container) =
            (&observation.namespace, pod::name(broker), pod::main(broker)["name"].as_str());
        log_of(kubectl, Logs { namespace, pod, container, is_previous: false, tail: Some(LINES), has_times: true })
    });
    // An event is in the metrics from the next sample on, and the look has taken a moment.
    let since = observation.time - WINDOW_SECONDS - 10;
    let events = logs.iter().filter_map(Fact::known).flat_map(|log| log::clients::events(log, since));
    observation.evidence.client_events = events.collect();
    observation.evidence.unread_client_log = logs.iter().find_map(Fact::why).cloned();
}

/// Returns why a workload or Job does not get on. Empty if nothing is in its way. `events` are the warnings of its namespace.
pub(crate) fn reason(kubectl: &dyn Kubectl, object: &Value, pods: &[Value], events: &[Value]) -> String {
    let (mut object, pods, events) = (object.clone(), &scrubbed(pods.to_vec()), scrubbed(events.to_vec()));
    scrub_messages(&mut object);
    let (object, now) = (&object, now());
    let Some(pod) = cause::suspects(object, pods).into_iter().next() else {
        let is_stuck = workloads::lacks_pods(object, pods)
            || Job(object).has_failed()
            || Workload(object).replica_failure().is_some();
        let cause = if is_stuck { cause::explain_controller(object, pods, &events, now) } else { None };
        return cause.map(|cause| cause.text).or_else(|| obstacle(kubectl, object, pods)).unwrap_or_default();
    };
    let namespace = text(object, "/metadata/namespace");
    let source = Vec::from_iter(cause::log_source(pod, now).map(|source| (pod, source)));
    let may_hold = pod::is_stopping(pod) && pod::is_kafka_node(pod) && pod::is_running(pod);
    let hold = may_hold.then(|| survey::hold(kubectl, namespace, pod)).flatten();
    let evidence = Evidence {
        events,
        logs: logs(kubectl, namespace, &source),
        holds: hold.map(|hold| (pod::name(pod).to_owned(), hold)).into_iter().collect(),
        ..Evidence::default()
    };
    let cause = cause::explain_pod(pod, &evidence, now);
    // A server that starts complains of peers that start too, and fails its probe until it is in sync.
    let is_early = cause.trouble == Trouble::NotReady && cause::is_in_first_start(pod, QUIET_START_SECONDS, now);
    format!("{}: {}", pod::name(pod), if is_early { cause::STARTING } else { &cause.text })
}

fn scrubbed(mut objects: Vec<Value>) -> Vec<Value> {
    objects.iter_mut().for_each(scrub_messages);
    objects
}

/// Returns what holds up a Job whose pod runs.
fn obstacle(kubectl: &dyn Kubectl, job: &Value, pods: &[Value]) -> Option<String> {
    if job["kind"] != "Job" {
        return None;
    }
    let pod = pod::name(rollout::pods_of(job, pods).pop()?);
    let namespace = text(job, "/metadata/namespace");
    let log = log_of(kubectl, Logs { namespace, pod, tail: Some(TAIL_LINES), ..Logs::default() });
    Some(format!("{pod}: its log says: {}", log::latest_obstacle(&log.known()?.text)?))
}

/// Returns the query for the events that [`reason`] needs.
pub(crate) fn warnings(namespace: &str) -> Query {
    Query::new(Some(namespace), &["event"]).field("type", "Warning")
}

fn logs(kubectl: &dyn Kubectl, namespace: &str, sources: &[(&Value, LogSource)]) -> BTreeMap<String, Fact<Log>> {
    let read = |(pod, source): &(&Value, LogSource)| {
        let (pod, container, is_previous) = (pod::name(pod), Some(source.container), source.is_previous);
        let request = Logs { namespace, pod, container, is_previous, tail: Some(TAIL_LINES), has_times: true };
        let log = match log_of(kubectl, request) {
            Fact::Known(log) if lacks_beginning(&log) => {
                log_of(kubectl, Logs { tail: Some(LONG_TAIL_LINES), ..request })
            }
            log => log,
        };
        (pod.to_owned(), log)
    };
    at_once(sources, read).into_iter().collect()
}

fn lacks_beginning(log: &Log) -> bool {
    let is_short = log.first_time().zip(log.last_time()).is_some_and(|(first, last)| last - first < LEAD_SECONDS);
    log.line_count() >= TAIL_LINES && is_short && log::has_fatal_error(log)
}

fn log_of(kubectl: &dyn Kubectl, request: Logs) -> Fact<Log> {
    // The kubelet sends this text as if it were the log.
    let is_gone = |text: &str| text.starts_with("unable to retrieve container logs");
    match kubectl.logs(&request) {
        Ok(text) if is_gone(&text) => {
            // It deletes the log of one run as soon as the next has failed too.
            let other = kubectl.logs(&Logs { is_previous: !request.is_previous, ..request }).ok();
            let other = other.map(|text| Log::new(&text)).filter(log::has_fatal_error);
            other.map_or(Fact::failed("the kubelet has deleted it"), Fact::Known)
        }
        Ok(text) => Fact::Known(Log::new(&text)),
        Err(error) => Fact::Unknown(why(&error)),
    }
}
