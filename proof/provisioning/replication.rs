//! A cluster grows from one broker to three and shrinks again, with the Jobs that `cpgen plan change` writes for that.

use serde_json::{Value, json};

use super::moves::Process;
use super::platform::Platform;
use crate::real::build::Line;
use crate::support::binary::Folder;

const INTERNAL: [&str; 5] =
    ["__consumer_offsets", "__transaction_state", "__share_group_state", "_schemas", "orders-connect-configs"];
const SLOW: u64 = 10_000;
const FAST: u64 = 1_000_000_000;

/// Writes the plan between two numbers of brokers.
fn plan(before: u32, after: u32, flags: &[&str]) -> Folder {
    let values = |brokers: u32| format!("name: orders\nkafka: {{ replicas: {brokers}, nodeIds: {{ first: 1 }} }}\n");
    let folder = Folder::with(&[("old.yaml", &values(before)), ("new.yaml", &values(after))]);
    let run = folder.run(&[&["plan", "change", "old.yaml", "new.yaml"], flags].concat());
    assert_eq!(run.code, 0, "{}", run.stderr);
    folder
}

/// Starts the Job of a stage.
fn job<'p>(platform: &'p Platform, plan: &Folder, stage: &str, throttle: u64) -> Process<'p> {
    let map: Value =
        serde_yaml::from_str(&plan.read(&format!("plan/{stage}/operations-replicas/configmap.yaml"))).expect("YAML");
    let mut operation: Value =
        serde_json::from_str(map["data"]["operation.json"].as_str().expect("a text")).expect("JSON");
    // Here the first broker is the controller.
    operation["controllers"] = json!({});
    platform.folder.write("operation.json", operation.to_string());
    platform.folder.write("throttle", throttle.to_string());
    let mut java = platform.own("operations", "dev.cpgen.Operate");
    java.arg("run").args(["operation.json", "client.properties", "throttle"].map(|name| platform.path(name)));
    Process::start(platform, stage, java)
}

/// Waits until each partition of these topics has so many replicas in sync, and needs so many for a write.
fn have(platform: &Platform, topics: &[&str], replicas: usize, minimum: u32) {
    let is_right = |line: &&str| match line.split_once("Configs:") {
        Some((_, configs)) => {
            configs.contains(&format!("min.insync.replicas={minimum}"))
                || minimum == 1 && !configs.contains("min.insync")
        }
        None => {
            let mut lists =
                line.split('\t').filter(|field| field.starts_with("Replicas: ") || field.starts_with("Isr: "));
            lists.all(|list| list.split(',').count() == replicas)
        }
    };
    platform.shows("kafka-topics", &format!("--describe --topic {}", topics.join("|")), |all| {
        all.matches("PartitionCount").count() == topics.len() && all.lines().all(|line| is_right(&line))
    });
}

/// Called between the stages too, so that a failure names the stage that lost records.
#[track_caller]
fn has_all_records(platform: &Platform) {
    platform.shows("kafka-get-offsets", "--topic _schemas", |offsets| offsets == "_schemas:0:5000\n");
}

/// Lets one broker create its own topics, and creates those of other servers as these would.
fn fill(platform: &Platform) {
    platform.shows("kafka-topics", "--list", |_| true);
    for topic in ["orders", "_schemas", "orders-connect-configs", "__share_group_state --config min.insync.replicas=1"]
    {
        platform.must("kafka-topics", &format!("--create --partitions 1 --topic {topic}"));
    }
    platform.fill("_schemas", 5000);
    platform.reset_offsets("shop", "_schemas", "--to-offset 7");
    // It asks for a coordinator, which creates the topic.
    platform.run("kafka-transactions", "describe --transactional-id any");
}

pub fn one_broker_becomes_three_and_one_again(line: Line) {
    let mut platform = Platform::start_with(line, 1, 1, "transaction.state.log.num.partitions=3\n");
    fill(&platform);
    platform.restart(3, "");
    have(&platform, &INTERNAL, 1, 1);
    has_all_records(&platform);
    let up = plan(1, 3, &[]);

    let killed = job(&platform, &up, "02-more-replicas", SLOW);
    platform.shows("kafka-topics", "--describe --topic _schemas", |topic| topic.contains("Replicas: 1,"));
    drop(killed);
    job(&platform, &up, "02-more-replicas", FAST).ends(0);
    have(&platform, &INTERNAL, 3, 1);

    let log = job(&platform, &up, "04-replication", FAST).ends(2);
    assert!(
        log.contains("orders: replicas 1, min.insync.replicas 2") && log.contains("--accept few-replicas"),
        "{log}"
    );
    have(&platform, &INTERNAL, 3, 1);
    platform.must("kafka-configs", "--alter --topic orders --add-config min.insync.replicas=1");
    job(&platform, &up, "04-replication", FAST).ends(0);
    let log = job(&platform, &up, "04-replication", FAST).ends(0);
    assert!(!log.contains(": replicas") && !log.contains("min.insync.replicas"), "{log}");
    platform.restart(3, "min.insync.replicas=2\n");
    have(&platform, &[&INTERNAL[..], &["__cpgen-operations"]].concat(), 3, 2);
    has_all_records(&platform);
    platform.shows("kafka-configs", "--describe --entity-type topics", |all| !all.contains("throttled"));

    platform.must("kafka-configs", "--alter --entity-type brokers --entity-default --add-config min.insync.replicas=3");
    have(&platform, &["_schemas"], 3, 3);
    let log = job(&platform, &plan(3, 1, &[]), "01-lower-minimum", FAST).ends(2);
    assert!(log.contains("risk[dynamic-config]") && log.contains("the cluster has min.insync.replicas=3"), "{log}");
    let down = plan(3, 1, &["--accept", "dynamic-config"]);
    job(&platform, &down, "01-lower-minimum", FAST).ends(0);
    have(&platform, &INTERNAL, 3, 1);
    job(&platform, &down, "03-replication", FAST).ends(0);
    have(&platform, &INTERNAL, 1, 1);
    has_all_records(&platform);
    platform.shows("kafka-consumer-groups", "--describe --group shop", |group| group.contains(" 4993 "));
}
