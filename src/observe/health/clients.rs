//! The work that Kafka's clients do: connectors, ksqlDB's queries, and mirrors.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use super::quorum::{has_pods, silence};
use super::{Findings, Kind, Problem};
use crate::observe::log::Quote;
use crate::observe::metrics::{CONNECTOR_STATE, Metrics, Sample, TASK_STATE};
use crate::observe::source::Source;
use crate::observe::{Fact, Observation, Reason, cause, log, pod};

const WORKER: &str = "kafka_connect_connect_worker_metrics";
const QUERY: &str = "ksql_ksql_metrics_ksql_queries";
const ENGINE: &str = "ksql_ksql_engine_query_stats";

/// Connectors or queries.
#[derive(Debug, Serialize)]
pub struct Tally {
    pub total: usize,
    pub failed: Vec<String>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Mirror {
    pub name: String,
    /// The age of the oldest record without a copy.
    pub lag_seconds: Fact<u64>,
    pub rpo_seconds: Option<u64>,
}

fn pods_of<'o>(observation: &'o Observation, component: &'o str) -> impl Iterator<Item = &'o Value> {
    observation.servers().filter(move |pod| pod::component(pod) == component)
}

fn states(reading: &Metrics) -> impl Iterator<Item = &Sample> {
    reading.samples(CONNECTOR_STATE).iter().chain(reading.samples(TASK_STATE))
}

/// True if a worker has failed to create a connector or task that is assigned to it. Those have no metrics of their own.
fn has_failed_to_start(reading: &Metrics) -> bool {
    [("connector", "connectors"), ("task", "tasks")].iter().any(|(part, plural)| {
        let assigned = reading.count(&format!("kafka_connect_connect_coordinator_metrics_assigned_{plural}"));
        reading.count(&format!("{WORKER}_{part}_startup_failure")) > Some(0)
            && assigned > reading.count(&format!("{WORKER}_{part}_count"))
    })
}

/// Returns the ids of the queries that have an error. One that fails is restarted, and stays `RUNNING`.
fn failed_queries(reading: &Metrics) -> BTreeSet<&str> {
    let errors =
        reading.samples(&format!("{QUERY}_error_status")).iter().filter(|query| query.label("status") != "NO_ERROR");
    let stopped =
        reading.samples(&format!("{QUERY}_query_status")).iter().filter(|query| query.label("status") == "ERROR");
    let mut ids: BTreeSet<&str> = errors.chain(stopped).map(|query| query.label("ksql_query")).collect();
    if ids.is_empty() && reading.count(&format!("{ENGINE}_error_queries")) > Some(0) {
        ids.insert("without a name");
    }
    ids
}

/// Returns the pods whose logs have the cause of a failed connector, query or measurement.
pub fn pods_with_failures(observation: &Observation) -> Vec<&Value> {
    let has_failure = |reading: &Metrics| {
        states(reading).any(|state| state.label("status") == "failed" && state.label("cause").is_empty())
            || has_failed_to_start(reading)
            || !failed_queries(reading).is_empty()
            || reading.count("cpgen_mirror_up") == Some(0)
    };
    observation.servers().filter(|pod| observation.reading(pod).is_some_and(has_failure)).collect()
}

/// Returns the message and the innermost cause of the latest error that mentions one of these texts.
fn latest_error(observation: &Observation, pod: &Value, texts: &[&str]) -> Option<(String, Quote)> {
    log::latest_error(observation.evidence.log(pod)?, texts)
}

/// Gives a problem its cause from the log of a pod.
fn with_logged(observation: &Observation, pod: &Value, problem: Problem, quote: Option<Quote>) -> Problem {
    match quote {
        Some(Quote { text, time }) => problem.cause(&text).seen(cause::log_of(pod, time, observation.time)),
        None => problem.unexplained(&format!("the end of the log of {} does not name it", pod::name(pod))),
    }
}

/// Returns the readings of a component's pods, and why none of them is known, if so.
fn readings<'o>(
    observation: &'o Observation,
    component: &'o str,
    is_complete: impl Fn(&Metrics) -> bool,
    findings: &mut Findings,
) -> (Vec<(&'o Value, &'o Metrics)>, Option<Reason>) {
    let (mut known, mut reason) = (Vec::new(), None);
    for pod in pods_of(observation, component) {
        match observation.reading(pod).filter(|reading| is_complete(reading)) {
            Some(reading) => known.push((pod, reading)),
            None if pod::is_ready(pod) => {
                findings.gap(pod::name(pod), reason.insert(silence(observation, pod::name(pod))))
            }
            None => {}
        }
    }
    let reason = reason.or(known.is_empty().then(|| Reason::Failed("no pod is known to run".to_owned())));
    (known, reason)
}

fn tally(total: usize, failed: BTreeSet<String>, reason: Option<Reason>) -> Fact<Tally> {
    match reason {
        Some(reason) if failed.is_empty() => Fact::Unknown(reason),
        _ => Fact::Known(Tally { total: total.max(failed.len()), failed: failed.into_iter().collect() }),
    }
}

pub fn connectors(observation: &Observation, findings: &mut Findings) -> Option<Fact<Tally>> {
    if !has_pods(observation, |pod| pod::component(pod) == "connect") {
        return None;
    }
    let (workers, reason) = readings(observation, "connect", |reading| reading.has_prefix(WORKER), findings);
    // Each connector has one entry, though every worker may report it.
    let (mut all, mut failed) = (BTreeSet::new(), BTreeMap::new());
    let failure = |name: &str| Problem::new(Kind::ConnectorFailed, &format!("connector {name}"), "failed");
    for (pod, reading) in workers {
        let title = |name: &str| match pod::label(pod, "cpgen.dev/cluster") {
            "main" | "" => name.to_owned(),
            cluster => format!("{cluster}/{name}"),
        };
        for state in states(reading) {
            let name = state.label("connector");
            all.insert(title(name));
            if state.label("status") == "failed" {
                failed.entry(title(name)).or_insert_with(|| match state.label("cause") {
                    "" => {
                        let marks = [
                            &*format!("id={name}-"),
                            &format!("id={name}}}"),
                            &format!(" {name}-"),
                            &format!("'{name}'"),
                        ];
                        with_logged(
                            observation,
                            pod,
                            failure(&title(name)),
                            latest_error(observation, pod, &marks).map(|(_, quote)| quote),
                        )
                    }
                    cause => failure(&title(name)).cause(cause).seen(Source::current("Connect's REST API")),
                });
            }
        }
        if has_failed_to_start(reading) {
            let (message, quote) =
                latest_error(observation, pod, &["Failed to start task ", "Failed to start connector "]).unzip();
            let connector = message.map(|message| title(started_connector(&message)));
            all.extend(connector.clone());
            let name = connector.unwrap_or_else(|| format!("on {}", pod::name(pod)));
            failed.entry(name).or_insert_with_key(|name| with_logged(observation, pod, failure(name), quote));
        }
    }
    let names = failed.keys().cloned().collect();
    for problem in failed.into_values() {
        findings.problem(problem.fix("Remove the cause, and restart the connector.").runbook("ConnectTaskFailed"));
    }
    Some(tally(all.len(), names, reason))
}

/// Returns the connector in `Failed to start task NAME-0` or `Failed to start connector NAME`.
fn started_connector(message: &str) -> &str {
    let of_task = message.split_once("start task ").and_then(|(_, task)| task.rsplit_once('-')).map(|(name, _)| name);
    of_task.or(message.split_once("start connector ").map(|(_, name)| name)).unwrap_or(message)
}

pub fn queries(observation: &Observation, findings: &mut Findings) -> Option<Fact<Tally>> {
    if !has_pods(observation, |pod| pod::component(pod) == "ksql") {
        return None;
    }
    let (servers, reason) = readings(observation, "ksql", |reading| reading.has_prefix(ENGINE), findings);
    let (mut all, mut failed) = (BTreeSet::new(), BTreeSet::new());
    for (pod, reading) in servers {
        all.extend(reading.samples(&format!("{QUERY}_error_status")).iter().map(|query| query.label("ksql_query")));
        for id in failed_queries(reading).into_iter().filter(|id| failed.insert((*id).to_owned())) {
            let problem = Problem::new(Kind::QueryFailed, &format!("query {id}"), "failed");
            let quote = latest_error(observation, pod, &[id]).map(|(_, quote)| quote);
            findings.problem(with_logged(observation, pod, problem, quote).runbook("KsqlQueryFailed"));
        }
    }
    Some(tally(all.len(), failed, reason))
}

/// Returns the mirrors that a pod measures. Without `monitoring` there is none, and only their connectors are judged.
pub fn mirrors(observation: &Observation, findings: &mut Findings) -> Vec<Mirror> {
    readings(observation, "mirroring", |reading| reading.count("cpgen_mirror_up").is_some(), findings);
    let mirror = |pod: &Value| {
        let reading = observation.reading(pod);
        let up = reading.and_then(|reading| reading.samples("cpgen_mirror_up").first());
        let name = up.map_or(pod::name(pod), |up| up.label("mirror"));
        let subject = format!("mirror {name}");
        let rpo_seconds = reading.and_then(|reading| reading.count("cpgen_mirror_rpo_seconds"));
        let ages = reading.map_or(&[][..], |reading| reading.samples("cpgen_mirror_copy_age_seconds"));
        let oldest = ages.iter().max_by_key(|age| age.value as u64);
        let lag_seconds = match up.map(|up| up.value > 0.0) {
            Some(true) => Fact::Known(oldest.map_or(0, |age| age.value as u64)),
            Some(false) => {
                let quote = observation.evidence.log(pod).and_then(|log| log.latest_after("Measuring fails: "));
                let problem = Problem::new(Kind::MirrorUnreachable, &subject, "its lag cannot be measured");
                findings.problem(with_logged(observation, pod, problem, quote).runbook("MirrorUnreachable"));
                Fact::failed("its source or target does not answer")
            }
            None => Fact::Unknown(silence(observation, pod::name(pod))),
        };
        if let Some(stall) = reading.and_then(|reading| reading.samples("cpgen_mirror_stalled_offset").first()) {
            let (partition, cause) = (stall.label("partition"), stall.label("cause"));
            let problem = Problem::new(Kind::MirrorStalled, &subject, "has a failed task")
                .cause(&format!("the record of {partition} at offset {} {cause}", stall.value));
            findings.problem(problem.runbook("MirrorCopyBehind"));
        }
        if let Some((age, rpo)) = oldest.zip(rpo_seconds).filter(|(age, rpo)| age.value as u64 > *rpo) {
            let problem = Problem::new(Kind::MirrorBehind, &subject, format!("misses its RPO of {rpo} s"));
            let cause =
                format!("records of topic {} have been waiting to be copied for {} s", age.label("topic"), age.value);
            findings.problem(problem.cause(&cause).runbook("MirrorCopyBehind"));
        }
        Mirror { name: name.to_owned(), lag_seconds, rpo_seconds }
    };
    pods_of(observation, "mirroring").map(mirror).collect()
}
