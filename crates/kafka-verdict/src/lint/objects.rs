//! Configuration in manifests and Compose files.

use std::sync::Arc;

use kube_verdict::Source;
use kube_verdict::yaml::{Content, Node, Span};

use super::variables::{self, Image};
use super::{Configuration, Project, Setting, file};
use crate::platform::image;
use crate::platform::start::is_client;
use crate::property::{Server, Version};

/// Returns the objects of a document: the items of a list, or else the document itself.
pub fn objects<'n, 'a>(document: &'n Node<'a>) -> Vec<&'n Node<'a>> {
    match document.get("items").and_then(Node::list) {
        Some(items) => items.iter().collect(),
        None => vec![document],
    }
}

/// Returns all configuration in an object, and whether it has a server whose configuration is unknown.
pub fn configurations(source: &Arc<Source>, object: &Node) -> (Vec<Configuration>, bool) {
    let text = |key| object.get(key).and_then(Node::text).unwrap_or_default();
    let mut found = Vec::new();
    match (text("apiVersion").split('/').next().unwrap_or_default(), text("kind")) {
        (_, "ConfigMap") => {
            found.extend(config_map(source, object));
            // With `envFrom`, the entries become variables.
            found.extend(object.get("data").iter().flat_map(|data| file::of_variables(&variables_of(data, "data"))));
        }
        ("kafka.strimzi.io", kind) => found.extend(strimzi(kind, object)),
        ("platform.confluent.io", kind) => found.extend(confluent(kind, object)),
        _ => {}
    }
    let is_unread = containers(object, &mut String::new(), &mut found);
    (found, is_unread)
}

fn at<'n, 'a>(node: &'n Node<'a>, path: &str) -> Option<&'n Node<'a>> {
    path.split('.').try_fold(node, |node, key| node.get(key))
}

/// Returns the text of a scalar as a server gets it. `None` for null, lists and maps.
fn scalar(node: &Node) -> Option<String> {
    match &node.content {
        Content::Bool(value) => Some(value.to_string()),
        Content::Number(value) => Some(value.to_string()),
        Content::Text(value) => Some(value.to_string()),
        Content::Null | Content::List(_) | Content::Map(_) => None,
    }
}

/// Returns the properties in a ConfigMap with files.
fn config_map(source: &Arc<Source>, object: &Node) -> Vec<Configuration> {
    let files = object.get("data").and_then(Node::entries).into_iter().flatten();
    let files = files.filter(|file| file::has_plain_name(&file.key));
    files
        .filter_map(|entry| {
            let text = entry.value.text()?;
            let path = format!("data.{}", entry.key);
            let mut found = file::configurations(&entry.key, text, &path).into_iter().next()?;
            // The text has no indentation, so each property is looked up in the source, in order.
            let mut from = entry.value.span.start as usize;
            for setting in &mut found.settings {
                let start = setting.span.start as usize;
                let line = text.get(start..start + setting.span.length as usize).unwrap_or_default();
                match source.text.get(from..).and_then(|rest| rest.find(line)) {
                    Some(offset) => {
                        setting.span.start = (from + offset) as u32;
                        from += offset + line.len();
                    }
                    None => {
                        setting.span = entry.value.span;
                        from = source.text.len();
                    }
                }
            }
            Some(found)
        })
        .collect()
}

/// Returns the properties of a map such as `spec.config`.
fn map(server: Server, version: Option<Version>, object: &Node, path: &str) -> Option<Configuration> {
    let entries = at(object, path)?.entries()?.iter();
    let settings = entries.filter(|entry| scalar(&entry.value).is_some()).map(|entry| Setting {
        name: entry.key.to_string(),
        value: scalar(&entry.value),
        mistake: None,
        span: entry.value.span,
        path: path.to_owned(),
    });
    Some(Configuration { server, version, is_of_image: false, settings: settings.collect() })
}

fn strimzi(kind: &str, object: &Node) -> Vec<Configuration> {
    let version = |path| at(object, path).and_then(scalar).and_then(|text| Version::parse(&text));
    let places: &[(Server, &str)] = match kind {
        "Kafka" => &[(Server::Broker, "spec.kafka.config")],
        "KafkaTopic" => &[(Server::Topic, "spec.config")],
        "KafkaConnect" => &[(Server::Connect, "spec.config")],
        "KafkaMirrorMaker2" => &[(Server::Connect, "spec.target.config")],
        "KafkaBridge" => &[
            (Server::Consumer, "spec.consumer.config"),
            (Server::Producer, "spec.producer.config"),
            (Server::Admin, "spec.adminClient.config"),
        ],
        _ => &[],
    };
    let version = version("spec.kafka.version").or_else(|| version("spec.version"));
    places.iter().filter_map(|(server, path)| map(*server, version, object, path)).collect()
}

/// Returns the lines of `configOverrides.server`.
fn confluent(kind: &str, object: &Node) -> Option<Configuration> {
    const PATH: &str = "spec.configOverrides.server";
    let server = match kind {
        "Kafka" | "KRaftController" => Server::Broker,
        "Connect" => Server::Connect,
        "SchemaRegistry" => Server::SchemaRegistry,
        "KafkaRestProxy" => Server::RestProxy,
        "KsqlDB" => Server::Ksql,
        "ControlCenter" => Server::ControlCenter,
        // The topic of this kind has a map of its own.
        "KafkaTopic" => return map(Server::Topic, None, object, "spec.configs"),
        _ => return None,
    };
    let image = at(object, "spec.image.application").and_then(Node::text).unwrap_or_default();
    let lines = at(object, PATH)?.list()?.iter().filter_map(|line| pair(line.text()?, line.span, PATH));
    Some(Configuration { server, version: version(image), is_of_image: false, settings: lines.collect() })
}

/// Reads `NAME=VALUE`.
fn pair(text: &str, span: Span, path: &str) -> Option<Setting> {
    let (name, value) = text.split_once('=')?;
    let (name, value) = (name.trim().to_owned(), Some(value.to_owned()));
    Some(Setting { name, value, mistake: None, span, path: path.to_owned() })
}

/// Returns the version of Kafka in an image, by its tag.
fn version(image: &str) -> Option<Version> {
    image::Image::parse(image).map(image::Image::version)
}

/// Returns the configuration of a map with the variables of Kubernetes or Compose. The error is for a server whose settings are
/// unknown.
fn container(node: &Node, path: &str) -> Result<Option<Configuration>, ()> {
    // For Compose files without `services`.
    let with_defaults = |text: &str| Project::default().resolved(text);
    let name = with_defaults(node.get("image").and_then(Node::text).unwrap_or_default());
    let words = ["entrypoint", "command", "args"].iter().filter_map(|key| node.get(key));
    let words =
        words.flat_map(|one| one.text().into_iter().chain(one.list().into_iter().flatten().filter_map(Node::text)));
    if is_client(&words.collect::<Vec<_>>().join(" ")) {
        return Ok(None);
    }
    let settings = ["env", "environment"].iter().filter_map(|key| Some((key, node.get(key)?)));
    let settings = settings.flat_map(|(key, values)| variables_of(values, &format!("{path}{key}")));
    let mut settings: Vec<Setting> = settings.collect();
    if node.get("environment").is_some() {
        settings.iter_mut().for_each(|one| one.value = one.value.as_deref().map(with_defaults));
    }
    // People build images of their own, and patches name none.
    let Some(image) = Image::find(&name).or_else(|| Image::shown_by(&settings).next()) else {
        let (_, name) = image::names(&name);
        let is_broker = name == "kafka" || name.ends_with("-kafka");
        return if is_broker && node.get("command").is_none() { Err(()) } else { Ok(None) };
    };
    let found = variables::configuration(&image, version(&name), &settings);
    if found.settings.is_empty() && node.get("env_file").is_some() { Err(()) } else { Ok(Some(found)) }
}

/// Finds containers below `node`. Returns true if one is a server whose settings are unknown.
fn containers(node: &Node, path: &mut String, found: &mut Vec<Configuration>) -> bool {
    let length = path.len();
    let is_container = ["image", "env", "environment"].iter().any(|key| node.get(key).is_some());
    let own = if is_container { container(node, path) } else { Ok(None) };
    let mut is_unread = own.is_err();
    found.extend(own.ok().flatten());
    let entries = node.entries().into_iter().flatten().map(|entry| (entry.key.to_string(), &entry.value));
    let items = node.list().into_iter().flatten().enumerate().map(|(number, item)| (number.to_string(), item));
    for (key, inner) in
        entries.chain(items).filter(|(_, inner)| matches!(inner.content, Content::Map(_) | Content::List(_)))
    {
        path.push_str(&key);
        path.push('.');
        is_unread |= containers(inner, path, found);
        path.truncate(length);
    }
    is_unread
}

/// Returns variables: a list of `{name, value}` or `NAME=VALUE`, or a map.
fn variables_of(values: &Node, path: &str) -> Vec<Setting> {
    let setting = |name: &str, value: Option<&Node>, span: Span| Setting {
        name: name.to_owned(),
        value: value.and_then(scalar),
        mistake: None,
        span: value.map_or(span, |value| value.span),
        path: path.to_owned(),
    };
    let of_item = |item: &Node| match item.text() {
        Some(text) => pair(text, item.span, path),
        None => Some(setting(item.get("name")?.text()?, item.get("value"), item.span)),
    };
    let items = values.list().into_iter().flatten().filter_map(of_item);
    let entries = values.entries().into_iter().flatten();
    items.chain(entries.map(|entry| setting(&entry.key, Some(&entry.value), entry.span))).collect()
}
