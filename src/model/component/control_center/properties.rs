use super::monitoring::{ALERTMANAGER_PORT, PROMETHEUS_PORT};
use super::{COMPONENT, ControlCenter, PORT};
use crate::model::part::secret::SecretKey;
use crate::model::resolved::{Context, Ensemble, HttpSecurity, HttpServer, Kafka, Properties};

/// The prefix of the properties of its web interface.
pub const REST: &str = "confluent.controlcenter.rest.";

/// The prefix of the properties for Schema Registry.
const REGISTRY: &str = "confluent.controlcenter.schema.registry.";

/// Returns the properties for the other servers whose values are in Secrets. Control Center has no property for a login
/// at Connect or ksqlDB.
pub fn secrets(context: &Context) -> Vec<(String, SecretKey)> {
    let registry = context.facts.schema_registry.iter();
    let mut all: Vec<(String, SecretKey)> =
        registry.flat_map(|one| one.secrets(&format!("{REGISTRY}schema.registry."), REGISTRY)).collect();
    for (kind, servers) in [("connect", &context.facts.connect), ("ksql", &context.facts.ksql)] {
        for (name, server) in servers {
            let property = format!("confluent.controlcenter.{kind}.{name}.ssl.truststore.location");
            all.extend(server.truststore.clone().map(|at| (property, at)));
        }
    }
    all
}

/// Returns the URL at which a browser reaches a ksqlDB cluster of the platform.
fn exposed_ksql(context: &Context, name: &str, server: &HttpServer) -> Option<String> {
    let main = Some(&context.values.ksql).filter(|ksql| ksql.enabled)?;
    let (scheme, _) = server.url.split_once("://")?;
    let port = server.url.rsplit_once(':')?.1.parse().ok()?;
    main.clusters.get(name).unwrap_or(main).expose.url(scheme, port)
}

/// Returns `control-center.properties`.
pub fn server(context: &Context, own: &ControlCenter, kafka: &Kafka, next: bool) -> Properties {
    let mut properties = Properties::default();
    let prefix = "confluent.controlcenter";
    let http = HttpSecurity::new(&own.tls, &own.authentication);
    http.login_with(REST, &mut properties);
    properties.set("bootstrap.servers", &kafka.bootstrap);
    kafka.security.properties(COMPONENT.client_prefixes, &mut properties);
    if !next && let Some(Ensemble { connect, .. }) = &context.facts.ensemble {
        properties.set("zookeeper.connect", connect);
    }
    properties
        .set(&format!("{prefix}.data.dir"), "/var/lib/confluent-control-center/data")
        .set(&format!("{prefix}.rest.listeners"), format!("{}://0.0.0.0:{PORT}", http.scheme()))
        .set(&format!("{prefix}.internal.topics.replication"), kafka.replication())
        .set(&format!("{prefix}.command.topic.replication"), kafka.replication())
        .set("confluent.metrics.topic.replication", kafka.replication())
        .set("confluent.monitoring.interceptor.topic.replication", kafka.replication());
    if let Some(registry) = &context.facts.schema_registry {
        properties.set(&format!("{REGISTRY}url"), &registry.url);
        registry.properties(REGISTRY, &mut properties);
    }
    for (name, server) in &context.facts.connect {
        properties.set(&format!("{prefix}.connect.{name}.cluster"), &server.url);
    }
    for (name, server) in &context.facts.ksql {
        properties.set(&format!("{prefix}.ksql.{name}.url"), &server.url).set(
            &format!("{prefix}.ksql.{name}.advertised.url"),
            exposed_ksql(context, name, server).as_ref().unwrap_or(&server.url),
        );
    }
    if let Some(ingress) = own.expose.ingress.as_ref().filter(|ingress| !ingress.prefix().is_empty()) {
        properties.set(&format!("{prefix}.ui.basepath"), format!("{}/", ingress.prefix()));
    }
    if next {
        properties
            .set(&format!("{prefix}.prometheus.enable"), true)
            .set(&format!("{prefix}.prometheus.url"), format!("http://localhost:{PROMETHEUS_PORT}"))
            .set(&format!("{prefix}.prometheus.rules.file"), "/mnt/config/trigger_rules-generated.yml")
            .set(&format!("{prefix}.alertmanager.url"), format!("http://localhost:{ALERTMANAGER_PORT}"))
            .set(&format!("{prefix}.alertmanager.config.file"), "/mnt/config/alertmanager-generated.yml");
    }
    properties.overlay(&own.config);
    properties
}
