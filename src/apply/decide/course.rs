//! Turns what the user asks for into a route: values, a plan folder, or rendered manifests.

use std::collections::BTreeMap;

use super::inventory::{Inventory, carried, label, values_of};
use super::preflight::{self, Situation};
use super::record::{Progress, State};
use super::risks::{ABANDONED_PLAN, Objection, UNSTAGED};
use super::route::{self, Ending, Leg, Route};
use super::session::{self, Context, Session};
use super::start::{self, Start};
use super::steps::moving_jobs;
use super::{Error, Folders, Host, LoadedPlan, Options, Result, runner};
use crate::change::accept::Acceptances;
use crate::change::needs_stages;
use crate::cluster::{Kubectl, ObjectRef};
use crate::manifest::{Object, is_same_platform};
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::Observation;
use crate::plan::{self, Request, Saved, Side, Written};

/// What the user asks for.
pub(crate) enum Wish {
    /// These values, which render these objects, in stages where needed.
    Values(Side, Vec<Object>),
    /// The stages of a plan that remain, or the one at this position.
    Plan(LoadedPlan, Option<usize>),
    /// Rendered objects, at once.
    Manifests(Vec<Object>),
    /// The commit for which the GitOps runner of this platform has been started.
    Commit { platform: String, id: String },
}

const IN_STAGES: &str = "write the stages with `cpgen plan change OLD NEW --output-dir DIR`, and run `cpgen apply DIR`";

/// Runs `cpgen apply`.
pub(crate) fn apply(
    wish: &Wish,
    options: &Options,
    request: &Request,
    kubectl: &dyn Kubectl,
    host: &dyn Host,
) -> Result<()> {
    let objects = match wish {
        Wish::Values(_, objects) | Wish::Manifests(objects) => objects,
        Wish::Plan(plan, Some(only)) => plan.objects(&plan.plan.stages[*only].edge.folder),
        Wish::Plan(plan, None) => plan.end(),
        Wish::Commit { platform, id } => return runner::run(platform, id, options, kubectl, host),
    };
    let platform = match wish {
        Wish::Plan(plan, _) => &plan.plan.platform,
        _ => platform_of(objects)?,
    };
    session::open(Context { options, kubectl, host, request }, platform, objects, |session| {
        if let Wish::Plan(plan, Some(only)) = wish
            && plan.plan.stages[*only].is_drill
            && !options.is_rollback
        {
            return session.drill(objects);
        }
        let observation = session.survey(objects)?;
        match wish {
            Wish::Values(new, objects) => session.bring_to(new, objects, &observation),
            Wish::Plan(plan, only) => session.follow_folder(plan, *only, &observation),
            _ if options.is_rollback => Err(nothing_to_roll_back()),
            _ => {
                session.object_to_abandoning();
                session.at_once(objects, None, None, &observation)
            }
        }
    })
}

fn platform_of(objects: &[Object]) -> Result<&str> {
    let mut labels = values_of(objects).map(|object| label(object, PLATFORM_LABEL));
    labels.next().flatten().filter(|first| labels.all(|other| other == Some(first))).ok_or_else(|| {
        Error::Usage("the folder must have what cpgen has rendered for one platform, and nothing else".to_owned())
    })
}

fn nothing_to_roll_back() -> Error {
    Error::Usage("there is nothing to roll back: no plan has led to these values; apply the earlier values".to_owned())
}

pub(super) fn loaded(written: Written) -> LoadedPlan {
    let values = written.folders.iter().map(|(name, folder)| (name.clone(), folder.side.save())).collect();
    let folders = written.folders.into_iter().map(|(name, folder)| (name, folder.checked.objects().to_vec())).collect();
    LoadedPlan { plan: written.plan, folders, values }
}

impl Session<'_> {
    /// Observes the platform, and drops what the record has got wrong.
    pub(super) fn look(&mut self, objects: &[Object]) -> Result<Observation> {
        let observation = self.observe(objects, &[])?;
        if !self.record.is_current(carried(&observation.objects)) {
            self.console
                .say("note: the record of the last run is not used, because other values have been applied since");
            self.record.abandon();
            (self.record.values, self.terms.trusts_labels) = (None, true);
        }
        Ok(observation)
    }

    /// Like [`Session::look`]. It also shows the health and the owner of the platform.
    pub(super) fn survey(&mut self, objects: &[Object]) -> Result<Observation> {
        let observation = self.look(objects)?;
        let inventory = Inventory::new(&observation, &self.terms, objects);
        if inventory.has_workloads() {
            self.show_health();
        }
        self.console.object(preflight::owners(&inventory));
        Ok(observation)
    }

    /// Lets the console follow what `new` accepts, and the values at the start of the change have not.
    pub(super) fn read_acceptances(&mut self, new: &Side, observation: &Observation) {
        // What an earlier revision accepts was reviewed for another change.
        if self.rollback_to.is_some() {
            return;
        }
        let origin = self.record.unfinished().and_then(|progress| progress.origin.as_ref()?.open());
        let start = origin.or_else(|| start::carried_side(observation, new).ok());
        self.console.follow(Acceptances::new(start.as_ref().map(|start| &start.tree), &new.tree));
    }

    /// Returns the names of the risks that a plan may have: those of the flags, and those that the values accept.
    fn accepted(&self) -> Vec<String> {
        let of_values = self.console.acceptances().names().into_iter();
        self.request
            .accepted
            .iter()
            .cloned()
            .chain(of_values.filter(|name| !self.request.accepted.contains(name)))
            .collect()
    }

    fn object_to_abandoning(&mut self) {
        if let Some(progress) = self.record.unfinished() {
            let moves = if progress.has_moved { ", and cancels its moves" } else { "" };
            let text = format!("{}. If you accept, this run takes its place{moves}", progress.describe());
            self.console.object([Objection::new(ABANDONED_PLAN, text)]);
        }
    }

    /// Forgets the last plan. One that was followed by hand has no record, but its Job shows that it moves partitions.
    fn abandon(&mut self, observation: &Observation) {
        self.record.abandon();
        self.record.has_leftover_moves |= !moving_jobs(observation.objects.iter()).is_empty();
    }

    /// Returns the progress of a plan that has not begun.
    fn new_progress(&self, plan: &LoadedPlan) -> Progress {
        let end = plan.plan.stages.last().and_then(|stage| plan.values.get(&stage.edge.folder));
        // The folders of older versions have only the values at their end.
        let origin = plan.values.get(&plan.plan.start).or(self.record.values.as_ref());
        Progress {
            plan: plan.plan.id.clone(),
            origin: origin.cloned(),
            target: end.cloned(),
            accepted: self.accepted(),
            ..Progress::default()
        }
    }

    pub(super) fn learn(&mut self, plan: &LoadedPlan) {
        let mut start = values_of(plan.objects(&plan.plan.start)).map(ObjectRef::of);
        // Another program has applied more than the record knows.
        self.terms.trusts_labels |=
            self.record.unfinished().is_none() && start.any(|name| !self.record.objects.contains(&name));
        self.terms.rendered.extend(plan.folders.values().flat_map(|objects| values_of(objects)).map(ObjectRef::of));
    }

    fn follow_folder(&mut self, plan: &LoadedPlan, only: Option<usize>, observation: &Observation) -> Result<()> {
        self.learn(plan);
        self.wanted = plan.plan.stages.last().and_then(|stage| plan.values.get(&stage.edge.folder)?.open());
        let recorded = self.record.progress.clone().filter(|progress| progress.plan == plan.plan.id);
        let inventory = Inventory::new(observation, &self.terms, plan.objects(&plan.plan.start));
        let position = route::locate(plan, recorded.as_ref(), &inventory, self.options.is_rollback);
        let progress = match recorded {
            Some(progress) if position.is_some() => progress,
            _ => self.new_progress(plan),
        };
        if self.record.progress.as_ref().is_none_or(|recorded| recorded.plan != plan.plan.id) {
            self.object_to_abandoning();
            // In a stage of this plan, the Jobs in the cluster are its own.
            if position.is_some() { self.record.abandon() } else { self.abandon(observation) }
        }
        let progress = Progress { command: self.options.command.clone(), ..progress };
        self.travel(&match self.options.is_rollback {
            true => route::back(plan, &progress, position, only)?,
            false => route::forward(plan, &progress, position, only, true)?,
        })
    }

    /// Brings the platform to the values `new`, which render `objects`.
    pub(super) fn bring_to(&mut self, new: &Side, objects: &[Object], observation: &Observation) -> Result<()> {
        self.wanted = Some(new.clone());
        self.read_acceptances(new, observation);
        if let Some(result) = self.resume(new, objects) {
            return result;
        }
        if self.options.is_rollback {
            return Err(nothing_to_roll_back());
        }
        let saved = new.save();
        let starts = match Inventory::new(observation, &self.terms, objects).has_workloads() {
            true => start::candidates(observation, &self.terms, &self.record, new, self.request),
            false => Ok(Vec::new()),
        };
        let starts = match starts {
            Ok(starts) if !starts.is_empty() && !self.console.is_accepted(UNSTAGED) => starts,
            other => {
                if let Err(reason) = &other {
                    self.console.say(format!("note: cpgen does not know the values that run, because {reason}"));
                }
                self.object_to_abandoning();
                let start = other.unwrap_or_default().into_iter().next();
                return self.at_once(objects, Some(&saved), start.as_ref(), observation);
            }
        };
        if let Some(progress) = self.record.unfinished() {
            self.console.say(format!("note: {}. This run takes its place", progress.describe()));
        } else if let [start] = &starts[..] {
            if !start.is_recorded {
                self.console
                    .say("note: planning from the values in the applied manifests, because `cpgen apply` has no record of the running values");
            }
            if is_same_platform(&start.objects, objects) {
                return self.at_once(objects, Some(&saved), Some(start), observation);
            }
        }
        let (plan, start) = self.best_plan(&starts, new, observation)?;
        self.learn(&plan);
        self.terms.trusts_labels |= !start.is_recorded;
        let expects_start = start.has_drifted && plan.plan.stages.len() > 1;
        self.abandon(observation);
        let progress = Progress { command: self.options.command.clone(), ..self.new_progress(&plan) };
        self.travel(&route::forward(&plan, &progress, None, None, expects_start)?)
    }

    /// Goes on with the recorded plan if it leads to `objects`. An unfinished one is rolled back if it starts from them.
    fn resume(&mut self, new: &Side, objects: &[Object]) -> Option<Result<()>> {
        let is_rollback = self.options.is_rollback;
        let recorded =
            self.record.progress.as_ref().filter(|progress| progress.state != State::Ended || is_rollback)?;
        let target = recorded
            .target
            .as_ref()
            .filter(|target| **target != new.save())
            .map_or_else(|| Some(new.clone()), Saved::open)?;
        // A further risk that the user accepts may change a Job, and so make it another plan. No way back depends on that.
        let more = self.accepted().into_iter().filter(|name| !is_rollback && !recorded.accepted.contains(name));
        let accepted: Vec<String> = recorded.accepted.iter().cloned().chain(more).collect();
        let request = Request { cleans_up: recorded.cleans_up, accepted: &accepted, ..*self.request };
        let plan = loaded(plan::change(&recorded.origin.as_ref()?.open()?, &target, &request).ok()?);
        let position = plan.plan.position(&recorded.folder).map(|position| (position, recorded.state));
        // An older cpgen has rendered other manifests, and recorded no target. Its stages still lead back.
        let is_older = recorded.command.is_empty()
            && (recorded.state != State::Ended || self.record.values.as_ref() == Some(&new.save()));
        if plan.plan.id != recorded.plan && !(is_rollback && is_older && position.is_some()) {
            return None;
        }
        let progress = Progress { plan: plan.plan.id.clone(), accepted, ..recorded.clone() };
        let route = if is_same_platform(plan.end(), objects) {
            let progress = Progress { command: self.options.command.clone(), ..progress };
            match is_rollback {
                true => route::back(&plan, &progress, position, None),
                false => route::forward(&plan, &progress, position, None, false),
            }
        } else if recorded.state != State::Ended && is_same_platform(plan.objects(&plan.plan.start), objects) {
            let route = route::back(&plan, &progress, position, None).ok()?;
            let introduction =
                "the unfinished plan has started from these values, so this run rolls that plan back".to_owned();
            Ok(matches!(route.ending, Ending::Complete).then_some(Route { introduction, ..route })?)
        } else {
            return None;
        };
        self.learn(&plan);
        Some(route.and_then(|route| self.travel(&route)))
    }

    /// Returns the plan from the first start that the cluster is not ahead of in a dangerous way, or else the first plan.
    fn best_plan<'s>(
        &self,
        starts: &'s [Start],
        new: &Side,
        observation: &Observation,
    ) -> Result<(LoadedPlan, &'s Start)> {
        let (mut first, accepted) = (None, self.accepted());
        let request = &Request { accepted: &accepted, ..*self.request };
        for start in starts {
            let planned = plan::change(&start.side, new, request).map(|written| (loaded(written), start));
            if let Ok((plan, _)) = &planned {
                let is_surprising = |leg: &Leg| {
                    let inventory = Inventory::new(observation, &self.terms, leg.wanted());
                    Situation::new(leg, &inventory).surprises().next().is_some()
                };
                let route = route::forward(plan, &Progress::default(), None, None, false)?;
                if starts.len() == 1 || !route.legs.first().is_some_and(is_surprising) {
                    return Ok(planned?);
                }
            }
            if first.as_ref().is_none_or(|first: &std::result::Result<_, _>| first.is_err() && planned.is_ok()) {
                first = Some(planned);
            }
        }
        Ok(first.ok_or_else(|| Error::Usage(IN_STAGES.to_owned()))??)
    }

    /// Applies objects in one leg, with the actions that their diff to the cluster asks for.
    fn at_once(
        &mut self,
        objects: &[Object],
        values: Option<&Saved>,
        start: Option<&Start>,
        observation: &Observation,
    ) -> Result<()> {
        const FROM: &str = "the cluster";
        const TO: &str = "apply";
        let previous = start.map(|start| start.objects.clone()).unwrap_or_default();
        let is_recorded = start.is_some_and(|start| start.is_recorded);
        self.terms.trusts_labels |= !is_recorded;
        let transition = Inventory::new(observation, &self.terms, objects).compare(&previous, objects);
        let is_start = self.record.unfinished().is_none() && is_same_platform(&previous, objects);
        // After a run that changes nothing, `--rollback` still undoes the last plan.
        let is_unchanged = is_recorded && is_start;
        if !is_unchanged {
            self.abandon(observation);
        }
        if !is_start && needs_stages(&transition.diff) {
            self.console.object([Objection::new(UNSTAGED, format!("this change is safer in stages: {IN_STAGES}"))]);
        }
        let edge = transition.unjudged(TO, true)?;
        let folders: Folders = BTreeMap::from([(FROM.to_owned(), previous), (TO.to_owned(), objects.to_vec())]);
        let leg = Leg {
            folders: &folders,
            edge: &edge,
            from: FROM,
            heading: String::new(),
            expects_from: false,
            has_begun: false,
            is_staged: false,
            is_rollback: false,
            no_return: None,
            values: [values.filter(|_| is_unchanged), values],
            progress: [self.record.progress.clone(), self.record.progress.clone()],
        };
        self.travel(&Route { introduction: String::new(), legs: vec![leg], ending: Ending::Complete })
    }
}
