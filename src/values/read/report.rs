//! Findings about a node that is being read.

use kube_verdict::source::{Finding, Place, excerpt};

use super::item::{Item, Role};
use super::stop::Stop;
use crate::values::path::{Path, letters, quoted, whence};
use crate::values::{Node, nearest};

/// The maximum number of names that a fix lists.
const MOST_NAMES: usize = 8;

impl Item<'_> {
    /// Adds an error at this node.
    pub(super) fn error(&self, rule: &'static str, sentence: String, fix: impl Into<String>) {
        self.error_at(&self.tree.place, rule, sentence, fix);
    }

    fn error_at(&self, place: &Place, rule: &'static str, sentence: String, fix: impl Into<String>) {
        let finding = Finding::error(rule, self.path.to_string(), sentence, fix).at(place);
        self.reader.found.borrow_mut().push(self.tree.without_file_text(finding));
    }

    /// True if this is the value of a key that the user chose.
    pub(super) fn is_entry(&self) -> bool {
        self.role == Role::Other && matches!(self.path, Path::Key(..))
    }

    /// Returns the fix for a value that must be a map with names as keys.
    pub(super) fn map_fix(&self) -> String {
        let first = match &self.tree.node {
            Node::List(list) => list.first().and_then(|item| item.get(&["name"])),
            _ => None,
        };
        match first.map(|name| &name.node) {
            Some(Node::Scalar { text, .. }) => {
                format!("make each `name` a key: write `{}:` and the rest of the item below it", quoted(text))
            }
            _ => "write `key: value` lines, or `{}`".to_owned(),
        }
    }

    /// Returns the name of this node for messages.
    pub(super) fn name(&self) -> String {
        let path = self.path.to_string();
        match self.role {
            Role::Key => format!("the key `{path}`"),
            _ if path.is_empty() => "the file".to_owned(),
            _ => format!("`{path}`"),
        }
    }

    pub(super) fn wrong_type(&self, wanted: &str, fix: &str) {
        let sentence = format!("{} takes {wanted}, not {}", self.name(), self.tree.described());
        self.error("wrong-type", sentence, fix);
    }

    /// Returns the fix for a value that must be a map with these fields.
    pub(super) fn settings_fix(&self, fields: &[&str]) -> String {
        if let Some(fix) = self.below_a_name(fields) {
            return fix;
        }
        if let Node::Scalar { text, .. } = &self.tree.node
            && fields.contains(&"enabled")
        {
            match text.to_lowercase().as_str() {
                "false" | "off" | "no" | "none" | "disabled" => return "write `enabled: false` below it".to_owned(),
                "true" | "on" | "yes" | "enabled" => return "write `enabled: true` below it".to_owned(),
                _ => {}
            }
        }
        match fields.first() {
            Some(first) if fields.len() <= MOST_NAMES => {
                format!("write a map such as `{{{first}: ...}}`; its keys are {}", listed(fields))
            }
            _ => "write `key: value` lines below it, or `{}`".to_owned(),
        }
    }

    /// Returns the fix for a setting in the place of a name: `storage.size` for `storage.disk0.size`.
    fn below_a_name(&self, fields: &[&str]) -> Option<String> {
        let (Path::Key(_, key), Role::Other, Node::Map(siblings)) = (self.path, self.role, &self.parent?.node) else {
            return None;
        };
        let synonyms = self.reader.formats.synonyms.iter().filter(|(word, _)| is_same(word, key));
        let field = [key].into_iter().chain(synonyms.map(|(_, path)| *path)).find(|name| fields.contains(name))?;
        let named = siblings.iter().filter(|(_, entry)| matches!(entry.value.node, Node::Map(_)));
        let paths: Vec<String> = named.take(MOST_NAMES).map(|(name, _)| format!("{}.{field}", quoted(name))).collect();
        Some(
            write_one_of(&paths)
                .unwrap_or_else(|| format!("the keys here are names that you choose: write `NAME.{field}`")),
        )
    }

    /// Reports a key that is too long for YAML readers.
    pub(super) fn long_key(&self, key: &str, place: &Place) {
        let sentence =
            format!("the key `{}` has {} characters, and YAML takes about 1000", excerpt(key), key.chars().count());
        self.error_at(place, "too-long-key", sentence, "give it a shorter name");
    }

    /// Reports a key that no field has.
    pub(super) fn unknown_key(&self, key: &str, place: &Place, fields: &[&'static str]) {
        let parent = self.path.to_string();
        let path = crate::values::join(&parent, key);
        let sentence = format!("there is no setting `{path}`");
        let fix = match nearest(key, fields.iter().copied()) {
            Some(near) if is_same(near, key) => format!("did you mean `{near}`?"),
            near => match (self.elsewhere(key, fields), near) {
                (Some(fix), _) => fix,
                (None, Some(near)) => format!("did you mean `{near}`?"),
                (None, None) if fields.is_empty() => "remove it: nothing can be set here".to_owned(),
                (None, None) if fields.len() <= MOST_NAMES => format!("the keys here are {}", listed(fields)),
                (None, None) => "remove it, or search for the key with `cpgen explain WORD`".to_owned(),
            },
        };
        let finding = Finding::error("unknown-key", path, sentence, fix).at(place);
        self.reader.found.borrow_mut().push(finding);
    }

    /// Returns the fix for a name that users know from other tools.
    fn elsewhere(&self, key: &str, fields: &[&str]) -> Option<String> {
        let synonyms = self.reader.formats.synonyms.iter().filter(|(word, _)| is_same(word, key));
        synonyms.map(|(_, path)| *path).find_map(|path| match path.strip_prefix('.') {
            Some(path) => Some(format!("write `{path}` at the top of the file")),
            None => fields.contains(&path.split('.').next()?).then(|| format!("write `{path}`")),
        })
    }

    /// Reports a word that is not one of the choices.
    pub(super) fn unknown_choice(&self, word: &str, place: &Place, choices: &[&'static str]) {
        let sentence = format!("{} cannot be `{}`", self.name(), excerpt(word));
        let fix = match nearest(word, choices.iter().copied()) {
            Some(near) => format!("did you mean `{near}`?"),
            None => format!("choose one of {}", listed(choices)),
        };
        self.error_at(place, "unknown-choice", sentence, fix);
    }

    /// Runs the format check of the newtype `name` on the scalar's text, unless there are findings since `before`. A
    /// single `out-of-range` does not count: the newtype knows a narrower range, and its finding replaces that one.
    pub(super) fn check_format(&self, name: &str, before: usize) {
        let Node::Scalar { text, .. } = &self.tree.node else { return };
        let too_large = matches!(&self.reader.found.borrow()[before..], [one] if one.rule == "out-of-range");
        if self.reader.found.borrow().len() > before && !too_large {
            return;
        }
        let verdict = |name: &str| {
            self.reader.formats.checks.iter().find(|(known, _)| *known == name).map(|(_, check)| check(text))
        };
        if let Some(Err(error)) = verdict(name)
            && !matches!(verdict(&self.path.to_string()), Some(Ok(())))
        {
            self.reader.found.borrow_mut().truncate(before);
            let rule = if self.reader.numeric.get() { "out-of-range" } else { "bad-format" };
            self.error(rule, error.sentence, error.fix);
        }
    }

    /// Turns an error of a type into a finding about this node, and leaves the node out of the next pass.
    pub(super) fn checked<T>(&self, result: Result<T, Stop>) -> Result<T, Stop> {
        result.map_err(|stop| self.report(stop))
    }

    fn report(&self, stop: Stop) -> Stop {
        let unset = self.tree.node == Node::Null && self.role == Role::Field;
        match stop {
            Stop::Reported => return stop,
            _ if unset => {}
            Stop::Missing(field) => {
                let removed = match self.tree.get(&[field]) {
                    Some(null) => format!("; it was removed {}", whence(&null.place)),
                    None => String::new(),
                };
                let sentence = format!("{} needs `{}`{removed}", self.name(), quoted(field));
                self.error("missing-key", sentence, format!("set `{}`", quoted(field)));
            }
            Stop::Refused(message) => {
                let sentence = format!("{} is not valid: {}", self.name(), message.trim_end_matches('.'));
                self.error(
                    "bad-value",
                    sentence,
                    "write a value that the setting accepts; `cpgen show values` has one",
                );
            }
        }
        self.reader.unusable.borrow_mut().insert(self.part);
        Stop::Reported
    }
}

fn write_one_of(paths: &[String]) -> Option<String> {
    let paths: Vec<&str> = paths.iter().map(String::as_str).collect();
    match paths.as_slice() {
        [] => None,
        [path] => Some(format!("write `{path}`")),
        _ => Some(format!("write one of {}", listed(&paths))),
    }
}

/// True if two names differ only in case and separators.
fn is_same(one: &str, other: &str) -> bool {
    letters(one) == letters(other)
}

/// `` `a`, `b` and `c` ``
pub(super) fn listed(names: &[&str]) -> String {
    let quoted: Vec<String> = names.iter().map(|name| format!("`{name}`")).collect();
    match quoted.split_last() {
        Some((last, [])) => last.clone(),
        Some((last, rest)) => format!("{} and {last}", rest.join(", ")),
        None => "none".to_owned(),
    }
}
