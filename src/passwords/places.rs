//! Finds the secrets in values.

use std::collections::HashMap;

use kube_verdict::source::Place;

use super::{REDACTED, WITHHELD, first_secret, looks_secret};
use crate::values::{Node, Tree};

/// A value that looks like a secret, or like the mask that cpgen shows in place of one.
pub(crate) struct Secret<'t> {
    /// Keys of maps, and indices of lists.
    pub path: Vec<String>,
    pub text: &'t str,
    pub place: &'t Place,
}

impl Secret<'_> {
    pub fn is_mask(&self) -> bool {
        is_mask(self.text)
    }
}

/// Returns the secrets that the user has set, in the order of the tree.
pub(crate) fn places(tree: &Tree) -> Vec<Secret<'_>> {
    let mut search = Search { skips_defaults: true, ..Search::default() };
    search.visit("", tree);
    search.found
}

/// Replaces each secret by [`WITHHELD`]. A list or a variable goes as a whole.
pub(crate) fn withhold(tree: &mut Tree) {
    let mut search = Search { skips_defaults: false, ..Search::default() };
    search.visit("", tree);
    for path in Vec::from_iter(search.found.into_iter().map(|secret| secret.path)) {
        withhold_at(tree, &path);
    }
}

fn withhold_at(tree: &mut Tree, path: &[String]) {
    match (&mut tree.node, path) {
        (Node::Map(map), [key, rest @ ..]) if !map.contains_key("value") => {
            map.get_mut(key).into_iter().for_each(|entry| withhold_at(&mut entry.value, rest));
        }
        _ => *tree = Tree::scalar(WITHHELD, true, Place::of_default()),
    }
}

fn is_mask(text: &str) -> bool {
    text == WITHHELD || text.contains(REDACTED)
}

enum Step<'t> {
    Key(&'t str),
    Index(usize),
}

#[derive(Default)]
struct Search<'t> {
    skips_defaults: bool,
    path: Vec<Step<'t>>,
    found: Vec<Secret<'t>>,
    /// What [`looks_secret`] has said. Thousands of topics and ACLs have the same settings.
    verdicts: HashMap<(&'t str, &'t str), bool>,
}

impl<'t> Search<'t> {
    /// `name` is what the value is called: its key, the name of its variable, or the flag before it.
    fn visit(&mut self, name: &'t str, tree: &'t Tree) {
        match &tree.node {
            Node::Null => {}
            Node::Scalar { text, .. } => {
                if !self.is_skipped(tree) && self.is_secret(name, text) {
                    let word = |step: &Step| match step {
                        Step::Key(key) => (*key).to_owned(),
                        Step::Index(index) => index.to_string(),
                    };
                    self.found.push(Secret { path: self.path.iter().map(word).collect(), text, place: &tree.place });
                }
            }
            Node::List(items) => {
                let mut flag = None;
                for (index, item) in items.iter().enumerate() {
                    let own = item.text_at(&[]).filter(|word| word.starts_with('-'));
                    self.below(Step::Index(index), flag.filter(|_| own.is_none()).unwrap_or(name), item);
                    flag = own.filter(|word| !word.contains('='));
                }
            }
            Node::Map(map) => {
                // A variable is `KEY: { value: ... }` in values, and `{ name: KEY, value: ... }` in a pod.
                let variable = || tree.text_at(&["name"]).unwrap_or(name);
                for (key, entry) in map {
                    if self.is_skipped(&entry.value) {
                        continue;
                    }
                    let is_name = self.names_a_secret(name, key, tree);
                    let name = if key == "value" { variable() } else { key };
                    self.below(Step::Key(key), if is_name { "" } else { name }, &entry.value);
                }
            }
        }
    }

    /// True for most of the values: what is unset, and the scalars that no file has set.
    fn is_skipped(&self, tree: &Tree) -> bool {
        match tree.node {
            Node::Null => true,
            Node::Scalar { .. } => self.skips_defaults && tree.place.is_default(),
            Node::List(_) | Node::Map(_) => false,
        }
    }

    fn below(&mut self, step: Step<'t>, name: &'t str, tree: &'t Tree) {
        self.path.push(step);
        self.visit(name, tree);
        self.path.pop();
    }

    /// True if `key` in the map `parent` has the name of a Secret, and not its content.
    fn names_a_secret(&self, parent: &str, key: &str, map: &Tree) -> bool {
        let is_reference = || !self.is_below(&["extra"]) || map.get(&["key"]).is_some();
        match key {
            "secret" => is_reference() && parent != "config" && parent != "env",
            "clientSecret" => parent == "tls",
            // An ExternalSecret among `extraObjects`.
            "secretKey" => map.get(&["remoteRef"]).is_some(),
            // `nginx.ingress.kubernetes.io/auth-secret`
            _ => key.contains('/') && key.ends_with("secret") && !key.ends_with("client-secret"),
        }
    }

    fn is_below(&self, keys: &[&str]) -> bool {
        self.path.iter().any(|step| matches!(step, Step::Key(key) if keys.contains(key)))
    }

    fn is_secret(&mut self, name: &'t str, text: &'t str) -> bool {
        let has_the_look = *self.verdicts.entry((name, text)).or_insert_with(|| looks_secret(name, text));
        // `-Dssl.keystore.password=...`
        let is_option = || text.split_once('=').is_some_and(|(name, value)| looks_secret(name, value));
        let is_prose = || text.contains(' ') && self.is_below(&["args", "command", "extra", "queries"]);
        is_mask(text)
            || has_the_look
            || is_option()
            || self.is_below(&["stringData"])
            || is_prose() && first_secret(text).is_some()
    }
}
