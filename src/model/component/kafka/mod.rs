//! Kafka brokers and combined nodes, in one StatefulSet for each pool.

mod advertise;
mod authorization;
mod fixed_ips;
mod forwarding;
mod gate;
mod image;
mod node_ports;
mod nodes;
mod passthrough;
mod pool;
mod properties;
mod reporters;
mod scaling;
mod security;
mod services;
mod settings;
mod shared;
mod tiering;

pub use pool::PoolSettings;
pub(crate) use pool::{INHERITED, pools};
pub use scaling::{Rebalance, ScaleGuard};
pub(crate) use security::of_balancer;
pub use security::{of_brokers, of_clients, of_peers};
pub use settings::{DISK, Kafka};

use std::collections::HashSet;

use advertise::Listeners;
use kafka_verdict::property::Server;
use kube_verdict::source::Findings;
use nodes::Nodes;

use super::derived::admin_api;
use super::{Component, License};
use crate::model::resolved::{Context, Instance};

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "kafka",
    key: "kafka",
    title: "Kafka brokers",
    server: Some(Server::Broker),
    client_prefixes: &[],
    has_clusters: false,
    clients: &[],
    license: License::Enterprise,
    chart_name: "cp-kafka",
    chart_ports: &[("plaintext", "broker"), ("external", "external-broker")],
    shared_templates: "configmap configmap-agent configmap-exporter configmap-live configmap-program ingress networkpolicy \
                       poddisruptionbudget service service-broker service-headless serviceaccount statefulset",
    interfaces: None,
    resolve,
};

const DERIVED: &[(&str, &str)] = &[
    ("process.roles", "kafka.roles"),
    ("node.id", "kafka.nodeIds.first"),
    ("broker.id", "kafka.nodeIds.first"),
    ("broker.id.generation.enable", "kafka.nodeIds.first"),
    ("broker.rack", "kafka.rack"),
    ("listeners", "kafka.listeners"),
    ("advertised.listeners", "kafka.listeners.<name>.expose"),
    ("listener.security.protocol.map", "kafka.listeners"),
    ("inter.broker.listener.name", "kafka.interBrokerListener"),
    ("security.inter.broker.protocol", "kafka.interBrokerListener"),
    ("controller.quorum.voters", "kraft.replicas"),
    ("controller.quorum.bootstrap.servers", "kraft.replicas"),
    ("controller.listener.names", "kraft.listener"),
    ("zookeeper.connect", "external.zookeeper.connect"),
    ("log.dirs", "kafka.storage"),
    ("log.dir", "kafka.storage"),
];

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.kafka;
    if !own.enabled {
        return Vec::new();
    }
    let listeners = Listeners::resolve(context, findings);
    let mut instances = Vec::new();
    let mut known = HashSet::new();
    for pool in context.facts.cluster.pools_of(&COMPONENT) {
        let mut found = Findings::default();
        instances.push(Nodes::new(context, &listeners, pool).instance(&mut found));
        // What a pool inherits has been reported for `kafka` itself.
        for finding in found {
            if known.insert((finding.rule, finding.sentence.clone())) || pool.name.is_none() {
                findings.push(finding);
            }
        }
    }
    if let Some(authorization) = &own.authorization {
        authorization::check(context, authorization, findings);
    }
    super::derived::listener_check::check(context, findings);
    properties::check_brokers(context, findings);
    gate::check(context, findings);
    admin_api::check(context, findings);
    image::check(context, findings);
    services::expose(context, &mut instances, &listeners, findings);
    shared::add(context, &mut instances, &listeners);
    instances
}
