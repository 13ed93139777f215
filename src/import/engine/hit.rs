use kube_verdict::source::{Place, visible};

use super::helm;
use crate::values::{Node, Tree, join};

/// A key that is set.
#[derive(Clone, Debug)]
pub struct Hit {
    /// The whole key: `cp-kafka.persistence.size`.
    pub key: String,
    /// The place of the key or value.
    pub place: Place,
    /// Its value.
    pub tree: Tree,
}

impl Hit {
    /// Returns the origin of the value, for a comment.
    pub fn origin(&self) -> String {
        origin(&self.place, &self.key)
    }

    /// Returns a part of the value as a hit of its own.
    pub fn inside(&self, key: &str, place: &Place, tree: &Tree) -> Hit {
        Hit { key: join(&self.key, key), place: place.clone(), tree: tree.clone() }
    }

    /// Returns the value at a dotted path, also if it is empty.
    pub fn find(&self, path: &str) -> Option<Hit> {
        let (mut key, mut place, mut tree) = (self.key.clone(), &self.place, &self.tree);
        for step in path.split('.') {
            let Node::Map(map) = &tree.node else { return None };
            let entry = map.get(step)?;
            (key, place, tree) = (join(&key, step), &entry.key, &entry.value);
        }
        Some(Hit { key, place: place.clone(), tree: tree.clone() })
    }

    /// Returns the value at a dotted path, unless it is empty.
    pub fn get(&self, path: &str) -> Option<Hit> {
        self.find(path).filter(|hit| !helm::is_nothing(&hit.tree))
    }

    /// Returns the first of several spellings that is set.
    pub fn first(&self, paths: &[&str]) -> Option<Hit> {
        paths.iter().find_map(|path| self.get(path))
    }

    /// Returns the value at a dotted path, or an empty map in its place.
    pub fn part(&self, path: &str) -> Hit {
        let empty = || Hit {
            key: path.split('.').fold(self.key.clone(), |key, step| join(&key, step)),
            place: self.place.clone(),
            tree: Tree::empty_map(self.place.clone()),
        };
        self.find(path).unwrap_or_else(empty)
    }

    /// True for `null`, which the API server treats as a missing key.
    pub fn is_null(&self) -> bool {
        self.tree.node == Node::Null
    }

    /// Returns the value as text, unless it is empty.
    pub fn value(&self) -> Option<String> {
        helm::text(&self.tree).filter(|text| !text.is_empty())
    }

    /// Returns the text at a dotted path.
    pub fn text(&self, path: &str) -> Option<String> {
        self.get(path)?.value()
    }

    /// True if a switch is set to anything but false. A value that cannot be read must not turn security off.
    pub fn is_on(&self, path: &str) -> bool {
        self.get(path).is_some_and(|hit| helm::truth(&hit.tree) != Some(false))
    }

    /// True if a switch is set to false.
    pub fn is_off(&self, path: &str) -> bool {
        self.get(path).is_some() && !self.is_on(path)
    }

    /// Returns the items of a list.
    pub fn items(&self) -> Vec<Hit> {
        let Node::List(list) = &self.tree.node else { return Vec::new() };
        let item = |(number, tree): (usize, &Tree)| Hit {
            key: format!("{}[{number}]", self.key),
            place: tree.place.clone(),
            tree: tree.clone(),
        };
        list.iter().enumerate().map(item).collect()
    }

    /// Returns the entries of a map.
    pub fn entries(&self) -> Vec<(String, Hit)> {
        let Node::Map(map) = &self.tree.node else { return Vec::new() };
        map.iter().map(|(key, entry)| (key.clone(), self.inside(key, &entry.key, &entry.value))).collect()
    }

    /// Returns the texts in a list, or the parts of a text with commas.
    pub fn words(&self) -> Vec<String> {
        match self.value() {
            Some(text) => text.split(',').map(str::trim).filter(|word| !word.is_empty()).map(str::to_owned).collect(),
            None => self.items().iter().filter_map(Hit::value).collect(),
        }
    }

    /// Returns a hit for something that the source does without a key: `Kafka/orders (certificates)`.
    pub fn implied(&self, what: &str) -> Hit {
        let key = match self.key.strip_suffix(')') {
            Some(start) => format!("{start}: {what})"),
            None => format!("{} ({what})", self.key).trim_start().to_owned(),
        };
        Hit { key, place: self.place.clone(), tree: Tree::empty_map(self.place.clone()) }
    }
}

/// Returns the comment that names a key and its place.
pub fn origin(place: &Place, key: &str) -> String {
    format!("{}:{} {}", visible(&place.source.name), place.line, visible(key))
}
