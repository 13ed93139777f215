//! `cargo test` tries a sample of the hostile words, of the random values, of the failures of servers, and of the events that
//! disturb a run. The long run tries all of them, or more.

use crate::support::binary::{finish, repository};

trials![; long: failures_in_every_state, failures_through_more_commands, failures_at_every_write_of_a_class_change, interference_at_every_moment, interference_in_a_dense_sample, values_take_every_hostile_word, values_at_random_are_refused_or_rendered];

fn interference_at_every_moment() {
    passes("apply::interference::", "fewer_brokers", ("CPGEN_INTERFERENCE", "1"));
}

/// For the core, of whose three hours the whole test would take half.
fn interference_in_a_dense_sample() {
    passes("apply::interference::", "fewer_brokers", ("CPGEN_INTERFERENCE", "11"));
}

fn failures_in_every_state() {
    passes("apply::failures::decisions::", "with_zookeeper", ("CPGEN_LONG", "1"));
}

fn failures_through_more_commands() {
    passes("apply::failures::commands::", "with_zookeeper", ("CPGEN_FAILURES", "20"));
}

fn failures_at_every_write_of_a_class_change() {
    passes("apply::failures::classes::after_a_kill", "a_revert_needs_its_own_keys", ("CPGEN_LONG", "1"));
}

fn values_take_every_hostile_word() {
    passes("values::hostile::", "hostile_words_end_in_findings_or_come_out_unchanged", ("CPGEN_LONG", "1"));
}

fn values_at_random_are_refused_or_rendered() {
    passes("values::fuzz::random_", "random_settings_are_refused_or_rendered", ("CPGEN_LONG", "1"));
}

/// Runs the tests that `filter` matches at the size that a variable gives them. `expected` must be among them.
fn passes(filter: &str, expected: &str, (variable, value): (&str, &str)) {
    let mut cargo = crate::cargo::command();
    cargo.args(["test", "--locked", "--test", "tests", "--", filter]).current_dir(repository());
    cargo.env(variable, value);
    let run = finish(cargo, b"");
    let has_passed = run.stdout.contains(&format!("{expected} ... ok"));
    assert!(run.code == 0 && has_passed, "{}\n{}", run.stdout, run.stderr);
}
