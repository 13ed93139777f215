//! Checks for TLS and SASL settings of a listener that would lock its clients out, or let everybody in.

use kube_verdict::source::Findings;

use super::listener::mechanism_of_components;
use super::oauth;
use crate::model::connections::BrokerListener;
use crate::model::exposure::Reach;
use crate::model::part::lines::Feature;
use crate::model::part::listener::Listener;
use crate::model::part::sasl::{Logins, Mechanism};
use crate::model::part::tls::{ClientAuth, ListenerTls};
use crate::model::resolved::{Context, check_mechanisms, check_reference, check_user, is_subject};

/// Who dials a listener, beside applications.
#[derive(Clone, Copy)]
pub(crate) struct ListenerUse {
    pub is_between_nodes: bool,
    pub serves_components: bool,
}

/// Reports listeners of brokers to which no client could connect.
pub fn check(context: &Context, findings: &mut Findings) {
    let own = &context.values.kafka;
    for (name, listener) in &own.listeners {
        let used = ListenerUse {
            is_between_nodes: *name == own.inter_broker_listener,
            serves_components: *name == own.client_listener,
        };
        check_listener(context, ["kafka", "listeners", name], listener, used, findings);
    }
}

/// Reports a name that Kafka or Kubernetes cannot have for a listener and its port.
pub(crate) fn check_listener_name(context: &Context, path: &[&str; 3], is_taken: bool, findings: &mut Findings) {
    let name = path[2];
    let is_name = (2..=15).contains(&name.len())
        && name.starts_with(|c: char| c.is_ascii_lowercase())
        && name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit());
    if !is_name || is_taken {
        let fix = "use 2 to 15 of a-z and 0-9, beginning with a letter; brokers and controllers share no name";
        context.error(findings, "listener-name", path, format!("`{name}` cannot name a listener"), fix);
    }
}

/// Reports the mistakes of the listener at `path`.
pub(crate) fn check_listener(
    context: &Context,
    path: [&str; 3],
    listener: &Listener,
    used: ListenerUse,
    findings: &mut Findings,
) {
    let one = CheckedListener { context, name: path[2], path, used };
    one.outside(listener, findings);
    if let Some(tls) = &listener.tls {
        one.tls(tls, findings);
        one.node_subject(listener, tls, findings);
    }
    let mechanisms = listener.mechanisms();
    if let Some(settings) = listener.oauth() {
        oauth::check(context, &path, listener, settings, used, findings);
    } else if listener.authentication.is_some() && mechanisms.is_empty() {
        check_mechanisms(context, &[&path[..], &["authentication"]].concat(), 0, findings);
    }
    let of_components = mechanism_of_components(listener).map(|(mechanism, _)| mechanism);
    for (position, (mechanism, logins)) in mechanisms.iter().enumerate() {
        let used = ListenerUse {
            is_between_nodes: used.is_between_nodes && position == 0,
            serves_components: used.serves_components && of_components == Some(*mechanism),
        };
        CheckedListener { used, ..one }.login(listener, *mechanism, logins, findings);
    }
}

/// A listener that is checked, and its path in the values.
struct CheckedListener<'a> {
    context: &'a Context<'a>,
    name: &'a str,
    path: [&'a str; 3],
    used: ListenerUse,
}

impl CheckedListener<'_> {
    fn error(&self, rule: &'static str, key: &[&str], sentence: &str, fix: &str, findings: &mut Findings) {
        self.context.error(findings, rule, &[&self.path[..], key].concat(), sentence, fix);
    }

    /// True if the values set a property with one of these endings, for this listener or for all.
    fn is_said(&self, ends: &[&str]) -> bool {
        let own = &self.context.values.kafka;
        let prefix = format!("listener.name.{}.", self.name);
        own.config.keys().chain(own.config_from_secrets.keys()).any(|property| {
            let is_ours = property.starts_with(&prefix) || !property.starts_with("listener.name.");
            is_ours && ends.iter().any(|end| property.ends_with(end))
        })
    }

    /// True if it refuses clients without a certificate of the user's own CA.
    fn knows_certificates(&self, listener: &Listener) -> bool {
        let Some(tls) = &listener.tls else { return false };
        let is_required = BrokerListener::of(&self.context.values.kafka, self.name, listener).needs_certificate();
        // Everybody gets a certificate from the CAs that Java trusts.
        is_required
            && (tls.secret.is_empty()
                || !tls.ca.is_empty()
                || self.is_said(&["ssl.truststore.location", "ssl.truststore.certificates"]))
    }

    /// Warns if clients outside the cluster need no login, or send their data as text.
    fn outside(&self, listener: &Listener, findings: &mut Findings) {
        if listener.has_tls_in_front()
            && (listener.tls.is_some() || self.used.is_between_nodes || self.used.serves_components)
        {
            let sentence = "behind these load balancers, the listener is for clients outside and has no TLS of its own";
            let fix = "remove `tls` or `terminatesTls`, and let brokers and components use other listeners";
            self.error("terminated-tls", &["expose", "loadBalancer", "terminatesTls"], sentence, fix, findings);
        }
        let balancer = listener.expose.load_balancer.as_ref();
        if listener.expose.ways().is_empty() || listener.is_forwarded() {
            return;
        }
        let reach = Reach::of(balancer.iter().flat_map(|balancer| &balancer.source_ranges).map(String::as_str));
        let is_open =
            reach == Reach::Everybody && listener.authentication.is_none() && !self.knows_certificates(listener);
        // `plain-in-the-clear` says more about PLAIN.
        let is_text = reach != Reach::Private
            && listener.tls.is_none()
            && !listener.has_tls_in_front()
            && !listener.takes(Mechanism::Plain);
        let login = match (self.used.is_between_nodes, self.used.serves_components) {
            (true, _) => "`authentication: { plain: { secret: NAME } }`",
            (false, true) => "`authentication: { scramSha512: { secret: NAME } }`",
            (false, false) => "`authentication: { scramSha512: {} }`",
        };
        const TLS: &str = "`tls: { secret: NAME }`";
        const OPEN: &str = "everybody outside the cluster can use this listener: it has";
        let (sentence, fix) = match (is_open, is_text) {
            (true, true) => (format!("{OPEN} no TLS and no authentication"), format!("add {TLS} and {login}")),
            (true, false) if listener.tls.is_some() && !listener.needs_certificate() => {
                (format!("{OPEN} no authentication"), format!("add {login}, or `clientAuth: required` to `tls`"))
            }
            (true, false) => (format!("{OPEN} no authentication"), format!("add {login}")),
            (false, true) => {
                let other = balancer.map_or("", |_| ", or `terminatesTls: true` to `loadBalancer` if TLS ends there");
                ("clients outside the cluster send their data unencrypted".to_owned(), format!("add {TLS}{other}"))
            }
            (false, false) => return,
        };
        let path = [&self.path[..], &["expose"]].concat();
        self.context.warning(findings, "open-listener", &path, sentence, fix);
    }

    fn node_subject(&self, listener: &Listener, tls: &ListenerTls, findings: &mut Findings) {
        if tls.node_subject.is_empty() {
            return;
        }
        let key = ["tls", "nodeSubject"];
        if !is_subject(&tls.node_subject) {
            self.error(
                "user-name",
                &key,
                "this is no subject of a certificate",
                "write it as in `CN=orders-node`",
                findings,
            );
        } else if tls.client_auth != ClientAuth::Required || listener.authentication.is_some() {
            let fix = "set `clientAuth: required` and no `authentication`, or remove it";
            self.error(
                "no-client-certificate",
                &key,
                "this listener does not know clients by their certificate",
                fix,
                findings,
            );
        } else {
            check_user(self.context, &[&self.path[..], &key].concat(), &tls.node_subject, findings);
        }
    }

    fn tls(&self, tls: &ListenerTls, findings: &mut Findings) {
        let version = self.context.version(&self.context.values.kafka.version);
        let checks = tls.client_auth != ClientAuth::None || self.used.is_between_nodes;
        if tls.password.is_some() && (tls.reload || tls.secret.is_empty()) {
            let sentence = "nodes read a JKS from `secret`, and only at their start";
            self.error("no-certificate", &["tls", "password"], sentence, "set `secret`, and `reload: false`", findings);
        } else if tls.reload && (tls.secret.is_empty() || checks && tls.ca.is_empty()) {
            let sentence = "nodes reload only a certificate that is in `secret` together with its CA";
            self.error(
                "no-certificate",
                &["tls", "reload"],
                sentence,
                "set `secret` and `ca`, or `reload: false`",
                findings,
            );
        }
        let path = [&self.path[..], &["tls"]].concat();
        if let Some(password) = &tls.password {
            let key: &[(&str, &str)] = if tls.ca.is_empty() { &[] } else { &[("password", tls.trust_key())] };
            check_reference(self.context, &path, ("secret", &tls.secret), key, findings);
            let path = [&path[..], &["password"]].concat();
            check_reference(self.context, &path, ("secret", &password.secret), &[("key", &password.key)], findings);
        } else if tls.secret.is_empty() {
            if !self.is_said(&["ssl.keystore.location", "ssl.keystore.certificate.chain"]) {
                let fix = "set `secret` to one with tls.crt, tls.key and ca.crt, as cert-manager writes it";
                self.error("no-certificate", &["tls"], "brokers have no certificate for this listener", fix, findings);
            }
        } else {
            // If `ca` is empty, brokers trust the CAs of Java.
            let ca: &[(&str, &str)] = if tls.ca.is_empty() { &[] } else { &[("ca", &tls.ca)] };
            check_reference(self.context, &path, ("secret", &tls.secret), ca, findings);
            if !version.has(Feature::Pem) {
                let sentence = "certificates as PEM are read from Confluent Platform 6.1 on";
                let fix = "take a newer version, or put a JKS into `secret` and set `password`";
                self.error("pem-version", &["tls", "secret"], sentence, fix, findings);
            }
        }
        if !tls.client_secret.is_empty() {
            check_reference(self.context, &path, ("clientSecret", &tls.client_secret), &[], findings);
        } else if tls.client_auth == ClientAuth::Required && self.used.serves_components {
            let fix = "set `clientSecret`, or kafka.clientListener to another listener";
            let sentence = "the platform's own components have no client certificate";
            self.error("no-client-certificate", &["tls", "clientAuth"], sentence, fix, findings);
        }
    }

    fn login(&self, listener: &Listener, mechanism: Mechanism, logins: &Logins, findings: &mut Findings) {
        let key = ["authentication", mechanism.key()];
        if !logins.secret.is_empty() {
            let path = [&self.path[..], &key].concat();
            let all = [("clients", logins.clients.as_str()), ("brokers", &logins.brokers)];
            // For SCRAM brokers need no key: Kafka stores the users.
            let keys = if mechanism == Mechanism::Plain { &all[..] } else { &all[..1] };
            check_reference(self.context, &path, ("secret", &logins.secret), keys, findings);
        } else if mechanism == Mechanism::Plain && !self.is_said(&["plain.sasl.jaas.config"]) && !self.has_file() {
            let fix = format!("set `secret` to one with the keys `{}` and `{}`", logins.brokers, logins.clients);
            self.error("no-login", &key, "this listener has no users", &fix, findings);
        } else if self.used.serves_components {
            let fix = "set `secret`, or kafka.clientListener to another listener";
            self.error("no-login", &key, "the platform's own components have no credentials", fix, findings);
        }
        if mechanism != Mechanism::Plain && self.used.is_between_nodes {
            let (nodes, other) = match self.path[0] {
                "kraft" => ("controllers could not authenticate, because only a running quorum", ""),
                _ => (
                    "the first broker could not authenticate, because only running brokers",
                    ", or another kafka.interBrokerListener",
                ),
            };
            let sentence = &format!("{nodes} can store SCRAM users");
            let fix = &format!("take `plain` with `tls`, or `tls` with `clientAuth: required`{other}");
            self.error("scram-between-brokers", &key, sentence, fix, findings);
        }
        if mechanism == Mechanism::Plain && listener.tls.is_none() && !listener.has_tls_in_front() {
            let path = [&self.path[..], &key].concat();
            let fix = if self.used.is_between_nodes { "add `tls`" } else { "add `tls`, or take scramSha512" };
            self.context.warning(findings, "plain-in-the-clear", &path, "passwords are sent unencrypted", fix);
        }
    }

    /// True if an option or variable names a JAAS file for Java.
    fn has_file(&self) -> bool {
        const FILE: &str = "java.security.auth.login.config";
        let own = &self.context.values.kafka;
        let named = own.env.values().any(|env| env.value.as_ref().is_some_and(|text| text.contains(FILE)));
        named || own.jvm_options.iter().any(|option| option.0.contains(FILE))
    }
}
