//! A roll in batches against that of Kubernetes. No write may take longer than 30 seconds.

use std::time::Instant;

use anyhow::{Result, ensure};
use serde_json::json;

use super::{IMPATIENT, NAMESPACE};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::cases::planning::{TOPIC, installed, intact};
use crate::real::client::Client;
use crate::real::stand::Stand;

/// Six brokers in three racks, at the default `minReadySeconds`.
pub(super) fn run(stand: &mut Stand) -> Result<String> {
    let placement = json!({ "zones": "required", "hosts": "preferred" });
    let kafka = json!({ "replicas": 6, "minReadySeconds": 30, "rollout": { "batch": 2 }, "placement": placement });
    let platform = installed(stand, NAMESPACE, &json!({ "kafka": kafka }))?;
    let cluster = &stand.cluster;
    let client = Client::outside(cluster, &platform, Line::V8)?;
    client.make_topic(TOPIC, 24, 3)?;
    let by_kubernetes = || {
        cluster.ask(&["rollout", "restart", "statefulset/orders-kafka", "-n", NAMESPACE])?;
        cluster.ask(&["rollout", "status", "statefulset/orders-kafka", "-n", NAMESPACE, "--timeout=20m"])
    };
    let by_cpgen = || Applier::command(cluster, "restart", &["kafka", "-n", NAMESPACE])?.ends(0, &["6 of 6 restarted"]);
    let producer = client.produce(TOPIC, None, Some(20), IMPATIENT)?;
    let timed = |roll: &dyn Fn() -> Result<String>| -> Result<(String, f64)> {
        platform.wait(cluster, 120)?;
        let begin = Instant::now();
        Ok((roll()?, begin.elapsed().as_secs_f64()))
    };
    let ((_, kubernetes), (log, cpgen)) = (timed(&by_kubernetes)?, timed(&by_cpgen)?);
    ensure!(log.contains("batch 4") && !log.contains("batch 5"), "{log}");
    for line in
        client.tool("kafka-topics", &["--describe", "--topic", TOPIC])?.lines().filter(|line| line.contains("Leader: "))
    {
        let first = |field: &str| line.split(field).nth(1)?.split([',', '\t']).next();
        ensure!(first("Leader: ") == first("Replicas: "), "the preferred replica does not lead: {line}");
    }
    let (ratio, figures) = (kubernetes / cpgen, intact(&client, TOPIC, vec![producer])?.1);
    Ok(format!("kubectl: {kubernetes:.0} s, cpgen restart: {cpgen:.0} s, ratio {ratio:.2}; {figures}"))
}
