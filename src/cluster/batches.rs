//! Divides names and objects among calls of kubectl, so that no call takes longer on a larger platform.

use std::collections::HashMap;

use serde_json::Value;

use super::ObjectRef;

/// kubectl asks for so many names of one kind at once, and then for five in a second.
pub(super) const BURST: usize = 10;
/// Windows limits a command line to 32,767 characters.
pub(super) const MOST_NAMES: usize = 100;
/// kubectl does not pause between the objects of a file. It needs about 15 bytes of memory for each byte of them.
pub(super) const MOST_OBJECTS: usize = 250;
const MOST_BYTES: usize = 4 << 20;

/// Returns groups of names that kubectl reads without a pause.
pub(super) fn of_names(names: &[ObjectRef]) -> Vec<Vec<ObjectRef>> {
    let (mut rounds, mut counts) = (Vec::<Vec<ObjectRef>>::new(), HashMap::<String, usize>::new());
    for name in names {
        let count = counts.entry(name.resource()).or_default();
        rounds.resize_with(rounds.len().max(*count / BURST + 1), Vec::new);
        rounds[*count / BURST].push(name.clone());
        *count += 1;
    }
    rounds.iter().flat_map(|round| round.chunks(MOST_NAMES)).map(<[ObjectRef]>::to_vec).collect()
}

/// Returns the objects as lists in JSON, in their order.
pub(super) fn of_objects(objects: &[&Value]) -> Vec<String> {
    let (mut batches, mut bytes) = (Vec::<Vec<String>>::new(), 0);
    for text in objects.iter().map(ToString::to_string) {
        bytes += text.len();
        match batches.last_mut().filter(|batch| batch.len() < MOST_OBJECTS && bytes <= MOST_BYTES) {
            Some(batch) => batch.push(text),
            None => {
                bytes = text.len();
                batches.push(vec![text]);
            }
        }
    }
    let list = |items: Vec<String>| format!(r#"{{"apiVersion":"v1","kind":"List","items":[{}]}}"#, items.join(","));
    batches.into_iter().map(list).collect()
}
