//! The jars of `java/`, which are committed so that no build needs a JDK.

use std::collections::BTreeSet;
use std::fs;

use sha2::{Digest, Sha256};

use crate::support::binary::project;

fn files(folder: &str) -> Vec<String> {
    let names = fs::read_dir(project(folder)).expect("a folder").map(|entry| entry.expect("an entry").file_name());
    let paths = names.map(|name| format!("{folder}/{}", name.display()));
    paths.flat_map(|path| if project(&path).is_dir() { files(&path) } else { vec![path] }).collect()
}

fn jars() -> Vec<String> {
    files("templates").into_iter().filter(|path| path.ends_with(".jar")).collect()
}

#[test]
fn no_jar_is_stale() {
    let line = |path: String| format!("{:x}  {path}", Sha256::digest(fs::read(project(&path)).expect("a file")));
    let now: BTreeSet<String> =
        [files("java/src/main"), jars(), vec!["java/pom.xml".to_owned()]].concat().into_iter().map(line).collect();
    let built = fs::read_to_string(project("java/SHA256SUMS")).expect("the sums").lines().map(str::to_owned).collect();
    let changed: Vec<_> = now.symmetric_difference(&built).collect();
    assert!(changed.is_empty(), "run java/build: {changed:#?}");
}

/// `kubectl apply` repeats a ConfigMap in an annotation of at most 256 KiB. Its metadata needs some of them.
#[test]
fn each_jar_fits_client_side_apply() {
    assert_eq!(jars().len(), 8);
    for jar in jars() {
        let encoded = fs::metadata(project(&jar)).expect("a file").len() * 4 / 3;
        assert!(encoded < 240 << 10, "{jar} has {encoded} bytes in base64: split it");
    }
}
