//! Whole platforms boot, and clients inside and outside the cluster send and read records.

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::{Case, Shape, Shared, When};
use crate::real::Scope;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::api::name;
use crate::real::platform::{Platform, project};
use crate::real::stand::Stand;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case { name: "booting::quickstart", shape: Shape::Real(Shared::Nothing), when: When::Long, run: quickstart },
    Case { name: "booting::classic", shape: Shape::Real(Shared::Nothing), when: When::Gate, run: classic },
    Case {
        name: "booting::zookeeper",
        shape: Shape::Real(Shared::Zookeeper),
        when: When::Long,
        run: |stand| boots(stand, zookeeper),
    },
    Case {
        name: "booting::kraft",
        shape: Shape::Real(Shared::Kraft),
        when: When::Long,
        run: |stand| boots(stand, kraft),
    },
];

/// Seconds until a platform has to be ready. Image pulls, formatting and elections run at the same time on two cores.
pub const BOOT: u64 = 300;

/// Confluent Platform 7.9 with ZooKeeper: three servers, three brokers with two disks each, every component.
pub fn zookeeper(stand: &Stand) -> Platform {
    of("ensemble", "zookeeper", stand, &[])
}

/// Confluent Platform 8 with KRaft: three controllers, three brokers. Only the long run has the images of Control Center.
pub fn kraft(stand: &Stand) -> Platform {
    let platform = of("kraft", "kraft", stand, &["-f", &project("proof/real/kraft.yaml")]);
    match Scope::from_environment() {
        Ok(Scope::All | Scope::Existing) => platform,
        _ => platform.with(&["--set", "controlCenter.enabled=false"]),
    }
}

/// Returns a small version of a profile. It uses server-side apply, because client-side apply costs kubectl seconds for
/// each change. The cases on simulated nodes test client-side apply. `CPGEN_VALUES` names a file that overrides it.
pub fn of(profile: &str, namespace: &str, stand: &Stand, more: &[&str]) -> Platform {
    let small = project("proof/real/small.yaml");
    let shared = ["-f", small.as_str(), "--kube-version", stand.kube_version()];
    let platform = Platform::of_profile(profile, namespace, &[&shared, more].concat()).server_side();
    match std::env::var("CPGEN_VALUES") {
        Ok(file) => platform.with(&["-f", &file]),
        Err(_) => platform,
    }
}

/// Returns the seconds for a first start. The nodes of an existing cluster download the images first.
fn first_boot() -> u64 {
    if matches!(Scope::from_environment(), Ok(Scope::Existing)) { 4 * BOOT } else { BOOT }
}

/// Returns the image line of a platform.
pub fn line(platform: &Platform) -> Line {
    if platform.namespace.starts_with("zookeeper") { Line::V7 } else { Line::V8 }
}

fn boots(stand: &mut Stand, wanted: fn(&Stand) -> Platform) -> Result<String> {
    stand.clear()?;
    let wanted = wanted(stand);
    let platform = stand.platform(wanted)?;
    let seconds = platform.wait(&stand.cluster, first_boot())?;
    let outside = Client::outside(&stand.cluster, &platform, line(&platform))?;
    let inside = Client::inside(&stand.cluster, &platform, line(&platform))?;
    inside.make_topic("numbers", 12, 3)?;
    let described = inside.tool("kafka-topics", &["--describe", "--topic", "numbers"])?;
    ensure!(described.contains("ReplicationFactor: 3"), "{described}");
    let mut moved = 0;
    for (client, topic, count) in [(&outside, "numbers", 10_000), (&inside, "more", 1_000)] {
        if topic == "more" {
            inside.make_topic(topic, 3, 3)?;
        }
        let sent = client.produce(topic, Some(count), None, "")?.finish()?;
        ensure!(sent.failed == 0 && sent.values.len() == count as usize, "{} failed of {count}", sent.failed);
        let lost = client.missing(topic, &sent.values)?;
        ensure!(lost == 0, "{lost} of {count} records are lost");
        moved += count;
    }
    nothing_restarted(stand, &platform, "")?;
    Ok(format!("ready in {seconds:.0} s; {moved} records, none lost; no restart"))
}

fn quickstart(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let platform = of("quickstart", "quickstart", stand, &[]);
    let platform = stand.platform(platform)?;
    let seconds = platform.wait(&stand.cluster, first_boot())?;
    let inside = Client::inside(&stand.cluster, &platform, Line::V8)?;
    inside.make_topic("numbers", 3, 1)?;
    let sent = inside.produce("numbers", Some(1_000), None, "")?.finish()?;
    ensure!(sent.values.len() == 1_000 && inside.missing("numbers", &sent.values)? == 0, "records are lost");
    nothing_restarted(stand, &platform, "")?;
    Ok(format!("ready in {seconds:.0} s; 1000 records, none lost; no restart"))
}

/// The README's preset, after plain `kubectl apply`.
fn classic(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let wanted = of("classic", "zookeeper-classic", stand, &[]).client_side();
    let platform = stand.platform(wanted.changed(&json!({ "platform": { "version": Line::V7.version() } })))?;
    let seconds = platform.wait(&stand.cluster, first_boot())?;

    let outside = Client::outside(&stand.cluster, &platform, Line::V7)?;
    outside.make_topic("numbers", 6, 3)?;
    let sent = outside.produce("numbers", Some(1_000), None, "")?.finish()?;
    ensure!(sent.values.len() == 1_000 && outside.missing("numbers", &sent.values)? == 0, "records are lost");

    let mut exporters = 0;
    for (component, series) in EXPORTED {
        for pod in platform.pods(&stand.cluster, component)? {
            let page = stand.cluster.fetch(&pod, 9404, "/metrics")?;
            ensure!(page.lines().any(|line| line.starts_with(series)), "{} shows no {series}", name(&pod));
            exporters += 1;
        }
    }
    ensure!(exporters == 10, "{exporters} exporters have answered");
    nothing_restarted(stand, &platform, "")?;
    Ok(format!("ready in {seconds:.0} s; 1000 records through node ports, none lost; {exporters} exporters answer"))
}

/// How a series of each component begins. The last three are stand-ins, which answer only if their options load the exporter.
const EXPORTED: [(&str, &str); 6] = [
    ("zookeeper", "zookeeper_"),
    ("kafka", "kafka_server_"),
    ("connect", "kafka_connect_"),
    ("schema-registry", "recorder_up"),
    ("rest-proxy", "recorder_up"),
    ("ksql", "recorder_up"),
];

/// Checks that no container of the selected pods restarted or was killed for its memory.
pub fn nothing_restarted(stand: &Stand, platform: &Platform, selector: &str) -> Result<()> {
    for pod in stand.cluster.api.pods(&platform.namespace, selector)? {
        let containers = pod["status"]["containerStatuses"].as_array().context("no containers")?;
        for container in containers {
            let (restarts, last) = (&container["restartCount"], &container["lastState"]);
            ensure!(restarts.as_u64() == Some(0), "{} restarted {restarts} times: {last}", name(&pod));
        }
    }
    Ok(())
}
