use serde::Serialize;

use super::Instance;

/// An address to which clients connect.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Endpoint {
    /// The component: `kafka`, `connect-mongo`.
    pub component: String,
    /// The clients that can reach the address.
    pub audience: Audience,
    /// `host:port` or a URL. Parts that only the running cluster knows are in angle brackets.
    pub address: String,
    /// The purpose: the name of a listener, or `REST`.
    pub purpose: String,
    /// Kafka's `security.protocol` for clients, or `HTTP` or `HTTPS`.
    pub protocol: &'static str,
}

/// The clients that can reach an address.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Audience {
    /// Pods in the cluster, or only in the namespace if the address is a short name.
    Inside,
    /// Clients outside the cluster.
    Outside,
}

impl Endpoint {
    /// Returns the host in its address. It begins with `<` if only the cluster knows it.
    pub(crate) fn host(&self) -> &str {
        host_in(&self.address)
    }
}

/// Returns the host of `http://HOST:PORT/PATH` or `HOST:PORT`.
pub(crate) fn host_in(address: &str) -> &str {
    let rest = address.split_once("://").map_or(address, |(_, rest)| rest);
    let rest = rest.split('/').next().unwrap_or_default();
    rest.rsplit_once(':').map_or(rest, |(host, _)| host)
}

/// Returns `bootstrap.servers` for the clients of a listener.
pub(crate) fn bootstrap_servers(instances: &[Instance], listener: &str) -> String {
    let endpoints = instances.iter().flat_map(|instance| &instance.endpoints);
    let of_listener =
        endpoints.filter(|endpoint| endpoint.component == "kafka" && endpoint.purpose.eq_ignore_ascii_case(listener));
    of_listener.map(|endpoint| endpoint.address.as_str()).take(3).collect::<Vec<_>>().join(",")
}
