use std::collections::HashSet;
use std::sync::Arc;

use kube_verdict::source::Source;

/// The most schemas that are read to check one that refers to them.
const MOST: usize = 50;

/// A subject, as others refer to it.
pub struct Subject<'s> {
    /// Its schema, if it is known.
    pub schema: Option<Arc<Source>>,
    /// The subjects to which it refers.
    pub references: Vec<&'s str>,
}

/// A schema with those to which it refers.
#[derive(Default)]
pub struct Whole<'s> {
    schemas: Vec<Arc<Source>>,
    /// The subjects to which it refers, also through others.
    seen: HashSet<&'s str>,
    /// True if it refers to more.
    lacks: bool,
}

impl<'s> Whole<'s> {
    /// Collects the schemas that a subject needs. `find` returns a subject by its name.
    pub fn of(subject: &'s str, find: &impl Fn(&'s str) -> Option<Subject<'s>>) -> Whole<'s> {
        let mut whole = Whole::default();
        whole.add(subject, subject, find);
        whole
    }

    fn add(&mut self, subject: &'s str, own: &str, find: &impl Fn(&'s str) -> Option<Subject<'s>>) {
        let Some(found) = find(subject).filter(|_| self.seen.len() <= MOST) else {
            self.lacks = true;
            return;
        };
        for reference in found.references {
            if self.seen.insert(reference) && reference != own {
                self.add(reference, own, find);
            }
        }
        self.lacks |= found.schema.is_none();
        self.schemas.extend(found.schema);
    }

    /// Returns the schemas, each before the first one that refers to it. Its own is the last one.
    pub fn schemas(&self) -> Vec<&Arc<Source>> {
        self.schemas.iter().collect()
    }

    /// Returns the subjects to which it refers, also through others, in the order of their names.
    pub(super) fn subjects(&self) -> Vec<&'s str> {
        let mut all: Vec<_> = self.seen.iter().copied().collect();
        all.sort_unstable();
        all
    }

    /// True if it refers to no others.
    pub fn is_complete(&self) -> bool {
        !self.lacks
    }

    /// True if a subject refers to this one, also through others.
    pub fn refers_to(&self, subject: &str) -> bool {
        self.seen.contains(subject)
    }
}
