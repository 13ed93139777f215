//! On each line of versions, healthy traffic with a consumer group causes no warning of `cpgen status`.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::nodes::one_controller;
use super::planning::TOPIC;
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

pub const CASES: &[Case] =
    &[Case { name: "healthy::lines", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: lines }];

const LINES: [Line; 7] = [Line::V6_1, Line::V6_2, Line::V7_4, Line::V7, Line::V8_2, Line::V8, Line::V8_4];

/// An error is worth a warning only when the platform has been steady for as long as the metrics look back.
const STEADY: Duration = Duration::from_secs(150);

fn installed(stand: &Stand, number: usize, line: Line) -> Result<Platform> {
    let node_port = json!({ "nodePort": { "first": 31100 + 10 * number } });
    let mut values = json!({
        "platform": { "version": line.version() },
        "kafka": {
            "replicas": 1,
            "config": { "offsets.topic.num.partitions": 1 },
            "listeners": { "external": { "expose": node_port } },
        },
        "provisioning": { "version": (line < Line::V7_4).then(|| Line::V7.version()) },
        "topics": { TOPIC: { "partitions": 2 } },
    });
    let mut voter = one_controller();
    voter["resources"]["requests"]["cpu"] = "20m".into();
    values[if line <= Line::V7 { "zookeeper" } else { "kraft" }] = voter;

    let namespace = format!("line-{}", line.platform().replace('.', "-"));
    let platform =
        Platform::of_profile("nodes", &namespace, &["--kube-version", stand.kube_version()]).changed(&values);
    platform.make_namespace(&stand.cluster)?;
    Applier::of(&stand.cluster, &platform, &[])?.ends(0, &["complete"])?;
    Ok(platform)
}

/// Returns the errors with which the broker has answered in the last minute. The alert of errors reads the same metrics.
fn calm_errors(cluster: &Cluster, platform: &Platform) -> Result<Vec<String>> {
    let command = format!("cpgen status -n {} -o json", platform.namespace);
    let status: Value = cluster.shell(cluster.folder(), &command)?.parse()?;
    let (warnings, clients) = (&status["platforms"][0]["warnings"], &status["platforms"][0]["clients"]);
    ensure!(*warnings == json!([]), "it warns: {warnings}");
    ensure!(clients["bytesOutPerSecond"].as_u64() > Some(0), "nobody reads: {clients}");

    let errors = clients["errors"].as_array().context("it has no list of errors")?;
    ensure!(errors.iter().all(|error| error["normal"] == true), "an alert would count these: {errors:?}");
    Ok(errors.iter().map(|error| format!("{} {}", error["request"], error["error"])).collect())
}

fn lines(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    stand.spend();
    let mut platforms = Vec::new();
    for (number, line) in LINES.into_iter().enumerate() {
        if !line.is_on_nodes() {
            stand.import(line)?;
        }
        platforms.push(installed(stand, number, line).with_context(|| line.name())?);
    }

    let clients = platforms.iter().map(|platform| Client::outside(&stand.cluster, platform, Line::V7));
    let clients = clients.collect::<Result<Vec<_>>>()?;
    let start = |client: &Client| Ok((client.produce(TOPIC, None, Some(2), "")?, client.consume(TOPIC, "app")?));
    let _traffic = clients.iter().map(start).collect::<Result<Vec<_>>>()?;
    sleep(STEADY);

    let mut report = Vec::new();
    for (line, platform) in LINES.iter().zip(&platforms) {
        let errors = calm_errors(&stand.cluster, platform).with_context(|| line.name())?;
        report.push(format!("{}: no warning, normal errors: [{}]", line.name(), errors.join(", ")));
    }
    Ok(report.join(" | "))
}
