//! Argo CD and Flux, and the Git repository that they follow.

pub mod argocd;
pub mod flux;
mod repository;

use std::fs;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde::Deserialize;
use serde_json::Value;

use crate::real::cluster::process::wait;
use crate::real::platform::project;
pub use repository::Repository;

/// The namespace in the manual's examples.
pub const NAMESPACE: &str = "kafka-prod";

/// What a tool reports about the latest commit.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Verdict {
    Progressing,
    /// Degraded, or not Ready because an object has failed.
    Failed,
    /// Applied, healthy and without drift.
    Synced,
}

/// A tool that applies the folder `prod` of a repository.
pub trait Tool {
    /// Returns the verdict, and the details for an error message.
    fn verdict(&self, repository: &Repository) -> Result<(Verdict, String)>;

    /// Does what the manual says to let a new commit replace a runner that still works.
    fn preempt(&self) -> Result<()> {
        Ok(())
    }

    /// Waits until `check` passes.
    fn until(&self, repository: &Repository, what: &str, check: &mut dyn FnMut(Verdict) -> Result<()>) -> Result<()> {
        eprintln!("waiting for {what}");
        wait(what, Duration::from_secs(900), || {
            std::thread::sleep(Duration::from_secs(3));
            let (verdict, details) = self.verdict(repository)?;
            check(verdict).map_err(|error| error.context(details))
        })
    }

    fn reports(&self, repository: &Repository, wanted: Verdict) -> Result<()> {
        self.until(repository, &format!("{wanted:?} at `{}`", repository.subject()?), &mut |verdict| {
            ensure!(verdict == wanted, "it is {verdict:?}");
            Ok(())
        })
    }
}

/// Returns the objects of a file in `docs/examples/gitops`.
fn example(file: &str) -> Result<Vec<Value>> {
    let text = fs::read_to_string(project(&format!("docs/examples/gitops/{file}")))?;
    Ok(serde_yaml::Deserializer::from_str(&text).map(Value::deserialize).collect::<Result<_, _>>()?)
}
