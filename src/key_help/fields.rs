//! The help for an unknown key that is a field of a pod or a Service, and that no key of cpgen sets: a patch.

use kube_verdict::schema::{Minor, Shape};
use serde_json::json;

use crate::model::resolved::{DEPLOYMENT, Instance, STATEFUL_SET};
use crate::values::Tree;

/// How the fields of a Service begin that open it to clients outside.
const EXPOSING: [&str; 6] = ["type", "ports", "loadBalancer", "nodePort", "external", "allocateLoadBalancer"];

/// True if the `spec` of this kind has the field.
fn is_field(kind: &str, name: &str) -> bool {
    let table = Minor::newest().table();
    let spec = table.kind("v1", kind).and_then(|kind| table.field(kind.definition, "spec"));
    let Some(Shape::Object(index)) = spec.map(|spec| spec.shape) else { return false };
    table.definition(index).is_some_and(|spec| table.field(spec, name).is_some())
}

/// Returns the help for the unknown key at `path`. `instance` finds the pods of its section.
pub(super) fn fix<'p>(path: &[&str], tree: &Tree, instance: impl FnOnce() -> Option<&'p Instance>) -> Option<String> {
    let (section, keys) = path.split_at(if matches!(path, [_, "pools" | "clusters", _, _, ..]) { 3 } else { 1 });
    let patch = |kind: &str, name: &str, spec| {
        let patch = json!({ "target": { "kind": kind, "name": name }, "merge": { "spec": spec } });
        format!("cpgen has no key for this field: replace it by `patches: [{patch}]` at the top of the file")
    };
    let value = tree.get(path)?.to_json();
    match *keys {
        ["service", field] if EXPOSING.iter().any(|start| field.starts_with(start)) => Some(match section[0] {
            "kafka" => "clients need an address for each broker: write `kafka.listeners.external.expose`, with `loadBalancer` or `nodePort` below it".to_owned(),
            "kraft" | "zookeeper" => "remove it: only brokers connect to these servers".to_owned(),
            _ => format!("write `{}.expose`, with `loadBalancer`, `nodePort` or `ingress` below it", section.join(".")),
        }),
        ["service", field] if is_field("Service", field) => {
            let instance = instance()?;
            let service = instance.objects.iter().filter(|object| object.template.starts_with("service") && object.template != "serviceaccount.yaml");
            let service = service.min_by_key(|object| object.name != instance.service)?;
            Some(patch("Service", &service.name, json!({ field: value })))
        }
        [field] if is_field("Pod", field) => {
            let kinds = [(STATEFUL_SET, "StatefulSet"), (DEPLOYMENT, "Deployment")];
            let instance = instance()?;
            let (_, kind) = kinds.iter().find(|(file, _)| instance.objects.iter().any(|object| object.template == *file))?;
            Some(patch(kind, &instance.name, json!({ "template": { "spec": { field: value } } })))
        }
        _ => None,
    }
}
