//! Gives the converters that a connector names itself the address, CA and login of Schema Registry. Connect lets them inherit
//! nothing from the worker.

use std::borrow::Cow;

use super::Values;
use super::component::connect::{CONVERTERS, Connect};
use super::component::provisioning::Connector;
use super::resolved::{Facts, HttpServer, Properties, host_in, secret_path};

/// The converters that need a registry. Connect also takes them without their package.
const CLASSES: [&str; 3] = [
    "io.confluent.connect.avro.AvroConverter",
    "io.confluent.connect.json.JsonSchemaConverter",
    "io.confluent.connect.protobuf.ProtobufConverter",
];

/// Completes the connectors of the platform's own workers. What a connector sets itself stays.
pub(super) fn wire(values: &mut Cow<Values>, facts: &Facts) {
    let Some(registry) = facts.schema_registry.as_ref().filter(|_| values.connect.enabled) else { return };
    if !values.all_connectors().any(|connector| CONVERTERS.iter().any(|converter| uses(connector, converter, registry)))
    {
        return;
    }
    let Values { connect, connectors, teams, .. } = values.to_mut();
    let of_teams = teams.values_mut().filter_map(|team| team.connectors.as_mut()).flatten();
    for (_, connector) in connectors.iter_mut().chain(of_teams) {
        let workers = connector.connect.as_ref().and_then(|name| connect.clusters.get(name)).unwrap_or(connect);
        for converter in CONVERTERS {
            if uses(connector, converter, registry) {
                complete(connector, converter, registry, workers, facts.has_pem_interface);
            }
        }
    }
}

fn url_property(converter: &str) -> String {
    format!("{converter}.schema.registry.url")
}

/// True if the connector's own converter names this registry, or needs one and names none.
fn uses(connector: &Connector, converter: &str, registry: &HttpServer) -> bool {
    let Some(class) = connector.config.get(converter).map(|class| class.trim()) else { return false };
    let property = url_property(converter);
    match connector.config.get(&property).map(|url| url.trim().trim_end_matches('/')) {
        _ if connector.config_from_secrets.contains_key(&property) => false,
        Some(url) => url == registry.url.trim_end_matches('/') || is_short_name(host_in(url), host_in(&registry.url)),
        None => CLASSES.iter().any(|known| *known == class || known.ends_with(&format!(".{class}"))),
    }
}

/// True if pods resolve `name` to the Service `host`.
fn is_short_name(name: &str, host: &str) -> bool {
    host.contains(".svc.") && host.starts_with(&format!("{name}."))
}

fn complete(connector: &mut Connector, converter: &str, registry: &HttpServer, workers: &Connect, converts_pem: bool) {
    let (of_login, of_tls) = (format!("{converter}."), format!("{converter}.schema.registry."));
    let sets = |word: &str| {
        let mut names = connector.config.keys().chain(connector.config_from_secrets.keys());
        names.any(|name| name.starts_with(&of_login) && name.contains(word))
    };
    let lacking = HttpServer {
        truststore: registry.truststore.clone().filter(|_| !sets(".ssl.truststore.")),
        login: registry.login.clone().filter(|_| !sets(".auth.user.info") && !sets(".bearer.auth.")),
        ..registry.clone()
    };
    let mut added = Properties::default();
    lacking.properties(&of_login, added.set(&url_property(converter), &registry.url));
    for (property, at) in lacking.secrets(&of_tls, &of_login) {
        let at = workers.config_from_secrets.get(&property).cloned().unwrap_or(at);
        if !property.ends_with(".location") {
            connector.config_from_secrets.insert(property, at);
            continue;
        }
        // The store of the worker's converter has both CAs during a change of the CA.
        let store = match workers.config.get(&property) {
            Some(own) => own.clone(),
            None if converts_pem && at.key.ends_with(".crt") => format!("/tmp/stores/{of_tls}truststore.jks"),
            None => secret_path(&at, &property),
        };
        added.set(&property, store);
        // The certificate has no short names.
        connector.config.shift_remove(&url_property(converter));
    }
    for (property, value) in added.into_entries() {
        connector.config.entry(property).or_insert(value);
    }
}
