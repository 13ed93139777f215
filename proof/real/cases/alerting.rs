//! Things break on real nodes, and the alerts about them fire.

use std::fs;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::booting::{BOOT, kraft, line};
use super::connecting::{put, sink};
use super::failing::disk_of;
use super::{Case, Shape, Shared, When};
use crate::offsets;
use crate::real::client::Client;
use crate::real::cluster::api::name;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::prometheus::Prometheus;
use crate::real::stand::Stand;

/// These cases run on real nodes.
pub const CASES: &[Case] =
    &[Case { name: "alerting::fires", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: fires }];

/// Adds a Connect worker, the monitoring pod, and a second disk for each broker.
const MORE: [&str; 4] = [
    "--set",
    "connect.enabled=true,connect.replicas=1,monitoring.lag.enabled=true",
    "--set",
    "kafka.storage.disk1.size=500Gi,kafka.storage.disk1.class=fast",
];

/// Breaks one thing after another, and waits for the alerts.
fn fires(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    stand.clear()?;
    let platform = kraft(stand).with(&MORE);
    let platform = stand.platform(platform)?;
    platform.wait(&stand.cluster, BOOT)?;
    let prometheus = Prometheus::start(&stand.cluster, &platform)?;
    let begin = Instant::now();
    fail_tasks(stand, &platform)?;
    delete_unread(stand, &platform)?;
    let mut fired = expect(&prometheus, &["KafkaRecordsMissed", "ConnectRecordsSkipped"])?;
    fired += lose_disk(stand, &platform, &prometheus)?;
    fired += expect(&prometheus, &["ConnectTaskFailed"])?;
    // Without controllers, brokers take long to stop.
    for (component, left) in [("kafka", 0), ("kraft", 1)] {
        let set = format!("statefulset/{}-{component}", platform.name);
        stand.cluster.ask(&["scale", &set, &format!("--replicas={left}"), "-n", &platform.namespace])?;
        let rest = format!("app.kubernetes.io/name={component},apps.kubernetes.io/pod-index!=0");
        stand.cluster.ask(&[
            "wait",
            "--for=delete",
            "pod",
            "-l",
            &rest,
            "-n",
            &platform.namespace,
            "--timeout=300s",
        ])?;
    }
    fired += expect(&prometheus, &["KafkaNoController", "KafkaProbeFails", "KafkaErrorBudgetBurnsFast"])?;
    stand.clear()?;
    Ok(format!("{fired} alerts fired within {} s", begin.elapsed().as_secs()))
}

/// Waits until all of these alerts fire, and returns their number.
fn expect(prometheus: &Prometheus, alerts: &[&str]) -> Result<usize> {
    for alert in alerts {
        wait(alert, Duration::from_secs(480), || {
            let firing = prometheus.ask(&format!("ALERTS{{alertname=\"{alert}\",alertstate=\"firing\"}}"))?;
            ensure!(!firing.is_empty(), "it does not fire");
            Ok(())
        })?;
    }
    Ok(alerts.len())
}

/// One connector cannot write its file, and another one leaves out records that it does not understand.
fn fail_tasks(stand: &Stand, platform: &Platform) -> Result<()> {
    let inside = Client::inside(&stand.cluster, platform, line(platform))?;
    inside.make_topic("lines", 1, 3)?;
    inside.produce("lines", Some(10), None, "")?.finish()?;
    let worker = &platform.pods(&stand.cluster, "connect")?[0];
    let mut stuck = sink();
    stuck["file"] = json!("/no/such/folder");
    let mut lax = sink();
    lax["value.converter"] = json!("org.apache.kafka.connect.converters.LongConverter");
    lax["errors.tolerance"] = json!("all");
    put(worker, "stuck", &stuck)?;
    put(worker, "lax", &lax)
}

/// Deletes records that a consumer group has not read.
fn delete_unread(stand: &Stand, platform: &Platform) -> Result<()> {
    let outside = Client::outside(&stand.cluster, platform, line(platform))?;
    outside.make_topic("deleted", 1, 3)?;
    offsets::reset("late", "deleted", "--to-earliest", |args| {
        outside.tool("kafka-consumer-groups", &args.split(' ').collect::<Vec<_>>())
    })?;
    outside.produce("deleted", Some(100), None, "")?.finish()?;
    let file = stand.cluster.folder().join("offsets.json");
    let all = json!({ "version": 1, "partitions": [{ "topic": "deleted", "partition": 0, "offset": -1 }] });
    fs::write(&file, all.to_string())?;
    outside.tool("kafka-delete-records", &["--offset-json-file", &file.display().to_string()])?;
    Ok(())
}

/// Stops a broker, writes records without it, and breaks a disk of the broker that has them. When the first broker returns, it
/// leads these partitions without the records.
fn lose_disk(stand: &Stand, platform: &Platform, prometheus: &Prometheus) -> Result<usize> {
    let (cluster, namespace) = (&stand.cluster, platform.namespace.as_str());
    let inside = Client::inside(cluster, platform, line(platform))?;
    inside.make_topic("safe", 12, 3)?;
    let create = ["--create", "--topic", "unsafe", "--replica-assignment", &["1:2"; 12].join(",")];
    let lax = ["--config", "unclean.leader.election.enable=true", "--config", "min.insync.replicas=1"];
    inside.tool("kafka-topics", &[&create[..], &lax].concat())?;
    let pods = platform.pods(cluster, "kafka")?;
    let node = pods[2]["spec"]["nodeName"].as_str().context("not scheduled")?;
    cluster.ask(&["cordon", node])?;
    cluster.ask(&["delete", "pod", name(&pods[2]), "-n", namespace, "--timeout=300s"])?;
    inside.produce("unsafe", Some(1_000), None, "")?.finish()?;
    let folder = disk_of(stand, namespace, &format!("disk1-{}", name(&pods[1])))?;
    fs::rename(folder.join("logs"), folder.join("lost"))?;
    let alerts = ["KafkaDiskFailed", "KafkaPartitionsOffline", "KafkaBelowMinInsyncReplicas"];
    let fired = expect(prometheus, &alerts)?;
    cluster.ask(&["uncordon", node])?;
    Ok(fired + expect(prometheus, &["KafkaMessagesLost"])?)
}
