//! Network policies and the networks of Compose, compared with the connections between servers.

use kube_verdict::pod::items;
use serde_json::Value;

use super::ports::is_in;
use super::urls;
use crate::judge::auth::listeners;
use crate::judge::pods::compose;
use crate::judge::pods::compose::service;
use crate::judge::pods::placement::selects;
use crate::judge::{At, Fault, found, warning, when};
use crate::platform::process::{Process, Program};
use crate::platform::{Manifest, Platform};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    found([when(process.is_in_compose(), || compose_networks(process, platform))])
}

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let policies =
        platform.objects.iter().filter(|(id, _)| id.kind == "NetworkPolicy" && id.group == "networking.k8s.io");
    let policies: Vec<Manifest<'o>> = policies.take(200).copied().collect();
    let clients = platform.processes.iter().take(100).filter(|one| one.is_in_cluster() && one.replicas > 0);
    let judge = |client: &Process<'o>| {
        connections(client, platform).into_iter().find_map(|(server, port)| {
            let closed =
                |field, own, other| closing(&policies, field, own, other, (server, port)).map(|id| (id, field));
            let found = closed("ingress", server, client).or_else(|| closed("egress", client, server));
            let Some((id, field)) = found else { return names(&policies, client) };
            let sentence = format!("no policy lets {} reach port {port} of {}", client.id.name, server.id.name);
            Some(warning(
                id,
                "blocked-port",
                At::Pod(field),
                sentence,
                format!("allow these pods and this port in `{field}`"),
            ))
        })
    };
    clients.filter(|_| !policies.is_empty()).filter_map(judge).collect()
}

/// Returns the servers to which a process connects, each with the port of its container.
fn connections<'p, 'o>(client: &'p Process<'o>, platform: &'p Platform<'o>) -> Vec<(&'p Process<'o>, i64)> {
    let lists = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect"];
    let urls = client.properties.keys().map(String::as_str).filter(|name| urls::addressed(name).is_some());
    let addresses = lists.into_iter().chain(urls).filter_map(|name| {
        let address = client.list(name).next()?.rsplit("//").next()?.rsplit('@').next()?.split('/').next()?;
        address.rsplit_once(':').map(|(host, port)| (host.to_owned(), port.to_owned()))
    });
    let resolve = |(host, port): (String, String)| {
        let server = *platform.behind(&host, client.namespace())?.first()?;
        Some((server, platform.target(&host, client.namespace(), &port, server).parse().ok()?))
    };
    let mut found: Vec<(&Process, i64)> = addresses.take(10).chain(client.bootstrap()).filter_map(resolve).collect();
    let among_themselves = match client.program {
        Program::ZooKeeper => vec![2888, 3888],
        Program::Kafka => {
            let names = [Some(listeners::of_brokers(client)), client.list("controller.listener.names").next()];
            client
                .ports()
                .filter(|port| client.listener_at(&port.to_string()).is_some_and(|own| names.contains(&Some(own))))
                .collect()
        }
        Program::Connect | Program::SchemaRegistry | Program::Ksql => client.own_ports().into_iter().take(1).collect(),
        _ => Vec::new(),
    };
    found.extend(among_themselves.into_iter().map(|port| (client, port)));
    found.retain(|(server, _)| server.is_in_cluster() && (server.id != client.id || client.replicas > 1));
    found
}

/// Returns the policies that limit one direction for the pods of a process.
fn limiting<'p, 'o>(policies: &'p [Manifest<'o>], field: &str, own: &Process) -> Vec<&'p Manifest<'o>> {
    let limits = |(id, policy): &&Manifest| {
        let spec = &policy["spec"];
        let has_direction = match spec["policyTypes"].as_array() {
            Some(types) => types.iter().filter_map(Value::as_str).any(|one| one.eq_ignore_ascii_case(field)),
            None => field == "ingress" || spec.get(field).is_some(),
        };
        has_direction
            && id.namespace == own.namespace()
            && (spec["podSelector"].is_null() || selects(&spec["podSelector"], own))
    };
    policies.iter().filter(limits).collect()
}

/// Returns a policy for `own` if none of them allows the connection with `other`.
fn closing<'o>(
    policies: &[Manifest<'o>],
    field: &str,
    own: &Process,
    other: &Process,
    (server, port): (&Process, i64),
) -> Option<&'o kube_verdict::diff::Id> {
    let is_peer = |peer: &Value| {
        let namespace = &peer["namespaceSelector"];
        let named = namespace["matchLabels"]["kubernetes.io/metadata.name"].as_str();
        let is_near = match named {
            _ if namespace.is_null() => own.namespace() == other.namespace(),
            Some(name) => name == other.namespace() || other.namespace().is_empty(),
            None => true,
        };
        peer.get("ipBlock").is_some() || is_near && peer.get("podSelector").is_none_or(|pods| selects(pods, other))
    };
    let allows = |rule: &Value| {
        any_or_none(rule, if field == "ingress" { "from" } else { "to" }, is_peer)
            && any_or_none(rule, "ports", |one| one["protocol"] != "UDP" && is_in(server, one, port))
    };
    let limiting = limiting(policies, field, own);
    let is_open = limiting.iter().any(|(_, policy)| items(&policy["spec"], field).any(allows));
    limiting.last().filter(|_| !is_open).map(|(id, _)| *id)
}

/// An empty list allows everything.
fn any_or_none(rule: &Value, field: &str, is_it: impl Fn(&Value) -> bool) -> bool {
    items(rule, field).next().is_none() || items(rule, field).any(is_it)
}

/// Finds pods that may not ask DNS for the names of their servers.
fn names<'o>(policies: &[Manifest<'o>], client: &Process) -> Option<Fault<'o>> {
    let is_outside = |peer: &Value| peer.get("namespaceSelector").or(peer.get("ipBlock")).is_some();
    let is_dns = |port: &Value| port["protocol"] == "UDP" && (is_in(client, port, 53) || is_in(client, port, 5353));
    let allows = |rule: &Value| any_or_none(rule, "to", is_outside) && any_or_none(rule, "ports", is_dns);
    let limiting = limiting(policies, "egress", client);
    let is_open = limiting.iter().any(|(_, policy)| items(&policy["spec"], "egress").any(allows));
    let (id, _) = limiting.last().filter(|_| !is_open)?;
    let sentence = format!("no policy lets {} ask DNS, so that it finds no other server", client.id.name);
    Some(warning(id, "blocked-port", At::Pod("egress"), sentence, "allow port 53 with UDP and TCP to `kube-system`"))
}

/// Containers find each other only in a network that both have.
fn compose_networks<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let networks = |one: &Process<'o>| {
        let own = compose::keys_or_items(&service(one)["networks"]);
        (one.knows_variables && service(one).get("network_mode").is_none())
            .then(|| if own.is_empty() { vec!["default"] } else { own })
    };
    let own = networks(process)?;
    let urls = process.properties.iter().filter(|(name, _)| urls::addressed(name).is_some());
    let hosts = urls.filter_map(|(_, url)| url.split("//").nth(1)?.split([':', '/']).next()).chain(process.quorum());
    let hosts = hosts.map(str::to_owned).chain(process.bootstrap().map(|(host, _)| host));
    let mut servers = hosts.filter_map(|host| platform.behind(&host, "")?.first().copied());
    let other =
        servers.find(|one| networks(one).is_some_and(|theirs| theirs.iter().all(|name| !own.contains(name))))?;
    let sentence = format!("it has no network in common with {}, and does not find it", other.id.name);
    Some(process.warns("blocked-port", At::Container("networks"), sentence, "add both to one network"))
}
