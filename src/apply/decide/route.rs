//! Which legs of a plan remain, forward or back. A leg is one edge between two folders.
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
//! - A rollback that has begun must end before the plan goes forward again. It stops at the first stage that has none.

use kube_verdict::pod::pod_template;

use super::inventory::{Inventory, values_of};
use super::record::{Progress, State};
use super::{Error, Folders, LoadedPlan, Result};
use crate::manifest::Object;
use crate::plan::format::{Edge, Rollback, Stage};
use crate::plan::{Saved, summary};

/// The stage that a cluster is in, by its position. `None` is the start.
pub type Position = Option<(usize, State)>;

/// One edge, with all that decides how it is crossed.
pub struct Leg<'p> {
    pub folders: &'p Folders,
    pub edge: &'p Edge,
    /// The folder that it starts from. Without a plan, that is not among `folders` unless its values are known.
    pub from: &'p str,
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
    pub no_return: Option<&'p Stage>,
    /// The values before and after it, if they are known.
    pub values: [Option<&'p Saved>; 2],
    /// What the record says while it runs, and when it is complete.
    pub progress: [Option<Progress>; 2],
}

impl<'p> Leg<'p> {
    pub fn folder(&self, name: &str) -> &'p [Object] {
        self.folders.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the objects that it leads to.
    pub fn wanted(&self) -> &'p [Object] {
        self.folder(&self.edge.folder)
    }

    pub fn previous(&self) -> &'p [Object] {
        self.folder(self.from)
    }
}

pub struct Route<'p> {
    /// What the user reads before the first leg.
    pub introduction: String,
    pub legs: Vec<Leg<'p>>,
    pub ending: Ending,
}

/// What holds after the last leg.
pub enum Ending {
    /// The cluster is as the user has asked.
    Complete,
    /// A stage stays in effect, which does no harm.
    Stays(String),
    /// A stage has no rollback.
    Blocked(String),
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

fn leg<'p>(plan: &'p LoadedPlan, from: &'p str, edge: &'p Edge) -> Leg<'p> {
    Leg {
        folders: &plan.folders,
        edge,
        from,
        heading: String::new(),
        expects_from: false,
        has_begun: false,
        is_staged: plan.plan.stages.len() > 1,
        is_rollback: false,
        no_return: None,
        values: [plan.values.get(from), plan.values.get(&edge.folder)],
        progress: [None, None],
    }
}

/// Returns `progress` in a folder of the plan.
fn at(plan: &LoadedPlan, progress: &Progress, folder: &str, state: State) -> Option<Progress> {
    let stages = &plan.plan.stages[..plan.plan.position(folder).map_or(0, |position| position + 1)];
    let can_roll_back = stages.last().is_some_and(|stage| !stage.rollback.edges().is_empty());
    let has_moved = progress.has_moved || stages.iter().any(|stage| stage.moves_data);
    Some(Progress { folder: folder.to_owned(), state, can_roll_back, has_moved, ..progress.clone() })
}

/// Returns the stages that remain, or the one that is named. Without `expects_start`, the cluster may differ from the start.
pub fn forward<'p>(
    loaded: &'p LoadedPlan,
    progress: &Progress,
    position: Position,
    only: Option<usize>,
    expects_start: bool,
) -> Result<Route<'p>> {
    let plan = &loaded.plan;
    let name = |position: usize| plan.stages.get(position).map_or("none", |stage| &stage.edge.folder);
    let (next, is_resumed) = match position {
        None => (0, false),
        Some((position, State::Running | State::Ended)) => (position, true),
        Some((position, State::Complete)) => (position + 1, false),
        Some((position, State::RollingBack(_))) => {
            let folder = name(position);
            return Err(Error::Stopped(format!(
                "{folder} is half rolled back; finish that rollback first, by running the same command with --rollback"
            )));
        }
    };
    let first = only.unwrap_or(next);
    if first < next || !plan.stages[next..first].iter().all(|stage| stage.is_drill) {
        return Err(Error::Stopped(format!("{} is out of order: the next stage is {}", name(first), name(next))));
    }
    let stages = &plan.stages[first..only.map_or(plan.stages.len(), |only| only + 1)];
    // A platform that only visits an external Kafka need not have been applied.
    let has_pods = values_of(loaded.objects(&plan.start)).any(|object| pod_template(object).is_some());
    let stage_leg = |(position, stage): (usize, &'p Stage)| {
        let (folder, has_begun) = (&stage.edge.folder, is_resumed && position == next);
        // The cluster is still where the drills that are left out would have started.
        let from = if position == first { next } else { position };
        let end = if position + 1 == plan.stages.len() { State::Ended } else { State::Complete };
        let mut leg = Leg {
            expects_from: !has_begun && (from > 0 || expects_start && has_pods),
            has_begun,
            no_return: matches!(stage.rollback, Rollback::None { .. }).then_some(stage),
            progress: [State::Running, end].map(|state| at(loaded, progress, folder, state)),
            ..leg(loaded, plan.before(from), &stage.edge)
        };
        if leg.is_staged {
            leg.heading = format!("\n{folder}: {}\n  {}", stage.title, stage.about.replace("**", ""));
        }
        leg
    };
    let verb = if first > 0 || is_resumed { "continuing with" } else { "the plan has" };
    let introduction = match plan.stages.len() {
        1 => String::new(),
        _ => format!("{verb} these stages:\n{}", summary(stages).trim_end()),
    };
    Ok(Route { introduction, legs: (first..).zip(stages).map(stage_leg).collect(), ending: Ending::Complete })
}

/// Returns the rollbacks of the stages that have run, the latest first, or that of the one that is named.
pub fn back<'p>(
    loaded: &'p LoadedPlan,
    progress: &Progress,
    position: Position,
    only: Option<usize>,
) -> Result<Route<'p>> {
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
    let mut route = Route { introduction: String::new(), legs: Vec::new(), ending: Ending::Complete };
    let mut position = Some(latest);
    while let Some(current) = position {
        let Stage { edge: Edge { folder, .. }, rollback, .. } = &plan.stages[current];
        let Some(end) = rollback.edges().last().map(|edge| &edge.folder) else {
            let reason = format!("{folder} is not rolled back. {}", rollback.note());
            route.ending = if matches!(rollback, Rollback::Stays { .. }) {
                Ending::Stays(reason)
            } else {
                Ending::Blocked(reason)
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
            route.legs.push(Leg {
                heading: if number == done { heading.trim_end().to_owned() } else { String::new() },
                // Days may have passed since the plan has ended.
                expects_from: state == State::Ended && number == 0,
                is_rollback: true,
                progress: [at(loaded, progress, folder, State::RollingBack(number)), after],
                ..leg(loaded, from, edge)
            });
        }
        (position, state) = (position.filter(|_| only.is_none()), State::Complete);
    }
    Ok(route)
}
