//! The registry of rules is complete, and its examples are true.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use kube_verdict::rules::{Rule, rules};
use kube_verdict::schema::Minor;
use kube_verdict::schema::open::crds;
use kube_verdict::source::Source;
use kube_verdict::verdict::{Examiner, Selection};
use kube_verdict::yaml::parse;

/// Rules whose mistake needs a text of kilobytes. Their examples show a part of it.
const SHORTENED: [&str; 4] = ["annotations-size", "config-size", "endpoint-count", "large-object"];

/// Rules that always follow another one.
const FOLLOWING: [&str; 3] = ["incomplete-exception", "more-findings", "unsound-selector"];

/// Returns the names of the rules that a manifest breaks.
fn broken(manifest: &str, examiner: &mut Examiner) -> BTreeSet<&'static str> {
    let source = Source::new("example.yaml", manifest);
    let first = examiner.examine(&source);
    examiner.schemas.add(parse(&source).documents.iter().flat_map(crds));
    first.policies.iter().for_each(|policy| examiner.policies.add(policy));
    examiner.examine(&source).outcomes.iter().flat_map(|outcome| &outcome.found).map(|one| one.finding.rule).collect()
}

/// Returns what is wrong with an example. It must be right for one minor version and one way to apply manifests.
fn problem(rule: &Rule) -> Option<String> {
    let mut problem = None;
    for (minor, server_side) in Minor::all().rev().flat_map(|minor| [(minor, false), (minor, true)]) {
        let mut examiner = Examiner::new(vec![minor]);
        examiner.schemas.server_side = server_side;
        if rule.name == "rejected-kind" {
            examiner.reject = Selection::new(&["Secret".to_owned()]);
        }
        let mut bad = broken(&rule.bad(), &mut examiner);
        let good = broken(&rule.good(), &mut examiner);
        if FOLLOWING.contains(&rule.name) && bad.contains(rule.name) {
            bad.retain(|name| *name == rule.name);
        }
        if bad == BTreeSet::from([rule.name]) && good.is_empty() {
            return None;
        }
        problem.get_or_insert_with(|| format!("{}: bad example {bad:?}, good example {good:?}", rule.name));
    }
    problem
}

#[test]
fn examples_break_their_own_rule_only() {
    let wrong: Vec<String> =
        rules().filter(|rule| !SHORTENED.contains(&rule.name)).filter_map(|rule| problem(&rule)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_rule_has_one_entry() {
    let names: Vec<&str> = rules().map(|rule| rule.name).collect();
    let known: BTreeSet<&str> = names.iter().copied().collect();
    assert_eq!(names.len(), known.len(), "a rule has two entries");
    let mut source = String::new();
    read(Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/src")), &mut source);
    let unused: Vec<&&str> = known.iter().filter(|name| !source.contains(&format!("\"{name}\""))).collect();
    assert!(unused.is_empty(), "no finding has these names: {unused:?}");
    let words = source.split('"').filter(|word| is_name(word)).collect::<BTreeSet<&str>>();
    let missing: Vec<&&str> = words.difference(&known).filter(|word| !OTHER_WORDS.contains(word)).collect();
    assert!(missing.is_empty(), "the registry lacks {missing:?}, or OTHER_WORDS does");
}

/// Labels, values and parts of texts that look like the name of a rule.
const OTHER_WORDS: [&str; 18] = [
    "use-annotation",
    "audit-version",
    "catch-all",
    "controller-uid",
    "date-time",
    "default-scheduler",
    "endpoint-controller",
    "enforce-version",
    "ephemeral-storage",
    "int-or-string",
    "job-name",
    "kube-system",
    "look-around",
    "non-negative",
    "ssh-privatekey",
    "system-cluster-critical",
    "system-node-critical",
    "warn-version",
];

/// True for words like `mount-path`. Extensions of OpenAPI begin with `x-`.
fn is_name(word: &str) -> bool {
    let is_part = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_lowercase());
    word.contains('-') && !word.starts_with("x-") && word.split('-').all(is_part)
}

/// Adds the text of all Rust files below `folder`, without comments.
fn read(folder: &Path, source: &mut String) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            read(&path, source);
        } else if path.extension().is_some_and(|end| end == "rs") {
            let text = fs::read_to_string(path).unwrap();
            source.extend(text.lines().map(|line| line.split("//").next().unwrap_or_default()));
        }
    }
}
