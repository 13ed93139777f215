//! Proofs that need a real Kubernetes, real Kafka, Go, Python or root. `cargo test` leaves them out; `cargo test --test
//! proof -- FILTER` runs them. A proof whose tools are missing fails and names them.

/// Defines `trials()`, which returns the functions as trials that are named after their paths. Those behind `long:` are
/// ignored outside the long run.
macro_rules! trials {
    [$($function:ident),* $(,)? $(; long: $($long:ident),+ $(,)?)?] => {
        pub fn trials() -> Vec<libtest_mimic::Trial> {
            vec![
                $($crate::trial(concat!(module_path!(), "::", stringify!($function)), $function),)*
                $($(
                    $crate::trial(concat!(module_path!(), "::", stringify!($long)), $long)
                        .with_ignored_flag(!$crate::real::Scope::is_long()),
                )+)?
            ]
        }
    };
}

mod avro;
mod boots;
mod builder;
mod cargo;
mod changes;
mod configurations;
mod decoding;
mod differential;
mod expressions;
mod go;
mod helm;
mod helm_values;
mod java;
mod kubeconform;
mod links;
mod long;
mod loopback;
mod mirror;
mod monitoring;
mod new_component;
mod offsets;
mod oracle;
mod pipelines;
mod properties;
mod provisioning;
mod python;
mod readback;
mod real;
mod sarif;
mod schemas;
mod semver;
mod servers;
mod settings;
mod sweeps;
mod times;

#[path = "../tests/import/cases.rs"]
mod chart_values;
#[allow(dead_code, reason = "the tests use more of it")]
#[path = "../tests/support/mod.rs"]
mod support;
#[path = "../tests/workload"]
mod workload {
    pub mod case;
    pub mod http;
    pub mod kafka;
    pub mod own;
    pub mod security;
    pub mod shared;
}

use std::process::ExitCode;

use anyhow::{Result, ensure};
use libtest_mimic::{Arguments, Trial};
use long::{Attempt, Part};
use real::Scope;

/// The kind of the trials that are not in the long run either.
const BY_HAND: &str = "by hand";

fn main() -> ExitCode {
    // Cargo starts this program in `tests/`, but paths in variables such as `CPGEN_MANIFESTS` are relative to the repository.
    std::env::set_current_dir(support::binary::repository()).expect("the repository exists");
    let arguments = Arguments::from_args();
    let scope = match scope() {
        Ok(scope) => scope,
        Err(error) => {
            eprintln!("error: {error}");
            return ExitCode::from(2);
        }
    };
    if std::env::var_os("CPGEN_STATUS").is_some() {
        return long::print_status().inspect_err(|error| eprintln!("error: {error:#}")).unwrap_or(ExitCode::FAILURE);
    }
    if arguments.list {
        let all = [chosen_trials(), real::trials(scope, &arguments)].into_iter().flatten().collect();
        return libtest_mimic::run(&arguments, all).exit_code();
    }
    if std::env::var_os("CPGEN_PREPARE").is_some() {
        // The gate builds what the cases need while other steps run.
        let prepared = real::prepare(scope, &arguments).inspect_err(|error| eprintln!("error: {error:#}"));
        return if prepared.is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE };
    }
    if real::is_inside() {
        return real::run(scope, &arguments);
    }
    if scope == Scope::Existing {
        let others = libtest_mimic::run(&arguments, chosen_trials());
        let real = real::run(scope, &arguments);
        return if others.has_failed() { others.exit_code() } else { real };
    }
    match run(scope, &arguments) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Reads the scope, and checks the part of the long run if one is named.
fn scope() -> Result<Scope> {
    let scope = Scope::from_environment()?;
    for part in Part::chosen()? {
        ensure!(scope == Scope::All, "CPGEN_PART needs CPGEN_REAL=all: run `.ci/long {}`", part.name);
        ensure!(part.has_cases(), "the part `{}` has no case", part.name);
    }
    Ok(scope)
}

/// Runs the cases on a real Kubernetes, which mostly wait, and the other trials beside them. Returns true if all passed.
fn run(scope: Scope, arguments: &Arguments) -> Result<bool> {
    // The cases take longest, so their builds get the whole machine.
    let sandboxes = real::start(scope, arguments);
    let mut passed = !libtest_mimic::run(arguments, chosen_trials()).has_failed();
    for sandbox in sandboxes? {
        passed &= sandbox.end()?;
    }
    Ok(passed)
}

fn trial(path: &str, run: impl FnOnce() + Send + 'static) -> Trial {
    let name = path.split_once("::").map_or(path, |(_, name)| name);
    let shown = name.to_owned();
    Trial::test(name, move || {
        let attempt = Attempt::begin(&shown);
        run();
        attempt.pass();
        Ok(())
    })
}

fn chosen_trials() -> Vec<Trial> {
    trials().into_iter().filter(|trial| Part::admits(trial.name())).collect()
}

/// Returns all trials that need no cluster. Long ones are first, so that short ones run beside them.
fn trials() -> Vec<Trial> {
    let all = [
        sweeps::trials(),
        differential::trials(),
        differential::corpus::trials(),
        servers::trials(),
        schemas::trials(),
        python::trials(),
        expressions::trials(),
        decoding::trials(),
        kubeconform::trials(),
        oracle::trials(),
        changes::trials(),
        provisioning::trials(),
        links::trials(),
        properties::trials(),
        settings::trials(),
        mirror::trials(),
        avro::trials(),
        boots::trials(),
        configurations::trials(),
        readback::trials(),
        sarif::trials(),
        pipelines::trials(),
        helm::trials(),
        helm_values::trials(),
        builder::trials(),
        monitoring::trials(),
        new_component::trials(),
        semver::trials(),
        long::trials(),
        real::lanes::trials(),
    ];
    all.into_iter().flatten().collect()
}
