//! The keys that differ between two sets of values, without their secrets.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use serde_json::Value;

use crate::passwords;
use crate::values::Tree;

/// Longer values are not shown.
const LONGEST: usize = 30;

/// A key, and what happens to it. It has the values only if they are short and not secret.
pub(crate) enum KeyEdit {
    Added(String, Option<String>),
    Removed(String),
    Changed(String, Option<(String, String)>),
}

/// Returns the edits in the order of their keys. It leaves out the sections that are `skipped`.
pub(crate) fn key_edits(old: &Tree, new: &Tree, skipped: &[&str]) -> Vec<KeyEdit> {
    let secrets: LazyCell<BTreeSet<&str>, _> =
        LazyCell::new(|| [old, new].into_iter().flat_map(passwords::places).map(|secret| secret.text).collect());
    let shown = |value: &Value| scalar(value).filter(|text| text.len() <= LONGEST && !secrets.contains(text.as_str()));
    let [old, new] = [old.without_same(new), new.without_same(old)].map(|tree| {
        let mut sections = tree.to_json();
        sections.as_object_mut().into_iter().for_each(|map| map.retain(|key, _| !skipped.contains(&key.as_str())));
        sections
    });
    let mut edits = Vec::new();
    compare("", [&old, &new], &shown, &mut edits);
    edits
}

fn scalar(value: &Value) -> Option<String> {
    (!value.is_object() && !value.is_array()).then(|| value.as_str().map_or_else(|| value.to_string(), str::to_owned))
}

pub(super) fn compare(
    path: &str,
    [old, new]: [&Value; 2],
    shown: &dyn Fn(&Value) -> Option<String>,
    edits: &mut Vec<KeyEdit>,
) {
    match (old, new) {
        _ if old == new => {}
        (Value::Object(old), Value::Object(new)) => {
            for key in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
                let values = [old, new].map(|map| map.get(key).unwrap_or(&Value::Null));
                compare(&if path.is_empty() { key.clone() } else { format!("{path}.{key}") }, values, shown, edits);
            }
        }
        (Value::Null, _) => edits.push(KeyEdit::Added(path.to_owned(), shown(new))),
        (_, Value::Null) => edits.push(KeyEdit::Removed(path.to_owned())),
        // The values in manifests quote the numbers of properties.
        _ if scalar(old).is_some_and(|old| Some(old) == scalar(new)) => {}
        _ => edits.push(KeyEdit::Changed(path.to_owned(), shown(old).zip(shown(new)))),
    }
}
