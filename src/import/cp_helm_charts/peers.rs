//! Addresses of the components that a component connects to, in the same platform or outside of it.

use super::part::Part;
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm};

/// Converts `bootstrapServers` of a Kafka client.
pub fn bootstrap(part: &mut Part, hit: &Hit) {
    let Some(text) = helm::text(&hit.tree) else { return part.wrong(hit, "a text") };
    let parts = |one: &str| match one.trim().split_once("://") {
        Some((protocol, address)) => (protocol.to_string(), address.to_string()),
        None => ("PLAINTEXT".to_string(), one.trim().to_string()),
    };
    let (protocols, addresses): (Vec<String>, Vec<String>) = text.split(',').map(parts).unzip();
    let is_elsewhere = !part.release.has("cp-kafka");
    let starts = |start: &str| protocols.iter().any(|protocol| protocol.starts_with(start));
    if is_elsewhere && starts("SASL") {
        let why = "the mechanism and the credentials stand elsewhere; set external.kafka with tls and authentication";
        return part.tell(hit, Fate::Open(why.into()));
    }
    if is_elsewhere && starts("SSL") {
        part.draft.set(&["external", "kafka", "tls"], serde_json::json!({}), hit.origin());
    }
    elsewhere(part, hit, "cp-kafka", &["external", "kafka", "bootstrap"], addresses.join(","));
}

/// Converts `cp-schema-registry.url`.
pub fn schema_registry(part: &mut Part, hit: &Hit) {
    url(part, hit, "cp-schema-registry", "schemaRegistry");
}

/// Converts `cp-kafka-connect.url`.
pub fn connect(part: &mut Part, hit: &Hit) {
    url(part, hit, "cp-kafka-connect", "connect");
}

/// Converts `cp-ksql-server.url`.
pub fn ksql(part: &mut Part, hit: &Hit) {
    url(part, hit, "cp-ksql-server", "ksql");
}

fn url(part: &mut Part, hit: &Hit, chart: &str, key: &str) {
    let Some(mut text) = helm::text(&hit.tree) else { return part.wrong(hit, "a text") };
    if !text.contains("://") {
        text = format!("http://{text}");
    }
    elsewhere(part, hit, chart, &["external", key, "url"], text);
}

/// Sets the address of a component outside of this platform. If the platform has this component, all others use it.
fn elsewhere(part: &mut Part, hit: &Hit, chart: &str, path: &[&str], address: String) {
    if part.release.has(chart) {
        let fate = if part.release.is_own(&address) {
            Fate::Default("it is the platform's own".into())
        } else {
            Fate::Open(format!("the platform has a {chart} of its own, which all its components use"))
        };
        return part.tell(hit, fate);
    }
    let there = part.draft.get(path).and_then(|value| value.as_str()).map(str::to_string);
    match there {
        Some(other) if other != address => {
            part.tell(hit, Fate::Open(format!("{} is {other}, and one for all", path.join("."))));
        }
        _ => {
            part.draft.set(path, address, hit.origin());
            part.tell(hit, Fate::Mapped(path.join(".")));
        }
    }
}

/// Converts `zookeeper.connect`, or `cp-zookeeper.url` of the brokers.
pub fn zookeeper(part: &mut Part, hit: &Hit) {
    let Some(text) = helm::text(&hit.tree) else { return part.wrong(hit, "a text") };
    if part.release.has("cp-zookeeper") {
        let own = part.release.is_own(&text) && !text.contains('/');
        let fate = if own {
            Fate::Default("it is the platform's own".into())
        } else {
            Fate::Open("brokers use the platform's own ensemble, at its root".into())
        };
        return part.tell(hit, fate);
    }
    part.draft.set(&["external", "zookeeper", "connect"], text, hit.origin());
    part.tell(hit, Fate::Mapped("external.zookeeper.connect".into()));
}

/// Reports a key of `external` that only load balancers have in cpgen.
pub fn of_balancer(part: &mut Part, hit: &Hit) {
    let fate = match part.text("external.type").as_deref() {
        Some("NodePort") => Fate::Dropped("it has no effect for clients that use the port of a node".into()),
        _ => Fate::Mapped(part.path("expose")),
    };
    part.tell(hit, fate);
}

/// Converts `external` of a component that the chart exposes.
pub fn external(part: &mut Part) {
    let Some(hit) = part.get("external.enabled").filter(|hit| helm::truth(&hit.tree) == Some(true)) else { return };
    let kind = part.text("external.type").unwrap_or_else(|| "LoadBalancer".into());
    let (key, port) = match kind.as_str() {
        "NodePort" => ("nodePort", None),
        "LoadBalancer" => ("loadBalancer", part.get("external.port")),
        _ => {
            return part
                .tell(&hit.implied("type"), Fate::ignored("a Service of this type is not reachable from outside"));
        }
    };
    part.set(&["expose", key], serde_json::json!({}), hit.origin());
    if let Some((hit, port)) = port.and_then(|hit| Some((hit.clone(), helm::whole(&hit.tree)?))) {
        part.set(&["expose", key, "port"], port, hit.origin());
    }
    if let Some(hit) = part.get("external.annotations") {
        part.set(&["expose", key, "annotations"], helm::json(&hit.tree), hit.origin());
    }
    if key == "loadBalancer"
        && let Some(hit) = part.get("external.loadBalancerSourceRanges")
    {
        part.set(&["expose", key, "sourceRanges"], helm::json(&hit.tree), hit.origin());
    }
}
