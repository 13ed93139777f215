//! Settings for metrics, alerts and dashboards, and the pod that measures consumer groups and tests the brokers.

use indexmap::IndexMap;
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::derived::{
    CLIENT, add_program, check_program, client_kafka, measuring_plan, measuring_workload, program_files, program_plan,
    program_workload, refuse_state,
};
use super::{Component, License};
use crate::model::part::format::{Port, Seconds};
use crate::model::part::lines::Feature;
use crate::model::part::resources::Resources;
use crate::model::part::workload::Exporter;
use crate::model::resolved::{Context, DEPLOYMENT, Files, Instance, check_resources};

/// Objects for the Prometheus Operator and for Grafana. They restart no pods.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Monitoring {
    /// Render a PodMonitor, alerts and dashboards. The cluster needs the Prometheus Operator.
    pub enabled: bool,
    /// How Prometheus finds the pods.
    pub scrape: Scrape,
    /// The PodMonitor.
    pub pod_monitors: Labelled,
    /// The alerts.
    pub alerts: Alerts,
    /// The dashboards.
    pub dashboards: Dashboards,
    /// A pod that measures consumer lag, and tests the brokers. Its image, properties and all else that
    /// is not here are those of `provisioning`.
    pub lag: Lag,
    /// Service level objectives (SLOs), in percent. Alerts warn before one is missed. They need `lag`.
    pub objectives: Objectives,
}

/// How Prometheus finds the pods.
#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Scrape {
    /// With a PodMonitor.
    #[default]
    PodMonitor,
    /// With the annotations `prometheus.io/scrape` and `prometheus.io/port`, which all pods have.
    Annotations,
}

/// The settings of the PodMonitor.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Labelled {
    /// Labels by which your Prometheus selects PodMonitors: `release: prometheus`.
    pub labels: IndexMap<String, String>,
    /// Time between two scrapes. Unset or 0: that of your Prometheus.
    pub interval_seconds: Option<Seconds>,
    /// Time limit of one scrape, at most the interval. Unset or 0: that of your Prometheus.
    pub timeout_seconds: Option<Seconds>,
}

/// The alerts of a platform.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Alerts {
    /// Labels by which your Prometheus selects PrometheusRules: `release: prometheus`.
    pub labels: IndexMap<String, String>,
    /// Names of alerts to leave out: `[KafkaWritesSlow]`.
    pub disabled: Vec<String>,
    /// Thresholds by the name of the alert: `KafkaWritesSlow: 500`.
    pub thresholds: IndexMap<String, f64>,
}

/// The dashboards of a platform, each in a ConfigMap.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Dashboards {
    /// Labels by which the sidecar of Grafana finds dashboards.
    pub labels: IndexMap<String, String>,
    /// Annotations for the sidecar: `grafana_folder: Kafka`.
    pub annotations: IndexMap<String, String>,
}

impl Default for Dashboards {
    fn default() -> Dashboards {
        // The default of Grafana's Helm chart.
        let labels = IndexMap::from([("grafana_dashboard".to_owned(), "1".to_owned())]);
        Dashboards { labels, annotations: IndexMap::new() }
    }
}

/// The pod that measures consumer groups and tests the brokers.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Lag {
    /// Deploy this pod.
    pub enabled: bool,
    /// Write a small message to each broker every second, and read it back. `false`: only measure consumer groups.
    pub probe: bool,
    /// Report the lag of each partition too. `false`: only that of each topic, which takes fewer series and less memory.
    pub partitions: bool,
    /// Consumer groups to leave out. A final `*` matches any ending.
    pub ignored_groups: Vec<String>,
    /// CPU and memory.
    pub resources: Resources,
    /// The port that Prometheus scrapes.
    pub port: Port,
}

impl Default for Lag {
    fn default() -> Lag {
        Lag {
            enabled: false,
            probe: true,
            partitions: true,
            // People leave these behind when they look into a topic.
            ignored_groups: vec!["console-consumer-*".to_owned()],
            resources: Resources::of("100m", "512Mi"),
            port: Exporter::default().port,
        }
    }
}

/// The SLOs of a platform, in percent.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Objectives {
    /// Messages that brokers accept.
    pub writes: f64,
    /// Messages that consumers get.
    pub reads: f64,
    /// Messages that consumers get within a second.
    pub latency: f64,
    /// Consumer groups that are not behind. The threshold of the alert `KafkaConsumersBehind` says what that means.
    pub lag: f64,
}

impl Default for Objectives {
    fn default() -> Objectives {
        Objectives { writes: 99.9, reads: 99.9, latency: 99.0, lag: 99.0 }
    }
}

impl Objectives {
    /// Returns all objectives by name.
    pub fn all(&self) -> [(&'static str, f64); 4] {
        [("writes", self.writes), ("reads", self.reads), ("latency", self.latency), ("lag", self.lag)]
    }
}

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "monitoring",
    key: "monitoring",
    title: "Monitoring",
    server: None,
    client_prefixes: CLIENT,
    has_clusters: false,
    clients: &[],
    license: License::Never,
    // cp-helm-charts has no such pod. Its name follows its pattern.
    chart_name: "cp-monitoring",
    chart_ports: &[],
    shared_templates: "configmap configmap-agent configmap-dashboard configmap-program deployment service serviceaccount",
    interfaces: None,
    resolve,
};

/// The topic of the probe.
pub(crate) const TOPIC: &str = "cpgen-probe";

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.monitoring.lag;
    let section = ["monitoring", "lag"];
    if !own.enabled || client_kafka(context, &section, findings).is_none() {
        return Vec::new();
    }
    let Some(kafka) = &context.facts.brokers else { return Vec::new() };
    check_resources(context, &["monitoring", "lag", "resources"], &own.resources, findings);
    let shared = program_workload(context);
    check_program(context, &shared, Feature::OperationClients, "the pod", findings);
    let workload = measuring_workload(context);
    let plan = measuring_plan(context, &COMPONENT, &workload);
    let mut instance = Instance::new(context, &plan);
    let name = format!("{}-program", instance.name);
    add_program(&mut instance, name, true);
    let mut settings = json!({ "ignoredGroups": own.ignored_groups });
    if !own.partitions {
        settings["partitions"] = false.into();
    }
    if own.probe {
        refuse_state(context, "the probe", TOPIC, findings);
        settings["probe"] = json!({ "topic": TOPIC, "replicas": kafka.replication() });
    }
    let mut config = program_files(&plan, kafka, &mut instance);
    config.text("settings.json", format!("{settings:#}\n"));
    // The other settings are in `provisioning`, and the program serves its metrics without an exporter.
    let checked = program_plan(context, &COMPONENT, "monitor", &shared);
    instance.add_files(context, &checked, config, Files::default(), findings);
    instance.add_objects(&plan, DEPLOYMENT);
    vec![instance]
}
