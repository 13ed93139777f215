//! Resources of Strimzi, and how they refer to each other.

use std::collections::HashSet;

use kube_verdict::pod::items;
use kube_verdict::source::Severity;
use serde_json::Value;

use super::quorum::even;
use super::{At, Fault, mistake};
use crate::change::words::quoted;
use crate::platform::image::{Image, version};
use crate::platform::{CONFLUENT, Manifest, Platform, STRIMZI, cluster_of, is_of_region, texts};

/// Properties that Strimzi sets itself, by the beginning of their names. It ignores those of users.
const OWN: [&str; 15] = [
    "advertised.",
    "authorizer.",
    "broker.",
    "controller.",
    "inter.broker.listener.name",
    "listener.",
    "listeners",
    "log.dir",
    "node.id",
    "process.roles",
    "sasl.",
    "security.",
    "ssl.",
    "super.user",
    "zookeeper.connect",
];

/// Properties with such a beginning that users may set.
const FREE: [&str; 12] = [
    "broker.heartbeat.interval.ms",
    "broker.session.timeout.ms",
    "controller.quorum.election.backoff.max.ms",
    "controller.quorum.election.timeout.ms",
    "controller.quorum.fetch.timeout.ms",
    "controller.socket.timeout.ms",
    "sasl.server.max.receive.size",
    "ssl.cipher.suites",
    "ssl.enabled.protocols",
    "ssl.protocol",
    "ssl.secure.random.implementation",
    "zookeeper.connection.timeout.ms",
];

/// Properties that users may set for a single listener.
const OF_LISTENERS: [&str; 3] = ["connections.max.reauth.ms", "max.connection.creation.rate", "max.connections"];

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let clusters = platform.objects.iter().filter(|(id, _)| id.group == STRIMZI && id.kind == "Kafka");
    let clusters: Vec<Manifest<'o>> = clusters.take(100).copied().collect();
    let ours = platform.objects.iter().filter(|(id, _)| id.group == STRIMZI);
    let judge = |one: &Manifest<'o>| {
        let rules = [
            own(*one),
            orphan(platform, &clusters, *one),
            connector(platform, *one),
            user(platform, *one),
            bootstrap(platform, *one),
            listener(*one),
            alias(*one),
        ];
        rules.into_iter().flatten()
    };
    ours.flat_map(judge)
        .chain(platform.objects.iter().flat_map(|one| [number(*one), zookeeper(*one)].into_iter().flatten()))
        .collect()
}

/// Strimzi refuses a cluster with such listeners.
fn listener<'o>(manifest: Manifest<'o>) -> Option<Fault<'o>> {
    let kafka = manifest.1.pointer("/spec/kafka")?;
    let mut ports = HashSet::new();
    let (port, sentence, fix) = items(kafka, "listeners").find_map(|one| {
        let port = one.get("port")?.as_i64()?;
        let kind = one.get("type").and_then(Value::as_str).unwrap_or_default();
        let has_tls = one.get("tls").and_then(Value::as_bool) == Some(true);
        if !ports.insert(port) {
            Some((port, "two listeners have this port".to_owned(), "give each listener its own port"))
        } else if port < 9092 {
            Some((port, "Strimzi needs the ports below 9092 itself".to_owned(), "take a port from 9092 on"))
        } else if ["ingress", "route"].contains(&kind) && !has_tls {
            Some((port, format!("a listener of type `{kind}` works only with TLS"), "set `tls: true`"))
        } else if one.pointer("/authentication/type").and_then(Value::as_str) == Some("tls") && !has_tls {
            Some((port, "clients can show a certificate only with TLS".to_owned(), "set `tls: true`"))
        } else {
            None
        }
    })?;
    let sentence = format!("Strimzi refuses the listener on port {port}: {sentence}");
    Some(warns(manifest, At::Pod("listeners"), "operator-listener", sentence, fix))
}

/// Kafka 4 has no ZooKeeper. Strimzi then takes the nodes from resources of their own.
fn zookeeper<'o>(manifest: Manifest<'o>) -> Option<Fault<'o>> {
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

/// The clusters between which MirrorMaker copies have names of their own.
fn alias<'o>(manifest: Manifest<'o>) -> Option<Fault<'o>> {
    let (id, value) = manifest;
    let spec = value.get("spec").filter(|_| id.kind == "KafkaMirrorMaker2")?;
    let text = |one: &'o Value, field: &str| one.get(field).and_then(Value::as_str);
    let known: Vec<&str> = items(spec, "clusters").filter_map(|one| text(one, "alias")).collect();
    let of_mirrors = items(spec, "mirrors").flat_map(|one| [text(one, "sourceCluster"), text(one, "targetCluster")]);
    let mut used = of_mirrors.chain([text(spec, "connectCluster")]).flatten().filter(|_| !known.is_empty());
    let wrong = used.find(|name| !known.contains(name))?;
    let sentence = format!("no cluster has the alias {}", quoted(wrong));
    let fix = format!("take one of {}, or add it to `spec.clusters`", known.join(", "));
    Some(warns(manifest, At::Pod("mirrors"), "operator-alias", sentence, fix))
}

/// Finds quorums with an even number of members.
fn number<'o>(manifest: Manifest<'o>) -> Option<Fault<'o>> {
    let (id, value) = manifest;
    let pointer = match (id.group.as_str(), id.kind.as_str()) {
        (STRIMZI, "Kafka") => "/spec/zookeeper/replicas",
        (CONFLUENT, "KRaftController" | "Zookeeper") if !is_of_region(value) => "/spec/replicas",
        _ => return None,
    };
    let (sentence, fix) = even(value.pointer(pointer)?.as_i64()?, "members")?;
    Some(warns(manifest, At::Pod("replicas"), "even-quorum", sentence, fix))
}

fn warns<'o>((id, _): Manifest<'o>, at: At, rule: &'static str, sentence: String, fix: impl Into<String>) -> Fault<'o> {
    Fault { id, program: None, at, mistake: mistake(Severity::Warning, rule, sentence, fix) }
}

fn own<'o>(manifest: Manifest<'o>) -> Option<Fault<'o>> {
    let (_, value) = manifest;
    let config = value.pointer("/spec/kafka/config")?.as_object()?;
    let is_free = |name: &str| {
        let of_listener = name.strip_prefix("listener.name.").and_then(|rest| rest.split_once('.'));
        FREE.contains(&name) || of_listener.is_some_and(|(_, rest)| OF_LISTENERS.contains(&rest))
    };
    let is_own = |name: &&String| OWN.iter().any(|own| name.starts_with(own)) && !is_free(name);
    let name = config.keys().find(is_own)?;
    let sentence = format!("{} has no effect: Strimzi sets it itself", quoted(name));
    let fix = match name.as_str() {
        name if name.starts_with("advertised.") || name.starts_with("listener") => "use `spec.kafka.listeners`",
        name if name.starts_with("authorizer.") || name.starts_with("super.") => "use `spec.kafka.authorization`",
        _ => "remove it",
    };
    Some(warns(manifest, At::Property(name.clone()), "operator-property", sentence, fix))
}

/// Strimzi finds the cluster of a resource by a label.
fn orphan<'o>(platform: &Platform<'o>, clusters: &[Manifest<'o>], manifest: Manifest<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "operator-label";
    const LABEL: &str = "strimzi.io/cluster";
    let (id, value) = manifest;
    if !["KafkaTopic", "KafkaUser", "KafkaNodePool", "KafkaConnector"].contains(&id.kind.as_str()) {
        return None;
    }
    let Some(cluster) = cluster_of(value) else {
        let sentence = format!("Strimzi ignores it, because it has no label `{LABEL}`");
        return Some(warns(
            manifest,
            At::Pod("metadata"),
            RULE,
            sentence,
            "add the label with the name of the cluster",
        ));
    };
    let near: Vec<&str> =
        clusters.iter().filter(|(one, _)| one.namespace == id.namespace).map(|(one, _)| one.name.as_str()).collect();
    // Other clusters may be in other files. One cluster beside its topics is a platform.
    let [only] = near[..] else { return None };
    let is_known =
        only == cluster || id.kind == "KafkaConnector" || platform.object("Kafka", cluster, &id.namespace).is_some();
    (!is_known).then(|| {
        let sentence = format!("no cluster is called {}", quoted(cluster));
        warns(manifest, At::Pod(LABEL), RULE, sentence, format!("write `{LABEL}: {only}`"))
    })
}

/// Connect takes connectors from resources only if it is told to.
fn connector<'o>(platform: &Platform<'o>, manifest: Manifest<'o>) -> Option<Fault<'o>> {
    const ANNOTATION: &str = "strimzi.io/use-connector-resources";
    let (id, value) = manifest;
    let name = cluster_of(value).filter(|_| id.kind == "KafkaConnector")?;
    let connect = platform.object("KafkaConnect", name, &id.namespace)?;
    let is_on =
        connect.get("metadata")?.get("annotations").and_then(|all| all.get(ANNOTATION)?.as_str()) == Some("true");
    (!is_on).then(|| {
        let sentence = format!("KafkaConnect {name} ignores resources with connectors");
        let fix = format!("add the annotation `{ANNOTATION}: \"true\"` to it");
        warns(manifest, At::Object, "connector-resources", sentence, fix)
    })
}

/// Follows a client to a listener of its cluster, by the name of the Service that Strimzi creates for it.
fn bootstrap<'o>(platform: &Platform<'o>, manifest: Manifest<'o>) -> Option<Fault<'o>> {
    const FIELD: &str = "bootstrapServers";
    let (id, value) = manifest;
    let spec = value.get("spec").filter(|_| ["KafkaConnect", "KafkaBridge"].contains(&id.kind.as_str()))?;
    let (host, port) = spec.get(FIELD)?.as_str()?.split(',').next()?.trim().rsplit_once(':')?;
    let mut labels = host.split('.');
    let cluster = labels.next()?.strip_suffix("-kafka-bootstrap")?;
    let kafka = platform.object("Kafka", cluster, labels.next().unwrap_or(&id.namespace))?;
    let listeners: Vec<&Value> = items(kafka.pointer("/spec/kafka")?, "listeners").collect();
    let is_inside = |one: &&&Value| one.get("type").and_then(Value::as_str) == Some("internal");
    let number = |one: &Value| one.get("port").map(Value::to_string).unwrap_or_default();
    let Some(listener) = listeners.iter().filter(is_inside).find(|one| number(one) == port) else {
        let ports: Vec<String> = listeners.iter().filter(is_inside).map(|one| number(one)).collect();
        let sentence = format!("cluster {cluster} has no internal listener on port {port}");
        let fix = format!("take port {}", ports.join(" or "));
        return (!ports.is_empty()).then(|| warns(manifest, At::Pod(FIELD), "bootstrap-address", sentence, fix));
    };
    let has_tls = listener.get("tls").and_then(Value::as_bool) == Some(true);
    let (sentence, fix) = match (has_tls, spec.get("tls").is_some()) {
        (true, false) => {
            let fix = format!(
                "add `tls: {{ trustedCertificates: [{{ secretName: {cluster}-cluster-ca-cert, pattern: \"*.crt\" }}] }}`"
            );
            (format!("the listener on port {port} uses TLS, and this client does not"), fix)
        }
        (false, true) => {
            (format!("this client uses TLS, and the listener on port {port} does not"), "remove `tls`".to_owned())
        }
        _ => return None,
    };
    Some(warns(manifest, At::Pod(FIELD), "bootstrap-protocol", sentence, fix))
}

/// Users need a listener with their kind of login, and rights need an authorizer.
fn user<'o>(platform: &Platform<'o>, manifest: Manifest<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "operator-user";
    let (id, value) = manifest;
    let cluster = cluster_of(value).filter(|_| id.kind == "KafkaUser")?;
    let kafka = platform.object("Kafka", cluster, &id.namespace)?.pointer("/spec/kafka")?;
    let text = |pointer: &str| value.pointer(pointer).and_then(Value::as_str);
    if text("/spec/authorization/type").is_some() && kafka.get("authorization").is_none() {
        let sentence = format!("cluster {cluster} has no authorization, so that Strimzi does not create the user");
        let fix = format!("add `authorization: {{ type: simple }}` to `spec.kafka` of {cluster}");
        return Some(warns(manifest, At::Pod("authorization"), RULE, sentence, fix));
    }
    let login = text("/spec/authentication/type")?;
    let login = if login == "tls-external" { "tls" } else { login };
    let mut taken = items(kafka, "listeners").filter_map(|one| one.pointer("/authentication/type")?.as_str());
    // Without rights, a client can also use TLS without its certificate.
    if login == "tls" && kafka.get("authorization").is_none() {
        return None;
    }
    // A listener of its own kind may take anything.
    let is_taken =
        taken.any(|one| one == login || one == "custom") || kafka.get("listeners").is_none_or(|one| !one.is_array());
    (!is_taken).then(|| {
        let sentence = format!("no listener of cluster {cluster} takes authentication of type {}", quoted(login));
        let fix = format!("add `authentication: {{ type: {login} }}` to a listener");
        warns(manifest, At::Pod("authentication"), RULE, sentence, fix)
    })
}
