//! What a roll remembers of a pod that it has stopped, whether that pod is back, and who is to blame if it is not.

use kube_verdict::source::counted;
use serde::{Deserialize, Serialize};

use super::platform::{Node, Partitions, Platform, Process};

/// The state of a pod just before its stop. It is a stored format.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct StoppedPod {
    pub uid: String,
    pub revision: String,
    /// False if its successor has the same revision, as in `cpgen restart`.
    pub is_changed: bool,
    fitness: Fitness,
    /// The number of ISRs that lacked it. Their names could exceed the size of an annotation. `None` if they were unknown.
    missing_isrs: Option<usize>,
}

#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Fitness {
    Working,
    /// It served, but was not Ready, was out of sync, or was out of touch with its quorum.
    Impaired,
    Broken,
}

/// Why a replaced pod is not back.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Blame {
    /// It is worse off than before its stop.
    Change,
    /// The roll has not seen it work before, and has not seen the same fault either.
    Unclear,
    /// Its fault is older than the change, or has outlasted the rollback.
    OlderFault,
}

/// What a replaced pod still lacks.
pub(super) enum Shortfall {
    /// The end of a sentence about the pod.
    Seen(String),
    Unknown(String),
}

/// Counts the ISRs that lack a broker, apart from its new replicas, and from partitions that another broker may keep offline.
fn missing_isrs(pod: usize, platform: &Platform) -> Option<usize> {
    let held = platform.listed().iter().filter(|partition| partition.replicas.contains(&pod));
    let missing =
        held.filter(|one| !one.in_sync.contains(&pod) && (!one.in_sync.is_empty() || one.replicas.len() == 1));
    matches!(platform.partitions, Partitions::Listed(_) | Partitions::AllInSync)
        .then(|| missing.count().saturating_sub(platform.nodes[pod].adding_replicas))
}

/// True if a node says that its broker does not run, or if nobody would miss it.
fn lacks_a_role(node: &Node, platform: &Platform) -> bool {
    platform.serves_nothing(node) || node.is_broker && !node.may_serve_partitions()
}

impl StoppedPod {
    pub(super) fn new(pod: usize, platform: &Platform) -> StoppedPod {
        let (node, missing_isrs) = (&platform.nodes[pod], missing_isrs(pod, platform));
        let is_sick = !node.is_ready || node.is_cut_off || lacks_a_role(node, platform) || node.is_out_of_quorum();
        let fitness = if platform.serves_nothing(node) || node.is_out_of_order() {
            Fitness::Broken
        } else if is_sick || missing_isrs > Some(0) {
            Fitness::Impaired
        } else {
            Fitness::Working
        };
        let is_changed = node.revision != node.next_revision;
        StoppedPod { uid: node.uid.clone(), revision: node.revision.clone(), is_changed, fitness, missing_isrs }
    }

    fn lost_isrs(&self, pod: usize, platform: &Platform) -> usize {
        missing_isrs(pod, platform).zip(self.missing_isrs).map_or(0, |(now, before)| now.saturating_sub(before))
    }

    /// Compares a Ready pod with its predecessor. With `trusts_probes`, what is unknown counts as restored.
    pub(super) fn shortfall(&self, pod: usize, platform: &Platform, trusts_probes: bool) -> Option<Shortfall> {
        let (node, lost_isrs) = (&platform.nodes[pod], self.lost_isrs(pod, platform));
        let has_left_quorum = self.fitness == Fitness::Working && node.is_out_of_quorum();
        let seen = |text: &str| Some(Shortfall::Seen(text.to_owned()));
        match &platform.partitions {
            _ if self.fitness == Fitness::Broken => None,
            _ if node.is_broker && lacks_a_role(node, platform) => seen("is Ready, but does not serve"),
            _ if has_left_quorum || lacks_a_role(node, platform) => seen("is not in the quorum"),
            _ if lost_isrs > 0 => seen(&format!("has not rejoined the ISR of {}", counted(lost_isrs, "partition"))),
            _ if trusts_probes => None,
            Partitions::Unknown(reason) if node.is_broker => Some(Shortfall::Unknown(reason.clone())),
            _ => node.silence().map(Shortfall::Unknown),
        }
    }

    pub(super) fn blame(&self, pod: usize, platform: &Platform) -> Blame {
        let node = &platform.nodes[pod];
        let is_reverted = self.is_changed && node.uid != self.uid && node.revision == self.revision;
        match self.fitness {
            _ if is_reverted => Blame::OlderFault,
            Fitness::Working => Blame::Change,
            Fitness::Impaired if node.process == Process::Down => Blame::Change,
            Fitness::Impaired if lacks_a_role(node, platform) || self.lost_isrs(pod, platform) > 0 => Blame::Unclear,
            Fitness::Impaired | Fitness::Broken => Blame::OlderFault,
        }
    }
}
