//! Readers written in Python, with versions pinned in `requirements.txt`.

mod kubernetes_validate;
mod reports;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use libtest_mimic::Trial;

use crate::support::binary::project;

const REQUIREMENTS: &str = include_str!("requirements.txt");

pub fn trials() -> Vec<Trial> {
    [kubernetes_validate::trials(), reports::trials()].into_iter().flatten().collect()
}

/// Returns the path of a program in a virtual environment, which is installed once. Fails if the installation fails.
fn python(program: &str) -> PathBuf {
    static FOLDER: OnceLock<PathBuf> = OnceLock::new();
    let folder = FOLDER.get_or_init(|| {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("kubernetes-validate");
        let mark = folder.join("requirements.txt");
        if fs::read_to_string(&mark).is_ok_and(|installed| installed == REQUIREMENTS) {
            return folder;
        }
        let _ = fs::remove_dir_all(&folder);
        run(Command::new("python3").args(["-m", "venv"]).arg(&folder));
        let list = project("proof/python/requirements.txt");
        let pip = folder.join("bin/pip");
        run(Command::new(pip).args(["install", "--quiet", "--disable-pip-version-check", "-r"]).arg(list));
        fs::write(mark, REQUIREMENTS).unwrap();
        folder
    });
    let path = folder.join("bin").join(program);
    assert!(path.exists(), "{} is missing; remove {} and run again", path.display(), folder.display());
    path
}

fn run(command: &mut Command) {
    let output = command.output().unwrap_or_else(|error| {
        panic!("this trial needs Python 3 with venv, and PyPI or a mirror of it at its first run: {command:?}: {error}")
    });
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "this trial needs kubernetes-validate from PyPI: {command:?}\n{said}");
}
