//! Variables without which the start script of an image fails, and variables with which it does.

use kube_verdict::pod::items;
use serde_json::Value;

use crate::judge::{At, Fault, found, is_unknown, when};
use crate::platform::Platform;
use crate::platform::process::{Process, Program, Vendor};
use crate::platform::start::is_for_start;

/// A start script needs at least one of these variables.
type OneOf = &'static [&'static str];

const TLS: &[OneOf] =
    &[&["KAFKA_SSL_KEYSTORE_FILENAME"], &["KAFKA_SSL_KEYSTORE_CREDENTIALS"], &["KAFKA_SSL_KEY_CREDENTIALS"]];

const CONNECT: &[OneOf] = &[
    &["CONNECT_BOOTSTRAP_SERVERS"],
    &["CONNECT_GROUP_ID"],
    &["CONNECT_CONFIG_STORAGE_TOPIC"],
    &["CONNECT_OFFSET_STORAGE_TOPIC"],
    &["CONNECT_STATUS_STORAGE_TOPIC"],
    &["CONNECT_KEY_CONVERTER"],
    &["CONNECT_VALUE_CONVERTER"],
    &["CONNECT_REST_ADVERTISED_HOST_NAME"],
];

/// Schema Registry 8 does not know ZooKeeper.
const NEW_SCHEMA_REGISTRY: &[OneOf] =
    &[&["SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS"], &["SCHEMA_REGISTRY_HOST_NAME"]];

const SCHEMA_REGISTRY: &[OneOf] = &[
    &["SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS", "SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL"],
    &["SCHEMA_REGISTRY_HOST_NAME"],
];

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if !process.has_known_image() {
        return Vec::new();
    }
    found([
        variables(process),
        mode(process),
        level(process),
        when(process.is_in_cluster(), || links(process, platform)),
    ])
}

/// Returns the variables that the start script of a process needs.
fn needed(process: &Process) -> Vec<OneOf> {
    let advertised = process.variables.get("KAFKA_ADVERTISED_LISTENERS").map(String::as_str).unwrap_or_default();
    // These images set the variable to an empty text, which newer scripts accept.
    let is_new = process.image.is_some_and(|image| image.release >= (8, 1));
    let of_kafka: [(bool, &[OneOf]); 6] = [
        (process.is_kraft(), &[&["CLUSTER_ID"]]),
        (!process.is_kraft(), &[&["KAFKA_ZOOKEEPER_CONNECT", "KAFKA_PROCESS_ROLES"]]),
        (process.is_broker() && !is_new, &[&["KAFKA_ADVERTISED_LISTENERS"]]),
        // Newer scripts derive them in a form that Kafka cannot read.
        (process.is_broker() && is_new && !advertised.is_empty(), &[&["KAFKA_LISTENERS"]]),
        (advertised.contains("SSL://"), TLS),
        (advertised.contains("SASL_"), &[&["KAFKA_OPTS"]]),
    ];
    let has_servers = process.variables.contains_key("ZOOKEEPER_SERVERS");
    let of_zookeeper: [(bool, &[OneOf]); 2] = [
        (true, &[&["ZOOKEEPER_CLIENT_PORT", "ZOOKEEPER_SECURE_CLIENT_PORT"]]),
        (has_servers, &[&["ZOOKEEPER_SERVER_ID"]]),
    ];
    let of = |parts: &[(bool, &'static [OneOf])]| {
        parts.iter().filter(|(applies, _)| *applies).flat_map(|(_, names)| names.iter().copied()).collect()
    };
    match process.program {
        Program::Kafka => of(&of_kafka),
        Program::ZooKeeper => of(&of_zookeeper),
        Program::Connect => CONNECT.to_vec(),
        Program::SchemaRegistry if process.image.is_some_and(|image| image.release >= (8, 0)) => {
            NEW_SCHEMA_REGISTRY.to_vec()
        }
        Program::SchemaRegistry => SCHEMA_REGISTRY.to_vec(),
        Program::Ksql => vec![&["KSQL_BOOTSTRAP_SERVERS", "KSQL_KSQL_STREAMS_BOOTSTRAP_SERVERS"]],
        Program::RestProxy => vec![&["KAFKA_REST_BOOTSTRAP_SERVERS", "KAFKA_REST_ZOOKEEPER_CONNECT"]],
        Program::ControlCenter | Program::Client => Vec::new(),
    }
}

/// Finds variables without which the start script ends, and variables with which it does.
fn variables<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "image-variable";
    const REFUSED: [&str; 4] = ["KAFKA_ADVERTISED_PORT", "KAFKA_ADVERTISED_HOST", "KAFKA_HOST", "KAFKA_PORT"];
    if process.vendor != Vendor::Confluent || !process.knows_variables {
        return None;
    }
    let is_set = |name: &&str| process.variables.get(*name).is_some_and(|value| !value.is_empty());
    let is_controller = process.is_controller() && !process.is_broker();
    let refused = match process.program {
        Program::Kafka if is_controller && is_set(&"KAFKA_ADVERTISED_LISTENERS") => Some("KAFKA_ADVERTISED_LISTENERS"),
        Program::Kafka => REFUSED.into_iter().find(is_set),
        Program::SchemaRegistry => Some("SCHEMA_REGISTRY_PORT").filter(is_set),
        _ => None,
    };
    if let Some(name) = refused {
        let who = if is_controller { "a controller" } else { "a container" };
        let sentence = format!("the image does not start {who} with `{name}`");
        return Some(process.warns(RULE, At::Variable(name.to_owned()), sentence, "remove it"));
    }
    let groups = needed(process);
    let is_there = |group: &OneOf| group.iter().any(is_set);
    // Otherwise this is only a part of the configuration, such as a patch.
    let own = process.properties.keys().filter(|name| !is_for_start(name)).count();
    let is_service = !process.is_in_cluster() && (own > 2 || process.program == Program::ZooKeeper);
    let is_object = process.value.pointer("/spec/selector").is_some() || is_service;
    let is_whole = process.is_kraft() || process.is_complete && (process.program == Program::Kafka || is_object);
    let missing = groups.iter().find(|group| !is_there(group) && (is_whole || groups.iter().any(is_there)))?;
    let name = missing[0];
    let sentence = format!("the image does not start without `{name}`");
    let fix = match name {
        "CLUSTER_ID" => "set it to what `kafka-storage random-uuid` prints, once for the whole cluster".to_owned(),
        _ if name.contains("_SSL_") => {
            "set it to the name of a file in /etc/kafka/secrets, or call the listener otherwise".to_owned()
        }
        "KAFKA_OPTS" => "name a JAAS file in it: `-Djava.security.auth.login.config=FILE`".to_owned(),
        _ => format!("set `{name}`"),
    };
    Some(process.warns(RULE, At::Variable(name.to_owned()), sentence, fix))
}

/// Finds images that cannot keep their metadata where the variables say.
fn mode<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    if process.program != Program::Kafka || !process.knows_variables || !process.runs_image() {
        return None;
    }
    let warns = |rule, sentence: &str, fix: &str| Some(process.warns(rule, At::Container("image"), sentence, fix));
    let has_zookeeper = process.get("zookeeper.connect").is_some();
    if process.vendor == Vendor::Apache {
        // A service with ports is no mere part of a configuration.
        let is_whole = !process.is_in_cluster() && items(process.container, "ports").next().is_some();
        let has_any = process.properties.keys().any(|name| !crate::platform::start::is_for_start(name));
        let sentence =
            "with one property in a variable, the image drops all its defaults, and `process.roles` is missing";
        let fix = "also set the roles, the id, the listeners and the controllers of the node";
        return if is_whole && has_any && !process.is_kraft() && !has_zookeeper {
            warns("image-variable", sentence, fix)
        } else {
            None
        };
    }
    let release = process.image?.release;
    if process.is_kraft()
        && release < (7, 4)
        && process.mounts.iter().all(|mount| !mount.path.contains("/etc/confluent"))
    {
        return warns(
            "image-variable",
            "the start script of this image wants ZooKeeper, and formats no disk",
            "take 7.4 or later",
        );
    }
    let is_dynamic = process.get("controller.quorum.bootstrap.servers").is_some()
        && process.get("controller.quorum.voters").is_none();
    let formats = items(process.pod, "initContainers").next().is_some();
    if process.is_controller() && is_dynamic && !formats && ((7, 9)..=(8, 2)).contains(&release) {
        let sentence = "the start script of this image cannot format the first controller of a dynamic quorum";
        return warns(
            "image-variable",
            sentence,
            "set `controller.quorum.voters`, or format the disk before with `--standalone`",
        );
    }
    None
}

/// The start scripts split a list of loggers at `,` and `=`. Log4j takes an unknown level for another one.
fn level<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const LEVELS: [&str; 8] = ["OFF", "FATAL", "ERROR", "WARN", "INFO", "DEBUG", "TRACE", "ALL"];
    let is_level =
        |text: &str| LEVELS.iter().any(|level| level.eq_ignore_ascii_case(text.trim_matches([' ', '"', '\'', '\n'])));
    let mut set = process
        .variables
        .iter()
        .filter(|(name, value)| name.contains("LOG4J_") && !value.is_empty() && !is_unknown(value));
    let (name, fix) = set.find_map(|(name, value)| match name.rsplit("LOG4J_").next()? {
        "ROOT_LOGLEVEL" if !is_level(value.split(',').next()?) => Some((name, "take ERROR, WARN, INFO or DEBUG")),
        "LOGGERS"
            if !value
                .split(',')
                .filter(|one| !one.trim().is_empty())
                .all(|one| one.split_once('=').is_some_and(|(_, level)| is_level(level))) =>
        {
            Some((name, "write `LOGGER=LEVEL`, with commas between several"))
        }
        _ => None,
    })?;
    Some(process.warns("image-variable", At::Variable(name.clone()), format!("the image cannot read `{name}`"), fix))
}

/// Kubernetes describes each Service in variables, and the images read some of them as their own.
fn links<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (service, variable) = match process.program {
        Program::Kafka => ("kafka", "KAFKA_PORT"),
        Program::SchemaRegistry => ("schema-registry", "SCHEMA_REGISTRY_PORT"),
        Program::RestProxy => ("kafka-rest", "KAFKA_REST_PORT"),
        _ => return None,
    };
    let is_off = process.pod.get("enableServiceLinks").and_then(Value::as_bool) == Some(false);
    if is_off
        || process.vendor != Vendor::Confluent
        || process.variables.contains_key(variable)
        || !process.runs_image()
    {
        return None;
    }
    let has_address = |value: &Value| value.pointer("/spec/clusterIP").and_then(Value::as_str) != Some("None");
    platform.service(service, process.namespace()).filter(|value| has_address(value))?;
    let sentence =
        format!("Service {service} puts `{variable}` into the pod, and the image stops with `port is deprecated`");
    Some(process.warns(
        "service-links",
        At::Pod("enableServiceLinks"),
        sentence,
        "set `enableServiceLinks: false`, or rename the Service",
    ))
}
