//! What the user reads of a roll: its progress, and the error with which it gives up. That says why it waits, and what would lead on.

use std::time::Duration;

use super::super::wait::{Waiter, short};
use super::{RollProgress, Rolling, with_waivers};
use crate::apply::Error;
use crate::apply::approval::Approval;
use crate::apply::decide::Checks;
use crate::apply::decide::rolling::{Targets, need_objection, recovery_objection, unknown_objection};
use crate::apply::session::Session;
use crate::observe::rollout::Rollout;
use crate::observe::{Sight, roll};
use crate::roller::{Obstacle, Offer, Pause, Roll};

impl Rolling<'_, '_, '_> {
    fn why(&self) -> &str {
        if self.progress.explanation.is_empty() { &self.progress.reason } else { &self.progress.explanation }
    }

    pub(super) fn show(&self, is_complete: bool) {
        let RollProgress { done, total, estimate, .. } = &self.progress;
        if *total == 0 || is_complete && self.roll.batches == 0 {
            return;
        }
        let (title, participle) = match self.targets {
            Targets::Held(_) => ("nodes".to_owned(), "updated"),
            Targets::Stuck(set) => (short(set), "replaced"),
            Targets::Disks(_) => ("disks".to_owned(), "replaced"),
            Targets::Pods(_) => ("pods".to_owned(), "restarted"),
        };
        let mut text = format!("{done} of {total} {participle}");
        if !is_complete && self.roll.batches > 0 {
            text.push_str(&format!(", batch {}{estimate}", self.roll.batches));
        }
        let rollout = Rollout { done: *done, total: *total, text, is_complete, has_failed: false };
        self.waiter.session.console.show(&title, &rollout, self.why());
    }

    /// Returns the error that ends a wait.
    pub(super) fn stall(&self, waited: Duration) -> Error {
        let Rolling { waiter, roll, goal, checks, targets, .. } = self;
        let (Some(pause), Some(sight)) = (&self.pause, &self.sight) else {
            return error(waiter.session, waited, self.why(), None, None);
        };
        let (approval, now) = (&self.approval.borrow(), self.progress.last_turn);
        let offer = with_waivers(approval, checks, goal, |waivers| roll.offer(&sight.platform, goal, waivers, now));
        // No acceptance waives a check of a replacement.
        let acceptances =
            acceptances(&offer, sight, targets, checks, approval).filter(|_| !matches!(targets, Targets::Disks(_)));
        error(waiter.session, waited, self.why(), way_back(pause, sight, roll, targets, waiter), acceptances)
    }
}

/// The last two arguments are the sentences of [`way_back`] and [`acceptances`].
fn error(
    session: &Session,
    waited: Duration,
    why: &str,
    way_back: Option<String>,
    acceptances: Option<String>,
) -> Error {
    let Session { cluster, options, .. } = session;
    let (seconds, separator) = (waited.as_secs(), if why.is_empty() { "" } else { ": " });
    let cause = format!("no progress for {seconds} s, so no further pod stops{separator}{}", why.trim_end_matches('.'));
    let repair = format!(
        "{} what `cpgen status {} -n {}` shows, and {}",
        if way_back.is_some() { "To go on, repair" } else { "Repair" },
        cluster.platform,
        cluster.namespace,
        options.repeat(),
    );
    Error::Stopped(Vec::from_iter([Some(cause), way_back, Some(repair), acceptances].into_iter().flatten()).join(". "))
}

/// Returns the sentence about a replaced pod that the change has broken, or may have.
fn way_back(pause: &Pause, sight: &Sight, roll: &Roll, targets: &Targets, waiter: &Waiter) -> Option<String> {
    let (name, cluster) = (&sight.platform.nodes[pause.awaited?].name, &waiter.session.cluster);
    if let Targets::Disks(_) = targets {
        let revert = waiter.way_back.map(|way| format!("{way}, or ")).unwrap_or_default();
        let flags = format!("--name {} -n {}", cluster.platform, cluster.namespace);
        return Some(format!("If its disk is the cause, {revert}run `cpgen restart {name} --replace-disk {flags}`"));
    }
    let rollback = format!("run `cpgen rollback --name {} -n {}`", cluster.platform, cluster.namespace);
    let way = waiter.way_back.or(matches!(targets, Targets::Pods(_)).then_some(&rollback));
    match pause.obstacle {
        Obstacle::Broken(_) if roll.away.get(name)?.is_changed => {
            let advice = way.map(|way| format!("; to go back, {way}")).unwrap_or_default();
            Some(format!("{name} worked before this change, so no acceptance stops another pod{advice}"))
        }
        Obstacle::Broken(_) => Some(format!("{name} worked before its restart, so no acceptance stops another pod")),
        Obstacle::Firm => Some(format!("If the change is the cause, {}", waiter.way_back?)),
        _ => None,
    }
}

/// Returns the sentence with the acceptances of an offer.
fn acceptances(
    offer: &Offer,
    sight: &Sight,
    targets: &Targets,
    checks: &Checks,
    approval: &Approval,
) -> Option<String> {
    let (name, mut objections) = (|node: usize| &sight.platform.nodes[node].name, Vec::new());
    for obstacle in &offer.obstacles {
        objections.push(match *obstacle {
            Obstacle::Need(node) => match (targets, roll::spent_foreign_budget(&sight.observation, sight.pod(node)?)) {
                (Targets::Pods(_), Some(budget)) => {
                    return Some(format!("PodDisruptionBudget {budget} allows no eviction of {} either", name(node)));
                }
                _ => need_objection(name(node)),
            },
            Obstacle::Recovery(node) => recovery_objection(name(node)),
            Obstacle::Unknown => unknown_objection(),
            Obstacle::Firm | Obstacle::Broken(_) => return None,
        });
    }
    objections.extend(offer.hazards.iter().filter_map(|hazard| checks.objection(hazard)));
    objections.retain(|objection| !approval.covers(objection));
    let texts = Vec::from_iter(objections.iter().map(|objection| objection.text.as_str()));
    (!texts.is_empty()).then(|| format!("Otherwise {}; {}", texts.join(", and "), approval.way_on(&objections)))
}
