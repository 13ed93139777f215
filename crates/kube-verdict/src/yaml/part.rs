//! Readers for a part of a text, which earlier releases offered. [`super::parse`] reads a whole one.

use std::sync::Arc;

use super::parser::{self, Shared};
use super::read::twice;
use super::split::{Chunk, split, unreadable};
use super::{Node, Span};
use crate::source::{Finding, Source};

fn documents<'a>(source: &Arc<Source>, text: &'a str, base: u32) -> Result<fast::Read<'a>, Box<Finding>> {
    if let Some(finding) = unreadable(&Source::new(source.name.as_str(), text), 0) {
        return Err(Box::new(unreadable(source, base as usize).unwrap_or(finding)));
    }
    let (mut documents, mut shared) = (Vec::new(), Shared::default());
    for chunk in split(text, 0) {
        documents.extend(parser::parse(source, &Chunk { base: base + chunk.base, ..chunk }, &mut shared)?);
    }
    Ok(fast::Read { documents, duplicates: shared.duplicates })
}

/// The reader that explains errors.
pub mod exact {
    use super::*;

    /// Reads the documents of `text`, which begins at byte `base` of `source`. Adds duplicate keys to `duplicates`.
    pub fn read<'a>(
        source: &Arc<Source>,
        text: &'a str,
        base: u32,
        duplicates: &mut Vec<Finding>,
    ) -> Result<Vec<Node<'a>>, Box<Finding>> {
        let read = documents(source, text, base)?;
        duplicates.extend(twice(source, &read.duplicates));
        Ok(read.documents)
    }
}

/// The reader that needs no source.
pub mod fast {
    use super::*;

    /// The content of a text.
    #[derive(Clone, Debug, Default, PartialEq)]
    pub struct Read<'a> {
        /// The documents. Empty ones are left out.
        pub documents: Vec<Node<'a>>,
        /// The positions of duplicate keys.
        pub duplicates: Vec<Span>,
    }

    /// Reads `text`, which begins at byte `base` of its source. `None` if it has an error.
    pub fn read(text: &str, base: u32) -> Option<Read<'_>> {
        // The place of an error must lie in the source, so the first pass is without `base`.
        let source = Source::new("", text);
        documents(&source, text, 0).and_then(|_| documents(&source, text, base)).ok()
    }
}
