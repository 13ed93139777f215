//! The manifests, as kubectl reads them.

use std::env;
use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use crate::differential::seed;
use crate::readback::kubectl_takes;
use crate::support::binary::repository;

/// A file with manifests.
pub struct File {
    /// Its path.
    pub name: String,
    /// The objects that kubectl sends to the server, or its error.
    pub read: Result<Vec<Value>, String>,
}

impl File {
    /// Returns the objects, or nothing if kubectl cannot read the file.
    pub fn objects(&self) -> impl Iterator<Item = &Value> {
        self.read.iter().flatten()
    }
}

/// The folders that are judged together: those of this repository, and the one that `CPGEN_MANIFESTS` names.
pub fn folders() -> Vec<Vec<PathBuf>> {
    let root = repository();
    let own = ["charts-out", "crates/kube-verdict/tests/seeds", "proof/differential/corpus/samples"];
    let mut folders = vec![own.iter().map(|folder| root.join(folder)).collect()];
    match env::var_os("CPGEN_MANIFESTS").filter(|name| !name.is_empty()) {
        Some(name) => {
            let folder = root.join(&name).canonicalize();
            folders.push(vec![folder.unwrap_or_else(|error| panic!("CPGEN_MANIFESTS: {}: {error}", name.display()))]);
        }
        None => println!("CPGEN_MANIFESTS names no folder: only the manifests of this repository are judged"),
    }
    folders
}

/// The folders of the projects in the folder that `CPGEN_MANIFESTS` names, or the folder itself if it has none. Without it,
/// the manifests of this repository are the only project.
pub fn projects() -> Vec<Vec<PathBuf>> {
    let folders = folders().pop().expect("there are folders");
    let [folder] = &folders[..] else { return vec![folders] };
    let entries = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path());
    let mut inner: Vec<PathBuf> = entries.filter(|path| path.is_dir()).collect();
    inner.sort();
    if inner.is_empty() { vec![folders] } else { inner.into_iter().map(|folder| vec![folder]).collect() }
}

/// Reads all files of the folders.
pub fn files(folders: &[PathBuf]) -> Vec<File> {
    let paths: Vec<PathBuf> = folders.iter().flat_map(|folder| seed::manifests(folder)).collect();
    let texts: Vec<Vec<u8>> = paths.iter().map(|path| fs::read(path).expect("a file is read")).collect();
    let read =
        kubectl_takes(&texts).into_iter().map(|read| read.map(|documents| documents.into_iter().flat_map(items)));
    let file = |(path, read): (&PathBuf, Result<_, _>)| File {
        name: path.display().to_string(),
        read: read.map(Iterator::collect),
    };
    let files: Vec<File> = paths.iter().zip(read).map(file).collect();
    assert!(files.iter().any(|file| file.objects().next().is_some()), "{folders:?} have no manifests");
    files
}

/// Returns the objects of a list, or the object itself.
fn items(mut document: Value) -> Vec<Value> {
    match document.get_mut("items").map(Value::take) {
        Some(Value::Array(items)) => items,
        Some(Value::Null) => Vec::new(),
        _ => vec![document],
    }
}
