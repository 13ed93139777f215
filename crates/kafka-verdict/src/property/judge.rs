use kube_verdict::source::{Severity, excerpt};

use super::scope::{Scope, scopes};
use super::table::{self, Property, Type};
use super::{Mistake, Server, Version, near, renamed, value};
use crate::properties::unquoted;

/// Nobody writes a longer name.
const LONGEST: usize = 250;

pub(crate) const MISSING_PREFIX: &str = "missing-prefix";

/// Returns what is wrong with a property, if anything is. `version` is that of Kafka, also for the servers of
/// Confluent.
///
/// The value is read as Kafka reads it. Values with references such as `${file:...}` are not judged, and neither are
/// names that resemble no known one.
pub fn judge(server: Server, version: Version, name: &str, value: &str) -> Option<Mistake> {
    let wrong = known(server, version, name).and_then(|(is_own, property)| {
        let mistake =
            removed_class(&property, version, name, value).or_else(|| value::judge(&property, version, name, value))?;
        let stops = is_own && !property.is_documented && table::is_exact(server, version);
        Some(if stops { mistake } else { Mistake { severity: Severity::Warning, ..mistake } })
    });
    wrong.or_else(|| judge_name(server, version, name)).or_else(|| in_quotes(server, version, name, value))
}

/// Finds quotation marks, which Java keeps.
fn in_quotes(server: Server, version: Version, name: &str, value: &str) -> Option<Mistake> {
    unquoted(value.trim())?;
    let (_, property) = known(server, version, name)?;
    let sentence = format!("the quotation marks belong to the value of `{}`", excerpt(name));
    let is_secret = property.kind == Type::Password;
    Some(Mistake { is_secret, ..Mistake::warning("quoted-value", sentence, "remove them".into()) })
}

/// Returns the mistake in the name of a property.
pub fn judge_name(server: Server, version: Version, name: &str) -> Option<Mistake> {
    if name.len() > LONGEST {
        return None;
    }
    let mistake = match known(server, version, name) {
        Some((_, property)) => {
            return without_zookeeper(server, version, name)
                .or_else(|| listener_in_capitals(name))
                .or_else(|| deprecated(server, version, name, &property));
        }
        None => of_variable(server, version, name)
            .or_else(|| other_version(server, version, name))
            .or_else(|| misplaced(server, version, name))
            .or_else(|| lacks_prefix(server, version, name))
            .or_else(|| mistyped(server, version, name))
            .or_else(|| refused_as_unknown(server, version, name))?,
    };
    if version > Version::NEWEST && mistake.rule == "unknown-property" {
        let known = server.title(table::line(server, version));
        let sentence = format!("{known}, the newest that cpgen knows, has no property `{}`", excerpt(name));
        let fix = format!("unless {} has added it, {}", server.title(version), mistake.fix);
        return Some(Mistake { severity: Severity::Warning, sentence, fix, ..mistake });
    }
    Some(Mistake { severity: if must_know(server, name) { Severity::Error } else { Severity::Warning }, ..mistake })
}

/// Adapts the mistake in a name to the other properties of the server, so that no fix overwrites one that `is_set`.
pub fn beside_others(
    mistake: Mistake,
    server: Server,
    version: Version,
    name: &str,
    is_set: impl Fn(&str) -> bool,
) -> Option<Mistake> {
    let offered = match mistake.rule {
        "unknown-property" => {
            meant_by_variable(server, version, name).or_else(|| nearest(server, version, name).map(|(near, _)| near))
        }
        MISSING_PREFIX => with_prefix(server, version, name),
        "removed-property" | "deprecated-property" => renamed::successor(name).map(str::to_owned),
        "topic-property" => renamed::of_broker(name).map(str::to_owned),
        "broker-property" => renamed::of_topic(name).map(str::to_owned),
        _ => None,
    };
    let candidates = match offered.as_deref() {
        Some("log.dir" | "log.dirs") => vec!["log.dirs", "log.dir"],
        other => Vec::from_iter(other),
    };
    let Some(taken) = candidates.into_iter().find(|candidate| is_set(candidate)) else { return Some(mistake) };
    // A plugin may read the name without a prefix. With `logs.dir`, Bitnami's charts mean the logs of the server.
    if mistake.rule == MISSING_PREFIX || name == "logs.dir" {
        return None;
    }
    Some(Mistake { fix: format!("remove it: `{taken}` is set already"), ..mistake })
}

/// Kafka refuses a property of a topic or group that it does not know. The tables miss some of Confluent's.
fn must_know(server: Server, name: &str) -> bool {
    matches!(server, Server::Topic | Server::Group) && !name.starts_with("confluent.")
}

/// Returns the property that a name sets, and if the server itself reads it.
fn known(server: Server, version: Version, name: &str) -> Option<(bool, Property)> {
    let scopes = if name.len() > LONGEST { Vec::new() } else { scopes(server, name) };
    scopes.iter().find_map(|scope| Some((scope.is_own, table::find(scope.server, version, &scope.name)?)))
}

fn removed_class(property: &Property, version: Version, name: &str, value: &str) -> Option<Mistake> {
    let classes = value.split(',').map(str::trim).filter(|_| !matches!(property.kind, Type::Password));
    let (old, new) = classes.filter_map(|class| Some((class, renamed::class(class, version)?))).next()?;
    let sentence = format!("Kafka {version} no longer has the class of `{name}`, `{}`", excerpt(old));
    Some(Mistake::error("removed-class", sentence, format!("write `{new}`")))
}

fn without_zookeeper(server: Server, version: Version, name: &str) -> Option<Mistake> {
    let is_wrong = server == Server::Broker && name.starts_with("zookeeper.");
    let sentence = format!("`{name}` has no effect: Kafka {version} runs without ZooKeeper here");
    is_wrong.then(|| Mistake::warning("zookeeper-property", sentence, "remove it".into()))
}

fn deprecated(server: Server, version: Version, name: &str, property: &Property) -> Option<Mistake> {
    let sentence = format!("a later version will remove `{name}`");
    let fix =
        successor(server, version, property.name).unwrap_or_else(|| "remove it if the default is good enough".into());
    property.is_deprecated.then(|| Mistake::warning("deprecated-property", sentence, fix))
}

/// Returns the advice to use the property that replaces an old one.
fn successor(server: Server, version: Version, old: &str) -> Option<String> {
    let new = renamed::successor(old)?;
    known(server, version, new).map(|_| format!("use `{new}` instead"))
}

/// Kafka looks for the settings of a listener under its name in lower case.
fn listener_in_capitals(name: &str) -> Option<Mistake> {
    const PREFIX: &str = "listener.name.";
    let (listener, rest) = name.strip_prefix(PREFIX)?.split_once('.')?;
    let lower = listener.to_lowercase();
    let sentence = format!("`{}` has no effect: the name of the listener must be in lower case", excerpt(name));
    (lower != listener)
        .then(|| Mistake::warning("listener-prefix", sentence, format!("write `{PREFIX}{lower}.{rest}`")))
}

/// Reports the name of a variable for an image, such as `KAFKA_LOG_RETENTION_MS`.
fn of_variable(server: Server, version: Version, name: &str) -> Option<Mistake> {
    let meant = meant_by_variable(server, version, name)?;
    let sentence = format!("`{}` is a variable for images, and not a property", excerpt(name));
    Some(Mistake::warning("unknown-property", sentence, format!("write `{meant}`")))
}

fn meant_by_variable(server: Server, version: Version, name: &str) -> Option<String> {
    let meant = crate::properties::of_variable(name.strip_prefix("KAFKA_")?);
    known(server, version, &meant).map(|_| meant)
}

/// Reports a property that only older or newer versions know.
fn other_version(server: Server, version: Version, name: &str) -> Option<Mistake> {
    let scopes = scopes(server, name);
    let (scope, (first, _)) =
        scopes.iter().find_map(|scope| Some((scope, table::versions(scope.server, &scope.name)?)))?;
    let title = scope.server.title(version);
    Some(if first > version {
        let newer = scope.server.title(first);
        let sentence = format!("`{name}` has no effect: {title} does not know it yet");
        Mistake::warning("later-property", sentence, format!("remove it until you run {newer}"))
    } else {
        let sentence = format!("`{name}` has no effect: {title} no longer knows it");
        let fix = successor(server, version, &scope.name).unwrap_or_else(|| "remove it".into());
        Mistake::warning("removed-property", sentence, fix)
    })
}

/// Reports a property of topics or clients on a broker, and one of brokers on a topic.
fn misplaced(server: Server, version: Version, name: &str) -> Option<Mistake> {
    if server == Server::Topic {
        let new = renamed::of_topic(name)?;
        let sentence = format!("`{name}` belongs to brokers, not to topics");
        return Some(Mistake::error("broker-property", sentence, format!("write `{new}`")));
    }
    if !server.is_broker() {
        return None;
    }
    // Plugins connect with settings that all clients have.
    let is_of = |client: Server| table::find(client, version, name).is_some();
    let clients = [(Server::Producer, "producers"), (Server::Consumer, "consumers")];
    if let Some((_, who)) = clients.into_iter().find(|(client, _)| is_of(*client)).filter(|_| !is_of(Server::Admin)) {
        let sentence = format!("`{name}` has no effect: it belongs to {who}, not to brokers");
        return Some(Mistake::warning("client-property", sentence, format!("set it in the programs that are {who}")));
    }
    let broker = renamed::of_broker(name)?;
    let sentence = format!("`{name}` has no effect: it belongs to topics, not to brokers");
    table::find(server, version, broker)?;
    Some(Mistake::warning("topic-property", sentence, format!("write `{broker}`, the default for all topics")))
}

/// Reports a property that a server reads only below a prefix.
fn lacks_prefix(server: Server, version: Version, name: &str) -> Option<Mistake> {
    let meant = with_prefix(server, version, name)?;
    let is_secret = known(server, version, &meant)?.1.kind == Type::Password;
    let sentence = format!("`{name}` has no effect: {} reads it only with a prefix", server.title(version));
    Some(Mistake { is_secret, ..Mistake::warning(MISSING_PREFIX, sentence, format!("write `{meant}`")) })
}

fn with_prefix(server: Server, version: Version, name: &str) -> Option<String> {
    let begins_with = |starts: &[&str]| starts.iter().any(|start| name.starts_with(start));
    let is_for = |client| table::find(client, version, name).is_some();
    let prefixes: &[&str] = match server {
        Server::ControlCenter if begins_with(&["security.protocol", "sasl.", "ssl."]) => {
            &["confluent.controlcenter.streams."]
        }
        // The HTTP server and plugins read these as they are.
        _ if begins_with(&["ssl.", "config.providers", "metric", "confluent.", "security.providers"]) => &[],
        Server::SchemaRegistry if name.contains('.') => &["schema.registry.", "kafkastore."],
        Server::RestProxy if is_for(Server::Producer) && is_for(Server::Consumer) => &["client."],
        Server::RestProxy => &["producer.", "consumer."],
        Server::Ksql if name.contains('.') => &["ksql."],
        _ => &[],
    };
    prefixes.iter().map(|prefix| format!("{prefix}{name}")).find(|full| known(server, version, full).is_some())
}

/// Reports a name that is very close to a known one.
fn mistyped(server: Server, version: Version, name: &str) -> Option<Mistake> {
    // Plugins may read the properties of other programs.
    if Server::ALL.iter().any(|other| table::find(*other, version, name).is_some()) {
        return None;
    }
    let (near, is_secret) = nearest(server, version, name)?;
    let sentence = format!("{} has no property `{}`", server.title(version), excerpt(name));
    Some(Mistake { is_secret, ..Mistake::warning("unknown-property", sentence, format!("write `{near}`")) })
}

/// Returns the known name that is very close, and whether its value is a secret.
fn nearest(server: Server, version: Version, name: &str) -> Option<(String, bool)> {
    scopes(server, name).iter().find_map(|scope: &Scope| {
        let near = near::nearest(scope.server, version, &scope.name, name.starts_with("confluent."));
        let near = near.or_else(|| renamed::expected(scope.server, version, &scope.name))?;
        let is_secret = table::find(scope.server, version, near).is_some_and(|found| found.kind == Type::Password);
        Some((scope.full(near), is_secret))
    })
}

fn refused_as_unknown(server: Server, version: Version, name: &str) -> Option<Mistake> {
    let (owners, of_brokers) = if server == Server::Group { ("groups", "group.") } else { ("topics", "log.") };
    let sentence = format!("{owners} of Kafka {version} have no property `{}`", excerpt(name));
    // The property of brokers that gives its default.
    let own = name.trim_start_matches(of_brokers).replace(".hours", ".ms").replace(".minutes", ".ms");
    let of_consumers = format!("consumer.{own}");
    let fix = match table::find(server, version, &own) {
        None if table::find(server, version, &of_consumers).is_some() => format!("write `{of_consumers}`"),
        Some(_) if name.ends_with(&own) => format!("write `{own}`"),
        Some(_) => format!("write `{own}`, in milliseconds"),
        None => "remove it".to_owned(),
    };
    must_know(server, name).then(|| Mistake::error("unknown-property", sentence, fix))
}
