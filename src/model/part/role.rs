use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A role of a Kafka node (`process.roles`).
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Role {
    /// It holds partitions and serves clients.
    Broker,
    /// It is a voter of the KRaft quorum.
    Controller,
}
