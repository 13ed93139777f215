//! What a process reports about itself. Whatever the source, each series has the name that cpgen's exporter rules give it.

use std::collections::BTreeMap;

use serde_json::Value;

use super::log::root_of_trace;
use super::traffic::Window;
use crate::manifest::json::text;

/// The state of a connector, and of a task. From the REST API they also have the label `cause`.
pub const CONNECTOR_STATE: &str = "kafka_connect_connector_metrics";
pub const TASK_STATE: &str = "kafka_connect_connector_task_metrics";
/// The offset or transaction id that a member of a quorum has reached.
pub const RAFT_OFFSET: &str = "kafka_server_raft_metrics_log_end_offset";
pub const ZOOKEEPER_OFFSET: &str = "zookeeper_zxid";
/// The upper half of the zxid, of which [`ZOOKEEPER_OFFSET`] is the lower.
pub const ZOOKEEPER_EPOCH: &str = "zookeeper_epoch";
/// 1 for the leader of a quorum.
pub const IS_ACTIVE: &str = "kafka_controller_kafkacontroller_activecontrollercount";
pub const IS_ZOOKEEPER_LEADER: &str = "zookeeper_is_leader";
/// Its label `state` is `follower`, `observer` and so on.
pub const RAFT_STATE: &str = "kafka_server_raft_metrics_current_state";
/// The id of the leader that a controller has last known, or -1.
pub const RAFT_LEADER: &str = "kafka_server_raft_metrics_current_leader";
/// The age in milliseconds of the last record that a controller has applied.
pub const APPLY_LAG: &str = "kafka_controller_kafkacontroller_lastappliedrecordlagms";

#[derive(Clone, Debug, Default)]
pub struct Metrics {
    series: BTreeMap<String, Vec<Sample>>,
    pub(super) windows: Vec<Window>,
}

#[derive(Clone, Debug)]
pub struct Sample {
    labels: BTreeMap<String, String>,
    pub value: f64,
}

impl Sample {
    pub fn label(&self, name: &str) -> &str {
        self.labels.get(name).map_or("", String::as_str)
    }
}

impl Metrics {
    pub fn samples(&self, name: &str) -> &[Sample] {
        self.series.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the sum of a series, or `None` if the process does not report it.
    pub fn count(&self, name: &str) -> Option<u64> {
        self.series.get(name).map(|samples| samples.iter().map(|sample| sample.value).sum::<f64>() as u64)
    }

    pub fn has_prefix(&self, prefix: &str) -> bool {
        self.series.keys().any(|name| name.starts_with(prefix))
    }

    fn add<'t>(&mut self, name: &str, labels: impl IntoIterator<Item = (&'t str, &'t str)>, value: f64) {
        let labels = labels.into_iter().map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
        self.series.entry(name.to_owned()).or_default().push(Sample { labels, value });
    }

    /// Reads the text format of Prometheus.
    pub fn of_exporter(page: &str) -> Metrics {
        let mut metrics = Metrics::default();
        let is_ours = |line: &&str| ["kafka_", "ksql_", "cpgen_"].iter().any(|prefix| line.starts_with(prefix));
        for line in page.lines().filter(is_ours) {
            let Some((series, Ok(value))) = line.rsplit_once(' ').map(|(series, value)| (series, value.parse())) else {
                continue;
            };
            let (name, labels) = series.split_once('{').unwrap_or((series, ""));
            metrics.series.entry(name.to_owned()).or_default().push(Sample { labels: labels_of(labels), value });
        }
        metrics
    }

    /// Reads Jolokia's replies to patterns of MBeans, one a line. `None` if there is no reply.
    pub fn of_jolokia(replies: &str) -> Option<Metrics> {
        let lines = replies.lines().filter(|line| line.starts_with('{'));
        let replies: Vec<Value> = lines.map(|line| serde_json::from_str(line).ok()).collect::<Option<_>>()?;
        let mut metrics = Metrics::default();
        for (mbean, attributes) in replies.iter().filter_map(|reply| reply["value"].as_object()).flatten() {
            if let Some(window) = Window::of_mbean(mbean, attributes) {
                metrics.windows.push(window);
                continue;
            }
            // Jolokia puts an error message in the place of an attribute that its policy hides.
            if let Some(state) = attributes["current-state"].as_str().filter(|state| !state.contains(' ')) {
                metrics.add(RAFT_STATE, [("state", state)], 1.0);
            }
            if let Some(leader) = attributes["current-leader"].as_f64() {
                metrics.add(RAFT_LEADER, [], leader);
            }
            let (Some((domain, keys)), Some(value)) = (mbean.split_once(':'), attributes["Value"].as_f64()) else {
                continue;
            };
            let mut labels: BTreeMap<&str, &str> = keys.split(',').filter_map(|pair| pair.split_once('=')).collect();
            let [kind, name] = ["type", "name"].map(|key| labels.remove(key).unwrap_or_default());
            match name {
                "LogEndOffset" => metrics.add(RAFT_OFFSET, [], value),
                _ => metrics.add(
                    &format!("{domain}_{kind}_{name}").replace(['.', '-'], "_").to_lowercase(),
                    labels,
                    value,
                ),
            }
        }
        (!replies.is_empty()).then_some(metrics)
    }

    /// Reads ZooKeeper's reply to `srvr`. A server outside the quorum has no `Mode`.
    pub fn of_zookeeper(reply: &str) -> Metrics {
        let field = |name: &str| reply.lines().find_map(|line| line.strip_prefix(name));
        let mut metrics = Metrics::default();
        metrics.add(IS_ZOOKEEPER_LEADER, [], f64::from(matches!(field("Mode: "), Some("leader" | "standalone"))));
        if let Some(zxid) = field("Zxid: 0x").and_then(|digits| u64::from_str_radix(digits, 16).ok()) {
            // The upper half is the epoch, which a follower only shows after the next transaction.
            metrics.add(ZOOKEEPER_OFFSET, [], f64::from(zxid as u32));
            metrics.add(ZOOKEEPER_EPOCH, [], f64::from((zxid >> 32) as u32));
        }
        metrics
    }

    /// Reads Connect's reply to `/connectors?expand=status`.
    pub fn of_connect(reply: &str) -> Option<Metrics> {
        let connectors: Value = serde_json::from_str(reply.split_once("\r\n\r\n")?.1).ok()?;
        let mut metrics = Metrics::default();
        metrics.add("kafka_connect_connect_worker_metrics_connector_count", [], connectors.as_object()?.len() as f64);
        for (name, connector) in connectors.as_object()? {
            let status = &connector["status"];
            let tasks = status["tasks"].as_array()?.iter().map(|task| (TASK_STATE, task));
            for (series, part) in [(CONNECTOR_STATE, &status["connector"])].into_iter().chain(tasks) {
                let (state, cause) = (text(part, "/state").to_lowercase(), root_of_trace(text(part, "/trace")));
                metrics.add(series, [("connector", name.as_str()), ("status", &state), ("cause", &cause)], 1.0);
            }
        }
        Some(metrics)
    }
}

/// Reads `name="value",...}`.
fn labels_of(text: &str) -> BTreeMap<String, String> {
    let (mut labels, mut characters) = (BTreeMap::new(), text.chars());
    loop {
        let name: String =
            characters.by_ref().skip_while(|next| *next == ',').take_while(|next| *next != '=').collect();
        if characters.next() != Some('"') {
            return labels;
        }
        let mut value = String::new();
        while let Some(next) = characters.next().filter(|next| *next != '"') {
            value.extend(if next == '\\' { characters.next() } else { Some(next) });
        }
        labels.insert(name, value);
    }
}
