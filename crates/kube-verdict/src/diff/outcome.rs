use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use super::applied::applied;
use super::claims::{Claims, claims};
use super::compare::compare;
use super::object::nearest;
use super::restarts::restarts;
use super::stale::stale;
use super::updates::{self, Refusal};
use super::versions::{unified, unified_version};
use super::{Change, Id, Object, Path, Restart, Risk, Stale, Step, What};
use crate::defaults::{LAST_APPLIED, stored};
use crate::schema::{Minor, Schemas, may_be_secret, resources};
use crate::source::Source;
use crate::yaml::{Node, Span, parse};

/// The result for one object.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The identity of the object.
    pub id: Id,
    /// The status of the object.
    pub status: Status,
    /// The old version; `None` if the object is new.
    pub old: Option<Object>,
    /// The new version; `None` if the object is removed.
    pub new: Option<Object>,
    /// The differences.
    pub changes: Vec<Change>,
    /// The reasons why the server would refuse the object.
    pub refusals: Vec<Refusal>,
}

/// The status of an object in a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// Only the new side has the object.
    Added,
    /// Only the old side has the object.
    Removed,
    /// The object differs, or the server would refuse its update.
    Changed,
    /// The server would see no difference.
    Unchanged,
}

/// The effects of applying one side over the other.
#[derive(Clone, Debug, Default)]
pub struct Diff {
    /// All objects, sorted by namespace, kind and name.
    pub outcomes: Vec<Outcome>,
    /// Data and services at risk. [`diff`] finds none: the caller adds them.
    pub risks: Vec<Risk>,
    /// Pods that are replaced or stop.
    pub restarts: Vec<Restart>,
    /// Pods that keep running although their configuration changes.
    pub stale: Vec<Stale>,
    /// Claims that are deleted or no longer used.
    pub claims: Vec<Claims>,
}

impl Outcome {
    /// Replaces the predicted new version by the one that a dry run has returned. The refusals stay.
    #[doc(hidden)]
    pub fn correct(&mut self, answer: &serde_json::Value, minor: Minor) {
        let (Some(old), Some(new)) = (&self.old, &mut self.new) else { return };
        new.stored = stored(answer, &new.api_version, &self.id.kind, minor);
        updates::dropped(&self.id, Some(&old.stored), &mut new.stored, minor);
        self.changes = changes_between(old, new, minor);
        hide_secrets(&self.id, &mut self.changes);
        self.status =
            if self.changes.is_empty() && self.refusals.is_empty() { Status::Unchanged } else { Status::Changed };
    }
}

impl Diff {
    /// Returns the effects of these outcomes on pods and claims.
    #[doc(hidden)]
    pub fn of_outcomes(outcomes: Vec<Outcome>, minor: Minor) -> Diff {
        let restarts: Vec<Restart> = outcomes.iter().flat_map(|one| restarts(one, minor)).collect();
        let stale = stale(&outcomes, &restarts);
        let claims = outcomes.iter().flat_map(claims).collect();
        Diff { outcomes, risks: Vec::new(), restarts, stale, claims }
    }

    /// The number of objects with this status.
    pub fn count(&self, status: Status) -> usize {
        self.outcomes.iter().filter(|outcome| outcome.status == status).count()
    }

    /// True if any object is added, removed or changed.
    pub fn differs(&self) -> bool {
        self.outcomes.iter().any(|outcome| outcome.status != Status::Unchanged)
    }

    /// True if the server would refuse any object.
    pub fn is_refused(&self) -> bool {
        self.outcomes.iter().any(|outcome| !outcome.refusals.is_empty())
    }
}

/// Compares two sides. If a side has an object twice, the last one counts, as when they are applied one by one. Objects
/// that a controller made, such as the pods in the output of `kubectl get all`, are not a part of any manifest.
pub fn diff(old: Vec<Object>, new: Vec<Object>, minor: Minor) -> Diff {
    let mut pairs: BTreeMap<Id, (Option<Object>, Option<Object>)> = BTreeMap::new();
    for object in old {
        let id = object.id.clone();
        pairs.entry(id).or_default().0 = Some(object);
    }
    for object in new {
        let id = object.id.clone();
        pairs.entry(id).or_default().1 = Some(object);
    }
    let schemas = updates::schemas(pairs.values().flat_map(|(old, new)| old.iter().chain(new)), minor);
    pairs.retain(|_, (old, new)| new.is_some() || !old.as_ref().is_some_and(Object::has_controller));
    let mut outcomes: Vec<Outcome> =
        pairs.into_iter().map(|(id, (old, new))| outcome(id, old, new, &schemas, minor)).collect();
    outcomes.sort_by(|a, b| {
        let key = |id: &Id| (id.namespace.clone(), id.kind.clone(), id.name.clone());
        key(&a.id).cmp(&key(&b.id))
    });
    locate(&mut outcomes);
    Diff::of_outcomes(outcomes, minor)
}

/// True for the parts of a Secret that are not secret. kubectl's annotation with the last applied object is secret.
fn is_open(path: &Path) -> bool {
    match path.0.as_slice() {
        [Step::Field(field), Step::Field(map), rest @ ..] if field == "metadata" && map == "annotations" => {
            matches!(rest, [Step::Key(key) | Step::Field(key), ..] if key != LAST_APPLIED)
        }
        [Step::Field(field), ..] => ["apiVersion", "kind", "metadata", "type", "immutable"].contains(&field.as_str()),
        _ => false,
    }
}

/// Sets the places of refused fields in the manifests. This reads each file once more, and only for the first 100
/// refusals.
fn locate(outcomes: &mut [Outcome]) {
    const MOST: usize = 100;
    let refused = outcomes.iter_mut().flat_map(|outcome| {
        let new = outcome.new.as_ref();
        outcome.refusals.iter_mut().filter_map(move |refusal| Some((new?, refusal)))
    });
    let mut files: HashMap<*const Source, Vec<(&Object, &mut Refusal)>> = HashMap::new();
    for (object, refusal) in refused.take(MOST) {
        files.entry(Arc::as_ptr(&object.origin.source)).or_default().push((object, refusal));
    }
    for refused in files.into_values() {
        let Some(source) = refused.first().map(|(object, _)| &object.origin.source) else { continue };
        let stream = parse(source);
        let written = stream.documents.iter().flat_map(resources).filter_map(Result::ok);
        let nodes: HashMap<Span, &Node> = written.map(|resource| (resource.node.span, resource.node)).collect();
        for (object, refusal) in refused {
            let node = object.origin.span.and_then(|span| nodes.get(&span));
            refusal.place = node.map(|node| nearest(node, &refusal.steps().0).place(source));
        }
    }
}

fn outcome(id: Id, mut old: Option<Object>, mut new: Option<Object>, schemas: &Schemas, minor: Minor) -> Outcome {
    let mut changes = Vec::new();
    let mut refusals = Vec::new();
    let status = match (&mut old, &mut new) {
        // Most objects are the same on both sides. The server does change a pod that is applied again: see `label_keys`.
        (Some(old), Some(new)) if id.kind != "Pod" && old.written == new.written && old.stored == new.stored => {
            updates::dropped(&id, None, &mut old.stored, minor);
            updates::dropped(&id, Some(&old.stored), &mut new.stored, minor);
            unified(&mut old.stored, &old.api_version, &id.kind);
            unified(&mut new.stored, &new.api_version, &id.kind);
            Status::Unchanged
        }
        (Some(old), Some(new)) => {
            let mut applied = applied(old, new);
            updates::keep(&id, &old.stored, &mut applied);
            new.stored = stored(&applied, &new.api_version, &id.kind, minor);
            updates::dropped(&id, None, &mut old.stored, minor);
            updates::label_keys(&id, &mut old.stored, minor);
            updates::dropped(&id, Some(&old.stored), &mut new.stored, minor);
            unified(&mut old.stored, &old.api_version, &id.kind);
            changes = changes_between(old, new, minor);
            // A manifest that is written differently can be invalid even if the stored objects are equal.
            if !changes.is_empty() || old.written != new.written {
                refusals = updates::refusals(&id, old, new, &applied, &changes, schemas, minor);
            }
            if changes.is_empty() && refusals.is_empty() { Status::Unchanged } else { Status::Changed }
        }
        (None, Some(new)) => {
            refusals = updates::invalid(&new.written, None, schemas);
            Status::Added
        }
        _ => Status::Removed,
    };
    hide_secrets(&id, &mut changes);
    Outcome { id, status, old, new, changes, refusals }
}

fn changes_between(old: &Object, new: &mut Object, minor: Minor) -> Vec<Change> {
    let id = &old.id;
    unified(&mut new.stored, &new.api_version, &id.kind);
    let mut changes = compare(&old.stored, &new.stored, unified_version(&new.api_version, &id.kind), &id.kind, minor);
    // The notation of quantities matters only to controllers that compare the written form.
    if !matches!(id.kind.as_str(), "StatefulSet" | "DaemonSet") {
        changes.retain(Change::counts);
    }
    changes.retain(|change| change.counts() || change.path.touches("spec.template"));
    changes
}

fn hide_secrets(id: &Id, changes: &mut [Change]) {
    if !changes.is_empty() && may_be_secret(&id.kind) {
        changes.iter_mut().filter(|change| !is_open(&change.path)).for_each(|change| change.what = What::Hidden);
    }
}
