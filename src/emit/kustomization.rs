use serde_json::json;

use super::{DirectoryError, paths};
use crate::check::Checked;
use crate::manifest::Object;

/// Returns a `kustomization.yaml` that names the file of each object, in apply order.
///
/// # Errors
/// The errors of [`paths`].
pub fn kustomization(checked: &Checked) -> Result<Object, DirectoryError> {
    Ok(listing("", &paths(checked)?))
}

/// Returns a `kustomization.yaml` for the files in `folder`, and one for all others.
pub(crate) fn kustomizations_apart(checked: &Checked, folder: &str) -> Result<[Object; 2], DirectoryError> {
    let prefix = format!("{folder}/");
    let (inside, outside): (Vec<String>, _) = paths(checked)?.into_iter().partition(|path| path.starts_with(&prefix));
    Ok([listing(&prefix, &inside), listing("", &outside)])
}

/// Returns the `kustomization.yaml` for files whose paths all begin with `prefix`.
fn listing(prefix: &str, paths: &[String]) -> Object {
    let resources: Vec<&str> = paths.iter().filter_map(|path| path.strip_prefix(prefix)).collect();
    let value =
        json!({ "apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization", "resources": resources });
    Object { template: format!("{prefix}kustomization.yaml"), value }
}
