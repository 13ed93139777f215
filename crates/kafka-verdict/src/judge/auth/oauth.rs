//! Logins with OAuth.

use super::listeners::{listeners, mechanisms, of_listener};
use crate::change::words::quoted;
use crate::judge::Fault;
use crate::platform::Platform;
use crate::platform::image::tag;
use crate::platform::process::{Process, Program};

const KEYS: &str = "sasl.oauthbearer.jwks.endpoint.url";
const PACKAGE: &str = "org.apache.kafka.common.security.oauthbearer.";

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let listeners =
        if process.program == Program::Kafka && process.is_complete { listeners(process) } else { Vec::new() };
    let takes_tokens = |(name, protocol): &&(String, String)| {
        protocol.starts_with("SASL") && mechanisms(process, name).iter().any(|one| one == "OAUTHBEARER")
    };
    let checks = listeners.iter().take(100).filter(takes_tokens).filter_map(|(name, _)| validation(process, name));
    address(process).into_iter().chain(checks).collect()
}

/// Finds a listener that takes tokens which anybody can make, or which are meant for another service.
fn validation<'o>(process: &Process<'o>, listener: &str) -> Option<Fault<'o>> {
    const RULE: &str = "token-validation";
    const VALIDATOR: &str = "sasl.oauthbearer.jwt.validator.class";
    let prefix = format!("listener.name.{}.", listener.to_lowercase());
    let get = |name: &str| process.get(&format!("{prefix}oauthbearer.{name}")).or(of_listener(process, listener, name));
    let handler = format!("{prefix}oauthbearer.sasl.server.callback.handler.class");
    let any = |reason: &str, fix: String| {
        let sentence = format!("listener {} takes tokens without a signature, because {reason}", quoted(listener));
        Some(process.harms(RULE, &handler, sentence, fix))
    };
    let Some(class) = process.get(&handler) else {
        return any(
            "it has no handler that checks them",
            format!("set `{handler}` to `{PACKAGE}OAuthBearerValidatorCallbackHandler`"),
        );
    };
    // Handlers of others have settings of their own.
    class.strip_prefix(PACKAGE).filter(|name| name.ends_with("OAuthBearerValidatorCallbackHandler"))?;
    let version = process.version().map(|version| (version.major, version.minor));
    if get(VALIDATOR).is_none() && version.is_none_or(|version| version >= (4, 1)) {
        let fix = format!("set `{prefix}{VALIDATOR}` to `{PACKAGE}BrokerJwtValidator`");
        if get(KEYS).is_none() {
            return any(&format!("`{KEYS}` is missing"), format!("set `{prefix}{KEYS}`"));
        }
        let patch = tag(process.reference()).and_then(|tag| tag.split(['.', '-']).nth(2));
        if version == Some((4, 1)) && matches!(patch, Some("0" | "1")) {
            return any("that is the default of Kafka 4.1.0 and 4.1.1 (CVE-2026-33557)", fix);
        }
    }
    let mut claims =
        ["issuer", "audience"].into_iter().filter(|claim| get(&format!("sasl.oauthbearer.expected.{claim}")).is_none());
    let is_waived = |claim: &str| {
        get(&format!("sasl.oauthbearer.allow.unverified.{claim}"))
            .is_some_and(|value| value.eq_ignore_ascii_case("true"))
    };
    let is_required = version >= Some((4, 4)) && get(KEYS).is_some();
    let fatal = claims.clone().find(|claim| is_required && !is_waived(claim));
    let claim = fatal.or(claims.next())?;
    let effect = if fatal.is_some() { ", and Kafka 4.4 does not start without that" } else { "" };
    let sentence = format!("listener {} does not check the {claim} of tokens{effect}", quoted(listener));
    Some(process.harms("token-claims", &handler, sentence, format!("set `{prefix}sasl.oauthbearer.expected.{claim}`")))
}

/// Kafka 4 asks other servers for tokens and their keys only if an option of Java names them.
fn address<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const OPTION: &str = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    const HANDLERS: &str = "org.apache.kafka.common.security.oauthbearer.OAuthBearer";
    const ADDRESSES: [(&str, &str); 2] = [
        ("sasl.oauthbearer.jwks.endpoint.url", "ValidatorCallbackHandler"),
        ("sasl.oauthbearer.token.endpoint.url", "LoginCallbackHandler"),
    ];
    process.version().filter(|version| version.major >= 4 && process.is_complete)?;
    let is_used =
        |handler: &str| process.properties.values().any(|class| class.strip_prefix(HANDLERS) == Some(handler));
    let is_asked = |name: &str| ADDRESSES.iter().any(|(end, handler)| name.ends_with(end) && is_used(handler));
    let (name, url) = process.properties.iter().find(|(name, url)| url.starts_with("http") && is_asked(name))?;
    let is_allowed = process.variables.values().any(|value| value.contains(OPTION));
    (!is_allowed).then(|| {
        let sentence = format!("Kafka may not ask {} about tokens, and stops", quoted(url));
        process.stops("token-address", name, sentence, format!("add `-D{OPTION}={url}` to the options of Java"))
    })
}
