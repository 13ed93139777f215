//! The settings that say how quickly nodes roll. Each stage has the more careful of their old and new values.
//!
//! Only settings outside the pod templates belong here. Any other would restart pods in a stage that must not.

use super::Side;
use super::edit::below;

/// Chooses the more careful of two values.
type Choice = fn(u64, u64) -> u64;

const SETTINGS: [(&[&str], Choice); 3] = [
    (&["rollout", "batch"], u64::min),
    (&["minReadySeconds"], u64::max),
    (&["disruptionBudget", "maxUnavailable"], u64::min),
];

/// Returns the values of a stage between `ends` with the careful settings, or `None` if it has them already.
pub(super) fn careful(stage: &Side, ends: [&Side; 2]) -> Option<Side> {
    let mut result = None;
    for section in ["kafka", "kraft", "zookeeper"].into_iter().flat_map(|key| stage.sections(key)) {
        for (key, choose) in SETTINGS {
            let path = below(&section, key);
            let number = |side: &Side| side.tree.get(&path)?.to_json().as_u64();
            if let [Some(old), Some(new)] = ends.map(number)
                && old != new
                && number(stage).is_some_and(|own| own != choose(old, new))
            {
                let source = if choose(old, new) == old { ends[0] } else { ends[1] };
                result.get_or_insert_with(|| stage.clone()).take(&path, source);
            }
        }
    }
    result
}
