//! The racks of brokers that take theirs from the zone label of their pod.

use std::collections::BTreeSet;

use kube_verdict::pod::items;
use kube_verdict::source::counted;
use serde_json::Value;

use super::{Findings, Kind, Problem};
use crate::observe::pod::ZONE;
use crate::observe::read::surroundings::Surroundings;
use crate::observe::{Observation, pod};
use crate::roller::Platform;

const REBALANCE: &str = "`cpgen plan rebalance -f VALUES --output-dir DIR`, and `cpgen apply DIR`";

/// Returns the warning about a broker whose new pod is in another zone than its old one. Only a volume ties a pod to its zone.
pub fn change_of_rack(old: &Value, new: &Value) -> Option<String> {
    let (before, now) = (pod::label(old, ZONE), pod::label(new, ZONE));
    let has_moved = pod::reads_zone(new) && !before.is_empty() && !now.is_empty() && before != now;
    has_moved.then(|| {
        format!(
            "{} has moved from the rack {before} to {now}, and Kafka moves no replica for that. To spread them over the racks \
             again, run {REBALANCE}",
            pod::name(new)
        )
    })
}

/// Warns of partitions that are in fewer zones than they could be.
pub fn shared(observation: &Observation, around: &Surroundings, platform: &Platform, findings: &mut Findings) {
    let zone = |name: &str| {
        let broker = observation.servers().find(|pod| pod::name(pod) == name)?;
        let is_its_rack = pod::reads_zone(broker) && !may_have_fixed_rack(broker, around);
        Some(pod::label(broker, ZONE)).filter(|zone| is_its_rack && !zone.is_empty())
    };
    let racks = Vec::from_iter(platform.nodes.iter().map(|node| zone(&node.name).filter(|_| node.is_broker)));
    let all_racks = BTreeSet::from_iter(racks.iter().flatten()).len();

    let crowded = Vec::from_iter(platform.listed().iter().filter(|partition| {
        let own: Option<BTreeSet<&str>> = partition.replicas.iter().map(|replica| *racks.get(*replica)?).collect();
        own.is_some_and(|own| own.len() < partition.replicas.len().min(all_racks))
    }));
    if let Some(first) = crowded.first() {
        let warning =
            Problem::new(Kind::SharedRack, &counted(crowded.len(), "partition"), "in fewer racks than possible")
                .cause(&format!("replicas of {} share a zone, as after a broker has moved to another one", first.name))
                .fix(&format!("Run {REBALANCE}."));
        findings.warning(warning.next(format!("kubectl get pods -n {} -L {ZONE}", observation.namespace)));
    }
}

/// Warns of brokers whose pod lacks the label. By default all brokers read it, and a cluster may have no zones. So it takes a sign of
/// zones: a broker that has one, or values that require them.
pub fn judge(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    let reads_zone = |pod: &&Value| pod::is_running(pod) && pod::reads_zone(pod);
    let (lacking, others): (Vec<&Value>, Vec<&Value>) = observation
        .servers()
        .filter(reads_zone)
        .filter(|pod| !may_have_fixed_rack(pod, around))
        .partition(|pod| pod::label(pod, ZONE).is_empty());
    let requires_zones = |pod: &&Value| {
        items(&pod["spec"], "topologySpreadConstraints")
            .any(|rule| rule["topologyKey"] == ZONE && rule["whenUnsatisfiable"] == "DoNotSchedule")
    };
    for broker in lacking.iter().filter(|broker| !others.is_empty() || requires_zones(broker)) {
        let warning = Problem::new(Kind::NoRack, pod::name(broker), "has no rack, so the replicas of a partition may share a zone")
            .cause("its pod has no zone label, which Kubernetes copies from the node from 1.35 on")
            .fix("Before 1.35, use a pool with a `rack` for each zone. From 1.35 on, label the node, and restart the broker.");
        findings.warning(warning.next(format!("kubectl get nodes -L {ZONE}")));
    }
}

/// True if a broker has the two files that `kafka.brokers.ID.rack` renders.
fn may_have_fixed_rack(broker: &Value, around: &Surroundings) -> bool {
    let name = format!("{}-config", pod::stem(broker));
    let config = around.config_maps.known().and_then(|maps| maps.iter().find(|map| map.name == name));
    config.zip(pod::node_id(broker)).is_some_and(|(config, id)| {
        ["broker", "pod"].iter().all(|stem| config.keys.contains(&format!("{stem}-{id}.properties")))
    })
}
