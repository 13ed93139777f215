//! ZooKeeper, and the brokers of older versions that need it.

use std::collections::BTreeSet;

use crate::change::words::quoted;
use crate::judge::network::reach::lost;
use crate::judge::operators::warns;
use crate::judge::{At, Fault, found, is_unknown};
use crate::platform::image::{Image, names, tag, version};
use crate::platform::process::{Origin, Process, Program, Vendor};
use crate::platform::{CONFLUENT, Manifest, Platform, STRIMZI, texts};

const CONNECT: &str = "zookeeper.connect";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    match (process.program, process.origin) {
        (Program::Kafka, _) if !process.is_kraft() => found([
            form(process).or_else(|| path(process, platform)),
            address(process, platform),
            gone(process),
            newest_image(process),
        ]),
        (Program::ZooKeeper, Origin::Container) => {
            found([servers(process).or_else(|| ensemble(process, platform)).or_else(|| commands(process))])
        }
        (Program::ZooKeeper, Origin::File) => found([members(process)]),
        _ => Vec::new(),
    }
}

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    platform.objects.iter().filter_map(|manifest| gone_in_resource(*manifest)).collect()
}

/// Confluent's image passes on the settings that it knows, and the list of commands is not one of them.
fn commands<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const NAME: &str = "ZOOKEEPER_4LW_COMMANDS_WHITELIST";
    let list = process.variables.get(NAME).filter(|_| process.vendor == Vendor::Confluent)?;
    let sentence = format!("`{NAME}` has no effect in this image");
    let fix = format!("add `-Dzookeeper.4lw.commands.whitelist={list}` to `KAFKA_OPTS`");
    Some(process.warns("zookeeper-commands", At::Variable(NAME.to_owned()), sentence, fix))
}

/// ZooKeeper's client reads everything behind the first slash as one path.
fn form<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    if let Some((_, servers)) = process.get(CONNECT)?.split_once("://") {
        let sentence = format!("`{CONNECT}` is a list of servers, and not a URL");
        return Some(process.harms("zookeeper-path", CONNECT, sentence, format!("write {}", quoted(servers))));
    }
    let (_, path) = process.get(CONNECT)?.split_once('/')?;
    let (folder, _) = path.split_once(',')?;
    let sentence = format!("`{CONNECT}` names one server only: all behind the first `/` is a path");
    let fix = format!("write the path once, at the end: `zk-1:2181,zk-2:2181/{folder}`");
    Some(process.harms("zookeeper-path", CONNECT, sentence, fix))
}

/// Follows a broker to its ZooKeeper.
fn address<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "zookeeper-address";
    let servers = process.get(CONNECT)?.split('/').next()?.split(',').map(str::trim);
    for server in servers.filter(|server| !server.contains(['{', '$'])).take(100) {
        let (host, port) = server.rsplit_once(':').unwrap_or((server, "2181"));
        if let Some((sentence, near)) = lost(process, platform, host) {
            let fix = format!("write `{}:{port}`", near.as_deref().unwrap_or("zookeeper"));
            return Some(process.harms(RULE, CONNECT, sentence, fix));
        }
        let found = platform.behind(host, process.namespace()).unwrap_or_default();
        let Some(zookeeper) = found.into_iter().find(|one| one.program == Program::ZooKeeper) else { continue };
        let target = platform.target(host, process.namespace(), port, zookeeper);
        let own =
            ["client.port", "secure.client.port", "clientPort"].into_iter().filter_map(|name| zookeeper.get(name));
        let own: Vec<&str> = own.collect();
        if !own.is_empty() && !own.contains(&target.as_str()) {
            let sentence = format!("{} does not listen on port {target}", zookeeper.id.name);
            return Some(process.harms(RULE, CONNECT, sentence, format!("take port {}", own.join(" or "))));
        }
    }
    None
}

/// Compares the list of servers with the pods.
fn servers<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "zookeeper-servers";
    const ID: &str = "ZOOKEEPER_SERVER_ID";
    let warns = |name: &str, sentence, fix| Some(process.warns(RULE, At::Variable(name.to_owned()), sentence, fix));
    let id = process.variables.get(ID).and_then(|id| id.parse::<i64>().ok());
    if let Some(id) = id.filter(|_| process.replicas > 1) {
        let sentence = format!("all {} pods are server {id}, and find no majority", process.replicas);
        let fix = "derive it from the pod's name: `ZOOKEEPER_SERVER_ID=$((${HOSTNAME##*-} + 1))` in a start script";
        return warns(ID, sentence, fix.to_owned());
    }
    let list = process.variables.get("ZOOKEEPER_SERVERS").filter(|list| !list.contains(['{', '$']))?;
    let servers: Vec<&str> = list.split(';').map(str::trim).filter(|server| !server.is_empty()).collect();
    let count = servers.len() as i64;
    if let Some(id) = id.filter(|id| !(1..=count).contains(id)) {
        let sentence = format!("server {id} is not in the list, which counts from 1 to {count}");
        return warns(ID, sentence, "give the first server 1, the second one 2, and so on".to_owned());
    }
    let names: BTreeSet<&str> = servers.iter().filter_map(|server| server.split([':', '.']).next()).collect();
    let is_own = names.iter().all(|name| name.starts_with(&format!("{}-", process.id.name)));
    let is_wrong = is_own && process.id.kind == "StatefulSet" && count != process.replicas;
    let sentence = format!("`ZOOKEEPER_SERVERS` has {count} servers, and {} pods run", process.replicas);
    if is_wrong { warns("ZOOKEEPER_SERVERS", sentence, "name exactly the pods that run".to_owned()) } else { None }
}

/// Compares a server with the others in its list.
fn ensemble<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const LIST: &str = "ZOOKEEPER_SERVERS";
    const ID: &str = "ZOOKEEPER_SERVER_ID";
    let warns = |name: &str, sentence: String, fix: &str| {
        Some(process.warns("zookeeper-servers", At::Variable(name.to_owned()), sentence, fix))
    };
    let Some(list) = process.variables.get(LIST).filter(|_| process.vendor == Vendor::Confluent) else {
        let sentence = format!("without `{LIST}`, each of the {} pods is a ZooKeeper of its own", process.replicas);
        return warns(LIST, sentence, "list all servers").filter(|_| process.replicas > 1 && process.knows_variables);
    };
    if list.contains(',') || list.contains("server.1=") {
        return warns(
            LIST,
            "the image cannot read this list".to_owned(),
            "write `HOST:2888:3888`, with `;` between the servers",
        );
    }
    let id = process.variables.get(ID)?;
    if id == "{ordinal}" && process.ordinals().start == 0 {
        return warns(
            ID,
            "the first pod is server 0, and the list counts from 1".to_owned(),
            "add 1 to the number of the pod",
        );
    }
    let own = list.split(';').nth(id.parse::<usize>().ok()?.checked_sub(1)?)?.trim();
    let mut parts = own.split(':');
    let other = *platform.behind(parts.next()?, process.namespace())?.first()?;
    if other.id != process.id {
        return warns(
            ID,
            format!("server {id} of the list is {}, and not this one", other.id.name),
            "write its own place in the list",
        );
    }
    let ports: Vec<&str> = parts.take(2).chain(process.get("client.port")).collect();
    let is_taken = ports.iter().collect::<BTreeSet<_>>().len() < ports.len();
    warns(LIST, "the server needs three different ports".to_owned(), "take 2888 and 3888").filter(|_| is_taken)
}

/// Finds brokers at one ZooKeeper that count on each other, and have different paths in it.
fn path<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let split = |one: &Process| {
        one.get(CONNECT)
            .map(|text| text.split_once('/').unwrap_or((text, "")))
            .map(|(a, b)| (a.to_owned(), b.to_owned()))
    };
    let (servers, own) = split(process)?;
    let wanted = process.number("offsets.topic.replication.factor")?;
    platform.brokers(process).filter(|brokers| *brokers < wanted)?;
    let mut others = platform.processes.iter().take(1000).filter(|one| one.namespace() == process.namespace());
    let other = others.find(|one| split(one).is_some_and(|(same, path)| same == servers && path != own))?;
    let sentence =
        format!("{} has another path in the same ZooKeeper, and so belongs to another cluster", other.id.name);
    Some(process.harms("zookeeper-path", CONNECT, sentence, "give all brokers the same path"))
}

/// Judges the lines `server.N=HOST:PORT:PORT` in a file.
fn members<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let all = listed_members(process);
    let mut seen = BTreeSet::new();
    all.iter().filter(|(_, line)| !is_unknown(line) && !line.contains('[')).find_map(|(name, line)| {
        let parts: Vec<&str> = line.split(';').next()?.trim().split(':').collect();
        let sentence = match parts[..] {
            [_, first, second, ..]
                if first == second || process.get("clientPort").is_some_and(|port| [first, second].contains(&port)) =>
            {
                "the server needs three different ports"
            }
            [host, first, _, ..] if !seen.insert((host, first)) => "two servers have this address",
            [_, _, _, ..] => return None,
            _ => "the server needs a port for its leader and one for elections",
        };
        Some(process.harms("zookeeper-servers", name, sentence, "write `HOST:2888:3888`, with its own host"))
    })
}

/// Returns the lines `server.N=HOST:PORT:PORT` in a file.
pub fn listed_members<'p>(process: &'p Process) -> Vec<(&'p String, &'p String)> {
    let is_member = |name: &str| name.strip_prefix("server.").is_some_and(|id| id.parse::<u32>().is_ok());
    process.properties.iter().filter(|(name, _)| is_member(name)).take(100).collect()
}

/// Kafka 4 has no ZooKeeper.
fn gone<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_new = process.version().is_some_and(|version| version.major >= 4);
    let is_wrong = is_new && process.is_complete && !process.is_kraft() && process.get("zookeeper.connect").is_some();
    is_wrong.then(|| {
        let sentence = "this version of Kafka has no ZooKeeper, and `process.roles` is missing";
        let fix = "set `process.roles`, `node.id`, `controller.quorum.voters` and `controller.listener.names`, or stay below \
                   Kafka 4.0 (Confluent Platform 8.0)";
        process.stops("zookeeper-gone", "zookeeper.connect", sentence, fix)
    })
}

/// Finds brokers with ZooKeeper in an image without a version.
fn newest_image<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let image = process.reference();
    let is_newest = tag(image).is_none_or(|tag| tag == "latest") && !image.contains('@') && !is_unknown(image);
    let is_usual = process.knows_variables && process.runs_image() && names(image).1 != "cp-enterprise-kafka";
    (is_newest && is_usual && process.get("zookeeper.connect").is_some() && !process.is_kraft()).then(|| {
        let fix = "name a version below Kafka 4.0 (Confluent Platform 8.0), or use KRaft";
        process.warns(
            "zookeeper-gone",
            At::Container("image"),
            "the newest version of this image has no ZooKeeper",
            fix,
        )
    })
}

/// Kafka 4 has no ZooKeeper. Strimzi then takes the nodes from resources of their own.
fn gone_in_resource<'o>(manifest: Manifest<'o>) -> Option<Fault<'o>> {
    let (id, value) = manifest;
    let spec = value.get("spec").filter(|_| id.kind == "Kafka" && [STRIMZI, CONFLUENT].contains(&id.group.as_str()))?;
    if spec.pointer("/dependencies/zookeeper").is_some() {
        let image =
            Image::parse(spec.pointer("/image/application")?.as_str()?).filter(|image| image.kafka >= (4, 0))?;
        let sentence = format!("Confluent Platform {}.{} has no ZooKeeper", image.release.0, image.release.1);
        let fix = "take a version up to 7.9, or migrate to a `KRaftController` first";
        return Some(warns(manifest, At::Pod("zookeeper"), "zookeeper-gone", sentence, fix));
    }
    spec.get("zookeeper")?;
    let (major, minor) = version(spec.pointer("/kafka/version")?.as_str()?)?;
    let has_nodes = spec.pointer("/kafka/replicas").is_some();
    let annotations = value.pointer("/metadata/annotations");
    let has_pools = texts(annotations).any(|(name, _)| name == "strimzi.io/node-pools");
    (major >= 4 && has_nodes && !has_pools).then(|| {
        let sentence = format!("Kafka {major}.{minor} has no ZooKeeper, and Strimzi refuses this cluster");
        let fix = "remove `spec.zookeeper`, and describe the nodes in a `KafkaNodePool`";
        warns(manifest, At::Pod("zookeeper"), "zookeeper-gone", sentence, fix)
    })
}
