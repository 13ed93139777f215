//! Teams: each has a Job for its own names, and nobody else may use them.

use serde_json::{Value, json};

use crate::support::instance::Instance;
use crate::support::platform::{Objects, merged, mistaken};

fn platform(more: Value) -> Objects {
    let connector = json!({
        "config": { "connector.class": "A" }, "configFromSecrets": { "password": { "secret": "database", "key": "k" } },
    });
    let shop = json!({
        "owns": ["shop.", "till-"],
        "topics": { "shop.orders": { "partitions": 12 }, "till-1": {} },
        "users": {},
        "connectors": { "shop.sink": connector },
    });
    Objects::of(&merged(&json!({ "name": "orders", "topics": { "audit": {} }, "teams": { "shop": shop } }), &more))
}

/// Returns the state that a Job reads.
fn state(objects: &Objects, job: &str) -> Value {
    serde_json::from_str(objects.file(&format!("{job}-state-0"), "state-0.json")).expect("the state is JSON")
}

#[test]
fn each_team_has_a_job_for_its_names() {
    let objects = platform(json!({}));
    let (whole, team) = (state(&objects, "orders-provisioning"), state(&objects, "orders-provisioning-shop"));
    assert_eq!(whole["topics"], json!({ "audit": { "config": {} } }));
    assert!(whole["settings"]["owns"].is_null() && whole["connectors"].is_null() && whole["connect"].is_null());
    assert_eq!(
        team["topics"],
        json!({ "shop.orders": { "partitions": 12, "config": {} }, "till-1": { "config": {} } })
    );
    // Sections that the team does not have stay as they are.
    let owns = json!({
        "topics": ["shop.", "till-"],
        "users": ["User:shop.", "User:CN=shop.", "User:till-", "User:CN=till-"],
        "connectors": ["shop.", "till-"],
    });
    assert_eq!(team["settings"]["owns"], owns);
    assert_eq!(team["connect"]["main"]["url"], "http://orders-connect:8083");
    let job = Instance::of(&objects, "provisioning", Some("shop"));
    assert_eq!(job.workload()["metadata"]["labels"]["cpgen.dev/team"], "shop");
    assert_eq!(job.volume("program")["projected"]["sources"][0]["configMap"]["name"], "orders-provisioning-program");
    let programs = objects
        .of_kind("ConfigMap")
        .filter(|map| !map["binaryData"].is_null() && map["metadata"]["labels"]["app.kubernetes.io/name"] != "kafka")
        .count();
    assert_eq!(programs, 3, "all Jobs have the same three jars");
    // The workers read the Secrets of all connectors.
    assert!(Instance::of(&objects, "connect", None).volume("connectors").to_string().contains("database"));
}

#[test]
fn a_change_of_one_team_runs_only_its_job() {
    let name = |objects: &Objects, team: Option<&str>| {
        Instance::of(objects, "provisioning", team).workload()["metadata"]["name"].clone()
    };
    let other = json!({ "shipping": { "owns": ["shipping."], "topics": { "shipping.boxes": {} } } });
    let before = platform(json!({ "teams": other }));
    let after = platform(json!({ "teams": merged(&other, &json!({ "shop": { "topics": { "till-1": null } } })) }));
    for (team, is_same) in [(None, true), (Some("shipping"), true), (Some("shop"), false)] {
        assert_eq!(name(&before, team) == name(&after, team), is_same, "{team:?}");
    }
}

/// Returns the patterns of topics that the team keeps, without those of Kafka Streams.
fn kept(more: Value) -> Vec<String> {
    let sweeping = json!({ "teams": { "shop": { "deleteUnlisted": true, "connectors": null } } });
    let team = state(&platform(merged(&sweeping, &more)), "orders-provisioning-shop");
    let all: Vec<String> = serde_json::from_value(team["settings"]["keep"]["topics"].clone()).expect("a list");
    all.into_iter().filter(|pattern| !pattern.starts_with("*-")).collect()
}

#[test]
fn topics_of_connectors_mirrors_and_queries_are_kept() {
    let mirror = json!({ "connector.class": "MirrorSourceConnector", "source.cluster.alias": "old" });
    let same_names = merged(&mirror, &json!({ "replication.policy.class": "a.IdentityReplicationPolicy" }));
    for (config, patterns) in [
        (
            json!({ "topics": "audit, shop.in", "errors.deadletterqueue.topic.name": "shop.dlq" }),
            &["shop.dlq", "shop.in"][..],
        ),
        (
            json!({ "topic.prefix": "shop.db", "schema.history.internal.kafka.topic": "shop.h" }),
            &["shop.db*", "shop.h"],
        ),
        (json!({ "topic.prefix": "shop", "database.user": "till-" }), &["shop*"]),
        (json!({ "topic": "a", "transforms.route.replacement": "till-x$1" }), &["till-x*"]),
        (json!({ "topic": "a", "transforms.route.replacement": "$3" }), &["*"]),
        (json!({ "database": "shop" }), &["*"]),
        (json!({ "topics.regex": ".*" }), &["*"]),
        (json!({ "topics.regex": "audit|till-in[.].*" }), &["till-in*"]),
        (
            merged(&mirror, &json!({ "source.cluster.bootstrap.servers": "orders-kafka:9092", "topics": "till-x" })),
            &["till-x*"],
        ),
        (merged(&mirror, &json!({ "source.cluster.bootstrap.servers": "old:9092", "topics": "till-x" })), &[]),
        (merged(&mirror, &json!({ "source.cluster.alias": "shop" })), &["shop.*"]),
        (merged(&same_names, &json!({ "topics": "audit|till-ab?" })), &["till-a*"]),
        (same_names, &["*"]),
        (mirror, &[]),
    ] {
        let config = merged(&json!({ "connector.class": "A" }), &config);
        assert_eq!(kept(json!({ "connectors": { "a": { "config": config } } })), patterns, "{config}");
    }
    let query = "CREATE STREAM big WITH (KAFKA_TOPIC='shop.big') AS SELECT * FROM `till-all`;";
    assert_eq!(kept(json!({ "ksql": { "queries": { "inline": query } } })), ["shop.big", "till-all"]);
    let team = state(&platform(json!({ "teams": { "shop": { "schemas": {} } } })), "orders-provisioning-shop");
    assert!(team["settings"]["keep"]["schemas"].as_array().expect("a list").contains(&json!("*-changelog-*")));
}

#[test]
fn watchers_stay_small_and_start_without_a_secret() {
    let team = |name: &str| {
        let user = |number| {
            let login = json!({ "scramSha512": { "secret": format!("{name}-{number}"), "key": "password" } });
            (format!("{name}.{number}"), json!({ "authentication": login }))
        };
        json!({ "owns": [format!("{name}.")], "users": (0..500).map(user).collect::<Value>() })
    };
    let teams = json!({ "shop": team("shop"), "watcher": team("watcher") });
    let objects = Objects::of(&json!({ "external": { "kafka": { "bootstrap": "k:9092" } }, "teams": teams }));
    let optional = objects.of_kind("Deployment").map(|one| one.to_string().matches("\"optional\":true").count());
    // The shared scripts are optional too.
    assert_eq!(optional.collect::<Vec<_>>(), [501, 501]);
}

#[test]
fn the_platform_can_forbid_grants_outside_a_team() {
    let values = "external: { kafka: { bootstrap: 'k:9092' } }\nprovisioning: { foreignGrants: forbid }\n";
    for acl in ["topic: payroll", "topicPrefix: a", "group: '*'", "cluster: true"] {
        let team =
            format!("teams: {{ a: {{ owns: [a.], users: {{ a.b: {{ acls: [{{ {acl}, operations: [All] }}] }} }} }} }}");
        mistaken(&format!("{values}{team}"), &format!("{{ {acl}"), "foreign-grant");
    }
}

/// Values, the place of the mistake in their last line, the rule, and a part of the fix.
const MISTAKES: &[(&str, &str, &str, &str)] = &[
    ("teams: { a: { owns: [a.], topics: { b: {} } } }", "b: {}", "foreign-entry", "begin with `a.`"),
    ("teams: { a: { owns: [a.], users: { CN=b: {} } } }", "CN=b", "foreign-entry", "begin with `a.`"),
    ("teams: { a: { owns: [a.] } }\ntopics: { a.b: {} }", "a.b", "foreign-entry", "teams.a.topics"),
    ("teams:\n  a: { owns: [a.] }\n  b: { owns: [b.], topics: { a.x: {} } }", "a.x", "foreign-entry", "teams.a.topics"),
    ("teams: { a: { owns: [x.] }, b: { owns: [x.y] } }", "x.y", "shared-prefix", "longer one than `x.`"),
    ("teams: { a: { topics: {} } }", "a: {", "team-prefix", "`owns: [a.]`"),
    ("teams: { a: { owns: [''] } }", "''", "team-prefix", "`a.`"),
    ("teams: { a: { owns: [_x] } }", "_x", "team-prefix", "`a.`"),
    ("teams: { a: { owns: ['a b'] } }", "'a b'", "team-prefix", "`a.`"),
    ("teams: { A: { owns: [a.] } }", "A:", "bad-format", "a-z"),
    (
        "name: orders\nteams: { a: { owns: [orders-], topics: {} } }",
        "orders-]",
        "internal-topic",
        "more than `orders-`",
    ),
    ("teams: { a: { owns: [a.], topics: { a.b: { replicas: 9 } } } }", "9", "too-few-brokers", "brokers"),
];

#[test]
fn mistakes_are_found_where_they_are() {
    for (values, at, rule, fix) in MISTAKES {
        let messages = mistaken(values, at, rule);
        assert!(messages.contains(fix), "{values}: {fix}\n{messages}");
    }
}
