use kafka_verdict::property::Server;
use kube_verdict::source::Findings;

use super::advertise::{Advertised, Listeners};
use super::security;
use super::settings::Broker;
use crate::model::component::derived::instead;
use crate::model::resolved::{
    Authorizer, CONTROLLER_LISTENER, Context, Facts, Files, Instance, Properties, authorize, check_config,
    enable_migration, replication, telemetry, topic_defaults,
};

/// Returns `server.properties`, which is the same for all brokers.
pub fn server(context: &Context, listeners: &Listeners) -> Properties {
    let own = &context.values.kafka;
    let mut properties = Properties::default();
    let mut protocols: Vec<String> =
        listeners.iter().map(|(_, name, listener)| format!("{name}:{}", listener.protocol())).collect();
    let Facts { metadata, ensemble, controllers, .. } = &context.facts;
    if let Some(ensemble) = ensemble.as_ref().filter(|_| metadata.is_in_zookeeper()) {
        properties.set("zookeeper.connect", &ensemble.connect);
    } else {
        properties.set("process.roles", "broker");
    }
    if let Some(controllers) = controllers.as_ref().filter(|_| !metadata.is_in_zookeeper() || metadata.is_in_both()) {
        protocols.push(format!("{CONTROLLER_LISTENER}:PLAINTEXT"));
        properties
            .set(controllers.addresses.0, &controllers.addresses.1)
            .set("controller.listener.names", CONTROLLER_LISTENER);
    }
    if metadata.is_in_both() {
        enable_migration(context, &mut properties);
    }
    let disks: Vec<String> = own.storage.keys().map(|name| format!("/var/lib/kafka/{name}/logs")).collect();
    let (bound, differs) = listeners.bound();
    if !differs {
        properties.set("listeners", bound);
    }
    properties
        .set("listener.security.protocol.map", protocols.join(","))
        .set("inter.broker.listener.name", own.inter_broker_listener.to_uppercase())
        .set("log.dirs", disks.join(","))
        .set("auto.create.topics.enable", false);
    security::properties(own, &mut properties);
    topic_defaults(context, &mut properties);
    replication(context, &mut properties);
    telemetry(context, &mut properties);
    let authorizer = if metadata.is_in_zookeeper() { Authorizer::Zookeeper } else { Authorizer::Kraft };
    authorize(context, authorizer, &[], &mut properties);
    properties.overlay(&own.config);
    properties
}

/// Returns `pod.properties`: settings that differ by pod. The start script replaces the variables in braces. `broker`
/// holds the settings of a single broker, if it has its own.
pub fn pod(context: &Context, listeners: &Listeners, instance: &Instance, broker: Option<&Broker>) -> String {
    let id = if context.facts.metadata.is_in_zookeeper() { "broker.id" } else { "node.id" };
    let advertised: Vec<String> = listeners
        .iter()
        .map(|(key, name, listener)| {
            let Advertised { host, port } = listeners.advertised(context, instance, (key, listener), broker);
            format!("{name}://{host}:{port}")
        })
        .collect();
    let mut text = format!("{id}={{id}}\nadvertised.listeners={}\n", advertised.join(","));
    let (bound, differs) = listeners.bound();
    if differs {
        text.push_str(&format!("listeners={bound}\n"));
    }
    let has_own_rack = broker.is_some_and(|broker| !broker.rack.is_empty());
    if !has_own_rack && context.values.kafka.reads_zone_label(context.values.kubernetes.version.minor()) {
        text.push_str("broker.rack={zone}\n");
    }
    text
}

/// Adds `broker-<id>.properties` and `pod-<id>.properties` for brokers with settings of their own.
pub fn overrides(
    context: &Context,
    listeners: &Listeners,
    instance: &Instance,
    config: &mut Files,
    findings: &mut Findings,
) {
    let own = &context.values.kafka;
    let first = own.node_ids.first.0;
    let last = first + instance.replicas - 1;
    for (id, broker) in &own.brokers {
        let path = ["kafka", "brokers", id];
        if !id.parse::<u32>().is_ok_and(|number| (first..=last).contains(&number) && number.to_string() == *id) {
            let sentence = format!("there is no broker `{id}`");
            context.error(findings, "unknown-broker", &path, sentence, format!("take an id from {first} to {last}"));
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
        let mut properties = Properties::default();
        properties.overlay(&broker.config);
        // Not in `pod.properties`: the start script would replace `{id}` in the name of a rack.
        if !broker.rack.is_empty() {
            properties.set("broker.rack", &broker.rack);
        }
        if !properties.is_empty() {
            config.properties(&format!("broker-{id}.properties"), &properties);
        }
        if !broker.advertise.is_empty() || !broker.rack.is_empty() {
            let text = pod(context, listeners, instance, Some(broker));
            config.text(&format!("pod-{id}.properties"), text);
        }
    }
}
