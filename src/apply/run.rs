//! The loop that takes a cluster along a route.
//!
//! For each leg: observe the cluster, find the objections and the steps, show both, stop unless all objections are accepted, and
//! execute the steps. Then the record says that the leg is complete.
//!
//! - A run changes nothing without the lock, and a dry run changes nothing at all.
//! - A leg begins only when the one before is complete, and only after a fresh look at the cluster.
//! - No point of no return passes, and no risk is taken, unless the user has accepted its name.
//! - The record is written before the change that it describes, so a run can be killed at any moment.
//! - "complete" means that all objects are applied, the others are pruned, and all rollouts and Jobs have been seen to end.
//! - Nothing here asks Kafka for a permission. Only Jobs of stages do, so repairs and rollbacks work while it is down.

use std::collections::BTreeSet;

use kube_verdict::diff::{Fate, Status, report};

use super::inventory::{Inventory, carried, values_of};
use super::preflight::{self, Situation};
use super::record::{State, digest};
use super::route::{Ending, Leg, Route};
use super::session::Session;
use super::steps::{self, Step};
use super::{Error, Result, listed, shortened, start};
use crate::change::risks::is_point_of_no_return;
use crate::cluster::{Cascade, ObjectRef};
use crate::manifest::Object;
use crate::observe;
use crate::observe::history::Outcome;
use crate::plan::format::Stage;
use crate::plan::{self, Request, of_id};

const UNEVEN: &str =
    "note: finished moves stay, so the brokers may be unbalanced; run `cpgen plan rebalance` to balance them";

impl Session<'_> {
    pub(super) fn travel(&mut self, route: &Route) -> Result<()> {
        self.take(route).inspect_err(|_| self.end_revision(Outcome::Stopped))
    }

    fn take(&mut self, route: &Route) -> Result<()> {
        if !route.introduction.is_empty() {
            self.console.say(&route.introduction);
        }
        self.console.object(route.legs.iter().flat_map(|leg| preflight::planned(leg.edge)));
        for number in 0..route.legs.len() {
            self.cross(route, number)?;
            if self.options.is_dry_run {
                return self.conclude();
            }
        }
        let has_moved =
            |leg: &Leg| leg.is_rollback && leg.progress[0].as_ref().is_some_and(|progress| progress.has_moved);
        if route.legs.iter().any(has_moved) {
            self.console.say(UNEVEN);
        }
        if self.record.has_leftover_moves && !route.legs.is_empty() {
            self.cancel_moves(&[])?;
        }
        match &route.ending {
            Ending::Complete => self.conclude(),
            Ending::Stays(reason) => {
                let nothing = if route.legs.is_empty() { "there is nothing to roll back: " } else { "" };
                self.console.say(format!("{nothing}{reason}"));
                Ok(())
            }
            Ending::Blocked(reason) => Err(Error::Stopped(reason.clone())),
        }
    }

    pub(super) fn conclude(&self) -> Result<()> {
        self.console.say(if self.options.is_dry_run { "dry run: nothing has been changed" } else { "complete" });
        Ok(())
    }

    fn cross(&mut self, route: &Route, number: usize) -> Result<()> {
        let (leg, is_first) = (&route.legs[number], number == 0);
        if !leg.heading.is_empty() {
            self.console.say(&leg.heading);
        }
        let observation = self.observe(leg.wanted(), &preflight::needs(leg))?;
        let inventory = Inventory::new(&observation, &self.terms, leg.wanted());
        let situation = Situation::new(leg, &inventory);
        let mut objections = preflight::objections(&situation, &self.record)?;
        let names = objections.iter().map(|objection| objection.name.as_str()).chain(leg.no_return.map(Stage::name));
        let passed =
            Vec::from_iter(BTreeSet::from_iter(names.filter(|name| is_point_of_no_return(name)).map(str::to_owned)));
        // A point of no return can also be accepted by its folder.
        if let Some(stage) = leg.no_return.filter(|stage| self.console.is_accepted(&stage.edge.folder)) {
            objections.retain(|objection| objection.name != stage.name());
        }
        let steps = steps::steps(&situation, self.record.has_leftover_moves)?;
        self.console.object(objections);
        self.describe(&situation, is_first);
        self.console.settle()?;
        if self.options.is_dry_run {
            let mut rehearsals = steps.iter().filter(|step| matches!(step, Step::Rehearse(..)));
            return rehearsals.try_for_each(|step| self.execute(step, &inventory.mode));
        }
        if is_first && (situation.transition.diff.differs() || leg.is_staged) {
            self.console.confirm("Go on?")?;
        }
        self.way_back = way_back(leg, self.options.is_runner);
        let [before, after] = [inventory.carried(), carried(values_of(leg.wanted()))].map(digest);
        for step in &steps {
            match step {
                Step::Remember(objects) => self.remember(objects)?,
                Step::Begin(objects) => {
                    self.begin_revision(route, inventory.own().next().is_none(), &passed)?;
                    self.record.progress.clone_from(&leg.progress[0]);
                    self.record.carried = [before.clone(), after.clone()].into();
                    self.record.objects.clone_from(objects);
                    self.terms.rendered.extend(objects.iter().cloned());
                    self.terms.trusts_labels = false;
                    // A run that resumes the leg may have reached its values already.
                    if !leg.has_begun && !leg.is_rollback && (leg.values[0].is_some() || leg.progress[0].is_none()) {
                        self.record.values = leg.values[0].cloned();
                    }
                    self.save()?;
                }
                Step::Arrive => {
                    (self.record.values, self.record.carried) = (leg.values[1].cloned(), [after.clone()].into());
                    self.save()?;
                }
                Step::CancelMoves(jobs) => self.cancel_moves(jobs)?,
                _ => self.execute(step, &inventory.mode)?,
            }
        }
        if number + 1 == route.legs.len() {
            self.end_revision(Outcome::Complete);
        }
        self.record.progress.clone_from(&leg.progress[1]);
        // The folders of older versions lack the values at their start.
        let back_at_start =
            leg.progress[1].as_ref().filter(|progress| leg.is_rollback && progress.state == State::Ended);
        self.record.values = leg.values[1].or(back_at_start.and_then(|progress| progress.origin.as_ref())).cloned();
        self.record.carried = [after].into();
        if steps.iter().any(|step| matches!(step, Step::Prune(_))) {
            self.record.objects = values_of(leg.wanted()).map(ObjectRef::of).collect();
        }
        self.save()?;
        for claims in situation.transition.diff.claims.iter().filter(|claims| claims.fate == Fate::Orphaned) {
            self.console.say(format!("  no pod uses these PVCs now, and they stay: {}", shortened(&claims.names)));
        }
        Ok(())
    }

    fn describe(&self, situation: &Situation, is_first: bool) {
        let diff = &situation.transition.diff;
        if self.options.is_dry_run {
            self.console.say(report::text(diff).trim_end());
        } else {
            for (status, word) in [(Status::Added, "add"), (Status::Changed, "change"), (Status::Removed, "prune")] {
                let outcomes = diff.outcomes.iter().filter(|outcome| outcome.status == status);
                let names: Vec<ObjectRef> = outcomes.map(|outcome| of_id(&outcome.id)).collect();
                // What is deleted is shown in full.
                let shown = if status == Status::Removed && is_first { listed(&names) } else { shortened(&names) };
                if !names.is_empty() {
                    self.console.say(format!("  {word}: {shown}"));
                }
            }
            for restart in &situation.leg.edge.restarts {
                let verb = if restart.only_stops() { "shrink" } else { "restart" };
                self.console.say(format!("  {verb} {}: {}", restart.workload, restart.course));
            }
        }
        if is_first && !situation.inventory.strangers.is_empty() {
            let strangers = shortened(&situation.inventory.strangers);
            self.console.say(format!("  left alone, because cpgen has not applied them: {strangers}"));
        }
    }

    /// Shows what `cpgen status` would find. It stops nothing, because the run may be the repair.
    pub(super) fn show_health(&self) {
        match observe::read(self.kubectl, self.namespace, self.platform) {
            Ok(None) => {}
            Ok(Some(observation)) => self.console.say(observe::diagnose(&observation).summary().trim_end()),
            Err(error) => self.console.say(format!("health: unknown, because {error}")),
        }
    }

    /// Runs the Job of a drill. The record does not learn of it.
    pub(super) fn drill(&mut self, objects: &[Object]) -> Result<()> {
        self.console.settle()?;
        self.run_aside(objects, "drill")?;
        self.conclude()
    }

    /// Runs a Job that is no part of the platform, and removes it again.
    fn run_aside(&mut self, objects: &[Object], stage: &str) -> Result<()> {
        let Some(Step::RunJob(job, own)) = steps::run_job(objects, stage) else {
            return Err(Error::Usage("the folder lacks its Job; write the plan again".to_owned()));
        };
        let names: Vec<ObjectRef> = own.iter().map(ObjectRef::of).collect();
        let mode = self.terms.mode.clone();
        if self.options.is_dry_run {
            return Ok(());
        }
        self.remove(&names, Cascade::Background)?;
        let verdict = self.execute(&Step::RunJob(job, own), &mode);
        self.execute(&Step::Prune(names), &mode).and(verdict)
    }

    /// Ends what an abandoned plan has begun. `jobs` are those of its Jobs that still move partitions.
    fn cancel_moves(&mut self, jobs: &[ObjectRef]) -> Result<()> {
        self.console.say("  cancelling the moves of the abandoned plan, with its throttles and cordons");
        self.remove(jobs, Cascade::Background)?;
        let observation = self.observe(&[], &[])?;
        // The Job logs in as the brokers expect it now.
        let applied = start::carried_side(&observation, &self.wanted.clone().unwrap_or_default()).ok();
        let recorded = self.record.values.as_ref().and_then(|saved| saved.open());
        let request = Request { cleans_up: true, ..*self.request };
        let mut plans =
            applied.iter().chain(&recorded).chain(&self.wanted).map(|side| plan::change(side, side, &request));
        let Some(written) = plans.find_map(|written| written.ok()) else {
            self.console
                .say("note: cpgen needs the values to cancel these moves, so the next `cpgen apply -f` cancels them");
            return Ok(());
        };
        let first = written.plan.stages.first().and_then(|stage| written.folders.get(&stage.edge.folder));
        self.run_aside(first.map_or(&[], |folder| folder.checked.objects()), "cancel")?;
        self.console.say(UNEVEN);
        self.record.has_leftover_moves = false;
        self.save()
    }
}

fn way_back(leg: &Leg, is_runner: bool) -> Option<String> {
    match &leg.progress[0] {
        _ if leg.is_rollback || leg.no_return.is_some() => None,
        _ if is_runner => Some("revert the commit".to_owned()),
        Some(progress) if progress.can_roll_back && leg.values[0] != leg.values[1] => {
            progress.undo().map(|undo| format!("stop this run, and run `{undo}`"))
        }
        _ => Some("stop this run, and apply the earlier values".to_owned()),
    }
}
