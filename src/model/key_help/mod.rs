//! Help for unknown keys that needs the names of the platform's objects.

mod claims;
mod fields;

use std::cell::LazyCell;

use kube_verdict::source::{Finding, Findings, Severity};

use super::component::COMPONENTS;
use super::resolved::Instance;
use super::{Platform, Values, resolve};
use crate::values::Tree;
use claims::is_about_claim;

const UNKNOWN_KEY: &str = "unknown-key";

/// Returns the pods of the section in which `path` lies.
fn instance<'p>(platform: &'p Platform, path: &[&str]) -> Option<&'p Instance> {
    let component = COMPONENTS.iter().find(|component| component.key == path[0])?;
    let part = path.get(2).filter(|_| ["pools", "clusters"].contains(&path[1]));
    let mut instances = platform.instances.iter().filter(|instance| instance.component == component.name);
    instances.find(|instance| part.is_none_or(|part| instance.folder.ends_with(&format!("-{part}"))))
}

/// Replaces the help of the findings about such keys. `values` are what could be read without them.
pub(crate) fn help_with_keys(values: Option<&Values>, tree: &Tree, findings: Findings) -> Findings {
    let mut all: Vec<Finding> = findings.into_iter().collect();
    let is_valid =
        all.iter().all(|one| one.severity != Severity::Error || one.rule == UNKNOWN_KEY || is_about_claim(one, tree));
    let platform = LazyCell::new(|| {
        resolve(values.filter(|_| is_valid)?, tree, |all| *all = Findings::default(), &mut Findings::default())
    });
    for finding in &mut all {
        let path: Vec<&str> = finding.subject.split('.').collect();
        let instance = || instance(platform.as_ref()?, &path);
        if is_about_claim(finding, tree) {
            finding.fix = claims::fix(&path, instance());
        } else if finding.rule == UNKNOWN_KEY
            && let Some(fix) = fields::fix(&path, tree, instance)
        {
            finding.fix = fix;
        }
    }
    let mut findings = Findings::default();
    findings.extend(all);
    findings
}
