//! Quorums with an even number of members, or with a single one.

use super::voters::{VOTERS, Voter};
use super::zookeeper::listed_members;
use crate::judge::operators::warns;
use crate::judge::replication::MIN_ISR;
use crate::judge::{At, Fault, found, when};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{CONFLUENT, Manifest, Platform, STRIMZI, is_of_region};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let uneven = match (process.program, process.origin) {
        (Program::Kafka, Origin::Operator) => pool(process, platform),
        (Program::Kafka, _) => of_voters(process, &super::voters::listed(process)),
        (Program::ZooKeeper, Origin::Container) => of_zookeeper(process),
        (Program::ZooKeeper, Origin::File) => even_members(process),
        _ => None,
    };
    found([uneven, when(process.is_broker(), || one_voter(process, platform, platform.brokers(process)?))])
}

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    platform.objects.iter().filter_map(|manifest| of_operator(*manifest)).collect()
}

/// Says why an even number of members is no better than the odd number below it, and what to take instead.
fn even(count: i64, members: &str) -> Option<(String, String)> {
    (count > 0 && count % 2 == 0).then(|| {
        let sentence = format!("{count} {members} survive no more failures than {}", count - 1);
        (sentence, format!("take {} or {}", count - 1, count + 1))
    })
}

fn of_voters<'o>(process: &Process<'o>, voters: &[Voter]) -> Option<Fault<'o>> {
    let (sentence, fix) = even(voters.len() as i64, "controllers").filter(|_| process.is_controller())?;
    Some(process.harms("even-quorum", VOTERS, sentence, fix))
}

/// Finds pools of Strimzi with an even number of controllers in all. Nodes with both roles are there for their disks too.
fn pool<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let controllers = || platform.cluster(process).filter(|one| one.is_controller());
    let is_first = controllers().next().is_some_and(|first| first.id == process.id);
    if process.id.kind != "KafkaNodePool" || !is_first || controllers().any(Process::is_broker) {
        return None;
    }
    let count = controllers().map(|one| one.replicas).fold(0, i64::saturating_add);
    let (sentence, fix) = even(count, "controllers")?;
    Some(process.warns("even-quorum", At::Pod("replicas"), sentence, fix))
}

fn of_zookeeper<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let (sentence, fix) = even(process.replicas, "servers")?;
    Some(process.warns("even-quorum", At::Pod("replicas"), sentence, fix))
}

fn even_members<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let members = listed_members(process);
    let voters = members.iter().filter(|(_, line)| !line.contains("observer")).count() as i64;
    let (sentence, fix) = even(voters, "servers")?;
    Some(process.harms("even-quorum", members.last()?.0, sentence, fix))
}

/// Finds quorums with an even number of members.
fn of_operator<'o>(manifest: Manifest<'o>) -> Option<Fault<'o>> {
    let (id, value) = manifest;
    let pointer = match (id.group.as_str(), id.kind.as_str()) {
        (STRIMZI, "Kafka") => "/spec/zookeeper/replicas",
        (CONFLUENT, "KRaftController" | "Zookeeper") if !is_of_region(value) => "/spec/replicas",
        _ => return None,
    };
    let (sentence, fix) = even(value.pointer(pointer)?.as_i64()?, "members")?;
    Some(warns(manifest, At::Pod("replicas"), "even-quorum", sentence, fix))
}

/// Finds brokers that survive the loss of one of them, and depend on a single controller or ZooKeeper.
fn one_voter<'o>(process: &Process<'o>, platform: &Platform<'o>, brokers: i64) -> Option<Fault<'o>> {
    let is_judged = process.is_in_cluster() || process.origin == Origin::Operator;
    process.number(MIN_ISR).filter(|needed| *needed > 1 && brokers >= 3 && is_judged)?;
    let controllers = platform.cluster(process).take(1000).filter(|one| one.is_controller()).map(|one| one.replicas);
    let servers = process.quorum().and_then(|host| platform.behind(host, process.namespace())).unwrap_or_default();
    let servers = servers.into_iter().filter(|one| one.program == Program::ZooKeeper).map(|one| one.replicas);
    let lists = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect"];
    let is_single = controllers.chain(servers).fold(0, i64::saturating_add) == 1
        && lists.iter().all(|name| process.list(name).count() <= 1);
    let sentence = "the messages have several copies, and the metadata one: without that pod no leader is elected";
    is_single.then(|| process.warns("single-voter", At::Object, sentence, "run three controllers or ZooKeeper servers"))
}
