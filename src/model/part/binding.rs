use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::format::Namespace;

/// Where the application of a user runs, and how it connects.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Binding {
    /// Namespace of the application. `kafka.networkPolicy` admits its pods to the listener. Unset: that of the platform.
    pub namespace: Option<Namespace>,
    /// A key of `kafka.listeners`. Unset: the first that takes the user's mechanism, without `expose` if there is one.
    pub listener: Option<String>,
    /// Further listeners that the namespace may reach while the application moves. Plans set it while they replace a listener.
    pub also_admit: Vec<String>,
}
