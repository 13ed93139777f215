//! Cargo, for proofs that build or test the project.

use std::process::Command;

/// Variables that cargo gives to a test. Some build scripts watch them, so a second cargo would build everything again.
const SET_BY_CARGO: [&str; 3] = ["CARGO_PKG_", "CARGO_MANIFEST_", "OUT_DIR"];

/// Returns a cargo that reuses what the first one has built.
pub fn command() -> Command {
    without_its_variables(Command::new(env!("CARGO")))
}

/// The same for a script that calls cargo.
pub fn without_its_variables(mut command: Command) -> Command {
    for (name, _) in std::env::vars_os() {
        if SET_BY_CARGO.iter().any(|start| name.to_string_lossy().starts_with(start)) {
            command.env_remove(name);
        }
    }
    command
}
