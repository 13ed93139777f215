//! Every key of every component has an effect in the right place of the rendered objects. The keys come from the JSON
//! Schema, so a new key fails here until it has a case.

mod case;
mod http;
mod kafka;
mod own;
mod scaling;
mod security;
mod shared;

use std::collections::BTreeSet;

use case::Case;
use rayon::prelude::*;

use crate::support::instance::ALL;
use crate::support::keys::{keys_in, keys_of, schema};

fn cases() -> Vec<Case> {
    [shared::cases(), own::cases(), kafka::cases(), scaling::cases(), security::cases()].into_iter().flatten().collect()
}

fn check(cases: &[Case]) {
    let wrong: Vec<String> = cases.par_iter().flat_map(|case| case.mistakes(&mut |_| ())).collect();
    assert!(wrong.is_empty(), "{} mistakes:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn what_all_components_share_shows() {
    check(&shared::cases());
}

#[test]
fn what_a_component_has_of_its_own_shows() {
    check(&own::cases());
}

#[test]
fn what_brokers_have_of_their_own_shows() {
    check(&kafka::cases());
    check(&scaling::cases());
}

#[test]
fn tls_and_sasl_show() {
    check(&security::cases());
}

#[test]
fn only_brokers_roll_in_batches() {
    let batch = serde_json::json!({ "rollout": { "batch": 2 } });
    check(&[case::refused("rollout.batch", batch, "unknown-key").on(&["zookeeper", "kraft", "ksql"])]);
}

/// Keys that have no effect on purpose, with the reason.
const WITHOUT_EFFECT: &[(&str, &str)] = &[
    // It has a single pod, so it has no budget.
    ("controlCenter", "disruptionBudget.enabled"),
    ("controlCenter", "disruptionBudget.maxUnavailable"),
    // A quorum needs all pods to start in parallel, so the other value is refused.
    ("kraft", "rollout.podManagement"),
];

/// Controllers refuse all that begins like this. `security.rs` has a case for each.
const NOT_FOR_CONTROLLERS: [&str; 3] =
    ["listeners.*.expose.", "listeners.*.authentication.scram", "listeners.*.authentication.oauth."];

#[test]
fn every_key_has_a_case() {
    let schema = schema();
    let cases = cases();
    let mut missing = BTreeSet::new();
    for component in ALL {
        let keys = keys_of(&schema, component.key);
        assert!(keys.len() > 50, "{}: {keys:?}", component.key);
        let own = cases.iter().filter(|case| case.on.contains(&component.key));
        let covered: BTreeSet<String> = own.flat_map(|case| keys_in(&schema, component.key, &case.set)).collect();
        missing.extend(
            keys.difference(&covered)
                .filter(|key| !WITHOUT_EFFECT.contains(&(component.key, key.as_str())))
                .filter(|key| {
                    component.key != "kraft" || !NOT_FOR_CONTROLLERS.iter().any(|start| key.starts_with(start))
                })
                .map(|key| format!("{}.{key}", component.key)),
        );
    }
    assert_eq!(missing, BTreeSet::new(), "give these keys a case in tests/workload/");
}
