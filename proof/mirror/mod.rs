//! The mirror of the documentation copies byte for byte, between two real clusters with a real Connect worker. And old
//! records survive a failover and a failback, also on a busy platform.

use std::process::Command;

use serde_json::Value;

use crate::real::build::{Line, libraries};
use crate::support::binary::{Folder, finish, project};
use crate::support::mirror::{recipes, state};

trials![
    the_documented_mirror_is_exact;
    long:
    old_records_survive_failover_and_failback,
    a_busy_platform_fails_over_and_back_twice,
    benchmark_of_the_drill,
];

/// Returns the class path with Kafka and the jars of these folders of `templates/`.
fn class_path(line: Line, jars: &[&str]) -> String {
    let own = jars.iter().map(|folder| format!(":{}", project(&format!("templates/{folder}/cpgen.jar")).display()));
    libraries(line).expect("the jars are there") + &own.collect::<String>()
}

/// Runs a Java program, and compares the lines that begin with `seen:`. It prints those with `measured:`.
fn sees(folder: &Folder, class_path: &str, arguments: &[&str], expected: &[&str]) {
    let mut java = crate::java::command();
    java.args(["-Xmx1200m", "-cp", class_path]);
    java.args(arguments).current_dir(&folder.0);
    let run = finish(java, b"");
    run.stdout.lines().filter(|line| line.starts_with("measured: ")).for_each(|line| eprintln!("{line}"));
    let seen: Vec<&str> = run.stdout.lines().filter_map(|line| line.strip_prefix("seen: ")).collect();
    assert_eq!(seen, expected, "{}\n{}", run.stdout, run.stderr);
}

fn the_documented_mirror_is_exact() {
    let folder = recipes();
    let plain = "mirrors.orders.source.tls=null,mirrors.orders.source.authentication=null,kafka.replicas=1";
    let state = state(&folder, &["--set", plain]);
    // An address of this machine that no other run uses.
    let [.., high, low] = std::process::id().to_be_bytes();
    let address = format!("127.{high}.{low}.30");
    for name in ["source", "checkpoint", "heartbeat"] {
        let mut config = state["connectors"][format!("mirror-orders-{name}")]["config"].clone();
        config["name"] = name.into();
        config["source.cluster.bootstrap.servers"] = format!("{address}:9001").into();
        config["target.cluster.bootstrap.servers"] = format!("{address}:9002").into();
        folder.write(&format!("{name}.json"), config.to_string());
    }
    let expected =
        ["first [0, -1] trace=abc-123", "last null trace=abc-123", "offset 2", "[_schemas, orders, stock-internal]"];
    let program = project("proof/mirror/Mirror.java").display().to_string();
    sees(&folder, &class_path(Line::V8, &["connect"]), &[&program, &address], &expected);
}

const WEST: &str = "\
name: west
kafka: { replicas: 1 }
mirrors:
  east: { source: { bootstrap: 'east:9092' }, excludedTopics: [unsynced-.*], tasks: 1 }
  unsynced: { source: { bootstrap: 'east:9092' }, topics: [unsynced-.*], schemas: false, syncTopicConfigs: false, tasks: 1 }
";

const EAST: &str = "\
name: east
kafka: { replicas: 1 }
mirrors:
  west: { source: { bootstrap: 'west:9092' }, excludedTopics: [unsynced-.*], tasks: 1 }
";

/// Writes the connectors of a platform, and what the Jobs of its plan read.
fn write_plan(folder: &Folder, platform: &str, flags: &[&str]) {
    let (values, plan) = (format!("{platform}.yaml"), format!("plan-{platform}-{}", flags.len()));
    let run = folder.run(&[&["plan", "failover", "-f", &values, "--output-dir", &plan], flags].concat());
    assert_eq!(run.code, 0, "{}", run.stderr);
    for file in folder.files().iter().filter(|file| file.starts_with(&plan) && file.contains("configmap")) {
        let object: Value = serde_yaml::from_str(&folder.read(file)).expect("YAML");
        let json = |key: &str| serde_json::from_str::<Value>(object["data"][key].as_str()?).ok();
        if let Some(work) = json("mirror.json") {
            folder.write(&format!("{platform}-{}.json", work["step"].as_str().expect("a step")), work.to_string());
        }
        if let Some(state) = json("state-0.json") {
            folder.write(&format!("{platform}.json"), state["connectors"].to_string());
        }
    }
}

/// Returns a folder with the plans of both platforms and these programs, and the class path for them.
fn prepared(west: &str, east: &str, programs: &[&str]) -> (Folder, String) {
    let folder = Folder::with(&[("west.yaml", west), ("east.yaml", east)]);
    write_plan(&folder, "west", &["--mirror", "east"]);
    write_plan(&folder, "west", &["--mirror", "east", "--back", "--set", "mirrors.east.state=stopped"]);
    write_plan(&folder, "east", &[]);
    write_plan(&folder, "east", &["--back", "--set", "mirrors.west.state=stopped"]);
    let class_path = class_path(Line::V8, &["connect", "mirroring"]) + ":classes";
    let mut javac = Command::new("javac");
    javac.args(["-proc:none", "-d", "classes", "-cp", &class_path]).current_dir(&folder.0);
    javac.args(programs.iter().map(|name| project(&format!("java/src/test/java/dev/cpgen/mirror/{name}.java"))));
    let compiled = finish(javac, b"");
    assert_eq!(compiled.code, 0, "{}", compiled.stderr);
    (folder, class_path)
}

/// Runs a program with Kafka 3.9 as `east` and Kafka 4 as `west`, which mirror each other in turn.
fn sees_across_versions(programs: &[&str], arguments: &[&str], expected: &[&str]) {
    let values = |name: &str, other: &str| {
        let soon = "refresh.topics.interval.seconds: 5, refresh.groups.interval.seconds: 5, \
                    emit.checkpoints.interval.seconds: 2, sync.group.offsets.interval.seconds: 2";
        let mirror = format!("{{ source: {{ bootstrap: '{other}:9092' }}, tasks: 2, config: {{ {soon} }} }}");
        format!("{{ name: {name}, kafka: {{ replicas: 1 }}, mirrors: {{ {other}: {mirror} }} }}")
    };
    let (folder, own) = prepared(
        &values("west", "east"),
        &values("east", "west"),
        &[programs, &["Ports", "Rendered", "Site"]].concat(),
    );
    let [east, west] = [Line::V7, Line::V8].map(|line| class_path(line, &["connect"]));
    sees(&folder, &own, &[arguments, &[&east, &west]].concat(), expected);
}

/// `CPGEN_SEED` draws other topics and records.
fn a_busy_platform_fails_over_and_back_twice() {
    let seed = std::env::var("CPGEN_SEED").unwrap_or("1".to_owned());
    let there = ["west has all records and offsets", "east needs no waiver", "five records stop it"];
    let back = ["east has all records and offsets", "west needs no waiver", "five records stop it"];
    let stall = ["the record of keyless-0 at offset 1 has no key, and the copy is compacted"];
    let control = ["the former source had records that the other had given up: true"];
    let expected = [&stall[..], &there, &back, &there, &back, &control].concat();
    sees_across_versions(&["BusyPlatform", "Drawn"], &["dev.cpgen.mirror.BusyPlatform", &seed], &expected);
}

fn benchmark_of_the_drill() {
    // The Job's JVM has its optimizing compiler, and about this heap.
    let arguments = ["-XX:TieredStopAtLevel=4", "-Xmx350m", "dev.cpgen.mirror.DrillBenchmark"];
    sees_across_versions(&["DrillBenchmark"], &arguments, &["delete has no gap", "compact has no gap"]);
}

/// The brokers of `east` keep records for ever and take 10 MiB, and those of `west` have Kafka's defaults.
fn old_records_survive_failover_and_failback() {
    let (folder, class_path) = prepared(WEST, EAST, &["Broker", "Ports", "Rendered", "ThereAndBack"]);
    let expected = [
        "west orders 9000 -1 2147483647",
        "west later 9000 -1 2147483647",
        "west unsynced-later 9000 -1 2147483647",
        "west unsynced-listed 9000 -1 2147483647",
        "west large 2 -1 2147483647",
        "compressed true",
        "emptied 0",
        "east orders 9000 -1 10485760",
        "east later 9000 -1 10485760",
        "east large 2 -1 10485760",
        "{billing={orders-0=1234}, connect-mail={orders-0=77}}",
    ];
    sees(&folder, &class_path, &["dev.cpgen.mirror.ThereAndBack"], &expected);
}
