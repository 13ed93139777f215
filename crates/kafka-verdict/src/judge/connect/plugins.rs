//! The folders in which Connect looks for plugins.

use crate::change::words::quoted;
use crate::judge::storage::disks;
use crate::judge::storage::disks::is_below;
use crate::judge::{Fault, found, is_unknown, when};
use crate::platform::Platform;
use crate::platform::process::{Origin, Process, Program, Vendor};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    found([mounted(process), when(process.has_known_image(), || installed(process))])
}

/// Finds plugins beside the folders in which Connect looks for them.
fn mounted<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const PATH: &str = "plugin.path";
    if process.program != Program::Connect || process.origin != Origin::Container {
        return None;
    }
    let own = match (process.get(PATH), process.vendor) {
        (Some(_), _) => process.list(PATH).collect(),
        (None, Vendor::Confluent) => vec!["/usr/share/java", "/usr/share/confluent-hub-components"],
        (None, _) => return None,
    };
    let is_found = |path: &str| own.iter().any(|folder| is_below(path, folder) || is_below(folder, path));
    let has_plugins = |path: &str| path.contains("plugin") || path.trim_end_matches('/').ends_with("connectors");
    if own.contains(&"/") {
        let sentence = "Connect reads all files of the container at its start, and takes any library for a plugin";
        return Some(process.harms("plugin-path", PATH, sentence, "name the folders with plugins"));
    }
    let mount = process.mounts.iter().find(|mount| has_plugins(&mount.path) && !is_found(&mount.path))?;
    let sentence = format!("Connect does not look for plugins in {}", quoted(&mount.path));
    Some(process.harms("plugin-path", PATH, sentence, format!("add `{}` to `{PATH}`", mount.path)))
}

/// Finds plugins that a start script installs where Connect does not look.
fn installed<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const PATH: &str = "plugin.path";
    const FOLDER: &str = "/usr/share/confluent-hub-components";
    process.get(PATH).filter(|path| process.program == Program::Connect && !is_unknown(path))?;
    let script = format!("{} {}", process.container["command"], process.container["args"]);
    let is_usual = script.contains("confluent-hub install") && !script.contains("--component-dir");
    let is_found = process.list(PATH).any(|folder| disks::is_below(FOLDER, folder) || folder.contains(FOLDER));
    (is_usual && !is_found).then(|| {
        let sentence = format!("`confluent-hub` installs into {FOLDER}, where Connect does not look");
        process.harms("plugin-path", PATH, sentence, format!("add `{FOLDER}` to `{PATH}`"))
    })
}
