//! Settings of connectors and workers that have no effect.

use std::collections::HashSet;

use super::{CREATION, DEAD_LETTERS, first};
use crate::change::words::quoted;
use crate::judge::{Fault, combinations, found, is_unknown};
use crate::platform::Platform;
use crate::platform::connector::Connector;
use crate::platform::process::{Origin, Process, Program};
use crate::property::{Server, Version, find};

const IGNORED: &str = "connector-setting";

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    found([of_worker(process)])
}

/// Finds a transformation or a predicate that its list does not name.
pub fn unlisted<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    ["transforms", "predicates"].into_iter().filter(|list| !process.list(list).any(is_unknown)).find_map(|list| {
        let listed: HashSet<&str> = process.list(list).collect();
        process.properties.keys().find_map(|property| {
            let (name, setting) = property.strip_prefix(list)?.strip_prefix('.')?.split_once('.')?;
            (setting == "type" && !listed.contains(name)).then(|| {
                let sentence = format!("{} has no effect, because `{list}` does not name it", quoted(name));
                process.harms(IGNORED, property, sentence, format!("add it to `{list}`, or remove it"))
            })
        })
    })
}

/// Finds settings of sinks in a source, and the other way round.
pub fn direction<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let (starts, what): (&[&str], _) = if connector.is_source() && !connector.is_mirror() {
        (&[DEAD_LETTERS, "consumer.override."], "a source")
    } else if connector.is_sink() {
        (&[CREATION, "exactly.once.support", "offsets.storage.topic"], "a sink")
    } else {
        return None;
    };
    let name = starts.iter().find_map(|start| first(process, start))?;
    Some(process.harms(IGNORED, name, format!("{} has no effect in {what}", quoted(name)), "remove it"))
}

/// The worker passes on only properties with `override` to the clients of a connector.
pub fn clients<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let (client, server) = match (connector.is_sink(), connector.is_source()) {
        _ if connector.is_mirror() => return None,
        (true, _) => ("consumer", Server::Consumer),
        (_, true) => ("producer", Server::Producer),
        _ => return None,
    };
    // Connectors have properties of their own that are called like other ones of clients.
    const BARE: [&str; 4] = ["max.poll.records", "max.poll.interval.ms", "auto.offset.reset", "max.request.size"];
    let (name, rest) = process.properties.keys().find_map(|name| {
        let rest = name.strip_prefix(client).and_then(|rest| rest.strip_prefix('.'));
        let rest = rest.or(BARE.contains(&name.as_str()).then_some(name))?;
        find(server, Version::NEWEST, rest).map(|_| (name, rest))
    })?;
    let sentence = format!("the {client} of the connector does not get {}", quoted(name));
    Some(process.harms(IGNORED, name, sentence, format!("write `{client}.override.{rest}`")))
}

/// A connector takes a converter with all its settings from the worker, or neither.
pub fn converters<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let lost =
        |name: &'static str| Some((name, first(process, &format!("{name}.")).filter(|_| process.get(name).is_none())?));
    let (name, setting) = ["key.converter", "value.converter"].into_iter().find_map(lost)?;
    let sentence = format!(
        "{} has no effect: the connector takes the converter of the worker, with its settings",
        quoted(setting)
    );
    Some(process.harms(IGNORED, setting, sentence, format!("set `{name}` too")))
}

/// Finds records that vanish without a trace, and a queue for them that never helps.
pub fn errors<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    const TOLERANCE: &str = "errors.tolerance";
    let process = &connector.process;
    let tolerance = process.get(TOLERANCE).unwrap_or("none");
    let has_queue = process.get(DEAD_LETTERS).is_some();
    if connector.is_sink() && has_queue && tolerance.eq_ignore_ascii_case("none") {
        let sentence = "the task still fails at the first bad record, although it has a topic for dead letters";
        return Some(process.harms(IGNORED, DEAD_LETTERS, sentence, format!("set `{TOLERANCE}` to `all`")));
    }
    (tolerance.eq_ignore_ascii_case("all") && !has_queue && !process.is_on("errors.log.enable")).then(|| {
        let queue = if connector.is_source() { String::new() } else { format!(", or `{DEAD_LETTERS}`") };
        let fix = format!("set `errors.log.enable` to true{queue}");
        process.harms("dropped-records", TOLERANCE, "the connector skips bad records, and nothing says which ones", fix)
    })
}

/// Finds a property that differs from a known one by a letter, or by what stands between its words.
pub fn misspelled<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    const COMMON: [&str; 12] = [
        "tasks.max",
        "transforms",
        "predicates",
        "topics.regex",
        "errors.tolerance",
        "key.converter",
        "key.converter.schemas.enable",
        "key.converter.schema.registry.url",
        "value.converter",
        "value.converter.schemas.enable",
        "value.converter.schema.registry.url",
        DEAD_LETTERS,
    ];
    // Other connectors have these.
    const OTHERS: [&str; 4] = ["topic.regex", "database.name", "connection.uri", "connection.urls"];
    let process = &connector.process;
    let known: Vec<&str> = combinations::names_of(connector).chain(COMMON).filter(|name| name.len() > 6).collect();
    let mut unknown = process.properties.keys().take(200).filter(|name| !known.contains(&name.as_str()));
    unknown.find_map(|name| {
        let dotted = name.to_lowercase().replace(['_', '-'], ".");
        let is_near = |known: &&&str| {
            known.len().abs_diff(name.len()) <= 1
                && known.bytes().next() == dotted.bytes().next()
                && process.get(known).is_none()
                && strsim::osa_distance(known, &dotted) <= 1
        };
        let near = known.iter().find(is_near).filter(|_| !OTHERS.contains(&name.as_str()))?;
        let sentence = format!("the connector has no property {}", quoted(name));
        Some(process.harms("connector-setting", name, sentence, format!("write `{near}`")))
    })
}

/// Finds settings for the clients of connectors that only the worker itself gets, and settings of connectors.
fn of_worker<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "connector-setting";
    const CLIENTS: [(&str, &str); 9] = [
        ("consumer.", "auto.offset.reset"),
        ("consumer.", "max.poll.records"),
        ("consumer.", "max.poll.interval.ms"),
        ("consumer.", "max.partition.fetch.bytes"),
        ("consumer.", "fetch.min.bytes"),
        ("producer.", "acks"),
        ("producer.", "batch.size"),
        ("producer.", "linger.ms"),
        ("producer.", "max.request.size"),
    ];
    const CONNECTORS: [&str; 5] =
        ["tasks.max", "errors.tolerance", "errors.deadletterqueue.topic.name", "transforms", "topics"];
    // A connector can have a properties file too.
    let is_worker = process.origin != Origin::File || process.get("bootstrap.servers").is_some();
    if process.program != Program::Connect || !is_worker {
        return None;
    }
    if let Some(name) = CONNECTORS.into_iter().find(|name| process.get(name).is_some()) {
        let sentence = format!("`{name}` has no effect: it belongs to a connector, not to the worker");
        return Some(process.harms(RULE, name, sentence, "set it in the configuration of each connector"));
    }
    let is_lost = |(prefix, name): &(&str, &str)| {
        process.get(name).is_some() && process.get(&format!("{prefix}{name}")).is_none()
    };
    let (prefix, name) = CLIENTS.into_iter().find(is_lost)?;
    let sentence = format!("connectors do not get `{name}` of the worker");
    Some(process.harms(RULE, name, sentence, format!("write `{prefix}{name}`")))
}
