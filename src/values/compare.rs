//! Compares trees without their places.

use super::{Entry, Node, Tree};

impl Tree {
    /// True if both have the same values. Unlike [`Tree::is_same_as`], it does not ask which of them are defaults.
    pub(crate) fn is_same(&self, other: &Tree) -> bool {
        match (&self.node, &other.node) {
            (Node::Scalar { text: left, .. }, Node::Scalar { text: right, .. }) => left == right,
            (Node::Null, Node::Null) => true,
            (Node::List(_), Node::List(_)) => self.to_json() == other.to_json(),
            (Node::Map(left), Node::Map(right)) => {
                left.keys().eq(right.keys())
                    && left.values().zip(right.values()).all(|(left, right)| left.value.is_same(&right.value))
            }
            _ => false,
        }
    }

    /// True if both have the same values, written alike and in the same order, and the same of them are defaults.
    pub(crate) fn is_same_as(&self, other: &Tree) -> bool {
        self.place.is_default() == other.place.is_default()
            && match (&self.node, &other.node) {
                (Node::Map(own), Node::Map(others)) => {
                    own.keys().eq(others.keys())
                        && own.values().zip(others.values()).all(|(own, other)| own.value.is_same_as(&other.value))
                }
                (Node::List(own), Node::List(others)) => {
                    own.len() == others.len() && own.iter().zip(others).all(|(own, other)| own.is_same_as(other))
                }
                (own, other) => own == other,
            }
    }

    /// Returns this tree without the entries of maps that are the same in `other`.
    pub(crate) fn without_same(&self, other: &Tree) -> Tree {
        let (Node::Map(own), Node::Map(others)) = (&self.node, &other.node) else { return self.clone() };
        let rest = own.iter().filter_map(|(key, entry)| {
            let value = match others.get(key) {
                Some(other) if entry.value.is_same_as(&other.value) => return None,
                Some(other) => entry.value.without_same(&other.value),
                None => entry.value.clone(),
            };
            Some((key.clone(), Entry { key: entry.key.clone(), value }))
        });
        Tree { node: Node::Map(rest.collect()), place: self.place.clone() }
    }
}
