//! Importers take what Helm and kubectl take, with the same meaning.

use serde_json::Value;

use super::documents;
use super::in_force::strimzi;
use super::platform::{New, run};
use crate::support::binary::Folder;

#[test]
fn the_last_of_two_equal_keys_counts() {
    for (importer, values, replicas) in [
        ("bitnami", "controller: { replicaCount: 3, heapOpts: -Xmx3g }\ncontroller: { replicaCount: 5 }\n", 5),
        ("cp-helm-charts", "cp-kafka: { brokers: 3, heapOptions: -Xmx3g }\ncp-kafka: { brokers: 4 }\n", 4),
    ] {
        let (_, run) = run(importer, values, &["--release", "r"]);
        assert_eq!(run.code, 0, "{}", run.stderr);
        let kafka = &documents(&run.stdout)[0]["kafka"];
        assert!(kafka["replicas"] == replicas && kafka["heap"] != "3Gi", "{kafka}");
        assert!(run.stderr.contains("(set twice)"), "{}", run.stderr);
    }
}

#[test]
fn a_number_that_helm_printed_with_an_exponent_is_whole() {
    let new = New::of("strimzi", &strimzi("config: { log.retention.ms: 2.592e+09, message.max.bytes: 1e+06 }"), &[]);
    new.runs_with("k-cp-kafka", &["log.retention.ms=2592000000", "message.max.bytes=1000000"]);
}

#[test]
fn a_placeholder_is_left_out_and_named() {
    let new = New::of("strimzi", &strimzi("storage: { type: persistent-claim, size: 5Gi, class: '${CLASS}' }"), &[]);
    assert_eq!(new.nodes("k-cp-kafka"), "3: 5Gi");
    new.is_open("storage.class", "is left out");
}

#[test]
fn an_import_without_a_result_says_what_it_left_out() {
    let acl = "Current ACLs for resource `ResourcePattern(resourceType=GROUP, name=g, patternType=LITERAL)`:\n \
               (principal=User:a, host=*, operation=WRITE, permissionType=ALLOW)\n";
    let run = Folder::new().feed(&["import", "users"], acl.as_bytes());
    assert!(run.code == 2 && run.stderr.contains("no user remains to import: "), "{}", run.stderr);
}

#[test]
fn pods_of_cp_helm_charts_keep_passwords_out_of_the_values() {
    let (_, run) =
        run("cp-helm-charts", "cp-kafka:\n  env: [{ name: STORE_PASSWORD, value: hunter2 }]\n", &["--fresh"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    assert_ne!(documents(&run.stdout)[0]["kafka"]["env"]["STORE_PASSWORD"]["valueFrom"], Value::Null);
}

#[test]
fn switches_mean_what_kubectl_and_helm_make_of_them() {
    let new = New::of("strimzi", &strimzi("config: { delete.topic.enable: no }"), &[]);
    new.runs_with("k-cp-kafka", &["delete.topic.enable=false"]);
    for (importer, nodes) in [("bitnami", "controller"), ("cp-helm-charts", "cp-kafka")] {
        for (switch, is_off) in [("false", true), ("'false'", false)] {
            let (_, run) =
                run(importer, &format!("{nodes}: {{ persistence: {{ enabled: {switch} }} }}"), &["--release", "r"]);
            let disks = documents(&run.stdout)[0]["kafka"]["storage"].to_string();
            assert_eq!((disks.contains("ephemeral"), run.stderr.contains("keep their PVCs")), (is_off, !is_off));
        }
    }
}

#[test]
fn a_copy_of_the_defaults_of_bitnami_needs_no_work() {
    let values = "brokerRackAssignmentApiVersion: '2023-11-15'\nexternalZookeeper: { servers: [] }\n\
                  externalAccess: { enabled: true, broker: { service: { type: LoadBalancer } } }\n";
    let new = New::of("bitnami", values, &["--chart-version", "31.0.0"]);
    ["brokerRack", "externalZookeeper", "externalAccess.broker"].iter().for_each(|key| new.is_settled(key));
}

#[test]
fn cp_helm_charts_names_a_single_chart_and_a_missing_class() {
    for (values, words) in [
        ("replicaCount: 1\nimage: confluentinc/cp-schema-registry\n", "add --component"),
        ("cp-kafka: { configurationOverrides: { metric.reporters: com.example.R } }", "has no class"),
        (
            "{ cp-control-center: { enabled: false }, cp-kafka: { configurationOverrides: { confluent.metrics.reporter.bootstrap.servers: 'a:9092', \
           metric.reporters: io.confluent.metrics.reporter.ConfluentMetricsReporter } } }",
            "new address",
        ),
    ] {
        let (_, run) = run("cp-helm-charts", values, &["--release", "r"]);
        assert!(run.stderr.contains(words), "{}", run.stderr);
    }
}
