//! The three platforms whose answers are recorded.

use serde_json::{Value, json};

/// Where the three voters run.
#[derive(Clone, Copy, PartialEq)]
pub enum Layout {
    Separate,
    Combined,
    Zookeeper,
}

/// By default, a broker that cannot reach its quorum gives up its start within a minute, unless it is a combined node.
const PATIENCE_MS: u32 = 600_000;

impl Layout {
    pub fn name(self) -> &'static str {
        match self {
            Layout::Separate => "separate",
            Layout::Combined => "combined",
            Layout::Zookeeper => "zookeeper",
        }
    }

    /// Returns the component of the voters.
    pub fn voters(self) -> &'static str {
        match self {
            Layout::Separate => "kraft",
            Layout::Combined => "kafka",
            Layout::Zookeeper => "zookeeper",
        }
    }

    /// Returns the values that are laid over the profile `nodes`.
    pub fn values(self) -> Value {
        let resources = json!({ "requests": { "cpu": "200m" }, "limits": { "memory": "640Mi" } });
        // Each scene begins with the preferred leaders.
        let rebalancing = json!({ "leader.imbalance.check.interval.seconds": 3 });
        let mut values = match self {
            Layout::Separate => json!({
                "security": { "restrictJolokia": true },
                "kraft": { "resources": resources, "config": rebalancing },
                "kafka": { "config": { "initial.broker.registration.timeout.ms": PATIENCE_MS } },
            }),
            Layout::Combined => json!({ "kafka": { "roles": ["broker", "controller"] } }),
            Layout::Zookeeper => json!({
                "platform": { "version": "7.9.2", "edition": "community", "metadata": "zookeeper" },
                "zookeeper": { "resources": resources },
                "kafka": { "config": { "zookeeper.connection.timeout.ms": PATIENCE_MS } },
            }),
        };
        json_patch::merge(&mut values["kafka"]["config"], &rebalancing);
        values["kafka"]["config"]["replica.lag.time.max.ms"] = json!(10_000);
        // tool.sh needs room beside the broker.
        values["kafka"]["resources"] = json!({ "limits": { "memory": "1536Mi" } });
        values["provisioning"] = json!({ "watcher": { "enabled": false } });
        values
    }
}
