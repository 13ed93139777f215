//! The ids of nodes.

use crate::judge::{At, Fault};
use crate::platform::Platform;
use crate::platform::process::{Origin, Process, Program};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.program != Program::Kafka || process.origin == Origin::Operator {
        return Vec::new();
    }
    [missing(process), replicated(process), shared(process, platform)].into_iter().flatten().collect()
}

fn missing<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "kafka-node-id";
    let (node, broker) = (process.get("node.id"), process.get("broker.id"));
    if let (Some(node), Some(broker)) = (process.number("node.id"), process.number("broker.id"))
        && node != broker
    {
        let sentence = format!("the node has two ids: `node.id` is {node}, and `broker.id` is {broker}");
        return Some(process.stops(RULE, "broker.id", sentence, "remove `broker.id`"));
    }
    // Kafka takes numbers only.
    let ids = [("node.id", node), ("broker.id", broker)];
    if let Some((name, _)) = ids.into_iter().find(|(_, id)| *id == Some("{pod}")) {
        let fix = "take the number of the pod: `fieldPath: metadata.labels['apps.kubernetes.io/pod-index']`";
        return Some(process.stops(RULE, name, "the id is the name of the pod, and must be a number", fix));
    }
    (process.is_kraft() && process.is_complete && node.or(broker).is_none()).then(|| {
        process.stops(RULE, "node.id", "the node has no id", "set `node.id` to a number that no other node has")
    })
}

/// One number cannot be the id of several pods.
fn replicated<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let property = ["node.id", "broker.id"].into_iter().find(|property| process.number(property).is_some())?;
    let id = process.number(property).filter(|_| process.replicas > 1 && process.is_complete)?;
    let sentence = format!("all {} pods get the id {id}, and only one of them can join the cluster", process.replicas);
    let fix = "derive the id from the pod's name, as in `KAFKA_NODE_ID=${HOSTNAME##*-}` in a start script";
    Some(process.harms("same-node-id", property, sentence, fix))
}

fn shared<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let id = process.first_id.filter(|_| process.origin == Origin::Container)?;
    let covers = |one: &&Process| {
        let first = one.first_id.unwrap_or(i64::MIN);
        (first..first.saturating_add(one.replicas)).contains(&id)
            && (one.id, one.first_id) < (process.id, process.first_id)
    };
    let other = platform.cluster(process).take(1000).find(|one| one.id != process.id && covers(one))?;
    let sentence = format!("{} has the id {id} too, and only one of them can join the cluster", other.id.name);
    let property = if process.get("node.id").is_some() { "node.id" } else { "broker.id" };
    Some(process.warns("same-node-id", At::Property(property.to_owned()), sentence, "give each node its own id"))
}
