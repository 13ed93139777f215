//! The mirror of the documentation copies byte for byte, between two real clusters with a real Connect worker. And old
//! records survive a failover and a failback.

use std::process::Command;

use serde_json::Value;

use crate::real::build::{Line, libraries};
use crate::support::binary::{Folder, finish, project};
use crate::support::mirror::{recipes, state};

trials![the_documented_mirror_is_exact, old_records_survive_failover_and_failback];

/// Returns the class path with Kafka and the jars of these folders of `templates/`.
fn class_path(jars: &[&str]) -> String {
    let own = jars.iter().map(|folder| format!(":{}", project(&format!("templates/{folder}/cpgen.jar")).display()));
    libraries(Line::V8).expect("the jars are there") + &own.collect::<String>()
}

/// Runs a Java program, and compares the lines that begin with `seen:`.
fn sees(folder: &Folder, class_path: &str, arguments: &[&str], expected: &[&str]) {
    let mut java = Command::new("java");
    java.args(["-Xmx1200m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", class_path]);
    java.args(arguments).current_dir(&folder.0);
    let run = finish(java, b"");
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
    sees(&folder, &class_path(&["connect"]), &[&program, &address], &expected);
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

/// The brokers of `east` keep records for ever and take 10 MiB, and those of `west` have Kafka's defaults.
fn old_records_survive_failover_and_failback() {
    let folder = Folder::with(&[("west.yaml", WEST), ("east.yaml", EAST)]);
    write_plan(&folder, "west", &["--mirror", "east"]);
    write_plan(&folder, "east", &[]);
    write_plan(&folder, "east", &["--back", "--set", "mirrors.west.state=stopped"]);
    let class_path = class_path(&["connect", "mirroring"]) + ":classes";
    let mut javac = Command::new("javac");
    javac.args(["-proc:none", "-d", "classes", "-cp", &class_path]).current_dir(&folder.0);
    javac.args(
        ["Broker", "ThereAndBack"].map(|name| project(&format!("java/src/test/java/dev/cpgen/mirror/{name}.java"))),
    );
    let compiled = finish(javac, b"");
    assert_eq!(compiled.code, 0, "{}", compiled.stderr);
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
