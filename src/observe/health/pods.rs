//! The problem of each pod that is not Ready or does not answer, with its advice.

use std::collections::BTreeSet;

use kube_verdict::pod::items;
use serde_json::Value;

use super::workloads::{describe, logs};
use super::{Findings, Kind, Layer, Problem, Remedy, drains, erasure, rolls};
use crate::manifest::json::text;
use crate::observe::backlog::Backlog;
use crate::observe::cause::{self, Trouble};
use crate::observe::events::DELAY_SECONDS;
use crate::observe::live::{Pod, Workload};
use crate::observe::pod::revision;
use crate::observe::rollout::pods_of;
use crate::observe::source::{Source, span};
use crate::observe::{Observation, advice, pod, probes, recovery, roll};

/// A restart is worth a warning for so many seconds.
const RECENT: i64 = 3600;
/// A failure follows from a change only if it begins so soon after it.
const SOON_SECONDS: i64 = 600;

pub fn judge(observation: &Observation, findings: &mut Findings) {
    for pod in observation.servers() {
        note_restart(observation, pod, findings.of(Layer::Clients));
        note_parking(observation, pod, findings.of(Layer::Nodes));
        let problem = match pod::is_ready(pod) {
            true if observation.is_up(pod) => continue,
            true => rolls::silent(observation, pod, "Ready, but does not answer"),
            false if rolls::hangs_in_stop(observation, pod) => {
                rolls::silent(observation, pod, "stops, but does not answer")
            }
            false if rolls::hangs_unready(observation, pod) => {
                rolls::silent(observation, pod, "not Ready, and does not answer")
            }
            false => with_way_out(observation, pod, unready(observation, pod), findings),
        };
        // A component that merely starts is the cause of nothing.
        let only_starts = !roll::is_node(pod) && observation.cause(pod).trouble == Trouble::Starts;
        findings.of(if only_starts { Layer::Waiting } else { layer(pod, problem.kind) }).problem(problem);
    }
}

/// Warns of a running pod on which a killed run has left the finalizer.
fn note_parking(observation: &Observation, pod: &Value, findings: &mut Findings) {
    if roll::parking::is_parked(pod) && !pod::is_stopping(pod) && observation.lock_holder().is_none() {
        let (namespace, name) = (&observation.namespace, pod::name(pod));
        let release = roll::parking::release_command(namespace, name);
        let warning = Problem::new(Kind::Finalizer, name, "would not be replaced after its next stop")
            .cause("a run that was to replace its disk has left a finalizer")
            .fix(&format!("Repeat that run, or release the pod: {release}"));
        findings.warning(warning.next(format!("kubectl -n {namespace} describe pod {name}")));
    }
}

/// Adds the advice that depends on more than the cause: to replace a disk, or to undo a change.
fn with_way_out(observation: &Observation, pod: &Value, problem: Problem, findings: &mut Findings) -> Problem {
    let problem = match problem.kind {
        _ if roll::parking::is_parked(pod) && pod::is_stopping(pod) => {
            let fix = "cpgen keeps its successor back to replace a disk. If that run has ended, repeat it, or release the pod.";
            return problem.fix(fix).next(roll::parking::release_command(&observation.namespace, pod::name(pod)));
        }
        Kind::Stopping | Kind::NotReady if rolls::is_rolled(observation, pod) => {
            return problem.fix("A run of cpgen rolls it, and stops no other pod that Kafka needs. Wait for its end.");
        }
        Kind::Stopping => return problem.also(&drains::end_of_hook(observation, pod).unwrap_or_default()),
        Kind::Waiting | Kind::LogRecovery | Kind::Finalizer => return problem,
        Kind::DiskFull | Kind::DiskFailed => return erasure::damaged(observation, pod, problem, findings),
        Kind::Unschedulable => erasure::out_of_reach(observation, pod, problem, findings),
        _ => problem,
    };
    match recent_change(observation, pod) {
        // Every new pod is not Ready for a while.
        Some(age) if problem.kind == Kind::NotReady && (age < 120 || is_on_its_way(observation, pod)) => problem,
        Some(age) => problem
            .also(&format!("A change reached this pod {} ago, shortly before it failed. ", span(age)))
            .remedy(observation, Remedy::Revert),
        None if matches!(problem.kind, Kind::Crash | Kind::CannotStart) => {
            erasure::damaged(observation, pod, problem, findings)
        }
        None => problem,
    }
}

/// True if a new pod starts or catches up, so that nothing has failed.
fn is_on_its_way(observation: &Observation, pod: &Value) -> bool {
    let gain = Backlog::of(observation, pod)
        .filter(|backlog| backlog.bytes > 0)
        .and_then(|backlog| backlog.gain(observation, pod));
    observation.cause(pod).trouble == Trouble::Starts || gain >= Some(1.0)
}

/// Returns the age of a pod that has failed soon after it was created for a new template.
fn recent_change(observation: &Observation, pod: &Value) -> Option<u64> {
    let (workload, created) = (roll::workload_of(observation, pod)?, pod::created(pod)?);
    let siblings = pods_of(workload, &observation.pods);
    let is_newest = Workload(workload).update_revision().is_none_or(|newest| newest == revision(pod));
    let is_rolling =
        siblings.iter().any(|other| revision(other) != revision(pod) && pod::created(other) < Some(created));
    // Once all pods have it, only the time of the last write tells of a change.
    let writers = items(&workload["metadata"], "managedFields")
        .filter(|entry| entry["fieldsV1"]["f:spec"]["f:template"].is_object());
    let written = writers.filter_map(|entry| pod::seconds(text(entry, "/time"))).max();
    let came_with_write = |other: &&Value| {
        let times = pod::created(other).zip(written);
        times.is_some_and(|(created, written)| {
            (created - written).abs() <= SOON_SECONDS && Some(created - DELAY_SECONDS) > pod::created(workload)
        })
    };
    let has_rolled = workload["metadata"]["generation"].as_u64() > Some(1) && siblings.iter().all(came_with_write);
    let has_failed_soon = pod::readiness_changed(pod).is_none_or(|failed| failed - created <= SOON_SECONDS);
    (is_newest && (is_rolling || has_rolled) && has_failed_soon)
        .then(|| (observation.time - created).max(0).unsigned_abs())
}

pub fn layer(pod: &Value, kind: Kind) -> Layer {
    match kind {
        Kind::Waiting => Layer::Waiting,
        _ if !roll::is_node(pod) => Layer::Clients,
        Kind::NotReady | Kind::Stopping => Layer::UnreadyNodes,
        _ => Layer::Nodes,
    }
}

pub fn unready(observation: &Observation, pod: &Value) -> Problem {
    let mut cause = observation.cause(pod);
    // Jolokia ends at SIGTERM, so the broker itself cannot say that it waits.
    if cause::needs_approval(pod, &observation.evidence) && roll::platform(observation).active_controller().is_lacking()
    {
        cause::AWAITS_CONTROLLER.clone_into(&mut cause.text);
    }
    if matches!(cause.trouble, Trouble::NotReady | Trouble::Starts)
        && recovery::of(observation, pod).known() == Some(&true)
    {
        cause.trouble = Trouble::Recovers;
    }
    if matches!(cause.trouble, Trouble::NotReady | Trouble::Starts)
        && let Some(backlog) = Backlog::of(observation, pod).filter(|backlog| backlog.bytes > 0)
        && let Some(gain @ 1.0..) = backlog.gain(observation, pod)
    {
        let (text, source) = (backlog.describe("it", Some(gain)), Source::current("the metrics of the pods"));
        cause = cause::Cause { trouble: Trouble::Starts, text, source, is_unknown: false };
    }
    let (kind, text, fix) = match cause.trouble {
        Trouble::Unschedulable => (Kind::Unschedulable, "cannot be scheduled", ""),
        Trouble::CannotStart => (Kind::CannotStart, "cannot start", ""),
        Trouble::OutOfMemory => (Kind::OutOfMemory, "killed for lack of memory", ""),
        Trouble::Crashes => (Kind::Crash, "crashes", ""),
        Trouble::StartsTooSlowly => (Kind::Crash, "does not start in time", "Raise `probes.startup.failureThreshold`."),
        Trouble::Waits => (Kind::Waiting, "waits for other pods", ""),
        Trouble::NotReady => (Kind::NotReady, "not Ready", ""),
        Trouble::Starts => (Kind::NotReady, "not Ready yet", "Wait."),
        Trouble::StuckInRecovery => (
            Kind::LogRecovery,
            "is stuck in the recovery of its logs",
            "Look at its volume and its Kubernetes node for I/O that hangs. A restart would begin the recovery again.",
        ),
        Trouble::Recovers => {
            (Kind::LogRecovery, "recovers its logs", "Wait. A restart would begin the recovery again.")
        }
        Trouble::Held => (
            Kind::Finalizer,
            "has stopped, but is not replaced",
            "Let the controller that has set the finalizer remove it.",
        ),
        Trouble::Stops => (
            Kind::Stopping,
            "stops",
            "Do not kill it. It stops by itself when Kafka can spare it, or when its hook gives up.",
        ),
    };
    let next = match cause::log_source(pod, observation.time) {
        Some(source) => logs(observation, pod, source.container, source.is_previous),
        None => describe(observation, pod),
    };
    let problem = Problem::new(kind, pod::name(pod), text).explained(cause.clone()).fix(fix).next(next);
    if matches!(cause.trouble, Trouble::Waits | Trouble::Stops | Trouble::Held) {
        return problem;
    }
    let problem = if cause.trouble == Trouble::StartsTooSlowly {
        problem.remedy(observation, Remedy::Change)
    } else {
        problem.advised(observation)
    };
    match problem.kind == Kind::ClusterId && have_one_other_id(observation) {
        true => problem.fix(advice::OTHER_CLUSTER_ID).remedy(observation, Remedy::Change),
        false => problem,
    }
}

/// True if no node runs with the configured cluster id, and all that have read their disks have found the same other one.
fn have_one_other_id(observation: &Observation) -> bool {
    let nodes = || observation.servers().filter(|pod| pod::is_kafka_node(pod));
    let has_read = |pod: &&Value| observation.evidence.logs.contains_key(pod::name(pod));
    let causes = nodes().filter(has_read).map(|pod| observation.cause(pod));
    let id = |cause: cause::Cause| Some(cause.text.split_once("but read ")?.1.split(' ').next()?.to_owned());
    let ids = BTreeSet::from_iter(causes.filter(|cause| cause.trouble != Trouble::Waits).map(id));
    !nodes().any(pod::is_ready) && ids.len() == 1 && !ids.contains(&None)
}

/// Warns about a container that runs again after a recent failure, unless that failure is its problem.
fn note_restart(observation: &Observation, pod: &Value, findings: &mut Findings) {
    for status in Pod(pod).containers().filter(|status| status.is_running()) {
        let Some(end) = status.previous_exit() else { continue };
        let ended = pod::seconds(end.finished_at);
        let is_problem = !status.is_ready() && cause::current_exit(pod, status, observation.time).is_some();
        if is_problem || end.code == 0 || ended.is_none_or(|time| observation.time - time >= RECENT) {
            continue;
        }
        let warning = Problem::new(Kind::Restarted, pod::name(pod), "restarted within the last hour")
            .seen(Source::at("the state of the pod", ended, observation.time))
            .next(logs(observation, pod, status.name(), true));
        findings.warning(match probes::failed_liveness(pod, end, &observation.evidence.events) {
            Some(probe) => warning.cause(probe.message).seen(Source::at("an event", probe.time, observation.time)),
            None if end.is_out_of_memory() => warning
                .cause(&cause::out_of_memory(pod, status))
                .fix(advice::MORE_MEMORY)
                .remedy(observation, Remedy::Change),
            None => warning.cause(&format!("exit code {}", end.code)),
        });
    }
}
