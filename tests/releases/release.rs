//! Runs cpgen on the files of a release, and records a new release.

use std::ffi::OsString;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

use super::{keys, names};
use crate::support::binary::{Folder, executable, finish, project, repository};
use crate::support::recorded;
use crate::support::sweep;

/// The list of all releases, oldest first.
const LIST: &str = "tests/releases/list.txt";

/// Returns the names of all releases. Records the one that `CPGEN_RELEASE` names first.
pub fn releases() -> &'static [String] {
    static ALL: LazyLock<Vec<String>> = LazyLock::new(|| {
        if let Ok(release) = std::env::var("CPGEN_RELEASE") {
            record(&release);
        }
        listed()
    });
    assert!(ALL.len() >= 2, "{LIST} lacks releases");
    &ALL
}

/// Returns the releases that sweeps try. The small sample has the last one, and the gate's has all.
pub fn sampled_releases() -> impl Iterator<Item = &'static String> {
    sweep::sample(releases().iter().rev(), releases().len(), 1)
}

fn listed() -> Vec<String> {
    let list = fs::read_to_string(project(LIST)).unwrap();
    list.lines().map(str::to_owned).collect()
}

/// Writes the manifests, names and keys of a release, with this build or `CPGEN_BINARY`. A new release starts with the
/// inputs of the last one.
fn record(release: &str) {
    let home = project("tests/releases").join(release);
    let earlier = listed();
    if !earlier.iter().any(|name| name == release) {
        copy(earlier.last().unwrap(), &home);
        fs::write(project(LIST), format!("{}\n{release}\n", earlier.join("\n"))).unwrap();
    }
    let mut session = Session::of(release);
    if let Some(binary) = std::env::var_os("CPGEN_BINARY") {
        session.binary = fs::canonicalize(repository().join(binary)).expect("CPGEN_BINARY exists").into();
    }
    fs::create_dir_all(home.join("manifests")).unwrap();
    for file in session.platforms() {
        let manifests = session.run(&format!("cpgen render -f values/{file}"));
        session.folder.write(&format!("manifests/{file}"), &manifests);
        recorded::store(release, file.trim_end_matches(".yaml"), &manifests);
    }
    fs::write(home.join("names.txt"), names::write(&names::all(&session))).unwrap();
    fs::write(home.join("keys.tsv"), keys::table(&session)).unwrap();
}

fn copy(release: &str, target: &Path) {
    let source = project(&format!("tests/releases/{release}/."));
    assert!(Command::new("cp").arg("-R").arg(source).arg(target).status().unwrap().success());
}

/// A copy of the folder of a release, and the binary that runs in it.
pub struct Session {
    pub folder: Folder,
    release: String,
    binary: OsString,
}

impl Session {
    pub fn of(release: &str) -> Session {
        let folder = Folder::new();
        copy(release, &folder.0);
        for path in folder.files() {
            if let Some(platform) = path.strip_prefix("manifests/").and_then(|file| file.strip_suffix(".yaml")) {
                folder.write(&path, recorded::manifests(release, platform));
            }
        }
        Session { folder, release: release.to_owned(), binary: executable().into() }
    }

    /// Returns the names of the files in `values/` that describe a platform.
    pub fn platforms(&self) -> Vec<String> {
        let files = self.folder.files().into_iter().filter(|path| path.ends_with(".yaml"));
        let names: Vec<_> = files.filter_map(|path| path.strip_prefix("values/").map(str::to_owned)).collect();
        assert!(!names.is_empty(), "{} has no values", self.release);
        names
    }

    /// Runs a line of bash, which must succeed, and returns its output. `exits 1 COMMAND` expects another exit code.
    pub fn run(&self, line: &str) -> String {
        const FUNCTIONS: &str = r#"cpgen() { "$BINARY" "$@"; }; exits() { "${@:2}"; [ $? = "$1" ]; }"#;
        let mut bash = Command::new("bash");
        bash.args(["-o", "pipefail", "-c", &format!("{FUNCTIONS}; {line}")]).current_dir(&self.folder.0);
        bash.env_clear().env("PATH", "/usr/bin:/bin").env("BINARY", &self.binary);
        let run = finish(bash, b"");
        assert_eq!(run.code, 0, "this worked with {}: {line}\n{}{:.2000}", self.release, run.stderr, run.stdout);
        run.stdout
    }
}
