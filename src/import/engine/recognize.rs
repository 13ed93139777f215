//! Which importer reads a document.

use super::helm;
use crate::values::{Node, Tree};

/// Keys that tell the values of Bitnami's chart from others, in any of its versions.
const OF_BITNAMI: &[&str] = &[
    "advertisedListeners",
    "allowPlaintextListener",
    "autoCreateTopicsEnable",
    "broker",
    "controller",
    "defaultReplicationFactor",
    "deleteTopicEnable",
    "externalAccess",
    "externalZookeeper",
    "extraConfig",
    "extraConfigYaml",
    "heapOpts",
    "kraft",
    "listeners",
    "logPersistence",
    "logRetentionHours",
    "numPartitions",
    "overrideConfiguration",
    "provisioning",
    "sasl",
];

/// Its keys that many charts have.
const OF_MANY_CHARTS: &[&str] =
    &["auth", "extraEnvVars", "metrics", "persistence", "replicaCount", "volumePermissions", "zookeeper"];

/// Keys that only the Helm values of Confluent's operator of 2019 have.
const OF_OPERATOR: &[&[&str]] = &[
    &["global", "provider"],
    &["global", "sasl", "plain"],
    &["kafka", "volume", "data0"],
    &["kafka", "metricReporter"],
    &["kafka", "jvmConfig"],
    &["zookeeper", "jvmConfig"],
    &["controlcenter", "dependencies"],
    &["schemaregistry", "dependencies"],
    &["connect", "dependencies"],
];

/// Returns the importer for an object or for values: `strimzi`.
pub fn importer(document: &Tree) -> Option<&'static str> {
    let Node::Map(map) = &document.node else { return None };
    let text = |path: &[&str]| document.get(path).and_then(helm::text).unwrap_or_default();
    if let Some(Node::List(items)) = document.get(&["items"]).map(|items| &items.node) {
        return items.iter().find_map(importer);
    }
    if map.contains_key("apiVersion") && map.contains_key("kind") {
        let label = |name| text(&["metadata", "labels", name]);
        return match text(&["apiVersion"]).split('/').next() {
            Some("kafka.strimzi.io") => Some("strimzi"),
            Some("platform.confluent.io" | "cluster.confluent.com") => Some("cfk"),
            _ if label("helm.sh/chart").strip_prefix("kafka-").is_some_and(is_version) => Some("bitnami"),
            _ if label("chart").starts_with("cp-") => Some("cp-helm-charts"),
            _ => None,
        };
    }
    if map.keys().any(|key| key.starts_with("cp-")) || text(&["image"]).contains("confluentinc/cp-") {
        Some("cp-helm-charts")
    } else if OF_OPERATOR.iter().any(|path| document.get(path).is_some()) {
        Some("cfk")
    } else {
        let is_wrapped = document.get(&["kafka"]).is_some_and(|inner| bitnami_keys(inner) > 0);
        (is_wrapped || bitnami_keys(document) > 0).then_some("bitnami")
    }
}

fn is_version(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_digit())
}

/// Returns the number of keys that Bitnami's chart has.
pub fn bitnami_keys(values: &Tree) -> usize {
    kafka_keys(values) + OF_MANY_CHARTS.iter().filter(|key| values.get(&[key]).is_some()).count()
}

/// Returns the number of those that are about Kafka.
pub fn kafka_keys(values: &Tree) -> usize {
    OF_BITNAMI.iter().filter(|key| values.get(&[key]).is_some()).count()
}

/// Returns the fix for input of another importer.
pub fn advice(importer: &str) -> String {
    match importer {
        "cp-helm-charts" => "use `cpgen import cp-helm-charts` with the values of the release".to_owned(),
        _ => format!("use `cpgen import {importer}`"),
    }
}
