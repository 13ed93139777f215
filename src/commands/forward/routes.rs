//! Which local port leads to which pod.

use std::collections::BTreeMap;

use kafka_verdict::dialect::cpgen::CLUSTER_LABEL;
use serde_json::Value;

use crate::manifest::json::text;
use crate::model::component::servers;
use crate::model::part::listener::FORWARD_ANNOTATION;
use crate::model::resolved::MAIN;
use crate::observe::pod;

/// What a local port is for. It outlasts pods.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Entrance {
    /// The port that a broker advertises.
    Broker(u16),
    /// An HTTP server by its name, with the port that it has in its pods.
    Http(String, u16),
}

/// A port of one pod. The uid tells it from a later pod with the same name.
#[derive(Clone, PartialEq)]
pub struct Destination {
    pub pod: String,
    uid: String,
    pub port: u16,
}

pub struct Route {
    /// What the user reads beside the local port.
    pub title: String,
    /// `None` while no pod can answer.
    pub destination: Option<Destination>,
}

pub fn of(mut pods: Vec<Value>) -> BTreeMap<Entrance, Route> {
    // An HTTP server keeps its oldest ready pod, because a consumer of REST Proxy exists in only one.
    pods.sort_by_cached_key(|pod| (!pod::is_ready(pod), text(pod, "/metadata/creationTimestamp").to_owned()));
    let mut routes = BTreeMap::new();
    for pod in pods.iter().filter(|pod| pod::is_server(pod)) {
        let listeners = pod["metadata"]["annotations"][FORWARD_ANNOTATION].as_str().unwrap_or_default().split(',');
        for (entrance, title, port) in listeners.filter_map(|listener| of_broker(pod, listener)).chain(of_server(pod)) {
            let destination =
                Destination { pod: pod::name(pod).to_owned(), uid: text(pod, "/metadata/uid").to_owned(), port };
            // A broker leads partitions before it is Ready, and while it stops.
            routes.entry(entrance).or_insert(Route { title, destination: pod::is_running(pod).then_some(destination) });
        }
    }
    routes
}

fn of_broker(pod: &Value, listener: &str) -> Option<(Entrance, String, u16)> {
    let [name, first, port] = listener.split(':').collect::<Vec<_>>()[..] else { return None };
    let ordinal: u16 = pod::name(pod).rsplit('-').next()?.parse().ok()?;
    let local_port = ordinal.checked_add(first.parse().ok()?)?;
    Some((Entrance::Broker(local_port), format!("{}, listener {name}", pod::name(pod)), port.parse().ok()?))
}

fn of_server(pod: &Value) -> Option<(Entrance, String, u16)> {
    let component = servers().find(|server| server.name == pod::component(pod))?.name;
    let port = pod::port(pod, "rest").or_else(|| pod::port(pod, "http"))?.try_into().ok()?;
    let name = match pod::label(pod, CLUSTER_LABEL) {
        "" | MAIN => component.to_owned(),
        cluster => format!("{component}-{cluster}"),
    };
    Some((Entrance::Http(name.clone(), port), name, port))
}
