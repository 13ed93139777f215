//! The names that users of a binary can rely on.

use std::collections::{BTreeMap, BTreeSet};

use regex::Regex;
use serde_json::Value;

use super::release::Session;
use crate::support::keys::resolved;

/// Names by group, such as the flags of one command or the keys of one section.
pub type Names = BTreeMap<String, BTreeSet<String>>;

/// The group with the names of rules. No command lists them, so they are those of this build.
pub const RULES: &str = "rules";

/// Runs the command lines of a session, and returns all names.
pub fn all(session: &Session) -> Names {
    let mut names = Names::new();
    for line in session.folder.read("commands.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let printed = session.run(line);
        if let Some((_, title)) = line.split_once(" # JSON of ") {
            let json = serde_json::from_str(&printed).unwrap_or_else(|error| panic!("{line}: {error}"));
            fields(&json, "", usize::MAX, names.entry(format!("fields of {title}")).or_default());
        }
    }
    flags(session, "cpgen", &mut names);
    let schema = serde_json::from_str(&session.run("cpgen show schema")).unwrap();
    keys(&schema, &schema, "values", &mut names);
    templates(session, &mut names);
    names.insert(RULES.to_owned(), cpgen::rules::rules().map(|rule| rule.name.to_owned()).collect());
    names
}

/// Returns one line for each group. Of the many sections with the same keys, it keeps the first.
pub fn write(names: &Names) -> String {
    let mut sections = BTreeSet::new();
    let groups =
        names.iter().filter(|(group, own)| !own.is_empty() && (!group.starts_with("values") || sections.insert(*own)));
    groups.map(|(group, own)| own.iter().fold(format!("{group}:"), |line, name| line + " " + name) + "\n").collect()
}

pub fn read(text: &str) -> Names {
    let groups = text.lines().map(|line| line.split_once(": ").expect("a group has names"));
    groups.map(|(group, own)| (group.to_owned(), own.split(' ').map(str::to_owned).collect())).collect()
}

/// Adds the paths in a JSON value, down to `depth` keys.
fn fields(value: &Value, path: &str, depth: usize, found: &mut BTreeSet<String>) {
    for item in value.as_array().into_iter().flatten() {
        fields(item, &format!("{path}[]"), depth, found);
    }
    for (key, value) in value.as_object().into_iter().flatten().filter(|_| depth > 0) {
        found.insert(format!("{path}.{key}"));
        fields(value, &format!("{path}.{key}"), depth - 1, found);
    }
}

/// Adds the subcommands, flags and choices in the help of `command`, and of its subcommands.
fn flags(session: &Session, command: &str, names: &mut Names) {
    let help = session.run(&format!("{command} --help"));
    let (mut own, mut heading, mut flag) = (BTreeSet::new(), "", "");
    for line in help.lines().filter(|line| !line.trim().is_empty()) {
        let words: Vec<&str> = line.split([' ', ',', '[', ']', ':']).filter(|word| !word.is_empty()).collect();
        match (heading, line.len() - line.trim_start().len(), &words[..]) {
            (_, 0, _) => heading = line,
            ("Commands:" | "Start:" | "Check:" | "Change:" | "Operate:", 2, [name, ..]) if *name != "help" => {
                own.insert((*name).to_owned());
                flags(session, &format!("{command} {name}"), names);
            }
            (_, 2 | 6, [first, ..]) if first.starts_with('-') && *first != "-" => {
                for name in words.iter().take_while(|word| word.starts_with('-')) {
                    flag = name;
                    own.insert(flag.to_owned());
                }
            }
            (_, _, ["-", choice, ..]) => own.extend([format!("{flag}={choice}")]),
            (_, _, ["possible", "values", all @ ..]) => own.extend(all.iter().map(|choice| format!("{flag}={choice}"))),
            _ => {}
        }
    }
    names.insert(command.to_owned(), own);
}

/// Adds the keys of a section, or the words that a key takes.
fn keys(root: &Value, schema: &Value, path: &str, names: &mut Names) {
    let schema = resolved(root, schema);
    let mut own = BTreeSet::new();
    for (key, inner) in
        ["properties", "patternProperties"].iter().filter_map(|field| schema[field].as_object()).flatten()
    {
        let key = key.trim_matches(['^', '$']);
        own.insert(key.to_owned());
        // `clusters` repeats the keys of its component.
        if key != "clusters" {
            keys(root, inner, &format!("{path}.{key}"), names);
        }
    }
    for inner in [&schema["additionalProperties"], &schema["items"]].into_iter().filter(|inner| inner.is_object()) {
        keys(root, inner, &format!("{path}.*"), names);
    }
    for option in schema["oneOf"].as_array().into_iter().flatten().chain([schema]) {
        let words = option["enum"].as_array().into_iter().flatten().chain([&option["const"]]);
        own.extend(words.filter_map(Value::as_str).map(|word| format!("={word}")));
    }
    names.insert(path.to_owned(), own);
}

/// Adds the built-in templates, their variables, and the functions for start scripts.
fn templates(session: &Session, names: &mut Names) {
    names.insert("templates".to_owned(), session.run("cpgen show templates").lines().map(str::to_owned).collect());
    let scripts = session.run("cpgen show templates part/functions.sh && cpgen show templates part/jolokia.sh");
    let function = Regex::new(r"(?m)^(\w+)\(\) \{").unwrap();
    names.insert(
        "shell functions".to_owned(),
        function.captures_iter(&scripts).map(|found| found[1].to_owned()).collect(),
    );
    let variables = ["platform", "workload", "object"];
    let data = variables.map(|name| format!("  {name}: |\n    {{{{ {name} | json }}}}\n")).concat();
    session.folder.write(
        "dump/kafka/dump.yaml",
        format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{ name: a }}\ndata:\n{data}"),
    );
    let dump = session.run("cpgen render -f /dev/null -n a --templates dump -s kafka/dump.yaml -o json");
    let dump: Value = serde_json::from_str(&dump).unwrap();
    for name in variables {
        let value = serde_json::from_str(dump["items"][0]["data"][name].as_str().unwrap()).unwrap();
        fields(&value, "", 2, names.entry(format!("variable {name}")).or_default());
    }
}
