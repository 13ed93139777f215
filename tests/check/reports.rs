//! Reads the reports of `cpgen validate`: JSON with the types of kubeconform, and the formats of GitLab and GitHub.
//! `proof/python/reports.rs` reads JUnit and TAP, `proof/sarif.rs` SARIF.

use std::collections::HashSet;

use serde::Deserialize;
use serde_json::Value;

use crate::support::report::report;

/// The types of kubeconform (`pkg/output/json.go`).
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Theirs {
    resources: Vec<Resource>,
    summary: std::collections::BTreeMap<String, usize>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Resource {
    filename: String,
    kind: String,
    name: String,
    version: String,
    status: String,
    msg: String,
    #[serde(default)]
    validation_errors: Vec<Cause>,
}

#[derive(Debug, Deserialize)]
struct Cause {
    path: String,
    msg: String,
}

#[test]
fn json_is_read_as_kubeconforms() {
    let (_, text) = report("json");
    let report: Theirs = serde_json::from_str(&text).expect("kubeconform's types");
    let counts: Vec<_> = report.summary.iter().map(|(word, count)| (word.as_str(), *count)).collect();
    assert_eq!(counts, [("errors", 1), ("invalid", 3), ("skipped", 1), ("valid", 2)]);
    let statuses: Vec<&str> = report.resources.iter().map(|resource| resource.status.as_str()).collect();
    let (valid, invalid) = ("statusValid", "statusInvalid");
    assert_eq!(statuses, [valid, invalid, "statusError", valid, invalid, invalid, "statusSkipped"]);
    for resource in report.resources {
        let is_bad = matches!(resource.status.as_str(), "statusInvalid" | "statusError");
        assert!(is_bad != resource.msg.is_empty() && resource.filename.starts_with("./m/"), "{resource:?}");
        assert!(resource.status == "statusError" || !(resource.kind.is_empty() || resource.version.is_empty()));
        assert!(!is_bad || resource.validation_errors.iter().all(|cause| !cause.msg.is_empty()), "{resource:?}");
        if resource.name == "b" {
            let paths: Vec<&str> = resource.validation_errors.iter().map(|cause| cause.path.as_str()).collect();
            assert_eq!(paths, ["/data/ü😀", "/data/<b>&\"", "/data/r\u{1}\u{1b}", "/data/]]>", "/data/::error::\n"]);
        }
    }
}

#[test]
fn gitlab_has_what_code_quality_asks_for() {
    let (_, text) = report("gitlab");
    let findings: Vec<Value> = serde_json::from_str(&text).expect("JSON");
    assert_eq!(findings.len(), 10);
    let marks: HashSet<&str> = findings.iter().filter_map(|finding| finding["fingerprint"].as_str()).collect();
    assert_eq!(marks.len(), 10, "fingerprints are unique");
    for finding in &findings {
        for field in ["description", "check_name"] {
            assert!(finding[field].as_str().is_some_and(|text| !text.is_empty()), "{finding}");
        }
        let severity = finding["severity"].as_str().unwrap_or_default();
        assert!(["info", "minor", "major", "critical", "blocker"].contains(&severity), "{finding}");
        assert!(finding["location"]["path"].as_str().is_some_and(|path| path.starts_with("m/")), "{finding}");
        assert!(finding["location"]["lines"]["begin"].as_u64().is_some_and(|line| line > 0), "{finding}");
    }
}

#[test]
fn github_has_one_command_for_each_finding() {
    let (_, text) = report("github");
    let commands: Vec<&str> = text.lines().filter(|line| line.starts_with("::")).collect();
    assert!(commands.len() == 10 && text.lines().count() == 11, "{text}");
    assert!(text.chars().all(|c| c == '\n' || !c.is_control()), "{text}");
    for command in commands {
        let (properties, message) = command[2..].split_once("::").expect("properties and a message");
        let (level, properties) = properties.split_once(' ').expect("a level");
        assert!(["error", "warning"].contains(&level) && !message.is_empty(), "{command}");
        let names: Vec<&str> = properties.split(',').filter_map(|one| Some(one.split_once('=')?.0)).collect();
        assert_eq!(names, ["file", "line", "col", "title"], "{command}");
    }
    assert!(text.contains("file=m/b #1%2Cx%3Ay.yml,line=4,col=12,"), "{text}");
}
