//! The Admin REST API of cp-server. By default it listens on port 8090, asks for no login, and uses the listener between brokers.

use kube_verdict::source::Findings;

use crate::model::resolved::{Context, Pool, Properties};
use crate::model::security::SecurityMode;

const ENABLE: &str = "kafka.rest.enable";
const PREFIXES: [&str; 3] = ["kafka.rest.", "confluent.http.server.", "confluent.metadata.server."];
/// How the properties end that ask for a login: by password, by certificate, or by RBAC.
const LOGINS: [&str; 4] =
    [".authentication.method", ".ssl.client.auth", ".ssl.client.authentication", ".rest.servlet.initializor.classes"];
const OF_CONTROL_CENTER: &str = "confluent.controlcenter.streams.cprest.url";

/// Iterates over the names of the user's properties for the API.
fn own_properties(pool: &Pool) -> impl Iterator<Item = &String> {
    let names = pool.workload.config.keys().chain(pool.workload.config_from_secrets.keys());
    names.filter(|name| PREFIXES.iter().any(|prefix| name.starts_with(prefix)))
}

fn is_closed(context: &Context, pool: &Pool) -> bool {
    let (is_strict, center) = (context.values.security.mode == SecurityMode::Strict, &context.values.control_center);
    let serves_center = center.enabled && center.config.contains_key(OF_CONTROL_CENTER);
    own_properties(pool).next().is_none() && (!pool.roles.is_broker || is_strict && !serves_center)
}

/// Turns the API off in controllers and in strict mode, unless the values configure or use it.
pub fn close(context: &Context, pool: &Pool, properties: &mut Properties) {
    if context.is_enterprise() && is_closed(context, pool) {
        properties.set(ENABLE, false);
    }
}

/// Warns if Kafka asks for logins, and its API does not.
pub fn check(context: &Context, findings: &mut Findings) {
    let kafka = &context.values.kafka;
    let has_logins = kafka.authorization.is_some() || kafka.listeners.values().any(|listener| listener.authenticates());
    let is_open = |pool: &Pool| {
        let is_optional =
            |value: &String| ["none", "false", "requested"].contains(&value.trim().to_lowercase().as_str());
        let asks_for_login = |name: &String| {
            LOGINS.iter().any(|end| name.ends_with(end)) && !pool.workload.config.get(name).is_some_and(is_optional)
        };
        let has_brokers = pool.roles.is_broker && !pool.nodes.is_empty();
        has_brokers
            && !is_closed(context, pool)
            && !own_properties(pool).any(|name| name == ENABLE || asks_for_login(name))
    };
    if context.is_enterprise() && has_logins && context.facts.cluster.pools.iter().any(is_open) {
        let sentence = "the brokers serve an API for topics and ACLs without a login, by default on port 8090";
        let fix = format!("set `{ENABLE}: false` in kafka.config, or `true` if something else protects that port");
        context.warning(findings, "open-admin-api", &["platform", "edition"], sentence, fix);
    }
}
