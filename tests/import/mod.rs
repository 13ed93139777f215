//! Imports: the result for every key, and the platform that cpgen renders from it.

mod bitnami;
mod cases;
mod cfk;
mod chart;
mod effective;
mod exposure;
mod fields;
mod hostile;
mod in_force;
mod in_place;
mod meaning;
mod names;
mod platform;
mod printed;
mod reading;
mod releases;
mod section;
mod strimzi;
mod usage;
mod values;

use cases::{CASES, Case};
use serde_json::Value;

use crate::support::binary::{Folder, Run, project};

impl Case {
    /// Imports the files in a new folder, and writes the result to `new.yaml` there.
    pub fn import(&self, more: &[&str]) -> (Folder, Run) {
        let folder = Folder::new();
        for file in self.files {
            folder.write(file, std::fs::read(project(&format!("tests/import/values/{file}"))).unwrap());
        }
        let release = ["--release", "rel", "-n", "kafka"];
        let run = folder.run(&[&["import", "cp-helm-charts"], self.files, &release, self.more, more].concat());
        folder.write("new.yaml", &run.stdout);
        (folder, run)
    }
}

/// Returns the documents of a YAML stream.
pub fn documents(stream: &str) -> Vec<Value> {
    let documents = serde_yaml::Deserializer::from_str(stream);
    let all = documents.map(|document| serde::Deserialize::deserialize(document).unwrap());
    all.filter(|value: &Value| !value.is_null()).collect()
}

/// Renders the values in `new.yaml` and returns the objects.
pub fn rendered(folder: &Folder) -> Vec<Value> {
    let run = folder.run(&["render", "-f", "new.yaml"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    documents(&run.stdout)
}

/// Returns the object with this kind and name.
pub fn object<'a>(objects: &'a [Value], kind: &str, name: &str) -> &'a Value {
    let found = objects.iter().find(|object| object["kind"] == kind && object["metadata"]["name"] == name);
    found.unwrap_or_else(|| panic!("no {kind} {name}"))
}
