//! Settings with which Connect refuses a connector.

use std::collections::HashSet;

use super::{CREATION, first};
use crate::change::words::quoted;
use crate::judge::{Fault, is_unknown};
use crate::platform::connector::Connector;
use crate::platform::process::Process;
use crate::property::{Server, Version, judge};

pub const CONFIG: &str = "connector-config";

/// Judges the values of properties that all connectors have, and those for their clients.
pub fn values<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const CHOICES: [(&str, [&str; 2]); 4] = [
        ("errors.tolerance", ["none", "all"]),
        ("errors.log.enable", ["true", "false"]),
        ("exactly.once.support", ["requested", "required"]),
        ("config.action.reload", ["none", "restart"]),
    ];
    let known = |name: &str| process.get(name).filter(|value| !is_unknown(value));
    let is_other = |(name, choices): &&(&str, [&str; 2])| {
        known(name).is_some_and(|value| !choices.iter().any(|one| one.eq_ignore_ascii_case(value)))
    };
    if let Some((name, [one, other])) = CHOICES.iter().find(is_other) {
        let sentence = format!("Connect refuses this value of `{name}`");
        return Some(process.harms(CONFIG, name, sentence, format!("write `{one}` or `{other}`")));
    }
    if known("tasks.max").is_some_and(|tasks| !tasks.parse::<i32>().is_ok_and(|tasks| tasks > 0)) {
        return Some(process.harms(
            CONFIG,
            "tasks.max",
            "Connect refuses this value of `tasks.max`",
            "write 1 or more",
        ));
    }
    process.properties.iter().find_map(|(name, value)| {
        let (client, rest) = name.split_once(".override.")?;
        let server = [("producer", Server::Producer), ("consumer", Server::Consumer)]
            .into_iter()
            .find(|(own, _)| *own == client)?
            .1;
        let mistake = judge(server, Version::NEWEST, rest, value)?;
        let is_sure = mistake.rule.starts_with("property-") || mistake.rule == "unknown-property";
        is_sure.then(|| process.harms(CONFIG, name, mistake.sentence, mistake.fix))
    })
}

/// Compares the lists of transformations and predicates with their settings.
pub fn chain<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    ["transforms", "predicates"].into_iter().find_map(|list| {
        let listed: HashSet<&str> = process.list(list).collect();
        if listed.iter().any(|name| is_unknown(name)) {
            return None;
        }
        if let Some(name) = process.list(list).find(|name| process.get(&format!("{list}.{name}.type")).is_none()) {
            let sentence = format!("Connect refuses {} in `{list}`, which has no class", quoted(name));
            return Some(process.harms(
                CONFIG,
                list,
                sentence,
                format!("set {}", quoted(&format!("{list}.{name}.type"))),
            ));
        }
        process.properties.iter().find_map(|(property, value)| {
            let (name, setting) = property.strip_prefix(list)?.strip_prefix('.')?.split_once('.')?;
            let is_lost = setting == "predicate" && listed.contains(name) && !value.is_empty() && !is_unknown(value);
            (is_lost && process.list("predicates").take(100).all(|own| own != value.trim())).then(|| {
                let sentence = format!("there is no predicate {}", quoted(value));
                process.harms(CONFIG, property, sentence, "add it to `predicates`")
            })
        })
    })
}

/// A source that creates its topics needs both numbers.
pub fn creation<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let set = first(process, "topic.creation.").filter(|_| connector.is_source())?;
    let is_used = first(process, CREATION).is_some() || process.get("topic.creation.groups").is_some();
    let names = ["replication.factor", "partitions"].map(|end| format!("{CREATION}{end}"));
    let missing = names.iter().find(|name| is_used && process.get(name).is_none())?;
    Some(process.harms(
        CONFIG,
        set,
        format!("Connect creates no topics without `{missing}`"),
        "set it; -1 takes the default of the brokers",
    ))
}

/// Connect refuses a configuration with another name than that of its connector.
pub fn renamed<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    let name = connector.entry.as_ref()?;
    connector.process.get("name").filter(|own| own != name)?;
    let sentence = format!("Connect refuses another `name` than {}", quoted(name));
    Some(connector.process.harms(CONFIG, "name", sentence, "remove it"))
}

/// PostgreSQL has one form for the names of replication slots.
pub fn slot<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    const SLOT: &str = "slot.name";
    let is_right = |name: &str| {
        name.len() <= 63 && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_')
    };
    let is_of_postgres = connector.class().contains("PostgresConnector");
    let mut pieces = connector.process.get(SLOT).filter(|_| is_of_postgres)?.split("${");
    let beginning = pieces.next().into_iter();
    let literal: String = beginning.chain(pieces.filter_map(|piece| Some(piece.rsplit_once('}')?.1))).collect();
    if is_unknown(&literal) || is_right(&literal) {
        return None;
    }
    let fix = "use at most 63 small letters, digits and underscores";
    Some(connector.process.harms(crate::judge::combinations::HARM, SLOT, "PostgreSQL refuses this `slot.name`", fix))
}
