//! The groups and topics of workers, and what they allow their connectors.

use super::{CREATION, first};
use crate::change::words::quoted;
use crate::dialect::strimzi::CONNECT_IDENTITY;
use crate::judge::{At, Fault, found, is_unknown, operators};
use crate::platform::connector::Connector;
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Platform, STRIMZI};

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
    const GROUP: &str = "group.id";
    if process.program != Program::Connect {
        return None;
    }
    in_force(process, GROUP).and(in_force(process, TOPICS[0]))?;
    let earlier = platform.processes.iter().take(1000).take_while(|one| !std::ptr::eq(*one, process));
    let mut others = earlier.filter(|one| one.program == Program::Connect && have_one_kafka(process, one));
    others.find_map(|other| {
        let shares = |name: &str| in_force(process, name).is_some() && in_force(process, name) == in_force(other, name);
        // An operator treats each resource as a cluster of its own.
        let are_separate = || {
            [process, other].iter().all(|one| one.origin == Origin::Operator && one.replicas > 0)
                || stranger(process, other, platform)
        };
        let (property, overlap) = match (shares(GROUP), shares(TOPICS[0])) {
            (true, true) if are_separate() => {
                (GROUP, "the same group and topics, so that both run the same connectors")
            }
            (true, true) => return None,
            (true, false) => (GROUP, "the same group, but other topics"),
            (false, _) => (TOPICS.into_iter().find(|name| shares(name))?, "the same topic, but another group"),
        };
        let sentence = format!("{} has {overlap}", other.id.name);
        if process.get(property).is_none() {
            let fix = "give each its own `group.id` and storage topics, in place of Strimzi's defaults";
            return Some(process.warns(operators::RULE, At::Pod("spec"), sentence, fix));
        }
        let fix = "workers that share their connectors need the same group and topics, all others need different ones";
        Some(process.harms("connect-group", property, sentence, fix))
    })
}

/// Returns the group or a topic of workers: as it is written, or as Strimzi sets it.
fn in_force<'p>(workers: &'p Process, property: &str) -> Option<&'p str> {
    // A resource without an address is a patch.
    let has_defaults = workers.id.group == STRIMZI && workers.bootstrap().is_some();
    let setting = CONNECT_IDENTITY.iter().find(|setting| has_defaults && setting.property == property);
    workers.get(property).or(setting.map(|setting| setting.default))
}

/// True if two clients connect to the same Service, or else to the same address.
fn have_one_kafka(client: &Process, other: &Process) -> bool {
    let target = |client: &Process| {
        let (host, port) = client.bootstrap()?;
        let labels: Vec<&str> = host.split('.').collect();
        Some(match labels[..] {
            [service] if client.has_pods() => format!("{service}.{}", client.namespace()),
            [service, namespace] | [service, namespace, "svc", ..] => format!("{service}.{namespace}"),
            _ => format!("{host}:{port}"),
        })
    };
    match (target(client), target(other)) {
        (None, None) => {
            client.namespace() == other.namespace() && client.get("bootstrap.servers") == other.get("bootstrap.servers")
        }
        (first, second) => first == second,
    }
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
