//! What deletes and compacts old data, and where it goes.

use serde_json::Value;

use super::retention::kept;
use super::{Wrong, number, wrong};
use crate::change::words::{bytes, quoted};
use crate::judge::storage::disks;
use crate::judge::{At, Fault, found, when};
use crate::platform::process::{Process, Program, Vendor};
use crate::platform::{Platform, Topic};

const CLEANUP: &str = "no-cleanup";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    match process.program {
        Program::Kafka => found([
            cleaner_buffer(process),
            remote(process),
            deletion(process, platform),
            when(process.is_broker(), || endless(process, platform)),
            when(process.is_broker(), || cleaner(process)),
        ]),
        Program::ZooKeeper => found([snapshots(process)]),
        _ => Vec::new(),
    }
}

fn cleaner<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const ENABLE: &str = "log.cleaner.enable";
    const POLICY: &str = "log.cleanup.policy";
    if process.is_off(ENABLE) {
        let sentence = "nothing compacts `__consumer_offsets` and other topics, which grow until the disk is full";
        return Some(process.harms(CLEANUP, ENABLE, sentence, "remove it"));
    }
    let limit = kept(process).or_else(|| Some(("log.retention.bytes", process.number("log.retention.bytes")?)));
    let (name, _) = limit.filter(|(_, limit)| *limit > 0 && process.get(POLICY) == Some("compact"))?;
    let sentence = format!("`{name}` has no effect: topics are only compacted");
    Some(process.harms(CLEANUP, POLICY, sentence, "write `compact,delete` or `delete`"))
}

/// ZooKeeper deletes no snapshot and no log unless it is told to.
fn snapshots<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const NAME: &str = "ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL";
    let hours = process.variables.get(NAME).map(String::as_str).or(process.get("autopurge.purgeInterval"));
    let lasts = process.replicas > 1 && process.value["spec"].get("volumeClaimTemplates").is_some_and(Value::is_array);
    let is_unset = hours.is_none() && lasts && process.knows_variables && process.vendor == Vendor::Confluent;
    (is_unset || hours == Some("0")).then(|| {
        let sentence = "ZooKeeper keeps all snapshots and logs until the disk is full";
        match process.get("autopurge.purgeInterval") {
            Some(_) => process.harms(CLEANUP, "autopurge.purgeInterval", sentence, "write 24"),
            None => process.warns(CLEANUP, At::Variable(NAME.to_owned()), sentence, format!("set `{NAME}` to 24")),
        }
    })
}

/// Finds brokers with both limits turned off. Messages for ever alone are a choice.
fn endless<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (name, _) = kept(process).filter(|(_, time)| *time < 0)?;
    let (_, size) = disks::disks(process, platform)?;
    let is_limited = process.number("log.retention.bytes").is_none_or(|size| size > 0)
        || process.get("log.cleanup.policy").is_some_and(|policy| policy.contains("compact"))
        || ["remote.log.storage.system.enable", "confluent.tier.enable"].iter().any(|name| process.is_on(name));
    let sentence =
        format!("without a limit of time or size, each topic grows until the {} of a broker are full", bytes(size));
    (!is_limited).then(|| {
        process.harms("no-cleanup", name, sentence, "set `log.retention.bytes`, or keep only single topics for ever")
    })
}

/// Finds topics to delete in a cluster that deletes none.
fn deletion<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const ENABLE: &str = "delete.topic.enable";
    let states = platform.states.iter().filter(|(id, _)| id.namespace == process.namespace() && process.is_off(ENABLE));
    let mut topics = states.filter_map(|(_, state)| state[crate::dialect::cpgen::TOPICS].as_object()).flatten();
    let (name, _) = topics.find(|(_, topic)| topic["absent"] == true)?;
    let sentence = format!("topic {} should be absent, and the brokers delete no topic", quoted(name));
    Some(process.harms("no-cleanup", ENABLE, sentence, "remove it"))
}

/// Finds limits that the policy of a topic does not use.
pub fn policy(topic: &Topic) -> Option<Wrong> {
    let policy = topic.config.get("cleanup.policy")?.trim();
    let (unused, does): (&[&'static str], _) = match policy {
        "compact" => (&["retention.ms", "retention.bytes"], "only compacted"),
        "delete" => (&["min.compaction.lag.ms", "max.compaction.lag.ms"], "not compacted"),
        _ => return None,
    };
    let name = unused.iter().find(|name| number(topic, name).is_some_and(|limit| (1..i64::MAX).contains(&limit)))?;
    let sentence = format!("`{name}` has no effect: the topic is {does}");
    wrong("no-cleanup", name, sentence, "remove it, or set `cleanup.policy: compact,delete`")
}

fn cleaner_buffer<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const BUFFER: &str = "log.cleaner.dedupe.buffer.size";
    const THREADS: &str = "log.cleaner.threads";
    let property = [BUFFER, THREADS].into_iter().find(|name| process.get(name).is_some())?;
    let size = process.number_or_default(BUFFER)?;
    let threads = process.number(THREADS).unwrap_or(1).max(1);
    (size / threads <= 1 << 20).then(|| {
        let sentence = format!("`{BUFFER}` is {size}, and each thread of the log cleaner needs more than 1 MiB");
        let fix = if property == BUFFER { "remove it: the default is 128 MiB" } else { "take fewer threads" };
        process.stops("cleaner-buffer", property, sentence, fix)
    })
}

fn remote<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const ENABLED: &str = "remote.log.storage.system.enable";
    const CLASS: &str = "remote.log.storage.manager.class.name";
    let is_wrong =
        process.get(ENABLED).is_some_and(|text| text.eq_ignore_ascii_case("true")) && process.get(CLASS).is_none();
    // Controllers need the switch to accept tiered topics, and load no plugin.
    (is_wrong && process.is_broker()).then(|| {
        let sentence = "nothing says where old segments are stored";
        process.stops(
            "remote-storage",
            ENABLED,
            sentence,
            format!("set `{CLASS}` to the class of a plugin, or remove `{ENABLED}`"),
        )
    })
}
