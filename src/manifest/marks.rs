//! What says who has rendered or applied an object, and is no part of the platform. Comparisons ignore it.

use kube_verdict::pod::items;
use serde_json::Value;

use super::Object;
use super::json::text;

/// The `app.kubernetes.io/name` of the ConfigMap with the values that the manifests were rendered from.
pub(crate) const CARRIED_VALUES: &str = "rendered-values";

/// The label that Helm overwrites in each object of a release.
const MANAGED_BY: &str = "app.kubernetes.io/managed-by";

/// Before version 3, Argo CD knows its objects by this label, which users set too.
const INSTANCE: &str = "app.kubernetes.io/instance";

/// The labels and annotations by which Flux, Argo CD and Helm know their objects.
const OF_TOOLS: [&str; 8] = [
    "argocd.argoproj.io/instance",
    "argocd.argoproj.io/tracking-id",
    "helm.toolkit.fluxcd.io/name",
    "helm.toolkit.fluxcd.io/namespace",
    "kustomize.toolkit.fluxcd.io/name",
    "kustomize.toolkit.fluxcd.io/namespace",
    "meta.helm.sh/release-name",
    "meta.helm.sh/release-namespace",
];

/// True for the ConfigMap with the values that the manifests were rendered from.
pub(crate) fn is_carried_values(object: &Value) -> bool {
    let labels = &object["metadata"]["labels"];
    object["kind"] == "ConfigMap"
        && labels["app.kubernetes.io/name"] == CARRIED_VALUES
        && labels["app.kubernetes.io/part-of"] == "confluent-platform"
}

/// Returns the component that an object is labelled with. Empty if it has none.
pub(crate) fn component_label(object: &Value) -> &str {
    object["metadata"]["labels"]["app.kubernetes.io/name"].as_str().unwrap_or_default()
}

pub(crate) fn is_workload(object: &Value) -> bool {
    object["kind"] == "StatefulSet" || object["kind"] == "Deployment"
}

/// True for the objects of the GitOps runner. They have the label of the platform, but no plan applies or prunes them.
pub(crate) fn is_runner(object: &Value) -> bool {
    let labels = &object["metadata"]["labels"];
    labels["app.kubernetes.io/name"] == "runner" && labels["app.kubernetes.io/part-of"] == "confluent-platform"
}

/// True if an object has the mark by which Helm, Argo CD or Flux is told not to delete it.
pub(crate) fn is_kept(object: &Value) -> bool {
    const OF_FLUX: &str = "kustomize.toolkit.fluxcd.io/prune";
    let (labels, annotations) = (&object["metadata"]["labels"], &object["metadata"]["annotations"]);
    let says = |mark: &Value, word: &str| mark.as_str().is_some_and(|own| own.trim().eq_ignore_ascii_case(word));
    let mut options = annotations["argocd.argoproj.io/sync-options"].as_str().unwrap_or_default().split(',');
    says(&annotations["helm.sh/resource-policy"], "keep")
        || [labels, annotations].iter().any(|marks| says(&marks[OF_FLUX], "disabled"))
        || options
            .any(|option| ["Prune=false", "Prune=confirm", "Delete=false", "Delete=confirm"].contains(&option.trim()))
}

/// True if two lists have the same objects, whichever values they were rendered from.
pub(crate) fn is_same_platform(left: &[Object], right: &[Object]) -> bool {
    let is_compared = |object: &&Object| !is_carried_values(&object.value);
    left.iter().filter(is_compared).eq(right.iter().filter(is_compared))
}

/// True for the key of a label or annotation by which a tool knows its objects.
pub(crate) fn is_mark(key: &str) -> bool {
    OF_TOOLS.contains(&key)
}

/// Returns the marks of tools in a live object that `manifest` does not set: `labels` or `annotations`, the key, and the value.
fn marks_of(live: &Value, manifest: &Value) -> Vec<(&'static str, &'static str, Value)> {
    let mut marks = Vec::new();
    let is_of_argo =
        items(&live["metadata"], "managedFields").any(|entry| text(entry, "/manager").starts_with("argocd"));
    for map in ["labels", "annotations"] {
        let unset = OF_TOOLS
            .into_iter()
            .chain(is_of_argo.then_some(INSTANCE))
            .filter(|key| manifest["metadata"][map].get(key).is_none());
        marks.extend(unset.filter_map(|key| Some((map, key, live["metadata"][map].get(key)?.clone()))));
    }
    if live["metadata"]["labels"][MANAGED_BY] == "Helm" && manifest["metadata"]["labels"][MANAGED_BY] == "cpgen" {
        marks.push(("labels", MANAGED_BY, "Helm".into()));
    }
    marks
}

/// Copies the marks of a live object into its manifest, so that applying it does not take the object from its tool.
pub(crate) fn keep_marks(live: &Value, manifest: &mut Value) {
    for (map, key, value) in marks_of(live, manifest) {
        manifest["metadata"][map][key] = value;
    }
}

/// Removes from a live object the marks that its manifest does not set.
pub(crate) fn drop_marks(live: &mut Value, manifest: &Value) {
    for (map, key, _) in marks_of(live, manifest) {
        if key == MANAGED_BY {
            live["metadata"][map][key] = "cpgen".into();
        } else if let Some(entries) = live["metadata"][map].as_object_mut() {
            entries.shift_remove(key);
        }
    }
}
