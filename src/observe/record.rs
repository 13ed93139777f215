//! The names and plain fields of what `cpgen apply` keeps in a cluster: its record in a ConfigMap, and its lock in a Lease.

use kube_verdict::pod::items;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::pod::seconds;
use crate::manifest::json::text;

/// The label of the record and the Lease. With the platform's own label, they would count as objects that are no longer rendered.
pub const LABEL: &str = "cpgen.dev/apply";

/// Names values that are spread over ConfigMaps of their own.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Spread {
    /// A checksum of the packed values.
    pub id: String,
    pub parts: u16,
}

/// Returns the name of both objects.
pub fn name(platform: &str) -> String {
    format!("{platform}-apply")
}

/// Returns the stage of a plan that has been begun and has not ended.
pub fn stage(record: &Value) -> Option<&str> {
    Some(text(record, "/data/stage")).filter(|stage| !stage.is_empty())
}

/// Returns the command that continues that plan. Older releases have not recorded one.
pub fn resume(record: &Value) -> Option<&str> {
    Some(text(record, "/data/resume")).filter(|command| !command.is_empty())
}

/// Returns the command that leaves an unfinished rollback, and goes forward again.
pub fn forward(record: &Value) -> Option<&str> {
    Some(text(record, "/data/forward")).filter(|command| !command.is_empty())
}

/// Returns the point of no return before which the plan has stopped.
pub fn awaited_acceptance(record: &Value) -> Option<&str> {
    Some(text(record, "/data/awaits")).filter(|name| !name.is_empty())
}

/// Returns when an object was last written. Empty if it does not say.
pub fn written(object: &Value) -> &str {
    let writes = items(&object["metadata"], "managedFields").map(|entry| text(entry, "/time"));
    writes.fold(text(object, "/metadata/creationTimestamp"), Ord::max)
}

/// Returns who has the lock.
pub fn holder(lease: &Value) -> &str {
    text(lease, "/spec/holderIdentity")
}

/// True if nobody has written a Lease for so long that its run must have been killed. The limit allows for a wrong clock.
pub fn is_expired(lease: &Value, now: i64) -> bool {
    const MOST_SECONDS: i64 = 120;
    seconds(written(lease)).is_some_and(|last| now - last > MOST_SECONDS)
}
