//! cargo-semver-checks compares the public Rust items with those of each release. It needs the Git history.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

use libtest_mimic::Trial;

use crate::real::Scope;
use crate::support::binary::project;

const CRATES: [&str; 3] = ["cpgen", "kafka_verdict", "kube_verdict"];

pub fn trials() -> Vec<Trial> {
    let list = fs::read_to_string(project("tests/releases/list.txt")).expect("the list of releases");
    let trial = |release: String| {
        let name = format!("proof::semver::nothing_breaks_since_{release}");
        crate::trial(&name, move || nothing_breaks_since(&release)).with_ignored_flag(!Scope::is_long())
    };
    list.lines().map(str::to_owned).map(trial).collect()
}

fn run(command: &mut Command) -> String {
    let output = command.output().unwrap_or_else(|error| panic!("{command:?}: {error}"));
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

fn git(arguments: &[&str]) -> String {
    run(Command::new("git").args(arguments).current_dir(project("")))
}

/// A release is named by its commit or its version. A version without a tag is the commit that has recorded it.
fn revision(release: &str) -> String {
    let tag = format!("v{release}");
    if !release.contains('.') {
        release.to_owned()
    } else if git(&["tag", "--list", &tag]).is_empty() {
        git(&["log", "-1", "--format=%H", "--", &format!("tests/releases/{release}")])
    } else {
        tag
    }
}

fn work() -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join("semver")
}

/// Writes rustdoc's JSON for the crates of a tree into `into`. The tool could do that, but with unlocked dependencies, which it
/// would build for each crate and release.
fn describe(tree: &Path, into: &Path) {
    let target = work().join("target");
    let _ = fs::remove_dir_all(target.join("doc"));
    let flags =
        "-Z unstable-options --output-format json --document-private-items --document-hidden-items --cap-lints allow";
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["doc", "--locked", "--workspace", "--lib", "--no-deps", "--target-dir"]).arg(&target).current_dir(tree);
    run(cargo.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", flags).env("CARGO_INCREMENTAL", "0"));
    let _ = fs::remove_dir_all(into);
    fs::rename(target.join("doc"), into).expect("rustdoc has written its folder");
}

/// Returns the folders with the descriptions of a release and of this tree.
fn descriptions(release: &str) -> [PathBuf; 2] {
    /// True if this tree is described. The builds share one folder.
    static IS_DESCRIBED: Mutex<bool> = Mutex::new(false);
    let mut is_described = IS_DESCRIBED.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
    let commit = git(&["rev-parse", &revision(release)]);
    let compiler = run(Command::new("rustc").arg("--version"));
    let old = work().join(format!("{commit}-{}", compiler.split(' ').nth(1).expect("a version")));
    if !old.exists() {
        let tree = work().join(format!("tree-{commit}"));
        fs::create_dir_all(&tree).expect("a folder");
        let archive = tree.join("tree.tar").display().to_string();
        git(&["archive", "--output", &archive, &commit]);
        // Cargo would take files with the time of their commit for those that it has built.
        run(Command::new("tar").args(["--extract", "--touch", "--file", &archive]).current_dir(&tree));
        // Without this, a release of one package would belong to the workspace above it.
        let manifest = fs::read_to_string(tree.join("Cargo.toml")).expect("a manifest");
        if !manifest.contains("[workspace]") {
            fs::write(tree.join("Cargo.toml"), manifest + "\n[workspace]\n").expect("a manifest");
        }
        describe(&tree, &old);
        fs::remove_dir_all(&tree).expect("the tree is removed");
    }
    let new = work().join("current");
    if !*is_described {
        forget_own_builds();
        describe(&project(""), &new);
        *is_described = true;
    }
    [old, new]
}

/// Cargo gives a package of the same name and version the same files, whichever tree it is from.
fn forget_own_builds() {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["clean", "--target-dir"]).arg(work().join("target")).current_dir(project(""));
    run(cargo.args(CRATES.map(|name| format!("--package={}", name.replace('_', "-")))));
}

/// Returns each finding of the tool: the name of its lint, and its line.
fn findings(old: &Path, new: &Path) -> Vec<(String, String)> {
    let mut tool = Command::new(project(".ci/tool"));
    tool.args(["cargo-semver-checks", "semver-checks", "--release-type", "minor", "--color", "never"]);
    let output = tool.arg("--baseline-rustdoc").arg(old).arg("--current-rustdoc").arg(new).output().expect("it runs");
    let (report, log) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    let mut found = Vec::new();
    for section in report.split("--- failure ").skip(1) {
        let lint = section.split(':').next().expect("a name");
        let (_, places) = section.split_once("Failed in:\n").expect("a failure has places");
        found.extend(
            places.lines().take_while(|line| !line.is_empty()).map(|line| (lint.to_owned(), line.trim().to_owned())),
        );
    }
    assert!(log.contains(" checks: ") && output.status.success() == found.is_empty(), "{log}{report}");
    found
}

fn is_excepted(release: &str, lint: &str, line: &str) -> bool {
    let rows = fs::read_to_string(project("proof/semver/exceptions.txt")).expect("the exceptions");
    rows.lines().any(|row| {
        let mut cells = row.splitn(3, ' ');
        let mut next = || cells.next().unwrap_or_default();
        next().split(',').any(|own| own == "*" || own == release) && next() == lint && line.contains(next())
    })
}

/// True if the item that the tool misses is among those that the compiler finds.
fn is_reexported(lint: &str, line: &str) -> bool {
    let uses = fs::read_to_string(project("tests/releases/reexported.rs")).expect("the re-exports");
    let words: Vec<&str> = line.split([' ', ',']).collect();
    match (lint, &words[..]) {
        ("enum_missing" | "function_missing" | "module_missing" | "struct_missing", [_, path, ..]) => {
            uses.contains(&format!("use {path} as _;"))
        }
        // The tool prints no path for a constant.
        ("pub_module_level_const_missing", [name, ..]) => uses.contains(&format!("::{name} as _;")),
        _ => false,
    }
}

fn nothing_breaks_since(release: &str) {
    let is_allowed = |(lint, line): &(String, String)| is_excepted(release, lint, line) || is_reexported(lint, line);
    let [old, new] = descriptions(release);
    let files = CRATES.map(|name| format!("{name}.json"));
    assert!(old.join(&files[0]).exists(), "{release} has no description");
    let of_release = files.iter().filter(|file| old.join(file).exists());
    let all = of_release.flat_map(|file| findings(&old.join(file), &new.join(file)));
    let breaks: Vec<String> =
        all.filter(|found| !is_allowed(found)).map(|(lint, line)| format!("{lint} {line}")).collect();
    assert!(breaks.is_empty(), "see proof/semver/exceptions.txt\n{}", breaks.join("\n"));
}
