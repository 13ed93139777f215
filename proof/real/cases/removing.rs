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
pub const CASES: &[Case] = &[case("removing::separate", separate), case("removing::combined", combined)];

const NODES: &str = "apps.kubernetes.io/pod-index";
/// What a broker logs on its way down.
const STEPS: [&str; 4] = ["SIGTERM", "controlled shutdown", "CONTROLLED_SHUTDOWN", "shut down completed"];

/// Returns the seconds from `remove` until all nodes are gone. Fails unless a controller has approved each broker's shutdown.
pub fn seconds_to_stop(cluster: &Cluster, platform: &Platform, remove: impl FnOnce() -> Result<()>) -> Result<u64> {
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
    let gone = wait("the nodes to stop", Duration::from_secs(150), || {
        let left = cluster.api.pods(here, NODES)?;
        ensure!(left.is_empty(), "{:?} are left", Vec::from_iter(left.iter().map(name)));
        Ok(())
    });
    let steps = |title: &str| {
        let is_step = |line: &&str| STEPS.iter().any(|text| line.contains(text));
        Vec::from_iter(read(title).lines().filter(is_step).map(|line| format!("{title}: {line}\n"))).concat()
    };
    let story: String = followers.iter().map(|(_, title)| steps(title)).collect();
    eprint!("{story}");
    gone?;
    for (_, title) in &followers {
        let own = steps(title);
        let is_clean = own.contains("asked us to exit controlled shutdown") && own.contains("shut down completed");
        ensure!(is_clean, "{title} has not stopped cleanly");
    }
    Ok(begin.elapsed().as_secs())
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

/// Three combined nodes stop together, by Helm and by cpgen.
fn combined(stand: &mut Stand) -> Result<String> {
    let values = json!({ "kafka": { "roles": ["broker", "controller"], "rack": { "from": "none" } } });
    let (cluster, platform, release) = installed(stand, "removed-together", &values)?;
    Client::outside(cluster, &platform, Line::V8)?.make_topic(TOPIC, 6, 3)?;
    let by_helm = seconds_to_stop(cluster, &platform, || release.helm("uninstall kafka", 0, &[]))?;
    Applier::of(cluster, &platform, &[])?.ends(0, &[])?;
    let uninstall = Applier::command(cluster, "uninstall", &["orders", "-n", &platform.namespace])?;
    let by_cpgen = seconds_to_stop(cluster, &platform, || Ok(()))?;
    uninstall.ends(0, &[])?;
    Ok(format!("helm uninstall stopped all nodes in {by_helm} s, and cpgen uninstall in {by_cpgen} s"))
}
