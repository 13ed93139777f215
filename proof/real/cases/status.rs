//! `cpgen status` on one strict platform with three combined nodes and a Connect worker: its time, and the causes that it names.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::strict::secrets;
use super::{Case, Shape, Shared, When};
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{Said, pipe, run, shell, wait};
use crate::real::platform::Platform;
use crate::real::stand::Stand;
use crate::support::role::documented_role;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

/// These cases run on real nodes. The second leaves the platform broken.
pub const CASES: &[Case] = &[case("status::benchmark", benchmark), case("status::causes", causes)];

/// The namespace of the Role in docs/reference/permissions.md.
pub const NAMESPACE: &str = "streaming";

fn kubectl(cluster: &Cluster, command: &str) -> Result<String> {
    cluster.ask(&[&["-n", NAMESPACE], &command.split(' ').collect::<Vec<_>>()[..]].concat())
}

fn status(cluster: &Cluster, arguments: &[&str]) -> Result<Command> {
    let mut command = cluster.command("cpgen")?;
    command.args(["status", "-n", NAMESPACE]).args(arguments);
    Ok(command)
}

/// Returns the platform when `cpgen status --wait` finds it healthy.
fn healthy(stand: &mut Stand) -> Result<Platform> {
    let resources = json!({ "requests": { "cpu": "20m" }, "limits": { "memory": "768Mi" } });
    let platform =
        Platform::of_profile("nodes", NAMESPACE, &["--kube-version", stand.kube_version()]).changed(&json!({
            "security": { "mode": "strict" },
            "kraft": { "metadataVersion": "newest" },
            "kafka": { "roles": ["broker", "controller"], "listeners": { "external": null } },
            "connect": { "enabled": true, "replicas": 1, "minReadySeconds": 1, "resources": resources },
            "topics": { "lines": { "partitions": 3 } },
        }));
    if kubectl(&stand.cluster, "get secret orders-node-tls").is_err() {
        stand.clear()?;
        platform.make_namespace(&stand.cluster)?;
        stand.changed_to(platform.clone());
        secrets(&stand.cluster, &platform, &[])?;
        platform.apply(&stand.cluster)?;
    }
    let Said { code, text, errors, .. } = pipe(&mut status(&stand.cluster, &["--wait", "--timeout", "8m"])?, "")?;
    ensure!(code == 0, "{errors}{text}");
    eprintln!("{errors}{text}");
    Ok(platform)
}

/// Somebody who has only the documented Role.
pub struct Reader<'c> {
    cluster: &'c Cluster,
    pub kubeconfig: PathBuf,
}

impl Reader<'_> {
    pub fn new(cluster: &Cluster) -> Result<Reader<'_>> {
        cluster.apply(&documented_role("cpgen-status").to_string(), &[])?;
        kubectl(cluster, "create serviceaccount reader")?;
        kubectl(cluster, "create rolebinding reader --role=cpgen-status --serviceaccount=streaming:reader")?;
        let mut config: Value = serde_json::from_str(&kubectl(cluster, "config view --flatten --minify -o json")?)?;
        config["users"][0]["user"] = json!({ "token": kubectl(cluster, "create token reader --duration=24h")?.trim() });
        let kubeconfig = cluster.folder().join("reader.kubeconfig");
        fs::write(&kubeconfig, config.to_string())?;
        Ok(Reader { cluster, kubeconfig })
    }

    /// Returns the exit code and the platform.
    pub fn look(&self) -> Result<(i32, Value)> {
        let said = pipe(status(self.cluster, &["-o", "json"])?.env("KUBECONFIG", &self.kubeconfig), "")?;
        let mut all: Value = serde_json::from_str(&said.text).context(said.errors)?;
        Ok((said.code, all["platforms"][0].take()))
    }

    /// Waits for a problem of this kind that has these words. Prints the screen that an administrator sees then.
    fn finds(&self, kind: &str, words: &str) -> Result<()> {
        wait(kind, Duration::from_secs(240), || {
            let (code, platform) = self.look()?;
            let is_found = items(&platform, "problems")
                .any(|problem| problem["kind"] == kind && problem.to_string().contains(words));
            ensure!(code == 1 && is_found, "exit code {code}: {:#}", platform["problems"]);
            ensure!(!platform["unknown"].to_string().contains("you may not"), "{:#}", platform["unknown"]);
            Ok(())
        })?;
        eprintln!("==== {kind}\n{}", pipe(&mut status(self.cluster, &[])?, "")?.text);
        Ok(())
    }
}

fn causes(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    let platform = healthy(stand)?;
    stand.spend();
    let cluster = &stand.cluster;
    let reader = Reader::new(cluster)?;
    let (code, seen) = reader.look()?;
    let has_facts =
        seen["quorum"]["leader"].is_string() && seen["kafka"]["offline"] == 0 && seen["certificates"][3].is_object();
    ensure!(code == 0 && has_facts && seen["kafka"]["brokers"][2]["load"]["leaders"].as_u64() > Some(0), "{seen:#}");
    settings(&reader)?;

    let class = "org.apache.kafka.connect.file.FileStreamSinkConnector";
    let sink = json!({ "autoRestart": false, "config": { "connector.class": class, "file": "/nowhere/file", "topics": "lines" } });
    platform.changed(&json!({ "connectors": { "files": sink } })).apply(cluster)?;
    reader.finds("connector-failed", "/nowhere/file")?;

    // Each change stops at the last node.
    let memory = json!({ "env": { "KAFKA_HEAP_OPTS": "-Xms2g -Xmx2g -XX:+AlwaysPreTouch" } });
    for (kafka, kind, words) in [
        (json!({ "resources": { "requests": { "cpu": "500" } } }), "unschedulable", "Insufficient cpu"),
        (json!({ "envFrom": [{ "secretRef": { "name": "absent" } }] }), "missing-secret", "absent"),
        (memory, "out-of-memory", "its limit of 896Mi"),
        (json!({ "config": { "metric.reporters": "com.example.Missing" } }), "missing-class", "com.example.Missing"),
    ] {
        cluster.apply(&platform.changed(&json!({ "kafka": kafka })).render()?, &[])?;
        reader.finds(kind, words)?;
    }

    let pod = cluster.api.get(&format!("/api/v1/namespaces/{NAMESPACE}/pods/orders-kafka-1"))?;
    let node = cluster.nodes.iter().find(|node| pod["spec"]["nodeName"] == node.name.as_str()).context("no node")?;
    let leave_free = |bytes: u32| {
        let disks = node.disks().display().to_string();
        let used = format!("$(df -B1 --output=used {disks} | tail -1)");
        shell(&format!("mount -o remount,size=$(({used} + {bytes})) {disks}"))
    };
    fs::write(node.disks().join("ballast"), vec![0; 200 << 20])?;
    leave_free(8 << 20)?;
    reader.finds("disk-full", "% full")?;
    // This fails, when no block is left.
    shell(&format!("cat /dev/zero >> {}/ballast || true", node.disks().display()))?;
    reader.finds("disk-full", "crashes")?;
    reader.finds("quorum-lost", "1 of 3 controllers run")?;
    Ok("healthy in strict mode; seven causes named with only the documented Role".to_owned())
}

/// Sets a throttle and a cordon with Kafka's own tool, and removes them.
fn settings(reader: &Reader) -> Result<()> {
    let tool = "exec orders-kafka-1 -- kafka-configs --bootstrap-server localhost:9091 --command-config \
                /etc/cpgen/live/admin.properties --alter --entity-type brokers --entity-name 1";
    let (rate, cordon) = ("leader.replication.throttled.rate", "cordoned.log.dirs");
    let setting = |property: &str, value: &str| json!([{ "broker": 1, "property": property, "value": value }]);
    for (change, throttles, cordons) in [
        (format!("--add-config {rate}=104857600,{cordon}=*"), setting(rate, "104857600"), setting(cordon, "*")),
        (format!("--delete-config {rate},{cordon}"), json!([]), json!([])),
    ] {
        kubectl(reader.cluster, &format!("{tool} {change}"))?;
        wait("the settings", Duration::from_secs(90), || {
            let kafka = &reader.look()?.1["kafka"];
            ensure!(kafka["throttles"] == throttles && kafka["cordons"] == cordons, "{kafka:#}");
            Ok(())
        })?;
    }
    Ok(())
}

/// Prints the times of `cpgen status` and of its yardstick, for 3 and for 30 pods. It fails only if the calls become more.
///
/// Thirty JVMs do not fit on a small machine. So 27 pods are copies without a node, with the addresses of the three real ones.
fn benchmark(stand: &mut Stand) -> Result<String> {
    let platform = healthy(stand)?;
    let cluster = &stand.cluster;
    kubectl(cluster, "delete jobs --all")?;
    let (few, few_calls) = measure(cluster)?;
    let (nodes, pods) = (platform.pods(cluster, "kafka")?, format!("/api/v1/namespaces/{NAMESPACE}/pods"));
    for (number, node) in nodes.iter().cycle().take(25).enumerate() {
        let (name, mut spec) = (format!("orders-kafka-{}", 100 + number), node["spec"].clone());
        (spec["nodeName"], spec["schedulerName"], spec["affinity"]) = (Value::Null, json!("none"), Value::Null);
        let mut metadata = json!({ "name": name, "labels": node["metadata"]["labels"], "annotations": node["metadata"]["annotations"] });
        // Services and budgets must not count the copy.
        metadata["labels"]["app.kubernetes.io/component"] = json!("copy");
        let posted = cluster.api.post(&pods, &json!({ "metadata": metadata, "spec": spec }).to_string())?;
        ensure!(posted.status == 201, "{posted:?}");
        let fields = ["phase", "conditions", "podIP", "podIPs", "containerStatuses"];
        let state: Value = fields.into_iter().map(|field| (field, node["status"][field].clone())).collect();
        cluster.api.patch(&format!("{pods}/{name}/status"), &json!({ "status": state }))?;
    }
    let (many, many_calls) = measure(cluster)?;
    // The copies are problems, which cost the calls for events and for nodes.
    ensure!(many_calls <= few_calls + 2, "{few_calls} calls for 5 pods, and {many_calls} for 30");
    kubectl(cluster, "delete pods -l app.kubernetes.io/component=copy")?;
    Ok(format!("5 pods: {few}; 30 pods: {many}; {few_calls} and {many_calls} calls"))
}

/// Returns the median times as text, and the number of calls.
fn measure(cluster: &Cluster) -> Result<(String, usize)> {
    let (mut own, mut yardstick) = (Vec::new(), Vec::new());
    for _ in 0..21 {
        let begin = Instant::now();
        pipe(&mut status(cluster, &[])?, "")?;
        own.push(begin.elapsed().as_secs_f64());
        let begin = Instant::now();
        run(cluster.kubectl().args(["get", "pods,statefulsets", "-o", "json", "-n", NAMESPACE]))?;
        kubectl(cluster, "exec orders-kafka-0 -- true")?;
        yardstick.push(begin.elapsed().as_secs_f64());
    }
    let [own, yardstick] = [own, yardstick].map(super::pace::median);
    let said = pipe(&mut status(cluster, &["-v", "-o", "json"])?, "")?;
    let seen: Value = serde_json::from_str(&said.text)?;
    ensure!(seen["platforms"][0]["unknown"] == json!([]), "{seen:#}");
    let text =
        format!("{:.0} ms, {:.1} times the {:.0} ms of get and exec", own * 1e3, own / yardstick, yardstick * 1e3);
    eprintln!("{text}");
    Ok((text, said.errors.matches("+ kubectl ").count()))
}
