//! All tests that need only Rust and bash. `proof/` has the tests that need more.

mod apply;
mod change;
mod check;
mod commands;
mod import;
mod model;
mod passwords;
mod plan;
mod project;
mod reference;
mod releases;
mod render;
mod scripts;
mod status;
mod support;
mod values;
mod workload;

use cpgen_test_allocator as _;
