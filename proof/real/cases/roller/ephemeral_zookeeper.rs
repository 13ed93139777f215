//! ZooKeeper servers that all crash keep their pods, because their ephemeral disks have the only copy of the metadata.

use std::thread;
use std::time::Duration;

use anyhow::{Result, anyhow, ensure};
use serde_json::{Value, json};

use super::ward::{Ward, under_writes};
use super::{ENDURING, NAMESPACE};
use crate::real::applier::Applier;
use crate::real::cases::planning::{TOPIC, installed};
use crate::real::cluster::api::name;
use crate::real::cluster::process::wait;
use crate::real::stand::Stand;

/// Brokers read the settings of a topic from ZooKeeper each time that a client asks.
const SETTING: &str = "retention.ms=123456789";

fn resources(memory: &str) -> Value {
    json!({ "requests": { "cpu": "20m" }, "limits": { "memory": memory } })
}

pub(super) fn run(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    let storage = json!({ "data": { "ephemeral": true }, "log": { "ephemeral": true } });
    let values = json!({
        "platform": { "version": "7.9.2", "metadata": "zookeeper" },
        "kraft": null,
        "zookeeper": { "replicas": 3, "minReadySeconds": 3, "storage": storage, "resources": resources("512Mi") },
    });
    let platform = installed(stand, NAMESPACE, &values)?;
    let ward = Ward { cluster: &stand.cluster, platform };
    let client = ward.client()?;
    client.tool("kafka-configs", &["--topic", TOPIC, "--alter", "--add-config", SETTING])?;
    under_writes(&client, ENDURING, "crash loops", || {
        ward.stops(&[], || while_servers_crash(&ward, || raise_memory(&ward)))?;
        ward.platform.wait_for(ward.cluster, "zookeeper", 3, 420)?;
        wait("a healthy platform", Duration::from_secs(180), || ward.sh(&format!("cpgen status -n {NAMESPACE}")))?;
        let settings = client.tool("kafka-configs", &["--topic", TOPIC, "--describe"])?;
        ensure!(settings.contains(SETTING), "ZooKeeper has lost its data: {settings}");
        Ok(())
    })
}

/// Kills each server as soon as it starts, as the kernel does if it lacks memory.
fn while_servers_crash(ward: &Ward, work: impl FnOnce() -> Result<String> + Send) -> Result<String> {
    let servers = ward.platform.pods(ward.cluster, "zookeeper")?;
    thread::scope(|scope| {
        let work = scope.spawn(work);
        while !work.is_finished() {
            for server in &servers {
                // During the kubelet's back-off, there is no process.
                let _ = ward.cluster.signal(server, "KILL");
            }
            thread::sleep(Duration::from_millis(300));
        }
        work.join().map_err(|_| anyhow!("a thread panicked"))?
    })
}

fn raise_memory(ward: &Ward) -> Result<String> {
    wait("three crash loops", Duration::from_secs(180), || {
        for server in ward.platform.pods(ward.cluster, "zookeeper")? {
            let status = &server["status"]["containerStatuses"][0];
            let is_looping = status["restartCount"].as_u64() >= Some(2) && status["state"]["running"].is_null();
            ensure!(is_looping, "{}: {status}", name(&server));
        }
        Ok(())
    })?;
    let larger = ward.platform.changed(&json!({ "zookeeper": { "resources": resources("640Mi") } }));
    Applier::of(ward.cluster, &larger, &["--timeout", "60s"])?.ends(1, &["risk[only-copy]"])
}
