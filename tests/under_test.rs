//! The `cpgen` command, as `src/main.rs` has it.

use std::process::ExitCode;

use cpgen_test_allocator as _;

fn main() -> ExitCode {
    cpgen::commands::main()
}
