//! Regular expressions that are compiled only for a text that has their words.
//!
//! Compiling all patterns for secrets takes longer than a whole render, and most texts have none of their words.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

use regex::bytes::Regex;
use regex_syntax::ParserBuilder;
use regex_syntax::hir::{Hir, HirKind};

/// A regular expression that ignores case and knows only ASCII.
pub(super) struct Pattern {
    source: String,
    words: OnceLock<Words>,
    /// The number of texts that have been searched for the words.
    searches: AtomicUsize,
    regex: OnceLock<Result<Regex, Broken>>,
}

/// The source of a [`Pattern`] is no regular expression.
#[derive(Clone, Copy)]
pub(super) struct Broken;

/// The words, in lower case, without which a pattern cannot match.
enum Words {
    One(String),
    AllOf(Vec<Words>),
    AnyOf(Vec<Words>),
}

/// So many searches for the words cost about as much as compiling, and the compiled pattern searches faster.
const MOST_SEARCHES: usize = 500;

const NO_WORDS: Words = Words::AllOf(Vec::new());

impl Pattern {
    pub fn new(source: String) -> Pattern {
        Pattern { source, words: OnceLock::new(), searches: AtomicUsize::new(0), regex: OnceLock::new() }
    }

    /// Returns the compiled pattern, or `None` if it certainly does not match a text. `lowercase` is that text in ASCII lower case.
    pub fn for_text(&self, lowercase: &str) -> Result<Option<&Regex>, Broken> {
        let asks_words = self.regex.get().is_none() && self.searches.fetch_add(1, Ordering::Relaxed) < MOST_SEARCHES;
        if asks_words && !self.words.get_or_init(|| Words::of_source(&self.source)).are_in(lowercase) {
            return Ok(None);
        }

        let compile = || Regex::new(&format!("(?i-u){}", self.source)).map_err(|_| Broken);
        self.regex.get_or_init(compile).as_ref().map(Some).map_err(|broken| *broken)
    }
}

impl Words {
    fn of_source(source: &str) -> Words {
        let parsed = ParserBuilder::new().unicode(false).utf8(false).build().parse(source);
        parsed.map_or(NO_WORDS, |expression| Words::of(&expression))
    }

    fn of(expression: &Hir) -> Words {
        match expression.kind() {
            HirKind::Literal(literal) => match str::from_utf8(&literal.0) {
                Ok(word) => Words::One(word.to_ascii_lowercase()),
                Err(_) => NO_WORDS,
            },
            HirKind::Concat(parts) => Words::AllOf(parts.iter().map(Words::of).collect()),
            HirKind::Alternation(choices) => Words::AnyOf(choices.iter().map(Words::of).collect()),
            HirKind::Capture(group) => Words::of(&group.sub),
            HirKind::Repetition(repetition) if repetition.min > 0 => Words::of(&repetition.sub),
            HirKind::Repetition(_) | HirKind::Class(_) | HirKind::Look(_) | HirKind::Empty => NO_WORDS,
        }
    }

    fn are_in(&self, text: &str) -> bool {
        match self {
            Words::One(word) => text.contains(word),
            Words::AllOf(all) => all.iter().all(|words| words.are_in(text)),
            Words::AnyOf(choices) => choices.iter().any(|words| words.are_in(text)),
        }
    }
}
