//! How far the last run of cpgen has come, and why it has stopped.

use serde::Serialize;

use super::{Findings, Kind, Problem, Remedy};
use crate::observe::history::Outcome;
use crate::observe::{Fact, Observation, cause, record};

#[derive(Debug, Serialize)]
pub struct LastRun {
    pub revision: u64,
    pub result: Outcome,
    /// `None` unless it has ended early.
    pub reason: Option<String>,
}

impl LastRun {
    pub(super) fn of(observation: &Observation) -> Option<LastRun> {
        let revision = observation.last_run.as_ref()?;
        let reason = match revision.result {
            Outcome::Stopped if revision.reason.is_empty() => {
                Some("its version of cpgen has recorded no reason".to_owned())
            }
            Outcome::Stopped => Some(cause::shortened(&revision.reason)),
            Outcome::Unfinished if observation.lock.known().is_some() && observation.lock_holder().is_none() => {
                Some("it was interrupted or killed".to_owned())
            }
            _ => None,
        };
        Some(LastRun { revision: revision.number, result: revision.result, reason })
    }
}

pub fn with_reason(observation: &Observation, cause: &str) -> String {
    LastRun::of(observation).and_then(|run| run.reason).map_or(cause.to_owned(), |reason| format!("{cause}: {reason}"))
}

/// The same run would stop at the same problem.
pub fn resumed(observation: &Observation, warning: Problem, findings: &Findings) -> Problem {
    let first = if findings.problems.is_empty() {
        ""
    } else {
        "The fixes of the problems come first. If they change no values:"
    };
    warning.fix(first).remedy(observation, Remedy::Resume)
}

/// Returns the unfinished stage and the holder of the lock.
pub fn progress(observation: &Observation, findings: &mut Findings) -> (Fact<Option<String>>, Fact<Option<String>>) {
    let stage = observation.record.map(|_| observation.stage().map(str::to_owned));
    let lock = observation.lock.map(|_| observation.lock_holder().map(str::to_owned));
    if let (Fact::Known(Some(stage)), Fact::Known(None)) = (&stage, &lock) {
        let (Observation { platform, namespace, .. }, stored) = (observation, observation.stored_record());
        let look = format!("kubectl describe -n {namespace} configmap {}", record::name(platform));
        let warning = |text| Problem::new(Kind::UnfinishedPlan, stage, text).next(look);
        findings.warning(match (stored.and_then(record::forward), stored.and_then(record::awaited_acceptance)) {
            (None, Some(name)) => warning("this stage is complete, and the plan waits before a point of no return")
                .remedy(observation, Remedy::Accept { name: name.to_owned() }),
            (forward, _) => {
                let warning = warning("this stage is unfinished, and no run is working on it");
                let forward = forward.map(|line| {
                    format!(
                        "That finishes the rollback. If the older version does not start, go forward again: `{line}`."
                    )
                });
                let warning = warning.cause(&with_reason(observation, "the last run has ended early"));
                resumed(observation, warning, findings).also(&forward.unwrap_or_default())
            }
        });
    }
    (findings.needed("the stage", stage), findings.needed("the lock", lock))
}
