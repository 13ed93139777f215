//! The Jobs that check what a stage relies on, such as the last drain of a broker. Applications go on creating topics, so a result
//! holds only for a short time. Until the stage has changed its StatefulSets, an old result makes its Job run again.

use std::time::Duration;

use serde_json::Value;

use super::{Executor, waiter};
use crate::apply::Result;
use crate::apply::session::{Clocks, Session};
use crate::cluster::{ApplyMode, ObjectRef};

/// About the time from a Job's last check to the apply when nothing is delayed.
const LONGEST_DELAY: Duration = Duration::from_secs(20);
const LONGEST_AGE: Duration = Duration::from_secs(300);

/// When a Job has passed. Delays count from its start, because it may have ended during one.
#[derive(Clone)]
pub struct JobSuccess {
    start: Clocks,
    end: Duration,
}

impl JobSuccess {
    pub fn since(start: Clocks, session: &Session) -> JobSuccess {
        JobSuccess { start, end: session.host.now() }
    }

    pub fn still_holds(&self, session: &Session) -> bool {
        session.delay_since(self.start) < LONGEST_DELAY && session.host.now() - self.end < LONGEST_AGE
    }
}

#[derive(Clone)]
pub struct Precondition {
    job: ObjectRef,
    objects: Vec<Value>,
    mode: ApplyMode,
    success: JobSuccess,
}

impl Executor<'_, '_, '_> {
    pub(super) fn check_precondition(&mut self, job: &ObjectRef, objects: &[Value], mode: &ApplyMode) -> Result<()> {
        let (session, start) = (self.session, self.session.clocks());
        self.run_job(job, objects, mode, &waiter(session, None))?;
        let success = JobSuccess::since(start, session);
        self.preconditions.push(Precondition {
            job: job.clone(),
            objects: objects.to_vec(),
            mode: mode.clone(),
            success,
        });
        Ok(())
    }

    /// Returns true if a Job has run again, which outdates any other look.
    pub(super) fn renew_preconditions(&mut self) -> Result<bool> {
        let session = self.session;
        let Some(index) = self.preconditions.iter().position(|one| !one.success.still_holds(session)) else {
            return Ok(false);
        };
        let Precondition { job, objects, mode, .. } = self.preconditions[index].clone();
        session.console.say(format!("  {job} runs again, because its result may be out of date"));
        self.check_precondition(&job, &objects, &mode)?;
        self.preconditions.remove(index);
        Ok(true)
    }
}
