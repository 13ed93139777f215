//! Certificates, their stores, and versions of TLS.

use super::listeners;
use super::listeners::{of_brokers, of_listener};
use crate::change::words::quoted;
use crate::judge::{Fault, found, when};
use crate::platform::Platform;
use crate::platform::listener::protocol;
use crate::platform::process::{Process, Program};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let lacks_keys = when(process.program == Program::Kafka && process.is_complete, || {
        listeners::listeners(process).iter().find_map(|(name, protocol)| keys(process, name, protocol))
    });
    found([lacks_keys, old_tls(process), pem(process)])
}

/// Finds a list with only such versions of TLS as Java has turned off.
fn old_tls<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const OLD: [&str; 3] = ["SSLv3", "TLSv1", "TLSv1.1"];
    let is_old = |name: &str| process.get(name).is_some() && process.list(name).all(|one| OLD.contains(&one));
    let name = process.properties.keys().find(|name| name.ends_with("ssl.enabled.protocols") && is_old(name))?;
    // Such a file can turn them on again.
    let has_file = process.variables.values().any(|value| value.contains("java.security.properties"));
    let sentence = format!("{} has only versions of TLS that Java refuses: no handshake succeeds", quoted(name));
    (!has_file).then(|| process.harms("old-tls", name, sentence, "write `TLSv1.2,TLSv1.3`, or remove it"))
}

fn keys<'o>(process: &Process<'o>, listener: &str, protocol: &str) -> Option<Fault<'o>> {
    const STORES: [&str; 5] = [
        "ssl.keystore.location",
        "ssl.keystore.certificate.chain",
        "ssl.keystore.key",
        "ssl.keystore.filename",
        "ssl.engine.factory.class",
    ];
    let is_missing =
        protocol.ends_with("SSL") && STORES.iter().all(|name| of_listener(process, listener, name).is_none());
    is_missing.then(|| {
        const RULE: &str = "missing-certificate";
        const PLACE: &str = "listener.security.protocol.map";
        let sentence = format!("listener {} uses TLS, and the broker has no certificate", quoted(listener));
        let fix = "set `ssl.keystore.location`, `ssl.keystore.password` and `ssl.keystore.type`";
        // At the start, a broker tries the connection to itself.
        if listener == of_brokers(process) {
            process.stops(RULE, PLACE, sentence, fix)
        } else {
            process.harms(RULE, PLACE, sentence, fix)
        }
    })
}

/// Certificates in PEM files have no password for the file, and Kafka must be told that they are PEM.
fn pem<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "pem-store";
    let has_tls = process.list("listeners").filter_map(|text| text.split_once("://"));
    let has_tls = has_tls.map(|(name, _)| protocol(process, name)).any(|protocol| protocol.ends_with("SSL"));
    if process.program != Program::Kafka || !has_tls {
        return None;
    }
    let stores =
        process.properties.iter().filter_map(|(name, value)| Some((name.strip_suffix("store.location")?, value)));
    for (store, path) in stores {
        let of = |end: &str| process.get(&format!("{store}store.{end}"));
        let is_pem = of("type").is_some_and(|kind| kind.eq_ignore_ascii_case("PEM"));
        if is_pem && of("password").is_some() {
            let property = format!("{store}store.password");
            let fix = if store.ends_with("key") {
                format!("remove it, and set `{}.password` if the key has one", store)
            } else {
                "remove it".to_owned()
            };
            return Some(process.stops(RULE, &property, "a PEM file has no password of its own", fix));
        }
        let looks_pem = [".pem", ".crt", ".cer"].iter().any(|end| path.ends_with(end));
        if looks_pem && of("type").is_none() {
            let property = format!("{store}store.location");
            let sentence = format!("Kafka reads {} as a Java key store", quoted(path));
            return Some(process.stops(RULE, &property, sentence, format!("add `{store}store.type=PEM`")));
        }
    }
    None
}
