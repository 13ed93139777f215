//! Finds the platform for the commands that have no values file.

use std::collections::BTreeSet;

use super::Snapshot;
use crate::apply::{Error, Result, listed};
use crate::cluster::{Kubectl, Query};
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::pod;

/// Returns the namespace and the name of the platform that the flags mean.
pub(crate) fn locate(kubectl: &dyn Kubectl, namespace: Option<&str>, name: Option<&str>) -> Result<(String, String)> {
    let namespace = namespace.map_or_else(|| kubectl.default_namespace(), |given| Ok(given.to_owned()))?;
    if let Some(name) = name {
        return Ok((namespace, name.to_owned()));
    }
    let query = Query::new(Some(&namespace), &["statefulset.apps", "deployment.apps", "configmap"]);
    let mut listing = kubectl.list(&query.label(PLATFORM_LABEL, None))?;
    let names: BTreeSet<&str> = listing.objects.iter().map(|object| pod::label(object, PLATFORM_LABEL)).collect();
    match (&Vec::from_iter(names)[..], listing.unread.pop_first()) {
        ([only], _) => Ok((namespace, (*only).to_owned())),
        ([], Some((_, refusal))) => Err(refusal.into()),
        ([], None) => Err(nothing_in("no platform of cpgen", &namespace)),
        (names, _) => Err(Error::Usage(format!("namespace {namespace} has {}; choose one with --name", listed(names)))),
    }
}

pub fn absence(snapshot: &Snapshot) -> Error {
    nothing_in(&format!("no platform {}", snapshot.platform), &snapshot.namespace)
}

fn nothing_in(what: &str, namespace: &str) -> Error {
    Error::Stopped(format!("there is {what} in namespace {namespace}; `cpgen status -A` looks everywhere"))
}
