//! What the importers of a new platform have in common.

use serde_json::Value;

use super::{documents, object, rendered};
use crate::support::binary::{Folder, Run, project};

/// An import that succeeded, and whose values render and validate.
pub struct New {
    pub values: Value,
    pub objects: Vec<Value>,
    pub report: Value,
}

/// Returns a file of `tests/import/sources/`. Each password in them is `hunter2`.
pub fn source(name: &str) -> String {
    std::fs::read_to_string(project(&format!("tests/import/sources/{name}.yaml"))).unwrap()
}

/// Runs an importer on a text.
pub fn run(importer: &str, text: &str, more: &[&str]) -> (Folder, Run) {
    let folder = Folder::with(&[("old.yaml", text)]);
    let run = folder.run(&[&["import", importer, "old.yaml"], more].concat());
    assert!(!run.stdout.contains("hunter2") && !run.stderr.contains("hunter2"), "{}{}", run.stdout, run.stderr);
    (folder, run)
}

/// Returns the message of an import that is refused.
pub fn refused(importer: &str, text: &str, more: &[&str]) -> String {
    let (_, run) = run(importer, text, more);
    assert_eq!((run.code, run.stdout.as_str()), (2, ""), "{}", run.stderr);
    run.stderr
}

impl New {
    pub fn of(importer: &str, text: &str, more: &[&str]) -> New {
        let (folder, run) = run(importer, text, &[&["--report", "json"], more].concat());
        assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
        folder.write("new.yaml", &run.stdout);
        let (values, report) = (documents(&run.stdout).remove(0), serde_json::from_str(&run.stderr).unwrap());
        let new = New { values, objects: rendered(&folder), report };
        new.accounts_for(text);
        new
    }

    /// Each value of the input has a line in the report, or a key above it has one.
    fn accounts_for(&self, text: &str) {
        fn check(key: &str, value: &Value, keys: &[String]) {
            let is_name =
                [".apiVersion", ".kind", ".metadata.name", ".metadata.namespace"].iter().any(|end| key.ends_with(end));
            let has_inner = || keys.iter().any(|told| told.starts_with(&format!("{key}.")));
            match value {
                _ if is_name || keys.iter().any(|told| told == key) => {}
                Value::Object(map) => {
                    map.iter()
                        .for_each(|(name, inner)| check(format!("{key}.{name}").trim_start_matches('.'), inner, keys));
                }
                Value::Array(list) => {
                    list.iter().enumerate().for_each(|(at, item)| check(&format!("{key}[{at}]"), item, keys))
                }
                _ => assert!(has_inner(), "no line for {key} in {keys:#?}"),
            }
        }
        let keys: Vec<String> = self.lines().map(|line| line["key"].as_str().unwrap().replace('"', "")).collect();
        for document in documents(text) {
            match (document["kind"].as_str(), document["metadata"]["name"].as_str()) {
                (Some("Application" | "List"), _) => {}
                (Some(kind), Some(name)) => check(&format!("{kind}/{name}"), &document, &keys),
                _ => check("", &document, &keys),
            }
        }
    }

    fn lines(&self) -> impl Iterator<Item = &Value> {
        self.report["keys"].as_array().unwrap().iter()
    }

    /// Asserts that the key with this ending needs manual work, and that the advice has these words.
    #[track_caller]
    pub fn is_open(&self, end: &str, words: &str) {
        let is_it = |line: &Value| {
            let text = |field: &str| line[field].as_str().unwrap();
            text("key").ends_with(end) && text("fate") == "open" && text("detail").contains(words)
        };
        assert!(self.lines().any(is_it), "{end} is not open with `{words}`: {:#}", self.report);
    }

    /// Asserts that no key with these words needs manual work.
    #[track_caller]
    pub fn is_settled(&self, words: &str) {
        let open = self.lines().find(|line| line["fate"] == "open" && line["key"].as_str().unwrap().contains(words));
        assert_eq!(open, None);
    }

    /// Returns the `spec` of a StatefulSet or a Deployment.
    pub fn workload(&self, name: &str) -> &Value {
        let is_it = |one: &&Value| one["metadata"]["name"] == name && one["spec"]["template"].is_object();
        &self.objects.iter().find(is_it).unwrap_or_else(|| panic!("no workload {name}"))["spec"]
    }

    /// Returns the replicas of a StatefulSet, and the size and class of its disks: `3: 10Gi fast, 5Gi`.
    pub fn nodes(&self, name: &str) -> String {
        let claims = self.workload(name)["volumeClaimTemplates"].as_array().into_iter().flatten();
        let disk = |claim: &Value| {
            let words = [&claim["spec"]["resources"]["requests"]["storage"], &claim["spec"]["storageClassName"]];
            words.iter().filter_map(|word| word.as_str()).collect::<Vec<_>>().join(" ")
        };
        format!("{}: {}", self.workload(name)["replicas"], claims.map(disk).collect::<Vec<_>>().join(", "))
    }

    /// Asserts that the configuration of a workload has these lines.
    #[track_caller]
    pub fn runs_with(&self, name: &str, properties: &[&str]) {
        let files = object(&self.objects, "ConfigMap", &format!("{name}-config"))["data"].as_object().unwrap();
        let files = files.iter().filter(|(name, _)| name.ends_with(".properties"));
        let lines: Vec<&str> = files.flat_map(|(_, text)| text.as_str().unwrap().lines()).collect();
        for property in properties {
            assert!(lines.contains(property), "no {property} in {lines:#?}");
        }
    }
}

const SMALL: &str = "apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: dock }
spec: { kafka: { version: 3.9.0, replicas: 1 }, zookeeper: { replicas: 1 } }
";

#[test]
fn input_of_another_kind_names_its_importer() {
    let inputs = [
        ("strimzi", SMALL),
        ("cfk", "{ apiVersion: platform.confluent.io/v1beta1, kind: Kafka, metadata: { name: k } }"),
        ("cfk", "{ global: { provider: { name: private } }, zookeeper: { replicas: 3 } }"),
        ("bitnami", "controller: { replicaCount: 3 }"),
        ("cp-helm-charts", "cp-kafka: { brokers: 3 }"),
    ];
    for importer in ["strimzi", "cfk", "bitnami", "cp-helm-charts"] {
        for (right, text) in inputs.iter().filter(|(right, _)| *right != importer) {
            let message = refused(importer, text, &[]);
            assert!(message.contains(&format!("use `cpgen import {right}`")), "{importer}: {message}");
        }
    }
}

#[test]
fn files_folders_and_lists_give_the_same_values() {
    let text = source("strimzi");
    let values = |run: Run| documents(&run.stdout).remove(0);
    let (folder, plain) = run("strimzi", &text, &[]);
    let plain = values(plain);
    let list = serde_json::json!({ "apiVersion": "v1", "kind": "List", "items": documents(&text) });
    assert_eq!(values(folder.feed(&["import", "strimzi"], list.to_string().as_bytes())), plain);
    for (number, document) in text.split("---\n").enumerate() {
        folder.write(&format!("parts/{number}.yaml"), format!("\u{feff}{}", document.replace('\n', "\r\n")));
    }
    folder.write("parts/broken.yaml", "a: [");
    folder.write(
        "parts/secret.yaml",
        "{ apiVersion: v1, kind: Secret, metadata: { name: s }, stringData: { a: hunter2 } }",
    );
    let run = folder.run(&["import", "strimzi", "parts"]);
    assert!(
        run.stderr.contains("open (file): this file is not read") && !run.stderr.contains("hunter2"),
        "{}",
        run.stderr
    );
    assert_eq!(values(run), plain);
}

#[test]
fn what_cpgen_refuses_becomes_an_open_key() {
    let text = SMALL.replace("replicas: 1 },", "replicas: 1, config: { num.io.threads: many, num.partitions: 4 } },");
    let new = New::of("strimzi", &text, &[]);
    new.is_open("\"num.io.threads\"", "is left out");
    new.runs_with("dock-cp-kafka", &["num.partitions=4"]);
}

#[test]
fn flags_are_checked_and_strict_prints_no_values() {
    for flags in [["--name", "A"], ["--upgrade-to", "5.5.0"], ["-n", "a b"]] {
        assert!(refused("strimzi", SMALL, &flags).contains("error[usage]"));
    }
    assert!(refused("strimzi", "password: hunter2: [", &[]).contains("old.yaml:1"));
    let (_, strict) = run("strimzi", SMALL, &["--strict"]);
    assert_eq!((strict.code, strict.stdout.as_str()), (1, ""));
}

#[test]
fn names_stay_text_in_markdown() {
    let text = SMALL.replace("replicas: 1 },", "replicas: 1, '`<b>|[a](b)': 1, config: { '<i>[a](b)': 1 } },");
    let report = run("strimzi", &text, &["--report", "markdown"]).1.stderr;
    for line in report.lines() {
        let prose: String = line.split('`').step_by(2).collect();
        assert!(!prose.replace("\\<", "").replace("\\[", "").contains(['<', '[']), "{line}");
    }
}
