//! `cargo test` tries a quarter of the hostile words in each field of the values, and a quarter of the random values.
//! The long run tries all of them.

use std::process::Command;

use crate::support::binary::{finish, project};

trials![; long: every_field_takes_every_word, random_values_are_refused_or_rendered];

/// Variables that cargo gives to a test. Some build scripts watch them, so a second cargo would build everything again.
const OF_CARGO: [&str; 3] = ["CARGO_PKG_", "CARGO_MANIFEST_", "OUT_DIR"];

fn every_field_takes_every_word() {
    passes("values::hostile::", "hostile_words_end_in_findings_or_come_out_unchanged");
}

fn random_values_are_refused_or_rendered() {
    passes("values::fuzz::random_", "random_settings_are_refused_or_rendered");
}

/// Runs the tests that `filter` matches at their full size. `expected` must be among them.
fn passes(filter: &str, expected: &str) {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["test", "--locked", "--test", "tests", "--", filter]).current_dir(project(""));
    for (name, _) in std::env::vars_os() {
        if OF_CARGO.iter().any(|start| name.to_string_lossy().starts_with(start)) {
            cargo.env_remove(name);
        }
    }
    cargo.env("CPGEN_LONG", "1");
    let run = finish(cargo, b"");
    let has_passed = run.stdout.contains(&format!("{expected} ... ok"));
    assert!(run.code == 0 && has_passed, "{}\n{}", run.stdout, run.stderr);
}
