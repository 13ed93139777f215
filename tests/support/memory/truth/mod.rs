//! Kafka and ZooKeeper as they really are. cpgen gets only their raw [`answers`], and the [`judge`] uses none of its code.
//!
//! In each step:
//!
//! 1. The voters that work elect a leader if they are a majority. With ZooKeeper, a broker then becomes the controller.
//! 2. If there is a controller, new brokers register and catch up, and it corrects leaders and ISRs. Otherwise all of that stands still.
//! 3. The kubelets report the result ([`pods`]).

mod answers;
mod disks;
mod finalizers;
mod judge;
mod pods;

use serde::Deserialize;

pub use judge::Harm;

#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq)]
#[serde(rename_all = "kebab-case")]
pub enum Condition {
    #[default]
    Healthy,
    Pending,
    Crashing,
    Frozen,
    /// Its Kubernetes node is gone.
    Lost,
    /// It has started well, and no longer reaches the quorum.
    CutOff,
    /// A broker cannot fetch, or a separate controller is far behind.
    Lagging,
    Recovering,
    /// It has never reached the quorum, so its start does not end.
    Starting,
    Missing,
    /// It serves, and neither Jolokia nor the exporter answers.
    Mute,
}
use Condition::*;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Server {
    /// Empty for a broker outside the platform.
    pub pod: String,
    pub id: u64,
    pub is_broker: bool,
    pub is_voter: bool,
    pub condition: Condition,
    /// The condition of its last pod, from its stop until the next pod is created.
    earlier_condition: Option<Condition>,
    /// True if its last pod was healthy and had a controller when it stopped.
    has_worked: bool,
    /// The steps with a controller until a new broker is in its ISRs. It registers in the first.
    steps_to_join: u32,
    /// True if it lacks committed metadata.
    lacks_metadata: bool,
    /// What a broker has last heard from a controller.
    view: Vec<Partition>,
    /// A leader or controller that is cut off goes on claiming its role.
    claims_lead: bool,
    /// True if it was healthy, and has got its condition from a new pod template.
    is_broken_by_change: bool,
    /// True if it has its condition from one of its PVCs.
    has_bad_disk: bool,
}

/// Brokers are indexes of servers.
#[derive(Clone, Debug, PartialEq)]
pub struct Partition {
    pub topic: &'static str,
    pub number: usize,
    pub replicas: Vec<usize>,
    /// They have all committed records, also while there is no leader.
    pub in_sync: Vec<usize>,
    pub leader: Option<usize>,
    pub min_isr: usize,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Truth {
    pub servers: Vec<Server>,
    pub partitions: Vec<Partition>,
    pub has_zookeeper: bool,
    pub is_ephemeral: bool,
    /// True if each Kafka node that has fallen behind is not Ready, which is the most that `closeBudget` could do.
    pub closes_budget: bool,
    /// The leader of the quorum, or the last one.
    pub last_leader: usize,
    /// With ZooKeeper, the broker that is the controller, or was last.
    pub last_controller: usize,
    /// True six seconds after the faults: no broker is fenced, no old leader has resigned, and a lost pod is still Ready.
    pub is_early: bool,
    /// False if a new pod is healthy, whatever the old one had.
    pub do_faults_last: bool,
    /// True if the memory limits leave no room for Kafka's tools.
    pub lacks_memory: bool,
    pub tool_starts: usize,
    /// The pods that have been stopped, in order, and what that has caused.
    pub stopped: Vec<String>,
    pub harms: Vec<(String, Harm)>,
    /// The pods that have been deleted with a grace period of their own, and its seconds.
    pub graces: Vec<(String, u64)>,
    /// The PVCs that have been deleted under a pod with a finalizer.
    pub erased: Vec<String>,
    /// The faults that happen when the next pod with a finalizer stops.
    pub faults_at_stop: Vec<(usize, Condition)>,
    /// A voter that lacks the last record, which no vote shows.
    pub trailing_voter: Option<u64>,
    /// What each disk holds beside its replicas.
    pub used_bytes: u64,
    /// The disk and the bytes of each replica of these topics. Others have 1 MiB on `disk0`.
    pub placements: Vec<(&'static str, &'static str, u64)>,
    /// A server crashes on a PVC with fewer bytes, which it fills.
    pub needed_bytes: u64,
    /// When a PVC has been erased, an application creates this topic, with one replica on each broker.
    pub topic_after_erasure: Option<&'static str>,
    /// The level of `kraft.version`.
    pub kraft_version: u8,
}

const STEPS_TO_JOIN: u32 = 4;

impl Server {
    pub fn outside(id: u64, condition: Condition) -> Server {
        Server { id, is_broker: true, condition, ..Server::default() }
    }

    /// True if it is in touch with the other voters. The controller of a combined node runs during log recovery.
    fn votes(&self) -> bool {
        self.is_voter && matches!(self.condition, Healthy | Mute | Lagging | Recovering)
    }

    fn keeps_up(&self) -> bool {
        self.votes() && (self.is_broker || self.condition != Lagging)
    }

    fn serves_clients(&self) -> bool {
        self.is_broker
            && self.steps_to_join < STEPS_TO_JOIN
            && matches!(self.condition, Healthy | Mute | Lagging | CutOff)
    }

    fn is_unfenced(&self) -> bool {
        self.serves_clients() && self.condition != CutOff
    }

    fn replicates(&self) -> bool {
        self.is_unfenced() && self.condition != Lagging && self.steps_to_join == 0
    }
}

impl Truth {
    pub fn find(&self, pod: &str) -> Option<usize> {
        self.servers.iter().position(|server| server.pod == pod)
    }

    pub fn add_partition(&mut self, topic: &'static str, replicas: &[usize], min_isr: usize) {
        let number = self.partitions.iter().filter(|partition| partition.topic == topic).count();
        let (leader, replicas, in_sync) = (Some(replicas[0]), replicas.to_vec(), replicas.to_vec());
        self.partitions.push(Partition { topic, number, replicas, in_sync, leader, min_isr });
    }

    /// Chooses the leader of a healthy quorum, and with ZooKeeper the controller.
    pub fn appoint(&mut self, leader: usize, controller: Option<usize>) {
        self.servers.iter_mut().for_each(|server| server.claims_lead = false);
        (self.last_leader, self.last_controller) = (leader, controller.unwrap_or_default());
        self.step();
    }

    fn count(&self, is_counted: impl Fn(&Server) -> bool) -> usize {
        self.servers.iter().filter(|server| is_counted(server)).count()
    }

    fn majority(&self) -> usize {
        self.count(|server| server.is_voter) / 2 + 1
    }

    pub fn has_leader(&self) -> bool {
        self.count(Server::votes) >= self.majority()
    }

    /// True if a change of the metadata can be committed.
    fn has_quorum(&self) -> bool {
        self.count(Server::keeps_up) >= self.majority()
    }

    fn has_controller(&self) -> bool {
        self.has_quorum() && (!self.has_zookeeper || self.count(Server::is_unfenced) > 0)
    }

    fn step(&mut self) {
        self.elect();
        if !self.has_quorum() || self.is_early {
            return;
        }
        for server in &mut self.servers {
            server.lacks_metadata = !server.keeps_up();
            if matches!(server.condition, Healthy | Mute | Lagging) {
                server.steps_to_join = server.steps_to_join.saturating_sub(1);
            }
        }
        if self.has_zookeeper {
            let Some(successor) = self.servers.iter().position(Server::is_unfenced) else { return };
            if !self.servers[self.last_controller].is_unfenced() {
                self.last_controller = successor;
            }
            self.servers[self.last_controller].claims_lead = true;
        }
        self.correct_partitions();
    }

    fn elect(&mut self) {
        let has_leader = self.has_leader();
        if has_leader && !self.servers[self.last_leader].keeps_up() {
            let best = self.servers.iter().position(Server::keeps_up);
            self.last_leader = best.or(self.servers.iter().position(Server::votes)).unwrap();
            // Nobody is ahead of a leader.
            if !self.servers[self.last_leader].keeps_up() {
                self.servers[self.last_leader].condition = Healthy;
            }
        }
        for (index, server) in self.servers.iter_mut().enumerate().filter(|(_, server)| server.is_voter) {
            let is_unaware = self.is_early && server.claims_lead && !(has_leader && server.votes());
            server.claims_lead = has_leader && index == self.last_leader || is_unaware;
        }
    }

    fn correct_partitions(&mut self) {
        let servers = &mut self.servers;
        for partition in &mut self.partitions {
            let candidates = partition.in_sync.iter().copied().filter(|replica| servers[*replica].is_unfenced());
            let rank = |replica: &usize| (partition.leader != Some(*replica), !servers[*replica].replicates());
            partition.leader = candidates.min_by_key(rank);
            if let Some(leader) = partition.leader {
                let is_in_sync = |replica: &usize| *replica == leader || servers[*replica].replicates();
                partition.in_sync = partition.replicas.iter().copied().filter(is_in_sync).collect();
            }
        }
        servers
            .iter_mut()
            .filter(|server| server.is_unfenced())
            .for_each(|server| server.view.clone_from(&self.partitions));
    }

    /// Ends the process of a server. With `erases`, its disk goes too.
    fn end_process(&mut self, index: usize, erases: bool) {
        let server = &mut self.servers[index];
        (server.steps_to_join, server.claims_lead) = (STEPS_TO_JOIN, false);
        server.lacks_metadata |= erases;
        for partition in self.partitions.iter_mut().filter(|partition| erases && partition.in_sync != [index]) {
            partition.in_sync.retain(|replica| *replica != index);
        }
    }
}
