mod platform;

pub(super) use platform::{objects, release};

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Severity, Source, visible};

use super::{Failure, Output, exceptions, files, input};
use crate::cli::{Cfk, CpHelmCharts, Import, Input, Printed};
use crate::import::section::{self, Section};
use crate::import::{Imported, Options, bitnami, cfk, import, strimzi};
use crate::model::part::version::{PlatformVersion, platform_version};
use crate::terminal::{count, report};
use crate::values::{LARGEST_FILE, decode, decode_any};

/// Runs `cpgen import`.
pub fn run(args: &Import, output: &mut Output) -> Result<(), Failure> {
    match args {
        Import::CpHelmCharts(args) => cp_helm_charts(args, output),
        Import::Strimzi(args) => platform::run(&args.platform, args.cluster.as_ref(), output, strimzi::convert),
        Import::Cfk(Cfk { resources, folder }) => {
            let convert = |input: &_, options: &_| cfk::convert(input, options, &folder.display().to_string());
            platform::run(&resources.platform, resources.cluster.as_ref(), output, convert)
        }
        Import::Bitnami(args) if args.in_place => platform::in_place(args, output),
        Import::Bitnami(args) => {
            let convert = |input: &_, options: &_| bitnami::convert(input, options, args.chart_version);
            platform::run(&args.platform, args.release.as_ref(), output, convert)
        }
        Import::Topics(args) => write(section::topics(&printed(args)?)?, output),
        Import::Users(args) => write(section::users(&printed(args)?)?, output),
        Import::Connectors(args) => write(section::connectors(&printed(args)?)?, output),
        Import::Schemas(args) => {
            let folder = args.folder.display().to_string();
            write(section::schemas(&printed(&args.printed)?, &folder)?, output)
        }
    }
}

/// Returns the output of other programs.
fn printed(args: &Printed) -> Result<Vec<Arc<Source>>, Failure> {
    let standard_input = [PathBuf::from("-")];
    sources(if args.files.is_empty() { &standard_input } else { &args.files }, decode_any)
}

/// Writes the files that a section names, and prints the section.
fn write(section: Section, output: &mut Output) -> Result<(), Failure> {
    write_files(&section.files)?;
    for note in section.notes {
        output.messages.push_str(&format!("note: {}\n", visible(note)));
    }
    if section.text.len() > LARGEST_FILE {
        let most = LARGEST_FILE >> 20;
        output
            .messages
            .push_str(&format!("note: a values file may have {most} MiB: divide the entries among several\n"));
    }
    output.text = section.text.into_bytes();
    Ok(())
}

/// Writes files, but replaces none that has another content.
fn write_files(files: &BTreeMap<String, String>) -> Result<(), Failure> {
    let mut findings = Findings::default();
    for (path, text) in files {
        if fs::read(path).is_ok_and(|old| !is_same(path, old, text)) {
            let sentence = format!("`{}` is there already, with another content", visible(path));
            let fix = "remove it, or name another folder with `--folder`";
            findings.push(Finding::error("file-exists", path.as_str(), sentence, fix));
        }
    }
    if findings.has_errors() {
        return Err(findings.into());
    }
    for (path, text) in files {
        let path = Path::new(path);
        let folder = path.parent().unwrap_or(Path::new(""));
        fs::create_dir_all(folder)
            .and_then(|()| fs::write(path, text))
            .map_err(|error| Failure::io("write", path, error))?;
    }
    Ok(())
}

/// True if a file has this text, however it was saved.
fn is_same(path: &str, old: Vec<u8>, text: &str) -> bool {
    old == text.as_bytes() || decode_any(path, old).is_ok_and(|old| old.text == text)
}

type Decode = fn(&str, Vec<u8>) -> Result<Arc<Source>, Findings>;

/// Reads the files of a command line.
fn sources(paths: &[PathBuf], decode: Decode) -> Result<Vec<Arc<Source>>, Failure> {
    let mut sources = Vec::new();
    let mut findings = Findings::default();
    for path in paths {
        let bytes = files::piped_bytes(path).map_err(|error| Failure::io("read", path, error))?;
        match decode(&path.display().to_string(), bytes) {
            Ok(source) => sources.push(source),
            Err(broken) => findings.extend(broken),
        }
    }
    if findings.has_errors() { Err(findings.into()) } else { Ok(sources) }
}

fn cp_helm_charts(args: &CpHelmCharts, output: &mut Output) -> Result<(), Failure> {
    if let Some(version) = &args.upgrade_to {
        check_version(version)?;
    }
    let sources = sources(&args.files, decode)?;
    let options = Options {
        release: args.release.clone(),
        namespace: args.namespace.clone(),
        component: args.component.clone(),
        fresh: args.fresh,
        upgrade_to: args.upgrade_to.clone(),
    };
    let Imported { text, mut report } = import(&sources, &options)?;
    if args.strict && report.is_doubtful() {
        output.messages.push_str(&report.write(args.report));
        output.verdict = 1;
        return Ok(());
    }
    let errors = check(&text, &mut report.notes)?;
    output.messages.push_str(&report.write(args.report));
    output.messages.push_str(&errors);
    output.verdict = u8::from(!errors.is_empty());
    output.text = text.into_bytes();
    Ok(())
}

fn check_version(version: &str) -> Result<(), Failure> {
    let known = PlatformVersion(version.to_string());
    if platform_version(version).is_ok() && known.has_zookeeper() {
        return Ok(());
    }
    let sentence = format!("`{version}` is not a version of Confluent Platform with ZooKeeper");
    Err(input::wrong_flag("--upgrade-to", sentence, "write one of the last line, as in 7.9.11".into()))
}

/// Renders the new values. Mistakes are returned as text, because the chart accepts values that Kubernetes or Kafka
/// refuse. Warnings become notes.
fn check(text: &str, notes: &mut Vec<String>) -> Result<String, Failure> {
    let mut found = Findings::default();
    let input = Input::default();
    let tree = input::tree_of(&Source::new("imported values", text), &input, &mut found);
    match input::platform(&tree, &input, &exceptions::read(&[])?, &mut found) {
        Err(Failure::Findings(broken)) => Ok(mistakes(&broken.sorted())),
        Err(failure) => Err(failure),
        Ok(_) => {
            let mut of_objects = platform::check(text, |_| ())?;
            of_objects.retain(prevents_start);
            notes.extend(warnings(found.sorted()).chain(warnings(of_objects)));
            Ok(String::new())
        }
    }
}

fn prevents_start(finding: &Finding) -> bool {
    finding.severity == Severity::Error || ["missing-class", "foreign-image"].contains(&finding.rule)
}

fn mistakes(errors: &[Finding]) -> String {
    format!("{}{} in the imported values\n", report(errors, false), count(errors))
}

fn warnings(findings: Vec<Finding>) -> impl Iterator<Item = String> {
    findings.into_iter().map(|finding| format!("{}; {}", finding.sentence, finding.fix))
}
