use indexmap::IndexMap;
use kube_verdict::source::{Findings, excerpt};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::acls::{self, ALL, Acl};
use super::quotas::{Quotas, check_default_name};
use super::topics::Presence;
use super::{Scope, own_quotas};
use crate::model::component::derived::listener::stores;
use crate::model::connections::{BrokerListener, CLIENT_AUTH, Login, listeners};
use crate::model::part::binding::Binding;
use crate::model::part::sasl::Mechanism;
use crate::model::part::secret::SecretKey;
use crate::model::resolved::{
    ANONYMOUS, Context, Identity, KEY_STORE, NODE, Properties, SecretFiles, check_reference, check_user,
    has_authorizer, is_subject, node_rule, principal,
};
use crate::model::security::component_user;

/// A user of Kafka.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct User {
    /// `absent` deletes the user with its password, ACLs and quotas.
    pub state: Presence,
    /// The password, which Kafka stores. Unset: the user authenticates with mTLS or PLAIN.
    pub authentication: Option<UserAuthentication>,
    /// All ACLs of the user. The Job removes others; that of a team only those that the team has set. Unset:
    /// its ACLs stay as they are.
    pub acls: Option<Vec<Acl>>,
    /// All quotas of the user, for each broker. The Job removes others. Unset: its quotas stay as they are. Those
    /// of the user `*` are the default for all users.
    pub quotas: Option<Quotas>,
    /// `cpgen secrets` writes the Secret `PLATFORM-USER-binding` with all that the user's application needs (Service Binding):
    /// `{ namespace: shop }`. It needs `authentication`, or a subject as the name of the user.
    pub binding: Option<Binding>,
}

impl User {
    pub(crate) fn is_absent(&self) -> bool {
        self.state == Presence::Absent
    }

    /// Returns the mechanism of its password.
    pub(crate) fn mechanism(&self) -> Option<Mechanism> {
        self.scram().map(|(mechanism, _)| mechanism)
    }

    /// Returns its mechanism, and where its password is.
    pub(crate) fn scram(&self) -> Option<(Mechanism, &SecretKey)> {
        self.authentication.as_ref()?.mechanisms().into_iter().next()
    }
}

/// The SCRAM credential of a user. Set exactly one mechanism.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct UserAuthentication {
    /// SCRAM-SHA-256: the password alone, in a Secret.
    pub scram_sha256: Option<SecretKey>,
    /// SCRAM-SHA-512: the password alone, in a Secret.
    pub scram_sha512: Option<SecretKey>,
}

impl UserAuthentication {
    pub(crate) fn mechanisms(&self) -> Vec<(Mechanism, &SecretKey)> {
        let all = [(Mechanism::ScramSha256, &self.scram_sha256), (Mechanism::ScramSha512, &self.scram_sha512)];
        all.into_iter().filter_map(|(mechanism, at)| Some((mechanism, at.as_ref()?))).collect()
    }
}

/// Reports users that could not log in, and permissions that have no effect.
pub fn check(context: &Context, scope: &Scope, findings: &mut Findings) {
    let of_components = component_logins(context);
    for (name, user) in scope.users.into_iter().flatten() {
        let path = scope.path(&["users", name]);
        check_user(context, &path, name, findings);
        if name == NODE || of_components.iter().any(|(own, ..)| own == name) {
            let sentence = format!("`{name}` is a user of the platform itself");
            let fix = match user.quotas {
                Some(_) => "remove it, and write its quotas into `provisioning.platformQuotas`",
                None => "give this one another name",
            };
            context.error(findings, "user-name", &path, sentence, fix);
        }
        if user.is_absent() {
            continue;
        }
        check_managed(context, &path, user, findings);
        check_default_name(context, &path, name, findings);
        match &user.authentication {
            Some(login) => check_login(context, &path, name, login, findings),
            None => check_identity(context, &path, name, findings),
        }
        let acls = user.acls.as_deref().unwrap_or_default();
        if !acls.is_empty() && !has_authorizer(context) {
            let path = [&path[..], &["acls"]].concat();
            let fix = "set `kafka.authorization` to `{ superUsers: [NAME] }`, with the brokers' own user";
            context.error(findings, "unchecked-acls", &path, "brokers check no ACLs and store none", fix);
        }
        for (number, acl) in acls.iter().enumerate() {
            acls::check(context, &[&path[..], &["acls", &number.to_string()]].concat(), acl, findings);
        }
    }
}

/// Reports that `allowIfNoAcl` does not open topics, because the platform's components get permissions for them.
pub fn check_open(context: &Context, findings: &mut Findings) {
    let authorization = context.values.kafka.authorization.as_ref().filter(|_| context.values.kafka.enabled);
    let everybody = context.values.users.get(ALL).and_then(|user| user.acls.as_deref()).unwrap_or_default();
    if authorization.is_some_and(|own| own.allow_if_no_acl)
        && (components(context).next().is_some() || !component_logins(context).is_empty())
        && !everybody.iter().any(Acl::opens_topics)
    {
        let path = ["kafka", "authorization", "allowIfNoAcl"];
        let sentence = "it has no effect on topics: the platform's components get an ACL for each of them";
        let fix =
            "allow topics to everybody for now: `users: { \"*\": { acls: [{ topic: \"*\", operations: [All] }] } }`";
        context.warning(findings, "locked-out", &path, sentence, fix);
    }
}

/// True if nobody can change logins and quotas through Kafka.
pub fn has_managed_logins(context: &Context) -> bool {
    let external = context.values.external.kafka.as_ref().filter(|_| !context.values.kafka.enabled);
    external.is_some_and(|kafka| kafka.managed_logins)
}

/// Reports what only the provider of a cluster can change.
fn check_managed(context: &Context, path: &[&str], user: &User, findings: &mut Findings) {
    let fields = [("authentication", user.authentication.is_some()), ("quotas", user.quotas.is_some())];
    for (field, _) in fields.into_iter().filter(|(_, is_set)| *is_set && has_managed_logins(context)) {
        let sentence = "the provider of this Kafka cluster manages credentials and quotas";
        let fix = "keep only `acls` here, and change this where you manage the cluster";
        context.error(findings, "managed-logins", &[path, &[field]].concat(), sentence, fix);
    }
}

const NO_LISTENER: &str = "no-listener";

fn check_login(context: &Context, path: &[&str], name: &str, login: &UserAuthentication, findings: &mut Findings) {
    let path = [path, &["authentication"]].concat();
    let mechanisms = login.mechanisms();
    let [(mechanism, at)] = mechanisms[..] else {
        let fix = "set one of scramSha512 and scramSha256, as in `scramSha512: { secret: NAME, key: password }`";
        let count = if mechanisms.is_empty() { "no" } else { "more than one" };
        return context.error(findings, "one-mechanism", &path, format!("the user has {count} SASL mechanism"), fix);
    };
    let path = [&path[..], &[mechanism.key()]].concat();
    check_reference(context, &path, ("secret", &at.secret), &[("key", &at.key)], findings);
    let sentence = format!("this user cannot authenticate, because no listener takes {}", mechanism.name());
    let fix = format!("add `authentication: {{ {}: {{}} }}` to one of kafka.listeners", mechanism.key());
    check_admitted(context, &path, (name, Some(mechanism)), (sentence, &fix), findings);
}

/// Reports a user whom no listener takes. It is a warning if the listener between brokers does.
fn check_admitted(
    context: &Context,
    path: &[&str],
    (name, scram): (&str, Option<Mechanism>),
    (sentence, fix): (String, &str),
    findings: &mut Findings,
) {
    let own = &context.values.kafka;
    let is_super_user = own.authorization.iter().flat_map(|own| &own.super_users).any(|user| user == name);
    match listeners(own).filter(|one| one.login(name, scram).is_some()).max_by_key(|one| one.is_for_applications) {
        None if own.enabled => context.error(findings, NO_LISTENER, path, sentence, fix),
        Some(listener) if !listener.is_for_applications && !is_super_user => {
            let sentence = format!("{sentence}, except `{}`, which is for brokers", listener.name);
            context.warning(findings, NO_LISTENER, path, sentence, fix);
        }
        _ => {}
    }
}

/// Reports a user without a password in Kafka whom brokers could not recognize by anything else.
fn check_identity(context: &Context, path: &[&str], name: &str, findings: &mut Findings) {
    let own = &context.values.kafka;
    if !own.enabled || [ALL, ANONYMOUS].contains(&name) {
        return;
    }
    let (sentence, fix) = if is_subject(name) {
        ("no listener asks for certificates", "add `tls` with `clientAuth: required` to one of kafka.listeners")
    } else {
        (
            "no listener asks for a name and a password",
            "add `authentication: { scramSha512: {} }` to one of kafka.listeners",
        )
    };
    let sentence = format!("`{}` cannot authenticate, because {sentence}", excerpt(name));
    let is_known = listeners(own).any(|one| one.login(name, None).is_some());
    // Such properties may give a client any name.
    let is_said = own.config.keys().any(|property| property.contains("principal.") || property.ends_with(CLIENT_AUTH));
    let mut for_applications = listeners(own).filter(|one| one.is_for_applications);
    let is_mtls = |one: BrokerListener| one.settings.authentication.is_none() && one.needs_certificate();
    let takes_name = |one: BrokerListener| {
        matches!(
            one.login(name, None),
            Some(Login::Certificate | Login::Token | Login::OtherPassword(Mechanism::Plain))
        )
    };
    if !name.contains('=') && for_applications.clone().any(is_mtls) && !for_applications.any(takes_name) {
        let sentence = format!("`{}` has no password here, and is no subject of a certificate", excerpt(name));
        let fix = format!("for mTLS, write `CN={}`", excerpt(name));
        // Somebody else may have stored a SCRAM password.
        match is_known || is_said {
            true => context.warning(findings, NO_LISTENER, path, sentence, fix + "; for SCRAM, add `authentication`"),
            false => context.error(findings, NO_LISTENER, path, sentence, fix),
        }
    } else if is_said && !is_known {
        context.warning(findings, NO_LISTENER, path, sentence, fix);
    } else {
        check_admitted(context, path, (name, None), (sentence, fix), findings);
    }
}

/// Returns the users of the platform's own components, if they need permissions that only the Job can give them.
fn components<'a>(context: &'a Context) -> impl Iterator<Item = &'a Identity> {
    let identities = context.values.kafka.authorization.as_ref().map(|_| &context.facts.identities);
    identities.into_iter().flatten().flatten()
}

/// Returns the SCRAM users that the Job creates for components: each name with its mechanism and its JAAS line.
fn component_logins(context: &Context) -> Vec<(String, Mechanism, SecretKey)> {
    let security = context.facts.kafka.as_ref().map(|kafka| &kafka.security);
    let Some((mechanism, shared)) = security.filter(|one| one.is_per_component).and_then(|one| one.sasl.as_ref())
    else {
        return Vec::new();
    };
    let login = |identity: &Identity| match identity {
        Identity::Login(at) if at.secret == shared.secret => {
            Some((component_user(context.values, &at.key), *mechanism, at.clone()))
        }
        _ => None,
    };
    context.facts.identities.iter().flatten().filter_map(login).collect()
}

/// True if the Job has to do something about users.
pub fn is_any(context: &Context, scope: &Scope) -> bool {
    scope.users.is_some()
        || scope.team.is_none()
            && (components(context).next().is_some() || context.values.provisioning.platform_quotas.is_some())
}

/// Returns the users as the program reads them. `secrets` gets the files that it needs for them. Each Job knows the users of
/// the platform's components, so that none takes their permissions.
pub fn wanted(context: &Context, scope: &Scope, secrets: &mut SecretFiles) -> Map<String, Value> {
    let mut all = Map::new();
    if !is_any(context, scope) {
        return all;
    }
    for (name, user) in scope.users.into_iter().flatten() {
        all.insert(principal(name), one(name, user, secrets));
    }
    for (name, mechanism, at) in component_logins(context).into_iter().filter(|_| scope.team.is_none()) {
        let scram =
            json!({ "mechanism": mechanism.name(), "name": name, "passwordFile": secrets.add(&at), "isJaas": true });
        all.insert(principal(&name), json!({ "scram": scram }));
    }
    let kafka = &context.values.kafka;
    for identity in components(context) {
        let (name, source) = unnamed(context, identity, &kafka.client_listener, secrets);
        let acls = Vec::from_iter(component_acls().iter().filter_map(Acl::wanted));
        all.insert(name, json!({ "principalFrom": source, "acls": acls }));
    }
    if let Some(quotas) = context.values.provisioning.platform_quotas.as_ref().filter(|_| scope.team.is_none()) {
        let of_servers =
            context.facts.identities.iter().flatten().map(|identity| (identity.clone(), &kafka.client_listener));
        let of_jobs = own_quotas::identity(context.facts.brokers.as_ref())
            .map(|identity| (identity, &kafka.inter_broker_listener));
        for (identity, listener) in of_servers.chain(of_jobs) {
            let (name, source) = unnamed(context, &identity, listener, secrets);
            all.entry(name).or_insert_with(|| json!({ "principalFrom": source }))["quotas"] = quotas.wanted().into();
        }
    }
    all
}

/// Returns the entry's name for a user whose own name is in a Secret, and how the program finds that one.
fn unnamed(context: &Context, identity: &Identity, listener: &str, secrets: &mut SecretFiles) -> (String, Value) {
    let (file, at) = match identity {
        Identity::Login(at) => ("jaasFile", at),
        Identity::Certificate(at) => ("certificateFile", at),
    };
    let mut source = json!({ file: secrets.add(at) });
    if let (Identity::Certificate(_), Some(rules)) = (identity, mapping_rules(context, listener)) {
        source["mappingRules"] = rules.into();
    }
    let tls = context.values.kafka.listeners.get(listener).and_then(|listener| listener.tls.as_ref());
    if let Some(password) = tls.and_then(|tls| tls.password.as_ref()).filter(|_| at.key == KEY_STORE) {
        source["storePasswordFile"] = secrets.add(password).into();
    }
    (format!("in Secret {}, key {}", at.secret, at.key), source)
}

/// Returns the rules by which brokers turn the subject of a certificate into a name on a listener.
fn mapping_rules(context: &Context, listener: &str) -> Option<String> {
    let kafka = &context.values.kafka;
    let rules = |prefix: &str| kafka.config.get(&format!("{prefix}ssl.principal.mapping.rules")).cloned();
    let tls = kafka.listeners.get(listener).and_then(|listener| listener.tls.as_ref());
    let of_nodes = || tls.filter(|tls| !tls.node_subject.is_empty()).map(|tls| node_rule(&tls.node_subject));
    rules(&format!("listener.name.{}.", listener.to_lowercase())).or_else(of_nodes).or_else(|| rules(""))
}

fn one(name: &str, user: &User, secrets: &mut SecretFiles) -> Value {
    if user.is_absent() {
        return json!({ "absent": true });
    }
    let mut fields = Map::new();
    if let Some((mechanism, at)) = user.scram() {
        let scram = json!({ "mechanism": mechanism.name(), "name": name, "passwordFile": secrets.add(at) });
        fields.insert("scram".into(), scram);
    }
    if let Some(acls) = &user.acls {
        fields.insert("acls".into(), acls.iter().filter_map(Acl::wanted).collect());
    }
    if let Some(quotas) = &user.quotas {
        fields.insert("quotas".into(), quotas.wanted().into());
    }
    Value::Object(fields)
}

/// Returns the permissions of the platform's own components. Connectors and queries may use any topic.
pub(crate) fn component_acls() -> [Acl; 4] {
    use acls::Operation::{All, Create, Describe, DescribeConfigs, IdempotentWrite};
    let name = || Some(ALL.to_string());
    let all = || Acl { operations: vec![All], ..Acl::default() };
    [
        Acl { topic: name(), ..all() },
        Acl { group: name(), ..all() },
        Acl { transactional_id: name(), ..all() },
        Acl { cluster: true, operations: vec![Create, Describe, DescribeConfigs, IdempotentWrite], ..Acl::default() },
    ]
}

/// Returns the properties of a client of each listener where users with SCRAM log in, by mechanism. The program tries
/// their passwords there, because Kafka does not return them.
pub fn login_clients(context: &Context, scope: &Scope, secrets: &mut SecretFiles) -> Vec<(&'static str, Properties)> {
    let Some(brokers) = context.facts.brokers.as_ref().filter(|brokers| !brokers.external) else { return Vec::new() };
    let users = scope.users.into_iter().flat_map(IndexMap::values);
    let logins = users.filter_map(|user| user.authentication.as_ref());
    let mut mechanisms: Vec<Mechanism> =
        logins.flat_map(|login| login.mechanisms()).map(|(mechanism, _)| mechanism).collect();
    mechanisms
        .extend(component_logins(context).iter().map(|(_, mechanism, _)| *mechanism).filter(|_| scope.team.is_none()));
    let mut client = |mechanism| {
        let mut listeners = context.values.kafka.listeners.values();
        let listener = listeners.find(|listener| listener.takes(mechanism) && !listener.is_forwarded())?;
        let address = |host: &str| Some(format!("{}:{}", host.rsplit_once(':')?.0, listener.port.0));
        let bootstrap: Vec<String> = brokers.bootstrap.split(',').filter_map(address).collect();
        let mut properties = Properties::default();
        properties.set("bootstrap.servers", bootstrap.join(",")).set("security.protocol", listener.protocol());
        if let Some(stores) = listener.tls.as_ref().map(|tls| stores(tls, tls.trust_key(), "")) {
            stores.properties("", &mut properties);
            // The start script reads the password from its file.
            for (property, at) in stores.secrets("") {
                properties.set(&property.replace(".password", ".password.file"), secrets.add(&at));
            }
        }
        Some((mechanism.name(), properties))
    };
    let used = [Mechanism::ScramSha256, Mechanism::ScramSha512].into_iter().filter(|one| mechanisms.contains(one));
    used.filter_map(&mut client).collect()
}
