//! Schema Registry.

use kafka_verdict::property::Server;
use kube_verdict::source::Findings;

use super::derived::{RestServer, SCHEMAS_TOPIC, refuse_state};
use super::{Component, License};
use crate::model::Values;
use crate::model::part::expose::Expose;
use crate::model::part::format::Replicas;
use crate::model::part::http::{HttpLogins, HttpTls};
use crate::model::part::interface::Interface;
use crate::model::part::resources::Resources;
use crate::model::part::settings::component;
use crate::model::part::workload::Workload;
use crate::model::resolved::{Context, Files, HttpSecurity, Instance, Kafka, Properties, reloads_users};

component! {
    /// Schema Registry.
    SchemaRegistry from Workload {
        replicas: Replicas(2),
        resources: Resources::of("250m", "1Gi"),
        ..Workload::default()
    },
    /// TLS of the REST interface. Unset: plain HTTP.
    tls: Option<HttpTls> = None,
    /// Users of the REST interface. Unset: everybody who can connect may use it.
    authentication: Option<HttpLogins> = None,
    /// How clients outside the cluster reach Schema Registry: `nodePort`, `loadBalancer` or `ingress`. Empty: only pods
    /// in the cluster can connect.
    expose: Expose = Expose::default(),
}

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "schema-registry",
    key: "schemaRegistry",
    title: "Schema Registry",
    server: Some(Server::SchemaRegistry),
    client_prefixes: &["kafkastore."],
    has_clusters: false,
    clients: &[],
    license: License::Enterprise,
    chart_name: "cp-schema-registry",
    chart_ports: &[("rest", "schema-registry")],
    shared_templates: "configmap configmap-agent configmap-exporter configmap-live deployment ingress networkpolicy \
                       configmap-startup poddisruptionbudget service service-external service-headless serviceaccount",
    interfaces: Some(interfaces),
    resolve,
};

/// Returns its HTTP interface, if it is enabled.
fn interfaces(values: &Values) -> Vec<Interface<'_>> {
    let own = &values.schema_registry;
    let reloads = reloads_users(own.version.as_ref().unwrap_or(&values.platform.version));
    let interface = Interface::new(COMPONENT.key, None, &own.tls, reloads).with_logins(&own.authentication);
    own.enabled.then_some(interface).into_iter().collect()
}

/// The REST port.
pub const PORT: u32 = 8081;

const GROUP: &str = "schema.registry.group.id";
const TOPIC: &str = "kafkastore.topic";

const DERIVED: &[(&str, &str)] = &[
    ("listeners", "nothing: it listens on 8081, with HTTPS if `tls` is set"),
    ("host.name", "nothing: it is the pod's address"),
    ("kafkastore.bootstrap.servers", "kafka or external.kafka.bootstrap"),
    ("kafkastore.connection.url", "kafka or external.kafka.bootstrap"),
];

/// Returns the topic with the schemas.
pub(crate) fn topic(own: &SchemaRegistry) -> &str {
    own.config.get(TOPIC).map_or(SCHEMAS_TOPIC, String::as_str)
}

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.schema_registry;
    if own.enabled {
        refuse_state(context, COMPONENT.title, topic(own), findings);
        check_identity(context, findings);
    }
    let (workload, http) = (own.workload(), HttpSecurity::new(&own.tls, &own.authentication));
    let server = RestServer {
        component: &COMPONENT,
        role: "registry",
        repository: "confluentinc/cp-schema-registry",
        java_prefix: "SCHEMA_REGISTRY",
        port: PORT,
        ready_path: "/subjects",
        derived: DERIVED,
        http,
        secrets: http.truststore_password(&workload).into_iter().collect(),
        files,
    };
    server.resolve(context, &workload, &own.expose, findings)
}

/// Returns the group in which the servers elect their leader, unless `config` names one.
fn derived_group(context: &Context) -> String {
    // Servers of the old chart elect their leader in the default group. With two groups there would be two leaders, which
    // assign the same ids.
    context.release().map_or_else(|| context.name(&COMPONENT, None), |_| "schema-registry".to_owned())
}

/// On an external Kafka, the registry of another platform may have the same derived group, and has the same default topic.
fn check_identity(context: &Context, findings: &mut Findings) {
    let config = &context.values.schema_registry.config;
    let identity = [(GROUP, derived_group(context)), (TOPIC, SCHEMAS_TOPIC.to_owned())];
    let unset: Vec<&(&str, String)> = identity.iter().filter(|(property, _)| !config.contains_key(*property)).collect();
    if context.values.external.kafka.is_none() || unset.is_empty() {
        return;
    }
    let settings: Vec<String> = unset.iter().map(|(property, value)| format!("`{property}: {value}`")).collect();
    let sentence = format!(
        "Schema Registry has {}, which that of another platform on the external Kafka could have too",
        settings.join(" and ")
    );
    let fix =
        "set names of its own in schemaRegistry.config; if the platform runs already, write the present ones there";
    context.warning(findings, "shared-id", &["external", "kafka"], sentence, fix);
}

fn files(context: &Context, kafka: &Kafka, workload: &Workload) -> Files {
    let own = &context.values.schema_registry;
    let http = HttpSecurity::new(&own.tls, &own.authentication);
    let mut properties = Properties::default();
    properties
        .set("listeners", format!("{}://0.0.0.0:{PORT}", http.scheme()))
        .set("kafkastore.bootstrap.servers", with_protocol(kafka))
        .set("kafkastore.topic.replication.factor", kafka.replication());
    kafka.security.properties(COMPONENT.client_prefixes, &mut properties);
    properties.set(GROUP, derived_group(context));
    if let Some(release) = context.release() {
        properties.set("kafkastore.group.id", release);
    }
    http.properties(&mut properties);
    properties.set("inter.instance.protocol", http.scheme()).overlay(&workload.config);
    let mut files = Files::default();
    files.properties("schema-registry.properties", &properties).text("pod.properties", "host.name={podIP}\n".into());
    files
}

/// Returns the bootstrap addresses with the protocol before each, as Schema Registry expects them.
fn with_protocol(kafka: &Kafka) -> String {
    let protocol = kafka.security.protocol();
    let address = |a: &str| if a.contains("://") { a.to_string() } else { format!("{protocol}://{a}") };
    kafka.bootstrap.split(',').map(|a| address(a.trim())).collect::<Vec<_>>().join(",")
}
