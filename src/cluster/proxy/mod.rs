//! [`Kubectl`] through one `kubectl proxy` on a Unix socket, which costs one login for all requests.
//!
//! Manifests, `exec` and the keys of Secrets go to [`Process`]. So does everything else, from the moment at which the proxy cannot serve.

mod api;
mod discovery;
mod http;
mod keeper;
mod socket;

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use kube_verdict::source::visible;
use serde_json::Value;

use super::{
    ApplyMode, Cascade, DryRun, ErrorKind, Exec, Kubectl, Listing, Logs, ObjectRef, Outline, Patch, Process, Query,
    Result, Server, Target, try_at_once,
};
use crate::host::System;
use crate::terminal::screen;
use api::Api;
use discovery::Discovery;
use http::Http;
use keeper::Keeper;
pub(crate) use keeper::run_if_keeper;
use socket::Socket;

/// With the value `off`, cpgen starts no proxy.
const SWITCH: &str = "CPGEN_KUBECTL_PROXY";

/// The kinds whose outlines the proxy reads. Secrets are not among them.
const OUTLINED: [&str; 8] = [
    "configmap",
    "namespace",
    "persistentvolume",
    "persistentvolumeclaim",
    "serviceaccount",
    "ingressclass.networking.k8s.io",
    "priorityclass.scheduling.k8s.io",
    "storageclass.storage.k8s.io",
];

struct Proxy {
    process: Process,
    api: Api,
    is_given_up: AtomicBool,
    _keeper: Keeper,
}

/// Starts a proxy for the cluster of `process`. Returns `process` itself if there can be none.
pub(crate) fn connect(process: Process, host: &System) -> Box<dyn Kubectl> {
    if std::env::var_os(SWITCH).is_some_and(|value| value == "off") {
        return Box::new(process);
    }
    match Keeper::start(process.target(), host) {
        Ok(keeper) => {
            let http = Http::new(Socket::new(keeper.socket(), host), host, process.target().is_verbose);
            let api = Api { http, discovery: Discovery::default() };
            Box::new(Proxy { process, api, is_given_up: false.into(), _keeper: keeper })
        }
        Err(error) => {
            note_failure(process.target(), &error.to_string());
            Box::new(process)
        }
    }
}

fn note_failure(target: &Target, reason: &str) {
    if target.is_verbose {
        screen::print(&format!("note: each call starts kubectl, because the proxy has failed: {}\n", visible(reason)));
    }
}

impl Proxy {
    fn serves(&self) -> bool {
        !self.is_given_up.load(Ordering::Relaxed)
    }

    fn call<T>(
        &self,
        by_api: impl FnOnce(&Api) -> Result<T>,
        by_process: impl FnOnce(&Process) -> Result<T>,
    ) -> Result<T> {
        if self.serves() {
            match by_api(&self.api) {
                Err(error) if error.kind == ErrorKind::NoKubectl => note_failure(self.process.target(), &error.message),
                result => return result,
            }
            self.is_given_up.store(true, Ordering::Relaxed);
        }
        by_process(&self.process)
    }
}

impl Kubectl for Proxy {
    fn server(&self) -> Result<Server> {
        self.call(|api| Ok(Server::new(self.process.target(), &api.version()?)), Process::server)
    }

    fn url(&self) -> Result<Option<String>> {
        self.process.url()
    }

    fn default_namespace(&self) -> Result<String> {
        self.process.default_namespace()
    }

    fn served<'k>(&self, kinds: &[&'k str]) -> Result<Vec<&'k str>> {
        self.call(|api| api.served(kinds), |process| process.served(kinds))
    }

    fn list(&self, query: &Query) -> Result<Listing> {
        self.call(|api| api.list(query), |process| process.list(query))
    }

    fn list_large(&self, query: &Query) -> Result<Listing> {
        self.call(|api| api.list(query), |process| process.list_large(query))
    }

    fn get(&self, namespace: &str, names: &[ObjectRef]) -> Result<Vec<Value>> {
        self.call(|api| api.get(namespace, names), |process| process.get(namespace, names))
    }

    fn outlines(&self, namespace: &str, kind: &str, names: &[&str]) -> Result<Vec<Outline>> {
        let by_process = |process: &Process| process.outlines(namespace, kind, names);
        let is_kind = |resource: &&str| resource.split('.').next().is_some_and(|name| name.eq_ignore_ascii_case(kind));
        let Some(resource) = OUTLINED.into_iter().find(is_kind) else { return by_process(&self.process) };
        let group = resource.split_once('.').map_or("", |(_, group)| group);
        let by_api = |api: &Api| {
            let objects = match names {
                [] => api.list(&Query::new(Some(namespace), &[resource]))?.complete()?,
                _ => api.get(namespace, &Vec::from_iter(names.iter().map(|name| ObjectRef::new(group, kind, name))))?,
            };
            Ok(objects.iter().map(Outline::new).collect())
        };
        self.call(by_api, by_process)
    }

    fn apply(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<()> {
        let by_process = |process: &Process| process.apply(namespace, objects, mode);
        if *mode != ApplyMode::bookkeeping() {
            return by_process(&self.process);
        }
        let by_api =
            |api: &Api| objects.iter().try_for_each(|object| api.apply_on_server(namespace, object, mode.manager()));
        self.call(by_api, by_process)
    }

    fn apply_and_read(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<Vec<Value>> {
        self.process.apply_and_read(namespace, objects, mode)
    }

    fn create(&self, namespace: &str, objects: &[&Value], is_dry_run: bool) -> Result<()> {
        objects.iter().try_for_each(|object| {
            self.call(
                |api| api.create(namespace, object, is_dry_run),
                |process| process.create(namespace, &[object], is_dry_run),
            )
        })
    }

    fn dry_run(&self, namespace: &str, request: &DryRun) -> Result<Value> {
        self.call(|api| api.dry_run(namespace, request), |process| process.dry_run(namespace, request))
    }

    fn patch(&self, namespace: &str, name: &ObjectRef, patch: &Patch) -> Result<()> {
        self.call(|api| api.patch(namespace, name, patch), |process| process.patch(namespace, name, patch))
    }

    fn delete(&self, namespace: &str, names: &[ObjectRef], cascade: Cascade) -> Result<()> {
        let by_api =
            |api: &Api| try_at_once(names, |name| api.delete(namespace, name, &Value::Null, cascade)).map(drop);
        self.call(by_api, |process| process.delete(namespace, names, cascade))
    }

    fn delete_seen(&self, namespace: &str, seen: &[&Value], cascade: Cascade) -> Result<()> {
        let by_api = |api: &Api| {
            try_at_once(seen, |live| api.delete(namespace, &ObjectRef::of(live), &live["metadata"]["uid"], cascade))
                .map(drop)
        };
        self.call(by_api, |process| process.delete_seen(namespace, seen, cascade))
    }

    fn delete_within(&self, namespace: &str, pod: &Value, grace: Duration) -> Result<()> {
        self.process.delete_within(namespace, pod, grace)
    }

    fn evict(&self, namespace: &str, pod: &Value) -> Result<bool> {
        self.call(|api| api.evict(namespace, pod), |process| process.evict(namespace, pod))
    }

    fn logs(&self, request: &Logs) -> Result<String> {
        self.call(|api| api.logs(request), |process| process.logs(request))
    }

    fn exec(&self, request: &Exec) -> Result<String> {
        self.process.exec(request)
    }

    fn has_changed(&self, query: &Query, longest: Duration) -> bool {
        match self.serves() {
            true => self.process.watches.has_changed(query, longest, &|path| Some(self.api.http.stream(path))),
            false => self.process.has_changed(query, longest),
        }
    }

    fn deleted_job(&self, seen: &Value) -> Result<Option<Value>> {
        self.call(
            |api| self.process.watches.deleted_job(seen, |path| api.http.text(path)),
            |process| process.deleted_job(seen),
        )
    }
}
