//! `kubectl drain` with `kafka.rollGate.closeBudget`, and without it. No write may take longer than 30 seconds.

use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::ward::{JOLOKIA_PORT, Ward, under_writes};
use super::{IMPATIENT, NAMESPACE};
use crate::real::cases::helm::Release;
use crate::real::cases::planning::{TOPIC, installed};
use crate::real::cluster::api::name;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

const CLOSING_TIME: Duration = Duration::from_secs(30);
const REPLICATION: &str = "9091";

fn ward<'s>(stand: &'s mut Stand, values: &Value) -> Result<Ward<'s>> {
    stand.needs_power()?;
    let mut all = json!({
        "security": { "restrictJolokia": true },
        "kafka": {
            "rollGate": { "closeBudget": true },
        },
    });
    json_patch::merge(&mut all, values);
    // Null removes the separate controller.
    all["kraft"] = values["kraft"].clone();
    let platform = installed(stand, NAMESPACE, &all)?;
    // A case that fails may leave a node cordoned.
    stand.spend();
    Ok(Ward { cluster: &stand.cluster, platform })
}

fn combined(closes_budget: bool) -> Value {
    json!({ "kafka": { "roles": ["broker", "controller"], "rollGate": { "closeBudget": closes_budget } } })
}

impl Ward<'_> {
    /// Drains the node of a broker, and gives it back after the time of a quick reboot. Its volume cannot move.
    fn drain(&self, broker: usize, seconds: u32) -> Result<String> {
        let node = self.pods()?[broker]["spec"]["nodeName"].clone();
        let result = self.sh(&format!(
            "kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --timeout={seconds}s && sleep 30"
        ));
        self.sh(&format!("kubectl uncordon {node}"))?;
        result
    }

    /// Like a node upgrade, it does not wait for Kafka between two nodes.
    fn drain_all(&self) -> Result<()> {
        (0..3).try_for_each(|broker| self.drain(broker, 300).map(drop))?;
        self.platform.wait(self.cluster, 240).map(drop)
    }

    /// Returns the ordinals of the pods whose eviction Kubernetes would allow. Fails if the bootstrap Service has no address.
    fn evictable(&self, component: &str) -> Result<Vec<usize>> {
        let slices = format!(
            "/apis/discovery.k8s.io/v1/namespaces/{NAMESPACE}/endpointslices?labelSelector=kubernetes.io/service-name%3Dorders-kafka"
        );
        let slices = self.cluster.api.list(&slices)?;
        let mut endpoints = slices.iter().flat_map(|slice| items(slice, "endpoints"));
        ensure!(endpoints.any(|endpoint| endpoint["conditions"]["ready"] == true), "clients have no address");
        let mut ordinals = Vec::new();
        for (ordinal, pod) in self.platform.pods(self.cluster, component)?.iter().enumerate() {
            let eviction = json!({ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": name(pod) } });
            let path = format!("/api/v1/namespaces/{NAMESPACE}/pods/{}/eviction?dryRun=All", name(pod));
            let answer = self.cluster.api.post(&path, &eviction.to_string())?;
            ensure!([201, 429].contains(&answer.status), "the eviction is answered with {}", answer.status);
            ordinals.extend((answer.status == 201).then_some(ordinal));
        }
        Ok(ordinals)
    }

    /// Returns the seconds until only these pods are evictable.
    fn await_budget(&self, component: &str, ordinals: &[usize], limit: Duration) -> Result<u64> {
        let begin = Instant::now();
        loop {
            let found = self.evictable(component)?;
            if found == ordinals {
                return Ok(begin.elapsed().as_secs());
            }
            ensure!(begin.elapsed() < limit, "{found:?} of {component} are evictable, and not {ordinals:?}");
            sleep(Duration::from_secs(1));
        }
    }

    /// Fails unless the same pods stay evictable for longer than the budget takes to close.
    fn keeps_budget(&self, ordinals: &[usize]) -> Result<()> {
        (0..40).try_for_each(|_| {
            self.await_budget("kafka", ordinals, Duration::ZERO).map(|_| sleep(Duration::from_secs(1)))
        })
    }

    fn await_open_budget(&self, component: &str) -> Result<u64> {
        self.await_budget(component, &[0, 1, 2], 4 * CLOSING_TIME)
    }

    /// Waits until a broker leads a partition that lacks a replica.
    fn await_shrunk_isr(&self, leader: usize) -> Result<()> {
        let pod = &self.pods()?[leader];
        wait("a smaller ISR", Duration::from_secs(120), || {
            let path = "/jolokia/read/kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions/Value";
            let answer: Value = self.cluster.fetch(pod, JOLOKIA_PORT, path)?.parse()?;
            ensure!(answer["value"].as_u64() > Some(0), "{answer}");
            Ok(())
        })
    }

    fn evict(&self, pod: &Value) -> Result<()> {
        let eviction = json!({ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": name(pod) } });
        let path = format!("/api/v1/namespaces/{NAMESPACE}/pods/{}/eviction", name(pod));
        let status = self.cluster.api.post(&path, &eviction.to_string())?.status;
        ensure!(status == 201, "the eviction of {} is answered with {status}", name(pod));
        Ok(())
    }

    /// Returns the seconds until a broker has another pod.
    fn await_successor(&self, broker: usize, old: &Value, limit: Duration) -> Result<u64> {
        let begin = Instant::now();
        wait("the next pod", limit, || {
            let pods = self.pods()?;
            ensure!(pods.len() == 3 && pods[broker]["metadata"]["uid"] != old["metadata"]["uid"], "there is none");
            Ok(begin.elapsed().as_secs())
        })
    }

    /// Lets broker 0 fall behind, which takes writes.
    fn begin_lag(&self) -> Result<()> {
        self.cut(&self.pods()?[0], REPLICATION, "drop")?;
        self.await_shrunk_isr(2)
    }
}

/// Each node is drained beside a broker that lags for five minutes, and then on the healthy platform.
pub(super) fn under_lag(stand: &mut Stand) -> Result<String> {
    let ward = ward(stand, &combined(true))?;
    let client = ward.client()?;
    client.make_topic("without-a-spare", 3, 2)?;
    let traffic = client.produce(TOPIC, None, Some(5), "batch.size=1\n")?;
    ward.begin_lag()?;
    let closed = ward.await_budget("kafka", &[0], CLOSING_TIME)?;
    traffic.stop()?;
    let lagging = under_writes(&client, IMPATIENT, "beside a lagging broker", || {
        ward.advice("drain-waits", "would fall below min ISR")?;
        for broker in [1, 2] {
            ward.stops(&[], || ward.drain(broker, 150).err().map(|error| error.to_string()).context("it has passed"))?;
        }
        ward.drain_all()
    })?;
    let healthy = under_writes(&client, IMPATIENT, "healthy", || ward.drain_all())?;
    Ok(format!("closed {closed} s after the ISR shrank | {lagging} | {healthy}"))
}

/// An eviction passes before the budget closes, beside a broker that lags for five minutes. Later, only that broker is evicted.
pub(super) fn early_eviction(stand: &mut Stand) -> Result<String> {
    let ward = ward(stand, &combined(true))?;
    let (client, pods) = (ward.client()?, ward.pods()?);
    let traffic = client.produce(TOPIC, None, Some(5), "batch.size=1\n")?;
    ward.begin_lag()?;
    ward.evict(&pods[1])?;
    traffic.stop()?;

    let held = under_writes(&client, IMPATIENT, "an early eviction", || {
        sleep(Duration::from_secs(300));
        ward.cluster.java_of(&pods[1]).context("the hook has given up")?;
        ward.reconnect(&pods[0])?;
        ward.await_successor(1, &pods[1], Duration::from_secs(120))?;
        ward.platform.wait(ward.cluster, 240).map(drop)
    })?;

    let _traffic = client.produce(TOPIC, None, Some(5), "batch.size=1\n")?;
    ward.await_open_budget("kafka")?;
    ward.begin_lag()?;
    ward.await_budget("kafka", &[0], 2 * CLOSING_TIME)?;
    ward.evict(&pods[0])?;
    let seconds = ward.await_successor(0, &pods[0], Duration::from_secs(90))?;
    Ok(format!("{held} | the lagging broker stopped after {seconds} s"))
}

/// Without the key, the same drain makes writes fail, as `cpgen status` foretells.
pub(super) fn control(stand: &mut Stand) -> Result<String> {
    let ward = ward(stand, &combined(false))?;
    let client = ward.client()?;
    let traffic = client.produce(TOPIC, None, Some(5), "batch.size=1\n")?;
    ward.begin_lag()?;
    ward.keeps_budget(&[0, 1, 2])?;
    traffic.stop()?;
    let producer = client.produce(TOPIC, None, Some(5), &format!("{IMPATIENT}batch.size=1\n"))?;
    std::thread::scope(|scope| {
        let drain = scope.spawn(|| ward.drain(1, 300));
        ward.advice("stopping", "and then writes with `acks=all` can fail")?;
        drain.join().expect("the drain does not panic")
    })?;
    ward.platform.wait(ward.cluster, 240)?;
    let sent = producer.stop()?;
    ensure!(sent.failed > 0, "no write has failed");
    Ok(format!("{} of {} writes failed", sent.failed, sent.failed + sent.values.len()))
}

/// Which pods are evictable beside other faults, with separate controllers. No pod restarts, and clients keep an address.
pub(super) fn faults(stand: &mut Stand) -> Result<String> {
    let ward = ward(stand, &json!({ "kraft": { "replicas": 3 } }))?;
    let (client, brokers, mut lines) = (ward.client()?, ward.pods()?, Vec::new());
    let _traffic = client.produce(TOPIC, None, Some(20), &format!("{IMPATIENT}batch.size=1\n"))?;
    ward.stops(&[], || {
        brokers.iter().try_for_each(|pod| ward.cut(pod, &JOLOKIA_PORT.to_string(), "drop"))?;
        ward.keeps_budget(&[0, 1, 2]).context("without Jolokia")?;
        brokers.iter().try_for_each(|pod| ward.reconnect(pod))?;

        ward.cut(&brokers[1], REPLICATION, "drop")?;
        ward.begin_lag()?;
        lines.push(format!("two brokers lag: {} s", ward.await_budget("kafka", &[], CLOSING_TIME)?));
        ward.cut(&brokers[2], REPLICATION, "drop")?;
        ward.await_budget("kafka", &[0], CLOSING_TIME).and_then(|_| ward.keeps_budget(&[0])).context("all lag")?;
        brokers.iter().try_for_each(|pod| ward.reconnect(pod))?;
        lines.push(format!("open again: {} s", ward.await_open_budget("kafka")?));

        ward.cluster.signal(&brokers[1], "STOP")?;
        ward.await_shrunk_isr(2)?;
        lines.push(format!("a frozen broker: {} s", ward.await_budget("kafka", &[1], CLOSING_TIME)?));
        ward.cluster.signal(&brokers[1], "CONT")?;
        ward.await_open_budget("kafka")?;

        lines.push(loses_quorum(&ward, "kafka", "9093")?);
        lines.push(loses_quorum(&ward, "kraft", "9093")?);
        Ok(String::new())
    })?;
    Ok(lines.join("; "))
}

/// The same for brokers with ZooKeeper, and for its servers.
pub(super) fn zookeeper(stand: &mut Stand) -> Result<String> {
    let zookeeper = json!({ "resources": { "requests": { "cpu": "20m" }, "limits": { "memory": "512Mi" } } });
    let ward =
        ward(stand, &json!({ "platform": { "version": "7.9.2", "metadata": "zookeeper" }, "zookeeper": zookeeper }))?;
    let client = ward.client()?;
    let _traffic = client.produce(TOPIC, None, Some(5), &format!("{IMPATIENT}batch.size=1\n"))?;
    ward.begin_lag()?;
    let closed = ward.await_budget("kafka", &[0], CLOSING_TIME)?;
    ward.reconnect(&ward.pods()?[0])?;
    ward.await_open_budget("kafka")?;
    let lines = [loses_quorum(&ward, "kafka", "2181")?, loses_quorum(&ward, "zookeeper", "2888, 3888")?];
    Ok(format!("a broker lags: {closed} s; {}", lines.join("; ")))
}

/// A slow move of a replica leaves the budget open, and `helm upgrade --wait` replaces a broker that has closed it.
pub(super) fn helm(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    stand.clear()?;
    stand.spend();
    let platform = Platform::of_profile("nodes", NAMESPACE, &["--kube-version", stand.kube_version()]);
    let ward = Ward { cluster: &stand.cluster, platform: platform.changed(&combined(true)) };
    let release = Release::of(ward.cluster, &ward.platform)?;
    release.render(&ward.platform)?;
    release.helm("install kafka chart --wait --timeout 10m", 0, &[])?;
    let (client, file) = (ward.client()?, ward.cluster.folder().join("move.json"));
    client.tool("kafka-topics", &["--create", "--topic", "moved", "--replica-assignment", "0:1"])?;
    client.fill("moved", 20_000)?;
    let moves = json!({ "version": 1, "partitions": [{ "topic": "moved", "partition": 0, "replicas": [0, 2] }] });
    std::fs::write(&file, moves.to_string())?;
    let reassign = |flags: &[&str]| {
        client.tool(
            "kafka-reassign-partitions",
            &[&["--reassignment-json-file", &*file.to_string_lossy()], flags].concat(),
        )
    };
    reassign(&["--execute", "--throttle", "10000"])?;
    ward.keeps_budget(&[0, 1, 2])?;
    ensure!(reassign(&["--cancel"])?.contains("Successfully cancelled"), "the move has ended too early");

    let traffic = client.produce(TOPIC, None, Some(5), "batch.size=1\n")?;
    ward.begin_lag()?;
    ward.await_budget("kafka", &[0], CLOSING_TIME)?;
    traffic.stop()?;
    release.render(&ward.platform.changed(&json!({ "kafka": { "config": { "num.io.threads": 4 } } })))?;
    under_writes(&client, IMPATIENT, "helm upgrade", || {
        release.helm("upgrade kafka chart --wait --timeout 10m", 0, &[])?;
        ward.await_open_budget("kafka").map(drop)
    })
}

/// Cuts pod 0 off the voters. A broker has fallen behind when it leaves the ISRs, and a voter at once.
fn loses_quorum(ward: &Ward, component: &str, ports: &str) -> Result<String> {
    let pod = &ward.platform.pods(ward.cluster, component)?[0];
    ward.cut(pod, ports, "drop")?;
    // A leader dials nobody.
    ward.nft(pod, &format!("add rule inet cut out oifname != lo tcp sport {{ {ports} }} drop"))?;
    if component == "kafka" {
        ward.await_shrunk_isr(2)?;
    }
    let closed = ward.await_budget(component, &[0], CLOSING_TIME)?;
    ward.reconnect(pod)?;
    ward.await_open_budget(component)?;
    Ok(format!("{} is cut off the voters: {closed} s", name(pod)))
}
