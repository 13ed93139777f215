//! Why the GitOps runner has failed or does not start, and what a sync waits for.

use serde_json::Value;

use super::remedy::is_hook;
use super::{Findings, Kind, Problem, Remedy};
use crate::manifest::is_runner;
use crate::observe::live::{Job, Phase, Pod};
use crate::observe::owner::{self, Tool};
use crate::observe::{Observation, pod, rollout};

/// The annotations in which a runner under Argo CD leaves why it has failed, and the end of its log.
pub const REASON: &str = "cpgen.dev/reason";
pub const LOG: &str = "cpgen.dev/log";

const LATE: &str = "its pod has not started in time, or another run has kept the lock";
const MERGE: &str = "Merge a correction, an acceptance or a revert.";
const START: &str = "Correct `gitops.runner.image`, or the placement and resources of `provisioning`, and merge that.";

/// Rewrites the problems about the Jobs of the runner, which `cpgen apply` does not run again.
pub fn explain(observation: &Observation, findings: &mut Findings) {
    let namespace = &observation.namespace;
    let jobs = || observation.objects.iter().filter(|object| is_runner(object));
    let is_of_runner = |problem: &Problem| jobs().any(|job| problem.subjects.iter().any(|name| name == pod::name(job)));
    for problem in &mut findings.problems {
        if let Some(job) = jobs().find(|job| problem.subjects.iter().any(|name| name == pod::name(job))) {
            explain_start(observation, job, problem);
        }
    }
    let is_failure = |problem: &Problem| problem.kind == Kind::JobFailed && is_of_runner(problem);
    let failure = findings.problems.iter().position(is_failure).map(|position| findings.problems.remove(position));
    let kept = jobs().find_map(|job| Some((pod::name(job), job["metadata"]["annotations"][REASON].as_str()?)));
    let problem =
        |name: &str| Problem::new(Kind::RunnerFailed, name, "the runner has stopped, and holds the sync back");
    let problem = match (kept, failure) {
        (Some((name, reason)), _) => {
            let log = format!("{{.metadata.annotations.{}}}", LOG.replace('.', "\\."));
            problem(name)
                .cause(reason)
                .fix(MERGE)
                .remedy(observation, Remedy::Resume)
                .next(format!("kubectl get job -n {namespace} {name} -o jsonpath='{log}'"))
        }
        (None, Some(failure)) => {
            let name = failure.subjects.concat();
            let problem = problem(&name).caused_as(&failure).next(failure.next);
            match jobs().any(|job| pod::name(job) == name && Job(job).has_passed_deadline()) {
                true => problem.cause(LATE).fix(START),
                false => problem.fix(MERGE).remedy(observation, Remedy::Resume),
            }
        }
        (None, None) => return,
    };
    findings.problems.retain(|problem| !is_failure(problem));
    findings.problem(problem);
    // It would say the same.
    findings.warnings.retain(|warning| warning.kind != Kind::UnfinishedPlan);
}

/// Says what helps if the pod of a runner's Job does not start.
fn explain_start(observation: &Observation, job: &Value, problem: &mut Problem) {
    let pods = rollout::pods_of(job, &observation.pods);
    let cannot_start = pods.is_empty() || pods.iter().any(|pod| Pod(pod).phase() == Phase::Pending);
    if problem.kind != Kind::JobStuck || !cannot_start {
        return;
    }
    "the runner cannot start, and holds the sync back".clone_into(&mut problem.text);
    let stuck = std::mem::take(problem).fix(START).next(super::workloads::describe(observation, job));
    *problem = if is_hook(job) { stuck.remedy(observation, Remedy::EndSync) } else { stuck };
}

/// Warns if Argo CD may be waiting for a pod or a Job with a problem, because it looks at no other commit meanwhile.
pub fn waiting_sync(observation: &Observation, findings: &mut Findings) {
    let Some(owner) = owner::of(&observation.objects).into_iter().find(|owner| owner.tool == Tool::ArgoCd) else {
        return;
    };
    let hooks = || observation.objects.iter().filter(|object| object["kind"] == "Job" && is_hook(object));
    let is_awaited = |name: &String| {
        observation.servers().any(|pod| pod::name(pod) == name && !pod::is_ready(pod))
            || hooks().any(|job| pod::name(job) == name && !is_runner(job))
    };
    let running_hook = hooks().find(|job| !Job(job).has_succeeded() && !Job(job).has_failed());
    // Each roll has pods that stop and start.
    let is_lasting = |problem: &&Problem| match problem.kind {
        Kind::Stopping | Kind::Waiting | Kind::LogRecovery | Kind::JobFailed => false,
        Kind::NotReady => running_hook.is_none(),
        _ => true,
    };
    let mut subjects = findings.problems.iter().filter(is_lasting).flat_map(|problem| &problem.subjects);
    let Some(subject) = subjects.find(|name| is_awaited(name)) else { return };
    let has_passed_runner = hooks().any(|job| is_runner(job) && Job(job).has_succeeded());
    let cause = match running_hook {
        Some(job) => format!("its hook {} has not ended, and {subject} has a problem", pod::name(job)),
        None if has_passed_runner && hooks().any(|job| !is_runner(job)) => {
            format!("without `gitops.runner.alwaysRoll`, a sync waits without a limit until {subject} is Ready")
        }
        None => return,
    };
    let warning =
        Problem::new(Kind::SyncWaits, &owner.name, "a sync of this Application can hold the next commit back");
    findings.warning(warning.cause(&cause).remedy(observation, Remedy::EndSync));
}
