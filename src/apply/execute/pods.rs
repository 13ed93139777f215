//! Stops pods: those that the roller has chosen, and all nodes at an uninstall.
//!
//! The first pod of a batch is evicted. That spends its disruption budget, so a drain beside the roll has to wait. The others are
//! deleted if still no other pod has changed. Then their preStop hooks are ended, which would wait for each other.

use std::collections::BTreeSet;
use std::time::Duration;

use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::{failed_deletion, mark};
use crate::apply::Result;
use crate::apply::decide::rolling::{Targets, lacks_claim};
use crate::apply::look::Connection;
use crate::apply::look::inventory::label;
use crate::apply::session::Session;
use crate::cluster::{self, Cascade, ErrorKind, Exec, Kubectl, ObjectRef, Patch, Query, at_once};
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::live::uid;
use crate::observe::roll::hold::Hold;
use crate::observe::{Sight, pod, roll};

/// Creates the file `$2` for the preStop hook of the pod with the UID `$1`. The pod's successor has the same name, and must not get it.
const TELL_HOOK: &str = "for _ in {1..8}; do \
                         [[ -e /tmp/hold || $(</proc/self/mountinfo) == *\"$1\"* ]] && : >\"$2\" && break; sleep 1; done";
/// The hooks of pools need not take turns by the clock while one run stops all pods. They still wait while another node is away.
const END_TURNS: &str = "/tmp/turn";
const END_WAIT: &str = "/tmp/stop";

/// A process that hangs, also in its start, may not react to SIGTERM, and its grace period can be over an hour.
const GRACE_OF_HUNG: Duration = Duration::from_secs(30);

/// The time for the kubelets to fetch a ConfigMap.
const NOTICE: Duration = Duration::from_secs(12);
/// Combined nodes stop after so many seconds. By then the calls of kubectl and the notice are over, and all preStop hooks run.
const LEAD_SECONDS: i64 = 40;
/// If the run is killed before it stops the nodes, their hooks protect them again after so many seconds.
const STOP_SECONDS: i64 = 120;

pub struct Stopper<'s> {
    session: &'s Session<'s>,
    targets: &'s Targets,
    /// Each is false once the API server has forbidden it.
    may_evict: bool,
    may_delete: bool,
    /// The UID of the pod whose eviction was refused last.
    refused_uid: String,
    /// True while the next pod is accepted as `needed-pod`, which the platform's own budget must not undo.
    pub overrules_budget: bool,
}

#[derive(Default)]
pub struct Stops {
    pub stopped: Vec<usize>,
    /// Why the other nodes have not stopped.
    pub obstacle: String,
}

/// The result of a try to stop one pod.
enum Try {
    Stopped,
    /// The roll has to look again, for this reason.
    Later(String),
}

/// Lists the pods of a workload. Those of a takeover lack the label of the platform.
pub fn pods_by_selector(cluster: &Connection, workload: &Value) -> Result<Vec<Value>> {
    let selector = workload["spec"]["selector"]["matchLabels"].as_object().into_iter().flatten();
    let all = Query::new(Some(&cluster.namespace), &["pod"]);
    cluster.list(&selector.fold(all, |query, (key, value)| query.label(key, value.as_str())))
}

impl<'s> Stopper<'s> {
    pub fn new(session: &'s Session, targets: &'s Targets) -> Stopper<'s> {
        Stopper {
            session,
            targets,
            may_evict: true,
            may_delete: true,
            refused_uid: String::new(),
            overrules_budget: false,
        }
    }

    pub fn may_delete(&self) -> bool {
        self.may_delete
    }

    /// With `needs_hooks`, the hooks still decide when the servers stop. `is_stale` says whether `sight` has been delayed.
    pub fn stop(
        &mut self,
        nodes: &[usize],
        sight: &Sight,
        needs_hooks: bool,
        is_stale: &dyn Fn() -> bool,
    ) -> Result<Stops> {
        let (mut outcome, mut hooks) = (Stops::default(), Vec::new());
        for &node in nodes {
            let (Some(pod), Some(set)) = (sight.pod(node), sight.workload(node)) else { continue };
            let is_first = outcome.stopped.is_empty();
            let is_by_partition = self.targets.stops_by_partition(set, self.may_delete) && !lacks_claim(set, pod);
            let result = match self.change(sight, &outcome.stopped, is_stale) {
                Ok(Some(change)) => Ok(Try::Later(change)),
                Ok(None) if is_by_partition => self.lower_partition(set, pod),
                Ok(None) => self.remove(node, pod, sight, is_first),
                Err(error) => Err(error),
            };
            match result {
                Ok(Try::Stopped) => outcome.stopped.push(node),
                Ok(Try::Later(reason)) => {
                    outcome.obstacle = reason;
                    break;
                }
                Err(error) if is_first => return Err(error),
                // The roll must learn of the pods that have stopped. It meets a lasting error again.
                Err(_) => break,
            }
            self.announce(pod);
            if sight.platform.nodes[node].has_role() && pod::is_running(pod) && label(pod, PLATFORM_LABEL).is_some() {
                // Kubernetes decides when it deletes a pod at the partition.
                hooks.push((pod, if needs_hooks || is_by_partition { END_TURNS } else { END_WAIT }));
            }
        }
        if !hooks.is_empty() && self.change(sight, &outcome.stopped, is_stale).is_ok_and(|change| change.is_none()) {
            let (kubectl, namespace) = (self.session.writer().kubectl.once(), &self.session.cluster.namespace);
            at_once(&hooks, |(pod, file)| tell_hook(kubectl, namespace, pod, file));
        }
        Ok(outcome)
    }

    fn announce(&self, pod: &Value) {
        self.session.console.say(format!("  stopping {}", pod::name(pod)));
        if let Targets::Pods(_) = self.targets {
            let state = format!("Kubernetes replaces {}, and no further pod stops", pod::name(pod));
            self.session.if_interrupted(&state, "starts again with the first pod");
        }
    }

    /// Returns how a look is out of date, apart from the nodes that this run has `stopped` since.
    fn change(&self, sight: &Sight, stopped: &[usize], is_stale: &dyn Fn() -> bool) -> Result<Option<String>> {
        let cluster = &self.session.cluster;
        let counts = |node: &usize| sight.platform.nodes[*node].has_role() && !stopped.contains(node);
        let seen = Vec::from_iter((0..sight.platform.nodes.len()).filter(counts).filter_map(|node| sight.pod(node)));
        let unlabelled = seen.iter().filter(|pod| label(pod, PLATFORM_LABEL).is_none()).map(|pod| ObjectRef::of(pod));
        let live = [cluster.list(&cluster.query(&["pod"]))?, cluster.get(&Vec::from_iter(unlabelled))?].concat();
        if is_stale() {
            return Ok(Some("the API server was away or slow during the checks, so they are repeated".to_owned()));
        }
        let ready = BTreeSet::from_iter(live.iter().filter(|pod| pod::is_ready(pod)).map(uid));
        let changed = seen.iter().find(|pod| pod::is_ready(pod) != ready.contains(uid(pod)));
        Ok(changed.map(|pod| format!("{} has changed during the checks, so they are repeated", pod::name(pod))))
    }

    fn lower_partition(&self, set: &Value, pod: &Value) -> Result<Try> {
        let cluster = &self.session.cluster;
        let patch = Hold::Partition(pod::ordinal(pod).unwrap_or(0)).patch(set);
        cluster.kubectl.patch(&cluster.namespace, &ObjectRef::of(set), &Patch::Merge(patch))?;
        Ok(Try::Stopped)
    }

    fn remove(&mut self, node: usize, pod: &Value, sight: &Sight, is_first: bool) -> Result<Try> {
        let Session { cluster, console, .. } = self.session;
        let node = &sight.platform.nodes[node];
        let is_starting = !node.is_ready && node.vote().is_some() && !node.serves_partitions();
        let hangs = is_starting || sight.platform.hangs(node);
        if is_first
            && pod::is_ready(pod)
            && !hangs
            && let Some(result) = self.evict(pod, sight)?
        {
            return Ok(result);
        }
        let result = match hangs {
            true => cluster.kubectl.delete_within(&cluster.namespace, pod, GRACE_OF_HUNG),
            false => cluster.kubectl.delete_seen(&cluster.namespace, &[pod], Cascade::Background),
        };
        let has_other_way = self.may_delete && (matches!(self.targets, Targets::Held(_)) || !is_first);
        match result {
            Err(error) if error.kind == ErrorKind::Forbidden && has_other_way => {
                console.say("not checked: which pod should go first, because you may not delete pods");
                self.may_delete = false;
                Ok(Try::Later(String::new()))
            }
            result => self.read_back(pod, result),
        }
    }

    /// `None` if the pod is to be deleted instead. A budget holds a restart back, unless it is overruled. It never holds an apply back,
    /// as it would not hold Kubernetes' own rolling update: there, a refusal only causes another look, which shows a drain.
    fn evict(&mut self, pod: &Value, sight: &Sight) -> Result<Option<Try>> {
        let Session { cluster, console, .. } = self.session;
        let (name, is_restart) = (pod::name(pod), self.targets.is_restart());
        let budgets = roll::budgets(&sight.observation);
        let budgets = budgets.known().map_or(&[][..], Vec::as_slice);
        if roll::is_never_evicted(pod, budgets) {
            return Ok(None);
        }
        if self.may_evict {
            match cluster.kubectl.evict(&cluster.namespace, pod) {
                Ok(false) => {}
                Err(error) if error.kind == ErrorKind::Forbidden => {
                    console.say(format!(
                        "not checked: whether a drain stops other pods, because the eviction is refused: {error}"
                    ));
                    self.may_evict = false;
                }
                // The pod has several budgets.
                Err(error) if error.kind == ErrorKind::Invalid && !is_restart => {}
                result => return self.read_back(pod, result.map(drop)).map(Some),
            }
        }
        // Without evictions, the status of the budget still counts.
        if !self.may_evict && roll::covering(budgets, pod).all(|budget| budget["status"]["disruptionsAllowed"] != 0) {
            return Ok(None);
        }
        let is_overruled = self.overrules_budget && roll::spent_foreign_budget(&sight.observation, pod).is_none();
        if (!is_restart || is_overruled) && self.refused_uid == uid(pod) {
            return Ok(None);
        }
        uid(pod).clone_into(&mut self.refused_uid);
        Ok(Some(Try::Later(format!("the disruption budget of {name} allows no eviction now, as during a drain"))))
    }

    /// Reads a pod back after a failed call. If it still runs after an outage, the wait begins its turn again, so that all
    /// checks come before the next try.
    fn read_back(&self, pod: &Value, result: cluster::Result<()>) -> Result<Try> {
        let Err(error) = result else { return Ok(Try::Stopped) };
        let may_have_stopped = matches!(error.kind, ErrorKind::Unavailable | ErrorKind::NotFound);
        if may_have_stopped && self.session.writer().undeleted(&[pod])?.is_empty() {
            return Ok(Try::Stopped);
        }
        Err(failed_deletion(self.session, error.into()))
    }
}

/// If this fails, the pod only waits longer.
fn tell_hook(kubectl: &dyn Kubectl, namespace: &str, pod: &Value, file: &str) {
    let (container, arguments, timeout) = (pod::main(pod)["name"].as_str(), &[uid(pod), file], Duration::from_secs(20));
    let _ = kubectl.exec(&Exec { namespace, pod: pod::name(pod), container, script: TELL_HOOK, arguments, timeout });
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
