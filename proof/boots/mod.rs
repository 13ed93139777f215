//! Rules that predict a refused start are right: real nodes of Kafka stop with each bad example, and start with each good
//! one.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use kafka_verdict::properties::of_variable;
use kafka_verdict::rules::rules;
use kube_verdict::rules::Rule;
use serde_json::Value;

use crate::properties::jars;
use crate::support::binary::{Folder, project};

trials![nodes_stop_where_a_rule_says_so, java_stops_where_a_rule_says_so];

/// Good examples that need what no test machine has: the jars of Confluent, a ZooKeeper, a certificate, or a server for
/// logins.
const ELSEWHERE: [&str; 4] = ["missing-class", "pem-store", "token-address", "zookeeper-gone"];

/// The rules about options of Java.
const OF_JAVA: [&str; 2] = ["heap-options", "java-option"];

/// The release for each version that rules name as their source.
const RELEASES: [(&str, &str); 3] = [("3.6", "3.6.2"), ("3.9", "3.9.2"), ("4.3", "4.3.1")];

/// Returns the rules about platforms whose mistake is an error, each with its source.
fn errors() -> impl Iterator<Item = (Rule, String)> {
    let source = |rule: &Rule| {
        let reason = rule.reason.split_whitespace().collect::<Vec<_>>().join(" ");
        reason.split_once("Error; source: ").map(|(_, source)| source.to_owned())
    };
    rules().filter_map(move |rule| source(&rule).map(|source| (rule, source)))
}

/// Returns the first container of an example that is a Compose file.
fn environment(example: &str) -> Option<Vec<(String, String)>> {
    let source = kube_verdict::Source::new("compose.yaml", example);
    let document = kube_verdict::yaml::parse(&source).documents.first()?.to_json();
    let (_, service) = document.get("services")?.as_object()?.iter().next()?;
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    Some(service.get("environment")?.as_object()?.iter().map(|(name, value)| (name.clone(), text(value))).collect())
}

/// Returns the properties file of an example.
fn properties(example: &str) -> String {
    let Some(variables) = environment(example) else { return example.to_owned() };
    let property = |name: &str| match name {
        "CLUSTER_ID" => Some("cluster.id".to_owned()),
        name => name.strip_prefix("KAFKA_").map(of_variable),
    };
    let pairs = variables.iter().filter_map(|(name, value)| Some((property(name)?, value)));
    pairs.map(|(name, value)| format!("{name}={value}\n")).collect()
}

/// Starts a node for each file, in a network of its own, and returns why each one stopped. A reason is empty if it ran.
fn reasons(release: &str, files: &[PathBuf]) -> Vec<String> {
    let program = project("proof/boots/Boots.java");
    let mut java = Command::new("unshare");
    java.args(["--map-root-user", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh", "java"]);
    let disks = Folder::new();
    java.args(crate::java::OPTIONS.split(' ')).arg(format!("-Djava.io.tmpdir={}", disks.0.display()));
    java.arg("-cp").arg(jars(release).join("*")).arg(program).args(files);
    let output = java.output().expect("unshare runs");
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let reasons: Vec<String> =
        text.lines().filter_map(|line| Some(line.split_once(".properties\t")?.1.to_owned())).collect();
    assert_eq!(reasons.len(), files.len(), "{text}\n{}", String::from_utf8_lossy(&output.stderr));
    reasons
}

fn nodes_stop_where_a_rule_says_so() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("boots");
    fs::create_dir_all(&folder).expect("the folder is made");
    let mut wrong = Vec::new();
    for (version, release) in RELEASES {
        let (mut cases, mut files) = (Vec::new(), Vec::new());
        for (rule, _) in errors().filter(|(rule, source)| !OF_JAVA.contains(&rule.name) && source.contains(version)) {
            for (is_bad, example) in [(true, rule.bad()), (false, rule.good())] {
                if !is_bad && ELSEWHERE.contains(&rule.name) {
                    continue;
                }
                let file = folder.join(format!("{}-{is_bad}-{version}.properties", rule.name));
                fs::write(&file, properties(&example)).expect("the file is written");
                files.push(file);
                cases.push((rule.name, is_bad));
            }
        }
        assert!(cases.len() > if version == "3.6" { 1 } else { 30 }, "{} examples only", cases.len());
        for ((name, is_bad), reason) in cases.into_iter().zip(reasons(release, &files)) {
            if is_bad == reason.is_empty() {
                let example = if is_bad { "bad" } else { "good" };
                wrong.push(format!("Kafka {version} with the {example} example of {name}: {reason}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn java_stops_where_a_rule_says_so() {
    let rules: Vec<Rule> = errors().map(|(rule, _)| rule).filter(|rule| OF_JAVA.contains(&rule.name)).collect();
    assert_eq!(rules.len(), OF_JAVA.len());
    for (starts, example) in rules.iter().flat_map(|rule| [(false, rule.bad()), (true, rule.good())]) {
        let variables = environment(&example).expect("a Compose file");
        let (_, options) = variables.iter().find(|(name, _)| name.ends_with("_OPTS")).expect("options");
        let output = Command::new("java").args(options.split(' ')).arg("-version").output().expect("java runs");
        assert_eq!(output.status.success(), starts, "{options}");
    }
}
