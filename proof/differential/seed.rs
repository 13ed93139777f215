//! The valid manifests from which mutants are made.

use std::fs;
use std::path::{Path, PathBuf};

use kube_verdict::schema::{Kind, Minor, Shape, Table};
use kube_verdict::source::Source;
use kube_verdict::yaml::read;
use serde_json::Value;

use crate::support::binary::repository;

/// The kinds that must have seeds.
pub const KINDS: [(&str, &str); 25] = [
    ("v1", "ConfigMap"),
    ("v1", "Secret"),
    ("v1", "Service"),
    ("v1", "ServiceAccount"),
    ("v1", "Namespace"),
    ("v1", "PersistentVolumeClaim"),
    ("v1", "PersistentVolume"),
    ("storage.k8s.io/v1", "StorageClass"),
    ("v1", "Pod"),
    ("apps/v1", "StatefulSet"),
    ("apps/v1", "Deployment"),
    ("apps/v1", "DaemonSet"),
    ("apps/v1", "ReplicaSet"),
    ("batch/v1", "Job"),
    ("batch/v1", "CronJob"),
    ("policy/v1", "PodDisruptionBudget"),
    ("autoscaling/v2", "HorizontalPodAutoscaler"),
    ("networking.k8s.io/v1", "NetworkPolicy"),
    ("networking.k8s.io/v1", "Ingress"),
    ("networking.k8s.io/v1", "IngressClass"),
    ("rbac.authorization.k8s.io/v1", "Role"),
    ("rbac.authorization.k8s.io/v1", "ClusterRole"),
    ("rbac.authorization.k8s.io/v1", "RoleBinding"),
    ("rbac.authorization.k8s.io/v1", "ClusterRoleBinding"),
    ("apiextensions.k8s.io/v1", "CustomResourceDefinition"),
];

/// Further kinds that have rules.
pub const ALSO: [(&str, &str); 47] = [
    ("v1", "Binding"),
    ("v1", "Endpoints"),
    ("v1", "Event"),
    ("v1", "LimitRange"),
    ("v1", "Node"),
    ("v1", "PodTemplate"),
    ("v1", "ReplicationController"),
    ("v1", "ResourceQuota"),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy"),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicyBinding"),
    ("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration"),
    ("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy"),
    ("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicyBinding"),
    ("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration"),
    ("apiregistration.k8s.io/v1", "APIService"),
    ("apps/v1", "ControllerRevision"),
    ("authentication.k8s.io/v1", "SelfSubjectReview"),
    ("authentication.k8s.io/v1", "TokenReview"),
    ("authorization.k8s.io/v1", "LocalSubjectAccessReview"),
    ("authorization.k8s.io/v1", "SelfSubjectAccessReview"),
    ("authorization.k8s.io/v1", "SelfSubjectRulesReview"),
    ("authorization.k8s.io/v1", "SubjectAccessReview"),
    ("autoscaling/v1", "HorizontalPodAutoscaler"),
    ("certificates.k8s.io/v1", "CertificateSigningRequest"),
    ("certificates.k8s.io/v1", "ClusterTrustBundle"),
    ("certificates.k8s.io/v1", "PodCertificateRequest"),
    ("coordination.k8s.io/v1", "Lease"),
    ("coordination.k8s.io/v1beta1", "LeaseCandidate"),
    ("discovery.k8s.io/v1", "EndpointSlice"),
    ("events.k8s.io/v1", "Event"),
    ("flowcontrol.apiserver.k8s.io/v1", "FlowSchema"),
    ("flowcontrol.apiserver.k8s.io/v1", "PriorityLevelConfiguration"),
    ("networking.k8s.io/v1", "IPAddress"),
    ("networking.k8s.io/v1", "ServiceCIDR"),
    ("node.k8s.io/v1", "RuntimeClass"),
    ("resource.k8s.io/v1", "DeviceClass"),
    ("resource.k8s.io/v1", "DeviceTaintRule"),
    ("resource.k8s.io/v1", "ResourceClaim"),
    ("resource.k8s.io/v1", "ResourceClaimTemplate"),
    ("resource.k8s.io/v1", "ResourceSlice"),
    ("scheduling.k8s.io/v1", "PriorityClass"),
    ("storage.k8s.io/v1", "CSIDriver"),
    ("storage.k8s.io/v1", "CSINode"),
    ("storage.k8s.io/v1", "CSIStorageCapacity"),
    ("storage.k8s.io/v1", "VolumeAttachment"),
    ("storage.k8s.io/v1", "VolumeAttributesClass"),
    ("storagemigration.k8s.io/v1", "StorageVersionMigration"),
];

/// A valid manifest.
#[derive(Clone, Debug)]
pub struct Seed {
    /// Its file.
    pub file: String,
    /// Its kind in the schemas of the minor version.
    pub kind: Kind,
    /// Its content.
    pub value: Value,
}

/// Returns all manifests of `seeds/` and `charts-out/` whose kind is in [`KINDS`] or [`ALSO`], without fields that the
/// minor version does not know.
pub fn seeds(minor: Minor) -> Vec<Seed> {
    let root = repository();
    let mut manifests = files(&root.join("crates/kube-verdict/tests/seeds"), "yaml");
    manifests.extend(files(&root.join("charts-out"), "yaml"));
    manifests.sort();
    let table = minor.table();
    let mut seeds = Vec::new();
    for file in manifests {
        let name = file.strip_prefix(root).expect("a file of ours").display().to_string();
        let source = Source::new(name.clone(), fs::read_to_string(&file).expect("a seed is text"));
        let documents =
            read(&source).unwrap_or_else(|findings| panic!("{}", cpgen::terminal::report(&findings.sorted(), false)));
        for document in documents {
            let mut value = document.value;
            let text = |field: &str| value[field].as_str().unwrap_or_default().to_owned();
            let (version, kind) = (text("apiVersion"), text("kind"));
            let is_ours = KINDS.iter().chain(&ALSO).any(|known| *known == (version.as_str(), kind.as_str()));
            let Some(kind) = newest(table, &version, &kind).filter(|_| is_ours) else { continue };
            value["apiVersion"] = kind.api_version.into();
            for (field, known) in table.fields(kind.definition) {
                value.get_mut(field).into_iter().for_each(|value| prune(value, known.shape, table));
            }
            seeds.push(Seed { file: name.clone(), kind, value });
        }
    }
    seeds
}

/// Returns the kind in this API version, or in the newest older one that the minor version has instead.
fn newest(table: Table, api_version: &str, kind: &str) -> Option<Kind> {
    let Some((group, version)) = api_version.rsplit_once('/') else { return table.kind(api_version, kind) };
    let older = ["v1beta3", "v1beta2", "v1beta1"].into_iter().filter(|_| version == "v1");
    std::iter::once(version).chain(older).find_map(|version| table.kind(&format!("{group}/{version}"), kind))
}

/// Returns all files below a folder that may have manifests, in order.
pub fn manifests(folder: &Path) -> Vec<PathBuf> {
    let mut found: Vec<PathBuf> = ["json", "yaml", "yml"].iter().flat_map(|ending| files(folder, ending)).collect();
    found.sort();
    found
}

/// Returns all files below a folder with this extension.
pub fn files(folder: &Path, ending: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            found.extend(files(&path, ending));
        } else if path.extension().is_some_and(|own| own == ending) {
            found.push(path);
        }
    }
    found
}

/// Removes the fields that a minor version does not know yet.
fn prune(value: &mut Value, shape: Shape, table: Table) {
    match (value, shape) {
        (Value::Object(map), Shape::Map(inner)) => {
            let Some(inner) = table.shape(inner) else { return };
            map.values_mut().for_each(|value| prune(value, inner, table));
        }
        (Value::Array(list), Shape::List(inner)) => {
            let Some(inner) = table.shape(inner) else { return };
            list.iter_mut().for_each(|value| prune(value, inner, table));
        }
        (Value::Object(map), Shape::Object(index)) => {
            let Some(definition) = table.definition(index) else { return };
            map.retain(|name, value| match table.field(definition, name) {
                Some(field) => {
                    prune(value, field.shape, table);
                    true
                }
                None => false,
            });
        }
        _ => {}
    }
}
