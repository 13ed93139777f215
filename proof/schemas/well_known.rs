//! Definitions of custom resources that many clusters have beside Kafka, in the format of
//! `crates/kube-verdict/src/schema/open/well_known.rs`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use kube_verdict::source::Source;
use kube_verdict::yaml::parse;
use miniz_oxide::deflate::compress_to_vec;
use serde_json::{Value, json};

use super::go;
use crate::support::binary::project;

/// Projects whose Go module contains the definitions: name, module, version and folder.
const PUBLISHED: [(&str, &str, &str, &str); 6] = [
    (
        "Prometheus Operator",
        "github.com/prometheus-operator/prometheus-operator",
        "0.93.0",
        "example/prometheus-operator-crd",
    ),
    ("cert-manager", "github.com/cert-manager/cert-manager", "1.21.3", "deploy/crds"),
    ("Gateway API", "sigs.k8s.io/gateway-api", "1.6.3", "config/crd/experimental"),
    ("External Secrets", "github.com/external-secrets/external-secrets", "1.3.2", "config/crds/bases"),
    ("Argo CD", "github.com/argoproj/argo-cd/v3", "3.4.2", "manifests/crds"),
    ("KEDA", "github.com/kedacore/keda/v2", "2.20.0", "config/crd/bases"),
];

/// The best compression of DEFLATE.
const BEST: u8 = 10;

/// Returns the content of `well-known.bin`: a line `GROUP KIND LENGTH PROJECT` for each definition, an empty line, and
/// the compressed definitions.
pub fn pack() -> Vec<u8> {
    let published = PUBLISHED.iter().map(|(project, module, version, folder)| {
        let (release, _) = version.rsplit_once('.').expect("major.minor.patch");
        (format!("{project} {release}"), go::module(module, version).join(folder))
    });
    let all = published.chain([(format!("Flux {}", flux_version()), flux())]);
    let (mut index, mut body) = (String::new(), Vec::new());
    for (project, folder) in all {
        let definitions = definitions(&folder);
        assert!(definitions.len() > 2, "{project} has {} definitions", definitions.len());
        for definition in definitions {
            let packed = compress_to_vec(definition.to_string().as_bytes(), BEST);
            let (group, kind) = (&definition["spec"]["group"], &definition["spec"]["names"]["kind"]);
            let [group, kind] = [group, kind].map(|text| text.as_str().expect("a definition has a group and a kind"));
            index.push_str(&format!("{group} {kind} {} {project}\n", packed.len()));
            body.extend(packed);
        }
    }
    [index.as_bytes(), b"\n", &body].concat()
}

/// Writes the definitions of Flux, whose modules contain only its API, and returns their folder.
fn flux() -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("flux");
    let _ = fs::remove_dir_all(&folder);
    let mut generate = Command::new("go");
    generate.args(["tool", "controller-gen", "crd:maxDescLen=0"]);
    generate.args(apis().map(|(module, _)| format!("paths={module}/...")));
    generate.arg(format!("output:crd:dir={}", folder.display())).current_dir(flux_module());
    let output = go::output(&mut generate);
    assert!(output.status.success(), "controller-gen: {}", String::from_utf8_lossy(&output.stderr));
    folder
}

fn flux_module() -> PathBuf {
    project("proof/schemas/flux")
}

/// Returns the modules with the API of Flux and their versions.
fn apis() -> impl Iterator<Item = (&'static str, &'static str)> {
    let required = include_str!("flux/go.mod").lines().filter_map(|line| line.trim().split_once(" v"));
    required.filter(|(module, _)| module.starts_with("github.com/fluxcd/") && module.ends_with("-controller/api"))
}

/// Returns the release of Flux: its source controller has the same minor version, but major version 1.
fn flux_version() -> String {
    let source = apis().find(|(module, _)| module.contains("/source-controller/")).expect("a source controller");
    let minor = source.1.split('.').nth(1).expect("major.minor.patch");
    format!("2.{minor}")
}

/// Returns the definitions in the files of a folder, reduced to what validation needs.
fn definitions(folder: &Path) -> Vec<Value> {
    let entries = fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let mut definitions = Vec::new();
    for file in files.iter().filter(|file| file.extension().is_some_and(|ending| ending == "yaml")) {
        let source = Source::new(file.display().to_string(), fs::read_to_string(file).expect("a definition is text"));
        let stream = parse(&source);
        assert!(stream.broken.is_empty(), "{}: {:?}", file.display(), stream.broken);
        let documents = stream.documents.iter().map(|node| node.to_json());
        definitions.extend(documents.filter(|one| one["kind"] == "CustomResourceDefinition").map(|one| reduced(&one)));
    }
    definitions
}

fn reduced(definition: &Value) -> Value {
    let spec = &definition["spec"];
    let served = spec["versions"].as_array().expect("versions").iter().filter(|version| version["served"] == true);
    let version = |version: &Value| {
        let mut schema = version["schema"].clone();
        remove_texts(&mut schema["openAPIV3Schema"]);
        let subresources = version["subresources"].clone();
        json!({ "name": version["name"], "served": true, "subresources": subresources, "schema": schema })
    };
    json!({
        "apiVersion": definition["apiVersion"],
        "kind": definition["kind"],
        "spec": {
            "group": spec["group"],
            "names": { "kind": spec["names"]["kind"] },
            "scope": spec["scope"],
            "versions": served.map(version).collect::<Vec<_>>(),
        },
    })
}

/// Removes the descriptions from a schema. Fields may have the same names.
fn remove_texts(schema: &mut Value) {
    let Some(words) = schema.as_object_mut() else { return };
    for text in ["description", "title", "example", "externalDocs"] {
        words.shift_remove(text);
    }
    for (word, value) in words {
        match (word.as_str(), value) {
            ("properties", Value::Object(fields)) => fields.values_mut().for_each(remove_texts),
            ("allOf" | "anyOf" | "oneOf", Value::Array(schemas)) => schemas.iter_mut().for_each(remove_texts),
            ("items" | "additionalProperties" | "not", schema) => remove_texts(schema),
            _ => {}
        }
    }
}
