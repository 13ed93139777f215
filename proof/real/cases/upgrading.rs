//! Upgrades under writes: from 7.9 to 8.x by rendering again, and from an earlier cpgen to this one.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::booting::{BOOT, nothing_restarted, of};
use super::nodes::one_controller;
use super::planning::{PATIENT, TOPIC, intact};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::{self, Line};
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::{has, name};
use crate::real::cluster::process::wait;
use crate::real::platform::{Platform, project};
use crate::real::stand::Stand;
use crate::real::timeline::Timeline;
use crate::support::recorded;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case { name: "upgrading::7_9_to_8", shape: Shape::Real(Shared::Nothing), when: When::Long, run: from_7_9_to_8 },
    Case {
        name: "upgrading::cpgen_e6a9441",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| from_release(stand, RELEASE, Tool::Kubectl),
    },
    Case {
        name: "upgrading::cpgen_9df425b4",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| from_release(stand, "9df425b4", Tool::Kubectl),
    },
    Case {
        name: "upgrading::cpgen_6764a5bd",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| from_release(stand, "6764a5bd", Tool::Kubectl),
    },
    Case {
        name: "upgrading::cpgen_106782ae_kubectl",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| from_release(stand, "106782ae", Tool::Kubectl),
    },
    Case {
        name: "upgrading::cpgen_a1f136af_kubectl",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| from_release(stand, "a1f136af", Tool::Kubectl),
    },
    Case {
        name: "upgrading::cpgen_5ec1098d_kubectl",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| from_release(stand, LAST_RELEASE, Tool::Kubectl),
    },
    Case {
        name: "upgrading::cpgen_5ec1098d_apply",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| from_release(stand, LAST_RELEASE, Tool::Cpgen),
    },
    Case {
        name: "upgrading::cpgen_5ec1098d_apply_mid_plan",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: from_unfinished_plan,
    },
];

/// The commit of the release whose binary the cases run.
pub const LAST_RELEASE: &str = "5ec1098d";

/// What installs and upgrades a platform.
#[derive(Clone, Copy)]
enum Tool {
    /// Applies the recorded manifests of a release, and then today's.
    Kubectl,
    /// `cpgen apply` of [`LAST_RELEASE`], and then today's.
    Cpgen,
}

/// Starts `cpgen apply` of the last release.
pub fn apply_with_last_release(cluster: &Cluster, platform: &Platform, flags: &[&str]) -> Result<Applier> {
    let binary = build::released_cpgen(LAST_RELEASE)?;
    let mut command = cluster.command(&binary.to_string_lossy())?;
    command.args(["apply", "--yes", "--timeout", "10m"]).args(flags).args(platform.arguments());
    command.current_dir(cluster.folder());
    Applier::spawn(cluster, &mut command)
}

/// The last release is killed while its upgrade from 7.9 rolls the brokers, which holds that roll. This version gets the same command, under writes.
fn from_unfinished_plan(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let old = Platform::of_profile("nodes", "mid-plan", &["--kube-version", stand.kube_version()])
        .changed(&json!({ "kraft": one_controller(), "platform": { "version": "7.9.2", "metadata": "kraft" } }));
    let new = old.changed(&json!({ "platform": { "version": "8.3.0" } }));
    old.make_namespace(&stand.cluster)?;
    stand.changed_to(old.clone());
    let cluster = &stand.cluster;
    let shell = |command: &str| cluster.shell(cluster.folder(), &format!("{command} -n {}", old.namespace));
    let uids = |what: &str| shell(&format!("kubectl get {what} -o jsonpath='{{.items[*].metadata.uid}}'"));
    apply_with_last_release(cluster, &old, &[])?.ends(0, &[])?;
    let installed = uids("statefulsets,pvc")?;
    let client = Client::outside(cluster, &old, Line::V8)?;
    client.make_topic(TOPIC, 6, 3)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    let timeline = Timeline::start(cluster, &old.namespace)?;

    let mut killed_run = apply_with_last_release(cluster, &new, &[])?;
    killed_run.says(&["02-new-brokers: ", "1 of 3 updated"])?;
    drop(killed_run);
    let history = shell("cpgen history")?;
    ensure!(history.contains("unfinished"), "the last release has left no unfinished plan:\n{history}");
    let brokers =
        || shell(&format!("kubectl get statefulset {}-kafka -o jsonpath='{{.metadata.annotations}}'", old.name));
    let is_held = || anyhow::Ok(brokers()?.parse::<Value>()?["cpgen.dev/held-roll"].is_string());
    ensure!(is_held()?, "the last release has left no held roll");
    let log = Applier::of(cluster, &new, &[])?.ends(0, &[])?;
    new.wait(cluster, BOOT)?;
    let seconds = timeline.seconds();

    let most = timeline.most_down(|pod| pod.starts_with(&format!("{}-kafka-", new.name)));
    ensure!(most == 1, "{most} brokers were down at once:\n{log}");
    for pod in [new.pods(cluster, "kraft")?, new.pods(cluster, "kafka")?].concat() {
        let image = pod["spec"]["containers"][0]["image"].as_str().unwrap_or_default();
        ensure!(image.ends_with(":8.3.0"), "{} runs {image}:\n{log}", name(&pod));
    }
    ensure!(uids("statefulsets,pvc")? == installed, "a StatefulSet or PVC has been replaced:\n{log}");
    ensure!(!is_held()?, "the roll is still held:\n{log}");
    let kafka_pods = "pods -l 'app.kubernetes.io/name in (kafka,kraft)'";
    let upgraded = uids(kafka_pods)?;
    let log = Applier::of(cluster, &new, &[])?.ends(0, &[])?;
    ensure!(uids(kafka_pods)? == upgraded, "a second run has restarted pods:\n{log}");
    shell("cpgen status")?;
    let (_, records) = intact(&client, TOPIC, vec![producer])?;
    stand.clear()?;
    Ok(format!("{seconds:.0} s, one broker at a time; {records}"))
}

fn from_7_9_to_8(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let overlay = project("proof/real/kraft.yaml");
    // The metrics reporters of the enterprise edition differ between the two versions.
    let community = ["-f", overlay.as_str(), "--set", "platform.edition=community,controlCenter.enabled=false"];
    let before = ["--set", "platform.version=7.9.2,platform.metadata=kraft"];
    let old = of("kraft", "upgraded", stand, &[&community[..], &before].concat());
    let platform = stand.platform(old)?;
    platform.wait(&stand.cluster, BOOT)?;
    let outside = Client::outside(&stand.cluster, &platform, Line::V7)?;
    outside.make_topic("kept", 6, 3)?;
    let sent = outside.produce("kept", Some(5_000), None, "")?.finish()?;
    let producer = outside.produce("kept", None, Some(200), "")?;
    let timeline = Timeline::start(&stand.cluster, &platform.namespace)?;
    let new = of("kraft", "upgraded", stand, &community);
    new.apply(&stand.cluster)?;
    new.wait(&stand.cluster, 2 * BOOT)?;
    let seconds = timeline.seconds();
    let late = producer.stop()?;
    for component in ["kraft", "kafka"] {
        let most = timeline.most_down(|pod| pod.starts_with(&format!("{}-{component}-", platform.name)));
        ensure!(most == 1, "{most} pods of {component} were down at once");
    }
    let all: BTreeSet<String> = sent.values.union(&late.values).cloned().collect();
    let lost = Client::outside(&stand.cluster, &new, Line::V8)?.missing("kept", &all)?;
    ensure!(lost == 0 && late.failed == 0, "{lost} of {} are lost, {} failed", all.len(), late.failed);
    nothing_restarted(stand, &new, "")?;
    stand.clear()?;
    Ok(format!("rolled in {seconds:.0} s under a producer, one pod of a kind at a time; {} records intact", all.len()))
}

/// The last release whose pods keep no copy of their configuration.
pub const RELEASE: &str = "e6a9441";

const ADMIN: &str = r#"org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="a""#;
const SHOP: &str = r#"org.apache.kafka.common.security.scram.ScramLoginModule required username="shop" password="s""#;

/// Upgrades the platform of a release to this version of cpgen, with the same values and under writes.
fn from_release(stand: &mut Stand, release: &str, tool: Tool) -> Result<String> {
    stand.clear()?;
    let platform = Platform::of_values(
        Path::new(&project(&format!("tests/releases/{release}/values/kraft.yaml"))),
        "orders",
        "released",
    );
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    let cluster = &stand.cluster;
    let logins = json!({ "brokers": format!("{ADMIN} user_admin=\"a\";"), "clients": format!("{ADMIN};") });
    for (name, data) in [("kafka-users", logins), ("shop", json!({ "password": "s" }))] {
        let secret = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": name }, "stringData": data });
        cluster.apply(&secret.to_string(), &["-n", &platform.namespace])?;
    }
    match tool {
        Tool::Kubectl => {
            cluster.apply(&recorded::manifests(release, "kraft"), &[])?;
        }
        Tool::Cpgen => {
            apply_with_last_release(cluster, &platform, &[])?.ends(0, &[])?;
        }
    }
    settle(cluster, &platform)?;

    let sasl = |mechanism, login| {
        format!("security.protocol=SASL_PLAINTEXT\nsasl.mechanism={mechanism}\nsasl.jaas.config={login};\n")
    };
    let admin = Client::inside(cluster, &platform, Line::V8)?.with(&sasl("PLAIN", ADMIN))?;
    let shop = Client::outside(cluster, &platform, Line::V8)?.with(&sasl("SCRAM-SHA-512", SHOP))?;
    admin.make_topic("unlisted", 1, 3)?;
    let sent = shop.produce("orders", Some(5_000), None, "")?.finish()?;
    ensure!(sent.values.len() == 5_000, "{} records failed: {}", sent.failed, sent.reason);
    let before = facts(cluster, &platform, &admin)?;
    for word in ["billing.accounts", "unlisted", "retention.ms=-1", "User:shop", "producer_byte_rate", "orders-kafka-2"]
    {
        ensure!(before.iter().any(|fact| fact.contains(word)), "{word} is not in {before:#?}");
    }

    let old_nodes = node_uids(cluster, &platform)?;
    let producer = shop.produce("orders", None, Some(100), "")?;
    let comeback = match tool {
        Tool::Kubectl => format!(", and {} came back from a kill", outlive_config_maps(cluster, &platform)?),
        Tool::Cpgen => String::new(),
    };
    let timeline = Timeline::start(cluster, &platform.namespace)?;
    match tool {
        Tool::Kubectl => platform.apply(cluster)?,
        Tool::Cpgen => {
            Applier::of(cluster, &platform, &[])?.ends(0, &[])?;
        }
    }
    settle(cluster, &platform)?;
    let (seconds, late) = (timeline.seconds(), producer.stop()?);
    ensure!(late.failed == 0 && !late.values.is_empty(), "{} records failed: {}", late.failed, late.reason);

    // The pod templates of Kafka's nodes have not changed since that release.
    let keeps_nodes = release == LAST_RELEASE;
    let new_nodes = node_uids(cluster, &platform)?;
    ensure!((new_nodes == old_nodes) == keeps_nodes, "the nodes were {old_nodes:#?}, and are {new_nodes:#?}");
    for component in ["kraft", "kafka"] {
        let most = timeline.most_down(|pod| pod.starts_with(&format!("{}-{component}-", platform.name)));
        ensure!(most == usize::from(!keeps_nodes), "{most} pods of {component} were down at once");
    }
    let replaced = timeline.replaced(|pod| pod.starts_with(&format!("{}-kafka-", platform.name)));
    ensure!(replaced.len() == BTreeSet::from_iter(&replaced).len(), "a broker has restarted twice: {replaced:?}");
    ensure!(faltered(&timeline).is_empty(), "not Ready before their turn: {:?}", faltered(&timeline));
    let failed_hooks = cluster.ask(&[
        "get",
        "events",
        "-n",
        &platform.namespace,
        "--field-selector=reason=FailedPreStopHook",
        "-o",
        "name",
    ])?;
    ensure!(failed_hooks.trim().is_empty(), "hooks have failed: {failed_hooks}");
    let all = &sent.values | &late.values;
    let lost = shop.missing("orders", &all)?;
    ensure!(lost == 0, "{lost} of {} records are lost", all.len());
    let after = facts(cluster, &platform, &admin)?;
    ensure!(before.is_subset(&after), "gone: {:#?}\nnew: {:#?}", &before - &after, &after - &before);
    stand.clear()?;
    Ok(format!(
        "old pods stayed Ready{comeback}; upgraded in {seconds:.0} s under a producer; \
         {} records, topics, ACLs, users, connector and PVCs intact",
        all.len()
    ))
}

/// Returns the name and the UID of each broker and controller.
fn node_uids(cluster: &Cluster, platform: &Platform) -> Result<Vec<String>> {
    let nodes = [platform.pods(cluster, "kafka")?, platform.pods(cluster, "kraft")?].concat();
    Ok(nodes.iter().map(|pod| format!("{} {}", name(pod), pod["metadata"]["uid"])).collect())
}

/// Returns the servers that have lost their readiness. The pods of Jobs lose it when they end.
fn faltered(timeline: &Timeline) -> Vec<String> {
    timeline.faltered().into_iter().filter(|pod| !pod.contains("-provisioning-")).collect()
}

/// Applies only the ConfigMaps, because a quick roll could replace a pod before its kubelet has updated the files. Then all old
/// nodes must pass their probes, and a broker must come back from a kill. Returns its name.
fn outlive_config_maps(cluster: &Cluster, platform: &Platform) -> Result<String> {
    let timeline = Timeline::start(cluster, &platform.namespace)?;
    platform.with(&["--show-only", "ConfigMap"]).apply(cluster)?;
    let nodes = [platform.pods(cluster, "kafka")?, platform.pods(cluster, "kraft")?].concat();
    for pod in &nodes {
        let exec =
            |command: &[&str]| cluster.ask(&[&["exec", "-n", &platform.namespace, name(pod), "--"], command].concat());
        let set = name(pod).rsplit_once('-').context("no ordinal")?.0;
        wait("the new files in an old pod", Duration::from_secs(180), || {
            for (volume, file) in [("config", "functions.sh"), ("live", "stop.sh")] {
                let map =
                    cluster.api.get(&format!("/api/v1/namespaces/{}/configmaps/{set}-{volume}", platform.namespace))?;
                let new = map["data"][file].as_str().with_context(|| format!("{set}-{volume} has no {file}"))?;
                let mounted = exec(&["cat", &format!("/etc/cpgen/{volume}/{file}")])?;
                ensure!(mounted.trim() == new.trim(), "{} has the old {file}", name(pod));
            }
            Ok(())
        })?;
        if let Some(probe) = pod["spec"]["containers"][0]["readinessProbe"]["exec"]["command"].as_array() {
            exec(&probe.iter().filter_map(Value::as_str).collect::<Vec<_>>())?;
        }
    }
    let killed = name(&nodes[0]);
    cluster.signal(&nodes[0], "KILL")?;
    wait("the killed broker to be Ready", Duration::from_secs(BOOT), || {
        let is_back = platform.pods(cluster, "kafka")?.iter().any(|pod| {
            name(pod) == killed && pod["status"]["containerStatuses"][0]["restartCount"] == 1 && has(pod, "Ready")
        });
        ensure!(is_back, "restarts: {:?}", timeline.restarts());
        Ok(())
    })?;
    ensure!(faltered(&timeline) == [killed], "not Ready with the new files: {:?}", faltered(&timeline));
    Ok(killed.to_owned())
}

/// Waits until all workloads have rolled out and the provisioning Jobs are complete.
fn settle(cluster: &Cluster, platform: &Platform) -> Result<()> {
    platform.wait(cluster, 3 * BOOT)?;
    let (jobs, limit) =
        (["-n", &platform.namespace, "-l", "app.kubernetes.io/name=provisioning"], format!("--timeout={}s", 2 * BOOT));
    let logs = || cluster.ask(&[&["logs"][..], &jobs].concat()).unwrap_or_default();
    cluster.ask(&[&["wait", "job", "--for=condition=complete", &limit][..], &jobs].concat()).with_context(logs)?;
    Ok(())
}

/// Returns what an upgrade must keep: topics with id and configuration, ACLs, users, PVCs, and the connector's offset.
fn facts(cluster: &Cluster, platform: &Platform, admin: &Client) -> Result<BTreeSet<String>> {
    let mut facts = BTreeSet::new();
    let topics = admin.tool("kafka-topics", &["--describe"])?;
    for topic in topics.lines().filter(|line| line.contains("TopicId")) {
        let (head, configs) = topic.split_once("Configs:").unwrap_or((topic, ""));
        facts.extend(configs.split(',').map(|config| format!("{head} {}", config.trim())));
    }
    for resource in admin.tool("kafka-acls", &["--list"])?.split("Current ACLs") {
        let (head, acls) = resource.trim().split_once('\n').unwrap_or_default();
        facts.extend(acls.lines().map(|acl| format!("{head} {}", acl.trim())));
    }
    facts.extend(admin.tool("kafka-configs", &["--describe", "--entity-type", "users"])?.lines().map(str::to_owned));
    let claims = cluster.api.list(&format!("/api/v1/namespaces/{}/persistentvolumeclaims", platform.namespace))?;
    facts.extend(claims.iter().map(|claim| format!("{} {}", claim["metadata"]["name"], claim["metadata"]["uid"])));
    facts.insert(wait("the connector to run and commit", Duration::from_secs(2 * BOOT), || {
        let worker = platform.pods(cluster, "connect")?.pop().context("no worker")?;
        let get = |what| cluster.fetch(&worker, 8083, &format!("/connectors/lines/{what}"));
        let (status, offsets): (Value, _) = (serde_json::from_str(&get("status")?)?, get("offsets")?);
        ensure!(status["tasks"][0]["state"] == "RUNNING" && offsets.contains("position"), "{status} {offsets}");
        Ok(offsets)
    })?);
    // A connector that lost its offset would write its file again.
    facts.insert(admin.tool("kafka-get-offsets", &["--topic", "lines"])?);
    Ok(facts)
}
