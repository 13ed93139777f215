//! Mirrors that start again, or begin to delete records of their copies.

use std::collections::BTreeSet;

use kube_verdict::diff::{Id, Risk, Stake};
use serde_json::Value;

use super::state::State;
use crate::model::mirror::{MARK, SHORTEN};

pub fn risks(states: &[State; 2]) -> Vec<Risk> {
    resumed(states).into_iter().chain(shortening(states)).collect()
}

/// Only the running clusters know which copies keep more than their sources, so the permission itself is the risk.
fn shortening(states: &[State; 2]) -> Vec<Risk> {
    let [before, after] = states.each_ref().map(|state| state.entries("connectors"));
    let platforms: BTreeSet<&str> = states[0].scopes().map(|scope| scope.platform).collect();
    let shortens = |connector: &Value| connector["config"][SHORTEN] == "true";
    let begun = after.iter().filter(|(key, (_, new))| {
        shortens(new) && platforms.contains(key.0) && !before.get(key).is_some_and(|(_, old)| shortens(old))
    });
    let risk = |(_, (id, new)): (_, &(&Id, &Value))| {
        Some(Risk {
            stake: Stake::Data,
            object: (*id).clone(),
            rule: "shorter-retention",
            sentence: format!(
                "the copies of the mirror `{}` follow a shorter retention or a compaction of their source from now on, and \
                 records that only they have are deleted within minutes",
                new["config"][MARK].as_str()?
            ),
            instead:
                "the drill of `cpgen plan failover` names the copies that keep more; save what you need of them first"
                    .to_owned(),
        })
    };
    begun.filter_map(risk).collect()
}

fn resumed(states: &[State; 2]) -> Vec<Risk> {
    let [before, after] = states.each_ref().map(|state| state.entries("connectors"));
    let resumed = after.iter().filter(|(key, (_, new))| {
        key.1.ends_with("-source")
            && new["state"] == "running"
            && before.get(key).is_some_and(|(_, old)| old["state"] == "stopped")
    });
    let risk = |(_, (id, new)): (_, &(&Id, &Value))| {
        Some(Risk {
            stake: Stake::Data,
            object: (*id).clone(),
            rule: "mirror-resumed",
            sentence: format!(
                "the mirror `{}` starts again, and writes to topics that clients may use by now",
                new["config"][MARK].as_str()?
            ),
            instead:
                "after a failover, keep `state: stopped`; `cpgen plan failover --back` makes this platform a copy again"
                    .to_owned(),
        })
    };
    resumed.filter_map(risk).collect()
}
