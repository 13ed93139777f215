//! Chooses the course of a run from its goal, the record and a snapshot.
//!
//! | goal | course |
//! |---|---|
//! | values, a commit, a revision | see [`super::classify`] |
//! | a plan folder | its stages from where the record or the cluster is, or their rollbacks |
//! | rendered manifests | at once |
//! | a restart, an uninstall | that one task |

use std::collections::BTreeMap;
use std::sync::Arc;

use super::route::{self, Ending, Origin, Route, StageRun, Task};
use super::{Checks, Goal, Inputs, Standing, disks, objections, review, steps};
use crate::apply::look::inventory::{Inventory, Ownership, carried, values_of};
use crate::apply::store::Stored;
use crate::apply::store::record::{Progress, Record};
use crate::apply::store::running::{Running, Source, VERSION};
use crate::apply::{Error, LoadedPlan, Result};
use crate::change::accept::{Acceptances, Objection};
use crate::change::risks::RiskName;
use crate::change::{needs_stages, summary};
use crate::cluster::{ApplyMode, ObjectRef};
use crate::manifest::{Manifests, Object, is_same_platform};
use crate::observe::owner::Tool;
use crate::plan::Side;

pub const IN_STAGES: &str =
    "write the stages with `cpgen plan change OLD NEW --output-dir DIR`, and run `cpgen apply DIR`";

pub struct Course {
    pub way: Way,
    /// What the author has changed.
    pub summary: Vec<String>,
    /// True if the user then sees what `cpgen status` would find.
    pub shows_health: bool,
    pub notes: Vec<String>,
    /// The objections to the whole run. Each task has its own too.
    pub objections: Vec<Objection>,
    pub checks: Checks,
    pub acceptances: Acceptances,
    /// What holds before the first task.
    pub standing: Standing,
    /// The revision whose values `cpgen rollback` has taken.
    pub rollback_to: Option<u64>,
}

pub enum Way {
    /// cpgen resumes a plan, reverts it, follows a new one, or makes a change at once.
    Follow(Route),
    /// The GitOps tool may sync, once the objections are accepted.
    LeftToTool,
    Refusal(Error),
}

impl Course {
    pub fn has_same_way(&self, other: &Course) -> bool {
        matches!((&self.way, &other.way), (Way::Follow(route), Way::Follow(other)) if route.is_same(other))
    }
}

/// A course while it is chosen.
pub(super) struct Chooser<'c> {
    pub inputs: Inputs<'c>,
    /// The tool that waits for the runner.
    pub tool: Option<Tool>,
    pub course: Course,
}

/// What a course knows of the objects that run.
pub(super) enum Start<'s> {
    Plan(&'s LoadedPlan),
    Values(&'s Running),
    Unknown,
}

/// True if another program has applied other values since the record was written.
fn is_overtaken(record: &Record, goal: &Goal, inputs: Inputs) -> bool {
    let carried = inputs.snapshot.carried();
    // Somebody may have deleted the carried values. A change of values compares the record with the other objects anyway.
    let is_compared = matches!(goal, Goal::Values(_)) && !inputs.options.is_rollback && record.unfinished().is_none();
    let is_excused = is_compared && carried.is_none() && record.version == VERSION;
    !record.is_current(carried) && !is_excused
}

pub fn choose(goal: &Goal, stored: &Stored, inputs: Inputs) -> Course {
    let Inputs { options, snapshot, .. } = inputs;
    let record = stored.record.clone().unwrap_or_default();
    let is_overtaken = stored.record.is_some() && is_overtaken(&record, goal, inputs);
    let ownership = Ownership {
        mode: ApplyMode {
            is_server_side: options.is_server_side,
            field_manager: options.field_manager.clone(),
            is_dry_run: false,
        },
        rendered: record.objects.clone(),
        trusts_labels: stored.record.is_none() || is_overtaken,
        prunes: !matches!(goal, Goal::Manifests { is_whole: false, .. }),
        knows_previous: false,
    };
    let (summary, notes, objections, checks, acceptances) = Default::default();
    let (standing, way) = (Standing { record, ownership }, Way::LeftToTool);
    let course = Course {
        way,
        summary,
        shows_health: false,
        notes,
        objections,
        checks,
        acceptances,
        standing,
        rollback_to: None,
    };
    let tool = if let Goal::Commit(.., tool) = goal { Some(*tool) } else { None };
    let mut chooser = Chooser { inputs, tool, course };
    let way = match goal {
        Goal::Restart(word) => Ok(Way::Follow(Route::single(Task::Restart(word.clone())))),
        Goal::ReplaceDisks(named) => Ok(Way::Follow(Route::single(Task::ReplaceDisks(named.clone())))),
        Goal::Uninstall { deletes_pvcs } => {
            Ok(Way::Follow(Route::single(Task::Uninstall { deletes_pvcs: *deletes_pvcs })))
        }
        Goal::Plan(plan, Some(only)) if plan.plan.stages[*only].is_drill && !options.is_rollback => {
            chooser.course.checks.require(goal.objects());
            Ok(Way::Follow(Route::single(Task::Drill(goal.objects().to_vec()))))
        }
        _ => {
            chooser.course.shows_health = tool.is_none() && snapshot.workloads().next().is_some();
            chooser.change(goal, stored, is_overtaken)
        }
    };
    Course { way: way.unwrap_or_else(Way::Refusal), ..chooser.course }
}

pub(super) fn nothing_to_roll_back() -> Error {
    Error::Usage("there is nothing to roll back: no plan has led to these values; apply the earlier values".to_owned())
}

impl<'c> Chooser<'c> {
    pub fn record(&self) -> &Record {
        &self.course.standing.record
    }

    pub fn inventory(&self, wanted: &[Object]) -> Inventory<'c> {
        Inventory::new(self.inputs.snapshot, &self.course.standing.ownership, wanted)
    }

    pub fn note(&mut self, text: impl Into<String>) {
        self.course.notes.push(text.into());
    }

    /// Chooses the way for a goal that changes manifests.
    fn change(&mut self, goal: &Goal, stored: &Stored, is_overtaken: bool) -> Result<Way> {
        let Inputs { options, snapshot, .. } = self.inputs;
        if is_overtaken {
            // Each sync does that.
            if self.tool.is_none() {
                self.note("note: the record of the last run is not used, because other values have been applied since");
            }
            let record = &mut self.course.standing.record;
            record.abandon();
            record.overtaken_values = record.values.take();
        }
        if self.record().has_lost_values && !is_overtaken {
            self.note(format!(
                "warning: a ConfigMap {}-stored-* is missing or broken, so the record lacks values",
                snapshot.platform
            ));
        }
        let edited_disks = disks::unfinished(self.record(), self.inputs.rendering);
        self.course.standing.record.edited_disks.extend(edited_disks.into_iter().flatten());

        let way = match goal {
            Goal::Values(new) | Goal::Commit(new, _) => {
                self.read_acceptances(&new.side);
                self.for_values(new)?
            }
            Goal::Revision { number, has_files } => {
                self.for_revision(&stored.revisions, *number, *has_files, is_overtaken)?
            }
            Goal::Plan(plan, only) => Way::Follow(self.for_folder(plan, *only)?),
            _ if options.is_rollback => return Err(nothing_to_roll_back()),
            _ => {
                if !self.course.standing.ownership.prunes {
                    self.note("note: this folder is only a part of the platform, so this run prunes nothing");
                }
                self.object_to_abandoning();
                Way::Follow(self.at_once(goal.objects(), None, None)?)
            }
        };
        let Way::Follow(mut route) = way else { return Ok(way) };
        if !options.is_rollback {
            self.course.checks.require(goal.objects());
        }
        self.course.notes.extend(Some(route.introduction.clone()).filter(|text| !text.is_empty()));
        self.course.objections.extend(objections::owners(snapshot, self.tool));
        self.course.objections.extend(route.stages().flat_map(|stage| objections::planned(stage, snapshot)));
        if self.record().has_leftover_moves && !route.tasks.is_empty() {
            route.tasks.push(Task::CancelMoves);
        }
        if !self.record().edited_disks.is_empty() && !route.tasks.is_empty() && route.ending == Ending::Complete {
            route.tasks.push(Task::FinishDisks);
        }
        Ok(Way::Follow(route))
    }

    pub fn object_to_abandoning(&mut self) {
        if let Some(progress) = self.record().unfinished() {
            let moves = if progress.has_moved { ", and cancels its moves" } else { "" };
            let text = format!("{}. If you accept, this run takes its place{moves}", progress.describe());
            self.course.objections.push(Objection::new(RiskName::ABANDONED_PLAN, text));
        }
    }

    /// Forgets the last plan. One that was followed by hand has no record, but its Job shows that it moves partitions.
    pub fn abandon(&mut self) {
        let record = &mut self.course.standing.record;
        record.abandon();
        record.has_leftover_moves |= !steps::moving_jobs(self.inputs.snapshot.objects.iter()).is_empty();
    }

    /// Returns the progress of a plan that has not begun, and was made with the names `accepted`.
    pub fn new_progress(&self, plan: &LoadedPlan, accepted: Vec<String>) -> Progress {
        let end = plan.plan.stages.last().and_then(|stage| plan.values.get(&stage.edge.folder));
        // The folders of older versions have only the values at their end.
        let origin = plan.values.get(&plan.plan.start).or(self.record().values.as_ref());
        let (origin, target) = (origin.cloned(), end.cloned());
        self.continued(Progress { plan: plan.plan.id.clone(), origin, target, accepted, ..Progress::default() })
    }

    /// Lets the command of this run be the one that continues a plan.
    pub fn continued(&self, progress: Progress) -> Progress {
        let options = self.inputs.options;
        Progress { command: options.command.clone(), has_undo: Some(options.has_undo), ..progress }
    }

    /// Counts the objects of a plan as rendered by cpgen. Where the record may lack objects, their labels have to tell.
    pub fn start_from(&mut self, start: Start) {
        let Standing { record, ownership } = &mut self.course.standing;
        if let Start::Plan(plan) = start {
            let objects = plan.folders.values().flat_map(|folder| values_of(folder.objects()));
            ownership.rendered.extend(objects.map(ObjectRef::of));
        }
        ownership.trusts_labels |= match start {
            // Another program has applied more than the record knows.
            Start::Plan(plan) => {
                record.unfinished().is_none()
                    && values_of(plan.start()).any(|object| !record.objects.contains(&ObjectRef::of(object)))
            }
            Start::Values(running) => running.source != Source::Record,
            Start::Unknown => true,
        };
    }

    fn for_folder(&mut self, plan: &LoadedPlan, only: Option<usize>) -> Result<Route> {
        self.start_from(Start::Plan(plan));
        let is_rollback = self.inputs.options.is_rollback;
        let recorded = self.record().progress.clone().filter(|progress| progress.plan == plan.plan.id);
        let position = route::locate(plan, recorded.as_ref(), &self.inventory(plan.start()), is_rollback);
        let progress = match &recorded {
            Some(progress) if position.is_some() => self.continued(progress.clone()),
            _ => self.new_progress(plan, self.inputs.rendering.accepted.to_vec()),
        };
        if recorded.is_none() {
            self.object_to_abandoning();
            // In a stage of this plan, the Jobs in the cluster are its own.
            if position.is_some() { self.course.standing.record.abandon() } else { self.abandon() }
        }
        let route = match is_rollback {
            true => route::back(plan, &progress, position, only)?,
            false => route::forward(plan, &progress, position, only, Origin::MustMatch)?,
        };
        let target =
            plan.plan.stages.last().and_then(|stage| plan.values.get(&stage.edge.folder)?.open()).map(Arc::new);
        Ok(Route { target, ..route })
    }

    /// Applies objects in one stage, with the actions that their diff to the cluster asks for. `new` are their values.
    pub fn at_once(&mut self, objects: &[Object], new: Option<&Side>, running: Option<&Running>) -> Result<Route> {
        const FROM: &str = "the cluster";
        const TO: &str = "apply";
        let before = running.map(|running| running.state.checked.shared()).unwrap_or_default();
        let previous = before.objects();
        let is_recorded = running.is_some_and(|running| running.source == Source::Record);
        self.start_from(running.map_or(Start::Unknown, Start::Values));
        let transition = self.inventory(objects).compare(previous, objects);
        let values = running.zip(new).map(|(running, new)| [&running.state.side.tree, &new.tree]);
        self.course.summary = summary(&transition.diff, values);
        let is_start = self.record().unfinished().is_none() && is_same_platform(previous, objects);
        // After a run that changes nothing, `--rollback` still undoes the last plan.
        let keeps_revision = new.is_none() && !transition.diff.differs() && self.is_part_of_recorded(objects);
        let is_unchanged = is_recorded && is_start || keeps_revision;
        if !is_unchanged {
            self.abandon();
        }
        if !is_start && needs_stages(&transition.diff) {
            let mut objection = review::unstaged(None, &transition.diff);
            objection.text = format!("this change is safer in stages: {IN_STAGES}");
            self.course.objections.push(objection);
        }
        let values = if keeps_revision { self.record().values.clone() } else { new.map(Side::save) };
        let progress = self.record().progress.clone();
        let stage = StageRun {
            edge: transition.unjudged(TO, true)?,
            folders: Arc::new(BTreeMap::from([
                (FROM.to_owned(), before),
                (TO.to_owned(), Arc::new(Manifests::of(objects.to_vec()))),
            ])),
            from: FROM.to_owned(),
            values_before: if is_unchanged { values.clone() } else { None },
            values_after: values,
            progress_during: progress.clone(),
            progress_after: progress,
            ..StageRun::default()
        };
        Ok(Route { keeps_revision, ..Route::single(stage) })
    }

    /// True if the recorded values run, and these manifests are only a part of a platform, with no other values.
    fn is_part_of_recorded(&self, objects: &[Object]) -> bool {
        let live = self.inputs.snapshot.carried();
        let has_same_values =
            carried(values_of(objects)).is_none_or(|wanted| live.is_some_and(|live| live["data"] == wanted["data"]));
        !self.course.standing.ownership.prunes
            && has_same_values
            && self.record().unfinished().is_none()
            && self.record().is_current(live)
    }
}
