//! `security.mode: strict`, where no NetworkPolicy is enforced: strangers, renewals, and the way there.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant, SystemTime};

use anyhow::{Context, Result, bail, ensure};
use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::booting::nothing_restarted;
use super::planning::{PATIENT, TOPIC, installed, intact};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::{Line, go};
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::name;
use crate::real::cluster::process::{Process, run, wait};
use crate::real::platform::Platform;
use crate::real::stand::Stand;

/// Returns a case of the long run that has a platform of its own.
pub const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    case("strict::renewal", renewal),
    case("strict::cert_manager", cert_manager),
    case("strict::from_plaintext", from_plaintext),
    case("strict::static_quorum", static_quorum),
];

/// The values for the user `shop`, who comes through node ports.
pub fn shop(cluster: &Cluster) -> Value {
    let acls = json!([{ "topic": TOPIC, "operations": ["Read", "Write"] }, { "groupPrefix": "reader-", "operations": ["Read"] }]);
    let expose = json!({ "nodePort": { "first": 31190, "advertise": { "hostIP": {} } } });
    json!({
        "security": { "mode": "strict", "extraNames": cluster.nodes.iter().map(|node| &node.address).collect::<Vec<_>>() },
        "kafka": { "listeners": { "external": null, "apps": { "port": 9099, "expose": expose } } },
        "topics": { TOPIC: { "partitions": 6 } },
        "users": { "shop": { "authentication": { "scramSha512": { "secret": "shop", "key": "password" } }, "acls": acls } },
    })
}

/// Runs `cpgen secrets` and applies its folder, which is returned.
pub fn secrets(cluster: &Cluster, platform: &Platform, more: &[&str]) -> Result<PathBuf> {
    let folder = secrets_folder(cluster, platform);
    run(cluster
        .command("cpgen")?
        .args(["secrets", "--output-dir"])
        .arg(&folder)
        .args(more)
        .args(platform.arguments()))?;
    run(cluster.kubectl().args(["apply", "-f"]).arg(&folder))?;
    Ok(folder)
}

pub fn secrets_folder(cluster: &Cluster, platform: &Platform) -> PathBuf {
    cluster.folder().join(format!("secrets-{}", platform.namespace))
}

/// Returns what `cpgen show client` prints, with the keys of Secrets where it says that they are.
pub fn configuration(cluster: &Cluster, platform: &Platform) -> Result<String> {
    let (mount, here) = (cluster.folder().join(format!("mount-{}", platform.namespace)), &platform.namespace);
    let text = platform.show(&[
        "client",
        "shop",
        "--listener",
        "apps",
        "-o",
        "java",
        "--mount",
        &mount.display().to_string(),
    ])?;
    for (file, rest) in text.lines().filter_map(|line| line.strip_prefix("# ")?.split_once(": the key ")) {
        let (key, secret) = rest.split_once(" of the Secret ").context("no Secret is named")?;
        let get = format!(
            "kubectl get secret {secret} -n {here} -o go-template='{{{{index .data \"{key}\" | base64decode}}}}'"
        );
        cluster.shell(cluster.folder(), &format!("mkdir -p $(dirname {file}); {get} > {file}"))?;
    }
    // Only the test knows the addresses of the nodes.
    let lines = text.lines().filter(|line| !line.starts_with("bootstrap.servers"));
    Ok(lines.map(|line| format!("{line}\n")).collect())
}

pub fn curl(arguments: &[&str]) -> Result<String> {
    run(Command::new("curl").args(["-sk", "--noproxy", "*", "-m", "60", "-w", " %{http_code}"]).args(arguments))
}

pub fn ip(pod: &Value) -> &str {
    pod["status"]["podIP"].as_str().unwrap_or_default()
}

/// Tries every port of a broker and of Connect without credentials, and with an application's certificate that has the subject of
/// the nodes. Returns the number of ports.
fn strangers(cluster: &Cluster, platform: &Platform, folder: &Path) -> Result<usize> {
    cluster.shell(
        folder,
        "cd ca; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=orders-node -days 1 \
         -CA orders-client-ca.pem -CAkey orders-client-ca.pem -keyout app.key -out app.crt 2>&1
         cat app.key app.crt > app.pem
         kubectl get secret orders-node-tls -n strict -o go-template='{{range $key, $_ := .data}}{{if ne $key \"ca.crt\"}}{{base64decode .}}{{end}}{{end}}' > node.pem",
    )?;
    // With TLS 1.2, the client learns in the handshake that it is refused.
    let shakes_hands = |address: &str, more: &[&str]| {
        run(Command::new("openssl").args(["s_client", "-tls1_2", "-connect", address]).args(more).current_dir(folder))
    };
    let mut count = 0;
    for component in ["kafka", "connect"] {
        let pod = platform.pods(cluster, component)?.into_iter().next().context("no pod")?;
        for port in items(&pod["spec"]["containers"][0], "ports") {
            let address = format!("{}:{}", ip(&pod), port["containerPort"]);
            let get = |scheme: &str, path: &str| curl(&[&format!("{scheme}://{address}{path}")]);
            count += 1;
            match port["name"].as_str().unwrap_or_default() {
                "quorum" | "replication" => {
                    shakes_hands(&address, &["-cert", "ca/node.pem"])
                        .with_context(|| format!("{port} refuses a node"))?;
                    ensure!(
                        shakes_hands(&address, &["-cert", "ca/app.pem"]).is_err()
                            && shakes_hands(&address, &[]).is_err(),
                        "{port} is open"
                    );
                }
                "internal" | "apps" => {
                    let mut kcat = Command::new("kcat");
                    kcat.args(["-L", "-m", "3", "-b", &address, "-X", "security.protocol=ssl"]);
                    kcat.args([
                        "-X",
                        "enable.ssl.certificate.verification=false",
                        "-X",
                        "ssl.endpoint.identification.algorithm=none",
                    ]);
                    shakes_hands(&address, &[])?;
                    ensure!(run(&mut kcat).is_err(), "{port} lists topics without SASL");
                }
                "jolokia" => {
                    ensure!(
                        get("http", "/jolokia/read/kafka.server:type=KafkaServer,name=BrokerState/Value")?
                            .contains(r#""value":3"#)
                    );
                    for path in
                        ["read/java.lang:type=Runtime/SystemProperties", "exec/java.lang:type=Memory/gc", "list"]
                    {
                        let said = get("http", &format!("/jolokia/{path}"))?;
                        ensure!(said.contains(r#""status":403"#), "{path}: {said:.500}");
                    }
                }
                "metrics" => ensure!(get("http", "/metrics")?.ends_with(" 200")),
                "rest" => {
                    let route = format!("localhost:8083:{}", ip(&pod));
                    ensure!(curl(&["--resolve", &route, "https://localhost:8083/connectors"])?.ends_with(" 401"));
                }
                "workers" => {
                    ensure!(curl(&["-X", "DELETE", &format!("http://{address}/connectors/a")])?.ends_with(" 401"))
                }
                other => bail!("nothing tries the port {other}"),
            }
        }
    }
    Ok(count)
}

/// Waits until all listeners of all nodes serve a certificate that expires within `range` from now, and returns its end.
fn served(cluster: &Cluster, platform: &Platform, range: std::ops::Range<f64>) -> Result<f64> {
    let now = SystemTime::UNIX_EPOCH.elapsed()?.as_secs_f64();
    // A change of a pod makes its kubelet fetch the Secrets at once.
    cluster.ask(&["annotate", "pods", "--all", "--overwrite", "-n", &platform.namespace, &format!("asked={now}")])?;
    let mut end = 0.0_f64;
    for pod in platform.pods(cluster, "kafka")? {
        wait(name(&pod), Duration::from_secs(150), || {
            let page = curl(&[&format!("http://{}:9404/metrics", ip(&pod))])?;
            let lines = page.lines().filter(|line| line.starts_with("kafka_server_certificatemetrics_notafter{"));
            let ends: Vec<f64> = lines.filter_map(|line| line.rsplit(' ').next()?.parse().ok()).collect();
            ensure!(ends.len() == 4 && ends.iter().all(|end| range.contains(&(end - now))), "{ends:?} at {now}");
            end = ends.into_iter().fold(end, f64::max);
            Ok(())
        })?;
    }
    Ok(end)
}

/// A new platform refuses strangers. Its certificates are renewed twice under writes, and then a controller restarts.
fn renewal(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let small = json!({ "enabled": true, "replicas": 1, "minReadySeconds": 1, "resources": { "requests": { "cpu": "20m" }, "limits": { "memory": "768Mi" } } });
    let base = Platform::of_profile("nodes", "strict", &["--kube-version", stand.kube_version()])
        .changed(&shop(&stand.cluster));
    let platform = base
        .changed(&json!({ "kafka": { "roles": ["broker", "controller"] }, "connect": small, "schemaRegistry": small }));
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    let (cluster, begin) = (&stand.cluster, Instant::now());
    let folder = secrets(cluster, &platform, &[])?;
    Applier::of(cluster, &platform, &["--timeout", "10m"])?.ends(0, &[])?;
    let ports = strangers(cluster, &platform, &folder)?;

    let tool = "kafka-acls --list --bootstrap-server localhost:9091 --command-config /etc/cpgen/live/admin.properties";
    let acls = cluster.ask(&["exec", "-n", "strict", "orders-kafka-0", "--", "bash", "-c", tool])?;
    ensure!(acls.contains("User:orders-connect") && acls.contains("User:shop"), "{acls}");

    let java = configuration(cluster, &platform)?;
    let client = Client::outside(cluster, &platform, Line::V8)?.with(&java)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;

    secrets(cluster, &platform, &["--renew", "--lifetime", "4m"])?;
    let first_end = served(cluster, &platform, 0.0..300.0)?;
    let broken = r#"{"stringData": {"tls.key": "broken"}}"#;
    cluster.ask(&["patch", "secret", "orders-node-tls", "-n", "strict", "-p", broken])?;
    wait("the refusal of a broken pair", Duration::from_secs(100), || {
        served(cluster, &platform, 0.0..300.0)?;
        ensure!(
            cluster.ask(&["logs", "orders-kafka-0", "-n", "strict"])?.contains("keeps its certificate"),
            "none yet"
        );
        Ok(())
    })?;
    secrets(cluster, &platform, &["--renew", "--lifetime", "2h"])?;
    served(cluster, &platform, 3600.0..7300.0)?;
    nothing_restarted(stand, &platform, "app.kubernetes.io/name=kafka")?;
    std::thread::sleep(Duration::from_secs_f64(
        (first_end + 2.0 - SystemTime::UNIX_EPOCH.elapsed()?.as_secs_f64()).max(0.0),
    ));
    for pod in platform.pods(cluster, "kafka")? {
        let leader =
            curl(&[&format!("http://{}:7777/jolokia/read/kafka.server:type=raft-metrics/current-leader", ip(&pod))])?;
        let answer: Value = serde_json::from_str(leader.trim_end_matches(" 200"))?;
        let id = answer["value"].as_f64().with_context(|| format!("no leader in {leader}"))?;
        if name(&pod) == format!("orders-kafka-{id}") {
            cluster.ask(&["delete", "pod", name(&pod), "-n", "strict"])?;
            platform.wait_for(cluster, "kafka", 3, 300)?;
            // A new topic needs a working quorum.
            let more = platform.changed(&json!({ "topics": { "later": {} } }));
            Applier::of(cluster, &more, &[])?.ends(0, &[])?;
            let figures = intact(&client, TOPIC, vec![producer])?.1;
            return Ok(format!("{:.0} s; {ports} ports refuse strangers; {figures}", begin.elapsed().as_secs_f64()));
        }
    }
    bail!("no controller leads")
}

/// The Issuer `company`, which stands for the CA of a user.
const COMPANY_CA: &str = "---
{ apiVersion: cert-manager.io/v1, kind: Issuer, metadata: { name: root }, spec: { selfSigned: {} } }
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: { name: company }
spec: { secretName: company, commonName: company, isCA: true, duration: 8760h, issuerRef: { name: root } }
---
{ apiVersion: cert-manager.io/v1, kind: Issuer, metadata: { name: company }, spec: { ca: { secretName: company } } }
";

/// Runs cert-manager, with the Issuer `company` in a namespace.
pub fn start_cert_manager(cluster: &Cluster, namespace: &str) -> Result<Process> {
    run(cluster.kubectl().args(["apply", "--server-side", "-f"]).arg(go::source_of("add-ons")?.join("deploy/crds")))?;
    cluster.ask(&["wait", "--for=condition=Established", "crd", "--all", "--timeout=60s"])?;
    let mut command = cluster.command(&go::build("add-ons")?.join("cert-manager").to_string_lossy())?;
    let process = Process::start("cert-manager", &cluster.folder().join("logs"), &mut command)?;
    cluster.apply(COMPANY_CA, &["-n", namespace])?;
    Ok(process)
}

/// The real cert-manager issues the certificates of a new platform, and renews them under writes when they are due.
fn cert_manager(stand: &mut Stand) -> Result<String> {
    const LIFETIME_SECONDS: f64 = 90.0 * 86400.0;
    stand.clear()?;
    let issued = json!({
        "kafka": { "roles": ["broker", "controller"] },
        "security": { "issuer": { "name": "company", "kind": "Issuer" } },
    });
    let base = Platform::of_profile("nodes", "issued", &["--kube-version", stand.kube_version()]);
    let platform = base.changed(&shop(&stand.cluster)).changed(&issued);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    let cluster = &stand.cluster;
    let _cert_manager = start_cert_manager(cluster, "issued")?;
    secrets(cluster, &platform, &[])?;
    Applier::of(cluster, &platform, &[])?.ends(0, &[])?;

    let client = Client::outside(cluster, &platform, Line::V8)?.with(&configuration(cluster, &platform)?)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    let first_end = served(cluster, &platform, LIFETIME_SECONDS - 3600.0..LIFETIME_SECONDS)?;
    // Each certificate, also that of the nodes' CA, is now due one minute after it was issued.
    let path = "/apis/cert-manager.io/v1/namespaces/issued/certificates";
    let certificates = cluster.api.list(&format!("{path}?labelSelector=cpgen.dev/platform"))?;
    for certificate in &certificates {
        let before = if certificate["spec"]["isCA"] == true { "87599h59m" } else { "2159h59m" };
        cluster.api.patch(&format!("{path}/{}", name(certificate)), &json!({ "spec": { "renewBefore": before } }))?;
    }
    served(cluster, &platform, first_end + 1.0 - SystemTime::UNIX_EPOCH.elapsed()?.as_secs_f64()..f64::MAX)?;
    nothing_restarted(stand, &platform, "app.kubernetes.io/name=kafka")?;
    // A node that restarts has to shake hands with the others again.
    cluster.ask(&["delete", "pod", "orders-kafka-0", "-n", "issued"])?;
    platform.wait_for(cluster, "kafka", 3, 300)?;
    Ok(format!("{} certificates; {}", certificates.len(), intact(&client, TOPIC, vec![producer])?.1))
}

/// Combined nodes with a dynamic quorum become strict under writes. The run is killed once.
fn from_plaintext(stand: &mut Stand) -> Result<String> {
    let kafka = json!({ "roles": ["broker", "controller"] });
    let old = installed(
        stand,
        "tighten",
        &json!({ "kafka": kafka, "kraft": { "quorum": "dynamic" }, "topics": { TOPIC: { "partitions": 6 } } }),
    )?;
    let (cluster, begin) = (&stand.cluster, Instant::now());
    let new = old.changed(&shop(cluster));
    secrets(cluster, &new, &[])?;
    let plain = Client::outside(cluster, &old, Line::V8)?.produce(TOPIC, None, Some(20), PATIENT)?;
    Applier::of(cluster, &new, &[])?.says(&["move-nodes: ", "1 of 3 updated"])?;
    let mut second = Applier::of(cluster, &new, &[])?;
    second.says(&["continuing with", "move-clients: ", "Waiting: listener EXTERNAL"])?;
    let client = Client::outside(cluster, &new, Line::V8)?.with(&configuration(cluster, &new)?)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    let before = plain.stop()?;
    second.ends(0, &["authorization: "])?;
    ensure!(
        before.failed == 0 && client.missing(TOPIC, &before.values)? == 0,
        "records of the plaintext time are lost"
    );
    let after = intact(&client, TOPIC, vec![producer])?.1;
    Ok(format!("{:.0} s; {} records in plaintext, then {after}", begin.elapsed().as_secs_f64(), before.values.len()))
}

/// Three separate controllers of a static quorum get mTLS, and then another CA.
fn static_quorum(stand: &mut Stand) -> Result<String> {
    let old = installed(
        stand,
        "voters",
        &json!({ "kraft": { "replicas": 3, "minReadySeconds": 3 }, "kafka": { "replicas": 2 } }),
    )?;
    let (cluster, begin) = (&stand.cluster, Instant::now());
    let client = Client::outside(cluster, &old, Line::V8)?;
    client.tool("kafka-topics", &["--create", "--topic", TOPIC, "--partitions", "4", "--replication-factor", "2"])?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;
    for (secret, stage) in
        [("orders-node-tls", "remove-controller-listener: "), ("orders-node-tls-2", "new-certificates: ")]
    {
        let tls =
            json!({ "secret": secret, "clientAuth": "required", "nodeSubject": "CN=orders-node", "reload": true });
        let listeners = json!({ "controller": null, "quorum": { "port": 9090, "tls": tls } });
        let new = old.changed(&json!({ "kraft": { "listener": "quorum", "listeners": listeners } }));
        secrets(cluster, &new, &[])?;
        Applier::of(cluster, &new, &[])?.ends(0, &[stage])?;
    }
    client.make_topic("later", 1, 2)?;
    Ok(format!("{:.0} s; {}", begin.elapsed().as_secs_f64(), intact(&client, TOPIC, vec![producer])?.1))
}
