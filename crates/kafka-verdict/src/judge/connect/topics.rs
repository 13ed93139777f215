//! The topics that a connector reads and writes.

use super::{CREATION, DEAD_LETTERS, HISTORY, first};
use crate::change::words::quoted;
use crate::judge::{Fault, is_unknown, spelling};
use crate::platform::Platform;
use crate::platform::connector::Connector;
use crate::platform::process::Process;
use crate::topic::judge_name;

/// `SinkConnectorConfig.validate` refuses these.
pub fn of_sink<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let warns = |name, sentence: &str, fix: &str| Some(process.harms("connector-topics", name, sentence, fix));
    match (process.get("topics"), process.get("topics.regex")) {
        _ if !connector.is_sink() => None,
        (None, None) => warns("topics", "Connect refuses a sink that reads no topic", "set `topics` or `topics.regex`"),
        (Some(_), Some(_)) => {
            warns("topics.regex", "Connect refuses both `topics` and `topics.regex`", "keep one of them")
        }
        (Some(list), None) if list.contains('*') && !is_unknown(list) => {
            warns("topics", "`topics` is a list of names, and knows no patterns", "use `topics.regex`")
        }
        (_, pattern) => {
            let dead = process.get(DEAD_LETTERS)?;
            let start = pattern.and_then(|pattern| pattern.strip_suffix(".*")).map(|start| start.replace("\\.", "."));
            let is_read =
                process.list("topics").any(|one| one == dead) || start.is_some_and(|start| dead.starts_with(&start));
            is_read.then(|| {
                warns(DEAD_LETTERS, "Connect refuses a sink that reads its own dead letters", "name another topic")
            })?
        }
    }
}

/// Finds tasks that get no work.
pub fn tasks<'o>(connector: &Connector<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const SINGLE: [&str; 3] = ["mysql.MySqlConnector", "postgresql.PostgresConnector", "oracle.OracleConnector"];
    let process = &connector.process;
    let tasks = process.number("tasks.max")?;
    let partitions = process.list("topics").map(|name| platform.topic(process.namespace(), name)?.partitions);
    let partitions = partitions.collect::<Option<Vec<_>>>().and_then(|all| all.into_iter().reduce(i64::saturating_add));
    let (most, why) = match partitions.filter(|_| connector.is_sink()) {
        _ if SINGLE.iter().any(|class| connector.class().ends_with(class)) => (1, "this connector runs"),
        Some(partitions) => (partitions, "the partitions of its topics give work to"),
        None => return None,
    };
    let sentence = format!("`tasks.max` is {tasks}, and {why} only {most}");
    (tasks > most).then(|| process.harms("idle-tasks", "tasks.max", sentence, format!("write {most}")))
}

/// Finds names that no topic can have.
pub fn names<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let properties = ["topics", "topic.prefix", "kafka.topic", DEAD_LETTERS, HISTORY].into_iter();
    let named = properties.flat_map(|property| process.list(property).take(100).map(move |name| (property, name)));
    let mut named = named.filter(|(_, name)| !is_unknown(name) && !name.contains('*'));
    let (property, wrong) = named.find_map(|(property, name)| Some((property, judge_name(name)?)))?;
    let is_of_mirror = process.get("connector.class").is_some_and(|class| class.contains("Mirror"));
    (!is_of_mirror).then(|| process.harms(wrong.rule, property, wrong.sentence, wrong.fix))
}

/// A source whose topic nobody creates runs, and writes nothing.
pub fn missing_topic<'o>(connector: &Connector<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let creates =
        connector.is_mirror() || first(process, CREATION).is_some() || !broker.is_off("auto.create.topics.enable");
    // A transformation can send the records anywhere.
    let routes = process.properties.values().any(|class| class.contains("Router") || class.contains("ExtractTopic"));
    if !connector.is_source() || creates || routes {
        return None;
    }
    let names = ["topic", "kafka.topic", "topic.prefix", "database.server.name"];
    let (property, name) = names.into_iter().find_map(|property| Some((property, process.get(property)?)))?;
    let is_there = match property.ends_with("topic") {
        true => platform.topic(process.namespace(), name).is_some(),
        false => platform.topics_from(process.namespace(), name).any(|topic| !topic.name.contains("history")),
    };
    (!is_there && !is_unknown(name)).then(|| {
        let sentence =
            format!("nothing creates the topics for {}, so that the connector runs and writes nothing", quoted(name));
        let fix = format!("declare them as topics, or set `{CREATION}partitions` and `{CREATION}replication.factor`");
        process.harms("missing-topic", property, sentence, fix)
    })
}

/// Finds a sink that reads a topic which is nearly called like a declared one.
pub fn misspelled<'o>(connector: &Connector<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (process, namespace) = (&connector.process, connector.process.namespace());
    let unknown =
        process.list("topics").take(10).filter(|name| connector.is_sink() && platform.topic(namespace, name).is_none());
    let (name, near) = unknown.into_iter().find_map(|name| {
        let known = platform.topics_from(namespace, name.get(..1)?).take(200).map(|topic| topic.name.as_str());
        Some((name, spelling::slip(name, known)?))
    })?;
    Some(process.harms(
        "missing-topic",
        "topics",
        format!("no topic is called {}", quoted(name)),
        format!("write `{near}`"),
    ))
}

/// Finds a table whose topic nobody creates, beside others whose topics are declared.
pub fn tables<'o>(connector: &Connector<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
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
