//! What only tools in the container of a node can do. Each of Kafka's own starts a JVM there.
//!
//! No MBean says *which* replicas are in an ISR. So `kafka-topics` is asked, but only while some replica is out of sync.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::time::Duration;

use serde_json::Value;

use super::survey::compact;
use crate::cluster::{Exec, Kubectl};
use crate::observe::health::kafka::{LEADERS, RUNNING, STATE, UNDER_REPLICATED};
use crate::observe::{Fact, Observation, Sight, pod, roll};
use crate::roller::{Leadership, Node};

/// Longer than tool.sh lets a tool run.
const TIMEOUT: Duration = Duration::from_secs(75);
const MOST_TRIES: usize = 2;

/// One partition, with the ids of its brokers.
#[derive(Clone, Debug)]
pub(crate) struct Assignment {
    pub name: String,
    pub leader: Option<u64>,
    pub replicas: Vec<u64>,
    /// Those of the replicas that a move adds.
    pub adding: Vec<u64>,
    /// Empty if it has no leader.
    pub in_sync: Vec<u64>,
    pub min_in_sync: usize,
}

fn exec(
    kubectl: &dyn Kubectl,
    observation: &Observation,
    node: &Value,
    script: &str,
    arguments: &[&str],
) -> Fact<String> {
    let (namespace, pod, container) = (&observation.namespace, pod::name(node), pod::main(node)["name"].as_str());
    let output = kubectl.exec(&Exec { namespace, pod, container, script, arguments, timeout: TIMEOUT });
    output.map_or_else(|error| Fact::failed(format!("{pod}: {}", super::why(&error))), Fact::Known)
}

/// Runs a tool in a broker, and in a second one if `judge` cannot use its output. A broker that is cut off from its controller
/// believes that all is well, so those come first that report a shortage.
fn run<T>(
    kubectl: &dyn Kubectl,
    observation: &Observation,
    arguments: &[&str],
    judge: impl Fn(&str) -> Fact<T>,
) -> Fact<T> {
    let count = |pod: &Value, series| observation.reading(pod)?.count(series);
    let serves = |pod: &&Value| count(pod, STATE) == Some(RUNNING) && !pod::is_stopping(pod);
    let mut brokers = Vec::from_iter(observation.servers().filter(serves));
    brokers.sort_by_key(|broker| Reverse((count(broker, UNDER_REPLICATED) > Some(0), count(broker, LEADERS))));
    let mut result = Fact::failed("no broker answers");
    for broker in brokers.into_iter().take(MOST_TRIES) {
        result = match exec(kubectl, observation, broker, &compact([include_str!("tool.sh")]), arguments) {
            Fact::Known(output) => judge(&output),
            Fact::Unknown(reason) => Fact::Unknown(reason),
        };
        if result.known().is_some() {
            break;
        }
    }
    result
}

pub(super) fn assignments(kubectl: &dyn Kubectl, observation: &Observation) -> Fact<Vec<Assignment>> {
    let platform = roll::platform(observation);
    // The tool would wait for a controller until its timeout.
    let broker = platform.nodes.iter().find(|node| node.is_broker);
    if let Some(Leadership::Lacking(reason)) = broker.map(|broker| platform.commitment(broker.metadata())) {
        return Fact::failed(reason);
    }
    run(kubectl, observation, &["kafka-topics", "--command-config", "--describe"], |output| match parse(output) {
        Some(all) => roll::contradiction(&all, observation, &platform).map_or(Fact::Known(all), Fact::failed),
        None => Fact::failed("the output of kafka-topics is not understood"),
    })
}

/// The line of a topic comes before those of its partitions, and has each setting that is not Kafka's built-in default.
fn parse(description: &str) -> Option<Vec<Assignment>> {
    let (mut assignments, mut min_in_sync) = (Vec::new(), 1);
    for line in description.lines().filter(|line| line.trim_start().starts_with("Topic:")) {
        let pairs = line.split('\t').filter_map(|field| field.split_once(':'));
        let fields: HashMap<&str, &str> = pairs.map(|(name, value)| (name.trim(), value.trim())).collect();
        if let Some(configs) = fields.get("Configs") {
            let setting = configs.split(',').find_map(|setting| setting.strip_prefix("min.insync.replicas="));
            min_in_sync = setting.map_or(Ok(1), str::parse).ok()?;
            continue;
        }
        let ids = |name: &str| -> Option<Vec<u64>> {
            fields.get(name)?.split(',').filter(|id| !id.is_empty()).map(|id| id.parse().ok()).collect()
        };
        let (leader, adding) = (fields.get("Leader")?.parse().ok(), ids("Adding Replicas").unwrap_or_default());
        let in_sync = if leader.is_some() { ids("Isr")? } else { Vec::new() };
        // Confluent's observers are not meant to be in sync.
        let (mut replicas, observers) = (ids("Replicas")?, ids("Observers").unwrap_or_default());
        replicas.retain(|id| in_sync.contains(id) || !observers.contains(id));
        let name = format!("{}-{}", fields.get("Topic")?, fields.get("Partition")?);
        assignments.push(Assignment { name, leader, replicas, adding, in_sync, min_in_sync });
    }
    Some(assignments)
}

/// Returns the number of partitions whose leader is not their preferred replica.
pub(crate) fn displaced_leaders(sight: &Sight) -> u64 {
    roll::controller_count(&sight.observation, &sight.platform, "preferredreplicaimbalancecount").unwrap_or(0)
}

/// Elects the preferred leaders. Returns false if the controller or the brokers have `auto.leader.rebalance.enable=false`.
pub(crate) fn elect_leaders(kubectl: &dyn Kubectl, sight: &Sight) -> Fact<bool> {
    const SCRIPT: &str = "cat /tmp/{server,controller}.properties 2>/dev/null | \
                          while read -r line; do [[ $line != auto.leader.rebalance.enable=* ]] || echo \"$line\"; done";
    let Sight { observation, platform } = sight;
    let nodes = [platform.active_controller().leader(), platform.nodes.iter().position(Node::serves_partitions)];
    for node in nodes.into_iter().filter_map(|node| sight.pod(node?)) {
        match exec(kubectl, observation, node, SCRIPT, &[]) {
            Fact::Known(lines) if !lines.trim().to_lowercase().ends_with("enable=false") => {}
            answer => return answer.map(|_| false),
        }
    }
    let election =
        ["kafka-leader-election", "--admin.config", "--election-type", "preferred", "--all-topic-partitions"];
    run(kubectl, observation, &election, |_| Fact::Known(true))
}

/// What the files on a disk take.
pub(crate) struct DiskUsage {
    pub bytes: u64,
    /// The bytes of its folders, by their last name. A replica has the name of its partition.
    pub folders: HashMap<String, u64>,
}

/// Measures a disk with `du`. `df` would count the whole file system, which local volumes can share.
pub(crate) fn disk_usage(kubectl: &dyn Kubectl, sight: &Sight, node: &Value, path: &str) -> Fact<DiskUsage> {
    // du also fails if Kafka deletes a segment meanwhile.
    const SCRIPT: &str = r#""$@" || "$@" || "$@""#;
    let command = ["du", "-B1", "--max-depth=3", "--exclude=lost+found", path];
    let output = match exec(kubectl, &sight.observation, node, SCRIPT, &command) {
        Fact::Known(output) => output,
        Fact::Unknown(reason) => return Fact::Unknown(reason),
    };

    let entry = |line: &str| {
        let (bytes, folder) = line.split_once('\t')?;
        Some((folder.rsplit('/').next()?.to_owned(), bytes.parse::<u64>().ok()?))
    };
    match output.lines().last().and_then(entry) {
        Some((_, bytes)) => Fact::Known(DiskUsage { bytes, folders: output.lines().filter_map(entry).collect() }),
        None => Fact::failed("the output of du is not understood"),
    }
}

/// Returns whether the quorum has `kraft.version` 1 or more. Before Kafka 4.2, no metric has that level.
pub(crate) fn has_dynamic_quorum(kubectl: &dyn Kubectl, sight: &Sight) -> Fact<bool> {
    run(kubectl, &sight.observation, &["kafka-features", "--command-config", "describe"], |output| {
        let line = output.lines().find(|line| line.split_whitespace().any(|word| word == "kraft.version"));
        let level = line.and_then(|line| line.split_once("FinalizedVersionLevel:")?.1.split_whitespace().next());
        level.map_or_else(|| Fact::failed("kafka-features names no kraft.version"), |level| Fact::Known(level != "0"))
    })
}
