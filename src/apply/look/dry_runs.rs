//! What the API server would store. Admission can rewrite any field, so a predicted change is only a suspicion.
//!
//! 1. A decision compares manifests with a snapshot. For each object that seems to differ, it looks up the server's answer. If there
//!    is none yet, it notes the question, and goes on with the prediction.
//! 2. [`Connection::informed`] asks the open questions, each as the dry run of a merge patch.
//! 3. If an answer differs from its prediction, the decision is made again.
//!
//! The dry run of an apply would not do: it would keep the fields that a run first takes over from another manager.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::mem::take;
use std::sync::{Mutex, MutexGuard, PoisonError};

use kube_verdict::diff::{Diff, Outcome, Status, What, merged};
use kube_verdict::schema::Minor;
use serde_json::Value;

use super::Connection;
use crate::apply::Result;
use crate::cluster::{DryRun, ErrorKind, try_at_once};
use crate::observe::roll::hold;
use crate::plan::{RECREATED_FIELDS, of_id, overlay};

/// The questions of one run, and their answers.
#[derive(Default)]
pub struct DryRuns(Mutex<Ledger>);

#[derive(Default)]
struct Ledger {
    answers: HashMap<u64, Answer>,
    open: HashMap<u64, Question>,
    /// True if a decision has ended early to wait for the answers.
    is_postponed: bool,
}

struct Question {
    prediction: Outcome,
    patch: Value,
}

enum Answer {
    /// The prediction stands: the server agrees, refuses the change, or does not say.
    AsPredicted,
    Stored(Value),
    /// The StatefulSet has to be created again. This is what the server would store of the other changes.
    StoredInPart(Value),
}

impl DryRuns {
    fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Replaces each predicted change by the server's answer.
    pub fn corrected(&self, prediction: Diff, minor: Minor) -> Diff {
        let (mut outcomes, mut ledger) = (prediction.outcomes, self.ledger());
        for outcome in
            outcomes.iter_mut().filter(|outcome| outcome.status == Status::Changed && !changes_large_file(outcome))
        {
            let (Some(old), Some(new)) = (&outcome.old, &outcome.new) else { continue };
            let Some(mut patch) = overlay(&old.written, &merged(&old.written, &new.written)) else { continue };
            // Another strategy ends the hold of a roll, which the snapshot does not show.
            if patch["spec"].get("updateStrategy").is_some() {
                patch["spec"]["updateStrategy"]["type"] = new.stored["spec"]["updateStrategy"]["type"].clone();
                patch["metadata"]["annotations"][hold::ANNOTATION] = Value::Null;
            }
            let key = key(&old.written, &patch);
            match ledger.answers.get(&key) {
                Some(answer) => answer.correct(outcome, &patch, minor),
                None => drop(ledger.open.entry(key).or_insert_with(|| Question { prediction: outcome.clone(), patch })),
            }
        }
        Diff::of_outcomes(outcomes, minor)
    }

    /// True if questions are open. The caller may then return anything, because it is called again with the answers.
    pub fn postpone(&self) -> bool {
        let mut ledger = self.ledger();
        ledger.is_postponed = !ledger.open.is_empty();
        ledger.is_postponed
    }

    /// Drops all answers, because policies may have changed.
    pub fn forget(&self) {
        self.ledger().answers.clear();
    }
}

/// True for a ConfigMap with other jars or many other topics. No policy takes that back, and asking would double a run's memory.
fn changes_large_file(outcome: &Outcome) -> bool {
    const LARGE_BYTES: usize = 64 << 10;
    outcome
        .changes
        .iter()
        .any(|change| matches!(&change.what, What::Replaced(_, Value::String(text)) if text.len() > LARGE_BYTES))
}

/// Identifies a patch of one version of an object. A new status is no new version.
fn key(live: &Value, patch: &Value) -> u64 {
    let (metadata, mut hasher) = (&live["metadata"], DefaultHasher::new());
    let version = metadata.get("generation").unwrap_or(&metadata["resourceVersion"]);
    (&live["kind"], &metadata["name"], &metadata["uid"], version, patch).hash(&mut hasher);
    hasher.finish()
}

impl Answer {
    fn correct(&self, outcome: &mut Outcome, patch: &Value, minor: Minor) {
        let (Answer::Stored(answer) | Answer::StoredInPart(answer), Some(predicted)) = (self, &outcome.new) else {
            return;
        };
        let (mut stored, predicted) = (answer.clone(), &predicted.stored);
        // Admission and controllers keep notes in the metadata, so only the entries of the patch count.
        stored["metadata"] = predicted["metadata"].clone();
        for map in ["labels", "annotations"] {
            for key in patch["metadata"][map].as_object().into_iter().flat_map(|entries| entries.keys()) {
                match answer["metadata"][map].get(key) {
                    Some(value) => stored["metadata"][map][key] = value.clone(),
                    None => drop(stored["metadata"][map].as_object_mut().map(|entries| entries.shift_remove(key))),
                }
            }
        }
        // An autoscaler may have acted since the snapshot.
        if let (Some(replicas), None) = (predicted["spec"].get("replicas"), patch["spec"].get("replicas")) {
            stored["spec"]["replicas"] = replicas.clone();
        }
        if outcome.id.kind == "Job" && patch.get("spec").is_none() {
            stored["spec"] = predicted["spec"].clone();
        }
        if let Answer::StoredInPart(_) = self {
            RECREATED_FIELDS.iter().for_each(|field| stored["spec"][field] = predicted["spec"][field].clone());
        } else if !has_other_claims(outcome, answer) {
            outcome.refusals.clear();
        }
        outcome.correct(&stored, minor);
    }
}

/// Even if a server accepts other claim templates, the PVCs need the steps that follow from a refusal.
fn has_other_claims(outcome: &Outcome, stored: &Value) -> bool {
    let claims = "/spec/volumeClaimTemplates";
    outcome.old.as_ref().is_some_and(|old| old.written.pointer(claims) != stored.pointer(claims))
}

impl Connection<'_> {
    /// Returns the result of `decide` once it has had the answers to all its questions.
    pub fn informed<T>(&self, decide: impl Fn() -> T) -> Result<T> {
        loop {
            let decision = decide();
            let questions = Vec::from_iter(take(&mut self.dry_runs.ledger().open));
            let answers = try_at_once(&questions, |(_, question)| self.answer(question))?;
            let mut ledger = self.dry_runs.ledger();
            let mut is_outdated = take(&mut ledger.is_postponed);
            for ((key, _), answer) in questions.iter().zip(answers) {
                is_outdated |= !matches!(answer, Answer::AsPredicted);
                ledger.answers.insert(*key, answer);
            }
            if !is_outdated {
                return Ok(decision);
            }
        }
    }

    fn answer(&self, Question { prediction, patch }: &Question) -> Result<Answer> {
        let name = &of_id(&prediction.id);
        let answer = match self.stored_by(&DryRun::Merge { name, patch })? {
            Some(stored) => Answer::Stored(stored),
            None if name.is_stateful_set() && !prediction.refusals.is_empty() => {
                let mut rest = patch.clone();
                if let Some(spec) = rest.get_mut("spec").and_then(Value::as_object_mut) {
                    spec.retain(|field, _| !RECREATED_FIELDS.contains(&field.as_str()));
                }
                self.stored_by(&DryRun::Merge { name, patch: &rest })?.map_or(Answer::AsPredicted, Answer::StoredInPart)
            }
            None => Answer::AsPredicted,
        };
        let mut corrected = prediction.clone();
        answer.correct(&mut corrected, patch, self.minor);
        let agrees = corrected.changes == prediction.changes && corrected.refusals.len() == prediction.refusals.len();
        Ok(if agrees { Answer::AsPredicted } else { answer })
    }

    /// `None` if the server refuses. The rehearsal of a stage reports that, if the object is to be applied.
    pub(super) fn stored_by(&self, request: &DryRun) -> Result<Option<Value>> {
        match self.kubectl.dry_run(&self.namespace, request) {
            Err(error) if matches!(error.kind, ErrorKind::Unavailable | ErrorKind::NoKubectl) => Err(error.into()),
            answer => Ok(answer.ok().map(|stored| hold::lifted(&stored))),
        }
    }
}
