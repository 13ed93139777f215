//! A running release of cp-helm-charts becomes a platform of cpgen, in the manual steps that cpgen 0.3 documents.

use std::fs;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};

use super::booting::BOOT;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::api::has;
use crate::real::cluster::process::{run, wait};
use crate::real::platform::{Platform, make_namespace, project};
use crate::real::stand::Stand;
use crate::support::binary::executable;

/// The namespace in `proof/real/release`.
const NAMESPACE: &str = "kafka";

/// Starts the release, and takes it over while a producer works. Returns the platform and a text with the measurements.
pub fn take_over(stand: &mut Stand, more: &[&str]) -> Result<(Platform, String)> {
    stand.clear()?;
    let (values, old) = (project("proof/real/release/values.yaml"), project("proof/real/release/manifest.yaml"));
    let new = stand.cluster.folder().join("new.yaml");
    let import = ["import", "cp-helm-charts", &values, "--release", "rel", "-n", NAMESPACE];
    fs::write(&new, run(Command::new(executable()).args(import))?)?;
    let fast = "zookeeper.minReadySeconds=3,kafka.minReadySeconds=3,kraft.minReadySeconds=3";
    // The chart's brokers do not report their replicas. By default, cpgen's brokers wait five minutes for that.
    let impatient = "kafka.rollGate.giveUpAfterSeconds=20";
    let here = ["--kube-version", stand.kube_version(), "--set", fast, "--set", impatient];
    let platform = Platform::of_values(&new, "rel", NAMESPACE).with(&here).with(more);

    make_namespace(&stand.cluster, NAMESPACE, &[])?;
    // Like Helm, this leaves out the annotation of `kubectl apply`.
    stand.cluster.ask(&["create", "-n", NAMESPACE, "-f", &old])?;
    platform.wait(&stand.cluster, BOOT)?;
    let node = &stand.cluster.api.pods(NAMESPACE, "app=cp-kafka")?[0]["status"]["hostIP"];
    let node = format!("{}:31090", node.as_str().context("no node")?);
    let cluster = &stand.cluster;
    let outside = Client::at(cluster, &platform, Line::V7, node);
    wait("brokers of the release", Duration::from_secs(BOOT), || outside.make_topic("old", 6, 3))?;
    let producer = outside.produce("old", None, Some(200), "")?;
    std::thread::sleep(Duration::from_secs(5));

    let begin = Instant::now();
    cluster.ask(&["apply", "set-last-applied", "--create-annotation", "-n", NAMESPACE, "-f", &old])?;
    let careful = platform.with(&["--set", "kafka.rollout.strategy=OnDelete"]);
    careful.apply(cluster)?;
    for number in (0..3).rev() {
        let broker = format!("rel-cp-kafka-{number}");
        cluster.ask(&["delete", "pod", &broker, "-n", NAMESPACE])?;
        wait(&broker, Duration::from_secs(BOOT), || {
            let pod = cluster.api.get(&format!("/api/v1/namespaces/{NAMESPACE}/pods/{broker}"))?;
            ensure!(has(&pod, "Ready"), "it is not ready");
            let ask = ["exec", "-n", NAMESPACE, &broker, "--", "kafka-topics", "--bootstrap-server", "localhost:9092"];
            let left = cluster.ask(&[&ask[..], &["--describe", "--under-replicated-partitions"]].concat())?;
            ensure!(left.trim().is_empty(), "{left}");
            Ok(())
        })?;
    }
    platform.apply(cluster)?;
    platform.wait(cluster, BOOT)?;
    let seconds = begin.elapsed().as_secs();
    let sent = producer.stop()?;
    let lost = outside.missing("old", &sent.values)?;
    ensure!(lost == 0, "{lost} of {} acknowledged records are lost", sent.values.len());
    ensure!(sent.failed == 0, "{} records failed: {}", sent.failed, sent.reason);
    stand.changed_to(platform.clone());
    let records = sent.values.len();
    Ok((platform, format!("release taken over in {seconds} s, {records} records acknowledged, none lost, none failed")))
}
