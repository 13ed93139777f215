//! Ends what an abandoned plan has begun in Kafka: moves, throttles and cordons.

use super::{Inputs, Step, steps};
use crate::apply::Result;
use crate::apply::store::record::Record;
use crate::apply::store::running::carried_side;
use crate::cluster::Cascade;
use crate::plan::{self, Request, Side};

pub const UNEVEN: &str =
    "note: finished moves stay, so the brokers may be unbalanced; run `cpgen plan rebalance` to balance them";

/// Returns the steps if the record has leftover moves, and lets it be what holds after them. `target` are the wanted values.
pub fn steps(record: &mut Record, target: Option<&Side>, inputs: Inputs) -> Result<Vec<Step>> {
    if !record.has_leftover_moves {
        return Ok(Vec::new());
    }
    let say = |text: &str| Step::Say(text.to_owned());
    let mut all = vec![
        say("  cancelling the moves of the abandoned plan, with its throttles and cordons"),
        Step::Remove(steps::moving_jobs(inputs.snapshot.objects.iter()), Cascade::Background),
    ];
    // The Job logs in as the brokers expect it now.
    let applied = carried_side(inputs.snapshot, target.unwrap_or(&Side::default())).ok();
    let recorded = record.values.as_ref().and_then(|saved| saved.open());
    let request = Request { cleans_up: true, ..*inputs.rendering };
    let mut sides = applied.iter().chain(&recorded).chain(target);
    let Some(written) = sides.find_map(|side| plan::change(side, side, &request).ok()) else {
        all.push(say("note: cpgen needs the values to cancel these moves, so the next `cpgen apply -f` cancels them"));
        return Ok(all);
    };
    let first = written.plan.stages.first().and_then(|stage| written.folders.get(&stage.edge.folder));
    record.has_leftover_moves = false;
    all.push(steps::aside(first.map_or(&[], |folder| folder.checked.objects()), "cancel")?);
    all.extend([say(UNEVEN), Step::SaveRecord(Box::new(record.clone()))]);
    Ok(all)
}
