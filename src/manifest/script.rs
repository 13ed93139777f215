//! What bash executes of the scripts of a pod: no comments, and no functions that nothing calls.
//!
//! The result goes into checksums, so it must not change with the version of a parser library. A script with syntax that
//! this module does not follow counts in full: a needless restart is better than a missing one.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};

/// A function of a sourced file, or a line outside such functions.
struct Piece {
    function: Option<String>,
    code: String,
    uses: Uses,
}

impl Piece {
    fn new(function: Option<String>, code: String) -> Piece {
        Piece { function, uses: Uses::of(&code), code }
    }
}

/// How code can run other code.
struct Uses {
    /// Where each of its words first stands. They may be names of functions.
    words: Vec<Range<usize>>,
    /// The names of the files that it sources.
    sourced: Vec<String>,
    has_eval: bool,
}

impl Uses {
    fn of(code: &str) -> Uses {
        let mut uses = Uses { words: Vec::new(), sourced: Vec::new(), has_eval: false };
        let (mut start, mut seen) = (0, BTreeSet::new());
        for word in code.as_bytes().split(|byte| !is_of_name(char::from(*byte))) {
            uses.words.extend((!word.is_empty() && seen.insert(word)).then_some(start..start + word.len()));
            start += word.len() + 1;
        }
        let may_run_code = |text: &&str| text.contains('.') || text.contains("source") || text.contains("eval");
        for line in code.lines().filter(may_run_code) {
            let is_gap = |byte: &u8| matches!(byte, b' ' | b'\t' | b';' | b'(' | b')' | b'&' | b'|');
            let mut words = line.as_bytes().split(is_gap).filter(|word| !word.is_empty());
            while let Some(word) = words.next() {
                uses.has_eval |= word == b"eval";
                if matches!(word, b"." | b"source") {
                    let path = String::from_utf8_lossy(words.next().unwrap_or_default());
                    uses.sourced.extend(path.trim_matches('"').rsplit('/').next().map(str::to_owned));
                }
            }
        }
        uses
    }
}

/// Like [`pieces`], with a cache: workloads, and the platforms of a fleet, have the same few scripts.
fn known_pieces(text: &str) -> Arc<[Piece]> {
    const MOST_SCRIPTS: usize = 64;
    static CACHE: Mutex<BTreeMap<String, Arc<[Piece]>>> = Mutex::new(BTreeMap::new());
    // A thread waits here for a script that another one is splitting, instead of splitting it too.
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = cache.get(text) {
        return known.clone();
    }
    let pieces: Arc<[Piece]> = pieces(text).into();
    if cache.len() >= MOST_SCRIPTS {
        cache.clear();
    }
    cache.insert(text.to_owned(), pieces.clone());
    pieces
}

/// Splits a script now. Otherwise that happens when the first checksum needs it.
pub(crate) fn split_ahead(text: &str) {
    known_pieces(text);
}

/// Returns the code of each of `scripts` (file name and text) that they or the `commands` of containers can reach.
pub(super) fn executed(scripts: &[(&str, &str)], commands: &[&str]) -> Vec<String> {
    let files: Vec<_> = scripts.iter().map(|&(_, text)| known_pieces(text)).collect();
    let names: BTreeSet<&str> = scripts.iter().map(|(name, _)| *name).collect();
    let commands: Vec<Piece> = commands.iter().map(|&command| Piece::new(None, command.to_owned())).collect();
    let mut uncalled: BTreeMap<&str, Vec<&Piece>> = BTreeMap::new();
    let mut open = Vec::new();
    for piece in files.iter().flat_map(|file| file.iter()).chain(&commands) {
        match &piece.function {
            Some(name) => uncalled.entry(name).or_default().push(piece),
            None => open.push(piece),
        }
    }
    while let Some(piece) = open.pop() {
        let uses = &piece.uses;
        // Unknown code could call any function.
        if uses.has_eval || uses.sourced.iter().any(|name| !names.contains(name.as_str())) {
            uncalled.clear();
        }
        for word in uses.words.iter().map(|range| &piece.code[range.clone()]) {
            if let Some(called) = uncalled.remove(word) {
                open.extend(called);
            }
            // `await_$what` can call every function whose name begins so.
            while word.ends_with('_')
                && let Some((&name, _)) = uncalled.range(word..).next().filter(|(name, _)| name.starts_with(word))
            {
                open.extend(uncalled.remove(name).into_iter().flatten());
            }
        }
    }
    let is_reached = |piece: &&Piece| piece.function.as_deref().is_none_or(|name| !uncalled.contains_key(name));
    files.iter().map(|file| file.iter().filter(is_reached).map(|piece| piece.code.as_str()).collect()).collect()
}

fn is_of_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Splits a script. One with a `#!` line stays whole, because it may compute the names of its own functions.
fn pieces(text: &str) -> Vec<Piece> {
    let whole = |code| vec![Piece::new(None, code)];
    let joined =
        |lines: &[String]| lines.iter().flat_map(|line| [line.trim_start_matches([' ', '\t']), "\n"]).collect();
    let Some(lines) = lines(text) else { return whole(text.to_owned()) };
    if let Some(interpreter) = text.lines().next().filter(|line| line.starts_with("#!")) {
        return whole(format!("{interpreter}\n{}", joined(&lines)));
    }
    let mut pieces = Vec::new();
    let mut rest = &lines[..];
    while !rest.is_empty() {
        let (function, length) = function(rest).unzip();
        let (own, behind) = rest.split_at(length.unwrap_or(1));
        pieces.push(Piece::new(function, joined(own)));
        rest = behind;
    }
    pieces
}

/// Returns the name and the number of lines of the function that `lines` begin with: `name() { command; }`, or `name() {`,
/// an indented body and `}`.
fn function(lines: &[String]) -> Option<(String, usize)> {
    let (name, body) = lines.first()?.split_once("() {").filter(|(name, _)| name.chars().all(is_of_name))?;
    if !body.is_empty() {
        let inner = body.strip_suffix("; }")?;
        return (!inner.contains(" }") && !inner.contains(";}")).then(|| (name.to_owned(), 1));
    }
    let end = 1 + lines[1..].iter().position(|line| !line.starts_with([' ', '\t']))?;
    (lines[end] == "}").then(|| (name.to_owned(), end + 1))
}

/// A construct that has begun and not ended.
#[derive(Clone, Copy, PartialEq)]
enum Open {
    /// `'`
    Single,
    /// `$'`
    Ansi,
    /// `"`
    Double,
    /// `${`
    Parameter,
    /// `(` or `$(`: its offset, and whether one of the others is around it.
    Parenthesis { at: usize, is_quoted: bool },
}

/// Returns the lines of a script without comments and empty lines. A line goes on while quotes or parentheses are open.
/// `None` for here documents, backticks, and other syntax in which a `#` could be text.
pub(super) fn lines(text: &str) -> Option<Vec<String>> {
    let bytes = text.as_bytes();
    let (mut lines, mut line, mut open) = (Vec::new(), Vec::new(), Vec::new());
    // `blanks` counts the unquoted blanks at the end of `line`.
    let (mut at, mut line_start, mut blanks, mut begins_word) = (0, 0, 0, true);
    while at <= bytes.len() {
        let rest = if at < bytes.len() { &bytes[at..] } else { b"\n" };
        // These mean the same everywhere. A `c` may begin `case`.
        let is_plain = |byte: &u8| matches!(byte, b'*'..=b':' | b'='..=b'[' | b']'..=b'_' | b'a' | b'b' | b'd'..=b'z');
        let plain = rest.iter().position(|byte| !is_plain(byte)).unwrap_or(rest.len());
        if plain > 0 {
            line.extend(&rest[..plain]);
            (at, blanks, begins_word) = (at + plain, 0, false);
            continue;
        }
        let inner = open.last().copied();
        let is_code = matches!(inner, None | Some(Open::Parenthesis { .. }));
        let is_quoted = !matches!(inner, None | Some(Open::Parenthesis { is_quoted: false, .. }));
        let mut begin = |construct, length| {
            open.push(construct);
            length
        };
        let length = match (inner, rest) {
            (Some(Open::Single | Open::Ansi), [b'\'', ..])
            | (Some(Open::Double), [b'"', ..])
            | (Some(Open::Parameter), [b'}', ..])
            | (Some(Open::Parenthesis { .. }), [b')', ..]) => open.pop().map(|_| 1)?,
            (Some(Open::Single), _) => 1,
            (_, [b'\\', _, ..]) => 2,
            (Some(Open::Ansi), _) => 1,
            (_, [b'`', ..]) => return None,
            (_, [b'$', b'$', ..]) => 2,
            (_, [b'$', b'{', ..]) => begin(Open::Parameter, 2),
            (_, [b'$', b'(', ..]) => begin(Open::Parenthesis { at, is_quoted }, 2),
            (Some(Open::Double), _) => 1,
            (_, [b'$', b'\'', ..]) => begin(Open::Ansi, 2),
            (_, [b'\'', ..]) => begin(Open::Single, 1),
            (_, [b'"', ..]) => begin(Open::Double, 1),
            (Some(Open::Parameter), _) => 1,
            (_, [b'<', b'<', b'<', ..]) => 3,
            (_, [b'<', b'<', ..] | [b';' | b'&' | b'|' | b'(' | b')', b'#', ..]) => return None,
            (_, [b'(', ..]) => begin(Open::Parenthesis { at, is_quoted }, 1),
            // The `)` of its patterns would seem to lead back into the quotes.
            _ if is_quoted && rest.starts_with(b"case ") => return None,
            // This may be a regular expression.
            (Some(Open::Parenthesis { at, .. }), [b'#', ..]) if begins_word && at >= line_start => return None,
            (_, [b'#', ..]) if begins_word => {
                at += text[at..].find('\n').unwrap_or(rest.len());
                continue;
            }
            _ => 1,
        };
        at += length;
        begins_word = is_code && matches!(rest[0], b' ' | b'\t' | b'\n');
        if is_code && rest[0] == b'\n' {
            line.truncate(line.len() - blanks);
            (line_start, blanks) = (at, 0);
            if inner.is_none() && !line.is_empty() {
                lines.push(String::from_utf8(std::mem::take(&mut line)).ok()?);
            } else if inner.is_some() && (!line.ends_with(b"\n") || line.ends_with(b"\\\n")) {
                line.push(b'\n');
            }
        } else {
            line.extend(&rest[..length]);
            blanks = if begins_word { blanks + 1 } else { 0 };
        }
    }
    open.is_empty().then_some(lines)
}
