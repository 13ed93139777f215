use std::path::{Path, PathBuf};

use kube_verdict::source::{Findings, visible};
use kube_verdict::verdict::Exceptions;
use rayon::ThreadPoolBuilder;

use super::input::{self, wrong_flag};
use super::{Failure, Output, exceptions, fleet, kafka};
use crate::check::{Checked, check};
use crate::cli::{Format, Input, Render};
use crate::emit;
use crate::manifest::{Manifests, Patch, label, patch, place, sort, stamp};
use crate::model::resolved::PLATFORM_LABEL;
use crate::model::{Platform, defaults};
use crate::render::{self, Templates};
use crate::values::{Tree, nearest};

/// Loads the defaults and parses the templates in the background, while the command line and the values are read. The
/// current thread joins the thread pool, because handing work over to other threads costs more than it saves.
pub fn warm() {
    if ThreadPoolBuilder::new().use_current_thread().build_global().is_ok() {
        rayon::spawn(|| {
            defaults();
            render::parse();
        });
    }
}

/// Runs `cpgen render`.
pub fn run(args: &Render, output: &mut Output) -> Result<(), Failure> {
    let templates = templates(&args.templates, &args.input)?;
    if let Some(folder) = &args.fleet {
        return fleet::run(args, folder, &templates, output);
    }
    let mut findings = Findings::default();
    let input = input::or_defaults(&args.input, output);
    let tree = input::tree(&input, &mut findings)?;
    let (platform, checked) = judged(&tree, &input, &templates, &exceptions::read(&args.exceptions)?, &mut findings)?;
    let checked = with_kustomization(only(checked, &args.show_only)?, args)?;
    output.warn(findings);
    if let Some(folder) = &args.output_dir {
        let written = emit::directory(&checked, folder, args.prune, waiting)?;
        output.messages.push_str(&summary(&written, folder));
        return Ok(());
    }
    match args.output {
        Format::Yaml => emit::stream(&checked, &mut output.text)?,
        Format::Json => emit::json(&checked, &mut output.text)?,
        Format::Name => emit::name(&checked, &mut output.text)?,
    }
    // The process ends here. Freeing every object would take a tenth of its time.
    std::mem::forget((tree, platform, checked));
    Ok(())
}

/// Returns the built-in templates, with those of the user's folder.
pub fn templates(folder: &Option<PathBuf>, input: &Input) -> Result<Templates, Failure> {
    match folder {
        Some(folder) => Ok(Templates::with(folder, &input.allow_files)?),
        None => Ok(Templates::default()),
    }
}

/// Returns the platform that values describe, and its objects, which Kubernetes and Kafka would accept. All commands that
/// judge values do it here, so that they find the same mistakes.
pub fn judged(
    tree: &Tree,
    input: &Input,
    templates: &Templates,
    exceptions: &Exceptions,
    findings: &mut Findings,
) -> Result<(Platform, Checked), Failure> {
    let platform = input::platform(tree, input, exceptions, findings)?;
    let checked = manifests(&platform, templates, findings)?;
    kafka::judge(&checked, exceptions, findings, tree)?;
    Ok((platform, checked))
}

/// Renders the templates, applies patches, label, checksums and apply order, and checks the objects.
pub fn manifests(platform: &Platform, templates: &Templates, findings: &mut Findings) -> Result<Checked, Failure> {
    let rendered = render::render(platform, templates)?;
    let mut manifests = Manifests::parse(rendered)?;
    if let Some(namespace) = &platform.namespace {
        place(&mut manifests, namespace, platform.kubernetes_minor);
    }
    let broken = patch::apply(&mut manifests, &patches(platform));
    if broken.has_errors() {
        return Err(broken.into());
    }
    label(&mut manifests, PLATFORM_LABEL, &platform.name);
    stamp(&mut manifests);
    sort(&mut manifests);
    let (checked, found) = check(manifests, platform.kubernetes_minor);
    findings.extend(found);
    match checked {
        Some(checked) => Ok(checked),
        None => Err(std::mem::take(findings).into()),
    }
}

/// Adds the `kustomization.yaml` if the user asked for it.
pub fn with_kustomization(checked: Checked, args: &Render) -> Result<Checked, Failure> {
    if !args.kustomization {
        return Ok(checked);
    }
    let kustomization = emit::kustomization(&checked)?;
    Ok(checked.with(kustomization))
}

fn patches(platform: &Platform) -> Vec<Patch> {
    let one = |patch: &crate::model::PlacedPatch| Patch {
        kind: patch.settings.target.kind.clone(),
        name: patch.settings.target.name.clone(),
        component: patch.settings.target.component.clone(),
        merge: patch.settings.merge.clone(),
        json: patch.settings.json.clone(),
        place: patch.place.clone(),
    };
    platform.patches.iter().map(one).collect()
}

/// Keeps the objects that `--show-only` names.
fn only(checked: Checked, wanted: &[String]) -> Result<Checked, Failure> {
    if wanted.is_empty() {
        return Ok(checked);
    }
    for what in wanted {
        if !checked.objects().iter().any(|object| object.is_called(what)) {
            let mut known: Vec<String> = Vec::new();
            for object in checked.objects() {
                let folder = object.template.split('/').next().unwrap_or_default();
                known.extend([folder.to_string(), object.template.clone(), object.kind().to_string(), object.id()]);
            }
            let fix = match nearest(what, known.iter().map(String::as_str)) {
                Some(near) => format!("write `{near}`"),
                None => "name a component, a file of it, a kind, or KIND/NAME; `-o name` lists all objects".to_string(),
            };
            return Err(wrong_flag("--show-only", format!("nothing that is rendered is called `{what}`"), fix));
        }
    }
    Ok(checked.only(|object| wanted.iter().any(|what| object.is_called(what))))
}

/// Tells the user at once why the command does not continue.
pub fn waiting(folder: &Path) {
    eprintln!("waiting for another run that writes to {}", visible(folder.display()));
}

/// Returns the result of writing a directory, in one line.
pub fn summary(written: &emit::Written, folder: &Path) -> String {
    let (new, same, gone) = (written.written.len(), written.unchanged.len(), written.removed.len());
    let folder = visible(folder.display());
    format!("{folder}: {new} written, {same} unchanged, {gone} removed\n")
}
