//! What the servers answer to cpgen's scripts. `apply::failures::recorded` compares it with real servers.

use serde_json::{Value, json};

use super::Condition::*;
use super::{Partition, Server, Truth};

/// The exit code and the output of a task.
pub type Reply = (&'static str, String);

const LEADER_OFFSET: usize = 9000;
/// Kafka prints this after a clean stop too.
const METADATA_LOADED: &str = "INFO [LogLoader partition=__cluster_metadata-0, dir=/var/lib/kafka/disk0/logs] \
                               Recovering unflushed segment 0. 0 recovered for __cluster_metadata-0.\n";
const RECOVERY: &str = "INFO Recovering 3 logs from /var/lib/kafka/disk0/logs since no clean shutdown file was found\n\
                        INFO [LogLoader partition=orders-0, dir=/var/lib/kafka/disk0/logs] \
                        Recovering unflushed segment 0. 0 recovered for orders-0.\n";
const NO_KUBELET: &str = "error dialing backend: no route to host";

/// Returns the same MBeans as the JMX exporter serves them.
fn exported(beans: &Value) -> String {
    let line = |(bean, attributes): (&String, &Value)| {
        let (domain, keys) = bean.split_once(':').unwrap();
        let key = |name: &str| {
            keys.split(',').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('=')).unwrap_or_default()
        };
        let (value, raft) = (&attributes["Value"], "kafka_server_raft_metrics");
        match key("name") {
            "" => format!(
                "{raft}_current_state{{state={}}} 1\n{raft}_current_leader {}\n",
                attributes["current-state"], attributes["current-leader"]
            ),
            "AtMinIsr" => String::new(),
            "LogEndOffset" => format!("{raft}_log_end_offset {value}\n"),
            name => {
                let series = format!("{domain}_{}_{name}", key("type")).replace('.', "_").to_lowercase();
                format!("{series}{{topic={:?},partition={:?}}} {value}\n", key("topic"), key("partition"))
            }
        }
    };
    format!("HTTP/1.1 200 OK\r\n\r\n{}", String::from_iter(beans.as_object().unwrap().iter().map(line)))
}

impl Truth {
    /// Returns what a script prints in a pod.
    pub fn exec(&mut self, pod: usize, arguments: &[&str]) -> Result<String, &'static str> {
        match (self.servers[pod].condition, arguments) {
            (Lost, _) => Err(NO_KUBELET),
            (Pending | Crashing | Missing, _) => Err("container not found"),
            (_, ["kafka-topics", ..]) => {
                self.tool_starts += 1;
                // The tool asks any broker, so every other time it meets one that is cut off.
                let stale = self.servers.iter().position(|server| server.is_broker && server.condition == CutOff);
                self.topics(stale.filter(|_| self.tool_starts % 2 == 1).unwrap_or(pod))
            }
            (_, ["du", .., path]) => Ok(self.du(pod, path)),
            (_, ["kafka-features", ..]) => Ok(format!(
                "Feature: kraft.version\tSupportedMinVersion: 0\tSupportedMaxVersion: 1\tFinalizedVersionLevel: {}\tEpoch: 9\n",
                self.kraft_version
            )),
            (_, ["kafka-leader-election", ..] | [_, "/tmp/stop" | "/tmp/turn"]) => Ok(String::new()),
            (_, tasks) => Ok(tasks.iter().map(|task| self.task(&self.servers[pod], task)).collect()),
        }
    }

    pub fn log(&self, server: &Server) -> Result<String, &'static str> {
        let metadata = if self.has_zookeeper { "" } else { METADATA_LOADED };
        match server.condition {
            Lost => Err(NO_KUBELET),
            Recovering => Ok(format!("{metadata}{RECOVERY}")),
            _ if server.serves_clients() => Ok(format!("{metadata}INFO Loaded 3 logs in 12ms\n")),
            _ => Ok(metadata.to_owned()),
        }
    }

    fn task(&self, asking: &Server, task: &str) -> String {
        let words = Vec::from_iter(task.split(' '));
        let server = |pod: &str| &self.servers[self.find(pod).unwrap()];
        let (code, output) = match words[..] {
            ["jolokia" | "zookeeper", pod, ..] => self.reply(server(pod)),
            // Only brokers and voters have metrics here.
            ["exporter", pod, ..] if self.find(pod).is_none() => ("1", String::new()),
            ["exporter", pod, ..] => match self.reply(server(pod)) {
                ("0", _) => ("0", exported(&self.beans(server(pod)))),
                silence => silence,
            },
            ["dial", pod, _, _, _, ref ports @ ..] => {
                ("0", ports.iter().map(|port| self.knock(asking, server(pod), port)).collect())
            }
            ["voters", ..] if !self.has_zookeeper => ("0", self.count(|server| server.is_voter).to_string()),
            ["ensemble", ..] if self.has_zookeeper => ("0", self.count(|server| server.is_voter).to_string()),
            ["disk", ..] => ("0", "1 9".to_owned()),
            _ => ("0", String::new()),
        };
        [words[0], words[1], code, &output, ""].join("\0")
    }

    /// `port` is `NUMBER:LISTENER`. ZooKeeper gets only a connection, and no request.
    pub fn knock(&self, from: &Server, to: &Server, port: &str) -> String {
        let (number, listener) = port.split_once(':').unwrap();
        let is_of_quorum = ["-", "controller", "quorum"].contains(&listener);
        let is_cut = from != to && [from, to].iter().any(|server| matches!(server.condition, CutOff | Starting));
        let result = match to.condition {
            Lost => "124 connection ",
            _ if listener == "-" && !matches!(from.condition, CutOff | Starting) => "0 connection connected",
            _ if is_of_quorum && is_cut => "124 connection ",
            Frozen => "124 answer",
            _ if is_of_quorum || to.serves_clients() => "0 answer",
            _ => "1 connection Connection refused",
        };
        format!("needed {number}\n{number} {result}\n")
    }

    /// Returns the answer of Jolokia, or that to `srvr`.
    pub fn reply(&self, server: &Server) -> Reply {
        match server.condition {
            Lost if !self.is_early => ("1", "bash: connect: No route to host".to_owned()),
            Frozen | Lost | Mute => ("124", String::new()),
            _ if self.has_zookeeper && server.is_voter => ("0", self.srvr(server)),
            _ => ("0", json!({ "value": self.beans(server) }).to_string()),
        }
    }

    pub(super) fn is_in_ensemble(&self, server: &Server) -> bool {
        server.votes() && (self.has_leader() || self.is_early)
    }

    fn srvr(&self, server: &Server) -> String {
        let mode = match server.claims_lead {
            _ if !self.is_in_ensemble(server) => {
                return "This ZooKeeper instance is not currently serving requests".to_owned();
            }
            true if self.majority() == 1 => "standalone",
            true => "leader",
            false => "follower",
        };
        let zxid = 0x1_0000_0050 - u64::from(self.trailing_voter == Some(server.id));
        format!("Zxid: {zxid:#x}\nMode: {mode}\nNode count: 40")
    }

    fn beans(&self, server: &Server) -> Value {
        let mut values = Vec::new();
        if server.is_broker {
            values.extend(self.broker_values(server));
        }
        if server.is_voter || self.has_zookeeper && server.serves_clients() {
            values.extend(self.controller_values(server));
        }
        let mut beans: Value =
            values.into_iter().map(|(bean, value)| (format!("kafka.{bean}"), json!({ "Value": value }))).collect();
        if server.is_voter {
            self.add_raft(server, &mut beans);
        }
        beans
    }

    fn broker_values(&self, server: &Server) -> Vec<(String, usize)> {
        let index = self.find(&server.pod).unwrap();
        let (state, view) = match server.condition {
            _ if server.serves_clients() => (3, &server.view[..]),
            Recovering if self.has_zookeeper => (2, &[][..]),
            _ => (1, &[][..]),
        };
        let held = view.iter().filter(|partition| partition.replicas.contains(&index));
        let led = held.clone().filter(|partition| partition.leader == Some(index));
        let mut values = vec![("server:name=BrokerState,type=KafkaServer".to_owned(), state)];
        for Partition { topic, number, in_sync, leader, min_isr, .. } in held.clone() {
            let is_at_min_isr = *leader == Some(index) && in_sync.len() == *min_isr;
            values.push((
                format!("log:name=Size,partition={number},topic={topic},type=Log"),
                self.placement(topic).1 as usize,
            ));
            values.push((
                format!("cluster:name=AtMinIsr,partition={number},topic={topic},type=Partition"),
                is_at_min_isr.into(),
            ));
        }
        let counts = [
            ("PartitionCount", held.count()),
            ("LeaderCount", led.clone().count()),
            ("UnderReplicatedPartitions", led.clone().filter(|one| one.in_sync.len() < one.replicas.len()).count()),
            ("UnderMinIsrPartitionCount", led.filter(|one| one.in_sync.len() < one.min_isr).count()),
            ("ReassigningPartitions", 0),
        ];
        values.extend(counts.map(|(name, count)| (format!("server:name={name},type=ReplicaManager"), count)));
        values
    }

    fn controller_values(&self, server: &Server) -> [(String, usize); 4] {
        let is_informed = self.has_controller() && !self.is_early && server.condition != CutOff;
        let active_brokers = self.count(|other| if is_informed { other.is_unfenced() } else { other.is_broker });
        let offline = self.partitions.iter().filter(|partition| is_informed && partition.leader.is_none());
        let counts = [
            ("ActiveControllerCount", server.claims_lead.into()),
            ("ActiveBrokerCount", active_brokers),
            ("GlobalPartitionCount", self.partitions.len()),
            ("OfflinePartitionsCount", offline.count()),
        ];
        counts.map(|(name, count)| (format!("controller:name={name},type=KafkaController"), count))
    }

    /// A voter that hears nothing goes on naming its last leader, and calls itself a follower between its tries to be elected.
    fn add_raft(&self, server: &Server, beans: &mut Value) {
        let last_leader = &self.servers[self.last_leader];
        let (state, leader) = match server.condition {
            _ if server.claims_lead => ("leader", json!(server.id)),
            _ if last_leader == server => ("prospective", json!(-1)),
            _ => ("follower", json!(last_leader.id)),
        };
        let age_seconds = match server.condition {
            _ if server.keeps_up() && self.has_leader() => 0,
            Starting => 100,
            Lagging if !server.is_broker => 100,
            _ if self.is_early => 6,
            _ => 100,
        };
        let offset = if server.claims_lead { LEADER_OFFSET } else { LEADER_OFFSET - 2 * age_seconds };
        let offset = offset - usize::from(self.trailing_voter == Some(server.id));
        let is_stuck = server.claims_lead && !(server.votes() && self.has_quorum());
        let applied = if server.condition == Starting { -1 } else { offset as i64 - 1 };
        let committed = if is_stuck { applied - 12 } else { applied };
        let age_seconds = if server.claims_lead { 0 } else { age_seconds };
        beans["kafka.controller:name=LastAppliedRecordOffset,type=KafkaController"] = json!({ "Value": applied });
        beans["kafka.controller:name=LastCommittedRecordOffset,type=KafkaController"] = json!({ "Value": committed });
        beans["kafka.server:type=raft-metrics"] = json!({ "current-state": state, "current-leader": leader });
        beans["kafka.log:name=LogEndOffset,partition=0,topic=__cluster_metadata,type=Log"] = json!({ "Value": offset });
        beans["kafka.controller:name=LastAppliedRecordLagMs,type=KafkaController"] =
            json!({ "Value": age_seconds * 1000 + 300 });
    }

    /// Returns the output of `kafka-topics --describe` if it asks this broker. Without a quorum, the real tool hangs or
    /// gives this outdated answer, which is the worse.
    pub fn topics(&self, broker: usize) -> Result<String, &'static str> {
        if self.lacks_memory {
            return Err("its memory limit leaves only 90 MiB for kafka-topics");
        }
        let ids = |brokers: &[usize]| {
            Vec::from_iter(brokers.iter().map(|index| self.servers[*index].id.to_string())).join(",")
        };
        let lines = |Partition { topic, number, replicas, in_sync, leader, min_isr }: &Partition| {
            let heading = format!("Topic: {topic}\tPartitionCount: 3\tConfigs: min.insync.replicas={min_isr}\n");
            format!(
                "{}\tTopic: {topic}\tPartition: {number}\tLeader: {}\tReplicas: {}\tIsr: {}\tElr: \n",
                if *number == 0 { &heading } else { "" },
                leader.map_or("none".to_owned(), |leader| ids(&[leader])),
                ids(replicas),
                ids(in_sync)
            )
        };
        Ok(self.servers[broker].view.iter().map(lines).collect())
    }
}
