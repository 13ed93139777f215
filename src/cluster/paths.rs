//! The paths and bodies of requests to the API server.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, PercentEncode, utf8_percent_encode};
use serde_json::{Value, json};

use super::{Cascade, ObjectRef, Query, plural};
use crate::manifest::json::text;

const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_');

/// Returns text as one segment of a path, or as the value of a parameter.
pub fn escaped(text: &str) -> PercentEncode<'_> {
    utf8_percent_encode(text, RESERVED)
}

/// Returns `/api/v1` for `v1`, and `/apis/apps/v1` for `apps/v1`.
pub fn api(api_version: &str) -> String {
    format!("/{}/{api_version}", if api_version.contains('/') { "apis" } else { "api" })
}

pub fn collection(api_version: &str, namespace: Option<&str>, plural: &str) -> String {
    let scope = namespace.map(|name| format!("/namespaces/{}", escaped(name))).unwrap_or_default();
    format!("{}{scope}/{plural}", api(api_version))
}

/// Returns the path of an object that has been read. It is wrong for a kind with an irregular plural.
pub fn object(live: &Value) -> String {
    let (name, namespace) = (ObjectRef::of(live), live["metadata"]["namespace"].as_str());
    format!("{}/{}", collection(text(live, "/apiVersion"), namespace, &plural(&name.kind)), escaped(&name.name))
}

pub fn selectors(query: &Query) -> String {
    format!("labelSelector={}&fieldSelector={}", escaped(&query.label_selector()), escaped(&query.field_selector()))
}

/// Returns the path that lists one kind of a query. The kind is built in, and has the version `v1`.
pub fn list(query: &Query, kind: &str) -> String {
    let api_version = kind.split_once('.').map_or_else(|| "v1".to_owned(), |(_, group)| format!("{group}/v1"));
    format!("{}?{}", collection(&api_version, query.namespace.as_deref(), &plural(kind)), selectors(query))
}

/// With a UID, the API server deletes no other object of that name.
pub fn delete_options(cascade: Cascade, uid: &Value) -> Value {
    let policy = if cascade == Cascade::Orphan { "Orphan" } else { "Background" };
    json!({ "apiVersion": "v1", "kind": "DeleteOptions", "propagationPolicy": policy, "preconditions": { "uid": uid } })
}

pub fn eviction(namespace: &str, pod: &Value) -> Value {
    json!({
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": { "name": pod["metadata"]["name"], "namespace": namespace },
        "deleteOptions": { "preconditions": { "uid": pod["metadata"]["uid"] } },
    })
}
