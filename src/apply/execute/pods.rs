//! Stops pods: for a restart, for a StatefulSet that does not replace them, and for an uninstall.
//!
//! A restart goes by the state of Kafka and not by the clock. Each turn observes the platform anew, and then waits, or stops the
//! next of the pods that ran at the start.
//!
//! - A pod that is Ready goes only while [`roll::obstacle`] finds nothing, for it and for the pod before it. It is evicted, so that
//!   its disruption budget counts the pods that a drain stops at the same time.
//! - A pod that is down at the start goes first and at once. One that runs without being Ready may have the only complete replica,
//!   so it goes at once only if the user has named it alone.
//! - The leaders are looked up in each turn, so the pod that leads then is the last.
//! - It stores nothing. After a kill, the same command restarts all of its pods again.

use std::collections::BTreeSet;
use std::time::Duration;

use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::headway::Headway;
use super::wait::{FOLLOW, Look, PAUSE, Waiter, short};
use super::{failed_deletion, mark};
use crate::apply::decide::{BeforePod, lacks_claim};
use crate::apply::look::inventory::{is_deleted, label};
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::cluster::{self, Cascade, ErrorKind, Exec, ObjectRef, Query};
use crate::manifest::json::text;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::live::{Pod, Workload, uid};
use crate::observe::rollout::{Rollout, pods_of};
use crate::observe::{self, Fact, pod, reason, roll};

/// The preStop hooks of pools take turns by the clock. That is not needed while one run with the lock stops all pods. The hook
/// still waits while another node is away.
const END_TURNS: &str = ": >/tmp/turn";

/// Ends the wait of the hook. It cannot ask the brokers of a chart, for which a Job has just answered.
const END_WAIT: &str = ": >/tmp/stop";

/// The longest time between two looks. No watch reports a change of an ISR.
const AGAIN: Duration = Duration::from_secs(3);

/// The time for the kubelets to fetch a ConfigMap.
const NOTICE: Duration = Duration::from_secs(12);
/// Combined nodes stop after so many seconds. By then the calls of kubectl and the notice are over, and all preStop hooks run.
const LEAD_SECONDS: i64 = 40;
/// If the run is killed before it stops the nodes, their hooks protect them again after so many seconds.
const STOP_SECONDS: i64 = 120;

const LOOKS_AGAIN: &str = "the API server was away during the checks, so they are repeated";

/// Fails if a pod would not come back with all that it has.
type MayStop<'m> = dyn FnMut(&Value) -> Result<()> + 'm;

pub fn restart(waiter: &Waiter, chosen: &[Value], may_stop: &mut MayStop) -> Result<()> {
    let session @ Session { cluster, console, options, .. } = waiter.session;
    let mut remaining: BTreeSet<&str> = chosen.iter().map(uid).collect();
    // A pod that fails during the run is a reason to stop, and not to go on.
    let is_down = |pod: &&Value| !pod::is_ready(pod) && (!pod::is_running(pod) || chosen.len() == 1);
    let was_down: BTreeSet<&str> = chosen.iter().filter(is_down).map(uid).collect();
    let (total, mut stopped, mut why) = (remaining.len() as u64, None::<Value>, String::new());
    let mut stopper = Stopper { session, may_evict: true };
    let (mut headway, mut advance) = (Headway::default(), None);
    let is_complete = waiter.is_complete_in_time(Some(&cluster.query(&["pod"])), |turn| {
        // Asking Kafka takes several calls, and is of no use while the pod is away.
        if let Some(old) = stopped.as_ref().filter(|old| roll::is_node(old) && !turn.explains) {
            let new = cluster.get(&[ObjectRef::of(old)])?.pop();
            if new.is_none_or(|new| uid(&new) == uid(old) || !pod::is_ready(&new)) {
                return Ok(Look::Waiting { state: format!("{} {}", remaining.len(), headway.steps), again: AGAIN });
            }
        }
        let is_stale = session.begin_look();
        let gone = || Error::Stopped(format!("somebody has removed the platform {}", cluster.platform));
        let observation = observe::read(cluster.kubectl, &cluster.namespace, &cluster.platform, observe::Depth::Pods)?
            .ok_or_else(gone)?;
        let health = observe::diagnose(&observation);
        let mut pods: Vec<&Value> = observation.pods.iter().filter(|pod| remaining.contains(uid(pod))).collect();
        roll::sort(&mut pods, &health);
        let obstacle = |pod: &Value| roll::obstacle(&observation, &health, pod);
        let mut reason = match pods.first() {
            Some(next) if !pod::is_ready(next) && was_down.contains(uid(next)) => None,
            next => stopped.iter().chain(next.copied()).find_map(obstacle),
        };
        let is_complete = reason.is_none() && pods.is_empty();
        let is_pending = reason.is_some() && stopped.is_some();
        let done = (total - pods.len() as u64).saturating_sub(is_pending.into());
        let rollout =
            Rollout { done, total, text: format!("{done} of {total} restarted"), is_complete, has_failed: false };
        if let Some(next) = pods.first().filter(|_| reason.is_none()) {
            may_stop(next)?;
            if is_stale() {
                reason = Some(LOOKS_AGAIN.to_owned());
            } else if stopper.stop(next)? {
                remaining.remove(uid(next));
                (stopped, advance) = (Some((*next).clone()), None);
            } else {
                reason = Some(format!(
                    "the disruption budget of {} allows no eviction now, as during a drain",
                    pod::name(next)
                ));
            }
        }
        if let Some(old) = stopped.as_ref().filter(|_| is_pending && turn.explains) {
            advance = headway.of_successor(cluster, &observation, old, turn.waited);
        }
        why = reason.unwrap_or_default();
        console.show("pods", &rollout, advance.as_ref().filter(|_| is_pending).unwrap_or(&why));
        Ok(if is_complete {
            Look::Complete
        } else {
            Look::Waiting { state: format!("{} {}", remaining.len(), headway.steps), again: AGAIN }
        })
    })?;
    let (seconds, separator) = (options.idle_timeout.as_secs(), if why.is_empty() { "" } else { ": " });
    let status = format!("cpgen status {} -n {}", cluster.platform, cluster.namespace);
    let stalled =
        format!("no progress for {seconds} s, so no further pod stops{separator}{why}. Run `{status}` for details");
    if is_complete { Ok(()) } else { Err(Error::Stopped(stalled)) }
}

struct Stopper<'s> {
    session: &'s Session<'s>,
    /// False once the API server has forbidden an eviction.
    may_evict: bool,
}

impl Stopper<'_> {
    /// Returns false if the pod's disruption budget holds it back for now.
    fn stop(&mut self, pod: &Value) -> Result<bool> {
        let session @ Session { cluster, console, .. } = self.session;
        let state = format!("Kubernetes replaces {}, and no further pod stops", pod::name(pod));
        let is_stale = session.begin_look();
        match (self.may_evict && pod::is_ready(pod)).then(|| cluster.kubectl.evict(&cluster.namespace, pod)) {
            None => delete(session, pod)?,
            Some(Ok(true)) => {}
            Some(Err(error)) if error.kind == ErrorKind::Forbidden => {
                console.say("not checked: whether a drain stops other pods, because you may not create pods/eviction");
                self.may_evict = false;
                delete(session, pod)?;
            }
            Some(_) if self.is_never_evicted(pod) && !is_stale() => delete(session, pod)?,
            Some(Ok(false)) => return Ok(false),
            Some(Err(error)) => unless_stopped(session, pod, error)?,
        }
        console.say(format!("  stopping {}", pod::name(pod)));
        self.session.if_interrupted(&state, "starts again with the first pod");
        // A pod that was not Ready has not passed the checks, so it waits for its turn.
        if pod::component(pod) == "kafka" && pod::is_ready(pod) && !is_stale() {
            tell_hook(self.session, pod, END_TURNS);
        }
        Ok(true)
    }

    /// True if the budgets of a pod allow no eviction even while all their pods are healthy.
    fn is_never_evicted(&self, pod: &Value) -> bool {
        let cluster = &self.session.cluster;
        let budgets = cluster.list(&Query::new(Some(&cluster.namespace), &["poddisruptionbudget.policy"]));
        budgets.is_ok_and(|budgets| roll::is_never_evicted(pod, &budgets))
    }
}

fn delete(session: &Session, pod: &Value) -> Result<()> {
    let cluster = &session.cluster;
    let result = cluster.kubectl.delete_seen(&cluster.namespace, &[pod], Cascade::Background);
    result.or_else(|error| unless_stopped(session, pod, error))
}

/// Reads a pod back after a call that should have stopped it. If it still runs after an outage, the wait begins its turn again,
/// so that all checks come before the next try.
fn unless_stopped(session: &Session, pod: &Value, error: cluster::Error) -> Result<()> {
    let may_have_stopped = matches!(error.kind, ErrorKind::Unavailable | ErrorKind::NotFound);
    if may_have_stopped && session.writer().undeleted(&[pod])?.is_empty() {
        return Ok(());
    }
    Err(failed_deletion(session, error.into()))
}

/// Shortens the preStop hook of a broker. If this fails, the pod only waits longer. After an outage it must not run, because it
/// could reach the pod's successor, which has the same name.
fn tell_hook(session: &Session, pod: &Value, script: &str) {
    let (container, timeout) = (pod::main(pod)["name"].as_str(), Duration::from_secs(10));
    let (namespace, pod) = (session.cluster.namespace.as_str(), pod::name(pod));
    let _ = session.writer().kubectl.once().exec(&Exec { namespace, pod, container, script, arguments: &[], timeout });
}

/// Writes the files that stopping.sh reads. A changed pod makes its kubelet fetch the ConfigMap at once.
pub fn announce_stop(session: &Session, pods: &[Value]) -> Result<()> {
    let host = session.host;
    let volumes = pods.iter().flat_map(|pod| items(&pod["spec"], "volumes")).filter(|volume| volume["name"] == "live");
    let maps: BTreeSet<&str> = volumes.filter_map(|volume| volume["configMap"]["name"].as_str()).collect();
    let second = host.unix_time() + LEAD_SECONDS;
    let files = json!({ "data": { "stop-at": second.to_string(), "stop-until": (second + STOP_SECONDS).to_string() } });
    let annotation = json!({ "metadata": { "annotations": { "cpgen.dev/stop-at": second.to_string() } } });
    let maps = maps.into_iter().map(|name| (ObjectRef::new("", "ConfigMap", name), &files));
    for (name, patch) in maps.chain(pods.iter().map(|pod| (ObjectRef::of(pod), &annotation))) {
        // Without it, the hooks wait until their time limit.
        mark(session, &name, patch)?;
    }
    host.sleep(NOTICE);
    Ok(())
}

/// Deletes the pods that their StatefulSet does not replace, one at a time, each when all others have been available for
/// `minReadySeconds`. These are the pods that lack a PVC, and with `OnDelete` all old ones.
pub fn replace(waiter: &Waiter, name: &ObjectRef, check: Option<&BeforePod>, may_stop: &mut MayStop) -> Result<()> {
    let session @ Session { cluster, console, .. } = waiter.session;
    let mut stable_since: Option<Duration> = None;
    let mut has_gap = session.begin_look();
    let (mut why, mut headway, mut deleted) = (String::new(), Headway::default(), 0);
    waiter.until(Some(&cluster.query(&["statefulset.apps"])), |turn| {
        let is_stale = session.begin_look();
        let Some(set) = cluster.get(std::slice::from_ref(name))?.pop() else {
            return Ok(Look::Complete);
        };
        let Some(revision) = Workload(&set).update_revision() else {
            return Ok(Look::Waiting { state: "starting".to_owned(), again: PAUSE });
        };
        // The pods of a takeover lack the label of the platform.
        let selector = set["spec"]["selector"]["matchLabels"].as_object().into_iter().flatten();
        let query = selector.fold(Query::new(Some(&cluster.namespace), &["pod"]), |query, (key, value)| {
            query.label(key, value.as_str())
        });
        let pods = cluster.list(&query)?;
        let (old, is_stable) = old_pods(&set, revision, &pods);
        // Nobody knows whether the pods have stayed available during an outage.
        stable_since = (is_stable && !has_gap()).then(|| stable_since.unwrap_or(turn.waited));
        if stable_since.is_none() {
            has_gap = session.begin_look();
        }
        let total = Workload(&set).wanted_replicas();
        let (done, is_complete) = (total.saturating_sub(old.len() as u64), old.is_empty() && is_stable);
        let rollout =
            Rollout { done, total, text: format!("{done} of {total} replaced"), is_complete, has_failed: false };
        if is_stable {
            why.clear();
        } else if turn.explains {
            let advance = headway.of_objects(cluster, &[&set], &pods, turn.waited).pop().flatten();
            why = advance.unwrap_or_else(|| reason(cluster.kubectl, &set, &pods, &waiter.warnings()));
        }
        let settled = Workload(&set).min_ready_time();
        // No watch reports on a StatefulSet of another program.
        let longest = if label(&set, PLATFORM_LABEL).is_some() && !is_stable { FOLLOW } else { AGAIN };
        let mut again = stable_since.map_or(longest, |since| (since + settled).saturating_sub(turn.waited));
        let next = old.first().filter(|_| again.is_zero());
        if let Some(next) = next.filter(|next| matches!(check, Some(BeforePod::Ensemble)) && Pod(next).reports_ready())
        {
            match observe::ensemble_obstacle(cluster.kubectl, &cluster.namespace, next, &pods_of(&set, &pods)) {
                Fact::Known(obstacle) => why = obstacle.unwrap_or_default(),
                Fact::Unknown(reason) => {
                    return Err(Error::Stopped(format!(
                        "{} stays, because the quorum of ZooKeeper is unknown: {reason}; get that right, and {}",
                        pod::name(next),
                        session.options.repeat()
                    )));
                }
            }
        }
        console.show(&short(name), &rollout, &why);
        if let Some(next) = next.filter(|_| why.is_empty()) {
            may_stop(next)?;
            if is_stale() {
                console.show(&short(name), &rollout, LOOKS_AGAIN);
                return Ok(Look::Waiting { state: format!("{done} {deleted} {}", headway.steps), again: AGAIN });
            }
            delete(session, next)?;
            (stable_since, again, deleted) = (None, longest, deleted + 1);
            if matches!(check, Some(BeforePod::Job(_))) && pod::component(next) == "kafka" && !is_stale() {
                tell_hook(session, next, END_WAIT);
            }
        } else if next.is_some() {
            again = AGAIN;
        }
        Ok(if is_complete {
            Look::Complete
        } else {
            Look::Waiting { state: format!("{done} {deleted} {}", headway.steps), again }
        })
    })
}

/// Returns the pods to replace in their order, and whether the first may go now: all others are up.
fn old_pods<'v>(set: &Value, revision: &str, pods: &'v [Value]) -> (Vec<&'v Value>, bool) {
    let own = pods_of(set, pods);
    let is_manual = Workload(set).updates_on_delete();
    let is_old =
        |pod: &&Value| lacks_claim(set, pod) || is_manual && label(pod, "controller-revision-hash") != Some(revision);
    let mut old: Vec<&Value> = own.iter().copied().filter(is_old).collect();
    // One that is down goes first. The controller makes new pods only in the order of their ordinals.
    old.sort_by_key(|pod| (Pod(pod).reports_ready(), text(pod, "/metadata/name").len(), text(pod, "/metadata/name")));
    let is_next = |pod: &Value| old.first().is_some_and(|next| std::ptr::eq(*next, pod));
    let is_stable = own.len() as u64 >= Workload(set).wanted_replicas()
        && own.iter().all(|pod| !is_deleted(pod) && (Pod(pod).reports_ready() || is_next(pod)));
    (old, is_stable)
}
