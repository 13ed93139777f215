//! The annotation by which a live StatefulSet shows which manifest it has got last.
//!
//! A StatefulSet may have other replicas, disks or versions than the applied values say. If it has the annotation that these values render,
//! an overlay or a person has changed it. If it has another one, their sync has failed half-way.

use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::Manifests;

const ANNOTATION: &str = "cpgen.dev/size";

/// Adds a checksum of its replicas, claim templates and version to each StatefulSet. It restarts no pod.
pub(crate) fn stamp_sizes(manifests: &mut Manifests) {
    for set in manifests.objects.iter_mut().filter(|object| object.kind() == "StatefulSet") {
        let (spec, version) = (&set.value["spec"], &set.value["metadata"]["labels"]["app.kubernetes.io/version"]);
        let mut size = json!([spec["replicas"], spec["volumeClaimTemplates"], version]);
        size.sort_all_objects();
        let annotations =
            set.value["metadata"].as_object_mut().map(|map| map.entry("annotations").or_insert(json!({})));
        if let Some(Value::Object(annotations)) = annotations {
            annotations.insert(ANNOTATION.to_owned(), format!("{:.8x}", Sha256::digest(size.to_string())).into());
        }
    }
}

/// `None` for a StatefulSet of cpgen 0.3 or older.
pub(crate) fn size_stamp(set: &Value) -> Option<&str> {
    set["metadata"]["annotations"][ANNOTATION].as_str()
}

/// Returns an object as comparisons see it. The annotation only repeats what other fields say.
pub(crate) fn without_size_stamp(mut object: Value) -> Value {
    if size_stamp(&object).is_some()
        && let Some(metadata) = object["metadata"].as_object_mut()
        && let Some(Value::Object(annotations)) = metadata.get_mut("annotations")
    {
        annotations.shift_remove(ANNOTATION);
        if annotations.is_empty() {
            metadata.shift_remove("annotations");
        }
    }
    object
}
