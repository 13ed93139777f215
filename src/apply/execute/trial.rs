//! What has to hold for all nodes before the first one loses a PVC for another class or size.

use std::slice::from_ref;

use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::Executor;
use super::replace::look;
use super::wait::Waiter;
use crate::apply::decide::replacement::{DiskSwap, DiskSwaps, refusal};
use crate::apply::decide::trial;
use crate::apply::session::Session;
use crate::apply::{Error, Result, listed};
use crate::cluster::{ApplyMode, Cascade, ErrorKind, ObjectRef, Query};
use crate::manifest::json::text;
use crate::model::resolved::STAGE_LABEL;
use crate::observe::live::{Pod, Pvc};
use crate::observe::{self, Fact, Sight, pod};
use crate::overview::bytes;
use crate::roller::Replacement;

/// The share of a new disk that today's data may take.
const FULLEST_PERCENT: u64 = 80;

impl Executor<'_, '_, '_> {
    pub(super) fn try_disks(&mut self, swaps: &DiskSwaps, mode: &ApplyMode, waiter: &Waiter) -> Result<()> {
        let session = self.session;
        let mut sight = look(session)?;
        let tried = Vec::from_iter(swaps.nodes.iter().filter(|swap| swap.needs_trial));
        for peer in &swaps.peers {
            let node = sight.platform.find(peer).map(|index| &sight.platform.nodes[index]);
            // Of a node that still has its old disk and is up, the checks below say more.
            let is_checked = node.is_some_and(|node| node.is_up()) && tried.iter().any(|swap| swap.pod == *peer);
            if !is_checked && Replacement::arrears(peer, &sight.platform).is_some() {
                self.refill(peer, &[], node.is_some_and(|node| node.is_broker).then_some(&swaps.refill), mode, waiter)?;
                sight = look(session)?;
            }
        }
        for swap in &tried {
            let pod = running(swap, &sight)?;
            // A node that waits for a volume is an obstacle to all others, until its own turn.
            if tried.len() == swaps.nodes.len()
                && let Some(obstacle) = Replacement::of_edit(&swap.pod).obstacle_before_stop(&sight.platform)
            {
                return Err(refusal(&swap.pod, &obstacle));
            }
            check_room(swap, &sight, session)?;
            check_parking(pod, session)?;
        }
        let mut objections = Vec::new();
        for swap in tried.into_iter().filter(|swap| !trial::has_used_static_volume(swap)) {
            let claims = self.try_volumes(swap, running(swap, &sight)?, mode, waiter)?;
            if claims.is_empty() || !claims.iter().all(|claim| Pvc(claim).is_provisioned()) {
                swap.claims
                    .iter()
                    .try_for_each(|old| session.writer().merge(&ObjectRef::of(old), &trial::mark(swap)))?;
                objections.push(trial::objection());
            }
        }
        self.approval.borrow_mut().object_late(&objections)
    }

    /// Runs the Job of the trial, and returns the PVCs that it has had.
    fn try_volumes(&mut self, swap: &DiskSwap, pod: &Value, mode: &ApplyMode, waiter: &Waiter) -> Result<Vec<Value>> {
        let session @ Session { cluster, console, .. } = self.session;
        let node = Pod(pod).node().unwrap_or_default();
        let job = trial::job(swap, node, &cluster.platform);
        let name = ObjectRef::of(&job);
        session.confirm_lock()?;
        console.say(format!("  trying a new volume for {} on {node}", swap.pod));
        waiter.until_gone(&self.delete(from_ref(&name), Cascade::Background)?)?;
        let verdict = self.run_job(&name, from_ref(&job), mode, waiter);
        let labels = vec![(STAGE_LABEL.to_owned(), Some(trial::STAGE.to_owned()))];
        let mut claims = cluster.kubectl.list(&Query { labels, ..cluster.query(&["persistentvolumeclaim"]) })?.objects;
        claims.retain(|claim| pod::name(claim).starts_with(&name.name));
        session.confirm_lock()?;
        self.prune(from_ref(&name))?;
        verdict.map_err(|error| {
            let fix = "Choose a class that has volumes there, or move brokers to a new pool";
            refusal(&swap.pod, &format!("the trial of its new volume on {node} has failed: {}. {fix}", error.line()))
        })?;
        let volumes = Vec::from_iter(claims.iter().map(|claim| format!("pv/{}", text(claim, "/spec/volumeName"))));
        if !volumes.is_empty() {
            console.say(format!("  releasing {}, which stays if its reclaim policy is Retain", listed(&volumes)));
        }
        // They count against the quota.
        waiter.until_gone(&claims).map(|()| claims)
    }
}

fn running<'s>(swap: &DiskSwap, sight: &'s Sight) -> Result<&'s Value> {
    let found = sight.platform.find(&swap.pod).and_then(|index| sight.pod(index));
    found.ok_or_else(|| refusal(&swap.pod, "it has no pod now"))
}

/// Fails unless the data of each disk fits its successor.
pub fn check_room(swap: &DiskSwap, sight: &Sight, session: &Session) -> Result<()> {
    let pod = running(swap, sight)?;
    for (_, template) in swap.templates() {
        let (name, size) = (pod::name(template), Pvc(template).requested_size());
        let path = pod::disks(pod).into_iter().find(|disk| disk.name == name).map_or("", |disk| disk.path);
        let used = match observe::used_bytes(session.cluster.kubectl, sight, pod, path) {
            Fact::Known(used) => used,
            Fact::Unknown(reason) => {
                return Err(refusal(&swap.pod, &format!("the size of the data on {name} is unknown: {reason}")));
            }
        };
        let needed = used.saturating_mul(100) / FULLEST_PERCENT;
        if Quantity::parse(size).is_none_or(|size| size.units() < needed) {
            let (used, least) = (bytes(used), needed.div_ceil(1 << 30));
            return Err(refusal(
                &swap.pod,
                &format!(
                    "{name} has {used}, which is more than {FULLEST_PERCENT} % of {size}; ask for at least {least}Gi"
                ),
            ));
        }
    }
    Ok(())
}

/// Sends an empty patch, so that a missing right shows before the StatefulSet changes.
fn check_parking(pod: &Value, session: &Session) -> Result<()> {
    match session.writer().merge(&ObjectRef::of(pod), &json!({})) {
        Err(Error::Kubectl(error)) if error.kind == ErrorKind::Forbidden => {
            let fix = if session.options.is_runner {
                "set `gitops.runner.alwaysRoll: true`"
            } else {
                "add that to your Role"
            };
            Err(refusal(pod::name(pod), &format!("the run needs `patch` on pods; {fix}")))
        }
        result => result,
    }
}
