//! Where Kafka keeps its metadata: ZooKeeper or KRaft, the cluster id, and the members of the quorum.

use std::collections::BTreeSet;

use kube_verdict::diff::{Risk, Stake};

use super::Pair;
use super::side::Side;
use super::words::{quoted, range};
use crate::dialect::cpgen;
use crate::platform::process::{Origin, Process, Program};

pub fn risks(pair: &Pair) -> Vec<Risk> {
    let Pair { old, new, .. } = pair;
    match old.program {
        Program::Kafka if old.is_broker() && (old.is_kraft() != new.is_kraft() || migrates(old) != migrates(new)) => {
            moved(pair).into_iter().collect()
        }
        Program::Kafka if old.is_controller() && old.replicas == 0 && new.replicas > 0 && migrates(new) => {
            vec![returned(new)]
        }
        Program::Kafka if root(old) != root(new) => vec![elsewhere(old, new)],
        Program::Kafka => [cluster_id(old, new), ids(old, new).or_else(|| roles(old, new)).or_else(|| voters(pair))]
            .into_iter()
            .flatten()
            .collect(),
        Program::ZooKeeper => ensemble(old, new).into_iter().collect(),
        _ => Vec::new(),
    }
}

/// True if a node takes part in a migration from ZooKeeper to KRaft.
pub fn migrates(one: &Process) -> bool {
    one.get("zookeeper.metadata.migration.enable") == Some("true")
}

/// True if controllers in the cluster of a broker copy the metadata to ZooKeeper.
fn is_copied(side: &Side, broker: &Process) -> bool {
    side.cluster(broker).any(|one| one.is_controller() && one.replicas > 0 && migrates(one))
}

/// Brokers move between ZooKeeper and KRaft while controllers keep both up to date, and in no other way.
fn moved(Pair { old, new, before, after }: &Pair) -> Option<Risk> {
    let (stake, sentence, instead) = match (old.is_kraft(), new.is_kraft()) {
        (false, true) if !migrates(old) => (
            Stake::Data,
            "Kafka's metadata moves from ZooKeeper to new KRaft controllers, which know no topic, no ACL and no user: brokers \
             refuse their disks, which have another cluster id, and with the same id they put the data of all topics aside",
            "migrate in stages, which `cpgen plan change` writes; until then stay with ZooKeeper, which versions up to 7.9 have \
             (in cpgen's values: `platform: { version: 7.9.11, metadata: zookeeper }`)",
        ),
        (false, true) if !is_copied(after, new) => (
            Stake::Data,
            "controllers end the migration while brokers still use ZooKeeper: changes that only ZooKeeper or only the \
             controllers know are lost, and nothing leads back",
            "first restart all brokers with KRaft while the controllers still write to ZooKeeper (in cpgen's values: \
             `platform.metadata: migration-brokers`)",
        ),
        (true, false) if !is_copied(before, old) => (
            Stake::Service,
            "Kafka's metadata moves from KRaft controllers to ZooKeeper, which knows no topic, no ACL and no user: brokers \
             refuse disks that KRaft has formatted, and do not start",
            "stay with KRaft (in cpgen's values: `platform.metadata: kraft`): no migration leads back to ZooKeeper",
        ),
        (true, false) if !migrates(new) => (
            Stake::Service,
            "brokers return to ZooKeeper while the KRaft controllers still lead: those that restart first find no controller",
            "first restart all brokers with `zookeeper.metadata.migration.enable` (in cpgen's values: `platform.metadata: \
             migration-copy`)",
        ),
        (false, false) if migrates(old) && !migrates(new) && is_copied(before, old) => (
            Stake::Service,
            "brokers leave the migration while the KRaft controllers still lead: those that restart find no controller",
            "first stop the controllers, and remove their claim from ZooKeeper (in cpgen's values: `platform.metadata: \
             migration-back`)",
        ),
        _ => return None,
    };
    Some(new.risk(stake, "metadata-store", sentence.to_owned(), instead))
}

/// Controllers that were stopped on the way back to ZooKeeper start again.
fn returned(new: &Process) -> Risk {
    let sentence = "controllers come back with the metadata that they had when they stopped, and write it to ZooKeeper: topics \
                    and permissions that are newer are lost";
    let instead = "first restart all brokers without the migration, and delete the controllers with their disks; then begin again \
                   (`cpgen plan change` writes the stages)";
    new.risk(Stake::Data, "metadata-store", sentence.to_owned(), instead)
}

/// Returns the path behind the servers in `zookeeper.connect`: `/kafka`.
fn root<'p>(broker: &'p Process) -> &'p str {
    let connect = broker.get("zookeeper.connect").filter(|_| !broker.is_kraft()).unwrap_or_default();
    connect.find('/').map_or("/", |at| &connect[at..])
}

fn elsewhere(old: &Process, new: &Process) -> Risk {
    let (before, after) = (quoted(root(old)), quoted(root(new)));
    let sentence = format!(
        "brokers look for their metadata in path {after} of ZooKeeper, not in {before}: no topic is there, and they refuse \
         their disks, which belong to another cluster"
    );
    let instead = format!("keep the path {before} at the end of `zookeeper.connect`");
    new.risk(Stake::Service, "metadata-store", sentence, instead)
}

fn cluster_id(old: &Process, new: &Process) -> Option<Risk> {
    let (before, after) = (old.cluster_id.as_ref()?, new.cluster_id.as_ref()?);
    (before != after).then(|| {
        let (before, after) = (quoted(before), quoted(after));
        let sentence = format!(
            "the cluster id changes from {before} to {after}: brokers and controllers refuse disks with another id, and do \
             not start again"
        );
        let instead = format!("keep {before} (in cpgen's values: `kraft.clusterId`): a cluster has one id for its whole life");
        new.risk(Stake::Service, "cluster-id", sentence, instead)
    })
}

fn ids(old: &Process, new: &Process) -> Option<Risk> {
    let (before, after) = (old.first_id?, new.first_id?);
    (before != after && old.replicas > 0 && new.replicas > 0).then(|| {
        let title = old.title();
        let sentence = format!(
            "{title} {} get the ids {}: they refuse disks with another id, and do not start again",
            range(before, old.replicas),
            range(after, new.replicas)
        );
        let key = cpgen::section(old);
        let instead = format!("keep {before} as the first id (in cpgen's values: `{key}.nodeIds.first`)");
        new.risk(Stake::Service, "node-ids", sentence, instead)
    })
}

/// Running nodes lose or gain a role.
fn roles(old: &Process, new: &Process) -> Option<Risk> {
    if !old.is_kraft() || !new.is_kraft() || old.replicas == 0 || new.replicas == 0 {
        return None;
    }
    let (sentence, instead) = if old.is_controller() && !new.is_controller() {
        (
            "running nodes lose the role `controller`: the quorum loses their votes, and new controllers know no topic, no ACL and \
             no user",
            "keep the role; to separate the roles, let these nodes be controllers alone, and add a pool of brokers",
        )
    } else if old.is_broker() && !new.is_broker() {
        (
            "running nodes lose the role `broker`: partitions with all their replicas there are lost to clients, others have fewer \
             replicas",
            "keep the role, or first move their partitions to other brokers with `kafka-reassign-partitions`",
        )
    } else if new.is_controller() && !old.is_controller() {
        (
            "running brokers become controllers, but their copy of the metadata is no vote: they can form a second quorum that \
             lacks the latest topics, ACLs and users",
            "keep the role `broker` alone; combined nodes are for a new platform",
        )
    } else {
        return None;
    };
    let instead = format!("{instead} (in cpgen's values: `{}.roles`)", cpgen::section(old));
    Some(new.risk(Stake::Data, "node-roles", sentence.to_owned(), instead))
}

/// Returns the risk of controllers that the new side does not have, while other nodes of their cluster stay.
pub fn removed(old: &Process, before: &Side, after: &Side) -> Option<Risk> {
    let stays = |one: &Process| after.process(one).is_some_and(Process::is_kraft);
    (old.is_controller() && old.replicas > 0 && !migrates(old) && before.cluster(old).any(stays)).then(|| {
        let sentence = format!(
            "all controllers of this {} go with their metadata: without a majority Kafka stands still, and new controllers know \
             no topic, no ACL and no user",
            old.id.kind
        );
        let instead = "keep them (in cpgen's values, the role `controller` in `kafka` or a pool replaces the controllers of `kraft`)";
        old.risk(Stake::Data, QUORUM, sentence, instead)
    })
}

/// Returns the risk of controllers that leave while others stay. Each has registered the feature levels that it knows.
pub fn leaving(old: &Process, before: &Side, after: &Side) -> Option<Risk> {
    let kept = |node: &Process| after.process(node).filter(|new| new.is_controller()).map_or(0, |new| new.replicas);
    let is_unreadable = after.has(old.id) && after.process(old).is_none();
    let has_quorum = || before.cluster(old).any(|node| node.is_controller() && kept(node) > 0);
    let count = old.replicas - kept(old);
    let can_be_unregistered = old.image.is_some_and(|image| image.kafka >= (4, 4));
    let stays = count > 0 && !is_unreadable && !can_be_unregistered;
    (old.is_controller() && old.origin == Origin::Container && stays && has_quorum()).then(|| {
        let controllers = match old.first_id {
            Some(first) if count == 1 => format!("controller {} stays", first.saturating_add(kept(old))),
            Some(first) => format!("controllers {} stay", range(first.saturating_add(kept(old)), count)),
            None => "the controllers that leave stay".to_owned(),
        };
        let sentence = format!(
            "{controllers} registered with today's version, and Kafka up to 4.3 cannot unregister a controller: after the next \
             upgrade, it refuses newer metadata versions and features"
        );
        let instead = "keep them; otherwise start them again with the same ids and the new version before each raise of the \
                       metadata version";
        old.risk(Stake::Service, "stale-controller", sentence, instead)
    })
}

/// The ids in `controller.quorum.voters`: `9990@host:9093`.
fn members(process: &Process) -> BTreeSet<String> {
    let voters = process.list("controller.quorum.voters").filter_map(|voter| Some(voter.split_once('@')?.0.to_owned()));
    voters.collect()
}

const QUORUM: &str = "metadata-quorum";

/// True if one of cpgen's Jobs for the quorum is on a side.
fn has_job(side: &Side, controllers: &Process, stage: &str) -> bool {
    cpgen::stage_config_maps(controllers, stage).iter().any(|id| side.has(id))
}

fn voters(pair: &Pair) -> Option<Risk> {
    let Pair { old, new, before: side, after: later } = pair;
    // Brokers list the members too. Only the controllers themselves are the quorum.
    if !old.is_controller() && side.cluster(old).any(Process::is_controller) {
        return None;
    }
    let (before, after) = (members(old), members(new));
    if before.is_empty() && after.is_empty() && old.is_controller() && new.replicas < old.replicas {
        let all =
            side.cluster(old).filter(|one| one.is_controller()).map(|one| one.replicas).fold(0, i64::saturating_add);
        let gone = old.replicas - new.replicas;
        let is_removed = all - gone > all / 2 && has_job(later, new, "quorum-members");
        return (!is_removed).then(|| fewer(new, all, gone));
    }
    let is_dynamic = || new.get("controller.quorum.bootstrap.servers").is_some();
    if !before.is_empty() && after.is_empty() && is_dynamic() && !has_job(side, old, "quorum-upgrade") {
        let sentence = "the quorum becomes dynamic, and Kafka must know that first: otherwise controllers and brokers end when they \
                        restart";
        let instead = "first run `kafka-features --bootstrap-server HOST:9092 upgrade --feature kraft.version=1`, which cannot be \
                       undone, with Kafka 4.1 or later (`cpgen plan controllers` writes the stages)";
        return Some(new.risk(Stake::Service, QUORUM, sentence.to_owned(), instead));
    }
    (before != after && !before.is_empty() && !after.is_empty()).then(|| {
        let sentence = format!(
            "the static quorum changes from {} to {} controllers: while pods restart, old and new ones count different \
             majorities, so that two leaders can exist, and topics that only one of them knows are lost",
            before.len(),
            after.len()
        );
        let count = before.len();
        let hint = match old.is_controller() && old.is_broker() {
            true => "add brokers in `kafka.pools`".to_owned(),
            false => format!("`kraft.replicas: {count}`"),
        };
        let instead = format!(
            "keep {count} (in cpgen's values: {hint}), or first make the quorum dynamic, which Kafka 4.2 and later can (in cpgen's \
             values: `kraft.quorum: dynamic`)"
        );
        new.risk(Stake::Data, QUORUM, sentence, instead)
    })
}

/// Controllers of a dynamic quorum remain members when they are gone.
fn fewer(new: &Process, before: i64, gone: i64) -> Risk {
    let (effect, instead) = if before - gone > before / 2 {
        (
            "it survives fewer failures",
            "remove each from the quorum when it has stopped: `kafka-metadata-quorum --bootstrap-server HOST:9092 \
             remove-controller --controller-id ID --controller-directory-id DIRECTORY` (`cpgen plan controllers --replicas \
             NUMBER` writes a Job that does it)",
        )
    } else {
        (
            "without a majority, Kafka stands still",
            "stop less than half of them, and remove those from the quorum before you stop others: `kafka-metadata-quorum \
             --bootstrap-server HOST:9092 remove-controller --controller-id ID --controller-directory-id DIRECTORY`",
        )
    };
    let sentence = format!("{gone} of {before} controllers stop, but remain members of the quorum: {effect}");
    new.risk(Stake::Service, QUORUM, sentence, instead)
}

/// A new ensemble must contain a majority of the old one, and new servers must not have a majority.
fn ensemble(old: &Process, new: &Process) -> Option<Risk> {
    let (before, after) = (old.replicas, new.replicas);
    let added_win = after - before > after / 2;
    let removed_win = after > 0 && after < before / 2 + 1;
    (before > 0 && (added_win || removed_win)).then(|| {
        let sentence = format!(
            "the ensemble changes from {before} to {after} servers at once: a majority without the latest metadata can win, \
             which loses topics"
        );
        let instead = "change it in steps of one server, and wait until `srvr` shows a leader and its followers after each";
        new.risk(Stake::Data, QUORUM, sentence, instead)
    })
}
