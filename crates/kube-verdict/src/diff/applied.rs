use std::collections::HashMap;

use serde_json::{Map, Value};

use super::Object;
use super::keys::{Keying, keying, label, labels};
use super::manifest::manifest;
use crate::pod::pod_template_path;

/// Returns the object that the server receives if the new manifest is applied over the old object: the new manifest,
/// and the stored values that the old manifest did not set, such as defaults and the work of controllers. Client-side
/// apply (a three-way merge) and server-side apply agree on that.
pub fn applied(old: &Object, new: &Object) -> Value {
    let mut applied = new.written.clone();
    // kubectl adds the namespace of its context.
    if let (Some(namespace), Some(Value::Object(metadata))) =
        (new.stored.pointer("/metadata/namespace"), applied.get_mut("metadata"))
    {
        metadata.insert("namespace".to_owned(), namespace.clone());
    }
    if old.api_version != new.api_version {
        return applied;
    }
    merge(&old.id.kind, &old.written, &old.stored, applied)
}

/// Returns a live object after a manifest has been applied over it, before the server adds defaults.
pub fn merged(live: &Value, manifest: &Value) -> Value {
    let mut applied = manifest.clone();
    if let (Some(namespace), Some(Value::Object(metadata))) =
        (live["metadata"].get("namespace"), applied.get_mut("metadata"))
    {
        metadata.insert("namespace".to_owned(), namespace.clone());
    }
    merge(live["kind"].as_str().unwrap_or_default(), live, live, applied)
}

/// `stored` is the object `old`, with or without defaults.
fn merge(kind: &str, old: &Value, stored: &Value, mut applied: Value) -> Value {
    // `kubectl apply` adds an annotation of its own, so it never removes the whole map.
    if stored.pointer("/metadata/annotations").is_some()
        && let Some(metadata) = applied.get_mut("metadata").and_then(Value::as_object_mut)
        && metadata.get("annotations").is_none_or(Value::is_null)
    {
        metadata.insert("annotations".to_owned(), Value::Object(Map::new()));
    }
    carry(kind, &mut Vec::new(), &manifest(old), stored, &mut applied);
    // A removed `spec` becomes an empty one: in Go it is a struct, which always exists.
    if stored.get("spec").is_some()
        && let Some(map) = applied.as_object_mut()
    {
        map.entry("spec").or_insert_with(|| Value::Object(Map::new()));
    }
    applied
}

/// Adds to `new` the values that `stored` has and `written` does not have.
fn carry<'s>(kind: &str, fields: &mut Vec<&'s str>, written: &Value, stored: &'s Value, new: &mut Value) {
    match (stored, new) {
        (Value::Object(stored), Value::Object(new)) => {
            let retained = retains_keys(kind, fields) && written.as_object() != Some(new);
            let nothing = Map::new();
            let written = written.as_object().unwrap_or(&nothing);
            for (name, value) in stored {
                let before = written.get(name).filter(|value| !value.is_null());
                fields.push(name);
                match new.get_mut(name) {
                    Some(after) if !after.is_null() => {
                        carry(kind, fields, before.unwrap_or(&Value::Null), value, after);
                    }
                    _ if before.is_none() && !retained => {
                        new.insert(name.clone(), value.clone());
                    }
                    _ => {}
                }
                fields.pop();
            }
        }
        (Value::Array(stored), Value::Array(new)) => {
            let Keying::By(pointers) = merge_keying(kind, fields) else { return };
            let Some(before) = labels(stored, pointers) else { return };
            if fields.last().is_some_and(|name| MAY_REPEAT.contains(name)) {
                once_each(new, pointers);
            }
            let Some(after) = labels(new, pointers) else { return };
            let written = written.as_array().map(Vec::as_slice).unwrap_or_default();
            let written: HashMap<String, &Value> =
                written.iter().filter_map(|item| Some((label(item, pointers)?, item))).collect();
            let places: HashMap<&String, usize> = before.iter().zip(0..).collect();
            for (item, label) in new.iter_mut().zip(&after) {
                if let Some(at) = places.get(label) {
                    carry(kind, fields, written.get(label).unwrap_or(&&Value::Null), &stored[*at], item);
                }
            }
            let is_kept = |label: &String| !written.contains_key(label) && !after.contains(label);
            let kept: Vec<usize> = (0..stored.len()).filter(|at| is_kept(&before[*at])).collect();
            if !kept.is_empty() {
                let places = after.iter().map(|label| places.get(label).copied()).collect();
                insert(stored, &kept, new, places);
            }
        }
        _ => {}
    }
}

/// Inserts the items `kept` of `stored` into `new`. Each is placed before the next item that is behind it in `stored`, as in
/// `mergeSortedSlice` of the API server. `places` has the index in `stored` of each new item.
fn insert(stored: &[Value], kept: &[usize], new: &mut Vec<Value>, places: Vec<Option<usize>>) {
    let mut kept = kept.iter().copied().peekable();
    let mut all = Vec::with_capacity(new.len() + kept.len());
    for (item, place) in new.drain(..).zip(places) {
        while let Some(at) = kept.next_if(|at| place.is_some_and(|place| *at < place)) {
            all.push(stored[at].clone());
        }
        all.push(item);
    }
    all.extend(kept.map(|at| stored[at].clone()));
    *new = all;
}

/// Lists in which the server accepts duplicate names when it creates an object.
const MAY_REPEAT: [&str; 2] = ["env", "imagePullSecrets"];

/// Removes duplicate items like a merge: the last one takes the place of the first.
fn once_each(list: &mut Vec<Value>, pointers: &[&str]) {
    let mut places: HashMap<String, usize> = HashMap::new();
    let mut kept: Vec<Value> = Vec::with_capacity(list.len());
    for item in list.drain(..) {
        match label(&item, pointers).map(|label| *places.entry(label).or_insert(kept.len())) {
            Some(at) if at < kept.len() => kept[at] = item,
            _ => kept.push(item),
        }
    }
    *list = kept;
}

/// How the server matches the items of a list. Unlike [`keying`], it has no keys for lists that it replaces as a whole.
fn merge_keying(kind: &str, fields: &[&str]) -> Keying {
    match crate::merge_key::list_merge(kind, fields) {
        crate::merge_key::ListMerge::By(_) => match keying(kind, fields) {
            // A three-way merge compares only the first key, and a manifest may omit the protocol.
            Keying::By(pointers) => Keying::By(&pointers[..1]),
            other => other,
        },
        _ => Keying::Place,
    }
}

/// True for fields that lose all keys that the new manifest does not set, if it changes them (`patchStrategy:
/// retainKeys`).
fn retains_keys(kind: &str, fields: &[&str]) -> bool {
    let in_pod = pod_template_path(kind).and_then(|path| fields.strip_prefix(path));
    in_pod == Some(&["spec", "volumes"]) || (kind == "Deployment" && fields == ["spec", "strategy"])
}
