//! Which server an address in a resource leads to.

use super::input::Object;

/// What an address has to do with a server of the input.
#[derive(Clone, Copy, PartialEq)]
pub enum Target {
    /// It is the name of one of its Services.
    Server,
    /// It is the name of such a Service in another namespace.
    Namesake,
    /// It is any other name.
    Other,
}

/// Follows the first address in a text, as a pod of `client` resolves it. `is_service` knows the names of the Services of
/// `server`.
pub fn target(addresses: &str, client: &Object, server: &Object, is_service: impl Fn(&str) -> bool) -> Target {
    let first = addresses.split(',').next().unwrap_or_default().trim();
    let host = first.rsplit("://").next().unwrap_or_default().split([':', '/']).next().unwrap_or_default();
    let labels: Vec<&str> = host.split('.').collect();
    let namespace = match labels[..] {
        [service] if is_service(service) => client.namespace.as_deref(),
        [pod, service] if is_service(service) && !is_service(pod) => client.namespace.as_deref(),
        [_, service, namespace, "svc", ..] if is_service(service) => Some(namespace),
        [service, namespace] | [service, namespace, "svc", ..] if is_service(service) => Some(namespace),
        _ => return Target::Other,
    };
    if server.may_be_in(namespace) { Target::Server } else { Target::Namesake }
}
