//! The revisions of a platform: one ConfigMap `NAME-revision-N` each, of format 1.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::record::Spread;
use crate::cluster::{Kubectl, ObjectRef, Query, Result};
use crate::manifest::json::text;

/// With the platform's own label, revisions would count as objects that are no longer rendered.
pub const LABEL: &str = "cpgen.dev/history";
const FORMAT: &str = "1";

/// One state that a run has led to, or has tried to. A new field needs a default.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Revision {
    pub number: u64,
    /// The version of cpgen that has written it.
    pub version: String,
    pub result: Outcome,
    /// Why its run has stopped. Versions up to 0.5 leave it empty.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub reason: String,
    /// What differs from the revision before.
    pub changes: Vec<String>,
    /// The points of no return that the way here has passed.
    pub passed: Vec<String>,
    /// True if cpgen could not tell whether another program has passed one on the way here.
    pub may_have_passed: bool,
    /// The revision that `cpgen rollback` has taken the values from.
    pub rollback_to: Option<u64>,
    /// A checksum of its manifests.
    pub digest: String,
    /// True if its values alone do not render these manifests, because the run had `--templates` or `--exceptions`.
    pub needs_files: bool,
    /// For a found revision: whether the cluster has confirmed all its values. If not, it has none. cpgen 0.4.0 did not check that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_confirmed: Option<bool>,
    /// Where its values are, if they are too large for its own ConfigMap.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub spread: Option<Spread>,
    /// When it began, by the clock of the API server.
    #[serde(skip)]
    pub time: String,
    /// The UID of its ConfigMap. Empty if it has not been read.
    #[serde(skip)]
    pub uid: String,
    /// Its packed values. Empty for a folder of `cpgen render`, and until spread values have been read.
    #[serde(skip)]
    pub values: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Outcome {
    /// Its run goes on, or has been killed or interrupted.
    #[default]
    Unfinished,
    /// Its run has ended with an error, or at a risk that was not accepted.
    Stopped,
    Complete,
    /// A run has found these values in the cluster. Another program or an older cpgen has applied them.
    Found,
}

impl Outcome {
    pub fn word(self) -> &'static str {
        match self {
            Outcome::Unfinished => "unfinished",
            Outcome::Stopped => "stopped",
            Outcome::Complete => "complete",
            Outcome::Found => "found",
        }
    }
}

impl Revision {
    /// True if the platform has run with it.
    pub fn is_reached(&self) -> bool {
        matches!(self.result, Outcome::Complete | Outcome::Found)
    }

    /// True if it may have the topics, users, connectors and schemas of the next revision.
    pub fn may_be_mixed(&self) -> bool {
        self.result == Outcome::Found && self.is_confirmed.is_none()
    }

    pub fn reference(&self, platform: &str) -> ObjectRef {
        ObjectRef::new("", "ConfigMap", &format!("{platform}-revision-{}", self.number))
    }

    pub fn config_map(&self, platform: &str) -> Value {
        json!({
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": { "name": self.reference(platform).name, "labels": { LABEL: platform } },
            "data": { "format": FORMAT, "revision.json": json!(self).to_string() },
            "binaryData": { "values": if self.spread.is_some() { "" } else { &self.values } },
        })
    }

    /// Returns as much of its ConfigMap as a deletion needs.
    pub fn as_seen(&self, platform: &str, namespace: &str) -> Value {
        let metadata = json!({ "name": self.reference(platform).name, "namespace": namespace, "uid": self.uid });
        json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata })
    }

    /// A revision of another format keeps its number, and has no values.
    fn of(config_map: &Value) -> Option<Revision> {
        let number = text(config_map, "/metadata/name").rsplit_once("-revision-")?.1.parse::<u32>().ok()?.into();
        let [time, uid, values] = ["/metadata/creationTimestamp", "/metadata/uid", "/binaryData/values"]
            .map(|pointer| text(config_map, pointer).to_owned());
        let read = serde_json::from_str(text(config_map, "/data/revision.json")).ok();
        Some(match read.filter(|_| text(config_map, "/data/format") == FORMAT) {
            Some(read) => Revision { number, time, uid, values, ..read },
            None => {
                let changes = vec!["(this version of cpgen cannot read it)".to_owned()];
                Revision { number, time, uid, changes, ..Revision::default() }
            }
        })
    }
}

/// Returns the latest revision among the ConfigMaps of a namespace.
pub(super) fn latest(config_maps: &[&Value], platform: &str) -> Option<Revision> {
    let own = config_maps.iter().filter(|map| map["metadata"]["labels"][LABEL] == platform);
    own.filter_map(|map| Revision::of(map)).max_by_key(|revision| revision.number)
}

/// Returns the revisions, the oldest first.
pub fn read(kubectl: &dyn Kubectl, namespace: &str, platform: &str) -> Result<Vec<Revision>> {
    let query = Query::new(Some(namespace), &["configmap"]).label(LABEL, Some(platform));
    let mut revisions: Vec<Revision> = kubectl.list(&query)?.complete()?.iter().filter_map(Revision::of).collect();
    revisions.sort_by_key(|revision| revision.number);
    Ok(revisions)
}
