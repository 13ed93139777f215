//! What the folder of `cpgen apply DIR` holds: a plan, a whole platform, or a part of one.
//!
//! Only a whole platform may prune. `cpgen render` says in [`MARK`] what it has written. A folder without that file, such as a copy
//! or one of an earlier release, is whole if it has each object that its own values render. In doubt, it is a part.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::Arc;

use kube_verdict::source::{Findings, Source};
use kube_verdict::verdict::Exceptions;
use kube_verdict::yaml;
use serde_json::{Value, json};

use super::{Failure, files};
use crate::apply::LoadedPlan;
use crate::check::Checked;
use crate::emit::directory::listing;
use crate::manifest::{Manifests, Object, component_label, config_maps, is_carried_values, is_runner, rank};
use crate::model::defaults;
use crate::pipeline::{self, carried};
use crate::plan::folder::{self, PLAN};
use crate::render::Templates;
use crate::values::{from_value, layer};

/// It has no extension, so that no tool takes it for a manifest. It is in the list of files, so it goes with the others.
const MARK: &str = ".cpgen-render";
const FORMAT: u32 = 1;

pub(super) enum Folder<'p> {
    /// A plan, or its stage at the position `only`. `root` is the folder of the whole plan, as the user would write it.
    Plan { plan: LoadedPlan, only: Option<usize>, root: &'p Path },
    /// Manifests in the order in which they are applied.
    Rendered { objects: Vec<Object>, is_whole: bool },
}

/// Returns the file that says whether a render has written a whole platform.
pub(super) fn mark(is_whole: bool) -> Object {
    Object { template: MARK.to_owned(), value: json!({ "format": FORMAT, "wholePlatform": is_whole }) }
}

impl Folder<'_> {
    pub(super) fn read(path: &Path) -> Result<Folder<'_>, Failure> {
        let absolute = path.canonicalize().map_err(|error| Failure::io("read", path, error))?;
        if !absolute.is_dir() {
            return Err(Failure::Usage(format!("{0} is no folder; for a values file, write `-f {0}`", path.display())));
        }
        let Some(root) = absolute.ancestors().take(2).find(|folder| folder.join(PLAN).exists()) else {
            if absolute.join(listing::PLATFORMS).exists() {
                return Err(Failure::Usage(format!(
                    "{} has several platforms, or is a plan without {PLAN}; apply one folder in it after another, in the order of its README",
                    path.display()
                )));
            }
            let objects = objects(path)?;
            return Ok(Folder::Rendered { is_whole: is_whole(path, &objects), objects });
        };
        let (plan, values) = folder::read(root).map_err(|error| Failure::Usage(format!("{error:#}")))?;
        let name = absolute.file_name().unwrap_or_default().to_string_lossy();
        let only = match plan.position(&name) {
            _ if root == absolute => None,
            Some(position) => Some(position),
            None => {
                return Err(Failure::Usage(format!("{name} is no stage of the plan; for a rollback, pass --rollback")));
            }
        };
        let mut folders = BTreeMap::new();
        for name in plan.edges().map(|edge| &edge.folder).chain([&plan.start]) {
            if !folders.contains_key(name) {
                folders.insert(name.clone(), Arc::new(Manifests::of(objects(&root.join(name))?)));
            }
        }
        let root = path
            .parent()
            .filter(|_| only.is_some())
            .map_or(path, |parent| if parent == Path::new("") { Path::new(".") } else { parent });
        Ok(Folder::Plan { plan: LoadedPlan { plan, folders: Arc::new(folders), values }, only, root })
    }
}

/// Reads the manifests of a rendered folder, in the order in which they are applied.
fn objects(folder: &Path) -> Result<Vec<Object>, Failure> {
    // A file that is missing would be pruned from the cluster.
    let listed = fs::read_to_string(folder.join(listing::FILES)).unwrap_or_default();
    let mut listed = listed.lines().filter(|line| *line != MARK).map(|line| folder.join(line));
    if let Some(missing) = listed.find(|file| !file.exists()) {
        return Err(Failure::Usage(format!("{} is missing; write the folder again", missing.display())));
    }
    let mut objects = Vec::new();
    for file in files::below(&[folder.to_owned()], &[], "-")? {
        let source = file.read().map_err(|error| Failure::io("read", &file.path, error))?;
        let template = file.path.strip_prefix(folder).unwrap_or(&file.path).display().to_string();
        let all = yaml::read(&source)?
            .into_iter()
            .map(|document| Object { template: template.clone(), value: document.value });
        objects.extend(all.filter(|object| object.kind() != "Kustomization" && !is_runner(&object.value)));
    }
    objects.sort_by_cached_key(rank);
    Ok(objects)
}

fn is_whole(folder: &Path, objects: &[Object]) -> bool {
    let Ok(text) = fs::read_to_string(folder.join(MARK)) else { return has_all_of_its_values(objects) };
    let documents = yaml::read(&Source::new(MARK, text)).unwrap_or_default();
    // Without the list, nothing has shown that all files are still there.
    documents.first().is_some_and(|document| document.value == mark(true).value)
        && (folder.join(listing::FILES).exists() || has_all_of_its_values(objects))
}

/// False for the manifests of releases before 0.3, which carry no values: a part of them looks like a smaller platform.
fn has_all_of_its_values(objects: &[Object]) -> bool {
    let carried = objects.iter().find(|object| is_carried_values(&object.value));
    let Some(expected) = carried.and_then(|config_map| render(&config_map.value)) else { return false };
    let present: BTreeSet<(&str, &str)> = objects.iter().map(identity).collect();
    // The carried values lack topics, users and their like, so they need not render the Job that these objects serve.
    let provisions = objects
        .iter()
        .any(|object| component_label(&object.value) == "provisioning" && !object.name().ends_with("-index"));

    // Another release may have split its jars otherwise, so a jar is missing only if one of these pods mounts it.
    let mounted: BTreeSet<&str> = objects.iter().flat_map(|object| config_maps(&object.value)).collect();
    let is_needed = |object: &&Object| object.value["binaryData"].is_null() || mounted.contains(object.name());
    expected.objects().iter().filter(is_needed).all(|object| present.contains(&identity(object)))
        && (!provisions || present.contains(&("Job", "provisioning")))
}

/// Returns the objects of carried values, with the built-in templates.
fn render(config_map: &Value) -> Option<Checked> {
    let tree = carried::open(config_map, defaults()).ok()?;
    // A patch adds no object, and its target may be one that only the complete values render.
    let mut overlay = json!({ "patches": [] });
    // Queries are withheld, and headless ksqlDB must have some.
    let (ksql, queries) = (tree.get(&["ksql"])?.to_json(), json!({ "configMap": { "name": "any", "key": "any" } }));
    if ksql["mode"] == "headless" {
        overlay["ksql"]["queries"] = queries.clone();
    }
    let clusters = ksql["clusters"].as_object().into_iter().flatten();
    for (name, _) in clusters.filter(|(_, cluster)| cluster["mode"] == "headless") {
        overlay["ksql"]["clusters"][name]["queries"] = queries.clone();
    }
    let findings = &mut Findings::default();
    let tree = layer(tree, from_value(overlay), findings);
    let (_, platform) =
        pipeline::platform::<Findings>(&tree, None, |_, _| Ok(()), &Exceptions::new("cpgen"), findings).ok()?;
    pipeline::manifests(&platform, &Templates::default(), findings).ok()
}

/// The name of a Job ends in the checksum of its content, so its component stands for it.
fn identity(object: &Object) -> (&str, &str) {
    (object.kind(), if object.kind() == "Job" { component_label(&object.value) } else { object.name() })
}
