//! Executes the steps of a decision. During a roll, it asks the roller which pods are next.
//!
//! Before each step that writes, it passes a [`Gate`], at which the run looks again. It keeps the snapshot of the decision up to
//! date with its own writes, so that the run can tell them from those of others, and deletes only the UIDs that it has there.
//! It passes the gate again if the look has been delayed, and before it repeats a write.

mod gates;
mod headway;
mod hopeless;
mod parking;
mod pods;
mod preconditions;
mod resize;
mod roll;
mod room;
mod throttle;
mod trial;
mod wait;

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::approval::Approval;
use super::decide::rolling::Targets;
use super::decide::{Decision, Step};
use super::look::Snapshot;
use super::look::fields::{LAST_APPLIED, Manifests, contains, has_manifest, prepared};
use super::look::inventory::is_deleted;
use super::session::Session;
use super::store::Store;
use super::store::revisions::History;
use super::{Error, Result, listed, shortened};
use crate::cluster::{self, ApplyMode, Attempt, Cascade, ErrorKind, ObjectRef, Patch, references};
use crate::manifest::runs_on_change;
use crate::observe::history::Outcome;
use crate::observe::live::{Job, Pvc};
use crate::observe::roll::{hold, stopped};
use crate::plan::overlay;
use gates::RollGates;
pub use parking::release_abandoned;
use preconditions::Precondition;
use roll::Rolling;
use wait::Waiter;

/// What has to hold before a step. Each gate includes those above it.
#[derive(Clone, Copy)]
pub enum Gate<'p> {
    /// The run has the lock.
    Lock,
    /// Nobody has changed an object that the task changes or deletes.
    Objects,
    /// The pods that are about to roll would come back, and the preconditions of the stage hold.
    Restarts,
    /// These pods would come back.
    Pods(&'p [&'p Value]),
}

/// Fails unless a gate is open. It gets the objects as the run expects them.
pub type Guard<'g> = dyn FnMut(&Snapshot, Gate) -> Result<()> + 'g;

pub struct Executor<'e, 's, 'h> {
    session: &'e Session<'e>,
    store: &'e mut Store<'s>,
    history: &'e mut History<'h>,
    approval: &'e RefCell<Approval<'s>>,
    expected: Snapshot,
    guard: &'e mut Guard<'e>,
    /// The workloads that have been deleted without their pods, and are still to be applied.
    orphaned: Vec<ObjectRef>,
    /// Empty once the StatefulSets have changed. Pods may be down then, so that these Jobs would never pass.
    preconditions: Vec<Precondition>,
    /// The pods whose new volumes have been tried.
    tried_pods: BTreeSet<String>,
}

impl<'e, 's, 'h> Executor<'e, 's, 'h> {
    /// `expected` is the snapshot from which the steps were decided.
    pub fn new(
        session: &'e Session<'e>,
        store: &'e mut Store<'s>,
        history: &'e mut History<'h>,
        approval: &'e RefCell<Approval<'s>>,
        expected: Snapshot,
        guard: &'e mut Guard<'e>,
    ) -> Executor<'e, 's, 'h> {
        let (orphaned, preconditions, tried_pods) = Default::default();
        Executor { session, store, history, approval, expected, guard, orphaned, preconditions, tried_pods }
    }

    pub fn run(&mut self, decision: &Decision) -> Result<()> {
        let waiter = waiter(self.session, decision.way_back.as_deref());
        for step in &decision.steps {
            match gate(step) {
                Some(gate) => self.pass(gate)?,
                None => self.session.hold()?,
            }
            if let Step::Remove(names, Cascade::Orphan) = step {
                self.orphaned.extend_from_slice(names);
            }
            self.note_state(step);
            self.execute(step, decision, &waiter)?;
            if !step.is_empty() && matches!(step, Step::Apply(_) | Step::Remove(_, Cascade::Orphan)) {
                self.preconditions.clear();
            }
            let restored = match step {
                Step::Apply(objects) => &objects[..],
                Step::Recreate(set) => std::slice::from_ref(set),
                _ => continue,
            };
            self.orphaned.retain(|name| restored.iter().all(|object| ObjectRef::of(object) != *name));
            self.note_state(step);
        }
        Ok(())
    }

    fn note_state(&self, step: &Step) {
        if !self.orphaned.is_empty() {
            let state = format!(
                "{} may already be deleted; its pods keep running, but Kubernetes will not replace a pod that is lost",
                listed(&self.orphaned)
            );
            self.session.if_interrupted(&state, "continues");
        } else if let Some(state) = state_during(step) {
            self.session.if_interrupted(&state, "continues");
        }
    }

    fn pass(&mut self, gate: Gate) -> Result<()> {
        const MOST_LOOKS: usize = 10;
        for _ in 0..MOST_LOOKS {
            let is_stale = self.session.begin_look();
            (self.guard)(&self.expected, gate)?;
            let is_outdated = is_stale() || matches!(gate, Gate::Restarts) && self.renew_preconditions()?;
            if !is_outdated {
                return Ok(());
            }
        }
        Err(cluster::Error::new(
            ErrorKind::Unavailable,
            "the API server fails or is late too often for one look at the platform",
        )
        .into())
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
            Step::HandOver { before, after } => {
                // Each try reads the object again.
                self.session
                    .patience()
                    .repeat(|_| self.hand_over(Manifests { before: before.as_ref(), after }, mode))?;
            }
            Step::Rehearse { applied, created } => {
                kubectl.apply(namespace, &Vec::from_iter(applied), &ApplyMode { is_dry_run: true, ..mode.clone() })?;
                // The server validates and admits an object before it finds that the name is taken.
                created.iter().try_for_each(|object| match kubectl.create(namespace, &[object], true) {
                    Err(error) if error.kind != ErrorKind::Conflict => Err(error),
                    _ => Ok(()),
                })?;
            }
            Step::CheckPrecondition(job, objects) => self.check_precondition(job, objects, mode)?,
            Step::RunJob(job, objects) => self.run_job(job, objects, mode, waiter)?,
            Step::RunAside(job, objects) => self.run_aside(job, objects, mode, waiter)?,
            Step::PatchPvcs(names, patch) => {
                names.iter().try_for_each(|name| self.patch_pvc(name, patch))?;
                waiter.for_pvcs(names)?;
                Pvc(patch).attributes_class().map_or(Ok(()), |class| waiter.for_attributes(names, class))?;
            }
            Step::Mark(patches) => {
                for (name, patch) in patches {
                    mark(self.session, name, patch)?;
                }
            }
            Step::Remove(names, cascade) => waiter.until_gone(&self.delete(names, *cascade)?)?,
            Step::Prune(names) => self.prune(names)?,
            Step::Create(objects) => self.session.writer().create(&Vec::from_iter(objects))?,
            Step::Recreate(set) => self.recreate(set)?,
            Step::Apply(objects) => self.apply(objects, mode, Gate::Restarts)?,
            Step::Hold(patches) => patches.iter().try_for_each(|(set, patch)| self.hold(set, patch))?,
            Step::Roll { targets, job } => Rolling::new(waiter, self.approval, &decision.checks, targets)
                .run(&mut RollGates { executor: self, job: job.as_deref(), decision, waiter })?,
            Step::TryDisks(swaps) => self.try_disks(swaps, mode, waiter)?,
            Step::ReplicateRecord(objects) => self.replicate_record(objects, mode, waiter)?,
            Step::Release(sets) => {
                self.apply(sets, mode, Gate::Objects)?;
                // The patch of the hold still owns its annotation.
                let patch = json!({ "metadata": { "annotations": { hold::ANNOTATION: null } } });
                sets.iter().try_for_each(|set| mark(self.session, &ObjectRef::of(set), &patch))?;
            }
            Step::AnnounceStop(pods) => pods::announce_stop(self.session, pods)?,
            Step::Wait { names, needs_all_pods } => {
                waiter.for_rollouts(names, self.seen_jobs(), *needs_all_pods, &mut |job| {
                    let Some(manifest) = decision.applied(job) else { return Ok(None) };
                    self.pass(Gate::Objects)?;
                    self.start_job(job, std::slice::from_ref(manifest), mode, waiter)
                        .map(|()| self.expected.find(job).cloned())
                })?
            }
            Step::WaitUntilGone(pods) => waiter.until_gone(pods)?,
            // Its gate is all that it does.
            Step::Verify => {}
        }
        Ok(())
    }

    /// Applies manifests. Before it applies any of them a second time, it reads them back, and passes `gate`.
    fn apply(&mut self, manifests: &[Value], mode: &ApplyMode, gate: Gate) -> Result<()> {
        let session @ Session { cluster, .. } = self.session;
        let jobs = self.seen_jobs();
        let is_needed =
            |manifest: &&Value| !jobs.get(&ObjectRef::of(manifest)).is_some_and(|live| is_same_job(live, manifest));
        let mut pending = Vec::from_iter(manifests.iter().filter(is_needed));
        session.patience().repeat(|attempt| {
            if attempt == Attempt::Repeated {
                pending = self.unapplied(&pending, mode)?;
                if matches!(gate, Gate::Restarts) && pending.iter().all(|manifest| manifest["kind"] != "StatefulSet") {
                    self.preconditions.clear();
                }
                if !pending.is_empty() {
                    self.pass(gate)?;
                }
            }
            self.expected.replace(cluster.kubectl.apply_and_read(&cluster.namespace, &pending, mode)?);
            Ok(())
        })
    }

    /// After an outage, it sees that the roll can still begin.
    fn hold(&mut self, set: &ObjectRef, patch: &Value) -> Result<()> {
        let session @ Session { cluster, .. } = self.session;
        session.patience().repeat(|attempt| {
            let (mut patch, is_stale) = (patch.clone(), session.begin_look());
            // What an ended roll has noted says nothing about this change.
            if !cluster.get(std::slice::from_ref(set))?.iter().any(hold::is_held) {
                patch["metadata"]["annotations"][stopped::ANNOTATION] = Value::Null;
            }
            if attempt == Attempt::Repeated || is_stale() {
                self.pass(Gate::Restarts)?;
            }
            Ok(cluster.kubectl.patch(&cluster.namespace, set, &Patch::Merge(patch))?)
        })
    }

    /// A creation gives all fields to its own manager, so a patch then returns them to their owners.
    fn recreate(&mut self, set: &Value) -> Result<()> {
        let session @ Session { cluster, .. } = self.session;
        let name = [ObjectRef::of(set)];
        session.patience().repeat(|attempt| -> Result<()> {
            if attempt == Attempt::Repeated {
                if !cluster.get(&name)?.is_empty() {
                    return Ok(());
                }
                self.pass(Gate::Restarts)?;
            }
            Ok(cluster.kubectl.create(&cluster.namespace, &[set], false)?)
        })?;
        // Whatever differs from this at the next gate is somebody else's doing, or admission's.
        self.expected.replace(vec![set.clone()]);
        session.confirm_lock()?;
        // `kubectl create` also rewrites the annotation, as if the additions of others had been applied.
        let annotations = json!({ LAST_APPLIED: set["metadata"]["annotations"][LAST_APPLIED] });
        let owners = json!({ "managedFields": set["metadata"]["managedFields"], "annotations": annotations });
        session.writer().merge(&name[0], &json!({ "metadata": owners }))
    }

    /// Returns the manifests that an apply is not known to have reached. The run expects the others as they are now.
    fn unapplied<'m>(&mut self, manifests: &[&'m Value], mode: &ApplyMode) -> Result<Vec<&'m Value>> {
        let mut live = by_name(self.session.cluster.get(&references(manifests))?);
        let before = BTreeMap::from_iter(self.expected.all().map(|object| (ObjectRef::of(object), object)));
        let (mut applied, mut unapplied) = (Vec::new(), Vec::new());
        for &manifest in manifests {
            let name = ObjectRef::of(manifest);
            // If the manifest only removes fields, the object had all of its fields before.
            let had_manifest = before.get(&name).is_some_and(|old| has_manifest(old, manifest, mode));
            match live.remove(&name) {
                Some(object) if has_manifest(&object, manifest, mode) && !had_manifest => applied.push(object),
                Some(job) if is_same_job(&job, manifest) => applied.push(job),
                _ => unapplied.push(manifest),
            }
        }
        self.expected.replace(applied);
        Ok(unapplied)
    }

    fn seen_jobs(&self) -> BTreeMap<ObjectRef, Value> {
        by_name(self.expected.objects.iter().filter(|object| object["kind"] == "Job").cloned())
    }

    fn run_job(&mut self, job: &ObjectRef, objects: &[Value], mode: &ApplyMode, waiter: &Waiter) -> Result<()> {
        self.start_job(job, objects, mode, waiter)?;
        waiter.for_rollouts(std::slice::from_ref(job), self.seen_jobs(), true, &mut |_| Ok(None))
    }

    fn run_aside(&mut self, job: &ObjectRef, objects: &[Value], mode: &ApplyMode, waiter: &Waiter) -> Result<()> {
        let names = references(&Vec::from_iter(objects));
        waiter.until_gone(&self.delete(&names, Cascade::Background)?)?;
        let verdict = self.run_job(job, objects, mode, waiter);
        self.session.confirm_lock().and_then(|()| self.prune(&names)).and(verdict)
    }

    fn start_job(&mut self, job: &ObjectRef, objects: &[Value], mode: &ApplyMode, waiter: &Waiter) -> Result<()> {
        let job = std::slice::from_ref(job);
        let is_stale = self.session.begin_look();
        let live = self.session.cluster.get_with_results(job)?;
        if is_stale() {
            self.pass(Gate::Objects)?;
        }
        // One that still runs is that of a run that was killed.
        let is_over = live.iter().any(|live| Job(live).has_ended() || is_deleted(live));
        self.expected.take(job);
        self.expected.replace(live);
        if is_over {
            waiter.until_gone(&self.delete(job, Cascade::Background)?)?;
            self.pass(Gate::Objects)?;
        }
        self.apply(objects, mode, Gate::Objects)
    }

    /// Starts to delete those of the objects that the run has seen, and returns them.
    fn delete(&mut self, names: &[ObjectRef], cascade: Cascade) -> Result<Vec<Value>> {
        let (session, wanted) = (self.session, BTreeSet::from_iter(names));
        let seen = Vec::from_iter(self.expected.all().filter(|live| wanted.contains(&ObjectRef::of(live))).cloned());
        let result = session.writer().delete(&Vec::from_iter(&seen), cascade, &mut |pending| {
            let pending = BTreeSet::from_iter(references(pending));
            self.expected.take(&Vec::from_iter(names.iter().filter(|name| !pending.contains(name)).cloned()));
            self.pass(if cascade == Cascade::Orphan { Gate::Restarts } else { Gate::Objects })
        });
        self.expected.take(names);
        result.map(|()| seen).map_err(|error| failed_deletion(session, error))
    }

    /// The record keeps the objects until this has succeeded. An exit code of kubectl is no result.
    fn prune(&mut self, names: &[ObjectRef]) -> Result<()> {
        let seen = self.delete(names, Cascade::Background)?;
        match references(&self.session.writer().undeleted(&Vec::from_iter(&seen))?)[..] {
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
            let Some(Value::Object(mut patch)) =
                prepared(&live, manifests, mode).and_then(|new| overlay(&live["metadata"], &new["metadata"]))
            else {
                return Ok(());
            };
            patch.insert("resourceVersion".to_owned(), live["metadata"]["resourceVersion"].clone());
            self.session.confirm_lock()?;
            match cluster.kubectl.patch(&cluster.namespace, name, &Patch::Merge(json!({ "metadata": patch }))) {
                Err(error) if error.kind == ErrorKind::Conflict && tries_left > 0 => tries_left -= 1,
                result => return Ok(result?),
            }
        }
    }
}

fn waiter<'w>(session: &'w Session<'w>, way_back: Option<&'w str>) -> Waiter<'w> {
    Waiter { lookout: hopeless::Lookout::new(session), session, way_back, has_noted_crashes: Cell::new(false) }
}

/// True if a live Job needs no apply. The server would refuse one if admission now rewrote the immutable template otherwise.
fn is_same_job(live: &Value, manifest: &Value) -> bool {
    runs_on_change(manifest) && !is_deleted(live) && contains(&live["metadata"], &manifest["metadata"])
}

fn by_name(objects: impl IntoIterator<Item = Value>) -> BTreeMap<ObjectRef, Value> {
    objects.into_iter().map(|object| (ObjectRef::of(&object), object)).collect()
}

/// Merges a patch that the run can do without into an object, if that exists and the user may.
fn mark(session: &Session, name: &ObjectRef, patch: &Value) -> Result<()> {
    session.confirm_lock()?;
    match session.writer().merge(name, patch) {
        Err(Error::Kubectl(error)) if [ErrorKind::NotFound, ErrorKind::Forbidden].contains(&error.kind) => Ok(()),
        result => result,
    }
}

/// An object with another UID is a reason to stop, and no failure of the cluster.
fn failed_deletion(session: &Session, error: Error) -> Error {
    match error {
        Error::Kubectl(error) if error.kind == ErrorKind::Conflict => {
            Error::Stopped(format!("{error}, so it stays; {} to review the steps again", session.options.repeat()))
        }
        error => error,
    }
}

fn still_there(session: &Session, seen: &[Value]) -> Result<Vec<Value>> {
    session.writer().still_there(&Vec::from_iter(seen))
}

/// `None` for a step that only reads, writes the record, or passes a gate for each object.
fn gate(step: &Step) -> Option<Gate<'static>> {
    match step {
        Step::Hold(_) | Step::Apply(_) | Step::Recreate(_) | Step::Remove(_, Cascade::Orphan) => Some(Gate::Restarts),
        Step::CheckPrecondition(..)
        | Step::RunJob(..)
        | Step::PatchPvcs(..)
        | Step::Remove(..)
        | Step::Prune(_)
        | Step::AnnounceStop(_)
        | Step::Release(_)
        | Step::Verify => Some(Gate::Objects),
        Step::RunAside(..) | Step::Create(_) => Some(Gate::Lock),
        Step::Say(_)
        | Step::Remember(_)
        | Step::SaveRecord(_)
        | Step::BeginRevision { .. }
        | Step::CompleteRevision
        | Step::Rehearse { .. }
        | Step::HandOver { .. }
        | Step::Mark(_)
        | Step::Roll { .. }
        | Step::TryDisks(_)
        | Step::ReplicateRecord(_)
        | Step::Wait { .. }
        | Step::WaitUntilGone(_) => None,
    }
}

/// Says what holds in the cluster if the run ends during a step. `None` if that is as for the step before.
fn state_during(step: &Step) -> Option<String> {
    match step {
        Step::CheckPrecondition(job, _) | Step::RunJob(job, _) | Step::RunAside(job, _) => {
            Some(format!("{job} goes on in the cluster, but no later step will start"))
        }
        Step::Wait { names, .. } => {
            Some(format!("Kubernetes goes on with {}, but no later step will start", shortened(names)))
        }
        Step::Remove(names, Cascade::Background) => Some(format!("Kubernetes goes on deleting {}", shortened(names))),
        Step::Roll { targets: targets @ (Targets::Held(_) | Targets::Stuck(_)), .. } => {
            Some(format!("the roll of {} is held, so no further pod stops", shortened(targets.sets())))
        }
        Step::PatchPvcs(..) => Some("Kubernetes continues to expand the PVCs".to_owned()),
        Step::Apply(_) | Step::Create(_) | Step::Recreate(_) => Some(
            "Kubernetes rolls out the objects that have been applied so far, but restarts no broker or controller"
                .to_owned(),
        ),
        _ => None,
    }
}
