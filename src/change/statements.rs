//! Statements of ksqlDB that may have run, and now have another text.

use kube_verdict::diff::{Risk, Stake};

use super::state::Entries;

/// Returns a risk for each statement that the Job would refuse.
pub fn risks([old, new]: [Entries; 2]) -> Vec<Risk> {
    let changed = new
        .iter()
        .filter(|(key, (_, after))| old.get(*key).is_some_and(|(_, before)| before["checksum"] != after["checksum"]));
    let risk = |((_, name), (id, _)): (&(&str, &str), &(_, _))| Risk {
        stake: Stake::Service,
        object: Clone::clone(*id),
        rule: "changed-statement",
        sentence: format!("statement {name} of ksqlDB has another text: the Job fails if it has run already"),
        instead: "if it has run, restore its text from Git, and add a statement at the end that changes the result"
            .to_owned(),
    };
    changed.map(risk).collect()
}
