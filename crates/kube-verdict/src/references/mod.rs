//! Mistakes that only several objects together show: a Service that selects no pods, a StatefulSet without its Service,
//! a node port that is used twice, an object that replaces another. The API server accepts most of these objects.

mod backends;
mod monitors;

use std::collections::{HashMap, HashSet};

use indexmap::IndexMap;

use crate::pod::pod_template_path;
use crate::schema::{Fault, Resource, Step};
use crate::source::{nearest, work};
use crate::yaml::{Content, Node};

/// The default range of node ports (`--service-node-port-range`).
const NODE_PORTS: std::ops::RangeInclusive<u64> = 30000..=32767;

/// A selector is compared with at most this many workloads. If more have its rarest label, it is taken to match.
const MOST: usize = 1000;

/// At most this many objects are compared with a reference that leads nowhere, to find the one that was meant.
const SIMILAR: usize = 100;

/// Says which objects of a namespace are known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// All. A reference to an object that is not among them leads nowhere.
    Complete,
    /// Some. A reference is only reported if it looks like a mistyped one. All faults are warnings.
    Partial,
}

/// Returns the faults of objects that are applied together, each with the index of its object.
pub fn faults(objects: &[Resource], scope: Scope) -> Vec<(usize, Fault)> {
    let known = Known::new(objects, scope);
    let backends = backends::Backends::new(objects, &known);
    let mut names = HashSet::new();
    let mut node_ports = HashSet::new();
    let mut faults = Vec::new();
    for (index, object) in objects.iter().enumerate() {
        let mut report = |fault: Option<Fault>| {
            faults.extend(
                fault.map(|fault| (index, Fault { is_warning: fault.is_warning || scope == Scope::Partial, ..fault })),
            );
        };
        let group = object.api_version.split_once('/').map_or("", |(group, _)| group);
        let name = object.node.get("metadata").and_then(|metadata| metadata.get("name")).and_then(Node::text);
        if let Some(name) = name.filter(|name| !names.insert((group, object.kind, object.namespace(), *name))) {
            let sentence = format!("{} {name} is there twice; the one applied last replaces the other", object.kind);
            let fix = "give one of them another name, or remove one";
            report(Some(object.fault(
                "duplicate-object",
                &[Step::Field("metadata"), Step::Field("name")],
                sentence,
                fix,
            )));
        }
        match object.kind {
            "Service" => {
                report(known.selector(object));
                for (step, port, protocol) in node_ports_of(object) {
                    let is_taken = !node_ports.insert((port, protocol));
                    report(node_port(object, step, port, is_taken));
                }
            }
            "StatefulSet" => report(known.service_name(object)),
            "ServiceMonitor" => report(monitors::fault(object, &known)),
            _ => backends.faults(object).into_iter().for_each(|fault| report(Some(fault))),
        }
    }
    faults
}

/// Returns the node ports of a Service: the index of the port, its number and its protocol.
fn node_ports_of<'n>(service: &Resource<'n, '_>) -> impl Iterator<Item = (usize, u64, &'n str)> {
    ports_of(service).iter().enumerate().filter_map(|(index, port)| {
        let Content::Number(number) = &port.get("nodePort")?.content else { return None };
        let number = number.as_u64().filter(|number| *number != 0)?;
        Some((index, number, port.get("protocol").and_then(Node::text).unwrap_or("TCP")))
    })
}

fn node_port(service: &Resource, index: usize, port: u64, is_taken: bool) -> Option<Fault> {
    let (sentence, fix) = if !NODE_PORTS.contains(&port) {
        ("is outside of 30000-32767", "choose a port of that range, or none to get a free one")
    } else if is_taken {
        ("is used by another port already", "choose another one; every port needs its own")
    } else {
        return None;
    };
    let path = [Step::Field("spec"), Step::Field("ports"), Step::Item(index), Step::Field("nodePort")];
    Some(service.fault("node-port", &path, format!("{port} {sentence}"), fix))
}

/// The objects that others refer to.
struct Known<'r, 'n, 'a> {
    /// The Services by name, in the order of the manifests.
    services: IndexMap<&'n str, Vec<&'r Resource<'n, 'a>>>,
    /// The workloads by the labels of their pods.
    workloads: HashMap<(&'n str, &'n str), Vec<Workload<'r, 'n, 'a>>>,
    /// The first workloads by the keys of these labels.
    similar: HashMap<&'n str, Vec<Workload<'r, 'n, 'a>>>,
    scope: Scope,
}

/// An object that creates pods, and the labels of these pods.
#[derive(Clone, Copy)]
struct Workload<'r, 'n, 'a> {
    object: &'r Resource<'n, 'a>,
    labels: &'n Node<'a>,
}

impl<'r, 'n, 'a> Known<'r, 'n, 'a> {
    fn new(objects: &'r [Resource<'n, 'a>], scope: Scope) -> Known<'r, 'n, 'a> {
        let mut known = Known { services: IndexMap::new(), workloads: HashMap::new(), similar: HashMap::new(), scope };
        if objects.len() == 1 && scope == Scope::Partial {
            return known;
        }
        for object in objects {
            if object.kind == "Service" {
                known.services.entry(object.name()).or_default().push(object);
            }
            let template = pod_template_path(object.kind)
                .and_then(|path| path.iter().try_fold(object.node, |node, key| node.get(key)));
            let Some(labels) = template.and_then(|template| template.get("metadata")?.get("labels")) else { continue };
            for label in pairs(labels) {
                let workload = Workload { object, labels };
                known.workloads.entry(label).or_default().push(workload);
                let similar = known.similar.entry(label.0).or_default();
                if similar.len() < SIMILAR {
                    similar.push(workload);
                }
            }
        }
        known
    }

    /// Reports a StatefulSet whose Service is not there.
    fn service_name(&self, object: &Resource) -> Option<Fault> {
        let name = object.node.get("spec")?.get("serviceName")?.text().filter(|name| !name.is_empty())?;
        if self.services.get(name).is_some_and(|found| found.iter().any(|service| can_meet(service, object))) {
            return None;
        }
        let fix = match nearest(name, self.services.keys().take(SIMILAR).copied()) {
            Some(near) => format!("write `{near}`, or add the headless Service of this StatefulSet"),
            None if self.scope == Scope::Partial => return None,
            None => "add the headless Service of this StatefulSet".to_owned(),
        };
        let path = [Step::Field("spec"), Step::Field("serviceName")];
        Some(object.fault("dangling-service-name", &path, format!("there is no Service `{name}`"), fix))
    }

    /// Reports a Service that selects no pods.
    fn selector(&self, service: &Resource) -> Option<Fault> {
        let mut selector: Vec<_> = pairs(service.node.get("spec")?.get("selector")?).collect();
        // The controller of a StatefulSet adds this label to each pod; no template has it.
        selector.retain(|(key, _)| *key != "statefulset.kubernetes.io/pod-name");
        let (first_key, _) = selector.first()?;
        // Pods that match have all labels, so those with the rarest one are enough.
        let with_label = |label| self.workloads.get(label).map_or(&[][..], Vec::as_slice);
        let candidates = selector.iter().map(with_label).min_by_key(|pods| pods.len()).unwrap_or_default();
        let matches = |workload: &Workload| {
            work::add(1);
            let has = |(key, value): &(&str, &str)| workload.labels.get(key).and_then(Node::text) == Some(*value);
            can_meet(workload.object, service) && selector.iter().all(has)
        };
        if candidates.len() > MOST || candidates.iter().any(matches) {
            return None;
        }
        let is_near = |workload: &&Workload| {
            let is_like = |(key, wanted): &(&str, &str)| {
                workload.labels.get(key).and_then(Node::text).is_some_and(|value| nearest(wanted, [value]).is_some())
            };
            can_meet(workload.object, service) && selector.iter().all(is_like)
        };
        let fix = match self.similar.get(first_key).into_iter().flatten().find(is_near) {
            Some(near) => format!("use the labels of the pods of {} {}", near.object.kind, near.object.name()),
            None if self.scope == Scope::Partial => return None,
            None => "use labels that the pod template has".to_owned(),
        };
        let path = [Step::Field("spec"), Step::Field("selector")];
        Some(service.fault("dangling-selector", &path, "this selector matches no pods", fix).as_warning())
    }
}

fn ports_of<'n, 'a>(service: &Resource<'n, 'a>) -> &'n [Node<'a>] {
    service.node.get("spec").and_then(|spec| spec.get("ports")).and_then(Node::list).unwrap_or_default()
}

/// True if two names differ by one letter in one word. `shop-a` and `shop-b`, or `shop1` and `shop2`, are different things.
fn is_slip(name: &str, other: &str) -> bool {
    if name.len() > 100 || name.len().abs_diff(other.len()) > 1 || strsim::osa_distance(name, other) != 1 {
        return false;
    }
    let is_word = |word: &str| word.len() >= 3 && !word.ends_with(|c: char| c.is_ascii_digit());
    name.split('-').zip(other.split('-')).all(|(left, right)| left == right || is_word(left) && is_word(right))
}

/// Returns the entries of a map of strings.
fn pairs<'n>(map: &'n Node) -> impl Iterator<Item = (&'n str, &'n str)> {
    let entries = map.entries().unwrap_or_default().iter();
    entries.filter_map(|entry| Some((entry.key.as_ref(), entry.value.text()?)))
}

/// True if both objects can be in one namespace. A manifest without a namespace can be applied to any.
fn can_meet(one: &Resource, other: &Resource) -> bool {
    one.namespace() == other.namespace() || one.namespace().is_empty() || other.namespace().is_empty()
}
