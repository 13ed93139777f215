//! The entries and items of a node, without unusable ones.

use serde::de::value::StrDeserializer;
use serde::de::{DeserializeSeed, MapAccess, SeqAccess};

use super::item::{Item, Role};
use super::stop::Stop;
use crate::values::path::Path;
use crate::values::{Entry, Node, Tree};

/// A struct with this field can be written as its value alone: `TZ: UTC` for `TZ: { value: UTC }`.
const VALUE: &str = "value";

/// The fields of a struct. One type serves every way to write a struct, because each type compiles every struct's visitor again.
pub(super) struct Fields<'a> {
    left: std::vec::IntoIter<(&'a str, Item<'a>)>,
    value: Option<Item<'a>>,
}

impl<'a> Fields<'a> {
    /// Returns the fields that `item` sets. Reports keys that are not in `fields`, and a node that cannot be a struct.
    pub(super) fn new(item: &'a Item<'a>, fields: &'static [&'static str]) -> Fields<'a> {
        let field = |(key, entry): (&'a String, &'a Entry)| {
            if !fields.contains(&key.as_str()) {
                item.unknown_key(key, &entry.key, fields);
                return None;
            }
            let entry = match entry.value.node {
                _ if item.reader.is_usable(&entry.value) => entry,
                Node::Null => item.default(key)?,
                _ => return None,
            };
            Some((key.as_str(), item.child(key, entry, Role::Field)))
        };
        let left: Vec<_> = match &item.tree.node {
            Node::Map(map) => map.iter().filter_map(field).collect(),
            Node::Scalar { .. } if fields.contains(&VALUE) => vec![(VALUE, *item)],
            _ => {
                item.mismatch("a map of settings", &item.settings_fix(fields));
                Vec::new()
            }
        };
        Fields { left: left.into_iter(), value: None }
    }

    /// Returns no fields.
    pub(super) fn none() -> Fields<'a> {
        Fields { left: Vec::new().into_iter(), value: None }
    }
}

impl<'de> MapAccess<'de> for Fields<'_> {
    type Error = Stop;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, Stop> {
        let Some((key, value)) = self.left.next() else { return Ok(None) };
        self.value = Some(value);
        seed.deserialize(StrDeserializer::new(key)).map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Stop> {
        let Some(item) = self.value.take() else { return Err(Stop::Reported) };
        item.checked(seed.deserialize(item))
    }
}

/// The entries of a map with keys of any type.
pub(super) struct Entries<'a> {
    parent: &'a Item<'a>,
    left: std::vec::IntoIter<(&'a String, &'a Entry)>,
    value: Option<(&'a String, &'a Entry)>,
}

impl<'a> Entries<'a> {
    /// A null removes its entry, unless nulls are literal. Reports long keys, and a node that is no map.
    pub(super) fn new(parent: &'a Item<'a>) -> Entries<'a> {
        let is_set = |(key, entry): &(&String, &Entry)| {
            let fits = is_simple(key);
            if !fits {
                parent.long_key(key, &entry.key);
            }
            fits && (parent.literal || entry.value.node != Node::Null) && parent.reader.is_usable(&entry.value)
        };
        let left: Vec<_> = if let Node::Map(map) = &parent.tree.node {
            map.iter().filter(is_set).collect()
        } else {
            parent.mismatch("a map", &parent.map_fix());
            Vec::new()
        };
        Entries { parent, left: left.into_iter(), value: None }
    }
}

/// True if a key, with its escapes, is short enough to stand before its `:`. YAML searches only 1024 characters for the
/// `:`, and the longest key in Kubernetes, that of a label, has 317.
fn is_simple(key: &str) -> bool {
    key.chars().map(|c| if c.is_ascii_graphic() { 1 } else { c.escape_default().len() }).sum::<usize>() < 900
}

impl<'de> MapAccess<'de> for Entries<'_> {
    type Error = Stop;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, Stop> {
        self.value = self.left.next();
        let Some((key, entry)) = self.value else { return Ok(None) };
        let tree = Tree::scalar(key.as_str(), false, entry.key.clone());
        let item = Item { tree: &tree, ..self.parent.child(key, entry, Role::Key) };
        item.checked(seed.deserialize(item)).map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Stop> {
        let Some((key, entry)) = self.value.take() else { return Err(Stop::Reported) };
        let item = self.parent.child(key, entry, Role::Other);
        item.checked(seed.deserialize(item))
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.left.len())
    }
}

/// The items of a list.
pub(super) struct Items<'a> {
    parent: &'a Item<'a>,
    left: std::iter::Enumerate<std::slice::Iter<'a, Tree>>,
}

impl<'a> Items<'a> {
    pub(super) fn new(parent: &'a Item<'a>, list: &'a [Tree]) -> Items<'a> {
        Items { parent, left: list.iter().enumerate() }
    }
}

impl<'de> SeqAccess<'de> for Items<'_> {
    type Error = Stop;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<Option<T::Value>, Stop> {
        let Some((index, tree)) = self.left.find(|(_, tree)| self.parent.reader.is_usable(tree)) else {
            return Ok(None);
        };
        let path = Path::Index(&self.parent.path, index);
        let item = Item { tree, parent: None, path, role: Role::Other, literal: true, part: tree, ..*self.parent };
        item.checked(seed.deserialize(item)).map(Some)
    }

    fn size_hint(&self) -> Option<usize> {
        self.left.size_hint().1
    }
}
