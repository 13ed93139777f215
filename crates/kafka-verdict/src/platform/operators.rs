//! Resources of Strimzi and of Confluent for Kubernetes.

use kube_verdict::diff::Id;
use serde_json::Value;

use super::image::Image;
use super::process::{Origin, Process, Program, Properties};
use crate::dialect::strimzi::CONNECT_IDENTITY;

/// Returns the process that an operator makes from a resource.
pub fn process<'o>(id: &'o Id, value: &'o Value) -> Option<Process<'o>> {
    let spec = value.get("spec")?;
    match id.group.as_str() {
        STRIMZI => {
            Some(Process { pod: &spec.get("kafka").unwrap_or(spec)["template"]["pod"], ..strimzi(id, value, spec)? })
        }
        CONFLUENT => Some(Process { pod: &spec["podTemplate"], ..confluent(id, value, spec)? }),
        _ => None,
    }
}

/// Returns the entries of a map as a server gets them.
pub fn properties(map: Option<&Value>) -> Properties {
    let entries = map.and_then(Value::as_object).into_iter().flatten();
    let text = |value: &Value| match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        _ => None,
    };
    entries.filter_map(|(name, value)| Some((name.clone(), text(value)?))).collect()
}

fn number(spec: &Value, field: &str) -> Option<i64> {
    spec.get(field)?.as_i64()
}

fn strimzi<'o>(id: &'o Id, value: &'o Value, spec: &'o Value) -> Option<Process<'o>> {
    let plain = |program, properties| Process::plain(id, value, Origin::Operator, program, properties);
    match id.kind.as_str() {
        "Kafka" => {
            let kafka = spec.get("kafka")?;
            let mut process = plain(Program::Kafka, properties(kafka.get("config")));
            // With node pools, this number does not count.
            let pools = value.pointer("/metadata/annotations/strimzi.io~1node-pools").and_then(Value::as_str);
            process.replicas = number(kafka, "replicas").filter(|_| pools != Some("enabled")).unwrap_or(0);
            process.image = kafka.get("version").and_then(Value::as_str).and_then(Image::of_kafka);
            process.owner = id.name.clone();
            Some(process)
        }
        "KafkaNodePool" => {
            let roles = spec.get("roles").and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str);
            let roles = roles.collect::<Vec<_>>().join(",");
            let mut process = plain(Program::Kafka, Properties::from([("process.roles".to_owned(), roles)]));
            process.replicas = number(spec, "replicas").unwrap_or(1);
            process.owner = cluster_of(value)?.to_owned();
            Some(process)
        }
        "KafkaConnect" => {
            let mut process = plain(Program::Connect, properties(spec.get("config")));
            process.replicas = number(spec, "replicas").unwrap_or(1);
            for setting in CONNECT_IDENTITY {
                let written = spec.get(setting.field).and_then(Value::as_str);
                process.properties.extend(written.map(|name| (setting.property.to_owned(), name.to_owned())));
            }
            let bootstrap = spec.get("bootstrapServers").and_then(Value::as_str).unwrap_or_default();
            process.properties.insert("bootstrap.servers".to_owned(), bootstrap.to_owned());
            process.image = spec.get("version").and_then(Value::as_str).and_then(Image::of_kafka);
            Some(process)
        }
        _ => None,
    }
}

fn confluent<'o>(id: &'o Id, value: &'o Value, spec: &'o Value) -> Option<Process<'o>> {
    let program = match id.kind.as_str() {
        "Kafka" | "KRaftController" => Program::Kafka,
        "Zookeeper" => Program::ZooKeeper,
        "Connect" => Program::Connect,
        "SchemaRegistry" => Program::SchemaRegistry,
        "KafkaRestProxy" => Program::RestProxy,
        "KsqlDB" => Program::Ksql,
        "ControlCenter" => Program::ControlCenter,
        _ => return None,
    };
    let lines = spec.pointer("/configOverrides/server").and_then(Value::as_array).into_iter().flatten();
    let pairs = lines.filter_map(|line| line.as_str()?.split_once('='));
    let mut properties: Properties = pairs.map(|(name, value)| (name.trim().to_owned(), value.to_owned())).collect();
    if id.kind == "KRaftController" {
        properties.insert("process.roles".to_owned(), "controller".to_owned());
    }
    if let Some(servers) = spec.pointer("/dependencies/kafka/bootstrapEndpoint").and_then(Value::as_str)
        && program == Program::Connect
    {
        properties.insert("bootstrap.servers".to_owned(), servers.to_owned());
    }
    let mut process = Process::plain(id, value, Origin::Operator, program, properties);
    process.replicas = number(spec, "replicas").unwrap_or(1);
    process.image = spec.pointer("/image/application").and_then(Value::as_str).and_then(Image::parse);
    process.owner = if program == Program::Kafka { "confluent".to_owned() } else { String::new() };
    Some(process)
}

/// True for nodes of Confluent for Kubernetes that share their cluster with those of another region.
pub fn is_of_region(value: &Value) -> bool {
    let annotations = value.pointer("/metadata/annotations").and_then(Value::as_object);
    let is_offset = |name: &String| name.starts_with(CONFLUENT) && name.ends_with("-offset");
    let endpoint = value.pointer("/spec/dependencies/zookeeper/endpoint").and_then(Value::as_str);
    annotations.is_some_and(|all| all.keys().any(is_offset)) || endpoint.is_some_and(|servers| servers.contains(','))
}

/// A topic that an operator or a Job creates.
pub struct Topic {
    pub name: String,
    pub partitions: Option<i64>,
    pub replicas: Option<i64>,
    pub config: Properties,
    /// The name of its cluster, as in [`Process::owner`].
    pub owner: String,
}

/// Returns the topic in a resource.
pub fn topic(id: &Id, value: &Value) -> Option<Topic> {
    if id.kind != "KafkaTopic" {
        return None;
    }
    let spec = value.get("spec").unwrap_or(&Value::Null);
    let (name, partitions, config, owner) = match id.group.as_str() {
        STRIMZI => ("topicName", "partitions", "config", cluster_of(value)?),
        CONFLUENT => ("name", "partitionCount", "configs", "confluent"),
        _ => return None,
    };
    Some(Topic {
        name: spec.get(name).and_then(Value::as_str).unwrap_or(&id.name).to_owned(),
        partitions: number(spec, partitions),
        replicas: number(spec, "replicas").filter(|replicas| *replicas > 0),
        config: properties(spec.get(config)),
        owner: owner.to_owned(),
    })
}

/// Returns the topic that a Job makes as the values describe it. `None` if it deletes the topic.
pub fn provisioned(name: &str, description: &Value) -> Option<Topic> {
    let is_deleted = description.get("absent").and_then(Value::as_bool) == Some(true);
    (!is_deleted).then(|| Topic {
        name: name.to_owned(),
        partitions: number(description, "partitions"),
        replicas: number(description, "replicas"),
        config: properties(description.get("config")),
        owner: String::new(),
    })
}

/// The groups of the resources that operators read.
pub const STRIMZI: &str = "kafka.strimzi.io";
pub const CONFLUENT: &str = "platform.confluent.io";

/// Returns the cluster to which a resource of Strimzi belongs.
pub fn cluster_of(value: &Value) -> Option<&str> {
    value.pointer("/metadata/labels/strimzi.io~1cluster")?.as_str()
}
