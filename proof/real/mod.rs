//! Tests the rendered manifests on a real Kubernetes with real Kafka: admission, scheduling, start, rollouts and
//! failures.
//!
//! `cargo test --test proof -- real` runs the cases of the gate. `CPGEN_REAL=all` runs everything, on the newest and the oldest version and with all
//! control runs, and `.ci/long` does so in parts. `CPGEN_REAL=existing` uses the cluster of the current kubeconfig.

mod applier;
pub mod build;
mod cases;
mod client;
pub mod cluster;
mod gitops;
mod governed;
pub mod lanes;
mod laptop;
mod nginx;
mod platform;
pub mod prometheus;
mod recorder;
mod sandbox;
mod shop;
mod snapshots;
mod stand;
mod table;
mod timeline;
mod values;
mod watch;

use std::collections::BTreeSet;

use anyhow::{Result, bail};
use libtest_mimic::Arguments;

pub use cases::{long_titles, run, trials};
pub use sandbox::{Sandbox, is_inside};

/// The set of cases to run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Scope {
    /// The cases that every change has to pass.
    Gate,
    /// All cases, on the newest and the oldest Kubernetes.
    All,
    /// The cases that work on an existing cluster.
    Existing,
}

impl Scope {
    /// Reads the scope from `CPGEN_REAL`.
    pub fn from_environment() -> Result<Scope> {
        match std::env::var("CPGEN_REAL").as_deref() {
            Ok("gate") | Err(_) => Ok(Scope::Gate),
            Ok("all") => Ok(Scope::All),
            Ok("existing") => Ok(Scope::Existing),
            Ok(other) => bail!("CPGEN_REAL is `{other}`: write gate, all or existing"),
        }
    }

    /// True in the long run.
    pub fn is_long() -> bool {
        matches!(Scope::from_environment(), Ok(Scope::All))
    }
}

/// Builds what the chosen cases need.
pub fn prepare(scope: Scope, arguments: &Arguments) -> Result<()> {
    let chosen = cases::chosen(scope, arguments);
    if chosen.is_empty() {
        return Ok(());
    }
    let missing = build::requirements();
    if !missing.is_empty() {
        bail!(
            "{} cases on a real Kubernetes did not run, because this machine lacks:\n  {}\n\
             They can run on an existing cluster: CPGEN_REAL=existing cargo test --test proof -- real",
            chosen.len(),
            missing.join("\n  ")
        );
    }
    cases::prepare(&chosen)
}

/// Prepares the chosen cases, and starts their sandboxes. Each uses the time that the others spend waiting.
pub fn start(scope: Scope, arguments: &Arguments) -> Result<Vec<Sandbox>> {
    prepare(scope, arguments)?;
    let parts = BTreeSet::from_iter(lanes::assign(&cases::chosen(scope, arguments), lanes::is_side_by_side()));
    parts.into_iter().map(Sandbox::start).collect()
}
