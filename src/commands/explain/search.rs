//! Finds the commands, keys, properties, rules and alerts that mention some words.

use std::collections::{HashSet, VecDeque};

use clap::{Command, CommandFactory};
use serde_json::Value;

use super::key::choices;
use super::property;
use crate::cli::Cli;
use crate::commands::schema::{description, properties, resolved, wrapped};
use crate::monitoring::alerts;
use crate::rules::rules;

/// The most matches of one kind that are printed.
const MOST: usize = 12;

/// Something that `cpgen explain` knows.
struct Entry {
    /// The argument that explains it, or a command line.
    name: String,
    text: String,
}

/// Returns what has all words of `query` in its name or text. `None` if nothing has. `root` is the schema of the values.
pub fn matches(root: &Value, query: &str) -> Option<String> {
    let properties = property::keys(query).into_iter().map(|(name, text)| Entry { name, text }).collect();
    let rules = rules().map(|rule| Entry { name: rule.name.to_owned(), text: rule.reason.to_owned() });
    let alerts = alerts().iter().map(|alert| Entry { name: alert.name.clone(), text: alert.runbook().to_owned() });
    let mut cli = Cli::command();
    cli.build();
    let groups = [
        ("COMMANDS", best(commands(&cli, "cpgen"), query)),
        ("PROPERTIES", properties),
        ("KEYS", best(keys(root), query)),
        ("RULES", best(rules.collect(), query)),
        ("ALERTS", best(alerts.collect(), query)),
    ];
    let mut text = String::new();
    for (title, entries) in groups.iter().filter(|(_, entries)| !entries.is_empty()) {
        text.push_str(&format!("{title}:\n"));
        for entry in entries.iter().take(MOST) {
            let lines = wrapped(&entry.text, 88);
            let more = if lines.len() > 1 { " ..." } else { "" };
            text.push_str(&format!("    {}\n        {}{more}\n", entry.name, lines.first().map_or("", String::as_str)));
        }
        if entries.len() > MOST {
            text.push_str(&format!("    and {} more: add a word\n", entries.len() - MOST));
        }
        text.push('\n');
    }
    (!text.is_empty())
        .then(|| text + "`cpgen explain NAME` says more about one of them, and `--help` about a command.\n")
}

/// Returns the entries that match, those with a matching name first, and of these the shortest.
fn best(entries: Vec<Entry>, query: &str) -> Vec<Entry> {
    let wanted: Vec<String> = words(query).map(|word| singular(&word.to_lowercase()).to_owned()).collect();
    let has_all = |text: &str| {
        let found: Vec<String> = words(text).flat_map(humps).map(str::to_lowercase).collect();
        !wanted.is_empty() && wanted.iter().all(|word| found.iter().any(|own| own.starts_with(word)))
    };
    // The sections above a key do not count, or `kafka` would match all keys in it.
    let own_name = |entry: &Entry| entry.name.rsplit('.').next().unwrap_or_default().to_owned();
    let matching = entries.into_iter().filter(|entry| has_all(&format!("{} {}", own_name(entry), entry.text)));
    let mut matching: Vec<Entry> = matching.collect();
    matching.sort_by_cached_key(|entry| {
        Some(own_name(entry)).filter(|name| has_all(name)).map_or(usize::MAX, |name| name.len())
    });
    matching
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Returns a word, and its rest from each capital that follows a small letter: `rollGate`, `Gate`.
fn humps(word: &str) -> impl Iterator<Item = &str> {
    let pairs = word.char_indices().skip(1).zip(word.chars());
    let starts = pairs.filter(|((_, own), before)| own.is_uppercase() && before.is_lowercase());
    std::iter::once(word).chain(starts.map(|((at, _), _)| &word[at..]))
}

/// Removes the `s` of a plural. That of `tls` and `dns` stays.
fn singular(word: &str) -> &str {
    word.strip_suffix('s').filter(|rest| rest.len() > 2).unwrap_or(word)
}

/// Returns the commands below `parent` that have no subcommands.
fn commands(parent: &Command, name: &str) -> Vec<Entry> {
    if !parent.has_subcommands() {
        let text = parent.get_about().map(|about| format!("{about}.")).unwrap_or_default();
        return vec![Entry { name: name.to_owned(), text }];
    }
    let inner = parent.get_subcommands().filter(|inner| !inner.is_hide_set() && inner.get_name() != "help");
    inner.flat_map(|inner| commands(inner, &format!("{name} {}", inner.get_name()))).collect()
}

/// Returns all keys. A setting that several places have is listed once: by its shortest path, and for the brokers if they have it.
fn keys(root: &Value) -> Vec<Entry> {
    let fields = |schema| properties(root, schema).into_iter().flatten();
    let mut open: VecDeque<_> = fields(root).map(|(name, schema)| (name.clone(), name, schema)).collect();
    open.make_contiguous().sort_by_key(|(path, ..)| path != "kafka");
    let (mut entries, mut seen) = (Vec::new(), HashSet::new());
    while let Some((path, name, schema)) = open.pop_front() {
        let about = description(root, schema);
        // This also ends the walk in a type that contains itself.
        if !seen.insert((name, about)) {
            continue;
        }
        let own = resolved(root, schema);
        let (entry, inner) = match own.get("additionalProperties").filter(|values| values.is_object()) {
            Some(values) => (".NAME", values),
            None => ("", own.get("items").unwrap_or(own)),
        };
        open.extend(fields(inner).map(|(name, field)| (format!("{path}{entry}.{name}"), name, field)));
        let choices = choices(root, schema).into_iter().map(|(word, meaning)| format!(" `{word}`: {meaning}"));
        entries.push(Entry { name: path, text: about.to_owned() + &choices.collect::<String>() });
    }
    entries
}
