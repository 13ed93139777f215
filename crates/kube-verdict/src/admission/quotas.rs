//! A ResourceQuota of CPU or memory refuses each pod that does not say how much it needs (`podEvaluator.Constraints`).

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde_json::Value as Json;

use super::afterwards::{containers, path_in_pod, pod_spec};
use crate::pod::items;
use crate::schema::{Fault, Resource, resources};
use crate::yaml::Node;

/// `requests` or `limits`, and the resource.
type Amount = (&'static str, &'static str);

/// The quotas and limit ranges among manifests, by namespace.
#[derive(Debug, Default)]
pub struct Quotas(HashMap<String, Namespace>);

#[derive(Debug, Default)]
struct Namespace {
    /// The amounts that quotas count, each with the name of one.
    counted: BTreeMap<Amount, String>,
    /// The amounts for which a LimitRange gives a default.
    defaults: BTreeSet<Amount>,
}

impl Quotas {
    /// Adds an object if it is a ResourceQuota or a LimitRange. Quotas with scopes are left out.
    pub fn add(&mut self, object: &Json) {
        let (spec, text) = (&object["spec"], |field: &str| object["metadata"][field].as_str().unwrap_or_default());
        let own = self.0.entry(text("namespace").to_owned()).or_default();
        let is_quota =
            object["kind"] == "ResourceQuota" && spec["scopeSelector"].is_null() && items(spec, "scopes").count() == 0;
        for amount @ (side, resource) in ["requests", "limits"].map(|side| [(side, "cpu"), (side, "memory")]).concat() {
            let counts = |name: &str| !spec["hard"][name].is_null();
            if is_quota && (counts(&format!("{side}.{resource}")) || side == "requests" && counts(resource)) {
                own.counted.insert(amount, text("name").to_owned());
            }
            // The API server fills `default` from `max`, and `defaultRequest` from `default` or `min`.
            let fields = &["default", "max", "defaultRequest", "min"][..if side == "limits" { 2 } else { 4 }];
            let mut limits = items(spec, "limits").filter(|limit| limit["type"] == "Container");
            if limits.any(|limit| fields.iter().any(|field| !limit[field][resource].is_null())) {
                own.defaults.insert(amount);
            }
        }
    }

    /// True if no quota counts CPU or memory.
    pub fn is_empty(&self) -> bool {
        self.0.values().all(|own| own.counted.is_empty())
    }

    /// Returns a warning for each container that lacks an amount.
    pub fn faults(&self, resource: &Resource) -> Vec<Fault> {
        let Some((own, spec)) = self.0.get(resource.namespace()).zip(pod_spec(resource)) else { return Vec::new() };
        let has = |node: &Node, side, name| node.get("resources").and_then(|all| all.get(side)?.get(name)).is_some();
        let fault = |(list, index, container)| {
            // A limit is the default of its request.
            let says = |(side, name): Amount| {
                [container, spec].iter().any(|node| has(node, side, name) || has(node, "limits", name))
            };
            let lacking: Vec<_> =
                own.counted.iter().filter(|(amount, _)| !own.defaults.contains(amount) && !says(**amount)).collect();
            let names: Vec<String> = lacking.iter().map(|((side, name), _)| format!("{side}.{name}")).collect();
            let sentence =
                format!("ResourceQuota {} refuses the pods: must specify {}", lacking.first()?.1, names.join(", "));
            let path = path_in_pod(resource, list, index, "resources");
            Some(
                resource
                    .fault("resource-quota", &path, sentence, "set it, or add a LimitRange with a default")
                    .as_warning(),
            )
        };
        containers(spec).filter_map(fault).collect()
    }
}

/// Returns why the quotas and limit ranges among `objects` refuse the pods of a workload.
pub fn refusal<'j>(objects: impl Iterator<Item = &'j Json>, workload: &Json) -> Option<String> {
    let mut quotas = Quotas::default();
    objects.for_each(|object| quotas.add(object));
    let node = Some(workload).filter(|_| !quotas.is_empty()).map(Node::from_json)?;
    let resource = resources(&node).pop()?.ok()?;
    quotas.faults(&resource).pop().map(|fault| fault.sentence)
}
