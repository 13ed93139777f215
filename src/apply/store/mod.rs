//! What cpgen keeps in a cluster: the lock ([`lease`]), the [`record`] and the [`revisions`]. [`running`] finds the values that
//! run in these and in the manifests, and [`live`] prints them.
//!
//! Callers see a whole [`Record`] or none. Only this module knows in which objects it is.

pub mod lease;
pub mod live;
pub mod packing;
pub mod record;
pub mod revisions;
pub mod running;

use std::collections::BTreeSet;

use super::Result;
use super::session::Session;
use crate::cluster::{ApplyMode, Kubectl, ObjectRef};
use crate::observe::history::{self, Revision};
use record::Record;

/// What a cluster had stored at one moment.
pub struct Stored {
    pub record: Option<Record>,
    /// Empty unless they were asked for.
    pub revisions: Vec<Revision>,
}

pub struct Store<'a> {
    session: &'a Session<'a>,
    /// The record as the cluster has it.
    record: Option<Record>,
}

fn read_record(kubectl: &dyn Kubectl, namespace: &str, platform: &str) -> Result<Option<Record>> {
    let name = Record::reference(platform);
    let found = kubectl.get(namespace, std::slice::from_ref(&name))?.into_iter().find(|one| ObjectRef::of(one) == name);
    found.map(|config_map| Record::of(&config_map, platform)).transpose()
}

impl<'a> Store<'a> {
    pub fn new(session: &'a Session<'a>) -> Store<'a> {
        Store { session, record: None }
    }

    pub fn read(&mut self, with_revisions: bool) -> Result<Stored> {
        let cluster = &self.session.cluster;
        self.record = read_record(cluster.kubectl, &cluster.namespace, &cluster.platform)?;
        let revisions = with_revisions.then(|| history::read(cluster.kubectl, &cluster.namespace, &cluster.platform));
        Ok(Stored { record: self.record.clone(), revisions: revisions.transpose()?.unwrap_or_default() })
    }

    pub fn save(&mut self, record: Record) -> Result<()> {
        self.session.hold()?;
        let cluster = &self.session.cluster;
        let config_map = self.record.insert(record).config_map(&cluster.platform);
        Ok(cluster.kubectl.apply(&cluster.namespace, &[&config_map], &ApplyMode::bookkeeping())?)
    }

    /// Adds objects to the record in the cluster, without what this run has decided and not yet begun. Without a record, the next
    /// run finds them by their labels.
    pub fn remember(&mut self, objects: &BTreeSet<ObjectRef>) -> Result<()> {
        let Some(mut record) = self.record.clone() else { return Ok(()) };
        record.objects.extend(objects.iter().cloned());
        self.save(record)
    }
}
