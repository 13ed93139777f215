//! The pages of a plan: one for each stage, and one that lists them.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Rendered, Stage, in_namespace};
use crate::check::Checked;
use crate::commands::Failure;
use crate::manifest::Object;
use crate::model::resolved::{PLATFORM_LABEL, STAGE_LABEL};

/// The first line of each page.
const MARK: &str = "<!-- Written by `cpgen plan`, which replaces this file. -->\n";

/// Returns the path and the text of each page.
pub fn pages(folder: &Path, title: &str, about: &str, stages: &[Rendered]) -> Vec<(PathBuf, String)> {
    let mut table = String::from("| stage | what it does | pods that start or restart |\n|---|---|---|\n");
    let mut pages = Vec::new();
    for (number, Rendered { stage, checked }) in stages.iter().enumerate() {
        let before = match stage.after {
            Some(folder) => named(stages, folder),
            None => number.checked_sub(1).map(|number| &stages[number]),
        };
        let changed = changed(before.map(|one| &one.checked), checked);
        let pods: Vec<&str> = changed.iter().map(|object| object.name()).collect();
        let pods = if pods.is_empty() { "none".to_owned() } else { pods.join(", ") };
        table.push_str(&format!("| [{0}]({0}/README.md) | {1} | {pods} |\n", stage.folder, stage.title));
        let at = folder.join(stage.folder);
        let commands = commands(&at, checked, &changed);
        let text = format!(
            "{MARK}# {}\n\n{}\n\n```sh\n{commands}```\n\n{}## The way back\n\n{}\n{}",
            stage.title,
            stage.about,
            stage.then,
            stage.back,
            way_back(folder, stages, stage, checked)
        );
        pages.push((at.join("README.md"), text));
    }
    pages.push((folder.join("README.md"), format!("{MARK}# {title}\n\n{about}\n\n{table}")));
    pages
}

fn named<'a>(stages: &'a [Rendered], folder: &str) -> Option<&'a Rendered> {
    stages.iter().find(|one| one.stage.folder == folder)
}

/// Returns the commands that lead back from a stage, if its text does not say all.
fn way_back<'a>(folder: &Path, stages: &'a [Rendered], stage: &Stage, mut from: &'a Checked) -> String {
    let mut text = String::new();
    for to in stage.returns.iter().filter_map(|name| named(stages, name)) {
        let changed = changed(Some(from), &to.checked);
        text.push_str(&commands(&folder.join(to.stage.folder), &to.checked, &changed));
        from = &to.checked;
    }
    text.push_str(&stage.removes);
    if text.is_empty() { text } else { format!("\n```sh\n{text}```\n") }
}

/// Refuses to replace a page that cpgen did not write.
pub fn check(path: &Path) -> Result<(), Failure> {
    match fs::read_to_string(path) {
        Ok(text) if !text.starts_with(MARK) => {
            Err(Failure::Usage(format!("{} is not from cpgen; choose another --output-dir", path.display())))
        }
        _ => Ok(()),
    }
}

/// Returns the workloads whose pods differ from those of the stage before.
fn changed<'a>(before: Option<&Checked>, after: &'a Checked) -> Vec<&'a Object> {
    let is_same = |object: &Object| {
        let old = before?.objects().iter().find(|old| old.id() == object.id())?;
        Some(old.value["spec"]["template"] == object.value["spec"]["template"])
    };
    let workloads = after.objects().iter().filter(|object| ["StatefulSet", "Deployment"].contains(&object.kind()));
    workloads.filter(|object| before.is_some() && is_same(object) != Some(true)).collect()
}

/// Returns the commands that run a stage, and wait until it is complete.
fn commands(folder: &Path, checked: &Checked, changed: &[&Object]) -> String {
    let namespace = |object: &Object| in_namespace(object.namespace());
    // The name of a Job changes with its content.
    let is_own =
        |object: &&Object| object.kind() == "Job" && object.value["metadata"]["labels"].get(STAGE_LABEL).is_some();
    let jobs = checked.objects().iter().filter(is_own).map(|job| {
        let labels = &job.value["metadata"]["labels"];
        let chosen = [PLATFORM_LABEL, STAGE_LABEL].map(|name| Some(format!("{name}={}", labels.get(name)?.as_str()?)));
        format!("job{} -l {}", namespace(job), chosen.into_iter().flatten().collect::<Vec<_>>().join(","))
    });
    let jobs: Vec<String> = jobs.collect();
    let rollout = |object: &&Object| {
        let (id, namespace) = (object.id().to_lowercase(), namespace(object));
        format!("kubectl rollout status {id}{namespace} --timeout=2h\n")
    };
    // A Job that has ended would not run again.
    let mut text: String = jobs.iter().map(|job| format!("kubectl delete {job}\n")).collect();
    text.push_str(&format!("kubectl apply -R -f {}\n", folder.display()));
    text.extend(changed.iter().map(rollout));
    text.extend(jobs.iter().map(|job| format!("kubectl wait {job} --for=condition=complete --timeout=2h\n")));
    text
}
