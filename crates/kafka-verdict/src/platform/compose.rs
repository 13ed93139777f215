use std::collections::HashSet;

use kube_verdict::diff::Id;
use serde_json::{Map, Value, json};

/// A field of the pods. It is true if another service waits for the health of this one.
pub const AWAITED: &str = "isAwaited";

/// A field of the pods with the service as its file has it.
pub const SERVICE: &str = "composeService";

/// Returns the services of a Compose file as workloads of Kubernetes, so that everything else knows only one form.
pub fn workloads(document: &Value) -> Vec<(Id, Value)> {
    let services = document.get("services").and_then(Value::as_object).into_iter().flatten();
    let services: Vec<(&String, &Value)> = services.filter(|(_, service)| service.is_object()).collect();
    let needs = services.iter().filter_map(|(_, service)| service.get("depends_on")?.as_object()).flatten();
    let awaited = needs.filter(|(_, how)| how["condition"] == "service_healthy");
    let awaited: HashSet<&str> = awaited.map(|(name, _)| name.as_str()).collect();
    services
        .iter()
        .map(|(name, service)| (id(name), workload(name, service, awaited.contains(name.as_str()))))
        .collect()
}

fn id(name: &str) -> Id {
    // A Compose file has no kinds and no namespaces.
    Id { group: String::new(), kind: "Deployment".to_owned(), namespace: String::new(), name: name.to_owned() }
}

fn workload(name: &str, service: &Value, is_awaited: bool) -> Value {
    let (volumes, mounts) = mounts(service);
    let replicas = service.pointer("/deploy/replicas").or(service.get("scale")).and_then(Value::as_i64).unwrap_or(1);
    let memory = service.get("mem_limit").or(service.pointer("/deploy/resources/limits/memory"));
    let memory = memory.and_then(text).map(|memory| match memory.trim_end_matches(['b', 'B']) {
        // Compose counts `1g` as Kubernetes counts `1Gi`.
        bare if bare.ends_with(|c: char| c.is_ascii_alphabetic()) => bare.to_uppercase() + "i",
        bare => bare.to_owned(),
    });
    let limits = memory.map_or(json!({}), |memory| json!({ "memory": memory }));
    let mut container = json!({
        "name": name,
        "image": service.get("image").and_then(Value::as_str),
        "ports": ports(service),
        "env": variables(service),
        "volumeMounts": mounts,
        "resources": { "limits": limits },
    });
    if let Some(test) = service.pointer("/healthcheck/test") {
        let words = if test.is_array() { test.clone() } else { json!([test]) };
        container["readinessProbe"] = json!({ "exec": { "command": words } });
    }
    if ["env_file", "extends", "build"].iter().any(|key| service.get(key).is_some()) {
        container["envFrom"] = json!([{ "secretRef": { "name": "env_file" } }]);
    }
    for (from, to) in [("entrypoint", "command"), ("command", "args")] {
        let words = match service.get(from) {
            Some(Value::String(line)) => vec![Value::from(line.as_str())],
            Some(Value::Array(words)) => words.clone(),
            _ => continue,
        };
        container[to] = words.into();
    }
    // The network of the machine, or of another service.
    let mode = service.get("network_mode").and_then(Value::as_str).unwrap_or_default();
    let uses_host = mode == "host" || mode.contains(':');
    json!({
        "kind": "Deployment",
        "spec": { "replicas": replicas, "template": { "spec": {
            "hostNetwork": uses_host,
            (AWAITED): is_awaited,
            (SERVICE): service,
            "hostAliases": [{ "hostnames": names(service) }],
            "containers": [container],
            "volumes": volumes,
        } } }
    })
}

/// Returns the ports that a service publishes: `9092:9092`, or a map. There are none if one of them is not a plain number.
fn ports(service: &Value) -> Vec<Value> {
    let port = |one: &Value| {
        let pair = |host: &str, own: &str| {
            Some(json!({ "hostPort": host.parse::<u16>().ok()?, "containerPort": own.parse::<u16>().ok()? }))
        };
        let Some(line) = text(one) else { return pair(&text(one.get("published")?)?, &text(one.get("target")?)?) };
        let mut numbers = line.trim_end_matches("/tcp").rsplit(':');
        let own = numbers.next()?;
        pair(numbers.next()?, own)
    };
    let ports = service.get("ports").and_then(Value::as_array).into_iter().flatten();
    ports.map(port).collect::<Option<_>>().unwrap_or_default()
}

/// Returns the other names of a service.
fn names(service: &Value) -> Vec<String> {
    let own = ["container_name", "hostname"].iter().filter_map(|key| service.get(*key)?.as_str());
    let networks = service.get("networks").and_then(Value::as_object).into_iter().flatten();
    let aliases = networks.filter_map(|(_, network)| network.get("aliases")?.as_array()).flatten();
    own.chain(aliases.filter_map(Value::as_str)).map(str::to_owned).collect()
}

fn variables(service: &Value) -> Vec<Value> {
    let variable = |name: &str, value: Option<String>| {
        // Without a value, it has that of the shell.
        json!({ "name": name.trim(), "value": value.unwrap_or_else(|| format!("${{{name}?}}")) })
    };
    match service.get("environment") {
        Some(Value::Object(map)) => map.iter().map(|(name, value)| variable(name, text(value))).collect(),
        Some(Value::Array(list)) => {
            let pair = |line: &str| match line.split_once('=') {
                Some((name, value)) => variable(name, Some(value.to_owned())),
                None => variable(line, None),
            };
            list.iter().filter_map(Value::as_str).map(pair).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns a scalar as a container gets it.
fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        _ => None,
    }
}

/// Returns the volumes of a service and their mounts: `data:/var/lib/kafka/data:rw`, or a map with `source` and `target`.
fn mounts(service: &Value) -> (Vec<Value>, Vec<Value>) {
    let (mut volumes, mut mounts) = (Vec::new(), Vec::new());
    for (number, volume) in service.get("volumes").and_then(Value::as_array).into_iter().flatten().enumerate() {
        let (source, target) = match volume {
            Value::String(line) => {
                let mut parts = line.split(':');
                let first = parts.next().unwrap_or_default();
                parts.next().map_or((None, first), |target| (Some(first), target))
            }
            map => {
                let field = |name: &str| map.get(name).and_then(Value::as_str);
                (field("source"), field("target").unwrap_or_default())
            }
        };
        let name = format!("volume-{number}");
        let mut one = Map::from_iter([("name".to_owned(), name.clone().into())]);
        if let Some(source) = source {
            one.insert("persistentVolumeClaim".to_owned(), json!({ "claimName": source }));
        }
        volumes.push(one.into());
        let mut mount = json!({ "name": name, "mountPath": target });
        if let Some(path) = volume.pointer("/volume/subpath") {
            mount["subPath"] = path.clone();
        }
        mounts.push(mount);
    }
    (volumes, mounts)
}
