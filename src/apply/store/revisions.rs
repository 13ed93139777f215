//! Writes the history of a platform while a run travels its route.
//!
//! - Before its first change, a run adds a revision for the end of its route, unless the latest one has the same manifests.
//! - If it starts from values that the history lacks, it first adds those as `found`, so that a rollback can return to them.
//! - A point of no return is passed only after it has been written.
//! - No other failure of the history stops a run, because the run may be a repair.

use std::collections::BTreeSet;

use kube_verdict::verdict::Exceptions;
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::inventory::values_of;
use super::packing::{MOST_PACKED, pack, unpack};
use super::route::{Leg, Route};
use super::session::Session;
use super::{Error, Result};
use crate::cluster::{self, ApplyMode, Cascade, ObjectRef};
use crate::manifest::{Object, is_carried_values};
use crate::model::resolved::looks_secret;
use crate::observe::history::{self, Outcome, Revision};
use crate::plan::format::Rollback;
use crate::plan::{self, Request, Saved, Side};

const MOST_REVISIONS: usize = 10;
const MOST_CHANGES: usize = 50;

pub fn digest(objects: &[Object]) -> String {
    let mut hash = Sha256::new();
    let mut texts: Vec<String> =
        values_of(objects).filter(|object| !is_carried_values(object)).map(Value::to_string).collect();
    // A folder and a render have their objects in different orders.
    texts.sort();
    texts.iter().for_each(|text| hash.update(text));
    format!("{:.16x}", hash.finalize())
}

pub fn values_of_revision(revision: &Revision) -> Option<Saved> {
    unpack(&revision.values)
}

/// Returns the points of no return between two values.
pub fn points_between(old: &Side, new: &Side, request: &Request) -> Vec<String> {
    let stages = plan::change(old, new, request).map(|written| written.plan.stages).unwrap_or_default();
    let is_final = |stage: &&plan::format::Stage| matches!(stage.rollback, Rollback::None { .. });
    stages.iter().filter(is_final).map(|stage| stage.name().to_owned()).collect()
}

/// Adds a line for each key that differs.
fn compare(path: &str, old: &Value, new: &Value, changes: &mut Vec<String>) {
    let shown = |value: &Value| {
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let is_short = !value.is_object() && !value.is_array() && text.len() <= 30;
        Some(text).filter(|text| is_short && !looks_secret(path, text))
    };
    match (old, new) {
        _ if old == new => {}
        (Value::Object(old), Value::Object(new)) => {
            for key in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
                let [old, new] = [old, new].map(|map| map.get(key).unwrap_or(&Value::Null));
                compare(&if path.is_empty() { key.clone() } else { format!("{path}.{key}") }, old, new, changes);
            }
        }
        (Value::Null, _) => {
            changes.push(format!("+{path}{}", shown(new).map(|new| format!(": {new}")).unwrap_or_default()))
        }
        (_, Value::Null) => changes.push(format!("-{path}")),
        _ => changes.push(match shown(old).zip(shown(new)) {
            Some((old, new)) => format!("{path}: {old} -> {new}"),
            None => path.to_owned(),
        }),
    }
}

fn changes(old: &Side, new: &Side) -> Vec<String> {
    let mut changes = Vec::new();
    compare("", &old.tree.to_json(), &new.tree.to_json(), &mut changes);
    let is_edited = |key: &String, text: &str| old.files.get(key).is_some_and(|before| before.text != text);
    changes
        .extend(new.files.iter().filter(|(key, file)| is_edited(key, &file.text)).map(|(_, file)| file.name.clone()));
    if changes.len() > MOST_CHANGES {
        let more = changes.split_off(MOST_CHANGES).len();
        changes.push(format!("{more} more keys"));
    }
    if changes.is_empty() { vec!["the same values, rendered otherwise".to_owned()] } else { changes }
}

impl Session<'_> {
    /// Notes that a leg of `route` begins, and passes these points of no return.
    pub(super) fn begin_revision(&mut self, route: &Route, is_installation: bool, passed: &[String]) -> Result<()> {
        self.hold()?;
        match self.extend_history(route, is_installation, passed) {
            Ok(()) => {}
            Err(error) if passed.is_empty() => self.console.say(format!("note: the history lacks this run: {error}")),
            Err(error) => {
                return Err(Error::Stopped(format!(
                    "stopped before the point of no return `{}`, because cpgen cannot record it in the history, and a later \
                     rollback needs that record: {error}",
                    passed.join(", ")
                )));
            }
        }
        Ok(())
    }

    fn extend_history(&mut self, route: &Route, is_installation: bool, passed: &[String]) -> cluster::Result<()> {
        match self.revision {
            Some(_) if passed.is_empty() => return Ok(()),
            Some(_) => {}
            None => self.revision = self.next_revision(route, is_installation)?,
        }
        let Some(mut revision) = self.revision.clone() else { return Ok(()) };
        let new: Vec<String> = passed.iter().filter(|name| !revision.passed.contains(name)).cloned().collect();
        revision.passed.extend(new);
        self.store_revision(&revision)?;
        self.revision = Some(revision);
        Ok(())
    }

    pub(super) fn end_revision(&mut self, result: Outcome) {
        if let Some(revision) = self.revision.take().filter(|revision| !revision.is_reached()) {
            self.write_revision(&Revision { result, ..revision });
        }
    }

    fn next_revision(&self, route: &Route, is_installation: bool) -> cluster::Result<Option<Revision>> {
        let (Some(first), Some(last)) = (route.legs.first(), route.legs.last()) else { return Ok(None) };
        let mut revisions = history::read(self.kubectl, self.namespace, self.platform)?;
        if let Some(found) = self.found_revision(revisions.last(), first, last) {
            self.write_revision(&found);
            revisions.push(found);
        }
        let digest = digest(last.wanted());
        if let Some(latest) = revisions.last().filter(|latest| latest.digest == digest) {
            let result = if latest.is_reached() { latest.result } else { Outcome::Unfinished };
            return Ok(Some(Revision { result, ..latest.clone() }));
        }
        let mut next = self.revision_after(revisions.last(), last.values[1], last.wanted());
        if is_installation {
            next.changes = vec!["installed".to_owned()];
        }
        next.rollback_to = self.rollback_to;
        let too_many = &revisions[..(revisions.len() + 1).saturating_sub(MOST_REVISIONS)];
        let names: Vec<ObjectRef> = too_many.iter().map(|old| old.reference(self.platform)).collect();
        self.kubectl.delete(self.namespace, &names, Cascade::Background)?;
        Ok(Some(next))
    }

    /// Returns the start of a route as a revision, unless the history has it or it is the middle of a plan.
    fn found_revision(&self, latest: Option<&Revision>, first: &Leg, last: &Leg) -> Option<Revision> {
        let start =
            first.values[0].filter(|_| !first.has_begun && !first.is_rollback && !first.previous().is_empty())?;
        let start_digest = digest(first.previous());
        let is_known = match latest {
            Some(latest) => {
                !latest.is_reached()
                    || latest.digest == start_digest
                    || values_of_revision(latest).as_ref() == Some(start)
            }
            None => start_digest == digest(last.wanted()),
        };
        if is_known {
            return None;
        }
        let sides = latest.and_then(|latest| values_of_revision(latest)?.open()).zip(start.open());
        let passed = sides.map(|(old, new)| points_between(&old, &new, self.request)).unwrap_or_default();
        Some(Revision { result: Outcome::Found, passed, ..self.revision_after(latest, Some(start), first.previous()) })
    }

    fn revision_after(&self, latest: Option<&Revision>, values: Option<&Saved>, objects: &[Object]) -> Revision {
        let (old, new) = (latest.and_then(|latest| values_of_revision(latest)?.open()), values.and_then(Saved::open));
        let plain = Request {
            templates: &Default::default(),
            exceptions: &Exceptions::new(env!("CARGO_PKG_NAME")),
            ..*self.request
        };
        let renders_alone =
            |side: &Side| plan::render(side, &plain).is_ok_and(|own| digest(own.objects()) == digest(objects));
        Revision {
            number: latest.map_or(1, |latest| latest.number + 1),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            changes: match (&old, &new) {
                (Some(old), Some(new)) => changes(old, new),
                (None, Some(_)) => vec!["the values before are not known".to_owned()],
                (_, None) => vec!["rendered manifests without values".to_owned()],
            },
            digest: digest(objects),
            needs_files: new.is_some_and(|side| !renders_alone(&side)),
            values: values.map(pack).filter(|packed| packed.len() <= MOST_PACKED).unwrap_or_default(),
            ..Revision::default()
        }
    }

    fn store_revision(&self, revision: &Revision) -> cluster::Result<()> {
        self.kubectl.apply(self.namespace, &[&revision.config_map(self.platform)], &ApplyMode::bookkeeping())
    }

    /// Stores a revision that the run can do without.
    fn write_revision(&self, revision: &Revision) {
        if let Ok(Err(error)) = self.hold().map(|()| self.store_revision(revision)) {
            self.console.say(format!("note: revision {} is not in the history: {error}", revision.number));
        }
    }
}
