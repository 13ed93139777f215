//! Checks a single topic as Kafka does.

use kube_verdict::source::Severity;

use crate::change::words::{duration, quoted};
use crate::judge::mistake;
use crate::judge::replication::MIN_ISR;
use crate::judge::replication::brokers::TOO_FEW;
use crate::property::{Mistake, Version};

/// Returns what is wrong with the name of a topic, if anything is (`Topic.validate`).
pub fn judge_name(name: &str) -> Option<Mistake> {
    let is_legal = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    let is_wrong = ["", ".", ".."].contains(&name) || name.len() > 249 || !name.chars().all(is_legal);
    is_wrong.then(|| {
        let sentence = format!("Kafka creates no topic called {}", quoted(name));
        let fix = "use at most 249 letters, digits, dots, underscores and dashes";
        mistake(Severity::Error, "topic-name", sentence, fix)
    })
}

/// Finds a retention in seconds, where Kafka reads milliseconds.
pub fn judge_retention(time: i64) -> Option<Mistake> {
    // Whole days in seconds, which are no whole minutes in milliseconds.
    (time > 0 && time % 86_400 == 0 && time % 60_000 != 0).then(|| {
        let sentence = format!("Kafka deletes messages after {}", duration(time));
        let fix = format!("write {} if these are seconds", time.saturating_mul(1000));
        mistake(Severity::Warning, "retention-unit", sentence, fix)
    })
}

/// Compares the replicas of a topic with the number of brokers, and with the replicas that a write needs. Returns the
/// property that is wrong too: `replicas` or `min.insync.replicas`.
pub fn judge_replicas(
    replicas: i64,
    brokers: i64,
    needed: i64,
    version: Option<Version>,
) -> Option<(&'static str, Mistake)> {
    // From 3.7 on, Kafka needs no more replicas than a topic has.
    let is_old = version.is_some_and(|version| version < Version { major: 3, minor: 7 });
    let needed = if is_old { needed } else { needed.min(replicas) };
    if replicas > brokers {
        let sentence = format!("the topic needs {replicas} brokers, and Kafka has {brokers}: it is never created");
        let fix = format!("write {brokers}, or run more brokers");
        return Some(("replicas", mistake(Severity::Error, TOO_FEW, sentence, fix)));
    }
    let (severity, sentence) = if needed > replicas {
        (Severity::Error, format!("writes with `acks=all` need {needed} replicas, and the topic has {replicas}"))
    } else if needed == replicas && replicas > 1 {
        let sentence =
            format!("writes with `acks=all` need all {replicas} replicas: they stop whenever a broker restarts");
        (Severity::Warning, sentence)
    } else {
        return None;
    };
    let fix = format!("set `{MIN_ISR}` to {}", (replicas - 1).max(1));
    Some((MIN_ISR, mistake(severity, "insync-replicas", sentence, fix)))
}

/// What somebody means who writes a glob or a regular expression where Kafka takes a name or a prefix.
#[doc(hidden)]
#[derive(Debug, PartialEq)]
pub enum Pattern {
    All,
    Prefix(String),
    /// No single name or prefix says the same.
    Other,
}

impl Pattern {
    /// Returns `None` for a plain name. `shop.*` is read as a glob, which matches fewer names than the regular expression.
    pub fn read(text: &str) -> Option<Pattern> {
        if !text.contains('*') && !text.contains(".+") && !text.starts_with('^') {
            return None;
        }
        let bare = text.trim_start_matches('^').trim_end_matches('$');
        let is_expression =
            |start: &&str| bare != text || start.contains('\\') || !start.ends_with(char::is_alphanumeric);
        let start =
            bare.strip_suffix(".*").filter(is_expression).or(bare.strip_suffix(".+")).or(bare.strip_suffix('*'));
        let Some(start) = start else { return Some(Pattern::Other) };
        let prefix = start.trim_end_matches('*').replace("\\.", ".").replace("[.]", ".").replace("\\-", "-");
        Some(if prefix.is_empty() {
            Pattern::All
        } else if prefix.contains(['*', '+', '?', '|', '(', '[', '\\']) {
            Pattern::Other
        } else {
            Pattern::Prefix(prefix)
        })
    }
}
