//! The kinds of problems and warnings, and their order. docs/reference/status.md describes each.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    // Would each pod come back?
    PvcDeleting,
    PvcLost,
    BeingDeleted,
    WorkloadMissing,
    MissingSecret,
    MissingConfigmap,
    MissingServiceAccount,
    Quota,
    DrainBlocked,
    DrainWaits,
    DrainUnguarded,
    // Can a client get through?
    ServiceMissing,
    ServiceBroken,
    ServiceChanged,
    ScaledToZero,
    AdvertisedAddress,
    NetworkPolicy,
    Dns,
    ListenerClosed,
    ListenerSilent,
    PeerUnreachable,
    CertificateNames,
    CertificateRefused,
    CertificateUntrusted,
    CertificateExpired,
    CertificateExpires,
    // Pods and their disks.
    DiskFull,
    DiskFailed,
    DiskPermission,
    OpenFiles,
    ResizeUnfinished,
    ClusterId,
    Unschedulable,
    MissingStorageClass,
    MissingPriorityClass,
    MissingClass,
    Image,
    Configuration,
    CannotStart,
    OutOfMemory,
    Crash,
    Finalizer,
    LogRecovery,
    NoAnswer,
    MissingPods,
    #[default]
    NotReady,
    Stopping,
    Waiting,
    Restarted,
    // The quorum and the partitions.
    QuorumLost,
    ControllerBehind,
    BrokerState,
    BrokerFenced,
    NoRack,
    SharedRack,
    OfflinePartitions,
    UnderMinIsr,
    UnderReplicated,
    HangingTransaction,
    CompactionStopped,
    // Is Kafka as the values say?
    DeclaredMissing,
    StateMissing,
    StateExpires,
    DeclaredDiffers,
    DenyAcl,
    ClientQuota,
    BrokerSetting,
    TopicSetting,
    OpenTransaction,
    Throttle,
    // What do applications get?
    LoginFailed,
    ConnectionClosed,
    AccessDenied,
    ClientError,
    ClientThrottled,
    SlowWrites,
    // Work.
    GroupStuck,
    GroupRebalancing,
    JobFailed,
    JobStuck,
    JobRetries,
    JobSidecar,
    RunnerFailed,
    SyncWaits,
    ConnectorFailed,
    QueryFailed,
    MirrorUnreachable,
    MirrorStalled,
    MirrorBehind,
    UnfinishedPlan,
    HeldRoll,
    CheckFailed,
}

/// A problem can cause those of a later layer, and not the other way round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layer {
    /// The objects around the pods.
    Objects,
    /// Brokers, controllers and ZooKeeper servers with a known fault.
    Nodes,
    Quorum,
    /// Those that start or stop, which may be for lack of a quorum.
    UnreadyNodes,
    Partitions,
    /// Topics, users and settings.
    Content,
    /// What the brokers answer.
    Applications,
    /// The other pods, and their work.
    #[default]
    Clients,
    Waiting,
}

impl Layer {
    pub fn is_outside_pods(self) -> bool {
        matches!(self, Layer::Objects | Layer::Content)
    }
}
