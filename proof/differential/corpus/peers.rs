//! Other validators judge the same files. They get the schemas of Kubernetes and the definitions on disk.

use std::collections::{BTreeMap, HashSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use kube_verdict::schema::Minor;
use serde_json::{Value, json};

use super::files::{self, File};
use super::peak::peak;
use super::theirs::{self, is_definition};
use crate::differential::judge::Judge;
use crate::kubeconform::{self, peer};
use crate::support::binary::executable;

/// The newest version for which every one of the tools has schemas.
const MINOR: u32 = 30;

/// How often each tool runs to measure its time.
const RUNS: usize = 5;

/// A validator.
struct Tool {
    name: &'static str,
    /// Writes the schemas for a project, and returns the command without the files.
    prepare: fn(&Project) -> Vec<String>,
    /// Makes it print its report as JSON.
    report: [&'static str; 2],
    /// Returns the files that a report refuses.
    refused: fn(&Value) -> HashSet<String>,
}

const TOOLS: [Tool; 4] = [
    Tool { name: "cpgen validate", prepare: cpgen, report: ["-o", "json"], refused: invalid },
    Tool { name: "kubeconform -strict", prepare: kubeconform, report: ["-output", "json"], refused: invalid },
    Tool { name: "flux-schema validate", prepare: flux_schema, report: ["-o", "json"], refused: invalid_sources },
    Tool { name: "kubectl-validate", prepare: kubectl_validate, report: ["-o", "json"], refused: unsuccessful },
];

/// Prints a table of the tools. They judge one project at a time, as its users would.
pub fn table() {
    let projects: Vec<Project> = files::projects().iter().map(|folders| Project::new(folders)).collect();
    let (files, refused) = projects
        .iter()
        .fold((0, 0), |(files, refused), project| (files + project.files.len(), refused + project.refused.len()));
    println!("{files} files of {} projects. Kubernetes 1.{MINOR} refuses {refused} of them.", projects.len());
    println!("| command | refused | missed | false alarms | time | peak memory |\n|---|---|---|---|---|---|");
    for tool in TOOLS {
        println!("{}", tool.row(&projects));
    }
}

/// The files of a project that are judged. Objects of unknown kinds are in none of them.
struct Project {
    files: Vec<String>,
    /// Those with an object that the API server does not accept.
    refused: HashSet<String>,
    /// The definitions that the API server accepts.
    definitions: Vec<Value>,
}

impl Project {
    fn new(folders: &[PathBuf]) -> Project {
        let files = files::files(folders);
        let judge = Judge::new(Minor::of(MINOR).expect("this minor is known"));
        let objects: Vec<&Value> = files.iter().flat_map(File::objects).collect();
        let mut answers = theirs::judged(&judge, &objects).into_iter();
        let mut project = Project { files: Vec::new(), refused: HashSet::new(), definitions: Vec::new() };
        for file in &files {
            let answers: Vec<_> = file.objects().zip(answers.by_ref()).collect();
            if answers.iter().any(|(_, answer)| answer.decode.contains("no matches for kind")) {
                continue;
            }
            project.files.push(file.name.clone());
            if file.read.is_err() || answers.iter().any(|(_, answer)| !answer.accepted) {
                project.refused.insert(file.name.clone());
            }
            let accepted = answers.into_iter().filter(|(object, answer)| answer.accepted && is_definition(object));
            project.definitions.extend(accepted.map(|(object, _)| object.clone()));
        }
        project
    }

    /// Writes the last definition of every kind into a folder, each into its own file.
    fn written(&self) -> PathBuf {
        let crds = folder("crds");
        let mut last: BTreeMap<(&str, &str), &Value> = BTreeMap::new();
        last.extend(self.definitions.iter().map(|definition| (theirs::kind(definition), definition)));
        for (number, definition) in last.values().enumerate() {
            fs::write(crds.join(format!("{number}.json")), definition.to_string()).expect("a definition is written");
        }
        crds
    }
}

impl Tool {
    fn row(&self, projects: &[Project]) -> String {
        let (mut all, mut missed, mut alarms, mut seconds, mut most) = (0, 0, 0, 0.0, 0);
        for project in projects {
            let words = (self.prepare)(project);
            let command = |report: &[&str]| {
                let mut command = Command::new(&words[0]);
                // Without this variable, kubectl-validate asks the cluster of the user.
                command.args(&words[1..]).args(report).args(&project.files).env("KUBECONFIG", "/dev/null");
                command
            };
            let refused = (self.refused)(&report(&mut command(&self.report)));
            all += refused.len();
            missed += project.refused.difference(&refused).count();
            alarms += refused.difference(&project.refused).count();
            let mut times = Vec::new();
            for _ in 0..RUNS {
                let begin = Instant::now();
                let (_, kibibytes) = peak(&mut command(&[]));
                times.push(begin.elapsed().as_secs_f64());
                most = most.max(kibibytes);
            }
            times.sort_by(f64::total_cmp);
            seconds += times[RUNS / 2];
        }
        format!("| `{}` | {all} | {missed} | {alarms} | {seconds:.2} s | {} MiB |", self.name, most / 1024)
    }
}

fn cpgen(_: &Project) -> Vec<String> {
    let minor = format!("1.{MINOR}");
    [executable(), "validate", "--kube-version", &minor].map(str::to_owned).into()
}

/// kubeconform reads custom resources by JSON schemas in the layout of the CRDs catalog.
fn kubeconform(project: &Project) -> Vec<String> {
    let work = kubeconform::work();
    let (program, built_in) = (peer::program(&work), peer::schemas_of(&work, MINOR));
    let catalog = folder("catalog");
    for definition in &project.definitions {
        let (group, kind) = theirs::kind(definition);
        fs::create_dir_all(catalog.join(group)).expect("a folder");
        for version in definition["spec"]["versions"].as_array().into_iter().flatten() {
            let Some(schema) = version.pointer("/schema/openAPIV3Schema") else { continue };
            let name = format!("{}_{}.json", kind.to_lowercase(), version["name"].as_str().unwrap_or_default());
            fs::write(catalog.join(group).join(name), closed(schema, true).to_string()).expect("a schema is written");
        }
    }
    let custom = format!("{}/{{{{.Group}}}}/{{{{.ResourceKind}}}}_{{{{.ResourceAPIVersion}}}}.json", catalog.display());
    let program = program.display().to_string();
    [&program, "-strict", "-schema-location", &built_in, "-schema-location", &custom].map(str::to_owned).into()
}

/// Returns a schema as the catalog has it: objects with fields have no others, and an int-or-string is one of both.
fn closed(schema: &Value, is_root: bool) -> Value {
    let Some(map) = schema.as_object() else {
        return schema.as_array().map_or(schema.clone(), |list| list.iter().map(|one| closed(one, false)).collect());
    };
    if schema["x-kubernetes-int-or-string"] == true {
        return json!({ "oneOf": [{ "type": "string" }, { "type": "integer" }] });
    }
    let mut made: serde_json::Map<String, Value> =
        map.iter().map(|(key, value)| (key.clone(), closed(value, false))).collect();
    if made.contains_key("properties") && !made.contains_key("additionalProperties") && !is_root {
        made.insert("additionalProperties".to_owned(), false.into());
    }
    made.into()
}

/// flux-schema makes its schemas from the API of Kubernetes and from the definitions.
fn flux_schema(project: &Project) -> Vec<String> {
    let package = "github.com/fluxcd/flux-schema/cmd/flux-schema@v0.11.0";
    let program = peer::installed(&kubeconform::work(), "flux-schema", package);
    let catalog = folder("flux-schema");
    let crds = fs::read_dir(project.written()).expect("definitions").map(|entry| entry.expect("a file").path());
    for (kind, files) in [("k8s", vec![peer::documents(MINOR).join("swagger.json")]), ("crd", crds.collect())] {
        if files.is_empty() {
            continue;
        }
        let mut command = Command::new(&program);
        command.args(["extract", kind, "--strip-description", "-d"]).arg(&catalog).args(files);
        let output = command.output().expect("flux-schema runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }
    let (program, catalog) = (program.display().to_string(), catalog.display().to_string());
    [&program, "validate", "--schema-location", &catalog].map(str::to_owned).into()
}

fn kubectl_validate(project: &Project) -> Vec<String> {
    let program = peer::installed(&kubeconform::work(), "kubectl-validate", "sigs.k8s.io/kubectl-validate@v0.0.4");
    let (program, crds) = (program.display().to_string(), project.written().display().to_string());
    [&program, "--version", &format!("1.{MINOR}"), "--local-crds", &crds].map(str::to_owned).into()
}

/// Returns an empty folder for schemas.
fn folder(name: &str) -> PathBuf {
    let folder = kubeconform::work().join(name);
    _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    folder
}

fn report(command: &mut Command) -> Value {
    let output = command.output().expect("the tool runs");
    let said = String::from_utf8_lossy(&output.stderr);
    serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{command:?}: {error}: {said}"))
}

/// Returns the files with invalid objects in a report of kubeconform or cpgen.
fn invalid(report: &Value) -> HashSet<String> {
    let resources = report["resources"].as_array().into_iter().flatten();
    let refused = resources.filter(|one| matches!(one["status"].as_str(), Some("statusInvalid" | "statusError")));
    refused.filter_map(|one| one["filename"].as_str()).map(|file| Path::new(file).display().to_string()).collect()
}

/// The same for flux-schema.
fn invalid_sources(report: &Value) -> HashSet<String> {
    let results = report["report"]["results"].as_array().into_iter().flatten();
    results
        .filter(|one| one["status"] == "invalid")
        .filter_map(|one| one["source"].as_str())
        .map(str::to_owned)
        .collect()
}

/// The same for kubectl-validate.
fn unsuccessful(report: &Value) -> HashSet<String> {
    let is_refused = |answers: &Value| answers.as_array().into_iter().flatten().any(|one| one["status"] != "Success");
    let files = report.as_object().into_iter().flatten().filter(|(_, answers)| is_refused(answers));
    files.map(|(file, _)| file.clone()).collect()
}
