//! What a company adds to a cluster: admission that rewrites and refuses, a sidecar in each pod, and RBAC.

use std::sync::LazyLock;

use cpgen::cluster::{Error, ErrorKind, ObjectRef, Result};
use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::{NAMESPACE, World, text};
use crate::support::role::documented_rules;

const MIRROR: &str = "mirror.test/";
pub const SIDECAR: &str = "proxy";

/// Returns why a webhook denies a pod. The flag is true if a person creates it, and not a controller.
pub type Webhook = fn(&Value, bool) -> Option<&'static str>;

/// The default is the company profile.
#[derive(Clone, PartialEq)]
#[allow(unpredictable_function_pointer_comparisons, reason = "worlds that only seem to differ cost one more run")]
pub struct Admission {
    /// Workloads get their images from a mirror, by digest and without a tag, and at least half a core.
    pub rewrites: bool,
    /// Each pod gets a first container that never ends.
    pub injects_sidecar: bool,
    /// The namespace enforces the Pod Security Standard `restricted`.
    pub is_restricted: bool,
    /// The `max` of a LimitRange for the memory of a container.
    pub most_memory: Option<&'static str>,
    /// The `limits.memory` of a ResourceQuota.
    pub memory_quota: Option<&'static str>,
    pub webhook: Option<Webhook>,
    /// The SCC by which OpenShift admits pods.
    pub scc: Option<&'static str>,
    /// The user has only the Role of the manual.
    pub has_rbac: bool,
}

impl Default for Admission {
    fn default() -> Admission {
        Admission {
            rewrites: true,
            injects_sidecar: true,
            is_restricted: true,
            most_memory: Some("64Gi"),
            memory_quota: Some("1Ti"),
            webhook: None,
            scc: None,
            has_rbac: true,
        }
    }
}

fn bytes(amount: &str) -> i64 {
    Quantity::parse(amount).map_or(0, Quantity::value)
}

fn memory(container: &Value) -> &str {
    text(container, "/resources/limits/memory")
}

fn pod_memory(pod: &Value) -> i64 {
    items(&pod["spec"], "containers").map(memory).map(bytes).sum()
}

/// Returns the tag that an image had before admission. The mirror's digest is that tag in hex.
pub fn tag(image: &str) -> String {
    let last = image.rsplit(':').next().unwrap();
    if !image.starts_with(MIRROR) {
        return last.to_owned();
    }
    let codes = (0..last.len()).step_by(2).map(|at| u8::from_str_radix(&last[at..at + 2], 16).unwrap());
    codes.filter(|code| *code != 0).map(char::from).collect()
}

/// Returns the container that cpgen has rendered.
pub fn main_container(pod: &Value) -> &Value {
    items(&pod["spec"], "containers").find(|container| container["name"] != SIDECAR).unwrap_or(&Value::Null)
}

impl Admission {
    pub const BARE: Admission = Admission {
        scc: None,
        rewrites: false,
        injects_sidecar: false,
        is_restricted: false,
        most_memory: None,
        memory_quota: None,
        webhook: None,
        has_rbac: false,
    };

    /// Returns an object as mutating admission leaves it.
    pub fn mutated(&self, mut object: Value) -> Value {
        if self.injects_sidecar && object["kind"] == "Pod" {
            let sidecar = json!({ "name": SIDECAR, "resources": { "limits": { "memory": "64Mi" } } });
            object["spec"]["containers"].as_array_mut().unwrap().insert(0, sidecar);
        }
        if !self.rewrites {
            return object;
        }
        for list in ["/spec/template/spec/containers", "/spec/template/spec/initContainers"] {
            for container in object.pointer_mut(list).and_then(Value::as_array_mut).into_iter().flatten() {
                let image = text(container, "/image");
                if let Some((name, tag)) = image.rsplit_once(':').filter(|(name, _)| !name.starts_with(MIRROR)) {
                    let digest: String = tag.bytes().map(|code| format!("{code:02x}")).collect();
                    container["image"] = format!("{MIRROR}{name}@sha256:{digest:0>64}").into();
                }
                if Quantity::parse(text(container, "/resources/requests/cpu")) < Quantity::parse("500m") {
                    container["resources"]["requests"]["cpu"] = "500m".into();
                }
            }
        }
        object
    }

    /// `kind` is in the singular, with its group: `statefulset.apps`.
    pub(super) fn authorize(&self, verb: &str, kind: &str) -> Result<()> {
        static RULES: LazyLock<Vec<Value>> = LazyLock::new(documented_rules);
        let (singular, group) = kind.split_once('.').unwrap_or((kind, ""));
        let plurals = [format!("{singular}s"), format!("{singular}es"), singular.replace("policy", "policies")];
        let grants = |rule: &Value| {
            let has = |field: &str, word: &str| items(rule, field).any(|listed| listed == word);
            has("apiGroups", group) && has("verbs", verb) && plurals.iter().any(|plural| has("resources", plural))
        };
        if self.has_rbac && !RULES.iter().any(grants) { Err(no_right(verb, &plurals[0])) } else { Ok(()) }
    }
}

pub(super) fn no_right(verb: &str, resource: &str) -> Error {
    Error::new(ErrorKind::Forbidden, format!("User \"dev\" cannot {verb} resource \"{resource}\" in API group"))
}

impl World {
    /// Returns an empty cluster without admission and RBAC.
    pub fn bare() -> World {
        World { admission: Admission::BARE, ..World::default() }
    }

    /// Returns the cluster without Pod Security, which the pods of the old charts violate.
    pub fn unrestricted(mut self) -> World {
        self.admission.is_restricted = false;
        self
    }

    fn used_memory(&self) -> i64 {
        self.of_kind("Pod").map(pod_memory).sum()
    }

    /// Returns the Namespace, the LimitRange or the ResourceQuota of the profile, or the event about a refused pod.
    pub(super) fn policy_object(&self, kind: &str) -> Option<Value> {
        let metadata = json!({ "name": "company", "namespace": NAMESPACE });
        match kind {
            "namespace" if self.admission.is_restricted => {
                let labels = json!({ "pod-security.kubernetes.io/enforce": "restricted" });
                Some(
                    json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": NAMESPACE, "labels": labels } }),
                )
            }
            "limitrange" => {
                let limit = json!({ "type": "Container", "max": { "memory": self.admission.most_memory? } });
                Some(
                    json!({ "apiVersion": "v1", "kind": "LimitRange", "metadata": metadata, "spec": { "limits": [limit] } }),
                )
            }
            "resourcequota" => {
                let hard = json!({ "limits.memory": self.admission.memory_quota? });
                let status = json!({ "hard": hard, "used": { "limits.memory": self.used_memory().to_string() } });
                Some(
                    json!({ "apiVersion": "v1", "kind": "ResourceQuota", "metadata": metadata, "spec": { "hard": hard }, "status": status }),
                )
            }
            "event" => self.of_kind("StatefulSet").find_map(|set| {
                let (about, message) = (json!({ "uid": set["metadata"]["uid"] }), self.refusal_of_pods(set)?);
                Some(json!({ "kind": "Event", "reason": "FailedCreate", "involvedObject": about, "message": message }))
            }),
            _ => None,
        }
    }

    /// Returns why the controller of a StatefulSet cannot create a pod.
    pub(super) fn refusal_of_pods(&self, set: &Value) -> Option<String> {
        let mut pod = set["spec"]["template"].clone();
        pod["kind"] = "Pod".into();
        self.admit_pod(pod, false).err().map(|refusal| refusal.message)
    }

    /// Returns a pod after admission, or the refusal in the API server's words.
    pub(super) fn admit_pod(&self, pod: Value, is_of_person: bool) -> Result<Value> {
        let Admission { is_restricted, most_memory, memory_quota, webhook, .. } = self.admission;
        let mut pod = self.admission.mutated(pod);
        if let Some(scc) = self.admission.scc {
            pod["metadata"]["annotations"]["openshift.io/scc"] = scc.into();
        }
        let name = ObjectRef::of(&pod).name;
        let refuse =
            |reason: String| Err(Error::new(ErrorKind::Forbidden, format!("pods \"{name}\" is forbidden: {reason}")));
        let limit = memory(main_container(&pod));
        if let Some(most) = most_memory.filter(|most| bytes(limit) > bytes(most)) {
            return refuse(format!("maximum memory usage per Container is {most}, but limit is {limit}"));
        }
        if is_restricted && main_container(&pod)["securityContext"]["allowPrivilegeEscalation"] != false {
            return refuse("violates PodSecurity \"restricted:latest\": allowPrivilegeEscalation != false".to_owned());
        }
        if let Some(reason) = webhook.and_then(|webhook| webhook(&pod, is_of_person)) {
            return refuse(format!("admission webhook \"pods.company.test\" denied the request: {reason}"));
        }
        let (requested, used) = (pod_memory(&pod), self.used_memory());
        match memory_quota {
            Some(hard) if used + requested > bytes(hard) => refuse(format!(
                "exceeded quota: company, requested: limits.memory={requested}, used: limits.memory={used}, limited: limits.memory={hard}"
            )),
            _ => Ok(pod),
        }
    }
}
