//! Clients of a strict platform: a pod that has only its binding, and a laptop behind `cpgen forward`.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, ensure};
use serde_json::json;

use super::strict::secrets;
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::{Line, conda};
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{Process, run, tail, wait};
use crate::real::platform::{Platform, make_namespace, remove_namespace};
use crate::real::stand::Stand;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[Case {
    name: "applications::rotation",
    shape: Shape::Real(Shared::Nothing),
    when: When::LongNewest,
    run: rotation,
}];

/// Writes `java-$1` and `kcat-$1`.
const PRODUCE: &str = r#"cd /bindings/kafka
echo "kcat-$1" | /host/ld-linux-*.so.* --library-path /conda/lib:/host /conda/bin/kcat -F librdkafka.properties -P -t orders -m 30
echo "java-$1" | kafka-console-producer --bootstrap-server "$(<bootstrap.servers)" --command-config client.properties --topic orders --sync"#;

/// The CA is replaced in three rolling updates while the laptop writes, and then the password.
fn rotation(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let shop = json!({
        "authentication": { "scramSha512": { "secret": "shop", "key": "password" } },
        "acls": [{ "topic": "orders", "operations": ["Read", "Write"] }],
        "binding": { "namespace": "web" },
    });
    let listeners = json!({ "external": null, "laptop": { "port": 9095, "expose": { "portForward": {} } } });
    let old = Platform::of_profile("nodes", "bound", &["--kube-version", stand.kube_version()]).changed(&json!({
        "security": { "mode": "strict" },
        "kafka": { "roles": ["broker", "controller"], "listeners": listeners, "networkPolicy": { "enabled": true } },
        "topics": { "orders": { "partitions": 3 } },
        "users": { "shop": shop },
    }));
    let new = old.changed(&json!({ "security": { "caGeneration": 2 } }));
    old.make_namespace(&stand.cluster)?;
    stand.changed_to(old.clone());
    let (cluster, begin) = (&stand.cluster, Instant::now());
    make_namespace(cluster, "web", &[])?;
    let folder = secrets(cluster, &old, &[])?;
    Applier::of(cluster, &old, &[])?.ends(0, &[])?;
    let mut written = BTreeSet::from(application(cluster, "first")?);

    secrets(cluster, &new, &[])?;
    written.extend(application(cluster, "both-cas")?);
    let mut forward = Process::start(
        "forward",
        &cluster.folder().join("logs"),
        cluster.command("cpgen")?.args(["forward", "-n", "bound"]),
    )?;
    wait("the brokers on localhost", Duration::from_secs(60), || run(laptop(cluster, "both-cas")?.arg("-L")))?;
    let change = Applier::of(cluster, &new, &["--accept", "client-login"])?;
    written.extend(write_during(cluster, laptop(cluster, "both-cas")?, change)?);

    fs::remove_file(folder.join("shop.yaml"))?;
    secrets(cluster, &new, &["--drop-old-cas"])?;
    // A change of a pod makes its kubelet fetch the Secrets at once.
    cluster.ask(&["annotate", "pods", "--all", "-n", "bound", "rotated=true"])?;
    wait("the refusal of the old password", Duration::from_secs(240), || {
        let refusal = run(laptop(cluster, "both-cas")?.arg("-L")).err().context("it still works")?;
        ensure!(format!("{refusal:#}").contains("invalid credentials"), "{refusal:#}");
        Ok(())
    })?;
    written.extend(application(cluster, "rotated")?);

    let read = run(laptop(cluster, "rotated")?.args(["-C", "-e", "-m", "30"]))?;
    let read: BTreeSet<String> = read.lines().map(str::to_owned).collect();
    ensure!(read == written, "lost or unknown: {:?}", read.symmetric_difference(&written).collect::<Vec<_>>());
    forward.check()?;
    remove_namespace(cluster, "web")?;
    Ok(format!("{:.0} s; {} records, none lost or failed", begin.elapsed().as_secs_f64(), written.len()))
}

/// Starts a pod with the current binding, and returns the records that it has written. The laptop gets a copy of its files.
fn application(cluster: &Cluster, name: &str) -> Result<[String; 2]> {
    // No image has kcat, so the pod takes it from its node, with the C library.
    let (kcat, libraries) = (conda::kcat()?, format!("/usr/lib/{}-linux-gnu", std::env::consts::ARCH));
    let mounts = [("binding", "/bindings/kafka"), ("conda", "/conda"), ("host", "/host")];
    let container = json!({
        "name": "application", "image": Line::V8.client_image(), "command": ["sleep", "infinity"],
        "env": [{ "name": "LOG_DIR", "value": "/tmp" }],
        "volumeMounts": mounts.map(|(name, path)| json!({ "name": name, "mountPath": path, "readOnly": true })),
    });
    let volumes = json!([
        { "name": "binding", "secret": { "secretName": "orders-shop-binding" } },
        { "name": "conda", "hostPath": { "path": kcat.ancestors().nth(2) } },
        { "name": "host", "hostPath": { "path": libraries } },
    ]);
    let spec = json!({ "containers": [container], "volumes": volumes });
    let pod = json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": name }, "spec": spec });
    cluster.apply(&pod.to_string(), &["-n", "web"])?;
    cluster.ask(&["wait", "--for=condition=Ready", "pod", name, "-n", "web", "--timeout=120s"])?;
    cluster.ask(&["exec", "-n", "web", name, "--", "bash", "-ec", PRODUCE, "bash", name])?;
    let copy = cluster.folder().join(format!("laptop-{name}"));
    fs::create_dir_all(&copy)?;
    for key in ["ca.crt", "librdkafka.properties"] {
        let text = cluster.ask(&["exec", "-n", "web", name, "--", "cat", &format!("/bindings/kafka/{key}")])?;
        let lines = text.lines().filter(|line| !line.starts_with("bootstrap.servers"));
        fs::write(copy.join(key), lines.map(|line| line.replace("/bindings/kafka/", "") + "\n").collect::<String>())?;
    }
    Ok(["java", "kcat"].map(|client| format!("{client}-{name}")))
}

/// Returns kcat on the forwarded ports, with the CA and the password of an application.
fn laptop(cluster: &Cluster, application: &str) -> Result<Command> {
    let mut kcat = Command::new(conda::kcat()?);
    kcat.current_dir(cluster.folder().join(format!("laptop-{application}")));
    kcat.args(["-F", "librdkafka.properties", "-b", "localhost:19090", "-t", "orders"]);
    Ok(kcat)
}

/// Writes with one kcat until `change` has ended. A record that takes more than two minutes fails.
fn write_during(cluster: &Cluster, mut kcat: Command, change: Applier) -> Result<Vec<String>> {
    let log = cluster.folder().join("logs/kcat.log");
    kcat.args(["-P", "-E", "-X", "message.timeout.ms=120000"]).stdin(Stdio::piped()).stderr(File::create(&log)?);
    let mut producer = kcat.spawn()?;
    let mut input = producer.stdin.take().context("kcat has no input")?;
    let change = thread::spawn(move || change.ends(0, &["trust: ", "new-certificates: "]));
    let mut written = Vec::new();
    while !change.is_finished() {
        // kcat reads its input in blocks, so short lines would wait there.
        let record = format!("laptop-{:0200}", written.len());
        writeln!(input, "{record}").with_context(|| tail(&log))?;
        written.push(record);
        thread::sleep(Duration::from_millis(200));
    }
    drop(input);
    let status = producer.wait()?;
    change.join().map_err(|_| anyhow!("the wait for cpgen apply has panicked"))??;
    ensure!(status.success(), "kcat has failed: {}", tail(&log));
    Ok(written)
}
