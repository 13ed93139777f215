//! `kubernetes.cluster`: manifests that name their cluster reach no other.

use super::inventory::{carried, values_of};
use super::risks::{Objection, UNCHECKED_REQUIREMENT};
use super::session::Session;
use super::{Error, Result};
use crate::cluster::{ErrorKind, ObjectRef};
use crate::manifest::Object;
use crate::manifest::json::text;

/// Returns a URL without what does not change its meaning.
fn normal(url: &str) -> String {
    url.trim_end_matches('/').trim_end_matches(":443").to_lowercase()
}

impl Session<'_> {
    pub(super) fn check_cluster(&mut self, objects: &[Object]) -> Result<()> {
        let Some(wanted) = carried(values_of(objects)).and_then(|map| map["data"]["cluster"].as_str()) else {
            return Ok(());
        };
        let (what, found) = if wanted.contains("://") {
            ("the URL of the API server", self.kubectl.url()?)
        } else {
            let uid = match self.kubectl.get(self.namespace, &[ObjectRef::new("", "Namespace", "kube-system")]) {
                Err(error) if error.kind == ErrorKind::Forbidden => None,
                found => found?.pop().map(|namespace| text(&namespace, "/metadata/uid").to_owned()),
            };
            ("the UID of the namespace kube-system", uid)
        };
        match found {
            Some(found) if normal(&found) == normal(wanted) => {}
            Some(found) => {
                return Err(Error::Stopped(format!(
                    "this is the wrong cluster: `kubernetes.cluster` is {wanted}, and {what} is {found}; choose another --context"
                )));
            }
            None => {
                let text = format!(
                    "cpgen cannot read {what}, so this may not be the cluster {wanted} of `kubernetes.cluster`"
                );
                self.console.object([Objection::new(UNCHECKED_REQUIREMENT, text)]);
                self.console.settle()?;
            }
        }
        Ok(())
    }
}
