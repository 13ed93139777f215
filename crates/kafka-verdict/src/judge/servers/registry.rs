//! Schema Registries that elect one leader.

use crate::dialect::cpgen;
use crate::judge::{Fault, found, is_unknown};
use crate::platform::Platform;
use crate::platform::process::{Origin, Process, Program};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    found([leader(process, platform), registries(process, platform)])
}

/// Only a leader takes new schemas.
fn leader<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const NAMES: [&str; 2] = ["leader.eligibility", "master.eligibility"];
    let never = |one: &Process<'o>| NAMES.into_iter().find(|name| one.get(name) == Some("false"));
    let name = never(process).filter(|_| process.program == Program::SchemaRegistry)?;
    // In a second data center, Schema Registry leaves new schemas to the first one, whose brokers it uses.
    // A standby gets its schemas from a mirror.
    platform.servers(process).filter(|_| !platform.connectors.iter().any(|connector| connector.is_mirror()))?;
    let mut all = platform.processes.iter().take(1000).filter(|one| one.program == Program::SchemaRegistry);
    all.all(|one| never(one).is_some()).then(|| {
        let sentence = "nobody can register a schema, because no Schema Registry here may become leader";
        process.harms("schema-leader", name, sentence, format!("remove `{name}`"))
    })
}

/// Schema Registries with one group are one cluster with one leader, and so are those with one topic.
fn registries<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const GROUP: &str = "schema.registry.group.id";
    let state = |one: &Process<'o>| {
        (
            one.get(GROUP).unwrap_or("schema-registry").to_owned(),
            one.get("kafkastore.topic").unwrap_or("_schemas").to_owned(),
        )
    };
    let is_registry =
        |one: &Process| one.program == Program::SchemaRegistry && one.origin == Origin::Container && one.is_complete;
    let (group, topic) = is_registry(process).then(|| state(process))?;
    let others = platform.processes.iter().take(1000).take_while(|one| !std::ptr::eq(*one, process));
    // A name without a dot is another Kafka in each namespace.
    let is_global = process.bootstrap().is_some_and(|(host, _)| host.contains('.') && !is_unknown(&host));
    let has_same_kafka = |other: &Process| match platform.broker_of(other).zip(platform.broker_of(process)) {
        Some((theirs, own)) => theirs.cluster() == own.cluster(),
        None => other.bootstrap() == process.bootstrap() && (is_global || other.namespace() == process.namespace()),
    };
    let mut others = others.filter(|other| is_registry(other) && has_same_kafka(other));
    let owner = |registry: &Process<'o>| Some((registry.namespace(), registry.label(cpgen::PLATFORM_LABEL)?));
    others.find_map(|other| {
        let leads = |one: &Process| !one.is_off("leader.eligibility") && !one.is_off("master.eligibility");
        let effect = match (state(other).0 == group, state(other).1 == topic) {
            (true, false) => "the same group and another topic, so that one writes the schemas of both",
            (false, true) if leads(process) && leads(other) => {
                "the same topic and another group, so that two leaders give out the same ids"
            }
            (true, true) if owner(process).zip(owner(other)).is_some_and(|(own, theirs)| own != theirs) => {
                "the same group and topic, so that both platforms have the same schemas"
            }
            _ => return None,
        };
        let place =
            if other.namespace() == process.namespace() { String::new() } else { format!(" in {}", other.namespace()) };
        let fix = format!("give each cluster its own `{GROUP}` and its own `kafkastore.topic`");
        Some(process.harms("registry-group", GROUP, format!("{}{place} has {effect}", other.id.name), fix))
    })
}
