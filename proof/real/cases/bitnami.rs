//! A release that is laid out like Bitnami's chart is taken over under writes, in the steps of the page about it.

use std::fs;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use super::booting::BOOT;
use super::planning::{PATIENT, TOPIC, intact};
use super::securing::jaas;
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::process::wait;
use crate::real::platform::{Platform, make_namespace, project};
use crate::real::stand::Stand;

/// This case runs on real nodes.
pub const CASES: &[Case] =
    &[Case { name: "bitnami::in_place", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: in_place }];

const STEPS: &str = "
kubectl get statefulset,configmap,service,secret,pdb,networkpolicy -n shop -l app.kubernetes.io/instance=mill -o yaml > release.yaml
cpgen import bitnami release.yaml --in-place > values.yaml
kubectl apply -f secrets
cpgen plan takeover release.yaml -f values.yaml --set kafka.minReadySeconds=3";

/// Returns the release with ACLs and endless retention in `secretConfig`, a budget that has cpgen's name, and a script that sets what no
/// file shows.
fn with_surprises(release: &str) -> String {
    let objects = "
  - apiVersion: v1
    kind: Secret
    metadata: { name: mill-secret-configuration, namespace: shop, labels: *release }
    stringData:
      server-secret.properties: |
        log.retention.hours=-1
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:inter_broker_user;User:controller_user;User:miller;User:baker
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: mill-kafka-controller, namespace: shop, labels: *release }
    spec: { minAvailable: 2, selector: { matchLabels: *nodes } }
";
    let append =
        "cat /more/server-secret.properties - <<<offsets.retention.minutes=20160 >>/tmp/server.properties; for id in";
    let volume =
        "volumes:\n            - { name: kafka-secret-config, secret: { secretName: mill-secret-configuration } }";
    let mount = "volumeMounts:\n                - { name: kafka-secret-config, mountPath: /more }";
    release.replace("for id in", append).replace("volumes:", volume).replace("volumeMounts:", mount) + objects
}

fn login(mechanism: &str, module: &str, user: &str, password: &str) -> String {
    let line = jaas(&format!("org.apache.kafka.common.security.{module} required"), user, password);
    format!("security.protocol=SASL_PLAINTEXT\nsasl.mechanism={mechanism}\nsasl.jaas.config={line}\n")
}

fn in_place(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let folder = stand.cluster.folder().join("bitnami");
    fs::create_dir_all(&folder)?;
    let release = folder.join("chart.yaml").display().to_string();
    fs::write(&release, with_surprises(&fs::read_to_string(project("proof/real/release/bitnami.yaml"))?))?;
    let platform = Platform::of_values(&folder.join("values.yaml"), "mill", "shop");
    make_namespace(&stand.cluster, "shop", &[])?;
    stand.changed_to(platform.clone());
    let cluster = &stand.cluster;
    cluster.ask(&["create", "-f", &release])?;
    let rolled_out = ["rollout", "status", "statefulset/mill-kafka-controller", "-n", "shop", "--timeout=10m"];
    cluster.ask(&rolled_out)?;
    let client = Client::inside(cluster, &platform, Line::V8)?;
    let client = client.with(&format!(
        "{}retries=2147483647\n{PATIENT}",
        login("PLAIN", "plain.PlainLoginModule", "miller", "wheat")
    ))?;
    wait("brokers of the release", Duration::from_secs(BOOT), || client.make_topic(TOPIC, 6, 3))?;
    let claims = || cluster.ask(&["get", "pvc", "-n", "shop", "-o", "jsonpath={.items[*].metadata.uid}"]);
    let (before, begin) = (claims()?, Instant::now());
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;

    cluster.shell(&folder, STEPS)?;
    Applier::start(cluster, &["bitnami/plan"])?
        .ends(1, &["risk[changed-retention]: offsets.retention.minutes is `20160`", "--accept changed-retention`"])?;
    cluster.shell(&folder, &format!("{} --accept changed-retention", STEPS.lines().last().unwrap_or_default()))?;
    // The run is killed, and the chart's StatefulSet comes back, as after `helm upgrade`. The plan notices that.
    Applier::start(cluster, &["bitnami/plan"])?.says(&["its pods go on", "1 of 3 replaced"])?;
    cluster.ask(&["delete", "statefulset/mill-kafka-controller", "-n", "shop", "--cascade=orphan"])?;
    cluster.ask(&["apply", "-f", &release])?;
    wait("the old pod", Duration::from_secs(BOOT), || {
        let pod = cluster.api.get("/api/v1/namespaces/shop/pods/mill-kafka-controller-0")?;
        ensure!(pod["metadata"]["labels"]["cpgen.dev/platform"].is_null(), "it is still cpgen's");
        Ok(())
    })?;
    cluster.ask(&rolled_out)?;
    Applier::start(cluster, &["bitnami/plan"])?.ends(1, &["has changed since the plan has read it"])?;
    Applier::start(cluster, &["bitnami/plan", "--accept", "unexpected-state"])?
        .ends(0, &["3 of 3 replaced", "02-finish: ", "deleting poddisruptionbudget"])?;

    ensure!(claims()? == before, "the PVCs are others");
    let figures = intact(&client, TOPIC, vec![producer])?.1;
    let client = client.with(&login("SCRAM-SHA-512", "scram.ScramLoginModule", "baker", "rye"))?;
    ensure!(client.tool("kafka-topics", &["--list"])?.contains(TOPIC), "the SCRAM user sees no topic");
    let config = client.tool("kafka-configs", &["--describe", "--all", "--broker", "0"])?;
    ensure!(
        config.contains("log.retention.hours=-1") && config.contains("StandardAuthorizer"),
        "secretConfig is lost: {config}"
    );
    let meta = "cat /var/lib/kafka/data/data/meta.properties; id -u";
    let said = cluster.ask(&["exec", "-n", "shop", "mill-kafka-controller-2", "--", "bash", "-c", meta])?;
    ensure!(
        ["cluster.id=HJQQmg4CqTAy8ZXdqzpkLH", "node.id=2", "1001"].iter().all(|line| said.contains(line)),
        "{said}"
    );
    let values = ["-f", "bitnami/values.yaml", "--set", "kafka.minReadySeconds=3"];
    let log = Applier::start(cluster, &values)?.ends(0, &[])?;
    ensure!(!log.contains("restart mill") && !log.contains("change: "), "{log}");
    Ok(format!("{:.0} s; {figures}", begin.elapsed().as_secs_f64()))
}
