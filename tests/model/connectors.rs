//! Connectors in the values: what the Job reads, and what the workers of Connect need for them.

use serde_json::{Value, json};

use crate::model::provisioning::{job, parts};
use crate::support::instance::Instance;
use crate::support::platform::{Objects, merged, mistaken, refused};

fn platform(more: Value) -> Objects {
    let config = json!({ "connector.class": "JdbcSink", "topics": "orders", "tasks.max": 2 });
    let password = json!({ "connection.password": { "secret": "database", "key": "password" } });
    let connector = json!({ "config": config, "configFromSecrets": password });
    Objects::of(&merged(&json!({ "name": "orders", "connectors": { "sink": connector } }), &more))
}

const PASSWORD: &str = "${cpgen:/etc/cpgen/connector-secrets/database:password}";

#[test]
fn the_job_reads_what_the_values_say() {
    let more = json!({
        "paused": { "state": "paused", "autoRestart": false, "config": { "connector.class": "A" } },
        "old": { "state": "absent", "config": { "connector.class": "A" } },
    });
    let objects = platform(json!({ "connectors": more }));
    let [part] = &parts(&objects)[..] else { panic!("one ConfigMap is enough") };
    let wanted = json!({
        "sink": {
            "server": "main", "state": "running", "autoRestart": true,
            "config": {
                "connector.class": "JdbcSink", "topics": "orders", "tasks.max": "2", "connection.password": PASSWORD,
            },
        },
        "paused": {
            "server": "main", "state": "paused", "autoRestart": false, "config": { "connector.class": "A" },
        },
        "old": { "server": "main", "absent": true },
    });
    assert_eq!(part["connectors"], wanted);
    assert_eq!(part["connect"], json!({ "main": { "url": "http://orders-connect:8083" } }));
    assert!(part.get("topics").is_none(), "the Job leaves topics alone");
}

#[test]
fn only_the_workers_read_the_secrets() {
    let unused = json!({ "state": "absent", "configFromSecrets": { "a": { "secret": "gone", "key": "k" } } });
    let elsewhere = json!({
        "connect": "extra", "config": { "connector.class": "A" },
        "configFromSecrets": { "a": { "secret": "other", "key": "k" }, "b": { "secret": "other", "key": "k" } },
    });
    let objects = platform(json!({
        "connect": { "clusters": { "extra": {} }, "config": { "config.providers": "env" } },
        "connectors": { "sink": { "connect": "main" }, "old": merged(&unused, &json!({ "connect": "main" })), "other": elsewhere },
    }));
    for (cluster, secret, key) in [(None, "database", "password"), (Some("extra"), "other", "k")] {
        let workers = Instance::of(&objects, "connect", cluster);
        assert_eq!(workers.mount("connectors")["mountPath"], "/etc/cpgen/connector-secrets");
        let items = json!([{ "key": key, "path": format!("{secret}/{key}") }]);
        let sources = json!([{ "secret": { "name": secret, "items": items } }]);
        assert_eq!(workers.volume("connectors")["projected"]["sources"], sources);
        // The provider of the user stays.
        assert_eq!(workers.property("config.providers"), Some("env,cpgen"));
        assert_eq!(
            workers.property("config.providers.cpgen.param.allowed.paths"),
            Some("/etc/cpgen/connector-secrets")
        );
    }
    assert!(job(&objects).volume("logins").is_null());
    let without = Objects::of(&json!({ "name": "orders" }));
    assert_eq!(Instance::of(&without, "connect", None).property("config.providers"), None);
}

#[test]
fn the_job_logs_in_to_connect() {
    let tls = json!({ "secret": "tls", "password": { "secret": "tls", "key": "password" } });
    let objects = platform(json!({ "connect": { "tls": tls, "authentication": { "secret": "users" } } }));
    let main = json!({
        "url": "https://orders-connect:8083",
        "loginFile": "/etc/cpgen/logins/users/clients",
        "truststoreFile": "/etc/cpgen/logins/tls/truststore.jks",
    });
    assert_eq!(parts(&objects)[0]["connect"], json!({ "main": main }));
    let sources = job(&objects).volume("logins")["projected"]["sources"].clone();
    let names: Vec<&Value> = sources.as_array().expect("sources").iter().map(|one| &one["secret"]["name"]).collect();
    assert_eq!(names, ["tls", "users"]);
    assert_eq!(job(&objects).mount("logins")["mountPath"], "/etc/cpgen/logins");
}

/// The values, the place of the mistake in their last line, and the rule.
const MISTAKES: &[(&str, &str, &str)] = &[
    ("connectors: { a: { config: { connection.password: geheim } } }", "a:", "connector-class"),
    ("connectors: { a: { config: { topics: x } } }", "a:", "connector-class"),
    ("connectors: { a: { config: { connector.class: A, name: b } } }", "b }", "two-names"),
    (
        "connectors: { a: { config: { connector.class: A, connection.password: geheim } } }",
        "geheim",
        "secret-in-connector",
    ),
    (
        "connectors: { a: { config: { connector.class: A, uri: 'mongodb://me:geheim@db/x' } } }",
        "'mongo",
        "secret-in-connector",
    ),
    (
        "connectors: { a: { config: { connector.class: A, url: 'jdbc:x://db?password=geheim' } } }",
        "'jdbc",
        "secret-in-connector",
    ),
    (
        "connectors: { a: { config: { connector.class: A, aws.secret.access.key: geheim } } }",
        "geheim",
        "secret-in-connector",
    ),
    ("connectors: { a: { connect: b, config: { connector.class: A } } }", "b,", "unknown-connect"),
    ("connectors: { a: { state: gone, config: { connector.class: A } } }", "gone", "unknown-choice"),
    (
        "connectors: { a: { config: { connector.class: A }, configFromSecrets: { b: { secret: s } } } }",
        "b: { secret",
        "bad-reference",
    ),
    ("connect: { enabled: false }\nconnectors: { a: { state: absent } }", "a:", "missing-connect"),
    (
        "connect: { clusters: { b: {} } }\nconnectors: { a: { config: { connector.class: A } } }",
        "a:",
        "unknown-connect",
    ),
    (
        "connect: { version: 7.4.0 }\nconnectors: { a: { state: stopped, config: { connector.class: A } } }",
        "stopped",
        "unsupported-connector",
    ),
    (
        "connect: { enabled: false }\nexternal: { connect: { url: 'http://c' } }\n\
         connectors: { a: { config: { connector.class: A }, configFromSecrets: { b: { secret: s, key: k } } } }",
        "configFromSecrets",
        "unsupported-connector",
    ),
];

#[test]
fn mistakes_are_found_where_they_are() {
    for (values, at, rule) in MISTAKES {
        let messages = mistaken(values, at, rule);
        assert!(!messages.contains("geheim"), "{messages}");
    }
}

#[test]
fn a_request_for_offsets_reaches_the_job_unless_connect_would_refuse_it() {
    let entry =
        json!({ "partition": { "kafka_topic": "orders", "kafka_partition": 0 }, "offset": { "kafka_offset": 7 } });
    let own = json!({ "restartOnFailure": true, "offsets": { "id": "1", "set": [entry] } });
    let sink = &parts(&platform(json!({ "connectors": { "sink": own } })))[0]["connectors"]["sink"];
    assert_eq!(merged(sink, &own), *sink);
    for request in [
        json!({ "id": "1" }),
        json!({ "id": "1", "reset": true, "set": [entry] }),
        json!({ "id": "1", "set": [merged(&entry, &json!({ "offset": { "kafka_offset": -1 } }))] }),
        json!({ "id": "1", "set": [{ "partition": entry["partition"] }] }),
    ] {
        let values =
            json!({ "connectors": { "a": { "config": { "connector.class": "JdbcSink" }, "offsets": request } } });
        assert!(refused(&values).contains("[offset-request]"), "{request}");
    }
}
