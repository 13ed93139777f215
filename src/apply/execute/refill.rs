//! Waits until a node with a new disk has its replicas and its vote back. For a broker, a Job throttles the copy meanwhile.
//!
//! The node needs its data more than the throttle, so a Job that cannot run is only a warning. It ends by itself, also without this run.

use std::slice::from_ref;

use serde_json::Value;

use super::headway::Headway;
use super::replace::{AGAIN, phase};
use super::wait::{FOLLOW, Look, Waiter};
use super::{Executor, still_there};
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::cluster::{ApplyMode, Cascade, ObjectRef};
use crate::observe::health::kafka::LOG_SIZE;
use crate::observe::live::{Phase, Pod};
use crate::observe::rollout::pods_of;
use crate::observe::{self, Depth, Sight, pod};
use crate::overview::bytes;
use crate::roller::Replacement;

impl Executor<'_, '_, '_> {
    /// `job` has the objects of the Job, and is `None` for a node without partitions.
    pub(super) fn refill(
        &mut self,
        pod: &str,
        old_claims: &[Value],
        job: Option<&[Value]>,
        mode: &ApplyMode,
        waiter: &Waiter,
    ) -> Result<()> {
        let Session { cluster, console, .. } = self.session;
        let Some(objects) = job else { return await_return(pod, old_claims, waiter) };
        let warn = |reason: &str| console.say(format!("warning: the copy to {pod} is not throttled: {reason}"));
        let names = Vec::from_iter(objects.iter().map(ObjectRef::of));
        let Some(job) = names.iter().find(|name| name.is_job()) else {
            warn("the running values are unknown, or their version is too old for the Job");
            return await_return(pod, old_claims, waiter);
        };
        match self.start_job(job, objects, mode, waiter) {
            Err(Error::Kubectl(error)) => warn(&error.to_string()),
            started => started?,
        }
        await_return(pod, old_claims, waiter)?;
        // A pod that still runs removes the throttle as it stops.
        let all_pods = cluster.kubectl.list(&cluster.query(&["pod"]))?.objects;
        let pods =
            Vec::from_iter(self.expected.find(job).into_iter().flat_map(|live| pods_of(live, &all_pods)).cloned());
        if self.expected.find(job).is_some()
            && pods.iter().all(|pod| matches!(Pod(pod).phase(), Phase::Pending | Phase::Failed))
        {
            console
                .say(format!("warning: {job} is not seen to have run, so the copy to {pod} may have had no throttle"));
        }
        self.session.confirm_lock()?;
        waiter.until_gone(&[self.delete(from_ref(job), Cascade::Background)?, pods].concat())?;
        self.prune(&names)
    }
}

fn await_return(name: &str, claims: &[Value], waiter: &Waiter) -> Result<()> {
    let session @ Session { cluster, console, options, .. } = waiter.session;
    let (mut headway, mut cause) = (Headway::default(), String::new());
    let is_back = waiter.is_complete_in_time(Some(&cluster.query(&["statefulset.apps"])), |turn| {
        let mut sight = Sight::without_tools(cluster.kubectl, &cluster.namespace, &cluster.platform, &[], Depth::Pods)?;
        let node = sight.platform.find(name);
        if turn.explains && sight.lacks_isrs() && node.is_some_and(|node| sight.platform.nodes[node].is_up()) {
            sight.add_isrs(cluster.kubectl);
        }
        let arrears = match still_there(session, claims)?.first() {
            Some(claim) => Some(format!("a finalizer keeps pvc/{}", pod::name(claim))),
            None => Replacement::arrears(name, &sight.platform),
        };
        let successor = node.and_then(|node| sight.pod(node).zip(sight.workload(node)));
        let copied = successor.and_then(|(pod, _)| {
            let rest = headway.measure_catching_up(&sight.observation, pod, turn.waited)?;
            let size: f64 =
                sight.observation.readings.get(name)?.known()?.samples(LOG_SIZE).iter().map(|log| log.value).sum();
            Some(format!("{} are there; {rest}", bytes(size as u64)))
        });
        let failing = successor.filter(|(pod, _)| turn.explains && !pod::is_ready(pod));
        let failure =
            || failing.map(|(pod, set)| observe::reason(cluster.kubectl, set, from_ref(pod), &waiter.warnings()));
        let is_complete = arrears.is_none();
        cause = arrears.map(|arrears| copied.or_else(failure).unwrap_or(arrears)).unwrap_or_default();
        console.show(name, &phase(if is_complete { "has all its data back" } else { "copying" }, is_complete), &cause);
        let again = (turn.waited / 4).clamp(AGAIN, FOLLOW);
        Ok(if is_complete { Look::Complete } else { Look::Waiting { state: headway.steps.to_string(), again } })
    })?;
    is_back.then_some(()).ok_or_else(|| {
        let seconds = options.idle_timeout.as_secs();
        Error::Stopped(format!("{name} has made no progress for {seconds} s: {cause}. No other disk is replaced until it is back. Follow it with `cpgen status --wait`"))
    })
}
