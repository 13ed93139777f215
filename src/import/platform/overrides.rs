//! Security that a source sets with properties of the brokers. cpgen derives those from its listeners.

use std::collections::HashMap;

use super::authorization::Authorization;
use super::listeners::{Listener, Listeners};
use super::properties::Settings;
use super::{Conversion, security};
use crate::import::engine::Writer;
use crate::import::engine::report::Fate;

/// Moves the properties for TLS, SASL and ACLs from `settings` to the listeners.
pub fn adopt(c: &mut Conversion, listeners: &mut Listeners, settings: &mut Settings) {
    let map = settings.take(c, "listener.security.protocol.map", "listeners");
    let pairs = map.iter().flat_map(|(map, _)| map.split(',')).filter_map(|pair| pair.split_once(':'));
    let protocols: HashMap<String, String> =
        pairs.map(|(name, protocol)| (name.trim().to_lowercase(), protocol.trim().to_uppercase())).collect();
    let controller = settings.value("controller.listener.names").unwrap_or("controller").to_lowercase();
    if let Some((_, hit)) = map.as_ref().filter(|_| protocols.get(&controller).is_some_and(|one| one != "PLAINTEXT")) {
        security::quorum(c, &hit.implied("controllers"));
    }
    let between = listeners.between.name.clone();
    for listener in listeners.all() {
        // Without an entry, a listener that is named like a protocol has that protocol.
        let by_name = ["ssl", "sasl_ssl", "sasl_plaintext"].contains(&listener.old.as_str());
        let protocol = protocols.get(&listener.old).cloned().or(by_name.then(|| listener.old.to_uppercase()));
        secure(c, listener, protocol.as_deref(), listener.name == between, settings);
    }
    authorize(c, listeners, settings);
    settings.0.retain(|name, (_, hit)| {
        let own = name.strip_prefix("listener.name.").and_then(|rest| Some(rest.split_once('.')?.1));
        let fate = match own.unwrap_or(name) {
            "sasl.enabled.mechanisms" | "sasl.mechanism.inter.broker.protocol" | "ssl.client.auth" => {
                Fate::Mapped("kafka.listeners".into())
            }
            "sasl.mechanism.controller.protocol" => Fate::Mapped("kraft.listeners".into()),
            rest if rest.ends_with("sasl.jaas.config")
                || ["ssl.key", "ssl.truststore"].iter().any(|start| rest.starts_with(start)) =>
            {
                Fate::Dropped("the listeners read it from a Secret of their own".into())
            }
            rest if rest.starts_with("sasl.") || (own.is_some() && rest.contains(".sasl.")) => Fate::Open(
                "it is left out, because cpgen sets up SASL itself; add it to kafka.config if you need it".into(),
            ),
            _ => return true,
        };
        c.tell(hit, fate);
        false
    });
}

fn secure(c: &mut Conversion, listener: &mut Listener, protocol: Option<&str>, is_between: bool, settings: &Settings) {
    let own = |name: &str| settings.value(&format!("listener.name.{}.{name}", listener.old));
    let security = &mut listener.security;
    let had_sasl = security.sasl.is_some();
    let has_sasl = protocol.map_or(had_sasl, |protocol| !matches!(protocol, "PLAINTEXT" | "SSL"));
    if let Some(protocol) = protocol {
        security.has_tls = !matches!(protocol, "PLAINTEXT" | "SASL_PLAINTEXT");
        if !["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"].contains(&protocol) {
            c.open(&listener.hit.implied("protocol"), "Kafka has no such protocol, so the listener has SASL_SSL");
        }
    }
    // Kafka ignores the general `ssl.client.auth` on a listener with SASL.
    let general = settings.value("ssl.client.auth").filter(|_| !has_sasl && security.client_auth.is_none());
    match own("ssl.client.auth").or(general).map(str::to_lowercase).as_deref() {
        None => {}
        Some("none" | "") => security.client_auth = None,
        Some("requested") => security.client_auth = Some("requested"),
        Some(_) => security.client_auth = Some("required"),
    }
    let of_brokers = settings.value("sasl.mechanism.inter.broker.protocol").filter(|_| is_between);
    let general = settings.value("sasl.enabled.mechanisms").filter(|_| !had_sasl);
    let enabled = own("sasl.enabled.mechanisms").or(general);
    let names = of_brokers.or(enabled);
    if !has_sasl {
        security.sasl = None;
    } else if names.is_some() || !had_sasl {
        let names: Vec<&str> = names.unwrap_or_default().split(',').collect();
        let hit = listener.hit.implied("SASL");
        security.sasl = names.iter().find_map(|name| security::mechanism(name));
        match security.sasl {
            None => security.close(c, &hit),
            Some(first) => {
                let enabled: Vec<&str> = enabled.into_iter().flat_map(|names| names.split(',')).collect();
                listener.further =
                    enabled.iter().filter_map(|name| security::mechanism(name)).filter(|one| *one != first).collect();
                if enabled.iter().any(|name| security::mechanism(name).is_none()) {
                    c.open(&hit, "only PLAIN and SCRAM are converted; for OAUTHBEARER, set `authentication.oauth`");
                }
            }
        }
    }
}

fn authorize(c: &mut Conversion, listeners: &mut Listeners, settings: &mut Settings) {
    let class = settings.take(c, "authorizer.class.name", "authorization").filter(|(class, _)| !class.is_empty());
    if let Some((class, hit)) = class {
        let authorization = listeners.authorization.get_or_insert(Authorization::new(hit.clone()));
        if !["AclAuthorizer", "StandardAuthorizer"].iter().any(|end| class.ends_with(end)) {
            authorization.replace_other(c, &hit);
        }
    }
    for name in ["super.users", "allow.everyone.if.no.acl.found"] {
        let Some(authorization) = &mut listeners.authorization else {
            settings.0.shift_remove(name).iter().for_each(|(_, hit)| c.leave(hit, "there is no authorizer"));
            continue;
        };
        match settings.take(c, name, "authorization") {
            Some((users, hit)) if name == "super.users" => authorization.add_super_users(c, &users, &hit),
            Some((allows, hit)) => authorization.read_default(c, &allows, &hit),
            None => {}
        }
    }
}
