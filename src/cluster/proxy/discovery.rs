//! Asks the API server for the path of each kind. It reads only the groups that a run uses, each of them once.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use kube_verdict::pod::items;
use serde_json::Value;

use super::http::{Http, Request};
use crate::cluster::{Error, ErrorKind, Result, paths};
use crate::manifest::json::text;

/// A kind in one version.
pub struct Resource {
    pub api_version: String,
    pub kind: String,
    pub plural: String,
    pub is_namespaced: bool,
}

impl Resource {
    /// `None` means all namespaces.
    pub fn collection(&self, namespace: Option<&str>) -> String {
        paths::collection(&self.api_version, if self.is_namespaced { namespace } else { None }, &self.plural)
    }

    pub fn object(&self, namespace: &str, name: &str) -> Result<String> {
        // These would name the collection, or what is above it.
        if [namespace, name].iter().any(|segment| matches!(*segment, "" | "." | "..") || segment.contains('/')) {
            return Err(Error::new(ErrorKind::Invalid, format!("`{namespace}/{name}` is no name of a {}", self.kind)));
        }
        Ok(format!("{}/{}", self.collection(Some(namespace)), paths::escaped(name)))
    }
}

/// A document that has been read, or that some threads are waiting for.
type Document = Arc<OnceLock<Result<Arc<Value>>>>;

#[derive(Default)]
pub struct Discovery {
    /// By path.
    documents: Mutex<HashMap<String, Document>>,
}

impl Discovery {
    /// Returns a kind such as `statefulset.apps`, in the version that the API server prefers.
    pub fn resource(&self, http: &Http, kind: &str) -> Result<Resource> {
        let (singular, group) = kind.split_once('.').unwrap_or((kind, ""));
        for api_version in self.versions(http, group)? {
            let list = self.document(http, &paths::api(&api_version), "APIResourceList")?;
            let is_wanted = |entry: &&Value| {
                text(entry, "/kind").eq_ignore_ascii_case(singular) && !text(entry, "/name").contains('/')
            };
            if let Some(entry) = items(&list, "resources").find(is_wanted) {
                let [kind, plural] = ["/kind", "/name"].map(|pointer| text(entry, pointer).to_owned());
                return Ok(Resource { api_version, kind, plural, is_namespaced: entry["namespaced"] == true });
            }
        }
        Err(Error::unknown_kind(kind))
    }

    fn versions(&self, http: &Http, group: &str) -> Result<Vec<String>> {
        if group.is_empty() {
            return Ok(vec!["v1".to_owned()]);
        }
        let list = self.document(http, "/apis", "APIGroupList")?;
        let entries = items(&list, "groups").filter(|entry| entry["name"] == group);
        let versions =
            entries.flat_map(|entry| entry.get("preferredVersion").into_iter().chain(items(entry, "versions")));
        Ok(versions.map(|version| text(version, "/groupVersion").to_owned()).collect())
    }

    fn document(&self, http: &Http, path: &str, kind: &str) -> Result<Arc<Value>> {
        let documents = || self.documents.lock().unwrap_or_else(PoisonError::into_inner);
        let document = documents().entry(path.to_owned()).or_default().clone();
        let read = || match http.json(&Request::get(path.to_owned())) {
            Ok(found) if found["kind"] == kind => Ok(Arc::new(found)),
            Err(error) if matches!(error.kind, ErrorKind::Unavailable | ErrorKind::NoKubectl) => Err(error),
            // No caller may take this for an answer about an object.
            _ => Err(Error::new(ErrorKind::NoKubectl, format!("{path} is no {kind}"))),
        };
        document.get_or_init(read).clone().inspect_err(|_| drop(documents().remove(path)))
    }
}
