//! Replaces disks of one node. The deletion of a PVC cannot be undone, so:
//!
//! 1. If the others hold everything, the pod is parked and stopped.
//! 2. Its kubelet has to report that the server has ended.
//! 3. A new look has to show that the others hold everything. Then the PVCs are deleted, by their UIDs.
//! 4. The pod is released, also after a failure. Its successor gets a new PVC for each that is deleted.
//! 5. The run waits until that pod has its replicas and its vote back.
//!
//! The finalizer and the UIDs are all of its state. After a kill, the same `cpgen restart` continues. Any other run releases the pod first.

use std::slice::from_ref;
use std::time::Duration;

use serde_json::Value;

use super::pods::Stopper;
use super::trial::check_room;
use super::wait::{FOLLOW, Look, Waiter};
use super::{Executor, Gate, failed_deletion, still_there};
use crate::apply::decide::replacement::{DiskSwap, refusal};
use crate::apply::decide::rolling::Targets;
use crate::apply::look::inventory::is_deleted;
use crate::apply::run::changed;
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::cluster::{ApplyMode, Cascade, ErrorKind, ObjectRef, Patch};
use crate::observe::live::{Pod, uid};
use crate::observe::roll::parking::{self, is_parked};
use crate::observe::rollout::Rollout;
use crate::observe::{Depth, Sight, pod};
use crate::roller::Replacement;

pub const AGAIN: Duration = Duration::from_secs(3);
/// The time for an election and for the ISRs to shrink. The node is down meanwhile, and another one may have failed.
const HANDOVER: Duration = Duration::from_secs(45);

impl Executor<'_, '_, '_> {
    pub(super) fn replace_disks(
        &mut self,
        swap: &DiskSwap,
        refill: &[Value],
        mode: &ApplyMode,
        waiter: &Waiter,
    ) -> Result<()> {
        let (session, DiskSwap { pod: name, claims, .. }) = (self.session, swap);
        // The acceptance is bound to the PVCs. Hours may have passed, so the pod can be a new one.
        let pod = &session
            .cluster
            .get(&[ObjectRef::new("", "Pod", name)])?
            .pop()
            .ok_or_else(|| changed(name, session.options))?;
        let erased = self.stop_parked(pod, swap, waiter).and_then(|mut replacement| {
            await_end(pod, waiter)?;
            erase(&mut replacement, pod, claims, waiter)
        });
        // Without the lock, another run may rely on the finalizer.
        let released = session.confirm_lease().and_then(|()| release(session, pod));
        if released.is_ok() && erased.is_err() {
            session.if_interrupted(
                &format!("Kubernetes runs {name} with the PVCs that have not been deleted"),
                "begins again",
            );
        }
        erased.and(released)?;
        session.if_interrupted(&format!("{name} goes on copying its data"), "does not replace that disk again");
        self.refill(name, claims, (pod::component(pod) == "kafka").then_some(refill), mode, waiter)
    }

    fn stop_parked(&mut self, pod: &Value, swap: &DiskSwap, waiter: &Waiter) -> Result<Replacement> {
        let (session, name, targets) = (self.session, pod::name(pod), Targets::Pods(vec![pod.clone()]));
        let note_parking = || {
            session.if_interrupted(
                &format!("{name} may stay down, and `cpgen status` says how to release it"),
                "continues",
            )
        };
        if swap.needs_trial {
            check_room(swap, &look(session)?, session)?;
        }
        let (mut stopper, mut begun) = (Stopper::new(session, &targets), None);
        let obstacle = wait(waiter, name, "stopping", |_| {
            let is_stale = session.begin_look();
            let sight = look(session)?;
            let (node, live) = find(pod, &sight).ok_or_else(|| changed(name, session.options))?;
            let replacement = begun.insert(match swap.needs_trial {
                true => Replacement::of_edit(name),
                false => Replacement::of(node, &sight.platform),
            });
            if pod::is_stopping(live) {
                return if is_parked(live) {
                    Ok(None)
                } else {
                    Err(refusal(name, "somebody else is stopping it; wait for its next pod"))
                };
            }
            if let Some(obstacle) = replacement.obstacle_before_stop(&sight.platform) {
                // A broker with a corrupt file begins a recovery before each crash.
                let may_pass = sight.platform.nodes[node].may_recover_logs();
                return if may_pass { Ok(Some(obstacle)) } else { Err(refusal(name, &obstacle)) };
            }
            if still_there(session, &swap.claims)?.len() < swap.claims.len() {
                return Err(changed(&format!("a PVC of {name}"), session.options));
            }
            self.pass(Gate::Pods(&[live]))?;
            note_parking();
            set_parked(session, pod, true)?;
            let outcome = stopper.stop(&[node], &sight, false, &is_stale)?;
            Ok(outcome.stopped.is_empty().then_some(outcome.obstacle))
        })?;
        note_parking();
        begun.filter(|_| obstacle.is_none()).ok_or_else(|| refusal(name, &obstacle.unwrap_or_default()))
    }
}

fn await_end(pod: &Value, waiter: &Waiter) -> Result<()> {
    let obstacle = wait(waiter, pod::name(pod), "stopping", |_| {
        let has_stopped = Pod(&parked(waiter.session, pod)?).has_stopped();
        Ok((!has_stopped).then(|| "its kubelet has not reported the end of its server".to_owned()))
    })?;
    obstacle.map_or(Ok(()), |obstacle| Err(refusal(pod::name(pod), &obstacle)))
}

fn erase(replacement: &mut Replacement, pod: &Value, claims: &[Value], waiter: &Waiter) -> Result<()> {
    let (session @ Session { cluster, console, .. }, name) = (waiter.session, pod::name(pod));
    let obstacle = wait(waiter, name, "checking the other nodes", |waited| {
        let is_stale = session.begin_look();
        // After an outage, the wait repeats this turn, and so the checks.
        let pending = session.writer().undeleted(&Vec::from_iter(claims))?;
        if pending.is_empty() {
            return Ok(None);
        }
        if let Some(obstacle) = replacement.obstacle_after_stop(&look(session)?.platform) {
            return if waited < HANDOVER { Ok(Some(obstacle)) } else { Err(refusal(name, &obstacle)) };
        }
        session.confirm_lock()?;
        parked(session, pod)?;
        if is_stale() {
            return Ok(Some("the API server was away or slow during the checks".to_owned()));
        }
        for claim in pending {
            console.say(format!("  deleting pvc/{}", pod::name(claim)));
            let deletion = cluster.kubectl.delete_seen(&cluster.namespace, &[claim], Cascade::Background);
            deletion.map_err(|error| failed_deletion(session, error.into()))?;
        }
        let is_done = session.writer().undeleted(&Vec::from_iter(claims))?.is_empty();
        if is_done {
            Ok(None)
        } else {
            Err(refusal(name, "kubectl has reported success, but its PVC is not being deleted"))
        }
    })?;
    obstacle.map_or(Ok(()), |obstacle| Err(refusal(name, &obstacle)))
}

/// Calls `obstacle` with the time so far until there is none. Returns the last one if the run's timeout comes first.
fn wait(
    waiter: &Waiter,
    pod: &str,
    text: &str,
    mut obstacle: impl FnMut(Duration) -> Result<Option<String>>,
) -> Result<Option<String>> {
    let (Session { cluster, console, .. }, mut last) = (waiter.session, None);
    waiter.is_complete_in_time(Some(&cluster.query(&["statefulset.apps"])), |turn| {
        last = obstacle(turn.waited)?;
        let Some(cause) = &last else { return Ok(Look::Complete) };
        console.show(pod, &phase(text, false), cause);
        Ok(Look::Waiting { state: String::new(), again: (turn.waited / 4).clamp(AGAIN, FOLLOW) })
    })?;
    Ok(last)
}

pub fn phase(text: &str, is_complete: bool) -> Rollout {
    Rollout { done: is_complete.into(), total: 1, text: text.to_owned(), is_complete, has_failed: false }
}

pub fn look(Session { cluster, .. }: &Session) -> Result<Sight> {
    let sight = Sight::read(cluster.kubectl, &cluster.namespace, &cluster.platform, &[], Depth::Clients)?;
    match sight.unread() {
        Some(reason) => {
            Err(Error::Stopped(format!("no PVC is deleted, because the pods and PVCs cannot be read: {reason}")))
        }
        None => Ok(sight),
    }
}

/// Returns the node and the state of a pod, unless another pod has its name by now.
fn find<'s>(seen: &Value, sight: &'s Sight) -> Option<(usize, &'s Value)> {
    let node = sight.platform.find(pod::name(seen))?;
    Some((node, sight.pod(node).filter(|live| uid(live) == uid(seen))?))
}

/// Returns the state of a pod. It fails if somebody has released it.
fn parked(session: &Session, seen: &Value) -> Result<Value> {
    still_there(session, from_ref(seen))?
        .pop()
        .filter(is_parked)
        .ok_or_else(|| changed(pod::name(seen), session.options))
}

/// Releases the pod of a killed run, and gives its StatefulSet time to create those of the `claims` again that are deleted.
pub fn release_abandoned(session: &Session, pod: &Value, claims: &[Value]) -> Result<()> {
    session.confirm_lock()?;
    release(session, pod)?;
    let is_going = |claim: &&Value| is_deleted(claim) && pod::claims(pod).any(|name| name == pod::name(claim));
    let names = Vec::from_iter(claims.iter().filter(is_going).map(ObjectRef::of));
    let obstacle = wait(&super::waiter(session, None), pod::name(pod), "starting", |waited| {
        if still_there(session, from_ref(pod))?.iter().any(is_parked) {
            return Ok(Some("it still has the finalizer".to_owned()));
        }
        let created = session.cluster.get(&names)?.iter().filter(|claim| !is_deleted(claim)).count();
        Ok((created < names.len() && waited < HANDOVER).then(|| "its new PVC does not exist yet".to_owned()))
    })?;
    obstacle.map_or(Ok(()), |obstacle| Err(Error::Stopped(format!("{} is not released: {obstacle}", pod::name(pod)))))
}

/// Lets the StatefulSet replace a parked pod.
fn release(session: &Session, pod: &Value) -> Result<()> {
    session.patience().repeat(|_| set_parked(session, pod, false))
}

fn set_parked(session: &Session, seen: &Value, parks: bool) -> Result<()> {
    let cluster = &session.cluster;
    // The kubelet may write the status between the read and the patch.
    let mut tries_left = 5;
    while let Some(live) = still_there(session, from_ref(seen))?.pop().filter(|live| is_parked(live) != parks) {
        match cluster.kubectl.patch(
            &cluster.namespace,
            &ObjectRef::of(seen),
            &Patch::Merge(parking::patch(&live, parks)),
        ) {
            Err(error) if [ErrorKind::Conflict, ErrorKind::NotFound].contains(&error.kind) && tries_left > 0 => {
                tries_left -= 1
            }
            result => return Ok(result?),
        }
    }
    Ok(())
}
