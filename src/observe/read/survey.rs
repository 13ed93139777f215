//! Decides which pods are entered, and what each of them asks.
//!
//! In the first round, one Kafka node asks all other nodes, and one worker asks its Connect cluster. cpgen's NetworkPolicies
//! allow both. Pods with certificates that no entered pod has, and pods that stop, are entered too. In the second round, pods
//! that have not answered ask themselves, those whose disks may be nearly full measure them, and pods try the ways that a
//! NetworkPolicy seems to close. A healthy platform needs none.
//!
//! Each node that is entered dials itself and the other nodes. If a port has not answered, its own pod tries it in the second round.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kube_verdict::pod::items;
use serde_json::Value;

use super::{Around, Depth, MOST_AT_ONCE, answers, at_once, both, surroundings};
use crate::cluster::{ErrorKind, Exec, Kubectl, Result};
use crate::manifest::json::text;
use crate::observe::health::network::barriers;
use crate::observe::health::storage::may_be_full;
use crate::observe::live::Pod;
use crate::observe::{Fact, Observation, Reason, pod, roll};

/// Longer than the script waits for a peer.
const TIMEOUT: Duration = Duration::from_secs(20);

/// Up to so many brokers all measure their disks. More are judged by the size of their partitions, because each costs a call.
const MEASURING_BROKERS: usize = 3;

/// The tasks for survey.sh, by the pod that runs them.
#[derive(Default)]
struct Round<'v>(BTreeMap<&'v str, (&'v Value, Vec<String>)>);

impl<'v> Round<'v> {
    /// Returns the tasks of a pod, which begin with its own files.
    fn enter(&mut self, pod: &'v Value) -> &mut Vec<String> {
        let own_files = || {
            let disks = pod::disks(pod).into_iter().map(|disk| format!("disk {} {}", disk.name, disk.path));
            let files =
                pod::certificates(pod).into_iter().map(|(key, file)| format!("certificate {key} {}", file.path));
            let optional = [
                ("files -", pod::is_kafka_node(pod)),
                ("voters -", pod::is_kafka_node(pod) && !pod::uses_zookeeper(pod)),
                ("ensemble - zookeeper", pod::uses_zookeeper(pod)),
                ("ensemble - members", pod::component(pod) == "zookeeper"),
                ("hold -", pod::is_stopping(pod)),
                ("refusals -", !pod::chains(pod).is_empty()),
            ];
            let optional = optional.into_iter().filter(|(_, is_needed)| *is_needed).map(|(task, _)| task.to_owned());
            (pod, disks.chain(files).chain(optional).collect())
        };
        &mut self.0.entry(pod::name(pod)).or_insert_with(own_files).1
    }
}

/// Adds readings, interiors, settings and surroundings to an observation.
pub fn run(kubectl: &dyn Kubectl, observation: &mut Observation, depth: Depth, listed: &Around<'_>) {
    let mut running: Vec<Value> = observation.servers().filter(|pod| pod::is_running(pod)).cloned().collect();
    // Brokers reach every other pod.
    running.sort_by_key(|pod| (!pod::is_ready(pod), pod::component(pod) != "kafka"));
    let round = first_round(&running, depth);
    let around = || (depth >= Depth::Clients).then(|| surroundings::read(kubectl, observation, listed));
    let (outputs, around) = both(|| round.outputs(kubectl, &observation.namespace), around);
    let is_allowed = round.add(observation, outputs);
    if let Some(settings) = around.as_ref().and_then(|around| around.settings()) {
        observation.settings = Fact::Known(settings);
    }
    observation.surroundings = around;
    if is_allowed {
        second_round(observation, &running).carry_out(kubectl, observation);
    }
}

/// Lets one pod run these tasks, and adds the answers. Returns false if the user may not enter pods.
pub(super) fn ask(kubectl: &dyn Kubectl, observation: &mut Observation, pod: &Value, tasks: Vec<String>) -> bool {
    Round(BTreeMap::from([(pod::name(pod), (pod, tasks))])).carry_out(kubectl, observation)
}

/// Returns why a stopping node waits.
pub fn hold(kubectl: &dyn Kubectl, namespace: &str, pod: &Value) -> Option<String> {
    let mut observation = Observation { namespace: namespace.to_owned(), ..Observation::default() };
    ask(kubectl, &mut observation, pod, vec!["hold -".to_owned()]);
    observation.evidence.holds.into_values().next()
}

fn first_round(running: &[Value], depth: Depth) -> Round<'_> {
    let mut round = Round::default();
    let mut askers: BTreeMap<Option<&str>, &Value> = BTreeMap::new();
    for pod in running {
        let Some(task) = question(pod, Pod(pod).ip(), false) else { continue };
        let cluster = (pod::component(pod) == "connect").then(|| pod::label(pod, "cpgen.dev/cluster"));
        round.enter(askers.entry(cluster).or_insert(pod)).push(task);
    }
    if let Some(node) = running.iter().find(|pod| pod::is_kafka_node(pod)) {
        // A watcher knows them from the Admin API.
        let has_watcher = depth >= Depth::Clients && running.iter().any(pod::is_watcher);
        round.enter(node).extend((!has_watcher).then(|| settings(node, running)));
    }
    let mut pools = BTreeSet::new();
    let ready_brokers = running.iter().filter(|pod| pod::component(pod) == "kafka" && pod::is_ready(pod));
    for broker in ready_brokers.filter(|pod| depth >= Depth::Clients && pools.insert(pod::stem(pod))) {
        round.enter(broker).extend([format!("advertised {}", pod::stem(broker)), "login -".to_owned()]);
    }
    let mut brokers = Vec::from_iter(running.iter().filter(|pod| pod::component(pod) == "kafka"));
    if brokers.len() > MEASURING_BROKERS {
        brokers.clear();
    }
    let stopping = running.iter().filter(|pod| pod::is_stopping(pod)).take(MOST_AT_ONCE);
    let with_disks = running.iter().filter(|pod| depth == Depth::AllDisks && !pod::disks(pod).is_empty());
    for pod in brokers.into_iter().chain(stopping).chain(with_disks) {
        round.enter(pod);
    }
    let mut seen: BTreeSet<String> = round.0.values().flat_map(|(pod, _)| pod::certificates(pod).into_keys()).collect();
    for pod in running {
        let count = seen.len();
        seen.extend(pod::certificates(pod).into_keys());
        if seen.len() > count {
            round.enter(pod);
        }
    }
    if depth >= Depth::Clients {
        let nodes = running.iter().filter(|pod| pod::is_kafka_node(pod) && !pod::is_stopping(pod));
        for node in nodes.clone().filter(|pod| !pod::is_ready(pod)).take(MOST_AT_ONCE) {
            round.enter(node);
        }
        let (entered, others): (Vec<&Value>, Vec<&Value>) = nodes.partition(|pod| round.0.contains_key(pod::name(pod)));
        for (number, node) in entered.into_iter().enumerate() {
            // If all of a hundred brokers dialled each other, they would make ten thousand connections.
            let peers =
                if number < MOST_AT_ONCE || !pod::is_ready(node) { running } else { std::slice::from_ref(node) };
            round.enter(node).extend(dials(node, peers, if number == 0 { &others } else { &[] }));
        }
    }
    round
}

/// Returns the tasks in which a node dials its own listeners, all listeners of the `unentered` nodes, and the ports that it needs of `peers`.
fn dials(from: &Value, peers: &[Value], unentered: &[&Value]) -> Vec<String> {
    let with_all_ports = BTreeSet::from_iter(unentered.iter().map(|pod| pod::name(pod)).chain([pod::name(from)]));
    let task = |to: &Value| {
        let mut ports = match (pod::component(from), pod::component(to)) {
            // Its port has the name of a listener, but another protocol.
            (_, "zookeeper") if pod::uses_zookeeper(from) => vec![("-", pod::port(to, "client")?)],
            ("kafka", "kafka") | (_, "kraft") => pod::client_ports(to),
            _ => Vec::new(),
        };
        if pod::is_controller(to) && !pod::uses_zookeeper(from) {
            ports.extend(
                ["controller", "quorum"].into_iter().filter_map(|listener| Some((listener, pod::port(to, listener)?))),
            );
        }
        let scope =
            if pod::component(to) == "kafka" && with_all_ports.contains(pod::name(to)) { "all" } else { "needed" };
        let ports = Vec::from_iter(ports.iter().map(|(listener, port)| format!("{port}:{listener}")));
        // This form of the name is not in /etc/hosts, so it needs DNS.
        let (name, service) = (pod::name(to), to["spec"]["subdomain"].as_str()?);
        let host = format!("{name}.{service}.{}.svc", text(to, "/metadata/namespace"));
        (!ports.is_empty()).then(|| format!("dial {name} {host} {} {scope} {}", Pod(to).ip(), ports.join(" ")))
    };
    peers.iter().filter(|pod| !pod::is_stopping(pod)).filter_map(task).collect()
}

/// Lets these brokers dial the other nodes, unless they have done so.
pub(super) fn dial_from(kubectl: &dyn Kubectl, observation: &mut Observation, brokers: &[Value]) {
    let running = Vec::from_iter(observation.servers().filter(|pod| pod::is_running(pod)).cloned());
    let mut round = Round::default();
    for broker in brokers {
        if running.iter().filter(|peer| observation.dials.get(broker, peer).is_some()).count() < 2 {
            round.enter(broker).extend(dials(broker, &running, &[]));
        }
    }
    round.carry_out(kubectl, observation);
}

fn second_round<'v>(observation: &Observation, running: &'v [Value]) -> Round<'v> {
    let mut round = Round::default();
    let has_failed = |pod: &Value| observation.interiors.get(pod::name(pod)).is_some_and(|seen| seen.known().is_none());
    let candidates = || running.iter().filter(|pod| !has_failed(pod));
    // The pod that has asked may be the one that is cut off.
    let may_answer = |pod: &Value| {
        let reason = observation.readings.get(pod::name(pod)).and_then(Fact::why);
        pod::is_ready(pod) || roll::is_node(pod) && reason != Some(&Reason::Closed)
    };
    let silent = candidates().filter(|pod| observation.reading(pod).is_none() && may_answer(pod));
    for (pod, task) in silent.filter_map(|pod| Some((pod, question(pod, "127.0.0.1", true)?))).take(MOST_AT_ONCE) {
        round.enter(pod).push(task);
    }
    let is_unreached = |pod: &Value| {
        let lacks_any_sign = pod::is_kafka_node(pod) && observation.is_late(pod) && !observation.dials.has_reached(pod);
        observation.dials.has_failed_to_reach(pod) || lacks_any_sign
    };
    let unreached = candidates().filter(|pod| observation.serves(pod) && is_unreached(pod));
    for pod in unreached.take(MOST_AT_ONCE) {
        round.enter(pod).extend(dials(pod, std::slice::from_ref(pod), &[]).into_iter().chain(["sockets -".to_owned()]));
    }
    let is_slow = |pod: &&Value| {
        observation.is_late(pod) || observation.serves(pod) && observation.dials.has_failed_to_reach(pod)
    };
    for pod in candidates().filter(is_slow).take(MOST_AT_ONCE) {
        round.enter(pod).push("stall -".to_owned());
    }
    let is_unmeasured = |pod: &&Value| !observation.interiors.contains_key(pod::name(pod));
    for pod in candidates().filter(is_unmeasured).filter(|pod| may_be_full(observation, pod)).take(MOST_AT_ONCE) {
        round.enter(pod);
    }
    let other_node = candidates().rfind(|pod| pod::is_kafka_node(pod));
    if observation.settings.known().is_none()
        && let Some(node) = other_node
    {
        round.enter(node).push(settings(node, running));
    }
    let barriers = observation.surroundings.iter().flat_map(|around| barriers(observation, around));
    for barrier in barriers.take(MOST_AT_ONCE) {
        let task = format!("barrier {} {} {}", pod::name(barrier.to), Pod(barrier.to).ip(), barrier.port);
        if let Some(pod) = candidates().find(|pod| pod::name(pod) == pod::name(barrier.from)) {
            round.enter(pod).push(task);
        }
    }
    round
}

/// Returns the task that asks a pod for its state. Jolokia and the REST API answer much faster than the exporter.
pub(super) fn question(pod: &Value, host: &str, prefers_exporter: bool) -> Option<String> {
    let task = |function: &str, roles: &str, port: &str| {
        let port = pod::port(pod, port)?;
        Some(format!("{function} {} {roles}{host} {port}", pod::name(pod)))
    };
    let faster = match pod::component(pod) {
        "zookeeper" => return task("zookeeper", "", "client"),
        "kraft" => task("jolokia", "c ", "jolokia"),
        "kafka" if pod::is_controller(pod) || pod::uses_zookeeper(pod) => task("jolokia", "bc ", "jolokia"),
        "kafka" => task("jolokia", "b ", "jolokia"),
        "connect" if !is_secured(pod) => task("connect", "", "rest"),
        "connect" | "ksql" | "mirroring" => None,
        _ => return None,
    };
    let exporter = task("exporter", "", "metrics");
    if prefers_exporter { exporter.or(faster) } else { faster.or(exporter) }
}

/// True if the REST API of a worker needs TLS or a password.
fn is_secured(pod: &Value) -> bool {
    let has_users = items(&pod["spec"], "volumes").any(|volume| volume["name"] == "users");
    has_users || pod::certificates(pod).values().any(|file| file.path.contains("listeners.https"))
}

/// Returns the task that reads throttles and cordons from the metadata.
fn settings(node: &Value, running: &[Value]) -> String {
    if pod::uses_zookeeper(node) {
        let brokers = running.iter().filter(|pod| pod::component(pod) == "kafka").filter_map(pod::node_id);
        return format!("znodes - <default> {}", brokers.map(|id| id.to_string()).collect::<Vec<_>>().join(" "));
    }
    let mounts: Vec<&str> = pod::disks(node).iter().map(|disk| disk.path).collect();
    format!("metadata - {}", mounts.join(":"))
}

impl Round<'_> {
    /// Runs the tasks, and adds the answers. Returns false if the user may not enter pods.
    fn carry_out(&self, kubectl: &dyn Kubectl, observation: &mut Observation) -> bool {
        let outputs = self.outputs(kubectl, &observation.namespace);
        self.add(observation, outputs)
    }

    fn outputs(&self, kubectl: &dyn Kubectl, namespace: &str) -> Vec<Result<String>> {
        at_once(&Vec::from_iter(self.0.values()), |(pod, tasks)| {
            kubectl.exec(&Exec {
                namespace,
                pod: pod::name(pod),
                container: pod::main(pod)["name"].as_str(),
                script: &script(tasks),
                arguments: &tasks.iter().map(String::as_str).collect::<Vec<_>>(),
                timeout: TIMEOUT,
            })
        })
    }

    fn add(&self, observation: &mut Observation, outputs: Vec<Result<String>>) -> bool {
        let is_allowed =
            !outputs.iter().any(|output| output.as_ref().is_err_and(|error| error.kind == ErrorKind::Forbidden));
        for ((pod, tasks), output) in self.0.values().zip(outputs) {
            let output = output.map_or_else(|error| Fact::Unknown(super::why(&error)), Fact::Known);
            answers::add(observation, pod, tasks, &output);
        }
        is_allowed
    }
}

fn script(tasks: &[String]) -> String {
    let optional = [
        (&["metadata "][..], include_str!("metadata.sh")),
        (&["znodes "], include_str!("znodes.sh")),
        (&["dial ", "barrier ", "sockets "], include_str!("dial.sh")),
    ];
    let is_called = |function: &&str| tasks.iter().any(|task| task.starts_with(function));
    let needed = optional.into_iter().filter(|(functions, _)| functions.iter().any(is_called));
    compact(needed.map(|(_, text)| text).chain([include_str!("survey.sh")]))
}

/// Joins scripts without comments and indentation, which no pod needs.
pub(super) fn compact(scripts: impl IntoIterator<Item = &'static str>) -> String {
    let lines = scripts.into_iter().flat_map(str::lines).map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with('#')).collect::<Vec<_>>().join("\n")
}
