//! The help for somebody who names an existing PVC, as other charts allow. A StatefulSet finds its PVCs by name.

use kube_verdict::source::Finding;

use crate::model::resolved::Instance;
use crate::values::Tree;

const KEYS: [&str; 6] =
    ["existingClaim", "existingPvc", "existingVolume", "claimName", "persistentVolumeClaim", "volumeName"];

pub(super) fn is_about_claim(finding: &Finding, tree: &Tree) -> bool {
    let path: Vec<&str> = finding.subject.split('.').collect();
    let is_key = |key: &&str| path.last() == Some(key) || tree.get(&[&path[..], &[key]].concat()).is_some();
    let is_of_disk = !path.contains(&"volumes") && path.len() > 1;
    ["unknown-key", "wrong-type"].contains(&finding.rule) && is_of_disk && KEYS.iter().any(is_key)
}

/// Returns the names of the PVCs that the first pod of a section takes.
fn names(instance: &Instance, path: &[&str]) -> Vec<String> {
    let claims = instance.storage.claims.iter().map(|claim| claim.name.as_str()).filter(|name| !KEYS.contains(name));
    let is_named = claims.clone().any(|name| path.contains(&name));
    claims.filter(|name| !is_named || path.contains(name)).map(|name| format!("`{name}-{}-0`", instance.name)).collect()
}

/// Returns the help for such a key. `instance` has the pods of its section.
pub(super) fn fix(path: &[&str], instance: Option<&Instance>) -> String {
    let names = instance.map(|instance| names(instance, path)).filter(|names| !names.is_empty());
    let names = names.map_or("`DISK-STATEFULSET-0`".to_owned(), |names| names.join(" and "));
    format!(
        "remove it, and bind your volume to a PVC with the name that the pod takes: {names} for the first pod, with `-1` for the next"
    )
}
