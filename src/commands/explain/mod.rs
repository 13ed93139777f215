//! `cpgen explain`: a key of the values, a property, a rule or an alert, or a search through all of them.

mod key;
mod property;
mod search;

use std::collections::BTreeSet;

use kube_verdict::rules::Rule;

use super::schema::{raw, wrapped};
use super::{Failure, Output};
use crate::cli::Explain;
use crate::key_help::{self, Example};
use crate::model::Values;
use crate::monitoring::alerts;
use crate::renamed;
use crate::rules::rules;
pub use key::find;

/// Runs `cpgen explain`.
pub fn run(args: &Explain, output: &mut Output) -> Result<(), Failure> {
    let word = args.path.as_deref().unwrap_or_default();
    let text = match named(word) {
        // `anti-affinity` is a rule, and also what people call a key.
        Some(text) => {
            text + &examples("\nEXAMPLE OF THE KEY", key_help::answer_word(word, 0).filter(Example::has_values))
        }
        None => key_or_matches(word)?,
    };
    output.text = text.into_bytes();
    Ok(())
}

/// Returns the text about the rule or alert of this name, or the list for `rules`.
fn named(word: &str) -> Option<String> {
    if word == "rules" {
        let names: BTreeSet<&str> = rules().map(|rule| rule.name).collect();
        return Some(names.into_iter().flat_map(|name| [name, "\n"]).collect());
    }
    let rules: Vec<String> = rules().filter(|rule| renamed::names_rule(word, rule.name)).map(described).collect();
    if !rules.is_empty() {
        return Some(rules.join("\n"));
    }
    if let Some((name, reason)) = renamed::RETIRED_RULES.iter().find(|(name, _)| *name == word) {
        return Some(format!("RULE: {name}\n\nThis rule is no longer reported. {reason}\n"));
    }
    let alert = alerts().iter().find(|alert| alert.name == word)?;
    Some(format!("ALERT:    {word}\nSEVERITY: {}\n\n{}\n", alert.severity, alert.runbook()))
}

fn key_or_matches(word: &str) -> Result<String, Failure> {
    let root = raw();
    let defaults = serde_json::to_value(Values::default()).unwrap_or_default();
    let error = match find(&root, &defaults, word) {
        Ok(key) => {
            let page = || key::page(&root, &key) + &examples("\nEXAMPLES", key_help::examples_of(&key.path));
            return Ok(property::page(&key.path)?.unwrap_or_else(page));
        }
        Err(error) => error,
    };

    let is_key = |(end, _): &(usize, &str)| find(&root, &defaults, &word[..*end]).is_ok();
    let known_steps = word.match_indices('.').take_while(is_key).count();
    let answer = examples("IN CPGEN", key_help::answer_word(word, known_steps));
    // A path into a section is a misspelled key, and its error names the right one.
    let matches = (known_steps == 0).then(|| search::matches(&root, word)).flatten();
    match matches {
        Some(matches) if answer.is_empty() => Ok(matches),
        Some(matches) => Ok(format!("{answer}\n{matches}")),
        None if answer.is_empty() => Err(error),
        None => Ok(answer),
    }
}

/// Returns values to paste below a title, or nothing if there are none.
fn examples(title: &str, examples: impl IntoIterator<Item = Example>) -> String {
    let indented = |example: Example| String::from_iter(example.as_file().lines().map(|line| format!("    {line}\n")));
    let blocks = Vec::from_iter(examples.into_iter().map(indented));
    if blocks.is_empty() { String::new() } else { format!("{title}:\n{}", blocks.join("\n")) }
}

/// Returns the reason for a rule, with a mistake and its correction.
fn described(rule: Rule) -> String {
    let mut text = format!("RULE:     {}\n\nREASON:\n", rule.name);
    for line in wrapped(rule.reason, 96) {
        text.push_str(&format!("    {line}\n"));
    }
    text.push_str("\nEXAMPLE:\n");
    for line in rule.example.lines() {
        text.push_str(&format!("{}\n", format!("    {line}").trim_end()));
    }
    text
}
