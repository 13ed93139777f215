//! Five bad commits with `gitops.runner.alwaysRoll`. Each revert has to arrive without a command, and no write may fail.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{RUNNER_PODS, Site, in_order};
use crate::real::build::Line;
use crate::real::cases::planning::{TOPIC, intact};
use crate::real::client::Client;
use crate::real::gitops::argocd::ArgoCd;
use crate::real::gitops::flux::Flux;
use crate::real::gitops::{NAMESPACE, Tool, Verdict};
use crate::real::stand::Stand;

/// Only the Pending pod takes that long.
const TIMEOUT_SECONDS: u32 = 180;

fn site<'s>(stand: &'s mut Stand, tool: &str) -> Result<Site<'s>> {
    let resources = json!({ "requests": { "cpu": "20m" }, "limits": { "memory": "768Mi" } });
    let values = json!({
        "gitops": { "runner": { "alwaysRoll": true, "timeoutSeconds": TIMEOUT_SECONDS } },
        "kafka": { "replicas": 3, "rollGate": { "closeBudget": true } },
        "connect": { "enabled": true, "replicas": 1, "resources": resources, "minReadySeconds": 3 },
    });
    Site::with(stand, Some(tool), &values)
}

pub(super) fn argocd(stand: &mut Stand) -> Result<String> {
    let site = site(stand, "argocd")?;
    run(&site, &ArgoCd::start(site.cluster, "argocd-runner.yaml")?)
}

pub(super) fn flux(stand: &mut Stand) -> Result<String> {
    let site = site(stand, "flux")?;
    run(&site, &Flux(site.cluster))
}

/// How a bad commit shows.
enum Sign {
    /// The runner gives up with these words, within two minutes after the status of a pod has shown the first ones.
    GivesUp(&'static str, &'static str),
    /// The runner refuses the commit with these words.
    Refusal(&'static str),
    /// The status of a pod has these words. The revert comes while the tool or the runner still waits.
    Pod(&'static str),
}

fn bad_commits() -> [(&'static str, Value, Sign); 5] {
    let reporter = json!({ "config": { "metric.reporters": "com.example.Reporter" } });
    let secret = json!({ "envFrom": [{ "secretRef": { "name": "mistyped" } }] });
    let nowhere = json!({ "placement": { "nodeSelector": { "pool": "none" } } });
    [
        ("a crashing broker", json!({ "kafka": reporter }), Sign::GivesUp("\"exitCode\":1,", "com.example.Reporter")),
        ("a crashing Connect", json!({ "connect": reporter }), Sign::Pod("\"restartCount\":1,")),
        (
            "a wrong image",
            json!({ "kafka": { "image": { "repository": "confluentinc/cp-kafak" } } }),
            Sign::GivesUp("ErrImage", "cp-kafak"),
        ),
        ("a Pending pod", json!({ "kafka": nowhere }), Sign::Pod("Unschedulable")),
        ("a missing Secret", json!({ "kafka": secret }), Sign::Refusal("missing-requirement")),
    ]
}

fn run(site: &Site, tool: &dyn Tool) -> Result<String> {
    tool.reports(&site.repository, Verdict::Synced)?;
    let client = Client::outside(site.cluster, &site.old, Line::V8)?;
    let producer = client.produce(TOPIC, None, Some(5), "delivery.timeout.ms=30000\nrequest.timeout.ms=5000\n")?;
    let mut lines = Vec::new();
    for (subject, values, sign) in bad_commits() {
        let line = commit_and_revert(site, tool, subject, &values, &sign).context(subject)?;
        eprintln!("{subject}: {line}");
        lines.push(format!("{subject}: {line}"));
    }
    site.repository.commit("Tune", &site.old.changed(&json!({ "kafka": { "config": { "num.io.threads": 4 } } })))?;
    tool.reports(&site.repository, Verdict::Synced)?;
    let log = site.logs(RUNNER_PODS)?;
    ensure!(log.contains("3 of 3 updated") && !log.contains("the eviction is refused"), "{log}");
    lines.push(intact(&client, TOPIC, vec![producer])?.1);
    Ok(lines.join(" | "))
}

fn commit_and_revert(site: &Site, tool: &dyn Tool, subject: &str, values: &Value, sign: &Sign) -> Result<String> {
    let brokers = || -> Result<Vec<Value>> {
        Ok(site.old.pods(site.cluster, "kafka")?.iter().map(|pod| pod["metadata"]["uid"].clone()).collect())
    };
    let (before, mut line) = (brokers()?, String::new());
    site.repository.commit(subject, &site.old.changed(values))?;
    if let Sign::GivesUp(words, _) | Sign::Pod(words) = sign {
        tool.until(&site.repository, words, &mut |_| {
            let pods = site.cluster.api.pods(NAMESPACE, "app.kubernetes.io/name%20in%20(kafka,connect)")?;
            in_order(&String::from_iter(pods.iter().map(|pod| pod["status"].to_string())), &[words])
        })?;
    }
    if let Sign::GivesUp(_, words) | Sign::Refusal(words) = sign {
        let begin = Instant::now();
        in_order(&site.failure(tool)?.0, &[words])?;
        ensure!(begin.elapsed() < Duration::from_secs(120), "the runner has waited for {:?}", begin.elapsed());
        line = format!("stopped after {} s, ", begin.elapsed().as_secs());
    }
    let begin = Instant::now();
    site.repository.revert()?;
    tool.reports(&site.repository, Verdict::Synced)?;
    let seconds = begin.elapsed().as_secs();
    site.old.wait(site.cluster, 60)?;
    let replaced = brokers()?.iter().filter(|uid| !before.contains(uid)).count();
    ensure!(replaced <= 1, "{replaced} brokers have restarted");
    Ok(format!("{line}reverted in {seconds} s"))
}
