//! Acceptances in the values: `accept: { NAME-CHECKSUM: reason }`. `cpgen diff` and `cpgen apply` judge them alike.
//!
//! - The checksum is that of one risk: of its sentence, or for a point of no return of the version of Kafka. So a key accepts
//!   nothing else, and an unrelated commit leaves it valid.
//! - A key that the values had before the change is spent. If the same risk comes again, it gets the next checksum.

use std::collections::BTreeSet;

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::risks::is_point_of_no_return;
use crate::values::{Node, Tree};

/// The key of the section in the values.
pub(crate) const SECTION: &str = "accept";

/// What the values accept for one change.
#[derive(Clone, Default)]
pub(crate) struct Acceptances {
    spent: BTreeSet<String>,
    written: BTreeSet<String>,
    /// The version of Kafka after the change.
    version: String,
}

impl Acceptances {
    /// `start` has the values before the change, if they are known.
    pub fn new(start: Option<&Tree>, new: &Tree) -> Acceptances {
        let keys = |tree: &Tree| match tree.get(&[SECTION]).map(|section| &section.node) {
            Some(Node::Map(map)) => map.keys().cloned().collect(),
            _ => BTreeSet::new(),
        };
        let version = ["kafka", "platform"].iter().find_map(|section| match &new.get(&[section, "version"])?.node {
            Node::Scalar { text, .. } => Some(text.to_string()),
            _ => None,
        });
        Acceptances {
            spent: start.map(keys).unwrap_or_default(),
            written: keys(new),
            version: version.unwrap_or_default(),
        }
    }

    /// True if the values accept the risk `name`, whose text is `OBJECT: SENTENCE`.
    pub fn covers(&self, name: &str, text: &str) -> bool {
        self.written.contains(&self.key(name, text))
    }

    /// Returns the names in the keys that this change adds. A plan needs them for the risks that only its Jobs can measure.
    pub fn names(&self) -> Vec<String> {
        let names = self.added().filter_map(|key| Some(key.rsplit_once('-')?.0.to_owned()));
        names.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Iterates over the keys that this change adds.
    pub fn added(&self) -> impl Iterator<Item = &String> {
        self.written.difference(&self.spent)
    }

    /// Returns the YAML that accepts these risks, each given by its name and its text.
    pub fn lines<'r>(&self, open: impl Iterator<Item = (&'r str, &'r str)>) -> String {
        let mut known = BTreeSet::new();
        let mut lines = format!("{SECTION}:\n");
        for (name, text) in open {
            let key = self.key(name, text);
            if known.insert(key.clone()) {
                lines.push_str(&format!("  {key}: {}\n", Value::from(shortened(&self.subject(name, text)))));
            }
        }
        lines
    }

    /// Returns the key that accepts a risk.
    pub fn key(&self, name: &str, text: &str) -> String {
        let subject = self.subject(name, text);
        let keys =
            (0..).map(|round: u32| format!("{name}-{:.8x}", Sha256::digest(format!("{name}\n{subject}\n{round}"))));
        keys.into_iter().find(|key| !self.spent.contains(key)).unwrap_or_default()
    }

    fn subject(&self, name: &str, text: &str) -> String {
        if is_point_of_no_return(name) {
            return format!("no way back, with version {}", self.version);
        }
        let line = text.lines().next().unwrap_or_default();
        match line.split_once(": ") {
            // The names of Jobs and of their ConfigMaps have a checksum, which changes with any topic.
            Some((object, sentence)) if object.starts_with("configmap/") || object.starts_with("job.batch/") => {
                sentence
            }
            _ => line,
        }
        .to_owned()
    }
}

fn shortened(text: &str) -> String {
    const MOST_CHARACTERS: usize = 100;
    match text.char_indices().nth(MOST_CHARACTERS) {
        Some((end, _)) => format!("{} ...", text[..end].rsplit_once(' ').map_or(&text[..end], |(words, _)| words)),
        None => text.to_owned(),
    }
}
