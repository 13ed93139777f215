//! The tools that people use judge the workflows, the scripts, the rendered folders and the licences: actionlint,
//! shellcheck, kustomize and cargo-about.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde::Deserialize;
use serde_json::Value;

use crate::real::build::conda;
use crate::support::binary::{Folder, executable, finish, project};
use crate::support::platform::{cpgen, profiles};

trials![
    workflows_pass_actionlint,
    scripts_pass_shellcheck,
    the_gate_names_the_steps_that_have_grown,
    kustomize_changes_nothing_that_is_rendered;
    long: a_release_has_the_licence_of_each_crate,
    the_packages_install_and_render,
];

/// The files in which pipelines have scripts.
const PIPELINES: [&str; 10] = [
    "action.yml",
    ".github/actions/builds/action.yml",
    ".github/workflows/advisories.yml",
    ".github/workflows/ci.yml",
    ".github/workflows/images.yml",
    ".github/workflows/long.yml",
    ".github/workflows/release.yml",
    "docs/examples/ci/github.yml",
    "docs/examples/ci/gitlab.yml",
    "docs/examples/gitops/github.yml",
];

fn workflows_pass_actionlint() {
    let actionlint = conda::programs("actionlint", "actionlint=1.7.12").expect("actionlint").join("actionlint");
    let workflows = PIPELINES
        .iter()
        .filter(|path| path.contains("github") && !path.ends_with("action.yml"))
        .map(|path| project(path));
    let run = Command::new(actionlint).args(workflows).output().expect("actionlint runs");
    assert!(run.status.success(), "{}{}", String::from_utf8_lossy(&run.stdout), String::from_utf8_lossy(&run.stderr));
}

/// Returns the files below a folder that are shell scripts.
fn scripts(folder: &Path, found: &mut Vec<PathBuf>) {
    for path in fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path()) {
        if path.is_dir() {
            scripts(&path, found);
        } else if path.extension().is_some_and(|end| end == "sh")
            || fs::read_to_string(&path).is_ok_and(|text| text.starts_with("#!/usr/bin/env bash"))
        {
            found.push(path);
        }
    }
}

/// Collects the commands of all steps and jobs in a pipeline.
fn commands(value: &Value, found: &mut Vec<String>) {
    match value {
        Value::Object(map) => {
            for (key, value) in map {
                match (key.as_str(), value) {
                    ("run", Value::String(text)) => found.push(text.clone()),
                    ("script" | "after_script", Value::Array(lines)) => {
                        found.push(lines.iter().filter_map(Value::as_str).collect::<Vec<_>>().join("\n"));
                    }
                    _ => commands(value, found),
                }
            }
        }
        Value::Array(list) => list.iter().for_each(|value| commands(value, found)),
        _ => {}
    }
}

fn scripts_pass_shellcheck() {
    let mut files = Vec::new();
    scripts(&project("templates"), &mut files);
    let read = |path: PathBuf| (path.display().to_string(), fs::read_to_string(&path).expect("a script"));
    let mut all: Vec<(String, String)> = files.into_iter().map(read).collect();
    for path in PIPELINES {
        let text = fs::read_to_string(project(path)).expect("a pipeline");
        let mut found = Vec::new();
        for document in serde_yaml::Deserializer::from_str(&text) {
            commands(&Value::deserialize(document).expect("YAML"), &mut found);
        }
        // GitHub and GitLab run all commands in this way.
        all.extend(found.into_iter().map(|text| (path.to_owned(), format!("set -eo pipefail\n{text}"))));
    }
    assert!(all.len() > 30, "only {} scripts were found", all.len());
    let mut wrong = Vec::new();
    for (name, text) in all {
        // Scripts in a pod read others from the ConfigMap.
        let in_folder = |folder: &str| format!("{}/", project(folder).display());
        let text = text
            .replace("/etc/cpgen/live/gate.sh", &(in_folder("templates/kafka") + "gate.sh"))
            .replace(". $shared_scripts/", ". /etc/cpgen/config/")
            .replace(". /etc/cpgen/config/node.sh", ". /etc/cpgen/config/fallback.sh\n. /etc/cpgen/config/node.sh")
            .replace(
                ". /etc/cpgen/config/fallback.sh",
                ". /etc/cpgen/config/functions.sh\n. /etc/cpgen/config/fallback.sh",
            )
            .replace(". /etc/cpgen/config/", &format!(". {}", in_folder("templates/part")));
        let mut shellcheck = Command::new("shellcheck")
            .args(["--shell=bash", "--severity=warning", "--external-sources", "--format=gcc", "-"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("this trial needs shellcheck");
        shellcheck.stdin.take().expect("stdin is piped").write_all(text.as_bytes()).expect("shellcheck reads");
        let output = shellcheck.wait_with_output().expect("shellcheck ends");
        if !output.status.success() {
            wrong.push(format!("{name}:\n{}", String::from_utf8_lossy(&output.stdout)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn kustomize_changes_nothing_that_is_rendered() {
    let kustomize = conda::programs("kustomize", "kustomize=5.8.1").expect("kustomize").join("kustomize");
    let folder = Folder::new();
    for profile in profiles() {
        let values = project(&format!("values/{profile}.yaml")).display().to_string();
        let rendered = cpgen(&["render", "-f", &values], "");
        let run = folder.run(&["render", "-f", &values, "--output-dir", &profile, "--kustomization"]);
        assert_eq!((rendered.code, run.code), (0, 0), "{}", run.stderr);
        let built = Command::new(&kustomize).args(["build", &profile]).current_dir(&folder.0).output();
        let built = built.expect("kustomize runs");
        assert!(built.status.success(), "{profile}: {}", String::from_utf8_lossy(&built.stderr));
        folder.write("rendered.yaml", rendered.text);
        folder.write("built.yaml", built.stdout);
        let diff = folder.run(&["diff", "rendered.yaml", "built.yaml"]);
        assert_eq!(diff.code, 0, "{profile}: {}{}", diff.stdout, diff.stderr);
    }
}

/// In the gate, cargo-deny checks that each licence is accepted.
fn a_release_has_the_licence_of_each_crate() {
    let licenses = finish(Command::new(project(".ci/release/licenses")), b"");
    assert_eq!(licenses.code, 0, "{}", licenses.stderr);
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--locked", "--package", "cpgen", "--edges", "normal,no-proc-macro", "--prefix", "none"]);
    cargo.current_dir(project(""));
    let tree = finish(cargo, b"");
    assert!(tree.code == 0 && tree.stdout.contains("\nserde v"), "{}{}", tree.stdout, tree.stderr);
    for line in tree.stdout.lines() {
        let (name, rest) = line.split_once(" v").expect("a crate and its version");
        let entry = format!("- {name} {}", rest.split(' ').next().expect("a version"));
        assert!(licenses.stdout.lines().any(|line| line == entry), "THIRD-PARTY-LICENSES lacks {name}");
    }
}

/// In the gate, the rehearsal checks that the packages have exactly the files that the build reads.
fn the_packages_install_and_render() {
    let mut rehearse = crate::cargo::without_its_variables(Command::new(project(".ci/release/rehearse")));
    rehearse.args([executable(), "--install"]);
    let run = finish(rehearse, b"");
    assert!(run.code == 0 && run.stdout.contains("install and render"), "{}{}", run.stdout, run.stderr);
}

fn the_gate_names_the_steps_that_have_grown() {
    let times = "# format 1\nstep\t9\t20\treference\nstep\t9\t100\tcompile\ntest\t9\t\tcpgen a\nstep\t9\t300\ttests\nstep\t9\t2\tnew\n";
    let folder = Folder::with(&[("times.tsv", times), ("budgets", "# A comment.\ncompile 5\ntests 10\n")]);
    let mut command = Command::new(project(".ci/times"));
    command.args(["budgets", "budgets"]).current_dir(&folder.0).env("CPGEN_TIMES", "times.tsv");
    let run = finish(command, b"");

    let warnings = Vec::from_iter(run.stdout.lines().filter_map(|line| line.strip_prefix("warning: ")));
    assert_eq!(warnings, ["tests is 50 % above its budget", "new has no budget in budgets"], "{}", run.stderr);
    assert_eq!(run.code, 0);
}
