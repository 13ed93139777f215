//! Converters that a connector names itself. They inherit nothing from the worker.

use kube_verdict::source::Findings;

use super::Connector;
use crate::model::component::derived::UNWIRED_CLIENT;
use crate::model::resolved::{Context, host_in};

/// Warns of one that cannot verify the platform's Schema Registry. The rule `client-credentials` checks its password.
pub(super) fn check(context: &Context, path: &[&str], connector: &Connector, findings: &mut Findings) {
    let values = context.values;
    let registry =
        context.facts.schema_registry.as_ref().filter(|_| values.connect.enabled && values.schema_registry.enabled);
    let Some((registry, ca)) = registry.and_then(|registry| Some((registry, registry.truststore.as_ref()?))) else {
        return;
    };
    // Short names of the Service lead there too.
    let is_registry = |url: &String| format!("{}.", host_in(&registry.url)).starts_with(&format!("{}.", host_in(url)));
    for converter in
        ["key.converter", "value.converter"].into_iter().filter(|name| connector.config.contains_key(*name))
    {
        let prefix = format!("{converter}.schema.registry.");
        let (url, location) = (format!("{prefix}url"), format!("{prefix}ssl.truststore.location"));
        let mut properties = connector.config.keys().chain(connector.config_from_secrets.keys());
        let has_ca = properties.any(|name| name.starts_with(&format!("{prefix}ssl.truststore.")));
        if !has_ca && connector.config.get(&url).is_some_and(is_registry) {
            // The trust store of the worker's own converter. The pod makes one from a PEM file.
            let file = match ca.key.as_str() {
                "ca.crt" => format!("/tmp/stores/{prefix}truststore.jks"),
                key => format!("/etc/cpgen/secrets/{}/{key}/{location}", ca.secret),
            };
            let sentence =
                format!("its tasks fail, because its own `{converter}` does not trust the CA of Schema Registry");
            let fix = format!("add `{location}: {file}`, or remove `{converter}` to use that of the worker");
            context.warning(findings, UNWIRED_CLIENT, &[path, &["config", &url]].concat(), sentence, fix);
        }
    }
}
