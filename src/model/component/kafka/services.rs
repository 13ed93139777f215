use indexmap::IndexMap;
use kube_verdict::source::{Findings, excerpt};
use kube_verdict::text::dns_subdomain;
use serde_json::{Map, Value, json};

use super::advertise::Listeners;
use super::node_ports::check_node_ports;
use super::passthrough::{self, Routed};
use super::settings::Address;
use super::{COMPONENT, fixed_ips, forwarding, shared};
use crate::model::part::format::{IpAddress, host_mistake, is_host};
use crate::model::part::listener::{BrokerHosts, Listener};
use crate::model::resolved::{
    Audience, Context, Endpoint, Instance, NamedPort, Node, Pool, TemplateObject, service_fields, service_port,
};

/// The template of a Service for clients outside the cluster.
const BROKER_SERVICE: &str = "service-broker.yaml";

/// Adds the objects through which clients outside the cluster reach each exposed listener, and the addresses for
/// clients. `instances` are those of the pools; the first one gets what belongs to no single broker.
pub fn expose(context: &Context, instances: &mut [Instance], listeners: &Listeners, findings: &mut Findings) {
    let mut node_ports = IndexMap::new();
    forwarding::check(context, listeners, findings);
    forwarding::annotate(context, instances, listeners);
    for (key, name, listener) in listeners.iter() {
        let path = ["kafka", "listeners", key, "expose"];
        let pools = context.facts.cluster.pools_of(&COMPONENT).enumerate().filter(|(_, pool)| pool.roles.is_broker);
        let brokers: Vec<(usize, ExposedBroker)> = pools
            .flat_map(|(at, pool)| {
                pool.nodes.iter().map(move |node| (at, ExposedBroker { context, listeners, key, listener, pool, node }))
            })
            .collect();
        fixed_ips::check(context, key, listener, findings);
        let ways = listener.expose.ways();
        if ways.len() > 1 {
            let fix = format!("keep one of {} and set the rest to null", ways.join(" and "));
            context.error(findings, "two-exposures", &path, "this listener is exposed in more than one way", fix);
        } else if let Some(ports) = &listener.expose.node_port {
            check_node_ports(context, listeners, (key, listener), ports, &mut node_ports, findings);
        } else if let Some(hosts) = listener.expose.hosts(listener.port) {
            if !hosts.host.is_empty() || !brokers.iter().all(|(_, broker)| broker.has_own_host()) {
                check_host(context, hosts.host, &[&path[..], &[hosts.way, "host"]].concat(), findings);
            }
            check_hosts(context, listener, &hosts, &path, findings);
        }
        let mut ports = brokers.iter().filter_map(|(_, broker)| Some((broker.node.id, broker.consecutive_port()?)));
        if listener.expose.node_port.is_none()
            && let Some((id, port)) = ports.find(|(_, port)| !(1..=65535).contains(port))
        {
            let sentence = format!("broker {id} would advertise port {port}");
            let fix = "take another first port, or ids closer to kafka.nodeIds.first: a broker's port follows its id";
            context.error(findings, "bad-format", &path, sentence, fix);
        }
        let Some(main) = instances.first_mut() else { return };
        if listener.is_forwarded() {
            let addresses = brokers.iter().map(|(_, broker)| broker.address());
            main.endpoints.extend(addresses.map(|address| endpoint(Audience::Outside, address, &name, listener)));
            continue;
        }
        if ways.is_empty() {
            let own = brokers.iter().filter(|(_, broker)| broker.has_own_host());
            let own: Vec<String> = own.map(|(_, broker)| broker.address()).collect();
            if own.len() < brokers.len() {
                let address = format!("{}:{}", context.host(&main.service), listener.port.0);
                main.endpoints.push(endpoint(Audience::Inside, address, &name, listener));
            }
            main.endpoints.extend(own.into_iter().map(|own| endpoint(Audience::Outside, own, &name, listener)));
            continue;
        }
        let mut routed: Vec<Routed> = Vec::new();
        if let Some((service, address)) = bootstrap(context, main, key, listener) {
            routed.push(Routed::new(&address, &service));
            main.objects.push(service);
            main.endpoints.push(endpoint(Audience::Outside, address, &name, listener));
        }
        let mut addresses: IndexMap<String, u32> = IndexMap::new();
        for (at, broker) in &brokers {
            let instance = &mut instances[*at];
            let (service, address) = (broker.service(instance), broker.address());
            instance.exposed.push(broker.own_port().unwrap_or(listener.port.0));
            routed.push(Routed::new(&address, &service));
            instance.objects.push(service);
            if let Some(other) = addresses.insert(address.clone(), broker.node.id)
                && !address.starts_with(':')
            {
                let sentence = format!("brokers {other} and {} would both advertise {address}", broker.node.id);
                let fix = "give each a host of its own: `{id}` in the host stands for the broker's id";
                context.error(findings, "shared-address", &path, sentence, fix);
                break;
            }
            instances[0].endpoints.push(endpoint(Audience::Outside, address, &name, listener));
        }
        passthrough::add(&mut instances[0], key, listener, &routed);
    }
}

fn endpoint(audience: Audience, address: String, name: &str, listener: &Listener) -> Endpoint {
    Endpoint {
        component: "kafka".into(),
        audience,
        address,
        purpose: name.into(),
        protocol: listener.exposed_protocol(),
    }
}

/// Checks the host for the first connection, and that clients can say which one they want.
fn check_hosts(context: &Context, listener: &Listener, hosts: &BrokerHosts, path: &[&str], findings: &mut Findings) {
    let path = [path, &[hosts.way]].concat();
    let form = "write one DNS name for all brokers, without scheme, port and variables";
    if let Some((sentence, fix)) =
        host_mistake(hosts.bootstrap, hosts.bootstrap, form).filter(|_| !hosts.bootstrap.is_empty())
    {
        context.error(findings, "bad-host", &[&path[..], &["bootstrap"]].concat(), sentence, fix);
    }
    for (field, host) in [("host", hosts.host), ("bootstrap", hosts.bootstrap)] {
        let plain = host.replace("{id}", "0").replace("{ordinal}", "0");
        if listener.expose.passes_tls_through() && is_host(&plain) && !dns_subdomain(&plain).is_empty() {
            let sentence = format!("no client can ask for `{}` in TLS", excerpt(host));
            let fix = "write a DNS name in lower case";
            context.error(findings, "bad-host", &[&path[..], &[field]].concat(), sentence, fix);
        }
    }
    if listener.expose.passes_tls_through() && listener.tls.is_none() {
        let sentence = "clients say in TLS which broker they want, and this listener has no TLS";
        let fix = "add `tls` to the listener, or use `loadBalancer` or `nodePort`";
        context.error(findings, "passthrough-without-tls", &path, sentence, fix);
    }
    if let Some(route) = &listener.expose.tls_route {
        let names = [("name", Some(&route.gateway.name)), ("listener", route.gateway.listener.as_ref())];
        for (field, name) in names.into_iter().filter_map(|(field, name)| Some((field, name?))) {
            if !dns_subdomain(name).is_empty() {
                let sentence = match name.as_str() {
                    "" => format!("`{field}` is missing"),
                    name => format!("`{}` cannot be the {field} of a Gateway", excerpt(name)),
                };
                let fix = "write what `kubectl get gateways -A -o yaml` shows";
                context.error(findings, "bad-reference", &[&path[..], &["gateway", field]].concat(), sentence, fix);
            }
        }
    }
}

/// Returns the Service that leads to any broker, for the first connection of clients, and its address.
fn bootstrap(
    context: &Context,
    instance: &Instance,
    key: &str,
    listener: &Listener,
) -> Option<(TemplateObject, String)> {
    let mut port = service_port(instance, &NamedPort::new(key, listener.port.0));
    let ip = listener.expose.load_balancer.as_ref().and_then(|balancer| balancer.bootstrap_ip.as_ref());
    let ip_as_host = ip.map(IpAddress::as_host);
    let (host, number) = match (&listener.expose.node_port, listener.expose.hosts(listener.port)) {
        (Some(node_port), _) => {
            let number = node_port.bootstrap?;
            port["nodePort"] = number.0.into();
            ("<node>", number.0)
        }
        (None, Some(hosts)) if !hosts.bootstrap.is_empty() => (hosts.bootstrap, hosts.port.0),
        (None, Some(hosts)) => (ip_as_host.as_deref()?, hosts.port.0),
        (None, None) => return None,
    };
    let is_for_one = |value: &String| ["{id}", "{ordinal}"].iter().any(|variable| value.contains(variable));
    let for_all = annotations(listener).into_iter().flatten().filter(|(_, value)| !is_for_one(value));
    let annotations = for_all.map(|(name, value)| (name.clone(), value.replace("{host}", host))).collect();
    let service = TemplateObject {
        file: format!("service-{key}-bootstrap.yaml"),
        name: format!("{}-{key}-bootstrap", instance.name),
        annotations: instance.annotated(&annotations),
        ..instance.object(BROKER_SERVICE, outer_fields(listener, json!(shared::selector(context, instance)), port, ip))
    };
    Some((service, format!("{host}:{number}")))
}

/// Returns the annotations of Services for clients outside the cluster.
fn annotations(listener: &Listener) -> Option<&IndexMap<String, String>> {
    let of_routers = listener.expose.cluster_ip.as_ref().map(|services| &services.annotations);
    let of_balancers = listener.expose.load_balancer.as_ref().map(|balancer| &balancer.annotations);
    listener.expose.node_port.as_ref().map(|node_port| &node_port.annotations).or(of_balancers).or(of_routers)
}

/// Returns the fields of a Service for clients outside the cluster. An Ingress or route leads to a Service that only
/// the cluster can reach.
fn outer_fields(listener: &Listener, selector: Value, mut port: Value, ip: Option<&IpAddress>) -> Map<String, Value> {
    let balancer = listener.expose.load_balancer.as_ref();
    let kind = match (&listener.expose.node_port, balancer) {
        (Some(_), _) => "NodePort",
        (None, Some(balancer)) => {
            port["port"] = balancer.port.unwrap_or(listener.port).0.into();
            "LoadBalancer"
        }
        (None, None) => "ClusterIP",
    };
    let mut fields = service_fields(kind, &IndexMap::new(), vec![port]);
    fields.insert("selector".into(), selector);
    if let Some(balancer) = balancer {
        fields.insert("loadBalancerClass".into(), json!(balancer.class));
        fields.insert("loadBalancerIP".into(), json!(ip));
        if !balancer.source_ranges.is_empty() {
            fields.insert("loadBalancerSourceRanges".into(), json!(balancer.source_ranges));
        }
    }
    fields
}

/// Checks a host that brokers advertise. Only `{id}` and `{ordinal}` are replaced in it.
pub fn check_host(context: &Context, template: &str, path: &[&str], findings: &mut Findings) {
    if template.is_empty() {
        let fix = "set the name that DNS will have for each broker, as in `b{id}.example.com`";
        return context.error(findings, "no-host", path, "brokers have no host to advertise", fix);
    }
    let plain = template.replace("{id}", "0").replace("{ordinal}", "0");
    let form = "write a DNS name or an IP address (IPv6 in brackets), without scheme and port; only `{id}` and \
                `{ordinal}` are replaced";
    if let Some((sentence, fix)) = host_mistake(template, &plain, form) {
        context.error(findings, "bad-host", path, sentence, fix);
    }
}

/// One broker, and a listener on which clients reach it by an address of its own.
struct ExposedBroker<'a> {
    context: &'a Context<'a>,
    listeners: &'a Listeners<'a>,
    /// The name of the listener in the values.
    key: &'a str,
    listener: &'a Listener,
    pool: &'a Pool,
    node: &'a Node,
}

impl ExposedBroker<'_> {
    fn node_port(&self) -> Option<i64> {
        self.consecutive_port().filter(|_| self.listener.expose.node_port.is_some())
    }

    /// The port for clients, if each broker has another one.
    fn consecutive_port(&self) -> Option<i64> {
        Some(self.listeners.port_of(self.listener.expose.first_port()?, self.node.id))
    }

    /// The port on which only this broker listens, if each has another one.
    fn own_port(&self) -> Option<u32> {
        u32::try_from(self.node_port()?).ok().filter(|_| self.listeners.has_own_ports(self.listener))
    }

    /// Replaces `{id}` and `{ordinal}`.
    fn filled(&self, template: &str) -> String {
        template.replace("{id}", &self.node.id.to_string()).replace("{ordinal}", &self.node.ordinal.to_string())
    }

    /// True if the values name the host that this broker advertises, whatever leads there.
    fn has_own_host(&self) -> bool {
        self.own_address().is_some_and(|address| !address.host.is_empty() || address.load_balancer_ip.is_some())
    }

    fn own_address(&self) -> Option<&Address> {
        self.context.values.kafka.brokers.get(&self.node.id.to_string())?.advertise.get(self.key)
    }

    /// Returns the Service that leads to this broker only.
    fn service(&self, instance: &Instance) -> TemplateObject {
        let (listener, ordinal) = (self.listener, self.node.ordinal);
        let mut port = service_port(instance, &NamedPort::new(self.key, listener.port.0));
        let own_port = self.own_port();
        if let Some(own) = own_port {
            port["targetPort"] = own.into();
        }
        if let Some(node_port) = self.node_port() {
            port["nodePort"] = node_port.into();
        }
        let ip = self.own_address().and_then(|address| address.load_balancer_ip.as_ref());
        let mut fields = outer_fields(listener, pod_selector(instance, ordinal), port, ip);
        // A broker leads partitions before the roll gate makes it Ready, so clients must already reach it.
        fields.insert("publishNotReadyAddresses".into(), true.into());
        // Clients of the old chart connect to any node, which forwards them.
        if let Some(node_port) = &listener.expose.node_port
            && node_port.advertise.host.is_empty()
            && own_port.is_none()
        {
            fields.insert("externalTrafficPolicy".into(), "Local".into());
        }
        let address = self.address();
        let host = address.rsplit_once(':').map_or("", |(host, _)| host);
        let filled = |value: &String| self.filled(value).replace("{host}", host);
        let annotations = annotations(listener).into_iter().flatten();
        let annotations: IndexMap<String, String> =
            annotations.map(|(name, value)| (name.clone(), filled(value))).collect();
        TemplateObject {
            file: format!("service-{}-{ordinal}.yaml", self.key),
            name: match own_port {
                Some(_) => format!("{}-{ordinal}-nodeport", instance.name),
                None => format!("{}-{}-{ordinal}", instance.name, self.key),
            },
            annotations: instance.annotated(&annotations),
            ..instance.object(BROKER_SERVICE, fields)
        }
    }

    /// Returns the address that clients outside the cluster connect to.
    fn address(&self) -> String {
        let ExposedBroker { context, listener, pool, node, .. } = *self;
        let broker = context.values.kafka.brokers.get(&node.id.to_string());
        let advertised = self.listeners.advertised(pool, (self.key, listener), broker);
        let host_ip = format!("<node of {}-{}>", pool.stateful_set, node.ordinal);
        let host = self.filled(&advertised.host).replace("{hostIP}", &host_ip);
        let port = self.consecutive_port().filter(|_| advertised.port.starts_with('{'));
        let port = port.map_or(advertised.port, |port| port.to_string());
        format!("{host}:{port}")
    }
}

/// Returns a selector for a single pod, by the label that the StatefulSet controller sets.
fn pod_selector(instance: &Instance, ordinal: u32) -> Value {
    let mut selector = json!(instance.selector);
    selector["statefulset.kubernetes.io/pod-name"] = format!("{}-{ordinal}", instance.name).into();
    selector
}
