//! What happens between two sets of objects, as `cpgen diff` sees it.

use std::collections::BTreeSet;

use kube_verdict::diff::{self, Diff, Fate, Id, Origin, Pods, Stake};
use kube_verdict::schema::Minor;
use kube_verdict::source::{Finding, Findings, Source, counted};
use serde_json::Value;

use super::format::{Action, Edge, Restart, Risk};
use super::{UNPLANNABLE, actions};
use crate::change::assess;
use crate::change::risks::is_intended;
use crate::manifest::{Object, ObjectRef, is_carried_values, reloads, without_size_stamp};

pub(crate) fn of_id(id: &Id) -> ObjectRef {
    ObjectRef::new(&id.group, &id.kind, &id.name)
}

/// The objects of a folder, applied over those of another one or of a cluster.
pub(crate) struct Transition<'a> {
    pub diff: Diff,
    pub(super) objects: &'a [Object],
    namespace: String,
    minor: Minor,
}

impl<'a> Transition<'a> {
    pub fn new(old: impl Iterator<Item = Value>, new: &'a [Object], namespace: &str, minor: Minor) -> Transition<'a> {
        Transition::of_objects(old, new, Vec::new(), namespace, minor, true)
    }

    /// Like [`Transition::new`], if some of the old objects stay as they are. They count for the risks, and have no outcome.
    /// Without `has_risks` it only compares, which takes half the time.
    pub fn of_objects(
        old: impl Iterator<Item = Value>,
        new: &'a [Object],
        staying: Vec<Value>,
        namespace: &str,
        minor: Minor,
        has_risks: bool,
    ) -> Transition<'a> {
        let mut transition = Transition { diff: Diff::default(), objects: new, namespace: namespace.to_owned(), minor };
        let mut old: Vec<_> = old
            .filter(|value| !is_carried_values(value))
            .map(|value| transition.object(value, "the cluster"))
            .collect();
        let new = new.iter().filter(|object| !is_carried_values(&object.value));
        let mut new: Vec<_> = new.map(|object| transition.object(object.value.clone(), &object.template)).collect();
        let stays: BTreeSet<ObjectRef> = staying.iter().map(ObjectRef::of).collect();
        let staying = staying.into_iter().filter(|value| !is_carried_values(value));
        new.extend(staying.map(|value| transition.object(value, "the cluster")));
        diff::complete_namespaces(&mut old, &mut new, namespace);
        transition.diff = if has_risks { assess(old, new, minor).0 } else { diff::diff(old, new, minor) };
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

    fn object(&self, value: Value, origin: &str) -> diff::Object {
        let (reloads, origin) = (reloads(&value), Origin { source: Source::new(origin, ""), span: None });
        diff::Object { reloads, ..diff::Object::new(without_size_stamp(value), origin, &self.namespace, self.minor) }
    }

    /// Returns what happens to a StatefulSet that is orphaned and made again.
    pub(super) fn recreated(&self, old: &diff::Object, new: &diff::Object) -> Diff {
        let mut orphaned = old.written.clone();
        for field in ["volumeClaimTemplates", "podManagementPolicy", "revisionHistoryLimit"] {
            orphaned["spec"][field] = new.written["spec"][field].clone();
        }
        diff::diff(vec![self.object(orphaned, "")], vec![self.object(new.written.clone(), "")], self.minor)
    }

    /// Returns the edge that leads to `folder`, with all its risks. It fails if the API server would refuse it.
    pub fn unjudged(&self, folder: &str, waits_for_all: bool) -> Result<Edge, Findings> {
        let (actions, after_orphaning) = actions::derive(self, folder, waits_for_all)?;
        let restart = |one: &diff::Restart| {
            let pods = match &one.pods {
                Pods::Named(names) => counted(names.len(), "pod"),
                Pods::Count(count) => counted(*count, "pod"),
                Pods::EveryNode => "all pods".to_owned(),
            };
            Restart { workload: one.workload.name.clone(), course: format!("{pods}, {}", one.course) }
        };
        let has_pods = |one: &&diff::Restart| !matches!(&one.pods, Pods::Named(names) if names.is_empty());
        let restarts = self.diff.restarts.iter().chain(&after_orphaning).filter(has_pods).map(restart).collect();
        Ok(Edge { restarts, ..self.listed(folder, actions, &|_| false) })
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
