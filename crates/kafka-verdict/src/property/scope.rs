//! Prefixes. Servers pass the rest of such a name on to a client, a listener or a topic.

use std::borrow::Cow;

use Server::*;

use super::Server;

/// A table in which a name may stand, and the part of the name to look for.
pub struct Scope<'a> {
    pub server: Server,
    /// The prefix of the name: `producer.`
    pub prefix: &'a str,
    pub name: Cow<'a, str>,
    /// The word of the user for which the name has a `*`.
    chosen: Option<&'a str>,
    /// True if the server reads the property itself. What it passes on, others refuse, and often later.
    pub is_own: bool,
}

impl Scope<'_> {
    /// Returns the full name for a name in the table.
    pub fn full(&self, known: &str) -> String {
        format!("{}{}", self.prefix, known.replace('*', self.chosen.unwrap_or("*")))
    }
}

const CLIENTS: &[Server] = &[Producer, Consumer, Admin];

/// The prefixes of each server, and who gets the rest of the name.
fn prefixes(server: Server) -> &'static [(&'static str, &'static [Server])] {
    match server {
        Broker | ZookeeperBroker => &[("kafka.rest.", &[RestProxy])],
        Connect => &[
            ("producer.", &[Producer]),
            ("consumer.", &[Consumer]),
            ("admin.", &[Admin]),
            ("config.storage.", &[Topic]),
            ("offset.storage.", &[Topic]),
            ("status.storage.", &[Topic]),
            ("listeners.https.", &[Broker]),
            ("admin.listeners.https.", &[Broker]),
            ("", CLIENTS),
        ],
        SchemaRegistry => &[("kafkastore.topic.config.", &[Topic]), ("kafkastore.", CLIENTS)],
        RestProxy => {
            &[("client.", CLIENTS), ("producer.", &[Producer]), ("consumer.", &[Consumer]), ("admin.", &[Admin])]
        }
        Ksql => &[
            ("ksql.server.command.consumer.", &[Consumer]),
            ("ksql.server.command.producer.", &[Producer]),
            ("ksql.streams.", &[Streams]),
            ("", &[Streams]),
        ],
        ControlCenter => &[
            ("confluent.controlcenter.kafka.*.", CLIENTS),
            ("confluent.controlcenter.rest.", &[RestProxy]),
            ("confluent.controlcenter.streams.", &[Streams]),
        ],
        Streams => &[
            ("main.consumer.", &[Consumer]),
            ("restore.consumer.", &[Consumer]),
            ("global.consumer.", &[Consumer]),
            ("consumer.", &[Consumer]),
            ("producer.", &[Producer]),
            ("admin.", &[Admin]),
            ("topic.", &[Topic]),
            ("", CLIENTS),
        ],
        Topic | Group | Producer | Consumer | Admin => &[],
    }
}

/// The prefixes of Confluent's plugins, which all servers can have. `*` is a name that the user chooses.
const PLUGINS: &[(&str, &[Server])] = &[
    ("confluent.http.server.", &[RestProxy]),
    ("confluent.license.", CLIENTS),
    ("confluent.metadata.", CLIENTS),
    ("confluent.metadata.server.", &[RestProxy]),
    ("confluent.metrics.reporter.", &[Producer]),
    ("confluent.monitoring.interceptor.", &[Producer]),
    ("confluent.security.event.logger.exporter.kafka.", &[Producer]),
    ("confluent.telemetry.exporter.*.https.", &[Admin]),
    ("confluent.telemetry.exporter.*.producer.", &[Producer]),
    ("confluent.topic.", CLIENTS),
];

/// Groups of properties whose next word is a name that the user chooses.
const NAMED: [&str; 5] = [
    "confluent.controlcenter.connect.",
    "confluent.controlcenter.kafka.",
    "confluent.controlcenter.ksql.",
    "confluent.controlcenter.schema.registry.",
    "confluent.telemetry.exporter.",
];

/// Returns the tables for a name. The server's own table is the first one.
pub fn scopes(server: Server, name: &str) -> Vec<Scope<'_>> {
    let own = |prefix, name| Scope { server, prefix, name: Cow::Borrowed(name), chosen: None, is_own: true };
    let mut found = vec![own("", name)];
    let has_listeners = server.is_broker() || matches!(server, SchemaRegistry | RestProxy);
    if let Some(rest) = name.strip_prefix("listener.name.").filter(|_| has_listeners) {
        found.extend(of_listener(rest).map(|rest| own(&name[..name.len() - rest.len()], rest)));
    }
    let is_plugin = name.starts_with("confluent.");
    if let Some((group, chosen, rest)) = NAMED.iter().filter(|_| is_plugin).find_map(|group| named(group, name)) {
        found.push(Scope { name: Cow::Owned(format!("{group}*.{rest}")), chosen: Some(chosen), ..own("", name) });
    }
    let plugins = PLUGINS.iter().filter(|_| is_plugin);
    for (prefix, servers) in prefixes(server).iter().chain(plugins) {
        let Some(rest) = without(prefix, name) else { continue };
        for inner in servers.iter().flat_map(|server| scopes(*server, rest)) {
            // A name without prefix reaches some clients in two ways.
            if !found.iter().any(|one| one.server == inner.server && one.name == inner.name) {
                let prefix = &name[..name.len() - rest.len() + inner.prefix.len()];
                found.push(Scope { prefix, is_own: false, ..inner });
            }
        }
    }
    found
}

/// Returns the name without its prefix. A `*` in the prefix matches any word.
fn without<'a>(prefix: &str, name: &'a str) -> Option<&'a str> {
    match prefix.split_once("*.") {
        Some((group, behind)) => named(group, name)?.2.strip_prefix(behind),
        None => name.strip_prefix(prefix),
    }
}

/// Splits a name in a group into the group, the word that the user chose, and the rest.
fn named<'a, 'g>(group: &'g str, name: &'a str) -> Option<(&'g str, &'a str, &'a str)> {
    let (chosen, rest) = name.strip_prefix(group)?.split_once('.')?;
    Some((group, chosen, rest))
}

/// Returns the property in `internal.ssl.keystore.location` or `internal.scram-sha-512.sasl.jaas.config`.
fn of_listener(rest: &str) -> Option<&str> {
    const MECHANISMS: [&str; 5] = ["plain.", "scram-sha-256.", "scram-sha-512.", "gssapi.", "oauthbearer."];
    let (_, name) = rest.split_once('.')?;
    Some(MECHANISMS.iter().find_map(|mechanism| name.strip_prefix(mechanism)).unwrap_or(name))
}
