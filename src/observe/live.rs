//! Typed views of live pods, workloads, Jobs and PVCs. Each field is spelled once, with the default that Kubernetes gives it.
//!
//! The views borrow the JSON, because diffs, reports and deletions need the whole object. k8s-openapi's types would pin one version
//! of Kubernetes, and drop the fields of newer ones.

use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::Value;

use crate::manifest::json::text;
pub(crate) use crate::manifest::json::uid;

/// An entry of `status.conditions`.
#[derive(Clone, Copy)]
pub struct Condition<'v> {
    kind: &'v str,
    status: &'v str,
    reason: &'v str,
    pub message: &'v str,
    pub last_transition: &'v str,
}

pub fn conditions(object: &Value) -> impl Iterator<Item = Condition<'_>> {
    items(&object["status"], "conditions").map(|entry| {
        let [kind, status, reason, message, last_transition] =
            ["type", "status", "reason", "message", "lastTransitionTime"]
                .map(|key| entry[key].as_str().unwrap_or_default());
        Condition { kind, status, reason, message, last_transition }
    })
}

fn true_condition<'v>(object: &'v Value, kind: &str) -> Option<Condition<'v>> {
    conditions(object).find(|condition| condition.kind == kind && condition.status == "True")
}

fn count(object: &Value, field: &str) -> u64 {
    object["status"][field].as_u64().unwrap_or(0)
}

#[derive(Clone, Copy)]
pub struct Pod<'v>(pub &'v Value);

#[derive(Clone, Copy, PartialEq)]
pub enum Phase {
    Pending,
    Running,
    Succeeded,
    Failed,
    Unknown,
}

impl<'v> Pod<'v> {
    pub fn phase(self) -> Phase {
        match text(self.0, "/status/phase") {
            "Pending" => Phase::Pending,
            "Running" => Phase::Running,
            "Succeeded" => Phase::Succeeded,
            "Failed" => Phase::Failed,
            _ => Phase::Unknown,
        }
    }

    /// Also true for a pod that is being deleted, until its probe fails.
    pub fn reports_ready(self) -> bool {
        true_condition(self.0, "Ready").is_some()
    }

    pub fn readiness(self) -> Option<Condition<'v>> {
        conditions(self.0).find(|condition| condition.kind == "Ready")
    }

    /// Returns why the scheduler finds no node.
    pub fn scheduling_failure(self) -> Option<&'v str> {
        let is_failure = |condition: &Condition| condition.kind == "PodScheduled" && condition.status == "False";
        conditions(self.0).find(is_failure).map(|condition| condition.message)
    }

    /// Returns why the kubelet has evicted it.
    pub fn eviction_message(self) -> Option<&'v str> {
        (text(self.0, "/status/reason") == "Evicted").then(|| text(self.0, "/status/message"))
    }

    /// Empty until it has one.
    pub fn ip(self) -> &'v str {
        text(self.0, "/status/podIP")
    }

    pub fn node(self) -> Option<&'v str> {
        self.0["spec"]["nodeName"].as_str()
    }

    pub fn containers(self) -> impl Iterator<Item = Container<'v>> {
        items(&self.0["status"], "containerStatuses").map(Container)
    }

    /// True if it is deleted, and either has no Kubernetes node, or its kubelet has reported its end. The garbage collector also calls
    /// a pod failed, although its processes may run on.
    pub fn has_stopped(self) -> bool {
        let is_given_up = conditions(self.0).any(|condition| condition.reason == "DeletionByPodGC");
        let has_ended = matches!(self.phase(), Phase::Succeeded | Phase::Failed) && !is_given_up;
        super::pod::is_stopping(self.0)
            && !self.containers().any(Container::is_running)
            && (has_ended || self.node().is_none())
    }

    pub fn main_container(self) -> Option<Container<'v>> {
        self.containers().find(|container| super::pod::main(self.0)["name"] == container.name())
    }

    /// The init containers come first.
    pub fn all_containers(self) -> impl Iterator<Item = Container<'v>> {
        items(&self.0["status"], "initContainerStatuses").map(Container).chain(self.containers())
    }
}

/// The status of a container.
#[derive(Clone, Copy)]
pub struct Container<'v>(&'v Value);

/// Why a container does not run yet.
#[derive(Clone, Copy)]
pub struct Waiting<'v> {
    pub reason: &'v str,
    pub message: Option<&'v str>,
}

/// How a container has ended.
#[derive(Clone, Copy)]
pub struct Exit<'v> {
    pub code: i64,
    pub reason: &'v str,
    pub message: Option<&'v str>,
    pub started_at: &'v str,
    pub finished_at: &'v str,
}

impl<'v> Exit<'v> {
    fn read(state: &'v Value) -> Option<Exit<'v>> {
        let end = state.get("terminated").filter(|end| end.is_object())?;
        Some(Exit {
            code: end["exitCode"].as_i64().unwrap_or(0),
            reason: text(end, "/reason"),
            message: end["message"].as_str(),
            started_at: text(end, "/startedAt"),
            finished_at: text(end, "/finishedAt"),
        })
    }

    /// True after a SIGTERM or SIGKILL from the kubelet or from a person.
    pub fn is_by_signal(self) -> bool {
        [137, 143].contains(&self.code) && !self.is_out_of_memory()
    }

    pub fn is_out_of_memory(self) -> bool {
        self.reason == "OOMKilled"
    }
}

impl<'v> Container<'v> {
    pub fn name(self) -> &'v str {
        text(self.0, "/name")
    }

    pub fn is_ready(self) -> bool {
        self.0["ready"] == true
    }

    pub fn is_running(self) -> bool {
        self.0["state"]["running"].is_object()
    }

    pub fn has_passed_startup_probe(self) -> bool {
        self.0["started"] == true
    }

    /// Empty unless it runs.
    pub fn started_at(self) -> &'v str {
        text(self.0, "/state/running/startedAt")
    }

    pub fn restarts(self) -> u64 {
        self.0["restartCount"].as_u64().unwrap_or(0)
    }

    pub fn waiting(self) -> Option<Waiting<'v>> {
        let waiting = &self.0["state"]["waiting"];
        waiting.is_object().then(|| Waiting { reason: text(waiting, "/reason"), message: waiting["message"].as_str() })
    }

    pub fn exit(self) -> Option<Exit<'v>> {
        Exit::read(&self.0["state"])
    }

    /// Returns the end of the run before the last restart.
    pub fn previous_exit(self) -> Option<Exit<'v>> {
        Exit::read(&self.0["lastState"])
    }
}

/// A StatefulSet or a Deployment.
#[derive(Clone, Copy)]
pub struct Workload<'v>(pub &'v Value);

impl<'v> Workload<'v> {
    pub fn wanted_replicas(self) -> u64 {
        self.0["spec"]["replicas"].as_u64().unwrap_or(1)
    }

    pub fn existing_replicas(self) -> u64 {
        count(self.0, "replicas")
    }

    pub fn ready_replicas(self) -> u64 {
        count(self.0, "readyReplicas")
    }

    pub fn available_replicas(self) -> u64 {
        count(self.0, "availableReplicas")
    }

    pub fn updated_replicas(self) -> u64 {
        count(self.0, "updatedReplicas")
    }

    /// True if the status is that of the current spec.
    pub fn is_observed(self) -> bool {
        self.0["status"]["observedGeneration"].as_u64() >= self.0["metadata"]["generation"].as_u64()
    }

    /// Returns the revision of the current spec, once the controller has seen that.
    pub fn update_revision(self) -> Option<&'v str> {
        if self.is_observed() { self.0["status"]["updateRevision"].as_str() } else { None }
    }

    pub fn updates_on_delete(self) -> bool {
        text(self.0, "/spec/updateStrategy/type") == "OnDelete"
    }

    /// Returns the number of pods that the update strategy leaves to the user.
    pub fn held_back_replicas(self) -> u64 {
        let partition = self.0["spec"]["updateStrategy"]["rollingUpdate"]["partition"].as_u64();
        if self.updates_on_delete() { self.wanted_replicas() } else { partition.unwrap_or(0) }
    }

    /// Returns why its pods are not created.
    pub fn replica_failure(self) -> Option<&'v str> {
        true_condition(self.0, "ReplicaFailure").map(|condition| condition.message)
    }
}

#[derive(Clone, Copy)]
pub struct Job<'v>(pub &'v Value);

impl<'v> Job<'v> {
    /// The annotation of a Job that cpgen has suspended after its work, because a sidecar kept it running.
    pub const SUCCEEDED: &'static str = "cpgen.dev/succeeded";

    pub fn is_complete(self) -> bool {
        true_condition(self.0, "Complete").is_some()
            || self.is_suspended() && self.0["metadata"]["annotations"][Job::SUCCEEDED] == "true"
    }

    /// True if its pod starts, or if one of the pod's containers has ended.
    pub fn has_unready_pod(self) -> bool {
        count(self.0, "active") > 0 && self.0["status"]["ready"] == 0
    }

    /// True if a pod has done its work. It is complete only when its other pods are gone too, and a pod on a lost node stays.
    pub fn has_succeeded(self) -> bool {
        let completions = self.0["spec"]["completions"].as_u64().unwrap_or(1);
        self.is_complete() || count(self.0, "succeeded") >= completions.max(1)
    }

    /// Returns why Kubernetes has given up on it.
    pub fn failure(self) -> Option<&'v str> {
        true_condition(self.0, "Failed").map(|condition| condition.message)
    }

    pub fn has_failed(self) -> bool {
        self.failure().is_some()
    }

    pub fn has_ended(self) -> bool {
        self.is_complete() || self.has_failed()
    }

    /// True if Kubernetes has ended it after its `activeDeadlineSeconds`.
    pub fn has_passed_deadline(self) -> bool {
        self.has_failed() && conditions(self.0).any(|condition| condition.reason == "DeadlineExceeded")
    }

    pub fn failed_pods(self) -> u64 {
        count(self.0, "failed")
    }

    pub fn is_suspended(self) -> bool {
        self.0["spec"]["suspend"] == true
    }
}

#[derive(Clone, Copy)]
pub struct Pvc<'v>(pub &'v Value);

impl<'v> Pvc<'v> {
    pub fn storage_class(self) -> Option<&'v str> {
        self.0["spec"]["storageClassName"].as_str()
    }

    pub fn attributes_class(self) -> Option<&'v str> {
        self.0["spec"]["volumeAttributesClassName"].as_str()
    }

    /// Returns `Pending`, `InProgress` or `Infeasible` while the volume lacks its VolumeAttributesClass.
    pub fn modification(self) -> Option<&'v str> {
        let (status, wanted) = (&self.0["status"], self.attributes_class()?);
        let attempt =
            Some(&status["modifyVolumeStatus"]).filter(|attempt| attempt["targetVolumeAttributesClassName"] == wanted);
        (status["currentVolumeAttributesClassName"] != wanted)
            .then(|| attempt.map_or("Pending", |attempt| text(attempt, "/status")))
    }

    pub fn requested_size(self) -> &'v str {
        text(self.0, "/spec/resources/requests/storage")
    }

    /// True if a provisioner was asked for its volume.
    pub fn is_provisioned(self) -> bool {
        self.0["metadata"]["annotations"]["volume.kubernetes.io/storage-provisioner"].is_string()
    }

    /// Empty until it is bound.
    pub fn capacity(self) -> &'v str {
        text(self.0, "/status/capacity/storage")
    }

    /// True if it has never had a volume, and asks for no existing data.
    pub fn is_blank(self) -> bool {
        let names_data =
            ["volumeName", "dataSource", "dataSourceRef"].iter().any(|field| !self.0["spec"][field].is_null());
        text(self.0, "/status/phase") == "Pending" && !names_data
    }

    /// True if its PersistentVolume is gone.
    pub fn is_lost(self) -> bool {
        text(self.0, "/status/phase") == "Lost"
    }

    /// True if it is bound, and smaller than requested.
    pub fn is_resizing(self) -> bool {
        !self.capacity().is_empty() && Quantity::parse(self.capacity()) < Quantity::parse(self.requested_size())
    }

    /// True if the driver has refused the requested size for good. The status may still be about an earlier request.
    pub fn is_resize_infeasible(self) -> bool {
        let status = text(self.0, "/status/allocatedResourceStatuses/storage");
        let tried = Quantity::parse(text(self.0, "/status/allocatedResources/storage"));
        // Before Kubernetes 1.31, the word is `Failed`.
        (status.ends_with("Infeasible") || status.ends_with("Failed"))
            && tried.is_none_or(|tried| Some(tried) == Quantity::parse(self.requested_size()))
    }

    /// Returns why the last try to grow it has failed.
    pub fn resize_error(self) -> Option<&'v str> {
        let error = true_condition(self.0, "ControllerResizeError").or(true_condition(self.0, "NodeResizeError"));
        error.map(|error| error.message).or(self.is_resize_infeasible().then_some("the driver refuses this size"))
    }

    /// True if the volume has grown, and the kubelet still has to grow the file system.
    pub fn awaits_file_system_resize(self) -> bool {
        true_condition(self.0, "FileSystemResizePending").is_some()
    }
}
