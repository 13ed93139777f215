//! Topics that need more brokers than there are.

use kube_verdict::source::counted;

use super::{LICENSE, OF_CONNECT, OFFSETS, TRANSACTIONS};
use crate::change::words::quoted;
use crate::judge::connect::DEAD_LETTERS;
use crate::judge::{At, Fault, found};
use crate::platform::Platform;
use crate::platform::connector::Connector;
use crate::platform::process::{Process, Program};

const OF_CENTER: &str = "replication.factor";
const OF_REPORTER: &str = "confluent.metrics.reporter.topic.replicas";
pub const TOO_FEW: &str = "too-few-brokers";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    // Schema Registry lowers the number of replicas by itself.
    let brokers = super::broker_count(process, platform).filter(|_| process.program != Program::SchemaRegistry);
    let mut faults = brokers.map(|brokers| factors(process, brokers)).unwrap_or_default();
    if let Some(broker) = platform.broker_of(process) {
        faults.extend(found([transactions(process, broker, platform), awaited(process, broker, platform)]));
    }
    faults
}

/// Finds topics that Kafka would never create.
fn factors<'o>(process: &Process<'o>, brokers: i64) -> Vec<Fault<'o>> {
    const ENDS: [&str; 3] = ["replication.factor", ".replication", ".replicas"];
    let there = counted(brokers, "broker");
    let is_factor = |name: &str| {
        ENDS.iter().any(|end| name.ends_with(end)) && !name.contains("insync") && !name.contains("standby")
    };
    let set = process.properties.iter().filter(|(name, _)| is_factor(name));
    let wrong =
        set.filter_map(|(name, value)| Some((name, value.trim().parse::<i64>().ok().filter(|n| *n > brokers)?)));
    let mut faults: Vec<Fault> = wrong
        .map(|(name, wanted)| {
            let sentence =
                format!("{} needs {wanted} brokers, and Kafka has {brokers}: the topic is never created", quoted(name));
            process.harms(TOO_FEW, name, sentence, format!("write {brokers}, or run more brokers"))
        })
        .collect();
    // Without these properties, three replicas are wanted.
    let needs_license = process.image.is_some_and(|image| image.is_enterprise && image.release >= (6, 0));
    let reports = process.list("metric.reporters").any(|class| class.ends_with("ConfluentMetricsReporter"))
        && !process.has_reporter_variables();
    let defaults: &[&str] = match process.program {
        Program::Kafka if needs_license && reports => &[OFFSETS, LICENSE, OF_REPORTER],
        Program::Kafka if needs_license => &[OFFSETS, LICENSE],
        Program::Kafka => &[OFFSETS],
        Program::Connect => &OF_CONNECT,
        Program::ControlCenter if process.knows_variables => &[OF_CENTER],
        _ => &[],
    };
    let unset = defaults.iter().find(|name| process.get(name).is_none());
    if let Some(name) = unset.filter(|_| brokers < 3 && process.knows_defaults() && process.id.kind != "KafkaNodePool")
    {
        let effect = match *name {
            OFFSETS => "no consumer group works",
            LICENSE => "the broker cannot store its license, and stops",
            OF_REPORTER => "the broker reports no metrics",
            OF_CENTER => "Control Center waits for more brokers, and stops",
            _ => "the worker cannot create its topic",
        };
        let sentence = format!("`{name}` is 3 if it is not set, and Kafka has {there}: {effect}");
        faults.push(process.harms(TOO_FEW, name, sentence, format!("set `{name}` to {brokers}")));
    }
    faults
}

/// Transactions need a topic of their own, with three replicas if nothing else is set.
fn transactions<'o>(process: &Process<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let uses = |(name, value): &(&String, &String)| {
        name.ends_with("processing.guarantee") && value.starts_with("exactly_once")
            || *name == "exactly.once.source.support" && *value == "enabled"
    };
    // ksqlDB writes each statement to its command topic in a transaction.
    let is_interactive =
        process.program == Program::Ksql && process.get("ksql.queries.file").is_none() && process.is_complete;
    let has_statements = is_interactive && process.image.is_some_and(|image| image.release >= (5, 4));
    let name = process.properties.iter().find(uses).map(|(name, _)| name.as_str());
    let name = name.or(has_statements.then_some("bootstrap.servers"))?;
    let brokers = platform.brokers(broker).filter(|brokers| *brokers < 3 && broker.knows_defaults())?;
    let is_old = broker.version().is_some_and(|version| (version.major, version.minor) < (3, 7));
    if is_old && broker.number(TRANSACTIONS) == Some(1) && broker.get("transaction.state.log.min.isr").is_none() {
        let sentence = "transactions need 2 replicas if `transaction.state.log.min.isr` is not set, and have 1";
        return Some(process.harms(TOO_FEW, name, sentence, "set it to 1 for the brokers"));
    }
    broker.get(TRANSACTIONS).is_none().then(|| {
        let sentence = format!("transactions need 3 brokers if `{TRANSACTIONS}` is not set, and Kafka has {brokers}");
        let fix = format!("set it to {brokers} for the brokers, and `transaction.state.log.min.isr` to 1");
        process.harms(TOO_FEW, name, sentence, fix)
    })
}

/// The start scripts of Confluent wait for a number of brokers, and then end.
fn awaited<'o>(process: &Process<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let name = format!("{}CUB_KAFKA_MIN_BROKERS", process.program.prefix());
    let wanted = process.variables.get(&name)?.parse::<i64>().ok()?;
    let brokers = platform.brokers(broker).filter(|brokers| *brokers < wanted)?;
    let sentence = format!("the image waits for {wanted} brokers, and Kafka has {brokers}: the server never starts");
    Some(process.warns(TOO_FEW, At::Variable(name), sentence, format!("write {brokers}")))
}

/// Finds topics of a connector that need more brokers than there are.
pub fn of_connector<'o>(connector: &Connector<'o>, brokers: i64) -> Option<Fault<'o>> {
    const QUEUE: &str = "errors.deadletterqueue.topic.replication.factor";
    let process = &connector.process;
    // Other topics can be in another cluster.
    let is_own = |name: &str| {
        let is_created = name.starts_with("topic.creation.") && name.ends_with(".replication.factor");
        let is_copy = connector.is_mirror()
            && ["replication.factor", "checkpoints.topic.replication.factor", "heartbeats.topic.replication.factor"]
                .contains(&name);
        name == QUEUE || is_created || is_copy
    };
    let set = process.properties.keys().filter(|name| is_own(name));
    let set = set.filter_map(|name| Some((name.as_str(), process.number(name)?, "")));
    let has_queue = connector.is_sink() && process.get(DEAD_LETTERS).is_some() && process.get(QUEUE).is_none();
    let usual = has_queue.then_some((QUEUE, 3, " if it is not set"));
    let (name, wanted, condition) = set.chain(usual).find(|(_, wanted, _)| *wanted > brokers)?;
    let sentence =
        format!("{} needs {wanted} brokers{condition}, and Kafka has {brokers}: the task fails", quoted(name));
    Some(process.harms(TOO_FEW, name, sentence, format!("set it to {brokers}")))
}

/// Finds a container that creates a topic with one of these numbers of replicas, and too many.
pub fn of_tool<'o>(
    client: &Process<'o>,
    at: At,
    mut factors: impl Iterator<Item = i64>,
    platform: &Platform<'o>,
) -> Option<Fault<'o>> {
    let brokers = platform.brokers_of_client(client)?;
    let wanted = factors.find(|wanted| *wanted > brokers)?;
    let sentence = format!("it creates a topic with {wanted} replicas, and Kafka has {brokers}");
    Some(client.warns(TOO_FEW, at, sentence, format!("write `--replication-factor {brokers}`")))
}
