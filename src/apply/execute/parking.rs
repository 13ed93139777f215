//! Parks a pod, deletes its PVCs, and releases it. [`crate::roller::Phases`] says when.

use std::slice::from_ref;
use std::time::Duration;

use serde_json::Value;

use super::wait::polled;
use super::{failed_deletion, still_there};
use crate::apply::decide::replacement::refusal;
use crate::apply::look::inventory::is_deleted;
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::cluster::{Cascade, ErrorKind, ObjectRef, Patch};
use crate::observe::live::Pod;
use crate::observe::pod;
use crate::observe::roll::parking::{self, is_parked};

/// How long a StatefulSet may take to create the PVCs of a released pod.
const NEW_CLAIMS: Duration = Duration::from_secs(45);

pub fn park(session: &Session, pod: &Value) -> Result<()> {
    explain_lacking_right(session, pod, set_parked(session, pod, true))
}

/// Lets the StatefulSet replace a parked pod. Without the lock, another run may rely on the finalizer.
pub fn release(session: &Session, pod: &Value) -> Result<()> {
    session.confirm_lease()?;
    session.patience().repeat(|_| set_parked(session, pod, false))
}

/// True while a parked pod exists, and its kubelet has not reported the end of its server.
pub fn is_stopping(session: &Session, seen: &Value) -> Result<bool> {
    let is_on_its_way = |live: &Value| is_parked(live) && pod::is_stopping(live) && !Pod(live).has_stopped();
    Ok(still_there(session, from_ref(seen))?.iter().any(is_on_its_way))
}

/// Deletes PVCs by their UIDs. Returns false if the look that has allowed that is out of date.
pub fn erase(session: &Session, pod: &Value, claims: &[Value], is_stale: &dyn Fn() -> bool) -> Result<bool> {
    let Session { cluster, console, .. } = session;
    let claims = Vec::from_iter(claims);
    let pending = session.writer().undeleted(&claims)?;

    session.confirm_lock()?;
    if !still_there(session, from_ref(pod))?.iter().any(is_parked) || is_stale() {
        return Ok(false);
    }
    for claim in pending {
        console.say(format!("  deleting pvc/{}", pod::name(claim)));
        let deletion = cluster.kubectl.delete_seen(&cluster.namespace, &[claim], Cascade::Background);
        deletion.map_err(|error| failed_deletion(session, error.into()))?;
    }

    match session.writer().undeleted(&claims)?.is_empty() {
        true => Ok(true),
        false => Err(refusal(pod::name(pod), "kubectl has reported success, but its PVC is not being deleted")),
    }
}

/// Releases the pod of a killed run, and gives its StatefulSet time to create those of the `claims` again that are deleted.
pub fn release_abandoned(session: &Session, pod: &Value, claims: &[Value]) -> Result<()> {
    session.hold()?;
    release(session, pod)?;

    let is_going = |claim: &&Value| is_deleted(claim) && pod::claims(pod).any(|name| name == pod::name(claim));
    let names = Vec::from_iter(claims.iter().filter(is_going).map(ObjectRef::of));
    let watched = session.cluster.query(&["statefulset.apps"]);
    let is_released = super::waiter(session, None).is_complete_in_time(Some(&watched), |turn| {
        let is_parked = still_there(session, from_ref(pod))?.iter().any(is_parked);
        let created = session.cluster.get(&names)?.iter().filter(|claim| !is_deleted(claim)).count();
        Ok(polled(usize::from(is_parked || created < names.len() && turn.waited < NEW_CLAIMS), turn))
    })?;
    let stays = || Error::Stopped(format!("{} is not released, or has no new PVC", pod::name(pod)));
    is_released.then_some(()).ok_or_else(stays)
}

/// Sends an empty patch, so that a missing right shows before the StatefulSet changes.
pub fn check_right(session: &Session, pod: &Value) -> Result<()> {
    explain_lacking_right(session, pod, session.writer().merge(&ObjectRef::of(pod), &serde_json::json!({})))
}

fn explain_lacking_right(session: &Session, pod: &Value, patch: Result<()>) -> Result<()> {
    match patch {
        Err(Error::Kubectl(error)) if error.kind == ErrorKind::Forbidden => {
            let fix = match session.options.is_runner {
                true => "set `gitops.runner.alwaysRoll: true`",
                false => "add that to your Role",
            };
            Err(refusal(pod::name(pod), format!("the run needs `patch` on pods; {fix}")))
        }
        result => result,
    }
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
