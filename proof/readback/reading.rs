//! The answers of kubectl that the tests of `kube-verdict` compare with are those of today's kubectl.

use std::fs;

use serde_json::{Value, json};

use super::answers::{Answer, answers, is_equal};
use super::kubectl_takes;
use crate::support::binary::project;

trials![recorded_answers_are_those_of_kubectl];

/// `CPGEN_BLESS=1` records the answers again.
fn recorded_answers_are_those_of_kubectl() {
    let recorded = answers();
    let texts: Vec<Vec<u8>> = recorded.iter().map(|answer| answer.text.clone().into_bytes()).collect();
    let theirs: Vec<Option<Vec<Value>>> = kubectl_takes(&texts).into_iter().map(Result::ok).collect();
    if std::env::var_os("CPGEN_BLESS").is_some() {
        let lines = recorded.into_iter().zip(theirs).map(|(answer, kubectl)| {
            serde_json::to_string(&Answer { kubectl, ..answer }).expect("an answer is JSON") + "\n"
        });
        let file = project("crates/kube-verdict/tests/yaml/kubectl.jsonl");
        return fs::write(file, lines.collect::<String>()).expect("the answers are written");
    }
    for (answer, theirs) in recorded.iter().zip(theirs) {
        assert!(is_equal(&json!(answer.kubectl), &json!(theirs)), "{answer:?}: now {theirs:?}");
    }
}
