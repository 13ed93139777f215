//! Restarts that erase every copy of something, because its disks go with their pods.

use kube_verdict::diff::{Risk, Stake};
use kube_verdict::pod::{items, pod_template};
use kube_verdict::source::counted;
use serde_json::Value;

use super::number::number;
use super::side::Side;
use super::words::quoted;
use super::{Pair, metadata, storage};
use crate::dialect::cpgen;
use crate::platform::process::{Process, Program};

const RULE: &str = "only-copy";

pub fn risks(pair: &Pair) -> Vec<Risk> {
    let Pair { old, new, .. } = pair;
    let erased = gone_at_once(old, new);
    let lost = match old.program {
        _ if erased == 0 => [None, None],
        Program::Kafka => [of_controllers(pair), of_brokers(pair)],
        Program::ZooKeeper => [of_zookeeper(old, erased), None],
        Program::ControlCenter => [of_control_center(old), None],
        _ => [None, None],
    };
    let instead =
        "change nothing that restarts these pods while you need the data: first copy it to a platform with PVCs";
    lost.into_iter().flatten().map(|sentence| new.risk(Stake::Data, RULE, sentence, instead)).collect()
}

/// Returns the number of pods that are replaced or stop together. Pods that leave for good have rules of their own.
fn gone_at_once(old: &Process, new: &Process) -> i64 {
    let field = |pointer: &str| new.value.pointer(pointer);
    let limit = ["/spec/updateStrategy", "/spec/strategy"]
        .iter()
        .find_map(|strategy| field(&format!("{strategy}/rollingUpdate/maxUnavailable")));
    let count = match limit {
        _ if new.replicas == 0 => old.replicas,
        _ if pod_template(old.value) == pod_template(new.value) => 0,
        _ if field("/spec/strategy/type").is_some_and(|kind| kind == "Recreate") => old.replicas,
        Some(Value::String(percent)) => {
            let percent: i64 = percent.trim_end_matches('%').parse().unwrap_or(0);
            (percent.saturating_mul(new.replicas) / 100).max(1)
        }
        limit => limit.and_then(Value::as_i64).unwrap_or(1).max(1),
    };
    count.min(old.replicas)
}

/// Returns the number of nodes in a cluster that lose a folder together. Only cpgen's pools take turns.
fn erased_nodes(pair: &Pair, has_folder: impl Fn(&Process) -> bool) -> i64 {
    let nodes = pair.before.cluster(pair.old).filter(|node| has_folder(node));
    let counts = nodes.filter_map(|node| Some(gone_at_once(node, pair.after.process(node)?)));
    if cpgen::is_rendered(pair.old) { counts.max().unwrap_or(0) } else { counts.fold(0, i64::saturating_add) }
}

/// A majority of empty controllers elects one of them, and the others follow it.
fn of_controllers(pair: &Pair) -> Option<String> {
    let Pair { old, new, before, .. } = pair;
    let is_ephemeral =
        |node: &Process| node.is_controller() && storage::is_ephemeral(storage::metadata_folder(node), node);
    // Controllers that stop during a migration leave the metadata to ZooKeeper.
    if !is_ephemeral(old) || metadata::migrates(old) && new.replicas == 0 {
        return None;
    }
    let voters = before.cluster(old).filter(|node| node.is_controller()).map(|node| node.replicas);
    let (voters, erased) = (voters.fold(0, i64::saturating_add), erased_nodes(pair, is_ephemeral));
    (erased > voters / 2).then(|| {
        format!(
            "{erased} of {} with an ephemeral disk for the metadata restart at once: Kafka forgets all topics, ACLs and users",
            counted(voters, "controller")
        )
    })
}

fn of_brokers(pair: &Pair) -> Option<String> {
    let is_ephemeral = |node: &Process| {
        node.is_broker() && storage::log_folders(node).iter().any(|folder| storage::is_ephemeral(folder, node))
    };
    if !is_ephemeral(pair.old) {
        return None;
    }
    let ((replicas, topics), erased) = (fewest_replicas(pair.old, pair.before), erased_nodes(pair, is_ephemeral));
    (replicas <= erased).then(|| {
        format!(
            "brokers with an ephemeral disk restart, {erased} at a time, and {topics} {}: messages on these disks are lost",
            counted(replicas, "replica")
        )
    })
}

/// Returns the lowest replication factor that a side shows, and the beginning of a sentence about its topics.
fn fewest_replicas(broker: &Process, side: &Side) -> (i64, String) {
    let by_property = ["default.replication.factor", "offsets.topic.replication.factor"]
        .into_iter()
        .filter_map(|property| Some((number(broker, property)?, format!("by `{property}` topics have"))));
    let listed = side.provisioned.iter().filter(|((namespace, _), _)| *namespace == broker.namespace());
    let listed = listed
        .filter_map(|((_, name), (_, topic))| Some((topic.as_ref()?.replicas?, format!("topic {} has", quoted(name)))));
    let all = (side.brokers(broker), "topics have at most".to_owned());
    by_property.chain(listed).fold(all, |fewest, next| if next.0 < fewest.0 { next } else { fewest })
}

fn of_zookeeper(server: &Process, erased: i64) -> Option<String> {
    let is_ephemeral = storage::folders(server).iter().any(|folder| storage::is_ephemeral(folder, server));
    (is_ephemeral && erased > server.replicas / 2).then(|| {
        format!(
            "{erased} of {} with an ephemeral disk restart at once: Kafka forgets all topics, ACLs and users",
            counted(server.replicas, "ZooKeeper server")
        )
    })
}

/// Control Center restores its own folder from Kafka. Its Prometheus cannot.
fn of_control_center(server: &Process) -> Option<String> {
    let mut volumes = items(server.pod, "volumes");
    let is_ephemeral = volumes.any(|volume| volume["name"] == "prometheus" && volume.get("emptyDir").is_some());
    is_ephemeral.then(|| {
        "Control Center's Prometheus restarts with an ephemeral disk: the history of all metrics is lost".to_owned()
    })
}
