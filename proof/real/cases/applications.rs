//! Clients of a strict platform: a pod that has only its binding, and a laptop or a container behind `cpgen forward`.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, ensure};
use serde_json::{Value, json};

use super::Case;
use super::strict::{case, secrets, secrets_folder, start_cert_manager};
use crate::real::applier::Applier;
use crate::real::build::{Line, conda};
use crate::real::cluster::Cluster;
use crate::real::cluster::control_plane::ADDRESS;
use crate::real::cluster::process::{Process, run, tail, wait};
use crate::real::platform::{Platform, make_namespace, remove_namespace};
use crate::real::stand::Stand;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    case("applications::rotation", rotation),
    case("applications::certificate", certificate),
    case("applications::issued", issued),
];

/// Writes `java-$1` and `kcat-$1`, to the brokers of the binding or to `$2`.
const PRODUCE: &str = r#"cd /bindings/kafka
servers=${2:-$(<bootstrap.servers)}
echo "kcat-$1" | /host/ld-linux-*.so.* --library-path /conda/lib:/host /conda/bin/kcat -F librdkafka.properties -X "bootstrap.servers=$servers" -P -t orders -m 30 -X message.timeout.ms=30000
echo "java-$1" | kafka-console-producer --bootstrap-server "$servers" --command-config client.properties --topic orders --sync"#;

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

/// One node, and the user `CN=shop,O=example` with a binding in `namespace`.
fn with_mtls(stand: &mut Stand, name: &str, namespace: &str, more: &Value) -> Result<Platform> {
    stand.clear()?;
    let shop =
        json!({ "acls": [{ "topic": "orders", "operations": ["Write"] }], "binding": { "namespace": namespace } });
    let tls = json!({ "clientAuth": "required" });
    let docker = json!({ "port": 9096, "tls": tls, "expose": { "portForward": { "host": "host.docker.internal" } } });
    let listeners = json!({ "external": null, "apps": { "port": 9099, "tls": tls }, "docker": docker });
    let platform = Platform::of_profile("nodes", name, &["--kube-version", stand.kube_version()]).changed(&json!({
        "security": { "mode": "strict" },
        "kafka": { "roles": ["broker", "controller"], "replicas": 1, "listeners": listeners },
        "topics": { "orders": { "partitions": 1 } },
        "users": { "CN=shop,O=example": shop, "*": { "quotas": { "controllerMutationRate": 1 } } },
        "provisioning": { "platformQuotas": { "controllerMutationRate": 1000 } },
    }));
    let platform = platform.changed(more);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    Ok(platform)
}

const OF_MTLS: &str = "orders-cn-shop-o-example-binding";
const PAIR: [&str; 2] = ["tls.crt", "tls.key"];

/// Returns the source of a projected volume with some keys of a Secret.
fn source(secret: &str, keys: &[&str]) -> Value {
    let items: Vec<Value> = keys.iter().map(|key| json!({ "key": key, "path": key })).collect();
    json!({ "secret": { "name": secret, "items": items } })
}

/// Runs a tool of Kafka in the first broker.
fn as_node(cluster: &Cluster, platform: &Platform, tool: &str) -> Result<String> {
    let command = format!("{tool} --bootstrap-server localhost:9091 --command-config /etc/cpgen/live/admin.properties");
    cluster.ask(&["exec", "-n", &platform.namespace, "orders-kafka-0", "--", "bash", "-c", &command])
}

fn has_records(cluster: &Cluster, platform: &Platform, count: usize) -> Result<String> {
    let offsets = as_node(cluster, platform, "kafka-get-offsets --topic orders")?;
    ensure!(offsets.trim() == format!("orders:0:{count}"), "{offsets}");
    Ok(format!("{count} records of Java and librdkafka"))
}

/// A certificate of `cpgen secrets` works from a container behind `cpgen forward`, after a renewal, and with an old and a new CA.
fn certificate(stand: &mut Stand) -> Result<String> {
    let old = with_mtls(stand, "certified", "web", &json!({}))?;
    let (cluster, new) = (&stand.cluster, old.changed(&json!({ "security": { "caGeneration": 2 } })));
    make_namespace(cluster, "web", &[])?;
    secrets(cluster, &old, &[])?;
    Applier::of(cluster, &old, &[])?.ends(0, &[])?;
    let quotas = as_node(cluster, &old, "kafka-configs --describe --user cpgen-node")?;
    ensure!(quotas.contains("controller_mutation_rate=1000"), "{quotas}");
    // A kubelet updates a mounted Secret, so each pod gets a copy of the binding as it is now.
    let start = |name: &str| {
        let data = cluster.ask(&["get", "secret", OF_MTLS, "-n", "web", "-o=jsonpath={.data}"])?;
        let data: Value = serde_json::from_str(&data)?;
        let copy = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": name }, "data": data });
        cluster.apply(&copy.to_string(), &["-n", "web"])?;
        start_pod(cluster, "web", name, json!({ "secret": { "secretName": name } }))
    };
    start("first")?;
    produce(cluster, "web", "first", "")?;

    // The pod has a network of its own, in which this machine is `ADDRESS`.
    for flags in [&[][..], &["--address", ADDRESS]] {
        let mut command = cluster.command("cpgen")?;
        let _forward = Process::start(
            "forward",
            &cluster.folder().join("logs"),
            command.args(["forward", "-n", "certified"]).args(flags),
        )?;
        wait("the forwarded port", Duration::from_secs(60), || Ok(std::net::TcpStream::connect("127.0.0.1:19090")?))?;
        let written = produce(cluster, "web", "first", "host.docker.internal:19090");
        match written {
            Err(error) if flags.is_empty() => ensure!(format!("{error:#}").contains("Connection refused"), "{error:#}"),
            written => ensure!(written.map(|()| !flags.is_empty())?, "the ports are open without --address"),
        }
    }

    secrets(cluster, &old, &["--renew"])?;
    start("renewed")?;
    produce(cluster, "web", "renewed", "")?;
    secrets(cluster, &new, &[])?;
    start("bridged")?;
    produce(cluster, "web", "bridged", "")?;
    Applier::of(cluster, &new, &["--accept", "client-login,only-copy"])?.ends(0, &[])?;
    produce(cluster, "web", "bridged", "")?;
    // This client trusts the broker, and has a certificate of the old CA.
    let of_new = source("bridged", &["ca.crt", "bootstrap.servers", "librdkafka.properties"]);
    start_pod(cluster, "web", "stale", json!({ "projected": { "sources": [of_new, source("renewed", &PAIR)] } }))?;
    let refusal = produce(cluster, "web", "stale", "").err().context("the old CA still works")?;
    ensure!(format!("{refusal:#}").contains("alert"), "{refusal:#}");
    remove_namespace(cluster, "web")?;
    has_records(cluster, &new, 10)
}

/// cert-manager issues the certificate of an application, and renews it.
fn issued(stand: &mut Stand) -> Result<String> {
    const HERE: &str = "ordered";
    let platform = with_mtls(stand, HERE, HERE, &json!({ "security": { "issuer": { "name": "company" } } }))?;
    let cluster = &stand.cluster;
    let _cert_manager = start_cert_manager(cluster, HERE)?;
    let certificate = |secret: &str| {
        let template = "-o=go-template={{base64decode (index .data \"tls.crt\")}}";
        wait(secret, Duration::from_secs(120), || cluster.ask(&["get", "secret", secret, "-n", HERE, template]))
    };
    let authorities = secrets_folder(cluster, &platform).join("ca");
    fs::create_dir_all(&authorities)?;
    fs::write(authorities.join("orders-issuer.crt"), certificate("company")?)?;
    secrets(cluster, &platform, &[])?;
    Applier::of(cluster, &platform, &[])?.ends(0, &[])?;
    let own = format!("{OF_MTLS}-tls");
    let volume = json!({ "projected": { "sources": [{ "secret": { "name": OF_MTLS } }, source(&own, &PAIR)] } });
    // The application's pod takes kcat from its node, which the restricted profile forbids.
    cluster.ask(&["label", "namespace", HERE, "pod-security.kubernetes.io/enforce-"])?;
    start_pod(cluster, HERE, "first", volume.clone())?;
    produce(cluster, HERE, "first", "")?;
    let first = certificate(&own)?;
    let path = format!("/apis/cert-manager.io/v1/namespaces/{HERE}/certificates/{own}");
    cluster.api.patch(&path, &json!({ "spec": { "renewBefore": "2159h59m" } }))?;
    wait("the renewal", Duration::from_secs(180), || {
        ensure!(certificate(&own)? != first, "it is the first one");
        Ok(())
    })?;
    start_pod(cluster, HERE, "renewed", volume)?;
    produce(cluster, HERE, "renewed", "")?;
    has_records(cluster, &platform, 4)
}

fn produce(cluster: &Cluster, namespace: &str, pod: &str, servers: &str) -> Result<()> {
    cluster.ask(&["exec", "-n", namespace, pod, "--", "bash", "-ec", PRODUCE, "bash", pod, servers]).map(drop)
}

/// Starts a pod that has the volume `binding` at `/bindings/kafka`.
fn start_pod(cluster: &Cluster, namespace: &str, name: &str, mut binding: Value) -> Result<()> {
    binding["name"] = "binding".into();
    // No image has kcat, so the pod takes it from its node, with the C library.
    let (kcat, libraries) = (conda::kcat()?, format!("/usr/lib/{}-linux-gnu", std::env::consts::ARCH));
    let mounts = [("binding", "/bindings/kafka"), ("conda", "/conda"), ("host", "/host")];
    let container = json!({
        "name": "application", "image": Line::V8.client_image(), "command": ["sleep", "infinity"],
        "env": [{ "name": "LOG_DIR", "value": "/tmp" }],
        "volumeMounts": mounts.map(|(name, path)| json!({ "name": name, "mountPath": path, "readOnly": true })),
    });
    let volumes = json!([
        binding,
        { "name": "conda", "hostPath": { "path": kcat.ancestors().nth(2) } },
        { "name": "host", "hostPath": { "path": libraries } },
    ]);
    let aliases = json!([{ "ip": ADDRESS, "hostnames": ["host.docker.internal"] }]);
    let spec = json!({ "containers": [container], "volumes": volumes, "hostAliases": aliases, "terminationGracePeriodSeconds": 1 });
    let pod = json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": name }, "spec": spec });
    cluster.apply(&pod.to_string(), &["-n", namespace])?;
    cluster.ask(&["wait", "--for=condition=Ready", "pod", name, "-n", namespace, "--timeout=120s"]).map(drop)
}

/// Starts a pod with the current binding, and returns the records that it has written. The laptop gets a copy of its files.
fn application(cluster: &Cluster, name: &str) -> Result<[String; 2]> {
    start_pod(cluster, "web", name, json!({ "secret": { "secretName": "orders-shop-binding" } }))?;
    produce(cluster, "web", name, "")?;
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
