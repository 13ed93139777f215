//! Probes and health checks, by which Kubernetes and Compose decide if a server lives.

pub mod failing;
pub mod http;
pub mod programs;
pub mod timing;

use kube_verdict::pod::items;
use serde_json::Value;

use crate::change::words::quoted;
use crate::dialect::{cpgen, keys};
use crate::platform::process::Process;

pub const PROBES: [&str; 3] = ["startupProbe", "readinessProbe", "livenessProbe"];

/// Programs of Kafka that connect to a broker.
pub const TOOLS: [&str; 8] = [
    "kafka-topics",
    "kafka-broker-api-versions",
    "kafka-consumer-groups",
    "kafka-configs",
    "kafka-metadata-quorum",
    "kafka-cluster",
    "kafka-run-class",
    "zookeeper-shell",
];

/// Returns the number of the port that a probe asks, by `httpGet` or `tcpSocket`.
pub fn port(process: &Process, probe: &str, way: &str) -> Option<i64> {
    let port = process.container.get(probe)?.get(way)?.get("port")?;
    let is_it = |one: &&Value| one.get("name").and_then(Value::as_str) == port.as_str();
    port.as_i64().or_else(|| items(process.container, "ports").find(is_it)?.get("containerPort")?.as_i64())
}

/// Returns the command of a probe as one text.
pub fn command(process: &Process, probe: &str) -> Option<String> {
    let words = items(process.container.get(probe)?.get("exec")?, "command").filter_map(Value::as_str);
    Some(words.collect::<Vec<_>>().join(" "))
}

/// Returns the name of a field as its author knows it.
pub fn shown(process: &Process, field: &str) -> String {
    quoted(if field.ends_with("Probe") && !process.is_in_cluster() { "healthcheck" } else { field })
}

/// Returns the fix for a probe that lacks the login of its server.
fn without_login(process: &Process, probe: &str) -> String {
    cpgen::fix(process, "use `tcpSocket` with the same port", |section| {
        let handler = keys::key(process, &format!("probes.{}.handler", probe.trim_end_matches("Probe")));
        format!(
            "set `{section}.authentication: {{ secret: NAME }}` in place of the login in `config`; with a login of your own, \
             set `{handler}: {{ tcpSocket: {{ port: rest }} }}`"
        )
    })
}
