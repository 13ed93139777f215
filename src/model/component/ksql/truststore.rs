//! The trust store of ksqlDB's HTTPS listener. All clients inside ksqlDB inherit its `ssl.truststore.*` properties.

use super::COMPONENT;
use super::properties::REGISTRY;
use crate::model::part::workload::Workload;
use crate::model::resolved::{Context, Files, HttpServer, Kafka};

/// Adds the script that prepares the trust store, and the prefixes of the TLS clients that keep Java's default CAs. A trust
/// store that the user configures stays as it is.
pub fn add(context: &Context, workload: &Workload, kafka: &Kafka, config: &mut Files) {
    let is_configured = |prefix: &str| {
        ["location", "password", "type"].iter().any(|name| workload.sets(&format!("{prefix}ssl.truststore.{name}")))
    };
    if is_configured("") {
        return;
    }
    let has_no_ca = |server: &HttpServer| server.url.starts_with("https:") && server.truststore.is_none();
    let mut prefixes: Vec<&str> = Vec::new();
    if kafka.security.tls.as_ref().is_some_and(|tls| tls.trust.is_none()) {
        prefixes.extend(COMPONENT.client_prefixes);
    }
    if context.facts.schema_registry.as_ref().is_some_and(has_no_ca) {
        prefixes.push(REGISTRY);
    }
    if context.facts.connect.first().is_some_and(|(_, server)| has_no_ca(server)) {
        prefixes.push("ksql.connect.");
    }
    let lines = prefixes.into_iter().filter(|prefix| !is_configured(prefix)).map(|prefix| format!("{prefix}\n"));
    config.file("truststore.sh", "ksql/truststore.sh").text("default-ca-clients", lines.collect());
}
