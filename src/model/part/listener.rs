use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::format::{IpAddress, Namespace, NodePort, Port};
use super::oauth::OAuth;
use super::sasl::{Authentication, Logins, Mechanism};
use super::tls::{ClientAuth, ListenerTls};

/// The default port of the controllers' listener.
pub(crate) const CONTROLLER_PORT: u32 = 9093;

/// The annotation of brokers for `cpgen forward`. It lists `LISTENER:LOCAL:PORT`, where `LOCAL` is the port for ordinal 0.
pub(crate) const FORWARD_ANNOTATION: &str = "cpgen.dev/port-forward-v1";

/// A listener: a port on which brokers accept connections.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Listener {
    /// Port of this listener in the pods. Each listener needs its own.
    pub port: Port,
    /// How clients outside the cluster reach this listener: `nodePort`, `loadBalancer`, `ingress`, `route`,
    /// `tlsRoute`, `clusterIP` or `portForward`. Empty: only pods in the cluster can connect.
    pub expose: ListenerExpose,
    /// TLS settings. Unset: connections are not encrypted.
    pub tls: Option<ListenerTls>,
    /// The SASL mechanisms that clients may use. Unset: no SASL.
    pub authentication: Option<Authentication>,
}

impl Default for Listener {
    fn default() -> Listener {
        Listener::on(9094)
    }
}

impl Listener {
    /// The `security.protocol` of clients.
    pub fn protocol(&self) -> &'static str {
        protocol(self.tls.is_some(), self.authentication.is_some())
    }

    /// True if a load balancer does TLS in its place.
    pub(crate) fn has_tls_in_front(&self) -> bool {
        self.expose.load_balancer.as_ref().is_some_and(|balancer| balancer.terminates_tls)
    }

    /// The `security.protocol` of clients that come through `expose`.
    pub(crate) fn exposed_protocol(&self) -> &'static str {
        protocol(self.tls.is_some() || self.has_tls_in_front(), self.authentication.is_some())
    }

    /// True if it is bound to the loopback address of each pod, for `cpgen forward`.
    pub(crate) fn is_forwarded(&self) -> bool {
        self.expose.port_forward.is_some()
    }

    /// True if it refuses anonymous clients.
    pub(crate) fn authenticates(&self) -> bool {
        self.authentication.is_some() || self.needs_certificate()
    }

    /// True if it refuses clients without a certificate.
    pub(crate) fn needs_certificate(&self) -> bool {
        self.tls.as_ref().is_some_and(|tls| tls.client_auth == ClientAuth::Required)
    }

    /// True if clients can log in with this mechanism.
    pub(crate) fn takes(&self, mechanism: Mechanism) -> bool {
        self.mechanisms().iter().any(|(own, _)| *own == mechanism)
    }

    /// Its mechanisms with passwords.
    pub(crate) fn mechanisms(&self) -> Vec<(Mechanism, Logins)> {
        self.authentication.as_ref().map(Authentication::mechanisms).unwrap_or_default()
    }

    /// Its OAuth settings.
    pub(crate) fn oauth(&self) -> Option<&OAuth> {
        self.authentication.as_ref()?.oauth.as_ref()
    }

    /// Its entry in `listener.security.protocol.map`, under the name that Kafka has for it.
    pub(crate) fn mapped(&self, name: &str) -> String {
        format!("{name}:{}", self.protocol())
    }

    /// The default listener of controllers.
    pub(crate) fn of_controllers() -> Listener {
        Listener::on(CONTROLLER_PORT)
    }

    /// A listener on `port` that only pods in the cluster can reach.
    pub fn on(port: u32) -> Listener {
        Listener { port: Port(port), expose: ListenerExpose::default(), tls: None, authentication: None }
    }
}

/// The protocol of a listener (Kafka's `SecurityProtocol`).
pub fn protocol(has_tls: bool, has_sasl: bool) -> &'static str {
    match (has_tls, has_sasl) {
        (false, false) => "PLAINTEXT",
        (true, false) => "SSL",
        (false, true) => "SASL_PLAINTEXT",
        (true, true) => "SASL_SSL",
    }
}

/// An address for each broker, because clients must connect to the broker that leads a partition. Set only one way.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ListenerExpose {
    /// A node port for each broker, open on all nodes.
    pub node_port: Option<BrokerNodePorts>,
    /// A load balancer for each broker.
    pub load_balancer: Option<BrokerLoadBalancers>,
    /// An Ingress with a host for each broker. The listener needs `tls`, and the Ingress controller must pass TLS
    /// through to the brokers.
    pub ingress: Option<BrokerIngress>,
    /// A Route of OpenShift for each broker. The listener needs `tls`.
    pub route: Option<BrokerRoutes>,
    /// A TLSRoute for each broker, from version 1.5 of the Gateway API on. The listener needs `tls`.
    pub tls_route: Option<BrokerTlsRoutes>,
    /// A ClusterIP Service for each broker, behind a TCP router or proxy that you configure.
    #[serde(rename = "clusterIP")]
    pub cluster_ip: Option<BrokerServices>,
    /// A port on your own machine for each broker, which `cpgen forward` opens. No other pod can reach the listener.
    pub port_forward: Option<BrokerPortForwards>,
}

/// The names under which clients reach brokers. The host contains `{id}` or `{ordinal}`.
pub struct BrokerHosts<'a> {
    /// The way that is set: `loadBalancer`.
    pub way: &'static str,
    /// Host of each broker.
    pub host: &'a str,
    /// Port for clients.
    pub port: Port,
    /// Host for the first connection. Empty: there is none.
    pub bootstrap: &'a str,
}

impl ListenerExpose {
    /// Returns the names of the fields that are set.
    pub fn ways(&self) -> Vec<&'static str> {
        let all = [
            ("nodePort", self.node_port.is_some()),
            ("loadBalancer", self.load_balancer.is_some()),
            ("ingress", self.ingress.is_some()),
            ("route", self.route.is_some()),
            ("tlsRoute", self.tls_route.is_some()),
            ("clusterIP", self.cluster_ip.is_some()),
            ("portForward", self.port_forward.is_some()),
        ];
        all.into_iter().filter_map(|(way, is_set)| is_set.then_some(way)).collect()
    }

    /// Returns the hosts of brokers on a listener with this port. `None` for node ports and without access from outside.
    pub fn hosts(&self, listener: Port) -> Option<BrokerHosts<'_>> {
        let of = |way, host, port, bootstrap| BrokerHosts { way, host, port, bootstrap };
        if let Some(one) = &self.load_balancer {
            return Some(of("loadBalancer", one.host.as_str(), one.port.unwrap_or(listener), one.bootstrap.as_str()));
        }
        if let Some(services) = &self.cluster_ip {
            return Some(of("clusterIP", &services.host, services.port.unwrap_or(listener), &services.bootstrap));
        }
        if let Some(one) = &self.ingress {
            return Some(of("ingress", &one.host, one.port, &one.bootstrap));
        }
        if let Some(one) = &self.route {
            return Some(of("route", &one.host, one.port, &one.bootstrap));
        }
        self.tls_route.as_ref().map(|one| of("tlsRoute", &one.host, one.port, &one.bootstrap))
    }

    /// Returns the port that the first broker advertises, if each broker has the next one.
    pub(crate) fn first_port(&self) -> Option<u32> {
        let routed = self.cluster_ip.as_ref().and_then(|services| services.first).map(|first| first.0);
        let forwarded = self.port_forward.as_ref().map(|ports| ports.first.0);
        self.node_port.as_ref().map(|ports| ports.first.0).or(routed).or(forwarded)
    }

    /// True if clients say in TLS which broker they want. One port then leads to all brokers.
    pub fn passes_tls_through(&self) -> bool {
        self.ingress.is_some() || self.route.is_some() || self.tls_route.is_some()
    }
}

/// Consecutive node ports, one for each broker.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct BrokerNodePorts {
    /// Node port of the first broker. The next brokers get the next ports: 31090, 31091, 31092.
    pub first: NodePort,
    /// Node port that leads to any broker, such as 31089. Clients need only this one for their first connection. Unset:
    /// they need the ports of the brokers.
    pub bootstrap: Option<NodePort>,
    /// The host that brokers advertise to clients.
    pub advertise: Advertise,
    /// Annotations of the Services. `{id}` stands for the broker id, `{ordinal}` for the number of the pod.
    pub annotations: IndexMap<String, String>,
}

impl Default for BrokerNodePorts {
    fn default() -> BrokerNodePorts {
        BrokerNodePorts {
            first: NodePort(31090),
            bootstrap: None,
            advertise: Advertise::default(),
            annotations: IndexMap::new(),
        }
    }
}

/// The host that brokers advertise to clients. Set only one of the two. Both unset: the IP of the node, as with
/// `hostIP`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Advertise {
    /// Advertise the IP of the node that the broker runs on (`status.hostIP`): `hostIP: {}`. Traffic stays on that
    /// node. In most clouds this is an internal address.
    #[serde(rename = "hostIP")]
    pub host_ip: Option<HostIp>,
    /// Host name of the brokers, such as `b{id}.example.com`. `{id}` stands for the broker id, `{ordinal}` for the
    /// number of the pod.
    pub host: String,
}

/// The IP of the node. It has no settings: write `{}`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct HostIp {}

/// The addresses of a TCP router that leads to a Service for each broker.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct BrokerServices {
    /// Host name that brokers advertise, such as `b{id}.example.com`, or one name for all with `first`. Required. `{id}`
    /// stands for the broker id, `{ordinal}` for the number of the pod.
    pub host: String,
    /// Host name for one more Service, which leads to any broker. Empty: clients need the addresses of the brokers.
    pub bootstrap: String,
    /// Port of the router. Unset: the port of the listener, which the Services always have.
    pub port: Option<Port>,
    /// Port of the router for the first broker, if it tells brokers apart by port. The ports follow the ids, and `port` is
    /// only for `bootstrap`.
    pub first: Option<Port>,
    /// Annotations of the Services. `{host}` stands for the host name, `{id}` for the broker id, `{ordinal}` for the
    /// number of the pod.
    pub annotations: IndexMap<String, String>,
}

/// Consecutive ports of your machine, one for each broker.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct BrokerPortForwards {
    /// Local port of the first broker. The ports follow the ids: 19090, 19091, 19092. Give each platform its own, so that
    /// no client reaches the wrong one.
    pub first: Port,
    /// The name under which clients reach your machine, such as `host.docker.internal` for those in a container. It opens no
    /// port to the network.
    pub host: String,
}

impl Default for BrokerPortForwards {
    fn default() -> BrokerPortForwards {
        BrokerPortForwards { first: Port(19090), host: "localhost".to_owned() }
    }
}

/// A load balancer for each broker.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct BrokerLoadBalancers {
    /// Host name of the brokers, such as `b{id}.example.com`. Required unless each broker has its own address. Your DNS must
    /// resolve it to the load balancer. `{id}` stands for the broker id, `{ordinal}` for the number of the pod.
    pub host: String,
    /// Host name of one more load balancer, which leads to any broker: `kafka.example.com`. Clients need only this name
    /// for their first connection. Empty: they need the names of the brokers.
    pub bootstrap: String,
    /// Fixed IP (`loadBalancerIP`) of the load balancer that leads to any broker. Those of the brokers are in
    /// `kafka.brokers.ID.advertise`.
    #[serde(rename = "bootstrapIP")]
    pub bootstrap_ip: Option<IpAddress>,
    /// Port of the load balancer. Unset: the port of the listener.
    pub port: Option<Port>,
    /// Annotations of the Services. `{host}` stands for the host name, `{id}` for the broker id, `{ordinal}` for the
    /// number of the pod.
    pub annotations: IndexMap<String, String>,
    /// IP ranges of the clients that may connect: `[203.0.113.0/24]`. Empty: all.
    pub source_ranges: Vec<String>,
    /// `loadBalancerClass` of the Services.
    pub class: Option<String>,
    /// The load balancers terminate TLS, as their `annotations` say. The listener itself then has no `tls`.
    pub terminates_tls: bool,
}

/// An Ingress that passes TLS through to the brokers.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct BrokerIngress {
    /// Host name of the brokers, such as `b{id}.kafka.example.com`. Your DNS must resolve it to the Ingress controller.
    /// `{id}` stands for the broker id, `{ordinal}` for the number of the pod.
    pub host: String,
    /// Host name that leads to any broker: `kafka.example.com`. Clients need only this name for their first connection.
    /// Empty: they need the names of the brokers.
    pub bootstrap: String,
    /// Port on which the Ingress controller accepts TLS.
    pub port: Port,
    /// IngressClass (`ingressClassName`). Unset: the default class of the cluster.
    pub class: Option<String>,
    /// Annotations of the Ingress. Most controllers need one to pass TLS through, such as
    /// `haproxy-ingress.github.io/ssl-passthrough: "true"`.
    pub annotations: IndexMap<String, String>,
}

impl Default for BrokerIngress {
    fn default() -> BrokerIngress {
        BrokerIngress {
            host: String::new(),
            bootstrap: String::new(),
            port: HTTPS,
            class: None,
            annotations: IndexMap::new(),
        }
    }
}

/// Routes of OpenShift that pass TLS through to the brokers.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct BrokerRoutes {
    /// Host name of the brokers, such as `b{id}-kafka.apps.example.com`. `{id}` stands for the broker id, `{ordinal}`
    /// for the number of the pod.
    pub host: String,
    /// Host name that leads to any broker: `kafka.apps.example.com`. Clients need only this name for their first
    /// connection. Empty: they need the names of the brokers.
    pub bootstrap: String,
    /// Port on which the router accepts TLS.
    pub port: Port,
    /// Annotations of the Routes.
    pub annotations: IndexMap<String, String>,
}

impl Default for BrokerRoutes {
    fn default() -> BrokerRoutes {
        BrokerRoutes { host: String::new(), bootstrap: String::new(), port: HTTPS, annotations: IndexMap::new() }
    }
}

/// TLSRoutes of the Gateway API, which pass TLS through to the brokers.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct BrokerTlsRoutes {
    /// Host name of the brokers, such as `b{id}.kafka.example.com`. Your DNS must resolve it to the Gateway. `{id}`
    /// stands for the broker id, `{ordinal}` for the number of the pod.
    pub host: String,
    /// Host name that leads to any broker: `kafka.example.com`. Clients need only this name for their first connection.
    /// Empty: they need the names of the brokers.
    pub bootstrap: String,
    /// Port on which the Gateway accepts TLS.
    pub port: Port,
    /// The Gateway. One of its listeners must have the protocol `TLS` and the mode `Passthrough`.
    pub gateway: Gateway,
    /// Annotations of the TLSRoutes.
    pub annotations: IndexMap<String, String>,
}

impl Default for BrokerTlsRoutes {
    fn default() -> BrokerTlsRoutes {
        BrokerTlsRoutes {
            host: String::new(),
            bootstrap: String::new(),
            port: HTTPS,
            gateway: Gateway::default(),
            annotations: IndexMap::new(),
        }
    }
}

/// A Gateway, as in `parentRefs` of a route.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Gateway {
    /// Name of the Gateway.
    pub name: String,
    /// Its namespace. Unset: the namespace of the platform.
    pub namespace: Option<Namespace>,
    /// Name of its listener (`sectionName`). Unset: all listeners that fit.
    pub listener: Option<String>,
}

const HTTPS: Port = Port(443);
