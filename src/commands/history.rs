//! `cpgen history` and `cpgen show values --live`.

use std::fs;
use std::path::Path;

use kube_verdict::source::visible;
use serde_json::{Value, json};

use super::running::{Reader, target, unread};
use super::show::{key_path, only, table};
use super::status::escaped;
use super::{Failure, Output, exceptions};
use crate::apply::{LiveValues, live_values, locate, revision_values};
use crate::cli::{History, Input, Live, StatusFormat};
use crate::cluster::Process;
use crate::observe::history::{self, Revision};
use crate::plan::{Request, Side};
use crate::render::Templates;
use crate::values::{Node, Tree, write};

/// The version of the JSON. New fields do not change it.
const FORMAT: u32 = 1;
/// A row of the table has room for so many.
const MOST_CHANGES: usize = 3;

pub fn run(args: &History, output: &mut Output) -> Result<(), Failure> {
    let reader = Reader::connect(Process::new(target(&args.address.connection)));
    let kubectl = reader.kubectl();
    let name = args.platform.as_deref().or(args.address.name.as_deref());
    let (namespace, platform) = locate(&kubectl, args.address.namespace.as_deref(), name).map_err(unread)?;
    let revisions = history::read(&kubectl, &namespace, &platform).map_err(unread)?;
    if revisions.is_empty() {
        output.messages.push_str(&format!(
            "note: {platform} in namespace {namespace} has no revisions; they begin with the next `cpgen apply`\n"
        ));
    }
    output.text = match args.output {
        StatusFormat::Text => text(&revisions),
        StatusFormat::Json => {
            let entry = |revision: &Revision| {
                let Revision { number, time, version, result, changes, passed, rollback_to, .. } = revision;
                json!({
                    "revision": number, "time": time, "cpgen": version, "result": result, "changes": changes,
                    "pointsOfNoReturn": passed, "rollbackTo": rollback_to,
                })
            };
            let revisions: Vec<Value> = revisions.iter().map(entry).collect();
            let all = json!({ "format": FORMAT, "name": platform, "namespace": namespace, "revisions": revisions });
            escaped(&format!("{all:#}\n"))
        }
    }
    .into_bytes();
    Ok(())
}

pub(super) fn text(revisions: &[Revision]) -> String {
    let row = |revision: &Revision| {
        let mut parts = Vec::from_iter(revision.rollback_to.map(|number| format!("rollback to {number}")));
        parts.extend(revision.passed.iter().map(|name| format!("no return: {name}")));
        parts.extend(revision.changes.iter().take(MOST_CHANGES).cloned());
        let more = revision.changes.len().saturating_sub(MOST_CHANGES);
        parts.extend((more > 0).then(|| format!("{more} more")));
        let Revision { number, time, version, result, .. } = revision;
        [&number.to_string(), time, version, result.word(), &parts.join("; ")].map(visible)
    };
    table(["REVISION", "TIME", "CPGEN", "RESULT", "CHANGES"], revisions.iter().map(row).collect())
}

/// Returns what `cpgen show values --live` prints.
pub fn values(key: Option<&str>, input: &Input, live: &Live, output: &mut Output) -> Result<String, Failure> {
    let reader = Reader::connect(Process::new(target(&live.connection)));
    let kubectl = reader.kubectl();
    let path = key_path(key)?;
    let (namespace, platform) = locate(&kubectl, input.namespace.as_deref(), input.name.as_deref()).map_err(unread)?;
    let (templates, exceptions) = (&Templates::default(), &exceptions::read(&[])?);
    let request = Request { templates, exceptions, accepted: &[], cleans_up: false };
    let LiveValues { side, note } = match live.revision {
        Some(number) => revision_values(&kubectl, &namespace, &platform, number),
        None => live_values(&kubectl, &namespace, &platform, &request),
    }
    .map_err(unread)?;
    // The comment stays with the file, which somebody else may apply.
    let comment = note.iter().map(|note| format!("# {}\n", visible(note))).collect::<Vec<_>>().concat();
    output.messages.extend(note.map(|note| format!("warning: {}\n", visible(note))));
    if let Some(folder) = &live.output_dir {
        if key.is_some() {
            return Err(Failure::Usage("--output-dir writes all values; leave the key out".to_owned()));
        }
        return write_folder(side, &comment, folder).map(|()| String::new());
    }
    if !side.files.is_empty() {
        output.messages.push_str("note: these values name files; --output-dir writes them as they were applied\n");
    }
    let tree = only(side.tree, &path).ok_or_else(|| Failure::Usage(format!("`{}` is not set", path.join("."))))?;
    Ok(comment + &write(&tree, false))
}

/// Each file gets a folder of its own, because paths from the cluster must not decide where cpgen writes.
fn write_folder(mut side: Side, comment: &str, folder: &Path) -> Result<(), Failure> {
    let failed = |error| Failure::io("write", folder, error);
    if folder.exists() {
        return Err(Failure::Usage(format!("{} exists; name a new folder", folder.display())));
    }
    let parent = folder.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let draft = tempfile::tempdir_in(parent).map_err(failed)?;
    for (number, (key, file)) in side.files.iter().enumerate() {
        let name = Path::new(&file.name).file_name().unwrap_or("file".as_ref()).to_string_lossy();
        let own = format!("files/{}", number + 1);
        fs::create_dir_all(draft.path().join(&own)).map_err(failed)?;
        fs::write(draft.path().join(&own).join(&*name), &file.text).map_err(failed)?;
        if let Some(value) = at(&mut side.tree, &serde_json::from_str::<Vec<String>>(key).unwrap_or_default()) {
            *value = Tree::scalar(format!("{own}/{name}"), true, value.place.clone());
        }
    }
    fs::write(draft.path().join("values.yaml"), comment.to_owned() + &write(&side.tree, false)).map_err(failed)?;
    fs::rename(draft.path(), folder).map_err(failed)
}

fn at<'t>(tree: &'t mut Tree, path: &[String]) -> Option<&'t mut Tree> {
    let (key, rest) = path.split_first()?;
    let Node::Map(map) = &mut tree.node else { return None };
    let value = &mut map.get_mut(key)?.value;
    if rest.is_empty() { Some(value) } else { at(value, rest) }
}
