//! The verdicts of `cpgen validate`, run as users run it.

use std::collections::HashMap;
use std::process::Command;

use kube_verdict::schema::Minor;
use serde::Deserialize;

use super::files::File;
use crate::differential::verdict::{POLICY, STORED};
use crate::support::binary::executable;

/// Rules about the text of a file, not about one of its objects.
const TEXT: [&str; 3] = ["yaml-syntax", "yaml-size", "duplicate-key"];

/// Rules of admission. The judge does not run admission.
const ADMISSION: [&str; 2] = ["admission-policy", "pod-security"];

/// The verdict of cpgen on an object.
#[derive(Debug, Deserialize)]
pub struct Outcome {
    filename: String,
    pub kind: String,
    version: String,
    pub name: String,
    status: String,
    pub line: usize,
    #[serde(default, rename = "validationErrors")]
    found: Vec<Found>,
}

#[derive(Debug, Deserialize)]
struct Found {
    rule: String,
    severity: String,
    field: String,
    msg: String,
}

impl Outcome {
    /// True if cpgen says that the server would refuse it.
    pub fn is_refused(&self) -> bool {
        self.errors().next().is_some()
    }

    /// True if cpgen does not judge it, or judges it as values for itself.
    pub fn is_skipped(&self) -> bool {
        self.status == "statusSkipped" || self.kind == "values"
    }

    /// True if cpgen says that the whole file is a template.
    pub fn is_template(&self) -> bool {
        self.found.iter().any(|found| found.msg.starts_with("this is a template"))
    }

    /// True if clusters do not serve the API version by default.
    pub fn is_alpha(&self) -> bool {
        self.version.contains("alpha")
    }

    /// True if it is about the text of the file and not about an object.
    pub fn is_about_text(&self) -> bool {
        self.found.iter().any(|found| TEXT.contains(&&*found.rule))
    }

    /// True if the kind is part of the newest Kubernetes.
    pub fn is_built_in(&self) -> bool {
        Minor::newest().table().kind(&self.version, &self.kind).is_some()
    }

    /// Returns the errors. Rules that are stricter than the server on purpose are left out.
    pub fn errors(&self) -> impl Iterator<Item = String> {
        let counts = |found: &&Found| {
            let is_apart = found.rule == STORED || ADMISSION.contains(&&*found.rule) || POLICY.contains(&&*found.rule);
            found.severity == "error" && !is_apart
        };
        self.found.iter().filter(counts).map(|found| format!("[{}] {}: {}", found.rule, found.field, found.msg))
    }
}

/// Returns the outcomes for every file, in the order of its objects. Files are named, because cpgen leaves out some files of a
/// folder, such as the patches of kustomize.
pub fn judged(minor: Minor, files: &[File]) -> HashMap<String, Vec<Outcome>> {
    let mut command = Command::new(executable());
    command
        .args(["validate", "--verbose", "-o", "json", "--kube-version", &minor.to_string()])
        .args(files.iter().map(|file| &file.name));
    let output = command.output().expect("cpgen runs");
    let said = String::from_utf8_lossy(&output.stderr);
    let report: Report = serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{error}: {said}"));
    let mut files: HashMap<String, Vec<Outcome>> = HashMap::new();
    for outcome in report.resources {
        files.entry(outcome.filename.clone()).or_default().push(outcome);
    }
    files
}

#[derive(Deserialize)]
struct Report {
    resources: Vec<Outcome>,
}
