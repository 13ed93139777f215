//! Combined nodes and pools under a producer with `acks=all`. One fault stays one fault.

use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::booting::{BOOT, nothing_restarted};
use super::{Case, Shape, Shared, When};
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::{has, name};
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::stand::Stand;
use crate::real::timeline::Timeline;
use crate::real::watch::Ports;

const fn case(name: &'static str, when: When, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    case("nodes::combined", When::Gate, combined),
    case("nodes::controllers", When::LongNewest, controllers),
    case("nodes::pools", When::Long, pools),
    case("nodes::removed_broker", When::LongNewest, removed_broker),
    case("nodes::smallest", When::LongNewest, smallest),
];

const COMBINED: [&str; 2] = ["broker", "controller"];
const TOPIC: &str = "numbers";
const HARMLESS: [&str; 2] = ["--set-string", "kafka.config.log.retention.hours=100"];
/// cpgen cannot know which classes an image has.
const BAD: [&str; 2] = ["--set", "kafka.config.metric.reporters=com.example.Missing"];

pub fn one_controller() -> Value {
    json!({ "replicas": 1, "resources": { "requests": { "cpu": "200m" }, "limits": { "memory": "640Mi" } } })
}

fn started(stand: &mut Stand, namespace: &str, values: &Value) -> Result<Platform> {
    stand.clear()?;
    let base = Platform::of_profile("nodes", namespace, &["--kube-version", stand.kube_version()]).server_side();
    let platform = stand.platform(base.changed(values))?;
    platform.wait(&stand.cluster, BOOT)?;
    nothing_restarted(stand, &platform, "")?;
    Ok(platform)
}

/// Runs `happen` while a producer sends, and fails if a record is refused or lost.
fn under_writes(
    cluster: &Cluster,
    platform: &Platform,
    happen: impl FnOnce(&dyn Fn() -> Result<()>) -> Result<()>,
) -> Result<String> {
    let client = Client::outside(cluster, platform, Line::V8)?;
    client.make_topic(TOPIC, 6, 3)?;
    let producer = client.produce(TOPIC, None, Some(50), "delivery.timeout.ms=240000\nrequest.timeout.ms=10000\n")?;
    let writes_work = || {
        let before = producer.count()?;
        wait("more records", Duration::from_secs(90), || {
            ensure!(producer.count()? > before + 200, "too few are acknowledged");
            Ok(())
        })
    };
    writes_work()?;
    happen(&writes_work)?;
    let sent = producer.stop()?;
    let lost = client.missing(TOPIC, &sent.values)?;
    ensure!(lost == 0 && sent.failed == 0, "{lost} records are lost, {} failed", sent.failed);
    Ok(format!("{} records, none lost or failed; longest silence {:.1} s", sent.values.len(), sent.gap.as_secs_f64()))
}

/// Applies a change, and fails unless all `count` brokers are replaced, one at a time.
fn roll(cluster: &Cluster, changed: &Platform, count: usize) -> Result<()> {
    let (timeline, ports) = (Timeline::start(cluster, &changed.namespace)?, Ports::start(cluster, changed)?);
    changed.apply(cluster)?;
    changed.wait(cluster, 4 * BOOT)?;
    let (rolled, most) = (timeline.replaced(|pod| pod.contains("-kafka-")), ports.most_down());
    ensure!(rolled.len() == count && most == 1, "{rolled:?} rolled, {most} brokers were down at once");
    Ok(())
}

fn pod(cluster: &Cluster, platform: &Platform, name: &str) -> Result<Value> {
    cluster.api.get(&format!("/api/v1/namespaces/{}/pods/{name}", platform.namespace))
}

/// Waits until the container of a pod has restarted, and returns the pod.
fn restarted(cluster: &Cluster, platform: &Platform, name: &str, is_ready: bool) -> Result<Value> {
    wait(&format!("a restart of {name}"), Duration::from_secs(BOOT), || {
        let pod = pod(cluster, platform, name)?;
        let status = &pod["status"]["containerStatuses"][0];
        ensure!(status["restartCount"].as_u64() > Some(0) && status["ready"] == is_ready, "{status}");
        Ok(pod)
    })
}

/// Three combined nodes roll. Then a bad setting stops one of them, and an old pod is killed.
fn combined(stand: &mut Stand) -> Result<String> {
    let platform =
        started(stand, "combined", &json!({ "kafka": { "roles": COMBINED }, "kraft": { "quorum": "dynamic" } }))?;
    let cluster = &stand.cluster;
    let changed = platform.with(&HARMLESS);
    under_writes(cluster, &platform, |writes_work| {
        roll(cluster, &changed, 3)?;
        changed.with(&BAD).apply(cluster)?;
        restarted(cluster, &platform, "orders-kafka-2", false)?;
        writes_work()?;
        kill_old_pod(cluster, &platform, "orders-kafka-0", "server.properties")?;
        writes_work()?;
        changed.apply(cluster)?;
        changed.wait(cluster, BOOT).map(drop)
    })
}

/// Kills a pod that a halted update has not reached, and waits until it runs again without the bad setting.
fn kill_old_pod(cluster: &Cluster, platform: &Platform, name: &str, file: &str) -> Result<()> {
    let cat = |folder: &str| {
        cluster.ask(&["exec", name, "-n", &platform.namespace, "--", "cat", &format!("{folder}/{file}")])
    };
    wait("the bad setting in the old pod", Duration::from_secs(BOOT), || {
        ensure!(cat("/etc/cpgen/config")?.contains("com.example.Missing"), "the kubelet has not mounted it");
        Ok(())
    })?;
    cluster.signal(&pod(cluster, platform, name)?, "KILL")?;
    // Before 1.37 the old pod restarts with its own configuration. Since then a new one comes, and falls back.
    wait("a start with the old setting", Duration::from_secs(BOOT), || {
        let file = cat("/tmp")?;
        let restarts = &pod(cluster, platform, name)?["status"]["containerStatuses"][0]["restartCount"];
        ensure!(restarts.as_u64() > Some(0) && !file.contains("com.example.Missing"), "{restarts} restarts: {file}");
        Ok(())
    })
}

/// A bad setting stops one of three separate controllers, and another one is killed. The quorum comes back by itself.
fn controllers(stand: &mut Stand) -> Result<String> {
    let mut three = one_controller();
    three["replicas"] = 3.into();
    let platform = started(stand, "controllers", &json!({ "kraft": three }))?;
    let cluster = &stand.cluster;
    under_writes(cluster, &platform, |writes_work| {
        platform.with(&["--set", "kraft.config.metric.reporters=com.example.Missing"]).apply(cluster)?;
        restarted(cluster, &platform, "orders-kraft-2", false)?;
        kill_old_pod(cluster, &platform, "orders-kraft-0", "controller.properties")?;
        let client = Client::outside(cluster, &platform, Line::V8)?;
        wait("a quorum that creates a topic", Duration::from_secs(BOOT), || client.make_topic("later", 1, 3))?;
        writes_work()?;
        platform.apply(cluster)?;
        platform.wait(cluster, 2 * BOOT).map(drop)
    })
}

/// Two pools are added beside one controller and one broker. Then all three roll together, also with a bad setting.
fn pools(stand: &mut Stand) -> Result<String> {
    let pool = |first: u32, replicas: u32| json!({ "replicas": replicas, "nodeIds": { "first": first } });
    let values = json!({ "kraft": one_controller(), "kafka": { "replicas": 1, "pools": { "a": pool(100, 2) } } });
    let platform = started(stand, "pools", &values)?;
    let cluster = &stand.cluster;
    let timeline = Timeline::start(cluster, &platform.namespace)?;
    let grown = platform.changed(&json!({ "kafka": { "pools": { "b": pool(200, 1) } } }));
    grown.apply(cluster)?;
    grown.wait(cluster, BOOT)?;
    let touched = timeline.replaced(|_| true);
    ensure!(touched.is_empty() && timeline.restarts().is_empty(), "a new pool restarts {touched:?}");
    // Pods learn of the new pool when the kubelet mounts their files again.
    for pod in grown.pods(cluster, "kafka")? {
        wait("three turns", Duration::from_secs(BOOT), || {
            let turn =
                cluster.ask(&["exec", name(&pod), "-n", &grown.namespace, "--", "cat", "/etc/cpgen/live/turn"])?;
            ensure!(turn.split(' ').nth(1) == Some("3"), "{turn}");
            Ok(())
        })?;
    }
    under_writes(cluster, &grown, |writes_work| {
        // Short holds show that pools outlast them.
        let changed = grown.with(&HARMLESS).with(&["--set", "kafka.rollGate.holdSeconds=90"]);
        roll(cluster, &changed, 4)?;
        let ports = Ports::start(cluster, &changed)?;
        changed.with(&BAD).apply(cluster)?;
        restarted(cluster, &changed, "orders-kafka-0", false)?;
        std::thread::sleep(Duration::from_secs(135));
        writes_work()?;
        changed.apply(cluster)?;
        changed.wait(cluster, 4 * BOOT)?;
        let most = ports.most_down();
        ensure!(most == 1, "a bad setting stopped {most} brokers");
        Ok(())
    })
}

/// A broker goes with its replicas. Another one restarts and is Ready again, and clients start without the lost one.
fn removed_broker(stand: &mut Stand) -> Result<String> {
    let small = json!({ "enabled": true, "replicas": 1, "resources": { "requests": { "cpu": "20m" }, "limits": { "memory": "256Mi" } } });
    let platform = started(stand, "removed", &json!({ "kraft": one_controller(), "schemaRegistry": small }))?;
    let cluster = &stand.cluster;
    // The stand-in for Schema Registry creates no topic.
    Client::outside(cluster, &platform, Line::V8)?.make_topic("_schemas", 1, 3)?;
    under_writes(cluster, &platform, |writes_work| {
        let here = ["-n", platform.namespace.as_str()];
        cluster.ask(&[&["scale", "statefulset/orders-kafka", "--replicas=2"][..], &here].concat())?;
        cluster.ask(&[&["wait", "--for=delete", "pod/orders-kafka-2", "--timeout=300s"][..], &here].concat())?;
        cluster.signal(&pod(cluster, &platform, "orders-kafka-0")?, "KILL")?;
        restarted(cluster, &platform, "orders-kafka-0", true)?;
        cluster.ask(&[&["delete", "pod", "-l", "app.kubernetes.io/name=schema-registry"][..], &here].concat())?;
        wait("Schema Registry", Duration::from_secs(BOOT), || {
            ensure!(platform.pods(cluster, "schema-registry")?.iter().any(|pod| has(pod, "Ready")), "it waits");
            Ok(())
        })?;
        writes_work()
    })
}

/// One combined node with a static quorum on both versions of Kafka, and a pool of controllers beside one broker.
fn smallest(stand: &mut Stand) -> Result<String> {
    let combined = json!({ "roles": COMBINED, "replicas": 1 });
    let quorum =
        json!({ "replicas": 1, "pools": { "quorum": { "roles": ["controller"], "nodeIds": { "first": 100 } } } });
    for (namespace, line, values) in [
        ("laptop", Line::V8, json!({ "kafka": combined })),
        ("older", Line::V7, json!({ "kafka": combined, "platform": { "version": "7.9.2", "metadata": "kraft" } })),
        ("apart", Line::V8, json!({ "kafka": quorum, "kraft": { "quorum": "dynamic" } })),
    ] {
        let platform = started(stand, namespace, &values)?;
        let client = Client::outside(&stand.cluster, &platform, line)?;
        client.make_topic(TOPIC, 1, 1)?;
        let sent = client.produce(TOPIC, Some(100), None, "")?.finish()?;
        stand.cluster.ask(&["delete", "pod", "orders-kafka-0", "-n", namespace, "--timeout=120s"])?;
        platform.wait_for(&stand.cluster, "kafka", if namespace == "apart" { 2 } else { 1 }, BOOT)?;
        let lost = Client::outside(&stand.cluster, &platform, line)?.missing(TOPIC, &sent.values)?;
        ensure!(sent.values.len() == 100 && lost == 0, "{namespace}: {lost} of {} records are lost", sent.values.len());
    }
    Ok("three platforms keep their records through a restart".to_owned())
}
