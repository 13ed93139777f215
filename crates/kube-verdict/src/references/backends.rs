//! Objects that name a Service: Ingresses, routes, webhooks and APIServices.
//!
//! The Service may come from elsewhere, so a missing one is reported only if the objects show what was meant.

use std::collections::HashSet;

use super::{Known, SIMILAR, is_slip, ports_of};
use crate::schema::{Fault, Resource, Step};
use crate::source::excerpt;
use crate::yaml::{Content, Node};

const RULE: &str = "dangling-backend";

/// Returns the paths of the maps that name a Service. `*` stands for each item of a list.
fn places(object: &Resource) -> &'static [&'static str] {
    match (object.api_version.split('/').next().unwrap_or_default(), object.kind) {
        ("networking.k8s.io", "Ingress") => {
            &["spec.defaultBackend.service", "spec.rules.*.http.paths.*.backend.service"]
        }
        ("gateway.networking.k8s.io", _) => {
            &["spec.rules.*.backendRefs.*", "spec.rules.*.filters.*.requestMirror.backendRef"]
        }
        ("route.openshift.io", "Route") => &["spec.to", "spec.alternateBackends.*"],
        ("traefik.io" | "traefik.containo.us" | "projectcontour.io", _) => &["spec.routes.*.services.*"],
        ("admissionregistration.k8s.io", _) => &["webhooks.*.clientConfig.service"],
        ("apiregistration.k8s.io", "APIService") => &["spec.service"],
        ("apiextensions.k8s.io", _) => &["spec.conversion.webhook.clientConfig.service"],
        _ => &[],
    }
}

/// A reference to a Service.
struct Backend<'n, 'a> {
    path: Vec<Step<'static>>,
    name: &'n str,
    namespace: &'n str,
    /// A number or a name.
    port: Option<&'n Node<'a>>,
}

fn backends_of<'n, 'a>(object: &Resource<'n, 'a>) -> Vec<Backend<'n, 'a>> {
    let backend = |(path, node): (Vec<Step<'static>>, &'n Node<'a>)| {
        let text = |key: &str| node.get(key).and_then(Node::text);
        let port = node.get("port").map(|port| port.get("number").or(port.get("name")).unwrap_or(port));
        let is_service = text("kind").is_none_or(|kind| kind == "Service") && text("group").is_none_or(str::is_empty);
        // With this port, the load balancer controller of AWS takes the name for that of an annotation.
        if !is_service || port.and_then(Node::text) == Some("use-annotation") {
            return None;
        }
        Some(Backend { path, name: text("name")?, namespace: text("namespace").unwrap_or(object.namespace()), port })
    };
    places(object).iter().flat_map(|place| nodes_at(object.node, place)).filter_map(backend).collect()
}

fn nodes_at<'n, 'a>(top: &'n Node<'a>, place: &'static str) -> Vec<(Vec<Step<'static>>, &'n Node<'a>)> {
    let mut found = vec![(Vec::new(), top)];
    for key in place.split('.') {
        for (path, node) in std::mem::take(&mut found) {
            let below = |step| [&path[..], &[step]].concat();
            if key == "*" {
                let items = node.list().unwrap_or_default().iter().enumerate();
                found.extend(items.map(|(index, item)| (below(Step::Item(index)), item)));
            } else {
                found.extend(node.get(key).map(|value| (below(Step::Field(key)), value)));
            }
        }
    }
    found
}

/// What the references of all objects are compared with.
pub struct Backends<'k, 'r, 'n, 'a> {
    known: &'k Known<'r, 'n, 'a>,
    /// The names of the Services that some object leads to.
    used: HashSet<&'n str>,
    /// The namespaces and names of Deployments and StatefulSets.
    workloads: HashSet<(&'n str, &'n str)>,
}

impl<'k, 'r, 'n, 'a> Backends<'k, 'r, 'n, 'a> {
    pub fn new(objects: &[Resource<'n, 'a>], known: &'k Known<'r, 'n, 'a>) -> Self {
        let used = objects.iter().flat_map(backends_of).map(|backend| backend.name).collect();
        let workloads = objects.iter().filter(|object| matches!(object.kind, "Deployment" | "StatefulSet"));
        Backends { known, used, workloads: workloads.map(|object| (object.namespace(), object.name())).collect() }
    }

    pub fn faults(&self, object: &Resource) -> Vec<Fault> {
        backends_of(object).iter().filter_map(|backend| self.fault(object, backend)).collect()
    }

    fn fault(&self, object: &Resource, backend: &Backend) -> Option<Fault> {
        let name = excerpt(backend.name);
        let namesakes = self.known.services.get(backend.name).map_or(&[][..], Vec::as_slice);
        if namesakes.len() > SIMILAR {
            return None;
        }
        let reachable: Vec<_> = namesakes.iter().filter(|service| backend.can_reach(service)).collect();
        let (field, sentence, fix) = match reachable[..] {
            [] => ("name", format!("there is no Service `{name}`"), self.fix_for_missing(backend)?),
            [service] => {
                let wanted = backend.port?;
                let ports = other_ports(service, wanted)?.join(", ");
                (
                    "port",
                    format!("Service `{name}` has no port {}", shown(wanted)?),
                    format!("write one of its ports: {ports}"),
                )
            }
            _ => return None,
        };
        let path = [&backend.path[..], &[Step::Field(field)]].concat();
        Some(object.fault(RULE, &path, sentence, fix).as_warning())
    }

    fn fix_for_missing(&self, backend: &Backend) -> Option<String> {
        let mut unused = self.known.services.iter().take(SIMILAR).filter(|(name, _)| !self.used.contains(**name));
        let meant = unused.find(|(name, services)| {
            is_slip(backend.name, name) && services.iter().take(SIMILAR).any(|service| backend.can_reach(service))
        });
        if let Some((name, _)) = meant {
            return Some(format!("write `{name}`, or add the Service"));
        }
        let names_workload = self.workloads.contains(&(backend.namespace, backend.name));
        names_workload.then(|| "this is the name of a workload: write that of its Service, or add one".to_owned())
    }
}

impl Backend<'_, '_> {
    fn can_reach(&self, service: &Resource) -> bool {
        self.namespace == service.namespace() || self.namespace.is_empty() || service.namespace().is_empty()
    }
}

/// Returns the ports of a Service if it surely lacks the `wanted` one.
fn other_ports(service: &Resource, wanted: &Node) -> Option<Vec<String>> {
    let ports = ports_of(service);
    if ports.is_empty() || ports.len() > SIMILAR || service.node.get("spec")?.get("externalName").is_some() {
        return None;
    }
    let fields = ports.iter().flat_map(|port| [port.get("port"), port.get("name")]).flatten();
    let offered: Vec<String> = fields.map(shown).collect::<Option<_>>()?;
    (!offered.contains(&shown(wanted)?)).then_some(offered)
}

/// Returns the number or the name of a port. `None` if a variable stands for it.
fn shown(port: &Node) -> Option<String> {
    match &port.content {
        Content::Number(number) => Some(number.to_string()),
        _ => port.text().filter(|name| !name.contains('$')).map(excerpt),
    }
}
