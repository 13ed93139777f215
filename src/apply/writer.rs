//! The writes of a run, and what happens if one fails without saying whether it has had its effect.
//!
//! 1. Wait, as [`crate::cluster::Patience`] says.
//! 2. Read the objects back. Those that have the effect are done.
//! 3. For the others, check the lock, and let the caller look again. Then repeat the write.

use std::collections::BTreeSet;
use std::slice::from_ref;

use serde_json::Value;

use super::Result;
use super::look::fields::contains;
use super::look::inventory::is_deleted;
use super::store::lease::Lease;
use crate::cluster::{ApplyMode, Attempt, Cascade, Kubectl, ObjectRef, Patch, Retrying, references};
use crate::observe::live::uid;

/// Fails if the write must not be repeated for these objects.
type Recheck<'r> = &'r mut dyn FnMut(&[&Value]) -> Result<()>;

#[derive(Clone, Copy)]
pub struct Writer<'a> {
    pub kubectl: &'a Retrying<'a>,
    pub namespace: &'a str,
    /// `None` for the objects of the runner, which are no part of the platform.
    pub lease: Option<&'a Lease<'a>>,
}

impl Writer<'_> {
    /// Applies cpgen's own objects, which only the holder of the lock writes.
    pub fn store(&self, objects: &[&Value]) -> Result<()> {
        let apply = |objects: &[&Value]| self.kubectl.apply(self.namespace, objects, &ApplyMode::bookkeeping());
        self.write(objects, |objects| self.unstored(objects), &mut |_| Ok(()), apply)
    }

    pub fn create(&self, objects: &[&Value]) -> Result<()> {
        let create = |objects: &[&Value]| self.kubectl.create(self.namespace, objects, false);
        self.write(objects, |objects| self.unstored(objects), &mut |_| Ok(()), create)
    }

    /// Merges a patch into an object.
    pub fn merge(&self, name: &ObjectRef, patch: &Value) -> Result<()> {
        let has_patch = |live: &Value| {
            let mut patched = live.clone();
            json_patch::merge(&mut patched, patch);
            patched == *live
        };
        let unmerged = |_: &[&Value]| {
            let is_merged = self.kubectl.get(self.namespace, from_ref(name))?.iter().any(has_patch);
            Ok(if is_merged { Vec::new() } else { vec![patch] })
        };
        let merge = |_: &[&Value]| self.kubectl.patch(self.namespace, name, &Patch::Merge(patch.clone()));
        self.write(&[patch], unmerged, &mut |_| Ok(()), merge)
    }

    /// Starts to delete objects, each only if it still has its UID.
    pub fn delete(&self, seen: &[&Value], cascade: Cascade, recheck: Recheck) -> Result<()> {
        let delete = |seen: &[&Value]| self.kubectl.delete_seen(self.namespace, seen, cascade);
        self.write(seen, |seen| self.undeleted(seen), recheck, delete)
    }

    /// Deletes cpgen's own objects.
    pub fn discard(&self, seen: &[&Value]) -> Result<()> {
        self.delete(seen, Cascade::Background, &mut |_| Ok(()))
    }

    /// Returns the live objects that have the UID of one of `seen`.
    pub fn still_there(&self, seen: &[&Value]) -> Result<Vec<Value>> {
        let uids = BTreeSet::from_iter(seen.iter().copied().map(uid));
        let mut live = self.kubectl.get(self.namespace, &references(seen))?;
        live.retain(|object| uids.contains(uid(object)));
        Ok(live)
    }

    /// Returns those of `seen` that still exist, and are not being deleted.
    pub fn undeleted<'v>(&self, seen: &[&'v Value]) -> Result<Vec<&'v Value>> {
        let live = self.still_there(seen)?;
        let uids: BTreeSet<&str> = live.iter().filter(|object| !is_deleted(object)).map(uid).collect();
        Ok(seen.iter().copied().filter(|object| uids.contains(uid(object))).collect())
    }

    fn unstored<'v>(&self, manifests: &[&'v Value]) -> Result<Vec<&'v Value>> {
        let live = self.kubectl.get(self.namespace, &references(manifests))?;
        Ok(manifests.iter().copied().filter(|manifest| !live.iter().any(|live| contains(live, manifest))).collect())
    }

    /// `read_back` returns the objects that lack the effect of `send`.
    fn write<'v>(
        &self,
        objects: &[&'v Value],
        read_back: impl Fn(&[&'v Value]) -> Result<Vec<&'v Value>>,
        recheck: Recheck,
        send: impl Fn(&[&Value]) -> crate::cluster::Result<()>,
    ) -> Result<()> {
        let mut pending = objects.to_vec();
        self.kubectl.patience.repeat(|attempt| {
            if attempt == Attempt::Repeated {
                pending = read_back(&pending)?;
            }
            if pending.is_empty() {
                return Ok(());
            }
            // The first try needs this too, because a read before it may have waited.
            self.lease.map_or(Ok(()), Lease::check)?;
            if attempt == Attempt::Repeated {
                recheck(&pending)?;
            }
            Ok(send(&pending)?)
        })
    }
}
