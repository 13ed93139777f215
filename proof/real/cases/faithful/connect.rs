//! Connect finds the same plugins without the folders that its start script skips.

use std::collections::BTreeSet;
use std::fs;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{equip, on_one_node};
use crate::real::build::Line;
use crate::real::build::faithful::OWN_CONNECT;
use crate::real::stand::Stand;

/// cpgen skips nothing in a `plugin.path` of the values.
const ALL_FOLDERS: &str = "/usr/share/java,/usr/share/confluent-hub-components,/usr/share/filestream-connectors";

pub fn scans(stand: &mut Stand) -> Result<String> {
    equip(stand, Line::V8, 8)?;
    let cluster = &stand.cluster;
    let start = |connect: Value| -> Result<(BTreeSet<String>, u64)> {
        let platform =
            on_one_node("laptop", Line::V8, &["connect"]).changed(&json!({ "connect": connect, "topics": null }));
        platform.apply(cluster)?;
        platform.wait(cluster, 900)?;
        let pods = platform.pods(cluster, "connect")?;
        let pod = pods.iter().find(|pod| pod["metadata"]["deletionTimestamp"].is_null()).context("no worker runs")?;
        // The fields utime and stime, in hundredths of a second.
        let statistics = fs::read_to_string(format!("/proc/{}/stat", cluster.java_of(pod)?))?;
        let ticks = statistics.split(' ').skip(13).take(2).map(str::parse::<u64>).sum::<Result<u64, _>>()?;
        let plugins: Vec<Value> =
            serde_json::from_str(&cluster.fetch(pod, 8083, "/connector-plugins?connectorsOnly=false")?)?;
        Ok((plugins.iter().map(|plugin| format!("{} {}", plugin["type"], plugin["class"])).collect(), ticks / 100))
    };
    let (plugins, full_seconds) = start(json!({ "config": { "plugin.path": ALL_FOLDERS } }))?;
    for class in ["FileStreamSourceConnector", "MirrorSourceConnector", "AvroConverter", "RegexRouter"] {
        ensure!(plugins.iter().any(|plugin| plugin.contains(class)), "{class} is none of {plugins:?}");
    }
    let mut result = format!("{} plugins; CPU seconds to start: {full_seconds} with all folders", plugins.len());
    for (title, connect) in
        [("by default", json!({})), ("in a user's image", json!({ "image": { "repository": OWN_CONNECT } }))]
    {
        let (found, seconds) = start(connect)?;
        ensure!(found == plugins, "{title}, these differ: {:?}", Vec::from_iter(found.symmetric_difference(&plugins)));
        result += &format!(", {seconds} {title}");
    }
    Ok(result)
}
