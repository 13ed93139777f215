//! The SASL and TLS settings of a listener, and those that it does not read.

use crate::change::words::quoted;
use crate::judge::{Fault, found, is_unknown, when};
use crate::platform::Platform;
use crate::platform::listener::protocol;
use crate::platform::process::Process;

pub const MECHANISM: &str = "sasl.mechanism.inter.broker.protocol";

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    found([when(process.is_node(), || unused(process))])
}

/// Returns the names of all listeners with their protocols.
pub fn listeners(process: &Process) -> Vec<(String, String)> {
    let property = if process.get("listeners").is_some() { "listeners" } else { "advertised.listeners" };
    let names = process.list(property).filter_map(|text| Some(text.split_once("://")?.0));
    names.map(|name| (name.to_owned(), protocol(process, name))).collect()
}

/// Returns a property of a listener, or the one for all listeners.
pub fn of_listener<'p>(process: &'p Process, listener: &str, property: &str) -> Option<&'p str> {
    process.get(&format!("listener.name.{}.{property}", listener.to_lowercase())).or(process.get(property))
}

pub fn mechanisms(process: &Process, listener: &str) -> Vec<String> {
    let set = of_listener(process, listener, "sasl.enabled.mechanisms").unwrap_or("GSSAPI");
    set.split(',').map(|name| name.trim().to_owned()).filter(|name| !name.is_empty()).collect()
}

/// The name of the listener at which brokers connect to each other.
pub fn of_brokers<'p>(process: &'p Process) -> &'p str {
    let name = process.get("inter.broker.listener.name").or(process.get("security.inter.broker.protocol"));
    name.unwrap_or("PLAINTEXT")
}

/// Finds settings for a login that a listener does not ask for.
fn unused<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "listener-setting";
    const MAP: &str = "listener.security.protocol.map";
    let bound = listeners(process);
    if !process.is_complete || bound.is_empty() || process.get(MAP).is_some_and(is_unknown) {
        return None;
    }
    let mapped = process.list(MAP).filter_map(|pair| pair.split_once(':'));
    let known = mapped.chain(bound.iter().map(|(name, protocol)| (name.as_str(), protocol.as_str())));
    let known: Vec<(&str, &str)> = known.take(100).collect();
    // Controllers often get the settings of their brokers too.
    let is_broker = process.is_broker();
    process.properties.iter().find_map(|(property, value)| {
        let (name, setting) = property.strip_prefix("listener.name.")?.split_once('.')?;
        // A variable cannot tell the underscore in a listener's name from a dot.
        let is_it = |(own, _): &&(&str, &str)| own.split('_').next().is_some_and(|own| own.eq_ignore_ascii_case(name));
        let Some((own, protocol)) = known.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)) else {
            let fix = match known.iter().find(is_it) {
                Some((own, _)) => {
                    format!("write `{}` in its name, with two underscores in a variable", own.to_lowercase())
                }
                None => "correct the name of the listener, or remove it".to_owned(),
            };
            let sentence = format!("{} has no effect: there is no listener {}", quoted(property), quoted(name));
            return is_broker.then(|| secret(process.harms(RULE, property, sentence, fix)));
        };
        let is_lost = setting.contains("sasl.") && !protocol.contains("SASL")
            || setting == "ssl.client.auth" && value != "none" && !protocol.ends_with("SSL");
        is_lost.then(|| {
            let sentence = format!(
                "{} has no effect: listener {} speaks {protocol}, and asks for no such authentication",
                quoted(property),
                quoted(own)
            );
            secret(process.harms(
                RULE,
                property,
                sentence,
                "give the listener a protocol with this authentication, or remove it",
            ))
        })
    })
}

pub fn secret(mut fault: Fault) -> Fault {
    fault.mistake.is_secret = true;
    fault
}
