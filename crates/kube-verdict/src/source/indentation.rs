//! Indentation with characters that only look like spaces, as text from a web page has it.

use std::sync::Arc;

use super::{Finding, Place, Source};

/// Returns an error for the first key or list item that is indented with such a character. YAML takes the character for a
/// part of the key, so all other findings about the file would be about its effects.
pub fn false_indentation(source: &Arc<Source>, rule: &'static str) -> Option<Finding> {
    if source.text.is_ascii() {
        return None;
    }
    // The indentation of the line with the `|` or `>` of the current block of text.
    let mut block: Option<usize> = None;
    for (number, line) in source.text.lines().enumerate() {
        let content = line.trim_start_matches(' ');
        let depth = line.len() - content.len();
        if content.trim().is_empty() || block.is_some_and(|header| depth > header) {
            continue;
        }
        let bare = content.split(" #").next().unwrap_or_default().trim_end();
        let indicator = bare.rsplit(' ').next().unwrap_or_default();
        block = (indicator.starts_with(['|', '>']) && indicator.len() <= 3).then_some(depth);
        let Some(character) = content.chars().next().filter(|first| first.is_whitespace() && !first.is_ascii()) else {
            continue;
        };
        let first_word = content.split_whitespace().next().unwrap_or_default();
        if first_word == "-" || first_word.ends_with(':') {
            let name = if character == '\u{a0}' { "no-break spaces" } else { "special spaces" };
            let sentence = format!(
                "this line is indented with {name} (U+{:04X}), which YAML reads as a part of the key",
                u32::from(character)
            );
            let fix = "replace them with ordinary spaces in the whole file; they come with text that is copied from a web page";
            let place = Place { source: source.without_text(), line: number + 1, column: depth + 1, length: 1 };
            return Some(Finding::error(rule, source.name.as_str(), sentence, fix).at(&place));
        }
    }
    None
}
