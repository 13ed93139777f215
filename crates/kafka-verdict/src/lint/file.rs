//! Properties files and `.env` files, and the servers that they belong to.

use std::path::Path;

use kube_verdict::yaml::Span;

use super::variables::{self, Image};
use super::{Configuration, Setting, dotenv, misread};
use crate::platform::connector;
use crate::properties::{self, Entry};
use crate::property::Server;

/// Servers by properties that only they have. A name that ends with a dot is a prefix. The first match counts.
const MARKS: &[(&str, Server)] = &[
    ("process.roles", Server::Broker),
    ("broker.id", Server::Broker),
    ("controller.quorum.", Server::Broker),
    ("advertised.listeners", Server::Broker),
    ("log.dirs", Server::Broker),
    ("confluent.controlcenter.", Server::ControlCenter),
    ("ksql.service.id", Server::Ksql),
    ("ksql.streams.", Server::Ksql),
    ("ksql.logging.", Server::Ksql),
    ("ksql.schema.registry.url", Server::Ksql),
    ("ksql.queries.file", Server::Ksql),
    ("kafkastore.", Server::SchemaRegistry),
    ("config.storage.topic", Server::Connect),
    ("offset.storage.", Server::Connect),
];

/// Servers by the usual names of their files, without `.properties`.
const FILES: &[(&str, Server)] = &[
    ("server", Server::Broker),
    ("broker", Server::Broker),
    ("controller", Server::Broker),
    ("kafka", Server::Broker),
    ("connect-distributed", Server::Connect),
    ("connect", Server::Connect),
    ("kafka-connect", Server::Connect),
    ("schema-registry", Server::SchemaRegistry),
    ("kafka-rest", Server::RestProxy),
    ("ksql-server", Server::Ksql),
    ("client", Server::Consumer),
    ("producer", Server::Producer),
    ("consumer", Server::Consumer),
];

/// Properties of brokers that other programs can have too.
const OF_BROKERS: [&str; 6] = [
    "zookeeper.connect",
    "listener.security.protocol.map",
    "inter.broker.listener.name",
    "log.retention.",
    "offsets.topic.",
    "sasl.enabled.mechanisms",
];

/// Properties of all clients.
const OF_CLIENTS: [&str; 7] = [
    "bootstrap.servers",
    "security.protocol",
    "sasl.mechanism",
    "sasl.jaas.config",
    "key.serializer",
    "key.deserializer",
    "auto.offset.reset",
];

/// Parts of properties that only clients in Java have.
const OF_JAVA: [&str; 6] = ["serializer", "jaas.", "truststore", ".class", "max.poll.records", "buffer.memory"];

/// True for the usual names of properties files and `.env` files.
pub fn has_plain_name(name: &str) -> bool {
    let file = Path::new(name).file_name().and_then(|file| file.to_str()).unwrap_or_default();
    let ending = file.rsplit_once('.').map_or("", |(_, ending)| ending);
    ["properties", "props", "env", "conf", "cfg", "config"].contains(&ending)
        || file.starts_with(".env.") && !is_yaml(file)
}

fn is_yaml(name: &str) -> bool {
    [".yaml", ".yml", ".json"].iter().any(|ending| name.ends_with(ending))
}

/// True if a file is no YAML and no JSON: by its name, or because its first line sets a property.
pub fn is_plain(name: &str, text: &str) -> bool {
    let begins = || lines(misread::of_utf16(text).as_deref().unwrap_or(text)).next().is_some_and(sets);
    let is_json = text.trim_start().strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with('"'));
    has_plain_name(name) && !is_json || !is_yaml(name) && begins()
}

/// True if each line of a text sets a property or a variable. Scripts and templates have other lines too.
pub fn has_only_settings(text: &str) -> bool {
    let wide = misread::of_utf16(text);
    let mut is_continued = false;
    let is_setting = |line: &str| {
        let is_template = ["{{", "{%", "<%", "$("].iter().any(|open| line.contains(open));
        (std::mem::replace(&mut is_continued, line.ends_with('\\')) || sets(line)) && !is_template
    };
    lines(wide.as_deref().unwrap_or(text)).all(is_setting)
}

/// Returns the lines that are neither empty nor comments.
fn lines(text: &str) -> impl Iterator<Item = &str> {
    let all = text.trim_start_matches('\u{feff}').split(['\n', '\r']);
    all.map(str::trim).filter(|line| !line.is_empty() && !line.starts_with(['#', '!']))
}

fn sets(line: &str) -> bool {
    let pair = line.strip_prefix("export ").unwrap_or(line).split_once('=');
    pair.is_some_and(|(name, _)| name.trim_end().chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c)))
}

/// Returns the configuration in a file. There is none if it belongs to no known server.
pub fn configurations(file: &str, text: &str, path: &str) -> Vec<Configuration> {
    if let Some(narrow) = misread::of_utf16(text) {
        let whole = |found: Configuration| {
            let (name, span) = (file.to_owned(), Span { start: 0, length: 0 });
            let mistake = Some(misread::utf16(if found.is_of_image { "Compose" } else { "Java" }));
            let setting = Setting { name, value: None, mistake, span, path: path.to_owned() };
            Configuration { settings: vec![setting], ..found }
        };
        return configurations(file, &narrow, path).into_iter().take(1).map(whole).collect();
    }
    let of_images = of_variables(&dotenv::read(text, path));
    if of_images.is_empty() { of_properties(file, text, path).into_iter().collect() } else { of_images }
}

/// Returns the configuration of each server that some variables show.
pub fn of_variables(settings: &[Setting]) -> Vec<Configuration> {
    let mut images: Vec<Image> = Image::shown_by(settings).collect();
    images.dedup_by_key(|image| image.server);
    images.iter().map(|image| variables::configuration(image, None, settings)).collect()
}

fn of_properties(file: &str, text: &str, path: &str) -> Option<Configuration> {
    let setting = |entry: Entry| Setting {
        mistake: entry.mistake().or_else(|| misread::mistake(text, &entry)),
        name: entry.name,
        value: Some(entry.value),
        span: entry.span,
        path: path.to_owned(),
    };
    // HOCON and the logins of Java have blocks, and other rules for values.
    if text.lines().any(|line| line.trim_end().ends_with(" {") && !line.contains(['=', '#'])) {
        return None;
    }
    let entries = properties::read(misread::without_mark(text).as_deref().unwrap_or(text));
    let mut settings: Vec<Setting> = entries.into_iter().map(setting).collect();
    let server = server(file, &settings)?;
    // Clients in other languages have such files too, and read them as UTF-8.
    let is_of_java = |one: &Setting| OF_JAVA.iter().any(|part| one.name.contains(part));
    if matches!(server, Server::Consumer | Server::Producer) && !settings.iter().any(is_of_java) {
        settings.iter_mut().for_each(|one| _ = one.mistake.take_if(|mistake| mistake.rule == misread::ENCODING));
    }
    Some(Configuration { server, version: None, is_of_image: false, settings })
}

/// Returns the server that reads a properties file. The content counts more than the name.
fn server(file: &str, settings: &[Setting]) -> Option<Server> {
    let find = |name: &str| {
        settings.iter().find(|one| if name.ends_with('.') { one.name.starts_with(name) } else { one.name == name })
    };
    let has = |name: &str| find(name).is_some();
    if has(connector::CLASS) {
        return Some(Server::Connect);
    }
    // Other programs have marks among their own properties: MirrorMaker, and Debezium without Connect.
    if has("clusters") || has("debezium.") {
        return None;
    }
    // librdkafka has properties of its own, and a list of a running broker's properties has `null` for all unset ones.
    let is_of_c =
        ["sasl.mechanisms", "sasl.username", "ssl.ca.location"].into_iter().any(has) && !has("sasl.jaas.config");
    if is_of_c || settings.iter().filter(|one| one.value.as_deref() == Some("null")).count() > 3 {
        return None;
    }
    let is_http =
        |name: &str| find(name).and_then(|one| one.value.as_ref()).is_some_and(|list| list.starts_with("http"));
    // Servers that speak HTTP advertise listeners too.
    let is_mark = |name: &str| has(name) && !(name == "advertised.listeners" && is_http(name));
    if let Some((_, server)) = MARKS.iter().find(|(name, _)| is_mark(name)) {
        return Some(*server);
    }
    let is_client = has("bootstrap.servers");
    let speaks_http = is_http("listeners") || is_http("advertised.listeners");
    let stem = Path::new(file).file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
    // Clients and other programs often have a file that is called like the broker.
    let is_right = |server: Server| server != Server::Broker || !is_client && !speaks_http && knows_any(settings);
    if let Some((_, server)) = FILES.iter().find(|(name, server)| *name == stem && is_right(*server)) {
        return Some(*server);
    }
    let is_broker = OF_BROKERS.into_iter().any(has) && !has("group.id") || has("listeners") && knows_any(settings);
    match (is_client, speaks_http) {
        (true, true) if has("ksql.") => Some(Server::Ksql),
        (true, _) if has("plugin.path") || has("key.converter") => Some(Server::Connect),
        (true, true) => Some(Server::RestProxy),
        (true, false) if has("application.id") => Some(Server::Streams),
        (false, false) if is_broker => Some(Server::Broker),
        (_, false) if OF_CLIENTS.into_iter().any(has) => Some(Server::Consumer),
        (_, false) => knowing_most(settings),
        _ => None,
    }
}

/// Returns the server for a file with a few properties that add to others: it knows two or more, and two thirds of them.
fn knowing_most(settings: &[Setting]) -> Option<Server> {
    let known = |server: Server| {
        let knows = |name: &str| crate::property::find(server, super::mistakes::LAST_WITH_ZOOKEEPER, name).is_some();
        (settings.iter().filter(|one| knows(&one.name)).count(), server)
    };
    // The last of equals counts. Brokers have most properties of clients for TLS and SASL.
    let servers = [Server::Topic, Server::Broker, Server::Producer, Server::Consumer];
    let (count, server) = servers.into_iter().map(known).max_by_key(|(count, _)| *count)?;
    (count >= 2 && count * 3 >= settings.len() * 2).then_some(server)
}

/// True if a broker knows one of the properties. Only Kafka's form of `listeners` counts.
fn knows_any(settings: &[Setting]) -> bool {
    settings.iter().any(|one| match one.name.as_str() {
        "listeners" => one.value.as_ref().is_some_and(|list| list.contains("://")),
        "port" | "host.name" => false,
        name => crate::property::find(Server::Broker, super::mistakes::LAST_WITH_ZOOKEEPER, name).is_some(),
    })
}
