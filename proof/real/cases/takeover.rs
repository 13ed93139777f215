//! A release of cp-helm-charts at 6.1 becomes a platform of cpgen, and goes on to 8.4, with `cpgen apply` alone and under writes.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::booting::BOOT;
use super::planning::{PATIENT, TOPIC, intact};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::{Client, Producer};
use crate::real::cluster::Cluster;
use crate::real::cluster::process::wait;
use crate::real::platform::{Platform, make_namespace, project};
use crate::real::stand::Stand;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case { name: "takeover::and_back", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: and_back },
    Case { name: "takeover::to_8_4", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: to_8_4 },
];

const NAMESPACE: &str = "kafka";
const FAST: &str =
    "zookeeper.minReadySeconds=3,kafka.minReadySeconds=3,kraft.minReadySeconds=3,connect.minReadySeconds=3";

/// The steps of the page before `cpgen apply`.
const STEPS: &str = "
cpgen import cp-helm-charts chart-values.yaml --release rel -n kafka > values.yaml
kubectl get statefulset,deployment,service,configmap,pdb -n kafka -l release=rel -o yaml > release.yaml
cpgen plan takeover release.yaml -f values.yaml --set";

const WITH_CONNECT: &str = "cp-kafka-connect:
  configurationOverrides:
    key.converter: org.apache.kafka.connect.json.JsonConverter
    value.converter: org.apache.kafka.connect.json.JsonConverter
  prometheus: { jmx: { enabled: false } }";

/// Returns a file of `proof/real/release` with the chart's default images.
fn at_6_1(file: &str) -> Result<String> {
    let text = fs::read_to_string(project(&format!("proof/real/release/{file}")))?;
    Ok(text.replace("cp-server", "cp-enterprise-kafka").replace("7.9.2", "6.1.0"))
}

fn helm(cluster: &Cluster, folder: &Path, verb: &str) -> Result<String> {
    cluster.shell(folder, &format!("'{}' {verb} rel ./chart -n kafka", crate::helm::program()?.display()))
}

/// Starts the release, and writes its plan. Returns the folder and the platform.
fn release(stand: &mut Stand, has_connect: bool) -> Result<(PathBuf, Platform)> {
    stand.clear()?;
    stand.import(Line::V6_1)?;
    let folder = stand.cluster.folder().join(if has_connect { "and-back" } else { "to-8-4" });
    let (mut values, mut manifest) = (at_6_1("values.yaml")?, at_6_1("manifest.yaml")?);
    if has_connect {
        values = values.replace("cp-kafka-connect: { enabled: false }", WITH_CONNECT);
        manifest.push_str(&at_6_1("connect.yaml")?);
    }
    fs::create_dir_all(folder.join("chart/templates"))?;
    fs::write(folder.join("chart/Chart.yaml"), "{ apiVersion: v2, name: release, version: 1.0.0 }")?;
    fs::write(folder.join("chart-values.yaml"), values)?;
    fs::write(folder.join("chart/templates/manifest.yaml"), manifest)?;
    let platform = Platform::of_values(&folder.join("values.yaml"), "rel", NAMESPACE).with(&["--set", FAST]);
    make_namespace(&stand.cluster, NAMESPACE, &[])?;
    stand.changed_to(platform.clone());
    helm(&stand.cluster, &folder, "install")?;
    platform.wait(&stand.cluster, BOOT)?;
    stand.cluster.shell(&folder, &format!("{STEPS} {FAST}"))?;
    Ok((folder, platform))
}

/// Creates a topic with a config and the offsets of a group, and begins to write. Returns what [`kept`] must find later.
fn begin<'c>(cluster: &'c Cluster, platform: &'c Platform) -> Result<(Client<'c>, Producer, String)> {
    let pods = cluster.api.pods(NAMESPACE, "app=cp-kafka")?;
    let node = pods[0]["status"]["hostIP"].as_str().context("no node")?;
    let client = Client::at(cluster, platform, Line::V7, format!("{node}:31090,{node}:31091,{node}:31092"));
    wait("brokers of the release", Duration::from_secs(BOOT), || client.make_topic(TOPIC, 6, 3))?;
    client.tool("kafka-configs", &["--alter", "--topic", TOPIC, "--add-config", "retention.ms=1234567890"])?;
    client
        .produce(TOPIC, Some(600), None, "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner")?
        .finish()?;
    let before = wait("the offset of a group", Duration::from_secs(120), || {
        let reset = ["--reset-offsets", "--to-offset", "7", "--execute", "--group", "shop", "--topic", TOPIC];
        client.tool("kafka-consumer-groups", &reset)?;
        let before = kept(&client)?;
        ensure!(before.contains(",7") && before.contains("1234567890"), "{before}");
        Ok(before)
    })?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    Ok((client, producer, before))
}

/// Returns the retention of the topic, and the offsets of the group.
fn kept(client: &Client) -> Result<String> {
    let config = client.tool("kafka-configs", &["--describe", "--topic", TOPIC])?;
    let export = ["--reset-offsets", "--to-current", "--dry-run", "--export", "--group", "shop", "--topic", TOPIC];
    let offsets = client.tool("kafka-consumer-groups", &export)?;
    let retention = config.split_whitespace().filter(|word| word.starts_with("retention.ms="));
    let mut words: Vec<&str> = retention.chain(offsets.split_whitespace()).collect();
    words.sort_unstable();
    Ok(words.join(" "))
}

fn end(client: &Client, producer: Producer, before: &str, begin: Instant) -> Result<String> {
    let seconds = begin.elapsed().as_secs();
    let figures = intact(client, TOPIC, vec![producer])?.1;
    let after = kept(client)?;
    ensure!(after == before, "the release had {before}, and now there is {after}");
    Ok(format!("{seconds} s; {figures}; offsets and topic config kept"))
}

/// Checks the container of each pod that is not stopping.
fn all_run(cluster: &Cluster, is_right: impl Fn(&str, &str) -> bool) -> Result<()> {
    for pod in cluster.api.pods(NAMESPACE, "release=rel")? {
        let [name, image] = ["name", "image"].map(|key| pod["spec"]["containers"][0][key].as_str().unwrap_or_default());
        let is_server = pod["spec"]["restartPolicy"] == "Always" && pod["metadata"]["deletionTimestamp"].is_null();
        ensure!(!is_server || is_right(name, image), "{} runs {name} with {image}", pod["metadata"]["name"]);
    }
    Ok(())
}

/// The run is killed among the brokers, and rolled back. Then the same plan runs to its end.
fn and_back(stand: &mut Stand) -> Result<String> {
    let (folder, platform) = release(stand, true)?;
    let (cluster, plan) = (&stand.cluster, "and-back/plan");
    let (client, producer, before) = begin(cluster, &platform)?;
    let claims = || cluster.ask(&["get", "pvc", "-n", NAMESPACE, "-o", "jsonpath={.items[*].metadata.uid}"]);
    let (own_claims, start) = (claims()?, Instant::now());

    Applier::start(cluster, &[plan])?.says(&["statefulset/rel-cp-kafka: 2 of 3 replaced"])?;
    Applier::start(cluster, &[plan, "--rollback"])?.ends(0, &["rolling back 01-take-over", "complete"])?;
    all_run(cluster, |container, _| container.starts_with("cp-"))?;
    let left = cluster
        .shell(&folder, "kubectl get all,configmap,serviceaccount,pdb -n kafka -l cpgen.dev/platform -o name")?;
    ensure!(
        left.lines().all(|name| name.starts_with("pod/") || name.starts_with("replicaset")),
        "the rollback has left {left}"
    );
    let revisions =
        || cluster.ask(&["get", "statefulset", "-n", NAMESPACE, "-o", "jsonpath={.items[*].status.updateRevision}"]);
    let rolled_back = revisions()?;
    helm(cluster, &folder, "upgrade")?;
    ensure!(revisions()? == rolled_back, "an upgrade without a change restarts pods");
    // Its folders belong to root, on volumes whose root already has the group of cpgen's pods.
    wait("brokers of the release", Duration::from_secs(BOOT), || client.make_topic("while-back", 1, 3))?;

    Applier::start(cluster, &[plan])?.ends(0, &["02-finish: ", "complete"])?;
    all_run(cluster, |container, _| !container.starts_with("cp-"))?;
    ensure!(claims()? == own_claims, "the PVCs are others");
    let log = Applier::of(cluster, &platform, &[])?.ends(0, &["health: healthy"])?;
    ensure!(!log.contains("restart rel") && !log.contains("change: "), "{log}");
    end(&client, producer, &before, start)
}

/// The upgrade to 7.9 is killed and rolled back. Then one command leads from 6.1 to 8.4.
fn to_8_4(stand: &mut Stand) -> Result<String> {
    let (folder, old) = release(stand, false)?;
    stand.import(Line::V8_4)?;
    let cluster = &stand.cluster;
    let ((client, producer, before), start) = (begin(cluster, &old)?, Instant::now());
    Applier::start(cluster, &["to-8-4/plan"])?.ends(0, &["complete"])?;

    let bridge = old.changed(&json!({ "platform": { "version": "7.9.11" }, "kafka": { "image": null } }));
    Applier::of(cluster, &bridge, &[])?.says(&["02-new-brokers: ", "1 of 3 updated"])?;
    Applier::of(cluster, &bridge, &["--rollback"])?.ends(0, &["rolling back 01-new-zookeeper", "complete"])?;
    all_run(cluster, |_, image| image.ends_with(":6.1.0"))?;

    let found = cluster
        .shell(&folder, "kubectl exec -n kafka rel-cp-kafka-0 -- cat /var/lib/kafka/datadir-0/logs/meta.properties")?;
    let id = found.lines().find_map(|line| line.strip_prefix("cluster.id=")).context("no cluster id")?;
    let kraft = json!({
        "clusterId": id, "metadataVersion": "newest",
        "resources": { "requests": { "cpu": "200m" }, "limits": { "memory": "640Mi" } },
        "storage": { "metadata": { "class": "fast" } },
    });
    let new = bridge
        .changed(&json!({ "platform": { "version": Line::V8_4.version(), "metadata": "kraft" }, "kraft": kraft }));
    Applier::of(cluster, &new, &["--accept", "protocol,migration-final,metadata"])?.ends(0, &["complete"])?;
    all_run(cluster, |_, image| image.ends_with(&Line::V8_4.version()))?;
    let features = client.tool("kafka-features", &["describe"])?;
    ensure!(features.contains("FinalizedVersionLevel: 4.4") || features.contains("UNKNOWN 33"), "{features}");
    end(&client, producer, &before, start)
}
