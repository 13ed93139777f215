//! A roll that cpgen holds, and the advice about a pod that hangs.

use serde_json::Value;

use super::workloads::describe;
use super::{Findings, Kind, Problem};
use crate::observe::live::Workload;
use crate::observe::read::LATE;
use crate::observe::roll::{self, hold};
use crate::observe::{Fact, Observation, pod, record};
use crate::roller::{Verdict, Waivers, may_stop};

pub fn held(observation: &Observation, findings: &mut Findings) {
    if observation.lock_holder().is_some() {
        return;
    }
    for set in observation.workloads().filter(|set| hold::is_held(set)) {
        let (updated, total) = (Workload(set).updated_replicas(), Workload(set).wanted_replicas());
        let text = format!("its roll is held after {updated} of {total} pods");
        let resume = observation.stored_record().and_then(record::resume);
        findings.warning(
            Problem::new(Kind::HeldRoll, pod::name(set), text)
                .cause("a run of cpgen has ended early, and Kubernetes replaces no further pod")
                .fix("Run the same command again, or `cpgen rollback`.")
                .next(resume.map_or_else(|| describe(observation, set), str::to_owned)),
        );
    }
}

/// True if a node has been deleted, and has not even closed its port for metrics.
pub fn hangs_in_stop(observation: &Observation, server: &Value) -> bool {
    let reason = observation.readings.get(pod::name(server)).and_then(Fact::reason);
    roll::is_node(server) && pod::is_stopping(server) && reason == Some(LATE)
}

/// Returns the problem of a pod that does not answer. It advises a restart only if `cpgen restart` would stop the pod now.
pub fn silent(observation: &Observation, server: &Value, text: &str) -> Problem {
    let (platform, name) = (roll::platform(observation), pod::name(server));
    let problem = Problem::new(Kind::NoAnswer, name, text)
        .cause("its process is frozen or overloaded, or its node is cut off")
        .next(describe(observation, server));
    let not_yet = |reason: &str| format!("Look at its node and its log. Do not restart it yet: {reason}.");
    match platform.find(name).map(|node| may_stop(&[node], &platform, Waivers::NONE)) {
        Some(Verdict::Yes) => {
            problem.fix("The other pods can do without it. Look at its node, and restart it.").next(format!(
                "cpgen restart {name} --name {} -n {} --accept unhealthy",
                observation.platform, observation.namespace
            ))
        }
        Some(Verdict::Wait(reason)) => problem.fix(&not_yet(&reason)),
        Some(Verdict::Risk(hazards)) => problem.fix(&not_yet(&hazards[0].text)),
        Some(Verdict::Unknown(_)) | None => problem.fix(&not_yet("the other nodes do not confirm that it hangs")),
    }
}
