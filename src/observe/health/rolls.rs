//! A roll that cpgen holds, and the advice about a pod that hangs.

use serde_json::Value;

use super::workloads::describe;
use super::{Findings, Kind, Problem, Remedy, runs};
use crate::observe::cause::Trouble;
use crate::observe::live::Workload;
use crate::observe::roll::{self, hold, stopped};
use crate::observe::source::Source;
use crate::observe::{Fact, Observation, Stall, pod};
use crate::roller::{Verdict, Waivers, may_stop};

pub const THROTTLED: &str = "its CPU limit throttles it all the time";
pub const MORE_CPU: &str = "Raise or remove `resources.limits.cpu`.";

pub fn held(observation: &Observation, findings: &mut Findings) {
    if observation.lock_holder().is_some() {
        return;
    }
    for set in observation.workloads().filter(|set| hold::is_held(set)) {
        let (updated, total) = (Workload(set).updated_replicas(), Workload(set).wanted_replicas());
        let text = format!("its roll is held after {updated} of {total} pods");
        let cause =
            runs::with_reason(observation, "a run of cpgen has ended early, and Kubernetes replaces no further pod");
        let warning = Problem::new(Kind::HeldRoll, pod::name(set), text).cause(&cause).next(describe(observation, set));
        findings.warning(runs::resumed(observation, warning, findings).remedy(observation, Remedy::Revert));
    }
}

/// True if the run that has the lock has stopped this node, and waits for its return.
pub fn is_rolled(observation: &Observation, node: &Value) -> bool {
    let is_noted = |set: &Value| stopped::of_set(set).contains_key(pod::name(node));
    observation.lock_holder().is_some() && observation.workloads().any(is_noted)
}

/// True if a node has been deleted, and has not even closed its port for metrics.
pub fn hangs_in_stop(observation: &Observation, server: &Value) -> bool {
    roll::is_node(server) && pod::is_stopping(server) && observation.is_late(server)
}

/// True if a pod has been silent for so long that its probe has failed too.
pub fn hangs_unready(observation: &Observation, server: &Value) -> bool {
    let is_stalled = observation.evidence.stalls.contains_key(pod::name(server));
    observation.is_late(server)
        && is_stalled
        && matches!(observation.cause(server).trouble, Trouble::NotReady | Trouble::Starts)
}

/// Returns the problem of a pod that does not answer.
pub fn silent(observation: &Observation, server: &Value, text: &str) -> Problem {
    let name = pod::name(server);
    let problem = Problem::new(Kind::NoAnswer, name, text).seen(Source::current("a look into the pod"));
    let problem = match (observation.evidence.stalls.get(name), observation.interiors.get(name).and_then(Fact::reason))
    {
        (Some(Stall::Throttled), _) => {
            let starved = problem.cause(THROTTLED);
            return starved.fix(MORE_CPU).remedy(observation, Remedy::Change).next(describe(observation, server));
        }
        (Some(Stall::Stopped), _) => problem.cause("a signal has stopped its process"),
        (None, Some(reason)) => problem.unexplained(&format!("no command runs in the pod either: {reason}")),
        (None, None) => problem.unexplained("commands run in the pod, but its server is silent"),
    };
    with_restart(observation, server, problem.fix("Look at its Kubernetes node and its log."))
}

/// Advises a restart only if `cpgen restart` would stop the pod now.
pub fn with_restart(observation: &Observation, server: &Value, problem: Problem) -> Problem {
    let (platform, name) = (roll::platform(observation), pod::name(server));
    let obstacle = match platform.find(name).map(|node| may_stop(&[node], &platform, Waivers::NONE)) {
        Some(Verdict::Yes) => return problem.remedy(observation, Remedy::Restart { pod: name.to_owned() }),
        Some(Verdict::Wait(reason)) => reason,
        Some(Verdict::Risk(hazards)) => hazards[0].text.clone(),
        Some(Verdict::Unknown(_)) | None => "the other nodes do not confirm that they can do without it".to_owned(),
    };
    problem.also(&format!("Do not restart it yet: {obstacle}.")).next(describe(observation, server))
}
