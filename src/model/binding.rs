//! `users.NAME.binding`: the listener and the Secret of an application.
//!
//! A binding that cannot work is a warning, because the stages of a plan pair users with earlier and later listeners. Only
//! `cpgen secrets` refuses it.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use kube_verdict::source::{Findings, excerpt};

use super::Values;
use super::component::provisioning::User;
use super::connections::{BrokerListener, Login, listeners, maps_principals};
use super::part::binding::Binding;
use super::part::listener::Listener;
use super::part::sasl::Mechanism;
use super::part::secret::SecretKey;
use super::resolved::{Context, Instance, bootstrap_servers, is_subject};
use super::security::{Authority, Certificate, interfaces};

const RULE: &str = "unusable-binding";

/// A user with a binding.
pub(crate) struct BoundUser<'a> {
    /// The place of the binding in the values.
    pub path: Vec<&'a str>,
    pub name: &'a str,
    pub user: &'a User,
    pub binding: &'a Binding,
}

/// What the Secret of an application is made from.
#[derive(Clone, Debug)]
pub(crate) struct BindingSecret {
    pub namespace: String,
    pub name: String,
    pub bootstrap: String,
    pub protocol: &'static str,
    /// `None` without TLS, and for a public CA. It names no Secret if the brokers have key stores of their own.
    pub ca: Option<SecretKey>,
    pub user: String,
    pub credential: Credential,
}

#[derive(Clone, Debug)]
pub(crate) enum Credential {
    Password(Mechanism, SecretKey),
    /// Its `secret` is the one that cert-manager would fill.
    Certificate(Certificate),
}

/// What is wrong, and how to correct it.
type Problem = (String, &'static str);

pub(crate) fn bound_users(values: &Values) -> impl Iterator<Item = BoundUser<'_>> {
    values.all_users().filter(|(.., user)| !user.is_absent()).filter_map(|(team, name, user)| {
        let binding = user.binding.as_ref()?;
        let path = team.into_iter().flat_map(|team| ["teams", team]).chain(["users", name, "binding"]).collect();
        Some(BoundUser { path, name, user, binding })
    })
}

/// Returns the namespaces that may reach each port of the brokers. `None` is that of the platform.
pub(crate) fn admitted_namespaces(values: &Values) -> BTreeMap<u32, BTreeSet<Option<&str>>> {
    let mut admitted: BTreeMap<u32, BTreeSet<_>> = BTreeMap::new();
    for bound in bound_users(values) {
        let further =
            open_to_applications(values).filter(|one| bound.binding.also_admit.iter().any(|name| name == one.name));
        for listener in further.chain(bound.listener(values)) {
            let namespace = bound.binding.namespace.as_ref().map(|namespace| namespace.0.as_str());
            admitted.entry(listener.settings.port.0).or_default().insert(namespace);
        }
    }
    admitted
}

fn open_to_applications(values: &Values) -> impl Iterator<Item = BrokerListener<'_>> {
    listeners(&values.kafka).filter(|listener| listener.is_for_applications && !listener.settings.is_forwarded())
}

impl BoundUser<'_> {
    /// Returns the listener of the application, if one takes its login.
    pub fn listener<'v>(&self, values: &'v Values) -> Option<BrokerListener<'v>> {
        let takes = |listener: &BrokerListener| match listener.login(self.name, self.user.mechanism()) {
            Some(Login::Scram(_)) => !listener.needs_certificate(),
            // A certificate from the CA of the nodes could pose as one.
            Some(Login::Certificate) => {
                is_subject(self.name) && listener.settings.tls.iter().all(|tls| tls.node_subject.is_empty())
            }
            _ => false,
        };
        open_to_applications(values)
            .filter(|listener| self.binding.listener.as_ref().is_none_or(|wanted| wanted == listener.name))
            .filter(takes)
            .min_by_key(|listener| !listener.settings.expose.ways().is_empty())
    }

    fn secret(
        &self,
        values: &Values,
        instances: &[Instance],
        certificates: &[Certificate],
    ) -> Result<BindingSecret, Problem> {
        let problem = |sentence: &str, fix| (sentence.to_owned(), fix);
        if !values.kafka.enabled {
            return Err(problem("a binding is only for the platform's own brokers", "remove it"));
        }
        if self.user.scram().is_none() && !is_subject(self.name) {
            let fix = "add `authentication` to the user, name it like `CN=shop`, or take `cpgen show client` for PLAIN and OAuth";
            return Err(problem("a binding needs a user with a SCRAM password or a certificate", fix));
        }
        let home = values.namespace.as_ref().ok_or_else(|| {
            problem(
                "brokers advertise names that only their own namespace can resolve",
                "set `namespace` of the platform",
            )
        })?;
        let BrokerListener { name: listener_name, settings: listener, .. } = self.listener(values).ok_or_else(|| {
            let named = self.binding.listener.as_ref().map(|name| format!(" `{}`", excerpt(name))).unwrap_or_default();
            let (login, fix) = match self.user.scram() {
                Some((mechanism, _)) => (mechanism.name(), "name a key of kafka.listeners in `listener` that has this mechanism and needs no client certificate"),
                None => ("a certificate", "add one to kafka.listeners, with `tls: { clientAuth: required }` and no `authentication`"),
            };
            (format!("no listener{named} lets other pods in with {login} alone"), fix)
        })?;
        let bootstrap = bootstrap_servers(instances, listener_name);
        if bootstrap.contains('<') {
            let sentence = format!("only the cluster knows the addresses of the listener `{listener_name}`");
            return Err((sentence, "name a listener without `expose` in `listener`"));
        }
        // The values cannot choose the name: a team could replace any Secret in any namespace.
        let user_part = self.name.to_ascii_lowercase().replace(|c: char| !c.is_ascii_alphanumeric(), "-");
        let name = format!("{}-{user_part:.100}-binding", values.name.0);
        let credential = match self.user.scram() {
            Some((mechanism, password)) => Credential::Password(mechanism, password.clone()),
            None => Credential::Certificate(self.certificate(values, listener, &name, certificates)?),
        };
        Ok(BindingSecret {
            namespace: self.binding.namespace.as_ref().unwrap_or(home).0.clone(),
            name,
            bootstrap,
            protocol: listener.exposed_protocol(),
            ca: listener
                .tls
                .as_ref()
                .filter(|tls| !tls.ca.is_empty())
                .map(|tls| SecretKey::of(if tls.is_pem() { &tls.secret } else { "" }, &tls.ca)),
            user: self.name.to_owned(),
            credential,
        })
    }

    /// Returns the user's certificate, from the CA of its listener. It must give nobody the name of another user.
    fn certificate(
        &self,
        values: &Values,
        listener: &Listener,
        binding: &str,
        all: &[Certificate],
    ) -> Result<Certificate, Problem> {
        let problem = |sentence: &str, fix| Err((sentence.to_owned(), fix));
        let kafka = &values.kafka;
        let secret = listener.tls.as_ref().filter(|tls| !tls.ca.is_empty()).map_or("", |tls| &tls.secret);
        let Some(served) = all.iter().find(|one| one.secret == secret && one.authority == Authority::Clients) else {
            return problem(
                "the listener has no CA for applications",
                "give it a `tls.secret` of its own, with `ca.crt`",
            );
        };
        if maps_principals(kafka) {
            return problem(
                "brokers turn the subject into another name",
                "remove `binding`, and issue the certificate yourself",
            );
        }
        let is_super_user = kafka.authorization.iter().any(|own| own.super_users.iter().any(|user| user == self.name))
            || kafka.config.get("super.users").is_some_and(|users| users.contains(self.name));
        if all.iter().any(|one| one.subject == self.name) || is_super_user && self.path[0] == "teams" {
            return problem("the application would get the subject of a server or a super user", "rename the user");
        }
        let is_elsewhere = self.binding.namespace.is_some() && self.binding.namespace != values.namespace;
        if served.issuer(values).is_some_and(|issuer| is_elsewhere && !issuer.kind.contains("Cluster")) {
            return problem("an Issuer signs only in its own namespace", "name a ClusterIssuer in `security.issuer`");
        }
        let (secret, subject) = (format!("{binding}-tls"), self.name.to_owned());
        Ok(Certificate { secret, subject, names: BTreeSet::new(), is_client: true, ..served.clone() })
    }
}

/// Counts the users and servers that have each key of a Secret as their credential.
fn key_owners<'a>(values: &'a Values, instances: &'a [Instance]) -> HashMap<(&'a str, &'a str), usize> {
    let of_users = values.all_users().filter_map(|(.., user)| Some(user.scram()?.1));
    let of_servers = instances.iter().flat_map(|instance| instance.secrets.values());
    let mut keys: Vec<_> = of_users.chain(of_servers).map(|at| (at.secret.as_str(), at.key.as_str())).collect();
    for (secret, users, clients) in interfaces(values).into_iter().filter_map(|interface| interface.users) {
        keys.extend(clients.into_iter().chain([users]).map(|key| (secret, key)));
    }
    let mut owners = HashMap::new();
    keys.into_iter().for_each(|key| *owners.entry(key).or_default() += 1);
    owners
}

/// Returns the Secret of each binding, or why there can be none.
pub(super) fn resolve(
    context: &Context,
    instances: &[Instance],
    certificates: &[Certificate],
    findings: &mut Findings,
) -> Vec<Result<BindingSecret, String>> {
    let values = context.values;
    let (mut owners, mut names, mut secrets) = (None, HashMap::new(), Vec::new());
    for bound in bound_users(values) {
        let owners = owners.get_or_insert_with(|| key_owners(values, instances));
        let secret = bound.secret(values, instances, certificates).and_then(|secret| {
            if matches!(&secret.credential, Credential::Password(_, at) if owners.get(&(&*at.secret, &*at.key)) != Some(&1)) {
                let sentence =
                    "the application would get a key of a Secret that belongs to a server or another user too";
                return Err((sentence.to_owned(), "give this user a password of its own in `authentication`"));
            }
            match names.insert((secret.namespace.clone(), secret.name.clone()), bound.name) {
                Some(other) => {
                    Err((format!("`{}` has the Secret {} too", excerpt(other), secret.name), "rename one of the users"))
                }
                None => Ok(secret),
            }
        });
        secrets.push(secret.map_err(|(sentence, fix)| {
            context.warning(findings, RULE, &bound.path, sentence.as_str(), fix);
            format!("{}: {sentence}; {fix}", bound.path.join("."))
        }));
        for name in
            bound.binding.also_admit.iter().filter(|name| open_to_applications(values).all(|one| one.name != *name))
        {
            let sentence = format!("there is no listener `{}` for applications", excerpt(name));
            let path = [&bound.path[..], &["alsoAdmit"]].concat();
            context.warning(findings, RULE, &path, sentence, "take a key of kafka.listeners");
        }
    }
    secrets
}
