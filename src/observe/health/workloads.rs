//! The workloads and the Jobs.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use super::pods::{layer, unready};
use super::{Findings, Kind, Problem, Remedy, drift, remedy};
use crate::manifest::json::text;
use crate::observe::cause::{self, Trouble};
use crate::observe::live::{Job, Workload};
use crate::observe::read::POD;
use crate::observe::rollout::{self, pods_of};
use crate::observe::sidecar::{self, HeldPod};
use crate::observe::{Fact, Observation, log, pod, roll};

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
            let problem =
                Problem::new(Kind::MissingPods, name, format!("{ready} of {} pods are Ready", progress.total));
            let problem = match refusal(observation, workload) {
                Some(cause) => problem.explained(cause),
                None => problem.unexplained("Kubernetes reports no recent refusal"),
            };
            let problem = problem.next(describe(observation, workload)).advised(observation);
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

fn refusal(observation: &Observation, object: &Value) -> Option<cause::Cause> {
    cause::explain_controller(object, &observation.pods, &observation.evidence.events, observation.time)
}

/// True if Kubernetes has not created all pods of a workload, or none of a Job.
pub fn lacks_pods(object: &Value, pods: &[Value]) -> bool {
    let counts = |pod: &&&Value| object["kind"] == "Job" || pod::is_server(pod);
    (pods_of(object, pods).iter().filter(counts).count() as u64) < Workload(object).wanted_replicas()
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
                .remedy(observation, Remedy::Change)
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
                observation.cause(pod).trouble,
                Trouble::NotReady | Trouble::Starts | Trouble::Waits | Trouble::Stops
            )
        };
        let of_pod = suspect.filter(is_stuck).map(|pod| unready(observation, pod));
        let is_without_pod = has_failed || lacks_pods(job, &observation.pods);
        let of_controller = || {
            let cause = if is_without_pod { refusal(observation, job)? } else { return None };
            Some(Problem::default().explained(cause).next(describe(observation, job)).advised(observation))
        };
        let Some(found) = of_pod.or_else(of_controller).or(has_failed.then(Problem::default)) else { continue };
        let is_retrying = !has_failed && pods_of(job, &observation.pods).into_iter().any(pod::is_ready);
        let (kind, text) = match (has_failed, is_retrying) {
            (true, _) => (Kind::JobFailed, "this Job has failed"),
            (false, true) => (Kind::JobRetries, "this Job runs again after a failure"),
            (false, false) => (Kind::JobStuck, "this Job is stuck"),
        };

        let next = if found.next.is_empty() { describe(observation, job) } else { found.next.clone() };
        let finding = Problem::new(kind, name, text).caused_as(&found).next(next);
        let finding = match found.advice() {
            Some(advice) => finding.following(observation, advice),
            None if has_failed => finding.fix("Correct the cause."),
            None => finding,
        };
        findings
            .add(!is_retrying, if has_failed { with_next_run(observation, job, suspect, finding) } else { finding });
    }
    Fact::Known(jobs)
}

/// Says how a failed Job runs again.
fn with_next_run(observation: &Observation, job: &Value, pod: Option<&Value>, failure: Problem) -> Problem {
    let ("CronJob", schedule) = pod::creator(job) else {
        // Its log has the cause, and goes with the Job.
        let log = failure.next.clone();
        return failure.remedy(observation, Remedy::RerunJob { job: pod::name(job).to_owned() }).next(log);
    };
    let again = remedy::run_now(observation, schedule);
    let log = pod.and_then(|pod| observation.evidence.log(pod));
    match log.and_then(|log| log::drift(&log.text)) {
        Some(drift) => Problem { text: "this Job has found drift".to_owned(), ..failure }
            .cause(&drift)
            .fix(drift::TURN_ON)
            .remedy(observation, Remedy::Change)
            .also(&format!("To check again: `{again}`.")),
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
