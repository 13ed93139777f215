//! The values at one point of a plan, and the form in which they are stored.

use std::collections::BTreeMap;
use std::sync::Arc;

use kube_verdict::source::{Findings, Source};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use crate::model::defaults;
use crate::values::{Entry, Node, Tree, from_value, layer, parse, write};

/// Complete values, with the content of the files that they name.
#[derive(Clone)]
pub(crate) struct Side {
    pub tree: Tree,
    /// By [`file_key`].
    pub files: Arc<BTreeMap<String, Arc<Source>>>,
}

/// Returns the key in [`Side::files`] for the file that the values name at `path`.
pub(crate) fn file_key(path: &[&str]) -> String {
    Value::from(path).to_string()
}

/// A [`Side`] as JSON. Its copies share the text.
#[derive(Clone, Debug)]
pub(crate) struct Saved(Arc<Content>);

impl PartialEq for Saved {
    fn eq(&self, other: &Saved) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.0 == other.0
    }
}

impl Serialize for Saved {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Content::serialize(&self.0, serializer)
    }
}

impl<'de> Deserialize<'de> for Saved {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Saved, D::Error> {
        Content::deserialize(deserializer).map(|content| Saved(Arc::new(content)))
    }
}

#[derive(Debug, PartialEq, Deserialize, Serialize)]
struct Content {
    format: u32,
    /// What the user has set, as YAML.
    values: String,
    /// The defaults that were in effect.
    defaults: Value,
    /// The name and the text of each file.
    files: BTreeMap<String, (String, String)>,
}

const FORMAT: u32 = 1;

/// The built-in defaults.
impl Default for Side {
    fn default() -> Side {
        Side { tree: defaults().clone(), files: Arc::default() }
    }
}

impl Side {
    pub fn save(&self) -> Saved {
        let file = |(key, source): (&String, &Arc<Source>)| (key.clone(), (source.name.clone(), source.text.clone()));
        Saved(Arc::new(Content {
            format: FORMAT,
            values: part(&self.tree, false).map_or_else(|| "{}".to_owned(), |set| write(&set, false)),
            defaults: part(&self.tree, true).map_or(Value::Null, |defaults| defaults.to_json()),
            files: self.files.iter().map(file).collect(),
        }))
    }
}

impl Saved {
    /// Returns the size of the user's values and files.
    pub fn bytes(&self) -> usize {
        self.0.values.len() + self.0.files.values().map(|(_, text)| text.len()).sum::<usize>()
    }

    /// `None` if this version of cpgen cannot read it.
    pub fn open(&self) -> Option<Side> {
        let mut findings = Findings::default();
        let set =
            parse(&Source::new("the applied values", &*self.0.values)).ok().filter(|_| self.0.format == FORMAT)?;
        let below = layer(defaults().clone(), from_value(self.0.defaults.clone()), &mut findings);
        let mut tree = layer(below, set, &mut findings);
        crate::renamed::update_keys(&mut tree, &mut findings);
        let file = |(key, (name, text)): (&String, &(String, String))| (key.clone(), Source::new(name, text));
        (!findings.has_errors()).then(|| Side { tree, files: Arc::new(self.0.files.iter().map(file).collect()) })
    }
}

/// Returns the values that are built-in defaults, or all others.
fn part(tree: &Tree, is_default: bool) -> Option<Tree> {
    let is_wanted = tree.place.is_default() == is_default;
    let Node::Map(map) = &tree.node else { return is_wanted.then(|| tree.clone()) };
    let entry = |(key, entry): (&String, &Entry)| {
        Some((key.clone(), Entry { key: entry.key.clone(), value: part(&entry.value, is_default)? }))
    };
    let map: crate::values::Map = map.iter().filter_map(entry).collect();
    (is_wanted || !map.is_empty()).then(|| Tree { node: Node::Map(map), place: tree.place.clone() })
}
