//! Waits for workloads, Jobs and PVCs, and shows how far they are.
//!
//! Each call of kubectl costs about 0.1 s of CPU. So a wait looks at the cluster when a watch reports a change, and otherwise
//! seldom. It asks why a pod is stuck only after some time without progress, and then less and less often.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::Value;

use super::execute::is_deleted;
use super::host::TICK;
use super::inventory::label;
use super::session::Session;
use super::steps::lacks_claim;
use super::{Error, Result};
use crate::cluster::{Cascade, ErrorKind, Logs, ObjectRef, Query};
use crate::manifest::json::text;
use crate::observe::rollout::{self, Rollout, has, is_observed, pods_of};
use crate::observe::{reason, warnings};

/// The least time between two looks.
const PAUSE: Duration = Duration::from_secs(2);
/// The time without progress after which a wait first asks why. It doubles up to [`RAREST`].
const EXPLAIN: Duration = Duration::from_secs(30);
const RAREST: Duration = Duration::from_secs(120);
/// The longest time between two reads of a Job's log.
const FOLLOW: Duration = Duration::from_secs(30);
/// How long the API server may be away.
const OUTAGE: Duration = Duration::from_secs(60);
/// After this many restarts of a container, the user hears how to go back.
const CRASHES: u64 = 3;

/// What one look at the cluster has found.
pub(super) enum Look {
    Complete,
    /// `state` changes whenever there is progress. The next look is due after `again`, even if the watch reports nothing.
    Waiting {
        state: String,
        again: Duration,
    },
}

/// What a look is asked for.
#[derive(Clone, Copy)]
pub(super) struct Turn {
    /// The time since the wait began.
    waited: Duration,
    /// True if it shall say why there is no progress.
    pub explains: bool,
}

impl Session<'_> {
    /// Looks until something is complete. It gives up when nothing has changed for a long time.
    pub(super) fn until(
        &mut self,
        watched: Option<&Query>,
        mut look: impl FnMut(&mut Self, Turn) -> Result<Look>,
    ) -> Result<()> {
        let (host, timeout) = (self.host, self.options.idle_timeout);
        let begin = host.now();
        let (mut known, mut changed, mut answered) = (None, begin, begin);
        let (mut interval, mut explanation) = (EXPLAIN, begin + EXPLAIN);
        let result = loop {
            let now = host.now();
            let is_late = known.is_some() && now - changed >= timeout;
            let turn = Turn { waited: now - begin, explains: is_late || now >= explanation };
            if turn.explains {
                interval = RAREST.min(interval * 2);
                explanation = now + interval;
            }
            let again = match self.hold().and_then(|()| look(self, turn)) {
                Ok(Look::Complete) => break Ok(()),
                Ok(Look::Waiting { state, again }) => {
                    answered = now;
                    if known.as_ref() != Some(&state) {
                        (known, changed, interval, explanation) = (Some(state), now, EXPLAIN, now + EXPLAIN);
                    } else if is_late {
                        let seconds = timeout.as_secs();
                        break Err(Error::Stopped(format!(
                            "no progress for {seconds} s; Kubernetes continues the change; {} to wait again",
                            self.options.repeat()
                        )));
                    }
                    again
                }
                Err(Error::Kubectl(error))
                    if error.kind == ErrorKind::Unavailable && now.saturating_sub(answered) < OUTAGE =>
                {
                    PAUSE
                }
                Err(error) => break Err(error),
            };
            let is_down = answered != now;
            self.pause(watched, (now + again).min(explanation).min(changed.saturating_add(timeout)));
            // A long pause is no outage.
            answered = if is_down { answered } else { host.now() };
        };
        self.console.end_progress();
        result
    }

    /// Returns at `due`, or earlier if the watch reports a change or the user presses Ctrl-C.
    fn pause(&self, watched: Option<&Query>, due: Duration) {
        let earliest = self.host.now() + if watched.is_some() { PAUSE } else { TICK };
        let mut has_changed = false;
        while !self.host.is_interrupted() && (self.host.now() < earliest || self.host.now() < due && !has_changed) {
            match watched {
                Some(query) => has_changed |= self.kubectl.has_changed(query, TICK),
                None => self.host.sleep(TICK),
            }
        }
    }

    /// Returns the warnings of the namespace. Without the right to read them, a wait only explains less.
    fn warnings(&self) -> Vec<Value> {
        self.list(&warnings(self.namespace)).unwrap_or_default()
    }

    fn list(&self, query: &Query) -> Result<Vec<Value>> {
        Ok(self.kubectl.list(query)?.complete()?)
    }

    /// Waits until workloads have rolled out and Jobs are complete. It prints the logs of the Jobs of plans.
    pub(super) fn wait(&mut self, names: &[ObjectRef], needs_all: bool) -> Result<()> {
        let kinds: BTreeSet<String> = names.iter().map(ObjectRef::resource).collect();
        let watched = self.query(&kinds.iter().map(String::as_str).collect::<Vec<_>>());
        let mut reasons: HashMap<ObjectRef, (u64, String)> = HashMap::new();
        let mut logs: HashMap<ObjectRef, Log> = HashMap::new();
        // What is complete stays so: a pod that a later fault restarts does not belong to this change.
        let mut open = names.to_vec();
        self.until(Some(&watched), |session, turn| {
            let found = session.kubectl.get(session.namespace, &open)?;
            let all: Vec<(ObjectRef, &Value, Rollout)> =
                found.iter().map(|object| (ObjectRef::of(object), object, rollout::of(object, needs_all))).collect();
            if let Some(gone) = open.iter().find(|name| !all.iter().any(|(found, ..)| found == *name)) {
                return Err(Error::Stopped(format!(
                    "{gone} has been deleted; {} to apply it again",
                    session.options.repeat()
                )));
            }
            for (name, job, rollout) in all.iter().filter(|(_, object, _)| is_of_plan(object)) {
                let log = logs.entry(name.clone()).or_default();
                if turn.waited >= log.due || rollout.is_complete || rollout.has_failed {
                    session.follow(job, log);
                    log.due = turn.waited + (turn.waited / 4).clamp(PAUSE, FOLLOW);
                }
            }
            // The log of a Job says more than its pod.
            let has_log = |name: &ObjectRef| logs.get(name).is_some_and(|log: &Log| log.lines > 0);
            let is_stuck = |(name, _, rollout): &&(ObjectRef, &Value, Rollout)| {
                rollout.has_failed || turn.explains && !rollout.is_complete && !has_log(name)
            };
            let stuck: Vec<_> = all.iter().filter(is_stuck).collect();
            if !stuck.is_empty() {
                let (pods, events) = (session.list(&session.query(&["pod"])).unwrap_or_default(), session.warnings());
                for (name, object, rollout) in stuck {
                    reasons.insert(name.clone(), (rollout.done, reason(session.kubectl, object, &pods, &events)));
                    if object["kind"] != "Job" && pods_of(object, &pods).into_iter().any(has_crashed) {
                        session
                            .way_back
                            .take()
                            .into_iter()
                            .for_each(|way| session.console.say(format!("  {name} keeps crashing; to go back, {way}")));
                    }
                }
            }
            for (name, _, rollout) in &all {
                // A reason is out of date after any progress.
                let why = reasons.get(name).filter(|(done, _)| *done == rollout.done && !rollout.is_complete);
                session.console.show(&short(name), rollout, why.map_or("", |(_, why)| why));
                if rollout.has_failed {
                    // Of a runner's log, `cpgen status` shows only the error.
                    let cause = why.filter(|(_, why)| session.options.is_runner && !why.is_empty());
                    let cause = cause.map(|(_, why)| format!(": {why}")).unwrap_or_default();
                    return Err(Error::Stopped(format!(
                        "{name} has failed{cause}; correct the cause, and then {} to try again",
                        session.options.repeat()
                    )));
                }
                open.retain(|other| other != name || !rollout.is_complete);
            }
            // A pod that crashes again and again changes what is available, but not what is done.
            let done: Vec<u64> = all.iter().map(|(.., rollout)| rollout.done).collect();
            let state = format!("{done:?} {}", logs.values().map(|log| log.total).sum::<usize>());
            let due =
                logs.iter().filter(|(name, _)| open.contains(name)).map(|(_, log)| log.due.saturating_sub(turn.waited));
            Ok(if open.is_empty() {
                Look::Complete
            } else {
                Look::Waiting { state, again: due.min().unwrap_or(RAREST) }
            })
        })
    }

    /// Prints the new lines of a Job's latest pod.
    fn follow(&self, job: &Value, log: &mut Log) {
        // Kubernetes starts another pod only after a failure or a disruption.
        let status = job["status"].to_string();
        if log.pod.is_empty() || log.status != status {
            let pods = self.list(&self.query(&["pod"])).unwrap_or_default();
            let Some(pod) = pods_of(job, &pods).pop().map(|pod| text(pod, "/metadata/name")) else { return };
            if log.pod != pod {
                (log.pod, log.lines) = (pod.to_owned(), 0);
            }
            log.status = status;
        }
        let text = self
            .kubectl
            .logs(&Logs { namespace: self.namespace, pod: &log.pod, ..Logs::default() })
            .unwrap_or_default();
        for line in text.lines().skip(log.lines) {
            self.console.say(format!("    {line}"));
            (log.lines, log.total) = (log.lines + 1, log.total + 1);
        }
    }

    /// Deletes the pods that their StatefulSet does not replace, one at a time, each when all others have been available for
    /// `minReadySeconds`. These are the pods that lack a PVC, and with `OnDelete` all old ones.
    pub(super) fn replace_pods(&mut self, name: &ObjectRef) -> Result<()> {
        let mut stable_since: Option<Duration> = None;
        let mut why = String::new();
        self.until(Some(&self.query(&["statefulset.apps"])), |session, turn| {
            let Some(set) = session.kubectl.get(session.namespace, std::slice::from_ref(name))?.pop() else {
                return Ok(Look::Complete);
            };
            let Some(revision) = set["status"]["updateRevision"].as_str().filter(|_| is_observed(&set)) else {
                return Ok(Look::Waiting { state: "starting".to_owned(), again: PAUSE });
            };
            // The pods of a takeover lack the label of the platform.
            let selector = set["spec"]["selector"]["matchLabels"].as_object().into_iter().flatten();
            let query = selector.fold(Query::new(Some(session.namespace), &["pod"]), |query, (key, value)| {
                query.label(key, value.as_str())
            });
            let pods = session.list(&query)?;
            let (old, is_stable) = old_pods(&set, revision, &pods);
            stable_since = is_stable.then(|| stable_since.unwrap_or(turn.waited));
            let total = set["spec"]["replicas"].as_u64().unwrap_or(1);
            let (done, is_complete) = (total.saturating_sub(old.len() as u64), old.is_empty() && is_stable);
            let rollout =
                Rollout { done, total, text: format!("{done} of {total} replaced"), is_complete, has_failed: false };
            if is_stable {
                why.clear();
            } else if turn.explains {
                why = reason(session.kubectl, &set, &pods, &session.warnings());
            }
            session.console.show(&short(name), &rollout, &why);
            let settled = Duration::from_secs(set["spec"]["minReadySeconds"].as_u64().unwrap_or(0));
            let mut again = stable_since.map_or(FOLLOW, |since| (since + settled).saturating_sub(turn.waited));
            if let Some(next) = old.first().filter(|_| again.is_zero()) {
                session.kubectl.delete(session.namespace, &[ObjectRef::of(next)], Cascade::Background)?;
                (stable_since, again) = (None, FOLLOW);
            }
            Ok(if is_complete { Look::Complete } else { Look::Waiting { state: rollout.text, again } })
        })
    }

    /// Waits until the volumes of PVCs are as large as requested.
    pub(super) fn wait_for_pvcs(&mut self, names: &[ObjectRef]) -> Result<()> {
        self.until(None, |session, turn| {
            let mut open = 0;
            for claim in session.kubectl.get(session.namespace, names)? {
                let [size, wanted] =
                    ["/status/capacity/storage", "/spec/resources/requests/storage"].map(|path| text(&claim, path));
                // Some drivers grow the file system only when a pod mounts it.
                let awaits_pod = has(&claim, "FileSystemResizePending");
                let is_complete = awaits_pod || size.is_empty() || Quantity::parse(size) >= Quantity::parse(wanted);
                let more = if awaits_pod {
                    "; the kubelet still has to grow the file system, which some drivers do only when the pod restarts"
                } else {
                    ""
                };
                let text_of_size = format!("{size} of {wanted}{more}");
                let rollout = Rollout {
                    done: u64::from(is_complete),
                    total: 1,
                    text: text_of_size,
                    is_complete,
                    has_failed: false,
                };
                let mut messages = items(&claim["status"], "conditions").map(|condition| text(condition, "/message"));
                let why = messages.find(|message| !message.is_empty() && !is_complete).unwrap_or_default();
                session.console.show(&format!("pvc/{}", text(&claim, "/metadata/name")), &rollout, why);
                open += usize::from(!is_complete);
            }
            Ok(polled(open, turn))
        })
    }

    /// Waits until objects are gone.
    pub(super) fn wait_until_gone(&mut self, names: &[ObjectRef]) -> Result<()> {
        self.until(None, |session, turn| Ok(polled(session.kubectl.get(session.namespace, names)?.len(), turn)))
    }
}

/// What has been printed of a Job's log.
#[derive(Default)]
struct Log {
    pod: String,
    /// The status of the Job when `pod` was its latest.
    status: String,
    /// The lines of this pod, and of all pods.
    lines: usize,
    total: usize,
    /// The time of the next read.
    due: Duration,
}

/// Returns the result of a look without a watch, at `open` objects. The longer it takes, the less often it looks.
fn polled(open: usize, turn: Turn) -> Look {
    if open == 0 {
        Look::Complete
    } else {
        Look::Waiting { state: open.to_string(), again: (turn.waited / 2).min(FOLLOW) }
    }
}

fn short(name: &ObjectRef) -> String {
    format!("{}/{}", name.kind, name.name)
}

fn is_of_plan(object: &Value) -> bool {
    object["kind"] == "Job" && label(object, "app.kubernetes.io/name") != Some("provisioning")
}

fn has_crashed(pod: &Value) -> bool {
    let mut containers =
        items(&pod["status"], "initContainerStatuses").chain(items(&pod["status"], "containerStatuses"));
    !has(pod, "Ready") && containers.any(|container| container["restartCount"].as_u64() >= Some(CRASHES))
}

/// Returns the pods to replace in their order, and whether the first may go now: all others are up.
fn old_pods<'v>(set: &Value, revision: &str, pods: &'v [Value]) -> (Vec<&'v Value>, bool) {
    let own = pods_of(set, pods);
    let is_manual = set["spec"]["updateStrategy"]["type"] == "OnDelete";
    let is_old =
        |pod: &&Value| lacks_claim(set, pod) || is_manual && label(pod, "controller-revision-hash") != Some(revision);
    let mut old: Vec<&Value> = own.iter().copied().filter(is_old).collect();
    // One that is down goes first. The controller makes new pods only in the order of their ordinals.
    old.sort_by_key(|pod| (has(pod, "Ready"), text(pod, "/metadata/name").len(), text(pod, "/metadata/name")));
    let is_next = |pod: &Value| old.first().is_some_and(|next| std::ptr::eq(*next, pod));
    let is_stable = own.len() as u64 >= set["spec"]["replicas"].as_u64().unwrap_or(1)
        && own.iter().all(|pod| !is_deleted(pod) && (has(pod, "Ready") || is_next(pod)));
    (old, is_stable)
}
