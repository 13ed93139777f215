//! Reads objects as kubectl prints them.

use serde_json::Value;

/// Returns a text in an object, or an empty one.
pub(crate) fn text<'v>(object: &'v Value, pointer: &str) -> &'v str {
    // `Value::pointer` copies each step twice to unescape it.
    let step = |parent: &'v Value, key: &str| match parent {
        Value::Array(list) => list.get(key.parse::<usize>().ok()?),
        _ => parent.get(key),
    };
    let found =
        if pointer.contains('~') { object.pointer(pointer) } else { pointer.split('/').skip(1).try_fold(object, step) };
    found.and_then(Value::as_str).unwrap_or_default()
}

/// Returns the items of a list, or else the document itself.
pub(crate) fn unpacked(mut document: Value) -> Vec<Value> {
    match document.get_mut("items").map(Value::take) {
        Some(Value::Array(items)) => items,
        _ => vec![document],
    }
}

pub(crate) fn uid(object: &Value) -> &str {
    text(object, "/metadata/uid")
}
