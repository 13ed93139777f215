//! What a pull request shows of rendered folders and plans. Git itself reads the attributes.

use std::process::Command;

use crate::support::binary::{Folder, finish};
use crate::support::chart::EVERYTHING;

fn cpgen(folder: &Folder, line: &str) {
    let run = folder.run(&line.split(' ').collect::<Vec<_>>());
    assert_eq!(run.code, 0, "{}", run.stderr);
}

/// Returns each file below `out`, and whether GitHub and GitLab fold it.
fn folded(folder: &Folder) -> Vec<(String, bool)> {
    let files: Vec<String> = folder.files().into_iter().filter(|path| path.starts_with("out/")).collect();
    let mut git = Command::new("bash");
    git.args(["-c", "git init -q && git check-attr --stdin linguist-generated gitlab-generated"])
        .current_dir(&folder.0);
    git.env_remove("GIT_DIR");
    let run = finish(git, files.join("\n").as_bytes());
    assert!(run.code == 0 && files.len() > 20, "{}", run.stderr);
    let is_set = |path: &str| {
        ["linguist", "gitlab"].iter().all(|host| run.stdout.contains(&format!("{path}: {host}-generated: set\n")))
    };
    files.iter().map(|path| (path.clone(), is_set(path))).collect()
}

#[test]
fn scripts_and_jars_are_folded_and_properties_are_not() {
    let folder = Folder::with(&[
        ("all.yaml", EVERYTHING),
        ("fleet/a.yaml", "{ name: a, namespace: a, security: { mode: strict } }"),
    ]);
    cpgen(&folder, "render -f all.yaml --output-dir out/one");
    cpgen(&folder, "render --fleet fleet --output-dir out/many");
    for (path, is_folded) in folded(&folder) {
        let text = folder.read(&path);
        let is_code = text.contains("\nbinaryData:") || text.contains(".sh: |") && !text.contains("start.sh: |");
        assert_eq!(is_folded, is_code, "{path}");
    }
}

#[test]
fn attributes_of_the_user_stay() {
    let folder = Folder::with(&[("values.yaml", "{}"), ("out/.gitattributes", "* text\n")]);
    cpgen(&folder, "render --output-dir out --prune");
    assert_eq!(folder.read("out/.gitattributes"), "* text\n");
}

#[test]
fn a_plan_shows_only_its_pages_and_each_stage_has_its_diff() {
    let folder = Folder::with(&[
        ("old.yaml", "kafka: { config: { num.io.threads: 4 } }"),
        ("new.yaml", "kafka: { config: { num.io.threads: 6 } }"),
    ]);
    cpgen(&folder, "plan change old.yaml new.yaml --output-dir out");
    let mut changes = String::new();
    for (path, is_folded) in folded(&folder).into_iter().filter(|(path, _)| !path.starts_with("out/.")) {
        assert_eq!(is_folded, !path.ends_with("/README.md"), "{path}");
        changes.extend(folder.read(&path).split("## Changes since ").nth(1));
    }
    let lines: Vec<&str> = changes.lines().filter(|line| line.contains("num.io.threads")).collect();
    assert_eq!(lines, ["- num.io.threads=4", "+ num.io.threads=6"], "{changes}");
}
