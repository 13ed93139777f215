//! The formats in which connectors write and read, and what two connectors cannot share.

use std::collections::{HashMap, HashSet};

use super::{CREATION, HISTORY};
use crate::change::words::quoted;
use crate::judge::{Fault, found, is_unknown, when};
use crate::platform::connector::Connector;
use crate::platform::process::Process;
use crate::platform::{Platform, Topic};

/// The sources of each topic or prefix of topics, and the sinks of each group.
#[derive(Default)]
pub struct Flows<'p, 'o> {
    sources: Vec<(&'p str, &'p Connector<'o>)>,
    groups: HashMap<(Option<usize>, &'p str), &'p Connector<'o>>,
}

impl<'p, 'o> Flows<'p, 'o> {
    pub fn new(platform: &'p Platform<'o>) -> Flows<'p, 'o> {
        let is_plain = |one: &&Connector| {
            one.is_source()
                && !one.is_mirror()
                && one.process.properties.values().all(|class| !class.contains("Router"))
        };
        let sources = platform.connectors.iter().filter(is_plain).take(200);
        Flows { sources: sources.filter_map(|one| Some((target(&one.process)?, one))).collect(), ..Flows::default() }
    }

    /// Compares a connector with the others of its platform.
    pub fn faults(&mut self, connector: &'p Connector<'o>, platform: &'p Platform<'o>) -> Vec<Fault<'o>> {
        found([self.format(connector, platform), self.group(connector)])
    }

    /// Compares the converter of a sink with that of the source of its topic, and with the declared schema.
    fn format(&self, sink: &Connector<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
        let own = format(sink, platform).filter(|_| sink.is_sink())?;
        // These pass on any bytes.
        if ["bytes", "text"].contains(&own) {
            return None;
        }
        let process = &sink.process;
        process.list("topics").take(10).find_map(|topic| {
            let writes = |(start, source): &&(&str, &Connector)| {
                topic.starts_with(start)
                    && source.process.namespace() == process.namespace()
                    && writes_to(&source.process, topic)
            };
            let source = self.sources.iter().find(writes).map(|(_, source)| *source);
            let is_wrapped = source.is_some_and(|one| one.is_of_debezium() && one.process.get("transforms").is_none());
            if is_wrapped && sink.class().contains("connect.jdbc.JdbcSink") && process.get("transforms").is_none() {
                let sentence =
                    format!("{} has the envelopes of Debezium, and the sink takes only flat rows", quoted(topic));
                return Some(process.harms(
                    FORMAT,
                    "topics",
                    sentence,
                    "add the transformation `ExtractNewRecordState`",
                ));
            }
            let of_source = || format(source?, platform);
            let written = of_source().or_else(|| declared(topic, process.namespace(), platform))?;
            // Text and bytes can be JSON, and an envelope is JSON too.
            let is_json = own.starts_with("JSON") && ["bytes", "text"].contains(&written);
            let fits = own == written || is_json || written == "bytes" || own == PLAIN_JSON && written == ENVELOPE;
            let sentence = format!("{} has {written}, and the sink reads {own}: its task fails", quoted(topic));
            (!fits).then(|| process.harms(FORMAT, "value.converter", sentence, "take the converter of the writer"))
        })
    }

    /// Sinks in one group share the partitions of their topics.
    fn group(&mut self, sink: &'p Connector<'o>) -> Option<Fault<'o>> {
        const GROUP: &str = "consumer.override.group.id";
        let group = sink.process.get(GROUP).filter(|group| !is_unknown(group))?;
        self.groups.insert((sink.worker, group), sink)?;
        let sentence = format!("another sink reads as group {} too, and takes partitions from this one", quoted(group));
        Some(sink.process.harms("shared-source", GROUP, sentence, "give each connector its own"))
    }
}

const FORMAT: &str = "record-format";
const PLAIN_JSON: &str = "JSON without schemas";
const ENVELOPE: &str = "JSON with schemas";

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    found([when(process.is_kafka_client() && process.knows_defaults(), || converter(process))])
}

fn worker<'p, 'o>(connector: &Connector, platform: &'p Platform<'o>) -> Option<&'p Process<'o>> {
    platform.processes.get(connector.worker?)
}

/// Returns the topic of a source, or the beginning of its topics.
fn target<'p>(source: &'p Process) -> Option<&'p str> {
    ["topic", "kafka.topic", "topic.prefix"].into_iter().find_map(|name| source.get(name))
}

fn writes_to(source: &Process, topic: &str) -> bool {
    let is_prefix = source.get("topic.prefix").is_some();
    target(source).is_some_and(|start| topic == start || is_prefix && topic.starts_with(start))
}

/// Returns the first declared topics that a source writes to.
pub fn written<'p>(source: &'p Process, platform: &'p Platform) -> impl Iterator<Item = &'p Topic> {
    let similar = target(source).into_iter().flat_map(|start| platform.topics_from(source.namespace(), start));
    similar.take(100).filter(|topic| writes_to(source, &topic.name))
}

/// Returns the format of the values that a connector reads or writes.
fn format(connector: &Connector, platform: &Platform) -> Option<&'static str> {
    const CONVERTER: &str = "value.converter";
    let own = Some(&connector.process).filter(|own| own.get(CONVERTER).is_some());
    let owner = own.or_else(|| worker(connector, platform))?;
    Some(match owner.get(CONVERTER)?.rsplit('.').next()? {
        "AvroConverter" => "Avro",
        "ProtobufConverter" => "Protobuf",
        "JsonSchemaConverter" => "records of JSON Schema",
        "JsonConverter" if owner.is_off("value.converter.schemas.enable") => PLAIN_JSON,
        "JsonConverter" => ENVELOPE,
        "StringConverter" => "text",
        "ByteArrayConverter" => "bytes",
        _ => return None,
    })
}

/// Returns the format of the schema that the values declare for a topic.
fn declared(topic: &str, namespace: &str, platform: &Platform) -> Option<&'static str> {
    let subject = format!("{topic}-value");
    let mut states = platform.states.iter().filter(|(id, _)| id.namespace == namespace);
    match states.find_map(|(_, state)| state["schemas"][&subject]["type"].as_str())? {
        "AVRO" => Some("Avro"),
        "PROTOBUF" => Some("Protobuf"),
        _ => None,
    }
}

/// Compacted topics refuse records without a key, and these sources write none.
pub fn keyless<'o>(connector: &Connector<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let has_no_keys = ["JdbcSourceConnector", "FileStreamSource"].iter().any(|class| connector.class().contains(class));
    target(process).filter(|_| has_no_keys && process.get("transforms").is_none())?;
    let is_compacted = |policy: &str| policy.contains("compact");
    let mut topics = written(process, platform);
    let is_wrong = process.get(&format!("{CREATION}cleanup.policy")).is_some_and(is_compacted)
        || topics.any(|topic| topic.config.get("cleanup.policy").is_some_and(|policy| is_compacted(policy)));
    is_wrong.then(|| {
        let sentence = "the source writes records without keys, which its compacted topic refuses";
        process.harms(FORMAT, "connector.class", sentence, "add the transformation `ValueToKey`, or do not compact")
    })
}

/// Finds what two connectors of Debezium cannot share. `taken` has what those before it use.
pub fn shared<'o>(connector: &Connector<'o>, taken: &mut HashSet<(usize, String)>) -> Option<Fault<'o>> {
    let (process, worker) = (&connector.process, connector.worker.filter(|_| connector.is_of_debezium())?);
    let host = process.get("database.hostname").unwrap_or_default();
    let names = [(HISTORY, ""), ("topic.prefix", ""), ("database.server.id", host), ("slot.name", host)];
    let is_taken = |(name, scope): &(&str, &str)| {
        // Each connector for PostgreSQL has a slot.
        let usual = (*name == "slot.name" && connector.class().contains("postgresql")).then_some("debezium");
        process.get(name).or(usual).is_some_and(|value| !taken.insert((worker, format!("{name} {scope} {value}"))))
    };
    let (name, _) = *names.into_iter().filter(is_taken).collect::<Vec<_>>().first()?;
    let sentence = format!("another connector has the same `{name}`, so that they disturb each other");
    Some(process.harms("shared-source", name, sentence, "give each connector its own"))
}

pub fn converter<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const CLASSES: [&str; 3] =
        ["io.confluent.connect.avro.", "io.confluent.connect.protobuf.", "io.confluent.connect.json."];
    let needs = |name: &&&str| {
        let class = process.get(name).unwrap_or_default();
        CLASSES.iter().any(|known| class.starts_with(known))
            && process.get(&format!("{name}.schema.registry.url")).is_none()
    };
    let name = ["key.converter", "value.converter"].iter().find(needs)?;
    let sentence = format!("`{name}` needs Schema Registry, and has no address of it");
    Some(process.harms("converter-registry", name, sentence, format!("set `{name}.schema.registry.url`")))
}
