//! Replication factors and `min.insync.replicas` reach the topics that exist, in a safe order.

use serde_json::{Value, json};

use super::{file, list, open_risks, plan, stages, text};
use crate::support::binary::Folder;

const ONE: &str = "kafka: { replicas: 1 }";
const MINIMUM: &str = "min.insync.replicas";
const OFFSETS: &str = "offsets.topic.replication.factor";

fn planned(old: &str, new: &str, more: &[&str]) -> Folder {
    let (folder, run) = plan(old, new, more);
    assert_eq!(run.code, 0, "{old} to {new}: {}", run.stderr);
    folder
}

fn data(folder: &Folder, path: &str, key: &str) -> String {
    let map: Value = serde_yaml::from_str(&folder.read(&format!("plan/{path}/configmap.yaml"))).unwrap();
    text(&map["data"][key]).to_owned()
}

/// Returns a property of the brokers in the start and in each stage.
fn course(folder: &Folder, property: &str) -> String {
    let file = file(folder);
    let folders = [&file["start"]].into_iter().chain(list(&file["stages"]).iter().map(|stage| &stage["folder"]));
    let value = |name: &Value| {
        let properties = data(folder, &format!("{}/kafka", text(name)), "server.properties");
        properties.lines().find_map(|line| line.strip_prefix(&format!("{property}="))).unwrap().to_owned()
    };
    folders.map(value).collect::<Vec<_>>().join(" ")
}

fn goal(folder: &Folder, stage: &str) -> Value {
    let operation = data(folder, &format!("{stage}/operations-replicas"), "operation.json");
    serde_json::from_str::<Value>(&operation).unwrap()["replication"].clone()
}

/// Returns the old and the new number of a topic in a goal.
fn numbers(goal: &Value, kind: &str, topic: &str) -> Value {
    let entry = list(&goal[kind]).iter().find(|entry| list(&entry["names"]).contains(&json!(topic)));
    entry.map_or(Value::Null, |entry| json!([entry["was"], entry["wanted"]]))
}

#[test]
fn more_brokers_come_first_then_replicas_then_the_minimum() {
    for version in ["7.5.0", "8.3.0"] {
        let platform = format!("platform: {{ version: {version} }}\n");
        let folder = planned(&format!("{platform}{ONE}"), &platform, &[]);
        assert_eq!(stages(&folder), "add-brokers more-replicas apply replication replication-files");
        assert_eq!([course(&folder, OFFSETS), course(&folder, MINIMUM)], ["1 1 1 3 3 3", "1 1 1 1 1 2"]);
        assert_eq!(open_risks(&folder), Vec::<String>::new());
        let file = file(&folder);
        let restarted =
            |stage: usize| list(&file["stages"][stage]["restarts"]).iter().map(|pods| pods["workload"].clone());
        assert!(!restarted(0).chain(restarted(1)).any(|name| name == "orders-kafka"), "the only broker restarts");
        assert_eq!(
            file["stages"][4]["actions"][0]["stage"], "replicas",
            "the Job measures again before the files change"
        );
        assert_eq!(goal(&folder, "02-more-replicas")["defaultMinIsr"], Value::Null);
        assert_eq!(goal(&folder, "04-replication")["defaultMinIsr"], json!({ "was": 1, "wanted": 2 }));
        assert_eq!(goal(&folder, "rollback-04-replication")["defaultMinIsr"], json!({ "was": 2, "wanted": 1 }));
    }
}

#[test]
fn the_job_knows_the_topics_of_all_servers() {
    let values = "platform: { edition: enterprise }\ncontrolCenter: { enabled: true }\nksql: { enabled: true, serviceId: q_ }\n\
                  connect: { enabled: true, clusters: { cdc: {} } }\nprovisioning: { recordTopic: record }\n\
                  mirrors: { old: { source: { bootstrap: 'old.example.com:9092' } } }\n";
    let folder = planned(&format!("{values}{ONE}"), values, &[]);
    assert_eq!(open_risks(&folder), Vec::<String>::new());
    let goal = goal(&folder, "04-replication");
    let with_minimum = [
        "__transaction_state",
        "__share_group_state",
        "_confluent-ksql-q__command_topic",
        "_confluent-ksql-q_query_*",
        "record",
    ];
    let others = "__consumer_offsets __remote_log_metadata _schemas orders-connect-configs orders-connect-cdc-offsets \
                  q_ksql_processing_log _confluent-controlcenter-* _confluent-command _confluent_balancer_* __cpgen-* cpgen-probe \
                  old.checkpoints.internal mm2-offset-syncs.old.internal heartbeats";
    for topic in others.split(' ').chain(with_minimum) {
        assert_eq!(numbers(&goal, "replicas", topic), json!([1, 3]), "{topic}: {goal}");
    }
    for topic in with_minimum {
        assert_eq!(numbers(&goal, "minIsr", topic), json!([1, 2]), "{topic}");
    }
    let ksql = |stage: &str| data(&folder, &format!("{stage}/ksql"), "ksql-server.properties");
    assert!(
        ksql("04-replication").contains("topic.min.insync.replicas=1")
            && !ksql("04-replication").contains("insync.replicas=2")
    );
}

#[test]
fn fewer_brokers_take_the_reverse_order() {
    let folder = planned("{}", ONE, &[]);
    assert_eq!(stages(&folder), "lower-minimum lower-minimum-files replication drain remove finish");
    assert_eq!(course(&folder, MINIMUM), "2 2 1 1 1 1 1");
    assert_eq!(open_risks(&folder), ["single-copy"]);
    assert_eq!(goal(&folder, "01-lower-minimum")["replicas"], json!([]));
    let goal = goal(&folder, "03-replication");
    assert_eq!((numbers(&goal, "replicas", "_schemas"), &goal["leaving"]), (json!([3, 1]), &json!([1, 2])));
}

#[test]
fn only_the_job_gets_the_risks_that_it_measures() {
    let old = "kafka: { config: { min.insync.replicas: 1 } }";
    let folder = planned(old, "{}", &["--accept", "shorter-retention,dynamic-config"]);
    assert_eq!(stages(&folder), "replication replication-files");
    assert_eq!(goal(&folder, "01-replication")["accepted"], json!(["dynamic-config"]));
}

#[test]
fn no_earlier_stage_raises_the_minimum() {
    let old = "platform: { version: 8.2.1 }\nkafka: { config: { min.insync.replicas: 1 } }";
    let folder = planned(old, "platform: { version: 8.3.0 }", &[]);
    assert_eq!(stages(&folder), "new-controllers new-brokers new-platform replication replication-files");
    assert_eq!(course(&folder, MINIMUM), "1 1 1 1 1 2");
}

#[test]
fn topics_that_an_upgrade_brings_are_carried_too() {
    let folder = planned(&format!("platform: {{ version: 7.9.2, metadata: kraft }}\n{ONE}"), "{}", &[]);
    assert_eq!(numbers(&goal(&folder, "07-replication"), "minIsr", "__share_group_state"), json!([1, 2]));
}

#[test]
fn a_second_pool_for_a_while_raises_nothing() {
    let pool = "kafka: { replicas: 0, pools: { b: { replicas: 2, nodeIds: { first: 100 } } } }";
    let folder = planned("kafka: { replicas: 2 }", pool, &[]);
    assert!(!course(&folder, MINIMUM).contains('2') && !course(&folder, OFFSETS).contains('3'));
    assert_eq!(open_risks(&folder), Vec::<String>::new());
}

#[test]
fn what_no_job_can_carry_is_named() {
    let external = |brokers: u32| {
        format!(
            "external: {{ kafka: {{ bootstrap: 'k:9092', brokers: {brokers} }} }}\nkraft: null\nschemaRegistry: {{ enabled: true }}"
        )
    };
    let before_jobs = |minimum: u32| {
        let config = format!("default.replication.factor: 1, min.insync.replicas: {minimum}");
        format!("platform: {{ version: 7.2.0 }}\nkafka: {{ config: {{ {config} }} }}")
    };
    for (old, new, rule) in [
        (external(1), external(3), "replication-stays"),
        (before_jobs(1), before_jobs(2), "few-replicas"),
        ("{}".to_owned(), "kafka: { config: { offsets.topic.num.partitions: 10 } }".to_owned(), "creation-only"),
        (
            "{}".to_owned(),
            "kafka: { config: { default.replication.factor: 2, min.insync.replicas: 1 } }".to_owned(),
            "creation-only",
        ),
    ] {
        assert_eq!(open_risks(&planned(&old, &new, &[])), [rule], "{new}");
    }
}

#[test]
fn diff_says_which_changes_need_stages() {
    let balanced = |brokers: u32| format!("kafka: {{ replicas: {brokers}, rebalance: {{ enabled: true }} }}");
    let newest = "kraft: { metadataVersion: newest }";
    for (old, new, needs_stages) in [
        ("{}", "kafka: { replicas: 4 }", true),
        ("{}", "kafka: { pools: { b: { replicas: 1, nodeIds: { first: 100 } } } }", true),
        ("{}", newest, true),
        (
            "platform: { version: 7.9.2 }",
            "platform: { version: 7.9.2 }\nkafka: { config: { min.insync.replicas: 1 } }",
            true,
        ),
        (&balanced(1), &balanced(3), true),
        (&balanced(3), &balanced(4), false),
        (newest, &format!("{newest}\nkafka: {{ config: {{ num.io.threads: 4 }} }}"), false),
    ] {
        let run = Folder::with(&[("old.yaml", old), ("new.yaml", new)]).run(&["diff", "old.yaml", "new.yaml"]);
        assert_eq!(
            (run.code, run.stdout.contains("default/cp needs ") || run.stdout.contains("/orders needs ")),
            (1, needs_stages),
            "{new}: {}",
            run.stdout
        );
    }
}
