use indexmap::IndexMap;
use kube_verdict::source::{Findings, excerpt};

use super::Kafka;
use super::settings::Broker;
use super::shared::has_controllers;
use crate::model::component::derived::listener_check::check_listener_name;
use crate::model::part::listener::Listener;
use crate::model::resolved::{Context, NamedPort, Pool};
use crate::values::nearest;

/// The listeners of all brokers.
pub struct Listeners<'a> {
    own: &'a Kafka,
    keeps_chart: bool,
    all: &'a IndexMap<String, Listener>,
}

/// The host and port that a broker advertises. Both may contain `{pod}`, `{id}`, `{ordinal}`, `{hostIP}` and
/// `{31090+ordinal}`, which the start script replaces.
pub struct Advertised {
    /// The host.
    pub host: String,
    /// The port.
    pub port: String,
}

impl<'a> Listeners<'a> {
    /// Returns the listeners of the values and reports their mistakes.
    pub fn resolve(context: &'a Context, findings: &mut Findings) -> Listeners<'a> {
        let own = &context.values.kafka;
        let listeners = Listeners { own, keeps_chart: context.keeps_chart(), all: &own.listeners };
        listeners.check(context, findings);
        listeners
    }

    fn check(&self, context: &Context, findings: &mut Findings) {
        let mut ports: IndexMap<u32, &str> = IndexMap::new();
        if self.own.exporter.enabled {
            ports.insert(self.own.exporter.port.0, "the exporter");
        }
        if self.own.roll_gate.enabled || has_controllers(context) {
            ports.insert(self.own.roll_gate.port.0, "the roll gate");
        }
        for controllers in
            context.values.kraft.ports().iter().map(|port| port.port).filter(|_| has_controllers(context))
        {
            if let Some(other) = ports.insert(controllers, "the controllers") {
                let sentence = format!("port {controllers} of the controllers is used by {other} already");
                context.error(
                    findings,
                    "port-taken",
                    &["kafka", "roles"],
                    sentence,
                    format!("give {other} another port"),
                );
            }
        }
        for (name, listener) in self.all {
            let path = ["kafka", "listeners", name];
            check_listener_name(context, &path, name == "controller", findings);
            if let Some(other) = ports.insert(listener.port.0, name) {
                let sentence = format!("port {} is used by {other} already", listener.port.0);
                context.error(findings, "port-taken", &path, sentence, "give one of them another port");
            }
        }
        for (key, name) in
            [("interBrokerListener", &self.own.inter_broker_listener), ("clientListener", &self.own.client_listener)]
        {
            if !self.all.contains_key(name) {
                let known = self.all.keys().map(String::as_str);
                let fix = match nearest(name, known.clone()) {
                    Some(near) => format!("write `{near}`, or add it to kafka.listeners"),
                    None => format!("take one of {}", known.collect::<Vec<_>>().join(", ")),
                };
                let sentence = format!("kafka.{key} is `{}`, and there is no such listener", excerpt(name));
                context.error(findings, "unknown-listener", &["kafka", key], sentence, fix);
            }
        }
    }

    /// Iterates over the name in the values, the name in Kafka, and the listener.
    pub fn iter(&self) -> impl Iterator<Item = (&'a str, String, &'a Listener)> {
        self.all.iter().map(|(name, listener)| (name.as_str(), name.to_uppercase(), listener))
    }

    /// Returns the container ports that are the same for all brokers, and that other pods can reach.
    pub fn ports(&self) -> Vec<NamedPort> {
        let all = self.all.iter().filter(|(_, listener)| !self.has_own_ports(listener) && !listener.is_forwarded());
        all.map(|(name, listener)| NamedPort::new(name, listener.port.0)).collect()
    }

    /// True if each broker listens on a different port. Brokers of the old chart listen on the node port that leads to them.
    pub fn has_own_ports(&self, listener: &Listener) -> bool {
        self.keeps_chart && listener.expose.node_port.is_some()
    }

    /// Returns one of the consecutive ports from `first` on. It follows the id, so that no pool changes the ports of another one.
    pub fn port_of(&self, first: u32, id: u32) -> i64 {
        i64::from(first) + i64::from(id) - i64::from(self.own.node_ids.first.0)
    }

    /// Returns that port for any broker in a pool, for the start script.
    fn port_in(&self, first: u32, pool: &Pool) -> String {
        format!("{{{}+ordinal}}", self.port_of(first, pool.ids.start))
    }

    /// Returns the brokers' part of the property `listeners`, and true if the start script has to fill in ports.
    pub fn bound(&self, pool: &Pool) -> (String, bool) {
        let address = |(_, name, listener): (_, String, &Listener)| match &listener.expose.node_port {
            Some(ports) if self.has_own_ports(listener) => format!("{name}://:{}", self.port_in(ports.first.0, pool)),
            _ if listener.is_forwarded() => format!("{name}://127.0.0.1:{}", listener.port.0),
            _ => format!("{name}://:{}", listener.port.0),
        };
        let differs = self.all.values().any(|listener| self.has_own_ports(listener));
        (self.iter().map(address).collect::<Vec<_>>().join(","), differs)
    }

    /// Returns the port that the platform's own clients use. 0 if there is no such listener, which is reported.
    pub fn client_port(&self) -> u32 {
        self.all.get(&self.own.client_listener).map_or(0, |listener| listener.port.0)
    }

    /// True if a listener advertises the IP of the node.
    pub fn advertise_host_ip(&self) -> bool {
        self.all.values().any(|listener| match &listener.expose.node_port {
            Some(node_port) => node_port.advertise.host.is_empty(),
            None => false,
        })
    }

    /// Returns what a broker advertises on one listener. `broker` holds the settings of a single broker, if it has its
    /// own.
    pub fn advertised(&self, pool: &Pool, (key, listener): (&str, &Listener), broker: Option<&Broker>) -> Advertised {
        let hosts = listener.expose.hosts(listener.port);
        let host = match (&listener.expose.node_port, &hosts) {
            (Some(node_port), _) if node_port.advertise.host.is_empty() => "{hostIP}".to_owned(),
            (Some(node_port), _) => node_port.advertise.host.clone(),
            (None, Some(hosts)) => hosts.host.to_owned(),
            (None, None) if let Some(ports) = &listener.expose.port_forward => ports.host.clone(),
            (None, None) => format!("{{pod}}.{}", pool.domain),
        };
        let port = match listener.expose.first_port() {
            Some(first) => self.port_in(first, pool),
            None => hosts.map_or(listener.port, |hosts| hosts.port).0.to_string(),
        };
        let mut advertised = Advertised { host, port };
        if let Some(own) = broker.and_then(|broker| broker.advertise.get(key)) {
            if !own.host.is_empty() {
                advertised.host = own.host.clone();
            } else if advertised.host.is_empty()
                && let Some(ip) = &own.load_balancer_ip
            {
                advertised.host = ip.as_host();
            }
            if let Some(port) = own.port {
                advertised.port = port.0.to_string();
            }
        }
        advertised
    }
}
