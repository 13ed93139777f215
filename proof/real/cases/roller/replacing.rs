//! New disks under writes: another StorageClass, and `cpgen restart POD --replace-disk`.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::ward::{Ward, under_writes};
use super::{ENDURING, IMPATIENT, NAMESPACE};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::cases::planning::installed;
use crate::real::cases::upgrading::apply_with_last_release;
use crate::real::client::Client;
use crate::real::cluster::api::name;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

fn with_room(mut values: Value) -> Value {
    // tool.sh needs room beside the broker, and the kubelet would restart a frozen one.
    let kafka = json!({ "heap": "384Mi", "resources": { "limits": { "memory": "1536Mi" } }, "probes": { "liveness": { "failureThreshold": 1000 } } });
    json_patch::merge(&mut values["kafka"], &kafka);
    values["kafka"]["storage"]["disk0"]["class"] = "standard".into();
    values
}

fn ward(stand: &mut Stand, values: Value) -> Result<Ward<'_>> {
    stand.needs_power()?;
    let platform = installed(stand, NAMESPACE, &with_room(values))?;
    Ok(Ward { cluster: &stand.cluster, platform })
}

/// For a case that changes the volumes of its cluster.
fn spending_ward(stand: &mut Stand, values: Value) -> Result<Ward<'_>> {
    let platform = ward(stand, values)?.platform;
    stand.spend();
    Ok(Ward { cluster: &stand.cluster, platform })
}

impl Ward<'_> {
    /// Returns the StorageClass of a broker's first disk.
    fn class_of(&self, pod: &Value) -> Result<String> {
        let claim = format!("disk0-{}", name(pod));
        self.cluster.ask(&["get", "pvc", "-n", NAMESPACE, &claim, "-o", "jsonpath={.spec.storageClassName}"])
    }
}

/// Returns the keys for which a run asks.
fn keys(run: Applier) -> Result<String> {
    let log = run.ends(1, &["risk[replace-disk]"])?;
    Ok(log.rsplit_once("pass --accept ").context("it names no key")?.1.trim().to_owned())
}

/// The edit that gives one disk of a component the class `fast`.
struct Edit<'e> {
    ward: &'e Ward<'e>,
    platform: Platform,
    keys: String,
}

impl<'e> Edit<'e> {
    fn new(ward: &'e Ward, section: &str, disk: &str) -> Result<Edit<'e>> {
        let platform = ward.platform.changed(&json!({ section: { "storage": { disk: { "class": "fast" } } } }));
        Ok(Edit { keys: keys(Applier::of(ward.cluster, &platform, &[])?)?, ward, platform })
    }

    fn start(&self) -> Result<Applier> {
        Applier::of(self.ward.cluster, &self.platform, &["--accept", &self.keys, "--accept", "static-volume"])
    }

    /// Checks the number of PVCs that have the new class or are being deleted.
    fn has_replaced(&self, count: usize) -> Result<()> {
        let claims = self.ward.cluster.api.list(&format!("/api/v1/namespaces/{NAMESPACE}/persistentvolumeclaims"))?;
        let is_replaced = |claim: &&Value| {
            claim["spec"]["storageClassName"] == "fast" || claim["metadata"]["deletionTimestamp"].is_string()
        };
        let names = Vec::from_iter(claims.iter().filter(is_replaced).map(|claim| &claim["metadata"]["name"]));
        ensure!(names.len() == count, "not {count} PVCs are replaced, but {names:?}");
        Ok(())
    }

    fn finish(&self) -> Result<()> {
        let log = self.start()?.ends(0, &["has all its data back"])?;
        ensure!(!log.contains("throttle"), "{log}");
        self.has_replaced(3)
    }
}

fn replace_disk(ward: &Ward, more: &[&str]) -> Result<Applier> {
    Applier::command(ward.cluster, "restart", &[&["orders-kafka-1", "-n", NAMESPACE, "--replace-disk"], more].concat())
}

fn await_health(ward: &Ward) -> Result<()> {
    ward.sh(&format!("cpgen status -n {NAMESPACE} --wait")).map(drop)
}

/// A class without volumes changes nothing. Then a run is killed while it holds the second controller down.
pub(super) fn static_quorum(stand: &mut Stand) -> Result<String> {
    let ward = ward(stand, json!({ "kraft": { "replicas": 3, "quorum": "static" } }))?;
    under_writes(&ward.client()?, IMPATIENT, "three disks and a kill", || {
        let edit = Edit::new(&ward, "kraft", "metadata")?;
        let too_large = edit.platform.changed(&json!({ "kraft": { "storage": { "metadata": { "size": "2Ti" } } } }));
        Applier::of(ward.cluster, &too_large, &["--accept", &edit.keys, "--timeout", "20s"])?
            .ends(1, &["the trial of its new volume"])?;
        edit.start()?.says(&["has all its data back", "deleting pvc/"])?;
        edit.finish()
    })
}

/// After the controllers, a broker with damaged files gets a new disk, at a low throttle.
pub(super) fn dynamic(stand: &mut Stand) -> Result<String> {
    let ward = ward(
        stand,
        json!({ "kraft": { "replicas": 3, "quorum": "dynamic" }, "kafka": { "rebalance": { "throttle": "1Mi" } } }),
    )?;
    let client = ward.client()?;
    client.make_topic("ballast", 3, 3)?;
    client.fill("ballast", 200_000)?;
    let throttles =
        || client.tool("kafka-configs", &["--describe", "--entity-type", "topics", "--entity-name", "ballast"]);
    under_writes(&client, IMPATIENT, "four disks", || {
        Edit::new(&ward, "kraft", "metadata")?.finish()?;
        let damage = "echo version=x >/var/lib/kafka/disk0/logs/meta.properties; kill 1";
        ward.cluster.ask(&["exec", "-n", NAMESPACE, "orders-kafka-1", "--", "bash", "-c", damage])?;
        wait("the crashes", Duration::from_secs(180), || {
            ensure!(ward.pods()?[1]["status"]["containerStatuses"][0]["restartCount"].as_u64() > Some(1), "too few");
            Ok(())
        })?;

        let accept = ["--accept", &keys(replace_disk(&ward, &[])?)?];
        // The copy takes longer than this timeout, so the run has to see its progress.
        let mut run = replace_disk(&ward, &[&accept[..], &["--timeout", "150s"]].concat())?;
        run.says(&["deleting pvc/"])?;
        wait("the throttle", Duration::from_secs(120), || {
            throttles()?.find("throttled.replicas").context("there is none")
        })?;
        run.ends(0, &["catches up", "has all its data back"])?;
        ensure!(!throttles()?.contains("throttled"), "the throttle has stayed");
        replace_disk(&ward, &accept)?.ends(1, &["pass --accept"])?;
        await_health(&ward)
    })
}

/// A second node fails while the third one is down for its new disk.
pub(super) fn combined(stand: &mut Stand) -> Result<String> {
    let ward = ward(stand, json!({ "kafka": { "roles": ["broker", "controller"] }, "kraft": null }))?;
    let (client, edit) = (ward.client()?, Edit::new(&ward, "kafka", "disk0")?);
    let killed = under_writes(&client, IMPATIENT, "two disks and a kill", || {
        edit.start()?.says(&["has all its data back", "deleting pvc/", "is not Ready"])?;
        await_health(&ward)
    })?;
    let failed = under_writes(&client, ENDURING, "a second failure", || {
        let (pods, mut run) = (ward.pods()?, edit.start()?);
        let last = pods
            .iter()
            .position(|pod| ward.class_of(pod).is_ok_and(|class| class != "fast"))
            .context("none is left")?;
        let other = &pods[(last + 1) % 3];
        run.says(&[&format!("  stopping orders-kafka-{last}")])?;
        // Its shutdown needs the quorum.
        wait("the end of the server", Duration::from_secs(120), || {
            ward.cluster.java_of(&pods[last]).err().context("it runs")
        })?;
        ward.cluster.signal(other, "STOP")?;
        run.ends(1, &["keeps its disk"])?;
        edit.has_replaced(2)?;
        ward.cluster.signal(other, "CONT")?;
        await_health(&ward)?;
        edit.finish()
    })?;
    Ok(format!("{killed} | {failed}"))
}

/// After a kill, the advice of `cpgen status` starts a server on its old disks.
pub(super) fn zookeeper(stand: &mut Stand) -> Result<String> {
    let zookeeper = json!({ "resources": { "requests": { "cpu": "20m" }, "limits": { "memory": "512Mi" } } });
    let ward =
        ward(stand, json!({ "platform": { "version": "7.9.2", "metadata": "zookeeper" }, "zookeeper": zookeeper }))?;
    under_writes(&ward.client()?, IMPATIENT, "three servers and a kill", || {
        let edit = Edit::new(&ward, "zookeeper", "data")?;
        edit.start()?.says(&["  stopping orders-zookeeper-"])?;
        ward.sh(&ward.advice("finalizer", "keeps its successor back")?)?;
        await_health(&ward)?;
        edit.has_replaced(0)?;
        edit.finish()
    })
}

/// The last release is killed while it holds the second node down, and this version finishes its run with the same keys.
pub(super) fn last_release(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let values = with_room(json!({ "kafka": { "roles": ["broker", "controller"] }, "kraft": null }));
    let platform = Platform::of_profile("nodes", NAMESPACE, &["--kube-version", stand.kube_version()]).changed(&values);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    apply_with_last_release(&stand.cluster, &platform, &[])?.ends(0, &[])?;
    let ward = Ward { cluster: &stand.cluster, platform };

    under_writes(&ward.client()?, IMPATIENT, "three disks and two versions", || {
        let platform = ward.platform.changed(&json!({ "kafka": { "storage": { "disk0": { "class": "fast" } } } }));
        let edit = Edit { keys: keys(apply_with_last_release(ward.cluster, &platform, &[])?)?, ward: &ward, platform };
        let accept = ["--accept", &edit.keys, "--accept", "static-volume"];
        apply_with_last_release(ward.cluster, &edit.platform, &accept)?.says(&["  stopping orders-kafka-1"])?;
        edit.has_replaced(1)?;

        edit.finish()?;
        await_health(&ward)
    })
}

/// The first node crashes on its new disk, and the revert repairs it.
pub(super) fn crashing_class(stand: &mut Stand) -> Result<String> {
    let ward = spending_ward(stand, json!({ "kafka": { "roles": ["broker", "controller"] }, "kraft": null }))?;
    ward.cluster.spoil_volumes("fast")?;

    under_writes(&ward.client()?, IMPATIENT, "a crash and its revert", || {
        let edit = Edit::new(&ward, "kafka", "disk0")?;
        let flags = ["--accept", &edit.keys, "--accept", "static-volume", "--timeout", "90s"];
        Applier::of(ward.cluster, &edit.platform, &flags)?.ends(1, &["If its disk is the cause"])?;
        edit.has_replaced(1)?;

        let key = keys(Applier::of(ward.cluster, &ward.platform, &[])?)?;
        Applier::of(ward.cluster, &ward.platform, &["--accept", &key])?.ends(0, &["has all its data back"])?;
        edit.has_replaced(0)?;
        await_health(&ward)
    })
}

/// A broker's large disk stays while Kafka would put half of its replicas on the small one, and goes when it would not.
pub(super) fn large_disk(stand: &mut Stand) -> Result<String> {
    let mut ward = spending_ward(stand, json!({}))?;
    ward.sh(
        r#"for pv in $(kubectl get pv -o jsonpath='{.items[?(@.spec.storageClassName=="fast")].metadata.name}'); do
        kubectl patch pv $pv -p '{"spec":{"capacity":{"storage":"64Mi"}}}'; done"#,
    )?;
    let filler = ward.client()?;
    filler.make_topic("ballast", 12, 3)?;
    filler.fill("ballast", 120_000)?;
    drop(filler);

    ward.platform =
        ward.platform.changed(&json!({ "kafka": { "storage": { "disk1": { "class": "fast", "size": "64Mi" } } } }));
    Applier::of(ward.cluster, &ward.platform, &[])?.ends(0, &[])?;
    let client = Client::outside(ward.cluster, &ward.platform, Line::V8)?;
    let replace = |more: &[&str]| {
        let words = ["orders-kafka-1", "-n", NAMESPACE, "--replace-disk=disk0"];
        Applier::command(ward.cluster, "restart", &[&words, more].concat())
    };

    under_writes(&client, IMPATIENT, "a refusal, and a new disk", || {
        let accept = ["--accept", &keys(replace(&[])?)?, "--accept", "static-volume"];
        ward.stops(&[], || replace(&accept)?.ends(1, &["disk1 could get", "by count"]))?;

        // New partitions go to disk1 until both disks have the same number.
        client.make_topic("empty", 30, 3)?;
        replace(&accept)?.ends(0, &["has all its data back"])?;
        let logs =
            ward.cluster.ask(&["exec", "-n", NAMESPACE, "orders-kafka-1", "--", "ls", "/var/lib/kafka/disk1/logs"])?;
        ensure!(logs.matches("ballast-").count() <= 2, "Kafka has placed the replicas otherwise:\n{logs}");
        await_health(&ward)
    })
}
