//! What the stop of a pod would lose, whether or not Kafka can spare it.

use std::collections::BTreeMap;

use super::platform::{Danger, Hazard, Loss, Node, Partition, Partitions, Platform};

/// `pods` are indexes of nodes.
pub fn hazards(pods: &[usize], platform: &Platform) -> Vec<Hazard> {
    let mut found = Vec::new();
    for &pod in pods {
        let node = &platform.nodes[pod];
        let is_idle = platform.serves_nothing(node);
        found.extend(node.hazards.iter().filter(|hazard| !(is_idle && hazard.danger.is_at_start())).cloned());
        if node.has_ephemeral_data && node.is_broker {
            found.extend(erased_partitions(pod, platform));
        }
        if node.has_ephemeral_data && !node.has_durable_metadata {
            found.extend(erased_metadata(node, platform));
        }
    }
    found
}

/// Returns the sentence of a loss with an ephemeral disk. Acceptance keys are made from it.
pub(crate) fn erasure_sentence(pod: &str, content: &str) -> String {
    format!("{pod} has an ephemeral disk {content}, which a restart erases")
}

fn only_copy(node: &Node, content: &str, advice: String, loss: Loss) -> Hazard {
    Hazard { danger: Danger::OnlyCopy, text: erasure_sentence(&node.name, content), advice, loss: Some(loss) }
}

fn erased_partitions(pod: usize, platform: &Platform) -> Option<Hazard> {
    let (node, brokers) = (&platform.nodes[pod], platform.nodes.iter().filter(|other| other.is_broker));
    let doubt = match &platform.partitions {
        Partitions::Listed(partitions) => return last_replicas(pod, partitions, platform),
        Partitions::Unknown(reason) => reason.clone(),
        Partitions::AllInSync => "the brokers do not name all their partitions".to_owned(),
        Partitions::Unasked => {
            let unready = brokers.clone().find(|other| other.name != node.name && !other.is_up())?;
            format!("the brokers cannot be asked, and {} is not Ready", unready.name)
        }
    };
    let advice = format!("any partition of any topic on it may be lost, because {doubt}");
    let loss = Loss::AnyPartition { brokers: brokers.count() };
    Some(only_copy(node, "that may have the only copy of some partitions", advice, loss))
}

fn last_replicas(pod: usize, partitions: &[Partition], platform: &Platform) -> Option<Hazard> {
    const MOST_NAMES: usize = 3;
    let is_alone = |one: &&Partition| one.replicas.contains(&pod) && platform.remaining(one, &[pod]) == 0;
    let (lost, mut topics) = (Vec::from_iter(partitions.iter().filter(is_alone)), BTreeMap::new());
    for partition in &lost {
        let replicas = topics.entry(partition.topic().to_owned()).or_default();
        *replicas = partition.replicas.len().max(*replicas);
    }
    let names = Vec::from_iter(lost.iter().take(MOST_NAMES).map(|partition| &*partition.name)).join(", ");
    let advice = match lost.len() {
        0 => return None,
        1..=MOST_NAMES => format!("these are {names}"),
        count => format!("these are {names} and {} more", count - MOST_NAMES),
    };
    let node = &platform.nodes[pod];
    let loss = Loss::Topics { pod: node.name.clone(), topics };
    Some(only_copy(node, "with the only copy of some partitions", advice, loss))
}

/// An empty voter votes for anybody. So the other voters that have caught up must be a majority, or all that there are.
fn erased_metadata(node: &Node, platform: &Platform) -> Option<Hazard> {
    let quorum = node.quorum?;
    let others = platform.voters(quorum).filter(|other| other.name != node.name);
    let needed = others.clone().count().clamp(1, platform.majority(quorum));
    let advice = match others.filter(|other| other.is_voting()).count() {
        copies if copies >= needed => return None,
        0 => "no other voter is known to have caught up".to_owned(),
        copies => format!("{} needs {needed} other voters that have caught up, and has {copies}", quorum.title()),
    };
    Some(only_copy(node, "that may have the only copy of the metadata", advice, Loss::Metadata(quorum)))
}
