//! What Strimzi needs of a cluster and of its pools.

use std::collections::HashSet;

use kube_verdict::pod::items;
use serde_json::Value;

use super::strimzi_clients::{client, connector, copies, mirror, nested_value, served, worker};
use super::{RULE, Wrong, wrong};
use crate::change::words::quoted;
use crate::judge::jvm::memory;
use crate::judge::storage::disks;
use crate::judge::{At, Fault, warning};
use crate::platform::image::version;
use crate::platform::{Manifest, Platform, STRIMZI, cluster_of};

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let ours = || platform.objects.iter().filter(|(id, _)| id.group == STRIMZI);
    let is_server = |(id, _): &&Manifest| ["Kafka", "KafkaNodePool", "KafkaConnect"].contains(&id.kind.as_str());
    let servers: Vec<Manifest> = ours().filter(is_server).take(200).copied().collect();
    let (mut faults, mut topics) = (Vec::new(), HashSet::new());
    for one @ (id, value) in ours() {
        let spec = &value["spec"];
        let found = match id.kind.as_str() {
            "Kafka" => vec![pools(*one, &servers), versions(&spec["kafka"]), listeners(&spec["kafka"]), features(spec)],
            "KafkaConnect" => vec![client(*one, &servers), worker(spec)],
            "KafkaBridge" => vec![client(*one, &servers)],
            "KafkaConnector" => vec![connector(*one, &servers)],
            "KafkaMirrorMaker2" => vec![mirror(spec), copies(spec, &id.namespace, platform)],
            "KafkaTopic" => {
                let name = spec["topicName"].as_str().unwrap_or(&id.name);
                let is_new = topics.insert((&id.namespace, cluster_of(value), name));
                let twice = wrong("topicName", format!("another resource describes {} too", quoted(name)), "keep one");
                vec![served(*one, &servers), twice.filter(|_| !is_new)]
            }
            _ => vec![served(*one, &servers)],
        };
        let own = spec.get("kafka").unwrap_or(spec);
        let found = found
            .into_iter()
            .chain([nested_value(&id.kind, spec), storage(own), loggers(own), maps(own, &id.namespace, platform)])
            .flatten();
        faults.extend(found.map(|(field, sentence, fix)| warning(id, RULE, At::Pod(field), sentence, fix)));
        faults.extend(memory::of_strimzi_sections(*one));
    }
    faults
}

pub fn of_kind<'p, 'o>(servers: &'p [Manifest<'o>], kind: &'p str) -> impl Iterator<Item = Manifest<'o>> + 'p {
    servers.iter().copied().filter(move |(id, _)| id.kind == kind)
}

fn pools((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    let is_own = |(other, pool): &Manifest| other.namespace == id.namespace && cluster_of(pool) == Some(&id.name);
    let pools: Vec<&Value> = of_kind(servers, "KafkaNodePool").filter(is_own).map(|(_, pool)| &pool["spec"]).collect();
    let with = |role: &'static str| {
        pools.iter().filter(move |pool| pool["replicas"] != 0 && items(pool, "roles").any(|own| own == role))
    };
    let (spec, annotations) = (&value["spec"], &value["metadata"]["annotations"]);
    pools.first()?;
    let has_zookeeper = spec.get("zookeeper").is_some();
    let roles = if has_zookeeper { &["broker"][..] } else { &["broker", "controller"] };
    if let Some(role) = roles.iter().find(|role| with(role).next().is_none()) {
        return wrong("metadata", format!("no pool of this cluster has nodes with the role `{role}`"), "add one");
    }
    // Strimzi 0.48 needs no annotations, and has only Kafka 4.
    let is_old = spec["kafka"]["version"].as_str().and_then(version).is_some_and(|own| own < (4, 0));
    let needed = if has_zookeeper { &["node-pools"][..] } else { &["node-pools", "kraft"] };
    if let Some(name) = needed.iter().find(|name| is_old && annotations[format!("strimzi.io/{name}")] != "enabled") {
        let fix = format!("add the annotation `strimzi.io/{name}: enabled`");
        return wrong("metadata", "the Strimzi for this version of Kafka does not use the pools as they are", fix);
    }
    let is_lost = |pool: &&&Value| {
        let storage = &pool["storage"];
        items(storage, "volumes").chain([storage]).any(|volume| volume["type"] == "ephemeral")
    };
    let is_mixed = with("controller").all(|pool| is_lost(&pool)) && with("broker").all(|pool| !is_lost(&pool));
    let sentence = "the brokers keep their data, and the controllers lose the metadata for it with their pods";
    wrong("metadata", sentence, "give the controllers a `persistent-claim`").filter(|_| is_mixed && !has_zookeeper)
}

fn versions(kafka: &Value) -> Option<Wrong> {
    let of = |value: &Value| version(&value.as_str().map_or_else(|| value.to_string(), str::to_owned));
    let (major, minor) = of(&kafka["version"])?;
    let others = [
        ("metadataVersion", &kafka["metadataVersion"]),
        ("inter.broker.protocol.version", &kafka["config"]["inter.broker.protocol.version"]),
    ];
    let (field, _) = others.into_iter().find(|(_, value)| of(value) > Some((major, minor)))?;
    wrong(
        field,
        format!("`{field}` is newer than Kafka {major}.{minor}"),
        format!("write {major}.{minor}, and raise it after the upgrade"),
    )
}

fn listeners(kafka: &Value) -> Option<Wrong> {
    let (mut names, mut ports) = (HashSet::new(), HashSet::new());
    items(kafka, "listeners").find_map(|one| {
        let (name, own) = (one["name"].as_str()?, &one["configuration"]);
        let addresses = || items(own, "brokers").chain(own.get("bootstrap"));
        let mut node_ports = addresses().filter_map(|address| address["nodePort"].as_i64());
        let has_hosts = own["bootstrap"].get("host").is_some()
            && own.get("hostTemplate").or(own["brokers"][0].get("host")).is_some();
        let (why, fix) = if name.len() > 11 || !name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit()) {
            ("its name is not allowed", "use at most 11 small letters and digits")
        } else if !names.insert(name) {
            ("another one has this name", "give each its own")
        } else if one["port"] == 9404 || one["port"] == 9999 {
            ("its port is that of the metrics or of JMX", "take another port")
        } else if one["type"] == "ingress" && !has_hosts {
            ("an Ingress needs host names", "set them in `configuration`, for `bootstrap` and each broker")
        } else if node_ports.any(|port| !(30_000..=32_767).contains(&port) || !ports.insert(port)) {
            ("a node port is taken or out of range", "give each Service its own from 30000 to 32767")
        } else {
            return None;
        };
        wrong("listeners", format!("Strimzi cannot create listener {}: {why}", quoted(name)), fix)
    })
}

/// Finds settings that need another field of the cluster.
fn features(spec: &Value) -> Option<Wrong> {
    let kafka = &spec["kafka"];
    let selects = kafka["config"]["replica.selector.class"].as_str().is_some_and(|class| class.contains("RackAware"));
    if selects && kafka.get("rack").is_none() {
        let sentence = "consumers read from replicas in their own rack, and the brokers have no rack";
        return wrong("replica.selector.class", sentence, "add `rack: { topologyKey: topology.kubernetes.io/zone }`");
    }
    let has_login = items(kafka, "listeners").any(|one| one.get("authentication").is_some());
    let names_everybody = kafka["authorization"].to_string().contains("ANONYMOUS")
        || kafka["config"].get("allow.everyone.if.no.acl.found").is_some();
    if kafka["authorization"]["type"] == "simple" && kafka["listeners"].is_array() && !has_login && !names_everybody {
        return wrong(
            "authorization",
            "no listener asks for authentication, so that the authorizer refuses all clients",
            "add `authentication` to a listener",
        );
    }
    let most = kafka["template"]["podDisruptionBudget"]["maxUnavailable"].as_i64().filter(|most| *most > 1)?;
    wrong(
        "maxUnavailable",
        format!("{most} nodes may go at once, with a majority or the in-sync replicas of some partitions"),
        "write 1",
    )
}

fn storage(spec: &Value) -> Option<Wrong> {
    let (mut ids, volumes) = (HashSet::new(), || items(&spec["storage"], "volumes"));
    if let Some(id) = volumes().filter_map(|one| one["id"].as_i64()).find(|id| !ids.insert(*id)) {
        return wrong("volumes", format!("two volumes have the id {id}"), "give each its own");
    }
    let all = || volumes().chain(spec.get("storage"));
    if let Some(class) = all().filter_map(|one| one["class"].as_str()).find(|class| disks::is_network(class)) {
        let sentence = format!(
            "storage class {} is a network file system, on which Kafka stops when it deletes old data",
            quoted(class)
        );
        return wrong("class", sentence, "take a class with disks of their own");
    }
    // Clusters for trials have no limits.
    let is_serious = spec["replicas"].as_i64() > Some(2) && spec["resources"].get("limits").is_some();
    if is_serious && all().any(|one| one["type"] == "ephemeral") {
        return wrong("storage", "each update of the pods loses a copy of all data", "take a `persistent-claim`");
    }
    let has_several = volumes().filter(|one| one["kraftMetadata"] == "shared").count() > 1;
    wrong("volumes", "only one volume can keep the metadata", "keep `kraftMetadata` for one").filter(|_| has_several)
}

/// Kafka 4 has Log4j 2, with other names for the levels.
fn loggers(spec: &Value) -> Option<Wrong> {
    spec["version"].as_str().and_then(version).filter(|own| *own >= (4, 0))?;
    let mut names = spec["logging"]["loggers"].as_object()?.keys();
    let name = names.find(|name| name.starts_with("log4j.") || name.ends_with(".root.logger.level"))?;
    wrong(
        "loggers",
        format!("{} has no effect with the Log4j 2 of Kafka 4", quoted(name)),
        "write `rootLogger.level`, or `logger.NAME.name` and `logger.NAME.level`",
    )
}

/// Follows the settings for metrics and logs into their ConfigMaps.
fn maps(spec: &Value, namespace: &str, platform: &Platform) -> Option<Wrong> {
    ["metricsConfig", "logging"].into_iter().find_map(|field| {
        let reference = &spec[field]["valueFrom"]["configMapKeyRef"];
        let (name, key) = (reference["name"].as_str()?, reference["key"].as_str()?);
        let data = platform.object("ConfigMap", name, namespace)?.get("data")?;
        wrong(field, format!("ConfigMap {name} has no key {}", quoted(key)), "add the key, or take another")
            .filter(|_| data.get(key).is_none())
    })
}
