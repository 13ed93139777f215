//! The roller beside sick brokers, after a kill, and in batches. No write may take longer than 30 seconds.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::planning::{TOPIC, installed, intact};
use super::strict::{configuration, secrets, shop};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::name;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

pub const CASES: &[Case] = &[case("roller::sick_brokers", sick_brokers), case("roller::benchmark", benchmark)];

const NAMESPACE: &str = "roller";
/// A frozen broker still accepts connections. By default, the producer would wait 10 and then 20 seconds for their handshakes.
const IMPATIENT: &str = "delivery.timeout.ms=30000\nrequest.timeout.ms=5000\n\
                         socket.connection.setup.timeout.ms=3000\nsocket.connection.setup.timeout.max.ms=3000\n";

/// Three combined nodes in strict mode.
struct Ward<'w> {
    cluster: &'w Cluster,
    platform: Platform,
}

impl Ward<'_> {
    fn sh(&self, commands: &str) -> Result<String> {
        self.cluster.shell(self.cluster.folder(), commands)
    }

    fn apply(&self, config: &Value, timeout: &str) -> Result<Applier> {
        let platform = self.platform.changed(&json!({ "kafka": { "config": config } }));
        Applier::of(self.cluster, &platform, &["--timeout", timeout])
    }

    fn pods(&self) -> Result<Vec<Value>> {
        self.platform.pods(self.cluster, "kafka")
    }

    /// Fails unless `work` stops exactly these brokers.
    fn stops(&self, expected: &[&str], work: impl FnOnce() -> Result<String>) -> Result<()> {
        let states = || -> Result<BTreeMap<String, [Value; 2]>> {
            let state = |pod: &Value| ["uid", "deletionTimestamp"].map(|field| pod["metadata"][field].clone());
            Ok(self.pods()?.iter().map(|pod| (name(pod).to_owned(), state(pod))).collect())
        };
        let (before, log, after) = (states()?, work()?, states()?);
        let stopped = Vec::from_iter(before.keys().filter(|pod| before.get(*pod) != after.get(*pod)));
        ensure!(stopped == expected, "{stopped:?} have stopped:\n{log}");
        Ok(())
    }

    /// Waits for a finding of `cpgen status` that has these words, and returns its `next` command.
    fn advice(&self, kind: &str, words: &str) -> Result<String> {
        wait(kind, Duration::from_secs(120), || {
            let status: Value = self.sh(&format!("cpgen status -n {NAMESPACE} -o json || true"))?.parse()?;
            let lists = ["problems", "warnings"].map(|list| status["platforms"][0][list].as_array());
            let mut findings = lists.into_iter().flatten().flatten();
            let finding = findings.find(|finding| finding["kind"] == kind && finding.to_string().contains(words));
            Ok(finding.with_context(|| status.to_string())?["next"].as_str().unwrap_or_default().to_owned())
        })
    }

    /// A Pending broker holds the roll. A kill holds it too, and the same command ends it.
    fn pending(&self) -> Result<()> {
        let config = json!({ "num.io.threads": 4 });
        self.sh(&format!(
            "kubectl cordon -l kubernetes.io/os=linux; kubectl delete pod orders-kafka-0 -n {NAMESPACE}"
        ))?;
        self.advice("unschedulable", "orders-kafka-0")?;
        self.stops(&["orders-kafka-0"], || {
            self.apply(&config, "40s")?.ends(1, &["no further pod stops", "needed-pod"])
        })?;
        self.advice("held-roll", "1 of 3")?;
        self.sh("kubectl uncordon -l kubernetes.io/os=linux")?;
        self.apply(&config, "4m")?.says(&["stopping orders-kafka-"])?;
        let is_replaced = "--for=jsonpath={.status.updatedReplicas}=2 --timeout=3m";
        self.sh(&format!("kubectl wait statefulset/orders-kafka -n {NAMESPACE} {is_replaced}"))?;
        self.platform.wait_for(self.cluster, "kafka", 3, 180)?;
        self.stops(&[], || self.sh("sleep 15"))?;
        let log = self.apply(&config, "4m")?.ends(0, &["3 of 3 updated"])?;
        ensure!(log.matches("stopping orders-kafka-").count() == 1, "{log}");
        let set =
            self.sh(&format!("kubectl get statefulset orders-kafka -n {NAMESPACE} -o yaml --show-managed-fields"))?;
        ensure!(!set.contains("held-roll") && !set.contains("OnDelete"), "{set}");
        Ok(())
    }

    /// Broker 0 is Ready, and cannot fetch. A bad setting stops only that one.
    fn out_of_sync(&self) -> Result<()> {
        let rules = "add table inet cut; add chain inet cut out { type filter hook output priority 0; }; \
                     add rule inet cut out oifname != lo tcp dport 9091 reject with tcp reset";
        self.sh(&format!("nsenter -t {} -n nft '{rules}'", self.cluster.java_of(&self.pods()?[0])?))?;
        self.advice("under-replicated", "")?;
        let misspelt = json!({ "num.io.threads": 4, "ssl.cipher.suites": "TLS_AES_256_GCM_SHA385" });
        self.stops(&["orders-kafka-0"], || self.apply(&misspelt, "40s")?.ends(1, &["no further pod stops"]))?;
        self.stops(&["orders-kafka-0"], || Applier::command(self.cluster, "rollback", &["-n", NAMESPACE])?.ends(0, &[]))
    }

    /// The advice of `cpgen status` replaces a frozen broker.
    fn frozen(&self) -> Result<()> {
        self.cluster.signal(&self.pods()?[2], "STOP")?;
        let command = self.advice("no-answer", "cpgen restart orders-kafka-2")?;
        self.stops(&["orders-kafka-2"], || self.sh(&format!("{command} --yes --timeout 3m 2>&1")))
    }
}

fn sick_brokers(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    stand.clear()?;
    let mut values = shop(&stand.cluster);
    values["kafka"]["roles"] = json!(["broker", "controller"]);
    // Writes wait for a follower that cannot fetch until it leaves the ISR, which by default takes 30 to 45 seconds.
    values["kafka"]["config"] = json!({ "replica.lag.time.max.ms": 10_000 });
    values["provisioning"] = json!({ "watcher": { "enabled": false } });
    let platform = Platform::of_profile("nodes", NAMESPACE, &["--kube-version", stand.kube_version()]).changed(&values);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    secrets(&stand.cluster, &platform, &[])?;
    let ward = Ward { cluster: &stand.cluster, platform };
    ward.apply(&json!({}), "6m")?.ends(0, &[])?;
    let client =
        Client::outside(ward.cluster, &ward.platform, Line::V8)?.with(&configuration(ward.cluster, &ward.platform)?)?;
    let under_writes = |title: &str, incident: &dyn Fn() -> Result<()>| -> Result<String> {
        // Without batches, each partition gets writes all the time.
        let producer = client.produce(TOPIC, None, Some(5), &format!("{IMPATIENT}batch.size=1\n"))?;
        wait("the first write", Duration::from_secs(60), || (producer.count()? > 0).then_some(()).context("none yet"))?;
        let begin = Instant::now();
        incident().with_context(|| title.to_owned())?;
        let seconds = begin.elapsed().as_secs();
        let (_, figures) = intact(&client, TOPIC, vec![producer]).with_context(|| title.to_owned())?;
        Ok(format!("{title}: {seconds} s, {figures}"))
    };
    let lines = [
        under_writes("Pending", &|| ward.pending())?,
        under_writes("out of sync", &|| ward.out_of_sync())?,
        under_writes("frozen", &|| ward.frozen())?,
    ];
    Ok(lines.join(" | "))
}

/// Six brokers in three racks, at the default `minReadySeconds`.
fn benchmark(stand: &mut Stand) -> Result<String> {
    let placement = json!({ "zones": "required", "hosts": "preferred" });
    let kafka = json!({ "replicas": 6, "minReadySeconds": 30, "rollout": { "batch": 2 }, "placement": placement });
    let platform = installed(stand, NAMESPACE, &json!({ "kafka": kafka }))?;
    let cluster = &stand.cluster;
    let client = Client::outside(cluster, &platform, Line::V8)?;
    client.make_topic(TOPIC, 24, 3)?;
    let by_kubernetes = || {
        cluster.ask(&["rollout", "restart", "statefulset/orders-kafka", "-n", NAMESPACE])?;
        cluster.ask(&["rollout", "status", "statefulset/orders-kafka", "-n", NAMESPACE, "--timeout=20m"])
    };
    let by_cpgen = || Applier::command(cluster, "restart", &["kafka", "-n", NAMESPACE])?.ends(0, &["6 of 6 restarted"]);
    let producer = client.produce(TOPIC, None, Some(20), IMPATIENT)?;
    let timed = |roll: &dyn Fn() -> Result<String>| -> Result<(String, f64)> {
        platform.wait(cluster, 120)?;
        let begin = Instant::now();
        Ok((roll()?, begin.elapsed().as_secs_f64()))
    };
    let ((_, kubernetes), (log, cpgen)) = (timed(&by_kubernetes)?, timed(&by_cpgen)?);
    ensure!(log.contains("batch 4") && !log.contains("batch 5"), "{log}");
    for line in
        client.tool("kafka-topics", &["--describe", "--topic", TOPIC])?.lines().filter(|line| line.contains("Leader: "))
    {
        let first = |field: &str| line.split(field).nth(1)?.split([',', '\t']).next();
        ensure!(first("Leader: ") == first("Replicas: "), "the preferred replica does not lead: {line}");
    }
    let (ratio, figures) = (kubernetes / cpgen, intact(&client, TOPIC, vec![producer])?.1);
    Ok(format!("kubectl: {kubernetes:.0} s, cpgen restart: {cpgen:.0} s, ratio {ratio:.2}; {figures}"))
}
