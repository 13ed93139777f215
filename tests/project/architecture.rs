//! Rules for the source code: allowed imports between modules, complete lists of components and rules, and the maximum
//! file size.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use cpgen::model::Values;
use cpgen::model::component::COMPONENTS;

use crate::support::binary::project;

/// Each top-level module of a package, and the other modules that it may import.
type Table = &'static [(&'static str, &'static [&'static str])];

const CPGEN: Table = &[
    ("parallel", &[]),
    ("reach", &[]),
    ("rules", &[]),
    ("terminal", &["passwords"]),
    ("values", &[]),
    ("monitoring", &[]),
    ("renamed", &["values"]),
    ("passwords", &["values"]),
    ("model", &["parallel", "values", "passwords", "monitoring", "renamed"]),
    ("render", &["parallel", "model", "reach", "renamed"]),
    ("manifest", &["parallel", "model", "render"]),
    ("check", &["parallel", "manifest"]),
    ("key_help", &["values", "passwords", "model", "import"]),
    ("pipeline", &["key_help", "values", "passwords", "renamed", "model", "render", "manifest", "check"]),
    ("change", &["values", "passwords", "model"]),
    ("secrets", &["model"]),
    ("import", &["values", "passwords", "model", "secrets"]),
    ("overview", &["model", "render", "manifest", "check", "secrets"]),
    ("emit", &["parallel", "passwords", "manifest", "check", "terminal"]),
    ("chart", &["model", "manifest", "check", "pipeline", "emit"]),
    (
        "plan",
        &[
            "values",
            "passwords",
            "renamed",
            "model",
            "render",
            "manifest",
            "check",
            "pipeline",
            "change",
            "overview",
            "emit",
        ],
    ),
    ("host", &["terminal"]),
    ("cluster", &["parallel", "terminal", "host", "passwords", "manifest"]),
    ("roller", &[]),
    ("observe", &["passwords", "monitoring", "model", "manifest", "overview", "cluster", "roller"]),
    (
        "apply",
        &[
            "parallel",
            "terminal",
            "host",
            "passwords",
            "model",
            "render",
            "manifest",
            "check",
            "pipeline",
            "change",
            "overview",
            "emit",
            "plan",
            "cluster",
            "roller",
            "observe",
        ],
    ),
    ("unstable", &["key_help", "passwords", "monitoring", "cluster", "roller", "observe"]),
    ("cli", &["import", "emit"]),
    (
        "commands",
        &[
            "parallel",
            "reach",
            "renamed",
            "rules",
            "terminal",
            "host",
            "values",
            "passwords",
            "monitoring",
            "model",
            "render",
            "manifest",
            "check",
            "pipeline",
            "change",
            "plan",
            "cluster",
            "observe",
            "apply",
            "secrets",
            "import",
            "overview",
            "emit",
            "chart",
            "key_help",
            "cli",
        ],
    ),
    ("moved", &["terminal", "values", "model", "render", "emit"]),
    ("main.rs", &["commands"]),
    ("lib.rs", &[]),
];

const KUBE_VERDICT: Table = &[
    ("source", &[]),
    ("text", &[]),
    ("pod", &[]),
    ("rules", &[]),
    ("merge_key", &["pod"]),
    ("yaml", &["source"]),
    ("cel", &["text", "yaml"]),
    // A schema calls the validation of its kind, and validation looks up fields in schemas.
    ("schema", &["source", "text", "yaml", "cel", "validation"]),
    ("validation", &["source", "text", "yaml", "cel", "schema", "defaults"]),
    ("defaults", &["text", "yaml", "schema"]),
    ("admission", &["pod", "yaml", "cel", "schema", "validation", "defaults"]),
    ("references", &["source", "pod", "yaml", "schema"]),
    ("verdict", &["source", "yaml", "schema", "references", "admission"]),
    ("report", &["source", "schema", "verdict"]),
    ("diff", &["source", "text", "pod", "merge_key", "yaml", "schema", "defaults", "report"]),
    ("lib.rs", &["defaults", "validation"]),
];

/// One source file: its path below `src/`, and its text without comments.
struct File {
    path: String,
    lines: usize,
    code: String,
}

fn walk(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() { walk(&path, found) } else { found.push(path) }
    }
}

fn sources() -> Vec<File> {
    sources_of("src")
}

/// Returns the source files of the whole workspace.
fn all_sources() -> Vec<File> {
    ["src", "crates/kafka-verdict/src", "crates/kube-verdict/src"].into_iter().flat_map(sources_of).collect()
}

fn sources_of(folder: &str) -> Vec<File> {
    let folder = project(folder);
    let mut paths = Vec::new();
    walk(&folder, &mut paths);
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "rs"));
    paths.sort();
    assert!(paths.len() > 10, "{} has {} files only: is it the right folder?", folder.display(), paths.len());
    let file = |path: PathBuf| {
        let text = fs::read_to_string(&path).unwrap();
        let code: Vec<&str> = text.lines().map(|line| line.split("//").next().unwrap()).collect();
        let path = path.strip_prefix(&folder).unwrap().to_str().unwrap().to_string();
        File { path, lines: text.lines().count(), code: code.join("\n") }
    };
    paths.into_iter().map(file).collect()
}

/// Returns the identifiers that follow `prefix` in `code`, including all of a `{...}` list.
fn after(code: &str, prefix: &str) -> Vec<String> {
    let word = |text: &str| text.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect::<String>();
    let mut found = Vec::new();
    for (at, _) in code.match_indices(prefix) {
        let before = code[..at].chars().next_back();
        if before.is_some_and(|c| c.is_alphanumeric() || c == '_' || c == ':') {
            continue;
        }
        let rest = &code[at + prefix.len()..];
        match rest.strip_prefix('{') {
            Some(list) => {
                let mut depth = 1;
                let mut start = true;
                for (at, c) in list.char_indices() {
                    match c {
                        '{' => depth += 1,
                        '}' => depth -= 1,
                        ',' if depth == 1 => start = true,
                        c if start && depth == 1 && !c.is_whitespace() => {
                            found.push(word(&list[at..]));
                            start = false;
                        }
                        _ => {}
                    }
                    if depth == 0 {
                        break;
                    }
                }
            }
            None => found.push(word(rest)),
        }
    }
    found
}

fn stage(path: &str) -> &str {
    let first = path.split('/').next().unwrap();
    if matches!(first, "main.rs" | "lib.rs") { first } else { first.trim_end_matches(".rs") }
}

#[test]
fn modules_import_only_what_the_tables_allow() {
    assert_eq!(breaches(sources(), CPGEN), Vec::<String>::new(), "see CPGEN in tests/project/architecture.rs");
    let sources = sources_of("crates/kube-verdict/src");
    assert_eq!(
        breaches(sources, KUBE_VERDICT),
        Vec::<String>::new(),
        "see KUBE_VERDICT in tests/project/architecture.rs"
    );
}

/// Returns the imports that `table` does not allow.
fn breaches(sources: Vec<File>, table: Table) -> Vec<String> {
    let mut breaches = Vec::new();
    let mut imports = 0;
    for file in sources {
        let own = stage(&file.path);
        let Some((_, allowed)) = table.iter().find(|(name, _)| *name == own) else {
            breaches.push(format!("{}: `{own}` is not in the table", file.path));
            continue;
        };
        // Any module may re-export its earlier paths.
        let mut used = after(&file.code.replace("pub use crate::moved::", ""), "crate::");
        // A binary imports its library by name, and modules can also import each other through `super::`.
        used.extend(after(&file.code, "cpgen::"));
        let depth = file.path.matches('/').count() - usize::from(file.path.ends_with("/mod.rs"));
        used.extend(after(&file.code, &"super::".repeat(depth + 1)));
        for word in used.iter().filter(|word| table.iter().any(|(name, _)| name == word)) {
            imports += 1;
            if word != own && !allowed.contains(&word.as_str()) {
                breaches.push(format!("{} imports {word}", file.path));
            }
        }
    }
    assert!(imports > 100, "{imports} imports found: the search is broken");
    breaches
}

/// Returns the files below `folder` that import another module of `names` than their own. The files `folder/NAME.rs`
/// and `folder/NAME/*` belong to module NAME.
fn crossings(folder: &str, names: &BTreeSet<String>) -> Vec<String> {
    let mut found = Vec::new();
    for file in sources() {
        let Some(below) = file.path.strip_prefix(&format!("{folder}/")) else { continue };
        let own = below.split('/').next().unwrap().trim_end_matches(".rs");
        if !names.contains(own) {
            continue;
        }
        let module = folder.rsplit('/').next().unwrap();
        let ups = below.matches('/').count() + 1 - usize::from(below.ends_with("/mod.rs"));
        let mut used = after(&file.code, &"super::".repeat(ups));
        used.extend(after(&file.code, &format!("crate::{}::", folder.replace('/', "::"))));
        // `use crate::model::{component::kafka, ...}`
        used.extend(
            file.code
                .split(&format!("{module}::"))
                .skip(1)
                .map(|rest| rest.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect()),
        );
        found.extend(
            used.iter()
                .filter(|word| names.contains(*word) && *word != own)
                .map(|word| format!("{} imports {word}", file.path)),
        );
    }
    found
}

/// Returns the names of the modules in a folder of `src/`, without `mod`.
fn modules(folder: &str) -> BTreeSet<String> {
    let entries = fs::read_dir(project("src").join(folder)).unwrap().map(|entry| entry.unwrap().path());
    let names = entries.map(|path| path.file_stem().unwrap().to_str().unwrap().to_string());
    names.filter(|name| name != "mod").collect()
}

#[test]
fn no_component_imports_another() {
    let mut components = modules("model/component");
    // `derived` holds the code that components share. It must not import any of them.
    assert!(components.contains("derived"));
    components.remove("derived");
    assert_eq!(crossings("model/component", &components), Vec::<String>::new());
    let derived = sources().into_iter().filter(|file| file.path.starts_with("model/component/derived/"));
    let used =
        derived.flat_map(|file| [after(&file.code, "super::super::"), after(&file.code, "crate::model::component::")]);
    let known: Vec<String> = used.flatten().filter(|word| components.contains(word)).collect();
    assert_eq!(known, Vec::<String>::new(), "derived imports components");
}

#[test]
fn components_are_the_folders_on_disk() {
    let listed: BTreeSet<String> = COMPONENTS.iter().map(|component| component.name.to_string()).collect();
    assert_eq!(listed.len(), COMPONENTS.len());
    let mut modelled: BTreeSet<String> = modules("model/component").iter().map(|name| name.replace('_', "-")).collect();
    modelled.remove("derived");
    assert_eq!(listed, modelled, "COMPONENTS and src/model/component/");
    let mut drawn: BTreeSet<String> = fs::read_dir(project("templates"))
        .unwrap()
        .map(|entry| entry.unwrap().file_name().to_str().unwrap().to_string())
        .collect();
    assert!(
        [
            "README.md",
            "kinds",
            "loader",
            "mbeans",
            "part",
            "plugins",
            "security",
            "shared",
            "startup",
            "stopping",
            "traffic"
        ]
        .iter()
        .all(|name| drawn.remove(*name))
    );
    assert_eq!(listed, drawn, "COMPONENTS and templates/");
    for component in COMPONENTS {
        let mut camel = String::new();
        for (number, word) in component.name.split('-').enumerate() {
            let (head, tail) = word.split_at(1);
            camel.push_str(&if number > 0 { head.to_uppercase() } else { head.to_string() });
            camel.push_str(tail);
        }
        assert_eq!(camel, component.key);
    }
}

#[test]
fn components_with_clusters_declare_them() {
    let values = serde_json::to_value(Values::default()).unwrap();
    for component in COMPONENTS {
        assert_eq!(values[component.key].get("clusters").is_some(), component.has_clusters, "{}", component.name);
    }
}

/// Cargo.toml turns them off, because they would compile each library twice.
#[test]
fn no_test_is_inside_a_library() {
    let inside: Vec<String> =
        all_sources().into_iter().filter(|file| file.code.contains("#[test]")).map(|file| file.path).collect();
    assert_eq!(inside, Vec::<String>::new(), "these tests never run: move them to tests/project/units.rs");
}

#[test]
fn files_are_small() {
    let files = all_sources();
    let large: Vec<String> =
        files.iter().filter(|file| file.lines > 500).map(|file| format!("{}: {}", file.path, file.lines)).collect();
    assert_eq!(large, Vec::<String>::new(), "no file has more than 500 lines");
    for name in ["utils", "util", "helpers", "helper", "common", "misc", "types"] {
        let called = |file: &&File| file.path.split(['/', '.']).any(|part| part == name);
        assert!(!files.iter().any(|file| called(&file)), "`{name}` says nothing about what is inside");
    }
}

#[test]
fn nothing_panics_on_purpose() {
    let mut found = Vec::new();
    for file in all_sources() {
        for call in [".unwrap()", "panic!(", "todo!(", "unimplemented!(", "unreachable!("] {
            found.extend(file.code.matches(call).map(|call| format!("{}: {call}", file.path)));
        }
        // `expect()` without a message is a method of a parser, not of `Option` or `Result`.
        let expects = file.code.split(".expect(").skip(1).filter(|rest| !rest.starts_with(')'));
        found.extend(expects.map(|_| format!("{}: .expect(", file.path)));
    }
    assert_eq!(found, Vec::<String>::new());
}
