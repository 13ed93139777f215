//! Writes the history of a platform while a run follows its route.
//!
//! - Before its first change, a run adds a revision for the end of its route, unless the latest one has the same manifests.
//! - If it starts from values that the history lacks, it first adds those as `found`, so that a rollback can return to them.
//!   If a part of them is unknown, that revision has no values.
//! - A point of no return is passed only after it has been written.
//! - No other failure of the history stops a run, because the run may be a repair.

use kube_verdict::verdict::Exceptions;
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::packing::{MOST_PACKED, unpack};
use super::parts::Parts;
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::change::keys::{KeyEdit, key_edits};
use crate::change::risks::unplannable;
use crate::manifest::{Object, is_carried_values};
use crate::observe::history::{self, Outcome, Revision};
use crate::parallel;
use crate::passwords::scrub;
use crate::plan::format::Rollback;
use crate::plan::{self, Request, Saved, Side};

const MOST_REVISIONS: usize = 10;
const MOST_CHANGES: usize = 50;

pub fn digest(objects: &[Object]) -> String {
    let mut hash = Sha256::new();
    let compared = objects.iter().map(|object| &object.value).filter(|object| !is_carried_values(object));
    let mut texts: Vec<Vec<u8>> = parallel::map(compared, |object| serde_json::to_vec(object).unwrap_or_default());
    // A folder and a render have their objects in different orders.
    texts.sort();
    texts.iter().for_each(|text| hash.update(text));
    format!("{:.16x}", hash.finalize())
}

/// Reads the values of a revision if they are in parts. If one of these is lost, it has none.
pub fn load(revision: &mut Revision, parts: &Parts) -> Result<()> {
    if let Some(spread) = &revision.spread {
        revision.values = parts.read_packed(spread)?.unwrap_or_default();
    }
    Ok(())
}

pub const NEEDS_FILES: &str = "these values alone do not render what was applied, because that run used --templates, --exceptions, \
     or a folder from another version of cpgen";

pub const MAY_BE_MIXED: &str = "an older cpgen found this revision in the cluster, and may have taken its topics, users, connectors \
     and schemas from the next revision";

pub fn numbered(revisions: &[Revision], number: u64) -> Result<&Revision> {
    let known = match (revisions.first(), revisions.last()) {
        (Some(first), Some(last)) => format!("the history has revisions {} to {}", first.number, last.number),
        _ => "the history is empty".to_owned(),
    };
    let found = revisions.iter().find(|revision| revision.number == number);
    found.ok_or_else(|| Error::Usage(format!("there is no revision {number}; {known}")))
}

pub fn side_of(revision: &Revision) -> Result<Side> {
    if revision.is_confirmed == Some(false) {
        return Err(Error::Stopped(format!(
            "another program applied revision {}, and its manifests did not carry all values, such as the topics and users; apply \
             the values files of that revision instead, or name another revision of `cpgen history`",
            revision.number
        )));
    }
    unpack(&revision.values).and_then(|saved: Saved| saved.open()).ok_or_else(|| {
        let number = revision.number;
        Error::Stopped(format!(
            "revision {number} has no values that this cpgen can read; apply the values files of that revision instead"
        ))
    })
}

/// Returns the points of no return between two values. `None` if no plan leads from one to the other.
pub fn points_between(old: &Side, new: &Side, request: &Request) -> Option<Vec<String>> {
    // The change has happened, whatever its risks were.
    let accepted = &Vec::from_iter(unplannable().map(str::to_owned));
    let stages = plan::change(old, new, &Request { accepted, ..*request }).ok()?.plan.stages;
    let is_final = |stage: &&plan::format::Stage| matches!(stage.rollback, Rollback::None { .. });
    Some(stages.iter().filter(is_final).map(|stage| stage.name().to_owned()).collect())
}

fn changes(old: &Side, new: &Side) -> Vec<String> {
    let line = |edit| match edit {
        KeyEdit::Added(key, Some(value)) => format!("+{key}: {value}"),
        KeyEdit::Added(key, None) => format!("+{key}"),
        KeyEdit::Removed(key) => format!("-{key}"),
        KeyEdit::Changed(key, Some((old, new))) => format!("{key}: {old} -> {new}"),
        KeyEdit::Changed(key, None) => key,
    };
    let mut changes: Vec<String> = key_edits(&old.tree, &new.tree, &[]).into_iter().map(line).collect();
    let is_edited = |key: &String, text: &str| old.files.get(key).is_some_and(|before| before.text != text);
    changes
        .extend(new.files.iter().filter(|(key, file)| is_edited(key, &file.text)).map(|(_, file)| file.name.clone()));
    if changes.len() > MOST_CHANGES {
        let more = changes.split_off(MOST_CHANGES).len();
        changes.push(format!("{more} more keys"));
    }
    if changes.is_empty() { vec!["the same values, rendered otherwise".to_owned()] } else { changes }
}

/// Manifests, and their values if these are known.
pub type Rendered<'r> = (&'r [Object], Option<&'r Saved>);

/// Where a route starts and ends.
pub struct Span<'r> {
    /// `None` in the middle of a plan.
    pub start: Option<Rendered<'r>>,
    /// True if the values at the start have never run as a whole.
    pub has_mixed_start: bool,
    pub end: Rendered<'r>,
    /// The revision whose values `cpgen rollback` has taken.
    pub rollback_to: Option<u64>,
}

pub struct History<'a> {
    session: &'a Session<'a>,
    /// `None` for a route that changes no manifest.
    span: Option<Span<'a>>,
    /// The revision that this run leads to, once it has changed something.
    revision: Option<Revision>,
}

impl<'a> History<'a> {
    pub fn new(session: &'a Session<'a>, span: Option<Span<'a>>) -> History<'a> {
        History { session, span, revision: None }
    }

    /// Notes that a stage begins, and passes these points of no return.
    pub fn begin(&mut self, is_installation: bool, passed: &[String]) -> Result<()> {
        self.session.hold()?;
        match self.extend(is_installation, passed).map_err(|error| error.line()) {
            Ok(()) => {}
            Err(error) if passed.is_empty() => {
                self.session.console.say(format!("note: the history lacks this run: {error}"))
            }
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

    fn extend(&mut self, is_installation: bool, passed: &[String]) -> Result<()> {
        let (Some(span), cluster) = (&self.span, &self.session.cluster) else { return Ok(()) };
        let mut stored = None;
        if self.revision.is_none() {
            let revisions = history::read(cluster.kubectl, &cluster.namespace, &cluster.platform)?;
            stored = revisions.last().cloned();
            self.revision = Some(self.next_revision(revisions, span, is_installation)?);
        } else if passed.is_empty() {
            return Ok(());
        }
        let Some(mut revision) = self.revision.clone() else { return Ok(()) };
        let new: Vec<String> = passed.iter().filter(|name| !revision.passed.contains(name)).cloned().collect();
        revision.passed.extend(new);
        if stored.as_ref() != Some(&revision) {
            self.store(&revision)?;
        }
        self.revision = Some(revision);
        Ok(())
    }

    /// Notes why the run has stopped, for `cpgen status`.
    pub fn stop(&mut self, error: &Error) {
        const MOST_CHARACTERS: usize = 1000;
        if let Some(revision) = &mut self.revision {
            revision.reason = scrub(&error.line()).chars().take(MOST_CHARACTERS).collect();
        }
        self.end(Outcome::Stopped);
    }

    pub fn end(&mut self, result: Outcome) {
        if let Some(revision) = self.revision.take().filter(|revision| !revision.is_reached()) {
            self.try_to_store(&Revision { result, ..revision });
        }
    }

    fn next_revision(&self, mut revisions: Vec<Revision>, span: &Span, is_installation: bool) -> Result<Revision> {
        let cluster = &self.session.cluster;
        if revisions.iter().any(|revision| revision.spread.is_some()) {
            self.session.parts.note_use();
        }
        let (objects, values) = span.end;
        let digest = digest(objects);
        if let Some(found) = self.found_revision(revisions.last(), span, &digest)? {
            self.try_to_store(&found);
            revisions.push(found);
        }
        if let Some(latest) = revisions.last().filter(|latest| latest.digest == digest) {
            let result = if latest.is_reached() { latest.result } else { Outcome::Unfinished };
            // cpgen 0.3 has dropped large values, and somebody may have deleted a part.
            let lacking = if self.values(Some(latest))?.is_none() { values } else { None };
            return self.with_values(Revision { result, reason: String::new(), ..latest.clone() }, lacking);
        }
        let mut next = self.revision_after(revisions.last(), values, digest)?;
        if is_installation {
            next.changes = vec!["installed".to_owned()];
        }
        next.rollback_to = span.rollback_to;
        let too_many = &revisions[..(revisions.len() + 1).saturating_sub(MOST_REVISIONS)];
        let seen: Vec<Value> = too_many.iter().map(|old| old.as_seen(&cluster.platform, &cluster.namespace)).collect();
        self.session.writer().discard(&Vec::from_iter(&seen))?;
        Ok(next)
    }

    fn values(&self, revision: Option<&Revision>) -> Result<Option<Saved>> {
        match revision {
            Some(Revision { spread: Some(spread), .. }) => self.session.parts.read(spread),
            _ => Ok(revision.and_then(|revision| unpack(&revision.values))),
        }
    }

    /// Gives a revision these values. If they are too large for it, it writes their parts.
    fn with_values(&self, revision: Revision, values: Option<&Saved>) -> Result<Revision> {
        let (Some(values), parts) = (values, &self.session.parts) else { return Ok(revision) };
        let packed = parts.packed(values);
        let spread = (packed.len() > MOST_PACKED).then(|| parts.write(values, self.session.writer())).transpose()?;
        Ok(Revision { values: packed, spread, ..revision })
    }

    /// Returns the start of a route as a revision, unless the history has it. `end` is the digest of its end.
    fn found_revision(&self, latest: Option<&Revision>, span: &Span, end: &str) -> Result<Option<Revision>> {
        let Some((objects, Some(start))) = span.start.filter(|(objects, _)| !objects.is_empty()) else {
            return Ok(None);
        };
        let (digest, before) = (|| digest(objects), self.values(latest)?);
        let is_known = match latest {
            Some(latest) if span.has_mixed_start => !latest.is_reached() || latest.is_confirmed == Some(false),
            Some(latest) => !latest.is_reached() || before.as_ref() == Some(start) || latest.digest == digest(),
            None => digest() == end,
        };
        if is_known {
            return Ok(None);
        }
        let sides = before.and_then(|before| before.open()).zip(start.open());
        let passed = sides.map(|(old, new)| points_between(&old, &new, self.session.rendering));
        let found = match span.has_mixed_start {
            true => self.revision_after(latest, None, String::new())?,
            false => self.revision_after(latest, Some(start), digest())?,
        };
        Ok(Some(Revision {
            is_confirmed: Some(!span.has_mixed_start),
            result: Outcome::Found,
            may_have_passed: passed == Some(None),
            passed: passed.flatten().unwrap_or_default(),
            ..found
        }))
    }

    /// `manifests` is the digest of what these values have rendered.
    fn revision_after(&self, latest: Option<&Revision>, values: Option<&Saved>, manifests: String) -> Result<Revision> {
        let new = values.and_then(Saved::open);
        let changes = match (self.values(latest)?.and_then(|old| old.open()), &new) {
            (Some(old), Some(new)) => changes(&old, new),
            (None, Some(_)) => vec!["the values before are not known".to_owned()],
            (_, None) => vec!["rendered manifests without values".to_owned()],
        };
        let plain = Request {
            templates: &Default::default(),
            exceptions: &Exceptions::new(env!("CARGO_PKG_NAME")),
            ..*self.session.rendering
        };
        let renders_alone =
            |side: Side| plan::State::plain(side, &plain).is_ok_and(|state| digest(state.objects()) == manifests);
        let revision = Revision {
            number: latest.map_or(1, |latest| latest.number + 1),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            changes,
            needs_files: new.is_some_and(|side| !renders_alone(side)),
            digest: manifests,
            ..Revision::default()
        };
        self.with_values(revision, values)
    }

    fn store(&self, revision: &Revision) -> Result<()> {
        self.session.writer().store(&[&revision.config_map(&self.session.cluster.platform)])
    }

    /// Stores a revision that the run can do without.
    fn try_to_store(&self, revision: &Revision) {
        if let Ok(Err(error)) = self.session.hold().map(|()| self.store(revision)) {
            self.session.console.say(format!(
                "note: revision {} is not in the history: {}",
                revision.number,
                error.line()
            ));
        }
    }
}
