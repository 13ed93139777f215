//! The jars of `java/`, which are committed so that no build needs a JDK.

use std::collections::BTreeSet;
use std::fs;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

use crate::support::binary::project;
use crate::support::chart::EVERYTHING;
use crate::support::platform::Objects;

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
    let now: BTreeSet<String> = [
        files("java/src/main"),
        jars(),
        ["java/pom.xml", "src/passwords/patterns.txt", "src/model/mirror/properties.tsv"].map(str::to_owned).into(),
    ]
    .concat()
    .into_iter()
    .map(line)
    .collect();
    let built = fs::read_to_string(project("java/SHA256SUMS")).expect("the sums").lines().map(str::to_owned).collect();
    let changed: Vec<_> = now.symmetric_difference(&built).collect();
    assert!(changed.is_empty(), "run java/build: {changed:#?}");
}

/// `kubectl apply` repeats a ConfigMap in an annotation of at most 256 KiB. Its metadata needs some of them.
#[test]
fn each_jar_fits_client_side_apply() {
    assert_eq!(jars().len(), 13);
    for jar in jars() {
        let encoded = fs::metadata(project(&jar)).expect("a file").len() * 4 / 3;
        assert!(encoded < 240 << 10, "{jar} has {encoded} bytes in base64: split it, as java/README.md says");
    }
}

#[test]
fn config_maps_name_digest_and_source_and_the_manual_lists_each_jar() {
    let plugin = format!("{{ url: 'https://example.com/a.zip', checksum: 'sha256:{}' }}", "a".repeat(64));
    let others = format!(
        "{{ namespace: a, security: {{ mode: strict }}, kraft: {{ metadataVersion: newest }}, connect: {{ plugins: {{ a: {plugin} }} }} }}"
    );
    let mut digests = BTreeSet::new();
    let old = "platform: { version: 6.1.0, metadata: zookeeper }";
    for map in [EVERYTHING, &others, "kafka: { roles: [broker, controller] }", old]
        .into_iter()
        .flat_map(|values| Objects::by(&["render", "-f", "-", "-o", "json"], values).0)
    {
        for (_, encoded) in map["binaryData"].as_object().into_iter().flatten() {
            let digest = format!("{:x}", Sha256::digest(STANDARD.decode(encoded.as_str().unwrap()).unwrap()));
            let annotations = &map["metadata"]["annotations"];
            let listed = |name: &str| annotations[name].as_str().unwrap().split(',');
            assert!(listed("cpgen.dev/jar-sha256").any(|one| one == digest));
            assert!(listed("cpgen.dev/jar-source").all(|folder| project(folder).is_dir()));
            digests.insert(digest);
        }
    }
    let page = fs::read_to_string(project("docs/concepts/pods.md")).unwrap();
    for jar in jars() {
        assert!(digests.contains(&format!("{:x}", Sha256::digest(fs::read(project(&jar)).unwrap()))), "{jar}");
        assert!(page.contains(&format!("\n| `{}` |", jar.split('/').nth(1).unwrap())), "{jar}");
    }
}
