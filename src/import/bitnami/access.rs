//! `externalAccess`: a Service for each broker.

use crate::import::engine::{Hit, Writer, helm, row};
use crate::import::platform::expose::Limits;
use crate::import::platform::{Conversion, Row, To, expose};

const ADDRESSES: To = To::Open(
    "these addresses belong to the old Services; give the new brokers DNS names in `expose`, or IPs in kafka.brokers",
);
const RANGES: &str = "loadBalancerSourceRanges";
const CLASS: &str = "loadBalancerClass";

const SERVICE: &[Row] = &[
    row("ports", To::Drop("the Services have the port of the listener")),
    row("port", To::Drop("the Services have the port of the listener")),
    row("useHostIPs", To::Drop("brokers advertise the IP of their node unless they have a host")),
    row("usePodIPs", To::Feature("brokers advertise the IP of their node, or a host")),
    row("publishNotReadyAddresses", To::Drop("cpgen decides it")),
    row("allocateLoadBalancerNodePorts", To::Only("true", "set it with `patches` on the Services")),
    row("loadBalancerIPs", ADDRESSES),
    row("externalIPs", ADDRESSES),
    row("domain", To::Open("set the host in `expose`")),
    row("annotations", ANNOTATIONS),
    row("loadBalancerAnnotations", ANNOTATIONS),
    row(CLASS, To::Open("set it as `class` when you expose the listener")),
    row(RANGES, To::Open("set them as `sourceRanges` when you expose the listener")),
];

const ANNOTATIONS: To = To::Open("set `annotations` in `expose`, with `{id}` for the broker");

const ACCESS: &[Row] = &[
    row("enabled", To::Used("expose")),
    row("autoDiscovery", To::Drop("cpgen's pods do not use the API server")),
    row("controller", OTHER),
    row("broker", OTHER),
    row("service", OTHER),
];

const OTHER: To = To::Open("one way serves all brokers, and another key has decided it; check `expose`");

/// Exposes the current listener. `groups` are the keys of the groups that have brokers.
pub fn convert(c: &mut Conversion, values: &Hit, groups: &[&str]) {
    let access = &values.part("externalAccess");
    let paths: Vec<String> =
        groups.iter().map(|group| format!("{group}.service").trim_start_matches('.').into()).collect();
    let path = paths.iter().find(|path| access.get(path).is_some()).or(paths.first());
    let service = access.part(path.map_or("service", String::as_str));
    let (kind, word) = (service.part("type"), c.text(&service, "type", "expose"));
    let peers = values.get("networkPolicy.externalAccess.from").filter(|_| !values.is_off("networkPolicy.enabled"));
    let mut limits = Limits { others: peers.into_iter().collect(), ..Limits::default() };
    match word.as_deref().unwrap_or("LoadBalancer") {
        "NodePort" if !limits.copy(c, &kind, "nodePort") => {}
        "NodePort" => {
            let ports = c.used(&service, "nodePorts", "expose.nodePort").map(|ports| ports.items()).unwrap_or_default();
            let ports: Vec<u64> =
                ports.iter().filter_map(|port| helm::whole(&port.tree)).filter(|port| *port < 1 << 16).collect();
            expose::node_ports(c, &kind, &ports);
            match service.get("domain") {
                Some(host) => c.map(&host, "expose.nodePort.advertise.host", host.value()),
                None if service.is_on("useHostIPs") => {}
                None => expose::public_nodes(c, &kind),
            }
        }
        "LoadBalancer" => {
            let other_groups =
                paths.iter().filter_map(|path| access.get(path)).filter(|other| other.key != service.key);
            limits.others.extend(other_groups.filter_map(|other| differing_limit(&other, &service)));
            limits.annotations.extend(values.get("commonAnnotations"));
            balancers(c, &service, limits);
        }
        _ => c.open(&kind, "the listener is internal now; `expose` has the ways to reach it from outside"),
    }
    c.walk(&[SERVICE], &service);
    for (_, group) in access.entries().iter().filter(|(_, group)| service.key == group.part("service").key) {
        c.walk(&[&[row("forceExpose", To::Feature("controllers without brokers have no external listener"))]], group);
    }
    if let Some(unused) = access.get("broker").filter(|_| groups == ["controller"]) {
        c.leave(&unused, "there are no such nodes");
    }
    c.walk(&[ACCESS], access);
}

/// Returns a setting of the Services of one group that the brokers would not get from those of the `first`.
fn differing_limit(service: &Hit, first: &Hit) -> Option<Hit> {
    let keys = ["type", "annotations", "loadBalancerAnnotations", "labels", CLASS, RANGES];
    keys.into_iter().find_map(|key| {
        let own = service.get(key).filter(|own| key != "type" || own.value().as_deref() != Some("LoadBalancer"))?;
        (helm::json(&own.tree) != helm::json(&first.part(key).tree)).then_some(own)
    })
}

fn balancers(c: &mut Conversion, service: &Hit, mut limits: Limits) {
    limits.annotations.extend(service.get("annotations"));
    limits.others.extend(service.get("labels"));
    limits.of_brokers = c.list(service, "loadBalancerAnnotations");
    let names = c.used(service, "loadBalancerNames", "expose.loadBalancer.host").map(|names| names.words());
    let host = expose::pattern(&(0..).zip(names.unwrap_or_default()).collect::<Vec<_>>());
    if expose::hosts(c, &service.part("type"), "loadBalancer", host, &limits) {
        c.below(&["expose", "loadBalancer"], |c| {
            let port = ["ports.external", "port"].iter().find_map(|key| c.number(service, key, "port"));
            c.set(&["port"], port.unwrap_or(9094), "");
            service.get(RANGES).iter().for_each(|ranges| c.map(ranges, "sourceRanges", ranges.words()));
            service.get(CLASS).iter().for_each(|class| c.map(class, "class", class.value()));
        });
    }
}
