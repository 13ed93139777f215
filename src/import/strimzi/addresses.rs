//! `configuration.brokers` of a listener: the address of each broker.

use crate::import::engine::{Hit, Writer, helm};
use crate::import::platform::{Conversion, expose};

/// An entry of `configuration.brokers`.
pub struct Address {
    pub old_id: u64,
    pub host: Option<String>,
    pub node_port: Option<u64>,
    pub source: Hit,
}

/// Returns the entries in the order of their ids. `to` is their place in the report.
pub fn read(c: &mut Conversion, configuration: &Hit, to: &str) -> Vec<Address> {
    let mut addresses = Vec::new();
    for source in c.list(configuration, "brokers") {
        let old_id = c.number(&source, "broker", to).unwrap_or_default();
        let node_port = c.number(&source, "nodePort", to);
        let names = ["advertisedHost", "host"].map(|key| c.text(&source, key, to));
        let dns = source.tree.get(&["annotations", expose::DNS_NAME]).and_then(helm::text);
        let dns = dns.map(|name| name.trim_end_matches('.').to_owned());
        addresses.push(Address { old_id, host: names.into_iter().flatten().chain(dns).next(), node_port, source });
    }
    addresses.sort_by_key(|address| address.old_id);
    addresses
}

/// True if there is one entry for each new broker, and each `passes`.
pub fn all_have(c: &Conversion, addresses: &[Address], passes: impl Fn(&Address) -> bool) -> bool {
    !addresses.is_empty() && addresses.len() as u64 == expose::brokers(c) && addresses.iter().all(passes)
}

/// Gives each new broker what its entry says beyond the host `pattern` of the listener. The new brokers may have other ids,
/// so they take the entries in order.
pub fn write(c: &mut Conversion, addresses: &[Address], listener: &str, way: &str, pattern: &str) {
    if !all_have(c, addresses, |_| true) {
        return;
    }
    for (address, id) in addresses.iter().zip(expose::broker_ids(c).into_iter().flatten()) {
        let (id, source) = (id.to_string(), &address.source);
        c.within(&["kafka", "brokers", &id, "advertise", listener], |c| {
            if let Some(host) = address.host.as_ref().filter(|host| **host != pattern.replace("{id}", &id)) {
                c.set(&["host"], host.as_str(), source.origin());
            }
            if let Some(port) = c.number(source, "advertisedPort", "port") {
                c.set(&["port"], port, source.part("advertisedPort").origin());
            }
            if way == "loadBalancer"
                && let Some(ip) = source.get("loadBalancerIP")
            {
                c.map(&ip, "loadBalancerIP", ip.value());
                c.note("the IPs of load balancers are those of the old platform: change them while both run");
            }
        });
    }
}
