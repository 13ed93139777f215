//! `extraObjects`: manifests of the user that become a part of the platform.

use kube_verdict::source::{Finding, Findings, Place};
use serde_json::Value;

use super::resolved::Context;

pub(crate) const KEY: &str = "extraObjects";

/// A manifest and its position in the values.
#[derive(Clone, Debug)]
pub(crate) struct ExtraObject {
    pub manifest: Value,
    pub place: Place,
}

/// The reason why a value cannot be an extra object.
pub(crate) struct Fault {
    rule: &'static str,
    pub sentence: String,
    pub fix: &'static str,
}

/// Returns the objects, and reports the items that are none.
pub(super) fn resolve(context: &Context, findings: &mut Findings) -> Vec<ExtraObject> {
    let mut objects = Vec::new();
    for (index, manifest) in context.values.extra_objects.iter().enumerate() {
        let path = [KEY, &index.to_string()];
        match fault(manifest) {
            // The line may have the data of a Secret.
            Some(Fault { rule, sentence, fix }) => {
                context.report_secret(findings, &path, Finding::error(rule, path.join("."), sentence, fix));
            }
            None => {
                let place = context.tree.get(&path).map_or_else(Place::of_default, |item| item.place.clone());
                objects.push(ExtraObject { manifest: manifest.clone(), place });
            }
        }
    }
    objects
}

pub(crate) fn fault(manifest: &Value) -> Option<Fault> {
    let no_object = |sentence: String, fix| Some(Fault { rule: "not-an-object", sentence, fix });
    if !manifest.is_object() {
        return no_object(
            "this extra object is not a map".to_owned(),
            "write the manifest as YAML, without `|`: cpgen runs no template code here",
        );
    }
    if manifest["items"].is_array() {
        return no_object(
            "this extra object is a list of objects".to_owned(),
            "write each of its `items` as an extra object",
        );
    }
    for field in ["apiVersion", "kind", "metadata.name"] {
        let value = field.split('.').fold(manifest, |parent, key| &parent[key]);
        if value.as_str().is_none_or(str::is_empty) {
            return no_object(
                format!("this extra object has no `{field}`"),
                "write `apiVersion`, `kind` and `metadata.name`",
            );
        }
    }

    let has_data =
        |field| manifest[field] != Value::Null && manifest[field].as_object().is_none_or(|data| !data.is_empty());
    (manifest["kind"] == "Secret" && (has_data("data") || has_data("stringData"))).then(|| Fault {
        rule: "secret-data",
        sentence: "this Secret has data, and values and manifests only name Secrets".to_owned(),
        fix: "create the Secret yourself, or list an ExternalSecret or a SealedSecret that creates it",
    })
}
