//! The loop that takes a platform to a goal.
//!
//! ```text
//! look -> choose the course -> for each task: look -> decide -> show, and ask -> look again -> the same? -> execute its steps
//! ```
//!
//! - A run changes nothing without the lock, and a dry run changes nothing at all.
//! - An approval covers what was shown. After a question, and before each step that deletes, stops or overwrites, the run looks
//!   again. It stops if it would now do something that it has not shown.
//! - No point of no return passes, and no risk is taken, unless the user has accepted it.
//! - The record is written before the change that it describes, so a run can be killed at any moment.
//! - "complete" means that a last look has found all objects applied and the others pruned, after all rollouts and Jobs ended.
//! - Kafka's silence refuses nothing. It is at most a risk, so repairs and rollbacks work while Kafka is down.

use std::cell::RefCell;

use kube_verdict::source::Finding;

use super::approval::Approval;
use super::decide::{self, Checks, Course, Decision, Ending, Goal, Inputs, Route, Standing, Step, Task, Way};
use super::execute::{Executor, Gate, release_abandoned};
use super::look::{Snapshot, locate};
use super::session::{Context, Session};
use super::store::Store;
use super::store::revisions::History;
use super::{Error, Options, Result};
use crate::cluster::Kubectl;
use crate::observe::health::Drift;
use crate::observe::roll::parking::is_parked;
use crate::observe::{self, Depth, Sight};
use crate::plan::State;

/// Runs a command. `name` is that of the platform, for a goal without objects.
pub(crate) fn run(context: Context, name: Option<&str>, goal: &Goal) -> Result<()> {
    let Context { options, kubectl, .. } = context;
    let of_goal = || {
        let named = goal.objects().iter().find_map(|object| object.namespace());
        let (platform, flags, namespace) = match goal.platform()? {
            Some(platform) if named.is_some() || options.namespace.is_some() => {
                return follow(context, platform, goal, &|| Ok(()));
            }
            Some(platform) => (platform.to_owned(), String::new(), kubectl.default_namespace()?),
            None => {
                let (namespace, platform) = locate(kubectl, options.namespace.as_deref(), name)?;
                (platform.clone(), format!(" --name {platform}"), namespace)
            }
        };
        // The command that continues the run must find the platform from any context.
        let command = format!("{}{flags} -n {namespace}", options.command);
        let options = &Options { namespace: Some(namespace), command, ..options.clone() };
        follow(Context { options, ..context }, &platform, goal, &|| Ok(()))
    };
    of_goal().map_err(|error| error.aimed(&options.aim))
}

/// Takes the lock, calls `when_locked`, and takes the platform to the goal.
pub(super) fn follow(
    context: Context,
    platform: &str,
    goal: &Goal,
    when_locked: &dyn Fn() -> Result<()>,
) -> Result<()> {
    // The runner has looked without the lock before.
    let is_first = !context.options.is_runner;
    with_run(context, platform, goal, is_first, |run| run.session.locked(|| when_locked().and_then(|()| run.reach())))
}

/// Looks without the lock. Returns true if the goal is left to the GitOps tool, and fails if the tool must not apply it.
pub(super) fn is_left_to_tool(context: Context, platform: &str, goal: &Goal) -> Result<bool> {
    with_run(context, platform, goal, true, |run| {
        let (course, _) = run.choose()?;
        let is_left = matches!(course.way, Way::LeftToTool);
        if is_left { run.present(&course).map(|_| true) } else { Ok(false) }
    })
}

fn with_run<T>(
    context: Context,
    platform: &str,
    goal: &Goal,
    is_first: bool,
    work: impl FnOnce(&mut Run) -> Result<T>,
) -> Result<T> {
    let session = &Session::connect(context, platform, goal.objects(), is_first)?;
    let approval = RefCell::new(Approval::new(session.options, &session.console));
    let mut run = Run { session, goal, approval, store: Store::new(session) };
    if let (Goal::Values(new) | Goal::Commit(new, _), true) = (goal, is_first) {
        warn_of_server_version(session, new);
    }
    // Not even the lock may go to the wrong cluster.
    let result = run.check(&Checks::for_cluster(goal.objects())).and_then(|()| run.approval.get_mut().settle());
    result.and_then(|()| work(&mut run)).map_err(|error| session.with_aftermath(error))
}

fn warn_of_server_version(session: &Session, values: &State) {
    let (actual, stated) = (session.cluster.minor, values.platform.kubernetes_minor);
    for Finding { rule, subject, sentence, fix, .. } in values.findings_on(actual, session.rendering) {
        session.console.say(format!(
            "warning[{rule}]: the cluster runs Kubernetes {actual}, and `kubernetes.version` says {stated}. On {actual}, {subject}: \
             {sentence}\n  fix: {fix}"
        ));
    }
}

struct Run<'a> {
    session: &'a Session<'a>,
    goal: &'a Goal,
    approval: RefCell<Approval<'a>>,
    store: Store<'a>,
}

fn inputs<'i>(session: &'i Session, snapshot: &'i Snapshot) -> Inputs<'i> {
    Inputs { options: session.options, rendering: session.rendering, snapshot }
}

pub(super) fn changed(what: &str, options: &Options) -> Error {
    let repeat = options.repeat();
    Error::Stopped(format!("{what} has changed since this run showed its steps; {repeat} to review them again"))
}

impl Run<'_> {
    fn reach(&mut self) -> Result<()> {
        let Session { console, options, .. } = self.session;
        loop {
            let (course, snapshot) = self.choose()?;
            if self.release_parked(&snapshot)? {
                continue;
            }
            let Some(route) = self.present(&course)? else { return Ok(()) };
            let mut history = History::new(self.session, route.span(course.rollback_to));
            let standing =
                self.carry_out(&course, route, snapshot, &mut history).inspect_err(|error| history.stop(error))?;
            if !options.is_dry_run {
                self.store.tidy();
            }
            let drift = if route.ending == Ending::Complete { self.repair_drift(&standing)? } else { Drift::default() };
            let last_line = match &route.ending {
                _ if options.is_dry_run && !route.tasks.is_empty() => "dry run: nothing has been changed",
                Ending::Complete => self.completion(&drift),
                Ending::ChooseAgain => continue,
                Ending::Stays(reason) if route.tasks.is_empty() => &format!("there is nothing to roll back: {reason}"),
                Ending::Stays(reason) => reason,
                Ending::Blocked(reason) | Ending::NoReturn(reason) => return Err(Error::Stopped(reason.clone())),
            };
            console.say(last_line);
            return Ok(());
        }
    }

    /// A killed replacement of a disk must not keep its node down. Only the next one for that pod continues it. Returns true
    /// if a pod has been released, which outdates the snapshot.
    fn release_parked(&self, snapshot: &Snapshot) -> Result<bool> {
        let session @ Session { console, options, .. } = self.session;
        for pod in snapshot.pods.iter().filter(|pod| is_parked(pod) && !options.is_dry_run) {
            let name = observe::pod::name(pod);
            if !matches!(self.goal, Goal::ReplaceDisks(named) if named.pod == name) {
                console.say(format!("note: releasing {name}, whose disk an earlier run has begun to replace"));
                release_abandoned(session, pod, &snapshot.claims)?;
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn choose(&mut self) -> Result<(Course, Snapshot)> {
        let stored = self.store.read(matches!(self.goal, Goal::Revision { .. }))?;
        let needs = self.goal.needs();
        let cluster = &self.session.cluster;
        let mut snapshot = cluster.snapshot(&needs, stored.record.iter().flat_map(|record| &record.objects))?;
        let choose = |snapshot: &Snapshot| {
            cluster.informed(|| decide::choose(self.goal, &stored, inputs(self.session, snapshot)))
        };
        let mut course = choose(&snapshot)?;
        if matches!(course.way, Way::LeftToTool) && course.checks.stops_nodes() {
            let sight = Sight::read(cluster.kubectl, &cluster.namespace, &cluster.platform, &[], Depth::Clients)?;
            snapshot.nodes = Some(sight.platform.into());
            course = choose(&snapshot)?;
        }
        Ok((course, snapshot))
    }

    /// Shows a course, and returns its route. `None` if cpgen has nothing to do.
    fn present<'c>(&mut self, course: &'c Course) -> Result<Option<&'c Route>> {
        if !course.summary.is_empty() {
            let lines: String = course.summary.iter().map(|line| format!("\n  {line}")).collect();
            self.session.console.quote(&format!("what changes:{lines}"));
        }
        if course.shows_health {
            self.show_health();
        }
        self.approval.get_mut().note(&course.notes);
        let route = match &course.way {
            Way::Follow(route) => Some(route),
            Way::LeftToTool => None,
            Way::Refusal(error) => return Err(error.clone()),
        };
        self.approval.get_mut().acceptances = course.acceptances.clone();
        self.approval.get_mut().object(&course.objections);
        self.check(&course.checks)?;
        // The objections to the first task are still to come.
        if route.is_none_or(|route| route.tasks.is_empty()) {
            self.approval.get_mut().settle()?;
        }
        Ok(route)
    }

    /// Unchanged values start no Job, so Kafka may have drifted. Repairs that if the values ask for it, and returns what remains.
    fn repair_drift(&mut self, standing: &Standing) -> Result<Drift> {
        let session @ Session { cluster, console, options, .. } = self.session;
        if !self.goal.objects().iter().any(|object| observe::pod::is_watcher(&object.value)) {
            return Ok(Drift::default());
        }
        let inspect = || {
            let drift = observe::drift(cluster.kubectl, &cluster.namespace, &cluster.platform);
            drift
                .inspect_err(|error| console.say(format!("warning: the check for drift has failed: {error}")))
                .unwrap_or_default()
        };
        let drift = inspect();
        let Some(decision) = decide::repair(&drift, self.goal.objects(), standing) else { return Ok(drift) };
        decision.description.iter().for_each(|line| console.quote(line));
        if options.is_dry_run || self.approval.get_mut().confirm("Repair it?").is_err() {
            return Ok(drift);
        }
        if self.approval.get_mut().has_asked() && !inspect().lines().is_subset(&drift.lines()) {
            return Err(changed("the drift", options));
        }
        let snapshot = cluster.snapshot(&self.goal.needs(), &standing.ownership.rendered)?;
        if !standing.record.is_current(snapshot.carried()) {
            return Err(changed("the platform", options));
        }
        let (history, keep_lock) =
            (&mut History::new(session, None), &mut |_: &Snapshot, _: Gate| session.confirm_lock());
        Executor::new(session, &mut self.store, history, &self.approval, snapshot, keep_lock).run(&decision)?;
        Ok(inspect())
    }

    /// Returns the last line of a run that has applied everything.
    fn completion(&self, drift: &Drift) -> &'static str {
        let console = &self.session.console;
        match drift.missing.as_slice() {
            [] => "complete",
            all @ [first, ..] => {
                all.iter().for_each(|problem| console.say(format!("warning: {}", problem.line())));
                console.say(format!("  fix: {}", first.fix));
                "complete, but Kafka lacks something that the values declare"
            }
        }
    }

    /// Shows what `cpgen status` would find. It stops nothing, because the run may be the repair.
    fn show_health(&self) {
        let Session { cluster, console, .. } = self.session;
        match observe::read(cluster.kubectl, &cluster.namespace, &cluster.platform, Depth::Clients) {
            Ok(None) => {}
            Ok(Some(observation)) => console.say(observe::diagnose(&observation).summary().trim_end()),
            Err(error) => console.say(format!("health: unknown, because {error}")),
        }
    }

    fn check(&mut self, checks: &Checks) -> Result<()> {
        let findings = checks.judge(&self.session.cluster.facts(checks, &self.session.console)?)?;
        self.approval.get_mut().note(&findings.notes);
        self.approval.get_mut().object(&findings.objections);
        Ok(())
    }

    /// Returns what holds after the last task.
    fn carry_out(
        &mut self,
        course: &Course,
        route: &Route,
        snapshot: Snapshot,
        history: &mut History,
    ) -> Result<Standing> {
        let Session { cluster, console, options, .. } = self.session;
        let (mut standing, mut first_look) = (course.standing.clone(), Some(snapshot));
        for (number, task) in route.tasks.iter().enumerate() {
            let mut snapshot = match first_look.take() {
                Some(snapshot) => cluster.completed(snapshot, &task.needs())?,
                None => cluster.snapshot(&task.needs(), &standing.ownership.rendered)?,
            };
            // Another program may have applied other values between two stages.
            if number > 0 && task.stage().is_some() && !standing.record.is_current(snapshot.carried()) {
                return Err(changed("the platform", options));
            }
            let mut decision =
                cluster.informed(|| decide::task(route, number, &standing, inputs(self.session, &snapshot)))??;
            decision.heading.iter().for_each(|line| console.say(line));
            self.approval.get_mut().object(&decision.objections);
            self.check(&decision.checks)?;
            decision.description.iter().for_each(|line| console.quote(line));
            self.approval.get_mut().settle()?;
            if options.is_dry_run {
                decision.steps.retain(|step| matches!(step, Step::Rehearse { .. }));
            } else if let Some(question) = &decision.question {
                self.approval.get_mut().confirm(question)?;
            }
            if self.approval.get_mut().has_asked() {
                let shown = decision.checks;
                (decision, snapshot) = self.decide_again(course, route, number, &standing, &snapshot)?;
                // A new policy can restart pods although no object has changed.
                let is_shown = |name: &str| shown.stopping.iter().any(|pod| pod.name == name);
                if let Some(pod) = decision.checks.stopping.iter().find(|pod| !is_shown(&pod.name)) {
                    return Err(changed(&pod.name, options));
                }
            }
            let (session, approval, checks) = (self.session, &self.approval, &decision.checks);
            let look_again = &mut |expected: &Snapshot, gate: Gate| {
                look_again(session, task, &standing, expected, gate)?;
                let checks = &match gate {
                    Gate::Restarts => checks.repeated(None),
                    Gate::Pods(pods) => checks.repeated(Some(pods)),
                    Gate::Lock | Gate::Objects => return Ok(()),
                };
                approval.borrow_mut().object_late(&checks.judge(&cluster.facts(checks, console)?)?.objections)
            };
            Executor::new(session, &mut self.store, history, approval, snapshot, look_again).run(&decision)?;
            if options.is_dry_run {
                break;
            }
            standing = decision.standing;
        }
        Ok(standing)
    }

    /// Repeats all decisions after a question, which may have waited for hours. It fails if one has more than the user has seen.
    fn decide_again(
        &mut self,
        course: &Course,
        route: &Route,
        number: usize,
        standing: &Standing,
        shown: &Snapshot,
    ) -> Result<(Decision, Snapshot)> {
        let (session, task) = (self.session, &route.tasks[number]);
        let Session { cluster, console, options, .. } = session;
        session.confirm_lock()?;
        cluster.dry_runs.forget();
        let mut objections = Vec::new();
        if number == 0 {
            let (again, _) = self.choose()?;
            if !again.has_same_way(course) {
                return Err(changed("the platform", options));
            }
            objections = again.checks.judge(&cluster.facts(&again.checks, console)?)?.objections;
            objections.extend(again.objections);
        }
        let snapshot = cluster.snapshot(&task.needs(), &standing.ownership.rendered)?;
        let decision = cluster.informed(|| decide::task(route, number, standing, inputs(session, &snapshot)))??;
        objections.extend(decision.objections.iter().cloned());
        objections.extend(decision.checks.judge(&cluster.facts(&decision.checks, console)?)?.objections);
        let has_news = self.approval.get_mut().has_news(&objections);
        match cluster.informed(|| decide::interference(task, standing, shown, inputs(session, &snapshot)))? {
            Some(name) => Err(changed(&name, options)),
            None if has_news => Err(changed("the platform", options)),
            None => Ok((decision, snapshot)),
        }
    }
}

/// Fails if the lock is lost, or if somebody has changed an object so that the task would do something else to it.
fn look_again(session: &Session, task: &Task, standing: &Standing, expected: &Snapshot, gate: Gate) -> Result<()> {
    session.confirm_lock()?;
    // A restart looks at its pods in each turn, and the other tasks only run a Job.
    if matches!(gate, Gate::Lock) || !matches!(task, Task::Stage(_) | Task::Uninstall { .. }) {
        return Ok(());
    }
    let snapshot = session.cluster.snapshot(&task.needs(), &standing.ownership.rendered)?;
    match session.cluster.informed(|| decide::interference(task, standing, expected, inputs(session, &snapshot)))? {
        Some(name) => Err(changed(&name, session.options)),
        None => Ok(()),
    }
}
