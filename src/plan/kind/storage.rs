//! Larger PVCs, and further disks of brokers. `actions` derives what a StatefulSet needs for them.

use kube_verdict::pod::items;
use kube_verdict::source::Findings;
use serde_json::{Value, json};

use super::scaling::pairs;
use crate::model::component::COMPONENTS;
use crate::model::part::disk::Disk;
use crate::model::resolved::Pool;
use crate::plan::UNPLANNABLE;
use crate::plan::actions::pvc_patch;
use crate::plan::draft::{Draft, State};
use crate::plan::edit::{below, overlay};
use crate::plan::step::{Back, Step};

const GROW: &str = "The PVCs are patched, which needs a StorageClass with `allowVolumeExpansion` if they grow. Then each StatefulSet \
                    is deleted without its pods, and made again with the new template.";

/// Changes the disks that stay. This comes first, because a full disk stops everything else.
pub(in crate::plan) fn grow(draft: &mut Draft) -> Result<(), Findings> {
    offer_new_disks(draft)?;
    let (now, target, mut next) = draft.sides();
    let mut back = Back::Needless("PVCs cannot shrink, and larger ones do no harm.");
    for section in COMPONENTS.iter().flat_map(|component| now.side.sections(component.key)) {
        let stays = target.side.tree.get(&below(&section, &["replicas"])).is_some_and(|count| count.to_json() != 0);
        for disk in now.side.keys(&below(&section, &["storage"])).into_iter().filter(|_| stays) {
            let path = below(&section, &["storage", disk]);
            let is_ephemeral = |side: &crate::plan::Side| {
                side.tree.get(&below(&path, &["ephemeral"])).is_some_and(|one| one.to_json() == true)
            };
            if target.side.has(&path) && !is_ephemeral(&now.side) && !is_ephemeral(&target.side) {
                next.take(&path, &target.side);
                let attributes = |state: &State| {
                    state.side.tree.get(&below(&path, &["attributesClass"])).map(|class| class.to_json())
                };
                if attributes(&now) != attributes(&target) {
                    back = Back::IfSafe;
                }
            }
        }
    }
    draft.push(Step { back, ..Step::new("storage", "Change the PVCs", GROW) }, next)
}

/// Refuses a change that the PVCs of brokers cannot take, with the values for a new disk in place of the old one.
fn offer_new_disks(draft: &Draft) -> Result<(), Findings> {
    let (now, target) = (&draft.now, &draft.target);
    for (old, new) in pairs(now, target) {
        let Some(new) = new.filter(|new| !new.nodes.is_empty() && !old.nodes.is_empty() && new.roles.is_broker) else {
            continue;
        };
        // A combined node has its vote on its first disk.
        for disk in old.storage.keys().skip(old.roles.is_controller.into()) {
            let templates = claim_template(now, old, disk).zip(claim_template(target, new, disk));
            let Some(Err(sentence)) = templates.map(|(before, after)| pvc_patch(before, after)) else { continue };
            let is_free = |name: &String| !old.storage.contains_key(name) && !new.storage.contains_key(name);
            let name = (1..).map(|number| format!("disk{number}")).find(is_free).unwrap_or_default();
            let mut settings = overlay(&json!(Disk::default()), &json!(new.storage.get(disk))).unwrap_or(json!({}));
            settings["size"] = json!(new.storage.get(disk).map(|disk| &disk.size));
            let fix = format!(
                "take a new disk in its place, and the plan moves all replicas there: in {}, write `{}`",
                new.path(&["storage"]).join("."),
                json!({ disk: null, name: settings })
            );
            return Err(draft.refuse(UNPLANNABLE, &new.path(&["storage", disk]), sentence, fix));
        }
    }
    Ok(())
}

fn claim_template<'s>(state: &'s State, pool: &Pool, disk: &str) -> Option<&'s Value> {
    let set =
        state.objects().iter().find(|object| object.kind() == "StatefulSet" && object.name() == pool.stateful_set)?;
    items(&set.value["spec"], "volumeClaimTemplates").find(|claim| claim["metadata"]["name"] == disk)
}

const ADD: &str = "Each StatefulSet is deleted without its pods, and made again with the new disk. Then its pods are deleted one \
                   after another, because Kubernetes does not replace a pod that lacks a PVC. New partitions go to the new disk.";

/// Adds disks to the brokers that run.
pub(in crate::plan) fn add(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, mut next) = draft.sides();
    for (old, new) in pairs(&now, &target) {
        let Some(new) = new.filter(|new| !new.nodes.is_empty()) else { continue };
        for disk in new.storage.keys().filter(|disk| !old.storage.contains_key(*disk)) {
            next.take(&new.path(&["storage", disk]), &target.side);
        }
    }
    draft.push(
        Step { back: Back::Replan("A new disk may have partitions."), ..Step::new("disks", "Add disks", ADD) },
        next,
    )
}
