//! Numbers that a broker or a client compares at its start.

use crate::judge::{Fault, found};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};

/// Two properties. The first must not be greater than the second.
struct Order {
    smaller: &'static str,
    /// The value if the property is not set.
    default: i64,
    greater: &'static str,
    greater_default: i64,
}

/// `KafkaConfig` checks these in all versions.
const ORDERS: [Order; 12] = [
    order("socket.request.max.bytes", 104_857_600, "queued.max.request.bytes", i64::MAX),
    order("replica.fetch.wait.max.ms", 500, "replica.socket.timeout.ms", 30_000),
    order("replica.fetch.wait.max.ms", 500, "replica.lag.time.max.ms", 30_000),
    order("group.consumer.min.session.timeout.ms", 45_000, "group.consumer.session.timeout.ms", 45_000),
    order("group.consumer.session.timeout.ms", 45_000, "group.consumer.max.session.timeout.ms", 60_000),
    order("group.consumer.min.heartbeat.interval.ms", 5_000, "group.consumer.heartbeat.interval.ms", 5_000),
    order("group.consumer.heartbeat.interval.ms", 5_000, "group.consumer.max.heartbeat.interval.ms", 15_000),
    order("group.consumer.heartbeat.interval.ms", 5_000, "group.consumer.session.timeout.ms", 45_000),
    order("group.share.min.session.timeout.ms", 45_000, "group.share.session.timeout.ms", 45_000),
    order("group.share.session.timeout.ms", 45_000, "group.share.max.session.timeout.ms", 60_000),
    order("group.share.min.heartbeat.interval.ms", 5_000, "group.share.heartbeat.interval.ms", 5_000),
    order("group.share.heartbeat.interval.ms", 5_000, "group.share.max.heartbeat.interval.ms", 15_000),
];

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let prefixes: &[&str] = match process.program {
        Program::Kafka => return found([ORDERS.iter().find_map(|order| in_order(process, order))]),
        Program::Client => &[""],
        Program::Connect => &["", "producer.", "consumer."],
        Program::Ksql => &["ksql.streams.", "ksql.streams.producer.", "ksql.streams.consumer."],
        Program::RestProxy => &["producer.", "consumer."],
        _ => &[],
    };
    found([client(process, prefixes)])
}

const fn order(smaller: &'static str, default: i64, greater: &'static str, greater_default: i64) -> Order {
    Order { smaller, default, greater, greater_default }
}

fn in_order<'o>(process: &Process<'o>, order: &Order) -> Option<Fault<'o>> {
    let set = (process.number(order.smaller), process.number(order.greater));
    // An unlimited queue is -1.
    let (smaller, greater) =
        (set.0.unwrap_or(order.default), set.1.filter(|n| *n >= 0).unwrap_or(order.greater_default));
    (set != (None, None) && smaller > greater).then(|| {
        let (smaller_name, greater_name) = (order.smaller, order.greater);
        let property = if set.1.is_some() { greater_name } else { smaller_name };
        let sentence =
            format!("`{greater_name}` is {greater}, and must be at least `{smaller_name}`, which is {smaller}");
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
