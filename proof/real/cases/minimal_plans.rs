//! The plans that can lose data, each in its smallest form, so that every run of the gate has one. The long run has their faults.

use std::fs;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::backup::delete;
use super::failover::plan;
use super::planning::{PATIENT, TOPIC, installed, intact};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::platform::Platform;
use crate::real::snapshots::{self, CLASS};
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::Gate, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    case("minimal_plans::drain", drain),
    case("minimal_plans::restore", restore),
    case("minimal_plans::failover", failover),
];

const RECORDS: u32 = 1000;

/// Returns a platform of one combined node.
fn single(stand: &Stand, namespace: &str, values: &Value) -> Result<Platform> {
    let config = json!({ "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1 });
    let node = json!({ "roles": ["broker", "controller"], "replicas": 1, "config": config });
    let platform = Platform::of_profile("nodes", namespace, &["--kube-version", stand.kube_version()]);
    let platform = platform.changed(&json!({ "kafka": node })).changed(values);
    platform.make_namespace(&stand.cluster)?;
    Ok(platform)
}

/// One of two brokers goes under writes. It has the only replica of half of the partitions.
fn drain(stand: &mut Stand) -> Result<String> {
    let factors = ["default", "offsets.topic", "transaction.state.log", "share.coordinator.state.topic"];
    let minimums = ["min.insync.replicas", "transaction.state.log.min.isr", "share.coordinator.state.topic.min.isr"];
    let keys = factors.map(|topic| format!("{topic}.replication.factor")).into_iter().chain(minimums.map(String::from));
    let config: Value = keys.chain(["offsets.topic.num.partitions".to_owned()]).map(|key| (key, 1)).collect();
    let kafka = json!({ "replicas": 2, "rack": { "from": "none" }, "config": config });
    let two = installed(stand, "drained", &json!({ "kafka": kafka }))?;
    let cluster = &stand.cluster;
    let client = Client::outside(cluster, &two, Line::V8)?;
    client.make_topic(TOPIC, 4, 1)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    Applier::of(cluster, &two.with(&["--set", "kafka.replicas=1"]), &["--accept", "single-copy"])?
        .ends(0, &["To move: ", "Broker 1 is empty and unregistered"])?;
    ensure!(two.pods(cluster, "kafka")?.len() == 1, "the drained broker still runs");
    Ok(intact(&client, TOPIC, vec![producer])?.1)
}

/// A platform is backed up, deleted with its PVC, and restored.
fn restore(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let platform = single(stand, "restored", &json!({ "kafka": { "storage": { "disk0": { "class": CLASS } } } }))?;
    stand.changed_to(platform.clone());
    let cluster = &stand.cluster;
    snapshots::with(cluster, |_| {
        Applier::of(cluster, &platform, &[])?.ends(0, &[])?;
        let client = Client::outside(cluster, &platform, Line::V8)?;
        client.make_topic(TOPIC, 2, 1)?;
        let written = client.produce(TOPIC, Some(RECORDS), None, PATIENT)?.finish()?.values;
        Applier::start(cluster, &[&plan(cluster, &platform, "backup", &["backup"])?])?.ends(0, &["has 1 snapshots"])?;
        let get = ["get", "volumesnapshots,volumesnapshotcontents", "-n", &platform.namespace, "-o", "yaml"];
        fs::write(cluster.folder().join("snapshots.yaml"), cluster.ask(&get)?)?;
        delete(cluster, &platform)?;
        let folder = plan(cluster, &platform, "restore", &["restore", "snapshots.yaml"])?;
        Applier::start(cluster, &[&folder])?.ends(0, &["creating persistentvolumeclaim"])?;
        let lost = client.missing(TOPIC, &written)?;
        ensure!(lost == 0 && written.len() == RECORDS as usize, "{lost} of {} records are lost", written.len());
        Ok(format!("{RECORDS} records are back on a new PVC"))
    })
}

/// `west` copies `east`, and takes over.
fn failover(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let small = json!({ "limits": { "memory": "768Mi" }, "requests": { "cpu": "20m" } });
    let copying = json!({
        "kafka": { "listeners": { "external": { "expose": { "nodePort": { "first": 31190 } } } } },
        "connect": { "enabled": true, "replicas": 1, "minReadySeconds": 1, "resources": small },
        "provisioning": { "watcher": { "enabled": false } },
        "mirrors": { "east": { "source": { "bootstrap": "orders-kafka.east.svc.cluster.local:9092" }, "tasks": 1 } },
    });
    let (east, west) = (single(stand, "east", &json!({}))?, single(stand, "west", &copying)?);
    stand.changed_to(east.clone());
    stand.changed_to(west.clone());
    let cluster = &stand.cluster;
    let (source, copy) = (Applier::of(cluster, &east, &[])?, Applier::of(cluster, &west, &[])?);
    source.ends(0, &[])?;
    let in_east = Client::outside(cluster, &east, Line::V8)?;
    in_east.make_topic(TOPIC, 2, 1)?;
    let written = in_east.produce(TOPIC, Some(RECORDS), None, PATIENT)?.finish()?.values;
    copy.ends(0, &[])?;
    let folder = plan(cluster, &west, "failover", &["failover"])?;
    Applier::start(cluster, &[&folder, "--accept", "promote"])?.ends(0, &["02-catch-up: ", "Start the consumers"])?;
    let lost = Client::outside(cluster, &west, Line::V8)?.missing(TOPIC, &written)?;
    ensure!(lost == 0 && written.len() == RECORDS as usize, "{lost} of {} records have no copy", written.len());
    Ok(format!("{RECORDS} records are in the platform that has taken over"))
}
