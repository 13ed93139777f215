//! The changes that the API server makes to an object before it validates and stores it: it sets defaults
//! (`pkg/apis/*/v1/defaults.go` and `zz_generated.defaults.go`), removes nulls, and writes quantities in their
//! canonical form.
//!
//! Most defaults are rows of a table: the path of a field and its value. Only defaults that depend on other fields are
//! code.

mod admission;
mod autoscaler;
mod core;
mod device;
mod fields;
mod flow;
mod image;
mod job;
mod network;
mod pod;
mod row;
mod service;
mod storage;
mod stored;
mod volume;
mod workload;
mod zeros;

use serde_json::Value;

use super::schema::{Minor, newest_alike};

pub use stored::{LAST_APPLIED, drop_nulls, stored, tidied};

/// A function that sets the defaults of one kind.
type Fill = fn(&mut Value, Minor);

/// All kinds with defaults: API version, kind and function.
const KINDS: &[(&str, &str, Fill)] = &[
    ("v1", "ConfigMap", core::no_defaults),
    ("v1", "Secret", core::secret),
    ("v1", "Namespace", core::namespace),
    ("v1", "LimitRange", core::limit_range),
    ("v1", "ReplicationController", workload::replication_controller),
    ("v1", "Service", service::service),
    ("v1", "Pod", pod::pod),
    ("v1", "PodTemplate", pod::pod_template),
    ("v1", "PersistentVolume", storage::volume),
    ("v1", "PersistentVolumeClaim", storage::claim),
    ("storage.k8s.io/v1", "StorageClass", storage::class),
    ("storage.k8s.io/v1", "CSIDriver", storage::csi_driver),
    ("apps/v1", "StatefulSet", workload::stateful_set),
    ("apps/v1", "Deployment", workload::deployment),
    ("apps/v1", "DaemonSet", workload::daemon_set),
    ("apps/v1", "ReplicaSet", workload::replica_set),
    ("batch/v1", "Job", job::job),
    ("batch/v1", "CronJob", job::cron_job),
    ("autoscaling/v1", "HorizontalPodAutoscaler", autoscaler::version_1),
    ("autoscaling/v2", "HorizontalPodAutoscaler", autoscaler::version_2),
    ("networking.k8s.io/v1", "NetworkPolicy", network::policy),
    ("networking.k8s.io/v1", "IngressClass", network::ingress_class),
    ("rbac.authorization.k8s.io/v1", "RoleBinding", network::binding),
    ("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", network::binding),
    ("scheduling.k8s.io/v1", "PriorityClass", core::priority_class),
    ("apiextensions.k8s.io/v1", "CustomResourceDefinition", core::definition),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy", admission::policy),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicyBinding", admission::policy_binding),
    ("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", admission::mutating_webhooks),
    ("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy", admission::policy),
    ("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicyBinding", admission::policy_binding),
    ("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", admission::validating_webhooks),
    ("apiregistration.k8s.io/v1", "APIService", admission::api_service),
    ("flowcontrol.apiserver.k8s.io/v1", "FlowSchema", flow::flow_schema),
    ("flowcontrol.apiserver.k8s.io/v1", "PriorityLevelConfiguration", flow::priority_level),
    ("resource.k8s.io/v1", "ResourceClaim", device::claim),
    ("resource.k8s.io/v1", "ResourceClaimTemplate", device::claim_template),
    ("resource.k8s.io/v1beta1", "ResourceClaim", device::claim),
    ("resource.k8s.io/v1beta1", "ResourceClaimTemplate", device::claim_template),
];

/// Sets the defaults of a minor version. Nulls must be removed before.
pub fn fill(object: &mut Value, api_version: &str, kind: &str, minor: Minor) {
    let own = newest_alike(api_version);
    let known = KINDS.iter().find(|(version, name, _)| *name == kind && *version == own);
    if let Some((_, _, fill)) = known {
        fill(object, minor);
    }
}
