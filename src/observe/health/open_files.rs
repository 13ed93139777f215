//! Whether a server runs out of file descriptors.

use super::{Findings, Kind, Problem, workloads};
use crate::observe::{Fact, Observation, pod};

/// Without a free file descriptor, whatever a server does next fails, so this comes before other problems of its pod.
pub fn judge(observation: &Observation, findings: &mut Findings) {
    for pod in observation.servers() {
        let interior = observation.interiors.get(pod::name(pod)).and_then(Fact::known);
        let Some(files) = interior.and_then(|interior| interior.open_files) else { continue };
        if files.are_exhausted() {
            let problem = Problem::new(Kind::OpenFiles, pod::name(pod), "is running out of file descriptors")
                .cause(&format!("it has {} open files and connections, and its limit is {}", files.count, files.limit))
                .fix("Raise `LimitNOFILE` of the container runtime on its Kubernetes node, or reduce segments and connections.");
            findings.problem(problem.next(workloads::logs(observation, pod, pod::component(pod), false)));
        }
    }
}
