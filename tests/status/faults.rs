//! A fault for every kind of finding. Its finding comes first, and its advice works.

use std::time::Duration;

use serde_json::{Value, json};

use super::causes::{job, pend};
use super::facts::{certificate, certificate_for, mount};
use super::peer::closed_port;
use super::site::Site;
use super::{KAFKA, next};
use crate::support::binary::project;
use crate::support::incident::ClientFault;

/// The kind of the first problem, or after `warning:` that of the first warning, and what causes it.
pub type Fault = (&'static str, fn(&mut Site));

const WATCHED: &str = "connect: { replicas: 1 }\ntopics: { payments: {} }";
const BROKER: &str = "orders-kafka-1";
const CLAIM: &str = "disk0-orders-kafka-1";
const PAST: &str = "2026-01-01T00:00:00Z";

fn add(site: &mut Site, kind: &str, spec: Value, status: Value) {
    let metadata = json!({ "name": "by-hand", "namespace": "streaming" });
    site.around.push(json!({ "kind": kind, "metadata": metadata, "spec": spec, "status": status }));
}

/// Lets `kubectl edit` own a field of an applied object.
fn edited(object: &mut Value, field: &str) {
    let own = json!({ "time": PAST, "fieldsV1": { "f:metadata": { "f:labels": { "f:cpgen.dev/platform": {} } } } });
    let fields = json!({ "f:spec": { format!("f:{field}"): {} } });
    let later = json!({ "manager": "kubectl-edit", "time": "2026-01-02T00:00:00Z", "fieldsV1": fields });
    object["metadata"]["managedFields"] = json!([own, later]);
}

fn mbean(site: &Site, pod: &str, name: &str, value: u64) {
    site.answers(pod).mbeans.insert(format!("kafka.{name}"), value);
}

fn starts(site: &mut Site, log: &str) {
    site.fail(BROKER, json!({ "running": {} }), json!({}));
    site.write(BROKER, "log", log);
}

fn waits(site: &mut Site, message: &str) {
    site.fail(BROKER, json!({ "waiting": { "reason": "Error", "message": message } }), json!({}));
}

fn lacks_pod(site: &mut Site, warning: &str) {
    site.delete("Pod", BROKER);
    site.warn("StatefulSet", "orders-kafka", warning);
}

/// Adds a Job whose program has ended with this code, beside a sidecar.
fn with_held_job(site: &mut Site, code: u8) {
    let main = json!({ "name": "main", "state": { "terminated": { "exitCode": code } } });
    let sidecar = json!({ "name": "proxy", "ready": true, "state": { "running": {} } });
    with_job(site, "provisioning", "Begun", &[json!({ "phase": "Running", "containerStatuses": [sidecar, main] })]);
    site.object("work")["spec"]["template"] = json!({ "spec": { "containers": [{ "name": "main" }] } });
}

fn with_job(site: &mut Site, component: &str, condition: &str, pods: &[Value]) {
    let mut job = job("work", 1, condition);
    job["metadata"]["labels"]["app.kubernetes.io/name"] = json!(component);
    job["metadata"]["labels"]["app.kubernetes.io/part-of"] = json!("confluent-platform");
    site.objects.push(job);
    for (number, status) in pods.iter().enumerate() {
        let labels = json!({ "cpgen.dev/platform": "orders", "job-name": "work" });
        let metadata = json!({ "name": format!("work-{number}"), "namespace": "streaming", "labels": labels });
        let spec = json!({ "restartPolicy": "Never", "containers": [{ "name": "main" }] });
        site.objects.push(json!({ "kind": "Pod", "metadata": metadata, "spec": spec, "status": status }));
    }
}

fn failed_pod() -> Value {
    json!({ "phase": "Failed", "containerStatuses": [{ "name": "main", "state": { "terminated": { "exitCode": 1 } } }] })
}

const COMEBACK: &[Fault] = &[
    ("pvc-deleting", |site| site.object(CLAIM)["metadata"]["deletionTimestamp"] = json!(PAST)),
    ("pvc-deleting", |site| {
        site.object(CLAIM)["metadata"] = json!({ "name": CLAIM, "namespace": "streaming", "deletionTimestamp": PAST })
    }),
    ("pvc-lost", |site| site.object(CLAIM)["status"]["phase"] = json!("Lost")),
    ("pvc-lost", |site| site.delete("PersistentVolumeClaim", CLAIM)),
    ("being-deleted", |site| site.object("orders-kafka")["metadata"]["deletionTimestamp"] = json!(PAST)),
    ("being-deleted", |site| {
        site.other("ConfigMap", "orders-kafka-config")["metadata"]["deletionTimestamp"] = json!(PAST)
    }),
    ("workload-missing", |site| site.delete("StatefulSet", "orders-kafka")),
    ("workload-missing", |site| {
        site.delete("Deployment", "orders-connect");
        site.delete("Pod", "orders-connect-0");
    }),
    ("missing-configmap", |site| site.delete("ConfigMap", "orders-kafka-config")),
    ("missing-service-account", |site| site.around.retain(|object| object["kind"] != "ServiceAccount")),
    ("quota", |site| {
        add(site, "ResourceQuota", json!({}), json!({ "hard": { "pods": "2" }, "used": { "pods": "8" } }))
    }),
    ("quota", |site| lacks_pod(site, "pods \"orders-kafka-1\" is forbidden: exceeded quota: small")),
    ("warning:drain-blocked", |site| {
        add(site, "PodDisruptionBudget", json!({ "selector": {}, "minAvailable": 1 }), json!({}))
    }),
    ("finalizer", |site| {
        let metadata = &mut site.object(BROKER)["metadata"];
        (metadata["deletionTimestamp"], metadata["deletionGracePeriodSeconds"]) = (json!(PAST), json!(0));
        metadata["finalizers"] = json!(["example.com/backup"]);
    }),
    ("open-files", |site| {
        site.write(BROKER, "proc/1/fd/0", "");
        site.write(BROKER, "proc/1/limits", "Max open files 1 1 files\n");
    }),
    ("warning:resize-unfinished", |site| {
        let claim = site.object(CLAIM);
        claim["spec"]["resources"]["requests"]["storage"] = json!("40Ti");
        claim["status"]["allocatedResourceStatuses"] = json!({ "storage": "ControllerResizeInfeasible" });
    }),
    ("warning:no-rack", |site| {
        let rule = json!({ "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule" });
        site.object(BROKER)["spec"]["topologySpreadConstraints"] = json!([rule]);
    }),
    ("warning:shared-rack", |site| {
        for (ordinal, zone) in ["a", "a", "b"].into_iter().enumerate() {
            let pod = format!("orders-kafka-{ordinal}");
            site.object(&pod)["metadata"]["labels"]["topology.kubernetes.io/zone"] = json!(zone);
            site.replicas(&pod, "PartitionCount", if zone == "a" { 2 } else { 1 });
            let pair = ("kafka.log:name=Size,partition=0,topic=pair,type=Log".to_owned(), 1);
            site.answers(&pod).mbeans.extend((zone == "a").then_some(pair));
        }
        site.controller("orders-kraft-0", "GlobalPartitionCount", 2);
    }),
    ("warning:finalizer", |site| site.object(BROKER)["metadata"]["finalizers"] = json!(["cpgen.dev/replace-disk-v1"])),
    ("log-recovery", |site| starts(site, "Recovering unflushed segment 0\nCompleted load (7/50 completed in /a)\n")),
];

const CLIENTS: &[Fault] = &[
    ("service-missing", |site| site.delete("Service", "orders-kafka")),
    ("service-missing", |site| site.delete("Service", "orders-kraft-headless")),
    ("service-missing", |site| site.delete("Service", "orders-connect")),
    ("service-broken", |site| site.other("Service", "orders-kafka")["spec"]["selector"]["a"] = json!("b")),
    ("service-broken", |site| site.other("Service", "orders-connect")["spec"]["ports"][0]["targetPort"] = json!(1)),
    ("warning:service-broken", |site| {
        let metadata = json!({ "name": "a", "labels": { "kubernetes.io/service-name": "orders-kafka" } });
        let endpoints = json!([{ "targetRef": { "name": BROKER } }, { "targetRef": { "name": "report-job" } }]);
        site.around.push(json!({ "kind": "EndpointSlice", "metadata": metadata, "endpoints": endpoints }));
    }),
    ("warning:service-changed", |site| edited(site.other("Service", "orders-kafka"), "internalTrafficPolicy")),
    ("scaled-to-zero", |site| {
        site.object("orders-connect")["spec"]["replicas"] = json!(0);
        site.delete("Pod", "orders-connect-0");
    }),
    ("advertised-address", |site| {
        let address = "advertised.listeners=CLIENT://kafka.example.com:31090\n";
        site.write("orders-kafka-0", "etc/cpgen/config/pod.properties", address);
    }),
    ("network-policy", |site| {
        add(site, "NetworkPolicy", json!({ "podSelector": {}, "policyTypes": ["Ingress"] }), json!({}));
        site.object("orders-connect-0")["status"]["podIP"] = json!("127.0.0.2");
    }),
    ("dns", |site| site.folder.write("address", "..")),
    ("listener-closed", |site| site.move_port(BROKER, "internal", closed_port())),
    ("listener-silent", |site| drop(super::steps::leak(site, BROKER))),
    ("peer-unreachable", |site| site.write(BROKER, "cut-off", "")),
];

const PODS: &[Fault] = &[
    ("disk-full", |site| site.write(BROKER, "var/lib/kafka/disk0/usage", "97 3")),
    ("disk-failed", |site| mbean(site, BROKER, "log:name=OfflineLogDirectoryCount,type=LogManager", 1)),
    ("disk-permission", |site| site.crash(BROKER, "java.nio.file.AccessDeniedException: /var/lib/kafka/disk0/logs")),
    ("cluster-id", |site| site.crash(BROKER, "Invalid cluster.id in: /a. Expected A, but read B")),
    ("unschedulable", |site| pend(site, BROKER, "3 Insufficient cpu.")),
    ("missing-storage-class", |site| pend(site, BROKER, "storageclass \"fast\" not found")),
    ("missing-priority-class", |site| lacks_pod(site, "no PriorityClass with name high was found")),
    ("missing-class", |site| site.crash(BROKER, "java.lang.ClassNotFoundException: a.B")),
    ("image", |site| waits(site, "Back-off pulling image")),
    ("configuration", |site| site.crash(BROKER, "org.apache.kafka.common.config.ConfigException: a")),
    ("cannot-start", |site| waits(site, "the runtime refuses")),
    ("out-of-memory", |site| site.crash(BROKER, "java.lang.OutOfMemoryError: heap")),
    ("crash", |site| site.crash(BROKER, "gone")),
    ("no-answer", |site| site.answers(BROKER).is_frozen = true),
    ("missing-pods", |site| site.delete("Pod", BROKER)),
    ("not-ready", |site| starts(site, "")),
    ("stopping", |site| site.object(BROKER)["metadata"]["deletionTimestamp"] = json!(PAST)),
    ("waiting", |site| starts(site, "waiting: 1 of at least 2 are there (/etc/cpgen/live/controllers)\n")),
    ("warning:restarted", |site| {
        let end = json!({ "terminated": { "exitCode": 1, "finishedAt": "2999-01-01T00:00:00Z" } });
        site.object(BROKER)["status"]["containerStatuses"][0]["lastState"] = end;
    }),
];

const KAFKA_ITSELF: &[Fault] = &[
    ("quorum-lost", |site| site.controller("orders-kraft-0", "ActiveControllerCount", 0)),
    ("controller-behind", |site| site.controller("orders-kraft-2", "LastAppliedRecordLagMs", 31_000)),
    ("broker-state", |site| mbean(site, BROKER, "server:name=BrokerState,type=KafkaServer", 2)),
    ("broker-fenced", |site| site.controller("orders-kraft-0", "ActiveBrokerCount", 2)),
    ("offline-partitions", |site| site.controller("orders-kraft-0", "OfflinePartitionsCount", 1)),
    ("under-min-isr", |site| site.replicas(BROKER, "UnderMinIsrPartitionCount", 1)),
    ("under-replicated", |site| site.replicas(BROKER, "UnderReplicatedPartitions", 1)),
    ("hanging-transaction", |site| site.replicas(BROKER, "PartitionsWithLateTransactionsCount", 1)),
    ("warning:compaction-stopped", |site| mbean(site, BROKER, "log:type=LogCleaner,name=DeadThreadCount", 1)),
    ("declared-missing", |site| site.inspects("declared-missing", "topic", "payments")),
    ("state-missing", |site| site.inspects("state-missing", "connect", "orders-connect-configs")),
    ("state-expires", |site| site.inspects("state-expires", "topic", "_schemas")),
    ("warning:declared-differs", |site| site.inspects("of-a-newer-watcher", "topic", "payments")),
    ("certificate-untrusted", |site| site.inspects("certificate-untrusted", "broker", "*")),
    ("warning:deny-acl", |site| site.inspects("deny-acl", "principal", "User:CN=a b; exit 1")),
    ("warning:client-quota", |site| site.inspects("client-quota", "client-id+user", "*+*")),
    ("warning:broker-setting", |site| site.inspects("broker-setting", "broker", "*")),
    ("warning:topic-setting", |site| site.inspects("topic-setting", "topic", "a")),
    ("warning:open-transaction", |site| site.inspects("open-transaction", "transaction", "$(exit 1)")),
    ("warning:throttle", |site| {
        let settings = json!([["1", "leader.replication.throttled.rate", "1024"]]);
        let inspection = json!({ "format": 1, "time": i64::MAX, "settings": settings });
        site.write("orders-provisioning-watcher-0", "tmp/cpgen-findings.json", inspection.to_string());
    }),
];

const WORK: &[Fault] = &[
    ("warning:group-stuck", |site| site.inspects("group-stuck", "group", "a b")),
    ("warning:group-rebalancing", |site| site.inspects("group-rebalancing", "group", "a")),
    ("job-failed", |site| with_job(site, "provisioning", "Failed", &[failed_pod()])),
    ("job-stuck", |site| with_job(site, "provisioning", "Begun", &[failed_pod()])),
    ("warning:job-retries", |site| {
        let ready = json!({ "conditions": [{ "type": "Ready", "status": "True" }] });
        with_job(site, "provisioning", "Begun", &[failed_pod(), ready]);
    }),
    ("warning:job-sidecar", |site| with_held_job(site, 0)),
    ("job-failed", |site| with_held_job(site, 1)),
    ("runner-failed", |site| with_job(site, "runner", "Failed", &[failed_pod()])),
    ("connector-failed", |site| {
        site.answers("orders-connect-0").connectors =
            json!({ "a": { "status": { "connector": { "state": "FAILED" }, "tasks": [] } } })
    }),
    ("warning:held-roll", |site| {
        let (set, held) = (site.object("orders-kafka"), json!({ "type": "OnDelete" }));
        let note = json!({ "format": 1, "wanted": set["spec"]["updateStrategy"], "held": held });
        (set["metadata"]["annotations"]["cpgen.dev/held-roll"], set["spec"]["updateStrategy"]) =
            (note.to_string().into(), held);
    }),
    ("warning:unfinished-plan", |site| {
        let metadata = json!({ "name": "orders-apply", "namespace": "streaming" });
        site.kept.push(json!({ "kind": "ConfigMap", "metadata": metadata, "data": { "stage": "01-add-brokers" } }));
    }),
];

const STRICT: &[Fault] = &[
    ("missing-secret", |site| site.delete("Secret", "orders-kafka-tls")),
    ("missing-secret", |site| site.other("Secret", "orders-kafka-tls")["data"] = json!({ "other": "" })),
    ("certificate-names", |site| mount(site, |_| certificate_for("kafka.example.com", 300))),
    ("certificate-refused", |site| {
        site.write(BROKER, "tmp/cpgen-certificate-refused-v1.txt", "listener.name.internal.\tthe key is another one's");
    }),
    ("certificate-untrusted", |site| {
        let (key, mut other) = (rcgen::KeyPair::generate().unwrap(), rcgen::CertificateParams::default());
        other.distinguished_name.push(rcgen::DnType::CommonName, "another CA");
        let other = other.self_signed(&key).unwrap().pem();
        mount(site, |path| if path.starts_with("orders-kafka-tls/ca.crt") { other.clone() } else { certificate(300) });
    }),
    ("certificate-expired", |site| mount(site, |_| certificate(-1))),
    ("warning:certificate-expires", |site| mount(site, |_| certificate(3))),
];

fn measures(site: &Site, metrics: &str) {
    let is_monitor =
        |pod: &&Value| pod["kind"] == "Pod" && pod["metadata"]["labels"]["app.kubernetes.io/name"] == "mirroring";
    site.answers(super::site::name(site.objects.iter().find(is_monitor).unwrap())).metrics = metrics.to_owned();
}

const STREAMS: &[Fault] = &[
    ("mirror-unreachable", |site| measures(site, "cpgen_mirror_up 0\n")),
    ("mirror-stalled", |site| measures(site, "cpgen_mirror_up 1\ncpgen_mirror_stalled_offset 7\n")),
    ("mirror-behind", |site| {
        measures(site, "cpgen_mirror_up 1\ncpgen_mirror_rpo_seconds 1\ncpgen_mirror_copy_age_seconds 9\n")
    }),
    ("query-failed", |site| {
        site.answers("orders-ksql-0").metrics = "ksql_ksql_engine_query_stats_error_queries 1\n".into()
    }),
];

fn try_all(values: &str, faults: &[Fault]) {
    let mut wrong = Vec::new();
    for (number, (wanted, fault)) in faults.iter().enumerate() {
        let mut site = Site::of(values);
        mount(&site, |_| certificate(300));
        fault(&mut site);
        let platform =
            serde_json::from_str::<Value>(&site.run(&["-n", "streaming", "-o", "json"]).stdout).unwrap()["platforms"]
                [0]
            .take();
        let (finding, kind) = match wanted.strip_prefix("warning:") {
            Some(kind) if platform["health"] == "healthy" => (&platform["warnings"][0], kind),
            _ => (&platform["problems"][0], *wanted),
        };
        match finding["kind"] == kind {
            true => next::run(&site, finding),
            false => wrong.push(format!(
                "{number}, {wanted}: {} {} {}",
                platform["problems"], platform["warnings"], platform["unknown"]
            )),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn each_pod_would_come_back() {
    try_all(&format!("{KAFKA}{WATCHED}"), COMEBACK);
}

#[test]
fn a_client_gets_through() {
    try_all(&format!("{KAFKA}{WATCHED}"), CLIENTS);
    let no_node_port: Fault = ("advertised-address", |site| {
        let service = site.other("Service", "orders-kafka-external-1");
        service["spec"]["type"] = json!("ClusterIP");
        edited(service, "type");
    });
    try_all(&KAFKA.replace("kafka: { ", super::EXPOSED), &[no_node_port]);
    try_all("security: { mode: strict }\nkafka: { replicas: 3 }", STRICT);
}

#[test]
fn an_autoscaler_may_scale_to_zero() {
    let mut site = Site::of(&format!("{KAFKA}{WATCHED}"));
    site.object("orders-connect")["spec"]["replicas"] = json!(0);
    site.delete("Pod", "orders-connect-0");
    let spec = json!({ "minReplicas": 0, "scaleTargetRef": { "kind": "Deployment", "name": "orders-connect" } });
    add(&mut site, "HorizontalPodAutoscaler", spec, json!({}));
    assert_eq!(site.json(0)["problems"], json!([]));
}

#[test]
fn pods_run() {
    try_all(&format!("{KAFKA}{WATCHED}"), PODS);
}

#[test]
fn kafka_is_as_the_values_say() {
    try_all(&format!("{KAFKA}{WATCHED}"), KAFKA_ITSELF);
}

#[test]
fn work_gets_done() {
    try_all(&format!("{KAFKA}{WATCHED}"), WORK);
    let mirror =
        "mirrors: { main: { source: { bootstrap: \"k:9092\" }, topics: [a] } }\nmonitoring: { lag: { enabled: true } }";
    try_all(mirror, STREAMS);
}

#[test]
fn every_kind_has_a_fault_and_a_row_in_the_manual() {
    let [source, page] = ["src/observe/health/kind.rs", "docs/reference/status.md"]
        .map(|path| std::fs::read_to_string(project(path)).unwrap());
    let variants = source.split("pub enum Kind {").nth(1).unwrap().split('}').next().unwrap();
    let faults = [COMEBACK, CLIENTS, PODS, KAFKA_ITSELF, WORK, STRICT, STREAMS, super::drains::WAITS].concat();
    // `applications.rs` has the failed check.
    let of_clients = Vec::from_iter(ClientFault::ROUNDS.into_iter().flat_map(ClientFault::of_round));
    for variant in variants.lines().filter_map(|line| line.trim().strip_suffix(',')) {
        let mut kinds = faults
            .iter()
            .map(|(kind, _)| kind.trim_start_matches("warning:"))
            .chain(of_clients.iter().map(|fault| fault.kind.as_str()))
            .chain(["check-failed"]);
        let kind = kinds.find(|kind| kind.replace('-', "").eq_ignore_ascii_case(variant)).expect(variant);
        assert!(page.contains(&format!("`{kind}`")), "{kind}");
    }
}

#[test]
fn a_topic_is_missing_only_if_its_component_was_ready_before_the_inspection() {
    let mut site = Site::of(&format!("{KAFKA}{WATCHED}"));
    let before = time::UtcDateTime::now();
    site.inspects("state-missing", "kafka", "__consumer_offsets");
    let after = time::UtcDateTime::now();
    // The inspection may have begun 30 seconds before its end.
    for (ready_since, code, first_kind) in [
        (after - Duration::from_secs(29), 0, Value::Null),
        (before - Duration::from_secs(30), 1, json!("state-missing")),
    ] {
        let (hour, minute, second) = ready_since.as_hms();
        let ready_since = format!("{}T{hour:02}:{minute:02}:{second:02}Z", ready_since.date());
        for ordinal in 0..3 {
            let pod = site.object(&format!("orders-kafka-{ordinal}"));
            pod["status"]["conditions"][0]["lastTransitionTime"] = json!(ready_since);
        }
        assert_eq!(site.json(code)["problems"][0]["kind"], first_kind, "Ready since {ready_since}");
    }
}

#[test]
fn the_cluster_id_is_changed_only_if_all_disks_have_the_same_other_one() {
    let mut site = super::kafka();
    let log = |id: &str| format!("Invalid cluster.id in: /a. Expected A, but read {id}");
    let advises_change = |site: &Site| site.json(1)["problems"].to_string().contains("kraft.clusterId");
    site.crash(BROKER, &log("B"));
    assert!(!advises_change(&site));
    (0..3)
        .flat_map(|ordinal| ["kafka", "kraft"].map(|set| format!("orders-{set}-{ordinal}")))
        .for_each(|pod| site.crash(&pod, &log("B")));
    assert!(advises_change(&site));
    site.crash(BROKER, &log("C"));
    assert!(!advises_change(&site));
}
