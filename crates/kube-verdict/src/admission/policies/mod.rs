//! Applies ValidatingAdmissionPolicies to objects (`admission/plugin/policy/validating` of `k8s.io/apiserver`).

mod expression;
pub(super) mod matching;
mod policy;
mod request;

use std::collections::BTreeSet;

use serde_json::Value as Json;

use super::quotas::Quotas;
use crate::schema::{Fault, Faults, Resource};
use policy::{Binding, Policy};
pub use request::Request;

/// The policies among manifests, with their bindings and all objects that they may refer to.
#[derive(Debug, Default)]
pub struct Policies {
    policies: Vec<Policy>,
    bindings: Vec<Binding>,
    /// Namespaces and parameters.
    known: Vec<Known>,
    quotas: Quotas,
}

/// An object that policies read.
#[derive(Debug)]
struct Known {
    api_version: String,
    kind: String,
    /// Empty if the manifest does not name one.
    namespace: String,
    name: String,
    object: Json,
}

/// The result of all policies for one object.
#[derive(Debug, Default)]
pub struct Decision {
    pub faults: Faults,
    /// Why policies were not applied, in sentences.
    pub unapplied: BTreeSet<String>,
}

impl Policies {
    /// Adds an object if it is a policy, a binding, a ResourceQuota or a LimitRange.
    pub fn add(&mut self, object: &Json) {
        if object["apiVersion"] == "v1" {
            return self.quotas.add(object);
        }
        let group = object["apiVersion"].as_str().and_then(|version| version.split_once('/'));
        if group.is_none_or(|(group, _)| group != "admissionregistration.k8s.io") {
            return;
        }
        match object["kind"].as_str() {
            Some("ValidatingAdmissionPolicy") => self.policies.push(Policy::new(object)),
            Some("ValidatingAdmissionPolicyBinding") => self.bindings.push(Binding::new(object)),
            _ => {}
        }
    }

    /// True if no policy has a binding. A policy without one has no effect.
    pub fn is_empty(&self) -> bool {
        !self.policies.iter().any(|policy| self.bindings.iter().any(|binding| binding.policy == policy.name))
    }

    /// True if a ResourceQuota counts CPU or memory.
    pub fn has_quotas(&self) -> bool {
        !self.quotas.is_empty()
    }

    /// Returns warnings about the pods of an object that a ResourceQuota refuses.
    pub(crate) fn quota_faults(&self, resource: &Resource) -> Vec<Fault> {
        self.quotas.faults(resource)
    }

    /// Remembers an object if policies may read it.
    pub fn learn(&mut self, resource: &Resource) {
        let (api_version, kind) = (resource.api_version, resource.kind);
        let is_parameter = |policy: &Policy| {
            policy.parameters.as_ref().is_some_and(|(version, name)| version == api_version && name == kind)
        };
        if (api_version, kind) == ("v1", "Namespace") || self.policies.iter().any(is_parameter) {
            self.known.push(Known {
                api_version: api_version.to_owned(),
                kind: kind.to_owned(),
                namespace: resource.namespace().to_owned(),
                name: resource.name().to_owned(),
                object: resource.node.to_json(),
            });
        }
    }

    /// Applies all policies to the request that creates an object.
    pub fn apply(&self, resource: &Resource, request: &Request) -> Decision {
        let mut decision = Decision::default();
        // Nobody can lock themselves out with a policy about policies.
        if request.group == "admissionregistration.k8s.io" {
            return decision;
        }
        for policy in &self.policies {
            for binding in self.bindings.iter().filter(|binding| binding.policy == policy.name) {
                match self.denials(policy, binding, request) {
                    Ok(denials) => {
                        for denial in denials {
                            binding.report(policy, &denial, resource, &mut decision.faults);
                        }
                    }
                    Err(missing) => {
                        let Policy { name, .. } = policy;
                        decision.unapplied.insert(format!(
                            "ValidatingAdmissionPolicy {name} was not applied to all objects: it needs {missing}"
                        ));
                    }
                }
            }
        }
        decision
    }

    fn namespace(&self, name: &str) -> Option<&Json> {
        let found = self.known.iter().find(|known| known.kind == "Namespace" && known.name == name);
        found.map(|known| &known.object)
    }
}

impl Binding {
    fn report(&self, policy: &Policy, denial: &str, resource: &Resource, faults: &mut Faults) {
        let sentence = format!(
            "ValidatingAdmissionPolicy '{}' with binding '{}' denied request: {denial}",
            policy.name, self.name
        );
        let fix = "correct the object, or change the policy";
        let fault = Fault::error("admission-policy", &resource.path, resource.node.span, sentence, fix);
        if self.denies {
            faults.push(fault);
        } else if self.warns {
            faults.push(fault.as_warning());
        }
    }
}
