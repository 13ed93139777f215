use std::collections::HashSet;
use std::fmt;
use std::sync::Arc;

use serde_json::Value;

use super::{Path, Step};
use crate::defaults::stored;
use crate::schema::{Minor, resources};
use crate::source::{Place, Source};
use crate::yaml::{Content, Node, Span, parse};

/// The identity of an object. The API version is not a part of it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Id {
    /// `apps`; empty for the core group.
    pub group: String,
    /// `StatefulSet`.
    pub kind: String,
    /// The namespace; empty if the kind has none.
    pub namespace: String,
    /// `orders-kafka`.
    pub name: String,
}

impl fmt::Display for Id {
    /// `StatefulSet streaming/orders-kafka`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let slash = if self.namespace.is_empty() { "" } else { "/" };
        write!(f, "{} {}{slash}{}", self.kind, self.namespace, self.name)
    }
}

/// The origin of an object.
#[derive(Clone, Debug)]
pub struct Origin {
    /// The file; for a rendered object its template, without the text.
    pub source: Arc<Source>,
    /// The position of the object in the file; `None` for a rendered object.
    pub span: Option<Span>,
}

/// An object of the old or the new side.
#[derive(Clone, Debug)]
pub struct Object {
    /// The identity of the object.
    pub id: Id,
    /// `apps/v1`.
    pub api_version: String,
    /// The manifest as it was written.
    pub written: Value,
    /// The object as the server stores it.
    pub stored: Value,
    /// The origin of the object.
    pub origin: Origin,
    /// True for a ConfigMap or Secret whose readers notice a change without a restart. [`Object::new`] sets it to false.
    pub reloads: bool,
}

impl Object {
    /// Creates an object. `namespace` applies if the manifest sets none and the kind is namespaced.
    pub fn new(written: Value, origin: Origin, namespace: &str, minor: Minor) -> Object {
        let text = |pointer: &str| written.pointer(pointer).and_then(Value::as_str).unwrap_or_default().to_owned();
        let (api_version, kind) = (text("/apiVersion"), text("/kind"));
        let own = text("/metadata/namespace");
        let namespace = match minor.table().kind(&api_version, &kind) {
            Some(known) if !known.namespaced => String::new(),
            Some(_) if own.is_empty() => namespace.to_owned(),
            _ => own,
        };
        let prefix = text("/metadata/generateName");
        let name = Some(text("/metadata/name")).filter(|name| !name.is_empty()).unwrap_or(prefix);
        let group = api_version.split_once('/').map_or("", |(group, _)| group).to_owned();
        let stored = stored(&written, &api_version, &kind, minor);
        let id = Id { group, kind, namespace: String::new(), name };
        let mut object = Object { id, api_version, written, stored, origin, reloads: false };
        object.put_into(namespace);
        object
    }

    fn put_into(&mut self, namespace: String) {
        if let Some(Value::Object(metadata)) = self.stored.get_mut("metadata").filter(|_| !namespace.is_empty()) {
            metadata.insert("namespace".to_owned(), namespace.as_str().into());
        }
        self.id.namespace = namespace;
    }

    /// True if a controller made this object for another one, and removes it with that one.
    pub fn has_controller(&self) -> bool {
        let owners = self.written.pointer("/metadata/ownerReferences").and_then(Value::as_array);
        owners.into_iter().flatten().any(|owner| owner.get("controller") == Some(&Value::Bool(true)))
    }
}

/// Puts custom resources without a namespace into `namespace`, if another object shows that their kind is namespaced.
/// [`Object::new`] knows that only of built-in kinds.
pub fn complete_namespaces(old: &mut [Object], new: &mut [Object], namespace: &str) {
    let kind = |object: &Object| (object.id.group.clone(), object.id.kind.clone());
    let (open, placed): (Vec<_>, Vec<_>) = old.iter_mut().chain(new).partition(|object| object.id.namespace.is_empty());
    let namespaced: HashSet<(String, String)> = placed.iter().map(|object| kind(object)).collect();
    for object in open.into_iter().filter(|object| namespaced.contains(&kind(object))) {
        object.put_into(namespace.to_owned());
    }
}

impl Origin {
    /// Returns the place of a value of the object, or of the nearest written value around it. Parses the file again.
    pub fn place(&self, path: &Path) -> Option<Place> {
        let (span, stream) = (self.span?, parse(&self.source));
        let object = stream.documents.iter().flat_map(resources).flatten().find(|object| object.node.span == span)?;
        Some(nearest(object.node, &path.0).place(&self.source))
    }
}

impl fmt::Display for Origin {
    /// `FILE:LINE`, or the name of the template.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.span {
            Some(span) => write!(f, "{}:{}", self.source.name, self.source.line_and_column(span.start as usize).0),
            None => write!(f, "{}", self.source.name),
        }
    }
}

/// Returns the position of a value in an object, or of the nearest written value around it.
pub fn nearest(node: &Node, steps: &[Step]) -> Span {
    let Some((step, rest)) = steps.split_first() else { return node.span };
    match (step, &node.content) {
        (Step::Field(name) | Step::Key(name), Content::Map(entries)) => {
            match entries.iter().find(|entry| entry.key == name.as_str()) {
                Some(entry) if rest.is_empty() => entry.span,
                Some(entry) if matches!(entry.value.content, Content::Map(_) | Content::List(_)) => {
                    let inner = nearest(&entry.value, rest);
                    if inner == entry.value.span { entry.span } else { inner }
                }
                Some(entry) => entry.span,
                None => node.span,
            }
        }
        (Step::Item(index, _), Content::List(list)) => list.get(*index).map_or(node.span, |item| nearest(item, rest)),
        _ => node.span,
    }
}
