//! The tasks of a run. For a plan, these are the stages that remain, forward or back.
//!
//! A plan is at its start, or in a stage with a [`State`]:
//!
//! ```text
//! start -> Running(1) -> Complete(1) -> Running(2) -> ... -> Ended
//!              |              |                                |
//!              +--------------+-> RollingBack(stage, edge) <---+
//!                                      -> Complete(an earlier stage), or Ended at the start
//! ```
//!
//! - A stage that is `Running` runs again as a whole, because each of its steps can be repeated.
//! - Forward, no stage is left out, except drills, which change nothing.
//! - A rollback stops at the first stage that has none.
//! - A stage that is half rolled back goes forward again at once, because its rollback may be what cannot end. Only a rollback
//!   with a detour, such as that of a migration, has to end first.

use std::sync::Arc;

use kube_verdict::pod::pod_template;
use serde_json::Value;

use super::objections;
use crate::apply::look::Needs;
use crate::apply::look::inventory::{Inventory, label, values_of};
use crate::apply::store::record::{Progress, State};
use crate::apply::store::revisions::Span;
use crate::apply::{Error, Folders, LoadedPlan, Result};
use crate::manifest::{Object, ObjectRef};
use crate::model::resolved::PLATFORM_LABEL;
use crate::plan::format::{Edge, Rollback, Stage};
use crate::plan::{Saved, Side, stage_of, summary};

/// The stage that a cluster is in, by its position. `None` is the start.
pub type Position = Option<(usize, State)>;

#[derive(Default)]
pub struct Route {
    /// What the user reads before the first task.
    pub introduction: String,
    pub tasks: Vec<Task>,
    pub ending: Ending,
    /// The values that the user wants, if they are known.
    pub target: Option<Arc<Side>>,
    /// How the user keeps the newer version, if Kafka allows no way back. Empty if no command does that.
    pub way_forward: String,
    /// True if the values at its start have never run as a whole.
    pub has_mixed_start: bool,
    /// True if it applies a part of what runs, which is no new revision.
    pub keeps_revision: bool,
}

/// A part of a run that is decided, shown and approved as a whole.
pub enum Task {
    Stage(Box<StageRun>),
    /// Runs the Job of a drill among these objects. The record does not learn of it.
    Drill(Vec<Object>),
    /// Cancels the moves of an abandoned plan, if no stage has done so.
    CancelMoves,
    /// Replaces the PVCs that an unfinished replacement has left.
    FinishDisks,
    Restart(Option<String>),
    ReplaceDisks(super::NamedDisks),
    Uninstall {
        deletes_pvcs: bool,
    },
}

/// What holds after the last task.
#[derive(Default, PartialEq)]
pub enum Ending {
    /// The cluster is as the user has asked.
    #[default]
    Complete,
    /// The goal is not reached yet, and the next course depends on the cluster.
    ChooseAgain,
    /// A stage stays in effect, which does no harm.
    Stays(String),
    /// Only a new plan undoes a stage.
    Blocked(String),
    /// A stage is a point of no return.
    NoReturn(String),
}

/// The way from one folder of manifests to another: a stage, a part of its rollback, or a change without a plan.
#[derive(Default)]
pub struct StageRun {
    pub folders: Arc<Folders>,
    pub edge: Edge,
    /// The folder that it starts from. Without a plan, that is empty unless its values are known.
    pub from: String,
    /// What the user reads first.
    pub heading: String,
    /// True if the cluster must look like `from`. After a kill it may be further.
    pub expects_from: bool,
    /// True if an earlier run has passed the objections to it.
    pub has_begun: bool,
    /// True if it is one of several stages, whose rollouts must not overlap.
    pub is_staged: bool,
    pub is_rollback: bool,
    /// Its stage, if that is a point of no return.
    pub no_return: Option<Stage>,
    /// `None` if they are not known.
    pub values_before: Option<Saved>,
    pub values_after: Option<Saved>,
    /// What the record says while it runs.
    pub progress_during: Option<Progress>,
    /// What the record says when it is complete.
    pub progress_after: Option<Progress>,
}

impl StageRun {
    pub fn folder(&self, name: &str) -> &[Object] {
        self.folders.get(name).map_or(&[], |folder| folder.objects())
    }

    /// Returns the objects that it leads to.
    pub fn wanted(&self) -> &[Object] {
        self.folder(&self.edge.folder)
    }

    pub fn previous(&self) -> &[Object] {
        self.folder(&self.from)
    }

    /// True if its Job stops all pods for a backup.
    pub fn stops_all(&self) -> bool {
        let has_backup = |objects: &[Object]| objects.iter().any(|object| stage_of(object) == Some("backup"));
        has_backup(self.wanted()) && !has_backup(self.previous())
    }

    /// Returns the objects of another program that it leads to, as the rollback of a takeover does.
    pub fn returned(&self) -> Vec<&Value> {
        values_of(self.wanted()).filter(|object| self.is_rollback && label(object, PLATFORM_LABEL).is_none()).collect()
    }

    pub fn hands_back(&self, name: &ObjectRef) -> bool {
        self.is_rollback && self.returned().iter().any(|object| ObjectRef::of(object) == *name)
    }
}

impl From<StageRun> for Task {
    fn from(stage: StageRun) -> Task {
        Task::Stage(Box::new(stage))
    }
}

impl Task {
    pub fn stage(&self) -> Option<&StageRun> {
        if let Task::Stage(stage) = self { Some(stage) } else { None }
    }

    pub fn needs(&self) -> Needs<'_> {
        match self {
            Task::Stage(stage) => {
                Needs { wanted: stage.wanted(), others: objections::needs(stage), ..Needs::default() }
            }
            Task::Drill(_) | Task::CancelMoves | Task::FinishDisks => Needs::default(),
            Task::Restart(_) | Task::ReplaceDisks(_) => Needs { health: true, ..Needs::default() },
            Task::Uninstall { .. } => Needs { surroundings: true, ..Needs::default() },
        }
    }
}

impl Route {
    pub fn single(task: impl Into<Task>) -> Route {
        Route { tasks: vec![task.into()], ..Route::default() }
    }

    pub fn stages(&self) -> impl DoubleEndedIterator<Item = &StageRun> {
        self.tasks.iter().filter_map(Task::stage)
    }

    /// Returns what the history notes of it.
    pub fn span(&self, rollback_to: Option<u64>) -> Option<Span<'_>> {
        if self.keeps_revision {
            return None;
        }
        let (first, last) = (self.stages().next()?, self.stages().next_back()?);
        let start = (!first.has_begun && !first.is_rollback).then(|| (first.previous(), first.values_before.as_ref()));
        Some(Span {
            start,
            has_mixed_start: self.has_mixed_start,
            end: (last.wanted(), last.values_after.as_ref()),
            rollback_to,
        })
    }

    /// True if both have the same stages of the same plan, between the same values.
    pub fn is_same(&self, other: &Route) -> bool {
        fn identity(stage: &StageRun) -> impl PartialEq {
            let plan = stage.progress_during.as_ref().map(|progress| &progress.plan);
            (&stage.from, &stage.edge.folder, plan, stage.has_begun, &stage.values_before, &stage.values_after)
        }
        self.ending == other.ending && self.stages().map(identity).eq(other.stages().map(identity))
    }
}

/// Returns where the cluster is. `recorded` is the progress of this plan, if the record has it.
pub fn locate(plan: &LoadedPlan, recorded: Option<&Progress>, inventory: &Inventory, is_rollback: bool) -> Position {
    // A rebalance ends where it starts, and can run again.
    if let Some(progress) = recorded.filter(|progress| progress.state != State::Ended || is_rollback) {
        return plan.plan.position(&progress.folder).map(|position| (position, progress.state));
    }
    // Somebody may have followed the pages. The stage that the cluster looks like runs again.
    let looks_like = |folder: &str| inventory.differences(plan.objects(folder)).is_empty();
    if looks_like(&plan.plan.start) {
        return None;
    }
    plan.plan.stages.iter().position(|stage| looks_like(&stage.edge.folder)).map(|position| (position, State::Running))
}

fn stage_run(plan: &LoadedPlan, from: &str, edge: &Edge) -> StageRun {
    StageRun {
        folders: plan.folders.clone(),
        edge: edge.clone(),
        from: from.to_owned(),
        is_staged: plan.plan.stages.len() > 1,
        values_before: plan.values.get(from).cloned(),
        values_after: plan.values.get(&edge.folder).cloned(),
        ..StageRun::default()
    }
}

/// Returns `progress` in a folder of the plan.
fn at(plan: &LoadedPlan, progress: &Progress, folder: &str, state: State) -> Option<Progress> {
    let stages = &plan.plan.stages[..plan.plan.position(folder).map_or(0, |position| position + 1)];
    let can_roll_back = stages.last().is_some_and(|stage| !stage.rollback.edges().is_empty());
    let has_moved = progress.has_moved || stages.iter().any(|stage| stage.moves_data);
    let awaited_acceptance = match plan.plan.stages.get(stages.len()) {
        Some(next @ Stage { rollback: Rollback::None { .. }, .. }) if state == State::Complete => {
            next.name().to_owned()
        }
        _ => String::new(),
    };
    Some(Progress {
        folder: folder.to_owned(),
        state,
        can_roll_back,
        has_moved,
        awaited_acceptance,
        ..progress.clone()
    })
}

/// Whether the cluster must equal the start of a plan before its first stage.
#[derive(Clone, Copy, PartialEq)]
pub enum Origin {
    MustMatch,
    MayDiffer,
}

/// Returns the stages that remain, or the one that is named.
pub fn forward(
    loaded: &LoadedPlan,
    progress: &Progress,
    position: Position,
    only: Option<usize>,
    origin: Origin,
) -> Result<Route> {
    let plan = &loaded.plan;
    let name = |position: usize| plan.stages.get(position).map_or("none", |stage| &stage.edge.folder);
    let (next, is_resumed) = match position {
        None => (0, false),
        Some((position, State::Running | State::Ended)) => (position, true),
        Some((position, State::Complete)) => (position + 1, false),
        Some((latest, State::RollingBack(_))) => match plan.stages[latest].rollback.edges() {
            [edge] if edge.folder == plan.before(latest) => (latest, true),
            _ => {
                let introduction = format!("{} is half rolled back, and that rollback has to end first", name(latest));
                return Ok(Route {
                    introduction,
                    ending: Ending::ChooseAgain,
                    ..back(loaded, progress, position, Some(latest))?
                });
            }
        },
    };
    let first = only.unwrap_or(next);
    if first < next || !plan.stages[next..first].iter().all(|stage| stage.is_drill) {
        return Err(Error::Stopped(format!("{} is out of order: the next stage is {}", name(first), name(next))));
    }
    let stages = &plan.stages[first..only.map_or(plan.stages.len(), |only| only + 1)];
    // A platform that only visits an external Kafka need not have been applied.
    let has_pods = values_of(loaded.objects(&plan.start)).any(|object| pod_template(object).is_some());
    let run = |(position, stage): (usize, &Stage)| {
        let (folder, has_begun) = (&stage.edge.folder, is_resumed && position == next);
        // The cluster is still where the drills that are left out would have started.
        let from = if position == first { next } else { position };
        let end = if position + 1 == plan.stages.len() { State::Ended } else { State::Complete };
        let mut run = StageRun {
            expects_from: !has_begun && (from > 0 || origin == Origin::MustMatch && has_pods),
            has_begun,
            no_return: matches!(stage.rollback, Rollback::None { .. }).then(|| stage.clone()),
            progress_during: at(loaded, progress, folder, State::Running),
            progress_after: at(loaded, progress, folder, end),
            ..stage_run(loaded, plan.before(from), &stage.edge)
        };
        if run.is_staged {
            run.heading = format!("\n{folder}: {}\n  {}", stage.title, stage.about.replace("**", ""));
        }
        Task::from(run)
    };
    let verb = if first > 0 || is_resumed { "continuing with" } else { "the plan has" };
    let turn = position.filter(|(_, state)| matches!(state, State::RollingBack(_)));
    let turn = turn.map(|_| format!("another run was rolling back {}, and this one goes forward again", name(next)));
    let list = (plan.stages.len() > 1).then(|| format!("{verb} these stages:\n{}", summary(stages).trim_end()));
    let introduction = Vec::from_iter(turn.into_iter().chain(list)).join("\n");
    Ok(Route {
        introduction,
        tasks: (first..).zip(stages).map(run).collect(),
        has_mixed_start: progress.has_mixed_origin,
        ..Route::default()
    })
}

/// Returns the rollbacks of the stages that have run, the latest first, or that of the one that is named.
pub fn back(loaded: &LoadedPlan, progress: &Progress, position: Position, only: Option<usize>) -> Result<Route> {
    let plan = &loaded.plan;
    let Some((latest, mut state)) = position else {
        let reason = "there is nothing to roll back: no stage of this plan is applied in the cluster";
        return Err(Error::Stopped(reason.to_owned()));
    };
    if only.is_some_and(|only| only != latest) {
        let folder = &plan.stages[latest].edge.folder;
        return Err(Error::Stopped(format!(
            "only the latest stage can be rolled back, and the cluster is at {folder}"
        )));
    }
    let mut route = Route { way_forward: progress.command.clone(), ..Route::default() };
    if progress.has_mixed_origin {
        route.introduction =
            "warning: cpgen does not know the topics, users, connectors and schemas before this plan, so the new ones \
                              stay; apply the earlier values to undo them too"
                .to_owned();
    }
    let mut position = Some(latest);
    while let Some(current) = position {
        let Stage { edge: Edge { folder, .. }, rollback, .. } = &plan.stages[current];
        let Some(end) = rollback.edges().last().map(|edge| &edge.folder) else {
            let reason = format!("{folder} is not rolled back. {}", rollback.note());
            route.ending = match rollback {
                Rollback::Stays { .. } => Ending::Stays(reason),
                Rollback::None { .. } => Ending::NoReturn(reason),
                Rollback::Edges { .. } | Rollback::Replan { .. } => Ending::Blocked(reason),
            };
            break;
        };
        // Only a broken plan leads back to a later stage.
        position = plan.position(end).filter(|earlier| *earlier < current);
        let done = if let State::RollingBack(done) = state { done } else { 0 };
        for (number, edge) in rollback.edges().iter().enumerate().skip(done) {
            let from = number.checked_sub(1).map_or(folder, |before| &rollback.edges()[before].folder);
            let after = match position {
                _ if edge.folder != *end => at(loaded, progress, folder, State::RollingBack(number + 1)),
                Some(_) => at(loaded, progress, end, State::Complete),
                None => at(loaded, progress, end, State::Ended),
            };
            let heading = format!("\nrolling back {folder} to {end}. {}", rollback.note());
            route.tasks.push(Task::from(StageRun {
                heading: if number == done { heading.trim_end().to_owned() } else { String::new() },
                // Days may have passed since the plan has ended.
                expects_from: state == State::Ended && number == 0,
                is_rollback: true,
                progress_during: at(loaded, progress, folder, State::RollingBack(number)),
                progress_after: after,
                ..stage_run(loaded, from, edge)
            }));
        }
        if only.is_some() {
            break;
        }
        state = State::Complete;
    }
    if route.tasks.len() > 1 {
        let lines = String::from_iter(route.stages().map(overview_line));
        route.introduction =
            format!("{}\nthe rollback has these steps:{lines}", route.introduction).trim_start().to_owned();
    }
    Ok(route)
}

fn overview_line(StageRun { from, edge, .. }: &StageRun) -> String {
    let restarts =
        Vec::from_iter(edge.restarts.iter().map(|restart| format!("{} ({})", restart.workload, restart.course)));
    let restarts = if restarts.is_empty() { "none".to_owned() } else { restarts.join(", ") };
    format!("\n  {from} to {}\n    restarts: {restarts}", edge.folder)
}
