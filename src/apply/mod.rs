//! Changes running platforms: look, decide, execute.
//!
//! | folder | does | reaches the cluster |
//! |---|---|---|
//! | [`look`] | reads a snapshot and the facts for the checks, and says which objects are cpgen's | reads |
//! | [`store`] | keeps the lock, the record and the revisions, and knows the values that run | reads and writes these |
//! | [`decide`] | turns a [`Goal`] and a snapshot into a course, and each task of that into objections and steps | no |
//! | [`execute`] | runs steps, and waits for their results | writes |
//! | [`writer`] | reads back a write whose result is unknown, and repeats it | writes |
//!
//! [`run`] is the loop over these, and has the invariants. `apply`, `rollback`, `restart`, `uninstall` and the GitOps [`runner`]
//! differ only in their goal. The cluster is a [`crate::cluster::Kubectl`] and the machine a [`Host`], so that the tests run whole
//! histories in memory.

mod approval;
mod console;
pub(crate) mod decide;
mod execute;
mod look;
mod run;
pub(crate) mod runner;
mod session;
mod store;
mod writer;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use kube_verdict::source::{Findings, Severity};

use crate::cluster::{Aim, Failure};
use crate::host::Host;
use crate::manifest::{Manifests, Object};
use crate::plan::format::Plan;
use crate::plan::{Saved, Written};

pub(crate) use decide::{Goal, NamedDisks};
pub(crate) use look::{KINDS, locate};
pub(crate) use run::run;
pub(crate) use session::Context;
pub(crate) use store::live::{LiveValues, live_values, revision_values};

/// The flags of a command that changes a platform.
#[derive(Clone)]
pub(crate) struct Options {
    /// The command line that runs the same plan again. It lacks the flags of the connection, which differ between people.
    pub command: String,
    /// True if that command takes `--rollback`.
    pub has_undo: bool,
    /// What the commands in advice have to repeat.
    pub aim: Aim,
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
    /// `gitops.runner.alwaysRoll`, in the runner.
    pub always_rolls: bool,
}

impl Options {
    /// Says how the user repeats this run.
    fn repeat(&self) -> &'static str {
        if self.is_runner {
            "run the runner again (sync the Application, or under Flux delete this Job)"
        } else {
            "run the same command"
        }
    }
}

/// Why a run has ended early. The same command continues after any of them.
#[derive(Clone)]
pub(crate) enum Error {
    /// Something is unsafe, unconfirmed or stuck.
    Stopped(String),
    /// Another run has the lock.
    Busy(String),
    /// The user has pressed Ctrl-C. The text says what goes on in the cluster.
    Interrupted(String),
    /// The command line does not fit.
    Usage(String),
    /// The values are wrong, or have no safe plan.
    Findings(Findings),
    /// kubectl is missing, or has failed.
    Kubectl(crate::cluster::Error),
}

impl Error {
    /// Returns the reason as one line, which `cpgen status` can show.
    fn line(&self) -> String {
        match self {
            Error::Stopped(reason) | Error::Busy(reason) | Error::Interrupted(reason) | Error::Usage(reason) => {
                reason.clone()
            }
            Error::Findings(findings) => {
                let errors = findings.clone().into_iter().filter(|finding| finding.severity == Severity::Error);
                let lines = errors.map(|finding| format!("{}: {}; {}", finding.subject, finding.sentence, finding.fix));
                lines.collect::<Vec<_>>().join(". ")
            }
            Error::Kubectl(error) => error.to_string(),
        }
    }

    /// Lets the commands in its text go to the cluster of the run.
    fn aimed(self, aim: &Aim) -> Error {
        match self {
            Error::Stopped(reason) => Error::Stopped(aim.text(&reason)),
            Error::Usage(reason) => Error::Usage(aim.text(&reason)),
            other => other,
        }
    }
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

impl Failure for Error {
    fn outage(&self) -> Option<&crate::cluster::Error> {
        if let Error::Kubectl(error) = self { error.outage() } else { None }
    }
}

type Result<T> = std::result::Result<T, Error>;

/// The objects of each folder of a plan.
type Folders = BTreeMap<String, Arc<Manifests>>;

/// A plan with its manifests.
pub(crate) struct LoadedPlan {
    pub plan: Plan,
    pub folders: Arc<Folders>,
    /// The values of the folders for which they are known.
    pub values: BTreeMap<String, Saved>,
}

impl From<Written> for LoadedPlan {
    fn from(written: Written) -> LoadedPlan {
        let sides = written.folders.iter().filter_map(|(name, folder)| Some((name, folder.side.as_ref()?)));
        let values = sides.map(|(name, side)| (name.clone(), side.save())).collect();
        let folders = written.folders.into_iter().map(|(name, folder)| (name, folder.checked.shared()));
        LoadedPlan { plan: written.plan, folders: Arc::new(folders.collect()), values }
    }
}

impl LoadedPlan {
    fn objects(&self, folder: &str) -> &[Object] {
        self.folders.get(folder).map_or(&[], |folder| folder.objects())
    }

    /// Returns the objects before the first stage.
    fn start(&self) -> &[Object] {
        self.objects(&self.plan.start)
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
