use std::path::{Path, PathBuf};
use std::sync::Arc;

use kube_verdict::source::{Findings, Place, visible};
use kube_verdict::verdict::Exceptions;
use rayon::ThreadPoolBuilder;

use super::folder::mark;
use super::input::{self, wrong_flag};
use super::{Failure, Output, exceptions, fleet, stored};
use crate::apply::runner;
use crate::chart::{self, Chart};
use crate::check::{Checked, check};
use crate::cli::{Format, Input, Render};
use crate::emit;
use crate::manifest::Manifests;
use crate::model::{Platform, RUNNER, SyncTool, Values};
use crate::passwords;
use crate::pipeline;
use crate::pipeline::sharing::{is_shared_scripts, restore_copies};
use crate::plan::{self, Request, Side};
use crate::render::Templates;
use crate::values::{Tree, nearest};

/// Prepares the build in the background, while the values are read. The current thread joins the thread pool, because handing
/// work over to other threads costs more than it saves.
fn warm() {
    if ThreadPoolBuilder::new().use_current_thread().build_global().is_ok() {
        rayon::spawn(pipeline::prepare);
    }
}

/// Runs `cpgen render`.
pub fn run(args: &Render, output: &mut Output) -> Result<(), Failure> {
    warm();
    let templates = templates(&args.templates, &args.input)?;
    if let Some(folder) = &args.fleet {
        return fleet::run(args, folder, &templates, output);
    }
    let mut findings = Findings::default();
    let input = input::or_defaults(&args.input, output);
    let tree = input::tree(&input, &mut findings)?;
    let exceptions = exceptions::read(&args.exceptions)?;
    let (platform, checked) = judged(&tree, &input, &templates, &exceptions, &mut findings)?;
    let checked = with_runner(checked, &platform, &input, &templates, &exceptions)?;
    let checked = with_kustomization(only(checked, &args.show_only, &templates)?, &platform, args)?;
    output.warn(findings);
    if let Some(folder) = &args.chart {
        return write_chart(&checked, &platform, folder, output);
    }
    if let Some(folder) = &args.output_dir {
        let written = emit::directory(&checked.with(mark(args.show_only.is_empty())), folder, args.prune, waiting)?;
        output.messages.push_str(&summary(&written, folder));
        return Ok(());
    }
    output.print(|out| match args.output {
        Format::Yaml => emit::stream(&checked, out),
        Format::Json => emit::json(&checked, out),
        Format::Name => emit::name(&checked, out),
    })?;
    // The process ends here. Freeing every object would take a tenth of its time.
    std::mem::forget((tree, platform, checked));
    Ok(())
}

/// Writes the chart, unless Helm could not install it.
fn write_chart(checked: &Checked, platform: &Platform, folder: &Path, output: &mut Output) -> Result<(), Failure> {
    if platform.runner.as_ref().is_some_and(|runner| runner.tool == SyncTool::Flux) {
        let sentence = "the runner for Flux needs a Kustomization of its own, and a chart has none".to_owned();
        return Err(wrong_flag("--chart", sentence, "remove `gitops.runner`, or use --output-dir".to_owned()));
    }
    let Chart { files, release_bytes } = Chart::new(checked, platform)?;
    let size = format!("about {release_bytes} bytes, and Helm's Secret holds {}", chart::MOST_BYTES);
    if release_bytes > chart::MOST_BYTES {
        let fix =
            "use `cpgen apply` or --output-dir, which have no such limit, or declare fewer schemas and topics here";
        return Err(wrong_flag("--chart", format!("a release of this chart would take {size}"), fix.to_owned()));
    }
    let written = emit::directory::files(files, folder, waiting)?;
    output.messages.push_str(&format!("{}a release takes {size}\n", summary(&written, folder)));
    Ok(())
}

/// Returns the built-in templates, with those of the user's folder.
pub fn templates(folder: &Option<PathBuf>, input: &Input) -> Result<Templates, Failure> {
    match folder {
        Some(folder) => Ok(Templates::with(folder, &input.allow_files)?),
        None => Ok(Templates::default()),
    }
}

/// Runs the pipeline with the files that the values name, and warns of the secrets that would be stored.
pub fn judged(
    tree: &Tree,
    input: &Input,
    templates: &Templates,
    exceptions: &Exceptions,
    findings: &mut Findings,
) -> Result<(Platform, Checked), Failure> {
    let Judged { platform, checked, .. } = judge(tree, input, templates, exceptions, findings)?;
    Ok((platform, checked))
}

/// All that [`judged`] finds.
pub(super) struct Judged {
    pub values: Values,
    pub files: Arc<input::Files>,
    pub has_secrets: bool,
    pub platform: Platform,
    pub checked: Checked,
}

pub(super) fn judge(
    tree: &Tree,
    input: &Input,
    templates: &Templates,
    exceptions: &Exceptions,
    findings: &mut Findings,
) -> Result<Judged, Failure> {
    let mut files = input::Files::new();
    let load = |values: &mut Values, findings: &mut Findings| {
        input::load_files(values, tree, input, findings).map(|loaded| files = loaded)
    };
    let (values, platform, mut checked) = pipeline::build_planned(tree, None, load, templates, exceptions, findings)?;
    let secrets = passwords::places(tree).len();
    let mut side = Side { tree: Tree::empty_map(Place::of_default()), files: Arc::new(files) };
    if secrets > 0 {
        side = stored::lean(&Side { tree: tree.clone(), ..side }, templates, exceptions);
        // The manifests carry the same values, whether they are rendered from the files or from what is stored.
        if passwords::places(&side.tree).len() < secrets {
            checked = plan::render(&side, &Request { templates, exceptions, accepted: &[], cleans_up: false })?;
        }
    }
    findings.extend(stored::warnings(&side, &platform, templates, exceptions));
    Ok(Judged { values, files: side.files, has_secrets: secrets > 0, platform, checked })
}

/// Adds the objects of `gitops.runner`.
pub fn with_runner(
    checked: Checked,
    platform: &Platform,
    input: &Input,
    templates: &Templates,
    exceptions: &Exceptions,
) -> Result<Checked, Failure> {
    if platform.runner.is_none() {
        return Ok(checked);
    }
    // Its warnings have been reported.
    let side = stored::applicable(&input::side(input, &mut Findings::default())?, templates, exceptions)?;
    let mut manifests = Manifests::default();
    runner::objects(platform, &side, templates)?.into_iter().for_each(|object| manifests.push(object));
    let (own, findings) = check(manifests, platform.kubernetes_minor);
    Ok(own.ok_or(findings)?.objects().iter().cloned().fold(checked, Checked::with))
}

/// Adds the `kustomization.yaml` if the user asked for it. A folder with a runner for Flux always has two, because Flux would
/// otherwise apply the runner with the platform.
pub fn with_kustomization(checked: Checked, platform: &Platform, args: &Render) -> Result<Checked, Failure> {
    let is_for_flux = platform.runner.as_ref().is_some_and(|runner| runner.tool == SyncTool::Flux);
    if is_for_flux && args.output_dir.is_some() {
        return Ok(emit::kustomizations_apart(&checked, RUNNER)?.into_iter().fold(checked, Checked::with));
    }
    if !args.kustomization {
        return Ok(checked);
    }
    let kustomization = emit::kustomization(&checked)?;
    Ok(checked.with(kustomization))
}

/// Keeps the objects that `--show-only` names.
fn only(checked: Checked, wanted: &[String], templates: &Templates) -> Result<Checked, Failure> {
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
    let shared = checked.objects().iter().find(|object| is_shared_scripts(object)).cloned();
    let selection = checked.only(|object| wanted.iter().any(|what| object.is_called(what)));
    // A selection may go to `kubectl apply` or `kubectl delete`, so it neither needs nor has the scripts of other components.
    Ok(match shared.filter(|_| !selection.objects().iter().any(is_shared_scripts)) {
        Some(shared) => selection.edit(|object| restore_copies(object, &shared, templates)),
        None => selection,
    })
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
