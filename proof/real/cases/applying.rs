//! `cpgen apply` with a real API server and real controllers. Pods are simulated, and Jobs complete at once.

use std::fs;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::scheduling::of;
use super::upgrading::RELEASE;
use super::{Case, Shape, When};
use crate::real::applier::Applier;
use crate::real::cluster::Cluster;
use crate::real::platform::Platform;
use crate::real::stand::Stand;
use crate::support::binary::project;
use crate::support::excerpt::Excerpt;
use crate::support::recorded;

const fn case(name: &'static str, when: When, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Simulated, when, run }
}

/// These cases run on simulated nodes.
pub const CASES: &[Case] = &[
    case("applying::values", When::Long, values),
    case("applying::folder", When::Long, folder),
    case("applying::model", When::Gate, super::applying_model::histories),
    case("applying::waiting", When::LongNewest, waiting),
    case("applying::release", When::Long, release),
    case("applying::comparison", When::Long, comparison),
    case("applying::scale_guard", When::Long, scale_guard),
];

pub(super) fn platform(stand: &mut Stand, namespace: &str, values: &Value) -> Result<Platform> {
    stand.clear()?;
    let platform = of("nodes", namespace, stand, &[]).changed(values);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    Ok(platform)
}

fn sh(cluster: &Cluster, platform: &Platform, commands: &str) -> Result<String> {
    cluster.shell_in(&platform.namespace, commands)
}

/// Install, prune, risks, a stuck pod, larger PVCs and another disk.
fn values(stand: &mut Stand) -> Result<String> {
    let bare = platform(stand, "applied", &json!({}))?;
    let cluster = &stand.cluster;
    let apply = |platform: &Platform, more: &[&str]| Applier::of(cluster, platform, more);
    let sh = |commands: &str| sh(cluster, &bare, commands);
    let secret = json!({ "a.password": { "secret": "confluent-license", "key": "other" } });
    let needy = bare.changed(&json!({ "connect": { "enabled": true, "configFromSecrets": secret }, "kraft": { "storage": { "metadata": { "class": "slow" } } } }));
    apply(&needy, &[])?.ends(
        1,
        &["Secret confluent-license has no key other", "no StorageClass slow", "--accept missing-requirement"],
    )?;
    let full = bare.changed(&json!({ "connect": { "enabled": true }, "topics": { "a": {} } }));
    apply(&full, &["--dry-run"])?.ends(0, &["context", "added StatefulSet", "nothing has been changed"])?;
    ensure!(sh("k get sts,lease,cm -o name")? == "configmap/kube-root-ca.crt\n", "a dry run has changed something");

    // Installed with kubectl, beside objects that only look like cpgen's.
    full.apply(cluster)?;
    sh("k expose deployment orders-connect --name orders-connect-debug --port 80
        k create configmap notes && k label configmap notes cpgen.dev/platform=orders
        k label secret confluent-license cpgen.dev/platform=orders app.kubernetes.io/managed-by=cpgen")?;
    apply(&bare, &[])?
        .ends(0, &["prune:", "deployment.apps/orders-connect", "left alone", "3 of 3 updated, 3 available"])?;
    let left = sh(
        "k get cm,svc,sa,secret,deploy,netpol,job,cronjob,lease -o name | grep -v -e -revision- -e -kafka -e -kraft -e default -e root-ca | xargs",
    )?;
    let kept = "configmap/notes configmap/orders-apply configmap/orders-provisioning-index configmap/orders-rendered-values configmap/orders-shared-scripts service/orders-connect-debug secret/confluent-license\n";
    ensure!(left == kept, "{left}");

    let shorter = bare.with(&["--set-string", "kafka.config.log.retention.hours=1"]);
    apply(&shorter, &[])?
        .ends(1, &["risk[shorter-retention]", "restart orders-kafka: 3 pods", "--accept shorter-retention"])?;
    let stuck = shorter.changed(&json!({ "kafka": { "resources": { "requests": { "cpu": "500" } } } }));
    apply(&stuck, &["--accept", "shorter-retention", "--timeout", "15s"])?
        .ends(1, &["orders-kafka-2: 0/10 nodes", "no progress"])?;
    apply(&bare, &[])?.ends(0, &[])?;

    let larger = bare.changed(&json!({ "kafka": { "storage": { "disk0": { "size": "20Gi" } } } }));
    let pods = sh("k get pods -o jsonpath='{.items[*].metadata.uid}'")?;
    apply(&larger, &[])?.ends(3, &["must support resize"])?;
    sh(r#"kubectl patch storageclass fast -p '{"allowVolumeExpansion": true}'"#)?;
    apply(&larger, &[])?.ends(0, &["its pods go on"])?;
    ensure!(sh("k get pods -o jsonpath='{.items[*].metadata.uid}'")? == pods, "larger PVCs have restarted a pod");
    let sizes =
        sh("k get pvc -l app.kubernetes.io/name=kafka -o jsonpath='{.items[*].spec.resources.requests.storage}'")?;
    ensure!(sizes == "20Gi 20Gi 20Gi", "{sizes}");
    apply(&larger.changed(&json!({ "kafka": { "storage": { "disk1": {} } } })), &[])?
        .ends(0, &["nodes: 3 of 3 updated"])?;
    ensure!(sh("k get pvc -o name | grep -c disk1")? == "3\n", "not all brokers have the new disk");
    Ok("installed, pruned, refused a risk, explained a stuck pod, grew PVCs without a restart, added a disk".to_owned())
}

/// A plan in a folder: order, expected state, two runs, a kill, a point of no return, and a rollback.
fn folder(stand: &mut Stand) -> Result<String> {
    let old = platform(stand, "planned", &json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } }))?;
    let cluster = &stand.cluster;
    let apply = |arguments: &[&str]| Applier::start(cluster, arguments);
    let sh = |commands: &str| sh(cluster, &old, commands);
    let new = old.changed(&json!({ "platform": { "version": "8.3.0" }, "kraft": { "metadataVersion": "newest" } }));
    for (name, platform) in [("old.yaml", &old), ("new.yaml", &new)] {
        fs::write(cluster.folder().join(name), platform.show(&["values"])?)?;
    }
    sh("cpgen plan change old.yaml new.yaml --output-dir upgrade")?;
    apply(&["upgrade"])?.ends(1, &["risk[unexpected-state]"])?;
    apply(&["upgrade/02-new-brokers"])?.ends(1, &["out of order: the next stage is 01-new-controllers"])?;
    old.apply(cluster)?;
    old.wait(cluster, 120)?;

    // The first broker to restart finds no node, so that the run stays in its stage.
    apply(&["upgrade/01-new-controllers"])?.ends(0, &[])?;
    sh("kubectl cordon -l kubernetes.io/os=linux")?;
    let mut first = apply(&["upgrade"])?;
    first.says(&["02-new-brokers: ", "of 3 updated"])?;
    apply(&["upgrade"])?.ends(1, &["is applying this platform"])?;
    drop(first);
    sh("kubectl uncordon -l kubernetes.io/os=linux")?;
    apply(&["upgrade"])?
        .ends(1, &["the lock expires", "continuing with", "point of no return", "--accept metadata"])?;
    let images = || {
        sh(
            "k get pods -l app.kubernetes.io/name!=operations -o jsonpath='{.items[*].spec.containers[0].image}' | tr ' ' '\\n' | sort -u",
        )
    };
    ensure!(images()? == "confluentinc/cp-kafka:8.3.0\n", "{}", images()?);
    // On simulated nodes, a policy denies `exec`.
    apply(&["upgrade", "--rollback"])?.ends(0, &["not checked: the metadata version", "to 00-current"])?;
    ensure!(images()? == "confluentinc/cp-kafka:7.9.2\n", "{}", images()?);
    apply(&["upgrade", "--accept", "metadata"])?.ends(0, &["01-new-controllers: ", "metadata-version", "complete"])?;
    apply(&["upgrade", "--rollback"])?.ends(1, &["is not rolled back"])?;
    // The folder has recorded its values, so that the next change is planned from them.
    Applier::of(cluster, &new.with(&["--set", "kafka.replicas=4"]), &[])?
        .ends(0, &["01-add-brokers: ", "02-finish: "])?;
    Ok("refused a wrong order, state and second run; resumed after a kill; rolled back; went past the point of no return".to_owned())
}

/// A run that waits for a stuck pod takes little CPU time, and Ctrl-C frees the lock.
fn waiting(stand: &mut Stand) -> Result<String> {
    let bare = platform(stand, "waiting", &json!({}))?;
    let cluster = &stand.cluster;
    Applier::of(cluster, &bare, &[])?.ends(0, &[])?;
    let stuck = bare.changed(&json!({ "kafka": { "resources": { "requests": { "cpu": "500" } } } }));
    let mut run = Applier::of(cluster, &stuck, &["-v"])?;
    run.says(&["&watch=true", "0/10 nodes"])?;
    let (before, begin) = (run.cpu_seconds()?, Instant::now());
    std::thread::sleep(Duration::from_secs(180));
    let percent = 100.0 * (run.cpu_seconds()? - before) / begin.elapsed().as_secs_f64();
    let holder = sh(cluster, &bare, "k get lease orders-apply -o jsonpath='{.spec.holderIdentity}'")?;
    ensure!(holder.contains("(since 20"), "{holder}");
    run.interrupt()?;
    run.ends(130, &["interrupted: the roll of statefulset.apps/orders-kafka is held"])?;
    ensure!(sh(cluster, &bare, "k get lease -o name")?.is_empty(), "the Lease is left");
    Ok(format!("waited with {percent:.1} % of a core, without its proxy; Ctrl-C freed the lock"))
}

/// A platform that the last release has rendered, and kubectl has applied, has no record.
fn release(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let values = project(&format!("tests/releases/{RELEASE}/values/kraft.yaml"));
    let platform = Platform::of_values(&values, "orders", "released");
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    let cluster = &stand.cluster;
    let sh = |commands: &str| sh(cluster, &platform, commands);
    sh("k delete secret kafka-users shop --ignore-not-found
        k create secret generic kafka-users --from-literal=brokers=a --from-literal=clients=a
        k create secret generic shop --from-literal=password=s")?;
    cluster.apply(&recorded::manifests(RELEASE, "kraft"), &[])?;
    sh("k rollout status sts/orders-kafka --timeout=3m && k rollout status sts/orders-kraft --timeout=3m")?;
    let identities = || sh("k get sts,pvc,svc -o jsonpath='{.items[*].metadata.uid}'");
    let before = identities()?;
    Applier::of(cluster, &platform.with(&["--set", "platform.version=8.3.2"]), &[])?.ends(1, &["risk[unstaged]"])?;
    Applier::of(cluster, &platform, &[])?.ends(0, &["restart orders-kafka: 3 pods"])?;
    ensure!(identities()? == before, "a StatefulSet, PVC or Service has been replaced");
    Applier::of(cluster, &platform.with(&["--set", "kafka.replicas=4"]), &[])?.ends(0, &["01-add-brokers: "])?;
    Ok("refused an upgrade without a record; kept StatefulSets, PVCs and Services; then planned in stages".to_owned())
}

/// The documented comparison with the cluster finds nothing after either kind of apply, and the documented command prunes.
fn comparison(stand: &mut Stand) -> Result<String> {
    let connect = json!({ "enabled": true, "replicas": 2, "autoscaling": { "maxReplicas": 6, "cpuPercent": 75 } });
    for is_server_side in [true, false] {
        let full = platform(stand, "streaming", &json!({ "connect": connect, "topics": { "a": {} } }))?;
        let (cluster, full) = (&stand.cluster, if is_server_side { full.server_side() } else { full });
        fs::write(cluster.folder().join("next.yaml"), full.show(&["values"])?)?;
        full.apply(cluster)?;
        sh(cluster, &full, "k scale deployment/orders-connect --replicas=5")?;
        let compare = Excerpt::LIVE_DIFF.text()?;
        for compare in [compare.replace(" --show-managed-fields", ""), compare] {
            let said = sh(cluster, &full, &compare)?;
            ensure!(said.starts_with("0 added, 0 changed, 0 removed"), "{compare}: {said}");
        }
        if !is_server_side {
            fs::write(
                cluster.folder().join("orders.yaml"),
                full.with(&["--set", "connect.enabled=false,topics=null"]).show(&["values"])?,
            )?;
            sh(cluster, &full, &Excerpt::PRUNE.text()?)?;
            let left = sh(
                cluster,
                &full,
                "k get all,cm,sa,pdb,netpol -o name | grep -v -e ^pod/ -e ^replicaset -e -kafka -e -kraft -e default -e root-ca | xargs",
            )?;
            ensure!(
                left == "configmap/orders-provisioning-index configmap/orders-rendered-values configmap/orders-shared-scripts\n",
                "{left}"
            );
        }
    }
    Ok("no false difference after client-side and server-side apply; `kubectl apply --prune` leaves nothing".to_owned())
}

/// The API server refuses every way to fewer brokers, until a Job says that they are drained.
fn scale_guard(stand: &mut Stand) -> Result<String> {
    let pool = json!({ "b": { "replicas": 1, "nodeIds": { "first": 100 } } });
    let platform = platform(
        stand,
        "guarded",
        &json!({ "kafka": { "replicas": 4, "pools": pool, "scaleGuard": { "enabled": true } } }),
    )?;
    let cluster = &stand.cluster;
    platform.apply(cluster)?;
    for (name, replicas) in [("3.yaml", "kafka.replicas=3"), ("0.yaml", "kafka.replicas=0")] {
        fs::write(
            cluster.folder().join(name),
            platform.with(&["--set", replicas, "-s", "StatefulSet/orders-kafka"]).render()?,
        )?;
    }
    let said = sh(
        cluster,
        &platform,
        r#"refused() { ! k "$@" >said 2>&1 && grep -q 'may hold data\|other ordinals' said; }
        must() { "$@" || { echo "failed: $*" && cat said && exit 1; }; }
        soon() { for _ in $(seq 60); do "$@" && return; sleep 1; done; return 1; }
        must soon refused scale sts/orders-kafka --replicas=3 --dry-run=server
        must refused apply -f 3.yaml
        must refused apply -f 0.yaml
        must refused delete sts/orders-kafka-b
        must refused patch sts/orders-kafka -p '{"spec": {"ordinals": {"start": 1}}}'
        k delete sts/orders-kafka-b --cascade=orphan --dry-run=server
        k scale sts/orders-kraft --replicas=1 --dry-run=server
        k scale sts/orders-kafka --replicas=0
        must refused scale sts/orders-kafka --replicas=3
        k scale sts/orders-kafka --replicas=4
        k patch cm orders-operations-guard -p '{"data": {"drained": "orders-kafka:3,orders-kafka-b:0"}}'
        must soon k apply -f 3.yaml
        must refused scale sts/orders-kafka --replicas=2
        k delete sts/orders-kafka-b
        k delete validatingadmissionpolicy,validatingadmissionpolicybinding -l cpgen.dev/platform=orders"#,
    )?;
    Ok(format!(
        "refused apply, scale, delete, other ordinals and the way over 0; {} allowed changes",
        said.lines().count()
    ))
}
