//! `cpgen plan`.

use std::path::{Path, PathBuf};

use kube_verdict::source::{Finding, Findings, counted, excerpt, is_hidden};
use kube_verdict::text::dns_subdomain;
use kube_verdict::yaml;
use serde_json::Value;

use super::render::{summary, templates, waiting};
use super::{Failure, Output, exceptions, files, input, stored};
use crate::change::risks::check_accepted;
use crate::cli::{Input, Plan, PlanChange, PlanInput};
use crate::manifest::json::unpacked;
use crate::model::task::Waiver;
use crate::plan::{self, Failover, Request, Side, Snapshots, Written, folder};
use crate::values::Tree;

/// Runs `cpgen plan`.
pub fn run(args: &Plan, output: &mut Output) -> Result<(), Failure> {
    match args {
        Plan::Change(args) => change(args, output),
        Plan::Rebalance(args) => of_values(args, output, plan::rebalance),
        Plan::Failover(args) => {
            if let Some(wrong) = args.discard.iter().find(|range| !Waiver::is_range(range)) {
                let sentence = format!("`{}` is no range of records", excerpt(wrong));
                let fix = "copy it from the log of the drill: `orders/0/100-104/5d41402a`";
                return Err(input::wrong_flag("--discard", sentence, fix.into()));
            }
            let waiver = Waiver { discards_uncopied: args.discard_uncopied, discards: args.discard.clone() };
            let kind = match args {
                _ if args.back => Failover::Back(waiver),
                _ if args.source_lost => Failover::SourceLost,
                _ => Failover::Planned,
            };
            of_values(&args.plan, output, |side, request| plan::failover(side, args.mirror.as_deref(), kind, request))
        }
        Plan::Backup(args) => {
            let class = args.snapshot_class.as_deref();
            if class.is_some_and(|class| !dns_subdomain(class).is_empty()) {
                let sentence = "this cannot name a VolumeSnapshotClass".to_owned();
                return Err(input::wrong_flag(
                    "--snapshot-class",
                    sentence,
                    "see `kubectl get volumesnapshotclasses`".into(),
                ));
            }
            of_values(&args.plan, output, |side, request| plan::backup(side, class, request))
        }
        Plan::Restore(args) => {
            let snapshots = Snapshots {
                objects: objects(&args.snapshots)?,
                backup: args.backup.clone(),
                are_copied: args.copy_snapshots,
            };
            of_values(&args.plan, output, |side, request| plan::restore(&snapshots, side, request))
        }
        Plan::Takeover(args) => {
            output.warn(check_accepted(&args.accept));
            let input = super::import::objects(&args.objects)?;
            let objects = Vec::from_iter(input.documents.iter().map(Tree::to_json));
            let (name, file) = (args.release.as_ref(), args.objects.display().to_string());
            match plan::chart_objects::release(&objects, name.map(String::as_str), &file)? {
                Some(release) => of_values(&args.plan, output, |new, request| {
                    plan::cp_helm_charts::takeover(&release, new, &Request { accepted: &args.accept, ..*request })
                }),
                None => {
                    let release = super::import::release(&input, name)?;
                    of_values(&args.plan, output, |new, request| {
                        plan::bitnami::takeover(&release, new, &Request { accepted: &args.accept, ..*request })
                    })
                }
            }
        }
        Plan::Kraft(args) => {
            of_values(&args.plan, output, |old, request| plan::kraft(old, args.to.as_deref(), request))
        }
        Plan::Controllers(args) => {
            of_values(&args.plan, output, |old, request| plan::controllers(old, args.replicas, request))
        }
    }
}

/// Reads the objects in a file, also those in lists.
fn objects(path: &Path) -> Result<Vec<Value>, Failure> {
    let mut all = Vec::new();
    for file in files::below(&[path.to_owned()], &[], "stdin")? {
        let source = file.read().map_err(|error| Failure::io("read", &file.path, error))?;
        all.extend(yaml::read(&source)?.into_iter().flat_map(|document| unpacked(document.value)));
    }
    Ok(all)
}

/// Writes a plan that begins at the values of the command line.
fn of_values(
    args: &PlanInput,
    output: &mut Output,
    make: impl FnOnce(&Side, &Request) -> Result<Written, Findings>,
) -> Result<(), Failure> {
    let side = input::side(&input::require(&args.input, output)?, &mut Findings::default())?;
    let (templates, exceptions) = (templates(&args.templates, &args.input)?, exceptions::read(&args.exceptions)?);
    let request = Request { templates: &templates, exceptions: &exceptions, accepted: &[], cleans_up: false };
    write(make(&stored::applicable(&side, &templates, &exceptions)?, &request)?, &args.output_dir, output)
}

fn change(args: &PlanChange, output: &mut Output) -> Result<(), Failure> {
    if args.old == Path::new("-") && args.new == Path::new("-") {
        return Err(Failure::Usage("standard input can be read once: OLD and NEW cannot both be `-`".to_owned()));
    }
    output.warn(check_accepted(&args.accept));
    let shared = &args.plan.input;
    let side = |file: &PathBuf| {
        if file.is_dir() {
            return Err(Failure::Usage(format!("{} is a folder, and a plan needs the values file", file.display())));
        }
        let files = shared.files.iter().chain([file]).cloned().collect();
        input::side(&Input { files, ..shared.clone() }, &mut Findings::default())
    };
    let (templates, exceptions) = (templates(&args.plan.templates, shared)?, exceptions::read(&args.plan.exceptions)?);
    let request = Request { templates: &templates, exceptions: &exceptions, accepted: &args.accept, cleans_up: false };
    let (old, new) = (side(&args.old)?, side(&args.new)?);
    input::warn_of_shared_files(&old, &new, output);
    let old = stored::lean(&old, &templates, &exceptions);
    let new = stored::applicable(&new, &templates, &exceptions)?;
    write(plan::change(&old, &new, &request)?, &args.plan.output_dir, output)
}

fn write(written: Written, root: &Path, output: &mut Output) -> Result<(), Failure> {
    if root.to_string_lossy().contains(is_hidden) {
        return Err(Failure::Usage("the pages cannot name an --output-dir with control characters".to_owned()));
    }
    if let Some(file) = folder::foreign(root, &written) {
        return Err(Failure::Usage(format!("{file} is not from cpgen; choose another --output-dir")));
    }
    let files = folder::write(root, &written, waiting).map_err(Failure::Io)?;
    let Written { plan, mut warnings, .. } = written;
    for (stage, risk) in plan.stages.iter().flat_map(|stage| stage.edge.risks.iter().map(move |risk| (stage, risk))) {
        if let Some(rule) = crate::rules::rules().find(|rule| rule.name == risk.rule).filter(|_| !risk.handled) {
            let fix = format!("if you want this, run the stage {} with `--accept {}`", stage.edge.folder, risk.rule);
            warnings.push(Finding::warning(rule.name, &risk.object, &risk.sentence, fix));
        }
    }
    output.warn(warnings);
    let (stages, first) = (plan::summary(&plan.stages), root.join(plan::PAGE));
    let total = format!("{}, {}", counted(plan.stages.len(), "stage"), summary(&files, root));
    output.messages.push_str(&format!("{stages}{total}read {} first\n", first.display()));
    Ok(())
}
