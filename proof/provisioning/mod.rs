//! The Java program makes topics, users, connectors, schemas and queries of real servers what its state says, and measures
//! consumer groups as Kafka's own tools do.

mod company;
mod debezium;
mod histories;
mod lifecycle;
mod logins;
mod measured;
mod moves;
mod oauth;
mod platform;
mod pod;
mod rendered;
mod replication;
mod site;
mod streaming;

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread;

use serde_json::{Value, json};

use crate::real::build::Line;
use crate::support::binary::{Folder, finish, project};
use company::a_tenfold_company_fits_into_its_pods;
use debezium::debezium_streams_rows_of_postgresql;
use histories::random_histories_end_in_the_last_values;
use lifecycle::the_second_day_does_no_harm;
use logins::the_password_of_a_login_can_have_any_character;
use measured::thousands_of_consumer_groups_fit_into_the_heap;
use moves::{a_failed_disk_is_drained_or_refused, no_job_waits_for_a_disk_that_fails};
use oauth::printed_clients_log_in_and_bad_tokens_do_not;
use platform::{Platform, check};
use pod::Manifests;
use streaming::connectors_and_clients_are_looked_after;

trials![
    the_jars_are_those_of_their_checked_source,
    kafka_4_3_becomes_what_the_state_says,
    consumer_groups_of_kafka_4_3_are_measured,
    moves_of_a_drain_stall_no_write,
    no_job_waits_for_a_disk_that_fails;
    long:
    the_password_of_a_login_can_have_any_character,
    the_second_day_does_no_harm,
    connectors_and_clients_are_looked_after,
    random_histories_end_in_the_last_values,
    moves_for_more_replicas_stall_no_write,
    replication_follows_the_brokers_of_kafka_4_3,
    replication_follows_the_brokers_of_kafka_3_9,
    a_failed_disk_is_drained_or_refused,
    moves_in_kafka_3_9_stall_no_write,
    kafka_3_9_becomes_what_the_state_says,
    consumer_groups_of_kafka_3_9_are_measured,
    thousands_of_topics_take_few_requests,
    thousands_of_consumer_groups_fit_into_the_heap,
    a_tenfold_company_fits_into_its_pods,
    debezium_streams_rows_of_postgresql,
    printed_clients_log_in_and_bad_tokens_do_not,
];

/// Maven runs the formatter, the linter and the unit tests too.
fn the_jars_are_those_of_their_checked_source() {
    let mut maven = Command::new("mvn");
    let output = maven.args(["--batch-mode", "verify"]).current_dir(project("java")).output().expect("mvn runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    for name in crate::links::programs() {
        let jars = [format!("java/target/cpgen-{name}.jar"), format!("templates/{name}/cpgen.jar")];
        let [made, committed] = jars.map(|jar| classes(&project(&jar)));
        assert!(made == committed, "the jar of {name} differs: run java/build with JDK 17");
    }
}

/// Returns the files in a jar. Its own bytes depend on the version of zlib.
fn classes(jar: &Path) -> Vec<(String, Vec<u8>)> {
    let folder = Folder::new();
    let mut unpack = Command::new("jar");
    assert!(unpack.arg("xf").arg(jar).current_dir(&folder.0).status().expect("jar runs").success());
    let files = folder.files().into_iter();
    let all: Vec<_> = files.map(|name| (name.clone(), fs::read(folder.0.join(name)).expect("a class"))).collect();
    assert!(!all.is_empty());
    all
}

fn kafka_3_9_becomes_what_the_state_says() {
    becomes_what_the_state_says(Line::V7);
}

fn kafka_4_3_becomes_what_the_state_says() {
    becomes_what_the_state_says(Line::V8);
}

fn consumer_groups_of_kafka_3_9_are_measured() {
    measured::works(Line::V7);
}

fn consumer_groups_of_kafka_4_3_are_measured() {
    measured::works(Line::V8);
}

fn replication_follows_the_brokers_of_kafka_4_3() {
    replication::one_broker_becomes_three_and_one_again(Line::V8);
}

fn replication_follows_the_brokers_of_kafka_3_9() {
    replication::one_broker_becomes_three_and_one_again(Line::V7);
}

fn moves_of_a_drain_stall_no_write() {
    moves::a_drain_stalls_no_write(Line::V8);
}

fn moves_for_more_replicas_stall_no_write() {
    moves::more_replicas_stall_no_write(Line::V8);
}

fn moves_in_kafka_3_9_stall_no_write() {
    moves::a_drain_stalls_no_write(Line::V7);
    moves::more_replicas_stall_no_write(Line::V7);
}

/// The states here have format 1, and so no record.
fn becomes_what_the_state_says(line: Line) {
    let mut platform = Platform::start(line, 3);
    create(&mut platform);
    check_rights(&platform);
    check_disks(&platform);
    repair(&platform);
    change(&platform);
    own(&platform);
    interrupt(&platform);
    delete(&platform);
    rendered::works(&platform);
}

/// Returns the statements of ksqlDB with their numbers.
fn statements(texts: &[&str]) -> Value {
    let one = |(number, text): (usize, &&str)| {
        let fields = json!({
            "server": "main", "number": number, "statement": text, "checksum": text, "properties": { "auto.offset.reset": "earliest" },
        });
        (number.to_string(), fields)
    };
    (1..).zip(texts).map(one).collect()
}

const CARTS: &str = "CREATE STREAM carts (id INT) WITH (KAFKA_TOPIC = 'shop.carts', VALUE_FORMAT = 'JSON');";
const LARGE: &str = "CREATE STREAM large AS SELECT * FROM carts;";

/// An Avro record whose last field may lack a default.
fn record(fields: &[&str], last: Value) -> String {
    let mut all: Vec<Value> = fields.iter().map(|name| json!({ "name": name, "type": "int", "default": 0 })).collect();
    all.push(last);
    json!({ "type": "record", "name": "Cart", "fields": all }).to_string()
}

fn wanted(platform: &Platform) -> Value {
    json!({
        "topics": {
            "orders": { "partitions": 2, "replicas": 1, "config": { "retention.ms": "86400000" } },
            "shop.carts": { "partitions": 1 },
        },
        "users": {
            "User:shop": {
                "scram": { "mechanism": "SCRAM-SHA-512", "name": "shop", "passwordFile": platform.path("password") },
                "quotas": { "producer_byte_rate": 10_485_760 },
                "acls": [{
                    "resource": "topic", "name": "shop.", "pattern": "prefixed", "operations": ["Write", "Describe"],
                    "host": "*", "permission": "allow",
                }],
            },
            "User:older": {
                "scram": { "mechanism": "SCRAM-SHA-256", "name": "older", "passwordFile": platform.path("password") },
            },
        },
        "connectors": {
            "lines": {
                "server": "main", "state": "running", "autoRestart": true,
                "config": { "connector.class": "FileStreamSource", "file": platform.path("password"), "topic": "lines" },
            },
        },
        "schemas": {
            "carts": { "type": "AVRO", "schema": record(&["id"], json!({ "name": "size", "type": "int" })), "compatibility": "FULL" },
            "all": { "type": "AVRO", "schema": "\"Cart\"", "references": [{ "name": "Cart", "subject": "carts" }] },
        },
        "statements": statements(&[CARTS, LARGE]),
    })
}

/// Everything is created, except entries with mistakes. The program begins before its servers.
fn create(platform: &mut Platform) {
    platform.folder.write("password", "first\n");
    let mut state = wanted(platform);
    state["topics"]["wrong"] = json!({ "config": { "retention.ms": "soon" } });
    state["users"]["User:wrong"] =
        json!({ "scram": { "mechanism": "SCRAM-SHA-512", "name": "wrong", "passwordFile": "/nowhere" } });
    state["connectors"]["wrong"] =
        json!({ "server": "main", "state": "running", "config": { "connector.class": "FileStreamSource" } });
    state["schemas"]["wrong"] = json!({ "type": "AVRO", "schema": "{" });
    state["statements"] = statements(&[CARTS, LARGE, "CREATE STREAM wrong;", "DROP STREAM large;"]);
    platform.want(&state);
    let program = platform.program(&[]);
    let run = thread::scope(|threads| {
        let run = threads.spawn(|| finish(program, b""));
        platform.start_servers();
        run.join().expect("the program ends")
    });
    check(
        run,
        1,
        "topic orders: created, partitions: 2
        topic shop.carts: created, partitions: 1
        topic wrong FAILED: Invalid value soon for configuration retention.ms: Not a number of type LONG. Correct the values.
        user shop: created, login with SCRAM-SHA-512
        user shop: ACLs added: allow describe on topic shop.*; allow write on topic shop.*
        user shop: quotas: producer_byte_rate none to 10485760
        user older: created, login with SCRAM-SHA-256
        user wrong FAILED: /nowhere cannot be read. Create the Secret that is mounted there.
        connector lines: created
        connector wrong FAILED: Connector configuration is invalid and contains the following 1 error(s): Missing required configuration \"topic\" which has no default value. You can also find the above list of errors at the endpoint `/connector-plugins/{connectorType}/config/validate`. Correct the values.
        schema carts: created
        schema all: created
        schema wrong FAILED: Either the input schema or one its references is invalid. Correct the values.
        statement 1: ran CREATE STREAM carts (id INT) WITH (KAFKA_TOPIC = 'shop.carts', VALUE_FORMAT = 'J...
        statement 2: ran CREATE STREAM large AS SELECT * FROM carts;
        statement 3 FAILED: Syntax error at line 1:1. Correct the values.
        statement 4 FAILED: it follows statement 3, which failed.
        topics: 2 created, 0 changed, 0 deleted, 0 unchanged, 1 failed
        users: 2 created, 0 changed, 0 deleted, 0 unchanged, 1 failed
        connectors: 1 created, 0 changed, 0 deleted, 0 unchanged, 1 failed
        schemas: 2 created, 0 changed, 0 deleted, 0 unchanged, 1 failed
        statements: 2 created, 0 changed, 0 deleted, 0 unchanged, 2 failed",
    );
    platform.want(&wanted(platform));
    platform.reports(0, &no_difference());
    platform.says(0, UNCHANGED);
}

fn no_difference() -> String {
    UNCHANGED.replace("0 created, 0 changed, 0 deleted,", "would create 0, change 0, delete 0;")
}

const UNCHANGED: &str = "
    topics: 0 created, 0 changed, 0 deleted, 2 unchanged, 0 failed
    users: 0 created, 0 changed, 0 deleted, 2 unchanged, 0 failed
    connectors: 0 created, 0 changed, 0 deleted, 1 unchanged, 0 failed
    schemas: 0 created, 0 changed, 0 deleted, 2 unchanged, 0 failed
    statements: 0 created, 0 changed, 0 deleted, 2 unchanged, 0 failed";

/// The user may write to its own topics, and to no others.
fn check_rights(platform: &Platform) {
    platform.produce("shop", "first", "shop.carts");
    platform.produce("shop", "first", "orders");
    platform.produce("shop", "guessed", "shop.carts");
    let offsets = platform.run("kafka-get-offsets", "--topic orders|shop.carts");
    assert_eq!(offsets.stdout, "orders:0:0\norders:1:0\nshop.carts:0:1\n", "{}", offsets.stderr);
}

/// No disk is completely free, and none needs to be if nothing is wanted.
fn check_disks(platform: &Platform) {
    // The check rounds to MiB, and new brokers may fill less than that of an empty file system.
    std::fs::write(format!("{}.ballast", platform.disk(1)), vec![1_u8; 2 << 20]).expect("the file is written");
    let full = platform.disks("1");
    assert_eq!((full.code, full.stdout.lines().count()), (0, 3), "{}{}", full.stdout, full.stderr);
    for broker in 1..=3 {
        let path = platform.disk(broker);
        let is_named = |line: &str| line.starts_with(&format!("{}: {path} has ", platform.address));
        assert!(full.stdout.lines().any(is_named), "{path}: {}", full.stdout);
    }
    let enough = platform.disks("0");
    assert_eq!((enough.code, enough.stdout.as_str()), (0, ""), "{}", enough.stderr);
}

/// Changes that somebody else made are reported and taken back.
fn repair(platform: &Platform) {
    let drift = "--alter --entity-type topics --entity-name orders --add-config retention.ms=5,max.message.bytes=99";
    platform.must("kafka-configs", drift);
    platform.shows("kafka-configs", "--describe --topic orders", |all| all.contains("retention.ms=5 "));
    platform.folder.write("password", "second");
    let differences = "
        topic orders: retention.ms 5 to 86400000, max.message.bytes 99 to default
        user shop: new password
        user older: new password
        topics: 0 created, 1 changed, 0 deleted, 1 unchanged, 0 failed
        users: 0 created, 2 changed, 0 deleted, 0 unchanged, 0 failed
        connectors: 0 created, 0 changed, 0 deleted, 1 unchanged, 0 failed
        schemas: 0 created, 0 changed, 0 deleted, 2 unchanged, 0 failed
        statements: 0 created, 0 changed, 0 deleted, 2 unchanged, 0 failed";
    platform.reports(
        1,
        "topic orders: would change retention.ms 5 to 86400000, max.message.bytes 99 to default
        user shop: would get a new password
        user older: would get a new password
        topics: would create 0, change 1, delete 0; 1 unchanged, 0 failed
        users: would create 0, change 2, delete 0; 0 unchanged, 0 failed
        connectors: would create 0, change 0, delete 0; 1 unchanged, 0 failed
        schemas: would create 0, change 0, delete 0; 2 unchanged, 0 failed
        statements: would create 0, change 0, delete 0; 2 unchanged, 0 failed",
    );
    platform.says(0, differences);
    platform.reports(0, &no_difference());
}

fn change(platform: &Platform) {
    let mut state = wanted(platform);
    state["topics"]["orders"]["partitions"] = json!(1);
    state["topics"]["shop.carts"]["partitions"] = json!(3);
    state["users"]["User:shop"]["acls"][0]["operations"] = json!(["Write", "Read"]);
    state["users"]["User:shop"]["quotas"] = json!({});
    state["connectors"]["lines"]["state"] = json!("paused");
    state["connectors"]["lines"]["config"]["topic"] = json!("others");
    state["connectors"]["failing"] = json!({
        "server": "main", "state": "running", "autoRestart": true,
        "config": { "connector.class": "FileStreamSink", "topics": "shop.carts", "file": "/nowhere/file" },
    });
    state["schemas"]["carts"]["schema"] = json!(record(&["id", "size"], json!({ "name": "weight", "type": "int" })));
    state["statements"] = statements(&[CARTS, "CREATE STREAM other AS SELECT * FROM carts;", "DROP STREAM large;"]);
    platform.want(&state);
    platform.says(
        1,
        "topic orders FAILED: it has 2 partitions, and Kafka cannot remove any. Write partitions: 2, or create a new topic with 1 and copy the records.
        topic shop.carts: 1 to 3 partitions
        user shop: ACLs added: allow read on topic shop.*
        user shop: ACLs removed: allow describe on topic shop.*
        user shop: quotas: producer_byte_rate 10485760 to none
        connector lines: new configuration: topic
        connector lines: running to paused
        connector failing: created
        connector failing: restarted, because task 0 failed: java.nio.file.NoSuchFileException: /nowhere/file
        connector failing FAILED: task 0 failed: java.nio.file.NoSuchFileException: /nowhere/file. 3 restarts did not help: look at the logs of Connect.
        schema carts FAILED: Schema being registered is incompatible with an earlier schema for subject \"carts\", details: [{errorType:'READER_FIELD_MISSING_DEFAULT_VALUE', description:'The field 'weight' at path '/fields' in the new schema has no default value and is missing in the old schema'}]. Correct the values.
        schema all FAILED: it refers to carts, which failed.
        statement 2 FAILED: it has changed after it ran. Restore its text from Git, and add a statement at the end that changes the result.
        statement 3 FAILED: it follows statement 2, which failed.
        topics: 0 created, 1 changed, 0 deleted, 0 unchanged, 1 failed
        users: 0 created, 1 changed, 0 deleted, 1 unchanged, 0 failed
        connectors: 0 created, 1 changed, 0 deleted, 0 unchanged, 1 failed
        schemas: 0 created, 0 changed, 0 deleted, 0 unchanged, 2 failed
        statements: 0 created, 0 changed, 0 deleted, 1 unchanged, 2 failed",
    );
}

/// Without a record, a team's Job only reports what its state does not list. `cpgen import` finds these users.
fn own(platform: &Platform) {
    platform.must("kafka-topics", "--create --topic till.old");
    let acl =
        "--add --allow-principal User:CN=till.a,O=x --operation Read --group till --resource-pattern-type prefixed";
    assert_eq!(platform.run("kafka-acls", acl).code, 0);
    let quota = "--alter --entity-type users --entity-name till.b --add-config producer_byte_rate=10485760";
    assert_eq!(platform.run("kafka-configs", quota).code, 0);
    let printed = [("kafka-acls", "--list", "till.a"), ("kafka-configs", "--describe --entity-type users", "till.b")]
        .map(|(tool, args, user)| platform.shows(tool, args, |all| all.contains(user)));
    let imported = Folder::new().feed(&["import", "users"], printed.concat().as_bytes());
    for part in [
        "  CN=till.a,O=x:\n    acls:\n      - groupPrefix: till\n        operations:\n          - Read\n",
        "  till.b:\n    quotas:\n      producerByteRate: 10485760\n",
        "  older:\n    authentication:\n      scramSha256:\n        secret: user-older\n",
    ] {
        assert!(imported.stdout.contains(part), "{part}{}\n{}", imported.stdout, printed.concat());
    }
    let owns = json!({ "topics": ["till."], "users": ["User:till.", "User:CN=till."], "connectors": ["till."] });
    platform.want(&json!({ "topics": { "till.new": {} }, "settings": { "owns": owns } }));
    let stays =
        "not listed, and stays: the record does not show that the team has listed it. `state: absent` deletes it.";
    platform.says(
        0,
        &format!(
            "topic till.new: created
            topic till.old: {stays}
            user CN=till.a,O=x: {stays}
            user till.b: {stays}
            topics: 1 created, 0 changed, 0 deleted, 0 unchanged, 0 failed
            users: 0 created, 0 changed, 0 deleted, 0 unchanged, 0 failed
            connectors: 0 created, 0 changed, 0 deleted, 0 unchanged, 0 failed"
        ),
    );
}

/// The program is killed while replicas move. The next run continues, and removes its own throttle only.
fn interrupt(platform: &Platform) {
    platform.fill("orders", 30_000);
    let topics = json!({ "orders": { "partitions": 2, "replicas": 3 } });
    let rate = "leader.replication.throttled.rate";
    platform.must("kafka-configs", &format!("--alter --broker 3 --add-config {rate}=2000000"));
    let record = json!({ "topic": "moves", "leaseSeconds": 5 });
    platform.want(&json!({ "topics": topics, "settings": { "record": record } }));
    let mut program = platform.program(&[]).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("java starts");
    let lines = BufReader::new(program.stdout.take().expect("it is piped")).lines().map_while(Result::ok);
    let moves = lines.into_iter().find(|line| line.contains("replicas"));
    program.kill().expect("it runs");
    program.wait().expect("it ends");
    assert_eq!(moves.as_deref(), Some("topic orders: 1 to 3 replicas"));
    let describe = "--describe --entity-type topics --entity-name orders";
    platform.shows("kafka-configs", describe, |all| all.contains("throttled"));

    platform.want(&json!({ "topics": topics, "settings": { "record": record, "moveThrottle": 1_000_000_000 } }));
    platform.says(
        0,
        "topic orders: replicas are in place, throttle removed
        topics: 0 created, 1 changed, 0 deleted, 0 unchanged, 0 failed",
    );
    platform.shows("kafka-configs", describe, |all| !all.contains("throttled"));
    platform.shows("kafka-configs", "--describe --entity-type brokers", |all| {
        let rates: Vec<&str> = all.lines().filter(|line| line.contains("throttled")).collect();
        matches!(rates[..], [only] if only.contains(rate))
    });
    platform.shows("kafka-topics", "--describe --topic orders", |all| all.contains("ReplicationFactor: 3"));
}

fn delete(platform: &Platform) {
    let absent = json!({ "absent": true });
    let connector = json!({ "absent": true, "server": "main" });
    let state = json!({
        "topics": { "orders": absent, "never": absent },
        "users": { "User:shop": absent, "User:older": absent },
        "connectors": { "lines": connector },
        "schemas": { "all": absent, "carts": absent },
    });
    platform.want(&state);
    platform.says(
        1,
        "FAILED: This run would delete 6 entries, and provisioning.maxDeletions allows 4. Nothing is changed. If all of them may go, write a higher number: orders, User:older, User:shop, lines, all, carts.",
    );
    // Access goes even while Connect is down, also that of a user with two mechanisms.
    platform.must("kafka-configs", "--alter --user shop --add-config SCRAM-SHA-256=[password=other]");
    let mut without_connect = state.clone();
    without_connect["settings"] = json!({ "maxDeletions": 6, "waitSeconds": 15 });
    without_connect["connect"] = json!({ "main": { "url": "http://127.0.0.1:1" } });
    platform.want(&without_connect);
    let stays = "it is not deleted while this run cannot count all entries that would go.";
    platform.says(
        1,
        &format!(
            "connector lines FAILED: http://127.0.0.1:1 does not answer. Look at the logs of the server if this lasts.
            topic orders FAILED: {stays}
            user shop: SCRAM-SHA-256 login removed
            user shop: SCRAM-SHA-512 login removed
            user older: SCRAM-SHA-256 login removed
            user shop: ACLs removed: allow read on topic shop.*; allow write on topic shop.*
            schema all FAILED: {stays}
            schema carts FAILED: {stays}
            topics: 0 created, 0 changed, 0 deleted, 1 unchanged, 1 failed
            users: 0 created, 0 changed, 2 deleted, 0 unchanged, 0 failed
            connectors: 0 created, 0 changed, 0 deleted, 0 unchanged, 1 failed
            schemas: 0 created, 0 changed, 0 deleted, 0 unchanged, 2 failed"
        ),
    );
    platform.want(&state);
    platform.says(
        0,
        "topic orders: deleted
        connector lines: deleted
        schema all: deleted
        schema carts: deleted
        topics: 0 created, 0 changed, 1 deleted, 1 unchanged, 0 failed
        users: 0 created, 0 changed, 0 deleted, 2 unchanged, 0 failed
        connectors: 0 created, 0 changed, 1 deleted, 0 unchanged, 0 failed
        schemas: 0 created, 0 changed, 2 deleted, 0 unchanged, 0 failed",
    );
}

fn thousands_of_topics_take_few_requests() {
    let mut platform = Platform::start(Line::V8, 1);
    let all = |config: Value| -> Value {
        (0..5000).map(|number| (format!("topic-{number}"), json!({ "partitions": 1, "config": config }))).collect()
    };
    for (config, shown) in
        [(json!({}), "Topic: topic-999"), (json!({ "retention.ms": "500000" }), "retention.ms=500000")]
    {
        let manifests = Manifests::of(&platform, &json!({ "topics": all(config) }));
        manifests.job("").ends(0, &["0 failed"]);
        // The broker learns of this one last.
        platform.shows("kafka-topics", "--describe --topic topic-999", |all| all.contains(shown));
        manifests.cron_job("").ends(0, &["topics: would create 0, change 0, delete 0; 5000 unchanged, 0 failed"]);
    }
    let writes = platform.requests(&["CreateTopics", "IncrementalAlterConfigs", "DescribeConfigs", "Produce"]);
    assert!((20..1000).contains(&writes), "{writes} requests");
}
