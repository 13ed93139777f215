//! The resources of Strimzi and of Confluent for Kubernetes.

pub mod cfk;
pub mod strimzi_clients;
pub mod strimzi_clusters;
pub mod strimzi_ignored;

use crate::judge::{At, Fault, warning};
use crate::platform::Manifest;

pub const RULE: &str = "operator-resource";

/// The field, the sentence and the fix.
pub type Wrong = (&'static str, String, String);

pub fn wrong(field: &'static str, sentence: impl Into<String>, fix: impl Into<String>) -> Option<Wrong> {
    Some((field, sentence.into(), fix.into()))
}

/// A mistake in the resource of an operator.
pub fn warns<'o>(
    (id, _): Manifest<'o>,
    at: At,
    rule: &'static str,
    sentence: String,
    fix: impl Into<String>,
) -> Fault<'o> {
    warning(id, rule, at, sentence, fix)
}
