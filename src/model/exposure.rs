//! What reaches the platform from outside the cluster: who may connect, and which address leads where.

use std::collections::HashMap;
use std::net::IpAddr;

use indexmap::IndexMap;
use kube_verdict::source::{Findings, excerpt};
use serde_json::Value;

use super::part::expose::HttpIngress;
use super::resolved::{Audience, Context, Instance, InstancePlan};
use super::security::SecurityMode;

/// Who can connect, by the IP ranges that are admitted.
#[derive(Clone, Copy, PartialEq, PartialOrd, Eq, Ord)]
pub(crate) enum Reach {
    /// Only private networks.
    Private,
    /// Chosen clients, over the internet.
    Chosen,
    Everybody,
}

impl Reach {
    pub fn of<'r>(ranges: impl IntoIterator<Item = &'r str>) -> Reach {
        let of_range = |range: &str| {
            let (address, bits) = range.trim().split_once('/').unwrap_or((range.trim(), "32"));
            let bits: u8 = bits.parse().unwrap_or_default();
            // 100.64.0.0/10 is shared address space, as in VPNs.
            let is_shared = |[first, second, ..]: [u8; 4]| first == 100 && second & 0xc0 == 64;
            match address.parse() {
                Ok(IpAddr::V4(ip)) if bits >= 8 && (ip.is_private() || is_shared(ip.octets())) => Reach::Private,
                Ok(IpAddr::V6(ip)) if bits >= 7 && ip.is_unique_local() => Reach::Private,
                // People also write the whole internet as two halves.
                _ if bits < 8 => Reach::Everybody,
                _ => Reach::Chosen,
            }
        };
        ranges.into_iter().map(of_range).max().unwrap_or(Reach::Everybody)
    }
}

/// What a host name leads to.
#[derive(Clone, Copy, PartialEq)]
enum Front<'a> {
    /// An Ingress controller, by its class, or another router that tells hosts apart.
    Router(Option<&'a str>),
    /// A load balancer. True if its annotations let it share its IP with others.
    Balancer(bool),
}

impl Front<'_> {
    fn balancer(annotations: &IndexMap<String, String>) -> Front<'static> {
        Front::Balancer(annotations.keys().any(|key| key.contains("shar") || key.to_lowercase().ends_with("ips")))
    }
}

struct Claim<'a> {
    /// The `expose` in the values.
    path: Vec<&'a str>,
    front: Front<'a>,
    port: &'a str,
    /// The path of an Ingress for HTTP.
    url_path: Option<&'a str>,
}

impl Claim<'_> {
    fn clashes(&self, other: &Claim) -> bool {
        if self.url_path.zip(other.url_path).is_some_and(|(first, second)| first != second) {
            return false;
        }
        match (self.front, other.front) {
            // Each controller may have a DNS of its own.
            (Front::Router(Some(own)), Front::Router(Some(class))) if own != class => false,
            (Front::Router(_), Front::Router(_)) | (Front::Balancer(true), Front::Balancer(true)) => {
                self.port == other.port
            }
            _ => true,
        }
    }
}

/// The host of an Ingress without one.
const ANY: &str = "<ingress>";

/// Warns of a host that two exposures claim. Kubernetes refuses a node port that is taken.
pub(super) fn check_addresses(context: &Context, instances: &[Instance], findings: &mut Findings) {
    let mut claims: HashMap<String, Vec<Claim>> = HashMap::new();
    let mut reported = Vec::new();
    for instance in instances {
        for endpoint in instance.endpoints.iter().filter(|endpoint| endpoint.audience == Audience::Outside) {
            let port = endpoint.address.rsplit(':').next().filter(|port| !port.starts_with('/'));
            let Some((path, front)) = front(context, instance, &endpoint.purpose) else { continue };
            let ingress = instance.http_exposure.as_ref().and_then(|(_, expose)| expose.ingress.as_ref());
            // An Ingress answers on both of its ports.
            let claim = Claim { path, front, port: port.unwrap_or("443"), url_path: ingress.map(HttpIngress::prefix) };
            let host = endpoint.host().trim_end_matches('.').to_lowercase();
            if host.is_empty() || host.starts_with('<') && host != ANY {
                continue;
            }
            let known = claims.entry(host.clone()).or_default();
            // The brokers of one listener may differ by port alone.
            let is_rival =
                |other: &&Claim| claim.clashes(other) && (other.path != claim.path || other.port == claim.port);
            if let Some(other) = known.iter().take(100).find(is_rival).filter(|_| !reported.contains(&claim.path)) {
                let what = if host == ANY { "every host".to_owned() } else { format!("`{}`", excerpt(&host)) };
                let whose = if other.path == claim.path {
                    "a broker".to_owned()
                } else {
                    format!("`{}`", other.path.join("."))
                };
                let sentence = format!("{whose} has {what} too, and it can lead to only one of them");
                context.warning(findings, "shared-address", &claim.path, sentence, "give each a `host` of its own");
                reported.push(claim.path.clone());
            }
            known.push(claim);
        }
    }
}

fn front<'a>(context: &'a Context, instance: &'a Instance, purpose: &str) -> Option<(Vec<&'a str>, Front<'a>)> {
    if let Some((section, expose)) = &instance.http_exposure {
        let balancer = expose.load_balancer.as_ref().map(|balancer| Front::balancer(&balancer.annotations));
        let front = balancer.or(expose.ingress.as_ref().map(|ingress| Front::Router(ingress.class.as_deref())))?;
        return Some((section.iter().map(String::as_str).chain(["expose"]).collect(), front));
    }
    let (name, listener) = context.values.kafka.listeners.get_key_value(&purpose.to_lowercase())?;
    listener.expose.hosts(listener.port)?;
    let front = match &listener.expose.load_balancer {
        Some(balancer) => Front::balancer(&balancer.annotations),
        None => Front::Router(listener.expose.ingress.as_ref().and_then(|ingress| ingress.class.as_deref())),
    };
    Some((vec!["kafka", "listeners", name, "expose"], front))
}

/// Returns the field by which a part of a patch opens a port to clients outside the cluster. `key` is the name of that part.
fn opening<'v>(key: &'v str, value: &'v Value) -> Option<&'v str> {
    match (key, value) {
        ("type", Value::String(kind)) if kind == "LoadBalancer" || kind == "NodePort" => Some(kind),
        ("hostNetwork", Value::Bool(true)) | ("hostPort", Value::Number(_)) => Some(key),
        ("externalIPs", Value::Array(ips)) if !ips.is_empty() => Some(key),
        (_, Value::Array(items)) => items.iter().find_map(|item| opening("", item)),
        (_, Value::Object(map)) => match (map.get("op"), map.get("path").and_then(Value::as_str), map.get("value")) {
            (Some(op), Some(path), Some(value)) => opening(path.rsplit('/').next()?, value).filter(|_| op != "test"),
            _ => map.iter().find_map(|(key, value)| opening(key, value)),
        },
        _ => None,
    }
}

/// Warns of patches that do what `expose` does, without its checks. In strict mode, each interface has TLS and a login.
pub(super) fn check_patches(context: &Context, findings: &mut Findings) {
    for (number, patch) in
        context.values.patches.iter().enumerate().filter(|_| context.values.security.mode != SecurityMode::Strict)
    {
        if let Some(field) = patch.merge.iter().chain(&patch.json).find_map(|part| opening("", part)) {
            warn_of_opening(context, &["patches", &number.to_string()], field, findings);
        }
    }
}

/// Warns of a further container with a port of the node. All containers of a pod share their ports.
pub(super) fn check_sidecars(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    let workload = plan.workload;
    for (key, containers) in [("sidecars", &workload.sidecars), ("initContainers", &workload.init_containers)] {
        let open = containers.iter().filter(|(_, container)| opening("", &container["ports"]).is_some());
        for (name, _) in open.filter(|_| context.values.security.mode != SecurityMode::Strict) {
            warn_of_opening(context, &[&plan.section[..], &[key, name]].concat(), "hostPort", findings);
        }
    }
}

fn warn_of_opening(context: &Context, path: &[&str], field: &str, findings: &mut Findings) {
    let sentence = format!("with `{field}`, clients outside the cluster reach ports that may have no login");
    let fix = "use `expose` of the component or of a listener in its place, or set `security.mode: strict`";
    context.warning(findings, "open-interface", path, sentence, fix);
}
