//! The statements of ksqlDB, compared with each other, the topics, the brokers and Schema Registry. And its service id.

use kube_verdict::pod::items;

use super::refused::refusal;
use crate::change::words::quoted;
use crate::dialect::cpgen;
use crate::judge::connect::workers::stranger;
use crate::judge::replication::MIN_ISR;
use crate::judge::spelling::slip;
use crate::judge::{At, Fault};
use crate::platform::process::{Process, Program};
use crate::platform::{Platform, texts};
use crate::sql::{split, tokens};

const FORMATS: [&str; 3] = ["VALUE_FORMAT", "KEY_FORMAT", "FORMAT"];

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    of_statements(process, platform).into_iter().chain(shared_service(process, platform)).collect()
}

/// Servers of ksqlDB with one id are one cluster, and share all queries.
fn shared_service<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const ID: &str = "ksql.service.id";
    let id = |one: &Process<'o>| one.get(ID).unwrap_or("default_").to_owned();
    let others = platform.processes.iter().take(1000).take_while(|one| !std::ptr::eq(*one, process));
    let mut others = others.filter(|one| process.program == Program::Ksql && stranger(process, one, platform));
    let other = others.find(|other| id(other) == id(process))?;
    let sentence =
        format!("{} has the service id {} too, so that both run the same queries", other.id.name, quoted(&id(process)));
    Some(process.harms("ksql-service", ID, sentence, "give each cluster an id of its own, or use `replicas`"))
}

fn of_statements<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.program != Program::Ksql {
        return Vec::new();
    }
    let mut created = Vec::new();
    let all: Vec<Vec<String>> =
        statements(process, platform).iter().take(500).map(|statement| tokens(statement)).collect();
    let wrong = all.iter().enumerate().find_map(|(at, words)| {
        let is_known = |first: &str| first == "CREATE" || first == "INSERT";
        words.get(1).filter(|_| is_known(&words[0]) && !words.iter().take(4).any(|word| word == "CONNECTOR"))?;
        refused(words, &all[..at])
            .or_else(|| registry(words, process))
            .or_else(|| replicas(words, process, platform))
            .or_else(|| key(words))
            .or_else(|| sources(words, &all[..at], &all[at..], process, platform))
            .or_else(|| {
                let wrong = topic(words, process, platform, &created);
                created.extend(option(words, "KAFKA_TOPIC").map(str::to_owned));
                wrong
            })
    });
    wrong
        .map(|(sentence, fix)| process.warns("ksql-statement", At::Container("queries"), sentence, fix))
        .into_iter()
        .collect()
}

/// Returns the statements in the file of a headless server, or those that cpgen's Job sends.
fn statements(process: &Process, platform: &Platform) -> Vec<String> {
    if let Some(path) = process.get("ksql.queries.file") {
        let names = items(process.pod, "volumes").filter_map(|volume| volume["configMap"]["name"].as_str());
        let maps = names.filter_map(|name| platform.object("ConfigMap", name, process.namespace()));
        let mut files = maps.flat_map(|map| texts(map.get("data")));
        let file = files.find(|(name, _)| path.rsplit('/').next() == Some(name));
        return file.map(|(_, text)| split(text).statements).unwrap_or_default();
    }
    let Some(name) = process.label(cpgen::PLATFORM_LABEL) else { return Vec::new() };
    let states =
        platform.states.iter().filter(|(id, _)| id.namespace == process.namespace() && id.name.starts_with(name));
    let all = states.filter_map(|(_, state)| state[cpgen::STATEMENTS].as_object()).flat_map(|all| all.values());
    let own = all.filter(|one| one["server"].as_str() == process.label(cpgen::CLUSTER_LABEL));
    own.filter_map(|one| one["statement"].as_str().map(str::to_owned)).collect()
}

/// Returns the value of `NAME = VALUE`.
fn option<'w>(words: &'w [String], name: &str) -> Option<&'w str> {
    let found = words.windows(4).find(|four| ["(", ","].contains(&&*four[0]) && four[1] == name && four[2] == "=")?;
    Some(found[3].trim_matches('\'')).filter(|value| !value.contains('$'))
}

fn refused(words: &[String], before: &[Vec<String>]) -> Option<(String, String)> {
    let kind = |name: &str| Some(before.iter().rev().filter_map(|one| subject(one)).find(|(_, own)| *own == name)?.0);
    let filled = || words.get(2).filter(|_| words[0] == "INSERT").and_then(|name| kind(name));
    let formats = FORMATS.into_iter().filter_map(|name| option(words, name));
    let (what, fix) = refusal(words, subject(words).map(|(kind, _)| kind).or_else(filled), kind, formats)?;
    let name = subject(words).map(|(_, name)| format!(", as in {}", quoted(name))).unwrap_or_default();
    Some((format!("ksqlDB refuses {what}{name}"), fix.to_owned()))
}

fn registry(words: &[String], process: &Process) -> Option<(String, String)> {
    const URL: &str = "ksql.schema.registry.url";
    let mut formats = FORMATS.into_iter().filter_map(|name| option(words, name));
    let format = formats.find(|one| ["AVRO", "PROTOBUF", "JSON_SR"].contains(&one.to_uppercase().as_str()))?;
    (process.is_complete && process.get(URL).is_none()).then(|| {
        let sentence = format!("a statement uses {format}, and ksqlDB has no Schema Registry");
        (sentence, format!("run Schema Registry and set `{URL}`, or use JSON"))
    })
}

fn replicas(words: &[String], process: &Process, platform: &Platform) -> Option<(String, String)> {
    let wanted = option(words, "REPLICAS")?.parse::<i64>().ok()?;
    let broker = platform.broker_of(process)?;
    let (brokers, needed) = (platform.brokers(broker)?, broker.number(MIN_ISR).unwrap_or(1));
    let sentence = match wanted {
        _ if wanted > brokers => format!("a statement wants {wanted} replicas, and Kafka has {brokers} brokers"),
        _ if wanted <= needed && needed > 1 && needed < brokers => {
            format!(
                "a statement has `REPLICAS={wanted}`, and writes should reach {needed}: each restart of a broker stops its query"
            )
        }
        _ => return None,
    };
    Some((sentence, format!("write `REPLICAS={}`", brokers.min(3))))
}

/// A statement creates a missing topic only with a number of partitions, and changes no existing one.
fn topic(words: &[String], process: &Process, platform: &Platform, created: &[String]) -> Option<(String, String)> {
    let (name, namespace) = (option(words, "KAFKA_TOPIC")?, process.namespace());
    let number = |name: &str| option(words, name)?.parse::<i64>().ok();
    if let Some(topic) = platform.topic(namespace, name) {
        let pairs = [("PARTITIONS", topic.partitions), ("REPLICAS", topic.replicas)].into_iter();
        let mut pairs = pairs.filter_map(|(option, own)| Some((option, number(option)?, own?)));
        let (option, wanted, own) = pairs.find(|(_, wanted, own)| wanted != own)?;
        let sentence = format!("ksqlDB refuses `{option}={wanted}` for {}, which has {own}", quoted(name));
        return Some((sentence, format!("remove `{option}`")));
    }
    let creates = number("PARTITIONS").is_some() || words.iter().any(|word| word == "SELECT");
    let known = platform.topics_from(namespace, name.get(..1)?).take(200).map(|topic| topic.name.as_str());
    let near = slip(name, known).filter(|_| !creates && created.iter().all(|other| other != name))?;
    Some((format!("a statement reads {}, and no topic is called so", quoted(name)), format!("write `{near}`")))
}

/// Returns `STREAM` or `TABLE`, and the name that a statement creates.
fn subject(words: &[String]) -> Option<(&str, &str)> {
    let at =
        words.iter().take(5).position(|word| word == "STREAM" || word == "TABLE").filter(|_| words[0] == "CREATE")?;
    let name = words[at + 1..].iter().find(|word| !["IF", "NOT", "EXISTS"].contains(&word.as_str()))?;
    Some((&words[at], name))
}

/// A table has a `PRIMARY KEY`, and a stream at most a `KEY`.
fn key(words: &[String]) -> Option<(String, String)> {
    let (kind, name) = subject(words).filter(|_| words.iter().all(|word| word != "SELECT"))?;
    let has_primary = words.windows(2).any(|pair| pair[0] == "PRIMARY" && pair[1] == "KEY");
    // Schema Registry can have the key, and old versions name it in `WITH`.
    let is_elsewhere = ["KEY_FORMAT", "FORMAT", "KEY"].iter().any(|name| option(words, name).is_some());
    match kind {
        "STREAM" if has_primary => {
            Some((format!("ksqlDB refuses a `PRIMARY KEY` in stream {}", quoted(name)), "write `KEY`".to_owned()))
        }
        "TABLE" if !has_primary && !is_elsewhere => Some((
            format!("ksqlDB refuses table {} without a key", quoted(name)),
            "add a column with `PRIMARY KEY`".to_owned(),
        )),
        _ => None,
    }
}

/// Finds a query that reads what a later statement creates, or that joins topics with different numbers of partitions.
fn sources(
    words: &[String],
    before: &[Vec<String>],
    later: &[Vec<String>],
    process: &Process,
    platform: &Platform,
) -> Option<(String, String)> {
    let read = words.windows(2).filter(|pair| pair[0] == "FROM" || pair[0] == "JOIN").map(|pair| pair[1].as_str());
    let read: Vec<&str> = read.take(10).collect();
    let creates = |words: &[String], name: &str| subject(words).is_some_and(|(_, own)| own == name);
    let is_early = |name: &&&str| {
        before.iter().all(|one| !creates(one, name)) && later.iter().skip(1).any(|one| creates(one, name))
    };
    if let Some(name) = read.iter().find(is_early) {
        return Some((
            format!("a statement reads {} before another one creates it", quoted(name)),
            "change their order".to_owned(),
        ));
    }
    // Tables that are joined by a foreign key may differ, so each side must be the key of its own source.
    let (head, condition) = words.split_at(words.iter().position(|word| word == "ON")?);
    let (before_sign, after_sign) = condition.split_at(condition.iter().position(|word| word == "=")?);
    let sides = [before_sign.last_chunk::<3>()?, after_sign[1..].first_chunk::<3>()?];
    let partitions = |name: &str| {
        let source = before.iter().find(|one| creates(one, name))?;
        let at = source.iter().position(|word| word == "KEY")?;
        let column =
            source[..at].iter().rposition(|word| word == "(" || word == ",").and_then(|at| source.get(at + 1))?;
        let at = head.windows(2).position(|pair| ["FROM", "JOIN"].contains(&&*pair[0]) && pair[1] == name)?;
        let alias = head[at + 2..].iter().find(|word| *word != "AS");
        sides
            .iter()
            .find(|[owner, dot, own]| (owner == name || Some(owner) == alias) && dot == "." && own == column)?;
        let declared = || platform.topic(process.namespace(), option(source, "KAFKA_TOPIC")?)?.partitions;
        option(source, "PARTITIONS").and_then(|number| number.parse().ok()).or_else(declared)
    };
    let [left, right] = read[..] else { return None };
    let (own, other) = partitions(left).zip(partitions(right)).filter(|(own, other)| own != other)?;
    let sentence =
        format!("ksqlDB refuses to join {} with {own} partitions and {} with {other}", quoted(left), quoted(right));
    Some((sentence, "give both topics the same number".to_owned()))
}
