//! Problems, warnings, and what is not known.

use serde::Serialize;
use serde_json::Value;

use super::{Kind, Layer, listed};
use crate::observe::read::REFUSAL;
use crate::observe::{Fact, Observation, advice, cause, pod};
use crate::roller::{Danger, Hazard};

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Findings {
    /// Causes come before their effects.
    pub problems: Vec<Problem>,
    pub warnings: Vec<Problem>,
    /// Facts without which a platform is not called healthy.
    pub unknown: Vec<Gap>,
    /// Checks that older Roles or platforms do not allow, or that cpgen never makes. They do not change the verdict.
    pub not_checked: Vec<Gap>,
    /// The workloads whose next pods would not serve, each with the reason.
    #[serde(skip)]
    pub endangered: Vec<(String, Hazard)>,
    /// The layer of the problems that are added next.
    #[serde(skip)]
    layer: Layer,
}

#[derive(Debug, Default, Serialize)]
pub struct Problem {
    pub kind: Kind,
    /// The pods, connectors or other things that have this problem.
    pub subjects: Vec<String>,
    /// What is wrong with them.
    pub text: String,
    pub cause: String,
    pub fix: String,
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
}

impl Problem {
    pub(super) fn new(kind: Kind, subject: &str, text: impl Into<String>) -> Problem {
        Problem { kind, subjects: vec![subject.to_owned()], text: text.into(), ..Problem::default() }
    }

    pub(super) fn cause(self, cause: &str) -> Problem {
        Problem { cause: cause::shortened(cause), ..self }
    }

    pub(super) fn fix(self, fix: &str) -> Problem {
        Problem { fix: fix.to_owned(), ..self }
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
        let Some(advice) = advice::about(&self.cause) else { return self };
        let own = advice.next.replace("NAMESPACE", &observation.namespace);
        let next = if own.is_empty() { self.next.clone() } else { own };
        Problem { kind: advice.kind, ..self }.fix(advice.fix).next(next)
    }

    /// Says how rendered objects come back. Only values that `cpgen apply` has recorded are whole, and another tool would undo it.
    pub(super) fn applied_again(self, observation: &Observation, kind: &str) -> Problem {
        let Observation { platform, namespace, .. } = observation;
        let look = format!("kubectl get {kind} -n {namespace} -l cpgen.dev/platform={platform}");
        match crate::observe::owner::of(&observation.objects).first() {
            Some(owner) => self.fix(&format!("Let the {owner} apply the platform again.")).next(look),
            None if observation.has_recorded_values() => self.fix("Apply the values again.").next(format!(
                "cpgen show values --live --name {platform} -n {namespace} --output-dir live && \
                 cpgen apply -f live/values.yaml -n {namespace}"
            )),
            None => self.fix("Apply the manifests again.").next(look),
        }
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
    /// True if the user lacks a right.
    pub fn is_refusal(&self) -> bool {
        self.reason.starts_with(REFUSAL)
    }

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

    pub(super) fn problem(&mut self, problem: Problem) {
        merge(&mut self.problems, Problem { layer: self.layer, ..problem });
    }

    /// Adds a problem for which no command stops a pod of these workloads.
    pub(super) fn danger<'w>(
        &mut self,
        danger: Danger,
        workloads: impl IntoIterator<Item = &'w Value>,
        problem: Problem,
    ) {
        let hazard = Hazard { danger, text: problem.headline(), advice: format!("{}. {}", problem.cause, problem.fix) };
        self.endangered.extend(workloads.into_iter().map(|workload| (pod::name(workload).to_owned(), hazard.clone())));
        self.problem(problem);
    }

    pub(super) fn warning(&mut self, warning: Problem) {
        merge(&mut self.warnings, Problem { layer: self.layer, ..warning });
    }

    /// Adds a problem if something is surely broken, and else a warning.
    pub(super) fn add(&mut self, is_broken: bool, finding: Problem) {
        if is_broken { self.problem(finding) } else { self.warning(finding) }
    }

    pub(super) fn gap(&mut self, fact: impl Into<String>, reason: &str) {
        add_gap(&mut self.unknown, fact.into(), reason);
    }

    pub(super) fn skip(&mut self, check: &str, reason: &str) {
        add_gap(&mut self.not_checked, check.to_owned(), reason);
    }

    /// Returns a fact, and notes it if it is unknown.
    pub(super) fn needed<T>(&mut self, name: &str, fact: Fact<T>) -> Fact<T> {
        if let Some(reason) = fact.reason() {
            self.gap(name, reason);
        }
        fact
    }

    /// Returns a fact if it is known, and else notes that a check is not made.
    pub(super) fn wanted<'f, T>(&mut self, check: &str, fact: &'f Fact<T>) -> Option<&'f T> {
        if let Some(reason) = fact.reason() {
            self.skip(check, reason);
        }
        fact.known()
    }
}

fn add_gap(gaps: &mut Vec<Gap>, fact: String, reason: &str) {
    let reason = cause::shortened(reason);
    match gaps.iter_mut().find(|gap| gap.reason == reason) {
        Some(gap) if gap.facts.contains(&fact) => {}
        Some(gap) => gap.facts.push(fact),
        None => gaps.push(Gap { facts: vec![fact], reason }),
    }
}

/// Adds a problem, or only its subject if another has the same problem for the same cause.
fn merge(list: &mut Vec<Problem>, new: Problem) {
    match list.iter_mut().find(|old| (old.kind, &old.text, &old.cause) == (new.kind, &new.text, &new.cause)) {
        Some(old) if old.subjects.ends_with(&new.subjects) => {}
        Some(old) => old.subjects.extend(new.subjects),
        None => list.push(new),
    }
}
