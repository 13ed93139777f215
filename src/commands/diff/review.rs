//! Judges the change of each platform with its values: its stages, its points of no return, and what the values accept.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::mem::take;

use kube_verdict::diff::{Diff, Fate, Id, Status};

use super::origin::{Origins, PlatformId, Rendered};
use super::stages::{self, Stages};
use crate::change::accept::Acceptances;
use crate::change::risks::UNSTAGED;
use crate::plan::format::Plan;
use crate::plan::{Side, of_id};
use crate::values::Node;

/// What the report says about one platform, beside its objects.
pub struct Review {
    pub platform: PlatformId,
    /// `None` if the change can be applied at once.
    pub stages: Option<Stages>,
    pub has_runner: bool,
    /// True if the change needs stages, nothing carries them out, and the values do not accept that.
    pub is_unstaged: bool,
    /// True if PVCs are lost, and the values do not accept that.
    pub loses_claims: bool,
    /// The key and the text of each risk that the values accept.
    pub accepted: Vec<(String, String)>,
    /// The platform whose values can accept the other risks, and the YAML for that.
    pub to_accept: Option<(PlatformId, String)>,
}

/// The values of both sides.
pub struct Reviewer<'a> {
    pub old: &'a Origins,
    pub new: &'a Origins,
    /// True if a change without stages fails, so that the user may want to accept it.
    pub minds_unstaged: bool,
}

impl Reviewer<'_> {
    /// Returns a review of each platform that changes, and the keys that the change adds to `accept` without any effect. Accepted
    /// risks, and those that a runner avoids, leave `diff`.
    pub fn review(&self, diff: &mut Diff) -> (Vec<Review>, BTreeSet<String>) {
        let positions: HashMap<Id, usize> = diff.outcomes.iter().map(|outcome| outcome.id.clone()).zip(0..).collect();
        let (mut reviews, mut unused) = (Vec::new(), BTreeSet::new());
        for (platform, mut part) in split(diff) {
            let is_changed = part.outcomes.iter().any(|outcome| outcome.status != Status::Unchanged);
            if is_changed || !part.risks.is_empty() {
                reviews.push(self.platform(platform, &mut part, &mut unused));
            }
            diff.outcomes.extend(part.outcomes);
            diff.risks.extend(part.risks);
            diff.claims.extend(part.claims);
        }
        diff.outcomes.sort_by_key(|outcome| positions[&outcome.id]);
        for (key, _) in reviews.iter().flat_map(|review| &review.accepted) {
            unused.remove(key);
        }
        (reviews, unused)
    }

    fn platform(&self, platform: PlatformId, diff: &mut Diff, added_keys: &mut BTreeSet<String>) -> Review {
        // A platform that is removed or renamed has no new values, so the first other one accepts for it.
        let home = self.new.get_key_value(&platform).or(self.new.first_key_value()).map(|(home, _)| home);
        let open = |origins: &Origins| origins.get(home?).and_then(Rendered::open);
        let (old, new, is_own) = (open(self.old), open(self.new), home == Some(&platform));
        let acceptances = new.as_ref().map(|new| Acceptances::new(old.as_ref().map(|old| &old.tree), &new.tree));
        added_keys.extend(acceptances.iter().flat_map(Acceptances::added).cloned());

        let sides = old.as_ref().zip(new.as_ref()).filter(|_| is_own).map(<[&Side; 2]>::from);
        let stages = stages::needed(diff, sides, &acceptances.as_ref().map(Acceptances::names).unwrap_or_default());
        let has_runner = is_own && new.as_ref().is_some_and(has_runner);
        let plan = if let Some(Stages::Planned(plan)) = &stages { Some(plan) } else { None };
        plan.inspect(|plan| stages::follow(diff, plan, has_runner));
        stages::add_points_of_no_return(diff, plan, has_runner);

        let (mut accepted, mut open) = (Vec::new(), Vec::new());
        let mut is_open = |name: &'static str, text: String| {
            let text = if is_own { text } else { format!("{platform} {text}") };
            match acceptances.as_ref().filter(|acceptances| acceptances.covers(name, &text)) {
                Some(acceptances) => accepted.push((acceptances.key(name, &text), text)),
                None => {
                    open.push((name, text));
                    return true;
                }
            }
            false
        };
        let text = |object: &Id, sentence: &str| format!("{}: {sentence}", of_id(object));
        diff.risks.retain(|risk| is_open(risk.rule, text(&risk.object, &risk.sentence)));
        let lost = diff.claims.iter().filter(|claims| claims.fate == Fate::Lost);
        let loses_claims = lost.filter(|claims| is_open("lost-pvc", text(&claims.cause, &claims.reason))).count() > 0;
        // A runner plans nothing if the running manifests carry no values.
        let is_carried_out = has_runner && old.is_some() && !matches!(stages, Some(Stages::Refused(_)));
        let is_refused =
            plan.is_some_and(|plan| stages::avoided_refusals(&mut diff.outcomes, plan).flatten().next().is_some());
        let is_unstaged = stages.is_some()
            && !is_carried_out
            && (!(self.minds_unstaged || is_refused) || is_open(UNSTAGED, unstaged(plan, diff)));
        // Who accepts `unstaged` carries out the stages, and so gets around these refusals.
        if let Some(plan) = plan.filter(|_| !is_unstaged) {
            stages::avoided_refusals(&mut diff.outcomes, plan).for_each(Vec::clear);
        }
        let lines = acceptances
            .filter(|_| !open.is_empty())
            .map(|acceptances| acceptances.lines(open.iter().map(|(name, text)| (*name, text.as_str()))));
        Review {
            stages,
            has_runner,
            is_unstaged,
            loses_claims,
            accepted,
            to_accept: home.cloned().zip(lines),
            platform,
        }
    }
}

fn has_runner(side: &Side) -> bool {
    side.tree.get(&["gitops", "runner"]).is_some_and(|runner| runner.node != Node::Null)
}

/// Returns the text of the risk `unstaged`, which differs between changes with other stages or versions.
fn unstaged(plan: Option<&Plan>, diff: &Diff) -> String {
    let stages = plan.iter().flat_map(|plan| &plan.stages).map(|stage| stage.name());
    let sets =
        diff.outcomes.iter().filter(|outcome| outcome.id.kind == "StatefulSet" && outcome.status == Status::Changed);
    let sizes = sets.filter_map(|outcome| outcome.new.as_ref()).map(|set| {
        let version = set.stored["metadata"]["labels"]["app.kubernetes.io/version"].as_str().unwrap_or_default();
        format!("{} x {} {version}", set.stored["spec"]["replicas"], set.id.name)
    });
    let parts: Vec<String> = stages.map(str::to_owned).chain(sizes).collect();
    format!("no runner carries out the stages ({})", parts.join(", "))
}

/// Moves the outcomes, risks and claims of `diff` into one part for each platform.
fn split(diff: &mut Diff) -> BTreeMap<PlatformId, Diff> {
    let mut parts: BTreeMap<PlatformId, Diff> = BTreeMap::new();
    let mut owners: HashMap<Id, PlatformId> = HashMap::new();
    for outcome in take(&mut diff.outcomes) {
        let Some(object) = outcome.new.as_ref().or(outcome.old.as_ref()) else { continue };
        let platform = PlatformId::of(&outcome.id.namespace, &object.stored);
        owners.insert(outcome.id.clone(), platform.clone());
        parts.entry(platform).or_default().outcomes.push(outcome);
    }
    let owner = |id: &Id| {
        owners.get(id).cloned().unwrap_or_else(|| PlatformId { namespace: id.namespace.clone(), name: String::new() })
    };
    for risk in take(&mut diff.risks) {
        parts.entry(owner(&risk.object)).or_default().risks.push(risk);
    }
    for claims in take(&mut diff.claims) {
        parts.entry(owner(&claims.cause)).or_default().claims.push(claims);
    }
    parts
}
