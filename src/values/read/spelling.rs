//! Tools write `replicas: "3"` and `enabled: True`. Whatever compares or prints a tree should see `3` and `true`.

use std::collections::HashSet;

use kube_verdict::source::Findings;
use serde::de::DeserializeOwned;

use super::{Formats, Reader, read_with};
use crate::values::{Node, Tree, scalar};

/// Removes quotes and capitals wherever `T` takes only a number or a boolean.
pub(crate) fn normalize_scalars<T: DeserializeOwned>(tree: &mut Tree, formats: &Formats) {
    if has_candidates(tree) {
        let reader = Reader::new(formats);
        read_with::<T>(&reader, tree, &mut Findings::default());
        normalize(tree, &reader.unusual_scalars.take());
    }
}

/// True for a number or a boolean in quotes, and for a boolean with capitals.
pub(super) fn is_unusual(tree: &Tree) -> bool {
    match &tree.node {
        Node::Scalar { text, quoted: true } => scalar::bool(text).is_some() || scalar::is_float(text),
        Node::Scalar { text, quoted: false } => scalar::bool(text).is_some() && text.starts_with(char::is_uppercase),
        _ => false,
    }
}

fn has_candidates(tree: &Tree) -> bool {
    match &tree.node {
        Node::Scalar { .. } => !tree.place.is_default() && is_unusual(tree),
        Node::Null => false,
        Node::List(items) => items.iter().any(has_candidates),
        // Properties are texts, and there can be very many.
        Node::Map(map) => map.iter().any(|(key, entry)| key != "config" && has_candidates(&entry.value)),
    }
}

fn normalize(tree: &mut Tree, scalars: &HashSet<*const Tree>) {
    let is_listed = scalars.contains(&std::ptr::from_ref(tree));
    match &mut tree.node {
        Node::Scalar { text, quoted } if is_listed => {
            text.make_ascii_lowercase();
            *quoted = false;
        }
        Node::List(items) => items.iter_mut().for_each(|item| normalize(item, scalars)),
        Node::Map(map) => map.values_mut().for_each(|entry| normalize(&mut entry.value, scalars)),
        Node::Scalar { .. } | Node::Null => {}
    }
}
