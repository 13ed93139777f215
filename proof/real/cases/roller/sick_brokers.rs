//! The roller beside sick brokers and after a kill, with three combined nodes in strict mode. No write may take over 30 seconds.

use anyhow::{Result, ensure};
use serde_json::json;

use super::ward::{Ward, under_writes};
use super::{IMPATIENT, NAMESPACE};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::cases::strict::{configuration, secrets, shop};
use crate::real::client::Client;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

pub(super) fn run(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    stand.clear()?;
    let mut values = shop(&stand.cluster);
    values["kafka"]["roles"] = json!(["broker", "controller"]);
    // Writes wait for a follower that cannot fetch until it leaves the ISR, which by default takes 30 to 45 seconds.
    values["kafka"]["config"] = json!({ "replica.lag.time.max.ms": 10_000 });
    values["provisioning"] = json!({ "watcher": { "enabled": false } });
    let platform = Platform::of_profile("nodes", NAMESPACE, &["--kube-version", stand.kube_version()]).changed(&values);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    secrets(&stand.cluster, &platform, &[])?;
    let ward = Ward { cluster: &stand.cluster, platform };
    ward.apply(&json!({}), "6m")?.ends(0, &[])?;
    let client =
        Client::outside(ward.cluster, &ward.platform, Line::V8)?.with(&configuration(ward.cluster, &ward.platform)?)?;
    let lines = [
        under_writes(&client, IMPATIENT, "Pending", || pending(&ward))?,
        under_writes(&client, IMPATIENT, "out of sync", || out_of_sync(&ward))?,
        under_writes(&client, IMPATIENT, "frozen", || frozen(&ward))?,
    ];
    Ok(lines.join(" | "))
}

/// A Pending broker holds the roll. A kill holds it too, and the same command ends it.
fn pending(ward: &Ward) -> Result<()> {
    let config = json!({ "num.io.threads": 4 });
    ward.sh(&format!("kubectl cordon -l kubernetes.io/os=linux; kubectl delete pod orders-kafka-0 -n {NAMESPACE}"))?;
    ward.advice("unschedulable", "orders-kafka-0")?;
    ward.stops(&["orders-kafka-0"], || ward.apply(&config, "40s")?.ends(1, &["no further pod stops", "needed-pod"]))?;
    ward.advice("held-roll", "1 of 3")?;
    ward.sh("kubectl uncordon -l kubernetes.io/os=linux")?;
    ward.apply(&config, "4m")?.says(&["stopping orders-kafka-"])?;
    let is_replaced = "--for=jsonpath={.status.updatedReplicas}=2 --timeout=3m";
    ward.sh(&format!("kubectl wait statefulset/orders-kafka -n {NAMESPACE} {is_replaced}"))?;
    ward.platform.wait_for(ward.cluster, "kafka", 3, 180)?;
    ward.stops(&[], || ward.sh("sleep 15"))?;
    let log = ward.apply(&config, "4m")?.ends(0, &["3 of 3 updated"])?;
    ensure!(log.matches("stopping orders-kafka-").count() == 1, "{log}");
    let set = ward.sh(&format!("kubectl get statefulset orders-kafka -n {NAMESPACE} -o yaml --show-managed-fields"))?;
    ensure!(!set.contains("held-roll") && !set.contains("OnDelete"), "{set}");
    Ok(())
}

/// Broker 0 is Ready, and cannot fetch. A bad setting stops only that one.
fn out_of_sync(ward: &Ward) -> Result<()> {
    ward.cut(&ward.pods()?[0], "9091", "reject with tcp reset")?;
    ward.advice("under-replicated", "")?;
    let misspelt = json!({ "num.io.threads": 4, "ssl.cipher.suites": "TLS_AES_256_GCM_SHA385" });
    ward.stops(&["orders-kafka-0"], || ward.apply(&misspelt, "40s")?.ends(1, &["no further pod stops"]))?;
    ward.stops(&["orders-kafka-0"], || Applier::command(ward.cluster, "rollback", &["-n", NAMESPACE])?.ends(0, &[]))
}

/// The advice of `cpgen status` replaces a frozen broker.
fn frozen(ward: &Ward) -> Result<()> {
    ward.cluster.signal(&ward.pods()?[2], "STOP")?;
    let command = ward.advice("no-answer", "cpgen restart orders-kafka-2")?;
    ward.stops(&["orders-kafka-2"], || ward.sh(&format!("{command} --yes --timeout 3m 2>&1")))
}
