//! Checks the node ports of a listener.

use std::ops::RangeInclusive;

use indexmap::IndexMap;
use kube_verdict::source::Findings;

use super::COMPONENT;
use super::advertise::Listeners;
use super::services::check_host;
use crate::model::part::listener::{BrokerNodePorts, Listener};
use crate::model::resolved::Context;

/// The default of `--service-node-port-range`.
const ALLOWED: RangeInclusive<i64> = 30000..=32767;

/// Reports node ports that Kubernetes would refuse. `taken` has the listener of each port that earlier calls have seen.
pub fn check_node_ports<'k>(
    context: &Context,
    listeners: &Listeners,
    (key, listener): (&'k str, &Listener),
    ports: &BrokerNodePorts,
    taken: &mut IndexMap<i64, &'k str>,
    findings: &mut Findings,
) {
    let path = ["kafka", "listeners", key, "expose"];
    let of_first = [&path[..], &["nodePort", "first"]].concat();
    let mut ranges = Vec::new();
    let cluster = &context.facts.cluster;
    for pool in cluster.pools_of(&COMPONENT).filter(|pool| pool.roles.is_broker && !pool.nodes.is_empty()) {
        let [first, last] = [pool.ids.start, pool.ids.end - 1].map(|id| listeners.port_of(ports.first.0, id));
        let clash =
            (first..=last).find_map(|port| Some((port, taken.insert(port, key).filter(|other| *other != key)?)));
        if pool.name.is_none() && last > *ALLOWED.end() {
            let sentence = format!("{} brokers from {first} on end at node port {last}", pool.nodes.len());
            let fix = format!("begin at {} or lower: node ports end at 32767", 32768 - pool.nodes.len());
            context.error(findings, "node-port-range", &of_first, sentence, fix);
        } else if !ALLOWED.contains(&first) || !ALLOWED.contains(&last) {
            let sentence = format!("with these ids, the listener `{key}` would get the node ports {first} to {last}");
            let fix =
                "take ids closer to kafka.nodeIds.first: a broker's node port follows its id, from 30000 to 32767";
            context.error(findings, "node-port-range", &pool.path(&["nodeIds", "first"]), sentence, fix);
        } else if let Some((port, other)) = clash.filter(|_| cluster.has_named_pools()) {
            let sentence = format!("the listeners `{other}` and `{key}` would both get node port {port}");
            let fix =
                "move their first ports apart, or give the new pool other ids: a broker's node port follows its id";
            context.error(findings, "port-taken", &of_first, sentence, fix);
        }
        ranges.push(first..=last);
    }
    if let Some(bootstrap) = ports.bootstrap {
        let path = [&path[..], &["nodePort", "bootstrap"]].concat();
        if let Some(range) = ranges.iter().find(|range| range.contains(&i64::from(bootstrap.0))) {
            let sentence = format!("node port {} leads to a single broker already", bootstrap.0);
            let fix = format!("take one outside of {} to {}", range.start(), range.end());
            context.error(findings, "bootstrap-port", &path, sentence, fix);
        } else if listeners.has_own_ports(listener) {
            let sentence = "no node port can lead to all brokers, because each listens on a port of its own";
            let fix = "remove it, or use `naming.style: cpgen`";
            context.error(findings, "bootstrap-port", &path, sentence, fix);
        }
    }
    let advertise = &ports.advertise;
    if advertise.host_ip.is_some() && !advertise.host.is_empty() {
        let path = [&path[..], &["nodePort", "advertise"]].concat();
        let fix = "keep hostIP or host and set the other to null";
        context.error(findings, "two-addresses", &path, "brokers cannot advertise two hosts", fix);
    }
    if !advertise.host.is_empty() {
        check_host(context, &advertise.host, &[&path[..], &["nodePort", "advertise", "host"]].concat(), findings);
    }
}
