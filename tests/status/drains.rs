//! What a node drain or a sync waits for.

use serde_json::{Value, json};

use super::KAFKA;
use super::erasure::{partitions, problem};
use super::site::{Site, ago};

/// Broker 0 is out of sync.
fn lagging() -> Site {
    let values = KAFKA.replace("kafka: {", "kafka: { rollGate: { closeBudget: true },");
    let site = Site::of(&format!("{values}connect: {{ enabled: false }}"));
    partitions(&site, &[("1,2,0", "1,2")]);
    let topic = "Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n";
    site.folder.write("topics", format!("{topic}{}", site.folder.read("topics")));
    site.replicas("orders-kafka-1", "UnderReplicatedPartitions", 1);
    site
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
fn a_closed_budget_has_its_reason_and_its_override_and_an_open_one_a_warning() {
    let mut site = lagging();
    assert!(warning(&site, "drain-unguarded").contains("would fall below min ISR"), "{}", site.screen(1));
    let status = &mut site.object("orders-kafka-0")["status"];
    status["conditions"] = json!([{ "type": "Ready", "status": "False" }]);
    status["containerStatuses"][0]["ready"] = false.into();
    site.other("PodDisruptionBudget", "orders-kafka")["status"] = json!({ "disruptionsAllowed": 0 });
    let found = warning(&site, "drain-waits");
    for words in ["not Ready: orders-kafka-0", "such as a-0", "--disable-eviction"] {
        assert!(found.contains(words), "{}", site.screen(1));
    }
}

#[test]
fn a_hook_says_when_it_gives_up_and_what_stops_then() {
    let mut site = lagging();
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
fn a_sync_that_waits_for_a_broken_pod_has_the_command_that_ends_it() {
    for (runner_state, has_sync_hook, waits) in
        [("Complete", true, true), ("Complete", false, false), ("Suspended", false, true)]
    {
        let mut site = super::kafka();
        site.crash("orders-kafka-2", "ERROR no such class\n");
        let mut add_hook = |component: &str, state: &str, phase: &str| {
            let name = format!("orders-{component}");
            let mut job = super::causes::job(&name, 1, state);
            job["metadata"]["labels"]["app.kubernetes.io/name"] = component.into();
            job["metadata"]["labels"]["app.kubernetes.io/part-of"] = "confluent-platform".into();
            let id = format!("kafka-prod:batch/Job:streaming/{name}");
            job["metadata"]["annotations"] =
                json!({ "argocd.argoproj.io/hook": phase, "argocd.argoproj.io/tracking-id": id });
            site.objects.push(job);
        };
        add_hook("runner", runner_state, "PreSync");
        if has_sync_hook {
            add_hook("provisioning", "Complete", "Sync");
        }
        assert_eq!(
            warning(&site, "sync-waits").contains("argocd app terminate-op kafka-prod"),
            waits,
            "{}",
            site.screen(1)
        );
    }
}
