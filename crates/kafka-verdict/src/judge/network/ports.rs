//! The ports of a process.

use std::ops::Range;

use kube_verdict::pod::items;
use serde_json::Value;

use crate::platform::process::{Process, Program};

/// The usual ports of the servers. A container that declares one of them means its server, and not an agent.
const USUAL: [i64; 6] = [8081, 8082, 8083, 8088, 9092, 2181];

pub fn spec(object: &Value) -> &Value {
    object.get("spec").unwrap_or(&Value::Null)
}

/// The port of a container with this name.
pub fn named(process: &Process, name: &str) -> Option<i64> {
    let mut ports = items(process.pod, "containers").flat_map(|container| items(container, "ports"));
    ports.find(|port| port.get("name").and_then(Value::as_str) == Some(name))?.get("containerPort")?.as_i64()
}

/// The numbers that a port has in the pods of a process: one for `9092`, and one for each pod for `{31090+ordinal}`.
pub fn numbers(process: &Process, port: &str) -> Range<i64> {
    let count = if port.ends_with("+ordinal}") { process.replicas.min(1000) } else { 1 };
    match port.trim_start_matches('{').trim_end_matches("+ordinal}").parse::<i64>() {
        Ok(first) => first..first.saturating_add(count),
        Err(_) => 0..0,
    }
}

/// True if something in the pod may listen on a port.
pub fn is_open(process: &Process, port: i64) -> bool {
    let text = port.to_string();
    // A client names the ports of its servers too.
    let is_of_others = |name: &str| {
        let name = name.to_lowercase().replace('_', ".");
        process.program != Program::Kafka
            && ["bootstrap.servers", "schema.registry.url"].iter().any(|end| name.ends_with(end))
    };
    let mut settings = process.variables.iter().chain(&process.properties);
    let mut declared = items(process.pod, "containers").flat_map(|container| items(container, "ports"));
    !process.is_complete
        || items(process.pod, "containers").count() > 1
        || process.own_ports().is_empty()
        || process.own_ports().contains(&port)
        // The server for administrators of ZooKeeper, its quorum, and the REST interface in Confluent's brokers.
        || process.program == Program::ZooKeeper && [8080, 2888, 3888].contains(&port)
        || process.program == Program::Kafka && port == 8090 && !process.is_community()
        || process.list("listeners").any(|own| numbers(process, own.rsplit(':').next().unwrap_or(own)).contains(&port))
        || declared.any(|one| one["containerPort"] == port) && !USUAL.contains(&port)
        || settings.any(|(name, value)| value.contains(&text) && !is_of_others(name))
}

/// True if a port of a network policy includes this number.
pub fn is_in(process: &Process, port: &Value, wanted: i64) -> bool {
    let first = match port.get("port") {
        None => return true,
        Some(Value::String(name)) => named(process, name),
        Some(number) => number.as_i64(),
    };
    let last = port.get("endPort").and_then(Value::as_i64).or(first);
    first.zip(last).is_none_or(|(first, last)| (first..=last).contains(&wanted))
}

/// Returns the published ports: that of the machine, and that of the container.
pub fn published_ports(process: &Process) -> Vec<(i64, i64)> {
    let ports = items(process.container, "ports").take(100);
    ports.filter_map(|port| port["hostPort"].as_i64().zip(port["containerPort"].as_i64())).collect()
}
