//! TLS and SASL of brokers: the properties of each listener, and checks for settings that would lock all clients out.

use kube_verdict::source::Findings;

use super::Kafka;
use crate::model::part::listener::Listener;
use crate::model::part::sasl::{Logins, Mechanism};
use crate::model::part::secret::SecretKey;
use crate::model::part::tls::{ClientAuth, ListenerTls};
use crate::model::part::version::PlatformVersion;
use crate::model::resolved::{
    CONTROLLER_LISTENER, Context, Peers, Properties, Security, Tls, check_mechanisms, check_reference,
};

/// The first Confluent Platform whose Kafka (2.7) reads certificates as PEM (KIP-651).
const PEM: (u32, u32) = (6, 1);

/// How long a SASL session lasts (KIP-368). By Kafka's default it outlives its password for ever.
const REAUTHENTICATION_MS: u32 = 600_000;

/// The login module of brokers for SCRAM. It lists no users, because Kafka stores them.
const SCRAM: &str = "org.apache.kafka.common.security.scram.ScramLoginModule required;";

/// Returns the TLS and SASL settings with which the platform's own components connect.
pub fn of_clients(own: &Kafka) -> Security {
    let Some(listener) = own.listeners.get(&own.client_listener) else { return Security::default() };
    Security {
        tls: listener.tls.as_ref().map(|tls| Tls::new(&tls.secret, &tls.ca, &tls.client_secret)),
        sasl: mechanism(listener).map(|(mechanism, logins)| (mechanism, key(&logins.secret, &logins.clients))),
    }
}

/// Returns the TLS and SASL settings with which brokers connect to each other.
pub fn of_brokers(own: &Kafka) -> Security {
    let name = &own.inter_broker_listener;
    let Some(listener) = own.listeners.get(name) else { return Security::default() };
    let login = |(mechanism, logins): (Mechanism, Logins)| {
        // A login without a Secret of its own may be in `configFromSecrets`.
        let other = own.config_from_secrets.get(&jaas(name, mechanism)).filter(|_| logins.secret.is_empty());
        (mechanism, other.cloned().unwrap_or_else(|| key(&logins.secret, &logins.brokers)))
    };
    Security {
        tls: listener.tls.as_ref().map(|tls| Tls::new(&tls.secret, &tls.ca, &tls.secret)),
        sasl: mechanism(listener).map(login),
    }
}

/// Where brokers find the users of a listener.
#[derive(Clone, Copy, PartialEq)]
enum Users {
    /// In its JAAS configuration.
    InSecret,
    /// In the metadata of the cluster.
    InKafka,
}

fn users(mechanism: Mechanism) -> Users {
    match mechanism {
        Mechanism::Plain => Users::InSecret,
        Mechanism::ScramSha256 | Mechanism::ScramSha512 => Users::InKafka,
    }
}

fn key(secret: &str, key: &str) -> SecretKey {
    SecretKey { secret: secret.to_string(), key: key.to_string() }
}

fn mechanism(listener: &Listener) -> Option<(Mechanism, Logins)> {
    listener.authentication.as_ref()?.mechanisms().into_iter().next()
}

/// Returns the stores of brokers for a listener. They need the CA only where they check certificates: those of clients,
/// or those of other brokers.
fn stores(own: &Kafka, name: &str, tls: &ListenerTls) -> Tls {
    let checks = tls.client_auth != ClientAuth::None || name == own.inter_broker_listener;
    Tls::new(&tls.secret, if checks { &tls.ca } else { "" }, &tls.secret)
}

fn jaas(name: &str, mechanism: Mechanism) -> String {
    format!("listener.name.{name}.{}.sasl.jaas.config", mechanism.name().to_lowercase())
}

/// Sets the properties of all listeners with TLS or SASL.
pub fn properties(own: &Kafka, properties: &mut Properties) {
    for (name, listener) in &own.listeners {
        listener_properties(own, name, listener, properties);
    }
    if own.listeners.values().any(|listener| listener.authentication.is_some()) {
        properties.set("connections.max.reauth.ms", REAUTHENTICATION_MS);
    }
}

fn listener_properties(own: &Kafka, name: &str, listener: &Listener, properties: &mut Properties) {
    let prefix = format!("listener.name.{name}.");
    if let Some(tls) = &listener.tls {
        stores(own, name, tls).properties(&prefix, properties);
        let auth = match tls.client_auth {
            ClientAuth::None => "none",
            ClientAuth::Requested => "requested",
            ClientAuth::Required => "required",
        };
        properties.set(&format!("{prefix}ssl.client.auth"), auth);
    }
    let Some((mechanism, _)) = mechanism(listener) else { return };
    properties.set(&format!("{prefix}sasl.enabled.mechanisms"), mechanism.name());
    if users(mechanism) == Users::InKafka {
        properties.set(&jaas(name, mechanism), SCRAM);
    }
    if *name == own.inter_broker_listener {
        properties.set("sasl.mechanism.inter.broker.protocol", mechanism.name());
    }
}

/// Returns the properties of listeners whose values are in Secrets.
pub fn secrets(own: &Kafka) -> Vec<(String, SecretKey)> {
    own.listeners.iter().flat_map(|(name, listener)| listener_secrets(own, name, listener)).collect()
}

fn listener_secrets(own: &Kafka, name: &str, listener: &Listener) -> Vec<(String, SecretKey)> {
    let tls = listener.tls.as_ref().map(|tls| stores(own, name, tls).secrets(&format!("listener.name.{name}.")));
    let mut all = tls.unwrap_or_default();
    if let Some((Mechanism::Plain, logins)) = mechanism(listener).filter(|(_, logins)| !logins.secret.is_empty()) {
        all.push((jaas(name, Mechanism::Plain), key(&logins.secret, &logins.brokers)));
    }
    all
}

/// Returns the settings with which controllers connect to brokers that use ZooKeeper: the listener and login of brokers
/// among themselves, and the user's own properties for it.
pub fn of_peers(own: &Kafka) -> Peers {
    let name = &own.inter_broker_listener;
    let Some(listener) = own.listeners.get(name) else { return Peers::default() };
    let (shown, prefix) = (name.to_uppercase(), format!("listener.name.{name}."));
    let protocols = [Listener::of_controllers().mapped(CONTROLLER_LISTENER), listener.mapped(&shown)].join(",");
    let mut peers = Peers::default();
    peers.properties.set("inter.broker.listener.name", shown).set("listener.security.protocol.map", protocols);
    listener_properties(own, name, listener, &mut peers.properties);
    peers.secrets = listener_secrets(own, name, listener);
    // A listener inherits `ssl.*`. The encoder decrypts the passwords of dynamic configurations in ZooKeeper.
    let is_theirs = |property: &str| {
        [prefix.as_str(), "zookeeper.", "password.encoder."].iter().any(|start| property.starts_with(start))
            || listener.tls.is_some() && property.starts_with("ssl.")
    };
    for (property, value) in own.config.iter().filter(|(property, _)| is_theirs(property)) {
        peers.properties.set(property, value);
    }
    let from_secrets = own.config_from_secrets.iter().filter(|(property, _)| is_theirs(property));
    peers.secrets.extend(from_secrets.map(|(property, at)| (property.clone(), at.clone())));
    peers
}

/// Reports listeners to which no client could connect.
pub fn check(context: &Context, version: &PlatformVersion, findings: &mut Findings) {
    for (name, listener) in &context.values.kafka.listeners {
        let one = CheckedListener { context, name, path: ["kafka", "listeners", name] };
        one.outside(listener, findings);
        if let Some(tls) = &listener.tls {
            one.tls(tls, version, findings);
        }
        if let Some(authentication) = &listener.authentication {
            let mechanisms = authentication.mechanisms();
            match &mechanisms[..] {
                [(mechanism, logins)] => one.login(listener, *mechanism, logins, findings),
                _ => {
                    let path = [&one.path[..], &["authentication"]].concat();
                    check_mechanisms(context, &path, mechanisms.len(), findings);
                }
            }
        }
    }
}

/// A listener that is checked, and its path in the values.
struct CheckedListener<'a> {
    context: &'a Context<'a>,
    name: &'a str,
    path: [&'a str; 3],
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

    fn is(&self, listener: &str) -> bool {
        self.name == listener
    }

    /// Warns if clients outside the cluster need no login, or send their data as text.
    fn outside(&self, listener: &Listener, findings: &mut Findings) {
        let balancer = listener.expose.load_balancer.as_ref();
        if listener.expose.ways().is_empty() || balancer.is_some_and(|balancer| !balancer.source_ranges.is_empty()) {
            return;
        }
        let needs_certificate = listener.tls.as_ref().is_some_and(|tls| tls.client_auth == ClientAuth::Required)
            || self.is_said(&["ssl.client.auth"]);
        let (sentence, fix) = match (&listener.tls, &listener.authentication) {
            (None, None) => (
                "everybody outside the cluster can use this listener: it has no TLS and no login",
                "add `tls` and `authentication`",
            ),
            (Some(_), None) if !needs_certificate => (
                "everybody outside the cluster can use this listener: it has no login",
                "add `authentication`, or `clientAuth: required` to `tls`",
            ),
            // `plain-in-the-clear` says more about PLAIN.
            (None, Some(login)) if login.plain.is_none() => {
                ("clients outside the cluster send their data unencrypted", "add `tls`")
            }
            _ => return,
        };
        let path = [&self.path[..], &["expose"]].concat();
        self.context.warning(findings, "open-listener", &path, sentence, fix);
    }

    fn tls(&self, tls: &ListenerTls, version: &PlatformVersion, findings: &mut Findings) {
        let own = &self.context.values.kafka;
        let path = [&self.path[..], &["tls"]].concat();
        if tls.secret.is_empty() {
            if !self.is_said(&["ssl.keystore.location", "ssl.keystore.certificate.chain"]) {
                let fix = "set `secret` to one with tls.crt, tls.key and ca.crt, as cert-manager writes it";
                self.error("no-certificate", &["tls"], "brokers have no certificate for this listener", fix, findings);
            }
        } else {
            // If `ca` is empty, brokers trust the CAs of Java.
            let ca: &[(&str, &str)] = if tls.ca.is_empty() { &[] } else { &[("ca", &tls.ca)] };
            check_reference(self.context, &path, ("secret", &tls.secret), ca, findings);
            if version.minor() < PEM {
                let sentence = "certificates as PEM are read from Confluent Platform 6.1 on";
                let fix = "take a newer version, or remove `secret` and name key stores in kafka.config";
                self.error("pem-version", &["tls", "secret"], sentence, fix, findings);
            }
        }
        if !tls.client_secret.is_empty() {
            check_reference(self.context, &path, ("clientSecret", &tls.client_secret), &[], findings);
        } else if tls.client_auth == ClientAuth::Required && self.is(&own.client_listener) {
            let fix = "set `clientSecret`, or kafka.clientListener to another listener";
            let sentence = "the platform's own components have no client certificate";
            self.error("no-client-certificate", &["tls", "clientAuth"], sentence, fix, findings);
        }
    }

    fn login(&self, listener: &Listener, mechanism: Mechanism, logins: &Logins, findings: &mut Findings) {
        let own = &self.context.values.kafka;
        let key = ["authentication", mechanism.key()];
        if !logins.secret.is_empty() {
            let path = [&self.path[..], &key].concat();
            let all = [("clients", logins.clients.as_str()), ("brokers", &logins.brokers)];
            // For SCRAM brokers need no key: Kafka stores the users.
            let keys = if users(mechanism) == Users::InSecret { &all[..] } else { &all[..1] };
            check_reference(self.context, &path, ("secret", &logins.secret), keys, findings);
        } else if mechanism == Mechanism::Plain && !self.is_said(&["plain.sasl.jaas.config"]) && !self.has_file() {
            let fix = format!("set `secret` to one with the keys `{}` and `{}`", logins.brokers, logins.clients);
            self.error("no-login", &key, "this listener has no users", &fix, findings);
        } else if self.is(&own.client_listener) {
            let fix = "set `secret`, or kafka.clientListener to another listener";
            self.error("no-login", &key, "the platform's own components have no login", fix, findings);
        }
        if users(mechanism) == Users::InKafka && self.is(&own.inter_broker_listener) {
            let sentence = "the first broker could not log in, because only running brokers can store SCRAM users";
            let fix = "take `plain`, or TLS with `clientAuth: required`, or another kafka.interBrokerListener";
            self.error("scram-between-brokers", &key, sentence, fix, findings);
        }
        if mechanism == Mechanism::Plain && listener.tls.is_none() {
            let path = [&self.path[..], &key].concat();
            let fix = "add `tls`, or take scramSha512";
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
