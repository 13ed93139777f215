//! Values that have the right type, and that `KafkaConfig` refuses all the same. `proof/configurations/` looks for more.

use crate::judge::{Fault, is_unknown};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};
use crate::property::{self, Server, Version};

/// A property, whether a node refuses its value, and the fix.
type Refusal = (&'static str, fn(&Process, &str) -> bool, &'static str);

const ASSIGNOR: &str = "write the name of a built-in assignor, or a class with its package";
const CODEC: &str = "write 0 for none, 1 for gzip, 2 for snappy, 3 for lz4, or 4 for zstd";

const REFUSALS: [Refusal; 15] = [
    ("log.roll.ms", |_, value| is_below(value, 1), "write 1 or more"),
    ("log.roll.jitter.ms", |_, value| is_below(value, 0), "write 0 or more"),
    ("log.cleaner.threads", |_, value| value == "0", "write 1 or more"),
    ("offsets.commit.required.acks", |_, value| is_below(value, -1), "remove it"),
    ("offsets.topic.compression.codec", is_no_codec, CODEC),
    ("share.coordinator.state.topic.compression.codec", is_no_codec, CODEC),
    ("group.consumer.assignors", |_, value| has_unknown_assignor(value, &["uniform", "range"]), ASSIGNOR),
    ("group.share.assignors", |_, value| has_unknown_assignor(value, &["simple"]), ASSIGNOR),
    (
        "group.coordinator.rebalance.protocols",
        |_, value| !items(value).any(|protocol| protocol.eq_ignore_ascii_case("classic")),
        "add `classic`, which cannot be turned off",
    ),
    (
        "max.connections.per.ip",
        |node, value| value == "0" && lacks(node, "max.connections.per.ip.overrides"),
        "raise it, or set `max.connections.per.ip.overrides`",
    ),
    (
        "max.connections.per.ip.overrides",
        |_, value| !items(value).all(is_limit),
        "write `HOST:NUMBER`, with commas between several",
    ),
    ("early.start.listeners", has_unknown_listener, "name only listeners that this node has"),
    ("cordoned.log.dirs", has_unknown_folder, "name only folders of `log.dirs`, or write `*`"),
    ("control.plane.listener.name", |node, _| node.is_kraft(), "remove it: KRaft has no such listener"),
    (
        "zookeeper.metadata.migration.enable",
        |node, value| value.eq_ignore_ascii_case("true") && node.is_controller() && lacks(node, "zookeeper.connect"),
        "remove it, or set `zookeeper.connect`",
    ),
];

pub fn faults<'o>(node: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let fault = |(name, is_refused, fix): &Refusal| {
        node.get(name).filter(|value| !is_unknown(value) && is_refused(node, value))?;
        // A version ignores the properties that it does not have.
        let version = node.version().unwrap_or(Version::NEWEST);
        [Server::Broker, Server::ZookeeperBroker]
            .into_iter()
            .find_map(|server| property::find(server, version, name))?;
        Some(node.stops("refused-value", name, format!("the node does not start with this `{name}`"), *fix))
    };
    REFUSALS.iter().filter(|_| node.program == Program::Kafka).filter_map(fault).collect()
}

fn items(value: &str) -> impl Iterator<Item = &str> {
    value.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn lacks(node: &Process, name: &str) -> bool {
    node.knows_defaults() && node.get(name).is_none()
}

fn is_below(value: &str, least: i64) -> bool {
    value.parse::<i64>().is_ok_and(|number| number < least)
}

fn is_no_codec(_: &Process, value: &str) -> bool {
    value.parse::<i64>().is_ok_and(|id| !(0..=4).contains(&id))
}

fn is_limit(item: &str) -> bool {
    item.rsplit_once(':').is_some_and(|(_, number)| number.trim().parse::<i32>().is_ok())
}

fn has_unknown_assignor(value: &str, built_in: &[&str]) -> bool {
    items(value).any(|name| !name.contains('.') && !built_in.contains(&name))
}

fn has_unknown_listener(node: &Process, value: &str) -> bool {
    let names =
        || node.list("listeners").chain(node.list("controller.listener.names")).filter_map(|one| one.split(':').next());
    let is_absent = |name: &str| !names().any(|own| is_unknown(own) || own.eq_ignore_ascii_case(name));
    node.is_complete && node.get("listeners").is_some() && items(value).take(100).any(is_absent)
}

fn has_unknown_folder(node: &Process, value: &str) -> bool {
    let is_absent = |folder: &str| !node.list("log.dirs").any(|own| is_unknown(own) || own == folder);
    value != "*" && node.get("log.dirs").is_some() && items(value).take(100).any(is_absent)
}
