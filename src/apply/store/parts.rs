//! Values that are too large for the record or for a revision: the ConfigMaps `NAME-stored-ID-NUMBER`, of format 1.
//!
//! - The id is a checksum of the packed values. So no part ever changes, and the record and the revisions share them.
//! - Parts are written before the object that names them. A kill in between leaves that object as it was.
//! - A run that ends deletes the parts that nothing names.

use std::cell::{Cell, RefCell};

use serde_json::{Value, json};

use super::packing::{id_of, pack, split, unpack};
use crate::apply::Result;
use crate::apply::writer::Writer;
use crate::cluster::{Kubectl, ObjectRef, Query};
use crate::manifest::json::text;
use crate::observe::record::Spread;
use crate::plan::Saved;

/// With the platform's own label, parts would count as objects that are no longer rendered.
const LABEL: &str = "cpgen.dev/stored";
const FORMAT: &str = "1";

/// The parts of one platform. It packs, reads and writes the same values only once.
pub struct Parts<'a> {
    kubectl: &'a dyn Kubectl,
    namespace: String,
    platform: String,
    known: RefCell<Vec<Known>>,
    /// True once this run has met values in parts.
    are_used: Cell<bool>,
}

struct Known {
    values: Saved,
    packed: String,
    /// `None` unless the cluster has its parts.
    stored: Option<Spread>,
}

pub fn query(namespace: &str, platform: &str) -> Query {
    Query::new(Some(namespace), &["configmap"]).label(LABEL, Some(platform))
}

impl<'a> Parts<'a> {
    pub fn new(kubectl: &'a dyn Kubectl, namespace: &str, platform: &str) -> Parts<'a> {
        let (namespace, platform) = (namespace.to_owned(), platform.to_owned());
        Parts { kubectl, namespace, platform, known: RefCell::default(), are_used: Cell::new(false) }
    }

    fn names(&self, spread: &Spread) -> Vec<ObjectRef> {
        let name = |number| format!("{}-stored-{}-{number}", self.platform, spread.id);
        (1..=spread.parts).map(|number| ObjectRef::new("", "ConfigMap", &name(number))).collect()
    }

    fn with_known<T>(&self, values: &Saved, work: impl FnOnce(&mut Known) -> T) -> T {
        let mut known = self.known.borrow_mut();
        let position = known.iter().position(|one| one.values == *values).unwrap_or_else(|| {
            known.push(Known { values: values.clone(), packed: pack(values), stored: None });
            known.len() - 1
        });
        work(&mut known[position])
    }

    pub fn packed(&self, values: &Saved) -> String {
        self.with_known(values, |known| known.packed.clone())
    }

    pub fn write(&self, values: &Saved, writer: Writer) -> Result<Spread> {
        self.are_used.set(true);
        self.with_known(values, |Known { packed, stored, .. }| {
            if let Some(spread) = stored {
                return Ok(spread.clone());
            }
            let spread = Spread { id: id_of(packed), parts: split(packed).count() as u16 };
            let config_map = |(name, part): (ObjectRef, &str)| {
                json!({
                    "apiVersion": "v1",
                    "kind": "ConfigMap",
                    "metadata": { "name": name.name, "labels": { LABEL: self.platform } },
                    "data": { "format": FORMAT },
                    "binaryData": { "part": part },
                })
            };
            let parts = Vec::from_iter(self.names(&spread).into_iter().zip(split(packed)).map(config_map));
            writer.store(&Vec::from_iter(&parts))?;
            Ok(stored.insert(spread).clone())
        })
    }

    /// `None` if a part is missing or has been changed.
    pub fn read_packed(&self, spread: &Spread) -> Result<Option<String>> {
        self.are_used.set(true);
        let names = self.names(spread);
        let found = self.kubectl.get(&self.namespace, &names)?;
        let part = |name: &ObjectRef| {
            found.iter().find(|one| ObjectRef::of(one) == *name).map(|one| text(one, "/binaryData/part"))
        };
        Ok(names.iter().map(part).collect::<Option<String>>().filter(|packed| id_of(packed) == spread.id))
    }

    /// Like [`Parts::read_packed`], and unpacks them.
    pub fn read(&self, spread: &Spread) -> Result<Option<Saved>> {
        if let Some(known) = self.known.borrow().iter().find(|known| known.stored.as_ref() == Some(spread)) {
            return Ok(Some(known.values.clone()));
        }
        let Some(packed) = self.read_packed(spread)? else { return Ok(None) };
        let values: Option<Saved> = unpack(&packed);
        let known = values.clone().map(|values| Known { values, packed, stored: Some(spread.clone()) });
        // What the cluster has comes first, so that these values are not written again.
        self.known.borrow_mut().splice(..0, known);
        Ok(values)
    }

    /// Notes that something has named parts, which may be left over now.
    pub fn note_use(&self) {
        self.are_used.set(true);
    }

    pub fn are_used(&self) -> bool {
        self.are_used.get()
    }

    /// Returns the parts in the cluster that belong to none of these values.
    pub fn unused(&self, used: &[Spread]) -> Result<Vec<Value>> {
        self.known.borrow_mut().retain(|known| known.stored.as_ref().is_none_or(|spread| used.contains(spread)));
        let names: Vec<ObjectRef> = used.iter().flat_map(|spread| self.names(spread)).collect();
        let mut parts = self.kubectl.list_large(&query(&self.namespace, &self.platform))?.complete()?;
        parts.retain(|part| text(part, "/data/format") == FORMAT && !names.contains(&ObjectRef::of(part)));
        Ok(parts)
    }
}
