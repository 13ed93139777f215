//! Listeners. The chart's keys become Kafka's properties first, as in the chart, so that the user's properties replace them.

use indexmap::IndexMap;

use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer};
use crate::import::platform::listeners::{Listener, Listeners};
use crate::import::platform::properties::Settings;
use crate::import::platform::{Conversion, overrides, security};
use crate::model::part::sasl::Mechanism;

/// Listeners by name, in capitals: their port, their protocol and their key.
pub type Declared = IndexMap<String, (u64, String, Hit)>;

const MECHANISMS: &str = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512";

/// Sets a property from the first of `keys` that is set, or else to the chart's default.
fn setting(c: &mut Conversion, settings: &mut Settings, values: &Hit, keys: &[&str], (name, default): (&str, &str)) {
    match values.first(keys) {
        Some(hit) => settings.add(c, name.into(), hit.words().join(","), hit),
        None if default.is_empty() => {}
        None => settings.add(c, name.into(), default.into(), values.implied(name)),
    }
}

/// Reads `listeners` of version 24 and later.
pub fn of_new(c: &mut Conversion, values: &Hit, had_kraft: bool, settings: &mut Settings) -> Declared {
    let own = [("client", "CLIENT", 9092), ("interbroker", "INTERNAL", 9094)];
    let controller = had_kraft.then_some(("controller", "CONTROLLER", 9093));
    if let Some(hit) = values.get("listeners.controller").filter(|_| !had_kraft) {
        c.leave(&hit, "there are no controllers");
    }
    let external = values.is_on("externalAccess.enabled").then_some(("external", "EXTERNAL", 9095));
    if let Some(hit) = values.get("listeners.external").filter(|_| external.is_none()) {
        c.leave(&hit, "externalAccess is off");
    }
    let own = own
        .into_iter()
        .chain(controller)
        .chain(external)
        .map(|(key, name, port)| (values.part(&format!("listeners.{key}")), name, port));
    let extra = c.list(values, "listeners.extraListeners").into_iter().map(|hit| (hit, "EXTRA", 9096));
    let mut declared = Declared::new();
    for (hit, default, port) in own.chain(extra) {
        let name = c.text(&hit, "name", "listeners").unwrap_or_else(|| default.into()).to_uppercase();
        let port = c.number(&hit, "containerPort", "listeners").unwrap_or(port);
        let protocol = c.text(&hit, "protocol", "listeners").unwrap_or_else(|| "SASL_PLAINTEXT".into());
        let client_auth = format!("listener.name.{}.ssl.client.auth", name.to_lowercase());
        setting(c, settings, &hit, &["sslClientAuth"], (&client_auth, ""));
        match default {
            "INTERNAL" => settings.add(c, "inter.broker.listener.name".into(), name.clone(), hit.implied("name")),
            "CONTROLLER" => settings.add(c, "controller.listener.names".into(), name.clone(), hit.implied("name")),
            _ => {}
        }
        declared.insert(name, (port, protocol, hit));
    }
    for (key, property) in [
        ("listeners.overrideListeners", ("listeners", "")),
        ("listeners.advertisedListeners", ("advertised.listeners", "")),
        ("listeners.securityProtocolMap", ("listener.security.protocol.map", "")),
        ("sasl.enabledMechanisms", ("sasl.enabled.mechanisms", MECHANISMS)),
        ("sasl.interBrokerMechanism", ("sasl.mechanism.inter.broker.protocol", "PLAIN")),
        ("tls.sslClientAuth", ("ssl.client.auth", "required")),
    ] {
        setting(c, settings, values, &[key], property);
    }
    declared
}

/// Reads `auth` of the versions before 24.
pub fn of_old(c: &mut Conversion, values: &Hit, settings: &mut Settings) -> Declared {
    // The first versions have one switch for TLS and SASL.
    let unset = if c.is_on(values, "auth.enabled", "listeners") { "sasl_tls" } else { "plaintext" };
    let client = c.text(values, "auth.clientProtocol", "listeners").unwrap_or_else(|| unset.into());
    let shift = u64::from(c.has_kraft);
    let all = [
        ("client", 9092, "clientProtocol", true),
        ("internal", 9093 + shift, "interBrokerProtocol", true),
        ("external", 9094 + shift, "externalClientProtocol", values.is_on("externalAccess.enabled")),
        ("controller", 9093, "controllerProtocol", c.has_kraft),
    ];
    let mut declared = Declared::new();
    for (name, port, key, _) in all.into_iter().filter(|(.., is_there)| *is_there) {
        let key = format!("auth.{key}");
        let kind = c
            .text(values, &key, "listeners")
            .unwrap_or_else(|| if name == "external" { client.clone() } else { unset.into() });
        let protocol = match kind.as_str() {
            "tls" | "mtls" => "SSL",
            "sasl" => "SASL_PLAINTEXT",
            "sasl_tls" => "SASL_SSL",
            other => other,
        };
        let hit = values.part(&key);
        if kind == "mtls" {
            settings.add(c, format!("listener.name.{name}.ssl.client.auth"), "required".into(), hit.implied("mTLS"));
        }
        let port = c.number(values, &format!("containerPorts.{name}"), "listeners").unwrap_or(port);
        declared.insert(name.to_uppercase(), (port, protocol.into(), hit));
    }
    let between = ["auth.sasl.interBrokerMechanism", "auth.saslInterBrokerMechanism"];
    setting(c, settings, values, &["listeners"], ("listeners", ""));
    setting(c, settings, values, &["listenerSecurityProtocolMap"], ("listener.security.protocol.map", ""));
    setting(c, settings, values, &["interBrokerListenerName"], ("inter.broker.listener.name", "INTERNAL"));
    setting(
        c,
        settings,
        values,
        &["auth.sasl.mechanisms", "auth.saslMechanisms"],
        ("sasl.enabled.mechanisms", MECHANISMS),
    );
    setting(c, settings, values, &between, ("sasl.mechanism.inter.broker.protocol", "PLAIN"));
    declared
}

/// Returns the listeners that the brokers run with. `whole` is the key of the release.
pub fn resolve(c: &mut Conversion, mut declared: Declared, whole: &Hit, settings: &mut Settings) -> Listeners {
    let mut protocols: Vec<String> =
        declared.iter().map(|(name, (_, protocol, _))| format!("{name}:{protocol}")).collect();
    if let Some((text, hit)) = settings.take(c, "listeners", "listeners") {
        let listener = |address: &str| {
            let (name, port) = (address.split_once("://")?.0.trim().to_uppercase(), address.rsplit(':').next()?);
            let own = Hit { key: format!("{} {name}", hit.key), ..hit.implied("") };
            Some((name, (port.trim().parse::<u16>().ok()?.into(), String::new(), own)))
        };
        match text.split(',').map(listener).collect::<Option<Declared>>() {
            Some(own) => declared = own,
            None => c.wrong(&hit, "`NAME://HOST:PORT`, with commas"),
        }
        // Without an entry in the map, the name is the protocol.
        protocols.splice(0..0, declared.keys().map(|name| format!("{name}:{name}")));
    }
    let own = settings.take(c, "listener.security.protocol.map", "listeners");
    protocols.extend(own.map(|(map, _)| map));
    let controller = settings.value("controller.listener.names").unwrap_or("CONTROLLER").to_uppercase();
    declared.shift_remove(&controller);
    settings.add(c, "listener.security.protocol.map".into(), protocols.join(","), whole.implied("protocols"));
    let between = settings.take(c, "inter.broker.listener.name", "interBrokerListener");
    let between = between.and_then(|(name, _)| declared.get_index_of(&name.to_uppercase()));
    let mut clients: Vec<Listener> =
        declared.iter().map(|(name, (port, _, hit))| Listener::new(c, name, *port, hit)).collect();
    let between = match between.or((!clients.is_empty()).then_some(0)) {
        Some(at) => clients.remove(at),
        None => Listener::new(c, "replication", 9091, whole),
    };
    let mut listeners = Listeners { between, clients, authorization: None };
    overrides::adopt(c, &mut listeners, settings);
    listeners
}

/// Converts the users that the chart creates. `default` is the name of its own one.
///
/// The chart gives each user a login for every mechanism. In cpgen a user has one for SCRAM: it gets the one that the notes of
/// the chart tell clients to use.
pub fn users(c: &mut Conversion, values: &Hit, listeners: &Listeners, default: &str) {
    const KEYS: [&str; 3] = ["sasl.client.users", "auth.sasl.jaas.clientUsers", "auth.jaas.clientUsers"];
    // An empty list replaces the chart's own.
    let named = values.first(&KEYS).or_else(|| KEYS.iter().find_map(|key| values.find(key)));
    let names = named.as_ref().map_or(vec![default.to_owned()], Hit::words);
    let hit = named.unwrap_or_else(|| values.implied(&format!("user {default}")));
    let with_logins = listeners.clients.iter().filter(|listener| listener.security.sasl.is_some() && !names.is_empty());
    let offered: Vec<Mechanism> =
        with_logins.flat_map(|listener| listener.security.sasl.iter().chain(&listener.further)).copied().collect();
    let mut scram = [Mechanism::ScramSha256, Mechanism::ScramSha512].into_iter().filter(|own| offered.contains(own));
    if let Some(kept) = scram.next() {
        for (number, name) in names.iter().enumerate() {
            security::scram_user(c, &hit.implied(&format!("user {}", number + 1)), name, kept);
        }
        c.tell(&hit, Fate::Mapped("users".into()));
        if let Some(lost) = scram.next() {
            let (kept, other, key) = (kept.name(), lost.name(), lost.key());
            c.open(
                &hit,
                format!("the users keep {kept} and lose {other}; for clients with {other}, write `{key}` in `users`"),
            );
        }
    }
    if offered.contains(&Mechanism::Plain) {
        c.open(&hit, "add each user with its password to the PLAIN users of the new listeners");
    }
}
