//! A running platform whose pods a case makes sick.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::NAMESPACE;
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::cases::planning::{TOPIC, intact};
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::name;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;

pub(super) const JOLOKIA_PORT: u16 = 7777;

pub(super) struct Ward<'w> {
    pub(super) cluster: &'w Cluster,
    pub(super) platform: Platform,
}

impl Ward<'_> {
    pub(super) fn sh(&self, commands: &str) -> Result<String> {
        self.cluster.shell(self.cluster.folder(), commands)
    }

    pub(super) fn apply(&self, config: &Value, timeout: &str) -> Result<Applier> {
        let platform = self.platform.changed(&json!({ "kafka": { "config": config } }));
        Applier::of(self.cluster, &platform, &["--timeout", timeout])
    }

    pub(super) fn pods(&self) -> Result<Vec<Value>> {
        self.platform.pods(self.cluster, "kafka")
    }

    pub(super) fn nft(&self, pod: &Value, commands: &str) -> Result<()> {
        self.sh(&format!("nsenter -t {} -n nft '{commands}'", self.cluster.java_of(pod)?)).map(drop)
    }

    /// Gives a verdict of nftables to all that a pod sends to these ports of other pods, until it is replaced.
    pub(super) fn cut(&self, pod: &Value, ports: &str, verdict: &str) -> Result<()> {
        self.nft(pod, "add table inet cut; add chain inet cut out { type filter hook output priority 0; }")?;
        self.nft(pod, &format!("add rule inet cut out oifname != lo tcp dport {{ {ports} }} {verdict}"))
    }

    pub(super) fn reconnect(&self, pod: &Value) -> Result<()> {
        self.nft(pod, "delete table inet cut")
    }

    /// Fails unless `work` stops exactly these pods of StatefulSets.
    pub(super) fn stops(&self, expected: &[&str], work: impl FnOnce() -> Result<String>) -> Result<()> {
        let states = || -> Result<BTreeMap<String, [Value; 2]>> {
            let state = |pod: &Value| ["uid", "deletionTimestamp"].map(|field| pod["metadata"][field].clone());
            let pods = self.cluster.api.pods(NAMESPACE, "statefulset.kubernetes.io/pod-name")?;
            Ok(pods.iter().map(|pod| (name(pod).to_owned(), state(pod))).collect())
        };
        let (before, log, after) = (states()?, work()?, states()?);
        let stopped = Vec::from_iter(before.keys().filter(|pod| before.get(*pod) != after.get(*pod)));
        ensure!(stopped == expected, "{stopped:?} have stopped:\n{log}");
        Ok(())
    }

    /// Waits for a finding of `cpgen status` that has these words, and returns its `next` command.
    pub(super) fn advice(&self, kind: &str, words: &str) -> Result<String> {
        wait(kind, Duration::from_secs(120), || {
            let status: Value = self.sh(&format!("cpgen status -n {NAMESPACE} -o json || true"))?.parse()?;
            let lists = ["problems", "warnings"].map(|list| status["platforms"][0][list].as_array());
            let mut findings = lists.into_iter().flatten().flatten();
            let finding = findings.find(|finding| finding["kind"] == kind && finding.to_string().contains(words));
            Ok(finding.with_context(|| status.to_string())?["next"].as_str().unwrap_or_default().to_owned())
        })
    }

    /// Waits until a voter says that it neither leads nor follows.
    pub(super) fn wait_for_no_leader(&self, voter: &Value) -> Result<()> {
        wait("the loss of the leader", Duration::from_secs(120), || {
            let path = "/jolokia/read/kafka.server:type=raft-metrics/current-state";
            let answer: Value = self.cluster.fetch(voter, JOLOKIA_PORT, path)?.parse()?;
            let state = answer["value"].as_str().with_context(|| answer.to_string())?;
            ensure!(!["leader", "follower"].contains(&state), "it is a {state}");
            Ok(())
        })
    }

    /// Returns a client without a login, and makes its topic.
    pub(super) fn client(&self) -> Result<Client<'_>> {
        let client = Client::outside(self.cluster, &self.platform, Line::V8)?;
        client.make_topic(TOPIC, 6, 3)?;
        Ok(client)
    }
}

/// Runs a scene beside a producer with these settings, and returns the figures. No record may fail or be lost.
pub(super) fn under_writes(
    client: &Client,
    settings: &str,
    title: &str,
    scene: impl FnOnce() -> Result<()>,
) -> Result<String> {
    // Without batches, each partition gets writes all the time.
    let producer = client.produce(TOPIC, None, Some(5), &format!("{settings}batch.size=1\n"))?;
    wait("the first write", Duration::from_secs(60), || (producer.count()? > 0).then_some(()).context("none yet"))?;
    let begin = Instant::now();
    scene().with_context(|| title.to_owned())?;
    let seconds = begin.elapsed().as_secs();
    let (_, figures) = intact(client, TOPIC, vec![producer]).with_context(|| title.to_owned())?;
    Ok(format!("{title}: {seconds} s, {figures}"))
}
