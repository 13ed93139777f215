//! Values to paste into a file, with their whole path.

use kube_verdict::source::{Findings, Place};

use crate::model::{FORMATS, Values, apply_shared_defaults, defaults};
use crate::passwords;
use crate::values::{Node, Tree, layer, read, text_scalar, write};

/// The most bytes of the user's own value that a help repeats.
const LONGEST_COPY: usize = 400;

/// An answer of the search.
#[derive(Clone)]
pub struct Example {
    /// A map from the top of the file. It is empty if there is nothing to write.
    values: Tree,
    /// What else the user has to know, each as the end of a sentence.
    notes: Vec<String>,
}

impl Example {
    /// Returns an example that sets `value` at `path`.
    pub(super) fn new(path: &[impl AsRef<str>], value: Tree) -> Example {
        Example { values: value.nested_at(path), notes: Vec::new() }
    }

    /// Returns the advice to remove a key, for this reason.
    pub(super) fn removal(reason: &str) -> Example {
        Example { values: Tree::empty_map(Place::of_default()), notes: vec![reason.to_owned()] }
    }

    pub(super) fn with_note(mut self, note: Option<&str>) -> Example {
        self.notes.extend(note.map(str::to_owned));
        self
    }

    /// Returns both examples as one. Where they differ, `other` wins.
    pub(super) fn and(mut self, other: Example) -> Example {
        self.values = layer(self.values, other.values, &mut Findings::default());
        for note in other.notes {
            if !self.notes.contains(&note) {
                self.notes.push(note);
            }
        }
        self
    }

    /// True if the values have only known keys, each with its type and format.
    pub(super) fn is_readable(&self) -> bool {
        let mut findings = Findings::default();
        let tree = apply_shared_defaults(defaults().clone(), self.values.clone(), &mut findings);
        read::<Values>(&tree, &FORMATS, &mut findings);
        !findings.has_errors()
    }

    /// True if a message may repeat these values, which come from the user's file.
    pub(super) fn may_be_shown(&self) -> bool {
        let line = flow(&self.values);
        let may_be_secret = self.values.has_file_text() || !passwords::places(&self.values).is_empty();
        line.len() <= LONGEST_COPY && !line.contains('`') && !may_be_secret
    }

    /// True if there are values to write.
    pub fn has_values(&self) -> bool {
        self.values.entries().next().is_some()
    }

    /// Returns the help of an error. Each top-level key has a line of YAML in backticks.
    pub(super) fn as_fix(&self) -> String {
        let notes = self.notes.join("; ");
        if !self.has_values() {
            return format!("remove it: {notes}");
        }

        let lines = self.values.entries().map(|(key, entry)| format!("`{key}: {}`", flow(&entry.value)));
        let separator = if notes.is_empty() { "" } else { "; " };
        format!("replace it by {}{separator}{notes}", Vec::from_iter(lines).join(" and "))
    }

    /// Returns the values as a file, with the notes as comments above them.
    pub fn as_file(&self) -> String {
        let comments = String::from_iter(self.notes.iter().map(|note| format!("# {note}\n")));
        if self.has_values() { comments + &write(&self.values, false) } else { comments }
    }
}

/// Returns a tree as YAML on one line.
fn flow(tree: &Tree) -> String {
    match &tree.node {
        Node::Null => "null".to_owned(),
        Node::Scalar { text, quoted } => flow_scalar(text, *quoted),
        Node::List(items) => format!("[{}]", Vec::from_iter(items.iter().map(flow)).join(", ")),
        Node::Map(map) if map.is_empty() => "{}".to_owned(),
        Node::Map(map) => {
            let entries = map.iter().map(|(key, entry)| format!("{}: {}", flow_scalar(key, false), flow(&entry.value)));
            format!("{{ {} }}", Vec::from_iter(entries).join(", "))
        }
    }
}

fn flow_scalar(text: &str, is_quoted: bool) -> String {
    let is_word = text.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_./".contains(letter));
    match text {
        _ if !is_word => serde_json::Value::from(text).to_string(),
        "" | "-" => text_scalar(text),
        _ if is_quoted => text_scalar(text),
        _ => text.to_owned(),
    }
}
