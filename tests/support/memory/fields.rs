//! Sets of fields, as in `managedFields`, and how an apply merges a manifest into an object.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

/// The members that lead to a field: `f:spec`, `f:containers`, `k:{"name":"kafka"}`.
pub type Path = Vec<String>;

/// Returns the member for an item of a list that is merged by a key. `None` for a list that is replaced as a whole.
fn key(list: &str, item: &Value) -> Option<String> {
    let name = match list {
        "f:containers" | "f:initContainers" | "f:env" | "f:volumes" => "name",
        "f:volumeMounts" => "mountPath",
        _ => return None,
    };
    Some(format!("k:{}", json!({ name: item.get(name)? })))
}

fn children<'v>(member: &str, value: &'v Value) -> Vec<(String, &'v Value)> {
    match value {
        Value::Object(map) => map.iter().map(|(name, inner)| (format!("f:{name}"), inner)).collect(),
        Value::Array(list) => {
            list.iter().map(|item| Some((key(member, item)?, item))).collect::<Option<_>>().unwrap_or_default()
        }
        _ => Vec::new(),
    }
}

/// Returns the fields that a manifest sets. An item of a list is a field too.
pub fn of_manifest(manifest: &Value) -> BTreeSet<Path> {
    fn walk(path: &mut Path, value: &Value, found: &mut BTreeSet<Path>) {
        let children = children(path.last().map_or("", String::as_str), value);
        if children.is_empty() || path.last().is_some_and(|member| member.starts_with("k:")) {
            found.insert(path.clone());
        }
        for (member, inner) in children {
            path.push(member);
            walk(path, inner, found);
            path.pop();
        }
    }
    let mut found = BTreeSet::new();
    walk(&mut Vec::new(), manifest, &mut found);
    let is_identity = |path: &Path| {
        ["f:apiVersion", "f:kind", "f:metadata/f:name", "f:metadata/f:namespace"].contains(&&*path.join("/"))
    };
    found.retain(|path| path.len() > 2 || !is_identity(path));
    found
}

pub fn of_set(set: &Value) -> BTreeSet<Path> {
    let mut found = BTreeSet::new();
    for (member, inner) in set.as_object().into_iter().flatten() {
        let below = if member == "." { BTreeSet::new() } else { of_set(inner) };
        if below.is_empty() {
            found.insert(if member == "." { Vec::new() } else { vec![member.clone()] });
        }
        found.extend(below.into_iter().map(|rest| [vec![member.clone()], rest].concat()));
    }
    found
}

pub fn to_set(paths: &BTreeSet<Path>) -> Value {
    let mut set = json!({});
    for path in paths {
        let node = path.iter().fold(&mut set, |node, member| &mut node[member]);
        *node = if path.last().is_some_and(|member| member.starts_with("k:")) { json!({ ".": {} }) } else { json!({}) };
    }
    set
}

pub fn at<'v>(value: &'v Value, path: &[String]) -> Option<&'v Value> {
    let mut list = "";
    path.iter().try_fold(value, |node, member| {
        let parent = std::mem::replace(&mut list, member);
        match member.strip_prefix("f:") {
            Some(name) => node.get(name),
            None => node.as_array()?.iter().find(|item| key(parent, item).as_ref() == Some(member)),
        }
    })
}

/// Removes a field, and the maps and lists that become empty by that.
pub fn remove(value: &mut Value, parent: &str, path: &[String]) {
    let Some((member, rest)) = path.split_first() else { return };
    let is_gone = |inner: &mut Value| {
        let was_empty = *inner == json!({}) || *inner == json!([]);
        remove(inner, member, rest);
        rest.is_empty() || !was_empty && (*inner == json!({}) || *inner == json!([]))
    };
    match (value, member.strip_prefix("f:")) {
        (Value::Object(map), Some(name)) => {
            map.retain(|own, inner| own != name || !is_gone(inner));
        }
        (Value::Array(list), None) => {
            list.retain_mut(|item| key(parent, item).as_ref() != Some(member) || !is_gone(item))
        }
        _ => {}
    }
}

/// Returns `live` with all fields of `manifest`.
pub fn merged(member: &str, live: &Value, manifest: &Value) -> Value {
    match (live, manifest) {
        (Value::Object(old), Value::Object(new)) => {
            let field = |(name, inner): (&String, &Value)| {
                (
                    name.clone(),
                    old.get(name).map_or_else(|| inner.clone(), |old| merged(&format!("f:{name}"), old, inner)),
                )
            };
            let kept = old
                .iter()
                .filter(|(name, _)| !new.contains_key(*name))
                .map(|(name, inner)| (name.clone(), inner.clone()));
            new.iter().map(field).chain(kept).collect::<Map<_, _>>().into()
        }
        (Value::Array(_), Value::Array(_)) if !children(member, manifest).is_empty() => {
            let (old, new) = (children(member, live), children(member, manifest));
            let item = |(key, item): &(String, &Value)| {
                old.iter()
                    .find(|(own, _)| own == key)
                    .map_or_else(|| (*item).clone(), |(_, old)| merged(key, old, item))
            };
            let kept =
                old.iter().filter(|(key, _)| new.iter().all(|(own, _)| own != key)).map(|(_, item)| (*item).clone());
            new.iter().map(item).chain(kept).collect()
        }
        _ => manifest.clone(),
    }
}
