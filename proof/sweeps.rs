//! `cargo test` tries a sample of the hostile words, of the random values, and of the events that disturb a run. The long run
//! tries all of them.

use crate::support::binary::{finish, repository};

trials![; long: interference_at_every_moment, values_take_every_hostile_word, values_at_random_are_refused_or_rendered];

fn interference_at_every_moment() {
    passes("apply::interference::", "fewer_brokers");
}

fn values_take_every_hostile_word() {
    passes("values::hostile::", "hostile_words_end_in_findings_or_come_out_unchanged");
}

fn values_at_random_are_refused_or_rendered() {
    passes("values::fuzz::random_", "random_settings_are_refused_or_rendered");
}

/// Runs the tests that `filter` matches at their full size. `expected` must be among them.
fn passes(filter: &str, expected: &str) {
    let mut cargo = crate::cargo::command();
    cargo.args(["test", "--locked", "--test", "tests", "--", filter]).current_dir(repository());
    cargo.env("CPGEN_LONG", "1").env("CPGEN_INTERFERENCE", "1");
    let run = finish(cargo, b"");
    let has_passed = run.stdout.contains(&format!("{expected} ... ok"));
    assert!(run.code == 0 && has_passed, "{}\n{}", run.stdout, run.stderr);
}
