//! Runs calls side by side. They wait for kubectl, so a pool with one thread for each core would be too small.

use std::thread;

use crate::parallel::{Task, map_with};

/// The number of calls that one step runs at once.
pub(crate) const MOST_AT_ONCE: usize = 8;

pub(crate) fn both<A: Send, B: Send>(first: impl FnOnce() -> A + Send, second: impl FnOnce() -> B + Send) -> (A, B) {
    thread::scope(|scope| {
        let second = scope.spawn(second);
        (first(), joined(second))
    })
}

/// Maps in threads.
pub(crate) fn at_once<T: Sync, R: Send>(inputs: &[T], call: impl Fn(&T) -> R + Sync) -> Vec<R> {
    map_with(in_threads, inputs, call)
}

/// Like [`at_once`], but it starts no further calls after a failure.
pub(crate) fn try_at_once<T: Sync, R: Send, E: Send>(
    inputs: &[T],
    call: impl Fn(&T) -> Result<R, E> + Sync,
) -> Result<Vec<R>, E> {
    inputs.chunks(MOST_AT_ONCE).flat_map(|chunk| at_once(chunk, &call)).collect()
}

/// Runs the tasks in groups of [`MOST_AT_ONCE`]. The current thread takes the first task of each group.
fn in_threads(tasks: Vec<Task>) {
    let mut tasks = tasks.into_iter();
    while let Some(first) = tasks.next() {
        thread::scope(|scope| {
            let others = Vec::from_iter(tasks.by_ref().take(MOST_AT_ONCE - 1).map(|task| scope.spawn(task)));
            first();
            others.into_iter().for_each(joined);
        });
    }
}

fn joined<T>(thread: thread::ScopedJoinHandle<T>) -> T {
    thread.join().unwrap_or_else(|cause| std::panic::resume_unwind(cause))
}
