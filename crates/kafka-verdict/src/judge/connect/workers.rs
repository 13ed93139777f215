//! The groups and topics of workers, and what they allow their connectors.

use super::{CREATION, first};
use crate::change::words::quoted;
use crate::judge::{Fault, found, is_unknown};
use crate::platform::Platform;
use crate::platform::connector::Connector;
use crate::platform::process::{Origin, Process, Program};

pub const TOPICS: [&str; 3] = ["config.storage.topic", "offset.storage.topic", "status.storage.topic"];
const RULE: &str = "connector-worker";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if !process.is_kafka_client() {
        return Vec::new();
    }
    found([state_topics(process), group(process, platform), foreign_group(process, platform)])
}

fn state_topics<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let named = TOPICS
        .into_iter()
        .chain(["kafkastore.topic", "ksql.service.id"])
        .filter_map(|name| Some((name, process.get(name)?)));
    let mut named = named.filter(|(_, topic)| !is_unknown(topic));
    if let Some((name, wrong)) = named.find_map(|(name, topic)| Some((name, crate::topic::judge_name(topic)?))) {
        return Some(process.harms(wrong.rule, name, wrong.sentence, wrong.fix));
    }
    // The start scripts of images ask for them too.
    let set = TOPICS.into_iter().filter(|name| process.get(name).is_some()).count();
    if process.origin == Origin::File
        && process.program == Program::Connect
        && let Some(name) = TOPICS.into_iter().find(|name| set == 2 && process.get(name).is_none())
    {
        let sentence = format!("a worker does not start without `{name}`");
        return Some(process.harms("connect-topics", name, sentence, "name a topic that no other worker has"));
    }
    let [config, offset, status] = TOPICS.map(|name| process.get(name));
    let twice = [(config, offset, 1), (config, status, 2), (offset, status, 2)];
    let (topic, _, at) =
        twice.into_iter().find(|(a, b, _)| a.is_some() && a == b).filter(|_| process.program == Program::Connect)?;
    let sentence = format!("{} would hold two kinds of state that do not mix", quoted(topic?));
    Some(process.harms("connect-topics", TOPICS[at], sentence, "give each of the three topics its own name"))
}

/// Workers of one group share their topics, and those of two groups must not.
fn group<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (group, config) = (process.get("group.id")?, process.get(TOPICS[0])?);
    let others = platform.processes.iter().take(1000).take_while(|one| !std::ptr::eq(*one, process));
    let others = others.filter(|one| {
        one.program == Program::Connect && one.get("bootstrap.servers") == process.get("bootstrap.servers")
    });
    let mut others = others.filter(|_| process.program == Program::Connect);
    let shares = |one: &Process| (one.get("group.id") == Some(group), one.get(TOPICS[0]) == Some(config));
    let same = |one: &Process| {
        TOPICS.into_iter().find(|name| process.get(name).is_some() && process.get(name) == one.get(name))
    };
    let other = others.find(|one| match shares(one) {
        (true, true) => stranger(process, one, platform),
        (false, false) => same(one).is_some(),
        _ => true,
    })?;
    let (property, sentence) = if shares(other) == (true, true) {
        ("group.id", format!("{} has the same group and topics, so that both run the same connectors", other.id.name))
    } else if other.get("group.id") == Some(group) {
        ("group.id", format!("{} has the same group, but other topics", other.id.name))
    } else {
        (same(other).unwrap_or(TOPICS[0]), format!("{} has the same topic, but another group", other.id.name))
    };
    let fix = "workers that share their connectors need the same group and topics, all others need different ones";
    Some(process.harms("connect-group", property, sentence, fix))
}

/// Returns another workload of the same program and the same brokers. Names that differ by a number only belong together,
/// and so do workloads behind one Service. In a Compose file, each container of a cluster has a name of its own.
pub fn stranger<'p, 'o>(process: &Process<'o>, other: &'p Process<'o>, platform: &'p Platform<'o>) -> bool {
    let bare = |name: &str| name.replace(|c: char| c.is_ascii_digit(), "");
    let services = |one: &Process<'o>| platform.services_of(&one.id.name, one.namespace()).iter().map(|(id, _)| *id);
    other.program == process.program
        && other.namespace() == process.namespace()
        && process.is_in_cluster()
        && bare(&other.id.name) != bare(&process.id.name)
        && other.bootstrap() == process.bootstrap()
        && services(other).all(|id| services(process).all(|own| own != id))
}

/// Finds a worker with the group or the topic of Schema Registry.
fn foreign_group<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let is_near = |one: &&Process| one.program == Program::SchemaRegistry && one.namespace() == process.namespace();
    let mut registries =
        platform.processes.iter().take(1000).filter(|_| process.program == Program::Connect).filter(is_near);
    registries.find_map(|other| {
        let group = other.get("schema.registry.group.id").unwrap_or("schema-registry");
        let topic = other.get("kafkastore.topic").unwrap_or("_schemas");
        let mut pairs = TOPICS.into_iter().map(|name| (name, topic)).chain([("group.id", group)]);
        let (name, value) = pairs.find(|(name, value)| process.get(name) == Some(value))?;
        let sentence =
            format!("{} uses {} too, in a way that Connect does not understand", other.id.name, quoted(value));
        Some(process.harms("connect-group", name, sentence, "take a name of its own"))
    })
}

pub fn policy<'o>(process: &Process<'o>, worker: &Process) -> Option<Fault<'o>> {
    const POLICY: &str = "connector.client.config.override.policy";
    let is_old = worker.knows_defaults() && worker.version().is_some_and(|version| version.major < 3);
    let policy = worker.get(POLICY).or(is_old.then_some("None"))?.rsplit('.').next()?;
    let is_refused = |name: &&String| {
        let rest =
            ["producer", "consumer", "admin"].iter().find_map(|one| name.strip_prefix(one)?.strip_prefix(".override."));
        let is_login = |rest: &str| ["security.protocol", "sasl.mechanism", "sasl.jaas.config"].contains(&rest);
        rest.is_some_and(|rest| policy.starts_with("None") || policy.starts_with("Principal") && !is_login(rest))
    };
    let name = process.properties.keys().find(is_refused)?;
    let sentence =
        format!("the worker refuses {}, because its policy for overrides is {}", quoted(name), quoted(policy));
    Some(process.harms(RULE, name, sentence, format!("set `{POLICY}` of the worker to `All`")))
}

/// Finds features that the worker must turn on.
pub fn switches<'o>(connector: &Connector<'o>, worker: &Process) -> Option<Fault<'o>> {
    const ONCE: &str = "exactly.once.support";
    const OF_WORKER: &str = "exactly.once.source.support";
    let process = &connector.process;
    let is_off = worker.get(OF_WORKER).map_or(worker.knows_defaults(), |own| !own.eq_ignore_ascii_case("enabled"));
    if process.get(ONCE).is_some_and(|own| own.eq_ignore_ascii_case("required")) && is_off && !connector.is_sink() {
        let sentence = "the worker refuses the connector, because it does not write exactly once";
        return Some(process.harms(RULE, ONCE, sentence, format!("set `{OF_WORKER}` of the worker to `enabled`")));
    }
    let name = first(process, CREATION).filter(|_| worker.is_off("topic.creation.enable"))?;
    let sentence = format!("{} has no effect, because the worker creates no topics", quoted(name));
    Some(process.harms(RULE, name, sentence, "remove `topic.creation.enable` of the worker"))
}

/// A sink reads as the group `connect-NAME`, which must not be that of the workers.
pub fn sink_group<'o>(connector: &Connector<'o>, worker: &Process) -> Option<Fault<'o>> {
    const GROUP: &str = "consumer.override.group.id";
    let process = &connector.process;
    let usual = format!("connect-{}", connector.entry.as_ref().unwrap_or(&process.id.name));
    let own = process.get(GROUP).unwrap_or(&usual);
    (connector.is_sink() && worker.get("group.id") == Some(own)).then(|| {
        let sentence = format!("the sink would read as group {}, which is that of the workers", quoted(own));
        process.harms(RULE, GROUP, sentence, format!("rename the connector, or set `{GROUP}` to another group"))
    })
}
