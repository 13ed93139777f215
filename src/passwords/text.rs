//! Removes secrets from what servers say. The patterns are in `patterns.txt`, which the programs in `java/` read too.

use std::ops::Range;
use std::sync::LazyLock;

use regex::bytes::Regex;
use serde_json::Value;

use super::REDACTED;
use super::pattern::{Broken, Pattern};

/// The patterns of one kind each.
#[derive(Default)]
struct Patterns {
    before: Vec<Pattern>,
    group: Vec<Pattern>,
    keep: Vec<Pattern>,
}

static PATTERNS: LazyLock<Patterns> = LazyLock::new(read_patterns);

fn read_patterns() -> Patterns {
    let (mut patterns, mut name) = (Patterns::default(), "");
    for (kind, pattern) in include_str!("patterns.txt").lines().filter_map(|line| line.split_once(' ')) {
        let list = match kind {
            "before" => &mut patterns.before,
            "group" => &mut patterns.group,
            "keep" => &mut patterns.keep,
            "name" => {
                name = pattern;
                continue;
            }
            _ => continue,
        };
        list.push(Pattern::new(pattern.replace("<name>", name)));
    }
    patterns
}

/// Returns the text with `(redacted)` in place of each secret. All else stays, also line breaks and quotes, so that a log can still
/// be parsed. A second call changes nothing.
pub fn scrub(text: &str) -> String {
    without(secrets(text), text)
}

/// Like [`scrub`] in a new process, which has compiled no pattern yet. `None` if a pattern is broken.
pub(crate) fn scrub_first_text(text: &str) -> Option<String> {
    search(text, &read_patterns()).ok().map(|secrets| without(secrets, text))
}

/// Like [`scrub`], for what a credential plugin prints. The query of a link stays, because the user has to open it.
pub(crate) fn scrub_prompt(text: &str) -> String {
    static LINKS: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r"(?:^|\s)https?://[^\s?]+(\?\S+)").ok());
    let mut is_query = vec![false; text.len()];
    let links = LINKS.iter().flat_map(|links| links.captures_iter(text.as_bytes()));
    links.filter_map(|link| link.get(1)).for_each(|query| is_query[query.range()].fill(true));
    let mut found = secrets(text);
    found.retain(|secret| is_query.get(secret.start) != Some(&true));
    without(found, text)
}

fn without(secrets: Vec<Range<usize>>, text: &str) -> String {
    let (text, mut scrubbed, mut done) = (text.as_bytes(), Vec::with_capacity(text.len()), 0);
    for secret in secrets {
        if secret.end <= done {
            continue;
        }
        scrubbed.extend(&text[done..secret.start.max(done)]);
        // Secrets that overlap get one mask.
        let mut is_masked = secret.start < done;
        for byte in &text[secret.start.max(done)..secret.end] {
            if b"\r\n".contains(byte) {
                scrubbed.push(*byte);
                is_masked = false;
            } else if !std::mem::replace(&mut is_masked, true) {
                scrubbed.extend(REDACTED.as_bytes());
            }
        }
        done = secret.end;
    }
    scrubbed.extend(&text[done..]);
    String::from_utf8_lossy(&scrubbed).into_owned()
}

/// Returns the text with a star for each byte of a secret, so that positions in it stay valid.
pub(crate) fn starred(text: &str) -> String {
    let mut shown = text.to_owned();
    for secret in secrets(text) {
        let whole = shown.floor_char_boundary(secret.start)..shown.ceil_char_boundary(secret.end);
        shown.replace_range(whole.clone(), &"*".repeat(whole.len()));
    }
    shown
}

/// Scrubs the messages in an event, or in the status of an object.
pub(crate) fn scrub_messages(value: &mut Value) {
    match value {
        Value::Array(list) => list.iter_mut().for_each(scrub_messages),
        Value::Object(map) => {
            for (key, inner) in map.iter_mut().filter(|(key, _)| !["metadata", "spec"].contains(&key.as_str())) {
                match inner {
                    Value::String(text) if key == "message" => *text = scrub(text),
                    _ => scrub_messages(inner),
                }
            }
        }
        _ => {}
    }
}

/// Returns the byte at which the first secret begins.
pub(crate) fn first_secret(text: &str) -> Option<usize> {
    secrets(text).first().map(|secret| secret.start)
}

/// Returns the secrets in the order of their starts. If a pattern is broken, the whole text counts as one.
fn secrets(text: &str) -> Vec<Range<usize>> {
    search(text, &PATTERNS).unwrap_or_else(|Broken| Vec::from_iter(std::iter::once(0..text.len())))
}

/// Returns those of the patterns that may match a text, which is given in lower case.
fn candidates<'p>(patterns: &'p [Pattern], lowercase: &str) -> Result<Vec<&'p Regex>, Broken> {
    patterns.iter().filter_map(|pattern| pattern.for_text(lowercase).transpose()).collect()
}

fn search(text: &str, patterns: &Patterns) -> Result<Vec<Range<usize>>, Broken> {
    let lowercase = text.to_ascii_lowercase();
    let text = text.as_bytes();

    let mut found: Vec<Range<usize>> = Vec::new();
    for pattern in candidates(&patterns.group, &lowercase)? {
        found.extend(pattern.captures_iter(text).filter_map(|all| Some(all.get(1)?.range())));
    }
    let mut marks: Vec<Vec<usize>> = Vec::new();
    for pattern in candidates(&patterns.before, &lowercase)? {
        marks.push(pattern.find_iter(text).map(|mark| mark.end()).collect());
    }
    if found.is_empty() && marks.iter().all(Vec::is_empty) {
        return Ok(found);
    }

    let mut is_kept = vec![false; text.len() + 1];
    for pattern in candidates(&patterns.keep, &lowercase)? {
        pattern.find_iter(text).for_each(|kept| is_kept[kept.range()].fill(true));
    }
    found.retain(|secret| !is_kept[secret.start]);
    for starts in marks {
        let mut done = 0;
        for start in starts.into_iter().filter(|start| !is_kept[*start]) {
            if start >= done {
                let secret = value_at(text, start);
                done = secret.end;
                found.push(secret);
            }
        }
    }
    found.retain(|secret| !secret.is_empty());
    found.sort_by_key(|secret| secret.start);
    Ok(found)
}

/// Returns the value that begins at `start`, without its quotes. These are escaped if the text is itself quoted.
fn value_at(text: &[u8], start: usize) -> Range<usize> {
    let escapes = text[start..].iter().take_while(|byte| **byte == b'\\').count();
    let close = match text.get(start + escapes) {
        Some(quote @ (b'"' | b'\'')) => Some(*quote),
        Some(b'{') if escapes == 0 => Some(b'}'),
        _ => None,
    };
    let first = if close.is_some() { start + escapes + 1 } else { start };
    let mut backslashes = 0;
    for (at, byte) in text.iter().enumerate().skip(first) {
        match close {
            _ if b"\r\n".contains(byte) => return first..at,
            Some(close) if *byte == close && backslashes % (2 * escapes + 2) == escapes => return first..at - escapes,
            None if b" \t".contains(byte) => return first..at,
            None if *byte == b'"' || *byte == b'n' && backslashes == 1 => return first..at - backslashes,
            _ => backslashes = if *byte == b'\\' { backslashes + 1 } else { 0 },
        }
    }
    first..text.len()
}
