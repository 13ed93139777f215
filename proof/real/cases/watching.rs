//! Monitoring: every running component has its exporter, with the metrics that its rules name.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use regex::Regex;
use serde_json::Value;

use super::booting::{BOOT, kraft, line, zookeeper};
use super::connecting::{delete, put, sink, source};
use super::{Case, Shape, Shared, When};
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::prometheus::{Prometheus, STAND_INS};
use crate::real::stand::Stand;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case {
        name: "watching::kraft",
        shape: Shape::Real(Shared::Kraft),
        when: When::Long,
        run: |stand| scrape(stand, kraft, KRAFT),
    },
    Case {
        name: "watching::zookeeper",
        shape: Shape::Real(Shared::Zookeeper),
        when: When::Long,
        run: |stand| scrape(stand, zookeeper, ZOOKEEPER),
    },
];

/// A component, the metrics that alerts use, and the maximum number of series per pod.
type Expected = (&'static str, &'static [&'static str], usize);

const BROKER: &[&str] = &[
    "kafka_server_replicamanager_underreplicatedpartitions",
    "kafka_server_replicamanager_underminisrpartitioncount",
    "kafka_log_logmanager_offlinelogdirectorycount",
    "kafka_server_kafkaserver_brokerstate",
    "kafka_network_requestmetrics_requestspersec",
    "kafka_server_brokertopicmetrics_bytesinpersec",
];

/// The consumer group that has read the records of this case, and the probe.
const MONITOR: Expected = (
    "monitoring",
    &[
        "kminion_kafka_consumer_group_topic_lag{group_id=\"reader-watched\",topic_name=\"watched\"} 0",
        "kminion_end_to_end_messages_received_total{partition_id=\"2\"}",
    ],
    300,
);

const KRAFT: &[Expected] = &[
    MONITOR,
    (
        "kraft",
        &["kafka_controller_kafkacontroller_offlinepartitionscount", "kafka_server_raft_metrics_current_state"],
        600,
    ),
    ("kafka", BROKER, 3_000),
];

const ZOOKEEPER: &[Expected] = &[
    MONITOR,
    ("zookeeper", &["zookeeper_outstandingrequests"], 400),
    ("kafka", BROKER, 3_000),
    ("connect", &["kafka_connect_connect_worker_metrics_connector_count"], 1_500),
];

/// Applies a platform with the pod that watches consumer groups and sends test messages.
pub fn monitored(cluster: &Cluster, platform: &Platform) -> Result<Platform> {
    let platform = platform.with(&["--set", "monitoring.lag.enabled=true"]);
    platform.apply(cluster)?;
    platform.wait(cluster, BOOT)?;
    Ok(platform)
}

/// Deletes this pod, because other cases use the platform without it.
pub fn unmonitored(cluster: &Cluster, platform: &Platform) -> Result<()> {
    cluster.ask(&["delete", &format!("deployment/{}-monitoring", platform.name), "-n", &platform.namespace])?;
    Ok(())
}

fn scrape(stand: &mut Stand, wanted: fn(&Stand) -> Platform, expected: &[Expected]) -> Result<String> {
    let wanted = wanted(stand);
    let platform = stand.platform(wanted)?;
    let platform = monitored(&stand.cluster, &platform)?;
    // Metrics of requests and topics exist only after the first request.
    let client = Client::inside(&stand.cluster, &platform, line(&platform))?;
    client.make_topic("watched", 6, 3)?;
    let sent = client.produce("watched", Some(100), None, "")?.finish()?;
    ensure!(client.missing_for("reader-watched", "watched", &sent.values)? == 0, "records are lost");
    let mut said = Vec::new();
    for (component, names, limit) in expected {
        let pods = platform.pods(&stand.cluster, component)?;
        ensure!(!pods.is_empty(), "{component} has no pods");
        for pod in pods {
            let page = wait("metrics", Duration::from_secs(60), || {
                let page = stand.cluster.fetch(&pod, 9404, "/metrics")?;
                for name in *names {
                    let is_there = page.lines().any(|line| line.starts_with(name));
                    ensure!(is_there, "{component} shows no {name} among {} lines", page.lines().count());
                }
                Ok(page)
            })?;
            let series: Vec<&str> = page.lines().filter(|line| !line.starts_with('#') && !line.is_empty()).collect();
            ensure!(series.len() <= *limit, "{component} shows {} series, more than {limit}", series.len());
            if said.len() < expected.len() && !said.iter().any(|one: &String| one.starts_with(component)) {
                said.push(format!("{component} {} series", series.len()));
            }
        }
    }
    // Metrics of connectors exist as long as there is one.
    let workers = platform.pods(&stand.cluster, "connect")?;
    if let Some(worker) = workers.first() {
        put(worker, "watched-source", &source())?;
        put(worker, "watched-sink", &sink())?;
    }
    let (queries, seconds) = ask_everything(stand, &platform)?;
    if let Some(worker) = workers.first() {
        delete(worker, "watched-source")?;
        delete(worker, "watched-sink")?;
    }
    unmonitored(&stand.cluster, &platform)?;
    Ok(format!("{}, {queries} queries; a scrape takes up to {seconds:.2} s", said.join(", ")))
}

/// Beginnings of metrics that other programs serve, or that exist only after a failure.
const ELSEWHERE: &[&str] = &[
    "certmanager_",
    // Only with TLS. The case `strict::renewal` reads it.
    "kafka_server_certificatemetrics_",
    // The names in the exporter's version 1.
    "jvm_memory_used_bytes",
    "jvm_memory_max_bytes",
    // In these tests, a recorder stands in for these servers.
    "kafka_schema_registry_",
    "kafka_rest_",
    "ksql_",
    "kafka_consumer_",
];

/// Asks a real Prometheus each query of the alerts and dashboards. Every metric in them must have a series, and no alert
/// may fire. Returns the number of queries, and the median time of the slowest pod's scrapes.
fn ask_everything(stand: &Stand, platform: &Platform) -> Result<(usize, f64)> {
    let prometheus = Prometheus::start(&stand.cluster, platform)?;
    let mut queries = BTreeSet::new();
    let rules: Value = serde_yaml::from_str(&platform.show(&["alerts"])?)?;
    collect(&rules, &mut queries);
    for name in platform.show(&["dashboards"])?.lines() {
        collect(&serde_json::from_str(&platform.show(&["dashboards", name])?)?, &mut queries);
    }
    let selector = Regex::new(r#"[a-z0-9_:]+\{(?:"[^"]*"|[^}"])*\}"#)?;
    let selectors: BTreeSet<&str> =
        queries.iter().flat_map(|query| selector.find_iter(query)).map(|found| found.as_str()).collect();
    let is_recorder = |one: &str| STAND_INS.iter().any(|name| one.contains(&format!("\"orders-{name}-")));
    let own = |one: &&&str| {
        let is_failure = one.contains("error!=") || one.contains("status=\"failed\"");
        !ELSEWHERE.iter().any(|prefix| one.starts_with(prefix)) && !is_failure && !is_recorder(one)
    };
    wait("a series for every metric", Duration::from_secs(60), || {
        let mut missing = Vec::new();
        for selector in selectors.iter().filter(own) {
            if prometheus.ask(selector)?.is_empty() {
                missing.push(*selector);
            }
        }
        ensure!(missing.is_empty(), "without a series: {}", missing.join("\n"));
        Ok(())
    })?;
    for query in &queries {
        prometheus.ask(query)?;
    }
    prometheus.was_quiet()?;
    let slowest = prometheus.ask("max(quantile_over_time(0.5, scrape_duration_seconds[10m]))")?;
    let seconds = slowest.first().and_then(|one| one["value"][1].as_str()).context("no scrape")?;
    Ok((queries.len(), seconds.parse()?))
}

/// Collects the values of all fields `expr`.
fn collect(value: &Value, queries: &mut BTreeSet<String>) {
    match value {
        Value::Object(map) => {
            if let Some(Value::String(query)) = map.get("expr") {
                let all = query.replace("$group_id", ".+").replace("$topic", ".+");
                queries.insert(all.replace("$__rate_interval", "10s"));
            }
            map.values().for_each(|value| collect(value, queries));
        }
        Value::Array(list) => list.iter().for_each(|value| collect(value, queries)),
        _ => {}
    }
}
