//! The pods, partitions and quorums of a platform at one moment. A node is named by its index in [`Platform::nodes`].

use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub struct Platform {
    pub nodes: Vec<Node>,
    pub partitions: Partitions,
    /// The number of under-replicated partitions that the answering brokers lead.
    pub under_replicated: u64,
    /// True if each node that could be the controller denies it, or is down. False proves nothing: ask `Platform::controller`.
    pub lacks_controller: bool,
}

/// A pod of a workload, or the place of one that is missing.
#[derive(Clone, Debug, Default)]
pub struct Node {
    pub name: String,
    /// Empty if the pod is missing.
    pub uid: String,
    /// Empty for a voter that the nodes count on, and for which no workload would make a pod.
    pub workload: String,
    /// The revision of its pod template, and the one that its successor would get.
    pub revision: String,
    pub next_revision: String,
    pub is_broker: bool,
    pub uses_zookeeper: bool,
    pub quorum: Option<Quorum>,
    /// True if it is said to lead its quorum, or to be the controller of brokers with ZooKeeper. That can be outdated.
    pub is_leader: bool,
    /// True for an active controller whose quorum has just committed a record.
    pub commits: bool,
    /// The end offset of its metadata log, or its zxid.
    pub log_end: Option<u64>,
    pub process: Process,
    /// It matters only while the process is silent.
    pub pulse: Pulse,
    /// True for a broker that is no voter, has dialled the voters, and has reached none.
    pub is_cut_off: bool,
    /// What the readiness probe says. A pod that is stopping can still be Ready.
    pub is_ready: bool,
    /// True if its server has started, and may fail that probe only in order to close the disruption budget.
    pub may_close_budget: bool,
    /// True if it has been Ready for `minReadySeconds`.
    pub is_settled: bool,
    pub is_stopping: bool,
    pub recovers_logs: bool,
    /// Why it is unknown whether it recovers its logs.
    pub unknown_recovery: Option<String>,
    /// The number of replicas that a move gives it, and that are not in sync yet.
    pub adding_replicas: usize,
    /// True if it has written to a disk that goes with the pod.
    pub has_ephemeral_data: bool,
    /// True if the disks with its part of the quorum are PVCs.
    pub has_durable_metadata: bool,
    /// Why it would come back with less, whatever Kafka's state is.
    pub hazards: Vec<Hazard>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Quorum {
    ZooKeeper,
    Kraft,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub enum Process {
    /// The pod is missing or Pending, or its server has crashed or not started yet.
    #[default]
    Down,
    Answers {
        serves_partitions: bool,
        vote: Vote,
    },
    Silent {
        reason: String,
        /// True if the question has been sent, and the answer has not come.
        has_timed_out: bool,
        /// True if the other nodes confirm that this broker leads nothing and is in no ISR.
        is_fenced: bool,
    },
    /// The Role, a policy or the values rule the question out, for this reason. Only its probe speaks for it.
    Unasked(String),
}

/// What else is known of a node that gives no metrics.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Pulse {
    /// Commands run in its pod, and it does not answer there either.
    #[default]
    Flat,
    /// One of its Kafka ports answers requests.
    Beats,
    /// It is not Ready, and no command runs in its pod. Its kubelet would not stop it either.
    Lost,
    Unmeasured,
}

/// What an answering node does in its quorum.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Vote {
    /// It is no member, or its controller has not started.
    None,
    /// It leads, or has all that the leader has.
    CaughtUp,
    Behind,
    /// It follows a dynamic quorum that does not count it.
    Observer,
    Leaderless,
}

#[derive(Clone, Debug)]
pub enum Partitions {
    Listed(Vec<Partition>),
    /// All ISRs are complete, but the brokers do not name all their partitions.
    AllInSync,
    /// A broker is [`Process::Unasked`].
    Unasked,
    Unknown(String),
}

#[derive(Clone, Debug)]
pub struct Partition {
    /// `TOPIC-NUMBER`.
    pub name: String,
    /// A broker that has no pod has an index beyond the nodes.
    pub replicas: Vec<usize>,
    /// Empty if it has no leader.
    pub in_sync: Vec<usize>,
    pub min_in_sync: usize,
}

/// A loss that the stop of a pod would cause.
#[derive(Clone, Debug, PartialEq)]
pub struct Hazard {
    pub danger: Danger,
    /// Acceptance keys are made from this sentence, so it is a stored format.
    pub text: String,
    pub advice: String,
    /// What goes with an ephemeral disk.
    pub loss: Option<Loss>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Loss {
    /// Partitions of these topics, each topic with its replication factor.
    Topics {
        pod: String,
        topics: BTreeMap<String, usize>,
    },
    /// Unknown partitions of a platform with so many brokers.
    AnyPartition {
        brokers: usize,
    },
    Metadata(Quorum),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Danger {
    TerminatingPvc,
    MissingPvc,
    OnlyCopy,
    /// Nobody says whether Kafka still has the topic with a component's state.
    UncheckedCopy,
    Quota,
    Certificate,
}

impl Danger {
    /// True if it would keep the next pod from serving. A change of the manifests can repair that.
    pub fn is_at_start(self) -> bool {
        matches!(self, Danger::Quota | Danger::Certificate)
    }
}

impl Partition {
    pub(super) fn topic(&self) -> &str {
        self.name.rsplit_once('-').map_or(&self.name, |(topic, _)| topic)
    }

    /// True if it has no more replicas than it needs, so that every restart interrupts it.
    pub fn has_no_spare(&self) -> bool {
        self.replicas.len() <= self.min_in_sync.max(1)
    }
}

impl Node {
    pub(crate) fn may_recover_logs(&self) -> bool {
        self.recovers_logs || self.unknown_recovery.is_some()
    }

    /// False for Connect and the other clients of Kafka.
    pub fn has_role(&self) -> bool {
        self.is_broker || self.quorum.is_some()
    }

    pub fn is_up(&self) -> bool {
        self.is_ready && !self.is_stopping
    }

    pub fn serves_partitions(&self) -> bool {
        matches!(self.process, Process::Answers { serves_partitions: true, .. })
    }

    pub fn is_unasked(&self) -> bool {
        matches!(self.process, Process::Unasked(_))
    }

    pub fn has_timed_out(&self) -> bool {
        matches!(self.process, Process::Silent { has_timed_out: true, .. })
    }

    /// Returns where a broker keeps its metadata.
    pub(crate) fn metadata(&self) -> Quorum {
        if self.uses_zookeeper { Quorum::ZooKeeper } else { Quorum::Kraft }
    }

    pub(super) fn why_unasked(&self) -> Option<&str> {
        if let Process::Unasked(reason) = &self.process { Some(reason) } else { None }
    }

    pub(crate) fn vote(&self) -> Option<Vote> {
        if let Process::Answers { vote, .. } = self.process { Some(vote) } else { None }
    }

    /// Returns why it has not answered.
    pub(super) fn silence(&self) -> Option<String> {
        let Process::Silent { reason, .. } = &self.process else { return None };
        Some(format!("the state of {} is unknown: {reason}", self.name))
    }

    /// True if it may lead a partition, or be in an ISR.
    pub(super) fn may_serve_partitions(&self) -> bool {
        match self.process {
            Process::Down => false,
            Process::Answers { serves_partitions, .. } => serves_partitions,
            Process::Silent { is_fenced, .. } => self.is_broker && !is_fenced,
            Process::Unasked(_) => self.is_broker,
        }
    }
}

impl Platform {
    pub fn find(&self, name: &str) -> Option<usize> {
        self.nodes.iter().position(|node| node.name == name)
    }

    /// Returns the partitions, or none if they are not listed.
    pub fn listed(&self) -> &[Partition] {
        if let Partitions::Listed(partitions) = &self.partitions { partitions } else { &[] }
    }

    /// Returns why a broker or voter cannot be asked.
    pub fn unasked(&self) -> Option<&str> {
        self.nodes.iter().filter(|node| node.has_role()).find_map(Node::why_unasked)
    }

    pub(crate) fn members(&self, quorum: Quorum) -> impl Iterator<Item = &Node> + Clone {
        self.nodes.iter().filter(move |node| node.quorum == Some(quorum))
    }

    /// True if nobody would miss a node. Silence alone does not prove that: the other nodes must confirm it.
    pub fn serves_nothing(&self, node: &Node) -> bool {
        match (&node.process, node.quorum) {
            (Process::Down, _) => true,
            (Process::Unasked(_), _) => !node.is_ready && !node.may_close_budget,
            (Process::Answers { serves_partitions, vote }, _) => {
                !serves_partitions && matches!(vote, Vote::None | Vote::Leaderless)
            }
            (Process::Silent { is_fenced, .. }, None) => *is_fenced,
            (Process::Silent { has_timed_out, .. }, Some(quorum)) => {
                *has_timed_out && node.pulse == Pulse::Flat && self.is_leaderless_by_all_answers(quorum)
            }
        }
    }

    /// True if a node does not answer, and Kafka does not rely on it for any partition. It would not react to SIGTERM either.
    pub fn hangs(&self, node: &Node) -> bool {
        let is_confirmed = self.serves_nothing(node) || node.pulse == Pulse::Flat && !node.may_serve_partitions();
        node.has_timed_out() && node.pulse != Pulse::Beats && is_confirmed
    }

    /// Counts the in-sync replicas that go on serving without `pods`. Kafka takes some seconds to drop a dead broker from an ISR.
    pub(super) fn remaining(&self, partition: &Partition, pods: &[usize]) -> usize {
        // Only the ISR speaks for a broker outside the platform.
        let serves =
            |replica: usize| self.nodes.get(replica).is_none_or(|node| node.serves_partitions() && !node.is_stopping);
        partition.in_sync.iter().filter(|replica| !pods.contains(replica) && serves(**replica)).count()
    }
}
