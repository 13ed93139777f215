//! Listeners with `expose.portForward`.

use std::collections::HashMap;

use kube_verdict::source::Findings;

use super::COMPONENT;
use super::advertise::Listeners;
use crate::model::part::format::host_mistake;
use crate::model::part::listener::FORWARD_ANNOTATION;
use crate::model::resolved::{Context, Instance};

const RULE: &str = "forwarded-listener";

/// Iterates over the name, the first local port and the port in the pod.
fn forwarded<'a>(listeners: &Listeners<'a>) -> impl Iterator<Item = (&'a str, u32, u32)> {
    listeners
        .iter()
        .filter_map(|(key, _, listener)| Some((key, listener.expose.port_forward.as_ref()?.first.0, listener.port.0)))
}

/// Notes the ports on the pods, so that `cpgen forward` needs no values, and is right in the middle of a rolling update.
pub fn annotate(context: &Context, instances: &mut [Instance], listeners: &Listeners) {
    for (pool, instance) in context.facts.cluster.pools_of(&COMPONENT).zip(instances) {
        let entry = |(key, first, port)| format!("{key}:{}:{port}", listeners.port_of(first, pool.ids.start));
        let entries: Vec<String> = forwarded(listeners).map(entry).collect();
        if pool.roles.is_broker && !entries.is_empty() {
            instance.pod_annotations.insert(FORWARD_ANNOTATION.to_owned(), entries.join(","));
        }
    }
}

pub fn check(context: &Context, listeners: &Listeners, findings: &mut Findings) {
    let kafka = &context.values.kafka;
    let mut taken = HashMap::new();
    for (key, first, _) in forwarded(listeners) {
        let path = ["kafka", "listeners", key, "expose", "portForward"];
        let host = kafka.listeners[key].expose.port_forward.as_ref().map_or("", |ports| &ports.host);
        if let Some((sentence, fix)) =
            host_mistake(host, host, "write one DNS name or IP address, without scheme and port")
        {
            context.error(findings, "bad-host", &[&path[..], &["host"]].concat(), sentence, fix);
        }
        if key == kafka.inter_broker_listener || key == kafka.client_listener {
            let sentence = "the platform's own pods use this listener, and could no longer reach it";
            let fix = "add another listener for it: `laptop: { port: 9095, expose: { portForward: {} } }`";
            context.error(findings, RULE, &path, sentence, fix);
        }
        for (id, _) in kafka.brokers.iter().filter(|(_, broker)| broker.advertise.contains_key(key)) {
            let sentence = "`cpgen forward` does not open this address";
            context.error(
                findings,
                RULE,
                &["kafka", "brokers", id, "advertise", key],
                sentence,
                "remove it, and set `host` in `portForward`",
            );
        }
        let mut ports = context.facts.cluster.brokers().map(|node| listeners.port_of(first, node.id));
        if let Some((port, other)) = ports.find_map(|port| Some((port, taken.insert(port, key)?))) {
            let sentence = format!("the listeners `{other}` and `{key}` would both get the local port {port}");
            context.error(findings, "port-taken", &path, sentence, "move their first ports apart");
        }
    }
}
