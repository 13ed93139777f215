//! Properties that need, void or exclude each other, or must be in order. Tables in `data/combinations/` list them.

mod condition;
mod row;
mod settings;
pub mod units;

use std::collections::HashSet;
use std::sync::LazyLock;

use super::{At, Fault};
use crate::platform::connector::Connector;
use crate::platform::process::{Process, Program};
use crate::platform::{Platform, Topic};
use crate::property::of_broker;
pub use row::{HARM, MISSING};
use row::{Row, Table, Wrong};
use settings::{Lookup, Settings, find, of_process};

static SERVERS: LazyLock<Table> = LazyLock::new(|| Table::read(include_str!("../../../data/combinations/servers.tsv")));
static TOPICS: LazyLock<Table> = LazyLock::new(|| Table::read(include_str!("../../../data/combinations/topics.tsv")));
static CONNECTORS: LazyLock<Table> =
    LazyLock::new(|| Table::read(include_str!("../../../data/combinations/connectors.tsv")));
static TRANSFORMS: LazyLock<Table> =
    LazyLock::new(|| Table::read(include_str!("../../../data/combinations/transforms.tsv")));

/// Removes the findings of rows if a rule of its own reports one of their properties, because that one says more.
pub fn remove_covered(faults: &mut Vec<Fault>) {
    let is_row = |one: &Fault| [row::MISSING, row::VOID, row::CLASH, row::ORDER, row::HARM].contains(&one.mistake.rule);
    let property = |one: &Fault| {
        if let At::Property(name) = &one.at { Some((std::ptr::from_ref(one.id), name.clone())) } else { None }
    };
    let covered: HashSet<_> = faults.iter().filter(|one| !is_row(one)).filter_map(property).collect();
    faults.retain(|one| {
        let Some((id, own)) = property(one).filter(|_| is_row(one)) else { return true };
        // The name of a topic or a connector stands before that of its property.
        let entry = &own[..own.rfind('\n').map_or(0, |end| end + 1)];
        let mut quoted = one.mistake.sentence.split('`').skip(1).step_by(2);
        !covered.contains(&(id, own.clone())) && !quoted.any(|name| covered.contains(&(id, format!("{entry}{name}"))))
    });
}

fn judge(rows: impl Iterator<Item = &'static Row>, settings: &Settings) -> Vec<Wrong> {
    rows.filter_map(|one| row::judge(one, settings)).collect()
}

/// Like [`judge`], for settings that inherit much: a finding must be about one of their own.
fn judge_own(rows: impl Iterator<Item = &'static Row>, settings: &Settings) -> Vec<Wrong> {
    let has_any = settings.own.keys().any(|name| name.starts_with(settings.prefix));
    let rows = rows.take_while(|_| has_any).filter(|one| one.names().iter().take(2).any(|name| settings.is_own(name)));
    let mut found = judge(rows, settings);
    found.retain(|(name, _)| settings.own.contains_key(name));
    found
}

fn warnings<'o>(process: &Process<'o>, found: Vec<Wrong>) -> Vec<Fault<'o>> {
    found.into_iter().map(|(name, one)| process.harms(one.rule, &name, one.sentence, one.fix)).collect()
}

/// Returns the clients in a program. Each takes a property from the first of its prefixes that has it.
fn clients(program: Program) -> &'static [&'static [&'static str]] {
    match program {
        Program::Client => &[&[""]],
        Program::Connect => &[&[""], &["producer."], &["consumer."], &["admin."]],
        Program::SchemaRegistry => &[&["kafkastore."]],
        Program::RestProxy => &[&["client.", ""], &["producer.", "client.", ""], &["consumer.", "client.", ""]],
        Program::Ksql => &[
            &["", "ksql.streams."],
            &["ksql.streams.", ""],
            &["ksql.streams.producer.", "ksql.streams.", ""],
            &["ksql.streams.consumer.", "ksql.streams.", ""],
        ],
        Program::Kafka | Program::ZooKeeper | Program::ControlCenter => &[],
    }
}

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let (own, version) = (&process.properties, process.version());
    let program = format!("{:?}", process.program);
    let is_subject = |word: &str| {
        word == "Application" && process.program == Program::Client
            || word == program && word != "Client"
            || word == "Broker" && process.is_broker()
    };
    let inherited = |name: &str| of_process(process, &[], name);
    let mut found = judge(SERVERS.rows(is_subject), &Settings { own, prefix: "", inherited: &inherited, version });
    for prefixes in clients(process.program) {
        let inherited = |name: &str| of_process(process, &prefixes[1..], name);
        let settings = Settings { own, prefix: prefixes[0], inherited: &inherited, version };
        found.extend(judge_own(SERVERS.rows(|word| word == "Client"), &settings));
    }
    for prefix in ["key.", "value."].into_iter().filter(|_| process.program == Program::Connect) {
        let settings = Settings { own, prefix, inherited: &inherited, version };
        found.extend(judge(SERVERS.rows(|word| word == "Converter"), &settings));
    }
    warnings(process, found)
}

/// A topic inherits from its brokers.
pub fn of_topic(topic: &Topic, broker: Option<&Process>) -> Vec<Wrong> {
    let inherited = |name: &str| match broker {
        _ if name == "remote.storage.enable" => Lookup::Unset,
        // Brokers have these times in several units.
        Some(_) if name == "retention.ms" || name == "segment.ms" => Lookup::Unknown,
        Some(broker) if broker.value.pointer("/spec/kafka").is_some() && name.starts_with("remote.log.") => {
            if broker.value.pointer("/spec/kafka/tieredStorage").is_some() { Lookup::Unknown } else { Lookup::Unset }
        }
        Some(broker) => of_process(broker, &[""], of_broker(name).unwrap_or(name)),
        None => Lookup::Unknown,
    };
    let version = broker.and_then(Process::version);
    judge_own(TOPICS.rows(|_| true), &Settings { own: &topic.config, prefix: "", inherited: &inherited, version })
}

fn rows_of(connector: &Connector) -> impl Iterator<Item = &'static Row> {
    CONNECTORS.rows(|word| match word {
        "Connector" => true,
        "Source" => connector.is_source(),
        "Sink" => connector.is_sink(),
        class => connector.class().contains(class),
    })
}

/// Returns the properties that the tables know for a connector.
pub fn names_of(connector: &Connector) -> impl Iterator<Item = &'static str> {
    rows_of(connector).flat_map(|row| row.names().iter().copied())
}

/// A connector inherits its converters and the settings of its clients from its worker.
pub fn of_connector<'o>(connector: &Connector<'o>, worker: Option<&Process>) -> Vec<Fault<'o>> {
    let process = &connector.process;
    let (own, version) = (&process.properties, worker.and_then(Process::version));
    let of_worker = |prefix: &str, name: &str| worker.map_or(Lookup::Unknown, |one| of_process(one, &[prefix], name));
    let inherited = |name: &str| {
        if let Some(rest) = name.strip_prefix("consumer.override.") {
            return of_worker("consumer.", rest);
        }
        let converter = ["key.converter", "value.converter"].into_iter().find(|start| name.starts_with(start));
        match converter.map(|converter| find(own, "", converter)) {
            Some(Lookup::Unset) => of_worker("", name),
            _ => Lookup::Unset,
        }
    };
    let unset = |_: &str| Lookup::Unset;
    let mut found = judge(rows_of(connector), &Settings { own, prefix: "", inherited: &inherited, version });
    // cpgen has this check for its own mirrors.
    found.retain(|(name, _)| connector.entry.is_none() || !connector.is_mirror() || !name.ends_with(".converter"));
    for prefix in ["key.", "value."] {
        let settings = Settings { own, prefix, inherited: &unset, version };
        found.extend(judge_own(SERVERS.rows(|word| word == "Converter"), &settings));
    }
    for (prefix, client) in [("producer.override.", "producer."), ("consumer.override.", "consumer.")] {
        let inherited = |name: &str| of_worker(client, name);
        let settings = Settings { own, prefix, inherited: &inherited, version };
        found.extend(judge_own(SERVERS.rows(|word| word == "Client"), &settings));
    }
    for (prefix, class) in super::connect::transforms::steps(process) {
        let Some(class) = class.strip_prefix("org.apache.kafka.connect.") else { continue };
        let settings = Settings { own, prefix: &prefix, inherited: &|_| Lookup::Unset, version };
        found.extend(judge(TRANSFORMS.rows(|word| class.contains(word)), &settings));
    }
    warnings(process, found)
}
