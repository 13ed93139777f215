//! Which brokers go together. Two brokers are neighbours if they share a partition, and a batch has no neighbours.
//!
//! The brokers are coloured so that neighbours differ, and a batch prefers one colour. Where the replicas follow the racks, the
//! colours are the racks, so the remaining brokers can form full batches too.

use std::collections::BTreeSet;

use super::platform::Platform;

/// Returns `first` with further `candidates`, up to `size` in all. `is_allowed` has the last word on each addition.
pub(super) fn grown(
    first: usize,
    mut candidates: Vec<usize>,
    size: usize,
    platform: &Platform,
    is_allowed: &dyn Fn(&[usize]) -> bool,
) -> Vec<usize> {
    let mut neighbours = vec![BTreeSet::new(); platform.nodes.len()];
    for partition in platform.listed() {
        let replicas = partition.replicas.iter().copied().filter(|replica| *replica < platform.nodes.len());
        replicas.clone().for_each(|replica| neighbours[replica].extend(replicas.clone()));
    }
    let colours = colours(&neighbours);
    candidates.sort_by_key(|candidate| colours[*candidate] != colours[first]);
    let mut batch = vec![first];
    for next in candidates {
        let is_apart = batch.iter().all(|member| *member != next && !neighbours[next].contains(member));
        if batch.len() < size && is_apart && is_allowed(&[&batch[..], &[next]].concat()) {
            batch.push(next);
        }
    }
    batch
}

/// Brélaz's DSATUR: the broker whose neighbours have the most colours is next, and gets the lowest free one.
fn colours(neighbours: &[BTreeSet<usize>]) -> Vec<usize> {
    let (mut colours, mut taken) = (vec![0; neighbours.len()], vec![BTreeSet::new(); neighbours.len()]);
    let mut open = BTreeSet::from_iter(0..neighbours.len());
    while let Some(&next) = open.iter().max_by_key(|broker| (taken[**broker].len(), neighbours[**broker].len())) {
        open.remove(&next);
        while taken[next].contains(&colours[next]) {
            colours[next] += 1;
        }
        for neighbour in &neighbours[next] {
            taken[*neighbour].insert(colours[next]);
        }
    }
    colours
}
