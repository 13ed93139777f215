//! Alerts and service levels for Prometheus, and dashboards for Grafana. `alerts.yaml`, `objectives.yaml` and `dashboards/`
//! contain them in a short form, and `metrics.yaml` describes the metrics in them.

mod alerts;
mod dashboards;
pub(crate) mod errors;
mod metrics;
mod objectives;
mod scope;

use kube_verdict::source::Source;
use kube_verdict::yaml;
use serde::de::DeserializeOwned;

pub use alerts::{Alert, alerts, rules, threshold};
pub use dashboards::{Dashboard, dashboards};
pub use metrics::{Metric, MetricGroup, metrics, names};
pub use objectives::{Objective, levels, objectives};
pub use scope::{Part, Scope, word};

/// Reads one of the files in this folder. The tests read all of them.
fn parsed<T: DeserializeOwned + Default>(text: &str) -> T {
    let documents = yaml::read(&Source::new("monitoring", text)).unwrap_or_default();
    let first = documents.into_iter().next().and_then(|document| serde_json::from_value(document.value).ok());
    first.unwrap_or_default()
}
