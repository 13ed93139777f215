//! One run at a time for each platform: the Lease `NAME-apply`.
//!
//! A run creates the Lease, writes to it every [`HEARTBEAT`], and deletes it at its end. Another run takes it over when it has
//! seen it stand still for [`DURATION`], so clocks need not agree.
//!
//! - Each write is conditional: a renewal on the holder, and a takeover on the version that has stood still.
//! - [`Lease::check`] comes before each change, and passes only if the last renewal began less than [`TRUSTED`] ago. The
//!   monotonic clock stands still while a laptop sleeps, and the wall clock can be set back, so both have to agree.

use std::sync::mpsc::Receiver;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use serde_json::{Value, json};

use crate::apply::console::Console;
use crate::apply::decide::no_namespace;
use crate::apply::{Error, Host, Result};
use crate::cluster::{Attempt, Cascade, ErrorKind, Kubectl, ObjectRef, Patch, Retrying};
use crate::observe::record::{LABEL, holder, name};

const DURATION: Duration = Duration::from_secs(30);
const TRUSTED: Duration = Duration::from_secs(20);
/// Without the proxy, each heartbeat starts kubectl, which is most of the CPU time of a run that waits.
const HEARTBEAT: Duration = Duration::from_secs(14);
const POLL: Duration = Duration::from_secs(2);

pub struct Lease<'a> {
    kubectl: &'a Retrying<'a>,
    host: &'a dyn Host,
    namespace: String,
    platform: String,
    name: ObjectRef,
    holder: String,
    renewal: Mutex<Renewal>,
}

#[derive(Default)]
struct Renewal {
    /// The number of tries. It makes each write a change.
    count: u64,
    /// When the last one that has worked began. `None` while this run does not have the Lease.
    began: Option<Time>,
}

/// A moment on the monotonic clock, and in seconds on the wall clock.
type Time = (Duration, i64);

fn busy(holder: &str) -> Error {
    Error::Busy(format!("{holder} is applying this platform; try again when that run has ended"))
}

impl<'a> Lease<'a> {
    /// Makes no call.
    pub fn new(kubectl: &'a Retrying<'a>, host: &'a dyn Host, namespace: &str, platform: &str) -> Lease<'a> {
        let name = ObjectRef::new("coordination.k8s.io", "Lease", &name(platform));
        let (namespace, platform) = (namespace.to_owned(), platform.to_owned());
        Lease { kubectl, host, namespace, platform, name, holder: host.holder(), renewal: Mutex::default() }
    }

    fn renewal(&self) -> MutexGuard<'_, Renewal> {
        self.renewal.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn time(&self) -> Time {
        (self.host.now(), self.host.unix_time())
    }

    fn spec(&self) -> Value {
        json!({ "holderIdentity": self.holder, "leaseDurationSeconds": DURATION.as_secs() })
    }

    fn read(&self) -> Result<Option<Value>> {
        Ok(self.kubectl.get(&self.namespace, std::slice::from_ref(&self.name))?.pop())
    }

    /// Takes the Lease if it is free, or if its holder has been killed.
    pub fn take(&self, console: &Console) -> Result<()> {
        let Some(found) = self.read()? else { return self.create() };
        let version = &found["metadata"]["resourceVersion"];
        let seconds = DURATION.as_secs();
        console.say(format!(
            "{} has the lock; if that run has been killed, the lock expires within {seconds} s",
            holder(&found)
        ));
        // During an outage, a holder that is alive cannot write either.
        let time_with_answers = || self.host.now() - self.kubectl.patience.lost_time();
        let end = time_with_answers() + DURATION;
        while time_with_answers() < end {
            self.host.sleep(POLL);
            if self.host.is_interrupted() {
                return Err(busy(holder(&found)));
            }
            match self.read()? {
                None => return self.create(),
                Some(now) if now["metadata"]["resourceVersion"] != *version => return Err(busy(holder(&now))),
                Some(_) => {}
            }
        }
        self.acquire(|| self.write_if("/metadata/resourceVersion", version))
    }

    /// Repeats a write that takes the Lease, and that returns false if another run was first.
    fn acquire(&self, write: impl Fn() -> Result<bool>) -> Result<()> {
        self.kubectl.patience.repeat(|attempt| {
            if attempt == Attempt::Repeated && self.read_if_held()?.is_some() {
                return self.renew();
            }
            if write()? { Ok(()) } else { Err(busy("another run")) }
        })
    }

    fn read_if_held(&self) -> Result<Option<Value>> {
        Ok(self.read()?.filter(|lease| holder(lease) == self.holder))
    }

    fn create(&self) -> Result<()> {
        let metadata = json!({ "name": self.name.name, "labels": { LABEL: self.platform } });
        let lease = json!({ "apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata, "spec": self.spec() });
        // Ctrl-C may end kubectl after it has created the Lease. `release` finds out.
        self.renewal().began = Some(self.time());
        self.acquire(|| match self.kubectl.create(&self.namespace, &[&lease], false) {
            Ok(()) => Ok(true),
            Err(error) if error.kind == ErrorKind::Conflict => Ok(false),
            Err(error) if error.kind == ErrorKind::NotFound => Err(no_namespace(&self.namespace)),
            Err(error) => Err(error.into()),
        })
    }

    /// Writes the holder and a new count, if the field at `path` has the value `expected`.
    fn write_if(&self, path: &str, expected: &Value) -> Result<bool> {
        let mut renewal = self.renewal();
        renewal.count += 1;
        let begin = self.time();
        let patch = Patch::Json(json!([
            { "op": "test", "path": path, "value": expected },
            { "op": "add", "path": "/spec", "value": self.spec() },
            { "op": "add", "path": "/metadata/annotations", "value": { "cpgen.dev/heartbeat": renewal.count.to_string() } },
        ]));
        renewal.began = match self.kubectl.patch(&self.namespace, &self.name, &patch) {
            Ok(()) => Some(begin),
            Err(error) if [ErrorKind::Invalid, ErrorKind::Conflict, ErrorKind::NotFound].contains(&error.kind) => None,
            Err(error) => return Err(error.into()),
        };
        Ok(renewal.began.is_some())
    }

    fn renew_once(&self) -> Result<bool> {
        self.write_if("/spec/holderIdentity", &json!(self.holder))
    }

    /// A renewal tests the holder, so it is its own read-back.
    pub fn renew(&self) -> Result<()> {
        match self.kubectl.patience.repeat(|_| self.renew_once())? {
            true => Ok(()),
            false => Err(Error::Stopped(
                "this run has lost its lock, so another one may have changed the platform; try again".to_owned(),
            )),
        }
    }

    /// Fails unless the Lease is certain to last for some more seconds.
    pub fn check(&self) -> Result<()> {
        let (began, now) = (self.renewal().began, self.time());
        let is_recent = |began: Time| now.0 - began.0 < TRUSTED && now.1.abs_diff(began.1) < TRUSTED.as_secs();
        if began.is_some_and(is_recent) { Ok(()) } else { self.renew() }
    }

    /// Renews the Lease, while this run has it, until the sender of `end` is dropped.
    pub fn beat(&self, end: &Receiver<()>) {
        while self.host.wait_in_background(HEARTBEAT, end) {
            if self.renewal().began.is_some() {
                // `check` meets the same error before the next change.
                let _ = self.renew_once();
            }
        }
    }

    /// Deletes the Lease if this run has it. If that fails, the Lease expires.
    pub fn release(&self) {
        if self.renewal().began.is_none() {
            return;
        }
        let _: Result<()> = self.kubectl.patience.repeat(|_| {
            let Some(lease) = self.read_if_held()? else { return Ok(()) };
            // A takeover keeps the UID.
            self.check()?;
            Ok(self.kubectl.delete_seen(&self.namespace, &[&lease], Cascade::Background)?)
        });
    }
}
