//! How clients outside the cluster, or on the machine of a Compose file, reach brokers.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use kube_verdict::pod::items;
use serde_json::Value;

use super::ports;
use super::ports::{numbers, spec};
use crate::change::words::quoted;
use crate::judge::{At, Fault, found, warning};
use crate::platform::listener::protocol;
use crate::platform::process::{Process, Program};
use crate::platform::{Manifest, Platform, is_local, pod_of, texts};

/// The ports that Kubernetes opens on its nodes, unless its administrator has chosen others.
const ON_NODES: RangeInclusive<i64> = 30_000..=32_767;

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    match process.program {
        Program::Kafka if process.is_in_cluster() => {
            found([node_port(process, platform), without_service(process, platform)])
        }
        Program::Kafka => found([published(process), unpublished(process)]),
        _ => Vec::new(),
    }
}

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let judge = |manifest: &Manifest<'o>| match manifest.0.kind.as_str() {
        "Service" => {
            let selected = platform.behind(&manifest.0.name, &manifest.0.namespace).unwrap_or_default();
            found([inside(platform, *manifest), annotation(platform, *manifest, &selected)])
        }
        "Ingress" => found([ingress(platform, *manifest)]),
        _ => Vec::new(),
    };
    platform.objects.iter().flat_map(judge).collect()
}

/// Finds Services for clients outside that lead to a listener for pods.
fn inside<'o>(platform: &Platform<'o>, (id, value): Manifest<'o>) -> Option<Fault<'o>> {
    let ports = || items(spec(value), "ports");
    let is_for_others = match spec(value).get("type")?.as_str()? {
        "LoadBalancer" => true,
        // Somebody who has chosen a number wants to use it.
        "NodePort" => ports().any(|port| port.get("nodePort").is_some()),
        _ => false,
    };
    let processes = platform.behind(&id.name, &id.namespace).filter(|_| is_for_others)?;
    let process = processes.first().filter(|_| processes.iter().all(|one| one.is_broker()))?;
    let listener = |port: &Value| {
        let target = platform.target(&id.name, &id.namespace, &port.get("port")?.to_string(), process);
        let mut bound = process.list("listeners").filter_map(|text| text.split_once("://"));
        bound.find(|(_, address)| address.rsplit(':').next() == Some(target.as_str())).map(|(name, _)| name)
    };
    let listeners: Vec<&str> = ports().filter_map(listener).collect();
    let told =
        process.advertised.iter().flat_map(|list| list.split(',')).filter_map(|text| text.trim().split_once("://"));
    let told: Vec<&str> = told.filter(|(name, _)| listeners.contains(name)).map(|(_, address)| address).collect();
    let leads_inside = |address: &&str| {
        let host = address.rsplit_once(':').map_or(*address, |(host, _)| host);
        is_inside(platform, &id.namespace, host)
    };
    let address = told.first().filter(|_| told.iter().all(leads_inside))?;
    let sentence = format!("clients outside are sent on to {}, which only pods find", quoted(address));
    let fix = "lead it to another listener, which advertises an address that these clients reach";
    Some(warning(id, "advertised-inside", At::Pod("type"), sentence, fix))
}

/// An Ingress understands HTTP, and brokers do not.
fn ingress<'o>(platform: &Platform<'o>, (id, value): Manifest<'o>) -> Option<Fault<'o>> {
    let annotations = value.pointer("/metadata/annotations").map(Value::to_string).unwrap_or_default();
    let rules = items(spec(value), "rules").filter_map(|rule| rule.get("http")).flat_map(|http| items(http, "paths"));
    let backends = rules.filter_map(|path| path.get("backend")).chain(spec(value).get("defaultBackend"));
    // The name of a Service, and the protocol of the listener behind it.
    let of_broker = |service: &'o Value| {
        let name = service.get("name").and_then(Value::as_str).unwrap_or_default();
        let object = platform.service(name, &id.namespace)?;
        let port = service.get("port").unwrap_or(&Value::Null);
        let wanted = port.get("number").or(port.get("name"));
        let mut ports = items(spec(object), "ports");
        let found = ports.find(|one| one.get("port") == wanted || one.get("name") == wanted);
        let number = found.and_then(|one| one.get("port")).map(Value::to_string).unwrap_or_default();
        let processes = platform.behind(name, &id.namespace).unwrap_or_default();
        processes.iter().filter(|process| process.program == Program::Kafka).find_map(|process| {
            let target = platform.target(name, &id.namespace, &number, process);
            process.ports().find(|port| port.to_string() == target)?;
            Some((name, process.listener_at(&target).map(|listener| protocol(process, listener))))
        })
    };
    let (name, speaks) = backends.filter_map(|backend| backend.get("service")).find_map(of_broker)?;
    // With TLS, some controllers pass connections on unread.
    (!annotations.contains("passthrough")).then(|| {
        let sentence = format!("an Ingress speaks HTTP, which the brokers behind {} do not understand", quoted(name));
        let fix = match speaks.is_some_and(|protocol| protocol.ends_with("SSL")) {
            true => "add your controller's annotation for TLS passthrough, such as `nginx.ingress.kubernetes.io/ssl-passthrough: \"true\"`",
            false => "use a Service of type LoadBalancer or NodePort for each broker",
        };
        warning(id, "ingress-to-broker", At::Pod("rules"), sentence, fix)
    })
}

/// True for a name that only pods can look up: `kafka-0.kafka` or `kafka.shop.svc`.
fn is_inside(platform: &Platform, namespace: &str, host: &str) -> bool {
    let labels: Vec<&str> = host.split('.').collect();
    let is_service = |name: &str| platform.service(name, namespace).is_some();
    match labels[..] {
        [name] => is_service(name),
        [_, service] => is_service(service),
        [_, service, third, ..] => labels.contains(&"svc") || third == namespace && is_service(service),
        [] => false,
    }
}

/// Compares the ports that brokers advertise on the nodes of Kubernetes with those that Services open there.
fn node_port<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const ADVERTISED: &str = "advertised.listeners";
    let uses_node = process.pod.get("hostNetwork").and_then(Value::as_bool) == Some(true)
        || items(process.container, "ports").any(|port| port.get("hostPort").is_some());
    let services = platform.services_of(&process.id.name, process.namespace()).iter();
    let ports = services.flat_map(|(_, value)| items(spec(value), "ports"));
    let open: BTreeSet<i64> = ports.filter_map(|port| port.get("nodePort")?.as_i64()).collect();
    let told = process.list(ADVERTISED).filter_map(|text| text.split_once("://")?.1.rsplit_once(':'));
    let wanted = told.flat_map(|(host, port)| {
        // Other hosts can be load balancers, which have other ports.
        let is_fixed = host.contains('.') && !host.contains(['{', '$']) && !is_local(host);
        let is_outside = is_fixed && !is_inside(platform, process.namespace(), host);
        let is_node = |port: &i64| host == "{hostIP}" || is_outside && ON_NODES.contains(port);
        let numbers = numbers(process, port);
        if is_node(&numbers.start) { numbers } else { 0..0 }
    });
    let port = wanted.filter(|_| !uses_node && !open.is_empty()).find(|port| !open.contains(port))?;
    let sentence = format!("clients are sent to port {port} of a node, which no Service opens");
    let known: Vec<String> = open.iter().take(5).map(i64::to_string).collect();
    let fix = format!("add a Service with `nodePort: {port}`; these are open: {}", known.join(", "));
    Some(process.harms("advertised-node-port", ADVERTISED, sentence, fix))
}

/// Follows a client on the machine of a Compose file from a published port to the address that the broker advertises there.
fn published<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const ADVERTISED: &str = "advertised.listeners";
    let pair = |port: &Value| port["hostPort"].as_i64().zip(port["containerPort"].as_i64());
    let ports: Vec<(i64, i64)> = items(process.container, "ports").take(100).filter_map(pair).collect();
    ports.iter().filter(|_| process.pod["hostNetwork"] != true).find_map(|(outer, inner)| {
        let listener = process.listener_at(&inner.to_string())?;
        let address = process.list(ADVERTISED).find_map(|text| text.strip_prefix(listener)?.strip_prefix("://"))?;
        let (_, told) = address.rsplit_once(':').filter(|(host, _)| is_local(host))?;
        let told = told.parse::<i64>().ok().filter(|told| !ports.contains(&(*told, *inner)))?;
        let sentence = format!(
            "clients that connect to port {outer} of the machine are sent on to port {told}, which does not lead here"
        );
        Some(process.harms(
            "advertised-node-port",
            ADVERTISED,
            sentence,
            format!("advertise `{listener}://localhost:{outer}`"),
        ))
    })
}

/// Finds brokers that were added without the Service that all others have.
fn without_service<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let services = platform.services_of(&process.id.name, process.namespace()).iter();
    let pods = services.filter_map(|(_, value)| pod_of(value));
    let known: BTreeSet<i64> = pods.map(|(_, number)| number).collect();
    let missing = process.ordinals().take(1000).find(|number| !known.contains(number))?;
    (known.len() > 1).then(|| {
        let pod = format!("{}-{missing}", process.id.name);
        let sentence = format!("{} other pods have a Service of their own, and {pod} has none", known.len());
        let fix = format!("add a Service that selects `statefulset.kubernetes.io/pod-name: {pod}`");
        process.warns("pod-without-service", At::Pod("replicas"), sentence, fix)
    })
}

/// Finds a listener for clients on the machine that they cannot reach, while they reach one for containers.
fn unpublished<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const ADVERTISED: &str = "advertised.listeners";
    let ports = ports::published_ports(process);
    let host_of = |listener: &str| {
        let address = process.list(ADVERTISED).find_map(|text| text.strip_prefix(listener)?.strip_prefix("://"))?;
        address.rsplit_once(':').map(|(host, _)| host)
    };
    let hosts = ports.iter().filter_map(|(_, inner)| host_of(process.listener_at(&inner.to_string())?));
    let hosts: Vec<&str> = hosts.collect();
    let is_inside = |host: &&str| *host == process.id.name;
    let host = hosts.first().filter(|_| hosts.iter().all(is_inside) && process.pod["hostNetwork"] != true)?;
    let is_for_machine = |port: &i64| process.listener_at(&port.to_string()).and_then(host_of).is_some_and(is_local);
    let port = process.ports().find(is_for_machine)?;
    let sentence =
        format!("clients on the machine are sent on to {}, and their own listener is not published", quoted(host));
    Some(process.harms("advertised-node-port", ADVERTISED, sentence, format!("publish port {port}")))
}

/// Finds an annotation for load balancers on a Service that is none, while the load balancers lack it.
fn annotation<'o>(platform: &Platform<'o>, (id, value): Manifest<'o>, selected: &[&Process]) -> Option<Fault<'o>> {
    let is_balancer = |service: &Value| service["spec"]["type"] == "LoadBalancer";
    let mut names = texts(value.pointer("/metadata/annotations")).map(|(name, _)| name);
    let name = names.find(|name| name.contains("load-balancer")).filter(|_| !is_balancer(value))?;
    // cpgen has this check for its values.
    let process = selected.first().filter(|one| !crate::dialect::cpgen::is_rendered(one))?;
    let others = platform.services_of(&process.id.name, process.namespace());
    let (other, _) =
        others.iter().find(|(_, one)| is_balancer(one) && one["metadata"]["annotations"].get(name).is_none())?;
    let sentence = format!("{} has no effect here, and the load balancer {} lacks it", quoted(name), other.name);
    let fix = "move it to the Services of type LoadBalancer";
    Some(warning(id, "misplaced-annotation", At::Pod("annotations"), sentence, fix))
}
