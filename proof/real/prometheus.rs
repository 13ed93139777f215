//! A real Prometheus that scrapes the pods of a platform. A real Prometheus Operator makes its configuration from the
//! PodMonitor and the PrometheusRule that cpgen renders.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::real::build::go;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{Process, run, wait};
use crate::real::platform::Platform;

const ADDRESS: &str = "127.0.0.1:19090";

/// The folder in which the operator mounts the rules.
const RULES: &str = "/etc/prometheus/rules/prometheus-all-rulefiles-0";

/// The components for which a recorder stands in. It has no exporter.
pub const STAND_INS: [&str; 3] = ["schema-registry", "rest-proxy", "ksql"];

/// A running Prometheus.
pub struct Prometheus {
    _process: Process,
}

impl Prometheus {
    /// Starts a Prometheus for a platform. It scrapes every two seconds, and finds pods that come later.
    pub fn start(cluster: &Cluster, platform: &Platform) -> Result<Prometheus> {
        let folder = cluster.folder().join("prometheus");
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder)?;
        let file = configure(cluster, platform, &folder)?;
        let mut command = Command::new(program("prometheus")?);
        command.arg(format!("--config.file={}", file.display()));
        command.arg(format!("--storage.tsdb.path={}", folder.join("data").display()));
        command.arg(format!("--web.listen-address={ADDRESS}"));
        Ok(Prometheus { _process: Process::start("prometheus", &cluster.folder().join("logs"), &mut command)? })
    }

    /// Returns the series that a query finds now.
    pub fn ask(&self, query: &str) -> Result<Vec<Value>> {
        let url = format!("http://{ADDRESS}/api/v1/query");
        let mut answer = ureq::get(url).query("query", query).config().http_status_as_error(false).build().call()?;
        let answer: Value = serde_json::from_str(&answer.body_mut().read_to_string()?)?;
        ensure!(answer["status"] == "success", "{query}: {}", answer["error"]);
        Ok(answer["data"]["result"].as_array().context("no vector")?.clone())
    }

    /// Fails if an alert has fired since the start. Alerts about full disks do not count: all disks are folders of this
    /// machine. Nor do those that miss the metrics of [`STAND_INS`], which fire in every case that takes long enough.
    pub fn was_quiet(&self) -> Result<()> {
        let (alerts, components) = ("KafkaDisk.*Full.*|SchemaRegistryNoLeader", STAND_INS.join("|"));
        let labels = format!(r#"alertstate="firing",alertname!~"{alerts}",component!~"{components}""#);
        let fired = self.ask(&format!("count_over_time(ALERTS{{{labels}}}[1d])"))?;
        ensure!(fired.is_empty(), "alerts fired: {fired:?}");
        Ok(())
    }
}

/// Returns a program of Prometheus.
pub fn program(name: &str) -> Result<PathBuf> {
    Ok(go::build("prometheus")?.join(name))
}

/// Lets the operator write a configuration, and copies it to `folder`. Returns its path.
fn configure(cluster: &Cluster, platform: &Platform, folder: &Path) -> Result<PathBuf> {
    let definitions = go::source_of("prometheus-operator")?.join("example/prometheus-operator-crd");
    cluster.ask(&["apply", "--server-side", "-f", &definitions.display().to_string()])?;
    cluster.ask(&["wait", "--for=condition=Established", "crd", "--all", "--timeout=60s"])?;
    cluster.apply(&platform.with(&MONITORED).render()?, &[])?;
    let own = json!({ "apiVersion": "v1", "kind": "List", "items": [wanted(cluster), kubelets(cluster)] });
    cluster.apply(&own.to_string(), &["-n", &platform.namespace])?;
    let mut operator = Command::new(go::build("prometheus-operator")?.join("prometheus-operator"));
    operator.arg(format!("--apiserver={}", cluster.api.base()));
    let mut operator = Process::start("prometheus-operator", &cluster.folder().join("logs"), &mut operator)?;
    let at = |path: &str| cluster.api.get(&format!("/api/v1/namespaces/{}/{path}", platform.namespace));
    let (packed, rules) = wait("the operator's configuration", Duration::from_secs(120), || {
        operator.check()?;
        let secret = at("secrets/prometheus-all")?;
        let packed = secret["data"]["prometheus.yaml.gz"].as_str().context("no configuration")?.to_string();
        Ok((packed, at("configmaps/prometheus-all-rulefiles-0")?["data"].clone()))
    })?;
    let own = folder.join("rules");
    fs::create_dir(&own)?;
    for (name, text) in rules.as_object().context("no rules")? {
        fs::write(own.join(name), text.as_str().context("no text")?)?;
    }
    let text = run(Command::new("bash").args(["-euc", "base64 -d <<<$0 | gunzip", &packed]))?;
    ensure!(
        text.contains(&format!("podMonitor/{}/{}/0", platform.namespace, platform.name)),
        "no PodMonitor in {text}"
    );
    let file = folder.join("prometheus.yaml");
    // In a pod, the operator's reloader replaces the variable.
    fs::write(&file, text.replace(RULES, &own.display().to_string()).replace("$(SHARD)", "0"))?;
    Ok(file)
}

/// The arguments that render only the objects for the operator.
const MONITORED: [&str; 6] = ["--set", "monitoring.enabled=true", "-s", "PodMonitor", "-s", "PrometheusRule"];

/// Returns a Prometheus that reads everything in its namespace. It has no pod, because the tests start it outside of the
/// cluster.
fn wanted(cluster: &Cluster) -> Value {
    json!({
        "apiVersion": "monitoring.coreos.com/v1",
        "kind": "Prometheus",
        "metadata": { "name": "all" },
        "spec": {
            "replicas": 0,
            "scrapeInterval": "2s",
            "evaluationInterval": "2s",
            "podMonitorSelector": {},
            "scrapeConfigSelector": {},
            "ruleSelector": {},
            "apiserverConfig": { "host": cluster.api.base() },
        },
    })
}

/// Returns a ScrapeConfig for the kubelets, which report the free space of disks.
fn kubelets(cluster: &Cluster) -> Value {
    let (base, node) = (cluster.api.base(), "__meta_kubernetes_node_name");
    let server = base.trim_start_matches("http://");
    json!({
        "apiVersion": "monitoring.coreos.com/v1alpha1",
        "kind": "ScrapeConfig",
        "metadata": { "name": "kubelets" },
        "spec": {
            "honorLabels": true,
            "kubernetesSDConfigs": [{ "role": "Node", "apiServer": base }],
            "relabelings": [
                { "targetLabel": "__address__", "replacement": server },
                {
                    "sourceLabels": [node], "targetLabel": "__metrics_path__",
                    "replacement": "/api/v1/nodes/$1/proxy/metrics",
                },
            ],
        },
    })
}
