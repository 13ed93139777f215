//! Shows before the approval what the roller would say now. It decides again before each pod.

use kube_verdict::source::counted;

use crate::apply::shortened;
use crate::observe::roll::state_topics;
use crate::observe::{Sight, pod};
use crate::roller::{self, Hazard, Leadership, Loss, Platform, Quorum, Verdict, Waivers, may_stop};

/// Returns the hazards of these nodes, without those that the change itself, or the repair of other pods, may end before their turn.
pub fn lasting_hazards(nodes: &[usize], platform: &Platform) -> Vec<Hazard> {
    let is_repair = |node: &usize| platform.nodes[*node].has_role() && platform.serves_nothing(&platform.nodes[*node]);
    let has_repairs = nodes.iter().any(is_repair);
    let lasts = |node: &usize, hazard: &Hazard| match &hazard.loss {
        None => !hazard.danger.is_at_start(),
        Some(_) if is_repair(node) => true,
        Some(Loss::Topics { topics, .. }) => topics.values().any(|replicas| *replicas == 1),
        Some(Loss::AnyPartition { .. }) => !has_repairs,
        Some(Loss::Metadata(quorum)) => platform.voters(*quorum).count() == 1,
    };
    let of_node = |node| {
        roller::hazards(std::slice::from_ref(node), platform).into_iter().filter(move |hazard| lasts(node, hazard))
    };
    nodes.iter().flat_map(of_node).collect()
}

/// Returns the note for a pod of Schema Registry or Connect whose topics nobody can be asked about.
pub fn unchecked_state(node: usize, sight: &Sight) -> Option<String> {
    let component = pod::component(sight.pod(node).filter(|pod| state_topics::keeps_state(pod))?);
    let lost = state_topics::lost(&sight.observation, component);
    let reason = lost.why().filter(|reason| reason.is_ruled_out())?;
    Some(format!("not checked: whether Kafka still has the state of {component}, because {reason}"))
}

/// Says what is not checked, why the roll would wait, and what cannot spare one of these nodes.
pub fn notes(nodes: &[usize], sight: &Sight) -> Vec<String> {
    let (platform, mut notes) = (&sight.platform, Vec::new());
    let broker = nodes.iter().map(|node| &platform.nodes[*node]).find(|node| node.is_broker);
    if let Some(quorum) = broker.map(|broker| broker.metadata())
        && platform.leadership(quorum) == Leadership::External
    {
        notes.push(format!("not checked: whether {} has a leader, because it is outside the platform", quorum.title()));
    }
    if let Some(reason) = platform.unasked().or(sight.unread_pods()) {
        notes.push(format!("not checked: whether Kafka can spare each pod, because {reason}; probes and hooks decide"));
    }
    let is_repair = |node: &usize| platform.serves_nothing(&platform.nodes[*node]);
    let obstacle = |node: &usize| match may_stop(&[*node], platform, Waivers::NONE) {
        Verdict::Wait(reason) | Verdict::Unknown(reason) => Some(reason),
        Verdict::Yes | Verdict::Risk(_) => None,
    };
    if let Some(reason) = nodes.iter().find_map(obstacle) {
        let repair = if nodes.iter().any(is_repair) { "pods that serve nothing go first, and " } else { "" };
        notes.push(format!("note: {repair}a pod stays while Kafka needs it; now, {reason}"));
    }
    let interrupted = platform.listed().iter().filter(|partition| {
        partition.has_no_spare() && partition.in_sync.iter().any(|replica| nodes.contains(replica))
    });
    let (single, at_min_isr): (Vec<_>, Vec<_>) = interrupted.partition(|partition| partition.replicas.len() == 1);
    for (partitions, effect) in
        [(single, "with one replica will be offline"), (at_min_isr, "at min ISR will refuse writes with acks=all")]
    {
        let names = Vec::from_iter(partitions.iter().map(|partition| &partition.name));
        if !names.is_empty() {
            let count = counted(names.len(), "partition");
            notes.push(format!("warning: while a broker restarts, {count} {effect}: {}", shortened(&names)));
        }
    }
    for (quorum, title) in [(Quorum::Kraft, "controller"), (Quorum::ZooKeeper, "ZooKeeper server")] {
        let members = platform.members(quorum).count();
        if members < 3 && nodes.iter().any(|node| platform.nodes[*node].quorum == Some(quorum)) {
            notes.push(format!("warning: while a {title} restarts, a quorum of {members} has no leader"));
        }
    }
    notes
}
