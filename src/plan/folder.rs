//! A plan on disk.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::Path;

use anyhow::{Context, Result, bail};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::format::{FORMAT, Plan};
use super::page::{MARK, PAGE, pages};
use super::{Saved, Written, sync};
use crate::check::Checked;
use crate::emit::{self, Fleet, Spool, kustomization};
use crate::manifest::Object;

/// The list of stages and actions.
pub const PLAN: &str = "plan.json";
/// The values at the end, from which `cpgen apply` plans the next change.
const VALUES: &str = "values.json";
/// The values of the other folders, from which it plans if the user leaves this plan halfway. Older versions wrote none.
const STAGE_VALUES: &str = "stage-values.json";

#[derive(Deserialize, Serialize)]
struct StageValues {
    format: u32,
    folders: BTreeMap<String, Saved>,
}

/// The list of a stage's files. Kustomize and Argo CD know this name too. `kubectl apply -R -f` skips a file without an
/// extension, and would fail at `kustomization.yaml`.
const KUSTOMIZATION: &str = "Kustomization";

/// Returns a file that writing the plan would replace, and that cpgen has not written.
pub fn foreign(root: &Path, written: &Written) -> Option<String> {
    let has_other = |path: &Path, is_ours: &dyn Fn(&str) -> bool| {
        fs::read_to_string(path).is_ok_and(|text| !is_ours(&text)).then(|| path.display().to_string())
    };
    let has_format = |text: &str| serde_json::from_str::<Value>(text).is_ok_and(|file| file["format"].is_u64());
    let mut pages = written.folders.keys().map(|name| root.join(name).join(PAGE)).chain([root.join(PAGE)]);
    let page = pages.find_map(|path| has_other(&path, &|text| text.starts_with(MARK)));
    page.or_else(|| [PLAN, VALUES, STAGE_VALUES].iter().find_map(|name| has_other(&root.join(name), &has_format)))
}

/// Writes all folders and pages, and removes those of an earlier plan.
pub fn write(root: &Path, written: &Written, waits: fn(&Path)) -> Result<emit::Written> {
    let failed = |error: emit::DirectoryError| anyhow::anyhow!("{error}");
    let spool = Spool::new(root).map_err(failed)?;
    let mut folders = BTreeMap::new();
    for (name, folder) in &written.folders {
        let mut list = Object { template: KUSTOMIZATION.to_owned(), ..kustomization(&folder.checked).map_err(failed)? };
        let stage = written.plan.stages.iter().find(|stage| stage.edge.folder == *name);
        let access = stage.map(|stage| sync::await_rollouts(&stage.edge, folder.checked.objects(), &mut list.value));
        let checked = access.into_iter().flatten().chain([list]).fold(folder.checked.clone(), Checked::with);
        folders.insert(name.clone(), spool.add(&checked).map_err(failed)?);
    }
    let fleet = Fleet::open(root, &folders, &spool, waits).map_err(failed)?;
    // Without this file no run takes a half-written folder for a plan.
    match fs::remove_file(root.join(PLAN)) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => bail!("cannot remove {PLAN}: {error}"),
        _ => {}
    }
    for gone in fleet.gone().map(|name| root.join(name).join(PAGE)) {
        if fs::read_to_string(&gone).is_ok_and(|text| text.starts_with(MARK)) {
            fs::remove_file(&gone).with_context(|| format!("cannot remove {}", gone.display()))?;
        }
    }
    // Reviewers read the pages, which have each stage's diff.
    let mut generated: Vec<String> = folders.keys().map(|name| format!("/{name}/**")).collect();
    generated.extend([PLAN, VALUES, STAGE_VALUES].map(|file| format!("/{file}")));
    generated.push(format!("!/*/{PAGE}"));
    let result =
        fleet.write_marking(true, Some(&Vec::from_iter(generated.iter().map(String::as_str)))).map_err(failed)?;
    // The start of a restore or a takeover has no objects, and so no values.
    let rendered = written.folders.iter().filter(|(_, folder)| !folder.checked.objects().is_empty());
    let mut values: BTreeMap<String, Saved> =
        rendered.filter_map(|(name, folder)| Some((name.clone(), folder.side.as_ref()?.save()))).collect();
    let end = written.plan.stages.last().and_then(|stage| values.remove(&stage.edge.folder));
    let files = [
        (VALUES, serde_json::to_string(&end)?),
        (STAGE_VALUES, serde_json::to_string(&StageValues { format: 1, folders: values })?),
        (PLAN, serde_json::to_string_pretty(&written.plan)?),
    ];
    for (path, text) in pages(root, written).into_iter().chain(files.map(|(name, text)| (root.join(name), text + "\n")))
    {
        replace(&path, &text).with_context(|| format!("cannot write {}", path.display()))?;
    }
    Ok(result)
}

fn replace(path: &Path, text: &str) -> io::Result<()> {
    // A temporary file of the library would be readable by its owner alone.
    let create = |temporary: &Path| fs::File::create_new(temporary);
    let mut file = tempfile::Builder::new().make_in(path.parent().unwrap_or(Path::new(".")), create)?;
    file.write_all(text.as_bytes())?;
    Ok(file.persist(path).map(drop)?)
}

/// Reads the stages of a plan, and the values of the folders for which it has them.
pub fn read(root: &Path) -> Result<(Plan, BTreeMap<String, Saved>)> {
    let path = root.join(PLAN);
    let text = |path: &Path| fs::read_to_string(path).map(|text| text.trim_start_matches('\u{feff}').to_owned());
    let broken = || format!("{} is broken; write the plan again", path.display());
    let file: Value = serde_json::from_str(&text(&path).with_context(|| format!("cannot read {}", path.display()))?)
        .with_context(broken)?;
    if let Some(newer) = file["format"].as_u64().filter(|format| *format > u64::from(FORMAT)) {
        bail!("{} has format {newer}; use the version of cpgen that has written it", path.display());
    }
    let plan: Plan = serde_json::from_value(file).with_context(broken)?;
    let is_name = |folder: &str| !folder.is_empty() && folder.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    if plan.stages.is_empty() || !is_name(&plan.start) || !plan.edges().all(|edge| is_name(&edge.folder)) {
        bail!(broken());
    }
    let [end, others] = [VALUES, STAGE_VALUES].map(|name| text(&root.join(name)).unwrap_or_default());
    let others = serde_json::from_str::<StageValues>(&others).ok().filter(|others| others.format == 1);
    let mut values = others.map(|others| others.folders).unwrap_or_default();
    values.extend(plan.stages.last().map(|stage| stage.edge.folder.clone()).zip(serde_json::from_str(&end).ok()));
    Ok((plan, values))
}
