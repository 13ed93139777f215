//! Checks that the Secrets, classes and other objects exist that the manifests name.

use std::collections::BTreeMap;

use super::console::Console;
use super::risks::{MISSING_REQUIREMENT, Objection, UNCHECKED_REQUIREMENT};
use super::{Error, Result};
use crate::cluster::{ErrorKind, Kubectl, Outline};
use crate::manifest::Object;
use crate::overview::{DEFAULT, Requirement, referenced};

pub fn check(kubectl: &dyn Kubectl, namespace: &str, objects: &[Object], console: &mut Console) -> Result<()> {
    let mut by_kind: BTreeMap<&str, Vec<Requirement>> = BTreeMap::new();
    // Kubernetes chooses the PersistentVolumes.
    for requirement in referenced(objects).filter(|requirement| requirement.kind != "PersistentVolume") {
        by_kind.entry(requirement.kind).or_default().push(requirement);
    }
    for (kind, wanted) in by_kind {
        let is_class = kind.ends_with("Class");
        let names: Vec<&str> = wanted.iter().filter(|_| !is_class).map(|wanted| wanted.name.as_str()).collect();
        match kubectl.outlines(namespace, kind, &names) {
            Ok(found) if kind == "Namespace" && found.is_empty() => {
                return Err(Error::Stopped(format!(
                    "there is no namespace {namespace}; create it with `kubectl create namespace {namespace}`"
                )));
            }
            Ok(found) => console.object(wanted.iter().flat_map(|wanted| missing(wanted, &found))),
            Err(error) if error.kind != ErrorKind::Forbidden => return Err(error.into()),
            // cpgen needs no cluster-wide right.
            Err(_) if kind == "Namespace" => {}
            Err(_) if is_class => console.say(format!("note: you may not list {kind}es, so they are not checked")),
            Err(_) => console.object([Objection::new(
                UNCHECKED_REQUIREMENT,
                format!("you may not read the {kind}s that pods need, so cpgen cannot check that they exist"),
            )]),
        }
    }
    Ok(())
}

fn missing(wanted: &Requirement, found: &[Outline]) -> Vec<Objection> {
    let Requirement { kind, name, keys, used_by } = wanted;
    let Some(outline) =
        found.iter().find(|outline| if name == DEFAULT { outline.is_default } else { outline.name == *name })
    else {
        let text = format!("there is no {kind} {name}, which is needed by {used_by}; see `cpgen show requirements`");
        return vec![Objection::new(MISSING_REQUIREMENT, text)];
    };
    let lacks = |key| {
        Objection::new(MISSING_REQUIREMENT, format!("{kind} {name} has no key {key}, which is needed by {used_by}"))
    };
    keys.keys().filter(|key| !outline.keys.contains(*key)).map(lacks).collect()
}
