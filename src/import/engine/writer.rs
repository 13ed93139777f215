use kube_verdict::source::excerpt;
use serde_json::Value;

use super::draft::Draft;
use super::report::Fate;
use super::{Hit, helm};
use crate::values::{Node, Tree, join};

/// Writes one section of the new values, and reports what became of the old keys.
pub trait Writer {
    /// The source in messages: `the chart`.
    const SOURCE: &'static str;
    /// The keys that are converted after all others of their map.
    const LAST: &'static [&'static str] = &[];
    /// True if the new pods run the images of the old ones.
    const KEEPS_IMAGES: bool = false;

    /// Returns all new values.
    fn draft(&self) -> &Draft;

    /// Returns all new values for a change.
    fn draft_mut(&mut self) -> &mut Draft;

    /// Returns the path of the section in cpgen's values.
    fn section(&self) -> Vec<&str>;

    /// Adds the result for a key to the report.
    fn tell(&mut self, hit: &Hit, fate: Fate);

    /// Returns the result for a key that is in no table. `near` is a similar one.
    fn stray(&self, path: &str, near: Option<&str>, value: &Tree) -> Fate;

    /// True if code has converted this key already, so that the tables skip it.
    fn is_done(&self, _key: &str) -> bool {
        false
    }

    /// Records that a key is converted, with all keys below it.
    fn done(&mut self, _hit: &Hit) {}

    /// Returns the name of the Secret for passwords that the source has in variables.
    fn password_secret(&self) -> String;

    /// Returns why a text must not be copied to the values under this name.
    fn objection(&self, _name: &str, _text: &str) -> Option<Fate> {
        None
    }

    /// Returns a path in the section, as the report shows it.
    fn path(&self, path: &str) -> String {
        [&self.section()[..], &[path]].concat().join(".")
    }

    /// Sets a value in the section.
    fn set(&mut self, path: &[&str], value: impl Into<Value>, origin: impl Into<String>) {
        let section: Vec<String> = self.section().into_iter().map(str::to_owned).collect();
        let whole: Vec<&str> = section.iter().map(String::as_str).chain(path.iter().copied()).collect();
        self.draft_mut().set(&whole, value, origin);
    }

    /// Returns a value that was already set in the section.
    fn drafted(&self, path: &[&str]) -> Option<&Value> {
        self.draft().get(&[&self.section()[..], path].concat())
    }

    /// Sets a value in the section, unless it is already set. `reason` becomes its comment.
    fn fill_for(&mut self, path: &[&str], value: impl Into<Value>, reason: &str) {
        if self.drafted(path).is_none() {
            self.set(path, value, reason);
        }
    }

    /// Sets a value at a dotted path of the section, and reports the key as mapped.
    fn map(&mut self, hit: &Hit, path: &str, value: impl Into<Value>) {
        let steps: Vec<&str> = path.split('.').collect();
        self.set(&steps, value, hit.origin());
        let path = self.path(path);
        self.tell(hit, Fate::Mapped(path));
    }

    /// Sets a property of the component's configuration file, and reports the key as mapped.
    fn property(&mut self, hit: &Hit, name: &str, value: String) {
        let before = self.drafted(&["config", name]).and_then(Value::as_str).filter(|before| *before != value);
        let over = before.map(|before| format!(", over `{}` of another key", excerpt(before))).unwrap_or_default();
        self.set(&["config", name], value, hit.origin());
        let path = join(&self.path("config"), name);
        self.tell(hit, Fate::Mapped(format!("{path}{over}")));
    }

    /// Reports the fields of a map for which `advice` returns text: cpgen cannot express them.
    fn tell_fields(&mut self, hit: &Hit, advice: impl Fn(&str, &Tree) -> Option<&'static str>) {
        let Node::Map(fields) = &hit.tree.node else { return };
        for (field, entry) in fields.iter().filter(|(_, entry)| !helm::is_nothing(&entry.value)) {
            if let Some(advice) = advice(field, &entry.value) {
                self.tell(&hit.inside(field, &entry.key, &entry.value), Fate::Open(advice.into()));
            }
        }
    }

    /// Returns a value as messages show it.
    fn shown(&self, tree: &Tree) -> String {
        tree.described()
    }

    /// Reports a value that the source could not have used.
    fn wrong(&mut self, hit: &Hit, wanted: &str) {
        self.tell(hit, Fate::Open(format!("it wants {wanted}, and this is {}", self.shown(&hit.tree))));
    }
}
