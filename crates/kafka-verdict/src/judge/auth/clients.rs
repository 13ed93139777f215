//! Clients that lack the credentials that their server wants.

use super::listeners::{mechanisms, of_listener, secret};
use super::plain::refusal;
use crate::change::words::quoted;
use crate::judge::{Fault, is_unknown};
use crate::platform::listener::protocol;
use crate::platform::process::{Process, Program};

/// Compares the login of a client with what its listener takes. The protocols are the same. The names of the client's
/// properties begin with one of `prefixes`.
pub fn credentials<'o>(
    process: &Process<'o>,
    prefixes: &[&str],
    broker: &Process,
    listener: &str,
) -> Option<Fault<'o>> {
    let get = |end: &str| prefixes.iter().find_map(|prefix| process.get(&format!("{prefix}{end}")));
    let warns = |end: &str, sentence: String, what: &str| {
        let name = format!("{}{end}", prefixes.first()?);
        Some(process.harms("client-credentials", &name, sentence, format!("set `{name}`{what}")))
    };
    let (protocol, name) = (protocol(broker, listener), quoted(listener));
    if protocol.starts_with("SASL") && broker.is_complete {
        let (own, taken) = (get("sasl.mechanism").unwrap_or("GSSAPI"), mechanisms(broker, listener));
        if !is_unknown(own) && taken.iter().all(|one| !one.eq_ignore_ascii_case(own) && !is_unknown(one)) {
            let sentence =
                format!("this client authenticates with {}, which listener {name} does not take", quoted(own));
            return warns("sasl.mechanism", sentence, &format!(" to {}", taken.join(" or ")));
        }
        // The start script of cpgen adds the login.
        let has_file = process.variables.values().any(|value| value.contains("java.security.auth.login.config"));
        if get("sasl.jaas.config").is_none() && !has_file && process.knows_variables {
            return warns(
                "sasl.jaas.config",
                format!("listener {name} wants SASL, and this client has no credentials"),
                "",
            );
        }
        let login = get("sasl.jaas.config").filter(|_| own == "PLAIN");
        if let Some(refused) = login.and_then(|login| refusal(login, broker, listener)) {
            let sentence = refused.sentence("this client", listener);
            return warns("sasl.jaas.config", sentence, " to a user and a password of this listener").map(secret);
        }
    }
    let wants = protocol == "SSL" && of_listener(broker, listener, "ssl.client.auth") == Some("required");
    let has_store = process.variables.values().any(|value| value.contains("javax.net.ssl.keyStore"))
        || ["ssl.keystore.location", "ssl.keystore.key", "ssl.engine.factory.class"]
            .into_iter()
            .any(|end| get(end).is_some());
    let sentence = format!("listener {name} wants a certificate, and this client has none");
    if wants && !has_store && process.knows_variables { warns("ssl.keystore.location", sentence, "") } else { None }
}

/// Finds a client without a password for a Schema Registry that wants one.
pub fn of_registry<'o>(owner: &Process<'o>, name: &str, url: &str, server: &Process) -> Option<Fault<'o>> {
    let start =
        name.strip_suffix("schema.registry.url").filter(|_| server.get("authentication.method") == Some("BASIC"))?;
    let has_login = owner.properties.keys().any(|own| own.starts_with(start) && own.contains("auth"));
    (!has_login && !url.contains('@') && (owner.is_complete || owner.program == Program::Client)).then(|| {
        let sentence = format!("{} wants a password, and gets none", server.id.name);
        let start = if start.ends_with("converter.") { start } else { name.trim_end_matches("url") };
        let fix =
            format!("set `{start}basic.auth.credentials.source` to `USER_INFO`, and `{start}basic.auth.user.info`");
        owner.harms("client-credentials", name, sentence, fix)
    })
}
