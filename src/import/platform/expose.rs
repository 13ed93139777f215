//! Addresses for clients outside the cluster. The section is that of a listener.
//!
//! An annotation, a label or a class can be all that keeps a load balancer private. So a listener is exposed only if the
//! new objects can have every such [`Limits`] of the old ones.

use std::ops::Range;

use indexmap::IndexMap;
use serde_json::Value;

use super::Conversion;
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm};
use crate::values::Node;

const IN_USE: &str = "node ports and host names are those of the old platform: change them while both run";

/// Exposes a listener by node ports. `ports` are those of the brokers, if the source names them.
pub fn node_ports(c: &mut Conversion, hit: &Hit, ports: &[u64]) {
    match ports.first() {
        Some(first) => {
            c.set(&["expose", "nodePort", "first"], *first, hit.origin());
            c.note(IN_USE);
        }
        None => {
            // Each listener gets a range of its own.
            let listeners = c.draft.item(&["kafka", "listeners"]).map_or(0, |all| all.inside.entries.len());
            c.set(&["expose", "nodePort", "first"], 30090 + 400 * (listeners % 6), "Kubernetes chose the old ports");
        }
    }
    if ports.windows(2).any(|pair| pair[0] + 1 != pair[1]) {
        c.open(hit, "cpgen's node ports follow each other; check the firewall and the clients");
    }
}

/// Reports node ports without a host, if the source has advertised the public address of each node.
pub fn public_nodes(c: &mut Conversion, hit: &Hit) {
    let path = c.path("expose.nodePort.advertise.host");
    c.open(
        &hit.implied("address"),
        format!("brokers advertise the internal IP of their node instead of its public address; set {path}"),
    );
}

/// The settings of the old Services, Ingresses or Routes that may limit who reaches them.
#[derive(Default)]
pub struct Limits {
    /// Maps of annotations that all brokers have. Later ones win.
    pub annotations: Vec<Hit>,
    /// Further annotations, with one map for each broker.
    pub of_brokers: Vec<Hit>,
    /// Maps of annotations of the object for the first connection.
    pub of_bootstrap: Vec<Hit>,
    /// Settings that cpgen's `expose` cannot have.
    pub others: Vec<Hit>,
}

/// This annotation limits nothing. On a new Service, it would lead the clients of the old platform there.
pub const DNS_NAME: &str = "external-dns.alpha.kubernetes.io/hostname";

type Annotations = IndexMap<String, Hit>;

impl Limits {
    /// Returns the annotations that all brokers share, or the setting that the new objects would lack.
    fn shared(&self, c: &Conversion) -> Result<Annotations, Box<Hit>> {
        let maps = || self.annotations.iter().chain(&self.of_brokers).chain(&self.of_bootstrap);
        let is_map = |hit: &Hit| matches!(hit.tree.node, Node::Map(_) | Node::Null);
        if let Some(lost) = self.others.iter().chain(maps().filter(|map| !is_map(map))).next() {
            return Err(Box::new(lost.clone()));
        }
        let read = |maps: &[Hit]| -> Annotations {
            maps.iter().flat_map(Hit::entries).filter(|(name, _)| name != DNS_NAME).collect()
        };
        let (mut shared, individual) = (read(&self.annotations), read(&self.of_brokers));
        let has_all_brokers = self.of_brokers.len() as u64 >= brokers(c);
        for (name, annotation) in &individual {
            let has_it = |map: &Hit| {
                map.tree.get(&[name]).is_some_and(|value| helm::text(value) == helm::text(&annotation.tree))
            };
            if !has_all_brokers || !self.of_brokers.iter().all(has_it) {
                return Err(Box::new(annotation.clone()));
            }
        }
        shared.extend(individual);
        let of_bootstrap = read(&self.of_bootstrap);
        let unshared = of_bootstrap.iter().find(|(name, own)| shared.get(*name).map(Hit::value) != Some(own.value()));
        let is_unfit = |(name, annotation): &(&String, &Hit)| match &annotation.tree.node {
            Node::Scalar { text, .. } => matches!(c.objection(name, text), Some(Fate::Open(_))),
            _ => true,
        };
        match unshared.or(shared.iter().find(is_unfit)) {
            Some((_, lost)) => Err(Box::new(lost.clone())),
            None => Ok(shared),
        }
    }

    /// Copies the annotations to `expose.WAY`. False if the new objects would lack a limit, and must not be made: the report
    /// then says so at `hit`, the key that exposes the old ones.
    pub fn copy(&self, c: &mut Conversion, hit: &Hit, way: &str) -> bool {
        let shared = match self.shared(c) {
            Ok(shared) => shared,
            Err(lost) => {
                let advice = format!(
                    "{} may limit who can connect, and cannot be copied to all new objects, so this is not exposed yet. Set {} \
                     with the same limits",
                    lost.key,
                    c.path(&format!("expose.{way}"))
                );
                c.open(hit, advice);
                self.postpone(c);
                return false;
            }
        };
        for (name, annotation) in shared {
            c.set(&["expose", way, "annotations", &name], annotation.value().unwrap_or_default(), annotation.origin());
        }
        let path = c.path(&format!("expose.{way}.annotations"));
        for map in self.annotations.iter().chain(&self.of_brokers).chain(&self.of_bootstrap) {
            for (name, annotation) in map.entries() {
                match name.as_str() {
                    DNS_NAME => {
                        c.open(&annotation, format!("this name leads to the old platform; set a new one in {path}"))
                    }
                    _ => c.tell(&annotation, Fate::Mapped(path.clone())),
                }
            }
            c.done(map);
        }
        true
    }

    /// Reports the limits of something that is not exposed yet.
    fn postpone(&self, c: &mut Conversion) {
        let all = self.annotations.iter().chain(&self.of_brokers).chain(&self.of_bootstrap).chain(&self.others);
        for limit in all.filter(|limit| !helm::is_nothing(&limit.tree)) {
            c.open(
                limit,
                "it may limit who can connect: set it again in `expose` or with `patches` when you expose this",
            );
        }
    }
}

/// Returns the ids of the new brokers, with one range for each pool.
pub fn broker_ids(c: &Conversion) -> Vec<Range<u64>> {
    let Some(kafka) = c.draft.item(&["kafka"]) else { return Vec::new() };
    let pools = c.draft.item(&["kafka", "pools"]).into_iter().flat_map(|pools| pools.inside.entries.values());
    let has_brokers = |roles: &Value| roles.as_array().is_none_or(|roles| roles.contains(&"broker".into()));
    let sections =
        [kafka].into_iter().chain(pools).filter(|section| section.inside.get(&["roles"]).is_none_or(has_brokers));
    let ranges = sections.filter_map(|section| {
        let first = section.inside.get(&["nodeIds", "first"]).and_then(Value::as_u64).unwrap_or(0);
        Some(first..first.saturating_add(section.inside.get(&["replicas"])?.as_u64()?))
    });
    ranges.collect()
}

/// Returns the number of the new brokers.
pub fn brokers(c: &Conversion) -> u64 {
    broker_ids(c).iter().map(|ids| ids.end - ids.start).sum()
}

/// Exposes a listener by a host for each broker. `way` is `loadBalancer`, `ingress`, `route` or `clusterIP`. False if it is not exposed,
/// because there is no host or a limit would be lost.
pub fn hosts(c: &mut Conversion, hit: &Hit, way: &str, host: Option<String>, limits: &Limits) -> bool {
    let Some(host) = host else {
        let path = c.path(&format!("expose.{way}.host"));
        let advice = "so the listener is not exposed yet. Set";
        c.open(hit, format!("brokers need DNS names before they start, {advice} {path}, as in `b{{id}}.example.com`"));
        limits.postpone(c);
        return false;
    };
    let is_exposed = limits.copy(c, hit, way);
    if is_exposed {
        c.set(&["expose", way, "host"], host, hit.origin());
        c.note(IN_USE);
    }
    is_exposed
}

/// Returns the one name that fits the hosts of all brokers, with `{id}` for their ids.
pub fn pattern(hosts: &[(u64, String)]) -> Option<String> {
    let (id, first) = hosts.first().filter(|(_, host)| host.len() <= LONGEST_HOST)?;
    let id = id.to_string();
    let with_id = first.match_indices(&id).map(|(at, _)| format!("{}{{id}}{}", &first[..at], &first[at + id.len()..]));
    let fits = |pattern: &String| hosts.iter().all(|(id, host)| pattern.replace("{id}", &id.to_string()) == *host);
    let is_address = first.parse::<std::net::IpAddr>().is_ok();
    let same = (hosts.len() > 1 || is_address).then(|| first.clone());
    same.into_iter().chain(with_id.filter(|_| !is_address)).chain([first.clone()]).find(fits)
}

const LONGEST_HOST: usize = 253;
