//! The decision about one stage.
//!
//! 1. The Jobs at the start of its edge check a precondition. They change nothing, and run again until the apply is through.
//! 2. The API server rehearses each object that changes. An apply is not atomic, so nothing is deleted or stopped before this.
//! 3. The record says that the stage has begun, and lists all objects that it may create, so that any later run can prune them.
//! 4. The other actions run in their order. The record takes the new values when all pods have them.
//! 5. A last look finds the cluster as the stage has left it, and the record says that the stage is complete.

use std::collections::BTreeSet;

use kube_verdict::diff::Fate;

use super::description::describe;
use super::objections::{self, Situation};
use super::route::{Route, StageRun, Task};
use super::{Checks, Decision, Inputs, PodSet, Standing, Step, cancel, disks, downgrade, protocol, pvcs, steps};
use crate::apply::look::inventory::{Inventory, carried, is_node_set, is_up, values_of};
use crate::apply::store::record::{Record, State, digest};
use crate::apply::store::running::VERSION;
use crate::apply::{Result, shortened};
use crate::cluster::ObjectRef;
use crate::plan::format::Action;

/// `stage` is the task of `route` with this number.
pub fn decide(route: &Route, number: usize, stage: &StageRun, standing: &Standing, inputs: Inputs) -> Result<Decision> {
    let Inputs { options, snapshot, .. } = inputs;
    let inventory = Inventory::new(snapshot, &standing.ownership, stage.wanted());
    let situation = Situation::new(stage, &inventory);
    let mut objections = objections::objections(&situation, &standing.record)?;
    let points = objections.iter().map(|objection| &objection.risk).filter(|risk| risk.is_point_of_no_return());
    let points = points.map(ToString::to_string).chain(stage.no_return.iter().map(|last| last.name().to_owned()));
    let passed = Vec::from_iter(BTreeSet::from_iter(points));
    // A point of no return can also be accepted by its folder.
    if let Some(last) = stage.no_return.as_ref().filter(|last| options.accepted.contains(&last.edge.folder)) {
        objections.retain(|objection| objection.risk != *last.name());
    }
    let mut remaining = route.tasks[number..].iter().filter_map(Task::stage);
    let mut checks = Checks::before_stage(&situation);
    // No stage begins if a later one cannot go back.
    checks.lowerings.extend(remaining.clone().skip(1).filter(|later| later.is_rollback).flat_map(|later| {
        let restarted = later.edge.restarts.iter().map(|restart| ObjectRef::stateful_set(&restart.workload));
        protocol::lowerings(later.wanted(), &Vec::from_iter(restarted), snapshot)
    }));
    // Nor does the first begin if the pods of the last would be refused.
    if let (0, Some(last)) = (number, remaining.clone().skip(1).last()) {
        let inventory = Inventory::new(snapshot, &standing.ownership, last.wanted());
        checks.pod_sets.push(PodSet::until(last.wanted(), stage.previous(), &inventory));
    }
    checks.downgrades = downgrade::in_stages(remaining.clone(), snapshot, &route.way_forward, options.is_runner);

    let mut decision = Decision { objections, checks, mode: inventory.mode.clone(), ..Decision::empty(standing) };
    let begin = Step::BeginRevision { is_installation: inventory.labelled().next().is_none(), passed };
    decision.steps = steps_of(&situation, begin, route, &mut decision.standing, inputs)?;
    let is_last = remaining.nth(1).is_none();
    decision.steps.extend(is_last.then_some(Step::CompleteRevision));
    decision.steps.push(Step::SaveRecord(Box::new(decision.standing.record.clone())));
    let orphaned = situation.transition.diff.claims.iter().filter(|claims| claims.fate == Fate::Orphaned);
    let lines =
        orphaned.map(|claims| format!("  no pod uses these PVCs now, and they stay: {}", shortened(&claims.names)));
    let has_moved =
        |one: &StageRun| one.is_rollback && one.progress_during.as_ref().is_some_and(|progress| progress.has_moved);
    let uneven = (is_last && route.stages().any(has_moved)).then(|| cancel::UNEVEN.to_owned());
    decision.steps.extend(lines.chain(uneven).map(Step::Say));

    let asks = number == 0 && (situation.transition.diff.differs() || stage.is_staged || !snapshot.held.is_empty());
    Ok(Decision {
        heading: Vec::from_iter(Some(stage.heading.clone()).filter(|heading| !heading.is_empty())),
        description: describe(&situation, number == 0, options.is_dry_run),
        question: asks.then(|| "Go on?".to_owned()),
        way_back: way_back(stage, options.is_runner),
        ..decision
    })
}

/// Returns the steps up to the last look, and lets `standing` be what holds after them.
fn steps_of(
    situation: &Situation,
    begin: Step,
    route: &Route,
    standing: &mut Standing,
    inputs: Inputs,
) -> Result<Vec<Step>> {
    let (Situation { stage, inventory, .. }, Standing { record, ownership }) = (situation, standing);
    let save = |record: &Record| Step::SaveRecord(Box::new(record.clone()));
    let actions = &stage.edge.actions;
    let (checks, changes) =
        actions.split_at(actions.iter().take_while(|action| matches!(action, Action::RunJob { .. })).count());
    let checks = checks.iter().map(|check| steps::objects_of_job(check, situation)).collect::<Result<Vec<_>>>()?;
    let of_checks = BTreeSet::from_iter(checks.iter().flat_map(|(_, objects)| objects).map(ObjectRef::of));
    let mut known: BTreeSet<ObjectRef> =
        inventory.labelled().chain(values_of(stage.wanted())).map(ObjectRef::of).collect();
    known.extend(of_checks.iter().cloned());
    let mut all = Vec::new();
    if !checks.is_empty() && !steps::is_past_checks(situation) {
        all.push(Step::Remember(of_checks));
        all.extend(checks.into_iter().map(|(job, objects)| Step::CheckPrecondition(job, objects)));
    }
    let settled = steps::settled(situation);
    let is_unfinished = !record.edited_disks.is_empty() || stage.has_begun;
    let swaps = disks::swaps(situation, route, is_unfinished, inputs)?;
    known.extend(swaps.refill.iter().map(ObjectRef::of));
    all.extend(steps::handovers(situation));
    if swaps.outdated().next().is_some() {
        all.extend(disks::topics_first(situation, &settled));
        all.extend(swaps.preparation(!is_unfinished));
    }
    let mut disk_roll = Some(swaps.roll());

    let before = inventory.snapshot.carried();
    let unpruned = if ownership.prunes { None } else { before };
    let [before, after] = [before, carried(values_of(stage.wanted())).or(unpruned)].map(digest);
    (record.progress, record.version) = (stage.progress_during.clone(), VERSION.to_owned());
    (record.objects, record.carried) = (known.clone(), [before, after.clone()].into());
    // A run that resumes the stage may have reached its values already.
    if !stage.has_begun && !stage.is_rollback && (stage.values_before.is_some() || stage.progress_during.is_none()) {
        record.values.clone_from(&stage.values_before);
    }
    record.recreated = steps::recreated(situation, &record.recreated);
    ownership.rendered.extend(known.iter().cloned());
    ownership.trusts_labels = false;
    all.extend([steps::rehearsal(situation, &record.recreated), begin, save(record)]);
    all.push(pvcs::labels(inventory.snapshot, &stage.returned()));

    // A repair comes first: the Job needs Kafka.
    if inventory.labelled().filter(|object| is_node_set(object)).all(is_up) {
        all.extend(cancel::steps(record, route.target.as_deref(), inputs)?);
    }
    all.extend(steps::earlier_rollouts(situation));
    // A PVC that cannot grow must not leave another StatefulSet deleted.
    all.extend(disks::patches(stage, inventory.snapshot));
    for action in changes {
        all.extend(steps::for_action(action, situation, &known, &settled, &record.recreated)?);
        if let Action::Apply { .. } = action {
            all.extend(disk_roll.take());
        }
        if let Action::Wait { .. } = action {
            (record.values, record.carried) = (stage.values_after.clone(), [after.clone()].into());
            all.push(save(record));
        }
    }
    all.extend(steps::postponed_jobs(situation));
    let staying = || values_of(stage.wanted()).chain(inventory.staying(stage.wanted()));
    if changes.iter().any(|action| matches!(action, Action::Prune { .. })) {
        record.objects = staying().map(ObjectRef::of).collect();
        all.push(pvcs::marks(inventory.snapshot, staying()));
    }
    all.push(Step::Verify);
    all.extend(steps::return_to_helm(situation));
    record.recreated.clear();

    // The folders of older versions lack the values at their start.
    let back_at_start =
        stage.progress_after.as_ref().filter(|progress| stage.is_rollback && progress.state == State::Ended);
    record.values = stage.values_after.clone().or(back_at_start.and_then(|progress| progress.origin.clone()));
    (record.progress, record.carried) = (stage.progress_after.clone(), [after].into());
    Ok(all)
}

fn way_back(stage: &StageRun, is_runner: bool) -> Option<String> {
    match &stage.progress_during {
        _ if stage.is_rollback || stage.no_return.is_some() => None,
        _ if is_runner => Some("revert the commit".to_owned()),
        Some(progress) if progress.can_roll_back && stage.values_before != stage.values_after => {
            progress.undo().map(|undo| format!("run `{undo}`"))
        }
        _ => Some("apply the earlier values".to_owned()),
    }
}
