//! The sessions of brokers and clients, compared with what their coordinators grant.

use crate::change::words::{duration, quoted};
use crate::dialect::cpgen;
use crate::judge::{Fault, found, when};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};

const RULE: &str = "session-limit";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let of_broker = || if process.is_kraft() { heartbeat(process, platform) } else { zookeeper(process, platform) };
    let mut faults = found([
        when(process.program == Program::Kafka, || of_consumers(process)),
        when(process.is_broker(), of_broker),
    ]);
    if let Some(broker) = platform.broker_of(process) {
        faults.extend(found([
            of_client(process, broker).or_else(|| of_server(process, broker)),
            members(process, broker),
        ]));
    }
    faults
}

/// Returns a number, or its default if the property is certainly not set.
fn effective(process: &Process, property: &str, usual: i64) -> Option<i64> {
    if process.get(property).is_some() { process.number(property) } else { process.is_complete.then_some(usual) }
}

/// Brokers choose how often they send heartbeats, and controllers how long they wait for one.
fn heartbeat<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const INTERVAL: &str = "broker.heartbeat.interval.ms";
    const SESSION: &str = "broker.session.timeout.ms";
    let interval = effective(process, INTERVAL, 2_000)?;
    let controllers = platform.cluster(process).take(1000).filter(|one| one.is_controller());
    let sessions = controllers.map(|one| effective(one, SESSION, 9_000)).collect::<Option<Vec<i64>>>()?;
    let session = sessions.into_iter().max().filter(|session| *session <= interval)?;
    let sentence = format!(
        "the broker sends a heartbeat after {}, and the controllers fence it after {}",
        duration(interval),
        duration(session)
    );
    let property = if process.get(INTERVAL).is_some() { INTERVAL } else { SESSION };
    Some(process.harms(
        RULE,
        property,
        sentence,
        format!("set `{INTERVAL}` to a quarter of `{SESSION}` of the controllers"),
    ))
}

/// ZooKeeper shortens a session that is too long, and reports no error.
fn zookeeper<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const SESSION: &str = "zookeeper.session.timeout.ms";
    let wanted = process.number(SESSION)?;
    let servers = platform.behind(process.quorum()?, process.namespace())?;
    let server = servers.into_iter().find(|one| one.program == Program::ZooKeeper)?;
    // In a file, and in a variable.
    let most = server.number("maxSessionTimeout").or_else(|| server.number("max.session.timeout"));
    // The default is 20 ticks.
    let tick = server.number("tickTime").or_else(|| server.number("tick.time"));
    let most = most.or_else(|| tick.filter(|_| server.is_complete)?.checked_mul(20))?;
    (1..wanted).contains(&most).then(|| {
        let sentence = format!(
            "the broker asks for a session of {}, and ZooKeeper ends it after {}",
            duration(wanted),
            duration(most)
        );
        process.harms(RULE, SESSION, sentence, format!("set `maxSessionTimeout` of ZooKeeper to {wanted} or more"))
    })
}

/// Consumers want a session of 45 seconds if their author says nothing else.
fn of_consumers<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const USUAL: i64 = 45_000;
    let limits = [("group.max.session.timeout.ms", true), ("group.min.session.timeout.ms", false)];
    let is_outside = |(name, is_most): &(&str, bool)| {
        process.number(name).is_some_and(|limit| if *is_most { limit < USUAL } else { limit > USUAL })
    };
    let (name, is_most) = limits.into_iter().find(is_outside)?;
    let sentence = "consumers with their usual session of 45 seconds cannot join a group";
    let fix = format!("set it to {USUAL} or {}", if is_most { "more" } else { "less" });
    Some(process.harms("session-limit", name, sentence, fix))
}

/// Finds times that the brokers do not grant.
pub fn of_client<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    // The end of a client's property, the property of the brokers, and whether that is the most.
    const LIMITS: [(&str, &str, bool); 3] = [
        ("session.timeout.ms", "group.max.session.timeout.ms", true),
        ("session.timeout.ms", "group.min.session.timeout.ms", false),
        ("transaction.timeout.ms", "transaction.max.timeout.ms", true),
    ];
    const CLIENTS: [&str; 6] = ["consumer.", "producer.", "override.", "streams.", "kafkagroup.", "client."];
    LIMITS.into_iter().find_map(|(end, limit, is_most)| {
        let allowed = broker.number_or_default(limit)?;
        let is_of_client = |start: &str| {
            start.is_empty() && process.program != Program::Client || CLIENTS.iter().any(|one| start.ends_with(one))
        };
        let own = process.properties.keys().filter(|name| name.strip_suffix(end).is_some_and(is_of_client));
        let mut own = own.filter_map(|name| Some((name, process.number(name)?)));
        let (name, time) = own.find(|(_, time)| if is_most { *time > allowed } else { *time < allowed })?;
        let sentence = format!("{} is {time}, and the brokers refuse that: their `{limit}` is {allowed}", quoted(name));
        Some(process.harms("session-limit", name, sentence, format!("write {allowed}, or change `{limit}`")))
    })
}

/// Finds a server whose own group has a default session that the brokers do not grant.
fn of_server<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    let (name, usual) = match process.program {
        Program::Connect => ("session.timeout.ms", 10_000),
        Program::SchemaRegistry => ("kafkagroup.session.timeout.ms", 10_000),
        Program::ControlCenter => ("confluent.controlcenter.streams.consumer.session.timeout.ms", 60_000),
        _ => return None,
    };
    let is_unset = process.get(name).is_none() && (process.knows_defaults() || cpgen::is_rendered(process));
    let outside = |limit: &'static str, is_refused: fn(&i64, &i64) -> bool| {
        Some((limit, broker.number(limit).filter(|allowed| is_unset && is_refused(&usual, allowed))?))
    };
    let (limit, allowed) = outside("group.min.session.timeout.ms", i64::lt)
        .or_else(|| outside("group.max.session.timeout.ms", i64::gt))?;
    let sentence = format!(
        "{} cannot join a group: `{name}` is {usual} by default, and `{limit}` of the brokers is {allowed}",
        process.title()
    );
    let usual = format!("set `{name}` to {allowed}, or change `{limit}`");
    let fix = cpgen::fix(process, &usual, |section| format!("set `{name}: {allowed}` in `{section}.config`"));
    Some(process.harms(RULE, name, sentence, fix))
}

/// Finds more servers than a group may have.
fn members<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    let members = match process.program {
        Program::Connect | Program::SchemaRegistry => process.replicas,
        // Each thread of a query is a consumer.
        Program::Ksql => {
            process.replicas.saturating_mul(process.number("ksql.streams.num.stream.threads").unwrap_or(4))
        }
        _ => return None,
    };
    let most = broker.number("group.max.size").filter(|most| *most < members)?;
    let sentence =
        format!("a group of {} has {members} members, and `group.max.size` of the brokers is {most}", process.title());
    Some(process.harms(RULE, "group.id", sentence, format!("raise it to {members}")))
}
