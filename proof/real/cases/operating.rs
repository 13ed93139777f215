//! `cpgen history`, `rollback`, `restart`, `report` and `uninstall` under writes.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::planning::{PATIENT, TOPIC, intact};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::has;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] = &[case("operating::day_two", day_two), case("operating::benchmark", benchmark)];

/// Installs three combined nodes.
fn combined(stand: &mut Stand, namespace: &str, values: &Value) -> Result<Platform> {
    stand.clear()?;
    let nodes = json!({ "kafka": { "roles": ["broker", "controller"], "rack": { "from": "none" } }, "provisioning": { "watcher": { "enabled": false } } });
    let platform = Platform::of_profile("nodes", namespace, &["--kube-version", stand.kube_version()]);
    let platform = platform.changed(&nodes).changed(values);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    Applier::of(&stand.cluster, &platform, &[])?.ends(0, &[])?;
    Ok(platform)
}

fn retention(milliseconds: u64) -> Value {
    json!({ "topics": { TOPIC: { "partitions": 6, "config": { "retention.ms": milliseconds } } } })
}

fn day_two(stand: &mut Stand) -> Result<String> {
    let mut values = retention(900_000_000);
    let pool = json!({ "replicas": 1, "roles": ["broker"], "nodeIds": { "first": 3 } });
    values["kafka"] = json!({ "pools": { "b": pool }, "env": { "DB_PASSWORD": { "value": "planted-in-env" } } });
    let a = combined(stand, "operated", &values)?;
    let cluster = &stand.cluster;
    let sh = |commands: &str| cluster.shell(cluster.folder(), commands);
    let run = |verb: &str, more: &[&str]| Applier::command(cluster, verb, &[more, &["-n", "operated"]].concat());
    let client = Client::outside(cluster, &a, Line::V8)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;

    let b = a.changed(&retention(800_000_000));
    for _ in 0..2 {
        Applier::of(cluster, &b, &["--accept", "shorter-retention"])?.ends(0, &[])?;
    }
    run("rollback", &[])?.ends(0, &["rolling back to revision 1"])?;
    let described = client.tool("kafka-topics", &["--describe", "--topic", TOPIC])?;
    ensure!(described.contains("retention.ms=900000000"), "{described}");
    let history = sh("cpgen history -n operated")?;
    ensure!(history.lines().count() == 4 && history.contains("rollback to 1"), "{history}");
    ensure!(sh("cpgen show values --live -n operated | cpgen render -f -")? == a.render()?, "the live values differ");

    let uids =
        || sh("kubectl get pods -n operated -l app.kubernetes.io/name=kafka -o jsonpath='{.items[*].metadata.uid}'");
    let before = uids()?;
    run("restart", &["kafka"])?.ends(0, &["stopping orders-kafka-b-0", "4 of 4 restarted"])?;
    ensure!(uids()?.split(' ').all(|uid| !before.contains(uid)), "a pod has not restarted");
    let (written, figures) = intact(&client, TOPIC, vec![producer])?;

    let report =
        sh("kubectl create secret generic planted -n operated --from-literal=password=planted-in-secret >/dev/null
        kubectl label secret planted -n operated cpgen.dev/platform=orders >/dev/null
        cpgen report -n operated -o report.tar.gz && tar -xzOf report.tar.gz")?;
    ensure!(
        report.contains("Kafka Server started") && report.contains("DB_PASSWORD"),
        "the report lacks logs or objects"
    );
    ensure!(!report.contains("planted-in") && !report.contains("cGxhbnRlZC1pbi"), "the report has a password");

    let own =
        r#"kubectl patch secret planted -n operated --type=merge -p "{\"metadata\": {\"ownerReferences\": [$owner]}}""#;
    let owner = r#"{"apiVersion": "v1", "kind": "Service", "name": "orders-kafka", "uid": "{{.metadata.uid}}"}"#;
    sh(&format!("owner=$(kubectl get service orders-kafka -n operated -o go-template='{owner}')\n{own}"))?;
    run("uninstall", &["orders"])?.ends(1, &["secret/planted belongs to service/orders-kafka"])?;
    sh(&format!("owner=\n{own}"))?;
    let begin = Instant::now();
    run("uninstall", &["orders", "--timeout", "4m"])?
        .ends(0, &["these PVCs stay", "stopping orders-kafka-b-0", "stopping orders-kafka-0"])?;
    let seconds = begin.elapsed().as_secs();
    let left = sh("kubectl get all,configmap,lease,pdb,netpol -n operated -o name")?;
    ensure!(left == "configmap/kube-root-ca.crt\n", "{left}");
    Applier::of(cluster, &a, &[])?.ends(0, &[])?;
    ensure!(client.missing(TOPIC, &written)? == 0, "records are lost after the uninstall");
    Ok(format!("{figures}; uninstalled in {seconds} s, and found all records again"))
}

/// Returns the seconds from the first stop to the end of a roll, and those of them in which a pod was away.
fn timed(cluster: &Cluster, platform: &Platform, roll: impl FnOnce() -> Result<()>) -> Result<(f64, f64)> {
    let is_over = AtomicBool::new(false);
    std::thread::scope(|scope| {
        let watcher = scope.spawn(|| {
            let (mut first, mut away, mut last) = (None, Duration::ZERO, Instant::now());
            while !is_over.load(Ordering::Relaxed) {
                std::thread::sleep(Duration::from_millis(250));
                let pods = platform.pods(cluster, "kafka").unwrap_or_default();
                if pods.iter().filter(|pod| has(pod, "Ready") && pod["metadata"]["deletionTimestamp"].is_null()).count()
                    < 3
                {
                    first.get_or_insert(last);
                    away += last.elapsed();
                }
                last = Instant::now();
            }
            (first.map_or(0.0, |first| first.elapsed().as_secs_f64()), away.as_secs_f64())
        });
        let result = roll();
        is_over.store(true, Ordering::Relaxed);
        result.map(|()| watcher.join().unwrap_or_default())
    })
}

/// Compares `cpgen restart` with Kubernetes' own rolling update, at the default `minReadySeconds`.
fn benchmark(stand: &mut Stand) -> Result<String> {
    let platform = combined(stand, "rolled", &json!({ "kafka": { "minReadySeconds": 30 } }))?;
    let cluster = &stand.cluster;
    let client = Client::outside(cluster, &platform, Line::V8)?;
    client.make_topic(TOPIC, 6, 3)?;
    let by_kubernetes = || {
        cluster.ask(&["rollout", "restart", "statefulset/orders-kafka", "-n", "rolled"])?;
        cluster.ask(&["rollout", "status", "statefulset/orders-kafka", "-n", "rolled", "--timeout=15m"]).map(drop)
    };
    let by_cpgen = || Applier::command(cluster, "restart", &["-n", "rolled"])?.ends(0, &[]).map(drop);
    let mut lines = Vec::new();
    for (name, roll) in [("kubectl", &by_kubernetes as &dyn Fn() -> Result<()>), ("cpgen restart", &by_cpgen)] {
        platform.wait(cluster, 120)?;
        let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
        // The producer's own start is no part of the roll.
        std::thread::sleep(Duration::from_secs(10));
        let (total, away) = timed(cluster, &platform, roll)?;
        let sent = producer.stop()?;
        ensure!(
            sent.failed == 0 && client.missing(TOPIC, &sent.values)? == 0,
            "{name} has cost records: {}",
            sent.reason
        );
        let (ratio, slowest) = (total / away, sent.slowest(20).as_secs_f64());
        lines.push(format!(
            "{name}: {total:.0} s, a pod away for {away:.0} s, ratio {ratio:.2}, slowest write {slowest:.1} s"
        ));
    }
    Ok(lines.join(" | "))
}
