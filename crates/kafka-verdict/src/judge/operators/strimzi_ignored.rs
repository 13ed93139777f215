//! Resources and properties that Strimzi ignores or refuses.

use std::collections::HashSet;

use kube_verdict::pod::items;
use serde_json::Value;

use super::warns;
use crate::change::words::quoted;
use crate::dialect::strimzi;
use crate::dialect::strimzi::Config;
use crate::judge::network::bootstrap;
use crate::judge::{At, Fault};
use crate::platform::{Manifest, Platform, STRIMZI, cluster_of};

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
            bootstrap::of_strimzi(platform, *one),
            listener(*one),
            alias(*one),
        ];
        rules.into_iter().flatten()
    };
    ours.flat_map(judge).collect()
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

fn own<'o>(manifest: Manifest<'o>) -> Option<Fault<'o>> {
    let (_, value) = manifest;
    let config = value.pointer("/spec/kafka/config")?.as_object()?;
    let name = config.keys().find(|name| strimzi::ignores(Config::Kafka, name))?;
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
