//! Problems, warnings, and what is not known.

use serde::Serialize;
use serde_json::Value;

use super::remedy::Instruction;
use super::{Kind, Layer, Remedy, listed};
use crate::observe::source::Source;
use crate::observe::{Fact, Observation, Reason, advice, cause, pod};
use crate::roller::{Danger, Hazard};

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Findings {
    /// Causes come before their effects.
    pub problems: Vec<Problem>,
    pub warnings: Vec<Problem>,
    /// Facts without which a platform is not called healthy.
    pub unknown: Vec<Gap>,
    /// Checks that a Role, a policy or the values rule out, or that cpgen never makes. They do not change the verdict.
    pub not_checked: Vec<Gap>,
    /// Checks that have no result while pods start or stop. At other times each is a warning.
    pub pending: Vec<Gap>,
    /// The workloads whose next pods would not serve, each with the reason.
    #[serde(skip)]
    pub endangered: Vec<(String, Hazard)>,
    /// The layer of the problems that are added next.
    #[serde(skip)]
    layer: Layer,
    /// The evidence for the problems that are added next, unless they have their own.
    #[serde(skip)]
    source: Source,
    /// True if the advice about a disk depends on the ISRs.
    #[serde(skip)]
    pub needs_isrs: bool,
}

#[derive(Debug, Default, Serialize)]
pub struct Problem {
    pub kind: Kind,
    /// The pods, connectors or other things that have this problem.
    pub subjects: Vec<String>,
    /// What is wrong with them.
    pub text: String,
    pub cause: String,
    /// True if there is no evidence for a cause, so that `cause` only says what is known.
    #[serde(skip)]
    pub is_unexplained: bool,
    pub evidence: Option<Source>,
    pub fix: String,
    /// The steps of the fix that go through cpgen or the owner of the platform, the least destructive first.
    pub remedies: Vec<Instruction>,
    /// The command to run next. It needs no file, and never deletes data, releases a PVC or widens access.
    pub next: String,
    #[serde(skip)]
    pub layer: Layer,
}

/// Facts that are unknown for one reason.
#[derive(Debug, Serialize)]
pub struct Gap {
    pub facts: Vec<String>,
    pub reason: String,
    /// True if the user lacks a right.
    #[serde(skip)]
    pub is_refusal: bool,
}

impl Problem {
    pub(super) fn new(kind: Kind, subject: &str, text: impl Into<String>) -> Problem {
        Problem { kind, subjects: vec![subject.to_owned()], text: text.into(), ..Problem::default() }
    }

    pub(super) fn cause(self, cause: &str) -> Problem {
        Problem { cause: cause::shortened(cause), is_unexplained: false, ..self }
    }

    pub(super) fn unexplained(self, known: &str) -> Problem {
        Problem { is_unexplained: true, ..self.cause(&format!("{}; {known}", cause::UNKNOWN)) }
    }

    /// Takes the cause and its evidence from another problem.
    pub(super) fn caused_as(self, other: &Problem) -> Problem {
        Problem { evidence: other.evidence.clone(), is_unexplained: other.is_unexplained, ..self.cause(&other.cause) }
    }

    pub(super) fn advice(&self) -> Option<&'static advice::Advice> {
        advice::about(&self.cause).filter(|_| !self.is_unexplained)
    }

    pub(super) fn seen(self, source: Source) -> Problem {
        Problem { evidence: Some(source), ..self }
    }

    pub(super) fn explained(self, cause: cause::Cause) -> Problem {
        Problem { is_unexplained: cause.is_unknown, ..self.cause(&cause.text).seen(cause.source) }
    }

    /// Adds sentences to the fix.
    pub(super) fn also(self, fix: &str) -> Problem {
        Problem { fix: format!("{} {fix}", self.fix).trim().to_owned(), ..self }
    }

    pub(super) fn fix(self, fix: &str) -> Problem {
        Problem { fix: fix.to_owned(), remedies: Vec::new(), ..self }
    }

    /// Adds a remedy to the fix. Its command may replace `next`.
    pub(super) fn remedy(mut self, observation: &Observation, remedy: Remedy) -> Problem {
        let instruction = remedy.worded(observation);
        if let Some(command) = instruction.command.as_ref().filter(|_| instruction.is_next) {
            self.next.clone_from(command);
        }
        self = self.also(&instruction.text);
        self.remedies.push(instruction);
        self
    }

    /// Takes the fix and the remedy of an advice.
    pub(super) fn following(self, observation: &Observation, advice: &advice::Advice) -> Problem {
        advice
            .remedy
            .into_iter()
            .fold(self.fix(advice.fix), |problem, remedy| problem.remedy(observation, remedy.clone()))
    }

    pub(super) fn next(self, command: impl Into<String>) -> Problem {
        Problem { next: command.into(), ..self }
    }

    /// Points to the runbook of an alert.
    pub(super) fn runbook(self, alert: &str) -> Problem {
        self.next(format!("cpgen explain {alert}"))
    }

    /// Takes kind, fix and command from the advice about its cause, if there is any.
    pub(super) fn advised(self, observation: &Observation) -> Problem {
        let Some(advice) = self.advice() else { return self };
        let own = advice.next.replace("NAMESPACE", &observation.namespace);
        let next = if own.is_empty() { self.next.clone() } else { own };
        Problem { kind: advice.kind, ..self }.next(next).following(observation, advice)
    }

    /// Says how rendered objects come back.
    pub(super) fn applied_again(self, observation: &Observation, kind: &str) -> Problem {
        let Observation { platform, namespace, .. } = observation;
        let look = format!("kubectl get {kind} -n {namespace} -l cpgen.dev/platform={platform}");
        self.next(look).remedy(observation, Remedy::Reapply)
    }

    /// Returns `SUBJECTS: TEXT`.
    pub fn headline(&self) -> String {
        format!("{}: {}", listed(&self.subjects), self.text)
    }

    /// Returns the headline with the cause.
    pub fn line(&self) -> String {
        format!("{}{}{}", self.headline(), if self.cause.is_empty() { "" } else { ": " }, self.cause)
    }
}

impl Gap {
    /// Returns `FACTS: REASON`.
    pub fn headline(&self) -> String {
        format!("{}: {}", listed(&self.facts), self.reason)
    }
}

impl Findings {
    /// Returns itself for adding the problems of a layer.
    pub(super) fn of(&mut self, layer: Layer) -> &mut Findings {
        self.layer = layer;
        self
    }

    /// Returns itself for adding the problems that a source shows.
    pub(super) fn seen_in(&mut self, source: Source) -> &mut Findings {
        self.source = source;
        self
    }

    fn placed(&self, mut problem: Problem) -> Problem {
        problem.evidence.get_or_insert_with(|| self.source.clone());
        Problem { layer: self.layer, ..problem }
    }

    pub(super) fn problem(&mut self, problem: Problem) {
        let problem = self.placed(problem);
        merge(&mut self.problems, problem);
    }

    /// Adds a problem for which no command stops a pod of these workloads.
    pub(super) fn danger<'w>(
        &mut self,
        danger: Danger,
        workloads: impl IntoIterator<Item = &'w Value>,
        problem: Problem,
    ) {
        let hazard = Hazard {
            danger,
            text: problem.headline(),
            advice: format!("{}. {}", problem.cause, problem.fix),
            loss: None,
        };
        self.endangered.extend(workloads.into_iter().map(|workload| (pod::name(workload).to_owned(), hazard.clone())));
        self.problem(problem);
    }

    pub(super) fn warning(&mut self, warning: Problem) {
        let warning = self.placed(warning);
        merge(&mut self.warnings, warning);
    }

    /// Adds a problem if something is surely broken, and else a warning.
    pub(super) fn add(&mut self, is_broken: bool, finding: Problem) {
        if is_broken { self.problem(finding) } else { self.warning(finding) }
    }

    pub(super) fn gap(&mut self, fact: impl Into<String>, reason: &Reason) {
        add_gap(&mut self.unknown, fact.into(), reason);
    }

    pub(super) fn skip(&mut self, check: &str, reason: &str) {
        add_gap(&mut self.not_checked, check.to_owned(), &Reason::RuledOut(reason.to_owned()));
    }

    /// Returns a fact, and notes it if it is unknown.
    pub(super) fn needed<T>(&mut self, name: &str, fact: Fact<T>) -> Fact<T> {
        if let Some(reason) = fact.why() {
            self.gap(name, reason);
        }
        fact
    }

    /// Returns a fact if it is known, and else notes that a check has no result.
    pub(super) fn wanted<'f, T>(&mut self, check: &str, fact: &'f Fact<T>) -> Option<&'f T> {
        if let Some(reason) = fact.why() {
            self.miss(check, reason);
        }
        fact.known()
    }

    /// Notes a check without a result. It counts as not checked only if it is ruled out.
    pub(super) fn miss(&mut self, check: &str, reason: &Reason) {
        add_gap(
            if reason.is_ruled_out() { &mut self.not_checked } else { &mut self.pending },
            check.to_owned(),
            reason,
        );
    }

    /// Turns the checks without a result into warnings.
    pub(super) fn fail_pending(&mut self, Observation { platform, namespace, .. }: &Observation) {
        for Gap { facts, reason, .. } in std::mem::take(&mut self.pending) {
            let warning = Problem { subjects: facts, ..Problem::new(Kind::CheckFailed, "", "the check has failed") }
                .cause(&reason);
            let warning = warning.fix("Remove the cause, because a fault may hide behind it. Then look again.");
            self.warning(warning.next(format!("kubectl get pods -n {namespace} -l cpgen.dev/platform={platform}")));
        }
    }
}

fn add_gap(gaps: &mut Vec<Gap>, fact: String, reason: &Reason) {
    let (is_refusal, reason) = (matches!(reason, Reason::Forbidden(_)), cause::shortened(reason));
    match gaps.iter_mut().find(|gap| gap.reason == reason) {
        Some(gap) if gap.facts.contains(&fact) => {}
        Some(gap) => gap.facts.push(fact),
        None => gaps.push(Gap { facts: vec![fact], reason, is_refusal }),
    }
}

/// Adds a problem, or only its subject if another has the same problem for the same cause, with the same fix.
fn merge(list: &mut Vec<Problem>, new: Problem) {
    match list
        .iter_mut()
        .find(|old| (old.kind, &old.text, &old.cause, &old.fix) == (new.kind, &new.text, &new.cause, &new.fix))
    {
        Some(old) if old.subjects.ends_with(&new.subjects) => {}
        Some(old) => old.subjects.extend(new.subjects),
        None => list.push(new),
    }
}
