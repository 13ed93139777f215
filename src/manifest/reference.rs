//! The name of an object, as kubectl takes it.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::json::text;

/// An object in a namespace. It is shown and stored as `statefulset.apps/orders-kafka`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct ObjectRef {
    /// The kind in lower case: `statefulset`.
    pub kind: String,
    /// The API group. It is empty for the core group.
    pub group: String,
    /// `metadata.name`.
    pub name: String,
}

impl ObjectRef {
    /// `kind` may have upper case letters.
    pub fn new(group: &str, kind: &str, name: &str) -> ObjectRef {
        ObjectRef { kind: kind.to_lowercase(), group: group.to_owned(), name: name.to_owned() }
    }

    /// Returns the name of a manifest, or of an object from a cluster.
    pub fn of(object: &Value) -> ObjectRef {
        let group = text(object, "/apiVersion").split_once('/').map_or("", |(group, _)| group);
        ObjectRef::new(group, text(object, "/kind"), text(object, "/metadata/name"))
    }

    /// Returns the kind with its group, as `kubectl get` takes it: `statefulset.apps`.
    pub fn resource(&self) -> String {
        if self.group.is_empty() { self.kind.clone() } else { format!("{}.{}", self.kind, self.group) }
    }

    pub(crate) fn stateful_set(name: &str) -> ObjectRef {
        ObjectRef::new("apps", "StatefulSet", name)
    }

    pub(crate) fn pvc(name: &str) -> ObjectRef {
        ObjectRef::new("", "PersistentVolumeClaim", name)
    }

    pub(crate) fn is_stateful_set(&self) -> bool {
        self.kind == "statefulset" && self.group == "apps"
    }

    pub(crate) fn is_workload(&self) -> bool {
        self.is_stateful_set() || self.kind == "deployment" && self.group == "apps"
    }

    pub(crate) fn is_job(&self) -> bool {
        self.kind == "job" && self.group == "batch"
    }
}

impl fmt::Display for ObjectRef {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}/{}", self.resource(), self.name)
    }
}

impl FromStr for ObjectRef {
    type Err = String;

    fn from_str(text: &str) -> Result<ObjectRef, String> {
        // kubectl would take a leading dash for a flag.
        let is_whole = |(resource, name): &(&str, &str)| resource.starts_with(char::is_alphabetic) && !name.is_empty();
        let (resource, name) =
            text.split_once('/').filter(is_whole).ok_or_else(|| format!("`{text}` is not KIND/NAME"))?;
        let (kind, group) = resource.split_once('.').unwrap_or((resource, ""));
        Ok(ObjectRef::new(group, kind, name))
    }
}

impl TryFrom<String> for ObjectRef {
    type Error = String;

    fn try_from(text: String) -> Result<ObjectRef, String> {
        text.parse()
    }
}

impl From<ObjectRef> for String {
    fn from(reference: ObjectRef) -> String {
        reference.to_string()
    }
}
