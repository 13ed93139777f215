//! The manifests that releases have rendered, in `tests/releases/`.
//!
//! Most of their bytes are the same few jars. So each jar is stored once, in `jars/` under its checksum, and a manifest has that
//! path in the place of the jar's base64.

use std::fs;
use std::path::PathBuf;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::binary::project;

/// Returns the text that a release has rendered for `values/{platform}.yaml`.
pub fn manifests(release: &str, platform: &str) -> String {
    let stored = fs::read_to_string(manifests_file(release, platform)).expect("the release has this platform");

    replace_jars(&stored, |path| {
        let jar = fs::read(project("tests/releases").join(path)).unwrap_or_else(|error| panic!("{path}: {error}"));
        assert_eq!(jar_path(&jar), path, "a recorded jar has changed");
        STANDARD.encode(jar)
    })
}

/// Returns the same as objects.
pub fn objects(release: &str, platform: &str) -> Vec<Value> {
    let text = manifests(release, platform);
    serde_yaml::Deserializer::from_str(&text).map(|document| Value::deserialize(document).unwrap()).collect()
}

/// Records what a release has rendered.
pub fn store(release: &str, platform: &str, rendered: &str) {
    let stored = replace_jars(rendered, |base64| {
        let jar = STANDARD.decode(base64).expect("a jar is plain base64");
        let path = jar_path(&jar);
        fs::write(project("tests/releases").join(&path), jar).unwrap();
        path
    });
    fs::write(manifests_file(release, platform), stored).unwrap();

    assert!(manifests(release, platform) == rendered, "{platform} does not come back as it was rendered");
}

fn manifests_file(release: &str, platform: &str) -> PathBuf {
    project(&format!("tests/releases/{release}/manifests/{platform}.yaml"))
}

fn jar_path(jar: &[u8]) -> String {
    let checksum = format!("{:x}", Sha256::digest(jar));
    format!("jars/{}.jar", &checksum[..16])
}

/// Replaces the value of each key of a ConfigMap that ends in `.jar`.
fn replace_jars(manifests: &str, replacement: impl Fn(&str) -> String) -> String {
    let is_key = |text: &str| text.strip_prefix("  ").is_some_and(|name| !name.contains(' '));

    let mut replaced = String::new();
    for line in manifests.split_inclusive('\n') {
        match line.split_once(".jar: ").filter(|(start, _)| is_key(start)) {
            Some((start, value)) => replaced.push_str(&format!("{start}.jar: {}\n", replacement(value.trim_end()))),
            None => replaced.push_str(line),
        }
    }
    replaced
}
