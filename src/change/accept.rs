//! Acceptances in the values: `accept: { NAME-CHECKSUM: reason }`. `cpgen diff` and `cpgen apply` judge them alike.
//!
//! - The checksum is that of one risk: of its sentence, or for a point of no return of the version of Kafka. So a key accepts
//!   nothing else, and an unrelated commit leaves it valid.
//! - Keys wait in pull requests while cpgen is upgraded, so these sentences are a stored format. A test holds those of each release.
//! - A key that the values had before the change is spent. If the same risk comes again, it gets the next checksum.

use std::collections::BTreeSet;

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::risks::{MEASURED, RiskName, unplannable};
use super::subject::Subject;
use crate::values::{Node, Tree};

/// The key of the section in the values.
pub(crate) const SECTION: &str = "accept";

/// A reason not to go on, unless the user accepts it.
#[derive(Clone, Debug)]
pub(crate) struct Objection {
    pub risk: RiskName,
    /// What tells it from other objections with that name. An acceptance covers exactly this.
    subject: Subject,
    /// The sentence by which a release has named this risk. Its key still accepts it.
    released_sentence: Option<String>,
    /// One line for the user.
    pub text: String,
    /// What the user can do about it. It may be empty.
    pub advice: String,
    /// What stands beside its key on a runner's last line.
    label: Option<String>,
}

impl Objection {
    pub fn new(risk: RiskName, text: impl Into<String>) -> Objection {
        let text: String = text.into();
        Objection {
            risk,
            subject: Subject::new(&text),
            released_sentence: None,
            text,
            advice: String::new(),
            label: None,
        }
    }

    /// Returns the objection to a risk of `object`, which is `KIND/NAME`.
    pub fn about(risk: RiskName, object: &str, sentence: &str) -> Objection {
        let subject = Subject::about(&risk, object, sentence);
        Objection {
            risk,
            subject,
            released_sentence: None,
            text: format!("{object}: {sentence}"),
            advice: String::new(),
            label: None,
        }
    }

    /// Returns the objection that stands for whatever the Job of a plan measures under this name.
    pub fn measured(name: &str) -> Objection {
        Objection::new(RiskName::new(name), "whatever the Job of the plan measures")
    }

    pub fn with_released_sentence(self, sentence: &str) -> Objection {
        Objection { released_sentence: Some(sentence.to_owned()), ..self }
    }

    pub fn with_advice(self, advice: impl Into<String>) -> Objection {
        Objection { advice: advice.into(), ..self }
    }

    /// `label` has to be a plain scalar of YAML.
    pub fn with_label(self, label: String) -> Objection {
        Objection { label: Some(label), ..self }
    }

    /// Returns what two objections have in common if they are the same.
    pub fn identity(&self) -> (RiskName, String) {
        // A run passes each point of no return once, however the plan and the cluster describe it.
        let subject = if self.risk.is_point_of_no_return() { String::new() } else { self.subject.to_string() };
        (self.risk.clone(), subject)
    }

    /// True if `other` is the same risk, or a part of it.
    pub fn includes(&self, other: &Objection) -> bool {
        self.risk == other.risk && self.subject.includes(&other.subject)
    }
}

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

    /// Lets the keys with this name count although the platform carries them, because their change is unfinished.
    pub fn renew(&mut self, risk: &RiskName) {
        self.spent.retain(|key| !is_key_for(key, risk));
    }

    pub fn covers(&self, objection: &Objection) -> bool {
        let released = objection.released_sentence.as_ref().map(|text| Objection::new(objection.risk.clone(), text));
        released.iter().chain([objection]).any(|one| self.written.contains(&self.key(one)))
    }

    /// Returns the names with which a plan is made. `predicted` are the risks that a comparison of the manifests has found.
    ///
    /// A plan that is made in spite of a risk still has that risk, so its key is checked later. A Job takes a risk by its name
    /// alone, so that name is passed on only for a valid key.
    pub fn names_for_plan(&self, predicted: &[Objection]) -> Vec<String> {
        let is_named = |name: &&str| self.has_key_for(&RiskName::new(name));
        let is_covered = |name: &&str| {
            let mut own = predicted.iter().filter(|objection| objection.risk == **name);
            self.covers(&Objection::measured(name)) || own.any(|objection| self.covers(objection))
        };
        unplannable().filter(is_named).chain(MEASURED.into_iter().filter(is_covered)).map(str::to_owned).collect()
    }

    /// True if this change adds a key with that name. It says nothing about what the key accepts.
    pub fn has_key_for(&self, risk: &RiskName) -> bool {
        self.added().any(|key| is_key_for(key, risk))
    }

    /// Iterates over the keys that this change adds.
    pub fn added(&self) -> impl Iterator<Item = &String> {
        self.written.difference(&self.spent)
    }

    /// Returns the YAML that accepts these objections.
    pub fn lines(&self, open: &[Objection]) -> String {
        let mut known = BTreeSet::new();
        let mut lines = format!("{SECTION}:\n");
        for objection in open {
            let key = self.key(objection);
            if known.insert(key.clone()) {
                lines.push_str(&format!("  {key}: {}\n", Value::from(shortened(&self.subject(objection)))));
            }
        }
        lines
    }

    /// Like [`Acceptances::lines`], on one line.
    pub fn line<'o>(&self, open: impl IntoIterator<Item = &'o Objection>) -> String {
        let entry = |one: &Objection| format!("{}: {}", self.key(one), one.label.as_deref().unwrap_or("reviewed"));
        let keys: BTreeSet<String> = open.into_iter().map(entry).collect();
        format!("{SECTION}: {{ {} }}", Vec::from_iter(keys).join(", "))
    }

    /// Returns the key that accepts an objection.
    pub fn key(&self, objection: &Objection) -> String {
        let (name, subject) = (&objection.risk, self.subject(objection));
        let keys =
            (0..).map(|round: u32| format!("{name}-{:.8x}", Sha256::digest(format!("{name}\n{subject}\n{round}"))));
        keys.into_iter().find(|key| !self.spent.contains(key)).unwrap_or_default()
    }

    fn subject(&self, objection: &Objection) -> String {
        match objection.risk.is_point_of_no_return() {
            true => format!("no way back, with version {}", self.version),
            false => objection.subject.to_string(),
        }
    }
}

pub(crate) fn is_key_for(key: &str, risk: &RiskName) -> bool {
    key.rsplit_once('-').is_some_and(|(name, _)| risk == name)
}

fn shortened(text: &str) -> String {
    const MOST_CHARACTERS: usize = 100;
    match text.char_indices().nth(MOST_CHARACTERS) {
        Some((end, _)) => format!("{} ...", text[..end].rsplit_once(' ').map_or(&text[..end], |(words, _)| words)),
        None => text.to_owned(),
    }
}
