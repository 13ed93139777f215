use indexmap::IndexMap;
use kube_verdict::source::Findings;

use super::{Context, MIGRATION, Properties};
use crate::model::part::lines::Feature;

/// The property that turns tiered storage on.
pub(crate) const TIERED_STORAGE: &str = "remote.log.storage.system.enable";

/// The property that turns Confluent's Self-Balancing on.
pub(crate) const SELF_BALANCING: &str = "confluent.balancer.enable";

/// True unless it is certain that the platform's brokers have no tiered storage.
pub(crate) fn has_tiered_storage(context: &Context) -> bool {
    let kafka = &context.values.kafka;
    kafka.config.get(TIERED_STORAGE).is_some_and(|value| !value.trim().eq_ignore_ascii_case("false"))
        || kafka.config_from_secrets.contains_key(TIERED_STORAGE)
}

/// Warns of a tiered topic at `path` on brokers without tiered storage.
pub(crate) fn check_tiered(
    context: &Context,
    path: &[&str],
    config: &IndexMap<String, String>,
    findings: &mut Findings,
) {
    const TIERED: &str = "remote.storage.enable";
    let is_tiered = config.get(TIERED).is_some_and(|value| value.trim().eq_ignore_ascii_case("true"));
    let version = context.version(&context.values.kafka.version);
    if is_tiered && context.values.kafka.enabled && !version.has(Feature::TieredStorage) {
        let sentence = format!("brokers of Confluent Platform {} have no tiered storage of Apache Kafka", version.0);
        let fix = format!("remove it, or upgrade the brokers to {} or later first", Feature::TieredStorage.first());
        context.warning(findings, "tiered-topic", &[path, &["config", TIERED]].concat(), sentence, fix);
    } else if is_tiered && context.values.kafka.enabled && !has_tiered_storage(context) {
        let sentence = "Kafka refuses this topic, because the brokers have no tiered storage";
        let fix = format!("remove it, or set `{TIERED_STORAGE}` and a storage plugin in kafka.config");
        context.warning(findings, "tiered-topic", &[path, &["config", TIERED]].concat(), sentence, fix);
    }
}

/// Sets the topic defaults. Controllers need them as well as brokers, because in KRaft the controllers place new
/// replicas.
pub fn topic_defaults(context: &Context, properties: &mut Properties) {
    if let Some(kafka) = &context.facts.kafka {
        properties.set("default.replication.factor", kafka.replication()).set("min.insync.replicas", kafka.min_isr());
    }
    properties.set("unclean.leader.election.enable", false);
    for name in
        ["default.replication.factor", "min.insync.replicas", "num.partitions", "unclean.leader.election.enable"]
    {
        if let Some(own) = context.values.kafka.config.get(name) {
            properties.set(name, own);
        }
    }
}

/// Returns the `min.insync.replicas` of topics that have none of their own. `None` if Kafka runs outside the platform.
pub fn default_min_isr(context: &Context) -> Option<u32> {
    let kafka = context.facts.kafka.as_ref().filter(|kafka| !kafka.external)?;
    let own = context.values.kafka.config.get("min.insync.replicas");
    own.and_then(|text| text.trim().parse().ok()).or_else(|| Some(kafka.min_isr()))
}

/// The replicas of a new topic that says nothing else. `None` if Kafka runs elsewhere.
pub fn default_replicas(context: &Context) -> Option<u32> {
    let kafka = context.facts.kafka.as_ref().filter(|kafka| !kafka.external)?;
    let own = context.values.kafka.config.get("default.replication.factor");
    own.and_then(|text| text.trim().parse().ok()).or_else(|| Some(kafka.replication()))
}

/// Sets the replication of the brokers' internal topics.
pub fn replication(context: &Context, properties: &mut Properties) {
    let Some(kafka) = &context.facts.kafka else { return };
    let (replication, min_isr) = (kafka.replication(), kafka.min_isr());
    properties
        .set("offsets.topic.replication.factor", replication)
        .set("transaction.state.log.replication.factor", replication)
        .set("transaction.state.log.min.isr", min_isr);
    if context.version(&context.values.kafka.version).has(Feature::ShareGroups) {
        properties
            .set("share.coordinator.state.topic.replication.factor", replication)
            .set("share.coordinator.state.topic.min.isr", min_isr);
    }
    enterprise(context, properties);
}

/// Sets the properties that brokers and controllers of the enterprise edition share. As in Confluent's image,
/// Self-Balancing is on: it moves partitions to new, empty brokers.
pub fn enterprise(context: &Context, properties: &mut Properties) {
    if let Some(kafka) = context.facts.kafka.as_ref().filter(|_| context.is_enterprise()) {
        properties.set(SELF_BALANCING, true);
        for topic in kafka_verdict::dialect::cpgen::ENTERPRISE_TOPICS {
            properties.set(topic, kafka.replication());
        }
    }
}

/// Lets a broker or controller take part in a migration to KRaft. `cp-server` exits in this mode unless it keeps cluster
/// links in a topic.
pub(crate) fn enable_migration(context: &Context, properties: &mut Properties) {
    properties.set(MIGRATION, true);
    if context.is_enterprise() {
        properties.set("confluent.cluster.link.metadata.topic.enable", true);
    }
}
