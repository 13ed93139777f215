//! Rendered Jobs and the watcher on the second day: a revert, a rename, two runs at once, and what others have made.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;

use serde_json::{Value, json};

use super::platform::Platform;
use super::pod::Manifests;
use crate::real::build::Line;
use crate::support::platform::merged;

const PASSWORD: &str = "etc/logins/shop/password";

pub fn the_second_day_does_no_harm() {
    let mut platform = Platform::start(Line::V8, 1);
    platform.start_servers();
    platform.folder.write("etc/logins/users/clients", "a.Module required username=platform;");
    platform.folder.write(PASSWORD, "first");
    the_last_values_win(&platform);
    adoption_keeps_records(&platform);
    a_team_deletes_what_it_listed(&platform);
    leftovers_do_nothing(&platform);
    a_statement_runs_once(&platform);
    references_follow_their_file(&platform);
    a_connector_runs_in_one_cluster(&platform);
    without_a_record_only_absent_deletes(&platform);
    a_watcher_without_entries_finds_what_is_set_by_hand(&platform);
}

pub fn secured(more: Value) -> Value {
    let plain = json!({ "authentication": { "plain": { "secret": "users" } } });
    let apps = json!({ "port": 9094, "authentication": { "scramSha512": {} } });
    let listeners = json!({ "replication": plain, "internal": plain, "apps": apps });
    merged(&json!({ "kafka": { "authorization": { "superUsers": ["broker"] }, "listeners": listeners } }), &more)
}

fn shop(retention: i64, writable: &[&str]) -> Value {
    let acls: Value = writable.iter().map(|topic| json!({ "topic": topic, "operations": ["Write"] })).collect();
    let login = json!({ "scramSha512": { "secret": "shop", "key": "password" } });
    secured(json!({
        "topics": { "payments": { "config": { "retention.ms": retention } } },
        "users": { "shop": { "authentication": login, "acls": acls } },
    }))
}

fn the_last_values_win(platform: &Platform) {
    let (a, b) = (shop(-1, &["payments"]), shop(3_600_000, &["payments", "salaries"]));
    let mut cluster = Manifests::of(platform, &a);
    cluster.job("").ends(0, &["topic payments: created"]);
    cluster.apply(&b).job("").ends(0, &["retention.ms -1 to 3600000", "allow write on topic salaries"]);
    let late = cluster.job("");
    let watcher = cluster.apply(&a).watcher().ready();
    assert!(watcher.log().contains("user shop: ACLs removed: allow write on topic salaries"));
    let late = late.start();
    late.says(&["The record has later values"]);
    late.mount(&cluster);
    late.ends(0, &["Other values were applied"]);
    cluster.cron_job("").ends(0, &[]);

    // A new password repairs no drift, and neither does the Job that Flux creates again.
    platform.must("kafka-acls", "--add --deny-principal User:shop --operation All --topic salaries");
    platform.folder.write(PASSWORD, "second");
    watcher.says(&["user shop: new password"]);
    platform.produce("shop", "first", "payments");
    platform.produce("shop", "second", "payments");
    let offsets = platform.must("kafka-get-offsets", "--topic payments");
    assert_eq!(offsets, "payments:0:1\n");
    platform.must("kafka-configs", "--alter --user shop --add-config SCRAM-SHA-512=[password=locked]");
    // Only a login would show that password, and an unchanged Job tries none.
    let repeated = cluster.job("").ends(0, &["drift, would remove ACLs: deny all on topic salaries"]);
    assert!(!repeated.contains("password"), "{repeated}");
    cluster.cron_job("").ends(1, &["user shop: would remove ACLs", "user shop: would get a new password"]);
}

fn adoption_keeps_records(platform: &Platform) {
    platform.must("kafka-topics", "--create --topic ledger --config cleanup.policy=compact --config retention.ms=-1");
    platform.must("kafka-topics", "--create --topic brief --config retention.ms=60000");
    let cluster = Manifests::of(platform, &json!({ "topics": { "ledger": {}, "brief": {} } }));
    let refused = "topic ledger FAILED: it has `cleanup.policy: compact` and `retention.ms: -1`";
    cluster.job("").ends(1, &[refused, "topic brief: retention.ms 60000 to default"]);
}

fn a_team_deletes_what_it_listed(platform: &Platform) {
    let foreign = ["shop.app-join-subscription-response-topic", "shop.dlq", "shop.scratch"];
    for topic in foreign {
        platform.must("kafka-topics", &format!("--create --topic {topic}"));
    }
    let sink = json!({ "state": "stopped", "config": {
        "connector.class": "FileStreamSink", "topics": "payments", "errors.deadletterqueue.topic.name": "shop.dlq",
    } });
    let team = |name: &str, more: Value| {
        let team = json!({ "owns": ["shop."], "topics": {}, "connectors": { "shop.sink": sink } });
        json!({ "teams": { name: merged(&team, &more) } })
    };
    let first = team("shop", json!({ "topics": { "shop.orders": {} }, "connectors": { "shop.old": sink } }));
    let mut cluster = Manifests::of(platform, &first);
    cluster
        .job("shop")
        .ends(0, &["topic shop.scratch: not listed, and stays", "topics: 1 created, 0 changed, 0 deleted"]);
    let renamed = cluster.apply(&team("store", json!({})));
    renamed.job("store").ends(0, &["topic shop.orders: deleted", "connector shop.old: deleted"]);
    let sweeping = cluster.apply(&team("store", json!({ "deleteUnlisted": true })));
    sweeping.job("store").ends(0, &["topic shop.scratch: deleted"]);
    assert_eq!(platform.must("kafka-topics", "--list --topic shop.*").lines().collect::<Vec<_>>(), foreign[..2]);
}

fn leftovers_do_nothing(platform: &Platform) {
    let values = json!({
        "provisioning": { "repair": true },
        "topics": { "ledger": { "state": "absent" } },
        "teams": { "shop": { "owns": ["shop."], "topics": { "shop.dlq": { "state": "absent" } } } },
    });
    let mut cluster = Manifests::of(platform, &values);
    cluster.apply(&json!({}));
    for team in ["", "shop"] {
        cluster.cron_job(team).ends(0, &["The values no longer have this Job"]);
    }
    cluster.watcher().ready();
    assert_eq!(platform.must("kafka-topics", "--list --topic ledger|shop.dlq"), "ledger\nshop.dlq\n");
}

fn a_watcher_without_entries_finds_what_is_set_by_hand(platform: &Platform) {
    platform.must("kafka-configs", "--alter --user-defaults --add-config producer_byte_rate=9000000");
    let cluster = Manifests::of(platform, &json!({ "provisioning": { "watcher": { "always": true } } }));
    cluster.job("").ends(0, &[]);
    cluster.watcher().ready().says(&["Found client-quota: user *: producer_byte_rate=9000000"]);
}

fn a_statement_runs_once(platform: &Platform) {
    let repeatable = "CREATE OR REPLACE STREAM large AS SELECT * FROM carts;".repeat(20);
    let repeatable = format!("{repeatable}INSERT INTO large SELECT * FROM carts;TERMINATE CPGEN_22;");
    let values = json!({ "ksql": { "queries": { "inline": format!("{}{repeatable}", super::CARTS) } } });
    let cluster = Manifests::of(platform, &values);
    cluster.cron_job("").ends(1, &["statement 1: would run CREATE STREAM"]);
    let logs = [(); 3].map(|()| cluster.job("").start()).map(|pod| pod.ends(0, &[])).concat();
    assert_eq!(logs.matches(": ran ").count(), 23, "{logs}");
    let again = json!({ "ksql": { "queries": { "inline": format!("{0}{repeatable}{0}", super::CARTS) } } });
    Manifests::of(platform, &again).job("").ends(1, &["already exists. Write CREATE OR REPLACE"]);
}

/// The settings of the registry that `start_servers` runs.
pub fn secured_registry() -> Value {
    json!({
        "tls": { "secret": "registry", "password": { "secret": "registry", "key": "password" } },
        "authentication": { "secret": "logins" },
    })
}

fn references_follow_their_file(platform: &Platform) {
    let field = json!({ "name": "size", "type": "int" });
    platform.folder.write("old.avsc", super::record(&[], field.clone()));
    platform.folder.write("new.avsc", super::record(&["id"], field));
    platform.folder.write("list.avsc", r#"{ "type": "array", "items": "Cart" }"#);
    let registry = secured_registry();
    let job =
        |schemas: Value| Manifests::of(platform, &json!({ "schemaRegistry": registry, "schemas": schemas })).job("");
    let list = json!({ "file": "list.avsc", "references": [{ "name": "Cart", "subject": "cart" }] });
    let both = |file: &str| json!({ "cart": { "file": file }, "list": list });
    job(both("old.avsc")).ends(0, &["schemas: 2 created"]);
    job(both("new.avsc")).ends(0, &["schema list: new version after version 1"]);
    job(both("old.avsc")).ends(0, &["schema list: the values have version 1, and version 2 stays the latest"]);
    job(json!({ "cart": { "state": "absent" } })).ends(1, &["schema cart FAILED: a version of list refers to it"]);
}

/// The second cluster has only a failed connector, and accepts every request.
fn a_connector_runs_in_one_cluster(platform: &Platform) {
    let listener = TcpListener::bind((platform.address.as_str(), 0)).expect("a free port");
    let big = format!("http://{}", listener.local_addr().expect("an address"));
    std::thread::spawn(move || {
        let mut state = "FAILED";
        for mut stream in listener.incoming().flatten() {
            let head: String =
                BufReader::new(&stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
            if head.starts_with("PUT /connectors/broken/stop") {
                state = "STOPPED";
            }
            let broken =
                json!({ "info": { "config": { "name": "broken" } }, "status": { "connector": { "state": state } } });
            write!(stream, "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{}", json!({ "broken": broken }))
                .expect("it is sent");
        }
    });
    platform.want(&json!({
        "connect": { "main": { "url": format!("http://{}:8083", platform.address) }, "big": { "url": big } },
        "connectors": { "shop.sink": { "server": "big" }, "broken": { "server": "big", "state": "stopped" } },
    }));
    platform.says(
        1,
        "connector shop.sink FAILED: it runs in the Connect cluster main, and would run twice. First apply it with `connect: main` and `state: absent`. The offsets of a source do not move.
        connector broken: failed to stopped
        connectors: 0 created, 1 changed, 0 deleted, 0 unchanged, 1 failed",
    );
}

fn without_a_record_only_absent_deletes(platform: &Platform) {
    platform.must(
        "kafka-acls",
        "--add --allow-principal User:shop --operation All --topic till. --resource-pattern-type prefixed",
    );
    platform.produce("shop", "locked", "payments");
    let job = |topics: Value| {
        let cluster = Manifests::of(platform, &json!({ "teams": { "till": { "owns": ["till."], "topics": topics } } }));
        cluster.job("till").with(&["--client", &platform.path("user.properties")])
    };
    job(json!({ "till.a": {}, "till.b": {} })).ends(0, &["WARNING: there is no record", "2 created"]);
    job(json!({ "till.b": { "state": "absent" } })).ends(0, &["till.a: not listed, and stays", "till.b: deleted"]);
    // The topic of an application is never taken for the record.
    let wrong = json!({ "topics": { "a": {} }, "provisioning": { "recordTopic": "payments" } });
    Manifests::of(platform, &wrong).job("").ends(1, &["Topic payments, offset 0: another program wrote this record"]);
    assert_eq!(platform.must("kafka-get-offsets", "--topic payments"), "payments:0:2\n");
}
