//! What runs in a cluster, and whether it is healthy.
//!
//! `read` fills an [`Observation`] through kubectl and changes nothing. All other modules are pure: [`diagnose`] turns an
//! observation into [`Health`], with the cause of each problem. A fact that could not be read is unknown, with a reason.

mod advice;
pub(crate) mod autoscaling;
pub(crate) mod backlog;
mod cause;
mod certificate;
mod declarations;
mod dial;
mod events;
mod fact;
pub(crate) mod health;
pub(crate) mod history;
pub(crate) mod limits;
mod listener;
pub mod live;
pub(crate) mod log;
mod metrics;
pub(crate) mod owner;
pub(crate) mod pod;
mod probes;
mod read;
pub(crate) mod record;
mod recovery;
pub(crate) mod resize;
pub(crate) mod revision;
pub(crate) mod roll;
pub(crate) mod rollout;
pub(crate) mod sidecar;
pub(crate) mod source;
mod traffic;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::manifest::is_workload;
use certificate::Certificate;
use dial::Dials;
pub(crate) use fact::{Fact, Reason};
pub(crate) use health::{Health, HealthState, diagnose};
use listener::{Advertised, Templates};
use log::Log;
use metrics::Metrics;
use read::surroundings::Surroundings;
pub(crate) use read::surroundings::{LIMIT_RANGE, QUOTA};
use read::tools::Assignment;
pub(crate) use read::tools::{DiskUsage, disk_usage, displaced_leaders, elect_leaders, has_dynamic_quorum};
pub(crate) use read::watcher::topic_configs;
pub(crate) use read::{
    BrokerProtocol, Depth, MetadataLevel, Scope, Sight, broker_protocols, drift, metadata_level, pods, read, read_all,
    reason, warnings,
};

/// One platform at one moment.
#[derive(Clone, Debug, Default)]
pub(crate) struct Observation {
    pub platform: String,
    pub namespace: String,
    /// When it was made, in seconds since 1970.
    pub time: i64,
    /// StatefulSets, Deployments and Jobs, with their managers and owners.
    pub objects: Vec<Value>,
    pub pods: Vec<Value>,
    pub claims: Vec<Value>,
    /// The kinds that could not be listed, each with the reason.
    pub unread: BTreeMap<String, Reason>,
    /// The ConfigMap of `cpgen apply`.
    pub record: Fact<Option<Value>>,
    /// The Lease of `cpgen apply`.
    pub lock: Fact<Option<Value>>,
    /// The latest revision of `cpgen apply`. It is read from [`Depth::Clients`] on.
    pub last_run: Option<history::Revision>,
    /// They are read only if a client has trouble.
    pub declarations: declarations::Declarations,
    pub evidence: Evidence,
    /// What the running processes report, by pod.
    pub readings: BTreeMap<String, Fact<Metrics>>,
    /// What only a pod itself can see, for the few pods that were entered.
    pub interiors: BTreeMap<String, Fact<Interior>>,
    /// The throttles and cordons: values by broker id and property. The empty id stands for all brokers.
    pub settings: Fact<BTreeMap<(String, String), String>>,
    /// The number of controllers that Kafka's nodes are configured with.
    pub voters: Option<usize>,
    /// The same for ZooKeeper's servers.
    pub ensemble: Option<usize>,
    /// The pods that have answered neither another pod nor themselves.
    pub frozen: BTreeSet<String>,
    /// `None` below [`Depth::Clients`].
    pub surroundings: Option<Surroundings>,
    /// What brokers advertise, by the name of their StatefulSet.
    pub templates: BTreeMap<String, Templates>,
    pub dials: Dials,
    /// The flags with which Kafka's tools log in from the container of a broker.
    pub tool_login: Option<String>,
    /// The replica lists and ISRs. They are read only while some replica is out of sync.
    pub assignments: Fact<Vec<Assignment>>,
}

/// What explains a problem. It is read only if there is one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Evidence {
    /// The warnings of the namespace.
    pub events: Vec<Value>,
    /// The end of the log that explains a pod best, by pod.
    pub logs: BTreeMap<String, Fact<Log>>,
    /// The current logs of starting brokers, where `logs` has another or none. Only the roller reads them.
    pub start_logs: BTreeMap<String, Fact<Log>>,
    /// What the logs of a few brokers say about clients in the last minute.
    pub client_events: Vec<log::clients::ClientEvent>,
    /// Why one of those logs could not be read.
    pub unread_client_log: Option<Reason>,
    /// Why a stopping pod waits, by pod.
    pub holds: BTreeMap<String, String>,
    /// The seconds until its hook gives up, by pod.
    pub hook_seconds: BTreeMap<String, u64>,
    /// What keeps the process of a silent pod from running, by pod.
    pub stalls: BTreeMap<String, Stall>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Stall {
    Stopped,
    /// It has reached its CPU limit in most periods.
    Throttled,
}

impl Evidence {
    fn log(&self, pod: &Value) -> Option<&Log> {
        self.logs.get(pod::name(pod))?.known()
    }
}

/// The files of one pod.
#[derive(Clone, Debug, Default)]
pub(crate) struct Interior {
    /// Used and available bytes, by volume.
    pub disks: BTreeMap<String, (u64, u64)>,
    /// When each mounted certificate expires, in seconds since 1970, by `SECRET/KEY`.
    pub certificates: BTreeMap<String, Fact<i64>>,
    /// The certificates of each chain and of each list of CAs, by `SECRET/KEY`.
    pub contents: BTreeMap<String, Vec<Certificate>>,
    /// Why the pod has not loaded a renewed certificate, by the prefix of its properties.
    pub refusals: BTreeMap<String, String>,
    /// `None` for other pods than Kafka's nodes.
    pub open_files: Option<OpenFiles>,
}

/// The file descriptors of a server.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OpenFiles {
    pub count: u64,
    pub limit: u64,
}

impl OpenFiles {
    pub fn are_exhausted(self) -> bool {
        self.count >= self.limit - self.limit / 100 * (100 - limits::OPEN_FILES_PERCENT)
    }
}

impl Observation {
    /// True if a pod is Ready, and not frozen.
    fn is_up(&self, pod: &Value) -> bool {
        pod::is_ready(pod) && !self.frozen.contains(pod::name(pod))
    }

    /// True if others may expect an answer from a pod. A broker serves before it is Ready, and while its probe fails or its hook waits.
    fn serves(&self, pod: &Value) -> bool {
        let state = self.reading(pod).and_then(|reading| reading.count(health::kafka::STATE));
        let is_held = self.evidence.holds.get(pod::name(pod)).is_some_and(|reason| !reason.trim().is_empty());
        self.is_up(pod) || (!pod::is_stopping(pod) || is_held) && state == Some(health::kafka::RUNNING)
    }

    /// True if a pod has been asked for its metrics, and the time has run out.
    fn is_late(&self, pod: &Value) -> bool {
        self.readings.get(pod::name(pod)).and_then(Fact::why) == Some(&Reason::Late)
    }

    fn is_throttled(&self, pod: &Value) -> bool {
        self.evidence.stalls.get(pod::name(pod)) == Some(&Stall::Throttled)
    }

    fn cause(&self, pod: &Value) -> cause::Cause {
        cause::explain_pod(pod, &self.evidence, self.time)
    }

    fn templates(&self, broker: &Value) -> Option<&Templates> {
        self.templates.get(pod::stem(broker))
    }

    fn advertised(&self, broker: &Value) -> Vec<Advertised> {
        self.templates(broker).map(|templates| templates.of(broker)).unwrap_or_default()
    }

    fn stored_record(&self) -> Option<&Value> {
        self.record.known()?.as_ref()
    }

    /// True if a pod stops, or has started or failed so recently that the metrics and the watcher may still show that.
    fn has_just_changed(&self, pod: &Value) -> bool {
        let is_recent = |time| self.time - time <= traffic::WINDOW_SECONDS + 15;
        pod::is_stopping(pod) || pod::readiness_changed(pod).is_some_and(is_recent)
    }

    fn stage(&self) -> Option<&str> {
        record::stage(self.stored_record()?)
    }

    fn lock_holder(&self) -> Option<&str> {
        self.lock.known()?.as_ref().filter(|lease| !record::is_expired(lease, self.time)).map(record::holder)
    }

    fn reading(&self, pod: &Value) -> Option<&Metrics> {
        self.readings.get(pod::name(pod))?.known()
    }

    fn workloads(&self) -> impl Iterator<Item = &Value> {
        self.objects.iter().filter(|object| is_workload(object))
    }

    /// Returns the pods that are meant to keep running: not those of Jobs, and not those that a Deployment has replaced.
    pub fn servers(&self) -> impl Iterator<Item = &Value> {
        self.pods.iter().filter(|pod| pod::is_server(pod))
    }
}
