//! The processes of Kafka's platform in manifests, and how they belong together.

mod compose;
pub mod connector;
mod declared;
pub mod environment;
pub mod image;
pub mod java;
pub mod listener;
mod maps;
pub mod mount;
mod operators;
pub mod process;
mod questions;
pub mod shell;
pub mod start;

use std::collections::{BTreeMap, HashMap};
use std::sync::OnceLock;

use kube_verdict::diff::Id;
use kube_verdict::pod::{items, pod_template};
use serde_json::Value;

pub use compose::{AWAITED, SERVICE, workloads};
use connector::Connector;
pub use declared::Declared;
pub use maps::ConfigMaps;
pub use operators::{CONFLUENT, STRIMZI, Topic, cluster_of, is_of_region, process as operated, provisioned, topic};
use process::{Origin, Process, Program};

/// An object with its identity.
pub type Manifest<'o> = (&'o Id, &'o Value);

/// All processes that were found, by the clusters and names under which they reach each other.
#[derive(Default)]
pub struct Platform<'o> {
    pub processes: Vec<Process<'o>>,
    /// All objects without such a process.
    pub objects: Vec<Manifest<'o>>,
    /// The workloads without such a process.
    pub others: Vec<Manifest<'o>>,
    pub connectors: Vec<Connector<'o>>,
    /// The topics, by namespace and name.
    pub topics: Vec<Declared<'o>>,
    /// The parts of the state that cpgen's Jobs want, each with its ConfigMap.
    pub states: Vec<(&'o Id, Value)>,
    /// True if a topic says how large its messages may be.
    has_topic_sizes: OnceLock<bool>,
    /// The namespace and the labels of the pods of all workloads.
    pods: Vec<(&'o str, &'o Value)>,
    /// True if clusters of Confluent for Kubernetes have brokers in several regions.
    has_regions: bool,
    /// The nodes of each Kafka cluster.
    clusters: HashMap<[String; 2], Vec<usize>>,
    /// The number of brokers in each of them, if it is known.
    brokers: HashMap<[String; 2], Option<i64>>,
    /// The processes behind the names of workloads and Services, by namespace.
    names: BTreeMap<(&'o str, &'o str), Vec<usize>>,
    /// The Services that lead to the pods of each workload, by namespace and name.
    services: HashMap<(&'o str, &'o str), Vec<Manifest<'o>>>,
    /// All of `objects` by kind, namespace and name.
    index: HashMap<[&'o str; 3], &'o Value>,
    /// The processes in the pods of each workload, by namespace and name.
    workloads: HashMap<(&'o str, &'o str), Vec<usize>>,
}

/// More workloads behind one Service are nobody's platform. The limit keeps the time linear.
const MANY: usize = 100;

/// The label that each pod of a StatefulSet has for itself.
const OF_POD: &str = "statefulset.kubernetes.io/pod-name";

/// Returns the StatefulSet and the number of the only pod that a Service selects.
pub fn pod_of(service: &Value) -> Option<(&str, i64)> {
    let (set, number) = service.get("spec")?.get("selector")?.get(OF_POD)?.as_str()?.rsplit_once('-')?;
    Some((set, number.parse().ok()?))
}

impl<'o> Platform<'o> {
    /// Reads the processes in the pods of workloads, and the resources of operators.
    pub fn read(objects: impl Iterator<Item = Manifest<'o>> + Clone) -> Platform<'o> {
        let maps = ConfigMaps::new(objects.clone());
        let mut platform = Platform::default();
        for (id, value) in objects {
            // Pods and ReplicaSets of a live cluster belong to another workload.
            let is_owned = value.pointer("/metadata/ownerReferences").is_some();
            match id.kind.as_str() {
                "StatefulSet" | "Deployment" | "DaemonSet" | "Pod" if is_owned => {}
                "StatefulSet" | "Deployment" | "DaemonSet" | "Pod" => {
                    let processes = Process::of(id, value, &maps);
                    platform.others.extend(processes.is_empty().then_some((id, value)));
                    platform.processes.extend(processes);
                    let labels = pod_template(value).and_then(|pod| pod.pointer("/metadata/labels"));
                    platform.pods.extend(labels.map(|labels| (id.namespace.as_str(), labels)));
                    platform.names.insert((id.namespace.as_str(), id.name.as_str()), Vec::new());
                }
                _ => {
                    platform.processes.extend(operators::process(id, value));
                    platform.objects.push((id, value));
                }
            }
        }
        platform.connect();
        platform.declare();
        platform
    }

    fn connect(&mut self) {
        self.clusters = clusters(&self.processes);
        self.has_regions = self.processes.iter().any(|one| operators::is_of_region(one.value));
        let mut labels: HashMap<_, Vec<usize>> = HashMap::new();
        for (at, process) in self.processes.iter().enumerate() {
            let namespace = process.id.namespace.as_str();
            for (key, value) in process.labels() {
                labels.entry((namespace, key, value)).or_default().push(at);
            }
            self.workloads.entry((namespace, process.id.name.as_str())).or_default().push(at);
            for name in [process.id.name.as_str()].into_iter().chain(process.aliases()) {
                self.names.entry((namespace, name)).or_default().push(at);
            }
        }
        let key = |id: &'o Id| [id.kind.as_str(), id.namespace.as_str(), id.name.as_str()];
        self.index = self.objects.iter().map(|(id, value)| (key(id), *value)).collect();
        for (id, value) in self.objects.iter().filter(|(id, _)| id.kind == "Service") {
            let namespace = id.namespace.as_str();
            let selector = value.pointer("/spec/selector");
            let found = match (pod_of(value), texts(selector).next()) {
                (Some((set, _)), _) => self.workloads.get(&(namespace, set)),
                (None, Some((key, wanted))) => labels.get(&(namespace, key, wanted)),
                (None, None) => continue,
            };
            let selected =
                found.into_iter().flatten().take(MANY).filter(|at| self.processes[**at].is_selected(selector));
            let selected: Vec<usize> = selected.copied().collect();
            for at in &selected {
                let workload = self.processes[*at].id.name.as_str();
                self.services.entry((namespace, workload)).or_default().push((id, value));
            }
            self.names.insert((namespace, id.name.as_str()), selected);
        }
        self.brokers = self.clusters.iter().map(|(key, nodes)| (key.clone(), self.count(nodes))).collect();
    }

    /// Returns the brokers and controllers in the cluster of a node.
    pub fn cluster<'s>(&'s self, of: &Process) -> impl Iterator<Item = &'s Process<'o>> + use<'s, 'o> {
        let nodes = self.clusters.get(&of.cluster());
        nodes.into_iter().flatten().map(|at| &self.processes[*at])
    }

    /// Returns the number of brokers in the cluster of a node. `None` if others may exist.
    pub fn brokers(&self, of: &Process) -> Option<i64> {
        self.brokers.get(&of.cluster()).copied().flatten()
    }

    fn count(&self, nodes: &[usize]) -> Option<i64> {
        let brokers = nodes.iter().map(|at| &self.processes[*at]).filter(|one| one.is_broker());
        let brokers: Vec<&Process> = brokers.collect();
        let has_regions = self.has_regions && brokers.iter().any(|one| one.origin == Origin::Operator);
        // A Compose file without the quorum adds brokers to a cluster that others describe.
        let is_added = |one: &&Process| {
            let is_elsewhere = |host: &str| {
                !host.contains(['{', '$']) && !is_local(host) && self.behind(host, one.namespace()).is_none()
            };
            one.origin == Origin::Container && !one.is_in_cluster() && one.quorum().is_none_or(is_elsewhere)
        };
        if has_regions || brokers.iter().any(|one| one.origin == Origin::File || is_added(one)) {
            return None;
        }
        let count = brokers.iter().map(|one| one.replicas).fold(0, i64::saturating_add);
        // If nodes have both roles, each voter is a broker. Some may be missing in these files.
        let combined = brokers.iter().filter(|one| one.is_controller());
        let voters = combined.map(|one| one.list("controller.quorum.voters").count() as i64).max().unwrap_or(0);
        Some(count.max(voters)).filter(|count| *count > 0)
    }

    /// Returns the processes behind a host name, as a pod in `namespace` sees it. `None` if no object has this name.
    pub fn behind(&self, host: &str, namespace: &str) -> Option<Vec<&Process<'o>>> {
        let mut labels = host.split('.');
        let (first, second) = (labels.next().unwrap_or_default(), labels.next());
        let find = |name: &str, namespace: &str| {
            // Strimzi creates this Service.
            let of_strimzi = || self.names.get(&(namespace, name.strip_suffix("-kafka-bootstrap")?));
            let found = self.names.get(&(namespace, name)).or_else(of_strimzi)?;
            Some(found.iter().map(|at| &self.processes[*at]).collect())
        };
        // `POD.SERVICE.NAMESPACE.svc`, `SERVICE.NAMESPACE.svc` or `SERVICE`.
        let mut of_pod = |second: &str| {
            let (workload, ordinal) = first.rsplit_once('-')?;
            let found: Vec<&Process> = find(workload, namespace).or_else(|| find(workload, labels.next()?))?;
            (ordinal.parse::<u32>().is_ok() && !second.is_empty()).then_some(found)
        };
        match second {
            None => find(first, namespace),
            Some(second) => find(first, second).or_else(|| of_pod(second)),
        }
    }

    /// Returns the names of pods and Services in a namespace, to find typing mistakes. Each search reads all of them, so a
    /// platform with more than 2,000 names has none.
    pub fn hosts(&self, namespace: &str) -> impl Iterator<Item = &'o str> {
        let all = Some(&self.names).filter(|all| all.len() <= 2000).into_iter().flat_map(|all| all.keys());
        all.filter(move |(own, _)| *own == namespace).map(|(_, name)| *name)
    }

    /// Returns a process in the pods of the workload with this name.
    pub fn workload(&self, name: &str, namespace: &str) -> Option<&Process<'o>> {
        self.workloads.get(&(namespace, name))?.first().map(|at| &self.processes[*at])
    }

    /// Returns an object that is not a workload.
    pub fn object(&self, kind: &str, name: &str, namespace: &str) -> Option<&'o Value> {
        self.index.get(&[kind, namespace, name]).copied()
    }

    /// Returns the Service with this name.
    pub fn service(&self, name: &str, namespace: &str) -> Option<&'o Value> {
        self.object("Service", name, namespace)
    }

    /// Returns the Services that lead to pods of a workload.
    pub fn services_of<'s>(&'s self, workload: &'s str, namespace: &'s str) -> &'s [Manifest<'o>] {
        self.services.get(&(namespace, workload)).map_or(&[], Vec::as_slice)
    }

    /// Returns the port of a container to which a port of a host leads.
    pub fn target(&self, host: &str, namespace: &str, port: &str, process: &Process) -> String {
        let mut labels = host.split('.');
        let (name, other) = (labels.next().unwrap_or_default(), labels.next());
        let service = self.service(name, other.unwrap_or(namespace));
        let mut ports = items(service.and_then(|one| one.get("spec")).unwrap_or(&Value::Null), "ports");
        let number = port.parse::<i64>().ok();
        let own = ports.find(|one| number.is_some() && one.get("port").and_then(Value::as_i64) == number);
        match own.and_then(|one| one.get("targetPort")) {
            Some(Value::String(name)) => {
                let mut named = items(process.container, "ports");
                let named = named.find(|one| one.get("name").and_then(Value::as_str) == Some(name));
                named.and_then(|one| one.get("containerPort")).map_or(port.to_owned(), Value::to_string)
            }
            Some(number) => number.to_string(),
            None => port.to_owned(),
        }
    }

    /// Returns the brokers to which a client connects, and the port.
    pub fn servers(&self, client: &Process) -> Option<(Vec<&Process<'o>>, String)> {
        let (host, port) = client.bootstrap()?;
        let brokers: Vec<&Process> = self.behind(&host, client.namespace())?;
        let brokers: Vec<&Process> = brokers.into_iter().filter(|one| one.is_broker()).collect();
        (!brokers.is_empty()).then_some((brokers, port))
    }

    /// Returns a broker to which a client connects.
    pub fn broker_of(&self, client: &Process) -> Option<&Process<'o>> {
        self.servers(client)?.0.first().copied()
    }

    /// True if a selector of a Service finds the pods of any workload, or if there are too many to say.
    pub fn has_pods(&self, service: &Id, selector: Option<&Value>) -> bool {
        let is_found = |(namespace, labels): &(&str, &Value)| {
            let can_meet = *namespace == service.namespace || namespace.is_empty() || service.namespace.is_empty();
            can_meet && texts(selector).all(|(key, value)| labels[key] == value)
        };
        self.pods.len() > 1000 || self.pods.iter().any(is_found)
    }

    /// True if a topic or a Job that creates one says how large its messages may be.
    pub fn has_topic_sizes(&self) -> bool {
        let says = |(_, value): &Manifest| value.to_string().contains("max.message.bytes");
        *self.has_topic_sizes.get_or_init(|| self.objects.iter().any(says))
    }

    /// Returns the number of brokers in the cluster to which a client connects.
    pub fn brokers_of_client(&self, client: &Process) -> Option<i64> {
        self.brokers(self.broker_of(client)?)
    }
}

/// Addresses at which only the machine itself can connect.
pub fn is_local(host: &str) -> bool {
    host == "localhost" || host.starts_with("127.") || host == "[::1]"
}

/// True for a Service with an address of its own. A headless one has only those of its pods.
pub fn has_address(service: &Value) -> bool {
    service.pointer("/spec/clusterIP").and_then(Value::as_str) != Some("None")
}

/// Returns the nodes of each Kafka cluster.
pub fn clusters(processes: &[Process]) -> HashMap<[String; 2], Vec<usize>> {
    let mut clusters: HashMap<_, Vec<usize>> = HashMap::new();
    for (at, one) in processes.iter().enumerate().filter(|(_, one)| one.program == Program::Kafka) {
        clusters.entry(one.cluster()).or_default().push(at);
    }
    clusters
}

/// Returns the entries of a map whose values are texts.
pub fn texts(map: Option<&Value>) -> impl Iterator<Item = (&str, &str)> {
    let entries = map.and_then(Value::as_object).into_iter().flatten();
    entries.filter_map(|(key, value)| Some((key.as_str(), value.as_str()?)))
}
