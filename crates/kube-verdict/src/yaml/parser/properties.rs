//! Anchors and tags, which come before a node.

use std::borrow::Cow;

use super::{Atom, Parser, Read};
use crate::yaml::entries::Key;
use crate::yaml::tag::{Tag, resolve_tagged};
use crate::yaml::{Content, Node, Scalar, Span, key_of, resolve};

/// The anchor and the tag of a node. Few nodes have any.
#[derive(Debug, Default)]
pub(super) struct Properties<'a>(Option<Box<Marks<'a>>>);

/// An anchor, a tag, or both.
#[derive(Debug)]
struct Marks<'a> {
    anchor: Option<&'a str>,
    tag: Option<Tag<'a>>,
    /// The position of the last of them.
    at: usize,
}

impl<'a> Properties<'a> {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    pub(super) fn anchor(&self) -> Option<&'a str> {
        self.0.as_ref()?.anchor
    }

    fn tag(&self) -> Option<&Tag<'a>> {
        self.0.as_ref()?.tag.as_ref()
    }
}

impl<'a> Parser<'_, 'a> {
    /// Reads anchors and tags, and goes to the next token. In block style it stops at the end of the line.
    pub(super) fn properties(&mut self) -> Read<Properties<'a>> {
        let mut properties = Properties::default();
        let line = self.line;
        while matches!(self.peek(), b'&' | b'!') && (self.flow || self.line == line) {
            self.may_be_key = false;
            let at = self.at;
            let own = if self.peek() == b'&' {
                Marks { anchor: Some(self.name()?), tag: None, at }
            } else {
                Marks { anchor: None, tag: Some(self.tag()?), at }
            };
            properties = self.joined(properties, Properties(Some(Box::new(own))))?;
            self.next();
        }
        Ok(properties)
    }

    /// Joins the properties of one node. It can have one anchor and one tag.
    pub(super) fn joined(&self, one: Properties<'a>, other: Properties<'a>) -> Read<Properties<'a>> {
        let (one, other) = match (one.0, other.0) {
            (Some(one), Some(other)) => (one, other),
            (one, other) => return Ok(Properties(one.or(other))),
        };
        if one.anchor.is_some() && other.anchor.is_some() || one.tag.is_some() && other.tag.is_some() {
            return Err(self.second_property(other.at));
        }
        let marks = Marks { anchor: one.anchor.or(other.anchor), tag: one.tag.or(other.tag), at: other.at };
        Ok(Properties(Some(Box::new(marks))))
    }

    /// Reads the name of an anchor or alias behind its sign.
    pub(super) fn name(&mut self) -> Read<&'a str> {
        let start = self.at + 1;
        self.at = start;
        while is_word(self.peek()) {
            self.at += 1;
        }
        let ends = self.is_gap(self.at) || matches!(self.peek(), b'?' | b':' | b',' | b']' | b'}' | b'%' | b'@' | b'`');
        if self.at == start || !ends {
            return Err(self.bad_name(start - 1));
        }
        Ok(&self.text[start..self.at])
    }

    fn tag(&mut self) -> Read<Tag<'a>> {
        let start = self.at;
        let tag = if self.byte(start + 1) == b'<' {
            self.at += 2;
            let name = self.uri(start)?;
            if name.is_empty() || self.peek() != b'>' {
                return Err(self.bad_tag(start));
            }
            self.at += 1;
            Tag::verbatim(name)
        } else {
            self.at += 1;
            while is_word(self.peek()) {
                self.at += 1;
            }
            let is_handle = self.peek() == b'!';
            let word = self.at - start - 1;
            self.at += usize::from(is_handle);
            let rest = self.uri(start)?;
            match (is_handle, word, rest.is_empty()) {
                (true, 0, false) => Tag::Core(rest),
                // A `%TAG` directive would have to define such a handle, but kubectl cannot read directives.
                (true, ..) => return Err(self.bad_tag(start)),
                (false, 0, true) => Tag::Bare,
                _ => Tag::Other,
            }
        };
        if self.is_gap(self.at) { Ok(tag) } else { Err(self.bad_tag(start)) }
    }

    /// Reads the rest of a tag, and decodes `%41` to `A`.
    fn uri(&mut self, tag: usize) -> Read<Cow<'a, str>> {
        let start = self.at;
        let mut decoded: Vec<u8> = Vec::new();
        let mut from = start;
        while is_word(self.peek()) || b";/?:@&=+$,.!~*'()[]%".contains(&self.peek()) {
            if self.peek() == b'%' {
                let digits =
                    self.text.get(self.at + 1..self.at + 3).filter(|it| it.bytes().all(|b| b.is_ascii_hexdigit()));
                let byte = digits.and_then(|digits| u8::from_str_radix(digits, 16).ok());
                decoded.extend_from_slice(&self.text.as_bytes()[from..self.at]);
                decoded.push(byte.ok_or_else(|| self.bad_tag(tag))?);
                self.at += 2;
                from = self.at + 1;
            }
            self.at += 1;
        }
        let rest = &self.text[from..self.at];
        if decoded.is_empty() {
            return Ok(Cow::Borrowed(rest));
        }
        decoded.extend_from_slice(rest.as_bytes());
        String::from_utf8(decoded).map(Cow::Owned).map_err(|_| self.bad_tag(tag))
    }

    /// The empty scalar behind an anchor or tag.
    pub(super) fn nothing(&self) -> Atom<'a> {
        Atom { text: Cow::Borrowed(""), is_plain: true, span: self.span(self.at, self.at) }
    }

    /// Turns a scalar into a node, and remembers its anchor.
    pub(super) fn scalar(&mut self, atom: Atom<'a>, properties: Properties<'a>) -> Read<Node<'a>> {
        let Atom { text, is_plain, span } = atom;
        let scalar = match (text, properties.tag()) {
            (Cow::Borrowed(text), None) if is_plain => self.shared.reader.resolve(text),
            // Text over several lines is never a number or a boolean.
            (text, None) => Scalar::Value(Content::Text(text)),
            (text, Some(tag)) => resolve_tagged(text, tag).map_err(|sentence| self.wrong_type(sentence, span))?,
        };
        let content = match scalar {
            Scalar::Value(content) => content,
            Scalar::NotFinite => {
                self.not_finite.push(span);
                Content::Null
            }
        };
        let node = Node { content, span };
        if let Some(anchor) = properties.anchor() {
            self.define(anchor, None, &node, 1)?;
        }
        Ok(node)
    }

    /// Turns a scalar into a key.
    pub(super) fn key(&mut self, atom: Atom<'a>, properties: Properties<'a>) -> Read<Key<'a>> {
        let may_merge = || match properties.tag() {
            None => atom.is_plain,
            Some(Tag::Core(name)) => name == "merge",
            Some(tag) => *tag == Tag::Bare,
        };
        if atom.text == "<<" && may_merge() {
            return Ok(Key::Merge);
        }
        self.steps += 1;
        let span = atom.span;
        if properties.is_empty() {
            let name = match atom.text {
                Cow::Borrowed(text) if atom.is_plain => key_of(resolve(text), text),
                text => Some(text),
            };
            return name.map(|name| Key::Text(name, span)).ok_or_else(|| self.bad_key(span));
        }
        let node = self.scalar(atom, properties)?;
        self.key_of(&node, span)
    }

    /// Turns a node that begins at `start` into a key, if no `:` follows it on its line: it stands behind a `?`, or alone
    /// in a map between brackets.
    pub(super) fn lone_key(&mut self, node: &Node<'a>, start: usize) -> Read<Key<'a>> {
        let at = (node.span.start - self.base) as usize;
        // Quotes would make the text longer, an alias has the place of its anchor, and a tag makes it a string.
        let is_merge = node.span.length == 2
            && self.text[at..].starts_with("<<")
            && self.text.get(start..at).is_some_and(|before| !before.contains('!'));
        if is_merge { Ok(Key::Merge) } else { self.key_of(node, self.character(start)) }
    }

    /// Turns a node into a key at `span`.
    pub(super) fn key_of(&mut self, node: &Node<'a>, span: Span) -> Read<Key<'a>> {
        let written = || {
            let at = (node.span.start - self.base) as usize;
            self.text[at..at + node.span.length as usize].trim_matches(['"', '\''])
        };
        // An alias stands behind its node.
        let is_own = |it: &mut Span| *it == node.span && it.start >= span.start;
        let name = match &node.content {
            // An alias of such a number may be a key too.
            Content::Null if matches!(resolve(written()), Scalar::NotFinite) => {
                self.not_finite.pop_if(is_own);
                key_of(Scalar::NotFinite, written())
            }
            Content::Text(text) => Some(text.clone()),
            Content::Null | Content::List(_) | Content::Map(_) => None,
            scalar => key_of(Scalar::Value(scalar.clone()), written()),
        };
        name.map(|name| Key::Text(name, span)).ok_or_else(|| self.bad_key(span))
    }
}

/// True for the characters of names: letters, digits, `-` and `_`.
fn is_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_')
}
