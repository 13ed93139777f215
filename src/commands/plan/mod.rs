//! Plans for changes that need several steps: a folder of manifests for each step, and a page that says what happens.

mod controllers;
mod kraft;
mod page;

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

use kube_verdict::source::{Findings, counted};
use kube_verdict::verdict::Exceptions;

use super::render::{judged, summary, templates, waiting};
use super::{Failure, Output, exceptions, input};
use crate::check::Checked;
use crate::cli::{Input, Plan, PlanInput};
use crate::emit::{Fleet, Spool, kustomization};
use crate::manifest::Object;
use crate::model::resolved::Instance;
use crate::render::Templates;

/// The list of a stage's files. Kustomize and Argo CD know this name too. `kubectl apply -R -f` skips a file without an
/// extension, and would fail at `kustomization.yaml`.
const KUSTOMIZATION: &str = "Kustomization";

/// Runs `cpgen plan`.
pub fn run(args: &Plan, output: &mut Output) -> Result<(), Failure> {
    match args {
        Plan::Kraft(args) => kraft::run(args, output),
        Plan::Controllers(args) => controllers::run(args, output),
    }
}

/// One step of a plan.
#[derive(Default)]
struct Stage {
    /// The name of its folder: `2-controllers`.
    folder: &'static str,
    /// The folder of the stage that it follows, if that is not the one before it in the list.
    after: Option<&'static str>,
    /// A short title: `Copy the metadata`.
    title: &'static str,
    /// The values that differ from the user's, as for `--set`.
    set: Vec<String>,
    /// The text above the commands: changes, duration, effects on clients.
    about: String,
    /// The text below the commands: steps that are left when the stage is complete.
    then: String,
    /// The text about the way back.
    back: String,
    /// The stages that lead back, if they are not the one before this.
    returns: &'static [&'static str],
    /// Commands after them, or none.
    removes: String,
}

/// The input of all stages, and the folder of the plan.
struct Start<'a> {
    input: Input,
    templates: Templates,
    exceptions: Exceptions,
    output_dir: &'a Path,
}

impl Start<'_> {
    fn new<'a>(args: &'a PlanInput, output: &mut Output) -> Result<Start<'a>, Failure> {
        Ok(Start {
            templates: templates(&args.templates, &args.input)?,
            input: input::require(&args.input, output)?,
            exceptions: exceptions::read(&args.exceptions)?,
            output_dir: &args.output_dir,
        })
    }
}

/// Returns the flag of `kubectl` for a namespace: ` -n streaming`.
fn in_namespace(name: Option<&str>) -> String {
    name.map(|name| format!(" -n {name}")).unwrap_or_default()
}

/// Returns the names of the claims of some pods, for `kubectl`.
fn claims(instance: &Instance, pods: Range<u32>) -> String {
    let names = instance.storage.claims.iter().flat_map(|claim| {
        let own = pods.clone();
        own.map(move |pod| format!("{}-{}-{pod}", claim.name, instance.name))
    });
    names.collect::<Vec<_>>().join(" ")
}

/// A stage with its manifests.
struct Rendered {
    stage: Stage,
    checked: Checked,
}

/// Renders all stages, and writes each to its folder. `title` and `about` begin the page of the whole plan.
fn write(start: &Start, title: &str, about: &str, stages: Vec<Stage>, output: &mut Output) -> Result<(), Failure> {
    let mut rendered = Vec::new();
    let mut warnings = Findings::default();
    for stage in stages {
        let mut own = start.input.clone();
        own.set.extend(stage.set.iter().cloned());
        let mut findings = Findings::default();
        let tree = input::tree(&own, &mut findings)?;
        let (_, checked) = judged(&tree, &own, &start.templates, &start.exceptions, &mut findings)?;
        // The pages say when to remove a section that a later stage no longer uses.
        warnings.extend(findings.into_iter().filter(|found| rendered.is_empty() || found.rule != "unused-section"));
        let list = Object { template: KUSTOMIZATION.to_owned(), ..kustomization(&checked)? };
        rendered.push(Rendered { stage, checked: checked.with(list) });
    }
    output.warn(warnings);
    let spool = Spool::new(start.output_dir)?;
    let mut folders = BTreeMap::new();
    for one in &rendered {
        folders.insert(one.stage.folder.to_owned(), spool.add(&one.checked)?);
    }
    let pages = page::pages(start.output_dir, title, about, &rendered);
    for (path, _) in &pages {
        page::check(path)?;
    }
    let written = Fleet::open(start.output_dir, &folders, &spool, waiting)?.write(true)?;
    for (path, text) in &pages {
        std::fs::write(path, text).map_err(|error| Failure::io("write", path, error))?;
    }
    let total = format!("{}, {}", counted(rendered.len(), "stage"), summary(&written, start.output_dir));
    output.messages.push_str(&format!("{total}read {} first\n", start.output_dir.join("README.md").display()));
    Ok(())
}
