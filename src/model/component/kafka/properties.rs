use kafka_verdict::property::Server;
use kube_verdict::source::Findings;

use super::advertise::Advertised;
use super::nodes::Nodes;
use super::settings::Broker;
use super::{COMPONENT, security};
use crate::model::component::derived::instead;
use crate::model::component::derived::{admin_api, oauth};
use crate::model::resolved::{
    Authorizer, Context, ControllerRole, Facts, Files, Properties, authorize, check_config, enable_migration, keep_jmx,
    replication, telemetry, topic_defaults,
};

/// The broker in a combined node ends the process if it cannot register in this time, which is a minute by default. Its
/// controller must stay until the quorum is back: the startup probe sets the limit instead.
const REGISTRATION_MS: u32 = 86_400_000;

/// Returns `server.properties`, which is the same for all nodes of a pool.
pub fn server(nodes: &Nodes) -> Properties {
    let Nodes { context, listeners, pool, .. } = *nodes;
    let (own, kraft) = (&context.values.kafka, &context.values.kraft);
    let mut properties = Properties::default();
    let mut protocols: Vec<String> = listeners.iter().map(|(_, name, listener)| listener.mapped(&name)).collect();
    let Facts { metadata, ensemble, .. } = &context.facts;
    if let Some(ensemble) = ensemble.as_ref().filter(|_| metadata.is_in_zookeeper()) {
        properties.set("zookeeper.connect", &ensemble.connect);
    } else {
        properties.set("process.roles", pool.roles.property());
    }
    if let Some(controllers) = nodes.controllers() {
        protocols.push(kraft.protocols(pool.roles.is_controller));
        properties
            .set(controllers.addresses.0, &controllers.addresses.1)
            .set("controller.listener.names", kraft.listener_names(pool.roles.is_controller))
            .extend(&kraft.security(pool.roles.is_controller).properties);
    }
    if metadata.is_in_both() {
        enable_migration(context, &mut properties);
    }
    let (bound, differs) = bound(nodes);
    if !differs {
        properties.set("listeners", bound);
    }
    properties
        .set("listener.security.protocol.map", protocols.join(","))
        .set("inter.broker.listener.name", own.inter_broker_listener.to_uppercase())
        .set("log.dirs", pool.log_dirs().join(","))
        .set("auto.create.topics.enable", false);
    if let Some(rack) = pool.rack.as_ref().filter(|_| pool.roles.is_broker) {
        properties.set("broker.rack", rack);
    }
    if let Some(controller) = &nodes.controller {
        controller.join(&mut properties);
        if pool.roles.is_broker {
            properties.set("initial.broker.registration.timeout.ms", REGISTRATION_MS);
        }
    }
    properties.extend(&security::settings(own).properties);
    oauth::properties(context, &context.version(&pool.workload.version), &mut properties);
    topic_defaults(context, &mut properties);
    replication(context, &mut properties);
    admin_api::close(context, pool, &mut properties);
    telemetry(context, &mut properties);
    let authorizer = if metadata.is_in_zookeeper() { Authorizer::Zookeeper } else { Authorizer::Kraft };
    authorize(context, authorizer, if pool.roles.is_controller { kraft.implied_users() } else { &[] }, &mut properties);
    nodes.tiering.properties(context, properties.overlay(&pool.workload.config));
    keep_jmx(&context.version(&pool.workload.version), &[""], &mut properties);
    properties
}

/// Returns the property `listeners`, and true if the start script has to fill in ports.
fn bound(nodes: &Nodes) -> (String, bool) {
    let (of_brokers, differs) = nodes.pool.roles.is_broker.then(|| nodes.listeners.bound(nodes.pool)).unzip();
    let all: Vec<String> = of_brokers.into_iter().chain(nodes.controller.as_ref().map(ControllerRole::bound)).collect();
    (all.join(","), differs == Some(true))
}

/// Returns `pod.properties`: settings that differ by pod. The start script replaces the variables in braces. `broker`
/// holds the settings of a single broker, if it has its own.
pub fn pod(nodes: &Nodes, broker: Option<&Broker>) -> String {
    let Nodes { context, listeners, pool, .. } = *nodes;
    let id = if context.facts.metadata.is_in_zookeeper() { "broker.id" } else { "node.id" };
    let mut text = format!("{id}={{id}}\n");
    let of_brokers = listeners.iter().filter(|_| pool.roles.is_broker).map(|(key, name, listener)| {
        let Advertised { host, port } = listeners.advertised(pool, (key, listener), broker);
        format!("{name}://{host}:{port}")
    });
    let advertised: Vec<String> =
        of_brokers.chain(nodes.controller.as_ref().and_then(ControllerRole::advertised)).collect();
    if !advertised.is_empty() {
        text.push_str(&format!("advertised.listeners={}\n", advertised.join(",")));
    }
    if let (bound, true) = bound(nodes) {
        text.push_str(&format!("listeners={bound}\n"));
    }
    if nodes.reads_zone() && broker.is_none_or(|broker| broker.rack.is_empty()) {
        text.push_str("broker.rack={zone}\n");
    }
    text
}

/// Adds `broker-<id>.properties` and `pod-<id>.properties` for brokers with settings of their own.
pub fn overrides(nodes: &Nodes, config: &mut Files) {
    let is_in_pool = |id: &str| id.parse().is_ok_and(|id| nodes.pool.ids.contains(&id));
    for (id, broker) in nodes.context.values.kafka.brokers.iter().filter(|(id, _)| is_in_pool(id)) {
        let mut properties = Properties::default();
        properties.overlay(&broker.config);
        keep_jmx(&nodes.context.version(&nodes.pool.workload.version), &[""], &mut properties);
        // Not in `pod.properties`: the start script would replace `{id}` in the name of a rack.
        if !broker.rack.is_empty() {
            properties.set("broker.rack", &broker.rack);
        }
        if !properties.is_empty() {
            config.properties(&format!("broker-{id}.properties"), &properties);
        }
        if !broker.advertise.is_empty() || !broker.rack.is_empty() {
            config.text(&format!("pod-{id}.properties"), pod(nodes, Some(broker)));
        }
    }
}

/// Reports the mistakes in `kafka.brokers`.
pub fn check_brokers(context: &Context, findings: &mut Findings) {
    let own = &context.values.kafka;
    let ids = || context.facts.cluster.pools_of(&COMPONENT).map(|pool| &pool.ids).filter(|ids| !ids.is_empty());
    for (id, broker) in &own.brokers {
        let path = ["kafka", "brokers", id];
        if !id.parse::<u32>().is_ok_and(|number| ids().any(|ids| ids.contains(&number)) && number.to_string() == *id) {
            let ranges: Vec<String> = ids().map(|ids| format!("from {} to {}", ids.start, ids.end - 1)).collect();
            let sentence = format!("there is no broker `{id}`");
            context.error(findings, "unknown-broker", &path, sentence, format!("take an id {}", ranges.join(" or ")));
        }
        for (property, key) in super::DERIVED.iter().filter(|(name, _)| broker.config.contains_key(*name)) {
            let path = [&path[..], &["config", property]].concat();
            let sentence = format!("cpgen derives `{property}`");
            context.error(findings, "derived-property", &path, sentence, instead(key));
        }
        let version = context.version(&own.version);
        check_config(context, Server::Broker, &version, &path, &broker.config, findings);
        for listener in broker.advertise.keys().filter(|name| !own.listeners.contains_key(*name)) {
            let path = [&path[..], &["advertise", listener]].concat();
            let sentence = format!("there is no listener `{listener}`");
            context.error(findings, "unknown-listener", &path, sentence, "take a key of kafka.listeners");
        }
        for (listener, address) in broker.advertise.iter().filter(|(_, address)| !address.host.is_empty()) {
            let path = [&path[..], &["advertise", listener, "host"]].concat();
            super::services::check_host(context, &address.host, &path, findings);
        }
    }
}
