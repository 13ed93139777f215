//! The cache of built things. Each has a folder named after a hash of its inputs. So nothing is built twice, and an
//! unfinished build is never used.

use std::env;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

use super::steps;

/// Returns the folder of the cache: `$CPGEN_REAL_CACHE`, or one in the user's cache folder.
pub fn folder() -> Result<PathBuf> {
    let set = |name: &str| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    set("CPGEN_REAL_CACHE")
        .or_else(|| set("XDG_CACHE_HOME").map(|cache| cache.join("cpgen/real")))
        .or_else(|| set("HOME").map(|home| home.join(".cache/cpgen/real")))
        .context("no HOME: set CPGEN_REAL_CACHE to a folder")
}

/// The hash of everything that a build depends on.
pub struct Inputs(Sha256);

impl Inputs {
    /// Starts with the recipe: the commands and choices that are not in files.
    pub fn new(recipe: &str) -> Inputs {
        Inputs(Sha256::new()).text(recipe)
    }

    /// Starts with Rust source code that is the recipe. A changed comment builds nothing again.
    pub fn code(source: &str) -> Inputs {
        let code = source.lines().filter(|line| !line.trim_start().starts_with("//"));
        Inputs::new(&code.collect::<Vec<_>>().join("\n"))
    }

    /// Adds a text.
    pub fn text(mut self, text: &str) -> Inputs {
        self.0.update((text.len() as u64).to_le_bytes());
        self.0.update(text);
        self
    }

    /// Adds the names and contents of all files in a folder of this repository.
    pub fn files(mut self, folder: &Path) -> Result<Inputs> {
        let mut paths = super::files::files_below(folder)?;
        paths.sort();
        for path in paths {
            let name = path.strip_prefix(folder)?.to_string_lossy().into_owned();
            let content = fs::read(&path)?;
            self = self.text(&name);
            self.0.update((content.len() as u64).to_le_bytes());
            self.0.update(&content);
        }
        Ok(self)
    }

    /// Adds another thing in the cache.
    pub fn artefact(self, path: &Path) -> Inputs {
        self.text(&path.to_string_lossy())
    }

    /// Returns the hash as text.
    pub fn name(self) -> String {
        self.0.finalize().iter().take(8).map(|byte| format!("{byte:02x}")).collect()
    }
}

/// Returns the folder of `name` in the cache. If it does not exist, `build` fills it, and other runs wait. `build` gets
/// the empty folder and a log file for the output of commands. For people, the link `current` leads to the newest
/// folder. You can delete the cache whenever no test runs.
pub fn artefact(name: &str, inputs: Inputs, build: impl FnOnce(&Path, &Path) -> Result<()>) -> Result<PathBuf> {
    let place = artefact_of(&folder()?, name, inputs, build);
    if !crate::real::is_inside() {
        return place;
    }
    place.with_context(|| {
        format!("cannot build `{name}` inside a case. If it needs the network, prepare it in proof/real/cases/needs.rs")
    })
}

/// Like [`artefact`], in another cache.
pub fn artefact_of(
    cache: &Path,
    name: &str,
    inputs: Inputs,
    build: impl FnOnce(&Path, &Path) -> Result<()>,
) -> Result<PathBuf> {
    let home = cache.join(name);
    let place = home.join(inputs.name());
    if place.is_dir() {
        return Ok(place);
    }
    fs::create_dir_all(&home).with_context(|| format!("{}", home.display()))?;
    let _lock = lock(&home, name)?;
    if place.is_dir() {
        return Ok(place);
    }
    let unfinished = home.join("unfinished");
    if unfinished.exists() {
        fs::remove_dir_all(&unfinished)?;
    }
    fs::create_dir(&unfinished)?;
    let log = home.join("log");
    fs::write(&log, "")?;
    let begin = Instant::now();
    let step = steps::begin(name);
    step.iter().for_each(|line| say(line));
    build(&unfinished, &log)?;
    fs::rename(&unfinished, &place)?;
    crate::times::record("build", name, begin.elapsed());
    if step.is_some() {
        say(&format!("built {} in {} s", steps::title(name), begin.elapsed().as_secs()));
    }
    let link = home.join("current.new");
    let _ = fs::remove_file(&link);
    std::os::unix::fs::symlink(&place, &link)?;
    fs::rename(&link, home.join("current"))?;
    Ok(place)
}

/// Locks a folder of the cache. The kernel releases the lock however this process ends.
fn lock(home: &Path, name: &str) -> Result<File> {
    let file = File::create(home.join("lock"))?;
    if file.try_lock().is_err() {
        say(&format!("waiting for another run that builds {}", steps::title(name)));
        file.lock()?;
    }
    Ok(file)
}

/// Writes a line to standard error, even if a test harness captures the output of tests.
pub fn say(line: &str) {
    let _ = writeln!(std::io::stderr(), "{line}");
}
