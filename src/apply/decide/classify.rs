//! Finds the [`Case`] that a set of values is, for `cpgen apply -f`, `cpgen rollback` and the runner alike. It changes no record.
//!
//! Two sets of values have the same *shape* if they differ only in what the manifests do not carry, such as topics and users.
//!
//! | the record has | the values are | course |
//! |---|---|---|
//! | a plan | its end, with `--rollback` | revert it |
//! | an unfinished plan | its end, or of that shape | resume it |
//! | an unfinished plan | its start, or of that shape | revert as many stages as have a rollback, and choose again |
//! | an unfinished replacement of disks | neither its end nor its start | a new plan from where the cluster is, and then the remaining disks |
//! | an unfinished plan | others | a new plan from where the cluster is |
//! | a plan that has ended | its start, and older or without a plan of their own | revert it |
//! | else | | what [`review`] finds: a new plan, a change at once, or a refusal |
//!
//! An upgrade is not reverted stage by stage while its controllers are down, because no broker would get Ready. A new plan then
//! gives all nodes the older version at once.

use std::sync::Arc;

use kube_verdict::diff::Diff;

use super::course::{IN_STAGES, nothing_to_roll_back};
use super::objections::Situation;
use super::review::{Change, Review, review};
use super::route::{self, Ending, Origin, Position, Route, StageRun};
use super::sync::{Commit, CommitKind};
use super::{Inputs, Sides, Stages, disks, downgrade};
use crate::apply::look::inventory::{Inventory, Ownership, carried, values_of};
use crate::apply::store::record::{Progress, Record, State};
use crate::apply::store::running::{self, OTHER_NODES, Running, Source, Sources};
use crate::apply::{Error, LoadedPlan, Result};
use crate::change::accept::{Acceptances, Objection};
use crate::change::risks::RiskName;
use crate::change::summary;
use crate::manifest::{Object, is_same_platform};
use crate::observe::owner::Tool;
use crate::pipeline::carried::shape;
use crate::plan::{self, Request, Saved, Side, Transition};

/// What leads from the cluster to the values.
pub enum Case<'n> {
    /// `--rollback` undoes the plan that leads to them.
    Undo(Recorded),
    /// An unfinished plan leads to them.
    Resume(Recorded),
    /// The last plan has started from them, and `route` rolls it back.
    Revert { plan: LoadedPlan, route: Route },
    /// A new plan leads to them. It was made with the names `accepted`.
    Begin { plan: LoadedPlan, running: Running, accepted: Vec<String> },
    /// cpgen applies them without a plan. The running values may be unknown.
    AtOnce(Option<Running>),
    /// The GitOps tool applies them.
    LeftToTool(Commit<'n>),
    /// The API server has to answer dry runs first.
    Postponed,
}

/// What the user hears beside the case, even if there is none.
#[derive(Default)]
pub struct Remarks {
    pub summary: Vec<String>,
    pub notes: Vec<String>,
    pub objections: Vec<Objection>,
    /// Why an unfinished plan that has started from the values is not rolled back.
    pub obstacle: Option<String>,
}

pub struct Classifier<'c> {
    pub inputs: Inputs<'c>,
    pub tool: Option<Tool>,
    pub record: &'c Record,
    pub acceptances: &'c Acceptances,
    pub ownership: Ownership,
    pub remarks: Remarks,
}

/// The plan of the record, made again from its values.
pub struct Recorded {
    pub plan: LoadedPlan,
    pub progress: Progress,
    pub position: Position,
    /// False if another version of cpgen, other templates or other acceptances have made it another plan with the same stage.
    is_identical: bool,
}

/// Where values are in a plan.
enum Place {
    End,
    /// They have the shape of its end, and are not its start.
    LikeEnd,
    /// They are its start, or have that shape.
    LikeStart,
    Elsewhere,
}

fn place_in(plan: &LoadedPlan, objects: &[Object]) -> Place {
    let is_start = is_same_platform(plan.start(), objects);
    if is_same_platform(plan.end(), objects) {
        Place::End
    } else if !is_start && has_same_shape(plan.end(), objects) {
        Place::LikeEnd
    } else if is_start || has_same_shape(plan.start(), objects) {
        Place::LikeStart
    } else {
        Place::Elsewhere
    }
}

fn has_same_shape(left: &[Object], right: &[Object]) -> bool {
    let carried_shape = |objects| carried(values_of(objects)).and_then(shape);
    carried_shape(left).is_some_and(|left| Some(left) == carried_shape(right))
}

impl<'c> Classifier<'c> {
    /// The error is the refusal of these values.
    pub fn classify<'n>(&mut self, new: &'n Arc<plan::State>) -> Result<Case<'n>> {
        let Inputs { options, rendering, snapshot } = self.inputs;
        if let Some(case) = self.by_recorded_plan(new)? {
            return Ok(case);
        }
        if options.is_rollback {
            return Err(nothing_to_roll_back());
        }
        if snapshot.workloads().next().is_none() {
            return Ok(self.unreviewed(new.objects(), None));
        }
        let found = Sources { snapshot, record: self.record, ownership: &self.ownership, rendering }.running(new);
        if snapshot.dry_runs.postpone() {
            // Planning takes long, and its start may still be wrong.
            return Ok(Case::Postponed);
        }
        // Under a GitOps tool, an overlay can be the cause, and it stays.
        let is_known = |running: &Running| !running.has_other_nodes || self.is_tool_in_charge();
        match found {
            Err(reason) => self.with_unknown_start(new.objects(), &reason),
            Ok(candidates) if !candidates.iter().all(is_known) => self.with_unknown_start(new.objects(), OTHER_NODES),
            Ok(candidates) if RiskName::UNSTAGED.is_among(&options.accepted) => {
                Ok(self.unreviewed(new.objects(), candidates.into_iter().next()))
            }
            Ok(mut candidates) if candidates.len() == 1 && self.record.unfinished().is_none() => {
                self.by_review(candidates.remove(0), new)
            }
            Ok(candidates) => {
                if let Some(progress) = self.record.unfinished() {
                    self.note(format!("note: {}. This run takes its place", progress.describe()));
                }
                self.best_plan(candidates, new)
            }
        }
    }

    /// Returns `None` if the plan of the record leads neither forward nor back to the values.
    fn by_recorded_plan(&mut self, new: &Arc<plan::State>) -> Result<Option<Case<'static>>> {
        let (objects, is_rollback) = (new.objects(), self.inputs.options.is_rollback);
        if !is_rollback && self.record.unfinished().is_none() {
            return Ok(None);
        }
        let Some(recorded) = self.recorded(new) else { return Ok(None) };
        let is_start = is_same_platform(recorded.plan.start(), objects);
        Ok(match place_in(&recorded.plan, objects) {
            Place::End if is_rollback => Some(Case::Undo(recorded)),
            _ if recorded.progress.state == State::Ended => None,
            Place::End if recorded.is_identical => Some(Case::Resume(recorded)),
            // The stage that replaces disks may be waiting for the very topics that these values bring.
            Place::LikeEnd | Place::LikeStart if self.is_replacing() && !is_start && !is_rollback => None,
            Place::LikeEnd if !is_rollback => self.retargeted(&recorded, new).map(Case::Resume),
            Place::LikeStart => self.revert_unfinished(recorded, objects)?,
            Place::End | Place::LikeEnd | Place::Elsewhere => None,
        })
    }

    fn is_replacing(&self) -> bool {
        !self.record.edited_disks.is_empty()
    }

    /// Classifies a change from known values, while no plan is unfinished.
    fn by_review<'n>(&mut self, running: Running, new: &'n Arc<plan::State>) -> Result<Case<'n>> {
        let objects = new.objects();
        let Inputs { rendering, snapshot, .. } = self.inputs;
        self.describe(&running);
        self.ownership.knows_previous = running.is_last_applied;
        if !self.is_tool_in_charge() && is_same_platform(running.objects(), objects) {
            return Ok(Case::AtOnce(Some(running)));
        }
        let mut diff =
            Transition::new(self.before_change(&running).into_iter(), objects, &snapshot.namespace, snapshot.minor)
                .diff;
        self.remarks.summary = summary(&diff, Some([&running.state.side.tree, &new.side.tree]));
        let accepted = self.accepted_from(&running, objects);
        if RiskName::VERSION_ORDER.is_among(&accepted)
            && let Some(case) = self.revert_ended(new)
        {
            return Ok(case);
        }
        let change = Change {
            sides: Some(Sides::Rendered([&running.state, new])),
            acceptances: self.acceptances,
            is_staged: true,
            minds_unstaged: true,
            other_platform: None,
        };
        let Review { stages, written, names, is_unstaged, accepted, open, .. } =
            review(&mut diff, change, &Request { accepted: &accepted, ..*rendering });
        let kind = match stages {
            None => CommitKind::Plain,
            Some(Stages::Refused(_)) if !is_unstaged => CommitKind::Unplanned,
            Some(_) => CommitKind::Staged,
        };
        let commit = Commit { kind, objects, diff, risks: accepted.into_iter().chain(open).collect() };
        if self.may_leave_to_tool(&commit) {
            return Ok(Case::LeftToTool(commit));
        }
        // The plan compares the platforms again.
        drop(commit.diff);
        if kind == CommitKind::Unplanned {
            if self.is_tool_in_charge() {
                self.object_to_overlays(&running, &[objects]);
            }
            return Ok(Case::AtOnce(Some(running)));
        }
        let plan = match written.map_or_else(|| self.plan(&running.state, new, &names), |written| Ok(written.into())) {
            Ok(plan) => plan,
            Err(error) => {
                return self.revert_ended(new).ok_or_else(|| self.unplannable(error, &commit.risks));
            }
        };
        // A point of no return is asked for at its stage, a new disk for each PVC, and Kafka decides about an older version.
        let is_open_now = |objection: &Objection| {
            let is_pruned = objection.risk == RiskName::LEFTOVER_JOB && self.tool.is_none();
            !objection.risk.is_point_of_no_return()
                && ![RiskName::VERSION_ORDER, RiskName::REPLACE_DISK].contains(&objection.risk)
                && !is_pruned
        };
        self.remarks.objections.extend(Vec::from_iter(commit.risks.into_iter().filter(is_open_now)));
        if self.tool.is_some() {
            let stages = Vec::from_iter(plan.plan.stages.iter().map(|stage| plan.objects(&stage.edge.folder)));
            self.object_to_overlays(&running, &stages);
        }
        Ok(Case::Begin { plan, running, accepted: names })
    }

    /// Classifies an installation, or a change whose stages a flag has waived.
    fn unreviewed<'n>(&self, objects: &'n [Object], running: Option<Running>) -> Case<'n> {
        let commit = Commit { kind: CommitKind::Unplanned, objects, diff: Diff::default(), risks: Vec::new() };
        if self.may_leave_to_tool(&commit) { Case::LeftToTool(commit) } else { Case::AtOnce(running) }
    }

    /// Classifies a change from values that are unknown for this reason.
    fn with_unknown_start<'n>(&mut self, objects: &'n [Object], reason: &str) -> Result<Case<'n>> {
        if self.is_tool_in_charge() {
            let commit = self.commit_from_unknown(objects, reason)?;
            if self.may_leave_to_tool(&commit) {
                return Ok(Case::LeftToTool(commit));
            }
        }
        self.note(format!("note: cpgen does not know the values that run, because {reason}"));
        Ok(Case::AtOnce(None))
    }

    /// Rolls back an unfinished plan that has started from these objects. `None` if only a new plan can lead back.
    fn revert_unfinished(&mut self, recorded: Recorded, objects: &[Object]) -> Result<Option<Case<'static>>> {
        let Recorded { plan, progress, position, .. } = recorded;
        let mut route = route::back(&plan, &progress, position, None)?;
        let goes_back = || downgrade::older(objects, self.inputs.snapshot.workloads()).next().is_some();
        let is_held_up = downgrade::awaited_in_vain(&route, self.inputs.snapshot).is_some();
        match &route.ending {
            Ending::Complete if is_held_up && !self.inputs.options.is_rollback => return Ok(None),
            Ending::Complete if is_same_platform(plan.start(), objects) => {}
            Ending::NoReturn(reason) if goes_back() => {
                let way_out =
                    if self.tool.is_some() { "Restore the new values in Git".to_owned() } else { progress.describe() };
                return Err(Error::Stopped(format!("{reason} {way_out}")));
            }
            Ending::NoReturn(reason) => {
                self.remarks.obstacle = Some(reason.clone());
                return Ok(None);
            }
            Ending::Stays(reason) | Ending::Blocked(reason) if route.tasks.is_empty() => {
                self.remarks.obstacle = Some(reason.clone());
                return Ok(None);
            }
            _ => route.ending = Ending::ChooseAgain,
        }
        route.introduction =
            "the unfinished plan has started from these values, so its stages are rolled back".to_owned();
        Ok(Some(Case::Revert { plan, route }))
    }

    /// Rolls back a plan that has ended, if the cluster is still at its end and all its stages have a rollback.
    fn revert_ended(&self, new: &Arc<plan::State>) -> Option<Case<'static>> {
        let Recorded { plan, progress, position, .. } = self.recorded(new)?;
        let is_at_end = || self.inventory(plan.end()).differences(plan.end()).is_empty();
        if progress.state != State::Ended || !is_same_platform(plan.start(), new.objects()) || !is_at_end() {
            return None;
        }
        let mut route = route::back(&plan, &progress, position, None).ok()?;
        if route.ending != Ending::Complete || downgrade::awaited_in_vain(&route, self.inputs.snapshot).is_some() {
            return None;
        }
        route.introduction = "the last plan has started from these values, so its stages are rolled back".to_owned();
        Some(Case::Revert { plan, route })
    }

    /// Returns the plan from the first values that the cluster is not ahead of in a dangerous way, or else the first plan.
    fn best_plan(&self, mut candidates: Vec<Running>, new: &Arc<plan::State>) -> Result<Case<'static>> {
        // From the values before an unfinished replacement, its stage would come first again.
        let edited_disks = &self.record.edited_disks;
        candidates.sort_by_key(|running| !disks::has_templates(edited_disks, running.objects(), self.inputs.snapshot));

        let has_choice = candidates.len() > 1;
        let mut first = None;
        for running in candidates {
            let accepted = self.accepted_from(&running, new.objects());
            let planned = self.plan(&running.state, new, &accepted).map(|plan| Case::Begin { plan, running, accepted });
            if let Ok(Case::Begin { plan, .. }) = &planned {
                let is_surprising = |stage: &StageRun| {
                    let inventory = self.inventory(stage.wanted());
                    let situation = Situation::new(stage, &inventory);
                    situation.surprises().next().is_some() || situation.refused_object().is_some()
                };
                let route = route::forward(plan, &Progress::default(), None, None, Origin::MayDiffer)?;
                if !has_choice || !route.stages().next().is_some_and(is_surprising) {
                    return planned;
                }
            }
            if first.as_ref().is_none_or(|first: &Result<_>| first.is_err() && planned.is_ok()) {
                first = Some(planned);
            }
        }
        first.unwrap_or_else(|| Err(Error::Usage(IN_STAGES.to_owned())))
    }

    /// Returns the names with which a plan is made: those of the flags, and those that the values accept.
    fn accepted(&self) -> Vec<String> {
        let of_flags = self.inputs.rendering.accepted;
        let of_values = self.acceptances.names_for_plan(&[]).into_iter();
        of_flags.iter().cloned().chain(of_values.filter(|name| !of_flags.contains(name))).collect()
    }

    /// Like [`Classifier::accepted`], for a plan from `running` to `objects`. Kafka decides about an older version, not the planner.
    fn accepted_from(&self, running: &Running, objects: &[Object]) -> Vec<String> {
        let mut names = self.accepted();
        let goes_back = downgrade::older(objects, values_of(running.objects())).next().is_some();
        if goes_back && !RiskName::VERSION_ORDER.is_among(&names) {
            names.push(RiskName::VERSION_ORDER.to_string());
        }
        names
    }

    fn plan(&self, old: &Arc<plan::State>, new: &Arc<plan::State>, accepted: &[String]) -> Result<LoadedPlan> {
        Ok(plan::change_between(old, new, &Request { accepted, cleans_up: false, ..*self.inputs.rendering })?.into())
    }

    /// Makes the plan again that an earlier run has begun.
    fn replan(
        &self,
        old: &Arc<plan::State>,
        new: &Arc<plan::State>,
        accepted: &[String],
        progress: &Progress,
    ) -> Option<LoadedPlan> {
        let request = Request { accepted, cleans_up: progress.cleans_up, ..*self.inputs.rendering };
        Some(plan::change_between(old, new, &request).ok()?.into())
    }

    fn render(&self, side: Side) -> Option<Arc<plan::State>> {
        plan::State::plain(side, self.inputs.rendering).ok()
    }

    fn recorded(&self, new: &Arc<plan::State>) -> Option<Recorded> {
        let (record, saved) = (self.record, new.side.save());
        let progress = record.progress.as_ref()?;
        let target = progress
            .target
            .as_ref()
            .filter(|target| **target != saved)
            .map_or_else(|| Some(new.clone()), |target| self.render(target.open()?))?;
        // A further risk that the user accepts may change a Job, and so make it another plan. No way back depends on that.
        let more = self
            .accepted()
            .into_iter()
            .filter(|name| !self.inputs.options.is_rollback && !progress.accepted.contains(name));
        let accepted: Vec<String> = progress.accepted.iter().cloned().chain(more).collect();
        let plan = self.replan(&self.render(progress.origin.as_ref()?.open()?)?, &target, &accepted, progress)?;
        let position = plan.plan.position(&progress.folder).map(|position| (position, progress.state));
        let is_identical = plan.plan.id == progress.plan;
        // Old records have no target.
        let is_its_end =
            progress.target.is_some() || progress.state != State::Ended || record.values.as_ref() == Some(&saved);
        let progress = Progress { plan: plan.plan.id.clone(), accepted, ..progress.clone() };
        (is_identical || position.is_some() && is_its_end).then_some(Recorded {
            plan,
            progress,
            position,
            is_identical,
        })
    }

    /// Lets an unfinished plan go on with other topics and users. A new plan would forget where it has started.
    fn retargeted(&self, recorded: &Recorded, new: &Arc<plan::State>) -> Option<Recorded> {
        let Recorded { plan, progress, .. } = Some(recorded).filter(|recorded| recorded.plan.plan.has_stages())?;
        // The new values may correct a user on which a stage has failed, so the stages before the last need it too.
        let updated =
            carried(values_of(plan.start())).and_then(|config_map| running::side_of(config_map, &new.side).ok());
        let state = if let State::RollingBack(_) = progress.state { progress.state } else { State::Running };
        updated.into_iter().chain(progress.origin.as_ref().and_then(Saved::open)).find_map(|origin| {
            let origin = self.render(origin)?;
            let plan = self.replan(&origin, new, &progress.accepted, progress)?;
            let position = Some((plan.plan.position(&progress.folder)?, state));
            let (origin, target) = (Some(origin.side.save()), Some(new.side.save()));
            let has_mixed_origin = progress.has_mixed_origin || origin != progress.origin;
            let progress =
                Progress { plan: plan.plan.id.clone(), origin, target, state, has_mixed_origin, ..progress.clone() };
            Some(Recorded { plan, progress, position, is_identical: true })
        })
    }

    fn describe(&mut self, running: &Running) {
        if running.source == Source::Manifests && self.tool.is_none() {
            let age = if running.written.is_empty() { String::new() } else { format!(" of {}", running.written) };
            self.note(format!(
                "note: planning from the values in the applied manifests{age}, because `cpgen apply` has no record of the running values"
            ));
        }
        if let Some((sets, _)) = &running.unsynced {
            let sets = crate::apply::listed(sets);
            self.note(format!(
                "note: the last manifests were applied only in part, so the size of {sets} is taken from the cluster"
            ));
        }
    }

    fn note(&mut self, text: String) {
        self.remarks.notes.push(text);
    }

    pub fn inventory(&self, wanted: &[Object]) -> Inventory<'c> {
        Inventory::new(self.inputs.snapshot, &self.ownership, wanted)
    }
}
