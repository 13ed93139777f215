//! A StorageClass on which a broker crashes, and its revert, under Argo CD. Each retry has to start a runner.

use std::collections::BTreeSet;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{RUNNER_PODS, Site};
use crate::real::build::Line;
use crate::real::cases::planning::{TOPIC, intact};
use crate::real::client::Client;
use crate::real::gitops::argocd::ArgoCd;
use crate::real::gitops::{NAMESPACE, Tool, Verdict};
use crate::real::platform::Platform;
use crate::real::stand::Stand;

fn of_class(class: &str) -> Value {
    let resources = json!({ "limits": { "memory": "1536Mi" } });
    json!({
        "gitops": { "runner": { "alwaysRoll": true } },
        "kafka": { "replicas": 3, "heap": "384Mi", "resources": resources, "storage": { "disk0": { "class": class } } },
    })
}

/// Waits until `cpgen status` shows that a runner has stopped with these words, and returns its reason.
fn stop_with(site: &Site, tool: &ArgoCd, words: &str) -> Result<String> {
    let mut reason = String::new();
    tool.until(&site.repository, words, &mut |_| {
        reason = site.reason_and_log()?.0;
        ensure!(reason.contains(words), "the reason is: {reason}");
        Ok(())
    })?;
    Ok(reason)
}

/// Commits the keys that a reason asks for.
fn accept(site: &Site, platform: &Platform, reason: &str) -> Result<Platform> {
    let keys = reason.rsplit('`').nth(1).with_context(|| format!("no keys in: {reason}"))?;
    let accepting = platform.changed(&serde_yaml::from_str(keys)?);
    site.repository.commit("Accept", &accepting).map(|()| accepting)
}

fn each_retry_starts_a_runner(site: &Site, tool: &ArgoCd, earlier_pods: &[Value]) -> Result<()> {
    let uid = |pod: &Value| pod["metadata"]["uid"].to_string();
    let mut runners = BTreeSet::new();
    tool.until(&site.repository, "two failed tries", &mut |_| {
        runners.extend(site.cluster.api.pods(NAMESPACE, RUNNER_PODS)?.iter().map(uid));
        ensure!(tool.failed_tries()? >= 2, "there are fewer");
        Ok(())
    })?;

    runners.retain(|runner| earlier_pods.iter().all(|pod| uid(pod) != *runner));
    ensure!(runners.len() >= 2, "two tries have started {} runners", runners.len());
    Ok(())
}

pub(super) fn argocd(stand: &mut Stand) -> Result<String> {
    let site = &Site::with(stand, Some("argocd"), &of_class("standard"))?;
    let tool = &ArgoCd::start(site.cluster, "argocd-runner.yaml")?;
    tool.reports(&site.repository, Verdict::Synced)?;
    site.cluster.spoil_volumes("fast")?;
    let client = Client::outside(site.cluster, &site.old, Line::V8)?;
    let producer = client.produce(TOPIC, None, Some(5), "delivery.timeout.ms=30000\nrequest.timeout.ms=5000\n")?;

    let (edited, earlier_pods) = (site.old.changed(&of_class("fast")), site.cluster.api.pods(NAMESPACE, RUNNER_PODS)?);
    site.repository.commit("Take another class", &edited)?;
    each_retry_starts_a_runner(site, tool, &earlier_pods)?;
    let edited = accept(site, &edited, &stop_with(site, tool, "deletes pvc/disk0-orders-kafka-2")?)?;
    accept(site, &edited, &stop_with(site, tool, "static-volume")?)?;
    stop_with(site, tool, "keeps failing")?;

    let begin = Instant::now();
    site.repository.commit("Go back", &site.old)?;
    accept(site, &site.old, &stop_with(site, tool, "risk[replace-disk]")?)?;
    tool.reports(&site.repository, Verdict::Synced)?;
    site.cluster.shell(site.cluster.folder(), &format!("cpgen status -n {NAMESPACE} --wait"))?;

    let seconds = begin.elapsed().as_secs();
    Ok(format!("reverted in {seconds} s, with its key; {}", intact(&client, TOPIC, vec![producer])?.1))
}
