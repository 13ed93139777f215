//! Which stages the change of one platform needs, and what they do to its risks.
//!
//! Without a runner or `cpgen apply`, the change is applied at once, so all its risks stay, and only their advice changes. With a runner the risks
//! are those of the plan. A point of no return is a risk either way.

use std::collections::HashSet;
use std::sync::Arc;

use kube_verdict::diff::{Diff, Id, Object, Outcome, Refusal, Risk, Stake, Status};
use kube_verdict::source::{Findings, Severity};

use super::objections::{to_found_risk, to_planned_risk};
use crate::change::risks::{RiskName, is_avoidable, registered};
use crate::change::{is_plannable, is_watcher};
use crate::model::resolved::STAGE_LABEL;
use crate::plan::format::{self, Action, Plan, Rollback};
use crate::plan::{self, Request, Side, State, Written, of_id};

/// The Jobs that values render and that cannot be undone: their label `cpgen.dev/stage`, the name that accepts them, and what
/// they do. The name is that of the stage which runs the Job in a plan.
pub const JOBS_WITHOUT_RETURN: [(&str, &str, &str); 2] = [
    ("metadata-version", "metadata", "raises the metadata version, which older versions of Kafka do not understand"),
    ("quorum-upgrade", "quorum-upgrade", "makes the quorum dynamic, and Kafka cannot make it static again"),
];

/// What the user does about a change that stages make safe.
const IN_STAGES: &str =
    "run `cpgen apply -f NEW`, or set `gitops.runner`: both carry out the stages that make this safe";

/// The old and the new values.
#[derive(Clone, Copy)]
pub enum Sides<'s> {
    Values([&'s Side; 2]),
    Rendered([&'s Arc<State>; 2]),
}

/// The stages of a change that needs some.
pub enum Stages {
    Planned(Plan),
    /// There is no safe plan, for this reason.
    Refused(String),
    /// The values of one side are missing.
    Unknown,
}

/// Returns `None` if the change of one platform can be applied at once, and the plan if it had to make one.
pub fn needed(diff: &Diff, sides: Option<Sides>, request: &Request) -> (Option<Stages>, Option<Written>) {
    let is_needed = is_plannable(diff);
    let changes_pods = |outcome: &Outcome| {
        let is_workload = ["StatefulSet", "Deployment"].contains(&outcome.id.kind.as_str());
        outcome.status == Status::Changed && is_workload && !outcome.new.as_ref().is_some_and(is_watcher)
    };
    // Planning renders the platform many times, and most changes are only of topics.
    if !is_needed && !diff.outcomes.iter().any(changes_pods) && jobs_without_return(diff).next().is_none() {
        return (None, None);
    }
    let Some(sides) = sides else { return (is_needed.then_some(Stages::Unknown), None) };
    let planned = match sides {
        Sides::Values([old, new]) => plan::change(old, new, request),
        Sides::Rendered([old, new]) => plan::change_between(old, new, request),
    };
    let is_unrenderable =
        || matches!(sides, Sides::Values(both) if both.iter().any(|side| plan::render(side, request).is_err()));
    let stages = match &planned {
        Ok(written) if written.plan.has_stages() => Some(Stages::Planned(written.plan.clone())),
        // The carried values lack the topics, whose replicas may need a stage.
        Ok(_) => is_needed.then_some(Stages::Unknown),
        Err(_) if !is_needed => None,
        // They also lack what may be secret, and the exceptions.
        Err(_) if is_unrenderable() => Some(Stages::Unknown),
        Err(findings) => Some(Stages::Refused(first_error(findings))),
    };
    (stages, planned.ok())
}

fn first_error(findings: &Findings) -> String {
    let error = findings.clone().into_iter().find(|finding| finding.severity == Severity::Error);
    error.map(|error| format!("{}; {}", error.sentence, error.fix)).unwrap_or_default()
}

/// Rewrites the risks and refusals of a platform's change for which there is a plan.
pub fn follow(diff: &mut Diff, plan: &Plan, has_runner: bool) {
    let planned = || plan.stages.iter().flat_map(|stage| &stage.edge.risks);
    // The runner prunes the Jobs that `kubectl apply` would leave.
    let open: Vec<&format::Risk> =
        planned().filter(|risk| !risk.handled && RiskName::LEFTOVER_JOB != *risk.rule).collect();
    let is_avoided = |risk: &Risk| {
        let is_handled =
            is_avoidable(risk.rule) || planned().any(|planned| planned.rule == risk.rule && planned.handled);
        is_handled && !open.iter().any(|open| open.rule == risk.rule)
    };
    if !has_runner {
        let refusals = avoided_refusals(&mut diff.outcomes, plan).flatten();
        let advice = diff.risks.iter_mut().filter(|risk| is_avoided(risk)).map(|risk| &mut risk.instead);
        advice.chain(refusals.map(|refusal| &mut refusal.instead)).for_each(|instead| IN_STAGES.clone_into(instead));
        return;
    }
    avoided_refusals(&mut diff.outcomes, plan).for_each(Vec::clear);
    // The plan has its own sentences for what remains of an avoidable risk.
    diff.risks.retain(|risk| !is_avoided(risk) && !is_avoidable(risk.rule));
    let mut known: HashSet<_> = diff.risks.iter().map(|risk| to_found_risk(risk).identity()).collect();
    let mut added = Vec::new();
    for risk in open {
        if !known.insert(to_planned_risk(risk).identity()) {
            continue;
        }
        let Some(rule) = registered(&risk.rule) else { continue };
        let Some(object) = id(diff, &risk.object) else { continue };
        let instead = format!("keep the old values; `cpgen explain {rule}` has the details");
        added.push(Risk { stake: Stake::Service, object, rule, sentence: risk.sentence.clone(), instead });
    }
    diff.risks.extend(added);
}

/// Iterates over the refusals of each StatefulSet that the plan orphans and makes again.
pub fn avoided_refusals<'o>(outcomes: &'o mut [Outcome], plan: &Plan) -> impl Iterator<Item = &'o mut Vec<Refusal>> {
    let is_orphaned = |outcome: &&mut Outcome| {
        let orphans =
            |action: &Action| matches!(action, Action::OrphanStatefulSet { name } if *name == outcome.id.name);
        outcome.id.kind == "StatefulSet" && plan.stages.iter().flat_map(|stage| &stage.edge.actions).any(orphans)
    };
    outcomes.iter_mut().filter(is_orphaned).map(|outcome| &mut outcome.refusals)
}

/// Returns the identity of what a plan calls `KIND/NAME`.
fn id(diff: &Diff, object: &str) -> Option<Id> {
    let ids = || diff.outcomes.iter().map(|outcome| &outcome.id);
    ids().find(|id| of_id(id).to_string() == object).cloned().or_else(|| {
        let ((resource, name), namespace) = (object.split_once('/')?, ids().next()?.namespace.clone());
        let (kind, group) = resource.split_once('.').unwrap_or((resource, ""));
        Some(Id { group: group.to_owned(), kind: kind.to_owned(), namespace, name: name.to_owned() })
    })
}

/// True if a plan raises what brokers speak or write. That needs no Job and no second stage, so only the plan shows it.
pub fn raises_format(plan: &Plan) -> bool {
    plan.stages.iter().any(|stage| ["protocol", "message-format"].contains(&stage.name()))
}

/// Adds a risk for each stage without a rollback, and for each Job that cannot be undone.
pub fn add_points_of_no_return(diff: &mut Diff, plan: Option<&Plan>, has_runner: bool) {
    let mut points: Vec<(&'static str, String)> = Vec::new();
    for stage in plan.iter().flat_map(|plan| &plan.stages) {
        if let (Rollback::None { note }, Some(name)) = (&stage.rollback, registered(stage.name())) {
            points.push((name, format!("the stage `{name}` is a point of no return. {}", note.trim_end_matches('.'))));
        }
    }
    // A plan repeats the stage of a Job that the old manifests have run. Only a runner stops there again.
    let has_run = |name: &str| {
        let stage = JOBS_WITHOUT_RETURN.iter().find(|entry| entry.1 == name).map(|entry| entry.0);
        stage.is_some() && diff.outcomes.iter().any(|outcome| label(&outcome.old, STAGE_LABEL) == stage)
    };
    points.retain(|(name, _)| has_runner || !has_run(name));
    for (name, effect) in jobs_without_return(diff) {
        if !points.iter().any(|(known, _)| *known == name) {
            points.push((name, format!("a Job is a point of no return: it {effect}")));
        }
    }
    let Some(nodes) = running_nodes(diff).map(|outcome| outcome.id.clone()) else { return };
    diff.risks.extend(points.into_iter().map(|(rule, sentence)| Risk {
        stake: Stake::Service,
        object: nodes.clone(),
        rule,
        sentence,
        instead: "leave it to a later change, until you are sure that you need no rollback".to_owned(),
    }));
}

fn label<'o>(object: &'o Option<Object>, name: &str) -> Option<&'o str> {
    object.as_ref()?.stored["metadata"]["labels"][name].as_str()
}

fn running_nodes(diff: &Diff) -> Option<&Outcome> {
    let is_node = |outcome: &&Outcome| matches!(label(&outcome.old, "app.kubernetes.io/name"), Some("kafka" | "kraft"));
    diff.outcomes.iter().filter(|outcome| outcome.id.kind == "StatefulSet").find(is_node)
}

/// Iterates over the name and the effect of each such Job that has not run for its version. Its ConfigMap shows that, because the
/// Jobs of older releases expire. A new cluster is formatted as the Job would leave it.
fn jobs_without_return(diff: &Diff) -> impl Iterator<Item = (&'static str, &'static str)> {
    const VERSION: &str = "app.kubernetes.io/version";
    JOBS_WITHOUT_RETURN.into_iter().filter_map(|(stage, name, effect)| {
        let is_new = |outcome: &Outcome| {
            let is_its_own = outcome.id.kind == "ConfigMap" && label(&outcome.new, STAGE_LABEL) == Some(stage);
            is_its_own && label(&outcome.old, VERSION) != label(&outcome.new, VERSION)
        };
        (running_nodes(diff).is_some() && diff.outcomes.iter().any(is_new)).then_some((name, effect))
    })
}
