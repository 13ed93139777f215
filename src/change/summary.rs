//! Says in a few lines what the author of a change has changed: keys of the values, and topics, users and their like.

use std::collections::BTreeSet;

use indexmap::IndexMap;
use kube_verdict::diff::{Diff, Status};
use kube_verdict::source::excerpt;
use serde_json::Value;

use super::accept;
use super::keys::{KeyEdit, compare, key_edits};
use super::state::{State, plain};
use crate::values::Tree;

/// The sections of a state, each with the words for one entry and for several.
const KINDS: [[&str; 3]; 7] = [
    ["topics", "topic", "topics"],
    ["users", "user", "users"],
    ["connectors", "connector", "connectors"],
    ["schemas", "schema", "schemas"],
    ["groups", "group", "groups"],
    ["clients", "client quota", "client quotas"],
    ["statements", "statement", "statements"],
];

/// The state shows the entries of these sections, also for manifests whose values lack them.
const OF_ENTRIES: [&str; 8] =
    ["topics", "users", "connectors", "schemas", "groups", "clientQuotas", "teams", accept::SECTION];

/// More entries with the same fate get one line, and more keys are counted.
const MOST_ENTRIES: usize = 5;
const MOST_KEYS: usize = 10;

/// Returns the lines for the change of one platform. `values` are the old and the new ones, if both are known.
pub(crate) fn summary(diff: &Diff, values: Option<[&Tree; 2]>) -> Vec<String> {
    let edits = values.map(|[old, new]| key_edits(old, new, &OF_ENTRIES)).unwrap_or_default();
    let mut lines: Vec<String> = edits.iter().take(MOST_KEYS).map(sentence).collect();
    lines.extend(edits.len().checked_sub(MOST_KEYS).filter(|more| *more > 0).map(|more| format!("and {more} more")));
    let differing = || diff.outcomes.iter().filter(|outcome| outcome.status != Status::Unchanged);
    let old = State::read(differing().filter_map(|outcome| outcome.old.as_ref()));
    let new = State::read(differing().filter_map(|outcome| outcome.new.as_ref()));
    lines.extend(KINDS.into_iter().flat_map(|kind| of_entries(kind, [&old, &new])));
    lines
}

fn sentence(edit: &KeyEdit) -> String {
    match edit {
        KeyEdit::Added(key, Some(value)) => format!("`{}` is set to {value}", excerpt(key)),
        KeyEdit::Added(key, None) => format!("`{}` is set", excerpt(key)),
        KeyEdit::Removed(key) => format!("`{}` is no longer set", excerpt(key)),
        KeyEdit::Changed(key, Some((old, new))) => format!("`{}` changes from {old} to {new}", excerpt(key)),
        KeyEdit::Changed(key, None) => format!("`{}` changes", excerpt(key)),
    }
}

fn of_entries([section, one, several]: [&str; 3], states: [&State; 2]) -> Vec<String> {
    let [old, new] = states.map(|state| state.entries(section));
    let mut fates: IndexMap<&str, Vec<(String, String)>> = IndexMap::new();
    for key in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
        // Each team repeats the users of the components.
        let [old, new] = [&old, &new]
            .map(|all| all.get(key).map(|(_, entry)| *entry).filter(|entry| entry["principalFrom"].is_null()));
        let is_absent = |entry: &Value| entry["absent"] == true;
        let (fate, details) = match (old.filter(|old| !is_absent(old)), new) {
            _ if old == new => continue,
            (_, Some(new)) if is_absent(new) => ("deleted", String::new()),
            (Some(old), Some(new)) => ("changed", details(section, [old, new])),
            (None, Some(_)) => ("added", String::new()),
            (Some(_), None) => ("no longer listed", String::new()),
            (None, None) => continue,
        };
        fates.entry(fate).or_default().push((format!("`{}`", plain(key.1)), details));
    }
    let lines = |(fate, entries): (&str, Vec<(String, String)>)| match entries.len() {
        ..=MOST_ENTRIES => entries.iter().map(|(name, details)| format!("{one} {name} is {fate}{details}")).collect(),
        count => vec![format!("{count} {several} are {fate}, such as {} and {}", entries[0].0, entries[1].0)],
    };
    fates.into_iter().flat_map(lines).collect()
}

/// Names the fields of an entry that differ. Only a topic has nothing that may be secret.
fn details(section: &str, entries: [&Value; 2]) -> String {
    let shown =
        |value: &Value| (section == "topics").then(|| value.as_str().map_or_else(|| value.to_string(), excerpt));
    let mut edits = Vec::new();
    compare("", entries, &shown, &mut edits);
    let more = edits.len().checked_sub(MOST_ENTRIES).filter(|more| *more > 0).map(|more| format!("and {more} more"));
    let parts = Vec::from_iter(edits.iter().take(MOST_ENTRIES).map(sentence).chain(more));
    if parts.is_empty() { String::new() } else { format!(": {}", parts.join(", ")) }
}
