//! Why a pod is not Ready, a workload lacks pods, or a Job has failed.
//!
//! Only evidence from the current failure counts. Without any, the cause is unknown, and its text says what is known.

use kube_verdict::pod::items;
use serde_json::Value;

use super::events::{self, DELAY_SECONDS, Warning};
use super::log::{Log, Quote, failure};
use super::rollout::pods_of;
use super::source::{Source, span};
use super::{Evidence, Fact, log, pod, probes};
use crate::manifest::is_runner;
use crate::observe::live::{Container, Exit, Job, Phase, Pod, Workload};

/// No cause is longer. An exception can have a whole configuration in its message.
const MOST_CHARACTERS: usize = 400;

/// How the text begins if there is no evidence. What follows is no cause.
pub const UNKNOWN: &str = "the cause is unknown";

pub const STARTING: &str = "it is starting";
/// A start without any complaint is normal for so long, if its log advances.
const LONGEST_START_SECONDS: i64 = 600;
/// A container that has run for so long is explained by its own run, and not by the one before.
const START_SECONDS: i64 = 60;

/// Even a slow disk recovers a segment of 1 GiB in this time.
const RECOVERY_STEP_SECONDS: i64 = 120;

/// The cause of a broker that [needs approval](needs_approval) while no controller leads.
pub const AWAITS_CONTROLLER: &str =
    "Kafka waits for a controller to approve its shutdown, and stops cleanly after five minutes without one";

/// What is wrong with a pod.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Trouble {
    Unschedulable,
    /// The kubelet cannot start a container: an image, a Secret or a volume is missing.
    CannotStart,
    OutOfMemory,
    Crashes,
    /// Its startup probe ends it, and its log has no error.
    StartsTooSlowly,
    /// Its start script waits for other pods.
    Waits,
    /// It is in its first start, and nothing has failed.
    Starts,
    NotReady,
    /// It checks its logs after an unclean shutdown.
    Recovers,
    /// That check has made no progress for minutes.
    StuckInRecovery,
    Stops,
    /// Its containers have ended, and a finalizer keeps it.
    Held,
}

#[derive(Clone, Debug)]
pub struct Cause {
    pub trouble: Trouble,
    pub text: String,
    pub source: Source,
    /// True if `text` only says what is known.
    pub is_unknown: bool,
}

impl Cause {
    fn new(trouble: Trouble, text: impl Into<String>, source: Source) -> Cause {
        Cause { trouble, text: text.into(), source, is_unknown: false }
    }

    fn into_unknown(self) -> Cause {
        Cause { text: format!("{UNKNOWN}; {}", self.text), is_unknown: true, ..self }
    }
}

/// The log that explains a pod.
pub struct LogSource<'v> {
    pub container: &'v str,
    pub is_previous: bool,
}

/// Returns the container that keeps a pod from being Ready, or that has ended it.
fn culprit(pod: &Value) -> Option<Container<'_>> {
    Pod(pod)
        .all_containers()
        .find(|container| !container.is_ready() && container.exit().is_none_or(|end| end.code != 0))
}

/// Returns when the current failure of a pod has begun: when it has stopped being Ready, or its container has started since.
pub fn onset(pod: &Value) -> Option<i64> {
    let started = culprit(pod).and_then(|container| pod::seconds(container.started_at()));
    pod::readiness_changed(pod).max(started)
}

/// True if the container of a pod has run for less than `seconds`, and has neither failed nor been Ready.
pub fn is_in_first_start(pod: &Value, seconds: i64, now: i64) -> bool {
    let started = culprit(pod)
        .filter(|container| container.restarts() == 0)
        .and_then(|container| pod::seconds(container.started_at()));
    started
        .is_some_and(|started| now - started < seconds && pod::readiness_changed(pod) <= Some(started + DELAY_SECONDS))
}

/// Returns the end of a container, if that explains why its pod is not Ready now.
pub fn current_exit<'v>(pod: &Value, container: Container<'v>, now: i64) -> Option<Exit<'v>> {
    let ends = [container.exit(), container.previous_exit()];
    // The kubelet reports `Unknown` after a restart of the node.
    let end = ends.into_iter().flatten().find(|end| end.code != 0 && end.reason != "Unknown")?;
    let Some(started) = pod::seconds(container.started_at()) else { return Some(end) };
    let was_ready_since = pod::readiness_changed(pod) > Some(started + DELAY_SECONDS);
    let may_end_again = !end.is_by_signal() && now - started < START_SECONDS;
    (may_end_again && !was_ready_since).then_some(end)
}

/// Returns the log that [`explain_pod`] needs, if any.
pub fn log_source(pod: &Value, now: i64) -> Option<LogSource<'_>> {
    if pod::is_stopping(pod) {
        return None;
    }
    let container = culprit(pod)?;
    let exit = current_exit(pod, container, now);
    let is_needed = exit.map_or(container.is_running(), |end| !end.is_out_of_memory());
    let is_previous = exit.is_some() && container.exit().is_none();
    is_needed.then(|| LogSource { container: container.name(), is_previous })
}

/// Explains a pod that is not Ready.
pub fn explain_pod(pod: &Value, evidence: &Evidence, now: i64) -> Cause {
    let cause = Inquiry { pod, evidence, now }.cause();
    Cause { text: shortened(&cause.text), ..cause }
}

/// Returns the source of a quote from a pod's log.
pub fn log_of(pod: &Value, time: Option<i64>, now: i64) -> Source {
    let is_previous = log_source(pod, now).is_some_and(|source| source.is_previous);
    Source::at(format!("the {}log of {}", if is_previous { "previous " } else { "" }, pod::name(pod)), time, now)
}

struct Inquiry<'i> {
    pod: &'i Value,
    evidence: &'i Evidence,
    now: i64,
}

impl Inquiry<'_> {
    fn by_state(&self, trouble: Trouble, text: impl Into<String>) -> Cause {
        Cause::new(trouble, text, Source::current("the state of the pod"))
    }

    fn by_event(&self, trouble: Trouble, warning: Warning) -> Cause {
        Cause::new(trouble, warning.message, Source::at("an event", warning.time, self.now))
    }

    fn by_log(&self, trouble: Trouble, Quote { text, time }: Quote) -> Cause {
        Cause::new(trouble, text, log_of(self.pod, time, self.now))
    }

    fn log(&self) -> Option<&Log> {
        self.evidence.log(self.pod)
    }

    /// `known` is empty, or ends with a separator.
    fn unknown(&self, trouble: Trouble, known: &str) -> Cause {
        let Some(log) = self.log() else {
            let reason = self.evidence.logs.get(pod::name(self.pod)).and_then(Fact::reason);
            let because = reason.map(|reason| format!(", because {reason}")).unwrap_or_default();
            return self.by_state(trouble, format!("{known}its log has not been read{because}")).into_unknown();
        };
        let Quote { text, time } = failure::ending(log);
        self.by_log(trouble, Quote { text: format!("{known}{text}"), time }).into_unknown()
    }

    fn warnings(&self) -> impl Iterator<Item = Warning<'_>> {
        let started = culprit(self.pod).and_then(|container| pod::seconds(container.started_at()));
        let unready = pod::readiness_changed(self.pod).map(|time| time - DELAY_SECONDS);
        events::about(self.pod, &self.evidence.events, started.max(unready))
    }

    fn cause(&self) -> Cause {
        let Inquiry { pod, evidence, now } = *self;
        if pod::is_stopping(pod) {
            let finalizers = Vec::from_iter(items(&pod["metadata"], "finalizers").filter_map(Value::as_str));
            // The kubelet sets the grace period to zero when it is done with a pod.
            if pod["metadata"]["deletionGracePeriodSeconds"] == 0 && !finalizers.is_empty() && pod::is_server(pod) {
                return self.by_state(Trouble::Held, format!("it waits for the finalizer {}", finalizers.join(", ")));
            }
            return self.by_state(Trouble::Stops, explain_stop(pod, evidence));
        }
        let about_claims = events::about_claims(pod, &evidence.events);
        if let Some(message) = Pod(pod).scheduling_failure() {
            return match about_claims {
                Some(warning) => self.by_event(Trouble::Unschedulable, warning),
                // The rest says that evicting other pods would not help.
                None => self.by_state(Trouble::Unschedulable, message.split(" preemption:").next().unwrap_or_default()),
            };
        }
        if let Some(message) = Pod(pod).eviction_message() {
            return self.by_state(Trouble::Crashes, format!("evicted: {message}"));
        }
        let warning = events::latest(self.warnings());
        let Some(container) = culprit(pod) else {
            return match (warning.or(about_claims), Pod(pod).node()) {
                (Some(warning), _) => self.by_event(Trouble::NotReady, warning),
                (None, Some(node)) => {
                    self.by_state(Trouble::NotReady, format!("its node {node} does not report it as Ready"))
                }
                (None, None) => self.by_state(Trouble::NotReady, "it has not been scheduled yet"),
            };
        };
        let waiting = container.waiting();
        let is_blocked =
            waiting.is_some_and(|waiting| !["CrashLoopBackOff", "PodInitializing"].contains(&waiting.reason));
        if !is_blocked && let Some(end) = current_exit(pod, container, now) {
            return self.ended(container, end);
        }
        let Some(waiting) = waiting else { return self.running(container) };
        match (waiting.message, warning) {
            (Some(message), _) => self.by_state(Trouble::CannotStart, format!("{}: {message}", waiting.reason)),
            (None, Some(warning)) => self.by_event(Trouble::CannotStart, warning),
            (None, None) => self.by_state(Trouble::NotReady, "its container is being created"),
        }
    }

    fn running(&self, container: Container) -> Cause {
        if let Some(end) = container.previous_exit().filter(|end| end.is_by_signal())
            && let Some(limit) = probes::missed_start_limit(self.pod, container, end)
            && self.log().and_then(log::awaited).is_none()
        {
            return self.too_slow(limit, pod::seconds(end.finished_at));
        }
        // A process that starts fails its startup probe for a while, and some probes print nothing.
        let probe = events::latest(self.warnings().filter_map(|warning| {
            Some(Warning { message: warning.message.strip_prefix("Readiness probe failed:")?.trim(), ..warning })
        }));
        let probe = probe.filter(|probe| !probe.message.is_empty() && !probe.message.contains("refused"));
        if let Some(log) = self.log() {
            if let Some(Quote { text, time }) = log::recovery(log) {
                return match time.map(|time| self.now - time) {
                    Some(pause @ RECOVERY_STEP_SECONDS..) => {
                        let text = format!("no progress for {} in its {text}", span(pause.unsigned_abs()));
                        self.by_log(Trouble::StuckInRecovery, Quote { text, time }).into_unknown()
                    }
                    _ => self.by_log(Trouble::Recovers, Quote { text, time }),
                };
            }
            if let Some(text) = log::awaited(log) {
                return self.by_log(Trouble::Waits, Quote { text, time: log.last_time() });
            }
            if let Some(Quote { text, time }) = failure::lasting(log, onset(self.pod), self.now) {
                let symptom = probe.map(|probe| format!("{}; ", probe.message)).unwrap_or_default();
                return self.by_log(Trouble::NotReady, Quote { text: format!("{symptom}its log says: {text}"), time });
            }
        }
        let last_sign = self.log().and_then(Log::last_time).or(pod::seconds(container.started_at()));
        let advances = last_sign.is_some_and(|time| self.now - time < START_SECONDS);
        match probe {
            Some(probe) => self.by_event(Trouble::NotReady, probe),
            None if advances && is_in_first_start(self.pod, LONGEST_START_SECONDS, self.now) => {
                self.by_state(Trouble::Starts, STARTING)
            }
            None => self.unknown(Trouble::NotReady, ""),
        }
    }

    /// Explains a container that its startup probe has ended. A lasting complaint says why it has not started.
    fn too_slow(&self, limit: i64, ended: Option<i64>) -> Cause {
        let text = format!("its startup probe ends it after {}", span(limit.unsigned_abs()));
        match self.log().and_then(|log| failure::until_stop(log, ended)) {
            Some(Quote { text: complaint, time }) => {
                self.by_log(Trouble::Crashes, Quote { text: format!("{text}; its log says: {complaint}"), time })
            }
            None => Cause::new(Trouble::StartsTooSlowly, text, Source::at("the state of the pod", ended, self.now)),
        }
    }

    fn ended(&self, container: Container, end: Exit) -> Cause {
        if end.is_out_of_memory() {
            let source = Source::at("the state of the pod", pod::seconds(end.finished_at), self.now);
            return Cause::new(Trouble::OutOfMemory, out_of_memory(self.pod, container), source);
        }
        let logged = |log: &Log| match log.latest_after("error: ") {
            // The runner also quotes the Jobs of stages, whose failures may have been retried.
            Some(error) if is_runner(self.pod) => Some(error),
            _ if end.is_by_signal() && !log::has_fatal_error(log) => None,
            _ => failure::fatal(log),
        };
        let cause = if let ("StartError", Some(message)) = (end.reason, end.message) {
            self.by_state(Trouble::Crashes, message)
        } else if let Some(quote) = self.log().and_then(logged) {
            self.by_log(Trouble::Crashes, quote)
        } else if let Some(limit) = probes::missed_start_limit(self.pod, container, end)
            && (end.is_by_signal() || self.log().is_some_and(Log::has_signal))
        {
            self.too_slow(limit, pod::seconds(end.finished_at))
        } else if let Some(probe) = probes::failed_liveness(self.pod, end, &self.evidence.events) {
            self.by_event(Trouble::Crashes, probe)
        } else {
            self.unknown(Trouble::Crashes, if end.is_by_signal() { "a signal has ended it, and " } else { "" })
        };
        Cause { text: format!("{} (exit code {})", cause.text, end.code), ..cause }
    }
}

/// Returns why the preStop hook waits. It is empty once the hook has ended.
fn hold<'e>(pod: &Value, evidence: &'e Evidence) -> Option<&'e str> {
    evidence.holds.get(pod::name(pod)).map(|hold| hold.trim())
}

/// True for a broker whose hook has ended, and whose shutdown a controller must approve.
pub fn needs_approval(pod: &Value, evidence: &Evidence) -> bool {
    pod::is_stopping(pod)
        && pod::component(pod) == "kafka"
        && !pod::uses_zookeeper(pod)
        && hold(pod, evidence) == Some("")
}

fn explain_stop(pod: &Value, evidence: &Evidence) -> String {
    if needs_approval(pod, evidence) {
        return "Kafka shuts down, which takes five minutes if no controller approves it".into();
    }
    let is_node = pod::is_kafka_node(pod) || pod::component(pod) == "zookeeper";
    match hold(pod, evidence) {
        Some(hold) if !hold.is_empty() => format!("it waits for other nodes: {hold}"),
        None if is_node => "it waits for other nodes, or its server shuts down".into(),
        _ => "its server shuts down".into(),
    }
}

/// Describes the OOM kill of a container, given its status.
pub fn out_of_memory(pod: &Value, status: Container) -> String {
    let name = status.name();
    match pod::container(pod, name).and_then(|container| container["resources"]["limits"]["memory"].as_str()) {
        Some(limit) => format!("OOMKilled: container {name} needs more memory than its limit of {limit}"),
        None => format!("OOMKilled: the node has run out of memory for container {name}"),
    }
}

/// Returns the pods that keep a workload or Job from being complete, the newest first.
pub fn suspects<'v>(object: &Value, pods: &'v [Value]) -> Vec<&'v Value> {
    let is_suspect = |pod: &&Value| match object["kind"] == "Job" {
        true => Pod(pod).phase() != Phase::Succeeded && !Pod(pod).reports_ready(),
        false => pod::is_server(pod) && !pod::is_ready(pod),
    };
    let mut suspects: Vec<&Value> = pods_of(object, pods).into_iter().rev().filter(is_suspect).collect();
    // The last try of a Job says more than the next one, which only starts.
    suspects.sort_by_key(|pod| Pod(pod).phase() != Phase::Failed);
    suspects
}

/// Returns why Kubernetes does not create the pods of a workload or Job, or has given up on it.
pub fn explain_controller(object: &Value, pods: &[Value], events: &[Value], now: i64) -> Option<Cause> {
    /// A controller tries again at least so often.
    const RETRY_SECONDS: i64 = 1000;
    let cause = |text: &str, source| Cause::new(Trouble::CannotStart, shortened(text), source);
    if let Some(condition) = Workload(object).replica_failure().or(Job(object).failure()) {
        return Some(cause(condition, Source::current(&format!("the state of {}", pod::name(object)))));
    }
    // A refusal is over if a pod has been created since.
    let last_pod = pods_of(object, pods).into_iter().filter_map(pod::created).max();
    let since = last_pod.map(|created| created.max(now - RETRY_SECONDS));
    let warning = events::latest(events::about(object, events, since))?;
    Some(cause(warning.message, Source::at("an event", warning.time, now)))
}

/// Returns a text from the cluster as one line of limited length.
pub fn shortened(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(MOST_CHARACTERS) {
        Some((end, _)) => format!("{}...", &line[..end]),
        None => line,
    }
}
