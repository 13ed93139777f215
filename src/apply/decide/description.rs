//! What the user reads about a stage: the objects that change, the hand edits that it undoes, and the pods that stop.

use std::collections::BTreeSet;

use kube_verdict::diff::{Change, Diff, Outcome, Pods, Status};

use super::objections::Situation;
use super::rolling::holds;
use super::steps;
use crate::apply::look::fields::editor;
use crate::apply::look::inventory::{is_protected, values_of};
use crate::apply::{listed, shortened};
use crate::cluster::ObjectRef;
use crate::emit::report::DiffFormat;
use crate::observe::live::Workload;
use crate::observe::roll::batch_size;
use crate::observe::rollout::pods_of;
use crate::observe::{pod, revision};
use crate::plan::format::Action;
use crate::plan::of_id;

pub fn describe(situation: &Situation, is_first: bool, is_dry_run: bool) -> Vec<String> {
    let Situation { stage, inventory, transition, .. } = situation;
    let mut lines = Vec::new();
    if is_dry_run {
        lines.push(DiffFormat::Text.report(&as_carried_out(situation)).trim_end().to_owned());
    } else {
        for (status, word) in [(Status::Added, "add"), (Status::Changed, "change"), (Status::Removed, "prune")] {
            let outcomes = transition.diff.outcomes.iter().filter(|outcome| outcome.status == status);
            let names: Vec<ObjectRef> = outcomes.map(|outcome| of_id(&outcome.id)).collect();
            // What is deleted is shown in full.
            let shown = if status == Status::Removed && is_first { listed(&names) } else { shortened(&names) };
            lines.extend(names.first().map(|_| format!("  {word}: {shown}")));
        }
    }
    for action in stage.edge.actions.iter().filter(|_| is_dry_run) {
        if let Action::PatchPvcs { names, patch } = action {
            let verb = if patch["spec"]["resources"].is_object() { "resize" } else { "change" };
            lines.push(format!("  {verb} the PVCs: {}", shortened(names)));
        }
    }
    let orphaned = situation.replacements.orphaned.iter().filter(|_| is_dry_run);
    lines.extend(orphaned.map(|name| format!("  create again, while its pods keep running: {name}")));
    lines.extend(super::disks::nodes(stage, inventory.snapshot).iter().map(|swap| swap.description()));
    for action in &stage.edge.actions {
        if let Action::Delete { objects } = action {
            let steps::Leftovers { deleted, kept } = steps::leftovers(objects, situation);
            if !deleted.is_empty() {
                lines.push(format!("  delete: {}", listed(&deleted)));
            }
            lines.extend(steps::kept_line(&kept));
        }
    }
    lines.extend(undone_edits(situation));
    lines.extend(restarts(situation, is_dry_run));
    lines.extend(stopped_pods(situation));
    let kept = inventory.staying(stage.wanted()).filter(|object| is_protected(object)).map(ObjectRef::of);
    lines.extend(steps::kept_line(&Vec::from_iter(kept)));
    if is_first && !inventory.autoscaled.is_empty() {
        lines.push(format!("  an autoscaler keeps its replicas: {}", listed(&Vec::from_iter(&inventory.autoscaled))));
    }
    if is_first && !inventory.strangers.is_empty() {
        lines.push(format!("  left alone, because cpgen has not applied them: {}", shortened(&inventory.strangers)));
    }
    lines
}

/// Returns the comparison without the refusals that the run's own steps avoid, and without the pods that it spares.
fn as_carried_out(situation: &Situation) -> Diff {
    let mut diff = situation.transition.diff.clone();
    for outcome in diff.outcomes.iter_mut().filter(|outcome| situation.replacements.contains(&of_id(&outcome.id))) {
        outcome.refusals.clear();
    }
    diff.restarts.retain(|restart| {
        restart.because == ["spec.replicas"] || outdated_pods(situation, &restart.workload.name).is_none()
    });
    diff
}

/// Returns the pods of a StatefulSet that restart, if others have the new template already, as after half a roll that is undone.
fn outdated_pods<'s>(
    Situation { inventory, transition, stage, .. }: &Situation<'s>,
    name: &str,
) -> Option<Vec<&'s str>> {
    let name = ObjectRef::stateful_set(name);
    let outcome = transition.diff.outcomes.iter().find(|outcome| of_id(&outcome.id) == name)?;
    let [old, new] = [outcome.old.as_ref()?, outcome.new.as_ref()?].map(|side| &side.stored["spec"]["template"]);
    let mut set = inventory.snapshot.find(&name).filter(|_| outcome.refusals.is_empty() && !stage.stops_all())?.clone();
    json_patch::patch(set.pointer_mut("/spec/template")?, &json_patch::diff(old, new)).ok()?;
    let wanted = revision::of_stateful_set(&set);
    let (current, outdated): (Vec<_>, Vec<_>) =
        pods_of(&set, &inventory.snapshot.pods).into_iter().partition(|pod| pod::revision(pod) == wanted);
    (old != new && !current.is_empty()).then(|| outdated.into_iter().map(pod::name).collect())
}

fn restarts(situation: &Situation, is_dry_run: bool) -> Vec<String> {
    let Situation { stage, inventory, transition, .. } = situation;
    let holds = holds(situation);
    let resumed = Vec::from_iter(holds.keys().filter(|set| inventory.snapshot.held.contains(set)));
    let mut lines = Vec::from_iter(
        resumed.iter().map(|set| format!("  continue the held roll of {}: only its outdated pods restart", set.name)),
    );
    for restart in situation.restarts() {
        let (name, set) = (&restart.workload, ObjectRef::stateful_set(&restart.workload));
        let is_rolled = !restart.only_stops() && holds.contains_key(&set);
        let batch = values_of(stage.wanted()).find(|manifest| ObjectRef::of(manifest) == set).map_or(1, batch_size);
        let is_reported = is_rolled && resumed.contains(&&set)
            || is_dry_run && transition.diff.restarts.iter().any(|known| known.workload.name == *name);
        if let Some(pods) = outdated_pods(situation, name).filter(|_| !restart.only_stops()) {
            let pods = if pods.is_empty() { "no pod".to_owned() } else { listed(&pods) };
            lines.push(format!("  restart {name}: {pods}; the others have this template already"));
        } else if is_rolled && batch > 1 {
            lines.push(format!("  restart {name}: one pod first, then up to {batch} together that share no partition"));
        } else if !is_reported {
            let verb = if restart.only_stops() { "shrink" } else { "restart" };
            lines.push(format!("  {verb} {name}: {}", restart.course));
        }
    }
    lines
}

/// A change undoes a hand edit if another manager owns the field, or if the field differs from what cpgen has applied last.
fn undone_edits(situation: &Situation) -> Vec<String> {
    let Situation { stage, inventory, transition, .. } = situation;
    let is_changed =
        |outcome: &&Outcome| outcome.status == Status::Changed && !inventory.is_foreign(&of_id(&outcome.id));
    let changed = Vec::from_iter(transition.diff.outcomes.iter().filter(is_changed));
    let names = BTreeSet::from_iter(changed.iter().map(|outcome| of_id(&outcome.id)));
    // In the middle of a plan, the cluster may differ from the folder before by cpgen's own doing.
    let is_at_start = inventory.knows_previous && !stage.has_begun && !stage.is_rollback;
    let drift = inventory.changes(stage.previous(), stage.previous(), &|name| is_at_start && names.contains(name));
    let drifted = drift
        .outcomes
        .iter()
        .flat_map(|outcome| outcome.changes.iter().map(|change| (&outcome.id, change.path.to_string())));
    let drifted = BTreeSet::from_iter(drifted);
    let mut lines = Vec::new();
    for outcome in changed {
        let name = of_id(&outcome.id);
        for Change { path, .. } in &outcome.changes {
            // Only the path is shown, because the value may be a password.
            match inventory.get(&name).and_then(|live| editor(live, path)) {
                Some(manager) => lines.push(format!("  undo an edit by {manager}: {name} {path}")),
                None if drifted.contains(&(&outcome.id, path.to_string())) => {
                    lines.push(format!("  undo an edit: {name} {path}"))
                }
                None => {}
            }
        }
    }
    lines
}

/// Names the pods that stop for good. A Deployment chooses its pods itself.
fn stopped_pods(situation: &Situation) -> Vec<String> {
    let diff = &situation.transition.diff;
    let of_sets = diff.restarts.iter().filter_map(|restart| match &restart.pods {
        Pods::Named(names) if restart.because == ["spec.replicas"] => Some(format!("  stop: {}", listed(names))),
        _ => None,
    });
    let of_deployments = diff.outcomes.iter().filter(|outcome| outcome.id.kind == "Deployment").filter_map(|outcome| {
        let [before, after] =
            [outcome.old.as_ref()?, outcome.new.as_ref()?].map(|side| Workload(&side.stored).wanted_replicas());
        (after < before).then(|| format!("  stop: {} of the {before} pods of {}", before - after, outcome.id.name))
    });
    of_sets.chain(of_deployments).collect()
}
