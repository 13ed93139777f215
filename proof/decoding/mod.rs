//! Types are judged as the API server's Go types decode them. Go's strict decoder and cpgen read the same objects:
//! every field of every kind that the server serves, with many wrong values.
//!
//! `CPGEN_SWEEP=all cargo test --test proof -- decoding` runs thirty times as many mutants.

mod mutants;

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use kube_verdict::schema::{Minor, Schemas, resources};
use kube_verdict::yaml::Node;
use serde_json::Value;

use crate::go;
use crate::readback::decoded;
use crate::support::binary::project;
use crate::support::sweep;

trials![types_are_judged_as_go_decodes_them];

/// Returns the fixtures of Kubernetes' own round-trip tests, which have every field set.
fn fixtures() -> Vec<Value> {
    let module = project("proof/readback");
    let run = go::output(Command::new("go").args(["mod", "download", "-json", "k8s.io/api"]).current_dir(module));
    let said: Value = serde_json::from_slice(&run.stdout).expect("go prints JSON");
    let folder = PathBuf::from(said["Dir"].as_str().expect("the module's folder")).join("testdata/HEAD");
    let mut files: Vec<PathBuf> = fs::read_dir(folder).expect("fixtures").map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let json = files.iter().filter(|file| file.extension().is_some_and(|ending| ending == "json"));
    let objects = json.map(|file| serde_json::from_slice(&fs::read(file).unwrap()).expect("a fixture is JSON"));
    let table = Minor::newest().table();
    let served = |object: &Value| {
        let text = |field: &str| object[field].as_str().unwrap_or_default();
        table.kind(text("apiVersion"), text("kind")).is_some()
    };
    objects.filter(served).collect()
}

/// Returns small objects with a quantity, base64, times, 32-bit and 64-bit numbers, a port that may be a name, a map
/// and a boolean.
fn small() -> Vec<Value> {
    let objects = r#"[
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "a", "labels": {"a": "b"}},
         "spec": {"resources": {"requests": {"storage": "1Gi"}}}},
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a", "creationTimestamp": null},
         "data": {"a": "YQ=="}, "immutable": true},
        {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "a", "generation": 1},
         "spec": {"acquireTime": "2006-01-02T15:04:05.000000Z", "leaseDurationSeconds": 1}},
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "a"}, "spec": {"ports": [{"targetPort": "a"}]}}
    ]"#;
    serde_json::from_str(objects).expect("JSON")
}

/// Returns our first type error of an object. Leaves out `missing-field` and `deprecated-api`, which Go's decoder does
/// not report.
fn ours(object: &Value) -> Option<String> {
    let node = Node::from_json(object);
    let mut schemas = Schemas::new(vec![Minor::newest()]);
    schemas.rules = false;
    for resource in resources(&node) {
        let Ok(resource) = resource else { return Some("no object".into()) };
        for (fault, _) in schemas.judge(&resource).faults {
            if !matches!(fault.rule, "missing-field" | "deprecated-api") {
                return Some(format!("{}: {}", fault.path, fault.sentence));
            }
        }
    }
    None
}

fn types_are_judged_as_go_decodes_them() {
    let fixtures = fixtures();
    assert!(fixtures.len() > 80, "{} fixtures", fixtures.len());
    // A prime number, so that every value is tried in many different fields.
    let step = sweep::pick(2999, 2999, 97);
    let mut all: Vec<Value> = fixtures.clone();
    let mut count = 0;
    // The small objects have one field of each text format, so all of their mutants are tried.
    small().iter().for_each(|object| mutants::some(object, 1, &mut count, &mut all));
    fixtures.iter().for_each(|fixture| mutants::some(fixture, step, &mut count, &mut all));
    let (mut refused, mut differences) = (0, Vec::new());
    let theirs = decoded(&all);
    for (object, theirs) in all.iter().zip(&theirs) {
        let ours = ours(object);
        refused += usize::from(theirs.is_some());
        if ours.is_some() != theirs.is_some() {
            let text = |field: &str| object[field].as_str().unwrap_or_default();
            differences.push(format!("{} {}: go {theirs:?}, cpgen {ours:?}", text("apiVersion"), text("kind")));
        }
    }
    println!("{} objects, {refused} refused by Go, {} judged otherwise", all.len(), differences.len());
    assert!(refused * 5 > all.len() && all.len() > 1500, "{refused} of {}", all.len());
    assert!(differences.is_empty(), "{}\n{}", differences.len(), differences[..differences.len().min(40)].join("\n"));
}
