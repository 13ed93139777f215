//! Fills a typed struct from a tree, and reports every mistake at once.

mod access;
mod hole;
mod integer;
mod item;
mod report;
mod scalars;
mod spelling;
mod stop;
mod variant;

use std::cell::{Cell, RefCell};
use std::collections::HashSet;

use item::Item;
use kube_verdict::source::{Finding, Findings};
use serde::de::DeserializeOwned;
pub(crate) use spelling::normalize_scalars;

use super::Tree;

/// The maximum number of passes. A tree is read again if a part of it turned out to be unusable.
const MOST_PASSES: usize = 100;

/// The problem with the text of a scalar, and what to write instead.
#[derive(Clone, Debug, PartialEq)]
pub struct FormatError {
    /// The problem, in one sentence without a full stop at the end.
    pub sentence: String,
    /// What to do about it.
    pub fix: String,
}

/// Checks the text of a scalar for a newtype.
pub type FormatCheck = fn(&str) -> Result<(), FormatError>;

/// What [`read`] knows of the settings beyond their types.
#[derive(Clone, Copy, Debug)]
pub struct Formats {
    /// The check of each newtype struct, by its name in serde. A newtype with `serde(transparent)` is invisible to serde
    /// and never checked. An entry with the path of a key accepts more there than the type does.
    pub checks: &'static [(&'static str, FormatCheck)],
    /// Names that users know from other tools, each with the path of the setting. The path begins in the section where
    /// the name is, or with a dot at the top of the file.
    pub synonyms: &'static [(&'static str, &'static str)],
    /// Returns the built-in defaults. A null brings them back.
    pub defaults: fn() -> &'static Tree,
}

/// Fills a `T` from `tree` and adds every mistake to `findings`: unknown keys with the most similar known key, values
/// of the wrong type, ambiguous numbers, numbers out of range, and invalid formats.
///
/// Reading continues after a mistake, with an empty value instead. The result is then only good for finding more
/// mistakes. A null is a setting that has its default. Returns `None` if not even such a `T` could be built.
pub fn read<T: DeserializeOwned>(tree: &Tree, formats: &Formats, findings: &mut Findings) -> Option<T> {
    read_with(&Reader::new(formats), tree, findings)
}

fn read_with<T: DeserializeOwned>(reader: &Reader, tree: &Tree, findings: &mut Findings) -> Option<T> {
    // serde cannot go back, and a field refuses a value only after reading it. So the reader remembers such nodes, and
    // reads again without them.
    for _ in 0..MOST_PASSES {
        let known = reader.unusable.borrow().len();
        let top = Item::top(reader, tree);
        let result = top.checked(T::deserialize(top));
        findings.extend(reader.found.take());
        let learned = reader.unusable.borrow().len() > known;
        match result {
            Ok(value) if !learned => return Some(value),
            Err(_) if !learned => return None,
            _ => {}
        }
    }
    None
}

/// The state of one call of [`read`].
struct Reader<'f> {
    formats: &'f Formats,
    /// Nodes to leave out of structs and maps: nulls, and values that their type refused.
    unusable: RefCell<HashSet<*const Tree>>,
    found: RefCell<Vec<Finding>>,
    /// True if the last scalar was read as a number.
    numeric: Cell<bool>,
    /// Numbers and booleans in quotes or with capitals.
    unusual_scalars: RefCell<HashSet<*const Tree>>,
}

impl<'f> Reader<'f> {
    fn new(formats: &'f Formats) -> Reader<'f> {
        Reader {
            formats,
            unusable: RefCell::default(),
            found: RefCell::default(),
            numeric: Cell::new(false),
            unusual_scalars: RefCell::default(),
        }
    }

    fn is_usable(&self, tree: &Tree) -> bool {
        !self.unusable.borrow().contains(&std::ptr::from_ref(tree))
    }
}
