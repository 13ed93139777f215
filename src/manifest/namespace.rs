use kube_verdict::schema::Minor;
use serde_json::Value;

use super::{Manifests, Object};

/// True if Kubernetes knows the kind of an object, and it has no namespace.
pub(crate) fn is_cluster_wide(object: &Object, minor: Minor) -> bool {
    minor.table().kind(object.api_version(), object.kind()).is_some_and(|kind| !kind.namespaced)
}

/// Sets the namespace of every object that names none, such as objects from a user's own templates. Objects that belong
/// to the whole cluster stay as they are. For kinds that Kubernetes does not know, the API server ignores a namespace
/// that does not fit.
pub fn place(manifests: &mut Manifests, namespace: &str, minor: Minor) {
    for object in &mut manifests.objects {
        if object.namespace().is_some() || is_cluster_wide(object, minor) {
            continue;
        }
        if let Some(metadata) = object.value.get_mut("metadata").and_then(Value::as_object_mut) {
            let behind_name = metadata.keys().position(|key| key == "name").map_or(0, |position| position + 1);
            metadata.shift_insert(behind_name, "namespace".into(), namespace.into());
        }
    }
}
