//! Requests that change the offsets of a connector. `OffsetRequests.java` runs them.

use std::collections::{BTreeMap, HashSet};

use indexmap::IndexMap;
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{Connector, Scope};
use crate::model::resolved::Context;

const RULE: &str = "offset-request";

/// A change of a connector's offsets. Set one of `reset`, `set` and `delete`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct OffsetRequest {
    /// A name for this request, such as a date. Required. An id that the connector has used never runs again.
    pub id: String,
    /// Delete all offsets, so that the connector starts as a new one does.
    pub reset: bool,
    /// New offsets, as `GET /connectors/NAME/offsets` lists them. Other partitions keep theirs.
    pub set: Vec<PartitionOffset>,
    /// With `state: absent`: delete all offsets, and then the connector. Otherwise Connect keeps them under its name.
    pub delete: bool,
}

/// The offset of one partition. Each source connector has fields of its own.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct PartitionOffset {
    /// For a sink: `{ kafka_topic: orders, kafka_partition: 0 }`.
    pub partition: IndexMap<String, Value>,
    /// For a sink, the next offset to read: `{ kafka_offset: 1042 }`.
    pub offset: IndexMap<String, Value>,
}

impl OffsetRequest {
    /// Returns it as the program reads it.
    pub(super) fn wanted(&self) -> Value {
        match (self.delete, self.reset) {
            // The id of an earlier request, which a layer of the values may still have, must not count as used.
            (true, _) => json!({ "id": format!("delete {}", self.id) }),
            (false, true) => json!({ "id": self.id }),
            (false, false) => json!({ "id": self.id, "set": self.set }),
        }
    }
}

impl PartitionOffset {
    fn fits_sink(&self) -> bool {
        let is_number =
            |value: &Value| value.is_u64() || value.as_str().is_some_and(|text| text.parse::<u64>().is_ok());
        self.partition.contains_key("kafka_topic")
            && self.partition.get("kafka_partition").is_some_and(is_number)
            && self.offset.get("kafka_offset").is_some_and(is_number)
            && (self.partition.len(), self.offset.len()) == (2, 1)
    }

    fn fits_source(&self) -> bool {
        let is_flat =
            |fields: &IndexMap<String, Value>| !fields.values().any(|value| value.is_object() || value.is_array());
        !self.offset.is_empty() && is_flat(&self.partition) && is_flat(&self.offset)
    }
}

/// Reports a request that Connect would refuse, which it does only after the connector has stopped.
pub(super) fn check(context: &Context, path: &[&str], connector: &Connector, findings: &mut Findings) {
    let Some(request) = &connector.offsets else { return };
    if connector.is_absent() && !request.delete {
        let sentence = "this request does not run for a connector that is deleted, and its offsets stay";
        let fix = "remove `offsets`; to delete them too, write `offsets: { id: retire-1, delete: true }`";
        return context.warning(findings, RULE, &[path, &["offsets"]].concat(), sentence, fix);
    }
    check_partitions(context, path, connector, &request.set, findings);
    let mut report = |below: &[&str], sentence: &str, fix: &str| {
        context.error(findings, RULE, &[path, &["offsets"], below].concat(), sentence, fix);
    };
    if request.id.trim().is_empty() {
        report(&[], "without an id, a revert would run this request again", "add one, as in `id: replay-1`");
    }
    if [request.reset, !request.set.is_empty(), request.delete].iter().filter(|is_set| **is_set).count() != 1 {
        let fix = "write one of `reset: true`, a list in `set`, and `delete: true`";
        report(&[], "a request either resets offsets, sets them or deletes them", fix);
    } else if request.delete && !connector.is_absent() {
        report(&["delete"], "this is for a connector that is deleted", "set `state: absent`, or write `reset: true`");
    }
    // Some sources have the property `topics` too.
    let is_sink = connector.config.get("connector.class").is_some_and(|class| class.contains("Sink"));
    for (number, entry) in request.set.iter().enumerate() {
        let below = ["set", &number.to_string()];
        if is_sink && !entry.fits_sink() {
            let fix = "write `{ partition: { kafka_topic: NAME, kafka_partition: 0 }, offset: { kafka_offset: 0 } }`";
            report(&below, "this is no offset of a sink connector", fix);
        } else if !entry.fits_source() {
            report(
                &below,
                "`partition` and `offset` must be maps of texts and numbers",
                "copy an entry of `GET /connectors/NAME/offsets`",
            );
        }
    }
}

/// Warns of requests that no Job runs.
pub(super) fn check_job(context: &Context, findings: &mut Findings) {
    for scope in Scope::all(context.values).iter().filter(|_| !context.values.provisioning.enabled) {
        for (name, _) in scope.connectors.into_iter().flatten().filter(|(_, connector)| connector.offsets.is_some()) {
            let (sentence, fix) = ("no Job runs this request", "set `provisioning.enabled: true`, or remove `offsets`");
            context.warning(findings, RULE, &scope.path(&["connectors", name, "offsets"]), sentence, fix);
        }
    }
}

/// Warns of entries that Connect stores, and the connector never reads.
fn check_partitions(
    context: &Context,
    path: &[&str],
    connector: &Connector,
    set: &[PartitionOffset],
    findings: &mut Findings,
) {
    let class = connector.config.get("connector.class").map_or("", String::as_str);
    let topics = connector.config.get("topics").filter(|topics| class.contains("Sink") && !topics.contains('$'));
    let topics: Option<HashSet<&str>> = topics.map(|topics| topics.split(',').map(str::trim).collect());
    let mut seen = HashSet::new();
    for (number, entry) in set.iter().enumerate() {
        let topic = entry.partition.get("kafka_topic").and_then(Value::as_str);
        let fields: BTreeMap<_, _> =
            entry.partition.iter().map(|(name, value)| (name, value.to_string().replace('"', ""))).collect();
        let (sentence, fix) = if !seen.insert(fields) {
            ("this partition is listed twice, and gets only one of the offsets", "remove one of them")
        } else if topic.zip(topics.as_ref()).is_some_and(|(topic, topics)| !topics.contains(topic)) {
            ("the connector does not read this topic", "take one of its `topics`")
        } else if class.contains("Source") && entry.fits_sink() {
            ("this is the offset of a sink, which a source ignores", "copy an entry of `GET /connectors/NAME/offsets`")
        } else {
            continue;
        };
        context.warning(findings, RULE, &[path, &["offsets", "set", &number.to_string()]].concat(), sentence, fix);
    }
}
