use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::format::{Count, Port, Replicas};
use super::settings::shared_settings;

/// An environment variable: its value, or a map with either `value` or `valueFrom`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Env {
    /// The value.
    pub value: Option<String>,
    /// The source of the value, as in a container: `{ secretKeyRef: { name: NAME, key: KEY } }`.
    pub value_from: Option<Value>,
}

/// The ServiceAccount of the pods.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ServiceAccount {
    /// Name of an existing ServiceAccount. Empty: cpgen renders one for this component.
    pub name: String,
    /// Annotations of the rendered ServiceAccount, for example for workload identity in a cloud.
    pub annotations: IndexMap<String, String>,
    /// Give the pods a token for the API server. Kafka needs none, but sidecars such as the Vault agent do.
    pub mount_token: bool,
}

/// Labels and annotations of the client Service.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ServiceSettings {
    /// Additional labels of the client Service.
    pub labels: IndexMap<String, String>,
    /// Additional annotations of the client Service.
    pub annotations: IndexMap<String, String>,
}

/// The PodDisruptionBudget. It is rendered only for two or more replicas: with one replica it would block every drain
/// of a node.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct DisruptionBudget {
    /// Render a PodDisruptionBudget if there are at least two replicas.
    pub enabled: bool,
    /// Number of pods that may be unavailable at the same time.
    pub max_unavailable: Count,
}

impl Default for DisruptionBudget {
    fn default() -> DisruptionBudget {
        DisruptionBudget { enabled: true, max_unavailable: Count(1) }
    }
}

/// An autoscaler chooses the number of pods. Manifests then leave it out, so that applying them does not undo its choice.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Autoscaling {
    /// Highest number of pods. The lowest is `replicas`. Unset: there is no HorizontalPodAutoscaler, because another
    /// tool, such as KEDA, scales the pods.
    pub max_replicas: Option<Replicas>,
    /// Average CPU usage at which pods are added, in percent of the CPU request.
    pub cpu_percent: Count,
}

impl Default for Autoscaling {
    fn default() -> Autoscaling {
        Autoscaling { max_replicas: None, cpu_percent: Count(75) }
    }
}

/// Who may connect to the pods. Network plugins without support for NetworkPolicies ignore it.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct NetworkPolicySettings {
    /// Let only pods of this platform connect, and those in `from`. Metrics and exposed ports stay open to all.
    pub enabled: bool,
    /// Other clients, as in a NetworkPolicy: `[{ podSelector: { matchLabels: { app: shop } } }]`.
    pub from: Vec<Value>,
}

/// Metrics for Prometheus. The JMX exporter of Confluent's images runs as a Java agent in the main process.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Exporter {
    /// Run the JMX exporter.
    pub enabled: bool,
    /// The port that Prometheus scrapes.
    pub port: Port,
    /// The whole configuration file of the JMX exporter, as YAML. It replaces cpgen's own rules, which its alerts and
    /// dashboards need. To add rules, use `extraRules`.
    pub rules: Option<Value>,
    /// MBeans and rules in addition to cpgen's own, under a name that you choose. They restart no pods.
    pub extra_rules: IndexMap<String, ExtraRules>,
}

/// Further metrics of the JMX exporter.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ExtraRules {
    /// The MBeans to read: `["debezium.*:*"]`. The exporter reads no others than these and cpgen's own.
    pub object_names: Vec<String>,
    /// Rules as the JMX exporter has them: `[{ pattern: "debezium.*" }]`. They come after cpgen's, and the first match wins.
    pub rules: Vec<Value>,
}

impl Default for Exporter {
    fn default() -> Exporter {
        Exporter { enabled: true, port: Port(9404), rules: None, extra_rules: IndexMap::new() }
    }
}

/// How a StatefulSet starts and replaces its pods.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Rollout {
    /// Replace pods automatically, or only when you delete them.
    pub strategy: Strategy,
    /// Update only pods with this number or a higher one: 2 leaves pods 0 and 1 as they are.
    pub partition: u32,
    /// Start all pods at once, or one after another. Kubernetes does not allow you to change this later.
    pub pod_management: PodManagement,
    /// The most brokers that cpgen stops together. Only the section `kafka` has this key.
    #[serde(skip)]
    pub batch: Count,
}

/// How the StatefulSets of brokers start and replace their pods.
// These are the keys of `Kafka::rollout`, whose public type is `Rollout`.
#[derive(Deserialize, Serialize, JsonSchema)]
#[serde(remote = "Rollout", default = "Rollout::default", deny_unknown_fields, rename_all = "camelCase")]
#[schemars(rename = "BrokerRollout")]
pub(crate) struct BrokerRollout {
    /// Replace pods automatically, or only when you delete them.
    strategy: Strategy,
    /// Update only pods with this number or a higher one: 2 leaves pods 0 and 1 as they are.
    partition: u32,
    /// Start all pods at once, or one after another. Kubernetes does not allow you to change this later.
    pod_management: PodManagement,
    /// The most brokers that cpgen stops together in `apply`, `rollback`, `restart` and the GitOps runner. The live replica
    /// lists decide which brokers these are. Changing it restarts nothing.
    batch: Count,
}

/// The pod management policies of a StatefulSet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
pub enum PodManagement {
    /// All pods start at once. A quorum needs this.
    #[default]
    Parallel,
    /// Each pod starts when the one before is Ready. Not possible for KRaft controllers; brokers also need
    /// `kafka.rollGate.giveUpAfterSeconds`.
    OrderedReady,
}

/// The update strategies of a StatefulSet.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub enum Strategy {
    /// Kubernetes replaces one pod at a time, from the highest number down, and waits until the new pod is Ready.
    RollingUpdate,
    /// Kubernetes replaces a pod only when you delete it.
    OnDelete,
}

impl Default for Rollout {
    fn default() -> Rollout {
        Rollout {
            strategy: Strategy::RollingUpdate,
            partition: 0,
            pod_management: PodManagement::default(),
            batch: Count(1),
        }
    }
}

shared_settings! { workload_struct! {} }

impl Workload {
    /// True if `config` or `configFromSecrets` has this property.
    pub(crate) fn sets(&self, property: &str) -> bool {
        self.config.contains_key(property) || self.config_from_secrets.contains_key(property)
    }
}
