//! What Kafka keeps and cleans up, compared with its disks and with the offsets of consumers.

use kube_verdict::pod::items;
use serde_json::Value;

use super::memory::quantity;
use super::numbers::TIMES;
use super::volumes::{folders, mount};
use super::{At, Fault};
use crate::change::words::{bytes, duration};
use crate::platform::Platform;
use crate::platform::process::{Process, Program, Vendor};

pub const SPACE: &str = "disk-space";
const CLEANUP: &str = "no-cleanup";
pub const WEEK: i64 = 7 * 86_400_000;

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let rules = match process.program {
        Program::Kafka if process.is_broker() => {
            let of_topics = |name: &str| crate::property::of_broker(name).and_then(|name| process.number(name));
            let order = contradiction(of_topics).map(|(name, sentence, fix)| {
                process.harms("retention-order", crate::property::of_broker(name).unwrap_or(name), sentence, fix)
            });
            vec![space(process, platform), offsets(process), cleaner(process), late(process), order]
        }
        Program::ZooKeeper => vec![snapshots(process)],
        _ => Vec::new(),
    };
    rules.into_iter().flatten().collect()
}

/// Returns the size of all disks on which a broker keeps partitions.
pub fn disk(process: &Process) -> Option<u64> {
    let spec = &process.value["spec"];
    let spec = spec.get("kafka").unwrap_or(spec);
    if let Some(storage) = spec.get("storage") {
        let volumes = items(storage, "volumes").chain([storage]).filter_map(|one| quantity(one.get("size")));
        return volumes.reduce(u64::saturating_add);
    }
    let size = |volume: &str| {
        let claim = items(spec, "volumeClaimTemplates").find(|one| one["metadata"]["name"] == volume);
        let own = || items(process.pod, "volumes").find(|one| one["name"] == volume)?.pointer("/emptyDir/sizeLimit");
        quantity(claim.and_then(|claim| claim.pointer("/spec/resources/requests/storage")).or_else(own))
    };
    let folders = folders(process);
    let volumes = folders.iter().take(100).map(|folder| Some(mount(process, folder)?.volume.as_str()));
    let mut volumes = volumes.collect::<Option<Vec<_>>>()?;
    volumes.sort_unstable();
    volumes.dedup();
    let sizes = volumes.into_iter().map(size).collect::<Option<Vec<_>>>()?;
    sizes.into_iter().reduce(u64::saturating_add).or_else(|| quantity(spec.get("dataVolumeCapacity")))
}

/// True for a broker that takes minutes to close its logs, or to check them after a crash.
pub fn has_large_disk(process: &Process) -> bool {
    disk(process).is_some_and(|size| size >= 500 << 30)
}

/// Returns the size of the disks of all brokers in a cluster, and that of the largest broker.
pub fn disks(process: &Process, platform: &Platform) -> Option<(u64, u64)> {
    let brokers = platform.cluster(process).take(1000).filter(|one| one.is_broker() && one.replicas > 0);
    let sizes = brokers.map(|one| Some((disk(one)?, one.replicas.unsigned_abs()))).collect::<Option<Vec<_>>>()?;
    let all = sizes.iter().map(|(size, pods)| size.saturating_mul(*pods)).reduce(u64::saturating_add)?;
    Some((all, sizes.iter().map(|(size, _)| *size).max()?))
}

/// `log.retention.bytes` counts for each partition, and people take it for the size of the disk.
fn space<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const KEPT: &str = "log.retention.bytes";
    const SEGMENT: &str = "log.segment.bytes";
    let positive = |name: &str| process.number(name).and_then(|number| u64::try_from(number).ok()).filter(|n| *n > 0);
    // Kafka deletes whole segments only, so the greater limit counts.
    let limits = [SEGMENT, KEPT].into_iter().filter_map(|name| Some((name, positive(name)?)));
    let (name, size) = limits.max_by_key(|(_, size)| *size)?;
    let (all, largest) = disks(process, platform).filter(|_| !process.is_on("remote.log.storage.system.enable"))?;
    let copies =
        positive("num.partitions").unwrap_or(1).saturating_mul(positive("default.replication.factor").unwrap_or(1));
    let sentence = if size >= largest / 10 * 8 {
        format!("`{name}` lets each partition grow to {}, and a broker has {} for all", bytes(size), bytes(largest))
    } else if size.saturating_mul(copies) >= all {
        format!("`{name}` lets one topic grow to {copies} times {}, and all brokers have {}", bytes(size), bytes(all))
    } else {
        return None;
    };
    Some(process.harms(SPACE, name, sentence, "divide the disk by the number of partitions on a broker"))
}

/// Returns the property that says how long brokers keep messages, and the time. It is negative for ever.
pub fn kept(process: &Process) -> Option<(&'static str, i64)> {
    TIMES.into_iter().find_map(|(name, unit)| Some((name, process.number(name)?.saturating_mul(unit))))
}

/// A group that pauses for longer than its offsets live reads everything again, or skips it.
fn offsets<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const OFFSETS: &str = "offsets.retention.minutes";
    let time = process.number(OFFSETS)?.saturating_mul(60_000);
    let messages = kept(process).map_or(WEEK, |(_, time)| time);
    // Nobody can keep offsets for ever.
    let needed = if messages < 0 { WEEK } else { messages };
    (time > 0 && time < needed && time != WEEK).then(|| {
        let sentence =
            format!("a group that pauses for {} loses its offsets, while its messages are still there", duration(time));
        process.harms("short-offsets", OFFSETS, sentence, format!("write {} or more", needed / 60_000))
    })
}

fn cleaner<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const ENABLE: &str = "log.cleaner.enable";
    const THREADS: &str = "log.cleaner.threads";
    const POLICY: &str = "log.cleanup.policy";
    if let Some(name) =
        process.is_off(ENABLE).then_some(ENABLE).or((process.number(THREADS) == Some(0)).then_some(THREADS))
    {
        let sentence = "nothing compacts `__consumer_offsets` and other topics, which grow until the disk is full";
        return Some(process.harms(CLEANUP, name, sentence, "remove it"));
    }
    let limit = kept(process).or_else(|| Some(("log.retention.bytes", process.number("log.retention.bytes")?)));
    let (name, _) = limit.filter(|(_, limit)| *limit > 0 && process.get(POLICY) == Some("compact"))?;
    let sentence = format!("`{name}` has no effect: topics are only compacted");
    Some(process.harms(CLEANUP, POLICY, sentence, "write `compact,delete` or `delete`"))
}

/// Finds a check for old messages that is rarer than they expire.
fn late<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let (_, time) = kept(process).filter(|(_, time)| *time > 0)?;
    let times = [("log.retention.check.interval.ms", 1), ("log.roll.ms", 1), ("log.roll.hours", 3_600_000)];
    let mut times =
        times.into_iter().filter_map(|(name, unit)| Some((name, process.number(name)?.saturating_mul(unit))));
    // Some minutes more do no harm.
    let (name, longer) = times.find(|(_, other)| *other > time.max(600_000))?;
    let sentence =
        format!("messages should go after {}, and `{name}` keeps them for up to {}", duration(time), duration(longer));
    Some(process.harms("retention-order", name, sentence, "set it to a fraction of the retention"))
}

/// Finds two limits of a topic that contradict each other. Returns the property, the sentence and the fix.
pub fn contradiction(number: impl Fn(&str) -> Option<i64>) -> Option<(&'static str, String, String)> {
    const ORDERS: [(&str, &str, &str); 4] = [
        ("local.retention.ms", "retention.ms", "Kafka refuses that for a tiered topic"),
        ("local.retention.bytes", "retention.bytes", "Kafka refuses that for a tiered topic"),
        ("min.compaction.lag.ms", "max.compaction.lag.ms", "Kafka refuses that"),
        ("max.message.bytes", "segment.bytes", "large messages fit into no segment"),
    ];
    ORDERS.into_iter().find_map(|(smaller, greater, effect)| {
        let (own, other) = number(smaller).zip(number(greater)).filter(|(own, other)| own > other && *other > 0)?;
        let sentence = format!("`{smaller}` of a topic is {own}, and `{greater}` only {other}: {effect}");
        Some((smaller, sentence, format!("write {other} or less")))
    })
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
