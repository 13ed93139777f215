//! The command `cpgen import`: its flags, its errors and its exit codes.

use super::Case;
use crate::support::binary::{Folder, Run};

fn run(text: &str, more: &[&str]) -> Run {
    let folder = Folder::with(&[("v.yaml", text)]);
    folder.run(&[&["import", "cp-helm-charts", "v.yaml"], more].concat())
}

#[test]
fn strict_prints_no_values_where_a_key_is_unknown() {
    let release = ["--release", "rel", "--strict"];
    let bad = run("cp-kafka: { brokerz: 5 }\n", &release);
    assert_eq!((bad.code, bad.stdout.as_str()), (1, ""));
    assert!(bad.stderr.contains("v.yaml:1: unknown cp-kafka.brokerz:"), "{}", bad.stderr);
    assert!(bad.stderr.contains("did you mean `cp-kafka.brokers`?"), "{}", bad.stderr);
    let good = run("cp-kafka: { brokers: 5 }\n", &release);
    assert_eq!(good.code, 0, "{}", good.stderr);
    assert!(good.stdout.contains("  replicas: 5 # v.yaml:1 cp-kafka.brokers\n"), "{}", good.stdout);
}

#[test]
fn what_cannot_be_read_is_an_error() {
    for (text, more, sentence) in [
        ("{}", &[][..], "error[no-release]"),
        ("[1]", &["--release", "r"], "error[not-a-map]"),
        ("a: [", &["--release", "r"], "error[syntax]"),
        ("{}", &["--component", "cp-kafkaa", "--release", "r"], "help: write `cp-kafka`"),
        ("{}", &["--upgrade-to", "8.0.0", "--release", "r"], "error[usage]"),
        ("{}", &["--upgrade-to", "7", "--release", "r"], "error[usage]"),
        ("{ apiVersion: v1, kind: Namespace }", &["--release", "r"], "error[no-values]"),
        ("releases: [{ name: a, values: [{}] }, { name: b, values: [{}] }]", &[], "error[several-releases]"),
    ] {
        let run = run(text, more);
        assert_eq!((run.code, run.stdout.as_str()), (2, ""), "{text}: {}", run.stderr);
        assert!(run.stderr.contains(sentence), "{text}: {}", run.stderr);
        assert!(run.stderr.contains("help: "), "{}", run.stderr);
    }
    let missing = Folder::new().run(&["import", "cp-helm-charts", "none.yaml", "--release", "r"]);
    assert_eq!(missing.code, 3);
}

/// If cpgen refuses an imported value, the error is shown at once. The values are still printed, so that they can be
/// corrected.
#[test]
fn what_does_not_render_is_said_at_once() {
    let bad = run("cp-kafka: { persistence: { size: 10GB } }\n", &["--release", "rel"]);
    assert_eq!(bad.code, 1);
    assert!(bad.stdout.contains("size: 10GB"), "{}", bad.stdout);
    assert!(bad.stderr.contains("error[bad-format]") && bad.stderr.contains("write 10G"), "{}", bad.stderr);
}

#[test]
fn a_release_of_several_is_chosen_by_name() {
    let file = "releases:\n- { name: a, namespace: x, values: [{ cp-kafka: { brokers: 1 } }] }\n\
                - { name: b, namespace: y, values: [{ cp-kafka: { brokers: 2 } }] }\n";
    let run = run(file, &["--release", "b"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    assert!(run.stdout.contains("name: b\nnamespace: \"y\"\n") && run.stdout.contains("replicas: 2"), "{}", run.stdout);
}

#[test]
fn standard_input_is_read() {
    let folder = Folder::new();
    let run = folder.feed(&["import", "cp-helm-charts", "-", "--release", "rel"], b"cp-kafka: { brokers: 7 }\n");
    assert_eq!(run.code, 0, "{}", run.stderr);
    assert!(run.stdout.contains("replicas: 7 # -:1 cp-kafka.brokers"), "{}", run.stdout);
}

#[test]
fn an_upgrade_drops_tags_and_keeps_the_protocol_until_all_brokers_are_new() {
    let case = Case { files: &["production.yaml"], more: &["--upgrade-to", "7.9.2"] };
    let (folder, run) = case.import(&[]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    assert!(run.stdout.contains("  version: 7.9.2\n") && !run.stdout.contains("6.2.1"), "{}", run.stdout);
    assert!(run.stdout.contains("inter.broker.protocol.version: \"2.8\" "), "{}", run.stdout);
    assert!(!run.stderr.contains("below 7.9"));
    let images = folder.run(&["show", "images", "-f", "new.yaml"]);
    assert!(images.stdout.lines().all(|image| image.ends_with(":7.9.2")), "{}", images.stdout);
}

#[test]
fn the_report_has_three_formats() {
    let text = "cp-kafka: { brokers: 5, \"a|b\": 1 }\n";
    let json = run(text, &["--release", "r", "--report", "json"]);
    let report: serde_json::Value = serde_json::from_str(&json.stderr).unwrap();
    assert_eq!(
        report["summary"],
        serde_json::json!({ "mapped": 1, "default": 0, "dropped": 0, "open": 0, "unknown": 1 })
    );
    assert_eq!(report["keys"][0]["detail"], "kafka.replicas");
    let markdown = run(text, &["--release", "r", "--report", "markdown"]);
    assert!(
        markdown.stderr.contains("| `cp-kafka.brokers` | v.yaml:1 | mapped: kafka.replicas |"),
        "{}",
        markdown.stderr
    );
    assert!(markdown.stderr.contains("a\\|b"), "{}", markdown.stderr);
}

#[test]
fn a_release_without_brokers_keeps_its_ids() {
    for (component, id) in [
        ("cp-kafka-connect", "group.id=rel\\n"),
        ("cp-ksql-server", "ksql.service.id=rel\\n"),
        ("cp-schema-registry", "schema.registry.group.id=schema-registry\\n"),
    ] {
        let values = "imageTag: 7.9.0\nkafka: { bootstrapServers: \"PLAINTEXT://bus.example.com:9092\" }\n";
        let imported = run(values, &["--component", component, "--release", "rel", "-n", "kafka"]);
        assert_eq!(imported.code, 0, "{}", imported.stderr);
        let rendered = Folder::with(&[("values.yaml", &imported.stdout)]).run(&["render", "-o", "json"]);
        assert!(
            rendered.stdout.contains(id) && !rendered.stderr.contains("shared-id"),
            "{component}: {}",
            rendered.stderr
        );
    }
}

#[test]
fn what_a_takeover_would_lose_or_cannot_do_is_open() {
    for (values, line) in [
        (
            "cp-kafka: {}\nglobal: { kafka: { ssl: { enabled: true } } }",
            "open global.kafka.ssl.enabled: Confluent's chart ignores",
        ),
        ("cp-kafka: {}\nglobal: { kafka: { ssl: { enabled: false, type: JKS } } }", "unknown global.kafka.ssl.type"),
        ("cp-kafka: { imageTag: 5.3.1 }", "open cp-kafka.imageTag: Kafka below 2.4"),
        ("cp-kafka: { imageTag: 5.4.1 }", "needs a licence"),
        ("cp-ksql-server: { imageTag: 5.4.1 }", "open cp-ksql-server.imageTag: ksqlDB below 0.7"),
    ] {
        let said = run(values, &["--release", "rel", "--upgrade-to", "7.9.11"]).stderr;
        assert!(said.contains(line) && said.contains(" open ") == line.starts_with("open"), "{values}: {said}");
    }
}

#[test]
fn the_default_release_gets_no_rack_and_a_plan_to_version_8() {
    let old = run("{}", &["--release", "rel", "-n", "kafka", "--upgrade-to", "7.9.11"]).stdout;
    let new = old.replace("version: 7.9.11", "version: 8.3.0").replace("metadata: zookeeper", "metadata: kraft");
    let new =
        String::from_iter(new.split_inclusive('\n').filter(|line| !line.contains("inter.broker.protocol.version")));
    let folder = Folder::with(&[
        ("old.yaml", &old),
        ("new.yaml", &format!("{new}kraft: {{ clusterId: eojffXEiJXlsuG6QB6v77w }}\n")),
    ]);
    assert!(!folder.run(&["render", "-f", "old.yaml", "--kube-version", "1.35"]).stdout.contains("broker.rack="));
    let planned = folder.run(&["plan", "change", "old.yaml", "new.yaml"]);
    assert!(planned.code == 0 && planned.stderr.contains("new-platform"), "{}{}", planned.stdout, planned.stderr);
}

#[test]
fn a_chart_that_is_turned_off_asks_for_nothing() {
    let folder = Folder::with(&[("old.yaml", "cp-ksql-server: { enabled: false, imageTag: 5.5.0 }")]);
    let run = folder.run(&["import", "cp-helm-charts", "old.yaml", "--release", "rel", "--strict"]);
    assert!(run.code == 0 && run.stderr.contains("the chart is turned off"), "{}", run.stderr);
}
