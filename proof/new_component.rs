//! Follows `docs/contributing/component.md` with a component that is new to the project: a second REST Proxy.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::support::binary::project;

trials![; long: the_steps_of_the_page_are_enough];

fn the_steps_of_the_page_are_enough() {
    let copy = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("new-component");
    let _ = fs::remove_dir_all(&copy);
    fs::create_dir_all(&copy).expect("a folder");
    for part in [
        "Cargo.toml",
        "Cargo.lock",
        "README.md",
        "benches",
        "build.rs",
        "crates",
        "docs",
        "proof",
        "src",
        "templates",
        "tests",
        "values",
    ] {
        // With newer times, cargo would build the shared build script again, and then the cpgen under test.
        let done = Command::new("cp").arg("-Rp").arg(project(part)).arg(&copy).status().expect("cp runs");
        assert!(done.success(), "{part}");
    }
    // Settings, meaning and templates.
    let models = copy.join("src/model/component");
    let model = fs::read_to_string(models.join("rest_proxy.rs")).expect("REST Proxy");
    fs::write(models.join("second_proxy.rs"), renamed(&model)).expect("the new component");
    fs::create_dir(copy.join("templates/second-proxy")).expect("a folder");
    for entry in fs::read_dir(copy.join("templates/rest-proxy")).expect("templates") {
        let path = entry.expect("a template").path();
        let name = path.file_name().expect("a name");
        fs::copy(&path, copy.join("templates/second-proxy").join(name)).expect("a template");
    }
    // The list of components, and the section in the values.
    add_lines(&models.join("mod.rs"));
    add_lines(&copy.join("src/model/values.rs"));
    // The program has another name, so that it does not replace the one that the tests run.
    let manifest = fs::read_to_string(copy.join("Cargo.toml")).expect("a manifest");
    let (before, after) = manifest.split_once("[[bin]]\nname = \"cpgen\"").expect("the program");
    let manifest = format!("{before}[[bin]]\nname = \"cpgen-with-second-proxy\"{after}");
    let manifest = manifest.replace("default-run = \"cpgen\"", "default-run = \"cpgen-with-second-proxy\"");
    fs::write(copy.join("Cargo.toml"), manifest).expect("a manifest");

    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent().expect("the target folder");
    // The libraries are those that the tests have compiled. One render does not pay for optimizing the copy.
    let unoptimized = ["cpgen", "kafka-verdict", "kube-verdict"]
        .map(|name| format!("--config=profile.test.package.{name}.opt-level=0"));
    let run = crate::cargo::command()
        .args(["run", "--quiet", "--offline", "--profile", "test"])
        .args(unoptimized)
        .args(["--", "render", "-f", "/dev/null", "-s", "second-proxy", "-o", "name"])
        .current_dir(&copy)
        .env("CARGO_TARGET_DIR", target)
        .output()
        .expect("cargo runs");
    let names = String::from_utf8_lossy(&run.stdout);
    assert!(names.contains("deployment.apps/cp-second-proxy\n"), "{names}{}", String::from_utf8_lossy(&run.stderr));
}

fn renamed(text: &str) -> String {
    let names = [("rest_proxy", "second_proxy"), ("RestProxy", "SecondProxy"), ("rest-proxy", "second-proxy")];
    let names = names.iter().chain(&[("restProxy", "secondProxy"), ("cp-kafka-rest\"", "cp-second-rest\"")]);
    let text = names.fold(text.to_owned(), |text, (old, new)| text.replace(old, new));
    // It reads the same properties.
    text.replace("Server::SecondProxy", "Server::RestProxy")
}

/// Adds a line for the new component below each line that names REST Proxy.
fn add_lines(file: &Path) {
    let text = fs::read_to_string(file).expect("a file");
    let with_new = |line: &str| {
        let new = renamed(line);
        if new == line { format!("{line}\n") } else { format!("{line}\n{new}\n") }
    };
    fs::write(file, text.lines().map(with_new).collect::<String>()).expect("a file");
}
