//! `cpgen apply` under the company profile.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::applying::platform;
use super::gitops::RUNNER_IMAGE;
use super::nodes::one_controller;
use super::planning::{PATIENT, TOPIC, intact};
use super::strict::{self, configuration, ip, secrets, shop};
use super::{Case, Shape, When};
use crate::real::build::{self, Line};
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::wait;
use crate::real::governed::{Governed, mirrored};
use crate::real::platform::{Platform, make_namespace};
use crate::real::stand::Stand;

const fn simulated(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Simulated, when: When::Long, run }
}

/// Only the last runs on real nodes.
pub const CASES: &[Case] = &[
    simulated("governed::refusals", refusals),
    simulated("governed::fields_on_client", |stand| fields(stand, "client-side", &[])),
    simulated("governed::fields_on_server", |stand| fields(stand, "server-side", &["--server-side"])),
    strict::case("governed::life", life),
];

const BROKER_UIDS: &str = "k get pods -l app.kubernetes.io/name=kafka -o jsonpath='{.items[*].metadata.uid}'";

fn quick() -> Value {
    json!({ "kraft": { "replicas": 1, "minReadySeconds": 0 }, "kafka": { "minReadySeconds": 0 }, "topics": { "a": {} } })
}

fn lacks(said: &str, words: &[&str]) -> Result<()> {
    ensure!(words.iter().all(|word| !said.contains(word)), "it has one of {words:?}:\n{said}");
    Ok(())
}

/// Returns commands that let a policy deny the pods for which `expression` is false.
fn policy(expression: &str) -> String {
    let rule = json!({ "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["CREATE"] });
    let object = |kind: &str, spec: Value| json!({ "apiVersion": "admissionregistration.k8s.io/v1", "kind": kind, "metadata": { "name": "pods" }, "spec": spec });
    let policy = object(
        "ValidatingAdmissionPolicy",
        json!({ "matchConstraints": { "resourceRules": [rule] }, "validations": [{ "expression": expression }] }),
    );
    let binding =
        object("ValidatingAdmissionPolicyBinding", json!({ "policyName": "pods", "validationActions": ["Deny"] }));
    // The API server compiles changed policies once a second.
    format!("kubectl apply -f - <<'END'\n{policy}\n{binding}\nEND\nsleep 4")
}

/// A LimitRange, Pod Security, a quota and policies, with and without the right to try a pod.
fn refusals(stand: &mut Stand) -> Result<String> {
    let old = platform(stand, "refusals", &quick())?;
    let company = Governed::start(&stand.cluster, &old.namespace)?;
    company.apply(&old, &[])?.ends(0, &[])?;
    let brokers = company.sh(BROKER_UIDS)?;
    let memory = |limit: &str| old.changed(&json!({ "kafka": { "resources": { "limits": { "memory": limit } } } }));
    let is_refused =
        |platform: &Platform, words: &str| company.apply(platform, &[])?.ends(1, &[words, "--accept refused-pod"]);
    let escalating =
        old.changed(&json!({ "kafka": { "containerSecurityContext": { "allowPrivilegeEscalation": true } } }));
    is_refused(&memory("3Gi"), "maximum memory usage per Container is 2Gi")?;
    is_refused(&escalating, "violates PodSecurity")?;

    let by_calls = format!(
        "CPGEN_KUBECTL_PROXY=off cpgen apply --dry-run --kubeconfig developer '{}' 2>&1 || true",
        memory("3Gi").arguments().join("' '")
    );
    let said = company.sh(&by_calls)?;
    ensure!(said.contains("maximum memory usage per Container"), "{said}");
    lacks(&said, &["mirror.test"])?;

    company.sh(&policy("object.spec.containers.all(c, c.resources.limits.memory != '1Gi')"))?;
    is_refused(&memory("1Gi"), "denied request")?;
    for expression in ["request.userInfo.username.startsWith('system:')", "!request.dryRun"] {
        company.sh(&policy(expression))?;
        company.apply(&memory("1Gi"), &["--dry-run"])?.ends(0, &["not checked: whether new pods are admitted"])?;
    }
    is_refused(&memory("3Gi"), "maximum memory usage")?;
    company.sh("kubectl delete validatingadmissionpolicy,validatingadmissionpolicybinding pods")?;

    // Three brokers of 1Gi, a controller of 2Gi, the watcher and five sidecars.
    let fitting = 3 * 1024 + 2048 + 512 + 5 * 64;
    let set_quota = |mebibytes: u32| {
        company.sh(&format!(
            r#"k patch quota company -p '{{"spec": {{"hard": {{"limits.memory": "{mebibytes}Mi"}}}}}}'
            k wait quota/company '--for=jsonpath={{.status.hard.limits\.memory}}={mebibytes}Mi'"#
        ))
    };
    set_quota(fitting - 1)?;
    is_refused(&memory("1Gi"), "resourcequota/company")?;
    company.sh(r#"k get role company -o json | sed 's/"pods",/"none",/' | k replace -f -
        k create role pods --verb=get,list --resource=pods && k create rolebinding pods --role pods --user developer"#)?;
    is_refused(&memory("1Gi"), "you may not create pods")?;
    is_refused(&memory("3Gi"), "LimitRange company refuses container kafka")?;
    is_refused(&escalating, "violates PodSecurity")?;
    ensure!(company.sh(BROKER_UIDS)? == brokers, "a broker has stopped");
    set_quota(fitting)?;
    company.apply(&memory("1Gi"), &[])?.ends(0, &["restart orders-kafka"])?;
    Ok("no broker stopped for a refused pod; a quota that fits to the MiB let the roll pass".to_owned())
}

/// Hand edits, an autoscaler, a StatefulSet that is created again, and lost `managedFields`.
fn fields(stand: &mut Stand, namespace: &str, mode: &[&str]) -> Result<String> {
    let connect = json!({ "enabled": true, "replicas": 2, "minReadySeconds": 0 });
    let plain = platform(stand, namespace, &quick())?.changed(&json!({ "connect": connect }));
    let with_env = |platform: &Platform, names: Value| platform.changed(&json!({ "kafka": { "env": names } }));
    let old = with_env(&plain, json!({ "FOO": "1", "BAR": "1" }));
    let company = Governed::start(&stand.cluster, namespace)?;
    company.apply(&old, mode)?.ends(0, &[])?;
    lacks(&company.apply(&old, &[])?.ends(0, &[])?, &["change:", "restart", "undo"])?;

    let state = "k get cm -l app.kubernetes.io/name=provisioning -o jsonpath='{.items[*].data}' | sha256sum";
    let before = company.sh(state)?;
    company.sh("k set resources deploy/orders-connect --requests=cpu=300m")?;
    let edited = old.changed(
        &json!({ "connect": { "env": { "A": "1" } }, "topics": { "a": { "config": { "segment.ms": 7_200_000 } } } }),
    );
    lacks(
        &company.apply(&edited, &[])?.ends(0, &["undo an edit by kubectl-set", "requests[cpu]"])?,
        &["restart orders-kafka"],
    )?;
    company.run("rollback", &[])?.ends(0, &["rolling back to revision 1"])?;
    ensure!(company.sh(state)? == before, "the rollback has kept the new topic");

    // In both ways to an autoscaler, cpgen still owns the replicas, or the autoscaler has them.
    let workers = "k get deploy/orders-connect -o jsonpath={.spec.replicas}";
    company.apply(&old.changed(&json!({ "connect": { "autoscaling": {} } })), &[])?.ends(0, &[])?;
    ensure!(company.sh(workers)? == "2", "turning autoscaling on has stopped a worker");
    company.apply(&old, &[])?.ends(0, &[])?;
    company.sh("k autoscale deploy/orders-connect --name outside --min 3 --max 4
        k wait deploy/orders-connect --for=jsonpath={.spec.replicas}=3 --timeout=90s")?;
    lacks(&company.apply(&old, &[])?.ends(0, &["an autoscaler keeps"])?, &["stop:"])?;
    ensure!(company.sh(workers)? == "3", "the autoscaler has lost a worker");

    company.sh(r#"k rollout restart sts/orders-kafka && k rollout status sts/orders-kafka
        kubectl patch storageclass fast -p '{"allowVolumeExpansion": true}'"#)?;
    let (brokers, disk) =
        (company.sh(BROKER_UIDS)?, json!({ "kafka": { "storage": { "disk0": { "size": "20Gi" } } } }));
    lacks(&company.apply(&old.changed(&disk), &[])?.ends(0, &["its pods go on"])?, &["restart "])?;
    company.sh(r#"kubectl patch storageclass fast -p '{"allowVolumeExpansion": false}'"#)?;
    lacks(&company.apply(&old.changed(&disk), &[])?.ends(0, &[])?, &["change:"])?;
    ensure!(company.sh(BROKER_UIDS)? == brokers, "larger PVCs have restarted a broker");

    let drops = |platform: &Platform, variable: &str| {
        company.apply(platform, &[])?.ends(0, &[])?;
        let template = company.sh("k get sts/orders-kafka -o jsonpath={.spec.template}")?;
        ensure!(template.contains("restartedAt") && !template.contains(variable), "{variable}: {template}");
        Ok(())
    };
    let larger = plain.changed(&disk);
    drops(&with_env(&larger, json!({ "FOO": "1" })), "BAR")?;
    company.sh(r#"k patch sts/orders-kafka --type=merge -p '{"metadata": {"managedFields": [{}]}}'"#)?;
    drops(&larger, "FOO")?;

    company.sh("k scale sts/orders-kafka --replicas=0")?;
    company.apply(&larger, &[])?.ends(0, &["undo an edit", "spec.replicas", "3 of 3 updated, 3 available"])?;
    Ok("kept what others added and an autoscaler's replicas; named edits; removed dropped settings".to_owned())
}

/// Fails unless a pod of another namespace reaches the brokers' port for clients, and no inner port.
fn stranger_is_shut_out(cluster: &Cluster, platform: &Platform) -> Result<()> {
    make_namespace(cluster, "stranger", &[])?;
    Client::inside(cluster, &Platform::of_profile("nodes", "stranger", &[]), Line::V8)?;
    for (component, port, is_open) in [
        ("kafka", "internal", true),
        ("kafka", "replication", false),
        ("kafka", "jolokia", false),
        ("kraft", "quorum", false),
    ] {
        let pod = platform.pods(cluster, component)?.pop().context("no pod")?;
        let mut ports = items(&pod["spec"], "containers").flat_map(|container| items(container, "ports"));
        let number = &ports.find(|declared| declared["name"] == port).context(port)?["containerPort"];
        let dial = format!("timeout 5 bash -c 'exec 3<>/dev/tcp/{}/{number}' && echo open || echo closed", ip(&pod));
        let said = cluster.ask(&["exec", "-n", "stranger", "client", "--", "bash", "-c", &dial])?;
        ensure!((said == "open\n") == is_open, "{port} of {component} is {said}");
    }
    Ok(())
}

/// Starts the runner's Job as a GitOps tool would, and returns its log. The sidecar keeps the Job itself from ending.
fn run_runner(company: &Governed, cluster: &Cluster, platform: &Platform) -> Result<String> {
    let selector = "-l app.kubernetes.io/name=runner";
    cluster.apply(&platform.render()?, &["--server-side", "-l", "app.kubernetes.io/name=runner"])?;
    let code = wait("the runner", Duration::from_secs(1200), || {
        std::thread::sleep(Duration::from_secs(5));
        let code = company.sh(&format!(
            "k get pods {selector} -o jsonpath='{{.items[*].status.containerStatuses[*].state.terminated.exitCode}}'"
        ))?;
        ensure!(!code.is_empty(), "it still runs");
        Ok(code)
    })?;
    let log = company.sh(&format!("k logs {selector} -c runner --tail=-1"))?;
    ensure!(code == "0", "{log}");
    Ok(log)
}

/// A strict platform from its installation to its removal, under writes, with enforced NetworkPolicies.
fn life(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    stand.spend();
    let cluster = &stand.cluster;
    let runner_node = cluster.nodes.last().context("this case needs its own nodes")?;
    runner_node.import(&build::runner_image(RUNNER_IMAGE, &cluster.folder().join("runner-image"))?)?;
    runner_node.tag(RUNNER_IMAGE, &mirrored(RUNNER_IMAGE))?;
    for node in &cluster.nodes {
        for image in ["confluentinc/cp-kafka:7.9.2", "confluentinc/cp-kafka:8.3.0"] {
            node.tag(&format!("docker.io/{image}"), &mirrored(image))?;
        }
    }
    let _enforcers = cluster.enforce_network_policies()?;
    let base = Platform::of_profile("nodes", "governed", &["--kube-version", stand.kube_version()]);
    let old = base.changed(&shop(cluster)).changed(&json!({ "kraft": one_controller() })).changed(&json!({
        "platform": { "version": "7.9.2", "metadata": "kraft" },
        "kraft": { "minReadySeconds": 3 },
        "kafka": { "config": { "offsets.topic.num.partitions": 1 } },
        "provisioning": { "placement": { "nodeSelector": { "kubernetes.io/hostname": runner_node.name } } },
    }));
    old.make_namespace(cluster)?;
    let company = Governed::start(cluster, &old.namespace)?;
    secrets(cluster, &old, &[])?;
    company.apply(&old, &[])?.ends(0, &[])?;
    lacks(&company.apply(&old, &[])?.ends(0, &[])?, &["change:", "restart "])?;
    stranger_is_shut_out(cluster, &old)?;
    let client = Client::outside(cluster, &old, Line::V8)?.with(&configuration(cluster, &old)?)?;
    let producer = client.produce(TOPIC, None, Some(20), PATIENT)?;

    let upgrade = json!({ "platform": { "version": "8.3.0" } });
    company.apply(&old.changed(&upgrade), &[])?.ends(0, &["01-new-controllers: ", "02-new-brokers: "])?;
    let status = company.sh("cpgen status -n governed --kubeconfig developer || true")?;
    ensure!(status.contains("8.3.0") && !status.contains("no tag"), "{status}");
    company.run("rollback", &[])?.ends(0, &["rolling back to revision 1"])?;

    company.sh(r#"kubectl patch storageclass fast -p '{"allowVolumeExpansion": true}'"#)?;
    let brokers = company.sh(BROKER_UIDS)?;
    let larger = old.changed(&json!({ "kafka": { "storage": { "disk0": { "size": "20Gi" } } } }));
    company.apply(&larger, &[])?.ends(0, &["its pods go on"])?;
    ensure!(company.sh(BROKER_UIDS)? == brokers, "larger PVCs have restarted a broker");
    company.apply(&larger.with(&["--set", "kafka.replicas=4"]), &[])?.ends(0, &["01-add-brokers: "])?;
    company.run("rollback", &[])?.ends(0, &["stop: orders-kafka-3"])?;

    let runner = json!({ "gitops": { "runner": { "tool": "flux", "image": RUNNER_IMAGE } } });
    let log = run_runner(&company, cluster, &larger.changed(&upgrade).changed(&runner))?;
    ensure!(log.contains("02-new-brokers: "), "{log}");
    let images =
        company.sh("k get pods -l apps.kubernetes.io/pod-index -o jsonpath='{.items[*].spec.containers[1].image}'")?;
    ensure!(images.split(' ').all(|image| image == mirrored("confluentinc/cp-kafka:8.3.0")), "{images}");
    let (_, figures) = intact(&client, TOPIC, vec![producer])?;

    company.run("uninstall", &["orders"])?.ends(0, &[])?;
    let left = company.sh("k get sts,deploy,svc,netpol -o name")?;
    ensure!(left.is_empty(), "{left}");
    Ok(figures)
}
