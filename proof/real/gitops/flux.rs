//! The Kustomizations of the manual, applied with Flux's own library. Each look at the verdict reconciles them once.

use anyhow::{Context, Result};
use serde_json::Value;

use super::{Repository, Tool, Verdict, example};
use crate::real::build::go;
use crate::real::cluster::Cluster;

pub struct Flux<'a>(pub &'a Cluster);

impl Tool for Flux<'_> {
    fn verdict(&self, repository: &Repository) -> Result<(Verdict, String)> {
        let program = go::build("add-ons")?.join("flux");
        // The second Kustomization depends on the first.
        for kustomization in example("flux-runner.yaml")?.iter().filter(|object| object["kind"] == "Kustomization") {
            let text =
                |pointer: &str| kustomization.pointer(pointer).and_then(Value::as_str).context("no Kustomization");
            let (name, path) = (text("/metadata/name")?, text("/spec/path")?);
            let line = format!("kubectl kustomize {path} | '{}' {name} .git/{name}.inventory", program.display());
            let report: Value = self.0.shell(repository.folder(), &line)?.parse()?;
            let verdicts =
                [("failed", Verdict::Failed), ("progressing", Verdict::Progressing), ("changed", Verdict::Progressing)];
            if let Some((_, verdict)) = verdicts.into_iter().find(|(field, _)| !report[field].is_null()) {
                return Ok((verdict, format!("{name}: {report}")));
            }
        }
        Ok((Verdict::Synced, "both Kustomizations are Ready".to_owned()))
    }
}
