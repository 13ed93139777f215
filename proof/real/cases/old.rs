//! Platforms of old versions, on Java 11: they are installed, provisioned, restarted and drained under writes.

use std::time::Instant;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::booting::of;
use super::planning::{PATIENT, TOPIC, intact};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::stand::Stand;

const REAL: Shape = Shape::Real(Shared::Nothing);

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case { name: "old::6_1", shape: REAL, when: When::Long, run: |stand| operated(stand, Line::V6_1) },
    Case { name: "old::6_2", shape: REAL, when: When::LongNewest, run: |stand| operated(stand, Line::V6_2) },
    Case { name: "old::7_4", shape: REAL, when: When::LongNewest, run: |stand| operated(stand, Line::V7_4) },
];

fn operated(stand: &mut Stand, line: Line) -> Result<String> {
    stand.clear()?;
    stand.import(line)?;
    let off = json!({ "enabled": false });
    let config = json!({
        "offsets.topic.num.partitions": 1, "offsets.topic.replication.factor": 2, "transaction.state.log.replication.factor": 2,
        "default.replication.factor": 2, "min.insync.replicas": 1, "transaction.state.log.min.isr": 1,
    });
    let platform = of("ensemble", "old", stand, &[]).changed(&json!({
        "platform": { "version": line.version() },
        "zookeeper": { "replicas": 1 },
        "kafka": { "config": config },
        "schemaRegistry": off, "connect": off, "restProxy": off, "ksql": off,
        "provisioning": { "version": (line < Line::V7_4).then(|| Line::V7.version()), "watcher": off },
        "topics": { TOPIC: { "partitions": 6, "config": { "retention.ms": 1_234_567_890 } } },
    }));
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    let (cluster, begin) = (&stand.cluster, Instant::now());
    Applier::of(cluster, &platform, &[])?.ends(0, &["complete"])?;
    let client = Client::outside(cluster, &platform, Line::V7)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;

    Applier::command(cluster, "restart", &["kafka", "-n", "old"])?.ends(0, &["3 of 3 restarted"])?;
    let status: Value = cluster.shell(cluster.folder(), "cpgen status -n old -o json")?.parse()?;
    let kafka = &status["platforms"][0]["kafka"];
    ensure!(kafka["partitions"].as_u64() >= Some(6) && kafka["underReplicated"] == 0, "{status:#}");

    let smaller = platform.changed(&json!({ "kafka": { "replicas": 2 } }));
    Applier::of(cluster, &smaller, &[])?.ends(0, &["drain", "complete"])?;
    let topic = client.tool("kafka-topics", &["--describe", "--topic", TOPIC])?;
    let replicas = topic.lines().filter_map(|line| line.split("Replicas: ").nth(1)?.split_whitespace().next());
    ensure!(
        replicas.filter(|ids| ["0,1", "1,0"].contains(ids)).count() == 6 && topic.contains("1234567890"),
        "{topic}"
    );
    let seconds = begin.elapsed().as_secs();
    Ok(format!("{} on Java 11: {seconds} s; {}", line.name(), intact(&client, TOPIC, vec![producer])?.1))
}
