//! The arguments of the calls of [`super::Kubectl`].

use std::time::Duration;

use serde_json::Value;

use super::ObjectRef;
use crate::passwords::scrub;

/// Objects of several kinds, chosen by labels and fields.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Query {
    /// `None` means all namespaces.
    pub namespace: Option<String>,
    /// Kinds in the singular, with their group: `pod`, `statefulset.apps`.
    pub kinds: Vec<String>,
    /// Labels that all objects have. `None` means any value.
    pub labels: Vec<(String, Option<String>)>,
    /// Fields that all objects have, such as `type` = `Warning` for events.
    pub fields: Vec<(String, String)>,
}

impl Query {
    /// Returns the query for all objects of these kinds in a namespace, or in all namespaces.
    pub fn new(namespace: Option<&str>, kinds: &[&str]) -> Query {
        let kinds = kinds.iter().map(|kind| (*kind).to_owned()).collect();
        Query { namespace: namespace.map(str::to_owned), kinds, ..Query::default() }
    }

    /// Keeps the objects that have this label with this value, or with any value.
    pub fn label(mut self, key: &str, value: Option<&str>) -> Query {
        self.labels.push((key.to_owned(), value.map(str::to_owned)));
        self
    }

    /// Keeps the objects that have this value in a field.
    pub fn field(mut self, path: &str, value: &str) -> Query {
        self.fields.push((path.to_owned(), value.to_owned()));
        self
    }

    pub(super) fn label_selector(&self) -> String {
        let term = |(key, value): &(String, Option<String>)| match value {
            Some(value) => format!("{key}={value}"),
            None => key.clone(),
        };
        self.labels.iter().map(term).collect::<Vec<_>>().join(",")
    }

    pub(super) fn field_selector(&self) -> String {
        self.fields.iter().map(|(path, value)| format!("{path}={value}")).collect::<Vec<_>>().join(",")
    }
}

/// How objects are applied.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ApplyMode {
    /// Server-side apply, which takes over fields that conflict.
    pub is_server_side: bool,
    /// `None` leaves the name to kubectl.
    pub field_manager: Option<String>,
    /// True if the API server only checks the objects.
    pub is_dry_run: bool,
}

impl ApplyMode {
    /// Returns the mode for cpgen's own records, which no other tool manages.
    pub(crate) fn bookkeeping() -> ApplyMode {
        ApplyMode { is_server_side: true, field_manager: Some("cpgen".to_owned()), is_dry_run: false }
    }

    /// Returns the name in `managedFields` after a server-side apply.
    pub fn manager(&self) -> &str {
        self.field_manager.as_deref().unwrap_or("kubectl")
    }
}

/// A change of one object.
#[derive(Clone, Debug)]
pub enum Patch {
    /// RFC 7386.
    Merge(Value),
    /// RFC 6902.
    Json(Value),
}

/// A write that the API server admits and validates, but does not store.
#[derive(Clone, Copy, Debug)]
pub enum DryRun<'a> {
    /// The creation of this object.
    Create(&'a Value),
    /// A merge patch (RFC 7386).
    Merge {
        /// The object.
        name: &'a ObjectRef,
        /// Its patch.
        patch: &'a Value,
    },
}

/// What happens to the pods of a deleted workload.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Cascade {
    /// They are deleted too.
    Background,
    /// They go on running.
    Orphan,
}

/// The log of a container.
#[derive(Clone, Copy, Debug, Default)]
pub struct Logs<'a> {
    /// The namespace of the pod.
    pub namespace: &'a str,
    /// The name of the pod.
    pub pod: &'a str,
    /// `None` means the pod's default container.
    pub container: Option<&'a str>,
    /// True for the run before the last restart.
    pub is_previous: bool,
    /// The number of lines at the end. `None` means all.
    pub tail: Option<usize>,
    /// True if each line begins with the kubelet's time.
    pub has_times: bool,
}

impl Logs<'_> {
    /// Returns the answer without its secrets. A secret can span lines, so the times must not be in the way.
    pub(super) fn scrubbed(&self, log: &str) -> String {
        if !self.has_times {
            return scrub(log);
        }
        let (times, lines): (Vec<&str>, String) = log.split_inclusive('\n').map(split_time).unzip();
        times.into_iter().zip(scrub(&lines).split_inclusive('\n')).flat_map(<[&str; 2]>::from).collect()
    }
}

/// Splits a line of a log behind the kubelet's time and its space. The kubelet's own errors have no time.
pub(crate) fn split_time(line: &str) -> (&str, &str) {
    let has_time = matches!(line.as_bytes(), [b'2', _, _, _, b'-', _, _, b'-', _, _, b'T', ..]);
    line.split_at(if has_time { line.find(' ').map_or(0, |space| space + 1) } else { 0 })
}

/// A script to run in a container.
#[derive(Clone, Copy, Debug)]
pub struct Exec<'a> {
    /// The namespace of the pod.
    pub namespace: &'a str,
    /// The name of the pod.
    pub pod: &'a str,
    /// `None` means the pod's default container.
    pub container: Option<&'a str>,
    /// A script for bash. It runs in a subshell, with an empty standard input.
    pub script: &'a str,
    /// `$1` and so on. Text from users or from the cluster belongs here, and not into the script.
    pub arguments: &'a [&'a str],
    /// After this time, the call ends with [`super::ErrorKind::Unavailable`].
    pub timeout: Duration,
}

/// Returns the name of a kind in URLs and in errors of the API server: `networkpolicies` for `networkpolicy.networking.k8s.io`.
pub(crate) fn plural(kind: &str) -> String {
    let singular = kind.split('.').next().unwrap_or(kind);
    match singular.strip_suffix('y').filter(|stem| !stem.ends_with(['a', 'e', 'o', 'u'])) {
        Some(stem) => format!("{stem}ies"),
        None if singular.ends_with("ss") => format!("{singular}es"),
        None if singular.ends_with('s') => singular.to_owned(),
        None => format!("{singular}s"),
    }
}
