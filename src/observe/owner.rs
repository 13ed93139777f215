//! The Flux, Argo CD or Helm object that applies a platform, from the marks that each tool leaves.

use std::collections::BTreeSet;
use std::fmt;

use kube_verdict::pod::items;
use serde::Serialize;
use serde_json::Value;

use crate::manifest::json::text;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Tool {
    Flux,
    ArgoCd,
    Helm,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Owner {
    pub tool: Tool,
    pub kind: &'static str,
    /// `NAMESPACE/NAME`, or the name alone if the marks have no namespace.
    pub name: String,
}

impl fmt::Display for Owner {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        let tool = match self.tool {
            Tool::Flux => "Flux",
            Tool::ArgoCd => "Argo CD",
            Tool::Helm => "Helm",
        };
        write!(formatter, "{tool} {} {}", self.kind, self.name)
    }
}

/// Returns the owners of these objects, each once.
pub fn of<'v>(objects: impl IntoIterator<Item = &'v Value>) -> Vec<Owner> {
    Vec::from_iter(objects.into_iter().filter_map(of_object).collect::<BTreeSet<_>>())
}

/// Returns the field managers of an object, without those that only write its status.
pub fn managers(object: &Value) -> Vec<&str> {
    let entries = items(&object["metadata"], "managedFields").filter(|entry| entry["subresource"] != "status");
    entries.map(|entry| text(entry, "/manager")).collect()
}

fn of_object(object: &Value) -> Option<Owner> {
    let label = |key: &str| object["metadata"]["labels"][key].as_str();
    let annotation = |key: &str| object["metadata"]["annotations"][key].as_str();
    let owner = |tool, kind, namespace: Option<&str>, name: &str| Owner {
        tool,
        kind,
        name: namespace.map_or(name.to_owned(), |namespace| format!("{namespace}/{name}")),
    };
    let flux = |group: &str, kind| {
        Some(owner(Tool::Flux, kind, label(&format!("{group}/namespace")), label(&format!("{group}/name"))?))
    };
    let argo = || {
        let tracked = annotation("argocd.argoproj.io/tracking-id").and_then(|id| id.split(':').next());
        // Before version 3, Argo CD tracks by a label that charts and users set too.
        let is_applied = managers(object).iter().any(|manager| manager.starts_with("argocd"));
        let labelled =
            label("argocd.argoproj.io/instance").or(label("app.kubernetes.io/instance").filter(|_| is_applied));
        let name = tracked.or(labelled)?;
        let (namespace, name) = name.split_once('_').map_or((None, name), |(namespace, name)| (Some(namespace), name));
        Some(owner(Tool::ArgoCd, "Application", namespace, name))
    };
    // A takeover leaves Helm's annotations, but changes this label.
    let helm = || {
        let name =
            annotation("meta.helm.sh/release-name").filter(|_| label("app.kubernetes.io/managed-by") == Some("Helm"));
        Some(owner(Tool::Helm, "release", annotation("meta.helm.sh/release-namespace"), name?))
    };
    flux("kustomize.toolkit.fluxcd.io", "Kustomization")
        .or_else(|| flux("helm.toolkit.fluxcd.io", "HelmRelease"))
        .or_else(argo)
        .or_else(helm)
}

/// Returns a field manager that has set a field of `spec` since the platform's own manager last wrote the object.
pub fn later_editor<'v>(object: &'v Value, field: &str) -> Option<&'v str> {
    let entries = || kube_verdict::pod::items(&object["metadata"], "managedFields");
    let label = format!("f:{}", crate::model::resolved::PLATFORM_LABEL);
    let is_own = |entry: &&Value| entry["fieldsV1"]["f:metadata"]["f:labels"][&label].is_object();
    let applied = entries().filter(is_own).filter_map(|entry| entry["time"].as_str()).max()?;
    let has_set = |entry: &&Value| entry["fieldsV1"]["f:spec"][format!("f:{field}")].is_object();
    entries().filter(has_set).find(|entry| entry["time"].as_str() > Some(applied))?["manager"].as_str()
}
