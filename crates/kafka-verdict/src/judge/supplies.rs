//! What a connector expects to be there: the files and variables of its worker, and the topics for its tables.

use kube_verdict::pod::items;

use super::connectors::{CREATION, first};
use super::folders::is_original;
use super::volumes::mount;
use super::{Fault, is_unknown};
use crate::change::words::quoted;
use crate::platform::connector::Connector;
use crate::platform::process::Process;
use crate::platform::{Platform, STRIMZI};

pub fn faults<'o>(connector: &Connector<'o>, worker: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let process = &connector.process;
    let of_broker = platform.broker_of(worker).and_then(|broker| tables(connector, broker, platform));
    [file(process, worker), variable(process, worker), of_broker].into_iter().flatten().collect()
}

/// Returns what follows `${PROVIDER:` in the properties, up to the next colon or the end of the reference.
fn references<'p>(process: &'p Process, provider: &'p str) -> impl Iterator<Item = (&'p String, &'p str)> {
    process.properties.iter().filter_map(move |(name, value)| {
        let rest = value.split("${").skip(1).find_map(|rest| rest.strip_prefix(provider)?.strip_prefix(':'))?;
        Some((name, rest.split([':', '}']).next()?))
    })
}

fn file<'o>(process: &Process<'o>, worker: &Process) -> Option<Fault<'o>> {
    let stores = process.properties.iter().filter(|(name, _)| name.ends_with("store.location"));
    let named = ["file", "dir", "directory"].into_iter().flat_map(|provider| references(process, provider));
    let mut paths = named
        .chain(stores.map(|(name, path)| (name, path.as_str())))
        .filter(|(_, path)| path.starts_with('/') && !is_unknown(path));
    let is_missing = |path: &str| match path.strip_prefix("/opt/kafka/external-configuration/") {
        Some(rest) if worker.id.group == STRIMZI => items(&worker.value["spec"]["externalConfiguration"], "volumes")
            .all(|one| one["name"].as_str() != rest.split('/').next()),
        _ => {
            is_original(worker)
                && mount(worker, path).is_none()
                && !["/usr/", "/etc/pki/", "/etc/ssl/"].iter().any(|own| path.starts_with(own))
        }
    };
    let (name, path) = paths.find(|(_, path)| is_missing(path))?;
    let sentence = format!("no volume of {} contains {}", worker.id.name, quoted(path));
    Some(process.harms("missing-file", name, sentence, "mount it in the workers, or correct the path"))
}

fn variable<'o>(process: &Process<'o>, worker: &Process) -> Option<Fault<'o>> {
    let spec = &worker.value["spec"];
    let of_strimzi =
        || items(&spec["externalConfiguration"], "env").chain(items(&spec["template"]["connectContainer"], "env"));
    let is_missing = |name: &str| match worker.id.group == STRIMZI {
        true => of_strimzi().all(|one| one["name"] != name) && spec.get("image").is_none(),
        false => is_original(worker) && !worker.variables.contains_key(name),
    };
    let is_provided = worker.list("config.providers").any(|name| name == "env");
    let (property, name) = references(process, "env")
        .find(|(_, name)| is_provided && !name.is_empty() && *name != "HOSTNAME" && is_missing(name))?;
    let sentence = format!("{} has no variable {}", worker.id.name, quoted(name));
    Some(process.harms("config-provider", property, sentence, "add it to the workers"))
}

/// Finds a table whose topic nobody creates, beside others whose topics are declared.
fn tables<'o>(connector: &Connector<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let routes = process
        .properties
        .iter()
        .any(|(name, class)| class.contains("Router") || name.starts_with("topic.naming") || name == "topic.delimiter");
    let creates = !broker.is_off("auto.create.topics.enable") || first(process, CREATION).is_some();
    let prefix = process.get("topic.prefix").filter(|_| !routes && !creates)?;
    platform.topics_from(process.namespace(), prefix).find(|topic| !topic.name.contains("history"))?;
    let beats = format!("__debezium-heartbeat.{prefix}");
    let has_beats = process.number("heartbeat.interval.ms") > Some(0) && first(process, "topic.heartbeat.").is_none();
    if has_beats && connector.is_of_debezium() && platform.topic(process.namespace(), &beats).is_none() {
        let sentence =
            format!("nothing creates topic {}, so that the connector stalls at its first heartbeat", quoted(&beats));
        return Some(process.harms(
            "missing-topic",
            "heartbeat.interval.ms",
            sentence,
            format!("set `{CREATION}partitions` and `{CREATION}replication.factor`"),
        ));
    }
    let (property, between) = match connector.class() {
        class if class.contains("sqlserver") => return None,
        _ if connector.is_of_debezium() => ("table.include.list", "."),
        _ => ("table.whitelist", ""),
    };
    let is_plain =
        |table: &&str| table.chars().all(|c| c.is_ascii_alphanumeric() || c == '_' || c == '.' && !between.is_empty());
    let mut topics = process
        .list(property)
        .take(100)
        .filter(is_plain)
        .filter(|table| table.contains(between))
        .map(|table| format!("{prefix}{between}{table}"));
    let topic = topics.find(|topic| platform.topic(process.namespace(), topic).is_none())?;
    let sentence = format!("nothing creates topic {}, so that the connector stalls at this table", quoted(&topic));
    Some(process.harms("missing-topic", property, sentence, "declare it"))
}
