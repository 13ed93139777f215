//! The addresses and logins with which clients connect to brokers.

use std::collections::BTreeSet;

use kube_verdict::diff::{Risk, Stake};

use super::Pair;
use super::side::Side;
use super::words::quoted;
use crate::platform::listener::Listener;
use crate::platform::process::{Process, Program};

const MOST_BROKERS: i64 = 1000;

pub fn risks(pair: &Pair) -> Vec<Risk> {
    let Pair { old, new, before, .. } = pair;
    if old.program != Program::Kafka || !old.is_broker() {
        return Vec::new();
    }
    let mut risks: Vec<Risk> = Vec::new();
    let mut reported = BTreeSet::new();
    // Different patterns can give each broker the same address. Brokers that go are a risk of their own.
    for index in 0..old.replicas.min(new.replicas).clamp(1, MOST_BROKERS) {
        let after = Listener::of_broker(new, index);
        for listener in of_clients(old, index, before) {
            let found = risk(&listener, &after, index, old, new);
            risks.extend(found.filter(|risk| reported.insert(risk.sentence.clone())));
        }
    }
    risks
}

/// Returns the listeners that clients may use, without those that only brokers and controllers use.
fn of_clients(broker: &Process, index: i64, side: &Side) -> Vec<Listener> {
    let mut all = Listener::of_broker(broker, index);
    all.retain(|one| broker.list("controller.listener.names").all(|name| name != one.name));
    let own = broker.get("inter.broker.listener.name").filter(|_| all.len() > 1);
    let port = |one: &Listener| one.address.rsplit(':').next().unwrap_or_default().to_owned();
    let is_used = |one: &Listener| side.connects_to(&port(one), broker.namespace());
    // The chart of Confluent advertises nodes even where nothing leads from them to the broker.
    let is_reachable = |one: &Listener| match one.address.strip_prefix("{hostIP}:") {
        Some(port) => {
            let first = port.trim_matches(|c: char| !c.is_ascii_digit()).parse();
            first.is_ok_and(|first| side.has_node_port(first, broker.namespace()))
        }
        None => true,
    };
    all.into_iter().filter(is_reachable).filter(|one| Some(one.name.as_str()) != own || is_used(one)).collect()
}

fn risk(listener: &Listener, after: &[Listener], index: i64, old: &Process, new: &Process) -> Option<Risk> {
    let (name, address) = (quoted(&listener.name), quoted(&listener.address));
    let dialled = listener.address_of_broker(old, index);
    // New ids are a risk of their own.
    let is_same =
        |other: &&Listener| other.address == listener.address || other.address_of_broker(new, index) == dialled;
    if let Some(same) = after.iter().find(is_same) {
        let problem = refused((listener, old), (same, new))?;
        let instead = "add a second listener with the new settings, move the clients to it, and then remove this one (in cpgen's \
                       values: `kafka.listeners`)";
        return Some(new.risk(Stake::Service, "client-login", format!("listener {name}: {problem}"), instead));
    }
    let sentence = match after.iter().find(|other| other.name == listener.name) {
        Some(moved) => format!(
            "listener {name} moves from {address} to {}: clients that use the old address or cannot reach the new one are cut off",
            quoted(&moved.address)
        ),
        None => format!("listener {name} at {address} goes: its clients cannot connect any more"),
    };
    let instead = "keep it, add the new address as another listener (in cpgen's values: `kafka.listeners`), and remove the old one \
                   when all clients have moved";
    Some(new.risk(Stake::Service, "client-address", sentence, instead))
}

/// Returns which clients cannot authenticate any more, if any.
fn refused((before, old): (&Listener, &Process), (after, new): (&Listener, &Process)) -> Option<String> {
    if before.protocol != after.protocol {
        let (before, after) = (quoted(&before.protocol), quoted(&after.protocol));
        return Some(format!("it takes {after} instead of {before}, and refuses clients with the old setting"));
    }
    let needs_certificate = |one: &Listener, process| one.get(process, "ssl.client.auth") == Some("required");
    if before.protocol.ends_with("SSL") && needs_certificate(after, new) && !needs_certificate(before, old) {
        return Some("it refuses clients without a certificate".to_owned());
    }
    if !before.protocol.starts_with("SASL") {
        return None;
    }
    let (had, has) = (mechanisms(before, old), mechanisms(after, new));
    if let Some(gone) = had.iter().find(|mechanism| !has.contains(*mechanism)) {
        return Some(format!("it refuses the SASL mechanism {}", quoted(gone)));
    }
    let jaas = |one: &Listener, process| one.get(process, "plain.sasl.jaas.config").map(str::to_owned);
    let (had, has) = (jaas(before, old)?, jaas(after, new)?);
    let in_secret = |jaas: &str| Some(jaas.strip_prefix("{secret ")?.strip_suffix('}')?.to_owned());
    match (in_secret(&had), in_secret(&has)) {
        (Some(had), Some(has)) if had != has => Some(format!(
            "its users come from Secret {} instead of {}, and those that only the old one has are refused",
            quoted(&has),
            quoted(&had)
        )),
        (None, None) => {
            let (had, has) = (users(&had), users(&has));
            let gone = had.difference(&has).next()?;
            Some(format!("the credential of user {} goes", quoted(gone)))
        }
        _ => None,
    }
}

fn mechanisms(listener: &Listener, process: &Process) -> BTreeSet<String> {
    let enabled = listener.get(process, "sasl.enabled.mechanisms").unwrap_or("GSSAPI");
    enabled.split(',').map(|mechanism| mechanism.trim().to_owned()).collect()
}

/// Returns the names in a JAAS configuration: `user_NAME="PASSWORD"`.
fn users(jaas: &str) -> BTreeSet<&str> {
    let options = jaas.split([' ', ';']).filter_map(|option| option.split_once('='));
    options.filter_map(|(name, _)| name.strip_prefix("user_")).collect()
}
