//! Settings of MirrorMaker's clients that miss the client which they are meant for.
//!
//! Connect makes the producer of the copies, from `producer.override.`. MirrorMaker makes the consumer of the originals, from
//! `source.consumer.` and `consumer.`. Its other prefixes reach only the clients for offset syncs, or none.

use indexmap::IndexMap;
use kafka_verdict::property::{Server, Version, find};
use kube_verdict::source::{Findings, excerpt};

use crate::model::resolved::Context;

const PRODUCER: &str = "producer.override.";
const CONSUMER: &str = "source.consumer.";

/// Settings that only producers have. They are meant for the copies whatever stands before them.
const OF_PRODUCERS: [&str; 6] =
    ["max.request.size", "buffer.memory", "compression.type", "batch.size", "linger.ms", "delivery.timeout.ms"];

/// Settings for the connection, which the clients for offset syncs need too.
const OF_CONNECTIONS: [&str; 5] = ["bootstrap.", "security.", "ssl.", "sasl.", "client."];

/// Warns of each such setting in the `config` below `path`.
pub(crate) fn check(context: &Context, path: &[&str], config: &IndexMap<String, String>, findings: &mut Findings) {
    for (property, value) in config {
        let Some((client, right)) = meant(property).filter(|(_, right)| config.get(right) != Some(value)) else {
            continue;
        };
        let sentence = format!("{client} does not get `{}`", excerpt(property));
        let place = [path, &["config", property]].concat();
        context.warning(findings, "mirror-client", &place, sentence, format!("write `{}`", excerpt(&right)));
    }
}

/// Returns the client that a property misses, and the name that reaches it.
fn meant(property: &str) -> Option<(&'static str, String)> {
    let setting = |client: &str, server| {
        let (_, rest) = property.split_once(client)?;
        let rest = rest.strip_prefix("override.").unwrap_or(rest);
        let is_own = !OF_CONNECTIONS.iter().any(|start| rest.starts_with(start));
        (is_own && find(server, Version::NEWEST, rest).is_some()).then_some(rest)
    };
    let bare = ["target.cluster.", "target.", ""].iter().find_map(|prefix| property.strip_prefix(prefix));
    if let Some(rest) = setting("producer.", Server::Producer).or(bare.filter(|rest| OF_PRODUCERS.contains(rest))) {
        let right = format!("{PRODUCER}{rest}");
        return (right != property).then_some(("the producer of the copies", right));
    }
    let rest = setting("consumer.", Server::Consumer).filter(|_| !property.starts_with("target."))?;
    let right = format!("{CONSUMER}{rest}");
    (right != property && format!("consumer.{rest}") != property).then_some(("the consumer of the source", right))
}
