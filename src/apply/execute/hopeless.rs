//! The new pods for which a runner with `alwaysRoll` waits no longer, because a revert has to wait for the runner.
//!
//! A container that runs is never hopeless, so a slow start and a log recovery get the whole timeout. So does a Pending pod, for
//! which an autoscaler may add a node.

use std::cell::Cell;
use std::time::Duration;

use serde_json::Value;

use super::wait::Waiter;
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::observe::live::{Container, Pod};
use crate::observe::rollout::pods_of;
use crate::observe::{self, pod, roll};

/// The time between two looks. No watch of a workload reports a crash, and the kubelet's pause after the third lasts 20 seconds.
const INTERVAL: Duration = Duration::from_secs(10);
const CRASHES: u64 = 3;
/// From this age on, two crashes are enough, or a container that the kubelet cannot create.
const OLD_SECONDS: i64 = 90;
const NOT_CREATED: [&str; 5] =
    ["ImagePullBackOff", "ErrImagePull", "ErrImageNeverPull", "InvalidImageName", "CreateContainerConfigError"];

/// Which of the hopeless pods of Kafka's clients count against a change.
#[derive(Clone, Copy, PartialEq)]
pub enum Suspects {
    /// Those that are younger than this stage. Older ones must not keep nodes from being repaired.
    OfThisStage,
    /// Also those whose predecessors are Ready, as when a runner is repeated.
    All,
}

pub struct Lookout {
    /// When the stage has begun, in seconds since 1970.
    begin: i64,
    due: Cell<Duration>,
}

impl Lookout {
    pub fn new(session: &Session) -> Lookout {
        Lookout { begin: session.host.unix_time(), due: Cell::default() }
    }
}

impl Waiter<'_> {
    /// A rollback has no way back, so it waits.
    fn gives_up_early(&self) -> bool {
        self.session.options.always_rolls && self.way_back.is_some()
    }

    /// Shortens the time until the next look, if that has to notice a crash.
    pub fn watchful(&self, again: Duration) -> Duration {
        if self.gives_up_early() { again.min(INTERVAL) } else { again }
    }

    pub fn is_hopeless(&self, pod: &Value) -> bool {
        let is_old = pod::created(pod).is_some_and(|created| self.session.host.unix_time() - created >= OLD_SECONDS);
        let keeps_failing = |container: Container| {
            // A signal comes from the startup probe.
            let has_crashed =
                container.exit().or(container.previous_exit()).is_some_and(|end| end.code != 0 && !end.is_by_signal());
            let crashes = if has_crashed && !container.is_running() { container.restarts() + 1 } else { 0 };
            let is_not_created = container.waiting().is_some_and(|waiting| NOT_CREATED.contains(&waiting.reason));
            crashes >= CRASHES || is_old && (crashes > 1 || is_not_created)
        };
        self.gives_up_early() && !pod::is_stopping(pod) && Pod(pod).all_containers().any(keeps_failing)
    }

    /// Fails if the change has broken a client of Kafka, such as Connect. The roller judges the nodes.
    pub fn check_clients(&self, suspects: Suspects) -> Result<()> {
        let Session { cluster, host, .. } = self.session;
        if !self.gives_up_early() || host.now() < self.lookout.due.get() {
            return Ok(());
        }
        self.lookout.due.set(host.now() + INTERVAL / 2);
        let mut pods = self.pods();
        pods.retain(|pod| pod::is_server(pod) && !roll::is_node(pod));
        if !pods.iter().any(|pod| self.is_hopeless(pod)) {
            return Ok(());
        }
        for workload in cluster.list(&cluster.query(&["deployment.apps", "statefulset.apps"]))? {
            let siblings = pods_of(&workload, &pods);
            let newest_revision = siblings.last().map(|newest| pod::revision(newest));
            let (new, old): (Vec<&Value>, Vec<&Value>) =
                siblings.into_iter().partition(|pod| Some(pod::revision(pod)) == newest_revision);
            let has_worked = suspects == Suspects::All && old.into_iter().any(pod::is_ready);
            let is_suspect = |pod: &Value| has_worked || pod::created(pod) >= Some(self.lookout.begin);
            if new.into_iter().any(|pod| is_suspect(pod) && self.is_hopeless(pod)) {
                let reason = observe::reason(cluster.kubectl, &workload, &pods, &self.warnings());
                return Err(gave_up(pod::name(&workload), &reason));
            }
        }
        Ok(())
    }
}

pub fn gave_up(workload: &str, reason: &str) -> Error {
    let reason = reason.trim_end_matches('.');
    Error::Stopped(format!(
        "a new pod of {workload} keeps failing, so no further node stops: {reason}. Correct or revert the commit"
    ))
}
