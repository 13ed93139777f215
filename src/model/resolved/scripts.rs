//! The ConfigMap with the scripts that all components share.

use serde_json::{Map, Value};

use super::{Context, TemplateObject, platform_labels};

/// The end of its name, and the name of its volume.
pub(crate) const NAME: &str = "shared-scripts";

/// Its folder. That sorts before those of all components, so `kubectl apply -R` updates it before any new pod starts.
pub(crate) const FOLDER: &str = "common";

/// Its file in that folder.
pub(crate) const FILE: &str = "configmap-scripts.yaml";

/// Its keys, which are files in `templates/part`. They do not depend on the values, because a workload that has left the
/// values may still run.
pub(crate) const KEYS: [&str; 3] = ["functions.sh", "fallback.sh", "node.sh"];

/// Returns the ConfigMap. Like the others that belong to no component, it has the labels and annotations of `provisioning`.
pub(crate) fn config_map(context: &Context) -> TemplateObject {
    let provisioning = &context.values.provisioning;
    let mut labels = platform_labels(context);
    labels.insert("app.kubernetes.io/name".into(), NAME.into());
    labels.extend(provisioning.labels.clone());
    TemplateObject {
        template: "configmap.yaml",
        file: FILE.to_owned(),
        name: format!("{}-{NAME}", context.values.name.0),
        labels,
        annotations: provisioning.annotations.clone(),
        files: KEYS.into_iter().map(|key| (key.to_owned(), format!("part/{key}"))).collect(),
        args: Vec::new(),
        fields: Map::from_iter([("data".into(), Value::Null), ("binaryData".into(), Value::Null)]),
    }
}
