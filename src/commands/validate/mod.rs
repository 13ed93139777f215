//! `cpgen validate`.

mod settings;
mod unchecked;

pub(super) use settings::minor;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kube_verdict::admission::{PodSecurity, Policies};
use kube_verdict::report::Options;
use kube_verdict::schema::open::{Crd, Location, crds};
use kube_verdict::schema::{resources, without_secrets};
use kube_verdict::source::{Findings, Source, visible};
use kube_verdict::verdict::{Examined, Examiner, FolderFaults, Outcome, Status, Verdict};
use kube_verdict::yaml::parse;

use super::files::{self, File};
use super::input::wrong_flag;
use super::kustomize::Kustomizations;
use super::repository::{LeftOut, Reader, is_built_in_kind, is_of_program};
use super::{Failure, Output, values};
use crate::cli::{Input, Validate};
use crate::parallel;
use unchecked::Unchecked;

/// Validates the manifests and reports the findings.
pub fn run(args: &Validate, output: &mut Output) -> Result<(), Failure> {
    let mut examiner = settings::examiner(args)?;
    let crd_files = files::below(&args.crd, &[], &args.stdin_filename)?;
    let (mut catalogs, mut definitions) = (BTreeSet::new(), Vec::new());
    for file in &crd_files {
        if let Some(folder) = catalog(&file.path) {
            catalogs.insert(folder);
        } else {
            let source = file.read().map_err(|error| Failure::io("read", &file.path, error))?;
            definitions.extend(read_definitions(&source)?);
        }
    }
    if definitions.is_empty() && catalogs.is_empty() && !args.crd.is_empty() {
        let sentence = "no CustomResourceDefinition is there".to_owned();
        return Err(wrong_flag("--crd", sentence, "name files or folders with CRDs".to_owned()));
    }
    examiner.schemas.add(definitions);
    let catalogs = catalogs.into_iter().map(|folder| Location::files(&folder.display().to_string(), &[]));
    examiner.schemas.locations.extend(catalogs);
    let ignored = settings::patterns(args)?;
    let standard_input = [PathBuf::from("-")];
    let paths = if args.paths.is_empty() { &standard_input[..] } else { &args.paths };
    let (files, mut left_out) = files::search(paths, &ignored, &args.stdin_filename)?;
    // One file needs no threads: starting them takes longer than validating it.
    let threads = if files.len() == 1 { 0 } else { args.workers.unwrap_or_default().min(files.len()) };
    let pool = (threads > 0).then(|| rayon::ThreadPoolBuilder::new().num_threads(threads).build());
    let mut unchecked = Unchecked::new(args.crd.is_empty() && args.schema.is_empty());
    let absent = left_out.absent_resources();
    let mut judge = || verdict(&mut examiner, &files, &mut left_out, &mut unchecked, args.exit_on_error);
    let (mut verdict, unread) = match pool {
        Some(Ok(pool)) => pool.install(judge),
        _ => judge(),
    };
    verdict.minors = examiner.schemas.minors.clone();
    let options = Options {
        tool: env!("CARGO_PKG_NAME"),
        version: env!("CARGO_PKG_VERSION"),
        verbose: args.verbose,
        summary: args.summary,
    };
    output.text.extend(args.output.report(&verdict, options, output.colours()).into_bytes());
    output.verdict = u8::from(verdict.has_findings());
    output.messages.push_str(&(left_out.notes() + &absent + &unchecked.notes()));
    if verdict.total() == 0 && unread.is_empty() && !args.allow_empty {
        output.messages.push_str("error: there are no objects to validate; --allow-empty lets that pass\n");
        output.verdict = 1;
    }
    for sentence in &verdict.unapplied {
        output.messages.push_str(&format!("warning: {}\n", visible(sentence)));
    }
    for (file, error) in unread {
        output.messages.push_str(&format!("error: cannot read {}: {error}\n", visible(file.path.display())));
        output.verdict = 3;
    }
    Ok(())
}

/// Returns the folder of a catalog if the file has a schema of it: `FOLDER/GROUP/KIND_VERSION.json`.
fn catalog(file: &Path) -> Option<&Path> {
    let (name, group) = (file.file_stem()?.to_str()?, file.parent()?);
    let is_schema = file.extension()? == "json" && name.contains("_v") && group.file_name()?.to_str()?.contains('.');
    let folder = group.parent().filter(|_| is_schema)?;
    Some(if folder.as_os_str().is_empty() { Path::new(".") } else { folder })
}

/// Returns the kinds that a file of `--crd` defines.
fn read_definitions(source: &Arc<Source>) -> Result<Vec<Crd>, Findings> {
    let stream = parse(source);
    if !stream.broken.is_empty() {
        let shown = without_secrets(source);
        let mut findings = Findings::default();
        findings.extend(stream.broken.into_iter().map(|finding| finding.shown_from(&shown)));
        return Err(findings);
    }
    Ok(stream.documents.iter().flat_map(crds).collect())
}

/// Returns the kinds that a judged file defines.
fn defined_in(file: &File) -> Vec<Crd> {
    file.read().map(|source| parse(&source).documents.iter().flat_map(crds).collect()).unwrap_or_default()
}

/// A file after its check.
struct Judged {
    examined: Examined,
    /// The program that reads the file instead of a cluster.
    reader: Option<Reader>,
    /// True if it may have a Service, or an object that names one.
    mentions_service: bool,
    bytes: usize,
}

fn judged(examiner: &Examiner, file: &File, kustomizations: &Kustomizations) -> std::io::Result<Judged> {
    judged_in_folder(examiner, file, kustomizations, None)
}

fn judged_in_folder(
    examiner: &Examiner,
    file: &File,
    kustomizations: &Kustomizations,
    of_folder: Option<FolderFaults>,
) -> std::io::Result<Judged> {
    let source = file.read()?;
    let mut examined = examine(examiner, file, &source, of_folder);
    let reader = reader(file, &source, &examined).filter(|_| !kustomizations.is_resource(&file.path));
    crate::passwords::mask_findings(&mut examined.outcomes);
    keep_only_lines(&mut examined, &source);
    let mentions_service =
        !examined.defines && ["Service", "service", "Route"].iter().any(|word| source.text.contains(word));
    Ok(Judged { examined, reader, mentions_service, bytes: source.text.len() })
}

/// The linked files of a folder are in memory together. Beyond this size, each is judged alone.
const MOST_LINKED_BYTES: usize = 4 << 20;

/// Returns the files whose references the other files of their folder decide, each by its index.
fn folder_faults(all: &[(&File, std::io::Result<Judged>)]) -> Vec<(usize, FolderFaults)> {
    let is_linked = |one: &Judged| one.reader.is_none() && (one.mentions_service || !one.examined.pods_in.is_empty());
    let mut folders: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, (file, _)) in all.iter().enumerate().filter(|(_, (_, one))| one.as_ref().is_ok_and(is_linked)) {
        folders.entry(file.path.parent()).or_default().push(index);
    }
    let of_folder = |indexes: &Vec<usize>| {
        let (indexes, sources): (Vec<usize>, Vec<_>) =
            indexes.iter().filter_map(|index| Some((*index, all[*index].0.read().ok()?))).unzip();
        FolderFaults::of(&sources).into_iter().map(move |(position, faults)| (indexes[position], faults))
    };
    let bytes = |indexes: &[usize]| indexes.iter().flat_map(|index| &all[*index].1).map(|one| one.bytes).sum::<usize>();
    let folders = Vec::from_iter(
        folders.into_values().filter(|indexes| indexes.len() > 1 && bytes(indexes) <= MOST_LINKED_BYTES),
    );
    // One file starts no threads.
    if folders.is_empty() {
        return Vec::new();
    }
    parallel::map(&folders, |folder| Vec::from_iter(of_folder(folder))).into_iter().flatten().collect()
}

/// Lets the findings of a file keep only the lines that they show. Otherwise each file with a finding would stay in memory.
fn keep_only_lines(examined: &mut Examined, source: &Arc<Source>) {
    let found = examined.outcomes.iter_mut().flat_map(|outcome| &mut outcome.found);
    let places = found.filter_map(|found| found.finding.place.as_mut());
    let places: Vec<_> = places.filter(|place| Arc::ptr_eq(&place.source, source)).collect();
    let (mut text, mut current) = (String::new(), 1);
    for line in places.iter().map(|place| place.line).collect::<BTreeSet<_>>() {
        text.push_str(&"\n".repeat(line.saturating_sub(current)));
        text.push_str(source.rest_of_line(line, 0).unwrap_or_default());
        current = line;
    }
    let short = Source::new(source.name.clone(), text + "\n");
    places.into_iter().for_each(|place| place.source = short.clone());
}

/// Judges a file. Values of cpgen are rendered first.
fn examine(examiner: &Examiner, file: &File, source: &Arc<Source>, of_folder: Option<FolderFaults>) -> Examined {
    let mut examined = examiner.examine_in_folder(source, of_folder);
    if examined.has_errors() {
        if has_no_object(&examined) && values::is_values(source) {
            let mut examined = values::examine(source, &file.path, &Input::default(), &examiner.exceptions);
            if examiner.keep_all && examined.outcomes.is_empty() {
                examined.outcomes.push(values::valid(&source.name));
            }
            return examined;
        }
        if is_template(source, &examined) {
            name_template(&mut examined);
        }
    }
    examined
}

/// Replaces all outcomes of a template by one that says that it is a template.
fn name_template(examined: &mut Examined) {
    (examined.valid, examined.skipped) = (0, 0);
    examined.outcomes.retain(|outcome| matches!(outcome.status, Status::Invalid | Status::Error));
    examined.outcomes.truncate(1);
    for found in examined.outcomes.iter_mut().flat_map(|outcome| &mut outcome.found) {
        found.finding.sentence = "this is a template, not a manifest".to_owned();
        found.finding.fix = "check what it makes, as in `helm template CHART | cpgen validate`".to_owned();
        found.path.clear();
        found.pointer.clear();
    }
    examined.outcomes.iter_mut().for_each(|outcome| outcome.found.truncate(1));
}

/// True if no document of the file has `apiVersion` or `kind`.
fn has_no_object(examined: &Examined) -> bool {
    let is_object = |outcome: &Outcome| !outcome.api_version.is_empty() || !outcome.kind.is_empty();
    let is_nameless = |outcome: &Outcome| outcome.found.iter().all(|found| found.finding.rule == "missing-field");
    let outcomes = &examined.outcomes;
    examined.valid + examined.skipped == 0 && !outcomes.iter().any(|one| is_object(one) || !is_nameless(one))
}

/// Returns the program that reads a file with errors instead of a cluster.
fn reader(file: &File, source: &Source, examined: &Examined) -> Option<Reader> {
    if file.is_named || !examined.has_errors() {
        return None;
    }
    let has = |word| source.text.contains(word);
    let lacks_blank =
        |line: &str| line.strip_prefix("apiVersion:").is_some_and(|rest| rest.starts_with(char::is_alphabetic));
    // The files of Grafana have `apiVersion: 1`.
    let has_number = |line: &str| {
        let value = line.trim_start().trim_start_matches('"').strip_prefix("apiVersion").unwrap_or_default();
        value.trim_start_matches(['"', '\'', ':', ' ']).starts_with(|c: char| c.is_ascii_digit())
    };
    let is_strange = |outcome: &Outcome| {
        let Outcome { api_version, kind, found, .. } = outcome;
        let is_unknown = found.iter().all(|found| UNKNOWN.contains(&found.finding.rule));
        match api_version.is_empty() && kind.is_empty() {
            _ if kind.is_empty() && source.text.lines().any(has_number) => true,
            true if !is_unknown => !has("apiVersion"),
            // Without a blank behind the colon, the manifest is a single text.
            true => !source.text.lines().any(lacks_blank),
            // Every object for a cluster has metadata.
            false => is_unknown && (is_of_program(api_version, kind) || !has("metadata") && !is_built_in_kind(kind)),
        }
    };
    if is_template(source, examined) {
        Some(Reader::Template)
    } else {
        let has_none = examined.valid + examined.skipped == 0 && examined.outcomes.iter().all(is_strange);
        has_none.then_some(Reader::Other)
    }
}

/// The rules about documents that may be no objects.
const UNKNOWN: [&str; 3] = ["missing-field", "not-an-object", "unknown-kind"];

/// The rules about text that is not YAML.
const UNREADABLE: [&str; 2] = ["yaml-syntax", "yaml-key"];

/// True if the file has an error in a line with an action of a template language, such as `{{ .Values.name }}` or `{% if a %}`.
/// YAML with such actions in quotes can be a manifest, except with those of Helm.
fn is_template(source: &Source, examined: &Examined) -> bool {
    const HELM: [&str; 5] = [".Values", ".Release", ".Chart", "include ", "template "];
    examined.outcomes.iter().flat_map(|outcome| &outcome.found).any(|found| {
        let line =
            found.finding.place.as_ref().and_then(|place| source.rest_of_line(place.line, 0)).unwrap_or_default();
        let is_broken = UNREADABLE.contains(&found.finding.rule);
        let is_action = |(at, _): (usize, &str)| {
            let action = line[at + 2..].trim_start_matches(['-', ' ']);
            // Alerts of Prometheus have `{{ $value }}`. Without quotes, that is a mistake.
            let is_of_alert = action.strip_prefix('$').is_some_and(|rest| rest.starts_with(char::is_alphabetic));
            is_broken && !is_of_alert || HELM.iter().any(|word| action.starts_with(word))
        };
        line.match_indices("{{").any(is_action) || is_broken && line.contains("{%")
    })
}

type Unread<'a> = Vec<(&'a File, std::io::Error)>;

/// Validates all files. Files with unknown kinds are validated again if any file contains a CustomResourceDefinition, those with
/// pods if another file says which Pod Security Standard their namespace has, and all files if one contains an admission
/// policy or a quota. Files without any object are left out if the user named only their folder.
fn verdict<'a>(
    examiner: &mut Examiner,
    files: &'a [File],
    left_out: &mut LeftOut,
    unchecked: &mut Unchecked,
    exit_on_error: bool,
) -> (Verdict, Unread<'a>) {
    let kustomizations = &std::mem::take(&mut left_out.kustomizations);
    let mut all: Vec<(&File, std::io::Result<Judged>)> = if exit_on_error || files.len() == 1 {
        let mut all = Vec::new();
        for file in files {
            let one = judged(examiner, file, kustomizations);
            let fails = |one: &Judged| {
                let mut rest = Examined { outcomes: one.examined.outcomes.clone(), ..Examined::default() };
                Unchecked::new(unchecked.skips_kinds).skip(file, &mut rest, kustomizations, &examiner.schemas);
                rest.has_errors()
            };
            let is_last = one.as_ref().map_or(true, |one| exit_on_error && one.reader.is_none() && fails(one));
            all.push((file, one));
            if is_last {
                break;
            }
        }
        all
    } else {
        parallel::map(files, |file| (file, judged(examiner, file, kustomizations)))
    };
    let mut pod_security = PodSecurity::default();
    for Judged { examined: one, .. } in all.iter_mut().filter_map(|(_, one)| one.as_mut().ok()) {
        pod_security.extend(std::mem::take(&mut one.pod_security));
    }
    let has = |is: fn(&Examined) -> bool| all.iter().any(|(_, one)| one.as_ref().is_ok_and(|one| is(&one.examined)));
    // Large definitions take long to convert, and many repositories have no custom resources beside them.
    let has_definitions = has(|one| one.defines) && has(|one| one.unknown);
    let defined: Vec<Crd> = if has_definitions {
        let defining = all.iter().filter(|(_, one)| one.as_ref().is_ok_and(|one| one.examined.defines));
        parallel::map(defining, |(file, _)| defined_in(file)).into_iter().flatten().collect()
    } else {
        Vec::new()
    };
    let is_open =
        |one: &Examined| has_definitions && one.unknown || files.len() > 1 && pod_security.knows(&one.pods_in);
    let open: Vec<_> = all.iter_mut().filter(|(_, one)| one.as_ref().is_ok_and(|one| is_open(&one.examined))).collect();
    if !open.is_empty() {
        examiner.schemas.add(defined);
        examiner.pod_security.extend(pod_security);
        let examiner = &*examiner;
        parallel::map(open, |(file, one)| *one = judged(examiner, file, kustomizations));
    }
    let mut policies = Policies::default();
    all.iter()
        .flat_map(|(_, one)| one.iter().flat_map(|one| &one.examined.policies))
        .for_each(|policy| policies.add(policy));
    if examiner.schemas.rules && (!policies.is_empty() || policies.has_quotas()) {
        for source in files.iter().filter_map(|file| file.read().ok()) {
            let stream = parse(&source);
            stream.documents.iter().flat_map(resources).filter_map(Result::ok).for_each(|each| policies.learn(&each));
        }
        examiner.policies = policies;
        let examiner = &*examiner;
        let readable = all.iter_mut().filter(|(_, one)| one.is_ok());
        parallel::map(readable, |(file, one)| *one = judged(examiner, file, kustomizations));
    }
    for (index, faults) in if examiner.schemas.rules { folder_faults(&all) } else { Vec::new() } {
        all[index].1 = judged_in_folder(examiner, all[index].0, kustomizations, Some(faults));
    }
    let mut verdict = Verdict::default();
    let mut unread = Vec::new();
    for (file, one) in all {
        match one {
            Ok(Judged { reader: Some(reader), .. }) => left_out.add(reader, &file.path),
            Ok(Judged { mut examined, .. }) => {
                unchecked.skip(file, &mut examined, kustomizations, &examiner.schemas);
                examined.outcomes.retain(|outcome| examiner.keep_all || !outcome.found.is_empty());
                verdict.add(examined);
            }
            Err(error) => unread.push((file, error)),
        }
    }
    (verdict, unread)
}
