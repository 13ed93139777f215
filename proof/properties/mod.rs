//! kafka-verdict agrees with the configuration classes of Kafka.
//!
//! `CPGEN_BLESS=1 cargo test --test proof -- --include-ignored properties` writes the tables in
//! `crates/kafka-verdict/data/` again, except those of Schema Registry, REST Proxy and ksqlDB, whose jars are not on Maven
//! Central.

use std::collections::BTreeSet;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use kafka_verdict::properties::read;
use kafka_verdict::property::{Property, Server, Type, Version, all, judge};
use kube_verdict::source::Severity;

use crate::real::Scope;
use crate::real::build::cache::{Inputs, artefact};
use crate::real::build::command::{command, run};
use crate::support::binary::project;

trials![values_are_refused_where_kafka_refuses_them, files_are_read_as_java_reads_them; long: tables_are_those_of_kafka];

/// The release for each minor version.
pub const RELEASES: [&str; 18] = [
    "2.6.3", "2.7.2", "2.8.2", "3.0.2", "3.1.2", "3.2.3", "3.3.2", "3.4.1", "3.5.2", "3.6.2", "3.7.2", "3.8.1",
    "3.9.2", "4.0.0", "4.1.1", "4.2.0", "4.3.1", "4.4.0",
];

const COPY: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies";

fn folder() -> PathBuf {
    project("proof/properties")
}

/// Returns the folder with the jars of a release. It is called like the minor version.
pub fn jars(release: &str) -> PathBuf {
    let (minor, _) = release.rsplit_once('.').expect("major.minor.patch");
    dependencies(&format!("properties-{minor}"), &folder().join("pom.xml"), minor, ("kafka", release))
}

/// Returns the folder `called` with the jars that a project of Maven needs. It reads a version from a property.
pub fn dependencies(name: &str, pom: &Path, called: &str, (property, version): (&str, &str)) -> PathBuf {
    let text = fs::read_to_string(pom).expect("the pom is read");
    let made = artefact(name, Inputs::new(version).text(&text), |place, log| {
        let mut maven = command("mvn");
        maven.args(["--batch-mode", "--quiet", "--file"]).arg(pom).args([COPY, "-DincludeScope=runtime"]);
        maven.arg(format!("-D{property}={version}"));
        run(maven.arg(format!("-DoutputDirectory={}", place.join(called).display())), log)
    });
    made.expect("the jars are downloaded").join(called)
}

fn java(mode: &str) -> Command {
    let mut java = crate::java::command();
    java.arg(folder().join("Properties.java")).arg(mode).stderr(Stdio::null());
    java
}

fn tables_are_those_of_kafka() {
    let output = Path::new(env!("CARGO_TARGET_TMPDIR")).join("properties");
    fs::create_dir_all(&output).expect("the folder is made");
    let status = java("tables").arg(&output).args(RELEASES.map(jars)).status().expect("java runs");
    assert!(status.success());
    let data = project("crates/kafka-verdict/data");
    let mut different = Vec::new();
    for entry in fs::read_dir(&output).expect("the tables are there") {
        let made = entry.expect("the tables are there").path();
        let committed = data.join(made.file_name().expect("a table has a name"));
        if std::env::var_os("CPGEN_BLESS").is_some() {
            fs::copy(&made, &committed).expect("a table is written");
        }
        if fs::read(&made).ok() != fs::read(&committed).ok() {
            different.push(committed);
        }
    }
    assert!(
        different.is_empty(),
        "CPGEN_BLESS=1 cargo test --test proof -- --include-ignored properties writes {different:?}"
    );
}

/// The servers whose classes are on Maven Central, and what `Properties.java` calls them.
const SERVERS: [(Server, &str); 8] = [
    (Server::Group, "group"),
    (Server::ZookeeperBroker, "broker"),
    (Server::Topic, "topic"),
    (Server::Connect, "connect"),
    (Server::Producer, "producer"),
    (Server::Consumer, "consumer"),
    (Server::Admin, "admin"),
    (Server::Streams, "streams"),
];

/// Properties with a check of their own that the tables do not have. The crate is silent where Kafka refuses a value.
const SILENT: [&str; 12] = [
    "application.server",
    "auto.offset.reset",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.voters",
    "follower.replication.throttled.replicas",
    "inter.worker.key.generation.algorithm",
    "inter.worker.signature.algorithm",
    "inter.worker.verification.algorithms",
    "leader.replication.throttled.replicas",
    "response.http.headers.config",
    "share.auto.offset.reset",
    "topology.optimization",
];

fn values_are_refused_where_kafka_refuses_them() {
    let (mut wrong, mut silent, mut total) = (Vec::new(), BTreeSet::new(), 0);
    // In the gate, the newest release and every fifth before it judge values.
    let stride = if Scope::is_long() { 1 } else { 5 };
    for release in RELEASES.into_iter().rev().step_by(stride) {
        let version = Version::parse(release).expect("a version");
        let cases: Vec<(Server, &str, Property, String)> = SERVERS
            .iter()
            .flat_map(|(server, name)| all(*server, version).map(move |property| (*server, *name, property)))
            .filter(|(.., property)| !property.is_documented)
            // Kafka loads classes, and the authorizer reads its properties later.
            .filter(|(.., property)| property.kind != Type::Class && !property.name.contains("acl.found"))
            .filter(|(.., property)| property.name != "super.users")
            .flat_map(|(server, name, property)| {
                values(&property).into_iter().map(move |v| (server, name, property, v))
            })
            .collect();
        let lines: Vec<String> =
            cases.iter().map(|(_, name, p, value)| format!("{name}\t{}\t{value}", p.name)).collect();
        let answers = answers(release, &lines.join("\n"));
        assert_eq!(answers.len(), cases.len());
        total += cases.len();
        for ((server, name, property, value), answer) in cases.iter().zip(&answers) {
            let mistake = judge(*server, version, property.name, value);
            let refuses = mistake.is_some_and(|mistake| mistake.severity == Severity::Error);
            let case = || format!("{release} {name} {}={value:?}: {answer}", property.name);
            match (refuses, answer.is_empty()) {
                (true, true) => wrong.push(format!("no error: {}", case())),
                (false, false) if !SILENT.contains(&property.name) => wrong.push(format!("silent: {}", case())),
                (false, false) => drop(silent.insert(property.name)),
                _ => {}
            }
        }
    }
    assert!(total > 100_000 / stride, "{total} values only");
    assert!(wrong.is_empty(), "{} of {total} answers differ:\n{}", wrong.len(), wrong.join("\n"));
    assert_eq!(silent.len(), SILENT.len(), "only {silent:?} are silent");
}

/// Returns right and wrong values: the limits of the property and of its type, its words, and what people write.
fn values(property: &Property) -> BTreeSet<String> {
    const ALWAYS: [&str; 24] = [
        "",
        " ",
        "abc",
        "true",
        "FALSE",
        "yes",
        "0",
        "1",
        "-1",
        "+1",
        " 7 ",
        "1.5",
        "1e3",
        "NaN",
        "10MB",
        "7d",
        "1_000",
        "32768",
        "2147483648",
        "9223372036854775808",
        "a,b",
        "a,,b",
        ",",
        "a,a",
    ];
    let mut values: BTreeSet<String> = ALWAYS.map(str::to_owned).into();
    for word in property.allowed.split(['[', ']', ',', ' ']).filter(|word| !word.is_empty() && *word != "...") {
        values.extend([
            word.to_owned(),
            word.to_uppercase(),
            word.to_lowercase(),
            format!("{word}x"),
            format!("{word},{word}"),
        ]);
        if let Ok(limit) = word.parse::<i64>() {
            values.extend([limit.saturating_sub(1).to_string(), limit.saturating_add(1).to_string()]);
        }
    }
    values.extend(property.default.map(str::to_owned));
    values
}

/// Asks Kafka about lines of server, property and value. An answer is empty if Kafka takes the value.
fn answers(release: &str, lines: &str) -> Vec<String> {
    said(java("judge").arg(jars(release)), lines)
}

/// Returns the lines that a program prints about its standard input.
fn said(java: &mut Command, input: &str) -> Vec<String> {
    let mut java = java.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("java runs");
    let mut stdin = java.stdin.take().expect("stdin is piped");
    let output = std::thread::scope(|scope| {
        scope.spawn(move || stdin.write_all(input.as_bytes()).expect("java reads"));
        java.wait_with_output().expect("java ends")
    });
    assert!(output.status.success(), "{}", output.status);
    String::from_utf8(output.stdout).expect("java prints text").lines().map(str::to_owned).collect()
}

/// All that has a meaning in a properties file. `é` has two bytes.
const PIECES: [&str; 16] =
    ["a", "é", "=", ":", " ", "\t", "\u{c}", "\n", "\r", "\r\n", "\\", "#", "!", "u", "\\u00e9", "\\ud83d\\ude00"];

fn files_are_read_as_java_reads_them() {
    let mut texts = vec![String::new()];
    let mut last = 0;
    for _ in 0..5 {
        let longest = last..texts.len();
        last = texts.len();
        for at in longest {
            let longer = PIECES.map(|piece| texts[at].clone() + piece);
            texts.extend(longer);
        }
    }
    let numbers = |text: &str| text.encode_utf16().map(|unit| unit.to_string()).collect::<Vec<_>>().join(",");
    let read = |text: &str| {
        let entries = read(text);
        let lines = entries.iter().map(|entry| format!("{}={} ", numbers(&entry.name), numbers(&entry.value)));
        if entries.iter().any(|entry| entry.is_malformed) { "malformed".to_owned() } else { lines.collect() }
    };
    // Java keeps half of a surrogate pair. Rust has U+FFFD in its place.
    let whole =
        |answer: String| answer.replace("55357,56832", "both").replace("56832", "65533").replace("both", "55357,56832");
    let answers: Vec<String> = said(&mut java("read"), &texts.join("\0")).into_iter().map(whole).collect();
    assert_eq!(answers.len(), texts.len());
    let differ = texts.iter().zip(&answers).filter(|(text, answer)| read(text) != **answer);
    let differ: Vec<_> = differ.map(|(text, answer)| format!("{text:?}: {answer}, not {}", read(text))).collect();
    assert!(differ.is_empty(), "{} of {}:\n{}", differ.len(), texts.len(), differ[..differ.len().min(20)].join("\n"));
}
