//! The results of the long run: a file in the cache, with one line of JSON for each run of a case.

use std::fs::{self, File};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::real::build::cache;
use crate::support::binary::project;

const FORMAT: u32 = 1;

/// The commit that `.ci/long` saw before it built the tests. Without it, nothing is recorded.
const COMMIT: &str = "CPGEN_COMMIT";

/// One run of a case.
#[derive(Deserialize, Serialize)]
pub struct Outcome {
    format: u32,
    pub commit: String,
    pub case: String,
    pub passed: bool,
    pub seconds: u64,
}

impl Outcome {
    pub fn new(commit: &str, case: &str, passed: bool, seconds: u64) -> Outcome {
        Outcome { format: FORMAT, commit: commit.to_owned(), case: case.to_owned(), passed, seconds }
    }
}

/// A case that runs. It is recorded when it is dropped: as failed, unless `pass` was called.
pub struct Attempt {
    case: String,
    commit: Option<String>,
    begin: Instant,
    passed: bool,
}

impl Attempt {
    pub fn begin(case: &str) -> Attempt {
        Attempt { case: case.to_owned(), commit: tested_commit(), begin: Instant::now(), passed: false }
    }

    pub fn pass(mut self) {
        self.passed = true;
    }
}

impl Drop for Attempt {
    fn drop(&mut self) {
        crate::times::record("proof", &self.case, self.begin.elapsed());
        // Cases read files of the tree, so it must be the commit at both ends.
        match self.commit.as_ref().filter(|_| tested_commit().is_some()) {
            Some(commit) => {
                let outcome = Outcome::new(commit, &self.case, self.passed, self.begin.elapsed().as_secs());
                if let Err(error) = file().and_then(|file| append(&file, &outcome)) {
                    eprintln!("{} is not recorded: {error:#}", self.case);
                }
            }
            None if std::env::var_os(COMMIT).is_some() => {
                eprintln!("{} is not recorded: the tree is not the commit that was built", self.case);
            }
            None => {}
        }
    }
}

fn tested_commit() -> Option<String> {
    let built = std::env::var(COMMIT).ok()?;
    commit_in(&project("")).filter(|commit| *commit == built)
}

/// Returns the commit of a checkout. `None` if a file differs from it or is untracked.
pub fn commit_in(folder: &Path) -> Option<String> {
    let changes = git(folder, &["--no-optional-locks", "status", "--porcelain", "--untracked-files=normal"])?;
    git(folder, &["rev-parse", "HEAD"]).filter(|_| changes.is_empty())
}

/// Returns what Git prints. `None` if it fails.
pub fn git(folder: &Path, arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).current_dir(folder).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

pub fn file() -> Result<PathBuf> {
    Ok(cache::folder()?.join("results.jsonl"))
}

/// Adds a line with one write, because several processes add theirs.
pub fn append(file: &Path, outcome: &Outcome) -> Result<()> {
    fs::create_dir_all(file.parent().context("a folder")?)?;
    let mut file = File::options().create(true).append(true).open(file)?;
    file.write_all((serde_json::to_string(outcome)? + "\n").as_bytes())?;
    Ok(file.sync_data()?)
}

/// Returns all outcomes, the oldest first.
pub fn read(file: &Path) -> Result<Vec<Outcome>> {
    let text = match fs::read_to_string(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        text => text.with_context(|| file.display().to_string())?,
    };
    let outcome = |line: &str| {
        let value: Value = serde_json::from_str(line)?;
        ensure!(value["format"] == FORMAT, "it has format {}, and this commit reads format {FORMAT}", value["format"]);
        Ok(serde_json::from_value(value)?)
    };
    let lines = text.lines().zip(1..);
    lines.map(|(line, number)| outcome(line).with_context(|| format!("{}:{number}", file.display()))).collect()
}
