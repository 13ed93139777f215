use kube_verdict::source::{Place, excerpt};

use super::Tree;

/// Returns a key as a dotted path shows it, in quotes if it could be read as several keys.
///
/// `replicas` stays as it is, `min.insync.replicas` becomes `"min.insync.replicas"`.
pub fn quoted(key: &str) -> String {
    let plain = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '/');
    if !key.is_empty() && key.chars().all(plain) { excerpt(key) } else { format!("\"{}\"", excerpt(key)) }
}

/// Returns the path of `key` in the map at `parent`. `parent` is empty for the top level.
pub fn join(parent: &str, key: &str) -> String {
    if parent.is_empty() { quoted(key) } else { format!("{parent}.{}", quoted(key)) }
}

/// Returns where a value was set, for messages: `at FILE:LINE:COLUMN` or `by default`.
pub(super) fn whence(place: &Place) -> String {
    if place.is_default() { "by default".to_owned() } else { format!("at {place}") }
}

/// The path from the top to the node that is being read. It lives on the stack and becomes text only for a finding.
#[derive(Clone, Copy)]
pub(super) enum Path<'a> {
    Top,
    Key(&'a Path<'a>, &'a str),
    Index(&'a Path<'a>, usize),
}

impl Path<'_> {
    /// Returns the default at this path. Those of a cluster or a pool are the defaults of its component.
    pub(super) fn default<'t>(&self, defaults: &'t Tree) -> Option<&'t Tree> {
        match self {
            Path::Top => Some(defaults),
            Path::Key(Path::Key(component, "clusters"), _) => component.default(defaults),
            Path::Key(Path::Key(Path::Key(component, "pools"), _), key @ ("resources" | "placement" | "storage")) => {
                component.default(defaults)?.get(&[key])
            }
            Path::Key(parent, key) => parent.default(defaults)?.get(&[key]),
            Path::Index(..) => None,
        }
    }
}

impl std::fmt::Display for Path<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Path::Top => Ok(()),
            Path::Key(Path::Top, key) => write!(f, "{}", quoted(key)),
            Path::Key(parent, key) => write!(f, "{parent}.{}", quoted(key)),
            Path::Index(parent, index) => write!(f, "{parent}[{index}]"),
        }
    }
}

/// Returns a key without case and separators, so that `anti-affinity` equals `antiAffinity`.
pub(crate) fn letters(key: &str) -> String {
    key.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}
