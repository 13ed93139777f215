//! Parses one document of YAML 1.1 exactly as kubectl does, in a single pass.
//!
//! kubectl's reader is go-yaml 2, a port of libyaml. `libyaml-safer` is a port too, but panics on some texts.
//! `saphyr-parser` and `yaml-rust2` read YAML 1.2, where indentation, tabs and `?` mean something else.
//!
//! The parser looks at every byte a constant number of times. Its recursion ends at [`MAX_DEPTH`].

mod anchor;
mod block;
mod flow;
mod literal;
mod plain;
mod properties;
mod quoted;
mod refuse;

use std::sync::Arc;

use super::split::Chunk;
use super::{Content, MAX_DEPTH, Node, Reader, Span};
use crate::source::{Finding, Source};
use anchor::Anchors;
use properties::Properties;

/// A result, or the reason why kubectl refuses the document.
type Read<T> = Result<T, Box<Finding>>;

/// State that the documents of one file share.
#[derive(Debug, Default)]
pub struct Shared {
    /// Keys that their map already had. The last one wins.
    pub duplicates: Vec<Span>,
    /// The number of nodes that were copied for anchors and aliases.
    repeated: usize,
    reader: Reader,
}

impl Shared {
    pub fn of(reader: Reader) -> Shared {
        Shared { reader, ..Shared::default() }
    }
}

/// Parses the only document of `chunk`. `None` if it is empty or null.
///
/// # Errors
/// For text that kubectl refuses or would ignore, documents deeper than [`MAX_DEPTH`], and more than
/// [`super::MAX_NODES`] copied nodes in the file.
pub fn parse<'a>(source: &Arc<Source>, chunk: &Chunk<'a>, shared: &mut Shared) -> Read<Option<Node<'a>>> {
    let parser = Parser {
        source,
        text: chunk.text,
        base: chunk.base,
        at: 0,
        line: 0,
        column: 0,
        indent: CLOSED,
        may_be_key: true,
        flow: false,
        depth: 0,
        steps: 1,
        copied: 0,
        anchors: Anchors::default(),
        not_finite: Vec::new(),
        shared,
    };
    parser.document()
}

/// The column of a token that ends all maps and lists: the end of the text, `...`, `---` or a directive.
const CLOSED: isize = -1;

struct Parser<'s, 'a> {
    source: &'s Arc<Source>,
    text: &'a str,
    /// The position of the text in the source.
    base: u32,
    /// The position of the next byte.
    at: usize,
    /// The start of the current line.
    line: usize,
    /// The column of the next token, or [`CLOSED`].
    column: isize,
    /// The column of the innermost map or list in block style.
    indent: isize,
    /// True if a key, or a `-` in block style, may begin here.
    may_be_key: bool,
    /// True between brackets.
    flow: bool,
    depth: usize,
    /// The number of nodes that kubectl has decoded so far, and how many of them through an alias.
    steps: usize,
    copied: usize,
    anchors: Anchors<'a>,
    /// Scalars such as `.inf`. JSON has them only as keys, and these are removed from the list.
    not_finite: Vec<Span>,
    shared: &'s mut Shared,
}

/// The position of a token that may begin a key.
#[derive(Clone, Copy)]
struct Start {
    at: usize,
    line: usize,
    column: isize,
    may_be_key: bool,
}

impl<'a> Parser<'_, 'a> {
    fn document(mut self) -> Read<Option<Node<'a>>> {
        self.next();
        if self.is_marker(b'-') {
            self.at += 3;
            self.may_be_key = false;
            self.next();
        } else if self.column == CLOSED && self.at < self.text.len() {
            return Err(self.no_content());
        }
        let node = self.node(false, self.at)?;
        while self.is_marker(b'.') {
            self.at += 3;
            self.may_be_key = false;
            self.next();
        }
        if self.at < self.text.len() {
            return Err(self.unread());
        }
        self.check_aliases(self.at)?;
        if let Some(span) = self.not_finite.first() {
            return Err(self.infinite(*span));
        }
        Ok(Some(node).filter(|node| node.content != Content::Null))
    }

    /// Returns a byte, or 0 behind the end. The text itself has no byte 0.
    #[inline]
    fn byte(&self, at: usize) -> u8 {
        self.text.as_bytes().get(at).copied().unwrap_or(0)
    }

    #[inline]
    fn peek(&self) -> u8 {
        self.byte(self.at)
    }

    /// The length of the line break at a position; 0 if there is none.
    #[inline]
    fn break_at(&self, at: usize) -> usize {
        match self.byte(at) {
            b'\n' => 1,
            b'\r' | 0xc2 | 0xe2 => self.rare_break_at(at),
            _ => 0,
        }
    }

    /// YAML 1.1 has more kinds of line breaks than JSON.
    #[cold]
    fn rare_break_at(&self, at: usize) -> usize {
        match (self.byte(at), self.byte(at + 1), self.byte(at + 2)) {
            // kubectl removes one `\r` from the end of each line before it parses the text.
            (b'\r', b'\r', b'\n') => 3,
            (b'\r', b'\n', _) => 2,
            (b'\r', ..) => 1,
            (0xc2, 0x85, _) => 2,
            (0xe2, 0x80, 0xa8 | 0xa9) => 3,
            _ => 0,
        }
    }

    /// True at a space, a tab, a line break and the end of the text.
    #[inline]
    fn is_gap(&self, at: usize) -> bool {
        matches!(self.byte(at), b' ' | b'\t' | b'\n' | 0) || self.break_at(at) > 0
    }

    /// True if the next token is a sign such as `-`, with a gap behind it.
    fn at_sign(&self, sign: u8) -> bool {
        self.peek() == sign && self.is_gap(self.at + 1)
    }

    /// True at `---` or `...` at the start of a line.
    fn is_marker(&self, sign: u8) -> bool {
        self.at == self.line && self.text.as_bytes()[self.at..].starts_with(&[sign; 3]) && self.is_gap(self.at + 3)
    }

    /// Returns the position of the first byte of a class from `at` on.
    fn find(&self, at: usize, class: u8) -> usize {
        let rest = &self.text.as_bytes()[at..];
        at + rest.iter().position(|byte| CLASSES[*byte as usize] & class != 0).unwrap_or(rest.len())
    }

    /// The number of spaces at the current position.
    fn spaces(&self) -> usize {
        const EIGHT: [u8; 8] = [b' '; 8];
        let rest = &self.text.as_bytes()[self.at..];
        let (blocks, _) = rest.as_chunks();
        let start = 8 * blocks.iter().take_while(|block| **block == EIGHT).count();
        start + rest[start..].iter().take_while(|byte| **byte == b' ').count()
    }

    /// Skips the line break at the current position. False if there is none.
    fn skip_break(&mut self) -> bool {
        let length = self.break_at(self.at);
        self.at += length;
        if length > 0 {
            self.line = self.at;
        }
        length > 0
    }

    /// Goes to the next token: skips spaces, comments and line breaks.
    fn next(&mut self) {
        loop {
            match self.peek() {
                b' ' => self.at += self.spaces(),
                // A tab must not stand where a key could begin.
                b'\t' if self.flow || !self.may_be_key => self.at += 1,
                b'#' => self.skip_line(),
                _ if self.skip_break() => self.may_be_key |= !self.flow,
                _ => break,
            }
        }
        let is_closed = self.at == self.text.len()
            || self.at == self.line && (self.peek() == b'%' || self.is_marker(b'.') || self.is_marker(b'-'));
        self.column = if is_closed { CLOSED } else { (self.at - self.line) as isize };
    }

    /// Goes to the end of the line.
    fn skip_line(&mut self) {
        // Without an early end, the compiler checks a whole block at once. No line break has a printable byte first.
        let is_printable = |block: &&[u8; 16]| block.iter().fold(true, |all, byte| all & matches!(byte, b' '..=b'~'));
        let (blocks, _) = self.text.as_bytes()[self.at..].as_chunks();
        self.at = self.find(self.at + 16 * blocks.iter().take_while(is_printable).count(), BREAK);
        while self.at < self.text.len() && self.break_at(self.at) == 0 {
            self.at = self.find(self.at + 1, BREAK);
        }
    }

    fn start(&self) -> Start {
        Start { at: self.at, line: self.line, column: self.column, may_be_key: self.may_be_key }
    }

    /// Reads the `:` behind a possible key that begins at `start`. False if there is none.
    fn colon(&mut self, start: Start) -> Read<bool> {
        /// YAML looks for the `:` only within this number of characters.
        const FAR: usize = 1024;
        let mut at = self.at;
        while matches!(self.byte(at), b' ' | b'\t') {
            at += 1;
        }
        if self.byte(at) != b':' || !self.flow && !self.is_gap(at + 1) {
            return Ok(false);
        }
        if self.line != start.line {
            // A `:` that begins its line belongs to a key behind a `?`. Between brackets, something is missing.
            if self.may_be_key || self.flow {
                return Ok(false);
            }
            return Err(if start.may_be_key { self.no_colon(start) } else { self.continued(at) });
        }
        self.at = at;
        if !start.may_be_key {
            return Err(self.second_colon());
        }
        if at - start.at > FAR && self.text[start.at..at].chars().count() > FAR {
            return Err(self.long_key(start));
        }
        self.at += 1;
        self.may_be_key = false;
        Ok(true)
    }

    /// Reads a map or list with an anchor, if it has one.
    fn collection(
        &mut self,
        anchor: Option<&'a str>,
        read: impl FnOnce(&mut Self) -> Read<Node<'a>>,
    ) -> Read<Node<'a>> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(self.too_large(self.at));
        }
        let before = self.steps;
        let opened = anchor.map(|name| (name, self.anchors.open(name)));
        let node = read(self)?;
        self.depth -= 1;
        if let Some((name, number)) = opened {
            self.define(name, Some(number), &node, self.steps - before + 1)?;
        }
        Ok(node)
    }

    /// The span from `start` to `end`.
    fn span(&self, start: usize, end: usize) -> Span {
        Span { start: self.base + start as u32, length: (end - start) as u32 }
    }

    /// The span of one character; empty at the end of the text.
    fn character(&self, at: usize) -> Span {
        let length = self.text[at..].chars().next().map_or(0, char::len_utf8);
        self.span(at, at + length)
    }

    /// Returns null for a missing value.
    fn missing(&mut self, properties: Properties<'a>, behind: usize) -> Read<Node<'a>> {
        self.steps += 1;
        if properties.is_empty() {
            return Ok(Node { content: Content::Null, span: self.span(behind, behind) });
        }
        self.scalar(Atom { text: "".into(), is_plain: true, span: self.span(behind, behind) }, properties)
    }
}

/// Classes of bytes at which a scan stops: [`WORD`] for plain scalars, [`FLOW_WORD`] for those between brackets.
static CLASSES: [u8; 256] = classes();
const WORD: u8 = 1;
const FLOW_WORD: u8 = 2;
const BREAK: u8 = 4;
const DOUBLE: u8 = 8;
const SINGLE: u8 = 16;

const fn classes() -> [u8; 256] {
    const fn add(classes: &mut [u8; 256], bytes: &[u8], class: u8) {
        let mut at = 0;
        while at < bytes.len() {
            classes[bytes[at] as usize] |= class;
            at += 1;
        }
    }
    let mut classes = [0; 256];
    // The last two bytes begin line breaks, and also other characters.
    add(&mut classes, b"\n\r\xc2\xe2", WORD | FLOW_WORD | BREAK | DOUBLE | SINGLE);
    add(&mut classes, b":#", WORD | FLOW_WORD);
    add(&mut classes, b",?[]{}", FLOW_WORD);
    add(&mut classes, b"\"\\", DOUBLE);
    add(&mut classes, b"'", SINGLE);
    classes
}

/// A scalar as it is written, without its anchor and tag.
struct Atom<'a> {
    text: std::borrow::Cow<'a, str>,
    /// True if it has no quotes and is not a block, so that it may be a number or a boolean.
    is_plain: bool,
    span: Span,
}
