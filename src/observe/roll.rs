//! Which pod of a restart is next, and whether the platform can do without it.

use kube_verdict::admission::selected;
use serde_json::Value;

use super::health::Kind;
use super::health::quorum::Quorum;
use super::limits::CONTROLLER_LAG_RECORDS;
use super::rollout::pods_of;
use super::{Fact, Health, Observation, pod};

/// Returns the servers that a word names: a pod, a workload, or a component. Without a word, all.
pub fn chosen<'o>(observation: &'o Observation, word: Option<&str>) -> Vec<&'o Value> {
    // The values spell `schemaRegistry`, and labels `schema-registry`.
    let is_component =
        |word: &str, pod: &Value| pod::component(pod).replace('-', "").eq_ignore_ascii_case(&word.replace('-', ""));
    let is_named = |pod: &&Value| {
        word.is_none_or(|word| {
            let word = word.strip_prefix("pod/").unwrap_or(word);
            pod::name(pod) == word
                || is_component(word, pod)
                || workload_of(observation, pod).is_some_and(|set| pod::name(set) == word)
        })
    };
    observation.servers().filter(|pod| workload_of(observation, pod).is_some()).filter(is_named).collect()
}

pub fn workload_of<'o>(observation: &'o Observation, pod: &Value) -> Option<&'o Value> {
    observation.workloads().find(|workload| !pods_of(workload, std::slice::from_ref(pod)).is_empty())
}

/// Sorts pods: those that are down, then clients of Kafka, brokers, ZooKeeper and controllers, and the leaders last.
pub fn sort(pods: &mut [&Value], health: &Health) {
    let leads = |quorum: &Option<Fact<Quorum>>, pod: &Value| {
        quorum.as_ref().and_then(Fact::known).is_some_and(|quorum| quorum.leader.as_deref() == Some(pod::name(pod)))
    };
    pods.sort_by_cached_key(|pod| {
        let (is_member, order) =
            (is_node(pod) && (pod::is_controller(pod) || !pod::is_kafka_node(pod)), pod::order(pod));
        (pod::is_ready(pod), leads(&health.quorum, pod), leads(&health.zookeeper, pod), is_member, is_node(pod), order)
    });
}

/// True for brokers, controllers and ZooKeeper.
pub fn is_node(pod: &Value) -> bool {
    pod::is_kafka_node(pod) || pod::component(pod) == "zookeeper"
}

/// Returns why a pod like this one must not stop now, or why it is not back yet. What is unknown is a reason too.
pub fn obstacle(observation: &Observation, health: &Health, like: &Value) -> Option<String> {
    let own = workload_of(observation, like).map(pod::name);
    for workload in observation.workloads() {
        let name = pod::name(workload);
        let counts = own == Some(name) || is_node(like) && is_node(&workload["spec"]["template"]);
        let component = health.components.iter().find(|component| component.name == name);
        if let Some(short) = component.filter(|component| counts && component.ready < component.replicas) {
            let down: Vec<&str> = pods_of(workload, &observation.pods)
                .into_iter()
                .filter(|pod| !pod::is_ready(pod))
                .map(pod::name)
                .collect();
            let problem = health
                .findings
                .problems
                .iter()
                .find(|problem| problem.subjects.iter().any(|subject| down.contains(&subject.as_str())));
            let cause =
                problem.map(|problem| format!("; {}: {}", problem.headline(), problem.cause)).unwrap_or_default();
            return Some(format!(
                "{name}: {} of {} pods are Ready{}",
                short.ready,
                short.replicas,
                cause.trim_end_matches([':', ' '])
            ));
        }
    }
    if !is_node(like) {
        return None;
    }
    let of_quorums = [("ZooKeeper", &health.zookeeper), ("the quorum", &health.quorum)];
    let of_quorums = of_quorums.into_iter().find_map(|(name, quorum)| of_quorum(name, quorum.as_ref()?));
    of_quorums.or_else(|| of_partitions(health))
}

/// True if no eviction of a pod can succeed: it has several disruption budgets, or one that needs all its pods.
pub fn is_never_evicted(pod: &Value, budgets: &[Value]) -> bool {
    match Vec::from_iter(covering(budgets, pod))[..] {
        [] => false,
        [only] => only["status"]["desiredHealthy"].as_u64() >= only["status"]["expectedPods"].as_u64().max(Some(1)),
        _ => true,
    }
}

/// Iterates over the disruption budgets of a pod.
pub fn covering<'b>(budgets: &'b [Value], pod: &Value) -> impl Iterator<Item = &'b Value> {
    let selector = |budget: &'b Value| &budget["spec"]["selector"];
    budgets
        .iter()
        .filter(move |budget| selector(budget).is_object() && selected(selector(budget), &pod["metadata"]["labels"]))
}

fn of_quorum(name: &str, quorum: &Fact<Quorum>) -> Option<String> {
    match quorum {
        Fact::Unknown(reason) => Some(format!("the state of {name} is unknown: {reason}")),
        Fact::Known(Quorum { leader: None, .. }) => Some(format!("{name} has no leader")),
        Fact::Known(Quorum { running, members, .. }) if running < members => {
            Some(format!("{running} of {members} members of {name} run"))
        }
        Fact::Known(Quorum { lag: Some(lag), .. }) if *lag > CONTROLLER_LAG_RECORDS => {
            Some(format!("a member of {name} is {lag} records behind"))
        }
        Fact::Known(_) => None,
    }
}

fn of_partitions(health: &Health) -> Option<String> {
    let kafka = health.kafka.as_ref()?;
    let count = |(count, state): (&Fact<u64>, &str)| match count {
        Fact::Unknown(reason) => Some(format!("it is unknown whether partitions are {state}: {reason}")),
        Fact::Known(0) => None,
        Fact::Known(count) => Some(format!("{count} partitions are {state}")),
    };
    let silent = kafka
        .brokers
        .iter()
        .find_map(|broker| Some(format!("{} does not report its ISRs: {}", broker.pod, broker.load.reason()?)));
    let is_of_broker = |kind: Kind| [Kind::BrokerState, Kind::BrokerFenced, Kind::ControllerBehind].contains(&kind);
    let problem = health.findings.problems.iter().find(|problem| is_of_broker(problem.kind));
    let counts = [(&kafka.offline, "offline"), (&kafka.under_replicated, "under-replicated")];
    counts.into_iter().find_map(count).or(silent).or(problem.map(|problem| problem.headline()))
}
