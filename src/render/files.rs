//! The static files of ConfigMaps: scripts, rules and jars.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

use super::Templates;
use crate::model::resolved::TemplateObject;
use crate::model::resolved::jars::Jar;
use crate::renamed;

/// An entry of a ConfigMap.
pub(crate) struct StaticFile {
    /// `data` or `binaryData`.
    pub field: &'static str,
    pub key: String,
    pub content: String,
}

/// Returns the static files of `object`, and gives it the annotations that its content needs.
pub(super) fn read(object: &mut Cow<TemplateObject>, templates: &Templates) -> Result<Vec<StaticFile>, tera::Error> {
    let mut paths = Vec::from_iter(object.files.clone());
    for (path, beside) in renamed::FILES {
        if paths.iter().any(|(_, other)| other == beside) && templates.text(path).is_some() {
            paths.push((path.rsplit('/').next().unwrap_or(path).to_owned(), (*path).to_owned()));
        }
    }
    let mut files = Vec::new();
    for (key, path) in paths {
        if let Some(text) = templates.text(&path) {
            files.push(StaticFile { field: "data", key, content: text.to_owned() });
            continue;
        }
        let missing = || tera::Error::message(format!("there is no file `{path}` for `{key}` of {}", object.name));
        let jar = path.strip_suffix("/cpgen.jar").and_then(Jar::in_folder);
        let (jar, bytes) = jar.zip(Templates::binary(&path)).ok_or_else(missing)?;
        let annotations = &mut object.to_mut().annotations;
        for (name, text) in [("cpgen.dev/jar-sha256", sha256(jar, bytes)), ("cpgen.dev/jar-source", jar.source())] {
            annotations.entry(name.into()).and_modify(|list| *list += &format!(",{text}")).or_insert(text);
        }
        files.push(StaticFile { field: "binaryData", key, content: STANDARD.encode(bytes) });
    }
    forbid_substitution(object, &files);
    Ok(files)
}

/// Returns the checksum of a built-in jar. Several ConfigMaps have the same jar, and a plan renders each of them many times.
fn sha256(jar: &Jar, bytes: &[u8]) -> String {
    static KNOWN: Mutex<BTreeMap<&str, String>> = Mutex::new(BTreeMap::new());
    let known = || KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(checksum) = known().get(jar.folder) {
        return checksum.clone();
    }

    let checksum = format!("{:x}", Sha256::digest(bytes));
    known().insert(jar.folder, checksum.clone());
    checksum
}

/// Keeps Flux's `postBuild` away from a ConfigMap with `${...}` or `$$`, which belong to bash, Kafka or Grafana.
fn forbid_substitution(object: &mut Cow<TemplateObject>, files: &[StaticFile]) {
    let data = object.fields.get("data").and_then(|data| data.as_object());
    let generated = data.into_iter().flatten().filter_map(|(_, text)| text.as_str());
    let mut texts = files.iter().filter(|file| file.field == "data").map(|file| file.content.as_str()).chain(generated);
    if texts.any(|text| text.contains("${") || text.contains("$$")) {
        let annotations = &mut object.to_mut().annotations;
        annotations.entry("kustomize.toolkit.fluxcd.io/substitute".into()).or_insert_with(|| "disabled".into());
    }
}
