//! Helm installs, upgrades, rolls back and uninstalls the charts of `cpgen render --chart`.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::planning::{PATIENT, TOPIC, intact};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{at_once, pipe};
use crate::real::platform::{Platform, project};
use crate::real::stand::Stand;
use crate::support::binary::executable;
use crate::support::chart::{CHANGES, EVERYTHING};
use crate::support::platform::profiles;

/// From this duration on, a call of Helm prints how long it took.
const SLOW_SECONDS: u64 = 20;

pub const CASES: &[Case] = &[
    Case { name: "helm::presets", shape: Shape::ControlPlane, when: When::Gate, run: presets },
    Case { name: "helm::refusals", shape: Shape::ControlPlane, when: When::Gate, run: refusals },
    Case { name: "helm::stages", shape: Shape::Simulated, when: When::LongNewest, run: stages },
    Case { name: "helm::day_two", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: day_two },
];

/// What the messages of a chart tell the user to add to `cpgen apply`.
const BESIDE_HELM: [&str; 4] = ["--accept", "other-owner", "--field-manager", "helm"];

/// The release `kafka` in one namespace.
pub struct Release<'c> {
    cluster: &'c Cluster,
    namespace: String,
    /// It has the folder `chart`.
    folder: PathBuf,
}

impl Release<'_> {
    pub fn of<'c>(cluster: &'c Cluster, platform: &Platform) -> Result<Release<'c>> {
        platform.make_namespace(cluster)?;
        let folder = cluster.folder().join(&platform.namespace);
        fs::create_dir_all(&folder)?;
        Ok(Release { cluster, namespace: platform.namespace.clone(), folder })
    }

    /// Writes the chart, and returns the size that cpgen expects of the release.
    pub fn render(&self, platform: &Platform) -> Result<usize> {
        let mut cpgen = Command::new(executable());
        let said =
            pipe(cpgen.args(["render", "--chart", "chart"]).args(platform.arguments()).current_dir(&self.folder), "")?;
        let size = said.errors.split_once("a release takes about ").and_then(|(_, rest)| rest.split(' ').next());
        Ok(size.with_context(|| said.errors.clone())?.parse()?)
    }

    /// Runs Helm, and checks its exit code and some texts of its messages.
    pub fn helm(&self, arguments: &str, code: i32, texts: &[&str]) -> Result<()> {
        let begin = Instant::now();
        let mut helm = self.cluster.command(&crate::helm::program()?.to_string_lossy())?;
        let said = pipe(helm.args(arguments.split(' ')).args(["-n", &self.namespace]).current_dir(&self.folder), "")?;
        if begin.elapsed().as_secs() >= SLOW_SECONDS {
            eprintln!("helm {arguments} took {} s", begin.elapsed().as_secs());
        }
        let is_expected = said.code == code && texts.iter().all(|text| said.errors.contains(text));
        ensure!(
            is_expected,
            "helm {arguments} in {}: exit code {}, not {code} with {texts:?}\n{}",
            self.namespace,
            said.code,
            said.errors
        );
        Ok(())
    }

    fn get(&self, arguments: &str) -> Result<String> {
        self.cluster.ask(&[&["get", "-n", &self.namespace], &Vec::from_iter(arguments.split(' '))[..]].concat())
    }
}

/// Each preset is installed as it is, upgraded to monitoring, users and a mirror, and uninstalled.
fn presets(stand: &mut Stand) -> Result<String> {
    let (cluster, more) = (&stand.cluster, stand.cluster.folder().join("everything.yaml"));
    fs::write(&more, EVERYTHING)?;
    cluster.define("monitoring.coreos.com", "v1", &["PodMonitor", "PrometheusRule"])?;
    let sizes = at_once(&profiles(), |preset| {
        let namespace = format!("helm-{preset}");
        let plain = Platform::of_values(project(&format!("values/{preset}.yaml")).as_ref(), "", &namespace);
        let plain = plain.with(&["-n", &namespace, "--kube-version", stand.kube_version()]);
        let release = Release::of(cluster, &plain)?;
        release.render(&plain)?;
        release.helm("install kafka chart", 0, &[])?;
        let full = plain.with(&["-f", &more.to_string_lossy()]);
        let expected = release.render(&full)?;
        release.helm("upgrade kafka chart", 0, &[])?;

        let live = cluster.pipe(&["get", "-f", "-", "-o", "name"], &full.render()?)?;
        ensure!(live.success, "{preset}: {}", live.errors);
        // kubectl prints it as base64 once more.
        let size = release.get("secret sh.helm.release.v1.kafka.v2 -o jsonpath={.data.release}")?.len() / 4 * 3;
        ensure!(
            size <= expected && expected < size + size / 10,
            "{preset}: the release has {size} bytes, not {expected}"
        );
        release.helm("uninstall kafka", 0, &[])?;
        let left =
            release.get("statefulsets,deployments,jobs,cronjobs,services,configmaps -l cpgen.dev/platform -o name")?;
        ensure!(left.is_empty(), "{preset}: {left}");
        Ok((size, expected))
    })?;
    let (size, expected) = sizes.iter().max().context("no presets")?;
    Ok(format!("{} presets; the largest release has {size} bytes, and cpgen expected {expected}", sizes.len()))
}

/// The template judges each change as the hook does in `tests/render/chart.rs`.
fn refusals(stand: &mut Stand) -> Result<String> {
    let cluster = &stand.cluster;
    let file = cluster.folder().join("refusals.yaml");
    let platform = Platform::of_values(&file, "cp", "helm-refusals");
    let platform = platform.with(&["-n", "helm-refusals", "--kube-version", stand.kube_version()]);
    let release = Release::of(cluster, &platform)?;
    let render = |values: &str| {
        fs::write(&file, values)?;
        release.render(&platform)
    };
    cluster.define("monitoring.coreos.com", "v1", &["PodMonitor", "PrometheusRule"])?;
    render("{}")?;
    release.helm("install kafka chart", 0, &[])?;
    let changes = Vec::from_iter(CHANGES.iter().filter(|(old, ..)| *old == "{}"));
    for (_, new, subject) in &changes {
        render(new)?;
        match subject {
            Some(subject) => {
                release.helm("upgrade kafka chart", 1, &["may need stages", subject, &BESIDE_HELM.join(" ")])?
            }
            None => release.helm("upgrade kafka chart --dry-run=server", 0, &[])?,
        }
    }
    let hooks = pipe(
        cluster.command(&crate::helm::program()?.to_string_lossy())?.args([
            "get",
            "hooks",
            "kafka",
            "-n",
            "helm-refusals",
        ]),
        "",
    )?;
    ensure!(hooks.text.contains("--namespace helm-refusals --selector owner=helm,name=kafka,"), "{}", hooks.text);
    render("name: other")?;
    release.helm("upgrade kafka chart", 1, &["this release has the platform cp"])?;
    render("gitops: { runner: { tool: argocd, image: cpgen:1 } }")?;
    release.helm("upgrade kafka chart", 1, &["the runner for Argo CD"])?;
    ensure!(
        release.get("secrets -l owner=helm -o name")?.lines().count() == 1,
        "a refused upgrade has left a revision"
    );

    render("kafka: { listeners: { second: { port: 9094 } } }")?;
    release.helm("upgrade kafka chart", 0, &[])?;
    render("{}")?;
    release.helm("upgrade kafka chart", 1, &["kafka.listeners.second"])?;
    // As an older cpgen has rendered it.
    cluster.ask(&["delete", "configmap", "cp-rendered-values", "-n", "helm-refusals"])?;
    release.helm("upgrade kafka chart", 1, &["does not say which settings it runs with"])?;
    release.helm("uninstall kafka", 0, &[])?;
    Ok(format!("{} changes judged as the planner does", changes.len()))
}

/// The way that a refused upgrade names: cpgen makes a StatefulSet again, adds brokers with their Services, and Helm adopts all that.
fn stages(stand: &mut Stand) -> Result<String> {
    let first = super::applying::platform(stand, "helm-stages", &json!({}))?;
    let cluster = &stand.cluster;
    let release = Release::of(cluster, &first)?;
    release.render(&first)?;
    release.helm("install kafka chart --wait", 0, &[])?;
    let staged =
        first.changed(&json!({ "kafka": { "replicas": 4, "storage": { "disk1": {} } }, "topics": { TOPIC: {} } }));
    release.render(&staged)?;
    release.helm("upgrade kafka chart", 1, &["may need stages", "kafka.storage", "nodes"])?;
    Applier::of(cluster, &staged, &BESIDE_HELM)?.ends(0, &["disks", "add-brokers"])?;
    let pods = || release.get("pods -l app.kubernetes.io/name=kafka -o jsonpath={.items[*].metadata.uid}");
    let before = pods()?;
    release.helm("upgrade kafka chart --take-ownership --wait", 0, &[])?;
    ensure!(pods()? == before, "Helm has restarted a broker");
    release.helm("uninstall kafka --wait", 0, &[])?;
    let left = release.get("statefulsets,services -o name")?;
    ensure!(left.is_empty(), "Helm has not adopted {left}");
    Ok("cpgen has carried out the stages, and Helm has adopted the result without a restart".to_owned())
}

/// The preset `laptop` under writes: an upgrade, a plain rollback, one in stages, and a second life.
fn day_two(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let listeners =
        json!({ "external": { "expose": { "nodePort": { "first": 31090, "advertise": { "hostIP": {} } } } } });
    let first = Platform::of_profile("laptop", "helmed", &["--kube-version", stand.kube_version()]);
    let first = first.changed(&json!({ "kafka": { "listeners": listeners }, "topics": { TOPIC: {} } }));
    stand.changed_to(first.clone());
    let cluster = &stand.cluster;
    let release = Release::of(cluster, &first)?;
    release.render(&first)?;
    release.helm("install kafka chart --wait --wait-for-jobs --timeout 6m", 0, &[])?;
    let client = Client::outside(cluster, &first, Line::V8)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;

    let plain = first.changed(&json!({ "topics": { "second": {} } }));
    release.render(&plain)?;
    release.helm("upgrade kafka chart --wait --wait-for-jobs", 0, &[])?;
    ensure!(client.tool("kafka-topics", &["--list"])?.contains("second"), "the new Job has not made its topic");
    release.helm("rollback kafka 1 --wait --wait-for-jobs", 0, &[])?;

    release.render(&first.changed(&json!({ "kafka": { "listeners": { "second": { "port": 9099 } } } })))?;
    release.helm("upgrade kafka chart --wait", 0, &[])?;
    // The rollback would take a listener from its clients. The user gives up, and then goes back after all.
    let give_up = "--namespace helmed --selector owner=helm,name=kafka,";
    let refused = ["This rollback may need stages", "kafka.listeners.second", &BESIDE_HELM.join(" "), give_up];
    release.helm("rollback kafka 1", 1, &refused)?;
    release.helm("upgrade kafka chart", 1, &["is in progress"])?;
    cluster.ask(&["delete", "secret", "-n", "helmed", "-l", "owner=helm,name=kafka,status=pending-rollback"])?;
    release.helm("upgrade kafka chart", 0, &[])?;
    release.helm("rollback kafka 1", 1, &refused)?;
    Applier::of(cluster, &first, &BESIDE_HELM)?.ends(0, &["change-listeners"])?;
    release.helm("rollback kafka 1 --wait", 0, &[])?;
    let (written, figures) = intact(&client, TOPIC, vec![producer])?;

    release.helm("uninstall kafka --wait --cascade foreground --timeout 6m", 0, &[])?;
    release.render(&first)?;
    release.helm("install kafka chart --wait --timeout 6m", 0, &[])?;
    let lost = Client::outside(cluster, &first, Line::V8)?.missing(TOPIC, &written)?;
    ensure!(lost == 0, "{lost} records are lost after the uninstall");
    Ok(format!("{figures}; all there after an uninstall and an install"))
}
