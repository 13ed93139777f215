//! What the user has been shown, and what of it is accepted.
//!
//! `--accept NAME` covers every objection with that name, except `replace-disk`. A key in the values covers one objection, and an answer those that were
//! shown before its question.

use std::collections::BTreeSet;
use std::mem::take;

use indexmap::{IndexMap, IndexSet};

use super::console::Console;
use super::{Error, Options, Result};
use crate::change::accept::{Acceptances, Objection};
use crate::change::risks::RiskName;

const MOST_MISSING: usize = 10;

pub struct Approval<'a> {
    options: &'a Options,
    console: &'a Console<'a>,
    /// What the values accept.
    pub acceptances: Acceptances,
    shown: BTreeSet<(RiskName, String)>,
    noted: BTreeSet<String>,
    /// The objections that would have to be accepted.
    open: Vec<Objection>,
    /// True after a question, until the run has looked again.
    has_asked: bool,
}

impl<'a> Approval<'a> {
    pub fn new(options: &'a Options, console: &'a Console<'a>) -> Approval<'a> {
        let (acceptances, shown, noted) = Default::default();
        Approval { options, console, acceptances, shown, noted, open: Vec::new(), has_asked: false }
    }

    fn may_ask(&self) -> bool {
        !self.options.is_confirmed && !self.options.is_dry_run
    }

    fn ask(&mut self, question: &str) -> bool {
        self.has_asked = true;
        self.console.ask(question)
    }

    /// Returns true once after each question.
    pub fn has_asked(&mut self) -> bool {
        take(&mut self.has_asked)
    }

    /// Prints those of the notes that are new.
    pub fn note(&mut self, notes: &[String]) {
        notes.iter().filter(|note| self.noted.insert((*note).clone())).for_each(|note| self.console.say(note));
    }

    /// Prints those of the objections that are new, and returns them.
    fn show<'o>(&mut self, objections: &'o [Objection]) -> Vec<&'o Objection> {
        let new: Vec<&Objection> = objections.iter().filter(|one| self.shown.insert(one.identity())).collect();
        // Each user can have a Secret. All other risks are shown in full, because they lose something.
        let is_folded = new.len() > MOST_MISSING && new.iter().all(|one| one.risk == RiskName::MISSING_REQUIREMENT);
        for Objection { risk, text, advice, .. } in &new[..if is_folded { MOST_MISSING } else { new.len() }] {
            let separator = if advice.is_empty() { "" } else { "\n  " };
            self.console.say(format!("risk[{risk}]: {text}{separator}{advice}"));
        }
        if is_folded {
            self.console.say(format!("  and {} more", new.len() - MOST_MISSING));
        }
        new
    }

    fn is_accepted(&self, objection: &Objection) -> bool {
        self.options.accepted.contains(&self.word(objection)) || self.acceptances.covers(objection)
    }

    /// Returns what `--accept` has to say. A repeated command must not replace the new disk too, so that risk takes its key.
    fn word(&self, objection: &Objection) -> String {
        if objection.risk == RiskName::REPLACE_DISK {
            self.acceptances.key(objection)
        } else {
            objection.risk.to_string()
        }
    }

    /// True if an objection would not stop a run that has been approved.
    pub fn covers(&self, objection: &Objection) -> bool {
        self.is_accepted(objection) || self.shown.contains(&objection.identity())
    }

    /// Shows new objections, and asks about those that are not accepted. [`Approval::settle`] then stops the run.
    pub fn object(&mut self, objections: &[Objection]) {
        let mut by_risk: IndexMap<&RiskName, Vec<Objection>> = IndexMap::new();
        objections.iter().for_each(|objection| by_risk.entry(&objection.risk).or_default().push(objection.clone()));
        for (risk, same) in by_risk {
            let open: Vec<&Objection> = self.show(&same).into_iter().filter(|one| !self.is_accepted(one)).collect();
            let is_worth_asking = !open.is_empty() && self.open.is_empty() && self.may_ask();
            if !(is_worth_asking && self.ask(&format!("Accept {risk}?"))) {
                self.open.extend(open.into_iter().cloned());
            }
        }
    }

    /// Shows objections that have come up after the approval, and fails at one that is not accepted. It asks nothing.
    pub fn object_late(&mut self, objections: &[Objection]) -> Result<()> {
        let open: Vec<&Objection> = self.show(objections).into_iter().filter(|one| !self.is_accepted(one)).collect();
        self.open.extend(open.into_iter().cloned());
        self.settle()
    }

    /// Shows new objections, and returns true if there are any.
    pub fn has_news(&mut self, objections: &[Objection]) -> bool {
        !self.show(objections).is_empty()
    }

    /// Fails if an objection has not been accepted.
    pub fn settle(&self) -> Result<()> {
        let Some(Objection { risk, text, .. }) = self.open.first() else { return Ok(()) };
        // `cpgen status` shows only the last line of a runner.
        let lead = match (self.options.is_runner, self.options.is_dry_run) {
            (true, _) => &format!("risk[{risk}]: {}", text.trim_end_matches('.')),
            (false, true) => "would stop",
            (false, false) => "stopped",
        };
        Err(Error::Stopped(format!("{lead}; {}", self.way_on(&self.open))))
    }

    /// Says how the user accepts these objections. A runner takes no `--accept`.
    pub fn way_on(&self, objections: &[Objection]) -> String {
        if self.options.is_runner {
            return format!("to go on all the same, add to the values: `{}`", self.acceptances.line(objections));
        }
        let names: IndexSet<String> = objections.iter().map(|objection| self.word(objection)).collect();
        format!("to continue anyway, pass --accept {}", Vec::from_iter(names).join(","))
    }

    pub fn confirm(&mut self, question: &str) -> Result<()> {
        if !self.may_ask() || self.ask(question) {
            Ok(())
        } else {
            Err(Error::Stopped("nothing has been changed".to_owned()))
        }
    }
}
