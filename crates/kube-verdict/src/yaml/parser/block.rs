//! Maps and lists in block style, whose indentation says where they end.

use super::properties::Properties;
use super::{Atom, CLOSED, Parser, Read, Start};
use crate::yaml::entries::{Entries, Key};
use crate::yaml::{Content, Node};

/// The first key of a map.
enum First<'a> {
    /// The key stands behind a `?`, which comes next.
    Marked,
    /// The key and its `:` are already read.
    Read(Atom<'a>, Properties<'a>),
    /// An alias as a key, and its `:`.
    Alias(Key<'a>),
}

impl<'a> Parser<'_, 'a> {
    /// Reads the value that begins at the next token, then goes to the token behind it. Returns null if the next token
    /// belongs to a map or list further out. `behind` is the place of a missing value. After a key (`is_value`), the
    /// dashes of a list may have the key's column.
    pub(super) fn node(&mut self, is_value: bool, behind: usize) -> Read<Node<'a>> {
        let mut outer = Properties::default();
        loop {
            if !self.is_inside(is_value) {
                return self.missing(outer, behind);
            }
            let start = self.start();
            let own = self.properties()?;
            if own.is_empty() || self.line == start.line {
                self.steps += 1;
                return self.content(start, outer, own);
            }
            // An anchor or tag at the end of a line belongs to the next node, even if that is a map or list.
            outer = self.joined(outer, own)?;
        }
    }

    /// True if the next token belongs to the value that is expected.
    fn is_inside(&self, is_value: bool) -> bool {
        self.column > self.indent
            || self.column == self.indent
                && self.column != CLOSED
                && (is_value && self.at_sign(b'-') || matches!(self.peek(), b'|' | b'>'))
    }

    /// Reads a node behind its properties. Those in `own` are on the same line: if a key follows, they belong to it, and
    /// those in `outer` to its map.
    fn content(&mut self, start: Start, outer: Properties<'a>, own: Properties<'a>) -> Read<Node<'a>> {
        match self.peek() {
            b'-' if self.is_gap(self.at + 1) => {
                if !self.may_be_key {
                    return Err(self.early_dash());
                }
                self.collection(outer.anchor(), Self::list)
            }
            b'?' if self.is_gap(self.at + 1) => {
                if !self.may_be_key {
                    return Err(self.cannot_begin());
                }
                self.collection(outer.anchor(), |parser| parser.map(start, First::Marked))
            }
            b'[' | b'{' => {
                let node = self.flow_collection(self.joined(outer, own)?.anchor())?;
                if self.colon(start)? {
                    return Err(self.bad_key(node.span));
                }
                self.next();
                Ok(node)
            }
            b'|' | b'>' => {
                let properties = self.joined(outer, own)?;
                let atom = self.literal()?;
                self.next();
                self.scalar(atom, properties)
            }
            b'*' => {
                let alias = self.alias(&own)?;
                let span = self.span(start.at, self.at);
                if self.colon(start)? {
                    self.steps += 1;
                    let key = self.key_of(&alias, span)?;
                    return self.collection(outer.anchor(), |parser| parser.map(start, First::Alias(key)));
                }
                if !outer.is_empty() {
                    return Err(self.alias_with_properties(start.at));
                }
                self.next();
                Ok(alias)
            }
            _ => {
                let is_empty = !own.is_empty() && (self.column == CLOSED || self.at_sign(b':'));
                let atom = if is_empty { self.nothing() } else { self.atom()? };
                if self.colon(start)? {
                    return self.collection(outer.anchor(), |parser| parser.map(start, First::Read(atom, own)));
                }
                self.next();
                let properties = self.joined(outer, own)?;
                self.scalar(atom, properties)
            }
        }
    }

    fn map(&mut self, start: Start, first: First<'a>) -> Read<Node<'a>> {
        let span = self.character(start.at);
        let outer = std::mem::replace(&mut self.indent, start.column);
        let mut entries = Entries::default();
        let mut next = match first {
            First::Marked => self.marked_key()?,
            First::Read(atom, own) => (self.key(atom, own)?, true),
            First::Alias(key) => (key, true),
        };
        loop {
            let (key, has_value) = next;
            let behind = self.at;
            let mut is_alias = false;
            let value = if has_value {
                self.next();
                is_alias = self.peek() == b'*';
                self.node(true, behind)?
            } else {
                self.missing(Properties::default(), behind)?
            };
            self.set(&mut entries, key, value, is_alias)?;
            if self.column != start.column {
                break;
            }
            next = self.next_key()?;
        }
        if self.column > start.column {
            return Err(self.misplaced(start.column));
        }
        self.indent = outer;
        Ok(Node { content: Content::Map(entries.finish()), span })
    }

    /// Reads a key and its `:`. The second value is false if the key has no value.
    fn next_key(&mut self) -> Read<(Key<'a>, bool)> {
        if self.at_sign(b'?') {
            return self.marked_key();
        }
        let start = self.start();
        let own = self.properties()?;
        if self.line != start.line {
            return Err(self.no_colon(start));
        }
        if self.peek() == b'*' {
            let alias = self.alias(&own)?;
            self.steps += 1;
            let key = self.key_of(&alias, self.span(start.at, self.at))?;
            return if self.colon(start)? { Ok((key, true)) } else { Err(self.no_colon(start)) };
        }
        let is_empty = !own.is_empty() && (self.column == CLOSED || self.at_sign(b':'));
        if self.at_sign(b'-') {
            return Err(self.dash_in_map());
        }
        let atom = if is_empty { self.nothing() } else { self.atom()? };
        if self.colon(start)? { Ok((self.key(atom, own)?, true)) } else { Err(self.no_colon(start)) }
    }

    /// Reads `? key`, and the `:` of its value if there is one on a later line.
    fn marked_key(&mut self) -> Read<(Key<'a>, bool)> {
        let start = self.start();
        self.at += 1;
        self.next();
        let at = self.at;
        let node = self.node(true, start.at + 1)?;
        let key = self.lone_key(&node, at)?;
        let has_value = self.column == start.column && self.at_sign(b':');
        self.at += usize::from(has_value);
        Ok((key, has_value))
    }

    fn list(&mut self) -> Read<Node<'a>> {
        let (column, span) = (self.column, self.character(self.at));
        let outer = std::mem::replace(&mut self.indent, column);
        let mut list = Vec::new();
        while self.column == column && self.at_sign(b'-') {
            self.at += 1;
            let behind = self.at;
            self.next();
            list.push(self.node(false, behind)?);
        }
        // In a map, the next key may have the column of the dashes.
        if self.column > column || self.column == column && column != outer {
            return Err(self.misplaced(column));
        }
        self.indent = outer;
        Ok(Node { content: Content::List(list), span })
    }

    /// Adds an entry to a map.
    pub(super) fn set(&mut self, entries: &mut Entries<'a>, key: Key<'a>, value: Node<'a>, is_alias: bool) -> Read<()> {
        match key {
            Key::Text(key, span) => {
                if entries.set(key, span, value) {
                    self.shared.duplicates.push(span);
                }
                Ok(())
            }
            // An alias may refer to one map, but not to a list of maps.
            Key::Merge if is_alias && value.list().is_some() || !entries.merge(&value, self.shared.reader) => {
                Err(self.bad_merge(value.span))
            }
            Key::Merge => Ok(()),
        }
    }
}
