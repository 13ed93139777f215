//! What a node drain or a sync waits for.

use serde_json::{Value, json};

use super::KAFKA;
use super::erasure::{partitions, problem};
use super::faults::Fault;
use super::site::{Site, ago};

/// The warnings that come only beside a problem.
pub const WAITS: &[Fault] = &[
    ("drain-unguarded", lag),
    ("drain-waits", close_budget),
    ("sync-waits", |site| crash_during_sync(site, "Complete", true)),
];

fn with(fault: impl Fn(&mut Site)) -> Site {
    let values = KAFKA.replace("kafka: {", "kafka: { rollGate: { closeBudget: true },");
    let mut site = Site::of(&format!("{values}connect: {{ enabled: false }}"));
    fault(&mut site);
    site
}

/// Broker 0 is out of sync.
fn lag(site: &mut Site) {
    partitions(site, &[("1,2,0", "1,2")]);
    let topic = "Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n";
    site.folder.write("topics", format!("{topic}{}", site.folder.read("topics")));
    site.replicas("orders-kafka-1", "UnderReplicatedPartitions", 1);
}

fn close_budget(site: &mut Site) {
    lag(site);
    let status = &mut site.object("orders-kafka-0")["status"];
    status["conditions"] = json!([{ "type": "Ready", "status": "False" }]);
    status["containerStatuses"][0]["ready"] = false.into();
    site.other("PodDisruptionBudget", "orders-kafka")["status"] = json!({ "disruptionsAllowed": 0 });
}

fn crash_during_sync(site: &mut Site, runner_state: &str, has_sync_hook: bool) {
    site.crash("orders-kafka-2", "ERROR no such class\n");
    let provisioning = has_sync_hook.then_some(("provisioning", "Complete", "Sync"));
    for (component, state, phase) in [("runner", runner_state, "PreSync")].into_iter().chain(provisioning) {
        let name = format!("orders-{component}");
        let mut job = super::causes::job(&name, 1, state);
        job["metadata"]["labels"]["app.kubernetes.io/name"] = component.into();
        job["metadata"]["labels"]["app.kubernetes.io/part-of"] = "confluent-platform".into();
        let id = format!("kafka-prod:batch/Job:streaming/{name}");
        job["metadata"]["annotations"] =
            json!({ "argocd.argoproj.io/hook": phase, "argocd.argoproj.io/tracking-id": id });
        site.objects.push(job);
    }
}

fn warning(site: &Site, kind: &str) -> String {
    let warnings = site.json(1)["warnings"].take();
    warnings
        .as_array()
        .unwrap()
        .iter()
        .find(|warning| warning["kind"] == kind)
        .map(Value::to_string)
        .unwrap_or_default()
}

#[test]
fn each_wait_has_its_reason_and_its_way_out() {
    let words = [
        ["would fall below min ISR", "Pause node drains"],
        ["not Ready: orders-kafka-0; without orders-kafka-1", "--disable-eviction"],
        ["without a limit", "argocd app terminate-op kafka-prod"],
    ];
    for ((kind, fault), words) in WAITS.iter().zip(words) {
        let found = warning(&with(fault), kind);
        assert!(words.iter().all(|words| found.contains(words)), "{kind}: {found}");
    }
}

#[test]
fn a_hook_says_when_it_gives_up_and_what_stops_then() {
    let mut site = with(lag);
    site.object("orders-kafka-2")["metadata"]["deletionTimestamp"] = json!(ago(-200));
    site.write("orders-kafka-2", "tmp/hold", "orders-kafka-1: 1 under-replicated partitions\n");
    site.write("orders-kafka-2", "tmp/hold-left", "45\n");
    let found = problem(&site, "stopping");
    assert!(
        found.contains("gives up in 45 s, and then writes with `acks=all` can fail") && found.contains("a-0"),
        "{found}"
    );
    assert!(!site.screen(1).contains("down: "), "it still serves");
}

#[test]
fn a_sync_without_a_hook_in_its_last_wave_waits_only_for_the_runner() {
    for (runner_state, waits) in [("Complete", false), ("Suspended", true)] {
        let site = with(|site| crash_during_sync(site, runner_state, false));
        assert_eq!(!warning(&site, "sync-waits").is_empty(), waits, "{runner_state}");
    }
}

#[test]
fn a_pod_that_cpgen_rolls_is_no_drain() {
    let mut site = with(close_budget);
    let stopped =
        json!({ "uid": "earlier", "revision": "a", "isChanged": true, "fitness": "working", "missingIsrs": 0 });
    let note = json!({ "format": 1, "pods": { "orders-kafka-0": stopped } }).to_string();
    site.object("orders-kafka")["metadata"]["annotations"]["cpgen.dev/stopped-pods"] = note.into();
    let metadata = json!({ "name": "orders-apply", "namespace": "streaming" });
    site.kept.push(json!({ "kind": "Lease", "metadata": metadata, "spec": { "holderIdentity": "ann on laptop" } }));

    assert_eq!(warning(&site, "drain-waits"), "");
    assert!(problem(&site, "not-ready").contains("A run of cpgen rolls it"));
}
