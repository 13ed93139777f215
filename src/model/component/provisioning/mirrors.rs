//! Connectors of MirrorMaker 2 whose copies differ from the original, and copies that `topics` lists.

use kube_verdict::source::Findings;
use serde_json::{Map, Value};

use super::Connector;
use crate::model::mirror::{BYTES, MARK, check_clients, copy_matcher};
use crate::model::resolved::Context;

/// MirrorMaker's own launcher sets these converters. A Connect worker does not.
const CONVERTERS: [(&str, &str); 3] =
    [("key.converter", "keys"), ("value.converter", "values"), ("header.converter", "headers")];

/// The first one that is set counts. The worker's `consumer.` properties do not reach the mirror's consumer.
const ISOLATION: [&str; 2] = ["source.consumer.isolation.level", "consumer.isolation.level"];

/// Warns of a mirror that re-encodes records or copies aborted transactions.
pub(super) fn check(context: &Context, path: &[&str], connector: &Connector, findings: &mut Findings) {
    let is = |name| connector.config.get("connector.class").is_some_and(|class| is_class(class, name, "Connector"));
    let copies = is("MirrorSource");
    if !copies && !is("MirrorCheckpoint") && !is("MirrorHeartbeat") {
        return;
    }
    if copies && !connector.config.contains_key(MARK) {
        check_clients(context, path, &connector.config, findings);
    }
    let main = &context.values.connect;
    let workers = connector.connect.as_ref().and_then(|name| main.clusters.get(name)).unwrap_or(main);
    // Only the workers know what a Secret or a config provider holds.
    let is_hidden = |property: &str| {
        connector.config_from_secrets.contains_key(property)
            || connector.config.get(property).is_some_and(|value| value.contains("${"))
    };
    let mut warn = |property: &str, sentence: &str, value: &str| {
        let fix = format!("set `{property}: {value}` in its `config`");
        context.warning(findings, "inexact-mirror", &[path, &["config", property]].concat(), sentence, fix);
    };
    // Checkpoints and heartbeats have no headers.
    for (property, part) in CONVERTERS.into_iter().filter(|(_, part)| copies || *part != "headers") {
        let class = connector.config.get(property).or(workers.config.get(property).filter(|_| main.enabled));
        if !is_hidden(property) && !class.is_some_and(|class| is_class(class, "ByteArray", "Converter")) {
            warn(
                property,
                &format!("the mirror re-encodes the {part} of records instead of keeping their bytes"),
                BYTES,
            );
        }
    }
    let level = ISOLATION.iter().find_map(|property| connector.config.get(*property));
    if copies && !ISOLATION.into_iter().any(is_hidden) && level.is_none_or(|level| level.trim() != "read_committed") {
        warn(ISOLATION[0], "the mirror copies records of aborted transactions as valid ones", "read_committed");
    }
}

/// Marks the topics of a state on which the Job leaves the retention that a mirror has set.
pub(super) fn with_copies(context: &Context, mut topics: Map<String, Value>) -> Map<String, Value> {
    let is_copy = copy_matcher(context.values);
    for (_, topic) in topics.iter_mut().filter(|(name, topic)| is_copy(name) && topic.get("absent").is_none()) {
        topic["copy"] = true.into();
    }
    topics
}

/// Connect also takes the name of a plugin without its package, and without its suffix.
pub(super) fn is_class(class: &str, name: &str, suffix: &str) -> bool {
    let short = class.trim().rsplit('.').next().unwrap_or_default();
    short.strip_suffix(suffix).unwrap_or(short) == name
}
