//! A JSON Schema with the documents to which it refers. No `$ref` ever opens a file or a URL.

use std::collections::{BTreeMap, HashSet};

use percent_encoding::percent_decode_str;
use serde_json::Value;

/// A version of JSON Schema.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub enum Draft {
    V4,
    V6,
    V7,
    V2019,
    V2020,
}

impl Draft {
    /// The registry reads a schema without a known `$schema` as draft 7.
    fn of(root: &Value) -> Draft {
        let url = root["$schema"].as_str().unwrap_or_default().trim_end_matches('#');
        match url.split_once("://json-schema.org/").map(|(_, path)| path) {
            Some("schema" | "draft-04/schema") => Draft::V4,
            Some("draft-06/schema") => Draft::V6,
            Some("draft/2019-09/schema") => Draft::V2019,
            Some("draft/2020-12/schema") => Draft::V2020,
            _ => Draft::V7,
        }
    }

    /// The registry reads these drafts with another library.
    pub fn is_modern(self) -> bool {
        self >= Draft::V2019
    }
}

pub struct Document {
    pub root: Value,
    /// True if a part has a base URI of its own, which changes what the `$ref`s in it mean.
    has_inner_ids: bool,
    /// The ids that begin with `#`, without it. They can look like pointers.
    anchors: HashSet<String>,
}

impl Document {
    fn read(text: &str) -> Option<Document> {
        let root: Value = serde_json::from_str(text).ok()?;
        let has_inner_ids = descendants(&root).skip(1).any(has_id);
        let anchors = descendants(&root).filter_map(|one| id(one)?.strip_prefix('#')).map(str::to_owned).collect();
        Some(Document { root, has_inner_ids, anchors })
    }
}

fn id(value: &Value) -> Option<&str> {
    value["$id"].as_str().or(value["id"].as_str())
}

fn has_id(value: &Value) -> bool {
    id(value).is_some_and(|id| !id.starts_with('#'))
}

/// Returns a value, then all values in it.
pub fn descendants(value: &Value) -> impl Iterator<Item = &Value> {
    let mut open = vec![value];
    std::iter::from_fn(move || {
        let next = open.pop()?;
        open.extend(next.as_array().into_iter().flatten());
        open.extend(next.as_object().into_iter().flat_map(|map| map.values()));
        Some(next)
    })
}

pub struct Documents {
    /// `None` if it cannot be read.
    pub own: Option<Document>,
    pub draft: Draft,
    named: BTreeMap<String, Option<Document>>,
    is_complete: bool,
}

/// What a `$ref` points to.
pub enum Target<'d> {
    Found(&'d Document, &'d Value),
    Missing,
    /// An anchor, a URL, or a document that only the registry has.
    Unknown,
}

impl Documents {
    /// `named` has the texts of the references by name. `is_complete` is false if there are more.
    pub fn read(own: &str, named: BTreeMap<&str, &str>, is_complete: bool) -> Documents {
        let own = Document::read(own);
        let draft = own.as_ref().map_or(Draft::V7, |own| Draft::of(&own.root));
        let named =
            named.into_iter().map(|(name, text)| (name.trim_start_matches("./").to_owned(), Document::read(text)));
        Documents { own, draft, named: named.collect(), is_complete }
    }

    pub fn resolve<'d>(&'d self, from: &'d Document, reference: &str) -> Target<'d> {
        let (name, fragment) = reference.split_once('#').unwrap_or((reference, ""));
        let name = name.trim_start_matches("./");
        // Any other name can be a URL, or another spelling of a reference.
        let is_plain = !name.contains([':', '%']) && !name.contains("..") && !has_id(&from.root);
        let document = match self.named.get(name) {
            _ if from.has_inner_ids => return Target::Unknown,
            _ if name.is_empty() => from,
            Some(Some(document)) => document,
            None if self.is_complete && is_plain => return Target::Missing,
            _ => return Target::Unknown,
        };
        let pointer = percent_decode_str(fragment).decode_utf8_lossy();
        // The registry looks for `$defs` in `definitions`, too.
        let bridged = || document.root["definitions"].pointer(pointer.strip_prefix("/$defs")?);
        match document.root.pointer(&pointer).or_else(bridged) {
            Some(value) => Target::Found(document, value),
            None if !pointer.starts_with('/') || pointer.ends_with('/') || document.anchors.contains(fragment) => {
                Target::Unknown
            }
            None => Target::Missing,
        }
    }
}
