//! No broker stops while two of three controllers are frozen. Then the same command completes, through nginx.

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::ward::{Ward, under_writes};
use super::{ENDURING, IMPATIENT, NAMESPACE};
use crate::real::cases::planning::installed;
use crate::real::cluster::process;
use crate::real::laptop::{Laptop, Transport};
use crate::real::stand::Stand;

pub(super) fn run(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    // The kubelet would restart a frozen controller in the middle of the scene.
    let kraft = json!({ "replicas": 3, "probes": { "liveness": { "failureThreshold": 1000 } } });
    let platform = installed(stand, NAMESPACE, &json!({ "kraft": kraft }))?;
    let ward = Ward { cluster: &stand.cluster, platform };
    let (client, config) = (ward.client()?, json!({ "num.io.threads": 4 }));
    let (laptop, nginx) = Laptop::behind_nginx(ward.cluster, "behind-nginx", Transport::Proxy)?;
    let lines = [
        under_writes(&client, ENDURING, "frozen controllers", || refuses(&ward, &config))?,
        under_writes(&client, IMPATIENT, "through nginx", || completes(&ward, &laptop, &config))?,
        nginx.check_urls()?,
    ];
    Ok(lines.join(" | "))
}

fn refuses(ward: &Ward, config: &Value) -> Result<()> {
    let controllers = ward.platform.pods(ward.cluster, "kraft")?;
    let signal = |signal| controllers[1..].iter().try_for_each(|pod| ward.cluster.signal(pod, signal));
    signal("STOP")?;
    ward.wait_for_no_leader(&controllers[0])?;
    ward.stops(&[], || {
        let log = ward.apply(config, "60s")?.ends(1, &["has no leader"])?;
        ensure!(!log.contains("pass --accept"), "it offers an acceptance:\n{log}");
        Ok(log)
    })?;
    signal("CONT")
}

fn completes(ward: &Ward, laptop: &Laptop, config: &Value) -> Result<()> {
    let changed = ward.platform.changed(&json!({ "kafka": { "config": config } }));
    ward.stops(&["orders-kafka-0", "orders-kafka-1", "orders-kafka-2"], || {
        let log = laptop.apply(&changed)?.ends(0, &["3 of 3 updated", "complete"])?;
        ensure!(!log.contains("not checked"), "the roll was blind:\n{log}");
        Ok(log)
    })?;
    let status = process::run(laptop.shell()?.args(["cpgen", "status", "-n", NAMESPACE]))?;
    ensure!(status.contains("healthy"), "{status}");
    Ok(())
}
