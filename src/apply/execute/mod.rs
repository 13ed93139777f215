//! Executes the steps of a decision. It decides nothing.
//!
//! Before each step that writes, it passes a [`Gate`], at which the run looks again. It keeps the snapshot of the decision up to
//! date with its own writes, so that the run can tell them from those of others, and deletes only the UIDs that it has there.

mod headway;
mod pods;
mod wait;

use std::cell::Cell;
use std::collections::BTreeSet;

use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::decide::{BeforePod, Decision, Step, has_ended};
use super::look::fields::{Manifests, handed_over};
use super::look::inventory::is_deleted;
use super::look::{Snapshot, unless_forbidden};
use super::session::Session;
use super::store::Store;
use super::store::revisions::History;
use super::{Error, Result, listed, shortened};
use crate::cluster::{ApplyMode, Cascade, ErrorKind, ObjectRef, Patch, references};
use crate::manifest::json::text;
use crate::observe::history::Outcome;
use crate::observe::rollout::has;
use wait::Waiter;

/// What has to hold before a step. Each gate includes those above it.
#[derive(Clone, Copy)]
pub enum Gate<'p> {
    /// The run has the lock.
    Lock,
    /// Nobody has changed an object that the task changes or deletes.
    Objects,
    /// The pods that are about to roll would come back.
    Restarts,
    /// This pod would come back.
    Pod(&'p Value),
}

/// Fails unless a gate is open. It gets the objects as the run expects them.
pub type Guard<'g> = dyn FnMut(&Snapshot, Gate) -> Result<()> + 'g;

pub struct Executor<'e, 's, 'h> {
    session: &'e Session<'e>,
    store: &'e mut Store<'s>,
    history: &'e mut History<'h>,
    expected: Snapshot,
    guard: &'e mut Guard<'e>,
}

impl<'e, 's, 'h> Executor<'e, 's, 'h> {
    /// `expected` is the snapshot from which the steps were decided.
    pub fn new(
        session: &'e Session<'e>,
        store: &'e mut Store<'s>,
        history: &'e mut History<'h>,
        expected: Snapshot,
        guard: &'e mut Guard<'e>,
    ) -> Executor<'e, 's, 'h> {
        Executor { session, store, history, expected, guard }
    }

    pub fn run(&mut self, decision: &Decision) -> Result<()> {
        let waiter = Waiter { session: self.session, way_back: Cell::new(decision.way_back.as_deref()) };
        for step in &decision.steps {
            gate(step).map_or_else(|| self.session.hold(), |gate| (self.guard)(&self.expected, gate))?;
            if let Some(state) = state_during(step) {
                self.session.if_interrupted(&state, "continues");
            }
            self.execute(step, decision, &waiter)?;
        }
        Ok(())
    }

    fn execute(&mut self, step: &Step, decision: &Decision, waiter: &Waiter) -> Result<()> {
        let Session { cluster, console, .. } = self.session;
        let (kubectl, namespace, mode) = (cluster.kubectl, &cluster.namespace, &decision.mode);
        match step {
            Step::Say(text) => console.say(text),
            Step::Remember(objects) => self.store.remember(objects)?,
            Step::SaveRecord(record) => self.store.save((**record).clone())?,
            Step::BeginRevision { is_installation, passed } => self.history.begin(*is_installation, passed)?,
            Step::CompleteRevision => self.history.end(Outcome::Complete),
            Step::HandOver { before, after } => self.hand_over(Manifests { before: before.as_ref(), after }, mode)?,
            Step::Rehearse { applied, created } => {
                kubectl.apply(namespace, &Vec::from_iter(applied), &ApplyMode { is_dry_run: true, ..mode.clone() })?;
                // The server validates and admits an object before it finds that the name is taken.
                created.iter().try_for_each(|object| match kubectl.create(namespace, &[object], true) {
                    Err(error) if error.kind != ErrorKind::Conflict => Err(error),
                    _ => Ok(()),
                })?;
            }
            Step::RunJob(job, objects) => self.run_job(job, objects, mode, waiter)?,
            Step::RunAside(job, objects) => {
                let names = references(&Vec::from_iter(objects));
                waiter.until_gone(&self.delete(&names, Cascade::Background)?)?;
                let verdict = self.run_job(job, objects, mode, waiter);
                self.session.confirm_lock().and_then(|()| self.prune(&names)).and(verdict)?;
            }
            Step::PatchPvcs(names, patch) => self.patch_pvcs(names, patch).and_then(|()| waiter.for_pvcs(names))?,
            Step::MarkPvcs(patches) => {
                for (name, patch) in patches {
                    self.session.confirm_lock()?;
                    match unless_forbidden(kubectl.patch(namespace, name, &Patch::Merge(patch.clone()))) {
                        Err(Error::Kubectl(error)) if error.kind == ErrorKind::NotFound => {}
                        result => drop(result?),
                    }
                }
            }
            Step::Remove(names, cascade) => waiter.until_gone(&self.delete(names, *cascade)?)?,
            Step::Prune(names) => self.prune(names)?,
            Step::Create(objects) => kubectl.create(namespace, &Vec::from_iter(objects), false)?,
            Step::Apply(objects) => self.apply(objects, mode)?,
            Step::ReplacePods(set, check) => pods::replace(waiter, set, check.as_ref(), &mut |pod| {
                if let Some(BeforePod::Job(job)) = check.as_ref().filter(|_| has(pod, "Ready")) {
                    self.execute(job, decision, waiter)?;
                }
                (self.guard)(&self.expected, Gate::Pod(pod))
            })?,
            Step::Restart(pods) => {
                pods::restart(waiter, pods, &mut |pod| (self.guard)(&self.expected, Gate::Pod(pod)))?
            }
            Step::AnnounceStop(pods) => pods::announce_stop(self.session, pods)?,
            Step::Wait(names, needs_all) => waiter.for_rollouts(names, *needs_all, &mut |job| {
                let Some(manifest) = decision.applied(job) else { return Ok(false) };
                (self.guard)(&self.expected, Gate::Objects)?;
                self.start_job(job, std::slice::from_ref(manifest), mode, waiter).map(|()| true)
            })?,
            Step::WaitUntilGone(pods) => waiter.until_gone(pods)?,
            // Its gate is all that it does.
            Step::Verify => {}
        }
        Ok(())
    }

    fn apply(&mut self, objects: &[Value], mode: &ApplyMode) -> Result<()> {
        let cluster = &self.session.cluster;
        self.expected.replace(cluster.kubectl.apply_and_read(&cluster.namespace, &Vec::from_iter(objects), mode)?);
        Ok(())
    }

    fn run_job(&mut self, job: &ObjectRef, objects: &[Value], mode: &ApplyMode, waiter: &Waiter) -> Result<()> {
        self.start_job(job, objects, mode, waiter)?;
        waiter.for_rollouts(std::slice::from_ref(job), true, &mut |_| Ok(false))
    }

    fn start_job(&mut self, job: &ObjectRef, objects: &[Value], mode: &ApplyMode, waiter: &Waiter) -> Result<()> {
        let job = std::slice::from_ref(job);
        let live = self.session.cluster.get(job)?;
        // One that still runs is that of a run that was killed.
        if live.iter().any(|live| has_ended(live) || is_deleted(live)) {
            self.expected.replace(live);
            waiter.until_gone(&self.delete(job, Cascade::Background)?)?;
            (self.guard)(&self.expected, Gate::Objects)?;
        }
        self.apply(objects, mode)
    }

    /// Starts to delete those of the objects that the run has seen, and returns them.
    fn delete(&mut self, names: &[ObjectRef], cascade: Cascade) -> Result<Vec<Value>> {
        let seen = self.expected.take(names);
        delete(self.session, &Vec::from_iter(&seen), cascade).map(|()| seen)
    }

    /// The record keeps the objects until this has succeeded. An exit code of kubectl is no result.
    fn prune(&mut self, names: &[ObjectRef]) -> Result<()> {
        let seen = self.delete(names, Cascade::Background)?;
        let left = still_there(self.session, &seen)?;
        match references(&Vec::from_iter(left.iter().filter(|live| !is_deleted(live))))[..] {
            [] => Ok(()),
            ref names => Err(Error::Stopped(format!(
                "kubectl has reported success, but {} is not being deleted; see what `kubectl delete` does here, and {}",
                shortened(names),
                self.session.options.repeat()
            ))),
        }
    }

    fn hand_over(&self, manifests: Manifests, mode: &ApplyMode) -> Result<()> {
        let (cluster, name) = (&self.session.cluster, &ObjectRef::of(manifests.after));
        // A controller may write the status between the read and the patch.
        let mut tries_left = 5;
        loop {
            let Some(live) = cluster.get(std::slice::from_ref(name))?.pop() else { return Ok(()) };
            let Some(entries) = handed_over(&live, manifests, mode.manager()) else { return Ok(()) };
            let patch = json!([
                { "op": "replace", "path": "/metadata/managedFields", "value": entries },
                { "op": "replace", "path": "/metadata/resourceVersion", "value": live["metadata"]["resourceVersion"] },
            ]);
            self.session.confirm_lock()?;
            match cluster.kubectl.patch(&cluster.namespace, name, &Patch::Json(patch)) {
                Err(error) if error.kind == ErrorKind::Conflict && tries_left > 0 => tries_left -= 1,
                result => return Ok(result?),
            }
        }
    }

    fn patch_pvcs(&self, names: &[ObjectRef], patch: &Value) -> Result<()> {
        let size = |claim: &Value| Quantity::parse(text(claim, "/spec/resources/requests/storage"));
        let cluster = &self.session.cluster;
        for claim in cluster.get(names)? {
            let mut own = patch.clone();
            // Somebody may have grown it further by hand.
            if let Some(fields) = own.as_object_mut().filter(|_| size(&claim) >= size(patch)) {
                fields.shift_remove("spec");
            }
            self.session.confirm_lock()?;
            cluster.kubectl.patch(&cluster.namespace, &ObjectRef::of(&claim), &Patch::Merge(own))?;
        }
        Ok(())
    }
}

/// Starts to delete objects, each only if it still has its UID.
fn delete(session: &Session, seen: &[&Value], cascade: Cascade) -> Result<()> {
    let cluster = &session.cluster;
    cluster.kubectl.delete_seen(&cluster.namespace, seen, cascade).map_err(|error| match error.kind {
        ErrorKind::Conflict => {
            Error::Stopped(format!("{error}, so it stays; {} to review the steps again", session.options.repeat()))
        }
        _ => error.into(),
    })
}

/// Returns the live objects that have the UID of one of `seen`.
fn still_there(session: &Session, seen: &[Value]) -> Result<Vec<Value>> {
    let uids: BTreeSet<&str> = seen.iter().map(uid).collect();
    let mut live = session.cluster.get(&references(&Vec::from_iter(seen)))?;
    live.retain(|object| uids.contains(uid(object)));
    Ok(live)
}

fn uid(object: &Value) -> &str {
    text(object, "/metadata/uid")
}

/// `None` for a step that only reads, writes the record, or passes a gate for each object.
fn gate(step: &Step) -> Option<Gate<'static>> {
    match step {
        Step::Apply(_) | Step::Remove(_, Cascade::Orphan) => Some(Gate::Restarts),
        Step::RunJob(..)
        | Step::PatchPvcs(..)
        | Step::Remove(..)
        | Step::Prune(_)
        | Step::AnnounceStop(_)
        | Step::Verify => Some(Gate::Objects),
        Step::RunAside(..) | Step::Create(_) => Some(Gate::Lock),
        Step::Say(_)
        | Step::Remember(_)
        | Step::SaveRecord(_)
        | Step::BeginRevision { .. }
        | Step::CompleteRevision
        | Step::Rehearse { .. }
        | Step::HandOver { .. }
        | Step::MarkPvcs(_)
        | Step::ReplacePods(..)
        | Step::Restart(_)
        | Step::Wait(..)
        | Step::WaitUntilGone(_) => None,
    }
}

/// Says what holds in the cluster if the run ends during a step. `None` if that is as for the step before.
fn state_during(step: &Step) -> Option<String> {
    match step {
        Step::RunJob(job, _) | Step::RunAside(job, _) => {
            Some(format!("{job} goes on in the cluster, but no later step will start"))
        }
        Step::Wait(names, _) => {
            Some(format!("Kubernetes goes on with {}, but no later step will start", shortened(names)))
        }
        Step::Remove(names, Cascade::Orphan) => Some(format!(
            "{} may already be deleted; its pods keep running, but Kubernetes will not replace a pod that is lost",
            listed(names)
        )),
        Step::Remove(names, Cascade::Background) => Some(format!("Kubernetes goes on deleting {}", shortened(names))),
        Step::ReplacePods(set, _) => {
            Some(format!("some pods of {set} have not been replaced yet, and Kubernetes will not replace them"))
        }
        Step::PatchPvcs(..) => Some("Kubernetes continues to expand the PVCs".to_owned()),
        Step::Apply(_) | Step::Create(_) => {
            Some("Kubernetes rolls out the objects that have been applied so far".to_owned())
        }
        _ => None,
    }
}
