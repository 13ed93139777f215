//! The Job that makes topics as the values want them: what it reads, and when it runs.

use serde_json::{Map, Value, json};

use crate::support::binary::{Folder, project};
use crate::support::instance::Instance;
use crate::support::pages::pruned_kinds;
use crate::support::platform::{Objects, merged, mistaken};

fn platform(more: Value) -> Objects {
    Objects::of(&merged(&json!({ "name": "orders", "topics": { "orders": { "partitions": 12 } } }), &more))
}

pub fn job(objects: &Objects) -> Instance<'_> {
    Instance::of(objects, "provisioning", None)
}

/// Returns the parts of the wanted state, as the program reads them.
pub fn parts(objects: &Objects) -> Vec<Value> {
    let texts = (0..).map_while(|number| {
        let text = objects.file(&format!("orders-provisioning-state-{number}"), &format!("state-{number}.json"));
        (!text.is_empty()).then_some(text)
    });
    texts.map(|text| serde_json::from_str(text).expect("the state is JSON")).collect()
}

#[test]
fn a_platform_without_topics_has_no_job() {
    let objects = Objects::of(&json!({ "provisioning": { "schedule": "0 3 * * *" } }));
    assert_eq!(objects.of_kind("Job").count() + objects.of_kind("CronJob").count(), 0);
}

#[test]
fn the_state_is_what_the_values_say() {
    let topics = json!({
        "orders": { "replicas": 3, "config": { "retention.ms": 604800000, "cleanup.policy": "compact" } },
        "usual": {},
        "old": { "state": "absent", "partitions": 3 },
    });
    let objects = platform(json!({ "topics": topics }));
    let [part] = &parts(&objects)[..] else { panic!("one ConfigMap is enough") };
    assert_eq!((&part["parts"], &part["part"]), (&json!(1), &json!(0)));
    let settings = json!({
        "moveThrottle": 52428800, "maxDeletions": 5, "waitSeconds": 600, "headStartSeconds": 20, "repair": false,
        "record": { "topic": "__cpgen-provisioning-orders", "leaseSeconds": 30, "replicas": 3 },
    });
    assert_eq!((&part["format"], &part["settings"]), (&json!(2), &settings));
    let wanted = json!({
        "orders": {
            "partitions": 12, "replicas": 3, "config": { "retention.ms": "604800000", "cleanup.policy": "compact" },
        },
        "usual": { "config": {} },
        "old": { "absent": true },
    });
    assert_eq!(part["topics"], wanted);
}

#[test]
fn a_job_may_run_for_as_long_as_the_values_say() {
    let deadline = |values| job(&platform(values)).workload()["spec"]["activeDeadlineSeconds"].clone();
    assert_eq!(deadline(json!({})), 7200);
    assert_eq!(deadline(json!({ "provisioning": { "deadlineSeconds": 86400 } })), 86400);
}

/// Kubernetes never runs a Job twice, and a Job that still retries must not bring an old state back.
#[test]
fn a_change_is_a_new_job_that_reads_the_same_config_maps() {
    let (before, same, after) = (
        platform(json!({})),
        platform(json!({ "kafka": { "replicas": 4 }, "connect": { "enabled": false } })),
        platform(json!({ "topics": { "orders": { "partitions": 24 } } })),
    );
    let name = |objects: &Objects| job(objects).workload()["metadata"]["name"].clone();
    assert_eq!(name(&before), name(&same), "nothing changes for the Job");
    assert_ne!(name(&before), name(&after));
    assert_eq!(job(&before).volume("state"), job(&after).volume("state"));
    assert_eq!(job(&before).pod()["restartPolicy"], "Never", "each attempt mounts the ConfigMaps again");
    let patched = platform(json!({
        "patches": [{ "target": { "kind": "Job", "name": "orders-provisioning" }, "merge": { "spec": { "backoffLimit": 1 } } }],
    }));
    assert_eq!(job(&patched).workload()["spec"]["backoffLimit"], 1);
    assert_ne!(name(&before), name(&patched), "the spec of a Job is immutable");
}

#[test]
fn thousands_of_topics_fit_into_small_config_maps() {
    let one = |number: usize| (format!("topic-{number}"), json!({ "config": { "retention.ms": number } }));
    let topics: Map<String, Value> = (0..9000).map(one).collect();
    let objects = platform(json!({ "topics": topics }));
    let parts = parts(&objects);
    assert!(parts.len() > 1);
    let mut found = 0;
    for (number, part) in parts.iter().enumerate() {
        assert_eq!((&part["parts"], &part["part"]), (&json!(parts.len()), &json!(number)));
        assert_eq!(part["state"], parts[0]["state"]);
        found += part["topics"].as_object().expect("topics").len();
        let map = objects.get("ConfigMap", &format!("orders-provisioning-state-{number}"));
        assert!(map.to_string().len() < 200_000, "{number}: {}", map.to_string().len());
    }
    assert_eq!(found, 9001);
    let sources = job(&objects).volume("state")["projected"]["sources"].as_array().expect("sources").len();
    assert_eq!(sources, parts.len() + 1, "and the index");
}

/// Users with SCRAM do not exist before the Job has run.
#[test]
fn the_job_logs_in_as_brokers_do() {
    let listeners = json!({
        "replication": { "tls": { "secret": "s" }, "authentication": { "plain": { "secret": "u" } } },
        "internal": { "authentication": { "scramSha512": { "secret": "other" } } },
    });
    let objects = platform(json!({ "kafka": { "listeners": listeners } }));
    let job = job(&objects);
    assert_eq!(job.property("security.protocol"), Some("SASL_SSL"));
    assert_eq!(job.secret("sasl.jaas.config"), Some(("u".into(), "brokers".into())));
    assert_eq!(job.secret("ssl.truststore.location"), Some(("s".into(), "ca.crt".into())));
    assert!(job.property("bootstrap.servers").is_some_and(|servers| servers.ends_with(":9091")));
}

/// Kafka need not come from cpgen.
#[test]
fn an_external_cluster_needs_only_the_job() {
    let values = |more: Value| {
        let external = json!({ "kafka": { "bootstrap": "k:9092" } });
        Objects::of(&merged(&json!({ "name": "orders", "external": external, "topics": { "a": {} } }), &more))
    };
    let workloads = |objects: &Objects| -> Vec<String> {
        let all = objects.0.iter().filter(|object| !object.pointer("/spec/template").unwrap_or(&Value::Null).is_null());
        all.map(|object| object["kind"].as_str().expect("a kind").to_owned()).collect()
    };
    assert_eq!(workloads(&values(json!({}))), ["Deployment", "Job"]);
    assert_eq!(workloads(&values(json!({ "provisioning": { "watcher": { "enabled": false } } }))), ["Job"]);
    let proxy = json!({ "restProxy": {}, "connect": { "enabled": false }, "ksql": { "enabled": false } });
    assert_eq!(
        workloads(&values(proxy)),
        ["Deployment", "Deployment", "Deployment", "Job"],
        "the defaults, without brokers"
    );
}

/// ksqlDB stores each statement with a checksum, so that the Job sees which ones ran.
#[test]
fn interactive_ksql_gets_its_statements_from_the_job() {
    let text = "-- all orders; ever\nSET 'auto.offset.reset' = 'earliest';\nCREATE  STREAM a (b INT) /* ; */ WITH (X='  ;');\nDROP STREAM a;\n";
    let queries = |text: &str| json!({ "queries": { "inline": text } });
    let objects = Objects::of(&json!({ "name": "orders", "ksql": queries(text) }));
    let [part] = &parts(&objects)[..] else { panic!("one ConfigMap is enough") };
    let first = &part["statements"]["1"];
    assert_eq!(first["statement"], "CREATE STREAM a (b INT) WITH (X='  ;');");
    assert_eq!(first["properties"], json!({ "auto.offset.reset": "earliest" }));
    assert_eq!(part["statements"]["2"]["statement"], "DROP STREAM a;");
    assert_eq!(part["ksql"], json!({ "main": { "url": "http://orders-ksql:8088" } }));
    // Comments and blanks change nothing.
    let same = Objects::of(&json!({ "name": "orders", "ksql": queries(&text.replace("-- all", "\n\t-- some")) }));
    assert_eq!(parts(&same), parts(&objects));
    for (statement, fix) in [
        ("INSERT INTO a (b) VALUES (1)", "producer"),
        ("CREATE SINK CONNECTOR a WITH (x='y')", "`connectors`"),
        ("CREATE STREAM IF NOT EXISTS a (b INT) WITH (x='y')", "remove `IF NOT EXISTS`"),
        ("SHOW STREAMS", "CREATE STREAM"),
    ] {
        let values = format!("ksql: {{ queries: {{ inline: {} }} }}", json!(statement));
        let messages = mistaken(&values, "\"", "interactive-queries");
        assert!(messages.contains(fix), "{messages}");
    }
}

/// The image of the brokers is on the nodes already.
#[test]
fn the_job_runs_in_the_image_of_the_brokers() {
    let kafka = json!({ "version": "8.2.0", "image": { "repository": "r.example.com/kafka" } });
    assert_eq!(job(&platform(json!({ "kafka": kafka }))).image(), "r.example.com/kafka:8.2.0");
    let external = json!({
        "platform": { "version": "8.2.0" }, "kafka": { "enabled": false, "image": { "tag": "own" } },
        "external": { "kafka": { "bootstrap": "k:9092" } }, "connect": { "groupId": "a" }, "ksql": { "serviceId": "a" },
    });
    let objects = platform(external);
    assert_eq!(job(&objects).image(), "confluentinc/cp-kafka:8.2.0");
    assert_eq!(job(&objects).property("bootstrap.servers"), Some("k:9092"));
}

#[test]
fn the_index_lists_the_current_jobs_even_if_there_are_none() {
    let index = |objects: &Objects| -> Value {
        serde_json::from_str(objects.file("orders-provisioning-index", "index.json")).expect("JSON")
    };
    let objects = platform(json!({}));
    assert_eq!(index(&objects)["scopes"], json!({ "": { "state": parts(&objects)[0]["state"], "owns": [] } }));
    for without in [json!({ "topics": null }), json!({ "provisioning": { "enabled": false } })] {
        assert_eq!(index(&platform(without)), json!({ "format": 1, "scopes": {} }));
    }
}

/// Kubernetes 1.32 and 1.33 answer the other order with a warning.
#[test]
fn the_watcher_mounts_the_source_without_items_first() {
    let objects = platform(json!({}));
    let volumes = objects.pod("orders-provisioning-watcher")["volumes"].as_array().expect("volumes");
    let state = volumes.iter().find(|volume| volume["name"] == "state").expect("the state");
    let sources = state["projected"]["sources"].as_array().expect("sources");
    let has_items: Vec<bool> = sources.iter().map(|source| source["configMap"]["items"].is_array()).collect();
    assert_eq!(has_items, [false, true]);
}

#[test]
fn a_change_replaces_the_watcher_and_no_other_pod() {
    let (before, after) = (platform(json!({})), platform(json!({ "topics": { "more": {} } })));
    let lasting = before.of_kind("Deployment").chain(before.of_kind("StatefulSet"));
    let changed: Vec<_> = lasting.filter(|one| !after.0.contains(one)).map(|one| &one["metadata"]["name"]).collect();
    assert_eq!(changed, ["orders-provisioning-watcher"]);
    assert_eq!(after.pod("orders-provisioning-watcher")["automountServiceAccountToken"], false);
    let folder = Folder::with(&[("old.yaml", "topics: { a: {} }"), ("new.yaml", "topics: { a: {}, b: {} }")]);
    assert_eq!(folder.run(&["diff", "old.yaml", "new.yaml", "--fail-on", "restart"]).code, 0);
}

#[test]
fn a_report_runs_once_and_nobody_waits_for_it() {
    for (repair, name, retries) in [(false, "provisioning-report", 0), (true, "provisioning", 6)] {
        let objects = platform(json!({ "provisioning": { "repair": repair } }));
        let template = &objects.get("CronJob", "orders-provisioning")["spec"]["jobTemplate"];
        assert_eq!(template["metadata"]["labels"]["app.kubernetes.io/name"], name);
        assert_eq!(template["spec"]["backoffLimit"], retries);
    }
}

#[test]
fn the_command_that_prunes_knows_every_kind() {
    let page = include_str!("../../docs/apply.md");
    let folders =
        std::fs::read_dir(project("templates")).expect("a folder").flatten().filter(|entry| entry.path().is_dir());
    let files = folders.flat_map(|folder| std::fs::read_dir(folder.path()).expect("a folder").flatten());
    let head = regex::Regex::new(r"(?m)^apiVersion: (\S+)\nkind: (\S+)").expect("a pattern");
    let kind = |text: String| head.captures(&text).map(|found| format!("{}/{}", &found[1], &found[2]));
    let kinds: Vec<String> = files.filter_map(|file| kind(std::fs::read_to_string(file.path()).ok()?)).collect();
    assert!(kinds.len() > 10, "{kinds:?}");
    for kind in kinds {
        assert!(pruned_kinds().iter().any(|one| one.ends_with(&kind)) || page.contains(&format!("`{kind}`")), "{kind}");
    }
}

/// Topics, the place of the mistake in them, and the rule.
const MISTAKES: &[(&str, &str, &str)] = &[
    ("{ 'a b': {} }", "'a b'", "topic-name"),
    ("{ a.b: {}, a_b: {} }", "a_b", "topic-name"),
    ("{ a: { replicas: 4 } }", "4", "too-few-brokers"),
    ("{ a: { config: { retention.hours: 2 } } }", "2", "unknown-property"),
    ("{ a: { config: { retention.ms: 7d } } }", "7d", "property-type"),
    ("{ a: { config: { log.retention.ms: 7 } } }", "7", "broker-property"),
    ("{ a: { partitions: 0 } }", "0", "out-of-range"),
    ("{ __consumer_offsets: {} }", "__", "internal-topic"),
    ("{ _schemas: { partitions: 1 } }", "_schemas", "internal-topic"),
    ("{ orders-connect-configs: {} }", "orders-connect", "internal-topic"),
];

#[test]
fn mistakes_are_found_where_they_are() {
    for (topics, at, rule) in MISTAKES {
        mistaken(&format!("name: orders\ntopics: {topics}\n"), at, rule);
    }
}
