use std::borrow::Cow;
use std::collections::HashMap;

use super::{Content, Entry, Map, Node, Reader, Span};

/// Up to this number of keys, a linear search is faster than a hash map.
const FEW: usize = 16;

/// A key before its value is known.
#[derive(Debug)]
pub enum Key<'a> {
    /// A key with its position.
    Text(Cow<'a, str>, Span),
    /// `<<`, which copies the entries of another map.
    Merge,
}

/// The entries of a map that is still being read, with an index of the keys.
#[derive(Debug, Default)]
pub struct Entries<'a> {
    map: Map<'a>,
    /// Only large maps have one.
    index: Option<HashMap<Cow<'a, str>, usize>>,
    /// True for the entries that come only from a merge. Empty if there was none.
    merged: Vec<bool>,
}

impl<'a> Entries<'a> {
    /// Sets the value of a key; the last one wins. Returns true if the map already had the key, other than from a merge.
    pub fn set(&mut self, key: Cow<'a, str>, span: Span, value: Node<'a>) -> bool {
        let Some(at) = self.position(&key) else {
            self.add(Entry { key, span, value });
            return false;
        };
        self.map.replace(at, Entry { key, span, value });
        !self.merged.get_mut(at).is_some_and(std::mem::take)
    }

    /// Merges a map, or a list of maps. Earlier maps of a list win. kubectl merges at the position of the `<<`, so only a key
    /// written after it overrides a merged one. In Compose, the keys of the map itself win wherever they stand.
    ///
    /// Returns false if `source` is neither a map nor a list of maps.
    pub fn merge(&mut self, source: &Node<'a>, reader: Reader) -> bool {
        match &source.content {
            Content::Map(entries) => {
                for entry in entries {
                    match self.position(&entry.key) {
                        Some(at) if reader == Reader::Compose && self.merged.get(at) != Some(&true) => {}
                        Some(at) => self.map.replace(at, entry.clone()),
                        None => {
                            self.merged.resize(self.map.len(), false);
                            self.merged.push(true);
                            self.add(entry.clone());
                        }
                    }
                }
                true
            }
            Content::List(list) => {
                list.iter().rev().all(|item| matches!(item.content, Content::Map(_)) && self.merge(item, reader))
            }
            _ => false,
        }
    }

    /// Returns the entries in the order in which their keys first appeared.
    pub fn finish(self) -> Map<'a> {
        self.map
    }

    fn add(&mut self, entry: Entry<'a>) {
        if self.map.len() == FEW {
            self.index = Some(self.map.iter().enumerate().map(|(at, entry)| (entry.key.clone(), at)).collect());
        }
        if let Some(index) = &mut self.index {
            index.insert(entry.key.clone(), self.map.len());
        }
        self.map.push(entry);
    }

    fn position(&self, key: &str) -> Option<usize> {
        match &self.index {
            None => self.map.position(key),
            Some(index) => index.get(key).copied(),
        }
    }
}
