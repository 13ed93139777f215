//! What happens between two sets of objects, as `cpgen diff` sees it.

use std::collections::BTreeSet;
use std::iter::once;

use kube_verdict::diff::{self, Diff, Fate, Id, Origin, Outcome, Pods, Stake};
use kube_verdict::schema::Minor;
use kube_verdict::source::{Finding, Findings, Source, counted};
use serde_json::Value;

use super::format::{Action, Edge, Restart, Risk};
use super::{UNPLANNABLE, actions};
use crate::change::risks::is_intended;
use crate::change::with_risks;
use crate::manifest::{Object, ObjectRef, is_carried_values, reloads, without_size_stamp};

pub(crate) fn of_id(id: &Id) -> ObjectRef {
    ObjectRef::new(&id.group, &id.kind, &id.name)
}

/// The objects of a folder, applied over those of another one or of a cluster.
pub(crate) struct Transition<'a> {
    pub diff: Diff,
    pub(super) objects: &'a [Object],
    /// True in the stage for that, and in its rollback. Any other edge refuses what PVCs cannot take.
    pub(super) replaces_pvcs: bool,
    minor: Minor,
}

/// The immutable fields of a StatefulSet that a plan changes by creating it again.
pub(crate) const RECREATED_FIELDS: [&str; 3] = ["volumeClaimTemplates", "podManagementPolicy", "revisionHistoryLimit"];

/// Predicts what applying `new` over `old` changes. It looks for no risks, which would take as long again.
pub(crate) fn predict(
    old: impl Iterator<Item = Value>,
    new: impl Iterator<Item = Object>,
    namespace: &str,
    minor: Minor,
) -> Diff {
    let compared = |value: Value, origin: &str| {
        let (reloads, origin) = (reloads(&value), Origin { source: Source::new(origin, ""), span: None });
        (!is_carried_values(&value))
            .then(|| diff::Object { reloads, ..diff::Object::new(without_size_stamp(value), origin, namespace, minor) })
    };
    let mut old = Vec::from_iter(old.filter_map(|value| compared(value, "the cluster")));
    let mut new = Vec::from_iter(new.filter_map(|object| compared(object.value, &object.template)));
    diff::complete_namespaces(&mut old, &mut new, namespace);
    diff::diff(old, new, minor)
}

impl<'a> Transition<'a> {
    pub fn new(old: impl Iterator<Item = Value>, new: &'a [Object], namespace: &str, minor: Minor) -> Transition<'a> {
        Transition::assessed(predict(old, new.iter().cloned(), namespace, minor), new, &BTreeSet::new(), minor)
    }

    /// Adds the risks to the `diff` that leads to `objects`. What `stays` as it is counts for the risks, and has no outcome.
    pub fn assessed(diff: Diff, objects: &'a [Object], stays: &BTreeSet<ObjectRef>, minor: Minor) -> Transition<'a> {
        let mut transition = Transition { diff: with_risks(diff).0, objects, replaces_pvcs: false, minor };
        transition.diff.outcomes.retain(|outcome| !stays.contains(&of_id(&outcome.id)));
        transition.diff.restarts.retain(|restart| !stays.contains(&of_id(&restart.workload)));
        let lost = transition.diff.claims.iter().filter(|claims| claims.fate == Fate::Lost).map(|claims| diff::Risk {
            stake: Stake::Data,
            object: claims.cause.clone(),
            rule: "lost-pvc",
            sentence: claims.reason.clone(),
            instead: claims.advice.clone(),
        });
        transition.diff.risks.extend(lost.collect::<Vec<_>>());
        transition
    }

    /// Returns what happens to a StatefulSet that is orphaned and made again.
    pub(super) fn recreated(&self, old: &diff::Object, new: &diff::Object) -> Diff {
        let mut orphaned = old.written.clone();
        for field in RECREATED_FIELDS {
            orphaned["spec"][field] = new.written["spec"][field].clone();
        }
        let manifest = Object { template: String::new(), value: new.written.clone() };
        predict(once(orphaned), once(manifest), &new.id.namespace, self.minor)
    }

    /// Returns the edge that leads to `folder`, with all its risks. It fails if the API server would refuse it.
    pub fn unjudged(&self, folder: &str, waits_for_all: bool) -> Result<Edge, Findings> {
        let actions = actions::derive(self, folder, waits_for_all)?;
        let mut edge = Edge { restarts: self.restarts(), ..self.listed(folder, actions, &|_| false) };

        let replacing = edge.disk_changes().filter(|change| change.class.is_some() || change.size.is_some());
        let mut stops = Vec::from_iter(replacing.map(|change| Restart {
            workload: change.stateful_set.clone(),
            course: format!("up to {}, one at a time, each with a new PVC", counted(change.pods.len(), "pod")),
        }));
        stops.dedup_by(|one, other| one.workload == other.workload);
        edge.restarts.extend(stops);
        Ok(edge)
    }

    /// Returns the pods that restart or stop, also in the StatefulSets that have to be created again.
    pub fn restarts(&self) -> Vec<Restart> {
        let refused = self.diff.outcomes.iter().filter(|outcome| !outcome.refusals.is_empty());
        let recreated = refused.map(|outcome| Outcome { refusals: Vec::new(), ..outcome.clone() });
        let after_orphaning = Diff::of_outcomes(recreated.collect(), self.minor).restarts;
        let restart = |one: &diff::Restart| {
            let pods = match &one.pods {
                Pods::Named(names) => counted(names.len(), "pod"),
                Pods::Count(count) => counted(*count, "pod"),
                Pods::EveryNode => "all pods".to_owned(),
            };
            Restart { workload: one.workload.name.clone(), course: format!("{pods}, {}", one.course) }
        };
        let has_pods = |one: &&diff::Restart| !matches!(&one.pods, Pods::Named(names) if names.is_empty());
        self.diff.restarts.iter().chain(&after_orphaning).filter(has_pods).map(restart).collect()
    }

    /// Returns the edge with these actions instead of derived ones, and with all its risks.
    pub(super) fn listed(&self, folder: &str, actions: Vec<Action>, handles: &dyn Fn(&diff::Risk) -> bool) -> Edge {
        let named = |risk: &diff::Risk| Risk {
            rule: risk.rule.to_owned(),
            object: of_id(&risk.object).to_string(),
            sentence: risk.sentence.clone(),
            handled: handles(risk),
        };
        Edge {
            folder: folder.to_owned(),
            actions,
            restarts: Vec::new(),
            risks: self.diff.risks.iter().map(named).collect(),
        }
    }

    /// Like [`Transition::unjudged`]. It also fails on a risk that is not handled, intended or accepted.
    pub(super) fn edge(
        &self,
        folder: &str,
        waits_for_all: bool,
        handles: &dyn Fn(&diff::Risk) -> bool,
        accepted: &[String],
    ) -> Result<Edge, Findings> {
        let mut findings = Findings::default();
        for risk in self.diff.risks.iter().filter(|risk| !handles(risk) && !is_intended(risk.rule)) {
            if !accepted.iter().any(|rule| rule == risk.rule) {
                let fix =
                    format!("{}; there is no safe plan, and `--accept {}` takes the risk", risk.instead, risk.rule);
                findings.push(Finding::error(risk.rule, risk.object.to_string(), &risk.sentence, fix));
            }
        }
        if findings.has_errors() {
            return Err(findings);
        }
        let mut edge = self.unjudged(folder, waits_for_all)?;
        edge.risks.iter_mut().zip(&self.diff.risks).for_each(|(own, risk)| own.handled = handles(risk));
        Ok(edge)
    }
}

/// Returns the error for an object that no action can change as wanted.
pub(super) fn impossible(id: &Id, sentence: String, fix: impl Into<String>) -> Findings {
    super::only(Finding::error(UNPLANNABLE, id.to_string(), sentence, fix))
}
