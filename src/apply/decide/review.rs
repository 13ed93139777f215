//! Judges the change of one platform: its stages, its risks, and what of these the values accept.
//!
//! `cpgen diff` prints the result. `cpgen apply`, `cpgen rollback` and the runner begin each change with it, so CI and the cluster
//! ask for the same keys.

use kube_verdict::diff::{Diff, Fate, Id, Status};

use super::staging::{self, Sides, Stages};
use crate::change::accept::{Acceptances, Objection};
use crate::change::risks::RiskName;
use crate::plan::format::Plan;
use crate::plan::{Request, Written, of_id};

/// What is known about a change beside its diff.
pub(crate) struct Change<'c> {
    /// The old and the new values.
    pub sides: Option<Sides<'c>>,
    pub acceptances: &'c Acceptances,
    /// True if cpgen carries out the stages, in the runner or in `cpgen apply`.
    pub is_staged: bool,
    /// True if stages that nobody carries out are a risk.
    pub minds_unstaged: bool,
    /// The platform that changes, if the values of another one accept for it.
    pub other_platform: Option<String>,
}

pub(crate) struct Review {
    /// `None` if the change can be applied at once.
    pub stages: Option<Stages>,
    /// The plan, if one was made. It may have a single stage.
    pub written: Option<Written>,
    /// The names with which a plan for this change is made.
    pub names: Vec<String>,
    /// True if the change needs stages, nothing carries them out, and the values do not accept that.
    pub is_unstaged: bool,
    /// True if PVCs are lost, and the values do not accept that.
    pub loses_claims: bool,
    pub accepted: Vec<Objection>,
    pub open: Vec<Objection>,
}

/// Accepted risks, and those that the stages avoid, leave `diff`.
pub(crate) fn review(diff: &mut Diff, change: Change, rendering: &Request) -> Review {
    let Change { sides, acceptances, is_staged, minds_unstaged, other_platform } = change;
    let of_platform = |objection: Objection| match &other_platform {
        Some(platform) => Objection::new(objection.risk, format!("{platform} {}", objection.text)),
        None => objection,
    };
    let about = |risk: RiskName, object: &Id, sentence: &str| {
        of_platform(Objection::about(risk, &of_id(object).to_string(), sentence))
    };
    let of_risk = |risk: &kube_verdict::diff::Risk| {
        about(RiskName::new(risk.rule), &risk.object, &risk.sentence).with_advice(format!("instead: {}", risk.instead))
    };
    let of_values = acceptances.names_for_plan(&Vec::from_iter(diff.risks.iter().map(of_risk)));
    let mut names = rendering.accepted.to_vec();
    names.extend(of_values.into_iter().filter(|name| !rendering.accepted.contains(name)));

    let (stages, written) = staging::needed(diff, sides, &Request { accepted: &names, ..*rendering });
    let plan = if let Some(Stages::Planned(plan)) = &stages { Some(plan) } else { None };
    plan.inspect(|plan| staging::follow(diff, plan, is_staged));
    let at_once = written.as_ref().map(|written| &written.plan).filter(|plan| staging::raises_format(plan));
    staging::add_points_of_no_return(diff, plan.or(at_once), is_staged);

    let (mut accepted, mut open) = (Vec::new(), Vec::new());
    let mut is_open = |objection: Objection| {
        let is_covered = acceptances.covers(&objection);
        if is_covered { &mut accepted } else { &mut open }.push(objection);
        !is_covered
    };
    diff.risks.retain(|risk| is_open(of_risk(risk)));
    let lost = diff.claims.iter().filter(|claims| claims.fate == Fate::Lost);
    let loses_claims =
        lost.filter(|claims| is_open(about(RiskName::LOST_PVC, &claims.cause, &claims.reason))).count() > 0;
    // Nothing is planned if the running values are unknown.
    let is_carried_out = is_staged && sides.is_some() && !matches!(stages, Some(Stages::Refused(_)));
    let is_refused =
        plan.is_some_and(|plan| staging::avoided_refusals(&mut diff.outcomes, plan).flatten().next().is_some());
    let is_unstaged = stages.is_some()
        && !is_carried_out
        && (!(minds_unstaged || is_refused) || is_open(of_platform(unstaged(plan, diff))));
    // Who accepts `unstaged` carries out the stages, and so gets around these refusals.
    if let Some(plan) = plan.filter(|_| !is_unstaged) {
        staging::avoided_refusals(&mut diff.outcomes, plan).for_each(Vec::clear);
    }
    Review { stages, written, names, is_unstaged, loses_claims, accepted, open }
}

/// Returns the objection `unstaged`, which differs between changes with other stages or versions.
pub fn unstaged(plan: Option<&Plan>, diff: &Diff) -> Objection {
    let stages = plan.iter().flat_map(|plan| &plan.stages).map(|stage| stage.name());
    let sets =
        diff.outcomes.iter().filter(|outcome| outcome.id.kind == "StatefulSet" && outcome.status == Status::Changed);
    let sizes = sets.filter_map(|outcome| outcome.new.as_ref()).map(|set| {
        let version = set.stored["metadata"]["labels"]["app.kubernetes.io/version"].as_str().unwrap_or_default();
        format!("{} x {} {version}", set.stored["spec"]["replicas"], set.id.name)
    });
    let parts: Vec<String> = stages.map(str::to_owned).chain(sizes).collect();
    Objection::new(RiskName::UNSTAGED, format!("no runner carries out the stages ({})", parts.join(", ")))
}
