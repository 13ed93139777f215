//! What Strimzi needs of a cluster, of its pools, and of the resources that use it.

use std::collections::HashSet;

use kube_verdict::pod::items;
use serde_json::Value;

use super::addresses::slip;
use super::{At, Fault, warning};
use crate::change::words::quoted;
use crate::platform::image::version;
use crate::platform::{Manifest, Platform, STRIMZI, cluster_of};

pub const RULE: &str = "operator-resource";

/// The field, the sentence and the fix.
pub type Wrong = (&'static str, String, String);

pub fn wrong(field: &'static str, sentence: impl Into<String>, fix: impl Into<String>) -> Option<Wrong> {
    Some((field, sentence.into(), fix.into()))
}

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let ours = || platform.objects.iter().filter(|(id, _)| id.group == STRIMZI);
    let is_server = |(id, _): &&Manifest| ["Kafka", "KafkaNodePool", "KafkaConnect"].contains(&id.kind.as_str());
    let servers: Vec<Manifest> = ours().filter(is_server).take(200).copied().collect();
    let (mut faults, mut topics) = (Vec::new(), HashSet::new());
    for one @ (id, value) in ours() {
        let spec = &value["spec"];
        let found = match id.kind.as_str() {
            "Kafka" => vec![pools(*one, &servers), versions(&spec["kafka"]), listeners(&spec["kafka"]), features(spec)],
            "KafkaConnect" => vec![client(*one, &servers), worker(*one, &servers)],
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
        let found = found.into_iter().chain([storage(own), loggers(own), maps(own, &id.namespace, platform)]).flatten();
        faults.extend(found.map(|(field, sentence, fix)| warning(id, RULE, At::Pod(field), sentence, fix)));
        faults.extend(heaps(*one));
    }
    faults
}

fn of_kind<'p, 'o>(servers: &'p [Manifest<'o>], kind: &'p str) -> impl Iterator<Item = Manifest<'o>> + 'p {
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
    if let Some(class) = all().filter_map(|one| one["class"].as_str()).find(|class| super::volumes::is_network(class)) {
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

/// Finds a resource for which its cluster runs no operator.
fn served((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    let (pointer, field) = match id.kind.as_str() {
        "KafkaTopic" => ("/spec/entityOperator/topicOperator", "entityOperator.topicOperator"),
        "KafkaUser" => ("/spec/entityOperator/userOperator", "entityOperator.userOperator"),
        "KafkaRebalance" => ("/spec/cruiseControl", "cruiseControl"),
        "KafkaNodePool" => ("/spec", ""),
        _ => return None,
    };
    let name = cluster_of(value)?;
    let named: Vec<Manifest> = of_kind(servers, "Kafka").filter(|(other, _)| other.name == name).collect();
    let [(cluster, kafka)] = named[..] else { return None };
    let Some(operator) = kafka.pointer(pointer) else {
        // Without any, the operators may run by themselves.
        let has_others = kafka.pointer("/spec/entityOperator").is_some() || id.kind == "KafkaRebalance";
        let sentence = format!("nothing reads this resource, because cluster {name} has no `{field}`");
        return wrong("metadata", sentence, format!("add `{field}: {{}}` to its `spec`")).filter(|_| has_others);
    };
    let watched = operator["watchedNamespace"].as_str().unwrap_or(&cluster.namespace);
    let is_lost = watched != id.namespace && !watched.is_empty() && !id.namespace.is_empty();
    wrong("metadata", format!("cluster {name} reads such resources only in namespace {watched}"), "move it there")
        .filter(|_| is_lost)
}

/// Compares the address, the login and the certificates of a client with its cluster.
fn client((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    const FIELD: &str = "bootstrapServers";
    let spec = &value["spec"];
    let (address, port) = spec[FIELD].as_str()?.split(',').next()?.trim().rsplit_once(':')?;
    let (host, is_short) = address.split_once('.').map_or((address, true), |(host, _)| (host, false));
    let clusters = || of_kind(servers, "Kafka");
    let Some((cluster, kafka)) = clusters().find(|(one, _)| host.strip_suffix("-kafka-bootstrap") == Some(&one.name))
    else {
        let is_meant = |(one, _): &Manifest| {
            let own = [one.name.clone(), format!("{}-kafka", one.name), format!("{}-bootstrap", one.name)];
            let is_slip = host
                .strip_suffix("-kafka-bootstrap")
                .is_some_and(|name| name == "my-cluster" || slip(name, [&*one.name].into_iter()).is_some());
            is_short && own.iter().any(|name| name == host) || is_slip
        };
        let (meant, _) = clusters().find(is_meant)?;
        return wrong(
            FIELD,
            format!("Strimzi creates no Service {}", quoted(host)),
            format!("write `{}-kafka-bootstrap:{port}`", meant.name),
        );
    };
    let name = &cluster.name;
    if is_short
        && !id.namespace.is_empty()
        && !cluster.namespace.is_empty()
        && clusters().all(|(one, _)| one.namespace != id.namespace)
    {
        return wrong(
            FIELD,
            format!("cluster {name} is in namespace {}", cluster.namespace),
            format!("write `{host}.{}:{port}`", cluster.namespace),
        );
    }
    let listener = items(&kafka["spec"]["kafka"], "listeners").find(|one| port.parse().ok() == one["port"].as_i64())?;
    let [wanted, own] = [listener, spec].map(|one| one["authentication"]["type"].as_str().unwrap_or("none"));
    // A listener without authentication does not ask for the certificate of a client.
    let is_taken = wanted == own || (wanted, own) == ("none", "tls");
    if !is_taken && ![wanted, own].iter().any(|one| ["custom", "oauth"].contains(one)) {
        let sentence =
            format!("the listener on port {port} takes the authentication `{wanted}`, and this client has `{own}`");
        return wrong(FIELD, sentence, "write the `authentication` of the listener, or take another one");
    }
    let mut trusted = items(&spec["tls"], "trustedCertificates").map(|one| &one["secretName"]).peekable();
    let is_of_clients = trusted.peek().is_some() && trusted.all(|secret| *secret == format!("{name}-clients-ca-cert"));
    wrong(
        "trustedCertificates",
        "this CA signs the certificates of users, and not those of brokers",
        format!("write `{name}-cluster-ca-cert`"),
    )
    .filter(|_| is_of_clients)
}

fn worker((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    const OWN: [&str; 7] = ["bootstrap.servers", "listeners", "plugin.path", "rest.", "sasl.", "security.", "ssl."];
    const FREE: [&str; 4] =
        ["ssl.cipher.suites", "ssl.enabled.protocols", "ssl.endpoint.identification.algorithm", "ssl.protocol"];
    let mut names = value["spec"]["config"].as_object().into_iter().flatten().map(|(name, _)| name.as_str());
    if let Some(name) = names.find(|name| OWN.iter().any(|own| name.starts_with(own)) && !FREE.contains(name)) {
        return wrong(
            "config",
            format!("{} has no effect: Strimzi sets it itself", quoted(name)),
            "use the field of the resource for it",
        );
    }
    let is_usual = |one: &Value| one["spec"]["config"].get("group.id").or(one["spec"].get("groupId")).is_none();
    let is_twin = |(other, one): &Manifest| {
        other.name < id.name
            && other.namespace == id.namespace
            && one["spec"]["bootstrapServers"] == value["spec"]["bootstrapServers"]
            && is_usual(one)
    };
    let (other, _) = of_kind(servers, "KafkaConnect").find(is_twin).filter(|_| is_usual(value))?;
    wrong(
        "spec",
        format!("{} has Strimzi's usual group and topics too, so that both run the same connectors", other.name),
        "give each its own `group.id` and storage topics",
    )
}

fn connector((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    let name = cluster_of(value)?;
    let workers: Vec<Manifest> =
        of_kind(servers, "KafkaConnect").filter(|(one, _)| one.namespace == id.namespace).collect();
    let Some((_, worker)) = workers.iter().find(|(one, _)| one.name == name) else {
        let [(only, _)] = workers[..] else { return None };
        return wrong(
            "metadata",
            format!("no KafkaConnect is called {}", quoted(name)),
            format!("write `strimzi.io/cluster: {}`", only.name),
        );
    };
    let has_plugins = ["image", "build", "plugins"].iter().any(|field| worker["spec"].get(field).is_some())
        || worker["spec"]["template"].to_string().contains("plugin");
    let class = value["spec"]["class"].as_str().filter(|class| !has_plugins && !class.contains("Mirror"))?;
    wrong(
        "class",
        format!("the image of Strimzi has no {}", quoted(class)),
        format!("add its plugin to {name} with `build`, or name an `image`"),
    )
}

/// MirrorMaker writes with the producers of its workers.
fn mirror(spec: &Value) -> Option<Wrong> {
    let own = spec["connectCluster"].as_str()?;
    let address =
        |name: &str| items(spec, "clusters").find(|one| one["alias"] == name).map(|one| &one["bootstrapServers"]);
    let mut targets = items(spec, "mirrors").filter_map(|one| one["targetCluster"].as_str());
    // Two aliases can stand for one cluster.
    let target = targets.find(|target| address(target).zip(address(own)).is_some_and(|(one, other)| one != other))?;
    wrong(
        "connectCluster",
        format!("the copies for {} would be written to {}", quoted(target), quoted(own)),
        format!("write `connectCluster: {target}`"),
    )
}

/// Compares the connectors of a mirror with each other and with their target.
fn copies(spec: &Value, namespace: &str, platform: &Platform) -> Option<Wrong> {
    const POLICY: &str = "replication.policy.class";
    items(spec, "mirrors").take(100).find_map(|one| {
        if let Some(field) = ["topicsPattern", "groupsPattern"]
            .into_iter()
            .find(|field| one[field].as_str().is_some_and(|text| text.starts_with('*')))
        {
            return wrong(
                field,
                format!("`{field}` is a regular expression, in which `*` only repeats"),
                "write `.*` for any text",
            );
        }
        let configs = ["sourceConnector", "checkpointConnector", "heartbeatConnector"].map(|name| &one[name]["config"]);
        let keeps_names = |config: &Value| config[POLICY].as_str().is_some_and(|class| class.contains("Identity"));
        if one.get("checkpointConnector").is_some()
            && one.get("sourceConnector").is_some()
            && keeps_names(configs[0]) != keeps_names(configs[1])
        {
            return wrong(
                "checkpointConnector",
                "the offsets of groups are copied for topics with other names than the copies",
                format!("give both connectors the same `{POLICY}`"),
            );
        }
        let target =
            items(spec, "clusters").find(|cluster| cluster["alias"] == one["targetCluster"]).unwrap_or(&spec["target"]);
        let (host, _) = target["bootstrapServers"].as_str()?.split_once(':')?;
        let brokers = platform.brokers(platform.behind(host, namespace)?.first()?)?;
        let mut factors = configs.into_iter().chain([&target["config"]]).filter_map(Value::as_object).flatten();
        let (name, _) = factors.find(|(name, number)| {
            name.ends_with("replication.factor") && !name.starts_with("offset-syncs") && number.as_i64() > Some(brokers)
        })?;
        wrong(
            "mirrors",
            format!("{} needs more than the {brokers} brokers of the target", quoted(name)),
            format!("write {brokers}"),
        )
    })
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

/// Judges the heaps of the programs that are no process of the platform.
fn heaps<'o>((id, value): Manifest<'o>) -> Option<Fault<'o>> {
    let sections: &[&str] = match id.kind.as_str() {
        "Kafka" => &[
            "/spec/zookeeper",
            "/spec/cruiseControl",
            "/spec/entityOperator/topicOperator",
            "/spec/entityOperator/userOperator",
        ],
        "KafkaMirrorMaker2" | "KafkaBridge" => &["/spec"],
        _ => return None,
    };
    let mut sections = sections.iter().filter_map(|pointer| value.pointer(pointer));
    let (sentence, fix) =
        sections.find_map(|one| super::memory::of_section(&one["jvmOptions"], None, &one["resources"]))?;
    Some(warning(id, "heap-size", At::Pod("jvmOptions"), sentence, fix))
}
