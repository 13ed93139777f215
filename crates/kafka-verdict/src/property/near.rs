//! Names that are probably a typing mistake.

use std::sync::OnceLock;

use super::table::{self, Name};
use super::{Server, Version};

/// A known name, prepared for comparisons.
struct Known {
    name: Name,
    spelling: Spelling,
}

/// The letters and digits of a name, and how often each one occurs.
struct Spelling {
    letters: String,
    counts: [u8; 36],
}

/// Returns the property of a server that the author of `name` surely meant.
///
/// Plugins read properties of their own, so a name must be very close: the same words in another order or with other
/// separators, a few different letters, or missing words at the end that only one known name completes. `is_plugin`
/// says that the tables miss many names like this one, so that it must be even closer.
pub fn nearest(server: Server, version: Version, name: &str, is_plugin: bool) -> Option<&'static str> {
    let spelling = Spelling::of(name);
    if !(5..=100).contains(&spelling.letters.len()) || !name.is_ascii() {
        return None;
    }
    let line = table::line(server, version);
    let known = || names(server).iter().filter(|known| known.name.from <= line && line <= known.name.to);
    let is_sure = |known: &&Known| {
        let is_partial = is_plugin || known.name.is_documented;
        !is_partial || spelling.letters == known.spelling.letters || is_slip(name, known.name.text)
    };
    let close = known().filter(is_sure).filter_map(|known| Some((spelling.distance(name, known)?, known.name.text)));
    let complete = known().filter(|known| !is_plugin && !known.name.is_documented);
    close.min().map(|(_, near)| near).or_else(|| completed(name, complete.map(|known| known.name.text)))
}

/// Returns all names of a table. Only a name that no table has needs them.
fn names(server: Server) -> &'static [Known] {
    static TABLES: [OnceLock<Vec<Known>>; Server::COUNT] = [const { OnceLock::new() }; Server::COUNT];
    let known = |name: Name| Known { spelling: Spelling::of(name.text), name };
    TABLES[server as usize].get_or_init(|| table::names(server).map(known).collect())
}

/// Returns the only known name that begins with all words of `name`.
fn completed(name: &str, known: impl Iterator<Item = &'static str>) -> Option<&'static str> {
    let is_longer = |known: &&str| known.strip_prefix(name).is_some_and(|rest| rest.starts_with('.'));
    let mut longer = known.filter(|_| name.matches('.').count() > 1).filter(is_longer);
    longer.next().filter(|_| longer.next().is_none())
}

impl Spelling {
    fn of(name: &str) -> Spelling {
        let letters = name.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase());
        let letters: String = letters.take(101).collect();
        let mut counts = [0u8; 36];
        for letter in letters.bytes() {
            let index = if letter.is_ascii_digit() { letter - b'0' } else { letter - b'a' + 10 };
            counts[usize::from(index)] += 1;
        }
        Spelling { letters, counts }
    }

    /// Returns how many letters differ, or `None` if there are too many for a typing mistake.
    fn distance(&self, name: &str, known: &Known) -> Option<usize> {
        let (own, other) = (self, &known.spelling);
        let most = own.letters.len() / 10 + 1;
        if own.letters.len().abs_diff(other.letters.len()) > most {
            return None;
        }
        // The true distance takes much longer.
        let different: usize = own.counts.iter().zip(other.counts).map(|(a, b)| usize::from(a.abs_diff(b))).sum();
        if different > 2 * most {
            return None;
        }
        let is_reordered = different == 0 && words(name) == words(known.name.text);
        let distance = if is_reordered { 1 } else { strsim::osa_distance(&own.letters, &other.letters) };
        (distance <= most).then_some(distance)
    }
}

/// True if a name differs from a known one by one or two letters in one long word.
///
/// Documentation does not have all names, and the missing ones often differ by a short word, like `min` and `max`.
fn is_slip(name: &str, known: &str) -> bool {
    let mut different = name.split('.').zip(known.split('.')).filter(|(own, other)| own != other);
    let is_close = |(own, other): (&str, &str)| own.len().min(other.len()) > 3 && strsim::osa_distance(own, other) < 3;
    let has_all_words = name.matches('.').count() == known.matches('.').count();
    has_all_words && different.next().is_some_and(is_close) && different.next().is_none()
}

/// Returns the words of a name in alphabetical order.
fn words(name: &str) -> Vec<&str> {
    let mut words: Vec<&str> = name.split(['.', '_', '-']).collect();
    words.sort_unstable();
    words
}
