use indexmap::IndexMap;
use kube_verdict::source::{Finding, Place, excerpt};

use super::scalar;
use super::set::Class;

/// A value with the place that set it.
#[derive(Clone, Debug, PartialEq)]
pub struct Tree {
    /// The value itself.
    pub node: Node,
    /// The place where it was written. For a map or a list, this is its beginning.
    pub place: Place,
}

/// A value without its place. Scalars keep their text, because the field that they fill decides about the meaning.
#[derive(Clone, Debug, PartialEq)]
pub enum Node {
    /// Null: an unset default, or a key that a layer removed (the place says which layer).
    Null,
    /// A scalar.
    Scalar {
        /// The text as written, without quotes and escapes.
        text: String,
        /// True if its author marked it as text: quotes, a block scalar, `!!str`, `--set-string`.
        quoted: bool,
    },
    /// A list.
    List(Vec<Tree>),
    /// A map, in the order in which it was written.
    Map(Map),
}

/// The entries of a map by key.
pub type Map = IndexMap<String, Entry>;

/// The value of a key in a map.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The place of the key.
    pub key: Place,
    /// The value.
    pub value: Tree,
}

impl Tree {
    /// Returns a map without entries at `place`.
    pub fn empty_map(place: Place) -> Tree {
        Tree { node: Node::Map(Map::new()), place }
    }

    /// Returns a scalar at `place`.
    pub fn scalar(text: impl Into<String>, quoted: bool, place: Place) -> Tree {
        Tree { node: Node::Scalar { text: text.into(), quoted }, place }
    }

    /// Returns the node at `path`. Every step is a key of a map or the index of a list.
    pub fn get(&self, path: &[&str]) -> Option<&Tree> {
        let mut tree = self;
        for step in path {
            tree = match &tree.node {
                Node::Map(map) => &map.get(*step)?.value,
                Node::List(list) => list.get(step.parse::<usize>().ok()?)?,
                Node::Null | Node::Scalar { .. } => return None,
            };
        }
        Some(tree)
    }

    /// Returns the text of the scalar at `path`.
    pub(crate) fn text_at(&self, path: &[&str]) -> Option<&str> {
        match &self.get(path)?.node {
            Node::Scalar { text, .. } => Some(text),
            _ => None,
        }
    }

    /// Iterates over the entries of a map. Any other node has none.
    pub(crate) fn entries(&self) -> impl Iterator<Item = (&String, &Entry)> {
        let map = if let Node::Map(map) = &self.node { Some(map) } else { None };
        map.into_iter().flatten()
    }

    /// Returns the maps that have this tree at `path`. They have its place.
    pub(crate) fn nested_at(self, path: &[impl AsRef<str>]) -> Tree {
        path.iter().rev().fold(self, |value, key| {
            let place = value.place.clone();
            let entry = Entry { key: place.clone(), value };
            Tree { node: Node::Map(Map::from([(key.as_ref().to_owned(), entry)])), place }
        })
    }

    /// Returns the keys that lead to the subject of a finding. `None` if it is in a list, or not in this tree.
    pub(crate) fn path_of(&self, subject: &str) -> Option<Vec<&str>> {
        self.entries().find_map(|(key, entry)| {
            let rest = subject.strip_prefix(&*super::quoted(key))?;
            let below = if rest.is_empty() { Vec::new() } else { entry.value.path_of(rest.strip_prefix('.')?)? };
            Some([&[key.as_str()], &below[..]].concat())
        })
    }

    /// Returns the tree as JSON, without its places. Plain scalars are read by the YAML 1.2 core schema. Numbers that
    /// JSON cannot hold exactly stay text, and so do `.nan` and infinities.
    pub fn to_json(&self) -> serde_json::Value {
        match &self.node {
            Node::Null => serde_json::Value::Null,
            Node::Scalar { text, quoted: true } => text.as_str().into(),
            Node::Scalar { text, quoted: false } => scalar::core(text),
            Node::List(list) => list.iter().map(Tree::to_json).collect(),
            Node::Map(map) => {
                serde_json::Value::Object(map.iter().map(|(k, entry)| (k.clone(), entry.value.to_json())).collect())
            }
        }
    }

    /// Returns a finding about this value without the text that `--set-file` read, because that may be a secret.
    pub fn without_file_text(&self, finding: Finding) -> Finding {
        let Node::Scalar { text, .. } = &self.node else { return finding };
        let shown = excerpt(text);
        if !self.is_file_text() || !(finding.sentence.contains(&shown) || finding.fix.contains(&shown)) {
            return finding;
        }
        let sentence = format!("`{}` does not take the text of this file", finding.subject);
        Finding { sentence, fix: "set numbers, words and choices with `--set`".to_owned(), ..finding }
    }

    /// True if `--set-file` has read this value, or one in it.
    pub(crate) fn has_file_text(&self) -> bool {
        match &self.node {
            Node::Null | Node::Scalar { .. } => self.is_file_text(),
            Node::List(items) => items.iter().any(Tree::has_file_text),
            Node::Map(map) => map.values().any(|entry| entry.value.has_file_text()),
        }
    }

    fn is_file_text(&self) -> bool {
        self.place.source.name == Class::File.flag()
    }

    /// Returns the kind of the value for messages: `a map`, `a list`, `` `text` ``, `nothing`.
    pub fn described(&self) -> String {
        match &self.node {
            Node::Null => "nothing".to_owned(),
            Node::Scalar { text, .. } if text.is_empty() => "an empty text".to_owned(),
            Node::Scalar { .. } if self.is_file_text() => "the text of a file".to_owned(),
            Node::Scalar { text, .. } => format!("`{}`", excerpt(text)),
            Node::List(_) => "a list".to_owned(),
            Node::Map(_) => "a map".to_owned(),
        }
    }
}
