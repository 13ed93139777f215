//! Carries out plans: observe, decide, execute.
//!
//! | part | modules | reaches the cluster |
//! |---|---|---|
//! | observe | [`session`] reads an `Observation`; [`inventory`] and [`fields`] say what in it is cpgen's | only `session` |
//! | decide | [`start`] finds the values that run, [`route`] the legs of a plan that remain, [`preflight`] the objections to a leg, and [`steps`] its steps | no |
//! | execute | [`execute`] runs steps, and [`wait`] waits for their results | yes |
//!
//! [`task`] has the commands that need no values: [`rollback`], [`restart`] and [`uninstall`]. [`revisions`] writes the history.
//!
//! [`run`] is the loop over these, and has the invariants. The cluster is a [`crate::cluster::Kubectl`] and the machine a
//! [`Host`], so that the tests run whole histories in memory.

mod binding;
mod console;
mod execute;
mod fields;
mod host;
mod inventory;
mod lease;
mod live;
mod packing;
mod preflight;
mod record;
mod removal;
mod requirements;
mod restart;
mod revisions;
pub(crate) mod risks;
mod rollback;
mod route;
mod run;
pub(crate) mod runner;
mod session;
mod start;
mod steps;
mod task;
mod uninstall;
mod wait;
mod wish;

use std::collections::BTreeMap;
use std::time::Duration;

use kube_verdict::source::Findings;

use crate::manifest::Object;
use crate::plan::Saved;
use crate::plan::format::Plan;

pub use host::Host;
pub(crate) use host::System;
pub(crate) use live::{LiveValues, live_values, revision_values};
pub(crate) use session::KINDS;
pub(crate) use task::{Task, locate, perform};
pub(crate) use wish::{Wish, apply};

/// The flags of `cpgen apply`.
#[derive(Clone)]
pub(crate) struct Options {
    /// The command line that runs the same plan again, without flags that set values.
    pub command: String,
    /// The namespace of objects that name none.
    pub namespace: Option<String>,
    pub is_confirmed: bool,
    /// Names of risks, and of stages without a way back.
    pub accepted: Vec<String>,
    pub is_dry_run: bool,
    pub is_rollback: bool,
    pub is_server_side: bool,
    pub field_manager: Option<String>,
    /// How long it waits without any progress.
    pub idle_timeout: Duration,
    pub colour: bool,
    /// True in the GitOps runner, whose users make commits and type no commands.
    pub is_runner: bool,
}

impl Options {
    /// Says how the user repeats this run.
    fn repeat(&self) -> &'static str {
        if self.is_runner { "restart the runner" } else { "run the same command" }
    }
}

/// Why a run has ended early. The same command continues after any of them.
pub(crate) enum Error {
    /// Something is unsafe, unconfirmed or stuck.
    Stopped(String),
    /// The user has pressed Ctrl-C. The text says what goes on in the cluster.
    Interrupted(String),
    /// The command line does not fit.
    Usage(String),
    /// The values are wrong, or have no safe plan.
    Findings(Findings),
    /// kubectl is missing, or has failed.
    Kubectl(crate::cluster::Error),
}

impl From<Findings> for Error {
    fn from(findings: Findings) -> Error {
        Error::Findings(findings)
    }
}

impl From<crate::cluster::Error> for Error {
    fn from(error: crate::cluster::Error) -> Error {
        Error::Kubectl(error)
    }
}

type Result<T> = std::result::Result<T, Error>;

/// The objects of each folder of a plan.
type Folders = BTreeMap<String, Vec<Object>>;

/// A plan with its manifests.
pub(crate) struct LoadedPlan {
    pub plan: Plan,
    pub folders: Folders,
    /// The values of the folders for which they are known.
    pub values: BTreeMap<String, Saved>,
}

impl LoadedPlan {
    fn objects(&self, folder: &str) -> &[Object] {
        self.folders.get(folder).map_or(&[], Vec::as_slice)
    }

    /// Returns the objects after the last stage.
    fn end(&self) -> &[Object] {
        self.plan.stages.last().map_or(&[], |stage| self.objects(&stage.edge.folder))
    }
}

/// Returns the first few names, and the number of the others.
fn shortened<T: ToString>(names: &[T]) -> String {
    const MOST: usize = 3;
    match names.len().checked_sub(MOST) {
        Some(more @ 1..) => format!("{} and {more} more", listed(&names[..MOST])),
        _ => listed(names),
    }
}

fn listed<T: ToString>(names: &[T]) -> String {
    names.iter().map(T::to_string).collect::<Vec<_>>().join(", ")
}
