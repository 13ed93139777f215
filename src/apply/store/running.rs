//! Finds the values that a platform runs with, from which its next change is planned. It is pure.
//!
//! | source | has | counts if |
//! |---|---|---|
//! | the record | all values | they render what the cluster has, or a plan from them is unfinished |
//! | the record of another version of cpgen | all values | the nodes and the provisioned entries are as they say |
//! | the applied manifests | the values that shape the workloads | always. A StatefulSet that their sync has not reached corrects them |
//!
//! Without any, the values are unknown, and a change that needs stages stops.

use std::collections::BTreeMap;
use std::sync::Arc;

use kube_verdict::diff::Status;
use kube_verdict::source::{Findings, Severity};
use serde_json::Value;

use super::record::Record;
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::{Inventory, Ownership, differences, is_node_set, values_of};
use crate::change::accept::Acceptances;
use crate::change::risks::RiskName;
use crate::change::{SECTIONS, is_state_file, needs_stages};
use crate::check::Checked;
use crate::cluster::ObjectRef;
use crate::manifest::{Object, size_stamp};
use crate::observe::record::written;
use crate::pipeline::carried;
use crate::plan::{self, Request, Side, State, stage_of};

pub const VERSION: &str = env!("CARGO_PKG_VERSION");

#[derive(Clone, Copy, PartialEq)]
pub enum Source {
    Record,
    Manifests,
}

/// Values that the cluster runs with.
pub struct Running {
    pub state: Arc<State>,
    pub source: Source,
    /// When the source was written. It may be empty.
    pub written: String,
    /// True if the cluster has other StatefulSets of nodes than they render, so that any apply restarts these.
    pub has_drifted: bool,
    /// True if an overlay or a person has given the nodes other numbers, versions or disks.
    pub has_other_nodes: bool,
    /// The StatefulSets that the last sync has not reached, and all that this sync should have applied.
    pub unsynced: Option<(Vec<ObjectRef>, Checked)>,
}

/// Where the values may be.
pub struct Sources<'s> {
    pub snapshot: &'s Snapshot,
    pub record: &'s Record,
    pub ownership: &'s Ownership,
    pub rendering: &'s Request<'s>,
}

impl Sources<'_> {
    /// Returns the values that may run, the most likely first, or why they are unknown. `new` has what the manifests leave out.
    pub fn running(&self, new: &Side) -> Result<Vec<Running>, String> {
        let recorded = self.of_record();
        let Some(progress) = self.record.unfinished() else {
            return recorded.map_or_else(|| self.of_manifests(new), Ok).map(|running| vec![running]);
        };
        let mut candidates = match (recorded, self.of_manifests(new)) {
            (Some(recorded), Ok(applied)) if !applied.has_other_nodes => vec![recorded, applied],
            (Some(recorded), _) => vec![recorded],
            (None, applied) => vec![applied?],
        };
        // From the values before it, the unfinished stage runs again. But those are no way back if it has no rollback.
        if !progress.can_roll_back {
            candidates.reverse();
        }
        Ok(candidates)
    }

    fn render(&self, side: Side) -> Result<Arc<State>, String> {
        State::plain(side, self.rendering).map_err(unrenderable)
    }

    fn of_record(&self) -> Option<Running> {
        let Sources { snapshot, record, ownership, .. } = self;
        let running = Running::new(self.render(record.values.as_ref()?.open()?).ok()?, Source::Record, &record.written);
        let objects = running.objects();
        let is_exact = record.unfinished().is_some()
            || Inventory::new(snapshot, ownership, objects).differences(objects).is_empty();
        if is_exact {
            return Some(running);
        }
        // Another version renders other scripts. What else can differ unnoticed, the manifests know better if they carry values.
        let has_same_entries = || Provisioned::of(values_of(running.objects())) == Provisioned::of(&snapshot.objects);
        let is_plausible = record.version != VERSION && (snapshot.carried().is_none() || has_same_entries());
        is_plausible.then(|| self.compared(running)).filter(|running| !running.has_other_nodes)
    }

    fn of_manifests(&self, new: &Side) -> Result<Running, String> {
        let state = self.render(carried_side(self.snapshot, new)?)?;
        let (side, time) = (&state.side, self.snapshot.carried().map_or("", written));
        // An older cpgen has not marked its StatefulSets, and its runner has let a sync skip the stages only for this key.
        let may_have_skipped = Acceptances::new(None, &side.tree).has_key_for(&RiskName::UNSTAGED);
        let unsynced = |own: &Value| {
            let live = self.snapshot.find(&ObjectRef::of(own)).filter(|_| own["kind"] == "StatefulSet")?;
            size_stamp(live).map_or(may_have_skipped, |stamp| Some(stamp) != size_stamp(own)).then_some(live)
        };
        let sets: Vec<&Value> = values_of(state.objects()).filter_map(unsynced).collect();
        if sets.is_empty() {
            return Ok(self.compared(Running::new(state, Source::Manifests, time)));
        }
        let corrected = plan::with_sizes_of(side, &sets, self.rendering).map_err(unrenderable)?;
        let rendered = self.render(corrected).map_err(|_| OTHER_NODES)?;
        let running = self.compared(Running::new(rendered, Source::Manifests, time));
        let unsynced = Some((sets.into_iter().map(ObjectRef::of).collect(), state.checked.clone()));
        if running.has_other_nodes { Err(OTHER_NODES.to_owned()) } else { Ok(Running { unsynced, ..running }) }
    }

    /// Adds how the live nodes differ from the values.
    fn compared(&self, running: Running) -> Running {
        // Jobs expire, so that an absent one says nothing.
        let lasting: Vec<Object> =
            running.objects().iter().filter(|object| stage_of(object).is_none()).cloned().collect();
        let transition = Inventory::new(self.snapshot, self.ownership, &lasting).compare(running.objects(), &lasting);
        let has_other_size = transition.diff.outcomes.iter().any(|outcome| {
            let replicas =
                [&outcome.old, &outcome.new].map(|set| set.as_ref().map(|set| &set.stored["spec"]["replicas"]));
            let is_node = [&outcome.old, &outcome.new].into_iter().flatten().any(|set| is_node_set(&set.stored));
            // kubectl prunes nothing, so ZooKeeper may still run.
            is_node && outcome.status != Status::Removed && (replicas[0] != replicas[1] || !outcome.refusals.is_empty())
        });
        let sets: Vec<ObjectRef> = values_of(&lasting).filter(|set| is_node_set(set)).map(ObjectRef::of).collect();
        Running {
            has_drifted: differences(&transition).iter().any(|name| sets.contains(name)),
            has_other_nodes: has_other_size || needs_stages(&transition.diff),
            ..running
        }
    }
}

pub const OTHER_NODES: &str = "the running nodes differ from the values in the applied manifests";

impl Running {
    fn new(state: Arc<State>, source: Source, written: &str) -> Running {
        let written = written.to_owned();
        Running { state, source, written, has_drifted: false, has_other_nodes: false, unsynced: None }
    }

    pub fn objects(&self) -> &[Object] {
        self.state.objects()
    }
}

/// Returns the values that the applied manifests carry. What these leave out is taken from `new`.
pub fn carried_side(snapshot: &Snapshot, new: &Side) -> Result<Side, String> {
    side_of(
        snapshot.carried().ok_or("the manifests come from an older cpgen, which did not store the values in them")?,
        new,
    )
}

/// Like [`carried_side`], for one such ConfigMap.
pub fn side_of(config_map: &Value, new: &Side) -> Result<Side, String> {
    Ok(Side { tree: carried::open(config_map, &new.tree)?, files: Arc::clone(&new.files) })
}

/// Says why the carried values are no start, if they render with these errors.
fn unrenderable(findings: Findings) -> String {
    let errors = findings.into_iter().filter(|finding| finding.severity == Severity::Error);
    let reason = errors.map(|finding| finding.sentence).next().unwrap_or_default();
    format!(
        "the values in the applied manifests conflict with the new topics, users, connectors or schemas ({reason}); if the \
         rest of the change needs stages, apply it first, and these sections afterwards"
    )
}

/// The topics, users, connectors and schemas that the provisioning Jobs of some manifests want, by section and name.
#[derive(PartialEq)]
pub struct Provisioned(BTreeMap<&'static str, BTreeMap<String, Value>>);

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
