//! Settings with which a node fills its disk or runs out of files.

use super::disks;
use super::disks::{disk, disks};
use crate::change::words::bytes;
use crate::judge::jvm::memory::quantity;
use crate::judge::pods::compose::service;
use crate::judge::topics::retention::{WEEK, kept};
use crate::judge::topics::{Wrong, number, wrong};
use crate::judge::{At, Fault, found, when};
use crate::platform::process::{Process, Program};
use crate::platform::{Platform, Topic};
use crate::property::Mistake;

const SPACE: &str = "disk-space";

/// Linux lets a process map 65,530 areas, and each segment takes two.
const SEGMENTS: u64 = 32_765;

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.program != Program::Kafka {
        return Vec::new();
    }
    found([
        metadata(process).or_else(|| small(process)).or_else(|| offsets(process)),
        scratch(process),
        when(process.is_broker(), || of_defaults(process, platform)),
        when(process.is_broker(), || files(process, platform)),
        ulimit(process),
    ])
}

/// `log.retention.bytes` counts for each partition, and people take it for the size of the disk.
fn of_defaults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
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

fn metadata<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let names = [
        "metadata.max.retention.bytes",
        "metadata.log.segment.bytes",
        "metadata.log.max.record.bytes.between.snapshots",
    ];
    let mut sizes = names.into_iter().filter_map(|name| Some((name, u64::try_from(process.number(name)?).ok()?)));
    let (name, size) = sizes.find(|(_, size)| disk(process).is_some_and(|disk| *size >= disk))?;
    let sentence =
        format!("`{name}` lets the metadata log grow to {}, and the node has {}", bytes(size), bytes(disk(process)?));
    Some(process.harms(SPACE, name, sentence, "lower it to a fraction of the disk"))
}

fn too_many(count: u64) -> Option<Mistake> {
    let sentence = format!("a broker can get {count} segments, and Linux lets it map about {SEGMENTS}");
    (count > SEGMENTS)
        .then(|| Mistake::warning("too-many-files", sentence, "take larger or longer segments".to_owned()))
}

fn files<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let positive = |name: &str| process.number(name).and_then(|number| u64::try_from(number).ok()).filter(|n| *n > 0);
    let time = u64::try_from(kept(process).map_or(WEEK, |(_, time)| time)).ok();
    let by_time = || {
        Some((
            "log.roll.ms",
            (time? / positive("log.roll.ms")?).saturating_mul(positive("num.partitions").unwrap_or(1)),
        ))
    };
    let by_size = || {
        let size = positive("log.segment.bytes").filter(|_| positive("log.retention.bytes").is_none())?;
        Some(("log.segment.bytes", disks::disks(process, platform)?.1 / size))
    };
    let mut counts = [by_time(), by_size()].into_iter().flatten();
    counts.find_map(|(name, count)| Some(process.fault(At::Property(name.to_owned()), too_many(count)?)))
}

/// Finds a topic whose segments roll so often that a broker cannot keep them all.
pub fn segments_of_topic(topic: &Topic, broker: Option<&Process>) -> Option<(&'static str, Mistake)> {
    let positive = |name: &str| topic.config.get(name)?.trim().parse::<u64>().ok().filter(|n| *n > 0);
    topic.config.get("cleanup.policy").is_none_or(|policy| !policy.contains("compact")).then_some(())?;
    let usual = || u64::try_from(kept(broker?).map_or(WEEK, |(_, time)| time)).ok();
    let time = || if topic.config.contains_key("retention.ms") { positive("retention.ms") } else { usual() };
    let by_time = || positive("segment.ms").and_then(|each| Some(("segment.ms", time()? / each)));
    let by_size = || Some(("segment.bytes", positive("retention.bytes")? / positive("segment.bytes")?));
    let partitions = topic.partitions.unwrap_or(1).unsigned_abs();
    let mut counts = [by_time(), by_size()].into_iter().flatten();
    counts.find_map(|(name, count)| Some((name, too_many(count.saturating_mul(partitions))?)))
}

/// Kubernetes evicts a pod whose `emptyDir` has more than its limit, and the newest segment is never deleted.
fn scratch<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let limit = quantity(process.container.pointer("/resources/limits/ephemeral-storage"));
    let is_scratch = |folder: &String| disks::mount(process, folder).is_some_and(|mount| mount.is_empty_dir);
    let (limit, size) = limit.zip(disk(process)).filter(|(limit, size)| limit < size)?;
    let sentence = format!("the data may grow to {}, and the pod is evicted at {}", bytes(size), bytes(limit));
    disks::folders(process)
        .iter()
        .any(is_scratch)
        .then(|| process.warns(SPACE, At::Container("resources"), sentence, "raise `ephemeral-storage`"))
}

/// Without a unit, the size of a disk is in bytes. cpgen has this check for its values.
fn small<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let size = disk(process).filter(|size| *size < 1 << 20 && !crate::dialect::cpgen::is_rendered(process))?;
    Some(process.warns(
        SPACE,
        At::Pod("storage"),
        format!("the disk has {size} bytes"),
        "write its size with a unit: `100Gi`",
    ))
}

/// The newest segment of each partition is never compacted.
fn offsets<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const SEGMENT: &str = "offsets.topic.segment.bytes";
    let partitions = process.number("offsets.topic.num.partitions").unwrap_or(50);
    let size = process.number(SEGMENT).filter(|_| process.is_broker())?.saturating_mul(partitions).unsigned_abs();
    let sentence =
        format!("the newest segments of `__consumer_offsets` may grow to {}, which is more than the disk", bytes(size));
    (size >= disk(process)?).then(|| process.harms(SPACE, SEGMENT, sentence, "remove it: the default is 100 MiB"))
}

/// Adds what a topic may keep to `used`, and reports the topic with which the disks are full.
pub fn of_topic(topic: &Topic, server: &Process, (all, largest): (u64, u64), used: &mut u64) -> Option<Wrong> {
    const KEPT: &str = "retention.bytes";
    let is_tiered = topic.config.get("remote.storage.enable").is_some_and(|on| on == "true");
    let is_compacted = topic.config.get("cleanup.policy").is_some_and(|policy| policy.trim() == "compact");
    let inherited =
        server.number("log.retention.bytes").filter(|kept| !is_compacted && kept.unsigned_abs() < largest / 10 * 8);
    // The newest segment stays, however small the limit is.
    let kept = number(topic, KEPT).or(inherited).max(number(topic, "segment.bytes").filter(|size| *size > 1 << 30));
    let kept = u64::try_from(kept.filter(|_| !is_tiered)?).ok()?;
    let count = |own: Option<i64>, usual: &str| own.or_else(|| server.number(usual)).unwrap_or(1).unsigned_abs();
    let copies =
        count(topic.partitions, "num.partitions").saturating_mul(count(topic.replicas, "default.replication.factor"));
    let (before, own) = (*used, kept.saturating_mul(copies));
    *used = before.saturating_add(own);
    let sentence = if kept >= largest {
        format!("each partition may grow to {}, and a broker has {} for all", bytes(kept), bytes(largest))
    } else if own >= all {
        format!("its {copies} replicas of partitions may grow to {}, and all brokers have {}", bytes(own), bytes(all))
    } else if before < all && *used >= all {
        format!("with this one, topics may grow to {}, and all brokers have {}", bytes(*used), bytes(all))
    } else {
        return None;
    };
    wrong(SPACE, KEPT, sentence, "lower `retention.bytes`, which counts for each partition, or take larger disks")
}

/// Finds a broker in a Compose file that may open too few files.
fn ulimit<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let files = &service(process)["ulimits"]["nofile"];
    let files =
        files.as_i64().or(files["hard"].as_i64()).filter(|files| (0..=4096).contains(files) && process.is_broker())?;
    let sentence = format!("the broker may open {files} files, and needs some for each segment and each connection");
    Some(process.warns("too-many-files", At::Container("ulimits"), sentence, "allow 100000 or more"))
}
