use kafka_verdict::dialect::cpgen as dialect;
use serde::Serialize;
use serde_json::{Value, json};

use super::ALLOWED_URLS;
use super::env_order::in_order_of_use;
use crate::model::part::logging::{Logging, RELOADED_LOG4J};
use crate::model::part::probe::Probe;
use crate::model::part::resources::HeapRule;
use crate::model::part::workload::Workload;

/// A port of the main container and of the Services in front of it.
#[derive(Clone, Debug, Serialize)]
pub struct NamedPort {
    /// Name, at most 15 characters.
    pub name: String,
    /// Number.
    pub port: u32,
}

/// The name of the port with the metrics.
pub const METRICS: &str = "metrics";

impl NamedPort {
    /// A port with a name.
    pub fn new(name: &str, port: u32) -> NamedPort {
        NamedPort { name: name.to_string(), port }
    }
}

/// The check of a probe.
#[derive(Clone, Debug)]
pub enum Handler {
    /// The port with this name accepts connections.
    Tcp(&'static str),
    /// The port with this number accepts connections.
    TcpPort(u32),
    /// `GET` of a path on the port with this name succeeds.
    Http(&'static str, &'static str),
    /// The same over TLS. Kubernetes does not check the certificate.
    Https(&'static str, &'static str),
    /// A script below `/etc/cpgen/live` exits with 0.
    Script(&'static str),
    /// No check.
    None,
}

/// Returns a probe with the settings of the values. Null if it is disabled.
pub fn probe(settings: &Probe, handler: &Handler) -> Value {
    let own = match handler {
        Handler::Tcp(port) => json!({ "tcpSocket": { "port": port } }),
        Handler::TcpPort(port) => json!({ "tcpSocket": { "port": port } }),
        Handler::Http(path, port) => json!({ "httpGet": { "path": path, "port": port } }),
        Handler::Https(path, port) => json!({ "httpGet": { "path": path, "port": port, "scheme": "HTTPS" } }),
        Handler::Script(file) => json!({ "exec": { "command": ["bash", format!("/etc/cpgen/live/{file}")] } }),
        Handler::None => Value::Null,
    };
    let chosen = settings.handler.clone().unwrap_or(own);
    let Value::Object(mut probe) = chosen else { return Value::Null };
    if !settings.enabled {
        return Value::Null;
    }
    if settings.initial_delay_seconds.0 > 0 {
        probe.insert("initialDelaySeconds".into(), settings.initial_delay_seconds.0.into());
    }
    probe.insert("periodSeconds".into(), settings.period_seconds.0.into());
    probe.insert("timeoutSeconds".into(), settings.timeout_seconds.0.into());
    probe.insert("failureThreshold".into(), settings.failure_threshold.0.into());
    Value::Object(probe)
}

/// The setup of a component's Java virtual machine.
#[derive(Clone, Copy, Debug)]
pub struct Java {
    /// Prefix of the environment variables of its start command: `KAFKA` in `KAFKA_HEAP_OPTS`.
    pub prefix: &'static str,
    /// The share of the memory limit that becomes heap.
    pub heap: HeapRule,
    /// True for Log4j 2, false for Log4j 1.
    pub log4j2: bool,
}

impl Java {
    pub(crate) fn options_variable(self) -> String {
        format!("{}_OPTS", self.prefix)
    }

    /// The file name of the logging configuration.
    pub fn log4j_file(self) -> &'static str {
        if self.log4j2 { "log4j2.properties" } else { "log4j.properties" }
    }

    /// Like [`Java::log4j`]. A change of it restarts no pod, unless the file is the user's or for Log4j 1.
    pub(crate) fn reloaded_log4j(self, logging: &Logging) -> String {
        let start = if self.log4j2 && logging.log4j.is_none() { RELOADED_LOG4J } else { "" };
        start.to_owned() + &self.log4j(logging)
    }

    /// The logging configuration.
    pub fn log4j(self, logging: &Logging) -> String {
        match &logging.log4j {
            Some(own) => own.clone(),
            None if self.log4j2 => logging.log4j2(),
            None => logging.log4j(),
        }
    }
}

/// Returns an environment variable with a value.
pub fn env(name: &str, value: impl ToString) -> Value {
    json!({ "name": name, "value": value.to_string() })
}

/// Returns an environment variable whose value is a field of the pod.
pub fn env_from_field(name: &str, path: &str) -> Value {
    json!({ "name": name, "valueFrom": { "fieldRef": { "fieldPath": path } } })
}

/// Returns the environment variables that every start script and its Java virtual machine read.
pub fn java_env(java: Java, workload: &Workload, is_server: bool) -> Vec<Value> {
    let words = workload.jvm_options.iter().flat_map(|option| option.0.split(' '));
    // Tools beside a server would clash on its ports, but they need the same token URLs.
    let (for_server, mut options): (Vec<&str>, Vec<&str>) =
        words.partition(|word| is_server && !word.starts_with(ALLOWED_URLS));
    options.insert(0, "-XX:+ExitOnOutOfMemoryError");
    let heap = java.heap.options(workload.heap.as_ref(), workload.resources.memory());
    let mut list = vec![env("LOG_DIR", "/tmp")];
    if !heap.is_empty() {
        // The start script gives it to the server. Tools that run beside it need little memory.
        list.push(env(dialect::HEAP_OPTIONS, heap));
    }
    list.push(env(&java.options_variable(), options.join(" ")));
    if !for_server.is_empty() {
        list.push(env(dialect::JVM_OPTIONS, for_server.join(" ")));
    }
    if workload.exporter.enabled {
        list.push(env("CPGEN_EXPORTER_PORT", workload.exporter.port.0));
    }
    list
}

/// Adds the user's variables to `list`. A variable with the same name is replaced in place.
pub fn with_user_env(mut list: Vec<Value>, workload: &Workload) -> Vec<Value> {
    let ours = list.len();
    for (name, variable) in &workload.env {
        let entry = match (&variable.value, &variable.value_from) {
            (Some(value), _) => env(name, value),
            (None, Some(source)) => json!({ "name": name, "valueFrom": source }),
            (None, None) => env(name, ""),
        };
        match list[..ours].iter_mut().find(|e| e["name"] == name.as_str()) {
            Some(replaced) => *replaced = entry,
            None => list.push(entry),
        }
    }
    in_order_of_use(list)
}
