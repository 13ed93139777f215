//! Which StatefulSets a stage holds, which of their pods have to stop, and how the user accepts what the roller objects to.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::diff::{Diff, Id, Status};
use kube_verdict::pod::items;
use kube_verdict::source::excerpt;
use serde_json::Value;

use super::Inputs;
use super::objections::Situation;
use super::replacement::DiskSwaps;
use crate::apply::look::inventory::{is_node_set, label, values_of};
use crate::apply::shortened;
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::change::subject::Erased;
use crate::cluster::ObjectRef;
use crate::manifest::Object;
use crate::observe::live::{Workload, uid};
use crate::observe::roll::hold::{self, Hold};
use crate::observe::{Sight, pod, roll};
use crate::plan::format::Action;
use crate::plan::of_id;
use crate::roller::{Danger, Goal, Hazard, Loss, Platform, Quorum, Roll, Verdict, Waivers, erasure_sentence, may_stop};

/// The pods of one roll.
pub enum Targets {
    /// The outdated pods of StatefulSets that this run holds.
    Held(Vec<ObjectRef>),
    /// The pods that a StatefulSet does not replace: those that lack a PVC, and with `OnDelete` all outdated ones.
    Stuck(ObjectRef),
    /// These pods, for `cpgen restart`.
    Pods(Vec<Value>),
    /// The nodes that still have these PVCs.
    Disks(DiskSwaps),
}

/// True if a pod has no volume for one of the claim templates of its StatefulSet.
pub fn lacks_claim(set: &Value, pod: &Value) -> bool {
    let has_volume = |claim: &Value| {
        items(&pod["spec"], "volumes")
            .any(|volume| volume["name"] == claim["metadata"]["name"] && volume["persistentVolumeClaim"].is_object())
    };
    !items(&set["spec"], "volumeClaimTemplates").all(has_volume)
}

/// Iterates over the workloads whose pods are replaced. Pods that stop for good have risks of their own.
pub fn restarted(diff: &Diff) -> impl Iterator<Item = ObjectRef> {
    let stays = |id: &Id| diff.outcomes.iter().any(|outcome| outcome.id == *id && outcome.new.is_some());
    let rolls =
        diff.restarts.iter().filter(move |restart| restart.because != ["spec.replicas"] && stays(&restart.workload));
    rolls.map(|restart| of_id(&restart.workload))
}

/// Returns the StatefulSets of nodes in which Kubernetes might replace a pod after the apply of a stage.
pub fn holds(situation: &Situation) -> BTreeMap<ObjectRef, Hold> {
    let Situation { stage, inventory, transition, replacements } = situation;
    let waits = stage.edge.actions.iter().any(|action| matches!(action, Action::Wait { .. }));
    if !waits || stage.stops_all() || situation.is_job_in_charge() || inventory.snapshot.forbidden.contains("pod") {
        return BTreeMap::new();
    }
    let restarted = BTreeSet::from_iter(restarted(&transition.diff));
    let changed = transition.diff.outcomes.iter().filter(|outcome| outcome.status == Status::Changed);
    let changed = BTreeSet::from_iter(changed.map(|outcome| of_id(&outcome.id)));
    let hold = |manifest: &Value| {
        let name = ObjectRef::of(manifest);
        let Some(live) = inventory.get(&name).map(Workload) else {
            // An earlier run may have orphaned the pods.
            let has_pods = inventory.snapshot.pods.iter().any(|pod| pod::stem(pod) == name.name);
            return has_pods.then_some((name, Hold::OnDelete));
        };
        if replacements.contains(&name) {
            return Some((name, Hold::OnDelete));
        }
        // A lower partition replaces pods without a new template.
        let has_outdated_pods = changed.contains(&name) && live.updated_replicas() < live.existing_replicas();
        let rolls = restarted.contains(&name) || has_outdated_pods || inventory.snapshot.held.contains(&name);
        // With `OnDelete`, a drain would update a pod below the user's partition.
        let hold = match Workload(manifest).held_back_replicas() {
            0 => Hold::OnDelete,
            partition => Hold::Partition(partition.max(live.wanted_replicas())),
        };
        rolls.then_some((name, hold))
    };
    let sets = values_of(stage.wanted()).filter(|set| is_node_set(set) && !Workload(set).updates_on_delete());
    sets.filter_map(hold).collect()
}

/// True if Kubernetes must not roll the `restarted` workloads by itself: the values say so, a roll is held, batches are on, or Kafka
/// cannot spare a node now.
pub fn needs_roller(restarted: &BTreeSet<ObjectRef>, wanted: &[Object], inputs: Inputs) -> bool {
    let Inputs { options, snapshot, .. } = inputs;
    let rolls = |set: &&Value| {
        is_node_set(set) && !Workload(set).updates_on_delete() && restarted.contains(&ObjectRef::of(set))
    };
    // The loss of data is a risk of the commit, whoever applies it.
    let waivers = Waivers { hazard: &|hazard| !hazard.danger.is_at_start(), ..Waivers::NONE };
    let has_needed_node = |set: &Value, platform: &Platform| {
        let mut nodes = (0..platform.nodes.len()).filter(|node| platform.nodes[*node].workload == pod::name(set));
        nodes.any(|node| may_stop(&[node], platform, waivers) != Verdict::Yes)
    };
    !snapshot.held.is_empty()
        || values_of(wanted).filter(rolls).any(|set| {
            options.always_rolls
                || roll::batch_size(set) > 1
                || snapshot.nodes.as_ref().is_some_and(|platform| has_needed_node(set, platform))
        })
}

impl Targets {
    pub fn sets(&self) -> &[ObjectRef] {
        match self {
            Targets::Held(sets) => sets,
            Targets::Stuck(set) => std::slice::from_ref(set),
            Targets::Disks(swaps) => &swaps.sets,
            Targets::Pods(_) => &[],
        }
    }

    /// True if the pods stop although their template stays. A disruption budget holds that back.
    pub fn is_restart(&self) -> bool {
        matches!(self, Targets::Pods(_) | Targets::Disks(_))
    }

    /// True if the pods of a StatefulSet stop by lowering its partition.
    pub fn stops_by_partition(&self, set: &Value, may_delete: bool) -> bool {
        matches!(self, Targets::Held(_)) && !(may_delete && Workload(set).updates_on_delete())
    }

    /// Returns what is left of the roll, with batches of one pod.
    pub fn goal(&self, sight: &Sight, roll: &Roll, may_delete: bool) -> Goal {
        let platform = &sight.platform;
        let needs_settling = !self.is_restart() || platform.unasked().is_some();
        let mut goal = Goal { batch: 1, needs_settling, ..Goal::default() };
        let mut by_workload: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (index, node) in platform.nodes.iter().enumerate() {
            by_workload.entry(&node.workload).or_default().push(index);
        }
        for nodes in by_workload.into_values() {
            let Some(workload) = sight.workload(nodes[0]) else { continue };
            let is_on_its_way = |index: usize| {
                let node = &platform.nodes[index];
                roll.has_stopped(node) || node.is_stopping && !platform.hangs(node)
            };
            let (mut outdated, mut renewed) = (Vec::new(), Vec::new());
            for (index, is_outdated) in self.members(workload, nodes, sight) {
                if is_outdated && !is_on_its_way(index) { &mut outdated } else { &mut renewed }.push(index);
            }
            if outdated.iter().filter_map(|index| sight.pod(*index)).any(|pod| lacks_claim(workload, pod)) {
                // The controller fails at the first pod that lacks a PVC, and creates none behind it.
                renewed.retain(|index| *index < outdated[0]);
                goal.deferred
                    .extend(outdated[1..].iter().filter(|index| !platform.serves_nothing(&platform.nodes[**index])));
            } else if matches!(self, Targets::Held(_)) {
                // From the highest ordinal down, as Kubernetes does.
                outdated.reverse();
                if self.stops_by_partition(workload, may_delete) {
                    goal.deferred.extend(outdated.iter().skip(1));
                }
            }
            goal.outdated.extend(outdated);
            goal.renewed.extend(renewed);
        }
        goal
    }

    /// Returns those nodes of a workload that belong to the roll, each with whether its pod is still the old one.
    fn members(&self, workload: &Value, mut nodes: Vec<usize>, sight: &Sight) -> Vec<(usize, bool)> {
        let node = |index: usize| &sight.platform.nodes[index];
        if let Targets::Pods(chosen) = self {
            // The new pod of a Deployment has another name.
            let is_chosen = |index: usize, pod: &Value| match workload["kind"] == "Deployment" {
                true => roll::workload_of(&sight.observation, pod).map(uid) == Some(uid(workload)),
                false => pod::name(pod) == node(index).name,
            };
            nodes.retain(|index| chosen.iter().any(|pod| is_chosen(*index, pod)));
            return Vec::from_iter(
                nodes.into_iter().map(|index| (index, chosen.iter().any(|pod| uid(pod) == node(index).uid))),
            );
        }
        if let Targets::Disks(swaps) = self {
            let own = swaps.members(sight).into_iter().filter(|member| nodes.contains(&member.node));
            return own.map(|member| (member.node, member.claims.are_outdated())).collect();
        }
        if !self.sets().contains(&ObjectRef::of(workload)) {
            return Vec::new();
        }
        let first_updated = match self {
            Targets::Held(_) => Workload(&hold::lifted(workload)).held_back_replicas(),
            _ if Workload(workload).updates_on_delete() => 0,
            _ => u64::MAX,
        };
        let is_outdated = |pod: &Value| {
            let is_updated = label(pod, "controller-revision-hash") == Workload(workload).update_revision();
            lacks_claim(workload, pod) || !is_updated && pod::ordinal(pod) >= Some(first_updated)
        };
        // Kubernetes removes the pods beyond the replicas.
        nodes.truncate(Workload(workload).wanted_replicas() as usize);
        nodes.into_iter().map(|index| (index, sight.pod(index).is_some_and(is_outdated))).collect()
    }
}

pub fn hazard_objection(hazard: &Hazard) -> Objection {
    let risk = match hazard.danger {
        Danger::TerminatingPvc => RiskName::TERMINATING_PVC,
        Danger::MissingPvc => RiskName::MISSING_PVC,
        Danger::OnlyCopy => RiskName::ONLY_COPY,
        Danger::UncheckedCopy => RiskName::UNCHECKED_STOP,
        Danger::Quota => RiskName::REFUSED_POD,
        Danger::Certificate => RiskName::UNHEALTHY,
    };
    Objection::new(risk, &hazard.text).with_advice(&hazard.advice)
}

/// Returns the objection to that part of a hazard which no risk of the change has `named` already.
pub fn objection_beyond(hazard: &Hazard, named: &[Erased]) -> Option<Objection> {
    let has_named_all_with =
        |replicas: usize| named.iter().any(|one| matches!(one, Erased::TopicsUpTo(most) if replicas <= *most));
    match &hazard.loss {
        Some(Loss::Metadata(Quorum::Kraft)) if named.contains(&Erased::KraftMetadata) => None,
        Some(Loss::Metadata(Quorum::ZooKeeper)) if named.contains(&Erased::ZooKeeperData) => None,
        Some(Loss::AnyPartition { brokers }) if has_named_all_with(*brokers) => None,
        Some(Loss::Topics { pod, topics }) => {
            let others = topics.iter().filter(|(topic, replicas)| {
                !has_named_all_with(**replicas) && !named.contains(&Erased::Topic(excerpt(topic).to_string()))
            });
            let others = Vec::from_iter(others.map(|(topic, _)| topic.as_str()));
            let sentence =
                |topics: String| erasure_sentence(pod, &format!("with the only copy of partitions of {topics}"));
            // The key covers all names, also those that the line leaves out.
            let mut objection = Objection::new(RiskName::ONLY_COPY, sentence(others.join(", ")));
            objection.text = sentence(shortened(&others));
            (!others.is_empty()).then(|| objection.with_advice(&hazard.advice).with_released_sentence(&hazard.text))
        }
        _ => Some(hazard_objection(hazard)),
    }
}

/// The reason is no part of the sentence, because the key of an acceptance must outlast it.
pub fn need_objection(pod: &str) -> Objection {
    Objection::new(RiskName::NEEDED_POD, format!("{pod} would stop although the other pods cannot do without it"))
}

pub fn recovery_objection(pod: &str) -> Objection {
    Objection::new(RiskName::STALLED_RECOVERY, format!("{pod} would stop during a log recovery that makes no progress"))
}

pub fn unknown_objection() -> Objection {
    Objection::new(RiskName::UNCHECKED_STOP, "pods would stop although it is unknown whether Kafka can spare them")
}
