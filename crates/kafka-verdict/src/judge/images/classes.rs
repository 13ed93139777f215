//! Classes that an image does not have.

use super::is_original;
use crate::change::words::quoted;
use crate::dialect::{cpgen, keys};
use crate::judge::storage::disks::is_below;
use crate::judge::{Fault, found};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};

const MISSING: &str = "missing-class";

const OF_BROKERS: &[&str] = &[
    "authorizer.class.name",
    "replica.selector.class",
    "principal.builder.class",
    "create.topic.policy.class.name",
    "alter.config.policy.class.name",
    "client.quota.callback.class",
    "metric.reporters",
];

const CONVERTERS: &[&str] = &["key.converter", "value.converter", "header.converter"];

const KNOWN: [&str; 11] = [
    "org.apache.kafka.common.replica.RackAwareReplicaSelector",
    "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "kafka.security.authorizer.AclAuthorizer",
    "org.apache.kafka.common.metrics.JmxReporter",
    "io.confluent.metrics.reporter.ConfluentMetricsReporter",
    "org.apache.kafka.connect.storage.StringConverter",
    "org.apache.kafka.connect.json.JsonConverter",
    "org.apache.kafka.connect.converters.ByteArrayConverter",
    "io.confluent.connect.avro.AvroConverter",
    "io.confluent.connect.protobuf.ProtobufConverter",
    "io.confluent.connect.json.JsonSchemaConverter",
];

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut faults = match process.program {
        Program::Kafka => {
            found([reporter(process), enterprise_authorizer(process), short(process), misspelled(process, OF_BROKERS)])
        }
        Program::Connect => found([interceptor(process), misspelled(process, CONVERTERS)]),
        _ => Vec::new(),
    };
    faults.extend(foreign(process));
    faults
}

/// Returns the classes that some properties name, each with its property.
fn named<'p>(
    process: &'p Process,
    properties: &'static [&'static str],
) -> impl Iterator<Item = (&'static str, &'p str)> {
    let classes = properties.iter().flat_map(|property| process.list(property).map(move |class| (*property, class)));
    classes.filter(|(_, class)| !class.contains(['{', '$'])).take(100)
}

/// Kafka finds a class by its whole name only.
fn short<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let (property, class) = named(process, OF_BROKERS).find(|(_, class)| !class.contains('.'))?;
    let known = KNOWN.iter().find(|known| known.rsplit('.').next().is_some_and(|end| end.eq_ignore_ascii_case(class)));
    let fix = known.map_or("write the package before its name".to_owned(), |known| format!("write `{known}`"));
    Some(process.stops(MISSING, property, format!("Kafka finds no class {}", quoted(class)), fix))
}

/// Finds a typing mistake in the name of a class.
fn misspelled<'o>(process: &Process<'o>, properties: &'static [&'static str]) -> Option<Fault<'o>> {
    let is_near = |one: &str, other: &str| {
        one.len().abs_diff(other.len()) <= 2 && strsim::osa_distance(&one.to_lowercase(), &other.to_lowercase()) <= 2
    };
    // The short name of the class is compared first, because whole names take long.
    let end = |class: &'static str| class.rsplit('.').next().unwrap_or_default();
    let near = |class: &str| {
        let own = class.rsplit('.').next().unwrap_or_default();
        let mut known = KNOWN.into_iter().filter(|_| !KNOWN.contains(&class));
        known.find(|known| is_near(end(known), own) && is_near(known, class))
    };
    let (property, class, near) =
        named(process, properties).find_map(|(property, class)| Some((property, class, near(class)?)))?;
    let sentence = format!("there is no class {}", quoted(class));
    Some(process.harms(MISSING, property, sentence, format!("write `{near}`")))
}

/// Connect has the interceptors of the old Control Center up to 7.9.
fn interceptor<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const PROPERTIES: &[&str] = &["producer.interceptor.classes", "consumer.interceptor.classes"];
    const CLASSES: &str = "io.confluent.monitoring.clients.interceptor.";
    let image = process.reference();
    let is_gone = image.contains("/cp-") && image.contains("-connect") && process.image?.release >= (8, 0);
    // People can bring the classes with them.
    let is_alone = is_gone && process.mounts.is_empty() && !process.variables.contains_key("CLASSPATH");
    let (property, class) = named(process, PROPERTIES).find(|(_, class)| is_alone && class.starts_with(CLASSES))?;
    let sentence = format!("no connector starts, because the image has no class {} from 8.0 on", quoted(class));
    Some(process.harms(MISSING, property, sentence, "remove it"))
}

/// Only Confluent's enterprise edition has its reporters.
fn reporter<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const REPORTERS: &str = "metric.reporters";
    let is_community = process.has_community_jars() && !process.has_own_classes();
    let class = process.list(REPORTERS).find(|class| is_community && class.starts_with("io.confluent."))?;
    let sentence = format!("this image has no class {}", quoted(class));
    Some(process.stops(MISSING, REPORTERS, sentence, or_enterprise(process)))
}

fn or_enterprise(process: &Process) -> String {
    let usual = "remove it, or take the enterprise edition (`cp-server`)";
    cpgen::fix(process, usual, |_| "remove it, or set `platform.edition: enterprise`".to_owned())
}

/// Only Confluent's enterprise edition has its authorizer.
fn enterprise_authorizer<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const CLASS: &str = "authorizer.class.name";
    let is_community = process.has_community_jars() && !process.has_own_classes();
    let class = process.get(CLASS).filter(|class| is_community && class.starts_with("io.confluent."))?;
    let fix = or_enterprise(process);
    Some(process.harms(MISSING, CLASS, format!("this image has no class {}", quoted(class)), fix))
}

/// True if a container may have other jars than those of its image.
fn has_jars(process: &Process) -> bool {
    let has_plugins =
        |path: &str| process.list("plugin.path").any(|folder| is_below(path, folder) || is_below(folder, path));
    // `/var/lib` has data.
    let is_for_jars = |path: &str| {
        ["jar", "lib", "plugin", "hub"].iter().any(|word| path.trim_start_matches("/var/lib/").contains(word))
    };
    process.has_own_classes()
        || process.mounts.iter().any(|mount| has_plugins(&mount.path) || is_for_jars(&mount.path))
        || process.properties.keys().any(|name| name.ends_with("class.path"))
        || process.knows_variables && process.container.get("command").or(process.container.get("args")).is_some()
}

/// Finds the classes of others in a container that has only the jars of its image.
fn foreign<'o>(process: &Process<'o>) -> Vec<Fault<'o>> {
    const ENDS: [&str; 9] = [
        ".class",
        ".class.name",
        ".classes",
        ".converter",
        ".reporters",
        ".assignors",
        "rocksdb.config.setter",
        "sasl.jaas.config",
        "security.providers",
    ];
    const OWN: [&str; 7] =
        ["org.apache.", "kafka.", "io.confluent.", "org.eclipse.", "com.sun.", "java.", "dev.cpgen."];
    let is_foreign = |class: &&str| {
        let is_class =
            class.matches('.').count() > 1 && class.chars().all(|c| c.is_ascii_alphanumeric() || "._".contains(c));
        let is_enterprise = class.starts_with("io.confluent.") && process.program == Program::Kafka;
        is_class && (!OWN.iter().any(|own| class.starts_with(own)) || is_enterprise && process.has_community_jars())
    };
    let fault = |name: &String| {
        // A JAAS line begins with its class, and has commas only in its options.
        let is_login = name.ends_with("jaas.config");
        let items = process.list(name).take(if is_login { 1 } else { 100 });
        let class = items.filter_map(|item| item.split_whitespace().next()).find(is_foreign)?;
        let sentence = format!("this image has no class {}, and no volume adds jars", quoted(class));
        let usual = "mount its jars on the class path, or build an image with them";
        let mut fault =
            process.harms(MISSING, name, sentence, cpgen::fix(process, usual, |_| with_jars(process, name)));
        fault.mistake.is_secret = is_login;
        Some(fault)
    };
    let names = process.properties.keys().filter(|name| ENDS.iter().any(|end| name.ends_with(end)));
    let mut faults: Vec<Fault> = names.take(100).filter_map(fault).collect();
    faults.retain(|_| is_original(process) && !has_jars(process));
    faults
}

/// Says which key of cpgen's values adds the class of a property.
fn with_jars(process: &Process, property: &str) -> String {
    let is_plugin =
        property.ends_with(".converter") || property.contains("config.providers") || property.starts_with("rest.");
    if process.program == Program::Kafka || process.program == Program::Connect && is_plugin {
        format!("add its jar to `{}`", keys::key(process, "plugins"))
    } else if property.contains("sasl.") {
        "move the login to `external.kafka.authentication.custom`, which takes `jars`".to_owned()
    } else {
        format!("build an image with its jars, and name it in `{}`", keys::key(process, "image"))
    }
}
