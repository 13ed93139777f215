//! Requests that change the offsets of a connector. `OffsetRequests.java` runs them.

use indexmap::IndexMap;
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::Connector;
use crate::model::resolved::Context;

/// A change of a connector's offsets. Set either `reset` or `set`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct OffsetRequest {
    /// A name for this request, such as a date. Required. An id that the connector has used never runs again.
    pub id: String,
    /// Delete all offsets, so that the connector starts as a new one does.
    pub reset: bool,
    /// New offsets, as `GET /connectors/NAME/offsets` lists them. Other partitions keep theirs.
    pub set: Vec<PartitionOffset>,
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
        if self.reset { json!({ "id": self.id }) } else { json!({ "id": self.id, "set": self.set }) }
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
    let mut report = |below: &[&str], sentence: &str, fix: &str| {
        context.error(findings, "offset-request", &[path, &["offsets"], below].concat(), sentence, fix);
    };
    if request.id.trim().is_empty() {
        report(&[], "without an id, a revert would run this request again", "add one, as in `id: replay-1`");
    }
    if request.reset != request.set.is_empty() {
        report(&[], "a request either resets offsets or sets them", "write `reset: true`, or a list in `set`");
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
