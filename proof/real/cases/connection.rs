//! The way to the API server, through `kubectl proxy` and without it. Each case has a wrapper, a plugin, and either nginx, or an
//! HTTP proxy and a URL with a path.

use std::io::{Read, Write};
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{Case, Shape, When};
use crate::real::applier::Applier;
use crate::real::cluster::Cluster;
use crate::real::cluster::api::name;
use crate::real::cluster::process::{pipe, wait};
use crate::real::laptop::Laptop;
use crate::real::laptop::Transport::{self, Calls, Proxy};
use crate::real::platform::Platform;
use crate::real::stand::Stand;

const fn case(name: &'static str, when: When, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Simulated, when, run }
}

/// These cases run on simulated nodes.
pub const CASES: &[Case] = &[
    case("connection::ordinary_by_proxy", When::Gate, |stand| ordinary(stand, Proxy)),
    case("connection::ordinary_by_calls", When::Gate, |stand| ordinary(stand, Calls)),
    case("connection::faults_by_proxy", When::Long, |stand| faults(stand, Proxy)),
    case("connection::faults_by_calls", When::Long, |stand| faults(stand, Calls)),
    case("connection::prompts_by_proxy", When::Long, |stand| prompts(stand, Proxy)),
    case("connection::prompts_by_calls", When::Long, |stand| prompts(stand, Calls)),
    case("connection::short_urls", When::LongNewest, short_urls),
];

/// Returns a platform in a namespace of its own.
fn platform(stand: &mut Stand, case: &str, transport: Transport, values: &Value) -> Result<Platform> {
    let namespace = format!("{case}-{}", if transport == Proxy { "proxy" } else { "calls" });
    Ok(super::applying::platform(stand, &namespace, &json!({ "kraft": { "replicas": 1 } }))?.changed(values))
}

/// Lets admission warn of, or deny, each write of a resource in the platform's namespace.
fn add_policy(cluster: &Cluster, platform: &Platform, resource: &str, action: &str) -> Result<()> {
    let name = format!("{}-{}", platform.namespace, action.to_lowercase());
    let rule = json!({ "apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": [resource] });
    let validation =
        json!({ "expression": format!("request.namespace != '{}'", platform.namespace), "message": "ask the owner" });
    let object = |kind: &str, spec: Value| json!({ "apiVersion": "admissionregistration.k8s.io/v1", "kind": kind, "metadata": { "name": name }, "spec": spec });
    let policy = json!({ "matchConstraints": { "resourceRules": [rule] }, "validations": [validation] });
    let binding = json!({ "policyName": name, "validationActions": [action] });
    let objects = [object("ValidatingAdmissionPolicy", policy), object("ValidatingAdmissionPolicyBinding", binding)];
    cluster.apply(&json!({ "apiVersion": "v1", "kind": "List", "items": objects }).to_string(), &[]).map(drop)
}

/// A warning, a run without a change, an eviction, a token that expires, Ctrl-C, a Job cleaner, a denial, and no first answer.
fn ordinary(stand: &mut Stand, transport: Transport) -> Result<String> {
    // The API server stores the 0 and the quantities in another form.
    let resources = json!({ "requests": { "cpu": 0.5 }, "limits": { "memory": "2048Mi" } });
    let kafka = json!({ "replicas": 1, "resources": resources });
    let values = json!({ "kafka": kafka, "restProxy": { "enabled": true, "replicas": 1 } });
    let bare = platform(stand, "ordinary", transport, &values)?.with(&["--set", "kafka.minReadySeconds=0"]);
    let (cluster, namespace) = (&stand.cluster, bare.namespace.as_str());
    add_policy(cluster, &bare, "leases", "Warn")?;
    let laptop = Laptop::behind_gateway(cluster, namespace, transport)?;
    laptop.apply(&bare)?.ends(0, &["context company", "complete"])?;
    let logins = laptop.take_logins()?;
    ensure!((logins <= 6) == (transport == Proxy), "the installation has taken {logins} logins");

    let known = laptop.requests()?.len();
    let said = laptop.apply(&bare)?.ends(0, &["complete"])?;
    ensure!(said.matches("ask the owner").count() == 1, "{said}");
    let is_write = |line: &&str| ["POST", "PATCH", "STORE", "DELETE"].iter().any(|verb| line.contains(verb));
    let requests = laptop.requests()?.split_off(known);
    ensure!(
        requests.lines().filter(is_write).all(|line| line.ends_with(" leases") || line.ends_with("/exec")),
        "{requests}"
    );

    let restart = ["restart", "rest-proxy", "-n", namespace, "--yes", "--accept", "unhealthy", "--timeout", "3m"];
    laptop.cpgen(&restart)?.ends(0, &["1 of 1 restarted"])?;
    let requests = laptop.requests()?;
    ensure!(requests.contains("served POST pods/eviction") && !requests.contains("DELETE pods"), "{requests}");
    add_policy(cluster, &bare, "pods/eviction", "Deny")?;

    // The Job is suspended, so that the run waits for it.
    let spec = json!({ "suspend": true, "ttlSecondsAfterFinished": 0 });
    let cleaned = bare.changed(
        &json!({ "topics": { "a": {} }, "patches": [{ "target": { "kind": "Job" }, "merge": { "spec": spec } }] }),
    );
    let mut run = laptop.apply(&cleaned)?;
    run.says(&["job/orders-provisioning", "running"])?;
    run.interrupt()?;
    run.ends(130, &["interrupted: Kubernetes goes on"])?;
    ensure!(cluster.ask(&["get", "leases", "-n", namespace, "-o", "name"])?.is_empty(), "the Lease is left");

    let mut run = laptop.apply(&cleaned)?;
    run.says(&["job/orders-provisioning", "running"])?;
    // The Job succeeds and goes while cpgen cannot read it.
    laptop.write("outage", "")?;
    let jobs = format!("/apis/batch/v1/namespaces/{namespace}/jobs");
    for job in cluster.api.list(&jobs)? {
        cluster.api.patch(&format!("{jobs}/{}", name(&job)), &json!({ "spec": { "suspend": false } }))?;
    }
    wait("the Job's deletion", Duration::from_secs(60), || {
        cluster.api.list(&jobs)?.is_empty().then_some(()).context("it exists")
    })?;
    laptop.write("token", "renewed")?;
    laptop.remove("outage")?;
    run.ends(0, &["job/orders-provisioning", ": complete"])?;

    laptop.cpgen(&restart)?.ends(0, &["not checked: whether a drain stops other pods", "1 of 1 restarted"])?;
    laptop.write("outage", "")?;
    let said = laptop.apply(&bare)?.ends(3, &[])?;
    ensure!(!said.contains("retrying"), "{said}");
    let requests = laptop.requests()?;
    ensure!(!requests.contains("misdirected") && requests.contains("served WATCH"), "{requests}");
    Ok(format!("{logins} logins for an installation"))
}

/// A plan with larger PVCs and a drain, while each kind of request fails before and after its effect. Then a minute without answers.
fn faults(stand: &mut Stand, transport: Transport) -> Result<String> {
    let four = platform(stand, "faults", transport, &json!({ "kafka": { "replicas": 4 } }))?;
    let cluster = &stand.cluster;
    let sized =
        |size: &str| four.changed(&json!({ "kafka": { "replicas": 3, "storage": { "disk0": { "size": size } } } }));
    let get = |objects: &str, field: &str| {
        let template = format!("jsonpath={{.items[*].{field}}}");
        cluster.ask(&["get", objects, "-n", &four.namespace, "-l", "app.kubernetes.io/name=kafka", "-o", &template])
    };
    Applier::of(cluster, &four, &[])?.ends(0, &[])?;
    let class = "/apis/storage.k8s.io/v1/storageclasses/fast";
    cluster.api.patch(class, &json!({ "allowVolumeExpansion": true }))?;
    let pods = get("pods", "metadata.uid")?;
    let laptop = Laptop::behind_gateway(cluster, &four.namespace, transport)?;
    laptop.write("faults", "")?;
    laptop.apply(&sized("20Gi"))?.ends(0, &["retrying for up to", "drain", "\ncomplete"])?;
    let requests = laptop.requests()?;
    for kind in [
        "POST leases",
        "STORE configmaps",
        "PATCH persistentvolumeclaims",
        "DELETE statefulsets",
        "POST statefulsets",
        "POST jobs",
    ] {
        ensure!(["before", "after"].iter().all(|when| requests.contains(&format!("failed-{when} {kind}\n"))), "{kind}");
    }
    ensure!(get("pvc", "spec.resources.requests.storage")?.starts_with("20Gi 20Gi 20Gi"), "the PVCs have not grown");

    let mut run = laptop.apply(&sized("30Gi"))?;
    run.says(&["recreating statefulset"])?;
    laptop.write("outage", "")?;
    std::thread::sleep(Duration::from_secs(60));
    laptop.remove("outage")?;
    run.ends(0, &["recreating statefulset", "retrying for up to", "\ncomplete"])?;
    let left = get("pods", "metadata.uid")?;
    ensure!(pods.starts_with(&left) && left.split(' ').count() == 3, "the brokers were {pods}, and are {left}");
    ensure!(cluster.ask(&["get", "leases", "-n", &four.namespace, "-o", "name"])?.is_empty(), "the Lease is left");
    cluster.api.patch(class, &json!({ "allowVolumeExpansion": false }))?;
    Ok(format!(
        "completed through {} failed requests, and through an outage of a minute",
        requests.matches("failed-").count()
    ))
}

/// On a terminal, the user answers each prompt of a plugin once it is visible.
fn prompts(stand: &mut Stand, transport: Transport) -> Result<String> {
    let bare = platform(stand, "prompts", transport, &json!({ "kafka": { "replicas": 1 } }))?;
    let laptop = Laptop::behind_gateway(&stand.cluster, &bare.namespace, transport)?;
    laptop.write("values.yaml", &bare.show(&["values"])?)?;
    laptop.write("asks", "")?;
    // The dry run gives manifests to kubectl, which then cannot leave its standard input to the plugin.
    let line = ["timeout", "300", "script", "--quiet", "--return", "--command", "cpgen apply --dry-run", "/dev/null"];
    let mut terminal = laptop.shell()?.args(line).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
    let (mut keyboard, mut screen) = terminal.stdin.take().zip(terminal.stdout.take()).context("no pipes")?;
    let (mut shown, mut answers, mut buffer) = (String::new(), 0, [0; 4096]);
    while let length @ 1.. = screen.read(&mut buffer)? {
        shown.push_str(&String::from_utf8_lossy(&buffer[..length]));
        while answers < shown.matches("Your code: ").count() {
            keyboard.write_all(b"admin\n")?;
            answers += 1;
        }
    }
    ensure!(terminal.wait()?.success() && shown.contains("nothing has been changed") && answers >= 2, "{shown}");
    Ok(format!("answered {answers} prompts"))
}

/// The life of 100 brokers behind nginx. These nodes refuse each `exec`, but nginx has seen its URL by then.
fn short_urls(stand: &mut Stand) -> Result<String> {
    let resources = json!({ "requests": { "cpu": "10m" }, "limits": { "memory": "2Gi" } });
    let kafka = json!({ "replicas": 100, "placement": { "hosts": "preferred" }, "resources": resources });
    let large = platform(stand, "urls", Proxy, &json!({ "kafka": kafka }))?;
    stand.spend();
    let (namespace, mut figures) = (large.namespace.as_str(), Vec::new());
    for (transport, title) in [(Proxy, "proxy"), (Calls, "calls")] {
        let (laptop, nginx) = Laptop::behind_nginx(&stand.cluster, title, transport)?;
        laptop.apply(&large.changed(&json!({ "topics": { title: {} } })))?.ends(0, &["complete"])?;
        let status = pipe(laptop.shell()?.args(["cpgen", "status", "-n", namespace]), "")?;
        ensure!(status.text.contains("100"), "{status:?}");
        let restart = ["restart", "orders-kafka-99", "-n", namespace, "--yes", "--accept", "unhealthy"];
        laptop.cpgen(&restart)?.ends(0, &["1 of 1 restarted"])?;
        figures.push(format!("by {title}: {}", nginx.check_urls()?));
    }
    Ok(figures.join(" | "))
}
