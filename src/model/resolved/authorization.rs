use kube_verdict::source::{Findings, excerpt};

use super::{Context, Properties};
use crate::model::connections::maps_principals;

const CLASS: &str = "authorizer.class.name";

/// The properties that follow from `kafka.authorization`, each with the key to use instead.
pub const AUTHORIZED: &[(&str, &str)] = &[
    (CLASS, "kafka.authorization"),
    ("super.users", "kafka.authorization.superUsers"),
    ("allow.everyone.if.no.acl.found", "kafka.authorization.allowIfNoAcl"),
];

/// The user of all clients without a login.
pub const ANONYMOUS: &str = "ANONYMOUS";

/// The super user that `nodeSubject` becomes. It has no `=`, so no other certificate can have this name.
pub(crate) const NODE: &str = "cpgen-node";

/// Returns `ssl.principal.mapping.rules` for a listener with a `nodeSubject`.
pub(crate) fn node_rule(subject: &str) -> String {
    format!("RULE:^{}$/{NODE}/,DEFAULT", regex::escape(subject).replace('/', r"\/").replace(r"\-", "-"))
}

/// Returns a user as Kafka writes it.
pub fn principal(user: &str) -> String {
    format!("User:{user}")
}

/// True if brokers check permissions. Nobody knows it of a cluster outside the platform.
pub fn has_authorizer(context: &Context) -> bool {
    checks_acls(context.values)
}

/// [`has_authorizer`] for values alone.
pub(crate) fn checks_acls(values: &crate::model::Values) -> bool {
    let kafka = &values.kafka;
    let is_said = kafka.config.contains_key(CLASS) || kafka.config_from_secrets.contains_key(CLASS);
    !kafka.enabled || kafka.authorization.is_some() || is_said
}

/// Where brokers and controllers find permissions.
#[derive(Clone, Copy)]
pub enum Authorizer {
    Zookeeper,
    Kraft,
}

/// Sets the authorizer of brokers or controllers, if the values want one. `others` may do everything too.
pub fn authorize(context: &Context, authorizer: Authorizer, others: &[&str], properties: &mut Properties) {
    let Some(own) = &context.values.kafka.authorization else { return };
    let class = match authorizer {
        Authorizer::Zookeeper => "kafka.security.authorizer.AclAuthorizer",
        Authorizer::Kraft => "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    };
    let values = context.values;
    let mut listeners = values.kafka.listeners.values().chain(values.kraft.listeners.values());
    let has_node = listeners.any(|listener| listener.tls.as_ref().is_some_and(|tls| !tls.node_subject.is_empty()));
    let others =
        others.iter().chain(has_node.then_some(&NODE)).filter(|user| !own.super_users.iter().any(|own| own == *user));
    let users = others.copied().chain(own.super_users.iter().map(String::as_str));
    let users: Vec<String> = users.map(principal).collect();
    properties.set(CLASS, class).set("super.users", users.join(";"));
    if own.allow_if_no_acl {
        properties.set("allow.everyone.if.no.acl.found", true);
    }
}

/// Reports the name of a user that no client can have.
pub fn check_user(context: &Context, path: &[&str], user: &str, findings: &mut Findings) {
    let shown = excerpt(user);
    let (sentence, fix) = if user.trim().is_empty() {
        ("this user has no name".to_string(), "write the SASL username, or the subject of the certificate".to_string())
    } else if let Some(name) = user.strip_prefix("User:") {
        (
            format!("`{shown}` names the type of the user too"),
            format!("write `{}`: Kafka has no other type", excerpt(name)),
        )
    } else if let Some(subject) = subject(user).filter(|subject| subject != user && !has_other_names(context)) {
        let sentence = format!("Kafka writes the subject of a certificate in another way than `{shown}`");
        let fix =
            format!("write `{}`, as `openssl x509 -noout -subject -nameopt RFC2253` prints it", excerpt(&subject));
        (sentence, fix)
    } else if user.trim() != user || user.contains(|c: char| c == ';' || c.is_control()) {
        (format!("no user can be called `{shown}`"), "write one name, without spaces around it".to_string())
    } else {
        return;
    };
    context.error(findings, "user-name", path, sentence, fix);
}

/// True if brokers make names of their own from certificates.
fn has_other_names(context: &Context) -> bool {
    !context.values.kafka.enabled || maps_principals(&context.values.kafka)
}

/// True if a name is the subject of a certificate, in any notation.
pub fn is_subject(name: &str) -> bool {
    subject(name).is_some()
}

/// Returns the subject of a certificate as Kafka writes it (RFC 2253): `CN=shop,O=example`. Other notations have spaces, or
/// begin with a slash and the country. `None` if the name is something else, or hard to read.
fn subject(name: &str) -> Option<String> {
    const KINDS: [&str; 9] = ["CN", "OU", "O", "L", "ST", "C", "STREET", "DC", "UID"];
    let (separator, parts) = match name.strip_prefix('/') {
        Some(rest) => ('/', rest),
        None => (',', name),
    };
    // A comma in a value has a backslash, and other notations have quotes.
    if name.contains(['\\', '"', '+']) {
        return None;
    }
    let part = |part: &str| {
        let (kind, value) = part.split_once('=')?;
        let kind = kind.trim().to_uppercase();
        KINDS.contains(&kind.as_str()).then(|| format!("{kind}={}", value.trim()))
    };
    let mut parts: Vec<String> = parts.split(separator).map(part).collect::<Option<_>>()?;
    // OpenSSL prints the same subject from the other end, with its own signs.
    if separator == '/' || name.contains(" = ") {
        parts.reverse();
    }
    Some(parts.join(","))
}
