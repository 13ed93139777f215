//! Which resources Strimzi applies to a cluster. All others have no effect there, and must not get one by the import.

use kafka_verdict::property::Version;

use super::CLUSTER;
use crate::import::platform::address::{Target, target};
use crate::import::platform::input::Object;

/// Returns why Strimzi does not use a KafkaNodePool for this cluster.
pub fn ignored_pool(pool: &Object, kafka: &Object) -> Option<String> {
    let switch = kafka.annotation("strimzi.io/node-pools");
    let is_old =
        kafka.spec.text("kafka.version").and_then(|text| Version::parse(&text)).is_none_or(|own| own.major < 4);
    let has_own_nodes = kafka.spec.get("kafka.replicas").is_some() && kafka.spec.get("zookeeper").is_some();
    if is_old && has_own_nodes && switch.as_deref() != Some("enabled") {
        return Some("its Kafka lacks the annotation `strimzi.io/node-pools: enabled`".into());
    }
    // A cluster cannot run without its pools, so a tool such as kustomize must add a label that they lack.
    let is_named = pool.label(CLUSTER).is_none_or(|name| name == kafka.name);
    (!is_named || !pool.is_beside(kafka)).then(|| OTHER_CLUSTER.into())
}

const OTHER_CLUSTER: &str = "its label `strimzi.io/cluster` or its namespace is another cluster's";
const NO_LABEL: &str = "Strimzi ignores it without the label `strimzi.io/cluster`";

/// Returns why Strimzi does not apply a KafkaTopic or a KafkaUser to this cluster.
pub fn ignored_entity(entity: &Object, kafka: &Object) -> Option<String> {
    let field = if entity.kind == "KafkaTopic" { "topicOperator" } else { "userOperator" };
    // An operator is on as soon as it is there, also as `{}`.
    let mut operators = [format!("entityOperator.{field}"), field.to_owned()].into_iter();
    let operator = operators.find_map(|path| kafka.spec.find(&path).filter(|hit| !hit.is_null()));
    let watched = operator.as_ref().and_then(|operator| operator.text("watchedNamespace"));
    match entity.label(CLUSTER) {
        None => Some(NO_LABEL.into()),
        Some(name) if name != kafka.name => Some(OTHER_CLUSTER.into()),
        _ if !entity.may_be_in(watched.as_deref().or(kafka.namespace.as_deref())) => {
            Some(format!("it is not in the namespace that the cluster's `{field}` watches"))
        }
        _ if operator.is_none() => Some(format!(
            "the Kafka has no `entityOperator.{field}` that reads it (add one to the input if a standalone operator does)"
        )),
        _ if entity.spec.get("authorization.acls").is_some() && !takes_acls(kafka) => {
            Some("the Kafka has no `authorization` with ACLs, and Strimzi then refuses the whole user".into())
        }
        _ => unapplied(entity),
    }
}

/// Like [`ignored_entity`], if only workers that use the cluster are in the input.
pub fn ignored_without_kafka(entity: &Object, connect: &Object) -> Option<String> {
    let Some(cluster) = entity.label(CLUSTER) else { return Some(NO_LABEL.into()) };
    let kafka = Object { name: cluster, ..entity.clone() };
    if used_by(connect, &kafka) == Target::Server { unapplied(entity) } else { Some(OTHER_CLUSTER.into()) }
}

fn takes_acls(kafka: &Object) -> bool {
    let authorization = kafka.spec.part("kafka.authorization");
    authorization.text("type").as_deref() == Some("simple")
        || authorization.is_on("supportsAdminApi")
        || authorization.is_on("delegateToKafkaAcls")
}

/// Returns why the `spec` of a resource that Strimzi sees may not be in force.
fn unapplied(resource: &Object) -> Option<String> {
    let has_failed = resource.hit.part("status.conditions").items().iter().any(|condition| {
        matches!(
            (condition.text("type").as_deref(), condition.is_on("status")),
            (Some("Ready"), false) | (Some("NotReady"), true)
        )
    });
    let reason = if resource.annotation("strimzi.io/managed").as_deref() == Some("false") {
        "Strimzi does not manage it"
    } else if resource.annotation("strimzi.io/pause-reconciliation").as_deref() == Some("true") {
        "its reconciliation is paused, and the cluster may have other settings"
    } else if has_failed && resource.kind != "KafkaConnector" {
        "its status says that Strimzi could not apply it"
    } else {
        return None;
    };
    Some(reason.into())
}

/// Says if the workers of a KafkaConnect use this cluster.
pub fn used_by(connect: &Object, kafka: &Object) -> Target {
    let (bootstrap, prefix) = (connect.spec.text("bootstrapServers"), format!("{}-kafka-", kafka.name));
    let is_service =
        |name: &str| name.strip_prefix(&prefix).is_some_and(|end| end.ends_with("bootstrap") || end == "brokers");
    target(&bootstrap.unwrap_or_default(), connect, kafka, is_service)
}

/// Returns the KafkaConnect of a connector among `workers`.
pub fn workers_of<'w, 'o>(connector: &Object, workers: &'w [(&'o Object, String)]) -> Option<&'w (&'o Object, String)> {
    let name = connector.label(CLUSTER)?;
    workers.iter().find(|(connect, _)| connect.name == name && connect.is_beside(connector))
}

/// Returns why Strimzi does not run a KafkaConnector on one of the imported `workers`.
pub fn ignored_connector(connector: &Object, workers: &[(&Object, String)]) -> Option<String> {
    const SWITCH: &str = "strimzi.io/use-connector-resources";
    match workers_of(connector, workers) {
        None if connector.label(CLUSTER).is_none() => Some(NO_LABEL.into()),
        None => Some("its Connect cluster is not in the input, or not in its namespace".into()),
        Some((connect, _)) if connect.annotation(SWITCH).as_deref() != Some("true") => {
            Some(format!("its KafkaConnect lacks the annotation `{SWITCH}`, and ignores it"))
        }
        Some(_) => unapplied(connector),
    }
}
