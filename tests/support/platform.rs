//! Platforms rendered by the real program.

use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Map, Value, json};

use super::binary::{executable, project, repository};
use super::corridor;

/// The result of a run.
pub struct Run {
    pub code: i32,
    pub text: String,
    pub messages: String,
}

/// Runs the program in the project's folder with `input` on standard input.
pub fn cpgen(args: &[&str], input: &str) -> Run {
    let mut child = Command::new(executable())
        .args(args)
        .current_dir(repository())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let mut stdin = child.stdin.take().expect("stdin is piped");
    let output = std::thread::scope(|scope| {
        // The program may end before it has read everything. Its exit code shows the reason.
        scope.spawn(move || drop(stdin.write_all(input.as_bytes())));
        child.wait_with_output().expect("the program ends")
    });
    let text = |bytes| String::from_utf8(bytes).expect("all output is UTF-8");
    Run { code: output.status.code().expect("no signal"), text: text(output.stdout), messages: text(output.stderr) }
}

/// Returns the names of the profiles in `values/`.
pub fn profiles() -> Vec<String> {
    let folder = project("values");
    let entries = std::fs::read_dir(folder).expect("values/ is there");
    let paths = entries.map(|entry| entry.expect("values/ can be read").path());
    let yaml = paths.filter(|path| path.extension().is_some_and(|end| end == "yaml"));
    let mut names: Vec<String> = yaml.map(|path| path.file_stem().unwrap().to_str().unwrap().to_string()).collect();
    names.sort();
    assert!(names.len() >= 4, "values/ holds {names:?} only");
    names
}

/// All objects of one platform.
#[derive(Clone, Debug)]
pub struct Objects(pub Vec<Value>);

impl Objects {
    /// Renders `values`.
    pub fn of(values: &Value) -> Objects {
        Objects::by(&["render", "-f", "-", "-o", "json"], &values.to_string())
    }

    /// Renders `values` in this process, which takes half the time. Returns the errors if they are refused.
    pub fn built(values: &Value) -> Result<Objects, String> {
        match corridor::rendered(&values.to_string()) {
            Ok(checked) => Ok(Objects(checked.objects().iter().map(|object| object.value.clone()).collect())),
            Err(findings) => Err(format!("{values}\n{}", cpgen::terminal::report(&findings.sorted(), false))),
        }
    }

    /// Renders a profile.
    pub fn of_profile(name: &str) -> Objects {
        Objects::by(&["render", "-f", &format!("values/{name}.yaml"), "-o", "json"], "")
    }

    /// Runs `cpgen render ... -o json`.
    pub fn by(args: &[&str], input: &str) -> Objects {
        let run = cpgen(args, input);
        assert_eq!(run.code, 0, "{input}\n{}", run.messages);
        Objects::listed(&run.text)
    }

    /// Reads what `-o json` has printed.
    pub fn listed(text: &str) -> Objects {
        let mut list: Value = serde_json::from_str(text).expect("`-o json` prints JSON");
        Objects(std::mem::take(list["items"].as_array_mut().expect("a List has items")))
    }

    /// Returns the objects of one kind.
    pub fn of_kind<'a>(&'a self, kind: &'a str) -> impl Iterator<Item = &'a Value> {
        self.0.iter().filter(move |object| object["kind"] == kind)
    }

    /// Returns one object, or null.
    pub fn get(&self, kind: &str, name: &str) -> &Value {
        let mut of_kind = self.0.iter().filter(|object| object["kind"] == kind);
        of_kind.find(|object| object["metadata"]["name"] == name).unwrap_or(&Value::Null)
    }

    /// Returns the StatefulSet, Deployment or Job with this name, or null. The name of a Job has a checksum at the end.
    pub fn workload(&self, name: &str) -> &Value {
        let is_called = |object: &&Value| {
            let own = object["metadata"]["name"].as_str().unwrap_or_default();
            match object["kind"].as_str() {
                Some("StatefulSet" | "Deployment") => own == name,
                Some("Job") => own.rsplit_once('-').is_some_and(|(start, _)| start == name),
                _ => false,
            }
        };
        self.0.iter().find(is_called).unwrap_or(&Value::Null)
    }

    /// Returns all StatefulSets and Deployments.
    pub fn workloads(&self) -> impl Iterator<Item = &Value> {
        self.0.iter().filter(|object| object["kind"] == "StatefulSet" || object["kind"] == "Deployment")
    }

    /// Returns the pod spec of a workload, or null.
    pub fn pod(&self, name: &str) -> &Value {
        &self.workload(name)["spec"]["template"]["spec"]
    }

    /// Returns a file of a ConfigMap; empty if it does not exist.
    pub fn file(&self, config_map: &str, file: &str) -> &str {
        self.get("ConfigMap", config_map)["data"][file].as_str().unwrap_or_default()
    }
}

/// Returns the list entry with this `name`, or null.
pub fn named<'a>(list: &'a Value, name: &str) -> &'a Value {
    let entries = list.as_array().map(Vec::as_slice).unwrap_or_default();
    entries.iter().find(|entry| entry["name"] == name).unwrap_or(&Value::Null)
}

/// Returns the error message for invalid `values`. Expects exit code 2 and an empty standard output.
pub fn refused(values: &Value) -> String {
    let run = cpgen(&["render", "-f", "-"], &values.to_string());
    assert_eq!((run.code, run.text.as_str()), (2, ""), "{values}\n{}", run.messages);
    run.messages
}

/// Renders values with a mistake in their last line. Expects an error of this rule at the text `at`, and returns the messages.
pub fn mistaken(values: &str, at: &str, rule: &str) -> String {
    let (number, line) = values.lines().enumerate().last().expect("a line");
    let place = format!("--> -:{}:{}\n", number + 1, line.find(at).expect("the place") + 1);
    let run = cpgen(&["render", "-f", "-"], values);
    let found = run.messages.contains(&format!("error[{rule}]")) && run.messages.contains(&place);
    assert!(run.code == 2 && found, "{values}: {place} {rule}\n{}", run.messages);
    run.messages
}

/// Merges `over` into `under`. Only maps are merged, everything else is replaced.
pub fn merged(under: &Value, over: &Value) -> Value {
    match (under, over) {
        (Value::Object(under), Value::Object(over)) => {
            let mut both: Map<String, Value> = under.clone();
            for (key, value) in over {
                let below = both.get(key).cloned().unwrap_or(Value::Null);
                both.insert(key.clone(), merged(&below, value));
            }
            Value::Object(both)
        }
        _ => over.clone(),
    }
}

/// Returns `value` below `path`: `at("kafka.storage", v)` is `{"kafka": {"storage": v}}`.
pub fn at(path: &str, value: Value) -> Value {
    path.rsplit('.').fold(value, |inner, key| json!({ key: inner }))
}

/// Returns rendered text without the ConfigMap that repeats the values.
pub fn without_carried_values(text: &str) -> String {
    text.split("\n---\n").filter(|object| !object.contains("-rendered-values\n")).collect()
}
