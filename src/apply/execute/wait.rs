//! Waits for workloads, Jobs and PVCs, and shows how far they are.
//!
//! A wait looks at the cluster when a watch reports a change, and otherwise seldom. It asks why a pod is stuck only after some
//! time without progress, and then less and less often. It then also looks for the progress inside the pods ([`Headway`]).

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::time::Duration;

use serde_json::Value;

use super::headway::Headway;
use super::hopeless::{Lookout, Suspects};
use super::{by_name, mark, still_there};
use crate::apply::look::inventory::label;
use crate::apply::look::trials::is_final_refusal;
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::cluster::{ErrorKind, Logs, ObjectRef, Query};
use crate::host::TICK;
use crate::manifest::json::text;
use crate::observe::live::{Job, Pod};
use crate::observe::rollout::{self, Rollout, pods_of};
use crate::observe::sidecar::{self, HeldPod};
use crate::observe::{reason, warnings};

/// The least time between two looks of a long wait. A short one looks more often, so that a quick change ends quickly.
pub const PAUSE: Duration = Duration::from_secs(2);
/// The time without progress after which a wait first asks why. It doubles up to [`RAREST`].
const EXPLAIN: Duration = Duration::from_secs(30);
pub const RAREST: Duration = Duration::from_secs(120);
/// The longest time between two reads of a Job's log.
pub const FOLLOW: Duration = Duration::from_secs(30);
/// After this many restarts of a container, the user hears how to go back.
const RESTARTS_BEFORE_ADVICE: u64 = 3;
/// From so many Jobs on, a wait estimates when all are complete.
const MANY_JOBS: u64 = 5;

/// What one look at the cluster has found.
pub enum Look {
    Complete,
    /// `state` changes whenever there is progress. The next look is due after `again`, even if the watch reports nothing.
    Waiting {
        state: String,
        again: Duration,
    },
}

/// What a look is asked for.
#[derive(Clone, Copy)]
pub struct Poll {
    /// The time since the wait began.
    pub waited: Duration,
    /// True if it shall say why there is no progress.
    pub explains: bool,
}

pub struct Waiter<'w> {
    pub session: &'w Session<'w>,
    /// How the user undoes the change.
    pub way_back: Option<&'w str>,
    pub has_noted_crashes: Cell<bool>,
    pub lookout: Lookout,
}

impl Waiter<'_> {
    /// Looks until something is complete. It fails when nothing has changed for a long time.
    pub fn until(&self, watched: Option<&Query>, look: impl FnMut(Poll) -> Result<Look>) -> Result<()> {
        let options = self.session.options;
        let (seconds, repeat) = (options.idle_timeout.as_secs(), options.repeat());
        match self.is_complete_in_time(watched, look)? {
            true => Ok(()),
            false => Err(Error::Stopped(format!(
                "no progress for {seconds} s; Kubernetes continues the change; {repeat} to wait again"
            ))),
        }
    }

    /// Like [`Waiter::until`]. It returns false when nothing has changed for a long time.
    pub fn is_complete_in_time(
        &self,
        watched: Option<&Query>,
        mut look: impl FnMut(Poll) -> Result<Look>,
    ) -> Result<bool> {
        let (host, timeout) = (self.session.host, self.session.options.idle_timeout);
        let (begin, patience) = (host.now(), self.session.patience());
        let (mut known, mut changed) = (None, begin);
        // Progress inside a pod shows only between two explanations.
        let first = EXPLAIN.min(timeout / 2);
        let (mut interval, mut explanation) = (first, begin + first);
        let result = loop {
            let now = host.now();
            let is_late = known.is_some() && now.saturating_sub(changed) >= timeout;
            let turn = Poll { waited: now - begin, explains: is_late || now >= explanation };
            if turn.explains {
                interval = RAREST.min(interval * 2);
                explanation = now + interval;
            }
            let lost_before = patience.lost_time();
            // Reads are repeated where they fail. This is for a look that has failed to stop a pod.
            let found = patience.repeat(|_| self.session.hold().and_then(|()| look(turn)));
            let again = match found {
                Ok(Look::Complete) => break Ok(true),
                Ok(Look::Waiting { state, again }) => {
                    if known.as_ref() != Some(&state) {
                        (known, changed, interval, explanation) = (Some(state), now, first, now + first);
                    } else if is_late {
                        break Ok(false);
                    }
                    again
                }
                Err(error) => break Err(error),
            };
            // An outage is no lack of progress.
            changed += patience.lost_time() - lost_before;
            self.pause(watched, turn.waited, (now + again).min(explanation).min(changed.saturating_add(timeout)));
        };
        self.session.console.end_progress();
        result
    }

    /// Returns at `due`, or earlier if the watch reports a change or the user presses Ctrl-C.
    fn pause(&self, watched: Option<&Query>, waited: Duration, due: Duration) {
        let earliest =
            self.session.host.now() + if watched.is_some() { (waited / 20).clamp(TICK, PAUSE) } else { TICK };
        let mut has_changed = false;
        while !self.session.host.is_interrupted()
            && (self.session.host.now() < earliest || self.session.host.now() < due && !has_changed)
        {
            match watched {
                Some(query) => has_changed |= self.session.cluster.kubectl.has_changed(query, TICK),
                None => self.session.host.sleep(TICK),
            }
        }
    }

    /// Returns the warnings of the namespace. Without the right to read them, a wait only explains less.
    pub fn warnings(&self) -> Vec<Value> {
        self.session.cluster.list(&warnings(&self.session.cluster.namespace)).unwrap_or_default()
    }

    /// Returns the pods of the platform. Without the right to list them, a wait only explains less.
    pub fn pods(&self) -> Vec<Value> {
        let cluster = &self.session.cluster;
        cluster.list(&cluster.query(&["pod"])).unwrap_or_default()
    }

    /// Waits until workloads have rolled out and Jobs are complete. It prints the logs of the Jobs of plans.
    ///
    /// Kubernetes ends a provisioning Job at its deadline, however well a copy goes. If the Job has advanced since its start, `start_again`
    /// gets its name, and returns the Job that runs in its place. `seen_jobs` are the Jobs as the run has last seen them.
    pub fn for_rollouts(
        &self,
        names: &[ObjectRef],
        mut seen_jobs: BTreeMap<ObjectRef, Value>,
        needs_all: bool,
        start_again: &mut dyn FnMut(&ObjectRef) -> Result<Option<Value>>,
    ) -> Result<()> {
        let Session { cluster, console, options, .. } = self.session;
        let kinds: BTreeSet<String> = names.iter().map(ObjectRef::resource).collect();
        let watched = cluster.query(&kinds.iter().map(String::as_str).collect::<Vec<_>>());
        let mut reasons: HashMap<ObjectRef, (u64, String)> = HashMap::new();
        let mut logs: HashMap<ObjectRef, PrintedLog> = HashMap::new();
        // What is complete stays so: a pod that a later fault restarts does not belong to this change.
        let (mut open, mut headway) = (names.to_vec(), Headway::default());
        let jobs = names.iter().filter(|name| name.is_job()).count() as u64;
        let mut advanced: BTreeSet<ObjectRef> = BTreeSet::new();
        // Nobody has watched a Job whose deadline has passed during a roll.
        let mut is_first_look = true;
        // Outside a plan, the log of a Job that had ended before this run is no news.
        let earlier_jobs = seen_jobs.iter().filter(|(_, job)| !needs_all && Job(job).has_succeeded());
        let earlier_jobs = BTreeSet::from_iter(earlier_jobs.map(|(name, _)| name.clone()));
        self.until(Some(&watched), |turn| {
            let mut live = by_name(cluster.get_with_results(&open)?);
            let last_state = |name: &ObjectRef| match live.remove(name) {
                Some(object) => Ok(object),
                None => self.ended_job(name, seen_jobs.get(name)),
            };
            let mut found = open.iter().map(last_state).collect::<Result<Vec<Value>>>()?;
            for job in found.iter_mut().filter(|object| Job(object).has_passed_deadline()) {
                let name = ObjectRef::of(job);
                if (advanced.remove(&name) || is_first_look)
                    && let Some(successor) = start_again(&name)?
                {
                    console.say(format!("  {} still worked at its deadline, so it runs again", short(&name)));
                    *job = successor;
                }
            }
            is_first_look = false;
            seen_jobs = by_name(found.iter().filter(|object| object["kind"] == "Job").cloned());
            let all: Vec<(ObjectRef, &Value, Rollout)> =
                found.iter().map(|object| (ObjectRef::of(object), object, rollout::of(object, needs_all))).collect();
            for (name, job, rollout) in
                all.iter().filter(|(name, object, _)| is_of_plan(object) && !earlier_jobs.contains(name))
            {
                let log = logs.entry(name.clone()).or_default();
                if turn.waited >= log.due || rollout.is_complete || rollout.has_failed {
                    self.follow(job, log);
                    log.due = turn.waited + (turn.waited / 4).clamp(PAUSE, FOLLOW);
                }
            }
            // The log of a Job says more than its pod.
            let has_log = |name: &ObjectRef| logs.get(name).is_some_and(|log: &PrintedLog| log.lines > 0);
            let is_stuck = |(name, _, rollout): &&(ObjectRef, &Value, Rollout)| {
                rollout.has_failed || turn.explains && !rollout.is_complete && !has_log(name)
            };
            let stuck: Vec<_> = all.iter().filter(is_stuck).collect();
            if !stuck.is_empty() {
                let (pods, events) = (self.pods(), self.warnings());
                let objects = Vec::from_iter(stuck.iter().map(|(_, object, _)| *object));
                let advances = headway.measure_objects(cluster, &objects, &pods, turn.waited);
                for ((name, object, rollout), advance) in stuck.into_iter().zip(advances) {
                    advanced.extend(advance.as_ref().map(|_| name.clone()));
                    let why = match advance {
                        Some(progress) if !rollout.has_failed => progress,
                        _ => reason(cluster.kubectl, object, &pods, &events),
                    };
                    // The event may be from an earlier change, while the pod is only about to be created. So it takes two looks.
                    let was_refused =
                        reasons.get(name).is_some_and(|(done, why)| *done == rollout.done && is_final_refusal(why));
                    if was_refused && is_final_refusal(&why) {
                        return Err(self.refusal(name, &why));
                    }
                    reasons.insert(name.clone(), (rollout.done, why));
                    self.note_crashes(object, &pods);
                }
            }
            for (name, object, rollout) in &all {
                // A reason is out of date after any progress.
                let why = reasons.get(name).filter(|(done, _)| *done == rollout.done && !rollout.is_complete);
                console.show(&short(name), rollout, why.map_or("", |(_, why)| why));
                let runs_again = sidecar::is_held(object) && self.stop_sidecar(object)?;
                if rollout.has_failed && !runs_again {
                    // Of a runner's log, `cpgen status` shows only the error.
                    let cause = why.filter(|(_, why)| options.is_runner && !why.is_empty());
                    let cause = cause.map(|(_, why)| format!(": {why}")).unwrap_or_default();
                    return Err(Error::Stopped(format!(
                        "{name} has failed{cause}; correct the cause, and then {} to try again",
                        options.repeat()
                    )));
                }
                open.retain(|other| other != name || !rollout.is_complete);
            }
            if !open.is_empty() {
                // Kubernetes needs a moment to remove the pods that a correction replaces.
                self.check_clients(if turn.waited < EXPLAIN { Suspects::OfThisStage } else { Suspects::All })?;
            }
            // The Jobs of teams take turns.
            let left = open.iter().filter(|name| name.is_job()).count() as u64;
            if let Some(estimate) =
                (jobs >= MANY_JOBS).then(|| headway.gauge("Jobs".to_owned(), left, 1, turn.waited)).flatten()
            {
                let (done, is_complete) = (jobs - left, left == 0);
                let text = format!("{done} of {jobs} complete{estimate}");
                console.show("Jobs", &Rollout { done, total: jobs, text, is_complete, has_failed: false }, "");
            }
            // A pod that crashes again and again changes what is available, but not what is done.
            let done: Vec<u64> = all.iter().map(|(.., rollout)| rollout.done).collect();
            let state = format!("{done:?} {} {}", logs.values().map(|log| log.total).sum::<usize>(), headway.steps);
            let due =
                logs.iter().filter(|(name, _)| open.contains(name)).map(|(_, log)| log.due.saturating_sub(turn.waited));
            // If a program ends before its pod is Ready, the status of its Job does not change.
            let may_end_unseen = found.iter().any(|object| Job(object).has_unready_pod());
            let due = due.chain(may_end_unseen.then(|| (turn.waited / 2).clamp(PAUSE, FOLLOW)));
            Ok(if open.is_empty() {
                Look::Complete
            } else {
                Look::Waiting { state, again: self.watchful(due.min().unwrap_or(RAREST)) }
            })
        })
    }

    pub fn note_crashes(&self, object: &Value, pods: &[Value]) {
        let keeps_crashing = object["kind"] != "Job" && pods_of(object, pods).into_iter().any(has_crashed);
        if keeps_crashing
            && let Some(way) = self.way_back
            && !self.has_noted_crashes.replace(true)
        {
            let first = if self.session.options.is_runner { "" } else { "stop this run, and " };
            self.session.console.say(format!("  {} keeps crashing; to go back, {first}{way}", ObjectRef::of(object)));
        }
    }

    pub fn refusal(&self, name: &ObjectRef, reason: &str) -> Error {
        let way_back = if self.session.options.is_runner { "revert the commit" } else { "apply the earlier values" };
        Error::Stopped(format!(
            "the pods of {name} are not admitted: {reason}; adapt the values to that rule, or {way_back}"
        ))
    }

    /// Does for a Job whose sidecar keeps running what Kubernetes would do without it. Returns true if the Job gets another try.
    fn stop_sidecar(&self, job: &Value) -> Result<bool> {
        if Job(job).has_succeeded() {
            let mut patch = sidecar::ending();
            // The server refuses the patch if another Job has taken the name.
            patch["metadata"]["uid"] = job["metadata"]["uid"].clone();
            return mark(self.session, &ObjectRef::of(job), &patch).map(|()| false);
        }
        let pods = self.pods();
        // If the sidecar has ended meanwhile, Kubernetes decides.
        let Some(held) = HeldPod::find(job, &pods) else { return Ok(true) };
        if !held.has_another_try(job) {
            return Ok(false);
        }
        self.session.confirm_lock()?;
        match self.session.writer().discard(&[held.pod]) {
            Err(Error::Kubectl(error)) if error.kind == ErrorKind::Forbidden => Ok(false),
            result => result.map(|()| true),
        }
    }

    /// Returns the last state of a Job that was deleted after its end, as some clusters do at once. Fails for any other deletion.
    fn ended_job(&self, name: &ObjectRef, seen: Option<&Value>) -> Result<Value> {
        let Session { cluster, options, .. } = self.session;
        let has_ended = |job: &Value| Job(job).has_succeeded() || Job(job).has_failed();
        let last_state = match seen {
            Some(job) if !has_ended(job) => cluster.kubectl.deleted_job(job)?,
            _ => seen.cloned(),
        };
        let deleted = || Error::Stopped(format!("{name} has been deleted; {} to apply it again", options.repeat()));
        last_state.filter(has_ended).ok_or_else(deleted)
    }

    /// Prints the new lines of a Job's pods. Between two reads, a pod may fail, and others may come and fail too.
    fn follow(&self, job: &Value, log: &mut PrintedLog) {
        // Kubernetes starts another pod only after a failure or a disruption.
        let status = job["status"].to_string();
        if log.status != status {
            let pods = self.pods();
            let job_pods = pods_of(job, &pods);
            if job_pods.is_empty() {
                return;
            }
            for pod in job_pods {
                let name = text(pod, "/metadata/name").to_owned();
                if !log.pods.contains(&name) {
                    self.print_new_lines(log);
                    log.pods.push(name);
                    log.lines = 0;
                }
            }
            log.status = status;
        }
        self.print_new_lines(log);
    }

    /// Prints what the last pod of `log` has written since it was read.
    fn print_new_lines(&self, log: &mut PrintedLog) {
        let Some(pod) = log.pods.last() else { return };
        let cluster = &self.session.cluster;
        let text =
            cluster.kubectl.logs(&Logs { namespace: &cluster.namespace, pod, ..Logs::default() }).unwrap_or_default();
        for line in text.lines().skip(log.lines) {
            self.session.console.say(format!("    {line}"));
            (log.lines, log.total) = (log.lines + 1, log.total + 1);
        }
    }

    /// Waits until no object has one of these UIDs.
    pub fn until_gone(&self, seen: &[Value]) -> Result<()> {
        let Session { cluster, console, .. } = self.session;
        self.until(None, |turn| {
            let left = still_there(self.session, seen)?;
            if turn.explains && left.iter().any(|object| object["kind"] == "Pod") {
                let (done, total) = ((seen.len() - left.len()) as u64, seen.len() as u64);
                let text = format!("{done} of {total} gone");
                let why =
                    format!("`cpgen status {} -n {}` says what they wait for", cluster.platform, cluster.namespace);
                console.show("pods", &Rollout { done, total, text, is_complete: false, has_failed: false }, &why);
            }
            Ok(polled(left.len(), turn))
        })
    }
}

/// What has been printed of a Job's log.
#[derive(Default)]
struct PrintedLog {
    /// The names of its pods, the oldest first.
    pods: Vec<String>,
    /// The status of the Job when its pods were listed.
    status: String,
    /// The lines of the last pod, and of all pods.
    lines: usize,
    total: usize,
    /// The time of the next read.
    due: Duration,
}

/// Returns the result of a look without a watch, at `open` objects. The longer it takes, the less often it looks.
pub fn polled(open: usize, turn: Poll) -> Look {
    if open == 0 {
        Look::Complete
    } else {
        Look::Waiting { state: open.to_string(), again: (turn.waited / 2).min(FOLLOW) }
    }
}

pub fn short(name: &ObjectRef) -> String {
    format!("{}/{}", name.kind, name.name)
}

fn is_of_plan(object: &Value) -> bool {
    object["kind"] == "Job" && label(object, "app.kubernetes.io/name") != Some("provisioning")
}

fn has_crashed(pod: &Value) -> bool {
    !Pod(pod).reports_ready()
        && Pod(pod).all_containers().any(|container| container.restarts() >= RESTARTS_BEFORE_ADVICE)
}
