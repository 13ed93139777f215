//! The whole way from values to checked objects. Commands and tests take it, so that they find the same mistakes.

pub(crate) mod carried;
mod exporter;
mod extra_objects;
mod kafka;
pub(crate) mod sharing;
pub(crate) mod staged;

use std::mem::take;
use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Source};
use kube_verdict::verdict::Exceptions;
use serde_json::json;

use crate::check::{Checked, check, check_beside};
use crate::key_help;
use crate::manifest::{
    Manifests, Patch, is_cluster_wide, label, name_jobs, patch, place, sort, split_ahead, stamp_pods, stamp_sizes,
};
use crate::model::resolved::{PLATFORM_LABEL, scripts};
use crate::model::task::Planned;
use crate::model::{PlacedPatch, Platform, Values, resolve_planned};
use crate::render::{self, Templates};
use crate::values::{Node, Tree, layer, parse};
pub(crate) use kafka::accepted;
use staged::StagedSettings;

/// The values before the files that they name are loaded. The manifests carry them.
struct Written<'t> {
    tree: &'t Tree,
    values: Values,
    staged: StagedSettings,
}

/// Does the part of a build that depends on no values: it parses the built-in templates and the shared scripts.
pub(crate) fn prepare() {
    render::parse();
    let templates = Templates::default();
    scripts::KEYS.iter().filter_map(|key| templates.text(&format!("part/{key}"))).for_each(split_ahead);
}

/// Lays values files over `base`, one after another. [`crate::model::apply_shared_defaults`] completes the result.
pub fn layers(mut base: Tree, files: &[Arc<Source>], findings: &mut Findings) -> Tree {
    for source in files {
        match parse(source) {
            Ok(tree) => base = layer(base, without_extensions(tree), findings),
            Err(broken) => match key_help::other_chart(source) {
                Some(finding) => findings.push(finding),
                None => findings.extend(broken),
            },
        }
    }
    base
}

/// Removes the top-level keys that begin with `x-`. As in Compose files, they hold anchors for other sections.
fn without_extensions(mut tree: Tree) -> Tree {
    if let Node::Map(map) = &mut tree.node {
        map.retain(|key, _| !key.starts_with("x-"));
    }
    tree
}

/// Returns the platform that complete values describe, and its objects, which Kubernetes and Kafka would accept. `load` reads
/// the files that the values name. Warnings go to `findings`. An error takes all findings with it.
pub fn build<E: From<Findings>>(
    tree: &Tree,
    load: impl FnOnce(&mut Values, &mut Findings) -> Result<(), E>,
    templates: &Templates,
    exceptions: &Exceptions,
    findings: &mut Findings,
) -> Result<(Platform, Checked), E> {
    build_planned(tree, None, load, templates, exceptions, findings).map(|(_, platform, checked)| (platform, checked))
}

/// Like [`build`], also for a stage of a plan. It returns the values with their files too.
pub(crate) fn build_planned<E: From<Findings>>(
    tree: &Tree,
    planned: Option<Planned>,
    load: impl FnOnce(&mut Values, &mut Findings) -> Result<(), E>,
    templates: &Templates,
    exceptions: &Exceptions,
    findings: &mut Findings,
) -> Result<(Values, Platform, Checked), E> {
    let mut written = None;
    let load = |values: &mut Values, findings: &mut Findings| {
        written =
            Some(Written { tree, values: carried::without_entries(values), staged: StagedSettings::of_values(values) });
        load(values, findings)
    };
    let (values, platform) = platform(tree, planned, load, exceptions, findings)?;
    let objects = objects(&platform, written, templates)?;
    let (checked, found, mistakes) = check_beside(objects, platform.kubernetes_minor, |all| kafka::mistakes(all, tree));
    findings.extend(about_objects(found, &platform, templates));
    let checked = checked.ok_or_else(|| take(findings))?;
    kafka::judge(mistakes, exceptions, findings)?;
    Ok((values, platform, checked))
}

/// The first part of [`build`]: reads and resolves the values.
pub(crate) fn platform<E: From<Findings>>(
    tree: &Tree,
    planned: Option<Planned>,
    load: impl FnOnce(&mut Values, &mut Findings) -> Result<(), E>,
    exceptions: &Exceptions,
    findings: &mut Findings,
) -> Result<(Values, Platform), E> {
    let mut values = key_help::read_values(tree, findings)?;
    load(&mut values, findings)?;
    if findings.has_errors() {
        return Err(take(findings).into());
    }
    let platform = resolve_planned(&values, tree, planned, |findings| kafka::accept(findings, exceptions), findings);
    Ok((values, platform.ok_or_else(|| take(findings))?))
}

/// Returns the objects of a platform that Kubernetes would accept, without asking Kafka, and without the carried values.
pub(crate) fn manifests(
    platform: &Platform,
    templates: &Templates,
    findings: &mut Findings,
) -> Result<Checked, Findings> {
    let (checked, found) = check(objects(platform, None, templates)?, platform.kubernetes_minor);
    findings.extend(about_objects(found, platform, templates));
    checked.ok_or_else(|| take(findings))
}

/// Returns all findings about the rendered objects, given those of the checks for Kubernetes.
fn about_objects(found: Findings, platform: &Platform, templates: &Templates) -> Vec<Finding> {
    extra_objects::with_places(found, platform).chain(exporter::blind_alerts(platform, templates)).collect()
}

/// Renders the templates, and applies patches, label, checksums, shared scripts and apply order.
/// The objects carry `values`, if there are any.
fn objects(platform: &Platform, written: Option<Written>, templates: &Templates) -> Result<Manifests, Findings> {
    let carry = |Written { tree, values, staged }| {
        let typed = json!(values);
        (carried::sections(tree, &typed), typed, staged)
    };
    let (manifests, carried) = rayon::join(
        || Manifests::parse_with_files(render::render_beside_files(platform, templates)?),
        || written.map(carry),
    );
    let mut manifests = manifests?;
    exporter::add_extra_rules(&mut manifests, platform)?;
    extra_objects::add(&mut manifests, platform);
    if let Some((sections, typed, staged)) = carried {
        let has_secrets = manifests.objects().iter().any(|object| object.kind() == "Secret");
        let mut config_map = carried::config_map(sections, &typed, platform, has_secrets);
        config_map.value["data"][staged::KEY] = staged.lines(platform, manifests.objects()).into();
        manifests.push(config_map);
    }
    if let Some(namespace) = &platform.namespace {
        place(&mut manifests, namespace, platform.kubernetes_minor);
    }
    let broken = patch::apply(&mut manifests, &patches(platform));
    if broken.has_errors() {
        return Err(broken);
    }
    if templates.is_within_namespace {
        manifests.retain(|object| !is_cluster_wide(object, platform.kubernetes_minor));
    }
    label(&mut manifests, PLATFORM_LABEL, &platform.name);
    stamp_pods(&mut manifests);
    stamp_sizes(&mut manifests);
    sharing::share_scripts(&mut manifests, templates)?;
    name_jobs(&mut manifests);
    sort(&mut manifests);
    Ok(manifests)
}

fn patches(platform: &Platform) -> Vec<Patch> {
    let one = |patch: &PlacedPatch| Patch {
        kind: patch.settings.target.kind.clone(),
        name: patch.settings.target.name.clone(),
        component: patch.settings.target.component.clone(),
        merge: patch.settings.merge.clone(),
        json: patch.settings.json.clone(),
        place: patch.place.clone(),
    };
    platform.patches.iter().map(one).collect()
}
