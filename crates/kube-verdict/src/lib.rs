#![doc = include_str!("../README.md")]

pub mod admission;
#[doc(hidden)]
pub mod cel;
mod defaults;
pub mod diff;
pub mod merge_key;
pub mod pod;
pub mod references;
pub mod report;
pub mod rules;
pub mod schema;
pub mod source;
pub mod text;
mod validation;
pub mod verdict;
pub mod yaml;

pub use defaults::drop_nulls;
pub use schema::Minor;
pub use source::{Finding, Place, Source};
pub use validation::schedule_problem;
pub use verdict::{Examiner, Verdict};

/// Items that earlier releases of cpgen made public.
#[doc(hidden)]
pub mod moved {
    pub use crate::defaults::{fill, stored, tidied};
    pub use crate::validation::{Errors, Judge, Value, judge_of, validate};
}
