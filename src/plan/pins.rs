//! Keeps replication factors and values of `min.insync.replicas` in the files of all stages, until `kind::replication` lets each
//! change. Otherwise they would follow the number of brokers at once, or any stage that takes a `config` from the new values.

use std::sync::Arc;

use kafka_verdict::change::Setting;
use kube_verdict::diff::Risk;

use super::Side;
use super::edit::below;
use crate::change::replication::{RULE, Shift};
use crate::model::resolved::MAIN;

#[derive(Default)]
pub(super) struct Pins {
    /// All settings of the new values. Empty if the plan carries none.
    pub shifts: Vec<Shift>,
    /// The settings that are pinned, each with true if it has its new value already.
    pinned: Vec<(Shift, bool)>,
    /// The old and the new values.
    sides: Vec<Arc<Side>>,
    /// True if the number of brokers changes on the way.
    follows_brokers: bool,
}

impl Pins {
    /// Pins what changes to its old value. With `follows_brokers`, it pins all that the files have.
    pub fn new(shifts: Vec<Shift>, sides: [&Arc<Side>; 2], follows_brokers: bool) -> Pins {
        let is_pinned =
            |shift: &&Shift| shift.old.is_some() && (shift.has_changed() || follows_brokers && shift.new.is_written);
        let pinned = shifts.iter().filter(is_pinned).map(|shift| (shift.clone(), false)).collect();
        Pins { shifts, pinned, sides: sides.map(Arc::clone).into(), follows_brokers }
    }

    pub fn is_empty(&self) -> bool {
        self.shifts.is_empty()
    }

    /// Gives these settings their new values from the next stage on.
    pub fn release(&mut self, is_due: impl Fn(&Shift) -> bool) {
        self.pinned.iter_mut().for_each(|(shift, is_new)| *is_new |= is_due(shift));
    }

    pub fn apply(&self, next: &mut Side) {
        for (shift, is_new) in &self.pinned {
            match shift.old.as_ref().filter(|_| !is_new) {
                Some(old) => pin(old, &self.sides[0], next),
                None => pin(&shift.new, &self.sides[1], next),
            }
        }
    }

    /// True for the risks that the stages of `kind::replication` remove.
    pub fn handles(&self, risk: &Risk) -> bool {
        let is_derived = self.follows_brokers && risk.sentence.starts_with("`default.replication.factor`");
        !self.is_empty() && (risk.rule == RULE || risk.rule == "creation-only" && is_derived)
    }
}

/// Lets `next` render a setting as `source` does.
fn pin(setting: &Setting, source: &Side, next: &mut Side) {
    let mut own: Vec<&str> = setting.section.iter().map(String::as_str).collect();
    if own.ends_with(&["clusters", MAIN]) {
        own.truncate(1);
    }
    let pools: Vec<String> = next.keys(&["kafka", "pools"]).into_iter().map(str::to_owned).collect();
    let pools = pools.iter().filter(|_| own == ["kafka"]).map(|pool| vec!["kafka", "pools", pool]);
    for section in pools.chain([own.clone()]).filter(|section| !section.is_empty()) {
        if !next.has(&section) {
            continue;
        }
        let path = below(&section, &["config", setting.property]);
        match setting.value.filter(|_| setting.is_written && !source.has(&path)) {
            Some(derived) => next.set(&path, derived.to_string()),
            None => next.take(&path, source),
        }
    }
}
