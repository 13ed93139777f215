//! The registry of rules is complete, and its examples are true.

use std::collections::BTreeSet;
use std::path::Path;

use kafka_verdict::lint::examine;
use kafka_verdict::properties::read;
use kafka_verdict::property::{Server, Version, judge};
use kafka_verdict::rules::rules;
use kube_verdict::Source;
use kube_verdict::source::Severity;
use kube_verdict::verdict::Exceptions;

/// Returns the rules that an example breaks, each with its severity. The first line of a properties file names the server
/// and the version.
fn broken(example: &str) -> BTreeSet<(&'static str, bool)> {
    let (head, properties) = example.split_once('\n').unwrap();
    let title = head.strip_prefix("# ").and_then(|head| head.split_once(' '));
    let server = match title {
        Some(("broker", _)) => Server::Broker,
        Some(("schema-registry", _)) => Server::SchemaRegistry,
        Some(("topic", _)) => Server::Topic,
        _ => return together("example", example),
    };
    let version = Version::parse(title.unwrap().1).unwrap();
    let entries = read(properties).into_iter();
    let mistakes = entries.filter_map(|one| one.mistake().or_else(|| judge(server, version, &one.name, &one.value)));
    let mut broken: BTreeSet<_> = mistakes.map(|mistake| (mistake.rule, mistake.severity == Severity::Error)).collect();
    if server == Server::Broker && broken.is_empty() {
        broken = together("server.properties", example);
    }
    broken
}

/// Returns the findings in the whole example.
fn together(name: &str, example: &str) -> BTreeSet<(&'static str, bool)> {
    let examined = examine(&[Source::new(name, example)], &Exceptions::new("cpgen"));
    let found = examined[0].outcomes.iter().flat_map(|outcome| &outcome.found).map(|found| &found.finding);
    found.map(|finding| (finding.rule, finding.severity == Severity::Error)).collect()
}

#[test]
fn examples_break_their_own_rule_only() {
    let mut wrong = Vec::new();
    // cpgen tests the rules about changes.
    for rule in rules().filter(|rule| !rule.bad().contains("$ cpgen")) {
        let (bad, good) = (broken(&rule.bad()), broken(&rule.good()));
        let reason = rule.reason.split_whitespace().collect::<Vec<_>>().join(" ");
        let says = |word: &str| reason.contains(&format!("{word}; source: "));
        let is_described = match bad.first() {
            Some((_, true)) => !says("Warning"),
            _ => !says("Error"),
        };
        let names: Vec<&str> = bad.iter().map(|(name, _)| *name).collect();
        if names != [rule.name] || !good.is_empty() || !is_described {
            wrong.push(format!("{}: bad {bad:?}, good {good:?}", rule.name));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn names_are_those_of_no_other_crate() {
    let names: BTreeSet<&str> = rules().map(|rule| rule.name).collect();
    assert_eq!(names.len(), rules().count(), "a rule has two entries");
    let taken: Vec<&str> = kube_verdict::rules::rules().map(|rule| rule.name).filter(|n| names.contains(n)).collect();
    assert!(taken.is_empty(), "kube-verdict has {taken:?} too");
}

#[test]
fn each_rule_is_named_in_one_file_of_the_judge() {
    let (mut folders, mut files) = (vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("src/judge")], Vec::new());
    while let Some(folder) = folders.pop() {
        for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            match path.is_dir() {
                true => folders.push(path),
                false => files.push((std::fs::read_to_string(&path).unwrap(), path)),
            }
        }
    }
    assert!(files.len() > 50);
    for rule in rules() {
        let name = format!("\"{}\"", rule.name);
        let homes: Vec<_> = files.iter().filter(|(text, _)| text.contains(&name)).map(|(_, path)| path).collect();
        assert!(homes.len() <= 1, "{name} is in {homes:?}");
    }
}
