//! Numbers that a broker or a client compares at its start.

use crate::judge::{Fault, found};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};
use crate::property::{self, Server, Version};

/// In each pair, the first must not be greater than the second. With `true`, it must be smaller.
const ORDERS: [(&str, &str, bool); 10] = [
    ("socket.request.max.bytes", "queued.max.request.bytes", false),
    ("replica.fetch.wait.max.ms", "replica.socket.timeout.ms", false),
    ("replica.fetch.wait.max.ms", "replica.lag.time.max.ms", false),
    ("connection.failed.authentication.delay.ms", "connections.max.idle.ms", true),
    ("offsets.commit.required.acks", "offsets.topic.replication.factor", false),
    ("group.consumer.heartbeat.interval.ms", "group.consumer.session.timeout.ms", true),
    ("group.share.heartbeat.interval.ms", "group.share.session.timeout.ms", true),
    ("group.streams.heartbeat.interval.ms", "group.streams.session.timeout.ms", true),
    ("group.share.max.size", "group.share.max.share.sessions", false),
    ("group.streams.num.standby.replicas", "group.streams.max.standby.replicas", false),
];

/// Properties that set no limit up to this number.
const UNLIMITED: [(&str, i64); 2] = [("queued.max.request.bytes", 0), ("connections.max.idle.ms", -1)];

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let prefixes: &[&str] = match process.program {
        Program::Kafka => return found([of_node(process)]),
        Program::Client => &[""],
        Program::Connect => &["", "producer.", "consumer."],
        Program::Ksql => &["ksql.streams.", "ksql.streams.producer.", "ksql.streams.consumer."],
        Program::RestProxy => &["producer.", "consumer."],
        _ => &[],
    };
    found([client(process, prefixes)])
}

fn of_node<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    // `group.TYPE.SETTING` lies between `group.TYPE.min.SETTING` and `group.TYPE.max.SETTING`.
    let in_range = |name: &String| {
        let (kind, rest) = name.strip_prefix("group.")?.split_once('.')?;
        let setting = rest.strip_prefix("min.").or(rest.strip_prefix("max.")).unwrap_or(rest);
        let [least, own, most] = ["min.", "", "max."].map(|limit| format!("group.{kind}.{limit}{setting}"));
        in_order(process, (&least, &own, false)).or_else(|| in_order(process, (&own, &most, false)))
    };
    process
        .properties
        .keys()
        .find_map(in_range)
        .or_else(|| ORDERS.into_iter().find_map(|order| in_order(process, order)))
}

fn in_order<'o>(
    process: &Process<'o>,
    (smaller_name, greater_name, is_strict): (&str, &str, bool),
) -> Option<Fault<'o>> {
    let property = [greater_name, smaller_name].into_iter().find(|name| process.get(name).is_some())?;
    // A version ignores the properties that it does not have.
    let number = |name: &str| -> Option<i64> {
        let known = property::find(Server::Broker, process.version().unwrap_or(Version::NEWEST), name)?;
        process.get(name).or(known.default)?.parse().ok()
    };
    let (smaller, greater) = (number(smaller_name)?, number(greater_name)?);
    let is_unlimited = UNLIMITED.iter().any(|(name, most)| *name == greater_name && greater <= *most);
    (!is_unlimited && (smaller > greater || is_strict && smaller == greater)).then(|| {
        let relation = if is_strict { "above" } else { "at least" };
        let sentence =
            format!("`{greater_name}` is {greater}, and must be {relation} `{smaller_name}`, which is {smaller}");
        process.stops("number-order", property, sentence, format!("raise `{greater_name}`, or lower `{smaller_name}`"))
    })
}

/// Finds settings with which a client of Kafka refuses to start: a program of its own, or one in a server.
pub fn client<'o>(process: &Process<'o>, prefixes: &[&str]) -> Option<Fault<'o>> {
    const RULE: &str = "client-settings";
    prefixes.iter().find_map(|prefix| {
        let name = |end: &str| format!("{prefix}{end}");
        let number = |end: &str| process.number(&name(end));
        let warns = |end: &str, sentence: String, fix: &str| Some(process.harms(RULE, &name(end), sentence, fix));
        let (heartbeat, session) = (number("heartbeat.interval.ms"), number("session.timeout.ms"));
        let usual = if process.program == Program::Connect && prefix.is_empty() { 10_000 } else { 45_000 };
        if heartbeat.or(session).is_some() && heartbeat.unwrap_or(3_000) >= session.unwrap_or(usual) {
            let end = if session.is_some() { "session.timeout.ms" } else { "heartbeat.interval.ms" };
            let sentence = "a member of a group must send heartbeats before its session ends".to_owned();
            return warns(end, sentence, "set `heartbeat.interval.ms` to a third of `session.timeout.ms`");
        }
        const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
        let is_idempotent = process.get(&name("enable.idempotence")).is_some_and(|on| on.eq_ignore_ascii_case("true"));
        if let Some(acks) = process.get(&name("acks")).filter(|acks| is_idempotent && ["0", "1"].contains(acks)) {
            let sentence = format!("`enable.idempotence` needs the answer of all replicas, and `acks` is {acks}");
            return warns("acks", sentence, "write `acks=all`, or set `enable.idempotence=false`");
        }
        if let Some(most) = number(IN_FLIGHT).filter(|most| is_idempotent && *most > 5) {
            let sentence = format!("`enable.idempotence` allows 5 requests at once, and `{IN_FLIGHT}` is {most}");
            return warns(IN_FLIGHT, sentence, "write 5 or less");
        }
        let request = number("request.timeout.ms").unwrap_or(30_000);
        let least = request.saturating_add(number("linger.ms").unwrap_or(0));
        let most = number("delivery.timeout.ms").filter(|most| *most < least)?;
        let sentence = format!("`delivery.timeout.ms` is {most}, and one request may take {least} ms");
        warns("delivery.timeout.ms", sentence, "raise it, or lower `request.timeout.ms`")
    })
}
