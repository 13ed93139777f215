//! Offsets and restarts in a real Connect, quotas and groups in a real Kafka, and the order of a first install.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

use serde_json::{Value, json};

use super::lifecycle::{secured, secured_registry};
use super::platform::{Platform, until};
use super::pod::Manifests;
use crate::real::build::Line;
use crate::support::binary::project;
use crate::support::platform::merged;

pub fn connectors_and_clients_are_looked_after() {
    let mut platform = Platform::start(Line::V8, 1);
    platform.start_servers();
    quotas_and_groups_follow_the_values(&platform);
    a_server_waits_for_its_user_and_its_acls(&platform);
    offsets_move_once(&platform);
    the_watcher_restarts_what_is_not_paused(&platform);
    a_statement_waits_for_the_schema_of_a_team(&platform);
}

fn quotas_and_groups_follow_the_values(platform: &Platform) {
    let values = json!({
        "users": { "*": { "quotas": { "requestPercentage": 900 } } },
        "clientQuotas": { "*": { "producerByteRate": "1Gi" }, "batch": { "consumerByteRate": "1Mi" } },
        "groups": { "workers": { "config": { "share.auto.offset.reset": "earliest" } } },
    });
    let mut cluster = Manifests::of(platform, &values);
    cluster
        .job("")
        .ends(0, &["clients: 0 created, 2 changed", "group workers: share.auto.offset.reset default to earliest"]);
    for (entities, expected) in [
        ("--user-defaults", "request_percentage=900"),
        ("--client-defaults", "producer_byte_rate=1.07"),
        ("--client batch", "consumer_byte_rate=1048576"),
        ("--group workers", "share.auto.offset.reset=earliest"),
    ] {
        let described = platform.must("kafka-configs", &format!("--describe {entities}"));
        assert!(described.contains(expected), "{described}");
    }
    platform.must("kafka-configs", "--alter --group workers --add-config consumer.session.timeout.ms=50000");
    cluster.job("").ends(0, &["group workers: drift, would change consumer.session.timeout.ms 50000 to default"]);
    let emptied = cluster.apply(&json!({ "clientQuotas": { "batch": {} }, "groups": { "workers": {} } }));
    emptied.job("").ends(0, &["consumer_byte_rate 1048576 to none", "share.auto.offset.reset earliest to default"]);
    emptied.cron_job("").ends(0, &[]);
}

/// A tool of Kafka stands for the server.
fn a_server_waits_for_its_user_and_its_acls(platform: &Platform) {
    platform.folder.write("etc/logins/users/clients", "a.Module required username=platform;");
    platform.folder.write("etc/logins/late/password", "secret");
    platform.produce("late", "secret", "lines");
    platform.folder.write("startup", format!("file={}\nprefix=\nacls=true\n", platform.path("user.properties")));
    let agent = format!("-javaagent:{}={}", project("templates/startup/cpgen.jar").display(), platform.path("startup"));
    let mut tool = platform.own("startup", "kafka.tools.StorageTool");
    let mut server =
        tool.arg("random-uuid").env("JAVA_TOOL_OPTIONS", agent).stdout(Stdio::piped()).spawn().expect("java runs");
    let mut lines = BufReader::new(server.stdout.take().expect("a pipe")).lines().map_while(Result::ok);
    let login = json!({ "scramSha512": { "secret": "late", "key": "password" } });
    for (reason, acls) in [
        ("Kafka refuses the login of this server", json!([])),
        (
            "the user of this server has no ACLs",
            json!([{ "cluster": true, "operations": ["Describe", "DescribeConfigs"] }]),
        ),
    ] {
        assert_eq!(lines.next(), Some(format!("waiting for provisioning: {reason}")));
        Manifests::of(platform, &secured(json!({ "users": { "late": { "authentication": login, "acls": acls } } })))
            .job("")
            .ends(0, &[]);
    }
    let rest: Vec<String> = lines.collect();
    assert!(server.wait().expect("it ends").success() && rest.len() == 1, "{rest:?}");
}

fn sink(platform: &Platform, file: &str) -> Value {
    json!({ "config": { "connector.class": "FileStreamSink", "topics": "lines", "file": platform.path(file) } })
}

fn offsets_move_once(platform: &Platform) {
    platform.folder.write("in.txt", "a\nb\nc\nd\n");
    let file = platform.path("in.txt");
    let source = json!({
        "config": { "connector.class": "FileStreamSource", "topic": "lines", "file": file },
        "offsets": { "id": "start", "set": [{ "partition": { "filename": file }, "offset": { "position": 2 } }] },
    });
    let job = |offsets: Value| {
        let out = merged(&sink(platform, "out.txt"), &json!({ "offsets": offsets }));
        Manifests::of(
            platform,
            &json!({ "topics": { "lines": { "partitions": 1 } }, "connectors": { "in": source, "out": out } }),
        )
        .job("")
    };
    let sink_has = |letters: &str| {
        until(letters, || {
            fs::read_to_string(platform.path("out.txt")).is_ok_and(|text| text.replace('\n', "") == letters)
        })
    };
    job(Value::Null).ends(0, &["connector in: set its offsets (request `start`)"]);
    sink_has("bcd");
    let reset = json!({ "id": "all", "reset": true });
    let logs = [(); 2].map(|()| job(reset.clone()).start()).map(|pod| pod.ends(0, &[])).concat();
    assert!(logs.matches("reset its offsets").count() == 1 && logs.contains("its offsets were"), "{logs}");
    sink_has("bcdbcd");
    let last =
        json!({ "partition": { "kafka_topic": "lines", "kafka_partition": 0 }, "offset": { "kafka_offset": 2 } });
    job(json!({ "id": "last", "set": [last] })).ends(0, &["connector out: stopped to running"]);
    sink_has("bcdbcdd");
    job(reset).ends(0, &["`all` is used", "connectors: 0 created, 0 changed"]);
    sink_has("bcdbcdd");

    // A new connector continues at the offsets of a deleted one, unless these were deleted too.
    let both = |source: &Value, sink: &Value| {
        Manifests::of(platform, &json!({ "connectors": { "in": source, "out": sink } })).job("")
    };
    let (source, out) = (json!({ "config": source["config"] }), sink(platform, "out.txt"));
    let absent = json!({ "state": "absent" });
    both(&absent, &absent).ends(0, &["connector in: deleted"]);
    platform.folder.write("in.txt", "a\nb\nc\nd\ne\n");
    let retired = merged(&absent, &json!({ "offsets": { "id": "end", "delete": true } }));
    both(&retired, &absent).ends(1, &["it does not exist"]);
    both(&source, &out).ends(0, &[]);
    sink_has("bcdbcdde");
    both(&retired, &retired).ends(0, &["connector in: reset its offsets", "connector out: reset its offsets"]);
    assert_eq!(platform.ask("/connectors"), json!([]));
    both(&retired, &retired).ends(0, &[]);
    both(&source, &out).ends(0, &[]);
    sink_has("bcdbcddebcdeabcde");
}

/// A sink fails when it starts without the folder of its file.
fn the_watcher_restarts_what_is_not_paused(platform: &Platform) {
    platform.folder.write("sinks/empty", "");
    let connector = |file| merged(&sink(platform, file), &json!({ "restartOnFailure": true }));
    let cluster = Manifests::of(
        platform,
        &json!({ "connectors": { "healed": connector("sinks/a"), "held": connector("sinks/b") } }),
    );
    let watcher = cluster.watcher().ready();
    let url = |path: &str| format!("http://{}:8083/connectors/{path}", platform.address);
    let is = |name: &str, part: &str, state: &str| {
        platform.ask(&format!("/connectors/{name}/status")).pointer(part).is_some_and(|now| now == state)
    };
    ureq::put(url("held/pause")).send_empty().expect("it pauses");
    until("the pause", || is("held", "/connector/state", "PAUSED"));
    fs::remove_dir_all(platform.path("sinks")).expect("the folder goes");
    for name in ["held", "healed"] {
        ureq::post(url(&format!("{name}/tasks/0/restart"))).send_empty().expect("it restarts");
    }
    watcher.says(&["connector healed: restarted, because task 0 failed"]);
    platform.folder.write("sinks/empty", "");
    until("the task", || is("healed", "/tasks/0/state", "RUNNING") && platform.folder.has("sinks/a"));
    assert!(
        is("held", "/connector/state", "PAUSED") && !watcher.log().contains("held: restarted"),
        "{}",
        watcher.log()
    );
}

fn a_statement_waits_for_the_schema_of_a_team(platform: &Platform) {
    platform.folder.write("cart.avsc", super::record(&[], json!({ "name": "size", "type": "int" })));
    let cluster = Manifests::of(
        platform,
        &json!({
            "schemaRegistry": secured_registry(),
            "teams": { "shop": { "owns": ["shop."], "schemas": { "shop.carts-value": { "file": "cart.avsc" } } } },
            "ksql": { "queries": { "inline": "CREATE STREAM carts WITH (KAFKA_TOPIC='shop.carts', VALUE_FORMAT='AVRO');" } },
        }),
    );
    let early = cluster.job("").start();
    early.says(&["statement 1 waits: Schema for message values"]);
    cluster.job("shop").ends(0, &["schemas: 1 created"]);
    early.ends(0, &["statement 1: ran CREATE STREAM"]);
}
