//! The fixed IPs of the load balancers of a listener.

use std::collections::HashSet;

use kube_verdict::source::Findings;

use crate::model::part::listener::Listener;
use crate::model::resolved::Context;

/// Reports an IP without a load balancer, and one that two load balancers would open the same port on.
pub fn check(context: &Context, name: &str, listener: &Listener, findings: &mut Findings) {
    let balancer = listener.expose.load_balancer.as_ref();
    let mut taken: HashSet<&str> =
        balancer.iter().flat_map(|balancer| &balancer.bootstrap_ip).map(|ip| ip.0.as_str()).collect();
    for (id, broker) in &context.values.kafka.brokers {
        let Some(ip) = broker.advertise.get(name).and_then(|address| address.load_balancer_ip.as_ref()) else {
            continue;
        };
        let path = ["kafka", "brokers", id, "advertise", name, "loadBalancerIP"];
        if balancer.is_none() {
            let fix = "set `expose.loadBalancer` on the listener, or write the IP as `host`";
            context.error(findings, "bad-host", &path, format!("listener `{name}` has no load balancers"), fix);
        } else if !taken.insert(&ip.0) {
            let sentence = format!("another load balancer of this listener has {} too", ip.0);
            context.error(findings, "shared-address", &path, sentence, "give each an IP of its own");
        }
    }
}
