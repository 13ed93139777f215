//! A platform takes the place of the source of its mirror, or becomes a copy again.

use kube_verdict::source::{Findings, excerpt};

use super::draft::{Draft, Style};
use super::step::{Back, Step, Way};
use super::{Request, Side, UNPLANNABLE, Written};
use crate::model::mirror::{ELIGIBLE, MirrorState};
use crate::model::task::{MirrorStep, Task, Waiver};

/// The kind of a failover.
#[derive(Clone, PartialEq)]
pub(crate) enum Failover {
    Planned,
    SourceLost,
    /// This platform was the source of a failover, and now copies its successor.
    Back(Waiver),
}

const RESUMED: &[&str] = &["mirror-resumed"];

/// Returns the plan for the mirror with this name, or for the only one that fits.
pub(crate) fn failover(
    side: &Side,
    name: Option<&str>,
    kind: Failover,
    request: &Request,
) -> Result<Written, Findings> {
    let (from, to) = match kind {
        Failover::Planned | Failover::SourceLost => (MirrorState::Running, "stopped"),
        Failover::Back(_) => (MirrorState::Stopped, "running"),
    };
    let name = choose(&Draft::new(side, side, request, Style::Change)?, name, from)?;
    let mut end = side.clone();
    end.set(&["mirrors", &name, "state"], to);
    let draft = Draft::new(side, &end, request, Style::Change)?;
    let afterwards = format!("**Afterwards, write `mirrors.{name}.state: {to}` into your values.**");
    match kind {
        Failover::Back(waiver) => back(draft, &name, waiver, &afterwards),
        _ => over(draft, &name, kind == Failover::SourceLost, &afterwards),
    }
}

fn choose(draft: &Draft, wanted: Option<&str>, state: MirrorState) -> Result<String, Findings> {
    let fitting = draft.now.values.mirrors.iter().filter(|(_, mirror)| mirror.state == state);
    let names: Vec<&str> =
        fitting.map(|(name, _)| name.as_str()).filter(|name| wanted.is_none_or(|own| own == *name)).collect();
    let named = wanted.map(|name| format!(" `{}`", excerpt(name))).unwrap_or_default();
    let (sentence, fix) = match (&names[..], state) {
        ([only], _) => return Ok((*only).to_owned()),
        ([], MirrorState::Running) => (
            format!("these values have no running mirror{named}"),
            "name the values of the platform that has the copy".to_owned(),
        ),
        ([], _) => (
            format!("these values have no stopped mirror{named}"),
            "add a mirror of the platform that has taken over, with `state: stopped`, and apply that first".to_owned(),
        ),
        _ => ("these values have several mirrors".to_owned(), format!("add --mirror with one of {}", names.join(", "))),
    };
    Err(draft.refuse(UNPLANNABLE, &["mirrors"], sentence, fix))
}

const DRILL: &str = "A Job checks that the connectors run, that records and offsets arrive within the RPO, that each copy \
                     keeps what its source keeps, and that users may write here. It changes nothing, so this stage alone is a drill.";
const LOSS: &str = "A Job reports the last copied record of each partition, and the groups without offsets. It changes nothing, so \
                    this stage alone is a drill.";
const CATCH_UP: &str = "**Stop the producers of the source. When its consumers and sink connectors have no lag, stop them too.** A Job waits until the \
                        source has been quiet for 20 seconds, and its last committed records have a copy.";

fn over(mut draft: Draft, name: &str, is_source_lost: bool, afterwards: &str) -> Result<Written, Findings> {
    let (now, target, same) = draft.sides();
    let job = |step| Some(Task::Mirror(name.to_owned(), step));
    let step = Step::new("drill", "Check the copy", if is_source_lost { LOSS } else { DRILL });
    draft.push(Step { task: job(MirrorStep::Drill { is_source_lost }), ..step }, same.clone())?;
    if !is_source_lost {
        let step = Step::new("catch-up", "Stop the clients of the source", CATCH_UP);
        draft.push(Step { task: job(MirrorStep::CatchUp), ..step }, same)?;
    }

    let mut stopped = (*target.side).clone();
    if now.values.mirrors[name].owns_registry(&now.values) {
        // No schema may get an id before the last one has arrived.
        stopped.set(&["schemaRegistry", "config", ELIGIBLE], "false");
        stopped.put(&["schemas"], None);
        now.values.teams.keys().for_each(|team| stopped.put(&["teams", team, "schemas"], None));
    }
    let about = "The connectors stop, so that a source that goes on cannot put old records behind new ones.";
    let back = Back::Edges(Way { handles: RESUMED, ..Way::default() });
    draft.push(
        Step { task: job(MirrorStep::Stop { is_source_lost }), back, ..Step::new("stop", "Stop the mirror", about) },
        stopped,
    )?;

    let work = if is_source_lost { "reports the last copied records" } else { "sets the final offsets of the groups" };
    let about = format!(
        "Schema Registry takes schemas again. A Job {work}, gives the copies the limits of their sources, and fences the mirror: no apply starts it again. **Then start the consumers \
         on this platform, and then the producers.** Kafka Streams and ksqlDB must rebuild their state. {afterwards}"
    );
    let back = Back::Never(
        "Clients write here from now on. `cpgen plan failover --back` makes the source a copy of this platform.",
    );
    let step =
        Step { task: job(MirrorStep::Promote { is_source_lost }), back, ..Step::new("promote", "Take over", about) };
    draft.push(step, (*target.side).clone())?;
    draft.finish("Fail over to this platform", afterwards)
}

const DRILL_BACK: &str = "A Job lists the topics that the next stage empties, reads them on both platforms, and names the \
                          records that the other one lacks, or that could not be copied back. It changes nothing.";
const EMPTY: &str = "A Job deletes the topics that the mirror will copy, with the offsets of their groups, and creates them again. The \
                     mirror starts at the beginning, so their records would otherwise be there twice.";

fn back(mut draft: Draft, name: &str, waiver: Waiver, afterwards: &str) -> Result<Written, Findings> {
    let (_, target, next) = draft.sides();
    let job = |step| Some(Task::Mirror(name.to_owned(), step));
    let step = Step::new("drill", "Check what would be deleted", DRILL_BACK);
    draft.push(Step { task: job(MirrorStep::DrillBack(waiver.clone())), ..step }, next.clone())?;
    let back = Back::Never("The records on this platform are deleted.");
    let step = Step { task: job(MirrorStep::Empty(waiver)), back, ..Step::new("empty", "Empty the topics", EMPTY) };
    draft.push(step, next)?;
    // A registry that becomes read-only restarts, and so forgets the schemas of its deleted topic.
    let about = format!(
        "This platform becomes the copy. To move the clients back, run `cpgen plan failover` here. {afterwards}"
    );
    let step = Step {
        handles: |risk| RESUMED.contains(&risk.rule),
        back: Back::IfSafe,
        ..Step::new("mirror", "Start the mirror", about)
    };
    draft.push(step, (*target.side).clone())?;
    draft.finish("Make this platform the copy", afterwards)
}
