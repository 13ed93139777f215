//! Requests that change the offsets of connectors.

use kube_verdict::diff::{Risk, Stake};
use kube_verdict::source::excerpt;

use super::state::Entries;

/// Returns a risk for each request that is new or has changed. A new connector counts too: Connect keeps the offsets of a
/// deleted one under its name.
pub fn risks([old, new]: [Entries; 2]) -> Vec<Risk> {
    let mut risks = Vec::new();
    for (key @ (_, name), (object, connector)) in &new {
        let (before, request) = (old.get(key).map(|(_, connector)| &connector["offsets"]), &connector["offsets"]);
        let Some(id) = request["id"].as_str().filter(|_| before != Some(request)) else { continue };
        let (verb, effect) = match (connector["absent"] == true, request["set"].is_null()) {
            (true, _) => ("deletes", "so that a later one of that name repeats or skips records"),
            (false, resets) => (if resets { "resets" } else { "sets" }, "which then repeats or skips records"),
        };
        let instead = match before {
            Some(before) if before["id"] == id => {
                "the id is unchanged, so nothing happens if it has run: write a new id for new offsets"
            }
            _ => "a revert does not restore the old offsets, so keep the Job's log, which has them",
        };
        risks.push(Risk {
            stake: Stake::Data,
            object: Clone::clone(*object),
            rule: "changed-offsets",
            sentence: format!(
                "unless it has run before, the request `{}` {verb} the offsets of the connector `{}`, {effect}",
                excerpt(id),
                excerpt(name)
            ),
            instead: instead.to_owned(),
        });
    }
    risks
}
