//! Judges each property of a server by itself.

use std::collections::HashMap;
use std::sync::Arc;

use kube_verdict::Source;
use kube_verdict::source::{Severity, excerpt};
use kube_verdict::verdict::Found;

use super::{Configuration, Setting};
use crate::platform::connector;
use crate::property::{MISSING_PREFIX, Mistake, Server, Version, beside_others, find, judge, judge_name};

pub const LAST_WITH_ZOOKEEPER: Version = Version { major: 3, minor: 9 };

/// Returns the findings about the properties of one server.
pub fn found(source: &Arc<Source>, configuration: &Configuration) -> Vec<Found> {
    let server = server(configuration);
    // A connector has other properties than its worker.
    let is_connector = configuration.settings.iter().any(|setting| setting.name == connector::CLASS);
    let last: HashMap<&str, &Setting> = configuration.settings.iter().map(|one| (one.name.as_str(), one)).collect();
    let version = configuration.version.unwrap_or(LAST_WITH_ZOOKEEPER).max(Version::OLDEST);
    let has_empty_zookeeper =
        last.get("zookeeper.connect").is_some_and(|one| one.value.as_deref().is_none_or(str::is_empty));
    let is_reported = |mistake: &Mistake| match mistake.rule {
        // It still works in this version.
        "deprecated-property" => false,
        // A chart for both modes turns ZooKeeper off with an empty address, and leaves its other settings.
        "zookeeper-property" => !has_empty_zookeeper,
        // Another rule names the right variable.
        MISSING_PREFIX => !configuration.is_of_image,
        _ => true,
    };
    let found = configuration.settings.iter().filter(|setting| !is_harmless(setting)).filter_map(|setting| {
        let own = || match configuration.version {
            _ if last[setting.name.as_str()].value != setting.value => Some(repeated(&setting.name)),
            _ if is_connector => None,
            // The tables do not reach further back.
            Some(version) => mistake(server, version.max(Version::OLDEST), setting),
            None => without_version(server, configuration.is_of_image, setting),
        };
        let is_set = |name: &str| last.contains_key(name);
        let own = || beside_others(own().filter(is_reported)?, server, version, &setting.name, is_set);
        let mistake = match setting.mistake.clone() {
            // The line explains the mistake best, and the value says whether the server starts.
            Some(misread) if own().is_some_and(|own| own.severity == Severity::Error) => {
                Mistake { severity: Severity::Error, ..misread }
            }
            Some(misread) => misread,
            None => own()?,
        };
        let mistake = match mistake.rule {
            "unknown-property" if configuration.is_of_image && setting.name.starts_with("cfg.") => Mistake {
                fix: "remove `CFG_` from the name of the variable: only Bitnami's images take it".to_owned(),
                ..mistake
            },
            _ => mistake,
        };
        let place = setting.span.place(source);
        let place = if mistake.is_secret { place.without_text() } else { place };
        let finding = mistake.finding(&setting.name).at(&place);
        let pointer = format!("/{}", setting.path.replace('.', "/"));
        Some(Found { finding, path: setting.path.clone(), pointer, minors: Vec::new() })
    });
    found.collect()
}

/// Tells brokers with ZooKeeper from those without.
fn server(configuration: &Configuration) -> Server {
    let has = |name: &str| configuration.settings.iter().any(|setting| setting.name == name);
    // During a migration to KRaft, nodes have both.
    let is_kraft = has("process.roles") && !has("zookeeper.metadata.migration.enable");
    // The address of ZooKeeper can be in another file.
    let may_have = configuration.version.is_none_or(|version| version <= LAST_WITH_ZOOKEEPER)
        && configuration.settings.iter().any(|setting| setting.name.starts_with("zookeeper."));
    match configuration.server {
        Server::Broker if (has("zookeeper.connect") || may_have) && !is_kraft => Server::ZookeeperBroker,
        server => server,
    }
}

fn mistake(server: Server, version: Version, setting: &Setting) -> Option<Mistake> {
    let name = setting.name.as_str();
    // Producers and consumers often share a file.
    let knows = |client: &Server| find(*client, version, name).is_some();
    let server = match server {
        Server::Producer | Server::Consumer => {
            [server, Server::Producer, Server::Consumer].into_iter().find(knows).unwrap_or(server)
        }
        server => server,
    };
    match setting.value.as_ref().filter(|value| !is_placeholder(value)) {
        Some(value) => judge(server, version, name, value),
        None => judge_name(server, version, name),
    }
}

/// True for what people or programs replace before a server reads it: `<port>`, `@port@`, `%PORT%`, `__PORT__`.
pub fn is_placeholder(value: &str) -> bool {
    let is_between = |(open, close): &(&str, &str)| {
        let inside = value.trim().strip_prefix(open).and_then(|rest| rest.strip_suffix(close));
        inside.is_some_and(|inside| !inside.is_empty())
    };
    [("<", ">"), ("@", "@"), ("%", "%"), ("__", "__")].iter().any(is_between)
}

/// Without a version, a mistake must be one in the last version with ZooKeeper too.
fn without_version(server: Server, is_of_image: bool, setting: &Setting) -> Option<Mistake> {
    let old = mistake(server, LAST_WITH_ZOOKEEPER, setting)?;
    // What Kafka has removed since may be right for the version that runs.
    if old.rule.starts_with("removed-")
        && mistake(server, Version::OLDEST, setting).is_none_or(|own| own.rule != old.rule)
    {
        if old.severity == Severity::Error {
            return Some(Mistake { severity: Severity::Warning, ..old });
        }
        if is_of_image && server == Server::ZookeeperBroker {
            return None;
        }
    }
    if server == Server::ZookeeperBroker {
        return Some(old);
    }
    let new = mistake(server, Version::NEWEST, setting)?;
    if new.rule == old.rule { Some(new) } else { Some(old).filter(|old| old.severity == Severity::Warning) }
}

/// True for ignored properties with the value that is in force anyway. Many files still have them.
fn is_harmless(setting: &Setting) -> bool {
    const JSON: &str = "org.apache.kafka.connect.json.JsonConverter";
    const SAME: [(&str, &str); 4] = [
        ("rest.port", "8083"),
        ("internal.key.converter", JSON),
        ("internal.value.converter", JSON),
        // Older charts of Bitnami have this spelling.
        ("log.retention.check.intervals.ms", "300000"),
    ];
    // An empty `KAFKA_PORT` replaces the variable that Kubernetes adds for a Service called `kafka`.
    let is_unset =
        setting.name == "port" && setting.path.ends_with("env") && setting.value.as_deref().is_none_or(str::is_empty);
    is_unset || SAME.iter().any(|(name, value)| setting.name == *name && setting.value.as_deref() == Some(value))
}

/// A name that occurs again below with another value.
fn repeated(name: &str) -> Mistake {
    let sentence = format!("`{}` is set again below, and only the last value counts", excerpt(name));
    Mistake::warning("repeated-property", sentence, "keep only the one that you mean".to_owned())
}
