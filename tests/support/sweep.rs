//! The size of the sweeps: tests that try many generated cases. `CPGEN_SWEEP` sets it for all of them.

use proptest::prelude::ProptestConfig;
use proptest::test_runner::RngSeed;

/// How many of its cases a sweep tries.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Size {
    /// A small fixed sample with each kind of case, and each case that has ever failed. It is the default.
    Small,
    /// A larger sample, for `.ci/run`.
    Gate,
    /// For `.ci/long core`: all cases, except where that takes more than half an hour.
    Core,
    /// All cases, for the long run.
    All,
}

/// Returns the size that `CPGEN_SWEEP` names.
pub fn size() -> Size {
    match std::env::var("CPGEN_SWEEP").as_deref() {
        Ok("small") | Err(_) => Size::Small,
        Ok("gate") => Size::Gate,
        Ok("core") => Size::Core,
        Ok("all") => Size::All,
        Ok(other) => panic!("CPGEN_SWEEP is `{other}`: write small, gate, core or all"),
    }
}

/// Returns the count or the stride that a sweep has at the current size.
pub fn pick<T>(small: T, gate: T, all: T) -> T {
    match size() {
        Size::Small => small,
        Size::Gate => gate,
        Size::Core | Size::All => all,
    }
}

/// Returns every nth case, beginning with the first. `small` and `gate` are the strides of these two sizes.
pub fn sample<T>(cases: impl IntoIterator<Item = T>, small: usize, gate: usize) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(pick(small, gate, 1))
}

/// Returns `sampled` outside the long run, and all cases in it. It suits tests that share their cases out among themselves.
pub fn one_or_all<T, const N: usize>(sampled: T, all: [T; N]) -> Vec<T> {
    match size() {
        Size::Small | Size::Gate => vec![sampled],
        Size::Core | Size::All => all.into(),
    }
}

/// Returns the configuration of a property test that has `count` cases in the long run. There, each run draws other cases.
pub fn random_cases(count: u32) -> ProptestConfig {
    let (cases, rng_seed) =
        pick((count / 16, RngSeed::Fixed(1)), (count / 8, RngSeed::Fixed(2)), (count, RngSeed::Random));
    ProptestConfig { cases, rng_seed, failure_persistence: None, ..ProptestConfig::default() }
}
