//! Objects without a namespace beside objects with one. Helm and kubectl put them into a namespace that the files do not name.

use std::collections::{BTreeSet, HashSet};

use kube_verdict::diff::Id;

use crate::judge::{Fault, faults};
use crate::platform::{Manifest, Platform};

/// Each namespace costs one more run of all rules.
const MOST_NAMESPACES: usize = 4;

const CLUSTER_WIDE: [&str; 2] = ["PriorityClass", "StorageClass"];

/// Removes the faults that disappear if the objects without a namespace get that of some other object.
pub fn keep_certain(found: &mut Vec<Fault>, objects: &[Manifest]) {
    let is_open = |id: &Id| id.namespace.is_empty() && !CLUSTER_WIDE.contains(&id.kind.as_str());
    if found.is_empty() || !objects.iter().any(|(id, _)| is_open(id)) {
        return;
    }
    let namespaces: BTreeSet<&String> = objects.iter().map(|(id, _)| &id.namespace).collect();
    for namespace in namespaces.into_iter().filter(|name| !name.is_empty()).take(MOST_NAMESPACES) {
        let placed = |id: &Id| if is_open(id) { Id { namespace: namespace.clone(), ..id.clone() } } else { id.clone() };
        let ids: Vec<Id> = objects.iter().map(|(id, _)| placed(id)).collect();
        let has_twins = ids.iter().collect::<HashSet<_>>().len() < ids.len();
        if has_twins {
            continue;
        }
        let platform = Platform::read(ids.iter().zip(objects.iter().map(|(_, value)| *value)));
        let remaining: HashSet<(Id, &str)> =
            faults(&platform).iter().map(|fault| (fault.id.clone(), fault.mistake.rule)).collect();
        found.retain(|fault| remaining.contains(&(placed(fault.id), fault.mistake.rule)));
    }
}
