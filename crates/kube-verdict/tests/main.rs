//! The crate gives the answers that API servers and kubectl have given. `proof/` asks them again.

mod admission;
mod diff;
mod exceptions;
mod references;
mod rules;
mod units;
mod validation;
mod yaml;

#[allow(dead_code, reason = "the tests of cpgen use more of it")]
#[path = "../../../tests/support/sweep.rs"]
mod sweep;
