//! How the resources of Confluent for Kubernetes refer to each other.

use serde_json::Value;

use super::{RULE, Wrong, wrong};
use crate::change::words::quoted;
use crate::judge::spelling::slip;
use crate::judge::{At, Fault, warning};
use crate::platform::{CONFLUENT, Manifest, Platform};

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let ours = platform.objects.iter().filter(|(id, _)| id.group == CONFLUENT);
    let servers: Vec<Manifest> =
        ours.clone().filter(|(_, one)| one["spec"].get("image").is_some()).take(200).copied().collect();
    let judge = |one: &Manifest<'o>| {
        let found = [
            reference(*one, &servers),
            brokers(*one, &servers),
            urls(*one, &servers),
            certificates(&one.1["spec"]),
            quorum(*one, &servers),
            plugin(*one, &servers),
        ];
        let id = one.0;
        found.into_iter().flatten().map(move |(field, sentence, fix)| warning(id, RULE, At::Pod(field), sentence, fix))
    };
    ours.flat_map(judge).collect()
}

/// Finds a name that is not that of the only such resource beside it.
fn reference((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    const REFERENCES: [(&str, &str, &str); 3] = [
        ("/spec/dependencies/kRaftController/clusterRef", "clusterRef", "KRaftController"),
        ("/spec/connectClusterRef", "connectClusterRef", "Connect"),
        ("/spec/kafkaClusterRef", "kafkaClusterRef", "Kafka"),
    ];
    REFERENCES.into_iter().find_map(|(pointer, field, kind)| {
        let reference = value.pointer(pointer)?;
        let (name, namespace) = (reference["name"].as_str()?, reference["namespace"].as_str().unwrap_or(&id.namespace));
        let near: Vec<_> = servers.iter().filter(|(one, _)| one.kind == kind && one.namespace == namespace).collect();
        let [(only, _)] = near[..] else { return None };
        wrong(field, format!("no {kind} is called {}", quoted(name)), format!("write `{}`", only.name))
            .filter(|_| only.name != name)
    })
}

/// Returns the resource of this kind behind a host, or the mistake in its name.
fn behind<'o>(host: &str, kind: &str, namespace: &str, servers: &[Manifest<'o>]) -> Option<Result<&'o Value, String>> {
    let mut labels = host.split('.');
    let (name, namespace) = (labels.next()?, labels.next().unwrap_or(namespace));
    let all = || servers.iter().filter(|(id, _)| id.kind == kind);
    if let Some((_, found)) = all().find(|(id, _)| id.name == name && id.namespace == namespace) {
        return Some(Ok(&found["spec"]));
    }
    let near = all().filter(|(id, _)| id.namespace == namespace).map(|(id, _)| id.name.as_str());
    slip(name, near).map(|near| Err(near.to_owned()))
}

/// Compares a client with the listener of the brokers that it names.
fn brokers((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    const FIELD: &str = "bootstrapEndpoint";
    let own = &value["spec"]["dependencies"]["kafka"];
    let (host, port) = own[FIELD].as_str()?.rsplit('/').next()?.rsplit_once(':')?;
    let kafka = match behind(host, "Kafka", &id.namespace, servers)? {
        Ok(kafka) => kafka,
        Err(near) => return wrong(FIELD, format!("no Kafka is called {}", quoted(host)), format!("write `{near}`")),
    };
    let listeners = &kafka["listeners"];
    let listener = match port {
        "9071" => &listeners["internal"],
        "9092" => &listeners["external"],
        _ if listeners.get("custom").is_some() || port == "9072" || port == "9073" => return None,
        _ => return wrong(FIELD, format!("the brokers have no listener on port {port}"), "take port 9071"),
    };
    let has_tls = |one: &Value| one["tls"]["enabled"] == true;
    if listener.get("tls").is_some() && has_tls(listener) != has_tls(own) {
        let fix = format!("set `tls.enabled` to {}", has_tls(listener));
        return wrong(FIELD, format!("only one of this client and the listener on port {port} uses TLS"), fix);
    }
    let wanted = listener["authentication"]["type"].as_str().filter(|kind| *kind != "mtls")?;
    let sentence = format!(
        "the listener on port {port} wants authentication of type {}, and this client has none",
        quoted(wanted)
    );
    let has_login = own.get("authentication").is_some()
        || value["spec"].get("configOverrides").or(value["spec"].get("authorization")).is_some();
    wrong(FIELD, sentence, "add `authentication` beside it").filter(|_| !has_login)
}

/// Follows the URL of Schema Registry.
fn urls((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    let (scheme, address) = value["spec"]["dependencies"]["schemaRegistry"]["url"].as_str()?.split_once("://")?;
    let (host, port) = address.trim_end_matches('/').rsplit_once(':')?;
    let registry = match behind(host, "SchemaRegistry", &id.namespace, servers)? {
        Ok(registry) => registry,
        Err(near) => {
            return wrong("url", format!("no SchemaRegistry is called {}", quoted(host)), format!("write `{near}`"));
        }
    };
    let own = if registry.get("tls").is_some() { "https" } else { "http" };
    let is_wrong = registry.get("listeners").is_none() && (own != scheme || port != "8081");
    wrong("url", format!("Schema Registry speaks {own} on port 8081"), format!("write `{own}://{host}:8081`"))
        .filter(|_| is_wrong)
}

fn certificates(spec: &Value) -> Option<Wrong> {
    let mut listeners = spec["listeners"].as_object()?.iter();
    listeners.find_map(|(name, one)| {
        let has_tls = one["tls"]["enabled"] == true;
        if one["authentication"]["type"] == "mtls" && !has_tls {
            return wrong(
                "listeners",
                format!("clients of listener {name} can show a certificate only with TLS"),
                "set `tls.enabled`",
            );
        }
        let has_none =
            has_tls && spec.get("tls").is_none() && one["tls"].as_object()?.len() == 1 && spec.get("image").is_some();
        wrong(
            "listeners",
            format!("listener {name} uses TLS, and has no certificate"),
            "set `spec.tls.secretRef` or `spec.tls.autoGeneratedCerts`",
        )
        .filter(|_| has_none)
    })
}

/// Brokers must speak the protocol of their controllers.
fn quorum((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    let needs = &value["spec"]["dependencies"];
    let (_, controller) = servers
        .iter()
        .find(|(one, _)| one.kind == "KRaftController" && one.namespace == id.namespace && id.kind == "Kafka")?;
    let own = needs.get("kRaftController")?;
    let listener = controller["spec"]["listeners"]
        .get("controller")
        .filter(|_| own["clusterRef"]["name"] == controller["metadata"]["name"])?;
    let differs = listener["tls"]["enabled"] == true && own["controllerListener"]["tls"]["enabled"] != true;
    wrong("kRaftController", "the controllers use TLS, and the brokers do not", "set `controllerListener.tls.enabled`")
        .filter(|_| differs)
}

/// Confluent's image of Connect has no connectors for other systems.
fn plugin((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    let name = value["spec"]["connectClusterRef"]["name"].as_str()?;
    let (_, worker) =
        servers.iter().find(|(one, _)| one.kind == "Connect" && one.name == name && one.namespace == id.namespace)?;
    let spec = &worker["spec"];
    let is_bare = spec["image"]["application"].as_str()?.starts_with("confluentinc/cp-server-connect:")
        && spec.get("build").or(spec.get("mountedVolumes")).is_none();
    let class = value["spec"]["class"]
        .as_str()
        .filter(|class| is_bare && class.contains('.') && !class.starts_with("org.apache.kafka."))?;
    wrong("class", format!("the image of {name} has no {}", quoted(class)), "add its plugin with `build`")
}
