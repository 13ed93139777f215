//! Properties of `kafka.config` that controllers read from their own file. The lists follow `ControllerServer`,
//! `ControllerApis` and `ControllerConfigurationValidator` of Kafka 3.9 and 4.3. A final `*` matches any ending.

use kafka_verdict::property::{Server, find};
use kube_verdict::source::{Findings, excerpt};

use crate::model::part::secret::SecretKey;
use crate::model::part::workload::Workload;
use crate::model::resolved::{Context, Properties, TIERED_STORAGE, has_tiered_storage, of_kafka};

/// Properties that do not work unless controllers have them.
const ENFORCED: &[&str] = &[
    "alter.config.policy.kraft.compatibility.enable",
    "auto.leader.rebalance.enable",
    "broker.session.timeout.ms",
    "controller.performance.*",
    "controller.quota.*",
    "delegation.token.*",
    "delete.topic.enable",
    "eligible.leader.replicas.enable",
    "leader.imbalance.check.interval.seconds",
    "metadata.max.idle.interval.ms",
    TIERED_STORAGE,
    "unclean.leader.election.*",
    "unstable.*",
];

/// Defaults and limits with which controllers create topics, and validate the configuration of topics and groups.
const SHARED: &[&str] = &[
    "broker.heartbeat.interval.ms",
    "confluent.balancer.enable",
    "default.replication.factor",
    "group.consumer.*",
    "group.share.*",
    "group.streams.*",
    "log.cleaner.max.compaction.lag.ms",
    "log.cleaner.min.compaction.lag.ms",
    "min.insync.replicas",
    "num.partitions",
];

/// Defaults that decide only about tiered topics. Without tiered storage, a change of them restarts no controller.
const TIERED: &[&str] = &[
    "log.cleanup.policy",
    "log.local.retention.*",
    "log.retention.bytes",
    "log.retention.hours",
    "log.retention.minutes",
    "log.retention.ms",
];

/// Plugins that controllers run. They are not copied: a controller without the jar would not start.
const PLUGINS: &[&str] =
    &["alter.config.policy.class.name", "create.topic.policy.class.name", "principal.builder.class"];

/// Settings of an authorizer. They are not copied, because they grant access.
const GRANTS: &[&str] = &["allow.everyone.if.no.acl.found", "super.users"];

fn is_in(list: &[&str], name: &str) -> bool {
    list.iter().any(|entry| entry.strip_suffix('*').map_or(*entry == name, |start| name.starts_with(start)))
}

/// True if controllers of their version read this property, and need no jar for it.
fn is_inherited(context: &Context, name: &str) -> bool {
    let is_listed = is_in(ENFORCED, name) || is_in(SHARED, name) || is_in(TIERED, name) && has_tiered_storage(context);
    let is_broker_plugin = name.ends_with(".assignors") || name.ends_with(".class.name");
    let version = || of_kafka(&context.version(&context.values.kraft.version));
    is_listed && !is_broker_plugin && find(Server::Broker, version(), name).is_some()
}

/// True for `${file:PATH:KEY}`: the provider and what it reads are in the brokers' pods.
fn needs_provider(value: &str) -> bool {
    value.contains("${")
}

/// Sets the properties that controllers take from `kafka.config`.
pub fn properties(context: &Context, properties: &mut Properties) {
    for (name, value) in &context.values.kafka.config {
        if is_inherited(context, name) && !needs_provider(value) {
            properties.set(name, value);
        }
    }
}

/// Returns the properties that controllers take from `kafka.configFromSecrets`.
pub fn secrets(context: &Context) -> Vec<(String, SecretKey)> {
    let all = context.values.kafka.config_from_secrets.iter();
    all.filter(|(name, _)| is_inherited(context, name)).map(|(name, at)| (name.clone(), at.clone())).collect()
}

/// Warns of properties that controllers need and cpgen cannot copy.
pub fn check(context: &Context, findings: &mut Findings) {
    check_pools(context, findings);
    // Pools have all of `kafka.config`.
    if context.facts.cluster.controller_pools().any(|pool| pool.component != super::COMPONENT.name) {
        return;
    }
    let (brokers, controllers) = (&context.values.kafka, context.values.kraft.workload());
    let plain = brokers.config.iter().map(|(name, value)| ("config", name, value.as_str()));
    let secret = brokers.config_from_secrets.keys().map(|name| ("configFromSecrets", name, ""));
    for (section, name, value) in plain.chain(secret).filter(|(_, name, _)| !controllers.sets(name)) {
        if let Some(fix) = fix(context, &controllers, name, value) {
            let sentence = format!("controllers read `{}` from their own file, and do not get it", excerpt(name));
            context.warning(findings, "controller-property", &["kafka", section, name], sentence, fix);
        }
    }
}

/// Warns of properties that controllers enforce for the whole cluster, and that only one pool has.
fn check_pools(context: &Context, findings: &mut Findings) {
    let shared = &context.values.kafka.config;
    for pool in context.facts.cluster.pools.iter().filter(|pool| pool.name.is_some()) {
        let own = pool.workload.config.iter().filter(|(name, value)| shared.get(*name) != Some(value));
        for (name, _) in own.filter(|(name, _)| is_in(ENFORCED, name)) {
            let sentence = format!("controllers enforce `{}` for the whole cluster, not for one pool", excerpt(name));
            context.warning(
                findings,
                "controller-property",
                &pool.path(&["config", name]),
                sentence,
                "move it to kafka.config",
            );
        }
    }
}

fn fix(context: &Context, controllers: &Workload, name: &str, value: &str) -> Option<&'static str> {
    let is_plugin = is_in(PLUGINS, name) && !value.ends_with(".DefaultKafkaPrincipalBuilder");
    if !controllers.enabled {
        (is_plugin || is_in(ENFORCED, name)).then_some("set it on the external controllers too")
    } else if is_plugin {
        Some("set it in kraft.config too, and give controllers the jar in kraft.plugins")
    } else if is_in(GRANTS, name) && controllers.sets(super::AUTHORIZER) {
        Some("set it in kraft.config too, or use kafka.authorization")
    } else if needs_provider(value) && is_inherited(context, name) {
        Some("move it to kafka.configFromSecrets, or set it and its config provider in kraft.config too")
    } else {
        None
    }
}
