//! The Job that throttles the copy to a broker with a new disk.
//!
//! The node needs its data more than the throttle, so a Job that cannot run is only a warning. It ends by itself, also without this run.

use std::slice::from_ref;

use serde_json::Value;

use super::Executor;
use super::trial::look;
use super::wait::Waiter;
use crate::apply::decide::replacement::is_record_partition;
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::cluster::{ApplyMode, Cascade, ObjectRef};
use crate::observe::live::{Phase, Pod};
use crate::observe::rollout::pods_of;
use crate::roller::{Partitions, Platform};

/// The most replicas that the topic with the Job's record gets.
const RECORD_REPLICAS: usize = 3;

fn job_among(objects: &[Value]) -> Option<ObjectRef> {
    objects.iter().map(ObjectRef::of).find(ObjectRef::is_job)
}

/// True if all brokers are in sync, and the topic with the Job's record is missing or has too few replicas.
fn lacks_record_replicas(platform: &Platform) -> bool {
    let brokers = Vec::from_iter(platform.nodes.iter().filter(|node| node.is_broker));
    let Partitions::Listed(partitions) = &platform.partitions else { return false };
    let is_steady = brokers.iter().all(|broker| broker.is_up())
        && partitions.iter().all(|partition| partition.in_sync.len() == partition.replicas.len());

    let record = partitions.iter().find(|partition| is_record_partition(&partition.name));
    is_steady && record.is_none_or(|record| record.replicas.len() < brokers.len().min(RECORD_REPLICAS))
}

impl Executor<'_, '_, '_> {
    /// Runs the Job while all brokers serve. Once one has stopped, the Job could not give its topic a replica there.
    pub(super) fn replicate_record(&mut self, objects: &[Value], mode: &ApplyMode, waiter: &Waiter) -> Result<()> {
        let session = self.session;
        let Some(job) = job_among(objects) else { return Ok(()) };
        if !lacks_record_replicas(&look(session)?.platform) {
            return Ok(());
        }

        session.confirm_lock()?;
        match self.run_aside(&job, objects, mode, waiter) {
            Err(error @ (Error::Kubectl(_) | Error::Stopped(_))) => {
                session.confirm_lock()?;
                session.console.say(format!("warning: the Job of the throttle has not run: {}", error.line()));
                Ok(())
            }
            result => result,
        }
    }

    pub(super) fn start_throttle(
        &mut self,
        pod: &str,
        objects: &[Value],
        mode: &ApplyMode,
        waiter: &Waiter,
    ) -> Result<()> {
        let console = &self.session.console;
        let reason = match job_among(objects).map(|job| self.start_job(&job, objects, mode, waiter)) {
            None => "the running values are unknown, or their version is too old for the Job".to_owned(),
            Some(Err(Error::Kubectl(error))) => error.to_string(),
            Some(started) => return started,
        };
        console.say(format!("warning: the copy to {pod} is not throttled: {reason}"));
        Ok(())
    }

    /// Removes the Job, also that of a killed run. A pod that still runs removes the throttle as it stops.
    pub(super) fn end_throttle(&mut self, objects: &[Value], waiter: &Waiter) -> Result<()> {
        let session @ Session { cluster, console, .. } = self.session;
        let names = Vec::from_iter(objects.iter().map(ObjectRef::of));
        if names.iter().all(|name| self.expected.find(name).is_none()) {
            return Ok(());
        }

        session.confirm_lock()?;
        if let Some(job) = job_among(objects)
            && let Some(live) = self.expected.find(&job)
        {
            let all_pods = cluster.kubectl.list(&cluster.query(&["pod"]))?.objects;
            let pods = Vec::from_iter(pods_of(live, &all_pods).into_iter().cloned());
            if pods.iter().all(|pod| matches!(Pod(pod).phase(), Phase::Pending | Phase::Failed)) {
                console.say(format!("warning: {job} is not seen to have run, so the copy may have had no throttle"));
            }
            waiter.until_gone(&[self.delete(from_ref(&job), Cascade::Background)?, pods].concat())?;
        }
        self.prune(&names)
    }
}
