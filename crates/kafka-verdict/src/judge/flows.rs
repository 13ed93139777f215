//! What a connector reads and writes: its topics, their formats, and the servers outside of Kafka.

use std::collections::HashMap;

use super::addresses::lost;
use super::connectors::{CREATION, DEAD_LETTERS, HISTORY};
use super::replicas::MIN_ISR;
use super::{Fault, combinations, is_unknown};
use crate::change::words::{bytes, quoted};
use crate::platform::connector::Connector;
use crate::platform::process::Process;
use crate::platform::{Platform, is_local};
use crate::topic::judge_name;

const FORMAT: &str = "record-format";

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

    pub fn faults(&mut self, connector: &'p Connector<'o>, platform: &'p Platform<'o>) -> Vec<Fault<'o>> {
        let process = &connector.process;
        let mut faults = vec![misspelled(connector), renamed(connector), names(process), keyless(connector, platform)];
        if let Some(worker) = worker(connector, platform) {
            faults.extend([self.format(connector, platform), self.group(connector), local(process, worker, platform)]);
            faults.extend([buffers(process, worker, platform), copies(process, worker, platform)]);
            faults.extend(super::supplies::faults(connector, worker, platform).into_iter().map(Some));
        }
        faults.into_iter().flatten().collect()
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
                let is_prefix = source.process.get("topic.prefix").is_some();
                source.process.namespace() == process.namespace()
                    && (topic == *start || is_prefix && topic.starts_with(start))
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

fn worker<'p, 'o>(connector: &Connector, platform: &'p Platform<'o>) -> Option<&'p Process<'o>> {
    platform.processes.get(connector.worker?)
}

/// Returns the topic of a source, or the beginning of its topics.
pub fn target<'p>(source: &'p Process) -> Option<&'p str> {
    ["topic", "kafka.topic", "topic.prefix"].into_iter().find_map(|name| source.get(name))
}

const PLAIN_JSON: &str = "JSON without schemas";
const ENVELOPE: &str = "JSON with schemas";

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

/// Finds a property that differs from a known one by a letter, or by what stands between its words.
fn misspelled<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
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

/// Finds names that no topic can have.
fn names<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let properties = ["topics", "topic.prefix", "kafka.topic", DEAD_LETTERS, HISTORY].into_iter();
    let named = properties.flat_map(|property| process.list(property).take(100).map(move |name| (property, name)));
    let mut named = named.filter(|(_, name)| !is_unknown(name) && !name.contains('*'));
    let (property, wrong) = named.find_map(|(property, name)| Some((property, judge_name(name)?)))?;
    let is_of_mirror = process.get("connector.class").is_some_and(|class| class.contains("Mirror"));
    (!is_of_mirror).then(|| process.harms(wrong.rule, property, wrong.sentence, wrong.fix))
}

/// Compacted topics refuse records without a key, and these sources write none.
fn keyless<'o>(connector: &Connector<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let has_no_keys = ["JdbcSourceConnector", "FileStreamSource"].iter().any(|class| connector.class().contains(class));
    let start = target(&connector.process).filter(|_| has_no_keys && process.get("transforms").is_none())?;
    let is_compacted = |policy: &str| policy.contains("compact");
    let mut topics = platform.topics_from(process.namespace(), start).take(100);
    let is_wrong = process.get(&format!("{CREATION}cleanup.policy")).is_some_and(is_compacted)
        || topics.any(|topic| topic.config.get("cleanup.policy").is_some_and(|policy| is_compacted(policy)));
    is_wrong.then(|| {
        let sentence = "the source writes records without keys, which its compacted topic refuses";
        process.harms(FORMAT, "connector.class", sentence, "add the transformation `ValueToKey`, or do not compact")
    })
}

/// Finds a database that the connector looks for in the container of its worker.
fn local<'o>(process: &Process<'o>, worker: &Process, platform: &Platform) -> Option<Fault<'o>> {
    let names = ["database.hostname", "connection.url", "connection.uri", "mongodb.connection.string"];
    names.into_iter().find_map(|name| {
        let address = process.get(name)?.split("//").last()?.split('/').next()?;
        let host = address.rsplit('@').next()?.split([':', ';']).next().filter(|host| is_local(host))?;
        let is_alone = worker.container.is_null() || lost(worker, platform, host).is_some();
        let sentence = format!("`{name}` leads to the container of the worker, where no database runs");
        let mut fault = process.harms("server-address", name, sentence, "name the host of the database");
        fault.mistake.is_secret = true;
        is_alone.then_some(fault)
    })
}

/// Finds buffers of a connector that the heap of its worker cannot hold.
fn buffers<'o>(process: &Process<'o>, worker: &Process, platform: &Platform) -> Option<Fault<'o>> {
    let heap = super::memory::heap(worker)?;
    let share = |all: i64| all.unsigned_abs().div_ceil(worker.replicas.max(1).unsigned_abs());
    let tasks = share(process.number("tasks.max").unwrap_or(1));
    let partitions = process.list("topics").filter_map(|name| platform.topic(process.namespace(), name)?.partitions);
    let partitions = share(partitions.fold(0, i64::saturating_add)).max(1);
    let usual_part = process.get("s3.bucket.name").and(process.get("flush.size")).map(|_| 25 << 20);
    let buffers = [
        ("producer.override.buffer.memory", None, tasks),
        ("consumer.override.fetch.max.bytes", None, tasks),
        ("max.queue.size.in.bytes", None, 1),
        ("s3.part.size", usual_part, partitions),
    ];
    buffers.into_iter().find_map(|(name, usual, count)| {
        let size = u64::try_from(process.number(name).or(usual)?).ok()?;
        let sentence = format!("`{name}` takes {count} times {} from a heap of {}", bytes(size), bytes(heap));
        (size.saturating_mul(count) >= heap)
            .then(|| process.harms("heap-size", name, sentence, "lower it, or raise the heap of the workers"))
    })
}

/// Compares the replicas of the topics that a connector creates with those that a write needs.
fn copies<'o>(process: &Process<'o>, worker: &Process, platform: &Platform) -> Option<Fault<'o>> {
    let needed = platform.broker_of(worker)?.number(MIN_ISR).filter(|needed| *needed > 1)?;
    let has_own = process.properties.keys().any(|name| name.ends_with(MIN_ISR));
    let mut factors = process.properties.keys().filter(|name| name.ends_with("replication.factor") && !has_own);
    factors.find_map(|name| {
        let copies = process.number(name).filter(|copies| (1..=needed).contains(copies))?;
        let effect = if copies == 1 { "these topics are away" } else { "writes stop" };
        let sentence = format!(
            "{} is {copies}, and writes should reach {needed}: {effect} whenever a broker restarts",
            quoted(name)
        );
        Some(process.harms("insync-replicas", name, sentence, format!("write {}", needed.saturating_add(1))))
    })
}

/// Connect refuses a configuration with another name than that of its connector.
fn renamed<'o>(connector: &Connector<'o>) -> Option<Fault<'o>> {
    let name = connector.entry.as_ref()?;
    connector.process.get("name").filter(|own| own != name)?;
    let sentence = format!("Connect refuses another `name` than {}", quoted(name));
    Some(connector.process.harms("connector-config", "name", sentence, "remove it"))
}
