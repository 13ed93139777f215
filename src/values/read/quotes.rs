//! Tools such as Terraform and Helm write `replicas: "3"`. Whatever compares or prints a tree should see the number.

use std::collections::HashSet;

use kube_verdict::source::Findings;
use serde::de::DeserializeOwned;

use super::{Formats, Reader, read_with};
use crate::values::{Node, Tree, scalar};

/// Removes the quotes wherever `T` takes only a number or a boolean.
pub(crate) fn remove_needless_quotes<T: DeserializeOwned>(tree: &mut Tree, formats: &Formats) {
    if has_candidates(tree) {
        let reader = Reader::new(formats);
        read_with::<T>(&reader, tree, &mut Findings::default());
        unquote(tree, &reader.needlessly_quoted.take());
    }
}

fn has_candidates(tree: &Tree) -> bool {
    match &tree.node {
        Node::Scalar { text, quoted: true } => {
            (scalar::bool(text).is_some() || scalar::is_float(text)) && !tree.place.is_default()
        }
        Node::Scalar { .. } | Node::Null => false,
        Node::List(items) => items.iter().any(has_candidates),
        // Properties are texts, and there can be very many.
        Node::Map(map) => map.iter().any(|(key, entry)| key != "config" && has_candidates(&entry.value)),
    }
}

fn unquote(tree: &mut Tree, scalars: &HashSet<*const Tree>) {
    let is_listed = scalars.contains(&std::ptr::from_ref(tree));
    match &mut tree.node {
        Node::Scalar { quoted, .. } => *quoted &= !is_listed,
        Node::List(items) => items.iter_mut().for_each(|item| unquote(item, scalars)),
        Node::Map(map) => map.values_mut().for_each(|entry| unquote(&mut entry.value, scalars)),
        Node::Null => {}
    }
}
