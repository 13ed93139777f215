//! What `cpgen apply` remembers in the cluster: the ConfigMap `NAME-apply`.
//!
//! All versions of cpgen read format 1. Each ignores the fields that it does not know, so a new field needs a default.
//! Format 2 is only for a record that would not fit. It names the [`Parts`] that have its values.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::packing::{MOST_PACKED, pack, unpack};
use super::parts::Parts;
use crate::apply::writer::Writer;
use crate::apply::{Error, Result};
use crate::cluster::ObjectRef;
use crate::manifest::json::text;
use crate::observe::record::{LABEL, Spread, name, written};
use crate::plan::Saved;

const FORMAT: &str = "1";
const SPREAD_FORMAT: &str = "2";

/// Format 2.
#[derive(Deserialize, Serialize)]
struct SpreadRecord {
    /// It has no values.
    record: Record,
    /// The running values, and those at the start and at the end of the plan.
    values: [Option<Spread>; 3],
}

#[derive(Clone, Default, PartialEq, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Record {
    /// The objects that may be pruned.
    pub objects: BTreeSet<ObjectRef>,
    /// The values that all pods have last run with. `None` if they are not known.
    pub values: Option<Saved>,
    /// The last plan.
    pub progress: Option<Progress>,
    /// The [`digest`]s that the carried values can have, unless another program has applied other values since.
    pub carried: BTreeSet<String>,
    /// True if an abandoned plan may have left moves, throttles or cordons.
    pub has_leftover_moves: bool,
    /// The version of cpgen that has last changed the platform. Versions up to 0.3 leave it empty.
    pub version: String,
    /// The StatefulSets that the unfinished stage deletes and creates again, with what others have added to them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub recreated: Vec<Value>,
    /// The disks of an unfinished replacement. Their PVCs may still differ from their templates.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub edited_disks: BTreeSet<EditedDisk>,
    /// The values of this record, if another program has applied others since.
    #[serde(skip)]
    pub overtaken_values: Option<Saved>,
    /// When it was written, by the clock of the API server.
    #[serde(skip)]
    pub written: String,
    /// True if a part of its values is missing or broken.
    #[serde(skip)]
    pub has_lost_values: bool,
}

#[derive(Clone, Default, PartialEq, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Progress {
    /// The id of the plan.
    pub plan: String,
    /// The values at its start and at its end, from which it can be made again.
    pub origin: Option<Saved>,
    pub target: Option<Saved>,
    /// True if the origin has the topics, users, connectors and schemas of the target, and not those that ran.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_mixed_origin: bool,
    /// The risks that it was made with. Its Jobs can depend on them.
    pub accepted: Vec<String>,
    /// True if an older cpgen began it with a stage that cancels moves. Older versions need the field.
    pub cleans_up: bool,
    /// The stage that it has reached.
    pub folder: String,
    pub state: State,
    /// True if it may have left moves, throttles or cordons.
    pub has_moved: bool,
    /// True if that stage has a rollback.
    pub can_roll_back: bool,
    /// The point of no return that follows a complete stage.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub awaited_acceptance: String,
    /// The command that continues it. Older versions leave it empty.
    pub command: String,
    /// True if that command takes `--rollback`. Versions up to 0.3 leave it out.
    pub has_undo: Option<bool>,
}

/// A claim template, and in what an edit has changed it.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub struct EditedDisk {
    pub stateful_set: String,
    pub disk: String,
    pub has_other_class: bool,
    /// The earlier size, if the edit has lowered it.
    pub shrinks_from: Option<String>,
}

#[derive(Clone, Copy, Default, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum State {
    /// The stage has passed its checks, and may have changed the cluster.
    Running,
    Complete,
    /// The stage is being rolled back, and this many edges of the way are complete.
    RollingBack(usize),
    /// The plan is at its end, or back at its start.
    #[default]
    Ended,
}

/// Returns a checksum of the ConfigMap with the carried values, or of its absence.
pub fn digest(carried: Option<&Value>) -> String {
    format!("{:.16x}", Sha256::digest(carried.map_or("", |map| text(map, "/data/values.yaml"))))
}

impl Record {
    pub fn reference(platform: &str) -> ObjectRef {
        ObjectRef::new("", "ConfigMap", &name(platform))
    }

    pub fn read(config_map: &Value, platform: &str, parts: &Parts) -> Result<Record> {
        let name = name(platform);
        if config_map["metadata"]["labels"][LABEL] != platform {
            return Err(Error::Stopped(format!(
                "ConfigMap {name} is not from cpgen, which needs this name for its record"
            )));
        }
        let packed = text(config_map, "/binaryData/record");
        let stored = match text(config_map, "/data/format") {
            FORMAT => unpack(packed).map(|record| SpreadRecord { record, values: Default::default() }),
            SPREAD_FORMAT => unpack(packed),
            _ => return Err(Error::Stopped(format!("a newer cpgen has written ConfigMap {name}; use that version"))),
        };
        let SpreadRecord { mut record, values } = stored.ok_or_else(|| {
            Error::Stopped(format!("ConfigMap {name} is broken; delete it, and run the same command"))
        })?;
        let mut has_lost_values = false;
        for (slot, spread) in record.slots().zip(values) {
            if let Some(spread) = spread {
                *slot = parts.read(&spread)?;
                has_lost_values |= slot.is_none();
            }
        }
        if let Some(progress) = &mut record.progress {
            progress.has_undo.get_or_insert(progress.command.starts_with("cpgen apply "));
        }
        Ok(Record { written: written(config_map).to_owned(), has_lost_values, ..record })
    }

    /// Returns the values that the ConfigMap of a record names. `None` if this version of cpgen cannot tell.
    pub fn spreads(config_map: &Value) -> Option<Vec<Spread>> {
        match text(config_map, "/data/format") {
            FORMAT => Some(Vec::new()),
            SPREAD_FORMAT => {
                let stored: SpreadRecord = unpack(text(config_map, "/binaryData/record"))?;
                Some(stored.values.into_iter().flatten().collect())
            }
            _ => None,
        }
    }

    /// Iterates over the places for values, in the order of [`SpreadRecord::values`].
    fn slots(&mut self) -> impl Iterator<Item = &mut Option<Saved>> {
        let of_plan = self.progress.iter_mut().flat_map(|progress| [&mut progress.origin, &mut progress.target]);
        [&mut self.values].into_iter().chain(of_plan)
    }

    /// Returns the format and the packed record. If that does not fit, it first writes the values to parts.
    fn packed(&self, parts: &Parts, writer: Writer) -> Result<(&'static str, String)> {
        let mut record = self.clone();
        let slots: Vec<Option<Saved>> = record.slots().map(Option::take).collect();
        let sum = |size: &dyn Fn(&Saved) -> usize| slots.iter().flatten().map(size).sum::<usize>();
        let may_fit = sum(&Saved::bytes) <= MOST_PACKED || sum(&|values| parts.packed(values).len()) <= MOST_PACKED;
        if let Some(whole) = may_fit.then(|| pack(self)).filter(|whole| whole.len() <= MOST_PACKED) {
            return Ok((FORMAT, whole));
        }
        let mut values: [Option<Spread>; 3] = Default::default();
        for (spread, slot) in values.iter_mut().zip(slots) {
            *spread = slot.map(|saved| parts.write(&saved, writer)).transpose()?;
        }
        Ok((SPREAD_FORMAT, pack(&SpreadRecord { record, values })))
    }

    /// Returns the ConfigMap, once the cluster has all parts that it names.
    pub fn config_map(&self, platform: &str, parts: &Parts, writer: Writer) -> Result<Value> {
        let (format, packed) = self.packed(parts, writer)?;
        let stage = self.unfinished().map_or("", |progress| &progress.folder);
        let resume = self.unfinished().map(Progress::resume).unwrap_or_default();
        let rolls_back = self.unfinished().filter(|progress| matches!(progress.state, State::RollingBack(_)));
        let forward = rolls_back.map_or("", |progress| &progress.command);
        let awaits = self.unfinished().map_or("", |progress| &progress.awaited_acceptance);
        Ok(json!({
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": { "name": name(platform), "labels": { LABEL: platform } },
            "data": { "format": format, "stage": stage, "resume": resume, "forward": forward, "awaits": awaits },
            "binaryData": { "record": packed },
        }))
    }

    /// Returns the progress of a plan that has been begun and has not ended.
    pub fn unfinished(&self) -> Option<&Progress> {
        self.progress.as_ref().filter(|progress| progress.state != State::Ended)
    }

    /// False if another program has applied other values since this record was written.
    pub fn is_current(&self, carried: Option<&Value>) -> bool {
        // The manifests of the releases whose records have no digests carried no values.
        self.carried.contains(&digest(carried)) || self.carried.is_empty() && carried.is_none()
    }

    /// Forgets the last plan. Its moves remain to be cancelled.
    pub fn abandon(&mut self) {
        self.has_leftover_moves |= self.unfinished().is_some_and(|progress| progress.has_moved);
        self.progress = None;
    }
}

impl Progress {
    /// Returns the command that undoes the plan. Only `cpgen apply` has a flag for that.
    pub fn undo(&self) -> Option<String> {
        (self.has_undo == Some(true)).then(|| format!("{} --rollback", self.command))
    }

    /// Returns the command that goes on in the direction that the plan has taken. Empty if it is not known.
    fn resume(&self) -> String {
        match self.state {
            State::RollingBack(_) => self.undo().unwrap_or_default(),
            _ => self.command.clone(),
        }
    }

    /// Says how far the plan has come, and names only commands that lead on from there.
    pub fn describe(&self) -> String {
        let Progress { folder, command, .. } = self;
        let ways = match self.state {
            _ if self.resume().is_empty() => "to finish it, run the command that began it again".to_owned(),
            State::RollingBack(_) => {
                format!("`{}` finishes its rollback, and `{command}` goes forward again", self.resume())
            }
            _ => match self.undo() {
                Some(undo) if self.can_roll_back => format!("`{command}` finishes it, and `{undo}` undoes that stage"),
                _ => format!("`{command}` finishes it"),
            },
        };
        format!("another plan is unfinished at {folder}; {ways}")
    }
}
