//! Modules and programs in Go. Trials that need them fail without Go.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;

use crate::support::binary::project;

/// Builds a program of this repository's folder `module` and returns its path.
pub fn program(name: &str, module: &str, package: &str) -> PathBuf {
    program_with(name, module, package, &[])
}

/// Builds a program with more arguments of `go build`.
pub fn program_with(name: &str, module: &str, package: &str, arguments: &[&str]) -> PathBuf {
    let program = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let module = project(module);
    let mut command = Command::new("go");
    command.arg("build").args(arguments).arg("-o").arg(&program).arg(package).current_dir(module);
    let build = output(&mut command);
    assert!(build.status.success(), "go build: {}", String::from_utf8_lossy(&build.stderr));
    program
}

/// Returns the folder of a module at a version, and downloads the module if necessary.
pub fn module(path: &str, version: &str) -> PathBuf {
    let name = format!("{path}@v{version}");
    let download = || output(Command::new("go").args(["mod", "download", "-json", &name]));
    // Proxies sometimes fail once.
    let first = download();
    let said: Value =
        serde_json::from_slice(&if first.status.success() { first } else { download() }.stdout).unwrap_or_default();
    let folder = said["Dir"].as_str().unwrap_or_else(|| panic!("go mod download {name}: {said}"));
    PathBuf::from(folder)
}

/// Runs a `go` command.
pub fn output(go: &mut Command) -> Output {
    go.envs(crate::real::build::go::ENVIRONMENT).output().expect("this trial needs Go: https://go.dev/dl")
}
