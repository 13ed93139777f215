//! Brokers and partitions: replication, load, moves, throttles and cordons.

use std::collections::BTreeMap;

use kube_verdict::source::counted;
use serde::Serialize;
use serde_json::Value;

use super::quorum::{has_pods, silence};
use super::{Findings, Kind, Layer, Problem, Remedy, replicas};
use crate::observe::read::POD;
use crate::observe::{Fact, Observation, pod, roll};
use crate::roller::Platform;

pub(crate) const LOG_SIZE: &str = "kafka_log_log_size";
pub(super) const OFFLINE_DISKS: &str = "kafka_log_logmanager_offlinelogdirectorycount";
pub(crate) const STATE: &str = "kafka_server_kafkaserver_brokerstate";
/// Values of [`STATE`].
pub(crate) const RECOVERY: u64 = 2;
pub(crate) const RUNNING: u64 = 3;
pub(crate) const LEADERS: &str = "kafka_server_replicamanager_leadercount";
pub(crate) const UNDER_REPLICATED: &str = "kafka_server_replicamanager_underreplicatedpartitions";
const LATE_TRANSACTIONS: &str = "kafka_server_replicamanager_partitionswithlatetransactionscount";
const UNCLEANABLE: &str = "kafka_log_logcleanermanager_uncleanable_partitions_count";
const DEAD_CLEANERS: &str = "kafka_log_logcleaner_deadthreadcount";
const CORDON: &str = "cordoned.log.dirs";

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Kafka {
    pub brokers: Vec<Broker>,
    pub partitions: Fact<u64>,
    pub offline: Fact<u64>,
    pub under_replicated: Fact<u64>,
    pub under_min_isr: Fact<u64>,
    /// Partitions whose replicas move to other brokers.
    pub moving: Fact<u64>,
    pub throttles: Fact<Vec<Setting>>,
    pub cordons: Fact<Vec<Setting>>,
    /// The age of the last two.
    pub settings_age_seconds: u64,
}

#[derive(Debug, Serialize)]
pub struct Broker {
    pub id: Option<u64>,
    pub pod: String,
    #[serde(rename = "down")]
    pub is_down: bool,
    pub load: Fact<Load>,
}

#[derive(Debug, Serialize)]
pub struct Load {
    pub bytes: u64,
    pub leaders: u64,
}

/// A dynamic property of a broker.
#[derive(Debug, Serialize)]
pub struct Setting {
    /// `None` means all brokers.
    pub broker: Option<u64>,
    pub property: String,
    pub value: String,
}

/// Returns `None` if the platform has no brokers of its own.
pub fn of(observation: &Observation, platform: &Platform, findings: &mut Findings) -> Option<Kafka> {
    if !has_pods(observation, |pod| pod::component(pod) == "kafka") {
        return None;
    }
    let is_broker = |pod: &&Value| {
        pod::component(pod) == "kafka"
            && platform.find(pod::name(pod)).is_some_and(|node| platform.nodes[node].is_broker)
    };
    let pods: Vec<&Value> = observation.servers().filter(is_broker).collect();
    let brokers: Vec<Broker> = pods.iter().map(|pod| broker(observation, pod, findings)).collect();
    let down = pods.iter().filter(|pod| !observation.serves(pod)).count();
    let unread = observation.unread.get(POD).cloned();
    if pods.is_empty() && unread.is_none() {
        let problem = Problem::new(Kind::MissingPods, "kafka", "no broker has a pod");
        findings.of(Layer::Nodes).problem(problem.runbook("KafkaPodsMissing").remedy(observation, Remedy::Reapply));
        findings.of(Layer::Partitions);
    }

    let leader = platform.active_controller().leader();
    let of_leader = |name: &str| roll::controller_count(observation, platform, name);
    let mut of_controller = |name: &str| match (of_leader(name), leader) {
        (Some(count), _) => Fact::Known(count),
        (None, Some(_)) => findings.needed("partitions", Fact::failed("the controller does not report them")),
        (None, None) => Fact::failed("no controller is known to lead"),
    };
    let (partitions, offline) = (of_controller("globalpartitioncount"), of_controller("offlinepartitionscount"));
    let mut of_brokers = |name: &str| {
        let count = |pod: &Value| observation.reading(pod)?.count(&format!("kafka_server_replicamanager_{name}"));
        let counts: Vec<u64> = pods.iter().filter_map(|pod| count(pod)).collect();
        let silent: Vec<&&Value> = pods.iter().filter(|pod| observation.is_up(pod) && count(pod).is_none()).collect();
        silent.iter().for_each(|pod| findings.gap(pod::name(pod), &silence(observation, pod::name(pod))));
        // What some brokers count is a problem, whatever the others would add.
        match (counts.iter().fold(0, |sum: u64, count| sum.saturating_add(*count)), silent.first()) {
            (0, Some(pod)) => Fact::Unknown(silence(observation, pod::name(pod))),
            _ if counts.is_empty() => unread.clone().map_or(Fact::failed("no broker runs"), Fact::Unknown),
            (sum, _) => Fact::Known(sum),
        }
    };
    let [under_replicated, under_min_isr, moving] =
        ["underreplicatedpartitions", "underminisrpartitioncount", "reassigningpartitions"].map(&mut of_brokers);

    for (count, kind, text, alert) in [
        (&offline, Kind::OfflinePartitions, "offline, so nobody can read or write there", "KafkaPartitionsOffline"),
        (
            &under_min_isr,
            Kind::UnderMinIsr,
            "under min ISR, so writes with acks=all fail",
            "KafkaBelowMinInsyncReplicas",
        ),
        (&under_replicated, Kind::UnderReplicated, "under-replicated", "KafkaReplicasBehind"),
    ] {
        if let Fact::Known(count @ 1..) = count {
            let problem = Problem::new(kind, &counted(*count, "partition"), text).runbook(alert);
            findings.problem(replicas::explained(observation, problem));
        }
    }
    for pod in &pods {
        let late = observation.reading(pod).and_then(|reading| reading.count(LATE_TRANSACTIONS));
        if let Some(late @ 1..) = late {
            findings.problem(hanging_transactions(observation, pod, late));
        }
        note_compaction(observation, pod, findings);
    }
    let ready = (pods.len() - down) as u64;
    let is_counted = brokers.iter().all(|broker| broker.load.known().is_some());
    match (of_leader("activebrokercount"), of_leader("fencedbrokercount")) {
        (Some(active), _) if active < ready && is_counted => {
            let problem = Problem::new(
                Kind::BrokerFenced,
                "brokers",
                format!("{ready} run, but the controller hears from {active}"),
            );
            findings.problem(problem.runbook("KafkaBrokerFenced"));
        }
        (_, Some(fenced)) if fenced > down as u64 => {
            let warning = Problem::new(
                Kind::BrokerFenced,
                &counted(fenced, "broker"),
                "registered, but the controller gets no heartbeats",
            );
            findings.warning(warning.runbook("KafkaBrokerFenced"));
        }
        _ => {}
    }

    let settings = match pods.iter().any(|pod| pod::is_ready(pod)) {
        true => findings.needed("throttles and cordons", observation.settings.clone()),
        false => observation.settings.clone(),
    };
    let [throttles, cordons] = [false, true].map(|is_cordon| settings.map(|all| listed_settings(all, is_cordon)));
    let settings_age_seconds = super::declared::source_of_settings(observation).age_seconds.unwrap_or(0);
    Some(Kafka {
        brokers,
        partitions,
        offline,
        under_replicated,
        under_min_isr,
        moving,
        throttles,
        cordons,
        settings_age_seconds,
    })
}

fn hanging_transactions(observation: &Observation, broker: &Value, partitions: u64) -> Problem {
    let arguments = format!("find-hanging --broker-id {}", pod::node_id(broker).unwrap_or_default());
    Problem::new(
        Kind::HangingTransaction,
        pod::name(broker),
        format!("a transaction hangs in {}", counted(partitions, "partition")),
    )
    .cause("it is older than `transaction.max.timeout.ms`, so nothing ends it, and `read_committed` consumers wait")
    .fix("Abort it with `kafka-transactions abort`. Its records are then lost to those consumers.")
    .next(super::declared::tool(observation, "kafka-transactions", &arguments))
}

fn note_compaction(observation: &Observation, broker: &Value, findings: &mut Findings) {
    let count = |series| observation.reading(broker)?.count(series);
    let cause = match (count(DEAD_CLEANERS), count(UNCLEANABLE)) {
        (Some(threads @ 1..), _) => format!("its log cleaner has lost {}", counted(threads, "thread")),
        (_, Some(partitions @ 1..)) => format!("its log cleaner has given up on {}", counted(partitions, "partition")),
        _ => return,
    };
    let warning =
        Problem::new(Kind::CompactionStopped, pod::name(broker), "no longer compacts all topics, so they grow");
    findings.warning(warning.cause(&cause).runbook("KafkaCompactionStopped"));
}

fn broker(observation: &Observation, pod: &Value, findings: &mut Findings) -> Broker {
    let (name, reading) = (pod::name(pod), observation.reading(pod));
    let count = |series| reading?.count(series);
    if let Some(state) = count(STATE).filter(|state| *state != RUNNING && pod::is_ready(pod)) {
        let problem = Problem::new(Kind::BrokerState, name, "Ready, but does not serve clients");
        let logs = super::workloads::logs(observation, pod, pod::component(pod), false);
        findings.problem(problem.cause(&format!("its state is {state}, not 3 (running)")).next(logs));
    }
    let load = match (reading, count(LEADERS)) {
        (Some(reading), Some(leaders)) => {
            let partitions = reading.samples(LOG_SIZE).iter().filter(|log| log.label("topic") != "__cluster_metadata");
            Fact::Known(Load { bytes: partitions.map(|log| log.value).sum::<f64>() as u64, leaders })
        }
        _ if pod::is_ready(pod) => Fact::Unknown(silence(observation, pod::name(pod))),
        _ => Fact::failed("it is down"),
    };
    Broker { id: pod::node_id(pod), pod: name.to_owned(), is_down: load.known().is_none() && !pod::is_ready(pod), load }
}

fn listed_settings(all: &BTreeMap<(String, String), String>, is_cordon: bool) -> Vec<Setting> {
    let wanted = all.iter().filter(|((_, property), _)| (property == CORDON) == is_cordon);
    let mut settings: Vec<Setting> = wanted
        .map(|((broker, property), value)| Setting {
            broker: broker.parse().ok(),
            property: property.clone(),
            value: value.clone(),
        })
        .collect();
    settings.sort_by_key(|setting| setting.broker);
    settings
}
