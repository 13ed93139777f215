use std::path::Path;

use super::{DirectoryError, Lock, Plan, Written, listing};

/// Like [`super::directory`] with `prune`, for paths with texts that begin with a [`crate::emit::source_line`]. The first path
/// shows what the directory is for: it must be among the files of an earlier run, so that no other output is pruned.
pub(crate) fn files(files: Vec<(String, String)>, dir: &Path, waits: fn(&Path)) -> Result<Written, DirectoryError> {
    let (paths, texts): (Vec<String>, Vec<String>) = files.into_iter().unzip();
    let _lock = Lock::take(dir, waits)?;
    let previous = listing::read(dir, listing::FILES)?;
    if !previous.is_empty() && paths.first().is_some_and(|first| !previous.contains(first)) {
        return Err(DirectoryError::refused(listing::FILES, "lists the files of --output-dir; choose another folder"));
    }
    Plan::new(dir, "", &paths)?.write(texts.into_iter(), true)
}
