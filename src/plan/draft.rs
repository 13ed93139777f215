//! A plan while it is made: the values that it has reached, and the stages that lead there.

use std::io::BufWriter;
use std::sync::Arc;

use indexmap::IndexMap;
use kube_verdict::source::{Finding, Findings};
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::edge::Transition;
use super::format::{Action, Edge, Plan, Risk, Rollback, Stage};
use super::pins::Pins;
use super::step::{Actions, Back, Foreign, Step, Way};
use super::{Folder, Request, Side, UNPLANNABLE, Written, actions, edit, file_key, format, only, pace};
use crate::change::accept;
use crate::check::Checked;
use crate::manifest::{Object, is_carried_values, is_same_platform};
use crate::model::component::operations;
use crate::model::part::version::PlatformVersion;
use crate::model::task::{Planned, Task};
use crate::model::{Platform, Values};
use crate::pipeline::build_planned;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Style {
    /// Folders sort in their order, stages that change nothing are left out, and the last one is the target.
    Change,
    /// The folders and manifests that `cpgen plan kraft` and `cpgen plan controllers` have been released with.
    Released,
}

/// Values with what they render.
pub(crate) struct State {
    pub side: Arc<Side>,
    pub values: Values,
    pub platform: Platform,
    pub checked: Checked,
}

/// What a plan still needs of a [`State`] that it has passed.
struct Passed {
    side: Arc<Side>,
    platform: String,
    stage_jobs: Vec<String>,
}

struct Drafted {
    step: Step,
    state: Passed,
    /// The manifests with the Job of the step.
    checked: Checked,
}

pub(super) struct Draft<'a> {
    pub request: &'a Request<'a>,
    pub style: Style,
    /// The platform after the stages so far.
    pub now: Arc<State>,
    pub target: Arc<State>,
    start: Arc<State>,
    /// The name and the page of the start's folder.
    start_step: Step,
    /// The objects of another program that the cluster has at the start.
    foreign: Vec<Value>,
    stages: Vec<Drafted>,
    pub pins: Pins,
    pub warnings: Findings,
}

impl State {
    pub(super) fn of(
        side: Side,
        planned: Planned,
        request: &Request,
        findings: &mut Findings,
    ) -> Result<State, Findings> {
        State::of_shared(Arc::new(side), planned, request, findings)
    }

    fn of_shared(
        side: Arc<Side>,
        planned: Planned,
        request: &Request,
        findings: &mut Findings,
    ) -> Result<State, Findings> {
        let load = |values: &mut Values, _: &mut Findings| {
            values.load_files(|path, _| Ok::<_, Findings>(side.files.get(&file_key(path)).cloned()))
        };
        let (values, platform, checked) =
            build_planned(&side.tree, Some(planned), load, request.templates, request.exceptions, findings)?;
        Ok(State { side, values, platform, checked })
    }

    /// Renders values without the Job of a plan, and drops their warnings.
    pub fn plain(side: Side, request: &Request) -> Result<Arc<State>, Findings> {
        State::of(side, PLAIN, request, &mut Findings::default()).map(Arc::new)
    }

    pub fn objects(&self) -> &[Object] {
        self.checked.objects()
    }

    fn passed(&self) -> Passed {
        let stage_jobs = self.stage_jobs().into_iter().map(str::to_owned).collect();
        Passed { side: self.side.clone(), platform: self.platform.name.clone(), stage_jobs }
    }

    /// Returns the version of a component with this setting of its own.
    pub fn version<'s>(&'s self, own: &'s Option<PlatformVersion>) -> &'s PlatformVersion {
        own.as_ref().unwrap_or(&self.values.platform.version)
    }

    pub fn kafka_version(&self) -> &PlatformVersion {
        self.version(&self.values.kafka.version)
    }

    /// Returns the version of the image that Jobs run.
    pub fn program_version(&self) -> &PlatformVersion {
        self.values.provisioning.version.as_ref().unwrap_or(self.kafka_version())
    }

    /// Returns the pod templates of brokers, controllers and ZooKeeper.
    fn nodes(&self) -> Vec<&Value> {
        let is_node =
            |one: &&Object| ["kafka", "kraft", "zookeeper"].iter().any(|name| one.component().starts_with(name));
        let sets = self.checked.objects().iter().filter(|object| object.kind() == "StatefulSet");
        sets.filter(is_node).map(|set| &set.value["spec"]["template"]).collect()
    }

    fn stage_jobs(&self) -> Vec<&str> {
        let is_of_stage = |one: &&Object| one.kind() == "Job" && actions::stage_of(one).is_some();
        self.checked.objects().iter().filter(is_of_stage).map(Object::name).collect()
    }
}

pub(super) const PLAIN: Planned = Planned { stage: "", task: None };

impl<'a> Draft<'a> {
    pub fn new(old: &Side, new: &Side, request: &'a Request<'a>, style: Style) -> Result<Draft<'a>, Findings> {
        let mut warnings = Findings::default();
        let target = Arc::new(State::of(new.clone(), PLAIN, request, &mut warnings)?);
        Ok(Draft { warnings, ..Draft::between(State::plain(old.clone(), request)?, target, request, style) })
    }

    pub fn between(start: Arc<State>, target: Arc<State>, request: &'a Request<'a>, style: Style) -> Draft<'a> {
        let start_step = Step::new("current", "", "The platform before the first stage. It is here for rollbacks.");
        let (now, (foreign, stages, pins, warnings)) = (start.clone(), Default::default());
        Draft { request, style, now, target, start, start_step, foreign, stages, pins, warnings }
    }

    /// Lets the plan begin in a cluster that has only `foreign` objects. `step` names and describes the empty folder of the start.
    pub fn start_from(&mut self, foreign: Vec<Value>, step: Step) {
        (self.foreign, self.start_step) = (foreign, step);
        let State { side, values, platform, checked } = &*self.start;
        let (side, values, platform) = (side.clone(), values.clone(), platform.clone());
        self.start = Arc::new(State { side, values, platform, checked: checked.clone().only(|_| false) });
        self.now = self.start.clone();
    }

    /// Returns the values so far and those at the end, and a copy of the first to edit.
    pub fn sides(&self) -> (Arc<State>, Arc<State>, Side) {
        (self.now.clone(), self.target.clone(), Side::clone(&self.now.side))
    }

    pub fn start(&self) -> &State {
        &self.start
    }

    /// Returns an error at a key of the new values.
    pub fn refuse(
        &self,
        rule: &'static str,
        path: &[&str],
        sentence: impl Into<String>,
        fix: impl Into<String>,
    ) -> Findings {
        let finding = Finding::error(rule, path.join("."), sentence, fix);
        let nodes = (1..=path.len()).rev().filter_map(|length| self.target.side.tree.get(&path[..length]));
        only(match nodes.map(|node| &node.place).find(|place| !place.is_default()) {
            Some(place) => finding.at(place),
            None => finding,
        })
    }

    fn render(&mut self, step: &Step, side: Arc<Side>, task: Option<&Task>) -> Result<State, Findings> {
        let mut findings = Findings::default();
        let state = State::of_shared(side, Planned { stage: step.name, task }, self.request, &mut findings);
        if self.style == Style::Released {
            // The pages say when to remove a section that a later stage no longer uses.
            self.warnings.extend(findings.into_iter().filter(|found| found.rule != "unused-section"));
            return state;
        }
        state.map_err(|found| {
            let sentence =
                format!("the stage `{}` lies between the old and the new values, and has the errors above", step.name);
            let fix = "correct them, or split the edit and plan one part after the other";
            let errors = found.into_iter().filter(|one| one.severity == kube_verdict::source::Severity::Error);
            let mut all = Findings::default();
            all.extend(errors.chain([Finding::error(UNPLANNABLE, step.name, sentence, fix)]));
            all
        })
    }

    /// Adds a stage with these values.
    pub fn push(&mut self, mut step: Step, mut side: Side) -> Result<(), Findings> {
        self.pins.apply(&mut side);
        // An acceptance is spent once the platform carries it, and a plan can be made anew from any of its stages.
        side.take(&[accept::SECTION], &self.start.side);
        // Most changes have one stage, with the new values.
        let is_target =
            Arc::ptr_eq(&side.files, &self.target.side.files) && side.tree.is_same_as(&self.target.side.tree);
        let state = match is_target && self.style == Style::Change {
            true => self.target.clone(),
            false => Arc::new(self.render(&step, Arc::new(side), None)?),
        };
        let state = self.at_careful_pace(&step, state)?;
        let before = std::mem::replace(&mut self.now, state.clone());
        if self.style == Style::Change && step.task.is_none() {
            if !step.is_kept && is_same_platform(state.checked.objects(), before.checked.objects()) {
                return Ok(());
            }
            let has_own_job = state.stage_jobs().iter().any(|job| !before.stage_jobs().contains(job));
            let has_brokers = state.values.kafka.enabled && operations::runs_on(state.program_version());
            step.task = (state.nodes() != before.nodes() && has_brokers && !has_own_job).then_some(Task::Health);
        }
        drop(before);
        let checked = match &step.task {
            Some(task) => self.render(&step, state.side.clone(), Some(task))?.checked,
            None => state.checked.clone(),
        };
        self.stages.push(Drafted { step, state: state.passed(), checked });
        Ok(())
    }

    /// Gives a stage the more careful roll settings, unless that would add a stage to a change that has none, or fill an empty one.
    fn at_careful_pace(&mut self, step: &Step, state: Arc<State>) -> Result<Arc<State>, Findings> {
        let Some(side) = pace::careful(&state.side, [&self.start.side, &self.target.side]) else { return Ok(state) };
        let equals = |other: &State| is_same_platform(state.objects(), other.objects());
        let is_end = equals(&self.target) && (self.stages.is_empty() || state.nodes() == self.now.nodes());
        match self.style == Style::Released || is_end || equals(&self.now) {
            true => Ok(state),
            false => self.render(step, Arc::new(side), None).map(Arc::new),
        }
    }

    /// Lets the last stage be the target, without a Job of the plan.
    fn end_at_target(&mut self) {
        let (state, checked) = (self.target.passed(), self.target.checked.clone());
        let has_arrived = is_same_platform(self.now.checked.objects(), checked.objects());
        match self.stages.last_mut() {
            Some(last) if has_arrived && matches!(last.step.task, None | Some(Task::Health)) => {
                (last.step.task, last.state, last.checked) = (None, state, checked);
            }
            last => {
                let step = match last {
                    Some(_) => {
                        Step::new("finish", "Finish", "The Jobs of the plan go, and what it has paused comes back.")
                    }
                    None => {
                        Step::new("apply", "Apply the new values", "They render the same manifests as the old ones.")
                    }
                };
                self.stages.push(Drafted { step: Step { back: Back::IfSafe, ..step }, state, checked });
            }
        }
    }

    /// Checks all edges, and returns the plan.
    pub fn finish(mut self, title: &str, about: &str) -> Result<Written, Findings> {
        if self.style == Style::Change {
            self.end_at_target();
        }
        let about_start = self.start_step.about.clone();
        let (side, checked) = (self.start.side.clone(), self.start.checked.clone());
        let start = self.folder_name(0, &self.start_step);
        let mut folders = IndexMap::from([(
            start.clone(),
            Folder { side: Some(side), checked, about: about_start, then: String::new() },
        )]);
        let drafted = std::mem::take(&mut self.stages);
        let names: Vec<(&str, String)> =
            (1..).zip(&drafted).map(|(number, one)| (one.step.name, self.folder_name(number, &one.step))).collect();
        let mut stages: Vec<Stage> = Vec::new();
        let mut before = (start.clone(), self.start.passed());
        for (Drafted { step, state, checked }, (_, name)) in drafted.into_iter().zip(&names) {
            let Step { title, about, then, task, rechecks, handles, needs_of_clients, back, .. } = step;
            let Step { actions, restarts, risks, .. } = step;
            let handles = |risk: &kube_verdict::diff::Risk| handles(risk) || self.pins.handles(risk);
            folders.insert(name.clone(), Folder { side: Some(state.side.clone()), checked, about, then });
            let is_last = stages.len() + 1 == names.len();
            let mut transition = self.transition(&folders, &before.0, name);
            let mut edge = match actions {
                Actions::Derived { before, after } => {
                    let edge = transition.edge(name, is_last, &handles, self.request.accepted)?;
                    Edge { actions: [before, edge.actions, after].concat(), ..edge }
                }
                Actions::Replacing(offers) => {
                    transition.replaces_pvcs = true;
                    let mut edge = transition.edge(name, is_last, &handles, self.request.accepted)?;
                    for action in &mut edge.actions {
                        if let Action::ReplacePvcs(change) = action {
                            change.instead = offers.get(&(change.stateful_set.clone(), change.disk.clone())).cloned();
                        }
                    }
                    edge
                }
                Actions::Listed(list) => transition.listed(name, list(name, transition.objects), &handles),
            };
            edge.restarts.extend(restarts);
            edge.risks.extend(risks);
            edge.risks.extend(needs_of_clients.map(|sentence| Risk {
                rule: "client-login".to_owned(),
                object: format!("platform/{}", state.platform),
                sentence,
                handled: false,
            }));
            if rechecks {
                edge.actions.splice(
                    ..0,
                    actions::run_jobs(&before.0, folders[&before.0].checked.objects(), |job| {
                        !before.1.stage_jobs.iter().any(|own| own == job.name())
                    }),
                );
            }
            let rollback = self.rollback(back, &mut folders, (&before.0, name), &names)?;
            let (old, new) = (&before.1.side.tree, &state.side.tree);
            let values =
                edit::overlay(&old.without_same(new).to_json(), &new.without_same(old).to_json()).unwrap_or_default();
            let moves_data = task.as_ref().is_some_and(Task::moves_data);
            stages.push(Stage {
                title: title.to_owned(),
                about: folders[name].about.clone(),
                values,
                moves_data,
                is_drill: task.as_ref().is_some_and(Task::is_drill),
                edge,
                rollback,
            });
            before = (name.clone(), state);
        }
        let (platform, namespace) = (self.target.platform.name.clone(), self.target.platform.namespace.clone());
        let id = checksum(&folders);
        let plan = Plan {
            format: format::oldest_for(&stages),
            id,
            title: title.to_owned(),
            platform,
            namespace,
            start,
            stages,
        };
        Ok(Written {
            plan,
            minor: self.target.platform.kubernetes_minor,
            about: about.to_owned(),
            folders,
            warnings: self.warnings,
        })
    }

    fn folder_name(&self, number: usize, step: &Step) -> String {
        match self.style {
            Style::Change => format!("{number:02}-{}", step.name),
            Style::Released => format!("{number}-{}", step.released_name.unwrap_or(step.name)),
        }
    }

    fn transition<'f>(&self, folders: &'f IndexMap<String, Folder>, from: &str, to: &str) -> Transition<'f> {
        let foreign = self.foreign.iter().filter(|_| folders.get_index_of(from) == Some(0)).cloned();
        let [from, to] = [from, to].map(|name| folders[name].checked.objects());
        let namespace = self.target.platform.namespace.as_deref().unwrap_or("default");
        Transition::new(
            from.iter().map(|object| object.value.clone()).chain(foreign),
            to,
            namespace,
            self.target.platform.kubernetes_minor,
        )
    }

    fn to_release(&self, way: Vec<Foreign>, folders: &mut IndexMap<String, Folder>, own: &str) -> Rollback {
        let (mut from, mut edges) = (own, Vec::new());
        // Clients get back what they had, but `diff` cannot read all scripts of a chart.
        let is_handled = |risk: &kube_verdict::diff::Risk| risk.stake != kube_verdict::diff::Stake::Data;
        for Foreign { folder, about, checked, actions, restarts } in way {
            folders.insert(
                folder.to_owned(),
                Folder { side: None, checked, about: about.to_owned(), then: String::new() },
            );
            edges
                .push(Edge { restarts, ..self.transition(folders, from, folder).listed(folder, actions, &is_handled) });
            from = folder;
        }
        let note = "The pods of the chart come back one at a time, with the same checks. Helm manages them again, unless it has \
                    forgotten the release.";
        Rollback::Edges { edges, note: note.to_owned() }
    }

    fn rollback(
        &mut self,
        back: Back,
        folders: &mut IndexMap<String, Folder>,
        (before, own): (&str, &str),
        names: &[(&str, String)],
    ) -> Result<Rollback, Findings> {
        let replan = |reason: &str| Rollback::Replan {
            note: format!(
                "{reason} Apply the earlier values with `cpgen apply -f`, or plan the reverse change: `cpgen plan change NEW OLD`."
            ),
        };
        let Way { note, to, detour, deletes, handles, replaces_pvcs } = match back {
            Back::Edges(way) => way,
            Back::IfSafe => {
                let is_handled = |risk: &kube_verdict::diff::Risk| self.pins.handles(risk);
                return Ok(match self.transition(folders, own, before).edge(before, false, &is_handled, &[]) {
                    Ok(edge) => Rollback::Edges { edges: vec![edge], note: String::new() },
                    Err(_) => replan("It is not safe to apply the stage before."),
                });
            }
            Back::ToRelease(way) => return Ok(self.to_release(way, folders, own)),
            Back::Replan(reason) => return Ok(replan(reason)),
            Back::ByHand(note) => return Ok(Rollback::Replan { note }),
            Back::Needless(reason) => return Ok(Rollback::Stays { note: reason.to_owned() }),
            Back::Never(reason) => return Ok(Rollback::None { note: reason.to_owned() }),
        };
        let mut path = vec![own.to_owned()];
        if let Some((step, side)) = detour.map(|detour| *detour) {
            let name = match (self.style, step.released_name) {
                (Style::Released, Some(name)) => name.to_owned(),
                _ => format!("rollback-{own}"),
            };
            let State { side, checked, .. } = self.render(&step, Arc::new(side), step.task.as_ref())?;
            folders.insert(name.clone(), Folder { side: Some(side), checked, about: step.about, then: step.then });
            path.push(name);
        }
        match to.map(|wanted| names.iter().find(|(name, _)| *name == wanted)) {
            None => path.push(before.to_owned()),
            Some(Some((_, folder))) => path.push(folder.clone()),
            Some(None) => return Ok(replan("This plan has begun after the stage that a rollback leads to.")),
        }
        let edge = |pair: &[String]| {
            let is_handled = |risk: &kube_verdict::diff::Risk| handles.contains(&risk.rule) || self.pins.handles(risk);
            let mut transition = self.transition(folders, &pair[0], &pair[1]);
            transition.replaces_pvcs = replaces_pvcs;
            transition.edge(&pair[1], false, &is_handled, self.request.accepted)
        };
        let mut edges = path.windows(2).map(edge).collect::<Result<Vec<Edge>, _>>()?;
        if let Some(last) = edges.last_mut().filter(|_| !deletes.is_empty()) {
            last.actions.push(Action::DeletePvcs { names: deletes });
        }
        Ok(Rollback::Edges { edges, note: note.to_owned() })
    }
}

/// Returns the id of a plan with these folders.
fn checksum(folders: &IndexMap<String, Folder>) -> String {
    let mut sum = BufWriter::new(Sha256::new());
    let objects = folders.values().flat_map(|folder| folder.checked.objects());
    // Stored values render the same platform, but may list their keys in another order.
    objects
        .filter(|object| !is_carried_values(&object.value))
        .for_each(|one| _ = serde_json::to_writer(&mut sum, &one.value));
    format!("{:.16x}", sum.into_inner().unwrap_or_default().finalize())
}
