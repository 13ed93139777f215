//! Plain kubectl changes the log levels of running nodes.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use serde_json::json;

use super::{Case, Shape, Shared, When};
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

pub const CASES: &[Case] =
    &[Case { name: "logging::levels", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: levels }];

fn levels(stand: &mut Stand) -> Result<String> {
    let quiet = stand.platform(Platform::of_profile("laptop", "logging", &[]))?;
    let cluster = &stand.cluster;
    quiet.wait(cluster, 600)?;
    let containers = || cluster.ask(&["get", "pods", "-n", "logging", "-o", "jsonpath={..containerID}"]);
    let (before, mut seconds) = (containers()?, Vec::new());
    let verbose = quiet.changed(&json!({ "defaults": { "logging": { "level": "DEBUG" } } }));
    for (platform, debugs) in [(&verbose, true), (&quiet, false)] {
        let begin = Instant::now();
        platform.apply(cluster)?;
        for pod in ["cp-kafka-0", "cp-kraft-0"] {
            wait(&format!("the level of {pod}"), Duration::from_secs(180), || {
                let log = cluster.ask(&["logs", "-n", "logging", pod, "--since=10s"])?;
                ensure!(log.contains("] DEBUG ") == debugs, "it has the old one");
                Ok(())
            })?;
        }
        seconds.push(begin.elapsed().as_secs());
    }
    ensure!(containers()? == before, "a container has restarted");
    Ok(format!("DEBUG after {} s, and quiet again after {} s", seconds[0], seconds[1]))
}
