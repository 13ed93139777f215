//! The addresses at which clients reach Connect, ksqlDB, REST Proxy and Schema Registry, and at which they first ask for
//! brokers.

use std::collections::{BTreeSet, HashMap};

use kube_verdict::diff::{Object, Risk, Stake};
use kube_verdict::pod::{items, pod_template};
use serde_json::Value;

use super::Pair;
use super::words::quoted;
use crate::platform::has_address;
use crate::platform::listener::Listener;
use crate::platform::process::{Process, Program};

/// A namespace, and a label by which a Service selects its pods.
type Label<'o> = (&'o str, &'o str, &'o str);

const POD_NAME: &str = "statefulset.kubernetes.io/pod-name";

/// The Services and Ingresses of one side.
#[derive(Default)]
pub struct Exposed<'o> {
    /// The Services by the first label that they select.
    services: HashMap<Label<'o>, Vec<&'o Object>>,
    /// The hosts of Ingresses with their paths, by the namespace and name of the Service that they lead to.
    hosts: HashMap<(&'o str, &'o str), Vec<String>>,
}

impl<'o> Exposed<'o> {
    pub fn add(&mut self, object: &'o Object) {
        let namespace = object.id.namespace.as_str();
        match object.id.kind.as_str() {
            "Service" => {
                if let Some((key, value)) = selector(object).next() {
                    self.services.entry((namespace, key, value)).or_default().push(object);
                }
            }
            "Ingress" => {
                let rules = object.stored.get("spec").into_iter().flat_map(|spec| items(spec, "rules"));
                for rule in rules {
                    let host = rule.get("host").and_then(Value::as_str).unwrap_or("*");
                    let paths = rule.get("http").into_iter().flat_map(|http| items(http, "paths"));
                    for path in paths {
                        let Some(service) = path["backend"]["service"]["name"].as_str() else { continue };
                        // Only the plain beginning of a pattern is a part of the address.
                        let prefix = path["path"].as_str().and_then(|path| path.split(['(', '*', '.', '?']).next());
                        let address = format!("{host}{}", prefix.unwrap_or_default().trim_end_matches('/'));
                        self.hosts.entry((namespace, service)).or_default().push(address);
                    }
                }
            }
            _ => {}
        }
    }

    /// Returns the addresses of a process, as people call them. With `of_single_pods`, also those that lead to only one of its pods.
    fn addresses(&self, process: &Process, of_single_pods: bool) -> BTreeSet<String> {
        let namespace = process.namespace();
        let labels = pod_template(process.value).and_then(|pod| pod.pointer("/metadata/labels")?.as_object());
        let pairs = labels.into_iter().flatten().filter_map(|(key, value)| Some((key.as_str(), value.as_str()?)));
        let services = pairs.flat_map(|(key, value)| self.services.get(&(namespace, key, value)).into_iter().flatten());
        let is_selected = |service: &&&Object| {
            let mut shared = selector(service).filter(|(key, _)| !of_single_pods || *key != POD_NAME);
            shared.all(|(key, value)| labels.and_then(|all| all.get(key)?.as_str()) == Some(value))
        };
        let mut addresses = BTreeSet::new();
        for service in services.filter(is_selected) {
            let name = service.id.name.as_str();
            let hosts = self.hosts.get(&(namespace, name)).into_iter().flatten();
            addresses.extend(hosts.map(|host| format!("host {}", quoted(host))));
            match service.stored.pointer("/spec/type").and_then(Value::as_str) {
                Some("LoadBalancer") => drop(addresses.insert(format!("the load balancer {}", quoted(name)))),
                Some("NodePort") => {
                    let ports = service.stored.get("spec").into_iter().flat_map(|spec| items(spec, "ports"));
                    let ports = ports.filter_map(|port| port.get("nodePort")?.as_i64());
                    addresses.extend(ports.map(|port| format!("node port {port}")));
                }
                _ if has_address(&service.stored) => {
                    let ports = service.stored.get("spec").into_iter().flat_map(|spec| items(spec, "ports"));
                    let ports = ports.filter_map(|port| port.get("port")?.as_i64());
                    addresses.extend(ports.map(|port| format!("port {port} of Service {}", quoted(name))));
                }
                _ => {}
            }
        }
        addresses
    }
}

fn selector(service: &Object) -> impl Iterator<Item = (&str, &str)> {
    let labels = service.stored.pointer("/spec/selector").and_then(Value::as_object);
    labels.into_iter().flatten().filter_map(|(key, value)| Some((key.as_str(), value.as_str()?)))
}

pub fn risks(pair: &Pair) -> Vec<Risk> {
    let Pair { old, new, before, after } = pair;
    // ksqlDB with a file of queries takes no requests. A change to such a file is a risk of its own.
    let is_headless = [old, new].iter().any(|server| server.get("ksql.queries.file").is_some());
    // Ports move with their listeners, and `clients` judges these.
    let has_moved = old.program == Program::Kafka && Listener::all(old) != Listener::all(new);
    if is_headless || old.program == Program::ZooKeeper || old.is_controller() && !old.is_broker() || has_moved {
        return Vec::new();
    }
    let kept = after.exposed.addresses(new, true);
    let gone: Vec<String> = before.exposed.addresses(old, false).difference(&kept).cloned().collect();
    let risk = || {
        let verb = if gone.len() == 1 { "does not lead" } else { "do not lead" };
        let sentence =
            format!("{} {verb} to {} any more, and clients there cannot connect", gone.join(" and "), old.title());
        let instead = "keep the old address beside the new one until all clients have moved";
        new.risk(Stake::Service, "client-address", sentence, instead)
    };
    (!gone.is_empty()).then(risk).into_iter().collect()
}
