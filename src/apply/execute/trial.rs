//! What has to hold before a node loses a PVC, beside the copies on the other nodes: it gets a new volume, has room for its data,
//! and gets its vote back.

use std::slice::from_ref;

use serde_json::Value;

use super::wait::Waiter;
use super::{Executor, parking, room};
use crate::apply::decide::replacement::{DiskSwap, DiskSwaps, refusal};
use crate::apply::decide::trial;
use crate::apply::session::Session;
use crate::apply::{Error, Result, listed};
use crate::cluster::{ApplyMode, Cascade, ObjectRef, Query};
use crate::manifest::json::text;
use crate::model::part::version::PlatformVersion;
use crate::model::resolved::STAGE_LABEL;
use crate::observe::live::{Pod, Pvc};
use crate::observe::{self, Depth, Fact, Sight, pod};
use crate::roller::{Refusal, Replacement};

impl Executor<'_, '_, '_> {
    /// Checks all nodes of an edit before their StatefulSet changes. The roll checks each of them again in its turn.
    pub(super) fn try_disks(&mut self, swaps: &DiskSwaps, mode: &ApplyMode, waiter: &Waiter) -> Result<()> {
        let session = self.session;
        let sight = look(session)?;
        check_copies(swaps, &sight)?;

        for swap in swaps.outdated() {
            check_return(swap, &sight, session)?;
            parking::check_right(session, running(swap, &sight)?.1)?;
        }
        let scheduled =
            swaps.outdated().filter(|swap| running(swap, &sight).is_ok_and(|(_, pod)| Pod(pod).node().is_some()));
        self.try_all_volumes(&Vec::from_iter(scheduled), false, &sight, mode, waiter)
    }

    /// Checks one node just before its stop. Returns false if it has to get a Kubernetes node first.
    pub(super) fn try_node(
        &mut self,
        swap: &DiskSwap,
        is_named: bool,
        sight: &Sight,
        mode: &ApplyMode,
        waiter: &Waiter,
    ) -> Result<bool> {
        if needs_trial(swap, is_named, sight)? && Pod(running(swap, sight)?.1).node().is_none() {
            return Ok(false);
        }
        check_return(swap, sight, self.session)?;
        self.try_all_volumes(&[swap], is_named, sight, mode, waiter).map(|()| true)
    }

    /// Tries the new volumes of the nodes that need that, and have had no trial in this task.
    fn try_all_volumes(
        &mut self,
        swaps: &[&DiskSwap],
        is_named: bool,
        sight: &Sight,
        mode: &ApplyMode,
        waiter: &Waiter,
    ) -> Result<()> {
        let mut objections = Vec::new();
        for swap in swaps {
            if !needs_trial(swap, is_named, sight)? || self.tried_pods.contains(&swap.pod) {
                continue;
            }
            let claims = self.try_volumes(swap, running(swap, sight)?.1, mode, waiter)?;
            if claims.is_empty() || !claims.iter().all(|claim| Pvc(claim).is_provisioned()) {
                let writer = self.session.writer();
                swap.claims.iter().try_for_each(|old| writer.merge(&ObjectRef::of(old), &trial::mark(swap)))?;
                objections.push(trial::objection());
            }
            self.tried_pods.insert(swap.pod.clone());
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
            refusal(&swap.pod, format!("the trial of its new volume on {node} has failed: {}. {fix}", error.line()))
        })?;
        let volumes = Vec::from_iter(claims.iter().map(|claim| format!("pv/{}", text(claim, "/spec/volumeName"))));
        if !volumes.is_empty() {
            console.say(format!("  releasing {}, which stays if its reclaim policy is Retain", listed(&volumes)));
        }
        // They count against the quota.
        waiter.until_gone(&claims).map(|()| claims)
    }
}

pub fn look(Session { cluster, .. }: &Session) -> Result<Sight> {
    let sight = Sight::read(cluster.kubectl, &cluster.namespace, &cluster.platform, &[], Depth::Clients)?;
    check_claims_are_read(&sight).map(|()| sight)
}

pub fn check_claims_are_read(sight: &Sight) -> Result<()> {
    match sight.unread() {
        Some(reason) => {
            Err(Error::Stopped(format!("no PVC is deleted, because the pods and PVCs cannot be read: {reason}")))
        }
        None => Ok(()),
    }
}

/// Returns the node of a swap, and its pod.
fn running<'s>(swap: &DiskSwap, sight: &'s Sight) -> Result<(usize, &'s Value)> {
    let found = sight.platform.find(&swap.pod).and_then(|node| Some((node, sight.pod(node)?)));
    found.ok_or_else(|| refusal(&swap.pod, "it has no pod now"))
}

/// Fails if a node could never do without its disks, or if none can now. One that lags goes first, and the others then follow.
fn check_copies(swaps: &DiskSwaps, sight: &Sight) -> Result<()> {
    let (mut delays, mut can_begin) = (Vec::new(), false);
    for swap in swaps.outdated() {
        match Replacement::of_edit(&swap.pod).check_before_stop(&sight.platform) {
            _ if swap.is_blank() => can_begin = true,
            Ok(()) => can_begin = true,
            Err(delay @ Refusal::NotYet(_)) => delays.push(refusal(&swap.pod, delay)),
            Err(lasting) => return Err(refusal(&swap.pod, lasting)),
        }
    }
    delays.into_iter().next().filter(|_| !can_begin).map_or(Ok(()), Err)
}

/// False for a node that has nothing to lose by a volume that does not come. One that only starts will serve again.
fn needs_trial(swap: &DiskSwap, is_named: bool, sight: &Sight) -> Result<bool> {
    let (node, pod) = running(swap, sight)?;
    let has_crashed = Pod(pod).all_containers().any(|container| container.restarts() > 0);
    let has_failed = is_named || has_crashed || Pod(pod).scheduling_failure().is_some();
    let is_down = has_failed && sight.platform.serves_nothing(&sight.platform.nodes[node]);
    Ok(!is_down && !swap.is_blank() && !trial::has_used_static_volume(swap))
}

/// Fails unless the node would get its data and its vote back.
fn check_return(swap: &DiskSwap, sight: &Sight, session: &Session) -> Result<()> {
    if swap.is_blank() {
        return Ok(());
    }
    let (node, pod) = running(swap, sight)?;
    let verdict = check_vote(swap, pod, sight, session).and_then(|()| room::check(swap, node, pod, sight, session));
    verdict.map_err(|obstacle| refusal(&swap.pod, obstacle))
}

/// An empty controller has a new directory id, which a dynamic quorum takes for another node.
fn check_vote(swap: &DiskSwap, pod: &Value, sight: &Sight, session: &Session) -> std::result::Result<(), Refusal> {
    // A combined node keeps the metadata on its first disk.
    let metadata_claim = pod::disks(pod).first().and_then(|disk| disk.claim);
    let loses_metadata = swap.claims.iter().any(|claim| Some(pod::name(claim)) == metadata_claim);
    let version = PlatformVersion(pod::label(&swap.set, "app.kubernetes.io/version").to_owned());
    if !(pod::is_controller(pod) && loses_metadata && version.may_lose_votes()) {
        return Ok(());
    }

    match observe::has_dynamic_quorum(session.cluster.kubectl, sight) {
        Fact::Known(false) => Ok(()),
        Fact::Known(true) => Err(Refusal::LosesVote),
        Fact::Unknown(reason) => Err(Refusal::Unchecked(format!("its `kraft.version` is unknown: {reason}"))),
    }
}
