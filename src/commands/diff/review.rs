//! Splits a comparison into platforms, and lets [`review`] judge each with its values.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::mem::take;

use kube_verdict::diff::{Diff, Id, Status};
use kube_verdict::verdict::Exceptions;

use super::origin::{Origins, PlatformId, Rendered};
use crate::apply::decide::{Change, Sides, Stages, review};
use crate::change::accept::{Acceptances, Objection, SECTION, is_key_for};
use crate::change::risks::RiskName;
use crate::change::summary;
use crate::plan::{Request, Side};
use crate::render::Templates;
use crate::values::Node;

/// What the report says about one platform, beside its objects.
pub struct Review {
    pub platform: PlatformId,
    /// What the author has changed.
    pub summary: Vec<String>,
    /// `None` if the change can be applied at once.
    pub stages: Option<Stages>,
    pub has_runner: bool,
    /// True if the change needs stages, nothing carries them out, and the values do not accept that.
    pub is_unstaged: bool,
    /// True if PVCs are lost, and the values do not accept that.
    pub loses_claims: bool,
    /// The key and the text of each risk that the values accept.
    pub accepted: Vec<(String, String)>,
    /// The new keys that each let a run delete one PVC, with their text.
    pub deleting_keys: Vec<(String, String)>,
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
            let deleting_keys = self.deleting_keys(&platform);
            if is_changed || !part.risks.is_empty() || !deleting_keys.is_empty() {
                let review = self.platform(platform, &mut part, &mut unused);
                let is_for_claim = |(key, _): &(String, String)| review.accepted.iter().all(|(other, _)| other != key);
                reviews
                    .push(Review { deleting_keys: deleting_keys.into_iter().filter(is_for_claim).collect(), ..review });
            }
            diff.outcomes.extend(part.outcomes);
            diff.risks.extend(part.risks);
            diff.claims.extend(part.claims);
        }
        diff.outcomes.sort_by_key(|outcome| positions[&outcome.id]);
        for (key, _) in reviews.iter().flat_map(|review| review.accepted.iter().chain(&review.deleting_keys)) {
            unused.remove(key);
        }
        (reviews, unused)
    }

    /// Returns the keys for `replace-disk` that the change adds. Only the cluster knows their PVCs.
    fn deleting_keys(&self, platform: &PlatformId) -> Vec<(String, String)> {
        let open = |origins: &Origins| origins.get(platform).and_then(Rendered::open);
        let Some(new) = open(self.new).filter(|new| new.tree.get(&[SECTION]).is_some()) else { return Vec::new() };
        let acceptances = Acceptances::new(open(self.old).as_ref().map(|old| &old.tree), &new.tree);

        let text = |key: &str| Some(new.tree.get(&[SECTION, key])?.to_json().as_str()?.to_owned());
        let keys = acceptances.added().filter(|key| is_key_for(key, &RiskName::REPLACE_DISK));
        keys.map(|key| (key.clone(), text(key).unwrap_or_default())).collect()
    }

    fn platform(&self, platform: PlatformId, diff: &mut Diff, added_keys: &mut BTreeSet<String>) -> Review {
        // A platform that is removed or renamed has no new values, so the first other one accepts for it.
        let home = self.new.get_key_value(&platform).or(self.new.first_key_value()).map(|(home, _)| home);
        let open = |origins: &Origins| origins.get(home?).and_then(Rendered::open);
        let (old, new, is_own) = (open(self.old), open(self.new), home == Some(&platform));
        let acceptances = new.as_ref().map(|new| Acceptances::new(old.as_ref().map(|old| &old.tree), &new.tree));
        let acceptances = &acceptances.unwrap_or_default();
        added_keys.extend(acceptances.added().cloned());
        let has_runner = is_own && new.as_deref().is_some_and(has_runner);
        let both = self.old.get(&platform).zip(self.new.get(&platform));
        let both = both.and_then(|(old, new)| old.comparable_to(new).zip(new.comparable_to(old)));
        let summary = summary(diff, both.as_ref().map(|(old, new)| [&old.tree, &new.tree]));
        let change = Change {
            sides: old.as_deref().zip(new.as_deref()).filter(|_| is_own).map(|both| Sides::Values(both.into())),
            acceptances,
            is_staged: has_runner,
            minds_unstaged: self.minds_unstaged,
            other_platform: (!is_own).then(|| platform.to_string()),
        };
        let (templates, exceptions) = (&Templates::default(), &Exceptions::new(env!("CARGO_PKG_NAME")));
        let judged = review(diff, change, &Request { templates, exceptions, accepted: &[], cleans_up: false });
        // The Job of a plan measures these.
        for name in &judged.names {
            added_keys.remove(&acceptances.key(&Objection::measured(name)));
        }
        let lines = new.filter(|_| !judged.open.is_empty()).map(|_| acceptances.lines(&judged.open));
        Review {
            summary,
            stages: judged.stages,
            has_runner,
            is_unstaged: judged.is_unstaged,
            loses_claims: judged.loses_claims,
            accepted: judged.accepted.into_iter().map(|one| (acceptances.key(&one), one.text)).collect(),
            deleting_keys: Vec::new(),
            to_accept: home.cloned().zip(lines),
            platform,
        }
    }
}

fn has_runner(side: &Side) -> bool {
    side.tree.get(&["gitops", "runner"]).is_some_and(|runner| runner.node != Node::Null)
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
