//! Checks the addresses of components outside the platform. Start scripts read them as lists with one address per line,
//! so each must be valid.

use std::collections::BTreeSet;

use kube_verdict::source::{Findings, excerpt};
use kube_verdict::text::config_key;

use super::component::COMPONENTS;
use super::part::format::{is_address, is_host};
use super::part::sasl::{ClientLogin, CustomLogin};
use super::part::secret::SecretKey;
use super::resolved::{
    Context, HttpServer, Instance, Security, Tls, UNWIRED_CLIENT, check_mechanisms, check_reference, is_allowable,
};
use super::section::{ExternalKafka, ExternalKsql, ExternalUrl};
use crate::values::Node;

/// Reports addresses that cannot be valid.
pub fn check(context: &Context, findings: &mut Findings) {
    let external = &context.values.external;
    if let Some(kafka) = &external.kafka {
        check_kafka(context, &["external", "kafka"], kafka, findings);
    }
    let mut report = |key: &[&str], text: &str, what: &str, fix: &str| {
        context.error(findings, "bad-address", &[&["external"], key].concat(), is_not(text, what), fix);
    };
    if let Some(zookeeper) = &external.zookeeper {
        let (servers, root) = zookeeper.connect.split_once('/').unwrap_or((&zookeeper.connect, ""));
        let is_server = |server: &str| is_address(server) || is_host(server);
        if !is_each(servers, &is_server) || !root.chars().all(|c| c.is_ascii_graphic()) {
            let fix = "write `host:port`, several separated by commas, and a root if it has one: `zk-0:2181/kafka`";
            report(&["zookeeper", "connect"], &zookeeper.connect, "an address of a ZooKeeper ensemble", fix);
        }
    }
    if let Some(kraft) = &external.kraft {
        let is_voter = |voter: &str| {
            voter.split_once('@').is_some_and(|(id, address)| id.parse::<u32>().is_ok() && is_address(address))
        };
        if !is_each(&kraft.voters, &is_voter) {
            let fix = "write `id@host:port`, several separated by commas: `9990@c-0:9093,9991@c-1:9093`";
            report(&["kraft", "voters"], &kraft.voters, "a list of controllers", fix);
        }
    }
    let servers = [
        ("schemaRegistry", external.schema_registry.as_ref().map(ExternalUrl::server)),
        ("connect", external.connect.as_ref().map(ExternalUrl::server)),
        ("ksql", external.ksql.as_ref().map(ExternalKsql::server)),
    ];
    let servers = || servers.iter().filter_map(|(key, server)| Some((*key, server.as_ref()?)));
    for (key, server) in servers().filter(|(_, server)| !is_url(&server.url)) {
        report(&[key, "url"], &server.url, "a URL", "write it with its scheme: `https://sr.example.com:8081`");
    }
    for (key, server) in servers() {
        let references = [("truststore", &server.truststore), ("login", &server.login)];
        for (field, at) in references.into_iter().filter_map(|(field, at)| Some((field, at.as_ref()?))) {
            let path = ["external", key, field];
            check_reference(context, &path, ("secret", &at.secret), &[("key", &at.key)], findings);
        }
    }
}

/// Warns if the login to an external Kafka stands in the `config` of some components, and others have none.
pub(crate) fn check_logins(context: &Context, instances: &[Instance], findings: &mut Findings) {
    if !context
        .facts
        .kafka
        .as_ref()
        .is_some_and(|kafka| kafka.external && !kafka.security.protocol().starts_with("SASL"))
    {
        return;
    }
    let mechanism = |section: &'static str| match &context.tree.get(&[section, "config"])?.node {
        Node::Map(config) => Some([section, "config", config.keys().find(|name| name.ends_with("sasl.mechanism"))?]),
        _ => None,
    };
    let clients = COMPONENTS
        .iter()
        .filter(|one| !one.client_prefixes.is_empty() && instances.iter().any(|pods| pods.component == one.name));
    // All programs of cpgen take the settings of `provisioning`.
    let sections: BTreeSet<&str> =
        clients.map(|one| if one.interfaces.is_some() { one.key } else { "provisioning" }).collect();
    let lacking: Vec<&str> = sections.iter().copied().filter(|section| mechanism(section).is_none()).collect();
    if let Some(path) = sections.into_iter().find_map(mechanism).filter(|_| !lacking.is_empty()) {
        let sentence = format!("this login does not reach the clients of {}", lacking.join(", "));
        let fix = "move it to `external.kafka.authentication`, which all clients of the platform get";
        context.warning(findings, UNWIRED_CLIENT, &path, sentence, fix);
    }
}

fn is_not(text: &str, what: &str) -> String {
    if text.trim().is_empty() { format!("{what} is missing") } else { format!("`{}` is not {what}", excerpt(text)) }
}

/// A space after a comma is common. A tab or line break is a mistake, and would break the lists.
fn is_each(list: &str, is_one: &dyn Fn(&str) -> bool) -> bool {
    !list.contains(char::is_control) && list.split(',').all(|one| is_one(one.trim()))
}

/// Reports a wrong address, invalid references to Secrets, and a login without exactly one mechanism.
pub(crate) fn check_kafka(context: &Context, section: &[&str], kafka: &ExternalKafka, findings: &mut Findings) {
    let below = |key| [section, &[key]].concat();
    if !is_each(&kafka.bootstrap, &is_address) {
        let fix = "write `host:port`, several separated by commas, without a protocol: `k-0:9092,k-1:9092`";
        context.error(
            findings,
            "bad-address",
            &below("bootstrap"),
            is_not(&kafka.bootstrap, "an address of brokers"),
            fix,
        );
    }
    let path = below("tls");
    if let Some(tls) = &kafka.tls {
        if !tls.secret.is_empty() {
            check_reference(context, &path, ("secret", &tls.secret), &[("ca", &tls.ca)], findings);
        }
        if !tls.client_secret.is_empty() {
            check_reference(context, &path, ("clientSecret", &tls.client_secret), &[], findings);
        }
    }
    let Some(authentication) = &kafka.authentication else { return };
    let path = below("authentication");
    match (&authentication.mechanisms()[..], &authentication.custom) {
        ([(mechanism, login)], None) => {
            let path = [&path[..], &[mechanism.key()]].concat();
            check_reference(context, &path, ("secret", &login.secret), &[("clients", &login.clients)], findings);
            check_jaas_key(context, &path, login, findings);
            check_username(context, &path, &login.as_custom(*mechanism), findings);
        }
        ([], Some(custom)) => check_custom(context, &[&path[..], &["custom"]].concat(), custom, findings),
        (all, custom) => check_mechanisms(context, &path, all.len() + usize::from(custom.is_some()), findings),
    }
}

/// Reports a `clients` that is meant for a password.
fn check_jaas_key(context: &Context, path: &[&str], login: &ClientLogin, findings: &mut Findings) {
    let path = [path, &["clients"]].concat();
    let sentence = "`clients` names the key with a whole JAAS line, and not with a password";
    let fix = format!("for a password, replace it by `passwordKey: {}`, beside `username`", excerpt(&login.clients));
    if !login.username.is_empty() && login.clients != ClientLogin::default().clients {
        context.error(findings, "bad-reference", &path, sentence, fix);
    } else if login.clients.to_lowercase().trim_end_matches('s').ends_with("password") {
        context.warning(findings, UNWIRED_CLIENT, &path, sentence, fix);
    }
}

fn check_username(context: &Context, path: &[&str], login: &CustomLogin, findings: &mut Findings) {
    let mut report =
        |rule, key, sentence: &str, fix: &str| context.error(findings, rule, &[path, &[key]].concat(), sentence, fix);
    // A config provider would replace `${...}`.
    if login.username.contains(char::is_control) || login.username.contains("${") {
        report("bad-format", "username", "a user name cannot have control characters or `${`", "write the name itself");
    }
    let Some(key) = &login.password_key else { return };
    if login.username.is_empty() {
        report("bad-reference", "passwordKey", "this password has no user", "set `username`");
    } else if !config_key(key).is_empty() {
        report(
            "bad-reference",
            "passwordKey",
            "this cannot be a key of a Secret",
            "write the key that holds the password",
        );
    }
}

fn check_custom(context: &Context, path: &[&str], custom: &CustomLogin, findings: &mut Findings) {
    check_username(context, path, custom, findings);
    let is_made_of = |text: &str, more: &str| text.chars().all(|c| c.is_ascii_alphanumeric() || more.contains(c));
    let mut report = |key: &str, sentence: &str, fix: &str| {
        context.error(findings, "custom-mechanism", &[path, &[key]].concat(), sentence, fix);
    };
    if custom.mechanism.is_empty() || !is_made_of(&custom.mechanism, "-_") {
        report("mechanism", "this is no name of a SASL mechanism", "write one such as `AWS_MSK_IAM`");
    }
    if !custom.username.is_empty() {
        if custom.login_module.is_empty() || custom.secret.is_empty() {
            report("username", "a user needs a login module and a password", "set both `loginModule` and `secret`");
        }
    } else if custom.login_module.is_empty() == custom.secret.is_empty() {
        report("loginModule", "clients need exactly one JAAS line", "set either `loginModule` or `secret`");
    }
    for (key, class) in [("loginModule", &custom.login_module), ("callbackHandler", &custom.callback_handler)] {
        if !is_made_of(class, "._$") {
            report(
                key,
                "this is no name of a class",
                "write the class alone; a JAAS line with options goes into `secret`",
            );
        }
    }
    let is_token_url =
        custom.mechanism == "OAUTHBEARER" && is_url(&custom.token_url) && is_allowable(&custom.token_url);
    if !custom.token_url.is_empty() && !is_token_url {
        report(
            "tokenUrl",
            "`tokenUrl` is one URL, and only for OAUTHBEARER",
            "copy `token_endpoint` from `ISSUER/.well-known/openid-configuration`",
        );
    }
    if custom.jars.as_ref().is_some_and(|jars| jars.sources().len() != 1) {
        report("jars", "jars come from one volume", "set `image` or `persistentVolumeClaim`");
    }
    if !custom.secret.is_empty() {
        check_reference(context, path, ("secret", &custom.secret), &[], findings);
    }
}

impl ExternalKafka {
    /// Returns the TLS and SASL settings of the components.
    pub fn security(&self) -> Security {
        let login = self.authentication.as_ref().and_then(|all| all.mechanisms().into_iter().next());
        let (sasl, custom) = match login {
            Some((mechanism, login)) if login.username.is_empty() => {
                (Some((mechanism, SecretKey::of(&login.secret, &login.clients))), None)
            }
            Some((mechanism, login)) => (None, Some(login.as_custom(mechanism))),
            None => (None, self.authentication.as_ref().and_then(|all| all.custom.clone())),
        };
        let tls = self.tls.as_ref().map(|tls| Tls::new(&tls.secret, &tls.ca, &tls.client_secret));
        Security { tls, sasl, is_per_component: false, custom }
    }
}

impl ExternalUrl {
    /// Returns the server, as the components see it.
    pub fn server(&self) -> HttpServer {
        HttpServer {
            url: self.url.clone(),
            truststore: self.truststore.clone(),
            login: self.login.clone(),
            needs_login: self.login.is_some(),
        }
    }
}

impl ExternalKsql {
    /// Returns the server, as Control Center sees it.
    pub fn server(&self) -> HttpServer {
        HttpServer { url: self.url.clone(), truststore: self.truststore.clone(), ..HttpServer::default() }
    }
}

pub(crate) fn is_url(url: &str) -> bool {
    url.split(',').all(|one| {
        let rest = one.strip_prefix("http://").or(one.strip_prefix("https://"));
        rest.is_some_and(|rest| !rest.is_empty() && rest.chars().all(|c| c.is_ascii_graphic()))
    })
}
