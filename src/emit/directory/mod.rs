//! Writes one file per object, into a directory that is under version control.

mod attributes;
mod error;
mod file;
mod files;
mod fleet;
pub(crate) mod listing;
mod lock;
mod paths;

use std::collections::BTreeSet;
use std::path::Path;

use kube_verdict::yaml;

pub use error::DirectoryError;
use file::{OutputFile, check_path, replace};
pub(crate) use files::files;
pub use fleet::{Fleet, Spool, Spooled};
use lock::Lock;

use super::source_line;
use crate::check::Checked;
use crate::manifest::Object;

pub use crate::moved::in_directory::*;

/// The result of writing a directory: the paths of its files, relative to it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Written {
    /// Files that are new or have new content.
    pub written: Vec<String>,
    /// Files that already had this content and were not touched.
    pub unchanged: Vec<String>,
    /// Files of the previous run that are no longer rendered.
    pub removed: Vec<String>,
}

/// Writes every object to the file `<dir>/<template>`. If a template renders several objects, the second goes to
/// `<template>-2.yaml` and so on. All content is complete before the first file changes, each file is replaced
/// atomically, and unchanged files are left alone. If another run is active, calls `waits` and waits for it.
///
/// The paths are listed in `<dir>/.cpgen-manifest`. With `prune`, files in the previous list that are no longer
/// rendered are removed, but only if they begin with cpgen's comment. A `.gitattributes` marks scripts and jars as generated.
///
/// # Errors
/// Paths that lead out of the directory or through a symbolic link, existing files that cpgen did not write, and errors
/// of the file system.
pub fn directory(checked: &Checked, dir: &Path, prune: bool, waits: fn(&Path)) -> Result<Written, DirectoryError> {
    // Before the directory is created, so that a refused path leaves nothing behind.
    let paths = paths(checked)?;
    let _lock = Lock::take(dir, waits)?;
    let written = Plan::new(dir, "", &paths)?.write(checked.objects().iter().map(text), prune)?;
    attributes::write(dir, attributes::SCRIPTS_AND_JARS)?;
    Ok(written)
}

/// Returns the text of the file for an object.
pub(crate) fn text(object: &Object) -> String {
    let mut text = source_line(&object.template);
    yaml::write(&object.value, &mut text);
    text
}

/// Returns the paths of the files that [`directory`] writes.
///
/// # Errors
/// Paths that lead out of the directory, or that are reserved for cpgen's lists of files.
pub fn paths(checked: &Checked) -> Result<Vec<String>, DirectoryError> {
    let paths = paths::unique(checked.objects().iter().map(|object| object.template.as_str()));
    for path in &paths {
        check_path(path)?;
        if [listing::FILES, listing::PLATFORMS].contains(&path.as_str()) {
            return Err(DirectoryError::refused(path, "is where a list of files is kept"));
        }
    }
    Ok(paths)
}

/// The files of one platform. All of them are checked before any of them changes.
struct Plan<'a> {
    dir: &'a Path,
    /// The prefix of all paths: empty, or `orders/` for a platform of a fleet.
    prefix: String,
    rendered: Vec<OutputFile>,
    /// Files that are no longer rendered.
    stale: Vec<OutputFile>,
}

impl Plan<'_> {
    fn new<'a>(dir: &'a Path, platform: &str, paths: &[String]) -> Result<Plan<'a>, DirectoryError> {
        let prefix = if platform.is_empty() { String::new() } else { format!("{platform}/") };
        let rendered_paths: BTreeSet<&String> = paths.iter().collect();
        let file = |path: &String| OutputFile::at(dir, &format!("{prefix}{path}"));
        let mut previous = listing::read(dir, &format!("{prefix}{}", listing::FILES))?;
        previous.retain(|path| !rendered_paths.contains(path));
        let rendered: Vec<OutputFile> = paths.iter().map(file).collect::<Result<_, _>>()?;
        let stale = previous.iter().map(file).collect::<Result<_, _>>()?;
        match rendered.iter().find(|file| file.is_foreign()) {
            Some(foreign) => Err(DirectoryError::refused(&foreign.path, "is a file that cpgen did not write")),
            None => Ok(Plan { dir, prefix, rendered, stale }),
        }
    }

    /// Writes each text to its file.
    fn write(mut self, texts: impl Iterator<Item = String>, prune: bool) -> Result<Written, DirectoryError> {
        let rendered: BTreeSet<String> = self.rendered.iter().map(|file| self.path_of(file)).collect();
        let stale = self.stale.iter().map(|file| self.path_of(file));
        // Write the list before the files: if this run is interrupted, the next one knows them.
        self.list(&rendered.iter().cloned().chain(stale).collect())?;
        self.rendered.iter().chain(&self.stale).try_for_each(OutputFile::remove_temporary)?;
        let mut result = Written::default();
        let mut changed = Vec::new();
        for (file, text) in std::mem::take(&mut self.rendered).into_iter().zip(texts) {
            if file.holds(&text) {
                result.unchanged.push(self.path_of(&file));
            } else {
                result.written.push(self.path_of(&file));
                changed.push((file, text));
            }
        }
        replace(&changed)?;
        if prune {
            result.removed = self.remove_stale()?;
            self.list(&rendered)?;
        }
        Ok(result)
    }

    /// Removes files that are no longer rendered, except those that cpgen did not write. Returns the removed paths.
    fn remove_stale(&self) -> Result<Vec<String>, DirectoryError> {
        let mut removed = Vec::new();
        for file in &self.stale {
            if !file.is_foreign() && file.remove()? {
                removed.push(self.path_of(file));
            }
        }
        Ok(removed)
    }

    fn list(&self, paths: &BTreeSet<String>) -> Result<(), DirectoryError> {
        listing::write(self.dir, &format!("{}{}", self.prefix, listing::FILES), paths)
    }

    /// The path of a file, relative to the directory of its platform.
    fn path_of(&self, file: &OutputFile) -> String {
        file.path[self.prefix.len()..].to_owned()
    }
}
