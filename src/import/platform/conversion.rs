use std::collections::{BTreeMap, HashMap};
use std::mem::{replace, take};

use serde_json::Value;

use super::names::label;
use super::{Options, Row};
use crate::import::engine::draft::Draft;
use crate::import::engine::report::{Fate, Line, Report};
use crate::import::engine::{Hit, Writer, helm, secrets, walk};
use crate::model::component::COMPONENTS;
use crate::model::part::version::PlatformVersion;
use crate::values::{Node, Tree};

/// An import in progress. It remembers the keys that have a result, so that a last walk finds all others.
pub struct Conversion {
    /// The options on the command line.
    pub options: Options,
    /// The new values.
    pub draft: Draft,
    /// The results for the old keys.
    pub report: Report,
    /// The files that the values name, with their content.
    pub files: BTreeMap<String, String>,
    /// The name of the new platform.
    pub name: String,
    /// The name of the old cluster, or an empty text.
    pub(super) old_name: String,
    /// The version of the new platform.
    pub version: PlatformVersion,
    /// True if it keeps its metadata in KRaft.
    pub has_kraft: bool,
    /// The keys that are converted, and their line in the report.
    done: HashMap<String, Option<usize>>,
    section: Vec<String>,
}

/// The sections that stand before the components.
const HEAD: [&str; 5] = ["kubernetes", "platform", "images", "defaults", "external"];

/// The keys that a pool has. All pools share the others.
const OF_POOLS: [&str; 8] = ["replicas", "nodeIds", "roles", "storage", "resources", "heap", "placement", "config"];

impl Conversion {
    /// Begins an import. `old` is the name of the cluster: the new objects must not have the names of its objects.
    pub fn new(options: &Options, old: &str, namespace: Option<String>, lines: Vec<Line>) -> Conversion {
        let derived = || match old {
            _ if options.is_in_place => label(old, 20),
            "" | "kafka" => "cp".to_owned(),
            _ => format!("{}-cp", label(old, 20)),
        };
        let name = options.name.clone().unwrap_or_else(derived);
        let mut draft = Draft::default();
        draft.set(&["name"], name.as_str(), "");
        if let Some(namespace) = options.namespace.clone().or(namespace) {
            draft.set(&["namespace"], namespace, "");
        }
        for section in HEAD.into_iter().chain(["zookeeper", "kraft", "kafka"]) {
            draft.section(section);
        }
        Conversion {
            options: options.clone(),
            draft,
            report: Report { lines, notes: Vec::new() },
            files: BTreeMap::new(),
            name,
            old_name: old.to_owned(),
            version: PlatformVersion(String::new()),
            has_kraft: true,
            done: HashMap::new(),
            section: Vec::new(),
        }
    }

    /// Runs `code` with `section` as the place of new values.
    pub fn within<T>(&mut self, section: &[&str], code: impl FnOnce(&mut Conversion) -> T) -> T {
        let before = replace(&mut self.section, section.iter().map(|step| (*step).to_owned()).collect());
        let result = code(self);
        self.section = before;
        result
    }

    /// Runs `code` in a part of the current section.
    pub fn below<T>(&mut self, steps: &[&str], code: impl FnOnce(&mut Conversion) -> T) -> T {
        let section = self.section.clone();
        self.within(&section.iter().map(String::as_str).chain(steps.iter().copied()).collect::<Vec<_>>(), code)
    }

    /// Runs `code` on keys that are in the report already, because they count for a further section.
    pub fn again(&mut self, code: impl FnOnce(&mut Conversion)) {
        let before = (take(&mut self.done), take(&mut self.report.lines));
        code(self);
        (self.done, self.report.lines) = before;
    }

    /// Applies tables to the keys of a map that have no result yet.
    pub fn walk(&mut self, tables: &[&[Row]], hit: &Hit) {
        match &hit.tree.node {
            _ if self.is_done(&hit.key) => {}
            Node::Map(map) if !map.is_empty() => {
                walk(self, tables, &hit.key, &hit.tree);
                self.done(hit);
            }
            _ if helm::is_nothing(&hit.tree) => {}
            _ => self.wrong(hit, "a map"),
        }
    }

    /// Returns the items of a list. The caller reports each of them.
    pub fn list(&mut self, parent: &Hit, path: &str) -> Vec<Hit> {
        let Some(hit) = parent.get(path) else { return Vec::new() };
        match hit.tree.node {
            Node::List(_) => self.done(&hit),
            _ => self.wrong(&hit, "a list"),
        }
        hit.items()
    }

    /// Returns the value at `path`, and reports that it decides about the value `to` of the section.
    pub fn used(&mut self, parent: &Hit, path: &str, to: &str) -> Option<Hit> {
        let hit = parent.get(path)?;
        self.tell(&hit, Fate::Mapped(self.path(to)));
        Some(hit)
    }

    /// Like [`Conversion::used`], for a text.
    pub fn text(&mut self, parent: &Hit, path: &str, to: &str) -> Option<String> {
        let hit = self.used(parent, path, to)?;
        hit.value().or_else(|| self.refuse(&hit, "a text"))
    }

    /// Like [`Conversion::used`], for a whole number.
    pub fn number(&mut self, parent: &Hit, path: &str, to: &str) -> Option<u64> {
        let hit = self.used(parent, path, to)?;
        let number = helm::whole(&hit.tree).filter(|number| u32::try_from(*number).is_ok());
        number.or_else(|| self.refuse(&hit, "a whole number"))
    }

    /// Like [`Conversion::used`], for a switch that is off by default.
    pub fn is_on(&mut self, parent: &Hit, path: &str, to: &str) -> bool {
        self.used(parent, path, to).is_some() && parent.is_on(path)
    }

    fn refuse<T>(&mut self, hit: &Hit, wanted: &str) -> Option<T> {
        self.wrong(hit, wanted);
        None
    }

    /// Reports a key that needs manual work.
    pub fn open(&mut self, hit: &Hit, advice: impl Into<String>) {
        self.tell(hit, Fate::Open(advice.into()));
    }

    /// Reports a key that is left out.
    pub fn leave(&mut self, hit: &Hit, reason: impl Into<String>) {
        self.tell(hit, Fate::Dropped(reason.into()));
    }

    /// Reports a key or an object that has no effect in the source, for this reason, and is left out.
    pub fn ignore(&mut self, hit: &Hit, reason: &str) {
        self.tell(hit, Fate::ignored(reason));
    }

    /// Adds a note about the whole import, once.
    pub fn note(&mut self, note: &str) {
        if !self.report.notes.iter().any(|there| there == note) {
            self.report.notes.push(note.to_owned());
        }
    }

    /// True if the values have this section or value.
    pub fn has(&self, path: &[&str]) -> bool {
        self.draft.item(path).is_some_and(|item| !item.is_empty())
    }

    /// Turns off the components that the source does not have.
    pub(super) fn disable_others(&mut self) {
        for key in COMPONENTS.iter().map(|component| component.key) {
            if ["kafka", "schemaRegistry", "connect", "restProxy", "ksql"].contains(&key) && !self.has(&[key]) {
                self.draft.set(&[key, "enabled"], false, "");
            }
        }
    }

    /// Returns the path in the values for a path in the section.
    fn whole<'a>(&'a self, path: &[&'a str]) -> Vec<&'a str> {
        match [&self.section()[..], path].concat()[..] {
            ["kafka", "pools", _, key, ref rest @ ..] if !OF_POOLS.contains(&key) => [&["kafka", key], rest].concat(),
            ref whole => whole.to_vec(),
        }
    }
}

impl Writer for Conversion {
    const SOURCE: &'static str = "the source";

    fn draft(&self) -> &Draft {
        &self.draft
    }

    fn draft_mut(&mut self) -> &mut Draft {
        &mut self.draft
    }

    fn section(&self) -> Vec<&str> {
        self.section.iter().map(String::as_str).collect()
    }

    /// A key has one line. Manual work outranks the other results.
    fn tell(&mut self, hit: &Hit, fate: Fate) {
        let before = self.done.get(&hit.key).copied().flatten().and_then(|at| self.report.lines.get_mut(at));
        match (before.map(|line| &mut line.fate), fate) {
            (Some(Fate::Open(old)), Fate::Open(new)) if !old.contains(&new) => *old = format!("{old}. Also: {new}"),
            (Some(Fate::Open(_)), _) => {}
            (Some(old), new @ Fate::Open(_)) => *old = new,
            (Some(_), _) => {}
            (None, fate) => {
                self.done.insert(hit.key.clone(), Some(self.report.lines.len()));
                self.report.lines.push(Line::of(hit, fate));
            }
        }
    }

    fn stray(&self, _: &str, near: Option<&str>, value: &Tree) -> Fate {
        match near {
            _ if helm::is_nothing(value) => Fate::Default("it sets nothing".into()),
            Some(near) => Fate::Open(format!("the importer does not know this key; did you mean `{near}`?")),
            None => Fate::Open("the importer does not know this key; if it has an effect, set that by hand".into()),
        }
    }

    fn is_done(&self, key: &str) -> bool {
        self.done.contains_key(key)
    }

    fn done(&mut self, hit: &Hit) {
        self.done.entry(hit.key.clone()).or_default();
    }

    fn password_secret(&self) -> String {
        format!("{}-env", self.name)
    }

    fn objection(&self, name: &str, text: &str) -> Option<Fate> {
        secrets::objection(name, text)
    }

    /// Any text can be a password.
    fn shown(&self, tree: &Tree) -> String {
        if let Node::Scalar { .. } = tree.node { "another value".to_owned() } else { tree.described() }
    }

    fn path(&self, path: &str) -> String {
        self.whole(&path.split('.').filter(|step| !step.is_empty()).collect::<Vec<_>>()).join(".")
    }

    fn set(&mut self, path: &[&str], value: impl Into<Value>, origin: impl Into<String>) {
        let (whole, value): (Vec<String>, Value) =
            (self.whole(path).into_iter().map(str::to_owned).collect(), value.into());
        let whole: Vec<&str> = whole.iter().map(String::as_str).collect();
        let is_shared = whole.len() < self.section.len() + path.len();
        if is_shared && self.draft.get(&whole) != Some(&value) {
            self.note(
                "pools differ only in storage, resources, heap, placement and config: other settings hold for all",
            );
        }
        self.draft.set(&whole, value, origin);
    }
}
