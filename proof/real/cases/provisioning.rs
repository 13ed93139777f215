//! Topics and connectors become what the values say, in pods, while others change them and runs are killed.

use std::fs;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};

use super::booting::{BOOT, of};
use super::{Case, Shape, Shared, When};
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::api::{has, name};
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::stand::Stand;
use crate::support::excerpt::Excerpt;
use crate::support::pages::pruned_kinds;

/// This case runs on real nodes.
pub const CASES: &[Case] = &[Case {
    name: "provisioning::through_changes_and_kills",
    shape: Shape::Real(Shared::Nothing),
    when: When::LongNewest,
    run: through_changes_and_kills,
}];

const MANY: usize = 5_000;

fn through_changes_and_kills(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let only = "schemaRegistry.enabled=false,restProxy.enabled=false,ksql.enabled=false,kafka.replicas=3";
    // kubectl prunes only what it has applied in this way.
    let platform = of("quickstart", "provisioned", stand, &["--set", only]).client_side();
    let orders = json!({ "partitions": 2, "replicas": 1, "config": { "retention.ms": 86_400_000 } });
    let platform = edit(
        stand,
        &platform,
        "first",
        &json!({
            "kafka": { "listeners": { "apps": { "port": 9094, "authentication": { "scramSha512": {} } } } },
            "topics": { "orders": orders, "old": { "partitions": 1 } },
            "connectors": { "lines": connector("FileStreamSource", json!({ "file": "/tmp/lines", "topic": "orders" })) },
        }),
    )?;
    let platform = stand.platform(platform)?;
    platform.wait(&stand.cluster, BOOT)?;
    let runs = Runs { stand, platform: &platform };
    runs.ends(&runs.job(&platform)?, &["topic orders: created", "topic old: created"])?;

    // Somebody changes a topic. The CronJob reports it, and repairs it if the values say so.
    let client = Client::inside(&stand.cluster, &platform, Line::V8)?;
    let drift = ["--alter", "--entity-type", "topics", "--entity-name", "orders", "--add-config", "retention.ms=5"];
    client.tool("kafka-configs", &drift)?;
    runs.start("compare")?;
    runs.says("compare", &["This run changes nothing", "topic orders: would change retention.ms 5 to 86400000"])?;
    runs.documented("kubectl wait job")?;
    let platform = edit(stand, &platform, "repair", &json!({ "provisioning": { "repair": true } }))?;
    platform.apply(&stand.cluster)?;
    runs.ends(&runs.job(&platform)?, &["topic orders: retention.ms 5 to 86400000"])?;

    // A revert starts no Job, and the watcher applies it.
    let longer =
        edit(stand, &platform, "longer", &json!({ "topics": { "orders": { "config": { "retention.ms": -1 } } } }))?;
    longer.apply(&stand.cluster)?;
    runs.ends(&runs.job(&longer)?, &["topic orders: retention.ms 86400000 to -1"])?;
    let begin = Instant::now();
    platform.apply(&stand.cluster)?;
    runs.documented("kubectl rollout status")?;
    let revert = begin.elapsed().as_secs();
    let rotation = rotate(&runs, &platform)?;
    runs.start("again")?;
    runs.ends("again", &["topics: 0 created, 0 changed, 0 deleted, 2 unchanged, 0 failed"])?;

    // A connector fails in every run until the next change of the values removes it. The old Job then finds nothing to do.
    let failing = connector("FileStreamSink", json!({ "file": "/nowhere/file", "topics": "orders" }));
    let broken = edit(stand, &platform, "broken", &json!({ "connectors": { "failing": failing } }))?;
    broken.apply(&stand.cluster)?;
    let old = runs.job(&broken)?;
    runs.says(&old, &["connector failing FAILED: task 0 failed: java.nio.file.NoSuchFileException: /nowhere/file"])?;
    let platform = edit(
        stand,
        &broken,
        "removed",
        &json!({
            "topics": { "old": { "state": "absent", "partitions": null } },
            "connectors": { "failing": { "state": "absent", "config": null } },
        }),
    )?;
    platform.apply(&stand.cluster)?;
    runs.ends(&runs.job(&platform)?, &[])?;
    runs.ends(&old, &[])?;
    ensure!(!client.tool("kafka-topics", &["--list"])?.lines().any(|topic| topic == "old"), "the topic is still there");

    // The pod is killed while replicas move. The next one creates the many topics too.
    client.produce("orders", Some(50_000), None, "")?.finish()?;
    let many = (0..MANY).map(|number| (format!("many-{number}"), json!({ "partitions": 1, "replicas": 1 })));
    let mut topics: Value = many.collect();
    topics["orders"] = json!({ "replicas": 3 });
    let slowly = json!({ "topics": topics, "provisioning": { "moveThrottle": "100Ki" } });
    let platform = edit(stand, &platform, "many", &slowly)?;
    let begin = Instant::now();
    platform.apply(&stand.cluster)?;
    let job = runs.job(&platform)?;
    let killed = runs.says(&job, &["topic orders waits: its replicas move"])?;
    stand.cluster.ask(&["delete", "pod", &killed, "-n", &platform.namespace, "--grace-period=0", "--force"])?;
    runs.ends(&job, &[])?;
    let seconds = begin.elapsed().as_secs_f64();
    let listed = client.tool("kafka-topics", &["--list"])?;
    let count = listed.lines().filter(|topic| topic.starts_with("many-")).count();
    ensure!(count == MANY, "{count} of {MANY} topics are there");
    let orders = client.tool("kafka-topics", &["--describe", "--topic", "orders"])?;
    ensure!(orders.contains("ReplicationFactor: 3") && !orders.contains("throttled"), "{orders}");
    runs.documented("kubectl rollout status")?;
    prune(&runs)?;
    stand.clear()?;
    Ok(format!("a revert in {revert} s, a new password in {rotation} s; {MANY} topics after a kill in {seconds:.0} s"))
}

/// Changes a Secret, and returns the seconds until Kafka has the new password.
fn rotate(runs: &Runs, platform: &Platform) -> Result<u64> {
    let (cluster, namespace) = (&runs.stand.cluster, &platform.namespace);
    cluster.ask(&["create", "secret", "generic", "shop", "-n", namespace, "--from-literal=password=first"])?;
    let user = json!({ "authentication": { "scramSha512": { "secret": "shop", "key": "password" } } });
    let platform = edit(runs.stand, platform, "user", &json!({ "users": { "shop": user } }))?;
    platform.apply(cluster)?;
    runs.ends(&runs.job(&platform)?, &["topics: 0 created, 0 changed"])?;
    runs.documented("kubectl rollout status")?;
    let begin = Instant::now();
    cluster.ask(&["patch", "secret", "shop", "-n", namespace, "-p", r#"{"stringData":{"password":"second"}}"#])?;
    let watcher = format!("deployment/{}-provisioning-watcher", platform.name);
    wait("the new password", Duration::from_secs(BOOT), || {
        let log = cluster.ask(&["logs", "-n", namespace, &watcher])?;
        ensure!(log.contains("user shop: new password"), "{log}");
        Ok(begin.elapsed().as_secs())
    })
}

/// The documented flags remove what is no longer rendered, and no PVC.
fn prune(runs: &Runs) -> Result<()> {
    let (cluster, namespace) = (&runs.stand.cluster, &runs.platform.namespace);
    let less = json!({ "topics": null, "connectors": null, "connect": { "enabled": false } });
    let file = cluster.folder().join("pruned.yaml").display().to_string();
    fs::write(&file, edit(runs.stand, runs.platform, "less", &less)?.render()?)?;
    let names = |kinds: &str| cluster.ask(&["get", kinds, "-n", namespace, "-o", "name"]);
    let claims = names("pvc")?;
    let selector = format!("cpgen.dev/platform={}", runs.platform.name);
    let kinds: Vec<String> = pruned_kinds().iter().map(|kind| format!("--prune-allowlist={kind}")).collect();
    let mut args = vec!["apply", "-n", namespace, "-f", &file, "--prune", "-l", &selector];
    args.extend(kinds.iter().map(String::as_str));
    cluster.ask(&args)?;
    let left = names("cm,svc,sa,pdb,deploy,netpol,cronjob")?;
    let others: Vec<&str> =
        left.lines().filter(|name| name.contains("-connect") || name.contains("-provisioning")).collect();
    ensure!(matches!(others[..], [only] if only.ends_with("-index")) && names("pvc")? == claims, "{left}");
    Ok(())
}

fn connector(class: &str, own: Value) -> Value {
    let mut config = own;
    config["connector.class"] = class.into();
    config["value.converter"] = "org.apache.kafka.connect.storage.StringConverter".into();
    json!({ "config": config })
}

/// Returns the platform with more values.
fn edit(stand: &Stand, platform: &Platform, name: &str, values: &Value) -> Result<Platform> {
    let file = stand.cluster.folder().join(format!("provisioned-{name}.json"));
    fs::write(&file, values.to_string())?;
    Ok(platform.with(&["-f", &file.display().to_string()]))
}

/// The runs of the program that compares the values with Kafka.
struct Runs<'a> {
    stand: &'a Stand,
    platform: &'a Platform,
}

impl Runs<'_> {
    /// Returns the name of the Job that `cpgen render` writes for these values.
    fn job(&self, platform: &Platform) -> Result<String> {
        let names = platform.with(&["-o", "name"]).render()?;
        let job = names.lines().find_map(|line| line.strip_prefix("job.batch/"));
        job.map(str::to_owned).context("no Job is rendered")
    }

    /// Runs the command of the manual that begins so.
    fn documented(&self, start: &str) -> Result<()> {
        let commands = Excerpt::PROVISIONING_WAITS.text()?;
        let line = commands.lines().find(|line| line.starts_with(start)).context("the page has no such command")?;
        let line = line.replace("orders", &self.platform.name).replace("shop", &self.platform.namespace);
        self.stand.cluster.ask(&line.split(' ').skip(1).collect::<Vec<_>>())?;
        Ok(())
    }

    /// Starts the CronJob now.
    fn start(&self, job: &str) -> Result<()> {
        let from = format!("--from=cronjob/{}-provisioning", self.platform.name);
        self.stand.cluster.ask(&["create", "job", job, &from, "-n", &self.platform.namespace])?;
        Ok(())
    }

    /// Waits until the log of one of the Job's pods has these texts, and returns the name of the pod.
    fn says(&self, job: &str, texts: &[&str]) -> Result<String> {
        let namespace = &self.platform.namespace;
        wait(&format!("{texts:?} in the log of {job}"), Duration::from_secs(BOOT), || {
            let pods = self.stand.cluster.api.pods(namespace, &format!("batch.kubernetes.io/job-name={job}"))?;
            let mut logs = String::new();
            for pod in &pods {
                let log = self.stand.cluster.ask(&["logs", "-n", namespace, name(pod)])?;
                if texts.iter().all(|text| log.contains(text)) {
                    return Ok(name(pod).to_owned());
                }
                logs.push_str(&log);
            }
            bail!("{logs}")
        })
    }

    /// Waits until a Job is complete, and checks its log.
    fn ends(&self, job: &str, texts: &[&str]) -> Result<()> {
        let path = format!("/apis/batch/v1/namespaces/{}/jobs/{job}", self.platform.namespace);
        wait(&format!("{job} to complete"), Duration::from_secs(2 * BOOT), || {
            ensure!(has(&self.stand.cluster.api.get(&path)?, "Complete"), "it still runs");
            Ok(())
        })?;
        self.says(job, texts)?;
        Ok(())
    }
}
