//! The `.gitattributes` with which GitHub and GitLab fold the files that a reviewer need not read.

use std::path::Path;

use super::error::DirectoryError;
use super::file::{OutputFile, replace};
use crate::emit::source_line;

const FILE: &str = ".gitattributes";

/// The ConfigMaps of scripts and jars. The live ConfigMap of an operation has its throttle instead.
pub(super) const SCRIPTS_AND_JARS: &[&str] = &[
    "common/configmap-scripts.yaml",
    "configmap-live.yaml",
    "configmap-agent.yaml",
    "configmap-kinds.yaml",
    "configmap-mbeans.yaml",
    "configmap-mirror.yaml",
    "configmap-program.yaml",
    "configmap-shared.yaml",
    "configmap-startup.yaml",
    "!operations-*/configmap-live.yaml",
];

/// Marks the files that match `patterns` as generated. A pattern behind `!` is an exception. A `.gitattributes` of the user stays
/// as it is.
pub(super) fn write(dir: &Path, patterns: &[&str]) -> Result<(), DirectoryError> {
    let Some(file) = own_file(dir)? else { return Ok(()) };
    let line = |pattern: &&str| match pattern.strip_prefix('!') {
        Some(exception) => format!("{exception} -linguist-generated -gitlab-generated\n"),
        None => format!("{pattern} linguist-generated gitlab-generated\n"),
    };
    let text = source_line(FILE) + &patterns.iter().map(line).collect::<String>();
    if file.holds(&text) { Ok(()) } else { replace(&[(file, text)]) }
}

/// Removes what [`write()`] has written.
pub(super) fn remove(dir: &Path) -> Result<(), DirectoryError> {
    own_file(dir)?.map_or(Ok(()), |file| file.remove().map(drop))
}

/// Returns the file, which may not exist yet. `None` if it is the user's.
fn own_file(dir: &Path) -> Result<Option<OutputFile>, DirectoryError> {
    if dir.join(FILE).is_symlink() {
        return Ok(None);
    }
    let file = OutputFile::at(dir, FILE)?;
    file.remove_temporary()?;
    Ok((!file.is_foreign()).then_some(file))
}
