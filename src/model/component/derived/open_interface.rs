//! HTTP interfaces that everybody outside the cluster can use, or that send data as text.

use indexmap::IndexMap;
use kube_verdict::source::Findings;

use crate::model::exposure::Reach;
use crate::model::part::expose::Expose;
use crate::model::part::workload::Workload;
use crate::model::resolved::{Context, Instance, InstancePlan};

/// Parts of the annotations by which Ingress controllers ask for a login. Those of Traefik and Kong only name an object.
const LOGINS: [&str; 10] = [
    "/auth-url",
    "/auth-type",
    "/auth-secret",
    "/auth-tls-secret",
    "basic-auth-secret",
    "/client-ca",
    "/mutual-authentication",
    "jwt",
    "/oauth",
    "pomerium.io/",
];

/// Ends of the annotations with the IP ranges that an Ingress admits.
const RANGES: [&str; 6] = [
    "/allowlist-source-range",
    "/whitelist-source-range",
    "/allow-list",
    "/whitelist",
    "/inbound-cidrs",
    "/ip_whitelist",
];

/// Parts of the paths that need no login.
const WITHOUT_DATA: [&str; 6] = ["health", "/info", "/metadata", "metrics", "openapi", "swagger"];

/// True for the name of a middleware, a plugin or a class that checks logins.
fn names_login(text: &str) -> bool {
    let text = text.to_lowercase();
    ["auth", "jwt", "oidc", "login", "securityextension"].iter().any(|word| text.contains(word))
        || text.split(|c: char| !c.is_alphanumeric()).any(|word| word == "sso")
}

fn asks_for_login(annotations: &IndexMap<String, String>) -> bool {
    let set = || annotations.iter().filter(|(_, value)| !["", "none", "false", "off"].contains(&value.trim()));
    // With this, a client need not show a certificate.
    let is_optional = |(key, value): (&String, &String)| key.ends_with("-verify-client") && value.trim() != "on";
    let is_public = set().any(|(key, _)| key.ends_with("unauthenticated_access"));
    !is_public
        && set().filter(|(key, _)| !key.contains("/auth-tls") || !annotations.iter().any(is_optional)).any(
            |(key, value)| {
                let names_objects = key.ends_with(".middlewares") || key.ends_with("/plugins");
                LOGINS.iter().any(|part| key.contains(part)) || names_objects && names_login(value)
            },
        )
}

/// True if a property with this ending has a value that `is_it` accepts, or one from a Secret.
fn says(workload: &Workload, end: &str, is_it: impl Fn(&str) -> bool) -> bool {
    workload.config.iter().any(|(name, value)| name.ends_with(end) && is_it(value.trim()))
        || workload.config_from_secrets.keys().any(|name| name.ends_with(end))
}

/// True if the server itself refuses strangers.
fn has_login(workload: &Workload, instance: &Instance) -> bool {
    let is_off = |value: &str| value.is_empty() || value.eq_ignore_ascii_case("none");
    let has_data = |path: &str| !["", "/"].contains(&path) && !WITHOUT_DATA.iter().any(|part| path.contains(part));
    let skips_data = |paths: &str| paths.split(',').map(str::trim).any(has_data);
    // The user's `config` replaces what `authentication` sets.
    let is_undone = workload.config.iter().any(|(name, value)| {
        name.ends_with("authentication.method") && is_off(value.trim())
            || name.ends_with("authentication.skip.paths") && skips_data(value)
    });
    let has_users = instance.storage.volumes.iter().any(|volume| volume["name"] == "users")
        && !workload.config.contains_key("rest.extension.classes");
    let is_required = |value: &str| ["required", "true"].iter().any(|word| value.eq_ignore_ascii_case(word));
    let wants_certificate =
        ["ssl.client.auth", "ssl.client.authentication"].iter().any(|end| says(workload, end, is_required));
    let has_own =
        says(workload, "authentication.method", |_| true) || says(workload, "rest.extension.classes", names_login);
    (has_users || has_own) && !is_undone || wants_certificate && instance.http_scheme == "https"
}

/// One finding names all dangers, and its help removes all.
pub(super) fn check(
    context: &Context,
    plan: &InstancePlan,
    instance: &Instance,
    exposed: &Expose,
    findings: &mut Findings,
) {
    let section = plan.section.join(".");
    let mut has_login = has_login(plan.workload, instance);
    let (reach, has_tls, of_tls) = match (&exposed.ingress, &exposed.load_balancer) {
        (Some(ingress), _) => {
            has_login |= asks_for_login(&ingress.annotations);
            let limits = ingress.annotations.iter().filter(|(key, _)| RANGES.iter().any(|end| key.ends_with(end)));
            let ranges = limits.flat_map(|(_, list)| list.split([',', ' '])).filter(|range| !range.is_empty());
            (Reach::of(ranges).max(Reach::Chosen), ingress.tls.is_some(), format!("{section}.expose.ingress.tls"))
        }
        (None, None) if exposed.node_port.is_none() => return,
        (None, balancer) => {
            let ranges = balancer.iter().flat_map(|balancer| &balancer.source_ranges).map(String::as_str);
            (Reach::of(ranges), instance.http_scheme == "https", format!("{section}.tls"))
        }
    };
    let tls = format!("`{of_tls}: {{ secret: NAME }}`");
    let is_replaced = |name: &&String| {
        ["authentication.method", "authentication.skip.paths", "rest.extension.classes"]
            .iter()
            .any(|end| name.ends_with(end))
    };
    let mut login = format!("`{section}.authentication: {{ secret: NAME }}`");
    if let Some(property) = plan.workload.config.keys().find(is_replaced) {
        login.push_str(&format!(", and remove `{property}` from `config`"));
    }
    const OPEN: &str = "everybody outside the cluster can use this interface: it has";
    let (sentence, fix) = match (reach == Reach::Everybody && !has_login, reach != Reach::Private && !has_tls) {
        (true, true) => (format!("{OPEN} no TLS and no authentication"), format!("set {tls} and {login}")),
        (true, false) => (format!("{OPEN} no authentication"), format!("set {login}")),
        (false, true) => {
            let what = if has_login { "passwords" } else { "data" };
            (format!("clients outside the cluster send their {what} unencrypted"), format!("set {tls}"))
        }
        (false, false) => return,
    };
    context.warning(findings, "open-interface", &[&plan.section[..], &["expose"]].concat(), sentence, fix);
}

/// Warns of HTTP Basic in `config`, if nothing gives the server its users.
pub(super) fn check_users(context: &Context, plan: &InstancePlan, instance: &Instance, findings: &mut Findings) {
    const FILE: &str = "java.security.auth.login.config";
    let workload = plan.workload;
    let has_users = instance.storage.volumes.iter().any(|volume| volume["name"] == "users")
        || instance.env.iter().any(|variable| variable["value"].as_str().is_some_and(|value| value.contains(FILE)))
        || !workload.env_from.is_empty();
    let is_basic = |(name, value): &(&String, &String)| {
        name.ends_with("authentication.method") && value.trim() == "BASIC"
            || *name == "rest.extension.classes" && value.contains("BasicAuthSecurity")
    };
    if let Some((property, _)) = workload.config.iter().find(is_basic).filter(|_| !has_users) {
        let fix = format!("set `{}.authentication: {{ secret: NAME }}` in place of this login", plan.section.join("."));
        let path = [&plan.section[..], &["config", property]].concat();
        context.warning(findings, "no-login", &path, "the server asks for a password, and has no users", fix);
    }
}
