//! A [`Kubectl`] whose reads and dry runs outlast an outage.
//!
//! It tries each write once. Only the caller knows what has to hold before another try: see `apply::writer`.

use std::time::Duration;

use serde_json::Value;

use super::{
    ApplyMode, Cascade, DryRun, Exec, Failure, Kubectl, Listing, Logs, ObjectRef, Outline, Patch, Patience, Query,
    Result, Server,
};
use crate::host::Host;

pub(crate) struct Retrying<'a> {
    kubectl: &'a dyn Kubectl,
    pub patience: Patience<'a>,
}

impl<'a> Retrying<'a> {
    pub fn new(kubectl: &'a dyn Kubectl, host: &'a dyn Host) -> Retrying<'a> {
        Retrying { kubectl, patience: Patience::new(host) }
    }

    /// Returns the cluster for a call that must not be repeated.
    pub fn once(&self) -> &dyn Kubectl {
        self.kubectl
    }

    fn read<T>(&self, shape: &str, call: impl Fn() -> Result<T>) -> Result<T> {
        self.read_objects(shape, call, |_| &[])
    }

    /// A platform can grow during a run, and a larger answer may take longer.
    fn read_objects<T>(&self, shape: &str, call: impl Fn() -> Result<T>, objects: fn(&T) -> &[Value]) -> Result<T> {
        let shape = |answer: Option<&T>| format!("{shape} {:?}", answer.map(objects).map(size_class));
        self.patience.repeat(|_| self.patience.timed(shape, &call)).inspect(|_| self.patience.note_answer())
    }

    /// Does not wait for a pod or a kubelet that fails. That is a finding, which `cpgen status` has to report at once.
    fn read_from_pod(&self, call: impl Fn() -> Result<String>) -> Result<String> {
        self.patience.repeat(|_| match call() {
            Err(error) if error.outage().is_some() && error.is_unserved() => Err(error),
            answer => Ok(answer),
        })?
    }

    fn write<T>(&self, objects: &[&Value], is_dry_run: bool, call: impl Fn() -> Result<T>) -> Result<T> {
        if is_dry_run { self.read(&format!("dry run of {}", objects.len()), call) } else { call() }
    }
}

/// Returns the size of objects as a power of two. Only ConfigMaps differ much from each other.
fn size_class(objects: &[Value]) -> usize {
    const USUAL_BYTES: usize = 8192;
    let maps = objects.iter().flat_map(|object| [&object["data"], &object["binaryData"]]).filter_map(Value::as_object);
    let files = maps.flat_map(|map| map.values()).filter_map(Value::as_str);
    (objects.len() * USUAL_BYTES + files.map(str::len).sum::<usize>()).next_power_of_two()
}

impl Kubectl for Retrying<'_> {
    fn server(&self) -> Result<Server> {
        self.read("server", || self.kubectl.server())
    }

    /// The kubeconfig answers this and the next call, so they do not show that the cluster answers.
    fn url(&self) -> Result<Option<String>> {
        self.patience.repeat(|_| self.kubectl.url())
    }

    fn default_namespace(&self) -> Result<String> {
        self.patience.repeat(|_| self.kubectl.default_namespace())
    }

    fn served<'k>(&self, kinds: &[&'k str]) -> Result<Vec<&'k str>> {
        self.read("served", || self.kubectl.served(kinds))
    }

    fn list(&self, query: &Query) -> Result<Listing> {
        self.read_objects(&format!("list {query:?}"), || self.kubectl.list(query), |list| &list.objects)
    }

    fn list_large(&self, query: &Query) -> Result<Listing> {
        self.read_objects(&format!("large list {query:?}"), || self.kubectl.list_large(query), |list| &list.objects)
    }

    fn get(&self, namespace: &str, names: &[ObjectRef]) -> Result<Vec<Value>> {
        self.read_objects(&format!("get {names:?}"), || self.kubectl.get(namespace, names), Vec::as_slice)
    }

    fn outlines(&self, namespace: &str, kind: &str, names: &[&str]) -> Result<Vec<Outline>> {
        self.read(&format!("outlines of {} {kind}", names.len()), || self.kubectl.outlines(namespace, kind, names))
    }

    fn apply(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<()> {
        self.write(objects, mode.is_dry_run, || self.kubectl.apply(namespace, objects, mode))
    }

    fn apply_and_read(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<Vec<Value>> {
        self.write(objects, mode.is_dry_run, || self.kubectl.apply_and_read(namespace, objects, mode))
    }

    fn create(&self, namespace: &str, objects: &[&Value], is_dry_run: bool) -> Result<()> {
        self.write(objects, is_dry_run, || self.kubectl.create(namespace, objects, is_dry_run))
    }

    fn dry_run(&self, namespace: &str, request: &DryRun) -> Result<Value> {
        let name = match request {
            DryRun::Create(object) => &ObjectRef::of(object),
            DryRun::Merge { name, .. } => *name,
        };
        self.read(&format!("dry run of {name}"), || self.kubectl.dry_run(namespace, request))
    }

    fn patch(&self, namespace: &str, name: &ObjectRef, patch: &Patch) -> Result<()> {
        self.patience.timed(|_| format!("patch {name}"), || self.kubectl.patch(namespace, name, patch))
    }

    fn delete(&self, namespace: &str, names: &[ObjectRef], cascade: Cascade) -> Result<()> {
        self.kubectl.delete(namespace, names, cascade)
    }

    fn delete_seen(&self, namespace: &str, seen: &[&Value], cascade: Cascade) -> Result<()> {
        self.kubectl.delete_seen(namespace, seen, cascade)
    }

    fn delete_within(&self, namespace: &str, pod: &Value, grace: Duration) -> Result<()> {
        self.kubectl.delete_within(namespace, pod, grace)
    }

    fn evict(&self, namespace: &str, pod: &Value) -> Result<bool> {
        self.kubectl.evict(namespace, pod)
    }

    fn logs(&self, request: &Logs) -> Result<String> {
        self.read_from_pod(|| self.kubectl.logs(request))
    }

    fn exec(&self, request: &Exec) -> Result<String> {
        self.read_from_pod(|| self.patience.timed_beyond(request.timeout, || self.kubectl.exec(request)))
    }

    fn has_changed(&self, query: &Query, longest: Duration) -> bool {
        self.kubectl.has_changed(query, longest)
    }

    fn deleted_job(&self, seen: &Value) -> Result<Option<Value>> {
        self.read("deleted Job", || self.kubectl.deleted_job(seen))
    }
}
