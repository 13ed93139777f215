//! The properties that brokers keep for a group.

use std::cmp::Ordering;

use indexmap::IndexMap;
use kafka_verdict::property::{Server, find};
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::model::component::derived::program_workload;
use crate::model::part::lines::Feature;
use crate::model::resolved::{Context, check_config, of_kafka};

/// A consumer, share or Streams group. It need not have members yet.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Group {
    /// Properties of the group, such as `share.auto.offset.reset`. All others get the default of the brokers.
    pub config: IndexMap<String, String>,
}

/// Reports groups that Kafka would refuse.
pub fn check(context: &Context, findings: &mut Findings) {
    let of_brokers = context.version(&context.values.kafka.version);
    let of_job = context.version(&program_workload(context).version);
    let too_old = [("platform.version", &of_brokers), ("provisioning.version", &of_job)]
        .into_iter()
        .find(|(_, version)| !version.has(Feature::GroupProperties));
    for (id, group) in &context.values.groups {
        let path = ["groups", id];
        if id.is_empty() {
            context.error(findings, "bad-format", &path, "the group has no id", "write its `group.id`");
        } else if let Some((key, version)) = too_old {
            let sentence = format!("groups have no properties in Confluent Platform {}", version.0);
            context.error(findings, "group-version", &path, sentence, format!("raise `{key}` to 8.0 or later first"));
        } else {
            check_config(context, Server::Group, &of_brokers, &path, &group.config, findings);
            group.config.iter().for_each(|(name, value)| check_limits(context, id, name, value, findings));
        }
    }
}

/// Brokers limit `consumer.X` of a group with `group.consumer.min.X` and `group.consumer.max.X`, and likewise the other types.
fn check_limits(context: &Context, id: &str, name: &str, value: &str, findings: &mut Findings) {
    let kafka = &context.values.kafka;
    let (Some((protocol, rest)), Ok(number), true) = (name.split_once('.'), value.parse::<i64>(), kafka.enabled) else {
        return;
    };
    let version = of_kafka(&context.version(&kafka.version));
    for (bound, word, beyond) in [("min", "at least", Ordering::Less), ("max", "at most", Ordering::Greater)] {
        let property = format!("group.{protocol}.{bound}.{}", rest.trim_start_matches("num."));
        let default = || find(Server::Broker, version, &property)?.default;
        let limit = kafka.config.get(&property).map(String::as_str).or_else(default);
        if let Some(limit) = limit.and_then(|limit| limit.parse().ok()).filter(|limit| number.cmp(limit) == beyond) {
            let sentence = format!("Kafka refuses this value, because `{property}` is {limit}");
            let fix = format!("write {word} {limit}, or set that property in kafka.config and kraft.config");
            context.warning(findings, "group-limit", &["groups", id, "config", name], sentence, fix);
        }
    }
}

/// Returns the groups as the program reads them.
pub fn wanted(context: &Context) -> Map<String, Value> {
    context.values.groups.iter().map(|(id, group)| (id.clone(), json!(group))).collect()
}
