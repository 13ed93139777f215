//! The pods of each component, and the Jobs.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use super::{Findings, Kind, Layer, Problem, rolls};
use crate::manifest::json::text;
use crate::observe::cause::{self, Trouble};
use crate::observe::live::{Job, Pod, Workload};
use crate::observe::metrics::IS_ACTIVE;
use crate::observe::read::POD;
use crate::observe::rollout::{self, pods_of};
use crate::observe::sidecar::{self, HeldPod};
use crate::observe::{Fact, Observation, advice, log, pod, roll};

/// A restart is worth a warning for so many seconds.
const RECENT: i64 = 3600;

/// A StatefulSet or Deployment.
#[derive(Debug, Serialize)]
pub struct Component {
    pub name: String,
    pub component: String,
    pub ready: u64,
    pub replicas: u64,
    /// The number of pods by the tag of their image.
    pub versions: BTreeMap<String, usize>,
    /// How far a rolling update is.
    pub rollout: Option<String>,
}

#[derive(Debug, Default, Serialize)]
pub struct Jobs {
    pub running: Vec<String>,
    pub failed: Vec<String>,
}

pub fn components(observation: &Observation, findings: &mut Findings) -> Vec<Component> {
    for pod in observation.servers() {
        let problem = match pod::is_ready(pod) {
            true if observation.is_up(pod) => {
                note_restart(observation, pod, findings.of(Layer::Clients));
                continue;
            }
            true => rolls::silent(observation, pod, "Ready, but does not answer"),
            false if rolls::hangs_in_stop(observation, pod) => {
                rolls::silent(observation, pod, "stops, but does not answer")
            }
            false => of_pod(observation, pod),
        };
        findings.of(layer(pod, problem.kind)).problem(problem);
    }
    let component = |workload: &Value| {
        let (name, progress) = (pod::name(workload), rollout::of(&roll::hold::lifted(workload), false));
        let pods: Vec<&Value> =
            pods_of(workload, &observation.pods).into_iter().filter(|pod| pod::is_server(pod)).collect();
        let sees_pods = !observation.unread.contains_key(POD);
        let ready = match sees_pods {
            true => pods.iter().filter(|pod| pod::is_ready(pod)).count() as u64,
            false => Workload(workload).ready_replicas(),
        };
        if if sees_pods { lacks_pods(workload, &observation.pods) } else { ready < progress.total } {
            let cause = cause::of_controller(workload, &observation.evidence.events).unwrap_or_default();
            let problem =
                Problem::new(Kind::MissingPods, name, format!("{ready} of {} pods are Ready", progress.total));
            let problem = problem.cause(&cause).next(describe(observation, workload)).advised(observation);
            findings.of(layer(&workload["spec"]["template"], problem.kind)).problem(problem);
        }
        let mut versions = BTreeMap::new();
        pods.iter().for_each(|pod| *versions.entry(pod::version(pod, workload).to_owned()).or_default() += 1);
        Component {
            name: name.to_owned(),
            component: pod::component(workload).to_owned(),
            ready,
            replicas: progress.total,
            versions,
            rollout: (!progress.is_complete).then_some(progress.text),
        }
    };
    observation.workloads().map(component).collect()
}

fn layer(pod: &Value, kind: Kind) -> Layer {
    match kind {
        Kind::Waiting => Layer::Waiting,
        _ if !roll::is_node(pod) => Layer::Clients,
        Kind::NotReady | Kind::Stopping => Layer::UnreadyNodes,
        _ => Layer::Nodes,
    }
}

/// True if Kubernetes has not created all pods of a workload, or none of a Job.
pub fn lacks_pods(object: &Value, pods: &[Value]) -> bool {
    let counts = |pod: &&&Value| object["kind"] == "Job" || pod::is_server(pod);
    (pods_of(object, pods).iter().filter(counts).count() as u64) < Workload(object).wanted_replicas()
}

fn of_pod(observation: &Observation, pod: &Value) -> Problem {
    let mut cause = cause::of_pod(pod, &observation.evidence);
    // Jolokia ends at SIGTERM, so the broker itself cannot say that it waits.
    let leads = |node: &Value| observation.reading(node).and_then(|metrics| metrics.count(IS_ACTIVE)) == Some(1);
    if cause::needs_approval(pod, &observation.evidence) && !observation.servers().any(leads) {
        cause::AWAITS_CONTROLLER.clone_into(&mut cause.text);
    }
    let (kind, text, fix) = match cause.trouble {
        Trouble::Unschedulable => (Kind::Unschedulable, "cannot be scheduled", ""),
        Trouble::CannotStart => (Kind::CannotStart, "cannot start", ""),
        Trouble::OutOfMemory => (Kind::OutOfMemory, "killed for lack of memory", ""),
        Trouble::Crashes => (Kind::Crash, "crashes", "If a change has caused this, apply the previous values again."),
        Trouble::Waits => (Kind::Waiting, "waits for other pods", ""),
        Trouble::NotReady => (Kind::NotReady, "not Ready", ""),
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
    let next = match cause::log_source(pod) {
        Some(source) => logs(observation, pod, source.container, source.is_previous),
        None => describe(observation, pod),
    };
    let problem = Problem::new(kind, pod::name(pod), text).cause(&cause.text).fix(fix).next(next);
    if matches!(cause.trouble, Trouble::Waits | Trouble::Stops | Trouble::Held) {
        return problem;
    }
    let problem = problem.advised(observation);
    match problem.kind == Kind::ClusterId && have_one_other_id(observation) {
        true => problem.fix(advice::OTHER_CLUSTER_ID),
        false => problem,
    }
}

/// True if no node runs with the configured cluster id, and all that have read their disks have found the same other one.
fn have_one_other_id(observation: &Observation) -> bool {
    let nodes = || observation.servers().filter(|pod| pod::is_kafka_node(pod));
    let has_read = |pod: &&Value| observation.evidence.logs.contains_key(pod::name(pod));
    let causes = nodes().filter(has_read).map(|pod| cause::of_pod(pod, &observation.evidence));
    let id = |cause: cause::Cause| Some(cause.text.split_once("but read ")?.1.split(' ').next()?.to_owned());
    let ids = BTreeSet::from_iter(causes.filter(|cause| cause.trouble != Trouble::Waits).map(id));
    !nodes().any(pod::is_ready) && ids.len() == 1 && !ids.contains(&None)
}

/// Warns about a pod that is Ready again after a recent failure.
fn note_restart(observation: &Observation, pod: &Value, findings: &mut Findings) {
    for status in Pod(pod).containers() {
        let Some(end) = status.previous_exit() else { continue };
        let is_recent = pod::seconds(end.finished_at).is_some_and(|time| observation.time - time < RECENT);
        if !is_recent || end.code == 0 {
            continue;
        }
        let warning = Problem::new(Kind::Restarted, pod::name(pod), "restarted within the last hour");
        let warning = warning.next(logs(observation, pod, status.name(), true));
        findings.warning(match end.is_out_of_memory() {
            true => warning.cause(&cause::out_of_memory(pod, status)).fix(advice::MORE_MEMORY),
            false => warning.cause(&format!("exit code {}", end.code)),
        });
    }
}

/// Returns the Jobs that run or have failed. One is over when a later Job for the same work is complete or has failed too.
pub fn open_jobs(observation: &Observation) -> Vec<&Value> {
    let work = |job: &'_ Value| {
        let keys = ["app.kubernetes.io/name", "app.kubernetes.io/component", "cpgen.dev/team", "cpgen.dev/stage"];
        format!("{:?} {:?}", keys.map(|key| pod::label(job, key)), pod::creator(job))
    };
    let jobs = || observation.objects.iter().filter(|object| object["kind"] == "Job" && !pod::is_stopping(object));
    let mut last_ended: BTreeMap<String, &str> = BTreeMap::new();
    for job in jobs().filter(|job| Job(job).has_ended()) {
        let latest = last_ended.entry(work(job)).or_default();
        *latest = text(job, "/metadata/creationTimestamp").max(latest);
    }
    let is_current = |job: &&Value| {
        last_ended.get(&work(job)).is_none_or(|latest| text(job, "/metadata/creationTimestamp") >= *latest)
    };
    jobs().filter(|job| !Job(job).is_complete() && !Job(job).is_suspended()).filter(is_current).collect()
}

pub fn jobs(observation: &Observation, findings: &mut Findings) -> Fact<Jobs> {
    if let Some(reason) = observation.unread.get("job.batch") {
        return Fact::Unknown(reason.clone());
    }
    for job in observation.objects.iter().filter(|job| sidecar::is_held(job)) {
        let Some(held) = HeldPod::find(job, &observation.pods) else { continue };
        let warning = Problem::new(
            Kind::JobSidecar,
            pod::name(job),
            "its program has ended, but Kubernetes does not end the Job",
        );
        findings.warning(
            warning
                .cause(&format!("the sidecar {} keeps running", held.sidecar))
                .fix(sidecar::CURE)
                .next(describe(observation, job)),
        );
    }
    let mut jobs = Jobs::default();
    for job in open_jobs(observation) {
        let (name, has_failed) = (pod::name(job), Job(job).has_failed());
        if has_failed { &mut jobs.failed } else { &mut jobs.running }.push(name.to_owned());
        let suspect = cause::suspects(job, &observation.pods).into_iter().next();
        let is_stuck = |pod: &&Value| {
            !matches!(
                cause::of_pod(pod, &observation.evidence).trouble,
                Trouble::NotReady | Trouble::Waits | Trouble::Stops
            )
        };
        let of_pod = suspect.filter(is_stuck).map(|pod| of_pod(observation, pod));
        let is_without_pod = has_failed || lacks_pods(job, &observation.pods);
        let of_controller = || {
            let cause = cause::of_controller(job, &observation.evidence.events).filter(|_| is_without_pod)?;
            Some(Problem::default().cause(&cause).next(describe(observation, job)).advised(observation))
        };
        let Some(found) = of_pod.or_else(of_controller).or(has_failed.then(Problem::default)) else { continue };
        let is_retrying = !has_failed && pods_of(job, &observation.pods).into_iter().any(pod::is_ready);
        let (kind, text) = match (has_failed, is_retrying) {
            (true, _) => (Kind::JobFailed, "this Job has failed"),
            (false, true) => (Kind::JobRetries, "this Job runs again after a failure"),
            (false, false) => (Kind::JobStuck, "this Job is stuck"),
        };
        let usual = if has_failed { "Correct the cause. `cpgen apply` then runs the Job again." } else { "" };
        let fix = advice::about(&found.cause).map_or(usual, |advice| advice.fix);
        let next = if found.next.is_empty() { describe(observation, job) } else { found.next };
        let finding = Problem::new(kind, name, text).cause(&found.cause).fix(fix).next(next);
        findings.add(!is_retrying, if has_failed { of_schedule(observation, job, suspect, finding) } else { finding });
    }
    Fact::Known(jobs)
}

/// Corrects the advice for the failed Job of a CronJob, which `cpgen apply` does not run again.
fn of_schedule(observation: &Observation, job: &Value, pod: Option<&Value>, failure: Problem) -> Problem {
    let ("CronJob", schedule) = pod::creator(job) else { return failure };
    let again = format!("kubectl create job -n {} --from=cronjob/{schedule} {schedule}-again", observation.namespace);
    let log = pod.and_then(|pod| observation.evidence.logs.get(pod::name(pod))?.known());
    match log.and_then(|log| log::drift(log)) {
        Some(drift) => Problem { text: "this Job has found drift".to_owned(), ..failure }
            .cause(&drift)
            .fix(&format!("{} To check again: `{again}`.", super::declared::REPAIR)),
        None => failure.fix(&format!("Correct the cause. The next run clears this, and `{again}` starts one now.")),
    }
}

pub(super) fn describe(observation: &Observation, object: &Value) -> String {
    let kind = text(object, "/kind").to_lowercase();
    format!("kubectl describe -n {} {kind} {}", observation.namespace, pod::name(object))
}

pub(super) fn logs(observation: &Observation, pod: &Value, container: &str, is_previous: bool) -> String {
    let container = if pod::main(pod)["name"] == container { String::new() } else { format!(" -c {container}") };
    let previous = if is_previous { " --previous" } else { "" };
    format!("kubectl logs -n {} {}{container}{previous}", observation.namespace, pod::name(pod))
}
