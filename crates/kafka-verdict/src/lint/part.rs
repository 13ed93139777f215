use std::sync::Arc;

use kube_verdict::Source;
use kube_verdict::diff::Id;
use kube_verdict::verdict::{Found, Outcome, Status};
use kube_verdict::yaml::Node;
use serde_json::Value;

use super::mistakes::is_placeholder;
use super::{Configuration, Setting, objects, untabled};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{connector, workloads};
use crate::property::Server;

/// A part of the input: an object, a Compose file or a properties file.
pub struct Part<'s, 'n> {
    pub source: &'s Arc<Source>,
    /// `None` for a properties file.
    pub node: Option<&'n Node<'n>>,
    pub configurations: Vec<Configuration>,
    /// The objects of Kubernetes, or the services of a Compose file in the form of such objects.
    pub manifests: Vec<(Id, Value)>,
    /// True for an object of Kubernetes.
    pub is_object: bool,
    /// True if a container seems to be a server, and its settings are unknown.
    pub is_unread: bool,
    /// The program and the settings of a properties file for which there is no table.
    pub untabled: Option<(Program, Vec<Setting>)>,
}

/// The kinds that rules read beside workloads and the resources of operators.
const KINDS: [&str; 16] = [
    "ConfigMap",
    "HorizontalPodAutoscaler",
    "Ingress",
    "LimitRange",
    "NetworkPolicy",
    "PersistentVolumeClaim",
    "PodDisruptionBudget",
    "PodMonitor",
    "PriorityClass",
    "ResourceQuota",
    "ScaledObject",
    "Secret",
    "Service",
    "ServiceAccount",
    "ServiceMonitor",
    "StorageClass",
];

impl<'s, 'n> Part<'s, 'n> {
    pub fn file(source: &'s Arc<Source>, configurations: Vec<Configuration>) -> Part<'s, 'n> {
        let id = Id { group: String::new(), kind: String::new(), namespace: String::new(), name: source.name.clone() };
        let manifests = vec![(id, Value::Null)];
        let untabled = configurations.is_empty().then(|| untabled::read(&source.text)).flatten();
        // The names and values in such a file stay unchecked.
        Part {
            source,
            node: None,
            configurations,
            manifests,
            is_object: false,
            is_unread: untabled.is_some(),
            untabled,
        }
    }

    pub fn object(source: &'s Arc<Source>, node: &'n Node<'n>) -> Part<'s, 'n> {
        let text = |path: &[&str]| {
            let found = path.iter().try_fold(node, |node, key| node.get(key));
            found.and_then(Node::text).unwrap_or_default().to_owned()
        };
        let (version, kind) = (text(&["apiVersion"]), text(&["kind"]));
        let group = version.split_once('/').map_or("", |(group, _)| group).to_owned();
        let is_object = !kind.is_empty();
        let is_operator = ["kafka.strimzi.io", "platform.confluent.io"].contains(&group.as_str());
        let manifests = if !is_object {
            let config = node.get("config").unwrap_or(node);
            if has_services(node) {
                workloads(&node.to_json())
            } else if config.get(connector::CLASS).is_some() {
                let kind = connector::REQUEST.to_owned();
                vec![(Id { group, kind, namespace: String::new(), name: text(&["name"]) }, config.to_json())]
            } else {
                Vec::new()
            }
        } else if is_operator || KINDS.contains(&kind.as_str()) || kube_verdict::pod::pod_template_path(&kind).is_some()
        {
            let id = Id { group, kind, namespace: text(&["metadata", "namespace"]), name: text(&["metadata", "name"]) };
            vec![(id, node.to_json())]
        } else {
            Vec::new()
        };
        let (configurations, is_unread) = objects::configurations(source, node);
        Part { source, node: Some(node), configurations, manifests, is_object, is_unread, untabled: None }
    }

    /// Returns the process that a properties file configures.
    pub fn process(&self) -> Option<Process<'_>> {
        if let Some((program, settings)) = &self.untabled {
            return self.process_of(*program, settings);
        }
        let configuration = self.configurations.first().filter(|_| self.node.is_none())?;
        let program = match configuration.server {
            Server::Broker | Server::ZookeeperBroker => Program::Kafka,
            Server::Connect => Program::Connect,
            Server::SchemaRegistry => Program::SchemaRegistry,
            Server::RestProxy => Program::RestProxy,
            Server::Ksql => Program::Ksql,
            Server::Producer | Server::Consumer | Server::Streams => Program::Client,
            _ => return None,
        };
        let mut process = self.process_of(program, &configuration.settings)?;
        // The image and other files add to variables.
        process.is_complete &= !configuration.is_of_image;
        Some(process)
    }

    fn process_of(&self, program: Program, settings: &[Setting]) -> Option<Process<'_>> {
        // Rules know only this form of a value that is still open.
        let open = |value: &String| if is_placeholder(value) { format!("{{{value}}}") } else { value.clone() };
        let pair = |one: &Setting| Some((one.name.clone(), open(one.value.as_ref()?)));
        let properties = settings.iter().filter_map(pair).collect();
        let (id, value) = self.manifests.first()?;
        Some(Process::plain(id, value, Origin::File, program, properties))
    }

    pub fn outcome(&self, found: Vec<Found>) -> Outcome {
        let is_skipped = self.is_unread && found.is_empty();
        let outcome = outcome(self.source, self.node, found);
        if is_skipped { Outcome { status: Status::Skipped, ..outcome } } else { outcome }
    }
}

/// True for a document with the services of a Compose file.
pub fn has_services(document: &Node) -> bool {
    document.get("services").is_some_and(|services| services.entries().is_some())
}

/// Returns the result for an object, or for a whole file.
pub fn outcome(source: &Arc<Source>, object: Option<&Node>, found: Vec<Found>) -> Outcome {
    let text = |path: &[&str]| {
        let node = path.iter().try_fold(object?, |node, key| node.get(key));
        node?.text().map(str::to_owned)
    };
    let place = object.map(|object| object.span.place(source));
    Outcome {
        file: source.name.clone(),
        line: place.as_ref().map_or(1, |place| place.line),
        column: place.as_ref().map_or(1, |place| place.column),
        api_version: text(&["apiVersion"]).unwrap_or_default(),
        kind: text(&["kind"]).unwrap_or_default(),
        namespace: text(&["metadata", "namespace"]).unwrap_or_default(),
        name: text(&["metadata", "name"]).unwrap_or_default(),
        status: if found.is_empty() { Status::Valid } else { Status::Invalid },
        found,
    }
}
