//! Commits change a platform under Argo CD and Flux, while a producer writes with `acks=all`.

mod new_disks;
mod reverts;

use std::fs;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::nodes::one_controller;
use super::planning::{PATIENT, TOPIC, intact};
use super::removing::seconds_to_stop;
use super::{Case, Shape, Shared, When};
use crate::real::build::{self, Line};
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::{has, name};
use crate::real::cluster::dns::Caching;
use crate::real::cluster::process::pipe;
use crate::real::gitops::argocd::ArgoCd;
use crate::real::gitops::flux::Flux;
use crate::real::gitops::{NAMESPACE, Repository, Tool, Verdict};
use crate::real::platform::Platform;
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    case("gitops::argocd", argocd),
    case("gitops::flux", flux),
    case("gitops::reverts_argocd", reverts::argocd),
    case("gitops::reverts_flux", reverts::flux),
    case("gitops::new_disks", new_disks::argocd),
    case("gitops::folders", folders),
    case("gitops::risks", risks),
    case("gitops::start_and_end", start_and_end),
];

pub const RUNNER_IMAGE: &str = "cpgen.test/cpgen:runner";
const RUNNER_PODS: &str = "app.kubernetes.io/name=runner";

/// A repository, and the cluster that follows it.
struct Site<'a> {
    cluster: &'a Cluster,
    repository: Repository,
    /// The values of the first commit: one controller and four brokers of 7.9.
    old: Platform,
}

impl Site<'_> {
    fn new<'a>(stand: &'a mut Stand, runner: Option<&str>) -> Result<Site<'a>> {
        Site::with(stand, runner, &json!({}))
    }

    fn with<'a>(stand: &'a mut Stand, runner: Option<&str>, values: &Value) -> Result<Site<'a>> {
        stand.clear()?;
        // The finalizers of Argo CD would keep the namespace.
        stand.spend();
        let (cluster, node) = (&stand.cluster, stand.cluster.nodes.last().context("this case needs its own nodes")?);
        let old = Platform::of_profile("nodes", NAMESPACE, &["--kube-version", stand.kube_version()]);
        let old = old.changed(&json!({ "kraft": one_controller() })).changed(&json!({
            "platform": { "version": "7.9.2", "metadata": "kraft" },
            "kraft": { "minReadySeconds": 3 },
            "kafka": { "replicas": 4, "config": { "offsets.topic.num.partitions": 1 } },
            "topics": { TOPIC: { "partitions": 6 } },
            "provisioning": { "placement": { "nodeSelector": { "kubernetes.io/hostname": node.name } } },
            "gitops": { "runner": runner.map(|tool| json!({ "tool": tool, "image": RUNNER_IMAGE })) },
        }));
        let old = old.changed(values);
        if runner.is_some() {
            node.import(&build::runner_image(RUNNER_IMAGE, &cluster.folder().join("runner-image"))?)?;
        }
        old.make_namespace(cluster)?;
        let repository = Repository::start(cluster)?;
        repository.commit("Install", &old)?;
        Ok(Site { cluster, repository, old })
    }

    fn logs(&self, selector: &str) -> Result<String> {
        self.cluster.ask(&["logs", "-n", NAMESPACE, "--tail=-1", "--ignore-errors", "--selector", selector])
    }

    fn await_logs(&self, tool: &dyn Tool, selector: &str, texts: &[&str]) -> Result<()> {
        tool.until(&self.repository, &format!("{texts:?}"), &mut |_| in_order(&self.logs(selector)?, texts))
    }

    /// Waits until the tool shows a failure, and returns the reason that `cpgen status` gives, and the log that it points to.
    fn failure(&self, tool: &dyn Tool) -> Result<(String, String)> {
        let mut failure = Default::default();
        // The runner of a later commit takes the failure back, until it fails too.
        tool.until(&self.repository, "a failed runner", &mut |verdict| {
            ensure!(verdict == Verdict::Failed, "it is {verdict:?}");
            self.reason_and_log().map(|found| failure = found)
        })?;
        Ok(failure)
    }

    fn reason_and_log(&self) -> Result<(String, String)> {
        let status =
            pipe(self.cluster.command("cpgen")?.args(["status", "orders", "-n", NAMESPACE, "-o", "json"]), "")?;
        let report: Value = status.text.parse().context(status.errors)?;
        let mut problems = report["platforms"][0]["problems"].as_array().into_iter().flatten();
        let problem = problems.find(|problem| problem["kind"] == "runner-failed").context(status.text)?;
        let text = |field: &str| problem[field].as_str().unwrap_or_default();
        Ok((text("cause").to_owned(), self.cluster.shell(self.cluster.folder(), text("next"))?))
    }

    /// Returns the UIDs of the controller and the brokers, and fails unless they are Ready with this version.
    fn nodes(&self, brokers: usize, version: &str) -> Result<Vec<Value>> {
        let pods = self.cluster.api.pods(NAMESPACE, "apps.kubernetes.io/pod-index")?;
        ensure!(pods.len() == 1 + brokers, "{} nodes run", pods.len());
        for pod in &pods {
            let image = pod["spec"]["containers"][0]["image"].as_str().unwrap_or_default();
            ensure!(image.ends_with(version) && has(pod, "Ready"), "{} runs {image}, or is not Ready", name(pod));
        }
        Ok(pods.iter().map(|pod| pod["metadata"]["uid"].clone()).collect())
    }

    /// Commits the plan from `old` to `new` as the folder `plan`.
    fn commit_plan(&self, plan: &str, new: &Platform) -> Result<()> {
        let folder = self.repository.folder();
        fs::write(folder.join("old.yaml"), self.old.show(&["values"])?)?;
        fs::write(folder.join("new.yaml"), new.show(&["values"])?)?;
        self.cluster.shell(folder, &format!("cpgen plan change old.yaml new.yaml --output-dir {plan}"))?;
        self.repository.commit(&format!("Plan: {plan}"), &self.old)
    }
}

fn in_order(log: &str, texts: &[&str]) -> Result<()> {
    let rest = texts.iter().try_fold(log, |rest, text| Some(rest.split_once(text)?.1));
    rest.map(drop).with_context(|| format!("{texts:?} is not in:\n{log}"))
}

fn argocd(stand: &mut Stand) -> Result<String> {
    let site = Site::new(stand, Some("argocd"))?;
    with_runner(&site, &ArgoCd::start(site.cluster, "argocd-runner.yaml")?)
}

fn flux(stand: &mut Stand) -> Result<String> {
    let site = Site::new(stand, Some("flux"))?;
    with_runner(&site, &Flux(site.cluster))
}

fn with_runner(site: &Site, tool: &dyn Tool) -> Result<String> {
    tool.reports(&site.repository, Verdict::Synced)?;
    in_order(&site.logs(RUNNER_PODS)?, &["no stages"])?;
    let client = Client::outside(site.cluster, &site.old, Line::V8)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    a_failed_drain_holds_the_sync_back(site, tool, &client)?;
    an_upgrade_is_reverted_in_the_middle(site, tool)?;
    one_commit_upgrades_and_removes_a_broker(site, tool, &client)?;
    Ok(intact(&client, TOPIC, vec![producer])?.1)
}

fn a_failed_drain_holds_the_sync_back(site: &Site, tool: &dyn Tool, client: &Client) -> Result<()> {
    let before = site.nodes(4, "7.9.2")?;
    client.make_topic("on-all-brokers", 1, 4)?;
    site.repository.commit("Remove a broker", &site.old.with(&["--set", "kafka.replicas=3"]))?;
    let (reason, log) = site.failure(tool)?;
    in_order(&reason, &["drain", "has failed", "on-all-brokers"])?;
    in_order(&log, &["on-all-brokers"])?;
    site.repository.revert()?;
    tool.reports(&site.repository, Verdict::Synced)?;
    ensure!(site.nodes(4, "7.9.2")? == before, "a node has restarted");
    client.tool("kafka-topics", &["--delete", "--topic", "on-all-brokers"]).map(drop)
}

fn an_upgrade_is_reverted_in_the_middle(site: &Site, tool: &dyn Tool) -> Result<()> {
    site.repository.commit("Upgrade", &site.old.with(&["--set", "platform.version=8.3.0"]))?;
    site.await_logs(tool, RUNNER_PODS, &["02-new-brokers: ", "1 of 4 updated"])?;
    site.repository.revert()?;
    tool.preempt()?;
    tool.reports(&site.repository, Verdict::Synced)?;
    in_order(&site.logs(RUNNER_PODS)?, &["rolling back 02-new-brokers", "rolling back 01-new-controllers"])?;
    site.nodes(4, "7.9.2").map(drop)
}

/// On the way, the runner is killed, and another commit adds a topic.
fn one_commit_upgrades_and_removes_a_broker(site: &Site, tool: &dyn Tool, client: &Client) -> Result<()> {
    let metadata_is = |version: &str| {
        in_order(&client.tool("kafka-features", &["describe"])?, &[&format!("FinalizedVersionLevel: {version}")])
    };
    let new = site.old.with(&["--set", "platform.version=8.3.0,kafka.replicas=3,kraft.metadataVersion=newest"]);
    site.repository.commit("Upgrade, and remove a broker", &new)?;
    site.await_logs(tool, RUNNER_PODS, &["01-new-controllers: ", "02-new-brokers: ", "1 of 4 updated"])?;
    site.cluster.shell(site.cluster.folder(), "pkill --signal KILL --full '^cpgen apply .*--runner '")?;
    site.await_logs(tool, RUNNER_PODS, &["continuing with"])?;
    let new = new.changed(&json!({ "topics": { "unrelated": {} } }));
    site.repository.commit("Add a topic", &new)?;

    let (reason, _) = site.failure(tool)?;
    in_order(&reason, &["risk[metadata]"])?;
    metadata_is("3.9")?;
    let before = site.nodes(3, "8.3.0")?;
    let acceptance: Value = serde_yaml::from_str(reason.rsplit('`').nth(1).context("the reason has no key")?)?;
    site.repository.commit("Accept the metadata version", &new.changed(&acceptance))?;
    tool.reports(&site.repository, Verdict::Synced)?;
    metadata_is("4.3")?;
    ensure!(site.nodes(3, "8.3.0")? == before, "the sync has restarted a node");
    in_order(&client.tool("kafka-topics", &["--list"])?, &["unrelated"])
}

/// Without the runner: a mistyped Secret is reverted, and the Application follows the folders of plans.
fn folders(stand: &mut Stand) -> Result<String> {
    let mut site = Site::new(stand, None)?;
    let apps = json!({ "port": 9099, "authentication": { "scramSha512": {} } });
    site.old = site.old.changed(&json!({ "kafka": { "listeners": { "apps": apps } } }));
    site.repository.commit("Install with SCRAM", &site.old)?;
    let (argocd, repository) = (ArgoCd::start(site.cluster, "argocd.yaml")?, &site.repository);
    argocd.reports(repository, Verdict::Synced)?;
    let client = Client::outside(site.cluster, &site.old, Line::V8)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;

    let user = json!({ "authentication": { "scramSha512": { "secret": "mistyped", "key": "password" } } });
    repository.commit("Add a user", &site.old.changed(&json!({ "users": { "shop": user } })))?;
    site.await_logs(&argocd, "batch.kubernetes.io/job-name", &["mistyped"])?;
    repository.revert()?;
    argocd.preempt()?;
    argocd.reports(repository, Verdict::Synced)?;

    client.make_topic("on-all-brokers", 1, 4)?;
    site.commit_plan("shrink", &site.old.with(&["--set", "kafka.replicas=3"]))?;
    argocd.follow("shrink/01-drain")?;
    argocd.reports(repository, Verdict::Failed)?;
    in_order(&site.logs("batch.kubernetes.io/job-name")?, &["on-all-brokers"])?;

    site.commit_plan("upgrade", &site.old.with(&["--set", "platform.version=8.3.0,kraft.metadataVersion=newest"]))?;
    argocd.follow("upgrade/01-new-controllers")?;
    argocd.reports(repository, Verdict::Synced)?;
    let checks = format!("/apis/batch/v1/namespaces/{NAMESPACE}/jobs?labelSelector=cpgen.dev/stage%3Dhealth");
    let first_check = site.cluster.api.list(&checks)?.pop().context("the first stage has no Job")?;
    argocd.follow("upgrade/02-new-brokers")?;
    argocd.until(repository, "the Job of the stage", &mut |_| {
        let has_passed = |job: &Value| name(job) != name(&first_check) && has(job, "Complete");
        ensure!(site.cluster.api.list(&checks)?.iter().any(has_passed), "it is not complete");
        Ok(())
    })?;
    site.nodes(4, "8.3.0").context("the Job has not waited for the rollout")?;
    argocd.reports(repository, Verdict::Synced)?;
    Ok(intact(&client, TOPIC, vec![producer])?.1)
}

/// The runner stops at a risk of a change without stages, and a key that accepts nothing does not turn it off.
fn risks(stand: &mut Stand) -> Result<String> {
    let site = Site::with(stand, Some("argocd"), &json!({ "kafka": { "replicas": 1 } }))?;
    let (argocd, repository) = (ArgoCd::start(site.cluster, "argocd-runner.yaml")?, &site.repository);
    argocd.reports(repository, Verdict::Synced)?;
    let client = Client::outside(site.cluster, &site.old, Line::V8)?;
    let written = client.produce(TOPIC, Some(1000), None, PATIENT)?.finish()?.values;

    let absent = site.old.changed(&json!({ "topics": { TOPIC: { "state": "absent" } } }));
    repository.commit("Delete the topic", &absent)?;
    let (reason, _) = site.failure(&argocd)?;
    in_order(&reason, &["risk[topic-removed]", "`accept: { "])?;
    ensure!(written.len() == 1000 && client.missing(TOPIC, &written)? == 0, "records are gone without an acceptance");
    let accepted = absent.changed(&serde_yaml::from_str(reason.rsplit('`').nth(1).context("the reason has no key")?)?);
    repository.commit("Accept that", &accepted)?;
    argocd.reports(repository, Verdict::Synced)?;
    ensure!(client.tool("kafka-topics", &["--list"])?.lines().all(|topic| topic != TOPIC), "the topic is still there");

    site.cluster.ask(&["patch", "storageclass", "fast", "-p", r#"{"allowVolumeExpansion": true}"#])?;
    let grown =
        json!({ "kafka": { "storage": { "disk0": { "size": "11Gi" } } }, "accept": { "unstaged-00000000": "x" } });
    repository.commit("Grow the disk, with a false key", &accepted.changed(&grown))?;
    // Only the runner patches PVCs. Without a CSI driver they never grow, so the case ends here.
    let path = format!("/api/v1/namespaces/{NAMESPACE}/persistentvolumeclaims/disk0-orders-kafka-0");
    argocd.until(repository, "the runner to ask for a larger PVC", &mut |_| {
        let claim = site.cluster.api.get(&path)?;
        ensure!(claim["spec"]["resources"]["requests"]["storage"] == "11Gi", "its log:\n{}", site.logs(RUNNER_PODS)?);
        Ok(())
    })?;
    Ok("1,000 records stayed until the key was merged; a false key left the runner on".to_owned())
}

/// A runner without an image gives way to its correction, and the deleted Application stops in time.
fn start_and_end(stand: &mut Stand) -> Result<String> {
    stand.cluster.cache_names(Caching::Usual)?;
    let site = Site::with(stand, Some("argocd"), &json!({ "kafka": { "replicas": 1 } }))?;
    let (cluster, repository) = (site.cluster, &site.repository);
    let argocd = ArgoCd::start(cluster, "argocd-runner.yaml")?;
    argocd.reports(repository, Verdict::Synced)?;

    let mistyped = json!({ "gitops": { "runner": { "image": "cpgen.test/cpgen:runer" } }, "topics": { "second": {} } });
    repository.commit("Mistype the image", &site.old.changed(&mistyped))?;
    argocd.until(repository, "the advice of cpgen status", &mut |_| {
        let status = pipe(cluster.command("cpgen")?.args(["status", "orders", "-n", NAMESPACE, "-o", "json"]), "")?;
        in_order(&status.text, &["the runner cannot start", "argocd app terminate-op kafka-prod"])
    })?;
    let begin = Instant::now();
    repository.commit("Correct the image", &site.old.changed(&json!({ "topics": { "second": {} } })))?;
    argocd.reports(repository, Verdict::Synced)?;
    let corrected = begin.elapsed().as_secs();

    let stopped = seconds_to_stop(cluster, &site.old, || argocd.delete())?;
    Ok(format!("the correction was synced after {corrected} s; the deleted Application stopped in {stopped} s"))
}
