//! More and fewer brokers, and fewer disks. The data moves before anything stops.

use kube_verdict::diff::{Risk, Stake};
use kube_verdict::source::Findings;
use serde_json::json;

use super::{claims, leftovers, upgrade};
use crate::model::component::kafka::COMPONENT;
use crate::model::component::kraft::Quorum;
use crate::model::resolved::{Pool, SELF_BALANCING};
use crate::model::task::{Leaving, Task};
use crate::plan::draft::{Draft, State, Style};
use crate::plan::step::{Back, Step, Way};
use crate::plan::{NO_WAY_IN_PLACE, Request, Side, UNPLANNABLE, Written};

const REBALANCE: [&str; 2] = ["kafka", "rebalance"];

/// Returns each pool of `kafka` with what it becomes.
pub(super) fn pairs<'s>(now: &'s State, target: &'s State) -> Vec<(&'s Pool, Option<&'s Pool>)> {
    let of = |state: &'s State| state.platform.cluster.pools_of(&COMPONENT);
    let pools = of(now).filter(|_| target.values.kafka.enabled);
    pools.map(|old| (old, of(target).find(|new| new.name == old.name))).collect()
}

/// Returns what leaves, and the PVCs that are left over.
pub(super) fn leaving(now: &State, target: &State) -> (Leaving, Vec<String>) {
    let (mut leaving, mut unused) = (Leaving::default(), Vec::new());
    for (old, new) in pairs(now, target).into_iter().filter(|(old, _)| old.roles.is_broker) {
        let (had, pods) = (old.nodes.len(), new.map_or(0, |new| new.nodes.len()));
        let kept = if new.is_some_and(|new| new.roles.is_broker) { pods.min(had) } else { 0 };
        if kept < had {
            leaving.brokers.extend(old.nodes[kept..].iter().map(|node| node.id));
            leaving.remaining.insert(old.stateful_set.clone(), kept as u32);
            unused.extend(claims(now, &old.stateful_set, pods as u32..had as u32));
        }
        let disks = old.storage.keys().zip(old.log_dirs());
        for (disk, path) in disks.filter(|(disk, _)| new.is_some_and(|new| !new.storage.contains_key(*disk))) {
            for node in &old.nodes[..kept] {
                leaving.disks.entry(node.id).or_default().push(path.clone());
                unused.push(format!("{disk}-{}-{}", old.stateful_set, node.ordinal));
            }
        }
    }
    (leaving, unused)
}

fn removes(now: &State, target: &State) -> bool {
    leaving(now, target).0 != Leaving::default()
}

/// Lets the Jobs of the plan be the only ones that move partitions, with the throttle of the new values.
pub(super) fn pause_others(target: &State, next: &mut Side) {
    next.take(&REBALANCE, &target.side);
    next.set(&["kafka", "rebalance", "enabled"], false);
}

fn pause_self_balancing(now: &State, target: &State, next: &mut Side) {
    if now.values.is_self_balancing() || target.values.is_self_balancing() {
        let pools: Vec<String> = next.keys(&["kafka", "pools"]).into_iter().map(str::to_owned).collect();
        next.set(&["kafka", "config", SELF_BALANCING], "false");
        pools.iter().for_each(|pool| next.set(&["kafka", "pools", pool, "config", SELF_BALANCING], "false"));
    }
}

fn cancel() -> Step {
    let about =
        "A Job cancels the moves that a plan has started, and removes its throttles and cordons. Finished moves stay.";
    Step { task: Some(Task::Cancel), ..Step::new("cancel", "Cancel the moves", about) }
}

pub(super) fn cancelling(side: &Side) -> Back {
    let note = "Moves in progress are cancelled, and throttles and cordons are removed. Finished moves stay.";
    Back::Edges(Way { note, detour: Some(Box::new((cancel(), side.clone()))), ..Way::default() })
}

/// Ends what an abandoned plan has begun.
pub(in crate::plan) fn clean_up(draft: &mut Draft) -> Result<(), Findings> {
    let (now, _, mut next) = draft.sides();
    pause_others(&now, &mut next);
    if draft.request.cleans_up { draft.push(cancel(), next) } else { Ok(()) }
}

const PROGRESS: &str =
    "Its log shows each broker before and after, and the time left. The throttle is `kafka.rebalance.throttle`.";

/// Adds brokers. If none leave afterwards, and nothing else balances, it spreads the partitions over them.
pub(in crate::plan) fn add(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, mut next) = draft.sides();
    let removes = removes(&now, &target);
    let is_balanced_anyway = target.values.kafka.rebalance.enabled || now.values.is_self_balancing();
    let count = |state: &State, pool: &Pool| {
        state.platform.cluster.pools_of(&COMPONENT).find(|one| one.name == pool.name).map(|one| one.nodes.len())
    };
    let pools = target.platform.cluster.pools_of(&COMPONENT).filter(|pool| pool.roles.is_broker);
    let grown: Vec<&Pool> = pools.filter(|pool| count(&now, pool).unwrap_or(0) < pool.nodes.len()).collect();
    if grown.is_empty() || !now.values.kafka.enabled || is_balanced_anyway && !removes && draft.pins.is_empty() {
        return Ok(());
    }
    for pool in grown {
        let had = count(&now, pool);
        next.take(&pool.path(if had.is_some() { &["replicas"] } else { &[] }), &target.side);
        for node in &pool.nodes[had.unwrap_or(0)..] {
            next.take(&["kafka", "brokers", &node.id.to_string()], &target.side);
        }
    }
    pause_others(&target, &mut next);
    let (about, task) = match removes {
        true => {
            ("The new brokers start empty. They get their partitions when the old ones are drained.".to_owned(), None)
        }
        false if now.values.is_self_balancing() => {
            ("The new brokers start, and Self-Balancing fills them.".to_owned(), None)
        }
        false => {
            (format!("The new brokers start, and a Job moves partitions to them. {PROGRESS}"), Some(Task::Balance))
        }
    };
    let back = Back::Replan("The new brokers may have partitions.");
    draft.push(Step { task, back, ..Step::new("add-brokers", "Add the brokers", about) }, next)
}

/// Keeps the brokers and disks for [`remove`].
pub(super) fn hold(now: &State, target: &State, next: &mut Side) {
    let (leaving, _) = leaving(now, target);
    if leaving == Leaving::default() {
        return;
    }
    for (old, new) in pairs(now, target) {
        let loses_disk = old.nodes.first().is_some_and(|node| leaving.disks.contains_key(&node.id));
        match leaving.remaining.get(&old.stateful_set) {
            _ if new.is_none() => next.take(&old.path(&[]), &now.side),
            None if !loses_disk => {}
            // Brokers that all go need not restart first.
            Some(0) => crate::model::component::kafka::INHERITED
                .iter()
                .chain(&["replicas", "roles"])
                .for_each(|key| next.take(&old.path(&[key]), &now.side)),
            _ => ["replicas", "storage"].iter().for_each(|key| next.take(&old.path(&[key]), &now.side)),
        }
    }
    leaving.brokers.iter().for_each(|id| next.take(&["kafka", "brokers", &id.to_string()], &now.side));
    pause_others(target, next);
    pause_self_balancing(now, target, next);
}

/// Drains brokers and disks, and removes them.
pub(in crate::plan) fn remove(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, side) = draft.sides();
    let (leaving, unused) = leaving(&now, &target);
    if leaving == Leaving::default() {
        return Ok(());
    }
    for (old, _) in pairs(&now, &target).into_iter().filter(|(old, _)| old.roles.is_controller) {
        let metadata = old.nodes.first().and_then(|node| leaving.disks.get(&node.id)?.first());
        if metadata.is_some() && metadata == old.log_dirs().first() {
            let sentence = "the first disk of a combined node has the metadata, which is its vote in the quorum";
            return Err(draft.refuse(UNPLANNABLE, &old.path(&["storage"]), sentence, NO_WAY_IN_PLACE));
        }
    }
    let about = format!(
        "A Job cordons what leaves (Kafka 4.3 and later), and moves all its replicas away, those of internal topics too. It \
         refuses before the first move if there are too few brokers or racks, or too little room. {PROGRESS}"
    );
    let step = Step::new("drain", "Drain what leaves", about);
    draft.push(Step { task: Some(Task::Drain(leaving.clone())), back: cancelling(&side), ..step }, side)?;

    let mut next = (*target.side).clone();
    upgrade::hold(&now, &target, &mut next);
    pause_others(&target, &mut next);
    pause_self_balancing(&now, &target, &mut next);
    let voters = |state: &State| state.platform.cluster.controllers().count();
    if voters(&target) < voters(&now) && target.platform.quorum.is_dynamic() {
        next.set(&["kraft", "quorum"], json!(Quorum::Changing));
    }
    let about = "The drain runs once more, for partitions that are new since. Then the brokers and disks go. A Job checks them a last \
                 time, and unregisters the brokers. Clients must not bootstrap from these brokers alone.";
    let back = if leaving.disks.is_empty() {
        Back::IfSafe
    } else {
        Back::Replan("The brokers may have their metadata on another disk now.")
    };
    let step = Step::new("remove", "Remove what is empty", about);
    let (task, then) = (Some(Task::Release(leaving)), leftovers(&now, &unused));
    draft.push(Step { task, then, rechecks: true, handles: is_drained, back, ..step }, next)
}

/// True for the risks of removing what holds no data. Too few brokers for the replication factor remain a risk.
fn is_drained(risk: &Risk) -> bool {
    match risk.rule {
        "fewer-brokers" | "log-dirs" => {
            risk.stake == Stake::Data
                && !risk.sentence.contains("metadata")
                && !risk.sentence.starts_with("all brokers")
        }
        "node-roles" => risk.sentence.contains("lose the role `broker`"),
        "client-address" => risk.object.kind == "StatefulSet",
        _ => false,
    }
}

const ABOUT: &str = "The first stage changes nothing, and shows what would move. CPU and traffic are not balanced.";

/// Returns the plan that balances the cluster once.
pub(crate) fn rebalance(values: &Side, request: &Request) -> Result<Written, Findings> {
    let mut draft = Draft::new(values, values, request, Style::Change)?;
    let (now, _, mut next) = draft.sides();
    if now.values.is_self_balancing() {
        let sentence = "Self-Balancing moves the partitions of this cluster, and the plan would work against it";
        let fix = format!("leave it to that, or first apply `{SELF_BALANCING}: false` in kafka.config");
        return Err(draft.refuse("two-balancers", &["platform", "edition"], sentence, fix));
    }
    let step = Step::new(
        "dry-run",
        "Show what would move",
        "The log of the Job shows each broker before and after, and the expected time.",
    );
    draft.push(Step { task: Some(Task::DryRun), ..step }, next.clone())?;
    pause_others(&now, &mut next);
    let step =
        Step::new("rebalance", "Move the partitions", format!("A Job moves them in throttled batches. {PROGRESS}"));
    draft.push(Step { task: Some(Task::Balance), back: cancelling(&next), ..step }, next)?;
    draft.finish("Rebalance the partitions", ABOUT)
}
