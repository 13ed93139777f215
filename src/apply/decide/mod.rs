//! All decisions of a run. Nothing here calls kubectl, prints, or reads a clock.
//!
//! | function | takes | returns |
//! |---|---|---|
//! | [`choose`] | a [`Goal`], the record and a snapshot | the [`Course`]: a route of tasks, a sync by the tool, or a refusal |
//! | [`task`] | one task of that route, and a fresh snapshot | a [`Decision`]: objections and steps |
//! | [`Checks::judge`] | the facts that a course or a decision has asked for | further objections |
//! | [`interference`] | a task, and two snapshots | what somebody else has changed, if the task would now do more |
//! | [`review`] | the diff of two platforms | its stages and risks. [`choose`] begins each change with it, and `cpgen diff` prints it |

mod admission;
mod cancel;
mod checks;
mod classify;
mod course;
mod description;
mod disks;
mod downgrade;
mod interference;
mod objections;
mod preview;
mod protocol;
mod pvcs;
mod quota;
mod repair;
pub(super) mod replacement;
mod restart;
mod review;
mod rollback;
pub(super) mod rolling;
mod route;
mod stage;
mod staging;
mod steps;
mod sync;
pub(super) mod trial;
mod uninstall;
mod values;

use std::sync::Arc;

use serde_json::Value;

use super::look::inventory::{Ownership, label, values_of};
use super::look::{Needs, Snapshot};
use super::store::record::Record;
use super::{Error, LoadedPlan, Options, Result};
use crate::change::accept::Objection;
use crate::cluster::{ApplyMode, ObjectRef};
use crate::manifest::Object;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::owner::Tool;
use crate::plan::{Request, State};
pub(super) use admission::PodSet;
pub(super) use checks::{Checks, no_namespace};
pub(super) use course::{Course, Way, choose};
pub(super) use interference::interference;
pub(super) use repair::repair;
pub(crate) use replacement::NamedDisks;
pub(crate) use review::{Change, review};
pub(super) use route::{Ending, Route, Task};
pub(crate) use staging::{Sides, Stages};
pub(super) use steps::Step;

/// What the user asks for.
pub(crate) enum Goal {
    /// These values, in stages where needed.
    Values(Arc<State>),
    /// Like `Values`, for the GitOps runner. What needs no stages is left to the tool.
    Commit(Arc<State>, Tool),
    /// The stages of a plan that remain, or the one at this position.
    Plan(LoadedPlan, Option<usize>),
    /// Rendered objects, at once. Only a whole platform prunes.
    Manifests {
        objects: Vec<Object>,
        is_whole: bool,
    },
    /// This revision, or the one before. `has_files` is true if the command line has templates or exceptions.
    Revision {
        number: Option<u64>,
        has_files: bool,
    },
    /// New pods for a component, a workload or a pod, or for all.
    Restart(Option<String>),
    ReplaceDisks(NamedDisks),
    Uninstall {
        deletes_pvcs: bool,
    },
}

impl Goal {
    /// Returns the manifests that it leads to, as far as the command line has them.
    pub(super) fn objects(&self) -> &[Object] {
        match self {
            Goal::Values(new) | Goal::Commit(new, _) => new.objects(),
            Goal::Manifests { objects, .. } => objects,
            Goal::Plan(plan, Some(only)) => plan.objects(&plan.plan.stages[*only].edge.folder),
            Goal::Plan(plan, None) => plan.end(),
            Goal::Revision { .. } | Goal::Restart(_) | Goal::ReplaceDisks(_) | Goal::Uninstall { .. } => &[],
        }
    }

    /// Returns the name of its platform. `None` if the cluster has to tell.
    pub(super) fn platform(&self) -> Result<Option<&str>> {
        let mut labels = values_of(self.objects()).map(|object| label(object, PLATFORM_LABEL));
        match self {
            Goal::Revision { .. } | Goal::Restart(_) | Goal::ReplaceDisks(_) | Goal::Uninstall { .. } => Ok(None),
            Goal::Plan(plan, _) => Ok(Some(&plan.plan.platform)),
            _ => {
                labels.next().filter(|first| first.is_some() && labels.all(|other| other == *first)).ok_or_else(|| {
                    Error::Usage(
                        "the folder must have what cpgen has rendered for one platform, and nothing else".to_owned(),
                    )
                })
            }
        }
    }

    pub(super) fn needs(&self) -> Needs<'_> {
        Needs { wanted: self.objects(), ..Needs::default() }
    }
}

/// What every decision reads.
#[derive(Clone, Copy)]
pub(super) struct Inputs<'i> {
    pub options: &'i Options,
    pub rendering: &'i Request<'i>,
    pub snapshot: &'i Snapshot,
}

/// What a run knows of the platform between two tasks.
#[derive(Clone)]
pub(super) struct Standing {
    /// It has what the course has decided, also before that is stored.
    pub record: Record,
    pub ownership: Ownership,
}

/// What one task is going to do.
pub(super) struct Decision {
    /// What the user reads before the objections, and after them.
    pub heading: Vec<String>,
    pub description: Vec<String>,
    pub objections: Vec<Objection>,
    pub checks: Checks,
    /// What the user is asked before the steps.
    pub question: Option<String>,
    pub steps: Vec<Step>,
    /// How its manifests are applied.
    pub mode: ApplyMode,
    /// How the user undoes it if pods keep crashing.
    pub way_back: Option<String>,
    /// What holds after its steps.
    pub standing: Standing,
}

impl Decision {
    /// Returns the manifest that one of its steps applies.
    pub fn applied(&self, name: &ObjectRef) -> Option<&Value> {
        let mut objects =
            self.steps.iter().flat_map(|step| if let Step::Apply(objects) = step { &objects[..] } else { &[] });
        objects.find(|object| ObjectRef::of(object) == *name)
    }

    /// Returns the decision to do nothing.
    fn empty(standing: &Standing) -> Decision {
        let (heading, description, objections, checks, question, steps, way_back) = Default::default();
        let (mode, standing) = (standing.ownership.mode.clone(), standing.clone());
        Decision { heading, description, objections, checks, question, steps, mode, way_back, standing }
    }
}

/// Decides about the task of a route with this number. The error is a refusal that no acceptance lifts.
pub(super) fn task(route: &Route, number: usize, standing: &Standing, inputs: Inputs) -> Result<Decision> {
    let mut decision = match &route.tasks[number] {
        Task::Stage(stage) => stage::decide(route, number, stage, standing, inputs)?,
        Task::Drill(objects) => Decision { steps: vec![steps::aside(objects, "drill")?], ..Decision::empty(standing) },
        Task::CancelMoves => {
            let mut decision = Decision::empty(standing);
            decision.steps = cancel::steps(&mut decision.standing.record, route.target.as_deref(), inputs)?;
            decision
        }
        Task::FinishDisks => disks::finish(route, standing, inputs)?,
        Task::Restart(word) => restart::decide(word.as_deref(), standing, inputs)?,
        Task::ReplaceDisks(named) => replacement::decide(named, standing, inputs)?,
        Task::Uninstall { deletes_pvcs } => uninstall::decide(*deletes_pvcs, standing, inputs.snapshot)?,
    };
    decision.steps.retain(|step| !step.is_empty());
    Ok(decision)
}
