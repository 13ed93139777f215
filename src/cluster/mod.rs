//! The only way to a cluster: the trait [`Kubectl`].
//!
//! | implementation | does |
//! |---|---|
//! | [`Process`] | starts the user's kubectl for each call |
//! | `proxy` | sends most calls through one `kubectl proxy`, and leaves the others to `Process` |
//! | `Retrying` | repeats the reads of any other implementation during an outage |
//!
//! cpgen has no Kubernetes client of its own, so that every kubeconfig, credential plugin and wrapper works as it does for kubectl.
//! The module is public only for the tests, which implement the trait with a cluster in memory. It is not a stable API.

mod aim;
mod batches;
mod child;
mod error;
pub(crate) mod lost_time;
mod notices;
mod parallel;
mod paths;
mod patience;
mod process;
#[cfg(unix)]
mod proxy;
mod request;
mod retrying;
mod scripts;
mod target;
mod tunnel;
mod watch;

/// Without Unix sockets there is no proxy, because every user of the machine could use one on a TCP port.
#[cfg(not(unix))]
mod proxy {
    pub(crate) fn connect(process: super::Process, _: &crate::host::System) -> Box<dyn super::Kubectl> {
        Box::new(process)
    }

    pub(crate) fn run_if_keeper() -> Option<std::process::ExitCode> {
        None
    }
}

use std::collections::HashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kube_verdict::pod::items;
use serde_json::Value;

pub use crate::manifest::ObjectRef;
use crate::manifest::json::text;
pub(crate) use aim::Aim;
pub(crate) use error::DENIALS;
pub use error::{Error, ErrorKind};
pub(crate) use parallel::{MOST_AT_ONCE, at_once, both, try_at_once};
pub(crate) use patience::{Attempt, Failure, Patience};
pub use process::Process;
pub(crate) use proxy::{connect, run_if_keeper};
pub use request::{ApplyMode, Cascade, DryRun, Exec, Logs, Patch, Query};
pub(crate) use request::{plural, split_time};
pub(crate) use retrying::Retrying;
pub use target::Target;
pub(crate) use tunnel::Tunnel;

/// The time for one call, which may include a login. kubectl's own `--request-timeout` would keep it from using the service account
/// of a pod.
const LIMIT: Duration = Duration::from_secs(300);

/// The result of a call.
pub type Result<T> = std::result::Result<T, Error>;

/// What cpgen asks of a cluster. Objects are JSON, with their `managedFields`. Several threads may call at once.
pub trait Kubectl: Send + Sync {
    /// Returns the context and the version of the API server.
    fn server(&self) -> Result<Server>;

    /// Returns the URL of the API server in the kubeconfig. `None` in a pod.
    fn url(&self) -> Result<Option<String>>;

    /// Returns the namespace of the context, or of the pod in which cpgen runs.
    fn default_namespace(&self) -> Result<String>;

    /// Returns those of `kinds` that the cluster has.
    fn served<'k>(&self, kinds: &[&'k str]) -> Result<Vec<&'k str>>;

    /// Lists objects of several kinds in one call. A kind that is forbidden or unknown is in [`Listing::unread`].
    fn list(&self, query: &Query) -> Result<Listing>;

    /// Like [`Kubectl::list`], for many megabytes of ConfigMaps. It may take more calls.
    fn list_large(&self, query: &Query) -> Result<Listing> {
        self.list(query)
    }

    /// Returns those of the named objects that exist, in any order.
    fn get(&self, namespace: &str, names: &[ObjectRef]) -> Result<Vec<Value>>;

    /// Returns the names and keys of those objects of a kind that exist, or of all if `names` is empty. This is the only
    /// call for Secrets: their content stays in kubectl.
    fn outlines(&self, namespace: &str, kind: &str, names: &[&str]) -> Result<Vec<Outline>>;

    /// Applies objects in this order. If one is refused, the others are still applied.
    fn apply(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<()>;

    /// Like [`Kubectl::apply`]. Returns the objects as the API server has stored them.
    fn apply_and_read(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<Vec<Value>> {
        self.apply(namespace, objects, mode)?;
        self.get(namespace, &references(objects))
    }

    /// Creates objects. With `is_dry_run`, the API server only checks them.
    fn create(&self, namespace: &str, objects: &[&Value], is_dry_run: bool) -> Result<()>;

    /// Returns the object that the API server would store after a write.
    fn dry_run(&self, _namespace: &str, _request: &DryRun) -> Result<Value> {
        Err(Error::new(ErrorKind::Forbidden, "there are no dry runs"))
    }

    /// Patches an object. A failed `test` of a JSON patch is an [`ErrorKind::Invalid`].
    fn patch(&self, namespace: &str, name: &ObjectRef, patch: &Patch) -> Result<()>;

    /// Starts to delete those of the objects that exist, and does not wait.
    fn delete(&self, namespace: &str, names: &[ObjectRef], cascade: Cascade) -> Result<()>;

    /// Starts to delete objects that have been read. One that has another UID now stays, and is an [`ErrorKind::Conflict`].
    fn delete_seen(&self, namespace: &str, seen: &[&Value], cascade: Cascade) -> Result<()> {
        compare_and_delete(self, namespace, seen, cascade)
    }

    /// Like [`Kubectl::delete_seen`], for a pod that is killed after `grace`, whatever its own grace period is.
    fn delete_within(&self, namespace: &str, pod: &Value, _grace: Duration) -> Result<()> {
        self.delete_seen(namespace, &[pod], Cascade::Background)
    }

    /// Evicts a pod that has been read, if it still has that UID. Returns false if a disruption budget allows that not now.
    fn evict(&self, _namespace: &str, _pod: &Value) -> Result<bool> {
        Err(Error::new(ErrorKind::Forbidden, "there is no eviction API"))
    }

    /// Returns the log of a container.
    fn logs(&self, request: &Logs) -> Result<String>;

    /// Runs a script in a container, and returns its standard output. An exit code other than 0 is an error.
    fn exec(&self, request: &Exec) -> Result<String>;

    /// Waits up to `longest` for a change of the objects that `query` lists, and returns false if there was none. It may
    /// report a change that is none. Without the right to watch, it reports one every few seconds.
    fn has_changed(&self, query: &Query, longest: Duration) -> bool;

    /// Returns the last state of a Job that has been deleted since it was `seen`. `None` without the right to watch.
    fn deleted_job(&self, _seen: &Value) -> Result<Option<Value>> {
        Ok(None)
    }
}

/// Returns the items of a list from the API server as kubectl prints them: with their kind, and with sorted keys. Snapshots
/// compare fields in that order.
fn list_items(mut list: Value, api_version: &str, kind: &str) -> Option<Vec<Value>> {
    let mut objects = match list.get_mut("items")?.take() {
        Value::Array(objects) => objects,
        Value::Null => Vec::new(),
        _ => return None,
    };
    for object in &mut objects {
        object
            .as_object_mut()?
            .extend([("apiVersion".to_owned(), api_version.into()), ("kind".to_owned(), kind.into())]);
        object.sort_all_objects();
    }
    Some(objects)
}

pub(crate) fn references(objects: &[&Value]) -> Vec<ObjectRef> {
    objects.iter().map(|object| ObjectRef::of(object)).collect()
}

/// [`Kubectl::delete_seen`] in two calls, where the API server cannot be asked to compare the UIDs.
fn compare_and_delete<K: Kubectl + ?Sized>(
    kubectl: &K,
    namespace: &str,
    seen: &[&Value],
    cascade: Cascade,
) -> Result<()> {
    let live = kubectl.get(namespace, &references(seen))?;
    let uids: HashSet<&Value> = seen.iter().map(|own| &own["metadata"]["uid"]).collect();
    match live.iter().find(|live| !uids.contains(&live["metadata"]["uid"])) {
        Some(other) => Err(Error::other_uid(&ObjectRef::of(other))),
        None => kubectl.delete(namespace, &references(&Vec::from_iter(&live)), cascade),
    }
}

/// The cluster that the calls go to.
#[derive(Clone, Debug, Default)]
pub struct Server {
    /// `None` in a pod, which uses its service account.
    pub context: Option<String>,
    /// `v1.34.3`.
    pub version: String,
    /// `34`. `None` if the server reports no number.
    pub minor: Option<u32>,
}

impl Server {
    /// `version` is the answer to `/version`.
    fn new(target: &Target, version: &Value) -> Server {
        Server {
            context: target.context.clone(),
            version: text(version, "/gitVersion").to_owned(),
            minor: minor_of(version),
        }
    }
}

fn minor_of(version: &Value) -> Option<u32> {
    text(version, "/minor").trim_end_matches('+').parse().ok()
}

/// The answer to a [`Query`].
#[derive(Clone, Debug, Default)]
pub struct Listing {
    /// The objects of all kinds that could be read.
    pub objects: Vec<Value>,
    /// The other kinds, as the query names them, each with an [`ErrorKind::Forbidden`] or [`ErrorKind::UnknownKind`].
    pub unread: BTreeMap<String, Error>,
}

impl Listing {
    /// Returns the objects, or an error if a kind could not be read.
    pub fn complete(mut self) -> Result<Vec<Value>> {
        self.unread.pop_first().map_or(Ok(self.objects), |(_, error)| Err(error))
    }
}

/// An object without its content.
#[derive(Clone, Debug, Default)]
pub struct Outline {
    /// `metadata.name`.
    pub name: String,
    /// The keys of a Secret or ConfigMap.
    pub keys: BTreeSet<String>,
    /// The uids of its owners.
    pub owners: Vec<String>,
    /// True for the default StorageClass or IngressClass.
    pub is_default: bool,
    /// True if only a finalizer keeps it.
    pub is_deleted: bool,
}

impl Outline {
    pub(crate) fn new(object: &Value) -> Outline {
        let metadata = &object["metadata"];
        let entries = ["data", "binaryData"].into_iter().filter_map(|part| object[part].as_object()).flatten();
        let default_mark = format!("{}.kubernetes.io/is-default-class", text(object, "/kind").to_lowercase());
        Outline {
            name: text(metadata, "/name").to_owned(),
            keys: entries.map(|(key, _)| key.clone()).collect(),
            owners: items(metadata, "ownerReferences").map(|owner| text(owner, "/uid").to_owned()).collect(),
            is_default: metadata["annotations"][default_mark] == "true",
            is_deleted: metadata["deletionTimestamp"].is_string(),
        }
    }
}
