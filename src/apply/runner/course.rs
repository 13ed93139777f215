//! What a commit asks of the cluster, and the way there.
//!
//! Two sets of values have the same *shape* if they differ only in what the manifests do not carry, such as topics and users.
//!
//! | the record has | the commit has | course |
//! |---|---|---|
//! | a plan | the shape of its start | its rollback. For a plan that has ended, only if all stages have one |
//! | an unfinished plan | the shape of its end | the plan goes on, with the new topics and users |
//! | an unfinished plan | another shape | a new plan from where the cluster is |
//! | else | a change that needs stages | a new plan, if the cluster is as the last commit has rendered it |
//! | else | any other change | none: the tool applies it |

use serde_json::Value;

use super::in_one_line;
use crate::apply::inventory::{Inventory, carried, label, values_of};
use crate::apply::record::{Progress, State};
use crate::apply::risks::{Objection, UNEXPECTED_STATE};
use crate::apply::route::{self, Ending, Route};
use crate::apply::session::Session;
use crate::apply::wish::loaded;
use crate::apply::{Error, LoadedPlan, Result, shortened, start};
use crate::change::is_plannable;
use crate::cluster::ObjectRef;
use crate::manifest::{Object, is_same_platform};
use crate::observe::Observation;
use crate::pipeline::carried as carried_values;
use crate::plan::format::Rollback;
use crate::plan::{self, Request, Saved, Side, Transition};

/// The values of a commit, and what they render.
pub struct Commit {
    pub side: Side,
    pub objects: Vec<Object>,
}

/// How the runner carries out a change.
pub enum Course {
    /// A new plan. These are the objects of the previous commit.
    Begin(Vec<Object>),
    /// The recorded plan, if the record has its values.
    Resume(Option<Box<LoadedPlan>>),
    Revert(Box<LoadedPlan>),
}

fn shape(objects: &[Object]) -> Option<Value> {
    carried(values_of(objects)).and_then(carried_values::shape)
}

fn has_same_shape(left: &[Object], right: &[Object]) -> bool {
    shape(left).is_some_and(|left| Some(left) == shape(right)) || is_same_platform(left, right)
}

fn is_revert(progress: &Progress, plan: &LoadedPlan, new: &Commit) -> bool {
    let is_undoable = plan.plan.has_stages() && plan.plan.stages.iter().all(|stage| !stage.rollback.edges().is_empty());
    has_same_shape(plan.objects(&plan.plan.start), &new.objects)
        && !has_same_shape(plan.end(), &new.objects)
        && (progress.state != State::Ended || is_undoable)
}

impl Session<'_> {
    /// Returns `None` if the tool can apply the commit at once.
    pub(super) fn course(&self, new: &Commit, observation: &Observation) -> Result<Option<Course>> {
        let inventory = Inventory::new(observation, &self.terms, &new.objects);
        let is_open = self.record.unfinished().is_some() || self.record.has_leftover_moves;
        let is_applied =
            inventory.carried().and_then(carried_values::shape).is_some_and(|live| Some(live) == shape(&new.objects));
        if !is_open && (is_applied || !inventory.has_workloads()) {
            return Ok(None);
        }
        let recorded = self.record.progress.as_ref().and_then(|progress| {
            let plan = self.planned(progress, progress.origin.as_ref()?, progress.target.as_ref()?)?;
            Some((progress, plan))
        });
        match recorded {
            Some((progress, plan)) if is_revert(progress, &plan, new) => Ok(Some(Course::Revert(Box::new(plan)))),
            _ if is_open => Ok(Some(Course::Resume(recorded.map(|(_, plan)| Box::new(plan))))),
            _ => self.new_course(new, &inventory),
        }
    }

    /// Returns the plan between these values, if it has the stage that `progress` has reached.
    fn planned(&self, progress: &Progress, origin: &Saved, target: &Saved) -> Option<LoadedPlan> {
        let request = Request { accepted: &progress.accepted, cleans_up: progress.cleans_up, ..*self.request };
        let plan = loaded(plan::change(&origin.open()?, &target.open()?, &request).ok()?);
        plan.plan.position(&progress.folder).map(|_| plan)
    }

    fn new_course(&self, new: &Commit, inventory: &Inventory) -> Result<Option<Course>> {
        let previous = start::carried_side(inventory.observation, &new.side).and_then(|side| {
            let checked = plan::render(&side, self.request).map_err(start::unrenderable)?;
            Ok(Commit { objects: checked.objects().to_vec(), side })
        });
        let previous = match previous {
            Ok(previous) => previous,
            Err(reason) if is_plannable(&inventory.compare(&[], &new.objects).diff) => {
                return Err(Error::Stopped(format!(
                    "this change needs stages, and the runner does not know the values that run, because {reason}; first merge \
                     a commit without this change"
                )));
            }
            Err(_) => return Ok(None),
        };
        let before = values_of(&previous.objects).cloned();
        let transition = Transition::new(before, &new.objects, self.namespace, self.terms.minor);
        // A change without a safe plan is not left to the tool. It fails later, unless the values accept its risks.
        let planned = plan::change(&previous.side, &new.side, self.request).map(loaded);
        let is_plain = planned.is_ok_and(|plan| !plan.plan.has_stages() && !is_plannable(&transition.diff));
        Ok((!is_plain).then_some(Course::Begin(previous.objects)))
    }

    /// Brings the platform to the commit.
    pub(super) fn steer(&mut self, course: &Course, new: &Commit, observation: Observation) -> Result<()> {
        self.wanted = Some(new.side.clone());
        self.read_acceptances(&new.side, &observation);
        let progress = self.record.progress.clone().unwrap_or_default();
        let observation = match course {
            Course::Begin(previous) => {
                self.object_to_drift(previous, &observation);
                self.console.settle()?;
                observation
            }
            Course::Revert(plan) => {
                self.console.say("the last plan has started from these values, so it is rolled back");
                let obstacle = self.roll_back(plan, &progress, None)?;
                if self.record.unfinished().is_none() && is_same_platform(plan.objects(&plan.plan.start), &new.objects)
                {
                    return Ok(());
                }
                let observation = self.observe(&new.objects, &[])?;
                let result = self.bring_to(&new.side, &new.objects, &observation).map_err(in_one_line);
                return match (result, obstacle) {
                    (Err(Error::Stopped(reason)), Some(obstacle)) => {
                        Err(Error::Stopped(format!("{obstacle} A new plan from there has stopped: {reason}")))
                    }
                    (result, _) => result,
                };
            }
            Course::Resume(Some(plan)) if matches!(progress.state, State::RollingBack(_)) => {
                self.roll_back(plan, &progress, plan.plan.position(&progress.folder))?;
                self.observe(&new.objects, &[])?
            }
            Course::Resume(_) => observation,
        };
        if let Course::Resume(Some(plan)) = course {
            self.retarget(plan, new);
        }
        self.bring_to(&new.side, &new.objects, &observation)
    }

    /// The stages would remove what an overlay has added, and the tool would restart the pods again to bring it back.
    fn object_to_drift(&mut self, previous: &[Object], observation: &Observation) {
        // The manifests do not carry the topics and users that these objects were rendered from.
        let is_known = |object: &&Object| label(&object.value, "app.kubernetes.io/name") != Some("provisioning");
        let known: Vec<Object> = previous.iter().filter(is_known).cloned().collect();
        let differences: Vec<ObjectRef> = Inventory::new(observation, &self.terms, &known).differences(&known);
        if !differences.is_empty() {
            let text = format!(
                "{} in the cluster differ from what the previous values render, and the stages would undo that; move overlays \
                 and `postBuild` into `patches`, and merge another version of cpgen, connectors or queries apart from this change",
                shortened(&differences)
            );
            self.console.object([Objection::new(UNEXPECTED_STATE, text)]);
        }
    }

    /// Rolls back one stage, or all that have a rollback. It fails at a point of no return. From any other stage, a new plan
    /// may lead back, and it returns why that stage stays.
    fn roll_back(&mut self, plan: &LoadedPlan, progress: &Progress, only: Option<usize>) -> Result<Option<String>> {
        let position = plan.plan.position(&progress.folder);
        let progress = Progress { plan: plan.plan.id.clone(), ..progress.clone() };
        let route = route::back(plan, &progress, position.map(|position| (position, progress.state)), only)?;
        let reached = route.legs.last().map_or(position, |leg| plan.plan.position(&leg.edge.folder));
        let is_final = reached.is_some_and(|stage| matches!(plan.plan.stages[stage].rollback, Rollback::None { .. }));
        let ending = match route.ending {
            Ending::Blocked(reason) if is_final => Ending::Blocked(format!("{reason} Revert the revert")),
            Ending::Blocked(reason) => Ending::Stays(reason),
            ending => ending,
        };
        self.learn(plan);
        let obstacle = if let Ending::Stays(reason) = &ending { Some(reason.clone()) } else { None };
        self.travel(&Route { ending, ..route }).map(|()| obstacle)
    }

    /// Lets the unfinished plan go on with the topics and users of the commit. A new plan would forget where it has started.
    fn retarget(&mut self, plan: &LoadedPlan, new: &Commit) {
        let Some(progress) = self.record.unfinished() else { return };
        if is_same_platform(plan.end(), &new.objects) || !has_same_shape(plan.end(), &new.objects) {
            return;
        }
        // The commit may correct a user on which a stage has failed, so the stages before the last need it too.
        let start = carried(values_of(plan.objects(&plan.plan.start)));
        let updated = start.and_then(|config_map| start::side_of(config_map, &new.side).ok()).map(|side| side.save());
        let target = new.side.save();
        let replanned = |origin: Saved| Some((self.planned(progress, &origin, &target)?.plan.id, origin));
        if let Some((id, origin)) = updated.into_iter().chain(progress.origin.clone()).find_map(replanned) {
            let (origin, target) = (Some(origin), Some(target));
            self.record.progress =
                Some(Progress { plan: id, origin, target, state: State::Running, ..progress.clone() });
        }
    }
}
