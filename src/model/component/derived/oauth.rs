//! OAUTHBEARER on a listener of brokers.

use kube_verdict::source::Findings;

use super::listener_check::ListenerUse;
use crate::model::external::is_url;
use crate::model::part::lines::Feature;
use crate::model::part::listener::Listener;
use crate::model::part::oauth::OAuth;
use crate::model::part::version::PlatformVersion;
use crate::model::resolved::{Context, Files, Instance, Properties, SecretFiles, check_reference, is_allowable};

pub const MECHANISM: &str = "OAUTHBEARER";
const PACKAGE: &str = "org.apache.kafka.common.security.oauthbearer";
/// The folder with the CA certificates of providers.
const CAS: &str = "/etc/cpgen/oauth";
/// With any option in its JAAS line, a broker makes an unsigned token for itself, and does not start without a subject for
/// it. The token is never sent.
const OWN_TOKEN: &str = "unsecuredLoginStringClaim_sub=\"unused\"";

fn listeners<'a>(context: &'a Context) -> impl Iterator<Item = (&'a String, &'a OAuth)> {
    context.values.kafka.listeners.iter().filter_map(|(name, listener)| Some((name, listener.oauth()?)))
}

/// Sets the properties of all listeners with OAuth.
pub fn properties(context: &Context, version: &PlatformVersion, properties: &mut Properties) {
    for (name, own) in listeners(context) {
        let trust = own.ca.as_ref().map(|at| SecretFiles::new(CAS).add(at));
        let options =
            trust.map(|file| format!(" {OWN_TOKEN} ssl.truststore.type=\"PEM\" ssl.truststore.location=\"{file}\""));
        let mut set = |key: &str, value: &str| {
            properties.set(&format!("listener.name.{name}.{key}"), value);
        };
        set(
            "oauthbearer.sasl.jaas.config",
            &format!("{PACKAGE}.OAuthBearerLoginModule required{};", options.unwrap_or_default()),
        );
        set(
            "oauthbearer.sasl.server.callback.handler.class",
            &format!("{PACKAGE}.OAuthBearerValidatorCallbackHandler"),
        );
        set("sasl.oauthbearer.jwks.endpoint.url", &own.jwks_url);
        set("sasl.oauthbearer.expected.issuer", &own.issuer);
        set("sasl.oauthbearer.expected.audience", &own.audience);
        set("sasl.oauthbearer.sub.claim.name", &own.principal_claim);
        // The default of Kafka 4.1.0 and 4.1.1 accepts any token (CVE-2026-33557).
        if version.has(Feature::JwtValidators) {
            set("sasl.oauthbearer.jwt.validator.class", &format!("{PACKAGE}.BrokerJwtValidator"));
        }
    }
}

/// Mounts the CAs of providers, allows their URLs, and lists their addresses for the start script.
pub fn add_files(context: &Context, instance: &mut Instance, config: &mut Files) {
    let (mut cas, mut addresses) = (SecretFiles::new(CAS), Vec::new());
    for (_, own) in listeners(context) {
        own.ca.iter().for_each(|at| drop(cas.add(at)));
        let (scheme, rest) = own.jwks_url.split_once("://").unwrap_or_default();
        let host = rest.split('/').next().unwrap_or_default();
        let has_port = host.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
        addresses.push(if has_port {
            host.to_owned()
        } else {
            format!("{host}:{}", if scheme == "http" { 80 } else { 443 })
        });
    }
    instance.allow_urls(listeners(context).map(|(_, own)| own.jwks_url.as_str()));
    cas.mount("oauth", &mut instance.storage);
    if !addresses.is_empty() {
        config.addresses("oidc-providers", &addresses);
    }
}

/// Reports settings with which brokers would not start, or accept tokens that are meant for others.
pub fn check(
    context: &Context,
    path: &[&str],
    listener: &Listener,
    own: &OAuth,
    used: ListenerUse,
    findings: &mut Findings,
) {
    const RULE: &str = "oauth-listener";
    let path = [path, &["authentication", "oauth"]].concat();
    let at = |key: &'static str| [&path[..], &[key]].concat();
    for (key, value) in [("issuer", &own.issuer), ("audience", &own.audience), ("principalClaim", &own.principal_claim)]
    {
        if value.trim().is_empty() {
            context.error(
                findings,
                RULE,
                &at(key),
                format!("`{key}` is missing"),
                "copy it from a token of your provider",
            );
        }
    }
    let is_plain = |url: &str| is_url(url) && is_allowable(url);
    for (key, url) in [("jwksUrl", &own.jwks_url), ("tokenUrl", &own.token_url)] {
        if !is_plain(url) && (key == "jwksUrl" || !url.is_empty()) {
            let fix = "copy it from `ISSUER/.well-known/openid-configuration`";
            context.error(findings, RULE, &at(key), format!("`{key}` must be one URL"), fix);
        }
    }
    if let Some(ca) = &own.ca {
        check_reference(context, &at("ca"), ("secret", &ca.secret), &[("key", &ca.key)], findings);
    }
    let is_alone = listener.mechanisms().is_empty();
    if path[0] == "kraft" || is_alone && (used.is_between_nodes || used.serves_components) {
        let fix = "give applications a listener of their own, or add a mechanism with passwords";
        context.error(findings, RULE, &path, "brokers, controllers and the platform's components get no tokens", fix);
    }
    if !context.version(&context.values.kafka.version).has(Feature::OAuth) {
        context.error(findings, RULE, &path, "cpgen sets up OAuth from Confluent Platform 7.9 on", "upgrade first");
    }
    if listener.tls.is_none() && !listener.has_tls_in_front() {
        context.warning(findings, "plain-in-the-clear", &path, "tokens are sent unencrypted", "add `tls`");
    }
    if own.jwks_url.starts_with("http:") {
        context.warning(findings, RULE, &at("jwksUrl"), "whoever can answer this URL can sign tokens", "use https");
    }
}
