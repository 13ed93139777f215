//! A change cuts a combined node off its quorum, so that it runs but never finishes its start. The change reaches only that node,
//! and a rollback replaces only that node.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::ward::{Ward, under_writes};
use super::{ENDURING, IMPATIENT, NAMESPACE};
use crate::real::applier::Applier;
use crate::real::cases::planning::installed;
use crate::real::cluster::api::{has, name};
use crate::real::cluster::control_plane::ADDRESS;
use crate::real::cluster::process::wait;
use crate::real::stand::Stand;

pub(super) fn run(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    // The kubelet would restart a frozen node in the middle of the scene.
    let kafka = json!({ "roles": ["broker", "controller"], "probes": { "liveness": { "failureThreshold": 1000 } } });
    let platform = installed(stand, NAMESPACE, &json!({ "kafka": kafka, "kraft": null }))?;
    let ward = Ward { cluster: &stand.cluster, platform };
    let client = ward.client()?;
    let lines = [
        under_writes(&client, IMPATIENT, "repeated and rolled back", || repeated(&ward))?,
        under_writes(&client, ENDURING, "rolled back without a leader", || without_leader(&ward))?,
    ];
    Ok(lines.join(" | "))
}

fn repeated(ward: &Ward) -> Result<()> {
    let (broken, _) = break_one_node(ward)?;
    without_recovery(ward.sh(&format!("cpgen status -n {NAMESPACE} -o json || [ $? = 1 ]"))?)?;
    ward.stops(&[], || fails(ward, &["--timeout", "40s"]))?;
    // The acceptance has its effect after three minutes without progress.
    ward.stops(&[], || fails(ward, &["--timeout", "210s", "--accept", "needed-pod"]))?;
    ward.stops(&[name(&broken)], || without_recovery(rollback(ward)?.ends(0, &["complete"])?))
}

fn without_leader(ward: &Ward) -> Result<()> {
    let (broken, working) = break_one_node(ward)?;
    ward.cluster.signal(&working[0], "STOP")?;
    ward.wait_for_no_leader(&working[1])?;
    ward.stops(&[name(&broken)], || {
        let mut run = rollback(ward)?;
        run.says(&[&format!("stopping {}", name(&broken))])?;
        let is_successor = |pod: &Value| name(pod) == name(&broken) && uid(pod) != uid(&broken);
        wait("the replacement", Duration::from_secs(300), || {
            ward.pods()?.into_iter().find(is_successor).with_context(|| run.log())
        })?;
        ward.cluster.signal(&working[0], "CONT")?;
        without_recovery(run.ends(0, &["complete"])?)
    })
}

/// Applies the change. Returns the pod that it has broken, and the two others.
fn break_one_node(ward: &Ward) -> Result<(Value, Vec<Value>)> {
    let (before, log) = (ward.pods()?, fails(ward, &["--timeout", "90s"])?);
    let is_untouched =
        |pod: &Value| pod["metadata"]["deletionTimestamp"].is_null() && before.iter().any(|old| uid(old) == uid(pod));
    let (working, mut replaced): (Vec<Value>, Vec<Value>) = ward.pods()?.into_iter().partition(is_untouched);
    ensure!(working.len() == 2 && replaced.len() == 1, "{} of 3 pods are untouched:\n{log}", working.len());
    let broken = replaced.remove(0);
    let status = &broken["status"]["containerStatuses"][0];
    ensure!(!has(&broken, "Ready") && status["restartCount"] == 0, "it does not hang in its start: {status}");
    // Kafka says this of the metadata log after a clean stop too.
    let own_log = ward.cluster.ask(&["logs", name(&broken), "-n", NAMESPACE])?;
    ensure!(own_log.contains("Recovering unflushed segment"), "nothing looks like a recovery:\n{own_log}");
    Ok((broken, working))
}

/// Applies values with which a node looks for the voters where no Kafka listens, and takes no connection from them.
fn fails(ward: &Ward, flags: &[&str]) -> Result<String> {
    let voters = [0, 1, 2].map(|id| format!("orders-kafka-{id}.orders-kafka-headless.{NAMESPACE}.svc.cluster.local"));
    let pod = json!({ "hostAliases": [{ "ip": ADDRESS, "hostnames": voters }] });
    let cut_off = ward.platform.changed(&json!({
        "kafka": { "config": { "listener.name.controller.max.connections": 0 } },
        "patches": [{ "target": { "kind": "StatefulSet" }, "merge": { "spec": { "template": { "spec": pod } } } }],
    }));
    let log = Applier::of(ward.cluster, &cut_off, flags)?.ends(1, &["worked before this change", "to go back"])?;
    ensure!(!log.contains("--accept needed-pod"), "it offers to spread the change:\n{log}");
    without_recovery(log)
}

fn rollback(ward: &Ward) -> Result<Applier> {
    Applier::command(ward.cluster, "rollback", &["-n", NAMESPACE])
}

fn without_recovery(said: String) -> Result<String> {
    ensure!(!said.contains("log recovery") && !said.contains("recovers its logs"), "it sees a recovery:\n{said}");
    Ok(said)
}

fn uid(pod: &Value) -> &Value {
    &pod["metadata"]["uid"]
}
