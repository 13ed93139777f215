//! Changes that the user makes to rendered objects: strategic merge patches, as in `kubectl patch`, and JSON Patches.

mod directive;
mod json;
mod strategic;
mod target;

use kube_verdict::drop_nulls;
use kube_verdict::source::{Finding, Findings, Place};
use serde_json::Value;

use super::manifests::what_lacks;
use super::{Manifests, Object};

pub use crate::moved::in_patch::*;

/// A change to all objects that match `kind`, `name` and `component`. Without these fields, it changes every object.
#[derive(Clone, Debug, Default)]
pub struct Patch {
    /// Only objects of this kind.
    pub kind: Option<String>,
    /// Only objects of this name.
    pub name: Option<String>,
    /// Only objects of this component: the folder of their template, or their label `app.kubernetes.io/component`.
    pub component: Option<String>,
    /// Strategic merge patch. It is applied before `json`.
    pub merge: Option<Value>,
    /// JSON Patch (RFC 6902): a list of operations.
    pub json: Option<Value>,
    /// The place in the user's file, for findings.
    pub place: Option<Place>,
}

/// After more failures than this, the remaining patches are skipped: a hostile file can have a hundred thousand.
const MOST_FAILURES: usize = 100;

/// Applies `patches` one after the other. If a patch fails for an object, the object stays unchanged.
///
/// Returns findings for patches that match no object, contain no change, are invalid, do not fit their object, or
/// change its kind or name.
pub fn apply(manifests: &mut Manifests, patches: &[Patch]) -> Findings {
    let mut findings = Findings::default();
    let mut histories: Vec<Option<History>> = manifests.objects.iter().map(|_| None).collect();
    let mut failures = 0;
    for patch in patches {
        if failures > MOST_FAILURES {
            break;
        }
        let mut report = |finding: Finding| {
            let finding = match &patch.place {
                Some(place) => finding.at(place),
                None => finding,
            };
            findings.push(finding);
        };
        if patch.merge.is_none() && patch.json.is_none() {
            let fix = "give it `merge` (an extract of the object) or `json` (a list of operations)";
            report(Finding::error("patch-empty", target::describe(patch), "this patch changes nothing", fix));
        }
        let mut missed = true;
        for (object, history) in manifests.objects.iter_mut().zip(&mut histories) {
            if !target::matches(patch, object) {
                continue;
            }
            missed = false;
            let history = history.get_or_insert_with(|| History::new(&object.value));
            if let Err(problem) = history.apply(&mut object.value, patch) {
                failures += 1;
                report(problem.about(object));
            }
        }
        if missed {
            report(target::missed(patch, manifests));
        }
    }
    findings
}

/// Why a patch does not fit an object: sentence and fix.
struct Problem(String, &'static str);

impl Problem {
    fn about(self, object: &Object) -> Finding {
        Finding::error("patch-failed", object.id(), self.0, self.1)
    }
}

/// An earlier state of an object, to undo a patch that fails halfway. A copy before each patch would take quadratic
/// time.
struct History<'p> {
    /// The earlier state, and the patches that were applied since.
    kept: Value,
    since: Vec<&'p Patch>,
    /// The size of the object, see [`json::apply`].
    weight: Option<usize>,
}

impl<'p> History<'p> {
    fn new(value: &Value) -> History<'p> {
        History { kept: value.clone(), since: Vec::new(), weight: None }
    }

    /// Applies a patch. After an error, `value` is unchanged.
    fn apply(&mut self, value: &mut Value, patch: &'p Patch) -> Result<(), Problem> {
        let result = change(value, patch, &mut self.weight);
        if result.is_ok() {
            self.since.push(patch);
            return Ok(());
        }
        for patch in std::mem::take(&mut self.since) {
            // This patch succeeded before, and its copies are already counted.
            let _ = change(&mut self.kept, patch, &mut Some(0));
        }
        *value = self.kept.clone();
        result
    }
}

/// Applies a patch. After an error, `value` may be partly patched.
fn change(value: &mut Value, patch: &Patch, weight: &mut Option<usize>) -> Result<(), Problem> {
    let named = |value: &Value| ["/kind", "/metadata/name"].map(|pointer| value.pointer(pointer).cloned());
    let before = named(value);
    if let Some(merge) = &patch.merge {
        strategic::merge(value, merge)?;
    }
    if let Some(operations) = &patch.json {
        json::apply(value, operations, weight)?;
    }
    if [&patch.merge, &patch.json].into_iter().flatten().any(has_null) {
        drop_nulls(value);
    }
    if let Some(what) = what_lacks(value) {
        return Err(Problem(format!("the patched object {what}"), "do not remove it"));
    }
    if named(value) != before {
        let sentence = "a patch must not change `kind` or `metadata.name`, because other objects refer to them";
        return Err(Problem(sentence.to_owned(), "remove it from the patch; names follow from the values"));
    }
    Ok(())
}

fn has_null(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Array(list) => list.iter().any(has_null),
        Value::Object(map) => map.values().any(has_null),
        _ => false,
    }
}
