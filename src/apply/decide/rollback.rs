//! `cpgen rollback`: a plan to the values of an earlier revision.
//!
//! 1. Choose the revision. Without a number, that is the latest one that has run, other than the one that runs. An unfinished
//!    rollback keeps its choice, so that the same command continues it.
//! 2. Refuse if a later revision has passed a point of no return, or if another program has since.
//! 3. Object if users get revoked access back. The plan itself names the topics that it deletes.
//! 4. Go on as `cpgen apply -f` does with these values.

use kube_verdict::pod::items;
use serde_json::Value;

use super::inventory::values_of;
use super::live::{NEEDS_FILES, Provisioned, carried_reference, numbered, side_of};
use super::revisions::points_between;
use super::risks::Objection;
use super::session::Session;
use super::{Error, Result, listed, requirements};
use crate::change::plain;
use crate::change::risks::REVIVED_USER;
use crate::observe::history::{self, Revision};
use crate::pipeline::carried;
use crate::plan::{self, Side};

impl Session<'_> {
    /// `has_files` is true if the command line has templates or exceptions.
    pub(super) fn roll_back_to(&mut self, number: Option<u64>, has_files: bool) -> Result<()> {
        let revisions = history::read(self.kubectl, self.namespace, self.platform)?;
        let carried = self.kubectl.get(self.namespace, &[carried_reference(self.platform)])?.pop();
        let is_overtaken = !self.record.is_current(carried.as_ref());
        let target = match number {
            Some(number) => numbered(&revisions, number)?,
            None => previous(&revisions, is_overtaken, self.record.unfinished().is_some())?,
        };
        let side = side_of(target)?;
        if target.needs_files && !has_files {
            return Err(Error::Usage(format!("revision {}: {NEEDS_FILES}; pass the same flags", target.number)));
        }
        let later = revisions.iter().filter(|later| later.number > target.number);
        let mut passed: Vec<String> = later
            .flat_map(|later| later.passed.iter().map(move |name| format!("`{name}` in revision {}", later.number)))
            .collect();
        if let Some(tree) = carried.filter(|_| is_overtaken).and_then(|map| carried::open(&map, &side.tree).ok()) {
            let names = points_between(&side, &Side { tree, files: side.files.clone() }, self.request);
            passed.extend(names.iter().map(|name| format!("`{name}` in the values that another program has applied")));
        }
        if !passed.is_empty() {
            return Err(Error::Stopped(format!(
                "revision {0} is before a point of no return: {1}. To undo other changes, edit what `cpgen show values --live` \
                 prints, and apply it",
                target.number,
                listed(&passed)
            )));
        }
        self.console.say(format!("rolling back to revision {}", target.number));
        self.rollback_to = Some(target.number);
        let checked = plan::render(&side, self.request)?;
        let objects = checked.objects();
        self.check_cluster(objects)?;
        requirements::check(self.kubectl, self.namespace, objects, &mut self.console)?;
        let observation = self.survey(objects)?;
        self.console
            .object(revived_users(&Provisioned::of(&observation.objects), &Provisioned::of(values_of(objects))));
        self.bring_to(&side, objects, &observation)
    }
}

/// `is_overtaken` is true if another program has applied other values since the latest revision.
fn previous(revisions: &[Revision], is_overtaken: bool, has_unfinished_plan: bool) -> Result<&Revision> {
    let nothing =
        || Error::Stopped("there is no earlier revision to roll back to; apply the earlier values".to_owned());
    let latest = revisions.last().ok_or_else(nothing)?;
    if let Some(number) = latest.rollback_to.filter(|_| !is_overtaken && (!latest.is_reached() || has_unfinished_plan))
    {
        // The history may have dropped that revision, and this one has the same values.
        return Ok(numbered(revisions, number).unwrap_or(latest));
    }
    let is_earlier = |revision: &&Revision| revision.is_reached() && (is_overtaken || revision.digest != latest.digest);
    revisions.iter().rfind(is_earlier).ok_or_else(nothing)
}

fn is_present(entry: &Value) -> bool {
    entry["absent"] != true
}

fn revived_users(running: &Provisioned, target: &Provisioned) -> Option<Objection> {
    let lacks_acl = |wanted: &Value, granted: &Value, permission: &str| {
        let mut acls = items(wanted, "acls").filter(|acl| acl["permission"] == permission);
        acls.any(|acl| !items(granted, "acls").any(|other| other == acl))
    };
    let is_revived = |(name, user): &(&String, &Value)| {
        let Some(now) = running.get("users", name).filter(|now| is_present(now)) else { return true };
        lacks_acl(user, now, "allow")
            || lacks_acl(now, user, "deny")
            || user["scram"].is_object() && user["scram"] != now["scram"]
    };
    let users = target.entries("users").filter(|(_, user)| is_present(user)).filter(is_revived);
    let names: Vec<&str> = users.map(|(name, _)| plain(name)).collect();
    let text = format!(
        "the rollback restores logins or ACLs that newer values have revoked, for these users: {}",
        listed(&names)
    );
    (!names.is_empty()).then(|| Objection::new(REVIVED_USER, text))
}
