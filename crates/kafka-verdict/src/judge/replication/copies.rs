//! Too few copies to survive the loss of a broker, and writes that need all of them.

use super::{FACTOR, LICENSE, MIN_ISR, OF_CONNECT, OFFSETS, TRANSACTIONS};
use crate::change::words::quoted;
use crate::judge::connect::HISTORY;
use crate::judge::topics::state::is_state;
use crate::judge::topics::{Wrong, number, wrong};
use crate::judge::{Fault, found};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Platform, Topic};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let broker = platform.broker_of(process);
    let mut faults = found([unclean(process), standbys(process), broker.and_then(|broker| acks(process, broker))]);
    let single_copy = |brokers| single(process, brokers).or_else(|| confirmed(process, brokers));
    let Some(brokers) = super::broker_count(process, platform) else {
        // A file does not count the brokers, and its default says that there are enough.
        let by_default = process.number(FACTOR).filter(|_| process.is_broker());
        faults.extend(found([insync(process, i64::MAX), by_default.and_then(single_copy)]));
        return faults;
    };
    faults.extend(internal(process, broker.unwrap_or(process), brokers));
    if process.program == Program::Kafka {
        faults
            .extend(found([insync(process, brokers).or_else(|| transactions(process, brokers)), single_copy(brokers)]));
    }
    faults
}

/// Finds writes that stop as soon as one broker restarts.
fn insync<'o>(process: &Process<'o>, brokers: i64) -> Option<Fault<'o>> {
    const RULE: &str = "insync-replicas";
    if process.program != Program::Kafka {
        return None;
    }
    let needed = process.number(MIN_ISR)?;
    let factor = process.number(FACTOR);
    let version = process.version();
    // From 3.7 on, Kafka needs no more replicas than a topic has.
    let is_old = version.is_some_and(|version| (version.major, version.minor) < (3, 7));
    let replicas = factor.unwrap_or(if brokers == i64::MAX { 1 } else { brokers }).min(brokers);
    let lowered = (replicas - 1).max(1);
    if is_old && needed > replicas && replicas < i64::MAX && (factor.is_some() || brokers < i64::MAX) {
        let sentence =
            format!("writes with `acks=all` need {needed} replicas, and topics have {replicas}: they always fail");
        return Some(process.harms(RULE, MIN_ISR, sentence, format!("write {lowered}")));
    }
    (replicas > 1 && needed >= replicas).then(|| {
        let sentence =
            format!("writes with `acks=all` need all {replicas} replicas: they stop whenever a broker restarts");
        process.harms(RULE, MIN_ISR, sentence, format!("write {lowered}"))
    })
}

/// Finds transactions that stop as soon as one broker restarts.
fn transactions<'o>(process: &Process<'o>, brokers: i64) -> Option<Fault<'o>> {
    const NEEDED: &str = "transaction.state.log.min.isr";
    let replicas = process.number(TRANSACTIONS).unwrap_or(3).min(brokers);
    let needed = process.number(NEEDED)?;
    (replicas > 1 && needed >= replicas).then(|| {
        let sentence =
            format!("transactions need all {replicas} replicas of their state: they stop whenever a broker restarts");
        process.harms("insync-replicas", NEEDED, sentence, format!("write {}", replicas - 1))
    })
}

/// Finds unclean elections in a cluster with `min.insync.replicas`: they lose messages that several brokers confirmed.
fn unclean<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const UNCLEAN: &str = "unclean.leader.election.enable";
    let is_on = process.get(UNCLEAN).is_some_and(|text| text.eq_ignore_ascii_case("true"));
    (is_on && process.number(MIN_ISR)? > 1).then(|| {
        let sentence = format!("Kafka may drop messages that it has confirmed, although `{MIN_ISR}` protects them");
        process.harms(
            "unclean-election",
            UNCLEAN,
            sentence,
            "remove it, or set it only for topics that may lose messages",
        )
    })
}

/// Finds internal topics that one broker takes away from everybody.
fn single<'o>(process: &Process<'o>, brokers: i64) -> Option<Fault<'o>> {
    const TOPICS: [(&str, &str); 3] = [
        (OFFSETS, "the state of consumer groups"),
        (TRANSACTIONS, "the state of transactions"),
        (FACTOR, "each partition of a new topic"),
    ];
    let (name, what) =
        TOPICS.into_iter().find(|(name, _)| is_redundant(process, brokers) && process.number(name) == Some(1))?;
    let sentence = format!("one broker alone holds {what}: it is away while that one restarts, and lost with its disk");
    Some(process.harms("single-replica", name, sentence, "write 3"))
}

/// True for a cluster that should survive the loss of a broker. All containers of a Compose file are on one machine, so
/// that there its brokers must say so.
fn is_redundant(broker: &Process, brokers: i64) -> bool {
    let says_so = broker.number(MIN_ISR) > Some(1) || broker.number(FACTOR) > Some(2);
    brokers >= 3 && (broker.origin != Origin::Container || broker.is_in_cluster() || says_so)
}

/// Finds three copies of which one alone confirms a write.
fn confirmed<'o>(process: &Process<'o>, brokers: i64) -> Option<Fault<'o>> {
    let pairs = [(MIN_ISR, process.number(FACTOR)), ("transaction.state.log.min.isr", process.number(TRANSACTIONS))];
    let is_lone = |(name, copies): &(&str, Option<i64>)| process.number(name) == Some(1) && *copies >= Some(3);
    let (name, _) = pairs.into_iter().find(is_lone).filter(|_| is_redundant(process, brokers))?;
    let sentence = "one broker alone may confirm a write with `acks=all`, which is then lost with its disk";
    Some(process.harms("single-replica", name, sentence, "write 2"))
}

/// Finds topics with the state of a server that one broker takes away, or that need all their replicas for a write.
fn internal<'o>(process: &Process<'o>, broker: &Process, brokers: i64) -> Option<Fault<'o>> {
    const OF_KSQL: &str = "ksql.internal.topic.replicas";
    let names: &[&str] = match process.program {
        Program::Kafka => &[OFFSETS, "share.coordinator.state.topic.replication.factor", LICENSE],
        Program::Connect => &OF_CONNECT,
        Program::SchemaRegistry => &["kafkastore.topic.replication.factor"],
        Program::Ksql => &[OF_KSQL, "ksql.streams.replication.factor"],
        Program::ControlCenter => &[
            "replication.factor",
            "confluent.controlcenter.command.topic.replication",
            "confluent.controlcenter.internal.topics.replication",
        ],
        _ => return None,
    };
    let needed = broker.number(MIN_ISR).unwrap_or(1);
    names.iter().filter(|_| is_redundant(broker, brokers)).find_map(|name| {
        let is_usual = *name == OF_KSQL && process.is_complete && process.get(name).is_none();
        let condition = if is_usual { " if it is not set" } else { "" };
        match process.number(name).or(is_usual.then_some(1))? {
            // `single` reports this one.
            1 if *name == OFFSETS => None,
            1 => {
                let sentence = format!(
                    "`{name}` is 1{condition}: this state is away while one broker restarts, and lost with its disk"
                );
                Some(process.harms("single-replica", name, sentence, "write 3"))
            }
            copies => (copies > 1 && copies <= needed && needed < brokers).then(|| {
                let sentence = format!(
                    "`{name}` is {copies}, and writes need {needed} replicas: they stop whenever a broker restarts"
                );
                process.harms("insync-replicas", name, sentence, format!("write {}", needed + 1))
            }),
        }
    })
}

/// `min.insync.replicas` counts only for producers that wait for all replicas.
pub fn acks<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    let is_acks = |name: &&String| name.ends_with("producer.acks") || *name == "producer.override.acks";
    let name = process.properties.keys().filter(is_acks).find(|name| process.number(name) == Some(1))?;
    let needed = broker.number(MIN_ISR).filter(|needed| *needed > 1)?;
    let sentence =
        format!("with `{name}=1` the leader alone confirms a write, although the brokers ask for {needed} replicas");
    Some(process.harms("single-replica", name, sentence, "write `all`"))
}

/// A standby needs a server of its own.
fn standbys<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const STANDBYS: &str = "ksql.streams.num.standby.replicas";
    let wanted = process.number(STANDBYS).filter(|wanted| process.is_in_cluster() && *wanted >= process.replicas)?;
    let sentence =
        format!("`{STANDBYS}` needs {} servers, and ksqlDB has {}", wanted.saturating_add(1), process.replicas);
    Some(process.harms(
        "standby-replicas",
        STANDBYS,
        sentence,
        format!("write {}, or run more servers", process.replicas - 1),
    ))
}

/// Compares the replicas of the topics that a connector creates with those that a write needs.
pub fn of_connector<'o>(process: &Process<'o>, worker: &Process, platform: &Platform) -> Option<Fault<'o>> {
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

/// Finds one copy of MirrorMaker's own state beside three of the messages.
pub fn of_mirror_maker<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let factors =
        || process.properties.keys().filter(|name| name.ends_with("replication.factor") && !name.contains("->"));
    let name = factors().find(|name| process.number(name) == Some(1))?;
    factors().find(|name| process.number(name) >= Some(3))?;
    let sentence =
        format!("{} is 1: these topics are away while one broker restarts, and lost with its disk", quoted(name));
    Some(process.harms("single-replica", name, sentence, "write 3"))
}

/// Finds a topic whose writes reach fewer replicas than it seems.
pub fn of_topic(topic: &Topic, server: Option<&Process>) -> Option<Wrong> {
    let is_new = server?.version().is_none_or(|version| (version.major, version.minor) >= (3, 7));
    let (sentence, fix) = match (number(topic, MIN_ISR)?, topic.replicas?) {
        (1, 3..) if server?.number(MIN_ISR) > Some(1) => {
            ("one broker alone may confirm a write with `acks=all`, which is then lost with its disk", "write 2")
        }
        (2.., 1) if is_new => {
            ("the topic has one replica, which alone confirms each write", "give it 3 replicas, or remove this")
        }
        _ => return None,
    };
    wrong("single-replica", MIN_ISR, sentence.to_owned(), fix)
}

/// Finds a single copy of the state of a server in a cluster whose writes should reach several.
pub fn single_state(topic: &Topic, server: Option<&Process>, property: Option<&str>) -> Option<Wrong> {
    let is_single = topic.replicas == Some(1) && server?.number(MIN_ISR) > Some(1);
    let sentence =
        format!("{} keeps the state of a server, and has one replica: it is lost with one disk", quoted(&topic.name));
    wrong("single-replica", "replicas", sentence, "write 3")
        .filter(|_| is_single && property != Some(HISTORY) && is_state(topic, property))
}
