//! `cpgen plan backup` and `cpgen plan restore`, with a storage that copies volumes.

use std::fs;
use std::sync::atomic::Ordering;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::failover::plan;
use super::planning::{PATIENT, TOPIC};
use super::strict::{configuration, secrets, shop};
use super::{Case, Shape, Shared, When};
use crate::offsets;
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::platform::Platform;
use crate::real::snapshots::{self, CLASS, Storage};
use crate::real::stand::Stand;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case { name: "backup::and_restore", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run },
    Case { name: "backup::lost_node", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: lost_node },
];

const RECORDS: usize = 5000;

/// Runs tools as a super user.
fn tools(cluster: &Cluster, platform: &Platform, commands: &[&str]) -> Result<String> {
    let login = "--bootstrap-server localhost:9091 --command-config /etc/cpgen/live/admin.properties";
    let script: Vec<String> = commands.iter().map(|command| format!("{command} {login}")).collect();
    cluster.ask(&["exec", "-n", &platform.namespace, "orders-kafka-0", "--", "bash", "-c", &script.join(" && ")])
}

/// Checks what no Job of the values could have made again.
fn check_by_hand(cluster: &Cluster, platform: &Platform) -> Result<()> {
    let commands = [
        "kafka-acls --list",
        "kafka-configs --describe --user guest",
        "kafka-consumer-groups --describe --group audit",
    ];
    let said = tools(cluster, platform, &commands)?;
    let offsets = said.lines().filter(|line| line.starts_with("audit "));
    let offsets = offsets.filter_map(|line| line.split_whitespace().nth(3)?.parse::<usize>().ok());
    ensure!(
        said.contains("principal=User:guest") && said.contains("SCRAM-SHA-512=") && offsets.sum::<usize>() == RECORDS,
        "{said}"
    );
    Ok(())
}

pub fn delete(cluster: &Cluster, platform: &Platform) -> Result<()> {
    let here = &platform.namespace;
    let script = format!(
        "kubectl delete statefulsets,deployments,jobs --all -n {here} --cascade=orphan
         kubectl delete pods --all -n {here} --grace-period=1
         kubectl delete pvc,services,configmaps -n {here} -l cpgen.dev/platform=orders"
    );
    cluster.shell(cluster.folder(), &script).map(drop)
}

/// The node of the Job loses its network while Kafka is down. Another pod starts Kafka, and makes the backup.
fn lost_node(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    stand.spend();
    let small = json!({ "kafka": { "replicas": 1 }, "kraft": { "replicas": 1 } });
    let platform = Platform::of_profile("nodes", "cut-off", &["--kube-version", stand.kube_version()]).changed(&small);
    snapshots::with(&stand.cluster, |_| cut_off_the_job(&stand.cluster, &platform))?;
    Ok("another pod has started Kafka, and has made the backup".to_owned())
}

fn cut_off_the_job(cluster: &Cluster, platform: &Platform) -> Result<()> {
    let (victim, others) = cluster.nodes.split_last().context("no node")?;
    platform.make_namespace(cluster)?;
    // Only the Job may run there.
    cluster.ask(&["cordon", &victim.name])?;
    Applier::of(cluster, platform, &[])?.ends(0, &[])?;
    cluster.ask(&["uncordon", &victim.name])?;
    let backup = &plan(cluster, platform, "backup", &["backup"])?;
    let others: Vec<&str> = others.iter().map(|node| node.name.as_str()).collect();
    cluster.ask(&[&["cordon"], &others[..]].concat())?;
    let applier = Applier::start(cluster, &[backup])?;
    let is_down = [
        "wait",
        "statefulset/orders-kafka",
        "--for=jsonpath={.spec.replicas}=0",
        "--timeout=5m",
        "-n",
        &platform.namespace,
    ];
    cluster.ask(&is_down)?;
    victim.connect(false)?;
    cluster.ask(&[&["uncordon"], &others[..]].concat())?;
    applier.ends(0, &["All replicas are in sync again", "has 2 snapshots"]).map(drop)
}

/// A restore is refused for a quota, and fails after its first PVC when that risk is accepted. Its next run is killed.
/// The last one keeps what is there, and creates the rest within a quota that has no room for more.
fn kill_and_continue(cluster: &Cluster, platform: &Platform, restore: &str) -> Result<()> {
    let kubectl = |arguments: &[&str]| cluster.ask(&[arguments, &["-n", &platform.namespace]].concat());
    let uids = || kubectl(&["get", "pvc", "-o", "jsonpath={.items[*].metadata.uid}"]);
    kubectl(&["create", "quota", "pvcs", "--hard=persistentvolumeclaims=1"])?;
    kubectl(&["wait", "quota/pvcs", "--for=jsonpath={.status.used.persistentvolumeclaims}=0", "--timeout=120s"])?;
    Applier::start(cluster, &[restore])?.ends(1, &["risk[refused-pod]: resourcequota/pvcs", "would use 3"])?;
    ensure!(uids()?.trim().is_empty(), "the refused restore has created a PVC");
    Applier::start(cluster, &[restore, "--accept", "refused-pod"])?.ends(3, &["exceeded quota"])?;
    let first = uids()?;
    ensure!(first.split_whitespace().count() == 1, "the quota has let these PVCs through: {first}");
    kubectl(&["patch", "quota/pvcs", "--patch", r#"{"spec":{"hard":{"persistentvolumeclaims":"3"}}}"#])?;
    kubectl(&["wait", "quota/pvcs", "--for=jsonpath={.status.hard.persistentvolumeclaims}=3", "--timeout=120s"])?;
    Applier::start(cluster, &[restore])?.says(&["continuing with", "creating persistentvolumeclaim"])?;
    Applier::start(cluster, &[restore])?.ends(0, &["the lock expires", "continuing with"])?;
    ensure!(uids()?.contains(first.trim()), "the first PVC was made again");
    kubectl(&["delete", "quota/pvcs"]).map(drop)
}

fn run(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    stand.spend();
    let own = json!({
        "kafka": { "roles": ["broker", "controller"], "storage": { "disk0": { "class": CLASS } }, "config": { "offsets.topic.num.partitions": 3 } },
        "kraft": { "clusterId": "eojffXEiJXlsuG6QB6v77w" },
        "provisioning": { "watcher": { "enabled": false } },
    });
    let [platform, elsewhere] = ["saved", "elsewhere"].map(|namespace| {
        Platform::of_profile("nodes", namespace, &["--kube-version", stand.kube_version()])
            .changed(&shop(&stand.cluster))
            .changed(&own)
    });
    snapshots::with(&stand.cluster, |storage| back_up_and_restore(&stand.cluster, storage, &platform, &elsewhere))
}

fn back_up_and_restore(
    cluster: &Cluster,
    storage: &Storage,
    platform: &Platform,
    elsewhere: &Platform,
) -> Result<String> {
    for one in [platform, elsewhere] {
        one.make_namespace(cluster)?;
        secrets(cluster, one, &[])?;
    }
    Applier::of(cluster, platform, &[])?.ends(0, &[])?;
    let connect = |platform| Client::outside(cluster, platform, Line::V8)?.with(&configuration(cluster, platform)?);
    let client = connect(platform)?;
    let before = client.produce(TOPIC, Some(RECORDS as u32), None, PATIENT)?.finish()?.values;
    let by_hand = [
        "kafka-configs --alter --user guest --add-config 'SCRAM-SHA-512=[password=guest]'",
        "kafka-acls --add --allow-principal User:guest --operation Read --topic numbers",
    ];
    tools(cluster, platform, &by_hand)?;
    offsets::reset("audit", "numbers", "--to-latest", |args| {
        tools(cluster, platform, &[&format!("kafka-consumer-groups {args}")])
    })?;

    let backup = plan(cluster, platform, "backup", &["backup"])?;
    storage.is_failing.store(true, Ordering::Relaxed);
    Applier::start(cluster, &[&backup])?.ends(1, &["The pods start again", "quota exceeded"])?;
    storage.is_failing.store(false, Ordering::Relaxed);
    platform.wait(cluster, 300)?;
    let get = ["get", "volumesnapshots,volumesnapshotcontents", "-n", &platform.namespace, "-o", "yaml"];
    ensure!(!cluster.ask(&get)?.contains("kind: VolumeSnapshot"), "the failed backup has left snapshots");

    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    let mut first = Applier::start(cluster, &[&backup])?;
    first.says(&["01-backup: "])?;
    Applier::start(cluster, &[&backup])?.ends(1, &["is applying this platform"])?;
    first.ends(0, &["has 3 snapshots"])?;
    let during = producer.stop()?;
    ensure!(
        during.failed == 0 && client.missing(TOPIC, &during.values)? == 0,
        "the backup has cost records: {}",
        during.reason
    );
    ensure!(during.gap.as_secs() < 240, "a node has waited for its quorum: no writes for {:?}", during.gap);
    fs::write(cluster.folder().join("snapshots.yaml"), cluster.ask(&get)?)?;

    let restore = plan(cluster, platform, "restore", &["restore", "snapshots.yaml"])?;
    Applier::start(cluster, &[&restore])?.ends(1, &["a restore overwrites nothing"])?;
    delete(cluster, platform)?;
    kill_and_continue(cluster, platform, &restore)?;
    check_by_hand(cluster, platform).context("after a killed restore")?;
    let mut seconds = Vec::new();
    for restored in [platform, elsewhere] {
        delete(cluster, platform)?;
        let (restore, begin) = (plan(cluster, restored, "restore", &["restore", "snapshots.yaml"])?, Instant::now());
        Applier::start(cluster, &[&restore])?.ends(0, &[])?;
        seconds.push(begin.elapsed().as_secs());
        let lost = connect(restored)?.missing(TOPIC, &before)?;
        ensure!(lost == 0 && before.len() == RECORDS, "{lost} records are lost");
        check_by_hand(cluster, restored).with_context(|| restored.namespace.clone())?;
    }
    Ok(format!(
        "no writes for {:.0} s; restored in {seconds:?} s with all records, offsets, ACLs and users",
        during.gap.as_secs_f64()
    ))
}
