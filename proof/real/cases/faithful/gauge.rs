//! Measures the anonymous memory of each container, which the kernel cannot reclaim.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::Value;

use crate::real::cluster::Cluster;

const INTERVAL: Duration = Duration::from_millis(100);
const SAMPLES_PER_LISTING: usize = 10;

#[derive(Default)]
struct Gauge {
    /// The peak and the limit in MiB, by the container's name and the kind of its workload.
    peaks: BTreeMap<String, (u64, u64)>,
    deaths: BTreeSet<String>,
}

impl Gauge {
    fn sample(&mut self, cluster: &Cluster, pod: &Value) -> Option<()> {
        let class = pod["status"]["qosClass"].as_str()?.to_lowercase().replace("guaranteed", "");
        let node = &cluster.nodes[cluster.node_of(pod).ok()?];
        let cgroup = node.memory_cgroup().join(format!("kubepods/{class}/pod{}", pod["metadata"]["uid"].as_str()?));
        let suffix = if pod["metadata"]["ownerReferences"][0]["kind"] == "Job" { " Job" } else { "" };
        for status in items(&pod["status"], "containerStatuses") {
            let title = format!("{}{suffix}", status["name"].as_str()?);
            if status["restartCount"] != 0 || status["state"]["terminated"]["reason"] == "OOMKilled" {
                self.deaths.insert(format!("{title}: {}", status["lastState"]));
            }
            let container = items(&pod["spec"], "containers").find(|one| one["name"] == status["name"])?;
            let limit = Quantity::parse(container["resources"]["limits"]["memory"].as_str()?)?.units() >> 20;
            let id = status["containerID"].as_str().and_then(|url| url.rsplit('/').next());
            let Some(statistics) = id.and_then(|id| fs::read_to_string(cgroup.join(id).join("memory.stat")).ok())
            else {
                continue;
            };
            let counters = statistics.lines().filter_map(|line| line.split_once(' '));
            let anonymous = counters.filter(|(name, _)| ["anon", "total_rss", "shmem"].contains(name));
            let bytes: u64 = anonymous.filter_map(|(_, number)| number.parse::<u64>().ok()).sum();
            let (peak, _) = self.peaks.entry(title).or_insert((0, limit));
            *peak = (bytes >> 20).max(*peak);
        }
        Some(())
    }
}

/// Runs `work`, and returns the peaks. Fails if a container of a platform has died, or has had less than a tenth of its limit free.
pub fn during(cluster: &Cluster, work: impl FnOnce() -> Result<()> + Send) -> Result<String> {
    let mut gauge = Gauge::default();
    let result = thread::scope(|scope| {
        let worker = scope.spawn(work);
        while !worker.is_finished() {
            let pods = cluster.api.pods("default", "cpgen.dev/platform")?;
            for _ in 0..SAMPLES_PER_LISTING {
                for pod in &pods {
                    gauge.sample(cluster, pod);
                }
                thread::sleep(INTERVAL);
            }
        }
        worker.join().expect("the work does not panic")
    });
    let Gauge { peaks, deaths } = gauge;
    let table =
        Vec::from_iter(peaks.iter().map(|(title, (peak, limit))| format!("{title} {peak} of {limit} MiB"))).join(", ");
    result.with_context(|| format!("{table}; died: {deaths:?}"))?;
    ensure!(deaths.is_empty(), "{table}; died: {deaths:?}");
    ensure!(peaks.get("kafka").is_some_and(|(peak, _)| *peak > 0), "no broker was measured: {table}");
    ensure!(peaks.values().all(|(peak, limit)| peak * 10 <= limit * 9), "less than a tenth is free: {table}");
    Ok(table)
}
