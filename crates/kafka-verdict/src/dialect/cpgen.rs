//! How cpgen configures its pods. cpgen renders with the same constants.

use kube_verdict::diff::Id;
use kube_verdict::pod::items;
use serde_json::Value;

use crate::platform::environment::secret_value;
use crate::platform::image::{Image, names, tag, version};
use crate::platform::process::{Process, Program, Properties};

/// The variable with the id of the first node of a StatefulSet.
pub const FIRST_ID: &str = "CPGEN_FIRST_ID";
/// The variable with Kafka's cluster id.
pub const CLUSTER_ID: &str = "CPGEN_CLUSTER_ID";
/// The variable with the heap, which the start script passes on.
pub const HEAP_OPTIONS: &str = "CPGEN_HEAP_OPTS";
/// The variable with the `jvmOptions` of a server, which the start script passes on.
pub const JVM_OPTIONS: &str = "CPGEN_JVM_OPTS";
/// The pod annotation with the checksum of the ConfigMaps that the pods read at startup.
pub const CHECKSUM_ANNOTATION: &str = "cpgen.dev/config-checksum";
/// The variable with the same checksum.
pub const CHECKSUM_VARIABLE: &str = "CPGEN_CONFIG_CHECKSUM";
/// The label with the name of an entry of `kafka.pools`.
pub const POOL_LABEL: &str = "cpgen.dev/pool";
/// The label with the name of the platform.
pub const PLATFORM_LABEL: &str = "cpgen.dev/platform";
/// The label with the name of a cluster of Connect or ksqlDB.
pub const CLUSTER_LABEL: &str = "cpgen.dev/cluster";
/// The variable with the port of the exporter for Prometheus.
pub const EXPORTER_PORT: &str = "CPGEN_EXPORTER_PORT";
/// The variable with the port of Jolokia.
pub const JOLOKIA_PORT: &str = "CPGEN_JOLOKIA_PORT";
/// The section with topics, in the values and in the state that the Job reads.
pub const TOPICS: &str = "topics";
/// The section with connectors.
pub const CONNECTORS: &str = "connectors";
/// The section with users.
pub(crate) const USERS: &str = "users";
/// The section of the state with the statements for ksqlDB.
pub(crate) const STATEMENTS: &str = "statements";
/// The file with what only a pod knows.
pub const POD_FILE: &str = "pod.properties";

/// Returns the id in the name of the [`POD_FILE`] of a single broker: `pod-0.properties`.
pub(crate) fn broker_of_file(file: &str) -> Option<i64> {
    file.strip_prefix("pod-")?.strip_suffix(".properties")?.parse().ok()
}

/// True for a process that begins with a start script of cpgen.
pub(crate) fn is_rendered(process: &Process) -> bool {
    process.variables.contains_key(CHECKSUM_VARIABLE)
}

/// The replicas of the topics that only the enterprise edition has. All releases of cpgen set these for that edition alone.
pub const ENTERPRISE_TOPICS: [&str; 5] = [
    "confluent.balancer.topic.replication.factor",
    "confluent.cluster.link.metadata.topic.replication.factor",
    "confluent.license.topic.replication.factor",
    "confluent.metadata.topic.replication.factor",
    "confluent.security.event.logger.exporter.kafka.topic.replicas",
];

/// True if cpgen has rendered these properties for a node of the enterprise edition.
pub(crate) fn has_enterprise_topics(properties: &Properties) -> bool {
    ENTERPRISE_TOPICS.iter().all(|name| properties.contains_key(*name))
}

/// True for a node of the enterprise edition. Unless the name of its image says so, the properties that cpgen has rendered do.
pub(crate) fn is_enterprise(reference: &str, properties: &Properties) -> bool {
    match names(reference).1 {
        "cp-server" => true,
        "cp-kafka" | "cp-enterprise-kafka" => false,
        _ => has_enterprise_topics(properties),
    }
}

/// Returns version and edition of the image in a workload of cpgen. They are those of the values, unless the tag is a version of
/// Confluent or the name is that of an edition.
pub(crate) fn image(workload: &Value, reference: &str, properties: &Properties) -> Option<Image> {
    let (owner, name) = names(reference);
    let is_of_confluent = |text: &&str| version(text).is_some_and(|(major, _)| (5..=9).contains(&major));
    // In a company's own numbering, `5.2` or `7.1` may be any version. Confluent's tags have three numbers.
    let is_release = |tag: &&str| is_of_confluent(tag) && (name.starts_with("cp-") || tag.matches('.').count() > 1);
    let declared = workload["metadata"]["labels"]["app.kubernetes.io/version"].as_str().filter(is_of_confluent)?;
    let release = tag(reference).filter(|tag| is_release(tag) || owner == "confluentinc" && version(tag).is_some());
    Image::of_confluent(version(release.unwrap_or(declared))?, is_enterprise(reference, properties))
}

/// True for the name of a file with a part of the state that a Job wants.
fn is_state(file: &str) -> bool {
    file.starts_with("state-") && file.ends_with(".json")
}

/// Returns the parts of the state in a ConfigMap that have topics, connectors, users or statements.
pub(crate) fn states(id: &Id, value: &Value) -> Vec<Value> {
    let files = crate::platform::texts(value.get("data")).filter(|(name, _)| id.kind == "ConfigMap" && is_state(name));
    let has_any = |text: &str| {
        [TOPICS, CONNECTORS, USERS, STATEMENTS].iter().any(|section| text.contains(&format!("\"{section}\":")))
    };
    files.filter(|(_, text)| has_any(text)).filter_map(|(_, text)| serde_json::from_str(text).ok()).collect()
}

/// Returns the name by which a fault refers to a property of a topic or a connector in the state.
pub(crate) fn entry(section: &str, name: &str, property: &str) -> String {
    format!("{section}\n{name}\n{property}")
}

/// Returns the section, the name and the property that a fault refers to. `None` for a property of a server.
pub fn of_entry(text: &str) -> Option<[&str; 3]> {
    let mut parts = text.splitn(3, '\n');
    Some([parts.next().filter(|section| [TOPICS, CONNECTORS, USERS].contains(section))?, parts.next()?, parts.next()?])
}

/// Returns the section of the values that describes a process.
pub(crate) fn section(process: &Process) -> String {
    let key = match process.program {
        Program::Kafka if process.is_broker() || process.label(POOL_LABEL).is_some() => "kafka",
        Program::Kafka => "kraft",
        Program::ZooKeeper => "zookeeper",
        Program::Connect => "connect",
        Program::Ksql => "ksql",
        Program::RestProxy => "restProxy",
        Program::SchemaRegistry => "schemaRegistry",
        Program::ControlCenter => "controlCenter",
        Program::Client => "provisioning",
    };
    match (process.label(POOL_LABEL), process.label(CLUSTER_LABEL).filter(|name| *name != "main")) {
        (Some(pool), _) => format!("{key}.pools.{pool}"),
        (None, Some(cluster)) => format!("{key}.clusters.{cluster}"),
        (None, None) => key.to_owned(),
    }
}

/// Returns the fix in the values if cpgen has rendered the process, and otherwise the `usual` one. `own` gets the section.
pub(crate) fn fix(process: &Process, usual: &str, own: impl FnOnce(&str) -> String) -> String {
    if is_rendered(process) { own(&section(process)) } else { usual.to_owned() }
}

/// Returns the ConfigMaps that the Job of a `stage` may have. It is named after separate controllers, also if there are none.
pub(crate) fn stage_config_maps(controllers: &Process, stage: &str) -> Vec<Id> {
    let platform = controllers.labels().find(|(name, _)| *name == PLATFORM_LABEL);
    let names = [Some(controllers.id.name.clone()), platform.map(|(_, name)| format!("{name}-kraft"))];
    let id = |name| Id { group: String::new(), kind: "ConfigMap".to_owned(), name, ..controllers.id.clone() };
    names.into_iter().flatten().map(|name| id(format!("{name}-{stage}-config"))).collect()
}

/// Returns the properties that the start script reads from Secrets: the path of each file is `SECRET/KEY/PROPERTY`.
pub(crate) fn secrets(spec: &Value) -> impl Iterator<Item = (String, String)> {
    let projected = items(spec, "volumes").filter_map(|volume| volume.get("projected"));
    let secrets = projected.flat_map(|projected| items(projected, "sources")).filter_map(|one| one.get("secret"));
    secrets.flat_map(|secret| items(secret, "items")).filter_map(|item| {
        let [secret, key, property] = item.get("path")?.as_str()?.split('/').collect::<Vec<_>>()[..] else {
            return None;
        };
        Some((property.to_owned(), secret_value(secret, key)))
    })
}
