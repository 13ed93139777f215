//! Topics in which servers keep their state.

use super::{Wrong, number, wrong};
use crate::change::words::quoted;
use crate::judge::connect::HISTORY;
use crate::judge::connect::workers::TOPICS;
use crate::platform::Topic;
use crate::platform::process::{Process, Program};

/// Judges a topic in which a server keeps its state. `property` is the one that names it.
pub fn of_state(topic: &Topic, property: Option<&str>) -> Option<Wrong> {
    const RULE: &str = "state-topic";
    let name = quoted(&topic.name);
    if property == Some(HISTORY) {
        let is_compacted = topic.config.get("cleanup.policy").is_some_and(|policy| policy.contains("compact"));
        let is_whole = number(topic, "retention.ms") == Some(-1) && !is_compacted && topic.partitions <= Some(1);
        let sentence = format!("Debezium reads all of {name} in order at each start");
        let fix = "give it one partition, `retention.ms: -1` and no compaction";
        return wrong(RULE, "retention.ms", sentence, fix).filter(|_| !is_whole);
    }
    if is_state(topic, property) && topic.config.get("cleanup.policy").is_none_or(|policy| policy.trim() != "compact") {
        let sentence = format!("{name} keeps the state of a server, and Kafka would delete it after some days");
        return wrong(RULE, "cleanup.policy", sentence, "set `cleanup.policy: compact`");
    }
    let keeps = match property? {
        "config.storage.topic" => "Connect keeps its connectors",
        "kafkastore.topic" => "Schema Registry keeps its schemas",
        _ => return None,
    };
    topic.partitions.filter(|partitions| *partitions > 1)?;
    wrong(RULE, "partitions", format!("{keeps} in {name}, and needs a single partition"), "set `partitions: 1`")
}

/// True if a server keeps its state in a topic. `property` is the one that names it.
pub fn is_state(topic: &Topic, property: Option<&str>) -> bool {
    property.is_some() || ["__consumer_offsets", "_schemas"].contains(&topic.name.as_str())
}

/// Returns the topics in which a server stores its state: namespace and name, and the property that names each.
pub fn state_topics<'p>(process: &'p Process) -> Vec<((&'p str, &'p str), &'static str)> {
    let (names, usual): (&[&'static str], _) = match process.program {
        Program::Connect => (&TOPICS, None),
        Program::SchemaRegistry => (&["kafkastore.topic"], Some("_schemas")),
        _ => return Vec::new(),
    };
    names.iter().filter_map(|name| Some(((process.namespace(), process.get(name).or(usual)?), *name))).collect()
}
