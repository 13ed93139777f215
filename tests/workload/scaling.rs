//! The settings of brokers for rebalancing, and for the scale guard.

use serde_json::json;

use super::case::{Case, case};
use crate::support::instance::Instance;

/// Returns a file of the Job that rebalances.
fn file<'a>(instance: &Instance<'a>, config_map: &str, name: &str) -> &'a str {
    instance.objects.file(&format!("orders-operations-rebalance-{config_map}"), name)
}

fn has(instance: &Instance, kind: &str) -> bool {
    instance.objects.of_kind(kind).next().is_some()
}

pub fn cases() -> Vec<Case> {
    let rebalances = || json!({ "rebalance": { "enabled": true } });
    let all = [
        case("rebalance.enabled", rebalances(), |i| file(i, "config", "operation.json").contains(r#""kind":"move""#)),
        case("rebalance.schedule", json!({ "rebalance": { "schedule": "7 3 * * 0" } }), |i| {
            i.objects.get("CronJob", "orders-operations-rebalance")["spec"]["schedule"] == "7 3 * * 0"
        })
        .with(rebalances()),
        case("rebalance.throttle", json!({ "rebalance": { "throttle": "1Mi" } }), |i| {
            file(i, "live", "throttle") == "1048576\n"
        })
        .with(rebalances()),
        case("rebalance.excludedTopics", json!({ "rebalance": { "excludedTopics": ["logs.*"] } }), |i| {
            file(i, "config", "operation.json").contains(r#""excludedTopics":["logs.*"]"#)
        })
        .with(rebalances()),
        case("scaleGuard.enabled", json!({ "scaleGuard": { "enabled": true } }), |i| {
            i.workload()["metadata"]["annotations"]["cpgen.dev/brokers"] == "3"
                && has(i, "ValidatingAdmissionPolicy")
                && has(i, "ValidatingAdmissionPolicyBinding")
        }),
        case("trafficAgent", json!({ "trafficAgent": false }), |i| {
            // The file among the start-up files changes their checksum, which restarts the brokers.
            i.get("ConfigMap", "-live")["binaryData"]["traffic.jar"].is_null()
                && i.get("ConfigMap", "-config")["data"]["no-traffic-agent"].is_string()
        }),
        case("scaleGuard.policy", json!({ "scaleGuard": { "policy": false } }), |i| {
            !has(i, "ValidatingAdmissionPolicy") && !i.objects.get("ConfigMap", "orders-operations-guard").is_null()
        })
        .with(json!({ "scaleGuard": { "enabled": true } })),
    ];
    // The platforms are of the enterprise edition.
    all.map(|one| one.on(&["kafka"]).top(json!({ "kafka": { "config": { "confluent.balancer.enable": false } } })))
        .into()
}
