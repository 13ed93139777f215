//! Addresses of the components that a component connects to, in the same platform or outside of it.

use super::environment::in_force;
use super::part::Part;
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm};
use crate::import::platform::security::mechanism;

/// The prefixes of the client with which a component keeps its own state.
const MAIN_CLIENTS: [&str; 5] = ["", "kafkastore.", "client.", "ksql.streams.", "confluent.controlcenter.streams."];

fn client_property(part: &Part, name: &str) -> Option<String> {
    in_force(part, |property| property.strip_suffix(name).is_some_and(|prefix| MAIN_CLIENTS.contains(&prefix)))
}

/// Converts `bootstrapServers` of a Kafka client.
pub fn bootstrap(part: &mut Part, hit: &Hit) {
    let Some(text) = helm::text(&hit.tree) else { return part.wrong(hit, "a text") };
    let is_address =
        |name: &str| name.ends_with("bootstrap.servers") && part.chart.derived.iter().any(|row| row.key == name);
    if in_force(part, is_address).is_some_and(|other| other != text) {
        return part.tell(hit, Fate::ignored("a property overrides it"));
    }
    let addresses = Vec::from_iter(text.split(',').filter_map(|one| one.trim().rsplit("://").next())).join(",");
    elsewhere(part, hit, "cp-kafka", &["external", "kafka", "bootstrap"], addresses.clone());
    if part.draft.get(&["external", "kafka", "bootstrap"]).is_some_and(|taken| *taken == addresses) {
        let scheme = text.split_once("://").map(|(scheme, _)| scheme.to_owned());
        let protocol = client_property(part, "security.protocol").or(scheme).unwrap_or_default();
        secure(part, hit, &protocol.trim().to_uppercase());
    }
}

/// Sets TLS and SASL of the external Kafka. A component keeps the stores and the login in its own properties.
fn secure(part: &mut Part, hit: &Hit, protocol: &str) {
    if protocol.ends_with("SSL") {
        part.draft.set(&["external", "kafka", "tls"], serde_json::json!({}), hit.origin());
    }
    if !protocol.starts_with("SASL") || part.draft.item(&["external", "kafka", "authentication"]).is_some() {
        return;
    }
    let advice = match client_property(part, "sasl.mechanism").and_then(|name| mechanism(&name)) {
        Some(mechanism) => {
            let secret = format!("{}-kafka-login", part.release.name);
            let path = ["external", "kafka", "authentication", mechanism.key(), "secret"];
            part.draft.set(&path, secret.as_str(), hit.origin());
            format!(
                "put the JAAS line into the Secret `{secret}`, with the key `clients`: all clients without one of their own use it"
            )
        }
        None => "`sasl.mechanism` is neither PLAIN nor SCRAM; set external.kafka.authentication".to_owned(),
    };
    part.tell(&hit.implied("login"), Fate::Open(advice));
}

/// Converts `cp-schema-registry.url`.
pub fn schema_registry(part: &mut Part, hit: &Hit) {
    const PREFIXES: [&str; 4] = ["", "ksql.", "value.converter.", "confluent.controlcenter."];
    let is_url = |name: &str| name.strip_suffix("schema.registry.url").is_some_and(|prefix| PREFIXES.contains(&prefix));
    match in_force(part, is_url).filter(|url| url.starts_with("http") && Some(url) != hit.value().as_ref()) {
        None => url(part, hit, "cp-schema-registry", "schemaRegistry"),
        // The properties of converters stay as they are, so no other key sets the address.
        Some(url) if part.chart.section == "connect" => {
            part.tell(hit, Fate::ignored("a property overrides it"));
            elsewhere(
                part,
                &hit.implied("overridden"),
                "cp-schema-registry",
                &["external", "schemaRegistry", "url"],
                url,
            );
        }

        Some(_) => part.tell(hit, Fate::ignored("a property overrides it")),
    }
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
            let loss = if address.starts_with("https:") && !other.starts_with("https:") {
                ": this component would lose TLS"
            } else {
                ""
            };
            part.tell(hit, Fate::Open(format!("{} is {other}, and one for all{loss}", path.join("."))));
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
