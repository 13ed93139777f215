//! Finds the files with settings of Kafka, by their names and by their content.

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use kafka_verdict::lint::{has_only_settings, has_plain_name, has_settings, is_plain};
use kube_verdict::Source;
use kube_verdict::source::visible;

use crate::cli::Lint;
use crate::commands::files::{self, File};
use crate::commands::{Failure, Output};

/// A file with an unusual name is opened up to this size, in bytes.
const LARGEST_UNUSUAL: u64 = 1 << 20;

/// The endings of prose, logs, source code and binaries.
const NO_SETTINGS: &str = "adoc c cc class clj cpp cs css gif go groovy gz h htm html ipynb jar java jpg js jsx kt log md mdx \
                           pdf php png py rb rs rst scala svg tgz ts tsx zip";

/// Returns the texts of all files that can be read, and the names of those with settings of Kafka that other programs complete.
pub fn read(args: &Lint, output: &mut Output) -> Result<(Vec<Arc<Source>>, Vec<String>), Failure> {
    let standard_input = [PathBuf::from("-")];
    let paths = if args.paths.is_empty() { &standard_input[..] } else { &args.paths };
    let mut sources = Vec::new();
    let mut add = |path: &Path, read: io::Result<Arc<Source>>| match read {
        Ok(source) => sources.push(source),
        Err(error) => {
            output.messages.push_str(&format!("error: cannot read {}: {error}\n", visible(path.display())));
            output.verdict = 3;
        }
    };
    let manifests = files::below(paths, &[], &args.stdin_filename)?;
    manifests.iter().for_each(|file| add(&file.path, text(file)));
    let known: HashSet<&Path> = manifests.iter().map(|file| file.path.as_path()).collect();
    let (mut others, mut left_out) = (Vec::new(), Vec::new());
    paths.iter().filter(|path| path.is_dir()).try_for_each(|folder| walk(folder, &mut others))?;
    others.sort();
    others.dedup();
    for path in others.iter().filter(|path| !known.contains(path.as_path())) {
        match files::bytes(path).map(|bytes| undecoded(path, &bytes)) {
            read if has_plain_name(&path.to_string_lossy()) => add(path, read),
            Ok(source) if is_plain(&source.name, &source.text) && has_only_settings(&source.text) => {
                add(path, Ok(source));
            }
            Ok(source) if has_settings(&source.text) && !source.text.contains('\0') => {
                left_out.push(source.name.clone())
            }
            _ => {}
        }
    }
    Ok((sources, left_out))
}

/// Returns the `.env` of a Compose project.
pub fn project_env(path: &Path) -> Option<String> {
    // A pipe might never end.
    let bytes = path.is_file().then(|| files::bytes(path).ok())??;
    Some(undecoded(path, &bytes).text.clone())
}

/// Returns a file as its program reads it.
fn text(file: &File) -> io::Result<Arc<Source>> {
    let bytes = file.bytes()?;
    let source = Source::decoded(file.path.display().to_string(), bytes.clone());
    Ok(if is_plain(&source.name, &source.text) { undecoded(&file.path, &bytes) } else { source })
}

/// Returns a file as Java gets it, which knows neither UTF-16 nor a byte order mark. CR alone ends a line too.
fn undecoded(path: &Path, bytes: &[u8]) -> Arc<Source> {
    let text = String::from_utf8_lossy(bytes);
    Source::new(
        path.display().to_string(),
        if text.contains('\n') { text.into_owned() } else { text.replace('\r', "\n") },
    )
}

/// Adds the regular files below a folder that may have settings, or be templates for such files.
fn walk(folder: &Path, found: &mut Vec<PathBuf>) -> Result<(), Failure> {
    let failed = |error| Failure::io("read", folder, error);
    for entry in fs::read_dir(folder).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        let (kind, name) = (entry.file_type().map_err(failed)?, entry.file_name());
        let name = name.to_string_lossy();
        let is_usual =
            has_plain_name(&name) || [".yaml", ".yml", ".properties."].iter().any(|part| name.contains(part));
        let ending = name.rsplit_once('.').map_or("", |(_, ending)| ending);
        let may_have = || {
            !NO_SETTINGS.split_whitespace().any(|other| other.eq_ignore_ascii_case(ending))
                && entry.metadata().is_ok_and(|file| file.len() <= LARGEST_UNUSUAL)
        };
        if kind.is_dir() && name != ".git" {
            walk(&entry.path(), found)?;
        } else if kind.is_file() && (is_usual || may_have()) {
            found.push(entry.path());
        }
    }
    Ok(())
}
