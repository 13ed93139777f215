//! `cpgen apply`, `rollback` and `restart` do only what their user has seen, whatever others do to one broker and its controller.

use std::fs::{self, File};
use std::io::Write;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use kube_verdict::source::shell_word;
use serde_json::{Value, json};

use super::nodes::one_controller;
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] =
    &[case("approval::surprises", surprises), case("approval::metadata_version", metadata_version)];

/// With it, a plain `kubectl delete` asks a question and deletes nothing.
const KUBERC: &str = r#"apiVersion: kubectl.config.k8s.io/v1beta1
kind: Preference
defaults:
  - { command: delete, options: [{ name: interactive, default: "true" }] }
  - { command: apply, options: [{ name: server-side, default: "true" }] }
"#;

struct Site<'c> {
    cluster: &'c Cluster,
    platform: Platform,
}

impl Site<'_> {
    fn installed<'s>(stand: &'s mut Stand, namespace: &str, values: &Value) -> Result<Site<'s>> {
        stand.clear()?;
        let platform = Platform::of_profile("nodes", namespace, &["--kube-version", stand.kube_version()]);
        let small = json!({ "kraft": one_controller(), "kafka": { "replicas": 1 } });
        let platform = platform.changed(&small).changed(values);
        platform.make_namespace(&stand.cluster)?;
        stand.changed_to(platform.clone());
        Applier::of(&stand.cluster, &platform, &[])?.ends(0, &[])?;
        Ok(Site { cluster: &stand.cluster, platform })
    }

    fn shell(&self, commands: &str) -> Result<String> {
        self.cluster.shell(self.cluster.folder(), commands)
    }

    fn kubectl(&self, words: &str) -> Result<String> {
        self.shell(&format!("kubectl -n {} {words}", self.platform.namespace))
    }

    fn cpgen(&self, verb: &str, more: &[&str]) -> Result<Applier> {
        Applier::command(self.cluster, verb, &[more, &["-n", &self.platform.namespace]].concat())
    }

    /// Returns the UIDs of the objects of these kinds, and when each is deleted.
    fn identities(&self, kinds: &str) -> Result<Vec<String>> {
        let columns = "custom-columns=:metadata.name,:metadata.uid,:metadata.deletionTimestamp";
        let text = self.kubectl(&format!("get {kinds} --no-headers -o {columns}"))?;
        Ok(text.lines().map(|line| Vec::from_iter(line.split_whitespace()).join(" ")).collect())
    }

    fn nodes(&self) -> Result<Vec<String>> {
        self.identities("pods -l apps.kubernetes.io/pod-index")
    }
}

fn flags(platform: &Platform) -> String {
    Vec::from_iter(platform.arguments().iter().map(shell_word)).join(" ")
}

fn surprises(stand: &mut Stand) -> Result<String> {
    let site = Site::installed(stand, "surprised", &json!({}))?;
    a_subfolder_deletes_nothing(&site)?;
    a_kuberc_does_not_keep_what_is_pruned(&site)?;
    let before = site.nodes()?;
    site.cpgen("restart", &["kafka"])?.ends(0, &[])?;
    ensure!(site.nodes()? != before, "the broker has not restarted");
    an_answer_covers_only_what_was_shown(&site)?;
    no_pod_restarts_while_its_pvc_is_deleted(&site)?;
    Ok("a subfolder, a kuberc, a scale during the question and a deleted PVC did no harm".to_owned())
}

fn a_subfolder_deletes_nothing(site: &Site) -> Result<()> {
    let objects = || site.identities("statefulsets,services,configmaps,serviceaccounts,poddisruptionbudgets,pods");
    site.shell(&format!("cpgen render {} --output-dir out", flags(&site.platform)))?;
    let before = objects()?;
    Applier::start(site.cluster, &["out/kafka"])?.ends(0, &["prunes nothing"])?;
    let after = objects()?;
    ensure!(before.iter().all(|object| after.contains(object)), "{before:#?} has become {after:#?}");
    Ok(())
}

/// The brokers' NetworkPolicy comes and goes without a restart.
fn a_kuberc_does_not_keep_what_is_pruned(site: &Site) -> Result<()> {
    let has_policy = || site.kubectl("get networkpolicy orders-kafka --ignore-not-found").map(|text| !text.is_empty());
    Applier::of(site.cluster, &site.platform.with(&["--set", "kafka.networkPolicy.enabled=true"]), &[])?
        .ends(0, &[])?;
    ensure!(has_policy()?, "there is nothing to prune");
    fs::write(site.cluster.folder().join("kuberc"), KUBERC)?;
    site.shell(&format!("KUBERC=$PWD/kuberc cpgen apply --yes --timeout 2m {} </dev/null", flags(&site.platform)))?;
    ensure!(!has_policy()?, "the pruned object is still there");
    Ok(())
}

fn an_answer_covers_only_what_was_shown(site: &Site) -> Result<()> {
    let log = site.cluster.folder().join("logs/terminal.log");
    let apply = format!("cpgen apply {} --set kafka.env.A=b", flags(&site.platform));
    let mut script = site.cluster.command("timeout")?;
    script.args(["300", "script", "--quiet", "--return", "--command", &apply, "/dev/null"]);
    let mut child = script.env("SHELL", "/bin/sh").stdin(Stdio::piped()).stdout(File::create(&log)?).spawn()?;
    let mut keyboard = child.stdin.take().context("no standard input")?;
    let asked = wait("the question", Duration::from_secs(120), || {
        let said = fs::read_to_string(&log)?;
        ensure!(said.contains("Go on?"), "{said}");
        Ok(())
    });
    let scaled = asked.and_then(|()| site.kubectl("scale statefulset orders-kafka --replicas=2"));
    let typed = keyboard.write_all(if scaled.is_ok() { b"y\n" } else { b"n\n" });
    let (status, said) = (child.wait()?, fs::read_to_string(&log)?);
    scaled?;
    typed?;
    ensure!(status.code() == Some(1) && said.contains("has changed"), "{status}:\n{said}");
    ensure!(site.kubectl("get statefulset orders-kafka -o jsonpath={.spec.replicas}")? == "2", "{said}");
    site.kubectl("scale statefulset orders-kafka --replicas=1")?;
    site.platform.wait(site.cluster, 300).map(drop)
}

fn no_pod_restarts_while_its_pvc_is_deleted(site: &Site) -> Result<()> {
    let before = site.nodes()?;
    site.kubectl("delete pvc disk0-orders-kafka-0 --wait=false")?;
    site.cpgen("restart", &["kafka", "--accept", "unhealthy"])?.ends(1, &["risk[terminating-pvc]"])?;
    ensure!(site.nodes()? == before, "a pod has restarted");
    Ok(())
}

/// An upgrade goes back until somebody raises the metadata version. Jolokia answers only what the probes ask.
fn metadata_version(stand: &mut Stand) -> Result<String> {
    let values =
        json!({ "platform": { "version": "7.9.2", "metadata": "kraft" }, "security": { "restrictJolokia": true } });
    let site = Site::installed(stand, "raised", &values)?;
    let new = site.platform.with(&["--set", "platform.version=8.3.0"]);
    Applier::of(site.cluster, &new, &[])?.ends(0, &[])?;
    site.cpgen("rollback", &[])?.ends(0, &[])?;
    let images =
        site.kubectl("get pods -l apps.kubernetes.io/pod-index -o 'jsonpath={.items[*].spec.containers[0].image}'")?;
    ensure!(images.split(' ').filter(|image| image.ends_with(":7.9.2")).count() == 2, "{images}");

    Applier::of(site.cluster, &new, &[])?.ends(0, &[])?;
    Client::outside(site.cluster, &new, Line::V8)?.tool("kafka-features", &["upgrade", "--metadata", "4.3"])?;
    let before = site.nodes()?;
    Applier::of(site.cluster, &new, &["--rollback"])?.ends(1, &["metadata version"])?;
    site.cpgen("rollback", &[])?.ends(1, &["metadata version"])?;
    ensure!(site.nodes()? == before, "a pod has restarted");
    Ok("the safe rollback worked, and both unsafe ones were refused".to_owned())
}
