//! Computes on all cores.
//!
//! The compiler repeats much of rayon for each closure that it gets. These functions hand it boxed tasks, so that it is compiled once.

use rayon::prelude::*;

/// A piece of work that can run on another thread.
pub(crate) type Task<'a> = Box<dyn FnOnce() + Send + 'a>;

/// Runs tasks side by side, and returns when all have ended.
pub(crate) type Runner = fn(Vec<Task>);

/// Returns the results of `compute` in the order of the inputs.
pub(crate) fn map<T: Send, R: Send>(inputs: impl IntoIterator<Item = T>, compute: impl Fn(T) -> R + Sync) -> Vec<R> {
    map_with(in_pool, inputs, compute)
}

/// Like [`map`], on the threads of `runner`.
pub(crate) fn map_with<T: Send, R: Send>(
    runner: Runner,
    inputs: impl IntoIterator<Item = T>,
    compute: impl Fn(T) -> R + Sync,
) -> Vec<R> {
    let inputs = Vec::from_iter(inputs);
    let mut results: Vec<Option<R>> = Vec::new();
    results.resize_with(inputs.len(), || None);

    let compute = &compute;
    let mut tasks: Vec<Task> = Vec::with_capacity(inputs.len());
    for (input, result) in inputs.into_iter().zip(&mut results) {
        tasks.push(Box::new(move || *result = Some(compute(input))));
    }
    runner(tasks);

    results.into_iter().flatten().collect()
}

fn in_pool(tasks: Vec<Task>) {
    tasks.into_par_iter().for_each(|task| task());
}
