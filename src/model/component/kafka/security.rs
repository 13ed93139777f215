//! TLS and SASL of the listeners of brokers: their properties, and the settings of their clients.

use super::Kafka;
use crate::model::component::derived::listener::{jaas, listener_settings, mechanism_of_components, of_nodes, stores};
use crate::model::part::listener::Listener;
use crate::model::part::secret::SecretKey;
use crate::model::resolved::{Peers, Properties, Security, Tls};

/// How long a SASL session lasts (KIP-368). By Kafka's default it outlives its password for ever.
const REAUTHENTICATION_MS: u32 = 600_000;

/// Returns the TLS and SASL settings with which the platform's own components connect.
pub fn of_clients(own: &Kafka) -> Security {
    let Some(listener) = own.listeners.get(&own.client_listener) else { return Security::default() };
    let login = mechanism_of_components(listener);
    let mut mechanisms = listener.authentication.iter().zip(&login);
    Security {
        tls: listener.tls.as_ref().map(|tls| stores(tls, tls.trust_key(), &tls.client_secret)),
        is_per_component: mechanisms.any(|(all, (mechanism, _))| all.is_per_component(*mechanism)),
        sasl: login.map(|(mechanism, logins)| (mechanism, SecretKey::of(&logins.secret, &logins.clients))),
        custom: None,
    }
}

/// Returns the TLS and SASL settings with which brokers connect to each other.
pub fn of_brokers(own: &Kafka) -> Security {
    let name = &own.inter_broker_listener;
    let mut security = own.listeners.get(name).map(of_nodes).unwrap_or_default();
    // A login without a Secret of its own may be in `configFromSecrets`.
    if let Some((mechanism, login)) = security.sasl.as_mut().filter(|(_, login)| login.secret.is_empty())
        && let Some(other) = own.config_from_secrets.get(&jaas(name, *mechanism))
    {
        login.clone_from(other);
    }
    security
}

/// Returns the properties with which Kafka's tools in the pod of a broker act as a node, if a certificate is all that it takes.
pub fn of_tools(own: &Kafka) -> Option<Properties> {
    let name = &own.inter_broker_listener;
    let tls = own.listeners.get(name)?.tls.as_ref().filter(|tls| !tls.node_subject.is_empty())?;
    let mut all = Properties::default();
    all.set("security.protocol", "SSL")
        .set("config.providers", "dir")
        .set("config.providers.dir.class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider")
        // They begin at `localhost`.
        .set("ssl.endpoint.identification.algorithm", "");
    let stores = Tls { reloads: false, ..stores(tls, tls.trust_key(), &tls.secret) };
    stores.properties("", &mut all);
    for (property, at) in stores.secrets("") {
        let (folder, file) =
            (format!("/etc/cpgen/secrets/{}/{}", at.secret, at.key), format!("listener.name.{name}.{property}"));
        let is_file = property.ends_with(".location");
        all.set(&property, if is_file { format!("{folder}/{file}") } else { format!("${{dir:{folder}:{file}}}") });
    }
    Some(all)
}

/// Returns the properties of all listeners of brokers.
pub fn settings(own: &Kafka) -> Peers {
    let mut all = Peers::default();
    own.listeners.iter().for_each(|(name, listener)| of_broker(own, name, listener, &mut all));
    if own.listeners.values().any(|listener| listener.authentication.is_some()) {
        all.properties.set("connections.max.reauth.ms", REAUTHENTICATION_MS);
    }
    all
}

fn of_broker(own: &Kafka, name: &str, listener: &Listener, all: &mut Peers) {
    let is_between = name == own.inter_broker_listener;
    listener_settings(name, listener, is_between, all);
    if let Some((mechanism, _)) = listener.mechanisms().first().filter(|_| is_between) {
        all.properties.set("sasl.mechanism.inter.broker.protocol", mechanism.name());
    }
}

/// Returns the settings with which controllers connect to brokers that use ZooKeeper: the listener and authentication of brokers
/// among themselves, and the user's own properties for it.
pub fn of_peers(own: &Kafka) -> Peers {
    // The encoder decrypts the passwords of dynamic configurations in ZooKeeper.
    of_controllers(own, &["zookeeper.", "password.encoder."], "")
}

/// Returns the settings with which Self-Balancing, which runs in the active controller, connects to the brokers.
pub(crate) fn of_balancer(own: &Kafka) -> Peers {
    // Without this prefix, the brokers' `ssl.*` would change the controllers' own listener.
    of_controllers(own, &[], &format!("listener.name.{}.", own.inter_broker_listener))
}

/// Also copies the user's properties with `other_prefixes`. `ssl_prefix` goes before the `ssl.*` that the listener inherits.
fn of_controllers(own: &Kafka, other_prefixes: &[&str], ssl_prefix: &str) -> Peers {
    let name = &own.inter_broker_listener;
    let Some(listener) = own.listeners.get(name) else { return Peers::default() };
    let (shown, prefix) = (name.to_uppercase(), format!("listener.name.{name}."));
    let mut peers = Peers::default();
    peers
        .properties
        .set("listener.security.protocol.map", listener.mapped(&shown))
        .set("inter.broker.listener.name", shown);
    of_broker(own, name, listener, &mut peers);
    let (derived, workload) = (peers.clone(), own.workload());
    let is_set = |name: &str| {
        workload.sets(name)
            || derived.properties.get(name).is_some()
            || derived.secrets.iter().any(|(other, _)| other == name)
    };
    let copied_name = |property: &String| {
        if listener.tls.is_some() && property.starts_with("ssl.") {
            return Some(format!("{ssl_prefix}{property}")).filter(|name| name == property || !is_set(name));
        }
        other_prefixes
            .iter()
            .chain([&prefix.as_str()])
            .any(|start| property.starts_with(start))
            .then(|| property.clone())
    };
    for (name, value) in own.config.iter().filter_map(|(property, value)| Some((copied_name(property)?, value))) {
        peers.properties.set(&name, value);
    }
    peers
        .secrets
        .extend(own.config_from_secrets.iter().filter_map(|(property, at)| Some((copied_name(property)?, at.clone()))));
    peers
}
