//! How long Kafka keeps messages and offsets.

use super::{Wrong, number, wrong};
use crate::change::words::duration;
use crate::judge::{At, Fault, found};
use crate::platform::process::{Process, Program};
use crate::platform::{Platform, Topic};
use crate::topic::judge_retention;

/// The times after which messages are deleted. The first one that is set counts.
const TIMES: [(&str, i64); 3] =
    [("log.retention.ms", 1), ("log.retention.minutes", 60_000), ("log.retention.hours", 3_600_000)];

pub const WEEK: i64 = 7 * 86_400_000;

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.program != Program::Kafka {
        return Vec::new();
    }
    let mut faults = found([segments(process), zero(process).or_else(|| unit(process)), overridden(process)]);
    if process.is_broker() {
        faults.extend(found([offsets(process), late(process), broker_limits(process)]));
    }
    faults
}

/// Only whole segments are deleted, and never the newest one.
fn segments<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let kept = process.number("log.retention.bytes").filter(|bytes| *bytes > 0)?;
    let segment = process.number("log.segment.bytes").unwrap_or(1 << 30);
    (kept < segment).then(|| {
        let sentence = format!(
            "partitions grow to {segment} bytes, although `log.retention.bytes` is {kept}: Kafka deletes whole segments only"
        );
        let fix = format!("set `log.segment.bytes` to {} or less", (kept / 2).max(1 << 20));
        process.harms("segment-size", "log.retention.bytes", sentence, fix)
    })
}

fn zero<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let (name, number) = TIMES.into_iter().find_map(|(name, _)| Some((name, process.number(name)?)))?;
    (number == 0).then(|| {
        let sentence = format!("`{name}` is 0, and messages must be kept for some time");
        process.stops("zero-retention", name, sentence, "write -1 to keep them for ever, or a time")
    })
}

/// Finds times that were meant in another unit.
fn unit<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "retention-unit";
    const MS: &str = "log.retention.ms";
    const HOURS: &str = "log.retention.hours";
    const CENTURY: i64 = 100 * 365 * 24;
    if let Some(hours) = process.number(HOURS).filter(|hours| *hours > CENTURY) {
        let sentence = format!("{hours} hours are {} years", hours / 24 / 365);
        return Some(process.harms(RULE, HOURS, sentence, format!("write `{MS}={hours}` if these are milliseconds")));
    }
    if let Some(mistake) = process.number(MS).and_then(judge_retention) {
        return Some(process.fault(At::Property(MS.to_owned()), mistake));
    }
    let ms = process.number(MS).filter(|ms| (1..10_000).contains(ms))?;
    let sentence = format!("Kafka deletes messages after {}", duration(ms));
    Some(process.harms(RULE, MS, sentence, format!("write `{HOURS}={ms}` if these are hours")))
}

/// Finds times that do not count, because the same is set in a smaller unit.
fn overridden<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let mut set = TIMES.into_iter().filter_map(|(name, unit)| Some((name, process.number(name)?, unit)));
    let (counts, number, unit) = set.next()?;
    let differs = |(_, other, size): &(&str, i64, i64)| other.saturating_mul(*size) != number.saturating_mul(unit);
    let (ignored, other, _) = set.find(differs)?;
    let sentence = format!("`{ignored}={other}` has no effect, because `{counts}={number}` counts");
    Some(process.harms("overridden-property", ignored, sentence, "keep only the one that you mean"))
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
fn contradiction(number: impl Fn(&str) -> Option<i64>) -> Option<(&'static str, String, String)> {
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

/// Finds limits of a topic that contradict each other.
pub fn topic_limits(topic: &Topic) -> Option<Wrong> {
    let (name, sentence, fix) = contradiction(|name| number(topic, name))?;
    wrong("retention-order", name, sentence, fix)
}

/// Finds defaults of brokers for their topics that contradict each other.
fn broker_limits<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let (name, sentence, fix) = contradiction(|name| process.number(crate::property::of_broker(name)?))?;
    Some(process.harms("retention-order", crate::property::of_broker(name).unwrap_or(name), sentence, fix))
}

/// Finds days or hours where Kafka reads milliseconds. People empty a topic with 1, 10 or 100 on purpose.
pub fn brief(topic: &Topic) -> Option<Wrong> {
    let time =
        number(topic, "retention.ms").filter(|time| (2..1000).contains(time) && *time != 10 && time % 100 != 0)?;
    let sentence = format!("Kafka deletes messages after {}", duration(time));
    let fix = format!("write {} if these are days, or {} if these are hours", time * 86_400_000, time * 3_600_000);
    wrong("retention-unit", "retention.ms", sentence, fix)
}

/// Kafka deletes whole segments only.
pub fn segments_of_topic(topic: &Topic, server: Option<&Process>) -> Option<Wrong> {
    let limit = |name: &str| number(topic, name).filter(|limit| *limit > 0);
    if let Some((kept, longer)) = limit("retention.ms").zip(limit("segment.ms")).filter(|(a, b)| *b > *a.max(&600_000))
    {
        let sentence = format!(
            "messages should go after {}, and `segment.ms` keeps them for up to {}",
            duration(kept),
            duration(longer)
        );
        return wrong("retention-order", "segment.ms", sentence, "set it to a fraction of the retention");
    }
    let usual = || server.map(|server| server.number("log.segment.bytes").unwrap_or(1 << 30));
    let (kept, segment) = limit("retention.bytes").zip(limit("segment.bytes").or_else(usual)).filter(|(a, b)| a < b)?;
    let sentence = format!(
        "partitions grow to {segment} bytes, although `retention.bytes` is {kept}: Kafka deletes whole segments only"
    );
    wrong(
        "segment-size",
        "retention.bytes",
        sentence,
        format!("set `segment.bytes` to {} or less", (kept / 2).max(1 << 20)),
    )
}

/// Finds a topic that outlives the offsets of its consumers, where the usual topics do not.
pub fn offsets_of_topic(topic: &Topic, server: &Process) -> Option<Wrong> {
    let time = server.number("offsets.retention.minutes")?.saturating_mul(60_000);
    let is_short = time < WEEK && kept(server).is_some_and(|(_, usual)| (0..=time).contains(&usual));
    let kept = number(topic, "retention.ms").filter(|kept| is_short && *kept > time)?;
    let sentence = format!(
        "a group that pauses for {} loses its offsets, while these messages stay for {}",
        duration(time),
        duration(kept)
    );
    wrong("short-offsets", "retention.ms", sentence, "raise `offsets.retention.minutes` of the brokers")
}
