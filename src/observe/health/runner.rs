//! Why the GitOps runner has failed.

use super::{Findings, Problem};
use crate::manifest::is_runner;
use crate::observe::{Observation, pod};

/// The annotations in which a runner under Argo CD leaves why it has failed, and the end of its log.
pub const REASON: &str = "cpgen.dev/reason";
pub const LOG: &str = "cpgen.dev/log";

const AGAIN: &str = "Merge a correction, an acceptance or a revert. To try the same commit again,";

/// Rewrites the problems about the Jobs of the runner, which `cpgen apply` does not run again.
pub fn explain(observation: &Observation, findings: &mut Findings) {
    let namespace = &observation.namespace;
    let jobs = || observation.objects.iter().filter(|object| is_runner(object));
    let is_of_runner = |problem: &Problem| jobs().any(|job| problem.subjects.iter().any(|name| name == pod::name(job)));
    let is_failure = |problem: &Problem| problem.kind == "job-failed" && is_of_runner(problem);
    let failure = findings.problems.iter().position(is_failure).map(|position| findings.problems.remove(position));
    let kept = jobs().find_map(|job| Some((pod::name(job), job["metadata"]["annotations"][REASON].as_str()?)));
    let problem = |name: &str| Problem::new("runner-failed", name, "the runner has stopped, and holds the sync back");
    let problem = match (kept, failure) {
        (Some((name, reason)), _) => {
            let log = format!("{{.metadata.annotations.{}}}", LOG.replace('.', "\\."));
            problem(name)
                .cause(reason)
                .fix(&format!("{AGAIN} sync the Application."))
                .next(format!("kubectl get job -n {namespace} {name} -o jsonpath='{log}'"))
        }
        (None, Some(failure)) => problem(&failure.subjects.concat())
            .cause(&failure.cause)
            .fix(&format!("{AGAIN} delete this Job, and let the tool sync."))
            .next(failure.next),
        (None, None) => return,
    };
    findings.problems.retain(|problem| !is_failure(problem));
    findings.problem(problem);
    // Its advice is a command, which the tool would undo.
    findings.warnings.retain(|warning| warning.kind != "unfinished-plan");
}
