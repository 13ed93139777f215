//! `cargo test` and the gate try a sample of each sweep. The long run tries all of its cases: see `tests/support/sweep.rs`.

use crate::support::binary::{finish, repository};

trials![
    ; long:
    failures_in_every_state,
    failures_through_more_commands,
    failures_at_every_write_of_a_class_change,
    interference_at_every_moment,
    interference_in_a_dense_sample,
    values_take_every_hostile_word,
    values_at_random_are_refused_or_rendered,
    others_try_every_case,
];

const INTERFERENCE: &str = "apply::interference::";
const STATES: &str = "apply::failures::decisions::";
const COMMANDS: &str = "apply::failures::commands::";
const CLASS_CHANGE: &str = "apply::failures::classes::after_a_kill";
const HOSTILE_WORDS: &str = "values::hostile::";
const RANDOM_VALUES: &str = "values::fuzz::";

fn interference_at_every_moment() {
    passes(&[INTERFERENCE], "fewer_brokers", "all");
}

/// For the core, of whose three hours the whole test would take half.
fn interference_in_a_dense_sample() {
    passes(&[INTERFERENCE], "fewer_brokers", "core");
}

fn failures_in_every_state() {
    passes(&[STATES], "with_zookeeper", "all");
}

fn failures_through_more_commands() {
    passes(&[COMMANDS], "with_zookeeper", "all");
}

fn failures_at_every_write_of_a_class_change() {
    passes(&[CLASS_CHANGE], "a_revert_needs_its_own_keys", "all");
}

fn values_take_every_hostile_word() {
    passes(&[HOSTILE_WORDS], "hostile_words_end_in_findings_or_come_out_unchanged", "all");
}

fn values_at_random_are_refused_or_rendered() {
    passes(&[RANDOM_VALUES], "random_settings_are_refused_or_rendered", "all");
}

/// Runs all other tests, so that a new sweep is in the long run without an entry here.
fn others_try_every_case() {
    let skipped = [INTERFERENCE, STATES, COMMANDS, CLASS_CHANGE, HOSTILE_WORDS, RANDOM_VALUES];
    passes(&skipped.map(|filter| ["--skip", filter]).concat(), "no_mix_of_signs_panics", "all");
}

/// Runs the tests that `arguments` choose, with sweeps of this size. `expected` must be among them.
fn passes(arguments: &[&str], expected: &str, size: &str) {
    let mut cargo = crate::cargo::command();
    cargo.args(["test", "--locked", "--test", "tests", "--"]).args(arguments).current_dir(repository());
    cargo.env("CPGEN_SWEEP", size);
    let run = finish(cargo, b"");

    let has_passed = run.stdout.contains(&format!("{expected} ... ok"));
    assert!(run.code == 0 && has_passed, "{}\n{}", run.stdout, run.stderr);
}
