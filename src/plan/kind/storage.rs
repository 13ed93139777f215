//! Changed PVCs, new ones in their place, and further disks of brokers. `actions` derives what a StatefulSet needs for them.

use kube_verdict::pod::items;
use kube_verdict::source::Findings;
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::scaling::pairs;
use crate::change::risks::RiskName;
use crate::manifest::Object;
use crate::model::component::COMPONENTS;
use crate::model::part::disk::Disk;
use crate::model::resolved::Pool;
use crate::model::task::{Planned, Task};
use crate::plan::actions::pvc_patch;
use crate::plan::draft::{Draft, State};
use crate::plan::edit::{below, overlay};
use crate::plan::format::Risk;
use crate::plan::step::{Actions, Back, Step, Way};
use crate::plan::{Request, Side, UNPLANNABLE, stage_of};

const GROW: &str = "The PVCs are patched, which needs a StorageClass with `allowVolumeExpansion` if they grow. Then each StatefulSet \
                    is deleted without its pods, and made again with the new template.";

/// The settings of a disk that has PVCs before and after the change.
struct DiskEdit<'s> {
    path: Vec<&'s str>,
    old: Value,
    new: Value,
}

impl<'s> DiskEdit<'s> {
    fn all(now: &'s State, target: &State) -> Vec<DiskEdit<'s>> {
        let mut edits = Vec::new();
        for section in COMPONENTS.iter().flat_map(|component| now.side.sections(component.key)) {
            let stays = target.side.tree.get(&below(&section, &["replicas"])).is_some_and(|count| count.to_json() != 0);
            for disk in now.side.keys(&below(&section, &["storage"])).into_iter().filter(|_| stays) {
                let path = below(&section, &["storage", disk]);
                let settings = |state: &State| {
                    let mut all = json!(Disk::default());
                    json_patch::merge(&mut all, &state.side.tree.get(&path)?.to_json());
                    (all.is_object() && all["ephemeral"] != true).then_some(all)
                };
                edits.extend(settings(now).zip(settings(target)).map(|(old, new)| DiskEdit { path, old, new }));
            }
        }
        edits
    }

    fn shrinks(&self) -> bool {
        let size = |disk: &Value| Quantity::parse(disk["size"].to_string().trim_matches('"'));
        size(&self.new) < size(&self.old)
    }

    /// True if it may need new PVCs, which other nodes can fill.
    fn may_replace(&self) -> bool {
        let has_other_class = names_class(&self.new) && self.new["class"] != self.old["class"];
        ["kafka", "kraft", "zookeeper"].contains(&self.path[0]) && (self.shrinks() || has_other_class)
    }
}

fn names_class(disk: &Value) -> bool {
    !disk["class"].is_null() && disk["class"] != ""
}

/// Changes the PVCs that stay. This comes first, because a full disk stops everything else.
pub(in crate::plan) fn grow(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, mut next) = draft.sides();
    let (replaced, patched): (Vec<_>, Vec<_>) =
        DiskEdit::all(&now, &target).into_iter().partition(DiskEdit::may_replace);
    for Offer { pool, disk, advice } in offers(&now, &target) {
        let path = pool.path(&["storage", disk]);
        let templates = claim_template(&now, pool, disk).zip(claim_template(&target, pool, disk));
        if let Some(Err(sentence)) = templates.map(|(before, after)| pvc_patch(before, after))
            && replaced.iter().all(|edit| edit.path != path)
        {
            return Err(draft.refuse(UNPLANNABLE, &path, sentence, advice));
        }
    }
    patched.iter().for_each(|edit| next.take(&edit.path, &target.side));
    let back = match patched.iter().any(|edit| edit.old["attributesClass"] != edit.new["attributesClass"]) {
        true => Back::IfSafe,
        false => Back::Needless("PVCs cannot shrink, and larger ones do no harm."),
    };
    draft.push(Step { back, ..Step::new("storage", "Change the PVCs", GROW) }, next)
}

pub(crate) const REPLACING_STAGE: &str = "replace-disks";

const REPLACE: &str = "Each StatefulSet is created again with the new template. A node whose PVC has another class or is too large then \
                       stops, loses that PVC, and copies its data from the others, one node at a time. Each such PVC needs its own acceptance.";

/// Gives nodes another StorageClass, or smaller disks.
pub(in crate::plan) fn replace(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, mut next) = draft.sides();
    let edits = Vec::from_iter(DiskEdit::all(&now, &target).into_iter().filter(DiskEdit::may_replace));
    if edits.is_empty() {
        return Ok(());
    }
    edits.iter().for_each(|edit| next.take(&edit.path, &target.side));
    take_replicas(&now, &target, &mut next);

    let is_edited = |offer: &Offer| edits.iter().any(|edit| edit.path == offer.pool.path(&["storage", offer.disk]));
    let offers = Vec::from_iter(offers(&now, &target).into_iter().filter(is_edited));
    let about = String::from_iter(offers.iter().map(|offer| format!(" To keep all replicas, {}.", offer.advice)));
    // A class that is named for the first time may be the one that the PVCs have.
    let risks = edits.iter().filter(|edit| edit.shrinks() || names_class(&edit.old)).map(|edit| Risk {
        rule: RiskName::REPLACE_DISK.to_string(),
        object: format!("platform/{}", now.platform.name),
        sentence: format!(
            "the PVCs of {} are deleted, and their nodes copy the data from each other. The run asks for one more key for each PVC",
            edit.path.join(".")
        ),
        handled: false,
    });
    let offers =
        offers.into_iter().map(|offer| ((offer.pool.stateful_set.clone(), offer.disk.to_owned()), offer.advice));
    let note = "A PVC that differs from the earlier values is replaced only with its own acceptance.";
    let step = Step {
        actions: Actions::Replacing(offers.collect()),
        risks: risks.collect(),
        back: Back::Edges(Way { note, replaces_pvcs: true, ..Way::default() }),
        ..Step::new(REPLACING_STAGE, "Replace disks", format!("{REPLACE}{about}"))
    };
    draft.push(step, next)
}

/// Gives topics the higher replication factors of `target`, because a disk is replaced only if each partition can spare a replica.
fn take_replicas(now: &State, target: &State, next: &mut Side) {
    let brokers = now.platform.cluster.brokers().count() as u64;
    let replicas = |side: &Side, path: &[&str]| side.tree.get(&below(path, &["replicas"]))?.to_json().as_u64();
    let of_teams = now.side.keys(&["teams"]).into_iter().map(|team| vec!["teams", team, "topics"]);

    for section in std::iter::once(vec!["topics"]).chain(of_teams) {
        for topic in target.side.keys(&section) {
            let path = below(&section, &[topic]);
            let wanted = replicas(&target.side, &path);
            let is_absent =
                |side: &Side| side.tree.get(&below(&path, &["state"])).is_some_and(|state| state.to_json() == "absent");
            if wanted <= replicas(&now.side, &path) || wanted > Some(brokers) || is_absent(&target.side) {
                continue;
            }
            // An entry without its `config` would reset the properties of a topic that exists.
            let is_declared = now.side.tree.get(&path).is_some() && !is_absent(&now.side);
            next.take(&if is_declared { below(&path, &["replicas"]) } else { path }, &target.side);
        }
    }
}

/// Returns the objects of the Job that throttles the copy to an empty disk, at the rate of `target`.
pub(crate) fn refill(mut running: Side, target: Option<&Side>, request: &Request) -> Result<Vec<Object>, Findings> {
    target.into_iter().for_each(|target| running.take(&["kafka", "rebalance", "throttle"], target));
    let planned = Planned { stage: Task::Refill.name(), task: Some(&Task::Refill) };
    let state = State::of(running, planned, request, &mut Findings::default())?;
    Ok(state.objects().iter().filter(|object| stage_of(object) == Some(planned.stage)).cloned().collect())
}

/// The values for a new disk of brokers in place of an old one.
struct Offer<'s> {
    pool: &'s Pool,
    disk: &'s str,
    advice: String,
}

fn offers<'s>(now: &'s State, target: &'s State) -> Vec<Offer<'s>> {
    let mut offers = Vec::new();
    for (old, new) in pairs(now, target) {
        let Some(new) = new.filter(|new| !new.nodes.is_empty() && !old.nodes.is_empty() && new.roles.is_broker) else {
            continue;
        };
        let is_free = |name: &String| !old.storage.contains_key(name) && !new.storage.contains_key(name);
        let free_names = (1..).map(|number| format!("disk{number}")).filter(is_free);
        // A combined node has its vote on its first disk.
        for (disk, name) in old.storage.keys().skip(old.roles.is_controller.into()).zip(free_names) {
            let Some(wanted) = new.storage.get(disk) else { continue };
            let mut settings = overlay(&json!(Disk::default()), &json!(wanted)).unwrap_or(json!({}));
            settings["size"] = json!(wanted.size);
            let advice = format!(
                "take a new disk in its place, and the plan moves all replicas there: in {}, write `{}`",
                new.path(&["storage"]).join("."),
                json!({ disk: null, name: settings })
            );
            offers.push(Offer { pool: new, disk, advice });
        }
    }
    offers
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
