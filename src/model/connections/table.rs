//! The rows of `cpgen show connections`.

use std::collections::HashSet;

use serde::Serialize;

use super::admission::{BrokerListener, Login, listeners};
use super::clients::{self, PlatformClient};
use crate::model::binding::bound_users;
use crate::model::component::provisioning::{User, component_acls};
use crate::model::part::secret::SecretKey;
use crate::model::resolved::{ANONYMOUS, Identity, NODE, Security, checks_acls, principal};
use crate::model::security::component_user;
use crate::model::{Platform, Values};

const NONE: &str = "none";
const PUBLIC_CAS: &str = "public CAs";
const ELSEWHERE: &str = "not managed here";

/// One way of one client into Kafka. Secrets are `SECRET/KEY`.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub(crate) struct ConnectionRow {
    pub client: String,
    /// `component`, `job`, `mirror`, `binding` or `user`.
    pub kind: &'static str,
    /// A key of `kafka.listeners`, or the address of another cluster.
    pub listener: String,
    pub protocol: String,
    pub trust: String,
    pub login: String,
    pub principal: String,
    pub rights: Vec<String>,
    /// Why it cannot work.
    pub problem: Option<String>,
}

pub(crate) fn table(values: &Values, platform: &Platform) -> Vec<ConnectionRow> {
    let mut rows = Vec::new();
    let components = clients::of_components(values);
    for clients in components.chunk_by(|one, next| one.name() == next.name()) {
        let main = of_client(values, &clients[0]);
        rows.push(main.clone());
        for (client, row) in
            clients.iter().map(|client| (client, of_client(values, client))).filter(|(_, row)| *row != main)
        {
            rows.push(ConnectionRow { client: format!("{} ({}*)", row.client, client.prefix), ..row });
        }
    }
    let job = of_client(values, &clients::of_programs(values));
    let names = clients::programs(&platform.instances).map(|instance| instance.name.as_str()).chain(["Jobs of plans"]);
    rows.extend(names.map(|name| ConnectionRow { client: name.to_owned(), kind: "job", ..job.clone() }));
    for (name, mirror) in values.mirrors.iter().filter(|(_, mirror)| mirror.is_running()) {
        let (security, listener) = (mirror.source.security(), mirror.source.bootstrap.clone());
        let source = of_security(values, &security, security.identity("", &Default::default()));
        rows.push(ConnectionRow { client: format!("{name} (source)"), kind: "mirror", listener, ..source });
        let is_writer = |client: &&PlatformClient| client.prefix == "producer." && client.cluster == mirror.cluster();
        let target = components.iter().find(is_writer).map(|client| of_client(values, client));
        rows.extend(target.map(|row| ConnectionRow { client: format!("{name} (target)"), kind: "mirror", ..row }));
    }
    for (bound, secret) in bound_users(values).zip(&platform.bindings) {
        let row =
            bound.listener(values).and_then(|listener| on_listener(values, &listener, bound.name, Some(bound.user)));
        let client =
            secret.as_ref().map_or(bound.name.to_owned(), |secret| format!("{}/{}", secret.namespace, secret.name));
        rows.push(ConnectionRow { client, kind: "binding", problem: secret.clone().err(), ..row.unwrap_or_default() });
    }
    let declared = values.all_users().filter(|(.., user)| !user.is_absent()).map(|(_, name, user)| (name, Some(user)));
    let others = super_users(values).chain([ANONYMOUS]).map(|name| (name, None));
    let mut seen = HashSet::new();
    for (name, user) in declared.chain(others).filter(|(name, _)| seen.insert(*name)) {
        rows.extend(of_user(values, name, user));
    }
    rows
}

fn shown(at: &SecretKey) -> String {
    format!("{}/{}", at.secret, at.key)
}

fn super_users(values: &Values) -> impl Iterator<Item = &str> {
    let kafka = &values.kafka;
    let in_config = kafka.config.get("super.users").into_iter().flat_map(|all| all.split(';'));
    let declared = kafka.authorization.iter().flat_map(|own| &own.super_users).map(String::as_str);
    declared.chain(in_config.filter_map(|one| one.trim().strip_prefix("User:")))
}

/// Returns what the settings of a client say by themselves.
fn of_security(values: &Values, security: &Security, identity: Option<Identity>) -> ConnectionRow {
    let mechanism = security.sasl.as_ref().map(|(mechanism, _)| mechanism.name());
    let mechanism = mechanism.or(security.custom.as_ref().map(|custom| custom.mechanism.as_str()));
    let is_created =
        |at: &SecretKey| security.is_per_component && security.sasl.iter().any(|(_, login)| login.secret == at.secret);
    let principal = match (&security.custom, &identity) {
        (Some(custom), _) if custom.username.is_empty() => "as the provider names it".to_owned(),
        (Some(custom), _) => principal(&custom.username),
        (None, Some(Identity::Login(at))) if is_created(at) => principal(&component_user(values, &at.key)),
        (None, Some(Identity::Login(at))) => format!("username in {}", shown(at)),
        (None, Some(Identity::Certificate(at))) => format!("subject of {}", shown(at)),
        (None, None) => principal(ANONYMOUS),
    };
    ConnectionRow {
        protocol: security.protocol().to_owned(),
        trust: security
            .tls
            .as_ref()
            .map_or(NONE.to_owned(), |tls| tls.trust.as_ref().map_or(PUBLIC_CAS.to_owned(), shown)),
        login: mechanism.unwrap_or(if identity.is_some() { "certificate" } else { NONE }).to_owned(),
        principal,
        rights: vec![ELSEWHERE.to_owned()],
        ..ConnectionRow::default()
    }
}

fn of_client(values: &Values, client: &PlatformClient) -> ConnectionRow {
    let is_anonymous = client.is_anonymous(values);
    let identity = client.identity().filter(|_| !is_anonymous);
    let mut row = ConnectionRow {
        client: client.name(),
        kind: "component",
        problem: client.problem(values).map(|problem| format!("it {}", problem.predicate)),
        ..of_security(values, &client.security, identity.clone())
    };
    let cells = [
        ("security.protocol", &mut row.protocol),
        ("ssl.truststore.location", &mut row.trust),
        ("sasl.mechanism", &mut row.login),
    ];
    for (name, cell) in cells.into_iter().filter_map(|(start, cell)| Some((client.own_property(start)?, cell))) {
        *cell = client.own.1.get(name).map(shown).or(client.own.0.get(name).cloned()).unwrap_or_default();
    }
    let own_store = client.own_property("ssl.keystore.location").filter(|_| !is_anonymous);
    if let Some(name) = client.own_property("sasl.jaas.config").or(own_store).filter(|_| identity.is_none()) {
        row.principal = format!("as {name} says");
        row.login = row.login.replace(NONE, "certificate");
    }
    let Some(listener) = listeners(&values.kafka).find(|one| one.name == client.listener) else {
        row.listener = values.external.kafka.as_ref().map(|kafka| kafka.bootstrap.clone()).unwrap_or_default();
        return row;
    };
    listener.name.clone_into(&mut row.listener);
    if !row.protocol.eq_ignore_ascii_case(listener.settings.protocol()) {
        row.problem = Some(format!("the listener has {}", listener.settings.protocol()));
    }
    let is_job = client.component.interfaces.is_none();
    if is_job && listener.settings.tls.as_ref().is_some_and(|tls| !tls.node_subject.is_empty()) {
        row.principal = principal(NODE);
    }
    if is_anonymous || !checks_acls(values) {
        row.rights = rights(values, ANONYMOUS, values.users.get(ANONYMOUS));
    } else if is_job && identity == client.security.identity("", &Default::default()) {
        row.rights = vec!["all, as the brokers".to_owned()];
    } else if !is_job && identity.is_some() && values.kafka.authorization.is_some() {
        row.rights = component_acls().iter().map(ToString::to_string).collect();
    }
    row
}

fn rights(values: &Values, name: &str, user: Option<&User>) -> Vec<String> {
    if !checks_acls(values) {
        return vec!["all, without an authorizer".to_owned()];
    }
    if super_users(values).any(|user| user == name) {
        return vec!["all, as a super user".to_owned()];
    }
    let mut rights = match user.and_then(|user| user.acls.as_deref()) {
        None => vec![ELSEWHERE.to_owned()],
        Some([]) => vec![NONE.to_owned()],
        Some(acls) => acls.iter().map(ToString::to_string).collect(),
    };
    if values.kafka.authorization.as_ref().is_some_and(|own| own.allow_if_no_acl) {
        rights.push("all on resources without an ACL".to_owned());
    }
    rights
}

fn without_listener(values: &Values, name: &str, user: Option<&User>) -> ConnectionRow {
    ConnectionRow {
        client: name.to_owned(),
        kind: "user",
        principal: principal(name),
        rights: rights(values, name, user),
        ..ConnectionRow::default()
    }
}

fn on_listener(values: &Values, listener: &BrokerListener, name: &str, user: Option<&User>) -> Option<ConnectionRow> {
    let certificate = if listener.needs_certificate() { " and any certificate" } else { "" };
    let login = match listener.login(name, user.and_then(User::mechanism))? {
        Login::Anonymous => NONE.to_owned(),
        Login::Certificate => "certificate".to_owned(),
        Login::Scram(mechanism) => format!("{}{certificate}", mechanism.name()),
        Login::OtherPassword(mechanism) => format!("{}{certificate}, if it has a password", mechanism.name()),
        Login::Token => format!("OAUTHBEARER{certificate}"),
    };
    let trust = match &listener.settings.tls {
        None if listener.settings.has_tls_in_front() => "CA of the load balancers".to_owned(),
        None => NONE.to_owned(),
        Some(tls) if tls.ca.is_empty() => PUBLIC_CAS.to_owned(),
        Some(tls) if tls.secret.is_empty() => "CA of the brokers' key store".to_owned(),
        Some(tls) => shown(&SecretKey::of(&tls.secret, tls.trust_key())),
    };
    let protocol = listener.settings.exposed_protocol().to_owned();
    Some(ConnectionRow {
        listener: listener.name.to_owned(),
        protocol,
        trust,
        login,
        ..without_listener(values, name, user)
    })
}

fn of_user(values: &Values, name: &str, user: Option<&User>) -> Vec<ConnectionRow> {
    if name == "*" || !values.kafka.enabled {
        return Vec::from_iter(
            user.map(|_| ConnectionRow { listener: "any".to_owned(), ..without_listener(values, name, user) }),
        );
    }
    // Whoever reaches an open listener of the brokers gets in there too.
    let may_use_any = name == ANONYMOUS || super_users(values).any(|user| user == name);
    let usable = listeners(&values.kafka).filter(|listener| listener.is_for_applications || may_use_any);
    let mut rows = Vec::from_iter(usable.filter_map(|listener| on_listener(values, &listener, name, user)));
    if rows.is_empty() && user.is_some() && name != ANONYMOUS {
        let problem = Some("no listener for applications takes its login".to_owned());
        rows.push(ConnectionRow { problem, ..without_listener(values, name, user) });
    }
    rows
}
