//! The state that the Jobs of each side want: topics, users, connectors, schemas, statements.

use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;

use kube_verdict::diff::{Id, Object};
use serde_json::Value;

/// The state of one side. A large one has several ConfigMaps, and each team has its own.
pub struct State<'o>(Vec<Part<'o>>);

struct Part<'o> {
    id: &'o Id,
    /// Namespace and name of the platform.
    platform: String,
    text: &'o str,
    content: Rc<Value>,
}

/// The entries of a section by platform and name, each with its ConfigMap. They may move between those of a platform.
pub type Entries<'s> = BTreeMap<(&'s str, &'s str), (&'s Id, &'s Value)>;

impl<'o> State<'o> {
    /// Reads the ConfigMaps of a state.
    pub fn read(objects: impl Iterator<Item = &'o Object>) -> State<'o> {
        State::read_after(&State(Vec::new()), objects)
    }

    /// Like [`State::read`]. It shares the parts that are the same in `earlier`.
    pub fn read_after(earlier: &State, objects: impl Iterator<Item = &'o Object>) -> State<'o> {
        let known: HashMap<&Id, &Part> = earlier.0.iter().map(|part| (part.id, part)).collect();
        let parts = objects.filter(|object| object.id.kind == "ConfigMap").flat_map(|object| {
            let files = object.stored.get("data").and_then(Value::as_object).into_iter().flatten();
            let own = files.filter(|(name, _)| is_state_file(name));
            own.filter_map(|(_, text)| {
                let label = object.stored.pointer("/metadata/labels/cpgen.dev~1platform").and_then(Value::as_str);
                let platform = format!("{}/{}", object.id.namespace, label.unwrap_or_default());
                let text = text.as_str()?;
                let same = known.get(&object.id).filter(|part| part.text == text).map(|part| part.content.clone());
                let content = same.or_else(|| serde_json::from_str(text).ok().map(Rc::new))?;
                Some(Part { id: &object.id, platform, text, content })
            })
        });
        State(parts.collect())
    }

    /// Returns the ConfigMaps with their content.
    pub fn parts(&self) -> impl Iterator<Item = (&Id, &Value)> {
        self.0.iter().map(|part| (part.id, &*part.content))
    }

    /// Returns the entries of a section.
    pub fn entries(&self, section: &str) -> Entries<'_> {
        let parts = self.0.iter().filter_map(|part| Some((part, part.content.get(section)?.as_object()?)));
        let entries = parts.flat_map(|(part, entries)| entries.iter().map(move |entry| (part, entry)));
        entries.map(|(part, (name, entry))| ((part.platform.as_str(), name.as_str()), (part.id, entry))).collect()
    }

    /// Returns the scopes: the platform's own sections, and those of each team.
    pub fn scopes(&self) -> impl Iterator<Item = Scope<'_>> {
        self.0.iter().filter(|part| part.content["part"] == 0).map(|part| Scope {
            platform: &part.platform,
            id: part.id,
            has_record: !part.content["format"].is_null(),
            settings: &part.content["settings"],
        })
    }

    /// Returns the teams by their prefixes.
    pub fn owners(&self) -> Owners<'_> {
        let mut owners = BTreeMap::new();
        for scope in self.scopes() {
            for section in SECTIONS {
                owners.extend(scope.texts("owns", section).map(|prefix| ((scope.platform, section, prefix), scope)));
            }
        }
        Owners(owners)
    }
}

/// True for the key of a ConfigMap that has a part of a state.
pub fn is_state_file(name: &str) -> bool {
    name.starts_with("state-") && name.ends_with(".json")
}

/// The sections that teams have.
pub const SECTIONS: [&str; 4] = ["topics", "users", "connectors", "schemas"];

/// What one Job reads.
#[derive(Clone, Copy)]
pub struct Scope<'s> {
    pub platform: &'s str,
    /// Its first ConfigMap.
    pub id: &'s Id,
    /// False in format 1, whose Jobs remember nothing and do not notice that they are leftovers.
    pub has_record: bool,
    settings: &'s Value,
}

impl<'s> Scope<'s> {
    /// Returns a setting with a list for each section: `owns` or `keep`.
    pub fn texts(&self, setting: &str, section: &str) -> impl Iterator<Item = &'s str> + use<'s> {
        self.settings[setting][section].as_array().into_iter().flatten().filter_map(Value::as_str)
    }

    /// True if its Job finds in the record what the Job of an `earlier` scope has applied.
    pub fn reads_record_of(&self, earlier: &Scope) -> bool {
        earlier.has_record && self.settings["record"]["topic"] == earlier.settings["record"]["topic"]
    }

    /// True if its Job deletes names that it has never listed.
    pub fn deletes_unlisted(&self) -> bool {
        !self.has_record || self.settings["deleteUnlisted"] == true
    }
}

/// Teams by platform, section and prefix.
pub struct Owners<'s>(pub BTreeMap<(&'s str, &'s str, &'s str), Scope<'s>>);

impl<'s> Owners<'s> {
    /// Returns the team that owns an entry.
    pub fn of(&self, section: &'s str, (platform, name): (&'s str, &'s str)) -> Option<Scope<'s>> {
        (1..=name.len()).find_map(|end| self.0.get(&(platform, section, name.get(..end)?))).copied()
    }
}

/// Returns the name of an entry as the values have it.
pub fn plain(name: &str) -> &str {
    name.strip_prefix("User:").unwrap_or(name)
}
