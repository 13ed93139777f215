//! The addresses that brokers advertise, from the templates that their start script fills in.

use std::collections::BTreeMap;

use serde_json::Value;

use super::pod;
use crate::manifest::json::text;

/// What one broker has read of the configuration of its StatefulSet.
#[derive(Clone, Debug, Default)]
pub struct Templates {
    /// `advertised.listeners`, by the name of the file: `pod.properties`, or `pod-ID.properties` for a single broker.
    files: BTreeMap<String, String>,
    /// True if the brokers themselves do not compare host names with certificates.
    pub ignores_names: bool,
    /// `controller.listener.names`.
    of_controllers: String,
}

pub struct Advertised {
    /// In lower case, as its container port is called.
    pub listener: String,
    pub host: String,
    pub port: u64,
    /// True if the values give this broker an address of its own, so that something else may lead to it.
    pub is_custom: bool,
    pub is_of_controller: bool,
}

impl Templates {
    /// Reads lines of `FILE PROPERTY=VALUE`.
    pub fn parse(lines: &str) -> Templates {
        let mut templates = Templates::default();
        for (file, property) in lines.lines().filter_map(|line| line.split_once(' ')) {
            match property.split_once('=').unwrap_or_default() {
                ("advertised.listeners", addresses) => {
                    templates.files.insert(file.to_owned(), addresses.replace('\\', ""));
                }
                ("controller.listener.names", names) => names.clone_into(&mut templates.of_controllers),
                (key, value) => {
                    templates.ignores_names |= key == "ssl.endpoint.identification.algorithm" && value.is_empty()
                }
            }
        }
        templates
    }

    /// Returns the addresses of a broker, without those that need a fact which its pod lacks so far.
    pub fn of(&self, broker: &Value) -> Vec<Advertised> {
        let own = pod::node_id(broker).and_then(|id| self.files.get(&format!("pod-{id}.properties")));
        let common = self.files.get("pod.properties").map_or("", String::as_str);
        let address = |template: &str| {
            let filled = filled(template, broker)?;
            let (listener, address) = filled.split_once("://")?;
            let (host, port) = address.rsplit_once(':')?;
            Some(Advertised {
                listener: listener.to_lowercase(),
                host: host.trim_matches(['[', ']']).to_owned(),
                port: port.parse().ok()?,
                is_custom: !common.split(',').any(|usual| usual == template),
                is_of_controller: self.of_controllers.split(',').any(|name| name == listener),
            })
        };
        own.map_or(common, String::as_str).split(',').filter_map(address).collect()
    }
}

impl Advertised {
    /// True for the name that the headless Service gives to the pod.
    pub fn is_of_pod(&self, broker: &Value) -> bool {
        self.host.starts_with(&format!("{}.{}", pod::name(broker), text(broker, "/spec/subdomain")))
    }

    pub fn is_loopback(&self) -> bool {
        self.host == "localhost" || self.host.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback())
    }
}

/// Does what `pod_properties` in functions.sh does.
fn filled(template: &str, broker: &Value) -> Option<String> {
    let ordinal: i64 = pod::name(broker).rsplit('-').next()?.parse().ok()?;
    let mut pieces = template.split('{');
    let mut whole = pieces.next()?.to_owned();
    for piece in pieces {
        let (word, rest) = piece.split_once('}')?;
        whole += &match word {
            "pod" => pod::name(broker).to_owned(),
            "id" => pod::node_id(broker)?.to_string(),
            "ordinal" => ordinal.to_string(),
            "hostIP" | "podIP" => broker["status"][word].as_str()?.to_owned(),
            _ => word.strip_suffix("+ordinal")?.parse::<i64>().ok()?.checked_add(ordinal)?.to_string(),
        };
        whole += rest;
    }
    Some(whole)
}
