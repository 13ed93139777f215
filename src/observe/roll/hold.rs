//! The hold: while cpgen rolls a StatefulSet, its update strategy lets Kubernetes replace no pod.
//!
//! The hold is `OnDelete`, so that pods can go in any order. If the user has set a partition, or may not delete pods, it is a
//! partition that cpgen lowers pod by pod. An annotation has both strategies. Each manifest names its strategy, so an apply by any
//! tool ends the hold, and Kubernetes rolls the remaining pods.

use serde_json::{Value, json};

/// Its value is JSON: `format` 1, the strategy that is `wanted`, and the one by which the pods are `held`.
pub const ANNOTATION: &str = "cpgen.dev/held-roll";
const FORMAT: u64 = 1;

#[derive(Clone, Copy, PartialEq)]
pub enum Hold {
    OnDelete,
    Partition(u64),
}

impl Hold {
    fn strategy(self) -> Value {
        match self {
            Hold::OnDelete => json!({ "type": "OnDelete", "rollingUpdate": null }),
            Hold::Partition(first) => json!({ "type": "RollingUpdate", "rollingUpdate": { "partition": first } }),
        }
    }

    /// Returns the merge patch that puts this hold on a StatefulSet.
    pub fn patch(self, set: &Value) -> Value {
        let wanted = wanted_strategy(set).unwrap_or_else(|| set["spec"]["updateStrategy"].clone());
        let note = json!({ "format": FORMAT, "wanted": wanted, "held": self.strategy() });
        json!({ "metadata": { "annotations": { ANNOTATION: note.to_string() } }, "spec": { "updateStrategy": self.strategy() } })
    }

    pub fn put_on(self, manifest: &mut Value) {
        let patch = self.patch(manifest);
        json_patch::merge(manifest, &patch);
    }
}

/// Returns the strategy that a hold has replaced. `None` unless a hold is in force.
fn wanted_strategy(set: &Value) -> Option<Value> {
    let mut note: Value = set["metadata"]["annotations"][ANNOTATION].as_str()?.parse().ok()?;
    let (live, held) = (&set["spec"]["updateStrategy"], &note["held"]);
    let is_in_force =
        ["/type", "/rollingUpdate/partition"].iter().all(|field| live.pointer(field) == held.pointer(field));
    (note["format"] == FORMAT && is_in_force).then(|| note["wanted"].take())
}

pub fn is_held(set: &Value) -> bool {
    wanted_strategy(set).is_some()
}

/// Makes an object what it would be without a roll. Returns false if it has no trace of a hold.
pub fn lift(object: &mut Value) -> bool {
    if let Some(strategy) = wanted_strategy(object) {
        object["spec"]["updateStrategy"] = strategy;
    }
    let Some(annotations) = object.pointer_mut("/metadata/annotations").and_then(Value::as_object_mut) else {
        return false;
    };
    annotations.shift_remove(super::stopped::ANNOTATION);
    annotations.shift_remove(ANNOTATION).is_some()
}

/// Returns a copy of a StatefulSet without its hold.
pub fn lifted(set: &Value) -> Value {
    let mut set = set.clone();
    lift(&mut set);
    set
}
