//! The help for somebody who names an existing PVC, as other charts allow. A StatefulSet finds its PVCs by name.

use kube_verdict::source::{Finding, Findings, Severity};

use super::component::COMPONENTS;
use super::{Platform, Values, resolve};
use crate::values::Tree;

const KEYS: [&str; 6] =
    ["existingClaim", "existingPvc", "existingVolume", "claimName", "persistentVolumeClaim", "volumeName"];

fn is_about_claim(finding: &Finding, tree: &Tree) -> bool {
    let path: Vec<&str> = finding.subject.split('.').collect();
    let is_key = |key: &&str| path.last() == Some(key) || tree.get(&[&path[..], &[key]].concat()).is_some();
    let is_of_disk = !path.contains(&"volumes") && path.len() > 1;
    ["unknown-key", "wrong-type"].contains(&finding.rule) && is_of_disk && KEYS.iter().any(is_key)
}

/// Returns the names of the PVCs that the first pod of a section takes.
fn names(platform: &Platform, path: &[&str]) -> Vec<String> {
    let component = COMPONENTS.iter().find(|component| component.key == path[0]).map(|component| component.name);
    let part = path.get(2).filter(|_| ["pools", "clusters"].contains(&path[1]));
    let mut instances = platform.instances.iter().filter(|instance| Some(instance.component) == component);
    let Some(instance) = instances.find(|instance| part.is_none_or(|part| instance.folder.ends_with(part))) else {
        return Vec::new();
    };
    let claims = instance.storage.claims.iter().map(|claim| claim.name.as_str()).filter(|name| !KEYS.contains(name));
    let is_named = claims.clone().any(|name| path.contains(&name));
    claims.filter(|name| !is_named || path.contains(name)).map(|name| format!("`{name}-{}-0`", instance.name)).collect()
}

/// Gives the findings about such keys the names that cpgen would take. `values` are what could be read without these keys.
pub(crate) fn name_claims(values: Option<&Values>, tree: &Tree, findings: Findings) -> Findings {
    let mut all: Vec<Finding> = findings.into_iter().collect();
    let is_alone = all.iter().any(|one| is_about_claim(one, tree))
        && all.iter().all(|one| one.severity != Severity::Error || is_about_claim(one, tree));
    let platform = values
        .filter(|_| is_alone)
        .and_then(|values| resolve(values, tree, |all| *all = Findings::default(), &mut Findings::default()));
    for finding in all.iter_mut().filter(|one| is_about_claim(one, tree)) {
        let path: Vec<&str> = finding.subject.split('.').collect();
        let names = platform.as_ref().map(|platform| names(platform, &path)).filter(|names| !names.is_empty());
        let names = names.map_or("`DISK-STATEFULSET-0`".to_owned(), |names| names.join(" and "));
        finding.fix = format!(
            "remove it, and bind your volume to a PVC with the name that the pod takes: {names} for the first pod, with `-1` for the next"
        );
    }
    let mut findings = Findings::default();
    findings.extend(all);
    findings
}
