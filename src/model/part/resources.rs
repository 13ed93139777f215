use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::quantity::{Bytes, Quantity};

/// Requests and limits of a container, by resource (`cpu`, `memory`).
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Resources {
    /// Resources that are reserved on the node. The memory request defaults to the limit.
    pub requests: IndexMap<String, Quantity>,
    /// Maximum that the container may use. There is no CPU limit by default, because throttling increases latency.
    pub limits: IndexMap<String, Quantity>,
}

impl Resources {
    /// A CPU request, and `memory` as both request and limit.
    pub fn of(cpu: &str, memory: &str) -> Resources {
        let one = |name: &str, amount: &str| IndexMap::from([(name.to_string(), Quantity(amount.to_string()))]);
        Resources { requests: one("cpu", cpu), limits: one("memory", memory) }
    }

    /// Returns a copy whose memory request defaults to the limit.
    pub fn with_memory_request(&self) -> Resources {
        let mut filled = self.clone();
        if let Some(limit) = self.limits.get("memory") {
            filled.requests.entry("memory".into()).or_insert_with(|| limit.clone());
        }
        filled
    }

    /// Returns the memory of the container in bytes: the limit, or else the request.
    pub fn memory(&self) -> Option<u64> {
        self.limits.get("memory").or(self.requests.get("memory")).map(Quantity::units)
    }
}

/// The share of a container's memory that becomes Java heap if `heap` is not set.
#[derive(Clone, Copy, Debug)]
pub struct HeapRule {
    /// Percent of the memory limit.
    pub percent: u64,
    /// Maximum in bytes. Above it, memory is more useful as page cache or direct memory.
    pub at_most: u64,
}

impl HeapRule {
    /// Returns the heap size in bytes: `heap`, or else the share of `memory`. `None` if both are unknown.
    pub fn bytes(&self, heap: Option<&Bytes>, memory: Option<u64>) -> Option<u64> {
        let share = |bytes: u64| u128::from(bytes) * u128::from(self.percent) / 100;
        let derived = memory.map(|bytes| u64::try_from(share(bytes)).unwrap_or(u64::MAX).min(self.at_most));
        heap.map(Bytes::count).or(derived)
    }

    /// Returns `-Xms` and `-Xmx` for a container with `memory` bytes. Empty if neither heap nor memory is set, so that
    /// the default of the image applies.
    pub fn options(&self, heap: Option<&Bytes>, memory: Option<u64>) -> String {
        match self.bytes(heap, memory) {
            Some(bytes) => format!("-Xms{0}m -Xmx{0}m", (bytes >> 20).max(1)),
            None => String::new(),
        }
    }
}
