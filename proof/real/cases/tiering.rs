//! A strict broker with a plugin for tiered storage, and with a key in PKCS#1.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use serde_json::json;

use super::strict::secrets;
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::maven::Artifact;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::stand::Stand;

/// These cases run on real nodes.
pub const CASES: &[Case] =
    &[Case { name: "tiering::offload", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: offload }];

/// The jar with `LocalTieredStorage`.
pub const STORAGE: Artifact = Artifact {
    coordinates: "org.apache.kafka:kafka-storage:4.3.1:jar:test",
    path: "org/apache/kafka/kafka-storage/4.3.1/kafka-storage-4.3.1-test.jar",
    checksum: "sha256:f3236936854c13815ffaa7f35a3f2d6861c125616cba5395b538b8680dded886",
};

const RECORDS: usize = 5000;

const MAKE_KEY: &str = "openssl genrsa -traditional -out rsa.key 2048
openssl req -x509 -key rsa.key -subj /CN=rsa -out rsa.crt
kubectl create secret generic rsa -n tiered --from-file=tls.key=rsa.key --from-file=tls.crt=rsa.crt --from-file=ca.crt=rsa.crt";

fn offload(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let plugin = json!({ "maven": STORAGE.coordinates, "repository": STORAGE.serve("172.30.0.1")?, "checksum": STORAGE.checksum });
    let config = json!({
        "remote.log.storage.system.enable": true,
        "remote.log.storage.manager.class.name": "org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
        "rsm.config.dir": "/var/lib/kafka/disk0/remote",
        "remote.log.manager.task.interval.ms": 1000,
        "log.retention.check.interval.ms": 1000,
    });
    let listeners = json!({ "external": null, "rsa": { "port": 9095, "tls": { "secret": "rsa" } } });
    let tiered = json!({ "remote.storage.enable": true, "segment.bytes": 1 << 20, "local.retention.ms": 1000 });
    let platform = Platform::of_profile("nodes", "tiered", &["--kube-version", stand.kube_version()]).changed(&json!({
        "security": { "mode": "strict" },
        "kraft": { "replicas": 1 },
        "kafka": { "replicas": 1, "plugins": { "storage": plugin }, "config": config, "listeners": listeners },
        "topics": { "old": { "partitions": 1, "config": tiered } },
    }));
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    let (cluster, begin) = (&stand.cluster, Instant::now());
    secrets(cluster, &platform, &[])?;
    cluster.ask(&["delete", "secret", "rsa", "-n", "tiered", "--ignore-not-found"])?;
    cluster.shell(cluster.folder(), MAKE_KEY)?;
    Applier::of(cluster, &platform, &[])?.ends(0, &[])?;
    let address = cluster.ask(&["get", "pod", "orders-kafka-0", "-n", "tiered", "-o", "jsonpath={.status.podIP}"])?;
    cluster.shell(
        cluster.folder(),
        &format!("openssl s_client -connect {address}:9095 -CAfile rsa.crt -verify_return_error </dev/null"),
    )?;

    let in_broker = |tool: &str| {
        let command = format!(
            "{tool} --bootstrap-server localhost:9091 --command-config /etc/cpgen/live/admin.properties --topic old"
        );
        cluster.ask(&["exec", "-n", "tiered", "orders-kafka-0", "-c", "kafka", "--", "bash", "-ec", &command])
    };
    in_broker(&format!("seq -f %01000g {RECORDS} | kafka-console-producer"))?;
    let offloaded = wait("segments that only tiered storage has", Duration::from_secs(180), || {
        let first_local: usize =
            in_broker("kafka-get-offsets --time earliest-local")?.trim().trim_start_matches("old:0:").parse()?;
        ensure!(first_local > RECORDS / 2, "the broker's log begins at {first_local}");
        Ok(first_local)
    })?;
    // The new pod knows the segments only from the topic with their metadata.
    cluster.ask(&["delete", "pod", "orders-kafka-0", "-n", "tiered"])?;
    platform.wait_for(cluster, "kafka", 1, 180)?;
    let read = in_broker(&format!(
        "kafka-console-consumer --partition 0 --offset 0 --max-messages {RECORDS} --timeout-ms 90000"
    ))?;
    ensure!(
        read.lines().filter_map(|line| line.parse::<usize>().ok()).eq(1..=RECORDS),
        "{} lines came back",
        read.lines().count()
    );
    let log = cluster.ask(&["logs", "-n", "tiered", "orders-kafka-0", "-c", "kafka"])?;
    ensure!(!log.contains("PRIVATE KEY"), "the broker has logged its key");
    Ok(format!(
        "{:.0} s; {RECORDS} records read back, {offloaded} or more of them from tiered storage",
        begin.elapsed().as_secs_f64()
    ))
}
