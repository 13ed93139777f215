//! The settings of a connector against its worker and its brokers.

use super::connectors::{CREATION, DEAD_LETTERS, first};
use super::replicas::TOO_FEW;
use super::{Fault, is_unknown, peers};
use crate::change::words::quoted;
use crate::platform::Platform;
use crate::platform::connector::Connector;
use crate::platform::listener::protocol;
use crate::platform::process::Process;

const RULE: &str = "connector-worker";

pub fn faults<'o>(connector: &Connector<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let Some(worker) = connector.worker.map(|at| &platform.processes[at]) else { return Vec::new() };
    let process = &connector.process;
    let mut faults = vec![
        policy(process, worker).or_else(|| switches(connector, worker)),
        providers(process, worker),
        group(connector, worker),
        own_client(process, worker, platform),
        peers::urls(process, worker, platform),
        misspelled(connector, platform),
    ];
    if let Some(broker) = platform.broker_of(worker) {
        faults.push(platform.brokers(broker).and_then(|brokers| replicas(connector, brokers)));
        faults.push(missing_topic(connector, broker, platform));
        faults.extend([
            peers::size(process, broker, platform).filter(|fault| super::mirrors::heeds_size(connector, fault)),
            peers::limits(process, broker),
            peers::acks(process, broker),
        ]);
    }
    faults.into_iter().flatten().collect()
}

fn policy<'o>(process: &Process<'o>, worker: &Process) -> Option<Fault<'o>> {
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
fn switches<'o>(connector: &Connector<'o>, worker: &Process) -> Option<Fault<'o>> {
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
fn group<'o>(connector: &Connector<'o>, worker: &Process) -> Option<Fault<'o>> {
    const GROUP: &str = "consumer.override.group.id";
    let process = &connector.process;
    let usual = format!("connect-{}", connector.entry.as_ref().unwrap_or(&process.id.name));
    let own = process.get(GROUP).unwrap_or(&usual);
    (connector.is_sink() && worker.get("group.id") == Some(own)).then(|| {
        let sentence = format!("the sink would read as group {}, which is that of the workers", quoted(own));
        process.harms(RULE, GROUP, sentence, format!("rename the connector, or set `{GROUP}` to another group"))
    })
}

/// Only the worker replaces `${PROVIDER:...}`.
fn providers<'o>(process: &Process<'o>, worker: &Process) -> Option<Fault<'o>> {
    const PROVIDERS: &str = "config.providers";
    let is_missing = |name: &&str| {
        ["file", "dir", "directory", "env", "secrets", "vault"].contains(name)
            && worker.list(PROVIDERS).all(|own| own != *name)
    };
    let (property, name) =
        process.properties.iter().filter(|_| worker.knows_defaults()).find_map(|(property, value)| {
            Some((
                property,
                value.split("${").skip(1).filter_map(|rest| Some(rest.split_once(':')?.0)).find(is_missing)?,
            ))
        })?;
    let sentence =
        format!("{} keeps the text `${{{name}:...}}`, because the worker has no such provider", quoted(property));
    let fix = format!("add `{name}` to `{PROVIDERS}` of the worker, and set `{PROVIDERS}.{name}.class`");
    Some(process.harms("config-provider", property, sentence, fix))
}

/// Some connectors have clients of their own, which get nothing from the worker.
fn own_client<'o>(process: &Process<'o>, worker: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    // The property with the address, and the prefixes of the properties for the login.
    const CLIENTS: [(&str, &[&str]); 6] = [
        ("schema.history.internal.kafka.", &["schema.history.internal.producer.", "schema.history.internal.consumer."]),
        ("database.history.kafka.", &["database.history.producer.", "database.history.consumer."]),
        ("confluent.topic.", &["confluent.topic."]),
        ("reporter.", &["reporter.producer.", "reporter.admin."]),
        ("source.cluster.", &["source.cluster."]),
        ("target.cluster.", &["target.cluster."]),
    ];
    CLIENTS.into_iter().find_map(|(start, logins)| {
        let property = format!("{start}bootstrap.servers");
        let address = process.list(&property).next().filter(|text| !is_unknown(text))?;
        let (host, port) = address.rsplit('/').next()?.rsplit_once(':')?;
        if let Some((sentence, fix)) = peers::unreachable(worker, platform, host, port) {
            return Some(process.harms("bootstrap-address", &property, sentence, fix));
        }
        let broker = platform.behind(host, worker.namespace())?.into_iter().find(|one| one.is_broker())?;
        let wanted = protocol(broker, broker.listener_at(&platform.target(host, worker.namespace(), port, broker))?);
        let own = |login: &str| {
            let own = process.get(&format!("{login}security.protocol"));
            own.or(process.get("security.protocol").filter(|_| login.ends_with("cluster."))).unwrap_or("PLAINTEXT")
        };
        let wrong =
            logins.iter().map(|login| own(login)).find(|own| !own.eq_ignore_ascii_case(&wanted) && !is_unknown(own))?;
        let sentence = format!("{} speaks {wanted}, and the connector's own client {wrong}", quoted(address));
        let names: Vec<String> = logins.iter().map(|login| format!("`{login}security.protocol`")).collect();
        let fix = format!("set {} to {wanted}, and the settings for TLS and SASL beside them", names.join(" and "));
        Some(process.harms("connector-login", &property, sentence, fix))
    })
}

/// Finds topics of a connector that need more brokers than there are.
fn replicas<'o>(connector: &Connector<'o>, brokers: i64) -> Option<Fault<'o>> {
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

/// A source whose topic nobody creates runs, and writes nothing.
fn missing_topic<'o>(connector: &Connector<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let process = &connector.process;
    let creates =
        connector.is_mirror() || first(process, CREATION).is_some() || !broker.is_off("auto.create.topics.enable");
    // A transformation can send the records anywhere.
    let routes = process.properties.values().any(|class| class.contains("Router") || class.contains("ExtractTopic"));
    if !connector.is_source() || creates || routes {
        return None;
    }
    let names = ["topic", "kafka.topic", "topic.prefix", "database.server.name"];
    let (property, name) = names.into_iter().find_map(|property| Some((property, process.get(property)?)))?;
    let is_there = match property.ends_with("topic") {
        true => platform.topic(process.namespace(), name).is_some(),
        false => platform.topics_from(process.namespace(), name).any(|topic| !topic.name.contains("history")),
    };
    (!is_there && !is_unknown(name)).then(|| {
        let sentence =
            format!("nothing creates the topics for {}, so that the connector runs and writes nothing", quoted(name));
        let fix = format!("declare them as topics, or set `{CREATION}partitions` and `{CREATION}replication.factor`");
        process.harms("missing-topic", property, sentence, fix)
    })
}

/// Finds a sink that reads a topic which is nearly called like a declared one.
fn misspelled<'o>(connector: &Connector<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (process, namespace) = (&connector.process, connector.process.namespace());
    let unknown =
        process.list("topics").take(10).filter(|name| connector.is_sink() && platform.topic(namespace, name).is_none());
    let (name, near) = unknown.into_iter().find_map(|name| {
        let known = platform.topics_from(namespace, name.get(..1)?).take(200).map(|topic| topic.name.as_str());
        Some((name, super::addresses::slip(name, known)?))
    })?;
    Some(process.harms(
        "missing-topic",
        "topics",
        format!("no topic is called {}", quoted(name)),
        format!("write `{near}`"),
    ))
}
