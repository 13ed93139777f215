//! The scripts and jars that a platform runs beside Confluent's servers, for a security review.

use std::collections::{BTreeMap, BTreeSet};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::check::Checked;
use crate::manifest::{Object, config_maps};
use crate::model::resolved::jars::JARS;
use crate::render::Templates;

/// A script or jar. Several ConfigMaps may have the same one.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Program {
    pub name: String,
    /// The checksum of the file as a pod has it.
    pub sha256: String,
    pub purpose: String,
    /// The workloads whose pods mount it.
    pub pods: BTreeSet<String>,
    /// Where it is, each as `CONFIGMAP/KEY`.
    pub files: BTreeSet<String>,
}

/// Returns the programs in the ConfigMaps of a platform, by name.
pub(crate) fn programs(checked: &Checked) -> Vec<Program> {
    let mut readers: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for workload in checked.objects() {
        for config_map in config_maps(&workload.value) {
            readers.entry(config_map).or_default().insert(workload.name().to_owned());
        }
    }

    let mut programs: BTreeMap<(String, String), Program> = BTreeMap::new();
    for config_map in checked.objects().iter().filter(|object| object.kind() == "ConfigMap") {
        for (key, content) in program_files(config_map) {
            let (name, purpose) = described(key, &content);
            let sha256 = format!("{:x}", Sha256::digest(&content));
            let program = programs.entry((name.clone(), sha256.clone())).or_insert_with(|| Program {
                name,
                sha256,
                purpose,
                pods: BTreeSet::new(),
                files: BTreeSet::new(),
            });
            program.pods.extend(readers.get(config_map.name()).into_iter().flatten().cloned());
            program.files.insert(format!("{}/{key}", config_map.name()));
        }
    }
    programs.into_values().collect()
}

/// Returns the key and the content of each script and jar.
fn program_files(config_map: &Object) -> Vec<(&str, Vec<u8>)> {
    let mut files = Vec::new();
    for field in ["data", "binaryData"] {
        let entries = config_map.value[field].as_object().into_iter().flatten();
        for (key, content) in entries.filter(|(key, _)| key.ends_with(".sh") || key.ends_with(".jar")) {
            let text = content.as_str().unwrap_or_default();
            let bytes = if field == "data" { text.into() } else { STANDARD.decode(text).unwrap_or_default() };
            files.push((key.as_str(), bytes));
        }
    }
    files
}

/// Returns the name and the purpose of a file. Most jars have the same key, so a jar gets the name of its folder.
fn described(key: &str, content: &[u8]) -> (String, String) {
    if let Some(jar) = JARS.iter().find(|jar| Templates::binary(&format!("{}/cpgen.jar", jar.folder)) == Some(content))
    {
        return (format!("{}.jar", jar.folder), jar.purpose.to_owned());
    }
    let purpose = first_sentence(&String::from_utf8_lossy(content));
    (key.to_owned(), purpose.unwrap_or_else(|| "Unknown: it is not a part of cpgen".to_owned()))
}

/// Returns the first sentence of the comment with which a script begins.
fn first_sentence(script: &str) -> Option<String> {
    let lines = script.lines().skip_while(|line| line.starts_with("#!"));
    let comment = Vec::from_iter(lines.map_while(|line| line.strip_prefix("# "))).join(" ");
    let sentence = comment.split(". ").next()?.trim_end_matches('.');
    (!sentence.is_empty()).then(|| sentence.to_owned())
}
