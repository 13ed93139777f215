//! The `.gitattributes` with which GitHub and GitLab fold the files that a reviewer need not read.

use std::path::Path;

use super::error::DirectoryError;
use super::file::{OutputFile, replace};
use crate::emit::source_line;

const FILE: &str = ".gitattributes";

/// The ConfigMaps of scripts and jars. The live ConfigMap of an operation has its throttle instead.
pub(super) const SCRIPTS_AND_JARS: &[&str] = &[
    "**/common/configmap-scripts.yaml",
    "configmap-live.yaml",
    "configmap-agent.yaml",
    "configmap-mirror.yaml",
    "configmap-program.yaml",
    "configmap-shared.yaml",
    "!**/operations-*/configmap-live.yaml",
];

/// Marks the files that match `patterns` as generated. A pattern behind `!` is an exception. A `.gitattributes` of the user stays
/// as it is.
pub(super) fn write(dir: &Path, patterns: &[&str]) -> Result<(), DirectoryError> {
    if dir.join(FILE).is_symlink() {
        return Ok(());
    }
    let line = |pattern: &&str| match pattern.strip_prefix('!') {
        Some(exception) => format!("{exception} -linguist-generated -gitlab-generated\n"),
        None => format!("{pattern} linguist-generated gitlab-generated\n"),
    };
    let text = source_line(FILE) + &patterns.iter().map(line).collect::<String>();
    let file = OutputFile::at(dir, FILE)?;
    file.remove_temporary()?;
    if file.is_foreign() || file.holds(&text) { Ok(()) } else { replace(&[(file, text)]) }
}
