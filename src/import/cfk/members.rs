//! Which resources CFK applies to a cluster and its components. All others must not get an effect there by the import.

use super::servers;
use crate::import::engine::Hit;
use crate::import::platform::address::{Target, target};
use crate::import::platform::input::Object;

/// Says where an address in `client` leads, compared with `server`.
pub fn reached(address: &Hit, client: &Object, server: &Object) -> Target {
    let is_service = |name: &str| name.strip_prefix(&server.name).is_some_and(is_service_suffix);
    target(&address.value().unwrap_or_default(), client, server, is_service)
}

/// Each pod has a Service `NAME-0-internal` beside that of the whole server.
fn is_service_suffix(suffix: &str) -> bool {
    suffix.is_empty() || suffix.starts_with('-') && (suffix.ends_with("-internal") || suffix == "-bootstrap-lb")
}

/// True if a server or a quorum belongs to the cluster `kafka`. If that `is_alone` in the input, an unknown address may be
/// its address for clients outside.
pub fn is_component(resource: &Object, kafka: &Object, is_alone: bool) -> bool {
    let named_namespace = match resource.kind.as_str() {
        "Kafka" => return resource.hit.key == kafka.hit.key,
        "KRaftController" => kafka.spec.text("dependencies.kRaftController.clusterRef.namespace"),
        "Zookeeper" => {
            let address = kafka.spec.part("dependencies.zookeeper.endpoint");
            return resource.is_beside(kafka) || reached(&address, kafka, resource) == Target::Server;
        }
        _ => None,
    };
    match servers::bootstrap(resource).map(|address| reached(&address, resource, kafka)) {
        Some(Target::Other) => is_alone && resource.is_beside(kafka),
        Some(target) => target == Target::Server,
        None => resource.may_be_in(named_namespace.as_deref().or(kafka.namespace.as_deref())),
    }
}

/// The keys with which a resource names its server: a reference, and a REST interface.
type Keys = [&'static str; 2];

pub const OF_TOPIC: Keys = ["kafkaClusterRef", "kafkaRest.endpoint"];
pub const OF_CONNECTOR: Keys = ["connectClusterRef", "connectRest.endpoint"];
pub const OF_SCHEMA: Keys = ["schemaRegistryClusterRef", "schemaRegistryRest.endpoint"];

/// True if the operator sends a topic, a connector or a schema to `server`. Without these keys, it takes the server in the
/// namespace of the resource.
pub fn is_sent_to(resource: &Object, [reference, endpoint]: Keys, server: &Object) -> bool {
    let reference = resource.spec.part(reference);
    let namespace = reference.text("namespace").or(resource.namespace.clone());
    let is_named =
        reference.text("name").is_none_or(|name| name == server.name) && server.may_be_in(namespace.as_deref());
    match resource.spec.get(endpoint) {
        Some(address) => reached(&address, resource, server) == Target::Server,
        None => is_named,
    }
}

/// Returns the resource that names the cluster of a topic: the topic itself, or its KafkaRestClass among `classes`. `None` if
/// it names another class than its namespace's `default`, and that is not there.
pub fn with_cluster<'a>(topic: &'a Object, classes: &[&'a Object]) -> Option<&'a Object> {
    let reference = topic.spec.part("kafkaRestClassRef");
    let name = reference.text("name").unwrap_or_else(|| "default".into());
    let namespace = reference.text("namespace").or(topic.namespace.clone());
    let class = classes.iter().find(|class| class.name == name && class.may_be_in(namespace.as_deref()));
    if OF_TOPIC.iter().any(|key| topic.spec.get(key).is_some()) {
        return Some(topic);
    }
    class.copied().or((name == "default" && topic.may_be_in(namespace.as_deref())).then_some(topic))
}

/// Returns why the operator does not keep the server in line with a resource.
pub fn unapplied(resource: &Object) -> Option<&'static str> {
    let is_blocked = resource.annotation("platform.confluent.io/block-reconcile").as_deref() == Some("true");
    is_blocked.then_some("its reconciliation is blocked, and the server may have other settings")
}
