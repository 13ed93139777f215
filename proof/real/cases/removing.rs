//! No broker of a removed platform waits five minutes for a controller that is gone.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::helm::Release;
use super::nodes::one_controller;
use super::planning::TOPIC;
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::name;
use crate::real::cluster::dns::Caching;
use crate::real::cluster::process::{Process, pipe, wait};
use crate::real::platform::Platform;
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    case("removing::separate", separate),
    case("removing::combined", combined),
    case("removing::namespace", namespace),
];

const NODES: &str = "apps.kubernetes.io/pod-index";
const APPROVED: &str = "asked us to exit controlled shutdown";

/// Returns the seconds from `remove` until all nodes are gone. Fails unless a controller has approved each broker's shutdown.
pub fn seconds_to_stop(cluster: &Cluster, platform: &Platform, remove: impl FnOnce() -> Result<()>) -> Result<u64> {
    let (seconds, logs) = stop(cluster, platform, Duration::from_secs(150), remove)?;
    ensure!(logs.iter().all(|log| log.contains(APPROVED)), "a shutdown was not approved: {logs:#?}");
    Ok(seconds)
}

/// Returns these seconds and the last logs of the brokers. Fails unless each has closed its partitions.
fn stop(
    cluster: &Cluster,
    platform: &Platform,
    limit: Duration,
    remove: impl FnOnce() -> Result<()>,
) -> Result<(u64, Vec<String>)> {
    let (here, logs) = (platform.namespace.as_str(), cluster.folder().join("logs"));
    let mut followers = Vec::new();
    for pod in platform.pods(cluster, "kafka")? {
        let title = format!("{}-{}", name(&pod), pod["metadata"]["uid"].as_str().unwrap_or_default());
        let follow = ["logs", "--follow", "--tail=1", "-n", here, name(&pod)];
        followers.push((Process::start(&title, &logs, cluster.kubectl().args(follow))?, title));
    }
    let read = |title: &str| std::fs::read_to_string(logs.join(format!("{title}.log"))).unwrap_or_default();
    wait("the logs", Duration::from_secs(60), || {
        ensure!(followers.iter().all(|(_, title)| !read(title).is_empty()), "one is empty");
        Ok(())
    })?;
    let begin = Instant::now();
    remove()?;
    wait("the nodes to stop", limit, || {
        let left = cluster.api.pods(here, NODES)?;
        ensure!(left.is_empty(), "{:?} are left", Vec::from_iter(left.iter().map(name)));
        Ok(())
    })?;
    let logs = Vec::from_iter(followers.iter().map(|(_, title)| read(title)));
    ensure!(logs.iter().all(|log| log.contains("shut down completed")), "a broker has not stopped cleanly: {logs:#?}");
    Ok((begin.elapsed().as_secs(), logs))
}

/// Installs a platform with Helm, where DNS has the usual cache.
fn installed<'s>(
    stand: &'s mut Stand,
    namespace: &str,
    values: &Value,
) -> Result<(&'s Cluster, Platform, Release<'s>)> {
    stand.clear()?;
    stand.spend();
    stand.cluster.cache_names(Caching::Usual)?;
    let platform = Platform::of_profile("nodes", namespace, &["--kube-version", stand.kube_version()]).changed(values);
    let release = Release::of(&stand.cluster, &platform)?;
    release.render(&platform)?;
    release.helm("install kafka chart --wait --timeout 10m", 0, &[])?;
    Ok((&stand.cluster, platform, release))
}

/// A broker waits for a controller that is only away, and the controller outlasts the brokers in `helm uninstall`.
fn separate(stand: &mut Stand) -> Result<String> {
    let values = json!({ "kraft": one_controller(), "kafka": { "replicas": 2 } });
    let (cluster, platform, release) = installed(stand, "removed", &values)?;
    Client::outside(cluster, &platform, Line::V8)?.make_topic(TOPIC, 6, 2)?;
    let sh = |commands: &str| cluster.shell(cluster.folder(), commands);
    sh("kubectl scale statefulset orders-kraft -n removed --replicas=0
        kubectl wait pod orders-kraft-0 -n removed --for=delete --timeout=45s
        kubectl delete pod orders-kafka-1 -n removed --wait=false")?;
    wait("the reason in cpgen status", Duration::from_secs(120), || {
        let status = pipe(cluster.command("cpgen")?.args(["status", "-n", "removed", "-o", "json"]), "")?.text;
        ensure!(status.contains("Kafka waits for a controller to approve"), "{status}");
        Ok(())
    })?;
    sh("kubectl scale statefulset orders-kraft -n removed --replicas=1")?;
    platform.wait(cluster, 240)?;
    let seconds = seconds_to_stop(cluster, &platform, || release.helm("uninstall kafka", 0, &[]))?;
    Ok(format!("a broker waited for its controller; helm uninstall stopped all nodes in {seconds} s"))
}

/// Three combined nodes stop under Helm and under cpgen. One that loses its quorum first does not wait five minutes.
fn combined(stand: &mut Stand) -> Result<String> {
    let values = json!({ "kafka": { "roles": ["broker", "controller"], "rack": { "from": "none" } } });
    let (cluster, platform, release) = installed(stand, "removed-together", &values)?;
    Client::outside(cluster, &platform, Line::V8)?.make_topic(TOPIC, 6, 3)?;
    let together = |remove: &dyn Fn() -> Result<()>| {
        let (seconds, logs) = stop(cluster, &platform, Duration::from_secs(200), remove)?;
        anyhow::Ok((seconds, logs.iter().filter(|log| log.contains(APPROVED)).count()))
    };
    // The hooks of these two nodes do not wait, so the third loses its quorum.
    let hurry = "for node in 0 1; do kubectl exec orders-kafka-$node -n removed-together -- touch /tmp/stop; done";
    cluster.shell(cluster.folder(), hurry)?;
    let (by_helm, approved) = together(&|| release.helm("uninstall kafka", 0, &[]))?;
    ensure!(approved == 2, "{approved} shutdowns are approved");
    Applier::of(cluster, &platform, &[])?.ends(0, &[])?;
    let uninstall = Applier::command(cluster, "uninstall", &["orders", "-n", &platform.namespace, "--timeout", "8m"])?;
    let (by_cpgen, approved) = together(&|| Ok(()))?;
    uninstall.ends(0, &[])?;
    Ok(format!("helm uninstall with a late node: {by_helm} s; cpgen uninstall: {by_cpgen} s, {approved} of 3 approved"))
}

/// Kubernetes deletes the pods of a namespace before its Services. No hook of a combined node waits for its limit.
fn namespace(stand: &mut Stand) -> Result<String> {
    let values = json!({ "kafka": { "roles": ["broker", "controller"], "rack": { "from": "none" } } });
    let (cluster, platform, _) = installed(stand, "deleted", &values)?;
    Client::outside(cluster, &platform, Line::V8)?.make_topic(TOPIC, 6, 3)?;
    // Each new pod looks the Service up once, and DNS keeps that answer for 30 seconds.
    std::thread::sleep(Duration::from_secs(40));
    let delete = || cluster.ask(&["delete", "namespace", "deleted", "--wait=false"]).map(drop);
    Ok(format!("all nodes stopped in {} s", stop(cluster, &platform, Duration::from_secs(120), delete)?.0))
}
