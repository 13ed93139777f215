//! Schema Registry, Connect, REST Proxy, ksqlDB and Control Center of CFK.

use serde_json::json;

use super::workload::{self, PEER};
use super::{SERVERS, access, kafka, members};
use crate::import::engine::{Hit, Writer, row};
use crate::import::platform::address::Target;
use crate::import::platform::input::Object;
use crate::import::platform::{Conversion, Row, To, listeners, names, pod, properties, security};

const REPLICAS: To = To::Drop("cpgen derives it from the number of brokers");

const ROWS: &[Row] = &[
    row("configOverrides.server", To::Code(properties::convert)),
    row("dependencies.kafka", To::Drop("the component connects as its listener needs it")),
    row("dependencies.connect", PEER),
    row("dependencies.ksqldb", PEER),
    row("dependencies.prometheusClient", PEER),
    row("dependencies.alertManagerClient", PEER),
    row("dependencies.interceptor", To::Feature("set the interceptors in `config`")),
    row("internalTopicReplicationFactor", REPLICAS),
    row("internalTopicReplicatorFactor", REPLICAS),
    row("enableSchemaExporter", To::Feature("set up Schema Linking in `config`")),
    row("enableSchemaImporter", To::Feature("set up Schema Linking in `config`")),
    row("services.prometheus", MONITOR),
    row("services.alertmanager", MONITOR),
];

const MONITOR: To = To::Open("cpgen runs its own, without TLS or authentication; see controlCenter.nextGeneration");

pub const CONNECT: &[Row] = &[
    row("build", To::Open("name each in connect.plugins, with a checksum: see docs/connect.md")),
    row("groupID", To::Text("groupId")),
    row("keyConverterType", To::Property("key.converter")),
    row("valueConverterType", To::Property("value.converter")),
    row("enableSchemas", To::Used("config")),
    row("connectorOverridePolicy", To::Property("connector.client.config.override.policy")),
    row("internalTopicNames.configs", To::Property("config.storage.topic")),
    row("internalTopicNames.offsets", To::Property("offset.storage.topic")),
    row("internalTopicNames.status", To::Property("status.storage.topic")),
    row("connectorTLSCerts", To::Open("mount the stores with `volumes`")),
];

/// Returns the section for a resource, if it is one of these components.
pub fn section(resource: &Object) -> Option<&'static str> {
    SERVERS.iter().find(|(kind, _)| *kind == resource.kind).map(|(_, section)| *section)
}

/// Returns the address under which a component reaches Kafka.
pub fn bootstrap(resource: &Object) -> Option<Hit> {
    resource.spec.get("dependencies.kafka.bootstrapEndpoint")
}

/// Converts a component, and returns its name among the clusters of its kind. `main` is the image of the brokers.
pub fn convert(c: &mut Conversion, server: &Object, cluster: Option<&Object>, main: &Hit) -> Option<String> {
    let (spec, component) = (&server.spec, section(server)?);
    if c.has(&[component]) && !matches!(component, "connect" | "ksql") {
        c.open(&server.hit, "a platform has one component of this kind; import this one alone");
        return None;
    }
    match (bootstrap(server), cluster) {
        (Some(address), Some(cluster)) => {
            security::bootstrap(c, &address, members::reached(&address, server, cluster) == Target::Server)
        }
        (Some(address), None) => {
            let security = c.within(&["external", "kafka"], |c| kafka::of(c, &spec.part("dependencies.kafka")));
            security::external(c, &address, security);
        }
        (None, _) => {}
    }
    let to_kafka = spec.part("dependencies.kafka");
    security::connection(
        c,
        spec,
        to_kafka.get("tls").filter(|tls| tls.is_on("enabled")),
        to_kafka.get("authentication"),
    );
    let section = names::cluster(c, component, &server.name);
    c.within(&names::steps(&section), |c| {
        workload::begin(c, spec, main);
        let tls = spec.get("tls").or(spec.get("listeners.external.tls"));
        let login = spec.get("authentication").filter(|hit| hit.text("type").as_deref() != Some("none"));
        let logins: Vec<Hit> = login.into_iter().chain(spec.get("authorization")).collect();
        if protect(c, tls.as_ref(), &logins) {
            access::http(c, spec, &server.name);
        } else if let Some(hit) = spec.get("externalAccess") {
            c.open(&hit, "set `expose` when the interface is protected again");
        }
        c.walk(&[ROWS, if component == "connect" { CONNECT } else { &[] }, workload::ROWS], spec);
        identify(c, &server.hit, &server.name, server.namespace.as_deref());
        if component == "connect" {
            converters(c, spec.is_on("enableSchemas"));
        }
    });
    Some(section.get(2).map_or("main", String::as_str).to_owned())
}

/// Converts TLS and authentication of an HTTP interface. False if it is less protected now, and must not be exposed.
pub fn protect(c: &mut Conversion, tls: Option<&Hit>, logins: &[Hit]) -> bool {
    if c.section() == ["controlCenter"] {
        c.fill_for(
            &["enabled"],
            logins.is_empty(),
            if logins.is_empty() { "" } else { "it would have no authentication" },
        );
        for hit in logins {
            c.open(
                hit,
                "Control Center is disabled, because it would lack this: set `controlCenter.authentication`, and enable it",
            );
        }
        tls.iter().for_each(|hit| c.open(hit, "set `controlCenter.tls`, with a certificate for the new host names"));
        return tls.is_none() && logins.is_empty();
    }
    let prefix = format!("{}-{}", c.name, names::label(&c.section().join("-"), 60));
    if let Some(hit) = tls {
        if c.section().first() == Some(&"ksql") {
            listeners::without_client_certificate(c, hit);
        }
        let secret = format!("{prefix}-tls");
        // PEM: REST Proxy would pass the password of a key store on to its clients for Kafka.
        c.set(&["tls"], json!({ "secret": secret }), hit.origin());
        c.open(
            hit,
            format!("create the Secret `{secret}` with a certificate for the new host names, as `cpgen secrets` does"),
        );
    }
    for hit in logins {
        c.set(&["authentication", "secret"], format!("{prefix}-users"), hit.origin());
        let is_basic = hit.text("type").as_deref() == Some("basic");
        let change = if is_basic { "" } else { "cpgen has only HTTP Basic here, which clients must now use. " };
        c.open(hit, format!("{change}Create the Secret `{prefix}-users`; there are no roles, so each user may do all"));
    }
    true
}

/// Keeps the ids by which a component finds its state in Kafka. The operators derive them from name and namespace.
pub fn identify(c: &mut Conversion, hit: &Hit, name: &str, namespace: Option<&str>) {
    let component = c.section().first().copied().unwrap_or_default().to_owned();
    let Some(namespace) = namespace.map(str::to_owned).or(c.options.namespace.clone()) else {
        if ["connect", "ksql", "schemaRegistry"].contains(&component.as_str()) {
            c.open(
                &hit.implied("ids"),
                "its topics and its group have the old namespace in their names: add --namespace",
            );
        }
        return;
    };
    match component.as_str() {
        "connect" => c.fill_for(&["groupId"], format!("{namespace}.{name}"), pod::DEFAULT),
        "ksql" => c.fill_for(&["serviceId"], format!("{namespace}.{name}_"), pod::DEFAULT),
        "schemaRegistry" => {
            c.fill_for(&["config", "kafkastore.topic"], format!("_schemas_{name}_{namespace}"), pod::DEFAULT);
        }
        _ => {}
    }
}

/// Keeps JSON as the format of connectors. With a Schema Registry, cpgen's default is Avro.
pub fn converters(c: &mut Conversion, has_schemas: bool) {
    for part in ["key", "value"] {
        c.fill_for(
            &["config", &format!("{part}.converter")],
            "org.apache.kafka.connect.json.JsonConverter",
            pod::DEFAULT,
        );
        c.fill_for(&["config", &format!("{part}.converter.schemas.enable")], has_schemas.to_string(), pod::DEFAULT);
    }
}
