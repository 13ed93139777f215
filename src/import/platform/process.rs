//! Environment variables and Java options.

use serde_json::Value;

use super::Conversion;
use super::properties::{REMOVAL, REMOVAL_ADVICE, is_of_old_pods};
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, java, pod, secrets};

/// Converts a list of environment variables.
pub fn env(c: &mut Conversion, hit: &Hit) {
    pod::env(c, hit, variable);
}

/// Converts one environment variable of a source with other images.
pub fn variable(c: &mut Conversion, hit: &Hit) {
    let name = hit.text("name").filter(|_| hit.get("valueFrom").is_none()).unwrap_or_default();
    if name.ends_with("_OPTS") {
        java_options(c, hit, &hit.text("value").unwrap_or_default());
    } else if ["STRIMZI_", "BITNAMI_"].iter().any(|start| name.starts_with(start)) {
        c.leave(hit, "only the old image reads it");
    } else {
        pod::variable(c, hit);
    }
}

/// Converts a text or a list with Java options.
pub fn java(c: &mut Conversion, hit: &Hit) {
    java_options(c, hit, &hit.value().unwrap_or_else(|| hit.words().join(" ")));
}

/// Converts Java options. The size of the heap has a key of its own.
pub fn java_options(c: &mut Conversion, hit: &Hit, text: &str) {
    let (sizes, options) = java::heap(text);
    if let Some(heap) = sizes[0].or(sizes[1].filter(|_| c.drafted(&["heap"]).is_none())) {
        c.map(hit, "heap", java::written(heap));
    }
    let mut all = Vec::new();
    for option in options {
        let (name, value) = option.split_once('=').unwrap_or((&option, ""));
        if let Some(fate) = secrets::objection(name, value) {
            c.tell(hit, fate);
        } else if option.starts_with(REMOVAL) {
            c.open(hit, REMOVAL_ADVICE);
        } else if is_of_old_pods(c, value) || option.starts_with("-javaagent") {
            c.open(hit, "an option names a file of the old pods; add that with `volumes`, and set it in `jvmOptions`");
        } else if option.starts_with("-XX:+Use") && option.ends_with("GC") && option != "-XX:+UseG1GC" {
            c.open(hit, "Java does not start with two garbage collectors, and Confluent's images choose G1");
        } else {
            all.push(Value::from(option));
        }
    }
    if !all.is_empty() {
        let before = c.drafted(&["jvmOptions"]).and_then(Value::as_array).cloned().unwrap_or_default();
        c.map(hit, "jvmOptions", [before, all].concat());
    }
    c.tell(hit, Fate::Mapped(c.path("heap")));
}
