use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::volumes::{Volumes, secret_file};
use crate::model::part::secret::SecretKey;

/// Keys of Secrets that a process reads as files: `FOLDER/SECRET/KEY`.
pub struct SecretFiles {
    folder: &'static str,
    keys: BTreeSet<(String, String)>,
    is_optional: bool,
}

impl SecretFiles {
    /// Creates a folder without files.
    pub fn new(folder: &'static str) -> SecretFiles {
        SecretFiles { folder, keys: BTreeSet::new(), is_optional: false }
    }

    /// Creates a folder with the files of `others`. Its pod starts even if some Secrets are missing.
    pub(crate) fn optional<'a>(folder: &'static str, others: impl Iterator<Item = &'a SecretFiles>) -> SecretFiles {
        SecretFiles { folder, keys: others.flat_map(|other| other.keys.clone()).collect(), is_optional: true }
    }

    /// Returns the number of files.
    pub(crate) fn count(&self) -> usize {
        self.keys.len()
    }

    /// True if there are no files.
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    /// Adds a key, and returns the path of its file.
    pub fn add(&mut self, at: &SecretKey) -> String {
        self.keys.insert((at.secret.clone(), at.key.clone()));
        format!("{}/{}/{}", self.folder, at.secret, at.key)
    }

    /// Mounts the folder as the volume `name`, if it has files.
    pub fn mount(&self, name: &str, storage: &mut Volumes) {
        if self.is_empty() {
            return;
        }
        let source = |(secret, key): &(String, String)| secret_file(secret, key, &format!("{secret}/{key}"));
        let mut sources: Vec<Value> = self.keys.iter().map(source).collect();
        if self.is_optional {
            sources.iter_mut().for_each(|source| source["secret"]["optional"] = true.into());
        }
        storage.mount(name, self.folder, false, json!({ "projected": { "sources": sources } }));
    }
}
