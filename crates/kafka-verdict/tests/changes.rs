//! Changes of a platform without mistakes, and the rules that they break.

use std::collections::BTreeSet;

use kafka_verdict::lint::examine;
use kube_verdict::Source;
use kube_verdict::verdict::Exceptions;

pub const PLATFORM: &str = include_str!("platform.yaml");

pub const COMPOSE: &str = include_str!("compose.yaml");

pub const OPERATORS: &str = include_str!("operators.yaml");

/// A text of the platform, and what replaces it.
pub type Change = (String, String);

pub fn replace(from: &str, to: &str) -> Change {
    (from.to_owned(), to.to_owned())
}

/// Adds a variable to a server, or sets it again.
pub fn set(server: &str, name: &str, value: &str) -> Change {
    let mark = format!("# variables of {server}");
    (mark.clone(), format!("- {{ name: {name}, value: '{value}' }}\n        {mark}"))
}

pub fn options(value: &str) -> Change {
    set("kafka", "KAFKA_OPTS", value)
}

pub fn pod(field: &str) -> Change {
    replace("# pod of kafka", field)
}

/// Checks that each list of changes breaks just this rule, or none.
pub fn check<const N: usize>(cases: [(&str, &[Change]); N]) {
    check_in(PLATFORM, cases);
}

pub fn check_in<const N: usize>(platform: &str, cases: [(&str, &[Change]); N]) {
    let mut wrong = Vec::new();
    for (rule, changes) in cases {
        let found = findings(platform, changes);
        let rules: BTreeSet<&str> = found.iter().map(|(rule, _)| *rule).collect();
        if rules != rule.split_whitespace().collect() {
            wrong.push(format!("{rule} {changes:?}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Sets a variable of the brokers, named without `KAFKA_`.
pub fn kafka(name: &str, value: &str) -> Change {
    set("kafka", &format!("KAFKA_{name}"), value)
}

/// Returns a platform after changes, each of which must apply.
pub fn changed(platform: &str, changes: &[Change]) -> String {
    changes.iter().fold(platform.to_owned(), |text, (from, to)| {
        assert!(text.contains(from), "{from}");
        text.replace(from, to)
    })
}

/// Returns the rule and the sentence of each finding in a changed platform.
pub fn findings(platform: &str, changes: &[Change]) -> Vec<(&'static str, String)> {
    let text = changed(platform, changes);
    let examined = examine(&[Source::new("platform.yaml", text)], &Exceptions::new("cpgen"));
    let found = examined[0].outcomes.iter().flat_map(|outcome| &outcome.found);
    found.map(|one| (one.finding.rule, one.finding.sentence.clone())).collect()
}
