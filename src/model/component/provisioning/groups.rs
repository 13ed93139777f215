//! The properties that brokers keep for a group.

use indexmap::IndexMap;
use kafka_verdict::property::Server;
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::model::component::derived::program_workload;
use crate::model::resolved::{Context, check_config};

/// A consumer, share or Streams group. It need not have members yet.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Group {
    /// Properties of the group, such as `share.auto.offset.reset`. All others get the default of the brokers.
    pub config: IndexMap<String, String>,
}

/// The first version whose groups have properties (KIP-848).
const FIRST: (u32, u32) = (8, 0);

/// Reports groups that Kafka would refuse.
pub fn check(context: &Context, findings: &mut Findings) {
    let of_brokers = context.version(&context.values.kafka.version);
    let of_job = context.version(&program_workload(context).version);
    let too_old = [("platform.version", &of_brokers), ("provisioning.version", &of_job)]
        .into_iter()
        .find(|(_, version)| version.minor() < FIRST);
    for (id, group) in &context.values.groups {
        let path = ["groups", id];
        if id.is_empty() {
            context.error(findings, "bad-format", &path, "the group has no id", "write its `group.id`");
        } else if let Some((key, version)) = too_old {
            let sentence = format!("groups have no properties in Confluent Platform {}", version.0);
            context.error(findings, "group-version", &path, sentence, format!("raise `{key}` to 8.0 or later first"));
        } else {
            check_config(context, Server::Group, &of_brokers, &path, &group.config, findings);
        }
    }
}

/// Returns the groups as the program reads them.
pub fn wanted(context: &Context) -> Map<String, Value> {
    context.values.groups.iter().map(|(id, group)| (id.clone(), json!(group))).collect()
}
