//! The advice about a disk that is lost, full or corrupt. The roller says whether the other nodes have all that is on it.

use std::collections::BTreeSet;

use kube_verdict::source::counted;
use serde_json::Value;

use super::kafka::LOG_SIZE;
use super::{Findings, Kind, Problem, Remedy};
use crate::observe::pod::Disk;
use crate::observe::{Observation, pod, roll};
use crate::roller::replacement::WAIVERS;
use crate::roller::{Erasure, Partition, Platform, Replacement, Verdict, may_erase, may_stop};

pub const REPLACE: &str = "replace the disk, because the other nodes have all its data now";
/// How the scheduler's versions say that a Kubernetes node fits, except that it cannot attach a volume.
const VOLUME_CONFLICTS: [&str; 5] = [
    "volume node affinity conflict",
    "PersistentVolume's node affinity",
    "no available volume zone",
    "[VolumeBinding]",
    "nodeinfo not found",
];
/// The scheduler looks at these only on a Kubernetes node that can attach the volumes.
const LATER_CONFLICTS: [&str; 3] = ["topology spread", "anti-affinity", "pod affinity"];

fn volume<'o>(observation: &'o Observation, disk: &Disk) -> Option<&'o str> {
    observation.claims.iter().find(|claim| Some(pod::name(claim)) == disk.claim)?["spec"]["volumeName"].as_str()
}

/// Rewrites the problem of a pod that only its volume keeps from a Kubernetes node.
pub fn out_of_reach(observation: &Observation, pod: &Value, problem: Problem, findings: &mut Findings) -> Problem {
    let says = |signs: &[&str]| signs.iter().any(|sign| problem.cause.contains(sign));
    let disks = pod::disks(pod);
    let volumes = Vec::from_iter(disks.iter().filter_map(|disk| volume(observation, disk)));
    if !says(&VOLUME_CONFLICTS) || says(&LATER_CONFLICTS) || volumes.is_empty() {
        return problem;
    }
    let problem = Problem { text: format!("cannot be scheduled where its PV {} is", volumes.join(", ")), ..problem }
        .fix("The PV names its Kubernetes node or zone. Bring a node there back, uncordon it, or make room on it.")
        .next(format!("kubectl describe pv {}", volumes.join(" ")));
    with_replacement(observation, pod, &disks, "If the volume is lost for good", problem, findings)
}

/// Adds the advice about the disk that the cause of a problem names, if it names one.
pub fn damaged(observation: &Observation, pod: &Value, problem: Problem, findings: &mut Findings) -> Problem {
    let mut disks = pod::disks(pod);
    let is_named = |disk: &Disk| {
        problem.cause.contains(&format!("{}/", disk.path))
            || volume(observation, disk).is_some_and(|volume| problem.cause.contains(&format!("\"{volume}\"")))
    };
    // A full disk can end Java with an error that names no file.
    if disks.len() > 1 || problem.kind != Kind::DiskFull {
        disks.retain(is_named);
    }
    if disks.is_empty() || problem.is_unexplained {
        return problem;
    }
    let condition = match problem.advice().map(|advice| advice.kind) {
        Some(Kind::DiskFull) => "If the disk cannot grow",
        _ if problem.cause.contains("acquire lock") => {
            "First end the other process that uses the volume. If there is none and the error stays"
        }
        _ => &format!(
            "First try to correct what the error names. A new pod mounts the volume again: `{}`. If the disk or its files are damaged",
            Remedy::Restart { pod: pod::name(pod).to_owned() }.worded(observation).command.unwrap_or_default()
        ),
    };
    with_replacement(observation, pod, &disks, condition, problem, findings)
}

/// Adds the steps that replace these disks of a node, or why they must stay.
pub fn with_replacement(
    observation: &Observation,
    pod: &Value,
    disks: &[Disk],
    condition: &str,
    problem: Problem,
    findings: &mut Findings,
) -> Problem {
    const MOST_NAMES: usize = 10;
    let (platform, name) = (roll::platform(observation), pod::name(pod));
    let Some(node) = platform.find(name).filter(|node| platform.nodes[*node].has_role()) else { return problem };
    findings.needs_isrs |= platform.nodes[node].is_broker;
    // A broker that goes on without one of its disks reports only the logs on the others.
    let has_other_disks = platform.nodes[node].serves_partitions() && disks.len() < pod::disks(pod).len();
    let reading = if has_other_disks { observation.reading(pod) } else { None };
    let logs = reading.iter().flat_map(|reading| reading.samples(LOG_SIZE));
    let kept = BTreeSet::from_iter(logs.map(|log| format!("{}-{}", log.label("topic"), log.label("partition"))));
    let is_erased = |partition: &Partition| !(kept.contains(&partition.name) && partition.in_sync.contains(&node));
    let obstacle = match (may_erase(node, &is_erased, &platform), may_stop(&[node], &platform, WAIVERS)) {
        (Erasure::Loses(partitions), _) => {
            let more = if partitions.len() > MOST_NAMES { ", ..." } else { "" };
            let names = partitions[..partitions.len().min(MOST_NAMES)].join(", ");
            return problem.also(&format!(
                "Do not replace the disk, because {} would be lost: {names}{more}.",
                counted(partitions.len(), "partition")
            ));
        }
        (Erasure::Unproven(reason), _) | (_, Verdict::Wait(reason) | Verdict::Unknown(reason)) => reason,
        (_, Verdict::Risk(hazards)) => hazards[0].text.clone(),
        (Erasure::Safe, Verdict::Yes) => {
            return with_steps(observation, node, &platform, disks, problem.also(&format!("{condition},")));
        }
    };
    problem.also(&format!("Do not replace the disk now: {obstacle}."))
}

fn with_steps(
    observation: &Observation,
    node: usize,
    platform: &Platform,
    disks: &[Disk],
    problem: Problem,
) -> Problem {
    let (namespace, pod) = (&observation.namespace, &platform.nodes[node].name);
    let restart = format!("`kubectl delete pod -n {namespace} {pod}`");
    let (names, claims): (Vec<&str>, Vec<&str>) =
        disks.iter().filter_map(|disk| Some((disk.name, disk.claim?))).unzip();
    if claims.is_empty() {
        problem.also(&format!("{REPLACE}: {restart}."))
    } else if Replacement::of(node, platform).check_before_stop(platform).is_ok() {
        problem.remedy(
            observation,
            Remedy::ReplaceDisks { pod: pod.clone(), disks: names.into_iter().map(str::to_owned).collect() },
        )
    } else {
        // That command also minds the partitions on the other disks of a broker.
        problem.also(&format!(
            "{REPLACE}: `kubectl delete pvc -n {namespace} {} --wait=false`, and then {restart}.",
            claims.join(" ")
        ))
    }
}
