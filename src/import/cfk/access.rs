//! `externalAccess`: how clients outside the cluster reach brokers and HTTP interfaces.

use crate::import::engine::{Hit, Writer, row};
use crate::import::platform::expose::Limits;
use crate::import::platform::{Conversion, Row, To, expose};

const PATCH: To = To::Open("cpgen has no key for it; set it with `patches` on the Services");

/// The settings of any way, in the section of that way.
const WAY: &[Row] = &[
    row("annotations", To::Texts("annotations")),
    row("loadBalancerSourceRanges", To::Whole("sourceRanges")),
    row("port", To::Number("port")),
    row("advertisedPort", To::Number("port")),
    row("enabled", To::Used("")),
    row("type", To::Used("")),
    row("labels", PATCH),
    row("externalTrafficPolicy", PATCH),
    row("sessionAffinity", PATCH),
    row("servicePorts", PATCH),
];

/// Returns what may keep the objects of one way private.
fn limits(settings: &Hit) -> Limits {
    // From `type: internal`, the first operator derives the annotation for the cloud.
    let is_internal = |kind: &Hit| kind.value().as_deref() == Some("internal") && settings.get("annotations").is_none();
    let others = settings.get("type").filter(is_internal).into_iter().chain(settings.get("labels")).collect();
    Limits { annotations: settings.get("annotations").into_iter().collect(), others, ..Limits::default() }
}

/// Returns the type of `externalAccess` and its settings.
fn way(c: &mut Conversion, parent: &Hit) -> Option<(String, Hit)> {
    let kind = c.text(parent, "externalAccess.type", "expose")?;
    let settings = parent.part(&format!("externalAccess.{kind}"));
    Some((kind, settings))
}

/// Converts the access to a listener of the cluster `name`.
pub fn brokers(c: &mut Conversion, listener: &Hit, name: &str) {
    let Some((kind, hit)) = way(c, listener) else { return };
    match kind.as_str() {
        "loadBalancer" | "route" => by_host(c, &hit, &kind, ["b", name]),
        // The operator leaves the Ingress to the user. One without the old class and annotations could be public.
        "staticForHostBasedRouting" => {
            by_host(c, &hit, "clusterIP", [&format!("{name}-"), ""]);
            c.open(&hit.implied("Ingress"), "lead your Ingress to the new Services, or replace `clusterIP` by `ingress` with its class and annotations");
        }
        "nodePort" => node_ports(c, &hit, "nodePortOffset"),
        _ => {
            c.open(&listener.part("externalAccess"), "the listener is internal now; `expose` has the ways from outside")
        }
    }
}

/// Converts node ports that begin at an offset: one for the first connection, then those of the brokers.
pub fn node_ports(c: &mut Conversion, hit: &Hit, key: &str) {
    let offset = c.number(hit, key, "expose.nodePort");
    expose::node_ports(c, &hit.part(key), offset.map(|offset| offset + 1).as_slice());
    c.below(&["expose", "nodePort"], |c| {
        offset.iter().for_each(|offset| c.set(&["bootstrap"], *offset, hit.part(key).origin()));
        hit.get("host").iter().for_each(|host| c.map(host, "advertise.host", host.value()));
        c.walk(&[WAY], hit);
    });
}

/// Converts hosts that consist of a prefix and a domain. The defaults are the prefixes of brokers and for bootstrap.
pub fn by_host(c: &mut Conversion, hit: &Hit, way: &str, defaults: [&str; 2]) {
    let to = format!("expose.{way}");
    let domain = c.text(hit, "domain", &to);
    let broker = c.text(hit, "brokerPrefix", &to).unwrap_or_else(|| defaults[0].to_owned());
    let bootstrap = c.text(hit, "bootstrapPrefix", &to).unwrap_or_else(|| defaults[1].to_owned());
    let host = domain.as_ref().map(|domain| format!("{broker}{{id}}.{domain}"));
    if expose::hosts(c, &hit.part("domain"), way, host, &limits(hit)) {
        c.below(&["expose", way], |c| {
            if let Some(domain) = domain.filter(|_| !bootstrap.is_empty()) {
                c.set(&["bootstrap"], format!("{bootstrap}.{domain}"), hit.part("domain").origin());
            }
            c.walk(&[WAY], hit);
        });
    }
}

/// Converts the access to the HTTP interface of the component `name`.
pub fn http(c: &mut Conversion, spec: &Hit, name: &str) {
    let Some((kind, hit)) = way(c, spec) else { return };
    match kind.as_str() {
        "loadBalancer" => balancer(c, &hit, name),
        "nodePort" => c.below(&["expose", "nodePort"], |c| {
            let port = c.number(&hit, "nodePortOffset", "port");
            c.set(&["port"], port, hit.part("nodePortOffset").origin());
            hit.get("host").iter().for_each(|host| c.leave(host, "the port is open on all nodes"));
            c.walk(&[WAY], &hit);
        }),
        _ => c.open(&spec.part("externalAccess"), "the component is internal now; set `expose.ingress`"),
    }
}

/// Converts the load balancer of an HTTP interface.
pub fn balancer(c: &mut Conversion, hit: &Hit, name: &str) {
    if !limits(hit).copy(c, &hit.part("domain"), "loadBalancer") {
        return;
    }
    c.below(&["expose", "loadBalancer"], |c| {
        let prefix = c.text(hit, "prefix", "host").unwrap_or_else(|| name.to_owned());
        let host = c.text(hit, "domain", "host").map(|domain| format!("{prefix}.{domain}"));
        c.set(&["host"], host.unwrap_or_default(), hit.part("domain").origin());
        c.walk(&[WAY], hit);
    });
}
