//! Validation of objects that match their schema: the rules of `k8s.io/kubernetes/pkg/apis/*/validation`, after
//! defaulting, in the order and the words of the API server.
//!
//! There is one folder for each API group. Checks that need a cluster are missing: whether a namespace exists, quotas,
//! webhooks, and which ports and addresses are in use.

mod admissionregistration;
mod apiextensions;
mod apiregistration;
mod apiserverinternal;
mod apps;
mod authentication;
mod authorization;
mod autoscaling;
mod batch;
mod certificates;
mod coordination;
mod core;
mod discovery;
mod errors;
pub mod expression;
mod flowcontrol;
mod matching;
mod meta;
mod net;
mod networking;
mod node;
mod numbers;
mod parents;
mod policy;
mod rbac;
mod resource;
mod scheduling;
mod seen;
mod selector;
mod shown_path;
mod storage;
mod storagemigration;
mod value;
mod webhook;
mod words;
mod workload;

pub use batch::schedule_problem;
pub use errors::{Count, Errors};
pub use matching::selects;
pub use shown_path::ShownPath;
pub use value::Value;

use std::borrow::Cow;

use crate::schema::{Faults, Minor, Resource, newest_alike};
use crate::text::{dns_subdomain, path_segment};
use crate::yaml::Node;

/// A function that checks the objects of one kind.
pub type Judge = for<'n> fn(Value<'n>, &mut Errors<'n>);

/// All kinds with rules: API version, kind and check.
const KINDS: &[(&str, &str, Judge)] = &[
    ("v1", "Binding", core::binding),
    ("v1", "ConfigMap", core::config_map),
    ("v1", "Endpoints", core::endpoints),
    ("v1", "Event", core::event),
    ("v1", "LimitRange", core::limit_range),
    ("v1", "Namespace", core::namespace),
    ("v1", "Node", core::node),
    ("v1", "PersistentVolume", core::persistent_volume),
    ("v1", "PersistentVolumeClaim", core::claim),
    ("v1", "Pod", core::pod::pod),
    ("v1", "PodTemplate", core::pod::pod_template_object),
    ("v1", "ReplicationController", core::replication_controller),
    ("v1", "ResourceQuota", core::resource_quota),
    ("v1", "Secret", core::secret),
    ("v1", "Service", core::service),
    ("v1", "ServiceAccount", core::service_account),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy", admissionregistration::mutating_policy),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicyBinding", admissionregistration::mutating_binding),
    ("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", admissionregistration::mutating_webhooks),
    ("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy", admissionregistration::validating_policy),
    ("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicyBinding", admissionregistration::validating_binding),
    ("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", admissionregistration::validating_webhooks),
    ("apiextensions.k8s.io/v1", "CustomResourceDefinition", apiextensions::custom_resource_definition),
    ("apiregistration.k8s.io/v1", "APIService", apiregistration::api_service),
    ("apps/v1", "ControllerRevision", apps::controller_revision),
    ("apps/v1", "DaemonSet", apps::daemon_set),
    ("apps/v1", "Deployment", apps::deployment),
    ("apps/v1", "ReplicaSet", apps::replica_set),
    ("apps/v1", "StatefulSet", apps::stateful_set),
    ("authentication.k8s.io/v1", "SelfSubjectReview", authentication::own_review),
    ("authentication.k8s.io/v1", "TokenReview", authentication::token_review),
    ("authorization.k8s.io/v1", "LocalSubjectAccessReview", authorization::local_access_review),
    ("authorization.k8s.io/v1", "SelfSubjectAccessReview", authorization::own_access_review),
    ("authorization.k8s.io/v1", "SelfSubjectRulesReview", authorization::rules_review),
    ("authorization.k8s.io/v1", "SubjectAccessReview", authorization::access_review),
    ("autoscaling/v1", "HorizontalPodAutoscaler", autoscaling::autoscaler_v1),
    ("autoscaling/v2", "HorizontalPodAutoscaler", autoscaling::autoscaler),
    ("batch/v1", "CronJob", batch::cron_job),
    ("batch/v1", "Job", batch::job),
    ("certificates.k8s.io/v1", "CertificateSigningRequest", certificates::signing_request),
    ("certificates.k8s.io/v1", "ClusterTrustBundle", certificates::cluster_trust_bundle),
    ("certificates.k8s.io/v1", "PodCertificateRequest", certificates::pod_certificate_request),
    ("coordination.k8s.io/v1", "Lease", coordination::lease),
    ("coordination.k8s.io/v1beta1", "LeaseCandidate", coordination::lease_candidate),
    ("discovery.k8s.io/v1", "EndpointSlice", discovery::endpoint_slice),
    ("events.k8s.io/v1", "Event", core::new_event),
    ("flowcontrol.apiserver.k8s.io/v1", "FlowSchema", flowcontrol::flow_schema),
    ("flowcontrol.apiserver.k8s.io/v1", "PriorityLevelConfiguration", flowcontrol::priority_level),
    ("internal.apiserver.k8s.io/v1alpha1", "StorageVersion", apiserverinternal::storage_version),
    ("networking.k8s.io/v1", "IPAddress", networking::ip_address),
    ("networking.k8s.io/v1", "Ingress", networking::ingress),
    ("networking.k8s.io/v1", "IngressClass", networking::ingress_class),
    ("networking.k8s.io/v1", "NetworkPolicy", networking::network_policy),
    ("networking.k8s.io/v1", "ServiceCIDR", networking::service_cidr),
    ("node.k8s.io/v1", "RuntimeClass", node::runtime_class),
    ("policy/v1", "PodDisruptionBudget", policy::disruption_budget),
    ("rbac.authorization.k8s.io/v1", "ClusterRole", rbac::cluster_role),
    ("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", rbac::cluster_role_binding),
    ("rbac.authorization.k8s.io/v1", "Role", rbac::role),
    ("rbac.authorization.k8s.io/v1", "RoleBinding", rbac::role_binding),
    ("resource.k8s.io/v1", "DeviceClass", resource::device_class),
    ("resource.k8s.io/v1", "DeviceTaintRule", resource::device_taint_rule),
    ("resource.k8s.io/v1", "ResourceClaim", resource::resource_claim),
    ("resource.k8s.io/v1", "ResourceClaimTemplate", resource::resource_claim_template),
    ("resource.k8s.io/v1", "ResourceSlice", resource::resource_slice),
    ("scheduling.k8s.io/v1", "PriorityClass", scheduling::priority_class),
    ("storage.k8s.io/v1", "CSIDriver", storage::csi_driver),
    ("storage.k8s.io/v1", "CSINode", storage::csi_node),
    ("storage.k8s.io/v1", "CSIStorageCapacity", storage::storage_capacity),
    ("storage.k8s.io/v1", "StorageClass", storage::storage_class),
    ("storage.k8s.io/v1", "VolumeAttachment", storage::volume_attachment),
    ("storage.k8s.io/v1", "VolumeAttributesClass", storage::attributes_class),
    ("storagemigration.k8s.io/v1", "StorageVersionMigration", storagemigration::migration),
];

/// Checks a custom resource in a namespace, apart from its schema.
pub fn custom_resource<'n>(object: Value<'n>, errors: &mut Errors<'n>) {
    meta::plain_object_meta(object, dns_subdomain, true, errors);
}

/// Checks a cluster-scoped custom resource, apart from its schema.
pub fn custom_cluster_resource<'n>(object: Value<'n>, errors: &mut Errors<'n>) {
    meta::plain_object_meta(object, dns_subdomain, false, errors);
}

/// Checks an object inside of a custom resource. It needs no name.
pub fn embedded_resource<'n>(object: Value<'n>, errors: &mut Errors<'n>) {
    meta::nameless_object_meta(object, path_segment, errors);
}

/// Returns the name that an object will have. A generated name ends in `xxxxx`.
pub fn final_name<'n>(object: &'n Node<'n>) -> Cow<'n, str> {
    meta::final_name(Value::new(object).get("metadata"))
}

/// Returns the check for the kind of an object, or `None` if the kind has no rules.
pub fn judge_of(resource: &Resource) -> Option<Judge> {
    let own = newest_alike(resource.api_version);
    let is_it = |(version, kind, _): &&(&str, &str, Judge)| *kind == resource.kind && *version == own;
    KINDS.iter().find(is_it).map(|(_, _, judge)| *judge)
}

/// Returns the errors and warnings of one Kubernetes minor version for an object that matches its schema.
pub fn validate<'n>(resource: &Resource<'n, 'n>, minor: Minor, judge: Judge) -> Faults {
    let mut errors = Errors::new(resource, minor);
    let object = Value::new(resource.node);
    judge(object, &mut errors);
    // The API server checks this only when it stores the object, after all other checks have passed.
    if !errors.has_errors() {
        meta::stored(object, &mut errors);
    }
    errors.into_faults()
}
