//! `cpgen apply` carries out plans under a producer with `acks=all`. Each run is killed once in the middle.

use std::collections::BTreeSet;
use std::fs;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::nodes::one_controller;
use super::securing::{certificates, jaas};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::{Client, Producer};
use crate::real::platform::Platform;
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] =
    &[case("planning::upgrade", upgrade), case("planning::to_tls", to_tls), case("planning::to_kraft", to_kraft)];

pub const TOPIC: &str = "numbers";
pub const PATIENT: &str = "delivery.timeout.ms=240000\nrequest.timeout.ms=10000\n";

/// Installs three brokers and one controller with `cpgen apply`.
pub fn installed(stand: &mut Stand, namespace: &str, values: &Value) -> Result<Platform> {
    stand.clear()?;
    let base = Platform::of_profile("nodes", namespace, &["--kube-version", stand.kube_version()]);
    let platform = base.changed(&json!({ "kraft": one_controller() })).changed(values);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    Applier::of(&stand.cluster, &platform, &["--server-side"])?.ends(0, &[])?;
    Ok(platform)
}

/// Stops the producers, and fails if a record was refused or is lost. Returns the values, and a text with the figures.
pub fn intact(reader: &Client, topic: &str, producers: Vec<Producer>) -> Result<(BTreeSet<String>, String)> {
    let (mut values, mut silence) = (BTreeSet::new(), 0.0_f64);
    for producer in producers {
        let sent = producer.stop()?;
        ensure!(sent.failed == 0 && !sent.values.is_empty(), "{} records failed: {}", sent.failed, sent.reason);
        silence = silence.max(sent.gap.as_secs_f64());
        values.extend(sent.values);
    }
    let lost = reader.missing(topic, &values)?;
    ensure!(lost == 0, "{lost} of {} acknowledged records are lost", values.len());
    let text = format!("{} records, none lost or failed; longest silence {silence:.1} s", values.len());
    Ok((values, text))
}

/// From 7.9 to 8.3 and its metadata version.
fn upgrade(stand: &mut Stand) -> Result<String> {
    let old = installed(stand, "upgrade", &json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } }))?;
    let new = old.changed(
        &json!({ "platform": { "version": "8.3.0" }, "kraft": { "metadataVersion": "newest", "quorum": "dynamic" } }),
    );
    let (cluster, begin) = (&stand.cluster, Instant::now());
    let client = Client::outside(cluster, &old, Line::V8)?;
    client.make_topic(TOPIC, 6, 3)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    Applier::of(cluster, &new, &[])?.says(&["02-new-brokers: ", "1 of 3 updated"])?;
    Applier::of(cluster, &new, &["--accept", "quorum-upgrade"])?
        .ends(1, &["continuing with", "Raised kraft.version", "--accept metadata"])?;
    Applier::of(cluster, &new, &["--accept", "metadata"])?
        .ends(0, &["Raised metadata.version", "Raised group.version"])?;
    let features = client.tool("kafka-features", &["describe"])?;
    ensure!(features.contains("FinalizedVersionLevel: 4.3"), "{features}");
    Ok(format!("{:.0} s; {}", begin.elapsed().as_secs_f64(), intact(&client, TOPIC, vec![producer])?.1))
}

/// Two listeners get TLS in place. The application moves to a new one with SCRAM, and then ACLs are enforced.
fn to_tls(stand: &mut Stand) -> Result<String> {
    let topics = json!({ TOPIC: { "partitions": 6 }, "other": {} });
    let old = installed(stand, "secure", &json!({ "topics": topics }))?;
    let (cluster, begin) = (&stand.cluster, Instant::now());
    let folder = cluster.folder().join("certificates-of-plan");
    certificates(&folder, &old, &cluster.nodes.iter().map(|node| node.address.clone()).collect::<Vec<_>>())?;
    cluster.shell(
        &folder,
        "kubectl create secret generic tls -n secure --from-file=tls.crt --from-file=tls.key --from-file=ca.crt
         kubectl create secret generic shop -n secure --from-literal=password=secret",
    )?;
    let mutual = json!({ "tls": { "secret": "tls", "clientAuth": "required", "clientSecret": "tls" } });
    let expose = json!({ "nodePort": { "first": 31190, "advertise": { "hostIP": {} } } });
    let secure =
        json!({ "port": 9099, "expose": expose, "tls": { "secret": "tls" }, "authentication": { "scramSha512": {} } });
    let acls = json!([{ "topic": TOPIC, "operations": ["Read", "Write"] }, { "groupPrefix": "reader-", "operations": ["Read"] }]);
    let new = old.changed(&json!({
        "kafka": {
            "authorization": { "superUsers": ["CN=brokers"] },
            "listeners": { "replication": mutual, "internal": mutual, "external": null, "secure": secure },
        },
        "users": { "shop": { "authentication": { "scramSha512": { "secret": "shop", "key": "password" } }, "acls": acls } },
    }));
    let plain = Client::outside(cluster, &old, Line::V8)?.produce(TOPIC, None, Some(20), PATIENT)?;
    let mut first = Applier::of(cluster, &new, &[])?;
    first.says(&["02-move-clients: ", "Waiting: listener EXTERNAL"])?;
    let ca = fs::read_to_string(folder.join("ca.crt"))?.trim().replace('\n', "\\n");
    let login = jaas("org.apache.kafka.common.security.scram.ScramLoginModule required", "shop", "secret");
    let shop = Client::outside(cluster, &new, Line::V8)?.with(&format!(
        "security.protocol=SASL_SSL\nssl.truststore.type=PEM\nssl.truststore.certificates={ca}\n\
         sasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config={login}\n"
    ))?;
    let producer = shop.produce(TOPIC, None, Some(20), PATIENT)?;
    ensure!(!first.log().contains("03-change-listeners: "), "the plan has not waited for the client");
    let before = plain.stop()?;
    first.says(&["03-change-listeners: ", "1 of 3 updated"])?;
    drop(first);
    Applier::of(cluster, &new, &[])?.ends(0, &["continuing with", "07-authorization: "])?;
    let refused = shop.produce("other", Some(1), None, "")?.finish()?;
    ensure!(refused.values.is_empty() && refused.reason.contains("Not authorized"), "{refused:?}");
    ensure!(before.failed == 0 && shop.missing(TOPIC, &before.values)? == 0, "records of the plaintext time are lost");
    let after = intact(&shop, TOPIC, vec![producer])?.1;
    Ok(format!("{:.0} s; {} records in plaintext, then {after}", begin.elapsed().as_secs_f64(), before.values.len()))
}

/// The migration, from a folder.
fn to_kraft(stand: &mut Stand) -> Result<String> {
    let small = json!({ "replicas": 1, "minReadySeconds": 3, "resources": { "limits": { "memory": "512Mi" } } });
    let old = installed(stand, "migrate", &json!({ "platform": { "version": "7.9.2" }, "zookeeper": small }))?;
    let (cluster, begin) = (&stand.cluster, Instant::now());
    let meta = cluster.ask(&[
        "exec",
        "-n",
        "migrate",
        "orders-kafka-0",
        "--",
        "cat",
        "/var/lib/kafka/disk0/logs/meta.properties",
    ])?;
    let id = meta.lines().find_map(|line| line.strip_prefix("cluster.id=")).context("no cluster id")?;
    let new = old
        .changed(&json!({ "platform": { "metadata": "kraft" }, "kraft": { "clusterId": id, "minReadySeconds": 3 } }));
    for (name, platform) in [("zookeeper.yaml", &old), ("kraft.yaml", &new)] {
        fs::write(cluster.folder().join(name), platform.show(&["values"])?)?;
    }
    cluster.shell(cluster.folder(), "cpgen plan change zookeeper.yaml kraft.yaml --output-dir migration")?;
    let client = Client::outside(cluster, &old, Line::V7)?;
    client.make_topic(TOPIC, 6, 3)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    Applier::start(cluster, &["migration"])?.says(&["03-migration-copy: ", "1 of 3 updated"])?;
    Applier::start(cluster, &["migration"])?
        .ends(1, &["continuing with", "04-migration-brokers: ", "05-migration-final is a point of no return"])?;
    Applier::start(cluster, &["migration", "--accept", "migration-final"])?.ends(0, &["06-remove-zookeeper: "])?;
    let left = cluster.ask(&[
        "get",
        "statefulsets,pvc",
        "-n",
        "migrate",
        "-l",
        "app.kubernetes.io/name=zookeeper",
        "-o",
        "name",
    ])?;
    ensure!(!left.contains("statefulset") && left.contains("data-orders-zookeeper-0"), "{left}");
    Ok(format!("{:.0} s; {}", begin.elapsed().as_secs_f64(), intact(&client, TOPIC, vec![producer])?.1))
}
