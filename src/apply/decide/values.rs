//! The course to a set of values. [`Classifier`] finds their [`Case`], and each case has one way.

use std::sync::Arc;

use super::classify::{Case, Classifier, Recorded, Remarks};
use super::course::{Chooser, Start, Way};
use super::downgrade;
use super::route::{self, Origin, Route, StageRun, Task};
use crate::apply::look::inventory::{is_node_set, is_up};
use crate::apply::store::record::Progress;
use crate::apply::store::running::{self, Running};
use crate::apply::{Error, LoadedPlan, Result};
use crate::change::accept::Acceptances;
use crate::change::risks::RiskName;
use crate::plan::{self, Side};

impl Chooser<'_> {
    /// Takes what `new` accepts, and the values at the start of the change have not.
    pub fn read_acceptances(&mut self, new: &Side) {
        let origin = self.record().unfinished().and_then(|progress| progress.origin.as_ref()?.open());
        let start = origin.or_else(|| running::carried_side(self.inputs.snapshot, new).ok());
        self.course.acceptances = Acceptances::new(start.as_ref().map(|start| &start.tree), &new.tree);
        if !self.record().edited_disks.is_empty() {
            self.course.acceptances.renew(&RiskName::REPLACE_DISK);
        }
    }

    /// Chooses the way to the values `new`.
    pub fn for_values(&mut self, new: &Arc<plan::State>) -> Result<Way> {
        let mut classifier = Classifier {
            inputs: self.inputs,
            tool: self.tool,
            record: self.record(),
            acceptances: &self.course.acceptances,
            ownership: self.course.standing.ownership.clone(),
            remarks: Remarks::default(),
        };
        let case = classifier.classify(new);
        let Classifier { ownership, remarks, .. } = classifier;
        self.course.standing.ownership = ownership;
        self.course.summary = remarks.summary;
        self.course.notes.extend(remarks.notes);
        self.course.objections.extend(remarks.objections);
        let way = case.and_then(|case| self.way_for(case, new));
        if let Some(obstacle) = remarks.obstacle {
            if let (Err(error), Some(_)) = (&way, &self.tool) {
                return Err(Error::Stopped(format!("{obstacle} A new plan from there has stopped: {}", error.line())));
            }
            self.note(obstacle);
        }
        way
    }

    fn way_for(&mut self, case: Case, new: &plan::State) -> Result<Way> {
        let route = match case {
            Case::Undo(Recorded { plan, progress, position, .. }) => {
                self.start_from(Start::Plan(&plan));
                let route = route::back(&plan, &self.continued(progress), position, None)?;
                if let Some(set) = downgrade::awaited_in_vain(&route, self.inputs.snapshot) {
                    self.note(format!(
                        "note: {set} is down, and the first stages wait for it; if it stays down, stop this run, and apply the \
                         earlier values, which gives all nodes their version at once"
                    ));
                }
                route
            }
            Case::Resume(Recorded { plan, progress, position, .. }) => {
                self.start_from(Start::Plan(&plan));
                route::forward(&plan, &self.continued(progress), position, None, Origin::MayDiffer)?
            }
            Case::Revert { plan, route } => {
                self.start_from(Start::Plan(&plan));
                route
            }
            Case::Begin { plan, running, accepted } => self.begin_plan(&plan, &running, accepted)?,
            Case::AtOnce(running) => {
                self.object_to_abandoning();
                self.at_once(new.objects(), Some(&new.side), running.as_ref())?
            }
            Case::LeftToTool(commit) => return Ok(self.leave_to_tool(commit)),
            Case::Postponed => Route::default(),
        };
        Ok(Way::Follow(Route { target: Some(new.side.clone()), ..route }))
    }

    fn begin_plan(&mut self, plan: &LoadedPlan, running: &Running, accepted: Vec<String>) -> Result<Route> {
        self.start_from(Start::Plan(plan));
        self.start_from(Start::Values(running));
        self.abandon();
        // The first stage would restart more than it says. The runner has an objection of its own.
        let has_drifted = running.has_drifted && plan.plan.stages.len() > 1 && self.tool.is_none();
        let progress = Progress { has_mixed_origin: running.is_mixed, ..self.new_progress(plan, accepted) };
        let origin = if has_drifted { Origin::MustMatch } else { Origin::MayDiffer };
        let mut route = route::forward(plan, &progress, None, None, origin)?;
        // While nodes are down, the plan may be the repair.
        let are_up = self.inputs.snapshot.workloads().filter(|set| is_node_set(set)).all(is_up);
        if has_drifted && are_up && !RiskName::UNEXPECTED_STATE.is_among(&self.inputs.options.accepted) {
            route.tasks.insert(0, self.catch_up(plan)?);
        }
        self.name_measured_risks(plan);
        Ok(route)
    }

    /// Returns the stage that brings the cluster to the start of a plan.
    fn catch_up(&self, plan: &LoadedPlan) -> Result<Task> {
        let (folder, objects) = (&plan.plan.start, plan.start());
        let values = plan.values.get(folder).cloned();
        Ok(Task::from(StageRun {
            folders: plan.folders.clone(),
            edge: self.inventory(objects).compare(objects, objects).unjudged(folder, true)?,
            from: folder.clone(),
            heading: format!(
                "\n{folder}: Apply the running values again\n  The nodes differ from what this version of cpgen renders for \
                 them, and the stages start from that."
            ),
            is_staged: true,
            values_before: values.clone(),
            values_after: values,
            ..StageRun::default()
        }))
    }
}
