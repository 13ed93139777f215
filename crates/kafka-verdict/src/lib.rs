#![doc = include_str!("../README.md")]

pub mod change;
#[doc(hidden)]
pub mod dialect;
mod judge;
pub mod lint;
mod platform;
pub mod properties;
pub mod property;
pub mod rules;
pub mod schema;
pub mod sql;
pub mod topic;
