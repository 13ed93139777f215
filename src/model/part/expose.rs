use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::format::{NodePort, Port};

/// How clients outside the cluster reach an HTTP component. Set only one of the three.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Expose {
    /// The same port on every node.
    pub node_port: Option<HttpNodePort>,
    /// A Service of type LoadBalancer.
    pub load_balancer: Option<HttpLoadBalancer>,
    /// An Ingress.
    pub ingress: Option<HttpIngress>,
}

impl Expose {
    /// Returns the names of the fields that are set.
    pub fn ways(&self) -> Vec<&'static str> {
        let all = [
            ("nodePort", self.node_port.is_some()),
            ("loadBalancer", self.load_balancer.is_some()),
            ("ingress", self.ingress.is_some()),
        ];
        all.into_iter().filter_map(|(way, is_set)| is_set.then_some(way)).collect()
    }

    /// Returns the URL for clients outside, if the values name a host. `scheme` and `port` are those of the server.
    pub(crate) fn url(&self, scheme: &str, port: u32) -> Option<String> {
        if let Some(ingress) = &self.ingress {
            return (!ingress.host.is_empty() && !ingress.host.starts_with('*')).then(|| ingress.url());
        }
        self.load_balancer
            .as_ref()
            .filter(|balancer| !balancer.host.is_empty())
            .map(|balancer| balancer.url(scheme, port))
    }
}

/// A node port for all pods.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct HttpNodePort {
    /// The node port. Unset: Kubernetes chooses one.
    pub port: Option<NodePort>,
    /// Annotations of the Service.
    pub annotations: IndexMap<String, String>,
}

/// One load balancer for all pods.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct HttpLoadBalancer {
    /// Port of the load balancer. Unset: the port of the component.
    pub port: Option<Port>,
    /// Host name that `cpgen show endpoints` prints. cpgen creates no DNS record: use `annotations` for tools such as
    /// ExternalDNS.
    pub host: String,
    /// Annotations of the Service, for the cloud and DNS tools.
    pub annotations: IndexMap<String, String>,
    /// IP ranges of the clients that may connect: `[203.0.113.0/24]`. Empty: all.
    pub source_ranges: Vec<String>,
    /// `loadBalancerClass` of the Service.
    pub class: Option<String>,
}

impl HttpLoadBalancer {
    pub(crate) fn url(&self, scheme: &str, server_port: u32) -> String {
        let host = if self.host.is_empty() { "<load balancer>" } else { &self.host };
        format!("{scheme}://{host}:{}", self.port.map_or(server_port, |port| port.0))
    }
}

/// An Ingress that sends all requests for one host to the component.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct HttpIngress {
    /// Host name in the URL. Empty: requests for any host.
    pub host: String,
    /// Path below which the component answers: `/kafka`. Empty: the whole host. Only Control Center serves below a path itself. For
    /// other components, `annotations` must make the Ingress controller remove it.
    pub path: String,
    /// IngressClass (`ingressClassName`). Unset: the default class of the cluster.
    pub class: Option<String>,
    /// HTTPS settings. Unset: plain HTTP.
    pub tls: Option<IngressTls>,
    /// Annotations of the Ingress, for its controller and cert-manager.
    pub annotations: IndexMap<String, String>,
}

impl HttpIngress {
    /// Returns the path without a slash at its end. It is empty for the whole host.
    pub(crate) fn prefix(&self) -> &str {
        self.path.trim_end_matches('/')
    }

    pub(crate) fn url(&self) -> String {
        let scheme = if self.tls.is_some() { "https" } else { "http" };
        let host = if self.host.is_empty() { "<ingress>" } else { &self.host };
        format!("{scheme}://{host}{}", self.prefix())
    }
}

/// HTTPS of an Ingress.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct IngressTls {
    /// Secret with the certificate. Empty: the default certificate of the Ingress controller.
    pub secret: String,
}
