//! The values that a platform runs with, for commands that have no values file.

use std::collections::BTreeMap;

use serde_json::Value;

use super::inventory::values_of;
use super::record::{Progress, Record};
use super::revisions::values_of_revision;
use super::{Error, Result};
use crate::change::{SECTIONS, is_state_file};
use crate::cluster::{Kubectl, ObjectRef, Query};
use crate::manifest::{CARRIED_VALUES, Object};
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::history::{self, Outcome, Revision};
use crate::pipeline::carried;
use crate::plan::{self, Request, Side};

pub(crate) struct LiveValues {
    pub side: Side,
    /// What the user has to know about them.
    pub note: Option<String>,
}

pub(super) fn carried_reference(platform: &str) -> ObjectRef {
    ObjectRef::new("", "ConfigMap", &format!("{platform}-{CARRIED_VALUES}"))
}

/// The topics, users, connectors and schemas that the provisioning Jobs of some manifests want, by section and name.
#[derive(PartialEq)]
pub(super) struct Provisioned(BTreeMap<&'static str, BTreeMap<String, Value>>);

impl Provisioned {
    pub fn of<'v>(objects: impl IntoIterator<Item = &'v Value>) -> Provisioned {
        let files = objects.into_iter().filter_map(|object| object["data"].as_object()).flatten();
        let texts = files.filter(|(name, _)| is_state_file(name)).filter_map(|(_, text)| text.as_str());
        let parts: Vec<Value> = texts.filter_map(|text| text.parse().ok()).collect();
        let entries = |section| parts.iter().filter_map(|part| part[section].as_object().cloned()).flatten().collect();
        Provisioned(SECTIONS.into_iter().map(|section| (section, entries(section))).collect())
    }

    pub fn get(&self, section: &str, name: &str) -> Option<&Value> {
        self.0.get(section)?.get(name)
    }

    pub fn entries(&self, section: &str) -> impl Iterator<Item = (&String, &Value)> {
        self.0.get(section).into_iter().flatten()
    }
}

/// Returns the values of the record, or else those that the applied manifests carry.
pub(crate) fn live_values(
    kubectl: &dyn Kubectl,
    namespace: &str,
    platform: &str,
    request: &Request,
) -> Result<LiveValues> {
    let query = Query::new(Some(namespace), &["configmap"]).label(PLATFORM_LABEL, Some(platform));
    let config_maps = kubectl.list(&query)?.complete()?;
    let carried = super::inventory::carried(&config_maps);
    let name = Record::reference(platform);
    let record =
        kubectl.get(namespace, std::slice::from_ref(&name))?.into_iter().find(|found| ObjectRef::of(found) == name);
    let record = record.map(|record| Record::of(&record, platform)).transpose()?;
    // The manifests of the releases whose records have no digests carried no values.
    let is_current = |record: &Record| record.is_current(carried) && (carried.is_none() || !record.carried.is_empty());
    let record = record.filter(is_current).unwrap_or_default();
    if let Some(side) = record.values.as_ref().and_then(|saved| saved.open()) {
        // The digests do not cover provisioning.
        let is_provisioned = |own: &[Object]| Provisioned::of(values_of(own)) == Provisioned::of(&config_maps);
        let note = match record.unfinished() {
            Some(Progress { folder, .. }) => Some(format!(
                "a plan is unfinished at {folder}; `cpgen history` lists the revision that this plan leads to"
            )),
            None if plan::render(&side, request).is_ok_and(|own| !is_provisioned(own.objects())) => Some(
                "OUTDATED: the cluster has other topics, users, connectors or schemas than the last `cpgen apply`"
                    .to_owned(),
            ),
            None => None,
        };
        return Ok(LiveValues { side, note });
    }
    let unknown = |reason: &str| Error::Stopped(format!("the values of {platform} are not known, because {reason}"));
    let carried = carried.ok_or_else(|| unknown("there is no such platform, or an older cpgen has rendered it"))?;
    let tree = carried::open(carried, &Side::default().tree).map_err(|reason| unknown(&reason))?;
    let note = "INCOMPLETE: `cpgen apply -f` has not applied this platform last, so these values come from its manifests. \
                They lack topics, users, connectors, schemas, teams, queries, `extra` and whatever looks like a password";
    Ok(LiveValues { side: Side { tree, ..Side::default() }, note: Some(note.to_owned()) })
}

pub(crate) fn revision_values(
    kubectl: &dyn Kubectl,
    namespace: &str,
    platform: &str,
    number: u64,
) -> Result<LiveValues> {
    let revisions = history::read(kubectl, namespace, platform)?;
    let revision = numbered(&revisions, number)?;
    let found = "another program applied this revision, and cpgen found it in the cluster; if cpgen had no record of its values, \
                 the topics, users, connectors and schemas are taken from the next revision";
    let note = revision.needs_files.then_some(NEEDS_FILES).or((revision.result == Outcome::Found).then_some(found));
    let note = note.map(str::to_owned);
    Ok(LiveValues { side: side_of(revision)?, note })
}

pub(super) const NEEDS_FILES: &str = "these values alone do not render what was applied, because that run used --templates, --exceptions, \
     or a folder from another version of cpgen";

pub(super) fn numbered(revisions: &[Revision], number: u64) -> Result<&Revision> {
    let known = match (revisions.first(), revisions.last()) {
        (Some(first), Some(last)) => format!("the history has revisions {} to {}", first.number, last.number),
        _ => "the history is empty".to_owned(),
    };
    let found = revisions.iter().find(|revision| revision.number == number);
    found.ok_or_else(|| Error::Usage(format!("there is no revision {number}; {known}")))
}

pub(super) fn side_of(revision: &Revision) -> Result<Side> {
    values_of_revision(revision).and_then(|saved| saved.open()).ok_or_else(|| {
        let number = revision.number;
        Error::Stopped(format!(
            "revision {number} has no values that this cpgen can read; apply the values files of that revision instead"
        ))
    })
}
